"""Who takes part in what: periods, posts, juries, blocs, divided units and empty slots."""

import pickle
from fractions import Fraction
from random import Random
from statistics import mean, median

import polars as pl
import pytest
from rich.console import Console

import covenant_rules as cr
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.assessment import standards_of
from covenant_rules._engine.scoring.evidence import evidence_of, value_of
from covenant_rules._explain.account.awaited import awaited_data_notes
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._office.data.standings_csv import csv_text
from covenant_rules._office.terminal.standings import StandingsTable

from .years import (
    MONTHS,
    OF_BEST,
    TWO_MONTHS,
    covenant,
    criterion,
    merging,
    parts,
    score,
    totals,
    with_jury,
    with_posts,
)

SINCE_FEBRUARY = {"active": {"from": "2026-02-01"}}
FULL = {"award": "core.full"}
PER_CASE = {"with": {"each": 5}, "from": {"count": "cases"}}


def printed(standings):
    console = Console(width=80, color_system=None)
    with console.capture() as capture:
        console.print(StandingsTable(standings, "en"))
    return [" ".join(line.split()) for line in capture.get().splitlines()]


@pytest.mark.parametrize(
    ("marks", "registration"),
    [
        (["@t1", "@t2"], {}),
        (["1.1"], {}),
        (["1.1@t1", "@t2"], {}),
        (["@t2"], SINCE_FEBRUARY),
        ([], {"active": {"from": "2027-01-01"}}),
    ],
)
def test_nothing_to_assess_gives_no_rank(marks, registration):
    sheet = covenant(criterion(source=OF_BEST, not_applicable="rescale"), periods=TWO_MONTHS)
    figures = {"a": {"rate@t1": 80, "rate@t2": 90}, "b": {f"not_applicable:{mark}": "có" for mark in marks}}
    standings = score(sheet, figures, {"a": {}, "b": registration})
    assert (standings["a"].total, standings["a"].rank) == (100, 1)
    assert (standings["b"].status, standings["b"].rank, standings["b"].total) == ("not_classified", None, None)


def test_points_of_a_unit_that_worked_no_period_are_named_and_do_not_stop_the_bloc():
    on_leave = {"not_applicable:@t1": "có", "not_applicable:@t2": "có", "points:1.1": 50}
    standings = score(covenant(periods=TWO_MONTHS), {"a": {"rate@t1": 80, "rate@t2": 90}, "b": on_leave})
    assert (standings["a"].total, standings["b"].rank) == (85, None)
    assert any("points:1.1" in warning.message("en") for warning in standings.bloc.warnings)


def test_a_period_without_dates_in_which_nothing_applies_is_left_out():
    halves = [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]
    sheet = covenant(criterion(not_applicable="drop"), periods=halves)
    assert totals(score(sheet, {"a": {"not_applicable:1.1@h1": "có", "rate@h2": 80}})) == {"a": 80}


def test_a_newcomer_is_compared_only_where_it_takes_part():
    figures = {
        "a": {"rate@t1": 80, "rate@t2": 80},
        "b": {"rate@t1": 60, "rate@t2": 60},
        "c": {"rate@t1": 100, "rate@t2": 70},
    }
    sheet = covenant(criterion(source=OF_BEST), periods=TWO_MONTHS)
    standings = score(sheet, figures, {"a": {}, "b": {}, "c": SINCE_FEBRUARY})
    assert totals(standings) == {"a": 100, "b": 75, "c": Fraction("87.5")}


@pytest.mark.parametrize("mark", ["not_applicable:1.1", "invalid:rate"])
def test_an_exempt_or_rejected_figure_sets_no_standard(mark):
    relative = criterion(source=OF_BEST, points=50, not_applicable="zero", when_invalid="zero")
    sheet = covenant(relative, criterion("1.2", "other", 50))
    figures = {"a": {"rate": 40, "other": 100}, "b": {"rate": 80, "other": 100, mark: "có"}}
    assert totals(score(sheet, figures)) == {"a": 100, "b": 50}


