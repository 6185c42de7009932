"""An edit never leaves the words of a criterion untrue, and what an import left open can be settled."""

import covenant_rules as cr
import pytest
from django.template import Context, Template

from covenant_rules_server.services.editions import draft_of

from ..followers import advice
from ..pages import text_of
from ..people import account, upload
from ..sample_years import covenant

pytestmark = pytest.mark.slow

WORDS = "Mỗi báo cáo chậm trừ 2 điểm"
UNREADABLE = "Chậm báo cáo thì bị trừ theo hướng dẫn của khối"
PAGE = "setup/criteria/2.1"
TABLE = "TT;Nội dung;Điểm\n1;Dự họp. Tùy mức độ vắng mà trừ từ 1 đến 3 điểm;40\n2;Báo cáo;60"
EDITS = [
    {"line-0-with:each": "3"},
    {"way": "percent"},
    {"points": "30", "floor": "5"},
    {"ceiling": "10"},
    {"not_applicable": "full"},
]


@pytest.fixture
def head(any_database, database):
    return account("thu-ky", (None, "admin", ""))


def open_worded(head, wording=WORDS):
    terms = covenant("bloc")
    terms["measures"] = {
        "rate": terms["measures"]["rate"],
        "late": {"title": "Số báo cáo chậm", "unit": "count", "low": 0, "high": 99},
    }
    rule = {"rule": "core.declining", "with": {"each": 2}, "from": {"count": "late"}}
    terms["contents"][1]["criteria"] = [
        {"id": "2.1", "title": "Báo cáo", "points": 40, "wording": wording, "source": "Quy chế 12/QC-KTĐ", **rule}
    ]
    bloc = head.open_year("Khối", covenant=upload("covenant.yaml", cr.load(terms).texts["covenant.yaml"]))
    head.change("setup/units", {"names": "Xã A"})
    return bloc


def codes(bloc):
    return {warning.code for warning in draft_of(bloc.year).rules.bloc.warnings}


@pytest.mark.parametrize("wording", [WORDS, UNREADABLE])
def test_only_a_first_floor_that_is_changed_alone_needs_no_new_words(head, wording):
    bloc = open_worded(head, wording)
    assert "Viết lại lời ấy" in head.submit(PAGE, {"floor": "0", "line-0-with:each": "3"}).text
    head.change(PAGE, {"floor": "0"})
    for floor in ("5", ""):
        assert "Viết lại lời ấy" in head.submit(PAGE, {"floor": floor}).text, floor
    assert draft_of(bloc.year).rules.bloc.covenant.nodes["2.1"].limits.floor == 0


@pytest.mark.parametrize("wording", [WORDS, UNREADABLE])
def test_a_changed_rule_waits_for_its_words(head, wording):
    bloc = open_worded(head, wording)
    before = draft_of(bloc.year).version
    for typed in EDITS:
        assert "Viết lại lời ấy" in head.submit(PAGE, typed).text, typed
    assert draft_of(bloc.year).version == before
    head.change(PAGE, {"name": "Chế độ báo cáo"})


@pytest.mark.parametrize(
    ("wording", "is_asked"), [(WORDS, False), (UNREADABLE, False), (f"Đủ thì 40,0 điểm. {UNREADABLE}", True)]
)
def test_new_points_wait_only_for_words_that_state_them(head, wording, is_asked):
    open_worded(head, wording)
    assert ("Viết lại lời ấy" in head.submit(PAGE, {"points": "30"}).text) == is_asked


def test_new_words_go_with_a_new_number_and_keep_the_figures(head):
    bloc = open_worded(head)
    head.fill("xa-a", {"rate": "100", "late": "5"}, "theo sổ")
    refused = head.submit(PAGE, {"line-0-with:each": "3", "wording": "Mỗi báo cáo chậm trừ 4 điểm"})
    assert "khác cách tính đang áp dụng" in refused.text
    head.change(refused, {"wording": "Mỗi báo cáo chậm trừ 3 điểm"})
    assert bloc.total("xa-a") == 85
    paper = text_of(head.get("papers?name=giao-uoc.docx").content)
    assert ("chậm trừ 3 điểm" in paper, "trừ 2 điểm" in paper) == (True, False)


def test_words_that_are_only_printed_are_warned_of_until_the_rule_follows_them(head):
    bloc = open_worded(head)
    assert "khác cách tính đang áp dụng" in head.change(PAGE, {"line-0-with:each": "3", "words_only": "on"}).text
    assert "W905" in codes(bloc)
    head.change(PAGE, {"line-0-with:each": "2"})
    assert "W905" not in codes(bloc)


def test_the_source_of_a_criterion_is_on_its_form_and_in_the_covenant_to_sign(head):
    open_worded(head)
    assert "Quy chế 12/QC-KTĐ" in head.get("units/xa-a").text
    assert "Quy chế 12/QC-KTĐ" in text_of(head.get("papers?name=giao-uoc.docx").content)


@pytest.mark.parametrize("name", ["bang.csv", "covenant.yaml"])
def test_open_rows_are_settled_however_the_table_came_in(head, name):
    content = (
        TABLE if name == "bang.csv" else cr.load(cr.import_table(TABLE.encode()).definition()).texts["covenant.yaml"]
    )
    bloc = head.open_year("Khối", covenant=upload(name, content))
    head.change("setup/units", {"names": "Xã A"})
    text, url = advice(head)
    assert (text, "Còn 1 dòng chưa rõ" in head.get(url).text, "W906" in codes(bloc)) == (
        "Xem các dòng chưa rõ của bảng điểm",
        True,
        True,
    )
    head.change("setup/open-rows", {"row-0": "on"})
    assert (advice(head)[0], "W906" in codes(bloc)) == ("Gửi lời mời cho các đơn vị", False)


