"""Two lines of one criterion that take the same entered mark."""

from datetime import date

import pytest

import covenant_rules as cr
from covenant_rules import model as m

MARK = m.Line(award="core.graded", with_={"step": 1})


def is_warned(*criteria, **keys):
    return "W385" in {found.code for found in cr.check(cr.covenant_of("Staff", criteria, **keys))}


def row(*lines):
    return m.Criterion("row", "Row", 5, lines=lines, limits=m.Limits(floor=0))


@pytest.mark.parametrize("effect", ["bonus", "penalty"])
def test_a_second_line_needs_a_figure_of_its_own(effect):
    keys = {effect: "core.graded", "points": 5, "with_": {"step": 1}}
    assert is_warned(row(MARK, m.Line(**keys)))
    assert not is_warned(row(MARK, m.Line(**keys, from_={"given": "other"})))


def test_another_criterion_may_read_the_mark():
    bonus = m.Line(bonus="core.graded", points=5, with_={"step": 1}, from_={"given": "row"})
    assert not is_warned(row(MARK), m.Criterion("extra", "Bonus", 0, lines=[bonus]))


def test_lines_that_follow_each_other_may_read_one_mark():
    first = m.Line(award="core.graded", with_={"step": 1}, valid=m.Dates(None, date(2026, 6, 30)))
    second = m.Line(award="core.graded", with_={"step": 1}, valid=m.Dates(date(2026, 7, 1), None))
    assert not is_warned(row(first, second), periods=m.periods_of(2026, "quarter"))


def test_a_bonus_beyond_a_target_shares_its_figure():
    beyond = {"target": 80, "per": 5, "each": 1, "better": "higher", "steps_of": "whole"}
    award = m.Line(award="core.achievement", with_={"target": 80})
    assert not is_warned(row(award, m.Line(bonus="core.exceed_points", with_=beyond, at_most=4)))
