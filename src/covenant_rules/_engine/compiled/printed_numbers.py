"""Points, figures and ranges as they are printed, in decimals unless a caller asks for the exact number.

An `Interval` is a range, whose `exact` is the number if both ends are equal. A `Band` is a row of a scoring table,
such as "from 65 to below 80"; `with_low` and `with_high` say whether it includes its ends. A quantity's `grain` is
the distance between two allowed values: 1 for a count.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules._common.language import (
    Language,
    decimal_places,
    key_for_count,
    number_text,
    say,
    spoken_text,
)
from covenant_rules._engine.formula.interval import End, Interval
from covenant_rules._engine.formula.quantity import (
    UNBOUNDED_FIGURE,
    UNITS_IN_WORDS,
    UNPRINTED_UNITS,
    Quantity,
    Unit,
)
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.terms import Rounding

MIN_DECIMALS = 2
MAX_DECIMALS = 15
THOUSAND = 1000
UNBOUNDED_POINTS = 10**12  # only an `UNBOUNDED_FIGURE` earns so many
MINUS = "\N{MINUS SIGN}"


def printed_points(points: Interval, rounding: Rounding) -> Interval:
    """Round points to the covenant's decimals, two at least; the ends of a range are rounded outwards."""
    decimals = max(rounding.decimals, MIN_DECIMALS)
    value = points.exact
    if value is not None:
        needs_no_rounding = 10**decimals % value.denominator == 0
        if needs_no_rounding:
            return points
        return Interval.point(round_exact(value, decimals, rounding.mode))
    low = None if points.low is None else round_exact(points.low, decimals, RoundingMode.FLOOR)
    high = None if points.high is None else round_exact(points.high, decimals, RoundingMode.CEILING)
    return Interval(low, high)


def format_points(
    points: Interval | Fraction, language: Language, decimals: int = 0, *, signed: bool = False
) -> str:
    """Return printed points padded to *decimals*, or the two ends of their range."""
    if isinstance(points, Fraction):
        sign = ""
        if points < 0:
            sign = MINUS
        elif points > 0 and signed:
            sign = "+"
        return sign + number_text(to_finite_decimal(abs(points)), language, decimals)
    if points.exact is not None:
        return format_points(points.exact, language, decimals, signed=signed)
    ends = printed_ends(points)
    return "–".join("…" if end is None else format_points(end, language) for end in ends)


def printed_ends(values: Interval, endless: int = UNBOUNDED_POINTS) -> tuple[End, End]:
    """Return the ends of a range, with None for one that is too far out to mean anything."""
    low = None if values.low is None or values.low <= -endless else values.low
    high = None if values.high is None or values.high >= endless else values.high
    return low, high


def has_placeholder_limit(quantity: Quantity) -> bool:
    """Say whether a figure has the stand-in limit, which it gets where neither a measure nor its rule sets one."""
    return quantity.high == UNBOUNDED_FIGURE


def to_finite_decimal(value: Fraction) -> Fraction:
    """Return *value* unchanged if it has a finite decimal form, and otherwise rounded."""
    return (
        value if decimal_places(value) is not None else round_without_crossing(value, Fraction(0))
    )


def round_without_crossing(value: Fraction, *limits: Fraction) -> Fraction:
    """Round to two decimals, or to as many as it takes to stay on the same side of each limit.

    >>> float(round_without_crossing(Fraction(299_999, 3000), Fraction(100)))
    99.9997
    """
    if decimal_places(value) is None:  # no number of decimals keeps it on a limit that it equals
        limits = tuple(limit for limit in limits if limit != value)
    for decimals in range(MIN_DECIMALS, MAX_DECIMALS + 1):
        rounded = round_exact(value, decimals, RoundingMode.HALF_UP)
        # The product is positive where both lie on the same side of the limit.
        if rounded == value or all((rounded - limit) * (value - limit) > 0 for limit in limits):
            break
    return rounded


def format_number(value: Fraction, language: Language, *, exactly: bool = False) -> str:
    """Return a figure with its thousands grouped. One such as 10/3 is rounded, or with *exactly* stays a fraction.

    >>> format_number(Fraction("20802.5"), "vi"), format_number(Fraction(10, 3), "vi", exactly=True)
    ('20.802,5', '10/3')
    """
    if value.denominator == 1 and 0 <= value.numerator < THOUSAND:  # as most numbers are
        return str(value.numerator)
    if exactly and decimal_places(value) is None:
        return "/".join(
            format_number(Fraction(part), language) for part in value.as_integer_ratio()
        )
    whole, point, decimals = number_text(to_finite_decimal(abs(value)), "en").partition(".")
    text = f"{MINUS if value < 0 else ''}{int(whole):,}{point}{decimals}"
    # Vietnamese swaps the decimal point and the separator of thousands.
    return text.translate(str.maketrans(",.", ".,")) if language == "vi" else text


