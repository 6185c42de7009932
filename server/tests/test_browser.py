"""A province lives through its year in a browser, by what is written on the pages and nothing else."""

import gzip
import json
import re
import shutil
import unicodedata
from fractions import Fraction
from io import BytesIO
from zipfile import ZipFile

import covenant_rules as cr
import pytest
from django.contrib.auth.hashers import PBKDF2PasswordHasher
from docx import Document

from .conftest import SMALL, shared_file
from .decree import month_of_work
from .pages import PASSWORD, text_of
from .people import word_table
from .processes import Remote, package, program

pytestmark = pytest.mark.external

Axe = package("COVENANT_RULES_BROWSER", "axe_playwright_python.sync_playwright").Axe
playwright = package("COVENANT_RULES_BROWSER", "playwright.sync_api")
expect = playwright.expect

PATIENCE = 120_000  # milliseconds: the machine may be busy
NO_NETWORK = [
    "--disable-background-networking",
    "--disable-quic",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
]
NARROW = {"width": 360, "height": 640}
WIDE = {"width": 1100, "height": 700}
PHONE = {"viewport": NARROW, "has_touch": True, "is_mobile": True}
SEEN = "at => { const { x, y } = at.getBoundingClientRect(); return at === document.elementFromPoint(x + 9, y + 20) }"


@pytest.fixture
def enter(any_database, pytestconfig):
    """Return the function by which somebody accepts an invitation. No page may complain, or ask another host."""
    chromium = program(
        "COVENANT_RULES_BROWSER", "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome"
    )
    noise = []

    def enter(link, name, *, keyboard=False, has_account=False, **screen):
        context = browser.new_context(**{"viewport": WIDE, **screen})
        context.set_default_timeout(PATIENCE)
        context.on("console", lambda message: noise.append(message.text))
        context.on("weberror", lambda error: noise.append(str(error.error)))
        context.on(
            "request", lambda asked: asked.url.startswith(("http://127.0.0.1:", "data:")) or noise.append(asked.url)
        )
        person = Person(context.new_page(), keyboard, pytestconfig.getoption("pictures"))
        person.page.on("dialog", lambda dialog: dialog.accept())
        person.page.goto(link)
        if has_account:
            return person.write("Tên đăng nhập", name).write("Mật khẩu", PASSWORD).press("Vào")
        if name in ("thu-ky", "so-a"):
            person.look("first-run" if name == "thu-ky" else "invitation")
        person.write("Họ và tên", name.title()).write("Tên đăng nhập", name)
        return person.write("Mật khẩu mới", PASSWORD).write("Nhập lại mật khẩu", PASSWORD).press("Vào")

    expect.set_options(PATIENCE)
    with playwright.sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=chromium, args=["--no-sandbox", "--disable-gpu", *NO_NETWORK])
        yield enter
        browser.close()
    assert [line for line in noise if not re.search("ERR_INTERNET_DISCONNECTED|status of 40[349]", line)] == []


class Person:
    def __init__(self, page, keyboard, pictures):
        self.page = page
        self.keyboard = keyboard
        self.pictures = pictures

    def reach(self, place):
        """Press Tab until a place has the focus, and see it there."""
        place = place.element_handle()
        while not place.evaluate("place => place === document.activeElement"):
            self.page.keyboard.press("Tab")
        assert place.evaluate(SEEN)

    def field(self, label):
        return self.page.get_by_label(re.compile(rf"^\s*{re.escape(label)}")).first

    def write(self, label, text):
        if self.keyboard:
            self.reach(self.field(label))
            self.page.keyboard.insert_text(text)
        else:
            self.field(label).fill(text)
        return self

    def choose(self, label, option):
        self.field(label).select_option(option)
        return self

    def attach(self, label, name, content):
        self.field(label).set_input_files({"name": name, "mimeType": "application/octet-stream", "buffer": content})
        return self

    def click(self, text):
        self.page.locator("a, button, summary").filter(has_text=re.compile(rf"^{re.escape(text)}$")).first.press(
            "Enter"
        )
        return self

    def press(self, *names):
        """Follow links and buttons, each of which leads to a page."""
        for name in names:
            with self.page.expect_navigation():
                self.click(name)
        return self

    def download(self, name):
        with self.page.expect_download() as download:
            self.click(name)
        return download.value.path()

    def see(self, text):
        expect(self.page.locator("main")).to_contain_text(text, use_inner_text=True)
        return self

    def look(self, name):
        """Find that the page fits a phone."""
        own = self.page.viewport_size
        is_wanted = self.pictures and not any(self.pictures.glob(f"{name}-*.png"))
        for size in (WIDE, NARROW) if is_wanted else (NARROW,):
            self.page.set_viewport_size(size)
            if is_wanted:
                self.page.screenshot(
                    path=self.pictures / f"{name}-{size['width']}.png",
                    full_page=True,
                    clip={"x": 0, "y": 0, **size, "height": 2000},
                )
            assert self.page.evaluate("document.documentElement.scrollWidth") <= size["width"], name
        self.page.set_viewport_size(own)
        return self

    def examine(self, name):
        """Find nothing that keeps people out, in dark and in light."""
        for scheme, rules in (("dark", {"runOnly": ["color-contrast"]}), ("light", {})):
            self.page.emulate_media(color_scheme=scheme)
            findings = Axe().run(self.page, options={"resultTypes": ["violations"], **rules})
            assert findings.response["violations"] == [], findings.generate_report()
        return self.look(name)

    def open_bloc(self, title, name, table):
        self.press("Các khối", "Mở khối mới").write("Tên khối", title).write("Năm", "2026")
        self.choose("Năm này chấm điểm", "False")
        return self.attach("Bảng điểm", name, table).look("new-year").press("Đọc bảng điểm", "Thêm đơn vị")

    def invite(self):
        self.press("Thành viên", "Tạo lời mời").look("members")
        return [field.input_value() for field in self.page.locator(".secret").all()]

    def approve(self, round_, who="đơn vị"):
        return self.press("Bảng chung", round_).click("Chọn cả trang").press(f"Phê duyệt các {who} đã chọn")

    def next_thing(self):
        """Go to the first page and press what it offers; return its words, or nothing if it says to wait."""
        offer = self.press("Các khối").page.locator(".next a")
        if not offer.count():
            return ""
        words = offer.inner_text()
        self.press(words)
        return words

    def hand_in(self):
        return self.press("Xem lại và nộp phiếu").look("check-answers").press("Nộp phiếu")

    def export(self, folder):
        """Return the standings of the exported folder, which its record must give, too."""
        shutil.unpack_archive(
            self.press("Bảng chung").download("Tải thư mục của năm, kèm hồ sơ kết quả"), folder, "zip"
        )
        standings = cr.score(cr.load(folder))
        assert (
            cr.verify((folder / "record.json").read_bytes()).standings.to_dict()["units"]
            == standings.to_dict()["units"]
        )
        return standings


