"""zen-engine: one expression node, compiled once, in its decimals."""

from __future__ import annotations

import json
from functools import cache

import zen

from benchmarks.peers.script import Rows, Totals
from benchmarks.workloads import CRITERIA

RULES = (
    "min([10, a# / 70000])",
    "max([0, 10 - 0.75 * a#])",
    "a# >= 95 ? 10 : (a# >= 80 ? 7.5 : 0)",
    "b# == 0 ? 10 : min([10, 100 * a# / (9 * b#)])",
    "max([0, min([10, a# / 8]) - 0.5 * b#])",
)


@cache
def _decision() -> zen.ZenDecision:
    expressions = [
        {
            "id": f"c{n}",
            "key": f"c{n}",
            "value": f"floor(({RULES[n % 5].replace('#', str(n))}) * 100 + 0.5)",
        }
        for n in range(CRITERIA)
    ]
    nodes = [
        {"id": "in", "name": "in", "type": "inputNode"},
        {
            "id": "rules",
            "name": "rules",
            "type": "expressionNode",
            "content": {"expressions": expressions},
        },
        {"id": "out", "name": "out", "type": "outputNode"},
    ]
    edges = [
        {"id": "1", "sourceId": "in", "targetId": "rules"},
        {"id": "2", "sourceId": "rules", "targetId": "out"},
    ]
    content = zen.ZenDecisionContent(json.dumps({"nodes": nodes, "edges": edges}))
    return zen.ZenEngine().create_decision(content)


def totals(rows: Rows) -> Totals:
    """Return the totals of the generated covenant."""
    by_unit = {}
    for row in rows:
        figures = {name: float(text) for name, text in row.items() if name != "unit"}
        by_unit[row["unit"]] = int(sum(_decision().evaluate(figures)["result"].values()))
    return by_unit
