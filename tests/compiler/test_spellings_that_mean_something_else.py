"""Natural spellings that load and give other points than were meant: each is told, and its help leads to the right ones.

Expected values are model-labelled, and worked out here from what is written.
"""

from functools import partial

import pytest
from attrs import evolve
from tests.support.refusals import opened, told

import covenant_rules as cr
from covenant_rules import model as m

FULL = m.Line(award="core.full")
BEST_FIRST = {"A": 10, "B": 7, "C": 0}
WORST_FIRST = dict(reversed(BEST_FIRST.items()))
RISKS = {"low": 10, "medium": 5, "high": 0}


@pytest.fixture(params=["values", "yaml"])
def load(request):
    """Return `cr.load` for a covenant as it is given, or as its YAML. A refused year is returned too."""
    if request.param == "values":
        return partial(opened, cr.load)
    return lambda covenant, **parts: opened(cr.load, m.to_yaml(covenant).encode(), **parts)


def alone(load, criterion, figures, **terms):
    covenant = cr.covenant_of("Covenant", [criterion], source="Plan", **terms)
    return load(covenant, reports=[{"unit": "u", **figures}])


def total(bloc):
    return cr.score(bloc)["u"].total


# Levels that are compared against their points


def graded_year(load, levels, breaker=None, **awards):
    """Load a unit for each level, which is its name too. A second criterion makes all totals 10."""
    grade = m.Criterion("grade", "Grade", 10, rule="core.levels", with_={"levels": levels})
    rest = m.Criterion("rest", "Rest", 10, rule="core.achievement", with_={"target": 10})
    ranking = m.Ranking("competition", "rounded", "shared", tie_breakers=[{breaker: "grade"}] if breaker else [])
    rows = [{"unit": level, "grade": level, "rest": 10 - points} for level, points in levels.items()]
    policy = m.Awards(compare="rounded", **awards) if awards else None
    return load(cr.covenant_of("Covenant", [grade, rest], ranking=ranking), reports=rows, awards=policy)


def grade(limits):
    return m.Measured("measure", limits, "grade")


def merit(condition):
    return {"awards": [m.AwardRule("merit", "Merit", [condition], None)]}


def barred(condition, section="vetoes"):
    """Return the terms of an award for all who are classified and whom *condition* does not bar."""
    classes = [m.ClassRule("good", "Good", ">= 5"), m.ClassRule("poor", "Poor", "< 5")]
    terms = {"classes": classes, **merit(m.Marked("class", "good"))}
    if section == "vetoes":
        return terms | {"vetoes": [m.Named("bar", "Bar", [condition])], "vetoed": "poor"}
    return terms | {"unclassified": [m.Unclassified("bar", "Bar", [condition])]}


def classed(condition, points, *, awarded):
    """Return the terms of an award for one class. The *first* has *condition*, and all others are in the *rest*."""
    first = m.ClassRule("first", "First", points, when=[condition], otherwise="next")
    return {"classes": [first, m.ClassRule("rest", "Rest", ">= 0")], **merit(m.Marked("class", awarded))}


def winners(bloc):
    return {award.unit for award in cr.conclude(cr.score(bloc)).awards}


@pytest.mark.parametrize(
    "terms",
    [
        merit(grade(">= B")),
        merit(m.Not(grade("< B"))),
        merit(m.AnyOf([grade(">= B"), m.Measured("points", "> 15")])),
        barred(grade("< B")),
        barred(m.Not(grade(">= B"))),
        barred(grade("< B"), "unclassified"),
        classed(grade(">= B"), ">= 5", awarded="first"),
    ],
)
def test_at_least_b_is_told_if_the_best_level_is_written_first(load, terms):
    as_written, mended = (graded_year(load, levels, **terms) for levels in (BEST_FIRST, WORST_FIRST))

    assert told(as_written) == ["E310"]
    assert (winners(mended), told(mended)) == ({"A", "B"}, [])


