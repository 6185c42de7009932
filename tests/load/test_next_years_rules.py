"""Next year goes on with the last rules for the classes of months or quarters."""

from datetime import date

import pytest
import yaml
from tests.support.quarters import MONTHS, QUARTERS, classes, covenant, rows

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

SPREAD, KEPT = "W748", "W749"
THIRD_MONTHS = MONTHS[2::3]
OTHER_MONTHS = [month for month in MONTHS if month not in THIRD_MONTHS]
SCHOOL_MONTHS = [*MONTHS[:5], *MONTHS[8:]]
TERMS = (MONTHS, QUARTERS, ("h1", "h2"))


def ladder(limit, *when):
    return [m.ClassRule("a", "A", f">= {limit}", when=when, otherwise="next"), m.ClassRule("b", "B", f"< {limit}")]


def old(*of, when=()):
    """With 92 points, these rules give A."""
    return m.PeriodRules(ladder(90, *when), of=of)


def new(*of, when=()):
    """With 92 points, these rules give B."""
    return m.PeriodRules(ladder(95, *when), of=of)


def policy(entries, *when):
    return m.Awards(compare="rounded", periods=entries, classes=ladder(90, *when))


def in_each_term(bloc):
    """Return the classes of the months, quarters and half-years as `aab- -- -`, where `-` stands for none."""
    return " ".join("".join(classes(bloc, term).get("lan", "-") for term in terms) for terms in TERMS)


def next_year(awards, table=None):
    warnings = []
    parts = cr.next_year(cr.load(table or covenant("month"), awards=awards), "2027", warnings=warnings)
    bloc = cr.load(parts["covenant"], awards=parts["awards"], reports=rows(MONTHS, lan=[92] * 12))
    return bloc, [warning.code for warning in warnings]


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([old(*MONTHS[:6]), new(*MONTHS[6:])], "bbbbbbbbbbbb ---- --"),
        ([new(*MONTHS[6:]), old(*MONTHS[:6])], "bbbbbbbbbbbb ---- --"),
        ([new(*MONTHS[6:])], "bbbbbbbbbbbb ---- --"),
        ([old(*MONTHS[:6]), new(*MONTHS[6:11])], "bbbbbbbbbbb- ---- --"),
        ([old(*MONTHS[:5]), new(*MONTHS[8:])], "bbbbb---bbbb ---- --"),
        ([old(*MONTHS[:6]), new("t7", "t8"), new(*MONTHS[8:])], "bbbbbbbbbbbb ---- --"),
        ([old("q1", "q2"), new("q3", "q4")], "------------ bbbb --"),
        ([new("q4")], "------------ bbbb --"),
        ([old("h1"), new("h2")], "------------ ---- bb"),
        ([old(*MONTHS[:6]), new("q3", "q4")], "------------ bbbb --"),
        ([old(*MONTHS[:4]), new("q2", "q3", "q4")], "------------ bbbb --"),
        ([old("q1", "q2"), new(*MONTHS[6:])], "bbbbbbbbbbbb ---- --"),
        ([old(), old("q1", "q2"), new("q3", "q4")], "aaaaaaaaaaaa bbbb --"),
        ([old(*MONTHS[:6]), new(*MONTHS[6:11]), old(*QUARTERS)], "bbbbbbbbbbb- aaaa --"),
        ([old(*MONTHS[:6]), new(*MONTHS[6:]), old("h1")], "bbbbbbbbbbbb ---- a-"),
    ],
)
def test_the_last_rules_replace_those_that_ended_before(entries, expected):
    bloc, warnings = next_year(policy(entries))

    assert (in_each_term(bloc), warnings) == (expected, [SPREAD])


@pytest.mark.parametrize(
    "entries",
    [
        [old()],
        [old(), new(*QUARTERS)],
        [old(*SCHOOL_MONTHS)],
        [old(*MONTHS[:11])],
        [old("q2", "q4")],
        [old("h1")],
        [old(), new("h1")],
        [old(*OTHER_MONTHS), new(*THIRD_MONTHS)],
        [old(*OTHER_MONTHS), new(*THIRD_MONTHS[:3]), new("t12")],
        [old("t1..t5", "t6..t12")],
        [old("t1..t9", "t10..t12")],
    ],
)
def test_rules_that_did_not_change_stay_as_they_were_written(entries):
    bloc, warnings = next_year(policy(entries))

    assert (m.read(m.Awards, bloc).periods, warnings) == (tuple(entries), [])


