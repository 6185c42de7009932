"""A unit that loses can follow why: vetoes, ties, periods, rounding and advice."""

from fractions import Fraction
from typing import Annotated

import pytest
from tests.support.one_criterion import covenant_of, scored
from tests.support.small_covenants import (
    COUNT,
    SHARE,
    banded,
    covenant,
    criterion,
    percentage,
)

import covenant_rules as cr
from covenant_rules.analysis.gains import gains
from covenant_rules.output.docx.year import Year
from covenant_rules.output.wording import awards
from covenant_rules.output.wording.advice import gains_section
from covenant_rules.output.wording.standings import notes
from covenant_rules.plugin import Number, Points, Quantity, Sector

MEASURES = {"rate": SHARE, "debts": {**COUNT, "title": "Debts"}}
VETOING = covenant([criterion(100, percentage("rate"), banded("debts", {">= 3": 1, "< 3": 0}, "veto"))], MEASURES)
CLASSES = [{"id": "good", "title": "Good", "points": ">= 50"}, {"id": "poor", "title": "Poor", "points": "< 50"}]
ONE_PLACE = {"at_most": 1, "order": "rank", "ties": "none", "unused": "lost"}
FLAG = {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": ONE_PLACE}
MERIT = {"id": "merit", "title": "Merit", "when": [{"not": {"award": "flag"}}], "quota": {"at_most": "none"}}
Count = Annotated[Number, Quantity("count", low=0, high=1000)]


def year_of(rates, debts=0, **policy):
    """Return the standings of the units a and b; the debts are those of a."""
    figures = {"a": {"rate": rates[0], "debts": debts}, "b": {"rate": rates[1], "debts": 0}}
    return scored(VETOING, figures, awards={"covenant": "own", "compare": "exact", "vetoed": "none", "classes": CLASSES, **policy})


def why(standings, name, language):
    conclusions = cr.conclude(standings)
    return "\n".join(awards.why_lines(conclusions, conclusions.verdict(name, "a"), language))


def advice(standings, language):
    card = standings["a"].card
    return [line.in_(language) for line in gains_section(gains(standings.bloc, card), card).lines]


@pytest.mark.parametrize(("language", "nobody", "tie"), [("vi", "Flag: không có", "ngang với b mà không đủ suất"), ("en", "Flag: nobody", "tied for too few places with b")])
def test_an_award_lost_by_a_tie_names_those_who_qualified(language, nobody, tie):
    lines = Year(year_of((90, 90), awards=[FLAG]), language).decisions("award")

    assert lines[0] == nobody
    assert tie in lines[1]
    assert len(lines) == 3


@pytest.mark.parametrize(
    ("language", "reason"),
    [
        ("vi", "Không xếp loại vì vi phạm điều kiện loại trừ. Thực tế: “Debts”: 4 (từ 3 trở lên: bị loại trừ)"),
        ("en", "No class, because of a veto. Actual: “Debts”: 4 (3 or more: vetoed)"),
    ],
)
def test_a_veto_is_named_by_its_figure_and_case(language, reason):
    standings = year_of((40, 90), debts=4)

    assert Year(standings, language).decisions("class")[-1] == f"a: {reason}"
    assert f"    - {reason}" in awards.lines(cr.conclude(standings), language)
    assert any("“Debts”: 4" in note.in_(language) for note in notes(standings))
    assert "“Debts”: 4" in why(standings, "poor", language)


@pytest.mark.parametrize(("language", "reason"), [
    ("vi", "Theo quy định, vi phạm điều kiện loại trừ thì xếp loại “Poor”, không xét theo điểm. Thực tế: Debts: 1 (bị loại trừ khi “Debts” là từ 1 trở lên)"),
    ("en", "By the rules, a veto gives the class “Poor” whatever the points. Actual: Debts: 1 (vetoed if “Debts” is 1 or more)"),
])
def test_a_veto_of_the_policy_is_named_where_the_points_give_the_same_class(language, reason):
    veto = {"id": "debt", "title": "In debt", "when": [{"measure": {"of": "debts", "is": ">= 1"}}]}

    assert Year(year_of((40, 90), debts=1, vetoes=[veto], vetoed="poor"), language).class_reasons("a") == [reason]


@pytest.mark.parametrize(("language", "barred"), [("vi", "✗ Không được xét, vì: đã xin rút"), ("en", "✗ Not considered, because: withdrew")])
def test_a_withdrawal_is_in_the_minutes_and_is_not_crossed_out(language, barred):
    facts = {"withdrawn": [{"unit": "a", "from": "flag", "because": "gives way"}]}
    standings = year_of((90, 80), awards=[FLAG], withdrawal="move_up", facts=facts)

    assert "(gives way)" in Year(standings, language).decisions("award")[1]
    assert barred in why(standings, "flag", language)


@pytest.mark.parametrize(("language", "missed"), [("vi", "Workers: 0/1, cần từ 60% trở lên: KHÔNG đạt"), ("en", "Workers: 0 of 1, needed 60 % or more: NOT met")])
def test_a_missed_share_is_in_the_minutes(language, missed):
    letter = {"id": "letter", "title": "Letter", "to": "people", "when": [], "quota": {"at_most": "none"}}
    share = {"id": "workers", "title": "Workers", "of": ["letter"], "non_leaders": ">= 60%", "missed": "report"}
    facts = {"people": [{"person": "p", "title": "P", "unit": "a", "leader": True}], "proposed": {"letter": ["p"]}}

    assert Year(year_of((90, 80), awards=[letter], shares=[share], facts=facts), language).decisions("award")[-1] == missed


@pytest.mark.parametrize(("language", "words"), [("vi", "Đã được “Flag” nên không xét thêm"), ("en", "Gets “Flag”, and so is not considered")])
def test_nobody_is_told_to_lose_a_better_award(language, words):
    text = why(year_of((90, 80), awards=[FLAG, MERIT]), "merit", language)

    assert words in text
    assert "cần:" not in text
    assert "needed:" not in text


@pytest.mark.parametrize(
    ("language", "working", "weight"),
    [("vi", "(8 × 2 + 5,5 × 3) / 5 = 6,5.", "H2: 5,5 (hệ số 3)"), ("en", "(8 × 2 + 5.5 × 3) / 5 = 6.5.", "H2: 5.5 (weight 3)")],
)
def test_the_mean_of_periods_is_worked_out(language, working, weight):
    periods = [{"id": "h1", "title": "H1", "weight": 2}, {"id": "h2", "title": "H2", "weight": 3}]
    sheet = covenant([criterion(10, percentage("rate"))], {"rate": SHARE}, periods=periods)
    result = scored(sheet, {"a": {"rate@h1": 80, "rate@h2": 55}})["a"]

    text = result.ledger.text(language)

    assert result.total == Fraction(13, 2)
    assert working in text
    assert text.count(weight) == 2  # the criterion and the total


@pytest.mark.parametrize(("language", "words"), [("vi", "kết quả không quá 90%: 0 điểm"), ("en", "the result is 90 % or less: 0 points")])
@pytest.mark.parametrize(("rate", "has_bonus"), [(80, False), (92, True)])
def test_a_band_without_bonus_does_not_read_as_a_cap(language, words, rate, has_bonus):
    bonus = banded("rate", {"> 95": 2, "90 <.. 95": 1, "<= 90": 0}, "bonus")
    standings = scored(covenant([criterion(10, percentage("rate"), bonus)], {"rate": SHARE}), {"a": {"rate": rate}})

    assert (words in standings["a"].ledger.text(language)) != has_bonus


@pytest.mark.parametrize(("language", "words"), [("vi", "(nhờ làm tròn điểm)"), ("en", "(once the points are rounded up)")])
@pytest.mark.parametrize(("at", "needed"), [("line", 95), ("criterion", 95), ("total", 100)])
def test_a_goal_that_works_by_rounding_says_so(language, words, at, needed):
    rounding = {"decimals": 0, "mode": "half_up", "at": at}
    sheet = covenant([criterion(10, percentage("rate"))], {"rate": SHARE}, rounding=rounding)

    text = scored(sheet, {"a": {"rate": 50}})["a"].ledger.text(language)

    assert f" {needed}" in text.splitlines()[-3]
    assert (words in text) == (needed < 100)


@pytest.mark.parametrize(("language", "working", "route"), [("vi", "“A” (2) + 0,5 × “B” (4) = 4.", "Một cách để"), ("en", "“A” (2) + 0.5 × “B” (4) = 4.", "One way to")])
def test_a_weighted_sum_is_shown_and_one_route_is_no_must(language, working, route):
    measures = {"x": {**COUNT, "title": "A"}, "y": {**COUNT, "title": "B"}, "z": {"title": "Z", "from": {"sum": {"x": 1, "y": 0.5}}}}
    sheet = covenant([criterion(10, banded("z", {">= 5": 10, "< 5": 0}))], measures)

    text = scored(sheet, {"a": {"x": 2, "y": 4}})["a"].ledger.text(language)

    assert working in text
    assert route in text


@pytest.mark.parametrize(("language", "heading"), [("vi", "được thêm đúng 1 điểm"), ("en", "gains exactly 1 point")])
def test_a_gain_that_the_total_does_not_show_gives_way_to_a_real_one(language, heading):
    sheet = covenant([criterion(10, percentage("rate"))], {"rate": {**SHARE, "decimals": 4}})

    (line,) = advice(scored(sheet, {"a": {"rate": 50}}), language)

    assert heading in line


def test_a_whole_that_is_only_cross_multiplied_is_not_lowered():
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Đã trả", en="Returned")
    def returned(back: Count, lent: Count, /, *, points: Points) -> Points:
        return Number(0) if 100 * back < 93 * lent else points

    line = {"award": "own.returned", "from": {"back": "back", "lent": "lent"}}
    sheet = covenant_of({"title": "Item", "lines": [line]}, measures={"back": COUNT, "lent": COUNT})
    standings = scored(sheet, {"a": {"back": 10, "lent": 20}}, registry=cr.Registry.of(sector))

    found = gains(standings.bloc, standings["a"].card)

    assert [(gain.measure, gain.after) for gain in found.gains] == [("back", 19)]


def test_what_is_lacking_does_not_read_as_a_verdict():
    text = why(year_of((90, 80), debts=3, awards=[FLAG]), "flag", "en")

    crossed = [line.strip() for line in text.splitlines() if "✗" in line]

    assert crossed
    assert all(line.startswith("✗ Required: ") for line in crossed)


def test_a_unit_without_the_better_award_is_told_so():
    assert "✓ Does not get “Flag”" in why(year_of((80, 90), awards=[FLAG, MERIT]), "merit", "en")
