"""What works with attrs, cattrs, pluggy and PyYAML alone, and how the rest asks for the extra `office`."""

import datetime
import re
import shutil
import subprocess
import sys
import tomllib

import openpyxl
import pytest
import xlwt
from tests.docs.pages import ROOT, blocks

import covenant_rules as cr
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow

SMALL_INSTALL = """
import sys

INSTALLED = {"attr", "attrs", "cattrs", "typing_extensions", "pluggy", "yaml", *sys.stdlib_module_names}

class Absent:
    @staticmethod
    def find_spec(name, path=None, target=None):
        package = name.partition(".")[0]
        if package not in INSTALLED and not package.startswith(("covenant_rules", "_sysconfigdata")):
            raise ModuleNotFoundError(f"No module named {name!r}", name=name)

sys.meta_path.insert(0, Absent)
"""
YEAR = """
import json
import covenant_rules as cr

standings = cr.score(cr.load(sys.argv[1]))
units = json.loads(standings.to_json())["units"]
print([unit["total"] for unit in units])
print(next(iter(standings)).ledger.text("en"))
"""


EXAMPLE = ROOT / "specs/nghe-an/du-thao/2025"
ADVICE = '`pip install ".[office]"`'
# Prints the error of each call that it is given, on one line.
CALLS = """
from pathlib import Path
import covenant_rules as cr
from covenant_rules import model as m

bloc = cr.load("year")
standings = cr.score(bloc)
for call in sys.argv[1:]:
    try:
        print(eval(call))
    except Exception as error:
        print(type(error).__name__, *str(error).split())
"""


def run_python(program, *arguments, folder=None):
    command = [sys.executable, "-X", "utf8", "-c", program, *arguments]
    return subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8", check=False)


def run_small(program, *arguments, folder=None):
    return run_python(SMALL_INSTALL + program, *arguments, folder=folder)


def without(module):
    """Return the start of a program that has every package but one, as a host that needs some of them itself."""
    return f"import sys; sys.modules['{module}'] = None\n"


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    """A folder with a year in YAML and CSV, the same with its covenant in a workbook, and other sound workbooks."""
    folder = tmp_path_factory.mktemp("files")
    shutil.copytree(EXAMPLE, folder / "year")
    (folder / "book").mkdir()
    assert run(["sheet", str(EXAMPLE), "--out", str(folder / "book/covenant.xlsx")]) == 0
    shutil.copy(EXAMPLE / "reports.csv", folder / "book")
    (folder / "book.json").write_bytes(cr.record(cr.load(folder / "book")))
    cr.write_form(cr.load(EXAMPLE), folder / "form.xlsx")

    dated = openpyxl.Workbook()
    dated.active.append([datetime.date(2026, 1, 5)])
    dated.save(folder / "dated.xlsx")
    old = xlwt.Workbook()
    old.add_sheet("1").write(0, 0, datetime.date(2026, 1, 5), xlwt.easyxf(num_format_str="dd/mm/yyyy"))
    old.save(folder / "dated.xls")
    return folder


def test_the_dependencies_are_these_four():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]

    assert [re.match(r"\w+", line)[0] for line in project["dependencies"]] == ["attrs", "cattrs", "pluggy", "PyYAML"]


def test_the_other_packages_are_absent():
    assert "No module named 'docxtpl'" in run_small("import docxtpl").stderr


def test_the_first_script_of_the_readme_runs():
    script = next(block.text for block in blocks(ROOT / "README.md") if block.mark == "first.py")

    process = run_small(script)

    assert process.stderr == ""
    assert "Total: 97" in process.stdout  # 95 % of 60, and all of 30 and of 10


def test_a_folder_is_scored_explained_and_written_as_json():
    process = run_small(YEAR, ROOT / "specs/kien-giang/khoi-1/2017-illustration")

    assert process.stderr == ""
    totals, _, account = process.stdout.partition("\n")
    assert "986.25" in totals
    assert "986.25" in account