def format_figure(
    value: Fraction, quantity: Quantity, language: Language, *, exactly: bool = False
) -> str:
    """Return a figure as text with its unit of measure, such as `14 days`; a count is a bare number."""
    if quantity.unit in UNITS_IN_WORDS and value.denominator == 1:
        return quantity.format(value, language)  # a date, a level, or yes or no
    number = format_number(value, language, exactly=exactly)
    if quantity.unit in (*UNPRINTED_UNITS, Unit.COUNT):
        return number
    return say(key_for_count(f"amounts.{quantity.unit}", value), language, number)


def format_band(band: Band, quantity: Quantity, language: Language) -> str:
    """Return a band in words, or "" if it has no limit. Levels and answers are listed by name.

    >>> format_band(Band(Fraction(65), Fraction(80), with_high=False), Quantity("points"), "vi")
    'từ 65 đến dưới 80 điểm'
    """
    if not band.limits:
        return ""
    if has_named_values(quantity):
        # Levels are numbered from 0. Without names, the answers are no (0) and yes (1).
        answers = map(Fraction, range(len(quantity.names) or 2))
        names = [quantity.format(answer, language) for answer in answers if band.holds(answer)]
        return say("amounts.or", language).join(names)
    band = _as_offices_write(band, quantity)
    ends = [format_figure(end, quantity, language, exactly=True) for end in band.limits]
    day = "_day" if quantity.unit is Unit.DATE else ""  # dates have phrases of their own
    if band.low is None or band.high is None:
        return say(f"amounts.{_open_band_key(band)}{day}", language, *ends)
    if band.low == band.high:
        return ends[0]
    if quantity.unit not in (Unit.PERCENT, *UNITS_IN_WORDS):
        # The unit of measure stands only after the second end: "from 65 to 80 points".
        ends[0] = format_number(band.low, language, exactly=True)
    start = "from" if band.with_low else "above"
    end = "to" if band.with_high else "below"
    return say(f"amounts.{start}_{end}{day}", language, *ends)


def has_named_values(quantity: Quantity) -> bool:
    """Return whether every value of *quantity* has a name; a mean of levels has values between them."""
    has_names = bool(quantity.names) or quantity.unit is Unit.YES_NO
    return has_names and quantity.grain == 1


def _as_offices_write(band: Band, quantity: Quantity) -> Band:
    """Return a band with the same allowed values, in the simpler form that an office would write."""
    if quantity.unit in (Unit.POINTS, *UNITS_IN_WORDS):
        return band
    # "100 % or more" is "100 %" where there is no more, and likewise at the lowest value.
    if band == Band(low=quantity.high) or band == Band(high=quantity.low):
        only_value = band.limits[0]
        return Band(only_value, only_value)
    is_whole_number = quantity.grain == 1
    # "More than 0" is "1 or more".
    if is_whole_number and band == Band(Fraction(0), with_low=False):
        return Band(Fraction(1))
    # "Below 1" is "0".
    if is_whole_number and quantity.low == 0 and band == Band(high=Fraction(1), with_high=False):
        return Band(quantity.low, quantity.low)
    return band


def _open_band_key(band: Band) -> str:
    """Return the catalogue's key for a band with only one end."""
    if band.low is not None:
        return "from" if band.with_low else "above"
    return "to" if band.with_high else "below"


def format_share(part: Fraction, whole: Fraction, language: Language) -> str:
    """Return *part* in per cent of *whole*; only all is 100%, and only nothing 0%."""
    share = round_without_crossing(100 * part / whole, Fraction(0), Fraction(100))
    return say("sentences.percent", language, format_number(share, language))


def rounded_percentages(shares: Sequence[Fraction]) -> list[Fraction]:
    """Round the shares of a whole so that they add up to 100, and none that occurs is printed as 0.

    >>> [float(percent) for percent in rounded_percentages([Fraction(1, 3)] * 3)]
    [33.4, 33.3, 33.3]
    """
    # The method of largest remainders, in tenths of a per cent, or finer if a share is smaller than that.
    scale = 1000
    while any(0 < share * scale < 1 for share in shares):
        scale *= 10
    counts = [int(share * scale) for share in shares]
    remainders = [share * scale - count for share, count in zip(shares, counts, strict=True)]
    largest_first = sorted(range(len(shares)), key=remainders.__getitem__, reverse=True)
    left_over = round(sum(shares) * scale) - sum(counts)
    for position in largest_first[:left_over]:
        counts[position] += 1
    return [Fraction(100 * count, scale) for count in counts]


def points_number(value: Fraction, language: Language) -> str:
    """Return *value* as it is read aloud, with a true minus sign."""
    return spoken_text(value, language).replace("-", MINUS)


def points_text(points: Interval, language: Language, *, signed: bool = False) -> str:
    """Return points or their range as text; with *signed*, exact points read `+ 2` or `− 2`."""
    if points.exact is None:
        ends = printed_ends(points)
        return "–".join("…" if end is None else points_number(end, language) for end in ends)
    if not signed:
        return points_number(points.exact, language)
    sign = MINUS if points.exact < 0 else "+"
    shown = spoken_text(abs(points.exact), language)
    # The sign goes after the "≈" of a rounded number.
    about = "≈ " if shown.startswith("≈") else ""
    return f"{about}{sign} {shown.removeprefix('≈ ')}"
