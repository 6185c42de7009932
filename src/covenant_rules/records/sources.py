"""The part `sources` of a record: the hash and the extract of each year that the decision draws on."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from fractions import Fraction
from functools import cache
from typing import Any

from attrs import evolve
from cattrs import Converter
from cattrs.errors import BaseValidationError
from cattrs.gen import make_dict_unstructure_fn, override

from covenant_rules.compat.corrections import corrections_since
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.links import Extract, ResultColumn
from covenant_rules.compiler.documents.problems import Problems
from covenant_rules.compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules.compiler.structuring import structure
from covenant_rules.files.links.checks import UNKNOWN_SOURCE
from covenant_rules.files.links.structuring import register_links_hooks
from covenant_rules.files.loader import GivenSource, source_finder
from covenant_rules.files.year_files import LINKS, Files
from covenant_rules.model.links import Links
from covenant_rules.records.record import Json, RecordError, cut, plain
from covenant_rules.rules.registry import Registry
from covenant_rules.text.diagnostics import (
    Diagnostic,
    Severity,
    diagnostic,
    unknown_name_diagnostic,
)
from covenant_rules.text.semantics import undoing

MALFORMED_SOURCES = "E473"
OTHER_SOURCE = "E474"
OTHER_RESULTS = "E475"
NOT_COMPARED = "W453"


def store_extracts(extracts: Mapping[str, Extract]) -> Json:
    """Return *extracts* as a record holds them."""
    return plain({name: _converter().unstructure(extract) for name, extract in extracts.items()})


def restore_extracts(stored: Json) -> Mapping[str, Extract]:
    """Return the extracts that `store_extracts` wrote.

    Raises:
        RecordError: *stored* is malformed, has a range whose ends are reversed, or would be written otherwise.
    """
    try:
        extracts = _converter().structure(stored, dict[str, Extract])
    except BaseValidationError:
        raise RecordError(diagnostic(MALFORMED_SOURCES)) from None
    # A range contains its own low end unless its ends are reversed.
    is_ordered = all(
        value.low is None or value.contains(value.low)
        for extract in extracts.values()
        for column in extract.columns.values()
        for value in column.values.values()
    )
    if not is_ordered or store_extracts(extracts) != stored:
        raise RecordError(diagnostic(MALFORMED_SOURCES))
    return extracts


def compare_sources(
    bloc: Bloc, sources: Mapping[str, GivenSource], registry: Registry, semantics: int
) -> Iterator[Diagnostic]:
    """Yield the differences between a recomputed year's extracts and *sources*, and a warning for each not given."""
    recorded = bloc.links.extracts
    for name in sorted(sources.keys() - recorded.keys()):
        yield unknown_name_diagnostic(UNKNOWN_SOURCE, None, source=name, sources=recorded)
    for name, expected in recorded.items():
        if name in sources:
            yield from compare_source(bloc, name, sources[name], registry, semantics)
        else:
            yield diagnostic(NOT_COMPARED, source=name, hash=cut(expected.hash))


def compare_source(
    bloc: Bloc, name: str, source: GivenSource, registry: Registry, semantics: int
) -> list[Diagnostic]:
    """Return the errors by which *source* is not the one that *bloc* drew on under *name*.

    A source is the same, too, if it gives the recorded results under the *semantics* of the record.
    """
    errors = list(_differences(bloc, name, source, registry))
    corrections = corrections_since(semantics)
    if errors and corrections:
        with undoing(correction.name for correction in corrections):
            return list(_differences(bloc, name, source, registry))
    return errors


def _differences(
    bloc: Bloc, name: str, source: GivenSource, registry: Registry
) -> Iterator[Diagnostic]:
    """Yield an error if *source* is not the year from which *bloc* took results under *name*.

    The record keeps an extract of those results. So the same extract is taken from *source* once more, by the links
    that the record holds, and the two are compared.
    """
    document = parse_yaml(bloc.texts[LINKS].removeprefix("\ufeff"), LINKS, limit=MAX_UNIT_VALUES)
    problems = Problems(document.places, [])
    links = structure(document, Links, problems, register_links_hooks)
    assert links is not None  # the year was loaded from it
    # No folder is searched: the finder knows only this source, and reads it at the recorded stage.
    finder = source_finder(Files(covenant=None, sources={name: source}), registry)
    expected = bloc.links.extracts[name]
    finder = evolve(finder, recorded_stage=expected.stage)
    actual, _ = finder.extract(links, name, problems, with_vetoes=True)
    if actual is not None:
        # The year may have been loaded without its awards, so who is barred from them is not compared.
        if bloc.awards is None:
            actual = evolve(actual, barred=expected.barred)
        # The first linked records lack these two lists of units.
        if not (expected.idle or expected.unranked):
            actual = evolve(actual, idle=(), unranked={})
        if actual.hash != expected.hash:  # the source has other inputs
            yield diagnostic(OTHER_SOURCE, source=name, stated=cut(expected.hash), hash=actual.hash)
        elif _results(actual) != _results(expected):
            yield diagnostic(OTHER_RESULTS, source=name)
    yield from (problem for problem in problems.diagnostics if problem.severity is Severity.ERROR)


def _results(extract: Extract) -> object:
    """Return what is compared of an extract: its results without our wording, which a later release may change."""
    values = {key: column.values for key, column in extract.columns.items()}
    units = (extract.units, extract.idle, set(extract.unranked))
    history = {evolve(award, origin="") for award in extract.history}
    barred = {unit: bar.value for unit, bar in extract.barred.items()}
    titles = (extract.title, extract.awards, extract.people)
    return (titles, extract.edition, extract.year, units, values, history, barred)


@cache
def _converter() -> Converter:
    """Return the converter between extracts and JSON, in which a fraction is text such as `"5/2"`."""
    converter = Converter()
    converter.register_unstructure_hook(Fraction, str)
    converter.register_structure_hook(Fraction, _read_fraction)
    optional = override(omit_if_default=True)
    # The records of earlier releases lack these fields, and must be written again just as they were.
    later_fields: dict[type, tuple[str, ...]] = {
        ResultColumn: ("scale",),
        Extract: ("idle", "unranked", "barred", "awards", "people"),
    }
    for kind, names in later_fields.items():
        overrides: dict[str, Any] = dict.fromkeys(names, optional)
        converter.register_unstructure_hook(
            kind, make_dict_unstructure_fn(kind, converter, **overrides)
        )
    return converter


def _read_fraction(text: str, _: object) -> Fraction:
    if not re.fullmatch(r"-?[0-9]+(/[0-9]+)?", text):  # an exponent could take hours
        raise ValueError(text)
    return Fraction(text)
