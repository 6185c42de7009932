"""Points under a mean, marks above their limit, and points that are fractions."""

from datetime import date
from fractions import Fraction

import polars as pl
import pytest
from attrs import evolve
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules import model as m

THIRD = Fraction(100, 3)


def share(key, points, **more):
    return cr.Criterion(key, f"Criterion {key}", points, rule="core.percentage", **more)


def covenant(items, **terms):
    return cr.covenant_of("Covenant", items, source="made up", **terms)


def told(code, diagnostics):
    return [problem for problem in diagnostics if problem.code == code]


def weighted(first, second, **terms):
    tasks = cr.Content("1", "Tasks", first, [share("a", first)], weight=70)
    movements = cr.Content("2", "Movements", second, [share("b", second)], weight=30)
    return covenant([tasks, movements], combine="mean", **terms)


def one_content(first, second):
    return covenant([cr.Content("1", "Tasks", 100, [share("a", first), share("b", second)], combine="mean")])


IDEAS = cr.Criterion("ideas", "Ideas", 0, lines=[m.Line(bonus="core.per_case", with_={"each": 3}, at_most=3)])


def mean_of(*criteria):
    return covenant([cr.Content("1", "Tasks", 100, criteria, combine="mean")])


@pytest.mark.parametrize(
    ("written", "perfect", "with_half_of_b"),
    [
        (weighted(70, 30), 70, 70 * 85 / 100),
        (weighted(70, 30, scale=100), 100, 85),
        (weighted(70, 30, scale=58), 58, 49 + 4.5),  # the plain mean comes to the scale
        (weighted(100, 100), 100, 85),
        (weighted(100, 100, scale=105, limits=m.Limits(bonus=5)), 100, 85),
        (one_content(100, 100), 100, 75),
        (mean_of(evolve(share("a", 100), weight=60), evolve(share("b", 5), weight=40)), 100, 80),
    ],
)
def test_a_perfect_unit_fills_a_mean(written, perfect, with_half_of_b):
    rows = [{"unit": "an", "a": 100, "b": 100}, {"unit": "binh", "a": 100, "b": 50}]
    standings = cr.score(cr.load(written, reports=rows))
    assert [result.total for result in standings] == [perfect, with_half_of_b]
    assert cr.score(cr.load(written), pl.DataFrame(rows)).table["total"].to_list() == [perfect, with_half_of_b]
    assert "Working: " in standings["binh"].ledger.text("en")


@pytest.mark.parametrize(
    ("weight", "total", "working"), [(None, 88, "(80 + 90) / 2 + 3 = 88"), (1, 86, "(80 + 90) / 2 + 3 / 3 = 86")]
)
def test_a_row_of_bonuses_lowers_no_mean_and_counts_in_full_unless_it_has_a_weight(weight, total, working):
    rows = [{"unit": "an", "a": 80, "b": 90, "ideas": 1}]
    written = mean_of(share("a", 100), share("b", 100), evolve(IDEAS, weight=weight))
    result = cr.score(cr.load(written, reports=rows))["an"]
    assert result.total == total
    assert working in result.ledger.text("en")
    assert cr.score(cr.load(written), pl.DataFrame(rows)).table["total"].item() == total


@pytest.mark.parametrize("scale", [None, 6, 9])
def test_a_scale_may_include_the_bonus_beside_a_mean(scale):
    """The scale of 6 less the bonus of 3 is also the plain mean of 6 and 0, which must not be taken for it."""
    contents = [cr.Content("1", "Tasks", 6, [share("a", 6)]), cr.Content("2", "Bonuses", 0, [IDEAS])]
    written = covenant(contents, combine="mean", scale=scale)
    assert cr.evaluate(written, {"a": 100, "ideas": 1}).points == 9
    assert cr.prove(written)


@pytest.mark.parametrize(
    "written",
    [
        one_content(50, 50),  # it may be a sum
        mean_of(evolve(share("a", 100), weight=60), evolve(IDEAS, points=5, weight=40)),  # its bonus may be scaled
    ],
)
def test_a_mean_with_two_readings_is_refused(written):
    with pytest.raises(cr.CovenantError, match=r"E301.*100"):
        cr.load(written)


