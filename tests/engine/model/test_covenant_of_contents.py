"""`covenant_of` with contents, and with what a host's forms and tables give."""

from decimal import Decimal
from fractions import Fraction

import pytest
from attrs import evolve
from hypothesis import given, settings
from hypothesis import strategies as st

import covenant_rules as cr
from covenant_rules import model as m

RATE = cr.Criterion("rate", "On time", 10, rule="core.percentage")
PER_IDEA = cr.Line(bonus="core.per_case", with_={"each": 2})
GROUPS = st.fixed_dictionaries(
    {"rate": st.integers(0, 100), "ideas": st.integers(0, 4), "cap": st.integers(1, 6), "weight": st.integers(1, 3)}
)


def error_paths(covenant, **parts):
    return [problem.span.path for problem in cr.check(covenant, **parts) if problem.severity == "error"]


@pytest.mark.parametrize("combine", [None, "mean", "best_of"])
@settings(max_examples=10, deadline=None)
@given(st.lists(GROUPS, min_size=2, max_size=3))
def test_each_content_has_its_figures_cap_and_weight(combine, groups):
    contents = []
    row = {"unit": "a"}
    for number, group in enumerate(groups):
        criteria = [evolve(RATE, id=f"{number}.1"), cr.Criterion(f"{number}.2", "Ideas", 0, lines=[PER_IDEA])]
        weight = group["weight"] if combine == "mean" else None
        contents.append(
            cr.Content(str(number), "Group", 10, criteria, weight=weight, limits=m.Limits(bonus=group["cap"]))
        )
        row |= {f"{number}.1": group["rate"], f"{number}.2": group["ideas"]}
    points = [Fraction(group["rate"], 10) + min(2 * group["ideas"], group["cap"]) for group in groups]
    weights = [group["weight"] for group in groups]
    weighted = sum(earned * weight for earned, weight in zip(points, weights, strict=True))
    expected = {None: sum(points), "best_of": max(points), "mean": weighted / sum(weights)}

    bloc = cr.load(cr.covenant_of("Covenant", contents, combine=combine), reports=[row])

    assert cr.score(bloc)["a"].card.unrounded.exact == expected[combine]


def test_a_criterion_may_be_like_one_of_another_content():
    other = cr.Criterion("online", "Online", 10, like="rate")
    covenant = cr.covenant_of(
        "Covenant", [cr.Content("1", "Tasks", "10", [RATE]), cr.Content("2", "Reform", 10, [other])]
    )
    bloc = cr.load(covenant, reports=[{"unit": "a", "rate": 80, "online": 50}])

    assert cr.verify(cr.record(bloc)).standings["a"].total == 8 + 5


def test_criteria_and_contents_are_not_mixed():
    with pytest.raises(TypeError, match="wanted is Content"):
        cr.covenant_of("Covenant", [RATE, cr.Content("1", "Tasks", 10, [RATE])])


@pytest.mark.parametrize("points", ["12.5", "12.50", " 12.5 ", 12.5, Decimal("12.5")], ids=repr)
@pytest.mark.parametrize(("combine", "total"), [("sum", 15), ("best_of", 10)])
def test_points_are_read_however_they_are_given(points, combine, total):
    criteria = [evolve(RATE, points=points), evolve(RATE, id="online", points=Fraction(25, 2))]

    assert (
        cr.evaluate(cr.covenant_of("Covenant", criteria, combine=combine), {"rate": 80, "online": 40}).points == total
    )


@pytest.mark.parametrize("points", ["", None, "ten", [10], Decimal("NaN")])
@pytest.mark.parametrize("combine", ["sum", "mean"])
def test_faulty_points_get_one_error_at_their_place(points, combine):
    covenant = cr.covenant_of("Covenant", [RATE, evolve(RATE, id="online", points=points)], combine=combine)

    assert error_paths(covenant) == ["contents[0].criteria[1].points"]


@pytest.mark.parametrize("key", ["not_applicable:rate", "invalid:rate"])
@pytest.mark.parametrize(
    ("foreseen", "note"), [({"not_applicable": "full", "when_invalid": "zero"}, None), ({}, "A reason")]
)
def test_a_refused_exemption_or_rejection_stands_at_its_row(key, foreseen, note):
    covenant = cr.covenant_of("Covenant", [evolve(RATE, **foreseen)])
    marked = {"rate": 50, key: "yes", "note": note}
    rows = [{"unit": "a", "rate": 90}, {"unit": "b", **marked}, {"unit": "c", "rate": 80}, {"unit": "d", **marked}]

    assert error_paths(covenant, reports=rows) == [f"[1].{key}", f"[3].{key}"]


def test_loading_a_loaded_bloc_names_the_call_that_adds_rows():
    with pytest.raises(TypeError, match="with_frame"):
        cr.load(cr.load(cr.covenant_of("Covenant", [RATE])), reports=[{"unit": "a", "rate": 90}])
