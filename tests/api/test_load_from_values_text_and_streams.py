"""A bloc-year out of what a program has in hand: values, text, open files, rows."""

from datetime import date, datetime
from decimal import Decimal
from fractions import Fraction
from io import BytesIO, StringIO
from pathlib import Path

import polars
import pytest
import yaml

import covenant_rules as cr

FOLDER = Path("specs/kien-giang/khoi-1/2017-illustration")
SHEET = {
    "covenant": "x", "edition": "2026", "title": "Giao ước",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
    "measures": {"m": {"title": "Hồ sơ", "unit": "percent", "low": 0, "high": 100, "decimals": 2}},
    "contents": [
        {"id": "1", "title": "Nội dung", "points": 10, "criteria": [
            {"id": "1.10", "title": "Tiêu chí", "points": Decimal(10), "rule": "core.banded",
             "with": {"table": {">= 90": 10, "80 ..< 90": 7.125, "< 80": None}}, "from": {"value": "m"}}]}
    ],
}  # fmt: skip
SIGNED = {"covenant": "x", "units": [{"unit": "a", "title": "Xã A"}, {"unit": "b", "title": "Xã B"}]}


def banded(**bands):
    """Return the sheet with other points for its last band, or without it."""
    (content,) = SHEET["contents"]
    (criterion,) = content["criteria"]
    table = {">= 90": 10, "80 ..< 90": 7.125} | bands
    criterion = criterion | {"with": {"table": table}}
    return SHEET | {"contents": [content | {"criteria": [criterion]}]}


def totals(bloc):
    """Return the total of every unit."""
    return {result.card.unit: result.card.total.exact for result in cr.score(bloc)}


def test_values_are_a_sheet():
    """Values in the shape of the YAML score like the files; numbers are the decimals that they show."""
    rows = [{"unit": "a", "m": 90.0}, {"unit": "b", "m": "89.99"}]
    bloc = cr.load(banded(**{"< 80": 0}), registrations=SIGNED, reports=rows)
    assert totals(bloc) == {"a": 10, "b": Fraction("7.13")}  # 7.125, rounded by the sheet
    assert bloc.covenant.title.en == "Giao ước"
    assert "1.10" in bloc.covenant.nodes


def test_other_readers_of_yaml_give_types():
    """`safe_load` makes true of the setting `yes`, and a database gives a day as midnight."""
    line = {"rule": "core.yes_no", "with": yaml.safe_load("{yes: 10, no: 4}"), "from": {"met": "m"}}
    sheet = SHEET | {
        "year": {"from": datetime(2026, 1, 1), "to": date(2026, 12, 31)},
        "measures": {"m": {"title": "Kế hoạch", "unit": "yes_no"}},
        "contents": [SHEET["contents"][0] | {"criteria": [{"id": "1.1", "title": "Kế hoạch", "points": 10, **line}]}],
    }
    bloc = cr.load(sheet, registrations=SIGNED, reports=[{"unit": "a", "m": True}, {"unit": "b", "m": False}])
    assert totals(bloc) == {"a": 10, "b": 4}


WRAPPED = {
    "bytes": Path.read_bytes,
    "upload": lambda path: BytesIO(path.read_bytes()),
    "text": lambda path: StringIO(path.read_text("utf-8")),
}


@pytest.mark.bulk
@pytest.mark.parametrize("wrap", WRAPPED.values(), ids=WRAPPED)
def test_text_in_hand_is_the_file(wrap):
    """An upload or a column of a database gives the bloc-year of the folder."""
    names = {"registrations": "registrations.yaml", "reports": "reports.csv", "awards": "awards.yaml"}
    parts = {part: wrap(FOLDER / name) for part, name in names.items()}
    assert cr.load(wrap(FOLDER / "covenant.yaml"), **parts) == cr.load(FOLDER)


def test_uploads_are_told_by_how_they_begin(tmp_path):
    """A workbook, a Parquet file and what is neither: nobody asks for the name of an upload."""
    rows = [{"unit": "a", "stage": "final", "m": 90}, {"unit": "b", "stage": "final", "m": 80}]
    bloc = cr.load(banded(**{"< 80": 0}), registrations=SIGNED, reports=rows)
    polars.DataFrame(rows).write_parquet(tmp_path / "reports.parquet")
    polars.DataFrame(rows).write_excel(tmp_path / "reports.xlsx")
    for file in ("reports.parquet", "reports.xlsx"):
        with (tmp_path / file).open("rb") as upload:
            again = cr.load(banded(**{"< 80": 0}), registrations=SIGNED, reports=upload)
        assert totals(again) == totals(bloc)
    with pytest.raises(cr.CovenantError, match="E902"):
        cr.load(banded(**{"< 80": 0}), registrations=SIGNED, reports=b"\xd0\xcf\x11\xe0 an old workbook")


@pytest.mark.bulk
def test_real_sheets_as_values():
    """What YAML gives to a program, read without types, is the same sheet again."""
    read = {path.stem: yaml.load(path.read_bytes(), yaml.BaseLoader) for path in FOLDER.glob("*.yaml")}
    read.pop("cases", None)
    del read["office"]
    bloc = cr.load(read.pop("covenant"), reports=FOLDER / "reports.csv", **read)
    assert totals(bloc) == totals(cr.load(FOLDER))


@pytest.mark.parametrize(
    ("sheet", "parts", "place"),
    [
        (banded(), {}, "covenant: contents[0].criteria[0].with.table"),
        (banded(**{"< 80": float("nan")}), {}, 'covenant: contents[0].criteria[0].with.table["< 80"]'),
        (SHEET | {"scale": [[]]}, {}, "covenant: scale"),
        (banded(**{"< 80": 0}), {"reports": [{"unit": "a", "m": 101}]}, "reports: [0].m"),
        (banded(**{"< 80": 0}), {"reports": [{"unit": "a", "m": 1}, {"unit": "c"}]}, "reports: [1].unit"),
    ],
)
def test_a_fault_is_named_by_its_path(sheet, parts, place):
    """A program is told which value is wrong; it has no line, and no file of a server."""
    with pytest.raises(cr.CovenantError) as caught:
        cr.load(sheet, registrations=SIGNED, **parts)
    assert place in [str(found.span) for found in caught.value.diagnostics]


def test_an_empty_year_is_a_year():
    """Before anybody registered there is a bloc without units, which is said and no error."""
    bloc = cr.load(banded(**{"< 80": 0}), registrations=SIGNED | {"units": []}, reports=[])
    assert (len(cr.score(bloc)), "W306" in [one.code for one in bloc.warnings]) == (0, True)


def test_what_holds_itself_ends():
    """A list inside itself is refused like any sheet that is too deep."""
    endless = []
    endless.append(endless)
    with pytest.raises(cr.CovenantError, match="E107"):
        cr.load(SHEET | {"title": endless})


@pytest.mark.slow
def test_what_json_brings_is_refused_in_words():
    """Half a character, and more values than a file may have: each ends before it is written out."""
    for wrong, code in {"\ud800": "E105", ("",) * 1_000_000: "E108"}.items():
        assert [one.code for one in cr.check(SHEET | {"title": wrong})] == [code]
    assert cr.load(banded(**{"< 80": 0}), registrations=SIGNED, reports=[{}]).reports == ()
    apart = [{str(number): 1} for number in range(100_000)]  # ten thousand million cells
    with pytest.raises(cr.CovenantError, match="E904"):
        cr.load(banded(**{"< 80": 0}), registrations=SIGNED, reports=apart)
