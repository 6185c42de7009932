"""`prove` on covenants whose answers can be worked out by hand."""

import json
import sys
from fractions import Fraction

import pytest
from tests.analysis.proofs.covenants import EXCLUSIVE, XY
from tests.support.small_covenants import (
    COUNT,
    SHARE,
    banded,
    content,
    covenant,
    criterion,
    per_case,
    percentage,
    proportional,
    share,
)

import covenant_rules as cr
from covenant_rules._analysis.proofs import smtlib, solver
from covenant_rules._engine.formula.tree import Op
from covenant_rules._testing.checks import may_move_either_way

FILES = {name: {**COUNT, "high": 100_000} for name in ("done", "due", "good")}


def only(answers):
    (answer,) = answers
    return answer


def asked(proof, question, subject=None):
    return [one for one in proof.answers if (one.question, one.subject) == (question, subject)]


def units(*registrations):
    return {"covenant": "own", "units": [{"title": one["unit"], **one} for one in registrations]}


def test_a_sound_covenant_is_proved():
    proof = cr.prove(covenant([criterion(60, percentage("x")), criterion(40, percentage("y"))], XY))

    assert proof
    assert cr.Interval.of(0, 100) == proof.totals
    assert "The greatest total is 100." in proof.text("en")


def test_criteria_that_exceed_their_content_are_refuted_with_figures_that_evaluate_takes():
    faulty = covenant([criterion(65, percentage("x")), criterion(40, percentage("y"))], XY, points=100)

    proof = cr.prove(faulty)

    assert not proof
    assert cr.evaluate(faulty, only(proof.refuted).witnesses[0].figures).points == 105
    assert "these figures give 105 points, and the covenant allows 100" in proof.text("en")
    assert "các số liệu này cho 105 điểm, mà giao ước chỉ cho phép 100" in proof.text("vi")


def test_a_loss_is_shown_between_neighbouring_values():
    lines = (percentage("x"), per_case("penalty", "n", 0.15, only_if="full"))

    proof = cr.prove(covenant([criterion(5, *lines)], XY))

    # 99.9 % of 5 is 4.995, and at 100 % one case costs 0.15.
    assert "going from 99.9 % to 100 % in “Rate” (x) loses 0.145 points in 1.1" in proof.text("en")
    assert "“Cases” (n): 1\n" in proof.text("en")


def test_the_totals_are_those_that_reports_reach_and_not_the_range():
    assert cr.Interval.of(5, 5) == cr.prove(covenant(EXCLUSIVE, XY)).totals


BONUS = per_case("bonus", "n", 1)


@pytest.mark.parametrize(
    ("item", "more", "limits"),
    [
        (criterion(10, percentage("x")), {}, {"at_most": 10}),
        (criterion(10, percentage("x"), BONUS), {}, {"without_bonus": 10}),
        (criterion(10, percentage("x"), BONUS | {"at_most": 2}), {}, {"at_most": 12, "without_bonus": 10}),
        (criterion(10, percentage("x"), BONUS, limits={"bonus": 3}), {}, {"at_most": 13, "without_bonus": 10}),
        (criterion(10, percentage("x"), BONUS, limits={"ceiling": 11}), {}, {"at_most": 11, "without_bonus": 10}),
        (criterion(10, percentage("x"), BONUS), {"limits": {"bonus": 4}}, {"at_most": 14, "without_bonus": 10}),
        (
            criterion(10, percentage("x"), BONUS),
            {"limits": {"ceiling": 12, "floor": 1}},
            {"at_most": 12, "at_least": 1},
        ),
        (criterion(10, percentage("x"), BONUS), {"scale": 15}, {"at_most": 15}),
        (criterion(10, proportional("x", 50, "continue")), {}, {}),
        (criterion(10, proportional("x", 50, "continue", at_most=12)), {}, {"at_most": 12}),
        (criterion(10, proportional("x", 50, "continue")), {"scale": 10}, {"at_most": 10}),
    ],
)
def test_the_limits_that_a_covenant_states(item, more, limits):
    proof = cr.prove(covenant([item], XY, **more))

    assert limits == {one.question: one.limit for one in proof.answers if one.is_stated and not one.with_marks}


