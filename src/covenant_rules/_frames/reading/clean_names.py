"""The names of units and blocs as a folder shows them."""

from __future__ import annotations

import polars as pl

from covenant_rules._common.names import clean_name
from covenant_rules._frames.reading.sources import Source, as_text
from covenant_rules._frames.reading.spellings import one_spelling
from covenant_rules._load.tabular.cells import BLOC

# Stray spaces, and any invisible character, loose accent or blank other than the ordinary space.
UNTIDY = r"^ | $|  |[\p{C}\p{M}\s--[ ]]"


def cleaned_names(source: Source, column: str) -> pl.Expr:
    """Return a *column* as text, without stray spaces and invisible characters."""
    names = as_text(column)
    untidy = source.column(names.filter(names.str.contains(UNTIDY)).unique())
    return names.replace({name: clean_name(name) for name in untidy}) if len(untidy) else names


def cleaned_blocs(source: Source) -> pl.Expr:
    """Return the blocs with clean names, each in the first of its spellings in alphabetical order."""
    blocs = cleaned_names(source, BLOC)
    spellings = source.column(blocs.unique().sort())
    return blocs.replace(spellings, one_spelling(spellings))
