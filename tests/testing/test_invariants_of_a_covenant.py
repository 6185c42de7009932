"""`testing.invariants` finds what is wrong with a user's covenant, and says with which figures."""

from fractions import Fraction

import pytest
from tests.support import small_covenants as small

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.testing import invariants

pytestmark = pytest.mark.slow
MEASURES = {
    "done": m.Measure("Done", m.Unit.COUNT, low=0, high=500),
    "due": m.Measure("Due", m.Unit.COUNT, low=0, high=500),
    "late": m.Measure("Late", m.Unit.COUNT, low=0, high=50),
}
SHARE = {"ratio": {"of": "done", "to": "due", "if_zero": 0}, "low": 0, "high": 100}


def covenant(*extra_lines, limits=None):
    lines = [m.Line(award="core.percentage", from_={"value": SHARE}), *extra_lines]
    criterion = m.Criterion("1.1", "Files", 10, lines=lines, limits=limits)
    contents = [m.Content("1", "Tasks", 10, [criterion])]
    return m.Covenant(
        "own", "2026", "Own", contents=contents, measures=MEASURES, when_missing=m.Unknown.PENDING, **m.USUAL
    )


PENALTY = m.Line(penalty="core.per_case", with_={"each": 2}, from_={"count": "late"})
test_a_sound_covenant = invariants(covenant(PENALTY, limits=m.Limits(floor=0)), total=(0, 10), examples=15)


def test_a_penalty_without_a_floor_is_shown_by_one_late_file():
    with pytest.raises(AssertionError) as failure:
        invariants(covenant(PENALTY), total=(0, 10))("totals_within_limits")

    assert "the total is -2, outside 0..10" in str(failure.value)
    assert "reports {'late': '1'}" in str(failure.value)


def test_a_penalty_that_falls_for_one_more_late_file_is_found():
    dip = m.Line(penalty="core.banded", with_={"table": {"0": 0, "1": 5, "2": 4, "> 2": 6}}, from_={"value": "late"})

    with pytest.raises(
        AssertionError, match=r"less of `late` is better, but criterion 1\.1 has -5 points for 1 and -4 for 2"
    ):
        invariants(covenant(dip))("better_never_scores_less")


@pytest.mark.parametrize(
    ("invariant", "target", "fault", "message"),
    [
        ("ranges_hold", "covenant_rules._engine.formula.interval.Interval.within", lambda *_: False, "is shown as"),
        (
            "accounts_add_up",
            "covenant_rules._testing.covenants.laws.add",
            lambda total, _: total,
            "the entries add up to 0",
        ),
        (
            "routes_agree",
            "covenant_rules._testing.covenants.laws.Fraction",
            lambda end: Fraction(end) + 1,
            "a data frame gives",
        ),
    ],
)
def test_a_disagreement_fails_the_test(invariant, target, fault, message, monkeypatch):
    bloc = cr.load(covenant(PENALTY))
    monkeypatch.setattr(target, fault)

    with pytest.raises(AssertionError, match=message):
        invariants(bloc, examples=10)(invariant)


def test_without_any_registered_target_the_invariants_do_not_pass_unchecked():
    revenue = cr.model.Criterion(
        "1.1", "Thu", 10, rule="core.achievement", with_={"target": "registered"}, from_={"actual": "n"}
    )
    covenant = cr.model.Covenant(
        "khoi",
        "2026",
        "Khối",
        contents=[cr.model.Content("1", "Nhiệm vụ", 10, [revenue])],
        measures={"n": cr.model.Measure("Số thu", "count", low=0, high=100)},
        when_missing="pending",
        **cr.model.USUAL,
    )

    with pytest.raises(cr.SpecError, match=r"E598.*1\.1\.target"):
        invariants(covenant, total=(0, 5))("totals_within_limits")


@pytest.mark.parametrize(
    ("line", "measure", "pair"),
    [
        (
            small.banded("x", {">= 95": 12, "90 ..< 95": 15, "80 ..< 90": 10, "< 80": 0}),
            small.SHARE,
            "15 at 94.9, 12 at 95",
        ),
        (
            {"award": "core.levels", "with": {"levels": {"poor": 0, "fair": 15, "good": 6}}, "from": {"level": "x"}},
            {"title": "Grade", "unit": "level", "names": ["poor", "fair", "good"]},
            "15 at fair, 6 at good",
        ),
    ],
    ids=["bands", "levels"],
)
def test_swapped_points_at_the_top_of_a_table_give_a_warning(line, measure, pair):
    test = invariants(small.covenant([small.criterion(15, line)], {"x": measure}))

    with pytest.warns(UserWarning, match=pair):
        test("better_never_scores_less")
