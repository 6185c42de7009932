"""Results that units take from other units of their own year, and classes that an authority gives."""

import pickle

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules._office.cli import run

from .years import CLASSES, links_to, parts, write, year

MONTHS = [{"id": "t1", "title": "Tháng 1", "weight": 1}, {"id": "t2", "title": "Tháng 2", "weight": 1}]


def own(match, **link):
    return links_to({"path": ".", "match": match}, **link)


def totals(bloc, **options):
    return {result.unit: result.total for result in cr.score(bloc, **options)}


def test_results_pass_up_several_levels():
    links = own({"head": ["deputy", "c"], "deputy": ["a", "b"]}, over="mean")
    bloc = year({"head": None, "deputy": None, "a": 90, "b": 70, "c": 40}, links=links)
    assert totals(bloc) == {"a": 90, "b": 70, "c": 40, "deputy": 80, "head": 60}
    assert totals(pickle.loads(pickle.dumps(bloc))) == totals(bloc)
    verification = cr.verify(cr.record(bloc))
    assert (verification.standings["head"].total, verification.warnings) == (60, ())
    assert cr.next_year(bloc)["links"]["sources"]["s"]["path"] == "."


@pytest.mark.parametrize("other", [99, 100])
def test_a_sum_over_several_levels_is_refused_and_not_cut(other):
    """The leader has 30, so the head would have 129 or 130 of at most 100."""
    links = own({"head": ["leader", "d"], "leader": ["a"]}, over="sum")

    problems = cr.check(**parts({"head": None, "leader": None, "a": 30, "d": other}), links=links)

    assert "E463" in {problem.code for problem in problems}


def test_they_follow_the_reports_of_each_stage():
    bloc = year(dict.fromkeys(("head", "a", "b")), links=own({"head": "all"}, over="mean"))
    rows = [
        {"unit": "a", "stage": "self", "x": 90},
        {"unit": "b", "stage": "self", "x": 70},
        {"unit": "a", "stage": "final", "x": 50},
    ]
    bloc = cr.with_frame(bloc, rows)
    assert cr.score_unit(bloc, "head", stage="self").total.exact == 80
    assert cr.score_unit(bloc, "head").total == cr.Interval.of(25, 75)
    assert totals(evolve(bloc, registrations=bloc.registrations[:1]), stage="self") == {"head": None}


@pytest.mark.parametrize(("period", "expected"), [("each", (20, 60)), ("t2", (60, 60)), (None, (40, 40))])
def test_periods(period, expected):
    keys = {"period": period} if period else {}
    bloc = year(dict.fromkeys(("head", "a")), links=own({"head": "a"}, **keys), periods=MONTHS)
    bloc = cr.with_frame(bloc, [{"unit": "a", "x@t1": 20, "x@t2": 60}])
    assert (totals(bloc, period="t1")["head"], totals(bloc, period="t2")["head"]) == expected
    if period:
        other = year({"a": None}, links=links_to(take="figure", of="x", **keys), sources={"s": bloc}, periods=MONTHS)
        assert tuple(total.exact for total in cr.score(other)["a"].card.periods.values()) == expected


def test_score_reads_the_classes_that_points_depend_on(tmp_path, capsys):
    write(tmp_path, {"head": None, "a": 90, "b": 10}, own({"head": "all"}, take="class", of="good", over="percent"))
    assert run(["score", str(tmp_path), "--format", "csv"]) == 0
    assert ",50" in next(line for line in capsys.readouterr().out.splitlines() if "head" in line)


@pytest.mark.parametrize(
    ("code", "links"),
    [
        ("E479", own({"head": "a", "a": "head"})),
        ("E479", own({"head": "head"})),
        ("E480", own({"head": "a"}, take="rank")),
        ("E480", own({"head": "a"}) | {"earlier": "s"}),
        ("E480", links_to({"path": ".", "stage": "self"})),
        ("E455", own({"head": "nobody"})),
        ("E455", own({"head": "a"}, take="class", of="best")),
        ("E455", own({"head": "a"}, period="each")),
        ("E462", own({"head": "all"})),
        ("E463", own({"head": "all"}, over="sum")),
        ("E469", own({"b": "a"})),
    ],
)
def test_mistakes_are_named(code, links):
    problems = cr.check(**parts({"head": None, "a": 90, "b": 70}), links=links)
    assert {problem.code for problem in problems if problem.severity is cr.Severity.ERROR} == {code}


def with_decision(**policy):
    decision = {"unit": "b", "class": "good", "authority": "UBND tỉnh", "because": "bão lụt"}
    values = parts({"a": 90, "b": 10}, facts={"decided": [decision]})
    values["awards"] |= policy
    return values


ONE_PLACE = {"otherwise": "next", "quota": {"at_most": 1, "order": "points", "ties": "none", "unused": "lost"}}
FEW_POINTS = [{"id": "few", "title": "Ít", "when": [{"points": "< 20"}]}]


@pytest.mark.parametrize(
    ("policy", "expected", "refusals"),
    [
        ({"unclassified": FEW_POINTS}, "good", set()),
        ({"vetoes": FEW_POINTS, "vetoed": "poor"}, None, {"E681"}),
        ({"classes": [CLASSES[0] | ONE_PLACE, CLASSES[1]]}, None, {"E680"}),
    ],
)
def test_an_authority_gives_a_class_within_the_quota(policy, expected, refusals):
    values = with_decision(**policy)
    assert {problem.code for problem in cr.check(**values)} & {"E680", "E681"} == refusals
    if not refusals:
        conclusions = cr.conclude(cr.score(cr.load(**values)))
        assert conclusions.of("b", with_class=True) == (expected,)
        assert "bão lụt" in conclusions.verdict(expected, "b").reasons[0].says.vi


def test_an_authority_frees_the_only_place_by_deciding_its_holders_class():
    values = with_decision(classes=[CLASSES[0] | ONE_PLACE, CLASSES[1]])
    decided = values["awards"]["facts"]["decided"]
    decided.append(decided[0] | {"unit": "a", "class": "poor"})

    conclusions = cr.conclude(cr.score(cr.load(**values)))
    assert [conclusions.of(unit, with_class=True)[0] for unit in "ab"] == ["poor", "good"]


def test_a_unit_has_one_decided_class():
    values = with_decision()
    values["awards"]["facts"]["decided"] *= 2
    assert [problem.code for problem in cr.check(**values)] == ["E885"]
