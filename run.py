"""Install this checkout into `.venv`, then run its demo or its tests; or build a release. Needs only Python."""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import venv
from collections.abc import Sequence
from pathlib import Path

ROOT = Path(__file__).resolve().parent
ENVIRONMENT = ROOT / ".venv"
PYTHON = ENVIRONMENT / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
PIP_INSTALL = ("pip", "install", "--quiet", "--disable-pip-version-check")
PINNED = ("--constraint", "constraints.txt")
PYTEST = ("pytest", "--quiet", "--numprocesses=auto", "--dist=worksteal")
OLDEST_PYTHON = (3, 11)


def run_module(*arguments: str | Path, folder: Path = ROOT) -> None:
    """Run a module with the Python of the environment; raise if it fails."""
    subprocess.run([PYTHON, "-m", *arguments], cwd=folder, check=True)  # noqa: S603


def plugin_folders() -> list[Path]:
    """Return the folders of the sector plugins."""
    return sorted(path.parent for path in ROOT.glob("plugins/*/pyproject.toml"))


def create_environment() -> None:
    """Create `.venv` unless it is there."""
    if not PYTHON.exists():
        venv.create(ENVIRONMENT, with_pip=True, symlinks=os.name != "nt")


def install(*, with_tools: bool) -> None:
    """Install the library, the plugins and the server, at the pinned versions of their dependencies."""
    sys.stderr.write(f"Đang cài đặt vào / installing into {ENVIRONMENT}\n")
    create_environment()

    packages = [f"--editable={folder}" for folder in (ROOT, *plugin_folders())]
    if with_tools:
        run_module(*PIP_INSTALL, "pip>=25.1")  # the first that knows dependency groups
        packages += ["--editable=./server[test]", "--group=dev"]
    else:
        packages += ["--editable=./server"]
    run_module(*PIP_INSTALL, *PINNED, *packages)
    install_durable_rules()


def install_durable_rules() -> None:
    """Add durable-rules where it compiles: it has no wheel, and awards do not depend on it."""
    command = [str(PYTHON), "-m", *PIP_INSTALL, *PINNED, "--editable=.[durable]"]
    process = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)  # noqa: S603
    if process.returncode:
        sys.stderr.write(
            "durable-rules did not install (it needs a C compiler); going on without it.\n"
        )


def run_tests(library_options: Sequence[str]) -> None:
    """Run the library's quick tests, then those of each plugin and of the server."""
    run_module(*PYTEST, "-m", "not slow and not external", *library_options)
    for folder in plugin_folders():
        run_module(*PYTEST, folder=folder)
    run_module("pytest", "--quiet", "-m", "not slow and not external", "server")


def main() -> int:
    """Do the task that the command line names, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("task", choices=["demo", "test", "setup", "wheels"])
    parser.add_argument(
        "options", nargs=argparse.REMAINDER, help="for the demo, or for the library's tests"
    )
    arguments = parser.parse_args()
    if sys.version_info < OLDEST_PYTHON:
        parser.error("Python 3.11 or newer is needed")

    try:
        if arguments.task == "wheels":
            create_environment()
            run_module("release")
            return 0
        install(with_tools=arguments.task != "demo")
        if arguments.task == "demo":
            run_module("covenant_rules", "demo", *arguments.options, folder=Path.cwd())
        elif arguments.task == "test":
            run_tests(arguments.options)
    except subprocess.CalledProcessError as error:
        return error.returncode
    return 0


if __name__ == "__main__":
    sys.exit(main())
