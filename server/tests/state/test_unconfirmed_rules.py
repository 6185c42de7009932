"""The board applies a rule that nobody has confirmed, but no paper, record or publication rests on it."""

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Publication, Sheet, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.snapshots import Snapshot

from ..monthly import CHANGED
from ..people import ANSWERS, account, upload
from ..uploaded_tables import HOURS, TRAFFIC, confirm_all, open_table, table

pytestmark = pytest.mark.slow

WORDS = "Mỗi lần chậm trừ 1 điểm. Không có báo cáo trừ 2 điểm."
NOTICE = "chưa xác nhận cách tính của: Báo cáo."
FIGURES = {"1-1": "4", "1-2": "2", "2-1": "1"}
AS_READ = (10 - 4 - 2) + (10 - 1)


@pytest.fixture
def year(any_database, database):
    head, bloc = open_table(f"Báo cáo;10;{WORDS}", HOURS)
    head.change("setup/open-rows", {"row-1": "on"})
    return head, bloc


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


def test_typed_words_open_their_row(any_database, database):
    head, _ = open_table("Báo cáo;10;")
    assert "Hãy soát và xác nhận" in head.change("setup/criteria/1", {"wording": WORDS}).text
    assert WORDS in head.get("setup/open-rows").text


@pytest.fixture
def stored_year(any_database, database):
    covenant = cr.import_table(table(f"Báo cáo;10;{WORDS}", HOURS).read()).definition()
    del covenant["contents"][0]["criteria"][0]["review"]["open"]  # as release 0.25.0 wrote it
    del covenant["contents"][0]["criteria"][1]["review"]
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


@pytest.mark.parametrize(("heading", "begins"), [("Điểm thưởng (5%)", False), ("Điểm thưởng (tối đa 5 điểm)", True)])
def test_the_next_year_links_to_no_points_whose_cap_is_in_doubt(heading, begins, any_database, database):
    rows = f"TT;Nội dung;Điểm\nI;Nhiệm vụ;100\n1;Việc chính;100\nII;{heading};\n2;Mô hình;3\n3;Sáng kiến;3"
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=upload("bang.csv", rows))
    head.change("setup/units", {"names": "Xã A"})
    head.fill("xa-a", {"1": "100", "2": "3", "3": "3"}, "theo sổ")
    page = head.post("next-year")
    assert bloc.year.successors.exists() == begins
    assert begins or "xác nhận" in page.text


BACKWARDS = "Kỷ luật;10;Mỗi lần bị nhắc nhở mất 1 điểm"
AS_PENALTY = {"way": "declining", "each": "1"}


def test_rules_stand_in_groups_and_no_box_starts_ticked(any_database, database):
    rates = [f"Hồ sơ {number};10;Tỷ lệ x 10" for number in "AB"]
    head, bloc = open_table(*rates, HOURS, BACKWARDS, "Kế hoạch;10;Có kế hoạch: 10 điểm")
    page = head.get("setup/open-rows")
    groups = page.main.find_class("read-rules")

    assert [(len(group.find_class("read-rule")), len(group.findall(".//input"))) for group in groups] == [
        (2, 2),
        (1, 1),
        (2, 1),
    ]
    assert all(words in groups[0].text_content() for words in ("CHO điểm", "mất 1 điểm", "2 trường hợp: 2 điểm"))
    assert not any(name.startswith("row-") for name in page.form()[1])

    head.change(page, {"row-scaled": "on", "row-4": "on"})
    assert Snapshot.of(bloc.round).rules.unconfirmed == ("3", "4")


@pytest.mark.parametrize("box", ["row-0", "confirms"])
def test_a_right_correction_is_saved_once_its_difference_was_seen_and_ticked(box, any_database, database):
    head, bloc = open_table(BACKWARDS)
    if box == "confirms":  # the wrong rule was confirmed, so its row is gone
        confirm_all(head)

    shown = head.submit("setup/criteria/1", AS_PENALTY | {"row-0": "on"})
    assert "Có thể phần mềm đã đọc sai" in shown.text
    assert "/criteria/" in head.submit(shown, {box: None}).url
    head.change(shown, {box: "on"})

    rules = Snapshot.of(bloc.round).rules
    assert (rules.unconfirmed, rules.bloc.covenant.nodes["1"].caution) == ((), None)
    assert cr.evaluate(rules.bloc, dict.fromkeys(rules.bloc.covenant.measures, 4)).points == 10 - 4


def test_another_table_opens_only_the_rules_that_were_not_confirmed_as_they_are(any_database, database):
    head, bloc = open_table(HOURS, TRAFFIC, BACKWARDS)
    head.change("setup/open-rows", {"row-0": "on", "row-1": "on"})
    head.change("setup/upload", {"covenant": table(BACKWARDS, TRAFFIC.replace("5 điểm", "4 điểm"), HOURS)})
    assert Snapshot.of(bloc.round).rules.unconfirmed == ("1", "2")


def test_a_tick_does_not_save_a_rule_with_another_amount(any_database, database):
    head, _ = open_table(BACKWARDS)
    shown = head.submit("setup/criteria/1", {"way": "declining", "each": "3", "row-0": "on"})
    assert "Viết lại lời ấy" in head.submit(shown).text


