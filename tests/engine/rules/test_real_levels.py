"""A level is the name or the member that its annotation says, and keeps its rank. Expected points are model-labelled."""

from datetime import date
from fractions import Fraction
from itertools import product

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr
from covenant_rules._engine.formula.reading import Reader
from covenant_rules._engine.formula.tracer.paths import Trace
from covenant_rules._engine.rules.rule import fingerprint_of, readings_by_guess
from covenant_rules.plugin import Band, Row, Table

pytestmark = pytest.mark.bulk

NAMES = ("kém", "khá", "tốt")
BEFORE = """\
import datetime
WORTH = {"khá": 2, "tốt": 5}
Score = enum.IntEnum("Score", ["KÉM", "KHÁ", "TỐT"])
FIGURES |= {
    "member": Annotated[Grade, Quantity("level", names=NAMES)],
    "second": Annotated[Grade, Quantity("level", names=NAMES)],
    "score": Annotated[Score, Quantity("level", names=NAMES)],
    "rank": Annotated[Number, Quantity("level", names=NAMES)],
    "place": Annotated[Number, Quantity("level", names=NAMES)],
    **dict.fromkeys(["day", "start", "end"], Annotated[datetime.date, Quantity("date")]),
}

class Effort(enum.Enum):
    NONE, SOME, FULL = NAMES

    def __int__(self):
        return 5 * list(type(self)).index(self)

FIGURES["effort"] = Annotated[Effort, Quantity("level", names=NAMES)]

def pick(table, key):
    return table.get(key, 0)
"""
WORTH = (0, 2, 5)


def declared(body, figures, **options):
    return declare(function_of(body, figures.split(), before=options.pop("before", BEFORE), **options))


