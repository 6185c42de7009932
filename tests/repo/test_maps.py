"""The maps of the source lead somewhere: each package has one, and they name only what exists."""

import ast
import re
import tomllib
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
SOURCE = ROOT / "src" / "covenant_rules"
MAPS = sorted(SOURCE.glob("*/**/__init__.py"))
PATH = re.compile(r"`([\w./]+(?:\.py|/))`")


def missing(text, *folders):
    """Return the files and folders that *text* names, and none of *folders* has."""
    return [name for name in PATH.findall(text) if not any((folder / name).exists() for folder in folders)]


@pytest.mark.parametrize("file", MAPS, ids=lambda file: file.parent.relative_to(SOURCE).as_posix())
def test_a_package_has_a_map_of_files_that_exist(file):
    text = ast.get_docstring(ast.parse(file.read_text(encoding="utf-8")))

    assert text
    assert missing(text, file.parent, SOURCE) == []


@pytest.mark.parametrize("page", ["docs/architecture.md", "src/README.md", "CONTRIBUTING.md"])
def test_a_page_names_only_paths_of_the_source_that_exist(page):
    names = missing((ROOT / page).read_text(encoding="utf-8"), SOURCE, ROOT)

    assert [name for name in names if name.startswith(("_", "src/", "tests/")) and "/" in name] == []


def test_the_picture_of_the_house_has_the_layers_of_the_contracts():
    contracts = tomllib.loads((ROOT / ".ci/layers.toml").read_text("utf-8"))["tool"]["importlinter"]["contracts"]
    layers = {contract["name"]: " | ".join(contract.get("layers", ())).split(" | ") for contract in contracts}
    picture = (ROOT / "docs/architecture.md").read_text("utf-8")
    packages = [name for name in layers["layers"] if (SOURCE / name).is_dir()]

    assert re.findall(r"^│ (_\w+)", picture, re.MULTILINE) == packages
    assert re.findall(r"^│ (?:_engine)? +(\w+)", picture, re.MULTILINE) == layers["layers of the engine"]


def test_the_tree_of_the_tests_has_exactly_their_folders():
    tree = (ROOT / "tests/README.md").read_text("utf-8").partition("\ntests/\n")[2].partition("\nserver/")[0]
    folders = {file.parent.name for file in (ROOT / "tests").glob("*/*.py")}

    assert set(re.findall(r"  (\w+)/", tree)) == folders
