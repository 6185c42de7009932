"""Decide what each column of a table of reports holds.

Every figure has a unit, a measure, a period and a stage. Each of them is named either by the column
of the figure or in its row, which covers long tables, wide tables and units side by side alike.

A column's *labels* are its texts in the header, from the top down. A column holds either figures or a *role*:
something that a row says of all its figures, such as its unit or note. `UNIT in header.names` means that each row
names its unit, and likewise for `MEASURE` and `TASK`. A header that `uses_ids` is a program's.
`vocabulary.unit_titles` has the registered units; if it is empty, any name may be a new unit.
A *key* is a measure's id, perhaps with a period: `ho_so@h1`.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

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
_LIKE_ID = re.compile(r"[a-z0-9_.:@/-]+")  # `ho_so@h1`
_COLUMN_NUMBER = re.compile(r"\(?[0-9]{1,3}\)?")  # `(3)`
# `Thực hiện năm 2026` (result of 2026), or just `2026`.
_VALUE_WITH_YEAR = re.compile(
    r"(kết quả|thực hiện|số liệu)?( ?năm)? ?(?P<year>20[0-9]{2})", re.IGNORECASE
)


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
    # First take the columns whose labels are known as they stand.
    roles, column_by_figures, repeated, others = _known_columns(header, vocabulary)
    known = {column: figures for figures, column in column_by_figures.items()}

    # Then those that word their results otherwise, such as `Ước thực hiện` (estimated result). If two mean the same,
    # both are skipped; but where the table has no other figures, they are refused as repeated.
    worded = _worded_results(others, column_by_figures, header, vocabulary)
    for figures, columns in worded.items():
        if len(columns) == 1 or not column_by_figures:
            first, *later = columns
            known[first] = figures
            repeated |= dict.fromkeys(later, first)
            others = [column for column in others if column not in columns]

    # Of the rest, a column that may be a new unit or a misspelt measure is still read, and all others are skipped.
    unmatched = _unmatched_figures(others, known.values(), header, vocabulary)
    skipped = [column for column in others if column not in unmatched]
    # A program's column with an unknown id is an error.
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


class _KnownColumns(NamedTuple):
    """The columns of a header, sorted by their labels; *roles* and *repeated* are as in `Layout`."""

    roles: dict[str, int]
    column_by_figures: dict[Figures, int]
    repeated: dict[int, int]
    others: list[int]


def _known_columns(header: Header, vocabulary: Vocabulary) -> _KnownColumns:
    """Sort the columns into those of a role, those of known figures, repeats of either, and all others."""
    roles = dict(header.names)
    column_by_figures: dict[Figures, int] = {}
    repeated = {}
    others = []
    for column, labels in header.labels.items():
        if column in header.names.values():
            continue
        # A program's header such as `note` or `stage` never means a measure.
        is_reserved = labels[-1] in _RESERVED
        # A list of tasks has counts, which are roles, and no figures.
        figures = None if is_reserved or TASK in roles else _figures(labels, header, vocabulary)
        role = None if figures else _role(labels, header, vocabulary)
        if figures:
            first_column = column_by_figures.setdefault(figures, column)
            if first_column != column:
                repeated[column] = first_column
        elif role and role not in roles:
            roles[role] = column
        elif is_reserved or role in (*TASK_NUMBERS, STAGE, PERIOD):
            # A second `Ghi chú` (note) can be skipped, but a second stage or count leaves open which one holds.
            repeated[column] = roles.get(role or "", column)
        else:
            others.append(column)
    return _KnownColumns(roles, column_by_figures, repeated, others)


def under_caption(layout: Layout, caption: Figures, vocabulary: Vocabulary) -> Layout:
    """Return *layout*, corrected now that the *caption* above the table may say whose figures these are.

    A column's label that was read as the name of a unit may then prove to be an ordinary label.
    """
    header = layout.header
    if UNIT in header.names:  # the rows name the units, so no label was read as one
        return layout
    # `Thống nhất` (agreed) was read as the commune Thống Nhất, but heads a stage.
    if stages := stages_named_like_units(header.labels.values(), vocabulary, caption.unit):
        return layout_of(evolve(header, stages=stages), vocabulary)
    # A registered unit is no mere label, and only a line such as `Đơn vị: …` can overrule a header. Old records
    # always kept the label as a unit.
    if vocabulary.unit_titles or not caption.is_unit_stated or undone("only-column-is-no-unit"):
        return layout
    # No units are registered, so an unknown label such as `Kết quả rà soát` (result of the review) was read as one.
    # If it is the only one and no proper name, the figures belong to the unit in the caption.
    names = {figures.unit for figures in layout.figures.values()}
    if len(names) > 1 or any(map(is_written_as_name, names)):
        return layout
    without_units = {}
    # The label may still state a unit of money, as `Kết quả rà soát (tỷ đồng)` does.
    for column, figures in layout.figures.items():
        unit_of_measure = figures.unit_of_measure or money_unit(figures.unit)
        without_units[column] = evolve(figures, unit="", unit_of_measure=unit_of_measure)
    return evolve(layout, figures=without_units)


def _worded_results(
    others: Sequence[int], known: Collection[Figures], header: Header, vocabulary: Vocabulary
) -> dict[Figures, list[int]]:
    """Return the *others* that hold results under a rarer wording, such as `Ước thực hiện` (estimated), by meaning.

    A column is left out if one of the *known* columns has the same unit and measure.
    """
    columns: dict[Figures, list[int]] = {}
    if TASK in header.names or not others:
        return columns
    taken = {(figures.unit, figures.measure) for figures in known}
    if known:
        # Beside the columns of units, a column that names none holds their sum.
        taken.add(("", ""))
    for column in others:
        reworded = plain_labels(header.labels[column], vocabulary)
        # Nothing was reworded, so the column is as unknown as before.
        if reworded == header.labels[column]:
            continue
        figures = _figures(reworded, header, vocabulary)
        if figures and (figures.unit, figures.measure) not in taken:
            columns.setdefault(figures, []).append(column)
    return columns


def _role(labels: tuple[str, ...], header: Header, vocabulary: Vocabulary) -> str | None:
    """Return the role of a column by its lowest known label; None if that has no use in this table."""
    role = next(filter(None, map(column_role, reversed(labels))), None)
    if TASK in header.names and role in (*TASK_NUMBERS, LIST, PERIOD):
        return role
    # A `Đơn vị` (unit) that was not chosen as the column of the units' names holds units of measure.
    is_beside_measures = MEASURE in header.names and id_of(labels[-1]) == "don-vi"
    if role == UNIT and (is_beside_measures or UNIT not in header.names):
        return UNIT_OF_MEASURE
    # `Tháng` (month) counts only if the covenant has periods, while a program's `period` always does.
    if role == PERIOD and (vocabulary.covenant.periods or labels[-1] == PERIOD):
        return role
    return role if role in _ROW_FACTS else None


def _figures(labels: tuple[str, ...], header: Header, vocabulary: Vocabulary) -> Figures | None:
    """Return whose figures a column holds, and of what, by its *labels*; None if they are no known figures.

    For `("Ngân sách (tỷ đồng)", "Thu", "Quý I")` these are the figures of the measure `Thu` (revenue) in the first
    quarter, in billions. The labels are read from the bottom up. One of them may name a measure or a unit, and
    `is_named` says that it was found. An unknown label above it only titles a group of columns. An unknown label
    below it makes the column something else, such as a plan or last year's figure.
    """
    figures = Figures()
    rows_name_measures = MEASURE in header.names
    is_named = False
    for depth in reversed(range(len(labels))):
        label = labels[depth]
        # The lowest label that is a measure's title, alone or with the one above it, names the column.
        if not rows_name_measures and not is_named:
            joined = _joined_with_label_above(labels, depth, vocabulary)
            if measure := vocabulary.key_for(joined) or vocabulary.key_for(label):
                unit_of_measure = figures.unit_of_measure or vocabulary.unit_of_measure(joined)
                figures = evolve(figures, measure=measure, unit_of_measure=unit_of_measure)
                is_named = True
                continue
        if (depth, label) in header.stages:  # a stage, although a unit has that name too
            figures = evolve(figures, stage=stage_id(label))
        elif UNIT not in header.names and not is_named and (unit := vocabulary.unit(label)):
            figures = evolve(figures, unit=unit)
            is_named = True
        elif qualified := _qualified(figures, label, header, vocabulary):  # such as `Quý I`
            figures = qualified
        elif not is_named or _heads_other_figures(label, labels[depth + 1], vocabulary):
            # An unknown label below the name, or `Kế hoạch` (plan) above it: these are no results.
            return None
        elif not figures.unit_of_measure:  # a group may state one: `Ngân sách (tỷ đồng)`
            figures = evolve(figures, unit_of_measure=money_unit(label))
    # Where the rows name the measures, `Thực hiện` (result) needs no name, but a mere `(3)` is too little.
    holds_values = rows_name_measures and not all(map(_COLUMN_NUMBER.fullmatch, labels))
    return figures if is_named or holds_values else None


def _joined_with_label_above(labels: tuple[str, ...], depth: int, vocabulary: Vocabulary) -> str:
    """Return the label at *depth* with the one above it, since a measure's title may take two rows.

    `Hồ sơ` above `đúng hạn` gives `Hồ sơ đúng hạn`. `Diện tích` above `ha` gives `Diện tích (ha)` if only that
    finds a measure.
    """
    label = labels[depth]
    if depth == 0:
        return label
    above = labels[depth - 1]
    joined = f"{above} {label}"
    if vocabulary.key_for(joined) or vocabulary.key_for(label):
        return joined
    return vocabulary.name_with_unit(above, label) or joined


def _heads_other_figures(label: str, below: str, vocabulary: Vocabulary) -> bool:
    """Say whether the *label* of a group makes the column named *below* it a plan or another year's figure."""
    if not names_other_figures(label, vocabulary.covenant.edition):
        return False
    # `Kế hoạch` (plan) above `Ngày gửi kế hoạch` (day of sending the plan) is only a topic.
    # It may also begin the title of a measure.
    is_topic = f"-{id_of(label)}-" in f"-{id_of(below)}-"
    return not (is_topic or vocabulary.key_for(f"{label} {below}"))


