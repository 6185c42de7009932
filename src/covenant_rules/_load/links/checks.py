"""Checks of `links.yaml`: by itself, and beside the measures and awards of its year."""

from __future__ import annotations

from collections.abc import Container, Iterator
from contextlib import suppress

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import word
from covenant_rules._common.stages import FINAL
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.calendar import is_there
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.model.conditions import Marked
from covenant_rules._engine.model.links import Link, Links, Over, Take
from covenant_rules._engine.model.policy import Policy, conditions_of, with_terms
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._load.links.dated_match import links_by_period
from covenant_rules._load.links.extraction import DECISIONS, measure_named, periods_covered
from covenant_rules._load.links.period_sums import (
    check_combined_periods,
    combines_figures,
    periods_unasked,
)
from covenant_rules._load.links.structuring import (
    EACH_PERIOD,
    THIS_YEAR,
    links_of,
    named_sources,
    own_links,
)
from covenant_rules._load.reports.computed_values import check_computed_values

UNKNOWN_SOURCE = "E450"
MISFITTING_KEY = "E460"
NO_AWARDS = "E467"
NOT_FROM_THIS_YEAR = "E480"
LINKED_TWICE = "E220"
WAITS_FOR_THE_YEAR = "E867"
UNUSED_SOURCE = "W451"
UNUSED_GROUP = "W496"


def check_shape(shape: Links, problems: Problems) -> None:
    """Report sources that are unknown or unused, and keys of a link that do not fit together."""
    used = set()
    for path, name in named_sources(shape):
        used.add(name)
        if name not in shape.sources:
            problems.add_unknown_name(UNKNOWN_SOURCE, path, source=name, sources=shape.sources)
    for name in shape.sources.keys() - used:
        problems.add(UNUSED_SOURCE, ("sources", name), key=True, source=name)
    for path, link in links_of(shape):
        _check_link(link, path, problems)
    for name in shape.figures:
        # `revenue` is linked in all periods, so `revenue@h1` beside it would be a second link.
        measure, _, period = name.partition("@")
        if period and measure in shape.figures:
            problems.add(LINKED_TWICE, ("figures", name), key=True, id=measure)
    for path, key in _misuses_of_this_year(shape):
        problems.add(NOT_FROM_THIS_YEAR, path, name=key)


def _misuses_of_this_year(shape: Links) -> Iterator[tuple[PathKey, str]]:
    """Yield the path and the word of everything that a source which is this very year does not allow."""
    own = own_links(shape)
    for path, name in named_sources(shape):
        section = str(path[0])
        if name in own.sources and section != "figures":  # it gives no units, groups or awards
            yield path, section
    for name, source in own.sources.items():
        for key in ("stage", "hash", "key", "mergers", "vetoes"):  # these describe another year
            if getattr(source, key):
                yield ("sources", name, key), key
    for name, link in own.figures.items():
        if link.take is Take.RANK:  # every rank depends on the total that would take it
            yield ("figures", name, "take"), link.take
        # One link cannot mix this year with others.
        for other_source in sorted(set(link.from_) - own.sources.keys()):
            yield ("figures", name, "from"), other_source


def _check_link(link: Link, path: PathKey, problems: Problems) -> None:
    """Report each key of a link that is missing, or does not fit its other keys.

    `take` is the kind of result, and `of` names its measure, criterion or award. `is` is a band that turns a number
    into yes or no. `over` combines the results of several units, and `among` counts a unit's people with an award.
    """
    is_group = path[0] == "groups"
    is_class_or_award = link.take in DECISIONS and link.among is None
    is_yes_or_no = link.is_ is not None or is_class_or_award
    needs_yes_or_no = is_group or link.over is Over.PERCENT  # the share of units with a yes
    # Only figures and totals can be taken of a period, and a group has the same members all year.
    is_total = not link.of and link.take is not Take.RANK
    has_periods = link.take is Take.FIGURE or is_total
    is_group_by_period = is_group and link.period == EACH_PERIOD
    # For each key of the link, whether it is acceptable. A group only has members or not, so it has no use for
    # rounding, stages, a default, or a sum or mean over units.
    fits_by_key = {
        "from": bool(link.from_),
        "of": _has_fitting_names(link),
        "among": link.among is None or link.take is Take.AWARD,
        "is": is_yes_or_no or not needs_yes_or_no,
        "over": not is_group or link.over in (None, Over.MINIMUM, Over.MAXIMUM),
        "rounding": not (is_group and link.rounding),
        "stages": not (is_group and link.stages),
        "period": link.period is None or (has_periods and not is_group_by_period),
        "default": not is_group or link.default is None,
    }
    for key, fits in fits_by_key.items():
        if not fits:
            problems.add(MISFITTING_KEY, (*path, key), name=key, remedy=word(f"links.fix_{key}"))