def test_from_an_empty_server_to_the_board(enter, installation, tmp_path):
    secretary = enter(installation().start().first_run_link(), "thu-ky")
    secretary.open_bloc("Cụm 2", "cum-2.docx", word_table()).write("Tên các đơn vị", "Xã C\nXã D").press("Lưu")
    secretary.press("Thời hạn, quyền xem, người ký").write("Hạn nộp", "2001-06-30").look("settings").press("Lưu")
    secretary.press("Bảng chung", "Xã C").click("Điền từ tệp Excel hoặc Word")
    secretary.attach("Biểu mẫu Excel", "tu-cham.docx", word_table({"1.1": 30, "1.2": 30, "2.1": 20, "2.2": "8,5"}))
    secretary.press("Đọc tệp").see("Tổng 88,5").press("Lưu và xác nhận đã thẩm định")

    secretary.open_bloc("Khối 1", "khoi-1.docx", word_table()).write("Tên các đơn vị", "1. Sở A\n2. Sở B").press("Lưu")
    secretary.press("1.1 Thu ngân sách").choose(
        "Cách tính điểm", "Chỉ tiêu riêng do từng đơn vị tự chọn, cho khối nhiều ngành"
    ).look("criterion").press("Lưu")
    secretary.press("Thêm hình thức khen thưởng").write("Tên", "Cờ").choose(
        "Số phiếu kín", "Quá nửa số thành viên"
    ).choose("Trong số đã đủ phiếu", "rank").look("award")
    secretary.press("Lưu").examine("setup")
    links = secretary.invite()
    first = enter(links[0], "so-a")
    second = enter(links[1], "so-b", java_script_enabled=False)
    for clerk, target in ((first, "200"), (second, "50")):
        clerk.press("Phiếu của mình").write("Tên chỉ tiêu", "Thu (tỷ đồng)").write("Mức đăng ký", target)
        clerk.choose("Cách tính điểm", "Theo tỷ lệ hoàn thành").hand_in()
    first.look("targets")
    secretary.approve("Đăng ký chỉ tiêu")

    def report(clerk, round_, revenue):
        clerk.press("Bảng chung", round_, "Phiếu của mình").write("Thu (tỷ đồng)", revenue)
        return clerk.write("Cải cách", "30").write("Phát động", "20").write("Chế độ", "9,5")

    report(first, "Sơ kết", "100").see("Tổng 79,5").hand_in()
    report(second, "Sơ kết", "20").hand_in()
    secretary.approve("Sơ kết").press("Công bố kết quả").see("1 Sở A 79,50 2 Sở B 75,50")
    first.keyboard = True
    report(first, "Tổng kết", "190").attach("Đính kèm tệp", "bao-cao.pdf", b"1").examine("form").hand_in()
    report(second, "Tổng kết", "50").hand_in()
    first.press("Bảng chung", "Sở B").choose("Ý kiến: Cải cách", "Không đồng ý").write("Lý do: Cải cách", "hồ sơ trễ")
    first.press("Lưu").see("1 số liệu phải xem lại").look("dispute")
    secretary.press("Bảng chung", "Tổng kết").examine("home").press("Sở B").see("So-A (so-a), Sở A: “hồ sơ trễ”")
    secretary.write("Cải cách", "25").write("Lý do: Cải cách", "theo sổ").look("appraisal").press(
        "Lưu và xác nhận đã thẩm định"
    )
    secretary.approve("Tổng kết").press("Vi phạm, dữ kiện").look("facts").press("Kiểm phiếu")
    secretary.write("Số người dự", "2").write("Sở A", "2").look("votes").press("Lưu", "Công bố kết quả")
    secretary.see("1 Sở A 97,50 Cờ 2 Sở B 94,50").look("summary")
    assert [result.total for result in secretary.export(tmp_path / "export")] == [97.5, 94.5]
    with ZipFile(secretary.press("Văn bản").look("papers").download("Tờ trình khen thưởng")) as paper:
        assert "Sở A" in paper.read("word/document.xml").decode()
    secretary.press("Nhật ký").look("history").press("Thiết lập", "Sở B").write("Tên", "Sở Bê").press("Lưu").look(
        "changes"
    )
    secretary.press("Bỏ bản sửa", "Toàn văn (YAML)").look("texts").press("Thiết lập").click("Chép sang năm sau").press(
        "Mở năm sau"
    )
    first.press("Các khối").see("Khối 1 · 2027").press("Kết quả").look("results").press("Đăng xuất").look("welcome")

    secretary.press("Các khối").look("years").press("Sao lưu", "Sao lưu ngay").look("backups").press("Các khối")
    board = enter(*secretary.invite(), "ban").press("Theo dõi mọi khối", "2026").examine("board")
    board.see("Sơ kết (1): Xã D").see("1. Sở A (97,50) · Cờ").press("English").see("All blocs")


