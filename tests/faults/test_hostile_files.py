"""Files from strangers, made to be slow or large: an answer comes soon, in little memory, and it is short.

Each file stands for a class: what is limited is all that a file holds, not one way to hold much.
"""

from __future__ import annotations

import subprocess
import sys
import zipfile
from collections.abc import Callable
from pathlib import Path

import pytest
from tests.fuzz.blocs import HEAD, put_bloc
from tests.support.patience import SECONDS

from covenant_rules._load.tabular.limits import MAX_LINES, MAX_PLAIN_LINES

pytestmark = pytest.mark.slow

MEGABYTES, LETTERS = 500, 4_000
SIZE = 1_950_000  # bytes of a table: about what an honest one of 5,000 units has


def rows(*cells: str, times: int = 130_000) -> str:
    """Return as many rows with a number in place of each `#`."""
    row = ",".join(cells) + "\n"
    return "".join(row.replace("#", str(number)) for number in range(times))


TABLES = {
    # one wrong thing very often
    "unknown units": (HEAD + rows("q#", "final", "n", "5", ""), "E510"),
    "unknown measures": (HEAD + rows("don-vi-1", "final", "q#", "5", ""), "E513"),
    "unknown marks": (HEAD + rows("don-vi-1", "final", "foo:#", "5", ""), "E512"),
    "a cell reported for ever": (HEAD + rows("don-vi-1", "final", "n", "5", ""), "E511"),
    "rows that are too short": (HEAD + "don-vi-1\n" * 200_000, "E504"),
    "stages": (HEAD + rows("don-vi-1", "s#", "n", "5", ""), "E523"),
    # much of what holds nothing
    "columns": ("unit," + ",".join(f"m{n}" for n in range(260_000)), "E904"),
    "empty columns": (HEAD + "," * SIZE, ""),
    "empty lines": (HEAD + "\n" * SIZE, ""),
    "lines in a cell": (f'{HEAD}don-vi-1,final,n,5,"' + "\n" * SIZE, "E505"),
    # one thing without an end
    "a quote that is not closed": (f'{HEAD}don-vi-1,final,n,5,"' + "x,\n" * 600_000, "E505"),
    "a number": (f"{HEAD}don-vi-1,final,n," + "9" * SIZE, "E576"),
}

OFFICE = "http://schemas.openxmlformats.org"
SPACES = f'xmlns="{OFFICE}/spreadsheetml/2006/main" xmlns:r="{OFFICE}/officeDocument/2006/relationships"'
ROW = (
    '<row r="{0}">'
    + "".join(f'<c r="{c}{{0}}" t="inlineStr"><is><t>{{{n}}}</t></is></c>' for n, c in enumerate("ABCD", 1))
    + "</row>"
)
FIRST = ROW.format(1, "unit", "stage", "measure", "value") + ROW.format(2, "don-vi-1", "final", "n", "5")


def links(*parts: str) -> str:
    """Return what links a part to others, each named by its kind and its file."""
    kinds = (part.split() for part in parts)
    return (
        f'<Relationships xmlns="{OFFICE}/package/2006/relationships">'
        + "".join(
            f'<Relationship Id="r{n}" Type="{OFFICE}/officeDocument/2006/relationships/{kind}" Target="{file}"/>'
            for n, (kind, file) in enumerate(kinds, 1)
        )
        + "</Relationships>"
    )


def workbook(rows: str = "", after: str = "", before: str = "", sheets: str = "", **others: str) -> dict[str, str]:
    """Return the parts of a workbook with one report, and with more of everything that is given."""
    return {
        "_rels/.rels": links("officeDocument xl/workbook.xml"),
        "xl/workbook.xml": f'<workbook {SPACES}><sheets><sheet name="a" sheetId="1" r:id="r1"/>{sheets}</sheets></workbook>',
        "xl/_rels/workbook.xml.rels": links("worksheet a.xml", *(f"{kind} {kind}.xml" for kind in others)),
        "xl/a.xml": f"{before}<worksheet {SPACES}><sheetData>{FIRST}{rows}</sheetData>{after}</worksheet>",
        **{f"xl/{kind}.xml": f"<a {SPACES}>{part}</a>" for kind, part in others.items()},
    }  # fmt: skip


