"""A unit among others with other targets gets what it gets alone, where its numbers are compiled as constants."""

import pickle
from fractions import Fraction

import polars as pl
import pytest
from attrs import evolve
from tests.properties.effort import examples
from tests.properties.own_targets import CLEARANCE, MET, RATE, REVENUE, SCALED, covenant, drawn, registrations

import covenant_rules as cr
from covenant_rules._engine.compiled.bloc import shared_covenant
from covenant_rules._engine.compiled.own_lines import own_items


def at_line(problems, line):
    # Whether a per cent is taken for a fraction depends on what the other units signed.
    problems = [own for own in problems if own.code not in ("W503", "W504")]
    return [own for own in problems if own.span and own.span.file.startswith("reg") and own.span.line == line]


def exact_cells(table, unit):
    row = table.drop("^.*rank.*$", "best", "worst", strict=False).row(by_predicate=pl.col("unit") == unit, named=True)
    return {
        name: Fraction(cell) if str(cell)[-1:].isdigit() and name not in ("unit", "vetoes") else cell
        for name, cell in row.items()
    }


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(examples(200)))
def test_a_unit_among_others_gets_what_it_gets_alone(seed, monkeypatch):
    # Generated code and programs for columns begin at once.
    monkeypatch.setattr("covenant_rules._load.reports.repeated_figures.MANY_CALLS", 1)
    monkeypatch.setattr("covenant_rules._frames.exact.plan.FEW_ROWS", 1)
    rules, slots, figures = drawn(seed)
    rows = [{"unit": unit, **own} for unit, own in figures.items()]
    frame = pl.DataFrame(rows)
    together = cr.load(rules, registrations=registrations(slots))
    standings = cr.score(cr.with_frame(together, rows))
    scores = cr.score(together, frame)

    for number, unit in enumerate(slots):
        alone = cr.load(rules, registrations=registrations(slots, unit))
        expected = cr.evaluate(alone, figures[unit], unit=unit)
        evaluated = cr.evaluate(together, figures[unit], unit=unit)
        assert standings[unit].card == evaluated.card == expected.card
        assert standings[unit].card.filled.contents == expected.card.filled.contents
        assert together.registrations[number] == alone.registrations[0]
        assert at_line(together.warnings, number + 3) == at_line(alone.warnings, number + 3)
        of_figures = [warning for warning in expected.warnings if warning not in alone.warnings]
        assert [warning for warning in evaluated.warnings if warning not in together.warnings] == of_figures
        assert evolve(evaluated, warnings=()).text() == evolve(expected, warnings=()).text()

        own_scores = cr.score(alone, frame[number])
        assert exact_cells(scores.table, unit) == exact_cells(own_scores.table, unit)
        of_row = [
            warning.values
            for warning in scores.warnings
            if warning.code == "W529" and warning.values["unit"].vi == unit
        ]
        assert of_row == [warning.values for warning in own_scores.warnings if warning.code == "W529"]


@pytest.mark.parametrize("wrong", [0, 2])
@pytest.mark.parametrize("slip", [{"target": 120}, {"target": "7.5.1"}, {"per": 0}, {"per": -1}, {"each": 2}])
def test_a_wrong_number_is_told_at_its_own_line(slip, wrong):
    slots = {f"u{n}": {"a": CLEARANCE | {"with": {"target": 70 + n, "per": 1 + n, "each": 1}}} for n in range(4)}
    slots[f"u{wrong}"]["a"]["with"] |= slip

    def errors(only):
        problems = cr.check(covenant(), registrations=registrations(slots, only))
        return [problem for problem in problems if problem.code.startswith("E")]

    assert {error.span.line for error in errors(None)} == {wrong + 3}
    assert errors(None) == errors(f"u{wrong}")


def signed(fillings, slot="c"):
    slots = {f"u{number}": {slot: filling} for number, filling in enumerate(fillings)}
    return cr.load(covenant().replace(b"unfilled: pending", b"unfilled: zero"), registrations=registrations(slots))


def count_formulas(bloc):
    return len({id(shared_covenant(bloc.covenant, unit)) for unit in bloc.registrations})


