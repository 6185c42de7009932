"""A table that changes, points for the whole year and a merger leave the earlier quarters as they were."""

import io
from datetime import date
from fractions import Fraction

import docx
import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

QUARTERS = ("q1", "q2", "q3", "q4")
OLD, NEW = m.Dates(last=date(2026, 3, 31)), m.Dates(first=date(2026, 4, 1))
YEAR = {"periods": m.periods_of(2026, "quarter"), "year": m.Dates(date(2026, 1, 1), date(2026, 12, 31))}


def mark(name, points, **keys):
    return m.Criterion(name, name.title(), points, graded=0.5, **keys)


def amended(**terms):
    """Conduct and work have 30 and 70 points in the first quarter, and 40 and 60 from the second on."""
    conduct = m.Content("1", "Conduct", 40, [mark("conduct", 30, valid=OLD), mark("manner", 40, valid=NEW)])
    work = m.Content("2", "Work", 70, [mark("work", 70, valid=OLD), mark("tasks", 60, valid=NEW)])
    return cr.covenant_of("Staff 2026", [conduct, work], **YEAR, **terms)


def amended_rows(unit="lan", tasks=54, quarters=QUARTERS):
    figures = {"q1": {"conduct": 28, "work": 70}}
    return [{"unit": unit, "period": each, **figures.get(each, {"manner": 36, "tasks": tasks})} for each in quarters]


def classes(*when):
    passed = m.ClassRule("passed", "Passed", ">= 50", when=when, otherwise="next" if when else None)
    return [passed, m.ClassRule("failed", "Failed", "< 50")]


def by_quarter(*when):
    return m.Awards(compare="rounded", classes=classes(*when), periods=[m.PeriodRules(classes(*when))])


def totals(bloc, unit="lan"):
    return [cr.score(bloc, period=period)[unit].total for period in (*QUARTERS, None)]


def refusal(*arguments, **keywords):
    with pytest.raises(cr.CovenantError) as caught:
        cr.load(*arguments, **keywords)
    return [problem.code for problem in caught.value.diagnostics if problem.code.startswith("E")]


def test_each_quarter_is_scored_by_its_own_table():
    bloc = cr.load(amended(), reports=amended_rows())

    assert totals(bloc) == [98, 90, 90, 90, (98 + 3 * 90) / 4]
    assert not bloc.warnings
    account = cr.score(bloc, period="q1")["lan"].ledger.text("en")
    assert "28 of 30" in account
    assert "Manner" not in account


def test_a_content_of_two_posts_keeps_its_standard_beside_one_that_changes():
    """Lan has 42 of a clerk's 70 points, which is 60 %."""
    conduct = m.Content("1", "Conduct", 30, [mark("conduct", 30, valid=OLD), mark("manner", 30, valid=NEW)])
    results = m.Content("2", "Results", 70, [mark("work", 70), mark("team", 70)])
    covenant = cr.covenant_of("Staff", [conduct, results], posts={"clerk": ["work"], "leader": ["team"]}, **YEAR)
    rows = [
        {"unit": "lan", "period": each, "conduct" if each == "q1" else "manner": 30, "work": 42} for each in QUARTERS
    ]
    awards = by_quarter(m.Measured("percent", ">= 80", "2"))
    bloc = cr.load(covenant, registrations=[m.Registration("lan", "Lan", post="clerk")], reports=rows, awards=awards)

    for period in ("q1", None):
        standings = cr.score(bloc, period=period)
        assert cr.conclude(standings).classes["lan"] == "failed"
        assert "Results: 42 of 70 points" in standings["lan"].ledger.text("en")


def test_next_year_drops_an_ended_criterion_of_a_content_that_a_post_lists():
    leading = m.Content("1", "Leading", 100, [mark("team", 100, valid=OLD), mark("plans", 100, valid=NEW)])
    working = m.Content("2", "Working", 100, [mark("work", 100)])
    covenant = cr.covenant_of("Staff 2026", [leading, working], posts={"leader": ["1"], "clerk": ["2"]}, **YEAR)

    following = cr.load(cr.next_year(cr.load(covenant))["covenant"]).covenant
    assert [criterion.id for criterion in following.criteria] == ["plans", "work"]


