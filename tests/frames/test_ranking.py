"""Ranks of many blocs against `standing.rank`, which ranks one."""

from fractions import Fraction
from functools import cache

import polars as pl
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.properties.effort import never_few, seeded
from tests.support import small_covenants as small
from tests.support.standings import rank

import covenant_rules as cr
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.covenant import Content, Covenant, Ranking, TieBreaker
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.model.terms import Combine, Method, Rounding, Stage
from covenant_rules._engine.scoring.scorecard import Earned, Scorecard, Status
from covenant_rules._frames.exact.results import fraction_column, rounded_range
from covenant_rules._frames.scores.ranking import BLOC_NUMBER, HIGH, LOW, RANKED, RANKS, TIE, ranks

BREAKERS = (TieBreaker("bonus"), TieBreaker("penalty"))
FINE = st.builds(Fraction, st.integers(-6, 12), st.sampled_from([1, 2, 3, 7, 2**40 + 1, 2**70 + 1]))
ENDS = st.one_of(
    FINE.map(lambda x: (x, x)), FINE.map(lambda x: (x, x)), FINE.map(lambda x: (x, x)),
    st.tuples(FINE, FINE).map(lambda x: tuple(sorted(x))), st.sampled_from([(None, Fraction(1)), (Fraction(0), None), (None, None)]),
)  # fmt: skip
UNITS = st.tuples(
    st.integers(0, 2),
    ENDS,
    st.integers(0, 2).map(lambda n: Fraction(n, 3)),
    st.sampled_from([Fraction(0), Fraction(1), None]),
)


def covenant(ranking):
    text = Text.same("x")
    rounding = Rounding(0, RoundingMode.HALF_UP, Stage.TOTAL)
    return Covenant("x", "1", text, (Content("1", text, Fraction(1), ()),), rounding, ranking, Combine.SUM)


def card(number, ends, bonus, penalty):
    status = Status.FINAL if ends[0] is not None and ends[0] == ends[1] else Status.PENDING
    penalties = Interval(Fraction(0), Fraction(9)) if penalty is None else Interval.point(penalty)
    total = Interval(*ends)
    return Scorecard(
        str(number),
        Text.same("x"),
        "final",
        status,
        total,
        total,
        Interval.point(bonus),
        penalties,
        {"1": Earned(total, total, total)},
        {},
        {},
        filled=None,
    )


def table_of(units, ranking):
    """Return what is compared of units."""
    totals = [Interval(*ends) for _, ends, _, _ in units]
    if ranking.decimals is not None:
        totals = [rounded_range(total, ranking.decimals, RoundingMode.HALF_UP, settled_only=False) for total in totals]
    ends = [
        fraction_column([total.low for total in totals], None),
        fraction_column([total.high for total in totals], None),
    ]
    penalties = [None if unit[3] is None else -unit[3] for unit in units]
    ties = [fraction_column(values, None) for values in ([unit[2] for unit in units], penalties)]
    blocs = [bloc for bloc, _, _, _ in units]
    return pl.DataFrame(
        {BLOC_NUMBER: blocs, RANKED: True, LOW: ends[0], HIGH: ends[1], f"{TIE}0": ties[0], f"{TIE}1": ties[1]}
    )


@pytest.mark.slow
@settings(max_examples=100, deadline=None)
@given(st.lists(UNITS, min_size=1, max_size=9), st.sampled_from(Method), st.sampled_from([None, 0, 1]), st.booleans())
def test_ranks_are_those_of_standing(units, method, decimals, listed):
    """Methods, ties, precision, tie-breakers, fractions that no float tells apart, open ends: as `rank` gives."""
    ranking = Ranking(method, rounded=False, decimals=decimals, tie_breakers=BREAKERS, listed_last=listed)
    places = ranks(table_of(units, ranking), ranking).rows()
    for bloc in {unit[0] for unit in units}:
        rows = [n for n, unit in enumerate(units) if unit[0] == bloc]
        cards = [card(n, *units[n][1:]) for n in rows]
        for row, standing in zip(rows, rank(cards, covenant(ranking)), strict=True):
            assert places[row] == (standing.rank, standing.best, standing.worst)


