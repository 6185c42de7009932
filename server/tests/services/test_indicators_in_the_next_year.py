"""Units keep their indicators from year to year, and six months are compared with six."""

import re

import pytest

from covenant_rules_server.models import Round
from covenant_rules_server.services.rounds import add_rounds
from covenant_rules_server.state.snapshots import Snapshot

from ..slot_years import next_year, register, set_rule, year_with_slots

pytestmark = pytest.mark.slow


# Each step has this year's figure, last year's where the form asks for it, and the points out of 8.
# The target is 10 in the first year and 20 in the second; a miss earns its share.
@pytest.mark.parametrize(
    ("use", "figure", "steps"),
    [
        (
            "police.fewer_offences",
            "police.offences",
            [(95, 100, "4"), (180, 200, "8"), (114, 95, "0"), (153, None, "6")],
        ),
        (
            "communes.fewer_poor_households",
            "communes.households_poor",
            [(95, 100, "4"), (90, 100, "8"), (85, 90, "2"), (75, None, "6")],
        ),
        (
            "districts.poverty_reduction",
            "districts.poverty_rate",
            [(45, 50, "4"), (40, 50, "8"), (35, 40, "2"), (25, None, "6")],
        ),
        ("courts.protests", "courts.protests", [(5, None, "4"), (10, None, "8"), (5, None, "2"), (15, None, "6")]),
    ],
)
def test_an_indicator_of_each_kind_of_link_goes_through_two_years(database, use, figure, steps):
    head, clerk, end = year_with_slots()
    add_rounds(end.year, Snapshot.of(end).rules, [Round.Kind.MIDYEAR])
    set_rule(head)

    def report(year, steps):
        for kind, (now, before, points) in zip((Round.Kind.MIDYEAR, Round.Kind.FINAL), steps, strict=True):
            values = {figure: str(now)} | ({f"{figure}_before": str(before)} if before else {})
            page = clerk.at(year.rounds.get(kind=kind)).fill("a", values)
            assert re.search(rf" {points} / 8", page.text)
            assert (f'name="value:{figure}_before"' in page.content.decode()) == bool(before)
            assert ("cùng kỳ năm trước" in page.text) == (kind == Round.Kind.MIDYEAR and "police" in use)

    register(head, clerk, use=use, target="10")
    report(end.year, steps[:2])
    head, clerk, year = next_year(head, clerk, end)
    register(head, clerk, target="20")
    report(year, steps[2:])


@pytest.mark.parametrize("has_rule", [True, False])
def test_an_own_indicator_needs_only_its_new_number(database, has_rule):
    head, clerk, end = year_with_slots()
    register(head, clerk, title="Tuần tra", way="higher", target="200", bonus="1")
    if has_rule:
        set_rule(head)
    head, clerk, year = next_year(head, clerk, end)
    assert "value:target:" not in clerk.get("units/a").content.decode()

    register(head, clerk, target="100")

    assert "Tuần tra 11 / 8" in clerk.at(year.final_round()).fill("a", {"ket-qua-2.1": "103"}).text


def test_a_unit_may_give_up_a_linked_indicator(database):
    head, clerk, end = year_with_slots()
    set_rule(head)
    register(head, clerk, use="police.fewer_offences", target="5")
    clerk.at(end).fill("a", {"police.offences": "90", "police.offences_before": "100"})
    head, clerk, year = next_year(head, clerk, end)

    register(head, clerk, use="courts.protests", target="4")

    assert " 6 / 8" in clerk.at(year.final_round()).fill("a", {"courts.protests": "3"}).text


def test_a_locked_form_prints_a_value_once(database):
    head, clerk, _ = year_with_slots()

    register(head, clerk, title="Tuần tra", way="higher", target="200", bonus="0,73")

    assert len(re.findall("0[.,]73", clerk.get("units/a").text)) == 1


def test_a_unit_without_last_year_is_named_by_its_title(database):
    head, clerk, end = year_with_slots()
    set_rule(head)
    register(head, clerk, use="police.fewer_offences", target="5")
    clerk.at(end).fill("a", {"police.offences": "90", "police.offences_before": "100"})
    head, _, year = next_year(head, clerk, end)
    head.change("setup/units", {"names": "Huyện Giồng Riềng"})
    head.fill("huyen-giong-rieng", {"slot:2.1:use": "police.fewer_offences", "slot:2.1:target": "5"}, "đăng ký")
    head.approve("huyen-giong-rieng")

    text = head.at(year.final_round()).get("setup").text

    assert "cho: “Huyện Giồng Riềng”" in text
    assert "last-year" not in text
