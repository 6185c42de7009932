"""The page of targets says what a number counts, and doubts one in another unit when it is saved."""

import pytest
from django.utils.translation import override

from covenant_rules_server.state.ready_indicators import ready_indicators

from .slot_years import register, set_rule, year_with_slots

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("language", ["vi", "en"])
def test_no_two_choices_of_a_sector_have_one_label(language):
    with override(language):
        labels = [(indicator.sector.vi, indicator.label) for indicator in ready_indicators().values()]
    assert len(set(labels)) == len(labels) > 80


@pytest.mark.parametrize(("use", "slip", "sound"), [("military.drills", "4", "100"), ("police.clearance", "0,75", "0,75%")])
def test_a_slip_is_doubted_on_saving(database, use, slip, sound):
    head, clerk, _ = year_with_slots()
    set_rule(head)

    assert f"được hiểu là {slip} %" in clerk.fill("a", {"slot:2.1:use": use, "slot:2.1:target": slip}).text
    assert f"được hiểu là {slip} %" in clerk.fill("a", {"slot:2.2:title": "Một hàng chưa ghi xong"}).text
    assert "được hiểu là" not in clerk.fill("a", {"slot:2.1:target": sound}).text


def test_a_target_in_force_is_described_and_held_against_its_result(database):
    head, clerk, end = year_with_slots()
    set_rule(head)
    register(head, clerk, title="Thu", unit="triệu đồng", way="higher", target="4000")

    assert "Đang áp dụng: Thu (triệu đồng), tối thiểu" in clerk.get("units/a").text
    assert "cách rất xa kết quả 3.600.000.000" in clerk.at(end).fill("a", {"ket-qua-2.1": "3600000000"}).text
    assert "cách rất xa" not in clerk.at(end).fill("a", {"ket-qua-2.1": "3600"}).text
