"""What the columns of a table are called, and what each name stands for.

A measure has its id (`measure@period` where the covenant has periods). What a report or a registration
says beside measures has the same words as there: `points:ID`, `agreed:ID`, `waiver:LINE`,
`not_applicable:ID`, `invalid:MEASURE`, `target:ID.SETTING` and `ranked`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import MAX_PROBLEMS, Diagnostic, diagnostic, did_you_mean
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, Bloc
from covenant_rules._engine.compiled.covenant import Covenant, Effect, Line
from covenant_rules._engine.compiled.one_target import setting_names
from covenant_rules._engine.compiled.posts import may_be_claimed
from covenant_rules._engine.compiled.setting_units import (
    AMOUNT_UNITS,
    Setting,
    SettingUnit,
    setting_unit,
)
from covenant_rules._engine.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules._engine.formula.quantity import (
    STATED_POINTS,
    SWITCH,
    Quantity,
    declared_title,
    fit_to_quantity,
)
from covenant_rules._engine.formula.tree import symbols
from covenant_rules._engine.formula.typed_numbers import thousands_problem, thousands_refusal
from covenant_rules._engine.formula.units_of_measure import title_scale
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.reports.special_rows import UNKNOWN_MEASURE
from covenant_rules._load.tabular.cells import (
    AGREED,
    BLOC,
    DEFAULT_STAGE,
    INVALID,
    MEASURE,
    NOT_APPLICABLE,
    NOTE,
    STAGE,
    STATED,
    UNIT,
    VALUE,
    WAIVER,
    Cell,
    Origin,
)
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.values import parse_value

LABEL_COLUMNS = (UNIT, BLOC, STAGE, NOTE)  # they hold no figures
UNKNOWN_TARGET = "E802"
# Errors in the name of a measure or special row, which in a wide table is that of a whole column.
NAME_ERRORS = frozenset(
    {"E502", "E512", "E513", "E514", "E515", "E516", "E518", "E520", "E525", "E617", "E618"}
)


class Kind(StrEnum):
    """What a column holds."""

    MEASURE = "measure"
    FACT = "fact"  # of a registration
    RANKED = "ranked"
    TARGET = "target"
    STATED = STATED
    AGREED = AGREED
    WAIVER = WAIVER
    NOT_APPLICABLE = NOT_APPLICABLE
    INVALID = INVALID


YES_NO_KINDS = (Kind.WAIVER, Kind.NOT_APPLICABLE, Kind.INVALID)  # special rows that hold yes or no
OF_THE_YEAR = (Kind.TARGET, Kind.RANKED)  # facts of a registration, which have no period
POINT_KINDS = (Kind.STATED, Kind.AGREED)
PREFIXES = (Kind.TARGET, *POINT_KINDS, *YES_NO_KINDS)


@frozen
class ColumnMeaning:
    """The meaning of a column's name: its kind, whose it is, and what its cells may be.

    The *title* of a measure may say in which unit it is counted; *standard* is what a node is worth.
    Only a target has a *target_unit*, the unit of measure in which it is typed.
    """

    kind: Kind
    key: str
    quantity: Quantity
    title: str = ""
    standard: Fraction = Fraction(0)
    target_unit: SettingUnit | None = None

    def parse(self, cell: object, decimal_mark: str | None = None) -> Fraction:
        """Return the figure or the target in a cell that is not blank, or raise NumberError."""
        if self.target_unit is None:  # it is no target
            return parse_value(cell, self.quantity, title=self.title, decimal_mark=decimal_mark)
        if isinstance(cell, str):
            # Text may name its unit of measure, as in "4,5 tỷ" (billion), and is read as in a registration.
            target = self.target_unit.read(cell, decimal_mark)
        else:
            # A program's number, such as 200/3, is rounded like the figure, so that an equal figure meets it.
            quantity = evolve(self.quantity, decimals=self.target_unit.decimals)
            number = parse_value(cell, quantity, title=self.title, decimal_mark=decimal_mark)
            target = fit_to_quantity(number, self.target_unit.rounding_quantity)
        self.quantity.check(target)
        return target

    def thousands_problem(self, cell: object, value: Fraction) -> Diagnostic | None:
        """Return the error or warning about a cell such as `1.200`, which was read as the decimal *value*."""
        if self.kind is Kind.MEASURE:
            return thousands_refusal(cell, value, self.quantity)
        figure = self.target_unit.rounding_quantity if self.target_unit else STATED_POINTS
        return thousands_problem(cell, value, self.quantity, figure)

    @property
    def id_and_setting(self) -> tuple[str, str]:
        """The line or criterion of a target, and its setting."""
        name, _, setting = self.key.rpartition(".")
        return name, setting

    @property
    def name(self) -> str:
        """The name of the column."""
        return f"{self.kind}:{self.key}" if self.kind in PREFIXES else self.key


@frozen
class KnownColumns:
    """Every name that a table may use, with its meaning; *covenant* is one variant that it is for."""

    meanings: Mapping[str, ColumnMeaning]
    covenant: Covenant

    def meaning_of(self, name: str) -> ColumnMeaning | Diagnostic:
        """Return what *name* stands for, or why it stands for nothing."""
        if name in self.meanings:
            return self.meanings[name]
        prefix, _, key = name.partition(":")
        if prefix != Kind.TARGET:
            return _unknown_name_error(self.covenant, name)
        targets = [meaning.key for meaning in self.meanings.values() if meaning.kind is Kind.TARGET]
        listed = ", ".join(targets)[:400] or "—"
        near = did_you_mean(key, targets)
        return diagnostic(UNKNOWN_TARGET, target=key[:80], targets=listed, suggestion=near)


@once_per_value
def _unknown_name_error(covenant: Covenant, name: str) -> Diagnostic:
    """Return the error for an unknown *name*, by reading a made-up unit's cell under it as a folder's report.

    So a table gets the very message that a folder would, and the many kinds of wrong name are told apart in one
    place.
    """
    origin = Origin(Grid("", {}))  # in no file
    cell = Cell("-", DEFAULT_STAGE, name, value="1", note="-", origin=origin, row=1, column=1)
    problems: list[Diagnostic] = []
    attach_reports(Bloc(covenant, registrations=()), [cell], problems)
    for problem in problems:
        if problem.code in NAME_ERRORS:
            return evolve(problem, span=None)
    # A folder would accept this name, but a table has no such column.
    return diagnostic(UNKNOWN_MEASURE, measure=name[:80], suggestion=None)


def known_columns_of(variants: Sequence[Covenant], *, has_registrations: bool) -> KnownColumns:
    """Return the columns that a table may have under any of some *variants* of a covenant."""
    meanings = {
        meaning.name: meaning for variant in variants for meaning in _column_meanings(variant)
    }
    if not has_registrations:  # the table may then say what they would
        meanings |= {
            name: ColumnMeaning(Kind.FACT, name, fact.quantity)
            for name, fact in BUILT_IN_MEASURES.items()
        }
    return KnownColumns(meanings, variants[0])


def has_unlike_targets(
    table_columns: Mapping[str, ColumnMeaning], columns_by_variant: Sequence[KnownColumns]
) -> bool:
    """Say whether a column of targets must be read in different ways for different units.

    The target of a slot, say, is a rate for the units that chose one indicator, and an amount for the others.
    """
    for name, meaning in table_columns.items():
        if meaning.kind is Kind.TARGET:
            ways_of_reading = {
                _way_of_reading(of_variant.meanings[name])
                for of_variant in columns_by_variant
                if name in of_variant.meanings
            }
            if len(ways_of_reading) > 1:
                return True
    return False


def _way_of_reading(target: ColumnMeaning) -> tuple[Quantity, int, int | None]:
    assert target.target_unit is not None
    return target.quantity, title_scale(target.title), target.target_unit.decimals


def _column_meanings(covenant: Covenant) -> Iterator[ColumnMeaning]:
    """Yield every column that a table may have for this covenant: `ranked`, figures, special rows and targets."""
    yield ColumnMeaning(Kind.RANKED, Kind.RANKED, SWITCH)
    # A figure can be rejected only if all its lines say what happens then.
    not_rejectable = {
        name for line in covenant.lines if line.when_invalid is None for name in line.measures
    }
    for period in covenant.period_ids:
        for name, measure in covenant.measures.items():
            yield ColumnMeaning(
                Kind.MEASURE,
                id_at_period(name, period),
                measure.quantity,
                declared_title(measure).vi,
            )
            if name not in not_rejectable:
                yield ColumnMeaning(Kind.INVALID, id_at_period(name, period), SWITCH)
    # A unit can be exempt from a whole period.
    for part_of_year in covenant.periods:
        if part_of_year.valid != ALWAYS:  # it has dates
            yield ColumnMeaning(Kind.NOT_APPLICABLE, part_of_year.mark, SWITCH)
    for period in dict.fromkeys([None, *covenant.period_ids]):  # None is the whole year
        yield from _special_columns(covenant, period)
    yield from _target_columns(covenant)


def _target_columns(covenant: Covenant) -> Iterator[ColumnMeaning]:
    """Yield each column in which a table may give a setting that the covenant leaves to the units."""
    for line in covenant.lines:
        for symbol in symbols(line.formula):
            role, key = split_variable_name(symbol.name)
            if role is Role.TARGET:
                setting_name = key[1]  # the symbol is `target:LINE:SETTING`
                yield from _columns_of_target(covenant, line, setting_name, symbol.quantity)


def _columns_of_target(
    covenant: Covenant, line: Line, setting_name: str, quantity: Quantity
) -> Iterator[ColumnMeaning]:
    """Yield the columns that may give one target: that under the id of its *line*, and any under another id."""
    # A target may be finer than the figure that it is compared with.
    with_any_decimals = evolve(quantity, decimals=None, step=None)
    setting = Setting(line.rule, setting_name, line.bound)
    target_unit = setting_unit(setting, quantity, line.sources, covenant)
    # The title of an amount may say that it is counted in millions.
    is_amount = target_unit.quantity.unit in AMOUNT_UNITS
    title = (target_unit.title or "") if is_amount else ""
    for line_or_criterion, name in setting_names(covenant)[line.id, setting_name]:
        key = f"{line_or_criterion}.{name}"
        yield ColumnMeaning(Kind.TARGET, key, with_any_decimals, title, target_unit=target_unit)


def _special_columns(covenant: Covenant, period: str | None) -> Iterator[ColumnMeaning]:
    """Yield the columns for special rows, for one period or for the year: points, exemptions and waivers."""
    for name, node in covenant.nodes.items():
        for kind in POINT_KINDS:
            yield ColumnMeaning(
                kind, id_at_period(name, period), STATED_POINTS, standard=node.points
            )
        if may_be_claimed(node):
            yield ColumnMeaning(Kind.NOT_APPLICABLE, id_at_period(name, period), SWITCH)
    # A juror who was absent is marked as not applicable.
    for name in covenant.jurors:
        yield ColumnMeaning(Kind.NOT_APPLICABLE, id_at_period(name, period), SWITCH)
    for line in covenant.lines:
        if line.effect in (Effect.PENALTY, Effect.VETO):
            yield ColumnMeaning(Kind.WAIVER, id_at_period(line.id, period), SWITCH)


def read_header(names: Sequence[str], known_columns: KnownColumns) -> dict[str, ColumnMeaning]:
    """Return what the columns called *names* mean; `unit`, `bloc`, `stage` and `note` are left out.

    Raises:
        NotPlainError: with every column that means nothing, stands twice or is lacking.
    """
    counts = Counter(names)
    problems = []
    if UNIT not in counts:
        near = did_you_mean(UNIT, counts)
        problems.append(diagnostic("E501", column=UNIT, suggestion=near))
    meanings: dict[str, ColumnMeaning] = {}
    # A long table names its measures in the rows, so its header names none.
    is_long = MEASURE in counts or VALUE in counts
    fixed_columns = (*LABEL_COLUMNS, MEASURE, VALUE) if is_long else LABEL_COLUMNS
    if is_long:
        problems += [
            diagnostic("E501", column=name) for name in (MEASURE, VALUE) if name not in counts
        ]
    for name, count in counts.items():
        if count > 1:
            problems.append(diagnostic("E502", column=name))
        if name in fixed_columns:
            continue
        if is_long:  # such a table has no further columns
            problems.append(diagnostic("E503", column=name, columns=", ".join(fixed_columns)))
            continue
        meaning = known_columns.meaning_of(name)
        if isinstance(meaning, Diagnostic):
            problems.append(meaning)
        else:
            meanings[name] = meaning
    if problems:
        raise NotPlainError(problems[:MAX_PROBLEMS])
    return meanings
