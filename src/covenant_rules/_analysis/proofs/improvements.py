"""Answers the question whether anybody loses points by doing better, in a criterion or in the total.

A loss between the two reports of a `Rise` refutes a claim only once the real engine has scored both.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import chain

from attrs import evolve

from covenant_rules._analysis.proofs.claims import SIGNS, Claim, claimed_direction, claims_of
from covenant_rules._analysis.proofs.extremes import DOWN, UP
from covenant_rules._analysis.proofs.losses import Losses, Rise
from covenant_rules._analysis.proofs.replay import peer_reports_to_try, replay
from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.results import Answer, Question, Verdict, Witness
from covenant_rules._analysis.proofs.solver import IMPOSSIBLE, UNKNOWN, Figures
from covenant_rules._analysis.proofs.tidying import (
    rounded_off,
    with_all_figures,
    with_needed_figures,
)
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.tree import Node


@once_per_value
def claims_by_line(covenant: Covenant) -> dict[str, dict[str, Claim]]:
    """Return the claims of each line, by measure."""
    return {line.id: claims_of(line, covenant) for line in covenant.lines}


def claims_by_figure(reports: Reports) -> dict[str, dict[str | None, list[Claim]]]:
    """Return what the lines say about the better direction of each reported figure, grouped by criterion.

    The key None stands for the total, and holds the claims of all criteria:
    `{"late": {"1.2": [a], "3.1": [b], None: [a, b]}}`.
    """
    participation = reports.party.evidence.participation
    line_claims = claims_by_line(reports.party.covenant)
    claims: dict[str, dict[str | None, list[Claim]]] = {}
    # Only criteria whose points come from figures count, and only their lines that are in force.
    for period, criteria in participation.scored_from_figures.items():
        for criterion in criteria:
            for line in criterion.lines:
                if not participation.is_in_force(line, period):
                    continue
                for measure, claim in line_claims[line.id].items():
                    by_criterion = claims.setdefault(id_at_period(measure, period), {})
                    by_criterion.setdefault(criterion.id, []).append(claim)
    for by_criterion in claims.values():
        by_criterion[None] = list(chain.from_iterable(by_criterion.values()))
    return {figure: on_figure for figure, on_figure in claims.items() if figure in reports.figures}


def improvement_answers(reports: Reports, meant_losses: Collection[str]) -> Iterator[Answer]:
    """Yield whether improving a figure can ever cost points, once for each criterion that uses it and for the total.

    The answer is proved if no such pair of reports exists, and refuted if the real engine confirms one.
    Nothing is asked of the measures in *meant_losses*.
    """
    formula = reports.formula
    total = reports.with_registered_values(formula.total)

    def best_and_worst_report() -> list[Figures]:
        return [reports.extremes.of(total, sign).figures for sign in (UP, DOWN)]

    losses = Losses(reports.space, total, reports.aggregates, best_and_worst_report)
    for figure, by_criterion in track_progress(claims_by_figure(reports).items(), "improvements"):
        measure, _, period = figure.partition("@")
        if measure in meant_losses:
            continue
        nodes = formula.periods[period or None].nodes
        for criterion, claims in by_criterion.items():  # the criterion None is the total
            better = claimed_direction(claims)
            if better is None:  # neither more nor less is meant to be better, so nothing is asked
                continue
            undecided = Answer(
                question=Question.BETTER, subject=criterion, figure=figure, better=better
            )
            node = formula.total if criterion is None else nodes[criterion].points
            sign = SIGNS[better]
            signed_node = reports.with_registered_values(node)
            loss = losses.find(signed_node, figure, sign)
            if loss is UNKNOWN and criterion is not None:  # the whole total is too slow to try
                loss = losses.find_by_trying(signed_node, figure, sign)
            if loss is IMPOSSIBLE:
                yield evolve(undecided, verdict=Verdict.PROVED)
                continue
            witnesses = None
            if isinstance(loss, Rise):  # a loss was found; it is shown between close values
                close_pair = losses.narrowed(signed_node, figure, loss, sign)
                witnesses = _replayed(reports, node, close_pair, sign)
            if witnesses:
                yield evolve(undecided, verdict=Verdict.REFUTED, witnesses=witnesses)
            else:  # the solver gave up, or the engine does not confirm the loss
                yield undecided


def _replayed(reports: Reports, node: Node, rise: Rise, sign: int) -> tuple[Witness, ...] | None:
    """Confirm a loss that the search found, by scoring both reports of *rise* with the real engine.

    The result is the report with the worse figure and then that with the better one, if the latter really earns fewer
    points in *node*; else None.
    """
    pair = _readable_pair(reports, node, rise, sign)
    worse_first = pair if sign > 0 else pair[::-1]
    # Where units are compared, the loss may show only beside certain reports of the other units.
    for other_units in peer_reports_to_try(reports, worse_first[0]):
        replays = (replay(reports, values, other_units) for values in worse_first)
        worse, better = (None if loaded is None else loaded.witness(node) for loaded in replays)
        if worse is not None and better is not None and better.points < worse.points:
            return worse, better
    return None


def _readable_pair(reports: Reports, node: Node, rise: Rise, sign: int) -> Sequence[Figures]:
    """Return the two reports of *rise* with all figures that *node* needs, made as round as possible.

    The better figure must still earn fewer points in *node*.
    """
    both = (rise.figures, rise.after)
    if node is reports.formula.total:
        # The total is slow to compute. Without a test, `rounded_off` just keeps the points of each criterion.
        return rounded_off(reports, [with_all_figures(reports, values) for values in both])

    def still_loses(pair: Sequence[Figures]) -> bool:
        formula = reports.with_registered_values(node)
        before, after = (reports.space.value(formula, values) for values in pair)
        return sign * after < sign * before

    return rounded_off(
        reports, [with_needed_figures(reports, node, values) for values in both], still_loses
    )
