"""A file with nearly the right name gets a warning, and one with a right name never does."""

from pathlib import Path
from shutil import copytree

import pytest

from covenant_rules._office.cli import run

EXAMPLE = Path(__file__).parents[2] / "specs/tien-giang/moi-truong/mau"


@pytest.mark.parametrize("command", ["form", "sheet"])
@pytest.mark.parametrize(
    ("name", "is_misnamed"),
    [("reports/all.csv", False), ("reports.xlsx", False), ("reports.docx", False), ("report.csv", True)],
)
def test_a_command_that_needs_no_reports_warns_only_of_a_wrong_name(command, name, is_misnamed, tmp_path, capsys):
    year = copytree(EXAMPLE, tmp_path / "year")
    (year / name).parent.mkdir(exist_ok=True)
    (year / "reports.csv").rename(year / name)

    assert run([command, str(year), "--out", str(tmp_path / "out.xlsx")]) == 0
    assert ("W506" in capsys.readouterr().err) == is_misnamed


@pytest.mark.parametrize(
    ("name", "exit_code"),
    [("link.yaml", 1), ("Links.yml", 1), ("links.yaml.txt", 1), ("link.docx", 0), ("links.yaml.bak", 0)],
)
def test_a_misnamed_part_stops_scoring_and_a_paper_does_not(name, exit_code, tmp_path, capsys):
    year = copytree(EXAMPLE, tmp_path / "year")
    (year / name).write_text("{}", encoding="utf-8")

    assert run(["score", str(year)]) == exit_code
    assert ("E539" in capsys.readouterr().err) == bool(exit_code)
