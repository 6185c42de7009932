"""The laws by which two ways to write a year give the same results. Each draws its own year from a tape."""

from tests.properties.computed_twins import draw_twins, province_over
from tests.properties.invariants import Run, assert_same, assert_within
from tests.properties.link_draws import draw_linking_year
from tests.properties.link_longhand import longhands_of
from tests.properties.longhand import longhand_of
from tests.properties.short_forms import draw_short_year


def assert_equal(expected, actual, what):
    assert_same(expected, actual, what)
    assert expected.keys() == actual.keys(), what


def decided_in(run):
    """Return all that is decided: who is classified, totals, ranks, the points of lines, classes and awards."""
    results = {key: state for key, state in run.decisions.items() if state != "open"}
    for result in run.standings:
        card = result.card
        numbers = {line: points.exact for line, points in card.lines.items()}
        numbers |= {"total": card.total.exact, "rank": result.rank, "is classified": card.is_classified}
        results |= {(result.unit, name): number for name, number in numbers.items() if number is not None}
    return results


def computed_counts_as_reported(tape):
    """A computed figure within its limits counts as a reported one, for points, ties, awards and links."""
    *twins, has_gap = draw_twins(tape)
    provinces = [Run(province_over(year)) for year in twins]
    computed, reported = (province.source for province in provinces)
    assert_same(decided_in(reported), decided_in(computed), "other results")
    # While a unit lacks the figure, the reported one may leave more open, since its limits are wider.
    if not has_gap:
        assert_equal(reported.outcome, computed.outcome, "other results")
    of_computed, of_reported = (
        {unit: figures["figure"].value.exact for unit, figures in province.bloc.links.figures.items()}
        for province in provinces
    )
    assert_equal(of_reported, of_computed, "other linked figures")


def year_equals_longhand(tape):
    """Inherited keys, copies, profiles, mergers, emptied contents, named conditions and quotas can be written out."""
    year = draw_short_year(tape)
    assert_equal(Run(longhand_of(year)).outcome, Run(year).outcome, "the longhand differs")


def links_equal_longhand(tape):
    """Linked units, figures, groups, earlier awards and vetoes count as if they were typed in."""
    year = draw_linking_year(tape)
    linked = Run(year, stage="final")
    least, greatest = longhands_of(year)
    if least == greatest:
        assert_equal(Run(least, stage="final").outcome, linked.outcome, "the longhand differs")
        return
    # No report can state an undecided figure, so its two ends are scored.
    low, high = Run(least, stage="final"), Run(greatest, stage="final")
    ranges = {
        result.unit: (result.card.total.low, high.standings[result.unit].card.total.high) for result in low.standings
    }
    totals = {result.unit: (result.card.total.low, result.card.total.high) for result in linked.standings}
    assert_equal(ranges, totals, "the range differs")
    assert_within(low, linked)
    assert_within(high, linked)


LAWS = (computed_counts_as_reported, year_equals_longhand, links_equal_longhand)