def _qualified(
    figures: Figures, label: str, header: Header, vocabulary: Vocabulary
) -> Figures | None:
    """Return *figures* with the period, stage or unit of measure that *label* adds; None for an unknown label.

    A label that only announces values, such as `Thực hiện` (result), `Năm 2026` or `(3)`, is known too.
    """
    if period := vocabulary.period(label):  # `Quý I`
        return evolve(figures, period=period)
    if label not in header.unit_names and (stage := usual_stage(label)):  # `Tự chấm`
        return evolve(figures, stage=stage)
    name, unit_of_measure = split_unit(label)
    # `triệu đồng` alone counts only if the labels below it have added nothing.
    if figures == Figures() and not column_role(label) and is_unit_of_measure(label):
        return Figures(unit_of_measure=label)
    dated = _VALUE_WITH_YEAR.fullmatch(name)
    is_this_year = dated is not None and dated["year"] in vocabulary.covenant.edition
    announces_values = column_role(name) == VALUE or id_of(name) == "so-lieu" or is_this_year
    if announces_values or not name or _COLUMN_NUMBER.fullmatch(name):
        return evolve(figures, unit_of_measure=figures.unit_of_measure or unit_of_measure)
    return None


def _unmatched_figures(
    columns: Collection[int], known: Collection[Figures], header: Header, vocabulary: Vocabulary
) -> dict[int, Figures]:
    """Return the unknown *columns* that must not be skipped, since they may be a new unit or a misspelt name."""
    # A label can be a mistyped name only where the header, and not each row, names the measures or the units.
    if not columns or TASK in header.names or {UNIT, MEASURE} <= header.names.keys():
        return {}  # nothing is unknown, or each row names its task, or its unit and measure
    if UNIT in header.names:
        return _unmatched_measures(columns, known, header, vocabulary)
    # The rows name the measures, so the columns may be units side by side.
    units_present = {figures.unit for figures in known}
    has_column_without_unit = "" in units_present  # such as `Thực hiện`, in one unit's table
    has_all_units = vocabulary.unit_titles and units_present >= vocabulary.unit_titles.keys()
    # In either case no unit is lacking that an unknown label could stand for.
    if has_column_without_unit or has_all_units:
        return {}
    # The columns left of the measures' names describe the rows, and are no units.
    units = {column: new_unit(column, header, vocabulary) for column in columns}
    return {
        column: unit for column, unit in units.items() if unit and column > header.names[MEASURE]
    }


