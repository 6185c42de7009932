"""Later entries under entered points and exemptions, and points of a promoted person. Values are model-labelled."""

import polars as pl
import pytest
from tests.frames.dirty_tables import ONLY_COLUMNS
from tests.support.shortcuts import replaced

import covenant_rules as cr
from covenant_rules import model as m

STAGES = ("self", "head", "final")
CORRECTS = {"head": "self", "final": "head"}
HALVES = [m.Period(name, name.upper(), 1) for name in ("h1", "h2")]
WAIVER = {"waiver:b/2": "The chair"}
FIGURES = {"a": 100, "rate": 90, "late": 3}  # `a` earns 50, and `b` 45 - 6


def tasks(**terms):
    lines = [
        m.Line(award="core.percentage", from_={"value": "rate"}),
        m.Line(penalty="core.per_case", with_={"each": 2}, from_={"count": "late"}, at_most=20),
    ]
    criteria = [
        m.Criterion("a", "Plan", 50, rule="core.percentage"),
        m.Criterion("b", "Files", 50, lines=lines, not_applicable="rescale"),
    ]
    return cr.covenant_of("Tasks", [m.Content("1", "Tasks", 100, criteria)], corrects=CORRECTS, **terms)


def rows(*stages):
    return [
        {"unit": "u", "stage": stage, "measure": key, "value": str(value), "note": "Minutes 7"}
        for stage, entries in zip(STAGES, stages, strict=False)
        for key, value in entries.items()
    ]


def ends(covenant, *stages):
    """Return the lowest and highest total, which a record, the written entries and a frame must give too."""
    bloc = cr.load(covenant, reports=rows(*stages))
    stage = bloc.deciding_stage
    total = cr.score(bloc, stage=stage)["u"].card.total
    assert cr.verify(cr.record(bloc)).standings["u"].card.total == total
    assert cr.score(cr.with_frame(bloc, cr.read_entries(bloc).figures), stage=stage)["u"].card.total == total
    wide = [
        {"unit": "u", "stage": name, "note": "Minutes 7"} | each for name, each in zip(STAGES, stages, strict=False)
    ]
    as_text = pl.DataFrame([{key: str(value) for key, value in row.items()} for row in wide])
    low, high = cr.score(covenant, as_text, stage=stage).table.select("low", "high").row(0)
    assert (float(low), float(high)) == (total.low, total.high)
    return total.low, total.high


@pytest.mark.parametrize(
    ("earlier", "later", "total"),
    [
        ({"points:a": 50, "points:b": 50, "points:1": 100}, {"points:b": 20}, 70),
        ({"points:a": 50, "points:b": 50, "points:1": 100}, {"agreed:b": 20}, 70),
        ({"a": 100, "late": 0, "points:b": 50}, {"rate": 40}, 70),
        (FIGURES | {"points:b": 39}, WAIVER, 95),
        ({"a": 100, "not_applicable:b": "yes"}, {"rate": 40, "late": 0}, 70),
        ({"a": 100, "not_applicable:b": "yes"}, {"agreed:b": 0}, 50),
        ({"a": 80, "agreed:b": 50}, {"not_applicable:b": "yes"}, 80),
        (FIGURES | WAIVER, {"agreed:b": 39}, 89),
        (FIGURES | {"agreed:b": 39}, WAIVER | {"agreed:b": 39}, 89),
        (FIGURES | {"agreed:b": 39}, WAIVER | {"agreed:b": "no"}, 95),
        ({"points:a": 50, "points:b": 20}, {"points:1": 90}, 90),
    ],
)
def test_the_later_entry_counts(earlier, later, total):
    assert ends(tasks(), earlier, later) == (total, total)


@pytest.mark.parametrize("whole", [{"points:b": 40}, {"not_applicable:b": "yes"}])
def test_a_count_of_zero_changes_nothing(whole):
    earlier = {"a": 100} | whole

    assert ends(tasks(), earlier, {"late": 0}) == ends(tasks(), earlier)


def test_a_count_of_zero_that_replaces_another_sets_points_aside():
    assert ends(tasks(), {"a": 100, "late": 3, "points:b": 40}, {"late": 0}) == (50, 100)


