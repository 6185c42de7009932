"""A sector's yes or no has two values in a frame too, though it declares no limits."""

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules.plugin import Quantity, Sector


def test_a_frame_refuses_the_answer_that_rows_refuse():
    sector = Sector("desk", vi="Một cửa", en="Front desk")
    sector.measure("planned", Quantity("yes_no"), vi="Có kế hoạch", en="Plan issued")
    registry = cr.Registry.of(sector)
    plan = cr.Criterion("1", "Plan", 10, rule="core.yes_no", with_={"yes": 10, "no": 0}, from_={"met": "desk.planned"})
    bloc = cr.load(cr.covenant_of("Covenant", [plan], registry=registry), registry=registry)
    rows = [{"unit": "a", "desk.planned": 1}, {"unit": "b", "desk.planned": 3}]

    with pytest.raises(cr.CovenantError, match="E156"):
        cr.with_frame(bloc, rows)
    assert pl.DataFrame(cr.score(bloc, pl.DataFrame(rows)))["status"].to_list() == ["final", "refused"]
