"""What an install holds, and what it advises where something is missing."""

import re
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._common import installation
from covenant_rules._office.cli import run

ROOT = Path(__file__).parents[2]
SUBPROJECTS = [*sorted(ROOT.glob("plugins/covenant-rules-*")), ROOT / "server"]


def built_wheel(project, folder):
    command = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder)]
    subprocess.run(command, cwd=project, check=True, capture_output=True)
    (wheel,) = folder.glob("*.whl")
    return zipfile.ZipFile(wheel)


@pytest.fixture
def without_sectors(monkeypatch):
    monkeypatch.setattr(cr.Registry, "discover", cr.Registry.of)
    monkeypatch.setattr(installation, "_is_installed", lambda _: False)


@pytest.mark.slow
@pytest.mark.parametrize("project", SUBPROJECTS, ids=lambda project: project.name)
def test_a_wheel_carries_the_licence(project, tmp_path):
    with built_wheel(project, tmp_path) as wheel:
        licences = [wheel.read(name) for name in wheel.namelist() if name.endswith("licenses/LICENSE")]
    assert licences == [(ROOT / "LICENSE").read_bytes()]


@pytest.mark.slow
def test_the_root_wheel_holds_every_example_of_the_demo(tmp_path):
    specs = ROOT / "specs"
    files = [file for file in specs.rglob("*") if file.suffix in (".yaml", ".csv", ".docx")]

    with built_wheel(ROOT, tmp_path) as wheel:
        names = set(wheel.namelist())
    assert files
    assert {f"covenant_rules/_specs/{file.relative_to(specs).as_posix()}" for file in files} <= names


@pytest.mark.slow
def test_the_demo_needs_no_sector(without_sectors, tmp_path, capsys):
    page = tmp_path / "demo.html"

    assert run(["demo", "--lang", "en", "--out", str(page)]) == 0
    assert "covenant-rules explain vi-du/tien-giang/moi-truong/mau huyen-" in capsys.readouterr().out
    assert "Tiền Giang" in page.read_text(encoding="utf-8")


def test_a_named_example_says_once_how_to_install_each_sector(without_sectors, capsys):
    assert run(["demo", "khoi-1", "--lang", "en"]) == 1

    errors = " ".join(capsys.readouterr().err.split())
    assert sorted(re.findall(r"sector `(\w+)`", errors)) == ["courts", "military", "oversight", "police"]
    advised = re.findall(r"plugins/requirements.txt` in the source folder installs `(\w+)`", errors)
    assert sorted(advised) == ["courts", "military", "oversight", "police"]


def test_nothing_installs_by_an_unpublished_name():
    patterns = (
        "*.md",
        "*/README.md",
        "docs/*.md",
        "docs/vi/*.md",
        "plugins/*/*.md",
        "server/*.md",
        "src/**/*.toml",
        "src/**/*.py",
        "server/src/**/*.py",
    )
    # A name before ` @ ` is looked for at the address that follows, and on no index.
    by_name = re.compile(r"(pip\s+install\s+(-\S+\s+)*['\"]?covenant[-_]rules|covenant-rules\[)(?!\S* @ )")
    files = [file for pattern in patterns for file in ROOT.glob(pattern)]

    assert [file for file in files if by_name.search(file.read_text(encoding="utf-8"))] == []