@pytest.mark.parametrize("when_missing", ["pending", "zero"])
def test_points_that_are_set_aside_wait_for_the_other_figures_or_for_new_points(when_missing):
    covenant = tasks(when_missing=when_missing)
    stages = [{"points:1": 90}, {"rate": 80, "late": 0}]

    assert ends(covenant, *stages) == (40, 90)
    assert ends(covenant, *stages, {"a": 60}) == (70, 70)
    assert ends(covenant, *stages, {"points:1": 85}) == (85, 85)
    assert cr.score(cr.load(covenant, reports=rows(*stages)), stage="head")["u"].card.missing == ("a",)


def test_points_for_the_year_replace_earlier_ones_of_its_periods():
    monthly = {f"points:{name}@{half}": 50 for name in "ab" for half in ("h1", "h2")}

    assert ends(tasks(periods=HALVES), monthly, {"agreed:b": 20}) == (70, 70)
    assert ends(tasks(periods=HALVES), monthly, {"agreed:b": 20}, {"points:b@h1": 40}) == (80, 80)


@pytest.mark.parametrize("later", [WAIVER, {"rate": 40}, {"late": 0}])
def test_a_later_change_under_agreed_points_is_refused_with_both_rows(later):
    with pytest.raises(cr.CovenantError) as refusal:
        cr.load(tasks(), reports=rows(FIGURES | {"agreed:b": 41}, later))

    (error,) = refusal.value.diagnostics
    assert (error.code, error.values["row"].en, [error.values["covered"].en]) == ("E508", "agreed:b", list(later))
    assert refusal.value.bloc is not None, "the year must open to be mended"


def test_points_that_confirm_a_ceiling_lose_no_tie_by_the_bonus():
    lines = [
        m.Line(award="core.percentage", from_={"value": "rate"}),
        m.Line(bonus="core.per_case", with_={"each": 1}, from_={"count": "ideas"}, at_most=5),
    ]
    criterion = m.Criterion("c", "Work", 100, lines=lines, limits=m.Limits(ceiling=100))
    ranking = m.Ranking("competition", "rounded", "shared", tie_breakers=["bonus"])
    reports = [
        {"unit": "better", "rate": 100, "ideas": 4, "agreed:c": 100, "note": "Minutes 7"},
        {"unit": "worse", "rate": 98, "ideas": 2},
    ]

    standings = cr.score(cr.load(cr.covenant_of("Tie", [criterion], ranking=ranking), reports=reports))

    assert [standings[unit].rank for unit in ("better", "worse")] == [1, 2]


def test_a_program_may_give_the_order_of_its_rows():
    bloc = cr.load(tasks())
    entries = rows({"points:1": 100, "points:a": 50, "points:b": 20})

    totals = [cr.score(cr.with_frame(bloc, entries, order=order))["u"].total for order in ([1, 1, 2], [2, 1, 1])]

    assert totals == [70, 100]
    with pytest.raises(cr.CovenantError, match="E508"):
        cr.with_frame(bloc, entries, order=[1, 1, 1])


def test_own_points_do_not_outlast_the_self_score_in_place_of_marks():
    marks = {name: m.Measure("Mark", "percent", low=0, high=100, juror=True) for name in ("first", "second")}
    criteria = [
        m.Criterion("a", "Plan", 50, rule="core.percentage"),
        m.Criterion("b", "Contest", 50, rule="core.percentage", from_={"value": {"mean": list(marks)}}),
    ]
    covenant = cr.covenant_of("Jury", criteria, measures=marks, corrects=CORRECTS)

    with pytest.raises(cr.CovenantError, match="E508"):
        cr.load(covenant, reports=rows({"points:b": 50}, {"a": 100}))
    assert ends(covenant, {"points:b": 50}, {"a": 100, "first": 60, "second": 80}) == (85, 85)


