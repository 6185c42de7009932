"""A rule gives the same points in each style in which Python lets its author write annotations and imports."""

import copy
import importlib
import importlib.util
import inspect
import linecache
import pickle
import subprocess
import sys
from typing import get_type_hints

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules._engine.formula.tracer.bytecode import Survey
from covenant_rules._engine.rules.surroundings import Surroundings

TOP = """\
from typing import Annotated
from covenant_rules import Text
from covenant_rules.plugin import Points, Quantity, Sector

sector = Sector("own", vi="Riêng", en="Own")
declare = sector.rule(vi="Mức", en="Level")
RISING = ("thấp", "vừa", "cao")
SCALES = {"order": RISING, "risk": RISING[::-1]}
"""
FUTURE = "from __future__ import annotations\n"
LEVEL = 'Annotated[int, Quantity("level", names=levels)]'
TYPES = f"""\
from typing import Annotated
from covenant_rules.plugin import Quantity

levels = ("thấp", "vừa", "cao")
Level = {LEVEL}
"""


def single(annotation, before="", after=""):
    rule = f"@declare\ndef order(level: {annotation}, /) -> Points:\n    return 5 * level\n"
    return f"{TOP}levels = RISING\n{before}\n{rule}{after}\n"


def loop(annotation=LEVEL, *, result="Points", inside="pass", after="", in_function=False):
    """Return a module whose loop declares `order`, and then `risk` with the levels reversed."""
    body = f"""\
for name, levels in SCALES.items():
    {inside}
    def rule(level: {annotation}, /) -> {result}:
        return 5 * level
    rule.__name__ = rule.__qualname__ = name
    globals()[name] = declare(rule)
{after}
"""
    if in_function:
        body = "def declare_all():\n" + "".join(f"    {line}\n" for line in body.splitlines()) + "declare_all()\n"
    return TOP + body


FACTORY = f"""{TOP}
def make(name, levels):
    def rule(level: {LEVEL}, /) -> Points:
        return 5 * level
    rule.__name__ = rule.__qualname__ = name
    return declare(rule)

order, risk = (make(name, levels) for name, levels in SCALES.items())
"""
TITLED = LEVEL.replace(")]", '), Text(vi=TITLE, en="Level")]')
LOOPS = {
    "loop": {},
    "loop, quoted": {"annotation": repr(LEVEL)},
    "loop with an alias": {"annotation": "Level", "inside": f"type Level = {LEVEL}"},
    "loop, result below": {"result": "Later", "after": "Later = Points"},
    "loop, type below": {"annotation": LEVEL.replace("int", "Later"), "after": "Later = int"},
    "loop, title below": {"annotation": TITLED, "after": "TITLE = 'Mức'"},
    "loop with an alias, title below": {
        "annotation": "Level",
        "inside": f"type Level = {TITLED}",
        "after": "TITLE = 'Mức'",
    },
}
STYLES = {
    "plain": single(LEVEL),
    "__future__": FUTURE + single(LEVEL),
    "quoted": single(repr(LEVEL)),
    "type alias": single("Level", before=f"type Level = {LEVEL}"),
    "type alias below": single("Level", after=f"type Level = {LEVEL}"),
    "generic alias": single("Level[int]", before=f"type Level[T] = {LEVEL.replace('int', 'T')}"),
    "lazy import": single("Level", before="lazy from styled.types import Level"),
    "lazy module": single("types.Level", before="lazy import styled.types as types"),
    "lazy import, __future__": FUTURE + single("Level", before="lazy from styled.types import Level"),
    "lazy import in a circle": single("Level", before="lazy from styled.circle import Level"),
    "factory": FACTORY,
    "factory, __future__": FUTURE + FACTORY,
    "loop that changes a dict": loop(
        LEVEL.replace("=levels", "=SCALES['order']"), after="SCALES['order'] = RISING[::-1]"
    ),
    "loop, __future__": FUTURE + loop(),
    "loop, __future__, result below": FUTURE + loop(result="Later", after="Later = Points"),
    **{name: loop(**parts) for name, parts in LOOPS.items()},
    **{f"{name}, in a function": loop(**parts, in_function=True) for name, parts in LOOPS.items()},
}
POINTS = {"thấp": 0, "vừa": 5, "cao": 10}
ROWS = [{"unit": f"u{points}", "1": level} for level, points in POINTS.items()]


@pytest.fixture
def imported(install):
    """Return a function that makes the package `styled` of these modules, and imports it."""

    def import_package(folder, source, **modules):
        install("own", source, module="styled", points="[other]\n")
        for name, text in modules.items():
            (folder / "styled" / f"{name}.py").write_text(text, encoding="utf-8")
        return importlib.import_module("styled")

    yield import_package
    for name in [name for name in sys.modules if name.startswith("styled.")]:
        del sys.modules[name]


