"""The comparison of a criterion's words with its rule by their figures alone, for words that are not read."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction

from covenant_rules.compiled.covenant import Covenant, Criterion, Effect, Line, groups_of
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import Constant, arrange
from covenant_rules.model.terms import NO_MAXIMUM, REGISTERED
from covenant_rules.office.rule_text.plans import below_choices_in, unused_plan_phrase
from covenant_rules.office.rule_text.vocabulary import read_number
from covenant_rules.rules.indicators import EACH, RULE_BY_BELOW, with_default_settings
from covenant_rules.text.language import Text, number_text, word

_NUMBER = r"(?<![\w.,/])\d{1,12}(?:[.,]\d{1,6}){0,4}(?![\d/])"
_AMOUNT = rf"({_NUMBER}) ?(?:điểm|đ)\b|\b(?:trừ|cộng|thưởng):? ({_NUMBER})"
# A scoring table prints amounts in cells of their own, which `import` keeps in square brackets.
_CELL = rf"\[[-+ ]*({_NUMBER})"
_STATED = rf"{_AMOUNT}|({_NUMBER}) ?%|{_CELL}"
_SIGNED_AMOUNT = rf"\b(?:trừ|cộng|thưởng):? ({_NUMBER}) ?(?:điểm|đ)\b"
_SHARE_OF_POINTS = rf"({_NUMBER}) ?%[ *×x]*(?:của |tổng |số |mức )*điểm"
_ANY_AMOUNT = rf"{_AMOUNT}|{_CELL}|(?:[:=*×(]|\bx|\bđược)[-+ ]*({_NUMBER})(?! ?%)"
_REPEATED_CELL = re.compile(rf"(({_NUMBER}) ?(?:điểm|đ)\b[^\n\[]{{0,200}})\[[-+ ]*\2(?: điểm)?\]")
_AMOUNT_SETTINGS = ("each", "lose", "yes", "no", "first", "base", "most")
# Settings that words leave out when they have their usual value: each 1 %, of 100 % of a plan.
_IMPLIED = {"per": 1, "step": 1, "target": 100}
# The words of a slot, by the setting of its rule that they state.
_OF_A_SLOT = {
    EACH: rf"\b(?:cộng|thưởng)(?: thêm)?:? ({_NUMBER}) ?(?:điểm|đ)\b",
    "per": rf"\b(?:vượt|mỗi|cứ)(?: thêm| chỉ tiêu)? ({_NUMBER}) ?%",
    "most": rf"\b(?:tối đa|không quá) ({_NUMBER}) ?(?:điểm|đ)\b",
}
# The next two patterns allow no other subject, since a paragraph may speak of many targets.
_PLAIN_MISS = (
    r"\b(?:không|chưa) (?:đạt|hoàn thành)"
    r"(?:[,:]? (?:chỉ tiêu|kế hoạch|được|giao|đăng ký|thì|tính|chấm|trừ|điểm|bằng|lấy|kết quả|thực hiện))*"
    r"[,:]? (?:theo t[ỷỉ] lệ|chia |(?:không (?:được |tính |có |chấm )+|0 )điểm(?! \w))"
)
_BONUS_FOR_EXCESS = (
    rf"(?:\bvượt(?: thêm| mức| chỉ tiêu| kế hoạch| mỗi)* {_NUMBER}|% vượt)"
    rf"[^.;\n]{{0,60}}?\b(?:cộng|thưởng)(?: thêm)? ({_NUMBER})"
)
# An exception may be worded in a way that no pattern knows. The formula for ceilings is none.
_EXCEPTION = (
    r"(?:\briêng\b|ngoại (?:lệ|trừ)|\btrừ (?:các|chỉ tiêu|trường hợp|mục)|[.;\n]\W{0,4}(?:đối )?với)"
    r"(?![^.;\n]{0,120}\bchia\b)|không (?:được |có |tính |điểm ){0,3}(?:cộng|thưởng)"
)


def has_rule_in_title(criterion: Criterion) -> bool:
    """Say whether the title states other points than the standard."""
    return bool(set(_figures(_AMOUNT, criterion.title.vi)) - {criterion.points})


def has_printed_cells(wording: str) -> bool:
    """Say whether a wording holds the cells of a table, which the grammar of sentences does not read."""
    return re.search(_CELL, wording) is not None


def changed_figure(criterion: Criterion) -> Text | None:
    """Return which figure of the printed words the rule has replaced with another, or None."""
    words = f"{criterion.title.vi}\n{criterion.wording or ''}"
    if criterion.slot is not None and criterion.slot.with_ is not None:
        return _changed_in_slot(words, with_default_settings(criterion.slot.with_), criterion)
    amounts = Counter(amount for line in criterion.lines for amount in _amounts(line, criterion))
    amounts.update(abs(cap) for _, cap in criterion.limits)
    amounts.update(group.at_most for group in groups_of(criterion.items) if group.at_most)
    thresholds = {figure for line in criterion.lines for figure in _thresholds(line)}
    settings = {*amounts, *thresholds}
    named = set(_figures(f"({_NUMBER})", words))
    derived = {
        share * points / 100: share
        for share in _figures(_SHARE_OF_POINTS, words)
        for points in (*named, criterion.points)
    }
    # Amounts are counted: the 1 of `lần 1` is none, and a 2 that one clause states does not cover another.
    surplus = amounts - Counter(_figures(_ANY_AMOUNT, _REPEATED_CELL.sub(r"\1", words)))
    unworded = {*surplus, *(thresholds - named)} - derived.keys() - {0}
    unapplied = set(_figures(_STATED, words)) - settings - _constants(criterion.lines)
    unapplied -= {share for points, share in derived.items() if points in settings}
    unapplied -= {criterion.points, Fraction(0), Fraction(100)}
    if unworded and unapplied:
        return word("rule_review.figures_differ").filled(_listed(unapplied), _listed(unworded))
    return None


def contradicted_target(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return what the words of a target plainly state of a miss or of the bonus, and its rule does otherwise."""
    words = criterion.wording or ""
    lines = [line for line in criterion.lines if line.is_of_indicator]
    if not lines or criterion.ready is not None or re.search(_EXCEPTION, words, re.IGNORECASE):
        return None
    award = lines[0]
    if re.search(_PLAIN_MISS, words, re.IGNORECASE):
        for below, rule in RULE_BY_BELOW.items():
            if rule.startswith(f"{award.rule.id}@") and (difference := _changed_miss(words, below)):
                return difference
    stated = set(_figures(_BONUS_FOR_EXCESS + r" ?(?:điểm|đ)\b", words))
    for percent in _figures(_BONUS_FOR_EXCESS + r" ?% (?:số )?điểm chuẩn", words):
        stated.add(percent * criterion.points / 100)
    if not stated or has_bonus(criterion) or has_row_of_bonuses(covenant):
        return None
    return word("rule_review.lacks_each").filled(_listed(stated))