# The body, its two figures, and its points by their ranks. Plain Python cannot run most of these.
BESIDE_A_RANK = [
    ("sum(pick(WORTH, q) for q in (level, other)) + (other >= 2)", "level other", lambda a, b: WORTH[a] + WORTH[b] + (b == 2)),
    ("pick({1: 7}, level) + pick(WORTH, level) + pick(WORTH, other)", "level other", lambda a, b: 7 * (a == 1) + WORTH[a] + WORTH[b]),
    ("WORTH.get(min(level, other), 0)", "level other", lambda a, b: WORTH[min(a, b)]),
    ("0 if Grade.POOR in {member, second} else 1 + (member > second)", "member second", lambda a, b: (a * b > 0) * (1 + (a > b))),
    ("(member == 'tốt') + 2 * (Grade.FAIR in {member, second})", "member second", lambda a, b: (a == 2) + 2 * (1 in (a, b))),
    ("sum(pick(WORTH, q) for q in (rank, place))", "rank place", lambda a, b: WORTH[a] + WORTH[b]),
    ("Grade.POOR in {rank, place}", "rank place", lambda a, b: 0 in (a, b)),
    ("(rank == 'kém') + 2 * {1}.issuperset([rank, place])", "rank place", lambda a, b: (a == 0) + 2 * (a == b == 1)),
    ("10 * score + level", "score level", lambda a, b: 10 * (a + 1) + b),
    ("score + bands(score, {'tốt': 10, 'otherwise': 0}) + level", "score level", lambda a, b: a + 1 + 10 * (a == 2) + b),
    ("int(effort) + level", "effort level", lambda a, b: 5 * a + b),
    ("12 / score + level", "score level", lambda a, b: 12 // (a + 1) + b),
    ("match member:\n    case Grade(value='tốt'):\n        return 9\nreturn member * level", "member level", lambda a, b: 9 if a == 2 else a * b),
    ("pick(WORTH, level) + (1 if other else 0)", "level other", lambda a, b: WORTH[a] + (b > 0)),
    ("sum(pick(WORTH, q) for q in (level, other)) + (1 if other else 0)", "level other", lambda a, b: WORTH[a] + WORTH[b] + 1),
    ("sum({'to\\u0302\\u0301t'}.isdisjoint([q]) for q in (level, other))", "level other", lambda a, b: (a < 2) + (b < 2)),
    ("sum(pick({'tốt': 5, 1: 3}, q) for q in (level, other))", "level other", lambda a, b: 5 * (a == 2) + 5 * (b == 2)),
    ("5 * isinstance(member, Grade) + isinstance(level, int) + pick(WORTH, level)", "member level", lambda a, b: 5 + WORTH[b]),
]  # fmt: skip


@pytest.mark.parametrize(("body", "figures", "points"), BESIDE_A_RANK, ids=[case[0] for case in BESIDE_A_RANK])
def test_a_level_is_its_real_value_and_keeps_its_rank(body, figures, points):
    function, rule = declared(body, figures)

    for a, b in product(range(3), repeat=2):
        assert rule.points(NAMES[a], NAMES[b]) == function(NAMES[a], NAMES[b]) == points(a, b)


@pytest.mark.parametrize(
    ("body", "figures"),
    [
        ("pick(WORTH, level) * x", "level x"),
        ("level + 2 * other if level != 'kém' else 0", "level other"),
        ("{Score.KHÁ: 1}.get(score, 0) + (member is Grade.GOOD)", "score member"),
        ("{(2, 2): 5}.get((level, other), 0)", "level other"),
        ("logging.debug(f'{day} {level}')\nreturn x if level == 'tốt' else 0", "level x day"),
        ("day <= start + (end - start) / 2", "day start end"),
    ],
)
def test_a_rule_that_was_right_keeps_its_fingerprint(body, figures):
    _, rule = declared(body, figures)

    assert rule.fingerprint == fingerprint_of(readings_by_guess(rule.function)[0])


def test_a_difference_behind_narrow_conditions_is_found():
    body = "7 if x == 97.125 and n == 43 and Grade.POOR in {member, second} else 0"

    _, rule = declared(body, "x n member second")

    assert rule.points("97.125", 43, "tốt", "kém") == 7


def test_a_difference_is_found_whatever_table_the_covenant_gives():
    before = f"""{BEFORE}
def own(a: FIGURES["member"], b: FIGURES["member"], /, *, table: Annotated[Table, TableOver(Shape.BANDS, ("a",))]) -> Signed:
    return bands(0.5 if Grade.POOR in {{a, b}} else 0, table)"""
    _, rule = declare(function_of("0", before=before).__globals__["own"])
    table = Table(("value",), (Row((Band.parse("> 0", Fraction),), Fraction(3)),), Fraction(0))

    assert rule.points("kém", "tốt", table=table) == 3


def test_too_many_levels_to_trace_are_refused_only_if_the_guess_is_wrong():
    months = [f"month_{number}" for number in range(8)]
    before = f"{BEFORE}\nFIGURES |= dict.fromkeys({months}, Level)"
    listed = ", ".join(months)

    _, by_rank = declared(f"sum(({listed})) + (month_0 == 'tốt')", " ".join(months), before=before)

    assert by_rank.points(*["tốt"] * 8) == 17
    with pytest.raises(cr.CovenantError, match="P160"):
        declared(f"all(pick(WORTH, q) for q in ({listed}))", " ".join(months), before=before)


@pytest.mark.parametrize(
    ("body", "code"),
    [
        ("sum(WORTH[q] if q != 'kem' else 0 for q in (level, other))", "P172"),
        ("sum({'kém': 0, **WORTH}[q] for q in (level, other)) + (other > 'kém')", "P173"),
        ("sum(WORTH[q] for q in (level, other))", "P124"),
        ("sum(pick(WORTH, q) if type(q) is str else q for q in (level, other))", "P163"),
    ],
)
def test_a_fault_beside_a_loop_is_still_refused(body, code):
    with pytest.raises(cr.CovenantError, match=code):
        declared(body, "level other")


def test_a_look_up_that_never_finds_a_level_is_still_named():
    _, rule = declared("sum(pick(WORTH, q) for q in (level, other)) + {'giỏi': 1}.get(other, 0)", "level other")

    assert [warning.code for warning in rule.reading.warnings] == ["W346"]


@pytest.mark.parametrize(
    ("members", "start", "codes"), [("POOR FAIR GOOD", 0, []), ("FAIR GOOD", 1, []), ("POOR FAIR GOOD", 1, ["W346"])]
)
def test_an_enum_of_numbers_that_are_not_the_ranks_must_name_the_levels(members, start, codes):
    before = f"""Mark = enum.IntEnum("Mark", "{members}", start={start})
FIGURES["mark"] = Annotated[Mark, Quantity("level", names=NAMES)]"""

    _, rule = declared("mark == Mark.FAIR", "mark", before=before)

    assert [warning.code for warning in rule.reading.warnings] == codes


@pytest.mark.parametrize(
    "test",
    [
        "str(day).startswith('2026-04')",
        "f'ngày {day}' == 'ngày 2026-04-30'",
        "str(day).endswith('-31')",
        "re.search('-02-', str(day))",
    ],
)
def test_points_that_depend_on_the_text_of_a_day_are_refused(test):
    with pytest.raises(cr.CovenantError, match="P174"):
        declared(f"1 if {test} else 0", "day")


def test_a_day_may_be_logged_in_any_format():
    function, rule = declared("logging.debug(f'{day:%d/%m}')\nreturn day.weekday()", "day")

    assert rule.points("2026-04-30") == function(date(2026, 4, 30)) == 3


def test_the_text_of_an_answer_beside_a_members_number_is_refused():
    with pytest.raises(cr.CovenantError, match="P174"):
        declared("{'3:True': 9}.get('%d:%s' % (score, done), 0)", "score done")


@pytest.mark.parametrize(
    "body",
    [
        "day < start + (end - start) / 2",
        "(0.5 * (end - start) + start - day).days",
        "day > end - (end - start) * 2 / 3",
    ],
)
def test_a_fraction_of_a_day_is_named_beside_a_date_but_not_beside_a_number(body):
    _, of_dates = declared(body, "day start end")
    _, of_numbers = declared(body, "day start end", before=BEFORE.replace("[datetime.date,", "[Number,"))

    (warning,) = of_dates.reading.warnings
    assert (warning.code, "fraction of a day" in warning.message("en")) == ("E302", True)
    assert of_numbers.reading.warnings == ()
    assert of_dates.fingerprint == of_numbers.fingerprint


@pytest.mark.parametrize(
    "body",
    [
        "end < start + 1.5",
        "5 if day <= start + (end - start) / 2 else 0",
        "5 if day > start + (end - start) * 0.75 else 0",
        "5 if day >= end - (end - start) / 4 else 0",
        "end < start + n * 0.5",
        "day < start + 2 * (end - start)",
        "day < start + n * (end - start)",
        "day < start + (end - start) // 2",
        "day < start + datetime.timedelta(days=(end - start).days // 2)",
        "day - start < (end - start) / 2",
        "10 - (end - start) * 0.5",
        "logging.debug(f'{end - start:.0f}')\nreturn end > start",
        "Decimal(str(end - start))",
    ],
)
def test_right_arithmetic_on_days_gets_no_warning(body):
    assert declared(body, "day start end n")[1].reading.warnings == ()


@pytest.mark.parametrize(("start", "has_few_calls"), [(0, True), (1, False)])
def test_six_members_are_traced_one_by_one_only_if_they_are_not_their_ranks(start, has_few_calls, monkeypatch):
    before = f"""Mark = enum.IntEnum("Mark", ["KÉM", "KHÁ", "TỐT"], start={start})
FIGURES |= dict.fromkeys("abcdef", Annotated[Mark, Quantity("level", names=NAMES)])"""
    calls = []
    on_symbols = Reader._on_symbols
    monkeypatch.setattr(Reader, "_on_symbols", lambda *arguments: calls.append(1) or on_symbols(*arguments))

    _, rule = declared("a + b + c + d + e + f", "a b c d e f", before=before)

    assert rule.points(*NAMES, *NAMES) == 6 + 6 * start
    assert (len(calls) < 3**6) == has_few_calls


@pytest.mark.parametrize(
    ("body", "points"),
    [
        ("(start + (end - start).days // 2 - end).days", -5),
        ("divmod(end - start, datetime.timedelta(weeks=1))[1].days", 2),
    ],
)
def test_a_duration_is_divided_into_whole_days(body, points):
    function, rule = declared(body, "start end")

    assert rule.points("2026-04-20", "2026-04-29") == function(date(2026, 4, 20), date(2026, 4, 29)) == points


@pytest.mark.parametrize(
    ("kinds", "body", "values"),
    [
        ("score " * 6, "5 if a + b + c + d + e + f >= 18 else a == b == c == d == e == f", ["tốt"] * 6),
        ("up up up down down", "5 if a == d and b == e and c == d and a == b else 0", "wwwww"),
    ],
)
def test_a_difference_on_few_of_many_combinations_is_found(kinds, body, values):
    figures = "abcdef"[: len(values)]
    before = f"""{BEFORE}
FIGURES["up"] = Annotated[str, Quantity("level", names=tuple("wxyz"))]
FIGURES["down"] = Annotated[str, Quantity("level", names=tuple("zyxw"))]
FIGURES |= dict(zip("{figures}", map(FIGURES.get, {kinds.split()})))"""

    _, rule = declared(body, " ".join(figures), before=before)

    assert rule.points(*values) == 5


@pytest.mark.slow
def test_a_guess_beside_many_ranks_is_not_trusted_for_its_samples():
    before = """FIGURES |= dict.fromkeys("abcde", Annotated[Grade, Quantity("level", names=NAMES)])
FIGURES |= dict.fromkeys(["part", "whole"], Annotated[int, Quantity("count", low=0, high=1000)])"""
    body = """if (a is Grade.GOOD and b is Grade.GOOD) or not 1.061 * whole <= part < 1.067 * whole:
    return 0
return 10 * (Grade.POOR in {a, b}) + c + d + e"""

    _, rule = declared(body, "a b c d e part whole", before=before)

    assert rule.points("kém", "khá", "kém", "khá", "tốt", 213, 200) == 10 + 0 + 1 + 2


def test_one_name_beside_many_ranks_is_proved_without_trying_all_their_combinations(monkeypatch):
    runs = []
    follow = Trace._follow

    def counted(*args):
        runs.append(args)
        return follow(*args)

    monkeypatch.setattr(Trace, "_follow", counted)
    before = 'FIGURES |= dict.fromkeys("abcdefg", Annotated[str, Quantity("level", names=NAMES)])'

    _, rule = declared('return 0 if a == "kém" else a + b + c + d + e + f + g', "a b c d e f g", before=before)

    assert rule.points("khá", *["tốt"] * 6) == 1 + 6 * 2
    assert len(runs) < 3**6
