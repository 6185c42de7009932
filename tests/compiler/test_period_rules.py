"""What is refused in the rules and facts of months or quarters, and where."""

import pytest
from tests.support.quarters import (
    LATE,
    MONTHS,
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


def ruled(*entries):
    return [m.PeriodRules(ladder(), of=names) for names in entries]


NO_FAILURE = m.InPeriods("failed", count=0)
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
    (counting(NO_FAILURE, *ruled(["t1..t4"], MONTHS[4:])), "E746", "periods[0].of[0]"),
    (counting(NO_FAILURE, *ruled(MONTHS[:9], ["t10..t12"])), "E746", "periods[1].of[0]"),
    (awards(*ruled(["t1..t4"]), asking(NO_FAILURE, of=["h1"])), "E746", "periods[0].of[0]"),
    (counting(NO_FAILURE, *ruled(MONTHS, QUARTERS[:3])), "E747", "classes[0].when[0]"),
    (counting(NO_FAILURE, *ruled(MONTHS, ["h1"])), "E747", "classes[0].when[0]"),
    (counting(NO_FAILURE, *ruled(MONTHS, ["t1..t5"])), "E747", "classes[0].when[0]"),
    (counting(NO_FAILURE, *ruled(QUARTERS, ["h2"])), "E747", "classes[0].when[0]"),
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


@pytest.mark.parametrize(
    ("entries", "among", "expected"),
    [
        ([MONTHS, QUARTERS], (), "top"),
        ([MONTHS, QUARTERS[:3]], MONTHS, "good"),
        ([MONTHS[:6], QUARTERS[2:]], (), "good"),
        ([MONTHS[:4], QUARTERS[1:]], (), "top"),
        ([["t1..t5", "t6..t12"]], (), "top"),
        ([["t1..t5"], ["t6..t12"]], ["t1..t5", "t6..t12"], "top"),
        ([MONTHS, ["t1..t5"], ["t6..t12"]], (), "top"),
    ],
)
def test_terms_that_can_be_counted_in_one_way_only_are_counted(entries, among, expected):
    """June is failed. It costs the best class only where it is counted itself, since its quarter has 78.7 points."""
    policy = counting(m.InPeriods("failed", count=0, among=among), *ruled(*entries))

    assert classes(year(policy, by="month", lan=[98] * 5 + [40] + [98] * 6)) == {"lan": expected}


def test_a_range_is_one_term_where_nothing_counts_terms():
    bloc = year(awards(*ruled(["t1..t4"])), by="month", lan=[98, 98, 98, 70])

    assert (classes(bloc, "t1..t4"), classes(bloc, "t4")) == ({"lan": "top"}, {})


def test_classed_weeks_are_not_hidden_by_one_of_their_semesters():
    weeks = [m.Period(f"w{number}", f"Week {number}") for number in range(1, 5)]
    table = cr.covenant_of("Staff", [m.Criterion("work", "Work", 100, graded=1)], periods=weeks)

    problems = cr.check(table, registrations=UNITS, awards=counting(NO_FAILURE, *ruled((), ["w1..w2"])))

    assert [problem.code for problem in problems] == ["E747"]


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


@pytest.mark.parametrize("name", ["q4", "Quý IV", "Quý 4", "Quý 4/2026"])
def test_among_reads_a_period_as_of_does(name):
    policy = counting(m.InPeriods("top", count=1, among=[name]), m.PeriodRules(ladder()))

    assert classes(year(policy, lan=[92, 99, 99, 99], minh=[99, 99, 99, 80])) == {"lan": "top", "minh": "good"}