def has_bonus(criterion: Criterion) -> bool:
    """Say whether any line of *criterion* is a bonus."""
    return any(line.effect is Effect.BONUS for line in criterion.lines)


def has_row_of_bonuses(covenant: Covenant) -> bool:
    """Say whether a criterion that is no target gives a bonus, and so may pay that of a target."""
    return any(
        has_bonus(criterion) and not any(line.is_of_indicator for line in criterion.lines)
        for criterion in covenant.criteria
    )


def _changed_miss(words: str, below: str) -> Text | None:
    misses = below_choices_in(words)
    if not misses or below in (*misses, REGISTERED):
        return None
    ways = (word(f"choices.slot.below.{way}") for way in (misses[0], below))
    return word("rule_review.miss_differs").filled(*ways)


def _changed_in_slot(words: str, rule: Mapping[str, str], criterion: Criterion) -> Text | None:
    """Return what the *words* of a slot state of a miss or of the bonus, and its *rule* does otherwise."""
    if difference := _changed_miss(words, rule["below"]):
        return difference
    for name, pattern in _OF_A_SLOT.items():
        stated = set(_figures(pattern, words))
        applied = set(_figures(f"({_NUMBER})", rule.get(name, "")))
        totals = set()
        if name == "most":
            applied |= {cap for _, cap in criterion.limits}
            totals = {criterion.points + cap for cap in applied}
        if rule.get(name) == REGISTERED or stated & (applied | totals):
            continue
        stated -= {criterion.points, Fraction(100)}  # These speak of meeting the target.
        if stated and applied:
            return word("rule_review.figures_differ").filled(_listed(stated), _listed(applied))
        if stated and (name == EACH or EACH in rule):
            return word(f"rule_review.lacks_{name}").filled(_listed(stated))
    return None


