"""Declares the figures that an author names after a numbered criterion, such as `1.1_bonus` under `1.1`.

Any other name with a dot is a sector's figure or another row's, whose misspelling loading must report.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from attrs import evolve

from covenant_rules._common.names import key_text
from covenant_rules._compiler.covenant.figure_titles import implied_title
from covenant_rules._compiler.lone_criterion import Declarer, named_sources
from covenant_rules._engine.model import covenant as shapes


def declare_numbered_figures(criteria: Iterable[shapes.Criterion], declarer: Declarer) -> None:
    """Add to *declarer* each figure that one of its *criteria* names after itself, and that nobody has declared."""
    by_id = {key_text(criterion.id): criterion for criterion in criteria}
    for own_id, criterion in by_id.items():
        sources = [
            (parameter, name)
            for parameter, name in named_sources(criterion)
            if _is_named_after(name, own_id)
        ]
        new_names = [name for _, name in sources if name not in declarer.measures]
        # The criterion `police.offences` may misspell that sector's figure.
        if not new_names or declarer.registry.sector(own_id.partition(".")[0]):
            continue
        # A criterion of an earlier covenant would lose the limits of its figures, so it needs that one's measures.
        if not declarer.own_figures.get(own_id) and _are_implied_names(sources, own_id):
            continue
        # `1.1-a` may be the id of another criterion, which is graded under that name.
        names = {name: name for name in new_names if name == own_id or name not in by_id}
        alone = Declarer(declarer.registry, measures={}, measure_by_parameter=dict(names))
        alone.criterion(criterion)  # this declares them there
        for name, measure in alone.measures.items():
            if name in names:
                title = implied_title(own_id, criterion.title, name)
                declarer.measures[name] = evolve(measure, title=title)


def _is_named_after(name: str, criterion_id: str) -> bool:
    return name == criterion_id or name.startswith((f"{criterion_id}_", f"{criterion_id}-"))


def _are_implied_names(sources: Sequence[tuple[str, str]], own_id: str) -> bool:
    """Say whether `covenant_of` names figures so: one is `1.1`, and several are `1.1_PARAMETER`."""
    names = {name for _, name in sources}
    if len(names) == 1:
        return names == {own_id}
    return all(name == f"{own_id}_{parameter}" for parameter, name in sources)
