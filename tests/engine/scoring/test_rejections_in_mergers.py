"""A figure is rejected for a merged unit, or for one of its predecessors."""

import pytest
from tests.engine.scoring.years import criterion, merging, parts, score, totals

import covenant_rules as cr

TERMS = merging("sum", criterion(when_invalid="zero"))
UNITS = {"a": {"merged_from": ["p", "q"]}}
FIGURES = {"p": {"rate": 50}, "q": {"rate": 30}}
REJECTED = {"invalid:rate": "yes"}


def warnings_of(bloc, code):
    return [warning.message("en") for warning in bloc.warnings if warning.code == code]


@pytest.mark.parametrize("own", [{}, {"rate": 90}], ids=["merged", "own"])
def test_a_rejection_for_the_merged_unit_brings_when_invalid(own):
    assert totals(score(TERMS, FIGURES | {"a": own | REJECTED}, UNITS)) == {"a": 0}


def test_a_rejection_for_a_predecessor_leaves_the_figure_missing_and_is_named():
    figures = FIGURES | {"p": {"rate": 50} | REJECTED}
    bloc = cr.load(TERMS, **parts(figures, UNITS))
    assert cr.score(bloc)["a"].card.status == "pending"
    assert warnings_of(bloc, "W510") == ["`rate` of `p`, which was merged into `a`, does not count"]

    for settled in (REJECTED, {"agreed:1.1": 60}):
        assert warnings_of(cr.load(TERMS, **parts(figures | {"a": settled}, UNITS)), "W510") == []


def test_a_predecessors_correction_ends_the_merged_units_rejection():
    year = parts(FIGURES | {"a": REJECTED}, UNITS)
    rows = [row | {"stage": "self"} for row in year["reports"]]
    rows.append(rows[0] | {"stage": "final", "value": "40"})
    bloc = cr.load(TERMS | {"corrects": {"final": "self"}}, **year | {"reports": rows})
    corrected = FIGURES | {rows[0]["unit"]: {"rate": 40}}
    assert totals(cr.score(bloc)) == totals(score(TERMS, corrected, UNITS)) != {"a": 0}


def test_a_predecessors_rejection_is_named_where_only_a_tie_breaker_reads_the_figure():
    terms = merging("sum", {"id": "1.1", "title": "Họp", "points": 100, "rule": "core.full"})
    terms["ranking"]["tie_breakers"] = [{"highest": "rate"}]
    assert warnings_of(cr.load(terms, **parts(FIGURES | {"p": {"rate": 50} | REJECTED}, UNITS)), "W510")
