"""An error about a key of a program's rows is shown at the first row that has a value for it."""

import pytest

import covenant_rules as cr
from covenant_rules import model as m

COVENANT = cr.covenant_of("Covenant", [m.Criterion("1.1", "On time", 100, rule="core.percentage")])


@pytest.mark.parametrize("key", ["9.9", "point:1.1", "points:9.9"])
@pytest.mark.parametrize("position", [0, 3])
def test_a_wrong_key_is_told_once_at_its_first_row(key, position):
    rows = [{"unit": f"unit-{number}", "1.1": 90} for number in range(5)]
    for row in rows[position:]:
        row[key] = 1

    (error,) = [one for one in cr.check(COVENANT, reports=rows) if one.severity == "error"]

    assert (error.span.line, error.span.path) == (position + 1, f"[{position}].{key}")
