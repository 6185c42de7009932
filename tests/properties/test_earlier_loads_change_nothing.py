"""A year has the same points, accounts and diagnostics whatever was loaded before it."""

from copy import deepcopy
from functools import partial
from pathlib import Path
from unittest.mock import patch

import pytest
from attrs import evolve
from tests.properties.desk import desk
from tests.properties.effort import examples
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing
from covenant_rules._engine.scoring import compiled, period_builder, whole
from covenant_rules._load import report_files as readers
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS
from covenant_rules._load.tabular import bundlers

COUNT = {"unit": "count", "low": 0, "high": 100}


def outcome(load):
    try:
        bloc = load()
    except cr.CovenantError as error:
        return error.diagnostics
    standings = cr.score(bloc)
    account = standings[bloc.registrations[0].unit].ledger
    warnings = [(warning.span, warning.message("en")) for warning in bloc.warnings]
    return bloc.covenant, bloc.covenant.parts, standings.to_dict(), account.text("en"), warnings


def after(*loads):
    """Return the outcome of the last of *loads*, when nothing but the others is remembered."""
    RECENT_DEFINITIONS.clear()
    return [outcome(load) for load in loads][-1]


def neighbours(year):
    """Return years of other signers under the same covenant, and under one with another number or title."""
    registrations = deepcopy(year.registrations)
    registrations["units"][0]["title"] = "Another signer"
    other = evolve(year, registrations=registrations, rows=year.rows[::2])
    renumbered = deepcopy(year.covenant)
    renumbered["rounding"]["decimals"] = int(renumbered["rounding"]["decimals"]) + 1
    retitled = deepcopy(year.covenant)
    retitled["contents"][0]["criteria"][0]["title"] = "Another title"
    return other, evolve(other, covenant=renumbered), evolve(other, covenant=retitled)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(examples(200) // 2))
def test_a_drawn_year_is_the_same_after_its_neighbours(seed):
    year = year_of(seed, linked=seed % 5 == 0, complete=seed % 2 == 0)
    earlier = [neighbour.load for neighbour in neighbours(year)]

    assert after(*earlier, year.load) == after(year.load)


def load(registry, unit="a", *, points=60, title="Share", slot=None, signed=None, awards=None):
    criteria = [{"id": "1.1", "title": "Share", "points": points, "rule": "desk.part", "from": {"value": "desk.rate"}}]
    units = [{"unit": unit, "title": unit}]
    if slot is not None:
        criteria.append(
            {"id": "1.2", "title": "Own", "points": 40, "registered": {"unfilled": "pending", "with": slot}}
        )
        units[0]["slots"] = {"1.2": {"use": "desk.by_rate", "with": {"target": 80}}}
    covenant = {
        "covenant": "own",
        "edition": "2026",
        "title": title,
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [{"id": "1", "title": "Tasks", "points": 100, "criteria": criteria}],
    }
    registrations = {"covenant": "own", "units": units} | (signed or {})
    reports = [{"unit": unit, "desk.rate": 50}]
    return cr.load(covenant, registry=registry, registrations=registrations, reports=reports, awards=awards)


def own_measures(**more):
    return {"measures": {"done": {"title": "Done", **COUNT, **more}, "due": {"title": "Due", **COUNT}}}


ASKING_FOR_FILES = {
    "covenant": "own",
    "compare": "rounded",
    "awards": [
        {
            "id": "busy",
            "title": "Busy",
            "quota": {"at_most": "none"},
            "when": [{"measure": {"of": "desk.files", "is": ">= 1"}}],
        }
    ],
}
PROPORTION = {"below": "proportion"}


@pytest.mark.parametrize(
    ("earlier", "own", "total"),
    [
        ({}, {}, 30),
        ({"points": 80}, {}, 30),
        ({"title": "Another"}, {}, 30),
        ({"signed": own_measures(part_of="due")}, {"signed": own_measures()}, 30),
        ({"awards": ASKING_FOR_FILES}, {}, 30),
        ({}, {"awards": ASKING_FOR_FILES}, 30),
        ({"slot": PROPORTION}, {"slot": PROPORTION}, 55),
        ({"slot": {"below": "nothing"}}, {"slot": PROPORTION}, 55),
        ({"slot": PROPORTION | {"each": 1, "most": 2}}, {"slot": PROPORTION | {"each": 1}}, 55),
    ],
)
def test_a_year_is_the_same_after_one_that_differs_in_one_thing(earlier, own, total):
    registry = desk()
    year = partial(load, registry, **own)
    alone = after(partial(load, desk(), **own))  # a sector's ready criteria remember too

    assert after(partial(load, registry, "b", **earlier), year) == alone
    assert cr.score(year())["a"].total == total
    assert cr.score(load(registry, "b", **earlier))["b"].total is not None


def bloc_with_slot(covenant, unit, use, figures):
    registration = m.Registration(unit, unit, slots={"own": m.Filling(use=use, with_={"target": 80})})
    reports = [{"unit": unit, "share": 50, **figures}]
    return cr.check(covenant, registrations=[registration], reports=reports)


@pytest.mark.parametrize("order", [("police", "courts"), ("courts", "police")])
def test_two_blocs_of_one_text_each_get_the_checks_of_their_own_slots(order):
    """Each reports 12 cases of 10, under the indicator that it chose."""
    slot = m.Criterion("own", "Own", 40, registered=m.Slot("pending", with_=PROPORTION))
    covenant = cr.covenant_of("Common", [m.Criterion("share", "Share", 60, rule="core.percentage"), slot])
    indicators = {"police": "police.clearance", "courts": "courts.civil_settlement"}
    RECENT_DEFINITIONS.clear()

    for unit in order:
        ready = m.Criterion("1", "Work", 1, use=indicators[unit], with_={"target": 80})
        (pair,) = cr.load(cr.covenant_of("Alone", [ready])).covenant.parts
        sound = bloc_with_slot(covenant, unit, indicators[unit], {pair.part: 8, pair.whole: 10})
        faulty = bloc_with_slot(covenant, unit, indicators[unit], {pair.part: 12, pair.whole: 10})

        assert [problem for problem in sound if problem.severity == "error"] == []
        assert sorted(problem.code for problem in faulty if problem.severity == "error") == ["E270"]


@pytest.mark.parametrize("difference", [{"divisor": 200}, {"words": "Other"}, {"rate": "Other"}])
def test_a_year_is_the_same_after_one_with_another_plugin_of_that_name(difference):
    year = partial(load, desk())

    assert after(partial(load, desk(**difference), "b"), year) == after(year)


def test_signers_share_one_formula_and_keep_their_digests():
    registry = desk()
    with patch.object(compiled, "build_whole_formula", wraps=compiled.build_whole_formula) as built:
        blocs = [load(registry, unit) for unit in "abc"]
        totals = [result.total for bloc in blocs for result in cr.score(bloc)]

    assert (totals, built.call_count) == ([30, 30, 30], 1)
    assert len({bloc.covenant.digest for bloc in blocs}) == 3


@pytest.fixture
def built():
    """Return what gives the ids of the criteria that were built so far."""
    build = period_builder.PeriodBuilder.build_criterion
    with patch.object(period_builder.PeriodBuilder, "build_criterion", autospec=True, side_effect=build) as spy:
        yield lambda: [call.args[1].id for call in spy.call_args_list]


def test_a_criterion_is_built_once_for_all_choices_and_signers(built):
    registry = desk()
    for unit, use in {"a": "desk.by_rate", "b": "desk.by_other"}.items():
        units = [{"unit": unit, "title": unit, "slots": {"1.2": {"use": use, "with": {"target": 80}}}}]
        cr.score(load(registry, unit, slot=PROPORTION, signed={"units": units}))

    assert built().count("1.1") == 1


def test_a_replay_neither_takes_nor_leaves_a_prepared_criterion(built):
    covenant = load(desk()).covenant
    today = whole.build_whole_formula(covenant).nodes["1.1"]
    with undoing(["caps-see-rounded-points"]):
        whole.build_whole_formula(covenant)

    assert built() == ["1.1", "1.1"]
    assert whole.build_whole_formula(covenant).nodes["1.1"] is today


DECREE = Path("specs/nghi-dinh-335/2026/cong-chuc/covenant.yaml")


@pytest.fixture
def agency(tmp_path, monkeypatch):
    """Return what loads a folder of two officials. The second has the *task* and the *mark*, and is bundled."""
    monkeypatch.setattr(readers, "LARGE_CSV_BYTES", 0)

    def load_agency(name, task="1.5,12,9,2,1", mark="2.25", *, each_fault=25, undone=()):
        reports = tmp_path / name
        reports.mkdir(exist_ok=True)
        tasks = ["unit,period,task,coefficient,assigned,done,defects,late", "a,t1,A,1,5,5,0,0", f"{name},t1,A,{task}"]
        marks = ["unit,measure,value", "a,1.1@t1,2", f"{name},1.1@t1,{mark}"]
        (reports / "tasks.csv").write_text("\n".join(tasks), encoding="utf-8")
        (reports / "marks.csv").write_text("\n".join(marks), encoding="utf-8")
        covenant = DECREE.read_bytes().replace(b"each_fault: 25", b"each_fault: %d" % each_fault)
        units = [{"unit": unit, "title": unit, "post": "chuyen-mon"} for unit in ("a", name)]
        try:
            with undoing(undone):
                bloc = cr.load(covenant, registrations={"covenant": "nghi-dinh-335", "units": units}, reports=reports)
        except cr.CovenantError as error:
            return None, error.diagnostics
        return bloc.at("final")[name].values, bloc.warnings

    RECENT_DEFINITIONS.clear()
    return load_agency


@pytest.mark.slow
@pytest.mark.parametrize(
    "cells",
    [
        {"task": "1.5,12,9,2,"},
        {"task": "1.5,-12,9,2,1"},
        {"task": "12,1.5,9,2,1"},  # 1.5 is a coefficient, but not a count
        {"task": "1,5,12,9,2,1"},
        {"task": '"1,5",1.200,9,2,1'},
        {"task": "1000,1000000,9,2,1"},
        {"mark": "12"},
        {"mark": "2.1"},
    ],
)
def test_an_odd_cell_and_a_plain_one_are_read_alike_in_either_order(cells, agency):
    odd_alone = agency("odd", **cells)
    plain_after_odd = agency("plain")
    RECENT_DEFINITIONS.clear()

    assert agency("plain") == plain_after_odd != odd_alone
    assert agency("odd", **cells) == odd_alone
    assert agency("odd", **cells) == odd_alone  # a fault is reported again


@pytest.mark.slow
def test_a_task_is_weighed_once_for_all_agencies_under_one_covenant(agency):
    """At 1.5, nine done with two defects are 1.5 x (9 - 2 x 25 %), or 1.5 x (9 - 2 x 50 %)."""
    with patch.object(bundlers, "task_counts", wraps=bundlers.task_counts) as weighed:
        loads = [agency("b"), agency("c", each_fault=50), agency("d")]

    assert [figures["work.good@t1"] for figures, _ in loads] == [12.75, 12, 12.75]
    assert weighed.call_count == 2


@pytest.mark.slow
def test_a_replay_neither_takes_nor_leaves_a_parsed_number(agency):
    load_today = partial(agency, "b", "1.5,12.000,9,2,1")
    today = load_today()
    replayed, _ = load_today(undone=["dot-may-group-thousands"])

    assert replayed["work.assigned@t1"] == 18
    assert [error.code for error in today[1]] == ["E160"]  # it may mean 12 or 12,000
    assert load_today() == today
