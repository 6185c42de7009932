"""A rule that changed during the year keeps its figures through a further edit. Expected values are model-labelled."""

import pytest

from ..commune_year import LATE, WORK, Communes

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("database")]
A = "xa-a"


def test_a_second_edit_of_a_dated_rule_keeps_the_counted_cases():
    year = Communes({WORK: 80, LATE: 20}, "a", "q1")
    year.edit(LATE, way="declining", each=3)
    year.fill(A, {year.key(WORK): 60, year.key(LATE): 4})
    year.publish()
    year.work_in("q2")
    year.fill(A, {year.key(WORK): 60, year.key(LATE): 4})
    year.edit(LATE, way="declining", each=1)
    year.edit(LATE, way="declining", each=2)
    assert year.total(A) == 60 + 20 - 4 * 2
    year.work_in("q1")
    assert year.total(A) == 60 + 20 - 4 * 3
