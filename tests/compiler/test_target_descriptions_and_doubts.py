"""A target is described where it is typed, and doubted where it seems to be in another unit."""

import io

import openpyxl
import polars as pl
import pytest
from tests.support import small_covenants, years
from tests.support.refusals import opened
from tests.support.slots import RELATIVE, covenant_with, one_slot, slot, year_of

import covenant_rules as cr
from covenant_rules._engine.compiled.bloc import fill
from covenant_rules._explain.rules.methods import Method
from covenant_rules._explain.rules.slot_rules import indicator_text
from covenant_rules._office.xlsx.covenant import bloc_workbook

MONEY = {"m": {"title": "Thu", "unit": "money", "low": 0, "high": 10**13}}
RATE = {"m": {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100, "decimals": 2}}
HALVES = [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]


def ready(name, target, **settings):
    return {"use": name, "with": {"target": target, **settings}}


def own(target, better="higher", **settings):
    return {"title": "Own", "indicator": {"figure": "m", "better": better}, "with": {"target": target, **settings}}


def codes(result):
    return [warning.code for warning in (*getattr(result, "refusals", ()), *result.warnings) if warning.affects_results]


def ways_to_sign(name, target):
    """Return a year for each way in which the unit `a` comes by a target, under the path that writes it."""
    given = {"targets": {"1.1": {"target": target}}}
    many = [{"slots": {"1.1": ready(name, number)}} for number in (target, 100, 100, 95, 90)]
    return [
        ("slots", opened(one_slot, ready(name, target))),
        ("slots", opened(year_of, slot(), many)),
        ("targets", opened(year_of, slot(), [{"slots": {"1.1": ready(name, "registered")}, **given}])),
        ("targets", opened(year_of, ready(name, "registered", **RELATIVE, most=5), [given])),
        ("registered", opened(one_slot, {"use": name}, rule={**RELATIVE, "target": target})),
        ("criteria", opened(year_of, ready(name, target), [{}])),
    ]


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("name", "target", "told"),
    [
        ("military.drills", "4", {"E422"}),
        ("military.recruits", "1200", {"E422"}),
        ("police.clearance", "0.75", {"E319", "W503", "W504"}),
    ],
)
def test_a_slip_is_told_once_where_it_is_written_unless_it_has_a_sign(name, target, told):
    descriptions = set()
    for key, bloc in ways_to_sign(name, target):
        (warning,) = (warning for warning in (*bloc.refusals, *bloc.warnings) if warning.affects_results)
        assert warning.code in told
        assert key in warning.span.path
        assert warning.span.path.endswith(".target")
        assert f"{target} %" in warning.message("en")
        descriptions.update(one.text for one in cr.describe_targets(bloc, unit="a"))
    assert descriptions == {one.text for one in cr.describe_targets(bloc.covenant.ready[name])}
    for _, bloc in ways_to_sign(name, f"{target}%"):
        assert not codes(bloc)


def test_a_column_of_targets_is_refused_in_each_row_with_an_amount():
    covenant = year_of(ready("military.drills", "registered"), [{}]).covenant
    table = {"unit": ["a", "b", "c"], "military.drills_held": [2] * 3, "military.drills_planned": [4] * 3}
    for targets, told in ([100, 4, 9], ["E422"] * 2), (["100", "4%", "90"], []):
        scores = cr.score(covenant, pl.DataFrame({**table, "target:1.1/1.target": targets}))
        assert [cell.found.code for cell in scores.bad] == told


