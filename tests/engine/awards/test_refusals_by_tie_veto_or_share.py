"""A unit without an award or a class is told why: ties, vetoes, withdrawals and shares."""

import pytest
from tests.support.one_criterion import scored
from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion, percentage

import covenant_rules as cr
from covenant_rules._explain.results import awards
from covenant_rules._explain.results.standings import standings_notes
from covenant_rules._office.docx.year import Year

MEASURES = {"rate": SHARE, "debts": {**COUNT, "title": "Debts"}}
VETOING = covenant([criterion(100, percentage("rate"), banded("debts", {">= 3": 1, "< 3": 0}, "veto"))], MEASURES)
CLASSES = [{"id": "good", "title": "Good", "points": ">= 50"}, {"id": "poor", "title": "Poor", "points": "< 50"}]
ONE_PLACE = {"at_most": 1, "order": "rank", "ties": "none", "unused": "lost"}
FLAG = {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": ONE_PLACE}
MERIT = {"id": "merit", "title": "Merit", "when": [{"not": {"award": "flag"}}], "quota": {"at_most": "none"}}


def year_of(rates, debts=0, **policy):
    """Return the standings of the units a and b; the debts are those of a."""
    figures = {"a": {"rate": rates[0], "debts": debts}, "b": {"rate": rates[1], "debts": 0}}
    return scored(
        VETOING, figures, awards={"covenant": "own", "compare": "exact", "vetoed": "none", "classes": CLASSES, **policy}
    )


def why(standings, name, language):
    conclusions = cr.conclude(standings)
    return "\n".join(awards.why_lines(conclusions, conclusions.verdict(name, "a"), language))


@pytest.mark.parametrize(
    ("language", "nobody", "tie"),
    [
        ("vi", "Flag: không có", "ngang nhau mà không đủ suất"),
        ("en", "Flag: nobody", "too few places for those who are tied"),
    ],
)
def test_an_award_lost_by_a_tie_names_those_who_qualified(language, nobody, tie):
    lines = Year(year_of((90, 90), awards=[FLAG]), language).decisions("award")

    assert lines[0] == nobody
    assert lines[1].startswith("a; b ")
    assert tie in lines[1]
    assert len(lines) == 2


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
    assert f"    - {reason}" in awards.conclusion_lines(cr.conclude(standings), language)
    assert any("“Debts”: 4" in note.in_(language) for note in standings_notes(standings))
    assert "“Debts”: 4" in why(standings, "poor", language)


@pytest.mark.parametrize(
    ("language", "reason"),
    [
        (
            "vi",
            "Theo quy định, vi phạm điều kiện loại trừ thì xếp loại “Poor”, không xét theo điểm. Thực tế: Debts: 1 (bị loại trừ nếu có số liệu “Debts” từ 1 trở lên)",
        ),
        (
            "en",
            "By the rules, a veto gives the class “Poor” whatever the points. Actual: Debts: 1 (a veto strikes whoever has a result of 1 or more for “Debts”)",
        ),
    ],
)
def test_a_veto_of_the_policy_is_named_where_the_points_give_the_same_class(language, reason):
    veto = {"id": "debt", "title": "In debt", "when": [{"measure": {"of": "debts", "is": ">= 1"}}]}

    assert Year(year_of((40, 90), debts=1, vetoes=[veto], vetoed="poor"), language).own_reasons("a") == [reason]


@pytest.mark.parametrize(
    ("language", "barred"), [("vi", "✗ Không được xét, vì: đã xin rút"), ("en", "✗ Not considered, because: withdrew")]
)
def test_a_withdrawal_is_in_the_minutes_and_is_not_crossed_out(language, barred):
    facts = {"withdrawn": [{"unit": "a", "from": "flag", "because": "gives way"}]}
    standings = year_of((90, 80), awards=[FLAG], withdrawal="move_up", facts=facts)

    assert "(gives way)" in Year(standings, language).decisions("award")[1]
    assert barred in why(standings, "flag", language)


@pytest.mark.parametrize(
    ("language", "missed"),
    [("vi", "Workers: 0/1, cần từ 60% trở lên: KHÔNG đạt"), ("en", "Workers: 0 of 1, needed 60 % or more: NOT met")],
)
def test_a_missed_share_is_in_the_minutes(language, missed):
    letter = {"id": "letter", "title": "Letter", "to": "people", "when": [], "quota": {"at_most": "none"}}
    share = {"id": "workers", "title": "Workers", "of": ["letter"], "non_leaders": ">= 60%", "missed": "report"}
    facts = {"people": [{"person": "p", "title": "P", "unit": "a", "leader": True}], "proposed": {"letter": ["p"]}}

    assert (
        Year(year_of((90, 80), awards=[letter], shares=[share], facts=facts), language).decisions("award")[-1] == missed
    )


@pytest.mark.parametrize(
    ("language", "words"),
    [("vi", "Đã được “Flag” nên không xét thêm"), ("en", "Gets “Flag”, and so is not considered")],
)
def test_nobody_is_told_to_lose_a_better_award(language, words):
    text = why(year_of((90, 80), awards=[FLAG, MERIT]), "merit", language)

    assert words in text
    assert "cần:" not in text
    assert "needed:" not in text


def test_what_is_lacking_does_not_read_as_a_verdict():
    text = why(year_of((90, 80), debts=3, awards=[FLAG]), "flag", "en")

    crossed = [line.strip() for line in text.splitlines() if "✗" in line]

    assert crossed
    assert all(line.startswith("✗ Required: ") for line in crossed)


def test_a_unit_without_the_better_award_is_told_so():
    assert "✓ Does not get “Flag”" in why(year_of((80, 90), awards=[FLAG, MERIT]), "merit", "en")
