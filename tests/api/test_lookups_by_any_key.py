"""An id that loads is found: each kind of key, in each public lookup."""

import inspect
import json
import pickle
from collections import UserString
from enum import Enum, IntEnum
from types import SimpleNamespace
from uuid import UUID

import attrs
import pytest

import covenant_rules as cr
from covenant_rules import model as m

ROLES = ("unit", "heading", "criterion", "grade", "level")
KINDS = {
    "integer": range(7, 12),
    "uuid": [UUID(int=2**127 + number) for number in range(5)],
    "text enum": list(Enum("Code", {role.upper(): f"k-{role}" for role in ROLES}, type=str)),
    "integer enum": list(IntEnum("Code", ROLES)),
    "plain enum": list(Enum("Code", ROLES)),
    "enum with texts": list(Enum("Code", {role.upper(): f"k-{role}" for role in ROLES})),
    "fifth letter": ["đ", "Đ", "1.đ", "2.đ", "3.đ"],
}


@pytest.fixture(scope="module", params=KINDS)
def year(request):
    """Three late files leave 4 of 10 points, and the level earns 5."""
    year = SimpleNamespace(**dict(zip(ROLES, KINDS[request.param], strict=True)))
    late = cr.Criterion(year.criterion, "Late files", 10, rule="core.declining", with_={"each": 2})
    level = cr.Criterion("x", "Level", 10, rule="core.levels", with_={"levels": {year.level: 5, "top": 10}})
    criteria = [
        cr.Criterion(year.heading, "Work", 20, criteria=[late, level]),
        cr.Criterion("y", "Conduct", 10, graded=1),
    ]
    measures = {year.criterion: cr.Measure("Late", "count", low=0, high=50)}
    year.covenant = cr.covenant_of("Covenant", criteria, measures=measures)
    year.figures = {year.criterion: 3, "x": year.level, "y": 1}
    year.bloc = cr.load(
        year.covenant,
        registrations=m.Registrations("covenant", [m.Registration(year.unit, "An Bình")]),
        reports=[{"unit": year.unit, **year.figures}],
        awards=cr.Awards(
            "covenant",
            "rounded",
            classes=[cr.ClassRule(year.grade, "Good", ">= 5"), cr.ClassRule("weak", "Weak", "< 5")],
        ),
    )
    year.standings = cr.score(year.bloc)
    (year.result,) = year.standings
    year.card = year.result.card
    year.ledger = year.result.ledger
    year.conclusions = cr.conclude(year.standings)
    year.class_id = year.bloc.awards.classes[0].id
    year.scenarios = cr.what_if(year.bloc, [cr.Assumption("weight", "A", [1])])
    return year


def titles_in(text):
    return [title for title in ("Late files", "Level", "Conduct") if title in text]


LOOKUPS = {
    "Standings.get": lambda y: y.standings.get(y.unit) is y.standings[y.unit] is y.result and y.unit in y.standings,
    "load without registrations": lambda y: (
        cr.score(cr.load(y.covenant, reports=[{"unit": y.unit, **y.figures}]))[y.unit].total == 10
    ),
    "load long rows": lambda y: (
        cr.score(
            cr.with_frame(
                y.bloc, [{"unit": y.unit, "measure": key, "value": value} for key, value in y.figures.items()]
            )
        )[y.unit].total
        == 10
    ),
    "verify": lambda y: cr.verify(cr.record(y.bloc)).standings[y.unit].total == 10,
    "score_unit": lambda y: cr.score_unit(y.bloc, y.unit).total.exact == 10,
    "evaluate": lambda y: {cr.evaluate(y.bloc, y.figures, unit=y.unit).points for _ in range(50)} == {10},
    "questions": lambda y: cr.questions(y.bloc, y.unit) == cr.questions(y.bloc, y.result.unit),
    "rule_in_words": lambda y: "2 points" in cr.rule_in_words(y.bloc, y.criterion, unit=y.unit, language="en"),
    "rule_in_words of a heading": lambda y: titles_in(cr.rule_in_words(y.bloc, y.heading)) == ["Late files", "Level"],
    "describe_targets": lambda y: cr.describe_targets(y.bloc, unit=y.unit) == (),
    "apply_wording": lambda y: (
        "vắng" in str(cr.apply_wording(cr.definition(y.bloc)["covenant"], y.criterion, "Mỗi lần vắng trừ 1 điểm"))
    ),
    "Assumption": lambda y: cr.Assumption("weight", y.criterion, [1]).where == next(y.bloc.covenant.criteria).id,
    "Bloc.at": lambda y: y.bloc.at("final")[y.unit] is y.bloc.reports[0],
    "Policy.title": lambda y: y.bloc.awards.title(y.grade).en == "Good",
    "Conclusions.classes": lambda y: y.conclusions.classes.get(y.unit) == y.conclusions.classes[y.unit] == y.class_id,
    "Conclusions.of": lambda y: y.conclusions.of(y.unit, with_class=True) == (y.class_id,),
    "Conclusions.verdict": lambda y: y.conclusions.verdict(y.grade, y.unit).state == "given",
    "Conclusions.why": lambda y: "Good — An Bình: YES" in y.conclusions.why(y.unit, y.grade, language="en"),
    "Scorecard.score": lambda y: [y.card.score(node).points.exact for node in (y.criterion, y.heading)] == [4, 9],
    "Scorecard.criteria": lambda y: pickle.loads(pickle.dumps(y.card)).criteria[y.criterion].points.exact == 4,
    "Ledger.text": lambda y: titles_in(y.ledger.text("en", y.criterion)) == ["Late files"],
    "Ledger.markdown": lambda y: titles_in(y.ledger.markdown("en", y.heading)) == ["Late files", "Level"],
    "Ledger.html": lambda y: titles_in(y.ledger.html("en", y.heading, arithmetic=True)) == ["Late files", "Level"],
    "Ledger.chapters": lambda y: [len(chapter.parts) for chapter in y.ledger.chapters(y.heading)] == [2],
    "Ledger.within": lambda y: (
        [sum(entry.points.exact for entry in y.ledger.within("A", node)) for node in (y.criterion, y.heading)] == [4, 9]
    ),
    "Scenarios.cards": lambda y: y.scenarios.cards[y.unit][0].total.exact == 10,
    "Scenarios.total": lambda y: y.scenarios.total(y.unit, 0).exact == 10,
    "Scenarios.ranks": lambda y: y.scenarios.ranks(y.unit) == [1],
    "Scenarios.shares": lambda y: y.scenarios.shares(y.unit) == {1: 1},
    "Scenarios.extremes": lambda y: y.scenarios.extremes(y.unit) == (1, 1),
    "Scenarios.classes": lambda y: y.scenarios.classes(y.unit) == [y.class_id],
    "Scenarios.class_shares": lambda y: y.scenarios.class_shares(y.unit) == {y.class_id: 1},
}


