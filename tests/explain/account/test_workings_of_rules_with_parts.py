"""The working of a rule with parts has a step for each part that counts. Expected figures are model-calculated."""

import pickle

import pytest
from tests.properties.rule_covenants import covenant_of
from tests.properties.rule_source import HEADER, function_of
from tests.support.listed_rules import bloc_of, sittings

import covenant_rules as cr
from covenant_rules.plugin import Sector

FIGURES = {"unit": "a", "share": 92, "done": 2, "due": 3, "change": 0, "hard": "no", "level": "fair"}
DEDUCTIONS = "max(points - done - min(0.125 * due, 2) - (3 if hard else 0), 0)"
ADDITIONS = "(4 if share >= 90 else 0) + min(done, 3) + (3 if hard else 0)"
HALVED = "((4 if share >= 90 else 1) + min(2 * done, 6)) * (0.5 if hard else 1)"


def working(result, figures):
    function = function_of(HEADER.replace("RESULT", "Points") + f"    return {result}\n", has_file=True)
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    covenant = covenant_of(sector.rule(vi="Quy tắc", en="Rule")(function))
    bloc = cr.load(covenant, reports=[FIGURES | figures], registry=cr.Registry.of(sector))
    return cr.score(bloc)["a"].ledger.text("en").split("Working: ")[1].splitlines()[0]


@pytest.mark.parametrize(
    ("result", "figures", "expected"),
    [
        (
            DEDUCTIONS,
            {},
            "“Done”: take off 2 points; “Due”: take off 3 × 0.125 = 0.375; 10 − 2 − 0.375 ≈ 7.62.",
        ),  # half even
        (DEDUCTIONS, {"done": 0, "due": 0}, "nothing is added or taken off: 10 points."),
        (
            DEDUCTIONS,
            {"done": 9, "due": 0, "hard": "yes"},
            "“Done”: take off 9 points; “Hard” is yes: take off 3 points; 10 − 9 − 3 = −2, never below 0 points.",
        ),
        (ADDITIONS, {}, "“Share” is 90 % or more: 4 points; “Done”: 2 points; 4 + 2 = 6."),
        (ADDITIONS, {"share": 10}, "“Done”: 2 points."),
        (
            ADDITIONS,
            {"share": 10, "done": 0},
            "“Share” is less than 90 %: 0 points; “Done”: 0 points; “Hard” is no: 0 points; no part gives points: 0 points.",
        ),
        ("0 if done == 0 else min(2 + 0.5 * max(done - 1, 0), 5)", {"done": 1}, "the result is exactly 1: 2 points."),
        (HALVED, {}, "“Share” is 90 % or more: 4 points; “Done”: 2 × 2 = 4; 4 + 4 = 8."),
        (HALVED, {"hard": "yes", "done": 0}, "“Share” is 90 % or more: 4 points; “Hard” is yes: 0.5 × 4 = 2."),
    ],
)
def test_the_working_follows_the_parts(result, figures, expected):
    assert working(result, figures) == expected


def test_a_missed_case_with_two_ways_names_both():
    text = working("10 if hard and done > 5 else 5 if hard or done > 5 else 0", {})

    assert "“Hard” is no" in text
    assert "“Done” is 5 or less" in text


def test_conditions_are_counted_once():
    text = working("10 if (n := sum([share < 95, done < 1, due < 5])) == 0 else 6 - 2 * n", {})

    assert text.count("“Share” is less than 95 %") == 1
    assert text.endswith("6 − 2 × 2 = 2.")


def test_wording_a_rule_leaves_its_pickle_as_it_was():
    bloc = bloc_of(sittings, held=2, present=75, online=True, late=3)
    standings = cr.score(bloc)
    before = pickle.dumps(bloc)

    assert "5 + 2 − 3 = 4." in standings["a"].ledger.text("en")
    assert pickle.dumps(bloc) == before


def test_a_replayed_record_has_a_working_without_the_source():
    record = cr.record(bloc_of(sittings, held=2, present=75, online=True, late=3))

    account = cr.verify(record).standings["a"].ledger.text("en")

    assert "= 4." in account
    assert "5 + 2 − 3" not in account
