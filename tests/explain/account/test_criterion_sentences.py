"""One sentence for each criterion. Expected figures are model-calculated, independently of the engine."""

import re
from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules.plugin import Amount, Number, Points, Quantity, Sector, minimum, steps, when

Count = Annotated[Number, Quantity("count", low=0, high=1_000_000)]
Goal = Annotated[Number, Quantity("count", low=1, high=1_000_000)]
YesNo = Annotated[Number, Quantity("yes_no", low=0, high=1)]
SHARE = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}
MEASURES = {
    "done": {"title": "Done", "unit": "count", "low": 0, "high": 1_000_000},
    "due": {"title": "Due", "unit": "count", "low": 0, "high": 1_000_000},
    "grave": {"title": "Grave", "unit": "yes_no"},
    "wait": {"title": "Wait", "unit": "min", "low": 0, "high": 100},
    "sent": {"title": "Sent", "unit": "date", "low": "2026-01-01", "high": "2026-12-31"},
}


def ledger(line, figures, registry=None):
    criterion = {"id": "1.1", "title": "Work", "points": 10, "lines": line if isinstance(line, list) else [line]}
    covenant = {
        "covenant": "k", "edition": "1", "title": "K", "when_missing": "pending", "measures": MEASURES,
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "contents": [{"id": "1", "title": "All", "points": 10, "criteria": [criterion]}],
    }  # fmt: skip
    units = {"covenant": "k", "units": [{"unit": "a", "title": "A"}]}
    bloc = cr.load(covenant, registrations=units, reports=[{"unit": "a", **figures}], registry=registry)
    return cr.score(bloc)["a"].ledger


def sentence(account, language="en"):
    """Return the results and the points of the criterion, and their working; advice has tests of its own."""
    lines = [line.strip() for line in account.text(language, "1.1").splitlines()]
    start = next(place for place, line in enumerate(lines) if line.startswith("1.1")) + 1
    return " ".join(line for line in lines[start:] if not re.search(r"^It would |^Sẽ ", line))


def target(actual, value, better="higher"):
    return {"award": "core.target_met", "with": {"target": value, "better": better}, "from": {"actual": actual}}


@pytest.mark.parametrize(
    ("line", "figures", "expected"),
    [
        (target(SHARE, 75), {"done": 796, "due": 867},
         "Done out of due: 796/867, or 91.81 %, above the target of 75 % by 16.81 percentage points; earns 10 points."),
        (target(SHARE, 100), {"done": 99_999, "due": 100_000},
         "Done out of due: 99,999/100,000, or 99.999 %, short of the target of 100 % by 0.001 %; earns 0 points."),
        (target(SHARE, 100), {"done": 0, "due": 0},
         "Done out of due: 0/0, counted as 100 %, against the target of 100 %; earns 10 points."),
        (target(SHARE, 75), {"done": 5},
         "Done: 5, due: not reported (the target of 75 %); the points are still open."),
        (target("done", 8, "lower"), {"done": 6},
         "Done: 6, below the target of 8 by 2 (25 %), which meets it; earns 10 points."),
        (target("sent", "2026-11-15", "lower"), {"sent": "2026-11-18"},
         "Sent: 2026-11-18, later than the target of 2026-11-15 by 3 days, which misses it; earns 0 points."),
        ({"award": "core.reduction", "with": {"target": 15}, "from": {"actual": "wait"}}, {"wait": 20},
         "Wait: 20 min, above the target of 15 min by 5 min (33.33 %), which misses it; earns 6.67 points. Working: 10 × (2 − 20 / 15) ≈ 6.67."),
        ({"award": "core.banded", "with": {"table": {">= 90": 10, "< 90": 4}}, "from": {"value": SHARE}}, {"done": 89_999, "due": 100_000},
         "Done out of due: 89,999/100,000, or 89.999 %; earns 4 points. Working: the result is less than 90 %: 4 points."),
        ({"award": "core.stepped", "with": {"over": 5, "first": 1, "step": 1, "each": 1}, "at_most": 10, "from": {"value": "done"}}, {"done": 5},
         "Done: 5; earns 0 points. Working: the result is 5 or less: 0 points."),
        ({"award": "core.per_case", "with": {"each": 3}, "at_most": 10, "from": {"count": "done"}}, {"done": 4},
         "Done: 4; earns 10 points (at most 10). Working: 4 × 3 = 12, at most 10 points."),
        ({"award": "core.scaled", "with": {"worst": 20, "best": 60}, "from": {"actual": "done"}}, {"done": 30},
         "Done: 30; earns 2.5 points. Working: 10 × (30 − 20) / (60 − 20) = 2.5."),
    ],
)  # fmt: skip
def test_result_target_difference_and_points(line, figures, expected):
    assert sentence(ledger(line, figures)) == expected


