"""The papers of an ordinary year, at its middle and at its end."""

from fractions import Fraction
from functools import cache
from io import BytesIO, StringIO
from itertools import pairwise

import docx
import openpyxl
import pytest
from rich.console import Console
from tests.office.docx import five_districts
from tests.office.docx.five_districts import NAMES, plan
from tests.office.output.reading import word_tables, word_text
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._explain.results.tables import standings_by_bloc
from covenant_rules._office.terminal.standings import StandingsTable

pytestmark = pytest.mark.bulk
districts = cache(five_districts.districts)


def prose(data):
    return "\n".join(paragraph.text for paragraph in docx.Document(BytesIO(data)).paragraphs)


def grouped(number):
    return f"{number:,}".replace(",", ".")


def printed(standings):
    """Return the text of everything that prints results."""
    papers = cr.papers(standings, language="en")
    texts = {name: word_text(papers[name]) for name in papers if name.startswith(("bao-cao", "bien-ban", "to-trinh"))}
    book = openpyxl.load_workbook(BytesIO(papers["xep-hang.xlsx"]))
    console = Console(file=StringIO(), width=200)
    console.print(StandingsTable(standings, "en"))
    return texts | {
        "workbook": str(list(book.worksheets[0].values)),
        "page": cr.render(standings, "html", language="en").decode(),
        "terminal": console.file.getvalue(),
        "account": standings["u0"].ledger.text("en"),
    }


@pytest.mark.slow
@pytest.mark.parametrize("stage", ["Sơ kết", "final"])
def test_only_what_is_printed_at_mid_year_is_provisional(stage):
    standings, _ = districts(stage=stage)

    for name, text in printed(standings).items():
        assert ("provisional" in text and "half-year" in text) == (stage != "final"), name
    assert "provisional" not in standings.to_json()


@pytest.mark.slow
def test_tables_are_best_first_while_a_unit_is_late():
    standings, _ = districts(stage="half_year", late=(1,))
    totals = sorted((result.decimal for result in standings if result.total), reverse=True)

    for name, text in printed(standings).items():
        if name not in ("account", "to-trinh.docx"):
            places = [text.index(str(totals[place].normalize())) for place in range(4)]
            assert places == sorted(places), name
    assert [result.unit for result in standings] == ["u0", "u1", "u2", "u3", "u4"]


@pytest.mark.parametrize("seed", range(12))
def test_no_unit_is_printed_below_one_that_it_surely_beats(seed):
    for part in standings_by_bloc(cr.score(load_without_lints(year_of(seed, complete=False)))).values():
        totals = [result.card.total for result in part if result.position.worst]
        for place, total in enumerate(totals):
            above = [other.high for other in totals[:place] if other.high is not None]
            assert total.low is None or all(high >= total.low for high in above)


@pytest.mark.slow
def test_the_report_can_be_read_aloud_and_loses_no_figure():
    standings, rows = districts(2018)
    report = cr.papers(standings, previous=districts()[0])["bao-cao-tong-ket.docx"]
    text = prose(report)
    best = max(range(5), key=lambda unit: Fraction(rows[unit]["m0"], plan(unit, 0)))
    change = sum(row["police.offences"] - row["police.offences_before"] for row in rows)

    assert len(text.split()) <= 2000
    first = text.partition("\n1.1. ")[2].splitlines()[1]
    assert f"Có {sum(rows[unit]['m0'] >= plan(unit, 0) for unit in range(5))}/5 đơn vị đạt" in first
    assert f": {grouped(sum(row['m0'] for row in rows))}, đạt" in first
    assert f"Dẫn đầu: {NAMES[best]} (" in first
    assert f"{'tăng' if change > 0 else 'giảm'} {abs(change)} (" in text.partition("\n1.20. ")[2].splitlines()[1]
    lines = [line for table in word_tables(report) for line in table]
    for above, line in pairwise(lines):
        line[0] = line[0] or above[0]  # a unit's second row
    for name, row in zip(NAMES, rows, strict=True):
        shown = {part.strip("(),;%") for line in lines if line[0] == name for part in " ".join(line).split()}
        assert {grouped(value) for value in row.values() if type(value) is int} <= shown


@pytest.mark.slow
def test_a_body_is_told_with_its_met_targets_and_last_years_count():
    """The police missed only the fall of 5 %, with 820 offences after 858."""
    text = prose(cr.papers(cr.score(cr.load("specs/mau/noi-chinh/2026")))["bao-cao-tong-ket.docx"])
    police = text.partition("\nCông an tỉnh\n")[2].splitlines()[0]

    assert police.startswith("Đã đạt 3/4 chỉ tiêu: ")
    assert "820, giảm 38 (4,43%) so với năm trước (858)" in police


@pytest.mark.slow
def test_a_mid_year_report_compares_only_the_same_months(caplog):
    half, _ = districts(2018, "half_year")

    unlike = prose(cr.papers(half, previous=districts()[0])["bao-cao-so-ket.docx"])
    alike = prose(cr.papers(half, previous=districts(2017, "half_year")[0])["bao-cao-so-ket.docx"])

    assert "năm trước" not in unlike.partition("\n1.1. ")[2].splitlines()[1]
    assert caplog.text.count("W499") == 1
    assert "so với cùng kỳ năm trước" in alike.partition("\n1.1. ")[2].splitlines()[1]
    assert "Chưa có đơn vị nào đạt chỉ tiêu" not in alike


def test_the_covenant_has_a_common_rule_once_and_a_table_of_targets():
    tables = word_tables(cr.papers(districts()[0])["giao-uoc.docx"])
    rule, targets = [row for table in tables for row in table if row[0] == "1.1"]

    assert rule[3].count("0,35") == 1
    assert targets[2:] == [grouped(plan(unit, 0)) for unit in range(5)]
    assert list(NAMES) in [table[0][2:] for table in tables]
    # Two ceilings cannot both be called "the target", so each unit has its own words.
    assert sum("không quá 2%" in row[-1] for table in tables for row in table if row[0] == "1.17") == 1
