"""Points, standings and titles follow Python's protocols."""

import operator
from decimal import ROUND_FLOOR, Decimal, localcontext
from fractions import Fraction

import numpy as np
import pytest
from hypothesis import assume, given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.testing import bloc_years

ORDERINGS = (operator.lt, operator.le, operator.gt, operator.ge)
ARITHMETIC = (operator.add, operator.sub, operator.mul, operator.truediv)
EXACT_NUMBERS = st.integers(-100, 100) | st.fractions(-100, 100, max_denominator=30) | st.decimals(-100, 100, places=3)
RATE = m.Criterion("1", "On time", 70, rule="core.percentage")


def scored(rates, **parts):
    rows = [{"unit": unit, "1": rate} for unit, rate in rates.items()]
    return cr.score(cr.load(cr.covenant_of("Covenant", [RATE]), reports=rows, **parts))


def points_for(rate):
    return scored({"a": rate, "b": 0})["a"].card.score("1").points


def intervals_of(card):
    earned = [*card.contents.values(), *card.criteria.values()]
    return [card.total, card.unrounded, card.bonus, card.penalty, *(one.points for one in earned)]


def half_up(value, decimals):
    digits = int(abs(value) * 10**decimals + Fraction(1, 2))
    whole, rest = divmod(digits, 10**decimals)
    sign = "-" if value < 0 else ""
    return f"{sign}{whole}.{rest:0{decimals}}" if decimals else f"{sign}{whole}"


def assert_is_its_number(points, operand):
    value = points.exact
    number = Fraction(operand)
    assert float(points) == float(value)
    assert hash(points) == hash(value)
    assert abs(points).exact == abs(value)
    for holds in (*ORDERINGS, operator.eq, operator.ne):
        assert holds(points, operand) is holds(value, number)
        assert holds(operand, points) is holds(number, value)
        assert holds(points, value) is holds(value, value)
        assert holds(points, cr.Interval.point(number)) is holds(value, number)
    for compute in ARITHMETIC:
        if number or compute is not operator.truediv:
            assert compute(points, operand).exact == compute(value, number)
        if value or compute is not operator.truediv:
            assert compute(operand, points).exact == compute(number, value)
    for decimals in range(4):
        assert f"{points:.{decimals}f}" == half_up(value, decimals)


def assert_is_no_number(points, operand):
    assert points not in (operand, points.low, points.high)
    if None not in (points.low, points.high):  # a range may have no end
        assert (points + operand).low == points.low + Fraction(operand)
        assert (operand - points).low == Fraction(operand) - points.high
    for holds in ORDERINGS:
        for left, right in ((points, operand), (operand, points), (points, points)):
            with pytest.raises(TypeError, match="open range"):
                holds(left, right)
    for convert in (float, "{:.2f}".format):
        with pytest.raises(TypeError, match="open range"):
            convert(points)


@pytest.mark.slow
@pytest.mark.parametrize("complete", [True, False])
def test_the_points_of_drawn_years_are_their_numbers(complete):
    @seeded(examples(200))
    @given(bloc_years(complete=complete, without=["awards"]), EXACT_NUMBERS)
    def holds(year, operand):
        for result in cr.score(year.load()):
            for points in intervals_of(result.card):
                assert f"{points}" == str(points)
                assert ".." in str(points)
                if points.exact is None:
                    assert_is_no_number(points, operand)
                else:
                    assert_is_its_number(points, operand)

    holds()


@pytest.mark.slow
@seeded(examples(100))
@given(bloc_years(without=["awards"]))
def test_a_format_gives_the_digits_of_the_account(year):
    bloc = year.load()
    rounding = bloc.covenant.rounding
    assume(rounding.mode == "half_up")
    decimals = max(rounding.decimals, 2)
    for result in cr.score(bloc):
        if result.decimal is None:
            continue
        assert Decimal(f"{result.card.total:.{decimals}f}") == result.decimal
        for row in result.ledger.to_dict("en")["rows"]:
            if row["kind"] == "criterion" and row["id"] in result.card.criteria and row["points"][-1:].isdigit():
                printed = Decimal(row["points"].replace("−", "-"))
                assert Decimal(f"{result.card.score(row['id']).points:.{decimals}f}") == printed


