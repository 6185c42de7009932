"""Papers tell what was measured and what was decided, where points were stated or agreed."""

import re
from io import BytesIO

import docx
import openpyxl
import pytest
from tests.office.docx.provinces import prose, report

import covenant_rules as cr
from covenant_rules import model as m

pytestmark = pytest.mark.slow
REVENUE = {"An": 9645, "Binh": 7310, "Cam": 12480}
WITH_AN = "3 units together: 29,435"
WITHOUT_AN = "2 units together: 19,790"
HALVES = [m.Period("h1", "Spring", 1), m.Period("h2", "Autumn", 1)]
MEASURES = {
    "revenue": m.Measure("Revenue", "count", low=0, high=10**6),
    "ideas": m.Measure("Ideas", "count", low=0, high=9),
    "mark": m.Measure("Neatness", "points", low=0, high=60),
}
FOR_ALL = {"id": "praise", "title": "Praise", "when": [{"points": ">= 1"}], "quota": {"at_most": "none"}}


def revenue(**terms):
    rule = {"target": 10_000, "below": "proportion"}
    return m.Criterion("1", "Revenue", 60, indicator=m.Indicator("revenue", "higher"), with_=rule, **terms)


def cluster(of_an, *, first=None, usual=None, periods=(), period=None):
    """Return three communes that report their revenue and get a mark. The rows *of_an* replace An's own."""
    contents = [
        m.Content("I", "Economy", 60, [first or revenue()]),
        m.Content("II", "Emulation", 40, [m.Criterion("2", "Activity", 40, graded=1)]),
    ]
    covenant = cr.covenant_of("Cluster", contents, measures=MEASURES, periods=periods)
    endings = [f"@{half.id}" for half in periods] or [""]
    rows = []
    for unit, amount in REVENUE.items():
        figures = {"revenue": amount, "2": 24} | (usual or {})
        own = {key + ending: value for key, value in figures.items() for ending in endings}
        if unit == "An":
            own |= of_an
        rows += [
            {"unit": unit, "measure": key, "value": value, "note": "Meeting" if ":" in key else ""}
            for key, value in own.items()
            if value is not None
        ]
    awards = {"covenant": covenant.covenant, "compare": "rounded", "awards": [FOR_ALL]}
    return cr.score(cr.load(covenant, reports=rows, awards=awards), period=period)


def paper(standings, name, language="en"):
    return cr.papers(standings, language=language, warnings=[])[name]


def annex(standings):
    """Return the rows of the report's tables, each as the texts of its cells."""
    tables = docx.Document(BytesIO(paper(standings, "bao-cao-tong-ket.docx"))).tables
    return [[cell.text for cell in row.cells] for table in tables for row in table.rows]


@pytest.mark.parametrize(
    ("of_an", "terms", "expected"),
    [
        ({"agreed:1": 53}, {}, WITH_AN),
        ({"points:1": "57.87"}, {}, WITH_AN),  # 60 × 9,645 / 10,000
        ({"agreed:1": 0, "revenue": 0}, {}, "3 units together: 19,790"),
        ({"agreed:1": 0}, {}, WITHOUT_AN),
        ({"agreed:1": 53, "revenue": None}, {}, WITHOUT_AN),
        ({"agreed:I": 53}, {}, WITHOUT_AN),
        ({"agreed:1": 53, "invalid:revenue": "yes"}, {"when_invalid": "zero"}, WITHOUT_AN),
    ],
)
def test_a_sum_keeps_a_figure_unless_it_was_refused(of_an, terms, expected):
    assert expected in report(cluster(of_an, first=revenue(**terms)), warnings=[])


def with_line(line):
    award = {
        "award": "core.target_ratio",
        "with": {"target": 10_000, "better": "higher"},
        "from": {"actual": "revenue"},
    }
    return m.read(m.Criterion, {"id": "1", "title": "Revenue", "points": 60, "lines": [award, line]})


def test_a_figure_counts_although_another_of_its_criterion_is_blank():
    bonus = {"id": "ideas", "bonus": "core.per_case", "with": {"each": 1}, "from": {"count": "ideas"}}
    standings = cluster({"agreed:1": 53, "ideas": None}, first=with_line(bonus), usual={"ideas": 1})

    assert WITH_AN in report(standings, warnings=[])


def test_an_overruled_mark_is_not_told_beside_the_figure():
    penalty = {"id": "neat", "penalty": "core.graded", "with": {"step": 1}, "from": {"given": "mark"}}
    standings = cluster({"agreed:1": 53, "mark": 17}, first=with_line(penalty), usual={"mark": 2})

    of_an = " ".join(cell for row in annex(standings) if row[0] == "An" for cell in row)

    assert "9,645" in of_an
    assert "17" not in of_an


def test_the_annex_marks_entered_points():
    rows = annex(cluster({"agreed:1": 53}))

    assert [row[:3] + row[-1:] for row in rows if row[0] == "An"][-2] == ["An", "10,000", "9,645", "53*"]
    assert [row[-1] for row in rows if row[0] == "Cam"][-2:] == ["60", "24"]
    (caption,) = (row[0] for row in rows if "\n*" in row[0])
    assert caption.endswith("agreed by a meeting or stated in the report, not derived from evidence: criterion 1")


