"""Refuse a new criterion that took the number of an old one, and would take its figure with it.

`covenant_of` names a figure after its criterion, as `1.2`, and writes that into the criterion that it returns. If a
program renumbers that criterion, inserts a new `1.2` and passes the old measures, both would read the old figure.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from attrs import evolve

from covenant_rules._common.diagnostics import SpecError, diagnostic
from covenant_rules._common.names import key_text
from covenant_rules._compiler.covenant.figure_titles import implied_title
from covenant_rules._compiler.lone_criterion import Declarer, named_sources
from covenant_rules._engine.model import covenant as shapes

INHERITED_FIGURE = "E280"


def refuse_inherited_figures(
    criteria: Iterable[shapes.Criterion], given: Mapping[str, shapes.Measure], declarer: Declarer
) -> None:
    """Refuse a criterion whose *given* measure is just what an earlier call made for another, which still reads it.

    A figure that the author has declared, or names in `from_`, may be shared on purpose.

    Raises:
        SpecError: it names both criteria.
    """
    if not given:
        return
    by_id = {key_text(criterion.id): criterion for criterion in criteria}
    number_by_figure = {
        name: number
        for number, names in declarer.own_figures.items()
        for name in names
        if len(number) == 1 or any(map(str.isdigit, number))  # `b` or `1.2`, but not `plan`
    }
    position = {number: index for index, number in enumerate(by_id)}
    for old_id, old in by_id.items():
        for _, name in named_sources(old):
            number = number_by_figure.get(name)
            if number is None or by_id[number].title == old.title:
                continue
            # A name such as `q1` is declared by the first row that reads it, so nothing need be renumbered.
            if "." not in name and position[old_id] < position[number]:
                continue
            # Make the measure again, as it was made while the old criterion had that number.
            earlier = Declarer(declarer.registry, measures={}, measure_by_parameter={name: name})
            earlier.criterion(old)
            made = earlier.measures.get(name)
            title = implied_title(number, old.title, name)
            if made and evolve(made, title=title) == given.get(name):
                raise SpecError(
                    diagnostic(INHERITED_FIGURE, node=number, other=old_id, title=title)
                )
