"""What the columns of a table are called, and what each name stands for.

A measure has its id (`measure@period` where the covenant has periods). What a report or a registration
says beside measures has the same words as there: `points:ID`, `waiver:LINE`, `not_applicable:ID`,
`invalid:MEASURE`, `target:ID.SETTING` and `ranked`.

A `Word` is the meaning of one such name. A *mark* is a special row that holds yes or no, and a *node* is a content or
a criterion. A *form* is the covenant with one choice of indicators in its slots.
A *wide* table has a column for each name; a *long* one has the names under `measure` and the figures under `value`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules.compiled.bloc import BUILT_IN_MEASURES, Bloc
from covenant_rules.compiled.covenant import Covenant, Effect
from covenant_rules.compiled.one_target import setting_names
from covenant_rules.compiled.setting_units import AMOUNT_UNITS, Setting, SettingUnit, setting_unit
from covenant_rules.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules.files.reports.builder import attach_reports
from covenant_rules.files.reports.mark_reader import UNKNOWN_MEASURE
from covenant_rules.files.tabular.cells import (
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
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.values import parse_value
from covenant_rules.formula.quantity import STATED_POINTS, SWITCH, Quantity, fit_to_quantity
from covenant_rules.formula.tree import symbols
from covenant_rules.formula.units_of_measure import title_scale
from covenant_rules.model.terms import ALWAYS
from covenant_rules.text.diagnostics import MAX_PROBLEMS, Diagnostic, diagnostic, did_you_mean
from covenant_rules.text.memo import once_per_value

HEADS = (UNIT, BLOC, STAGE, NOTE)
UNKNOWN_TARGET = "E802"
# Errors in the name of a measure or mark, which in a wide table is that of a whole column.
OF_A_NAME = ("E502", "E512", "E513", "E514", "E515", "E516", "E518", "E520", "E525", "E617", "E618")


class NotPlainError(Exception):
    """The table is not one for columns: it is read like the reports of a folder.

    *problems* are what to say if it cannot be read that way either.
    """

    def __init__(self, problems: Sequence[Diagnostic] = ()) -> None:
        super().__init__()
        self.problems = problems


class Kind(StrEnum):
    """What a column holds."""

    MEASURE = "measure"
    FACT = "fact"  # of a registration
    RANKED = "ranked"
    TARGET = "target"
    STATED = STATED
    WAIVER = WAIVER
    NOT_APPLICABLE = NOT_APPLICABLE
    INVALID = INVALID


MARKS = (Kind.WAIVER, Kind.NOT_APPLICABLE, Kind.INVALID)
PREFIXES = (Kind.TARGET, Kind.STATED, *MARKS)


@frozen
class Word:
    """The meaning of a column's name: its kind, whose it is, and what its cells may be.

    The *title* of a measure may say in which unit it is counted; *standard* is what a node is worth.
    A target is typed in its *unit*.
    """

    kind: Kind
    key: str
    quantity: Quantity
    title: str = ""
    standard: Fraction = Fraction(0)
    is_agreed: bool = False
    unit: SettingUnit | None = None

    def number(self, cell: object, decimal_mark: str | None = None) -> Fraction:
        """Return the figure or the target in a cell that is not blank, or raise NumberError."""
        if self.unit is None:  # it is no target
            return parse_value(cell, self.quantity, title=self.title, decimal_mark=decimal_mark)
        # A target in text may name its unit of measure, as in a registration.
        if isinstance(cell, str):
            target = self.unit.read(cell, decimal_mark)
        else:
            # A target may be finer than its figure, but where that is rounded, both are rounded alike.
            quantity = evolve(self.quantity, decimals=self.unit.decimals)
            target = parse_value(cell, quantity, title=self.title, decimal_mark=decimal_mark)
            target = fit_to_quantity(target, self.unit.rounding_quantity)
        self.quantity.check(target)
        return target

    @property
    def target(self) -> tuple[str, str]:
        """The line or criterion of a target, and its setting."""
        name, _, setting = self.key.rpartition(".")
        return name, setting

    @property
    def heading(self) -> str:
        """The name in the table's header. It differs from `name` for agreed points, which are scored as stated ones."""
        return f"{AGREED}:{self.key}" if self.is_agreed else self.name

    @property
    def name(self) -> str:
        """The name of the column."""
        return f"{self.kind}:{self.key}" if self.kind in PREFIXES else self.key


@frozen
class Vocabulary:
    """Every name that a table may use, with its meaning; *covenant* is one form that it is for."""

    words: Mapping[str, Word]
    covenant: Covenant

    def read(self, name: str) -> Word | Diagnostic:
        """Return what *name* stands for, or why it stands for nothing."""
        if name in self.words:
            return self.words[name]
        mark, _, key = name.partition(":")
        if mark != Kind.TARGET:
            return _refusal(self.covenant, name)
        targets = [word.key for word in self.words.values() if word.kind is Kind.TARGET]
        listed = ", ".join(targets)[:400] or "—"
        near = did_you_mean(key, targets)
        return diagnostic(UNKNOWN_TARGET, target=key[:80], targets=listed, suggestion=near)


@once_per_value
def _refusal(covenant: Covenant, name: str) -> Diagnostic:
    """Return the error for an unknown *name*, by reading a made-up cell under it as a folder's report.

    So a table gets the very message that a folder would, and the many kinds of wrong name are told apart in one
    place.
    """
    cell = Cell("-", DEFAULT_STAGE, name, "1", "-", Origin(Grid("", {})), 1, 1)
    problems: list[Diagnostic] = []
    attach_reports(Bloc(covenant, ()), [cell], problems)
    for problem in problems:
        if problem.code in OF_A_NAME:
            return evolve(problem, span=None)
    return diagnostic(UNKNOWN_MEASURE, measure=name[:80], suggestion=None)  # only folders know it


