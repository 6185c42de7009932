"""Baselines: the measures that hold a figure of last year, with which this year's is compared.

A baseline usually follows the stage, so at mid-year it is last year's first half. One with its *own time span*,
such as "at the start of the year", means the same at every stage.
"""

from __future__ import annotations

import re

from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.quantity import declared_title
from covenant_rules._engine.formula.tree import Symbol

BASELINE_SUFFIX = "_before"
# As in "Số hộ nghèo đầu năm" (poor households at the start of the year).
_OWN_TIME = re.compile(
    r"(?i)(?<!từ )(đầu|cuối) (năm|kỳ)|cả năm|31/12|at the (start|end)|whole year"
)
_LAST_YEAR = re.compile(r"(?i)năm (trước|ngoái)|last year|year before|previous year")


def has_own_time_span(covenant: Covenant, name: str) -> bool:
    """Say whether the figure *name* is of a period, or of a time that its title states."""
    return bool(covenant.periods or _OWN_TIME.search(declared_title(covenant.measures[name]).vi))


def same_months_figures(covenant: Covenant) -> set[str]:
    """Return the ids of the baselines that follow the stage: at mid-year they hold last year's first half."""
    measures = covenant.measures
    # A baseline is known by its id, such as `revenue_before` beside `revenue`.
    names = {name + BASELINE_SUFFIX for name in measures} & measures.keys()
    # Or a rule takes it as its parameter `before`, and its title speaks of last year.
    for line in covenant.lines:
        source = line.sources.get("before")
        if source is None or not isinstance(source.node, Symbol):
            continue
        measure = measures.get(source.node.name)
        if measure is not None and _LAST_YEAR.search(declared_title(measure).vi):
            names.add(measure.id)
    return {name for name in names if not has_own_time_span(covenant, name)}


def baselines_of(covenant: Covenant) -> dict[str, str]:
    """Return for each measure `x` its `x_before` of last year, whether or not a rule scores that."""
    baselines = {}
    for name, measure in covenant.measures.items():
        baseline = covenant.measures.get(name + BASELINE_SUFFIX)
        if baseline is None or baseline.quantity.unit is not measure.quantity.unit:
            continue
        if not has_own_time_span(covenant, baseline.id):
            baselines[name] = str(baseline.id)
    return baselines
