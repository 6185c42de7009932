"""Adding a figure for information to a drawn year, filled or blank, changes no result."""

from copy import deepcopy

import pytest
from attrs import evolve
from tests.properties.invariants import Run
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules._testing.years.figures import add_information

pytestmark = pytest.mark.slow


def variants(seeds, **options):
    """Yield each year that has no such figure yet, with the same year where it is filled in, and where it is blank."""
    for seed in seeds:
        year = year_of(seed, complete=seed % 2 == 0, **options)
        if "flags" not in year.covenant["measures"]:
            filled = add_information(evolve(year, covenant=deepcopy(year.covenant)))
            yield seed, year, filled, evolve(filled, rows=year.rows)


def results(year):
    bloc = year.load()
    for stage in bloc.stages:
        run = Run(year, bloc, stage)
        missing = {result.unit: set(result.card.missing) for result in run.standings}
        yield run.outcome, missing, cr.is_progress_review(run.standings)


def test_a_figure_for_information_changes_no_result():
    for seed, year, filled, blank in variants(range(30), mid_year=True):
        assert list(results(year)) == list(results(filled)) == list(results(blank)), seed


def test_a_figure_for_information_changes_no_proof():
    def answers(year):
        proof = cr.prove(year.load())
        return [evolve(answer, witnesses=()) for answer in proof.answers], proof.undirected

    for seed, year, filled, _ in variants(range(8), largest=1, units=2):
        assert answers(year) == answers(filled), seed
