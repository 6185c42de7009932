"""A unit's points in a content, a criterion or the total, beside the standard points left after its exemptions.

Whatever judges or compares a unit by one node reads it here, so that an exemption counts alike everywhere.
A `node_id` may also be `TOTAL`.
"""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.combining import KEEPS_STANDARD_POINTS
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.shared_formula import shared_rows
from covenant_rules._engine.scoring.standards import TOTAL, Standards
lazy from covenant_rules._engine.scoring.evidence import UnitEvidence
lazy from covenant_rules._engine.scoring.participation import Participation
lazy from covenant_rules._engine.scoring.scorecard import Scorecard

MAX_CACHED_PARTICIPATIONS = 512  # participations whose standards a covenant keeps


@frozen
class Standard:
    """The standard points of a content, a criterion or the total, after one unit's exemptions.

    Attributes:
        declared: the standard points that the covenant states.
        portion: the fraction of them that the unit's points are measured against; zero where none is left.
        applies: whether anything of the node applies. If not, `full` and `zero` still give it points.
        parent: the node around it.
    """

    declared: Fraction
    portion: Fraction
    applies: bool
    parent: str | None

    @property
    def points(self) -> Fraction:
        """The standard points that apply."""
        return self.declared * self.portion


@frozen
class Assessment:
    """The *points* of a unit in one node, and the *standard* that they are measured against."""

    node_id: str
    points: Interval
    standard: Standard

    @property
    def percent(self) -> Interval | None:
        """The points in per cent of the standard that applies; None for a node without standard points."""
        if not self.standard.points:
            return None
        return self.points * Interval.point(100 / self.standard.points)

    @property
    def comparable_points(self) -> Interval:
        """The points scaled up to the full standard points: 40 of the 50 that apply count as 80 of 100."""
        # Nothing is scaled without an exemption, nor in old records, which counted an exempt share as 0 points.
        if self.standard.portion == 1 or undone("standard-that-applies"):
            return self.points
        return self.points * Interval.point(1 / self.standard.portion)


def assess(card: Scorecard, evidence: UnitEvidence, node_id: str) -> Assessment | None:
    """Return a unit's points and standard points in a content, criterion or the total; None if it was removed."""
    standard = standards_of(evidence)[node_id]
    if not standard.portion:
        return None
    points = card.unrounded if node_id == TOTAL else card.score(node_id).points
    return Assessment(node_id, points, standard)


def assess_nearest(card: Scorecard, evidence: UnitEvidence, node_id: str) -> Assessment | None:
    """Return `assess` for *node_id*; if an exemption removed it, that of its content, or else of the total."""
    assessment = assess(card, evidence, node_id)
    parent = standards_of(evidence)[node_id].parent
    if assessment is None and parent is not None:
        return assess_nearest(card, evidence, parent)
    return assessment


def standards_of(evidence: UnitEvidence) -> Mapping[str, Standard]:
    """Return a unit's standard points after exemptions, for the total and each content and criterion, by id.

    Units with the same exemptions and dates have the same standards, so these are computed once for all of them.
    """
    cache = _standards_by_participation(evidence.shared_covenant)
    standards = cache.get(evidence.participation)
    if standards is None:
        if len(cache) >= MAX_CACHED_PARTICIPATIONS:
            cache.clear()
        standards = _compute_standards(evidence)
        cache[evidence.participation] = standards
    return standards


@once_per_value
def _standards_by_participation(_covenant: Covenant) -> dict[Participation, Mapping[str, Standard]]:
    return {}


@once_per_value
def _formulas(covenant: Covenant, stated: frozenset[str]) -> tuple[Standards, list[str], Formulas]:
    """Return the builder of the standards' formulas, the ids of all nodes, and three formulas for each node in turn.

    They give its declared points, the portion of them that exemptions leave, and whether anything of it applies.
    *stated* are the nodes whose points the report states.
    """
    standards = compile_covenant(covenant, stated).formula.standards
    node_ids = [TOTAL, *standards.parents]  # every content and criterion has a parent
    roots = []
    for node_id in node_ids:
        roots += [
            standards.declared(node_id),
            standards.portion(node_id),
            standards.applies(node_id),
        ]
    return standards, node_ids, Formulas(roots)


def _compute_standards(evidence: UnitEvidence) -> dict[str, Standard]:
    """Return for each content, criterion and the total how much of its standard points applies to one unit."""
    participation = evidence.participation
    rows = shared_rows(evidence.shared_covenant, participation.stated)
    of_covenant, node_ids, formulas = _formulas(evidence.shared_covenant, rows)
    # Each node has three formulas in turn. Exemptions and dates are never open, so each gives one number.
    numbers = [
        value.exact or Fraction(0)
        for value in evaluate_with_generated_code(formulas, evidence).values()
    ]
    standards = {}
    for node_id, declared, portion, applies in zip(
        node_ids, numbers[::3], numbers[1::3], numbers[2::3], strict=True
    ):
        parent = of_covenant.parents.get(node_id)
        if undone("standard-that-applies"):
            # Only while an old record is verified, whose release worked standards out otherwise.
            standards[node_id] = _former_standard(participation, node_id, declared)
        elif participation.counted_periods:
            standards[node_id] = Standard(declared, portion, bool(applies), parent)
        else:
            # No period counts for this unit, so nothing applies. The portion stays 1, since 0 would show the node as
            # removed, and send callers to the node around it, which has no more to offer.
            standards[node_id] = Standard(declared, Fraction(1), applies=False, parent=parent)
    return standards


def _former_standard(participation: Participation, node_id: str, declared: Fraction) -> Standard:
    """Return the standard of a node as earlier releases worked it out, so that their records can be verified.

    They shrank it only by the periods in which the whole node was exempt, and a content never by an exempt criterion
    in it. The total always kept its full standard.
    """
    covenant = participation.covenant
    if node_id == TOTAL:
        return Standard(declared, portion=Fraction(1), applies=True, parent=None)
    node = covenant.nodes[node_id]
    # The criteria of a content, or the criterion itself.
    inside = {criterion.id for criterion in getattr(node, "criteria", [node])}
    applies = node_id not in participation.exempt_throughout
    if not undone("conditions-skip-exemptions"):
        # The record is from after that correction: some criterion of the node must also apply in a period that counts.
        applying = (participation.applying[period] for period in participation.counted_periods)
        applies &= any(criterion.id in inside for criteria in applying for criterion in criteria)
    return Standard(declared, _former_portion(participation, node_id), applies, parent=None)


def _former_portion(participation: Participation, node_id: str) -> Fraction:
    """Return the share of its standard that a node kept in earlier releases.

    It is the weight of the periods in which the node kept its standard, among all periods that count. It lost that
    by an exemption such as `drop`, and a criterion also while its content was exempt or had stated points.
    """
    covenant = participation.covenant
    node = covenant.nodes[node_id]
    counting = [period for period in covenant.periods if period.id in participation.counted_periods]
    kept = Fraction(0)
    for period in counting:
        is_removed = node.not_applicable not in KEEPS_STANDARD_POINTS and participation.is_exempt(
            node_id, period.id
        )
        if not is_removed and period.id not in participation.overridden_by_content.get(node_id, ()):
            kept += period.weight
    # A node that was removed in every period kept the portion 1, since points are divided by it.
    return kept / sum(period.weight for period in counting) if kept else Fraction(1)
