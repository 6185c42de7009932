"""A target means one thing, however and wherever it is written."""

import json
from fractions import Fraction
from pathlib import Path

import polars as pl
import pytest
from tests.support.one_criterion import covenant_of, errors, points, scored

import covenant_rules as cr
from covenant_rules._engine.rules.ready import indicator_of
from covenant_rules._office.cli import run

RULE = {"below": "proportion", "each": 1, "counted": "relative"}
COUNT = {"unit": "count", "low": 0, "high": 10**6}
SHARE = {"ratio": {"of": "part", "to": "whole", "if_zero": 100}, "low": 0, "high": 100}
MEASURES = {
    "part": {"title": "Hồ sơ đã giải quyết", **COUNT},
    "whole": {"title": "Hồ sơ", **COUNT},
    "share": {"title": "Tỷ lệ giải quyết", "from": SHARE},
    "rate": {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100, "decimals": 2},
    "dong": {"title": "Thu hồi", "unit": "money", "low": 0, "high": 10**13},
    "millions": {"title": "Thu (triệu đồng)", "unit": "money", "low": 0, "high": 10**13},
}
ROUTES = ("criterion", "filling", "targets")


def year(route, figure, target, better="higher", rule=RULE, **slot):
    """Return a covenant and registrations in which the unit `a` has one target of 100 points."""
    title = MEASURES.get(str(figure), {}).get("title", "Chỉ tiêu")
    indicator = {"title": title, "indicator": {"figure": figure, "better": better}}
    unit = {"unit": "a", "title": "A"}
    criterion = {"title": "Riêng", "registered": {"unfilled": "pending", "with": rule, **slot}}
    if route == "criterion":
        criterion = {**indicator, "with": {**rule, "target": target}}
    elif route == "filling":
        unit["slots"] = {"1.1": {**indicator, "with": {"target": target}}}
    else:
        unit["slots"] = {"1.1": {**indicator, "with": {"target": "registered"}}}
        unit["targets"] = {"1.1": {"target": target}}
    covenant = covenant_of({**criterion, "points": 100}, measures=MEASURES)
    return covenant, {"covenant": "khoi", "units": [unit]}


def total(written, **figures):
    covenant, signed = written
    return scored(covenant, {"a": figures}, registrations=signed)["a"].total


TYPED = [
    ("whole", "1.200", 1224),
    ("whole", "1 200 hồ sơ", 1224),
    ("dong", "4,5 tỷ", 4_590_000_000),
    ("dong", "1 tỷ 500 triệu đồng", 1_530_000_000),
    ("millions", "4,5 tỷ", 4590),
    ("rate", "62,5 %", 63.75),
]


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize(("figure", "target", "result"), TYPED)
def test_a_target_is_read_as_a_figure_is(route, figure, target, result):
    assert total(year(route, figure, target), **{figure: result}) == 102


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize(
    ("figure", "target", "code"),
    [
        ("rate", "4 tỷ", "E162"),
        ("dong", "4 ngày", "E162"),
        ("whole", "75%", "E922"),
        ("whole", "2.000", "E160"),
        ({"sum": {"dong": 1, "millions": 10**6}}, "4 tỷ", "E162"),
    ],
)
def test_what_cannot_fit_is_refused_at_the_target(route, figure, target, code):
    covenant, signed = year(route, figure, target)
    ((found, path),) = errors(covenant, registrations=signed)
    assert (found, path.rpartition(".")[2]) == (code, "target")


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize(
    ("rule", "figure", "target", "result", "expected"),
    [
        ({"per": "1%"}, "dong", "4 tỷ", "4,08 tỷ", 102),
        ({"per": "0,5 %"}, "whole", 200, 204, 104),
        ({"per": "1%"}, "rate", 80, 84, 104),
        ({"per": "1%", "counted": "relative"}, "rate", 80, 84, 105),
        ({"per": "10 triệu"}, "millions", 4000, 4080, 108),
        ({"per": "1.125"}, "whole", 200, 209, 108),
    ],
)
def test_a_step_counts_in_its_own_unit(route, rule, figure, target, result, expected):
    written = year(route, figure, target, rule={"each": 1, **rule})
    assert total(written, **{figure: result}) == expected


def test_a_rule_of_differences_refuses_a_per_cent_of_an_amount():
    settings = {"target": 9, "per": "1%", "each": 1, "better": "higher", "steps_of": "part"}
    line = {"title": "Thu", "with": settings, "from": {"actual": "dong"}}
    wrong = covenant_of({**line, "rule": "core.exceed_points"}, measures=MEASURES)
    assert [code for code, _ in errors(wrong)] == ["E278"]
    assert not errors(covenant_of({**line, "rule": "core.exceed_relative"}, measures=MEASURES))


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize("zero", [0, "0%", "0,0"])
def test_a_ceiling_of_zero_is_met_without_a_bonus(route, zero):
    written = year(route, "rate", zero, "lower")
    assert [total(written, rate=0), total(written, rate=1)] == [100, 0]


