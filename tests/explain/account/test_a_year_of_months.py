"""The account of a person who is rated by post and month: short, and with all that it takes to compute it again."""

import re
from datetime import date
from fractions import Fraction

import pytest

import covenant_rules as cr
from covenant_rules import model as m

MONTHS = m.periods_of(2026)
POSTS = {"clerk": ["work"], "leader": ["team"]}
PROMOTED = {"t1": "clerk", "t10": "leader"}
LEAVE = [{"unit": "an", f"not_applicable:@t{month}": "yes", "note": "Maternity"} for month in (3, 4)]


def mark(name, points, **keys):
    return m.Criterion(name, name.title(), points, graded=1, **keys)


def own(name):
    return mark(name, 70, not_applicable="drop")


def ledger(marks, *, post="clerk", more=(), period=None, active=m.Dates(), **results):
    """Return the account of a year with 30 for conduct in each month, and these *marks* for the post, by month."""
    contents = [
        m.Content("1", "Common", 30, [mark("conduct", 30)]),
        m.Content("2", "Results", 70, [own("work"), own("team")], **results),
    ]
    covenant = cr.covenant_of("Staff", contents, posts=POSTS, periods=MONTHS)
    rows = [
        {"unit": "an", "period": f"t{month}", "conduct": 30, "team" if post is PROMOTED and month > 9 else "work": each}
        for month, each in marks.items()
    ]
    person = m.Registration("an", "An", post=post, active=active)
    return cr.score(cr.load(covenant, registrations=[person], reports=[*rows, *more]), period=period)["an"].ledger


def all_year(**exceptions):
    return {month: exceptions.get(f"t{month}", 60) for month in range(1, 13)}


def lines(account, **keys):
    return [line.strip() for line in account.text("en", **keys).splitlines()[3:] if line]


def test_what_is_the_same_is_said_once_and_the_other_post_not_at_all():
    account = ledger(all_year(t2=48, t7=48))

    assert lines(account)[:5] == [
        "1 Common: 30 of 30 points",
        "conduct Conduct: 30 of 30 points. The same in each period.",
        "2 Results: 58 of 70 points",
        "work Work: 58 of 70 points",
        (
            "February, July: 48 points; the other 10 periods: 60 points. "
            "Mean of the periods' points: (60 × 10 + 48 × 2) / 12 = 58."
        ),
    ]
    assert "Team" not in account.text("en") + account.text("en", arithmetic=True)
    assert "Does not apply" in account.text("en", "team")
    assert "team:not_applicable" in [entry.id for entry in account.entries]


def test_the_months_in_another_post_are_named_in_the_mean():
    text = ledger(all_year(), post=PROMOTED).text("en")

    assert "another post (October – December): (60 × 9 + 0 × 3) / 12 = 45." in text
    assert "another post (January – September): (0 × 9 + 60 × 3) / 12 = 15." in text


@pytest.mark.parametrize("arithmetic", [False, True])
def test_leave_is_named_and_its_reason_comes_with_the_notes(arithmetic):
    account = ledger({month: 60 for month in range(1, 13) if month not in (3, 4)}, more=LEAVE)

    assert "On leave, and not assessed: March – April." in lines(account, arithmetic=arithmetic)
    assert "On leave, and not assessed: March – April (Maternity)." in lines(account, arithmetic=arithmetic, notes=True)


def test_the_account_of_one_month_names_only_its_own_leave():
    assert "On leave, and not assessed: April (Maternity)." in lines(ledger({}, more=LEAVE, period="t4"), notes=True)
    assert "leave" not in ledger({5: 60}, more=LEAVE, period="t5").text("en", notes=True)


def test_the_months_before_a_newcomer_are_named():
    account = ledger({11: 60, 12: 60}, active=m.Dates(date(2026, 11, 1)))

    assert "Outside the time of service, and not assessed: January – October." in lines(account)


@pytest.mark.parametrize(
    ("limits", "marks", "amount", "working"),
    [
        (m.Limits(floor=50), {"t5": 44}, "+0.5", "May: from 44 to 50. Mean of the differences: (0 × 11 + 6) / 12 = 0.5."),
        (m.Limits(ceiling=64), {"t1": 70}, "−0.5", "January: from 70 to 64. Mean of the differences: (6 + 0 × 11) / 12 = 0.5."),
        (m.Limits(ceiling=55), {}, "−5", "In each assessed period: from 60 to 55."),
    ],
)  # fmt: skip
def test_a_floor_or_ceiling_names_its_months(limits, marks, amount, working):
    rows = ledger(all_year(**marks), limits=limits).to_dict(language="en")["rows"]

    assert [(row["points"], row["sentences"]) for row in rows if row["kind"] == "step"] == [(amount, [working])]


@pytest.mark.parametrize(("combine", "result"), [("mean", "61.5"), ("best_of", "63")])
def test_a_mean_or_the_best_is_printed_as_its_result(combine, result):
    covenant = cr.covenant_of("Goals", [mark("fees", 70), mark("files", 70)], combine=combine)
    account = cr.score(cr.load(covenant, reports=[{"unit": "an", "fees": 63, "files": 60}]))["an"].ledger

    assert f"instead of the sum: {result}\n" in account.text("en")
    assert not re.search(r"−\d", account.text("en"))
    assert account.entries[-1].points == Fraction(result) - 123


def test_a_mean_of_other_parts_after_a_promotion_is_worked_by_month():
    results = m.Content("1", "Results", 70, [mark("care", 70), own("work"), own("team")], combine="mean")
    covenant = cr.covenant_of("Staff", [results], posts=POSTS, periods=m.periods_of(2026, "quarter")[:2])
    person = m.Registration("an", "An", post={"q1": "clerk", "q2": "leader"})
    rows = [
        {"unit": "an", "period": "q1", "care": 70, "work": 50},
        {"unit": "an", "period": "q2", "care": 70, "team": 30},
    ]

    text = cr.score(cr.load(covenant, registrations=[person], reports=rows))["an"].ledger.text("en")

    assert "Quarter 1: 60; Quarter 2: 50. Mean of the periods' points: (60 + 50) / 2 = 55." in text


def test_a_bonus_of_one_month_is_not_said_not_to_count():
    line = m.Line(bonus="core.graded", points=6, with_={"step": 1})
    ideas = m.Criterion("ideas", "Ideas", 0, lines=[line], when_missing="zero")
    covenant = cr.covenant_of("Staff", [ideas], periods=MONTHS)

    text = cr.score(cr.load(covenant, reports=[{"unit": "an", "period": "t1", "ideas": 6}]))["an"].ledger.text("en")

    assert "a bonus of 0.5." in text
    assert "not count" not in text
