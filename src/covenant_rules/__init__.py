"""Score emulation covenants (giao ước thi đua) exactly.

>>> import covenant_rules as cr
>>> bloc = cr.load("specs/nghe-an/du-thao/2025")
>>> cr.score(bloc)["don-vi-b"].rank
1
"""

from __future__ import annotations

import sys
from importlib import import_module
from typing import TYPE_CHECKING, Any

__all__ = [
    "Assumption",
    "Bloc",
    "Conclusions",
    "Covenant",
    "CovenantError",
    "Diagnostic",
    "Draft",
    "Draws",
    "Entries",
    "Format",
    "Impact",
    "Interval",
    "Ledger",
    "Position",
    "Quantity",
    "Registration",
    "Registry",
    "Report",
    "ReportError",
    "Result",
    "Scorecard",
    "ScoredFrame",
    "Severity",
    "SpecError",
    "Standings",
    "Status",
    "Text",
    "UnknownUnitError",
    "Verification",
    "Watch",
    "batch",
    "check",
    "compare_editions",
    "conclude",
    "definition",
    "import_table",
    "load",
    "next_year",
    "papers",
    "questions",
    "rank",
    "read_entries",
    "read_value",
    "record",
    "render",
    "score",
    "score_unit",
    "steps",
    "verify",
    "what_if",
    "with_frame",
    "write_form",
]  # fmt: skip

_HOMES = {
    "Assumption": "analysis.assumptions",
    "Bloc": "sheet.bloc",
    "Conclusions": "awards.conclude",
    "Covenant": "sheet.covenant",
    "CovenantError": "text.diagnostics",
    "Diagnostic": "text.diagnostics",
    "Draft": "drafting.draft",
    "Draws": "analysis.assumptions",
    "Entries": "files.reports.entries",
    "Format": "output.formats",
    "Impact": "analysis.impact",
    "Interval": "formula.interval",
    "Ledger": "scoring.ledger",
    "Position": "scoring.standing",
    "Quantity": "formula.quantity",
    "Registration": "sheet.bloc",
    "Registry": "rules.registry",
    "Report": "sheet.bloc",
    "ReportError": "text.diagnostics",
    "Result": "scoring.standing",
    "Scorecard": "scoring.scorecard",
    "ScoredFrame": "columns.batch",
    "Severity": "text.diagnostics",
    "SpecError": "text.diagnostics",
    "Standings": "scoring.standing",
    "Status": "scoring.scorecard",
    "Text": "text.language",
    "UnknownUnitError": "text.diagnostics",
    "Verification": "records.replay",
    "Watch": "compat.watch",
    "batch": "columns.scoring",
    "check": "files.loader",
    "compare_editions": "analysis.impact:impact",
    "conclude": "awards.conclude",
    "definition": "files.definition",
    "import_table": "drafting.draft:draft",
    "load": "files.loader",
    "next_year": "files.next_year",
    "papers": "output.papers",
    "questions": "files.reports.form_layout",
    "rank": "scoring.standing",
    "read_entries": "files.reports.entries",
    "read_value": "files.reports.entries",
    "record": "records.replay",
    "render": "output.formats",
    "score": "columns.scoring",
    "score_unit": "scoring.standing",
    "steps": "analysis.assumptions",
    "verify": "records.replay",
    "what_if": "analysis.whatif",
    "with_frame": "files.loader",
    "write_form": "output.xlsx.form",
}

if TYPE_CHECKING:
    from importlib.machinery import ModuleSpec

    from covenant_rules.analysis.assumptions import Assumption, Draws, steps
    from covenant_rules.analysis.impact import Impact
    from covenant_rules.analysis.impact import impact as compare_editions
    from covenant_rules.analysis.whatif import what_if
    from covenant_rules.awards.conclude import Conclusions, conclude
    from covenant_rules.columns.batch import ScoredFrame
    from covenant_rules.columns.scoring import batch, score
    from covenant_rules.compat.watch import Watch
    from covenant_rules.drafting.draft import Draft
    from covenant_rules.drafting.draft import draft as import_table
    from covenant_rules.files.definition import definition
    from covenant_rules.files.loader import check, load, with_frame
    from covenant_rules.files.next_year import next_year
    from covenant_rules.files.reports.entries import Entries, read_entries, read_value
    from covenant_rules.files.reports.form_layout import questions
    from covenant_rules.formula.interval import Interval
    from covenant_rules.formula.quantity import Quantity
    from covenant_rules.output.formats import Format, render
    from covenant_rules.output.papers import papers
    from covenant_rules.output.xlsx.form import write_form
    from covenant_rules.records.replay import Verification, record, verify
    from covenant_rules.rules.registry import Registry
    from covenant_rules.scoring.ledger import Ledger
    from covenant_rules.scoring.scorecard import Scorecard, Status
    from covenant_rules.scoring.standing import Position, Result, Standings, rank, score_unit
    from covenant_rules.sheet.bloc import Bloc, Registration, Report
    from covenant_rules.sheet.covenant import Covenant
    from covenant_rules.text.diagnostics import (
        CovenantError,
        Diagnostic,
        ReportError,
        Severity,
        SpecError,
        UnknownUnitError,
    )
    from covenant_rules.text.language import Text


def __getattr__(name: str) -> Any:
    """Import a public name when it is first used, so that importing the package stays light."""
    if name == "Standing":
        from covenant_rules.text.former import was_called  # noqa: PLC0415

        was_called(name, name := "Position")
    if name not in _HOMES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    module, _, inner_name = _HOMES[name].partition(":")
    return getattr(import_module(f"{__name__}.{module}"), inner_name or name)


def __dir__() -> list[str]:
    """Return the public names."""
    return sorted(__all__)


class _FormerModules:
    """Finds the module paths of earlier releases. It stands last, so it is asked only for what no file answers."""

    def find_spec(self, name: str, *_: object, **__: object) -> ModuleSpec | None:
        if not name.startswith(f"{__name__}.") or name.startswith(f"{__name__}.compat"):
            return None
        from covenant_rules.compat.aliases import find_alias  # noqa: PLC0415

        return find_alias(name)


sys.meta_path.append(_FormerModules())