@pytest.mark.parametrize(
    ("value", "specification", "text"),
    [
        ("45.325", ".2f", "45.33"),
        ("-0.125", ".2f", "-0.13"),
        ("2.5", ".0f", "3"),
        ("1234.5", ">10,.2f", "  1,234.50"),
        ("1/8", ".0%", "13%"),
        ("57.75", "<6", "57.75 "),
        ("200/3", ">6", " 66.67"),
        ("40", "g", "40"),
    ],
)
def test_a_format_ignores_the_programs_decimal_context(value, specification, text):
    with localcontext(prec=2, rounding=ROUND_FLOOR):
        assert format(cr.Interval.of(value, value), specification) == text


def test_settled_points_are_keys_and_sums():
    points = [points_for(rate) for rate in (100, 39)]

    assert {70: "full"}[points[0]] == "full"
    assert sum(points) / 2 == Decimal("48.65")
    assert sorted(points) == [Fraction("27.3"), 70]
    assert Decimal("-Infinity") < points[1] == pytest.approx(27.3)
    assert points[0] * np.int64(2**62) == 70 * 2**62


def test_only_settled_points_of_0_are_false():
    assert [bool(points_for(rate)) for rate in (0, 1, None)] == [False, True, True]
    assert not scored({"a": 39})["a"].card.penalty


@pytest.mark.parametrize("operation", [*ORDERINGS, *ARITHMETIC])
def test_a_float_is_the_decimal_that_it_prints_as_and_a_text_is_no_number(operation):
    points = points_for(39)
    exact = Fraction("27.3")
    assert operation(points, 27.3) == operation(27.3, points) == operation(exact, exact)
    with pytest.raises(TypeError):
        operation(points, "27.3")


def test_a_computed_limit_has_no_noise_and_may_be_infinite():
    points = points_for(39)

    assert repr(0.07 * 390) == "27.300000000000004"
    assert points >= 0.07 * 390 == points
    assert float("-inf") < points < float("inf")


def test_points_are_not_cut_to_whole_numbers():
    with pytest.raises(TypeError):
        int(points_for(39))
    with pytest.raises(TypeError, match=r"points:\.2f"):
        round(points_for(39), 2)


def test_standings_slice_and_reverse_by_place_but_index_by_id():
    standings = scored({2: 90, 0: 80, 1: 70})

    assert [result.unit for result in standings[:2]] == ["2", "0"]
    assert [result.unit for result in reversed(standings)] == ["1", "0", "2"]
    assert standings[::-1] == tuple(reversed(standings))
    assert standings[0].rank == 2


@pytest.mark.parametrize("index", [0, -1])
def test_an_index_that_is_no_id_names_the_results(index):
    with pytest.raises(cr.UnknownUnitError, match=rf"a \(a\).*`standings.results\[{index}\]`"):
        scored({"a": 90, "b": 80})[index]


def test_standings_print_place_name_and_total():
    standings = scored({"An Bình": 100, "Lợi": 10, "Phú": 10})

    assert str(standings).splitlines() == ["1   An Bình  70.00", "2=  Lợi       7.00", "2=  Phú       7.00"]
    assert str(standings["Lợi"]) == "2=  Lợi  7.00"
    assert f"{standings['Lợi'].position}|{standings['Lợi'].position:>3}" == "2=| 2="
    assert repr(standings["Lợi"]) == "Result(2= 'Lợi', total 7..7)"


def test_standings_print_a_range_and_name_several_blocs():
    units = [m.Registration("a", "A", bloc="north"), m.Registration("b", "B", bloc="south")]
    lines = str(scored({"a": 100, "b": None}, registrations=units)).splitlines()

    assert [line.split()[1:] for line in lines] == [["A", "70.00", "north"], ["B", "0–70", "south"]]


def test_a_title_prints_in_vietnamese():
    title = cr.Text(vi="Công an", en="Police")

    assert (str(title), f"{title:.<9}") == ("Công an", "Công an..")
    assert repr(title) == "Text(vi='Công an', en='Police')"
