"""What people pass by mistake: it means what it says, or is refused in words about their call."""

import datetime
from decimal import Decimal
from fractions import Fraction

import numpy as np
import pandas as pd
import pyarrow as pa
import pytest
from attrs import evolve

import covenant_rules as cr

FOLDER = "specs/kien-giang/khoi-1/2017-illustration"
ROW = {"unit": "cong-an-tinh", "stage": "final"}


@pytest.fixture(scope="module")
def bloc():
    return cr.load(FOLDER)


@pytest.mark.bulk
def test_who_passes_one_value_for_another_is_told_which_is_wanted(bloc):
    """No call fails inside, where the message speaks of attributes that the caller never used."""
    standings, kept = cr.score(bloc), cr.record(bloc)
    for wanted, call in {
        "`path` is None": lambda: cr.load(None),
        "`covenant` is text.*encode": lambda: cr.load('{"covenant": "x"}'),
        "`reports` is text.*encode": lambda: cr.load(FOLDER, reports="unit,measure,value\n" * 300),
        r"row of type tuple.*dict\(row\)": lambda: cr.with_frame(bloc, [("cong-an-tinh", 3)]),
        "`bloc` .* Covenant; wanted is Bloc .`load`": lambda: cr.with_frame(bloc.covenant, []),
        "`bloc` .* Standings; wanted is Bloc": lambda: cr.record(standings),
        "`standings` .* Bloc; wanted is Standings .`score`": lambda: cr.conclude(bloc),
        "`standings` .* Bloc": lambda: cr.render(bloc, "html"),
        "`record` .* str; wanted are the bytes": lambda: cr.verify(kept.decode()),
        "`record` .* int": lambda: cr.verify(3),
        "`previous` .* list": lambda: cr.record(bloc, previous=[kept]),
        "`sign` .* str": lambda: cr.record(bloc, sign="bloc.pem"),
        "`at` .* str; wanted is date": lambda: cr.record(bloc, at="2018-02-02"),
        "`at` has a time": lambda: cr.record(bloc, at=datetime.datetime(2018, 2, 2, 23)),
        "wanted is Assumption": lambda: cr.what_if(bloc, [{"weight": "1"}]),
        "wanted is Draws": lambda: cr.what_if(bloc, [], draws=100),
        "wanted is Report .`with_frame`": lambda: evolve(bloc, reports=[ROW]),
    }.items():
        with pytest.raises(TypeError, match=wanted):
            call()
    with pytest.raises(ValueError, match=r"'wieght'.*weight"):
        cr.Assumption("wieght", "1", [1])
    with pytest.raises(KeyError, match="cong-an-tinh"):
        cr.what_if(bloc, []).shares("cong-an")


def test_what_is_no_frame_is_an_error_of_the_data(bloc):
    """A column of numbers and words comes from a sheet that somebody filled in, so a view can answer it."""
    mixed = pd.DataFrame({"unit": ["cong-an-tinh", "toa-an"], "emulation_plan": [1, "x"]}, dtype=object)
    with pytest.raises(cr.CovenantError, match=r"`x` is .*\n.*\[1\].emulation_plan"):
        cr.with_frame(bloc, mixed)
    for frame in (pa.chunked_array([mixed["unit"]]), {"unit": ["cong-an-tinh"], "emulation_plan": 3}):
        with pytest.raises(cr.CovenantError, match="E801"):
            cr.with_frame(bloc, frame)


BLANK = "cong-an-tinh final"
THREE = f"{BLANK}\nemulation_plan=3"


@pytest.mark.parametrize(
    ("given", "held"),
    [(np.int64(3), THREE), (np.float64(3), THREE), (Decimal("3.00"), THREE), (pd.NA, BLANK), (pd.NaT, BLANK)],
    ids=repr,
)
def test_numbers_of_numpy_and_blanks_of_pandas_are_read(bloc, given, held):
    """Rows that went through a frame hold its numbers, and its marks for what is not known."""
    assert cr.with_frame(bloc, [ROW | {"emulation_plan": given}]).reports[0].text == held


