"""A loop of `evaluate` builds each thing once, and answers as the first call does."""

import copy
import pickle
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from fractions import Fraction
from typing import Annotated
from unittest.mock import patch

import numpy as np
import pytest
from tests.properties.invariants import Run
from tests.properties.named_figures import by_names, compare_ways
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._api import evaluate as evaluation
from covenant_rules._load import recent
from covenant_rules._load.reports.repeated_figures import MANY_CALLS
from covenant_rules.plugin import Number, Points, Quantity, Sector

OFTEN = 2 * MANY_CALLS


def on_time(target=90):
    return cr.Criterion(
        "1", "On time", 60, rule="core.achievement", with_={"target": target}, from_={"actual": "share"}
    )


def covenant(source="share", **measures):
    contents = [
        m.Content("1", "Tasks", 60, [m.Criterion("1.1", "Share", 60, rule="core.percentage", from_={"value": source})])
    ]
    measures = measures or {"share": m.Measure("Share", "percent", low=0, high=100, decimals=2)}
    return m.Covenant("own", "2026", "Own", contents=contents, measures=measures, when_missing="pending", **m.USUAL)


@pytest.fixture
def loads():
    recent._recent_criterion.cache_clear()
    with patch.object(recent, "load", wraps=recent.load) as load:
        yield load


@pytest.mark.parametrize(("make", "most"), [(on_time, 60), (covenant, 54), (lambda: m.to_dict(covenant()), 54)])
def test_equal_definitions_are_loaded_once(make, most, loads):
    points = [cr.evaluate(make(), {"share": share}).points for share in (0, 45, 90)]

    assert points == [0, most / 2, most]
    assert loads.call_count == 1


def test_a_ready_criterion_is_loaded_once_for_each_target(loads):
    clearance = cr.Registry.discover().ready("police.clearance")
    figures = {"solved_cases": 80, "offences": 100}

    points = [cr.evaluate(clearance, figures, points=30, settings={"target": target}).points for target in (75, 85, 75)]

    assert (points, loads.call_count) == ([30, 0, 30], 2)


def test_a_dict_that_was_changed_is_loaded_again():
    written = m.to_dict(covenant())
    before = cr.evaluate(written, {"share": 34}).points
    written["rounding"]["decimals"] = 0

    assert (before, cr.evaluate(written, {"share": 34}).points) == (Fraction("20.4"), 20)


def test_true_is_not_taken_for_a_target_of_one():
    assert cr.evaluate(on_time(1), {"share": 1}).points == 60
    with pytest.raises(cr.SpecError):
        cr.evaluate(on_time(target=True), {"share": 1})


def test_a_rule_that_is_defined_anew_is_used():
    def defined(share):
        sector = Sector("desk", vi="Một cửa", en="Front desk", api=1)

        @sector.rule(vi="Phần", en="Share", better="higher")
        def part(done: Annotated[Number, Quantity("percent", low=0, high=100)], /, *, points: Points) -> Points:
            """A share of the points."""
            return points * done / 100 / share

        return sector, part

    by_function = [
        cr.evaluate(cr.Criterion("1", "Part", 60, rule=defined(share)[1]), {"done": 100}) for share in (1, 2)
    ]
    by_name = cr.Criterion("1", "Part", 60, rule="desk.part")
    by_registry = [cr.evaluate(by_name, {"done": 100}, registry=cr.Registry.of(defined(share)[0])) for share in (1, 2)]

    assert [result.points for result in (*by_function, *by_registry)] == [60, 30, 60, 30]


def test_a_sector_that_is_switched_off_is_not_remembered(monkeypatch):
    clearance = cr.Registry.discover().ready("police.clearance")
    cr.evaluate(clearance, {}, points=30, settings={"target": 75})
    monkeypatch.setenv("COVENANT_RULES_PLUGINS", "courts")

    with pytest.raises(cr.SpecError, match="E205"):
        cr.evaluate(clearance, {}, points=30, settings={"target": 75})


def test_a_folder_is_read_again_only_when_it_changes(tmp_path, loads):
    path = tmp_path / "covenant.yaml"
    path.write_text(m.to_yaml(covenant()), encoding="utf-8")
    before = [cr.evaluate(tmp_path, {"share": 34}).points for _ in range(2)]
    path.write_text(
        path.read_text(encoding="utf-8").replace("half_up", "down").replace("decimals: 2", "decimals: 0"),
        encoding="utf-8",
    )

    assert before == [Fraction("20.4")] * 2
    assert (cr.evaluate(tmp_path, {"share": 34}).points, loads.call_count) == (20, 2)


def test_the_shortcut_gives_a_whole_result():
    bloc = cr.load(covenant())
    figures = {"share": 96.5}
    first, *_, last = [cr.evaluate(bloc, figures) for _ in range(OFTEN)]
    figures["share"] = 0

    assert last.points == Fraction("57.9")
    assert copy.copy(last) == pickle.loads(pickle.dumps(last)) == last == first
    assert (repr(last), last.text("en")) == (repr(first), first.text("en"))