def vocabulary(covenants: Sequence[Covenant], *, registered: bool) -> Vocabulary:
    """Return the names that a table may use of some forms of a covenant, their slots filled.

    Args:
        covenants: the forms.
        registered: whether registrations are given; if not, the table may say what they would.
    """
    known = {word.name: word for covenant in covenants for word in _words(covenant)}
    if not registered:
        known |= {
            name: Word(Kind.FACT, name, fact.quantity) for name, fact in BUILT_IN_MEASURES.items()
        }
    return Vocabulary(known, covenants[0])


def has_unlike_targets(words: Mapping[str, Word], own: Sequence[Vocabulary]) -> bool:
    """Say whether a column holds targets in several units or scales, as that of a slot may."""
    for name, word in words.items():
        if word.kind is Kind.TARGET:
            meanings = (known.words[name] for known in own if name in known.words)
            if len(set(map(_way_of_reading, meanings))) > 1:
                return True
    return False


def _way_of_reading(target: Word) -> tuple[Quantity, int, int | None]:
    assert target.unit is not None
    return target.quantity, title_scale(target.title), target.unit.decimals


def _words(covenant: Covenant) -> Iterator[Word]:
    """Yield every column that a table may have for this covenant: `ranked`, figures, special rows and targets."""
    yield Word(Kind.RANKED, Kind.RANKED, SWITCH)
    # A figure can be rejected only if all its lines say what happens then.
    not_rejectable = {
        name for line in covenant.lines if line.when_invalid is None for name in line.measures
    }
    for period in covenant.period_ids:
        for name, measure in covenant.measures.items():
            yield Word(Kind.MEASURE, id_at_period(name, period), measure.quantity, measure.title.vi)
            if name not in not_rejectable:
                yield Word(Kind.INVALID, id_at_period(name, period), SWITCH)
    # A unit can be exempt from a whole period.
    for part_of_year in covenant.periods:
        if part_of_year.valid != ALWAYS:  # it has dates
            yield Word(Kind.NOT_APPLICABLE, part_of_year.mark, SWITCH)
    for period in dict.fromkeys([None, *covenant.period_ids]):  # None is the whole year
        yield from _marks(covenant, period)
    yield from _targets(covenant)


def _targets(covenant: Covenant) -> Iterator[Word]:
    """Yield a word for each name under which a table may give a setting that the covenant leaves to the units."""
    for line in covenant.lines:
        for symbol in symbols(line.formula):
            role, key = split_variable_name(symbol.name)
            if role is Role.TARGET:
                setting_name = key[1]  # the symbol is `target:LINE:SETTING`
                # A target may be finer than the figure that it is compared with.
                quantity = evolve(symbol.quantity, decimals=None, step=None)
                setting = Setting(line.rule, setting_name, line.bound)
                unit = setting_unit(setting, symbol.quantity, line.sources, covenant)
                # The title of an amount may say that it is counted in millions.
                title = (unit.title or "") if unit.quantity.unit in AMOUNT_UNITS else ""
                # One target may go by several names, such as that of its line and that of its criterion.
                for name in setting_names(covenant)[line.id, setting_name]:
                    yield Word(Kind.TARGET, ".".join(name), quantity, title, unit=unit)


def _marks(covenant: Covenant, period: str | None) -> Iterator[Word]:
    """Yield the columns for special rows, for one period or for the year: stated points, exemptions and waivers."""
    for name, node in covenant.nodes.items():
        yield Word(Kind.STATED, id_at_period(name, period), STATED_POINTS, standard=node.points)
        if node.not_applicable is not None:
            yield Word(Kind.NOT_APPLICABLE, id_at_period(name, period), SWITCH)
    # A juror who was absent is marked as not applicable.
    for name in covenant.jurors:
        yield Word(Kind.NOT_APPLICABLE, id_at_period(name, period), SWITCH)
    for line in covenant.lines:
        if line.effect in (Effect.PENALTY, Effect.VETO):
            yield Word(Kind.WAIVER, id_at_period(line.id, period), SWITCH)


def read_header(names: Sequence[str], known: Vocabulary) -> dict[str, Word]:
    """Return what the columns called *names* mean; `unit`, `bloc`, `stage` and `note` are left out.

    Raises:
        NotPlainError: with every column that means nothing, stands twice or is lacking.
    """
    counts = Counter(names)
    problems = []
    if UNIT not in counts:
        near = did_you_mean(UNIT, counts)
        problems.append(diagnostic("E501", column=UNIT, suggestion=near))
    words: dict[str, Word] = {}
    # A long table names its measures in the rows, under `measure` and `value`, so its header gives no words.
    is_long = MEASURE in counts or VALUE in counts
    heads = (*HEADS, MEASURE, VALUE) if is_long else HEADS
    if is_long:
        problems += [diagnostic("E501", column=k) for k in (MEASURE, VALUE) if k not in counts]
    for name, count in counts.items():
        if count > 1:
            problems.append(diagnostic("E502", column=name))
        if name in heads:
            continue
        if is_long:  # such a table has no further columns
            problems.append(diagnostic("E503", column=name, columns=", ".join(heads)))
            continue
        word = known.read(name)
        if isinstance(word, Diagnostic):
            problems.append(word)
        else:
            words[name] = word
    if problems:
        raise NotPlainError(problems[:MAX_PROBLEMS])
    return words