def test_the_unit_whose_figure_is_awaited_is_named():
    standings = score(covenant(criterion(source=OF_BEST)), {"a": {"rate": 40}, "b": {}})
    (note,) = awaited_data_notes(standings.bloc, [standings["a"].card])
    assert note.en.endswith("of: Xã b")


def test_marks_for_one_period():
    fined = criterion(
        "1.2", points=50, not_applicable="rescale", lines=[FULL, {"id": "late", "penalty": "core.per_case", **PER_CASE}]
    )
    sheet = covenant(criterion(points=50), fined, periods=TWO_MONTHS)
    january = {"rate@t1": 80, "cases@t1": 4}  # 40 + 30
    figures = {
        "exempt": {**january, "rate@t2": 60, "not_applicable:1.2@t2": "có"},
        "agreed": {**january, "cases@t2": 0, "agreed:1.1@t2": 44},
        "waived": {**january, "rate@t2": 60, "cases@t2": 4, "waiver:late@t2": "UBND tỉnh"},
    }
    standings = score(sheet, figures)
    assert totals(standings) == {"exempt": (70 + 60) / 2, "agreed": (70 + 94) / 2, "waived": (70 + 80) / 2}
    for result in standings:
        assert result.card.missing == ()
        assert sum(entry.points.exact for entry in result.ledger.entries) == result.total
        february = result.card.filled.periods[1].title.en
        decision = f"{february}: 44 points agreed" if result.unit == "agreed" else f"({february}: "
        assert decision in result.ledger.text("en", arithmetic=True)
    assert standards_of(evidence_of(standings.bloc, "final").of("exempt"))["1.2"].portion == Fraction(1, 2)


def test_no_veto_stays_open_in_a_period_of_absence():
    sheet = covenant(criterion(lines=[FULL, {"veto": "core.per_case", **PER_CASE}]), periods=TWO_MONTHS)
    assert score(sheet, {"a": {"cases@t2": 0}}, {"a": SINCE_FEBRUARY})["a"].card.open_vetoes == ()


STRUCK, OPEN, CLEAR = (True, False), (False, True), (False, False)


@pytest.mark.bulk
@pytest.mark.parametrize("kind", ["agreed", "points"])
@pytest.mark.parametrize(
    ("exempt", "part", "figures", "expected"),
    [
        ("1.1@t1", "1.1", {"cases@t1": 1, "cases@t2": 0}, STRUCK),
        ("1.1", "1.1", {"cases@t1": 1}, STRUCK),
        ("1", "1", {"cases@t1": 1}, STRUCK),
        ("1.1@t1", "1.1", {"cases@t2": 0}, OPEN),
        ("1", "1", {}, OPEN),
        ("1.1@t1", "1.1", {"cases@t1": 0}, OPEN),
        ("1.1@t2", "1.1", {}, OPEN),
        ("1.1", "1.1", {"cases@t1": 0, "cases@t2": 1}, CLEAR),
        ("1.1", "1", {"cases@t1": 1}, CLEAR),
        ("1.1", "1.1", {"cases@t1": 1, "waiver:1.1/2@t1": "Hội đồng"}, CLEAR),
    ],
)
def test_a_months_later_points_end_its_exemption_from_a_veto(kind, exempt, part, figures, expected):
    vetoed = criterion(lines=[FULL, {"veto": "core.per_case", **PER_CASE}], not_applicable="full")
    sheet = covenant(vetoed, periods=TWO_MONTHS)
    sheet["contents"][0]["not_applicable"] = "full"
    sheet["contents"].append({"id": "2", "title": "Khác", "points": 100, "criteria": [criterion("2.1", lines=[FULL])]})
    sheet["corrects"] = {"final": "self"}
    stages = {"self": figures | {f"not_applicable:{exempt}": "yes"}, "final": {f"{kind}:{part}@t1": 100}}

    def rows_of(unit):
        return [{"unit": unit, "stage": stage, "note": "Hội nghị", **row} for stage, row in stages.items()]

    card = cr.score(cr.load(sheet, reports=rows_of("a")))["a"].card
    frame = pl.DataFrame([row for number in range(20) for row in rows_of(f"u{number}")])

    assert (bool(card.vetoes), bool(card.open_vetoes)) == expected
    assert set(cr.score(cr.load(sheet), frame).table["vetoes"].fill_null("")) == {" ".join(card.vetoes)}


