"""A target is warned of where it is missing and needed, or finer than any result."""

import pytest

import covenant_rules as cr

INDICATOR = {"figure": "jobs", "better": "higher"}
EXEMPT = {"unit": "an", "measure": "not_applicable:1", "value": "yes", "note": "Không được giao"}
RESULT = {"unit": "an", "measure": "jobs", "value": 299}
in_both_ways = pytest.mark.parametrize("in_slot", [False, True])


def load(rows, target=None, *, in_slot=False, decimals=0):
    criterion = {"id": "1", "title": "Việc làm", "points": 20, "not_applicable": "full"}
    rule = {"below": "nothing", "per": 10, "each": 1, "most": 2}
    signed = {} if target is None else {"target": target}
    unit = {"unit": "an", "title": "An"}
    if in_slot:
        criterion["registered"] = {"unfilled": "pending", "with": rule}
        unit["slots"] = {"1": {"title": "Việc làm", "indicator": INDICATOR, "with": signed or {"target": "registered"}}}
    else:
        criterion |= {"indicator": INDICATOR, "with": {"target": "registered", **rule}}
        unit["targets"] = {"1": signed}
    jobs = {"title": "Việc làm mới", "unit": "number", "low": 0, "high": 9999, "decimals": decimals}
    content = {"id": "I", "title": "Xã hội", "points": 20, "not_applicable": "full"}
    covenant = {
        "covenant": "cum",
        "edition": "2026",
        "title": "Giao ước",
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {"jobs": jobs},
        "contents": [content | {"criteria": [criterion]}],
    }
    return cr.load(covenant, registrations={"covenant": "cum", "units": [unit]}, reports=rows)


def warnings(bloc, code):
    return [warning for warning in bloc.warnings if warning.code == code]


@in_both_ways
@pytest.mark.parametrize(
    ("rows", "is_needed"),
    [
        ([EXEMPT], False),
        ([EXEMPT | {"measure": "not_applicable:I"}], False),
        ([RESULT], True),
        ([EXEMPT | {"stage": "self"}, RESULT | {"stage": "final"}], True),
    ],
)
def test_only_an_exemption_at_every_stage_spares_the_target(rows, is_needed, in_slot):
    blocs = [load(rows, in_slot=in_slot)]
    blocs += [cr.with_frame(load(earlier, in_slot=in_slot), rows) for earlier in (None, [EXEMPT])]

    assert [bool(warnings(bloc, "W410")) for bloc in blocs] == [is_needed] * 3


def test_the_criterion_is_named():
    warning = warnings(load([RESULT]), "W410")[0]

    assert "1 “Việc làm”" in warning.message("vi")


@in_both_ways
@pytest.mark.parametrize(
    ("target", "decimals", "points", "nearest"),
    [(299.2, 0, 0, ["299 and 300"]), (299.004, 2, 0, ["299 and 299.01"]), (299.2, 1, 0, []), (299, 0, 20, [])],
)
def test_a_target_between_two_results_counts_and_is_named(target, decimals, points, nearest, in_slot):
    bloc = load([RESULT], target, in_slot=in_slot, decimals=decimals)

    assert cr.score(bloc)["an"].total == points
    assert [one.message("en").partition(" are ")[2] for one in warnings(bloc, "W425")] == nearest


def test_a_computed_target_is_named_at_its_own_place():
    (warning,) = warnings(load([RESULT], 9800 / 103, decimals=2), "W425")

    assert warning.span.path == 'units[0].targets["1"].target'
    assert "is 95.146," in warning.message("en")


@in_both_ways
def test_a_target_in_another_scale_is_not_to_be_rounded(in_slot):
    signed = load([], 0.25, in_slot=in_slot, decimals=1)
    assert warnings(signed, "W425")

    for bloc in (load([RESULT], 0.25, in_slot=in_slot, decimals=1), cr.with_frame(signed, [RESULT])):
        assert warnings(bloc, "W424")
        assert not warnings(bloc, "W425")


def under_a_ceiling(result, decimals, target=None):
    """Return the range of the points that `core.reduction` gives of 10, with a target or while it is missing."""
    waiting = cr.Measure("Waiting", "number", low=0, high=10, decimals=decimals)
    rule = {"rule": "core.reduction", "with_": {"target": "registered"}, "from_": {"actual": "waiting"}}
    covenant = cr.covenant_of("Ceiling", [cr.Criterion("1", "Waiting", 10, **rule)], measures={"waiting": waiting})
    unit = cr.model.Registration("an", "An", targets={"1": {"target": target}} if target else {})
    total = cr.score(cr.load(covenant, registrations=[unit], reports=[{"unit": "an", "waiting": result}]))[
        "an"
    ].card.total
    return total.low, total.high


@pytest.mark.parametrize(("step", "decimals"), [(1, 0), (0.1, 1)])
def test_a_result_of_one_step_waits_for_a_target_that_may_be_finer(step, decimals):
    assert under_a_ceiling(step, decimals, target=step / 2) == (0, 0)
    assert under_a_ceiling(step, decimals) == (0, 10)
    assert under_a_ceiling(0, decimals) == (10, 10)
