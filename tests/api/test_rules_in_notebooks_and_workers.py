"""An own rule in a notebook whose cell runs again, and in a covenant that is pickled for a worker."""

import linecache
import pickle
import sys
import types
from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Number, Points, Quantity, Sector

FIRST_CELL = """
from typing import Annotated
import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector
Count = Annotated[Number, Quantity("count", low=0, high=999)]
sector = Sector("notebook", vi="Thử", en="Trial")
"""
RULE_CELL = """
@sector.rule(vi="Trễ", en="Late", better="lower")
def late(count: Count, /, *, points: Points) -> Points:
    return max(points - {each} * count, 0)
"""
OTHER_CELL = """
sector.measure("files", Quantity("count", low=0, high={high}), vi="Hồ sơ", en="Files")
sector.profile("usual", vi="Thường", en="Usual", slots=[{{"title": "T", "lines": [{{"award": "core.full"}}]}}])
sector.criterion(
    "filed", vi="Hồ sơ", en="Files", source=Citation("Plan", "1", read="text"),
    indicator={{"figure": "notebook.files", "better": "higher"}},
)
"""

Count = Annotated[Number, Quantity("count", low=0, high=999)]
sector = Sector("worker", vi="Thử", en="Trial")


@sector.rule(vi="Trễ", en="Late", better="lower")
def late(count: Count, /, *, points: Points) -> Points:
    return max(points - 5 * count, 0)


def table(rule):
    return cr.covenant_of("Covenant", [m.Criterion("1", "One", 100, rule=rule)])


def total(covenant):
    return cr.score(cr.load(covenant, reports=[{"unit": "an", "1": 4}]))["an"].total


@pytest.fixture
def run(monkeypatch, tmp_path):
    """Return a function that runs a cell as IPython does: in a `__main__` without a file."""
    main = types.ModuleType("__main__")
    monkeypatch.setitem(sys.modules, "__main__", main)
    cells = []

    def run_cell(text):
        cells.append(text)
        name = f"<{tmp_path.name}-{len(cells)}>"
        monkeypatch.setitem(linecache.cache, name, (len(text), None, text.splitlines(keepends=True), name))
        exec(compile(text, name, "exec"), vars(main))
        return main

    run_cell(FIRST_CELL)
    return run_cell


def test_each_covenant_keeps_the_rule_that_it_was_given(run):
    covenants = [table(run(RULE_CELL.format(each=each)).late) for each in (5, 5, 2, 3)]

    assert [total(covenant) for covenant in covenants] == [80, 80, 92, 88]


@pytest.mark.parametrize("order", [("late", "lost"), ("lost", "late")])
def test_a_covenant_keeps_two_rules_when_the_cell_of_one_runs_again(run, order):
    run(RULE_CELL.format(each=5))
    main = run(RULE_CELL.format(each=1).replace("late", "lost"))
    covenant = cr.covenant_of("C", [m.Criterion(name, name, 50, rule=getattr(main, name)) for name in order])
    run(RULE_CELL.format(each=2))

    assert cr.evaluate(covenant, {"late": 1, "lost": 1}).points == 45 + 49


@pytest.mark.parametrize("row", [m.Criterion, dict])
def test_a_former_and_a_present_rule_in_one_covenant_are_refused(run, row):
    rules = {f"c{each}": run(RULE_CELL.format(each=each)).late for each in (5, 2)}

    with pytest.raises(cr.CovenantError, match="P149"):
        cr.covenant_of("C", [row(id=name, title="T", points=100, rule=rule) for name, rule in rules.items()])


def test_a_measure_a_profile_and_a_ready_criterion_are_replaced_too(run):
    run(OTHER_CELL.format(high=10))
    loaded = cr.Registry.discover(run(OTHER_CELL.format(high=20)).sector).sector("notebook")

    assert loaded.measures["notebook.files"].quantity.high == 20
    assert (list(loaded.profiles), list(loaded.ready)) == (["usual"], ["notebook.filed"])


def test_a_script_still_may_not_declare_a_rule_twice(run):
    run("__file__ = 'script.py'")
    run(RULE_CELL.format(each=5))

    with pytest.raises(cr.CovenantError, match="P102"):
        table(run(RULE_CELL.format(each=2)).late)


def test_a_pickled_covenant_finds_a_rule_that_can_be_imported():
    assert total(pickle.loads(pickle.dumps(table(late)))) == 80


def test_a_pickled_covenant_never_takes_the_rule_of_a_later_cell(run):
    pickled = pickle.dumps(table(run(RULE_CELL.format(each=5)).late))
    run(RULE_CELL.format(each=2))

    assert [problem.code for problem in cr.check(pickle.loads(pickled))] == ["E207"]


def test_a_pickled_covenant_keeps_the_name_of_a_rule_that_is_not_found(run):
    run("__file__ = 'script.py'")
    main = run(RULE_CELL.format(each=5))
    pickled = pickle.dumps(table(main.late))
    del main.late

    assert [problem.code for problem in cr.check(pickle.loads(pickled))] == ["E207"]