@pytest.fixture(params=STYLES)
def module(request, imported, tmp_path):
    return imported(tmp_path, STYLES[request.param], types=TYPES, circle=f"from styled import order\n{TYPES}")


def covenant_with(rule):
    return cr.covenant_of("Year", [cr.Criterion("1", "Level", 10, rule=rule)])


def test_each_style_gives_the_same_points_on_each_route(module):
    covenant = covenant_with(module.order)
    record = cr.record(cr.load(covenant, reports=ROWS))
    verification = cr.verify(record, registry=cr.Registry.of(module.sector))

    assert {level: module.order(level) for level in POINTS} == POINTS
    assert {level: cr.evaluate(covenant, {"1": level}).points for level in POINTS} == POINTS
    assert dict(cr.score(covenant, pl.DataFrame(ROWS)).table["unit", "total"].rows()) == {"u0": 0, "u5": 5, "u10": 10}
    assert {result.card.unit: result.total for result in verification.standings} == {"u0": 0, "u5": 5, "u10": 10}
    assert not verification.warnings


@pytest.mark.parametrize(
    "renaming", ["rule.__name__ = name", "rule.__name__ = rule.__qualname__ = name + '_'"], ids=["local", "elsewhere"]
)
def test_a_rule_that_no_module_holds_is_pickled_as_its_formula(renaming, imported, tmp_path):
    module = imported(tmp_path, FACTORY.replace("rule.__name__ = rule.__qualname__ = name", renaming))
    bloc = cr.load(covenant_with(module.order), reports=ROWS)

    received = pickle.loads(pickle.dumps(bloc))

    assert received == bloc
    assert "10 of 10" in cr.score(received)["u10"].ledger.text("en")
    assert cr.verify(cr.record(received, registry=cr.Registry.of(module.sector))).standings["u5"].total == 5
    # Within one process, a copy still has the source from which accounts take the rule's parts.
    (line,) = copy.deepcopy(bloc).covenant.lines
    assert line.rule.function is module.order


WORKER = """
import sys
import covenant_rules as cr
import styled

bloc = cr.load(sys.argv[1], reports={rows!a}, registry=cr.Registry.of(styled.sector))
print(*(cr.score(bloc)[unit].total for unit in ("u0", "u5", "u10")))
"""


@pytest.mark.slow
def test_each_style_gives_the_same_points_in_a_worker(module, tmp_path):
    file = tmp_path / "covenant.yaml"
    file.write_text(cr.model.to_yaml(covenant_with(module.order)), encoding="utf-8")

    printed = subprocess.check_output([sys.executable, "-c", WORKER.format(rows=ROWS), file], cwd=tmp_path, text=True)

    assert printed.split() == ["0", "5", "10"]


def test_tools_still_read_the_annotations_of_a_rule(module):
    hints = get_type_hints(module.order, include_extras=True)

    assert hints["level"].__metadata__[0].names == tuple(POINTS)
    assert list(inspect.signature(module.order).parameters) == ["level"]


@pytest.mark.slow
def test_the_rule_of_a_script_with_an_alias_can_be_sent_by_value(tmp_path):
    pytest.importorskip("pyspark")
    script = tmp_path / "script.py"
    send = "import sys; from pyspark import cloudpickle; sys.stdout.buffer.write(cloudpickle.dumps(order))"
    script.write_text(STYLES["type alias"] + send, encoding="utf-8")

    rule = pickle.loads(subprocess.check_output([sys.executable, script]))

    assert rule("cao") == 10


MAIN_BLOCK = f"""{TOP}
import multiprocessing
from concurrent.futures import ProcessPoolExecutor
import covenant_rules as cr

if __name__ == "__main__":
    levels = RISING

    @declare
    def order(level: {LEVEL}, /) -> Points:
        return 5 * level

    bloc = cr.load(cr.covenant_of("Year", [cr.Criterion("1", "Level", 10, rule=order)]), reports={ROWS!a})
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        print(*(result.total for result in pool.submit(cr.score, bloc).result()))
"""


@pytest.mark.slow
def test_a_worker_scores_a_rule_from_the_main_block_of_a_script(tmp_path):
    script = tmp_path / "script.py"
    script.write_text(MAIN_BLOCK, encoding="utf-8")

    assert subprocess.check_output([sys.executable, script], text=True).split() == ["10", "5", "0"]


def test_a_pickle_keeps_a_function_that_the_worker_has(imported, tmp_path):
    module = imported(tmp_path, STYLES["plain"])

    (line,) = pickle.loads(pickle.dumps(cr.load(covenant_with(module.order)))).covenant.lines

    assert line.rule.function is module.order


