"""The *roll*: the registrations of a bloc as a table. It is made once for a covenant and its registrations.

Each row of a large table must be matched with what its unit registered, without a loop in Python.

A *member* is one registration. A *form* is the covenant with one choice of indicators in its slots. Members that differ
only in name and targets are scored alike, and the first of them is the *peer* that stands for all.
A *situation* is what follows from a peer and some *marks*, the special rows of a report, whatever the figures are.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from math import lcm

import numpy as np
import polars as pl
from attrs import field, frozen

from covenant_rules.columns.integers import MAX_NUMERATOR, integer_type
from covenant_rules.columns.names import Vocabulary, vocabulary
from covenant_rules.columns.situations import Situation
from covenant_rules.compiled.bloc import (
    Bloc,
    Registration,
    all_targets,
    fill,
    registration_facts,
    shared_covenant,
)
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.switches import Role
from covenant_rules.files.tabular.vocabulary import Vocabulary as ReportVocabulary
from covenant_rules.text.language import Text
from covenant_rules.text.memo import once_per_value

# It has filled no slot, has no target, and is active all year.
ANYONE = Registration("-", Text.same("-"))
MAX_SITUATIONS = 4096
# The columns of a roll.
ID = "#unit"
MEMBER = "#member"  # the number of the registration
PEER = "#peer"  # that of the first one that differs only in name and targets
FORM = "#form"
SIGNED = "#signed"  # whether it is ranked


@frozen(eq=False)
class Roll:
    """The registrations of *bloc*; without any, every unit is `ANYONE`.

    Attributes:
        forms: the shared covenant of each choice of indicators.
        known: the names that a table may use.
        own: those that the units of each form may use.
        same: the targets that all registered alike, by symbol.
        table: a row for each registration, with its other targets.
        scales: the denominators of those.
        fits: whether `table` could hold all targets; many unlike fractions have too large a denominator.
    """

    bloc: Bloc
    forms: Sequence[Covenant]
    known: Vocabulary
    own: Sequence[Vocabulary]
    same: Mapping[str, Fraction]
    table: pl.DataFrame
    scales: Mapping[str, int]
    fits: bool
    _situations: dict[tuple[int, tuple[str, ...]], Situation] = field(factory=dict)

    @property
    def members(self) -> Sequence[Registration]:
        """The registrations by their numbers."""
        return self.bloc.registrations or (ANYONE,)

    @cached_property
    def titles(self) -> pl.DataFrame:
        """The `ID` that each `name` stands for, of the titles that only one unit has."""
        rows = [
            (name, unit)
            for unit, title in ReportVocabulary.of(self.bloc).unit_titles.items()
            for name in (unit, title.vi, title.en)
            if name
        ]
        titles = pl.DataFrame(rows, {"name": pl.String, ID: pl.String}, orient="row")
        return titles.unique().filter(pl.col("name").is_unique())

    @cached_property
    def blocs(self) -> pl.DataFrame:
        """The `ID` and the `bloc` of the units whose registration names one."""
        names = [member.bloc or None for member in self.members]
        return self.table.select(ID, bloc=pl.Series(names, dtype=pl.String)).drop_nulls()

    @cached_property
    def _by_hash(self) -> pl.DataFrame:
        return self.table.select(MEMBER, hash=pl.col(ID).hash()).sort("hash")

    def rows_by_id(self, units: pl.Series) -> pl.DataFrame | None:
        """Return a row of `table` for each of *units*; None unless all are found under their exact ids."""
        if units.equals(self.table[ID]):
            return self.table
        # A join would index all ids anew, so each unit's hash is looked up among the sorted hashes of the roll.
        # That is fastest in sorted order. It only proposes a row, so the ids are compared in the end.
        hashes = units.hash().to_numpy()
        order = hashes.argsort()
        places = np.empty_like(order)
        places[order] = np.searchsorted(self._by_hash["hash"].to_numpy(), hashes[order])
        rows = self.table[self._by_hash[MEMBER].to_numpy().take(places, mode="clip")]
        return rows if units.equals(rows[ID]) else None

    def signed_by(self, units: pl.Series) -> pl.DataFrame:
        """Return a row of `table` for each of *units*; that of an unknown one has only its `ID`.

        Names that are not found as they are get a second try, without surrounding blanks and with composed accents.
        """
        rows = self.rows_by_id(units)
        if rows is not None:
            return rows
        cleaned = units.str.strip_chars().str.normalize("NFC").to_frame(ID)
        return cleaned.join(self.table, on=ID, how="left", maintain_order="left")

    def situation(self, peer: int, marks: tuple[str, ...] = ()) -> Situation:
        """Return the situation of the units that signed like *peer* and whose rows have *marks*."""
        situation = self._situations.get((peer, marks))
        if situation is None:
            if len(self._situations) >= MAX_SITUATIONS:
                self._situations.clear()
            situation = Situation(self.bloc.covenant, self.members[peer], marks)
            self._situations[peer, marks] = situation
        return situation


def roll_of(covenant: Covenant, registrations: Sequence[Registration]) -> Roll:
    """Return the roll of *registrations*; the covenant keeps the latest one."""
    registrations = tuple(registrations)
    latest = _latest(covenant, bool(registrations))
    for roll in latest:
        if roll.bloc.registrations == registrations:
            return roll
    roll = _build(Bloc(covenant, registrations))
    latest[:] = [roll]
    return roll


@once_per_value
def _latest(_covenant: Covenant, _is_registered: object) -> list[Roll]:
    """Return the same list for the same arguments; `roll_of` keeps the latest roll in it."""
    return []


def _build(bloc: Bloc) -> Roll:
    """Return the registrations of *bloc* as a table, with those grouped that can be scored together.

    Units that chose the same indicators for their slots share a *form*, and so one formula. Among them, units that
    differ only in name and targets share a *peer*, the first of them, so that what applies to them is worked out
    once.
    """
    covenant = bloc.covenant
    members = bloc.registrations or (ANYONE,)
    has_floors = any(criterion.slot and criterion.slot.floors for criterion in covenant.criteria)
    jurors = set(covenant.jurors.values())
    forms: list[Covenant] = []
    examples: list[Covenant] = []  # each form with the numbers of its first member
    form_numbers: dict[Hashable, int] = {}
    peers: dict[Hashable, int] = {}
    rows = []
    for number, member in enumerate(members):
        # Forms differ in the rule of a slot, or in which of its numbers the registration supplies: a table may give
        # the targets that a unit left open, but not those numbers.
        slots = [
            (slot, filling.shared, *filling.arguments) for slot, filling in member.slots.items()
        ]
        form = form_numbers.setdefault(frozenset(slots), len(forms))
        if form == len(forms):  # the first member with this form
            forms.append(shared_covenant(covenant, member))
            examples.append(fill(covenant, member))
        # All that decides a member's situation. Each `and` leaves out what this covenant does not look at.
        peer_key = (
            form,
            member.active,  # the dates between which the unit exists
            covenant.registration_due and member.signed,  # it may have registered late
            bool(member.merged_from),
            tuple(member.posts.items()),
            member.unit in jurors and member.unit,  # a juror does not mark itself
            # Whether targets are missing, or below the least that a slot allows.
            has_floors and (*member.targets, *registration_facts(covenant, member).values()),
        )
        rows.append((member.unit, number, peers.setdefault(peer_key, number), form, member.ranked))
    targets = _Targets.of(members)
    table = pl.DataFrame(rows, [ID, MEMBER, PEER, FORM, SIGNED], orient="row").hstack(
        targets.columns
    )
    # The names of columns that each form allows, and those of all forms together.
    is_registered = bool(bloc.registrations)
    own = [vocabulary([form], registered=is_registered) for form in examples]
    known = own[0] if len(forms) == 1 else vocabulary(examples, registered=is_registered)
    return Roll(bloc, forms, known, own, targets.same, table, targets.scales, targets.fits)


@frozen(eq=False)
class _Targets:
    """The registered targets by symbol: the *same* number for all, or a column of numerators over its scale."""

    same: Mapping[str, Fraction]
    columns: list[pl.Series]
    scales: Mapping[str, int]
    fits: bool

    @classmethod
    def of(cls, members: Sequence[Registration]) -> _Targets:
        """Return the targets of *members*; `fits` is false if a column would need more than 128 bits."""
        same = {}
        columns = []
        scales = {}
        fits = True
        by_member = [all_targets(member) for member in members]
        for key in dict.fromkeys(key for numbers in by_member for key in numbers):
            name = ":".join((Role.TARGET, *key))
            targets = [numbers.get(key) for numbers in by_member]
            if all(target == targets[0] for target in targets):
                same[name] = by_member[0][key]
                continue
            # Targets that differ become a column of whole numbers: 2.5 and 4 are 5 and 8 over the scale 2.
            scale = lcm(*(target.denominator for target in targets if target is not None))
            numerators = [
                None if target is None else target.numerator * scale // target.denominator
                for target in targets
            ]
            largest = max(map(abs, filter(None, numerators)), default=0)
            if largest > MAX_NUMERATOR:
                fits = False
                continue
            scales[name] = scale
            columns.append(pl.Series(name, numerators, integer_type(largest)))
        return cls(same, columns, scales, fits)
