"""A page confirms a difference between words and rule only after it has shown it. Remarks are not counted."""

import covenant_rules as cr
import pytest

from covenant_rules_server.services.editions import draft_of

from ..assigned_target import WORDS
from ..people import account, upload
from ..shared_rule import PAGE, ROWS, open_cluster, state

pytestmark = pytest.mark.slow
DIFFERS = "khác cách tính đang áp dụng"
OTHER_MISS = {"below": "nothing"}  # The words say that a miss is scored in proportion.
UNSOURCED = """
covenant: thu
edition: "2026"
title: Khối
when_missing: pending
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
contents: [{id: I, title: Việc, points: 100, criteria: [{id: "1", title: Nhiệm vụ, points: 100, graded: 1}]}]
"""


def differing(bloc):
    warnings = draft_of(bloc.year).rules.bloc.warnings
    return [warning.values["criterion"].vi for warning in warnings if warning.code == "W905"]


@pytest.fixture
def cluster(database):
    head, cluster = open_cluster(WORDS)
    head.change(PAGE, ROWS)
    return head, cluster


def test_a_box_ticked_in_advance_leaves_the_warning_until_the_shared_page_has_shown_it(cluster):
    head, bloc = cluster
    assert DIFFERS in state(head, OTHER_MISS | {"words_hold": "on"}).text
    assert differing(bloc) == ["1", "2"]
    head.change(PAGE)
    assert differing(bloc) == ["1", "2"]

    page = head.get(PAGE)
    assert page.text.count(DIFFERS) == 2
    head.change(page, {"words_hold": "on"})
    assert differing(bloc) == []


def test_a_refusal_shows_the_difference_and_the_box_then_confirms_just_that_one(cluster):
    head, bloc = cluster
    refused = head.submit(head.submit(PAGE, OTHER_MISS))
    assert DIFFERS in refused.text
    head.change(refused, {"words_hold": "on", "better:2": "higher", "adds_up:2": ""})
    assert differing(bloc) == ["2"]


def test_the_page_of_a_target_confirms_what_it_has_shown(cluster):
    head, bloc = cluster
    saved = head.change("setup/criteria/1", OTHER_MISS | {"way": "assigned"} | {"words_only": "on"})
    assert (differing(bloc), "Các lựa chọn ít dùng" in saved.text) == (["1"], True)
    page = head.get("setup/criteria/1")
    assert DIFFERS in page.text
    head.change(page, {"words_only": "on"})
    assert differing(bloc) == []

    refused = head.submit("setup/criteria/2", OTHER_MISS | {"way": "assigned"})
    assert DIFFERS in refused.text
    head.change(refused, {"words_only": "on"})
    assert differing(bloc) == []


@pytest.mark.parametrize("path", ["setup/open-rows", "setup/criteria/1"])
def test_the_box_of_an_open_row_shows_its_difference_and_is_not_ticked_in_advance(cluster, path):
    head, bloc = cluster
    terms = draft_of(bloc.year).rules.definition("covenant")
    criterion = terms["contents"][0]["criteria"][0]
    criterion["with"] |= OTHER_MISS
    criterion["review"] = {"open": "xem lại"}
    bloc = head.open_year("Cụm khác", covenant=upload("covenant.yaml", cr.load(terms).texts["covenant.yaml"]))

    head.change(path)
    assert differing(bloc) == ["1"]
    assert DIFFERS in head.get(path).main.get_element_by_id("id_row-0_helptext").text
    head.change(path, {"row-0": "on"})
    assert differing(bloc) == []


def test_remarks_are_listed_without_help_and_are_not_counted(database):
    head = account("truong", (None, "board", ""))
    head.open_year("Khối", covenant=upload("covenant.yaml", UNSOURCED))
    page = head.change("setup/units", {"names": "Xã A"})
    remarks = page.main.get_element_by_id("remarks").text_content()
    assert ("Không ghi căn cứ" in remarks, "Thiết lập" in remarks) == (True, False)
    assert "Những điều nên xem lại" not in page.text