def test_next_year_keeps_the_figure_from_which_an_unused_measure_is_computed():
    ended = m.Criterion("work", "Work", 100, rule="core.percentage", from_={"value": "done"}, valid=OLD)
    measures = {
        "done": {"title": "Done", "unit": "percent", "low": 0, "high": 100},
        "twice": {"title": "Twice", "from": {"sum": {"done": 2}}},
    }
    declared = {"done": m.Measure("Done", "percent", low=0, high=100)}
    covenant = cr.covenant_of("Staff 2026", [ended, mark("tasks", 100, valid=NEW)], measures=declared, **YEAR)
    written = cr.definition(cr.load(covenant))["covenant"] | {"measures": measures}

    following = cr.next_year(cr.load(written))["covenant"]
    assert list(following["measures"]) == ["done", "twice"]
    assert cr.load(following).covenant.edition == "2027"


def test_a_criterion_and_its_successor_are_no_rivals_for_the_best():
    """Each quarter has one criterion, with 60 points and a bonus of 4, of which the cap leaves 3."""
    lines = [
        m.Line(award="core.full"),
        m.Line(bonus="core.per_case", with_={"each": 2}, at_most=10, from_={"count": "ideas"}),
    ]
    criteria = [m.Criterion(name, name, 60, lines=lines, valid=days) for name, days in (("work", OLD), ("tasks", NEW))]
    content = m.Content("1", "Work", 60, criteria, combine="best_of")
    measures = {"ideas": m.Measure("Ideas", "count", low=0, high=9)}
    covenant = cr.covenant_of("Staff", [content], limits=m.Limits(bonus=3), measures=measures, **YEAR)
    rows = [{"unit": "lan", "period": each, "ideas": 2} for each in QUARTERS]

    assert totals(cr.load(covenant, reports=rows)) == [63] * 5


@pytest.mark.parametrize("treatment", ["full", "zero", "drop", "rescale", "rescale_sheet"])
def test_outside_its_dates_a_criterion_gives_nothing_whatever_an_exemption_would(treatment):
    criteria = [
        mark("conduct", 30),
        *(mark(name, 70, valid=days, not_applicable=treatment) for name, days in (("work", OLD), ("tasks", NEW))),
    ]
    rows = [{"unit": "lan", "period": "q1", "conduct": 20, "work": 50}]

    assert cr.score(cr.load(cr.covenant_of("Staff", criteria, **YEAR), reports=rows), period="q1")["lan"].total == 70


def test_a_whole_content_can_give_way_to_another():
    contents = [
        m.Content(name.upper(), name, 100, [mark(name, 100, valid=days)])
        for name, days in (("work", OLD), ("tasks", NEW))
    ]
    rows = [{"unit": "lan", "work@q1": 80, **{f"tasks@{each}": 60 for each in QUARTERS[1:]}}]
    bloc = cr.load(cr.covenant_of("Staff", contents, scale=100, **YEAR), reports=rows)

    assert totals(bloc) == [80, 60, 60, 60, 65]
    assert cr.score(bloc)["lan"].ledger.text("vi")
    assert not bloc.warnings


def test_an_ended_rule_refuses_no_later_figure():
    """Both read one measure. A mark of 95 is too much only for the old criterion."""
    given = {"rule": "core.graded", "with_": {"step": 1}, "from_": {"given": "mark"}}
    criteria = [
        m.Criterion("old", "Old", 90, valid=OLD, **given),
        mark("rest", 10, valid=OLD),
        m.Criterion("new", "New", 100, valid=NEW, **given),
    ]
    covenant = cr.covenant_of(
        "Staff", criteria, measures={"mark": m.Measure("Mark", "points", low=0, high=100)}, **YEAR
    )

    assert cr.score(cr.load(covenant, reports=[{"unit": "lan", "mark@q2": 95}]), period="q2")["lan"].total == 95
    assert refusal(covenant, reports=[{"unit": "lan", "mark@q1": 95}]) == ["E657"]


def test_a_condition_on_the_old_criterion_must_cover_the_new_one():
    """Else 100 % in one quarter and 40 % in three would meet "at least 80 %"."""
    old, new = (m.Measured("percent", ">= 80", name) for name in ("work", "tasks"))
    rows = amended_rows("lan", tasks=24) + amended_rows("mai")
    assert refusal(amended(), reports=rows, awards=m.Awards(compare="rounded", classes=classes(old))) == ["E366"]

    bloc = cr.load(amended(), reports=rows, awards=by_quarter(old, new))
    decided = [cr.conclude(cr.score(bloc, period=period)).classes["lan"] for period in ("q1", "q2", None)]
    assert decided == ["passed", "failed", "failed"]
    assert "a table without “Tasks”" in cr.conclude(cr.score(bloc, period="q1")).why("lan", "passed", language="en")


