"""Classes per scenario: the first class whose band of points holds the total, unless something else could change it."""

from __future__ import annotations

import json
from fractions import Fraction as F

import pyarrow as pa
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._analysis.whatif import Assumption, Draws, steps, what_if
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._office.cli import run

SHEET = """\
covenant: thu
edition: "2026"
title: {vi: Bản thử, en: Trial}
rounding: {decimals: 0, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  given: {title: {vi: Điểm, en: Points}, unit: points, low: 0, high: 100, decimals: 1}
  more: {title: {vi: Thêm, en: More}, unit: points, low: 0, high: 10, decimals: 1}
contents:
  - id: a
    title: {vi: A, en: A}
    points: 110
    criteria:
      - {id: a1, title: {vi: A1, en: A1}, points: 100, rule: core.graded, with: {step: 0.1}, from: {given: given}}
      - {id: a2, title: {vi: A2, en: A2}, points: 10, rule: core.graded, with: {step: 0.1}, from: {given: more}}
"""
UNITS = """\
covenant: thu
units:
  - {unit: u1, title: {vi: U1, en: U1}}
  - {unit: u2, title: {vi: U2, en: U2}}
"""
AWARDS = """\
covenant: thu
compare: «compare»
vetoed: kem
classes:
  - {id: xuat-sac, title: {vi: Xuất sắc, en: Excellent}, points: ">= 90"}
  - {id: tot, title: {vi: Tốt, en: Good}, points: "70 ..< 90"}
  - {id: kem, title: {vi: Kém, en: Poor}, points: "< 70"}
"""
REPORTS = """\
unit,stage,measure,value,note
u1,final,given,89,
u1,final,more,0.5,
u2,final,given,62,
"""


def bloc_of(folder, compare="rounded", awards=AWARDS):
    for name, text in (("covenant.yaml", SHEET), ("registrations.yaml", UNITS), ("reports.csv", REPORTS)):
        (folder / name).write_text(text, encoding="utf-8")
    if awards:
        (folder / "awards.yaml").write_text(awards.replace("«compare»", compare), encoding="utf-8")
    return cr.load(folder, registry=Registry.of())


def test_a_class_holds_the_total_as_the_policy_compares_it(tmp_path):
    """89 + 0.4 is 89, good; 89 + 0.5 is 89.5: rounded it is 90, excellent, and exactly it is still good."""
    assumed = [Assumption("evidence", "more", ["0.4", "0.5", 1], unit="u1")]
    rounded = what_if(bloc_of(tmp_path), assumed).classes("u1")
    exact = what_if(bloc_of(tmp_path, "exact"), assumed).classes("u1")
    assert (["tot", "xuat-sac", "xuat-sac"], ["tot", "tot", "xuat-sac"]) == (rounded, exact)


def test_a_class_is_open_while_missing_points_may_cross_a_limit(tmp_path):
    """u2 lacks 0 to 10 points: with 62 it may pass 70, with 55 or 75 it cannot leave its class."""
    found = what_if(bloc_of(tmp_path), [Assumption("evidence", "given", [55, 62, 75, 85], unit="u2")])
    assert ["kem", None, "tot", None] == found.classes("u2")
    assert {"tot": F(1, 4), "kem": F(1, 4), None: F(1, 2)} == found.class_shares("u2")


def test_the_classes_of_a_scenario_are_those_that_are_concluded(tmp_path):
    """Where a class asks for points alone, it is the one that `conclude` gives to the edited bloc."""
    bloc = bloc_of(tmp_path)
    values = steps(0, 100, 7)
    found = what_if(
        bloc,
        [Assumption("evidence", "given", values, unit="u2"), Assumption("evidence", "more", [0, 10], unit="u2")],
        draws=Draws(6, seed=3),
    )
    for scenario in range(len(found)):
        given, more = found.values(scenario).values()
        edited = REPORTS.replace("u2,final,given,62", f"u2,final,given,{given}") + f"u2,final,more,{more},\n"
        (tmp_path / "reports.csv").write_text(edited, encoding="utf-8")
        concluded = cr.conclude(cr.score(cr.load(tmp_path, registry=Registry.of())))
        assert concluded.classes["u2"] == found.classes("u2")[scenario]


