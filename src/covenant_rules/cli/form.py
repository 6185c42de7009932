"""`covenant-rules form`: the workbooks that units fill in."""

from __future__ import annotations

from pathlib import Path

from covenant_rules.cli.blocs import installed_rules, ready
from covenant_rules.cli.options import Folder, Lang, Registrations
from covenant_rules.cli.screen import CLEAN, document_language, write
from covenant_rules.files.loader import Files, inspect
from covenant_rules.files.reports.form_layout import reporters
from covenant_rules.files.tabular.cells import DEFAULT_STAGE
from covenant_rules.output.atomic_write import make_folder
from covenant_rules.output.file_names import file_stems
from covenant_rules.sheet.bloc import unknown_unit
from covenant_rules.text.diagnostics import ReportError, diagnostic
from covenant_rules.text.progress import tracked

KIND = ".xlsx"


def form_command(
    path: Folder,
    *,
    out: Path,
    unit: str | None = None,
    stage: str = DEFAULT_STAGE,
    prefill: str | None = None,
    registrations: Registrations = None,
    lang: Lang = None,
) -> int:
    """Write the Excel form that units fill in; `score --reports` reads it back.

    Example: covenant-rules form specs/kien-giang/khoi-1/2017 --unit cong-an-tinh --out bieu-mau.xlsx

    Forms are in Vietnamese unless --lang en is given.

    Parameters
    ----------
    out
        A file ending in .xlsx: one workbook. A folder: one workbook for each unit.
    unit
        Only this unit; otherwise all units of the bloc.
    stage
        The stage that the form reports, such as self or final.
    prefill
        Fill in what was reported at this stage, such as self for an appraisal.
    """
    files = Files.of(path, registrations=registrations)
    if prefill is None:  # what was reported before does not matter, whatever is wrong with it
        files = files.without_reports
    bloc = ready(inspect(files, installed_rules()))
    known = reporters(bloc)
    if out.suffix.lower() == KIND:
        wanted = {out: unit}
    elif out.suffix[1:].isalpha() and not out.is_dir():
        raise ReportError(diagnostic("E561", file=out, kinds=KIND, suggestion=KIND))
    else:
        if unit is not None and unit not in known:
            raise ReportError(unknown_unit(unit, {one: known[one].title for one in known}))
        make_folder(out)
        stems = file_stems(known)
        wanted = {out / f"{stems[one]}{KIND}": one for one in known if unit in (None, one)}
    from covenant_rules.output.xlsx.form import write_form  # noqa: PLC0415  (needs an extra)

    language = document_language(lang)
    for file, one in tracked(wanted.items(), "writing"):
        write_form(bloc, file, unit=one, stage=stage, language=language, prefill=prefill)
        write(f"{file}\n")
    return CLEAN
