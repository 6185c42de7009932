"""Linked years on the shared strategy."""

import pytest
from attrs import evolve
from tests.properties.invariants import Run
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("seed", range(5))]


def test_memory_folders_and_records_agree(seed, tmp_path):
    year = year_of(seed, linked=True, complete=seed % 2 == 0)
    bloc = load_without_lints(year)
    from_folder = cr.load(year.write(tmp_path), registry=year.registry)
    source = cr.record(bloc.sources["source"].bloc, registry=year.registry)
    verified = cr.verify(cr.record(bloc, registry=year.registry), sources={"source": source}, registry=year.registry)
    assert Run(year, bloc).outcome == Run(year, from_folder).outcome == Run(year, verified.standings.bloc).outcome


def test_linked_figures_score_like_typed_ones(seed):
    year = year_of(seed, without=["forfeits", "mergers", "blocs"], complete=seed % 2 == 0)
    names = {row["measure"] for row in year.rows if ":" not in row["measure"]}
    figures = {name: {"from": "s", "take": "figure", "of": name} for name in sorted(names)}
    marks = [row for row in year.rows if row["measure"] not in names]
    linked = evolve(year, rows=marks, links={"sources": {"s": {}}, "figures": figures}, sources={"s": year})
    assert Run(linked).outcome == Run(year).outcome


def test_every_year_has_a_next_one(seed):
    year = year_of(seed)
    bloc = load_without_lints(year)
    parts = cr.next_year(bloc, "next")
    following = cr.load(parts.pop("covenant"), **parts, sources={"last-year": bloc}, registry=year.registry)
    assert following.covenant.nodes.keys() == bloc.covenant.nodes.keys()
