"""Floors, ceilings, `net` and `best_of` under a cap. Expected values are worked out in the comments, and model-labelled."""

import pytest
from tests.office.output.reading import word_text
from tests.support.one_criterion import errors

import covenant_rules as cr
from covenant_rules import model as m

EFFECTS = ("award", "bonus", "penalty")
MEASURES = {
    f"{effect}_{name}": cr.Measure(f"{effect} {name}", "count", low=0, high=30) for effect in EFFECTS for name in "xy"
}


def criterion(name, effects=EFFECTS, **limits):
    """Return a criterion of 10 points, in which each figure is worth one point."""
    lines = [
        m.Line(
            id=f"{effect}-{name}", with_={"each": 1}, from_={"count": f"{effect}_{name}"}, **{effect: "core.per_case"}
        )
        for effect in effects
    ]
    return cr.Criterion(name, name.upper(), 10, lines=lines, limits=m.Limits(**limits) if limits else None)


def covenant_of(contents, **limits):
    return cr.covenant_of("Limits", contents, measures=MEASURES, limits=m.Limits(**limits) if limits else None)


def nested(own, above):
    return covenant_of([cr.Content("1", "Work", 20, [criterion("x", **own), criterion("y")])], **above)


def result_of(covenant, x, y, **rows):
    """Score a unit whose criteria earn (award, bonus, penalty); None is a missing figure."""
    for name, figures in (("x", x), ("y", y)):
        rows |= {f"{effect}_{name}": figure for effect, figure in zip(EFFECTS, figures, strict=True)}
    return cr.score(cr.load(covenant, reports=[{"unit": "u", "note": "Minutes 7", **rows}]))["u"]


@pytest.mark.parametrize(
    ("own", "above", "x", "y", "total"),
    [
        ({"floor": 0}, {"bonus": 3}, (2, 1, 5), (10, 3, 0), 13),  # the bonus of x added nothing
        ({"floor": 0}, {"bonus": 3}, (2, 5, 5), (10, 3, 0), 13),  # 0 + 10 without bonuses, and 3 for them
        ({"floor": 0}, {"bonus": 3}, (2, 5, 5), (10, 0, 0), 12),  # it added 2
        ({"ceiling": 10}, {"penalty": 3}, (10, 5, 2), (10, 0, 3), 17),  # the penalty of x took nothing
        ({"ceiling": 10}, {"penalty": 2}, (10, 2, 3), (10, 0, 0), 19),  # it took only 1
        ({"net": {"high": 1}}, {"penalty": 3}, (10, 5, 2), (10, 0, 3), 18),  # 11 + 10, less 3
        ({"net": {"low": -1}}, {"bonus": 3}, (10, 2, 5), (10, 3, 0), 22),  # 9 + 10, and 3
        ({"floor": 2}, {"net": {"high": 3}}, (0, 1, 0), (10, 3, 0), 15),  # 2 + 10, and 3
    ],
)
def test_a_cap_counts_only_what_a_bonus_or_penalty_changed(own, above, x, y, total):
    assert result_of(nested(own, above), x, y).total == total


@pytest.mark.parametrize("penalty", [0, 2, 5])
def test_a_penalty_above_the_ceiling_is_not_rescaled_into_a_gain(penalty):
    work = cr.Content("1", "Work", 20, [criterion("x", ceiling=10), criterion("y")])
    forest = cr.Content("2", "Forest", 20, [cr.Criterion("z", "Z", 20, rule="core.full")], not_applicable="rescale")

    result = result_of(covenant_of([work, forest]), (15, 0, penalty), (10, 0, 0), **{"not_applicable:2": "yes"})

    assert result.total == 40


def test_a_reported_bonus_is_known_while_the_penalty_beside_it_is_missing():
    card = result_of(nested({"floor": 0}, {"bonus": 3}), (2, 1, None), (10, 1, 0)).card

    assert (card.score("x").bonus.exact, card.bonus.exact) == (1, 2)
    assert (card.total.low, card.total.high) == (11, 14)


@pytest.mark.parametrize(
    ("x", "agreed", "total"),
    [
        ((2, 1, 5), 0, 13),  # it confirms the floor
        ((None, 1, 5), 0, 13),  # likewise, whatever the missing figure is
        ((2, 1, 5), 2, 15),  # the raise takes the penalty off
        ((2, 1, 5), 3, 15),  # the last point is the bonus, for which the cap has no room
    ],
)
def test_agreed_points_at_the_floor_under_a_full_cap(x, agreed, total):
    assert result_of(nested({"floor": 0}, {"bonus": 3}), x, (10, 3, 0), **{"agreed:x": agreed}).total == total


