"""Stated and agreed points under caps. Expected values follow the manual's rule, and are model-labelled."""

import pickle
import random
import shutil
from fractions import Fraction
from pathlib import Path

import polars as pl
import pytest
from tests.engine.scoring.outcomes import outcome
from tests.engine.scoring.years import CORE, COUNT, OF_BEST, PERCENT, TWO_MONTHS, covenant, criterion, parts, score

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

RATE = {"award": "core.percentage", "from": {"value": "rate"}}
# Criterion 1.1 earns 6 and a bonus of 3, and 1.2 uses up the cap on bonuses. The total is 6 + 90 + 5.
WITH_BONUS = {"rate": 60, "ideas": 3, "late": 0, "prizes": 5, "faults": 0}
# It earns 8 less a penalty of 4, and 1.2 uses up the cap on penalties. The total is 8 + 90 - 5.
WITH_PENALTY = {"rate": 80, "ideas": 0, "late": 4, "prizes": 0, "faults": 5}
CAP_USED_UP = {"prizes": 5, "faults": 0}


def per_case(effect, measure):
    return {effect: "core.per_case", "with": {"each": 1}, "from": {"count": measure}, "at_most": 5}


def capped(own_limits=None, **keys):
    first = [RATE, per_case("bonus", "ideas"), per_case("penalty", "late")]
    second = [{"award": "core.full"}, per_case("bonus", "prizes"), per_case("penalty", "faults")]
    terms = covenant(
        criterion(points=10, lines=first, limits=own_limits),
        criterion("1.2", points=90, lines=second, not_applicable="rescale_sheet"),
        measures={"rate": PERCENT, **dict.fromkeys(("ideas", "late", "prizes", "faults"), COUNT)},
        **keys,
    )
    terms["contents"][0]["limits"] = {"bonus": 5, "penalty": 5}
    return terms


def total(terms, figures):
    return score(terms, {"a": figures})["a"].total


@pytest.mark.parametrize(("agreed", "expected"), [(9, 101), (8, 101), (4, 99), (10, 102), (15, 107)])
def test_a_cut_comes_off_the_bonus_first(agreed, expected):
    assert total(capped(), WITH_BONUS | {"agreed:1.1": agreed}) == expected


@pytest.mark.parametrize(("agreed", "expected"), [(4, 93), (3, 92), (6, 93), (9, 94)])
def test_a_raise_comes_off_the_penalty_first(agreed, expected):
    assert total(capped(), WITH_PENALTY | {"agreed:1.1": agreed}) == expected


@pytest.mark.parametrize(("agreed", "award"), [(9, 9), (15, 10), (18, 13)])
def test_without_figures_the_least_bonus_is_assumed(agreed, award):
    assert total(capped(), CAP_USED_UP | {"agreed:1.1": agreed}) == award + 90 + 5


def test_points_above_a_floor_keep_their_reported_penalty():
    figures = {"late": 4, "ideas": 0, "prizes": 0, "faults": 5, "points:1.1": 5}
    assert total(capped({"floor": 0}), figures) == 9 + 90 - 5


@pytest.mark.parametrize(
    ("figures", "agreed", "late_rate", "before", "after"),
    [(WITH_BONUS, 8, 100, 5 + 90 + 5, 8 + 90 + 5), (WITH_PENALTY, 4, 40, 8 + 90 - 5, 4 + 90 - 5)],
    ids=["a cut of the bonus", "a raise of the penalty"],
)
def test_a_late_figure_divides_agreed_points_anew(figures, agreed, late_rate, before, after):
    early = {name: value for name, value in figures.items() if name != "rate"} | {"agreed:1.1": agreed}

    assert outcome(capped(), early) == before
    assert outcome(capped(), early | {"rate": late_rate}) == after


@pytest.mark.parametrize(
    ("figures", "blank", "agreed", "before", "after"),
    [(WITH_BONUS, "late", 6, 6 - 3 + 90 + 5, 6 + 90 + 5), (WITH_PENALTY, "ideas", 8, 8 + 4 + 90 - 5, 8 + 90 - 5)],
    ids=["a bonus struck out", "a penalty lifted"],
)
def test_an_amount_that_is_assumed_only_to_offset_a_reported_one_goes_with_its_figure(
    figures, blank, agreed, before, after
):
    early = {name: value for name, value in figures.items() if name != blank} | {"agreed:1.1": agreed}

    assert total(capped(), early) == before
    assert total(capped(), early | {blank: 0}) == after


