"""Proposals say whose figures they rest on, wherever they are shown."""

import json
import re
import shutil
from pathlib import Path
from zipfile import ZipFile

import pytest

from covenant_rules._office.cli import run

BLOC = Path(__file__).parents[3] / "specs" / "kien-giang" / "khoi-1" / "2017-illustration"


@pytest.mark.slow
def test_self_scored_figures_are_named(tmp_path, capsys):
    """Flags that follow from what the units gave themselves are not shown as if others had looked at it."""
    bloc = shutil.copytree(BLOC, tmp_path / "bloc")
    reports = bloc / "reports.csv"
    reports.write_text(re.sub(",final,", ",self,", reports.read_text("utf-8")), "utf-8")
    for more in ([], ["--why", "cong-an-tinh", "emulation_flag"]):
        assert run(["awards", str(bloc), "--lang", "en", *more]) == 0
        assert "By the self-scored figures\n" in capsys.readouterr().out
    assert run(["awards", str(bloc), "--format", "json"]) == 0
    assert json.loads(capsys.readouterr().out)["stage"] == "self"
    for name in ("page.html", "minutes.docx", "results.xlsx"):
        assert run(["score", str(bloc), "--lang", "en", "--out", str(tmp_path / name)]) == 0
    page = (tmp_path / "page.html").read_text("utf-8")
    parts = [ZipFile(tmp_path / name) for name in ("minutes.docx", "results.xlsx")]
    papers = ["".join(file.read(part).decode() for part in file.namelist() if part.endswith(".xml")) for file in parts]
    assert ["self-scored" in text for text in (page, *papers)] == [True] * 3
    assert run(["record", str(bloc), "--out", str(tmp_path / "R.json")]) == 0
    record = json.loads((tmp_path / "R.json").read_bytes())
    assert record["parts"]["decision"]["value"] == {"stage": "self"}
