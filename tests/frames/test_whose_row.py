"""Which rows make one unit. A true year is drawn first and then written down, since both engines can err alike."""

from collections import Counter

import polars as pl
import pytest
from hypothesis import given, note, settings
from hypothesis import strategies as st
from tests.frames.dirty_tables import AS_IF_LARGE, AS_IF_TOO_LARGE_FOR_A_FOLDER, ONLY_COLUMNS
from tests.frames.true_years import TARGET, TITLES, WEIGHTS, as_long, covenant, frame, source, true_total
from tests.support.shortcuts import replaced

import covenant_rules as cr
from covenant_rules import model

at_each_size = pytest.mark.parametrize(
    "size", [{}, AS_IF_LARGE, AS_IF_TOO_LARGE_FOR_A_FOLDER], ids=["small", "large", "huge"]
)
drawn = settings(deadline=None, max_examples=max(10, settings().max_examples // 2))
FIGURES = {"rate": st.integers(0, 100), "late": st.integers(0, 9), "done": st.integers(0, 300)}
UNITS = st.tuples(st.sampled_from(["An", "Hòa", "Ba", "Ca"]), st.sampled_from(["x", "y"]))


@st.composite
def true_years(draw, *, is_sparse=False):
    """Draw the wide rows of each unit, by its name and bloc."""
    periods = draw(st.sampled_from([[{}], [{"period": period} for period in WEIGHTS]]))
    figures = st.fixed_dictionaries({}, optional=FIGURES) if is_sparse else st.fixed_dictionaries(FIGURES)
    year = {}
    for unit, bloc in draw(st.lists(UNITS, min_size=1, max_size=6, unique=True)):
        facts = {"unit": unit, "bloc": bloc, TARGET: draw(st.integers(100, 300))}
        year[unit, bloc] = [facts | period | draw(figures) for period in periods]
    return year


def true_results(year):
    totals = {unit: true_total(rows) for unit, rows in year.items()}
    results = []
    for (unit, bloc), total in totals.items():
        ahead = sum(other > total for (_, its_bloc), other in totals.items() if its_bloc == bloc)
        results.append((unit, bloc, total, 1 + ahead))
    return Counter(results)


def results_of(scores):
    rows = scores.table.select("unit", "bloc", "total", "rank").rows()
    return Counter((unit.strip().title(), bloc.lower(), total, rank) for unit, bloc, total, rank in rows)


def written_down(draw, year):
    """Return the rows of *year*, wide or long and in any order, perhaps with a first figure that is corrected."""
    rows = [dict(row) for of_unit in year.values() for row in of_unit]
    if draw(st.booleans()):
        corrections = []
        for row in rows:
            row["stage"] = "self"
            if "rate" in row and draw(st.booleans()):
                labels = {name: row[name] for name in ("unit", "bloc", "period") if name in row}
                corrections.append(labels | {"stage": "final", "rate": row["rate"]})
                row["rate"] = draw(FIGURES["rate"])
        rows += corrections
    if "period" not in rows[0] or draw(st.booleans()):
        rows = as_long(rows)
    return list(draw(st.permutations(rows)))


def slips_for(row, year):
    """Return what may stand in place of *row*."""
    changes = [{"bloc": None}, {"bloc": row["bloc"].upper()}, {"unit": None}, {"unit": f" {row['unit'].upper()}"}]
    changes.append({"unit": row["unit"].upper(), "bloc": None})
    if "period" in row:
        changes += [{"period": period} for period in (*WEIGHTS, None, "h9") if row.get("stage") != "final"]
    if "stage" in row:
        changes.append({"stage": row["stage"].upper()})
    if TARGET in row:
        changes.append({TARGET: row[TARGET] + 50})
    slips = [[row | change] for change in changes] + [[row, row]]
    if row.get("measure") == TARGET:
        slips.append([row, row | {"value": "50"}])
    # Nothing can tell a move from a namesake if another unit has that name.
    if sum(unit == row["unit"] for unit, _ in year) == 1:
        slips += [[row | {"bloc": bloc}] for bloc in "xyz"]
    return slips


def scored(rows, size):
    note(frame(rows).write_csv())
    with replaced(size):
        return cr.score(covenant(periods="period" in rows[0]), frame(rows))


@pytest.mark.slow
@at_each_size
@drawn
@given(true_years(), st.data())
def test_a_slip_is_harmless_or_told(size, year, data):
    rows = written_down(data.draw, year)
    # Two slips under one name could make another true year, as by swapping its periods.
    places = st.lists(st.integers(0, len(rows) - 1), min_size=1, max_size=2, unique_by=lambda at: rows[at]["unit"])
    for at in sorted(data.draw(places), reverse=True):
        rows[at : at + 1] = data.draw(st.sampled_from(slips_for(rows[at], year)))
    try:
        scores = scored(rows, size)
    except cr.CovenantError:
        # Only a row that lacks its name or a known period may refuse the whole table.
        assert any(row["unit"] is None or row.get("period", "h1") not in WEIGHTS for row in rows)
        return
    if not scores.bad:
        assert results_of(scores) == true_results(year)
    final = scores.table.filter(status="final").select("unit", "bloc").rows()
    for cell in scores.bad:
        name = (rows[cell.at]["unit"] or "").strip().title()
        final_blocs = [bloc.lower() for unit, bloc in final if unit.strip().title() == name]
        assert (rows[cell.at]["bloc"] or "").lower() not in final_blocs
        if sum(unit == name for unit, _ in year) == 1:
            assert final_blocs == []


@pytest.mark.slow
@at_each_size
@drawn
@given(true_years() | true_years(is_sparse=True), st.data())
def test_a_table_without_slips_gives_the_true_year(size, year, data):
    scores = scored(written_down(data.draw, year), size)
    assert scores.bad == ()
    assert results_of(scores) == true_results(year)


def half_years(*labels):
    figures = {"rate": 50, "late": 1, "done": 100, TARGET: 200}  # 20 + 28 + 15 points
    return frame([{"unit": unit, "bloc": bloc, "period": period, **figures} for unit, bloc, period in labels])


@at_each_size
def test_a_row_without_a_bloc_refuses_just_the_namesakes_that_lack_it(size):
    table = half_years(*(("An", bloc, "h1") for bloc in "xyz"), ("An", "z", "h2"), ("An", None, "h2"))
    with replaced(size):
        scores = cr.score(covenant(periods=True), table)
    assert scores.table["total"].to_list() == [None, None, 63, None]
    assert [(cell.row, cell.unit, cell.column, cell.found.code) for cell in scores.bad] == [(5, "An", "bloc", "E803")]


@at_each_size
def test_all_units_that_moved_are_refused(size):
    table = half_years(*((f"u{n}", *label) for n in range(22) for label in (("x", "h1"), ("y", "h2"))))
    with replaced(size):
        bad = cr.score(covenant(periods=True), table).bad
    assert [(cell.unit, cell.row, cell.found.code) for cell in bad] == [(f"u{n}", 2 * n + 2, "E641") for n in range(22)]


@at_each_size
def test_codes_that_recur_in_a_sparse_list_stay_two_units_and_numbers(size):
    table = {"unit": [1, 1, 2], "bloc": [7, 8, 8], "measure": ["rate", "late", TARGET], "value": [50, 1, 200]}
    with replaced(size):
        scores = cr.score(covenant(periods=False), table)
    assert scores.table.select("unit", "bloc", "total").rows() == [(1, 7, 20 + 30), (1, 8, 30 - 2), (2, 8, 30)]


@at_each_size
@pytest.mark.parametrize("stray", ["late", "not_applicable:b"])
def test_the_only_name_of_a_table_is_not_split_between_two_blocs(size, stray):
    table = {"unit": ["An", "An"], "bloc": ["x", "y"], "measure": ["rate", stray], "value": [50, 1]}
    with replaced(size):
        scores = cr.score(covenant(periods=False), table)
    assert scores.table["status"].to_list() == ["refused", "refused"]
    assert [cell.found.code for cell in scores.bad] == ["E641"]


@at_each_size
@pytest.mark.parametrize(
    ("name", "value", "codes"), [(TARGET, "200.0", []), (TARGET, "100", ["E511"]), (f"{TARGET}@h2", "200", None)]
)
def test_a_unit_has_one_target_for_the_year(size, name, value, codes):
    table = {"unit": ["An"] * 2, "period": list(WEIGHTS), "measure": [TARGET, name], "value": ["200", value]}
    with replaced(size):
        scores = cr.score(covenant(periods=True), table)
    assert [cell.row for cell in scores.bad] == ([] if codes == [] else [2])
    assert codes in (None, [cell.found.code for cell in scores.bad])


def test_a_huge_table_of_periods_refuses_only_the_unit_without_any_bloc():
    table = half_years(*((unit, bloc, period) for unit, bloc in (("An", "x"), ("Ba", None)) for period in WEIGHTS))
    with replaced(AS_IF_TOO_LARGE_FOR_A_FOLDER):
        assert cr.score(covenant(periods=True), table).table["total"].to_list() == [63, None]


def test_periods_under_titles_stay_in_columns():
    table = half_years(("An", "x", 1), ("An", "x", 2)).rename(TITLES | {"unit": "Đơn vị", "period": "Kỳ"})
    with replaced(ONLY_COLUMNS):
        assert cr.score(covenant(periods=True, target=200), table.drop(TARGET)).table["total"].to_list() == [63]


def test_blocs_that_agree_with_the_registrations_stay_in_columns():
    units = [model.Registration(unit, f"Xã {n}", bloc="x") for n, unit in enumerate(["an", "ba"])]
    terms = source(periods=False, target=200)
    table = pl.DataFrame({"unit": ["an", "ba"], "bloc": ["x", None], "rate": [50, 100]})
    with replaced(ONLY_COLUMNS):
        scores = cr.score(cr.load(terms, registrations=units), table)
    assert scores.table.select("bloc", "total", "rank").rows() == [("x", 20 + 30, 2), ("x", 40 + 30, 1)]


def test_tasks_under_two_blocs_make_no_namesakes():
    work = model.Criterion(
        "a", "A", 100, rule="core.achievement", with_={"target": 100}, from_={"actual": "jobs.quality"}
    )
    terms = cr.covenant_of("C", [work], tasks={"jobs": model.TaskList("Tasks", each_fault=25, none_assigned=0)})
    task = {"unit": "An", "coefficient": 1, "assigned": 10, "done": 5, "defects": 0, "late": 0}
    scores = cr.score(terms, pl.DataFrame([task | {"bloc": bloc, "task": bloc} for bloc in "xy"]))
    assert scores.table["status"].to_list() == ["refused"]
    assert {cell.found.code for cell in scores.bad} == {"E641"}


def two_rates():
    return cr.covenant_of("C", [model.Criterion(name, name, 50, rule="core.percentage") for name in ("files", "fees")])


def test_two_files_that_disagree_on_a_bloc_make_no_namesakes(tmp_path):
    folder = tmp_path / "reports"
    folder.mkdir()
    (folder / "a.csv").write_text("unit,bloc,files\nAn,x,100\nBa,x,90\n")
    (folder / "b.csv").write_text("unit,bloc,fees\nAn,y,100\nBa,x,70\n")
    cr.batch(two_rates(), folder, tmp_path / "scores.parquet")
    scores = pl.read_parquet(tmp_path / "scores.parquet")
    assert scores.select("unit", "status").rows() == [("An", "refused"), ("Ba", "final")]