def test_a_plan_of_zero_is_not_passed_by_any_per_cent():
    written = year("criterion", "part", {"from": "whole"})
    written[0]["measures"] = {name: MEASURES[name] for name in ("part", "whole")}  # no share of at most 100 %
    assert [total(written, part=51, whole=plan) for plan in (50, 0)] == [102, 100]


WORK = {"idle": (0, 0), "weak": (10, 100), "best": (50, 100)}
FIGURES = [
    (SHARE, lambda part, whole: {"part": part, "whole": whole}),
    ("share", lambda part, whole: {"part": part, "whole": whole}),
    ("police.offences_fall", lambda part, whole: {"police.offences": whole - part, "police.offences_before": whole}),
]


@pytest.mark.parametrize(("figure", "report"), FIGURES)
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"target": 40, "each": 1}, [10, 0, 20]),
        ({"against": "best"}, [10, 2, 10]),
        ({"target": 40, "against": "leader"}, [5, Fraction(5, 4), 10]),
    ],
)
def test_a_unit_without_work_meets_its_target_and_no_more(figure, report, settings, expected):
    indicator = {"figure": figure, "better": "higher"}
    criterion = {"title": "Tỷ lệ", "indicator": indicator, "with": settings}
    covenant = covenant_of(criterion, {"title": "Như trên", "like": "1.1"}, measures=MEASURES)
    standings = scored(covenant, {unit: report(*work) for unit, work in WORK.items()})
    assert points(standings) == points(standings, "1.2") == dict(zip(WORK, expected, strict=True))


@pytest.mark.slow
def test_no_rate_of_a_sector_earns_a_bonus_from_nothing():
    slot = {"title": "Riêng", "registered": {"unfilled": "pending", "with": RULE}}
    earned = {}
    for ready in filter(indicator_of, cr.Registry.discover().ready_criteria):
        filling = {"use": ready.id, "with": {"target": "5%"}}
        units = [{"unit": "a", "title": "A", "slots": {"1.1": filling}}]
        signed = {"covenant": "khoi", "units": units}
        try:
            measures = cr.load(covenant_of(slot), registrations=signed).covenant.measures
        except cr.CovenantError:
            continue  # It is no rate.
        if all(one.quantity.unit != "percent" and not one.quantity.low for one in measures.values()):
            earned[ready.id] = total((covenant_of(slot), signed), **dict.fromkeys(measures, 0))
    assert "police.fewer_offences" in earned
    assert set(earned.values()) == {0, 10}


@pytest.mark.parametrize(("volunteers", "expected"), [(69, 0), (72, 12)])
def test_only_the_registered_target_decides_a_slot(volunteers, expected):
    slot = {"title": "Riêng", "registered": {"unfilled": "pending", "with": {"each": 1}}}
    filling = {"use": "military.enlistment", "with": {"target": 70}}
    signed = {"covenant": "khoi", "units": [{"unit": "a", "title": "A", "slots": {"1.1": filling}}]}
    figures = {"military.quota": 100, "military.enlisted": 100, "military.volunteers": volunteers}
    assert total((covenant_of(slot), signed), **figures) == expected


@pytest.mark.parametrize("route", ROUTES[1:])
@pytest.mark.parametrize(("better", "expected"), [("higher", 95), ("lower", 100)])
def test_a_floor_does_not_hold_for_a_ceiling(route, better, expected):
    covenant, signed = year(route, "rate", 2, better, floors={"target": 70})
    low = {"count": "registration.below_floor"}
    line = {"penalty": "core.per_case", "with": {"each": 5}, "from": low}
    criterion = {"id": "1.2", "title": "Đăng ký thấp", "points": 0, "lines": [line]}
    covenant["contents"][0]["criteria"].append(criterion)
    assert total((covenant, signed), rate=2) == expected


@pytest.mark.parametrize("is_registered_apart", [False, True])
def test_a_floor_does_not_hold_for_a_level(is_registered_apart):
    slot = {"title": "Riêng", "points": 100, "registered": {"unfilled": "pending", "floors": {"target": 70}}}
    grade = {"title": "Xếp hạng", "unit": "level", "names": ["Kém", "Khá", "Tốt"]}
    covenant = covenant_of(slot, measures={"grade": grade})
    line = {"penalty": "core.per_case", "with": {"each": 5}, "from": {"count": "registration.below_floor"}}
    covenant["contents"][0]["criteria"].append({"id": "1.2", "title": "Đăng ký thấp", "points": 0, "lines": [line]})
    terms = {"target": "registered" if is_registered_apart else "Tốt", "better": "higher"}
    filling = {"title": "Xếp hạng", "rule": "core.target_met", "with": terms, "from": {"actual": "grade"}}
    unit = {"unit": "a", "title": "A", "slots": {"1.1": filling}}
    if is_registered_apart:
        unit["targets"] = {"1.1": {"target": "Tốt"}}

    assert total((covenant, {"covenant": "khoi", "units": [unit]}), grade="Tốt") == 100