@pytest.mark.parametrize(
    ("target", "rule", "told"),
    [
        (4 * 10**9, {"each": 1}, ["W423"]),
        (4 * 10**9, RELATIVE, []),
        (4 * 10**9, {"each": 1, "per": 10**8}, []),
        (200, {"each": 1}, []),
        (4000, {"each": "0.01"}, []),
    ],
)
def test_a_tiny_step(target, rule, told):
    assert codes(one_slot(own(target), rule=rule, measures=MONEY)) == told


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("better", "result", "told"),
    [
        ("higher", 360_000, ["W424"]),
        ("higher", 36, ["W424"]),
        ("higher", 400, []),
        ("higher", 0, []),
        ("lower", 36, []),
        ("lower", 4, ["W424"]),
    ],
)
def test_a_far_result_is_told_by_every_route(better, result, told, tmp_path):
    for criterion, signed in (slot(), {"slots": {"1.1": own(4000, better)}}), (own(4000, better), {}):
        assert codes(year_of(criterion, [signed], {"m": result}, measures=MONEY)) == told
        bloc = year_of(criterion, [signed], measures=MONEY)
        frame = pl.DataFrame({"unit": ["a"], "m": [result]})
        frame.write_csv(tmp_path / "in.csv")
        assert codes(cr.score(bloc, frame)) == told
        assert codes(cr.batch(bloc, tmp_path / "in.csv", tmp_path / f"{len(signed)}.csv")) == told
        for usual in range(3900, 4000):  # so many calls compile a shortcut
            assert not codes(cr.evaluate(bloc, {"m": usual}, unit="a"))
        assert codes(cr.evaluate(bloc, {"m": result}, unit="a")) == told


def two_targets(first, second, **terms):
    """Return a covenant whose criteria 1.1 and 2.1 compare one figure with two targets."""
    contents = []
    for name, target in ("1", first), ("2", second):
        criterion = small_covenants.criterion(10, small_covenants.proportional("m", target), not_applicable="drop")
        contents.append(small_covenants.content(name, [criterion], not_applicable="drop"))
    return small_covenants.covenant([], MONEY, contents=contents, **terms)


@pytest.mark.parametrize(
    ("post", "leaders_target", "told"),
    [
        ("leader", 4, []),
        ("clerk", 4, ["1.1"]),
        ("leader", 2000, ["2.1"]),
        ("clerk", 2000, ["1.1"]),
        ("both", 2000, ["2.1"]),
    ],
)
def test_a_result_is_far_only_from_the_target_of_its_own_post(post, leaders_target, told):
    covenant = two_targets(2000, leaders_target, posts={"clerk": ["1.1"], "leader": ["2.1"], "both": ["1.1", "2.1"]})
    bloc = cr.load(covenant, registrations=[cr.model.Registration("a", "A", post=post)])

    for result in cr.evaluate(bloc, {"m": 3}, unit="a"), cr.score(bloc, pl.DataFrame({"unit": ["a"], "m": [3]})):
        messages = [warning.message("en") for warning in result.warnings if warning.code == "W424"]
        assert [name for message in messages for name in ("1.1", "2.1") if name in message] == told


@pytest.mark.slow
@pytest.mark.parametrize("exempt", ["1", "1.1"])
@pytest.mark.parametrize("size", [3, 6000])
def test_exempt_rows_neither_count_as_far_nor_hide_a_later_row_that_is(exempt, size):
    marks = ["yes"] * (size - 1) + [None]
    frame = pl.DataFrame({"unit": [f"u{n}" for n in range(size)], "m": 3, f"not_applicable:{exempt}": marks})

    scores = cr.score(cr.load(two_targets(2000, 4)), frame, decimals=2)

    assert [warning.code for warning in scores.warnings] == ["W424"]
    assert f"u{size - 1}" in scores.warnings[0].message("en")


@pytest.mark.parametrize(("period", "count"), [("h1", 0), ("h2", 1)])
def test_an_exemption_spares_a_far_result_only_in_its_period(period, count):
    covenant = two_targets(2000, 40, periods=HALVES)
    row = {"unit": "a", "m@h1": 3, "m@h2": 300, f"not_applicable:1.1@{period}": "yes", "note": "New"}

    assert codes(cr.load(covenant, reports=[row])).count("W424") == count


@pytest.mark.parametrize(("founded", "count"), [("2026-07-01", 0), ("2026-02-01", 1)])
def test_a_result_is_not_far_from_a_target_that_ended_before_the_unit_began(founded, count):
    covenant = two_targets(2000, 4, year={"from": "2026-01-01", "to": "2026-12-31"})
    covenant["contents"][0]["criteria"][0]["lines"][0]["valid"] = {"to": "2026-06-30"}
    units = {"covenant": "own", "units": [{"unit": "a", "title": "A", "active": {"from": founded}}]}

    assert codes(cr.load(covenant, registrations=units, reports=[{"unit": "a", "m": 3}])).count("W424") == count


