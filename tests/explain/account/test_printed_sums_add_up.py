"""Whatever a year holds, a reader with a calculator gets every printed sum, in every format."""

import os
import re
from fractions import Fraction
from io import BytesIO

import lxml.html
import openpyxl
import pytest
from hypothesis import HealthCheck, Phase, given, seed, settings
from tests.office.output import reading
from tests.office.output.reading import number

import covenant_rules as cr
from covenant_rules._analysis.review import review_stages
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._explain.account.rows import statement_rows
from covenant_rules._office.terminal.review import print_review
from covenant_rules.testing import bloc_years

EXAMPLES = 500 if os.environ.get("COVENANT_RULES_THOROUGH") else 8
CENT = Fraction(1, 100)


def assert_sum(parts, total, rounding):
    """Check titled parts against their total; "Rounding" must not hide another step."""
    values = [number(text) for _, text in parts]
    if not values or None in values or number(total) is None:
        return
    assert sum(values) == number(total), (parts, total)
    for title, text in parts:
        if title == "Rounding":
            assert abs(number(text)) < Fraction(1, 10**rounding.decimals) + len(parts) * CENT


def assert_total(text, result):
    if not result.card.is_classified:
        assert text == "—"
    elif result.total is not None:
        assert abs(number(text) - result.total) < CENT


def from_combination(parts, node):
    """Return the rows that add up: “The best …” or “The mean …” stands in place of the parts above it."""
    names = [name for name, _ in parts]
    return parts[names.index("The") :] if node.combine != "sum" and "The" in names else parts


def assert_account(rows, result):
    covenant = result.card.filled
    under = {}
    for criterion in covenant.criteria:
        for heading in criterion.headings:
            under.setdefault(heading.id, []).append(criterion.id)
    *rows, (_, _, total) = rows
    assert_total(total, result)
    outer = []
    for is_outer, name, points in rows:
        if name in under:
            assert_sum([row[1:] for row in rows if row[1] in under[name]], points, covenant.rounding)
        elif is_outer:
            outer.append((name, points, []))
        else:
            outer[-1][2].append((name, points))
    for name, points, inner in outer:
        if inner:
            assert_sum(from_combination(inner, covenant.nodes[name]), points, covenant.rounding)
    if result.card.is_classified:
        assert len(outer) >= len(covenant.contents)
        assert_sum(from_combination([row[:2] for row in outer], covenant), total, covenant.rounding)


def assert_sentences(text):
    for terms, total in re.findall(r"^(.*); (\S*\d) in all", text, re.MULTILINE):
        amounts = re.findall(r"(?i)(?:^ *|[;,] )(earns|a bonus of|a penalty of|plus|less) (−?[\d.]+)", terms)
        signed = [
            -number(value) if kind.lower() in ("a penalty of", "less") else number(value) for kind, value in amounts
        ]
        assert sum(signed) == number(total), terms


def assert_review(standings):
    """Each row of a review is the sum of those one level under it."""
    stages = review_stages(standings.bloc, [standings.stage])
    for result in standings:
        text = reading.printed(print_review, stages, "en", result.unit)
        rows = re.findall(r"^ ((?:· )*)(\S.*?) {3,}([−\d—…]\S*)", text, re.MULTILINE)
        assert len(rows) > len(standings.covenant.contents)
        depths = [-1, *(dots.count("·") for dots, _, _ in rows[1:])]
        for position, (_, _, total) in enumerate(rows):
            parts = []
            for depth, row in zip(depths[position + 1 :], rows[position + 1 :], strict=True):
                if depth <= depths[position]:
                    break
                if depth == depths[position] + 1:
                    parts.append(row[1:])
            if "—" not in (total, *(points for _, points in parts)):
                assert_sum(parts, total, standings.covenant.rounding)


def assert_notebook(standings):
    for row in lxml.html.fromstring(standings._repr_html_()).xpath("//tbody/tr"):
        _, total, *parts = (cell.text.replace(",", ".") for cell in row)
        if total != "—":
            printed = [("", part) for part in parts if part not in ("—", "KAD", "n/a")]
            assert_sum(printed, total, standings.covenant.rounding)


