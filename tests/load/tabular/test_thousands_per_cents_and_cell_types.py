"""What offices type, in every door by which it comes in: never another number, never another answer.

Expected points are model-calculated: 2000 files of a target of 2000 are 100 points, 2 files 0.1.
"""

import csv
from datetime import date, datetime
from decimal import Decimal

import numpy as np
import pandas
import pyarrow
import pyarrow.parquet
import pytest
import xlsxwriter
from tests.support.folders import CORE, HEAD
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._load.loader import load
from covenant_rules._load.tabular.grid import to_python_scalar

SHEET = """\
measures:
  files: {title: {vi: Hồ sơ, en: Files}, unit: count, low: 0, high: 100000}
  share: {title: {vi: Tỷ lệ, en: Share}, unit: percent, low: 0, high: 100, decimals: 2}
  fine: {title: {vi: Tỷ lệ, en: Share}, unit: percent, low: 0, high: 100, decimals: 3}
contents:
  - id: "1"
    title: {vi: N, en: N}
    points: 300
    criteria:
      - {id: "1.1", title: {vi: c, en: c}, points: 100, rule: core.proportional, with: {target: 2000, exceed: stop}, from: {actual: files}}
      - {id: "1.2", title: {vi: c, en: c}, points: 100, not_applicable: full, rule: core.percentage, from: {value: share}}
      - id: "1.3"
        title: {vi: c, en: c}
        points: 100
        lines:
          - {award: core.percentage, from: {value: fine}, when_invalid: zero}
          - {id: late, penalty: core.per_case, with: {each: 1}, from: {count: files}, at_most: 7}
"""
UNITS = "covenant: thu\nunits: [{unit: a, title: {vi: A, en: A}}]\n"
ALL = {"files": "2000", "share": "50", "fine": "50"}  # 100 + 50 + 50 - 7


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "covenant.yaml").write_text(HEAD + SHEET, encoding="utf-8")
    (tmp_path / "registrations.yaml").write_text(UNITS, encoding="utf-8")
    return tmp_path


def written(folder, rows, kind):
    """Write *rows*, the first of them the header, as a file of reports."""
    path = folder / f"reports.{kind}"
    if kind == "csv":
        with path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows(rows)
        return path
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet()
        for number, row in enumerate(rows):
            for column, cell in enumerate(row):
                if cell != "":
                    (sheet.write_string if isinstance(cell, str) else sheet.write)(number, column, cell)
    return path


def read(path):
    """Return the rows of a CSV file."""
    return list(csv.DictReader(path.read_text(encoding="utf-8").splitlines()))


def answer(folder, rows, door):
    """Return the total of the one unit, or the codes of what is refused."""
    try:
        if door in ("csv", "xlsx"):
            written(folder, rows, door)
            (result,) = cr.score(load(folder, registry=CORE))
            return None if result.card.total.exact is None else float(result.card.total.exact)
        covenant = load(folder, registry=CORE).covenant
        if door == "frame":
            scores = cr.score(covenant, {name: list(cells) for name, *cells in zip(*rows, strict=True)})
            bad, totals = [one.found.code for one in scores.bad], pyarrow.table(scores)["total"].to_pylist()
        else:
            source, out = written(folder, rows, "csv"), folder / "out.csv"
            cr.batch(covenant, source, out)
            side = out.with_name("out.bad.csv")
            bad = [row["code"] for row in read(side)] if side.exists() else []
            totals = [row["total"] for row in read(out)]
    except CovenantError as error:
        return sorted({found.code for found in error.diagnostics})
    return sorted(set(bad)) or (float(totals[0]) if totals[0] not in (None, "") else None)


def wide(more):
    """Return a table of one unit with a column for each thing that is said."""
    found = ALL | more | {"note": "quý III"}
    return [("unit", *found), ("a", *found.values())]


def long(more):
    """Return a table of one unit with a row for each thing that is said."""
    rows = (("a", name, cell, "quý III") for name, cell in (ALL | more).items())
    return [("unit", "measure", "value", "note"), *rows]


DOORS = ("csv", "xlsx", "frame", "batch")
every_door = pytest.mark.parametrize("door", DOORS)
both_forms = pytest.mark.parametrize("form", [wide, long])


