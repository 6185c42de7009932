"""The thresholds of the levels of one part, as bands of one figure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction
from functools import partial

from attrs import evolve, frozen

from covenant_rules.compiled.printed_numbers import format_band
from covenant_rules.compiler.covenant.band_tables import MAX_NAMED
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.table import Band, Row, Table, Values, coverage
from covenant_rules.office.rule_text.statements import Clause, NotUnderstoodError, Threshold
from covenant_rules.office.rule_text.vocabulary import NEGATION, REST, search_pattern
from covenant_rules.text.language import Text

ZERO = Fraction(0)
FULL_PERCENT = Fraction(100)
MAX_PERCENT_OF_PLAN = Fraction(1000)  # per cent, where a plan may be passed
LARGEST = Fraction(10**9)
DECIMALS = 2
_MEASURED = r"^(?:tỷ|tỉ|triệu|nghìn|ngàn|đồng|ha|km2?|m2?|km²|m²|tấn|tạ|kg|giờ|phút|điểm|lít|usd)$"
_FILLERS = (
    "nếu đạt có được từ thì hoàn thành tỷ tỉ lệ số mức trường hợp chỉ so với kế hoạch tiêu giao "
    "thực hiện theo của các trong năm tổng là còn"
)
_MOVES = r"\b(?:vượt|tăng|giảm|thiếu|hụt)\b"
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
    """Return what is reported so that it can be compared with *thresholds*."""
    limits = [limit for threshold in thresholds for limit in threshold.band.limits]
    decimals = max([DECIMALS, *(_decimals(limit) for limit in limits)])
    if any(threshold.unit == "%" for threshold in thresholds):
        is_passed = max(limits) > FULL_PERCENT or any(
            threshold.band.low == FULL_PERCENT and threshold.band.high is None
            for threshold in thresholds
        )
        high = max(MAX_PERCENT_OF_PLAN, 2 * max(limits)) if is_passed else FULL_PERCENT
        return Quantity(Unit.PERCENT, ZERO, high, decimals)
    high = max(LARGEST, 1000 * max(limits))
    nouns = [threshold.unit for threshold in thresholds if threshold.unit]
    is_whole = all(limit.denominator == 1 for limit in limits)
    if is_whole and nouns and not any(search_pattern(_MEASURED, noun) for noun in nouns):
        return Quantity(Unit.COUNT, ZERO, high, 0)
    return Quantity(Unit.NUMBER, ZERO, high, decimals)


def _decimals(number: Fraction) -> int:
    return next(places for places in range(7) if (number * 10**places).denominator == 1)


def read_scale(part: Sequence[Clause], title: str) -> Scale | None:
    """Return the bands of a part, or None where its conditions are not about one figure.

    Raises:
        NotUnderstoodError: some values are in no band, or in several.
    """
    has_share = any(clause.share for clause in part)
    if has_share:
        part = [_in_percent(clause) for clause in part]
    banded = [(clause.threshold, clause) for clause in part if clause.threshold]
    thresholds = [threshold for threshold, _ in banded]
    if len(banded) < (1 if has_share or any(map(_is_rest, part)) else 2):
        return None
    if len({clause.lead for clause in part}) > 1 and not has_share:
        return None
    if not _are_alike(thresholds, f"{title} {part[0].lead}", is_strict=not has_share):
        return None
    quantity = quantity_of(thresholds)
    bands = _unnested([(threshold.band, clause) for threshold, clause in banded])
    if not has_share and not _is_in_order(bands):
        return None  # the best band in the middle: the figures are likely of different things
    rest = None
    for clause in part:
        if clause.threshold:
            continue
        if _is_rest(clause) and rest is None:
            rest = clause
        elif not _add_nothing_done(bands, clause, quantity):
            return None
    return Scale(quantity, tuple(bands), rest, _prove(bands, quantity, rest))


def rises_and_falls(part: Sequence[Clause], title: str) -> bool:
    """Say whether *part* has bands of one figure whose points are out of order, as after a typing mistake."""
    thresholds = [clause.threshold for clause in part if clause.threshold]
    if not thresholds or len({clause.lead for clause in part}) > 1:
        return False
    bands = _unnested([(clause.threshold.band, clause) for clause in part if clause.threshold])
    is_one_figure = _are_alike(thresholds, f"{title} {part[0].lead}", is_strict=True)
    return is_one_figure and not _is_in_order(bands)


def _is_in_order(bands: Sequence[tuple[Band, Clause]]) -> bool:
    points = [clause.points for _, clause in sorted(bands, key=_position)]
    return sorted(points) in (points, points[::-1])


def _position(pair: tuple[Band, Clause]) -> tuple[Fraction, bool]:
    band, _ = pair
    return -FULL_PERCENT if band.low is None else band.low, not band.with_low


def _is_rest(clause: Clause) -> bool:
    return bool(search_pattern(REST, clause.condition) or (clause.share and not clause.threshold))


def _in_percent(clause: Clause) -> Clause:
    """Read `b/a < 0,8` beside a formula as `< 80%`."""
    threshold = clause.threshold
    if threshold is None or threshold.unit == "%" or max(threshold.band.limits) > 1:
        return clause
    if not search_pattern(r"t[ỷỉ] lệ|\w/\w", threshold.words):
        return clause
    band = threshold.band
    low, high = (None if limit is None else limit * FULL_PERCENT for limit in (band.low, band.high))
    return evolve(clause, threshold=Threshold(evolve(band, low=low, high=high), "%", ""))


def _are_alike(thresholds: Sequence[Threshold], around: str, *, is_strict: bool) -> bool:
    """Say whether the conditions differ in nothing but their bands."""
    if len({threshold.unit for threshold in thresholds} - {""}) > 1:
        return False
    joints = {frozenset(re.findall(_JOINTS, one.words.casefold())) for one in thresholds}
    if len(joints) > 1:
        return False
    moves = [bool(search_pattern(_MOVES, one.words)) for one in thresholds]
    if any(moves) and any(
        search_pattern(r"\b(?:đạt|hoàn thành)\b", one.words) and not is_move
        for one, is_move in zip(thresholds, moves, strict=True)
    ):
        return False  # `vượt 10%` and `đạt 100%` count from different places
    known = _words(f"{thresholds[0].words} {around} {_FILLERS}")
    return not is_strict or all(_words(threshold.words) <= known for threshold in thresholds)


def _words(text: str) -> set[str]:
    return set(re.findall(r"\w+", text.casefold()))


def _unnested(bands: Sequence[tuple[Band, Clause]]) -> list[tuple[Band, Clause]]:
    """End each open band where the next begins: after `≥ 90`, `≥ 80` means `80 ..< 90`."""
    result = []
    for band, clause in bands:
        others = [other for other, _ in bands if other != band and band.covers(other)]
        if band.high is None and others:
            first = min(others, key=lambda other: (other.low, not other.with_low))
            if first.low != band.low or first.with_low != band.with_low:
                band = evolve(band, high=first.low, with_high=not first.with_low)  # noqa: PLW2901
        elif band.low is None and others and all(other.low is None for other in others):
            last = max(others, key=lambda other: (other.high, other.with_high))
            band = evolve(band, low=last.high, with_low=not last.with_high)  # noqa: PLW2901
        result.append((band, clause))
    return result


def _add_nothing_done(bands: list[tuple[Band, Clause]], clause: Clause, quantity: Quantity) -> bool:
    """Take `không có …` for the figure 0, unless a band gives that figure other points."""
    if not search_pattern(NEGATION, clause.condition) or search_pattern(
        r"\bhoặc không\b|\bnhưng\b", clause.condition
    ):
        return False
    holder = next((other for band, other in bands if band.holds(ZERO)), None)
    if holder is not None:
        return not clause.points and bool(holder.share or not holder.points)
    if not clause.points and quantity.unit is not Unit.COUNT:
        return True  # what lies below all bands gets nothing anyway
    if quantity.unit is not Unit.COUNT:
        return False
    bands.append((Band(ZERO, ZERO), clause))
    return True


def _prove(bands: Sequence[tuple[Band, Clause]], quantity: Quantity, rest: Clause | None) -> bool:
    """Say whether the bands are complete; a gap is allowed only beyond the worst of them."""
    columns = {"value": quantity}
    rows = tuple(Row((band,), clause.points) for band, clause in bands)
    proof = coverage(Table(("value",), rows, None), columns)
    wrong = [(values, values) for values in proof.doubled]
    if rest is None:
        ordered = sorted(bands, key=_position)
        least = min(clause.points for _, clause in bands)
        for gap in proof.gaps:
            (first,), (last,) = gap
            is_below = first == quantity.low and ordered[0][1].points == least
            is_above = last == quantity.high and ordered[-1][1].points == least
            if not (is_below or is_above):
                wrong.append(gap)
    if wrong:
        raise NotUnderstoodError(bands[0][1].origin, "gap", _in_words(wrong, quantity))
    return not proof.gaps


def values_around(part: Sequence[Clause]) -> Text | None:
    """Return the values on both sides of the only band of *part* that has points, if no clause speaks of them.

    One of the two sides is better than the band, and would get nothing.
    """
    scored = [clause for clause in part if clause.points]
    thresholds = [clause.threshold for clause in part if clause.threshold]
    if len(scored) != 1 or thresholds != [scored[0].threshold] or any(map(_is_rest, part)):
        return None
    band = thresholds[0].band
    if band.low == band.high:
        return None  # who passes `đạt 90%` has reached it
    columns = {"value": quantity_of(thresholds)}
    gaps = coverage(Table(("value",), (Row((band,), scored[0].points),), None), columns).gaps
    return _in_words(gaps, columns["value"]) if len(gaps) > 1 else None


def _in_words(runs: Sequence[tuple[Values, Values]], quantity: Quantity) -> Text:
    """Return runs of values as offices write bands. The highest value of *quantity* is ours, so it is not named."""
    if quantity.unit is Unit.COUNT:
        quantity = evolve(quantity, unit=Unit.NUMBER)  # the row says what is counted
    texts = []
    for (first,), (last,) in dict.fromkeys(runs):
        band = Band(first) if last == quantity.high else Band(first, last)
        texts.append(Text.each(partial(format_band, band, quantity)))
    if len(texts) > MAX_NAMED:
        texts[MAX_NAMED:] = [Text.same("…")]
    return Text.joined("; ", texts)
