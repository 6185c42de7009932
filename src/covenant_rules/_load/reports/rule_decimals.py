"""Says where to allow more decimals when a figure's limits come from a rule, and not from the covenant."""

from __future__ import annotations

from attrs import evolve

from covenant_rules._common.diagnostics import OWN_HELP, Diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import word
from covenant_rules._compiler.covenant.figure_titles import is_implied_title
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.quantity import Measure
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.rules.registry import CORE

TOO_MANY_DECIMALS = "E157"


def with_advice_for_rule(problem: Diagnostic, measure: Measure, covenant: Covenant) -> Diagnostic:
    """Return *problem* with a help that names the rule's `Quantity`, if the library declared *measure* from that."""
    for criterion in covenant.criteria:
        own_lines = [line for line in criterion.lines if not line.rule.id.startswith(f"{CORE}.")]
        for line in own_lines:
            for parameter, source in line.sources.items():
                is_read = isinstance(source.node, Symbol) and source.node.name == measure.id
                if is_read and is_implied_title(measure, criterion.id, criterion.title):
                    advice = word("calls.decimals_of_rule").filled(line.rule.id, parameter)
                    return evolve(problem, values=FrozenDict({**problem.values, OWN_HELP: advice}))
    return problem