def test_rounding_each_criterion_can_pass_the_standard_points():
    thirds = [criterion(33.335, percentage("x")), criterion(66.665, percentage("y"))]
    rounding = {"decimals": 2, "mode": "half_up", "at": "criterion"}

    proof = cr.prove(covenant(thirds, XY, points=100, rounding=rounding))

    assert Fraction("100.01") == only(proof.refuted).witnesses[0].points


def test_a_part_stays_within_its_whole():
    measures = FILES | {"done": FILES["done"] | {"part_of": "due"}}
    over = {"ratio": {"of": "done", "to": "due", "if_zero": 0}, "low": 0, "high": 1000}
    item = criterion(10, proportional(over, 100, "continue"))

    assert cr.prove(covenant([item], measures)).totals.high == 10
    assert cr.prove(covenant([item], FILES)).totals.high == 100


def test_a_gap_between_bands_of_a_ratio_is_found_with_round_figures():
    table = {">= 90": 5, "80 .. 88": 3, "otherwise": 0}

    proof = cr.prove(covenant([criterion(5, banded(share("done", "due"), table))], FILES))

    worse, better = only(asked(proof, "better", "1.1")).witnesses
    assert (worse.points, better.points) == (3, 0)
    assert (better.figures["done"], better.figures["due"]) == (89, 100)
    assert proof.undirected == ("due",)


def test_a_gap_whose_figures_are_refused_is_not_proved_harmless():
    table = {">= 90": 5, "80 .. 89": 3, "otherwise": 0}

    assert not cr.prove(covenant([criterion(5, banded(share("done", "due"), table))], FILES))


@pytest.mark.parametrize(
    ("criteria", "sentence"),
    [
        (EXCLUSIVE, "Lines disagree on:\n  “Rate” (x): more gains in 1.1/1, and loses in 1.2/1"),
        ([criterion(5, banded("x", {"40 .. 60": 5, "otherwise": 0}))], "“Rate” (x): the points of 1.1/1 rise and fall"),
    ],
)
def test_a_figure_that_the_rules_weigh_both_ways_is_named_and_not_refuted(criteria, sentence):
    proof = cr.prove(covenant(criteria, XY))

    assert proof
    assert proof.undirected == ("x",)
    assert sentence in proof.text("en")


def test_a_loss_in_another_criterion_lowers_only_the_total():
    fined = criterion(5, percentage("y"), banded("x", {"47.3 ..< 47.5": 1, "otherwise": 0}, "penalty"))

    answer = only(cr.prove(covenant([criterion(5, percentage("x")), fined], XY)).refuted)

    assert answer.subject is None
    assert [witness.figures["x"] for witness in answer.witnesses] == [Fraction("47.2"), Fraction("47.3")]


def test_an_exemption_that_scales_up_an_open_award_breaks_the_limit():
    items = [
        criterion(50, proportional("x", 50, "continue", at_most=55)),
        criterion(50, percentage("y"), not_applicable="rescale"),
    ]

    answer = only(cr.prove(covenant(items, XY), total=(0, 105)).refuted)

    assert (answer.witnesses[0].points, answer.witnesses[0].marks) == (110, ("not_applicable:1.2",))


@pytest.mark.parametrize(("key", "mark"), [("when_missing", "missing:x"), ("when_invalid", "invalid:x")])
def test_a_figure_that_counts_as_nothing_breaks_a_lower_limit(key, mark):
    item = criterion(5, banded("x", {">= 50": 5, "< 50": 2}), **{key: "zero"})

    answer = only(cr.prove(covenant([item], XY), total=(2, 5)).refuted)

    assert (answer.witnesses[0].points, answer.witnesses[0].marks) == (0, (mark,))


def test_a_waiver_lifts_a_penalty_that_always_strikes():
    always = banded("n", {">= 0": 1}, "penalty", id="fee")

    proof = cr.prove(covenant([criterion(5, percentage("x"), always)], XY), total=(None, 4))

    assert [("waiver:fee",)] == [one.witnesses[0].marks for one in asked(proof, "at_most") if one.witnesses]


