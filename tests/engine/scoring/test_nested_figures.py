"""Computed figures inside others: their caps, their limits, their decimals, and who counts in the bloc's."""

from fractions import Fraction

import polars as pl
import pytest
from tests.engine.scoring.years import COUNT, PERCENT, covenant, criterion, score, share, totals

import covenant_rules as cr

FIGURES = {"done": 15, "due": 10, "other": 40}


def measures(**keys_of_rate):
    rate = {"title": "Xong", "from": share("done", "due") | keys_of_rate}
    return {"done": COUNT, "due": COUNT, "other": PERCENT, "rate": rate}


def against(target, actual, name="1.1", **keys):
    rule = {"rule": "core.achievement", "with": {"target": target}, "from": {"actual": actual}}
    return criterion(name, **keys) | rule


@pytest.mark.parametrize(
    ("source", "if_capped"),
    [
        ({"mean": ["rate", "other"]}, 70),
        ({"median": ["rate", "other"]}, 70),
        ({"sum": {"rate": 1, "other": -1}}, 60),
        ({"greatest": ["rate", "other"]}, 100),
        ({"mean": [{"least": ["rate", "rate"]}, "other"]}, 70),
        (share("rate", "other") | {"high": 500}, 250),
    ],
    ids=str,
)
def test_a_rate_beyond_its_limit_inside_another_figure_is_capped_or_refused(source, if_capped):
    """The target of 500 is beyond what most of the capped figures can reach, and must load all the same."""
    terms = covenant(against("500%", source), measures=measures(capped=True))
    assert totals(score(terms, {"a": FIGURES})) == {"a": Fraction(if_capped, 5)}
    with pytest.raises(cr.SpecError, match="E650"):
        score(covenant(against("500%", source), measures=measures(capped=False)), {"a": FIGURES})


@pytest.mark.parametrize("is_named", [True, False])
@pytest.mark.parametrize("method", ["mean", "median", "least", "greatest"])
def test_a_part_of_nothing_inside_another_figure_is_capped_or_refused(method, is_named):
    def load(*, capped):
        declared = measures(capped=capped)
        rate = "rate" if is_named else declared.pop("rate")["from"]
        terms = covenant(criterion(source={method: [rate, "other"]}), measures=declared)
        return cr.load(terms, reports=[{"unit": "a", "done": 3, "due": 0, "other": 40}])

    assert [warning.code for warning in load(capped=True).warnings].count("W651") == 1
    with pytest.raises(cr.SpecError) as refused:
        load(capped=False)
    assert [problem.code for problem in refused.value.diagnostics].count("E651") == 1


def test_a_cap_does_not_narrow_the_targets_of_a_figure_that_a_rule_computes():
    by_rule = {
        "title": "Mức",
        "rule": "core.proportional",
        "with": {"points": 100, "target": 100, "exceed": "continue"},
        "from": {"actual": {"mean": ["rate", "other"]}},
    }
    terms = covenant(against(140, "by_rule"), measures=measures(capped=True) | {"by_rule": by_rule})
    assert totals(score(terms, {"a": FIGURES})) == {"a": 50}


def test_a_mean_of_rates_is_held_to_the_limit_of_a_percentage():
    terms = covenant(criterion(source={"mean": ["rate", "other"]}), measures=measures())
    with pytest.raises(cr.CovenantError, match="E521"):
        score(terms, {"a": FIGURES | {"other": 60}})


FOR_INFORMATION = {"id": "1.3", "title": "Xong", "points": 0, "indicator": {"figure": "rate", "better": "higher"}}


@pytest.mark.parametrize(
    ("others", "leader_counts"),
    [
        ([against(100, {"mean": ["rate", "other"]}, "1.2")], True),
        ([against({"from": "rate"}, "other", "1.2")], True),
        ([against(100, {"bloc": "mean", "of": {"mean": ["rate", "other"]}}, "1.2")], False),
        ([against(100, "other", "1.2"), FOR_INFORMATION], False),
    ],
    ids=["in a mean", "as a target", "in the bloc's", "for information"],
)
def test_an_exempt_leader_counts_where_another_line_uses_its_rate(others, leader_counts):
    compared = against({"from": {"bloc": "maximum", "of": "rate"}}, "rate", not_applicable="zero")
    terms = covenant(compared, *others, measures=measures(), combine="mean")
    figures = {"a": FIGURES | {"done": 8}, "b": FIGURES | {"done": 10, "not_applicable:1.1": "yes"}}
    assert score(terms, figures)["a"].card.score("1.1").points == (80 if leader_counts else 100)


