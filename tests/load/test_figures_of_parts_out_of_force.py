"""A figure of a criterion, line or post that does not hold in its period. Expected values are model-labelled."""

import itertools
from datetime import date

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._load.reports.repeated_figures import MANY_CALLS

QUARTERS = ("q1", "q2", "q3", "q4")
OLD, NEW = m.Dates(last=date(2026, 6, 30)), m.Dates(first=date(2026, 7, 1))
LAST_YEAR = m.Dates(date(2025, 1, 1), date(2025, 12, 31))
PROMOTED = {"q1": "clerk", "q3": "leader"}
CODES = ("E584", "E587", "W584")


def mark(name, points, days=None):
    return m.Criterion(name, name.title(), points, graded=1, **({"valid": days} if days else {}))


def cases(name, each, days, effect="penalty"):
    line = m.Line(**{effect: "core.per_case"}, with_={"each": each}, at_most=50)
    return m.Criterion(name, name.title(), 0, lines=[line], valid=days, when_invalid="zero")


def table(*criteria, when_missing="zero", **terms):
    return cr.covenant_of("Staff", criteria, periods=m.periods_of(2026, "quarter"), when_missing=when_missing, **terms)


def marks(when_missing="zero"):
    old = [mark("conduct", 30, OLD), mark("work", 70, OLD)]
    new = [mark("manner", 40, NEW), mark("tasks", 60, NEW), cases("ideas", 1, NEW, "bonus")]
    return table(*old, *new, when_missing=when_missing)


def penalties():
    """A late report costs 2 points until June, and then 5. Absence costs 1 from April on."""
    from_april = m.Dates(first=date(2026, 4, 1))
    new = [cases("overdue", 5, NEW), cases("smoking", 1, NEW), cases("absent", 1, from_april)]
    return table(mark("work", 100), cases("late", 2, OLD), *new)


def dated_lines():
    lines = [
        m.Line(penalty="core.per_case", with_={"each": each}, from_={"count": name}, valid=days)
        for name, each, days in (("late", 2, OLD), ("overdue", 5, NEW))
    ]
    measures = {name: m.Measure(name, "count", low=0, high=99) for name in ("late", "overdue")}
    return table(mark("work", 100), m.Criterion("delays", "Delays", 0, lines=lines), measures=measures)


def with_posts():
    return table(
        mark("conduct", 30), mark("work", 70), mark("tasks", 70), posts={"clerk": ["work"], "leader": ["tasks"]}
    )


def mistyped():
    return table(mark("work", 70), mark("conduct", 30, LAST_YEAR), when_missing="pending")


def left_in_the_list():
    return table(mark("work", 70), mark("conduct", 30, LAST_YEAR), mark("manner", 30, m.Dates(first=date(2026, 1, 1))))


def outcome(covenant, figures, period="q3", post=None):
    """Return Lan's total in the period, or else None, and the codes about stray figures."""
    units = [m.Registration("lan", "Lan", post=post)] if post else None
    try:
        bloc = cr.load(covenant, registrations=units, reports=[{"unit": "lan", "period": period, **figures}])
    except cr.CovenantError as error:
        return None, [problem.code for problem in error.diagnostics if problem.code.startswith("E")]
    codes = [warning.code for warning in bloc.warnings if warning.code in CODES]
    return cr.score(bloc, period=period)["lan"].total, codes


@pytest.mark.parametrize(
    ("covenant", "figures"),
    [
        (penalties, {"work": 95, "late": 6}),
        (penalties, {"work": 95, "late": 6, "absent": 1}),  # which held beside it, and so is no successor
        (dated_lines, {"work": 95, "late": 6}),
        (marks, {"work": 64}),
        (marks, {"manner": 36, "work": 64}),
    ],
)
def test_a_figure_under_the_old_name_is_refused_while_its_successor_is_blank(covenant, figures):
    assert outcome(covenant(), figures) == (None, ["E584"])


def test_a_figure_under_the_new_name_is_refused_before_its_time():
    assert outcome(penalties(), {"work": 95, "overdue": 6}, "q1") == (None, ["E584"])