@pytest.mark.parametrize(
    ("points", "figures", "expected"), [(100, {"cases@t1": 1}, CLEAR), (90, {"cases@t1": 1}, STRUCK), (90, {}, CLEAR)]
)
def test_a_meetings_exception_for_a_month_restores_only_a_reported_veto(points, figures, expected):
    """The exemption gives 100, so agreed points of 100 only confirm it."""
    vetoed = criterion(lines=[FULL, {"veto": "core.per_case", **PER_CASE}], not_applicable="full")
    rows = figures | {"not_applicable:1.1": "yes", "agreed:1.1@t1": points}

    sheet = covenant(vetoed, periods=TWO_MONTHS)
    sheet["contents"].append({"id": "2", "title": "Khác", "points": 100, "criteria": [criterion("2.1", lines=[FULL])]})

    card = score(sheet, {"a": rows})["a"].card

    assert (bool(card.vetoes), bool(card.open_vetoes)) == expected


@pytest.mark.parametrize(
    ("post", "total"),
    [
        ("clerk", 85),
        ("leader", 55),
        ({"t1": "leader"}, 55),
        ({"t1": "clerk", "t2": "leader"}, 70),
        ({"t2": "leader"}, None),
    ],
)
def test_each_period_is_scored_by_its_post(post, total):
    figures = {"a": {"rate@t1": 80, "rate@t2": 90, "other@t1": 50, "other@t2": 60}}
    assert score(with_posts(), figures, {"a": {"post": post}})["a"].total == total


def trimmed(marks):
    return mean(sorted(marks)[1:-1] or marks)


@pytest.mark.bulk
@pytest.mark.parametrize("size", [2, 3, 5, 6, 11])
@pytest.mark.parametrize(
    ("verdict", "expected"),
    [("mean", mean), ("median", median), ("least", min), ("greatest", max), ("mean_without_extremes", trimmed)],
)
def test_a_jury_counts_those_who_are_present(verdict, expected, size):
    dice = Random(size)
    figures = {}
    wanted = {}
    for unit in range(20):
        present = dice.sample(range(size), dice.randint(1, size))
        marks = {f"m{juror}": Fraction(dice.randint(2, 100)) for juror in present}
        absent = {f"not_applicable:m{juror}": "có" for juror in range(size) if juror not in present}
        figures[f"u{unit}"] = marks | absent
        wanted[f"u{unit}"] = expected(list(marks.values()))
    standings = score(with_jury(verdict, *[True] * size), figures)
    assert {result.unit: result.card.unrounded.exact for result in standings} == wanted


@pytest.mark.parametrize(("missing", "waiting"), [("pending", Interval.of(25, 75)), ("zero", Interval.of(0, 0))])
def test_nobody_marks_their_own_unit(missing, waiting):
    figures = {"a": {"m0": 100, "m1": 60, "m2": 70}, "b": {"m0": 80, "m2": 90}, "c": {"m0": 50}}
    standings = score(with_jury("mean", "a", "b", "c", when_missing=missing), figures)
    assert (standings["a"].total, standings["b"].total) == (65, 85)
    assert (standings["c"].card.total, standings["c"].card.missing) == (waiting, ("m1",))


@pytest.mark.parametrize(("way", "first", "second"), [("sum", 20, 35), ("mean", 16, 20), ("maximum", 40, 40)])
def test_a_divided_unit_counts_by_its_shares(way, first, second):
    units = {
        "a": {"merged_from": ["x", "y"], "shares": {"y": 25}},
        "b": {"merged_from": ["y", "z"], "shares": {"y": 75}},
    }
    figures = {"x": {"rate": 10}, "y": {"rate": 40}, "z": {"rate": 5}}
    assert totals(score(merging(way), figures, units)) == {"a": first, "b": second}


