"""The worksheet Review: each criterion in the office's words, beside its reading and examples."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from textwrap import wrap
from typing import Any

from attrs import evolve, frozen
from xlsxwriter.format import Format

from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiled.titles import printed_number, upper_first
from covenant_rules.office.covenant_xlsx import review as layout
from covenant_rules.office.covenant_xlsx import shared_rules
from covenant_rules.office.rule_review.alone import scorer_of
from covenant_rules.office.rule_review.examples import example_texts
from covenant_rules.office.rule_review.states import State, verdict_on
from covenant_rules.office.rule_text.reading import reading_of
from covenant_rules.office.rule_text.shared_rule import (
    SharedRule,
    TargetReading,
    find_shared_rules,
    target_reading,
)
from covenant_rules.office.rule_text.target_sentence import has_blanks
from covenant_rules.office.rule_text.typed import scored_criteria
from covenant_rules.office.xlsx.writer import FONT, FORMATS, MAX_HEIGHT, Book, page, text
from covenant_rules.text.language import Language, number_text, say
from covenant_rules.wording.methods import Method
from covenant_rules.wording.slot_rules import slot_rule_texts

_WIDTHS = {
    layout.NUMBER: 6,
    layout.POINTS: 6,
    layout.READING: 41,
    layout.EXAMPLES: 24,
    layout.STATE: 27,
    layout.CORRECTION: 28,
}
_WORDS_WIDTH = 50  # of the title and the wording together
_MIN_WORDS_WIDTH = 16
# A row cannot be higher than `MAX_HEIGHT`, so long words get a smaller font.
_FONT_SIZES = (11, 9, 8, 7, 6)
_HEAD_ROW = 2
_TAB_COLOUR = "#F4B183"
_OPEN_COLOUR = "#FCE4D6"


@frozen
class ShownRow:
    """The cells of one criterion or shared rule by column, and the list in the cell of its state."""

    cells: Mapping[str, str]
    is_open: bool
    choices: Sequence[str]


def take_review_rows(
    body: dict[str, Any], covenant: Covenant, language: Language
) -> list[ShownRow]:
    """Return the rows for a covenant's values, and take each key `review` out: the rows store those."""
    criteria = list(scored_criteria(body["contents"]))
    rows = list(_rows(covenant, criteria, body.get("measures") or {}, language))
    for values in criteria:
        values.pop(layout.REVIEW, None)
    return rows


def _rows(
    covenant: Covenant,
    criteria: Sequence[Mapping[str, Any]],
    measures: Mapping[str, Any],
    language: Language,
) -> Iterator[ShownRow]:
    """Yield the row of each criterion, then those of shared rules, which so move no cell as they come and go."""
    readings = [target_reading(values, measures, _proposal(values)) for values in criteria]
    above = [_titles_above(criterion, covenant) for criterion in covenant.criteria]
    rules = find_shared_rules(criteria, readings, [tuple(titles) for titles in above], language)
    rule_at = {position: rule for rule in rules for position in rule.members}
    rows = [
        _row(criterion, values, covenant, measures, language)
        for criterion, values in zip(covenant.criteria, criteria, strict=True)
    ]
    shared: dict[str, ShownRow] = {}
    for position, reading in enumerate(readings):
        row = rows[position]
        more = {layout.PERCENTS: "kept", layout.UNSEEN: "unconfirmed"}
        if reading is not None:
            row = evolve(row, choices=[*_directions(reading, language), *row.choices])
            more[shared_rules.FOLLOWS] = ""
            if rule := rule_at.get(position):
                name = f"shared rule {rule.members[0]}"
                if name not in shared:
                    shared[name] = _shared_row(name, rule, rows, language)
                row = _as_member(row, reading, rule, language)
                more[shared_rules.FOLLOWS] = name
        key = layout.row_key(criteria[position], row.cells, above[position], **more)
        yield evolve(row, cells={**row.cells, layout.ROW_KEY: key})
    yield from shared.values()


def _proposal(values: Mapping[str, Any]) -> str:
    return str((values.get(layout.REVIEW) or {}).get("proposed") or "")


def _directions(reading: TargetReading, language: Language) -> list[str]:
    traits: list[Sequence[str]] = []
    if not reading.question.endswith("(%)”"):
        traits += shared_rules.TRAITS_OF_AMOUNTS
    if reading.question.endswith(("(%)”", "?)”")):
        traits += shared_rules.TRAITS_OF_RATES
    return [shared_rules.traits_label(one, language) for one in traits]