def test_no_bonus_is_assumed_that_the_ceiling_would_have_removed():
    assert total(capped({"ceiling": 10}), CAP_USED_UP | {"agreed:1.1": 13}) == 13 + 90 + 5


def test_rescaling_leaves_a_confirmed_penalty_alone():
    assert total(capped(), WITH_PENALTY | {"not_applicable:1.2": "yes", "agreed:1.1": 4}) == 8 * 10 - 4


def test_the_account_tells_the_bonus_and_names_the_cap():
    account = score(capped(), {"a": WITH_BONUS | {"agreed:1.1": 8}})["a"].ledger.text("en")
    assert "with 2 counted as a bonus, in place of 9 by the rules" in account
    assert "above its cap, which is 5" in account
    assert "Rounding" not in account


@pytest.mark.bulk
@pytest.mark.parametrize("when_missing", ["pending", "zero"])
@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [(10, 90, 100), (9, 94, 9 + 90 + 4), (14, 94, 100 + 5), (-4, 86, 90 - 5), (15, 85, 100 + 5 - 5)],
)
def test_stated_points_alone_keep_their_caps_without_a_warning(when_missing, first, second, expected):
    assert outcome(capped(when_missing=when_missing), {"points:1.1": first, "points:1.2": second}) == expected


@pytest.mark.bulk
@pytest.mark.parametrize("when_missing", ["pending", "zero"])
def test_a_meeting_passes_a_cap_in_two_ways(when_missing):
    terms = capped(when_missing=when_missing)
    figures = CAP_USED_UP | {"agreed:1.1": 14}

    assert outcome(terms, figures) == 10 + 90 + 5
    assert total(terms, figures | {"ideas": 0}) == 14 + 90 + 5
    assert total(terms, CAP_USED_UP | {"agreed:1": 109}) == 109


@pytest.mark.bulk
@pytest.mark.parametrize("when_missing", ["pending", "zero"])
@pytest.mark.parametrize(
    ("figures", "expected"),
    [
        (CAP_USED_UP | {"rate": 100, "points:1.1": 14}, 10 + 90 + 5),
        ({"late": 4, "prizes": 0, "faults": 5, "points:1.1": 6}, 10 + 90 - 5),
    ],
    ids=["bonus", "penalty"],
)
def test_points_beside_a_blank_and_a_figure_pass_no_cap(when_missing, figures, expected):
    assert outcome(capped(when_missing=when_missing), figures) == expected


@pytest.mark.bulk
def test_a_bonus_that_stated_points_need_is_not_doubted_where_only_rejections_count_as_zero():
    terms = capped()
    terms["contents"][0]["criteria"][0]["when_invalid"] = "zero"
    figures = CAP_USED_UP | {"rate": 100, "points:1.1": 14}
    assert outcome(terms, figures) == 10 + 90 + 5

    many = pl.DataFrame([{"unit": f"u{number}", **figures} for number in range(3000)])
    assert cr.score(cr.load(terms), many).warnings == cr.score(cr.load(terms), many.head(30)).warnings


def test_the_figure_of_a_veto_does_not_let_points_pass_a_cap():
    terms = capped(when_missing="zero")
    terms["measures"]["crimes"] = COUNT
    veto = {"veto": "core.per_case", "with": {"each": 1}, "from": {"count": "crimes"}}
    terms["contents"][0]["criteria"][0]["lines"].append(veto)
    assert total(terms, CAP_USED_UP | {"crimes": 0, "points:1.1": 14}) == 10 + 90 + 5


WAIVER = {"waiver:1.2/3": "Hội đồng"}


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("rows", "row", "right", "meant"),
    [
        ({"points:1": 100, "agreed:1.1": 5, "points:1.2": 90}, "points:1", 95, 95),
        ({"points:1": 100, "points:1.1": 5, "points:1.2": 90}, "points:1", 95, 95),
        ({"points:1.1": 10, "points:1.2": 89} | WAIVER, "points:1.2", 90, 100),
    ],
    ids=["a meeting's cut", "a stale subtotal", "a waiver"],
)
def test_stated_points_that_cover_a_decision_are_refused_until_they_allow_for_it(rows, row, right, meant):
    terms = capped()
    terms["measures"]["mistakes"] = COUNT
    terms["contents"][0]["criteria"][1]["lines"].append(per_case("penalty", "mistakes"))

    assert outcome(terms, rows) == "E508"
    assert outcome(terms, rows | {row: right}) == meant


