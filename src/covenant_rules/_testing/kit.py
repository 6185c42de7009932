"""Run the conformance kit on a sector, with or without pytest, and count what ran.

Each check has a code from K01 to K20, and is run on a rule, on a ready definition such as a criterion, or on the whole
sector. The code of the newest check is committed with the fingerprints. Only the checks up to that one are *binding*,
so a newer kit fails no released plugin. An author may list *expected failures*, which then must fail.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping

from attrs import evolve, frozen
lazy import pytest

from covenant_rules._common.language import Language, Text, say, word
from covenant_rules._engine.rules.definitions import INDICATOR, USE
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.registry import CORE
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import LoadedSector
from covenant_rules._testing.checks import CHECKS, Check, directed, limited, may_move_either_way
from covenant_rules._testing.published import Publication
from covenant_rules._testing.ready_checks import (
    READY_CHECKS,
    READY_IS_STABLE,
    predates_fingerprints,
)
from covenant_rules._testing.ready_fingerprints import READY
from covenant_rules._testing.samples import least_points
from covenant_rules._testing.subject import LAST_CHECK, ConformanceFailure, SectorUnderTest
from covenant_rules._testing.subject import subject as load_tested

NO_FAILURES: Mapping[str, str] = {}
# These releases did not write their last check into `fingerprints.json`.
LAST_CHECK_OF_0_3 = "K16"
LAST_CHECK_OF_0_4 = "K18"
# Until 0.7 these refused a pinned rule, and right words without `terms`.
EASED_IN_0_8 = ("K15", "K17", "K18")

Checked = Rule | Ready | LoadedSector


def _all_else_is_kept(tested: SectorUnderTest, sector: LoadedSector) -> Iterator[str]:
    """Check that what K15 leaves out means what was committed: measures, profiles, older editions, all that is gone."""
    checked_by_k15 = {edition_name(rule) for rule in sector.rules.values()}
    checked_by_k15.update(prefix + name for prefix in (USE, INDICATOR) for name in sector.ready)
    publication = Publication(tested)
    return publication.faults(name for name in publication.names if name not in checked_by_k15)


SECTOR_IS_STABLE = Check("K19", _all_else_is_kept)


def _checked_name(check: Check, rule: Checked) -> str:
    # K15 is run on a ready definition and on a rule, which may have the same id.
    prefix = READY if check is READY_IS_STABLE else ""
    return f"{prefix}{rule.id}"


def _failure_name(check: Check, rule: Checked) -> str:
    return f"{check.code} {_checked_name(check, rule)}"


@frozen
class Outcome:
    """The result of one check on a rule, ready definition or sector.

    *message* says why it failed, and is empty if it passed. *expected* says whether the author expects it to fail.
    """

    check: Check
    rule: Checked
    message: str
    expected: bool

    @property
    def name(self) -> str:
        """The name under which a failure is expected: `K07 police.clearance_rate`."""
        return _failure_name(self.check, self.rule)

    @property
    def verdict(self) -> str:
        """What came of it, in a word or two."""
        if self.expected:
            return "expected failure" if self.message else "expected to fail, but passed"
        return "failed" if self.message else "passed"

    @property
    def is_bad(self) -> bool:
        """Whether the kit does not pass because of it."""
        return bool(self.message) != self.expected


@frozen
class Conformance:
    """Everything that the kit found of one sector."""

    tested: SectorUnderTest
    outcomes: tuple[Outcome, ...]

    @property
    def passed(self) -> bool:
        """Whether no check failed, and every expected failure did."""
        return bool(self.outcomes) and not any(outcome.is_bad for outcome in self.outcomes)

    def closing(self, language: Language = "en") -> str:
        """Return the last lines of the kit's report: how many checks ran, what came of them, and what to commit."""
        sector = self.tested.sector
        bad = [outcome for outcome in self.outcomes if outcome.is_bad]
        lines = []
        # A line on the ready definitions, after a reminder if their fingerprints were never committed.
        if sector.ready:
            if predates_fingerprints(self.tested):
                lines.append(say("ready.uncommitted", language, sector.id))
            failed = sum(isinstance(outcome.rule, Ready) for outcome in bad)
            cases = sum(len(ready.cases) for ready in sector.ready.values())
            lines.append(say("ready.conformance", language, len(sector.ready), cases, failed))
        # Checks that are newer than the plugin's last `--commit` were not run, and the author is told which.
        binding = {check.code for check, _ in _binding_checks(self.tested)}
        not_run = sorted({check.code for check, _ in _every_check(self.tested)} - binding)
        if not_run:
            lines.append(say("ready.spared", language, ", ".join(not_run), sector.id))
        lines.append(self._counts(language))
        # The counts leave out the check of the whole sector, so its failure gets a line of its own.
        if any(outcome.check is SECTOR_IS_STABLE for outcome in bad):
            lines.append(say("ready.not_as_committed", language))
        return "\n".join(lines)

    def _counts(self, language: Language) -> str:
        """Return the line that counts the checks of the rules by their verdicts; of all checks, if there is no rule."""
        sector = self.tested.sector
        version = sector.origin.version if self.tested.installed else word("commands.absent_2")
        if not sector.rules:  # a sector of ready definitions alone
            passed = sum(outcome.verdict == "passed" for outcome in self.outcomes)
            count = len(self.outcomes)
            return say("commands.conformance_ready", language, sector.id, version, count, passed)
        of_rules = [outcome for outcome in self.outcomes if outcome.check in CHECKS]
        verdicts = [outcome.verdict for outcome in of_rules]
        return say(
            "commands.conformance_one" if len(sector.rules) == 1 else "commands.conformance",
            language,
            Text.same("{} {}").filled(sector.id, version),
            len(sector.rules),
            len({outcome.check for outcome in of_rules}),
            len(verdicts),
            verdicts.count("passed"),
            verdicts.count("expected failure"),
            sum(outcome.is_bad for outcome in of_rules),
        )


