"""The sentences that name the head of a bloc and its deputy."""

from __future__ import annotations

from collections.abc import Mapping

from covenant_rules._common.language import Language
from covenant_rules._engine.awards.officers import officers, offices, without_term
from covenant_rules._engine.compiled.bloc import Bloc


def officers_text(bloc: Bloc, names: Mapping[str, str], language: Language) -> str:
    """Return “Head: A. Deputy: B.” for the officers among the units with *names*; "" if none is known."""
    holders = officers(bloc)
    sentences = []
    for office in offices(bloc):
        units = [name for unit, name in names.items() if unit in holders[office.id]]
        if units:
            sentences.append(f"{without_term(office.title).in_(language)}: {'; '.join(units)}.")
    return " ".join(sentences)
