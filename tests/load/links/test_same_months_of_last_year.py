"""Mid-year, the year's end, `next-year`, and both again: like is compared with like."""

import json
from fractions import Fraction

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules._testing.worked_cases import COVENANT, points_of, row_of

pytestmark = pytest.mark.slow
OFFENCES = {"use": "police.fewer_offences", "with": {"target": 5}}
RULE = {"with": {"below": "proportion"}}


def traffic(count, ending=""):
    return {name + ending: count for name in ("accidents", "deaths", "injuries")}


# The second year of the criteria that compare with the first, whose figures are those of their first worked case.
# Each has the figures and the points out of 10 at mid-year, and then at the year's end.
TRAFFIC = [(traffic(2) | traffic(1, "_before"), 0), (traffic(2), 10)]
SECOND_YEAR = {
    # 500 is a rise from 400; 771 is 11.07 % below 867, against a target of 11 %.
    "police.fewer_offences": [({"offences": 500, "offences_before": 400}, 0), ({"offences": 771}, 10)],
    # The target is 10 households fewer than 44.
    "communes.fewer_poor_households": [
        ({"households_poor": 41, "households_poor_before": 44}, 3),
        ({"households_poor": 36}, 8),
    ],
    # The target is 2 points below 7 %.
    "districts.poverty_reduction": [
        ({"poverty_rate": "6.6", "poverty_rate_before": 7}, 2),
        ({"poverty_rate": "5.2"}, 9),
    ],
    "communes.traffic": TRAFFIC,
    "districts.traffic": TRAFFIC,
}


def bloc_of(fillings, points=10, rule=None):
    slot = {
        "id": "1.1",
        "title": "Chỉ tiêu",
        "points": str(points),
        "registered": {"unfilled": "pending", **(rule or {})},
    }
    content = {"id": "1", "title": "Nhiệm vụ", "points": str(points), "criteria": [slot]}
    units = [{"unit": unit, "title": unit, "slots": {"1.1": filling}} for unit, filling in fillings.items()]
    return {
        "covenant": COVENANT | {"edition": "2025", "contents": [content]},
        "registrations": {"covenant": "case", "units": units},
    }


def load(parts, **more):
    parts = parts | more
    return cr.load(parts.pop("covenant"), **parts)


def write(folder, parts):
    folder.mkdir()
    for name, values in parts.items():
        if values:
            (folder / f"{name}.yaml").write_text(json.dumps(values, default=str, ensure_ascii=False), encoding="utf-8")


@pytest.mark.parametrize("ready", cr.Registry.discover().ready_criteria, ids=lambda ready: ready.id)
def test_every_ready_criterion_goes_through_two_years(ready, tmp_path):
    case = ready.cases[0]
    settings = {name: str(value) for name, value in case.get("with", {}).items()}
    worked = [(case["figures"], case["gives"])] * 2

    def score_both_stages(folder, expected, **sources):
        for stage, (figures, points) in zip(("half_year", "final"), expected, strict=True):
            bloc = cr.load(folder, reports=[row_of(ready, {"figures": figures}) | {"stage": stage}], **sources)
            assert cr.score(bloc)["unit"].card.criteria["1.1"].points.exact == Fraction(str(points)), stage
        return bloc

    write(tmp_path / "first", bloc_of({"unit": {"use": ready.id, "with": settings}}, points_of(ready, case)))
    first = score_both_stages(tmp_path / "first", worked)
    parts = cr.next_year(first)
    kept = parts["registrations"]["units"][0]["slots"]["1.1"].get("with", {})
    kept.update({name: settings[name] for name, value in kept.items() if value == "registered"})
    write(tmp_path / "second", parts)

    assert bool(parts["links"]) == (ready.id in SECOND_YEAR)
    sources = {"last-year": first} if parts["links"] else {}
    score_both_stages(tmp_path / "second", SECOND_YEAR.get(ready.id, worked), sources=sources)


