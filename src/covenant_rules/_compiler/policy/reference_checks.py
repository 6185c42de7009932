"""Check the references in `awards.yaml`: each name must stand for something, and nothing may depend on itself."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from graphlib import CycleError, TopologicalSorter
from itertools import pairwise

from attrs import evolve

from covenant_rules._compiler.policy.context import RULE_SECTIONS, Context
from covenant_rules._compiler.policy.references import references_in
from covenant_rules._engine.awards.amounts import awaited_awards
from covenant_rules._engine.compiled.bloc import all_measures_of
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.model.conditions import ANY
from covenant_rules._engine.model.policy import ALL, LOST, ClassRule, Facts
from covenant_rules._engine.model.terms import OVER_THE_YEAR
lazy from covenant_rules._compiler.documents.problems import PathKey

PERIOD_NOT_NAMED = "E677"
MONTHS_WITHOUT_YEAR = "E678"
CIRCULAR_DEFINITION = "E872"
WRITTEN_TWICE = "E885"
NEVER_USED = "W871"

_DEFINING_SECTIONS = {**RULE_SECTIONS, "ballots": "ballot", "reports": "report"}


def check_names(context: Context) -> None:
    """Report ids that are defined twice or never used, and references in rules and facts that name nothing."""
    defined = _check_definitions(context)
    known = _known_names(context, defined)
    if not context.policy.periods:  # a month has the titles of the year's groups
        _check_titled_groups(context, known["group"])
    for reference in context.references:
        # `award: any` and `veto: any` name no particular one.
        is_wildcard = reference.key in ("award", "veto") and reference.name == ANY
        is_unknown = reference.sort in known and reference.name not in known[reference.sort]
        if is_unknown and not is_wildcard:  # only then is its place looked up, which is slow
            path = context.path_of(reference)
            context.require_known(reference.sort, reference.name, known[reference.sort], path)
    # A condition may ask for an earlier award that this year lacks, and the facts may then list it.
    earlier = sorted(
        reference.name for reference in context.references if reference.sort == "earlier"
    )
    known["earlier"] = dict.fromkeys([*earlier, *defined["award"]])
    _check_names_in_facts(context, known)


def _check_definitions(context: Context) -> Mapping[str, list[str]]:
    """Return the ids that the file defines, by sort; report repeated ones, and those that nothing refers to."""
    defined: dict[str, list[str]] = {sort: [] for sort in _DEFINING_SECTIONS.values()}
    used = {(reference.sort, reference.name) for reference in context.references}
    for section, sort in _DEFINING_SECTIONS.items():
        # Classes, awards and vetoes act by themselves. These three act only where a rule names them.
        needs_a_use = sort in ("ballot", "condition", "report")
        for number, entry in enumerate(getattr(context.shape, section)):
            if entry.id in defined[sort]:
                context.problems.add(WRITTEN_TWICE, (section, number, "id"), id=entry.id)
            if needs_a_use and (sort, entry.id) not in used:
                context.problems.add(NEVER_USED, (section, number, "id"), name=entry.id)
            defined[sort].append(entry.id)
    return defined


def _check_titled_groups(context: Context, known: Collection[str]) -> None:
    """Report a group with two titles, and a title for a group that does not exist."""
    titled = set()
    for number, group in enumerate(context.shape.groups):
        if group.id in titled:
            context.problems.add(WRITTEN_TWICE, ("groups", number, "id"), id=group.id)
        elif group.id not in known:
            context.problems.add(NEVER_USED, ("groups", number, "id"), name=group.id)
        titled.add(group.id)


def _known_names(context: Context, defined: Mapping[str, list[str]]) -> dict[str, Collection[str]]:
    """Return the names that a reference of each sort may use."""
    awards = defined["award"]
    facts = context.policy.year
    units = [registration.unit for registration in context.bloc.registrations]
    return {
        **defined,
        "veto": [*defined["veto"], *context.veto_lines],
        "registered": awards,
        "heir": [LOST, *awards],
        "from": [ALL, *awards],  # what a unit withdrew or was disqualified from
        "group": [*facts.groups, *context.bloc.links.groups, *context.bloc.covenant.posts],
        "node": context.bloc.covenant.nodes,
        "level": ("contents", "criteria"),
        "within": ("group", "unit", ALL),
        "quota": [rule.id for rule in context.policy.decisions],
        "unit": dict.fromkeys(units),
        "person": dict.fromkeys([*units, *(person.person for person in facts.people)]),
    }


def _check_names_in_facts(context: Context, known: Mapping[str, Collection[str]]) -> None:
    """Report each name in the facts that is not *known* for its sort, or that stands twice in one list."""
    seen = set()
    for reference in references_in(context.shape.facts, Facts, ("facts",)):
        if reference.sort in known:
            context.require_known(
                reference.sort, reference.name, known[reference.sort], reference.path
            )
        parent = reference.path[:-1]
        last_key = reference.path[-1]
        is_list_item = isinstance(last_key, int)
        if is_list_item and (parent, reference.name) in seen:
            context.problems.add(WRITTEN_TWICE, reference.path, id=reference.name)
        seen.add((parent, reference.name))


def check_measures(context: Context) -> None:
    """Report conditions on measures that are unknown or lack their period, and on months in a year without dates."""
    covenant = context.bloc.covenant
    first_period = covenant.period_ids[0]
    by_period = context.measures  # all measures, under names such as `late@q1` if there are periods
    resolved = context.policy.measures  # those that conditions have named correctly
    for reference in context.references:
        if reference.sort == "months" and None in (covenant.year.first, covenant.year.last):
            context.problems.add(MONTHS_WITHOUT_YEAR, reference.path)
        if reference.sort != "measure" or reference.name in resolved:
            continue
        # `late@:sum` is the measure `late` over the whole year, and `late@q1` that of one period.
        name, over_the_year, _ = reference.name.partition(OVER_THE_YEAR)
        path = context.path_of(evolve(reference, name=name))
        if id_at_period(name, first_period) in by_period:  # it exists, but only by period
            context.problems.add(PERIOD_NOT_NAMED, path, measure=name, period=first_period)
        else:
            # Over the whole year a measure is named without a period, so the error lists the bare ids.
            known = all_measures_of(covenant) if over_the_year else by_period
            context.require_known("measure", name, known, path)


def check_cycles(context: Context) -> None:
    """Refuse rules that depend on themselves: with a negation or a quota on the way, that has no meaning."""
    graph = _dependencies(context)
    while True:
        try:
            TopologicalSorter(graph).prepare()
        except CycleError as error:
            cycle = error.args[1][::-1]  # reversed, each rule depends on the next
        else:
            return
        # Point at a dependency that the file writes; one that goes without saying has an empty path.
        paths = [graph[rule][needed] for rule, needed in pairwise(cycle)]
        first_written = next(filter(None, paths), ())
        ids = " → ".join(rule.partition(":")[2] for rule in cycle)  # `award:co` is shown as `co`
        context.problems.add(CIRCULAR_DEFINITION, first_written, circle=ids)
        # Other cycles are looked for among the remaining rules.
        graph = {rule: needs for rule, needs in graph.items() if rule not in cycle}


def _dependencies(context: Context) -> dict[str, dict[str, PathKey]]:
    """Return for each rule, as `SORT:ID`, the rules that must be decided before it, with the path that says so.

    The path is empty for what goes without saying: vetoes come before classes and awards, and a class comes after
    the classes above it and the cases under `unclassified`.
    """
    shape = context.shape
    graph: dict[str, dict[str, PathKey]] = defaultdict(dict)
    meant_by_any = {
        "award": [award.id for award in context.policy.awards],
        "veto": [veto.id for veto in shape.vetoes],
    }
    for path, sort, rule in context.rules:
        node = f"{sort}:{rule.id}"
        needs = graph[node]
        needs |= dict.fromkeys(_implied_dependencies(rule, sort, context), ())

        # Add those that the rule writes. A path begins with the rule's section and number.
        own = [reference for reference in context.references if reference.path[:2] == path]
        awaited = awaited_awards(context.policy, rule) if isinstance(rule, ClassRule) else ()
        for reference in own:
            names = (
                meant_by_any.get(reference.sort, []) if reference.name == ANY else [reference.name]
            )
            # A class's quota may be a percentage `of` classes, even of itself. That is only a count,
            # and is not taken for a dependency, unlike the awards whose winners it must wait for.
            is_base = sort == "class" and reference.path[-1:] == ("of",) and not awaited
            if reference.sort in ("class", "award", "condition", "veto") and not is_base:
                needs |= {f"{reference.sort}:{name}": context.path_of(reference) for name in names}
            if reference.sort == "heir" and reference.name != LOST:
                # The award that inherits unused places depends on this rule, not the other way round.
                graph[f"award:{reference.name}"][node] = reference.path
    return graph


def _implied_dependencies(rule: object, sort: str, context: Context) -> list[str]:
    """Return the rules, as `SORT:ID`, that are decided before *rule* although it does not name them."""
    shape = context.shape
    earlier = []
    if sort in ("class", "award"):
        earlier += [f"veto:{veto.id}" for veto in shape.vetoes]
    if isinstance(rule, ClassRule):
        above = shape.classes[: shape.classes.index(rule)]
        earlier += [f"class:{higher.id}" for higher in above]
        earlier += [f"unclassified:{case.id}" for case in shape.unclassified]
    return earlier
