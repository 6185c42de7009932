"""The record of a month or quarter, and the chain that keeps later decisions true to it."""

import json
from datetime import date
from pathlib import Path

import pytest
from tests.support.quarters import ONE_PLACE, QUARTERS, awards, classes, covenant, ladder, rows, year

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run
from covenant_rules._records.record import Record, read, serialize_record

RULES = awards(m.PeriodRules(ladder(ONE_PLACE)), m.PeriodRules(ladder(), of=["h1"]), classes=ladder())


def office(*lan):
    return year(RULES, lan=lan, minh=[93] * 4)


def signed(bloc, *terms, last=None):
    for term in terms:
        last = cr.record(bloc, period=term, previous=last)
    return last


def refusals(bloc, term, last):
    with pytest.raises(cr.CovenantError) as caught:
        cr.record(bloc, period=term, previous=last)
    return caught.value.diagnostics


def forged(record, change):
    parts = json.loads(json.dumps(read(record, "record").parts))
    change(parts)
    return serialize_record(Record(parts))


def test_a_quarters_record_verifies_to_that_quarter():
    record = signed(office(96, 40), "q1..q1")
    document = json.loads(record)

    assert cr.conclude(cr.verify(record).standings).classes == {"lan": "top", "minh": "good"}
    assert document["format"] == "covenant-rules-record/3"
    assert document["parts"]["decision"]["value"] == {"stage": "final", "period": "q1"}
    assert document["parts"]["signed"]["value"] == {"covenant 2026-01-01": {"q1": {"lan": "96 top", "minh": "93 good"}}}


def test_somebody_on_leave_is_not_shown_with_zero_points(tmp_path, capsys):
    leave = {"unit": "lan", "not_applicable:@q2": "yes", "note": "Sick leave"}
    path = tmp_path / "q2.json"
    path.write_bytes(signed(year(RULES, lan=[96], minh=[93, 93], more=[leave]), "q2"))

    assert run(["verify", str(path), "--lang", "en"]) == 0
    assert "lan: rank —, — points" in capsys.readouterr().out


def test_a_chain_without_periods_keeps_its_format():
    document = json.loads(signed(office(96), None, None))

    assert document["format"] == "covenant-rules-record/2"
    assert "signed" not in document["parts"]


def test_the_error_names_each_changed_term_from_short_to_long_with_both_results():
    last = signed(office(96, 96, 96, 96), "h1", *QUARTERS)

    errors = refusals(office(96, 91, 96, 40), None, last)

    assert [error.values["name"].en for error in errors] == ["q2", "q4", "h1"]
    assert "Lan was signed with 96 (Top), and now has 91 (Good)" in errors[0].message("en")


def test_two_changed_quarters_are_signed_again_in_any_order_and_then_what_holds_them():
    last = signed(office(96, 96, 96, 96), *QUARTERS, "h1")
    corrected = office(80, 80, 96, 96)

    last = signed(corrected, "q3", "q2", last=last)
    assert [error.values["name"].en for error in refusals(corrected, "h1", last)] == ["q1"]
    last = signed(corrected, "q1", "h1", None, last=last)

    assert cr.conclude(cr.verify(last).standings).classes == classes(corrected)


def test_a_figure_that_was_awaited_when_signing_is_a_change():
    last = signed(office(), "q1")

    (error,) = refusals(office(60), None, last)

    assert "was signed with 93, and now has 93 (Top) (results that differ: 2)" in error.message("en")


def test_next_years_first_quarter_does_not_release_this_year():
    last = signed(office(96), "q1")
    next_year = cr.load(covenant(year=2027), reports=rows(lan=[50]), awards=RULES)

    last = signed(next_year, "q1", None, last=last)

    assert [error.code for error in refusals(office(60), None, last)] == ["E740"]


def test_a_signed_period_cannot_vanish_from_the_year():
    last = signed(year(by="month", lan=[96]), "t1")

    assert [error.code for error in refusals(office(96), None, last)] == ["E741"]