def assert_everything_adds_up(standings):
    covenant = standings.covenant
    contents = scored_among(covenant.contents)  # figures for information have no column
    assert_review(standings)
    assert_notebook(standings)
    files = dict(cr.papers(standings, language="en"))
    page = reading.english_page(standings)
    sheets = reading.worksheets(files["xep-hang.xlsx"])
    book = openpyxl.load_workbook(BytesIO(files["xep-hang.xlsx"]))
    for name, data in files.items():
        if name.endswith(".docx"):
            assert not re.findall(r".*(?:≈|\d \d+/\d|\w@\w).*", reading.word_text(data)), name
    formats = [
        reading.terminal_tables(standings),
        reading.page_tables(page),
        [rows for name, rows in sheets.items() if name.startswith("Standings")],
        [table for name in files if name.startswith("bien-ban") for table in reading.word_tables(files[name])],
    ]
    for units in map(reading.ranking, formats):
        for result in standings:
            cells = units[result.title.en]
            total = cells.pop("Total")
            parts = [cell for cell in cells.items() if not cell[0].startswith(("Incl.", "Of which"))]
            assert len(parts) >= len(contents)
            assert_total(total, result)
            assert_sum(parts, total, covenant.rounding)
    for content in contents:
        headings = {heading.id for criterion in content.criteria for heading in criterion.headings}
        heads, *rows, totals = sheets[f"Content {content.id}"]
        for column in range(3, len(heads)):
            parts = [(row[1], row[column]) for row in rows if row[0] not in headings and row[column] != "—"]
            assert_sum(parts, totals[column], covenant.rounding)
    for result, sheet in zip(standings, book.worksheets[-1 - len(standings) : -1], strict=True):
        assert_account(reading.text_account(result), result)
        assert_account(reading.page_account(page, result.unit), result)
        assert_account(reading.word_account(standings, result.unit), result)
        assert_account(reading.worksheet_account(sheet), result)
        rows = statement_rows(result.ledger, "en", has_headings=False)
        assert_sentences("\n".join(sentence for row in rows for sentence in row.sentences))


@pytest.mark.slow
@pytest.mark.parametrize("complete", [True, False])
def test_printed_numbers_add_up(complete):
    @seed(31)
    @settings(
        max_examples=EXAMPLES,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(bloc_years(complete=complete))
    def check(year):
        assert_everything_adds_up(cr.score(year.load()))

    check()


@pytest.mark.slow
@pytest.mark.parametrize("folder", ["khoi-1/2017-illustration", "tinh/2018-illustration"])
def test_caps_and_scaling_of_the_demos_add_up(folder, pytestconfig):
    assert_everything_adds_up(cr.score(cr.load(pytestconfig.rootpath / "specs/kien-giang" / folder)))


@pytest.mark.bulk
@pytest.mark.parametrize(("figure", "shown"), [(8, ["7.00", "7.00"]), (None, ["3.00", "4.00", "7.00"])])
def test_a_period_in_which_the_content_is_stated_counts_for_criteria_that_it_confirms(figure, shown):
    """With the figure the criterion has (8 + 6) / 2. Without it, it has 6 / 2, and the stated points add 8 / 2."""
    criterion = {"id": "1.1", "title": "Work", "points": 10, "graded": 1}
    covenant = {
        "covenant": "k", "edition": "1", "title": "K", "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "periods": [{"id": name, "title": name.upper(), "weight": 1} for name in ("h1", "h2")],
        "contents": [{"id": "1", "title": "All", "points": 10, "criteria": [criterion]}],
    }  # fmt: skip
    row = {"unit": "a", "1.1@h1": figure, "points:1@h1": 8, "1.1@h2": 6}
    standings = cr.score(cr.load(covenant, reports=[row]))
    assert_everything_adds_up(standings)
    rows = reading.worksheets(cr.render(standings, "xlsx", language="en"))["Content 1"]
    assert [row[3] for row in rows[1:]] == shown
