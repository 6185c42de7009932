"""A large table, read a unit at a time, gives what the ordinary reader gives: reports, places and diagnostics."""

import pickle
from pathlib import Path
from random import Random

import polars as pl
import pytest
from attrs import evolve
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules._common.diagnostics import in_file_order
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._load import report_files as readers
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.tabular import csv_blocks, long_tables
from covenant_rules._load.tabular.cells import Bundle

DECREE = Path("specs/nghi-dinh-335/2026/cong-chuc/covenant.yaml")
UNITS = [
    {"unit": f"u{n}", "title": f"Nguyễn Văn {name}", "post": "chuyen-mon"}
    for n, name in enumerate(["An", "Bình", "Cường", "Dũng"])
]
TASK_HEAD = "unit,period,task,coefficient,assigned,done,defects,late"


@pytest.fixture(scope="module")
def signed():
    return cr.load(DECREE.read_bytes(), registrations={"covenant": "nghi-dinh-335", "units": UNITS})


@pytest.fixture
def read_both_ways(monkeypatch):
    """Read reports in bundles and singly, compare, and return the bloc with the number of bundles."""
    monkeypatch.setattr(csv_blocks, "BLOCK_BYTES", 150)

    def read(bloc, path, least):
        monkeypatch.setattr(readers, "LARGE_CSV_BYTES", least)
        monkeypatch.setattr(readers, "LARGE_FRAME_ROWS", least)
        problems = []
        cells = list(readers.read_reports(path, bloc, problems, {}))
        filled = attach_reports(bloc, cells, problems)
        told = [(problem.span, problem.related, problem.message("en")) for problem in in_file_order(problems)]
        outcome = (filled.reports, filled.registrations, [report.places for report in filled.reports], told)
        return outcome, filled, sum(isinstance(cell.value, Bundle) for cell in cells)

    def compare(bloc, path):
        bundled, filled, bundles = read(bloc, path, 0)
        assert bundled == read(bloc, path, 10**9)[0]
        return filled, bundles

    return compare


def tasks():
    return [
        f"u{unit},t{month},Việc {task},1.5,{10 + unit},9,{task},1"
        for unit in range(4)
        for month in (1, 2)
        for task in range(3)
    ]


def marks():
    return [f"u{unit},1.{item}@t{month},2.25" for unit in range(4) for month in (1, 2) for item in (1, 2, 3)]


def folder_of(tmp_path, task_lines, mark_lines, more=None):
    files = {"tasks.csv": [TASK_HEAD, *task_lines], "marks.csv": ["unit,measure,value", *mark_lines], **(more or {})}
    for name, lines in files.items():
        (tmp_path / name).write_bytes("\r\n".join(lines).encode())
    return tmp_path


def test_tasks_are_summed_by_unit_and_period(signed, read_both_ways, tmp_path):
    """Three tasks at 1.5: 3 x 1.5 x 12 assigned, and 1.5 x (9 + 8.75 + 8.5) done without defects."""
    filled, bundles = read_both_ways(signed, folder_of(tmp_path, tasks(), marks()))
    report = pickle.loads(pickle.dumps(filled.at("final")["u2"]))

    assert bundles == 6  # the ordinary reader gets the first unit of each file
    assert (report.values["work.assigned@t2"], report.values["work.good@t2"]) == (54, 39.375)
    assert (report.places["work.good@t2"], report.places["1.2@t1"]) == ("tasks.csv:17", "marks.csv:15")


