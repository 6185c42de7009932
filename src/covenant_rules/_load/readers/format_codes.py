"""Excel's number format codes, such as `#,##0.0,," tỷ";[Red]-0;"-"`, parsed into how they display a value.

Semicolons divide a code into *sections*: for positive numbers, negative numbers, zero and text. In a section, `0`, `#`
and `?` stand for digits and `@` for the text, and each comma after the digits divides by 1000. A *token* is one such
sign, a quoted or escaped text, or a bracket. `codes` are the tokens in small letters.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Sequence
from functools import lru_cache

from attrs import evolve, field, frozen

from covenant_rules._load.readers.display import PLAIN, UNSEEN, Look, Run
from covenant_rules._load.readers.number_formats import Clock, NumberDisplay

_MAX_CODE_LENGTH = 255  # as in Excel
_NUMBER_SECTIONS = 3  # for positive numbers, negative numbers and zero; a fourth is for text
# A quoted text, an escaped sign, a bracket such as “[Red]”, a word of the syntax such as “General”, or one sign.
_TOKEN = re.compile(
    r'"[^"]*"?|[\\_*].|\[[^\]]*\]|general|am/pm|a/p|e[+-]|.', re.IGNORECASE | re.DOTALL
)
# “[>=1000]”.
_CONDITION = re.compile(
    r"\[(<=|>=|<>|[<>=]) *(-?[0-9]+(?:\.[0-9]+)?(?:e[+-]?[0-9]+)?)\]", re.IGNORECASE
)
# “[Red]”.
_COLOUR = re.compile(r"\[(red|blue|green|magenta|cyan|yellow|color ?[0-9]+)\]", re.IGNORECASE)
# “[h]”, which counts hours beyond a day.
_ELAPSED = re.compile(r"\[(h+|m+|s+)\]")
_COMPARISONS: dict[str, Callable[[float, float], bool]] = {
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "=": operator.eq,
    "<>": operator.ne,
}
_DIGITS = ("0", "#", "?", "general", "@")
_NO_TEXT = ("_", "*", "[")  # padding, filling, and what brackets say of colour and language


@frozen
class _Section:
    """One section of a code. A *condition*, such as `(">=", 1000)`, says for which numbers it is."""

    display: NumberDisplay
    condition: tuple[str, float] | None = None


@frozen
class NumberFormat:
    """A parsed code.

    Attributes:
        text: the pieces that stand around a text; one piece alone stands instead of it.
    """

    sections: tuple[_Section, ...] = ()
    text: tuple[str, ...] = ("", "")

    def display_of(self, number: float) -> NumberDisplay:
        """Return how the format displays *number*."""
        sections = self.sections
        if not sections:
            return NumberDisplay()
        if any(section.condition for section in sections):
            return _conditional_display(sections, number)
        if number < 0 and len(sections) > 1:  # that section writes its own sign
            return evolve(sections[1].display, adds_minus=False)
        if number == 0 and len(sections) == _NUMBER_SECTIONS:
            return sections[-1].display
        return sections[0].display

    def runs_of(self, runs: Sequence[Run]) -> Sequence[Run]:
        """Return a text as the format displays it."""
        before, *after = self.text
        if not after:  # the section has no `@`, so its own words hide the text
            return [*(Run(run.text, UNSEEN) for run in runs), Run(before)]
        if not runs or not "".join(self.text).strip():
            return runs
        return [Run(before, runs[0].look), *runs, Run(after[0], runs[-1].look)]


@frozen
class CellStyle:
    """How Excel displays a cell."""

    number_format: NumberFormat = field(factory=NumberFormat)
    look: Look = PLAIN

    @property
    def affects_text(self) -> bool:
        """Whether a text is displayed otherwise than it is stored."""
        return self.look != PLAIN or self.number_format.text != ("", "")


def _conditional_display(sections: Sequence[_Section], number: float) -> NumberDisplay:
    """Return the display of the first section whose condition holds, in a code such as `[>=1000]0.0,"k";0`."""
    for index, section in enumerate(sections):
        # The middle one of three is for negative numbers, unless it says otherwise.
        is_middle = index == 1 and len(sections) == _NUMBER_SECTIONS
        condition = section.condition or (("<", 0) if is_middle else None)
        if condition is None:
            return section.display
        comparison, limit = condition
        if _COMPARISONS[comparison](number, limit):
            # A section for negative numbers alone writes its own sign.
            is_for_negatives = comparison in ("<", "<=") and limit <= 0
            return evolve(section.display, adds_minus=not is_for_negatives)
    return NumberDisplay()


@lru_cache(maxsize=1024)
def parse_format(code: str) -> NumberFormat:
    """Return the meaning of a format code.

    >>> display = parse_format('#,##0.0,," triệu"').display_of(1_500_000)
    >>> display.divisor, display.places, display.after
    (1000000, 1, ' triệu')
    """
    sections: list[list[str]] = [[]]
    for token in _TOKEN.findall(code[:_MAX_CODE_LENGTH] or "General"):
        if token == ";":  # noqa: S105  (no password)
            sections.append([])
        else:
            sections[-1].append(token)
    # All sections are for numbers.
    if len(sections) <= _NUMBER_SECTIONS and "@" not in sections[-1]:
        return NumberFormat(tuple(map(_section, sections)))
    # The section for text is the fourth, or a last one with `@`. It is cut where the cell's text goes, which a null
    # character marks for a moment: `"("@")"` gives the pieces `(` and `)`.
    *numbers, text = sections[: _NUMBER_SECTIONS + 1]
    pieces = "".join(
        "\0" if token.lower() in ("@", "general") else _literal(token) for token in text
    )
    return NumberFormat(tuple(map(_section, numbers)), tuple(pieces.split("\0")))


def _literal(token: str) -> str:
    """Return what a token that stands for no digit prints."""
    if token.startswith("[$"):  # a currency and its language, as in [$₫-42A]
        return token[2:-1].partition("-")[0]
    if token.startswith(_NO_TEXT):
        return ""
    return token[1:] if token.startswith("\\") else token.strip('"')


def _section(tokens: Sequence[str]) -> _Section:
    """Return what one section displays: a date or time, only words, or digits with words around them."""
    match = next(filter(None, map(_CONDITION.fullmatch, tokens)), None)
    condition = (match[1], float(match[2])) if match else None
    codes = [token.lower() for token in tokens]
    if clock := _clock(codes):
        return _Section(NumberDisplay(clock=clock), condition)
    if not any(code in _DIGITS for code in codes):
        words = "".join(map(_literal, tokens))
        return _Section(NumberDisplay(before=words, has_digits=False), condition)
    start, end = _number_span(codes)
    # What stands around the digits is kept as words, but for the per cent sign, which has a field of its own.
    display = NumberDisplay(
        before="".join(_literal(token) for token in tokens[:start] if token != "%"),  # noqa: S105
        after="".join(_literal(token) for token in tokens[end:] if token != "%"),  # noqa: S105
        percent="%" in codes,
        is_coloured=any(map(_COLOUR.fullmatch, tokens)),
        alters_digits=codes.count("%") > 1,  # each multiplies by 100
    )
    return _Section(_with_digits(display, codes[start:end]), condition)


def _number_span(codes: Sequence[str]) -> tuple[int, int]:
    """Return the start and end of the codes that print the number: its digits, and the signs that belong to them."""
    digits = [index for index, code in enumerate(codes) if code in _DIGITS]
    start = digits[0]
    if start and codes[start - 1] == ".":  # as in `.00`
        start -= 1
    end = digits[-1] + 1
    # A fixed denominator follows in `# ?/4`, and commas that divide in `0.0,,`.
    is_fraction = codes[end - 1 : end + 1] == ["?", "/"]
    trailing = "/123456789" if is_fraction else ",."
    while end < len(codes) and codes[end] in trailing:
        end += 1
    return start, end


def _clock(codes: Sequence[str]) -> Clock | None:
    """Return what a code of dates and times displays; None for any other code."""
    letters = set(codes) & set("dmyhs")
    if any(map(_ELAPSED.fullmatch, codes)):
        return Clock.ELAPSED
    if not letters:
        return None
    # `m` alone is a month, and a time with AM or PM is no duration.
    if letters & set("dy") or letters == {"m"} or {"am/pm", "a/p"} & set(codes):
        return Clock.DATE
    if "s" not in letters:
        return Clock.HOURS_MINUTES
    return Clock.HOURS_MINUTES_SECONDS if "h" in letters else Clock.MINUTES_SECONDS


def _with_digits(display: NumberDisplay, codes: Sequence[str]) -> NumberDisplay:
    """Return *display* with the divisor and decimal places of the number's codes: a million and 1 for `#,##0.0,,`."""
    if {"/", "e+", "e-"} & set(codes):  # a fraction or an exponent only rounds the number
        return display
    # Reduce the codes to digits, commas and the point, with an apostrophe for any text between the digits. Such text
    # makes them look like another number: `0"."0` shows 15 as 1.5.
    pattern = ""
    for code in codes:
        if code in (*_DIGITS, ",", "."):
            pattern += code
        elif _literal(code):
            pattern += "'"
    # Such text is harmless where it separates thousands, as in #"."##0.
    ungrouped = re.sub(r"'(?=[0#?]{3}(?![0#?]))", "", pattern)
    digits = ungrouped.rstrip(",.")
    whole, point, decimals = digits.partition(".")
    # Each comma after the last digit, or just before the point, divides by 1000. One between digits only groups them.
    commas_at_end = ungrouped[len(digits) :].count(",")
    commas_before_point = len(whole) - len(whole.rstrip(","))
    # `0` always prints a digit, while `#` and `?` may print none.
    has_fixed_places = set(decimals) == {"0"} if point else whole.endswith("0")
    return evolve(
        display,
        divisor=1000 ** (commas_at_end + commas_before_point),
        places=len(decimals) if has_fixed_places else None,
        alters_digits=display.alters_digits or "'" in ungrouped,
    )
