"""Objects of the model keep what they were given, and nothing changes them afterwards."""

import copy
import inspect
import pickle
from decimal import Decimal
from enum import Enum
from typing import Annotated, get_args, get_type_hints

import attrs
import pandas as pd
import polars as pl
import pytest
from pydantic import BaseModel, Field

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.model import converters, links, policy, terms
from covenant_rules.plugin import Number, Points, Quantity, Sector

SHARE = m.Measure("Share", "percent", low=0, high=100)
ON_TIME = m.Criterion("1.1", "On time", 10, rule="core.achievement", with_={"target": 90}, from_={"actual": "share"})
CLASSES = [kind for kind in (getattr(m, name) for name in m.__all__) if isinstance(kind, type) and attrs.has(kind)]
Share = Annotated[Number, Quantity("percent", low=0, high=100)]


def covenant(*criteria, **keys):
    contents = [m.Content("1", "Tasks", 10 * len(criteria), criteria)]
    keys.setdefault("measures", {"share": SHARE})
    return m.Covenant("own", "2026", "Own", contents=contents, when_missing="pending", **m.USUAL, **keys)


def test_settings_and_sources_read_back_as_given():
    settings = {"target": 75, "each": Decimal("0.5"), "table": {">= 90": [1, 2]}, "better": "higher"}

    line = m.Line(award="core.achievement", with_=settings, from_={"actual": "share"})

    assert (line.with_, line.from_) == (settings, {"actual": "share"})
    assert type(line.with_["target"]) is int
    assert pickle.loads(pickle.dumps(line)) == copy.deepcopy(line) == line


def test_a_number_equals_the_same_number_from_a_file():
    read = m.read(m.Criterion, m.to_dict(ON_TIME))

    assert read == ON_TIME
    assert read.with_ == {"target": "90"}


def test_nothing_inside_follows_the_callers_values_or_can_be_changed():
    marks = ["a", "b"]
    measures = {"share": SHARE}
    built = covenant(attrs.evolve(ON_TIME, from_={"actual": {"mean": marks}}), measures=measures)
    before = m.to_dict(built)

    marks.append("c")
    measures.clear()

    assert m.to_dict(built) == before
    with pytest.raises(TypeError):
        built.measures["other"] = SHARE
    with pytest.raises(TypeError):
        built.contents[0].criteria[0].from_["actual"]["mean"].append("c")


@pytest.mark.parametrize("kind", CLASSES, ids=lambda kind: kind.__name__)
def test_every_field_that_takes_a_dict_copies_it(kind):
    for field in attrs.fields(kind):
        if any(name in str(field.type) for name in ("dict[", "Mapping[")):
            given = {}
            assert field.converter is not None, field.name
            kept = field.converter(given)
            given["late"] = 1
            assert kept == {}, field.name
            with pytest.raises(TypeError):
                kept["late"] = 1


def test_every_enum_takes_exactly_its_words():
    """A type checker reads the words from a `Literal`, which must not fall behind its enum."""
    accepted = {}
    for module in (converters, links, policy, terms):
        for name, function in inspect.getmembers(module, inspect.isfunction):
            if name.startswith("to_") and function.__annotations__.get("word", "").count("Literal"):
                kind, words = get_args(get_type_hints(function)["word"])
                accepted[kind] = {function(word) for word in get_args(words)}

    enums = [
        kind for kind in (getattr(m, name) for name in m.__all__) if isinstance(kind, type) and issubclass(kind, Enum)
    ]
    assert accepted == {kind: set(kind) - {m.Unit.ANY} for kind in enums}
    assert m.Rounding(2, "half_up", "total").at is m.Stage.TOTAL


def test_limits_and_their_nets_can_be_sorted():
    assert [limits.bonus for limits in sorted(m.Limits(bonus=cap) for cap in (5, 2, 3))] == [2, 3, 5]
    assert max(m.Limits(net=m.Net(high=high)) for high in (1, 4, 2)).net.high == 4


