"""The setting `amount_decimals`: how many decimals a figure in tỷ đồng (billions), ha or km gets if nobody declared it.

Such figures come from a workbook's typed rules and slots. Those cells are read anew at every load, so the workbook
itself must say how many decimals they mean. One that lacks the row was written when such amounts had two, and keeps
its results.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from covenant_rules._common.diagnostics import Span, SpecError, diagnostic
from covenant_rules._engine.formula.units_of_measure import FINE_DECIMALS, USUAL_DECIMALS
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._load.workbook.cell_syntax import UNKNOWN_WORD

AMOUNT_DECIMALS = "amount_decimals"  # its key on the worksheet of general terms
_ALLOWED = (str(USUAL_DECIMALS), str(FINE_DECIMALS))


def take_amount_decimals(values: dict[str, Any], at: Span | None) -> int:
    """Remove the setting from the *values* of a workbook, since it is no key of a covenant, and return it.

    Raises:
        SpecError: its cell holds anything else than 2 or 3.
    """
    stated = values.pop(AMOUNT_DECIMALS, str(USUAL_DECIMALS))
    if stated not in _ALLOWED:
        raise SpecError(diagnostic(UNKNOWN_WORD, at, word=stated, words=", ".join(_ALLOWED)))
    return int(stated)


def limit_new_indicators(
    values: dict[str, Any], declared: Mapping[str, Any], most_decimals: int
) -> None:
    """Give the measures that typed rules made for indicators no more decimals than the workbook allows.

    A typed rule gives a figure in billions, ha or km three decimals, but an older workbook must keep its two.
    *declared* are the measures as they were before the typed rules were applied; those keep what they state.
    """
    measures = values.get("measures") or {}
    for name in _indicator_figures(values.get("contents")):
        measure = measures.get(name, {})
        is_added_or_retitled = measure.get("title") != declared.get(name, {}).get("title")
        if is_added_or_retitled and measure.get("decimals") == str(FINE_DECIMALS):
            measure["decimals"] = str(most_decimals)


def _indicator_figures(nodes: object) -> Iterator[str]:
    for criterion in scored_criteria(nodes):
        match criterion:
            case {"indicator": {"figure": str(name)}}:
                yield name
