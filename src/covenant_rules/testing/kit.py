"""The runner of the conformance kit: one line for an author, and a count of what ran."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from attrs import frozen

from covenant_rules.compat.former_tracing import had_fingerprint
from covenant_rules.rules.ready import Ready
from covenant_rules.rules.rule import Rule
from covenant_rules.testing.checks import CHECKS, Check, directed, may_move_either_way
from covenant_rules.testing.ready_checks import READY_CHECKS, READY_IS_STABLE, predates_fingerprints
from covenant_rules.testing.ready_fingerprints import READY, ready_fingerprints
from covenant_rules.testing.subject import (
    LAST_CHECK,
    ConformanceFailure,
    Subject,
    fingerprints,
    subject,
)
from covenant_rules.text.language import Language, Text, say, word

NO_FAILURES: Mapping[str, str] = {}
# These releases did not write their last check into `fingerprints.json`.
LAST_CHECK_OF_0_3 = "K16"
LAST_CHECK_OF_0_4 = "K18"


def _checked_name(check: Check, rule: Rule | Ready) -> str:
    # K15 is also run on the rule of the same id.
    kind = READY if check is READY_IS_STABLE else ""
    return f"{kind}{rule.id}"


def _failure_name(check: Check, rule: Rule | Ready) -> str:
    return f"{check.code} {_checked_name(check, rule)}"


@frozen
class Outcome:
    """One check of one rule or ready criterion: what it found, and whether it was expected to find something."""

    check: Check
    rule: Rule | Ready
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
        if not sector.ready:
            return closing
        failed = sum(outcome.is_bad for outcome in self.outcomes if outcome.check not in CHECKS)
        cases = sum(len(ready.cases) for ready in sector.ready.values())
        lines = [say("ready.conformance", language, len(sector.ready), cases, failed), closing]
        if predates_fingerprints(self.subject):
            lines.insert(0, say("ready.uncommitted", language, sector.id))
        return "\n".join(lines)


def check_one(
    found: Subject, check: Check, rule: Rule | Ready, expected: Mapping[str, str] = NO_FAILURES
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


def _failed_wrongly_before(found: Subject, check: Check, rule: Rule | Ready) -> bool:
    """Say whether the author may expect this failure only because the kit of 0.4.0 took a penalty for a gain."""
    is_penalty = check.run is directed and isinstance(rule, Rule) and may_move_either_way(rule)
    return is_penalty and LAST_CHECK not in found.committed


def run(name: str, *, expected_failures: Mapping[str, str] = NO_FAILURES) -> Conformance:
    """Run every check on every rule of the sector *name*.

    Raises:
        ConformanceFailure: the sector is not there, cannot be loaded, or has no rules.
    """
    found = _subject(name, expected_failures)
    outcomes = [check_one(found, check, rule, expected_failures) for check, rule in _plan(found)]
    return Conformance(found, tuple(outcomes))


def _plan(found: Subject) -> Iterator[tuple[Check, Rule | Ready]]:
    """Yield the checks that the kit had at the plugin's last `--commit`; a newer one fails no released plugin."""
    implied = LAST_CHECK_OF_0_3 if predates_fingerprints(found) else LAST_CHECK_OF_0_4
    last = found.committed.get(LAST_CHECK, implied)
    return ((check, rule) for check, rule in _every_check(found) if check.code <= last)


def _every_check(found: Subject) -> Iterator[tuple[Check, Rule | Ready]]:
    """Yield each check with each rule, or each ready definition, that it is for."""
    for rule in found.sector.rules.values():
        yield from ((check, rule) for check in CHECKS)
    for ready in found.sector.ready.values():
        yield from ((check, ready) for check in (READY_IS_STABLE, *READY_CHECKS))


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
    def test(check: Check, rule: Rule | Ready) -> None:
        outcome = check_one(found, check, rule, expected_failures)
        if outcome.is_bad:
            told = outcome.message or outcome.verdict
            raise ConformanceFailure(f"{outcome.name} ({check.title.en}): {told}")

    return test


def commit(found: Subject) -> str:
    """Write the fingerprints of a sector beside its module, and return the path.

    A rule whose formula changed without a raised edition, or a changed ready definition, is refused once the
    package has been released, that is from version 1 on; before that its author may still change it.

    Raises:
        ConformanceFailure: a committed rule of the same edition has another formula, or a ready definition changed.
    """
    known = found.committed
    now = fingerprints(found.sector) | ready_fingerprints(found.sector)
    changed = [name for name, mark in now.items() if known.get(name, mark) != mark]
    rules = found.sector.editions
    changed = [n for n in changed if n not in rules or not had_fingerprint(rules[n], known[n])]
    released = found.sector.origin.version[:1] in set("123456789")
    if changed and released:
        raise ConformanceFailure(
            f"K15 stable: {', '.join(changed)} changed: raise `edition` of a rule,"
            " give a ready definition another id, or undo the change"
        )
    text: dict[str, Any] = dict(sorted((known | now).items()))
    text[LAST_CHECK] = max(check.code for check in (*CHECKS, *READY_CHECKS))
    found.file.write_text(json.dumps(text, indent=2) + "\n", encoding="utf-8")
    return str(found.file)