def confirmed_year(row, **answers):
    """Open a year of one confirmed row; also return the text in which that row was still open."""
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table(row), edition="2025", **answers)
    head.change("setup/units", {"names": "Xã A"})
    unconfirmed = Sheet.objects.latest("pk").covenant
    confirm_all(head)
    return head, bloc, unconfirmed


def publish_as_in_an_earlier_release(head, figures, unconfirmed):
    """Publish, and then put the text in force back to one whose row nobody had confirmed."""
    head.fill("xa-a", figures, "theo sổ")
    head.approve("xa-a")
    address = head.publish().url
    Sheet.objects.filter(pk=Sheet.objects.latest("pk").pk).update(covenant=unconfirmed)
    clear_caches()
    return address


def test_confirming_marks_no_published_year_end_as_changed_but_an_edit_does(any_database, database):
    head, _, unconfirmed = confirmed_year(HOURS)
    address = publish_as_in_an_earlier_release(head, {"1-1": "1"}, unconfirmed)
    editions = Sheet.objects.count()

    confirm_all(head)
    assert Sheet.objects.count() == editions + 1
    assert CHANGED not in head.get(address).text

    head.change("setup/criteria/1", {"documents": "Sổ chấm công"})
    assert CHANGED in head.get(address).text


@pytest.mark.parametrize("goes_on_editing", [False, True])
def test_an_unconfirmed_row_is_corrected_from_the_first_period(goes_on_editing, any_database, database):
    head, bloc, unconfirmed = confirmed_year(BACKWARDS, rhythm="t")
    january = bloc.year.rounds.get(period="t1")
    publish_as_in_an_earlier_release(head.at(january), {"1@t1": "4"}, unconfirmed)

    review = head.submit(head.submit("setup/criteria/1", AS_PENALTY), {"row-0": "on"})
    if goes_on_editing:
        review = head.submit("setup/open-rows")
    assert review.form("counts_from")[1]["counts_from"] == "t1"
    head.change(review)

    assert results.standings(Snapshot.of(january))["xa-a"].total == 10 - 4


def test_a_table_without_any_rule_is_named_and_opens_no_row(any_database, database):
    head = account("thu-ky", (None, "admin", ""))
    english = upload("table.csv", "No;Criterion;Points;How it is scored\n1;Reports;100;Two off for each late one")
    page = head.submit("/years/new?starter=", {**ANSWERS, "title": "Khối", "covenant": english})

    assert "“How it is scored” chỉ được in lên phiếu" in page.text
    assert "Two off for each late one" in page.text
    assert "dòng chưa rõ" not in page.text


def test_a_wrong_row_leaves_the_group_with_one_box_once_it_is_corrected(any_database, database):
    head, bloc = open_table("Quá hạn;10;Tính theo tỷ lệ hồ sơ quá hạn", "Đúng hạn;10;Tỷ lệ x 10")
    assert "Dòng ấy sẽ rời nhóm này" in head.get("setup/open-rows").text

    head.change("setup/criteria/1", {"way": "entered", "row-0": "on"})
    assert len(head.get("setup/open-rows").main.find_class("read-rule")) == 1
    head.change("setup/open-rows", {"row-scaled": "on"})
    assert Snapshot.of(bloc.round).rules.unconfirmed == ()


def test_a_row_of_a_new_table_is_corrected_from_the_first_open_period(any_database, database):
    head, bloc, _ = confirmed_year(HOURS, rhythm="t")
    head.at(bloc.year.rounds.get(period="t1")).fill("xa-a", {"1-1@t1": "1"}, "theo sổ")
    head.approve("xa-a")
    head.publish()
    head.submit("setup/upload", {"covenant": table(BACKWARDS)})

    assert head.get("setup/criteria/1").form("counts_from")[1]["counts_from"] == "t2"
    review = head.submit(head.submit("setup/criteria/1", AS_PENALTY), {"row-0": "on"})
    assert review.form("counts_from")[1]["counts_from"] == "t2"


@pytest.mark.parametrize("has_march_figure", [False, True])
def test_an_open_row_of_a_later_table_holds_up_no_earlier_month(has_march_figure, any_database, database):
    head, bloc, _ = confirmed_year("Báo cáo;10;Mỗi lần chậm trừ 1 điểm", rhythm="t")
    january = bloc.year.rounds.get(period="t1")
    head.at(january).fill("xa-a", {"1-1@t1": "3"}, "theo sổ")
    review = head.submit("setup/upload", {"covenant": table("Báo cáo;10;Mỗi lần chậm trừ 2 điểm")})
    head.change(head.submit(review, {"counts_from": "t3"}))
    if has_march_figure:
        march = head.at(bloc.year.rounds.get(period="t3"))
        march.fill("xa-a", {"1-1@t3": "1"}, "theo sổ")
        assert NOTICE in march.get("").text

    head.at(january).approve("xa-a")
    assert NOTICE not in head.get("").text
    head.publish()

    assert cr.verify(bytes(Publication.objects.get().record)).standings["xa-a"].total == 10 - 3
