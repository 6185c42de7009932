"""`with_frame` ends the warnings of the reports that it replaces, and no others."""

import pickle

import pytest

import covenant_rules as cr
from covenant_rules import model as m

CRITERIA = [
    m.Criterion("1", "On time", 60, rule="core.percentage"),
    m.Criterion("2", "Late", 40, rule="core.declining", with_={"each": 2}),
]
# The unused measure gives the covenant a warning of its own.
COVENANT = cr.covenant_of("Covenant", CRITERIA, measures={"unused": m.Measure("Unused", "count", low=0, high=9)})
ROWS = [{"unit": unit, "1": rate, "2": 1} for unit, rate in {"An Bình": 95, "Hòa Lợi": 90, "Tân Phú": 80}.items()]
SLIPPED = [{**ROWS[0], "1": 0.45}, *ROWS[1:]]


def codes(bloc):
    return sorted(warning.code for warning in bloc.warnings)


@pytest.fixture(params=["rows", "frame", "folder", "pickle"])
def slipped(request, tmp_path):
    if request.param == "frame":
        return cr.with_frame(cr.load(COVENANT), SLIPPED)
    if request.param == "folder":
        lines = ["unit,1,2", *(",".join(map(str, row.values())) for row in SLIPPED)]
        (tmp_path / "all.csv").write_text("\n".join(lines), encoding="utf-8")
        (tmp_path / "notes.md").write_text("This file is skipped.")
        return cr.load(COVENANT, reports=tmp_path)
    bloc = cr.load(COVENANT, reports=SLIPPED)
    return pickle.loads(pickle.dumps(bloc)) if request.param == "pickle" else bloc


def test_the_warnings_are_those_of_loading_the_last_rows(slipped):
    assert "W504" in codes(slipped)
    assert codes(cr.load(COVENANT, reports=ROWS)), "the covenant has a warning of its own"

    bloc = slipped
    for rows in (ROWS, SLIPPED, SLIPPED, ROWS):
        bloc = cr.with_frame(bloc, rows)
        assert codes(bloc) == codes(cr.load(COVENANT, reports=rows))


def test_a_unit_that_came_from_a_misspelling_stays_with_its_refusal():
    rows = [{"unit": "An Bình", "1": 95}, {"unit": "an binh", "2": 1}]
    with pytest.raises(cr.CovenantError) as refusal:
        cr.load(COVENANT, reports=rows)
    bloc = cr.with_frame(refusal.value.bloc, ROWS[:1])

    assert len(bloc.registrations) == 2
    assert [error.code for error in bloc.refusals] == ["E527"]
