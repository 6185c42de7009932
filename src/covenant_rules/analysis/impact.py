"""Impact: what changed between two editions of a bloc-year, and whom each change moved by how much.

The changes are carried out one by one, in the order of the covenant, and everything is scored anew
after each. What a change moves is the difference that it makes in this order; so the moves sum to
the whole difference by construction, and where changes act on each other the order decides which
of them is given their joint effect. Where that would mean to score more than `MOST_WORK` lines, some
changes are carried out together and share one step.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction
from functools import cached_property
from math import ceil

from attrs import evolve, field, frozen

from covenant_rules.analysis.editions import (
    CovenantChange,
    Difference,
    changed,
    changes,
    is_whole,
    prepared,
)
from covenant_rules.awards.conclude import conclude
from covenant_rules.compiled.bloc import Bloc, fill
from covenant_rules.scoring.report_checks import choose_stage, matching_stage
from covenant_rules.scoring.score import score
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.arguments import require_type
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import Text, word

MOST_WORK = 100_000  # lines of units scored for one comparison: some ten seconds


@frozen
class Move:
    """By how much a unit's total and its place moved.

    Attributes:
        low, high: the difference at the two ends of the total, the same where it is known; None
            where the unit is not in both editions or the total has no limit.
        places: how many places were gained, negative for lost; None where a place is not decided.
    """

    low: Fraction | None
    high: Fraction | None
    places: int | None

    @property
    def exact(self) -> Fraction | None:
        """The one difference, or None where the two ends moved apart."""
        return self.low if self.low == self.high else None

    @property
    def is_unchanged(self) -> bool:
        """Whether nothing moved that is known."""
        return not self.low and not self.high and not self.places


@frozen
class Attribution:
    """One change, and what it moved, by unit."""

    change: CovenantChange
    moves: Mapping[str, Move] = field(hash=False)


@frozen
class AwardsChange:
    """How the class and the awards of a unit differ between two editions; titles, or None for no class."""

    old_class: Text | None
    new_class: Text | None
    gained: tuple[Text, ...] = ()
    lost: tuple[Text, ...] = ()


@frozen
class Impact:
    """The result of `compare_editions`: both editions, and the changes from one to the other."""

    old: Standings
    new: Standings
    steps: tuple[Attribution, ...]

    @cached_property
    def units(self) -> Mapping[str, Text]:
        """The titles of all units: those of the new edition in its order, then those it dropped."""
        registered = (*self.new.bloc.registrations, *self.old.bloc.registrations)
        found: dict[str, Text] = {}
        for registration in registered:
            found.setdefault(registration.unit, registration.title)
        return found

    @property
    def moves(self) -> Mapping[str, Move]:
        """By how much every unit moved as a whole."""
        return _moves(self.old, self.new)


def award_changes(found: Impact) -> Mapping[str, AwardsChange]:
    """Return by unit what class and awards it gains or loses; nothing unless both editions have a policy."""
    if found.old.bloc.awards is None or found.new.bloc.awards is None:
        return {}
    old, new = conclude(found.old), conclude(found.new)
    old_classes = old.classes
    new_classes = new.classes
    changes = {}
    for unit in found.units:
        if unit not in old_classes or unit not in new_classes:
            continue
        had, has = old.of(unit), new.of(unit)
        classes = old_classes[unit], new_classes[unit]
        if classes[0] != classes[1] or {*had} != {*has}:
            had_class, has_class = (
                None if name is None else one.policy.title(name)
                for one, name in zip((old, new), classes, strict=True)
            )
            gained = tuple(new.policy.title(name) for name in has if name not in had)
            lost = tuple(old.policy.title(name) for name in had if name not in has)
            changes[unit] = AwardsChange(had_class, has_class, gained, lost)
    return changes


def impact(old: Bloc, new: Bloc, *, stage: str | None = None) -> Impact:
    """Return what changed from *old* to *new*, and which units each change affects.

    Raises:
        ReportError: the stage has no reports in one of them, or is not clear.

    >>> import covenant_rules as cr
    >>> folder = "specs/kien-giang/cum-1/2017-illustration"
    >>> old = cr.load(folder)
    >>> parts = cr.definition(old)
    >>> parts["covenant"]["rounding"]["decimals"] = 0
    >>> new = cr.load(parts.pop("covenant"), **parts, reports=f"{folder}/reports.csv")
    >>> len(cr.compare_editions(old, new).steps)
    1
    """
    require_type(old, Bloc, "old")
    require_type(new, Bloc, "new")
    chosen = choose_stage(new, stage)
    first = score(old, stage=matching_stage(old, new, chosen))
    last = score(new, stage=chosen)
    start = prepared(old, new)
    if first.stage != chosen:  # so that a correction is told as a change of figures
        reports = [evolve(report, stage=chosen) for report in old.at(first.stage).values()]
        start = evolve(start, reports=reports)
    current = score(start, stage=chosen)
    steps = list(_other(_moves(first, current)))
    found = changes(start, new)
    lines = max(sum(1 for _ in bloc.covenant.lines) for bloc in (old, new))
    work = lines * max(len(old.registrations), len(new.registrations), 1)
    together = max(1, ceil(len(found) * work / MOST_WORK))
    waiting: CovenantChange = ()
    for number, change in enumerate(found, start=1):
        waiting += change
        scored = _scored(changed(start, new, number), chosen) if number % together == 0 else None
        if scored is not None:  # else the next change is needed for a covenant that can be scored
            steps.append(Attribution(waiting, _moves(current, scored)))
            current, waiting = scored, ()
    steps += _other(_moves(current, last), waiting)
    return Impact(first, last, tuple(steps))


def _other(moves: Mapping[str, Move], change: CovenantChange = ()) -> Iterator[Attribution]:
    """Yield what no named change moved, so that nothing is ever left out."""
    if change or not all(move.is_unchanged for move in moves.values()):
        name = word("changes.other_changes")
        yield Attribution(change or (Difference("", "other", name),), moves)


def _moves(old: Standings, new: Standings) -> dict[str, Move]:
    before, after = ({result.card.unit: result for result in end} for end in (old, new))
    found = {}
    for unit in dict.fromkeys((*before, *after)):
        found[unit] = Move(None, None, None)
        if unit in before and unit in after:
            one, other = before[unit], after[unit]
            ranks = one.position.rank, other.position.rank
            found[unit] = Move(
                _difference(one.card.total.low, other.card.total.low),
                _difference(one.card.total.high, other.card.total.high),
                None if ranks[0] is None or ranks[1] is None else ranks[0] - ranks[1],
            )
    return found


def _difference(old: Fraction | None, new: Fraction | None) -> Fraction | None:
    return None if old is None or new is None else new - old


def _scored(bloc: Bloc, stage: str) -> Standings | None:
    """Return the standings of a bloc in between, or None where its parts do not belong together."""
    covenants = [fill(bloc.covenant, r) for r in bloc.registrations]
    if not all(map(is_whole, (bloc.covenant, *covenants))):
        return None
    try:
        return score(bloc, stage=stage)
    except (CovenantError, ArithmeticError):  # evidence of one edition that the other refuses
        return None
