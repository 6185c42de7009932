"""A rule means what is written, in the engine and in a direct call. Expected points are worked out by hand."""

import pickle
from fractions import Fraction
from typing import Annotated

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr
from covenant_rules._engine.formula.tracer.floats import number_meant
from covenant_rules.plugin import Number, Points, Quantity, Sector

THIRD = Fraction(1, 3)
SETTINGS = """\
@dataclasses.dataclass(frozen=True)
class Settings:
    limit: float = 0.9
    weights: tuple = (0.1, 0.2)

    def met(self, value):
        return int(value) / 100 >= self.limit

settings = Settings()
"""
CARD = """\
class Card:
    def __init__(self):
        self.parts = {"base": 0.5}

    @property
    def total(self):
        return sum(self.parts.values())
"""
RANK = "Rank = enum.IntEnum('Rank', ['KÉM', 'KHÁ', 'TỐT'])"  # numbered from 1

# The body, the figures, the points, and what stands before the function.
ANYWHERE = [
    ("10 if x / 100 >= 0.9 else 0", {"x": 90}, 10, ""),
    ("10 if x / 100 >= Number(0.9) else 0", {"x": 90}, 10, ""),
    ("10 if x / 100 >= Fraction(0.9) else 0", {"x": 90}, 10, ""),
    ("10 if Decimal(0.9) <= x / 100 else 0", {"x": 90}, 10, ""),
    ("10 if x >= LIMIT else 0", {"x": 0.9}, 10, "LIMIT = 0.9"),
    ("10 if x <= 0.1 + 0.2 else 0", {"x": 0.3}, 10, ""),
    ("x * (1 / 3)", {"x": 1}, THIRD, ""),
    ("x * THIRD", {"x": 30}, 10, "THIRD = 1 / 3"),
    ("x * sum(WEIGHTS.values())", {"x": 1}, 1, "WEIGHTS = dict.fromkeys(range(10), 0.1)"),
    ("total = 1.0\nif x > 5:\n    total -= 0.9\nreturn x if total >= 0.1 else 0", {"x": 6}, 6, ""),
    ("weighted(x)", {"x": 3}, Fraction("0.3"), "def weighted(v, w=0.1): return float(v) * w"),
    ("half(x)", {"x": 3}, Fraction("1.5"), "half = functools.cache(lambda v: v * 0.5)"),
    ("tenth(x)", {"x": 3}, Fraction("0.3"), "tenth = functools.partial(lambda a, b: a * b, 0.1)"),
    ("bisect.bisect(LIMITS, x)", {"x": 0.9}, 2, "LIMITS = [0.5, 0.9, 1.1]"),
    ("bands(x, {'>= 0.9': 0.7, 'otherwise': 0})", {"x": 0.9}, Fraction("0.7"), ""),
    ("clamp(x, 0, 0.7)", {"x": 5}, Fraction("0.7"), ""),
    ("match x:\n    case 0.9:\n        return 1\nreturn 0", {"x": 0.9}, 1, ""),
    ("1 if x in {0.1, 0.9} else 0", {"x": 0.9}, 1, ""),
    ("next(p for t, p in ((5, 1), (math.inf, 2)) if x < t)", {"x": 7}, 2, ""),
    ("min(x, float('inf'))", {"x": 7}, 7, ""),
    ("int(x)", {"x": 57.5}, 57, ""),
    ("int(x - 60)", {"x": 57.5}, -2, ""),
    ("int(x) + int(x / 2) + int(x / 3)", {"x": 57.5}, 104, ""),
    ("int(x) / 3", {"x": 1.5}, THIRD, ""),
    ("min(x, 50) / 150", {"x": 60}, THIRD, ""),
    ("round(x, 2)", {"x": 2.675}, Fraction("2.68"), ""),
    ("float(f'{x:.2f}')", {"x": 2.675}, Fraction("2.68"), ""),
    ("Decimal(str(x)).quantize(Decimal('0.01'), ROUND_HALF_UP)", {"x": 2.665}, Fraction("2.67"), ""),
    ("min(Decimal('2'), x) * Decimal('0.5')", {"x": 3}, 1, ""),
    ("from decimal import Decimal as D\nreturn D(x) / 3", {"x": 1}, THIRD, ""),
    ("statistics.mean([x, 1, 0.5])", {"x": 0}, Fraction("0.5"), ""),
    ("0 if math.isnan(x) else math.fabs(x - 5)", {"x": 3}, 2, ""),
    ("x if isinstance(x, (int, float)) else 0", {"x": 3}, 3, ""),
    ("x * (2 if type(STEP) is int else 3)", {"x": 3}, 6, "STEP = 5"),
    ("logging.debug(f'{x:.1f} %s', x)\nreturn 1 if x > 5 else 0", {"x": 6}, 1, ""),
    ("0.9 ** int(n)", {"n": 2}, Fraction("0.81"), ""),
    ("1 if level == 'tốt' else 0", {"level": "tốt"}, 1, ""),
    ("1 if level in {'khá', 'tốt'} else 0", {"level": "kém"}, 0, ""),
    ("match level:\n    case 'khá':\n        return 1\nreturn 0", {"level": "khá"}, 1, ""),
    ("T['points'].get(level, 0)", {"level": "khá"}, 5, "T = {'points': {'tốt': 10, 'khá': 5}}"),
    ("{2: 10, 1: 5}.get(level, 0)", {"level": "khá"}, 5, ""),
    ("{2: 10}.get(level, 0) + {'tốt': 1}.get(level, 0)", {"level": "tốt"}, 11, ""),
    ("{'KHÁ': 3}.get(level.strip().upper(), 0)", {"level": "khá"}, 3, ""),
    ("NAMES.index(level) * 2", {"level": "tốt"}, 4, ""),
    ("1 if re.match('k', level) else 0", {"level": "khá"}, 1, ""),
    ("if not level:\n    return -1\nreturn {'kém': 1}.get(level, 2)", {"level": "kém"}, 1, ""),
    ("bands(level, {'tốt': 2, 'otherwise': 0})", {"level": "tốt"}, 2, ""),
    ("level / 2 if level != 'kém' else 5", {"level": "khá"}, Fraction("0.5"), ""),
    ("1 if level == Grade.GOOD else 0", {"level": "tốt"}, 1, ""),
    ("1 if level >= Grade.FAIR else 0", {"level": "khá"}, 1, ""),
    ("{Grade.GOOD: 7}.get(level, 0)", {"level": "tốt"}, 7, ""),
    ("{Grade.GOOD: 7}.get(Grade(level), 0)", {"level": "tốt"}, 7, ""),
    ("1 if level == Rank.KHÁ else 0", {"level": "khá"}, 1, RANK),
    ("{Rank.KÉM: 1, Rank.KHÁ: 2, Rank.TỐT: 3}[level]", {"level": "kém"}, 1, RANK),
    ("{('tốt', True): 4}.get((level, done), 0)", {"level": "tốt", "done": True}, 4, ""),
    ("collections.Counter([level, other])['tốt']", {"level": "tốt", "other": "tốt"}, 2, ""),
    ("1 if 'kém' in {level, other} else 0", {"level": "tốt", "other": "kém"}, 1, ""),
    ("1 if level > other or other == 'tốt' else 0", {"level": "khá", "other": "kém"}, 1, ""),
    ("{True: 2.5, False: 0}[done]", {"done": True}, Fraction("2.5"), ""),
    ("{Word.A: 3}.get(level, 0)", {"level": "tốt"}, 3, "Word = enum.StrEnum('Word', {'A': 'tốt'})"),
    ("1 if x >= Cut.A else 0", {"x": 0.9}, 1, "Cut = enum.Enum('Cut', {'A': 0.9}, type=float)"),
    ("1 if math.isclose(x, 0.9) else 0", {"x": 0.9}, 1, ""),
    ("(Decimal(x) / 10).to_integral_value(ROUND_HALF_UP)", {"x": 25}, 3, ""),
    ("[0, 3][done]", {"done": True}, 3, ""),
    ("1 if done & (x > 5) else 0", {"done": True, "x": 6}, 1, ""),
    ("card = Card()\ncard.parts['x'] = x\nreturn card.total", {"x": 1}, Fraction("1.5"), CARD),
]
WITH_SOURCE = [
    ("passed = 29 if x > 5 else 0\nreturn 1 if passed / 100 * 100 >= 29 else 0", {"x": 6}, 1, ""),
    ("x * 0.1234567890123456", {"x": 1}, Fraction("0.1234567890123456"), ""),
    ("settings.met(x) * sum(settings.weights)", {"x": 90}, Fraction("0.3"), SETTINGS),
    ("logging.debug('%d of %s' % (x, 5))\nreturn x", {"x": 2}, 2, ""),
    ("1 if done is True else 0", {"done": True}, 1, ""),
    ("1 if (x > 5) is not False else 0", {"x": 6}, 1, ""),
    ("match done, x > 5:\n    case True, False:\n        return 1\nreturn 0", {"done": True, "x": 1}, 1, ""),
    ("1 if level is Grade.GOOD else 0", {"level": "tốt"}, 1, ""),
    ("{0: 10, 1: 5}.get(n, 0)", {"n": 1}, 5, ""),
]


