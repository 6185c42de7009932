"""The worksheets of `covenant.xlsx` while they are written: their columns, cells and lists to choose from.

A column has a *key*, such as `points` or `quota.ties`, which stands in a hidden first row. The column `MORE` gets all
of a row that no other column takes.
On the worksheet General, each row is one setting: its key stands in the column `KEY`, beside its `VALUE`.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date
from textwrap import shorten
from typing import Any

lazy from xlsxwriter.worksheet import Worksheet

from covenant_rules._common.diagnostics import ReportError, diagnostic
from covenant_rules._common.language import Language, say, word, words
from covenant_rules._compiler.policy.structuring import CONDITION_KINDS
from covenant_rules._compiler.ready_targets import describe_indicator
from covenant_rules._engine.rules.ready import all_settings, day_text, indicator_of
from covenant_rules._engine.rules.standing import is_expiring_or_superseded, last_day_in_force
from covenant_rules._load.tabular.values import may_be_thousands
from covenant_rules._load.workbook import reader as layout
from covenant_rules._load.workbook import slots
from covenant_rules._load.workbook.cell_syntax import (
    CORRECTS,
    cell_text,
    choice_words,
    correction_in_words,
    flatten_award_settings,
    ids_to_words,
)
from covenant_rules._load.workbook.links import COLUMNS as LINK_COLUMNS
from covenant_rules._load.workbook.membership import MEMBER_OF
from covenant_rules._load.workbook.period_rows import FOR_PERIODS, VETOED
from covenant_rules._load.workbook.reader import (
    AWARDS,
    DAYS,
    KEY,
    KIND,
    MERGED,
    MORE,
    RESULT,
    RESULTS,
    SORT,
    STRUCTURED,
    VALUE,
)
from covenant_rules._load.workbook.review import REVIEW
from covenant_rules._office.xlsx.writer import DIGITS, LONGEST_TEXT, Book, fit_row, set_up_page
lazy from covenant_rules._engine.formula.reading import Parameter
lazy from covenant_rules._engine.rules.registry import Registry

# Two columns that are not read back: the measures that a line is scored by, and what people note.
REMARK, NOTE = "remark", "note"
DAY_FORMAT = "dd/mm/yyyy"
WIDTHS = {
    "title.vi": 46, "title.en": 30, "rule": 30, "with.table": 22, "with.levels": 22, "with": 20, "from": 24, "id": 14,
    MORE: 24, KIND: 18, "meaning": 56, VALUE: 46, KEY: 22, "points": 9, REMARK: 30, NOTE: 44, MERGED: 30, "because": 30,
    SORT: 16, "when": 34, "otherwise": 16, "quota.of": 20, "quota.order": 14, "quota.ties": 18, "quota.unused": 16,
    "quota.rounding": 18, RESULT: 30, "link.kind": 22, "link.from": 14, "link.path": 28, "link.name": 26,
    "link.take": 16, "link.of": 28, "not_applicable": 22, "post": 18, "wording": 50, "documents": 40,
    MEMBER_OF: 22, FOR_PERIODS: 16, VETOED: 16,
    **dict.fromkeys((*slots.RULE_COLUMNS, slots.BETTER, slots.NUMBER), 22), slots.BODY: 34, slots.INDICATOR: 90,
}  # fmt: skip
USUAL_WIDTH = 11
TARGET_KEY = "target_"  # before the number of a column of targets
TARGET_WIDTH = 22
KEY_ROW, HEAD_ROW, FIRST_ROW = 0, 1, 2
MAX_CHOICE = 255  # Excel cuts a longer entry of a list, which would lose its id
SPARE_ROWS = 300  # below the last, in which there is still a list to choose from
_SETTING_VALUE_COLUMN = 1  # on General
# On the worksheet of rules, where they are the columns D, E, F and G.
_KIND_COLUMN, _CONDITION_COLUMN, _MEANING_COLUMN, _INDICATOR_COLUMN = 3, 4, 5, 6
# A number that reads back as the same text: "2.5", but not "2.50" or "02".
_NUMBER = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]*[1-9])?")
_STYLES = (
    ("band", "band_number"), ("strong", "strong_number"), ("text", "number"), ("aside", "number"),
)  # fmt: skip
"""The styles of words and of numbers, by the depth of a row."""
_ALWAYS_TEXT = (
    "id",
    "edition",
    "covenant",
    "title.vi",
    "title.en",
    "wording",
    "documents",
    slots.CRITERION,
    *LINK_COLUMNS,
)

Values = dict[str, Any]


def expand_title(values: Values) -> None:
    """Turn a plain title into a mapping by language, in place: `"Thu"` becomes `{"vi": "Thu"}`."""
    if isinstance(values.get("title"), str):
        values["title"] = {"vi": values["title"]}


class CovenantBook(Book):
    """The workbook while it is written.

    `ready` has the ready criteria by their names in a cell, `use: ID`, and `indicators` those that are indicators.
    """

    def __init__(
        self, title: str, registry: Registry, language: Language, *, has_periods: bool
    ) -> None:
        super().__init__(title)
        self.has_periods = has_periods
        self.registry = registry
        self.language = language
        # The drop-down lists keep this order, so that outdated criteria come last.
        current_first = sorted(
            registry.ready_criteria, key=lambda ready: is_expiring_or_superseded(ready, registry)
        )
        self.ready = {f"{layout.READY} {ready.id}": ready for ready in current_first}
        self.indicators = [name for name, ready in self.ready.items() if indicator_of(ready)]

    def meaning(self, key: str) -> str:
        """Return the words that explain a setting on General, or just its *key* if the catalogue has none.

        Without words of its own, `ranking.ties` gets the first of these that describes a YAML key:
        `ranking_ties`, `any_ties`, `ties` and `any_ranking`.
        """
        if f"settings.{key}" in words("worksheets"):
            return say(f"worksheets.settings.{key}", self.language)
        # The catalogue calls the covenant's top level `sheet`, and the facts of the awards `year`.
        path = ["sheet", *key.replace(".facts.", ".year.").split(".")]
        parent, last = path[-2:]
        descriptions = {**words("caps"), **words("keys")}
        for name in (f"{parent}_{last}", f"any_{last}", last, f"any_{parent}"):
            if name in descriptions:
                return descriptions[name].in_(self.language)
        return key

    def write_table(
        self,
        name: str,
        keys: Sequence[str],
        rows: Sequence[tuple[int, Values]],
        target_heads: Mapping[str, str] | None = None,
    ) -> None:
        """Write the worksheet *name*, with a column for each of *keys*. Each of *rows* comes after its depth.

        *target_heads* has the head of each column of targets. What is written is taken out of the rows.
        """
        title = say(f"worksheets.{name}", self.language)
        sheet = self.add_sheet(title)
        target_heads = target_heads or {}
        widths = [
            TARGET_WIDTH if key in target_heads else WIDTHS.get(key, USUAL_WIDTH) for key in keys
        ]
        heads = [
            target_heads.get(key) or layout.column_heading(name, key).in_(self.language)
            for key in keys
        ]
        # Each column has a hidden key, by which it is read back, a head for people, and perhaps a list to choose from.
        for column, (key, head, width) in enumerate(zip(keys, heads, widths, strict=True)):
            style = self.style("plain", _number_format(key))
            sheet.set_column(column, column, width, style, {"hidden": key == REVIEW})
            # Remarks and notes are not read back, and a column of targets is known by its head.
            hidden_key = "" if key in (REMARK, NOTE, *target_heads) else key
            sheet.write_string(KEY_ROW, column, hidden_key, self.style("plain"))
            sheet.write_string(HEAD_ROW, column, head, self.style("head"))
            if drop_down := self._drop_down(key):
                sheet.data_validation(FIRST_ROW, column, len(rows) + SPARE_ROWS, column, drop_down)
        sheet.set_row(KEY_ROW, None, None, {"hidden": True})
        fit_row(sheet, HEAD_ROW, heads, widths)
        for row, (depth, values) in enumerate(rows, FIRST_ROW):
            texts = self._write_row(sheet, row, keys, values, depth, is_award=name == AWARDS)
            fit_row(sheet, row, texts, widths)
        set_up_page(sheet, footer=title, head_row=HEAD_ROW)
        if target_heads:  # the name of a unit stays in view beside its last target
            sheet.freeze_panes(FIRST_ROW, 1)

    def _write_row(
        self,
        sheet: Worksheet,
        row: int,
        keys: Sequence[str],
        values: Values,
        depth: int,
        *,
        is_award: bool,
    ) -> list[str]:
        """Write the *values* of one row under the columns *keys*, and return the texts that its cells show."""
        expand_title(values)
        setting = str(values.get(KEY, ""))  # only on General, such as `awards.compare`
        is_about_awards = is_award or setting.partition(".")[0] == AWARDS
        # Each column takes its value out of *values*. What is left goes into the column `MORE`, so that nothing is
        # lost.
        by_column = {key: _pop_value(values, key) for key in keys if key != MORE}
        if MORE in keys:
            by_column[MORE] = flatten_award_settings(values) or None
        texts = []
        for column, key in enumerate(keys):
            value_key = setting if key == VALUE else key  # a value is written as its setting needs
            text = self._cell_text(value_key, by_column[key], awards=is_about_awards)
            self._write_cell(sheet, row, column, value_key, text, depth)
            texts.append("" if key == REVIEW else text)  # a hidden cell needs no room
        # On General the choices differ from row to row, so the list belongs to the cell and not to the column.
        if setting and (drop_down := self._drop_down(setting)):
            sheet.data_validation(row, _SETTING_VALUE_COLUMN, row, _SETTING_VALUE_COLUMN, drop_down)
        return texts

    def _write_cell(
        self, sheet: Worksheet, row: int, column: int, key: str, text: str, depth: int
    ) -> None:
        """Write one cell: a day or a number as such, else text."""
        text_style, number_style = _STYLES[depth]
        # A note that `import` begins with the word for an open point is coloured like a cell to fill in.
        if key == NOTE and text.startswith((word("drafting.open").vi, word("drafting.open").en)):
            text_style = "fill_text"
        is_target = key.startswith((slots.NUMBER, TARGET_KEY))
        if key in DAYS and text:
            day = date.fromisoformat(text)
            sheet.write_datetime(row, column, day, self.style(text_style, DAY_FORMAT))
        elif is_target and may_be_thousands(text):
            # As a number, a count of `1.225` would become a decimal.
            sheet.write_string(row, column, text, self.style(text_style))
        elif _NUMBER.fullmatch(text) and len(text) < DIGITS and key not in _ALWAYS_TEXT:
            # It reads back unchanged: Excel holds all its digits, and it is no id such as "1.1".
            sheet.write_number(row, column, float(text), self.style(number_style))
        else:
            sheet.write_string(row, column, text, self.style(text_style, _number_format(key)))

    def _cell_text(self, key: str, value: Any, *, awards: bool) -> str:
        """Return the *value* of *key* in the workbook's words; with *awards*, in those for `awards.yaml`.

        Raises:
            ReportError: no cell holds as much.
        """
        if value is None:
            return ""
        # An empty list needs a word of its own, since an empty cell means that nothing was said.
        if value == []:
            return say("worksheets.nothing", self.language)
        key = key.removeprefix(f"{AWARDS}.")
        # Which stage corrects which is said in words, where there are words for it.
        if key == CORRECTS and (correction := correction_in_words(value)):
            return correction.in_(self.language)
        # Ids become what people choose from the lists: the titles of indicators and rules, and the words for choices.
        if key == slots.INDICATOR:
            worded = self._indicator_label(value)
        elif key == "rule":
            worded = self._rule_label(value)
        else:
            worded = ids_to_words(value, key, self.language, awards=awards)
        # A list or a mapping becomes lines, such as `>= 90: 5` for a table of bands.
        is_plain_text = isinstance(worded, str) and key not in STRUCTURED
        text = worded if is_plain_text else cell_text(worded, key)
        if len(text) > LONGEST_TEXT:
            raise ReportError(diagnostic("E946", text=text[:40], limit=LONGEST_TEXT))
        return str(text)

    def _rule_label(self, name: str) -> str:
        """Return a rule or a ready criterion as it is chosen: its title, then its id, which alone is read."""
        definition = self.registry.rules.get(name) or self.ready.get(name)
        if definition is None:
            return name
        title = definition.title
        until = last_day_in_force(self.ready[name], self.registry) if name in self.ready else None
        if until is not None:
            title = word("commands.until").filled(title, day_text(until))
        return f"{title.in_(self.language)} — {name}"

    def _indicator_label(self, name: str) -> str:
        """Return a ready indicator as it is chosen, "TITLE: TARGET — use: ID", short enough for Excel's list."""
        label = self._rule_label(name)
        target = describe_indicator(self.ready[name], self.registry) if name in self.ready else None
        if target is None:
            return label
        ending = f" — {name}"
        title = label.removesuffix(ending)
        description = target.text.in_(self.language)
        if self.has_periods:
            description = say("targets.in_each_period", self.language, description)
        room = MAX_CHOICE - len(ending)
        # The title is left out where the description begins with it, or where both do not fit.
        if not description.startswith(title) and len(f"{title}: {description}") <= room:
            description = f"{title}: {description}"
        return shorten(description, room, placeholder="…") + ending

    def _drop_down(self, key: str) -> dict[str, Any] | None:
        """Return the validation that offers the values of *key* in a list, if it has any; others may be typed."""
        source = self._choices(key)
        return {"validate": "list", "source": source, "show_error": False} if source else None

    def _choices(self, key: str) -> list[str] | str:
        """Return what the drop-down list of the column or setting *key* offers; an empty list if it has none.

        A short list is given as its words. The long ones stand in columns of the worksheet of rules, and are given as a
        reference to those cells.
        """
        if key == "rule":
            return self._listed_in("A", len(self.registry.rules) + len(self.ready))
        if key == KIND:
            return self._listed_in("D", len(layout.KINDS))
        if key == slots.INDICATOR and self.indicators:
            return self._listed_in("G", len(self.indicators))
        if key == SORT:  # the section of `awards.yaml` that a row belongs to
            return [say(f"worksheets.sort_{section}", self.language) for section in RESULTS]
        if key == FOR_PERIODS:
            return [say("worksheets.each_period", self.language)]
        if key in STRUCTURED and key != CORRECTS:  # its cell holds lines, not one word
            return []
        choices = choice_words(key.removeprefix(f"{AWARDS}."))
        return [choice.in_(self.language) for choice in choices.values()]

    def _listed_in(self, column: str, count: int) -> str:
        """Return a reference to *count* cells of the worksheet of rules, under the head of *column*."""
        return f"='{say('worksheets.rules', self.language)}'!${column}$2:${column}${count + 1}"

    def write_rules(self) -> None:
        """Write the worksheet of rules: what each asks for, and beside them the other lists to choose from."""
        title = say("worksheets.rules", self.language)
        sheet = self.add_sheet(title)
        heads = ("rule", "from", "with", KIND, "condition", "meaning")
        widths = (60, 50, 50, 24, 24, 60)
        for column, (head, width) in enumerate(zip(heads, widths, strict=True)):
            sheet.set_column(column, column, width)
            sheet.write_string(
                0, column, say(f"worksheets.{head}", self.language), self.style("head")
            )
        for row, texts in enumerate(self._rule_rows(), 1):
            for column, text in enumerate(texts):
                sheet.write_string(row, column, text, self.style("text"))
            fit_row(sheet, row, texts, widths)
        self._write_lists(sheet)
        set_up_page(sheet, footer=title, head_row=0)

    def _rule_rows(self) -> list[tuple[str, str, str]]:
        """Return the label, evidence and settings of each rule. Ready criteria follow, their source in the middle."""
        rows = []
        for rule in self.registry.rules.values():
            evidence = self._parameter_lines(rule.evidence, "from")
            settings = self._parameter_lines(rule.settings, "with")
            rows.append((self._rule_label(rule.id), evidence, settings))
        for name, ready in self.ready.items():
            settings = "\n".join(
                str(ids_to_words(setting, "with", self.language)) for setting in all_settings(ready)
            )
            rows.append((self._rule_label(name), ready.source.text.in_(self.language), settings))
        return rows

    def _parameter_lines(self, parameters: Sequence[Parameter], key: str) -> str:
        """Return a line for each parameter that is written under *key*, with its name and what it takes."""
        return "\n".join(
            f"{ids_to_words(parameter.name, key, self.language)}: {self._accepted(parameter)}"
            for parameter in parameters
        )

    def _accepted(self, parameter: Parameter) -> str:
        """Return in words what a parameter of a rule takes: a table, one of some choices, or a kind of value."""
        if parameter.table is not None:
            kind = "levels" if parameter.name == "levels" else "table"
            return say(f"worksheets.with.{kind}", self.language)
        choices = ", ".join(ids_to_words([*parameter.choices], "with", self.language))
        return choices or parameter.quantity.name.in_(self.language)

    def _write_lists(self, sheet: Worksheet) -> None:
        """Write three lists beside the rules: the kinds of rows, the ready indicators, and the conditions of awards.

        The first two feed drop-down lists on other worksheets. The conditions are there to be looked up, with their
        meanings.
        """
        style = self.style("text")
        for row, (depth, kind) in enumerate(layout.KINDS, 1):
            label = layout.kind_text(depth, kind)
            sheet.write_string(row, _KIND_COLUMN, label.in_(self.language), style)
        # This column only feeds the list on the worksheet of targets.
        sheet.set_column(_INDICATOR_COLUMN, _INDICATOR_COLUMN, None, None, {"hidden": True})
        for row, name in enumerate(self.indicators, 1):
            sheet.write_string(row, _INDICATOR_COLUMN, self._indicator_label(name))
        for row, condition in enumerate(CONDITION_KINDS, 1):
            label = choice_words(AWARDS)[condition]
            meaning = word(f"keys.condition_{condition}")
            sheet.write_string(row, _CONDITION_COLUMN, label.in_(self.language), style)
            sheet.write_string(row, _MEANING_COLUMN, meaning.in_(self.language), style)


def _number_format(key: str) -> str:
    """Return the number format of a column. With "@", what is typed as an id or a band stays as it is typed."""
    if key in DAYS:
        return DAY_FORMAT
    if key in ("id", slots.CRITERION, *STRUCTURED, *LINK_COLUMNS):
        return "@"
    return ""


def _pop_value(values: Values, key: str) -> Any:
    """Remove and return the value of a column's *key*, or None. A mapping that this empties goes too.

    >>> values = {"id": "1", "limits": {"bonus": 5}}
    >>> _pop_value(values, "limits.bonus"), values
    (5, {'id': '1'})
    """
    outer_key, _, inner_key = key.partition(".")
    if not inner_key:
        return values.pop(key, None)
    outer = values.get(outer_key)
    if not isinstance(outer, dict):
        return None
    value = outer.pop(inner_key, None)
    if not outer:
        del values[outer_key]
    return value
