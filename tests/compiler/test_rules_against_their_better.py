"""A rule that runs against its stated `better` throughout is refused; one that only dips loads with a warning."""

import pytest
from tests.support.own_rules import function_of
from tests.support.refusals import opened, told

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Sector

FALLING = [
    ("10 - x / 10", "x"),
    ("0 if x >= 90 else 5 if x >= 80 else 10", "x"),
    ("10 * max(1 - x / n, 0) if n else 0", "x n"),
    # It gives nothing while the other figures are all at their lowest, or all at their highest.
    ("max(10 - x / 10 - n, 0) if done else 0", "x n done"),
]


def covenant_with(body, figures, effect, better):
    function = function_of(body, figures.split(), result="Amount")
    rule = Sector("own", vi="Riêng", en="Own").rule(vi="Quy tắc", en="Rule", better=better)(function)
    lines = [m.Line(**{effect: rule}, at_most=10)]
    if effect != "award":
        lines.insert(0, m.Line(award="core.full"))
    return cr.covenant_of("Covenant", [m.Criterion("1", "Task", 10, lines=lines)])


def told_of(*arguments):
    return told(opened(lambda: cr.load(covenant_with(*arguments))))


@pytest.mark.parametrize(("body", "figures"), FALLING)
@pytest.mark.parametrize(
    ("effect", "wrong", "right"),
    [("award", "higher", "lower"), ("bonus", "higher", "lower"), ("penalty", "lower", "higher")],
)
def test_a_reversed_rule_is_refused_until_its_better_is_changed_or_left_out(body, figures, effect, wrong, right):
    with pytest.raises(cr.SpecError, match=r"(?s)E310.*change the function, or change or leave out `better`"):
        cr.load(covenant_with(body, figures, effect, wrong))

    assert told_of(body, figures, effect, right) == told_of(body, figures, effect, None) == []


@pytest.mark.parametrize(
    ("body", "figures", "effect", "better"),
    [
        ("10 if n == 0 else min(n, 10)", "n", "award", "higher"),  # no cases, full points
        ("10 if x == 0 else 8 * min(x / n, 1) if n else 0", "x n", "award", "higher"),
        ("n / 2 if n < 10 else 2", "n", "penalty", "lower"),
    ],
)
def test_a_rule_that_only_dips_loads(body, figures, effect, better):
    assert told_of(body, figures, effect, better) == ["W310"]


def test_a_deduction_in_proportion_to_faults_loads_and_the_help_leads_to_the_same_points():
    measures = {name: m.Measure(name, "count", low=low, high=100) for name, low in (("late", 0), ("due", 1))}
    settings = {"target": {"from": "due"}, "exceed": "stop"}
    in_proportion = m.Line(penalty="core.proportional", points=4, with_=settings, from_={"actual": "late"})
    share = {"ratio": {"of": "late", "to": "due", "if_zero": 0}, "low": 0, "high": 100}
    as_advised = m.Line(penalty="core.percentage", points=4, from_={"value": share})

    for penalty, codes in ((in_proportion, ["W310"]), (as_advised, [])):
        task = m.Criterion("1", "Task", 10, lines=[m.Line(award="core.full"), penalty])
        covenant = cr.covenant_of("Covenant", [task], measures=measures)
        assert told(cr.load(covenant)) == codes
        assert cr.evaluate(covenant, {"late": 1, "due": 4}).points == 9
