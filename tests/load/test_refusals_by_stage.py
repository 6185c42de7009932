"""A refused report withholds the stages that count it, and no other.

The expected totals are model-calculated: a rate earns that share of its criterion's 60 or 40 points.
"""

import csv
import io
from datetime import date

import openpyxl
import polars as pl
import pytest
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._load.definition import definition
from covenant_rules._office.cli import run

CORRECTS = {"appraised": "self"}
FULL = {"a": "100", "b": "100"}
# By code: a unit's doubtful entries, and what an appraiser writes in their place, with the total that this gives.
DOUBTS = {
    "E530": ({"a": "0.95", "b": "100"}, {"a": "95"}, 97),
    "E535": (FULL | {"not_applicable:a": "xem sau"}, {"not_applicable:a": "no"}, 100),
    "E508": ({"points:a": "58", "points:b": "38", "points:1": "97"}, {"points:a": "55", "points:1": "93"}, 93),
    "E544": (FULL | {"agreed:a": "550"}, {"agreed:a": "55"}, 95),
}


def covenant(**terms):
    criteria = [
        m.Criterion(name, name.upper(), points, rule="core.percentage", not_applicable="full")
        for name, points in (("a", 60), ("b", 40))
    ]
    return cr.covenant_of("Year", [m.Content("1", "Tasks", 100, criteria)], **terms)


def rows(unit, stage, entries):
    return [
        {"unit": unit, "stage": stage, "measure": key, "value": value, "note": "Minutes 7"}
        for key, value in entries.items()
    ]


def year(own, appraised, others=1):
    """Return the rows of the unit x, and of *others* with full marks at both stages."""
    rest = [row for n in range(others) for stage in ("self", "appraised") for row in rows(f"u{n}", stage, FULL)]
    return [*rows("x", "self", own), *rows("x", "appraised", appraised), *rest]


def as_csv(table):
    text = io.StringIO()
    csv.writer(text).writerows(table)
    return text.getvalue().encode()


def file_of(reports):
    return as_csv([reports[0], *(row.values() for row in reports)])


def refused_with(code, work, *arguments, **keywords):
    with pytest.raises(cr.SpecError) as caught:
        work(*arguments, **keywords)
    return [problem.code for problem in caught.value.diagnostics] == [code]


@pytest.mark.parametrize("code", DOUBTS)
@pytest.mark.parametrize("corrects", [None, CORRECTS])
def test_a_doubt_that_the_appraisal_replaces_withholds_only_the_self_score(code, corrects):
    own, correction, total = DOUBTS[code]
    appraised = correction if corrects else {**own, **correction}
    terms, reports = covenant(corrects=corrects or {}), year(own, appraised)

    for bloc in (cr.load(terms, reports=reports), cr.with_frame(cr.load(terms), reports)):
        assert cr.score(bloc, stage="appraised")["x"].total == total
        assert refused_with(code, cr.score, bloc, stage="self")
    assert [each.code for each in cr.check(terms, reports=reports) if each.severity == "error"] == [code]


@pytest.mark.parametrize("code", DOUBTS)
def test_a_doubt_that_the_appraisal_inherits_is_told_once_and_withholds_both(code):
    reports = year(DOUBTS[code][0], {"self_score:b": "40"})

    assert refused_with(code, cr.load, covenant(corrects=CORRECTS), reports=reports)
    bloc = opened(cr.load, covenant(corrects=CORRECTS), reports=reports)
    assert len(bloc.refusals) == 1
    assert all(refused_with(code, cr.score, bloc, stage=stage) for stage in ("self", "appraised"))


@pytest.mark.parametrize("code", DOUBTS)
def test_a_doubt_of_the_appraisal_leaves_the_self_score(code):
    bloc = opened(cr.load, covenant(), reports=year(FULL, DOUBTS[code][0]))

    assert cr.score(bloc, stage="self")["x"].total == 100
    assert cr.verify(cr.record(bloc, stage="self", at=date(2027, 1, 5))).standings["x"].total == 100
    assert refused_with(code, cr.record, bloc, stage="appraised")


@pytest.mark.parametrize("code", DOUBTS)
@pytest.mark.parametrize("others", [1, 600])
def test_frames_and_batches_let_a_correction_replace_a_doubtful_cell(code, others, tmp_path):
    own, correction, total = DOUBTS[code]
    bloc = cr.load(covenant(corrects=CORRECTS))
    corrected, inherited = year(own, correction, others), year(own, {"self_score:b": "40"}, others)

    scores = cr.score(bloc, pl.DataFrame(corrected))
    assert (scores.table["total"][0], list(scores.bad)) == (total, [])
    assert [cell.found.code for cell in cr.score(bloc, pl.DataFrame(inherited)).bad] == [code]
    (tmp_path / "in.csv").write_bytes(file_of(corrected))
    cr.batch(bloc, tmp_path / "in.csv", tmp_path / "out.parquet")
    assert pl.read_parquet(tmp_path / "out.parquet")["total"][0] == total


