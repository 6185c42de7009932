"""Under Decree 335, the next steps ask for each leader's staff and for the head, and nothing is published without."""

import re
from fractions import Fraction

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Publication, Sheet
from covenant_rules_server.state.publications import age_of
from covenant_rules_server.state.snapshots import Snapshot

from ..decree import month_of_work, open_agency
from ..followers import advice
from ..meeting import add_row
from ..pages import text_of
from ..people import Bloc

pytestmark = pytest.mark.slow

PEOPLE = ("lan", "minh", "an", "binh")
# Bình's 30 + 7 points halve one of the leader's six parts of 70 (Articles 15.3 a and 16.2).
WITH_FAILING_STAFF = round(30 + Fraction(5 * 70 + 35, 6), 2)


def report(head, agency, month, **typed):
    """Enter and approve a month in which all do their ten tasks, but for Bình in December."""
    head.at(agency.year.rounds.get(period=f"t{month}"))
    for person in PEOPLE:
        fields = month_of_work(month, 1 if (person, month) == ("binh", 12) else 10)
        if person in ("lan", "minh"):
            for name, value in {"organised": "có", "united": "có", **typed}.items():
                fields |= {f"value:{name}@t{month}": value, f"note:{name}@t{month}": "theo sổ"}
        head.submit(f"units/{person}", fields, having="seen")
    head.approve(*PEOPLE)


def test_the_next_steps_lead_to_the_staff_of_each_leader(database):
    head, agency = open_agency()
    words, page = advice(head)
    assert words == "Ghi cấp dưới của Lan"
    assert "Đánh dấu các cấp dưới" in head.submit(page).text
    head.change(page, {"staff:an": "on", "staff:binh": "on"})
    head.change(advice(head)[1], {"nobody": "on"})

    report(head, agency, 12)
    assert "value:failing" not in str(head.get("units/minh").form("seen")[1])
    head.publish()
    totals = {row["unit"]: Fraction(row["total"]) for row in Publication.objects.get().summary}
    assert totals == {"lan": WITH_FAILING_STAFF, "minh": 100, "an": 100, "binh": 37}


def test_staff_that_are_named_late_reopen_only_the_month_that_changes(database):
    head, agency = open_agency()
    for month in (11, 12):
        report(head, agency, month, failing="0")
    assert "Chưa ghi cấp dưới của: Lan; Minh" in head.publish().text
    assert not Publication.objects.exists()

    head.change("setup/units/lan/staff", {"staff:an": "on", "staff:binh": "on"})
    statuses = []
    for month in ("t11", "t12"):
        agency.round = agency.year.rounds.get(period=month)
        statuses.append(agency.progress("lan").status)
    assert (statuses, agency.total("lan")) == (["approved", "draft"], WITH_FAILING_STAFF)
    assert "value:failing" not in str(head.get("units/lan").form("seen")[1])


def test_the_year_is_published_once_the_office_has_said_who_heads_it(database):
    head, agency = open_agency(leaders="")
    head.approve("an", "binh")
    assert "Chưa ghi ai là người đứng đầu" in head.publish().text
    assert not Publication.objects.exists()

    head.submit("facts?section=groups", {"no-head": ""}, having="confirm")
    assert head.publish().url.startswith("/results/")
    head.post("next-year")
    assert not Bloc(agency.year.successors.get()).year.confirmed


def test_a_group_is_chosen_and_a_head_has_one_class_of_the_agency(database):
    head, agency = open_agency()
    add_row(head, "groups", group="Đứng đầu tổ chức tốt", unit="lan")
    assert not any(Snapshot.of(agency.round).rules_with_facts.facts()["groups"].values())
    add_row(head, "groups", group="to-chuc-tot", unit="lan")
    assert "chỉ có một xếp loại" in add_row(head, "groups", group="to-chuc-xuat-sac", unit="lan").text
    add_row(head, "groups", new_group="Kế toán", unit="an")

    groups = Snapshot.of(agency.round).rules_with_facts.facts()["groups"]
    assert {name: members for name, members in groups.items() if members} == {"to-chuc-tot": ["lan"], "Kế toán": ["an"]}


def test_the_preview_counts_what_is_missing_as_the_form_does(database):
    """Ten months without figures lack ten marks and one list of tasks each."""
    head, agency = open_agency(leaders="")
    for month in (1, 2):
        head.at(agency.year.rounds.get(period=f"t{month}")).submit("units/an", month_of_work(month, 10), having="seen")

    assert "còn thiếu 110 số liệu" in head.at(agency.round).get("units/an").text
    assert "An: còn thiếu 110 số liệu" in text_of(head.get("preview").content)


def test_a_year_stored_without_titles_of_groups_has_them_and_stays_published(database):
    head, agency = open_agency(leaders="")
    head.change("setup/units/binh", {"remove": "on"})
    sheet = Sheet.objects.filter(year=agency.year).last()
    sheet.awards, removed = re.subn(r"(?m)^groups:\n(  - .*\n)+", "", sheet.awards)
    sheet.pk = None
    sheet.save()
    add_row(head, "groups", group="to-chuc-hoan-thanh", unit="an")
    for month in agency.year.rounds.exclude(period=""):
        head.at(month).submit("units/an", month_of_work(month.period[1:], 10), having="seen")

    head.at(agency.round).approve("an")
    page = head.publish()
    address = page.url

    assert address.startswith("/results/"), page.text
    assert removed == 1
    assert "Đứng đầu tổ chức hoàn thành" in text_of(head.get(f"{address}/units/an/paper").content)
    assert cr.conclude(cr.verify(head.get(f"{address}/record").content).standings).classes["an"] == "hoan-thanh"
    assert not age_of(Publication.objects.get())
