"""What the templates of the page are made of: words in both languages, points, and drawings.

No text becomes markup: templates escape what they show, and drawings are shapes without a word. What a
drawing shows stands as numbers in the same row.
"""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cache, lru_cache
from hashlib import sha256
from importlib.resources import files
from pathlib import PurePath
from typing import TYPE_CHECKING

from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.printed_numbers import (
    format_points,
    points_number,
    points_text,
    printed_ends,
    printed_points,
)
from covenant_rules.compiled.titles import content_number, printed_number
from covenant_rules.formula.interval import Interval
from covenant_rules.output.wording.standings import total_text
from covenant_rules.text.language import Text, word
from covenant_rules.text.stages import stage_name

if TYPE_CHECKING:
    from jinja2.bccache import Bucket

    from covenant_rules.output.wording.tables import PointsTable, Series
    from covenant_rules.scoring.scorecard import Scorecard
    from covenant_rules.scoring.standing import Standings
from jinja2 import BytecodeCache, Environment, PackageLoader, StrictUndefined
from markupsafe import Markup, escape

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
    """Return the templates with the words, numbers and drawings that they use."""
    found = Environment(
        loader=PackageLoader(__package__),
        bytecode_cache=_compiled_templates(),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    style = files(__package__).joinpath("templates/page.css").read_text(encoding="utf-8")
    rounding = standings.covenant.rounding
    stacks = {result.card.unit: _stack(result.card) for result in standings}
    low = min((sum(p for p in parts if p < 0) for parts in stacks.values()), default=0)
    high = max((sum(p for p in parts if p > 0) for parts in stacks.values()), default=0)
    scale = (Fraction(low), max(Fraction(high), Fraction(1)))  # all bars have one

    def shown(points: Interval | Fraction) -> Markup:
        """Return points at the decimals of the covenant."""
        range_ = points if isinstance(points, Interval) else Interval.point(points)
        return both(Text.each(lambda at: format_points(printed_points(range_, rounding), at)))

    def say(key: str, *values: object) -> Markup:
        return both(word(f"page.{key}").filled(*values))

    def total(card: Scorecard) -> Markup:
        return both(Text.each(lambda at: total_text(card, rounding, at)))

    kept = lru_cache(MOST_KEPT, typed=True)  # units have most words and many numbers in common
    added = kept(_added)
    found.globals |= {
        "style": Markup(style),  # noqa: S704  (our own style sheet)
        "style_hash": b64encode(sha256(style.encode()).digest()).decode(),
        "say": kept(say),
        "word": lambda key, *values: both(word(key).filled(*values)),
        "number_of": lambda content: content_number(standings.covenant, content),
        "printed_number": printed_number,
        "each": Text.each,
        "pair": _pair,
        "columns_of": _columns,
        "stage": stage_name(standings.stage),
        "place": lambda span: f"{PurePath(span.file).name}:{span.line}",  # no folder is told
        "palette": PALETTE,
        "bar": lambda unit: _drawing(_bar(stacks[unit], scale)),
        "strokes": lambda *about: _drawing(_strokes(*about)),
        "line": lambda *about: _drawing(_line(*about)),
    }
    found.filters |= {
        "both": both,
        "coded": coded,
        "shown": kept(shown),
        "total": total,
        "number": kept(lambda value: Text.each(lambda at: points_number(value, at))),
        "added": lambda entry: added(entry.points, line=entry.kind in EFFECTS),
    }
    return found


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


def _pair(vi: str, en: str) -> Markup:
    return both(Text(vi=vi, en=en))


def _columns(table: PointsTable) -> list[tuple[Series, list[Markup]]]:
    """Return the series with their cells; the total stands first, where a telephone shows it."""
    ordered = sorted(table.series, key=lambda series: series.kind != "total")
    return [
        (series, [*map(_pair, table.texts(series, "vi"), table.texts(series, "en"))])
        for series in ordered
    ]


def coded(text: Markup) -> Markup:
    """Return *text* with what stands in backticks set as code.

    >>> coded(both(Text.same("sửa `scale`")))
    Markup('sửa <code>scale</code>')
    """
    return Markup(re.sub("`([^`<>]+)`", r"<code>\1</code>", str(text)))  # noqa: S704  (is escaped)


def _added(points: Interval, *, line: bool) -> Markup:
    """Return what an entry adds; of a step that waits for evidence only that it is not decided."""
    if points.exact is not None:
        signed = points.exact != 0
        return both(Text.each(lambda at: points_text(points, at, signed=signed)))
    if not line:
        return both(word("page.undecided"))
    ends = (
        Text.same("…") if end is None else Text.each(lambda at, end=end: points_number(end, at))  # type: ignore[misc]
        for end in printed_ends(points)
    )
    return both(word("page.to").filled(*ends))


def _drawing(shapes: Iterable[str]) -> Markup:
    """Return *shapes*, made of whole numbers and names of classes, as a picture for the eye alone."""
    head = f'<svg viewBox="0 0 {WIDE} {HIGH}" preserveAspectRatio="none" aria-hidden="true">'
    return Markup(f"{head}{''.join(shapes)}</svg>")  # noqa: S704  (numbers and our own classes)


def _at(
    value: Fraction | int, ends: tuple[Fraction | int, Fraction | int], room: int = WIDE
) -> int:
    """Return where *value* stands in *room* on a scale between *ends*."""
    low, high = ends
    return round(Fraction(value - low) * room / (high - low))


def _stack(card: Scorecard) -> list[Fraction]:
    """Return what every content has for certain, and last how much more the total may still become."""
    if not card.is_classified:
        return []
    parts = [score.points.low or Fraction(0) for score in card.contents.values()]
    _, high = printed_ends(card.total)
    more = Fraction(0) if high is None or card.total.exact is not None else high - sum(parts)
    return [*parts, max(Fraction(0), more)]


def _bar(stack: Sequence[Fraction], ends: tuple[Fraction, Fraction]) -> Iterator[str]:
    """Yield a bar of stacked points; those below zero grow to the left."""
    reached = {True: Fraction(0), False: Fraction(0)}
    for number, points in enumerate(stack):
        start = reached[points > 0]
        reached[points > 0] += points
        left, right = sorted((_at(start, ends), _at(start + points, ends)))
        kind = "still" if number == len(stack) - 1 else f"c{number % PALETTE}"
        if left < right:
            yield f'<rect class="{kind}" x="{left}" width="{right - left}" height="{HIGH}"/>'


def _strokes(
    points: Sequence[Fraction], standard: Fraction, scale: tuple[int, int]
) -> Iterator[str]:
    """Yield a stroke for each unit on a line from the least to the most, and a thin one for the standard."""
    places = sorted({_at(100 * one / standard, scale) for one in points})
    yield f'<path d="M{places[0]} {HIGH // 2}H{places[-1]}M{_at(100, scale)} 0V{HIGH}"/>'
    yield f'<path class="units" d="{"".join(f"M{place} 0V{HIGH}" for place in places)}"/>'


def _line(totals: Sequence[Fraction], ends: tuple[Fraction, Fraction]) -> Iterator[str]:
    """Yield a line through the totals of the stages."""
    low, high = ends
    heights = [HIGH - _at(one, (low - (low == high), high), HIGH) for one in totals]
    steps = [f"{n * WIDE // (len(totals) - 1)} {height}" for n, height in enumerate(heights)]
    yield f'<path d="M{"L".join(steps)}"/>'
