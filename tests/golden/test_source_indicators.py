"""Every indicator that the five source documents name is scored by a line of a sheet and held by a case of a plugin.

`source_indicators.csv` lists them by the row of the table in which the numbers of each document were recomputed.
"""

from __future__ import annotations

import csv
import re
from fractions import Fraction
from functools import cache
from pathlib import Path

import pytest
import yaml

import covenant_rules as cr

ROOT = Path(__file__).parents[2]
ROWS = list(
    csv.DictReader(
        Path(__file__).with_name("source_indicators.csv").read_text(encoding="utf-8").splitlines(), delimiter="|"
    )
)
FOLDERS = {
    "000": "kien-giang/khoi-1/2017",
    "001": "kien-giang/tinh/2018",
    "002": "kien-giang/cum-1/2017",
    "003": "bac-giang/noi-chinh/2019",
    "004": "nam-dinh/noi-chinh/2023",
}
CITATIONS = {
    "000": "Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)",
    "001": "Thi đua 6 tháng của Kiên Giang (18/07/2018)",
    "002": "Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)",
    "003": "Sơ kết Khối Nội chính Bắc Giang (01/08/2019)",
    "004": "Thi đua Khối Nội chính Nam Định (23/02/2024)",
}
LAST = {"000": 35, "001": 15, "002": 14, "003": 3, "004": 5}  # rows of each document's table
# Rows that are no result of a unit, and what holds them instead.
FRAME = {
    "000": {
        1: "six units: registrations.yaml",
        2: "a wrong year in the date of the meeting: nothing is scored by it",
        3: "content 1: covenant.yaml",
        4: "content 2: covenant.yaml",
        5: "content 3: covenant.yaml",
        6: "the scale, whose ten unnamed points are content 4",
        7: "a total out of reach: test_kien_giang",
        8: "a total that is possible: test_kien_giang",
        9: "the first two places: test_kien_giang",
        11: "units with all points of content 2: the illustration keeps it",
        12: "units with 75 points in content 3: the illustration keeps it",
        13: "flag, commendation and offices: awards.yaml",
    },
    "001": {},
    "002": {
        1: "five districts: registrations.yaml",
        2: "numbers of criteria: covenant.yaml",
        12: "districts above 60 points in content 3: the illustration keeps it",
        13: "the first two places: test_kien_giang",
        14: "head and deputy: awards.yaml",
    },
    "003": {3: "the day on which the sheet was adopted: its edition"},
    "004": {5: "no score, quota or total is printed: the frame is our reading"},
}

# Lines of `core` stand where a document prints less than the rule of the sector asks for.
CORE = ("core.yes_no", "core.exceed_relative", "core.decision", "core.banded")


@cache
def scored(source: str) -> cr.Standings:
    return cr.score(cr.load(ROOT / "specs" / f"{FOLDERS[source]}-illustration"))


@cache
def cases() -> dict[str, str]:
    """Return the document of every case of the plugins, by rule and name."""
    found = {}
    for file in sorted((ROOT / "plugins").glob("*/cases/*.yaml")):
        document = yaml.safe_load(file.read_text(encoding="utf-8"))
        for case in document["cases"]:
            source = case.get("source") or document.get("source", "")
            found[f"{document['rule']}: {case['name']}"] = source
    return found


@pytest.mark.parametrize("source", FOLDERS)
def test_no_row_of_a_document_is_left_out(source: str) -> None:
    """Each row is an indicator of the list, or no indicator, and then it is said what holds it."""
    listed = {int(row["row"]) for row in ROWS if row["source"] == source}
    assert listed.isdisjoint(FRAME[source])
    assert listed | {*FRAME[source]} == {*range(1, LAST[source] + 1)}


@pytest.mark.slow
@pytest.mark.parametrize("row", ROWS, ids=[f"{r['source']}-{r['row']}-{r['indicator']}" for r in ROWS])
def test_an_indicator_has_its_line_and_its_case(row: dict[str, str]) -> None:
    """The line gives the unit points or none, never an interval; the case is of the document and the line's rule."""
    card = scored(row["source"])[row["unit"]].card
    (line,) = [line for line in card.filled.lines if line.id == row["line"]]
    assert card.lines[line.id].exact is not None
    assert cases()[row["case"]] == CITATIONS[row["source"]]
    assert line.rule.id in (row["case"].partition(":")[0], *CORE)


