"""The commonest mistakes in a rule explain themselves."""

from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules import Registry
from covenant_rules import model as m
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules.plugin import Amount, Number, Points, Quantity, Sector

RULE = """\
import math
from typing import Annotated

from covenant_rules.plugin import *

sector = Sector("thu", vi="Thử", en="Trial", api=1)
Share = Annotated[Number, Quantity("percent", low=0, high=100, decimals=2)]

@sector.rule(vi="Quy tắc", en="Rule")
def trial{signature}:
    return {body}
"""
TWO = "(value: Share, other: Share, /, *, points: Points) -> Points"
WITH_TARGET = "(value: Share, /, *, target: Share, points: Points) -> Points"
MISTAKES = [
    ("points * value / other", "P103", ["a / b if b != 0 else 0"]),
    ("points * value", "P104", ["if", "clamp(result, 0, points)"]),
    ("points / math.pi", "P120", ["3.14159265359"]),
    ("points * math.sqrt(value) / 10", "P122", ["root(x, 2, decimals=9)"]),
    ("points * 0.9**value", "P176", ["bands(x, table)"]),
    ('points + "một"', "P123", ["Fraction"]),
    ('{"one": points}["two"]', "P124", []),
    ("None", "P125", []),
    ('(value: "Missing", /, *, points: Points) -> Points', "P126", []),
    ("(value: Share, /, *, points: Points)", "P127", ["-> Points", "-> Amount", "-> Signed"]),
    ("(value: Share, points: Points) -> Points", "P128", ["/", "*"]),
    ("(value: Number, /, *, points: Points) -> Points", "P129", ["Annotated[Number, Quantity(", "low=0, high="]),
    ("rule.points(30, target=40)", "P130", []),
    ('points * rounded(value / 100, 2, "up")', "P131", []),
]


@pytest.mark.parametrize(("mistake", "code", "remedies"), MISTAKES)
def test_each_mistake_teaches_its_lesson(tmp_path, mistake, code, remedies):
    """The help holds what to write instead."""
    call = mistake.startswith("rule.")
    signature = WITH_TARGET if call else mistake if mistake.startswith("(") else TWO
    body = mistake if signature == TWO else "points"
    path = tmp_path / "trial.py"  # a file, so that the error can show the line
    path.write_text(RULE.format(signature=signature, body=body), encoding="utf-8")
    space = {"__name__": "trial"}
    exec(compile(path.read_text(encoding="utf-8"), str(path), "exec"), space)
    with pytest.raises(CovenantError) as caught:
        rule = Registry.of(space["sector"])["thu.trial"]
        eval(mistake, {"rule": rule})
    assert {found.code for found in caught.value.diagnostics} == {code}
    remedy = caught.value.diagnostics[0].help("en")
    assert [word for word in remedies if word not in remedy] == []


def test_the_help_for_a_bonus_inside_a_rule_leads_to_a_capped_bonus():
    """The rule gives its 50 points and a bonus of 4, which the covenant caps at 2."""
    own = Sector("own", vi="Riêng", en="Own")
    Count = Annotated[Number, Quantity("count", low=0, high=9)]

    def covenant(*lines):
        return cr.covenant_of("Covenant", [m.Criterion("1", "Ideas", 50, lines=lines)], limits=m.Limits(bonus=2))

    def with_bonus(ideas: Count, /, *, points: Points) -> Points:
        return points + ideas

    def bonus_alone(ideas: Count, /) -> Amount:
        return ideas

    with pytest.raises(CovenantError, match="P104") as caught:
        cr.load(covenant(m.Line(award=own.rule(vi="Cả hai", en="Both")(with_bonus))))

    assert all("`bonus`" in caught.value.diagnostics[0].help(language) for language in ("vi", "en"))
    bonus = m.Line(bonus=Sector("other", vi="Khác", en="Other").rule(vi="Thưởng", en="Bonus")(bonus_alone))
    assert cr.evaluate(covenant(m.Line(award="core.full"), bonus), {"1": 4}).points == 52