def test_a_mark_under_the_former_post_is_refused():
    assert outcome(with_posts(), {"conduct": 28, "work": 64}, post=PROMOTED) == (None, ["E584"])
    assert outcome(with_posts(), {"conduct": 28, "work": 64, "tasks": 60}, post=PROMOTED) == (88, [])


@pytest.mark.parametrize(
    ("covenant", "figures", "total", "warnings"),
    [
        (penalties, {"work": 95, "late": 6, "overdue": 2}, 95 - 2 * 5, ["W584"]),
        (penalties, {"work": 95, "late": 6, "overdue": 0}, 95, ["W584"]),
        (penalties, {"work": 95, "late": 6, "smoking": 1}, 94, ["W584"]),
        (penalties, {"work": 95, "late": 0}, 95, []),
        (penalties, {"work": 95, "late": 6, "invalid:late": "yes", "note": "Counted twice"}, 95, []),
        (dated_lines, {"work": 95, "late": 6, "overdue": 2}, 85, []),
        (marks, {"work": 64, "manner": 36, "tasks": 54}, 90, ["W584"]),  # the bonus may stay blank
        (marks, {"work": 64, "manner": 36, "points:tasks": 54}, 90, ["W584"]),
        (lambda: marks("pending"), {"manner": 36, "work": 64}, None, ["W584"]),
    ],
)
def test_an_old_column_may_stay_where_nothing_is_lost(covenant, figures, total, warnings):
    assert outcome(covenant(), figures) == (total, warnings)


@pytest.mark.parametrize("asked_by", ["condition", "tie-breaker", "nothing"])
@pytest.mark.parametrize("units", [None, [m.Registration("lan", "Lan")]])
def test_a_figure_that_the_form_asks_for_gets_no_warning(asked_by, units):
    ranking = m.Ranking("dense", "rounded", "shared", [{"lowest": "late"}] if asked_by == "tie-breaker" else [])
    covenant = table(mark("work", 100), cases("late", 2, NEW), ranking=ranking)
    few_late = [{"measure": {"of": "late", "over": "sum", "is": "<= 2"}}] if asked_by == "condition" else []
    classes = [
        {"id": "a", "title": "A", "points": ">= 90", "when": few_late, "otherwise": "next"},
        {"id": "b", "title": "B", "points": "< 90"},
    ]
    awards = {"covenant": "covenant", "compare": "rounded", "vetoed": "none", "classes": classes}
    rows = [{"unit": "lan", "work@q1": 95, "late@q1": 3}]

    warnings = cr.load(covenant, registrations=units, awards=awards, reports=rows).warnings

    assert ("W584" in {warning.code for warning in warnings}) == (asked_by == "nothing")


@pytest.mark.parametrize("units", [None, [m.Registration("lan", "Lan")]])
@pytest.mark.parametrize(("asked", "key", "codes"), [("overdue", "overdue@q1", []), ("late", "late@q3", ["E584"])])
def test_a_figure_that_a_condition_asks_for_ahead_of_its_penalty_is_no_stray(units, asked, key, codes):
    covenant = table(mark("work", 100), cases("late", 2, OLD), cases("overdue", 5, NEW))
    few = [{"measure": {"of": asked, "over": "sum", "is": "<= 2"}}]
    classes = [
        {"id": "a", "title": "A", "points": ">= 90", "when": few, "otherwise": "next"},
        {"id": "b", "title": "B", "points": "< 90"},
    ]
    awards = {"covenant": "covenant", "compare": "rounded", "vetoed": "none", "classes": classes}

    problems = cr.check(covenant, registrations=units, awards=awards, reports=[{"unit": "lan", "work@q1": 95, key: 1}])

    assert [problem.code for problem in problems if problem.severity == "error"] == codes


def test_a_figure_that_breaks_ties_hides_no_warning_on_another():
    ranking = m.Ranking("dense", "rounded", "shared", [{"lowest": "late"}])
    covenant = table(mark("work", 100), cases("late", 2, NEW), cases("smoking", 1, NEW), ranking=ranking)
    rows = [{"unit": "lan", "work@q1": 95, "late@q1": 3, "smoking@q2": 1}]

    for warnings in (cr.load(covenant, reports=rows).warnings, cr.score(covenant, pl.DataFrame(rows)).warnings):
        assert [each.values["measure"].en for each in warnings if each.code == "W584"] == ["smoking@q2"]