@pytest.mark.parametrize("code", DOUBTS)
@pytest.mark.parametrize("is_file", [False, True])
def test_the_appraisal_is_recorded_beside_a_doubtful_self_score(code, is_file):
    own, correction, total = DOUBTS[code]
    reports = year(own, correction)
    bloc = cr.load(covenant(corrects=CORRECTS), reports=file_of(reports) if is_file else reports)

    assert cr.verify(cr.record(bloc)).standings["x"].total == total


def test_a_small_rate_of_a_stage_that_is_scored_keeps_its_warning():
    reports = [*year({"a": "0.95"}, {"a": "0.45"}, others=0), *rows("y", "appraised", {"a": "85"})]

    assert "W504" in [warning.code for warning in cr.load(covenant(), reports=reports).warnings]


def test_a_figure_between_bands_gets_no_points_at_an_earlier_stage():
    bands = {">= 90": 10, "70 .. 89": 7, "otherwise": 0}
    terms = cr.covenant_of("Bands", [m.Criterion("a", "A", 10, rule="core.banded", with_={"table": bands})])
    bloc = cr.load(terms, reports=[*rows("x", "self", {"a": 89.5}), *rows("x", "final", {"a": 90})])

    assert cr.score(bloc)["x"].total == 10
    assert refused_with("E309", cr.score, bloc, stage="self")


def test_a_new_name_among_corrections_leaves_the_stage_that_they_correct():
    reports = [*rows("x", "self", FULL), *rows("y", "appraised", {"a": "50"})]
    bloc = opened(cr.load, covenant(corrects=CORRECTS), reports=reports)

    assert cr.score(bloc, stage="self")["x"].total == 100
    assert refused_with("E546", cr.score, bloc, stage="appraised")


def test_rows_to_store_leave_out_a_refused_report_only_on_request():
    own, correction, _ = DOUBTS["E530"]
    bloc, data = cr.load(covenant(corrects=CORRECTS)), file_of(year(own, correction))

    assert refused_with("E530", cr.read_entries, bloc, data)
    entries = cr.read_entries(bloc, data, skip_refused=True)
    assert [(row["stage"], row["value"]) for row in entries.figures if row["unit"] == "x"] == [
        ("appraised", "95"),
        ("appraised", "100"),
    ]
    assert "E530" in [problem.code for problem in entries.warnings]
    assert refused_with("E530", cr.read_entries, bloc, file_of(year(FULL, own)), skip_refused=True)


BLANK = [("STT", "Tiêu chí", "Điểm chuẩn"), ("1", "Thu ngân sách", 60), ("2", "Cải cách", 40), ("", "Tổng cộng", 100)]


def filled_tables(folder, appraised=(55, 37, 92), corrects=None):
    """Write a year in which An Bình has added its self-scores of 58 and 38 up to 97."""
    terms = cr.import_table(as_csv(BLANK), name="bang.csv").definition()
    values = definition(cr.load(terms))["covenant"] | ({"corrects": corrects} if corrects else {})
    (folder / "covenant.yaml").write_text(m.to_yaml(values), "utf-8")
    (folder / "reports").mkdir()
    for unit, columns in {"Xã An Bình": [(58, 38, 97), appraised], "Xã Tân Hòa": [(50, 31, 81), (50, 30, 80)]}.items():
        body = [(*row, *scores) for row, *scores in zip(BLANK[1:], *columns, strict=True)]
        table = [(f"Đơn vị: {unit}",), (*BLANK[0], "Tự chấm", "Thẩm định"), *body]
        (folder / "reports" / f"{unit}.csv").write_bytes(as_csv(table))
    return folder


@pytest.mark.parametrize(("appraised", "is_inherited"), [((55, 37, 92), False), ((55, "", ""), True)])
def test_a_wrong_sum_holds_while_a_correction_keeps_one_of_its_rows(tmp_path, appraised, is_inherited):
    bloc = opened(cr.load, filled_tables(tmp_path, appraised, CORRECTS))

    if is_inherited:
        assert refused_with("E938", cr.score, bloc)
    else:
        assert [result.total for result in cr.score(bloc)] == [92, 80]


def exit_code(*arguments):
    return run([*map(str, arguments), "--lang", "en"])


