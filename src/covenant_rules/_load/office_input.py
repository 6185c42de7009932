"""The one door from `files` to `office`: which kind of input needs which reader.

Each import is deferred, so that a program which loads objects, YAML or CSV never waits for the office tools.
"""

# ruff: noqa: PLC0415

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, TypeVar

if TYPE_CHECKING:
    from pathlib import Path

    from covenant_rules._common.diagnostics import Diagnostic
    from covenant_rules._compiler.documents.in_memory import Given
    from covenant_rules._compiler.documents.problems import Document, Problems
    from covenant_rules._engine.compiled.bloc import Bloc
    from covenant_rules._engine.compiled.covenant import Covenant
    from covenant_rules._load.readers.xlsx_reader import Workbook as Workbook  # noqa: PLC0414  (for `columns`)
    from covenant_rules._load.tabular.cells import Cell
    from covenant_rules._load.tabular.grid import Grid

T = TypeVar("T")


def read_zipped(data: bytes, file_name: str) -> tuple[Grid, ...]:
    """Return the tables of an ods, docx or xlsx file, told apart by its entries; diagnostics call it *file_name*."""
    from covenant_rules._load.readers import docx_reader, ods_reader, ooxml, xlsx_reader

    members = ooxml.read_package(data, file_name, lambda package: package.archive.namelist())
    if "content.xml" in members:
        return ods_reader.read_open_document(data, file_name)
    if any(member.startswith("word/") for member in members):
        return docx_reader.read_document(data, file_name)
    return xlsx_reader.read_workbook(data, file_name)


def with_workbook(data: bytes, file_name: str, read: Callable[[Workbook], T]) -> T:
    """Return what *read* makes of an open xlsx workbook. Any failure becomes a `ReportError`."""
    from covenant_rules._load.readers import ooxml, xlsx_reader

    return ooxml.read_package(data, file_name, lambda package: read(xlsx_reader.Workbook(package)))


def read_xls(data: bytes, file_name: str) -> tuple[Grid, ...]:
    """Return the tables of a workbook of Excel 97 to 2003."""
    from covenant_rules._load.readers import xls_reader

    return xls_reader.read_old_workbook(data, file_name)


def read_form(
    grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Cell] | None:
    """Return the cells of a returned Excel form, or None if the worksheets are no form."""
    from covenant_rules._load.forms import filled_forms, form_reader

    if not filled_forms.is_form(grids):
        return None
    return form_reader.read_form(grids, bloc, problems)


def carry_reports(
    bloc: Bloc, source: Path | Given, problems: list[Diagnostic]
) -> tuple[Bloc, list[Cell]]:
    """Return *bloc* with reports among which are Excel forms of an earlier edition, and their cells."""
    from covenant_rules._load import carrying

    return carrying.carry_reports(bloc, source, problems)


def read_scoring_tables(
    grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Cell] | None:
    """Return the cells of filled scoring tables, or None if the grids hold no such table."""
    from covenant_rules._load.forms import scoring_table

    return scoring_table.read_scoring_tables(grids, bloc, problems)


def read_covenant_workbook(
    data: bytes, file_name: str, warnings: list[Diagnostic]
) -> Mapping[str, Document]:
    """Return the documents of a covenant.xlsx, by the names of the YAML files that would say the same."""
    from covenant_rules._load.workbook import reader

    return reader.read_bloc_workbook(data, file_name, warnings)


def review_rules(covenant: Covenant, document: Document, problems: Problems) -> Covenant:
    """Return *covenant* after comparing its rules with the office's prose for them."""
    from covenant_rules._load.rule_review import states

    return states.review_rules(covenant, document, problems)