def tourism(wording=None):
    sector = Sector("tourism", vi="Du lịch", en="Tourism", api=1)

    @sector.rule(vi="Khách", en="Visitors", wording=wording)
    def visitors(guests: Count, /, *, goal: Goal, points: Points) -> Points:
        return points * minimum(guests / goal, 1)

    @sector.rule(vi="Khiếu nại", en="Complaints")
    def complaints(guests: Count, /, *, limit: Goal, points: Points) -> Points:
        return when(guests >= limit, 0, points)

    @sector.rule(vi="Đoàn", en="Groups")
    def groups(guests: Count, /, *, size: Goal) -> Amount:
        return minimum(guests / size, 10)

    @sector.rule(vi="Công suất", en="Occupancy")
    def occupancy(guests: Count, /, *, least: Goal, most: Goal, points: Points) -> Points:
        return when(guests < least, 0, when(guests > most, points / 2, points))

    @sector.rule(vi="Quá tải", en="Crowding")
    def crowding(guests: Count, grave: YesNo, /) -> Amount:
        return minimum(guests * when(grave > 0, 2, 1), 5)

    return cr.Registry.of(sector)


@pytest.mark.parametrize(
    ("rule", "settings", "wording", "expected"),
    [
        ("visitors", {"goal": 1000}, None, "Done: 1.200, vượt 200 (20%) so với chỉ tiêu 1.000; được 10 điểm."),
        ("visitors", {"goal": 1000}, {"vi": "đón {guests} khách", "en": "{guests} guests"},
         "Đón 1.200 khách, vượt 200 (20%) so với chỉ tiêu 1.000; được 10 điểm."),
        ("complaints", {"limit": 1200}, None, "Done: 1.200; được 0 điểm. Cách tính: kết quả từ 1.200 trở lên: 0 điểm."),
        ("groups", {"size": 400}, None, "Done: 1.200; được 3 điểm. Cách tính: 1.200 / 400 = 3."),
    ],
)  # fmt: skip
def test_a_plugin_gets_a_sentence_and_no_target_is_guessed(rule, settings, wording, expected):
    line = {"award": f"tourism.{rule}", "with": settings, "from": {"guests": "done"}}
    assert sentence(ledger(line, {"done": 1200}, tourism(wording)), "vi") == expected


@pytest.mark.parametrize(
    "wording", [{"vi": "{guest}", "en": ""}, {"vi": "{guests.real}", "en": ""}, {"vi": "khách"}, "khách"]
)
def test_a_wrong_wording_is_refused_when_the_rule_is_read(wording):
    line = {"award": "tourism.visitors", "with": {"goal": 1}, "from": {"guests": "done"}}
    with pytest.raises(cr.CovenantError) as refused:
        ledger(line, {"done": 1}, tourism(wording))
    assert "`wording`" in refused.value.text("en")


def test_both_ends_of_a_corridor_are_compared_with_the_result():
    line = {"award": "tourism.occupancy", "with": {"least": 50, "most": 80}, "from": {"guests": "done"}}
    assert "Working: the result is more than 80: 5 points." in sentence(ledger(line, {"done": 100}, tourism()))
    assert "Working: the result is 50 to 80: 10 points." in sentence(ledger(line, {"done": 60}, tourism()))


def test_the_formula_of_a_plugin_says_what_it_does_to_the_points():
    lines = [{"award": "core.full"}, {"penalty": "tourism.crowding", "from": {"guests": "done", "grave": "grave"}}]
    (page, *_) = cr.questions(ledger(lines, {"done": 1}, tourism()).bloc, "a")
    *_, grave, other = " ".join(row.how for row in page.rows).splitlines()
    assert "“Grave”" in grave
    assert "mỗi đơn vị tính trừ 2 điểm, trừ tối đa 5 điểm" in grave
    assert "mỗi đơn vị tính trừ 1 điểm, trừ tối đa 5 điểm" in other


def test_points_that_round_to_the_standard_say_that_they_miss_it():
    account = ledger({"award": "core.percentage", "from": {"value": SHARE}}, {"done": 9999, "due": 10_000})

    assert sentence(account).endswith(
        "earns 10 points; 9.999 before rounding, which is short of the standard. Working: 10 × 99.99 / 100 = 9.999."
    )


def test_a_working_has_the_decimals_that_make_it_come_out():
    """100 × 2/3 is 66.67 to two decimals, which would give 0.03 too much at 10 points for each per cent."""
    settings = {"target": 60, "per": 1, "each": 10, "better": "higher", "steps_of": "part"}
    bonus = {"bonus": "core.exceed_points", "with": settings, "from": {"actual": SHARE}}

    text = sentence(ledger([{"award": "core.full"}, bonus], {"done": 2, "due": 3}))

    assert text.endswith("Bonus: (66.667 − 60) × 10 = 66.67.")