def check_one(
    tested: SectorUnderTest, check: Check, rule: Checked, expected: Mapping[str, str] = NO_FAILURES
) -> Outcome:
    """Run one check of one rule; *expected* names failures that are known, with their reasons."""
    try:
        messages = list(check.run(tested, rule))
    except (Exception, SystemExit) as error:  # noqa: BLE001  (the author's function runs in checks)
        messages = [f"the check stops with {type(error).__name__}: {error}"]
    is_expected = _failure_name(check, rule) in expected
    if is_expected and not messages and _failed_wrongly_before(tested, check, rule):
        is_expected = False  # it passes because the kit was fixed, which must not fail the plugin
    return Outcome(check, rule, "; ".join(messages), is_expected)


def _failed_wrongly_before(tested: SectorUnderTest, check: Check, rule: Checked) -> bool:
    """Say whether an older kit failed this check wrongly, at the time of the plugin's last `--commit`.

    Its author may then have listed it as an expected failure, and must not be failed now that it passes.
    """
    if check.code in EASED_IN_0_8:
        # K19 came with 0.8, so an earlier last check shows a commit by an older kit.
        return bool(tested.committed.get(LAST_CHECK, "") < SECTOR_IS_STABLE.code)
    # Until 0.14 it tried a rule with fixed points in a line that is too small for them.
    if check.run in (limited, directed) and isinstance(rule, Rule) and least_points(rule) > 0:
        return True
    # The kit of 0.4.0, which stored no last check, took a penalty for a gain.
    is_penalty = check.run is directed and isinstance(rule, Rule) and may_move_either_way(rule)
    return is_penalty and LAST_CHECK not in tested.committed


def run_conformance_checks(
    name: str, *, expected_failures: Mapping[str, str] = NO_FAILURES, undirected: Iterable[str] = ()
) -> Conformance:
    """Run every check on every rule of the sector *name*.

    Raises:
        ConformanceFailure: the sector is not there, cannot be loaded, or has no rules.
    """
    tested = _checkable_sector(name, expected_failures, undirected)
    outcomes = [
        check_one(tested, check, rule, expected_failures) for check, rule in _binding_checks(tested)
    ]
    return Conformance(tested, tuple(outcomes))


def _binding_checks(tested: SectorUnderTest) -> Iterator[tuple[Check, Checked]]:
    """Yield the checks that the kit had at the plugin's last `--commit`, each with what it is run on."""
    # Where the file names no last check, its entries show whether 0.3 or 0.4 wrote it.
    implied = LAST_CHECK_OF_0_3 if predates_fingerprints(tested) else LAST_CHECK_OF_0_4
    last = tested.committed.get(LAST_CHECK, implied)
    return ((check, rule) for check, rule in _every_check(tested) if check.code <= last)


