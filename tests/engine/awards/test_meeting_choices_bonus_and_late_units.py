"""A year can be finished: the meeting settles ties, and neither a late unit nor a bonus stands in the way."""

from zipfile import ZipFile

import openpyxl
import pytest
from attrs import evolve
from hypothesis import given as for_all
from hypothesis import settings
from hypothesis import strategies as st
from tests.engine.awards.blocs import SHEET, bloc, codes, concluded, given, states, with_policy, write_year

import covenant_rules as cr
from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._office.cli import run

ONE = "{at_most: 1, order: rank, ties: undecided, unused: lost}"
AWARDS = f"""
awards:
  - {{id: co, title: Cờ thi đua, when: [{{rank: 1}}], quota: {ONE}}}
  - {{id: khen, title: Bằng khen, when: [{{rank: "<= 2"}}, {{not: {{award: co}}}}], quota: {ONE}}}
"""
CLASSES = """
classes:
  - id: tot
    title: Tốt
    points: ">= 90"
    otherwise: next
    quota: {percent: 100, of: class kha, counted: after, rounding: down, order: points, ties: undecided, unused: lost}
  - {id: kha, title: Khá, points: "50 ..< 90"}
  - {id: yeu, title: Yếu, points: "< 50"}
vetoed: none
"""
TIED = {"a": 95, "b": 95, "c": 40}


def deciding(*choices):
    entries = ", ".join(f"{{unit: {choice}, authority: Hội nghị X, because: 6 phiếu}}" for choice in choices)
    return f"facts: {{decided: [{entries}]}}"


@pytest.mark.parametrize("third", [40, None])
def test_the_chosen_leader_gets_the_flag_and_the_other_the_next_award(third):
    conclusions = concluded(TIED | {"c": third}, AWARDS + deciding("b, award: co"))
    assert (given(conclusions, "co"), given(conclusions, "khen")) == (["b"], ["a"])


def test_a_choice_overrides_neither_conditions_nor_the_quota():
    with pytest.raises(cr.SpecError, match="E683"):
        concluded(TIED, AWARDS + deciding("c, award: co"))
    conclusions = concluded(TIED, AWARDS + deciding("a, award: co", "b, award: co"))
    assert states(conclusions, "co") == {"a": "open", "b": "open", "c": "refused"}


@pytest.mark.parametrize(("unit", "is_idle"), [("b", False), ("c", True)])
def test_an_idle_choice_is_named(tmp_path, unit, is_idle):
    problems = cr.check(write_year(tmp_path, AWARDS + deciding(f"{unit}, award: co")))
    assert ("E683" in {problem.code for problem in problems}) is is_idle


def test_the_minutes_name_who_decided(tmp_path):
    folder = write_year(tmp_path / "year", AWARDS + CLASSES + deciding("b, award: co", "b, class: tot"))
    assert run(["score", folder, "--out", str(tmp_path / "minutes.docx"), "--lang", "vi"]) == 0
    with ZipFile(tmp_path / "minutes.docx") as minutes:
        text = minutes.read("word/document.xml").decode()
    assert "Xã B: Hội nghị X quyết định chọn cho “Cờ thi đua”" in text
    assert "Xã B: Hội nghị X quyết định xếp loại “Tốt”" in text


def test_a_workbook_keeps_choices_and_takes_them_in_words(tmp_path):
    folder = write_year(tmp_path / "year", AWARDS + CLASSES + deciding("b, award: co", "b, class: tot"))
    file = tmp_path / "covenant.xlsx"
    assert run(["sheet", folder, "--out", str(file), "--lang", "vi"]) == 0
    assert cr.load(file).awards.year.decided == cr.load(folder).awards.year.decided
    book = openpyxl.load_workbook(file)
    row = next(row for row in book["Quy định chung"].rows if row[2].value == "awards.facts.decided")
    row[1].value = "Xã A: Cờ thi đua; Hội nghị; 6 phiếu\nXã B: Tốt; Hội nghị; 7 phiếu"
    book.save(file)
    decisions = cr.load(file).awards.year.decided
    assert [(entry.unit, entry.award, entry.class_) for entry in decisions] == [("a", "co", None), ("b", None, "tot")]


FLOORED = CLASSES.replace("title: Khá,", "title: Khá, floors: {criteria: 50}, otherwise: next,")
RAISED = CLASSES.replace("percent: 100,", "percent: 40, exception: {percent: 60},")
OF_A_CLASS = "awards: [{id: k, title: K, when: [], quota: {percent: 50, of: class kha, rounding: down, order: rank, ties: all, unused: lost}}]"


@pytest.mark.parametrize(
    ("policy", "expected"),
    [
        (AWARDS + deciding("b"), ["E682"]),
        (AWARDS + CLASSES + deciding("b, award: co, class: tot"), ["E682"]),
        (AWARDS + "facts: {decided: [{unit: b, award: co}]}", ["E682"]),
        (RAISED + "facts: {exceptions: [{quota: tot, percent: 20, authority: X, because: Y}]}", ["E684"]),
        (RAISED + "facts: {exceptions: [{quota: tot, percent: 40, authority: X, because: Y}]}", []),
        (FLOORED.replace("otherwise: next", "otherwise: kha", 1), ["W685"]),
        (FLOORED, []),
        (FLOORED.replace("title: Tốt", "title: Tốt\n    floors: {criteria: 80}"), []),
        (CLASSES + OF_A_CLASS, ["E878"]),
        (CLASSES.replace("quota:", "#") + OF_A_CLASS, []),
    ],
    ids=range(10),
)
def test_surprising_settings_are_named(policy, expected):
    assert codes(bloc(TIED), policy) == expected


