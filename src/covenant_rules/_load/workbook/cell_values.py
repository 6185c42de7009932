"""The value of one cell of `covenant.xlsx`, as the YAML files would hold it: text, lists and mappings."""

from __future__ import annotations

from contextlib import suppress
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import NumberError, SpecError, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula.quantity import parse_date, unambiguous_text
from covenant_rules._engine.formula.units_of_measure import multiplier_of
from covenant_rules._load.tabular.grid import Box, CellNumber
from covenant_rules._load.tabular.values import canonical_number
from covenant_rules._load.workbook.cell_syntax import (
    BY_UNIT,
    UNKNOWN_WORD,
    cell_value,
    facts_from_lines,
    unit_lines,
)
from covenant_rules._load.workbook.cell_words import CLOSED, OWN_WORDS, choice_words, words_to_ids
from covenant_rules._load.workbook.worksheets import AWARDS, DAYS, STRUCTURED

# The keys under which a rule is named: a criterion's `rule`, or the kind of a line.
RULE_KEYS = ("rule", *map(str, Effect))


def read_cell(box: Box, key: str, *, is_about_awards: bool = False) -> Any:
    """Return what a cell says, with ids for its words: `đồng hạng` under `ranking.ties` is `shared`.

    Raises:
        SpecError: lines or YAML in it have a mistake, or it holds a word that is not among its choices.
    """
    # First bring the text into the form of the YAML. A general setting `awards.X` is read like the column `X`.
    key = key.removeprefix(f"{AWARDS}.")
    text = _yaml_text(box, key)
    if key == "quota.percent":  # `20%` is 20
        text = text.rstrip("% ")
    if key not in OWN_WORDS:  # an id, a title or a note stays as it was typed
        text = canonical_number(text)

    # Some cells hold a list or a mapping, not a single value.
    is_structured = key in STRUCTURED or key.startswith("facts.")
    section = key.removeprefix("facts.")
    # Facts such as violations have lines like `Hòa Lợi: late report`, and a unit may have several.
    # One mapping could not hold those, so each line is read by itself.
    if is_structured and section in BY_UNIT and (lines := unit_lines(text, box.span)):
        lines = [words_to_ids(line, key, awards=is_about_awards) for line in lines]
        return [entry for line in lines for entry in facts_from_lines(section, line)]

    parsed = cell_value(text, box.span, key) if is_structured else text
    value = words_to_ids(parsed, key, awards=is_about_awards)
    if key in CLOSED and value not in choice_words(key):  # it takes only its listed words
        allowed = Text.joined(", ", choice_words(key).values())
        raise SpecError(diagnostic(UNKNOWN_WORD, box.span, word=text, words=allowed))
    return facts_from_lines(section, value) if is_structured else value


def _yaml_text(box: Box, key: str) -> str:
    """Return the text of a cell, with a number, a truth value, a rule or a date as the YAML writes it."""
    value, text = box.value, box.text
    if isinstance(value, CellNumber):
        if multiplier_of(value.unit) > 1:
            # `1.5 tỷ` (billion) is not 1.5, whether it was typed or formatted so. The text therefore keeps its unit.
            return str(evolve(value, shown=unambiguous_text(Fraction(value.shown)), places=None))
        if value.percent:
            return f"{value.shown}%"
        if key != "id":  # the id `1.10` is not the number 1.1
            return unambiguous_text(Fraction(value.shown))
    if isinstance(value, bool):
        return str(value).lower()
    if key in RULE_KEYS:  # a choice from the list ends with the rule's id, such as `core.declining`
        return text.split()[-1]
    if key in DAYS:  # `31/12/2026` becomes `2026-12-31`
        with suppress(NumberError):  # the loader names the cell
            return parse_date(text).isoformat()
    return text
