"""`covenant-rules golden`: cases by which other software tests itself."""

from __future__ import annotations

import sys
from pathlib import Path

from attrs import evolve

from covenant_rules.analysis.golden import golden_cases
from covenant_rules.cli.blocs import opened
from covenant_rules.cli.options import Folder, Lang
from covenant_rules.cli.screen import CLEAN, language_of
from covenant_rules.files.year_files import Files
from covenant_rules.output.atomic_write import check_writable, write_atomically
from covenant_rules.output.data.reports_csv import report_value_text
from covenant_rules.output.data.standings import json_document, to_plain_data
from covenant_rules.scoring.score import score
from covenant_rules.text.language import say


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
        covenant, cases = bloc.covenant, []
        # A case states all its figures, so none may come from another year.
        unlinked = evolve(bloc, links=evolve(bloc.links, figures={}))
        for case, about in golden_cases(unlinked):
            evidence: dict[str, dict[str, str]] = {}
            for report in case.reports:
                kinds = {k: covenant.measures[k.partition("@")[0]].quantity for k in report.values}
                evidence[report.unit] = {
                    k: report_value_text(v, kinds[k]) for k, v in report.values.items()
                }
            answers = score(case).to_dict()["units"]
            cases.append({"about": to_plain_data(about), "evidence": evidence, "units": answers})
    document = {"covenant": covenant.id, "edition": covenant.edition, "cases": cases}
    write_atomically(out, json_document(document).encode())
    sys.stderr.write(say("commands.written_2", language_of(lang), out) + "\n")
    return CLEAN
