"""Whatever stages a year has, no two routes decide on different ones."""

import io
import json
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from tempfile import TemporaryDirectory

import docx
import polars as pl
import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded
from tests.support.percent_years import write_staged_year

import covenant_rules as cr
from covenant_rules._common.stages import stage_name
from covenant_rules._office.cli import run

# Each stage has its own figure, so that a total tells which one was taken.
RATES = {"self": 99, "head": 81, "standing_body": 95, "council": 83, "appeal": 85, "final": 97}
ASKS = "asks for a stage"


@st.composite
def staged_years(draw):
    """Draw stages in the order of their rows, and which of them corrects which."""
    stages = draw(st.lists(st.sampled_from(list(RATES)), min_size=1, max_size=4, unique=True))
    corrects = {}
    for number, stage in enumerate(stages):
        if number and stage != "self" and draw(st.booleans()):
            corrects[stage] = draw(st.sampled_from(stages[:number]))
    return draw(st.permutations(stages)), corrects


def last_correction(stage, corrects):
    """Follow the corrections of *stage* to their end; None if they fork."""
    later = [correction for correction, corrected in corrects.items() if corrected == stage]
    if len(later) > 1:
        return None
    return last_correction(later[0], corrects) if later else stage


def command(*words):
    """Return what a command prints to its two streams, or None if it asks for a stage."""
    out = io.StringIO()
    err = io.StringIO()
    with redirect_stdout(out), redirect_stderr(err):
        code = run([*map(str, words), "--lang", "en"])
    if code:
        assert "E540" in out.getvalue() + err.getvalue()
        return None
    return out.getvalue(), err.getvalue()


def total_or_question(total):
    try:
        return total()
    except cr.CovenantError as error:
        codes = [problem.code for problem in error.diagnostics]
    assert codes == ["E540"]
    return ASKS


def total_in_minutes(year):
    if command("papers", year, "--only", "bien-ban", "--out", year.parent) is None:
        return ASKS
    tables = docx.Document(year.parent / "bien-ban.docx").tables
    cells = {cell.text for table in tables for row in table.rows for cell in row.cells}
    (rate,) = [rate for rate in RATES.values() if f"{rate}.00" in cells]
    return rate


def totals_by_route(year, bloc):
    frame = pl.read_csv(year / "reports.csv")
    totals = {
        "record": total_or_question(lambda: cr.verify(cr.record(bloc)).standings["an"].total),
        "frame": total_or_question(lambda: pl.DataFrame(cr.score(bloc, frame)).filter(unit="an")["total"][0]),
        "papers": total_in_minutes(year),
    }
    for name in ("score", "awards"):
        printed = command(name, year, "--format", "json")
        totals[name] = ASKS if printed is None else RATES[json.loads(printed[0])["stage"]]
    return totals


@pytest.mark.slow
@seeded(examples(20))
@given(staged_years())
@example((["council", "final"], {"council": "final"}))
@example((["final", "head", "appeal"], {"appeal": "final", "head": "appeal"}))
@example((["final", "head", "council"], {"council": "final", "head": "final"}))
def test_every_route_takes_the_same_stage_or_asks(drawn):
    stages, corrects = drawn
    with TemporaryDirectory() as name:
        year = write_staged_year(Path(name) / "year", {stage: RATES[stage] for stage in stages}, corrects)
        bloc = cr.load(year)
        totals = totals_by_route(year, bloc)
        _, checked = command("check", year)

    deciding = bloc.deciding_stage
    allowed = {RATES.get(deciding, ASKS)}
    if "final" in stages:
        assert deciding == last_correction("final", corrects)
    else:
        allowed.add(ASKS)
    assert set(totals.values()) <= allowed, totals
    if deciding not in (None, "final"):
        assert stage_name(deciding).en in checked