def _shared_row(
    name: str, rule: SharedRule, rows: Sequence[ShownRow], language: Language
) -> ShownRow:
    members = [rows[position].cells for position in rule.members]
    numbers = "; ".join(cells[layout.NUMBER] or cells[layout.TITLE] for cells in members)
    is_waiting = any(cells[layout.CORRECTION] for cells in members)
    state = "exception" if rule.is_exception else "applied"
    if is_waiting:
        state = "proposed" if rule.text else "unstated"
    cells = {
        layout.TITLE: say("rule_review.shared_title", language, numbers),
        layout.WORDING: rule.paragraph,
        layout.READING: say("rule_review.shared_model", language),
        layout.STATE: say(f"rule_review.shared_{state}", language),
        layout.CORRECTION: rule.text and f"{upper_first(rule.text)}.",
    }
    cells = {column: text(words) for column, words in cells.items()}
    cells[layout.ROW_KEY] = shared_rules.shared_key(name, cells, is_exception=rule.is_exception)
    return ShownRow(cells, is_waiting, _state_labels(shared_rules.SHARED_CHOICES, language))


def _as_member(
    row: ShownRow, reading: TargetReading, rule: SharedRule, language: Language
) -> ShownRow:
    """Return *row* with a reference in place of what the row of its *rule* says."""
    cells = dict(row.cells)
    if cells[layout.CORRECTION]:
        proposal = evolve(reading, rule=say("reading.target_shared", reading.language))
        cells[layout.CORRECTION] = text(proposal.text)
    elif rule.is_exception:  # typing the reference must be an edit, since it ends the exception
        cells[layout.CORRECTION] = f"{upper_first(rule.text)}."
    else:
        cells[layout.CORRECTION] = upper_first(say("reading.target_shared", language))
    if rule.paragraph and cells[layout.WORDING] == text(rule.paragraph):
        cells[layout.WORDING] = say("rule_review.shared_words", language)
    return evolve(row, cells=cells)


def _state_labels(choices: Sequence[str], language: Language) -> list[str]:
    return [say(f"rule_review.state_{choice}", language) for choice in choices]


def _row(
    criterion: Criterion,
    values: Mapping[str, Any],
    covenant: Covenant,
    measures: Mapping[str, Any],
    language: Language,
) -> ShownRow:
    verdict = verdict_on(criterion, values, covenant)
    scorer = scorer_of(criterion, covenant)
    proposed = _proposal(values)
    state = [say(f"rule_review.state_{verdict.state}", language)]
    if verdict.difference is not None:
        state.append(say("rule_review.differs", language, verdict.difference))
    if verdict.doubt is not None:
        state.append(verdict.doubt.in_(language))
    is_usable = bool(proposed) and not has_blanks(proposed)
    if is_usable:
        state.append(say("rule_review.proposal", language))
    cells = {
        layout.NUMBER: printed_number(criterion.id),
        layout.TITLE: criterion.title.vi,
        layout.POINTS: number_text(criterion.points, language),
        layout.WORDING: criterion.wording or "",
        layout.READING: reading_of(values, measures, language)
        or "\n".join(_as_on_forms(criterion, covenant, language)),
        layout.EXAMPLES: "" if scorer is None else "\n".join(example_texts(scorer, language)),
        layout.STATE: "\n".join(map(upper_first, state)),
        layout.CORRECTION: proposed,  # it counts only once it is edited or chosen
    }
    cells = {column: text(words) for column, words in cells.items()}
    is_open = verdict.state is State.OPEN or verdict.difference is not None
    choices = [choice for choice in layout.CHOICES if is_usable or choice != "proposed"]
    return ShownRow(cells, is_open, _state_labels(choices, language))


def _titles_above(criterion: Criterion, covenant: Covenant) -> dict[str, str]:
    """Return the titles of a criterion's content and headings, by their ids."""
    titles = {}
    for content in covenant.contents:
        if any(other is criterion for other in content.criteria):
            titles[str(content.id)] = content.title.vi
    return titles | {heading.id: heading.title.vi for heading in criterion.headings}


def _as_on_forms(criterion: Criterion, covenant: Covenant, language: Language) -> Iterator[str]:
    """Yield a rule that has no fixed sentences in the words of forms, which cannot be typed back."""
    slot_rule = slot_rule_texts(criterion, language)
    yield say("rule_review.slot_not_typed" if slot_rule else "rule_review.not_typed", language)
    if criterion.slot is not None:
        yield say("rule_review.registered", language)
        yield from slot_rule
    method = Method(criterion, covenant, language)
    yield from method.texts()
    yield from method.limits()
    asked = dict.fromkeys(name for line in criterion.lines for name in line.measures)
    titles = [
        covenant.measures[name].title.in_(language) for name in asked if name in covenant.measures
    ]
    if titles:
        yield say("rule_review.asked", language, "; ".join(titles))


