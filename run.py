"""Install this checkout into `.venv`, then run its demo or its tests; or build a release. Needs only Python."""

from __future__ import annotations

import argparse
import os
import re
import subprocess
import sys
import time
import venv
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parent
ENVIRONMENT = ROOT / ".venv"
PYTHON = ENVIRONMENT / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
ACTIVATE = r".venv\Scripts\activate" if os.name == "nt" else "source .venv/bin/activate"
PIP_INSTALL = ("pip", "install", "--quiet", "--disable-pip-version-check")
PINNED = ("--constraint", "constraints.txt")
QUICK = ("-m", "not bulk and not slow and not external")
PARALLEL = ("--numprocesses=auto", "--dist=worksteal")
# If pytest finds its plugins itself, it rewrites the asserts in their whole packages, our library included.
PLUGINS = (
    "--disable-plugin-autoload",
    "-pxdist",
    "-prandomly",
    "-phypothesispytest",
    "-pcovenant_rules.testing.pytest_plugin",
)
# The properties of scores. CI runs them again with more examples, beside those of readers and writers.
PROPERTIES = (
    "laws",
    "award_reference",
    "passed_over_units",
    "core_rules",
    "independent_scorer",
    "invariants",
    "scoring_and_plain_scorer",
    "periods",
    "own_targets_share_a_formula",
    "ranks",
    "ledger",
    "formula",
    "words",
    "one_stage",
    "earlier_loads_change_nothing",
    "computed_rates",
    "equal_targets",
    "combined_figures",
    "sentences_of_two_years",
    "edited_years",
    "ways_to_write_a_covenant",
    "dips_are_refuted",
    "many_rows_by_columns",
)
PACKAGES = {
    "demo": ["--editable=./server"],
    "server": ["--editable=./server"],
    "test": ["--editable=./server", "--group=test"],
    "setup": ["--editable=./server[test]", "--group=dev"],
}
EXAMPLE_YEAR = "specs/kien-giang/khoi-1/2017-illustration"
UNSHRUNK = "unshrunk"  # a profile of tests/conftest.py
OLDEST_PYTHON = (3, 11)
PROGRESS_SECONDS = 10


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


def install(task: str) -> None:
    """Install the library, the plugins, the server and what *task* needs, at pinned versions."""
    sys.stderr.write(f"Đang cài đặt vào / installing into {ENVIRONMENT}\n")
    create_environment()

    packages = [f"--editable={folder}" for folder in (ROOT, *plugin_folders())]
    if task not in ("demo", "server"):
        run_module(*PIP_INSTALL, "pip>=25.1")  # the first that knows dependency groups
    run_module(*PIP_INSTALL, *PINNED, *packages, *PACKAGES[task])
    install_durable_rules()


def install_durable_rules() -> None:
    """Add durable-rules where it compiles: it has no wheel, and awards do not depend on it."""
    command = [str(PYTHON), "-m", *PIP_INSTALL, *PINNED, "--editable=.[durable]"]
    process = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)  # noqa: S603
    if process.returncode:
        sys.stderr.write(
            "durable-rules did not install (it needs a C compiler); going on without it.\n"
        )


@dataclass(frozen=True)
class Suite:
    """One run of pytest."""

    title: str
    arguments: Sequence[str]
    variables: Mapping[str, str] = field(default_factory=dict)
    profile: str = UNSHRUNK
    output: bytearray = field(default_factory=bytearray, init=False)

    def run(self) -> int:
        """Run it with seeded examples, add what it prints to `output`, and return the exit code."""
        profile = f"--hypothesis-profile={self.profile}"
        command = [str(PYTHON), "-m", "pytest", *PLUGINS, profile, *self.arguments]
        with subprocess.Popen(  # noqa: S603
            command,
            cwd=ROOT,
            env={**os.environ, **self.variables},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        ) as process:
            for line in process.stdout or ():
                self.output.extend(line)
        return process.returncode

    def progress(self) -> str:
        """Return its title and the last percentage that pytest printed, such as "library 32%"."""
        percentages = re.findall(r"\[ *(\d+%)\]", self.output.decode(errors="replace"))
        if not percentages:
            return f"{self.title} 0%"
        return f"{self.title} {percentages[-1]}"