def test_a_month_of_decree_335_on_a_phone(enter, installation, tmp_path):
    head = enter(installation().start().first_run_link(), "lanh-dao", **PHONE).press(
        "Mở khối mới", "Đánh giá công chức theo Nghị định 335"
    )
    head.write("Tên cơ quan", "Văn phòng").write("Năm", "2025").look("starter").press(
        "Tiếp tục", "Thêm công chức"
    ).look("add-units")
    head.write("Tên các công chức", "Công chức A\nCông chức B").choose("Vị trí", "chuyen-mon").press("Lưu")
    official = enter(head.invite()[0], "cong-chuc-a", **PHONE).press("Tháng 5").look("month").press("Phiếu của mình")
    page = official.page
    tasks = [
        ("Hộ tịch", "1,5", "10", "8", "4", ""),
        ("Chứng thực", "1", "3", "3", "", ""),
        ("Báo cáo", "2", "1", "1", "", ""),
    ]
    for row, task in enumerate(tasks):
        for column, text in enumerate(task):
            page.locator(".task").nth(row).locator("input").nth(column).fill(text)
    for number in range(1, 11):
        page.locator(f'[name="value:1.{number}@t5"]').fill("2,5")
    official.see("Tổng 82,75").examine("tasks")  # 25 + 70 x (17 + 15.5 + 17) / 60
    assert page.evaluate("document.documentElement.scrollHeight") < 11 * NARROW["height"]

    page.context.set_offline(True)
    official.click("Lưu").see("Chưa gửi được đến máy chủ")
    page.context.set_offline(False)
    page.reload()
    page.locator("#figures .recover").press("Enter")  # the form for files has a hidden one
    official.see("Tổng 82,75")
    cookies = page.context.cookies()
    page.context.clear_cookies()
    official.click("Lưu").see("Phiên làm việc đã hết")
    page.context.add_cookies(cookies)
    official.hand_in().see("Đã nộp phiếu")
    assert page.evaluate("localStorage.length") == 0

    head.press("Bảng chung", "Tháng 5", "Công chức B").click("Nghỉ cả kỳ, không đánh giá").choose("Tháng 5", "có")
    head.write("Lý do: Tháng 5", "nghỉ ốm").press("Lưu và xác nhận đã thẩm định").approve("Tháng 5", "công chức").press(
        "Công bố kết quả"
    )
    official.press("Kết quả", "Văn phòng · 2025 · Tháng 5").see("82,75")
    assert "Công chức B" not in page.content()
    official.press("Diễn giải điểm: Công chức A").see("82,75").look("account")
    head.press("Thiết lập", "Cấp dưới").look("staff").press("Các khối", "Thành viên").look("administrators").press(
        "Các khối", "Văn phòng · 2025"
    )
    standings = head.export(tmp_path / "export")
    assert standings["cong-chuc-a"].card.periods["t5"].exact == Fraction("82.75")
    assert standings["cong-chuc-b"].card.periods["t5"] is None


def test_the_chair_chooses_between_equals_under_decree_335(enter, installation, tmp_path):
    """Of six officials, A and B have 30 + 70 points and the others 30 + 56. Five good ones allow one excellent."""
    tasks_done = {"A": 10, "B": 10, "C": 8, "D": 8, "E": 8, "G": 8}
    names = "\n".join(f"Công chức {letter}" for letter in tasks_done)
    server = installation().start()
    head = enter(server.first_run_link(), "lanh-dao")
    head.press("Mở khối mới", "Đánh giá công chức theo Nghị định 335")
    head.write("Tên cơ quan", "Văn phòng").write("Năm", "2025").press("Tiếp tục", "Thêm công chức")
    head.write("Tên các công chức", names).choose("Vị trí", "chuyen-mon").press("Lưu")
    appraiser = Remote(server.url)  # 72 forms are sent sooner without the browser
    appraiser.sign_in("lanh-dao")
    head.press("Bảng chung")
    for month in range(1, 13):
        address = head.page.get_by_role("link", name=f"Tháng {month}", exact=True).get_attribute("href")
        for letter, done in tasks_done.items():
            form = f"{address}units/cong-chuc-{letter.lower()}"
            saved = appraiser.submit(form, month_of_work(month, done), having="seen", to=f"{form}/appraise")
            assert "chưa lưu được" not in saved.text

    head.approve("Tổng kết", "công chức").press("Vi phạm, dữ kiện", "Nhóm (0)")
    head.press("Không ai trong danh sách là người đứng đầu").press("Công bố kết quả").see("Chưa công bố").look("tie")
    head.press("Nếu bằng nhau ở suất cuối, hãy ghi quyết định của hội nghị")
    head.choose("Công chức", "Công chức B").choose("Xếp loại", "Hoàn thành xuất sắc nhiệm vụ")
    head.write("Cấp quyết định", "Chủ tịch").write("Lý do", "theo cuộc họp").press("Thêm").look("decision")
    head.press("Bảng chung", "Công bố kết quả").look("chosen")

    head.see("Công chức A 100,00 Hoàn thành tốt nhiệm vụ").see("Công chức B 100,00 Hoàn thành xuất sắc nhiệm vụ")
    head.see("Công chức C 86,00 Hoàn thành tốt nhiệm vụ")
    classes = dict(cr.conclude(head.export(tmp_path / "export")).classes)
    assert classes.pop("cong-chuc-b") == "hoan-thanh-xuat-sac"
    assert list(classes.values()) == ["hoan-thanh-tot"] * 5


def test_from_a_bloc_to_the_province_by_forms(enter, installation):
    server = installation().start()
    head = enter(server.first_run_link(), "thu-ky").open_bloc(
        "Khối 1", "covenant.yaml", (SMALL / "covenant.yaml").read_bytes()
    )
    head.write("Tên các đơn vị", "Xã A\nXã B\nXã Cũ").press("Lưu", "Sáp nhập").field("Xã Cũ").check()
    head.choose("Số cây", "Cộng lại").examine("merger").press("Lưu").see("Sáp nhập: Xã Cũ")
    head.press("Xếp loại").write("Tên", "Tốt").write("Từ điểm", "tám").page.fill("[name=name-1]", "Khá")
    head.press("Lưu").examine("classes").write("Từ điểm", "8").press("Lưu", "Xã B").look("unit").press(
        "Quay lại", "Làm tròn, xếp hạng"
    )
    head.choose("Khi thiếu", "zero").look("ranking").press("Lưu", "1.2 Trồng cây").look("bands").press(
        "Quay lại", "1.3 Kế hoạch"
    )
    head.choose("Cách tính điểm", "Các đơn vị chấm chéo, lấy trung bình").press("Lưu")
    clerk = (
        enter(head.invite()[0], "so-a")
        .look("unit-home")
        .press("Chấm chéo")
        .write("Kế hoạch", "8,5")
        .examine("cross-scores")
        .press("Lưu")
    )
    clerk.press("Các khối", "Đổi mật khẩu").look("password")
    for name, path in (("forbidden", "board"), ("not-found", "nothing")):
        clerk.page.goto(f"{server.url}/{path}")
        clerk.see("Chưa thực hiện được").look(name)
    head.press("Gỡ vai trò").see("người cuối cùng").examine("refused").press(
        "Về trang đầu", "Khối 1 · 2026", "Tổng kết", "Xã B"
    )
    head.write("Tỷ lệ hồ sơ", "90").write("Lý do: Tỷ lệ hồ sơ", "theo sổ").press("Lưu").approve("Tổng kết")
    head.see("Xã A: chưa nộp phiếu").examine("asked").press("Vẫn phê duyệt", "Công bố kết quả").see(
        "Xã B 53,50 Tốt"
    )  # 45, and the juror's 8,5
    head.press("Các khối", "Theo dõi mọi khối", "Xét chung các khối").write("Tên cơ quan", "Toàn tỉnh").write(
        "Năm", "2026"
    ).press("Tiếp tục")
    head.field("Khối 1").check()
    head.look("member-blocs").press("Lưu", "Thêm hình thức khen thưởng").write("Tên", "Cờ").choose(
        "Thuộc nhóm", "Đơn vị dẫn đầu khối, cụm"
    )
    head.press("Lưu", "Cờ").look("edit-award").press("Quay lại", "Bỏ hình thức khen thưởng").look("remove-award")
    head.press("Quay lại", "Kết quả lấy từ nơi khác").look("links").press(head.page.inner_text(".links a")).look(
        "new-link"
    )
    head.press("Bảng chung").click("Chọn cả trang").press("Phê duyệt các đơn vị đã chọn", "Công bố kết quả").see(
        "1 Xã B 53,5000 Cờ"
    )