def _unmatched_measures(
    columns: Collection[int], known: Collection[Figures], header: Header, vocabulary: Vocabulary
) -> dict[int, Figures]:
    """Return the unknown *columns* that may be meant as measures, under their written names.

    Such a name is an unknown id, means several measures, or resembles a measure that the table lacks.
    """
    absent = absent_measures([figures.measure for figures in known], vocabulary)
    names = {column: " ".join(header.labels[column]) for column in columns}
    are_too_many_to_compare = len(names) > MAX_FOREIGN_NAMES
    return {
        column: Figures(measure=name)
        for column, name in names.items()
        if is_unknown_id(name, header)
        or are_too_many_to_compare
        or vocabulary.candidate_keys(name)
        or any(resembles(label, absent) for label in header.labels[column])
    }


def new_unit(
    column: int, header: Header, vocabulary: Vocabulary, kind: Label = Label.NAME
) -> Figures | None:
    """Return the meaning of a column if an unregistered unit heads it; None if it holds something else.

    The unit is the lowest label that is no period, stage or unit of measure. It must be of this *kind*:
    a clear name, or a doubtful one that could also label a total.
    """
    labels = header.labels[column]
    figures = Figures()
    for label in reversed(plain_labels(labels, vocabulary)):
        if qualified := _qualified(figures, label, header, vocabulary):  # such as `Quý I`
            figures = qualified
        elif names_other_figures(label, vocabulary.covenant.edition):  # a plan, or another year
            return None
        elif not figures.unit:
            is_no_new_unit = (
                column_role(label)  # `Xếp hạng` (rank)
                or label_kind(label) is not kind
                or (vocabulary.unit_titles and is_total(label))
                or "%" in label  # `% so với kế hoạch` (per cent of the plan)
                or any(map(vocabulary.unit, labels))  # a further column of a registered unit
            )
            if is_no_new_unit:
                return None
            figures = evolve(figures, unit=label)
    if not figures.unit and plain_labels(labels, vocabulary) != labels:
        return None  # only a wording for results, such as `Ước thực hiện`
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
    """Return for each measure its id and its titles, in the form `ho-so-dung-han` and without a unit of measure."""
    return {
        name: {id_of(split_unit(text)[0]) for text in (name, measure.title.vi, measure.title.en)}
        for name, measure in vocabulary.covenant.measures.items()
    }


def resembles(label: str, names: Collection[str]) -> bool:
    """Say whether *label* is probably one of *names*, shortened, extended or misspelt.

    >>> resembles("Hồ sơ", ["ho-so-dung-han"]), resembles("Dân số", ["ho-so-dung-han"])
    (True, False)
    """
    bare = id_of(split_unit(label)[0])
    if not bare or column_role(label):
        return False
    words = set(bare.split("-"))
    for name in names:
        other_words = set(name.split("-"))
        is_mostly_shared = len(words & other_words) > len(words ^ other_words)
        is_shortened = words <= other_words
        is_extended = len(other_words) > 1 and other_words <= words
        if is_mostly_shared or is_shortened or is_extended:
            return True
    return did_you_mean(bare, names) is not None
