"""A unit that loses can follow why: periods, rounding and advice."""

from fractions import Fraction

import pytest
from tests.support.one_criterion import scored
from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion, percentage


@pytest.mark.parametrize(
    ("language", "working", "weight"),
    [
        ("vi", "(8 × 2 + 5,5 × 3) / 5 = 6,5.", "H2: 5,5 (hệ số 3)"),
        ("en", "(8 × 2 + 5.5 × 3) / 5 = 6.5.", "H2: 5.5 (weight 3)"),
    ],
)
def test_the_mean_of_periods_is_worked_out(language, working, weight):
    periods = [{"id": "h1", "title": "H1", "weight": 2}, {"id": "h2", "title": "H2", "weight": 3}]
    sheet = covenant([criterion(10, percentage("rate"))], {"rate": SHARE}, periods=periods)
    result = scored(sheet, {"a": {"rate@h1": 80, "rate@h2": 55}})["a"]

    text = result.ledger.text(language)

    assert result.total == Fraction(13, 2)
    assert working in text
    assert text.count(weight) == 1


@pytest.mark.parametrize(
    ("language", "words"), [("vi", "kết quả không quá 90%: 0 điểm"), ("en", "the result is 90 % or less: 0 points")]
)
@pytest.mark.parametrize(("rate", "has_bonus"), [(80, False), (92, True)])
def test_a_band_without_bonus_does_not_read_as_a_cap(language, words, rate, has_bonus):
    bonus = banded("rate", {"> 95": 2, "90 <.. 95": 1, "<= 90": 0}, "bonus")
    standings = scored(covenant([criterion(10, percentage("rate"), bonus)], {"rate": SHARE}), {"a": {"rate": rate}})

    assert (words in standings["a"].ledger.text(language)) != has_bonus


@pytest.mark.parametrize(("at", "needed"), [("line", 95), ("criterion", 95), ("total", 100)])
def test_advice_asks_for_no_more_than_the_rounding_needs(at, needed):
    rounding = {"decimals": 0, "mode": "half_up", "at": at}
    sheet = covenant([criterion(10, percentage("rate"))], {"rate": SHARE}, rounding=rounding)

    text = scored(sheet, {"a": {"rate": 50}})["a"].ledger.text("en")

    assert f"It would earn 10 points if the result rose to {needed} %." in text


@pytest.mark.parametrize(
    ("language", "working", "route"),
    [
        ("vi", "“A” (2) + 0,5 × “B” (4) = 4.", "Sẽ được 10 điểm nếu A tăng lên 3."),
        ("en", "“A” (2) + 0.5 × “B” (4) = 4.", "It would earn 10 points if A rose to 3."),
    ],
)
def test_a_weighted_sum_is_shown_and_one_route_is_no_must(language, working, route):
    measures = {
        "x": {**COUNT, "title": "A"},
        "y": {**COUNT, "title": "B"},
        "z": {"title": "Z", "from": {"sum": {"x": 1, "y": 0.5}}},
    }
    sheet = covenant([criterion(10, banded("z", {">= 5": 10, "< 5": 0}))], measures)

    text = scored(sheet, {"a": {"x": 2, "y": 4}})["a"].ledger.text(language)

    assert working in text
    assert route in text