def test_the_largest_real_table_is_sent_whole(enter, installation):
    table = shared_file("tables/tien-giang-bang-diem.docx")
    head = enter(installation().start().first_run_link(), "thu-ky").open_bloc(
        "Môi trường", table.name, table.read_bytes()
    )
    head.write("Tên các đơn vị", "Huyện A").press("Lưu").look("real-setup").press("Xác nhận các dòng chưa rõ").look(
        "open-rows"
    )
    clerk = enter(*head.invite(), "huyen-a").press("Phiếu của mình").look("real-form")
    count = clerk.page.locator("section > div > .field > input").evaluate_all(
        "inputs => inputs.map(input => input.value = '0').length"
    )
    assert count > 50
    clerk.press("Xem lại và nộp phiếu").see(f"Đã lưu {count} mục")


def test_the_form_of_lam_dong_on_a_phone_without_scripts_and_an_election(enter, installation):
    table = shared_file("tables/lam-dong.docx")
    head = enter(installation().start().first_run_link(), "thu-ky").press("Mở khối đầu tiên từ bảng điểm")
    head.write("Tên khối", "Cải cách hành chính").write("Năm", "2020").attach(
        "Bảng điểm", table.name, table.read_bytes()
    )
    head.choose("Năm này chấm điểm", "False").field("Đơn vị tự ghi điểm").check()
    head.press("Đọc bảng điểm", "Thêm đơn vị").write("Tên các đơn vị", "Sở A\nSở B\nSở C").press("Lưu")
    head.press("Thêm khen thưởng cá nhân").look("personal-award").press("Quay lại", "Thêm cuộc bầu")
    head.write("Chức danh", "Khối trưởng năm sau").examine("election").press("Lưu")
    link, other, _ = head.invite()
    head.page.goto(other)
    head.see("Thu-Ky (thu-ky)").look("invitation-signed-in")

    clerk = enter(link, "so-a", java_script_enabled=False, **PHONE).press("Điền và nộp phiếu").look("steps")
    page = clerk.page
    clerk.press("Xem lại và nộp phiếu").see("Còn thiếu").look("review-missing").press("Điền tiếp")
    expect(page.locator(".field:visible")).to_have_count(0)
    page.locator(".steps a").first.click()
    first = page.locator(".field > input:visible").first
    first.fill("nhiều")
    clerk.page.get_by_role("button", name="Lưu và tiếp tục").click()
    clerk.see("1 mục chưa lưu được").look("error-summary")
    page.locator(".summary a").click()
    expect(first).to_be_in_viewport()
    for step in range(page.locator(".steps li").count() - 1):  # the last holds the special cases
        assert page.evaluate("document.documentElement.scrollHeight") < 10 * NARROW["height"]
        for field in page.locator(".field > input:visible").all():
            field.fill("0")
        if step == 0:
            first.fill("0,25")
        with page.expect_navigation():
            page.get_by_role("button", name="Lưu và tiếp tục").click()
        clerk.look("step")
    clerk.hand_in().see("Đã nộp phiếu").see("Tổng 0,25")

    head.press("Các khối").look("next-step").press("Thẩm định 1 phiếu").examine("long-form").press("Kiểm phiếu")
    head.write("Số người dự", "3").write("Sở B", "2").write("Sở A", "1").press("Lưu").approve("Tổng kết")
    head.press("Vẫn phê duyệt", "Công bố kết quả").see("Chưa công bố").press(
        "Vẫn công bố"
    )  # two units have reported nothing
    assert "Khối trưởng năm sau" in head.page.locator("tr", has_text="Sở B").inner_text()
    assert "Khối trưởng năm sau" not in head.page.locator("tr", has_text="Sở A").inner_text()