def test_a_worker_scores_a_rule_whose_module_it_cannot_import(tmp_path, monkeypatch):
    file = tmp_path / "office_rules.py"
    file.write_text(STYLES["plain"], encoding="utf-8")
    spec = importlib.util.spec_from_file_location(file.stem, file)
    module = importlib.util.module_from_spec(spec)
    with monkeypatch.context() as host:
        host.setitem(sys.modules, file.stem, module)
        spec.loader.exec_module(module)
        sent = pickle.dumps(cr.load(covenant_with(module.order), reports=ROWS))

    assert [result.total for result in cr.score(pickle.loads(sent))] == [10, 5, 0]


# A source that runs again, among the names of its last run.


def test_each_style_gives_the_same_points_after_a_reload(module):
    importlib.reload(module)

    assert {level: cr.evaluate(covenant_with(module.order), {"1": level}).points for level in POINTS} == POINTS


def run_cell(source, names, file, monkeypatch):
    monkeypatch.setitem(linecache.cache, file, (len(source), None, source.splitlines(keepends=True), file))
    exec(compile(source, file, "exec"), names)


LATER = LEVEL.replace("levels", "LATER")
DEFINED_BELOW = {
    "type": single("Level", after=f"Level = {LEVEL}"),
    "quoted": single("'Level'", after=f"Level = {LEVEL}"),
    "__future__": FUTURE + single("Level", after=f"Level = {LEVEL}"),
    "alias": STYLES["type alias below"].replace("names=levels", "names=('thấp', 'vừa', 'cao')"),
    "constant": single(LATER, after="LATER = RISING"),
    "constant of an alias": single("Level", before=f"type Level = {LATER}", after="LATER = RISING"),
    "beside a star": single("Level", before="from math import *", after=f"Level = {LEVEL}"),
}


@pytest.mark.parametrize("style", DEFINED_BELOW)
def test_a_name_below_its_rule_is_not_taken_from_the_last_run(style, monkeypatch):
    names = {"__name__": "notebook"}
    source = DEFINED_BELOW[style]
    run_cell(source.replace("thấp", "kém"), names, "<first>", monkeypatch)
    run_cell(source, names, "<second>", monkeypatch)

    assert {level: cr.evaluate(covenant_with(names["order"]), {"1": level}).points for level in POINTS} == POINTS


def test_an_enum_below_its_rule_is_the_same_in_the_body_after_a_reload(imported, tmp_path):
    grade = "from enum import Enum\nclass Grade(Enum):\n    POOR = 'kém'\n    GOOD = 'tốt'"
    source = single('Annotated[Grade, Quantity("level", names=("kém", "tốt"))]', after=grade)
    module = importlib.reload(imported(tmp_path, source.replace("5 * level", "10 if level is Grade.GOOD else 1")))

    assert cr.evaluate(covenant_with(module.order), {"1": "tốt"}).points == 10


@pytest.mark.parametrize("before", ["from styled.types import *", "from .types import *", f"Level = {LEVEL}"])
def test_a_name_from_above_stays_although_it_is_defined_again_below(before, imported, tmp_path):
    source = single("Level", before=before, after=f"levels = RISING[::-1]\nLevel = {LEVEL}")

    assert imported(tmp_path, source, types=TYPES).order("cao") == 10


def test_a_name_that_a_function_has_set_stays_although_it_is_defined_again_below(imported, tmp_path):
    before = "def configure():\n    global LATER\n    LATER = RISING\nconfigure()"

    assert imported(tmp_path, single(LATER, before=before, after="LATER = RISING[::-1]")).order("cao") == 10


def test_the_variable_of_a_comprehension_does_not_hide_a_name_from_an_earlier_cell(monkeypatch):
    names = {"__name__": "notebook", "LATER": ("thấp", "vừa", "cao")}
    run_cell(single(LATER, after="sizes = [len(LATER) for LATER in RISING]"), names, "<first>", monkeypatch)
    run_cell("LATER = RISING[::-1]", names, "<second>", monkeypatch)

    assert names["order"]("cao") == 10


def test_a_variable_from_an_earlier_cell_stays_although_it_is_assigned_again_below(monkeypatch):
    names = {"__name__": "notebook", "LATER": ("thấp", "vừa", "cao")}
    run_cell(single(LATER, after="LATER = RISING[::-1]"), names, "<first>", monkeypatch)

    assert names["order"]("cao") == 10


def test_a_name_that_is_never_defined_is_reported_when_the_rule_is_read(imported, tmp_path):
    module = imported(tmp_path, single("Nowhere"))

    with pytest.raises(cr.CovenantError, match=r"P126.*Nowhere"):
        cr.Registry.of(module.sector)["own.order"]


