"""Making decision records from bloc-years, and recomputing them from nothing but themselves.

A record holds the text of every part that was read, so it is replayed offline by the ordinary loader,
with each rule in the edition that the record names. Nothing is written on the way.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, datetime
from typing import Any, TypeAlias

from attrs import evolve, frozen

from covenant_rules.awards.conclude import conclude
from covenant_rules.files.documents.in_memory import Given
from covenant_rules.files.loader import Files, inspect
from covenant_rules.output.data.standings import awards_recorded, reports_csv, standings_data
from covenant_rules.records import signing
from covenant_rules.records.record import (
    INPUTS,
    Json,
    Record,
    RecordError,
    broken_link,
    first_difference,
    plain,
    read,
    readable,
    write,
)
from covenant_rules.rules.registry import Registry
from covenant_rules.rules.rule import Rule
from covenant_rules.scoring.standing import Standings, score
from covenant_rules.sheet.bloc import Bloc
from covenant_rules.text.arguments import expect
from covenant_rules.text.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules.version import engine

REPORTS = INPUTS[2]
Kept: TypeAlias = bytes | memoryview | Mapping[str, Json]  # a record, or what JSON gives of it

# What a record of this form says; whatever later engines add to their documents stays out of it.
HEAD = ("covenant", "edition", "stage", "illustrative")
UNIT = (
    "unit", "title", "status", "total", "low", "high", "rank", "rank_best", "rank_worst", "tied_with",
    "broken_by", "bonus", "penalty", "contents", "content_ranges", "criteria", "stated", "missing",
    "vetoes", "open_vetoes", "because", "awards",
)  # fmt: skip
CRITERION = ("points", "bonus", "penalty", "status", "low", "high", "stated", "applies")


def record(
    bloc: Bloc,
    *,
    stage: str | None = None,
    at: date | None = None,
    previous: Kept | None = None,
    sign: bytes | None = None,
    registry: Registry | None = None,
) -> bytes:
    """Return the decision record of a bloc-year: canonical JSON, the same for the same texts and packages.

    It holds everything that is needed to recompute the decision years later, so a column of a database can
    keep it.

    Args:
        bloc: what `load` returned, or `with_frame`.
        stage: whose figures are decided on; by default the last one that has reports.
        at: the day of the decision.
        previous: the record before, which this one continues.
        sign: the private key to sign with, as PEM.
        registry: the rules that *bloc* was loaded with, if they are not those of the installed sectors.

    Raises:
        CovenantError: the stage is not clear; *previous* is no record; or the sheet was changed by a program
            after it was loaded, so that no text says what was decided on.
        TypeError: *at* is text or has a time: which day a moment belongs to depends on the place.

    >>> import covenant_rules as cr
    >>> kept = cr.record(cr.load("specs/kien-giang/khoi-1/2017-illustration"))
    >>> cr.verify(kept).standings["cong-an-tinh"].rank
    1
    """
    expect(bloc, Bloc, "bloc")
    if at is not None:
        expect(at, date, "at")
    if isinstance(at, datetime):
        raise TypeError(
            "`at` has a time; wanted is the day, such as `django.utils.timezone.localdate()`"
        )
    before = None if previous is None else _read(previous, "previous")
    found = make(bloc, registry or Registry.discover(), stage=stage, at=at, previous=before)
    signature = None if sign is None else signing.sign(found.hash, _bytes(sign, "sign"), "sign")
    return write(evolve(found, signature=signature))


def _read(given: Kept, name: str) -> Record:
    return read(given if isinstance(given, Mapping) else _bytes(given, name), name)


def _bytes(given: bytes | memoryview, name: str) -> bytes:
    """Return what a file or a column of a database holds; `bytes()` would take numbers and lists as well."""
    if not isinstance(given, bytes | bytearray | memoryview):
        raise TypeError(
            f"`{name}` is of type {type(given).__name__}; wanted are the bytes of its file"
        )
    return bytes(given)


def make(
    bloc: Bloc,
    registry: Registry,
    *,
    stage: str | None = None,
    at: date | None = None,
    previous: Record | None = None,
) -> Record:
    """Return the decision on *bloc*, computed from the texts that the record holds; see `record`."""
    texts = {REPORTS: reports_csv(bloc), **bloc.texts} if bloc.reports else bloc.texts
    kept = _loaded(texts, registry)
    if kept.reports != bloc.reports:  # a program put in others
        texts = {**texts, REPORTS: reports_csv(bloc)}
        kept = _loaded(texts, registry)
    if kept != bloc:
        raise RecordError(diagnostic("E717"))
    standings = score(kept, stage=stage)
    rules = _rules_of(standings)
    names = [name for name in (*rules, *standings.covenant.measures) if "." in name]
    sectors = {name.partition(".")[0] for name in names}
    plugins = {sector: _package(registry, sector) for sector in sectors}
    decision = {"stage": standings.stage} | ({} if at is None else {"at": at.isoformat()})
    found = Record(
        {
            **texts,
            "decision": plain(decision),
            "engine": plain(engine()),
            "plugins": plain({name: package for name, package in plugins.items() if package}),
            "previous": None if previous is None else previous.hash,
            "results": _results(standings),
            "rules": plain({name: rule.fingerprint for name, rule in rules.items()}),
        }
    )
    return readable(found)


def _loaded(texts: Mapping[str, str], registry: Registry, shown: str = "") -> Bloc:
    """Load *texts* by the ordinary loader; diagnostics name them inside the record *shown*.

    Raises:
        SpecError: with every error of the texts.
    """
    parts = {name: Given(shown + name, text.encode()) for name, text in texts.items()}
    registrations, reports, awards = map(parts.get, INPUTS[1:])
    files = Files(parts[INPUTS[0]], registrations, reports, awards)
    return inspect(files, registry, doubts=False).sound()


def _rules_of(standings: Standings) -> dict[str, Rule]:
    """Return every rule that a line of some unit's sheet applies, by `sector.rule@edition`."""
    sheets = {id(sheet): sheet for sheet in (one.card.filled for one in standings)}
    lines = (line for sheet in (standings.covenant, *sheets.values()) for line in sheet.lines)
    return {f"{line.rule.id}@{line.rule.edition}": line.rule for line in lines}