def fined(**keys):
    """Criterion 1.2 loses points for two kinds of fault, the second of which is `1.2/3`."""
    lines = [{"award": "core.full"}, per_case("penalty", "late"), per_case("penalty", "faults")]
    measures = {"rate": PERCENT, "late": COUNT, "faults": COUNT}
    return covenant(criterion(points=10), criterion("1.2", points=90, lines=lines), measures=measures, **keys)


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("keys", "rows", "expected"),
    [
        ({}, {"points:1": 99, "points:1.1": 10, "points:1.2": 89} | WAIVER, "E508"),
        ({"periods": TWO_MONTHS}, {"points:1": 100, "agreed:1.1@t2": 5}, "E508"),
        ({"periods": TWO_MONTHS}, {"points:1@t1": 100, "points:1@t2": 100, "agreed:1.1@t2": 5}, "E508"),
        ({"periods": TWO_MONTHS}, {"points:1.1": 10, "points:1.2": 89, "waiver:1.2/3@t1": "Hội đồng"}, "E508"),
        ({"periods": TWO_MONTHS}, {"points:1.1@t1": 8, "points:1.1@t2": 10, "agreed:1.1": 2, "points:1.2": 90}, 92),
        ({"periods": TWO_MONTHS}, {"points:1@t1": 100, "points:1@t2": 100, "agreed:1.1": 5}, "E508"),
        ({"periods": TWO_MONTHS}, {"points:1@t1": 100, "points:1@t2": 100, "agreed:1": 80}, 80),
        ({"periods": TWO_MONTHS}, {"points:1.1@t1": 8, "rate@t2": 100, "agreed:1.1": 10, "points:1.2": 90}, 100),
    ],
    ids=[
        "a waiver under two rows",
        "a month's cut",
        "a cut in the same month",
        "a month's waiver",
        "the year's cut under the months' points",
        "the year's cut under the months' subtotals",
        "the year's cut of the content under its subtotals",
        "the year's raise under one month's points",
    ],
)
def test_a_decision_counts_or_is_refused_at_any_depth_and_in_any_period(keys, rows, expected):
    assert outcome(fined(**keys), rows) == expected


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ({"points:1": 95, "agreed:1.1": 5, "points:1.2": 90}, 95),
        ({"points:1": "98.33", "points:1.1": "8.3333", "points:1.2": 90}, Fraction("98.33")),
        ({"points:1": 99, "points:1.1": 10}, 99),
        ({"agreed:1": 99, "points:1.1": 10, "points:1.2": 90}, 99),
        ({"points:1.1": 9, "points:1.2": 90} | WAIVER, 99),
        ({"points:1.1": 10, "points:1.2": 89, "late": 1, "faults": 3} | WAIVER, 99),
    ],
    ids=["adds up", "is rounded", "one criterion", "agreed", "full marks", "figures explain it"],
)
def test_stated_points_that_cover_nothing_are_quiet(rows, expected):
    assert outcome(fined(), rows) == expected


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ({"points:1.1@t1": 8, "points:1.1@t2": 10, "agreed:1.1": 9}, 99),
        ({"points:1@t1": 98, "points:1@t2": 100, "agreed:1.1": 9}, 99),
        ({"agreed:1.1@t1": 2, "agreed:1.1@t2": 2, "agreed:1.1": 2}, 92),
    ],
    ids=["confirms the mean", "confirms it under subtotals", "follows the advice"],
)
def test_a_decision_for_the_year_that_is_not_lost_is_quiet(rows, expected):
    assert outcome(fined(periods=TWO_MONTHS), rows | {"points:1.2": 90}) == expected


FOUR_FAULTS = {"rate": 100, "late": 0, "faults": 4}


