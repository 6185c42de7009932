"""The diagnostic of a figure that exceeds the whole that it is part of."""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules.compiled.covenant import PartOf
from covenant_rules.compiled.switches import id_at_period, split_variable_name
from covenant_rules.files.reports.locating import Locate, locate_any
from covenant_rules.formula.tree import symbols
from covenant_rules.scoring.evidence import UnitEvidence, excess_over_whole, value_of
from covenant_rules.scoring.value_checks import PART_QUESTIONABLE, PART_REFUSED
from covenant_rules.text.diagnostics import Diagnostic, diagnostic


def explain_excess(
    pair: PartOf, period: str | None, evidence: UnitEvidence, locate: Locate
) -> Iterator[Diagnostic]:
    """Yield the diagnostic of a part above its whole, unless that of a nearer pair says it."""
    part = id_at_period(pair.part, period)
    whole = id_at_period(pair.whole, period)
    covenant = evidence.shared
    for name in pair.between:
        is_known = name in covenant.measures or name in covenant.computed
        if is_known and value_of(id_at_period(name, period), evidence).exact is not None:
            return
    if part.endswith(evidence.idle):
        return  # figures of a period that does not count have their own warning
    figures = [
        split_variable_name(symbol.name)[1][-1]
        for symbol in symbols(excess_over_whole(pair, covenant, period))
    ]
    # What comes from predecessors or from another year cannot be mended in this report.
    is_reported = all(name in evidence.report.values for name in figures)
    yield diagnostic(
        PART_REFUSED if pair.is_binding and is_reported else PART_QUESTIONABLE,
        locate_any(evidence, figures, locate),
        unit=evidence.registration.unit,
        part=part,
        value=_shown(part, evidence),
        whole=whole,
        total=_shown(whole, evidence),
    )


def _shown(name: str, evidence: UnitEvidence) -> object:
    value = value_of(name, evidence)
    return value if value.exact is None else value.exact
