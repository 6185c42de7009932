"""Decide what each column of a table of reports holds.

Every figure has a unit, a measure, a period and a stage. Each of them is named either by the column
of the figure or in its row, which covers long tables, wide tables and units side by side alike.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from functools import cached_property

from attrs import evolve, field, frozen

from covenant_rules.files.tabular.cells import BLOC, MEASURE, NOTE, STAGE, TASK, UNIT, VALUE
from covenant_rules.files.tabular.headers import Header
from covenant_rules.files.tabular.labels import (
    EVIDENCE,
    LIST,
    PERIOD,
    ROW_NUMBER,
    TASK_NUMBERS,
    UNIT_OF_MEASURE,
    column_role,
    is_total,
    names_other_figures,
    stage_id,
)
from covenant_rules.files.tabular.result_headers import plain_labels
from covenant_rules.files.tabular.totals import Label, label_kind
from covenant_rules.files.tabular.unit_headers import is_written_as_name, stages_named_like_units
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.units_of_measure import is_unit_of_measure, money_unit, split_unit
from covenant_rules.text.diagnostics import did_you_mean
from covenant_rules.text.language import id_of
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import undone
from covenant_rules.text.stages import usual_stage

MAX_FOREIGN_NAMES = 1_000  # more take too long to compare, and are refused rather than skipped
_RESERVED = (UNIT, MEASURE, STAGE, NOTE, BLOC)  # as headers, these never mean a measure
_ROW_FACTS = (STAGE, NOTE, EVIDENCE, BLOC, ROW_NUMBER, UNIT_OF_MEASURE)
_LIKE_ID = re.compile(r"[a-z0-9_.:@/-]+")
_COLUMN_NUMBER = re.compile(r"\(?[0-9]{1,3}\)?")
_VALUE_WITH_YEAR = re.compile(r"(kết quả|thực hiện|số liệu)?( ?năm)? ?(20[0-9]{2})", re.IGNORECASE)


@frozen
class Figures:
    """What the header of a column says of the figures in it; empty for what their rows say."""

    unit: str = ""
    measure: str = ""
    period: str = ""
    stage: str = ""
    unit_of_measure: str = ""
    # In a caption: by a line `Đơn vị: …`, and not just by a file's name.
    is_unit_stated: bool = False


@frozen
class Layout:
    """The meaning of each column.

    Attributes:
        roles: the column of each fact of a row, such as its unit or note, and of each count of a task.
        figures: the columns of figures.
        skipped: columns that hold nothing that the covenant asks for.
        repeated: columns that mean the same as an earlier one, each with that one.
        unknown: columns that a long table cannot have.
        is_recognised: whether anything that the covenant asks for was found.
    """

    header: Header
    roles: Mapping[str, int]
    figures: Mapping[int, Figures]
    skipped: tuple[int, ...]
    repeated: Mapping[int, int]
    unknown: tuple[int, ...]
    is_recognised: bool
    _memo: dict[object, object] = field(factory=dict, init=False, eq=False, repr=False)

    @cached_property
    def read_columns(self) -> frozenset[int]:
        """The columns that the header says something of."""
        return frozenset({*self.header.labels, *self.header.names.values()})

    @cached_property
    def width(self) -> int:
        """The last column that has a meaning."""
        return max(*self.header.labels, *self.roles.values())

    @cached_property
    def value_columns(self) -> Sequence[int]:
        """The columns of figures, or of the counts of tasks."""
        return (*self.figures, *(self.roles[name] for name in TASK_NUMBERS if name in self.roles))


def layout_of(header: Header, vocabulary: Vocabulary) -> Layout:
    """Return the meaning of the columns under *header*."""
    roles = dict(header.names)
    columns: dict[Figures, int] = {}
    repeated = {}
    others = []
    for column, labels in header.labels.items():
        if column in header.names.values():
            continue
        is_reserved = labels[-1] in _RESERVED
        figures = None if is_reserved or TASK in roles else _figures(labels, header, vocabulary)
        role = None if figures else _role(labels, header, vocabulary)
        if figures:
            if columns.setdefault(figures, column) != column:
                repeated[column] = columns[figures]
        elif role and role not in roles:
            roles[role] = column
        elif is_reserved or role in (*TASK_NUMBERS, STAGE, PERIOD):
            repeated[column] = roles.get(role or "", column)
        else:
            others.append(column)
    known = {column: figures for figures, column in columns.items()}
    for figures, alike in _worded_results(others, columns, header, vocabulary).items():
        if len(alike) == 1 or not columns:
            known[alike[0]] = figures
            repeated |= dict.fromkeys(alike[1:], alike[0])
            others = [column for column in others if column not in alike]
    unmatched = _unmatched_figures(others, known.values(), header, vocabulary)
    skipped = [column for column in others if column not in unmatched]
    unknown = [column for column in skipped if is_unknown_id(header.labels[column][-1], header)]
    names_new_units = bool(unmatched) and UNIT not in roles and not vocabulary.unit_titles
    return Layout(
        header,
        roles,
        dict(sorted((known | unmatched).items())),
        tuple(skipped),
        repeated,
        tuple(unknown),
        is_recognised=bool(known) or names_new_units or TASK in roles,
    )


def under_caption(layout: Layout, caption: Figures, vocabulary: Vocabulary) -> Layout:
    """Return *layout* without the units that prove to be mere headers, once it is known whose table it is."""
    header = layout.header
    if UNIT in header.names:
        return layout
    if stages := stages_named_like_units(header.labels.values(), vocabulary, caption.unit):
        return layout_of(evolve(header, stages=stages), vocabulary)
    if vocabulary.unit_titles or not caption.is_unit_stated or undone("only-column-is-no-unit"):
        return layout
    names = {figures.unit for figures in layout.figures.values()}
    if len(names) > 1 or any(map(is_written_as_name, names)):
        return layout
    own = {}
    for column, figures in layout.figures.items():
        unit_of_measure = figures.unit_of_measure or money_unit(figures.unit)
        own[column] = evolve(figures, unit="", unit_of_measure=unit_of_measure)
    return evolve(layout, figures=own)


def _worded_results(
    others: Sequence[int], plain: Collection[Figures], header: Header, vocabulary: Vocabulary
) -> dict[Figures, list[int]]:
    """Return the columns headed like `Ước thực hiện`, by their meaning, unless a *plain* column gives the same."""
    columns: dict[Figures, list[int]] = {}
    if TASK in header.names or not others:
        return columns
    taken = {(figures.unit, figures.measure) for figures in plain}
    if plain:
        taken.add(("", ""))  # Beside the columns of units, a column of nobody holds their sum.
    for column in others:
        labels = plain_labels(header.labels[column], vocabulary)
        figures = _figures(labels, header, vocabulary) if labels != header.labels[column] else None
        if figures and (figures.unit, figures.measure) not in taken:
            columns.setdefault(figures, []).append(column)
    return columns


def _role(labels: tuple[str, ...], header: Header, vocabulary: Vocabulary) -> str | None:
    """Return the fact of a row that a column holds, or None."""
    role = next(filter(None, map(column_role, reversed(labels))), None)
    if TASK in header.names and role in (*TASK_NUMBERS, LIST, PERIOD):
        return role
    # Beside the names of units and measures, a further `Đơn vị` is the unit of measure.
    is_further = MEASURE in header.names and id_of(labels[-1]) == "don-vi"
    if role == UNIT and (is_further or UNIT not in header.names):
        return UNIT_OF_MEASURE
    if role == PERIOD and (vocabulary.covenant.periods or labels[-1] == PERIOD):
        return role
    return role if role in _ROW_FACTS else None


def _figures(labels: tuple[str, ...], header: Header, vocabulary: Vocabulary) -> Figures | None:
    """Return what the labels of a column say, read upwards; None unless it holds known figures.

    An unknown label above the name is the title of a group. Below the name it makes the column
    something else, such as a plan or last year's figure.
    """
    figures = Figures()
    has_measures = MEASURE in header.names
    is_named = False
    for depth in range(len(labels), 0, -1):
        label = labels[depth - 1]
        if not has_measures and not is_named:
            joined = " ".join(labels[max(0, depth - 2) : depth])
            if depth > 1 and not vocabulary.measure(joined) and not vocabulary.measure(label):
                joined = vocabulary.name_with_unit(labels[depth - 2], label) or joined
            if measure := vocabulary.measure(joined) or vocabulary.measure(label):
                unit_of_measure = figures.unit_of_measure or vocabulary.unit_of_measure(joined)
                figures = evolve(figures, measure=measure, unit_of_measure=unit_of_measure)
                is_named = True
                continue
        if (depth - 1, label) in header.stages:
            figures = evolve(figures, stage=stage_id(label))
        elif UNIT not in header.names and not is_named and (unit := vocabulary.unit(label)):
            figures = evolve(figures, unit=unit)
            is_named = True
        elif qualified := _qualified(figures, label, header, vocabulary):
            figures = qualified
        elif not is_named or _heads_other_figures(label, labels[depth], vocabulary):
            return None
        elif not figures.unit_of_measure:
            figures = evolve(figures, unit_of_measure=money_unit(label))
    is_value = has_measures and not all(map(_COLUMN_NUMBER.fullmatch, labels))
    return figures if is_named or is_value else None


def _heads_other_figures(label: str, below: str, vocabulary: Vocabulary) -> bool:
    if not names_other_figures(label, vocabulary.covenant.edition):
        return False
    # `Kế hoạch` above `Ngày gửi kế hoạch` is a topic, and it may also begin the title of a measure.
    is_topic = f"-{id_of(label)}-" in f"-{id_of(below)}-"
    return not (is_topic or vocabulary.measure(f"{label} {below}"))


def _qualified(
    figures: Figures, label: str, header: Header, vocabulary: Vocabulary
) -> Figures | None:
    """Return *figures* with the period, stage or unit of measure that *label* adds, or None."""
    if period := vocabulary.period(label):
        return evolve(figures, period=period)
    if label not in header.unit_names and (stage := usual_stage(label)):
        return evolve(figures, stage=stage)
    name, unit = split_unit(label)
    if figures == Figures() and not column_role(label) and is_unit_of_measure(label):
        return Figures(unit_of_measure=label)
    dated = _VALUE_WITH_YEAR.fullmatch(name)
    is_this_year = dated is not None and dated[3] in vocabulary.covenant.edition
    is_value = column_role(name) == VALUE or id_of(name) == "so-lieu" or is_this_year
    if is_value or not name or _COLUMN_NUMBER.fullmatch(name):
        return evolve(figures, unit_of_measure=figures.unit_of_measure or unit)
    return None


def _unmatched_figures(
    columns: Collection[int], known: Collection[Figures], header: Header, vocabulary: Vocabulary
) -> dict[int, Figures]:
    """Return the unknown columns that must not be skipped: a new unit, or a name that is misspelt."""
    if not columns or TASK in header.names or {UNIT, MEASURE} <= header.names.keys():
        return {}
    if UNIT in header.names:
        absent = absent_measures([figures.measure for figures in known], vocabulary)
        names = {column: " ".join(header.labels[column]) for column in columns}
        return {
            column: Figures(measure=name)
            for column, name in names.items()
            if is_unknown_id(name, header)
            or len(names) > MAX_FOREIGN_NAMES
            or vocabulary.keys(name)
            or any(resembles(label, absent) for label in header.labels[column])
        }
    present = {figures.unit for figures in known}
    if "" in present or (vocabulary.unit_titles and present >= vocabulary.unit_titles.keys()):
        return {}
    units = {column: new_unit(column, header, vocabulary) for column in columns}
    return {
        column: unit for column, unit in units.items() if unit and column > header.names[MEASURE]
    }


def new_unit(
    column: int, header: Header, vocabulary: Vocabulary, kind: Label = Label.NAME
) -> Figures | None:
    """Return the meaning of a column that an unknown unit heads, if its name is of this *kind*."""
    labels = header.labels[column]
    figures = Figures()
    for label in reversed(plain_labels(labels, vocabulary)):
        if qualified := _qualified(figures, label, header, vocabulary):
            figures = qualified
        elif names_other_figures(label, vocabulary.covenant.edition):
            return None
        elif not figures.unit:
            if (
                column_role(label)
                or label_kind(label) is not kind
                or (vocabulary.unit_titles and is_total(label))
                or "%" in label
                or any(map(vocabulary.unit, labels))
            ):
                return None
            figures = evolve(figures, unit=label)
    if not figures.unit and plain_labels(labels, vocabulary) != labels:
        return None
    return figures


def is_unknown_id(label: str, header: Header) -> bool:
    """Say whether a *label* that names no measure is written as an id, in a table of ids."""
    return header.uses_ids and bool(_LIKE_ID.fullmatch(label)) and column_role(label) is None


def absent_measures(keys: Collection[str], vocabulary: Vocabulary) -> set[str]:
    """Return the ids and titles, without diacritics, of the measures that none of *keys* names."""
    present = {key.partition("@")[0] for key in keys}
    spellings = _spellings(vocabulary)
    return {text for name in spellings.keys() - present for text in spellings[name]}


def resembled_measures(labels: Collection[str], vocabulary: Vocabulary) -> set[str]:
    """Return the ids of the measures that one of *labels* resembles."""
    return {
        name
        for name, spellings in _spellings(vocabulary).items()
        if any(resembles(label, spellings) for label in labels)
    }


@once_per_value
def _spellings(vocabulary: Vocabulary) -> Mapping[str, set[str]]:
    return {
        name: {id_of(split_unit(text)[0]) for text in (name, measure.title.vi, measure.title.en)}
        for name, measure in vocabulary.covenant.measures.items()
    }


def resembles(label: str, names: Collection[str]) -> bool:
    """Say whether *label* is probably one of *names*, shortened, extended or misspelt."""
    bare = id_of(split_unit(label)[0])
    if not bare or column_role(label):
        return False
    words = set(bare.split("-"))
    for name in names:
        other_words = set(name.split("-"))
        is_mostly_shared = len(words & other_words) > len(words ^ other_words)
        if (
            is_mostly_shared
            or words <= other_words
            or (len(other_words) > 1 and other_words <= words)
        ):
            return True
    return did_you_mean(bare, names) is not None
