"""Compare a criterion's Vietnamese words with its rule by their numbers alone, for words that the grammar cannot read.

A number is an *amount* of points, or a *threshold*: a limit, target or step. A line's `bound` holds its settings as
constants and tables. Each check returns the difference in words, or None.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction

from covenant_rules._common.language import Text, number_text, word
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect, Line, groups_of
from covenant_rules._engine.formula.quantity import Unit, declared_title
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Constant, arrange
from covenant_rules._engine.model.terms import NO_MAXIMUM, REGISTERED
from covenant_rules._engine.rules.indicators import (
    EACH_SETTING,
    RULE_BY_BELOW,
    with_default_settings,
)
from covenant_rules._load.rule_text.plans import below_choices_in, unused_plan_phrase
from covenant_rules._load.rule_text.vocabulary import read_number

# `5`, `0,5` or `1.000`, but no part of `1/2`.
_NUMBER = r"(?<![\w.,/])\d{1,12}(?:[.,]\d{1,6}){0,4}(?![\d/])"
# `5 điểm` (5 points), `trừ 1` (less 1)
_AMOUNT = rf"({_NUMBER}) ?(?:điểm|đ)\b|\b(?:trừ|cộng|thưởng):? ({_NUMBER})"
# A scoring table prints amounts in cells of their own, which `import` keeps in square brackets: `[-2]`.
_CELL = rf"\[[-+ ]*({_NUMBER})"
_STATED = rf"{_AMOUNT}|({_NUMBER}) ?%|{_CELL}"  # an amount, a per cent or a cell
# `cộng 2 điểm` (add 2 points)
_SIGNED_AMOUNT = rf"\b(?:trừ|cộng|thưởng):? ({_NUMBER}) ?(?:điểm|đ)\b"
# `50% số điểm` (50 % of the points)
_SHARE_OF_POINTS = rf"({_NUMBER}) ?%[ *×x]*(?:của |tổng |số |mức )*điểm"
# Also a number that may be points without saying so: `khá: 3` (fair: 3), `được 3` (gets 3).
_ANY_AMOUNT = rf"{_AMOUNT}|{_CELL}|(?:[:=*×(]|\bx|\bđược)[-+ ]*({_NUMBER})(?! ?%)"
# `trừ 2 điểm [-2]`: the cell repeats the amount in the words, which are the first group.
_REPEATED_CELL = re.compile(rf"(({_NUMBER}) ?(?:điểm|đ)\b[^\n\[]{{0,200}})\[[-+ ]*\2(?: điểm)?\]")
_AMOUNT_SETTINGS = ("each", "lose", "yes", "no", "first", "base", "most")
# Settings that words leave out when they have their usual value: each 1 %, of 100 % of a plan.
_IMPLIED = {"per": 1, "step": 1, "target": 100}
# The words of a slot, by the setting of its rule that they state.
_OF_A_SLOT = {
    # `cộng thêm 0,5 điểm` (add 0.5 points)
    EACH_SETTING: rf"\b(?:cộng|thưởng)(?: thêm)?:? ({_NUMBER}) ?(?:điểm|đ)\b",
    # `vượt 5%` (5 % above)
    "per": rf"\b(?:vượt|mỗi|cứ)(?: thêm| chỉ tiêu)? ({_NUMBER}) ?%",
    # `tối đa 2 điểm` (at most 2 points)
    "most": rf"\b(?:tối đa|không quá) ({_NUMBER}) ?(?:điểm|đ)\b",
}
# The next two patterns allow no other topic, since a paragraph may speak of many targets.
# `không đạt chỉ tiêu thì tính theo tỷ lệ` (a miss is scored in proportion), `không đạt: 0 điểm` (a miss: 0 points)
_PLAIN_MISS = (
    r"\b(?:không|chưa) (?:đạt|hoàn thành)"
    r"(?:[,:]? (?:chỉ tiêu|kế hoạch|được|giao|đăng ký|thì|tính|chấm|trừ|điểm|bằng|lấy|kết quả|thực hiện))*"
    r"[,:]? (?:theo t[ỷỉ] lệ|chia |(?:không (?:được |tính |có |chấm )+|0 )điểm(?! \w))"
)
# `vượt chỉ tiêu 5% thì cộng 1` (5 % above the target adds 1)
_BONUS_FOR_EXCESS = (
    rf"(?:\bvượt(?: thêm| mức| chỉ tiêu| kế hoạch| mỗi)* {_NUMBER}|% vượt)"
    rf"[^.;\n]{{0,60}}?\b(?:cộng|thưởng)(?: thêm)? ({_NUMBER})"
)
# An exception may be worded in a way that no pattern knows. The formula for ceilings is none.
# `riêng …` (as for), `trừ trường hợp …` (except where), `không cộng điểm` (no points are added)
_EXCEPTION = (
    r"(?:\briêng\b|ngoại (?:lệ|trừ)|\btrừ (?:các|chỉ tiêu|trường hợp|mục)|[.;\n]\W{0,4}(?:đối )?với)"
    r"(?![^.;\n]{0,120}\bchia\b)|không (?:được |có |tính |điểm ){0,3}(?:cộng|thưởng)"
)


def has_rule_in_title(criterion: Criterion) -> bool:
    """Say whether the title states other points than the standard."""
    return bool(set(_numbers(_AMOUNT, criterion.title.vi)) - {criterion.points})


def has_printed_cells(wording: str) -> bool:
    """Say whether a wording holds the cells of a table, which the grammar of sentences does not read."""
    return re.search(_CELL, wording) is not None


def changed_number(criterion: Criterion) -> Text | None:
    """Return which number of the words the rule has replaced with another, or None.

    Each side must have a number that the other lacks, as where the words take 2 points and the rule takes 1.
    """
    words = f"{criterion.title.vi}\n{criterion.wording or ''}"
    if criterion.slot is not None and criterion.slot.with_ is not None:  # a slot with its own rule
        return _changed_in_slot(words, with_default_settings(criterion.slot.with_), criterion)

    # Collect the numbers of both sides.
    rule_amounts = _all_amounts(criterion)
    rule_thresholds = {number for line in criterion.lines for number in _thresholds(line)}
    in_rule = {*rule_amounts, *rule_thresholds}
    in_words = set(_numbers(f"({_NUMBER})", words))
    # `50% số điểm` (50 % of the points) may mean half of the standard points, or of any number in the words.
    shares_by_amount = {
        share * points / 100: share
        for share in _numbers(_SHARE_OF_POINTS, words)
        for points in (*in_words, criterion.points)
    }

    # What only the rule has. An amount of points must stand in the words as an amount, which the 1 of `lần 1` (first
    # time) does not, and as often as in the rule. A cell that repeats the words, as in `trừ 2 điểm [-2]`, counts once.
    word_amounts = Counter(_numbers(_ANY_AMOUNT, _REPEATED_CELL.sub(r"\1", words)))
    only_in_rule = {*(rule_amounts - word_amounts), *(rule_thresholds - in_words)}
    only_in_rule -= {*shares_by_amount, 0}

    # What only the words have. A share is covered if the rule has the points that it comes to. And words name the
    # standard points, 0 and 100 % without the rule needing a setting for them.
    only_in_words = set(_numbers(_STATED, words)) - in_rule - _constants(criterion.lines)
    only_in_words -= {share for amount, share in shares_by_amount.items() if amount in in_rule}
    only_in_words -= {criterion.points, Fraction(0), Fraction(100)}
    if only_in_rule and only_in_words:
        return word("rule_review.figures_differ").filled(
            _listed(only_in_words), _listed(only_in_rule)
        )
    return None


def has_amounts_of_words(criterion: Criterion) -> bool:
    """Say whether the rule has the amounts of points that its wording states, or the wording states none.

    That holds for `Mỗi lần bị nhắc nhở mất 1 điểm` (each reminder loses 1 point) whether the rule gives that point or
    takes it. Words and rules name 0 and the standard points only at times, so those are not compared.
    """
    wording = criterion.wording or ""
    shares = (share * criterion.points / 100 for share in _numbers(_SHARE_OF_POINTS, wording))
    stated = {*_numbers(_ANY_AMOUNT, wording), *shares}
    differing = stated.symmetric_difference(_all_amounts(criterion)) - {0, criterion.points}
    return not (stated and differing) and changed_number(criterion) is None


def _all_amounts(criterion: Criterion) -> Counter[Fraction]:
    """Count the amounts of points in a criterion's lines, in its limits, and in the caps of its groups of lines."""
    amounts = Counter(amount for line in criterion.lines for amount in _amounts(line, criterion))
    amounts.update(abs(cap) for _, cap in criterion.limits)
    amounts.update(group.at_most for group in groups_of(criterion.items) if group.at_most)
    return amounts