@every_door
@both_forms
@pytest.mark.parametrize("text", ["2.000", "2,000"])
def test_thousands_are_never_read_as_decimals(folder, door, form, text):
    """`2.000` is two thousand in Vietnam and two elsewhere: refused, not guessed."""
    assert answer(folder, form({"files": text}), door) == ["E160"]


@every_door
def test_a_measure_of_three_decimals_has_a_decimal_point(folder, door):
    """Model-calculated: 100 + 50 + 2.125 - 7, to two decimals half up."""
    assert answer(folder, wide({"fine": "2.125"}), door) == 145.13


@pytest.mark.slow
@every_door
@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("33.125", 226.13), ("33.1250", 226.13), ("33.5", 226.5),
        ("80/100", ["E161"]), ("2/3", ["E161"]), ("100/3", 226.33), ("2/3.0", 193.67),
    ],
)  # fmt: skip
def test_stated_points_may_mean_something_else(folder, door, text, wanted):
    """Nobody has 33,125 points, and 80/100 is 80 points of 100. Model-calculated: 100 + 33.125 + 100 - 7."""
    assert answer(folder, wide({"share": "", "points:1.2": text, "fine": "100"}), door) == wanted


def test_a_number_cell_of_a_workbook_is_no_text(folder):
    """The point of a number that Excel holds as such parts no thousands."""
    assert answer(folder, wide({"share": "", "points:1.2": 33.125, "fine": "100"}), "xlsx") == 226.13


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("target: 2000", "target: 2.000"),
        ("points: 300", "points: 1.000"),
        ("at_most: 7", "at_most: 1.000"),
        ("high: 100000", "high: 100.000"),
        (
            "rule: core.percentage, from: {value: share}",
            'rule: core.banded, with: {table: {">= 2.000": 5, "< 2.000": 0}}, from: {value: files}',
        ),
        (
            "rule: core.percentage, from: {value: share}",
            'rule: core.banded, with: {table: {">= 5": 1.000, "< 5": 0}}, from: {value: files}',
        ),
    ],
    ids=["setting", "standard", "cap", "limit", "band", "points of a band"],
)
def test_thousands_in_a_sheet(folder, old, new):
    """An author of a sheet writes numbers as offices do."""
    assert old in SHEET
    (folder / "covenant.yaml").write_text(HEAD + SHEET.replace(old, new), encoding="utf-8")
    with pytest.raises(CovenantError) as caught:
        load(folder, registry=CORE)
    assert "E160" in {found.code for found in caught.value.diagnostics}


def test_thousands_in_a_registered_target(folder):
    """A target that a unit signed is read like the numbers of the sheet."""
    sheet = SHEET.replace("target: 2000", "target: registered")
    (folder / "covenant.yaml").write_text(HEAD + sheet, encoding="utf-8")
    units = UNITS.replace("}}]", "}, targets: {'1.1': {target: 2.000}}}]")
    (folder / "registrations.yaml").write_text(units, encoding="utf-8")
    with pytest.raises(CovenantError) as caught:
        load(folder, registry=CORE)
    assert {found.code for found in caught.value.diagnostics} == {"E160"}


@pytest.mark.parametrize("door", ["csv", "batch"])
@pytest.mark.parametrize(
    "text",
    [
        "unit,stage,measure,value,note\na,final,share,97,9\n",
        "unit,measure,value,stage\na,share,97,9\n",
        "unit,share,note\na,97,9\n",
        "unit,share,files,note\na,97,9,2000\n",
    ],
    ids=["note", "stage", "wide", "wide, shifted"],
)
def test_a_decimal_comma_parts_no_number(folder, door, text):
    """Where the last cell of a row is left away, a decimal comma gives the right number of cells."""
    rows = [line.split(",") for line in text.splitlines()]
    assert answer(folder, rows, door) == ["E507"]


