"""The annex of a report has columns for the target, the result and their comparison."""

from io import BytesIO

import docx
import pytest
from docx.enum.text import WD_ALIGN_PARAGRAPH
from tests.office.docx.provinces import bloc

import covenant_rules as cr

pytestmark = pytest.mark.slow
UNITS = {
    "An": {"jobs": 1100, "done": 26, "due": 27},
    "Binh": {"jobs": 700, "done": 1, "due": 2, "faults": 26, "cover": None},
}


def annex(standings, **more):
    """Return the rows of each table in the report, by its caption."""
    papers = cr.papers(standings, language="en", warnings=[], **more)
    (name,) = (name for name in papers if name.startswith("bao-cao"))
    return {table.cell(0, 0).text: table.rows[1:] for table in docx.Document(BytesIO(papers[name])).tables}


def texts(rows):
    return [[" ".join(cell.text.split()) for cell in row.cells] for row in rows]


def alignments(row):
    return "".join("r" if cell.paragraphs[0].alignment == WD_ALIGN_PARAGRAPH.RIGHT else "l" for cell in row.cells)


@pytest.fixture(scope="module")
def december():
    return annex(bloc("north", UNITS))


def test_an_amount_stands_in_per_cent_of_its_target(december):
    assert texts(december["1. Work"]) == [
        ["Unit", "Target", "Jobs", "Against target", "Points"],
        ["An", "1,000", "1,100", "110 %", "10"],
        ["Binh", "1,000", "700", "70 %", "0"],
    ]


def test_a_rate_has_its_counts_and_its_difference(december):
    assert texts(december["2. Answers"])[1:] == [
        ["An", "26", "27", "60 %", "96.3 %", "+36.3", "10"],
        ["Binh", "1", "2", "60 %", "50 %", "−10", "0"],
    ]


def test_a_ceiling_is_marked_and_has_its_difference(december):
    assert texts(december["3. Order"])[1:] == [["An", "≤ 20", "14", "−6", "10"], ["Binh", "≤ 20", "26", "+6", "0"]]


def test_numbers_are_aligned_right_and_a_sentence_left(december):
    _, reported, blank = december["5. Insurance"]

    assert blank.cells[1].text.startswith("Not reported (")
    assert (alignments(reported), alignments(blank)) == ("lrrrr", "llllr")


def test_a_target_of_zero_has_no_per_cent():
    assert texts(annex(bloc("north", UNITS, plan=0))["1. Work"])[1] == ["An", "0", "1,100", "+1,100", "10"]


def test_last_year_follows_in_a_row_which_a_new_unit_lacks():
    previous = bloc("north", {"An": {"jobs": 880}}, terms={"edition": "2025"})

    rows = texts(annex(bloc("north", UNITS), previous=previous)["1. Work"])

    assert [row[3] for row in rows[1:]] == ["110 %", "Up 220 (25 %) on last year (880)", "70 %"]


@pytest.mark.parametrize(("income", "points"), [(None, []), (60, ["10"])])
def test_a_yearly_ceiling_has_points_in_june_only_if_june_is_ranked(income, points):
    tables = annex(bloc("north", {"An": {"income": income}}, stage="half_year"))

    assert texts(tables["3. Order"])[1] == ["An", "≤ 20", "14", "−6", *points]
    assert texts(tables["5. Insurance"])[1][-1] == "10"


def test_the_own_targets_of_a_unit_have_the_same_columns():
    review = bloc("north", {"An": UNITS["An"] | {"cover": None}}, stage="half_year", in_slots=True)

    assert texts(annex(review)["An"])[1:5] == [
        ["1. Work", "1,000", "1,100", "110 %", "10"],
        ["2. Answers", "60 %", "96.3 % (26/27)", "+36.3", "10"],
        ["3. Order", "≤ 20", "14", "−6", "—"],
        ["4. Living", "50", "60 million VND", "120 %", "10"],
    ]


def test_a_figure_for_information_has_neither_target_nor_points():
    criteria = [
        {"id": "1", "title": "Work", "points": 0, "indicator": {"figure": "jobs", "better": "higher"}},
        {"id": "2", "title": "Insurance", "points": 10, "rule": "core.percentage", "from": {"value": "cover"}},
    ]
    contents = [{"id": "all", "title": "All", "points": 10, "criteria": criteria}]

    tables = annex(bloc("north", {"An": {}, "Binh": {"jobs": None}}, terms={"contents": contents}))

    assert texts(tables["1. Work"]) == [["Unit", "Jobs"], ["An", "500"], ["Binh", "Not reported"]]


@pytest.mark.parametrize(("figure", "blank"), [("Work (days)", "Not reported"), ("Jobs", "Jobs: not reported")])
def test_a_blank_names_its_figure_only_if_its_row_does_not(figure, blank):
    tables = annex(bloc("north", {"An": {"jobs": None}}, in_slots=True, titles={"jobs": figure}))

    assert texts(tables["An"])[1][1].startswith(blank)


@pytest.mark.parametrize("name", ["An", "Department of Agriculture and Environment"])
def test_one_number_leaves_the_room_to_the_names(name):
    covenant = cr.covenant_of("North", [cr.Criterion("1", "Plan", 10, rule="core.percentage")])
    units = {"covenant": covenant.covenant, "units": [{"unit": "a", "title": name}]}
    standings = cr.score(cr.load(covenant, registrations=units, reports=[{"unit": "a", "1": 90}]))

    unit, figure, _ = annex(standings)["1. Plan"][1].cells

    assert unit.width.mm > 2 * len(name)
    assert figure.width.mm <= 165 / 3