def test_a_confirmed_criterion_that_is_renamed_stays_confirmed(head):
    bloc = head.open_year(
        "Khối", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Dự họp. Mỗi lần vắng trừ 2 điểm;100")
    )
    head.change("setup/units", {"names": "Xã A"})
    assert "đánh dấu ô xác nhận" in head.submit("setup/criteria/1", {"way": "percent"}).text
    head.change("setup/open-rows", {"row-0": "on"})
    head.change("setup/criteria/1", {"name": "Dự họp khối"})
    assert (advice(head)[0], codes(bloc) & {"W905", "W906"}) == ("Gửi lời mời cho các đơn vị", set())


def open_table(head, rows):
    bloc = head.open_year("Khối", covenant=upload("bang.csv", f"TT;Nội dung;Điểm;Cách chấm\n{rows}"))
    head.change("setup/units", {"names": "Xã A"})
    return bloc


def cautioned(bloc):
    return [criterion.title.vi for criterion in draft_of(bloc.year).rules.bloc.covenant.criteria if criterion.caution]


def test_a_page_names_the_question_of_each_rule_and_of_its_numbers(head):
    open_table(head, '1;Báo cáo;10;"Mỗi báo cáo chậm trừ 2 điểm. Mỗi số liệu sai trừ 1 điểm."')
    head.change("setup/open-rows", {"row-0": "on"})
    page = head.get("setup/criteria/1").main

    assert [legend.text for legend in page.xpath(".//legend")] == ["Số báo cáo chậm", "Số số liệu sai"]
    assert all(
        f"{legend.text}" in page.xpath(".//p[@class='intro']")[0].text_content() for legend in page.xpath(".//legend")
    )


def test_a_proposal_is_shown_outlives_another_edit_and_can_be_taken(head):
    words = "Lỗi nhẹ trừ 2 điểm, lỗi nặng trừ 5 điểm (chỉ trừ theo mức cao nhất)"
    bloc = open_table(head, f"1;Sự cố;10;{words}")
    head.change("setup/criteria/1", {"ceiling": "10", "words_only": "on"})
    assert "Hỏi “Số trường hợp: lỗi nặng”" in head.get("setup/criteria/1").text

    head.change("setup/criteria/1", {"way": "proposed"})
    criterion = draft_of(bloc.year).rules.bloc.covenant.nodes["1"]
    assert (criterion.wording, cautioned(bloc)) == (words, ["Sự cố"])
    head.fill(
        "xa-a", dict(zip([name for line in criterion.lines for name in line.measures], "01", strict=True)), "theo sổ"
    )
    assert bloc.total("xa-a") == 5


def test_the_rule_of_a_heading_cautions_its_criteria_until_it_is_ticked(head):
    heading = "I;Chính trị (Vi phạm tiêu chí nào thì trừ hết điểm tiêu chí đó);10"
    bloc = open_table(head, f"{heading}\n1;Phân công;6\n2;Học tập;4\nII;Khác;5\n3;Văn nghệ;5")
    assert "Còn 1 dòng chưa rõ" in head.get("setup").text
    assert "trừ hết điểm" in head.get("setup/criteria/2").text
    head.change("setup/criteria/2", {"name": "Học nghị quyết"})
    assert cautioned(bloc) == ["Phân công", "Học nghị quyết"]

    head.change("setup/open-rows", {"row-0": "on"})
    assert cautioned(bloc) == []


def test_words_that_are_said_to_hold_outweigh_a_guess(head):
    bloc = open_worded(head, "Mỗi báo cáo chậm trừ 2 điểm. Xã đảo thì nhân đôi.")
    assert "khác cách tính" in head.submit(PAGE, {"line-0-with:each": "4"}).text
    head.change(PAGE, {"line-0-with:each": "4", "words_only": "on"})

    assert (cautioned(bloc), codes(bloc) & {"W905", "W906"}) == ([], set())
    assert "khác cách tính" in head.submit(PAGE, {"line-0-with:each": "5"}).text


def test_the_rule_of_a_slot_replaces_the_proposal(head):
    open_table(
        head,
        '1;Chỉ tiêu đăng ký;100;"Đạt chỉ tiêu được 100 điểm; không đạt tính theo tỷ lệ. Vượt 1% cộng 1 điểm, tối đa 8 điểm."',
    )
    assert "Còn 1 dòng chưa rõ" in head.get("setup").text

    page = head.change("setup/criteria/1", {"way": "registered", "below": "proportion", "each": "1", "at_most": "8"})

    assert "Còn 1 dòng chưa rõ" not in page.text


def test_each_line_of_a_rule_keeps_its_depth_and_stays_text():
    question = {"key": "late", "how": "Chấm <b>:\n+ Có họp:\n  • Mỗi <i> bớt 1 điểm"}
    html = Template("{{ question.how|listed_lines }}").render(Context({"question": question}))

    assert html.split("<br>") == [
        "Chấm &lt;b&gt;:",
        '<span class="listed" style="--depth: 0">+ Có họp:</span>',
        '<span class="listed" style="--depth: 1">• Mỗi &lt;i&gt; bớt 1 điểm</span>',
    ]


def test_new_points_under_words_that_state_the_old_ones_are_asked_about_in_an_open_row_too(head):
    table = "TT;Nội dung;Điểm;Cách chấm\n1;Dự họp;10;Họp đủ được 10 điểm, tùy tình hình mà trừ bớt\n2;Báo cáo;90;"
    head.open_year("Khối", covenant=upload("bang.csv", table))

    assert "lời quy định vẫn như cũ" in head.submit("setup/criteria/1", {"points": "15"}).text
    head.change("setup/criteria/1", {"points": "15", "words_only": "on"})
