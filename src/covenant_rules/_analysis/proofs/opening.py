"""Words the opening of a proof's text: the verdict, and the figures that it does not cover.

A figure is *undirected* if its claims give no direction that could be examined.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from covenant_rules._analysis.proofs.claims import Claim, NoDirection, claimed_direction
from covenant_rules._analysis.proofs.phrases import figure_title, indented, phrase
from covenant_rules._analysis.proofs.results import Verdict
from covenant_rules._analysis.proofs.summary import (
    claims_by_measure,
    covenant_by_measure,
    is_plain_divisor,
)
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Bloc

TABLE_OUT_OF_ORDER = "W331"


def opening(
    verdict: Verdict, undirected: Sequence[str], meant_losses: Sequence[str], bloc: Bloc
) -> Iterator[Text]:
    """Yield the verdict, the warnings that it leaves standing, and each unexamined figure with the reason."""
    claims = claims_by_measure(bloc)
    covenants = covenant_by_measure(bloc)
    # Nobody expects a direction of a mere divisor, so it leaves the proof complete.
    unexamined = [name for name in undirected if not is_plain_divisor(claims[name])]
    is_partial = verdict is Verdict.PROVED and (unexamined or meant_losses)
    yield phrase(
        "opening_partial" if is_partial else f"opening_{verdict}", title=bloc.covenant.title
    )

    for warning in bloc.warnings:
        if warning.code == TABLE_OUT_OF_ORDER:  # a better unit can lose although all is proved
            yield phrase("warning", code=warning.code, message=Text.each(warning.message))
    if unexamined:
        yield phrase("unexamined")
        for name in unexamined:
            title = figure_title(name, covenants[name])
            yield indented(Text.joined(": ", [title, _reason(claims[name])]))
        yield phrase("state_direction")
    if meant_losses:
        titles = [figure_title(name, covenants[name]) for name in meant_losses]
        yield phrase("meant_losses", figures=Text.joined(", ", titles))


def _reason(claims: Mapping[str, Claim]) -> Text:
    """Return why a figure was not examined, given the *claims* of the lines on it, by their ids."""
    if claimed_direction(claims.values()) is not None:
        # Its direction was only guessed from sample values, and the solver could not decide it.
        return phrase("because_unsettled", lines=", ".join(claims))
    for reason in NoDirection:  # the likeliest mistake comes first
        lines = [line for line, claim in claims.items() if claim.reason is reason]
        if lines:
            return phrase(f"because_{reason}", lines=", ".join(lines))
    return phrase("because_disputed", lines=", ".join(claims))