def promoted_totals(entries):
    """Return Lan's total, or her errors, from dicts and from a frame. She becomes a leader in the second half-year."""
    own_work = [m.Criterion(name, name, 70, rule="core.percentage", not_applicable="drop") for name in ("work", "team")]
    contents = [
        m.Content("1", "Common", 30, [m.Criterion("conduct", "Conduct", 30, rule="core.percentage")]),
        m.Content("2", "Results", 70, own_work),
    ]
    covenant = cr.covenant_of("Staff", contents, posts={"clerk": ["work"], "leader": ["team"]}, periods=HALVES)
    bloc = cr.load(covenant, registrations=[m.Registration("lan", "Lan", post={"h1": "clerk", "h2": "leader"})])
    row = {"unit": "lan", "note": "Minutes 7", "points:conduct": 30} | entries
    scores = cr.score(bloc, pl.DataFrame([row]))
    try:
        return [cr.score(cr.with_frame(bloc, [row]))["lan"].total, float(scores.table["total"][0])]
    except cr.CovenantError as error:
        return [problem.message("en") for problem in (*error.diagnostics, *(cell.found for cell in scores.bad))]


@pytest.mark.parametrize(
    "entries",
    [
        {"agreed:work": 60, "points:team@h2": 50},
        {"agreed:work": 60, "agreed:team": 50},
        {"points:work": 60, "points:team": 50},
        {"points:work@h1": 60, "points:work@h2": 0, "points:team@h2": 50},
    ],
)
def test_points_count_only_in_the_periods_of_their_post(entries):
    assert promoted_totals(entries) == [30 + (60 + 50) / 2] * 2


def test_points_for_a_period_in_another_post_are_refused():
    first, second = promoted_totals({"points:work@h1": 60, "points:work@h2": 60, "points:team@h2": 50})

    assert first == second
    assert first.endswith("leader")


def test_a_sum_that_passes_over_an_exemption_is_refused_for_that_exemption():
    with pytest.raises(cr.CovenantError, match=r"E508.*`points:1`.*`not_applicable:b`"):
        cr.load(tasks(), reports=rows({"points:a": 40, "not_applicable:b": "yes", "points:1": 40}))


def test_a_meeting_may_score_one_period_of_a_unit_that_is_exempt_from_everything():
    criteria = [m.Criterion("a", "Plan", 100, rule="core.percentage", not_applicable="rescale")]
    covenant = cr.covenant_of("Plan", criteria, periods=HALVES, corrects=CORRECTS)
    exempt = {"not_applicable:a": "yes", "agreed:a@h2": 60}

    assert ends(covenant, exempt) == (60, 60)
    with pytest.raises(cr.CovenantError, match="E508"):
        ends(covenant, exempt | {"agreed:a@h1": 60})


def criterion_points(covenant, *stages):
    """Return the year's points of `a` and `b`. A frame must give the same points for the line of `a`."""
    card = cr.score(cr.load(covenant, reports=rows(*stages)), stage=STAGES[len(stages) - 1])["u"].card
    with replaced(ONLY_COLUMNS):
        table = cr.score(covenant, pl.DataFrame(rows(*stages)), stage=card.stage, ledger=True).table
    assert table["line:a"][0] == card.lines["a"].exact
    return tuple(card.score(name).points.exact for name in "ab")


MONTHLY = {"points:a@h1": 50, "points:a@h2": 48, "points:b@h1": 40, "points:b@h2": 30}
BY_FIGURES = {"a@h1": 100, "a@h2": 96, "rate@h1": 80, "rate@h2": 60, "late@h1": 0, "late@h2": 0}


@pytest.mark.parametrize(
    ("stages", "points"),
    [
        ([MONTHLY | {"points:1@h1": 90, "points:1@h2": 78}], (49, 35)),
        ([MONTHLY | {"points:1@h1": 90, "points:1@h2": 78}, {"points:b@h2": 20}], (49, 30)),
        ([MONTHLY | {"points:1@h1": 90}], (49, 35)),
        ([MONTHLY | {"agreed:1@h1": 90}], (49, 35)),
        ([BY_FIGURES | {"points:1@h1": 90}], (49, 35)),
        ([BY_FIGURES | {"agreed:1@h1": 90}], (49, 35)),
        ([BY_FIGURES | {"agreed:1@h1": 80}], (24, 15)),
        ([MONTHLY | {"agreed:1@h1": 80}], (24, 15)),  # the meeting's 80 count in their place
    ],
)
def test_a_subtotal_that_confirms_leaves_the_criteria_their_points(stages, points):
    assert criterion_points(tasks(periods=HALVES), *stages) == points
