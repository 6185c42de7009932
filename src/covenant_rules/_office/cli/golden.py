"""`covenant-rules golden`: writes test cases for other software, each a made-up bloc with its exact results."""

from __future__ import annotations

import sys
from pathlib import Path

from attrs import evolve

from covenant_rules._analysis.golden import golden_cases
from covenant_rules._common.atomic_write import check_writable, write_atomically
from covenant_rules._common.language import say
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.scoring.score import score
from covenant_rules._explain.results.data import json_document, to_plain_data
from covenant_rules._load.reports_csv import report_value_text
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli.blocs import opened
from covenant_rules._office.cli.options import Folder, Lang
from covenant_rules._office.cli.screen import CLEAN, language_of


def golden_command(path: Folder, *, out: Path, lang: Lang = None) -> int:
    """Write boundary cases of a covenant with exact answers, for testing other software.

    Example: covenant-rules golden specs/kien-giang/khoi-1/2017 --out cases.json

    Parameters
    ----------
    out
        The JSON file to write.
    """
    check_writable(out)
    with opened(Files.of(path).without_reports, language=language_of(lang)) as bloc:
        covenant = bloc.covenant
        cases = []
        # A case states all its figures, so none may come from another year.
        unlinked = evolve(bloc, links=evolve(bloc.links, figures={}))
        for case, about in golden_cases(unlinked):
            evidence = _figures_as_text(case, covenant)
            answers = score(case).to_dict()["units"]
            cases.append({"about": to_plain_data(about), "evidence": evidence, "units": answers})
    document = {"covenant": covenant.id, "edition": covenant.edition, "cases": cases}
    write_atomically(out, json_document(document).encode())
    sys.stderr.write(say("commands.written_2", language_of(lang), out) + "\n")
    return CLEAN


def _figures_as_text(case: Bloc, covenant: Covenant) -> dict[str, dict[str, str]]:
    """Return the figures of *case*, by unit and measure, as a file of reports writes them."""
    figures_by_unit = {}
    for report in case.reports:
        figures = {}
        for key, value in report.values.items():
            measure = covenant.measures[key.partition("@")[0]]  # a period may follow: `late@h1`
            figures[key] = report_value_text(value, measure.quantity)
        figures_by_unit[report.unit] = figures
    return figures_by_unit
