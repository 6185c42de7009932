"""Which target a column on the worksheet of units holds. Its header has a number, and may have words.

In `Chỉ tiêu 1.2: Trồng rừng (ha), tối thiểu` (target 1.2: planting forest (ha), at least), the *label* stands before
the colon. After it come the measure's question, and endings that `sheet` adds when it writes the workbook.
A *bare title* is a question or a title without its unit of measure. A header *names* a target if they share one.

The number decides, unless the words show that it is out of date, since the criteria were renumbered after the header
was written. A `TargetColumn` is a target that today's criteria ask for; the rows of Review show the former criteria.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any, NamedTuple

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.language import Text, word
from covenant_rules._common.names import NameIndex, name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.titles import bare_title
from covenant_rules._engine.formula.units_of_measure import last_brackets
from covenant_rules._load.moved_numbers import refuse_if_moved
from covenant_rules._load.rule_text.target_sentence import question_name
from covenant_rules._load.workbook.renumbering import Renumbering, title_of
from covenant_rules._load.workbook.review import READING, TITLE, ReviewRow
from covenant_rules._load.workbook.targets import TargetColumn, target_columns

UNKNOWN_TARGET = "W456"
FOLLOWS_WORDS = "W981"
OTHER_QUESTION = "E935"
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
        """Return the header of a cell; its words follow a colon or a line break, or stand in brackets."""
        label = re.split(r"[\n:(]", text)[0]
        words = " ".join(text.removeprefix(label).split()).lstrip(": ")
        if words.startswith("(") and words.endswith(")"):
            words = words[1:-1]
        return cls(label.strip(), words, span)

    @property
    def number(self) -> str:
        """The number of the criterion in its label: `1.2` in `Target 1.2`, and in `Target 1.2/1, step`."""
        return re.split("[,/]", self.label)[0].split()[-1]

    @cached_property
    def questions(self) -> list[str]:
        """Its words, and what is left as each ending is taken off: `Forest (ha), at least`, then `Forest (ha)`."""
        questions = [self.words]
        for key in _ENDINGS:
            phrase = word(f"targets.{key}")
            for template in (phrase.vi, phrase.en):
                # The first blank of a template such as `{}, at least` is the question.
                pattern = "(.+)".join(map(re.escape, template.split("{}")))
                if match := re.fullmatch(pattern, questions[-1]):
                    questions.append(match[1])
        return questions

    @cached_property
    def bare_titles(self) -> set[str]:
        """What its words may name, in any unit of measure."""
        return _bare_titles(self.questions)


class _FormerTarget(NamedTuple):
    """The target that has left a header's number, None if it is gone or did not move; and whether the words name it."""

    column: TargetColumn | None
    is_named: bool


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
        """Return the target that the column under *header* holds; None, with a problem reported, if there is none.

        The number in the header is looked up first. Its words are then checked, in case the criteria were renumbered
        or changed after the header was written.
        """
        by_number = self._further_line_of(header) or self._by_label(header.label)
        column = by_number
        # Records of earlier releases went by the number alone, so this is skipped when they are verified.
        if not undone("renumbering-is-followed"):
            column = self._follow_renumbering(header, by_number)
            if column is not None and self._refuse_other_words(header, column):
                return None
        if column is not None:
            self._check_question(header, column)
        elif by_number is not None:  # its own target is gone, and another one has the number
            remedy = word("targets.column_of_deleted").filled(self._title(by_number))
            whole_header = f"{header.label}: {header.words}"
            self._report(UNKNOWN_TARGET, header, header=whole_header, headers="", own_help=remedy)
        else:  # no target has this number
            labels = [known.header for known in self._columns.values()]
            listed = Text.joined("; ", labels) if labels else "—"
            self._report(UNKNOWN_TARGET, header, header=header.label, headers=listed)
        return column

    def _report(self, code: str, at: Header, /, **values: Any) -> None:
        self.problems.append(diagnostic(code, at.span, **values))

    def _title(self, column: TargetColumn) -> str:
        return self.renumbering.titles.get(column.criterion, column.criterion)

    def _by_label(self, label: str) -> TargetColumn | None:
        return self._columns.get(self._index.find(label) or "")

    @cached_property
    def _further_lines(self) -> list[tuple[NameIndex, TargetColumn]]:
        """The targets whose column may bear a label of release 0.9.0, each with an index that finds that label.

        A criterion may have a target for its indicator and another for a further line, such as a bonus. That release
        wrote no column for the indicator's, so `Target 1.2` meant the line's. Today it means the indicator's.
        """
        # A target that has a column under today's label needs no old one.
        labels_in_use = {self._index.find(header.label) for header in self.headers}
        without_header = {
            (column.setting, column.lines): column
            for label, column in self._columns.items()
            if label not in labels_in_use
        }
        # List the columns as that release did, and keep those whose label has changed since.
        lines = []
        for former in target_columns(self.values.get("contents"), has_indicators=False):
            column = without_header.get((former.setting, former.lines))
            if column is not None and column.header != former.header:
                lines.append((NameIndex({former.header.vi: former.header}), column))
        return lines

    def _further_line_of(self, header: Header) -> TargetColumn | None:
        """Return the target of a further line, such as a bonus, if release 0.9.0 wrote *header* for it; else None.

        Where a criterion has an indicator and such a line, `Target 1.2` meant the line's target in that release.
        Today the same label means the indicator's, so we must find out which of the two this column holds.
        """
        line = next(
            (column for old_label, column in self._further_lines if old_label.find(header.label)),
            None,
        )
        indicator = self._by_label(header.label)
        if line is None or indicator is None:  # the label has at most one meaning
            return line
        # If the header's words name just one of the two, it is that one.
        names_line = self._is_named(header, line)
        if names_line != self._is_named(header, indicator):
            return line if names_line else None
        # The words do not decide. The column is the line's if units state the indicator's target in another cell.
        unit_targets = (unit.get("targets") for unit in self.values.get("units", ()))
        stated = {name for targets in unit_targets if isinstance(targets, dict) for name in targets}
        return line if stated & {indicator.criterion, f"{indicator.criterion}/1"} else None

    def _former_target(self, header: Header) -> _FormerTarget:
        """Find the criterion that had the header's number when the workbook was written, if it has lost that number.

        Return its target under today's number, and whether the header's words name it. If they do, the header was
        probably written for it, and its number is out of date.
        """
        with_this_number = (
            (row, number)
            for row, number in self.renumbering.rows
            if row.key.get("id") == header.number
        )
        row, new_number = next(with_this_number, (None, None))
        if row is None or new_number == header.number:
            return _FormerTarget(column=None, is_named=False)  # nothing has left this number
        column = None
        if new_number is not None:
            # It was renumbered, and not deleted, so look for `Target 1.3` in place of `Target 1.2`.
            column = self._by_label(header.label.replace(f" {header.number}", f" {new_number}", 1))
        # The words may fit the titles that it had then, which Review shows, or those that it has now.
        names_row = bool(header.bare_titles & _bare_titles(_shown_titles(row)))
        return _FormerTarget(column, is_named=names_row or self._is_named(header, column))

    @cached_property
    def _taken(self) -> list[TargetColumn]:
        """The targets that already get their column from a header with an outdated number.

        This settles headers whose words fit two criteria of the same title. Say that a row was inserted, so that 1.1
        “Roads” became 1.2, 1.2 “Forest” became 1.3, and 1.3 “Forest” became 1.4. `Target 1.2: Forest` is clearly
        outdated, and takes 1.3. `Target 1.3: Forest` looks right, but 1.3 is taken, so it must be outdated too.
        """
        taken: list[TargetColumn] = []
        # In records of earlier releases, a header whose words fitted its number always kept that number.
        if undone("answers-keep-their-heading"):
            return taken
        ambiguous = {}  # the former target of each header that names both, by the present label
        for header in self.filled:
            former = self._former_target(header)
            present = self._by_label(header.label)
            if former.column is None or not former.is_named:
                continue  # nothing suggests that this header belongs to a target that has moved
            if present is not None and self._is_named(header, present):
                ambiguous[present.header] = former.column
            else:
                taken.append(former.column)
        for column in taken:  # it grows as each column pushes the next one on
            if column.header in ambiguous:
                taken.append(ambiguous.pop(column.header))  # noqa: PERF401
        return taken

    def _follow_renumbering(
        self, header: Header, present: TargetColumn | None
    ) -> TargetColumn | None:
        """Return the target that *header* was written for, even if that has another number now; None if it is gone.

        *present* is the target that has the header's number today. It is the result, unless the header's words name
        the criterion that had the number before.
        """
        former = self._former_target(header)
        names_present = self._is_named(header, present)
        # Words that name both mean the former one only if the present one gets its column from another header.
        is_outdated = former.is_named and (not names_present or present in self._taken)
        if is_outdated:
            if former.column is not None and present is not None:
                # Somebody may have moved the units' targets between the columns by hand, which the file cannot show.
                # So tell which criterion they were taken for.
                self._report(
                    FOLLOWS_WORDS,
                    header,
                    header=header.label,
                    criterion=former.column.criterion,
                    title=self._title(former.column),
                    other=present.criterion,
                    other_title=self._title(present),
                )
            return former.column
        # Words that name both targets, or neither, do not show whether the number is meant as it is now.
        if present is not None and former.is_named == names_present:
            self.problems.extend(
                refuse_if_moved(header.number, self.renumbering.moved, header.span)
            )
        return present

    def _refuse_other_words(self, header: Header, column: TargetColumn) -> bool:
        """Report an error, and return True, if the number of *header* leads to *column* but its words name another.

        With `Target 1.2: Forest`, where 1.2 is “Roads” and 1.3 is “Forest”, either could be meant.
        """
        if self._measure(column) is None:
            return False  # its question comes from a sector or a formula, so we cannot compare it
        titles = _bare_titles(self._titles(column))
        if any(f" {bare} " in f" {title} " for bare in header.bare_titles for title in titles):
            return False  # the words are this target's title, or a shortened form of it
        if header.bare_titles & _bare_titles(self._titles_on_review(column)):
            return False  # the words fit this target as the workbook was written
        for other in self._columns.values():
            if other.criterion != column.criterion and self._is_named(header, other):
                self._report(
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
        """Refuse targets whose measure's question has changed since their header was written.

        Targets under `Forest (ha), at least` are probably wrong once the measure asks for `Forest (km²)`.
        """
        measure = self._measure(column)
        has_ending = len(header.questions) > 1  # such as `, at least`, which `sheet` writes
        if measure is None or not has_ending:
            return  # there is no question to compare, or the header has a person's own words
        titles = {name_key(bare_title(title)) for title in _spellings(measure.get("title"))}
        if titles & set(map(name_key, header.questions)):
            return  # the header has today's question
        # A rule may compare with something that it computes from the measure, and the header says so.
        if not column.is_indicator and any(title in name_key(header.words) for title in titles):
            return
        question = question_name(measure) or title_of(measure)
        # An unedited rule on Review still quotes the question as the workbook was written.
        unedited = [row for row in self._review_rows(column) if row.edit(READING) is None]
        if any(question in _quoted_questions(row) for row in unedited):
            return  # the question is as it was, so somebody has reworded the header
        self._report(
            OTHER_QUESTION,
            header,
            header=header.words,
            criterion=column.criterion,
            question=question,
        )

    def _review_rows(self, column: TargetColumn) -> list[ReviewRow]:
        return [row for row, number in self.renumbering.rows if number == column.criterion]

    def _titles_on_review(self, column: TargetColumn) -> list[str]:
        return [title for row in self._review_rows(column) for title in _shown_titles(row)]

    def _measure(self, column: TargetColumn) -> Mapping[str, Any] | None:
        """Return the reported figure that a target is for, if it has a row in the workbook."""
        measure = (self.values.get("measures") or {}).get(column.figure)
        if isinstance(measure, Mapping) and measure.get("title") and "from" not in measure:
            return measure
        return None

    def _titles(self, column: TargetColumn) -> list[str]:
        """Return the titles of a target's criterion and of its measure, in all languages."""
        measure = self._measure(column) or {}
        return [*_spellings(column.title), *_spellings(measure.get("title"))]

    def _is_named(self, header: Header, column: TargetColumn | None) -> bool:
        return column is not None and bool(header.bare_titles & _bare_titles(self._titles(column)))


def _spellings(title: object) -> list[str]:
    """Return a title in each of its languages."""
    texts = title.values() if isinstance(title, Mapping) else [title]
    return [text for text in texts if isinstance(text, str)]


def _bare_titles(titles: Iterable[str]) -> set[str]:
    """Return titles as they are compared, without the unit of measure in their last brackets."""
    bare_titles = set()
    for title in map(bare_title, titles):
        bare_titles.add(name_key(title.removesuffix(f"({last_brackets(title)})")))
    return bare_titles - {""}


def _quoted_questions(row: ReviewRow) -> list[str]:
    """Return what a row's rule has in quotes: `Forest (ha)` in `Ask “Forest (ha)”, more is better: …`."""
    reading = row.cells.get(READING)
    return [] if reading is None else re.findall("“([^“”]*)”", reading.text)


def _shown_titles(row: ReviewRow) -> Iterator[str]:
    """Yield the title and the questions that a row of Review shows."""
    if TITLE in row.cells:
        yield row.cells[TITLE].text
    yield from _quoted_questions(row)