def test_a_known_order_by_hand():
    """Two blocs mixed: 9, 7, 7, 5 are 1, 2, 2, 3 densely and 1, 2, 2, 4 in competition."""
    totals = pl.Series([7, 1, 9, 2, 7, 5])
    table = pl.DataFrame({BLOC_NUMBER: [0, 1, 0, 1, 0, 0], RANKED: True, LOW: totals, HIGH: totals})
    for method, wanted in ((Method.DENSE, [2, 2, 1, 1, 2, 3]), (Method.COMPETITION, [2, 2, 1, 1, 2, 4])):
        assert ranks(table, Ranking(method, rounded=True))["rank"].to_list() == wanted


def budget(method, precision, breakers):
    """Return a covenant whose content 1 adds two quotients of large amounts, which columns only estimate."""
    money = {"unit": "money", "low": 0, "high": 10**13}
    measures = {name: {"title": name, **money} for name in ("tax", "fees", "tax_plan", "fees_plan")}
    amounts = [
        {
            "points": 40,
            "rule": "core.achievement",
            "from": {"actual": name},
            "with": {"target": {"from": f"{name}_plan"}},
        }
        for name in ("tax", "fees")
    ]
    contents = [small.content("1", amounts), small.content("2", [small.criterion(20, small.percentage("rate"))])]
    ranking = {"method": method, "precision": precision, "ties": "shared"}
    ranking["tie_breakers"] = [{"points": name} for name in breakers]
    return small.covenant([], measures | {"rate": small.SHARE}, contents=contents, ranking=ranking)


@cache  # so that columns prepare its formulas once
def loaded_budget(*ranking):
    return cr.load(budget(*ranking)).covenant


PLAN = 10**12
# Few values, so that many tie. One đồng below the plan is too little for an estimate to show.
TAX = st.sampled_from([PLAN, PLAN // 2, PLAN - 1, PLAN // 4, None])
RATES = st.sampled_from([[90], [None], [70], [90, 90], [90, None], [90, 90, None], [70, 70, 90, None, None]])


@pytest.mark.slow
@seeded(never_few(600))
@given(
    rates_by_tax=st.lists(st.tuples(st.sampled_from("xxxy"), TAX, RATES), min_size=2, max_size=5),
    method=st.sampled_from(["dense", "dense", "competition"]),
    precision=st.sampled_from(["rounded", "exact"]),
    breakers=st.sampled_from([("1",), ("1", "1.1"), ("2", "1")]),
)
def test_possible_places_do_not_depend_on_decimals(rates_by_tax, method, precision, breakers):
    units = [{"bloc": bloc, "tax": tax, "rate": rate} for bloc, tax, rates in rates_by_tax for rate in rates]
    planned = dict.fromkeys(("fees", "tax_plan", "fees_plan"), PLAN)
    rows = [{"unit": f"u{number}", **unit, **planned} for number, unit in enumerate(units)]
    bloc = cr.load(budget(method, precision, breakers), reports=rows)
    ordinary = {unit["unit"]: unit for unit in cr.score(bloc).to_dict()["units"]}
    expected = [tuple(ordinary[row["unit"]][name] for name in RANKS) for row in rows]

    for decimals in (None, 2):
        table = cr.score(loaded_budget(method, precision, breakers), pl.DataFrame(rows), decimals=decimals).table
        assert table.select(RANKS).rows() == expected


def test_a_near_tie_above_the_last_place_is_sorted_exactly():
    rates = [Fraction(10**17 + k, 3 * 10**17 + 1) for k in (3, 0, 5, 1, 4, 2)]
    means = [50 * (rate + Fraction(1, 7)) for rate in rates]
    totals = fraction_column([*means, Fraction(1)], None)
    table = pl.DataFrame({BLOC_NUMBER: [0] * len(totals), RANKED: True, LOW: totals, HIGH: totals})

    assert ranks(table, Ranking(Method.COMPETITION, rounded=False))["rank"].to_list() == [3, 6, 1, 5, 2, 4, 7]
