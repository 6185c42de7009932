"""A content of which exemptions leave no criterion, beside sums, means and the best."""

import polars as pl
import pytest
from tests.engine.scoring.years import TWO_MONTHS, covenant, criterion, parts, score, totals

import covenant_rules as cr

EXEMPT = {"not_applicable:1.1": "yes", "other": 80}


def content(number, **keys):
    criteria = [criterion(f"{number}.1", "other")]
    return {"id": str(number), "title": f"Phần {number}", "points": 100, "criteria": criteria, **keys}


def two_contents(inner, outer, treatment, **keys):
    terms = covenant(criterion(not_applicable=treatment), combine=inner, **keys)
    terms["contents"].append(content(2))
    return terms | {"combine": outer}


@pytest.mark.parametrize("of_content", [None, "full", "drop"])
@pytest.mark.parametrize(
    ("inner", "outer", "treatment", "total"),
    [
        ("sum", "sum", "rescale_sheet", 160),
        ("mean", "sum", "rescale_sheet", 160),
        ("best_of", "sum", "rescale_sheet", 160),
        ("mean", "sum", "drop", 80),
        ("sum", "mean", "rescale", 80),
        ("sum", "mean", "drop", 40),
        ("mean", "mean", "drop", 80),
        ("mean", "mean", "zero", 40),
        ("best_of", "mean", "drop", 80),
        ("best_of", "mean", "zero", 40),
    ],
)
def test_the_other_content_makes_up_for_what_is_rescaled(inner, outer, treatment, total, of_content):
    terms = two_contents(inner, outer, treatment)
    terms["contents"][0]["not_applicable"] = of_content
    assert totals(score(terms, {"a": EXEMPT})) == {"a": total}


@pytest.mark.parametrize("inner", ["sum", "mean"])
def test_a_dropped_content_takes_no_part_in_making_up_for_another(inner):
    terms = two_contents(inner, "sum", "drop")
    terms["contents"].append(content(3, not_applicable="rescale"))
    assert totals(score(terms, {"a": EXEMPT | {"not_applicable:3": "yes"}})) == {"a": 80 * 2}


@pytest.mark.parametrize(("treatment", "total"), [("rescale", 80 * 2), ("drop", 30 + 80)])
def test_an_emptied_content_keeps_its_floor_unless_it_is_made_up_for(treatment, total):
    terms = two_contents("sum", "sum", treatment)
    terms["contents"][0]["limits"] = {"floor": 30}
    assert totals(score(terms, {"a": EXEMPT, "b": {"rate": 0, "other": 80}})) == {"a": total, "b": 30 + 80}


def test_a_mean_that_is_made_up_for_loses_its_floor():
    terms = two_contents("mean", "sum", "rescale_sheet")
    terms["contents"][0]["limits"] = {"floor": 30}
    assert totals(score(terms, {"a": EXEMPT, "b": {"rate": 0, "other": 80}})) == {"a": 80 * 2, "b": 30 + 80}


def test_a_content_is_emptied_for_one_period_alone():
    figures = {"not_applicable:1.1@t1": "yes", "other@t1": 80, "rate@t2": 20, "other@t2": 60}
    terms = two_contents("sum", "mean", "rescale", periods=TWO_MONTHS)
    assert totals(score(terms, {"a": figures})) == {"a": (80 + (20 + 60) / 2) / 2}


def test_agreed_points_keep_a_content_in_the_mean():
    year = parts({"a": EXEMPT | {"agreed:1": 20}})
    rows = [row | {"stage": "final" if row["measure"] == "agreed:1" else "self"} for row in year["reports"]]
    terms = two_contents("sum", "mean", "rescale") | {"corrects": {"final": "self"}}

    assert totals(cr.score(cr.load(terms, **year | {"reports": rows}), stage="final")) == {"a": 50}


def test_the_account_takes_the_mean_without_the_emptied_content():
    terms = two_contents("sum", "mean", "rescale")
    terms["contents"].append(content(3))
    standings = score(terms, {"a": EXEMPT | {"agreed:3": 60}})
    assert "(80 + 60) / 2 = 70" in standings["a"].ledger.text("en")


def test_no_exemption_from_the_content_itself_is_granted():
    with pytest.raises(cr.CovenantError, match="E518"):
        score(two_contents("mean", "sum", "rescale_sheet"), {"a": {"not_applicable:1": "yes", "other": 80}})


def with_bonus_row(outer, **limits):
    terms = two_contents("sum", outer, "rescale")
    bonus = {"bonus": "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}}
    terms["contents"][0]["criteria"].append(criterion("1.2", points=0, lines=[bonus]))
    terms["contents"][0]["limits"] = limits
    return terms


@pytest.mark.parametrize(("outer", "total"), [("sum", 80 * 2 + 4), ("mean", 80 + 4 / 2), ("best_of", 80)])
def test_a_row_of_bonuses_still_counts_within_its_cap_and_stops_no_rescaling(outer, total):
    terms = with_bonus_row(outer, bonus=4, floor=30)
    assert totals(score(terms, {"a": EXEMPT | {"cases": 6}})) == {"a": total}


def test_the_account_adds_the_share_of_that_bonus_to_the_mean():
    terms = with_bonus_row("mean")
    terms["contents"].append(content(3))
    standings = score(terms, {"a": EXEMPT | {"cases": 6, "agreed:3": 60}})
    assert "(80 + 60) / 2 + 6 / 3 = 72" in standings["a"].ledger.text("en")


def test_a_floor_is_at_most_the_standard_that_rescaling_leaves():
    terms = covenant(criterion(points=75, not_applicable="rescale_sheet"), criterion("1.2", points=25))
    terms["contents"][0]["limits"] = {"floor": 40}
    terms["contents"].append(content(2))
    standings = score(terms, {"a": EXEMPT | {"rate": 0}, "b": {"rate": 0, "other": 80}})
    assert totals(standings) == {"a": (25 + 80) * 200 / 125, "b": 40 + 80}
    assert "at most the standard that rescaling leaves" in standings["a"].ledger.text("en")


@pytest.mark.parametrize("inner", ["mean", "best_of"])
def test_an_emptied_mean_takes_neither_its_weight_nor_its_floor_into_the_mean(inner):
    terms = two_contents(inner, "mean", "drop")
    terms["contents"][0] |= {"limits": {"floor": 30}, "weight": 3}
    terms["contents"].append(content(3))
    standings = score(terms, {"a": EXEMPT | {"agreed:3": 60}, "b": {"rate": 0, "other": 80}})

    assert totals(standings) == {"a": 70, "b": (3 * 30 + 80 + 80) / 5}
    assert "(80 + 60) / 2 = 70" in standings["a"].ledger.text("en")


@pytest.mark.parametrize("inner", ["mean", "best_of"])
def test_a_mean_leaves_for_a_post_that_has_none_of_its_criteria(inner):
    terms = two_contents(inner, "mean", None, posts={"leader": ["1.1"], "clerk": []})
    figures = {"a": {"other": 80}, "b": {"rate": 20, "other": 80}}
    standings = score(terms, figures, {"a": {"post": "clerk"}, "b": {"post": "leader"}})

    assert totals(standings) == {"a": 80, "b": 50}


def test_a_frame_leaves_out_an_emptied_mean():
    rows = [{"unit": "a", **EXEMPT, "note": "Hội nghị"}, {"unit": "b", "rate": 20, "other": 80}]
    table = cr.score(cr.load(two_contents("mean", "mean", "drop")).covenant, pl.DataFrame(rows)).table

    assert dict(table.select("unit", "total").iter_rows()) == {"a": 80, "b": 50}
