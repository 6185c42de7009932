"""A sentence that was typed into a workbook of release 0.24.0 or earlier keeps the rule that it had there.

Those releases read each clause alone, and a typed sentence is read again at every load. If the sentence as a whole
gives another rule, the workbook is not scored until somebody has chosen between the two.
"""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from typing import Any

from covenant_rules._common.diagnostics import Diagnostic, SpecError, diagnostic
from covenant_rules._common.language import Text, word
from covenant_rules._load.rule_text.reading import reading_of
from covenant_rules._load.rule_text.typed import replace_rule
from covenant_rules._load.tabular.grid import Box

TWO_READINGS = "E900"


def check_former_reading(
    covenant: dict[str, Any],
    criterion: dict[str, Any],
    typed: Box,
    line: dict[str, Any] | None = None,
) -> Iterator[Diagnostic]:
    """Yield a refusal with both rules if the *typed* words give *criterion*, or its *line*, another one today."""
    former = _reading(covenant, criterion, typed.text, line, by_clause=True)
    current = _reading(covenant, criterion, typed.text, line, by_clause=False)
    if former is not None and former != current:
        yield diagnostic(
            TWO_READINGS,
            typed.span,
            criterion=criterion.get("id"),
            former=former,
            current=current or word("rule_review.no_rule"),
        )


def _reading(
    covenant: dict[str, Any],
    criterion: dict[str, Any],
    text: str,
    line: dict[str, Any] | None,
    *,
    by_clause: bool,
) -> Text | None:
    """Return on one line the rule that *text* would give; None if it gives none."""
    copy, own_line = deepcopy((criterion, line))
    alone: dict[str, Any] = {"contents": [copy], "measures": dict(covenant.get("measures") or {})}
    try:
        replace_rule(alone, copy, text, line=own_line, by_clause=by_clause)
    except SpecError:
        return None
    return Text.each(
        lambda language: (reading_of(copy, alone["measures"], language) or "").replace("\n", " ")
    )
