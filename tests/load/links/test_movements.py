"""A themed movement counts in a year by a link, and only while it runs."""

import shutil
from fractions import Fraction
from pathlib import Path

import pytest
from openpyxl import load_workbook
from tests.support.percent_years import write_year

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

SPECS = Path(__file__).parents[3] / "specs"
DAYS = "{from: 2026-03-01, to: 2026-04-29}"
NEXT_FIGURES = [{"unit": "xa-a", "roads": 5, "income": 60}]


@pytest.fixture
def root(tmp_path):
    return Path(shutil.copytree(SPECS / "mau/cum-xa", tmp_path / "cum-xa"))


def replace(file, old, new):
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new), encoding="utf-8")


def as_workbook(folder, language="en"):
    workbook = folder / "covenant.xlsx"
    assert run(["sheet", str(folder), "--out", str(workbook), "--lang", language]) == 0
    for file in folder.glob("*.yaml"):
        file.unlink()
    return workbook


def test_the_sample_drive_decides_its_year():
    standings = cr.score(cr.load(SPECS / "mau/cum-xa/2026"))
    # The drive gives 45 + 36, 60 + 40 and 54 + 28 points, of which a fifth counts.
    assert {result.unit: result.total for result in standings} == {
        "xa-a": 40 + 40 + Fraction(81, 5),
        "xa-b": 40 + 38 + 20,
        "xa-c": 36 + 40 + Fraction(82, 5),
    }


def test_the_rural_movement_has_the_sums_of_its_article():
    reports = cr.load(SPECS / "kien-giang/tinh/2018-nong-thon-moi").reports
    sums = [sum(report.values[name] for report in reports) for name in ("added", "recognised", "communes")]
    assert sums == [9, 49, 118]


def test_only_a_movement_writes_the_key(root):
    assert "themed" not in m.to_yaml(m.read(m.Covenant, cr.load(root / "2026")))
    drive = m.read(m.Covenant, cr.load(root / "dot-2026"))
    assert cr.load(drive).covenant.themed


@pytest.mark.parametrize("language", ["vi", "en"])
def test_a_workbook_keeps_the_key(root, language):
    as_workbook(root / "dot-2026", language)
    assert cr.verify(cr.record(cr.load(root / "dot-2026"))).standings.covenant.themed


@pytest.mark.parametrize("in_excel", [False, pytest.param(True, marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    ("days", "runs_on"),
    [
        (DAYS, False),
        ("{from: 2024-01-01, to: 2026-12-31}", False),
        ("{from: 2024-01-01, to: 2027-01-01}", True),
        ("{from: 2026-03-01}", True),
    ],
)
def test_the_next_year_keeps_only_a_running_movement(root, capsys, days, runs_on, in_excel):
    replace(root / "dot-2026/covenant.yaml", DAYS, days)
    replace(
        root / "2026/links.yaml", "figures:", "groups:\n  best: {from: dot, take: award, of: certificate}\nfigures:"
    )
    replace(root / "2026/awards.yaml", "{rank: 1}", "{rank: 1}, {group: best}")
    if in_excel:
        as_workbook(root / "2026")
    out = root / "later/2027"

    assert run(["next-year", str(root / "2026"), "--out", str(out), "--lang", "en"]) == 0

    printed = " ".join(capsys.readouterr().out.split())
    following = cr.load(out, reports=NEXT_FIGURES)
    assert ("have ended (their figures are now open): dot" in printed) != runs_on
    assert cr.score(following)["xa-a"].total == (Fraction("96.2") if runs_on else None)


@pytest.mark.parametrize(("last_day", "warns"), [("2027-05-31", False), ("2026-12-31", True)])
def test_a_drive_may_begin_in_the_second_half_of_a_school_year(root, last_day, warns):
    replace(root / "dot-2026/covenant.yaml", DAYS, DAYS.replace("2026", "2027"))
    replace(root / "2026/covenant.yaml", "2026-12-31", last_day)
    assert ("W491" in {warning.code for warning in cr.load(root / "2026").warnings}) == warns


@pytest.mark.slow
@pytest.mark.parametrize("themed", [False, True])
def test_only_a_year_is_reviewed_after_six_months(tmp_path, monkeypatch, capsys, themed):
    monkeypatch.chdir(tmp_path)
    write_year(Path("all/one"), "unit,stage,done\nan,half_year,45\n", themed=themed)
    texts = []
    for command in ("score", "awards"):
        assert run([command, "all/one", "--lang", "vi"]) == 0
        texts.append(" ".join(capsys.readouterr().out.split()))
    for folder in ("all", "all/one"):
        assert run(["score", folder, "--out", "out.xlsx", "--lang", "vi"]) == 0
        texts.append(str([list(worksheet.values) for worksheet in load_workbook("out.xlsx")]))
    assert run(["score", "all/one", "--out", "out.html", "--lang", "vi"]) == 0
    texts.append(Path("out.html").read_text(encoding="utf-8"))

    for text in texts:
        assert "chỉ là tạm tính" in text
        assert ("6 tháng" in text) != themed