def contradicted_target(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return, in words, how the rule of a target contradicts its wording; None if it does not plainly do so.

    Two things are checked: what a missed target earns, and whether a promised bonus for exceeding it is paid.
    """
    words = criterion.wording or ""
    lines = [line for line in criterion.lines if line.is_of_indicator]
    # Only the covenant's own indicators are judged, not a sector's. Nor are words with an exception, such as
    # `riêng …` (as for …), which may be about this very criterion.
    if not lines or criterion.ready is not None or re.search(_EXCEPTION, words, re.IGNORECASE):
        return None

    # The words say what a miss earns, as in `không đạt: 0 điểm` (a miss: 0 points). The rule of the first line, which
    # gives the standard points, tells which way of scoring a miss is applied.
    award = lines[0]
    if re.search(_PLAIN_MISS, words, re.IGNORECASE):
        for below, versioned_rule in RULE_BY_BELOW.items():  # such as `core.target_ratio@1`
            is_applied = versioned_rule.startswith(f"{award.rule.id}@")
            if is_applied and (difference := _changed_miss(words, below)):
                return difference

    bonuses = _promised_bonuses(words, criterion.points)
    if not bonuses or has_bonus(criterion) or has_row_of_bonuses(covenant):
        return None  # none is promised, or this criterion or a separate one may pay it
    return word("rule_review.lacks_each").filled(_listed(bonuses))


def _promised_bonuses(words: str, standard_points: Fraction) -> set[Fraction]:
    """Return the points that *words* promise for exceeding a target.

    `vượt chỉ tiêu 5% thì cộng 1 điểm` (5 % above the target adds 1 point) promises 1. A bonus may also be a per cent
    of `điểm chuẩn` (the standard points).
    """
    bonuses = set(_numbers(_BONUS_FOR_EXCESS + r" ?(?:điểm|đ)\b", words))
    for percent in _numbers(_BONUS_FOR_EXCESS + r" ?% (?:số )?điểm chuẩn", words):
        bonuses.add(percent * standard_points / 100)
    return bonuses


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
    """Return how the *words* score a miss, if they do and the applied setting *below* is none of their ways."""
    in_words = below_choices_in(words)
    if not in_words or below in in_words or below == REGISTERED:
        return None
    worded, applied = (word(f"choices.slot.below.{way}") for way in (in_words[0], below))
    return word("rule_review.miss_differs").filled(worded, applied)


def _changed_in_slot(words: str, rule: Mapping[str, str], criterion: Criterion) -> Text | None:
    """Return, in words, how the settings in the *rule* of a slot differ from its *words*; None if they do not.

    The settings are what a miss earns (`below`) and three numbers of the bonus. In `vượt 5% cộng 1 điểm, tối đa 2
    điểm` (5 % above adds 1 point, at most 2), `per` is 5, `each` is 1 and `most` is 2.
    """
    if difference := _changed_miss(words, rule["below"]):
        return difference
    for name, pattern in _OF_A_SLOT.items():
        stated = set(_numbers(pattern, words))
        applied = set(_numbers(f"({_NUMBER})", rule.get(name, "")))
        totals = set()
        if name == "most":  # “at most 12 points” may be the standard points with the bonus
            applied |= {cap for _, cap in criterion.limits}
            totals = {criterion.points + cap for cap in applied}
        if rule.get(name) == REGISTERED or stated & (applied | totals):
            continue  # each unit registers its own number, or the two agree
        # The standard points and 100 % speak of meeting the target, and not of the bonus.
        stated -= {criterion.points, Fraction(100)}
        if stated and applied:
            return word("rule_review.figures_differ").filled(_listed(stated), _listed(applied))
        # The words have a number for a setting that the rule lacks. For a step or a cap, that matters only if the
        # rule has a bonus at all.
        if stated and (name == EACH_SETTING or EACH_SETTING in rule):
            return word(f"rule_review.lacks_{name}").filled(_listed(stated))
    return None


def left_out_plan(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return a message if the wording compares with a plan, but the rule scores the bare figure; else None.

    Such words are `so với kế hoạch` (compared with the plan). A rule may apply the plan through a target, or through a
    measure that already asks for the per cent of the plan.
    """
    lines = list(criterion.lines)
    if not lines or any(map(_may_apply_plan, lines)):
        return None
    # A measure may name the plan in its title or its levels. Those in per cent are judged separately from the others.
    of_rates: list[str] = []
    of_others: list[str] = []
    for name in {name for line in lines for name in line.measures} & covenant.measures.keys():
        measure = covenant.measures[name]
        texts = [declared_title(measure).vi, *measure.quantity.names]
        if measure.quantity.unit is Unit.PERCENT:
            of_rates += texts
        else:
            of_others += texts
    phrase = unused_plan_phrase(criterion.wording or "", of_rates, of_others)
    return None if phrase is None else word("rule_review.plan_left_out").filled(phrase)


def _may_apply_plan(line: Line) -> bool:
    """Say whether a person enters a line's points, it has a target other than 100, or its rule is a sector's."""
    is_entered = line.effect is Effect.AWARD and line.rule.id == "core.graded"
    has_own_target = "target" in line.bound and line.settings.get("target") != _IMPLIED["target"]
    return is_entered or has_own_target or not line.rule.id.startswith("core.")


def outdated_question(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return a question whose own words, which forms print, state an amount that its line does not have.

    The question is a measure's title or level, such as `Nộp chậm trừ 2 điểm` (late: less 2) for a line that takes 1.
    """
    # A level may quote the penalty that another line takes inside it.
    of_all_lines = {amount for line in criterion.lines for amount in _amounts(line, criterion)}
    for line in criterion.lines:
        settings = {*_amounts(line, criterion), *_thresholds(line)}
        for name in line.measures:
            measure = covenant.measures.get(name)
            if measure is None or not settings:
                continue
            for text in (declared_title(measure).vi, *measure.quantity.names):
                amounts = set(_numbers(_SIGNED_AMOUNT, text))
                fitting = settings | of_all_lines if text in measure.quantity.names else settings
                if amounts and amounts.isdisjoint(fitting | _constants(criterion.lines)):
                    applied = _listed(settings - {0})
                    return word("rule_review.question_differs").filled(text, applied)
    return None


def _amounts(line: Line, criterion: Criterion) -> Iterator[Fraction]:
    """Yield the points of a line that its words would name: its cap, its own points, and those in its settings."""
    if line.at_most is not None:
        yield line.at_most
    # A line has points of its own only if they are neither just the criterion's, nor the value for “no limit”.
    if line.points not in (criterion.points, NO_MAXIMUM):
        yield line.points
    if line.effect is Effect.VETO:  # its settings are no points
        return
    for name, value in line.bound.items():
        if isinstance(value, Table):
            yield from (abs(row.points) for row in value.rows)
            yield abs(value.otherwise or Fraction(0))
        elif isinstance(value, Constant) and name in _AMOUNT_SETTINGS:
            yield abs(value.value)


def _thresholds(line: Line) -> Iterator[Fraction]:
    """Yield the other numbers of a line that its words would name: limits, targets and steps."""
    if line.rule.id == "core.graded":  # a person enters the points
        return
    units = {source.quantity.unit for source in line.sources.values()}
    # In a table of levels, of yes and no, or of dates, the limits are no numbers that words would name.
    has_limits = units.isdisjoint({Unit.LEVEL, Unit.YES_NO, Unit.DATE})
    for name, value in line.bound.items():
        if isinstance(value, Table) and has_limits:
            yield from (limit for row in value.rows for band in row.bands for limit in band.limits)
        elif name in ("points", *_AMOUNT_SETTINGS):
            continue  # these are amounts of points
        elif isinstance(value, Constant) and value.value != _IMPLIED.get(name):
            # Words leave out a usual value, such as a step of 1 or a target of 100 %, so only others count.
            yield abs(value.value)


def _constants(lines: Iterable[Line]) -> set[Fraction]:
    """Return the numbers that the rules of sectors hold in their own code, and not as settings."""
    formulas = [line.formula for line in lines if not line.rule.id.startswith("core.")]
    return {abs(node.value) for node in arrange(formulas) if isinstance(node, Constant)}


def _numbers(pattern: str, text: str) -> list[Fraction]:
    """Return the numbers that the groups of *pattern* find; `1.000` gives both of its readings, 1 and 1,000."""
    numbers = []
    for match in re.finditer(pattern, text, re.IGNORECASE):
        number = next(group for group in match.groups() if group).replace(",", ".")
        values = {read_number(number, may_group=True), read_number(number, decimal_mark=".")}
        numbers += [value for value in values if value is not None]
    return numbers


def _listed(numbers: set[Fraction]) -> Text:
    return Text.each(lambda language: "; ".join(number_text(n, language) for n in sorted(numbers)))