def test_a_changed_report_holds_exact_numbers(bloc):
    """`attrs.evolve` lets no float in; other numbers are held as fractions."""
    report = cr.with_frame(bloc, [ROW | {"emulation_plan": 3}]).reports[0]
    assert evolve(report, values={"emulation_plan": np.int64(3)}) == report
    assert evolve(report, values={"emulation_plan": Decimal("0.5")}).text == f"{BLANK}\nemulation_plan=0.5"
    with pytest.raises(cr.CovenantError, match="E150"):
        evolve(report, values={"emulation_plan": 0.5})


def test_a_changed_report_stays_within_the_limits(bloc):
    """A formula is proved within the limits of its measures; beyond them a total would mean nothing."""
    changed = evolve(bloc.reports[0], values={"emulation_plan": -1})
    with pytest.raises(cr.CovenantError) as caught:
        cr.score(evolve(bloc, reports=(changed,)))
    assert [(one.code, str(one.span)) for one in caught.value.diagnostics] == [
        ("E156", f"reports: {changed.unit}.emulation_plan")
    ]


@pytest.mark.bulk
def test_refused_cells_are_seen_where_scores_are_shown(bloc):
    """Among a thousand rows nobody sees the one that was refused."""
    scores = cr.score(bloc.covenant, {"unit": ["a", "b"], "emulation_plan": [1, -1]})
    assert "1 cells refused" in repr(scores)
    assert "1 cells refused" in scores._repr_html_()


def test_a_changed_sheet_takes_effect_or_is_refused(bloc):
    """Caps are read anew for each score; what formulas were made of cannot be changed without them."""
    content, *others = bloc.covenant.contents
    capped = evolve(content, limits=evolve(content.limits, bonus=Fraction(0)))
    sheet = evolve(bloc.covenant, contents=(capped, *others))
    found = [cr.score(one)["cong-an-tinh"].card.bonus.exact for one in (bloc, evolve(bloc, covenant=sheet))]
    assert found[0] > found[1]
    criterion = next(one for one in bloc.covenant.criteria if one.items)
    for part, change in ((criterion, {"points": 1}), (next(criterion.lines), {"settings": {"target": 1}})):
        with pytest.raises(cr.CovenantError, match="E551"):
            evolve(part, **change)


@pytest.mark.parametrize(
    "call",
    [
        lambda: cr.Covenant(covenant="a", edition="2026", title="A", contents=[]),
        lambda: cr.Covenant("a", "2026", "A", []),
        lambda: cr.Registration("a", "A", ranked=False, because="new"),
    ],
    ids=["keywords", "positions", "registration"],
)
def test_a_loaded_class_points_to_its_namesake_in_the_model(call):
    with pytest.raises(TypeError, match=r"use `covenant_rules\.model\."):
        call()


def test_an_error_is_told_in_either_language():
    """A program for offices prints what the command line does, with places and remedies."""
    with pytest.raises(cr.CovenantError) as refused:
        cr.load("no-such-folder")
    assert str(refused.value) == refused.value.text("en")
    assert refused.value.text("en").startswith("error[E101]: file `no-such-folder` cannot be read")
    assert refused.value.text("vi").startswith("lỗi[E101]: ")


def test_a_fraction_under_a_positive_limit_is_refused_in_a_changed_report():
    measures = {"rate": cr.Measure("Rate", "percent", low=10, high=100, decimals=1)}
    covenant = cr.covenant_of(
        "Year", [cr.Criterion("x", "X", 10, rule="core.percentage", from_={"value": "rate"})], measures=measures
    )
    bloc = cr.load(covenant, reports=[{"unit": "an", "rate": 10}])
    changed = evolve(bloc.reports[0], values={"rate": Fraction("9.5")})
    with pytest.raises(cr.CovenantError, match="E156"):
        cr.score(evolve(bloc, reports=(changed,)))