@pytest.mark.parametrize("name", LOOKUPS)
def test_a_key_that_loads_is_found(year, name):
    assert LOOKUPS[name](year)


@pytest.mark.bulk
def test_a_key_finds_its_form(year, tmp_path):
    cr.write_form(year.bloc, tmp_path / "form.xlsx", unit=year.unit, prefill="final")

    assert cr.score(cr.load(year.covenant, reports=tmp_path / "form.xlsx"))[year.unit].total == 10


def public_functions():
    for name in cr.__all__:
        value = getattr(cr, name)
        if inspect.isfunction(value):
            yield name, value
        elif inspect.isclass(value):
            yield from (
                (f"{name}.{own}", method)
                for own, method in inspect.getmembers(value, inspect.isfunction)
                if not own.startswith("_")
            )


def test_the_table_has_every_public_function_that_takes_an_id():
    takers = {
        name
        for name, function in public_functions()
        if {"unit", "who", "criterion", "node"} & set(inspect.signature(function).parameters)
    }

    assert takers - set(LOOKUPS) == {"write_form"}


def test_an_unknown_key_finds_nothing_and_classes_stay_a_dict(year):
    assert json.loads(json.dumps(year.conclusions.classes)) == {year.result.unit: year.class_id}
    assert year.conclusions.classes.get(99, "none") == "none"
    for lookup in (year.card.score, year.card.criteria.__getitem__):
        with pytest.raises(KeyError):
            lookup(99)


def test_a_title_may_be_a_lazy_text():
    covenant = cr.covenant_of(UserString("Giao ước"), [cr.Criterion("y", UserString("Nếp sống"), 10, graded=1)])

    assert next(cr.load(covenant).covenant.criteria).title.vi == "Nếp sống"


@pytest.fixture(scope="module")
def districts():
    """An Biên, whose id is `d2`, wins the flag. Lan works in An Minh, and no award is for people."""
    work = cr.Criterion("work", "Work", 100, criteria=[cr.Criterion("files", "Files", 100, graded=1)])
    flag = m.AwardRule("flag", "Flag", [m.Measured("rank", 1)], m.Quota(at_most=1, order="rank"))
    bloc = cr.load(
        cr.covenant_of("Districts", [work]),
        registrations=[m.Registration("d1", "An Minh"), m.Registration("d2", "An Biên")],
        reports=[{"unit": "d1", "files": 80}, {"unit": "d2", "files": 95}],
        awards=m.Awards(compare="rounded", awards=[flag], facts=m.Facts(people=[m.Person("lan", "Lan", "d1", False)])),
    )
    standings = cr.score(bloc)
    return SimpleNamespace(
        bloc=bloc,
        standings=standings,
        card=standings["d2"].card,
        ledger=standings["d2"].ledger,
        decided=cr.conclude(standings),
        scenarios=cr.what_if(bloc, [cr.Assumption("weight", "A", [1])]),
    )