def test_the_account_names_a_bonus_or_penalty_that_the_cap_counts_for_less():
    at_floor = result_of(nested({"floor": 0}, {"bonus": 3}), (2, 1, 5), (10, 3, 0)).ledger
    at_ceiling = result_of(nested({"ceiling": 10}, {"penalty": 2}), (10, 2, 3), (10, 0, 0)).ledger
    within = result_of(nested({"ceiling": 10}, {"penalty": 2}), (5, 2, 3), (10, 0, 0)).ledger

    assert "the bonus of 1 added 0." in " ".join(at_floor.text("en").split())
    assert "the penalty of 3 took 1." in " ".join(at_ceiling.text("en").split())
    assert "trừ 3 điểm nhưng thực trừ 1 điểm." in " ".join(at_ceiling.text("vi").split())
    assert "The cap counts" not in " ".join(within.text("en").split())


@pytest.mark.parametrize(("own", "is_said"), [({"floor": 0}, True), ({"penalty": 2}, False)])
def test_the_covenant_to_sign_says_what_a_cap_above_a_floor_counts(own, is_said):
    standings = cr.score(cr.load(nested(own, {"bonus": 3}), registrations=[m.Registration("u", "U")]))

    text = word_text(cr.papers(standings, language="en", warnings=[])["giao-uoc.docx"])

    assert ("A cap on bonuses counts only what they added" in text) is is_said


def best(effects=EFFECTS, **limits):
    criteria = [criterion("x", effects), criterion("y", effects)]
    return cr.Content("1", "Work", 10, criteria, combine="best_of", limits=m.Limits(**limits) if limits else None)


@pytest.mark.parametrize(
    ("limits", "y", "total"),
    [
        ({"bonus": 1}, (7, 4, 0), 10),  # y alone would give 8
        ({"bonus": 2}, (9, 3, 0), 11),
        ({"penalty": 1}, (12, 0, 5), 11),  # y has 7 before the cap
    ],
)
def test_the_best_is_chosen_after_the_caps_of_its_level(limits, y, total):
    result = result_of(covenant_of([best(**limits)]), (10, 0, 0), y)

    assert result.total == total
    assert "best after the caps" in " ".join(result.ledger.text("en").split())


@pytest.mark.parametrize(("limits", "y", "total"), [({"bonus": 0}, (7, 4, 0), 10), ({"penalty": 0}, (12, 0, 5), 12)])
def test_the_best_is_chosen_without_what_the_total_caps_at_zero(limits, y, total):
    assert result_of(covenant_of([best()], **limits), (10, 0, 0), y).total == total


@pytest.mark.parametrize(("cap", "won", "total"), [(5, "xy", 13), (5, "y", 12), (5, "", 10), (1, "xy", 11)])
def test_only_the_highest_prize_counts_under_a_cap_of_the_total(cap, won, total):
    prizes = [
        cr.Criterion(name, name, 0, lines=[cr.Line(bonus="core.yes_no", with_={"yes": points, "no": 0})])
        for name, points in {"y": 2, "x": 3}.items()
    ]
    contents = [cr.Content("1", "Prizes", 0, prizes, combine="best_of"), forest("rescale")]
    covenant = cr.covenant_of("Prizes", contents, limits=cr.model.Limits(bonus=cap))

    assert cr.evaluate(covenant, {name: name in won for name in "xy"}).decimal == total


def forest(not_applicable):
    return cr.Content("2", "Forest", 10, [cr.Criterion("z", "Z", 10, rule="core.full")], not_applicable=not_applicable)


@pytest.mark.parametrize(
    ("contents", "limits", "is_refused"),
    [
        ([best()], {"bonus": 1}, True),
        ([best()], {"penalty": 1}, True),
        ([best(("award", "penalty"))], {"net": {"low": -1}}, True),
        ([best(("award", "bonus")), forest("rescale")], {}, True),
        ([best(("award", "penalty"))], {"bonus": 1}, False),  # the cap changes none of its criteria
        ([best(("award",)), forest("rescale")], {"bonus": 1}, False),
        ([best(), forest("drop")], {"floor": 0, "ceiling": 15}, False),
    ],
)
def test_the_best_is_refused_only_where_a_limit_of_the_total_would_choose(contents, limits, is_refused):
    codes = [code for code, _ in errors(covenant_of(contents, **limits))]

    assert codes == (["E352"] if is_refused else [])