def exemptible(**keys):
    """Content 1 and its first criterion allow an exemption with full points. Content 2 always earns 1 point."""
    terms = fined(**keys)
    first = terms["contents"][0]
    first["not_applicable"] = first["criteria"][0]["not_applicable"] = "full"
    other = criterion("2.1", points=1, lines=[{"award": "core.full"}])
    terms["contents"].append({"id": "2", "title": "Other", "points": 1, "criteria": [other]})
    return terms


def in_months(**figures):
    return {f"{name}@t{month}": value for name, values in figures.items() for month, value in enumerate(values, 1)}


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("rows", "row", "written", "right", "rest"),
    [
        (FOUR_FAULTS | WAIVER, "agreed:1.2", 86, 90, 10),
        (FOUR_FAULTS | WAIVER, "agreed:1", 96, 100, 0),
        (FOUR_FAULTS | {"agreed:1.1": 5}, "agreed:1", 96, 91, 0),
        (FOUR_FAULTS | {"rate": 50, "not_applicable:1.1": "yes"}, "agreed:1", 91, 96, 0),
        ({"agreed:1.1": 5}, "agreed:1", 100, 95, 0),
    ],
    ids=["a waiver", "a waiver in the content", "a cut", "an exemption", "a cut that no figure makes up for"],
)
def test_agreed_points_over_a_decision_are_refused_until_they_allow_for_it(rows, row, written, right, rest):
    assert outcome(exemptible(), rows | {row: written}) == "E508"
    assert outcome(exemptible(), rows | {row: right}) == right + rest + 1


@pytest.mark.bulk
def test_agreed_points_in_an_exempt_content_are_refused_and_the_advice_works():
    exempt = {"not_applicable:1": "yes"}
    assert outcome(exemptible(), exempt | {"agreed:1.1": 5}) == "E508"
    assert outcome(exemptible(), exempt) == 101
    assert outcome(exemptible(), {"agreed:1": 95}) == 96


@pytest.mark.bulk
@pytest.mark.parametrize(("faults", "expected"), [((4, 0), "E508"), ((4, 2), 98)], ids=["lost", "counts later"])
def test_a_months_agreed_points_are_an_exception_only_to_a_waiver_that_counts_in_another_month(faults, expected):
    rows = in_months(rate=(100, 100), late=(0, 0), faults=faults) | WAIVER | {"agreed:1.2@t1": 86}
    assert outcome(fined(periods=TWO_MONTHS), rows) == expected


@pytest.mark.bulk
@pytest.mark.parametrize("idle", [WAIVER, {"not_applicable:1.1": "yes"}], ids=["no penalty", "full points anyway"])
def test_a_cut_over_a_decision_that_changes_nothing_anyway_is_quiet(idle):
    assert outcome(exemptible(), {"rate": 100, "late": 0, "faults": 0, "agreed:1": 95} | idle) == 96


@pytest.mark.parametrize("part", ["1.2", "1"])
def test_the_account_of_points_for_the_year_beside_points_for_a_month_adds_up(part):
    rows = in_months(rate=(100, 100), late=(1, 2), faults=(0, 3)) | {f"agreed:{part}": 70, f"agreed:{part}@t1": 80}
    result = score(fined(periods=TWO_MONTHS), {"a": rows})["a"]
    assert result.total == sum(entry.points.exact for entry in result.ledger.entries) == {"1.2": 85, "1": 75}[part]
    assert "Rounding" not in result.ledger.text("en")


def test_equal_cells_of_points_are_checked_for_each_unit():
    same = {"points:1.2": 82}
    assert {result.total for result in score(fined(), {unit: same | {"rate": 100} for unit in "ab"})} == {92}
    for more, code in [({"late": 0}, "E522"), (WAIVER, "E522"), ({"agreed:1.2": 90}, "E511")]:
        with pytest.raises(cr.CovenantError, match=code):
            score(fined(), {"a": same, "b": more | same})


