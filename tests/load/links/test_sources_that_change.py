"""Links to a year in which people come, leave or are on leave, or whose table changes."""

import json
from datetime import date
from io import BytesIO

import polars as pl
import pytest
from docx import Document
from tests.engine.awards.blocs import given
from tests.support.staff_years import (
    FROM_JULY,
    QUARTERS,
    UNTIL_JUNE,
    YEAR,
    awards_of,
    classes,
    covenant,
    error_codes,
    ladder,
    leave,
    linked,
    mark,
    over,
    people,
    per_case,
    person,
    points_of,
    ranks,
    rows,
)

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli.next_year_review import review_lines

MONTHS = m.periods_of(2026)
ONE_PLACE = awards_of(periods=[m.PeriodRules(ladder(quota=m.Quota("rank", at_most=1)))])
UNDER_SIX_MONTHS = awards_of(unclassified=[m.Unclassified("short", "Too short", [m.Measured("months", "< 6")])])


def bloc_with(chi, marks, more=(), periods=QUARTERS):
    reports = [*rows("work", periods, an=[95] * len(periods), chi=marks), *more]
    table = covenant([mark()], periods=periods, year=YEAR)
    return cr.load(table, registrations=[person("an"), chi], reports=reports)


def province_of(bloc, own=None, **terms):
    table = covenant([mark("share", step=0.01)], **terms)
    figures = {"share": points_of(period="each")}
    return linked(table, bloc, figures, takes_units=True, awards=ONE_PLACE, registrations=own)


def whole_year_of(source):
    table = covenant([mark(step=0.01)], periods=(), year=YEAR)
    return linked(table, source, {"work": points_of()}, takes_units=True, awards=UNDER_SIX_MONTHS)


def test_a_leaver_keeps_her_first_quarter_in_the_province():
    left = person("chi", active=UNTIL_JUNE, ranked=False, because="Left", ranked_in_periods=True)
    province = province_of(bloc_with(left, [97, 97]))

    assert classes(province, "q1") == {"chi": "a", "an": "b"}
    assert ranks(province) == {"an": 1}


def test_the_province_waits_only_for_those_who_were_there():
    assert ranks(province_of(bloc_with(person("chi", active=FROM_JULY), [None, None, 97, 97])), "q1") == {"an": 1}
    assert ranks(province_of(bloc_with(person("chi"), [None, 97, 97, 97])), "q1") == {}


def on_leave_in_the_second_quarter():
    return province_of(bloc_with(person("chi"), [97, None, 97, 97], leave("chi", "q2")), when_missing="zero")


def test_a_quarter_of_leave_gives_no_zero_and_the_record_keeps_that():
    province = on_leave_in_the_second_quarter()

    assert cr.score(province)["chi"].total == 97
    assert cr.score(province, period="q2")["chi"].card.is_on_leave
    assert cr.verify(cr.record(province)).standings["chi"].total == 97


def test_the_record_does_not_say_why_somebody_was_on_leave():
    assert "Leave" not in json.dumps(json.loads(cr.record(on_leave_in_the_second_quarter())))


def test_a_frame_of_the_province_keeps_the_leave():
    bloc = bloc_with(person("chi"), [80, None, 80, 80], leave("chi", "q2"))
    table = covenant([mark("share", step=0.01), mark("own", 10)], when_missing="zero")
    province = linked(table, bloc, {"share": points_of(period="each")}, takes_units=True)
    own = {"own@q1": [4, 4], "own@q2": [4, None], "own@q3": [4, 4], "own@q4": [4, 4]}
    scored = cr.score(province, pl.DataFrame({"unit": ["an", "chi"], **own})).table

    assert dict(scored.select("unit", "total").iter_rows()) == {"an": 95 + 4, "chi": 80 + 4}


@pytest.mark.parametrize("months", [("t4", "t5", "t6"), ("t4", "t5")])
def test_months_of_leave_excuse_a_quarter_only_if_they_fill_it(months):
    marks = [None if month.id in months else 97 for month in MONTHS]
    province = province_of(bloc_with(person("chi"), marks, leave("chi", *months), MONTHS), when_missing="zero")

    assert cr.score(province)["chi"].total == 97
    assert ("chi" in ranks(province, "q2")) == (len(months) < 3)