def test_steps_of_days_late_as_a_penalty_favour_no_worse_result():
    steps = {"over": 0, "first": 0.5, "step": 3, "each": 0.5}
    fine = {"penalty": "core.stepped", "with": steps, "at_most": 4, "from": {"value": "late"}}
    late = {"title": "Days late", "unit": "day", "low": 0, "high": 30}
    definition = covenant([criterion(5, {"award": "core.full"}, fine)], {"late": late})

    assert "W310" not in [warning.code for warning in cr.check(definition)]
    assert cr.prove(definition)


def test_a_core_rule_of_a_bare_amount_calls_no_side_better():
    """It shares out no standard, so only its line says whether the amount is a gain or a loss."""
    rules = cr.Registry.of().rules.values()
    amounts = [
        rule
        for rule in rules
        if may_move_either_way(rule) and "points" not in {parameter.name for parameter in rule.parameters}
    ]

    assert {rule.better for rule in amounts} == {None}


def test_each_distinct_registration_has_its_answers():
    steps = {"over": "registered", "first": 0, "step": 1, "each": 1}
    above = {"award": "core.stepped", "with": steps, "from": {"value": "n"}}
    definition = covenant([criterion(10, above)], XY)
    targets = {"a": 10, "b": 15, "c": 15}
    signed = units(*({"unit": unit, "targets": {"1.1/1": {"over": n}}} for unit, n in targets.items()))

    answer = only(cr.prove(cr.load(definition, registrations=signed)).refuted)

    assert (answer.question, answer.units, answer.bound) == ("full_points", ("b", "c"), 5)


def test_an_unregistered_target_and_an_unfilled_slot_are_supposed():
    slot = {"points": 8, "registered": {"unfilled": "pending"}}
    definition = covenant([criterion(10, proportional("n", "registered")), slot], XY, points=15)

    proof = cr.prove(definition)

    assert only(proof.refuted).witnesses[0].points == 18
    assert "if the award of the slot 1.2 is 8" in proof.text("en")
    assert "the target `target` of 1.1/1, the slot 1.2" in proof.text("en")


def test_a_class_between_the_totals_that_can_be_is_out_of_reach():
    steps = criterion(100, banded("x", {">= 50": 100, "10 ..< 50": 60, "< 10": 0}))
    bands = {"top": ">= 90", "good": "70 ..< 90", "fair": "50 ..< 70", "poor": "< 50"}
    classes = [{"id": name, "title": name, "points": band} for name, band in bands.items()]
    awards = {"covenant": "own", "compare": "rounded", "classes": classes}

    proof = cr.prove(cr.load(covenant([steps], XY), registrations=units({"unit": "a"}), awards=awards))

    assert only(proof.refuted).subject == "good"
    assert only(asked(proof, "class", "fair")).witnesses[0].points == 60


def test_a_comparison_with_the_best_of_the_bloc_is_decided():
    to_best = {"ratio": {"of": "n", "to": {"bloc": "maximum", "of": "n"}, "if_zero": 0}, "low": 0, "high": 1000}

    proof = cr.prove(covenant([criterion(10, proportional(to_best, 100, "continue"))], XY), total=(0, 10))

    assert proof.totals.high == 10
    assert {one.verdict for one in asked(proof, "at_most")} == {"proved"}
    assert not proof.refuted


def test_a_witness_names_what_the_other_units_report():
    to_mean = {"ratio": {"of": "n", "to": {"bloc": "mean", "of": "n"}, "if_zero": 0}, "low": 0, "high": 1000}
    definition = covenant([criterion(10, proportional(to_mean, 100, "continue"))], XY)
    signed = units({"unit": "a"}, {"unit": "b"})

    witness = only(cr.prove(cr.load(definition, registrations=signed), total=(0, 15)).refuted).witnesses[0]

    rows = [{"unit": "a", "n": witness.figures["n"]}, {"unit": "b", "n": witness.others["n"]}]
    assert cr.score(cr.load(definition, registrations=signed, reports=rows))["a"].total == witness.points > 15


