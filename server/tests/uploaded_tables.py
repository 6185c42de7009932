"""Years that are opened from a few rows of a scoring table."""

from covenant_rules_server.models import Sheet, Year, new_key

from .people import account, upload

HOURS = "Giờ giấc làm việc;10;Mỗi trường hợp vi phạm trừ 1 điểm"
TRAFFIC = "An toàn giao thông;20;Mỗi trường hợp vi phạm trừ 5 điểm"


def table(*rows):
    return upload(
        "bang.csv",
        "\n".join(["TT;Nội dung;Điểm;Cách chấm", *(f"{number};{row}" for number, row in enumerate(rows, 1))]),
    )


def confirm_all(head):
    """Tick every box on the page of open rows."""
    page = head.get("setup/open-rows")
    return head.change(page, dict.fromkeys(page.main.xpath(".//input[@type='checkbox']/@name"), "on"))


def open_table(*rows):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table(*rows))
    head.change("setup/units", {"names": "Xã A"})
    return head, bloc


def lose_plugin(sheet):
    """Leave an edition as after a restart without the plugin that gave it a rule."""
    assert "core.graded" in sheet.covenant
    Sheet.objects.filter(pk=sheet.pk).update(covenant=sheet.covenant.replace("core.graded", "gone.graded"))
    Year.objects.update(cache_key=new_key())
