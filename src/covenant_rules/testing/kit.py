"""The runner of the conformance kit: one line for an author, and a count of what ran."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping

from attrs import frozen

from covenant_rules.rules.definitions import INDICATOR, USE
from covenant_rules.rules.editions import edition_name
from covenant_rules.rules.ready import Ready
from covenant_rules.rules.registry import CORE
from covenant_rules.rules.rule import Rule
from covenant_rules.rules.sector import LoadedSector
from covenant_rules.testing.checks import CHECKS, Check, directed, may_move_either_way
from covenant_rules.testing.published import Publication
from covenant_rules.testing.ready_checks import READY_CHECKS, READY_IS_STABLE, predates_fingerprints
from covenant_rules.testing.ready_fingerprints import READY
from covenant_rules.testing.subject import LAST_CHECK, ConformanceFailure, Subject, subject
from covenant_rules.text.language import Language, Text, say, word

NO_FAILURES: Mapping[str, str] = {}
# These releases did not write their last check into `fingerprints.json`.
LAST_CHECK_OF_0_3 = "K16"
LAST_CHECK_OF_0_4 = "K18"
# Until 0.7 these refused a pinned rule, and right words without `terms`.
EASED_IN_0_8 = ("K15", "K17", "K18")

Checked = Rule | Ready | LoadedSector


def _all_else_is_kept(found: Subject, sector: LoadedSector) -> Iterator[str]:
    """Check the definitions that K15 does not meet: measures, profiles, older editions and all that is gone."""
    met = {edition_name(rule) for rule in sector.rules.values()}
    met.update(kind + name for kind in (USE, INDICATOR) for name in sector.ready)
    publication = Publication(found)
    return publication.faults(name for name in publication.names if name not in met)


SECTOR_IS_STABLE = Check("K19", _all_else_is_kept)


def _checked_name(check: Check, rule: Checked) -> str:
    # K15 is also run on the rule of the same id.
    kind = READY if check is READY_IS_STABLE else ""
    return f"{kind}{rule.id}"


def _failure_name(check: Check, rule: Checked) -> str:
    return f"{check.code} {_checked_name(check, rule)}"


@frozen
class Outcome:
    """One check of a rule, ready definition or sector: what it found, and whether it was expected to find something."""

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

    subject: Subject
    outcomes: tuple[Outcome, ...]

    @property
    def passed(self) -> bool:
        """Whether no check failed, and every expected failure did."""
        return bool(self.outcomes) and not any(outcome.is_bad for outcome in self.outcomes)

    def closing(self, language: Language = "en") -> str:
        """Return how many rules and checks ran, and what came of them."""
        sector = self.subject.sector
        of_rules = [outcome for outcome in self.outcomes if outcome.check in CHECKS]
        verdicts = [outcome.verdict for outcome in of_rules]
        version = sector.origin.version if self.subject.installed else word("commands.absent_2")
        rules = len(sector.rules)
        closing = say(
            "commands.conformance_one" if rules == 1 else "commands.conformance",
            language,
            Text.same("{} {}").filled(sector.id, version),
            rules,
            len(CHECKS),
            len(verdicts),
            verdicts.count("passed"),
            verdicts.count("expected failure"),
            sum(outcome.is_bad for outcome in of_rules),
        )
        if not rules:  # A sector of indicators alone is checked too.
            passed = sum(outcome.verdict == "passed" for outcome in self.outcomes)
            closing = say(
                "commands.conformance_ready",
                language,
                sector.id,
                version,
                len(self.outcomes),
                passed,
            )
        binding = {check.code for check, _ in _plan(self.subject)}
        spared = sorted({check.code for check, _ in _every_check(self.subject)} - binding)
        if spared:
            waiting = say("ready.spared", language, ", ".join(spared), sector.id)
            closing = f"{waiting}\n{closing}"
        bad = [outcome for outcome in self.outcomes if outcome.is_bad]
        if any(outcome.check is SECTOR_IS_STABLE for outcome in bad):
            closing = f"{closing}\n{say('ready.not_as_committed', language)}"
        if not sector.ready:
            return closing
        failed = sum(isinstance(outcome.rule, Ready) for outcome in bad)
        cases = sum(len(ready.cases) for ready in sector.ready.values())
        lines = [say("ready.conformance", language, len(sector.ready), cases, failed), closing]
        if predates_fingerprints(self.subject):
            lines.insert(0, say("ready.uncommitted", language, sector.id))
        return "\n".join(lines)


def check_one(
    found: Subject, check: Check, rule: Checked, expected: Mapping[str, str] = NO_FAILURES
) -> Outcome:
    """Run one check of one rule; *expected* names failures that are known, with their reasons."""
    try:
        messages = list(check.run(found, rule))
    except (Exception, SystemExit) as error:  # noqa: BLE001  (the author's function runs in checks)
        messages = [f"the check stops with {type(error).__name__}: {error}"]
    is_expected = _failure_name(check, rule) in expected
    if is_expected and not messages and _failed_wrongly_before(found, check, rule):
        is_expected = False
    return Outcome(check, rule, "; ".join(messages), is_expected)


def _failed_wrongly_before(found: Subject, check: Check, rule: Checked) -> bool:
    """Say whether the author may expect this failure only because the kit of the last `--commit` was wrong."""
    if check.code in EASED_IN_0_8:
        return bool(found.committed.get(LAST_CHECK, "") < SECTOR_IS_STABLE.code)
    # The kit of 0.4.0 took a penalty for a gain.
    is_penalty = check.run is directed and isinstance(rule, Rule) and may_move_either_way(rule)
    return is_penalty and LAST_CHECK not in found.committed


def run_conformance_checks(
    name: str, *, expected_failures: Mapping[str, str] = NO_FAILURES
) -> Conformance:
    """Run every check on every rule of the sector *name*.

    Raises:
        ConformanceFailure: the sector is not there, cannot be loaded, or has no rules.
    """
    found = _subject(name, expected_failures)
    outcomes = [check_one(found, check, rule, expected_failures) for check, rule in _plan(found)]
    return Conformance(found, tuple(outcomes))


def _plan(found: Subject) -> Iterator[tuple[Check, Checked]]:
    """Yield the checks that the kit had at the plugin's last `--commit`; a newer one fails no released plugin."""
    implied = LAST_CHECK_OF_0_3 if predates_fingerprints(found) else LAST_CHECK_OF_0_4
    last = found.committed.get(LAST_CHECK, implied)
    return ((check, rule) for check, rule in _every_check(found) if check.code <= last)


