"""The server decides on an exempt unit, and asks for deciding figures, as the library does."""

import pytest

from covenant_rules_server.models import Round
from covenant_rules_server.services import years
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.services.rounds import add_rounds
from covenant_rules_server.state import gaps, results
from covenant_rules_server.state.rules import load_rules
from covenant_rules_server.state.snapshots import Snapshot

from ..people import account
from ..sample_years import covenant


def open_year(definition, policy, kinds=()):
    registrations = {"covenant": "thu", "units": [{"unit": "a", "title": "Tên-Anh"}]}
    rules = load_rules({"covenant": definition, "registrations": registrations, "awards": policy}, {})
    year = years.open_year(Actor(), Draft(rules, []))
    add_rounds(year, rules, list(kinds))
    return year, account(f"a{year.pk}", (year, "unit", "a"))


def definition():
    """1.1 gives 60 x `rate` %, and the rest makes up for it; 2.1 gives 40 while nobody fails."""
    terms = covenant("staff")
    terms["contents"][0]["criteria"][0]["not_applicable"] = "rescale_sheet"
    return terms


def policy(condition):
    classes = [
        {"id": "tot", "title": "Tốt", "points": ">= 70", "floors": {"contents": 85}, "otherwise": "next"},
        {"id": "dat", "title": "Đạt", "points": "< 70"},
    ]
    vetoes = [{"id": "yeu", "title": "Yếu", "when": [condition]}]
    return {"covenant": "thu", "compare": "rounded", "classes": classes, "vetoes": vetoes, "vetoed": "dat"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "marks", [{"not_applicable:1.1": "có"}, {"not_applicable:1.1@t2": "có", "rate@t1": "90"}], ids=["year", "period"]
)
def test_an_exempt_unit_keeps_its_class(database, marks):
    year, clerk = open_year(definition(), policy({"points": {"of": "1.1", "is": "< 30"}}))
    clerk.at(year.final_round()).fill("a", {"failing@t1": "0", "failing@t2": "0", **marks}, "không có hồ sơ")

    assert results.classes(Snapshot.of(year.final_round()))["a"].vi == "Tốt"


@pytest.mark.slow
def test_a_figure_that_gives_no_points_is_due_only_at_the_end_of_the_year(database):
    terms = definition()
    del terms["periods"]
    terms["measures"]["ideas"] = {"title": "Số sáng kiến", "unit": "count", "low": 0, "high": 9}
    year, _clerk = open_year(terms, policy({"measure": {"of": "ideas", "is": 0}}), [Round.Kind.MIDYEAR])

    assert gaps.missing_keys(Snapshot.of(year.rounds.get(kind="midyear")), "a") == {"rate", "failing"}
    assert gaps.missing_keys(Snapshot.of(year.final_round()), "a") == {"rate", "failing", "ideas"}
