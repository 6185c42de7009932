"""The Windows bundle, used through its batch files under Wine. `.ci/windows` prepares Wine and runs this."""

import contextlib
import csv
import os
import re
import shutil
import subprocess
import urllib.parse
import urllib.request
import zipfile
from pathlib import Path

import docx
import openpyxl
import pytest

from covenant_rules._office.cli import run

BUNDLE = os.environ.get("COVENANT_RULES_BUNDLE")
pytestmark = [pytest.mark.external, pytest.mark.skipif(not BUNDLE, reason="run by .ci/windows")]

TABLE = [
    ("TT", "Nội dung thi đua", "Điểm chuẩn", "Cách chấm điểm"),
    ("I", "Nhiệm vụ", "100", ""),
    ("1", "Hồ sơ giải quyết đúng hạn", "60", "Chấm theo tỷ lệ hoàn thành"),
    ("2", "Gửi báo cáo đúng hạn", "40", "Mỗi báo cáo chậm trừ 2 điểm"),
]


def start(batch_file, **variables):
    # Under Wine, Python starts only when its output is a pipe.
    return subprocess.Popen(
        ["wine", "cmd", "/c", batch_file.name],
        cwd=batch_file.parent,
        env=os.environ | variables,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
    )


def call(bundle, line, **variables):
    script = bundle / "typed.bat"
    script.write_bytes(f"@{line}\r\n".encode("ascii"))
    return start(script, **variables)


def type_at_prompt(bundle, folder, command):
    (home() / "command.bat").write_bytes(f'@cd /d "%FOLDER%"\r\n@covenant-rules {command}\r\n'.encode("ascii"))
    process = call(bundle, "Dong-lenh.bat /c command.bat", FOLDER=f"Z:{folder}".replace("/", "\\"))
    output, _ = process.communicate(timeout=600)
    assert process.returncode == 0, output
    return output


def home():
    users = Path(os.environ["WINEPREFIX"], "drive_c", "users")
    return next(user for user in users.iterdir() if user.name != "Public")


def unzip(folder):
    with zipfile.ZipFile(BUNDLE) as archive:
        archive.extractall(folder)
    return folder


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    return unzip(tmp_path_factory.mktemp("windows") / "Thi đua (1)")


@contextlib.contextmanager
def server(bundle):
    with call(bundle, "Chay-may-chu.bat --port 0") as process:
        try:
            yield next(line.strip() for line in process.stdout if line.startswith("http://"))
        finally:
            subprocess.run(["wineserver", "--kill"], check=True)
            subprocess.run(["wineserver", "--wait"], check=True)


def submit(browser, url, **fields):
    with browser.open(url) as response:
        token = re.search(r'name="csrfmiddlewaretoken" value="(\w+)"', response.read().decode())[1]
        form_url = response.url
    body = urllib.parse.urlencode({**fields, "csrfmiddlewaretoken": token}).encode()
    with browser.open(form_url, body) as response:
        return response.read().decode()


def new_browser():
    return urllib.request.build_opener(urllib.request.HTTPCookieProcessor(), urllib.request.ProxyHandler({}))


def write_word_table(path):
    document = docx.Document()
    table = document.add_table(0, len(TABLE[0]))
    for texts in TABLE:
        for cell, text in zip(table.add_row().cells, texts, strict=True):
            cell.text = text
    document.save(path)


def fill_form(path, figures):
    workbook = openpyxl.load_workbook(path)
    results = next(column for column in workbook.worksheets[0].iter_cols() if column[0].value == "cr:value")
    open_cells = [cell for cell in results if not cell.protection.locked]
    for cell, figure in zip(open_cells, figures, strict=True):
        cell.value = figure
    workbook.save(path)


def test_the_demos_run_and_the_bundle_installs_once(bundle, tmp_path):
    type_at_prompt(bundle, tmp_path, "demo --out demo.html")
    assert "Công an tỉnh Kiên Giang" in (tmp_path / "demo.html").read_text(encoding="utf-8")

    output = type_at_prompt(bundle, tmp_path, "demo province")
    assert "Kiên Giang" in output
    assert "Installing" not in output