@pytest.mark.parametrize(
    "line",
    [
        "u2,t1,Việc 0,1.5,12,9,0,1",
        "u2,t1,Việc 0,1.5,3,3,0,0",
        "u2,t1,Tổng cộng,1,36,27,3,3",
        "u2,t1,Việc 9,1,,1,0,0",
        "u2,t1,Việc 9,1,-1,1,0,0",
        "u2,t1,Việc 9,1/3,5,1,0,0",
        "u2,t1,Việc 9,1000,1000000,1,0,0",
        "u2,t13,Việc 9,1,5,1,0,0",
        "u2,Tháng 1,Việc 9,1,5,1,0,0",
        "Nguyễn Văn Cường,t1,Việc 9,1,5,1,0,0",
        "Nguyễn Văn Cường,t3,Việc 9,1,5,1,0,0",
        "nobody,t1,Việc 9,1,5,1,0,0",
        "u2,t1,Việc 9,1,5,5,1,0,0",
        'u2,t1,"Việc, nhiều\ndòng","1,5",5,1,0,0',
        'u2, t1, Ống 5",1,5,1,0,0',
        'u2,t1,"Việc,1,5,1,0,0',
        "",
    ],
)
def test_an_odd_task_is_read_as_ever(line, signed, read_both_ways, tmp_path):
    lines = tasks()
    lines.insert(14, line)
    _, bundles = read_both_ways(signed, folder_of(tmp_path, lines, marks()))
    assert bundles >= (3 if line.count('"') == 1 else 5)


@pytest.mark.parametrize(
    "line",
    [
        "u2,1.1@t1,2",
        "u2,1.4@t1,9",
        "u2,1.4@t1,2.1",
        "u2,1.4@t1,",
        "u2,1.44@t1,2",
        "u2,1.4@t1,2.000",
        "u2,work.done@t1,3",
        "unit,value,measure",
        "Tổng cộng,,",
    ],
)
def test_an_odd_figure_is_read_as_ever(line, signed, read_both_ways, tmp_path):
    lines = marks()
    lines.insert(14, line)
    read_both_ways(signed, folder_of(tmp_path, tasks(), lines))


@pytest.mark.parametrize(
    "lines",
    [
        [
            TASK_HEAD,
            "u0,t3,Việc 0,1,1,1,0,0",
            "u2,t1,Việc 0,1,1,1,0,0",
            "u3,t1,Việc mới,1,1,1,0,0",
            "u1,t3,Việc 0,1,1,1,0,0",
        ],
        [
            "unit,stage,measure,value,note",
            "u0,,1.4@t1,1,",
            "u1,self,1.1@t1,1,",
            "u2,self,1.1@t1,2,minh họa",
            "u3,,1.4@t1,1,25",
            "u2,,1.1@t1,1,",
        ],
        ["DANH SÁCH NHIỆM VỤ", "STT;Họ và tên;Tháng;Nhiệm vụ;Hệ số;Được giao;Hoàn thành;Sai sót;Trễ hạn;Điện thoại"]
        + [f"{n};{unit['title']};3;Việc;1,5;4;3;0;0;091" for n, unit in enumerate(UNITS, 1)],
    ],
    ids=["more tasks", "stages and notes", "titles"],
)
def test_a_further_file_is_read_as_ever(lines, signed, read_both_ways, tmp_path):
    read_both_ways(signed, folder_of(tmp_path, tasks(), marks(), {"z.csv": lines}))


@pytest.mark.parametrize("place", [0, 3, 8], ids=["first", "inner", "last"])
@pytest.mark.parametrize("filled", [(), (14,), (14, 20)])
def test_a_column_without_a_name_is_named_and_costs_only_the_units_that_show_it(
    place, filled, signed, read_both_ways, tmp_path
):
    rows = [line.split(",") for line in [TASK_HEAD, *tasks()]]
    for number, row in enumerate(rows):
        row.insert(place, "xem lại" if number in filled else "")
    (tmp_path / "tasks.csv").write_text("\n".join(map(",".join, rows)), encoding="utf-8")

    _, bundles = read_both_ways(signed, tmp_path)
    problems = []
    list(readers.read_reports(tmp_path, signed, problems, {}))

    told = filled if place == 8 else filled[:1]
    assert [problem.span.line - 1 for problem in problems] == list(told)
    assert bundles == 3 - len(told)


@pytest.mark.parametrize("short", [11, 17])
def test_rows_of_other_lengths_cannot_make_up_for_each_other(short, signed, read_both_ways, tmp_path):
    lines = tasks()
    lines[short] = lines[short].removesuffix(",1")
    lines[short + 1] = f"1,{lines[short + 1]}"
    read_both_ways(signed, folder_of(tmp_path, lines, marks()))