def _has_fitting_names(link: Link) -> bool:
    """Say whether `of` has as many names as the kind of result needs."""
    if link.take in DECISIONS:
        return bool(link.of)  # any of several classes or awards may count
    if link.take is Take.FIGURE:
        return len(link.of) == 1
    if link.take is Take.RANK:
        return not link.of
    return len(link.of) <= 1  # the points of one content or criterion, or else the total


def check_ratios(bloc: Bloc, problems: Problems) -> None:
    """Report computed figures, such as ratios, that the linked figures alone make impossible.

    The check of reports would miss them for a unit that has no report.
    """
    span = problems.places.of(("figures",), key=True)
    for unit in bloc.links.figures:
        evidence = evidence_of(bloc, FINAL).of(unit)
        # There is no cell of a report to point at, so each problem points at `figures`.
        for problem in check_computed_values(evidence, lambda *_: None):
            problems.diagnostics.append(evolve(problem, span=span))


def check_waiting_terms(bloc: Bloc, own: Links, problems: Problems) -> None:
    """Refuse each link of the year to itself by which a period with classes would wait for later results."""
    covenant = bloc.covenant
    terms = bloc.awards.terms if bloc.awards else ()
    for name, link in own.figures.items():
        filled = name.partition("@")[2]
        first = min(
            (term for term in terms if not filled or filled in term.periods),
            key=lambda term: covenant.period_ids.index(term.periods[-1]),
            default=None,
        )
        if first is None or link.period == EACH_PERIOD:
            continue
        # The year's classes and awards come after all its periods, even after the last.
        taken = covenant.period_ids.index(periods_covered(link, covenant, link.from_[0])[-1])
        if link.take in DECISIONS or taken > covenant.period_ids.index(first.periods[-1]):
            problems.add(WAITS_FOR_THE_YEAR, ("figures", name), key=True, period=first.title)


def check_periods_asked(bloc: Bloc, shape: Links, problems: Problems, *, concludes: bool) -> None:
    """Refuse each link whose `over` would wait for the figures of a period in which its source asks for none.

    A link to the year itself is checked only if the caller *concludes* awards, since a condition may ask for them.
    """
    for path, link in links_of(shape):
        if not combines_figures(link):
            continue
        for name in link.from_:
            is_own = shape.sources[name].path in THIS_YEAR
            if is_own and not concludes:
                continue
            if not is_own and name not in bloc.links.standings:
                continue  # a record holds only what it took
            source = bloc if is_own else bloc.links.standings[name].bloc
            with suppress(CovenantError):  # an unknown name is reported with its column
                measure = measure_named(link.of[0].partition("@")[0], source.covenant, name)
                if link.period == EACH_PERIOD:
                    periods = _periods_needing(str(path[-1]), bloc)
                    if is_own:
                        periods = list(_periods_with_takers(periods, name, shape, bloc))
                else:
                    periods = list(periods_covered(link, source.covenant, name))
                check_combined_periods(measure.id, periods, source, (*path, "period"), problems)


def _periods_needing(key: str, bloc: Bloc) -> list[str | None]:
    """Return the periods in which *bloc* needs the figure that is linked under *key*, such as `late` or `late@q1`."""
    measure, _, filled = key.partition("@")
    unasked = periods_unasked(measure, bloc)
    return [
        period.id
        for period in bloc.covenant.periods
        if period.weight and period.id not in unasked and filled in ("", period.id)
    ]


def _periods_with_takers(
    periods: Container[str | None], source: str, shape: Links, bloc: Bloc
) -> Iterator[str]:
    """Yield those of *periods* in which some unit that is there takes figures from *source*, the year itself."""
    units = roster_of(bloc).registrations
    for links, part in links_by_period(shape, bloc.covenant, units):
        match = links.sources[source].match
        takers = [units[unit] for unit, staff in match.items() if staff and unit in units]
        for period in part:
            if period is None or period not in periods:
                continue
            if any(is_there(bloc.covenant, taker, [period]) for taker in takers):
                yield period


def check_groups(bloc: Bloc, problems: Problems) -> None:
    """Report linked groups that no award or class looks at."""
    policy = bloc.awards
    for name in bloc.links.groups:
        if policy is None:
            problems.add(NO_AWARDS, ("groups", name), key=True, group=name)
        elif not any(_uses_group(rules, name) for rules in with_terms(policy)):
            problems.add(UNUSED_GROUP, ("groups", name), key=True, group=name)


def _uses_group(policy: Policy, group: str) -> bool:
    """Say whether a condition or a quota of the classes and awards depends on *group*."""
    for condition in conditions_of(policy):
        if isinstance(condition, Marked) and condition.what == "group" and group in condition.names:
            return True
    for quota in filter(None, (rule.quota for rule in policy.decisions)):
        # The quota applies within each group, and this one is no exception.
        if quota.within == "group" and group not in quota.except_groups:
            return True
        # The quota is a share of this group's members.
        if quota.of is not None and quota.of.kind == "group" and group in quota.of.names:
            return True
    return False
