"""`covenant-rules diff`, `review` and `what-if`: editions, stages and scenarios side by side."""

from __future__ import annotations

from contextlib import ExitStack
from io import BytesIO
from pathlib import Path
from typing import Annotated

from attrs import evolve
from cyclopts import Parameter

from covenant_rules._common.atomic_write import write_atomically
from covenant_rules._common.diagnostics import ReportError, diagnostic, did_you_mean
from covenant_rules._common.language import say
from covenant_rules._explain.results.data import json_document
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.year_files import Files, is_workbook
from covenant_rules._office.cli import options, screen
from covenant_rules._office.cli.blocs import installed_rules, known_unit, opened, show_warnings
from covenant_rules._office.cli.codes import UNSUPPORTED_FILE_TYPE
from covenant_rules._office.data.analysis import impact_data, review_data, scenarios_data
lazy from covenant_rules._analysis.impact import compare_editions
lazy from covenant_rules._analysis.review import review_against_earlier, review_stages
lazy from covenant_rules._analysis.scenario_file import read_scenarios
lazy from covenant_rules._analysis.whatif import what_if
lazy from covenant_rules._office.terminal.impact import print_impact
lazy from covenant_rules._office.terminal.review import print_review
lazy from covenant_rules._office.terminal.whatif import print_scenarios

# The method with which a data frame writes each kind of file.
FRAME_WRITERS = {"csv": "write_csv", "parquet": "write_parquet", "arrow": "write_ipc"}


def diff_command(
    old: Path,
    new: Path,
    *,
    stage: options.Stage = None,
    reports: Path | None = None,
    registrations: Path | None = None,
    format: options.TableOrJson = "table",  # noqa: A002
    lang: options.Lang = None,
) -> int:
    """Compare two editions of a covenant, and show which units each change affects.

    Example: covenant-rules diff specs/kien-giang/khoi-1/2017 specs/kien-giang/khoi-1/2017-illustration

    If one folder has no registrations or reports, those of the other are used.

    Parameters
    ----------
    old
        The folder of the old edition, or its covenant.yaml.
    new
        The folder of the new edition, or its covenant.yaml.
    reports
        One file of reports for both editions.
    registrations
        One file of registrations for both editions.
    """
    language = screen.language_of(lang)
    registry = installed_rules()
    old_files = Files.of(old, registrations=registrations, reports=reports)
    new_files = Files.of(new, registrations=registrations, reports=reports)
    # A draft often has only a covenant, so each edition may borrow the other's registrations and reports.
    editions = [
        inspect_files(_with_missing_parts(old_files, taken_from=new_files), registry),
        inspect_files(_with_missing_parts(new_files, taken_from=old_files), registry),
    ]
    blocs = [
        edition.bloc for edition in editions if edition.bloc is not None and not edition.errors
    ]
    # An edition with errors cannot be scored, so there is nothing to compare.
    if len(blocs) < len(editions):
        faulty = [edition for edition in editions if edition.bloc is None or edition.errors]
        problems = [problem for edition in faulty for problem in edition.diagnostics]
        screen.show(dict.fromkeys(problems), language)  # those of a shared file only once
        return screen.ERRORS
    show_warnings((warning for bloc in blocs for warning in bloc.warnings), language)
    changes = compare_editions(*blocs, stage=stage)
    if format == "json":
        screen.write(json_document(impact_data(changes)))
    else:
        print_impact(screen.output(), changes, language)
    return screen.CLEAN


def _with_missing_parts(files: Files, *, taken_from: Files) -> Files:
    """Return *files* with the other edition's reports and registrations, for use where they have none."""
    spare = taken_from.registrations
    if not spare and is_workbook(taken_from.covenant):
        spare = taken_from.covenant  # a workbook holds the registrations too
    return evolve(files, reports=files.reports or taken_from.reports, spare=spare)


def review_command(
    path: options.Folder,
    *,
    stages: Annotated[str | None, Parameter(name=("--stages", "--stage"))] = None,
    unit: str | None = None,
    against: Path | None = None,
    format: options.TableOrJson = "table",  # noqa: A002
    lang: options.Lang = None,
) -> int:
    """Show the stages of a bloc-year side by side, and why they differ.

    Example: covenant-rules review specs/kien-giang/khoi-1/2017-illustration

    Parameters
    ----------
    stages
        Which stages, in this order, such as self,appraised; otherwise all.
    unit
        Only this unit, with every row.
    against
        An earlier file of reports to compare one stage with.
    """
    language = screen.language_of(lang)
    with ExitStack() as open_blocs:
        bloc = open_blocs.enter_context(opened(Files.of(path), language=language))
        units = {registration.unit: registration.title for registration in bloc.registrations}
        unit = None if unit is None else known_unit(unit, units)
        # Compare the stages of this year with each other, or else one stage with an earlier file of its reports.
        if against is None:
            names = None if stages is None else [name.strip() for name in stages.split(",")]
            review = review_stages(bloc, names)
        else:
            earlier = open_blocs.enter_context(
                opened(Files.of(path, reports=against), language=language)
            )
            review = review_against_earlier(bloc, earlier, stages)
    if format == "json":
        screen.write(json_document(review_data(review, unit)))
    else:
        print_review(screen.output(), review, language, unit)
    return screen.CLEAN


def what_if_command(  # noqa: PLR0913  (one for each option)
    path: options.Folder,
    scenarios: Path,
    *,
    stage: options.Stage = None,
    reports: options.Reports = None,
    registrations: options.Registrations = None,
    format: options.TableOrJson = "table",  # noqa: A002
    out: Path | None = None,
    lang: options.Lang = None,
) -> int:
    """Rank a bloc under many scenarios, and show how each unit's rank varies.

    Example: covenant-rules what-if specs/kien-giang/khoi-1/2017-illustration what-if.yaml

    Parameters
    ----------
    scenarios
        The file of scenarios; docs/what-if.md says what it holds.
    out
        A file for every scenario and unit, ending in .csv, .parquet or .arrow.
    """
    files = Files.of(path, registrations=registrations, reports=reports)
    with opened(files, scenarios, language=screen.language_of(lang), stage=stage) as bloc:
        if out is not None:
            # An unknown ending is refused now, before the long work.
            write_method = _frame_writer_for(out)
        # The file says which figures vary, and how many scenarios to draw from them.
        assumptions, draws = read_scenarios(scenarios, bloc)
        results = what_if(bloc, assumptions, draws=draws, stage=stage)
    if out is not None:
        # The table is written to memory first, so that the file appears whole or not at all.
        sink = BytesIO()
        getattr(results.table(), write_method)(sink)
        write_atomically(out, sink.getvalue())
    if format == "json":
        screen.write(json_document(scenarios_data(results)))
        return screen.CLEAN
    language = screen.language_of(lang)
    print_scenarios(screen.output(), results, language)
    if bloc.illustrative:  # its figures are made up, which the reader must be told
        screen.output().print(say("standings.illustrative", language))
    return screen.CLEAN


def _frame_writer_for(out: Path) -> str:
    """Return the name of the method with which a data frame writes *out*; refuse an unknown ending."""
    kind = out.suffix.removeprefix(".")
    if kind not in FRAME_WRITERS:
        kinds = ", ".join(f".{known}" for known in FRAME_WRITERS)
        nearest = did_you_mean(kind, FRAME_WRITERS)
        suggestion = nearest and f".{nearest}"
        raise ReportError(
            diagnostic(UNSUPPORTED_FILE_TYPE, file=out, kinds=kinds, suggestion=suggestion)
        )
    return FRAME_WRITERS[kind]
