"""The words that cells of `covenant.xlsx` hold in place of ids, such as `đồng hạng` (shared rank) for `shared`.

Which words a cell may hold depends on its key.
A cell about awards also takes the words that all such cells share. A *value* is text, or lists and mappings of it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Language, Text, word, words
from covenant_rules._common.names import name_key
from covenant_rules._common.stages import FINAL, usual_stage
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.model.policy import Below
from covenant_rules._load.workbook.phrases import (
    band_from_words,
    band_in_words,
    share_from_words,
    tie_breaker_from_words,
)

CLOSED = (
    "rounding.mode", "rounding.at", "ranking.method", "ranking.ties", "combine", "when_missing", "unit", "merge",
    "ranked", "not_applicable", "quota.rounding", "quota.order", "quota.ties",
    "slot.below", "slot.counted", "slot.steps_of", "slot.better", "slot.merge", "themed",
)  # fmt: skip
"""The keys of which only the choices may stand in a cell."""
OWN_WORDS = (
    "id", "title.vi", "title.en", "title", "source", "note", "because", "authority", "wording", "documents",
)  # fmt: skip
"""The keys that hold people's own words, which are never taken for a choice."""
SHALLOW = ("with", "from")  # below their keys stand names that people gave
CORRECTS = "corrects"
_SHARE_KEYS = ("passes", "quorum/share", "non_leaders")
# Registered, as registered, self-registered, already registered, registered by the unit.
_REGISTERED = ("đăng ký", "theo đăng ký", "tự đăng ký", "đã đăng ký", "do đơn vị đăng ký")
# Keys that offer the choices of another key.
_SAME_CHOICES_AS = {
    "compare": "ranking.precision",
    "quota.rounding": "rounding.mode",
    "link.rounding": "rounding.mode",
    "ties": "quota.ties",
    "slot.each": "slot.target",
    "slot.per": "slot.target",
    "slot.most": "slot.target",
}


@cache
def choice_words(key: str) -> Mapping[str, Text]:
    """Return the words for the ids that may stand under *key*.

    >>> choice_words("ranking.ties")["shared"].vi
    'đồng hạng'
    """
    # Two kinds of choices have their words elsewhere in the catalogue: the units of measure, and what happens
    # after a withdrawal or a disqualification.
    if key in ("unit", "slot.unit"):
        units = (unit for unit in Unit if unit is not Unit.ANY)
        return FrozenDict({str(unit): word(f"ledger.unit_{unit}") for unit in units})
    if key in ("withdrawal", "disqualification"):
        return FrozenDict({str(choice): choice_words("awards")[choice] for choice in Below})
    # All others stand in its section `choices`, as `KEY.ID`.
    key = _SAME_CHOICES_AS.get(key, key)
    choices = {}
    for name in words("choices"):  # such as `ranking.ties.shared`
        choice_key, _, choice_id = name.rpartition(".")
        if choice_key == key:
            choices[choice_id] = word(f"choices.{key}.{choice_id}")
    return FrozenDict(choices)


def ids_to_words(value: Any, key: str, language: Language, *, awards: bool = False) -> Any:
    """Return *value* with words for its ids; *awards* says that the cell is about awards."""
    if key == CORRECTS:
        # Its choices are whole sentences about which stage corrects which, so none can replace the id of a stage.
        return value
    words_by_id = {choice: label.in_(language) for choice, label in _choices(key, awards=awards)}
    # Only Vietnamese has words for a band such as `>= 90`.
    has_bands = language == "vi" and (awards or key == "with.table")

    def in_words(text: str) -> str:
        return words_by_id.get(text) or (band_in_words(text) if has_bands else text)

    return rename_values(value, in_words, key)


def correction_in_words(corrects: object) -> Text | None:
    """Return the choice that says all of *corrects*, which is so where one usual stage corrects the final one."""
    for stage, sentence in choice_words(CORRECTS).items():
        if corrects == {stage: FINAL}:
            return sentence
    return None