def test_a_wrong_word_is_named_by_load():
    (problem,) = cr.check(covenant(attrs.evolve(ON_TIME, when_missing="pendng")))

    assert (problem.code, problem.span.path) == ("E216", "contents[0].criteria[0].when_missing")


def test_a_compiled_class_called_as_the_model_says_so():
    written = covenant(ON_TIME)

    with pytest.raises(TypeError, match=r"covenant_rules\.model\.Covenant"):
        cr.Covenant(covenant="own", edition="2026", title="Own", contents=written.contents)
    # By position the arguments happen to fit in number, so it is `load` that says so.
    with pytest.raises(TypeError, match=r"covenant_rules\.model\.Covenant"):
        cr.load(cr.Covenant("own", "2026", "Own", written.rounding, written.ranking, written.contents))
    with pytest.raises(TypeError, match=r"covenant_rules\.model\.Registration"):
        cr.Registration("a", "A", ranked=False, because="new")


@pytest.mark.parametrize("arguments", [(), ([{"unit": "a", "share": 80}],)])
def test_a_covenant_that_is_not_loaded_is_told_to_be(arguments):
    with pytest.raises(TypeError, match=r"score\(load\(covenant"):
        cr.score(covenant(ON_TIME), *arguments)


def test_a_programs_own_rule_needs_no_registry_and_hides_no_sector():
    own = Sector("own", vi="Riêng", en="Own", api=1)

    @own.rule(vi="Một nửa", en="Half")
    def half(share: Share, /, *, points: Points) -> Points:
        return points * share / 200

    halved = m.Criterion("1.2", "Half", 10, rule=half, from_={"share": "share"})
    installed = cr.Registry.discover().sectors.keys()

    assert cr.evaluate(covenant(ON_TIME, halved), {"share": 90}).points == Decimal("14.5")
    assert cr.evaluate(attrs.evolve(halved, from_=None), {"share": 90}).points == Decimal("4.5")
    assert cr.Registry.discover(own).sectors.keys() == {"own", *installed}
    assert pickle.loads(pickle.dumps(halved)) == halved


@pytest.fixture(scope="module")
def standings():
    class Row(BaseModel):
        unit: int
        share: int | None
        meetings: int = Field(alias="1.2")

    rows = [Row(unit=7, share=80, **{"1.2": 5}), Row(unit=8, share=None, **{"1.2": 1})]
    return cr.score(cr.load(covenant(ON_TIME, m.Criterion("1.2", "Meetings", 10, graded=1)), reports=rows))


def test_a_unit_is_found_by_the_integer_that_it_was_loaded_as(standings):
    assert 7 in standings
    assert standings[7] is standings.get(7) is standings["7"]
    assert cr.score_unit(standings.bloc, 7).total == standings[7].card.total
    assert standings.get(9) is None


def test_totals_are_decimals_and_standings_become_a_frame(standings):
    assert str(standings[7].decimal) == "13.89"  # 10 x 80 / 90 + 5
    assert standings[8].decimal is None
    for frame in (pd.DataFrame(standings.to_rows()), pl.DataFrame(standings.to_rows())):
        assert list(frame["total"]) == [Decimal("13.89"), None]
        assert list(frame["high"]) == [Decimal("13.89"), 11]


def test_reprs_are_short(pytestconfig):
    bloc = cr.load(pytestconfig.rootpath / "specs/kien-giang/khoi-1/2017-illustration")
    standings = cr.score(bloc)
    first = standings.results[0]
    values = [
        *bloc.covenant.contents, *first.card.filled.criteria, *first.card.filled.lines, bloc.awards,
        *cr.conclude(standings).verdicts, *first.ledger.chapters(), *cr.questions(bloc, first.unit),
        cr.Registry.discover().sector("police"), *(m.read(kind, bloc) for kind in (m.Covenant, m.Registrations, m.Awards)),
    ]  # fmt: skip

    assert max(len(repr(value)) for value in values) < 1000
