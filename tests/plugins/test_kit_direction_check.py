"""K07 and the prover agree: `better` speaks for the unit, so a penalty rises with what is worse."""

from types import SimpleNamespace

import pytest
from attrs import evolve
from tests.support.own_rules import declare, function_of

from covenant_rules._engine.rules.rule import Better
from covenant_rules._testing import checks, kit
from covenant_rules._testing.subject import LAST_CHECK

pytestmark = pytest.mark.bulk

(K07,) = [check for check in checks.CHECKS if check.code == "K07"]
DAY = 'FIGURES["sent"] = Annotated[Number, Quantity("date", low=739617, high=739981)]'  # the year 2026


def rule_of(body, result, figure="n"):
    _, rule = declare(function_of(body, [figure], before=DAY, result=result))
    return evolve(rule, better=Better.LOWER)


@pytest.mark.parametrize(
    ("body", "result", "passes"),
    [
        ("min(5, n / 2)", "Amount", True),
        ("max(0, 5 - n)", "Amount", True),
        ("abs(n - 25)", "Amount", False),
        ("n / 50", "Points", False),
        ("n", "Signed", False),
    ],
)
def test_only_an_amount_may_move_either_way(body, result, passes):
    messages = list(checks.directed(None, rule_of(body, result)))

    assert (messages == []) == passes
    assert all("`better" in message for message in messages)


def test_the_message_prints_days_as_dates():
    (message,) = checks.directed(None, rule_of("sent - 739617", "Signed", "sent"))

    assert message.count("sent=2026-") == 2


@pytest.mark.parametrize(("committed", "is_bad"), [({}, False), ({LAST_CHECK: "K18"}, True)])
def test_a_failure_that_the_former_kit_forced_may_be_expected_until_the_next_commit(committed, is_bad):
    subject = SimpleNamespace(committed=committed)

    outcome = kit.check_one(subject, K07, rule_of("min(5, n / 2)", "Amount"), {"K07 own.rule": "a fine"})

    assert outcome.is_bad == is_bad