UNITS = r"d\d.*d\d"
PARTS = "A, work, files"
UNKNOWN_IDS = {
    "Standings": (lambda y: y.standings["zz"], UNITS),
    "score_unit": (lambda y: cr.score_unit(y.bloc, "zz"), UNITS),
    "evaluate": (lambda y: cr.evaluate(y.bloc, {}, unit="zz"), UNITS),
    "questions": (lambda y: cr.questions(y.bloc, "zz"), UNITS),
    "describe_targets": (lambda y: cr.describe_targets(y.bloc, unit="zz"), UNITS),
    "rule_in_words": (lambda y: cr.rule_in_words(y.bloc, "zz"), "work, files, flag"),
    "rule_in_words of a unit": (lambda y: cr.rule_in_words(y.bloc, "files", unit="zz"), UNITS),
    "Bloc.at": (lambda y: y.bloc.at("final")["zz"], UNITS),
    "Conclusions.classes": (lambda y: y.decided.classes["zz"], UNITS),
    "Conclusions.of": (lambda y: y.decided.of("zz"), f"{UNITS}.*lan"),
    "Conclusions.verdict": (lambda y: y.decided.verdict("flag", "zz"), UNITS),
    "Conclusions.verdict on an award": (lambda y: y.decided.verdict("zz", "d2"), "one of: flag"),
    "Conclusions.why": (lambda y: y.decided.why("zz"), UNITS),
    "Conclusions.why an award": (lambda y: y.decided.why("d2", "zz"), "one of: flag"),
    "Conclusions.why on paper": (lambda y: y.decided.why("zz", paper="account"), UNITS),
    "Scorecard.score": (lambda y: y.card.score("zz"), PARTS),
    "Scorecard.criteria": (lambda y: y.card.criteria["zz"], "files"),
    "Ledger.text": (lambda y: y.ledger.text("en", "zz"), PARTS),
    "Ledger.text with arithmetic": (lambda y: y.ledger.text("en", "zz", arithmetic=True), PARTS),
    "Ledger.markdown": (lambda y: y.ledger.markdown("en", "zz"), PARTS),
    "Ledger.html": (lambda y: y.ledger.html("en", "zz"), PARTS),
    "Ledger.chapters": (lambda y: list(y.ledger.chapters("zz")), PARTS),
    "Ledger.within": (lambda y: y.ledger.within("zz"), PARTS),
    "Ledger.within a content": (lambda y: y.ledger.within("A", "zz"), PARTS),
    "Ledger.within a criterion": (lambda y: y.ledger.within("A", "files", "zz"), "files"),
    "Scenarios.cards": (lambda y: y.scenarios.cards["zz"], UNITS),
    "Scenarios.total": (lambda y: y.scenarios.total("zz", 0), UNITS),
    "Scenarios.ranks": (lambda y: y.scenarios.ranks("zz"), UNITS),
    "Scenarios.shares": (lambda y: y.scenarios.shares("zz"), UNITS),
    "Scenarios.extremes": (lambda y: y.scenarios.extremes("zz"), UNITS),
    "Scenarios.classes": (lambda y: y.scenarios.classes("zz"), UNITS),
    "Scenarios.class_shares": (lambda y: y.scenarios.class_shares("zz"), UNITS),
}


@pytest.mark.parametrize("name", UNKNOWN_IDS)
def test_an_unknown_id_is_refused_with_those_that_exist(districts, name):
    lookup, ids = UNKNOWN_IDS[name]
    with pytest.raises(KeyError, match=f"(?s)`zz`.*{ids}") as refused:
        lookup(districts)

    assert isinstance(refused.value, cr.ReportError)


def test_every_public_function_that_takes_an_id_is_given_an_unknown_one():
    takers = {
        name
        for name, function in public_functions()
        if {"unit", "who", "criterion", "node"} & set(inspect.signature(function).parameters)
    }

    # A form asks `questions`. `apply_wording` edits a definition, so it raises as `load` does.
    assert takers - set(UNKNOWN_IDS) == {"write_form", "apply_wording", "Standings.get"}


def test_a_wording_for_an_unknown_criterion_is_refused_with_those_that_exist(districts):
    with pytest.raises(cr.SpecError, match=r"(?s)`zz`.*: files"):
        cr.apply_wording(cr.definition(districts.bloc)["covenant"], "zz", "Mỗi lần vắng trừ 1 điểm")


def test_the_winner_is_no_loser_under_its_title_and_a_loser_is_not_unknown(districts):
    assert [districts.decided.of(who) for who in ("d2", "d1", "lan")] == [("flag",), (), ()]
    with pytest.raises(cr.UnknownUnitError, match="did you mean `d2`"):
        districts.decided.of("An Biên")


def test_swapped_arguments_are_told(districts):
    for swapped in (lambda: districts.decided.why("flag", "d2"), lambda: districts.decided.verdict("d2", "flag")):
        with pytest.raises(KeyError, match=r"(?s)swapped.*why\('d2', 'flag'\).*verdict\('flag', 'd2'\)"):
            swapped()


def test_the_entries_of_a_criterion_are_found_without_its_content(districts):
    for path in (["files"], ["work"], ["A", "files"], ["A", "files", "files"]):
        assert sum(entry.points.exact for entry in districts.ledger.within(*path)) == 95


def test_covenant_of_takes_every_term_of_a_covenant():
    terms = {field.alias for field in attrs.fields(m.Covenant) if field.init} - {"contents"}

    assert set(inspect.signature(cr.covenant_of).parameters) == terms | {"criteria", "registry"}
