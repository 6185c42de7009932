"""What whoever prints the papers should know, and their readers need not."""

from __future__ import annotations

from collections.abc import Iterable

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._office.narrative.bloc_sums import Sum
from covenant_rules._office.narrative.pooling import Pooling

MEAN_FOR_SUM = "W585"
NO_MOVEMENTS_IN_TEMPLATE = "W586"
NOT_PROPOSED = "W588"


class Notices:
    """Collects warnings while papers are written, so that each is given once for all of them."""

    def __init__(self) -> None:
        self._means: list[Text] = []
        self._warnings: list[Diagnostic] = []

    def note_means(self, printed: Iterable[Sum]) -> None:
        """Note the figures that got a mean only because no covenant says whether they add up."""
        for total in printed:
            if total.is_mean and total.pooling is Pooling.MEAN_BY_DEFAULT:
                title = total.topic.figure.title
                self._means.append(Text(f"“{upper_first(title.vi)}”", f"“{upper_first(title.en)}”"))

    def note_lost_movements(self, template: str, titles: Iterable[Text]) -> None:
        """Note that the file *template* has no place for these movements."""
        place = Span(template, 1, 1, path="")
        names = Text.joined("; ", titles)
        self._warnings.append(diagnostic(NO_MOVEMENTS_IN_TEMPLATE, place, movements=names))

    def note_running(self, movement: str) -> None:
        """Note that the proposal leaves out a movement that is still running."""
        self.note(diagnostic(NOT_PROPOSED, movement=movement))

    def note(self, warning: Diagnostic) -> None:
        """Note a warning, unless it is noted already."""
        if warning not in self._warnings:
            self._warnings.append(warning)

    def take(self) -> list[Diagnostic]:
        """Return the warnings, and forget them."""
        warnings = self._warnings
        if self._means:
            figures = Text.joined(", ", dict.fromkeys(self._means))
            warnings.append(diagnostic(MEAN_FOR_SUM, figures=figures))
        self._means = []
        self._warnings = []
        return warnings
