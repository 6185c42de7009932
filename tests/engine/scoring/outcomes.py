"""What becomes of one unit's cells, as dicts and in a frame."""

from fractions import Fraction

import polars as pl
from tests.engine.scoring.years import CORE, score

import covenant_rules as cr


def outcome(terms, figures):
    """Return a unit's total, or the code that refuses it. A frame of many such units must give the same."""
    frame = pl.DataFrame([{"unit": f"u{number}", "note": "Hội nghị", **figures} for number in range(20)])
    scores = cr.score(cr.load(terms, registry=CORE), frame)
    try:
        points = score(terms, {"a": figures})["a"].total
    except cr.CovenantError as error:
        (code,) = {problem.code for problem in error.diagnostics}
        assert {cell.found.code for cell in scores.bad} == {code}
        return code
    assert set(map(Fraction, scores.table["total"])) == {points}
    return points
