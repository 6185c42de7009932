"""`check` ends with what it read."""

import json
import re
from fractions import Fraction

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run


def covenant(target=100, better="higher", source="x", **terms):
    criterion = cr.Criterion(
        "1",
        "Task",
        10,
        rule="core.target_met",
        with_={"target": target, "better": better},
        from_={"actual": source},
        not_applicable="rescale_sheet",
    )
    measures = {"x": cr.Measure("Jobs", "number", low=0, high=10**6)}
    if source != "x":
        measures["y"] = cr.Measure("Seekers", "number", low=0, high=10**6)
    return m.to_dict(cr.covenant_of("Covenant", [criterion], measures=measures)) | terms


def listed(terms, rows, **options):
    text = cr.describe_reports(cr.score(cr.load(terms, reports=rows), **options), language="en")
    return [line.removeprefix("- ") for line in text.splitlines() if line.startswith("- ")]


def checked(folder, capsys, reports, *options):
    units = [{"unit": name.lower(), "title": name} for name in ("An", "Binh")]
    (folder / "covenant.yaml").write_text(json.dumps(covenant() | {"source": "Plan"}), encoding="utf-8")
    (folder / "registrations.yaml").write_text(json.dumps({"covenant": "covenant", "units": units}), encoding="utf-8")
    (folder / "reports.csv").write_text(reports, encoding="utf-8")
    code = run(["check", str(folder), "--lang", "en", *options])
    return code, *capsys.readouterr()


def test_it_follows_the_verdict_and_is_no_warning(tmp_path, capsys):
    lines = [
        "No errors.",
        "Units with figures: 1 of 2.",
        "Figures are missing for: Binh.",
        "Farthest from their targets:",
        "- An: Jobs: 915, target 100",
    ]

    assert checked(tmp_path, capsys, "unit,x\nan,915\n") == (0, "", "\n".join(lines) + "\n")


@pytest.mark.parametrize(("value", "options"), [("915", ["--format", "json"]), ("many", [])])
def test_json_and_errors_have_none(tmp_path, capsys, value, options):
    _, out, err = checked(tmp_path, capsys, f"unit,x\nan,{value}\n", *options)

    assert "Units with" not in out + err


@pytest.mark.parametrize(("more", "results"), [("binh,cross,70\n", ["70", "90"]), ("", ["90", "80", "95"])])
def test_an_earlier_stage_shows_while_it_is_the_latest_of_some_unit(tmp_path, capsys, more, results):
    _, _, err = checked(
        tmp_path, capsys, f"unit,stage,x\nan,cross,90\nan,self,95\nbinh,self,80\nan,half_year,40\n{more}"
    )

    assert re.findall(r"Jobs: (\d+)", err) == results


@settings(max_examples=20, deadline=None)
@given(st.lists(st.integers(0, 999), min_size=1, max_size=12))
def test_the_five_widest_ratios_come_first_and_then_two_zeros(results):
    def ratio(result):
        return Fraction(max(result, 100), min(result, 100))

    lines = listed(covenant(), [{"unit": f"u{number}", "x": result} for number, result in enumerate(results)])
    shown = [int(re.search(r"Jobs: (\d+)", line)[1]) for line in lines]

    widest = sorted((ratio(result) for result in results if result not in (0, 100)), reverse=True)[:5]
    assert [ratio(result) if result else 0 for result in shown] == widest + [0] * min(2, results.count(0))


def test_nothing_under_a_ceiling_is_no_news_but_a_broken_zero_is():
    rows = [{"unit": "a", "x": 0}, {"unit": "b", "x": 3}]

    assert listed(covenant(15, "lower"), rows) == ["b: Jobs: 3, ceiling 15"]
    assert listed(covenant(0, "lower"), rows) == ["b: Jobs: 3, ceiling 0"]


def test_what_is_not_scored_from_figures_is_left_out():
    share = {"ratio": {"of": "x", "to": "y", "if_zero": 100}, "low": 0, "high": 100}
    rows = [
        {"unit": "a", "x": 0, "y": 0},
        {"unit": "b", "x": 1, "y": 9, "not_applicable:1": "yes", "note": "merged"},
        {"unit": "c", "x": 1, "y": 3},
    ]

    assert listed(covenant(80, source=share), rows) == ["c: “Jobs” in per cent of “Seekers”: 33.33 %, target 80 %"]


def test_a_target_shows_once_in_its_farthest_period():
    terms = covenant(
        periods=[{"id": "t1", "title": "January", "weight": 1}, {"id": "t2", "title": "February", "weight": 1}]
    )
    rows = [{"unit": "a", "x@t1": 90, "x@t2": 9}]

    assert listed(terms, rows) == ["a: Jobs (February): 9, target 100"]
    assert listed(terms, rows, period="t1") == ["a: Jobs (January): 90, target 100"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_any_year_is_described_in_a_few_lines(seed):
    bloc = load_without_lints(year_of(seed))
    for stage in bloc.stages:
        standings = cr.score(bloc, stage=stage)
        first, *others = cr.describe_reports(standings, language="en").splitlines()
        on_leave = sum(result.card.is_on_leave for result in standings)

        assert first.endswith(f" of {len(bloc.registrations) - on_leave}.")
        assert len(others) <= 10


def test_a_share_shows_once_although_its_bonus_counts_it_too():
    criterion = cr.Criterion(
        "1", "Cleared", 10, use="police.clearance", with_={"target": 30, "each": 1}, limits=m.Limits(bonus=5)
    )
    row = {"unit": "a", "police.solved_cases": 9, "police.offences": 10}

    (line,) = listed(cr.covenant_of("Covenant", [criterion]), [row])

    assert line.endswith("90 %, target 30 %")
