"""Imports, constructors and members that programs of release 666de8e8 use."""

import json
from importlib import import_module
from pathlib import Path

import pytest
from attrs import evolve
from tests.support.imports import loaded_by

import covenant_rules as cr
from covenant_rules.compat.aliases import ALIASES

RELEASE = Path(__file__).parents[1] / "released" / "666de8e"
API = json.loads((RELEASE / "inputs" / "api.json").read_text("utf-8"))["covenant_rules"]
YEAR = RELEASE / "years" / "small"


@pytest.fixture(scope="module")
def standings():
    return cr.score(cr.load(YEAR))


@pytest.mark.parametrize("path", [path for path, sources in ALIASES.items() if sources])
def test_every_former_module_has_names(path):
    assert [name for name in vars(import_module(f"covenant_rules.{path}")) if not name.startswith("_")]


def test_former_modules_give_the_objects_of_today(standings):
    from covenant_rules.errors import SpecError
    from covenant_rules.output.json import text

    assert SpecError is cr.SpecError
    assert json.loads(text(standings)) == standings.to_dict()
    with pytest.raises(ModuleNotFoundError):
        import_module("covenant_rules.never_released")


@pytest.mark.slow
def test_scoring_loads_nothing_of_compat():
    modules = loaded_by(f"import covenant_rules as cr; cr.score(cr.load({str(YEAR)!r})).to_json()")

    assert "covenant_rules.compat" not in modules


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_values_are_built_with_the_released_arguments(standings):
    card = evolve(standings["xa-a"].card, vetoes=("v",), open_vetoes=("o",), missing=("m",))
    for value in (card, standings.covenant, cr.Registry.of()):
        kind = type(value)
        arguments = {name: getattr(value, name) for name in API[kind.__name__]["placed"]}
        *leading, last = arguments

        assert kind(**arguments) == value
        assert kind(*arguments.values()) == value
        assert kind(*(arguments[name] for name in leading), **{last: arguments[last]}) == value
    assert cr.Standing("a", 1, tied_with=("b",)).tied_with == ("b",)
    assert cr.Standing("a", 1, tied_with=()).shown == "1"


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_later_order_of_a_scorecard_holds_too(standings):
    card = standings["xa-a"].card
    shared = [getattr(card, name) for name in API["Scorecard"]["placed"][:11]]

    built = cr.Scorecard(*shared, (), ("v",), ("o",), ("m",), filled=card.filled)

    assert (built.vetoes, built.open_vetoes, built.missing) == (("v",), ("o",), ("m",))


def test_former_members_of_a_ledger(standings):
    ledger = standings["xa-a"].ledger

    assert ledger.data() == ledger.to_dict()
    assert ledger.decimals == 2
    assert sum(entry.points.exact for entry in ledger.within("1", "1.1")) == 40 - 0.5 + 3


def test_former_members_of_a_fact(standings):
    fact = next(fact for fact in cr.conclude(standings).verdict("co", "xa-a").facts if fact.kind == "class")

    assert dict(fact.fields) == {"name": "xuat-sac", "what": "class", "who": "xa-a"}
