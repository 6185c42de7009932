"""A bloc asks for a figure without points, and goes through June and December with one blank."""

import re

import pytest

from covenant_rules_server.state.snapshots import Snapshot

from ..pages import text_of
from ..people import account, upload
from ..publishing import totals
from ..uploaded_tables import table

ROWS = ("Nhiệm vụ;60;", "Phong trào;40;", "Tiền thu hồi;;")
SENTENCE = "Hỏi “Tiền thu hồi (triệu đồng)”, cộng lại: không tính điểm"
MARKS = {"xa-a": "50", "xa-b": "40", "xa-c": "55"}


def open_bloc():
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table(*ROWS))
    head.change("setup/units", {"names": "Xã A\nXã B\nXã C"})
    head.change("setup/criteria/3", {"wording": SENTENCE})
    return head, bloc


def measures(bloc):
    return [name for line in Snapshot.of(bloc.round).rules.bloc.covenant.lines for name in line.measures]


@pytest.mark.slow
def test_june_and_december_add_it_up_and_name_the_blank(database):
    head, bloc = open_bloc()
    task, movement, money = measures(bloc)
    clerks = {unit: account(unit, (bloc.year, "unit", unit)) for unit in MARKS}
    stages = [
        (bloc.year.rounds.get(kind="midyear"), "", ("20,5", "3", ""), "23,5"),
        (bloc.round, "30", ("120,5", "33,25", ""), "153,75"),
    ]
    for round_, mark, amounts, total in stages:
        for unit, amount in zip(MARKS, amounts, strict=True):
            figures = {task: MARKS[unit], movement: mark, money: amount}
            assert "Đã nộp phiếu" in clerks[unit].at(round_).fill(unit, figures, then="hand-in").text
        head.at(round_).approve(*MARKS)
        assert "Vẫn công bố" not in head.submit("", having="publish").text
        name = re.search(r"name=(bao-cao[\w.-]+)", head.get("papers").content.decode())[1]
        report = text_of(head.get(f"papers?name={name}").content)
        assert f"{total} triệu đồng. Có 1/3 đơn vị để trống: Xã C." in report
    assert totals(head) == {"Xã A": 80, "Xã B": 70, "Xã C": 85}


def test_it_keeps_its_measure_when_its_page_is_saved_again(database):
    head, bloc = open_bloc()
    before = measures(bloc)
    head.change("setup/criteria/3", {"title": "Thu hồi sau thanh tra"})

    assert measures(bloc) == before


def test_the_review_before_handing_in_shows_the_blank(database):
    _, bloc = open_bloc()
    clerk = account("xa-a", (bloc.year, "unit", "xa-a")).at(bloc.round)

    assert "Tiền thu hồi (triệu đồng) —" in clerk.get("units/xa-a/review").text


def table_with_units(*rows):
    lines = (f"{number};{row}" for number, row in enumerate(rows, 1))
    return upload("bang.csv", "\n".join(["TT;Nội dung;ĐVT;Điểm;Cách chấm", *lines]))


def bloc_asking(row, typed):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table_with_units("Nhiệm vụ;;100;", row))
    head.change("setup/units", {"names": "Xã A"})
    head.change("setup/criteria/2", typed)
    return head, bloc


def asks_in_millions(bloc):
    declared = Snapshot.of(bloc.round).rules.bloc.covenant.measures
    return "Tiền thu hồi (triệu đồng)" in [declared[name].title.vi for name in measures(bloc)]