@pytest.mark.parametrize("gap", [{"done": None}, {"invalid:done": "yes"}], ids=["missing", "rejected"])
@pytest.mark.parametrize(
    ("treatment", "result"), [("zero", ("final", 0)), ("not_classified", ("not_classified", None))]
)
@pytest.mark.parametrize("figure", ["done", "rate"])
def test_a_rank_earns_nothing_without_the_units_own_figure(figure, treatment, result, gap):
    rank = {"bloc": "rank_lowest_first", "of": figure}
    terms = covenant(against(2, rank, when_missing=treatment, when_invalid=treatment), measures=measures())
    rows = [{"unit": "a", "done": 5, "due": 10, "note": "Hội nghị"} | gap, {"unit": "b", "done": 8, "due": 10}]
    bloc = cr.load(terms, reports=rows)
    unit = cr.score(bloc)["a"]
    assert (unit.card.status, unit.total) == result
    assert cr.score(bloc.covenant, pl.DataFrame(rows)).table.select("status", "total").row(0) == result


MIXED_DECIMALS = {"whole": PERCENT, "fine": PERCENT | {"decimals": 1}}
BANDS = {
    "rule": "core.banded",
    "with": {"table": {">= 90": 100, "<= 89": 0}},
    "from": {"value": {"least": ["whole", "fine"]}},
}
GAP_IN = {
    "1.1": covenant(criterion(not_applicable="full") | BANDS, measures=MIXED_DECIMALS),
    "band": covenant(
        criterion(source="band", not_applicable="full"),
        measures=MIXED_DECIMALS | {"band": {"title": "Mức", "unit": "percent"} | BANDS},
    ),
}
IN_GAP = {"whole": 100, "fine": 89.5}
IN_BAND = {"whole": 100, "fine": 97.5}


@pytest.mark.parametrize("special", [{}, {"not_applicable:1.1": "yes"}], ids=["scored", "exempt"])
@pytest.mark.parametrize("name", GAP_IN)
def test_a_figure_between_two_bands_is_refused_with_its_unit_and_line(name, special):
    with pytest.raises(cr.CovenantError, match=rf"E330.*`b` give 89\.5 in `{name}`"):
        score(GAP_IN[name], {"a": IN_BAND, "b": IN_GAP | special})


@pytest.mark.parametrize("name", GAP_IN)
def test_a_frame_refuses_only_the_row_between_two_bands(name):
    frame = pl.DataFrame([{"unit": "a"} | IN_BAND, {"unit": "b"} | IN_GAP])
    table = cr.score(cr.load(GAP_IN[name]).covenant, frame).table
    assert table.select("status", "total").rows() == [("final", 100), ("refused", None)]


def test_agreed_points_need_no_band():
    standings = score(GAP_IN["1.1"], {"a": IN_GAP | {"agreed:1.1": 50}})

    assert totals(standings) == {"a": 50}
    assert [entry.points.exact for entry in standings["a"].ledger.entries] == [50]
    assert "50" in standings["a"].ledger.text("en")


def test_points_agreed_for_a_period_need_no_band_in_that_period_alone():
    terms = GAP_IN["1.1"] | {"periods": [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]}
    figures = {"whole@h1": 100, "fine@h1": 89.5, "whole@h2": 100, "fine@h2": 97.5}

    assert totals(score(terms, {"a": figures | {"agreed:1.1@h1": 50}})) == {"a": 75}
    with pytest.raises(cr.CovenantError, match=r"E330.*`a`"):
        score(terms, {"a": figures | {"agreed:1.1@h2": 50}})


def test_an_account_keeps_what_figures_earn_beside_points_agreed_for_each_period():
    terms = GAP_IN["1.1"] | {"periods": [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]}
    figures = dict.fromkeys(["whole@h1", "fine@h1", "whole@h2", "fine@h2"], 100)
    unit = score(terms, {"a": figures | {"agreed:1.1@h1": 50, "agreed:1.1@h2": 60}})["a"]

    assert [entry.points.exact for entry in unit.ledger.entries] == [100, -45]


