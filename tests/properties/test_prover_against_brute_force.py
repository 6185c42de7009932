"""The prover against what it does not share: exact arithmetic, brute force, and faults that were planted."""

from copy import deepcopy
from fractions import Fraction
from functools import partial
from itertools import product

import pytest
import z3
from attrs import evolve
from hypothesis import HealthCheck, Phase, assume, given, settings
from hypothesis import strategies as st
from tests.properties.effort import examples
from tests.support import small_covenants as small
from tests.support import strategies as some

import covenant_rules as cr
from covenant_rules._analysis.proofs.bands import figures_within
from covenant_rules._analysis.proofs.extremes import DOWN, UP, Extremes
from covenant_rules._analysis.proofs.losses import Losses, Rise
from covenant_rules._analysis.proofs.prover import Prover
from covenant_rules._analysis.proofs.smtlib import Precision, translate
from covenant_rules._analysis.proofs.solver import IMPOSSIBLE, NoFigures, Solver
from covenant_rules._analysis.proofs.space import Space
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band, Row, Table
from covenant_rules._engine.formula.tree import Apply, Constant, Op, Symbol, arrange, evaluate, symbols
from covenant_rules._testing.years.strategy import draw_year, seeded_tape

pytestmark = pytest.mark.bulk

MANY = settings(max_examples=examples(1000), deadline=None, suppress_health_check=list(HealthCheck))
# Each of these examples loads and proves a covenant, so shrinking one would take minutes.
FEW = settings(MANY, max_examples=examples(200) // 2, phases=[Phase.generate])
FREE_VALUES = (Op.ROOT, Op.LOGARITHM)

HALVES = cr.Quantity("number", low=-1, high=2, decimals=1, step="0.5")
SYMBOLS = [
    Symbol("a", HALVES),
    Symbol("b", cr.Quantity("count", low=0, high=4)),
    Symbol("c", cr.Quantity("yes_no", low=0, high=1)),
]
GRID = [
    dict(zip("abc", map(Fraction, values), strict=True))
    for values in product((-1, -0.5, 0, 0.5, 1, 1.5, 2), range(5), range(2))
]
TABLE = Table(
    ("left", "right"),
    (
        Row((Band(Fraction(0), Fraction(1), with_high=False), Band()), Fraction(3)),
        Row((Band(), Band(Fraction(1), with_low=False)), Fraction(-1)),
    ),
    otherwise=Fraction(1, 2),
)


def applied(op, first, second, third, mode=RoundingMode.HALF_UP):
    """Return *op* of as many of the arguments as it takes, made safe where it divides."""
    positive = tree.maximum(third, Constant(Fraction(1, 2)))
    arguments = {
        Op.DIVIDE: (first, positive),
        Op.STEPS: (first, second, positive),
        **dict.fromkeys((Op.RATIO, Op.WHEN), (first, second, third)),
        **dict.fromkeys((Op.NOT, Op.ROUND, Op.LABEL, *FREE_VALUES), (first,)),
    }
    data = {Op.ROUND: (0, mode), Op.ROOT: (2, 1), Op.LOGARITHM: 1, Op.TABLE: TABLE}
    return Apply(op, arguments.get(op, (first, second)), data.get(op))


LEAVES = st.sampled_from([*SYMBOLS, *SYMBOLS, *(Constant(Fraction(n, 2)) for n in (-3, 0, 1, 2, 5))])
SMALL_FORMULAS = st.recursive(
    LEAVES,
    lambda inner: st.builds(applied, st.sampled_from(Op), inner, inner, inner, st.sampled_from(RoundingMode)),
    max_leaves=12,
).filter(lambda formula: isinstance(formula, Apply))


def can_hold(condition, values, precision):
    """Ask Z3 itself, so that no check of its solution hides a wrong translation."""
    fixed = [Apply(Op.EQUAL, (one, Constant(values[one.name]))) for one in symbols(condition)]
    solver = z3.Solver()
    solver.from_string(translate([condition, *fixed], precision).text)
    verdict = solver.check()
    assert verdict != z3.unknown
    return verdict == z3.sat


def assert_translated(formula, values):
    is_exact = Apply(Op.EQUAL, (formula, Constant(evaluate([formula], values)[0])))
    for precision in Precision:
        assert can_hold(is_exact, values, precision), precision
    if not any(isinstance(node, Apply) and node.op in FREE_VALUES for node in arrange([formula])):
        assert not can_hold(Apply(Op.NOT, (is_exact,)), values, Precision.EXACT)


@pytest.mark.parametrize("op", Op)
def test_every_operator_is_translated(op):
    a, b, c = SYMBOLS
    for mode in RoundingMode if op is Op.ROUND else [RoundingMode.HALF_UP]:
        for values in GRID[::5]:
            assert_translated(applied(op, a, tree.subtract(b, tree.ONE), c, mode), values)


@pytest.mark.slow
@MANY
@given(st.data())
def test_the_solver_gives_a_formula_its_exact_value(data):
    formula = data.draw(some.formulas())
    values = data.draw(some.valuations({one.name: one.quantity for one in symbols(formula)}))

    assert_translated(formula, values)


def space_and_grid(condition):
    conditions = [condition] if symbols(condition) else []
    grid = [values for values in GRID if all(evaluate(conditions, values))]
    assume(grid)
    return Space({one.name: one for one in SYMBOLS}, conditions, Solver.installed()), grid


@pytest.mark.slow
@MANY
@given(SMALL_FORMULAS, st.just(tree.ONE) | SMALL_FORMULAS, st.integers(-2, 4))
def test_extremes_and_bands_agree_with_brute_force(formula, condition, low):
    space, grid = space_and_grid(condition)
    assume(not space.seems_empty)
    extremes = Extremes(space)
    values = [evaluate([formula], figures)[0] for figures in grid]

    for sign, truth in ((UP, max(values)), (DOWN, min(values))):
        extreme = extremes.of(formula, sign)
        assert space.default_values | dict(extreme.figures) in grid
        assert space.value(formula, extreme.figures) == extreme.value
        assert extreme.bound is None or sign * extreme.bound >= sign * truth
        assert extremes.passing(formula, truth - Fraction(sign, 1000), sign) is not IMPOSSIBLE

    band = Band(Fraction(low, 2), Fraction(low + 1, 2), with_high=False)
    within = figures_within(formula, band, extremes)
    if within is IMPOSSIBLE:
        assert not any(map(band.holds, values))
    elif not isinstance(within, NoFigures):
        assert space.default_values | dict(within) in grid
        assert band.holds(space.value(formula, within))


@pytest.mark.slow
@MANY
@given(SMALL_FORMULAS, st.just(tree.ONE) | SMALL_FORMULAS, st.sampled_from((1, -1)))
def test_losses_agree_with_brute_force(formula, condition, sign):
    space, grid = space_and_grid(condition)
    assume(not space.seems_empty)
    scored = [(figures, evaluate([formula], figures)[0]) for figures in grid]
    falls = any(
        lower["a"] < higher["a"] and lower | {"a": higher["a"]} == higher and sign * after < sign * before
        for (lower, before), (higher, after) in product(scored, repeat=2)
    )

    step = Losses(space, formula, {}, list).find(formula, "a", sign)

    if isinstance(step, Rise):
        assert falls
        assert all(space.default_values | dict(figures) in grid for figures in (step.figures, step.after))
    elif step is IMPOSSIBLE:
        assert not falls


FEW_CASES = {"title": "Cases", "unit": "count", "low": 0, "high": 3}
FIGURES = st.sampled_from("xyz")
AMOUNTS = st.sampled_from((0.125, 0.5, 1, 2))
TABLES = st.fixed_dictionaries({band: st.integers(0, 3) for band in ("0", "1 .. 2", "3")})
AWARDS = st.one_of(
    st.builds(small.banded, FIGURES, TABLES),
    st.builds(small.proportional, FIGURES, st.integers(1, 3)),
    st.just(small.percentage(small.share("x", "y"))),
)
OTHERS = st.builds(
    lambda effect, count, each, gate: small.per_case(effect, count, each, **gate),
    st.sampled_from(("bonus", "penalty")),
    FIGURES,
    AMOUNTS,
    st.sampled_from(({}, {"only_if": "full"}, {"at_most": 1})),
)
LIMITS = st.sampled_from(({"floor": 0}, {"bonus": 1}, {"penalty": 1}, {"ceiling": 3}, {"net": {"high": 1}}))
CRITERIA = st.builds(
    lambda award, others, limits: small.criterion(3, award, *others, limits=limits),
    AWARDS,
    st.lists(OTHERS, max_size=2),
    LIMITS,
)


@pytest.mark.slow
@FEW
@given(st.lists(CRITERIA, min_size=1, max_size=3), LIMITS, st.sampled_from(("line", "criterion", "total")))
def test_verdicts_on_a_covenant_agree_with_scoring_every_report(criteria, limits, stage):
    rounding = {"decimals": 1, "mode": "half_even", "at": stage}
    measures = dict.fromkeys("xyz", FEW_CASES)
    bloc = cr.load(small.covenant(criteria, measures, limits=limits, rounding=rounding))
    cards = {}
    for values in product(range(4), repeat=3):
        try:
            scored = cr.evaluate(bloc, dict(zip("xyz", values, strict=True)))
        except cr.SpecError:
            continue
        if not any(warning.code == "W651" for warning in scored.warnings):
            cards[values] = scored.card

    def points(values, part):
        return (cards[values].total if part is None else cards[values].score(part).points).exact

    proof = cr.prove(bloc)

    assume(not proof.undecided)
    for answer in (answer for answer in proof.answers if not answer.with_marks):
        every = [points(values, answer.subject) for values in cards]
        match answer.question:
            case "least" | "greatest":
                holds = answer.bound == (min if answer.question == "least" else max)(every)
            case "at_most":
                holds = max(every) <= answer.limit
            case "at_least":
                holds = min(every) >= answer.limit
            case "full_points":
                holds = max(every) >= answer.limit
            case "better":
                at = "xyz".index(answer.figure)
                sign = 1 if answer.better == "higher" else -1
                holds = all(
                    points(worse, answer.subject) <= points(better, answer.subject)
                    for worse, better in product(cards, repeat=2)
                    if worse[:at] + worse[at + 1 :] == better[:at] + better[at + 1 :]
                    and sign * worse[at] < sign * better[at]
                )
            case _:
                continue
        assert holds == (answer.verdict == "proved"), answer


def drawn_year(seed):
    return draw_year(seeded_tape(seed), cr.Registry.of(), units=2, complete=seed % 3 > 0)


@pytest.mark.slow
@FEW
@given(st.integers(0, 10**6))
def test_no_drawn_report_leaves_the_proved_totals(seed):
    bloc = drawn_year(seed).load()
    assume(not any(warning.code in ("W270", "W648", "W650", "W651") for warning in bloc.warnings))

    totals = cr.prove(bloc).totals

    for result in cr.score(bloc):
        if result.status == "final" and not result.card.stated:
            assert result.card.total.within(totals)


def narrow_band(at, points):
    return small.banded("planted", {f"{at} ..< {at}.2": points, "otherwise": 0}, "bonus")


def planted_criteria(kind, at):
    """Return a sound criterion and its faulty twin; the fault lies at *at* per cent."""
    award = small.percentage("planted")
    if kind == "at_most":
        marked = small.percentage("other")
        return [small.criterion(5, marked, narrow_band(at, points)) for points in (1, 10**6)]
    if kind == "better":
        return [small.criterion(5, award, narrow_band(at, points)) for points in (0, 1)]
    tables = ({f">= {at}": points, "otherwise": 0} for points in (5, 4.99))
    return [small.criterion(5, small.banded("planted", table)) for table in tables]


@pytest.mark.slow
@FEW
@given(st.integers(0, 10**6), st.sampled_from(("at_most", "better", "full_points")), st.integers(1, 99))
def test_a_fault_planted_in_a_drawn_covenant_is_found(seed, kind, at):
    year = drawn_year(seed)
    answers = []
    for criterion in planted_criteria(kind, at):
        covenant = deepcopy(year.covenant)
        covenant.pop("limits", None)  # a ceiling would mend the fault
        covenant.pop("scale", None)  # it lacks the planted points
        covenant["combine"] = "sum"
        for content in covenant["contents"]:
            content.pop("weight", None)
        covenant["measures"] |= {"planted": small.SHARE, "other": small.SHARE}
        covenant["contents"].append(small.content("9", [criterion], when_missing="pending"))
        covenant["rounding"]["at"] = "total"  # so would rounding
        prover = Prover(evolve(year, covenant=covenant, awards=None).load(), Solver.installed())
        questions = {
            "at_most": partial(prover.limits, cr.Interval(None, Fraction(10**5))),
            "better": prover.improvements,
            "full_points": prover.reach,
        }
        subject = None if kind == "at_most" else "9.1"
        asked = [one for one in questions[kind]() if (one.question, one.subject) == (kind, subject)]
        answers.append({one.verdict for one in asked if not one.is_stated})
    sound, faulty = answers

    assume(sound)  # some unit is assessed
    assume(kind != "at_most" or sound == {"proved"})  # the drawn part may be unlimited itself
    assert sound == {"proved"}
    assert "refuted" in faulty
    assert "proved" not in faulty