def test_verify_finds_signed_results_that_were_changed_or_dropped():
    first = signed(office(96, 96), "q1")
    second = signed(office(96, 96), "q2", last=first)

    def terms(parts):
        return parts["signed"]["covenant 2026-01-01"]

    assert cr.verify(second, previous=first)
    with pytest.raises(cr.CovenantError, match="E742"):
        cr.verify(forged(second, lambda parts: terms(parts)["q2"].update(lan="50 done")))
    with pytest.raises(cr.CovenantError, match="E743"):
        cr.verify(forged(second, lambda parts: terms(parts)["q1"].update(lan="50 done")), previous=first)
    with pytest.raises(cr.CovenantError, match="E743"):
        cr.verify(forged(second, lambda parts: terms(parts).pop("q1")), previous=first)
    with pytest.raises(cr.CovenantError, match="E701"):
        cr.verify(forged(second, lambda parts: terms(parts).update(q1=["lan"])))


def test_the_bloc_of_a_quarter_is_not_recorded_as_the_year():
    with pytest.raises(cr.CovenantError):
        cr.record(cr.score(office(96, 40, 40, 40), period="q1").bloc)


def test_a_quarters_record_is_no_earlier_year():
    dated = covenant(year=2026)
    dated = m.to_dict(dated) | {"year": {"from": "2026-01-01", "to": "2026-12-31"}}
    record = cr.record(cr.load(dated, reports=rows(lan=[96]), awards=RULES), period="q1")
    following = m.to_dict(covenant(year=2027)) | {"year": {"from": "2027-01-01", "to": "2027-12-31"}}
    links = m.Links(sources={"old": m.Source()}, earlier="old")

    with pytest.raises(cr.CovenantError, match="E868"):
        cr.load(
            following, registrations=[m.Registration("lan", "lan")], awards=RULES, links=links, sources={"old": record}
        )


MONTHS_OF_2026 = m.periods_of(2026)
UNDATED = [m.Period(period.id, period.title) for period in MONTHS_OF_2026]
# 0.26.0 wrote these. Each is the last record of a chain that has signed 40 points for January.
CHAINS = Path(__file__).parent / "history" / "chains"


def staff(periods, january, **terms):
    table = cr.covenant_of("Staff", [m.Criterion("work", "Work", 100, graded=1)], periods=periods, **terms)
    marks = [{"unit": "lan", "period": each.id, "work": january if each.id == "t1" else 85} for each in periods]
    return cr.load(table, reports=marks, awards=awards())


def changed_terms(bloc, last):
    try:
        cr.record(bloc, previous=last)
    except cr.CovenantError as error:
        return [problem.values["name"].en for problem in error.diagnostics]
    return []


def school_year(first):
    return [*m.periods_of(first)[8:], *m.periods_of(first + 1)[:5]]


def days_of_january(first, last):
    return [m.Period("t1", "January", valid=m.Dates(date(2026, 1, first), date(2026, 1, last)))]


(JANUARY_FROM_THE_FIFTH,) = days_of_january(5, 31)


def from_december(year):
    return [m.periods_of(year - 1)[-1], *m.periods_of(year)[:-1]]