def test_a_cross_scored_year_with_a_ballot_by_what_the_first_page_offers(enter, installation):
    head = enter(installation().start().first_run_link(), "thu-ky").press("Mở khối đầu tiên từ bảng điểm")
    head.write("Tên khối", "Khối 1").write("Năm", "2020").attach("Bảng điểm", "khoi-1.docx", word_table())
    head.choose("Năm này chấm điểm", "False").press("Đọc bảng điểm")
    assert head.next_thing() == "Ghi danh sách đơn vị"
    head.write("Tên các đơn vị", "Sở A\nSở B\nSở C").press("Lưu", "2.1 Phát động phong trào")
    head.choose("Cách tính điểm", "Các đơn vị chấm chéo, lấy trung bình").press("Lưu", "Thêm hình thức khen thưởng")
    head.write("Tên", "Cờ").choose("Số phiếu kín", "Quá nửa số thành viên")
    head.choose("Trong số đã đủ phiếu", "Ai xếp hạng cao hơn").press("Lưu")
    assert head.next_thing() == "Gửi lời mời cho các đơn vị"
    links = [field.input_value() for field in head.press("Tạo lời mời").page.locator(".secret").all()]
    clerks = [enter(link, f"so-{letter}") for link, letter in zip(links, "abc", strict=True)]

    for clerk, revenue, mark in zip(clerks, ("40", "35", "30"), ("20", "15", "10"), strict=True):
        assert clerk.next_thing() == "Điền và nộp phiếu"
        clerk.write("Thu ngân sách", revenue).write("Cải cách", "30").write("Chế độ", "10").hand_in()
        if clerk is clerks[0]:
            assert head.next_thing() == ""
            head.see("đang chờ điểm chấm chéo của Sở B; Sở C")
        assert clerk.next_thing() == "Chấm chéo cho 2 đơn vị"
        for field in clerk.page.locator(".field > input").all():
            field.fill(mark)
        clerk.press("Lưu")
    for left in (3, 2, 1):
        assert head.next_thing() == f"Thẩm định {left} phiếu"
        head.press("Lưu và xác nhận đã thẩm định")
    assert head.next_thing() == "Phê duyệt 3 phiếu"
    head.press("Phê duyệt mọi đơn vị đã thẩm định")
    assert head.next_thing() == "Ghi kết quả kiểm phiếu"
    head.write("Số người dự", "3").write("Sở A", "3").press("Lưu")
    assert head.next_thing() == "Xem lại rồi công bố kết quả"
    head.press("Công bố kết quả")

    assert clerks[2].next_thing() == "Xem kết quả đã công bố"
    clerks[2].see(
        "1 Sở A 92,50 Cờ 2 Sở B 90,00 3 Sở C 87,50"
    )  # 80, 75 and 70, and the mean of the two other jurors' marks
    with ZipFile(clerks[2].download("Biên bản (Word)")) as minutes:
        assert "92,5" in minutes.read("word/document.xml").decode()


def letters(text):
    return "".join(re.findall(r"[^\W\d]", unicodedata.normalize("NFC", text).casefold()))


def test_no_rule_of_a_real_table_is_missing_from_the_covenant_to_sign(enter, installation):
    table = shared_file("tables/tien-giang-bang-diem.docx")
    head = enter(installation().start().first_run_link(), "thu-ky").open_bloc(
        "Môi trường", table.name, table.read_bytes()
    )
    head.write("Tên các đơn vị", "Huyện A").press("Lưu")
    setup = head.page.url.partition("setup")[0] + "setup"

    def signed():
        head.page.goto(setup.removesuffix("setup") + "papers")
        paper = Document(str(head.download(head.page.inner_text("a[href*='giao-uoc.docx']"))))
        return " ".join(node.text or "" for node in paper.element.iter() if node.tag.endswith("}t"))

    assert "chưa được xác nhận" in signed()
    head.page.goto(setup)
    head.press("Xác nhận các dòng chưa rõ")
    for box in head.page.get_by_role("checkbox").all():
        box.check()
    head.press("Lưu")
    paper = signed()

    assert "Lưu ý:" not in paper
    rows = max(Document(table).tables, key=lambda one: len(one.rows)).rows
    passages = [line for row in rows[2:] for line in row.cells[1].text.splitlines()]
    rules = [passage for passage in passages if re.search(r"(?i)\b(trừ|cộng|thưởng)\b.*\d|\d.*điểm", passage)]
    assert len(rules) > 50
    printed = letters(paper)
    assert [rule for rule in rules if letters(re.sub(r"^\w{1,2}[.)] ", "", rule)) not in printed] == []


@pytest.mark.parametrize("width", [375, 1280])
def test_a_clerk_registers_three_targets(enter, installation, width):
    slot = {
        "title": "Chỉ tiêu đăng ký",
        "points": 10,
        "registered": {"unfilled": "pending", "with": {"below": "proportion"}},
    }
    terms = cr.definition(cr.load(SMALL))["covenant"] | {"measures": {}, "scale": 30}
    terms["contents"] = [
        {
            "id": "1",
            "title": "Nhiệm vụ",
            "points": 30,
            "criteria": [{"id": f"1.{number}", **slot} for number in (1, 2, 3)],
        }
    ]
    secretary = enter(installation().start().first_run_link(), "thu-ky")
    secretary.open_bloc("Khối", "covenant.yaml", json.dumps(terms).encode()).write("Tên các đơn vị", "Xã A").press(
        "Lưu"
    )
    clerk = enter(secretary.invite()[0], "xa-a", viewport={"width": width, "height": 800}).press("Phiếu của mình")

    def box(name):
        return clerk.page.locator(f'[name="value:slot:{name}"]')

    box("1.1:unit").fill("%")
    box("1.1:use").select_option(label="Tỷ lệ điều tra, khám phá án")
    box("1.2:use").select_option(label="Thu ngân sách trên địa bàn")
    box("1.3:title").fill("Tuần tra")
    box("1.3:use").select_option("police.wanted")
    box("1.3:use").select_option("")
    box("1.3:way").select_option("higher")
    for name, target in {"1.1": "80", "1.2": "4000", "1.3": "200"}.items():
        box(f"{name}:target").fill(target)

    assert box("1.1:unit").is_hidden()
    clerk.see("Thu ngân sách (triệu đồng), tối thiểu").look("targets")
    clerk.hand_in().see("Đã nộp phiếu").see("Tuần tra")
    secretary.press("Bảng chung", "Xã A").look("appraisal-of-targets")


def twenty_targets():
    """Return the units of 20 made-up targets, and a Word table that states their rule in one paragraph."""
    units = ["ha", "tỷ đồng", "người", "km", "%"] * 4
    rows = [("TT", "Nội dung", "ĐVT", "Điểm chuẩn"), ("I", "Kinh tế, xã hội", "", 900)]
    rows += [(n, f"Việc được giao {chr(64 + n)}", unit, 50 - n % 2 * 10) for n, unit in enumerate(units, 1)]
    rows += [("II", "Phong trào thi đua", "", 100), (21, "Phát động phong trào", "", 100)]
    document = Document()
    table = document.add_table(0, 4)
    for row in rows:
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = str(text)
    document.add_paragraph(
        "Chỉ tiêu đạt 100% kế hoạch được đủ điểm; không đạt thì lấy kết quả chia kế hoạch nhân điểm chuẩn, riêng các "
        "tỷ lệ cần giảm thì lấy kế hoạch chia kết quả. Cứ vượt 5% thì cộng 2% điểm chuẩn, tối đa 10% điểm chuẩn."
    )
    stream = BytesIO()
    document.save(stream)
    return units, stream.getvalue()