def _every_check(found: Subject) -> Iterator[tuple[Check, Checked]]:
    """Yield each check with each rule, ready definition or sector that it is for."""
    for rule in found.sector.rules.values():
        yield from ((check, rule) for check in CHECKS)
    for ready in found.sector.ready.values():
        yield from ((check, ready) for check in (READY_IS_STABLE, *READY_CHECKS))
    if found.name != CORE:
        yield SECTOR_IS_STABLE, found.sector


def _subject(name: str, expected: Mapping[str, str]) -> Subject:
    found = subject(name)
    if not (found.sector.rules or found.sector.ready):
        raise ConformanceFailure(
            f"K01 identity: sector `{name}` has no rules, so nothing would be checked"
        )
    known = {_failure_name(check, rule) for check, rule in _every_check(found)}
    for failure, reason in expected.items():
        if failure not in known:
            raise ConformanceFailure(f"the expected failure `{failure}` names no check of a rule")
        if not reason.strip():
            raise ConformanceFailure(f"the expected failure `{failure}` has no reason")
    return found


def conformance(
    name: str, *, expected_failures: Mapping[str, str] = NO_FAILURES
) -> Callable[..., None]:
    """Return a test function that runs every check on every rule of the sector *name*.

    Args:
        name: the sector: installed, or a module `covenant_rules_NAME` that can be imported.
        expected_failures: known failures, `{"K07 police.rule": "reason"}`; they must fail.

    Raises:
        ConformanceFailure: the sector cannot be loaded.

    >>> test_police = conformance("police")  # pytest collects and runs it
    """
    import pytest  # noqa: PLC0415  (the kit runs without pytest too)

    found = _subject(name, expected_failures)
    cases = [
        pytest.param(check, rule, id=f"{check.code}-{check.title.en}-{_checked_name(check, rule)}")
        for check, rule in _plan(found)
    ]

    @pytest.mark.parametrize(("check", "rule"), cases)
    def test(check: Check, rule: Checked) -> None:
        outcome = check_one(found, check, rule, expected_failures)
        if outcome.is_bad:
            told = outcome.message or outcome.verdict
            raise ConformanceFailure(f"{outcome.name} ({check.title.en}): {told}")

    return test


def commit(found: Subject) -> list[str]:
    """Write the fingerprints of a sector beside its module, and return the names whose meaning that overwrites.

    Raises:
        ConformanceFailure: the package has reached version 1, and a committed definition changed or is gone.
    """
    publication = Publication(found)
    changed = [name for name in publication.names if publication.change(name)]
    if changed and found.is_released:
        changes = map(publication.change, changed)
        way_out = f"if it was never published, delete its lines in `{found.file.name}`"
        raise ConformanceFailure("\n".join(f"K15 stable: {one}; {way_out}" for one in changes))
    entries = publication.entries()
    entries[LAST_CHECK] = max(check.code for check in (*CHECKS, *READY_CHECKS, SECTOR_IS_STABLE))
    # With a line for each, a diff shows which definitions a release adds.
    lines = [f"  {json.dumps(key)}: {json.dumps(entry)}" for key, entry in entries.items()]
    found.file.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    return changed
