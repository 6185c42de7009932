"""No command replaces an input, a record or a key."""

from pathlib import Path

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.cli import run

COVENANT = cr.covenant_of("Thi đua", [model.Criterion("a", "Tỷ lệ", 100, rule="core.percentage")])
REPORTS = "unit,a\nan,90\nba,70\n"


@pytest.fixture(autouse=True)
def _years(tmp_path, monkeypatch):
    """Make the year `y`, the year `z` with a folder of reports, a key, and a signed record."""
    monkeypatch.chdir(tmp_path)
    files = dict.fromkeys(("y/reports.csv", "z/reports/an.csv", "in.csv", "sent/an.csv"), REPORTS)
    files |= dict.fromkeys(("y/covenant.yaml", "z/covenant.yaml"), model.to_yaml(COVENANT))
    for name, text in {**files, "y/office.yaml": "{}"}.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    assert run(["keygen", "--out", "k.pem"]) == 0
    assert run(["record", "y", "--sign", "k.pem", "--out", "2026.json"]) == 0


def contents():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


@pytest.mark.parametrize(
    "line",
    [
        "score y --out y/reports.csv",
        "score y --out z/../y/reports.csv",
        "score . --out z/reports/an.csv",
        "score y --reports in.csv --out in.csv",
        "score y --reports sent --out sent/an.csv",
        "score y --out 2026.json",
        "batch y --in in.csv --out y/reports.csv",
        "batch y --in in.csv --out out.csv --bad y/reports.csv",
        "schema --out y/covenant.yaml",
        "schema --out y/office.yaml",
        "golden y --out 2026.json",
        "record y --sign k.pem --out k.pem",
        "record y --out k.pub.pem",
        "record y --out y/covenant.yaml",
        "record y --previous 2026.json --out 2026.json",
    ],
)
def test_an_input_a_record_or_a_key_is_not_replaced(line, capsys):
    before = contents()
    assert run(line.split()) == 1
    assert "E708" in capsys.readouterr().err
    assert contents() == before


def test_a_second_record_moves_the_first_aside():
    first = Path("2026.json").read_bytes()
    Path("y/reports.csv").write_text("unit,a\nan,80\n", encoding="utf-8")
    assert run(["record", "y", "--out", "2026.json"]) == 0
    assert Path("ban-cu/1/2026.json").read_bytes() == first
    assert cr.verify(Path("2026.json").read_bytes()).standings["an"].total == 80


@pytest.mark.parametrize("path", ["y", "."])
def test_a_workbook_is_kept_only_if_it_is_of_another_edition(path):
    line = ["score", path, "--out", "s.xlsx", "--jobs", "1"]
    assert run(line) == 0
    Path("y/reports.csv").write_text("unit,a\nan,80\n", encoding="utf-8")
    assert run(line) == 0
    assert not Path("ban-cu").exists()

    earlier = Path("s.xlsx").read_bytes()
    for folder in ("y", "z"):
        Path(folder, "covenant.yaml").write_text(model.to_yaml(evolve(COVENANT, edition="2027")), encoding="utf-8")
    assert run(line) == 0
    assert Path("ban-cu/1/s.xlsx").read_bytes() == earlier


@pytest.mark.parametrize("line", ["score y --out y/scores.csv", "score y --out s.json", "schema --out r.json"])
def test_a_result_replaces_the_one_before(line):
    assert [run(line.split()), run(line.split())] == [0, 0]
    assert not list(Path().rglob("ban-cu"))
