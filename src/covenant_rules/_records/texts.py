"""The texts that say what a bloc holds, and the bloc that they load to.

A bloc's *texts* are the files that it was loaded from, by name. A program may have changed the bloc since.
"""

from __future__ import annotations

from collections.abc import Mapping

from covenant_rules._common.diagnostics import SpecError, diagnostic
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import GivenSource, inspect_files
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._load.year_files import AWARDS, COVENANT, LINKS, REGISTRATIONS, REPORTS, Files
from covenant_rules._records.likeness import is_alike
from covenant_rules._records.record import INPUTS, Json, RecordError
from covenant_rules._records.sectors import needed_registry
from covenant_rules._records.sources import restore_extracts, store_extracts

NO_FAITHFUL_TEXTS = "E717"


def load_texts(
    texts: Mapping[str, Json],
    registry: Registry,
    prefix: str = "",
    sources: Mapping[str, GivenSource] | None = None,
) -> Bloc:
    """Load the texts of a record by the ordinary loader; diagnostics put *prefix* before their names.

    From *sources* it takes results anew, and from any other linked year those that the texts hold.
    The texts were accepted once, so the readers refuse none of their cells for having two readings.

    Raises:
        SpecError: with every error of the texts.
    """
    parts = {name: Given(prefix + name, texts[name].encode()) for name in INPUTS if name in texts}
    extracts = restore_extracts(texts["sources"]) if "sources" in texts else {}
    files = Files(
        covenant=parts[COVENANT],
        registrations=parts.get(REGISTRATIONS),
        reports=parts.get(REPORTS),
        awards=parts.get(AWARDS),
        links=parts.get(LINKS),
        sources={**extracts, **(sources or {})},
    )
    # The advice on how the covenant is drafted changes no result, so it is skipped.
    loaded = inspect_files(files, registry, wants_advice=False, of_record=True)
    # The record may be of any stage. Scoring that stage raises the refusals of its reports.
    return loaded.require_bloc(for_any_stage=True)


def faithful_texts(bloc: Bloc, registry: Registry) -> tuple[dict[str, Json], Bloc]:
    """Return texts that load to *bloc*, and the bloc that they load to.

    The first of two cases that fits is taken. The texts serve as they are. Or the reports came from another source
    or a program, and are written as a long CSV.

    Raises:
        RecordError: no text says what the bloc holds.
        SpecError: its reports cannot be read back once they are written out.
    """
    texts: dict[str, Json] = dict(bloc.texts)
    if bloc.links.extracts:  # what it took from other years
        texts["sources"] = store_extracts(bloc.links.extracts)
    # The covenant has no text that could be recorded.
    if COVENANT not in texts:
        raise RecordError(diagnostic(NO_FAITHFUL_TEXTS))
    needed = needed_registry(bloc, registry)  # only the rules and criteria that the bloc uses
    # First case: the texts still load to this bloc.
    if REPORTS in texts or not bloc.reports:
        reloaded = _load_alike(bloc, texts, needed)
        if reloaded is not None:
            return texts, reloaded

    # Second case: they do once the bloc's present reports are written out.
    texts[REPORTS] = reports_csv(bloc)
    reloaded = load_texts(
        texts, needed
    )  # an error names its cause, such as a note that is too long
    if is_alike(bloc, reloaded):
        return texts, reloaded
    raise RecordError(diagnostic(NO_FAITHFUL_TEXTS))


def _load_alike(bloc: Bloc, texts: dict[str, Json], registry: Registry) -> Bloc | None:
    """Return what *texts* load to, if that is like *bloc*."""
    try:
        reloaded = load_texts(texts, registry)
    except SpecError:
        return None
    return reloaded if is_alike(bloc, reloaded) else None
