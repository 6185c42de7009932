"""Complete a stage that holds only corrections with everything else from the stage that it corrects.

A covenant may say that the appraisal `corrects` the self-assessment, so that the appraisal lists only what it changes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import corrected_stages, lacks_original, stage_key
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._load.reports.covers import POINTS
from covenant_rules._load.reports.drafts import Draft
from covenant_rules._load.reports.locating import special_keys
from covenant_rules._load.tabular.cells import INVALID, WAIVER

NOTHING_TO_CORRECT = "W656"
CHANGED_AUTHORITY = "W658"


def complete_corrections(
    drafts: Iterable[Draft], bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Draft]:
    """Return *drafts* with those of correcting stages completed, and new ones for units that needed no correction."""
    covenant = bloc.covenant
    if not covenant.corrects:
        return drafts
    stages: dict[str, dict[str, Draft]] = {}  # the drafts by stage, and then by unit
    for draft in drafts:
        stages.setdefault(stage_key(draft.stage), {})[draft.unit] = draft
    # A stage's chain is the stage that it corrects, the one that this corrects, and so on.
    chains = {stage: corrected_stages(stage, covenant.corrects) for stage in stages}
    # Short chains come first, so that a stage is complete before another inherits from it.
    for stage in sorted(stages, key=lambda stage: len(chains[stage])):
        chain = chains[stage]
        first = next(iter(stages[stage].values()))
        # It inherits from the nearest stage of its chain that has reports.
        originals = next((stages[name] for name in chain if name in stages), {})
        # It corrects a stage that nobody has reported, so its reports are likely incomplete.
        if lacks_original(stage, stages, covenant.corrects):
            at = next((cell.value_span for cell in first.cells.values()), None)
            problems.append(diagnostic(NOTHING_TO_CORRECT, at, stage=first.stage, earlier=chain[0]))
        corrected = _corrected_by_predecessors(
            stages[stage], bloc
        )  # before any figure is inherited
        for unit, original in originals.items():
            draft = stages[stage].setdefault(unit, Draft(unit, first.stage))
            _inherit(draft, original, corrected.get(unit, ()), covenant)
            problems.extend(_check_waivers(draft, original))
    return [draft for units in stages.values() for draft in units.values()]


def _check_waivers(draft: Draft, original: Draft) -> Iterator[Diagnostic]:
    """Warn of each waiver whose authority a correction changes.

    Who types `Hủy` (cancel) there means to withdraw the waiver, but it stays, with that word as its authority.
    """
    for line, earlier in original.waivers.items():
        authority = draft.waivers.get(line, earlier).authority
        if authority != earlier.authority:
            key = f"{WAIVER}:{line}"
            at = draft.cells[key].value_span
            yield diagnostic(
                CHANGED_AUTHORITY,
                at,
                unit=draft.unit,
                row=key,
                old=earlier.authority,
                new=authority,
            )


def _corrected_by_predecessors(drafts: Mapping[str, Draft], bloc: Bloc) -> dict[str, list[str]]:
    """Return by merged unit the figures that its predecessors correct."""
    corrected: dict[str, list[str]] = {}
    # In old records, a merged unit's rejection outlasted such a correction.
    if undone("later-entries-count"):
        return corrected
    for former, successors in roster_of(bloc).successors.items():
        if former not in drafts:
            continue
        for unit in successors:
            corrected.setdefault(unit, []).extend(drafts[former].values)
    return corrected


def _inherit(draft: Draft, original: Draft, corrected: Iterable[str], covenant: Covenant) -> None:
    """Copy into *draft* all of *original* that it does not replace; its predecessors have *corrected* some figures."""
    replaced = set().union(*map(_same_row, draft.cells))
    # A new figure also ends a rejection, which was about the earlier one.
    replaced.update(f"{INVALID}:{measure}" for measure in (*draft.values, *corrected))
    withdrawals = _withdrawals_of_other_times(draft, original)
    draft.bloc = draft.bloc or original.bloc
    in_force = set(special_keys(original)) if withdrawals else set()
    for key in original.cells:
        if key in replaced or key.partition("@")[0] in withdrawals:
            continue
        in_periods = [key + period.mark for period in covenant.periods] if key in in_force else []
        if withdrawals.isdisjoint(in_periods):
            draft.copy_entry(original, key, key)
            continue
        for narrower in in_periods:
            if narrower not in replaced and in_force.isdisjoint(_same_row(narrower)):
                draft.copy_entry(original, key, narrower)


def _withdrawals_of_other_times(draft: Draft, original: Draft) -> set[str]:
    """Return the keys under which *draft* says no, although *original* has no such row.

    A no for the year then withdraws the rows of all periods, and one for a period takes that out of the year's row.
    """
    # In old records, such a no withdrew nothing.
    if undone("later-entries-count"):
        return set()
    holding = {*special_keys(draft), *special_keys(original)}
    rows = (_same_row(key) for key in draft.cells if ":" in key)
    return set().union(*(keys for keys in rows if keys.isdisjoint(holding)))


def _same_row(key: str) -> set[str]:
    """Return the keys that *key* replaces: itself, and of stated and agreed points also the other kind."""
    prefix, _, row = key.partition(":")
    return {f"{kind}:{row}" for kind in POINTS} if prefix in POINTS else {key}
