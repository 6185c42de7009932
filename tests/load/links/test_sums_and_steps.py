"""A link that adds a figure up over periods, and one that rounds to the step of a graded criterion."""

from datetime import date
from fractions import Fraction

import polars as pl
import pytest
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

MONTHS, QUARTERS = m.periods_of(2026), m.periods_of(2026, "quarter")
LAN, MINH = m.Registration("lan", "Lan"), m.Registration("minh", "Minh")
COUNT = m.Measure("Late reports", "count", low=0, high=99, merge="sum")


def linked(covenant, source, figures, units=(LAN,), **keys):
    links = m.Links(sources={"s": m.Source(**keys)}, figures=figures)
    return cr.load(covenant, registrations=units, links=links, sources={"s": source})


def total(bloc, unit="lan", period=None):
    """Return the exact total, or the two ends of its range."""
    points = cr.score(bloc, period=period)[unit].card.unrounded
    return (points.low, points.high) if points.exact is None else points.exact


def graded(*criteria, **terms):
    return cr.covenant_of("Quarter", criteria, **terms)


def three_months():
    """Return a year whose mean is 89.666…"""
    rows = [{"unit": "lan", "period": f"t{month}", "work": mark} for month, mark in enumerate((89, 90, 90), 1)]
    covenant = graded(m.Criterion("work", "Work", 100, graded=1), periods=MONTHS[:3])
    return cr.load(covenant, registrations=[LAN], reports=rows)


def mean_in(covenant, rounding, measure="work"):
    return linked(covenant, three_months(), {measure: m.Link(from_="s", take="points", of="work", rounding=rounding)})


@pytest.mark.parametrize(
    ("step", "rounding", "points"),
    [(1, "half_up", 90), (1, "down", 89), (0.5, "half_up", "89.5"), (0.01, "half_up", "89.67"), (1, None, "269/3")],
)
def test_a_link_rounds_to_the_step_of_a_graded_criterion(step, rounding, points):
    assert total(mean_in(graded(m.Criterion("work", "Work", 100, graded=step)), rounding)) == Fraction(points)


def given(name, step, **keys):
    return m.Criterion(name, name, 100, rule="core.graded", with_={"step": step}, from_={"given": "mark"}, **keys)


MARK = {"mark": m.Measure("Mark", "points", low=0, high=100, decimals=2)}


def test_a_value_is_rounded_to_fit_all_lines_that_take_it():
    assert total(mean_in(graded(given("a", 0.5), given("b", 0.2), measures=MARK), "half_up", "mark")) == 90 + 90


def test_each_table_of_a_year_keeps_its_own_step():
    old = given("a", 1, valid=m.Dates(last=date(2026, 3, 31)))
    new = given("b", 0.5, valid=m.Dates(date(2026, 4, 1)))
    link = m.Link(from_="s", take="points", rounding="half_up")
    bloc = linked(
        graded(old, new, measures=MARK, periods=QUARTERS[:2]), three_months(), {"mark@q1": link, "mark@q2": link}
    )

    assert [total(bloc, period=quarter) for quarter in ("q1", "q2")] == [90, Fraction("89.5")]


def table(periods=(), measure=COUNT, **keys):
    """Return a covenant that gives 30 points, less 2 for each late report."""
    late = m.Criterion("late", "Late", 30, rule="core.declining", with_={"each": 2}, **keys)
    return cr.covenant_of("Table", [late], periods=periods, measures={"late": measure})


def late_in(unit="lan", **counts):
    return [{"unit": unit, "period": period, "late": count} for period, count in counts.items()]


def summing(period="q1..q4", over="sum"):
    return {"late": m.Link(from_="s", take="figure", of="late", period=period, over=over)}


def source(rows, covenant=None, units=(LAN,)):
    return cr.load(covenant or table(QUARTERS), registrations=units, reports=rows)


WHOLE_YEAR = late_in(q1=1, q2=0, q3=2, q4=3)


@pytest.mark.parametrize(("period", "late"), [("q1..q4", 6), ("q2..q3", 2), ("h2", 5), ("Quý 3..Quý IV", 5), ("q4", 3)])
def test_a_link_adds_up_the_periods_that_it_names(period, late):
    assert total(linked(table(), source(WHOLE_YEAR), summing(period))) == 30 - 2 * late


def test_a_quarter_adds_up_its_months_whatever_their_weights():
    months = [m.Period(month.id, month.title, weight, month.valid) for weight, month in enumerate(MONTHS, 1)]

    assert total(linked(table(), source(late_in(t1=1, t2=2, t3=1, t4=9), table(months)), summing("q1"))) == 30 - 8