@pytest.mark.parametrize(("first", "last", "total"), [(7, 12, 99), (6, 12, 96), (1, 6, 97)])
def test_a_penalty_counts_in_the_periods_that_its_dates_meet(first, last, total):
    def months(first, last):
        return m.Dates(date(2026, first, 1), date(2026, last, 30))

    late = m.Line(penalty="core.per_case", with_={"each": 2}, from_={"count": "late"}, valid=months(first, last))
    criterion = cr.Criterion("c", "Files", 100, lines=[m.Line(award="core.full"), late])
    periods = [m.Period("h1", "H1", 1, valid=months(1, 6)), m.Period("h2", "H2", 1, valid=months(7, 12))]
    written = cr.covenant_of("Dated", [criterion], year=months(1, 12), periods=periods)
    row = {"unit": "an", "late@h1": 3, "late@h2": 1}
    assert cr.score(cr.load(written, reports=[row]))["an"].total == total
    assert cr.score(cr.load(written), pl.DataFrame([row])).table["total"].item() == total
    # A period outside the dates needs no figure.
    without_h1 = cr.score(cr.load(written, reports=[{"unit": "an", "late@h2": 1}]))["an"]
    assert without_h1.total == (total if first == 7 else None)


@pytest.mark.parametrize(("treatment", "total"), [("zero", 75), ("rescale", 100)])
def test_a_criterion_does_not_apply_in_a_period_before_its_dates(treatment, total):
    first, second = m.Dates(date(2026, 1, 1), date(2026, 6, 30)), m.Dates(date(2026, 7, 1), date(2026, 12, 31))
    line = m.Line(award="core.percentage", from_={"value": "b"}, valid=second)
    criteria = [share("a", 50), cr.Criterion("b", "New", 50, lines=[line], not_applicable=treatment)]
    periods = [m.Period("h1", "H1", 1, valid=first), m.Period("h2", "H2", 1, valid=second)]
    written = cr.covenant_of("Dated", criteria, year=m.Dates(first.first, second.last), periods=periods)
    row = {"unit": "an", "a@h1": 100, "a@h2": 100, "b@h2": 100}
    assert cr.score(cr.load(written, reports=[row]))["an"].total == total
    assert cr.score(cr.load(written), pl.DataFrame([row])).table["total"].item() == total


def test_the_account_prints_the_standard_that_a_replaced_period_leaves():
    content = cr.Content("1", "Tasks", 100, [share("a", 50), share("b", 50)])
    written = covenant([content], periods=[m.Period("t1", "T1", 1), m.Period("t2", "T2", 1)])
    row = {"unit": "an", "a@t1": 90, "b@t1": 90, "points:1@t2": 80, "note": "Minutes"}
    printed = cr.score(cr.load(written, reports=[row]))["an"].ledger.to_dict(language="en")["rows"]
    standards = {
        row["id"]: (float(row["points"]), float(row["standard"])) for row in printed if row["id"] in ("1", "a")
    }
    assert standards == {"1": (85, 100), "a": (22.5, 25)}


@pytest.mark.parametrize("in_slot", [False, True])
def test_a_scale_may_include_the_bonus_of_an_indicator(in_slot):
    rule = {"below": "proportion", "each": 1, "most": 10}
    if in_slot:
        task = cr.Criterion("1", "Task", 100, registered=m.Slot("pending", with_=rule))
    else:
        task = cr.Criterion("1", "Task", 100, use="police.clearance", with_={"target": 75, **rule})
    assert not told("W303", cr.load(covenant([task], scale=100)).warnings)
    assert not told("W303", cr.load(covenant([task], scale=110)).warnings)
    (warning,) = told("W303", cr.load(covenant([task], scale=120)).warnings)
    assert "(bonus 10)" in warning.message("en")


@pytest.mark.parametrize(("year", "warnings"), [(2024, 0), (2026, 1)])
def test_an_indicator_of_ended_bodies_is_told(year, warnings):
    jobs = cr.Criterion("1", "Jobs", 100, use="districts.jobs", with_={"target": 100, "below": "proportion"})
    written = m.to_dict(covenant([jobs])) | {"year": {"from": f"{year}-01-01", "to": f"{year}-12-31"}}
    assert len(told("W318", cr.load(written).warnings)) == warnings