def test_a_figure_between_two_bands_stops_only_its_own_stage():
    rows = [{"unit": "a", "stage": "self"} | IN_GAP, {"unit": "a", "stage": "final"} | IN_BAND]
    bloc = cr.load(GAP_IN["1.1"], reports=rows)
    assert totals(cr.score(bloc)) == {"a": 100}
    with pytest.raises(cr.CovenantError, match=r"E330.*`a`"):
        cr.score(bloc, stage="self")


HALVES = {"periods": [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]}
BELOW_GAP = {"whole": 95, "fine": 70}
IN_GAP_ALL_YEAR = {f"{name}@{half}": value for name, value in IN_GAP.items() for half in ("h1", "h2")}
GAP_IN_BLOCS_MEAN = covenant(criterion(source={"bloc": "mean", "of": "band"}), measures=GAP_IN["band"]["measures"])


@pytest.mark.parametrize(
    ("terms", "figures", "total"),
    [
        (GAP_IN["1.1"], BELOW_GAP, 0),
        (GAP_IN["band"], BELOW_GAP, 0),
        (GAP_IN_BLOCS_MEAN, BELOW_GAP, 0),
        (GAP_IN["1.1"], IN_GAP | {"agreed:1.1": 50}, 50),
        (GAP_IN["1.1"] | HALVES, IN_GAP_ALL_YEAR | {"agreed:1.1@h1": 50, "fine@h2": 70}, 25),
        (GAP_IN["1.1"] | HALVES, IN_GAP_ALL_YEAR | {"agreed:1.1@h1": 50, "agreed:1.1@h2": 60}, 55),
    ],
    ids=["a line", "a measure", "the bloc's mean", "agreed", "agreed for one period", "agreed for each period"],
)
def test_a_gap_that_the_score_avoids_takes_no_account_or_page_away(terms, figures, total):
    standings = score(terms, {"a": figures})

    assert sum(entry.points.exact for entry in standings["a"].ledger.entries) == total
    assert standings["a"].ledger.text("en")
    assert cr.render(standings, "html")


def test_advice_passes_over_the_gap_of_another_criterion():
    """The target of 89.5 would do for 1.2, but a report of it is refused for 1.1."""
    falling = BANDS | {"with": {"table": {">= 90": 99, "<= 89": 100}}}
    reached = {"rule": "core.banded", "with": {"table": {">= 89.5": 100, "< 89.5": 0}}, "from": {"value": "fine"}}
    terms = covenant(criterion() | falling, criterion("1.2") | reached, measures=MIXED_DECIMALS, combine="mean")
    account = score(terms, {"a": BELOW_GAP})["a"].ledger.text("en")

    assert "rose to 90 %" in account


@pytest.mark.parametrize(
    ("sources", "special", "total"),
    [
        (["whole"], {}, 100),
        (["band"], {"agreed:1.1": 50}, 50),
        (["band"], {"agreed:1": 50}, 50),
        (["band", "band"], {"agreed:1.1": 50}, None),
    ],
    ids=["unused", "agreed", "agreed content", "used by another criterion"],
)
def test_a_frame_needs_a_band_only_for_a_measure_that_is_scored(sources, special, total):
    criteria = [criterion(f"1.{number}", source) for number, source in enumerate(sources, 1)]
    terms = covenant(*criteria, measures=GAP_IN["band"]["measures"], combine="mean")
    frame = pl.DataFrame([{"unit": "a"} | IN_BAND, {"unit": "b", "note": "Hội nghị"} | IN_GAP | special])
    assert cr.score(cr.load(terms).covenant, frame).table["total"].to_list() == [100, total]


def test_agreed_points_under_a_cap_need_no_band_of_a_measure_in_a_frame():
    award = {"award": "core.percentage", "from": {"value": "band"}}
    bonus = {"bonus": "core.per_case", "with": {"each": 1}, "from": {"count": "ideas"}}
    terms = covenant(criterion(lines=[award, bonus]), measures=GAP_IN["band"]["measures"] | {"ideas": COUNT})
    terms["contents"][0]["limits"] = {"bonus": 2}
    frame = pl.DataFrame([{"unit": "a", "ideas": 0, "agreed:1.1": 50, "note": "Hội nghị"} | IN_GAP])
    assert cr.score(cr.load(terms).covenant, frame).table["total"].to_list() == [50]
