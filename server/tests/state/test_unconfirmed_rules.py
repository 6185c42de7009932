"""The board applies a rule that nobody has confirmed, but no paper, record or publication rests on it."""

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Publication, Year

from ..people import account, upload
from ..uploaded_tables import HOURS, open_table, table

pytestmark = pytest.mark.slow

WORDS = "Mỗi lần chậm trừ 1 điểm. Không có báo cáo trừ 2 điểm."
NOTICE = "chưa xác nhận cách tính của: Báo cáo."
FIGURES = {"1-1": "4", "1-2": "2", "2-1": "1"}
AS_READ = (10 - 4 - 2) + (10 - 1)


@pytest.fixture
def year(any_database, database):
    return open_table(f"Báo cáo;10;{WORDS}", HOURS)


def test_both_pages_show_words_reading_and_examples_beside_an_unticked_box(year):
    head, _ = year
    for path in ("setup/open-rows", "setup/criteria/1"):
        page = head.get(path)
        assert WORDS in page.text
        assert "có trường hợp nào thì trừ 2 điểm, chỉ một lần" in page.text
        assert "Riêng (2) “Số trường hợp: Không có báo cáo” là 20: 8 điểm" in page.text
        assert b'name="row-0"' in page.content
        assert "row-0" not in page.form()[1]


def test_figures_are_shown_but_decide_nothing_until_the_row_is_ticked(year):
    head, bloc = year
    assert head.get("papers").status == 200
    head.fill("xa-a", FIGURES, "theo sổ")
    head.approve("xa-a")

    assert bloc.total("xa-a") == AS_READ
    assert all(NOTICE in head.get(path).text for path in ("", "papers", "preview"))
    assert NOTICE in head.publish().text
    assert not Publication.objects.exists()
    assert {"reports.csv", "record.json"}.intersection(head.export().namelist()) == {"reports.csv"}
    head.post("next-year")
    assert Year.objects.count() == 1

    head.change("setup/open-rows", {"row-0": "on"})
    head.publish()
    assert cr.verify(bytes(Publication.objects.get().record)).standings["xa-a"].total == AS_READ


def test_entered_points_are_published_although_their_row_is_open(year):
    head, _ = year
    head.fill("xa-a", {"points:1": "7", "2-1": "1"}, "theo sổ")
    head.approve("xa-a")
    head.publish()
    assert cr.verify(bytes(Publication.objects.get().record)).standings["xa-a"].total == 7 + 9


def test_typed_words_of_several_parts_open_their_row(any_database, database):
    head, _ = open_table(HOURS)
    head.change("setup/criteria/1", {"wording": WORDS})
    assert WORDS in head.get("setup/open-rows").text


@pytest.fixture
def stored_year(any_database, database):
    covenant = cr.import_table(table(f"Báo cáo;10;{WORDS}", HOURS).read()).definition()
    del covenant["contents"][0]["criteria"][0]["review"]["open"]  # as release 0.25.0 wrote it
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=upload("covenant.yaml", cr.load(covenant).texts["covenant.yaml"]))
    head.change("setup/units", {"names": "Xã A"})
    return head, bloc


def test_an_edit_of_its_title_does_not_confirm_a_row_that_was_stored_as_settled(stored_year):
    head, _ = stored_year
    head.change("setup/criteria/1", {"name": "Chế độ báo cáo"})
    head.fill("xa-a", FIGURES, "theo sổ")
    assert "chưa xác nhận cách tính của: Chế độ báo cáo." in head.get("papers").text


def test_a_row_that_was_stored_as_settled_does_not_hold_up_the_next_year(stored_year):
    head, bloc = stored_year
    head.fill("xa-a", FIGURES, "theo sổ")
    assert NOTICE in head.get("papers").text
    head.post("next-year")
    assert bloc.year.successors.exists()
