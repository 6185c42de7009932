"""`python -m release [FOLDER]`: build all wheels and the Windows bundle, into `dist` by default."""

from __future__ import annotations

import argparse
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Sequence
from pathlib import Path

from release.bundle import write_bundle
from release.windows.start import PYTHON_VERSION

ROOT = Path(__file__).resolve().parent.parent
PINNED = ("--constraint", ROOT / "constraints.txt")

# `pip download --platform` reads the markers of dependencies for the computer that it runs on.
WINDOWS_ONLY = ("colorama", "tzdata")
SIGNING = "cryptography"


def pip(*arguments: str | Path) -> None:
    """Run pip; raise if it fails."""
    command = [sys.executable, "-m", "pip", "--quiet", "--disable-pip-version-check"]
    subprocess.run([*command, *arguments], check=True)  # noqa: S603


def build_own_wheels(folder: Path) -> list[Path]:
    """Build the library, the plugins and the server into an empty folder.

    The server requires the library's extra `office`, so that comes with these wheels wherever they go.
    """
    plugins = sorted(path.parent for path in ROOT.glob("plugins/*/pyproject.toml"))
    pip("wheel", "--no-deps", "--wheel-dir", folder, ROOT, *plugins, ROOT / "server")
    return sorted(folder.glob("*.whl"))


def collect_for_this_system(own_wheels: Sequence[Path], folder: Path) -> None:
    """Put the wheels and their dependencies into an empty folder, with a list for pip."""
    pip("wheel", "--wheel-dir", folder, *PINNED, *own_wheels, SIGNING)
    requirements = [f"./{wheel.name}\n" for wheel in sorted(folder.glob("*.whl"))]
    (folder / "requirements.txt").write_text("".join(requirements), encoding="utf-8")


def collect_for_windows(own_wheels: Sequence[Path], folder: Path) -> list[Path]:
    """Put the wheels and their dependencies for Windows into an empty folder."""
    target = ("--platform=win_amd64", f"--python-version={PYTHON_VERSION}", "--only-binary=:all:")
    pip("download", "--dest", folder, *target, *PINNED, *own_wheels, SIGNING, *WINDOWS_ONLY)
    return sorted(folder.glob("*.whl"))


def main() -> None:
    """Build everything, and print where the bundle is."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, nargs="?", default=ROOT / "dist")
    destination = parser.parse_args().folder

    settings = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    bundle = destination / f"covenant-rules-{settings['project']['version']}-windows.zip"

    # Built apart, so that no list names a wheel that an earlier build left in the destination.
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        own_wheels = build_own_wheels(scratch / "own")
        collect_for_this_system(own_wheels, scratch / "here")
        shutil.copytree(scratch / "here", destination, dirs_exist_ok=True)

        windows_wheels = collect_for_windows(own_wheels, scratch / "windows")
        requirements = [f"./wheels/{wheel.name}" for wheel in own_wheels]
        write_bundle(bundle, windows_wheels, [*requirements, SIGNING])
    sys.stdout.write(f"{bundle}\n")


if __name__ == "__main__":
    main()
