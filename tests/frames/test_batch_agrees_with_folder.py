"""`batch` and frames read what a folder reads, tell what it tells, and refuse only the unit that is wrong."""

import unicodedata
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from random import Random

import openpyxl
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from tests.frames.communes import COVENANT, UNITS, load
from tests.load.links.years import links_to, year
from tests.support.small_covenants import SHARE, covenant, criterion, percentage

import covenant_rules as cr
from covenant_rules._frames import batch, tables
from covenant_rules._frames.exact import plan
from covenant_rules._frames.reading import sources, titles
from covenant_rules._office.cli import run

pytestmark = pytest.mark.bulk

RATIO = COVENANT.replace("unit: percent", "unit: money").replace(
    "actual: rate", "actual: {ratio: {of: rate, to: budget, if_zero: 100}, low: 0, high: 100}"
)
OFFICE = [
    ["BẢNG TỔNG HỢP"],
    ["STT", "Đơn vị", "Tỷ lệ giải quyết (%)"],
    [1, "xã An Hoà", "95,5"],
    [2, "Xã Bình Minh", 80],
    ["", "Bình quân", "87,75"],
]
BOTH = [("a", Fraction("95.5"), 1), ("b", 80, 2)]


def standings(table):
    return [
        (unit, total and Fraction(total), rank) for unit, total, rank in table.select("unit", "total", "rank").rows()
    ]


def codes(diagnostics):
    return sorted(diagnostic.code for diagnostic in diagnostics)


@pytest.fixture
def run_batch(tmp_path):
    def run(bloc, source, encoding="utf-8", **options):
        if isinstance(source, str):
            (tmp_path / "in.csv").write_bytes(source.encode(encoding))
            source = tmp_path / "in.csv"
        done = cr.batch(bloc, source, tmp_path / "out.parquet", **options)
        return standings(pl.read_parquet(done.out)), done

    return run


@pytest.mark.parametrize(
    "text",
    [
        "\n".join(";".join(map(str, row)) for row in OFFICE),
        "Chỉ tiêu\tXã An Hòa\tXã Bình Minh\nTỷ lệ giải quyết\t95,5%\t80",
        "unit,rate\nXã An Hoà,95.5\nB,80\nTổng cộng,175.5",
        "unit;rate\ra;95,5\rb;80",
        'unit, rate\n"a", "95,5"\nb, 80',
        "unit,rate,budget\na,95.5,\nb,80,\na,,7",
        "unit,measure,value\na,Tỷ lệ giải quyết,95.5\nb,rate,80",
        "unit,stage,rate\na,final,95.5\nb,Final,80\nb,self,99",
        "unit,stage,rate\na,,95.5\nb,final,80\nb,self,99",
        "unit,rate,invalid:rate\na,95.5,không\nb,80,",
        "unit,rate,self_score:1.1\na,95.5,100\nb,80,80",
        "unit,rate,budget\na,,\nb,80,2.500\na,95.5,",
        "unit,measure,value,note\na,rate,70,\na,agreed:1.1,95.5,Hội nghị khối\nb,rate,80,",
    ],
)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_file_gets_the_results_and_warnings_of_the_folder(run_batch, text, encoding):
    scores, done = run_batch(load(), text, encoding)
    assert (scores, done.refused) == (BOTH, 0)
    assert codes([*load().warnings, *done.warnings]) == codes(load(reports=text.encode()).warnings)


def test_a_wrong_cell_of_a_workbook_costs_only_its_unit(run_batch, tmp_path):
    book = openpyxl.Workbook()
    for row in OFFICE:
        book.active.append(row)
    book.save(tmp_path / "in.xlsx")
    assert run_batch(load(), tmp_path / "in.xlsx")[0] == BOTH
    book.active["C4"] = 180
    book.save(tmp_path / "in.xlsx")
    scores, done = run_batch(load(), tmp_path / "in.xlsx")
    assert scores == [("a", Fraction("95.5"), None), ("b", None, None)]
    assert pl.read_csv(done.bad).select("row", "column", "code").rows() == [(2, "rate", "E156")]


@pytest.mark.parametrize(
    "spelling", ["Cụm Hòa ", "Cụm Hoà", "cụm hòa", "Cụm\xa0Hòa", unicodedata.normalize("NFD", "Cụm Hòa")]
)
def test_all_spellings_of_a_name_are_one(spelling, monkeypatch):
    monkeypatch.setattr(tables, "CHUNK", 2)
    wide = {"unit": list("abcd"), "bloc": ["Cụm Hòa", "Cụm Hóa", spelling, "Cụm Hòa"], "rate": [90, 10, 50, 80]}
    assert cr.score(load(None), wide).table["rank"].to_list() == [1, 1, 3, 2]
    long = {"unit": ["Cụm Hòa", spelling], "measure": ["budget", "rate"], "value": [5, 90]}
    assert standings(cr.score(load(None), long).table) == [("Cụm Hòa", 90, 1)]


