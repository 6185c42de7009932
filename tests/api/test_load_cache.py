"""`load` compiles a covenant once, and answers as if it had compiled it anew."""

import gc
import importlib
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from random import Random
from shutil import copytree
from typing import Annotated
from unittest.mock import patch

import pytest
from attrs import evolve
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing
from covenant_rules._compiler.documents.value_keys import value_key
from covenant_rules._load import compiled_definition, definition_cache, year_parts
from covenant_rules._office.cli import run
from covenant_rules.plugin import Number, Points, Quantity, Sector

PLUGIN = '''
from typing import Annotated
from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

desk = Sector("desk", vi="Một cửa", en="Front desk", api=1)

@desk.rule(vi="Phần", en="Share", better="higher")
def part(value: Annotated[Number, Quantity("percent", low=0, high=100)], /, *, points: Points) -> Points:
    """A share of the points."""
    return points * value / {}

@hookimpl
def covenant_rules_sector():
    return desk
'''


def covenant(points=60, rule="core.percentage", measure="share", **more):
    criterion = {"id": "1.1", "title": "Share", "points": points, "rule": rule, "from": {"value": measure}}
    return {
        "covenant": "own",
        "edition": "2026",
        "title": "Own",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {"share": {"title": "Share", "unit": "percent", "low": 0, "high": 100}},
        "contents": [{"id": "1", "title": "Tasks", "points": points, "criteria": [criterion]}],
        **more,
    }


def total(what, share=50, measure="share", **parts):
    return cr.score(cr.load(what, reports=[{"unit": "a", measure: share}], **parts))["a"].total


def desk(divisor):
    sector = Sector("desk", vi="Một cửa", en="Front desk", api=1)

    @sector.rule(vi="Phần", en="Share", better="higher")
    def part(value: Annotated[Number, Quantity("percent", low=0, high=100)], /, *, points: Points) -> Points:
        """A share of the points."""
        return points * value / divisor

    return sector, part


@pytest.fixture
def compiled():
    with patch.object(compiled_definition, "read_covenant", wraps=compiled_definition.read_covenant) as read_covenant:
        yield read_covenant


@pytest.mark.parametrize("form", ["dict", "object", "bytes", "open file", "folder", "workbook"])
def test_other_reports_compile_nothing(form, compiled, tmp_path):
    text = m.to_yaml(covenant()).encode()
    (tmp_path / "covenant.yaml").write_bytes(text)
    workbook = tmp_path / "other" / "covenant.xlsx"
    if form == "workbook":
        workbook.parent.mkdir()
        assert run(["sheet", str(tmp_path), "--out", str(workbook)]) == 0
    make = {
        "dict": covenant,
        "object": lambda: m.read(m.Covenant, text),
        "bytes": lambda: text,
        "open file": lambda: BytesIO(text),
        "folder": lambda: tmp_path,
        "workbook": lambda: workbook,
    }[form]
    compiled.reset_mock()

    assert [total(make(), share) for share in (10, 50, 100)] == [6, 30, 60]
    assert compiled.call_count == 1


def test_evaluate_and_load_share_a_covenant(compiled):
    written = covenant(title="Loaded by both")

    assert cr.evaluate(written, {"share": 50}).points == total(written) == 30
    assert compiled.call_count == 1


def test_a_changed_file_of_the_same_size_and_time_is_read(tmp_path):
    path = tmp_path / "covenant.yaml"
    totals = []
    for points in (60, 80):
        path.write_text(m.to_yaml(covenant(points)), encoding="utf-8")
        os.utime(path, (0, 0))
        totals.append(total(tmp_path))

    assert totals == [30, 40]


def test_a_file_that_changes_while_it_is_read_is_not_kept(tmp_path):
    path = tmp_path / "covenant.yaml"
    path.write_text(m.to_yaml(covenant(60)), encoding="utf-8")
    read_data = year_parts.read_data

    def change_and_read(*arguments):
        path.write_text(m.to_yaml(covenant(80)), encoding="utf-8")
        return read_data(*arguments)

    with patch.object(year_parts, "read_data", change_and_read):
        assert total(tmp_path) == 40
    path.write_text(m.to_yaml(covenant(60)), encoding="utf-8")

    assert total(tmp_path) == 30


