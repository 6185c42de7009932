"""The Jinja environment of the HTML page: words in both languages, points, and small SVG drawings.

No text becomes markup: templates escape what they show, and drawings are shapes without a word. What a
drawing shows stands as numbers in the same row. A drawing is `WIDE` by `HIGH`, and the page stretches it.
"""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Collection, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cache, lru_cache, partial
from hashlib import sha256
from importlib.resources import files
from pathlib import PurePath

from jinja2 import BytecodeCache, Environment, PackageLoader, StrictUndefined
from markupsafe import Markup, escape
lazy from jinja2.bccache import Bucket

from covenant_rules._common.language import Text, word
from covenant_rules._common.stages import stage_name
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.printed_numbers import (
    format_points,
    points_number,
    points_text,
    printed_ends,
    printed_points,
)
from covenant_rules._engine.compiled.titles import content_number, printed_number
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._explain.results.standings import total_text
from covenant_rules._office.narrative.half_year import is_half_year_of_bloc
lazy from covenant_rules._engine.scoring.scorecard import Scorecard
lazy from covenant_rules._engine.scoring.standing import Standings
lazy from covenant_rules._explain.account.ledger import Entry
lazy from covenant_rules._explain.results.tables import PointsTable, Series

EFFECTS = frozenset(Effect)
PALETTE = 8  # colours for contents that the style sheet has
MOST_KEPT = 10_000  # words and numbers that stand on a page many times
WIDE, HIGH = 1000, 30  # drawings are stretched to the room that they get


class _CompiledTemplates(BytecodeCache):
    """Compiling the templates takes longer than filling them, so pages share the result.

    Jinja applies a filter to a literal while it compiles: no template may give one to a filter of the standings.
    """

    def __init__(self) -> None:
        self._code: dict[str, bytes] = {}

    def load_bytecode(self, bucket: Bucket) -> None:
        if bucket.key in self._code:
            bucket.bytecode_from_string(self._code[bucket.key])

    def dump_bytecode(self, bucket: Bucket) -> None:
        self._code[bucket.key] = bucket.bytecode_to_string()


@cache
def _compiled_templates() -> _CompiledTemplates:
    return _CompiledTemplates()


