"""What the accounts and papers say of whole contents: their standard points, and what each unit earns and loses."""

import re
from io import BytesIO

import docx
import openpyxl

import covenant_rules as cr
from covenant_rules._analysis.reasons import Peers


def printed_points(result):
    """Return the words "28 of 30 points" of each content and criterion whose points an account prints, by its id."""
    return dict(re.findall(r"^ *(\S+) [^:\n]*: ([-−\d][^:\n]*? points?)\b", result.ledger.text("en"), re.MULTILINE))


def in_accounts(standings):
    """Return the points and the standard of each content in each unit's account."""
    contents = {content.id for content in standings.covenant.contents}
    return {
        (result.unit, part): points
        for result in standings
        for part, points in printed_points(result).items()
        if part in contents
    }


def in_reasons(standings):
    """Return the points that `explain --reasons` calls lost, by unit and content. The covenant's own are under ""."""
    peers = Peers(standings.bloc, [result.card for result in standings])
    contents = {part.id: content.id for content in standings.covenant.contents for part in content.criteria}
    lost = {}
    for result in standings:
        reasons = peers.reasons(result.unit)
        gains = [reason for reason in reasons.all if reason.lost <= 0]
        for reason in (*reasons.against_standard, *gains):
            key = (result.unit, contents.get(reason.node, reason.node))
            lost[key] = lost.get(key, 0) + reason.lost
    return lost


def in_workbook(standings):
    """Return the rows of contents in the ranking's worksheets, and the sum of each worksheet's standard points."""
    titles = {content.title.en for content in standings.covenant.contents} | {"Content in all"}
    workbook = openpyxl.load_workbook(BytesIO(cr.papers(standings, language="en")["xep-hang.xlsx"]))
    figures = {}
    for worksheet in workbook:
        rows = [row for row in worksheet.iter_rows(values_only=True) if len(row) > 3]
        figures[worksheet.title] = [numbers_in(row[2:]) for row in rows if row[1] in titles]
        standards = numbers_in(row[2] for row in rows)
        if worksheet.title.startswith("Content"):  # the cells are rounded, and so may their sum be
            figures[worksheet.title, "standards"] = round(sum(standards) + 0.1)
    return figures


def numbers_in(cells):
    return [cell for cell in cells if isinstance(cell, int | float)]


def in_covenant_to_sign(standings):
    """Return the rows of contents and of their sum."""
    titles = {content.title.en for content in standings.covenant.contents} | {"Sum"}
    rows = _rows_of(_document(standings, "giao-uoc"))
    return {"rows": [row[:3] for row in rows if titles.intersection(row)]}


def in_report(standings):
    """Return the report's table of contents and totals, and whether it speaks of exemptions where nobody has one."""
    document = _document(standings, "bao-cao")
    rankings = [table for table in document.tables if table.cell(0, 0).text == "Rank"]
    words = "".join(document.element.body.xpath(".//w:t/text()"))
    # A row of leave, such as `@q2`, names no part.
    is_anybody_exempt = any(row.partition("@")[0] for report in standings.bloc.reports for row in report.not_applicable)
    return {
        "ranking": [[cell.text for cell in row.cells] for table in rankings for row in table.rows],
        "exempt": "exempt" in words and not is_anybody_exempt,
    }


def _document(standings, prefix):
    papers = cr.papers(standings, language="en")
    name = next(name for name in papers if name.startswith(prefix))  # that of the first bloc
    return docx.Document(BytesIO(papers[name]))


def _rows_of(document):
    return [[cell.text for cell in row.cells] for table in document.tables for row in table.rows]


# These take a second each, so a law reads one of them in each year.
PAPERS = (in_workbook, in_report, in_covenant_to_sign)