def test_the_head_states_the_rule_of_twenty_targets_once(enter, installation):
    units, table = twenty_targets()
    head = enter(installation().start().first_run_link(), "thu-ky").open_bloc("Cụm xã", "bang.docx", table)
    head.write("Tên các đơn vị", "Xã A").press("Lưu").look("waiting-targets")

    head.press("Quy tắc chung của các chỉ tiêu").choose("Khi chưa đạt", "ratio").write("Điểm thưởng mỗi", "2%")
    head.write("Mỗi bước", "5").write("Điểm thưởng cao nhất", "10%").press("Tính ví dụ").see("41,6")
    for line, unit in zip(head.page.locator("form > .target").all(), units, strict=True):
        line.get_by_label("Cao hay thấp").select_option("lower" if unit == "%" else "higher")
        if unit != "%":
            line.get_by_label("Cộng được").select_option("sum")
    head.examine("shared-rule").press("Lưu").look("stated-targets").see("Đã lưu")
    assert "chưa rõ" not in head.page.inner_text("main")

    head.page.get_by_role("link", name="Việc được giao P").click()
    head.see("Các lựa chọn ít dùng").look("criterion").press("Lưu")
    expect(head.page.get_by_role("link", name="Việc được giao P")).to_be_in_viewport()
    expect(head.page.get_by_text("Đã lưu.")).to_be_in_viewport()


def deductions(*titles):
    rows = [f"{number};{title};20;Mỗi trường hợp trừ 1 điểm" for number, title in enumerate(titles, 1)]
    return "\n".join(["TT;Nội dung;Điểm;Cách chấm", *rows]).encode()


def test_unsaved_text_comes_back_under_its_own_question_or_is_only_shown(enter, installation):
    head = enter(installation().start().first_run_link(), "thu-ky")
    head.open_bloc("Cụm", "bang.csv", deductions("Giờ giấc", "Báo cáo", "Hội họp", "Khác", "Khác"))
    head.write("Tên các đơn vị", "Xã A").press("Lưu")
    clerk = enter(head.invite()[0], "xa-a").press("Bảng chung", "Tổng kết", "Phiếu của mình")

    def fields(part):
        return clerk.page.locator(f"#figures [name^='{part}:']:visible").all()

    def shown(part):
        return [field.input_value() for field in fields(part)]

    for field, cases in zip(fields("value"), "12345", strict=True):
        field.fill(cases)
    fields("note")[1].fill("theo sổ")
    clerk.page.reload()
    clerk.page.locator("#figures .recover").click()
    assert shown("value") == list("12345")

    table = deductions("Báo cáo", "Hội họp", "Khác", "Khác")
    head.press("Thiết lập", "Tải bảng điểm khác").attach("Bảng điểm", "bang.csv", table).press("Lưu", "Áp dụng")
    clerk.press("Lưu").see("Giao ước vừa được sửa").press("Quay lại")
    clerk.page.locator("#figures .recover").click()
    assert (shown("value"), shown("note")) == (["2", "3", "", ""], ["theo sổ", "", "", ""])
    expect(clerk.page.locator(".unplaced li")).to_have_text(
        [*map(re.compile, ("Giờ giấc.*: 1", "Khác.*: 4", "Khác.*: 5"))]
    )
    clerk.look("unplaced").press("Lưu").see("Đã lưu 2 mục")

    head.press("1 Báo cáo").write("Điểm chuẩn", "35")
    other_tab = Person(head.page.context.new_page(), keyboard=False, pictures=None)
    other_tab.page.goto(head.page.url)
    other_tab.press("Thiết lập", "Tải bảng điểm khác").attach("Bảng điểm", "bang.csv", deductions("Hội họp", "Báo cáo"))
    other_tab.press("Lưu", "Áp dụng")
    head.press("Lưu").see("Giao ước vừa được sửa").press("Quay lại").click("Điền lại").see("Điểm chuẩn: 35")
    assert (head.field("Tên").input_value(), head.field("Điểm chuẩn").input_value()) == ("Hội họp", "20")


def test_a_double_click_sends_a_form_once(enter, installation):
    head = enter(installation().start().first_run_link(), "thu-ky")
    page = head.page
    posts = []
    page.on("request", lambda request: request.method == "POST" and posts.append(request.url))

    def double_click(name):
        """Click again once the first request is under way; a slow line leaves time for that."""
        posts.clear()
        line = page.context.new_cdp_session(page)
        line.send("Network.enable")
        speed = {"offline": False, "latency": 400, "downloadThroughput": -1, "uploadThroughput": -1}
        line.send("Network.emulateNetworkConditions", speed)
        with page.expect_navigation():
            page.get_by_role("button", name=name).evaluate("one => { one.click(); setTimeout(() => one.click(), 150) }")
        line.detach()
        assert len(posts) == 1

    head.press("Mở khối mới").write("Tên khối", "Cụm").write("Năm", "2026").attach(
        "Bảng điểm", "bang.docx", word_table()
    )
    head.choose("Năm này chấm điểm", "False")
    double_click("Đọc bảng điểm")
    head.press("Làm tròn, xếp hạng")  # Its form has a field named `method`.
    double_click("Lưu")
    head.press("Thêm đơn vị").write("Tên các đơn vị", "Xã A").press("Lưu", "Bảng chung", "Tổng kết", "Xã A")
    head.click("Điền từ tệp Excel hoặc Word").download("Tải biểu mẫu Excel")
    head.write("Cải cách", "25").write("Lý do: Cải cách", "theo sổ").press("Lưu").see("Đã lưu 1 mục")
    head.press("Thiết lập", "1.1 Thu ngân sách").write("Điểm chuẩn", "45").press("Lưu")
    double_click("Áp dụng")
    head.see("Đã áp dụng bản sửa").press("Thêm đơn vị").write("Tên các đơn vị", "Xã B").press("Lưu")
    page.go_back()
    head.write("Tên các đơn vị", "Xã C").press("Lưu").see("Đã lưu bản sửa")


def second_tab_of(person):
    """Return a colleague with the same roles, whose browser holds no draft of *person*."""
    context = person.page.context.browser.new_context()
    context.add_cookies(person.page.context.cookies())
    colleague = Person(context.new_page(), keyboard=False, pictures=None)
    colleague.page.goto(person.page.url)
    return colleague