@pytest.mark.parametrize("module", ["", ".model", ".plugin", ".types"])
def test_every_public_name_can_be_imported(module):
    name = f"covenant_rules{module}"

    process = run_small(f"import {name}\nfrom {name} import *\nhelp({name})")

    assert process.stderr == ""
    assert "CLASSES" in process.stdout


def test_what_needs_no_extra(files):
    calls = {
        "cr.render(standings, 'json')": '"don-vi-a"',
        "cr.render(standings, 'csv')": "don-vi-a",
        "cr.verify(cr.record(bloc)).standings.results[0].unit": "don-vi-",
        "cr.verify(Path('book.json').read_bytes()).standings.results[0].unit": "don-vi-",
        "cr.Format('covenant_rules:score').writer().__name__": "score",
        "cr.Format(lambda standings, language: len(standings)).file(standings, 'en')": "b'7'",
        "repr(standings._repr_html_())": "<table",
        "repr(standings.results[0].card._repr_html_())": "<table",
        "repr(standings.results[0].ledger._repr_html_())": "<table",
        "repr(cr.conclude(standings)._repr_html_())": "<",
        "cr.import_table('TT,Nội dung,Điểm chuẩn\\n1,Nhiệm vụ,60\\n2,Phong trào,40'.encode()).perfect_total": "100",
    }

    lines = run_small(CALLS, *calls, folder=files).stdout.splitlines()

    for (call, expected), line in zip(calls.items(), lines, strict=True):
        assert expected in line, call
        assert "Error" not in line, call


def test_what_needs_the_extra_says_how_to_install_it(files):
    calls = [
        "cr.papers(standings)",
        "cr.write_form(bloc, 'new.xlsx')",
        "cr.render(standings, 'html')",
        "cr.render(standings, 'docx')",
        "cr.render(standings, 'xlsx')",
        "cr.import_table('dated.xlsx')",
        "cr.import_table('dated.xls')",
        "cr.load('book')",
        "cr.load('book/covenant.xlsx')",
        "cr.load('year', reports=Path('form.xlsx'))",
        "m.read(m.Covenant, Path('book/covenant.xlsx'))",
    ]

    lines = run_small(CALLS, *calls, folder=files).stdout.splitlines()

    for call, line in zip(calls, lines, strict=True):
        assert set(re.findall(r"\b[EW]\d{3}\b", line)) == {"E928"}, call
        assert ADVICE in line, call
    assert not (files / "new.xlsx").exists()


@pytest.mark.parametrize(
    ("module", "package", "calls"),
    [
        ("docx", "python-docx", ["cr.papers(standings)", "cr.render(standings, 'docx')"]),
        ("docxtpl", "docxtpl", ["cr.papers(standings)", "cr.render(standings, 'docx')"]),
        ("openpyxl", "openpyxl", ["cr.import_table('dated.xlsx')", "cr.import_table('dated.xls')"]),
    ],
)
def test_one_missing_package_is_named_as_pip_knows_it(files, module, package, calls):
    lines = run_python(without(module) + CALLS, *calls, folder=files).stdout.splitlines()

    for call, line in zip(calls, lines, strict=True):
        assert "E928" in line, call
        assert f"`{package}`" in line, call


def test_a_package_that_a_plugins_format_lacks_is_not_blamed_on_the_extra(files):
    process = run_small(CALLS, "cr.Format('pandas:write').writer()", folder=files)

    assert process.stdout == "ModuleNotFoundError No module named 'pandas'\n"


@pytest.mark.parametrize(
    ("start", "arguments"),
    [
        (SMALL_INSTALL, ["score", "year"]),
        (without("rich"), ["score", "year"]),
        (without("xlsxwriter"), ["form", "year", "--out", "new.xlsx"]),
        (without("xlrd"), ["score", "book"]),
    ],
    ids=["all", "rich", "xlsxwriter", "xlrd"],
)
def test_the_command_says_how_to_install_the_extra(files, start, arguments):
    program = start + "from covenant_rules._office.cli import main; sys.exit(main())"

    process = run_python(program, *arguments, "--lang", "en", folder=files)

    assert process.returncode == 1
    assert process.stderr.startswith("error[E928]: the package `")
    assert ADVICE in " ".join(process.stderr.split())