def check(body, figures, points, before, *, has_file):
    declared, rule = declare(function_of(body, figures, before=before, has_file=has_file))
    exact = [Fraction(str(value)) if type(value) is float else value for value in figures.values()]

    assert rule.points(*exact) == points
    assert declared(*figures.values()) == points
    assert declared(*exact) == points
    assert [warning.code for warning in rule.reading.warnings] == ([] if has_file else ["W358"])


@pytest.mark.parametrize("has_file", [True, False])
@pytest.mark.parametrize(("body", "figures", "points", "before"), ANYWHERE, ids=[x[0] for x in ANYWHERE])
def test_an_idiom_gives_its_points(body, figures, points, before, has_file):
    check(body, figures, points, before, has_file=has_file)


@pytest.mark.parametrize(("body", "figures", "points", "before"), WITH_SOURCE, ids=[x[0] for x in WITH_SOURCE])
def test_an_idiom_that_needs_the_source_gives_its_points(body, figures, points, before):
    check(body, figures, points, before, has_file=True)


@pytest.mark.parametrize("body", ["1 if done is True else 0", "1 if level is Grade.GOOD else 0", "{0: 10}.get(n, 0)"])
def test_without_its_source_such_an_idiom_is_refused(body):
    with pytest.raises(cr.CovenantError, match=r"P164|P166"):
        declare(function_of(body, ("done", "level", "n"), has_file=False))


