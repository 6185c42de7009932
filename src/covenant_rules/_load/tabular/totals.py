"""Tell a row or column of totals from an unregistered unit with a similar name.

`Trung bình` may be "mean" or a commune. The figures decide: those of a summary are the sums or means of the others.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from enum import Enum, auto
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import fold_for_search
from covenant_rules._common.names import clean_name
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.amounts import numbers_by_decimal_mark, split_amount
from covenant_rules._load.tabular.labels import is_total, names_maxima

# Larger tables are read in excerpts, which lack the figures to compare. A doubtful label is refused there.
MAX_COMPARED_ROWS = 100_000
# Without diacritics. A number or a remark may follow: `Tổng hợp 2`, `Trung Bình (mới)`.
_LIKE_A_NAME = re.compile(r"(tong hop|trung binh|binh quan|tong|cong)( \d{1,2}| ?\(\D*\))?")
_NEVER_NAMES = ("tổng", "cộng")
_ALSO_NAMES = ("tổng hợp", "trung bình", "bình quân")


class Label(Enum):
    """The meaning of a label, as far as its spelling tells."""

    NAME = auto()
    TOTAL = auto()
    DOUBTFUL = auto()


@frozen
class Comparison:
    """One figure under a doubtful label, and the same figure of the other units, as they are written."""

    own: str
    others: Sequence[str]
    is_rate: bool


def label_kind(text: str) -> Label:
    """Return the meaning of a label that stands among the names of unregistered units.

    >>> [label_kind(text).name for text in ("Cộng", "Công", "Cong", "Tổng hợp")]
    ['TOTAL', 'NAME', 'DOUBTFUL', 'DOUBTFUL']
    """
    if names_maxima(text):  # `Điểm chuẩn` (standard points) is skipped as a total is
        return Label.TOTAL
    if not is_total(text):
        return Label.NAME
    # Old records took each such label for a total.
    if undone("name-is-no-total"):
        return Label.TOTAL
    written = clean_name(text).casefold()
    match = _LIKE_A_NAME.fullmatch(fold_for_search(written))
    if match is None:  # no name is like `Tổng cộng` or `Toàn khối`
        return Label.TOTAL
    # The diacritics decide: `Cộng` means "sum", `Công` is a person, and `Cong` may be either.
    words = written[: match.end(1)]
    if words in _NEVER_NAMES:
        return Label.TOTAL
    if words in _ALSO_NAMES or words.isascii():
        return Label.DOUBTFUL
    return Label.NAME


def summarises(label: str, comparisons: Iterable[Comparison], *, is_outermost: bool) -> bool:
    """Say whether at least half of the figures under a doubtful *label* are the others' sum or mean.

    Figures that a summary and a unit could both have are not counted. *is_outermost* says that the label stands
    before or after all units, as a summary does.
    """
    has_word_for_mean = "binh" in fold_for_search(label)  # `Trung bình` or `Bình quân`
    # A unit may hit the mean by chance, so that counts only if the label or its place suggests a summary.
    accepts_exact_mean = has_word_for_mean or is_outermost
    # A weighted mean cannot be computed here, so any figure between the others may be one. That counts only if
    # the label is written as the average, `Trung bình`, and not as the commune, `Trung Bình`.
    accepts_weighted_mean = has_word_for_mean and not label.istitle()
    agreeing = 0
    differing = 0
    for comparison in comparisons:
        matches = _match(comparison, ".") | _match(comparison, ",")  # with either decimal mark
        if not matches:  # there are no numbers to compare
            continue
        if (
            _Match.SUM in matches
            or (_Match.MEAN in matches and accepts_exact_mean)
            or (_Match.BETWEEN in matches and accepts_weighted_mean)
        ):
            agreeing += 1
        elif _Match.EQUAL_TO_ALL in matches or (_Match.BETWEEN in matches and comparison.is_rate):
            continue  # A summary and a unit could both have this figure.
        else:
            differing += 1
    return agreeing > 0 and agreeing >= differing


def is_sum(own: str, others: Sequence[str]) -> bool:
    """Say whether a figure is the sum of several *others*, with either decimal mark."""
    comparison = Comparison(own, others, is_rate=False)
    return len(others) > 1 and _Match.SUM in _match(comparison, ".") | _match(comparison, ",")


class _Match(Enum):
    """What a figure is to the others: their sum or mean, the same as all, or within or outside their range."""

    SUM = auto()
    MEAN = auto()
    EQUAL_TO_ALL = auto()
    BETWEEN = auto()
    OUTSIDE = auto()


def _match(comparison: Comparison, decimal_mark: str) -> set[_Match]:
    """Return all that holds of a figure beside the others, if `1.200` is read with this *decimal_mark*."""
    own = _number(comparison.own, decimal_mark)
    numbers = (_number(text, decimal_mark) for text in comparison.others)
    others = [number for number in numbers if number is not None]
    if own is None or not others:
        return set()
    # Where all are equal, being their mean proves nothing.
    if all(number == own for number in others):
        return {_Match.EQUAL_TO_ALL, _Match.BETWEEN}
    matches = {_Match.BETWEEN if min(others) <= own <= max(others) else _Match.OUTSIDE}
    # A summary may be rounded: to one decimal, which is off by up to 0.05, or else to two.
    rounding = Fraction(1, 20) if (own * 10).denominator == 1 else Fraction(1, 200)
    total = sum(others, Fraction())
    if abs(total - own) <= rounding:
        matches.add(_Match.SUM)
    if abs(total / len(others) - own) <= rounding:
        matches.add(_Match.MEAN)
    return matches


def _number(text: str, decimal_mark: str) -> Fraction | None:
    """Return the number in *text* with this *decimal_mark*, or with the other if only that fits; None if neither."""
    digits, _ = split_amount(text)
    readings = numbers_by_decimal_mark(digits)
    return readings.get(decimal_mark, next(iter(readings.values()), None))
