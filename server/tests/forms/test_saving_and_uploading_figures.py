"""Typing, saving and uploading figures."""

import csv
from fractions import Fraction
from io import StringIO
from urllib.parse import quote

import covenant_rules as cr
import pytest
from django.db import OperationalError

from covenant_rules_server.models import Evidence, Figure

from ..people import Bloc, account, edit, upload


@pytest.mark.parametrize(
    ("key", "typed", "total"),
    [
        ("rate", "95,5%", "97.75"),
        ("rate", "95,125", "97.56"),
        ("trees", "1.150", 95),
        ("trees", "999", 65),
        ("plan", "không", 85),
    ],
)
def test_values_are_read_as_people_write_them(bloc, key, typed, total):
    clerk = bloc.enter("xa-a")
    preview = clerk.client.post(f"{clerk.base}units/xa-a/points", {f"value:{key}": typed}).json()
    assert (preview["total"], preview["wrong"]) == (str(total).replace(".", ","), {})
    assert bloc.total("xa-a") == 95
    assert "Đã lưu 1 mục" in clerk.fill("xa-a", {key: typed}).text
    assert bloc.total("xa-a") == Fraction(total)
    assert "Không có gì thay đổi" in clerk.fill("xa-a").text


def test_two_readings_are_asked_about(database, folder):
    edit(folder / "covenant.yaml", "unit: count, low: 0,", "unit: number, decimals: 4, low: 0,")
    page = Bloc.from_folder(folder).enter("xa-a").fill("xa-a", {"rate": "60.5", "trees": "1.234"})
    assert "“1234”" in page.text
    assert "“1,2340”" in page.text
    assert "1 mục chưa lưu được" in page.text


def test_a_wrong_figure_stays_in_its_field_and_the_others_are_saved(bloc):
    page = bloc.enter("xa-a").fill("xa-a", {"rate": "101", "points:1.3": "99", "trees": "5"}, "theo sổ", then="hand-in")
    assert "2 mục chưa lưu được" in page.text
    assert "Ghi số trong khoảng ấy" in page.text
    assert (
        page.form("seen")[1].items() >= {"value:rate": "101", "note:rate": "theo sổ", "value:points:1.3": "99"}.items()
    )
    assert (bloc.total("xa-a"), bloc.progress("xa-a").status) == (65, "draft")


def test_a_later_figure_counts_and_the_points_that_gave_way_are_named(bloc):
    clerk = bloc.enter("xa-a")
    clerk.fill("xa-a", {"points:1.1": "45"})
    page = clerk.fill("xa-a", {"rate": "10", "trees": "5"})
    assert "Đã lưu 2 mục" in page.text
    assert "“1.1 Hồ sơ” không được tính" in page.text
    assert bloc.total("xa-a") == 5 + 10 + 10


def test_what_is_right_only_together_is_one_moment(bloc):
    clerk = bloc.enter("xa-a")
    clerk.fill("xa-a", {"points:1.1": "45"})
    assert "Đã lưu 2 mục" in clerk.fill("xa-a", {"rate": "10", "points:1.1": "5"}).text
    assert bloc.figure("xa-a", "rate").at == bloc.figure("xa-a", "points:1.1").at


def test_whoever_comes_second_is_told_and_may_insist(bloc):
    first = bloc.enter("xa-a")
    second = bloc.enter("xa-a")
    stale = second.get("units/xa-a")
    first.fill("xa-a", {"rate": "40", "trees": "5"})
    page = second.fill("xa-a", {"rate": "50"}, page=stale)
    assert "vừa ghi “40”" in page.text
    second.fill("xa-a", page=page)
    assert bloc.total("xa-a") == 25 + 10 + 10


def test_what_is_sent_twice_is_kept_once(bloc):
    clerk = bloc.enter("xa-a")
    page = clerk.get("units/xa-a")
    for _ in range(2):
        typed = {"value:rate": "40", "file:rate": upload("a.pdf", "x")}
        assert "Đã nộp" in clerk.hand_in("xa-a", typed, page).text
    assert (Figure.objects.exclude(by=None).count(), Evidence.objects.count()) == (1, 1)


def test_spellings_of_version_0_1_survive_an_untouched_save(bloc):
    for key, value, note in (
        ("plan", "yes", "\uf02d số\u200b 12\n\nhai"),
        ("rate", "95.125", "x" * 5_000),
        ("trees", "1 500", ""),
    ):
        Figure.objects.create(round=bloc.round, unit="xa-a", stage="self", measure=key, value=value, note=note)
    for member in ("xa-a", "@appraiser"):
        assert "Không có gì thay đổi" in bloc.enter(member).fill("xa-a").text