def second_year(**police):
    """Return the parts of a year in which both units have the indicator that only `a` had, with 40 offences."""
    parts = bloc_of({"a": OFFENCES, "b": {"use": "courts.protests", "with": {"target": 3}}}, rule=RULE)
    parts["registrations"]["units"][0] |= police
    rows = [{"unit": "a", "police.offences": 40, "police.offences_before": 50}, {"unit": "b", "courts.protests": 3}]
    first = load(parts, reports=rows)
    following = cr.next_year(first)
    if police:
        return following
    return following | {
        "registrations": bloc_of({"a": OFFENCES, "b": OFFENCES})["registrations"],
        "sources": {"last-year": first},
    }


def asked(bloc, unit, stage):
    return {row.key: row.title for row in cr.questions(bloc, unit, stage=stage, language="en")[0].rows if row.is_asked}


def test_a_form_asks_for_last_year_only_where_no_link_gives_it():
    bloc = load(second_year())

    assert "same months of last year" in asked(bloc, "a", "Sơ kết")["police.offences_before"]
    assert list(asked(bloc, "a", "self")) == ["police.offences"]
    assert asked(bloc, "b", "final")["police.offences_before"] == "Criminal offences of the year before"


def test_a_rate_at_the_start_of_the_year_is_not_of_the_same_months():
    bloc = load(bloc_of({"a": {"use": "districts.poverty_reduction", "with": {"target": 2}}}))

    assert asked(bloc, "a", "half_year") == asked(bloc, "a", "final")


def test_the_link_of_an_ended_unit_is_left_behind():
    following = load(second_year(active={"to": "2025-12-31"}))

    assert [unit.unit for unit in following.registrations] == ["b"]


def test_six_months_are_not_compared_with_twelve():
    parts = second_year()
    parts["links"]["figures"]["police.offences_before"]["stages"] = []
    mid_year = [{"unit": "a", "stage": "Sơ kết", "police.offences": 30}]

    with pytest.raises(cr.SpecError, match="E498") as caught:
        load(parts, reports=mid_year)
    with pytest.raises(cr.SpecError, match="E498"):
        cr.with_frame(load(parts), mid_year)
    assert cr.score(cr.with_frame(caught.value.bloc, [mid_year[0] | {"stage": "final"}]))["a"].total == 10


@pytest.mark.parametrize(("stages", "stage"), [([], "final"), (["half_year"], "half_year")])
def test_a_written_link_keeps_its_result(stages, stage):
    parts = second_year()
    parts["links"]["figures"]["police.offences_before"]["stages"] = stages

    bloc = load(parts, reports=[{"unit": "a", "stage": stage, "police.offences": 30}])

    assert cr.score(bloc)["a"].total == 10
    assert "W498" not in [warning.code for warning in bloc.warnings]
    third = cr.next_year(bloc)["links"]["figures"]["police.offences_before"]["stages"]
    assert ("half_year" in third, "final" in third) == (bool(stages), not stages)


@pytest.mark.parametrize("is_old", [False, True])
def test_a_mid_year_form_comes_back(is_old, tmp_path):
    parts = second_year()
    cr.write_form(load(parts), tmp_path / "a.xlsx", unit="a", stage="half_year")
    book = openpyxl.load_workbook(tmp_path / "a.xlsx")
    columns = [cell.value for cell in book.worksheets[0][1]]
    figures = {"police.offences": 49, "police.offences_before": 50}
    for row in book.worksheets[0].iter_rows():
        cells = dict(zip(columns, row, strict=True))
        if cells["cr:key"].value in figures:
            cells["cr:value"].value = figures[cells["cr:key"].value]
            assert "trường hợp" not in cells["cr:title"].value
            if is_old:
                cells["cr:title"].value = cells["cr:title"].value.partition(" – ")[0] + " (trường hợp)"
    book.save(tmp_path / "a.xlsx")

    bloc = load(parts, reports=tmp_path / "a.xlsx")

    assert cr.score(bloc)["a"].total == 10 * 2 / 5
    assert "W621" not in [warning.code for warning in bloc.warnings]