@pytest.mark.parametrize(
    ("entries", "when"),
    [
        ([old(*MONTHS[:6]), new("q3", "q4")], [m.InPeriods("b", count=0, among=[*MONTHS[:6], "q3", "q4"])]),
        ([old(*MONTHS[:11]), new("t12", when=[m.Measured("measure", 0, "late@t12")])], []),
        ([old(*MONTHS[9:]), new("q4", when=[m.InPeriods("b", count=0, among=["t12"])])], []),
        ([old("t1..t5"), new("t6..t12")], []),
        ([old(*MONTHS[:3], *MONTHS[6:]), new(*MONTHS[3:6])], []),
    ],
)
def test_rules_that_cannot_spread_are_kept_with_a_warning(entries, when):
    bloc, warnings = next_year(policy(entries, *when))

    assert (m.read(m.Awards, bloc).periods, warnings) == (tuple(entries), [KEPT])


def test_months_and_quarters_that_began_together_spread_together():
    entries = [old(*MONTHS[6:]), new("q3", "q4", when=[m.InPeriods("b", count=0)])]

    bloc, warnings = next_year(policy(entries))

    assert (in_each_term(bloc), warnings) == ("aaaaaaaaaaaa bbbb --", [SPREAD, SPREAD])


def test_a_review_of_the_whole_year_replaces_no_month():
    review = m.Period("review", "Review", valid=m.Dates(date(2026, 1, 1), date(2026, 12, 31)))
    table = m.to_dict(covenant("month"))
    table["periods"].append(m.to_dict(review))

    bloc, warnings = next_year(policy([old(*MONTHS), new("review")]), table)

    assert classes(bloc, "t1") == {"lan": "a"}
    assert SPREAD not in warnings


def test_months_that_are_listed_newest_first_end_with_december():
    table = m.to_dict(covenant("month"))
    table["periods"].reverse()

    assert in_each_term(next_year(policy([old(*MONTHS[:6]), new(*MONTHS[6:])]), table)[0]).startswith("bbbbbbbbbbbb")


def test_a_ready_quota_spreads_too():
    pytest.importorskip("covenant_rules_police")
    quota = m.Quota("points", use="police.advanced_units", of="units")
    last = [m.ClassRule("a", "A", ">= 95", quota=quota, otherwise="next"), m.ClassRule("b", "B", "< 95")]

    bloc, _ = next_year(policy([old(*MONTHS[:6]), m.PeriodRules(last, of=MONTHS[6:])]))

    assert classes(bloc, "t1") == {"lan": "b"}


def test_the_table_and_the_rules_may_change_together():
    criteria = [
        m.Criterion("conduct", "Conduct", 30, graded=1),
        m.Criterion("work", "Work", 70, graded=1, valid=m.Dates(last=date(2026, 6, 30))),
        m.Criterion("output", "Output", 70, graded=1, valid=m.Dates(date(2026, 7, 1))),
    ]
    table = cr.covenant_of("Staff", criteria, periods=m.periods_of(2026, "quarter"))
    entries = [
        old("q1", "q2", when=[m.Measured("percent", ">= 80", "work")]),
        old("q3", "q4", when=[m.Measured("percent", ">= 90", "output")]),
    ]
    parts = cr.next_year(cr.load(table, awards=policy(entries)), "2027")
    row = {"unit": "lan", "period": "q1", "conduct": 30, "output": 62}  # 92 points, but 62 of 70 is 88.6 %

    assert classes(cr.load(parts["covenant"], awards=parts["awards"], reports=[row]), "q1") == {"lan": "b"}


@pytest.mark.parametrize("as_workbook", [False, True])
def test_the_command_writes_the_last_rules_and_says_so(as_workbook, tmp_path, capsys):
    table = m.to_dict(covenant("month", edition="2026"))
    table["periods"].reverse()
    awards = policy([old("q1", "q2"), new("q3", "q4")])
    source = tmp_path / "2026"
    source.mkdir()
    for name, part in cr.definition(
        cr.load(table, registrations=[m.Registration("lan", "Lan")], awards=awards)
    ).items():
        (source / f"{name}.yaml").write_text(yaml.safe_dump(part), encoding="utf-8")
    if as_workbook:
        (tmp_path / "book").mkdir()
        assert run(["sheet", str(source), "--out", str(tmp_path / "book" / "covenant.xlsx")]) == 0
        source = tmp_path / "book"

    assert run(["next-year", str(source), "--out", str(tmp_path / "2027"), "--lang", "en"]) == 0

    assert "“Quarter 4” now also hold in: Quarter 1, Quarter 2" in " ".join(capsys.readouterr().err.split())
    assert in_each_term(cr.load(tmp_path / "2027", reports=rows(MONTHS, lan=[92] * 12))) == "------------ bbbb --"
