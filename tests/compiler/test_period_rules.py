"""What is refused in the rules and facts of months or quarters, and where."""

import pytest
from tests.support.quarters import (
    LATE,
    ONE_PLACE,
    QUARTERS,
    REPRIMANDED,
    awards,
    classes,
    covenant,
    decided,
    ladder,
    year,
)

import covenant_rules as cr
from covenant_rules import model as m

UNITS = [m.Registration("lan", "Lan")]
QUARTERLY = m.PeriodRules(ladder(), of=QUARTERS)
DISCIPLINE = m.PeriodRules(ladder(), vetoes=[REPRIMANDED], vetoed="failed")
BY_GROUP = m.PeriodRules(ladder(top=[m.Marked("group", "heads")]), of=QUARTERS)


def asking(condition, **keys):
    return m.PeriodRules(ladder(top=[condition]), **keys)


def counting(condition, *periods):
    return m.Awards(compare="rounded", periods=periods, classes=ladder(top=[condition]))


def violated(kind, period=None):
    return m.Facts(violations=[m.Violation("lan", kind, period=period)])


def grouped(*keys):
    return awards(BY_GROUP, facts=m.Facts(groups=dict.fromkeys(keys, ("lan",))))


def errors(policy, by="month"):
    problems = cr.check(covenant(by), registrations=UNITS, awards=policy)
    return [(problem.code, problem.span.path) for problem in problems if problem.code.startswith("E")]


FIRST_CONDITION = "periods[0].classes[0].when[0]"
REFUSED = [
    (awards(m.PeriodRules(ladder(), of=["t13"])), "E640", "periods[0].of[0]"),
    (awards(QUARTERLY, m.PeriodRules(ladder(), of=["t1..t3"])), "E852", "periods[1].of[0]"),
    (awards(m.PeriodRules(ladder()), m.PeriodRules(ladder())), "E852", "periods[1]"),
    (awards(m.PeriodRules(ladder(), of=["q1", "t3"])), "E853", "periods[0].of[1]"),
    (awards(m.PeriodRules([])), "E744", "periods[0].classes"),
    (awards(asking(m.Held("flag", 1, every=True))), "E854", FIRST_CONDITION),
    (awards(asking(m.Not(m.Marked("award", "any")))), "E854", FIRST_CONDITION),
    (awards(asking(m.Measured("months", ">= 6"))), "E854", FIRST_CONDITION),
    (awards(asking(m.Measured("measure", 0, "late@t1"))), "E855", FIRST_CONDITION),
    (awards(asking(m.Measured("measure", 0, "late"), of=QUARTERS)), "E745", FIRST_CONDITION),
    (awards(DISCIPLINE, facts=violated("reprimand")), "E856", "facts.violations[0]"),
    (awards(DISCIPLINE, facts=violated("reprimand", "q1")), "E856", "facts.violations[0].period"),
    (awards(DISCIPLINE, facts=violated("reprimand", "t13")), "E640", "facts.violations[0].period"),
    (awards(DISCIPLINE, facts=violated("reprimnd", "t1")), "E870", "facts.violations[0].kind"),
    (awards(DISCIPLINE), "E884", "periods[0].vetoes[0].when[0].violation[0]"),
    (awards(QUARTERLY, facts=m.Facts(decided=[decided("lan", "top", "t1")])), "E857", "facts.decided[0].period"),
    (
        awards(QUARTERLY, facts=m.Facts(decided=[decided("lan", "top", "q1"), decided("lan", "best", "q2")])),
        "E870",
        "facts.decided[1].class",
    ),
    (grouped("heads", "heads@t1..t2"), "E858", 'facts.groups["heads@t1..t2"]'),
    (grouped("heads", "heads@t1..t6", "heads@t4..t9"), "E859", 'facts.groups["heads@t4..t9"]'),
    (grouped("heads", "haeds@q3"), "E870", 'facts.groups["haeds@q3"]'),
    (counting(m.InPeriods("top", count=0)), "E860", "classes[0].when[0]"),
    (awards(asking(m.InPeriods("top", count=0))), "E860", FIRST_CONDITION),
    (counting(m.InPeriods("top", count=0, among="t1"), QUARTERLY), "E861", "classes[0].when[0].periods.among[0]"),
    (counting(m.InPeriods("tpo", count=0), QUARTERLY), "E862", "classes[0].when[0].periods.class[0]"),
    (
        counting(m.InPeriods("top", count=0, among=["q1", "t2"]), QUARTERLY, m.PeriodRules(ladder())),
        "E853",
        "classes[0].when[0]",
    ),
    (awards(m.PeriodRules(ladder(), vetoes=[LATE])), "E878", "periods[0].classes"),
    (awards(m.PeriodRules(ladder()[:1] + ladder()[2:])), "E874", "periods[0].classes[1].points"),
]


