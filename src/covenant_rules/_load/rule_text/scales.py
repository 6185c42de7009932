"""The thresholds of the levels of one component, as bands of one figure.

An example is “Từ 90%: 5 điểm; dưới 90%: 3 điểm” (from 90 %: 5 points; below: 3). Beside its band, a threshold has a
unit, and the other `words` of its condition. The *rest* is the clause for all other values.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction
from functools import partial

from attrs import evolve, frozen

from covenant_rules._common.language import Text
from covenant_rules._compiler.covenant.band_tables import MAX_NAMED
from covenant_rules._engine.compiled.printed_numbers import format_band
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.table import Band, Row, Table, Values, coverage
from covenant_rules._load.rule_text.statements import Clause, NotUnderstoodError, Threshold
from covenant_rules._load.rule_text.vocabulary import NEGATION, REST, search_pattern

ZERO = Fraction(0)
FULL_PERCENT = Fraction(100)
MAX_PERCENT_OF_PLAN = Fraction(1000)  # per cent, where a plan may be passed
LARGEST = Fraction(10**9)
DECIMALS = 2
# Units that may have decimals: “triệu” (million), “ha” or “giờ” (hours).
_MEASURED = r"^(?:tỷ|tỉ|triệu|nghìn|ngàn|đồng|ha|km2?|m2?|km²|m²|tấn|tạ|kg|giờ|phút|điểm|lít|usd)$"
# Words that do not say what is measured, such as `nếu` (if) and `đạt` (reaches).
_FILLERS = (
    "nếu đạt có được từ thì hoàn thành tỷ tỉ lệ số mức trường hợp chỉ so với kế hoạch tiêu giao "
    "thực hiện theo của các trong năm tổng là còn"
)
# “vượt” (exceeds) or “giảm” (falls).
_MOVES = r"\b(?:vượt|tăng|giảm|thiếu|hụt)\b"
# Words that join or deny conditions: “nhưng” (but) or “không” (not).
_JOINTS = r"\b(?:nhưng|hoặc|đồng thời|và|không|chưa|trừ)\b"


@frozen
class Scale:
    """Bands of one figure that do not overlap, each with its clause.

    Attributes:
        rest: the clause for all other values, if there is one.
        is_complete: whether the bands leave no value out.
    """

    quantity: Quantity
    bands: tuple[tuple[Band, Clause], ...]
    rest: Clause | None
    is_complete: bool


def quantity_of(thresholds: Sequence[Threshold]) -> Quantity:
    """Return what units report so that it can be compared with *thresholds*: a per cent, a count or a number."""
    limits = [limit for threshold in thresholds for limit in threshold.band.limits]
    decimals = max([DECIMALS, *(_decimals(limit) for limit in limits)])
    if any(threshold.unit == "%" for threshold in thresholds):
        # “Trên 110%” (above 110 %) and “từ 100% trở lên” (100 % or more) show that it can pass 100.
        may_pass_100 = max(limits) > FULL_PERCENT or any(
            threshold.band.low == FULL_PERCENT and threshold.band.high is None
            for threshold in thresholds
        )
        high = max(MAX_PERCENT_OF_PLAN, 2 * max(limits)) if may_pass_100 else FULL_PERCENT
        return Quantity(Unit.PERCENT, ZERO, high, decimals)
    # The words give no upper limit, so one is chosen far above the highest threshold.
    high = max(LARGEST, 1000 * max(limits))
    nouns = [threshold.unit for threshold in thresholds if threshold.unit]
    is_whole = all(limit.denominator == 1 for limit in limits)
    # “3 vụ” (3 cases) is counted, but “3 ha” is measured.
    if is_whole and nouns and not any(search_pattern(_MEASURED, noun) for noun in nouns):
        return Quantity(Unit.COUNT, ZERO, high, 0)
    return Quantity(Unit.NUMBER, ZERO, high, decimals)


def _decimals(number: Fraction) -> int:
    return next(places for places in range(7) if (number * 10**places).denominator == 1)


def read_scale(component: Sequence[Clause], title: str) -> Scale | None:
    """Return the levels of a *component* as ranges (bands) of one figure, so that units need only report that figure.

    “Từ 90%: 5 điểm; dưới 90%: 3 điểm” (from 90 %: 5 points; below: 3) gives the bands `>= 90` and `< 90`. Return None
    where the conditions may be about different things. *title* is that of the criterion.

    Raises:
        NotUnderstoodError: some values are in no band, or in several.
    """
    # A formula such as “tỷ lệ x 5” (the rate × 5) shows that all levels are about that rate, so less proof is needed.
    has_share = any(clause.share for clause in component)
    if has_share:
        component = [_in_percent(clause) for clause in component]
    banded = [(clause.threshold, clause) for clause in component if clause.threshold]
    thresholds = [threshold for threshold, _ in banded]
    if not _are_levels_of_one_figure(component, thresholds, title, has_share=has_share):
        return None
    quantity = quantity_of(thresholds)
    bands = _unnested([(threshold.band, clause) for threshold, clause in banded])
    if not has_share and not _is_in_order(bands):
        return None  # the best band in the middle: the figures are likely of different things
    # A clause without a band must be the one for all other values, or say that nothing was done.
    rest = None
    for clause in component:
        if clause.threshold:
            continue
        if _is_rest(clause) and rest is None:
            rest = clause
        elif not _add_nothing_done(bands, clause, quantity):
            return None
    return Scale(quantity, tuple(bands), rest, is_complete=_prove(bands, quantity, rest))


def _are_levels_of_one_figure(
    component: Sequence[Clause], thresholds: Sequence[Threshold], title: str, *, has_share: bool
) -> bool:
    """Say whether the *thresholds* of *component* are enough for a scale, and are worded as ranges of the same figure.

    *has_share* says that one clause is a formula of a rate, which shows that all levels are about that rate.
    """
    # One band makes a scale only beside a formula, or beside a clause for all other values.
    fewest_bands = 1 if has_share or any(map(_is_rest, component)) else 2
    if len(thresholds) < fewest_bands:
        return False
    # Clauses under different headings are about different figures.
    if len({clause.lead for clause in component}) > 1 and not has_share:
        return False
    # So are conditions that differ in more than their numbers.
    return _are_alike(thresholds, f"{title} {component[0].lead}", is_strict=not has_share)


def rises_and_falls(component: Sequence[Clause], title: str) -> bool:
    """Say whether *component* has bands of one figure whose points are out of order, as after a typing mistake."""
    thresholds = [clause.threshold for clause in component if clause.threshold]
    if not thresholds or len({clause.lead for clause in component}) > 1:
        return False
    bands = _unnested([(clause.threshold.band, clause) for clause in component if clause.threshold])
    is_one_figure = _are_alike(thresholds, f"{title} {component[0].lead}", is_strict=True)
    return is_one_figure and not _is_in_order(bands)


def _is_in_order(bands: Sequence[tuple[Band, Clause]]) -> bool:
    """Say whether the points only rise, or only fall, from the lowest band to the highest."""
    points = [clause.points for _, clause in sorted(bands, key=_position)]
    return sorted(points) in (points, points[::-1])


def _position(pair: tuple[Band, Clause]) -> tuple[Fraction, bool]:
    """Return the key that sorts bands by their lower limit. No limit is negative, so one without any is first."""
    band, _ = pair
    low = -FULL_PERCENT if band.low is None else band.low
    return low, not band.with_low


def _is_rest(clause: Clause) -> bool:
    """Say whether a clause is for all other values: it says “còn lại” (the rest), or is a formula without a band."""
    return bool(search_pattern(REST, clause.condition) or (clause.share and not clause.threshold))


def _in_percent(clause: Clause) -> Clause:
    """Read `b/a < 0,8` beside a formula as `< 80%`."""
    threshold = clause.threshold
    if threshold is None or threshold.unit == "%" or max(threshold.band.limits) > 1:
        return clause
    # Only a “tỷ lệ” (rate) or a quotient is a share of 1.
    if not search_pattern(r"t[ỷỉ] lệ|\w/\w", threshold.words):
        return clause
    band = threshold.band
    low, high = (None if limit is None else limit * FULL_PERCENT for limit in (band.low, band.high))
    return evolve(clause, threshold=Threshold(evolve(band, low=low, high=high), "%", ""))


def _are_alike(thresholds: Sequence[Threshold], context: str, *, is_strict: bool) -> bool:
    """Say whether the conditions differ in nothing but their bands.

    If *is_strict*, none may have a word that neither the first of them nor the *context* has, fillers aside.
    """
    # “3 ngày” (days) and “3 lần” (times) are different figures. A number without a unit goes with any.
    if len({threshold.unit for threshold in thresholds} - {""}) > 1:
        return False
    conditions = [threshold.words for threshold in thresholds]
    # A word such as “nhưng” (but) or “không” (not) in only some of them adds or reverses a condition.
    joining_words = {frozenset(re.findall(_JOINTS, words.casefold())) for words in conditions}
    if len(joining_words) > 1:
        return False
    # “Vượt 10%” (10 % above) and “đạt 100%” (reaches 100 %) count from different places.
    changes = [words for words in conditions if search_pattern(_MOVES, words)]
    levels = [words for words in conditions if words not in changes]
    if changes and any(search_pattern(r"\b(?:đạt|hoàn thành)\b", words) for words in levels):
        return False
    known = _words(f"{conditions[0]} {context} {_FILLERS}")
    return not is_strict or all(_words(words) <= known for words in conditions)


def _words(text: str) -> set[str]:
    return set(re.findall(r"\w+", text.casefold()))


def _unnested(bands: Sequence[tuple[Band, Clause]]) -> list[tuple[Band, Clause]]:
    """End each open band where the next begins: after `≥ 90`, `≥ 80` means `80 ..< 90`."""
    all_bands = [band for band, _ in bands]
    return [(_without_inner(band, all_bands), clause) for band, clause in bands]


def _without_inner(band: Band, bands: Sequence[Band]) -> Band:
    """Return *band* cut off, at its open end, before those of *bands* that lie inside it."""
    inner = [other for other in bands if other != band and band.covers(other)]
    if band.high is None and inner:  # `≥ 80` around `≥ 90`
        lowest = min(inner, key=lambda other: (other.low, not other.with_low))
        # If both begin at the same place, nothing would be left of the band.
        if lowest.low != band.low or lowest.with_low != band.with_low:
            return evolve(band, high=lowest.low, with_high=not lowest.with_low)
    elif band.low is None and inner and all(other.low is None for other in inner):
        # `< 5` around `< 3`
        highest = max(inner, key=lambda other: (other.high, other.with_high))
        return evolve(band, low=highest.high, with_low=not highest.with_high)
    return band


def _add_nothing_done(bands: list[tuple[Band, Clause]], clause: Clause, quantity: Quantity) -> bool:
    """Take a clause such as “không có mô hình” (no model) for the figure 0, and say whether that fits.

    For a count that no band holds, this appends a band of 0 to *bands*.
    """
    is_negation = search_pattern(NEGATION, clause.condition)
    has_second_condition = search_pattern(r"\bhoặc không\b|\bnhưng\b", clause.condition)
    # With “nhưng” (but) or “hoặc không” (or not), the clause is about more than this figure.
    if not is_negation or has_second_condition:
        return False
    at_zero = next((other for band, other in bands if band.holds(ZERO)), None)
    # If a band already holds 0, the two must agree that it earns nothing, as a formula does at 0.
    if at_zero is not None:
        return not clause.points and bool(at_zero.share or not at_zero.points)
    if quantity.unit is not Unit.COUNT:
        return not clause.points  # what lies below all bands gets nothing anyway
    bands.append((Band(ZERO, ZERO), clause))
    return True


def _prove(bands: Sequence[tuple[Band, Clause]], quantity: Quantity, rest: Clause | None) -> bool:
    """Say whether the bands hold every possible value of the figure; *rest* is a clause for all other values.

    Offices often leave out the worst results: after “from 90: 5; from 80: 3”, less than 80 simply earns nothing. So a
    gap beyond the band with the fewest points is allowed. Any other gap leaves the points unknown.

    Raises:
        NotUnderstoodError: the bands overlap, or have such another gap and there is no *rest*.
    """
    # The check for tables of rules finds the gaps and overlaps.
    columns = {"value": quantity}
    rows = tuple(Row((band,), clause.points) for band, clause in bands)
    proof = coverage(Table(("value",), rows, None), columns)
    # Each fault is a pair (first, last), of tuples with one value each. A value in two bands is both first and last.
    faulty_ranges = [(values, values) for values in proof.doubled]
    if rest is None:
        points_by_position = [clause.points for _, clause in sorted(bands, key=_position)]
        lowest_band_is_worst = points_by_position[0] == min(points_by_position)
        highest_band_is_worst = points_by_position[-1] == min(points_by_position)
        for gap in proof.gaps:
            (first,), (last,) = gap
            is_below_worst = first == quantity.low and lowest_band_is_worst
            is_above_worst = last == quantity.high and highest_band_is_worst
            if not (is_below_worst or is_above_worst):
                faulty_ranges.append(gap)
    if faulty_ranges:
        _, first_clause = bands[0]
        raise NotUnderstoodError(first_clause.origin, "gap", _in_words(faulty_ranges, quantity))
    return not proof.gaps


def values_around(component: Sequence[Clause]) -> Text | None:
    """Return the values on both sides of the only band of *component* that has points, if no clause speaks of them.

    “Từ 80% đến 90%: 5 điểm” (80 to 90 %: 5 points) is such a band. One of its sides is better, and would get
    nothing.
    """
    scored = [clause for clause in component if clause.points]
    thresholds = [clause.threshold for clause in component if clause.threshold]
    if len(scored) != 1 or thresholds != [scored[0].threshold] or any(map(_is_rest, component)):
        return None
    band = thresholds[0].band
    if band.low == band.high:
        return None  # a unit above “đạt 90%” (reaches 90 %) has reached it too
    columns = {"value": quantity_of(thresholds)}
    gaps = coverage(Table(("value",), (Row((band,), scored[0].points),), None), columns).gaps
    # A single gap is just the worse side, which may well earn nothing.
    return _in_words(gaps, columns["value"]) if len(gaps) > 1 else None


def _in_words(ranges: Sequence[tuple[Values, Values]], quantity: Quantity) -> Text:
    """Return ranges of values as offices write bands. The top of *quantity* is our own limit, so it is not named."""
    if quantity.unit is Unit.COUNT:
        quantity = evolve(quantity, unit=Unit.NUMBER)  # the row says what is counted
    texts = []
    for (first,), (last,) in dict.fromkeys(ranges):
        band = Band(first) if last == quantity.high else Band(first, last)
        texts.append(Text.each(partial(format_band, band, quantity)))
    if len(texts) > MAX_NAMED:
        texts[MAX_NAMED:] = [Text.same("…")]
    return Text.joined("; ", texts)