def _package(registry: Registry, name: str) -> str | None:
    """Return the package that supplies a sector and its version, or None; nothing is loaded for it."""
    found = (plugin.origin for plugin in registry.plugins if plugin.sector == name)
    return next((f"{origin.package} {origin.version}" for origin in found), None)


def _results(standings: Standings) -> Json:
    whole = standings_data(standings)
    units = [_only(unit, UNIT) for unit in whole["units"]]
    for unit in units:
        unit["criteria"] = {name: _only(c, CRITERION) for name, c in unit["criteria"].items()}
    concluded = (
        {} if standings.bloc.awards is None else {"awards": awards_recorded(conclude(standings))}
    )
    return plain({**_only(whole, HEAD), "units": units, **concluded})


def _only(found: Mapping[str, Any], keys: tuple[str, ...]) -> dict[str, Any]:
    return {key: found[key] for key in keys if key in found}


@frozen
class Verification:
    """A decision that was computed again and came out the same.

    Attributes:
        record: what was decided, with its hash.
        standings: what came out again.
        rules: how many rules were applied.
        recorded_with, recomputed_with: the versions of the engine and of the plugins, then and now.
    """

    record: Record
    standings: Standings
    rules: int
    recorded_with: str
    recomputed_with: str

    def __repr__(self) -> str:
        """Return which decision it is of."""
        return f"Verification({self.record!r})"


def verify(
    record: Kept,
    *,
    previous: Kept | None = None,
    key: bytes | None = None,
    registry: Registry | None = None,
) -> Verification:
    """Check a decision record and compute it again from what it holds.

    Args:
        record: what `record` returned, or the values that JSON gives of it.
        previous: the record before, which this one must continue.
        key: the public key that must have signed it, as PEM.
        registry: the rules to compute with; by default those of the installed sectors.

    Raises:
        RecordError: with everything that is not as it was.
    """
    found = _read(record, "record")
    before = None if previous is None else _read(previous, "previous")
    chain = [] if before is None else [("previous", before)]
    link = broken_link([*chain, ("record", found)], len(chain))
    signer = None if key is None else signing.public_key(_bytes(key, "key"), "key")
    forged = None if signer is None else signer.check(found.hash, found.signature, "record")
    wrong = [*filter(None, (link, forged))]
    try:
        again = recompute(found, registry or Registry.discover(), "record")
    except RecordError as error:
        raise RecordError([*wrong, *error.diagnostics]) from None
    if wrong:
        raise RecordError(wrong)
    return again


