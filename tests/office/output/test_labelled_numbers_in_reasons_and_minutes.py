"""In reasons, minutes and the report every number says what it is, and whose."""

import re
from fractions import Fraction

import pytest
from tests.office.output.reading import english_page, word_text
from tests.support.one_criterion import covenant_of, scored
from tests.support.small_covenants import COUNT, SHARE, banded, criterion, percentage, share

import covenant_rules as cr
from covenant_rules._explain.results.awards import why_lines
from covenant_rules._office.docx.minutes import write_minutes
from covenant_rules._office.docx.report import write_report
from covenant_rules._office.docx.year import Year

RATES = {"a": 95, "b": 85, "c": 40}
MEASURES = {"rate": {**SHARE, "title": "Rate on time"}}
ITEM = criterion(10, percentage("rate"), title="Files")
UNLIMITED = {"at_most": "none"}
ONE_PLACE = {"at_most": 1, "order": "points", "ties": "undecided", "unused": "lost"}
GOOD = {"id": "good", "title": "Good", "points": ">= 5"}
POOR = {"id": "poor", "title": "Poor", "points": "< 5"}
BALLOT = {
    "id": "vote",
    "title": "Vote",
    "members": 9,
    "passes": "> 50%",
    "manner": "secret",
    "written": False,
    "quorum": {"share": "none"},
}


def year_of(rates=RATES, **policy):
    figures = {unit: {"rate": rate} for unit, rate in rates.items()}
    return scored(
        covenant_of(ITEM, measures=MEASURES), figures, awards={"covenant": "khoi", "compare": "rounded", **policy}
    )


def flag(*conditions, quota=UNLIMITED, **more):
    return [{"id": "flag", "title": "Flag", "when": list(conditions), "quota": quota, **more}]


def why(standings, name, who, language="en"):
    conclusions = cr.conclude(standings)
    return "\n".join(why_lines(conclusions, conclusions.verdict(name, who), language))


def minutes(standings):
    return word_text(write_minutes(Year(standings, "en")))


def report(standings):
    return word_text(write_report(Year(standings, "en")))


def rank(unit, rates=RATES):
    return 1 + sum(rate > rates[unit] for rate in rates.values())


@pytest.mark.parametrize("unit", RATES)
def test_the_requirement_and_the_fact_are_labelled(unit):
    standings = year_of(awards=flag({"rank": 1}))
    sentence = f"Required: ranks first. Actual: rank {rank(unit)}."

    assert sentence in why(standings, "flag", unit)
    assert sentence in english_page(standings).text_content()
    assert f"Yêu cầu: xếp thứ nhất. Thực tế: hạng {rank(unit)}." in why(standings, "flag", unit, "vi")


def test_a_rank_that_moved_up_says_why():
    facts = {"withdrawn": [{"unit": "a", "from": "flag", "because": "gives way"}]}
    text = why(year_of(awards=flag({"rank": 1}), withdrawal="move_up", facts=facts), "flag", "c")

    assert f"rank {rank('c')}, which counts as {rank('c') - 1} for the award, leaving out those who withdrew" in text


@pytest.mark.parametrize("unit", ["b", "c"])
def test_each_total_of_a_quota_follows_its_owner(unit):
    text = why(year_of(awards=flag(quota=ONE_PLACE)), "flag", unit)

    totals = {who: Fraction(total) for who, total in re.findall(r"(\w) – total (\d(?:\.\d+)?)", text)}

    assert totals == {who: Fraction(RATES[who], 10) for who in ("a", unit)}


@pytest.mark.parametrize(
    "condition", [{"weakest": {"of": "contents", "is": ">= 90"}}, {"percent": {"of": "1", "is": ">= 90"}}]
)
def test_a_per_cent_names_its_content_and_its_base(condition):
    text = why(year_of(awards=flag(condition)), "flag", "b")

    assert re.search(rf"“1\. Nhiệm vụ”\)? at {RATES['b']} % of the standard points", text)


@pytest.mark.parametrize(
    ("denominator", "base", "whole"), [("members", "all members", 9), ("present", "those present", 8)]
)
def test_votes_name_their_base(denominator, base, whole):
    facts = {"ballots": {"vote": {"present": 8, "votes": {"a": 6}}}}
    standings = year_of(awards=flag({"passed": "vote"}), ballots=[{**BALLOT, "denominator": denominator}], facts=facts)

    assert f"6 of {whole} votes, out of {base}" in why(standings, "flag", "a")
    assert f"shares are out of {base} ({whole}); a: 6 of {whole} votes" in minutes(standings)


@pytest.mark.parametrize("present", [5, 6])
def test_enough_votes_without_a_quorum_say_so(present):
    ballot = {**BALLOT, "denominator": "present", "quorum": {"share": ">= 2/3", "counts": "present"}}
    facts = {"ballots": {"vote": {"present": present, "votes": {"a": present}}}}

    text = why(year_of(awards=flag({"passed": "vote"}), ballots=[ballot], facts=facts), "flag", "a")

    assert ("no quorum" in text) == (Fraction(present, 9) < Fraction(2, 3))