@pytest.mark.parametrize("in_reports", [True, False])
def test_units_are_ranked_and_compared_within_their_bloc(in_reports):
    blocs = {"d": "Nam Hoà", "a": "Bắc", "c": "nam hòa ", "b": "Bắc"}
    rates = {"a": 80, "b": 60, "c": 40, "d": 20}
    figures = {unit: {"rate": rates[unit], "bloc": bloc if in_reports else ""} for unit, bloc in blocs.items()}
    units = {unit: {} if in_reports else {"bloc": bloc} for unit, bloc in blocs.items()}
    sheet = covenant(criterion(source=OF_BEST))
    standings = score(sheet, figures, units)
    assert [(r.unit, r.total, r.rank) for r in standings] == [("a", 100, 1), ("b", 75, 2), ("c", 100, 1), ("d", 50, 2)]
    assert standings.to_dict()["units"][0]["bloc"] == "Bắc"
    assert csv_text(standings).splitlines()[1].endswith(",Bắc")
    assert "Bloc: Bắc" in printed(standings)
    again = cr.load(sheet, **parts({}, units) | {"reports": reports_csv(standings.bloc).encode()})
    assert again.reports == standings.bloc.reports


def test_results_of_months_quarters_and_half_years():
    figures = {"a": {"rate@t1": 90, "rate@t2": 92, "rate@t3": 97}, "b": {"not_applicable:@t2": "có", "rate@t3": 95}}
    standings = score(covenant(periods=MONTHS), figures, {"a": {}, "b": SINCE_FEBRUARY})
    periods = standings["a"].card.periods
    assert list(periods)[12:] == ["q1", "q2", "q3", "q4", "h1", "h2"]
    assert (periods["t2"].exact, periods["q1"].exact, periods["h1"]) == (92, 93, Interval.of("46.5", "96.5"))
    data = standings.to_dict()["units"][1]["periods"]
    assert (data["t1"], data["q1"]["total"]) == (None, "95")
    quarter = cr.score(standings.bloc, period="q1")
    assert [(result.unit, result.total, result.rank) for result in quarter] == [("b", 95, 1), ("a", 93, 2)]
    assert "1 Xã b — — 95.00 95.00" in printed(quarter)
    assert sum(entry.points.exact for entry in quarter["a"].ledger.entries) == 93
    assert totals(cr.score(standings.bloc, period="t1..t2")) == {"a": 91, "b": None}
    assert value_of("registration.periods_worked", evidence_of(quarter.bloc, "final").of("b")).exact == 10


def test_the_range_of_an_empty_slot_holds_a_filling_and_the_penalty_that_it_lifts():
    slot = criterion("1.2", points=10, registered={"unfilled": "pending", "bounded": True}, limits={"bonus": 3})
    fine = {"penalty": "core.per_case", "with": {"each": 2}, "from": {"count": "registration.unfilled"}}
    sheet = covenant(criterion(points=90, lines=[FULL, fine]), slot)
    filling = {"lines": [FULL, {"bonus": "core.per_case", **PER_CASE}]}
    standings = score(sheet, {"a": {"cases": 5}}, {"a": {"slots": {"1.2": filling}}, "b": {}})
    assert standings["a"].total == 103
    assert (standings["b"].card.total, standings["b"].card.open_vetoes) == (Interval.of(88, 103), ())


@pytest.mark.parametrize("mark", ["agreed:1.1", "agreed:1"])
def test_agreed_points_do_not_rule_out_the_veto_of_a_later_filling(mark):
    standings = score(covenant(criterion(registered={"unfilled": "pending"})), {"a": {mark: 80}})
    assert (standings["a"].total, standings["a"].card.open_vetoes) == (80, ("1.1",))


def test_no_award_waits_for_the_mark_of_an_absent_juror():
    flag = {"id": "co", "title": "Cờ", "when": [{"measure": {"of": "m0", "is": ">= 50"}}], "quota": {"at_most": "none"}}
    figures = {"a": {"m0": 70, "m1": 60}, "b": {"not_applicable:m0": "có", "m1": 60}}
    awards = {"covenant": "cum", "compare": "rounded", "awards": [flag]}
    conclusions = cr.conclude(cr.score(cr.load(with_jury("mean", True, True), awards=awards, **parts(figures))))
    assert [conclusions.verdict("co", unit).state for unit in "ab"] == ["given", "refused"]