def test_a_target_holds_in_each_period():
    bloc = one_slot(own(4000), {"m@h1": 3600, "m@h2": 3_600_000}, measures=MONEY, periods=HALVES)
    assert codes(bloc) == ["W424"]
    assert cr.describe_targets(bloc, unit="a")[0].text.en == "Thu, in VND, at least, in each period"


def test_a_rate_near_its_ceiling_is_no_fraction():
    assert not codes(one_slot(own(1, "lower"), {"m": 0.5}, measures=RATE))
    with pytest.raises(cr.CovenantError, match="E530"):
        one_slot(own(75), {"m": 0.5}, measures=RATE)
    dropout = {"use": "districts.dropout", "with": {"primary_at_most": 1, "lower_secondary_at_most": 2}}
    figures = dict.fromkeys(year_of(dropout, [{}]).covenant.measures, 0.5)
    assert "W503" not in codes(year_of(dropout, [{}], figures))


def test_the_paper_says_how_a_slots_figure_is_computed():
    mark = {
        "title": "Mức",
        "rule": "core.banded",
        "with": {"table": {">= 85": 10, "otherwise": 0}},
        "from": {"value": "rate"},
    }
    bloc = one_slot(own(10), measures={"rate": RATE["m"], "m": mark})
    signed = fill(bloc.covenant, bloc.registrations[0])
    assert "85 % or more" in indicator_text(Method(next(signed.criteria), signed, "en"))


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("language", "words"),
    [("en", "in % of “Drills planned”, at least"), ("vi", "% của “Số cuộc diễn tập theo kế hoạch”, tối thiểu")],
)
def test_the_workbook_describes_its_choices_and_columns(language, words):
    parts = {"covenant.yaml": covenant_with(ready("military.drills", "registered"))}
    book = openpyxl.load_workbook(io.BytesIO(bloc_workbook(parts, cr.Registry.discover(), language)))
    choices = [cell.value for worksheet in book for cell in worksheet["G"] if "— use:" in str(cell.value)]
    assert any(choice.endswith(f"{words} — use: military.drills") for choice in choices)
    assert max(map(len, choices)) <= 255
    assert any(str(cell.value).endswith(words) for cell in book.worksheets[1][2])


def test_an_assigned_plan_is_signed_as_an_amount():
    indicator = {"indicator": {"figure": "military.enlisted", "better": "higher"}}
    figures = {"military.enlisted": 1080}
    shared = {**indicator, "with": {"target": "registered", "below": "proportion"}}
    for bloc in (
        one_slot({**indicator, "with": {"target": 1200}}, figures),
        year_of(shared, [{"targets": {"1.1": {"target": 1200}}}], figures),
    ):
        assert (cr.score(bloc)["a"].total, codes(bloc)) == (90, [])


def test_a_plan_is_known_under_a_sectors_own_rule():
    assert codes(opened(year_of, ready("military.training_programme", 24), [{}])) == ["E422"]


@pytest.mark.parametrize(("limit", "told"), [("0.9", ["E319"]), ("0.9%", []), ("90", [])])
def test_the_limits_of_a_units_own_table(limit, told):
    filling = {
        "title": "Tỷ lệ (%)",
        "rule": "core.banded",
        "with": {"table": {f">= {limit}": 100, "otherwise": 0}},
        "from": {"value": "m"},
    }
    assert (
        codes(opened(year_of, {"registered": {"unfilled": "pending"}}, [{"slots": {"1.1": filling}}], measures=RATE))
        == told
    )


@pytest.mark.slow
def test_every_signed_target_of_a_drawn_year_is_described():
    signed = set()
    described = set()
    for seed in range(20):
        bloc = years.load_without_lints(years.year_of(seed))
        for unit in bloc.registrations:
            signed.update((seed, unit.unit, *key) for key in unit.targets if key[1] == "target")
            described.update(
                (seed, unit.unit, one.line, one.setting) for one in cr.describe_targets(bloc, unit=unit.unit)
            )
    assert signed
    assert signed <= described
