"""What the head is asked and told where an edit touches targets or conditions."""

import json
from io import BytesIO

import openpyxl
import pytest
from covenant_rules._office.cli import run

from covenant_rules_server.services.editions import draft_of

from ..assigned_target import FOREST, PAGE, WORDS, clerk_of, open_cluster, register, report
from ..people import upload
from ..uploaded_tables import HOURS, TRAFFIC, open_table, table

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("database")]


@pytest.fixture
def year(database):
    head, cluster = open_cluster(words=WORDS)
    head.change(PAGE, FOREST)
    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "200")
    report(clerk, cluster, "150")
    return head, cluster


def workbook(cluster, folder, replaced):
    for part in ("covenant", "registrations"):
        (folder / f"{part}.yaml").write_text(draft_of(cluster.year).rules.texts[part], "utf-8")
    assert run(["sheet", str(folder), "--out", str(folder / "new.xlsx"), "--lang", "vi"]) == 0
    book = openpyxl.load_workbook(folder / "new.xlsx")
    for row in book["Đơn vị"]:
        for cell in row:
            cell.value = replaced(cell.value)
    saved = BytesIO()
    book.save(saved)
    return {"covenant": upload("covenant.xlsx", saved.getvalue())}


def test_a_workbook_adjusts_a_level_until_the_unit_types_again(year, tmp_path):
    head, cluster = year
    page = head.submit("setup/upload", workbook(cluster, tmp_path, lambda value: 300 if value == 200 else value))
    assert "Xã A, Chỉ tiêu về Trồng rừng (ha): 200 → 300" in page.text
    assert not page.main.xpath(".//details//tbody/tr/th/text()")
    head.submit(page)
    assert head.get("units/xa-a").form("seen")[1]["value:target:1/1:target"] == ""
    head.approve("xa-a")
    assert cluster.total("xa-a") == 50

    head.post("units/xa-a/send-back", {"reason": "giao lại"})
    head.fill("xa-a", {"target:1/1:target": "200"}, "như cũ")
    head.approve("xa-a")
    assert cluster.total("xa-a") == 75

    words = "Hỏi “Trồng rừng (ha)”, càng thấp càng tốt, cộng lại: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."
    head.change(PAGE, {"wording": words})
    assert cluster.total("xa-a") == 100


def test_a_warning_about_a_cell_reaches_the_head(year, tmp_path):
    head, cluster = year
    edited = workbook(cluster, tmp_path, lambda value: "Chỉ tiêu 9" if str(value).startswith("Chỉ tiêu 1") else value)
    page = head.submit("setup/upload", edited)
    assert "Chỉ tiêu 9" in page.text
    assert "200 → —" not in page.text


def test_a_table_says_what_it_does_not_change_and_what_it_drops(year):
    head, cluster = year

    def send(title, unit, words):
        text = f"TT\tNội dung\tĐVT\tĐiểm\tCách chấm\n1\t{title}\t{unit}\t100\t{words}"
        return head.submit("setup/upload", {"covenant": upload("bang.csv", text)}).text

    assert "vẫn như cũ" not in send("Trồng rừng", "ha", WORDS)
    assert not draft_of(cluster.year).open_rows
    assert "vẫn như cũ" in send("Trồng rừng", "km", WORDS)
    assert "vẫn như cũ" in send("Trồng rừng", "ha", WORDS.replace("tính theo tỷ lệ", "0 điểm"))
    assert "Trồng rừng: Không nhận ra" in send("Trồng cây", "ha", WORDS)


def test_a_level_that_nobody_typed_here_is_asked_about_too():
    head, cluster = open_cluster()
    head.change(PAGE, FOREST)
    registrations = draft_of(cluster.year).rules.definition("registrations")
    registrations["units"][0]["targets"] = {"1": {"target": 200}}
    head.change("setup/texts", {"registrations": json.dumps(registrations)})

    head.change(PAGE, {"name": "Lúa", "way": "assigned", "indicator": "Lúa"}, {"keys:target:1/1:target": "~"})

    assert not draft_of(cluster.year).rules.registrations["xa-a"].targets


def test_a_tie_breaker_on_a_replaced_row_is_named():
    head, bloc = open_table(HOURS, TRAFFIC)
    covenant = draft_of(bloc.year).rules.definition("covenant")
    covenant["ranking"]["tie_breakers"] = [{"points": "1"}]
    head.change("setup/texts", {"covenant": json.dumps(covenant)})

    page = head.submit("setup/upload", {"covenant": table(TRAFFIC)})

    assert "trước đây xét “Giờ giấc làm việc” nay xét “An toàn giao thông”" in page.text


def test_slots_of_one_title_keep_their_order():
    slots = ["Chỉ tiêu;10;"] * 2
    head, bloc = open_table(*slots, HOURS)
    for number, below in enumerate(("proportion", "nothing"), 1):
        head.change(f"setup/criteria/{number}", {"way": "registered", "below": below})

    head.change("setup/upload", {"covenant": table(HOURS, *slots)})

    criteria = draft_of(bloc.year).rules.bloc.covenant.criteria
    assert [one.slot and one.slot.with_["below"] for one in criteria] == [None, "proportion", "nothing"]