def test_typed_text_survives_a_full_disk(bloc, monkeypatch):
    def refuse(*_):
        raise OperationalError("database or disk is full")

    clerk = bloc.enter("xa-a")
    clerk.client.raise_request_exception = False
    with monkeypatch.context() as patch:
        patch.setattr(Figure.objects, "bulk_create", refuse)
        page = clerk.fill("xa-a", {"rate": "60"}, 'báo cáo "số <12>"')
    assert (page.status, bloc.total("xa-a")) == (500, 95)
    clerk.submit(page)
    assert (bloc.total("xa-a"), bloc.figure("xa-a", "rate").note) == (80, 'báo cáo "số <12>"')


def test_what_no_browser_sends(bloc):
    clerk = bloc.enter("xa-a")
    page = clerk.get("units/xa-a")
    for value in ("9" * 500_000, "1e999999999", "0." + "3" * 3_000, "٣", "1/0", "nan", "<b>", "=1+1"):
        assert "1 mục chưa lưu được" in clerk.fill("xa-a", {"rate": value}, page=page).text
    for typed in (
        {"x": "x" * 13 * 2**20},
        {"note:rate": "\0"},
        *({"seen": seen} for seen in ("", "-1", "1.5", "9" * 30)),
    ):
        assert clerk.submit(page, typed).status == 400
    assert not Figure.objects.exclude(by=None).exists()


@pytest.mark.parametrize(
    "note", ["=1+1", "- một\r\n- hai", "12", "\uf02d a\u200b\ufeff\u2028\x1b\uffffb", "<script>alert(1)</script>"]
)
def test_a_note_stays_text(bloc, note, tmp_path):
    bloc.enter("xa-a").fill("xa-a", {"rate": "60"}, note)
    head = bloc.enter("@head")
    for path in ("units/xa-a", "preview", "history"):
        assert b"<script>alert" not in head.get(path).content
    head.export().extractall(tmp_path / "export")
    table = (tmp_path / "export/reports.csv").read_text("utf-8-sig")
    assert not [
        cell for row in csv.reader(StringIO(table), delimiter=table[4]) for cell in row if cell.startswith(("=", "-"))
    ]
    assert cr.score(cr.load(tmp_path / "export"))["xa-a"].total == 80
    assert head.verified().bloc.at("final")["xa-a"].notes["rate"] == cr.read_value(note)


def test_every_moment_is_a_folder_with_its_record(bloc):
    appraiser = bloc.enter("@appraiser")
    appraiser.fill("xa-a", {"rate": "60"}, "lần một")
    moment = quote(Figure.objects.last().at.isoformat())
    appraiser.fill("xa-a", {"rate": "40"}, "lần hai")
    assert [appraiser.verified(query)["xa-a"].total for query in ("", f"?at={moment}")] == [70, 80]
    assert [appraiser.get(f"export?at={at}").status for at in ("2001-01-01", "x")] == [404, 400]


def test_files_are_what_their_unit_sent(bloc):
    clerk = bloc.enter("xa-a")
    for name in ("../../x", "<b>.html", "đ" * 255, "a:b?.txt"):
        file = upload("x", "<script>")
        file._name = name  # as no browser calls it
        clerk.submit("units/xa-a", {"file:rate": file})
    for file in Evidence.objects.all():
        page = clerk.get(f"/evidence/{file.pk}")
        assert (page.headers["Content-Disposition"][:10], page.content) == ("attachment", b"<script>")
    names = [name for name in bloc.enter("@head").export().namelist() if name.startswith("evidence/xa-a/")]
    assert [name.split("-", 2)[2] for name in names] == ["x", "_b_.html", "đ" * 60, "a_b_.txt"]


def test_only_the_head_removes_a_submitted_file(bloc):
    clerk = bloc.enter("xa-a")
    head = bloc.enter("@head")
    clerk.hand_in("xa-a", {"file:rate": upload("nham.pdf", "riêng")})
    path = f"/evidence/{Evidence.objects.get().pk}"
    assert [person.post(path).status for person in (clerk, head)] == [403, 409]
    head.post(path, {"reason": "đính kèm nhầm"})
    assert (head.get(path).status, bytes(Evidence.objects.get().data)) == (404, b"")
    assert "nham.pdf" in head.get("history?kind=remove_file").text


