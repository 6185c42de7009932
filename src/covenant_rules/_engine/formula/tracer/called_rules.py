"""Shipped rules that were released without branches, as another rule sees them when it calls one.

They are now written with `if`, `min` and `max`. Their branches would fork the trace of their caller, whose
fingerprint would then differ from the one in its records. So each is joined into one formula before it returns.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from covenant_rules._engine.formula.tracer.expression import Expression, node_of
from covenant_rules._engine.formula.tracer.joining import join
from covenant_rules._engine.formula.tracer.paths import Trace, current_trace

# The attribute of a rule's function that holds its pinned name.
DECLARED_AS = "_covenant_rules_name"

RELEASED_WITHOUT_BRANCHES = frozenset(
    {
        "courts.no_acquittal@1",
        "courts.no_overdue@1",
        "courts.no_stay@1",
        "courts.quashed@1",
        "courts.quashed_margin@1",
        "districts.budget_revenue@1",
        "districts.cultural_hamlets@1",
        "districts.disbursement@1",
        "districts.dropout@1",
        "districts.exports@1",
        "districts.green_schools@1",
        "districts.health_insurance@1",
        "districts.health_insurance_coverage@1",
        "districts.imports@1",
        "districts.jobs@1",
        "districts.jobs_added@1",
        "districts.mass_organisations@1",
        "districts.new_countryside@1",
        "districts.new_countryside_added@1",
        "districts.no_epidemic@1",
        "districts.party_bases@1",
        "districts.policies_in_time@1",
        "districts.poverty_reduction_excess@1",
        "districts.retail@1",
        "districts.standard_schools@1",
        "districts.standard_schools_added@1",
        "districts.traffic@1",
        "districts.traffic_fewer@1",
        "districts.traffic_more@1",
        "districts.universal_primary@1",
        "districts.visitors@1",
        "military.border_order@1",
        "military.good_if_all_pass@1",
        "military.handover@1",
        "military.readiness@1",
        "military.training@1",
        "police.crime@1",
        "police.crime_drop@1",
        "police.crime_rise@1",
        "police.national_rank@1",
        "police.no_hot_spots@1",
        "police.no_organised_crime@1",
        "police.protection@1",
    }
)


def as_called(function: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function that runs when another rule calls the rule *function*.

    For a rule that was released without branches, that is a wrapper which traces it apart and returns one formula.
    The caller's trace then does not fork. Any other rule is returned as it is.
    """
    if getattr(function, DECLARED_AS, None) not in RELEASED_WITHOUT_BRANCHES:
        return function

    def joined(*args: object, **kwargs: object) -> object:
        outer = current_trace()
        has_symbols = any(isinstance(value, Expression) for value in (*args, *kwargs.values()))
        if outer is None or not has_symbols:
            return function(*args, **kwargs)
        inner = Trace(
            outer.place, outer.spellings, outer.int_paths, outer.is_literal, faults=outer.faults
        )
        inner.explore(lambda: node_of(function(*args, **kwargs)))
        return Expression(join(inner.paths))

    return joined