@pytest.mark.parametrize(("agreed", "is_cited"), [(30, False), (60, True)])
def test_the_proposal_cites_a_figure_only_if_its_entered_points_reach_the_standard(agreed, is_cited):
    proposal = prose(paper(cluster({"revenue": 19_350, "agreed:1": agreed}), "to-trinh.docx"))

    assert "12,480" in proposal
    assert ("19,350" in proposal) == is_cited


def test_a_lead_by_entered_points_is_told_in_points():
    standings = cluster({"revenue": 7000, "agreed:1": 60}, usual={"revenue": 9000})

    assert "An (60 points)" in report(standings, warnings=[])


def agreed_notes(standings, language="en"):
    lines = prose(paper(standings, "bien-ban.docx", language)).splitlines()
    return [line for line in lines if "meeting for" in line or "thống nhất cho" in line]


def test_the_minutes_list_agreed_points_in_the_order_of_the_covenant():
    standings = cluster({"agreed:II": "30.5", "agreed:1": 53})

    assert agreed_notes(standings) == ["Points agreed by a meeting for An: criterion 1: 53; content II: 30.5"]
    assert agreed_notes(standings, "vi") == ["Điểm do cuộc họp thống nhất cho An: tiêu chí 1: 53; nội dung II: 30,5"]
    assert agreed_notes(cluster({"points:1": 53, "revenue": None})) == []


def test_the_minutes_name_a_period_by_its_title_and_only_if_it_is_scored():
    agreed = {"agreed:1@h2": 50, "agreed:1@h1": 53}
    start = "Points agreed by a meeting for An: criterion 1"

    assert agreed_notes(cluster(agreed, periods=HALVES)) == [f"{start} (Spring): 53; criterion 1 (Autumn): 50"]
    assert agreed_notes(cluster(agreed, periods=HALVES, period="h2")) == [f"{start} (Autumn): 50"]


@pytest.mark.parametrize(("row", "start"), [("agreed:1", "* points agreed by"), ("points:1", "* points stated in")])
def test_the_footnote_speaks_of_a_meeting_only_where_points_were_agreed(row, start):
    standings = cluster({row: 53, "revenue": None})
    workbook = openpyxl.load_workbook(BytesIO(paper(standings, "xep-hang.xlsx")))
    texts = [str(value) for sheet in workbook for values in sheet.values for value in values]
    texts += prose(paper(standings, "bien-ban.docx")).splitlines()

    footnotes = [text for text in texts if text.startswith("* points")]

    assert len(footnotes) == 3  # under the ranking, the content's worksheet and the minutes' table
    assert all(footnote.startswith(start) for footnote in footnotes)


def fined(waivers, *, units=("An", "Binh", "Cam"), periods=(), period=None, **more):
    """Return units that all have three ideas, each of which costs 2 points. Any revenue would be a veto."""
    lines = [
        m.Line(award="core.full"),
        m.Line(id="fine", penalty="core.per_case", with_={"each": 2}, from_={"count": "ideas"}),
        m.Line(id="bar", veto="core.if_any", with_={"lose": 1}, from_={"count": "revenue"}),
    ]
    covenant = cr.covenant_of(
        "Cluster", [m.Criterion("1", "Meetings", 10, lines=lines)], measures=MEASURES, periods=periods
    )
    endings = [f"@{half.id}" for half in periods] or [""]
    rows = [
        {"unit": unit, "measure": key + ending, "value": value}
        for unit in units
        for key, value in (("ideas", 3), ("revenue", 0))
        for ending in endings
    ]
    rows += [{"unit": unit, "measure": f"waiver:{key}", "value": "Head", "note": "Flood"} for unit, key in waivers]
    return cr.score(cr.load(covenant, reports=rows, **more), period=period)


def waivers_told(standings):
    """Return the sentences on waivers in the report's text, and in the captions of its annex."""
    document = docx.Document(BytesIO(paper(standings, "bao-cao-tong-ket.docx")))
    text = "\n".join(paragraph.text for paragraph in document.paragraphs)
    captions = "\n".join(table.cell(0, 0).text for table in document.tables)
    return [re.findall(r"A \w+ is waived for: [^.]*", part) for part in (text, captions)]


@pytest.mark.parametrize(
    ("waivers", "terms", "expected"),
    [
        ([], {}, []),
        ([("Binh", "fine")], {}, ["A penalty is waived for: Binh"]),
        ([("An", "bar"), ("Cam", "fine")], {}, ["A penalty is waived for: Cam", "A veto is waived for: An"]),
        ([("An", "fine"), ("Cam", "fine@h2")], {"periods": HALVES}, ["A penalty is waived for: An; Cam (Autumn)"]),
    ],
)
def test_the_report_names_waivers_in_its_text_and_its_annex(waivers, terms, expected):
    assert waivers_told(fined(waivers, **terms)) == [expected, expected]


@pytest.mark.parametrize(("period", "is_named"), [("h1", False), ("h2", True)])
def test_the_report_of_a_period_names_only_its_own_waivers(period, is_named):
    text = report(fined([("Cam", "fine@h2")], periods=HALVES, period=period))
    assert ("A penalty is waived for: Cam" in text) == is_named


def test_waivers_that_are_too_many_to_name_are_counted():
    units = [f"U{number}" for number in range(20)]
    in_text, _ = waivers_told(fined([(unit, "fine") for unit in units[:16]], units=units))
    assert in_text == ["A penalty is waived for: 16 units"]


def test_a_unit_with_figures_is_not_said_to_have_reported_only_points():
    text = report(cluster({"agreed:I": 53}))
    assert "Units with points entered for the whole content (1) are not counted." in text