@pytest.mark.slow
@every_door
@both_forms
@pytest.mark.parametrize(("mark", "held"), [("not_applicable:1.2", 243), ("invalid:fine", 143), ("waiver:late", 200)])
@pytest.mark.parametrize(
    "text", ["", "không", "khong", "K", "-", "0", "có", "x", "9", "không áp dụng", "không chấp nhận"]
)
def test_a_mark_holds_where_its_cell_says_so(folder, door, form, mark, held, text):
    """No is no, and so is a blank beside other figures; yes is yes; another number is neither, nor is what no begins.

    Model-calculated: 100 + 50 + 50 - 7, and with the mark 50 more, 50 less, or 7 more.
    """
    wanted = {"có": held, "x": held, "không áp dụng": held, "9": ["E154"], "không chấp nhận": ["E154"]}.get(text, 193)
    is_reason_alone = not text and form is long
    if is_reason_alone or (text == "không áp dụng" and mark.startswith("invalid")):
        wanted = ["E535"]
    assert answer(folder, form({mark: text}), door) == wanted


def shown(folder, table, name):
    """Return the answer of a file that holds a frame or a text, in each reader of such files."""
    path = folder / name
    if isinstance(table, str):
        path.write_text(table, encoding="utf-8")
    else:
        pyarrow.parquet.write_table(pyarrow.table(table), path)
    covenant = load(folder, registry=CORE, reports=path)
    (result,) = cr.score(covenant)
    cr.batch(covenant.covenant, path, folder / "out.csv")
    return float(result.card.total.exact), *(float(row["total"]) for row in read(folder / "out.csv"))


@every_door
@pytest.mark.parametrize(
    ("cell", "wanted"), [(57.999999999999993, 201), (0.1 + 0.2, 143.3), ("50%", 193), ("50 %", 193), (1 / 3, ["E157"])]
)
def test_a_number_of_a_spreadsheet_is_what_it_shows(folder, door, cell, wanted):
    """Excel shows 15 digits, and the next two are traces of its sums. Model-calculated: 100 + share + 50 - 7."""
    if door in ("csv", "batch") and isinstance(cell, float):
        pytest.skip("a text is read as it stands")
    columns = wide({"share": cell})
    assert answer(folder, columns, door) == wanted


@every_door
def test_a_per_cent_is_no_count(folder, door):
    """The sign says a unit, which the measure has or has not."""
    assert answer(folder, wide({"files": "50%"}), door) == ["E922"]


def test_single_floats_are_their_own_shortest_decimal(folder):
    """The nearest double of the single float 95.1 is 95.0999984741211. Model-calculated: 100 + 95.1 + 50 - 7."""
    given = {"unit": ["a"], "files": [2000], "share": pyarrow.array([95.1], pyarrow.float32()), "fine": [50]}
    assert shown(folder, given, "f.parquet") == (238.1, 238.1)


def test_each_cell_of_rows_keeps_its_kind(folder):
    """Neither a hundred whole numbers before it nor its neighbours in a long table make another number of a cell."""
    covenant = load(folder, registry=CORE).covenant
    rows = [{"unit": f"u{n}", "files": 2000, "share": 50, "fine": 50} for n in range(120)]
    scores = cr.score(covenant, [*rows, {"unit": "a", "files": 2000, "share": 50.5, "fine": 50}])
    assert pyarrow.table(scores)["total"].to_pylist()[-1] == Decimal("193.5")
    said = {"share": 50.5, "fine": Decimal(50), "files": 2000}
    for more, codes in (({}, []), ({"files": True}, ["E151"]), ({"files": date(2026, 1, 2)}, ["E151"])):
        found = cr.score(
            covenant, [{"unit": "a", "measure": name, "value": cell} for name, cell in (said | more).items()]
        )
        assert [one.found.code for one in found.bad] == codes


def test_a_column_of_pandas_may_hold_several_kinds(folder):
    """So `read_excel` gives a table in long form. Model-calculated: 100 + 50.5 + 50 - 7; nothing is known of the mark."""
    cells = {"files": 2000, "share": 50.5, "fine": "50%", "waiver:late": None, "not_applicable:1.2": "không"}
    frame = pandas.DataFrame(
        {"unit": "a", "measure": [*cells], "value": pandas.Series([*cells.values()], dtype=object)}
    )
    bloc = load(folder, registry=CORE)
    (result,) = cr.score(cr.with_frame(bloc, frame))
    assert float(result.card.total.exact) == 193.5
    assert pyarrow.table(cr.score(bloc, frame))["total"].to_pylist() == [Decimal("193.5")]