def test_the_provinces_own_registration_comes_first():
    bloc = bloc_with(person("chi"), [60, 60, 97, 97])

    assert cr.score(province_of(bloc, own=[person("chi", active=FROM_JULY)]))["chi"].total == 97


def test_a_former_unit_gets_no_class_in_the_province():
    units = [*people("an", "x"), person("z", merged_from=["x"], merged_in="q3")]
    reports = rows("work", an=[95] * 4, x=[97, 97], z=[None, None, 80, 80])
    province = province_of(cr.load(covenant([mark()]), registrations=units, reports=reports))

    assert classes(province) == {"an": "a", "z": "b"}
    assert classes(province, "q1") == {"x": "a", "an": "b"}


@pytest.mark.parametrize(
    ("chi", "marks", "away"),
    [
        (person("chi", active=m.Dates(date(2026, 10, 1))), [None, None, None, 97], ()),
        (person("chi"), [None, None, None, 97], ("q1", "q2", "q3")),
    ],
)
def test_three_months_of_work_are_not_twelve_in_a_year_without_periods(chi, marks, away):
    year = whole_year_of(bloc_with(chi, marks, leave("chi", *away)))

    assert classes(year) == {"an": "a"}
    assert classes(whole_year_of(year)) == {"an": "a"}


def test_last_years_leave_says_nothing_about_this_year():
    open_ended = [m.Period("h1", "H1", 1, valid=UNTIL_JUNE), m.Period("h2", "H2", 1, valid=FROM_JULY)]
    old = bloc_with(person("chi"), [97], leave("chi", "h2"), open_ended)
    table = covenant([mark()], periods=m.periods_of(2027, "quarter"), edition="2027")
    new = linked(table, old, {}, takes_units=True, reports=rows("work", an=[80] * 4, chi=[90] * 4))

    assert ranks(new, "q3") == {"chi": 1, "an": 2}


@pytest.mark.parametrize(
    ("active", "marks"), [(FROM_JULY, [None, None, 97, 97]), (m.Dates(None, date(2026, 2, 28)), [97])]
)
@pytest.mark.parametrize("is_themed", [True, False])
def test_a_short_year_waits_for_nobody_who_missed_all_of_it(active, marks, is_themed):
    spring = m.Dates(date(2026, 3, 1), date(2026, 6, 30))
    table = covenant([mark()], periods=(), year=spring, themed=is_themed)
    source = bloc_with(person("chi", active=active), marks)
    movement = linked(table, source, {}, takes_units=True, reports=[{"unit": "an", "work": 90}])

    assert ranks(movement) == {"an": 1}


@pytest.mark.parametrize(("last_month", "ranked"), [(6, {"an": 1}), (7, {"an": 1, "chi": 2})])
def test_leave_for_all_of_a_movement_gives_no_zero(last_month, ranked):
    days = m.Dates(date(2026, 4, 1), date(2026, last_month, 30))
    table = covenant([mark()], periods=(), year=days, themed=True, when_missing="zero")
    source = bloc_with(person("chi"), [97, None, 97, 97], leave("chi", "q2"))
    reports = [{"unit": "an", "work": 90}]

    assert ranks(linked(table, source, {}, takes_units=True, reports=reports)) == ranked


@pytest.mark.parametrize(
    ("source", "is_named"),
    [
        (lambda: bloc_with(person("chi", active=FROM_JULY), [None, None, 97, 97]), True),
        (lambda: bloc_with(person("chi"), [97, None, 97, 97], leave("chi", "q2")), True),
        (lambda: bloc_with(person("chi"), [97] * 4), False),
    ],
    ids=["came later", "on leave", "there"],
)
def test_a_movement_names_the_figures_of_somebody_who_missed_all_of_it(source, is_named):
    table = covenant([mark()], periods=(), year=QUARTERS[1].valid, themed=True)
    reports = [{"unit": "an", "work": 90}, {"unit": "chi", "work": 95}]
    movement = linked(table, source(), {}, takes_units=True, reports=reports)
    scores = cr.score(linked(table, source(), {}, takes_units=True), pl.DataFrame(reports))

    assert ("chi" in ranks(movement)) != is_named
    assert ("W646" in {warning.code for warning in movement.warnings}) == is_named
    assert ("W646" in {warning.code for warning in scores.warnings}) == is_named