def test_the_contents_are_read_without_scoring_again():
    bloc = cr.load(covenant())
    for _ in range(MANY_CALLS):
        cr.evaluate(bloc, {"share": 10})

    with patch.object(evaluation, "with_figures", wraps=evaluation.with_figures) as ordinary:
        result = cr.evaluate(bloc, {"share": 50})
        assert str(result.decimal) == "30.00"
        assert (result.card.contents["1"].points.exact, ordinary.call_count) == (30, 0)
        assert (result.card.criteria["1.1"].points.exact, result.card.stated) == (30, ())
        assert "30" in result.text("en")
        assert ordinary.call_count == 1


def test_the_shortcut_knows_a_content_of_another_post():
    written = m.to_dict(covenant())
    other = {"id": "2.1", "title": "Leading", "points": 40, "rule": "core.percentage", "from": {"value": "share"}}
    written["contents"].append(
        {"id": "2", "title": "Staff", "points": 40, "not_applicable": "rescale_sheet", "criteria": [other]}
    )
    written["posts"] = {"head": ["2"], "clerk": []}
    bloc = cr.load(written, registrations={"covenant": "own", "units": [{"unit": "a", "title": "A", "post": "clerk"}]})

    assert compare_ways(bloc, "a", [{"share": share} for share in (10, 20, 30)]) == 2
    assert not cr.evaluate(bloc, {"share": 50}, unit="a").card.contents["2"].applies


def test_fifty_covenants_in_rotation_are_loaded_once(loads):
    covenants = [m.to_dict(covenant()) | {"edition": str(number)} for number in range(50)]
    for written in covenants * 2:
        cr.evaluate(written, {"share": 50})

    assert loads.call_count == 50


def test_units_that_registered_alike_share_the_shortcut():
    loaded = cr.load(covenant()).covenant

    with patch.object(evaluation, "with_figures", wraps=evaluation.with_figures) as ordinary:
        results = [cr.evaluate(loaded, {"share": number}, unit=f"xa-{number}") for number in range(OFTEN)]
        assert ordinary.call_count == MANY_CALLS

    assert (results[-1].points, results[-1].card.unit) == (Fraction(60 * (OFTEN - 1), 100), f"xa-{OFTEN - 1}")


def signed(targets, **more):
    """Return a bloc where a target below 70 costs 5 points, and so does each day of signing late."""
    written = m.to_dict(covenant()) | {"registration_due": "2026-01-10"}
    slot = {"id": "1.1", "title": "Own", "points": 60, "registered": {"unfilled": "pending", "floors": {"target": 70}}}
    faults = [
        {
            "id": fact,
            "title": fact,
            "points": 20,
            "rule": "core.declining",
            "with": {"each": 5},
            "from": {"count": f"registration.{fact}"},
        }
        for fact in ("below_floor", "days_late")
    ]
    written["contents"] = [{"id": "1", "title": "Tasks", "points": 100, "criteria": [slot, *faults]}]
    filling = {"rule": "core.achievement", "with": {"target": "registered"}, "from": {"actual": "share"}}
    units = [
        {
            "unit": unit,
            "title": unit,
            "bloc": unit,
            "signed": "2026-01-10",
            "slots": {"1.1": filling},
            "targets": {"1.1": {"target": target}},
        }
        | more.get(unit, {})
        for unit, target in targets.items()
    ]
    return cr.load(written, registrations={"covenant": "own", "units": units})


def test_units_with_other_targets_and_blocs_share_the_shortcut():
    targets = {f"xa-{number}": 70 + Fraction(number, 4) for number in range(OFTEN)}
    bloc = signed(targets)

    with patch.object(evaluation, "with_figures", wraps=evaluation.with_figures) as ordinary:
        points = [cr.evaluate(bloc, {"share": 50}, unit=unit).card.unrounded.exact for unit in targets]

    assert points == [40 + 60 * 50 / target for target in targets.values()]
    assert ordinary.call_count == MANY_CALLS


def test_a_shared_shortcut_leaves_each_unit_its_own_registration():
    targets = {"usual": 75, "low": 60, "late": 75, "guest": 75, "silent": 75}
    bloc = signed(
        targets, late={"signed": "2026-01-12"}, guest={"ranked": False, "because": "new"}, silent={"targets": {}}
    )
    for _ in range(OFTEN):
        cr.evaluate(bloc, {"share": 50}, unit="usual")

    results = [cr.evaluate(bloc, {"share": 50}, unit=unit) for unit in targets]

    assert [result.points for result in results] == [40 + 40, 50 + 35, 40 + 30, 40 + 40, None]
    assert results[3].card.status == "excluded"


