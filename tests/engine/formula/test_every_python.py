"""A rule gives the same formula on every Python, and beside a debugger or pytest."""

import io
import json
import pdb  # noqa: T100
from pathlib import Path
from typing import Annotated

import pytest
from tests.engine.formula.bodies import rule_of

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

PLUGINS = Path(__file__).parents[3] / "plugins"
Share = Annotated[Number, Quantity("percent", low=0, high=100)]

# Each idiom beside the same rule in functions that neither branch nor depend on the compiler.
BOTH = "when(all_of(share > 5, done > 5), points, 0)"
EITHER = "when(any_of(share > 5, done > 5), points, 0)"
MET = "when(share > 5, points, 0)"
IDIOMS = [
    ("points if all(v > 5 for v in (share, done)) else 0", BOTH),
    ("points if any(v > 5 for v in (share, done)) else 0", EITHER),
    ("points if all(tuple(v > 5 for v in (share, done))) else 0", BOTH),
    ("points if all(list(v > 5 for v in (share, done))) else 0", BOTH),
    ("points if max(set(v for v in (1, 5))) < share else 0", MET),
    ("points if all([v > 5 for v in (share, done)]) else 0", BOTH),
    ("points if 5 < share <= 100 else 0", MET),
    ("points if share > 5 and done > 5 else 0", BOTH),
    ("points if not (share > 5 or done > 5) else 0", "when(any_of(share > 5, done > 5), 0, points)"),
    ("open_ended = FEW is None\nreturn points if share > 5 and not open_ended else 0", MET),
    ("points if Fraction(share > 5) else 0", "when((share > 5) >= 1, points, 0)"),
    ("points if done in (1, 2) else 0", "when(any_of(equals(done, 1), equals(done, 2)), points, 0)"),
    ("points if done in {1, 2} else 0", "when(any_of(equals(done, 1), equals(done, 2)), points, 0)"),
    ("match done:\n    case 0:\n        return points\nreturn 0", "when(equals(done, 0), points, 0)"),
    ("points * min(share / target, 1)", "points * minimum(share / target, 1)"),
    ("points if at_least(5)(share) else 0", "when(share >= 5, points, 0)"),
]


@pytest.mark.parametrize(("idiom", "twin"), IDIOMS)
def test_an_idiom_gives_the_formula_of_its_twin(idiom, twin):
    assert rule_of(idiom).fingerprint == rule_of(twin).fingerprint


@pytest.mark.parametrize("committed", sorted(PLUGINS.glob("*/*/fingerprints.json")), ids=lambda path: path.parent.name)
def test_a_shipped_rule_gives_its_committed_formula(committed):
    sector = cr.Registry.discover().sector(committed.parent.name.removeprefix("covenant_rules_"))
    recorded = json.dumps(json.loads(committed.read_text(encoding="utf-8")))

    changed = [name for name, rule in sector.rules.items() if rule.fingerprint not in recorded]

    assert changed == []


def declared(function):
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    sector.rule(vi="Quy tắc", en="Rule")(function)
    return cr.Registry.of(sector)[f"own.{function.__name__}"]


def test_an_assert_that_pytest_rewrote_is_no_fault_of_the_rule():
    def checked(share: Share, /, *, points: Points) -> Points:
        assert share is not None
        assert 0 <= share <= 100
        return points if share >= 90 else 0

    rule = declared(checked)

    assert [rule.points(share, points=10) for share in (89, 90)] == [0, 10]


def test_a_debugger_may_look_at_the_figures():
    shown = io.StringIO()

    def watched(share: Share, /, *, points: Points) -> Points:
        if not shown.getvalue():
            commands = io.StringIO("p share\nargs\np str(share)\nreturn\ncontinue\n")
            pdb.Pdb(stdin=commands, stdout=shown, nosigint=True, readrc=False).set_trace()
        return points if share >= 90 else 0

    rule = declared(watched)

    assert "<share>" in shown.getvalue()
    assert [rule.points(share, points=10) for share in (89, 90)] == [0, 10]


@pytest.mark.parametrize("harmless", ["import uuid\nuuid.uuid4()", "drawn = random.Random(2026).random()"])
def test_a_right_rule_may_name_chance(harmless):
    body = "return when(share >= target, points, 0)"

    assert rule_of(f"{harmless}\n{body}").fingerprint == rule_of(body).fingerprint
