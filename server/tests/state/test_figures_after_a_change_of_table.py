"""The server refuses and prints what the library does, where 30 + 70 becomes 40 + 60 in July."""

from datetime import date

import covenant_rules as cr
import pytest
import yaml
from covenant_rules import model as m
from django.test import Client

from covenant_rules_server.models import Round
from covenant_rules_server.services import years
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.services.rounds import add_rounds
from covenant_rules_server.state.refusals import what_to_mend
from covenant_rules_server.state.rules import load_rules

from ..monthly import Office
from ..people import account

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("database")]

OLD, NEW = m.Dates(last=date(2025, 6, 30)), m.Dates(first=date(2025, 7, 1))
FIGURES = {"q1": {"conduct": 28, "work": 64}, "q3": {"manner": 36, "tasks": 54}}
FIGURES |= {"q2": FIGURES["q1"], "q4": FIGURES["q3"]}


def mark(name, title, points, days):
    return m.Criterion(name, title, points, graded=1, valid=days)


COVENANT = cr.covenant_of(
    "Công chức",
    [
        m.Content("1", "Chung", 40, [mark("conduct", "Ý thức", 30, OLD), mark("manner", "Tác phong", 40, NEW)]),
        m.Content("2", "Kết quả", 70, [mark("work", "Công việc", 70, OLD), mark("tasks", "Nhiệm vụ", 60, NEW)]),
    ],
    periods=m.periods_of(2025, "quarter"),
    when_missing="zero",
)


@pytest.fixture
def head():
    """Return a function that gives the head's browser at a period's round, once all figures are entered."""
    rules = load_rules(cr.definition(cr.load(COVENANT, registrations=[m.Registration("an", "An")])), {})
    year = years.open_year(Actor(), Draft(rules, []))
    add_rounds(year, rules, [Round.Kind.PERIOD])
    user = account("head", (year, "head", ""), (year, "appraiser", ""))

    def at(period=""):
        return user.at(year.rounds.get(period=period))

    for period, figures in FIGURES.items():
        at(period).fill("an", {f"{name}@{period}": str(value) for name, value in figures.items()}, "theo sổ")
    return at


def test_the_form_shows_points_beside_the_standard_of_their_time(head):
    year, first_quarter = (head(period).get("units/an").text for period in ("", "q1"))

    assert "Công việc 32 / 35" in year
    assert "Chung 32 / 35" in year
    assert "Chung 28 / 30" in first_quarter


def test_a_number_for_the_year_with_two_readings_is_not_saved(head):
    refused = head().fill("an", {"agreed:work": "34"}, "hội nghị").text
    assert "chỉ được tính trong một số kỳ" in refused
    assert "Công việc 32 / 35" in refused

    assert "thống nhất 34 / 35" in head().fill("an", {"agreed:work": "68"}, "hội nghị").text


def test_figures_from_before_the_change_hold_up_their_quarter_until_the_new_ones_come():
    office = Office(["an"], rhythm="q")
    office.fill("q3", {"an": 94})
    _, fields = office.head.get("setup/texts").form()
    covenant = yaml.safe_load(fields["covenant"]) | {"when_missing": "zero"}
    criteria = covenant["contents"][0]["criteria"]
    criteria[-1]["valid"] = {"to": OLD.last}
    criteria.append({"id": "3", "title": "Kết quả", "points": 70, "graded": 1, "valid": {"from": NEW.first}})

    office.head.change("setup/texts", {"covenant": yaml.safe_dump(covenant, allow_unicode=True)})

    (notice,) = what_to_mend(office.snapshot("q3"))
    assert "“Nhiệm vụ, Quý III”" in notice
    assert "“Kết quả, Quý III”" in notice
    office.fill("q3", {"an": 90}, keys=("1", "3"))
    assert not what_to_mend(office.snapshot("q3"))
    assert office.today("q3") == {"an": (90, None)}


@pytest.mark.parametrize(
    ("row", "code"), [({"agreed:work": 34, "note": "hội nghị"}, "E583"), ({"work@q3": 64, "tasks@q3": None}, "E584")]
)
def test_the_interface_for_programs_refuses_them_too(row, code):
    figures = {f"{name}@{period}": value for period, own in FIGURES.items() for name, value in own.items()}
    body = {"covenant_object": cr.definition(cr.load(COVENANT))["covenant"], "rows": [{"unit": "an"} | figures | row]}

    answer = Client().post("/api/v1/score", body, content_type="application/json")

    assert [problem["code"] for problem in answer.json()] == [code]
