"""The copy of a sector that one load owns, and whether two such copies give the same rules."""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.rules.lazy import LazyRules, RuleReader
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import LoadedSector


def copy_for_load(sector: LoadedSector) -> LoadedSector:
    """Return a copy that reads each rule anew when it is first asked for, and shares that with nobody."""
    if not (isinstance(sector.rules, LazyRules) and isinstance(sector.editions, LazyRules)):
        return sector  # it has only formulas, as from a record or a pickle
    read: dict[RuleReader, Rule] = {}
    rules = LazyRules(sector.rules.readers, read)
    return evolve(sector, rules=rules, editions=LazyRules(sector.editions.readers, read))


def reader_of(sector: LoadedSector, name: str) -> RuleReader | None:
    """Return the reader of `sector.rule@edition`; None if there is no such rule, or only its formula."""
    return sector.editions.readers.get(name) if isinstance(sector.editions, LazyRules) else None


def is_equal_copy(earlier: LoadedSector, sector: LoadedSector) -> bool:
    """Say whether both are copies of one loaded sector, and *sector* gives the rules that *earlier* gave."""
    return sector is earlier or (
        sector.measures is earlier.measures
        and sector.profiles is earlier.profiles
        and sector.ready is earlier.ready
        and have_same_rules(earlier, sector)
    )


def have_same_rules(earlier: LoadedSector, sector: LoadedSector) -> bool:
    """Say whether both have the same names of rules, and *sector* gives the very rules that *earlier* gave."""
    if not _are_same_rules(earlier.rules, sector.rules):
        return False
    return _are_same_rules(earlier.editions, sector.editions)


def _are_same_rules(earlier: Mapping[str, Rule], rules: Mapping[str, Rule]) -> bool:
    """Say whether *rules* has the names of *earlier*, and the very same objects for those that were read there."""
    try:
        if isinstance(earlier, LazyRules) and isinstance(rules, LazyRules):
            if rules.readers is not earlier.readers and rules.readers != earlier.readers:
                return False
            # It is copied, since the thread that owns it may still add to it.
            read = earlier.read.copy()
            return all(rules.rule_of(reader) is rule for reader, rule in read.items())
        return list(earlier) == list(rules) and all(earlier[name] is rules[name] for name in rules)
    except CovenantError:  # only a covenant that names the faulty rule is told
        return False