def test_scalars_of_numpy_are_plain_values(folder):
    """A mean of single floats, a count: what a program takes out of an array. Model-calculated: 100 + 95.1 + 50 - 7."""
    row = {"unit": "a", "files": np.int16(2000), "share": np.float32(95.1), "fine": np.float64(50)}
    (result,) = cr.score(cr.with_frame(load(folder, registry=CORE), [row]))
    assert float(result.card.total.exact) == 238.1
    assert [to_python_scalar(np.bool_(1)), to_python_scalar(np.datetime64("2026-01-02", "ns"))] == [
        True,
        datetime(2026, 1, 2),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "unit,files,share,fine,\na,2000,50,50,\n",
        "unit;files;share;fine;;\na;2000;50;50;;\n",
        "unit,files,share,fine\na,2000,50,50,,\n",
        "unit,files,share,fine,stage,note\na,2000,50,50\n",
        "unit,measure,value,note\na,files,2000\na,share,50\na,fine,50,ok\n",
    ],
    ids=["empty column", "two", "only in the row", "no stage, no note", "long"],
)
def test_blank_ends_of_rows_say_nothing(folder, text):
    """Spreadsheets write empty columns at the end, and people leave away the note."""
    assert shown(folder, text, "r.csv") == (193, 193)


def warned(folder, cells):
    """Return what is warned of long rows of a unit each, and the text that is underlined there."""
    units = [f"{{unit: {unit}, title: {{vi: A, en: A}}}}" for unit in "abc"]
    text = UNITS.replace("{unit: a, title: {vi: A, en: A}}", ", ".join(units))
    (folder / "registrations.yaml").write_text(text, encoding="utf-8")
    written(folder, [("unit", "stage", "measure", "value"), *cells], "csv")
    problems = cr.check(folder, registry=CORE)
    return [(problem.code, problem.span.text) for problem in problems if problem.code < "W6"]


@pytest.mark.parametrize(
    ("shares", "codes"),
    [
        (("0.95", "90", "99"), ["E530"]),  # one office copied the number behind Excel's 95%
        (("0.95", "0.9", "1"), ["E530"] * 3),  # all did
        (("0.45", "1", "1"), ["E530"] * 3),  # two met their plans in full
        (("0.45", "1%", "0"), []),
        (("0.45%", "1", "1"), []),
        (("0.45", "1", "3"), []),
        (("0.95%", "90", "99"), []),
        (("0.95", "2", "7"), []),  # a measure that is small everywhere
        (("0.02", "0", "0.1"), []),
        (("0.4", "90", "99"), []),  # 40 would be as odd as 0.4
        (("0.1", "1.1", "1.2"), []),  # nobody has 10
        (("0.95", "12", "99"), ["E530"]),  # one small per cent among the others hides no fraction
    ],
)
def test_per_cents_held_as_fractions(folder, shares, codes):
    """A fraction scores a hundredth of the points; it is told where the column gives it away."""
    cells = [(unit, "final", "share", value) for unit, value in zip("abc", shares, strict=True)]
    told = [code for code, _ in warned(folder, cells) if code in ("E530", "W503", "W504")]
    assert told == codes
    covenant, out = opened(load, folder, registry=CORE).covenant, folder / "out.csv"
    done = cr.batch(covenant, folder / "reports.csv", out)
    scores = cr.score(covenant, {"unit": list("abc"), "share": list(shares)})
    assert [cell.found.code for cell in scores.bad] == codes
    assert (done.bad.read_text(encoding="utf-8").count(",E530,") if done.bad else 0) == len(codes)
    assert [*done.warnings, *scores.warnings] == []


