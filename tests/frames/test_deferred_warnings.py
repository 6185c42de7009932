"""A large table's warnings are built when they are read, and are then those of a folder."""

import pickle
from unittest.mock import patch

import polars as pl
import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules._frames import tables
from covenant_rules._frames.checking import gaps, given_points

ROWS = 5400
LATE = cr.Criterion("late", "Late", 10, rule="core.declining", with_={"each": 1}, when_missing="zero")
COVENANT = cr.covenant_of("Marks", [cr.Criterion("mark", "Mark", 10, graded=1), LATE])


@pytest.fixture
def frame(monkeypatch):
    """Every third self-score differs, and every fourth count is blank."""
    monkeypatch.setattr(tables, "CHUNK", 2000)
    row = pl.int_range(ROWS)
    columns = {"unit": pl.format("Xã số {}", row), "mark": 8, "late": pl.when(row % 4 > 0).then(1)}
    return pl.select(**columns, **{"self_score:mark": 8 + (row % 3 == 0)})


def test_only_the_first_warnings_are_built_until_they_are_read(frame):
    with (
        patch.object(given_points, "diagnostic", wraps=given_points.diagnostic) as of_self_scores,
        patch.object(gaps, "diagnostic", wraps=gaps.diagnostic) as of_blanks,
    ):
        scores = cr.score(COVENANT, frame)
        assert 0 < of_self_scores.call_count < 10
        assert 0 < of_blanks.call_count < 50

    lines = [(warning.code, warning.span.line) for warning in scores.warnings]
    blanks = [("W529", row + 1) for row in range(0, ROWS, 4)]
    assert lines == blanks + [("W509", row + 1) for row in range(0, ROWS, 3)]


def test_no_copy_loses_a_warning(frame, tmp_path):
    scores = cr.score(COVENANT, frame)
    copies = [evolve(scores), pickle.loads(pickle.dumps(scores)), scores]
    of_folder = cr.load(COVENANT, reports=frame).warnings
    frame.write_csv(tmp_path / "in.csv")
    summary = cr.batch(COVENANT, tmp_path / "in.csv", tmp_path / "out.csv")
    (tmp_path / "in.csv").unlink()

    expected = sorted(warning.message("en") for warning in of_folder)
    for result in (*copies, summary):
        assert type(result.warnings) is tuple
        assert {type(warning) for warning in result.warnings} == {cr.Diagnostic}
        assert sorted(warning.message("en") for warning in result.warnings) == expected