def test_the_table_and_the_command_have_the_classes(tmp_path, capsys):
    """The column `class` stands in the table of all scenarios, shares on the screen and in the JSON."""
    bloc = bloc_of(tmp_path)
    found = what_if(bloc, [Assumption("evidence", "given", [50, 88], unit="u1")])
    assert ["kem", "tot"] == [row["class"] for row in pa.table(found).to_pylist() if row["unit"] == "u1"]
    asked = tmp_path / "what-if.yaml"
    asked.write_text("covenant: thu\nassume:\n  - {evidence: given, unit: u1, values: [50, 88]}\n", encoding="utf-8")
    assert run(["what-if", str(tmp_path), str(asked), "--format", "json"]) == 0
    units = json.loads(capsys.readouterr().out)["scenarios"]["units"]
    assert {"tot": "1/2", "kem": "1/2"} == units[0]["classes"]
    for lang, words in (("vi", "Tốt: 50,0"), ("en", "Good: 50.0")):
        assert run(["what-if", str(tmp_path), str(asked), "--lang", lang]) == 0
        assert words in capsys.readouterr().out


def test_without_classes_nothing_is_said_of_them(tmp_path):
    """A bloc without `awards.yaml` has no class: none per scenario, and no column."""
    found = what_if(bloc_of(tmp_path, awards=None), [Assumption("evidence", "given", [50, 89], unit="u1")])
    assert [None, None] == found.classes("u1")
    assert "class" not in pa.table(found).column_names
    with pytest.raises(KeyError):
        found.classes("nobody")


NO_VIOLATION = m.Not(m.Marked("violation", "any"))
DISCIPLINED = m.Facts(violations=[m.Violation("y", "discipline")])
VETO = m.Named("veto", "Veto", [m.Marked("violation", "any")])


def scenario_and_concluded_classes(lines=(), top=None, assumed=None, **keys):
    """x, y and z have 96, 93 and 70 points. The one scenario changes nothing, unless something is *assumed*."""
    criteria = [m.Criterion("1", "Work", 100, rule="core.percentage")]
    rows = [{"unit": unit, "1": rate} for unit, rate in {"x": 96, "y": 93, "z": 70}.items()]
    measures = {}
    if lines:
        criteria.append(m.Criterion("2", "Conduct", 0, lines=lines))
        measures["cases"] = m.Measure("Cases", "count", low=0, high=9)
        rows = [row | {"cases": int(row["unit"] == "y")} for row in rows]
    classes = [m.ClassRule("a", "A", ">= 90", **(top or {})), m.ClassRule("b", "B", "< 90")]
    awards = m.Awards(compare="rounded", classes=classes, **keys)
    bloc = cr.load(cr.covenant_of("Staff", criteria, measures=measures), reports=rows, awards=awards)
    scenarios = what_if(bloc, [assumed or Assumption("standard", "1", [100])])
    concluded = cr.conclude(cr.score(bloc)).classes
    return [scenarios.classes(unit)[0] for unit in "xyz"], [concluded[unit] for unit in "xyz"]


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        ({}, ["a", "a", "b"]),
        ({"top": {"quota": m.Quota("points", at_most=1), "otherwise": "next"}}, [None, None, "b"]),
        ({"top": {"floors": m.Floors(criteria=95), "otherwise": "next"}}, [None, None, "b"]),
        ({"top": {"when": [NO_VIOLATION], "otherwise": "next"}, "facts": DISCIPLINED}, ["a", None, "b"]),
        ({"vetoes": [VETO], "vetoed": "b", "facts": DISCIPLINED}, ["a", None, "b"]),
        ({"vetoes": [VETO], "vetoed": "b", "facts": m.Facts(violations=[m.Violation("z", "late")])}, ["a", "a", "b"]),
        ({"unclassified": [m.Unclassified("out", "Out", VETO.when)], "facts": DISCIPLINED}, ["a", None, "b"]),
        ({"facts": m.Facts(decided=[m.Decided("z", "a", "The head", "A flood")])}, ["a", "a", None]),
    ],
    ids=["points", "quota", "floor", "condition", "veto", "idle veto", "unclassified", "decision"],
)
def test_a_scenario_names_a_class_only_where_the_total_decides_it(keys, expected):
    named, concluded = scenario_and_concluded_classes(**keys)

    assert named == expected
    assert all(name in (None, right) for name, right in zip(named, concluded, strict=True))


