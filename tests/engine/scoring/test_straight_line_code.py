"""Straight-line code gives what the exact fold gives, and leaves to it every unit that it was not made for."""

import weakref
from fractions import Fraction
from random import Random

import pytest
from attrs import evolve
from tests.differential.covenants import draw
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.program import UnsupportedFormulaError
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.straight_line import compile_formulas
from covenant_rules._engine.formula.tree import Symbol, symbols
from covenant_rules._engine.scoring._shortcuts import generated_code
from covenant_rules._engine.scoring._shortcuts.straight_line import StraightLine
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.evidence import evidence_of


@pytest.mark.parametrize("number", [(-1, 1), (21, 2), (1, 4), (1, 3), (3, 10)])
def test_a_number_outside_its_quantity_gets_no_result(number):
    mark = Symbol("mark", Quantity("number", 0, 10, decimals=1, step=Fraction(1, 2)))
    function = compile_formulas([tree.minimum(mark, tree.constant(10))], [mark], {})
    assert function([(19, 2)]) == [(19, 2)]
    assert function([number]) is None


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_figures_on_every_edge_get_the_numbers_of_the_fold(seed):
    case = draw(seed, 60)
    roots = list(case.made.results.values())
    inputs = symbols(*roots)
    try:
        function = compile_formulas(roots, inputs, {})
    except UnsupportedFormulaError:
        return
    calculation = tree.Calculation.of(roots)
    for row in zip(*map(case.known.ranges, inputs), strict=True):
        values = {symbol.name: known.exact for symbol, known in zip(inputs, row, strict=True)}
        if None not in values.values() and (
            numbers := function([value.as_integer_ratio() for value in values.values()])
        ):
            assert numbers == [value.as_integer_ratio() for value in calculation(values)]


@pytest.mark.slow
def test_units_of_the_shared_strategy_get_the_numbers_of_the_fold():
    compiled_units = 0
    for seed in range(30):
        bloc = load_without_lints(year_of(seed, complete=seed % 3 > 0))
        for unit in bloc.registrations:
            evidence = evidence_of(bloc, "final").of(unit.unit)
            formulas = compile_covenant(evidence.covenant, evidence.participation.stated).points
            try:
                numbers = StraightLine(formulas.roots, evidence).numbers(evidence)
            except UnsupportedFormulaError:
                continue
            if numbers is not None:
                compiled_units += 1
                folded = formulas.evaluate(evidence).values()
                assert [Fraction(*number) for number in numbers] == [value.exact for value in folded], seed
    assert compiled_units > 30


def bloc_of(count, when_missing="pending"):
    covenant = {
        "covenant": "k",
        "edition": "2026",
        "title": "Giao ước",
        "when_missing": when_missing,
        "rounding": {"decimals": 0, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {name: {"title": name, "unit": "count", "low": 0, "high": 300} for name in ("done", "due", "late")},
        "contents": [{"id": "1", "title": "Một", "points": 100, "criteria": [{"id": "a", "title": "A", "points": 100, "lines": [
            {"award": "core.proportional", "with": {"target": 100, "exceed": "stop"},
             "from": {"actual": {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}}},
            {"id": "p", "penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "late"}},
        ]}]}],
    }  # fmt: skip
    return cr.load(
        covenant,
        registrations={"covenant": "k", "units": [{"unit": f"u{n}", "title": f"Xã {n}"} for n in range(count)]},
    )


def rows_of(count):
    dice = Random(1)
    return [{"unit": f"u{n}", "done": dice.randint(100, 200), "due": 200, "late": 2} for n in range(count)]


@pytest.mark.parametrize(("count", "compiles"), [(150, False), (250, True)])
def test_only_a_bloc_that_gains_from_it_is_compiled(count, compiles, monkeypatch):
    calls = []
    compile_ = generated_code._compile
    monkeypatch.setattr(generated_code, "_compile", lambda *args: calls.append(args) or compile_(*args))
    rows = rows_of(count)
    standings = cr.score(cr.with_frame(bloc_of(count), rows))

    assert [standings[row["unit"]].total for row in rows] == [(row["done"] + 1) // 2 - 2 for row in rows]
    assert bool(calls) == compiles


@pytest.mark.parametrize(("units", "requests", "functions"), [(300, 15, 0), (100, 100, 0), (300, 50, 2), (300, 300, 2)])
def test_single_reports_compile_checks_and_points_once_if_many_more_may_come(units, requests, functions, monkeypatch):
    calls = []
    compile_ = generated_code._compile
    monkeypatch.setattr(generated_code, "_compile", lambda *args: calls.append(args) or compile_(*args))
    bloc = bloc_of(units)
    bloc = evolve(bloc, covenant=evolve(bloc.covenant))  # without what other tests compiled
    rows = rows_of(requests)
    totals = [cr.score_unit(cr.with_frame(bloc, [row]), row["unit"]).total.exact for row in rows]

    assert totals == [(row["done"] + 1) // 2 - 2 for row in rows]
    assert len(calls) == functions


def test_the_card_of_one_request_does_not_stay_with_its_bloc():
    bloc = cr.with_frame(bloc_of(2), rows_of(2))
    card = weakref.ref(cr.score_unit(bloc, "u0"))

    assert card() is None
    assert cr.score(bloc)["u0"].card is cr.score_unit(bloc, "u0")


def test_odd_units_of_a_compiled_bloc_keep_their_results_and_errors():
    bloc = bloc_of(250, "zero")
    rows = rows_of(247)
    rows.append({"unit": "u247", "done": 100, "due": 200, "late": 2, "waiver:p": "UBND tỉnh", "note": "thiên tai"})
    rows.append({"unit": "u248", "done": 100, "late": 0})
    filled = cr.with_frame(bloc, rows)
    assert [cr.score(filled)[unit].total for unit in ("u247", "u248")] == [50, 0]

    with pytest.raises(cr.CovenantError, match="E521"):
        cr.with_frame(bloc, [*rows, {"unit": "u249", "done": 201, "due": 200, "late": 0}])
    changed = evolve(filled.reports[0], values={"done": 301})
    with pytest.raises(cr.CovenantError, match="E156"):
        cr.score(evolve(filled, reports=[changed]))
