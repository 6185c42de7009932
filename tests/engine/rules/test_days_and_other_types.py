"""A figure beside a value of another type gives Python's own answer, or a message. Plain Python is the reference."""

from datetime import date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from itertools import product
from typing import Annotated

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Text
from covenant_rules.plugin import Points, Sector

BEFORE = """\
import datetime, pathlib, uuid
from datetime import date, timedelta

DUE = date(2026, 9, 2)
HOLIDAYS = {date(2026, 9, 1), DUE}
FIGURES["sent"] = FIGURES["due"] = Annotated[Number, Quantity("date")]
FIGURES["near"] = Annotated[Number, Quantity("date", low=DUE.toordinal() - 6, high=DUE.toordinal() + 6)]
FIGURES["alike"] = Annotated[Number, Like("sent")]

@dataclasses.dataclass(frozen=True)
class Limit:
    value: int

class Three:
    def __eq__(self, other):
        return isinstance(other, int) and other == 3
    def __hash__(self):
        return hash(3)

class Calendar(dict):
    def __contains__(self, day):
        return day == DUE

class Yearly:
    def __contains__(self, day):
        return self.is_day(day) and (day.month, day.day) == (9, 2)
    def is_day(self, day):
        return isinstance(day, date)

class Vacation:
    def __contains__(self, day):
        return DUE <= day <= DUE + timedelta(days=3)
"""
DAYS = [date(2026, 9, 2) + timedelta(days=number) for number in (-6, -1, 0, 1, 3, 4, 6)]
VALUES = {"sent": DAYS, "due": DAYS, "near": DAYS, "alike": DAYS, "n": [0, 1, 3, 4], "x": [3, Fraction(7, 2)]}

WORKING = [
    ("due in HOLIDAYS", "due"),
    ("due not in tuple(HOLIDAYS)", "due"),
    ("due in set(HOLIDAYS)", "due"),
    ("due in Vacation()", "due"),
    ("due in dict.fromkeys(HOLIDAYS)", "due"),
    ("DUE == due", "due"),
    ("due != DUE", "due"),
    ("{DUE: 5}.get(due, 1)", "due"),
    ("DUE - timedelta(1) <= due < date(2026, 9, 5)", "due"),
    ("due + timedelta(days=1) in HOLIDAYS", "due"),
    ("(DUE - due).days", "due"),
    ("due.weekday() * 10 + due.isoweekday()", "due"),
    ("due.toordinal() - DUE.toordinal()", "due"),
    ("isinstance(due, date) and not isinstance(due, datetime.datetime) and due > DUE", "due"),
    ("sent <= due + timedelta(days=3)", "sent due"),
    ("sent - datetime.timedelta(weeks=1) >= due", "sent due"),
    ("sent - due == timedelta(hours=72)", "sent due"),
    ("sent - due in {timedelta(0), timedelta(1)}", "sent due"),
    ("abs(sent - due) > timedelta(days=3)", "sent due"),
    ("(-(sent - due)).days", "sent due"),
    ("max(sent - due, timedelta(0)).days", "sent due"),
    ("(min(sent, DUE) - due).days", "sent due"),
    ("(sent - due) // timedelta(weeks=1)", "sent due"),
    ("((sent - due) % timedelta(weeks=1)).days", "sent due"),
    ("(sent - due) / timedelta(days=2)", "sent due"),
    ("(sent - due).total_seconds() / 3600", "sent due"),
    ("(sent - alike).days", "sent alike"),
    ("sent <= DUE + timedelta(days=n)", "sent n"),
    ("(sent - timedelta(n + 1, weeks=n, hours=24) - DUE).days", "sent n"),
    ("sent > DUE + timedelta(days=int(x))", "sent x"),
]
OTHER_TYPES = [
    "DUE", "timedelta(days=3)", "timedelta(hours=12)", "datetime.datetime(2026, 9, 2)", "datetime.time(3)",
    "'3'", "b'3'", "(3,)", "frozenset({3})", "range(3)", "None", "3 + 0j", "uuid.UUID(int=3)",
    "pathlib.PurePath('3')", "Limit(3)", "Three()",
]  # fmt: skip
USES = [
    "{} == OTHER",
    "{} < OTHER",
    "{} in (OTHER,)",
    "{} in {{OTHER}}",
    "{{OTHER: 1}}.get({}, 0)",
    "collections.defaultdict(int, {{OTHER: 1}})[{}]",
]