def test_an_upload_fills_the_form_and_saves_nothing(bloc):
    clerk = bloc.enter("xa-a")
    excel = clerk.get("units/xa-a/excel").content
    table = "Đơn vị;Tỷ lệ hồ sơ đúng hạn;Số cây đã trồng\nXã A;60,5;1.500\nXã B;1;1"
    page = clerk.post("units/xa-a/upload", {"report": upload("so-lieu.csv", table)})
    assert "Đã điền 1 mục" in page.text
    assert bloc.total("xa-a") == 95
    clerk.fill("xa-a", page=page)
    assert [bloc.total("xa-a"), bloc.total("xa-b")] == [Fraction("80.25"), 90]
    clerk.fill("xa-a", page=clerk.post("units/xa-a/upload", {"report": upload("phieu.xlsx", excel)}))
    assert bloc.total("xa-a") == 95
    assert (
        "không có số liệu nào" in bloc.enter("xa-b").post("units/xa-b/upload", {"report": upload("a.xlsx", excel)}).text
    )
    assert (
        "sai.csv:2"
        in clerk.post("units/xa-a/upload", {"report": upload("sai.csv", table.replace("60,5", "nhiều"))}).text
    )


def test_a_figure_is_computed_and_a_part_is_held_to_its_whole(database, folder):
    measures = """measures:
  files: {title: Hồ sơ, unit: count, low: 0, high: 99}
  late: {title: Trễ hạn, unit: count, low: 0, high: 99, part_of: files}
  mark: {title: Mức, unit: percent, rule: core.banded, with: {table: {"0": 100, otherwise: 50}}, from: {value: late}, low: 0, high: 100}
"""
    edit(folder / "covenant.yaml", "measures:\n", measures)
    edit(folder / "covenant.yaml", "{actual: rate}", "{actual: mark}")
    bloc = Bloc.from_folder(folder)

    assert "lớn hơn tổng số" in bloc.enter("xa-a").fill("xa-a", {"files": "2", "late": "3"}).text
    bloc.enter("xa-a").fill("xa-a", {"files": "3", "late": "2"}, then="hand-in")

    assert bloc.total("xa-a") == 25 + 50


def test_cross_scores_are_given_by_their_jurors_only(database, folder):
    marks = "".join(
        f"  by_{name}: {{title: Xã {name} chấm, unit: percent, low: 0, high: 100, decimals: 0, juror: xa-{name}}}\n"
        for name in "abc"
    )
    edit(folder / "covenant.yaml", "measures:\n", f"measures:\n{marks}")
    edit(folder / "covenant.yaml", "{actual: rate}", "{actual: {mean: [by_a, by_b, by_c]}}")
    bloc = Bloc.from_folder(folder)
    assert "người chấm chéo" in bloc.enter("xa-a").fill("xa-a", {"by_b": "100", "not_applicable:by_c": "có"}, "x").text
    assert not Figure.objects.exclude(by=None).exists()
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    page = bloc.enter("xa-b").submit(
        "cross-scores", {"value:xa-a/by_b": "80", "value:xa-a/by_c": "1", "value:xa-c/by_b": "800"}
    )
    assert page.form()[1]["value:xa-c/by_b"] == "800"
    assert bloc.total("xa-a") is None
    bloc.enter("xa-c").submit("cross-scores", {"value:xa-a/by_c": "60"})
    assert bloc.total("xa-a") == 35 + 50
    bloc.enter("@appraiser").fill("xa-a", {"not_applicable:by_c": "có"}, "vắng họp", then="appraise")
    bloc.enter("xa-b").submit("cross-scores", {"value:xa-a/by_b": "10"})
    assert bloc.total("xa-a") == 40 + 50


@pytest.mark.parametrize(("typed", "remedy"), [("485/500", "thì ghi 90 vào ô tỷ lệ"), ("90..95", "Chỉ ghi số")])
def test_what_is_no_number_is_quoted_as_it_was_typed(bloc, typed, remedy):
    (problem,) = bloc.enter("xa-a").fill("xa-a", {"rate": typed}).main.xpath(".//p[@data-problem='rate']/text()")
    assert problem.startswith(f"“{typed}” không phải là số")
    assert remedy in problem


@pytest.mark.parametrize(("written", "stored"), [("", None), ("283", "283")])
def test_a_filled_table_may_give_or_omit_a_figure_for_information(database, written, stored):
    def table(score="", figure=""):
        rows = ["STT;Tiêu chí;ĐVT;Điểm chuẩn;Cách chấm;Tự chấm", "I;Nhiệm vụ;;100;;", f"1;Báo cáo;;100;;{score}"]
        rows += ["II;Số liệu tổng hợp;;;;", f"1;Số tập thể được khen;tập thể;;Không tính điểm;{figure}"]
        return upload("bang.csv", "\n".join(rows))

    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table())
    head.change("setup/criteria/II.1", {"way": "proposed"})
    head.change("setup/units", {"names": "Xã A"})
    page = head.post("units/xa-a/upload", {"report": table(90, written)})
    assert "không ghi được" not in page.text

    head.fill("xa-a", page=page)
    assert {figure.value for figure in Figure.objects.all()} == {"90", stored} - {None}
    assert bloc.total("xa-a") == 90