# The illustrations


def rows(folder: Path) -> list[dict[str, str]]:
    with (folder / "reports.csv").open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


@pytest.mark.parametrize("source", FOLDERS)
def test_an_illustration_adds_to_what_is_printed(source: str) -> None:
    """The sheet is the same, every printed row is still there, and whatever is added says that it is made up."""
    printed = ROOT / "specs" / FOLDERS[source]
    completed = printed.with_name(f"{printed.name}-illustration")
    sheet = (completed / "covenant.yaml").read_text(encoding="utf-8")
    untitled, remarks = re.subn(r" \((minh họa|an illustration)[;,].*\)$", "", sheet, flags=re.MULTILINE)
    assert (untitled, remarks) == ((printed / "covenant.yaml").read_text(encoding="utf-8"), 2)
    evidence, added = rows(printed), rows(completed)
    for row in evidence:
        added.remove(row)
    assert all(row["note"].startswith((CITATIONS["000"], CITATIONS[source])) for row in evidence)
    assert added
    assert all(row["note"].startswith("minh họa") for row in added)
    assert not cr.load(printed).illustrative
    assert scored(source).bloc.illustrative


@pytest.mark.parametrize("source", FOLDERS)
def test_an_illustration_is_final_and_within_what_is_printed(source: str) -> None:
    """Every unit has a total, one comes first, and no total lies outside what the document alone allows."""
    allowed = {one.card.unit: one.card.total for one in cr.score(cr.load(ROOT / "specs" / FOLDERS[source]))}
    for one in scored(source):
        total = one.card.total.exact
        assert total is not None
        if one.card.unit in allowed:
            assert allowed[one.card.unit].low <= total <= allowed[one.card.unit].high
    assert [one.position.rank for one in scored(source)].count(1) == 1


# The three blocs beside Kiên Giang's two of 2017


@pytest.mark.parametrize(
    ("source", "unit", "low", "high"),
    [
        # Three results of 15, eight of eight movements, four of its own; a fourth result of 15 and 15 of content 3 are open.
        ("004", "vien-kiem-sat", "70", "100"),  # 45 + 15 + 10
        ("004", "cong-an-tinh", "65", "95"),  # 45 + 15 + 5; two movements of its own
        ("004", "toa-an", "22.5", "97.5"),  # 15 + 7.5; no result at all has a figure
        ("003", "toa-an", "15", "100"),  # a plan, a theme and a registration, 5 each
        ("001", "khoi-1", "0", "100"),  # known by name alone
    ],
)
def test_what_a_document_allows(source: str, unit: str, low: str, high: str) -> None:
    """What is printed counts, what is not may still be anything."""
    total = cr.score(cr.load(ROOT / "specs" / FOLDERS[source]))[unit].card.total
    assert (total.low, total.high) == (Fraction(low), Fraction(high))


@pytest.mark.parametrize(
    ("source", "unit", "criterion", "points"),
    [
        ("001", "toan-tinh", "1.2", "5.1465"),  # 50.16 is more than half of the plan: 5; 14.65 % growth: 0.1465
        ("001", "toan-tinh", "2.7", "0"),  # deaths rose from 59 to 73
        ("001", "toan-tinh", "3.2", "0"),  # 55.31 % is under 60 %
        ("003", "cong-an-tinh", "1.4", "0"),  # 1 190 000 cards of 1 200 000 are not all
        ("004", "toa-an", "1.3", "0"),  # one case overdue
        ("004", "cong-an-tinh", "1.4", "15"),  # first, and one of the leading two
    ],
)
def test_what_the_three_blocs_are_there_to_show(source: str, unit: str, criterion: str, points: str) -> None:
    """Half a plan at mid-year, all or nothing, places in a list of others."""
    assert scored(source)[unit].card.criteria[criterion].points.exact == Fraction(points)
