"""A unit that loses can follow why: periods, rounding and advice."""

import re
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import never_few, seeded
from tests.support.one_criterion import scored
from tests.support.refusals import load_as_read
from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion, per_case, percentage

import covenant_rules as cr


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


LEVELS = {"poor": 0, "fair": 1.5, "good": 4}
# For each kind of line of 4 points: its rule, settings and parameter, its measure, and figures that it may get.
KINDS = {
    "fixed": ("core.full", {}, None, None, [None]),
    "rate": ("core.percentage", {}, "value", SHARE, [10, 45, 100, 0, None]),
    "target": ("core.target_met", {"target": 5, "better": "higher"}, "actual", COUNT, [6, 4]),
    "answer": ("core.yes_no", {"yes": 4, "no": 0}, "met", {"unit": "yes_no"}, ["yes", "no"]),
    "level": ("core.levels", {"levels": LEVELS}, "level", {"unit": "level", "names": list(LEVELS)}, LEVELS),
    "bands": ("core.banded", {"table": {"< 3": 4, "3 .. 9": 2.5, "> 9": 0}}, "value", COUNT, [0, 5, 12]),
}
TERM = st.tuples(
    st.sampled_from([(kind, figure) for kind, (*_, figures) in KINDS.items() for figure in figures]),
    st.sampled_from([{}, {}, {"at_most": 1}, {"round_to": 2}, {"title": "Own"}]),
)
HEADINGS = {
    "en": ("Working", "Bonus", "Penalty", "Fixed"),
    "vi": ("Cách tính", "Điểm thưởng", "Điểm trừ", "Điểm cố định"),
}


def printed_workings(result, language):
    (row,) = [row for row in result.ledger.to_dict(language=language)["rows"] if row["kind"] == "criterion"]
    sentences = " ".join(row["sentences"]).removesuffix(".").split(". ")
    return [sentence for sentence in sentences if sentence.startswith(HEADINGS[language])]


def sum_of(terms, effect, is_group):
    """Return a criterion that adds *terms*, with its measures and a unit's figures."""
    lines, measures, figures = [], {"spare": COUNT}, {"spare": 1}
    for name, ((kind, figure), keys) in zip("abcd", terms, strict=False):
        rule, settings, parameter, measure, _ = KINDS[kind]
        line = {effect: rule, "points": 4, "with": settings, **keys}
        if parameter:
            line["from"] = {parameter: name}
            measures[name] = measure | {"title": name}
            figures[name] = figure
        lines.append(line)
    if is_group:
        lines = [{"sum": lines}]
    if effect != "award":
        return criterion(20, {"award": "core.full"}, *lines), measures, figures
    return criterion(4 * len(terms), *lines, combine=None if is_group else "sum"), measures, figures


@pytest.mark.slow
@seeded(never_few(1500))
@given(
    terms=st.lists(TERM, min_size=2, max_size=4),
    effect=st.sampled_from(["award", "bonus", "penalty"]),
    is_group=st.booleans(),
    rounds_lines=st.booleans(),
    has_periods=st.booleans(),
)
def test_the_workings_of_a_sum_account_for_its_points(terms, effect, is_group, rounds_lines, has_periods):
    added, measures, figures = sum_of(terms, effect, is_group)
    sheet = covenant([added], measures, when_missing="zero")
    if rounds_lines:
        sheet["rounding"] = {"decimals": 0, "mode": "half_up", "at": "line", "and_total": False}
    if has_periods:  # equal periods are printed once
        sheet["periods"] = [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]
        figures = {f"{name}@{period}": figure for name, figure in figures.items() for period in ("h1", "h2")}
    result = scored(sheet, {"a": figures})["a"]
    amount = result.total if effect == "award" else abs(result.total - 20)

    for language in HEADINGS:
        workings = printed_workings(result, language)
        last_numbers = [re.findall(r"\d+(?:[.,]\d+)?", working)[-1] for working in workings]
        if workings:
            assert sum(Fraction(number.replace(",", ".")) for number in last_numbers) == amount, workings