def test_a_link_to_a_criterion_of_some_quarters_is_refused():
    def linked(part):
        links = m.Links(sources={"staff": m.Source()}, figures={"rate": m.Link(from_="staff", take="percent", of=part)})
        covenant = cr.covenant_of("Next", [m.Criterion("rate", "Rate", 100, rule="core.percentage")])
        parts = {"registrations": [m.Registration("lan", "lan")], "links": links}
        return cr.load(covenant, **parts, sources={"staff": cr.load(amended(), reports=amended_rows("lan", 60))})

    assert cr.score(linked("2"))["lan"].total == 100
    with pytest.raises(cr.CovenantError, match="E366"):
        linked("work")


def test_the_covenant_to_sign_states_the_dates_and_the_points_of_each_table():
    paper = cr.papers(cr.score(cr.load(amended(), reports=amended_rows())), language="en")["giao-uoc.docx"]
    words = "".join(docx.Document(io.BytesIO(paper)).element.body.xpath(".//w:t/text()"))

    assert "In force on 2026-03-31 or earlier" in words
    assert "70 points from 2026-01-01 to 2026-03-31; 60 points from 2026-04-01 to 2026-12-31" in words


@pytest.mark.parametrize("is_named", [False, True])
def test_next_year_goes_on_with_the_last_table(is_named):
    when = [m.Measured("percent", ">= 80", name) for name in ("work", "tasks") if is_named]
    old = cr.load(amended(), reports=amended_rows(), awards=by_quarter(*when))
    parts = cr.next_year(old)
    rows = [{"unit": "lan", "period": each, "manner": 40, "tasks": 50} for each in QUARTERS]
    new = cr.load(parts.pop("covenant"), **parts, reports=rows, sources={"last-year": old})

    assert totals(new) == [90] * 5
    assert [content.points for content in new.covenant.contents] == [40, 60]
    assert [each.id for each in new.covenant.criteria] == ["manner", "tasks"]
    assert cr.conclude(cr.score(new)).classes["lan"] == "passed"


def numbered_table(**copy):
    """Row 2 counted cases until March. Row 3 has ended too, unless row 4 is a *copy* of it."""
    cases = {"rule": "core.declining", "with_": {"each": 1}, "from_": {"count": "late"}}
    criteria = [
        m.Criterion("2", "Late", 40, valid=OLD, **cases),
        m.Criterion("3", "Work", 60, valid=OLD, graded=1),
        m.Criterion("4", "Tasks", 100, valid=NEW, **(copy or {"graded": 1})),
    ]
    measures = {"late": m.Measure("Late files", "count", low=0, high=99)}
    return cr.load(cr.covenant_of("Staff", criteria, measures=measures, **YEAR))


def test_the_last_table_has_nothing_that_only_ended_criteria_use():
    """The setting `decimals: 2` of its rounding does not name row 2."""
    covenant = cr.definition(numbered_table(), last_table=True)["covenant"]

    last = cr.load(covenant).covenant
    assert covenant["rounding"]["decimals"] == "2"
    assert [(each.id, each.valid) for each in last.criteria] == [("4", m.Dates())]
    assert list(last.measures) == ["4"]


def test_next_year_keeps_the_ended_original_of_a_copy():
    last = cr.load(cr.next_year(numbered_table(like="3"), "2027")["covenant"]).covenant

    assert [each.id for each in last.criteria] == ["3", "4"]


def plain():
    return cr.covenant_of("Staff", [mark("work", 100)], **YEAR)


def marks(unit, *points):
    return [{"unit": unit, "period": each, "work": own} for each, own in zip(QUARTERS, points, strict=False) if own]


UNTIL_JUNE, FROM_JULY = m.Dates(last=date(2026, 6, 30)), m.Dates(first=date(2026, 7, 1))
PROMOTED = [m.Registration("lan", "Lan", post={"q1": "clerk", "q3": "leader"})]