def test_changed_registrations_and_awards_are_read():
    def conclusion(title, least):
        classes = [
            {"id": "good", "title": "Good", "points": f">= {least}"},
            {"id": "weak", "title": "Weak", "points": f"< {least}"},
        ]
        bloc = cr.load(
            covenant(),
            registrations={"covenant": "own", "units": [{"unit": "a", "title": title}]},
            reports=[{"unit": "a", "share": 50}],
            awards={"covenant": "own", "compare": "rounded", "classes": classes},
        )
        return bloc.registrations[0].title.vi, cr.conclude(cr.score(bloc)).classes["a"]

    assert [conclusion("An", 30), conclusion("Hòa", 30), conclusion("Hòa", 31)] == [
        ("An", "good"),
        ("Hòa", "good"),
        ("Hòa", "weak"),
    ]


def test_a_warning_names_the_folder_that_was_loaded(tmp_path):
    written = covenant()
    written["measures"]["idle"] = written["measures"]["share"] | {"title": "Idle"}
    for name in ("a", "b", "a"):
        (tmp_path / name).mkdir(exist_ok=True)
        path = tmp_path / name / "covenant.yaml"
        path.write_text(m.to_yaml(written), encoding="utf-8")
        warnings = cr.load(path.parent).warnings

        assert {"W301", "W315"} <= {warning.code for warning in warnings}
        assert {warning.span.file for warning in warnings} == {str(path)}


def test_functions_of_one_name_are_told_apart(compiled):
    whole = desk(100)[1]
    half = desk(200)[1]

    assert [total(covenant(rule=rule)) for rule in (whole, whole, half, whole)] == [30, 30, 15, 30]
    assert compiled.call_count < 4


def test_registries_that_are_equal_are_told_apart():
    registries = [cr.Registry.of(desk(divisor)[0]) for divisor in (100, 200)]

    assert registries[0] == registries[1]
    assert [total(covenant(rule="desk.part"), registry=registry) for registry in registries] == [30, 15]


def test_a_changed_measure_of_a_sector_is_read():
    def registry(high):
        sector = Sector("desk", vi="Một cửa", en="Front desk", api=1)
        sector.measure("rate", Quantity("percent", low=0, high=high), vi="Tỷ lệ", en="Rate")
        return cr.Registry.of(sector)

    written = covenant(measure="desk.rate")
    assert total(written, 50, "desk.rate", registry=registry(100)) == 30
    with pytest.raises(cr.SpecError, match="E156"):
        total(written, 50, "desk.rate", registry=registry(40))


def test_a_plugin_that_is_imported_anew_or_switched_off_is_noticed(install, monkeypatch):
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    written = covenant(rule="desk.part")
    install("desk", PLUGIN.format(100))
    before = total(written)
    install("desk", PLUGIN.format(200))
    importlib.reload(sys.modules["zz_desk_plugin"])

    assert (before, total(written)) == (30, 15)
    monkeypatch.setenv("COVENANT_RULES_PLUGINS", "courts")
    with pytest.raises(cr.SpecError, match="E205"):
        total(written)


def test_a_plugin_that_no_covenant_names_is_not_imported(install):
    install("desk", PLUGIN.format(100))

    assert [total(covenant()) for _ in range(2)] == [30, 30]
    assert "zz_desk_plugin" not in sys.modules


def test_a_replay_shares_no_covenant():
    today = cr.load(covenant()).covenant
    with undoing(["gap-stays-in-its-period"]):
        replayed = cr.load(covenant()).covenant

    assert replayed is not today
    assert cr.load(covenant()).covenant is today


def test_fifty_covenants_stay_and_the_oldest_go(compiled):
    covenants = [covenant(points) for points in range(1, 51)]
    for written in covenants * 2:
        cr.load(written)
    assert compiled.call_count == 50

    for points in range(51, definition_cache.MAX_DEFINITIONS + 2):
        cr.load(covenant(points))
    compiled.reset_mock()
    cr.load(covenants[1])
    assert compiled.call_count == 0
    cr.load(covenants[0])
    assert compiled.call_count == 1


def test_a_full_cache_holds_only_the_newest_and_those_that_recur(compiled, monkeypatch):
    def is_compiled(points):
        compiled.reset_mock()
        assert total(covenant(points)) == points // 2
        return compiled.called

    monkeypatch.setattr(definition_cache, "MAX_DEFINITIONS", 8)
    assert all(map(is_compiled, range(10, 100, 10)))

    assert [is_compiled(points) for points in (90, 50)] == [False, True]
    assert all(map(is_compiled, (110, 120, 130)))
    assert [is_compiled(points) for points in (90, 50, 110)] == [False, False, True]


def monthly(number, lines=1):
    criteria = [m.Criterion(f"c{line}", "Share", 10, rule="core.percentage") for line in range(lines)]
    months = [m.Period(f"t{month}", f"Month {month}", 1) for month in range(1, 13)]
    return cr.covenant_of(f"Staff {number}", criteria, periods=months)