@pytest.mark.parametrize(
    ("levels", "breaker", "leader", "codes"),
    [(BEST_FIRST, "highest", None, ["E310"]), (WORST_FIRST, "highest", "A", []), (RISKS, "lowest", "low", [])],
)
def test_a_tie_that_goes_to_the_level_of_the_fewest_points_is_told(load, levels, breaker, leader, codes):
    bloc = graded_year(load, levels, breaker)

    assert told(bloc) == codes
    assert leader is None or cr.score(bloc).results[0].unit == leader


@pytest.mark.parametrize(
    ("levels", "terms", "expected"),
    [
        (BEST_FIRST, merit(grade("A")), {"A"}),
        (BEST_FIRST, merit(grade("<= B")), {"A", "B"}),
        (RISKS, merit(grade("low .. medium")), {"low", "medium"}),
        (RISKS, merit(m.Not(grade(">= medium"))), {"low"}),
        (RISKS, barred(grade(">= medium")), {"low"}),
        (RISKS, barred(grade(">= medium"), "unclassified"), {"low"}),
        (RISKS, classed(grade(">= medium"), ">= 0", awarded="rest"), {"low"}),
        ({"unrated": 7} | WORST_FIRST, merit(grade(">= B")), {"A", "B"}),
    ],
)
def test_a_comparison_that_agrees_with_the_points_is_quiet(load, levels, terms, expected):
    bloc = graded_year(load, levels, **terms)

    assert winners(bloc) == expected
    assert "E310" not in told(bloc)


# A penalty that counts the steps of the bonus


def steps(effect, better, rule="core.exceed_points", target=100):
    per, each = (2, 1) if effect == "bonus" else (1, 2)
    settings = {"target": target, "better": better, "per": per, "each": each, "steps_of": "whole"}
    return m.Line(**{effect: rule}, id=effect + better, with_=settings)


def result(*lines):
    return m.Criterion("result", "Result", 20, limits=m.Limits(floor=0), lines=[FULL, *lines])


@pytest.mark.parametrize("rule", ["core.exceed_points", "core.exceed_relative"])
@pytest.mark.parametrize(("figure", "meant"), [(107, 20 + 3), (97, 20 - 6)])
def test_a_penalty_on_the_steps_of_the_bonus_is_told(load, rule, figure, meant):
    wrong, mended = (
        alone(load, result(steps("bonus", "higher", rule), steps("penalty", better, rule)), {"result": figure})
        for better in ("higher", "lower")
    )

    assert told(wrong) == ["E310"]
    assert "`bonushigher`" in wrong.refusals[0].help("en")
    assert len(wrong.refusals[0].message("en")) < 130  # it shows no figure of 17 digits
    assert (total(mended), told(mended)) == (meant, [])


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([steps("bonus", "higher"), steps("penalty", "higher", target=130)], 20 + 3),
        ([steps("penalty", "higher"), steps("penalty", "lower")], 20 - 14),
        ([steps("penalty", "higher")], 20 - 14),
    ],
    ids=["a fine for a plan set too low", "a deviation either way", "overspending"],
)
def test_other_penalties_in_steps_are_quiet(load, lines, expected):
    bloc = alone(load, result(*lines), {"result": 107})

    assert (total(bloc), told(bloc)) == (expected, [])


# `combine` beside bonuses or penalties


def merits(effect):
    return [
        m.Line(**{effect: "core.yes_no"}, with_={"yes": points, "no": 0}, from_={"met": figure})
        for figure, points in {"a": 5, "b": 3}.items()
    ]


