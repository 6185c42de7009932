"""The questions whether anybody loses by doing better, in a criterion or in the total."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

from attrs import evolve

from covenant_rules.analysis.proofs.claims import SIGNS, Claim, claimed_direction, claims_of
from covenant_rules.analysis.proofs.extremes import DOWN, UP
from covenant_rules.analysis.proofs.losses import Losses, Step
from covenant_rules.analysis.proofs.replay import replay, surroundings
from covenant_rules.analysis.proofs.reports import Reports
from covenant_rules.analysis.proofs.results import Answer, Question, Verdict, Witness
from covenant_rules.analysis.proofs.solver import IMPOSSIBLE, Figures
from covenant_rules.analysis.proofs.tidying import completed, rounded_off
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.formula.tree import Node
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.progress import track_progress


@once_per_value
def claims_by_line(covenant: Covenant) -> dict[str, dict[str, Claim]]:
    """Return the claims of each line, by measure."""
    return {line.id: claims_of(line, covenant) for line in covenant.lines}


def claims_by_figure(reports: Reports) -> dict[str, dict[str | None, list[Claim]]]:
    """Return the claims on each figure of a report: by criterion, and under None all of them."""
    participation = reports.party.evidence.participation
    of_lines = claims_by_line(reports.party.covenant)
    claims: dict[str, dict[str | None, list[Claim]]] = {}
    for period, criteria in participation.derived.items():
        for criterion in criteria:
            for line in criterion.lines:
                is_in_force = participation.in_force_by_name[line.id]
                for measure, claim in of_lines[line.id].items() if is_in_force else ():
                    by_part = claims.setdefault(id_at_period(measure, period), {})
                    by_part.setdefault(criterion.id, []).append(claim)
    for by_part in claims.values():
        by_part[None] = list(chain.from_iterable(by_part.values()))
    return {figure: by_part for figure, by_part in claims.items() if figure in reports.figures}


def improvement_answers(reports: Reports) -> Iterator[Answer]:
    """Yield an answer for each figure that the rules call better one way, in each criterion and in the total."""
    formula = reports.formula
    total = reports.fixed(formula.total)

    def backgrounds() -> list[Figures]:
        return [reports.extremes.of(total, sign).figures for sign in (UP, DOWN)]

    losses = Losses(reports.space, total, reports.aggregates, backgrounds)
    for figure, by_part in track_progress(claims_by_figure(reports).items(), "improvements"):
        nodes = formula.periods[figure.partition("@")[2] or None].nodes
        for criterion, claims in by_part.items():
            better = claimed_direction(claims)
            if better is None:
                continue
            asked = Answer(
                question=Question.BETTER, subject=criterion, figure=figure, better=better
            )
            node = formula.total if criterion is None else nodes[criterion].points
            sign = SIGNS[better]
            step = losses.against(reports.fixed(node), figure, sign)
            if step is IMPOSSIBLE:
                yield evolve(asked, verdict=Verdict.PROVED)
                continue
            pair = None
            if isinstance(step, Step):
                step = losses.narrowed(reports.fixed(node), figure, step, sign)
                pair = _replayed(reports, node, step, sign)
            yield evolve(asked, verdict=Verdict.REFUTED, witnesses=pair) if pair else asked


def _replayed(reports: Reports, node: Node, step: Step, sign: int) -> tuple[Witness, ...] | None:
    """Return the worse report and the better one, if the engine gives the better one fewer points."""
    scope = None if node is reports.formula.total else node
    ends = [completed(reports, scope, values) for values in (step.figures, step.after)]

    def still_loses(several: Sequence[Figures]) -> bool:
        lower, higher = (reports.space.value(reports.fixed(node), values) for values in several)
        return sign * higher < sign * lower

    reported = rounded_off(reports, ends, None if scope is None else still_loses)[::sign]
    for others in surroundings(reports, reported[0]):
        replays = (replay(reports, values, others) for values in reported)
        worse, better = (None if one is None else one.witness(node) for one in replays)
        if worse is not None and better is not None and better.points < worse.points:
            return worse, better
    return None