def recompute(record: Record, registry: Registry, shown: str) -> Verification:
    """Recompute *record* with the rules of *registry*, each in its recorded edition.

    Raises:
        RecordError: with all that is missing, or that differs; *shown* is the name of the record.
    """
    plugins: Mapping[str, str] = record.parts["plugins"]
    versions = _versions(record.parts["engine"], plugins.values())
    now = _versions(engine(), filter(None, (_package(registry, sector) for sector in plugins)))
    rules: dict[str, Rule] = {}
    problems = list(_missing(record, registry, rules))
    if problems:
        raise RecordError(problems)
    held = registry.holding(sorted(rules.values(), key=lambda rule: rule.edition))
    texts = {name: record.parts[name] for name in INPUTS if name in record.parts}
    try:
        standings = score(
            _loaded(texts, held, f"{shown}/"), stage=record.parts["decision"]["stage"]
        )
    except CovenantError as error:
        cause = diagnostic("E713", file=shown, recorded=versions, installed=now)
        raise RecordError([cause, *error.diagnostics]) from error
    used = set(_rules_of(standings))
    named = {f"{rule.id}@{rule.edition}" for rule in rules.values()}
    if used != named:
        other = ", ".join(sorted(used ^ named))
        problems.append(diagnostic("E714", rules=other, recorded=versions, installed=now))
    found = first_difference(_decided(record.parts["results"]), _results(standings))
    if found is not None:
        stated, recomputed = found.recorded, found.recomputed
        problems.append(
            diagnostic(
                "E715", where=found.where, stated=stated, found=recomputed, recorded=versions,
                installed=now,
            )
        )  # fmt: skip
    if problems:
        raise RecordError(problems)
    return Verification(record, standings, len(used), versions, now)


def _decided(results: Json) -> Json:
    """Return recorded results as they are written today.

    The first records held the reasons for awards, and in a tie every unit named all others.
    """
    if isinstance(results.get("units"), list):
        results = {**results, "units": list(_tied_once(results["units"]))}
    awards = results.get("awards")
    if not isinstance(awards, dict) or not isinstance(awards.get("decisions"), list):
        return results
    decisions = [
        {key: value for key, value in one.items() if key != "facts"}
        if isinstance(one, dict)
        else one
        for one in awards["decisions"]
    ]
    kept = {key: value for key, value in awards.items() if key != "engines"}
    return {**results, "awards": {**kept, "decisions": decisions}}


def _tied_once(units: list[Json]) -> Iterator[Json]:
    """Yield recorded units; of those that name the same tie, all but the first name only the first."""
    firsts: dict[frozenset[str], Json] = {}
    for unit in units:
        others = unit.get("tied_with") if isinstance(unit, dict) else None
        if isinstance(others, list) and len(others) > 1:
            tie = frozenset(map(str, [unit.get("unit"), *others]))
            if tie in firsts:
                yield {**unit, "tied_with": [firsts[tie]]}
                continue
            firsts[tie] = unit.get("unit")
        yield unit


def _versions(first: str, plugins: Any) -> str:
    return ", ".join(dict.fromkeys([first, *sorted(plugins)]))


def _missing(record: Record, registry: Registry, rules: dict[str, Rule]) -> Iterator[Diagnostic]:
    """Yield what is missing to recompute *record*; gather the rules that are there in *rules*."""
    plugins: Mapping[str, str] = record.parts["plugins"]
    named: Mapping[str, str] = record.parts["rules"]
    # A package that is only named is not loaded: the sheet asks for what it needs.
    missing = {name.partition(".")[0] for name in named}
    missing = {sector for sector in missing if registry.sector(sector) is None}
    for sector in sorted(missing):
        yield diagnostic("E710", sector=sector, recorded=plugins.get(sector, "?"))
        yield from (r for p in registry.plugins if p.sector == sector for r in p.reasons)
    for name, fingerprint in sorted(named.items()):
        sector = name.partition(".")[0]
        if sector in missing:
            continue
        recorded, installed = plugins.get(sector, "?"), _package(registry, sector)
        try:
            rule = registry[name]
        except CovenantError:
            have = ", ".join(_editions(registry, name)) or "—"
            yield diagnostic(
                "E711", rule=name, recorded=recorded, installed=installed, editions=have
            )
            continue
        rules[name] = rule
        if rule.fingerprint != fingerprint:
            yield diagnostic(
                "E712", rule=name, recorded=recorded, installed=installed, stated=fingerprint[:40],
                found=rule.fingerprint,
            )  # fmt: skip


def _editions(registry: Registry, name: str) -> list[str]:
    """Return the editions that are there of the rule that *name* asks for."""
    rule_id, sector = name.partition("@")[0], name.partition(".")[0]
    found = registry.sector(sector)
    rules = () if found is None else found.editions.values()
    return [f"{r.id}@{r.edition}" for r in rules if rule_id in (r.id, *r.formerly)]
