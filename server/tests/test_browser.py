"""A bloc of six lives through its year in a browser, by what is written on the pages and nothing else."""

import csv
import os
import re
import shutil
import socket
import subprocess
import sys

import covenant_rules as cr
import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect, sync_playwright

from .conftest import FOLDER

pytestmark = pytest.mark.external

BROWSERS = ("chromium", "chromium-browser", "google-chrome", "chrome")
START = "from covenant_rules_server.command import main; main()"
PHONE = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}
SCREENS = {"bo-doi-bien-phong": {"keyboard": True, **PHONE}, "toa-an": {"java_script_enabled": False}}
PRINTED = FOLDER.parent / "2017/reports.csv"
DIRECTIVE, THIRD = "Điểm thực hiện Chỉ thị số 05 (điểm)", "Kết quả chỉ tiêu thứ ba (minh họa) (%)"
MILITARY, POLICE = "Bộ Chỉ huy Quân sự tỉnh Kiên Giang", "Công an tỉnh Kiên Giang"
BALLOTS = {"Suy tôn đơn vị dẫn đầu": POLICE, "Bầu Khối trưởng": "Thanh tra tỉnh", "Bầu Khối phó": MILITARY}
SEEN = "at => { const { x, y } = at.getBoundingClientRect(); return at === document.elementFromPoint(x + 9, y + 20) }"


@pytest.fixture
def links(tmp_path):
    """The links that a server prints; it begins with the figures that were printed in 2017, and no ballots."""
    folder = shutil.copytree(FOLDER, tmp_path / "2017")
    shutil.copy(PRINTED, folder)
    policy = (folder / "awards.yaml").read_text("utf-8")
    (folder / "awards.yaml").write_text(policy.partition("\nfacts:")[0], "utf-8")
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = str(free.getsockname()[1])
    command = [sys.executable, "-c", START, folder, "--data", tmp_path / "data", "--host", "127.0.0.1", "--port", port]
    own = os.environ | {"COVENANT_RULES_DATABASE": ""}
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=own) as server:
        yield dict(server.stdout.readline().split() for _ in range(8))
        server.terminate()


@pytest.fixture
def enter():
    """Return the function that lets somebody in. No browser may complain, or ask another host for anything."""
    found, noise = next(filter(None, map(shutil.which, BROWSERS)), None), []
    if found is None:
        assert os.environ.get("COVENANT_RULES_BROWSER") != "required", "apt-get install chromium"
        pytest.skip("no Chromium on this machine: apt-get install chromium")

    def enter(link, name=None, *, keyboard=False, **screen):
        context = browser.new_context(**screen)
        context.set_default_timeout(300_000)
        context.on("console", lambda message: noise.append(message.text))
        context.on("weberror", lambda error: noise.append(str(error.error)))
        context.on("request", lambda asked: asked.url.startswith("http://127.0.0.1:") or noise.append(asked.url))
        person = Person(context.new_page(), keyboard)
        person.page.goto(link)
        return person.write("Họ và tên của bạn", name).press("Vào") if name else person

    expect.set_options(300_000)  # milliseconds: the machine may be busy
    with sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=found, args=["--no-sandbox", "--disable-gpu"])
        yield enter
        browser.close()
    assert noise == []


class Person:
    def __init__(self, page, keyboard):
        self.page, self.keyboard = page, keyboard

    def reach(self, place):
        """Press Tab until a place has the focus, and see it there."""
        place = place.element_handle()
        while not place.evaluate("place => place === document.activeElement"):
            self.page.keyboard.press("Tab")
        assert place.evaluate(SEEN)

    def write(self, label, text):
        place = self.page.get_by_label(label, exact=True)
        listed = place.evaluate("place => place.type") == "select-one"
        if self.keyboard:
            self.reach(place)
            self.page.keyboard.type(text[0] if listed else text)  # one letter chooses in a list
        else:
            (place.select_option if listed else place.fill)(text)
        return self

    def press(self, name):
        button, link = (self.page.get_by_role(role, name=name, exact=True) for role in ("button", "link"))
        if self.keyboard:
            self.reach(button.or_(link))
            self.page.keyboard.press("Enter")
        else:
            button.or_(link).click()
        return self

    def see(self, text):
        expect(self.page.get_by_role("main")).to_contain_text(text)
        return self

    def examine(self):
        """Find nothing that keeps people out, in light and in dark."""
        for scheme, rules in (("light", {}), ("dark", {"runOnly": ["color-contrast"]})):
            self.page.emulate_media(color_scheme=scheme)
            self.page.wait_for_load_state()
            found = Axe().run(self.page, options={"resultTypes": ["violations"], **rules})
            assert found.response["violations"] == [], found.generate_report()
        return self

    def approve(self, count):
        """Approve the units that wait for it."""
        boxes = self.page.get_by_role("checkbox")
        expect(boxes).to_have_count(count)
        for box in boxes.all():
            box.check()
        self.press("Phê duyệt các đơn vị đã chọn")
        expect(boxes).to_have_count(0)
        return self


