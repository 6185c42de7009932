"""Results as plain lines, which is how `print` shows them."""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._engine.scoring.standing import Result
from covenant_rules._explain.results.standings import total_text


def result_lines(results: Sequence[Result]) -> str:
    """Return the place, name and total of each result in columns, and its bloc if there are several."""
    has_several_blocs = len({result.card.bloc for result in results}) > 1
    places = [result.position.shown for result in results]
    names = [" ".join(result.title.vi.split()) for result in results]
    # Totals have a decimal point, as Python prints numbers.
    totals = [total_text(result.card, result.bloc.covenant.rounding, "en") for result in results]
    place_width = max(map(len, places), default=0)
    name_width = max(map(len, names), default=0)
    total_width = max(map(len, totals), default=0)

    lines = []
    for result, place, name, total in zip(results, places, names, totals, strict=True):
        line = f"{place:<{place_width}}  {name:<{name_width}}  {total:>{total_width}}"
        if has_several_blocs and result.card.bloc:
            line += f"  {result.card.bloc}"
        lines.append(line)
    return "\n".join(lines)