def _every_check(tested: SectorUnderTest) -> Iterator[tuple[Check, Checked]]:
    """Yield each check with each rule, ready definition or sector that it is for."""
    for rule in tested.sector.rules.values():
        yield from ((check, rule) for check in CHECKS)
    for ready in tested.sector.ready.values():
        yield from ((check, ready) for check in (READY_IS_STABLE, *READY_CHECKS))
    if tested.name != CORE:
        yield SECTOR_IS_STABLE, tested.sector


def _checkable_sector(
    name: str, expected: Mapping[str, str], undirected: Iterable[str]
) -> SectorUnderTest:
    """Load the sector *name*.

    Refuse it if it is empty, an *expected* failure is unknown or has no reason, or an *undirected* figure is unknown.
    """
    tested = evolve(load_tested(name), undirected=tuple(undirected))
    if not (tested.sector.rules or tested.sector.ready):
        raise ConformanceFailure(
            f"K01 identity: sector `{name}` has no rules, so nothing would be checked"
        )
    known = {_failure_name(check, rule) for check, rule in _every_check(tested)}
    for failure, reason in expected.items():
        if failure not in known:
            raise ConformanceFailure(f"the expected failure `{failure}` names no check of a rule")
        if not reason.strip():
            raise ConformanceFailure(f"the expected failure `{failure}` has no reason")
    rules = tested.sector.rules.values()
    figures = [f"{rule.id}.{figure.name}" for rule in rules for figure in rule.evidence]
    for figure in tested.undirected:
        if figure not in figures:
            raise ConformanceFailure(
                f"`undirected` names `{figure}`, but the figures are: {', '.join(figures)}"
            )
    return tested


def conformance(
    name: str, *, expected_failures: Mapping[str, str] = NO_FAILURES, undirected: Iterable[str] = ()
) -> Callable[..., None]:
    """Return a test function that runs every check on every rule of the sector *name*.

    Args:
        name: the sector: installed, or a module `covenant_rules_NAME` that can be imported.
        expected_failures: known failures, `{"K07 police.rule": "reason"}`; they must fail.
        undirected: the figures in which a loss is meant, each after its rule: `["tourism.quality.visits"]`.

    Raises:
        ConformanceFailure: the sector cannot be loaded.

    >>> test_police = conformance("police")  # pytest collects and runs it
    """
    tested = _checkable_sector(name, expected_failures, undirected)
    cases = [
        pytest.param(check, rule, id=f"{check.code}-{check.title.en}-{_checked_name(check, rule)}")
        for check, rule in _binding_checks(tested)
    ]

    @pytest.mark.parametrize(("check", "rule"), cases)
    def test(check: Check, rule: Checked) -> None:
        outcome = check_one(tested, check, rule, expected_failures)
        if outcome.is_bad:
            reason = outcome.message or outcome.verdict
            raise ConformanceFailure(f"{outcome.name} ({check.title.en}): {reason}")

    return test


def corrected_rules(tested: SectorUnderTest) -> dict[str, str]:
    """Return each rule whose committed fingerprint is that of a misread formula, with the correction's name."""
    publication = Publication(tested)
    return {
        name: correction
        for name in publication.names
        if (correction := publication.correction(name))
    }


def commit(tested: SectorUnderTest) -> list[str]:
    """Write the fingerprints of a sector beside its module, and return the names whose meaning that overwrites.

    Raises:
        ConformanceFailure: the package has reached version 1, and a committed definition changed or is gone.
    """
    publication = Publication(tested)
    changed = [name for name in publication.names if publication.change(name)]
    # From version 1 on, covenants rely on what was published. Before that, the author may still change it.
    if changed and tested.is_released:
        remedy = f"if it was never published, delete its lines in `{tested.file.name}`"
        failures = (f"K15 stable: {publication.change(name)}; {remedy}" for name in changed)
        raise ConformanceFailure("\n".join(failures))
    entries = publication.entries()
    # From now on, all checks up to today's newest are binding for this plugin.
    entries[LAST_CHECK] = max(check.code for check in (*CHECKS, *READY_CHECKS, SECTOR_IS_STABLE))
    # With a line for each, a diff shows which definitions a release adds.
    lines = [f"  {json.dumps(key)}: {json.dumps(entry)}" for key, entry in entries.items()]
    tested.file.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    return changed