def declared(body, names, before=""):
    return declare(function_of(body, names, before=BEFORE + before))


def assert_as_python(body, names, before=""):
    """Compare the engine and a direct call with the undeclared function on real dates."""
    plain = function_of(body, names, before=BEFORE + before)
    direct, rule = declared(body, names, before)
    assert not rule.reading.warnings
    for values in product(*(VALUES[name] for name in names)):
        numbers = [value.toordinal() if isinstance(value, date) else value for value in values]
        assert rule.points(*numbers) == direct(*values) == direct(*numbers) == plain(*values), values


def codes(body, names, before=""):
    try:
        return {warning.code for warning in declared(body, names, before)[1].reading.warnings}
    except CovenantError as error:
        return {problem.code for problem in error.diagnostics}


@pytest.mark.parametrize(("body", "names"), WORKING)
def test_days_work_as_in_python(body, names):
    assert_as_python(body, names.split())


@pytest.mark.bulk
@pytest.mark.parametrize("other", OTHER_TYPES)
def test_a_value_of_another_type_gives_pythons_answer_or_a_message(other):
    before = f"OTHER = {other}"
    for use, name in product(USES, ("n", "due", "near")):
        # The second term keeps the figure in use, so that no warning of an idle figure stands in.
        body = f"(1 if {use.format(name)} else 0) + 2 * ({name} > {'1' if name == 'n' else 'DUE'})"
        if not codes(body, [name], before):
            assert_as_python(body, [name], before)


@pytest.mark.parametrize(
    ("body", "names", "code"),
    [
        ("n + (n == timedelta(days=3))", "n", "W359"),
        ("due + (due == datetime.datetime(2026, 9, 2))", "due", "W359"),
        ("due + (due in Calendar())", "due", "E360"),
        ("20 if due in Yearly() else due - DUE", "due", "E360"),
        ("due.year", "due", "P180"),
        ("n > DUE", "n", "P180"),
        ("sent > due + timedelta(hours=12)", "sent due", "P180"),
        ("sent > DUE + timedelta(hours=n)", "sent n", "P180"),
        ("maximum(sent, DUE)", "sent", "P180"),
        ("sent >= DUE + timedelta(days=x)", "sent x", "P122"),
    ],
)
def test_what_is_no_number_of_days_has_its_own_message(body, names, code):
    assert codes(body, names.split()) == {code}


DECIMALS = """
FIGURES["growth"] = Annotated[Decimal, Quantity("number", low=-10, high=10, decimals=1)]
FIGURES["size"] = Annotated[Decimal, Quantity("number", low=0, high=10, decimals=1)]
FIGURES["change"] = Annotated[float, Quantity("number", low=-10, high=10, decimals=1)]
STEP = Decimal("0.5")
"""


@pytest.mark.parametrize(
    ("body", "name"),
    [
        ("growth // 2", "growth"),
        ("growth % 2", "growth"),
        ("sum(divmod(growth, 2))", "growth"),
        ("(size - 5) // 2", "size"),
        ("size // -2", "size"),
        ("-7 // (size + 1)", "size"),
        ("(Decimal(n) - 5) // 2", "n"),
        ("(Decimal(str(n)) - 5) % 2", "n"),
        ("(n - 5) // Decimal(2)", "n"),
        ("sum(divmod(n - 5, STEP))", "n"),
        ("(n - 5) // (3 * STEP + 1)", "n"),
        ("(n * Decimal('0.1') - 3) // 2", "n"),
        ("(round(abs(Decimal(n)) / 3, 1) - 5) // 2", "n"),
        ("(Decimal(n).quantize(Decimal(1)) ** 2 - 5) // 2", "n"),
        ("(Decimal(n) // 2 - 5) // 2", "n"),
        ("(Decimal(7) // 2 - n) // 2", "n"),
        ("(divmod(7, STEP)[0] - n) // 2", "n"),
        ("(Decimal(n) / (n - 60) if n else 0) // 2", "n"),
        ("(Decimal(int(n > 3)) - 5) // 2", "n"),
    ],
)
def test_a_decimal_that_python_cuts_towards_zero_is_refused(body, name):
    assert codes(body, [name], DECIMALS) == {"E361"}


