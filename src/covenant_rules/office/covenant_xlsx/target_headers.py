"""Which target a column on the worksheet of units holds. Its header has a number, and may have words.

The number decides, unless the words show that it is out of date.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from attrs import frozen

from covenant_rules.compiled.titles import bare_title
from covenant_rules.files.moved_numbers import warn_if_moved
from covenant_rules.formula.units_of_measure import last_brackets
from covenant_rules.office.covenant_xlsx.renumbering import Renumbering, title_of
from covenant_rules.office.covenant_xlsx.review import READING, TITLE, ReviewRow
from covenant_rules.office.covenant_xlsx.targets import TargetColumn, target_columns
from covenant_rules.office.rule_text.target_sentence import question_name
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.language import Text, word
from covenant_rules.text.names import NameIndex, name_key
from covenant_rules.text.semantics import undone

UNKNOWN_TARGET = "W456"
FOLLOWS_WORDS = "W981"
OTHER_QUESTION = "W986"
NAMES_ANOTHER = "E987"

# The phrases that `sheet` writes after the question, from the last to the first.
_ENDINGS = ("in_each_period", "at_least", "at_most", "above", "below", "level", "count", "in_unit")


@frozen
class Header:
    """A header such as "Target 1.2: Forest (ha), at least", with its *label* before the colon."""

    label: str
    words: str
    span: Span

    @classmethod
    def of(cls, text: str, span: Span) -> Header:
        """Return the header that a cell holds."""
        label = re.split(r"[\n:(]", text)[0]
        words = " ".join(text.removeprefix(label).split()).lstrip(": ")
        if words.startswith("(") and words.endswith(")"):
            words = words[1:-1]
        return cls(label.strip(), words, span)

    @property
    def number(self) -> str:
        """The number of the criterion in its label."""
        return re.split("[,/]", self.label)[0].split()[-1]

    @cached_property
    def questions(self) -> list[str]:
        """Its words, and what is left of them as each ending is taken off."""
        questions = [self.words]
        for key in _ENDINGS:
            phrase = word(f"targets.{key}")
            for template in (phrase.vi, phrase.en):
                pattern = "(.+)".join(map(re.escape, template.split("{}")))
                if match := re.fullmatch(pattern, questions[-1]):
                    questions.append(match[1])
        return questions

    @cached_property
    def subjects(self) -> set[str]:
        """What its words may name, in any unit of measure."""
        return _subjects(self.questions)


@frozen
class HeaderReader:
    """Finds the target of each of the *headers* in the *values* of a workbook, and adds to *problems*.

    The *filled* headers are those with a target under them.
    """

    headers: Sequence[Header]
    filled: Sequence[Header]
    values: Mapping[str, Any]
    renumbering: Renumbering
    problems: list[Diagnostic]

    @cached_property
    def _columns(self) -> dict[str, TargetColumn]:
        return {column.header.vi: column for column in target_columns(self.values.get("contents"))}

    @cached_property
    def _index(self) -> NameIndex:
        return NameIndex({name: column.header for name, column in self._columns.items()})

    def column_of(self, header: Header) -> TargetColumn | None:
        """Return the target that stands under *header*; None if the column cannot be read."""
        numbered = self._of_further_line(header) or self._labelled(header.label)
        column = numbered
        if not undone("renumbering-is-followed"):
            column = self._after_renumbering(header, numbered)
            if column is not None and self._refuse_other_words(header, column):
                return None
        if column is None and numbered is not None:
            remedy = word("targets.column_of_deleted").filled(self._title(numbered))
            self._add(
                UNKNOWN_TARGET,
                header,
                header=f"{header.label}: {header.words}",
                headers="",
                own_help=remedy,
            )
        elif column is None:
            labels = [known.header for known in self._columns.values()]
            listed = Text.joined("; ", labels) if labels else "—"
            self._add(UNKNOWN_TARGET, header, header=header.label, headers=listed)
        else:
            self._check_question(header, column)
        return column

    def _add(self, code: str, at: Header, /, **values: Any) -> None:
        self.problems.append(diagnostic(code, at.span, **values))

    def _title(self, column: TargetColumn) -> str:
        return self.renumbering.titles.get(column.criterion, column.criterion)

    def _labelled(self, label: str) -> TargetColumn | None:
        return self._columns.get(self._index.find(label) or "")

    @cached_property
    def _further_lines(self) -> list[tuple[NameIndex, TargetColumn]]:
        """The targets beside an indicator that have no column, each with its label of release 0.9.0."""
        headed = {self._index.find(header.label) for header in self.headers}
        unheaded = {
            (column.setting, column.lines): column
            for name, column in self._columns.items()
            if name not in headed
        }
        lines = []
        for former in target_columns(self.values.get("contents"), has_indicators=False):
            column = unheaded.get((former.setting, former.lines))
            if column is not None and column.header != former.header:
                lines.append((NameIndex({former.header.vi: former.header}), column))
        return lines

    def _of_further_line(self, header: Header) -> TargetColumn | None:
        """Read a label as 0.9.0 did, which gave an indicator with further lines no column of its own."""
        line = next((one for index, one in self._further_lines if index.find(header.label)), None)
        indicator = self._labelled(header.label)
        if line is None or indicator is None:
            return line
        # The line may also have been added since. Then the column is still the indicator's.
        if self._names(header, line) != self._names(header, indicator):
            return line if self._names(header, line) else None
        targets = (unit.get("targets") for unit in self.values.get("units", ()))
        stated = {name for lines in targets if isinstance(lines, dict) for name in lines}
        return line if stated & {indicator.criterion, f"{indicator.criterion}/1"} else None

    def _former_target(self, header: Header) -> tuple[TargetColumn | None, bool]:
        """Return the target that has left a header's number, and whether the header's words name it."""
        rows = (pair for pair in self.renumbering.rows if pair[0].key.get("id") == header.number)
        row, number = next(rows, (None, None))
        if row is None or number == header.number:
            return None, False
        followed = None
        if number is not None:
            followed = self._labelled(header.label.replace(f" {header.number}", f" {number}", 1))
        is_shown = bool(header.subjects & _subjects(_shown_titles(row)))
        return followed, is_shown or self._names(header, followed)

    @cached_property
    def _taken(self) -> list[TargetColumn]:
        """The targets that get a column with an outdated number.

        Rows of one title have headers of the same words, so only this shows that such a header is outdated too.
        """
        taken: list[TargetColumn] = []
        if undone("answers-keep-their-heading"):
            return taken
        unsure = {}
        for header in self.filled:
            followed, names_former = self._former_target(header)
            numbered = self._labelled(header.label)
            if followed is None or not names_former:
                continue
            if numbered is not None and self._names(header, numbered):
                unsure[numbered.header] = followed
            else:
                taken.append(followed)
        for column in taken:  # it grows as each column pushes the next one on
            if column.header in unsure:
                taken.append(unsure.pop(column.header))  # noqa: PERF401
        return taken

    def _after_renumbering(
        self, header: Header, column: TargetColumn | None
    ) -> TargetColumn | None:
        """Return the target that the header was written for, where its number now gives another *column*."""
        followed, names_former = self._former_target(header)
        names_present = self._names(header, column)
        if names_former and (not names_present or column in self._taken):
            if followed is not None and column is not None:
                # The file cannot show whether the numbers under the header were moved already.
                self._add(
                    FOLLOWS_WORDS,
                    header,
                    header=header.label,
                    criterion=followed.criterion,
                    title=self._title(followed),
                    other=column.criterion,
                    other_title=self._title(column),
                )
            return followed
        if column is not None and names_former == names_present:
            self.problems.extend(warn_if_moved(header.number, self.renumbering.moved, header.span))
        return column

    def _refuse_other_words(self, header: Header, column: TargetColumn) -> bool:
        """Refuse a header whose words name another target and not its own; say whether it does."""
        if self._measure(column) is None:
            return False  # a sector or a formula words this one, so we cannot tell
        own = _subjects(self._titles(column))
        if any(f" {subject} " in f" {title} " for subject in header.subjects for title in own):
            return False  # a title may be shortened
        if header.subjects & _subjects(self._shown_of(column)):
            return False
        for other in self._columns.values():
            if other.criterion != column.criterion and self._names(header, other):
                self._add(
                    NAMES_ANOTHER,
                    header,
                    header=f"{header.label}: {header.words}",
                    title=title_of({"title": column.title}),
                    other=other.criterion,
                    wanted=other.header,
                )
                return True
        return False

    def _check_question(self, header: Header, column: TargetColumn) -> None:
        """Warn where `sheet` wrote the header for another question or unit of measure."""
        measure = self._measure(column)
        is_ours = len(header.questions) > 1
        if measure is None or not is_ours:
            return
        titles = {name_key(bare_title(title)) for title in _spellings(measure.get("title"))}
        if titles & set(map(name_key, header.questions)):
            return
        # A rule may compare with something that it computes from the measure, and the header says so.
        if not column.is_indicator and any(title in name_key(header.words) for title in titles):
            return
        question = question_name(measure) or title_of(measure)
        rows = [row for row in self._rows_of(column) if row.edit(READING) is None]
        if any(question in _quotations(row) for row in rows):
            return  # the question is as it was, so somebody has reworded the header
        self._add(
            OTHER_QUESTION,
            header,
            header=header.words,
            criterion=column.criterion,
            question=question,
        )

    def _rows_of(self, column: TargetColumn) -> list[ReviewRow]:
        return [row for row, number in self.renumbering.rows if number == column.criterion]

    def _shown_of(self, column: TargetColumn) -> list[str]:
        return [title for row in self._rows_of(column) for title in _shown_titles(row)]

    def _measure(self, column: TargetColumn) -> Mapping[str, Any] | None:
        """Return the reported figure that a target is for, if it has a row in the workbook."""
        measure = (self.values.get("measures") or {}).get(column.figure)
        if isinstance(measure, Mapping) and measure.get("title") and "from" not in measure:
            return measure
        return None

    def _titles(self, column: TargetColumn) -> list[str]:
        measure = self._measure(column) or {}
        return [*_spellings(column.title), *_spellings(measure.get("title"))]

    def _names(self, header: Header, column: TargetColumn | None) -> bool:
        return column is not None and bool(header.subjects & _subjects(self._titles(column)))


def _spellings(title: object) -> list[str]:
    """Return a title in each of its languages."""
    texts = title.values() if isinstance(title, Mapping) else [title]
    return [text for text in texts if isinstance(text, str)]


def _subjects(titles: Iterable[str]) -> set[str]:
    """Return titles as they are compared, without the unit of measure in their last brackets."""
    subjects = set()
    for title in map(bare_title, titles):
        subjects.add(name_key(title.removesuffix(f"({last_brackets(title)})")))
    return subjects - {""}


def _quotations(row: ReviewRow) -> list[str]:
    reading = row.cells.get(READING)
    return [] if reading is None else re.findall("“([^“”]*)”", reading.text)


def _shown_titles(row: ReviewRow) -> Iterator[str]:
    """Yield the title and the questions that a row of Review shows."""
    if TITLE in row.cells:
        yield row.cells[TITLE].text
    yield from _quotations(row)