@pytest.mark.parametrize(("policy", "code", "path"), REFUSED)
def test_a_mistake_is_reported_once_at_its_place(policy, code, path):
    ((found, place),) = errors(policy)

    assert found == code
    assert place.startswith(path.removesuffix("[0]"))


def test_periods_need_a_covenant_that_has_some():
    assert errors(awards(), by=None) == [("E851", "periods")]


@pytest.mark.parametrize("counted", [{"class": "top"}, {"class": "top", "count": 0, "running": 0}, {"count": 0}, "top"])
def test_the_condition_needs_a_class_and_one_band(counted):
    policy = m.to_dict(awards(classes=ladder()))
    policy["classes"][0]["when"] = [{"periods": counted}]

    assert errors(policy) == [("E863", "classes[0].when[0]")]


def test_a_program_is_told_so_at_once():
    with pytest.raises(TypeError, match="exactly one"):
        m.InPeriods("top", count=0, running=0)


def test_what_has_one_reading_is_read():
    of_the_year = {"classes": ladder(), "vetoes": [m.Named("fraud", "Fraud", [m.Marked("violation", "fraud")])]}
    any_violation = m.PeriodRules(ladder(), vetoes=[m.Named("v", "V", [m.Marked("violation", "any")])], vetoed="failed")
    two_counts = ladder(top=[m.InPeriods("failed", count=0), m.InPeriods("top", count=">= 1")])

    assert errors(awards(DISCIPLINE, **of_the_year, vetoed="failed", facts=violated("fraud"))) == []
    assert errors(awards(any_violation, facts=violated("none"))) == []
    assert errors(awards(classes=two_counts)) == []


def test_a_warning_that_all_months_share_is_given_once():
    tiny = m.Quota("points", percent=20, of="units", rounding="down")

    problems = cr.check(covenant("month"), registrations=UNITS, awards=awards(m.PeriodRules(ladder(tiny))))

    assert [problem.span.path for problem in problems if problem.code == "W872"] == [
        "periods[0].classes[0].quota.percent"
    ]


def test_the_rules_are_read_back_as_they_were_written():
    counted = [m.InPeriods(["top", "good"], percent=">= 50", among=["q1", "q2"]), m.InPeriods("failed", running="< 2")]
    policy = awards(m.PeriodRules(ladder(ONE_PLACE), of=QUARTERS), classes=ladder(top=counted))
    bloc = year(policy, lan=[95] * 4)

    assert m.read(m.Awards, bloc) == policy
    assert classes(bloc) == {"lan": "top"}


def test_a_quarters_decision_names_the_classes_of_that_quarter():
    of_the_year = [m.ClassRule("top", "Good", ">= 50"), m.ClassRule("failed", "Failed", "< 50")]
    facts = m.Facts(decided=[decided("Lan", "Good", "q1"), decided("Lan", "Good")])
    bloc = year(awards(classes=of_the_year, facts=facts), lan=[40] * 4)

    assert (classes(bloc, "q1"), classes(bloc)) == ({"lan": "good"}, {"lan": "top"})


def test_a_period_takes_ready_conditions_and_quotas():
    quota = m.Quota("points", use="police.advanced_units", of="units")
    rules = m.PeriodRules(ladder(quota, top=[m.Marked("holds", "police.title_not_barred")]))
    pytest.importorskip("covenant_rules_police")

    bloc = cr.load(covenant(), registrations=UNITS, awards=awards(rules))

    first = cr.score(bloc, period="q1").bloc.awards
    assert first.classes[0].quota.percent == 80
    assert [condition.id for condition in first.conditions] == ["police.title_not_barred"]
    assert first.measures
    assert all(name.endswith("@q1") for name in first.measures)