def write_review(book: Book, rows: Sequence[ShownRow], language: Language) -> None:
    """Add the worksheet to *book*."""
    name = say("rule_review.worksheet", language)
    worksheet = book.sheet(name)
    widths = _widths(rows)
    styles = _Styles(book, {})
    for column, key in enumerate(layout.REVIEW_COLUMNS):
        worksheet.set_column(column, column, widths.get(key), None, {"hidden": key not in widths})
        worksheet.write_string(0, column, key, book.style("plain"))
        head = layout.column_head(key).in_(language)
        worksheet.write_string(_HEAD_ROW, column, head, styles.of("head", _FONT_SIZES[0]))
    worksheet.set_row(0, None, None, {"hidden": True})
    book.merged(worksheet, 1, list(widths.values()), _hint(rows, language), "hint")
    worksheet.set_row(_HEAD_ROW, 2 * _line_height(_FONT_SIZES[0]) + 4)
    for number, row in enumerate(rows, _HEAD_ROW + 1):
        size, height = _size_and_height(row, widths)
        worksheet.set_row(number, height)
        for column, key in enumerate(layout.REVIEW_COLUMNS):
            style = styles.of_cell(key, size, is_open=row.is_open)
            worksheet.write_string(number, column, row.cells.get(key, ""), style)
        column = layout.REVIEW_COLUMNS.index(layout.STATE)
        worksheet.data_validation(
            number,
            column,
            number,
            column,
            {"validate": "list", "source": list(row.choices), "show_error": False},
        )
    column = layout.REVIEW_COLUMNS.index(layout.CORRECTION)
    prompt = {"validate": "any", "input_message": say("rule_review.prompt", language)}
    worksheet.data_validation(_HEAD_ROW + 1, column, _HEAD_ROW + len(rows), column, prompt)
    worksheet.set_tab_color(_TAB_COLOUR)
    page(worksheet, footer=name, head_row=_HEAD_ROW)


def _hint(rows: Sequence[ShownRow], language: Language) -> str:
    hint = say("rule_review.hint", language)
    for number, row in enumerate(rows, _HEAD_ROW + 2):
        if layout.NUMBER not in row.cells:
            return f"{say('rule_review.shared_hint', language, str(number))} {hint}"
    return hint


def _widths(rows: Sequence[ShownRow]) -> dict[str, int]:
    """Return the visible columns' widths. Some tables say everything in their titles, others beside them."""
    titles, wordings = (
        sum(len(row.cells[key]) for row in rows) for key in (layout.TITLE, layout.WORDING)
    )
    title = _WORDS_WIDTH * titles // (titles + wordings + 1)
    title = min(max(title, _MIN_WORDS_WIDTH), _WORDS_WIDTH - _MIN_WORDS_WIDTH)
    return {**_WIDTHS, layout.TITLE: title, layout.WORDING: _WORDS_WIDTH - title}


def _size_and_height(row: ShownRow, widths: Mapping[str, int]) -> tuple[int, int]:
    """Return the largest font in which all of a row is seen, and the height that the row then needs."""
    for size in _FONT_SIZES:
        # A column counts digits of the workbook's font, and letters are narrower than those.
        line_counts = (
            sum(
                len(wrap(line, width * 13 // size)) or 1
                for line in row.cells.get(key, "").split("\n")
            )
            for key, width in widths.items()
        )
        height = max(line_counts) * _line_height(size) + 4
        if height <= MAX_HEIGHT:
            break
    return size, min(height, MAX_HEIGHT)


def _line_height(size: int) -> int:
    return size * 12 // 10


@frozen
class _Styles:
    """The formats of the worksheet, which come in several sizes."""

    book: Book
    made: dict[tuple[str, int, str], Format]

    def of(self, name: str, size: int, colour: str = "") -> Format:
        if (name, size, colour) not in self.made:
            fill = {"bg_color": colour} if colour else {}
            keys = {**FONT, **FORMATS[name], "font_size": size, "num_format": "@", **fill}
            self.made[name, size, colour] = self.book.workbook.add_format(keys)
        return self.made[name, size, colour]

    def of_cell(self, column: str, size: int, *, is_open: bool) -> Format:
        if column == layout.ROW_KEY:
            return self.book.style("plain")
        if column == layout.CORRECTION:
            return self.of("fill_text", size)
        if column in (layout.NUMBER, layout.POINTS):
            return self.of("center", size)
        return self.of("text", size, _OPEN_COLOUR if is_open and column == layout.STATE else "")