def halves(work=None, **terms):
    """Tasks take the place of Work from July, in the one content `A`."""
    criteria = [mark("conduct", 30), work or mark("work", 70, valid=UNTIL_JUNE), mark("tasks", 70, valid=FROM_JULY)]
    return cr.covenant_of("Staff", criteria, **YEAR, **terms)


def with_posts(treatment=None, **terms):
    criteria = [mark("conduct", 30), mark("work", 70, not_applicable=treatment), mark("tasks", 70)]
    return cr.covenant_of("Staff", criteria, posts={"clerk": ["work"], "leader": ["tasks"]}, **YEAR, **terms)


def rows_of_halves(meeting, unit="lan", first_half=(("work", 64),)):
    """Lan has 28 + 64 = 92 in each quarter, so the year prints 32 of 35 for Work."""
    rows = [
        {"unit": unit, "period": each, "conduct": 28, **(dict(first_half) if each < "q3" else {"tasks": 64})}
        for each in QUARTERS
    ]
    return [*rows, {"unit": unit, "note": "Meeting", **meeting}] if meeting else rows


def year_or_refusal(covenant, rows, **parts):
    try:
        return cr.score(cr.load(covenant, reports=rows, **parts))["lan"].total
    except cr.CovenantError as error:
        return ", ".join(sorted({problem.code for problem in error.diagnostics if problem.code.startswith("E")}))


@pytest.mark.parametrize(
    ("meeting", "expected"),
    [
        *(({"agreed:work": points}, "E583") for points in (1, 32, 34, 35)),
        ({"agreed:work": 34, "agreed:work@q1": 64}, "E583"),
        ({"points:work": 32}, "E522"),
        ({"agreed:work": 68}, (96 + 96 + 92 + 92) / 4),
        ({"agreed:work": 36}, (64 + 64 + 92 + 92) / 4),
        ({"agreed:work": 64}, 92),
        ({"agreed:work": 0}, (28 + 28 + 92 + 92) / 4),
        ({"agreed:work@q1": 34, "agreed:work@q2": 34}, (62 + 62 + 92 + 92) / 4),
        ({"agreed:A": 94}, 94),
    ],
)
@pytest.mark.parametrize(("covenant", "parts"), [(halves(), {}), (with_posts(), {"registrations": PROMOTED})])
def test_points_for_the_year_on_half_a_years_criterion_need_one_reading(covenant, parts, meeting, expected):
    assert year_or_refusal(covenant, rows_of_halves(meeting), **parts) == expected


@pytest.mark.parametrize(("agreed", "expected"), [(67, "E583"), (68, "E583"), (70, 130), (30, 110)])
def test_the_year_prints_the_full_points_of_another_posts_criterion_too(agreed, expected):
    """Work prints (64 + 64 + 70 + 70) / 4 = 67, beside 28 and 32 in the other two."""
    rows = rows_of_halves({"agreed:work": agreed})

    assert year_or_refusal(with_posts("full"), rows, registrations=PROMOTED) == expected


@pytest.mark.parametrize(("agreed", "expected"), [(48, "E583"), (50, "E583"), (66, (90 + 3 * 94) / 4)])
def test_a_quarter_with_points_for_the_content_takes_a_share_of_the_criterion(agreed, expected):
    """Work prints 3 × 64 / 4 = 48 of 52.5."""
    covenant = cr.covenant_of("Staff", [mark("conduct", 30), mark("work", 70)], **YEAR)
    rows = [{"unit": "lan", "period": each, "conduct": 28, "work": 64} for each in QUARTERS]
    meeting = {"unit": "lan", "agreed:A@q1": 90, "agreed:work": agreed, "note": "Meeting"}

    assert year_or_refusal(covenant, [*rows, meeting]) == expected


def test_later_points_for_a_quarters_content_leave_the_years_number_its_one_reading():
    covenant = cr.covenant_of("Staff", [mark("conduct", 30), mark("work", 70)], corrects={"final": "self"}, **YEAR)
    rows = [{"unit": "lan", "stage": "self", "period": each, "conduct": 28, "work": 64} for each in QUARTERS]
    rows.append({"unit": "lan", "stage": "self", "agreed:work": 50, "note": "Meeting"})
    rows.append({"unit": "lan", "stage": "final", "agreed:A@q1": 90, "note": "Appeal"})

    assert year_or_refusal(covenant, rows) == (90 + 3 * 78) / 4


