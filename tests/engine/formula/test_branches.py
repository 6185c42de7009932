"""Plain Python in a rule: the formula that it becomes, what its branches prove, and what is refused."""

from fractions import Fraction

import pytest
from tests.engine.formula.bodies import rule_of

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import arrange
from covenant_rules._engine.formula.words import describe_formula

FIGURES = {"share": 92, "done": 3, "due": 0, "change": 0, "hard": "yes", "level": "fair", "target": 90, "points": 10}


def refusal_of(body, **options):
    with pytest.raises(CovenantError) as caught:
        rule_of(body, **options)
    (problem,) = caught.value.diagnostics
    return problem


@pytest.mark.parametrize(
    ("plain", "with_words"),
    [
        ("points if share >= 95 else 0", "when(share >= 95, points, 0)"),
        ("points * min(share / target, 1)", "points * minimum(share / target, 1)"),
        ("max(points - 2 * done, 0)", "maximum(points - 2 * done, 0)"),
        ("points if share > 90 and done < 3 else 0", "when(all_of(share > 90, done < 3), points, 0)"),
        ("points if done in {1, 2} else 0", "when(any_of(equals(done, 1), equals(done, 2)), points, 0)"),
        ("points if share >= (90 if hard else 95) else 0", "when(share >= when(hard, 90, 95), points, 0)"),
        ("points if share <= 100 else None", "points"),
    ],
)
def test_branches_give_the_formula_that_words_give(plain, with_words):
    assert rule_of(plain).fingerprint == rule_of(with_words).fingerprint


def test_independent_conditions_stay_a_short_sum():
    body = (
        "total = 0\nfor weight, v in enumerate((share, done, due, change), 1):\n    if v > 5:\n        total += weight"
    )

    formula = rule_of(f"{body}\nreturn points * total / 10").reading.formula({})

    assert describe_formula(formula, "en").count("if ") == 4
    assert len(arrange([formula])) < 30


def test_a_branch_narrows_the_range_of_its_figure():
    formula = rule_of("2 * done if done <= 5 else 7", "Amount").reading.formula({})

    assert range_of(formula).high == 10


@pytest.mark.parametrize(
    ("body", "points"),
    [
        ("points * done / due if done < due else points / 2", 5),
        ("try:\n    return points * min(done / due, 1)\nexcept ZeroDivisionError:\n    return 0", 0),
        ("match level:\n    case 0:\n        return 0\n    case 1 | 2:\n        return points / 4", Fraction(5, 2)),
        ("points * math.ceil(share / 10) / 10", 10),
        ("points * round(share / 8) / 13", Fraction(120, 13)),  # 11.5 goes to the even 12
    ],
)
def test_the_proofs_use_what_a_branch_knows(body, points):
    assert rule_of(body).points(**FIGURES) == points


@pytest.mark.parametrize(
    ("body", "code"),
    [
        ("points * min(done / due, 1) if done > 0 else 0", "P103"),
        ("points * done / due if done > due > 0 else 0", "P104"),
        ("points * share / 50 if share < 51 else 0", "P104"),  # a measure may have decimals
        ("if share > 50:\n    return points\nif share < 50:\n    return 0", "P125"),
        ("points * bands(share + 1, {'>= 50': 1}) if share > 60 else 0", "E330"),
        ("try:\n    return points * math.sqrt(share) / 10\nexcept Exception:\n    return 0", "P122"),
        ("points * cleaned(share) / 100", "P163"),
        ("points if hard is True else 0", "P164"),
        ("points if share == 'good' else 0", "P165"),
        ("points if share > 50 + counted() else 0", "P162"),
        ("global last\nlast = 1\nreturn points if hard else 0", "P168"),
        ("points if hard and random.random() < 0.5 else 0", "P169"),
        ("points if hard else points * counted()", "P168"),
        ("points * share.__module__.endswith('written')", "P170"),
    ],
)
def test_what_no_formula_can_say_is_refused_in_the_rule(body, code):
    problem = refusal_of(body)

    assert problem.code == code
    assert problem.span.file == "<string>"


def test_a_figure_may_not_be_kept():
    assert (
        refusal_of(
            "kept.append(share)\nreturn points * bool(kept[0] > 5)",
            before="import collections\nkept = collections.deque()",
        ).code
        == "P171"
    )


@pytest.mark.parametrize(
    "harmless",
    [
        "assert share is not None",
        "assert not isinstance(share, float)",
        "assert type(target) is not str",
        "text = repr(share)",
        "with contextlib.suppress(Exception):\n    text = f'{share}'",
    ],
)
def test_a_rule_that_was_right_in_a_release_keeps_its_formula(harmless):
    body = "return when(share >= target, points, 0)"

    assert rule_of(f"{harmless}\n{body}").fingerprint == rule_of(body).fingerprint


def test_is_between_constants_is_no_test_of_a_figure():
    rule = rule_of("points if STRICT is True and share is not None and hard else 0", before="STRICT = True")

    assert rule.points(**FIGURES) == 10


def test_evidence_is_given_by_position_or_by_name():
    rule = rule_of("points if share >= target else 0")
    rest = {name: value for name, value in FIGURES.items() if name != "share"}

    assert rule.points(89, **rest) == 0
    assert rule.points(share=90, **rest) == 10
    for wrong in (lambda: rule.points(**rest), lambda: rule.points(89, share=90, **rest)):
        with pytest.raises(CovenantError, match=r"P130.*share, done"):
            wrong()


def test_a_rule_shows_its_name_and_parameters():
    assert (
        repr(rule_of("points")) == "<Rule own.rule@1(share, done, due, change, hard, level, target=…, points=…): Rule>"
    )