@pytest.mark.parametrize(
    ("signed", "codes"), [(("0.95", "90"), ["W504"]), (("0.95%", "90"), []), (("0.9", "0.95"), ["W503", "W503"])]
)
def test_targets_held_as_fractions(folder, signed, codes):
    """Whoever signs 0.95 for 95 % has all points for nothing."""
    rule = "rule: core.percentage, from: {value: share}"
    assert rule in SHEET
    free = "rule: core.proportional, with: {target: registered, exceed: stop}, from: {actual: share}"
    (folder / "covenant.yaml").write_text(HEAD + SHEET.replace(rule, free), encoding="utf-8")
    units = [
        f"{{unit: {u}, title: {u}, targets: {{'1.2': {{target: {t}}}}}}}" for u, t in zip("ab", signed, strict=True)
    ]
    (folder / "registrations.yaml").write_text(f"covenant: thu\nunits: [{', '.join(units)}]\n", encoding="utf-8")
    assert [one.code for one in load(folder, registry=CORE).warnings if one.code.startswith("W5")] == codes


@pytest.mark.parametrize("first", ["", "  ", ",,,", ";;;", '"","","",""'])
def test_a_first_line_without_words_is_no_header(folder, first):
    """Spreadsheets write such lines for blank rows; `score` and `batch` skip them alike."""
    assert shown(folder, f"{first}\nunit,files,share,fine\na,2000,50,50\n", "r.csv") == (193, 193)


@pytest.mark.parametrize(
    ("stages", "told"),
    [
        (("final", "Final"), []),
        (("chính thức", "chinh thuc"), ["chinh thuc"]),
        (("final", "fianl"), ["fianl"]),
        (("final", "self"), []),
    ],
)
def test_stages_that_are_meant_as_one(folder, stages, told):
    """A unit whose report lies under another stage has no points, and others a final rank above it."""
    cells = [(unit, stage, "share", "90") for unit, stage in zip("ab", stages, strict=True)]
    found = [text.split(",")[1] for code, text in warned(folder, cells) if code == "W502"]
    assert found == told
    done = cr.batch(load(folder, registry=CORE), folder / "reports.csv", folder / "out.csv", stage=stages[0])
    assert [(one.code, one.span.line) for one in done.warnings] == [*(("W502", 3) for _ in told), ("W770", 1)]
    assert done.scored == (2 if stages[1] == "Final" else 1)
    both = [(unit, stage, "share", "90") for unit in "ab" for stage in ("đợt 1", "đợt 2")]
    assert not [code for code, _ in warned(folder, both) if code == "W502"]


@pytest.mark.parametrize(
    ("title", "vi", "en"),
    [
        ("Xã An Bình", "Xã An Bình", "Xã An Bình"),
        ("{vi: Xã An Bình}", "Xã An Bình", "Xã An Bình"),
        ("{en: An Binh}", "An Binh", "An Binh"),
        ("{vi: Xã An Bình, en: An Binh}", "Xã An Bình", "An Binh"),
    ],
)
def test_a_title_in_one_language_is_whole(folder, title, vi, en):
    """An office writes Vietnamese alone; the other language falls back on it."""
    (folder / "registrations.yaml").write_text(UNITS.replace("{vi: A, en: A}", title), encoding="utf-8")
    (unit,) = load(folder, registry=CORE).registrations
    assert (unit.title.vi, unit.title.en) == (vi, en)


@pytest.mark.parametrize(
    ("rule", "codes"),
    [
        ("rule: core.target_met, with: {target: 0.5, better: lower}, from: {actual: share}", []),
        ("rule: core.banded, with: {table: {'<= 0.5': 5, '> 2': 0, otherwise: 3}}, from: {value: share}", []),
    ],
)
def test_per_cents_as_small_as_their_thresholds_are_no_fractions(folder, rule, codes):
    sheet = (folder / "covenant.yaml").read_text("utf-8").replace("rule: core.percentage, from: {value: share}", rule)
    (folder / "covenant.yaml").write_text(sheet, encoding="utf-8")
    shares = ["0.5", "0.75", "0.8"]
    cells = [(unit, "final", "share", value) for unit, value in zip("abc", shares, strict=True)]
    assert [code for code, _ in warned(folder, cells) if code in ("W503", "W504")] == codes
    covenant = load(folder, registry=CORE).covenant
    scored = cr.batch(covenant, folder / "reports.csv", folder / "out.csv")
    assert [warning.code for warning in scored.warnings] == codes