def test_leave_and_the_time_before_joining_add_nothing():
    leave = {"unit": "lan", "not_applicable:@q3": "yes", "note": "Leave"}
    newcomer = m.Registration("lan", "Lan", active=m.Dates(date(2026, 4, 1)))

    assert total(linked(table(), source([*late_in(q2=1, q4=3), leave], units=[newcomer]), summing())) == 30 - 8


def test_a_quarter_of_exemption_adds_nothing_although_its_figure_stands():
    late = m.Criterion("late", "Late", 30, rule="core.declining", with_={"each": 2}, not_applicable="full")
    criteria = [m.Criterion("base", "Base", 50, rule="core.full"), late]
    covenant = cr.covenant_of("Table", criteria, periods=QUARTERS, measures={"late": COUNT})
    exemption = {"unit": "lan", "not_applicable:late@q3": "yes", "note": "Flood"}

    assert total(linked(table(), source([*WHOLE_YEAR, exemption], covenant), summing())) == 30 - 2 * (1 + 3)


@pytest.mark.parametrize("rows", [WHOLE_YEAR, WHOLE_YEAR[2:]], ids=["stray figures", "blank"])
@pytest.mark.parametrize("period", ["q1..q4", "h1"])
def test_the_quarters_before_a_criterion_begins_are_refused(rows, period):
    penalty = m.Line(penalty="core.per_case", with_={"each": 2}, at_most=30)
    from_july = m.Criterion("late", "Late", 0, lines=[penalty], valid=m.Dates(date(2026, 7, 1)))
    criteria = [m.Criterion("base", "Base", 50, rule="core.full"), from_july]
    covenant = cr.covenant_of("Table", criteria, periods=QUARTERS, measures={"late": COUNT})

    with pytest.raises(cr.CovenantError, match="E588"):
        linked(table(), source(rows, covenant), summing(period))
    assert total(linked(table(), source(rows, covenant), summing("q3..q4"))) == 30 - 2 * (2 + 3)


def test_an_awaited_quarter_leaves_a_range():
    assert total(linked(table(), source(WHOLE_YEAR[:3]), summing())) == (0, 30 - 6)


def test_a_blank_bonus_adds_nothing():
    line = m.Line(bonus="core.per_case", with_={"each": 2}, at_most=7)
    criteria = [m.Criterion("base", "Base", 50, rule="core.full"), m.Criterion("late", "Ideas", 0, lines=[line])]
    terms = {"measures": {"late": COUNT}, "when_missing": "zero"}
    rows = late_in(q1=1, q4=2) + late_in("minh", q2=0, q3=0)
    quarters = source(rows, cr.covenant_of("Table", criteria, periods=QUARTERS, **terms), [LAN, MINH])

    assert total(linked(cr.covenant_of("Table", criteria, **terms), quarters, summing())) == 50 + 6


def test_a_blank_that_earned_no_points_hides_no_case():
    rows = late_in(q1=1, q3=0, q4=0) + late_in("minh", q1=1, q2=1, q3=0, q4=0)
    quarters = source(rows, table(QUARTERS, when_missing="zero"), [LAN, MINH])

    assert total(linked(table(when_missing="zero"), quarters, summing())) == 0
    # Nor is that unit left out of a sum of several units.
    assert total(linked(table(), quarters, summing(), [MINH], match={"minh": ["lan", "minh"]}), "minh") == (0, 30 - 6)


@pytest.mark.parametrize(
    "third_quarter",
    [[], [*late_in(q3=1), {"unit": "lan", "invalid:late@q3": "yes", "note": "No proof"}]],
    ids=["blank", "rejected"],
)
def test_a_default_is_for_those_who_worked_in_no_period_and_hides_no_case(third_quarter):
    leaver = m.Registration("ha", "Hà", active=m.Dates(last=date(2026, 3, 31)))
    rows = [*late_in(q1=0, q2=4, q4=4), *third_quarter, *late_in("minh", q1=1, q2=1, q3=1, q4=1), *late_in("ha", q1=5)]
    quarters = source(rows, table(QUARTERS, when_missing="zero", when_invalid="zero"), [LAN, MINH, leaver])
    link = m.Link(from_="s", take="figure", of="late", period="q2..q4", over="sum", default=0)
    year = linked(table(), quarters, {"late": link}, [LAN, MINH, m.Registration("ha", "Hà")])

    assert [total(year, unit) for unit in ("lan", "minh", "ha")] == [(0, 30 - 2 * 8), 30 - 2 * 3, 30]


