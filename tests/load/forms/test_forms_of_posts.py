"""A person's form asks only for what counts for the post of each period, and forms with all rows are still read."""

from pathlib import Path

import pytest
from tests.load.forms import person

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.xlsx.form import form as blank_form

POSTS = {"clerk": ["work"], "leader": ["team"]}
HALVES = [m.Period("h1", "H1"), m.Period("h2", "H2")]
PEOPLE = [
    m.Registration("an", "An", post="clerk"),
    m.Registration("binh", "Binh", post={"h1": "clerk", "h2": "leader"}),
]
OWN_KEYS = {
    "an": ["conduct@h1", "conduct@h2", "work@h1", "work@h2"],
    "binh": ["conduct@h1", "conduct@h2", "work@h1", "team@h2"],
}
# Written by 0.24.0 for `staff("drop")`: with the rows of both posts, and 170 points for the content.
WITH_ALL_ROWS = Path(__file__).with_name("form-with-all-posts.xlsx")


def mark(name, points, treatment=None):
    return m.Criterion(name, name.title(), points, graded=1, not_applicable=treatment)


def staff(treatment=None, **parts):
    criteria = [mark("conduct", 30), mark("work", 70, treatment), mark("team", 70, treatment)]
    return cr.load(cr.covenant_of("Staff", criteria, posts=POSTS, periods=HALVES), registrations=PEOPLE, **parts)


def keys(bloc, unit, kind=None):
    return [row.key for page in cr.questions(bloc, unit) for row in page.rows if kind in (None, row.kind)]


def filled(form, unit):
    """Return *form* with 20 for each figure that counts for *unit*."""
    book = person.opened(form)
    for key in OWN_KEYS[unit]:
        person.cell(book, key, unit=unit).value = 20
    return person.saved(book)


@pytest.mark.parametrize("treatment", [None, "drop"])
@pytest.mark.parametrize("unit", OWN_KEYS)
def test_the_questions_and_the_workbook_follow_the_post_of_each_period(unit, treatment):
    bloc = staff(treatment)
    form = blank_form(bloc, unit=unit)
    of_other_posts = {"an": ("team",), "binh": ("team@h1", "work@h2")}[unit]

    assert keys(bloc, unit, "measure") == OWN_KEYS[unit]
    assert not [key for _, _, _, key in person.rows(person.opened(form)) if any(each in key for each in of_other_posts)]
    assert cr.score(staff(treatment, reports=filled(form, unit)))[unit].total == 40


def test_a_form_with_the_rows_of_all_posts_is_still_read():
    form = filled(filled(WITH_ALL_ROWS.read_bytes(), "an"), "binh")

    bloc = staff("drop", reports=form)

    assert [result.total for result in cr.score(bloc)] == [40, 40]
    assert bloc.warnings == ()


def test_a_prefilled_figure_of_another_post_keeps_a_row_and_is_read_again():
    bloc = staff(reports=[{"unit": "an", "period": "h1", "team": 5}])

    again = staff(reports=filled(blank_form(bloc, unit="an", prefill="final"), "an"))

    assert again.reports[0].values["team@h1"] == 5
    assert cr.score(again)["an"].total == 40


def test_a_form_from_before_a_promotion_lacks_only_the_new_posts_periods():
    bloc = staff()
    covenant = m.read(m.Covenant, bloc)
    promoted = [m.Registration("an", "An", post={"h1": "clerk", "h2": "leader"})]

    (error,) = cr.check(covenant, registrations=promoted, reports=filled(blank_form(bloc, unit="an"), "an"))

    assert "Team, H2" in error.message("en")
    assert "Team, H1" not in error.message("en")


def test_only_a_stated_treatment_lets_a_person_claim_an_exemption():
    claim = [{"unit": "an", "not_applicable:work": "yes", "note": "No tasks"}]

    assert keys(staff(), "an", "not_applicable") == []
    assert keys(staff("drop"), "an", "not_applicable") == ["not_applicable:work"]
    with pytest.raises(cr.SpecError, match="E518"):
        staff(reports=claim)
    with pytest.raises(cr.CovenantError, match="E518"):
        cr.score(staff(), {key: [value] for key, value in claim[0].items()})


def test_another_posts_content_has_no_page_and_its_list_of_tasks_no_rows():
    settings = {"with_": {"target": 100}, "from_": {"actual": "jobs.quality"}}
    work = m.Criterion("work", "Work", 70, rule="core.achievement", **settings)
    contents = [m.Content("1", "Tasks", 70, [work]), m.Content("2", "Leading", 70, [mark("team", 70)])]
    tasks = {"jobs": m.TaskList("Tasks", each_fault=25, none_assigned=0)}
    covenant = cr.covenant_of("Staff", contents, posts={"clerk": ["1"], "leader": ["2"]}, periods=HALVES, tasks=tasks)
    bloc = cr.load(covenant, registrations=PEOPLE)

    sheet = person.opened(blank_form(bloc, unit="binh", language="en"))["Tasks"]

    assert [page.content and page.content.id for page in cr.questions(bloc, "an")] == ["1", None]
    assert {row[1] for row in sheet.iter_rows(min_row=3, values_only=True)} == {"H1"}


def test_the_content_of_bare_criteria_has_the_points_of_one_post():
    assert [content.points for content in staff().covenant.contents] == [100]