def test_a_confirmed_mean_levels_no_periods_beside_a_blank_that_decides_nothing():
    lines = [{"award": "core.full"}, per_case("penalty", "late"), per_case("penalty", "faults")]
    terms = covenant(
        criterion(lines=lines, limits={"penalty": 4}),
        measures={"late": COUNT, "faults": COUNT},
        periods=TWO_MONTHS,
        limits={"penalty": 2},
    )
    figures = {"late@t1": 4, "late@t2": 0, "faults@t2": 0}  # the criterion's cap is reached, whatever `faults@t1` is

    assert outcome(terms, figures) == (98 + 100) / 2
    assert outcome(terms, figures | {"agreed:1.1": (96 + 100) // 2}) == (98 + 100) / 2


def test_the_lines_of_a_card_leave_out_a_figure_between_two_bands_that_points_replace():
    bands = {"award": "core.banded", "with": {"table": {">= 90": 10, "<= 89": 5}}}
    least = {"from": {"value": {"least": ["rate", "other"]}}}
    terms = covenant(
        criterion(points=10, lines=[bands | least]),
        criterion("1.2", points=90),
        measures={"rate": PERCENT, "other": PERCENT | {"decimals": 1}},
    )

    card = score(terms, {"a": {"rate": 100, "other": "89.5", "agreed:1.1": 7}})["a"].card

    assert (card.total, dict(card.lines)) == (7 + 90, {"1.2": 90})
    assert pickle.loads(pickle.dumps(card)) == card


def test_points_for_a_content_bring_no_exempt_unit_into_the_blocs_figures():
    terms = covenant(criterion(source=OF_BEST, not_applicable="full"))
    figures = {"a": {"not_applicable:1.1": "yes", "rate": 100, "agreed:1": 100}, "b": {"rate": 50}}
    assert score(terms, figures)["b"].total == 100


@pytest.mark.parametrize(
    ("row", "expected"), [({"points:1": 9}, 6 * 10 + 3), ({"agreed:1": 9}, 6 * 10 + 3), ({"agreed:1": -50}, "E508")]
)
def test_points_for_a_content_end_no_exemption(row, expected):
    assert outcome(capped(), WITH_BONUS | {"not_applicable:1.2": "yes"} | row) == expected


def test_the_total_without_bonus_leaves_out_a_reported_bonus_and_assumes_none_within_the_standard():
    flag = {"id": "flag", "title": "Flag", "when": [{"without_bonus": ">= 98"}], "quota": {"at_most": "none"}}
    others = {"prizes": 0, "faults": 0, "points:1.1": 9}
    year = parts({"known": WITH_BONUS | others, "alone": others})
    bloc = cr.load(capped(), awards={"covenant": "cum", "compare": "rounded", "awards": [flag]}, **year)

    conclusions = cr.conclude(cr.score(bloc))
    assert (conclusions.of("known"), conclusions.of("alone")) == ((), ("flag",))
    assert "W645" not in {each.code for each in bloc.warnings}


def test_under_zero_a_blank_does_not_bind_stated_points_but_a_figure_does():
    terms = covenant(when_missing="zero")
    assert total(terms, {"points:1.1": 80}) == 80
    with pytest.raises(cr.CovenantError, match="E522"):
        total(terms, {"points:1.1": 80, "rate": 50})


@pytest.mark.parametrize(
    ("figures", "assumption", "expected"),
    [
        (WITH_BONUS, cr.Assumption("evidence", "ideas", [3, 0], unit="a"), [6, 8]),
        (WITH_BONUS, cr.Assumption("setting", "1.1/2", [1, 0], name="each"), [6, 8]),
        (CAP_USED_UP, cr.Assumption("evidence", "ideas", [3, 0], unit="a"), [5, 8]),
    ],
)
def test_a_scenario_divides_the_points_anew(figures, assumption, expected):
    bloc = cr.load(capped(), **parts({"a": figures | {"agreed:1.1": 8}}))
    cards = cr.what_if(bloc, [assumption]).cards["a"]
    assert [card.total for card in cards] == [award + 90 + 5 for award in expected]


def drawn_row(draw, endings):
    row = {"agreed:1.1": draw.randint(-5, 15)}
    names = WITH_BONUS
    if draw.random() < 0.3:  # the points stand alone
        names = CAP_USED_UP
    for ending in endings:
        for name in names:
            if draw.random() < 0.9:
                row[name + ending] = draw.randint(0, 100 if name == "rate" else 6)
    return row


@pytest.mark.slow
@pytest.mark.parametrize(
    "keys",
    [
        {},
        {"when_missing": "zero"},
        {"periods": TWO_MONTHS},
        {"own_limits": {"floor": 0, "ceiling": 12}},
        {"rounding": {"decimals": 0, "mode": "half_up", "at": "criterion"}},
    ],
    ids=str,
)
def test_columns_give_the_totals_of_single_units(keys):
    draw = random.Random(1)
    endings = ["@t1", "@t2"] if "periods" in keys else [""]
    figures = {f"u{number}": drawn_row(draw, endings) for number in range(90)}
    frame = pl.DataFrame([{"unit": unit, "note": "Hội nghị", **row} for unit, row in figures.items()])

    scores = cr.score(cr.load(capped(**keys), registry=CORE), frame)
    refused = {cell.unit for cell in scores.bad}
    standings = score(capped(**keys), {unit: row for unit, row in figures.items() if unit not in refused})

    assert len(refused) < len(figures) / 20
    for unit, points in scores.table.select("unit", "total").rows():
        if unit in refused:
            assert outcome(capped(**keys), figures[unit]) == "E543"
        else:
            assert (points and Fraction(points)) == standings[unit].total


@pytest.mark.slow
@pytest.mark.parametrize("route", ["folder", "stage", "frame", "form"])
def test_a_cut_within_a_capped_bonus_leaves_the_published_total_of_the_demo(route, tmp_path):
    demo = Path(__file__).parents[3] / "specs/kien-giang/khoi-1/2017-illustration"
    folder = shutil.copytree(demo, tmp_path / "demo")
    stage = "council" if route == "stage" else "final"
    reports = folder / "reports.csv"
    with reports.open("a", encoding="utf-8") as file:
        file.write(f"cong-an-tinh,{stage},agreed:1.1,120,Hội nghị khối\n")
    if route == "stage":
        with (folder / "covenant.yaml").open("a", encoding="utf-8") as file:
            file.write("corrects: {council: final}\n")
    if route == "form":
        reports = tmp_path / "forms"
        assert run(["form", str(folder), "--prefill", "final", "--out", str(reports)]) == 0

    if route == "frame":
        table = cr.score(cr.load(demo), pl.read_csv(reports, infer_schema=False)).table
        points = table.filter(unit="cong-an-tinh")["total"].item()
    else:
        result = cr.score(cr.load(folder, reports=reports), stage=stage)["cong-an-tinh"]
        assert result.card.criteria["1.1"].points == 120
        points = result.total
    assert Fraction(points) == Fraction("986.25")


def beside_a_blank():
    """Criterion 1.1 earns 10 less a penalty, and the rate of 1.2 may be blank."""
    fined = criterion(points=10, lines=[{"award": "core.full"}, per_case("penalty", "late")], not_applicable="full")
    measures = {"rate": PERCENT, "late": COUNT}
    return covenant(fined, criterion("1.2", points=10, lines=[RATE]), measures=measures)


@pytest.mark.parametrize("decision", [{"waiver:1.1/2": "The council"}, {"not_applicable:1.1": "yes"}])
@pytest.mark.parametrize(
    ("late", "agreed", "is_refused"),
    [(3, 7 + 9, True), (3, 7 + 10, True), (3, 10 + 9, False), (0, 10 + 6, False), (None, 10 + 6, False)],
)
def test_a_blank_excuses_no_points_that_fit_the_time_before_a_decision(decision, late, agreed, is_refused):
    figures = {} if late is None else {"late": late}

    assert outcome(beside_a_blank(), figures | decision | {"agreed:1": agreed}) == ("E508" if is_refused else agreed)


@pytest.mark.parametrize("cap", [{"penalty": 5}, {"net": {"low": -5}}], ids=["penalty", "net"])
@pytest.mark.parametrize("is_of_content", [False, True], ids=["covenant", "content"])
@pytest.mark.parametrize(("agreed", "is_refused"), [(9 - 3, True), (9, False)])
def test_a_waiver_beside_a_blank_is_not_lost_although_other_penalties_fill_a_cap(
    cap, is_of_content, agreed, is_refused
):
    blank = criterion(points=10, lines=[RATE, per_case("penalty", "late")])
    other = criterion("1.2", points=10, lines=[{"award": "core.full"}, per_case("penalty", "faults")])
    terms = covenant(blank, other, measures={"rate": PERCENT, "late": COUNT, "faults": COUNT})
    (terms["contents"][0] if is_of_content else terms)["limits"] = cap

    counted = outcome(terms, {"late": 3, "faults": 5, "waiver:1.1/2": "The council", "agreed:1.1": agreed})

    assert counted == ("E508" if is_refused else agreed + 10 - 5)


def with_limit_inside(line, own_limits, tie_breakers=(), **keys):
    """Criterion 1.1 has a rate, a further *line* and a floor or ceiling. Content 2 earns 10 less its faults."""
    first = criterion(points=10, lines=[RATE, line], limits=own_limits)
    full = criterion("1.2", points=10, lines=[{"award": "core.full"}])
    lines = [{"award": "core.full"}, per_case("penalty", "faults")]
    other = criterion("2.1", points=10, lines=lines, not_applicable="rescale_sheet")
    measures = {"rate": PERCENT, **dict.fromkeys(("ideas", "late", "faults"), COUNT)}
    terms = covenant(first, full, measures=measures, **keys)
    terms["contents"][0]["points"] = 20
    terms["contents"].append({"id": "2", "title": "Khác", "points": 10, "criteria": [other]})
    terms["ranking"]["tie_breakers"] = list(tie_breakers)
    return terms


FLOOR = per_case("penalty", "late"), {"floor": 0}
CEILING = per_case("bonus", "ideas"), {"ceiling": 11}


@pytest.mark.parametrize("kind", ["agreed", "points"])
@pytest.mark.parametrize(
    ("terms", "figures", "points", "rate", "meant"),
    [
        (with_limit_inside(*FLOOR, limits={"penalty": 4}), {"late": 3, "faults": 2}, 16, 90, 9 + 20 - 4),
        (with_limit_inside(*FLOOR), {"late": 3, "not_applicable:2.1": "yes"}, 16, 90, 19 * Fraction(3, 2) - 3),
        (with_limit_inside(*FLOOR, ["penalty"]), {"late": 3, "faults": 0}, 16, 90, 26),
        (with_limit_inside(*CEILING, limits={"bonus": 1}), {"ideas": 2, "faults": 0}, 20, 80, 8 + 20 + 1),
    ],
    ids=["a cap", "a rescaling", "a tie-breaker", "a ceiling"],
)
def test_a_reported_amount_that_a_limit_may_hide_counts_as_reported(kind, terms, figures, points, rate, meant):
    rows = figures | {f"{kind}:1": points}

    assert outcome(terms, rows) == meant
    assert outcome(terms, rows | {"rate": rate}) == meant


@pytest.mark.parametrize(
    ("terms", "rows", "expected"),
    [
        (with_limit_inside(*FLOOR, limits={"penalty": 4}), {"late": 3, "faults": 0, "agreed:1": 16}, 26),
        (with_limit_inside(*FLOOR, limits={"penalty": 4}), {"faults": 2, "agreed:1": 19}, 27),
        (with_limit_inside(*FLOOR, ["penalty"]), {"late": 0, "faults": 0, "agreed:1": 16}, 26),
        (with_limit_inside(*CEILING, ["bonus"]), {"rate": 90, "ideas": 0, "faults": 0, "agreed:1": 21}, 31),
    ],
    ids=["the cap is not reached", "no figure", "no penalty", "a raise beside all figures"],
)
def test_a_limit_that_hides_nothing_is_quiet(terms, rows, expected):
    assert outcome(terms, rows) == expected


def with_subtotal(written):
    criteria = [m.Criterion(name, name, points, rule="core.percentage") for name, points in (("a", 60), ("b", 40))]
    terms = cr.covenant_of("Year", [m.Content("1", "Tasks", 100, criteria)])
    return terms, {"unit": "x", "points:a": "56.5", "points:b": "38.25", "points:1": written}


@pytest.mark.parametrize("written", ["94.8", "94.7"])
def test_a_rounded_subtotal_gives_way_to_its_rows(written):
    terms, row = with_subtotal(written)

    assert cr.score(cr.load(terms, reports=[row]))["x"].total == 94.75
    assert cr.score(cr.load(terms), {key: [value] for key, value in row.items()}).table["total"][0] == 94.75


def test_a_wrong_subtotal_is_told_with_both_numbers():
    terms, row = with_subtotal("94.9")

    (error,) = (problem for problem in cr.check(terms, reports=[row]) if problem.severity == "error")
    assert error.code == "E508"
    assert all(number in error.message("en") for number in ("94.9", "94.75"))
