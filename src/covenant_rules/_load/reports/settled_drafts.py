"""Apply the rule of `settling.py` to the drafts of a bloc, each with the history of its stages."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._common.refusals import of_report
from covenant_rules._common.stages import SELF, corrected_stages, stage_key
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.lone_points import rows_clear_of
from covenant_rules._engine.scoring.term_blocs import has_points_for_year, report_of_periods
from covenant_rules._load.reports.covers import POINTS, Key, rows_over
from covenant_rules._load.reports.drafts import Draft
from covenant_rules._load.reports.history import Entries, History, entries_of
from covenant_rules._load.reports.mergers import check_merged_values
from covenant_rules._load.reports.settling import Settlement, settle


def settle_drafts(
    bloc: Bloc,
    drafts: Collection[Draft],
    problems: list[Diagnostic],
    order: Sequence[int] | None,
    replaced: Sequence[Report],
) -> bool:
    """Settle the entered points of *drafts*, whose reports *bloc* has, and say whether any draft changed.

    With an *order*, that has a number for each row of the table, and the figures of the *replaced* reports came first.
    """
    registrations = roster_of(bloc).registrations
    with_rows = [draft for draft in drafts if draft.stated or draft.not_applicable]
    if not with_rows:
        return False
    by_stage = {(draft.unit, stage_key(draft.stage)): draft for draft in drafts}
    former_reports = {report.unit: report for report in replaced} if order else {}
    settlements = []
    of_periods: dict[Draft, Report] = {}
    for draft in with_rows:
        if draft.unit not in registrations:
            continue
        evidence = evidence_of(bloc, draft.stage).of(draft.unit)
        if any(check_merged_values(evidence, lambda _unit, _stage, _key: None)):
            continue  # a merged unit with a faulty figure, for which formulas may have no value
        if order:
            history = _history_by_order(draft, evidence, order, former_reports.get(draft.unit))
        else:
            chain = _chain_of_stages(bloc, draft, by_stage)
            if _covers_nothing(evidence, chain):
                continue
            history = _history_of_stages(bloc, chain)
        if bloc.covenant.jurors and stage_key(draft.stage) != SELF:
            own = (key for key, cell in draft.cells.items() if stage_key(cell.stage) == SELF)
            history = evolve(history, self_scored=frozenset(own))
        settlements.append((draft, settle(evidence, history)))
        # Points for the year may displace other rows, which still count in periods that are decided on their own.
        if bloc.covenant.periods and has_points_for_year(evidence.report):
            of_periods[draft] = _settled_without_year(draft, evidence, history)
    # Drafts change only now, since a later stage is compared with the earlier ones as they were written.
    for draft, settlement in settlements:
        problems += _located_refusals(draft, settlement)
        _apply(settlement, draft)
    for draft, rows in of_periods.items():
        if evolve(report_of_periods(draft.report()), values={}).text != rows.text:
            draft.of_periods = rows
    return any(settlement.removed or draft.of_periods for draft, settlement in settlements)


def _settled_without_year(draft: Draft, evidence: UnitEvidence, history: History) -> Report:
    """Return the special rows of *draft* as they would be settled if nobody had entered points for the whole year."""
    rows = Draft(
        draft.unit,
        draft.stage,
        draft.bloc,
        cells=dict(draft.cells),
        invalid=draft.invalid,
        stated={row: points for row, points in draft.stated.items() if "@" in row},
        waivers=dict(draft.waivers),
        not_applicable=dict(draft.not_applicable),
        agreed={row: who for row, who in draft.agreed.items() if "@" in row},
        awaited=dict(draft.awaited),
    )
    steps = [
        {
            key: value
            for key, value in step.items()
            if "@" in key or Key.of(key).prefix not in POINTS
        }
        for step in history.steps
    ]
    report = report_of_periods(evidence.report)
    without_year = UnitEvidence(evidence.bloc_evidence, evidence.registration, report)
    _apply(settle(without_year, evolve(history, steps=steps)), rows)
    return rows.report()


def _entries(evidence: UnitEvidence) -> Entries:
    """Return a unit's entries. Those of a merged unit include the figures of its predecessors."""
    entries = entries_of(evidence.report)
    return {**evidence.merged_figures, **entries} if evidence.registration.merged_from else entries


def _chain_of_stages(
    bloc: Bloc, draft: Draft, by_stage: Mapping[tuple[str, str], Draft]
) -> list[Draft]:
    """Return the unit's drafts that *draft* corrects, the earliest first, and then *draft* itself."""
    earlier = reversed(corrected_stages(draft.stage, bloc.covenant.corrects))
    chain = [by_stage[draft.unit, stage] for stage in earlier if (draft.unit, stage) in by_stage]
    return [*chain, draft]


def _covers_nothing(evidence: UnitEvidence, chain: Sequence[Draft]) -> bool:
    """Say whether all points are for one criterion in one period, and no draft of the *chain* has anything under them.

    Settling would then change nothing. In doubt the answer is no.
    """
    covenant = evidence.shared_covenant
    # Points may also cover marks that jurors still owe, or the figures of predecessors.
    if covenant.jurors or evidence.registration.merged_from:
        return False
    participation = evidence.participation
    stated = participation.stated
    if rows_clear_of(participation.exempt | participation.lapsed, participation) != stated:
        return False
    for draft in chain:
        has_only_leave = all(row.startswith("@") for row in draft.not_applicable)
        if draft.waivers or draft.invalid or not has_only_leave:
            return False
        if not all(stated.isdisjoint(rows_over(covenant, figure)) for figure in draft.values):
            return False
    return True


def _history_of_stages(bloc: Bloc, chain: Sequence[Draft]) -> History:
    stages = []
    for each in chain:
        agreed = {f"agreed:{row}": each.cells.get(f"agreed:{row}") for row in each.agreed}
        own_keys = [
            key
            for key, cell in agreed.items()
            if cell and stage_key(cell.stage) == stage_key(each.stage)
        ]
        stages.append((_entries(evidence_of(bloc, each.stage).of(each.unit)), own_keys))
    return History.of_stages(stages)


def _history_by_order(
    draft: Draft, evidence: UnitEvidence, order: Sequence[int], former: Report | None
) -> History:
    entries = _entries(evidence)
    numbers = {key: order[cell.row - 1] for key, cell in draft.cells.items()}
    former_figures = former.values if former else {}
    replaced = {
        key: value for key, value in former_figures.items() if entries.get(key, value) != value
    }
    return History.of_order(entries, numbers, replaced)


def _located_refusals(draft: Draft, settlement: Settlement) -> list[Diagnostic]:
    errors = []
    for error, keys in settlement.refusals:
        # The figure of a merged unit's predecessor has no cell here.
        cell = next(draft.cells[key] for key in keys if key in draft.cells)
        errors.append(of_report(evolve(error, span=cell.value_span), draft.unit, draft.stage))
    return errors


def _apply(settlement: Settlement, draft: Draft) -> None:
    for key, for_year in settlement.narrowed.items():
        draft.copy_entry(draft, for_year, key)
    for key in settlement.removed:
        draft.remove_entry(key)
    draft.overruled = settlement.overruled
    draft.awaited.update(dict.fromkeys(settlement.awaited - draft.stated.keys(), True))
