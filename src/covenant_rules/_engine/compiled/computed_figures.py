"""Which computed figures the lines of a criterion rest on."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from covenant_rules._engine.compiled.covenant import Covenant, Line
from covenant_rules._engine.formula.labels import figure_label_of
from covenant_rules._engine.formula.tree import arrange


def computed_figure_lines(lines: Iterable[Line], covenant: Covenant) -> Iterator[Line]:
    """Yield the rule of each computed figure that *lines* use, as a `Line`, outermost first."""
    for node in reversed(arrange(line.formula for line in lines)):
        label = figure_label_of(node)  # marks where a computed figure stands in a formula
        figure = None if label is None else covenant.computed.get(label.id)
        # A plain sum or ratio applies no rule.
        if figure is not None and figure.application is not None:
            yield figure.application
