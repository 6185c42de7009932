"""Find whether a condition is about units or people, and keep a veto from those whom it is not about.

The sort `holds` refers to a condition that the policy defines under a name.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from covenant_rules._common.semantics import undone
from covenant_rules._engine.model.conditions import (
    ANY,
    AllOf,
    AnyOf,
    Condition,
    Marked,
    Measured,
    Not,
    OfUnit,
)
from covenant_rules._engine.model.policy import Policy, To

EVERYBODY = frozenset(To)
EXEMPT = "exempt"  # the sort of the fact that nothing of a node applies to a unit
POST = (
    "post"  # that of the fact that a unit's post has a node; only loading writes such a condition
)
IN_FORCE = (
    "in_force"  # like `POST`, where the node has dates: it is in the table of a period that counts
)


def is_unit_level_condition(condition: Condition) -> bool:
    """Say whether *condition* tests points, figures or a class, which for a person are those of their unit."""
    is_class_or_post = isinstance(condition, Marked) and condition.what in ("class", POST, IN_FORCE)
    is_result = is_class_or_post or isinstance(condition, Measured)
    # When an old record is replayed, no condition passes from a person to their unit.
    return is_result and not undone("conditions-on-people")


def entrant_kinds(policy: Policy, condition: Condition) -> frozenset[To]:
    """Return whether a single *condition* can hold of units, of people, or of both.

    Only units have points and classes. For an award, a group or a ballot, it depends on whom that is for.
    """
    year = policy.year
    match condition:
        case Measured() | Marked("class" | "struck"):  # `struck`: by a veto line of the covenant
            return frozenset({To.UNITS})
        case Marked("veto", names) if {ANY, *(veto.id for veto in policy.vetoes)}.isdisjoint(names):
            # It names no veto of the policy, so only veto lines of the covenant.
            return frozenset({To.UNITS})
        case Marked("award", names) if ANY not in names:
            return frozenset(award.to for award in policy.awards if award.id in names)
        case Marked("group" | "registered" | "reported" as kind, names):
            lists = {"group": year.groups, "registered": year.registered, "reported": year.reports}
            members = lists[kind] or {}
            return _entrants_in(policy, [members.get(name, ()) for name in names])
        case Marked("passed", names):  # the candidates of each ballot tell
            results = (year.ballots.get(name) for name in names)
            candidates = [(result.votes or result.stated) if result else () for result in results]
            return _entrants_in(policy, candidates)
    return EVERYBODY


def _entrants_in(policy: Policy, lists: Sequence[Iterable[str]]) -> frozenset[To]:
    """Return whether *lists* of ids hold units, people, or both."""
    if not all(lists):  # an empty list may be meant for either
        return EVERYBODY
    people = {person.person for person in policy.year.people}
    return frozenset(To.PEOPLE if who in people else To.UNITS for names in lists for who in names)


def without_exempt_nodes(policy: Policy, veto: Condition, *, negated: bool = False) -> Condition:
    """Return *veto* rewritten so that it does not strike a unit for a content or criterion from which it is exempt.

    "Under 50 % in Party building" becomes "that, and not exempt from Party building". *negated* says that this piece
    of the veto stands under an odd number of `not`s, where the exception must be turned round.
    """
    match veto:
        case Not(inner):
            return Not(without_exempt_nodes(policy, inner, negated=not negated))
        case OfUnit(inner):
            return OfUnit(without_exempt_nodes(policy, inner, negated=negated))
        case AllOf(tests) | AnyOf(tests):
            rewritten = (without_exempt_nodes(policy, test, negated=negated) for test in tests)
            return type(veto)(tuple(rewritten))
        case Marked("holds", names):  # named conditions are replaced by their definitions
            named = tuple(AllOf(rule.when) for rule in policy.conditions if rule.id in names)
            return without_exempt_nodes(policy, AnyOf(named), negated=negated)
        case Measured("points" | "percent", _, str(node_id)):
            exempt = Marked(EXEMPT, (node_id,))
            # For an exempt unit the limit counts as missed, or under a `not` as met, so it does not strike.
            return AnyOf((veto, exempt)) if negated else AllOf((veto, Not(exempt)))
    return veto


def personal_veto(policy: Policy, veto: Condition, *, negated: bool = False) -> Condition:
    """Return *veto* for people, without the conditions that only a unit can meet.

    Vetoes are held against everybody, and what they say about units must strike no person:
    `not: {points: ">= 50"}` would otherwise bar all people, who have no points.
    """
    match veto:
        case Not(inner):
            return Not(personal_veto(policy, inner, negated=not negated))
        case AllOf(tests) | AnyOf(tests):
            return type(veto)(tuple(personal_veto(policy, test, negated=negated) for test in tests))
        case Marked("holds", names):
            named = tuple(AllOf(rule.when) for rule in policy.conditions if rule.id in names)
            return personal_veto(policy, AnyOf(named), negated=negated)
    if To.PEOPLE in entrant_kinds(policy, veto):
        return veto
    # It must not strike: `AnyOf(())` never holds, and `AllOf(())` always does, which the `not` reverses.
    return AllOf(()) if negated else AnyOf(())
