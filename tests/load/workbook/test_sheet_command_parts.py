"""The name of the file that `sheet` writes chooses a part, and never gets another one."""

from pathlib import Path
from shutil import copyfile

import pytest

from covenant_rules._office.cli import run

EXAMPLE = Path(__file__).parents[3] / "specs/tien-giang/moi-truong/mau"


@pytest.mark.parametrize("name", ["awards.yaml", "links.yaml", "registrations.yaml", "Awards.YAML", "reports.xlsx"])
def test_a_part_that_the_year_lacks_is_refused(name, tmp_path, capsys):
    copyfile(EXAMPLE / "covenant.yaml", tmp_path / "covenant.yaml")

    assert run(["sheet", str(tmp_path), "--out", str(tmp_path / name), "--lang", "en"]) == 1
    told = capsys.readouterr().err
    assert "E948" in told
    assert "covenant.yaml" in told
    assert [file.name for file in tmp_path.iterdir()] == ["covenant.yaml"]


@pytest.mark.parametrize(
    ("name", "part"),
    [
        ("registrations.yaml", "registrations.yaml"),
        ("Registrations.yaml", "registrations.yaml"),
        ("draft.yaml", "covenant.yaml"),
    ],
)
def test_the_name_chooses_the_part_in_any_case(name, part, tmp_path):
    assert run(["sheet", str(EXAMPLE), "--out", str(tmp_path / name)]) == 0
    assert (tmp_path / name).read_bytes() == (EXAMPLE / part).read_bytes()
