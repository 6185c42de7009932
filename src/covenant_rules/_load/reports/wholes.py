"""Word the diagnostic of a figure that exceeds the whole that it is part of, as 12 solved cases of 10 would.

A *pair* is such a part and whole. It `is_binding` if the covenant itself says so. It may follow from other pairs,
through the measures `between` them.
"""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._engine.compiled.covenant import PartOf
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.scoring.evidence import UnitEvidence, excess_over_whole, value_of
from covenant_rules._engine.scoring.value_checks import (
    PART_OF_SECTOR_REFUSED,
    PART_REFUSED,
    WARNING_FOR_OTHERS_FIGURES,
)
from covenant_rules._load.reports.locating import Locate, locate_any, measures_in


def explain_excess(
    pair: PartOf, period: str | None, evidence: UnitEvidence, locate: Locate
) -> Iterator[Diagnostic]:
    """Yield an error or a warning for a part that is above its whole in a *period*."""
    part = id_at_period(pair.part, period)
    whole = id_at_period(pair.whole, period)
    covenant = evidence.shared_covenant
    # Given a ≤ b ≤ c, an a above c is reported only where b is unknown.
    for name in pair.between:
        is_known = name in covenant.measures or name in covenant.computed
        if is_known and value_of(id_at_period(name, period), evidence).exact is not None:
            return  # a nearer pair, with this measure, has the diagnostic
    is_period_uncounted = part.endswith(evidence.uncounted_period_suffixes)  # such as `@t3`
    if is_period_uncounted:
        return  # figures of such a period have their own warning
    # Part and whole may be computed, so look for the measures in the formula of their difference.
    difference = excess_over_whole(pair, covenant, period)
    figures = measures_in(difference)
    # What comes from predecessors or from another year cannot be corrected in this report, so it is no error.
    is_reported = all(name in evidence.report.values for name in figures)
    if not is_reported:
        code = WARNING_FOR_OTHERS_FIGURES[PART_OF_SECTOR_REFUSED]
    else:
        code = PART_REFUSED if pair.is_binding else PART_OF_SECTOR_REFUSED
    yield diagnostic(
        code,
        locate_any(evidence, figures, locate),
        unit=evidence.registration.unit,
        part=part,
        value=_shown(part, evidence),
        whole=whole,
        total=_shown(whole, evidence),
    )


def _shown(name: str, evidence: UnitEvidence) -> object:
    """Return the value of a figure for a message, or its range while it is not known exactly."""
    value = value_of(name, evidence)
    return value if value.exact is None else value.exact