@pytest.mark.parametrize("use", [cr.load, lambda written: cr.evaluate(written, {})], ids=["load", "evaluate"])
def test_six_monthly_covenants_stay_and_the_oldest_go(use, compiled):
    for number in [*range(6), *range(6)]:
        use(monthly(number))
    assert compiled.call_count == 6

    use(monthly(6))
    use(monthly(1))
    assert compiled.call_count == 7
    use(monthly(0))
    assert compiled.call_count == 8


def test_a_long_monthly_covenant_takes_the_room_of_several(compiled):
    for number in (0, 1, 2, 1, 0):
        cr.load(monthly(number, lines=60))

    assert compiled.call_count == 4


def test_the_texts_that_are_kept_are_bounded(compiled, monkeypatch):
    size = len(cr.load(covenant(10)).texts["covenant.yaml"])
    monkeypatch.setattr(definition_cache, "MAX_CHARACTERS", 4 * size)
    for points in (20, 30, 40, 50, 10):
        cr.load(covenant(points))

    assert compiled.call_count == 6


@pytest.mark.slow
def test_no_report_is_kept():
    rows = [{"unit": f"passing-{number}", "share": number % 100} for number in range(300)]
    cr.score(cr.load(covenant(), reports=rows)).to_json()
    gc.collect()

    assert not [value for value in gc.get_objects() if type(value) is cr.Report and value.unit.startswith("passing-")]


def test_threads_get_their_own_totals():
    cases = [(points, share) for share in range(10, 30) for points in (100, 200, 300)]
    with ThreadPoolExecutor(8) as pool:
        totals = list(pool.map(lambda case: total(covenant(case[0]), case[1]), cases))

    assert totals == [points * share // 100 for points, share in cases]


def outcome(load):
    try:
        bloc = load()
    except cr.CovenantError as error:
        return error.diagnostics
    return bloc, bloc.warnings, bloc.texts, cr.score(bloc).to_dict()


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_a_drawn_year_is_loaded_as_if_it_were_new(seed):
    """Its reports have gaps and marks; they come whole, in part, with a bad cell, and not at all."""
    year = year_of(seed, linked=seed % 3 == 0)
    random = Random(seed)
    bad = [row | {"value": "many"} for row in year.rows[:1]]
    series = [random.sample(year.rows, len(year.rows) // 2), bad + year.rows[1:], [], year.rows]
    years = [evolve(year, rows=rows) for rows in series]
    with patch.object(compiled_definition, "_key_of_definition", lambda _: None):
        expected = [outcome(each.load) for each in years]

    assert [outcome(each.load) for each in years] == expected
    assert year.load().covenant is year.load().covenant


@pytest.mark.slow
def test_a_real_year_is_checked_as_if_it_were_new(pytestconfig, tmp_path):
    folder = copytree(pytestconfig.rootpath / "specs/tien-giang/moi-truong/mau", tmp_path / "year")
    assert (
        run(["papers", str(folder), "--only", "bien-ban", "--out", str(tmp_path / "papers")]) == 0
    )  # asks for no advice
    again = [cr.check(folder) for _ in range(2)]
    compiled_definition.RECENT_DEFINITIONS.clear()

    assert again == [cr.check(folder)] * 2


def test_units_that_sign_alike_share_what_they_signed():
    given = cr.definition(cr.load("specs/kien-giang/khoi-1/2017-illustration"))
    first, other, *_ = given["registrations"]["units"]
    units = [first, first | {"unit": "twin", "title": "Twin"}, other]
    bloc = cr.load(given["covenant"], registrations=given["registrations"] | {"units": units})
    one, twin, stranger = (registration.slots["1.1"] for registration in bloc.registrations)
    assert one is twin
    assert one != stranger


@pytest.mark.skipif(not hasattr(os, "fork"), reason="needs fork")
@pytest.mark.filterwarnings("ignore:.*fork")
def test_a_fork_does_not_inherit_a_held_lock():
    cache = definition_cache.DefinitionCache()
    with cache._lock:
        child = os.fork()
        if not child:
            os._exit(cache._lock.locked())

    assert os.waitpid(child, 0)[1] == 0


def test_the_key_of_a_workbook_does_not_hold_it():
    workbook = bytes(100_000)

    assert len(repr(value_key(workbook))) < 1000
    assert value_key(workbook) == value_key(bytes(100_000)) != value_key(workbook + b"1")