def test_the_lowest_class_is_no_prize_without_a_quota():
    text = why(year_of(classes=[GOOD, POOR]), "poor", "c")

    assert f"Actual: total {RATES['c'] // 10}." in text
    assert "quota" not in text


def test_a_class_that_waits_for_a_vote_is_not_called_missed():
    standings = year_of({"a": 90, "b": 90}, classes=[{**GOOD, "quota": ONE_PLACE, "otherwise": "next"}, POOR])

    text = why(standings, "poor", "a")

    assert cr.conclude(standings).classes["a"] is None
    assert "if it misses that" in text
    assert "evidence" not in text


def test_the_minutes_say_why_a_person_is_proposed():
    facts = {"people": [{"person": "p", "title": "P", "unit": "b", "leader": False}], "proposed": {"flag": ["p"]}}

    text = minutes(year_of(awards=flag({"unit": {"rank": "<= 2"}}, to="people"), facts=facts))

    assert re.search(rf"P \(of b\) is proposed for “Flag”\. Grounds: .*rank {rank('b')} \(of the unit\)", text)


@pytest.mark.parametrize("paper", [minutes, report])
@pytest.mark.parametrize("is_made_up", [True, False])
def test_made_up_facts_mark_the_papers(paper, is_made_up):
    text = paper(year_of(awards=flag({"rank": 1}), facts={"illustrative": is_made_up}))

    assert ("With illustrative figures" in text) == is_made_up


def test_the_minutes_explain_the_columns_between_the_contents_and_the_total():
    rounding = {"decimals": 0, "mode": "half_up", "at": "total"}
    bonus = banded("rate", {">= 100": 3, "< 100": 0}, "bonus")
    sheet = covenant_of(
        criterion(10, percentage("rate"), bonus, title="Files"),
        measures=MEASURES,
        rounding=rounding,
        limits={"ceiling": 11},
    )

    text = minutes(scored(sheet, {unit: {"rate": rate} for unit, rate in {"a": 100, "b": 44}.items()}))

    assert "The total is the sum of the columns from “Content 1” to “Rounding”" in text
    assert "“Above the ceiling, which is 11”: the points that this rule" in text
    assert "“Rounding”: what rounding puts between" in text


def exempt_year(how):
    """Return a year in which c is exempt from the second of two criteria."""
    second = criterion(10, percentage("other"), title="Visits", not_applicable=how)
    sheet = covenant_of(ITEM, second, measures=MEASURES | {"other": SHARE})
    figures = {
        "a": {"rate": 95, "other": 95},
        "b": {"rate": 60, "other": 60},
        "c": {"rate": 80, "not_applicable:1.2": "yes", "note": "has no clinic"},
    }
    return scored(sheet, figures)


def test_the_minutes_show_scaling_inside_a_content():
    own_points = 10 * Fraction(80, 100)

    assert f"c: content 1 includes {own_points * 20 / 10 - own_points} points from scaling" in minutes(
        exempt_year("rescale")
    )


@pytest.mark.usefixtures("as_a_large_bloc")
def test_counts_of_units_agree_with_the_points_beside_them():
    text = report(exempt_year("drop"))

    summary = next(line for line in text.splitlines() if "or more" in line)
    points = [Fraction(amount) for amount in re.findall(r"scored (\d+)(?![\d.]* \(standard)", summary)]
    counts = re.findall(r"(\d)/(\d) units have (\d+) points or more", summary)

    assert counts
    for count, whole, mark in counts:
        assert (int(count), int(whole)) == (sum(amount >= int(mark) for amount in points), len(points))
    assert "c scored 8 (standard after exemption: 10)" in summary
    assert "It does not apply to: c." in text


@pytest.mark.usefixtures("as_a_large_bloc")
def test_points_just_under_a_mark_are_not_printed_as_the_mark():
    sheet = covenant_of(ITEM, measures={"rate": {**SHARE, "decimals": 2}})

    text = report(scored(sheet, {"a": {"rate": 95}, "b": {"rate": 89.99}}))

    printed = Fraction(re.search(r"b scored (\d+(?:\.\d+)?)", text)[1])
    assert "1/2 units have 9 points or more" in text
    assert printed == Fraction("89.99") / 10


def test_a_result_in_the_report_has_its_name_and_its_points():
    text = report(year_of())

    for unit, rate in RATES.items():
        assert re.search(rf"(?s)Rate on time\nPoints.*\n{unit}\n{rate} ?%\n{rate / 10:g}\n", text)


def test_a_fraction_in_the_report_names_its_whole():
    measures = {"done": {**COUNT, "title": "Files done"}, "due": {**COUNT, "title": "Files due"}}
    sheet = covenant_of(criterion(10, percentage(share("done", "due")), title="Files"), measures=measures)

    text = report(scored(sheet, {"a": {"done": 3, "due": 4}, "b": {"done": 1, "due": 6}}))

    assert re.search(rf"together, files done came to {3 + 1}/{4 + 6}, or 40.% of files due", text)
    assert re.search(r"Files done\nFiles due\n.*\nPoints\na\n3\n4\n75 ?%", text)
