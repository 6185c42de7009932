"""The pytest plugin that collects the worked cases of rules from `cases/*.yaml`, and does nothing else.

Every project that installs the library gets it, so it leaves that project's own files alone.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

lazy from covenant_rules._common.diagnostics import CovenantError
lazy from covenant_rules._testing.cases import Case, read_cases

RULE_OF_A_SECTOR = rb"""\brule["']?\s*:\s*["']?\w+\.\w+"""  # rule: police.clearance_rate
KEYS_OF_A_CASE = rb"""\b(evidence|gives)["']?\s*:"""  # gives: 7.5

# Before version 7 the hook has other arguments, and pytest would refuse to start.
if hasattr(pytest, "version_tuple"):

    def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
        """Collect the files of worked cases in a folder called `cases`."""
        is_in_place = file_path.suffix == ".yaml" and file_path.parent.name == "cases"
        if is_in_place and _holds_worked_cases(file_path):
            return CaseFile.from_parent(parent, path=file_path)
        return None


def _holds_worked_cases(path: Path) -> bool:
    """Say whether a file has two of the three signs of ours: `rule: sector.name`, `evidence` and `gives`.

    The text is searched, not parsed, so that an author's file with a typo in it is still collected and reported.
    """
    try:
        text = path.read_bytes()
    except OSError:
        return False
    signs = len(set(re.findall(KEYS_OF_A_CASE, text)))
    if re.search(RULE_OF_A_SECTOR, text):
        signs += 1
    return signs > 1


class CaseFile(pytest.File):
    """A file of cases."""

    def collect(self) -> Iterator[pytest.Item]:
        """Return an item for each case."""
        try:
            cases = read_cases(self.path)
        except CovenantError as error:
            raise self.CollectError(str(error)) from error
        for case in cases:
            yield CaseItem.from_parent(self, name=case.shape.name, case=case)


class CaseItem(pytest.Item):
    """One case."""

    def __init__(self, *, case: Case, **kwargs: object) -> None:
        super().__init__(**kwargs)  # type: ignore[arg-type]  # pytest passes its own arguments on
        self.case = case

    def runtest(self) -> None:
        """Run the case.

        Raises:
            AssertionError: the rule, the case and the document do not agree.
        """
        failures = self.case.failures()
        if failures:
            raise AssertionError("; ".join(failures))

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException]) -> str:  # type: ignore[override]
        """Return what is wrong, without a traceback."""
        return f"{self.case.rule.id}, {self.name}: {excinfo.value}"

    def reportinfo(self) -> tuple[Path, int, str]:
        """Return where the case stands."""
        line = self.case.document.places.of(self.case.path).line
        return self.path, line, f"{self.case.rule.id}: {self.name}"