def test_a_mean_under_unregistered_units_is_no_unit(run_batch):
    scores, done = run_batch(load(None), "unit,rate\na,95.5\nb,80\nBình quân,87.8")
    assert (scores, codes(done.warnings)) == (BOTH, ["W614"])


@pytest.mark.parametrize(("rate", "total"), [("95,5", 100), ("95.5", Fraction("2.5")), ("95", None)])
def test_the_other_figures_decide_what_a_dot_is(rate, total):
    bloc = load(None, COVENANT.replace("actual: rate", "actual: budget"))
    scores = cr.score(bloc, {"unit": ["a"], "rate": [rate], "budget": ["2.500"]})
    assert (standings(scores.table), codes(scores.warnings)) == ([("a", total, total and 1)], [])


@pytest.mark.parametrize(
    ("units", "frame", "code"),
    [
        (UNITS, {"unit": ["a"], "rate": [90]}, "W770"),
        (None, {"unit": [], "rate": []}, "W615"),
        (None, {"unit": list("abc"), "rate": [90, 95, 1]}, "W655"),
        (None, {"unit": list("abc"), "budget": [1900, 1800, 2.5]}, "W655"),
        (None, {"unit": list("abc"), "rate": [35, 45, 0.3]}, "W504"),
    ],
)
def test_warnings_reach_the_caller(units, frame, code):
    assert codes(cr.score(load(units), frame).warnings) == [code]


def test_warnings_of_many_rows_are_counted():
    scores = cr.score(
        load(None, RATIO.replace("high: 100}", "high: 100, capped: true}")),
        {"unit": range(130), "rate": [5] * 130, "budget": [0] * 130},
    )
    assert codes(scores.warnings) == ["W651"] * 100 + ["W772"]
    assert "30 more" in scores.warnings[-1].message("en")


def test_a_unit_with_nothing_to_assess_has_no_rank():
    scores = cr.score(load(), {"unit": ["a", "b"], "rate": [None, 80], "not_applicable:1.1": [True, False]})
    assert scores.table.select("status", "rank").rows() == [("not_classified", None), ("final", 1)]


def test_former_units_are_merged_and_may_give_thirds():
    bloc = load([{"unit": "a", "title": "A", "merged_from": ["x", "y", "z"]}])
    scores = cr.score(bloc, {"unit": list("xyz"), "rate": [90, 80, 80]}, decimals=None)
    assert scores.table.select("unit", "points:1", "total").rows() == [("a", "250/3", Decimal("83.33"))]


@pytest.mark.parametrize("points", ["115/3", "100/17", "1.23456789"])
def test_stated_points_are_not_cut(points):
    assert cr.score(load(None), {"unit": ["a"], "points:1": [points]}, decimals=None).table["points:1"][0] == points


@pytest.mark.parametrize("rate", ["rate", "Tỷ lệ giải quyết"])
def test_targets_and_ranked_stand_beside_any_header(rate):
    bloc = load(None, COVENANT.replace("target: 100", "target: registered"))
    frame = {"unit": list("abc"), rate: [40, 40, 40], "target:1.1.target": [50, 80, 0], "ranked": ["no", "", "no"]}
    assert standings(cr.score(bloc, frame).table) == [("a", 80, None), ("b", 50, 1), ("c", None, None)]


def test_a_row_without_a_bloc_is_in_the_result():
    scores = cr.score(load(None), {"unit": list("abc"), "bloc": ["x", "y", None], "rate": [9, 8, 7]})
    assert scores.table.select("status", "rank").rows() == [("final", None), ("final", None), ("refused", None)]


@pytest.mark.parametrize("unit", ["unit", "Đơn vị"])
def test_a_part_of_the_year_is_scored(unit):
    bloc = load(None, COVENANT + "periods: [{id: h1, title: Một, weight: 1}, {id: h2, title: Hai, weight: 1}]")
    scores = cr.score(bloc, {unit: ["a", "b"], "rate@h1": [95.5, 80], "rate@h2": [None, 100]}, period="h1")
    assert (standings(scores.table), scores.warnings) == (BOTH, ())


@pytest.mark.slow
def test_a_folder_of_task_lists_is_scored(run_batch):
    folder = Path("specs/nghi-dinh-335/2026/cong-chuc")
    bloc = cr.load(folder)
    wanted = {(result.unit, result.total, result.rank) for result in cr.score(bloc)}
    assert set(run_batch(bloc, folder / "reports")[0]) == wanted


