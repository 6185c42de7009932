"""The line of a file that a diagnostic points at, printed with the fault underlined.

A `Span` is a location: a `line` and a `column`, counted from 1, the `length` of the fault, and the `text` of that
line. A value that a program gave has a `path` instead, such as `contents[0].points`.
"""

from __future__ import annotations

from covenant_rules._common.display import sanitised, terminal_width
lazy from covenant_rules._common.diagnostics import Span

_WIDEST_EXCERPT = 160  # characters
_CONTEXT_BEFORE = 20  # characters that a cut line keeps before the fault, at least


def excerpt_lines(span: Span, *, arrow: str) -> list[str]:
    """Return the location after an *arrow*, and under it the numbered line with carets below the fault."""
    location = f"  {arrow} {sanitised(str(span) + row_label(span))}"
    has_line_to_show = span.path is None and span.text.strip()
    if not has_line_to_show:
        return [location]
    # The carets are placed by terminal cells, since accents take none and some characters take two.
    start = span.column - 1
    end = start + span.length
    visible, offset = _visible_part(span.text, start, end)
    visible_end = min(end, offset + len(visible))
    indent = " " * terminal_width(span.text[offset:start])
    carets = "^" * max(1, terminal_width(span.text[start:visible_end]))
    gutter = " " * len(str(span.line))
    return [
        location,
        f" {gutter} |",
        f" {span.line} | {sanitised(visible)}",
        f" {gutter} | {indent}{carets}",
    ]


def _visible_part(line: str, start: int, end: int) -> tuple[str, int]:
    """Return the part of a long *line* around the fault from *start* to *end*, and the offset of that part."""
    if len(line) <= _WIDEST_EXCERPT:
        return line, 0
    # Begin a little before the fault, and early enough that its end comes at about the middle.
    offset = max(0, min(start, end - _WIDEST_EXCERPT // 2) - _CONTEXT_BEFORE)
    return line[offset : offset + _WIDEST_EXCERPT], offset


def row_label(span: Span) -> str:
    """Return the unit and measure of a value in a program's rows, in brackets; "" for any other location."""
    return f" ({span.text})" if span.path is not None and span.text else ""