def left_out_plan(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return where the wording compares with a plan or target that neither the rule nor its questions name."""
    lines = list(criterion.lines)
    for line in lines:
        is_entered = line.effect is Effect.AWARD and line.rule.id == "core.graded"
        has_own_target = (
            "target" in line.bound and line.settings.get("target") != _IMPLIED["target"]
        )
        if is_entered or has_own_target or not line.rule.id.startswith("core."):
            return None
    rates: list[str] = []
    others: list[str] = []
    for name in {name for line in lines for name in line.measures} & covenant.measures.keys():
        measure = covenant.measures[name]
        titles = rates if measure.quantity.unit is Unit.PERCENT else others
        titles += [measure.title.vi, *measure.quantity.names]
    phrase = unused_plan_phrase(criterion.wording or "", rates, others) if lines else None
    return None if phrase is None else word("rule_review.plan_left_out").filled(phrase)


def outdated_question(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return a question whose own words, which forms print, state an amount that its line does not have."""
    for line in criterion.lines:
        settings = {*_amounts(line, criterion), *_thresholds(line)}
        for name in line.measures:
            measure = covenant.measures.get(name)
            if measure is None or not settings:
                continue
            for text in (measure.title.vi, *measure.quantity.names):
                amounts = set(_figures(_SIGNED_AMOUNT, text))
                if amounts and amounts.isdisjoint(settings | _constants(criterion.lines)):
                    applied = _listed(settings - {0})
                    return word("rule_review.question_differs").filled(text, applied)
    return None


def _amounts(line: Line, criterion: Criterion) -> Iterator[Fraction]:
    """Yield the points of a line that its words would name."""
    if line.at_most is not None:
        yield line.at_most
    if line.points not in (criterion.points, NO_MAXIMUM):
        yield line.points
    for name, value in line.bound.items():
        if line.effect is Effect.VETO:
            return
        if isinstance(value, Table):
            yield from (abs(row.points) for row in value.rows)
            yield abs(value.otherwise or Fraction(0))
        elif isinstance(value, Constant) and name in _AMOUNT_SETTINGS:
            yield abs(value.value)


def _thresholds(line: Line) -> Iterator[Fraction]:
    """Yield the other figures of a line that its words would name: limits, targets and steps."""
    if line.rule.id == "core.graded":
        return
    units = {source.quantity.unit for source in line.sources.values()}
    has_limits = units.isdisjoint({Unit.LEVEL, Unit.YES_NO, Unit.DATE})
    for name, value in line.bound.items():
        if isinstance(value, Table) and has_limits:
            yield from (limit for row in value.rows for band in row.bands for limit in band.limits)
        elif name in ("points", *_AMOUNT_SETTINGS):
            continue
        elif isinstance(value, Constant) and value.value != _IMPLIED.get(name):
            yield abs(value.value)


def _constants(lines: Iterable[Line]) -> set[Fraction]:
    """Return the figures that rules hold in their own code."""
    formulas = [line.formula for line in lines if not line.rule.id.startswith("core.")]
    return {abs(node.value) for node in arrange(formulas) if isinstance(node, Constant)}


def _figures(pattern: str, text: str) -> list[Fraction]:
    """Return the numbers that the groups of *pattern* find; `1.000` gives both of its readings."""
    figures = []
    for match in re.finditer(pattern, text, re.IGNORECASE):
        number = next(group for group in match.groups() if group).replace(",", ".")
        readings = {read_number(number, may_group=True), read_number(number, decimal_mark=".")}
        figures += [reading for reading in readings if reading is not None]
    return figures


def _listed(figures: set[Fraction]) -> Text:
    return Text.each(lambda language: "; ".join(number_text(n, language) for n in sorted(figures)))