def test_a_year(enter, links, tmp_path):
    """Six units report, one disputes, one corrects late; what is published is what the command line computes."""
    every, printed = (path.read_text("utf-8").splitlines() for path in (FOLDER / "reports.csv", PRINTED))
    missing = {(unit, key): value.replace(".", ",") for unit, _, key, value, _ in csv.reader(set(every) - set(printed))}
    bloc, units = cr.load(FOLDER), {}
    for unit in list(links)[:6]:
        person = units[unit] = enter(links[unit], "Chị Hoa", **SCREENS.get(unit, {}))
        person.press("Phiếu của đơn vị")
        for row in (row for page in cr.questions(bloc, unit) for row in page.rows if row.is_asked):
            if (unit, row.key) in missing:
                person.write(row.title, missing[unit, row.key])
        if unit == "cong-an-tinh":
            expect(person.page.get_by_text("Tổng 981,25", exact=True)).to_be_visible()  # nothing is saved yet
            person.page.get_by_label(f"Đính kèm tệp: {DIRECTIVE}").set_input_files(PRINTED)
        person.press("Lưu và nộp phiếu").see("Đã nộp")
    police, inspectors = units["cong-an-tinh"], units["thanh-tra-tinh"]
    police.see("reports.csv").press("Bảng chung").press(MILITARY).write(f"Ý kiến: {DIRECTIVE}", "Không đồng ý")
    police.write(f"Lý do: {DIRECTIVE}", "chưa thấy kế hoạch").press("Lưu").see("1 số liệu phải xem lại").examine()
    police.press("Phiếu của đơn vị").see("reports.csv").page.context.clear_cookies(name="sessionid")  # as when its link was changed
    police.press("Lưu")
    expect(police.page.get_by_text("mở liên kết của mình ở một thẻ khác")).to_be_visible()
    appraiser = enter(links["@appraiser"], "Anh Tuấn").press(MILITARY).see("Chị Hoa, Công an tỉnh Kiên Giang: “chưa thấy kế hoạch”")
    appraiser.write(DIRECTIVE, "45").write(f"Lý do: {DIRECTIVE}", "chậm").press("Lưu").see("Đã lưu 1 mục")
    head = enter(links["@head"], "Bà Lan").approve(6)
    inspectors.write(THIRD, "97").press("Lưu").see("Ghi lý do").examine()
    inspectors.write(f"Minh chứng, và lý do sửa: {THIRD}", "thiếu quý bốn").press("Lưu").see("Đã lưu 1 mục")
    head.press("Bảng chung").see("Phê duyệt không còn hiệu lực: Chị Hoa, Thanh tra tỉnh đã sửa số liệu").examine()
    expect(head.page.get_by_role("button", name="Công bố kết quả")).to_be_disabled()
    head.approve(1).press("Kiểm phiếu")
    for ballot, unit in BALLOTS.items():
        head.write(f"Số người dự: {ballot}", "6").write(f"{unit}: {ballot}", "5")
    head.examine().press("Lưu").press("Công bố kết quả").see("Kết quả đã công bố")
    for page in ("Nhật ký", "Liên kết", "Kết quả"):
        head.press(page).examine()
    guest = enter(links["@head"].partition("join")[0]).examine().press("Xem kết quả đã công bố")
    guest.press("Xếp hạng, khen thưởng, diễn giải từng điểm").examine()
    tables = (guest.page.get_by_role("table", name=name) for name in ("Xếp hạng, điểm", "Hình thức khen thưởng"))
    rows = ([row.inner_text() for row in table.get_by_role("row").all()[1:]] for table in tables)
    ranks, awards = ([re.split(r"\s*\t\s*", row) for row in table] for table in rows)
    ranks = [(rank, unit, float(total.replace(",", "."))) for rank, unit, total, *_ in ranks]
    assert ranks[1:3] == [("2", "Thanh tra tỉnh", 974.75), ("3", MILITARY, 973.85)]  # 970.75 and 978.85 at first
    with head.press("Bảng chung").page.expect_download() as download:
        head.press("Tải thư mục của năm, kèm biên bản quyết định")
    shutil.unpack_archive(download.value.path(), tmp_path / "year", "zip")
    program = [sys.executable, "-m", "covenant_rules"]
    commands = ("score . --format csv", "awards .", "verify record.json")
    told = [subprocess.check_output([*program, *one.split()], cwd=tmp_path / "year", text=True) for one in commands]
    scored = csv.DictReader(told[0].splitlines())
    assert ranks == [(one["rank"], one["title_vi"], float(one["total"])) for one in scored]
    assert [(award, unit) for award, _, unit in awards] == re.findall(r"^  (\w.*): (.*)$", told[1], re.MULTILINE)
    assert "GIỐNG" in told[2]