@pytest.mark.parametrize(
    ("body", "name"),
    [
        ("size // 2 + size % 3", "size"),
        ("growth // 2 if growth >= 0 else 0", "growth"),
        ("(size - 5) // 2 if size > 5 else 0", "size"),
        ("max(growth, 0) // 2 + abs(growth) % 2", "growth"),
        ("math.floor(growth / 2) + int(growth / 2)", "growth"),
        ("math.floor(growth) // 2", "growth"),
        ("change // 2", "change"),
    ],
)
def test_other_whole_divisions_are_as_in_python(body, name):
    plain = function_of(body, [name], before=DECIMALS)
    _, rule = declared(body, [name], DECIMALS)

    assert not rule.reading.warnings
    for text in ("0", "1.5", "7.5") if name == "size" else ("-7.5", "-1.5", "0", "7.5"):
        assert rule.points(text) == plain(float(text) if name == "change" else Decimal(text))


@pytest.mark.parametrize(
    "body",
    [
        "Decimal(n) // 2 + n % Decimal(3)",
        "(Decimal(n) - 5) // 2 if n >= 5 else 0",
        "(n - 5) // 2 + Decimal(n)",
        "(float(Decimal(n)) - 5) // 2",
        "(n - 5) // float(STEP)",
        "(int(Decimal(n) / 2) - 5) // 2",
        "maximum(Decimal(n) - 5, -3) // 2",
    ],
)
def test_a_decimal_that_a_rule_makes_refuses_no_other_division(body):
    plain = function_of(body, ["n"], before=DECIMALS)
    _, rule = declared(body, ["n"], DECIMALS)

    assert not rule.reading.warnings
    assert [rule.points(n) for n in range(9)] == [plain(n) for n in range(9)]


@pytest.mark.parametrize("kind", ["Fraction", "Decimal", "float"])
def test_a_number_may_be_converted_by_from_number(kind):
    _, rule = declared(f"{kind}.from_number(n) / 10", ["n"], DECIMALS)

    assert rule.points(3) == Fraction(3, 10)


def test_a_day_is_still_its_ordinal():
    direct, rule = declared("sent - due + (due in [DUE.toordinal()])", ["sent", "due"])

    assert rule.points("2026-09-05", "2026-09-02") == direct("2026-09-05", "2026-09-02") == 4


def deadline(annotation):
    def in_time(sent: annotation, /, *, due: annotation, points: Points) -> Points:
        return points if sent <= due else max(points - (sent - due).days, 0)

    rule = Sector("own", vi="Riêng", en="Own").rule(vi="Đúng hạn", en="In time", better="lower")(in_time)
    return cr.covenant_of("Deadline", [cr.Criterion("1", "Report", 10, rule=rule, with_={"due": date(2026, 9, 2)})])


@pytest.mark.parametrize("annotation", [date, Annotated[date, Text("Ngày", "Day")]])
def test_a_date_needs_no_quantity(annotation):
    covenant = deadline(annotation)

    points = [cr.evaluate(covenant, {"1": date(2026, 9, day)}).points for day in (1, 2, 5, 30)]

    assert points == [10, 10, 7, 0]


@pytest.mark.parametrize("annotation", [datetime, date | None])
def test_a_type_that_is_more_than_a_day_is_refused(annotation):
    with pytest.raises(CovenantError, match="P129"):
        cr.load(deadline(annotation))
