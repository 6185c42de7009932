"""Changing the standard points of a criterion in a covenant's plain values, with the numbers that follow from them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from covenant_rules_server.state.tables import exact_totals, update_totals


def set_points(covenant: dict[str, Any], node: dict[str, Any], points: str) -> None:
    """Give *node* new standard points, and update each total that was the exact sum of its addends.

    If a content of 30 has criteria of 10 and 20, and the 10 becomes 15, the content becomes 35. One of 40 stays 40.
    """
    exact = exact_totals(covenant) - {node["id"]}
    node["points"] = points
    update_totals(covenant, exact)


def update_repeated_points(
    lines: Sequence[dict[str, Any]], own_measures: Iterable[dict[str, Any]], old: str, new: str
) -> None:
    """Replace the *old* standard points of a criterion where its *lines* and its own measures merely repeat them.

    Those places are the most that can be entered as points, and in a single scoring line its cap, and either the
    target for entered points or the points for a yes.
    """
    entered_points = [measure for measure in own_measures if measure.get("unit") == "points"]
    places = [(measure, "high") for measure in entered_points]
    if len(lines) == 1:
        (line,) = lines
        is_scoring_line = "rule" in line or "award" in line
        if is_scoring_line:
            places += [(line, "at_most"), (line["with"], "target" if entered_points else "yes")]
    for entry, key in places:
        if entry.get(key) == old:
            entry[key] = new
