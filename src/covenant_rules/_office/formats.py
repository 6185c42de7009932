"""The formats of results: one table, which `--format` and `--out` read and plugins add to.

A new format is a function that takes standings and a language, and a line in `FORMATS`.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from importlib import import_module
from typing import cast

from attrs import frozen
lazy from rich.console import RenderableType

from covenant_rules._common.arguments import require_type
from covenant_rules._common.diagnostics import (
    PluginError,
    ReportError,
    diagnostic,
    did_you_mean,
    importing_extra,
)
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Language
from covenant_rules._engine.rules.loading import find_entry_points, plugin_load_error
from covenant_rules._engine.rules.registry import ALLOWED_PLUGINS_VARIABLE
lazy from covenant_rules._engine.scoring.standing import Standings

type Writer = Callable[[Standings, Language], RenderableType | bytes]

GROUP = "covenant_rules.formats"


@frozen
class Format:
    """An output format for standings.

    Attributes:
        write: a function that takes `Standings` and a language (`vi` or `en`) and returns a text or the
            bytes of a file; or where it is, as `module:function`, so that it is imported when it is used.
        printed: whether `--format` prints it; workbooks and whole pages belong into files.
        filed: whether `--out` writes it, into files whose names end in that of the format.
        official: whether it is a paper of Vietnamese offices, which is Vietnamese on every machine unless
            English is asked for.
        concludes: whether it needs the awards and the warnings of `check`.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> count = cr.Format(lambda standings, language: f"{len(standings)} units")
    >>> count.file(cr.score(bloc), "en")
    b'7 units'
    """

    write: str | Writer
    printed: bool = True
    filed: bool = True
    official: bool = False
    concludes: bool = True

    def writer(self) -> Writer:
        """Return the function that writes.

        Raises:
            MissingPackageError: it needs an extra that is not installed.
        """
        if not isinstance(self.write, str):
            return self.write
        module, _, name = self.write.partition(":")
        with importing_extra("office"):
            return cast("Writer", getattr(import_module(module), name))

    def file(self, standings: Standings, language: Language) -> bytes:
        """Return *standings* as a file in this format."""
        document = self.writer()(standings, language)
        return document if isinstance(document, bytes) else str(document).encode()


FORMATS: Mapping[str, Format] = FrozenDict(
    {
        "table": Format(
            "covenant_rules._office.terminal.standings:StandingsTable", filed=False, concludes=False
        ),
        "html": Format("covenant_rules._office.html.page:render_page", printed=False),
        "xlsx": Format(
            "covenant_rules._office.xlsx.standings:standings_workbook", printed=False, official=True
        ),
        "docx": Format("covenant_rules._office.docx.minutes:minutes", printed=False, official=True),
        "json": Format("covenant_rules._explain.results.data:json_text"),
        "csv": Format("covenant_rules._office.data.standings_csv:csv_text", concludes=False),
    }
)


def format_of(name: str) -> Format | None:
    """Return the format called *name*, of this package or of a plugin; None where there is none.

    Raises:
        PluginError: the plugin that supplies it is not allowed, not alone, or cannot be loaded.
    """
    if name in FORMATS:
        return FORMATS[name]
    entry_points, _ = find_entry_points(GROUP)
    suppliers = [entry_point for entry_point in entry_points if entry_point.name == name]
    if not suppliers:
        return None
    allowed = os.environ.get(ALLOWED_PLUGINS_VARIABLE)  # if it is not set, all are allowed
    if allowed is not None and name not in map(str.strip, allowed.split(",")):
        raise PluginError(diagnostic("P141", sector=name, variable=ALLOWED_PLUGINS_VARIABLE))
    if len(suppliers) > 1:
        packages = ", ".join(supplier.origin.package for supplier in suppliers)
        raise PluginError(diagnostic("P142", sector=name, packages=packages))
    (supplier,) = suppliers
    origin = supplier.origin
    try:
        loaded = supplier.load()
    except Exception as error:
        raise PluginError(plugin_load_error(origin, error)) from error
    if not isinstance(loaded, Format):
        wrong_type = TypeError(f"{supplier.target} is a {type(loaded).__name__}, no Format")
        raise PluginError(plugin_load_error(origin, wrong_type))
    return loaded


def require_file_format(name: str, file: object) -> Format:
    """Return the format called *name*, in which *file* is to be written.

    Raises:
        ReportError: there is no such format, or it is only for the screen.
    """
    file_format = format_of(name)
    if file_format is None or not file_format.filed:
        known = format_names(filed=True)
        nearest = did_you_mean(name, known)
        endings = ", ".join(f".{ending}" for ending in known)
        raise ReportError(
            diagnostic("E561", file=file, kinds=endings, suggestion=nearest and f".{nearest}")
        )
    return file_format


def render(standings: Standings, kind: str, *, language: Language = "vi") -> bytes:
    """Return *standings* as the file that `covenant-rules score --out` writes.

    Args:
        standings: what `score` returned.
        kind: `html` for a page, `xlsx` for a workbook, `docx` for minutes, `json`, `csv`, or what an installed
            package adds.
        language: of the workbook and the minutes; a page has both.

    Raises:
        ReportError: there is no such format.
        MissingPackageError: it needs an extra that is not installed.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> b"don-vi-a" in cr.render(cr.score(bloc), "csv")
    True
    """
    require_type(standings, Standings, "standings")
    return require_file_format(kind, f".{kind}").file(standings, language)


def format_names(*, filed: bool) -> list[str]:
    """Return the file endings that `--out` knows if *filed*, or else the names for `--format`; plugins' come last."""
    built_in = [name for name, kind in FORMATS.items() if (kind.filed if filed else kind.printed)]
    entry_points, _ = find_entry_points(GROUP)
    of_plugins = {entry_point.name for entry_point in entry_points} - {*FORMATS}
    return [*built_in, *sorted(of_plugins)]