def work_with_cases(effect):
    cases = m.Line(**{effect: "core.per_case"}, with_={"each": 2}, at_most=10, from_={"count": "cases"})
    work = m.Criterion("work", "Work", 70, lines=[m.Line(award="core.full"), cases], valid=UNTIL_JUNE)
    return halves(work, measures={"cases": m.Measure("Cases", "count", low=0, high=50)}, when_missing="zero")


@pytest.mark.parametrize(
    ("effect", "figures", "meeting", "expected"),
    [
        ("bonus", {"cases": 2}, {"agreed:work": 37}, "E583"),  # 74 prints as 37 of 35
        ("penalty", {}, {"agreed:work": 33}, "E583"),  # no case, and so no entry, gives 35 of 35
        ("penalty", {"cases": 2}, {"agreed:work": 70}, 28 + 35 + 32),
    ],
)
def test_the_printed_points_hold_bonus_and_penalty(effect, figures, meeting, expected):
    assert year_or_refusal(work_with_cases(effect), rows_of_halves(meeting, first_half=figures)) == expected


def test_the_printed_points_may_be_rounded_above_their_standard():
    """Two thirds of 70 are printed as 46.67."""
    until_august, from_september = m.Dates(last=date(2026, 8, 31)), m.Dates(first=date(2026, 9, 1))
    criteria = [mark("work", 70, valid=until_august), mark("tasks", 70, valid=from_september)]
    marks = {f"{'work' if month < 9 else 'tasks'}@t{month}": 70 for month in range(1, 13)}
    rows = [{"unit": "lan", **marks, "agreed:work": 46.67, "note": "Meeting"}]

    assert year_or_refusal(cr.covenant_of("Staff", criteria, periods=m.periods_of(2026)), rows) == "E583"


@pytest.mark.parametrize("when_missing", ["pending", "zero"])
@pytest.mark.parametrize("prefix", ["points", "agreed"])
def test_points_that_replace_no_others_count_in_their_periods(prefix, when_missing):
    rows = rows_of_halves({f"{prefix}:work": 30}, first_half={})

    assert year_or_refusal(halves(when_missing=when_missing), rows) == 28 + 15 + 32


def test_a_newcomers_points_are_out_of_the_whole_standard():
    newcomer = [m.Registration("lan", "Lan", active=FROM_JULY)]
    rows = rows_of_halves({"agreed:tasks": 34})[2:]

    assert year_or_refusal(halves(), rows, registrations=newcomer) == 28 + 34


def test_the_refusal_offers_the_contents_row_first_and_the_year_opens():
    with pytest.raises(cr.CovenantError, match=r"(?s)`agreed:A`.*`agreed:work@q1`") as refused:
        cr.load(halves(), reports=rows_of_halves({"agreed:work": 34}))

    assert refused.value.bloc.reports[0].stated == {"work@q1": 34, "work@q2": 34}


@pytest.mark.parametrize("count", [1, 600])
def test_a_frame_refuses_points_with_two_readings(count):
    rows = [row for number in range(count) for row in rows_of_halves({}, f"p{number}")]
    meeting = {"unit": "p0", "agreed:work": 34, "note": "Meeting"}

    scores = cr.score(halves(), pl.DataFrame([*rows, meeting], infer_schema_length=None))

    assert [cell.found.code for cell in scores.bad] == ["E583"]
    assert scores.table["total"].to_list() == [None] + [92] * (count - 1)


def test_points_for_the_year_change_no_quarter_that_has_rules():
    rows = [*marks("lan", 42, 96, 96, 96), {"unit": "lan", "agreed:work": 83, "note": "Meeting"}]
    bloc = cr.load(plain(), reports=rows, awards=by_quarter())

    assert totals(bloc) == [42, 96, 96, 96, 83]
    assert [cr.score(bloc)["lan"].card.periods[each].exact for each in QUARTERS] == [42, 96, 96, 96]
    assert "count only in the year's total" in cr.score(bloc)["lan"].ledger.text("en")
    assert totals(cr.load(plain(), reports=rows)) == [83] * 5


def test_points_for_the_year_displace_no_points_of_a_quarter():
    rows = [
        {"unit": "lan", "points:work@q1": 42, "agreed:work": 83, "note": "Meeting"},
        *marks("lan", None, 96, 96, 96),
    ]

    assert totals(cr.load(plain(), reports=rows, awards=by_quarter())) == [42, 96, 96, 96, 83]