@pytest.mark.parametrize(
    ("before", "after", "is_bound"),
    [
        ((UNDATED, "2026"), (UNDATED, "2026-2"), True),
        ((UNDATED, "QD-1204-2026"), (UNDATED, "QD-2210-2026"), True),
        ((UNDATED, "QD-2045-2026"), (UNDATED, "QD-2046-2026"), True),
        ((UNDATED, "2026"), (MONTHS_OF_2026, "2026"), True),
        ((UNDATED, "2026"), (MONTHS_OF_2026, "1"), True),
        ((UNDATED, "2026"), (from_december(2026), "2026"), True),
        ((UNDATED, "2025-2026"), (school_year(2025), "2025-2026"), True),
        ((MONTHS_OF_2026, "2026"), (UNDATED, "2026"), True),
        ((MONTHS_OF_2026, "1"), (MONTHS_OF_2026[::-1], "2"), True),
        ((MONTHS_OF_2026[:-1], "1"), (from_december(2026), "2"), True),
        ((MONTHS_OF_2026, "2026"), ([JANUARY_FROM_THE_FIFTH, *MONTHS_OF_2026[1:]], "2026-2"), True),
        ((days_of_january(1, 7), "2026"), (days_of_january(8, 14), "2026"), False),
        ((UNDATED, "2026"), (UNDATED, "2027"), False),
        ((UNDATED, "QD-2045-2026"), (UNDATED, "QD-2045-2027"), False),
        ((UNDATED, "2026"), (m.periods_of(2027), "2026"), False),
        ((UNDATED, "2026"), (from_december(2027), "2027"), False),
        ((UNDATED, "1"), (m.periods_of(2027), "1"), False),
        ((UNDATED, "25-26"), (UNDATED, "26-27"), False),
        ((UNDATED, "2025-2026"), (school_year(2026), "2026-2027"), False),
        ((m.periods_of(2026)[:5], "2026"), (school_year(2026), "2026"), False),
    ],
)
def test_a_signature_binds_every_edition_of_its_year_and_no_other_year(before, after, is_bound):
    last = signed(staff(before[0], 40, edition=before[1]), "t1")

    assert changed_terms(staff(after[0], 98, edition=after[1]), last) == (["t1"] if is_bound else [])


def test_a_year_with_dates_binds_its_periods_once_they_have_dates_too():
    days = m.Dates(date(2026, 1, 1), date(2026, 12, 31))
    last = signed(staff(UNDATED, 40, year=days), "t1")

    assert changed_terms(staff(MONTHS_OF_2026, 98, year=days), last) == ["t1"]


def test_a_period_is_signed_again_under_an_amended_edition():
    first = signed(staff(UNDATED, 40, edition="2026"), "t1")
    amended = staff(UNDATED, 98, edition="2026-2")

    second = signed(amended, "t1", last=first)

    assert cr.verify(second, previous=first).standings["lan"].total == 98
    assert changed_terms(amended, second) == []
    assert changed_terms(staff(UNDATED, 40, edition="2026"), second) == ["t1"]


@pytest.mark.parametrize("periods", [MONTHS_OF_2026[::-1], MONTHS_OF_2026], ids=["as it was", "put in order"])
def test_a_chain_whose_months_were_listed_newest_first_goes_on(periods):
    """It has signed `t1`, `t3..t1` and `t12..t7`, under the first day of December."""
    last = (CHAINS / "newest-first.json").read_bytes()
    corrected = staff(periods, 85)

    assert cr.verify(last).standings["lan"].total == 85
    assert changed_terms(staff(periods, 40), last) == []
    assert changed_terms(corrected, last) == ["t1", "q1"]
    for term in ("t1", "q1", None):
        before, last = last, signed(corrected, term, last=last)
        assert cr.verify(last, previous=before).standings["lan"].total == 85


def test_a_chain_whose_months_were_listed_by_their_ids_goes_on():
    """It has signed `t1`, and the second half-year as `t10..t9`."""
    last = (CHAINS / "by-text.json").read_bytes()
    by_text = sorted(MONTHS_OF_2026, key=lambda period: period.id)

    assert cr.verify(last).standings["lan"].total == 85
    assert changed_terms(staff(by_text, 40), last) == []
    assert changed_terms(staff(by_text, 85), last) == ["t1"]


@pytest.mark.parametrize("edition", ["2026-2", "2026-3"])
def test_of_two_signatures_of_one_period_the_later_editions_counts(edition):
    """January has 60 points under the edition 2026, and 40 under 2026-2."""
    last = (CHAINS / "two-editions.json").read_bytes()

    assert cr.verify(last).standings["lan"].total == 40
    assert [changed_terms(staff(UNDATED, points, edition=edition), last) for points in (40, 60)] == [[], ["t1"]]