def test_a_fault_in_one_post_and_period_is_found():
    gated = (percentage("x"), per_case("penalty", "n", 1, only_if="full"))
    items = [criterion(5, percentage("y"), not_applicable="drop"), criterion(5, *gated, not_applicable="drop")]
    periods = [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]
    definition = covenant(items, XY, periods=periods, posts={"clerk": ["1.1"], "head": ["1.2"]})

    proof = cr.prove(definition)

    assert {("1.2", "x@h1"), (None, "x@h1")} == {(one.subject, one.figure) for one in proof.refuted}
    assert proof.totals.high == 5


def test_levels_answers_and_dates_are_witnessed_as_people_report_them():
    measures = {
        "grade": {"title": "Grade", "unit": "level", "names": ["poor", "good"]},
        "met": {"title": "Met", "unit": "yes_no"},
        "sent": {"title": "Sent", "unit": "date", "low": "2026-01-01", "high": "2026-12-31"},
    }
    lines = [
        {"award": "core.levels", "with": {"levels": {"poor": 0, "good": 2}}, "from": {"level": "grade"}},
        {"award": "core.yes_no", "with": {"yes": 2, "no": 0}, "from": {"met": "met"}},
        banded("sent", {"<= 2026-06-30": 2, "otherwise": 0}),
    ]
    definition = covenant([criterion(2, line) for line in lines], measures)

    proof = cr.prove(definition, total=(0, 5))

    figures = json.loads(json.dumps(proof.to_dict()))["answers"][1]["witnesses"][0]["figures"]
    assert (figures["grade"], figures["met"]) == ("good", True)
    assert cr.evaluate(definition, figures).points == 6


def test_the_contents_of_a_mean_are_held_to_their_mean():
    contents = [content("1", [criterion(10, percentage("x"))]), content("2", [criterion(20, percentage("y"))])]

    proof = cr.prove(covenant([], XY, contents=contents, combine="mean", scale=15))

    assert proof
    assert only(asked(proof, "at_most")).limit == 15


def test_what_the_solver_gives_up_on_is_undecided(monkeypatch):
    monkeypatch.setattr(solver.Solver, "_ask", lambda *_: solver.UNKNOWN)

    proof = cr.prove(covenant(EXCLUSIVE, XY), total=(0, 5))

    assert not proof
    assert proof.verdict == "undecided"
    assert "Undecided: it is not known whether the total is at most 5." in proof.text("en")


def test_an_operator_without_a_translation_is_undecided(monkeypatch):
    known = smtlib._Writer._operator

    def without_tables(writer, node):
        return known(writer, node if node.op is not Op.TABLE else type(node)("later", node.args))

    monkeypatch.setattr(smtlib._Writer, "_operator", without_tables)

    assert cr.prove(covenant(EXCLUSIVE, XY), total=(0, 5)).verdict == "undecided"


def test_a_solution_that_the_exact_engine_denies_refutes_nothing(monkeypatch):
    monkeypatch.setattr(solver.Solver, "_ask", lambda _, script, *__: [Fraction(600)] * len(script.symbols))

    assert cr.prove(covenant(EXCLUSIVE, XY), total=(0, 5)).verdict == "undecided"


def test_without_the_solver_the_error_names_its_package(monkeypatch):
    monkeypatch.setitem(sys.modules, "z3", None)

    with pytest.raises(cr.MissingPackageError) as error:
        cr.prove(covenant(EXCLUSIVE, XY))

    assert "pip install z3-solver" in error.value.diagnostics[0].help("en")


@pytest.mark.parametrize(("side", "better"), [("lower", "higher"), ("higher", "lower")])
def test_steps_taken_off_on_one_side_of_a_target_make_the_other_side_better(side, better):
    settings = {"target": 50, "per": 1, "each": 0.5, "better": side, "steps_of": "whole"}
    penalty = {"penalty": "core.exceed_points", "with": settings, "from": {"actual": "x"}}
    scored = criterion(10, {"award": "core.full"}, penalty, limits={"floor": 0})

    proof = cr.prove(covenant([scored], {"x": SHARE}))

    assert proof
    assert only(asked(proof, "better", "1.1")).better == better


def test_limits_may_be_written_as_decimals():
    bonus = criterion(10, percentage("x"), per_case("bonus", "n", 0.1, at_most=1.1))

    assert cr.prove(covenant([bonus], XY), total=(0, 11.1))
    assert cr.prove(covenant([bonus], XY), total=(0, 11.09)).refuted