# Another name for the type that stands beside a quantity.

NAMED_TYPES = """\
from decimal import Decimal
from enum import IntEnum
from typing import Literal, NewType

class Grade(IntEnum):
    POOR = 4
    GOOD = 9
"""


@pytest.mark.parametrize("alias", ["type Money = Decimal", "Money = NewType('Money', Decimal)"])
def test_a_decimal_under_another_name_is_still_a_decimal(alias, imported, tmp_path):
    source = counting(imports=NAMED_TYPES + alias, result="max(0, 5 + (count - 5) // 2)")
    module = imported(tmp_path, source.replace("Annotated[int", "Annotated[Money"))

    with pytest.raises(cr.CovenantError, match="E361"):
        cr.evaluate(covenant_with(module.rule), {"1": 2})


def test_an_enum_under_another_name_keeps_its_own_numbers(imported, tmp_path):
    annotation = 'Annotated[Mark, Quantity("level", names=("POOR", "GOOD"))]'
    source = single(annotation, before=f"{NAMED_TYPES}type Mark = Grade").replace("5 * level", "level + 1")
    module = imported(tmp_path, source)
    rule = cr.Registry.of(module.sector)["own.order"]

    assert [rule.points(name) for name in ("POOR", "GOOD")] == [5, 10]


def test_a_quantity_beside_an_alias_replaces_that_of_the_alias(imported, tmp_path):
    alias = 'type Few = Annotated[int, Quantity("count", low=0, high=5)]'
    module = imported(
        tmp_path, counting(imports=alias, result="count").replace("count: Annotated[int", "count: Annotated[Few")
    )

    assert cr.evaluate(covenant_with(module.rule), {"1": 7}).points == 7


def test_a_choice_may_add_to_the_words_of_an_alias(imported, tmp_path):
    source = counting(imports=f"{NAMED_TYPES}type Way = Literal['a', 'b']", result="count if way == 'b' else 0")
    module = imported(tmp_path, source.replace(", /)", ", /, *, way: Literal[Way, 'c'])"))
    rule = cr.Registry.of(module.sector)["own.rule"]

    assert [rule.points(7, way=way) for way in "abc"] == [0, 7, 0]


# Helpers and tables that come by `lazy import`.

HELPERS = """\
lazy from random import randint

TABLE = {1: 0.1, 7: 0.3}

def pairs(count): return int(count / 2)
def listed(count): return 10 * TABLE.get(count, 0)
def bonus(count): return 3 if (count > 5) is True else 0
def lucky(count): return randint(3, 3)
"""


def counting(imports, result):
    signature = 'rule(count: Annotated[int, Quantity("count", low=0, high=1000)], /) -> Points'
    return f"{TOP}{imports}\n@declare\ndef {signature}:\n    return min(10, {result})\n"


@pytest.mark.parametrize(
    ("imports", "result"),
    [
        ("lazy from styled.helpers import pairs", "pairs(count)"),
        ("lazy from styled.helpers import listed", "listed(count)"),
        ("lazy from styled.helpers import bonus", "bonus(count)"),
        ("lazy from styled.helpers import TABLE", "10 * TABLE.get(count, 0)"),
        ("lazy import styled.helpers", "styled.helpers.pairs(count)"),
        ("lazy from decimal import Decimal", "Decimal(count) // 2"),
        ("lazy import no_such_package", "count // 2 if count >= 0 else no_such_package.points"),
    ],
)
def test_a_lazily_imported_name_is_read_as_any_other(imports, result, imported, tmp_path):
    module = imported(tmp_path, counting(imports=imports, result=result), helpers=HELPERS)

    assert cr.Registry.of(module.sector)["own.rule"].points(count=7) == 3


def test_a_lazily_imported_helper_is_watched_like_any_other(imported, tmp_path):
    source = counting(imports="lazy from styled.helpers import listed", result="listed(count)")
    surroundings = Surroundings.of(imported(tmp_path, source, helpers=HELPERS).rule)

    assert not surroundings.may_have_changed()
    sys.modules["styled.helpers"].TABLE[7] = 0.5
    assert surroundings.may_have_changed()


@pytest.mark.parametrize("result", ["helpers.lucky(count)", "helpers.randint(3, 3)"])
def test_chance_does_not_hide_behind_a_lazy_import(result, imported, tmp_path):
    source = counting(imports="import styled.helpers as helpers", result=result)

    hazards = Survey.of(imported(tmp_path, source, helpers=HELPERS).rule).hazards

    assert [hazard.code for hazard in hazards] == ["P169"]