def test_the_first_of_some_levels_is_no_filler():
    rule = {"rule": "core.levels", "with_": {"levels": {"poor": 50, "good": 100}}}
    covenant = table(m.Criterion("rating", "Rating", 100, valid=OLD, **rule), mark("work", 100, NEW))

    assert [outcome(covenant, {"rating": level}) for level in ("poor", "good")] == [(None, ["E584"])] * 2


def test_a_figure_of_a_criterion_with_a_mistyped_year_is_refused_with_its_dates():
    with pytest.raises(cr.CovenantError, match=r"(?s)E587.*2025-01-01 – 2025-12-31") as refused:
        cr.load(mistyped(), reports=[{"unit": "lan", "period": "q1", "work": 70, "conduct": 30}])

    assert refused.value.bloc.reports[0].values == {"work@q1": 70, "conduct@q1": 30}


@pytest.mark.parametrize(
    ("covenant", "figures", "total"),
    [(mistyped, {}, 70), (mistyped, {"conduct": 0}, 70), (left_in_the_list, {"conduct": 30, "manner": 25}, 95)],
)
def test_last_years_criterion_may_stay_in_the_list(covenant, figures, total):
    assert outcome(covenant(), {"work": 70, **figures}) == (total, [])


@pytest.mark.parametrize(
    ("covenant", "names", "post"),
    [
        (penalties, ("late", "overdue", "smoking", "absent"), None),
        (marks, ("conduct", "work", "manner", "tasks"), None),
        (dated_lines, ("work", "late", "overdue"), None),
        (with_posts, ("conduct", "work", "tasks"), PROMOTED),
        (mistyped, ("work", "conduct"), None),
        (left_in_the_list, ("work", "conduct", "manner"), None),
    ],
)
def test_a_frame_refuses_and_warns_as_dicts_do(covenant, names, post):
    """Each person has another mix of blanks, zeros and figures in the third quarter. A large table is read by columns."""
    mixes = list(itertools.product([None, 0, 6], repeat=len(names)))[1:]
    mixes += [(0,) * len(names)] * (2500 - len(mixes))
    rows = [
        {"unit": f"p{number}", **{f"{name}@q3": value for name, value in zip(names, mix, strict=True)}}
        for number, mix in enumerate(mixes)
    ]
    units = [m.Registration(row["unit"], row["unit"], post=post) for row in rows] if post else None
    with pytest.raises(cr.CovenantError) as refused:
        cr.load(covenant(), registrations=units and units[:100], reports=rows[:100])

    scores = cr.score(cr.load(covenant(), registrations=units), pl.DataFrame(rows, infer_schema_length=None))

    def about_strays(problems):
        return {
            (each.code, each.values["unit"].en, each.values["measure"].en) for each in problems if each.code in CODES
        }

    of_dicts = about_strays([*refused.value.diagnostics, *refused.value.bloc.warnings])
    errors = {problem for problem in of_dicts if problem[0] != "W584"}
    assert about_strays(cell.found for cell in scores.bad) == errors
    assert about_strays(scores.warnings) <= of_dicts
    assert bool(about_strays(scores.warnings)) == (of_dicts != errors)


def test_a_large_bloc_with_every_figure_is_checked_too():
    figures = {f"{name}@{quarter}": 30 for name in ("work", "conduct") for quarter in QUARTERS}
    with pytest.raises(cr.CovenantError, match="E587"):
        cr.load(mistyped(), reports=[{"unit": f"p{number}", **figures} for number in range(300)])


def test_many_calls_with_an_old_zero_do_not_let_a_figure_through():
    covenant = penalties()
    figures = {f"work@{quarter}": 95 for quarter in QUARTERS}
    for _ in range(MANY_CALLS + 1):
        assert cr.evaluate(covenant, figures | {"late@q3": 0}).points == 95

    with pytest.raises(cr.CovenantError, match="E584"):
        cr.evaluate(covenant, figures | {"late@q3": 6})