@pytest.mark.parametrize("kind", [pa.decimal128(38, 21), pa.decimal128(38, 30), pa.decimal256(76, 38)])
def test_decimals_of_any_scale_are_read(run_batch, tmp_path, kind):
    table = pa.table({"unit": ["a", "b"], "rate": pa.array([Decimal("95.5"), Decimal(80)], kind)})
    pq.write_table(table, tmp_path / "in.parquet")
    assert standings(cr.score(load(), table).table) == run_batch(load(), tmp_path / "in.parquet")[0] == BOTH


@pytest.mark.parametrize("writer", ["write_ipc", "write_ipc_stream", "write_parquet", "write_csv"])
def test_a_large_file_is_streamed_and_its_name_is_no_pattern(run_batch, tmp_path, monkeypatch, writer):
    monkeypatch.setattr(sources, "SMALL_CELLS", 0)
    monkeypatch.setattr(batch, "MAX_CELLS_HELD", 0)
    suffix = writer.split("_")[1]
    for name, rates in (("e[1]", [95.5, 80]), ("e1", [1, 2])):
        getattr(pl.DataFrame({"unit": ["a", "b"], "rate": rates}), writer)(tmp_path / f"{name}.{suffix}")
    assert run_batch(load(), tmp_path / f"e[1].{suffix}")[0] == BOTH


@pytest.mark.slow
def test_damaged_parquet_prints_nothing(run_batch, tmp_path, capfd):
    path = tmp_path / "in.parquet"
    pq.write_table(pa.table({"unit": ["a", "b"], "rate": [95.5, 80]}), path)
    sound = path.read_bytes()
    bloc = load()
    refusals = set()
    for at in Random(1).sample(range(len(sound)), 150):
        path.write_bytes(sound[:at] + bytes([sound[at] ^ 0x55]) + sound[at + 1 :])
        try:
            run_batch(bloc, path)
        except cr.CovenantError as error:
            refusals.update(codes(error.diagnostics))
    assert "E806" in refusals
    assert capfd.readouterr().err == ""