@pytest.mark.slow
def test_commands_wait_only_for_the_stage_that_they_need(tmp_path, capsys):
    folder = filled_tables(tmp_path)

    assert exit_code("score", folder, "--stage", "appraised") == 0
    assert "92" in capsys.readouterr().out
    assert exit_code("explain", folder, "Xã Tân Hòa", "--stage", "appraised") == 0
    assert exit_code("record", folder, "--stage", "appraised", "--out", tmp_path / "record.json") == 0
    assert exit_code("verify", tmp_path / "record.json") == 0
    assert exit_code("papers", folder, "--out", tmp_path / "papers") == 0
    capsys.readouterr()
    for command in (["score", folder, "--stage", "self"], ["check", folder]):
        assert exit_code(*command) == 1
        assert "E938" in capsys.readouterr().err


@pytest.mark.slow
def test_papers_leave_a_refused_self_score_open(tmp_path, capsys):
    folder = filled_tables(tmp_path)
    workbook = tmp_path / "out.xlsx"

    assert exit_code("score", folder, "--stage", "appraised", "--out", workbook) == 0
    cells = {cell for sheet in openpyxl.load_workbook(workbook, data_only=True) for row in sheet.values for cell in row}
    assert {81, 80, 92} <= cells
    assert cells.isdisjoint({96, 97, 58})
    assert exit_code("review", folder, "--unit", "Xã An Bình") == 0
    assert "has to be clarified" in " ".join(capsys.readouterr().out.split())


def test_a_merged_units_smaller_sum_withholds_only_its_stage():
    late = m.Criterion("late", "Late", 100, rule="core.declining", with_={"each": 1}, from_={"count": "cases"})
    terms = cr.covenant_of("Year", [late], measures={"cases": m.Measure("Cases", "count", low=0, high=99, merge="sum")})
    units = [m.Registration("new", "New", merged_from=["old"])]
    early = [*rows("old", "half_year", {"cases": 5}), *rows("new", "half_year", {"cases": 3})]
    bloc = cr.load(terms, registrations=units, reports=[*early, *rows("new", "final", {"cases": 8})])

    assert cr.score(bloc)["new"].total == 92
    assert refused_with("E548", cr.score, bloc, stage="half_year")


@pytest.mark.parametrize("others", [1, 600])
def test_a_number_with_two_readings_ends_with_its_correction(others):
    tonnes = m.Measure("Tonnes", "number", low=0, high=9999, decimals=3)
    harvest = m.Criterion(
        "1",
        "Harvest",
        100,
        rule="core.towards_target",
        with_={"target": 5000, "better": "higher"},
        from_={"actual": "t"},
    )
    terms = cr.covenant_of("Year", [harvest], measures={"t": tonnes}, corrects=CORRECTS)
    rest = [row for number in range(others) for row in rows(f"u{number}", "self", {"t": "100"})]
    reports = [*rows("x", "self", {"t": "2.500"}), *rows("x", "appraised", {"t": "2500"}), *rest]

    bloc = cr.load(terms, reports=reports)
    assert cr.score(bloc)["x"].total == cr.score(cr.load(terms), pl.DataFrame(reports)).table["total"][0] == 50
    assert refused_with("E531", cr.score, bloc, stage="self")


@pytest.mark.slow
def test_the_papers_of_a_year_do_not_wait_for_its_half_year(tmp_path, capsys):
    (tmp_path / "covenant.yaml").write_text(m.to_yaml(definition(cr.load(covenant()))["covenant"]), "utf-8")
    reports = [*rows("x", "half_year", DOUBTS["E530"][0]), *rows("x", "final", FULL)]
    (tmp_path / "reports.csv").write_bytes(file_of(reports))

    assert exit_code("papers", tmp_path, "--out", tmp_path / "papers") == 0
    assert "E530" in capsys.readouterr().err
    assert [path.name for path in (tmp_path / "papers").glob("bao-cao*")] == ["bao-cao-tong-ket.docx"]


@pytest.mark.parametrize("stage", ["self", "appraised"])
def test_a_linked_year_withholds_all_stages_only_if_the_stage_that_is_taken_is_refused(stage):
    source = cr.load(covenant(), reports=year(DOUBTS["E530"][0], FULL, others=0))
    link = m.Link(from_="s", take="points", rounding="half_up")
    links = m.Links(sources={"s": m.Source(stage=stage)}, units=["s"], figures={"a": link})

    bloc = opened(cr.load, covenant(), links=links, sources={"s": source}, reports=rows("x", "final", {"b": 50}))
    if stage == "self":
        assert refused_with("E530", cr.score, bloc)
    else:
        assert cr.score(bloc)["x"].total == 80