@pytest.mark.parametrize("good", ["'tốt'", "Grade.GOOD", "2"])
def test_a_computed_level_may_be_returned_by_name(good):
    _, rule = declare(function_of(f"{good} if x >= 8.5 else 'kém'", result="Level"))

    assert [rule.points(x) for x in ("8.4", "8.5")] == [0, 2]


def test_a_float_that_python_computed_is_read_rightly_or_not_at_all():
    quotients = [Fraction(top, bottom) for top in range(1, 60) for bottom in (3, 7, 11, 365, 1000)]
    roots = [number**0.5 for number in range(2, 1000) if (number**0.5) % 1]

    assert [number_meant(float(number)) for number in quotients] == quotients
    assert all(number_meant(float(number) * 100) in (number * 100, None) for number in quotients)
    assert {number_meant(root) for root in roots} == {None}


def test_a_source_that_was_edited_after_the_import_is_not_read():
    function = function_of("1 if x >= 5 else 0")
    function_of("1 if x > 5 else 0")  # the same file

    assert declare(function)[1].points(5) == 1


def test_a_rule_may_hand_a_float_to_another_library():
    declared, rule = declare(function_of("time.sleep(0.0)\nreturn x / 2"))

    assert rule.points(3) == declared(Fraction(3)) == Fraction(3, 2)


office = Sector("office", vi="Văn phòng", en="Office", api=1)
Share = Annotated[Number, Quantity("percent", low=0, high=100, decimals=1)]
LIMITS = {"full": 0.9}
calls = 0


@office.rule(vi="Đạt", en="Met")
def met(share: Share, /, *, points: Points) -> Points:
    global calls  # noqa: PLW0603
    calls += 1
    return points * (share / 100 >= LIMITS["full"])


@office.rule(vi="Một nửa", en="Half")
def half(share: Share, /, *, points: Points) -> Points:
    return 0.5 * met(share, points=points)


def test_a_rule_may_call_another():
    assert cr.Registry.of(office)["office.half"].points(90, points=10) == 5
    assert repr(half(90.0, points=10)) == "Fraction(5, 1)"


def test_the_objects_of_the_author_stay_as_they_are(monkeypatch):
    cr.Registry.of(office)
    assert type(LIMITS["full"]) is float

    monkeypatch.setitem(LIMITS, "full", 0.8)

    assert met(80, points=10) == 10


@pytest.mark.bulk
def test_a_rule_is_traced_once():
    criterion = cr.Criterion("1", "Đạt", 10, rule=met)
    cr.evaluate(criterion, {"share": 75})
    before = calls

    points = [cr.evaluate(criterion, {"share": share}).points for share in (89.9, 90)]
    cr.Registry.of(office)

    assert points == [0, 10]
    assert calls == before > 0


def undecorated(share: Share, /, *, points: Points) -> Points:
    return points * 0.01 * share


def test_a_rule_can_be_pickled_however_it_was_declared():
    for rule in (cr.Registry.of(office)["office.met"], declare(undecorated)[1]):
        assert pickle.loads(pickle.dumps(rule)).points(100, points=10) == 10
