"""Rules of a program's own, made from the text of their bodies."""

import linecache
import textwrap

import covenant_rules as cr
from covenant_rules.plugin import Sector

HEADER = """\
import bisect, collections, dataclasses, enum, functools, logging, math, re, statistics, time
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from typing import Annotated
from covenant_rules.plugin import *

NAMES = ("kém", "khá", "tốt")
FIGURES = {
    "x": Annotated[Number, Quantity("percent", low=0, high=100, decimals=3)],
    "n": Annotated[Number, Quantity("count", low=0, high=50)],
    "level": Annotated[str, Quantity("level", names=NAMES)],
    "other": Annotated[str, Quantity("level", names=NAMES)],
    "done": bool,
}
Level = FIGURES["level"]

class Grade(enum.Enum):
    POOR = "kém"
    FAIR = "khá"
    GOOD = "tốt"
"""


def function_of(body, figures=("x",), *, before="", result="Signed", has_file=True):
    """Return the function of *figures* with that *body*, which is an expression unless it has a `return`."""
    lines = body if "return" in body else f"return {body}"
    parameters = ", ".join(f"{name}: FIGURES[{name!r}]" for name in figures)
    signature = f"def rule({parameters}, /) -> {result}:"
    source = f"{HEADER}\n{before}\n{signature}\n{textwrap.indent(lines, '    ')}\n"
    file = "<own rule>" if has_file else "<no file>"
    if has_file:
        linecache.cache[file] = (len(source), None, source.splitlines(keepends=True), file)
    names = {"__name__": "own_rules"}
    exec(compile(source, file, "exec"), names)
    return names["rule"]


def declare(function):
    """Return what the decorator makes of *function*, and the rule that the engine reads."""
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    declared = sector.rule(vi="Quy tắc", en="Rule")(function)
    return declared, cr.Registry.of(sector)[f"own.{function.__name__}"]
