"""What is installed to work on the library: exactly what was tested, under licences that leave an office free."""

import re
import shlex
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

ROOT = Path(__file__).parents[2]
OURS = {"covenant-rules", "covenant-rules-server"}


def pins():
    lines = (ROOT / "constraints.txt").read_text(encoding="utf-8").splitlines()
    return [Requirement(line) for line in lines if not line.startswith("#")]


def requirements_of(folder):
    """Return the requirements of a package, of its extras and of its developers."""
    settings = tomllib.loads((ROOT / folder / "pyproject.toml").read_text(encoding="utf-8"))
    lines = list(settings["project"]["dependencies"])
    groups = settings.get("dependency-groups", {})
    lines += [line for name in ("test", "dev") for line in groups.get(name, []) if isinstance(line, str)]
    for extra in settings["project"]["optional-dependencies"].values():
        lines += extra
    return [requirement for requirement in map(Requirement, lines) if requirement.name not in OURS]


def test_a_pin_is_one_version_without_an_address():
    assert len(pins()) > 100
    for pin in pins():
        assert pin.url is None
        assert re.fullmatch(r"==[\w.]+", str(pin.specifier)), pin


@pytest.mark.parametrize("folder", [".", "server"])
def test_every_requirement_is_pinned_at_a_version_that_it_takes(folder):
    all_pins = pins()
    for requirement in requirements_of(folder):
        name = canonicalize_name(requirement.name)
        versions = [str(pin.specifier).removeprefix("==") for pin in all_pins if pin.name == name]

        assert versions, f"{name} is not pinned: run `just pin`"
        takes = any if requirement.marker else all  # one that is for some Pythons has a pin of its own
        assert takes(requirement.specifier.contains(version) for version in versions), name


@pytest.mark.slow
@pytest.mark.parametrize(("licence", "is_free"), [("MIT", True), ("Proprietary", False), ("UNKNOWN", False)])
def test_a_licence_that_is_not_free_is_noticed(licence, is_free, tmp_path):
    """The check of `.ci/sbom`, with its own options, on a made-up package."""
    pytest.importorskip("piplicenses")
    script = (ROOT / ".ci/sbom").read_text("utf-8")
    free = re.search(r'FREE="(.+)"', script)[1]
    options = shlex.split(re.search(r"pip-licenses --python \S+ (.+)", script)[1].replace("$FREE", free))
    package = tmp_path / "made_up-1.dist-info"
    package.mkdir()
    (package / "METADATA").write_text(f"Metadata-Version: 2.1\nName: made-up\nVersion: 1\nLicense: {licence}\n")

    command = [sys.executable, "-m", "piplicenses", *options, "--packages", "made-up"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert (done.returncode == 0) == is_free
    assert ("made-up" in done.stderr) != is_free