def test_a_year_goes_from_a_word_table_through_forms_to_a_signed_record(bundle, tmp_path):
    folder = tmp_path / "Khối xã"
    folder.mkdir()
    write_word_table(folder / "bang-diem.docx")
    type_at_prompt(bundle, folder, "import bang-diem.docx --out khoi --lang en")

    workbook = openpyxl.load_workbook(folder / "khoi/covenant.xlsx")
    for state in workbook["Review"]["G"][3:]:  # filled down, as a person who has checked the rules would do
        state.value = "Confirmed"
    heading = next(cell for row in workbook["Units"].iter_rows() for cell in row if cell.value == "Title (Vietnamese)")
    heading.offset(row=1).value = "An Bình"
    heading.offset(row=2).value = "Hòa Lợi"
    workbook.save(folder / "khoi/covenant.xlsx")

    type_at_prompt(bundle, folder, "form khoi --out forms")
    fill_form(folder / "forms/an-binh.xlsx", [90, 1])
    fill_form(folder / "forms/hoa-loi.xlsx", [100, 3])
    type_at_prompt(bundle, folder, "score khoi --reports forms --out scores.csv")
    with (folder / "scores.csv").open(encoding="utf-8-sig") as stream:
        totals = {row["unit"]: float(row["total"]) for row in csv.DictReader(stream)}
    assert totals == {"an-binh": 54 + 38, "hoa-loi": 60 + 34}

    type_at_prompt(bundle, folder, "papers khoi --reports forms --out papers")
    assert list(folder.glob("papers/bien-ban*.docx"))

    type_at_prompt(bundle, folder, "keygen --out key.pem")
    type_at_prompt(bundle, folder, "record khoi --reports forms --sign key.pem --out record.json")
    assert run(["verify", str(folder / "record.json"), "--key", str(folder / "key.pub.pem")]) == 0


def results_in(path):
    """Return the first worksheet. The warnings after it name files as each system does."""
    return list(openpyxl.load_workbook(path).worksheets[0].values)


def test_workers_score_a_folder_of_folders_as_one_process_does_here(bundle, tmp_path, monkeypatch):
    shutil.copytree(Path(__file__).parents[2] / "specs/kien-giang", tmp_path / "2026/Kiên Giang")
    monkeypatch.chdir(tmp_path)
    for ending in ("csv", "xlsx"):
        type_at_prompt(bundle, tmp_path, f"score 2026 --out there.{ending} --jobs 2 --lang vi")
        assert run(["score", "2026", "--out", f"here.{ending}", "--jobs", "1", "--lang", "vi"]) == 0

    assert "Công an tỉnh Kiên Giang" in Path("there.csv").read_text(encoding="utf-8")
    assert Path("there.csv").read_bytes() == Path("here.csv").read_bytes()
    assert results_in("there.xlsx") == results_in("here.xlsx")


def test_an_account_made_on_the_first_page_survives_a_backup_and_a_move_of_the_bundle(bundle):
    password = "mật khẩu để thử 2026"
    with server(bundle):
        link = (home() / "du-lieu-thi-dua/first-run.txt").read_text(encoding="utf-8").strip()
        submit(new_browser(), link, full_name="Thư ký thử", name="thuky", password1=password, password2=password)
        backup = call(bundle, "Chay-may-chu.bat backup saved.zip")
        output, _ = backup.communicate(timeout=600)
        assert backup.returncode == 0, output

    restore = call(bundle, "Chay-may-chu.bat restore saved.zip")
    output, _ = restore.communicate(timeout=600)
    assert restore.returncode == 0, output

    moved = bundle.rename(bundle.with_name("Chỗ khác"))
    try:
        with server(moved) as url:
            assert "Thư ký thử" in submit(new_browser(), url, username="thuky", password=password)
        assert "covenant-rules 0." in type_at_prompt(moved, moved, "--version")
    finally:
        moved.rename(bundle)


@pytest.mark.parametrize("name", ["Chay-may-chu.bat", "Chay-may-chu-cho-ca-mang.bat", "Dong-lenh.bat"])
def test_a_batch_file_opened_inside_the_zip_says_to_unzip(name, tmp_path):
    with zipfile.ZipFile(BUNDLE) as archive:
        archive.extract(name, tmp_path)
    output, _ = start(tmp_path / name).communicate(timeout=60)
    assert "Unzip first" in output


def test_a_computer_without_python_is_told_which_to_install(tmp_path):
    output, _ = start(unzip(tmp_path) / "Chay-may-chu.bat", WINEPATH="").communicate(timeout=60)
    assert "Install Python 3.15" in output