def test_a_working_ends_on_the_step_of_its_line():
    line = {"award": "core.percentage", "from": {"value": SHARE}, "round_to": 0.25}

    text = sentence(ledger(line, {"done": 7, "due": 9}))

    assert text.endswith("10 × 77.78 / 100 ≈ 7.78; rounded to a multiple of 0.25 points, half up, which gives 7.75.")


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ({"mean": ["done", "due"]}, "Mean: 5 (done: 4, due: 6)"),
        ({"least": ["done", "due"]}, "Lowest: 4 (done: 4, due: 6)"),
        ({"sum": {"done": 2, "due": 1}}, "The sum 2 × “Done” + “Due”: 14 (done: 4, due: 6)"),
        ({"sum": {"done": 1, "due": 1}}, "Total: 10 (done: 4, due: 6)"),
    ],
)
def test_a_figure_without_a_title_says_how_it_is_made_and_lists_each_part_once(source, expected):
    lines = [
        {"award": "core.banded", "with": {"table": {">= 20": 10, "< 20": 4}}, "from": {"value": source}},
        {"bonus": "core.per_case", "with": {"each": 0.25}, "at_most": 2, "from": {"count": "done"}},
    ]

    assert sentence(ledger(lines, {"done": 4, "due": 6})).startswith(f"{expected}; earns 4 points, a bonus of 1.")


def own_rules():
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Bậc", en="Steps")
    def stepped(done: Count, /, *, points: Points) -> Points:
        return points * (1 if done <= 18 else max(1 - steps(done, 18, 2) / 10, 0))

    @sector.rule(vi="Phần vượt", en="Excess")
    def excess(done: Count, due: Count, /, *, points: Points) -> Points:
        return min(min(done, 6) + min(due, 4) / 2 + max(done - due, 0) * 2, points)

    return cr.Registry.of(sector)


@pytest.mark.parametrize(
    ("rule", "figures", "expected"),
    [
        ("stepped", {"done": 7}, "the result is 18 or less: 10 points."),
        ("stepped", {"done": 22}, "(22 − 18) / 2 = 2; 10 − 2 = 8."),
        ("stepped", {"done": 23}, "(23 − 18) / 2 = 2.5, or 2 full steps; 10 − 2 = 8."),
        ("excess", {"done": 1, "due": 2}, "“Done”: 1 point; “Due”: 2 × 0.5 = 1; 1 + 1 = 2."),
        ("excess", {"done": 3, "due": 9}, "“Done”: 3 points; “Due”: 9 × 0.5 = 4.5, at most 2 points; 3 + 2 = 5."),
    ],
)
def test_a_working_leaves_out_what_changes_nothing(rule, figures, expected):
    line = {"award": f"own.{rule}", "from": {name: name for name in figures}}

    assert sentence(ledger(line, figures, own_rules())).endswith(f": {expected}")


def test_steps_of_a_per_cent_of_the_standard_are_bare_arithmetic():
    line = {"award": "core.percent_deduction", "with": {"each": 15}, "from": {"count": "done"}}

    text = sentence(ledger(line, {"done": 4}))

    assert text.endswith("Working: 10 − 4 × 15 × 10 / 100 = 4.")


def test_a_must_beyond_the_standard_says_that_it_includes_the_bonus():
    lines = [
        target("done", 1),
        {"bonus": "core.per_case", "with": {"each": 0.5}, "at_most": 2, "from": {"count": "done"}},
    ]

    assert "It would earn 10.5 points (with the bonus) if the result rose to 1." in ledger(lines, {"done": 0}).text(
        "en"
    )


@pytest.mark.slow
def test_no_rule_form_shows_a_trace_or_a_fraction(pytestconfig):
    folders = sorted((pytestconfig.rootpath / "specs/rule-forms").glob("*/covenant.yaml"))
    assert len(folders) > 30
    for bloc in map(cr.load, folders):
        for result in cr.score(bloc, stage=bloc.stages[-1]):
            assert not re.search(r"\d \d+/\d|điều kiện sai|: sai|@|None", result.ledger.text("vi"))


def test_a_remark_beside_a_sum_names_its_line():
    penalty = {"penalty": "core.per_case", "with": {"each": 2}}
    unreported = {**penalty, "from": {"count": "due"}, "when_missing": "zero"}
    lines = [{"award": "core.full"}, unreported, {**penalty, "from": {"count": "done"}}]

    assert "a penalty of 6 (“due” alone: no evidence" in sentence(ledger(lines, {"done": 3}))


def test_neither_side_of_a_difference_is_advised():
    account = ledger(target({"sum": {"due": 1, "done": -1}}, 5), {"due": 8, "done": 6})

    assert "earns 0 points" in account.text("en")
    assert " must " not in account.text("en")