FIXED = {"award": "core.full", "points": 2}
FILES = percentage("rate", points=8)
MET = {"award": "core.target_met", "points": 8, "with": {"target": 3, "better": "higher"}, "from": {"actual": "cases"}}


@pytest.mark.parametrize(
    ("combine", "lines", "workings"),
    [
        ("sum", [FIXED, FILES], ["Fixed part: 2 points", "Working: 8 × 10 / 100 = 0.8"]),
        ("sum", [FIXED, MET], []),
        ("mean", [{"award": "core.full"}, percentage("rate")], ["Fixed part: 10 points", "Working: 10 × 10 / 100 = 1"]),
        (
            "best_of",
            [percentage("rate"), MET | {"points": 10}],
            ["Working for “Rate”: 10 × 10 / 100 = 1", "Working for “Cases”: 10 points"],
        ),
        (
            "sum",
            [
                {"award": "core.full"},
                {"best_of": [per_case("bonus", "cases", 2, at_most=5), {"bonus": "core.full", "points": 6}]},
            ],
            ["Bonus: 4 × 2 = 8, at most 5 points", "Fixed bonus: 6 points"],
        ),
        (
            "sum",
            [FIXED | {"title": "Base"}, {"mean": [FILES, MET]}],
            [
                "Working for “Base”: 2 points",
                "Working for “Rate”: 8 × 10 / 100 = 0.8",
                "Working for “Cases”: 8 points",
                "Working for “Rate” and “Cases” together: 4.4 points",
            ],
        ),
        (
            "sum",
            [
                FIXED,
                FILES,
                {"bonus": "core.full", "points": 1, "only_if": "full"},
                per_case("bonus", "cases", 2, at_most=5),
            ],
            ["Fixed part: 2 points", "Working: 8 × 10 / 100 = 0.8", "Bonus: 4 × 2 = 8, at most 5 points"],
        ),
    ],
)
def test_a_term_is_stated_only_beside_a_term_with_a_working(combine, lines, workings):
    sheet = covenant([criterion(10, *lines, combine=combine)], {"rate": SHARE, "cases": COUNT})

    assert printed_workings(scored(sheet, {"a": {"rate": 10, "cases": 4}})["a"], "en") == workings


def two_rates(figure, *, capped):
    """Return the result of a unit with rates of 150 % and 40 %, whose limit is 100 %."""
    measures = {"a": COUNT, "b": COUNT, "plan": COUNT, "both": {"title": "Both", "from": figure}}
    for name, part in (("first", "a"), ("second", "b")):
        ratio = {"of": part, "to": "plan", "if_zero": 0}
        measures[name] = {"title": name.title(), "from": {"ratio": ratio, "low": 0, "high": 100, "capped": capped}}
    line = {"award": "core.target_met", "with": {"target": 80, "better": "higher"}, "from": {"actual": "both"}}
    reports = [{"unit": "a", "a": 15, "b": 4, "plan": 10}]
    # Without a cap, a unit's own rate is refused. A linked or merged one, or one in an older record, is still told.
    return cr.score(load_as_read(covenant([criterion(10, line)], measures), reports=reports))["a"]


@pytest.mark.parametrize(
    ("language", "working"), [("en", "“First”: 150 %, which counts as 100 %"), ("vi", "“First”: 150%, tính là 100%")]
)
def test_a_part_beyond_its_cap_says_what_it_counts_as(language, working):
    mean = {"mean": ["first", "second"]}

    assert working in two_rates(mean, capped=True).ledger.text(language)
    assert working not in two_rates(mean, capped=False).ledger.text(language)


@pytest.mark.parametrize(("capped", "first"), [(True, 100), (False, 150)])
def test_a_difference_of_rates_comes_out_as_printed(capped, first):
    result = two_rates({"sum": {"first": 1, "second": -1}}, capped=capped)

    assert f"“First” ({first}) − “Second” (40) = {first - 40}" in " ".join(result.ledger.text("en").split())
