"""`covenant-rules form`: writes the Excel forms that units fill in, blank or *prefilled* with an earlier stage."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path

from covenant_rules._common.atomic_write import make_folder
from covenant_rules._common.diagnostics import MOST_LINES, ReportError, diagnostic, errors_among
from covenant_rules._common.language import Language, word
from covenant_rules._common.progress import track_progress
from covenant_rules._common.stages import (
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
from covenant_rules._engine.compiled.bloc import Bloc, resolve_title_to_id
from covenant_rules._load.carrying import with_carried_reports
from covenant_rules._load.forms.stored_forms import stored_form
from covenant_rules._load.loader import Loaded, inspect_files
from covenant_rules._load.reports.form_layout import require_reporting_unit
from covenant_rules._load.tabular.cells import DEFAULT_STAGE
from covenant_rules._load.tabular.vocabulary import Vocabulary
from covenant_rules._load.year_files import Files
from covenant_rules._office.backups import FORMS_MOVED_ASIDE, write_over_form
from covenant_rules._office.cli.blocs import installed_rules, scorable_bloc, show_warnings
from covenant_rules._office.cli.codes import UNSUPPORTED_FILE_TYPE
from covenant_rules._office.cli.options import Folder, Lang, Registrations
from covenant_rules._office.cli.screen import (
    CLEAN,
    backing_up,
    document_language,
    language_of,
    write,
)
from covenant_rules._office.file_names import file_stems
lazy from covenant_rules._office.xlsx.form import build_forms

SUFFIX = ".xlsx"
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
    language = language_of(lang)
    files = Files.of(path, registrations=registrations)
    if prefill is None:
        bloc = scorable_bloc(_load_for_blank_forms(files), language)
    else:
        bloc = _load_for_prefill(files, prefill, language)
    reporting_units = Vocabulary.of(bloc).reporters
    if not reporting_units:
        show_warnings([diagnostic(NO_UNITS, file=path)], language)
    if unit is not None:
        unit_id = resolve_title_to_id(unit, Vocabulary.of(bloc).unit_titles)
        unit = require_reporting_unit(bloc, unit_id)
    _warn_if_overruled(bloc, files, stage, language)

    # `--out` is either one workbook, or a folder that gets a workbook for each unit.
    if out.suffix.lower() == SUFFIX:
        unit_of_file = {out: unit}  # None stands for all units in one workbook
    elif out.suffix[1:].isalpha() and not out.is_dir():  # it looks like a file of another type
        raise ReportError(
            diagnostic(UNSUPPORTED_FILE_TYPE, file=out, kinds=SUFFIX, suggestion=SUFFIX)
        )
    else:
        make_folder(out)
        unit_of_file = _files_in_folder(out, reporting_units, unit, stage)
    workbooks = build_forms(bloc, unit_of_file.values(), stage, document_language(lang), prefill)
    advice = None if prefill is None else word("commands.after_prefill").filled(prefill)
    # A form that somebody has filled in is moved aside, not overwritten, and the user is told where it went.
    with backing_up(language, FORMS_MOVED_ASIDE, advice) as backups:
        for file, data in zip(track_progress(unit_of_file, "writing"), workbooks, strict=True):
            write_over_form(file, data, backups)
            write(f"{file}\n")
    return CLEAN


def _files_in_folder(
    folder: Path, units: Collection[str], only_unit: str | None, stage: str
) -> dict[Path, str | None]:
    """Return the form to write in *folder* for each of *units*, or for the *only_unit*, with that unit's id.

    If filled forms of another stage lie there, the new names end in their stage, so that those forms stay.
    """
    stems = file_stems(units)
    old_forms = (stored_form(folder / f"{stem}{SUFFIX}") for stem in stems.values())
    filled_stages = (old_form.stage for old_form in old_forms if old_form.has_entries)
    has_other_stage = any(other and stage_key(other) != stage_key(stage) for other in filled_stages)
    ending = f"-{stage_in_file_name(stage)}{SUFFIX}" if has_other_stage else SUFFIX
    return {folder / f"{stems[unit]}{ending}": unit for unit in units if only_unit in (None, unit)}


def _warn_if_overruled(bloc: Bloc, files: Files, stage: str, language: Language) -> None:
    """Warn if the figures on forms of *stage* would not count, because a later stage is reported and decides."""
    is_appraisal = stage_key(stage) not in (HALF_YEAR, SELF, FINAL)
    if is_appraisal and not bloc.reports:
        # Blank forms are made without the reports. For an appraisal, such as `appraised`, they are loaded now to see
        # their stages. Forms of any other stage are checked only if the reports are at hand anyway.
        bloc = inspect_files(files, installed_rules()).bloc or bloc
    if deciding := _overruling_stage(bloc, stage):
        show_warnings([diagnostic(WOULD_NOT_COUNT, stage=stage, deciding=deciding)], language)


def _overruling_stage(bloc: Bloc, stage: str) -> str | None:
    """Return the stage that would decide the year without using the figures of *stage*; None if they would count.

    If `final` is reported already, for example, new forms for `appraised` would change nothing.
    """
    if is_half_year(stage):  # the mid-year review has papers of its own
        return None
    stages = list(bloc.stages)
    # Suppose that the new forms have come back.
    if find_stage(stage, stages) is None:
        stages.append(stage)
    deciding = deciding_stage(stages, bloc.covenant.corrects)
    if deciding is None:  # every command then asks for the stage
        return None
    # A stage that corrects others builds on their figures.
    counted = [stage_key(deciding), *corrected_stages(deciding, bloc.covenant.corrects)]
    return None if stage_key(stage) in counted else deciding


def _load_for_prefill(files: Files, stage: str, language: Language) -> Bloc:
    """Load the year with the reports from which new forms are to be prefilled.

    If the covenant was edited after the forms went out, those forms no longer load. Their answers are then carried over
    to today's rows as far as they fit, and the user is warned of each one that needs a look.
    """
    loaded = inspect_files(files, installed_rules())
    # All is well, or there are no files of reports to carry over.
    if not errors_among(loaded.diagnostics_at(stage)) or not isinstance(files.reports, Path):
        return scorable_bloc(loaded, language, stage)
    without_reports = inspect_files(files.without_reports, installed_rules())
    if without_reports.bloc is None or without_reports.errors:
        return scorable_bloc(
            loaded, language, stage
        )  # it raises, since not only the reports are wrong

    problems = list(without_reports.diagnostics)
    bloc, answers_to_check = with_carried_reports(
        without_reports.bloc, files.reports, stage, problems
    )
    scorable_bloc(Loaded(bloc, tuple(problems)), language, stage)  # shows the warnings, or raises
    # They are shown in portions: a longer list would be cut short, and no later command can name these answers.
    for start in range(0, len(answers_to_check), MOST_LINES):
        show_warnings(answers_to_check[start : start + MOST_LINES], language)
    return bloc


def _load_for_blank_forms(files: Files) -> Loaded:
    """Load what blank forms need: the covenant and the units.

    The reports are left out, so that a faulty one does not stop new forms. But a year without registrations knows its
    units only from its reports, so there they are used if they load.
    """
    without_reports = inspect_files(files.without_reports, installed_rules())
    if without_reports.bloc is None or without_reports.bloc.registrations:
        return without_reports
    with_reports = inspect_files(files, installed_rules())
    return without_reports if with_reports.errors else with_reports
