"""zen-engine in its decimals, prepared once: as a decision, its usual call, and as one expression, its quickest."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence

import zen

Scorer = Callable[[Sequence[dict]], list[dict]]


def scorers(steps: Mapping[str, str], results: Mapping[str, str]) -> dict[str, Scorer]:
    """Return both ways to compute the *results* of rows, by name; an expression reads a step as `$.name`."""
    decision = decision_of({**steps, **results})
    assignments = [f"{name} = {text}" for name, text in steps.items()]
    fields = ", ".join(f"{name}: {text}" for name, text in results.items())
    source = "; ".join([*assignments, f"{{{fields}}}"])
    expression = zen.compile_expression(source.replace("$.", ""))
    return {
        "zen-engine, decision": lambda rows: [decision.evaluate(row)["result"] for row in rows],
        "zen-engine, compiled expression": lambda rows: [expression.evaluate(row) for row in rows],
    }


def decision_of(values: Mapping[str, str]) -> zen.ZenDecision:
    """Return the decision that computes these expressions, by name."""
    expressions = [{"id": key, "key": key, "value": value} for key, value in values.items()]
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