@pytest.mark.parametrize("count", [1, 3000])
def test_a_frame_leaves_the_years_points_out_of_a_quarter(count):
    figures = {f"work@{each}": own for each, own in zip(QUARTERS, (42, 96, 96, 96), strict=True)}
    frame = pl.DataFrame([{"unit": f"p{n}", **figures, "agreed:work": 83, "note": "Meeting"} for n in range(count)])
    bloc = cr.load(plain(), awards=by_quarter())

    assert [set(pl.DataFrame(cr.score(bloc, frame, period=each))["total"]) for each in ("q1", None)] == [{42}, {83}]


def test_the_command_leaves_them_out_where_it_prints_no_classes(tmp_path, capsys):
    for name, text in cr.load(plain(), awards=by_quarter()).texts.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    (tmp_path / "reports.csv").write_text("unit,work@q1,agreed:work,note\nlan,42,83,Meeting\n", encoding="utf-8")

    assert not run(["score", str(tmp_path), "--period", "q1", "--format", "csv"])
    assert ",42" in capsys.readouterr().out


def merger(**keys):
    return [
        m.Registration("x", "X"),
        m.Registration("y", "Y"),
        m.Registration("z", "Z", merged_from=["x", "y"], **keys),
    ]


MERGED_ROWS = [*marks("x", 90, 80), *marks("y", 40, 90), *marks("z", None, None, 70, 60)]


def test_earlier_quarters_keep_the_former_units_and_their_records():
    before = cr.load(plain(), registrations=merger()[:2], reports=MERGED_ROWS[:4], awards=by_quarter())
    signed = cr.record(before, period="q1")
    bloc = cr.load(plain(), registrations=merger(merged_in="q3"), reports=MERGED_ROWS, awards=by_quarter())

    def results(period):
        return {each.unit: (each.total, each.rank) for each in cr.score(bloc, period=period) if each.total}

    assert results("q1") == {"x": (90, 1), "y": (40, 2)}
    assert results("q3") == {"z": (70, 1)}
    assert results(None) == {"z": (65, 1), "x": (85, None), "y": (65, None)}
    assert not bloc.warnings
    assert cr.verify(cr.record(bloc, previous=signed), previous=signed).standings["z"].total == 65
    assert [unit["unit"] for unit in cr.next_year(bloc, "2027")["registrations"]["units"]] == ["z"]


def test_a_unit_that_takes_another_in_keeps_its_own_quarters():
    def units(**keys):
        return [m.Registration("x", "X", merged_from=["y"], merged_in="q3", **keys), m.Registration("y", "Y")]

    rows = [*marks("x", 90, 80, 70, 60), *marks("y", 40, 90)]
    bloc = cr.load(plain(), registrations=units(active=m.Dates(date(2026, 1, 1))), reports=rows)

    assert totals(bloc, "x") == [90, 80, 70, 60, 75]
    assert refusal(plain(), registrations=units(), reports=rows) == ["E582"]


def test_figures_are_merged_only_from_the_period_of_the_merger():
    files = m.Criterion("1.1", "Files", 100, rule="core.per_case", with_={"each": 1}, from_={"count": "files"})
    measures = {"files": m.Measure("Files", "count", low=0, high=100, merge="sum")}
    rows = [{"unit": unit, "files@q2": 10, "files@q3": count} for unit, count in (("x", 20), ("y", 30))]
    covenant = cr.covenant_of("Offices", [files], measures=measures, **YEAR)
    bloc = cr.load(covenant, registrations=merger(merged_in="q3"), reports=rows)

    assert [cr.score(bloc, period=each)["z"].total for each in ("q2", "q3")] == [None, Fraction(50)]
    assert not bloc.warnings


def test_a_workbook_keeps_the_dates_and_the_merger(tmp_path):
    rows = amended_rows("x", quarters=QUARTERS[:2]) + amended_rows("z", 60, QUARTERS[2:])
    bloc = cr.load(
        amended(rounding=m.Rounding(1, "half_up", "period")), registrations=merger(merged_in="q3"), reports=rows
    )
    for name, text in bloc.texts.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    (tmp_path / "copy").mkdir()
    assert not run(["sheet", str(tmp_path), "--out", str(tmp_path / "copy" / "covenant.xlsx")])

    copy = cr.load(tmp_path / "copy", reports=rows)
    assert copy.covenant.rounding.at == "period"
    assert (totals(copy, "x"), totals(copy, "z")) == ([98, 90, None, None, 94], [None, None, 96, 96, 96])