@pytest.mark.parametrize(("effect", "points", "total"), [("award", 5, 85), ("bonus", 0, 85), ("penalty", 0, 75)])
@pytest.mark.parametrize(("mark", "refusals"), [(5, 0), (5.5, 1), (25, 1)])
def test_a_mark_above_its_standard_is_refused_on_every_route(effect, points, total, mark, refusals):
    line = cr.Line(**{effect: "core.graded"}, with_={"step": 0.5}, points=5)
    written = covenant([share("a", 100), cr.Criterion("b", "Entered", points, lines=[line])])
    rows = [{"unit": "an", "a": 80, "b": mark}]

    bloc = opened(cr.load, written, reports=rows)
    assert [refusal.span.path for refusal in told("E657", bloc.refusals)] == ["[0].b"] * refusals

    signed = cr.load(written)
    assert [cell.found.code for cell in cr.score(signed, pl.DataFrame(rows)).bad] == ["E657"] * refusals

    for _ in range(45):  # from the 40th call on, the checks are compiled
        cr.evaluate(signed, {"a": 80, "b": 1})
    if refusals:
        with pytest.raises(cr.SpecError, match="E657"):
            cr.evaluate(signed, {"a": 80, "b": mark})
    else:
        assert cr.score(bloc)["an"].total == cr.evaluate(signed, {"a": 80, "b": mark}).points == total


@pytest.mark.parametrize(
    ("criteria", "combine"),
    [
        ([share("a", THIRD), share("b", 2 * THIRD)], "sum"),
        ([share("a", 100, weight=Fraction(1, 3)), share("b", 100, weight=Fraction(2, 3))], "mean"),
    ],
)
def test_points_and_weights_may_be_fractions(criteria, combine):
    written = covenant(criteria, combine=combine, rounding=m.Rounding(2, "down", "total"))
    rows = [{"unit": "an", "a": 70, "b": 100}]

    bloc = cr.load(m.to_yaml(written).encode(), reports=rows)

    assert not bloc.warnings
    assert cr.verify(cr.record(bloc)).standings["an"].total == 90
    assert pl.DataFrame(cr.score(cr.load(written), pl.DataFrame(rows)))["total"].to_list() == [90]


def test_a_typed_weight_is_a_fraction_but_typed_points_may_be_a_score():
    written = m.to_dict(covenant([share("a", 100), share("b", 100)], combine="mean"))
    first, second = written["contents"][0]["criteria"]
    first["weight"] = "1/3"
    second["weight"] = "4/6"
    assert cr.evaluate(cr.load(written), {"a": 70, "b": 100}).points == 90

    first["points"] = "9/10"
    assert told("E161", cr.check(written))


def of_marks(*criteria):
    return covenant(criteria, measures=dict.fromkeys("xy", m.Measure("Mark", "number", low=0, high=100, decimals=1)))


def banded(points, source="x"):
    table = {">= 9": 10, "5 ..< 9": points, "< 5": 0}
    return cr.Criterion("1", "Row", 10, rule="core.banded", with_={"table": table}, from_={"value": source})


@pytest.mark.parametrize("points", [Fraction(2, 3), Fraction(100, 21)], ids=str)
def test_a_table_a_sum_and_a_step_may_hold_fractions(points):
    thirds = {"sum": {"x": Fraction(1, 3), "y": Fraction(2, 3)}}
    written = of_marks(banded(points, thirds), cr.Criterion("2", "Mark", 10, graded=Fraction(2, 3)))

    bloc = cr.load(m.to_yaml(written).encode(), reports=[{"unit": "an", "x": 3, "y": 6, "2": 2}])

    assert cr.verify(cr.record(bloc)).standings["an"].card.unrounded.low == points + 2
    assert f"5 to less than 9: {points} points" in cr.rule_in_words(bloc, "1", language="en")


def test_a_copy_adds_the_fractions_of_a_figure_that_it_reads_twice():
    original = banded(4, {"sum": {"x": Fraction(1, 3), "y": Fraction(1, 3)}})
    bloc = cr.load(of_marks(original, cr.Criterion("2", "Copy", 10, like="1", from_={"y": "x"})))

    assert cr.evaluate(bloc, {"x": "13.5", "y": 0}).points == 0 + 10  # a third is 4.5, and two thirds are 9


@pytest.mark.parametrize(
    ("criterion", "code"), [(banded("9/10"), "E161"), (banded(4, {"sum": {"x": "1.500"}}), "E160")]
)
def test_a_cell_or_a_factor_with_two_readings_is_refused(criterion, code):
    assert told(code, cr.check(of_marks(criterion)))
