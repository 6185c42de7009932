"""What 0.27.0 recorded of a year that changes verifies as decided, also beside its source."""

from pathlib import Path

import pytest
from tests.records.history import changing_years
from tests.support.refusals import opened

import covenant_rules as cr

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("year", "decided", "refusals"),
    [
        (changing_years.condition_on_a_dated_mark, 95, {"E588"}),
        (changing_years.sum_over_unasked_periods, 99 - 1, {"E588"}),
        (changing_years.points_of_a_changing_content, 32 + 56, {"E589"}),
        (changing_years.mistyped_year, 90 - (2 + 2) / 4, {"E587"}),
        (changing_years.province_with_leave, 97 * 3 / 4, set()),
    ],
)
def test_the_record_verifies_and_the_year_opens(year, decided, refusals):
    record = (Path(__file__).parent / "changes" / f"{year.__name__}.json").read_bytes()
    parts = year()

    assert cr.verify(record).standings["lan"].total == decided
    assert cr.verify(record, sources=parts.get("sources")).standings["lan"].total == decided
    assert {refusal.code for refusal in opened(cr.load, parts.pop("covenant"), **parts).refusals} == refusals


def test_a_record_of_the_release_before_needs_no_correction_again():
    """0.26.0 counted a named figure in every period, as today's release does."""
    record = (Path(__file__).parent / "changes" / "condition-under-0.26.0.json").read_bytes()

    assert cr.verify(record).corrections == ()