@pytest.mark.parametrize(
    ("what", "name"),
    [
        (covenant(share=m.Measure("Share", "percent", low=0, high=100, decimals=2)), "share"),
        (covenant(share=m.Measure("Share", "percent", low="0.5", high="99.5", decimals=1)), "share"),
        (covenant(share=m.Measure("Share", "percent", low=0, high=100, decimals=9)), "share"),
        (covenant(share=m.Measure("Share", "percent", low=0, high=100, decimals=0)), "share"),
        (cr.Criterion("1", "Meetings", 100, graded="0.5"), "1"),
        (cr.Criterion("1", "Meetings", 100, graded="2.5"), "1"),
        (cr.Criterion("1", "Plan", 10, rule="core.yes_no", with_={"yes": 10, "no": 2}), "met"),
        (on_time(), "share"),
    ],
)
def test_every_kind_of_value_is_read_alike(what, name):
    numbers = [
        50,
        0,
        -0.0,
        0.4,
        0.5,
        0.95,
        1,
        1.005,
        1.5,
        5,
        7.5,
        33.3,
        50.0,
        57.99999999999999,
        0.1 + 0.2,
        12.3456789,
        99.5,
        99.75,
        100,
        101,
        -1,
    ]
    others = [
        10**400,
        1e300,
        float("nan"),
        float("inf"),
        True,
        False,
        None,
        2,
        "50",
        "50,5",
        "50 %",
        "",
        Decimal("7.50"),
        Decimal("NaN"),
        Fraction(1, 3),
    ]
    arrays = [np.float64(2.5), np.float32(90.5), np.int64(7), np.bool_(1), [50], {}]
    series = [{name: value} for value in (*numbers, *others, *arrays)]

    assert compare_ways(what, None, series) > 3


def test_a_part_above_its_whole_is_still_refused():
    count = m.Measure("Count", "count", low=0, high=100)
    ratio = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}
    bloc = cr.load(covenant(ratio, done=count, due=count))
    for _ in range(OFTEN):
        assert cr.evaluate(bloc, {"done": 1, "due": 4}).points == 15

    with pytest.raises(cr.SpecError, match="E521"):
        cr.evaluate(bloc, {"done": 5, "due": 4})


def test_threads_get_their_own_points(loads):
    cases = [(target, share) for share in range(50) for target in (50, 60, 75, 100)] * 2

    with ThreadPoolExecutor(8) as pool:
        points = list(pool.map(lambda case: cr.evaluate(on_time(case[0]), {"share": case[1]}).points, cases))

    assert points == [Fraction(60 * share, target) for target, share in cases]
    assert loads.call_count <= 4 * 8


@pytest.mark.slow
@pytest.mark.parametrize("linked", [False, True])
def test_the_shortcut_answers_for_years_of_the_shared_strategy(linked):
    assert sum(by_names(Run(year_of(seed, linked=linked)), None) for seed in range(10)) > 5


@pytest.mark.slow
def test_an_official_without_subordinates_is_scored_without_the_others(pytestconfig):
    bloc = cr.load(pytestconfig.rootpath / "specs/nghi-dinh-335/2026/cong-chuc")
    figures = bloc.at("final")["a1"].values
    total = cr.score(bloc)["a1"].total

    with patch("covenant_rules._load.links.own_results._settle") as settle:
        assert cr.evaluate(bloc, figures, unit="a1").points == total

    assert not settle.called


@pytest.mark.slow
def test_figures_named_by_id_import_no_reader_of_tables():
    program = """
import sys
import covenant_rules as cr
clearance = cr.Registry.discover().ready("police.clearance")
cr.evaluate(clearance, dict(solved_cases=796, offences=867), points=30, settings=dict(target=75)).text("en")
print(*sys.modules)
"""
    imported = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=True
    ).stdout.split()

    readers = {
        f"covenant_rules._load.tabular.{name}" for name in ("layout", "headers", "captions", "code_pages", "csv_reader")
    }
    assert "covenant_rules._load.reports.by_id" in imported
    assert readers.isdisjoint(imported)


@pytest.mark.parametrize(("step", "on_step", "off_step"), [("0.5", 7.5, 7.3), (2, 8, 7)], ids=["float", "int"])
def test_a_figure_off_the_step_of_its_measure_is_refused_after_many_calls_too(step, on_step, off_step):
    sector = Sector("marks", vi="Điểm", en="Marks", api=1)
    quantity = Quantity("percent", low=0, high=100, decimals=1, step=Fraction(step))
    sector.measure("share", quantity, vi="Tỷ lệ", en="Share")
    bloc = cr.load(covenant("marks.share"), registry=cr.Registry.of(sector))

    for _ in range(OFTEN):
        assert cr.evaluate(bloc, {"marks.share": on_step}).points == 60 * Fraction(on_step) / 100
    with pytest.raises(cr.CovenantError, match="E158"):
        cr.evaluate(bloc, {"marks.share": off_step})