def suites(library_options: Sequence[str]) -> list[Suite]:
    """Return the quick tests, the longest first."""
    properties = [f"tests/properties/test_{name}.py" for name in PROPERTIES]
    without_properties = [f"--ignore={file}" for file in properties]
    cases = [str(folder / "cases") for folder in plugin_folders()]
    return [
        Suite("library", ["--quiet", *PARALLEL, *QUICK, *without_properties, *library_options]),
        Suite(
            "the laws and the other properties of scores",
            ["--verbose", "--no-header", "-p", "no:randomly", *properties],
            variables={"COVENANT_RULES_FEW_EXAMPLES": "1"},
        ),
        Suite("a year on the server", ["--quiet", "-m", "whole_year", "server"], profile="ci"),
        Suite("the worked cases of the plugins", ["--quiet", *cases], profile="ci"),
    ]


def count_outcomes(output: bytes) -> Counter[str]:
    """Return the counts in the closing line of pytest, such as "7 passed, 1 error in 2s"."""
    closing_line = output.decode(errors="replace").strip().rpartition("\n")[2]
    counts = re.findall(r"(\d+) (passed|failed|skipped|error)", closing_line)
    return Counter({outcome: int(count) for count, outcome in counts})


def run_tests(library_options: Sequence[str]) -> int:
    """Run the suites side by side, print their progress, each result and the total; return the exit code."""
    total: Counter[str] = Counter()
    failed_suites = []
    sys.stderr.write("Đang chạy kiểm thử / running the tests\n")
    with ThreadPoolExecutor(max_workers=(os.cpu_count() or 1) + 1) as pool:
        running = {pool.submit(suite.run): suite for suite in suites(library_options)}
        started = time.monotonic()
        while running:
            ended, _ = wait(running, timeout=PROGRESS_SECONDS, return_when=FIRST_COMPLETED)
            for future in ended:
                suite = running.pop(future)
                sys.stdout.buffer.write(f"# {suite.title}\n".encode() + suite.output + b"\n")
                sys.stdout.buffer.flush()
                total += count_outcomes(bytes(suite.output))
                if future.result():
                    failed_suites.append(suite.title)
            if not ended:
                progress = "; ".join(suite.progress() for suite in running.values())
                sys.stderr.write(f"{time.monotonic() - started:3.0f} s: {progress}\n")
    if failed_suites:
        sys.stdout.write(f"FAILED: {', '.join(failed_suites)}\n")
    failures = max(total["failed"] + total["error"], len(failed_suites))  # a crash prints no count
    sys.stdout.write(
        f"Total: {total['passed']} passed, {failures} failed, {total['skipped']} skipped\n"
    )
    return 1 if failed_suites else 0


def main() -> int:
    """Do the task that the command line names, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("task", choices=["demo", "server", "test", "setup", "wheels"])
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
        install(arguments.task)
        if arguments.task == "demo":
            run_module("covenant_rules", "demo", *arguments.options, folder=Path.cwd())
            sys.stderr.write(f"Trước đó, hãy gõ / before that, type: {ACTIVATE}\n")
        elif arguments.task == "server":
            with suppress(KeyboardInterrupt):  # Ctrl-C is how it ends
                run_module("covenant_rules_server.example", EXAMPLE_YEAR, *arguments.options)
        elif arguments.task == "test":
            run_module("compileall", "-q", "src", "server/src")  # once, not in each process
            return run_tests(arguments.options)
    except subprocess.CalledProcessError as error:
        return error.returncode
    return 0


if __name__ == "__main__":
    sys.exit(main())
