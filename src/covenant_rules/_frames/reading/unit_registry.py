"""The registrations of a bloc as a table. It is made once for a covenant and its registrations.

Each row of a large table must be matched with what its unit registered, without a loop in Python.
Registrations that differ only in name and targets are scored alike. The first is the *peer* that stands for all.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from fractions import Fraction
from functools import cached_property, partial
from math import lcm

import numpy as np
import polars as pl
from attrs import field, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import (
    Bloc,
    Registration,
    all_targets,
    days_away,
    fill,
    registration_facts,
    shared_covenant,
)
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._frames.exact.integers import MAX_NUMERATOR, integer_type
from covenant_rules._frames.reading.names import KnownColumns, known_columns_of
from covenant_rules._frames.reading.situations import Situation
from covenant_rules._load.tabular.vocabulary import Vocabulary

# It has filled no slot, has no target, and is active all year.
ANYONE = Registration("-", Text.same("-"))
MAX_SITUATIONS = 4096
# The columns of `UnitRegistry.table`.
UNIT_ID = "#unit"
REGISTRATION_NUMBER = "#registration"
PEER = "#peer"  # that of the first one that differs only in name and targets
VARIANT = "#variant"
COMPETES = "#competes"  # whether the unit competes for a rank


@frozen(eq=False)
class UnitRegistry:
    """The registrations of *bloc*; without any, every unit is `ANYONE`.

    Attributes:
        variants: the shared covenant of each choice of indicators.
        known_columns: the columns that a table may have.
        known_columns_by_variant: those that the units of each variant may fill.
        shared_targets: the targets that all registered alike, by symbol.
        table: a row for each registration, with the numerators of its other targets.
        target_scales: the denominators of those.
        holds_all_targets: false if some are missing from `table`, since they need more than 128 bits.
    """

    bloc: Bloc
    variants: Sequence[Covenant]
    known_columns: KnownColumns
    known_columns_by_variant: Sequence[KnownColumns]
    shared_targets: Mapping[str, Fraction]
    table: pl.DataFrame
    target_scales: Mapping[str, int]
    holds_all_targets: bool
    _situations: dict[tuple[int, tuple[str, ...]], Situation] = field(factory=dict)

    @property
    def members(self) -> Sequence[Registration]:
        """The registrations by their numbers."""
        return self.bloc.registrations or (ANYONE,)

    @cached_property
    def titles(self) -> pl.DataFrame:
        """The `UNIT_ID` that each `name` stands for, of the titles that only one unit has."""
        rows = [
            (name, unit)
            for unit, title in Vocabulary.of(self.bloc).unit_titles.items()
            for name in (unit, title.vi, title.en)
            if name
        ]
        titles = pl.DataFrame(rows, {"name": pl.String, UNIT_ID: pl.String}, orient="row")
        return titles.unique().filter(pl.col("name").is_unique())

    @cached_property
    def blocs(self) -> pl.DataFrame:
        """The `UNIT_ID` and the `bloc` of the units whose registration names one."""
        names = [member.bloc or None for member in self.members]
        return self.table.select(UNIT_ID, bloc=pl.Series(names, dtype=pl.String)).drop_nulls()

    @cached_property
    def _sorted_id_hashes(self) -> pl.DataFrame:
        return self.table.select(REGISTRATION_NUMBER, hash=pl.col(UNIT_ID).hash()).sort("hash")

    def rows_by_id(self, units: pl.Series) -> pl.DataFrame | None:
        """Return a row of `table` for each of *units*; None unless all are found under their exact ids."""
        if units.equals(self.table[UNIT_ID]):
            return self.table
        # A join would index all ids anew, so each unit's hash is searched among the sorted hashes of the ids.
        # The search is fastest for hashes in rising order, and its answers are put back in the order of *units*.
        registered = self._sorted_id_hashes
        hashes = units.hash().to_numpy()
        rising = hashes.argsort()
        found_at = np.empty_like(rising)
        found_at[rising] = np.searchsorted(registered["hash"].to_numpy(), hashes[rising])
        # An unknown unit lands beside some other hash, or beyond the last and is clipped. So the ids are compared.
        row_numbers = registered[REGISTRATION_NUMBER].to_numpy().take(found_at, mode="clip")
        rows = self.table[row_numbers]
        return rows if units.equals(rows[UNIT_ID]) else None

    def rows_by_name(self, units: pl.Series) -> pl.DataFrame:
        """Return a row of `table` for each of *units*; that of an unknown one has only its `UNIT_ID`.

        Names that are not found as they are get a second try, without surrounding blanks and with composed accents.
        """
        rows = self.rows_by_id(units)
        if rows is not None:
            return rows
        cleaned = units.str.strip_chars().str.normalize("NFC").to_frame(UNIT_ID)
        return cleaned.join(self.table, on=UNIT_ID, how="left", maintain_order="left")

    def situation(self, peer: int, special_rows: tuple[str, ...] = ()) -> Situation:
        """Return the situation of the units that registered like *peer* and have these *special_rows*."""
        situation = self._situations.get((peer, special_rows))
        if situation is None:
            if len(self._situations) >= MAX_SITUATIONS:
                self._situations.clear()
            situation = Situation(self.bloc.covenant, self.members[peer], special_rows)
            self._situations[peer, special_rows] = situation
        return situation


def registry_of(covenant: Covenant, registrations: Sequence[Registration]) -> UnitRegistry:
    """Return the registry of *registrations*.

    A covenant keeps its latest registry, and apart from it the one without registrations, so that neither replaces
    the other.
    """
    registrations = tuple(registrations)
    has_registrations = bool(registrations)
    cache = _latest_registries(covenant)
    registry = cache.get(has_registrations)
    if registry is None or registry.bloc.registrations != registrations:
        registry = _build(Bloc(covenant, registrations))
        cache[has_registrations] = registry
    return registry


@once_per_value
def _latest_registries(_covenant: Covenant) -> dict[bool, UnitRegistry]:
    """Return the cache of `registry_of`, which is the same dict whenever the covenant is the same."""
    return {}


def _build(bloc: Bloc) -> UnitRegistry:
    """Return the registrations of *bloc* as a table, with those grouped that can be scored together.

    Units of one variant share a formula. For those with one peer, what applies to them is worked out once.
    """
    covenant = bloc.covenant
    members = bloc.registrations or (ANYONE,)
    variant_of, first_members = _number_variants(members)
    variants = [shared_covenant(covenant, member) for member in first_members]
    filled_variants = [fill(covenant, member) for member in first_members]
    targets = _RegisteredTargets.of(members)
    table = pl.DataFrame(
        {
            UNIT_ID: [member.unit for member in members],
            REGISTRATION_NUMBER: range(len(members)),
            PEER: _peers(covenant, members, variant_of),
            VARIANT: variant_of,
            COMPETES: [member.ranked for member in members],
        }
    )
    columns_of = partial(known_columns_of, has_registrations=bool(bloc.registrations))
    columns_by_variant = [columns_of([variant]) for variant in filled_variants]
    return UnitRegistry(
        bloc,
        variants,
        known_columns=columns_by_variant[0] if len(variants) == 1 else columns_of(filled_variants),
        known_columns_by_variant=columns_by_variant,
        shared_targets=targets.shared,
        table=table.hstack(targets.columns),
        target_scales=targets.scales,
        holds_all_targets=targets.is_complete,
    )


def _number_variants(members: Sequence[Registration]) -> tuple[list[int], list[Registration]]:
    """Return the number of each member's variant, and the first member of each variant.

    Two members have the same variant if each slot has the same rule for both, and both gave numbers for the same
    settings of it. The numbers themselves may differ.
    """
    numbers: dict[Hashable, int] = {}
    variant_of = []
    first_members: list[Registration] = []
    for member in members:
        slots = [
            (slot, filling.shared, *filling.arguments) for slot, filling in member.slots.items()
        ]
        variant = numbers.setdefault(frozenset(slots), len(first_members))
        if variant == len(first_members):
            first_members.append(member)
        variant_of.append(variant)
    return variant_of, first_members


def _peers(
    covenant: Covenant, members: Sequence[Registration], variant_of: Sequence[int]
) -> list[int]:
    """Return for each member the number of the first one that is like it in all that decides a situation."""
    has_floors = any(criterion.slot and criterion.slot.floors for criterion in covenant.criteria)
    jurors = set(covenant.jurors.values())
    first_by_key: dict[Hashable, int] = {}
    peers = []
    for number, member in enumerate(members):
        # Each `and` leaves out what this covenant does not look at.
        key = (
            variant_of[number],
            member.active,  # the dates between which the unit exists
            days_away(member),
            covenant.registration_due and member.signed,  # it may have registered late
            bool(member.merged_from),
            member.merged_in,
            tuple(member.posts.items()),
            member.unit in jurors and member.unit,  # a juror does not mark itself
            # Whether targets are missing, or below the least that a slot allows.
            has_floors and (*member.targets, *registration_facts(covenant, member).values()),
        )
        peers.append(first_by_key.setdefault(key, number))
    return peers


@frozen(eq=False)
class _RegisteredTargets:
    """The registered targets by symbol: a *shared* number for all, or a column of numerators over its scale."""

    shared: Mapping[str, Fraction]
    columns: list[pl.Series]
    scales: Mapping[str, int]
    is_complete: bool

    @classmethod
    def of(cls, members: Sequence[Registration]) -> _RegisteredTargets:
        """Return the targets of *members*; `is_complete` is false if a column would need more than 128 bits."""
        shared = {}
        columns = []
        scales = {}
        is_complete = True
        by_member = [all_targets(member) for member in members]
        for key in dict.fromkeys(key for numbers in by_member for key in numbers):
            name = ":".join((Role.TARGET, *key))
            targets = [numbers.get(key) for numbers in by_member]
            if all(target == targets[0] for target in targets):
                shared[name] = by_member[0][key]
                continue
            # Targets that differ become a column of whole numbers: 2.5 and 4 are 5 and 8 over the scale 2.
            scale = lcm(*(target.denominator for target in targets if target is not None))
            numerators = [
                None if target is None else target.numerator * scale // target.denominator
                for target in targets
            ]
            largest = max(map(abs, filter(None, numerators)), default=0)
            if largest > MAX_NUMERATOR:
                is_complete = False
                continue
            scales[name] = scale
            columns.append(pl.Series(name, numerators, integer_type(largest)))
        return cls(shared, columns, scales, is_complete)
