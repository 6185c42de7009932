"""A stage that holds only corrections takes everything else from the stage that it corrects."""

from __future__ import annotations

from collections.abc import Iterable

from covenant_rules.compiled.covenant import Covenant
from covenant_rules.files.reports.drafts import Draft
from covenant_rules.files.reports.locating import special_keys
from covenant_rules.files.tabular.cells import AGREED, INVALID, NOT_APPLICABLE, STATED, WAIVER
from covenant_rules.text.diagnostics import Diagnostic, diagnostic
from covenant_rules.text.stages import corrected_stages, stage_key

NOTHING_TO_CORRECT = "W656"
INHERITED_DECISIONS = "W658"
_PARTS = {
    "": ("values",),
    STATED: ("stated",),
    AGREED: ("stated", "agreed"),
    WAIVER: ("waivers",),
    NOT_APPLICABLE: ("not_applicable",),
    INVALID: ("invalid",),
}


def complete_corrections(
    drafts: Iterable[Draft], covenant: Covenant, problems: list[Diagnostic]
) -> Iterable[Draft]:
    """Return *drafts*, those of correcting stages completed, also for units that needed no correction."""
    if not covenant.corrects:
        return drafts
    stages: dict[str, dict[str, Draft]] = {}
    for draft in drafts:
        stages.setdefault(stage_key(draft.stage), {})[draft.unit] = draft
    chains = {stage: corrected_stages(stage, covenant.corrects) for stage in stages}
    for stage in sorted(stages, key=lambda stage: len(chains[stage])):
        first = next(iter(stages[stage].values()))
        earlier = next((stages[name] for name in chains[stage] if name in stages), {})
        if chains[stage] and not earlier:
            at = next((cell.at for cell in first.cells.values()), None)
            problems.append(
                diagnostic(NOTHING_TO_CORRECT, at, stage=first.stage, earlier=chains[stage][0])
            )
        for unit, original in earlier.items():
            draft = stages[stage].setdefault(unit, Draft(unit, first.stage))
            own_cell = next(iter(draft.cells.values()), None)
            inherited = [f"`{key}`" for key in _inherit(draft, original)]
            inherited += _changed_waivers(draft, original)
            if own_cell is not None and inherited:
                problems.append(
                    diagnostic(
                        INHERITED_DECISIONS,
                        own_cell.at,
                        unit=unit,
                        stage=draft.stage,
                        earlier=original.stage,
                        rows=", ".join(inherited),
                    )
                )
    return [draft for units in stages.values() for draft in units.values()]


def _changed_waivers(draft: Draft, original: Draft) -> list[str]:
    """Name the waivers that now have another authority: `Hủy` in that cell was meant to withdraw one."""
    return [
        f"`{WAIVER}:{line}` (“{earlier.authority}” → “{draft.waivers[line].authority}”)"
        for line, earlier in original.waivers.items()
        if draft.waivers.get(line, earlier).authority != earlier.authority
    ]


def _inherit(draft: Draft, original: Draft) -> list[str]:
    """Complete *draft* from *original*, and return the keys of the special rows that it took over."""
    replaced = set(draft.cells)
    # A rejection was about the earlier figure.
    replaced.update(f"{INVALID}:{measure}" for measure in draft.values)
    for key in draft.cells:
        mark, _, node = key.partition(":")
        if mark in (STATED, AGREED):
            replaced.update((f"{STATED}:{node}", f"{AGREED}:{node}"))
    draft.bloc = draft.bloc or original.bloc
    for key, cell in original.cells.items():
        mark, _, name = key.rpartition(":")
        if key in replaced or mark not in _PARTS:
            continue
        draft.cells[key] = cell
        if key in original.notes:
            draft.notes.setdefault(key, original.notes[key])
        for part in _PARTS[mark]:
            if name in getattr(original, part):
                getattr(draft, part)[name] = getattr(original, part)[name]
    return [key for key in special_keys(original) if key not in replaced]