@pytest.mark.parametrize(
    "filling",
    [
        lambda target: CLEARANCE | {"with": {"target": target}},
        lambda target: RATE | {"title": f"Đạt {target} %", "with": {"target": f"{target}%"}},
        lambda target: {"rule": "core.achievement", "with": {"target": target}, "from": {"actual": "rate"}},
        lambda target: {"lines": [{"mean": [MET | {"with": {"target": target, "better": "lower"}}] * 2}]},
    ],
    ids=["ready", "titled", "rule", "group"],
)
def test_one_formula_serves_however_the_targets_were_written(filling):
    # Fewer units than five do not share a ready criterion, whose kept lines cost less than a template.
    targets = [70, 75, 80, 85, 90]
    bloc = signed(map(filling, targets))

    assert count_formulas(bloc) == count_formulas(pickle.loads(pickle.dumps(bloc))) == 1
    assert [next(unit.slots["c"].lines).settings["target"] for unit in bloc.registrations] == targets
    assert not any(unit.targets for unit in bloc.registrations)


def test_scoring_makes_the_own_lines_of_no_further_unit(monkeypatch):
    made = []
    monkeypatch.setattr(
        "covenant_rules._engine.compiled.bloc.own_items", lambda *args: made.append(args[1]) or own_items(*args)
    )
    bloc = signed((RATE | {"with": {"target": 61 + number, "per": 1}} for number in range(20)), "a")
    rows = [{"unit": unit.unit, "rate": 66, "late": 0} for unit in bloc.registrations]

    assert cr.score(cr.with_frame(bloc, rows))["u1"].decimal == 100 + 4 + 10
    assert cr.score(bloc, pl.DataFrame(rows)).table["total"][2] == 100 + 3 + 10
    assert cr.evaluate(bloc, {"rate": 66, "late": 0}, unit="u3").decimal == 100 + 2 + 10
    assert [set(arguments.values()) for arguments in made] == [{61}]


def test_a_changed_copy_of_a_filling_is_scored_by_its_own_lines():
    bloc = signed(RATE | {"with": {"target": target}} for target in (70, 90))
    low, high = bloc.registrations
    raised = evolve(low, slots={"c": evolve(low.slots["c"], items=high.slots["c"].items)})
    figures = {"rate": 80, "late": 0}

    assert cr.evaluate(bloc, figures, unit="u0").points == 110
    assert cr.evaluate(evolve(bloc, registrations=(raised,)), figures, unit="u0").points == 10


@pytest.mark.parametrize(("steps", "bonuses"), [((2, 8), ["5.05", "1.2625"]), ((2, 3), ["5.05", "101/30"])])
def test_a_frame_divides_by_the_step_that_each_unit_signed(steps, bonuses):
    bloc = signed(RATE | {"with": {"target": 70, "each": 1, "per": per}} for per in steps * 10)
    frame = pl.DataFrame([{"unit": unit.unit, "rate": 80.1, "late": 0} for unit in bloc.registrations])

    assert cr.score(bloc, frame, decimals=None).table["bonus"].to_list() == bonuses * 10


def test_a_frame_holds_huge_and_fine_targets_of_one_slot():
    fillings = [REVENUE | {"with": {"target": 9 * 10**13 + number}} for number in range(20)]
    fillings += [RATE | {"with": {"target": target}} for target in (79.999999, 80.000001)]
    bloc = signed(fillings)
    frame = pl.DataFrame([{"unit": f"u{n}", "rate": 80, "revenue": 9 * 10**13, "late": 0} for n in range(22)])

    assert cr.score(bloc, frame).table["total"].to_list() == [110, *[10] * 19, 110, 10]


def test_own_numbers_decide_whether_a_target_is_a_ceiling_without_a_floor():
    scales = [{"worst": 90, "best": 20}, {"worst": 10, "best": 20}]
    bloc = signed({"lines": [SCALED | {"with": scale}]} for scale in scales)

    assert [cr.evaluate(bloc, {"fires": 20, "late": 0}, unit=unit).points for unit in ("u0", "u1")] == [110, 107]


def test_own_numbers_decide_whether_an_empty_cell_may_be_a_forgotten_zero():
    scales = [{"worst": 10, "best": 80}, {"worst": 90, "best": 80}]
    bloc = signed({"lines": [SCALED | {"with": scale, "when_missing": "zero"}]} for scale in scales)
    warnings = cr.score(bloc, pl.DataFrame({"unit": ["u0", "u1"], "late": 0})).warnings

    assert [warning.values["unit"].vi for warning in warnings if warning.code == "W529"] == ["u1"]