@pytest.mark.parametrize(("combine", "meant"), [("best_of", 5), ("mean", 4)])
@pytest.mark.parametrize(("effect", "sign"), [("bonus", 1), ("penalty", -1)])
def test_combine_that_joins_no_bonuses_is_told(load, combine, meant, effect, sign):
    written = m.Criterion("1", "Merits", 10, lines=[FULL, *merits(effect)], combine=combine)
    grouped = m.Criterion("1", "Merits", 10, lines=[FULL, m.Line(**{combine: merits(effect)})])
    wrong, mended = (alone(load, criterion, {"a": True, "b": True}) for criterion in (written, grouped))

    assert (total(wrong), told(wrong)) == (10 + sign * 8, ["W165"])
    assert (total(mended), told(mended)) == (10 + sign * meant, [])


@pytest.mark.parametrize(
    ("lines", "combine", "expected"),
    [([FULL, *merits("bonus")], "sum", 5 + 8), ([*merits("award"), *merits("bonus")], "best_of", 5 + 8)],
)
def test_combine_that_misleads_nobody_is_quiet(load, lines, combine, expected):
    bloc = alone(load, m.Criterion("1", "Merits", 5, lines=lines, combine=combine), {"a": True, "b": True})

    assert (total(bloc), told(bloc)) == (expected, [])


# Helps that are followed

FINE = m.Line(penalty="core.per_case", with_={"each": 2})
REWARD = m.Line(bonus="core.per_case", with_={"each": 2})


@pytest.mark.parametrize(
    ("written", "code", "advice", "changes", "meant"),
    [
        (m.Criterion("1", "Late", 40, lines=[FINE]), "W304", "`core.full`", {"lines": [FULL, FINE]}, 40 - 12),
        (
            m.Criterion("1", "Ideas", 5, lines=[REWARD]),
            "W304",
            "the `bonus` of its `limits`",
            {"points": 0, "limits": m.Limits(bonus=5)},
            5,
        ),
        (m.Criterion("1", "Late", 10, lines=[FULL, FINE]), "W305", "floor", {"limits": m.Limits(floor=0)}, 0),
        (
            m.Criterion("1", "Faults", 0, lines=[FINE], limits=m.Limits(floor=0)),
            "W317",
            "a `floor` of 0 cancels",
            {"limits": m.Limits()},
            -12,
        ),
    ],
)
def test_the_help_of_advice_gives_the_meant_total(load, written, code, advice, changes, meant):
    wrong, mended = (alone(load, criterion, {"1": 6}) for criterion in (written, evolve(written, **changes)))
    helps = {warning.code: warning.help("en") for warning in wrong.warnings}

    assert advice in helps[code]
    assert total(wrong) != meant == total(mended)
    assert code not in [warning.code for warning in mended.warnings]


def test_the_help_for_bands_of_a_count_is_to_declare_it(load):
    cases = m.Criterion("1", "Cases", 5, rule="core.banded", with_={"table": {"0": 5, "1": 2, ">= 2": 0}})
    with pytest.raises(cr.CovenantError) as refusal:
        alone(load, cases, {"1": 1})
    mended = alone(load, cases, {"1": 1}, measures={"1": m.Measure("Cases", "count", low=0, high=99)})

    assert refusal.value.diagnostics[0].help("en").startswith("if the figure is a count, declare it")
    assert (total(mended), mended.warnings) == (2, ())


def test_the_help_for_an_exemption_in_a_sum_inside_a_mean_is_to_rescale(load):
    def year(treatment):
        optional = m.Criterion("b", "Optional", 60, rule="core.percentage", not_applicable=treatment)
        contents = [
            m.Content("1", "One", 100, [m.Criterion("a", "First", 100, rule="core.percentage")]),
            m.Content("2", "Two", 100, [optional, m.Criterion("c", "Last", 40, rule="core.percentage")]),
        ]
        row = {"unit": "u", "a": 90, "c": 90, "not_applicable:b": "yes", "note": "No such work"}
        return load(cr.covenant_of("Covenant", contents, combine="mean"), reports=[row])

    with pytest.raises(cr.CovenantError, match="whose content adds up its points, use `rescale`"):
        year("rescale_sheet")
    assert total(year("rescale")) == 90