@pytest.mark.parametrize("merged_in", [None, "q3"])
def test_a_merged_unit_counts_each_case_of_its_former_units_once(merged_in):
    formers = [m.Registration(name, name.title()) for name in ("x", "y")] if merged_in else []
    merged = m.Registration("lan", "Lan", merged_from=["x", "y"], merged_in=merged_in)
    rows = late_in("x", q1=1, q2=1) + late_in("y", q1=0, q2=2) + late_in(q3=1, q4=1)
    in_the_year = m.Registration("lan", "Lan", merged_from=["x", "y"])

    assert total(linked(table(), source(rows, units=[*formers, merged]), summing(), [in_the_year])) == 30 - 12


def with_measure(measure, values):
    full = m.Criterion("base", "Base", 50, rule="core.full")
    covenant = cr.covenant_of("Table", [full], periods=QUARTERS, measures={"late": measure})
    return source(late_in(**dict(zip(("q1", "q2", "q3", "q4"), values, strict=True))), covenant)


def test_answers_add_up_to_the_number_of_periods_with_a_yes():
    quarters = with_measure(m.Measure("Late", "yes_no"), ["yes", "no", "yes", "yes"])

    assert total(linked(table(), quarters, summing())) == 30 - 6


def test_money_is_converted_after_it_is_added():
    quarters = with_measure(m.Measure("Nợ (tỷ đồng)", "money", low=0, high=99), [1, 0, 0, 2])
    debt = m.Criterion("late", "Debt", 30, rule="core.banded", with_={"table": {"< 3000": 30, ">= 3000": 10}})
    year = cr.covenant_of("Year", [debt], measures={"late": m.Measure("Nợ (triệu đồng)", "money", low=0, high=99_000)})

    assert total(linked(year, quarters, summing())) == 10


@pytest.mark.parametrize(
    ("measure", "value"),
    [
        (m.Measure("Sent", "date", low="2026-01-01", high="2026-12-31"), "2026-03-01"),
        (m.Measure("Grade", "level", names=["poor", "good"]), "good"),
    ],
)
def test_dates_and_levels_are_not_added(measure, value):
    with pytest.raises(cr.CovenantError, match="E460"):
        linked(table(), with_measure(measure, [value] * 4), summing())


@pytest.mark.parametrize("link", [summing(None), summing(over=None), summing(over="mean")])
def test_a_figure_of_several_periods_needs_both_the_range_and_the_sum(link):
    """A forgotten `period="each"` must not give each quarter the sum of the year."""
    with pytest.raises(cr.CovenantError) as raised:
        linked(table(QUARTERS), source(WHOLE_YEAR), link)

    (error,) = raised.value.diagnostics
    assert (error.code, error.suggestion) == ("E455", None)
    assert "`period: q1..q4` with `over: sum`" in error.help("en")


def test_the_account_and_the_covenant_say_what_was_added():
    standings = cr.score(linked(table(), source(WHOLE_YEAR), summing()))
    words = "the sum over Quarter 1 – Quarter 4 of Late reports in"

    assert words in standings["lan"].ledger.text("en")
    assert any(
        words in word_text(paper) for name, paper in cr.papers(standings, language="en").items() if "docx" in name
    )


def test_folders_workbooks_frames_and_records_agree(tmp_path):
    quarters, year = tmp_path / "quarters", tmp_path / "year"
    links = m.Links(sources={"s": m.Source(path="../quarters")}, figures=summing())
    for folder, covenant in ((quarters, table(QUARTERS)), (year, table())):
        folder.mkdir()
        (folder / "covenant.yaml").write_text(m.to_yaml(covenant), "utf-8")
        (folder / "registrations.yaml").write_text(m.to_yaml(m.Registrations("covenant", [LAN])), "utf-8")
    pl.DataFrame(WHOLE_YEAR).write_csv(quarters / "reports.csv")
    (year / "links.yaml").write_text(m.to_yaml(links), "utf-8")
    (tmp_path / "book").mkdir()
    assert run(["sheet", str(year), "--out", str(tmp_path / "book" / "covenant.xlsx")]) == 0
    verified = cr.verify(cr.record(cr.load(year)), sources={"s": cr.record(cr.load(quarters))})

    assert total(cr.load(year)) == total(cr.load(tmp_path / "book")) == verified.standings["lan"].total == 18
    assert total(linked(table(), source(pl.DataFrame(WHOLE_YEAR)), summing())) == 18
