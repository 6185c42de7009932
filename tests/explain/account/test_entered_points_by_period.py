"""An account tells points that are entered for single periods as it tells figures: period by period."""

import pytest
from tests.support import small_covenants

import covenant_rules as cr
from covenant_rules._office.narrative.printed_account import printed_rows

LATE = {"id": "late", "penalty": "core.per_case", "with": {"each": 3}, "from": {"count": "late"}}
CRITERION = {"id": "1.1", "title": "Work", "points": 40, "lines": [{"award": "core.full"}, LATE]}
POINTS = {"points:1.1@t1": 37, "agreed:1.1@t2": 1, "points:1.1@t3": 34}


def ledger_of(cells, stage="final", **terms):
    covenant = small_covenants.covenant(
        [CRITERION | terms],
        {"late": {"title": "Late", "unit": "count", "low": 0, "high": 10}},
        source=None,
        periods=[{"id": f"t{month}", "title": f"Month {month}", "weight": 1} for month in (1, 2, 3)],
    )
    rows = [
        {"unit": "lan", "stage": stage, "measure": key, "value": value, "note": "Council" if "agreed" in key else ""}
        for key, value in cells.items()
    ]
    return cr.score(cr.load(covenant, reports=rows), stage=stage)["lan"].ledger


def sentences(ledger, node="1.1"):
    return next(row["sentences"] for row in ledger.to_dict("en")["rows"] if row["id"] == node)


@pytest.mark.parametrize(("when_missing", "kind"), [("pending", "settled"), ("zero", "absent")])
def test_each_period_is_told_and_entries_keep_their_kinds(when_missing, kind):
    ledger = ledger_of(POINTS, when_missing=when_missing)

    assert sentences(ledger) == [
        "Mean of 3 periods; points stated or agreed for single periods; earns 24 points.",
        "Month 1: 37 points.",
        "Month 2: 1 point agreed by a meeting (Council).",
        "Month 3: 34 points.",
        "Mean of the periods' points: (37 + 1 + 34) / 3 = 24.",
    ]
    assert kind in [entry.kind for entry in ledger.entries]


@pytest.mark.parametrize("stage", ["final", "half_year"])
def test_the_entry_has_the_entered_points_with_their_places(stage):
    (entry,) = next(row for row in printed_rows(ledger_of(POINTS, stage), "vi") if row.id == "1.1").entries

    assert [(fact.value.vi, fact.place) for fact in entry.facts] == [
        ("37 điểm", "reports:[0].value"),
        ("1 điểm do cuộc họp thống nhất (Council)", "reports:[1].value"),
        ("34 điểm", "reports:[2].value"),
    ]


def test_one_period_in_points_is_not_told_as_an_addition():
    told = sentences(ledger_of({"points:1.1@t1": 37, "late@t2": 0, "late@t3": 2}))

    assert told[0].endswith("; earns 37 points.")
    assert "Mean of the periods' points: (37 + 40 + 34) / 3 = 37." in told


def test_a_cap_on_the_figures_of_another_period_is_still_named():
    told = sentences(ledger_of({"points:1.1@t1": 37, "late@t2": 0, "late@t3": 4}, limits={"penalty": 6}))

    assert "at most 6" in told[0]


def test_a_criterion_adds_nothing_while_its_content_has_points():
    ledger = ledger_of(POINTS | {"agreed:1@t3": 40, "points:1.1@t1": 35})

    assert "Month 3: 40 points agreed by a meeting (Council)." in sentences(ledger, "1")
    assert sentences(ledger)[-2:] == [
        "Month 3: 34 points, replaced by the points of the whole content.",
        "Mean of the periods' points: (35 + 1 + 0) / 3 = 12.",
    ]
