"""Records of 0.27.0 hold their CSV files with the titles, and are replayed as that release read them."""

import json
from pathlib import Path

import pytest

import covenant_rules as cr

FOLDER = Path(__file__).parent / "months"
# Today this table is only refused. A reader's refusal does not hold in a record, and needs no correction.
ONLY_REFUSED = "title-of-last-year"


@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.json")), ids=lambda path: path.stem)
def test_a_record_keeps_the_period_that_its_release_read(path):
    verification = cr.verify(path.read_bytes())
    (decided,) = json.loads(path.read_bytes())["parts"]["results"]["value"]["units"]

    assert verification.corrections == (() if path.stem == ONLY_REFUSED else ("table-keeps-its-month",))
    assert verification.standings.to_dict()["units"][0]["total"] == decided["total"]