def test_a_restored_draft_replaces_the_newer_entry_of_a_colleague_only_after_the_question(enter, installation):
    head = enter(installation().start().first_run_link(), "lanh-dao")
    head.press("Mở khối mới", "Đánh giá công chức theo Nghị định 335")
    head.write("Tên cơ quan", "Văn phòng").write("Năm", "2025").press("Tiếp tục", "Thêm công chức")
    head.write("Tên các công chức", "An").choose("Vị trí", "chuyen-mon").press("Lưu")
    first = enter(head.invite()[0], "cong-chuc").press("Tháng 5", "Phiếu của mình")
    second = second_tab_of(first)

    def type_tasks(person, *tasks):
        for row, task in enumerate(tasks):
            for column, text in enumerate(task):
                person.page.locator(".task").nth(row).locator("input").nth(column).fill(text)

    def shown(person):
        cells = person.page.locator(".task input, [name$=':1.1@t5']:not([type=file])").all()
        return [cell.input_value() for cell in cells if cell.input_value()]

    type_tasks(first, ("Hộ tịch", "1", "10", "8"))
    first.page.locator("[name='value:1.1@t5']").fill("3")
    type_tasks(second, ("Báo cáo", "2", "5", "5", "1"), ("Chứng thực", "1", "3", "3"))
    second.page.locator("[name='value:1.1@t5']").fill("4,75")
    second.page.locator("[name='note:1.1@t5']").fill("theo sổ")
    colleagues = shown(second.press("Lưu"))

    first.page.reload()
    first.page.locator("#figures .recover").click()
    assert shown(first) == ["Hộ tịch", "1", "10", "8", "3"]
    first.press("Lưu").see("2 mục chưa lưu được").see("vừa ghi “4,75 · theo sổ”")
    second.page.reload()
    assert shown(second) == colleagues
    first.press("Lưu").see("Đã lưu 2 mục")


def test_typed_figures_outlast_the_upload_of_a_damaged_file(enter, installation):
    head = enter(installation().start().first_run_link(), "thu-ky")
    head.open_bloc("Cụm", "bang.docx", word_table()).write("Tên các đơn vị", "Xã A").press("Lưu")
    head.press("Bảng chung", "Tổng kết", "Xã A").write("Cải cách", "25").write("Chế độ", "9")
    head.click("Điền từ tệp Excel hoặc Word").attach("Biểu mẫu Excel", "hong.xlsx", b"PK damaged").press("Đọc tệp")

    head.page.locator("#figures .recover").click()
    assert [head.field(label).input_value() for label in ("Cải cách", "Chế độ")] == ["25", "9"]


def clerk_at_a_form(enter, server):
    head = enter(server.first_run_link(), "thu-ky")
    head.open_bloc("Cụm", "bang.docx", word_table()).write("Tên các đơn vị", "Xã A").press("Lưu")
    return enter(head.invite()[0], "xa-a").press("Bảng chung", "Tổng kết", "Phiếu của mình")


def test_a_draft_on_offer_outlasts_the_saving_of_anything_else(enter, installation):
    clerk = clerk_at_a_form(enter, installation().start())
    offer = clerk.page.locator("#figures .draft")
    clerk.write("Thu ngân sách", "35").write("Cải cách", "25").attach("Đính kèm tệp", "bao-cao.pdf", b"1")
    clerk.page.reload()

    clerk.press("Lưu").see("Không có gì thay đổi")
    assert offer.is_visible()
    clerk.write("Chế độ", "9").write("Phát động", "nhiều").press("Lưu").see("1 mục chưa lưu được")
    assert offer.is_visible()
    clerk.write("Phát động", "18.0").press("Lưu").see("Đã lưu 1 mục")
    offer.locator(".recover").click()

    labels = ("Thu ngân sách", "Cải cách", "Phát động", "Chế độ")
    assert [clerk.field(label).input_value() for label in labels] == ["35", "25", "18", "9"]
    expect(clerk.page.locator("#figures .missing-files li")).to_have_text([re.compile("Thu ngân sách.*: bao-cao.pdf")])
    clerk.examine("missing-file").press("Lưu").see("Tổng 87")
    assert offer.is_visible()  # the file is still missing
    clerk.attach("Đính kèm tệp", "bao-cao.pdf", b"1").press("Lưu").see("bao-cao.pdf")
    assert (offer.is_visible(), clerk.page.evaluate("localStorage.length")) == (False, 0)


def test_a_draft_is_offered_above_the_form_and_outlasts_typing_in_its_rows(enter, installation):
    clerk = clerk_at_a_form(enter, installation().start())
    clerk.write("Thu ngân sách", "35").write("Minh chứng, ghi chú: Cải cách", "theo sổ")
    clerk.page.reload()

    first_control = clerk.page.locator("#figures :is(button, input, select, textarea):visible").first
    expect(first_control).to_have_text("Điền lại", timeout=5_000)
    clerk.write("Minh chứng, ghi chú: Thu ngân sách", "báo cáo 12").write("Cải cách", "25")
    clerk.examine("draft-on-offer")
    first_control.click()

    labels = ("Thu ngân sách", "Minh chứng, ghi chú: Thu ngân sách", "Cải cách", "Minh chứng, ghi chú: Cải cách")
    assert [clerk.field(label).input_value() for label in labels] == ["35", "báo cáo 12", "25", "theo sổ"]
    clerk.press("Lưu").see("Đã lưu 2 mục")
    assert clerk.page.evaluate("localStorage.length") == 0


def test_signing_out_asks_before_it_erases_a_draft(enter, installation):
    clerk = clerk_at_a_form(enter, installation().start()).write("Cải cách", "25").press("Bảng chung")
    other_tab = Person(clerk.page.context.new_page(), keyboard=False, pictures=None)
    other_tab.page.goto(clerk.page.url)
    questions = []
    other_tab.page.once("dialog", lambda dialog: (questions.append(dialog.message), dialog.dismiss()))

    other_tab.click("Đăng xuất")
    assert ["chưa lưu" in question for question in questions] == [True]
    assert other_tab.press("Các khối").see("Cụm").page.evaluate("localStorage.length") == 1
    assert clerk.press("Đăng xuất").see("Mật khẩu").page.evaluate("localStorage.length") == 0  # this tab answers yes


