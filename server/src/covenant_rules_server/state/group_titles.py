"""Titles for the groups that the server itself declares. Years and records stored up to 0.25.0 have none."""

from __future__ import annotations

from functools import cache
from importlib.resources import files

import covenant_rules as cr
from attrs import evolve
from covenant_rules import model

LEADERS = "dan-dau"
LEADERS_TITLE = cr.Text(vi="Đơn vị dẫn đầu khối, cụm", en="Leaders of their blocs")


def titled(standings: cr.Standings) -> cr.Standings:
    """Return *standings* whose reasons and papers name those groups by their titles."""
    bloc = with_group_titles(standings.bloc)
    return standings if bloc is standings.bloc else evolve(standings, bloc=bloc)


def with_group_titles(bloc: cr.Bloc) -> cr.Bloc:
    """Return a bloc in which those groups have titles. Its texts lack them, so it can be read but not recorded."""
    policy = bloc.awards
    if policy is None:
        return bloc
    untitled = {*policy.year.groups, *bloc.links.groups} - {group.id for group in policy.groups}
    supplied = [group for group in _own_groups() if group.id in untitled] if untitled else []
    if not supplied:
        return bloc
    groups = (*policy.groups, *supplied)
    terms = tuple(evolve(term, policy=evolve(term.policy, groups=groups)) for term in policy.terms)
    return evolve(bloc, awards=evolve(policy, groups=groups, terms=terms))


@cache
def _own_groups() -> tuple[model.Group, ...]:
    starter = files("covenant_rules_server") / "starters/nghi-dinh-335/awards.yaml"
    return (*model.read(model.Awards, starter.read_bytes()).groups, model.Group(LEADERS, LEADERS_TITLE))