def test_progress_reaches_watchers_of_both_kinds_and_a_pipe(run_batch, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(tables, "CHUNK", 1)
    seen = []
    for watch in (lambda done, total: seen.append((done, total)), lambda now: seen.append((now.done, now.total))):
        run_batch(load(), "unit,rate\na,9\nb,8", watch=watch)
    assert seen == [(1, 2), (2, 2)] * 2
    (tmp_path / "covenant.yaml").write_text(COVENANT, encoding="utf-8")
    for flag, is_shown in (("--progress", True), ("--no-progress", False)):
        assert (
            run(["batch", str(tmp_path), "--in", str(tmp_path / "in.csv"), "--out", str(tmp_path / "o.csv"), flag]) == 0
        )
        assert ("100%" in capsys.readouterr().err) == is_shown


def test_a_covenant_is_lowered_once_and_gaps_are_not_folded(monkeypatch):
    bloc = load(None, RATIO)
    frame = {"unit": range(30), "rate": [50, None, 50] * 10, "budget": [None, 200, 200] * 10}
    monkeypatch.setattr(plan, "_evaluate_row", None)
    cr.score(bloc, frame)
    monkeypatch.setattr(plan, "lower_to_program", None)
    assert cr.score(bloc, frame).table.select("low", "high").rows()[:3] == [(Decimal("0.05"), 100), (0, 50), (25, 25)]


@pytest.mark.parametrize(
    "text", ["unit,rate\nb,80", "Đơn vị,Tỷ lệ giải quyết\nb,80", "unit,stage,rate\na,self,9\nb,final,80"]
)
def test_a_unit_without_a_row_is_ranked_on_request(run_batch, text):
    assert run_batch(load(), text)[0] == [("b", 80, 1)]
    scores, done = run_batch(load(), text, all_registered=True)
    assert scores == [("b", 80, None), ("a", None, None)]
    assert "W770" not in codes(done.warnings)
    forfeiting = load(text=COVENANT.replace("pending", "zero"))
    assert run_batch(forfeiting, text, all_registered=True)[0] == [("b", 80, 1), ("a", 0, 2)]


def test_linked_figures_count_beside_reported_ones(run_batch):
    bloc = year({"b": None, "new": None}, links=links_to(), sources={"s": year({"b": 70})})
    both = [("new", 60, 2), ("b", 70, 1)]
    assert standings(cr.score(bloc, {"unit": ["new"], "x": [60]}).table) == both
    assert run_batch(bloc, "unit,x\nnew,60\nb,")[0] == both


@pytest.mark.parametrize(
    ("text", "as_columns"),
    [
        ("STT;Đơn vị;Tỷ lệ giải quyết (%)\n1;Xã An Hòa;95,5\n2;Xã Bình Minh;80", True),
        ("STT,unit,rate\n1,xa-1,95.5\n2,xa-2,180", True),
        ("Họ và tên,Khối,rate\nLê An,Bắc,95.5\nVũ Bình,Nam,80", True),
        ("unit,rate,agreed:1.1,note\nxa-1,70,95.5,Hội nghị\nxa-2,80,,", True),
        ("unit,rate,agreed:1.1,note\nxa-1,70,chín,Hội nghị\nxa-2,80,,", True),
        ("unit,rate,agreed:1.1,note\nxa-1,70,195,Hội nghị\nxa-2,80,,", False),
        ("unit,rate,agreed:1.1,note\nxa-1,70,95.5,\nxa-2,80,,", False),
        ("Đơn vị,rate\nXã An,95.5\nXã Bình,80\nBình quân,87.8", False),
        ("Đơn vị,rate\n1. Xã An,95.5\n2. Xã Bình,80", False),
        ("Đơn vị,rate\nKhối xã,\nXã An,95.5\nXã Bình,80", False),
        ("Đơn vị,rate,budget\nXã Hòa,95.5,\nxã Hoà,,7", False),
        ("STT,Đơn vị,rate\nI,Miền núi,90\n1,Xã An,95.5\n2,Xã Bình,80", False),
        ("Đơn vị,rate,Thu ngân sách (tỷ đồng)\nXã An,95.5,200\nXã Bình,80,2", False),
    ],
)
def test_titles_and_agreed_points_stay_in_columns_where_that_is_safe(run_batch, monkeypatch, text, as_columns):
    def results(encoding):
        scores, done = run_batch(load(None, COVENANT.replace("ngân sách", "ngân sách (triệu đồng)")), text, encoding)
        return scores, codes(done.warnings), done.bad and done.bad.read_bytes()

    by_unit = results("utf-16")
    for module in (sources, titles):
        monkeypatch.setattr(module, "MANY_ROWS", 0)
    if as_columns:
        monkeypatch.setattr(batch, "score_by_unit", None)
    assert results("utf-8") == by_unit


@pytest.mark.slow
def test_a_refused_cell_of_a_large_table_has_its_own_column(tmp_path):
    bloc = cr.load(covenant([criterion(5, percentage(name)) for name in "xy"], dict.fromkeys("xy", SHARE)))
    source = tmp_path / "figures.csv"
    source.write_text("unit,x,y\na,1,2\nb,3,400\nc,500,6\n", encoding="utf-8")

    with pytest.raises(cr.ReportError) as error:
        cr.batch(bloc, source, tmp_path / "scores.csv", strict=True)

    places = {(problem.span.line, problem.span.column) for problem in error.value.diagnostics}
    assert (3, 3) in places
    assert places <= {(3, 3), (4, 2)}


@pytest.mark.parametrize(("name", "usual", "slip"), [("rate", 90, 1), ("budget", 2400, 2.5)])
@pytest.mark.parametrize("slips", [1, 100, 101, 150, 400, 401])
@pytest.mark.parametrize("slips_come_first", [False, True])
def test_every_figure_in_a_wrong_scale_is_named_or_counted(name, usual, slip, slips, slips_come_first, monkeypatch):
    monkeypatch.setattr(tables, "CHUNK", 128)
    figures = sorted([usual] * 400 + [slip] * slips, reverse=not slips_come_first)
    frame = pl.DataFrame({"unit": [f"u{number}" for number in range(len(figures))], name: figures}, strict=False)

    warnings = cr.score(load(None), frame).warnings

    named = codes(warnings).count("W655")
    counted = sum(int(warning.values["count"].en) for warning in warnings if warning.code == "W772")
    assert named + counted == (slips if slips <= 400 else 0)  # if most figures are small, that is their scale
    assert named < 110


@pytest.mark.parametrize("footer", ["Nơi nhận:,Sở Nội vụ,", "Ghi chú:,Số liệu đến tháng 11,"])
def test_the_footer_of_a_long_file_is_no_unit(run_batch, footer):
    rows = [f"M{number},Xã Tân Hòa {number},{80 + number % 20}" for number in range(3000)]

    scores, _ = run_batch(load(None), "\n".join(["Mã,Đơn vị,Tỷ lệ giải quyết (%)", *rows, footer]))

    assert len(scores) == len(rows)
    assert all(rank for _, _, rank in scores)