def words_to_ids(value: Any, key: str, *, awards: bool = False) -> Any:
    """Return *value* with the ids for its words, of either language; *awards* says that the cell is about awards.

    >>> words_to_ids("đồng hạng", "ranking.ties"), words_to_ids({"từ 90 trở lên": "5"}, "with.table")
    ('shared', {'>= 90': '5'})
    """
    ids = _ids_by_words(key, awards=awards)
    # Three kinds of cells take phrases that stand for more than one id.
    # Under `corrects`, the name of a stage is short for “this stage corrects the final one”.
    if key == CORRECTS and isinstance(value, str):
        stage = ids.get(name_key(value)) or usual_stage(value)
        return value if stage is None else {stage: FINAL}
    # A tie-breaker may be a phrase such as `ít điểm trừ hơn` (fewer penalty points).
    if key == "ranking.tie_breakers" and isinstance(value, list):
        value = list(map(tie_breaker_from_words, value))
    # A share may be said in words, as in the line `passes: quá nửa` (more than half).
    if awards and isinstance(value, dict):
        value = {
            name: share_from_words(inner) if ids.get(name_key(name), name) in _SHARE_KEYS else inner
            for name, inner in value.items()
        }

    # Then each text is looked up. Awards and tables also take bands, such as `từ 90 trở lên` (90 or more).
    has_bands = awards or key == "with.table"

    def as_id(text: str) -> str:
        return ids.get(name_key(text)) or (band_from_words(text) if has_bands else text)

    return rename_values(value, as_id, key)


def _ids_by_words(key: str, *, awards: bool) -> dict[str, str]:
    """Return the id for each text that a cell under *key* may hold, by the text without regard to case.

    These are today's words, those that earlier releases wrote, and some synonyms that people type.
    """
    choices = [*_choices(key, awards=awards, prefix="former."), *_choices(key, awards=awards)]
    ids = {
        name_key(text): choice
        for choice, label in choices
        for text in (label.vi, label.en)
        # In cells about awards, a word that is its own id is left out. Else `Any`, which may be somebody's id,
        # would become `any`.
        if text != choice or not awards
    }
    if key == "with":  # `target: theo đăng ký` (as registered)
        ids |= dict.fromkeys(map(name_key, _REGISTERED), "registered")
    if key == "when_missing":  # “nothing added, nothing taken”, as the covenant to sign says it
        ids[name_key("không cộng, không trừ")] = "zero"
    if key == "themed":  # a question, which may be answered in plain English
        ids |= {name_key("yes"): "true", name_key("no"): "false"}
    if key in ("merge", "slot.merge"):  # the column asks whether a figure adds up; `có` is yes
        ids |= dict.fromkeys(map(name_key, ("có", "yes")), "sum")
    return ids


def _choices(key: str, *, awards: bool, prefix: str = "") -> list[tuple[str, Text]]:
    """Return the id and the words of each choice under *key*; its own come last, after those of all awards."""
    if key in OWN_WORDS:
        return []
    of_all_awards = choice_words(prefix + "awards").items() if awards else ()
    return [*of_all_awards, *choice_words(prefix + key).items()]


def rename_values(value: Any, name_of: Callable[[str], str], key: str = "") -> Any:
    """Return *value* with *name_of* applied to each key and text in it, but for people's own words.

    >>> rename_values({"Class": ["Good"], "Note": "Late"}, str.lower)
    {'class': ['good'], 'note': 'Late'}
    """
    if isinstance(value, str):
        return name_of(value)
    if isinstance(value, list):
        return [rename_values(inner, name_of, key) for inner in value]
    if not isinstance(value, dict):
        return value
    renamed = {}
    for name, inner in value.items():
        new_name = name_of(name)
        # What is nested under `with` or `from` has names that people chose, such as the levels of a table.
        holds_own_names = key in SHALLOW and not isinstance(inner, str)
        if new_name in OWN_WORDS or holds_own_names:
            renamed[new_name] = inner
        else:
            renamed[new_name] = rename_values(inner, name_of, key)
    return renamed