def test_an_empty_slot_without_bounds_may_give_anything():
    standings = score(covenant(criterion(registered={"unfilled": "pending"})), {"a": {}})
    card = standings["a"].card
    assert (card.total, card.open_vetoes) == (Interval(None, None), ("1.1",))
    assert "`bounded: true`" in next(awaited_data_notes(standings.bloc, [card])).en


def test_a_card_is_pickled_whole_before_anybody_read_it():
    card = score(covenant(periods=TWO_MONTHS), {"a": {"rate@t1": 80}})["a"].card
    copy = pickle.loads(pickle.dumps(card))
    assert copy.criteria["1.1"].points == copy.lines["1.1"] == Interval.of(40, 90)
    assert (copy.missing, copy.periods["t1"].exact) == (("rate@t2",), 80)


def test_a_large_bloc_is_printed_whole():
    figures = {f"u{number}": {"rate": number} for number in range(2, 72)}
    units = {unit: {} for unit in figures} | {"u2": {"title": "Ban " * 30 + "cuối"}}
    lines = printed(score(covenant(), figures, units))
    assert "1 Xã u71 71.00 71.00" in lines
    assert "70 " + "Ban " * 30 + "cuối 2.00 2.00" in " ".join(lines)


def test_a_stage_of_corrections_keeps_everything_else():
    first = criterion(points=50, when_invalid="zero")
    sheet = covenant(
        first, criterion("1.2", "other", 50, not_applicable="zero"), corrects={"final": "review", "review": "self"}
    )
    cells = [
        ("a", "final", "rate", "60"),
        ("b", "review", "not_applicable:1.2", "không"),
        ("c", "final", "invalid:rate", "có"),
        *((unit, "self", measure, "80") for unit in "abcd" for measure in ("rate", "other")),
        ("a", "self", "invalid:rate", "có"),
        ("b", "self", "not_applicable:1.2", "có"),
        ("d", "self", "agreed:1.2", "45"),
    ]
    rows = [dict(zip(("unit", "stage", "measure", "value"), cell, strict=True), note="Hội nghị") for cell in cells]
    given = parts({unit: {} for unit in "abcd"})
    bloc = cr.load(sheet, **given | {"reports": rows})
    final = {"a": 70, "b": 80, "c": 40, "d": 85}
    assert totals(cr.score(bloc, stage="self")) == {"a": 40, "b": 40, "c": 80, "d": 85}
    assert totals(cr.score(bloc)) == final
    assert totals(cr.score(cr.load(sheet, **given | {"reports": reports_csv(bloc).encode()}))) == final
    assert dict(pl.DataFrame(cr.score(bloc, pl.DataFrame(rows))).select("unit", "total").rows()) == final


@pytest.mark.bulk
def test_a_large_jury_is_one_step_in_the_account():
    sheet = with_jury("median", *[True] * 21, periods=TWO_MONTHS)
    criteria = sheet["contents"][0]["criteria"]
    criteria.append(criteria[0] | {"id": "1.2"})
    standings = score(sheet, {"a": {f"m{juror}@{month}": 50 + juror for juror in range(21) for month in ("t1", "t2")}})
    assert standings["a"].ledger.entries[0].steps[0].en == "the median of the jurors' marks: 60"


def test_a_criterion_that_has_lapsed_asks_for_no_figure_of_its_penalty():
    award = {"award": "core.percentage", "from": {"value": "other"}, "valid": {"to": "2026-06-30"}}
    penalty = {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}}
    dated = criterion("1.2", points=50, lines=[award, penalty], not_applicable="rescale")
    terms = covenant(criterion(points=50), dated, when_missing="not_classified")
    assert totals(score(terms, {"a": {"rate": 80}}, {"a": {"active": {"from": "2026-07-01"}}})) == {"a": 80}