def test_a_ceiling_of_zero_recorded_by_0_6_needs_no_correction():
    verification = cr.verify((Path(__file__).parents[1] / "records/history/ceiling-of-zero.json").read_bytes())
    assert (verification.corrections, verification.standings["a"].total) == ((), 100)


@pytest.mark.parametrize("where", ["1.1", "1.1/1", "1.1/2"])
@pytest.mark.parametrize("route", ROUTES)
def test_a_scenario_changes_the_award_and_the_bonus_together(route, where):
    covenant, signed = year(route, "rate", 75)
    signed["units"].append({**signed["units"][0], "unit": "b", "title": "B"})
    bloc = cr.load(covenant, registrations=signed, reports={"unit": ["a", "b"], "rate": [81, 81]})
    assumed = cr.Assumption("target", where, [75, 81, 90], "target", unit="a")
    if route == "criterion":
        assumed = cr.Assumption("setting", where, [75, 81, 90], "target")
    scenarios = cr.what_if(bloc, [assumed])
    assert [scenarios.total("a", number).exact for number in range(3)] == [108, 100, 90]
    assert scenarios.total("b", 2).exact == (90 if route == "criterion" else 108)


@pytest.mark.parametrize("where", ["1.1", "1.1/1"])
@pytest.mark.parametrize("rows", [*([row] for row in TYPED), TYPED])
def test_a_frame_gives_each_unit_one_target_in_its_own_unit(rows, where):
    units = []
    frame = {"unit": [f"u{number}" for number in range(len(rows))]}
    frame[f"target:{where}.target"] = [target for _, target, _ in rows]
    for unit, (figure, _, _) in zip(frame["unit"], rows, strict=True):
        covenant, signed = year("targets", figure, 50)
        units.append({**signed["units"][0], "unit": unit, "title": unit})
        frame[figure] = [result if name == figure else None for name, _, result in rows]
    bloc = cr.load(covenant, registrations={**signed, "units": units})
    scores = cr.score(bloc, frame)
    assert list(pl.DataFrame(scores)["total"]) == [102] * len(rows)
    assert "W809" in [warning.code for warning in scores.warnings]


@pytest.mark.slow
@pytest.mark.parametrize("route", [*ROUTES, "rule"])
@pytest.mark.parametrize(("figure", "target", "result"), [("dong", "4.999", 5099), TYPED[0], *TYPED[-2:]])
def test_a_typed_target_survives_a_workbook_and_a_record(tmp_path, route, figure, target, result):
    covenant, signed = year(route, figure, target, rule={**RULE, "per": "1%"})
    if route == "rule":
        settings = {"target": "registered", "exceed": "continue"}
        line = {"rule": "core.proportional", "with": settings, "from": {"actual": figure}}
        covenant = covenant_of({"title": "Thu", "points": 100, **line}, measures=MEASURES)
        del signed["units"][0]["slots"]
    for name, part in (("covenant", covenant), ("registrations", signed)):
        (tmp_path / f"{name}.yaml").write_text(json.dumps(part), encoding="utf-8")
    workbook = tmp_path / "copy" / "covenant.xlsx"
    workbook.parent.mkdir()
    assert run(["sheet", str(tmp_path), "--out", str(workbook)]) == 0
    bloc = cr.load(workbook.parent, reports=[{"unit": "a", figure: result}])
    assert cr.verify(cr.record(bloc)).standings["a"].total == 102


@pytest.mark.parametrize(("figure", "target", "result"), TYPED)
def test_a_typed_target_is_registered_anew_next_year(figure, target, result):
    covenant, signed = year("filling", figure, target)
    bloc = cr.load(covenant, registrations=signed, reports=[{"unit": "a", figure: result}])
    (unit,) = cr.next_year(bloc, "2")["registrations"]["units"]
    assert unit["slots"]["1.1"]["with"] == {"target": "registered"}


@pytest.mark.parametrize("other", ["rate", "whole"])
@pytest.mark.parametrize(("target", "count"), [("0.75", 1), ("0.75%", 0)])
def test_a_fraction_in_a_frame_is_doubted_beside_any_other_body(other, target, count):
    covenant, signed = year("targets", "rate", 75)
    (neighbour,) = year("targets", other, 75)[1]["units"]
    signed["units"].append({**neighbour, "unit": "b", "title": "B"})
    frame = {"unit": ["a", "b"], "target:1.1.target": [target, "75"], "rate": [1, None]}
    scores = cr.score(cr.load(covenant, registrations=signed), frame)
    assert sum(warning.code in ("W319", "W503") for warning in scores.warnings) == count