def test_a_parquet_file_of_tasks_is_summed_as_its_frame_is(signed, read_both_ways, tmp_path):
    pl.read_csv("\n".join([TASK_HEAD, *tasks()]).encode()).write_parquet(tmp_path / "tasks.parquet")
    filled, bundles = read_both_ways(signed, tmp_path)

    assert bundles == 3
    assert filled.at("final")["u2"].values["work.assigned@t2"] == 3 * 1.5 * 12


@pytest.mark.parametrize("registered", [True, False])
def test_rows_may_stand_in_any_order(registered, signed, read_both_ways, tmp_path):
    shuffled = [Random(1).sample(lines, len(lines)) for lines in (tasks(), marks())]
    bloc = signed if registered else evolve(signed, registrations=())
    assert read_both_ways(bloc, folder_of(tmp_path, *shuffled))[1] == 6


@pytest.mark.parametrize("kind", [pl.Float64, pl.Float32, pl.Decimal(9, 3), pl.String])
@pytest.mark.parametrize("done", ["9", "5.125", None])
def test_a_frame_of_tasks_is_read_as_ever(kind, done, signed, read_both_ways):
    frame = pl.read_csv(
        "\n".join([TASK_HEAD, *tasks(), f"u2,t1,Việc 9,2.125,9,{done or ''},0,0"]).encode(), infer_schema=False
    )
    frame = frame.with_columns(
        pl.col("coefficient", "done").cast(kind), pl.col("late").cast(pl.Int8), pl.col("period").cast(pl.Categorical)
    )
    assert read_both_ways(signed, Given("frame", frame))[1] >= 2


@pytest.mark.bulk
@pytest.mark.parametrize("suffix", ["csv", "parquet"])
def test_batch_sums_more_tasks_than_a_table_may_have_cells(suffix, signed, tmp_path, monkeypatch):
    frame = pl.read_csv("\n".join([TASK_HEAD, *tasks()]).encode())
    getattr(frame, f"write_{suffix}")(tmp_path / f"tasks.{suffix}")
    expected = cr.score(signed, frame).table
    for module in ("_frames.batch", "_load.tabular.frame_reader", "_load.tabular.csv_reader"):
        monkeypatch.setattr(f"covenant_rules.{module}.MAX_CELLS", 100)
    monkeypatch.setattr(readers, "LARGE_CSV_BYTES", 0)
    monkeypatch.setattr(readers, "LARGE_FRAME_ROWS", 0)

    assert pl.read_parquet(cr.batch(signed, tmp_path / f"tasks.{suffix}", tmp_path / "out.parquet").out).equals(
        expected
    )


@pytest.mark.parametrize(
    ("module", "limit", "code"), [(long_tables, "MAX_PLAIN_LINES", "E108"), (csv_blocks, "MAX_PLAIN_BYTES", "E106")]
)
def test_a_file_beyond_the_limits_is_refused(module, limit, code, signed, tmp_path, monkeypatch):
    monkeypatch.setattr(readers, "LARGE_CSV_BYTES", 0)
    monkeypatch.setattr(module, limit, 10)
    problems = []
    assert list(readers.read_reports(folder_of(tmp_path, tasks(), marks()), signed, problems, {})) == []
    assert [problem.code for problem in problems] == [code, code]


@pytest.mark.slow
def test_years_of_the_shared_strategy_are_read_as_ever(read_both_ways, tmp_path):
    bundles = 0
    for seed in range(20):
        year = year_of(seed, units=4)
        bloc = cr.load(year.covenant, registry=year.registry, registrations=year.registrations)
        if year.reports:
            bundles += read_both_ways(bloc, year.write(tmp_path / str(seed)) / "reports")[1]
    assert bundles > 10


@pytest.mark.parametrize(
    ("note", "is_made_up"),
    [
        ("minh họa", True),
        ("Minh hoạ: số tạm", True),
        ("MINH  HOẠ", True),
        ("Illustrative", True),
        ("minh chứng", False),
    ],
)
def test_a_note_marks_a_figure_as_made_up_in_any_spelling(note, is_made_up):
    bloc = cr.load(
        DECREE.read_bytes(),
        registrations={"covenant": "nghi-dinh-335", "units": UNITS},
        reports=[{"unit": "u0", "measure": "1.4@t1", "value": 1, "note": note}],
    )

    assert bloc.illustrative is is_made_up