@pytest.mark.parametrize("active", [m.Dates(date(2020, 1, 1)), m.Dates(None, date(2026, 12, 31))])
def test_days_that_cover_the_blocs_year_need_no_dates_in_the_province(active):
    undated = [m.Period(each.id, each.title) for each in QUARTERS]
    province = province_of(bloc_with(person("chi", active=active), [97] * 4), periods=undated)

    assert ranks(province) == {"chi": 1, "an": 2}
    assert cr.score(province)["chi"].left_on is None


def test_rounds_need_no_dates_for_somebody_who_came_after_the_movement():
    rounds = [m.Period("d1", "First"), m.Period("d2", "Second")]
    table = covenant([mark()], periods=rounds, year=m.Dates(date(2026, 2, 1), date(2026, 4, 30)), themed=True)
    source = bloc_with(person("chi", active=FROM_JULY), [None, None, 97, 97])
    movement = linked(table, source, {}, takes_units=True, reports=rows("work", rounds, an=[90, 90]))

    assert ranks(movement) == {"an": 1}


def test_last_years_leaver_is_in_a_rating_of_that_year_but_in_no_new_movement():
    source = bloc_with(person("chi", active=UNTIL_JUNE), [97, 97])
    january = m.Dates(date(2027, 1, 1), date(2027, 1, 31))
    rating = covenant([mark(step=0.01)], periods=(), year=january, edition="2027")
    movement = covenant([mark()], periods=(), year=january, edition="2027", themed=True)

    assert ranks(linked(rating, source, {"work": points_of()}, takes_units=True)) == {"chi": 1, "an": 2}
    assert ranks(linked(movement, source, {}, takes_units=True, reports=[{"unit": "an", "work": 90}])) == {"an": 1}