def test_a_server_that_hangs_leaves_no_earlier_saved_standing(enter, installation):
    clerk = clerk_at_a_form(enter, installation().start()).write("Cải cách", "25").press("Lưu").see("Đã lưu 1 mục")
    unanswered = []
    clerk.page.route("**/health", lambda route: unanswered.append(route))  # noqa: PLW0108  (Playwright needs a function)

    clerk.write("Chế độ", "9").click("Lưu")
    assert clerk.page.locator(".message.success").count() == 0
    clerk.see("Chưa gửi được đến máy chủ")
    clerk.page.unroute("**/health")
    assert clerk.press("Lưu").see("Đã lưu 1 mục").field("Chế độ").input_value() == "9"


def test_typed_figures_outlast_a_sign_in_that_expires(enter, installation):
    server = installation().start()
    clerk = clerk_at_a_form(enter, server).write("Cải cách", "25").write("Chế độ", "9")
    with server.connect() as database:
        database.execute("UPDATE django_session SET expire_date = '2001-01-01 00:00:00'")
        database.commit()

    clerk.click("Lưu").see("Phiên làm việc đã hết")
    clerk.page.reload()
    clerk.write("Tên đăng nhập", "xa-a").write("Mật khẩu", PASSWORD).press("Vào")
    clerk.press("Lưu").see("Không có gì thay đổi").page.locator("#figures .recover").click()
    clerk.press("Lưu").see("Đã lưu 2 mục")

    assert sorted(server.rows("figure", "value")) == [("25",), ("9",)]
    assert clerk.page.evaluate("localStorage.length") == 0


def test_a_row_that_release_0_25_called_settled_is_confirmed_and_gives_its_former_points(enter, installation):
    """Both stored years have 20 and 29 points under a cap that reaches one of two clauses; one is published."""
    server = installation()
    server.data.mkdir()
    stored = gzip.decompress((SMALL.parent / "several-lines-0.25.0.sqlite3.gz").read_bytes())
    (server.data / "year.sqlite3").write_bytes(stored)
    with server.connect() as database:
        database.execute(
            "UPDATE covenant_rules_server_member SET password = ?", [PBKDF2PasswordHasher().encode(PASSWORD, "salt")]
        )
        database.commit()
    head = enter(server.start().url, "thu-ky", has_account=True)
    notice = "chưa xác nhận cách tính của: Chế độ báo cáo"

    head.page.goto(f"{server.url}/results/1")
    head.see("20,00").see("29,00")
    head.page.goto(f"{server.url}/rounds/1/papers")
    assert "20,00" in text_of(head.download("Biên bản").read_bytes())

    head.page.goto(f"{server.url}/rounds/3/")
    head.see(notice).see(re.compile(r"Xã A\s+20\s"))
    expect(head.page.get_by_role("button", name="Công bố kết quả")).to_be_disabled()
    head.press("Thiết lập", "Xác nhận các dòng chưa rõ").see("(Trừ tối đa 4 điểm)").see("là 20: 0 điểm")
    expect(head.examine("open-rows").field("Chế độ báo cáo")).not_to_be_checked()
    head.field("Chế độ báo cáo").check()
    head.page.locator(".read-rule").filter(has_text="Mỗi lần vắng trừ 2 điểm").get_by_role("checkbox").check()
    head.press("Lưu", "Áp dụng", "Bảng chung", "Tổng kết", "Công bố kết quả").see("Kết quả đã công bố").see(
        "20,00"
    ).see("29,00")


def cross_scored_bloc(enter, installation):
    """Return the head of three units whose row 2.1 is cross-scored, and the units' invitations."""
    head = enter(installation().start().first_run_link(), "thu-ky").press("Mở khối đầu tiên từ bảng điểm")
    head.write("Tên khối", "Khối 1").write("Năm", "2020").attach("Bảng điểm", "khoi-1.docx", word_table())
    head.choose("Năm này chấm điểm", "False").press("Đọc bảng điểm", "Thêm đơn vị")
    head.write("Tên các đơn vị", "Sở A\nSở B").press("Lưu", "2.1 Phát động phong trào")
    head.choose("Cách tính điểm", "Các đơn vị chấm chéo, lấy trung bình").press("Lưu")
    return head, head.invite()


def test_two_clerks_on_one_form_and_a_juror_after_a_correction(enter, installation):
    head, links = cross_scored_bloc(enter, installation)
    clerk, rival = (enter(link, f"so-{letter}") for link, letter in zip(links, "ab", strict=True))
    clerk.next_thing()
    clerk.write("Thu ngân sách", "30").write("Cải cách", "20").write("Chế độ", "10").press("Lưu")
    colleague = second_tab_of(clerk)
    colleague.write("Thu ngân sách", "38").write("Cải cách", "28").press("Lưu")

    clerk.write("Thu ngân sách", "ba lăm").write("Minh chứng, ghi chú: Cải cách", "theo sổ").press("Lưu")
    clerk.see("vừa ghi “38”").see("vừa ghi “28”").look("two-clerks")
    clerk.write("Thu ngân sách", "35").press("Lưu").see("Đã lưu 2 mục")
    assert [clerk.field(label).input_value() for label in ("Thu ngân sách", "Cải cách")] == ["35", "28"]
    clerk.hand_in()

    rival.next_thing()
    rival.write("Thu ngân sách", "40").write("Cải cách", "30").write("Chế độ", "10").hand_in()
    for juror, mark in ((clerk, "19"), (rival, "7,25")):
        assert juror.next_thing() == "Chấm chéo cho 1 đơn vị"
        juror.page.locator(".field > input").fill(mark)
        juror.press("Lưu")
    for _form in range(2):
        head.next_thing()
        head.press("Lưu và xác nhận đã thẩm định")
    head.press("Thiết lập", "1.1 Thu ngân sách").write("Điểm chuẩn", "45").press("Lưu", "Áp dụng")
    head.press("Thiết lập", "2.1 Phát động phong trào").write("Điểm chuẩn", "25").press("Lưu")
    head.see("từ 20 thành 25, còn 2 điểm chấm chéo của Sở A, Sở B").look("marks-in-a-proposal").press("Áp dụng")
    head.press("Bảng chung", "Sở B").write("Lý do trả lại", "xem lại").press("Trả lại phiếu")

    clerk.page.reload()
    clerk.see("Điểm này đã chốt").see("19").look("fixed-marks")
    expect(clerk.page.locator(".field > input")).to_have_count(0)
