"""Random rules that send several figures through one loop, look-up, set or shared function.

The expected points are those of the undecorated function on real names, members, answers and days.
`python -m tests.properties.level_source 5000` runs a long campaign; a second number is the first seed.
"""

import sys
from collections import Counter
from datetime import date
from fractions import Fraction
from itertools import cycle, product
from random import Random
from typing import NamedTuple

import covenant_rules as cr
from covenant_rules.plugin import Band, Row, Sector, Table

from .rule_source import function_of

HEADER = """\
import collections, enum, itertools, operator
from datetime import date
from typing import Annotated, Literal
from covenant_rules.plugin import *

Grade = enum.Enum("Grade", {"POOR": "poor", "FAIR": "fair", "GOOD": "good"})
Conduct = enum.Enum("Conduct", ["FAIR", "GOOD", "BEST"])
Label = enum.StrEnum("Label", {"KEM": "Kém", "KHA": "Khá", "TOT": "Tốt"})
Place = enum.IntEnum("Place", ["FIRST", "SECOND", "THIRD"])
Count = Annotated[int, Quantity("count", low=0, high=1000)]

def level(kind, *names):
    return Annotated[kind, Quantity("level", names=names)]

def pick(table, key):
    return table.get(key, 0)
"""


class Kind(NamedTuple):
    """A kind of figure: its annotation, and each value as Python writes it and as a report gives it."""

    annotation: str
    written: tuple[str, ...]
    reported: tuple[object, ...]


def names(*words):
    return Kind(f"level(str, *{words})", tuple(map(repr, words)), words)


def members(enum, *words):
    return Kind(f"level({enum}, *{words})", tuple(f"{enum}.{word.upper()}" for word in words), words)


LEVELS = (
    names("poor", "fair", "good"),
    names("fair", "good", "best"),
    names("không gửi", "chậm", "đúng hạn"),
    names("1", "2", "3"),
    members("Grade", "poor", "fair", "good"),
    members("Conduct", "fair", "good", "best"),
    members("Label", "kem", "kha", "tot"),
    members("Place", "third", "second", "first"),
)
DAYS = (date(2026, 4, 30), date(2026, 5, 1), date(2026, 9, 2))
ANSWER = Kind("bool", ("False", "True"), (False, True))
DAY = Kind('Annotated[date, Quantity("date")]', tuple(f"date{day.timetuple()[:3]}" for day in DAYS), DAYS)

# In a form, ALL is the figures, ONE a value of one of them, SOME a set of such values, and TABLE has points for some.
# WHOLE has points for every value, and `q` is one of the figures.
WORTHS = (
    "TABLE.get(q, 0)", "WHOLE[q]", "pick(TABLE, q)", "(3 if q in SOME else 0)", "(2 if q in set(TABLE) else 0)",
    "(4 if SOME.isdisjoint([q]) else 1)", "(5 if q == ONE else 0)", "operator.getitem(WHOLE, q)",
    "collections.defaultdict(int, TABLE)[q]", "{'loose': TABLE, 'strict': WHOLE}[mode].get(q, 0)",
    "bands(TABLE.get(q, 0), table)",
)  # fmt: skip
POINTS = (
    "sum(WORTH for q in ALL)", "min(WORTH for q in ALL)", "(7 if all(WORTH > 0 for q in ALL) else 0)",
    "sum(n * WORTH for n, q in enumerate(ALL, 1))", "sum(WORTH * n for q, n in collections.Counter(ALL).items())",
    "collections.Counter(ALL)[ONE]", "len(set(ALL))", "(6 if ONE in set(ALL) else 1)", "len(set(ALL) & SOME)",
    "(8 if set(ALL) <= SOME else 2)", "(3 if SOME.issuperset(ALL) else 0)", "{PAIR: 9}.get((a, b), 0)",
    "len(list(itertools.groupby(ALL)))", "(4 if a == b else 0)", "list(ALL).count(ONE)",
)  # fmt: skip
OPENINGS = (
    "",
    "",
    "if a == FIRST:\n        return 0\n    ",
    "if share > 97.5 and b != SECOND:\n        return 1\n    ",
)
ENDINGS = ("", "", " * (share > 40)", " + pick(OTHERS, other)", " + (mode == 'strict')")
# Narrow bands of a quotient, which figures that are drawn apart seldom meet, each with a part of `DUE` inside it.
DUE = 200
BANDS = {"due > 0 and 0.9 <= done / due < 0.95": 181, "1.05 * due <= done < 1.1 * due": 213}
TABLE = Table(("value",), (Row((Band.parse(">= 3", Fraction),), Fraction(2)),), Fraction(1))