def test_two_editions_differ_by_the_dates_and_the_new_criteria():
    contents = [m.Content("1", "Conduct", 30, [mark("conduct", 30)]), m.Content("2", "Work", 70, [mark("work", 70)])]
    rows = [{"unit": "lan", "period": each, "conduct": 28, "work": 70} for each in QUARTERS]
    old = cr.load(cr.covenant_of("Staff 2026", contents, **YEAR), reports=rows)
    steps = cr.compare_editions(old, cr.load(amended(), reports=amended_rows())).steps

    assert len(steps) == 6  # the figures, the points of conduct, two criteria that end and two that begin


def test_a_scenario_varies_a_criterion_only_in_its_own_quarters():
    """Mai leads by 10 points of work in one quarter, and Lan by 6 of tasks in three. Twice the weight turns it."""
    rows = [*amended_rows("lan", 60), *amended_rows("mai", 54)]
    rows[0]["work"] = 60
    bloc = cr.load(amended(), reports=rows)
    scenarios = cr.what_if(bloc, [cr.Assumption("weight", "work", [1, 2])])

    assert scenarios.shares("mai") == {1: Fraction(1, 2), 2: Fraction(1, 2)}
    assert cr.what_if(bloc, [cr.Assumption("standard", "tasks", [60, 65])]).shares("lan") == {1: 1}


def test_a_newcomer_owes_no_target_for_a_criterion_that_ended_before_she_came():
    settings = {"target": "registered", "exceed": "stop"}
    sales = m.Criterion("sales", "Sales", 100, rule="core.proportional", with_=settings, valid=OLD)
    measures = {"sales": m.Measure("Sales", "count", low=0, high=99)}
    covenant = cr.covenant_of("Staff", [sales, mark("work", 100, valid=NEW)], measures=measures, **YEAR)
    units = [m.Registration("lan", "Lan"), m.Registration("ha", "Hà", active=NEW)]

    warnings = cr.load(covenant, registrations=units).warnings
    assert [each.values["unit"].en for each in warnings if each.code == "W410"] == ["lan"]


def test_a_meeting_may_confirm_a_period_beside_its_number_for_the_year():
    work = m.Content("1", "Work", 100, [m.Criterion("a", "A", 60, graded=1), m.Criterion("b", "B", 40, graded=1)])
    covenant = cr.covenant_of("Staff", [work], periods=m.periods_of(2026, "quarter"))
    rows = [{"unit": "lan", "period": f"q{number}", "a": 50, "b": 30} for number in (1, 2, 3, 4)]

    def total_beside(third_quarter):
        meeting = {"unit": "lan", "agreed:1": 90, "agreed:b@q3": third_quarter, "note": "Meeting"}
        return cr.score(cr.load(covenant, reports=[*rows, meeting]))["lan"].total

    assert total_beside(30) == 90
    with pytest.raises(cr.SpecError, match="E508"):
        total_beside(35)


def test_a_printed_share_is_refused_where_it_would_turn_a_quarters_points_into_a_subtotal():
    """B earns 40 in three quarters, and so 30 in the year. With 30 in each, the meeting's 80 would be a mere sum."""
    work = m.Content("1", "Work", 100, [m.Criterion("a", "A", 60, graded=1), m.Criterion("b", "B", 40, graded=1)])
    covenant = cr.covenant_of("Staff", [work], periods=m.periods_of(2026, "quarter"))
    rows = [{"unit": "lan", "period": f"q{number}", "a": 50, "b": 40} for number in (1, 2, 3, 4)]

    def total_with(meeting):
        reports = [*rows, {"unit": "lan", "note": "Meeting", **meeting}]
        return cr.score(cr.load(covenant, reports=reports))["lan"].total

    assert total_with({"agreed:1@q3": 80}) == Fraction(90 + 90 + 80 + 90, 4)
    with pytest.raises(cr.SpecError, match="E583"):
        total_with({"agreed:1@q3": 80, "agreed:b": 30})
    assert total_with({"agreed:1@q3": 75, "agreed:b": 25}) == 75  # the subtotal confirms the cut
