"""The figures that count as zero when they are missing, and what a table leaves unread that could be one of them.

Under `when_missing: pending`, a figure that was not read makes the total wait. Under `zero` it would change the total.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet
from contextlib import suppress

from covenant_rules._common.diagnostics import Diagnostic, NumberError, Span, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import shared_slots
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._load.tabular.cells import UnreadName
from covenant_rules._load.tabular.values import parse_value
from covenant_rules._load.tabular.vocabulary import Vocabulary

UNREAD_AS_ZERO = "E529"


@once_per_value
def zero_measures(vocabulary: Vocabulary) -> frozenset[str]:
    """Return the measures without which some line counts as zero, also in a slot that a unit has filled."""
    lines = list(vocabulary.covenant.lines)
    choices = {shared_slots(member) for member in vocabulary.registrations if member.slots}
    lines += [line for choice in choices for _, filling in choice for line in filling.lines]
    used = {name for line in lines if line.when_missing is Unknown.ZERO for name in line.measures}
    return frozenset(used & vocabulary.covenant.measures.keys())


def first_zero_key(keys: Iterable[str], vocabulary: Vocabulary) -> str | None:
    """Return the first of *keys*, such as `late@h1`, that counts as zero when it is missing."""
    measures = zero_measures(vocabulary)
    return next((key for key in keys if key.partition("@")[0] in measures), None)


def as_refusal(warning: Diagnostic, key: str | None) -> Diagnostic:
    """Return a *warning* that something was not read as an error, if the figure *key* counts as zero without it."""
    if key is None:
        return warning
    cause, way_out = Text.each(warning.message), Text.each(warning.help)
    return diagnostic(UNREAD_AS_ZERO, warning.span, cause=cause, measure=key, way_out=way_out)


def unread_name(
    name: str, span: Span, example: object, measures: AbstractSet[str], vocabulary: Vocabulary
) -> Iterator[UnreadName]:
    """Yield a skipped column or row, if its *example* of a value would be valid for one of *measures*."""
    fitting = []
    for measure in sorted(measures):
        with suppress(NumberError):
            parse_value(example, vocabulary.covenant.measures[measure].quantity, decimal_mark=",")
            fitting.append(measure)
    if fitting:
        yield UnreadName(name, span, tuple(fitting))
