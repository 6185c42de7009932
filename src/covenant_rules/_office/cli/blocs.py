"""How commands read a bloc-year: with the installed rules, whole, and only while its files stay the same."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, redirect_stdout
from pathlib import Path

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, ReportError, SpecError, errors_among
from covenant_rules._common.language import Language, Text
from covenant_rules._engine.compiled.bloc import Bloc, resolve_title_to_id, unknown_unit_error
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.changed_files import FileHashes
from covenant_rules._load.loader import Loaded, inspect_files
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli.screen import show


def installed_rules(*, strict: bool | None = None) -> Registry:
    """Return the registry of all installed sectors. What a plugin prints on import goes to stderr, not the output."""
    with redirect_stdout(sys.stderr):
        registry = Registry.discover(strict=strict)
    # Most plugins are imported only later, on first use; `quiet` does the same for them.
    return Registry(tuple(evolve(plugin, quiet=True) for plugin in registry.plugins))


@contextmanager
def opened(
    files: Files,
    *others: Path,
    language: Language,
    stage: str | None = None,
    with_advice: bool = False,
) -> Iterator[Bloc]:
    """Yield the loaded bloc of *files*, and check afterwards that neither they nor the *others* have changed.

    Only *with_advice* do its warnings include the advice on its covenant, which pages show.

    Raises:
        SpecError: an error stops the scoring of *stage*, with everything that was found; or a file changed meanwhile.
    """
    hashes = FileHashes.of(files, others=others)
    loaded = inspect_files(files, installed_rules(), wants_advice=with_advice)
    yield scorable_bloc(loaded, language, stage)
    hashes.check()


def scorable_bloc(loaded: Loaded, language: Language, stage: str | None = None) -> Bloc:
    """Return the bloc of *loaded*, and show the warnings that can affect its results.

    Raises:
        SpecError: with everything that was found, where an error stops the scoring of *stage*, by default the
            deciding one.
    """
    diagnostics = loaded.diagnostics_at(stage)
    if loaded.bloc is None or errors_among(diagnostics):
        raise SpecError(loaded.diagnostics)
    show_warnings(diagnostics, language)
    return loaded.bloc


def bloc_to_mend(loaded: Loaded, language: Language) -> Bloc:
    """Return the bloc of *loaded* for a command that needs no results, and show its refusals and warnings.

    Raises:
        SpecError: with everything that was found, where an error stopped the reading.
    """
    bloc = loaded.whole_bloc
    if bloc is None:
        raise SpecError(loaded.diagnostics)
    show_warnings(loaded.diagnostics, language)
    return bloc


def show_warnings(warnings: Iterable[Diagnostic], language: Language) -> None:
    """Write to stderr those of *warnings* that can affect a result; advice is left to `check`."""
    affecting = [warning for warning in dict.fromkeys(warnings) if warning.affects_results]
    if affecting:
        show(affecting, language)


def known_unit(name: str, titles: Mapping[str, Text]) -> str:
    """Return the id of the unit that has this id or title; refuse any other *name*."""
    unit = resolve_title_to_id(name, titles)
    if unit not in titles:
        raise ReportError(unknown_unit_error(unit, titles))
    return unit