def test_an_assumed_figure_may_bring_a_veto():
    lines = [m.Line(veto="core.per_case", with_={"each": 1}, from_={"count": "cases"})]
    one_case = Assumption("evidence", "cases", [1], unit="x")

    assert scenario_and_concluded_classes(lines, vetoed="b")[0] == ["a", None, "b"]
    assert scenario_and_concluded_classes(lines, vetoed="b", assumed=one_case)[0] == [None, None, "b"]


WORST = {"bloc": "maximum", "of": "cases"}
TOO_MANY = {"veto": "core.banded", "with_": {"table": {">= 5": 1, "< 5": 0}}}


@pytest.mark.parametrize(
    ("line", "condition"),
    [
        (m.Line(penalty="core.per_case", with_={"each": 1}, from_={"count": "cases"}), "worst"),
        (m.Line(**TOO_MANY, from_={"value": "worst"}), None),
        (m.Line(**TOO_MANY, from_={"value": WORST}), None),
    ],
    ids=["condition", "veto on a computed measure", "veto on the bloc"],
)
def test_another_units_figure_may_cost_the_class(line, condition):
    """With 9 cases at y, the worst of the bloc is 9, and so x loses class A although its total stays."""
    measures = {"cases": m.Measure("Cases", "count", low=0, high=9)}
    if condition or line.from_["value"] == "worst":
        measures["worst"] = m.Measure("Worst", from_=WORST)
    criteria = [m.Criterion("1", "Work", 100, rule="core.percentage"), m.Criterion("2", "Conduct", 0, lines=[line])]
    top = {"when": [m.Measured("measure", "< 5", condition)], "otherwise": "next"} if condition else {}
    awards = m.Awards(
        compare="rounded", vetoed="b", classes=[m.ClassRule("a", "A", ">= 90", **top), m.ClassRule("b", "B", "< 90")]
    )

    def year(cases):
        rows = [{"unit": "x", "1": 96, "cases": 0}, {"unit": "y", "1": 70, "cases": cases}]
        return cr.load(cr.covenant_of("Staff", criteria, measures=measures), reports=rows, awards=awards)

    assert [cr.conclude(cr.score(year(cases))).classes["x"] for cases in (0, 9)] == ["a", "b"]
    assert what_if(year(0), [Assumption("evidence", "cases", [9], unit="y")]).classes("x") == [None]
    assert what_if(year(0), [Assumption("standard", "1", [100])]).classes("x") == ["a"]


def test_an_assumed_setting_may_switch_a_veto_on():
    """The veto counts only where the penalty takes nothing off. At 0 for each case, that holds for y."""
    penalty = m.Line(penalty="core.per_case", with_={"each": 1}, from_={"count": "cases"})
    veto = m.Line(veto="core.per_case", with_={"each": 1}, from_={"count": "cases"}, only_if="2/1")
    free = Assumption("setting", "2/1", [0], name="each")

    named, concluded = scenario_and_concluded_classes([penalty, veto], vetoed="b", assumed=free)

    assert (named[1], concluded[1]) == (None, "a")


def test_an_assumed_float_is_read_as_a_computed_figure():
    assert Assumption("weight", "1", [0.1 * 3, 9.35 - 8.55, 1 / 3]).values == (F(3, 10), F(4, 5), F(1, 3))
    assert Assumption("threshold", "1", [80], at=0.07 * 1000).at == 70
    assert steps(0.1 * 3, 0.7 - 0.2, 0.1) == (F(3, 10), F(2, 5), F(1, 2))
