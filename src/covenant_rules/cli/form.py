"""`covenant-rules form`: the workbooks that units fill in."""

from __future__ import annotations

from pathlib import Path

from covenant_rules.cli.blocs import installed_rules, ready, show_warnings
from covenant_rules.cli.options import Folder, Lang, Registrations
from covenant_rules.cli.screen import CLEAN, backing_up, document_language, language_of, write
from covenant_rules.compiled.bloc import Bloc, resolve_title_to_id
from covenant_rules.files.loader import Loaded, inspect_files
from covenant_rules.files.reports.form_layout import require_reporting_unit
from covenant_rules.files.tabular.cells import DEFAULT_STAGE
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.files.year_files import Files
from covenant_rules.office.backups import FORMS_MOVED_ASIDE, write_over_form
from covenant_rules.office.forms.carrying import with_carried_reports
from covenant_rules.office.forms.stored_forms import stored_form
from covenant_rules.output.atomic_write import make_folder
from covenant_rules.output.file_names import file_stems
from covenant_rules.text.diagnostics import MOST_LINES, ReportError, diagnostic
from covenant_rules.text.language import Language, word
from covenant_rules.text.progress import track_progress
from covenant_rules.text.stages import (
    FINAL,
    HALF_YEAR,
    SELF,
    corrected_stages,
    deciding_stage,
    find_stage,
    is_half_year,
    stage_in_file_name,
    stage_key,
)

KIND = ".xlsx"
NO_UNITS = "W573"
WOULD_NOT_COUNT = "W542"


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
        Only this unit, by its id or its name; otherwise all units of the bloc.
    stage
        The stage that the form reports, such as self or final.
    prefill
        Fill in what was reported at this stage, such as self for an appraisal.
    """
    files = Files.of(path, registrations=registrations)
    if prefill is None:
        bloc = ready(_for_blank_forms(files), language_of(lang))
    else:
        bloc = _for_prefill(files, prefill, language_of(lang))
    known = Vocabulary.of(bloc).reporters
    if not known:
        show_warnings([diagnostic(NO_UNITS, file=path)], language_of(lang))
    if unit is not None:
        unit = require_reporting_unit(
            bloc, resolve_title_to_id(unit, Vocabulary.of(bloc).unit_titles)
        )
    reported = bloc
    if not bloc.reports and stage_key(stage) not in (HALF_YEAR, SELF, FINAL):
        reported = (
            inspect_files(files, installed_rules()).bloc or bloc
        )  # an appraisal on blank forms
    if deciding := _overruling_stage(reported, stage):
        warning = diagnostic(WOULD_NOT_COUNT, stage=stage, deciding=deciding)
        show_warnings([warning], language_of(lang))
    if out.suffix.lower() == KIND:
        wanted = {out: unit}
    elif out.suffix[1:].isalpha() and not out.is_dir():
        raise ReportError(diagnostic("E561", file=out, kinds=KIND, suggestion=KIND))
    else:
        make_folder(out)
        stems = file_stems(known)
        old_forms = (stored_form(out / f"{stem}{KIND}") for stem in stems.values())
        stages = (old_form.stage for old_form in old_forms if old_form.has_entries)
        is_shared = any(other and stage_key(other) != stage_key(stage) for other in stages)
        ending = f"-{stage_in_file_name(stage)}{KIND}" if is_shared else KIND
        wanted = {
            out / f"{stems[unit_id]}{ending}": unit_id
            for unit_id in known
            if unit in (None, unit_id)
        }
    from covenant_rules.office.xlsx.form import build_forms  # noqa: PLC0415  (Excel is heavy)

    workbooks = build_forms(bloc, wanted.values(), stage, document_language(lang), prefill)
    advice = None if prefill is None else word("commands.after_prefill").filled(prefill)
    with backing_up(language_of(lang), FORMS_MOVED_ASIDE, advice) as backups:
        for file, data in zip(track_progress(wanted, "writing"), workbooks, strict=True):
            write_over_form(file, data, backups)
            write(f"{file}\n")
    return CLEAN


def _overruling_stage(bloc: Bloc, stage: str) -> str | None:
    """Return the reported stage that would decide without the figures of *stage*, if there is one."""
    if is_half_year(stage):  # it has papers of its own
        return None
    stages = list(bloc.stages)
    if find_stage(stage, stages) is None:
        stages.append(stage)
    deciding = deciding_stage(stages, bloc.covenant.corrects)
    if deciding is None:  # every command then asks for the stage
        return None
    counted = [stage_key(deciding), *corrected_stages(deciding, bloc.covenant.corrects)]
    return None if stage_key(stage) in counted else deciding


def _for_prefill(files: Files, stage: str, language: Language) -> Bloc:
    """Return the year with its reports; if it was edited since the forms went out, with what still fits."""
    loaded = inspect_files(files, installed_rules())
    if not loaded.errors or not isinstance(files.reports, Path):
        return ready(loaded, language)
    signed = inspect_files(files.without_reports, installed_rules())
    if signed.bloc is None or signed.errors:
        return ready(loaded, language)
    problems = list(signed.diagnostics)
    bloc, to_check = with_carried_reports(signed.bloc, files.reports, stage, problems)
    ready(Loaded(bloc, tuple(problems)), language)
    # A longer list would be cut short, and no later command can name these answers.
    for start in range(0, len(to_check), MOST_LINES):
        show_warnings(to_check[start : start + MOST_LINES], language)
    return bloc


def _for_blank_forms(files: Files) -> Loaded:
    """Return the year. Whatever is wrong with its reports does not matter, but they may name its units."""
    signed = inspect_files(files.without_reports, installed_rules())
    if signed.bloc is None or signed.bloc.registrations:
        return signed
    reported = inspect_files(files, installed_rules())
    if reported.errors:
        return signed
    return reported