def write(dice, band):
    """Return the source of a rule, and the kinds of its figures that are no numbers. They count only in the *band*."""
    first = dice.choice(LEVELS)
    second = dice.choice([first, dice.choice([kind for kind in LEVELS if _can_meet(first, kind)])])
    kinds = {"a": first, "b": second, "c": first, "other": dice.choice([ANSWER, DAY])}
    values = list(dict.fromkeys(first.written + second.written))

    def table(keys):
        return "{" + ", ".join(f"{key}: {dice.randint(1, 5)}" for key in keys) + "}"

    guard = f"if not ({band}):\n        return 0\n    " if band else ""
    body = f"{dice.choice(OPENINGS)}{guard}return {dice.choice(POINTS)}{dice.choice(ENDINGS)}"
    for word, text in {
        "WORTH": dice.choice(WORTHS),
        "ALL": "(a, b, c)",
        "PAIR": f"({dice.choice(first.written)}, {dice.choice(second.written)})",
        "a == FIRST": f"a == {dice.choice(first.written)}",
        "b != SECOND": f"b != {dice.choice(second.written)}",
        "ONE": dice.choice(values),
    }.items():
        body = body.replace(word, text)
    parameters = ", ".join(f"{name}: {kind.annotation}" for name, kind in kinds.items())
    modes = ("loose", "strict") if "mode" in body else ("loose",)  # each choice is traced apart
    source = f"""{HEADER}
SOME = {{{", ".join(dice.sample(values, 2))}}}
TABLE = {table(dice.sample(values, len(values) - 1))}
WHOLE = {table(values)}
OTHERS = {table(kinds["other"].written[1:])}

def rule({parameters}, share: Annotated[Number, Quantity("percent", low=0, high=100)], done: Count, due: Count, /, *,
         mode: Literal[{modes}], table: Annotated[Table, TableOver(Shape.BANDS, ("share",))]) -> Signed:
    {body}
"""
    return source, kinds


def _can_meet(first, second):
    """Say whether Python and the manual agree on two kinds: a name equals its member only in the manual."""
    is_mixed = ("str" in first.annotation) != ("str" in second.annotation)
    return not is_mixed or set(first.reported).isdisjoint(second.reported)


def judge(seed, band=""):
    """Return `equal` or the code of the refusal, for the rule of *seed*."""
    dice = Random(seed)
    source, kinds = write(dice, band)
    plain = function_of(source)
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    declared = sector.rule(vi="Quy tắc", en="Rule")(function_of(source, has_file=True))
    try:
        rule = cr.Registry.of(sector)["own.rule"]
    except cr.CovenantError as error:
        return error.diagnostics[0].code
    pairs = [list(zip(kind.written, kind.reported, strict=True)) for kind in kinds.values()]
    (mode,) = (parameter for parameter in rule.settings if parameter.choices)
    for number, figures in enumerate(product(*pairs)):
        numbers = (dice.choice([0, 41, 98]), BANDS.get(band, 0), DUE)
        settings = {"mode": dice.choice(mode.choices), "table": TABLE}
        expected = plain(*(eval(written, plain.__globals__) for written, _ in figures), *numbers, **settings)
        reported = [value for _, value in figures]
        shown = f"seed {seed}: {reported}, {numbers}\n{source.removeprefix(HEADER)}"
        assert rule.points(*reported, *numbers, **settings) == expected, shown
        if seed % 3 == 0 and number % 7 == 0:  # a direct call traces the rule again, and copies it each time
            assert declared(*reported, *numbers, **settings) == expected, shown
    return "equal"


if __name__ == "__main__":
    count, first_seed = map(int, [*sys.argv[1:], 0][:2])
    verdicts = map(judge, range(first_seed, first_seed + count), cycle(["", *BANDS]))
    print(dict(Counter(verdicts).most_common()))
