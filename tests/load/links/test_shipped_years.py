"""The linked years in specs/, by the commands."""

import re
from fractions import Fraction
from pathlib import Path
from shutil import copytree

import pytest

import covenant_rules as cr
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow
SPECS = Path(__file__).parents[3] / "specs"
COUNCIL = "hoi-dong/2017-illustration"


@pytest.fixture
def province(tmp_path):
    return copytree(SPECS / "kien-giang", tmp_path / "tinh")


def edit(file, pattern, replacement):
    text, count = re.subn(pattern, replacement, file.read_text(encoding="utf-8"))
    assert count == 1
    file.write_text(text, encoding="utf-8")


def award_counts(province):
    figures = cr.load(province / "thong-ke/2017-illustration").links.figures["tinh"]
    return {name: figure.value.exact for name, figure in figures.items()}


def test_the_demo(tmp_path, capsys):
    assert run(["demo", "province", "--lang", "en", "--out", str(tmp_path / "demo.html")]) == 0
    printed = " ".join(capsys.readouterr().out.split())
    for text in ("made up", "986.25", "892.5", "98.63", "flag of the Government", "two years running", "is taken from"):
        assert text in printed


def test_one_figure_reaches_the_province_and_verify_notices(province, capsys):
    before = cr.score(cr.load(province / COUNCIL))
    assert [award.unit for award in cr.conclude(before).awards] == ["cong-an-tinh", "p1", "p2", "p3", "p4"]
    assert award_counts(province) == {"collectives": 4, "people": 4, "non_leaders": 3}
    assert cr.papers(before)["tong-hop.docx"].startswith(b"PK")
    record = province / "record.json"
    record.write_bytes(cr.record(before.bloc))
    bloc = province / "khoi-1/2017-illustration"
    verify = ["verify", str(record), "--source", f"khoi-1={bloc}"]
    assert run(verify) == 0

    edit(bloc / "reports.csv", "final,police.solved_cases,796", "final,police.solved_cases,100")

    assert cr.conclude(cr.score(cr.load(province / COUNCIL))).of("cong-an-tinh") == ()
    assert award_counts(province)["people"] == 1
    assert run(verify[:2]) == run(verify) == 1
    assert run([*verify[:3], "khoi-1"]) == 1
    assert re.findall(r"\[(E\d+)\]", capsys.readouterr().err) == ["E474", "E474", "E471"]


def test_next_year_takes_its_baseline_from_the_folder_or_its_record(province, capsys):
    old = province / "cum-1/2017-illustration"
    new = province / "cum-1/2018"
    assert run(["next-year", str(old), "--out", str(new)]) == 0
    from_folder = cr.load(new).links
    assert from_folder.figures["an-bien"]["districts.poverty_rate_before"].value.exact == Fraction("6.95")
    (new / "2017.json").write_bytes(cr.record(cr.load(old)))
    edit(new / "links.yaml", "../2017-illustration", "2017.json")
    assert cr.load(new).links == from_folder
    assert run(["next-year", str(old), "--out", str(new)]) == 1
    assert "E477" in capsys.readouterr().err


def test_a_workbook_holds_the_links(province):
    folder = province / "cum-1/2018-illustration"
    workbook = province / "cum-1/excel/covenant.xlsx"
    workbook.parent.mkdir()
    assert run(["sheet", str(folder), "--out", str(workbook)]) == 0
    bloc = cr.load(workbook, reports=folder / "reports.csv")
    assert cr.conclude(cr.score(bloc)).of("an-bien") == ("emulation_flag", "leader_again")


@pytest.mark.parametrize(("results", "expected"), [("65", "hoan-thanh-tot"), ("30", "hoan-thanh"), ("", None)])
def test_a_head_follows_the_class_of_the_body(tmp_path, results, expected):
    """Decree 335/2025, Article 20.6."""
    decree = copytree(SPECS / "nghi-dinh-335/2026", tmp_path / "2026")
    edit(decree / "to-chuc/reports.csv", "xa-an-binh,28,65", f"xa-an-binh,28,{results}")
    assert cr.conclude(cr.score(cr.load(decree / "cong-chuc"))).classes["ba-mai"] == expected


def test_next_year_never_keeps_the_path_of_an_old_source(tmp_path):
    decree = copytree(SPECS / "nghi-dinh-335/2026", tmp_path / "2026")
    assert run(["next-year", str(decree / "cong-chuc"), "--out", str(decree / "new")]) == 0
    assert [problem.code for problem in cr.check(decree / "new") if problem.code.startswith("E")] == ["E451"]
    for name in ("to-chuc", "cong-chuc"):
        assert run(["next-year", str(decree / name), "--out", str(tmp_path / "2027" / name)]) == 0
    assert cr.load(tmp_path / "2027/cong-chuc").sources["to-chuc"].covenant.edition == "2027"


def test_next_year_says_which_source_is_still_to_be_made(tmp_path, capsys):
    decree = copytree(SPECS / "nghi-dinh-335/2026", tmp_path / "2026")

    def start(name):
        assert run(["next-year", str(decree / name), "--out", str(tmp_path / "2027" / name), "--lang", "en"]) == 0
        return " ".join(capsys.readouterr().out.split())

    assert "`to-chuc` from ../to-chuc, which does not exist yet" in start("cong-chuc")
    assert "does not exist" not in start("to-chuc")
