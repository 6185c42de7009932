"""The three verdicts on a record (intact, signed, recomputed) and what it decided, as lines for an auditor.

A record is *intact* if its hashes fit. Its *reproduction* is the outcome of computing it again. If that needed
corrections to be undone, it also has today's results. `say` and `word` look a sentence up in the catalogue.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from pathlib import Path

from attrs import define, evolve, field

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, Severity, errors_among
from covenant_rules._common.language import Language, Text, key_for_count, say, word
from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.scoring.scorecard import Status
from covenant_rules._records.chain import read_record
from covenant_rules._records.installed import versions_of
from covenant_rules._records.nearby_sources import find_sources
from covenant_rules._records.record import LONGEST_NAME, Json, Record, cut
from covenant_rules._records.reproduction import Reproduction, claimed_semantics, reproduce
from covenant_rules._records.signing import PublicKey
from covenant_rules._records.source_comparison import NOT_COMPARED, compare_source

MAX_UNITS_SHOWN = 200  # more than the communes of any province
SWAPPED = frozenset({"E474", "E475", "E478", "E481"})  # other inputs, results, signer or signature


@define
class Verdicts:
    """What is known of one file while it is verified; *record* is None where it is not intact."""

    name: str
    record: Record | None = None
    problems: list[Diagnostic] = field(factory=list)
    signer: PublicKey | None = None
    signature_fits: bool = False
    reproduction: Reproduction | None = None
    versions: tuple[str, str] = ("", "")
    source_lines: list[Text] = field(factory=list)

    @classmethod
    def of(cls, path: Path) -> Verdicts:
        """Read the file and check its hashes."""
        try:
            return cls(str(path), read_record(path))
        except CovenantError as error:
            return cls(str(path), problems=[*error.diagnostics])

    def check(
        self,
        record: Record,
        registry: Registry,
        signer: PublicKey | None,
        sources: Mapping[str, Path] | None = None,
    ) -> None:
        """Check the signature and the results, each whatever comes of the other."""
        self.signer = signer
        if signer is not None:
            problem = signer.check(record.hash, record.signature, self.name)
            if problem is None:
                self.signature_fits = True
            else:
                self.problems.append(problem)
        self.versions = versions_of(record, registry)
        self.reproduction = reproduce(record, registry, self.name, sources)
        self.problems += self.reproduction.errors
        if not self.reproduction.errors:
            self.source_lines += [
                word("links.compared").filled(*pair) for pair in (sources or {}).items()
            ]

    def compare_nearby_sources(self, registry: Registry) -> None:
        """Look on this machine for the sources that the caller did not give, and compare those that are found.

        Each source that was not given has a warning so far. If a copy is found and can be compared, its verdict
        replaces that warning. Of several copies the one that fits best counts, and others that do not fit are
        mentioned.
        """
        reproduction = self.reproduction
        uncompared = self._uncompared()
        # Only a recomputed record tells which sources it has.
        if reproduction is None or reproduction.standings is None or not uncompared:
            return
        bloc = reproduction.standings.bloc
        assert self.record is not None  # it was reproduced
        semantics = claimed_semantics(self.record)[0]
        for name, paths in find_sources(bloc, Path(self.name), registry, semantics).items():
            if name not in uncompared or not paths:
                continue
            notes = {path: compare_source(bloc, name, path, registry, semantics) for path in paths}
            errors = {path: errors_among(notes[path]) for path in paths}
            best = min(paths, key=lambda path: len(errors[path]))  # of several copies
            outcome = _outcome_of_comparison(errors[best])
            if outcome != "unreadable":
                self.problems += errors[best]
                others = (note for note in reproduction.diagnostics if note != uncompared[name])
                reproduction = evolve(reproduction, diagnostics=tuple(others))
                reproduction = reproduction.with_notes_on_sources(notes[best])
            self.source_lines.append(word(f"links.{outcome}").filled(name, best))
            other_copies = [other for other in errors if other != best and errors[other]]
            self.source_lines += [
                word("links.other_copy").filled(name, other) for other in other_copies
            ]
        self.reproduction = reproduction

    def _uncompared(self) -> dict[str, Diagnostic]:
        """Return the warnings that a source was not compared, by the name of that source."""
        notes = () if self.reproduction is None else self.reproduction.diagnostics
        return {note.values["source"].vi: note for note in notes if note.code == NOT_COMPARED}

    def lines(self, previous_name: str | None, language: Language) -> Iterator[str]:
        """Yield the report; *previous_name* is the file that stands before this one in a chain."""
        record = self.record
        reproduction = self.reproduction
        yield self._headline(language)
        if record is None:
            yield say("verify.not_intact", language)
            return
        yield say("verify.intact", language, record.hash)
        if reproduction is None:  # only its hashes were checked
            return
        yield from self._signature_lines(record, language)
        yield from _reproduction_lines(record, reproduction, language)
        yield from (f"  {_one_line(line.in_(language))}" for line in self.source_lines)
        if uncompared := self._uncompared():
            yield say("links.not_compared", language, len(uncompared))
        then, now = self.versions
        yield say("verify.version" if then == now else "verify.versions", language, then, now)
        yield self._chain_line(record, previous_name, language)
        yield from _decision_lines(record, reproduction.results_today, language)

    def _headline(self, language: Language) -> str:
        """Return the overall verdict: how many problems the record has, or how many units and rules were verified."""
        record = self.record
        if self.problems or record is None or self.reproduction is None:
            key = key_for_count("verify.not", len(self.problems))
            return say(key, language, self.name, len(self.problems))
        key = "verify.corrected" if self.reproduction.corrections else "verify.same"
        unit_count = len(record.parts["results"]["units"])
        rule_count = len(record.parts["rules"])
        units = say(key_for_count("verify.units", unit_count), language, unit_count)
        rules = say(key_for_count("verify.rules", rule_count), language, rule_count)
        return say(key, language, self.name, units, rules)

    def _chain_line(self, record: Record, previous_name: str | None, language: Language) -> str:
        """Return which record this one continues, if any."""
        if record.previous is None:
            return say("verify.first", language)
        if previous_name is None:  # it is verified without the record before it
            return say("verify.alone", language, record.previous)
        # With problems, the file before it may not be the one that it continues, so only the hash is named.
        return say(
            "verify.continues", language, record.previous if self.problems else previous_name
        )

    def _signature_lines(self, record: Record, language: Language) -> Iterator[str]:
        if self.signer is not None:  # the auditor gave a public key
            key = "verify.signed" if self.signature_fits else "verify.wrongly_signed"
            yield say(key, language, self.signer.shown)
            return
        yield say("verify.unsigned" if record.signature is None else "verify.unchecked", language)
        yield say("verify.unproved", language)


def _reproduction_lines(
    record: Record, reproduction: Reproduction, language: Language
) -> Iterator[str]:
    """Yield whether the results were recomputed and with whose rules, and then the warnings."""
    if reproduction.standings is None:
        yield say("verify.not_recomputed", language)
    elif record.parts.get("sectors") is None:  # it holds no rules of its own
        yield say("verify.recomputed_installed", language)
    else:
        yield say("verify.recomputed", language)
    for note in reproduction.diagnostics:
        if note.severity is Severity.WARNING:
            yield f"    {_one_line(note.message(language))} [{note.code}]"


def _decision_lines(record: Record, results_today: Json, language: Language) -> Iterator[str]:
    """Yield what was decided for each unit, and what it would get today if that differs.

    After `MAX_UNITS_SHOWN` units, those that would not change are only counted.
    """
    results = record.parts["results"]
    heading = [results.get("covenant"), results.get("edition"), *record.parts["decision"].values()]
    yield say("verify.decided", language, ", ".join(map(_text, heading)))
    decided = _outcomes(results, language)
    today = decided if results_today is None else _outcomes(results_today, language)
    hidden_count = 0
    for index, unit in enumerate({**decided, **today}):
        changed = decided.get(unit) != today.get(unit)
        if index >= MAX_UNITS_SHOWN and not changed:
            hidden_count += 1
            continue
        yield f"    - {_text(unit)}: {decided.get(unit, '—')}"
        if changed:
            yield say("verify.today", language, today.get(unit, "—"))
    if hidden_count:
        yield say("verify.more", language, hidden_count)


def _outcomes(results: Json, language: Language) -> dict[str, str]:
    """Return rank, total, class and awards by unit or person; *results* of a forged record may have any shape."""
    outcomes = defaultdict[str, list[str]](list)
    for unit in _objects(results, "units"):
        total = _points(unit.get("total"), language)
        # An undecided total shows its range. One who was on leave has none, and must not seem to have 0 points.
        if unit.get("total") is None and unit.get("status") != Status.NOT_CLASSIFIED:
            total = f"{_points(unit.get('low'), language)}..{_points(unit.get('high'), language)}"
        outcome = say("verify.outcome", language, _text(unit.get("rank")), total)
        outcomes[str(unit.get("unit"))].append(outcome)
    for decision in _objects(results.get("awards"), "decisions"):
        award = _text(decision.get("award"))
        if decision.get("state") != State.GIVEN:
            award = say("verify.undecided", language, award)
        outcomes[str(decision.get("unit"))].append(award)
    return {unit: _one_line("; ".join(fragments)) for unit, fragments in outcomes.items()}


def _objects(holder: Json, key: str) -> list[Json]:
    """Return the JSON objects in the list under *key*; none if *holder* has another shape."""
    if not isinstance(holder, dict) or not isinstance(holder.get(key), list):
        return []
    return [item for item in holder[key] if isinstance(item, dict)]


def _points(value: Json, language: Language) -> str:
    return _text(value).replace(".", ",") if language == "vi" else _text(value)


def _text(value: Json) -> str:
    return _one_line(cut(value)) if isinstance(value, str) else "—"


def _one_line(text: str) -> str:
    """Return *text* so that nothing in it can pass for a line of the report."""
    return " ".join(text[:LONGEST_NAME].split())


def _outcome_of_comparison(errors: tuple[Diagnostic, ...]) -> str:
    """Return the word for how a copy of a source compares with the record, given the *errors* of that comparison."""
    if not errors:
        return "compared"
    # Errors that show no swapped source only mean that this copy could not be compared.
    if SWAPPED.isdisjoint(error.code for error in errors):
        return "unreadable"
    return "differs"
