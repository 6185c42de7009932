"""The measures that hold a figure of last year, with which this year's is compared."""

from __future__ import annotations

import re

from covenant_rules.compiled.covenant import Covenant
from covenant_rules.formula.tree import Symbol

BASELINE_SUFFIX = "_before"
# A title such as "Số hộ nghèo đầu năm" names its own time, and so means the same at every stage.
_OWN_TIME = re.compile(
    r"(?i)(?<!từ )(đầu|cuối) (năm|kỳ)|cả năm|31/12|at the (start|end)|whole year"
)
_LAST_YEAR = re.compile(r"(?i)năm (trước|ngoái)|last year|year before|previous year")


def has_own_time_span(covenant: Covenant, name: str) -> bool:
    """Say whether the figure *name* is of a period, or of a time that its title states."""
    return bool(covenant.periods or _OWN_TIME.search(covenant.measures[name].title.vi))


def same_months_figures(covenant: Covenant) -> set[str]:
    """Return the ids of last year's measures that follow the stage: at mid-year they hold last year's first half."""
    measures = covenant.measures
    names = {name + BASELINE_SUFFIX for name in measures} & measures.keys()
    for line in covenant.lines:
        source = line.sources.get("before")
        if source is None or not isinstance(source.node, Symbol):
            continue
        measure = measures.get(source.node.name)
        if measure is not None and _LAST_YEAR.search(measure.title.vi):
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
