"""What a merger leaves uncounted is asked for: the rest of a share, and targets that no longer fit."""

import pytest

from covenant_rules_server.state.publications import has_current_publication

from ..commune_year import ASSIGNED, FOREST, Communes, seeds, table
from ..people import account
from ..slot_years import set_rule, year_with_slots

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
A, B, C = "xa-a", "xa-b", "xa-c"
WATER = "Nước sạch"


def with_targets(period="", units="abc"):
    """Hectares of forest add up, and the rate of clean water does not."""
    year = Communes({FOREST: 60, WATER: 40}, units, period)
    year.edit(FOREST, **ASSIGNED, indicator=FOREST)
    year.edit(WATER, **ASSIGNED | {"counted_in": "%", "adds_up": ""}, indicator=WATER)
    year.set_targets(FOREST, dict(zip(year.units, (1500, 1000, 800, 600), strict=False)))
    year.set_targets(WATER, dict.fromkeys(year.units, 95))
    return year


def register_own_indicators(year):
    for unit, title in (("a", FOREST), ("b", FOREST), ("c", "Làm đường")):
        clerk = account(f"can-bo-{unit}", (year, "unit", unit)).at(year.rounds.get(kind="targets"))
        cells = {"title": title, "unit": "ha", "way": "higher", "target": 40, "merge": "sum"}
        clerk.fill(unit, {f"slot:2.1:{cell}": value for cell, value in cells.items()}, then="hand-in")


def refusal(year, successor, typed):
    page = year.head.submit(f"setup/units/{successor}/merger", typed)
    assert page.url.endswith("/merger")
    return page.text


def test_only_a_target_that_adds_up_is_dropped_and_undoing_brings_it_back():
    year = with_targets()
    assert f"Xã A, Chỉ tiêu về {FOREST} (ha): 1500 → —" in year.merge(A, B)
    assert year.targets(A) == [95]

    year.set_targets(FOREST, {A: 2500})
    year.fill(A, {year.key(FOREST): 1600, year.key(WATER): 95})
    assert year.total(A) == pytest.approx(60 * 1600 / 2500 + 40)

    year.change("upload", {"covenant": table({WATER: 40, FOREST: 60})})
    year.change(f"units/{A}/merger", {f"former:{B}": None})
    assert year.targets(A) == [95, 1500]
    assert year.total(A) == 100


def test_a_target_that_waits_for_approval_is_asked_again_if_it_adds_up():
    year = with_targets()
    year.work_in("targets")
    forest, water = (f"target:{next(iter(year.row(title).lines)).id}:target" for title in (FOREST, WATER))
    clerk = year.clerk(A)
    clerk.fill(A, {forest: 1600, water: 96}, then="hand-in")
    year.clerk(C).fill(C, {forest: 900}, then="hand-in")

    assert year.merge(A, B).count("được ghi cho phần việc trước") == 1
    assert "Sửa phiếu bị trả lại" in clerk.get().text
    year.approve()
    assert (year.targets(A), year.targets(C)) == ([96], [95, 900])


def test_a_waiting_target_in_a_slot_is_asked_again_where_both_units_have_the_indicator():
    head, _clerk, end = year_with_slots()
    set_rule(head)
    register_own_indicators(end.year)

    told = head.submit("setup/units/a/merger", {"former:c": "on"}).text
    assert "được ghi cho phần việc trước" not in told
    assert "được ghi cho phần việc trước" in head.submit("setup/units/a/merger", {"former:b": "on"}).text


def test_a_box_keeps_the_targets():
    year = with_targets()
    year.merge(A, B, keeps_targets="on")
    assert year.targets(A) == [95, 1500]


def test_the_rest_of_a_share_is_named_until_another_unit_takes_it():
    year = Communes({FOREST: 100})
    assert "Xã B sẽ chấm dứt, và 30 % phần việc" in refusal(year, A, {f"former:{B}": "on", f"share:{B}": 70})
    year.merge(A, B, **{f"share:{B}": 70}, ends_anyway="on")
    assert "đã nhận 70 % của Xã B" in refusal(year, C, {f"former:{B}": "on"})
    year.merge(C, B, **{f"share:{B}": 30})
    assert "70 % phần việc" in refusal(year, A, {f"former:{B}": None})


def test_a_later_merger_asks_and_leaves_a_published_quarter_alone():
    year = with_targets("q1")
    for unit in year.units:
        year.fill(unit, {year.key(FOREST): 300, year.key(WATER): 90})
    year.publish()
    assert f"Chỉ tiêu của Xã A ở “{FOREST}”" in refusal(year, A, {f"former:{B}": "on"})

    year.merge(A, B, keeps_targets="on")
    assert year.now().rules.registrations[A].merged_in == "q2"
    assert has_current_publication(year.round)
    assert year.progress(A).is_settled


def test_with_the_defaults_no_work_is_lost_and_no_target_outlives_its_extent(pytestconfig):
    year = with_targets(units="abcd")
    own = {unit: year.targets(unit) for unit in year.units}
    for random in seeds(pytestconfig):
        for step in range(5):
            successor = random.choice(year.units[:2])
            former = random.choice(year.units[2:])
            is_merged = former in year.now().rules.registrations[successor].merged_from
            share = "" if is_merged or not step else random.choice(["", "", 40])
            typed = {f"former:{former}": None if is_merged else "on", f"share:{former}": share}
            page = year.head.submit(f"setup/units/{successor}/merger", typed)
            if "/setup/changes" in page.url:
                year.head.submit(page)

            registrations = year.now().rules.bloc.registrations
            for unit in year.units[2:]:
                shares = [one.shares.get(unit, 100) for one in registrations if unit in one.merged_from]
                assert sum(shares) in (0, 100)
            for one in registrations:
                assert year.targets(one.unit) == ([95] if one.merged_from else own[one.unit])


def test_a_target_in_a_slot_is_asked_for_by_its_name_where_both_units_have_the_indicator():
    head, _clerk, end = year_with_slots()
    set_rule(head)
    register_own_indicators(end.year)
    head.approve("a", "b", "c")

    assert f"ở “{FOREST} (ha)” được đặt cho" in head.submit("setup/units/a/merger", {"former:b": "on"}).text
    head.change("setup/units/a/merger", {"former:c": "on"})
    head.change("setup/units/a/merger", {"former:b": "on", "keeps_targets": "on"})
