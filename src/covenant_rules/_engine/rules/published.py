"""Compares a sector with its `fingerprints.json`, to find definitions whose published meaning has changed.

Loading and the conformance kit share this. The file holds the fingerprint of a rule's formula under the rule's name,
and the meaning of any definition under `published NAME`.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.semantics import CORE_FORMULAS, REAL_VALUES, undoing
from covenant_rules._engine.formula.annotations import KEPT_ANNOTATIONS
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.reading import read
from covenant_rules._engine.rules.definitions import (
    INDICATOR,
    USE,
    Definition,
    definition_of,
    rule_definition,
)
from covenant_rules._engine.rules.indicators import EACH_SETTING
from covenant_rules._engine.rules.meanings import Meaning, pinned_rule_name
from covenant_rules._engine.rules.ready import indicator_of
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import Rule, fingerprint_of, readings_by_guess
from covenant_rules._engine.rules.sector import LoadedSector

PUBLISHED = "published "  # before the name of a definition in the file
ADVICE_OF_NEW_ID = "restore it, and give the changed one another id"
_NEW_EDITION = "restore it, and raise `edition` on a copy of its function whose name ends in `_`"


@frozen
class _Misread:
    """A *rule* as we read it before a *correction*."""

    rule: Rule
    correction: str


@frozen
class Comparison:
    """A *sector* of *registry*, and the entries that its author *committed*."""

    sector: LoadedSector
    committed: Mapping[str, Any]
    registry: Registry

    def is_published(self, name: str) -> bool:
        """Say whether the file holds the meaning of *name*; one from before 0.8 holds none."""
        return PUBLISHED + name in self.committed

    def definition(self, name: str) -> Definition | None:
        """Return what a covenant finds under *name* today, which may be a renamed rule."""
        if "@" in name and name in self.registry:
            return rule_definition(self.registry[name])
        return definition_of(self.sector, name)

    def change(self, name: str) -> str | None:
        """Return a message for the author if the definition *name* has lost its published meaning, else None."""
        if self._is_late_indicator(name):
            return f"`{name}` is new, and changes its criterion: give it to one with another id"
        # What was never published may still change.
        if not self.is_published(name):
            return None
        definition = self.definition(name)
        if definition is None:
            return _removed_message(name)
        # The fingerprint of a rule's formula is stored apart from its meaning.
        if self._has_other_formula(name):
            misread = self._misread_rule(name)
            if misread is None:
                return changed_formula(name)
            # The misreading may have touched its parameters too, so they are compared as they were read then.
            definition = rule_definition(misread.rule)
        return self._change_of_meaning(name, definition)

    def correction(self, name: str) -> str | None:
        """Return the correction that alone has changed the committed formula of the rule *name*, if any."""
        misread = self._misread_rule(name) if self._has_other_formula(name) else None
        return None if misread is None else misread.correction

    def _misread_rule(self, name: str) -> _Misread | None:
        """Return the rule *name* with the former reading that has its committed fingerprint, if there is one."""
        rule = self.registry[name]
        if rule.function is None:
            return None
        former = []  # the latest first, since an older reading may happen to give the same formula
        with undoing([KEPT_ANNOTATIONS]), suppress(CovenantError):
            former.append((read(rule.function), KEPT_ANNOTATIONS))
        former += [(reading, REAL_VALUES) for reading in readings_by_guess(rule.function)]
        for reading, correction in former:
            if fingerprint_of(reading) == self.committed[name]:
                return _Misread(evolve(rule, reading=reading), correction)
        return None

    def _has_other_formula(self, name: str) -> bool:
        if not ("@" in name and name in self.committed and name in self.registry):
            return False
        rule = self.registry[name]
        if rule.fingerprint == self.committed[name]:
            return False
        # A rule that calls a corrected core rule follows it, and its author has changed nothing.
        if rule.function is not None:
            with undoing([CORE_FORMULAS]), suppress(CovenantError):
                return bool(fingerprint_of(read(rule.function)) != self.committed[name])
        return True

    def _change_of_meaning(self, name: str, definition: Definition) -> str | None:
        """Return the message for the first difference: in the hash, the rules applied, the scale or the limits."""
        before = Meaning.from_json(self.committed[PUBLISHED + name])
        now = Meaning.of(definition, self.registry)
        if now.fingerprint != before.fingerprint:
            if definition.kind == "rule":
                return f"the parameters or the result of `{name}` changed: {_NEW_EDITION}"
            return f"`{name}` changed: {ADVICE_OF_NEW_ID}"
        # Names may differ, as after a rename, as long as they find the same edition of the same rule.
        for old_name, new_name in zip(before.rules, now.rules, strict=True):
            old_rule = pinned_rule_name(old_name, self.registry)
            new_rule = pinned_rule_name(new_name, self.registry)
            if old_rule != new_rule:
                return f'`{name}` now applies `{new_rule}`: write "{old_rule}" in its place'
        # The scale is the multiplier in a measure's title, such as millions. Older files lack it.
        if before.scale not in (None, now.scale):
            return f"the title of `{name}` states another scale: {ADVICE_OF_NEW_ID}"
        # Only measures have limits.
        if before.limits is None or now.limits is None:
            return None
        return _change_of_limits(name, before.limits, now.limits)

    def _is_late_indicator(self, name: str) -> bool:
        """Say whether *name* is a new indicator that changes how an already published criterion scores.

        It does so if one was inferred from the criterion's only line, since the declared one takes its place. It does
        so too beside a bonus under `each`, which a declared indicator withholds from units without work.
        """
        if not name.startswith(INDICATOR) or self.is_published(name):
            return False
        ready_id = name.removeprefix(INDICATOR)
        if not self.is_published(USE + ready_id) or self.definition(name) is None:
            return False
        undeclared = evolve(self.sector.ready[ready_id], indicator={})  # as it was published
        return indicator_of(undeclared) is not None or EACH_SETTING in undeclared.optional


def changed_formula(name: str) -> str:
    """Return the objection to a rule that has lost its committed fingerprint."""
    return f"the formula or the quantities of `{name}` changed: {_NEW_EDITION}"


def _removed_message(name: str) -> str:
    if "@" in name:  # an edition of a rule
        remedy = "declare that edition again, or name its id under `formerly` of the renamed rule"
    elif name.startswith(USE):
        remedy = "declare it again, and retire it with `until` in its source"
    else:
        remedy = "declare it again under that id"
    return f"`{name}` is gone: {remedy}"


def _change_of_limits(name: str, before: Interval, now: Interval) -> str | None:
    """Return a message for the author if the limits of a measure changed in a way that can alter results."""
    if not before.within(now):
        return f"`{name}` has narrower limits: allow {before} again"
    # Scoring takes 0 cases for "this unit had no work" only if the measure starts at 0, so that limit must stay.
    if before.low == 0 and now.low != 0:
        return f"`{name}` no longer starts at 0: {ADVICE_OF_NEW_ID}"
    return None