@pytest.mark.parametrize("compare", ["rounded", "exact"])
@pytest.mark.parametrize("level", ["line", "criterion", "content", "total"])
@pytest.mark.parametrize("bonus", [0.333, 0.336])
def test_a_bonus_changes_nothing_without_bonus(level, bonus, compare):
    line = f'{{bonus: core.banded, with: {{table: {{">= 1": {bonus}, otherwise: 0}}}}, from: {{value: c1}}}}'
    sheet = SHEET.replace("at: total", f"at: {level}").replace("lines:", f"lines:\n          - {line}")
    award = {"id": "k", "title": "K", "when": [{"without_bonus": "95 .. 95"}], "quota": {"at_most": "none"}}
    rows = [{"unit": "a", "c1": 57, "c2": 38, "ky_luat": 0}, {"unit": "b", "c1": 57, "c2": 37.99, "ky_luat": 0}]
    year = cr.load(sheet.encode(), reports=rows, awards={"covenant": "vi-du", "compare": compare, "awards": [award]})
    assert given(cr.conclude(cr.score(year)), "k") == ["a"]


def test_a_scenario_keeps_its_weights_without_bonus():
    line = '{bonus: core.banded, with: {table: {">= 1": 5, otherwise: 0}}, from: {value: c1}}'
    sheet = SHEET.replace("lines:", f"lines:\n          - {line}")
    # 50 points, and twice 20.
    award = {"id": "k", "title": "K", "when": [{"without_bonus": "90 .. 90"}], "quota": {"at_most": "none"}}
    rows = [{"unit": "a", "c1": 50, "c2": 20, "ky_luat": 0}]
    year = cr.load(sheet.encode(), reports=rows, awards={"covenant": "vi-du", "compare": "exact", "awards": [award]})
    standings = cr.score(year)
    scenario = cr.what_if(year, [cr.Assumption("weight", "2", [2])])
    weighted = evolve(standings, results=(evolve(standings["a"], card=scenario.cards["a"][0]),))

    assert given(cr.conclude(standings), "k") == []
    assert given(cr.conclude(weighted), "k") == ["a"]


def test_the_weakest_content_may_lie_above_its_standard():
    line = '{bonus: core.banded, with: {table: {">= 1": 5, otherwise: 0}}, from: {value: c1}}'
    sheet = SHEET.replace("lines:", f"lines:\n          - {line}")
    award = {
        "id": "k",
        "title": "K",
        "when": [{"weakest": {"of": "contents", "is": ">= 105"}}],
        "quota": {"at_most": "none"},
    }
    rows = [{"unit": "a", "c1": 60, "c2": 40, "ky_luat": 0}, {"unit": "b", "c1": 59, "c2": 40, "ky_luat": 0}]
    year = cr.load(sheet.encode(), reports=rows, awards={"covenant": "vi-du", "compare": "exact", "awards": [award]})
    assert given(cr.conclude(cr.score(year)), "k") == ["a"]


def test_a_late_unit_leaves_sure_places():
    """Two units are surely Fair, so there are two places, even if b overtakes a."""
    conclusions = concluded({"a": 95, "b": (None, 40), "c": 60, "d": 60}, CLASSES)
    assert states(conclusions, "tot") == {"a": "given", "b": "open", "c": "refused", "d": "refused"}


POINTS = st.tuples(st.sampled_from([0, 20, 50, 60]), st.sampled_from([0, 30, 40]))


@pytest.mark.slow
@settings(deadline=None)
@for_all(
    units=st.fixed_dictionaries(dict.fromkeys("abcde", POINTS)),
    late=st.sets(st.sampled_from("abcde"), min_size=1, max_size=2),
    method=st.sampled_from(["competition, ties: shared", "dense, ties: shared", "ordinal, ties: listed"]),
    breaker=st.sampled_from(["", '{points: "1"}', '{points: "2"}']),
    choices=st.sets(st.sampled_from(["a, award: co", "b, award: co", "b, award: khen", "c, class: tot"])),
)
def test_no_completion_overturns_a_rank_or_a_decision(units, late, method, breaker, choices):
    ranking = f"{method}, precision: rounded, tie_breakers: [{breaker}]"
    sheet = SHEET.replace("competition, precision: rounded, ties: shared", ranking)
    policy = AWARDS + CLASSES + deciding(*sorted(choices))
    gaps = {unit: (None, units[unit][1]) for unit in late}
    # `conclude` would refuse a drawn choice that has no effect.
    early = apply_policy(cr.score(with_policy(bloc(units | gaps, sheet), policy)))
    final = apply_policy(cr.score(with_policy(bloc(units, sheet), policy)))

    for result in early.standings:
        assert result.position.best <= final.standings[result.unit].rank <= result.position.worst
    for verdict in early.verdicts:
        assert verdict.state in ("open", final.verdict(verdict.name, verdict.who).state)