WORKBOOKS: dict[str, tuple[Callable[[], dict[str, str]], str]] = {
    "nothing hostile": (workbook, ""),
    "rows": (lambda: workbook("<row/>" * 2_200_000), "E611"),
    "empty cells": (lambda: workbook('<row r="3">' + "<c/>" * 2_000_000 + "</row>"), "E611"),
    "merged areas": (lambda: workbook(after="".join(f'<mergeCell ref="A{n}:E{n}"/>' for n in range(3, 300_000))), "E904"),
    "areas upon each other": (lambda: workbook(after='<mergeCell ref="A1:D2"/>' * 190_000), "E904"),
    "texts": (lambda: workbook(sharedStrings="<si><t/></si>" * 2_600_000), "E611"),
    "styles": (lambda: workbook(styles='<cellXfs><xf numFmtId="9"/></cellXfs>' * 800_000), "E611"),
    "sheets": (lambda: workbook(sheets='<sheet name="b" sheetId="2" r:id="r1"/>' * 50_000), "E901"),
    "something of everything": (
        lambda: workbook(sharedStrings="<si/>" * 100_000, styles="<numFmt/>" * 990_000), "E611",
    ),
    "cells in cells": (lambda: workbook("<row>" + "<c>" * 800_000 + "</c>" * 800_000 + "</row>"), "E611"),
    "a long text": (lambda: workbook(ROW.format(3, "a" * 60_000_000, "final", "n", "5")), "E510"),
    "a long tag": (lambda: workbook(f'<row r="3" {"a" * 30_000_000}="x"/>'), "E901"),
    "entities": (lambda: workbook(before='<!DOCTYPE a [<!ENTITY b "bbbb">]>'), "E901"),
    "a picture of gigabytes": (lambda: workbook() | {"xl/media/a.png": "\0" * 501_000_000}, "E903"),
}  # fmt: skip


# A process counts the memory of the one that began it as its own, so a small one begins it.
MEASURED = """
import resource, subprocess, sys
from pathlib import Path
done = subprocess.run([sys.executable, "-m", "covenant_rules", *sys.argv[2:]], stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
Path(sys.argv[1]).write_bytes(done.stdout)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(done.returncode, used.ru_utime + used.ru_stime, used.ru_maxrss / 1024)
"""


def answer(folder: Path, reports: Path) -> str:
    """Score with *reports* and return what is printed; the time, the memory and the length are held to the limits."""
    out = folder / "out"
    command = [out, "score", folder, "--reports", reports, "--lang", "en"]
    done = subprocess.run([sys.executable, "-c", MEASURED, *command], capture_output=True, check=True)
    code, seconds, megabytes = map(float, done.stdout.split())
    printed = out.read_text(encoding="utf-8")
    assert code in (0, 1), printed[:500]
    assert megabytes < MEGABYTES
    assert seconds < SECONDS
    assert len(printed) < LETTERS
    return printed


@pytest.mark.parametrize(("head", "limit"), [("unit,n\n", MAX_LINES), (HEAD, MAX_PLAIN_LINES)], ids=["wide", "long"])
def test_too_many_lines_are_refused(head, limit, tmp_path):
    reports = put_bloc(tmp_path / "bloc") / "hostile.csv"
    reports.write_text(head + "\n" * limit, encoding="utf-8")
    assert "E108" in answer(tmp_path / "bloc", reports)


@pytest.mark.parametrize("name", TABLES)
def test_a_hostile_table_is_answered_soon(name, tmp_path):
    """A table of two megabytes is read, or refused for what is wrong with it."""
    text, code = TABLES[name]
    reports = put_bloc(tmp_path / "bloc") / "hostile.csv"
    reports.write_text(text[:SIZE], encoding="utf-8")
    assert code in answer(tmp_path / "bloc", reports)


@pytest.mark.parametrize("name", WORKBOOKS)
def test_a_hostile_workbook_is_answered_soon(name, tmp_path):
    """A workbook is read, or refused, whatever it is that it holds too much of."""
    make, code = WORKBOOKS[name]
    reports = put_bloc(tmp_path / "bloc") / "hostile.xlsx"
    with zipfile.ZipFile(reports, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for part, text in make().items():
            archive.writestr(part, text)
    assert code in answer(tmp_path / "bloc", reports)