def environment(standings: Standings) -> Environment:
    """Return the templates of the page, with the functions and filters that they call for *standings*."""
    jinja = Environment(
        loader=PackageLoader(__package__),
        bytecode_cache=_compiled_templates(),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    style = files(__package__).joinpath("templates/page.css").read_text(encoding="utf-8")
    rounding = standings.covenant.rounding
    # All units' bars are drawn to one scale, so that their lengths can be compared.
    segments = {result.card.unit: _bar_segments(result.card) for result in standings}
    scale = _common_scale(segments.values())

    def at_decimals(points: Interval | Fraction) -> Markup:
        """Return points at the decimals of the covenant."""
        interval = points if isinstance(points, Interval) else Interval.point(points)
        printed = printed_points(interval, rounding)
        return both(Text.each(lambda language: format_points(printed, language)))

    def say(key: str, *values: object) -> Markup:
        return both(word(f"page.{key}").filled(*values))

    def total(card: Scorecard) -> Markup:
        return both(Text.each(lambda language: total_text(card, rounding, language)))

    # Units have most words and many numbers in common, so their markup is kept for this page.
    cached = lru_cache(MOST_KEPT, typed=True)
    added_points = cached(_added_points)

    def points_of_entry(entry: Entry) -> Markup:
        """Return what an entry of an account adds. That of a line has the line's effect, such as bonus, as its kind."""
        if entry.points.exact is None and is_half_year_of_bloc(standings):
            return Markup("—")  # as in the rows of its account
        return added_points(entry.points, is_line=entry.kind in EFFECTS)

    jinja.globals |= {
        "style": Markup(style),  # noqa: S704  (our own style sheet)
        # The page's security policy allows only the style sheet with this hash.
        "style_hash": b64encode(sha256(style.encode()).digest()).decode(),
        "say": cached(say),
        "word": lambda key, *values: both(word(key).filled(*values)),
        "content_number": partial(content_number, standings.covenant),
        "printed_number": printed_number,
        "in_each_language": Text.each,
        "both_strings": _both_strings,
        "columns_of": _columns,
        "stage": stage_name(standings.stage),
        # The file is named without its folder.
        "file_and_line": lambda span: f"{PurePath(span.file).name}:{span.line}",
        "palette": PALETTE,
        "draw_bar": lambda unit: _drawing(_bar(segments[unit], scale)),
        "draw_spread": lambda *arguments: _drawing(_strokes(*arguments)),
        "draw_totals": lambda *arguments: _drawing(_line(*arguments)),
    }
    jinja.filters |= {
        "both": both,  # a text in both languages
        "backticks_as_code": coded,
        "at_decimals": cached(at_decimals),
        "total": total,
        "number": cached(_number),
        "points_of_entry": points_of_entry,
    }
    return jinja


def both(text: Text) -> Markup:
    """Return *text* in both languages, marked as such; once where they are the same.

    >>> both(Text(vi="Hạng", en="Rank"))
    Markup('<span lang="vi">Hạng</span><span lang="en">Rank</span>')
    """
    vi = escape(text.vi)
    if text.vi == text.en:
        return vi
    en = escape(text.en)
    return Markup(f'<span lang="vi">{vi}</span><span lang="en">{en}</span>')  # noqa: S704  (escaped)


def _both_strings(vi: str, en: str) -> Markup:
    return both(Text(vi=vi, en=en))


def _columns(table: PointsTable) -> list[tuple[Series, list[Markup]]]:
    """Return the series with their cells; the total stands first, where a telephone shows it."""
    ordered = sorted(table.series, key=lambda series: series.kind != "total")
    return [
        (series, [*map(_both_strings, table.texts(series, "vi"), table.texts(series, "en"))])
        for series in ordered
    ]


def coded(text: Markup) -> Markup:
    """Return *text* with what stands in backticks set as code.

    >>> coded(both(Text.same("sửa `scale`")))
    Markup('sửa <code>scale</code>')
    """
    return Markup(re.sub("`([^`<>]+)`", r"<code>\1</code>", str(text)))  # noqa: S704  (is escaped)


def _added_points(points: Interval, *, is_line: bool) -> Markup:
    """Return what an entry of an account adds, with its sign.

    While figures are missing, a line shows its range, as "0 to 5". A step such as a cap only says that it is open.
    """
    if points.exact is not None:
        signed = points.exact != 0
        return both(Text.each(lambda language: points_text(points, language, signed=signed)))
    if not is_line:
        return both(word("page.undecided"))
    ends = (Text.same("…") if end is None else _number(end) for end in printed_ends(points))
    return both(word("page.to").filled(*ends))


def _number(value: Fraction) -> Text:
    return Text.each(lambda language: points_number(value, language))


def _drawing(shapes: Iterable[str]) -> Markup:
    """Return *shapes*, made of whole numbers and names of classes, as a picture for the eye alone."""
    head = f'<svg viewBox="0 0 {WIDE} {HIGH}" preserveAspectRatio="none" aria-hidden="true">'
    return Markup(f"{head}{''.join(shapes)}</svg>")  # noqa: S704  (numbers and our own classes)


def _coordinate(
    value: Fraction | int, scale: tuple[Fraction | int, Fraction | int], length: int = WIDE
) -> int:
    """Return where *value* lies between 0 and *length*, which stand for the two ends of the *scale*."""
    low, high = scale
    return round(Fraction(value - low) * length / (high - low))


def _bar_segments(card: Scorecard) -> list[Fraction]:
    """Return the points that a unit is sure of in each content, and last how many more its total may still gain."""
    if not card.is_classified:
        return []
    sure = [score.points.low or Fraction(0) for score in card.contents.values()]
    _, high = printed_ends(card.total)
    possible = Fraction(0) if high is None or card.total.exact is not None else high - sum(sure)
    return [*sure, max(Fraction(0), possible)]


def _common_scale(bars: Collection[Sequence[Fraction]]) -> tuple[Fraction, Fraction]:
    """Return the ends of a scale that holds all bars, whose negative segments grow to the left of zero."""
    low = min((sum(points for points in bar if points < 0) for bar in bars), default=0)
    high = max((sum(points for points in bar if points > 0) for bar in bars), default=0)
    return Fraction(low), max(Fraction(high), Fraction(1))


def _bar(segments: Sequence[Fraction], scale: tuple[Fraction, Fraction]) -> Iterator[str]:
    """Yield a rectangle for each segment of a unit's bar, in its content's colour; the last is what it may gain."""
    left_end = right_end = Fraction(0)
    for number, points in enumerate(segments):
        if points > 0:
            start, end = right_end, right_end + points
            right_end = end
        else:  # points below zero grow to the left
            start, end = left_end + points, left_end
            left_end = start
        left, right = _coordinate(start, scale), _coordinate(end, scale)
        # The style sheet has `still` for points that may still come, and `c0`, `c1`, … for the contents.
        css_class = "still" if number == len(segments) - 1 else f"c{number % PALETTE}"
        if left < right:  # a segment too thin to see is left out
            yield f'<rect class="{css_class}" x="{left}" width="{right - left}" height="{HIGH}"/>'


def _strokes(
    points: Sequence[Fraction], standard: Fraction, scale: tuple[int, int]
) -> Iterator[str]:
    """Yield the spread of the units' points, on a *scale* in per cent of the standard.

    The first path is a level line from the least to the most, with an upright one at the standard.
    The second has an upright stroke for each unit.
    """
    places = sorted({_coordinate(100 * value / standard, scale) for value in points})
    # In an SVG path, "M x y" moves the pen, "H x" draws across to x, and "V y" draws down to y.
    least_to_most = f"M{places[0]} {HIGH // 2}H{places[-1]}"
    at_standard = f"M{_coordinate(100, scale)} 0V{HIGH}"
    yield f'<path d="{least_to_most}{at_standard}"/>'
    strokes = "".join(f"M{place} 0V{HIGH}" for place in places)
    yield f'<path class="units" d="{strokes}"/>'


def _line(totals: Sequence[Fraction], scale: tuple[Fraction, Fraction]) -> Iterator[str]:
    """Yield a line through a unit's totals at the stages, which are evenly spaced from left to right."""
    low, high = scale
    if low == high:
        low -= 1  # a scale needs some length
    vertices = []
    for stage, total in enumerate(totals):
        x = stage * WIDE // (len(totals) - 1)
        y = HIGH - _coordinate(total, (low, high), HIGH)  # SVG counts from the top
        vertices.append(f"{x} {y}")
    yield f'<path d="M{"L".join(vertices)}"/>'
