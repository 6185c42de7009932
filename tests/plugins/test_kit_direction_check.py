"""K07, K20 and the prover agree: `better` speaks for the unit, so a penalty rises with what is worse."""

from types import SimpleNamespace

import pytest
from attrs import evolve
from tests.support.own_rules import declare, function_of

from covenant_rules._engine.rules.rule import Better
from covenant_rules._testing import checks, kit
from covenant_rules._testing.subject import LAST_CHECK, ConformanceFailure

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


FALLING_FINE = "max(x / 10 - (n / 2 if n < 10 else 2), 0)"


def losses(body, figures, *, undirected=(), better=Better.HIGHER):
    _, rule = declare(function_of(body, figures.split(), result="Signed"))
    return list(checks.fair(SimpleNamespace(undirected=undirected), evolve(rule, better=better)))


@pytest.mark.parametrize("better", [Better.HIGHER, None])
def test_a_loss_in_a_later_figure_fails_until_it_is_named(better):
    (message,) = losses(FALLING_FINE, "x n", better=better)

    assert message.startswith("a better `n` earns less")
    assert 'undirected=["own.rule.n"]' in message
    assert losses(FALLING_FINE, "x n", better=better, undirected=["own.rule.n"]) == []


def test_swapped_bands_of_a_computed_rate_fail():
    body = "rate = x / (x + n + 1)\nreturn 10 if rate > 0.98 else 8 if rate > 0.95 else 9 if rate > 0.9 else rate"

    assert losses(body, "x n")[0].startswith("a better `x` earns less")


@pytest.mark.parametrize(
    "body",
    [
        "max(x / 10 - min(n / 2, 5), 0)",
        "10 if x >= (90 if n < 20 else 80) else 0",  # a workload
        "10 * min(x / n, 1) if n else 10",  # a divisor
        "10 if n < 5 or x >= (80 if n >= 20 else 90) else 0",  # few cases are excused
    ],
)
def test_a_fair_rule_of_two_figures_passes(body):
    assert losses(body, "x n") == []


def test_an_unknown_figure_is_refused_with_those_that_exist():
    with pytest.raises(
        ConformanceFailure, match=r"`police\.staff`, but the figures are: .*police\.regulations_kept\.staff"
    ):
        kit.conformance("police", undirected=["police.staff"])


def test_the_message_prints_days_as_dates():
    (message,) = checks.directed(None, rule_of("sent - 739617", "Signed", "sent"))

    assert message.count("sent=2026-") == 2


@pytest.mark.parametrize(("committed", "is_bad"), [({}, False), ({LAST_CHECK: "K18"}, True)])
def test_a_failure_that_the_former_kit_forced_may_be_expected_until_the_next_commit(committed, is_bad):
    subject = SimpleNamespace(committed=committed)

    outcome = kit.check_one(subject, K07, rule_of("min(5, n / 2)", "Amount"), {"K07 own.rule": "a fine"})

    assert outcome.is_bad == is_bad