@pytest.mark.parametrize(
    ("row", "is_kept"),
    [
        ("Tiền thu hồi;Triệu đồng;;", True),
        ("Tiền thu hồi;;;", True),
        ("Tiền thu hồi;triệu đồng;;Không tính điểm", True),
        ("Tiền thu hồi;tỷ đồng;;", False),
        ("Tiền thu hồi (tỷ đồng);;;", False),
        ("Tiền thu hồi;%;;", False),
        ("Tiền thu hồi;tỷ đồng;;Điểm do hội đồng xem xét sau", False),
        ("Tiền thu hồi;;5;", False),
        ("Tiền thu hồi;;;Mỗi lần chậm trừ 1 điểm", False),
    ],
)
def test_an_upload_keeps_it_while_its_row_asks_the_same(database, row, is_kept):
    head, bloc = bloc_asking("Tiền thu hồi;triệu đồng;;", {"wording": SENTENCE})

    head.change("setup/upload", {"covenant": table_with_units("Nhiệm vụ;;90;", "Phong trào;;10;", row)})

    assert len(list(Snapshot.of(bloc.round).rules.bloc.covenant.criteria)) == 3
    assert asks_in_millions(bloc) == is_kept


@pytest.mark.slow
@pytest.mark.parametrize("typed", [{"way": "proposed"}, {"wording": SENTENCE}], ids=["chosen", "typed"])
def test_a_row_marked_not_scored_is_signed_without_a_command(database, typed):
    head, bloc = bloc_asking("Tiền thu hồi;triệu đồng;;Không tính điểm", typed)
    signed = text_of(head.get("papers?name=giao-uoc.docx").content)

    assert asks_in_millions(bloc)
    assert "có thể để trống" in signed
    assert "Hỏi “" not in signed
    assert not Snapshot.of(bloc.round).rules.bloc.warnings
    assert "Dòng 3" not in head.get("setup").text


TRAINING = "Đào tạo nghề;;50;"
JOBS = "Giải quyết việc làm;;50;"
WOMEN = "Trong đó nữ;người;;Không tính điểm"


@pytest.mark.parametrize(
    ("before", "after", "kept"),
    [
        ([TRAINING, WOMEN, JOBS, WOMEN], [TRAINING, WOMEN, JOBS, WOMEN, "Ghi chép;;5;"], ["4"]),
        ([TRAINING, WOMEN, JOBS, WOMEN], ["Ghi chép;;5;", TRAINING, WOMEN, JOBS, WOMEN], ["5"]),
        ([TRAINING, WOMEN, JOBS, WOMEN], [JOBS, WOMEN, TRAINING, WOMEN], []),
        ([TRAINING, JOBS, WOMEN], [TRAINING, WOMEN, JOBS, WOMEN], []),
    ],
    ids=["in place", "renumbered", "swapped", "inserted"],
)
def test_an_upload_does_not_hand_it_to_a_namesake(database, before, after, kept):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table_with_units(*before))
    head.change("setup/units", {"names": "Xã A"})
    head.change(f"setup/criteria/{len(before)}", {"wording": "Hỏi “Trong đó nữ (người)”, cộng lại: không tính điểm"})

    head.change("setup/upload", {"covenant": table_with_units(*after)})

    unscored = [criterion for criterion in Snapshot.of(bloc.round).rules.bloc.covenant.criteria if not criterion.points]
    assert [criterion.id for criterion in unscored if any(line.measures for line in criterion.lines)] == kept


def test_namesakes_are_told_apart_where_two_parts_have_the_same_rows(database):
    def two_parts(*rows):
        numbered = [f"{number};{row}" for number, row in enumerate(rows, 1)]
        lines = ["TT;Nội dung;ĐVT;Điểm;Cách chấm", "I;Nông thôn;;100;", *numbered, "II;Đô thị;;100;", *numbered]
        return upload("bang.csv", "\n".join(lines))

    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=two_parts(TRAINING, WOMEN, JOBS, WOMEN))
    head.change("setup/units", {"names": "Xã A"})
    head.change("setup/criteria/I.2", {"wording": "Hỏi “Trong đó nữ (người)”, cộng lại: không tính điểm"})
    assert len(measures(bloc)) == 5

    head.change("setup/upload", {"covenant": two_parts(JOBS, WOMEN, TRAINING, WOMEN)})

    assert len(measures(bloc)) == 4
