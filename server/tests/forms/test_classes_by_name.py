"""A class is known by its name, and a decided one is named wherever the rules give another."""

import pytest

from ..commune_year import WORK, Communes, seeds

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
EMPTY = {"name": "", "least": "", "percent": "", "floor": "", "clean": None}
A = {"name": "A", "least": 90, "percent": 50}
B = {"name": "B", "least": 70, "floor": 10}
C = {"name": "C"}
TOP = {"name": "A+", "least": 97}


def rows(classes, prefix="", empty=EMPTY):
    """Return the fields of a table in which these classes stand in this order."""
    padded = [*classes, *[{}] * (5 - len(classes))]
    return {f"{prefix}{name}-{place}": text for place, row in enumerate(padded) for name, text in (empty | row).items()}


def policy(year):
    return year.now().rules.policy()


def test_the_same_classes_in_any_rows_give_the_same_policy(pytestconfig):
    year = Communes({WORK: 100}, "a", "q1")
    empty = EMPTY | dict.fromkeys(("most", "below", "fewest", "from"), "")
    of_year = [{"name": "Tốt", "least": 80, "most": 0, "below": 1}, {"name": "Khá", "least": 60}, {"name": "Đạt"}]
    year.change("classes", rows([A, B, C], "period-") | rows(of_year, empty=empty))
    written = policy(year)
    for random in seeds(pytestconfig):
        for _save in range(2):
            typed = rows(random.sample([A, B, C, {}, {}], 5), "period-")
            typed |= rows(random.sample([*of_year, {}, {}], 5), empty=empty)
            # The choices of the page name the stored classes, the best first.
            year.change("classes", typed)
            assert policy(year) == written


def test_a_new_class_on_top_keeps_the_condition_of_the_year():
    year = Communes({WORK: 100}, "a", "q1")
    of_year = rows([{"name": "Tốt", "least": 70}, {"name": "Đạt"}]) | {"most-0": 0, "below-0": 1}
    year.change("classes", rows([A, B, C], "period-") | of_year)
    year.change("classes", rows([TOP, A, B, C], "period-"))
    titles = {entry["id"]: entry["title"] for entry in policy(year)["periods"][0]["classes"]}
    (condition,) = policy(year)["classes"][0]["when"]
    assert list(titles.values()) == ["A+", "A", "B", "C"]
    assert titles[condition["periods"]["class"].removeprefix("< ")] == "B"


def with_totals(*totals):
    year = Communes({WORK: 100}, "abcd"[: len(totals)])
    year.change("classes", rows([A, B, C]))
    for unit, total in zip(year.units, totals, strict=True):
        year.fill(unit, {"1": total})
    return year


def test_a_decision_follows_its_class_down_a_row_and_through_a_new_name():
    year = with_totals(69)
    year.decide("xa-a", "B")
    year.change("classes", rows([TOP, A, B, C]))
    assert year.classes() == {"xa-a": "B"}
    year.change("classes", {"name-2": "Khá"})
    assert year.classes() == {"xa-a": "Khá"}


def test_one_name_in_two_rows_is_refused():
    year = with_totals(69)
    before = policy(year)
    page = year.head.submit("setup/classes", rows([A, B, {"name": "A", "least": 50}, C]))
    assert page.url.endswith("/classes")
    assert policy(year) == before


def test_a_decision_that_outlives_its_tie_takes_a_second_press():
    year = with_totals(92, 92)
    year.decide("xa-a", "A")
    year.decide("xa-b", "B")
    year.approve()
    assert "/results/" in year.head.submit("", having="publish").url

    year.fill("xa-b", {"1": 99})
    year.approve()
    page = year.head.submit("", having="publish")
    assert [line.text for line in page.main.get_element_by_id("replaced-classes")] == [
        "Xã A được xếp loại “A” theo quyết định, còn theo quy định là “B”.",
        "Xã B được xếp loại “B” theo quyết định, còn theo quy định là “A”.",
    ]
    assert "/results/" in year.head.submit(page, having="publish").url