@pytest.mark.parametrize("through_province", [False, True])
def test_a_movement_that_is_over_before_a_merger_ranks_the_former_units(through_province):
    units = [*people("an", "x"), person("z", merged_from=["x"], merged_in="q3")]
    source = cr.load(covenant([mark()]), registrations=units, reports=rows("work", an=[95] * 4, x=[97, 97]))
    if through_province:
        source = whole_year_of(source)
    table = covenant([mark()], periods=(), year=m.Dates(date(2026, 2, 1), date(2026, 4, 30)), themed=True)
    reports = [{"unit": "an", "work": 60}, {"unit": "x", "work": 95}]
    flag = {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": {"at_most": "none"}}
    awards = {"covenant": table.covenant, "compare": "rounded", "awards": [flag]}
    movement = linked(table, source, {}, takes_units=True, reports=reports, awards=awards)

    assert ranks(movement) == {"x": 1, "an": 2}
    assert given(cr.conclude(cr.score(movement)), "flag") == ["x"]


@pytest.mark.parametrize(("merged_in", "first_quarter"), [("q3", {"x": "a", "an": "b"}), (None, {"an": "a"})])
def test_an_unranked_unit_keeps_its_class_in_the_province_until_its_merger(merged_in, first_quarter):
    former = person("x", ranked=False, because="Special", active=UNTIL_JUNE)
    units = [person("an"), former, person("z", merged_from=["x"], merged_in=merged_in)]
    reports = rows("work", an=[95] * 4, x=[97, 97], z=[None, None, 80, 80] if merged_in else [80] * 4)
    by_points = awards_of(periods=[m.PeriodRules(ladder(quota=m.Quota("points", at_most=1)))])
    source = cr.load(covenant([mark()]), registrations=units, reports=reports)
    table = covenant([mark("share", step=0.01)])
    province = linked(table, source, {"share": points_of(period="each")}, takes_units=True, awards=by_points)

    assert {unit: name for unit, name in classes(province, "q1").items() if unit != "z"} == first_quarter
    assert "x" not in classes(province)


@pytest.mark.parametrize(("last_day", "goes_on"), [(date(2026, 12, 31), True), (date(2026, 11, 30), False)])
def test_a_unit_that_leaves_its_bloc_with_the_year_has_not_ended_in_the_province(last_day, goes_on):
    table = covenant([mark(step=0.01)], periods=(), year=YEAR)
    prize = {"id": "hills", "title": "Prize of the hills", "when": [{"group": "hills"}], "quota": {"at_most": "none"}}
    facts = {"groups": {"hills": ["an", "chi"]}}
    awards = {"covenant": table.covenant, "compare": "rounded", "awards": [prize], "facts": facts}
    source = bloc_with(person("chi", active=m.Dates(None, last_day)), [97] * 4)
    province = linked(table, source, {"work": points_of()}, takes_units=True, awards=awards)

    parts = cr.next_year(province)

    assert ("chi" in parts["awards"]["facts"]["groups"]["hills"]) == goes_on
    assert ("match" not in parts["links"]["sources"]["last-year"]) == goes_on
    assert any("chi" in line for line in review_lines(province, parts, "en")) != goes_on


@pytest.mark.parametrize("own_id", ["q1", "q2", "first"])
def test_the_summary_of_a_provinces_quarter_tells_the_same_days(own_id):
    """Chi leads the first quarter with 97; her year is (97 + 3 × 50) / 4 = 61.75."""
    periods = [m.Period(own_id, "First", valid=QUARTERS[0].valid), m.Period("rest", "Rest", valid=FROM_JULY)]
    table = covenant([mark()], periods=periods)
    province = linked(table, bloc_with(person("chi"), [97, 50, 50, 50]), {}, takes_units=True)

    paper = cr.papers(cr.score(province, period=own_id), language="en")["tong-hop.docx"]

    text = " ".join(Document(BytesIO(paper)).element.xpath("//w:t/text()"))
    assert "97.00" in text
    assert "61.75" not in text


def year_of_sums(*more_criteria, cases=(1, 0), **spans):
    """Return a year that adds up the cases of quarters in which `overdue` replaces `late` in July."""
    criteria = [mark(), per_case("late", valid=UNTIL_JUNE), per_case("overdue", valid=FROM_JULY), *more_criteria]
    reports = rows("work", lan=[99] * 4) + rows("late", lan=cases) + rows("overdue", lan=[None, None, 4, 4])
    quarters = cr.load(covenant(criteria, "late", "overdue"), registrations=people("lan"), reports=reports)
    sums = {name: m.Link(from_="s", take="figure", of=name, period=span, over="sum") for name, span in spans.items()}
    table = covenant([mark(step=0.01), *map(per_case, spans)], *spans, periods=())
    return linked(table, quarters, sums | {"work": points_of("work")}, registrations=people("lan"))


def test_a_sum_over_periods_that_the_source_does_not_ask_for_is_refused():
    with pytest.raises(cr.CovenantError) as error:
        year_of_sums(late="q1..q4")

    assert error_codes(error) == {"E588"}
    assert error.value.bloc is not None


def test_two_sums_count_both_halves():
    assert cr.score(year_of_sums(late="q1..q2", overdue="q3..q4"))["lan"].total == 99 - 1 - 8


def test_a_figure_that_is_asked_for_information_may_be_added_up_all_year():
    asked = m.Criterion("asked", "Late reports", 0, indicator=m.Indicator("late", "lower"))

    assert cr.score(year_of_sums(asked, cases=[1, 0, 2, 3], late="q1..q4"))["lan"].total == 99 - 6


@pytest.mark.parametrize(("last_quarter", "total"), [(3, 99 - 6), (None, None)])
@pytest.mark.parametrize("as_folder", [False, True])
def test_a_figure_that_a_condition_of_the_source_asks_for_is_added_up_all_year(
    tmp_path, as_folder, last_quarter, total
):
    table = covenant([mark(), per_case("late", valid=UNTIL_JUNE, when_missing="zero")], "late")
    reports = rows("work", lan=[99] * 4) + rows("late", lan=[1, 0, 2, last_quarter])
    source = cr.load(table, registrations=people("lan"), reports=reports, awards=awards_of(over("sum", "late", "<= 9")))
    if as_folder:
        for part, text in source.texts.items():
            (tmp_path / part).write_text(text, "utf-8")
        pl.DataFrame(reports).write_csv(tmp_path / "reports.csv")
        source = tmp_path
    figures = {
        "work": points_of("work"),
        "late": m.Link(from_="s", take="figure", of="late", period="q1..q4", over="sum"),
    }
    year = linked(
        covenant([mark(), per_case("late")], "late", periods=()), source, figures, registrations=people("lan")
    )

    assert cr.score(year)["lan"].total == total


@pytest.mark.parametrize("valid", [m.Dates(), FROM_JULY])
def test_a_sum_leaves_out_somebody_whose_post_lacks_the_penalty_whatever_its_dates(valid):
    criteria = [mark(), per_case("late", valid=valid), per_case("slow")]
    table = covenant(criteria, "late", "slow", posts={"clerk": ["for-late"], "leader": ["for-slow"]})
    reports = rows("work", lan=[80] * 4) + rows("late", lan=[1] * 4) + rows("slow", lan=[0] * 4)
    awards = awards_of(over("sum", "late", "<= 2"))
    source = cr.load(table, registrations=[person("lan", post="leader")], reports=reports, awards=awards)
    year = covenant([mark(), per_case("late")], "late", periods=())
    figures = {"late": m.Link(from_="s", take="figure", of="late", over="sum", period="q1..q4")}

    own = [{"unit": "lan", "work": 80}]
    assert cr.score(linked(year, source, figures, takes_units=True, reports=own))["lan"].total == 80


def test_a_narrowed_sum_with_a_default_leaves_a_newcomer_her_points():
    table = covenant([mark(), per_case("late", valid=UNTIL_JUNE)], "late")
    newcomer = [person("lan", active=FROM_JULY)]
    source = cr.load(table, registrations=newcomer, reports=rows("work", lan=[None, None, 99, 99]))
    late = m.Link(from_="s", take="figure", of="late", period="q1..q2", over="sum", default=0)
    whole = covenant([mark(), per_case("late")], "late", periods=())

    assert (
        cr.score(linked(whole, source, {"work": points_of("work"), "late": late}, takes_units=True))["lan"].total == 99
    )


def test_the_checklist_of_next_year_names_a_sum_over_a_part_of_the_year():
    year = year_of_sums(late="q1..q2", overdue="q3..q4")
    lines = list(review_lines(year, cr.next_year(year), "en"))

    assert any(line.endswith("late (q1..q2), overdue (q3..q4 → q1..q4)") for line in lines)


def test_next_year_adds_up_all_year_a_figure_that_began_in_july():
    year = year_of_sums(overdue="q3..q4")
    parts = cr.next_year(year.sources["s"].bloc)
    reports = rows("work", lan=[99] * 4) + rows("overdue", lan=[1, 2, 3, 4])
    quarters = cr.load(parts.pop("covenant"), **parts, reports=reports)
    parts = cr.next_year(year)

    assert cr.score(cr.load(parts.pop("covenant"), **parts, sources={"s": quarters}))["lan"].total == 99 - 10


def test_next_year_adds_up_all_year_a_figure_that_began_in_the_last_period():
    table = covenant([mark(), per_case("overdue", valid=m.Dates(first=date(2026, 10, 1)))], "overdue")
    reports = rows("work", lan=[99] * 4) + rows("overdue", lan=[None, None, None, 4])
    quarters = cr.load(table, registrations=people("lan"), reports=reports)
    overdue = m.Link(from_="s", take="figure", of="overdue", period="q4", over="sum")
    whole = covenant([mark(), per_case("overdue")], "overdue", periods=())
    year = linked(whole, quarters, {"work": points_of("work"), "overdue": overdue}, registrations=people("lan"))
    parts = cr.next_year(year)

    assert parts["links"]["figures"]["overdue"]["period"] == "q1..q4"
    assert any(line.endswith("overdue (q4 → q1..q4)") for line in review_lines(year, parts, "en"))


def test_next_year_keeps_a_sum_over_fewer_periods_than_the_source_asks_for():
    asked = m.Criterion("asked", "Overdue reports", 0, indicator=m.Indicator("overdue", "lower"))
    parts = cr.next_year(year_of_sums(asked, overdue="q3..q4"))

    assert parts["links"]["figures"]["overdue"]["period"] == "q3..q4"


def linked_contents(take, standards):
    """Conduct and Work move from 30 + 70 to 40 + 60 points in July. Lan has 80 % in both, all year."""
    contents = [
        m.Content(
            "1", "Conduct", 40, [mark("old-conduct", 30, valid=UNTIL_JUNE), mark("conduct", 40, valid=FROM_JULY)]
        ),
        m.Content("2", "Work", 70, [mark("old-work", 70, valid=UNTIL_JUNE), mark("work", 60, valid=FROM_JULY)]),
    ]
    reports = rows("old-conduct", lan=[24, 24]) + rows("old-work", lan=[56, 56])
    reports += rows("conduct", lan=[None, None, 32, 32]) + rows("work", lan=[None, None, 48, 48])
    quarters = cr.load(covenant(contents), registrations=people("lan"), reports=reports)
    table = covenant([mark(f"c{part}", points, 0.01) for part, points in standards.items()], periods=())
    figures = {f"c{part}": take(part) for part in standards}
    return linked(table, quarters, figures, registrations=people("lan"))


def test_the_points_of_a_content_whose_standard_changes_are_refused():
    with pytest.raises(cr.CovenantError) as error:
        linked_contents(points_of, {"1": 40, "2": 60})

    assert error_codes(error) == {"E589"}


def test_its_percentage_or_the_total_may_be_taken():
    by_percent = linked_contents(lambda part: m.Link(from_="s", take="percent", of=part), {"1": 100})
    by_total = linked_contents(lambda part: points_of(), {"1": 100})

    assert (cr.score(by_percent)["lan"].total, cr.score(by_total)["lan"].total) == (80, 80)


def test_the_points_of_a_content_whose_rows_change_but_not_its_standard_may_be_taken():
    contents = [m.Content("1", "Work", 100, [mark("old", valid=UNTIL_JUNE), mark("new", valid=FROM_JULY)])]
    reports = rows("old", lan=[70, 70]) + rows("new", lan=[None, None, 90, 90])
    quarters = cr.load(covenant(contents), registrations=people("lan"), reports=reports)
    year = linked(covenant([mark()], periods=()), quarters, {"work": points_of("1")}, registrations=people("lan"))

    assert cr.score(year)["lan"].total == 80


def sum_of_a_line_that_ended_last_year(awards=None):
    ended = per_case("late", line_valid=m.Dates(last=date(2025, 12, 31)))
    reports = rows("work", lan=[99] * 4) + rows("late", lan=[1, 0, 2, 3])
    source = cr.load(covenant([mark(), ended], "late"), registrations=people("lan"), reports=reports, awards=awards)
    late = m.Link(from_="s", take="figure", of="late", period="q1..q4", over="sum")
    whole = covenant([mark(), per_case("late")], "late", periods=())
    return linked(whole, source, {"work": points_of("work"), "late": late}, takes_units=True)


def test_a_line_that_holds_in_no_period_gives_no_sum_of_zero():
    with pytest.raises(cr.CovenantError) as error:
        sum_of_a_line_that_ended_last_year()
    asked_by_a_condition = sum_of_a_line_that_ended_last_year(awards_of(over("sum", "late", "<= 9")))

    assert error_codes(error) == {"E588"}
    assert cr.score(asked_by_a_condition)["lan"].total == 99 - 6


def test_somebody_on_leave_is_not_counted_among_the_units_with_figures():
    province = on_leave_in_the_second_quarter()

    def summary(bloc):
        return cr.describe_reports(cr.score(bloc, period="q2"), language="en")

    assert summary(province.sources["s"].bloc) == "Units with figures: 1 of 1."
    assert "Units with figures" not in summary(province)


@pytest.mark.parametrize(("chi", "away"), [(person("chi", active=FROM_JULY), ()), (person("chi"), ("q1", "q2"))])
def test_periods_without_dates_give_no_zero_for_the_time_that_a_unit_was_away(chi, away):
    bloc = bloc_with(chi, [None, None, 97, 97], leave("chi", *away))
    undated = [m.Period(period.id, period.title) for period in QUARTERS]
    with pytest.raises(cr.CovenantError) as error:
        province_of(bloc, periods=undated, when_missing="zero")

    assert error_codes(error) == {"E400"}
    assert error.value.bloc is not None
    assert cr.score(province_of(bloc, when_missing="zero"))["chi"].total == 97


def test_a_former_unit_keeps_its_months_in_a_province_whose_bloc_has_quarters():
    units = [*people("an", "x"), person("z", merged_from=["x"], merged_in="q3")]
    bloc = cr.load(covenant([mark()]), registrations=units, reports=rows("work", an=[95], x=[97]))
    reports = rows("work", MONTHS, an=[80] * 12, x=[90] * 6, z=[None] * 6 + [70] * 6)
    province = linked(covenant([mark()], periods=MONTHS), bloc, {}, takes_units=True, reports=reports)

    assert ranks(province, "t6") == {"x": 1, "an": 2}
    assert ranks(province, "t7") == ranks(province) == {"an": 1, "z": 2}
