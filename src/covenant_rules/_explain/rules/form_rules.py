"""What a form says of how a criterion is scored: beside the criterion, and beside each of its figures."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from attrs import frozen

from covenant_rules._common.language import say
from covenant_rules._engine.compiled.covenant import Effect, Line
from covenant_rules._engine.compiled.switches import split_variable_name
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._explain.rules.line_clauses import GRADED
from covenant_rules._explain.rules.methods import Method, stands_alone
from covenant_rules._explain.rules.slot_rules import slot_rule_texts


@frozen
class RuleTexts:
    """The rules that are printed beside their measure, and the rest of a criterion's method."""

    by_measure: Mapping[str, str]
    rest: str


def rule_texts(method: Method) -> RuleTexts:
    """Return the words of a criterion's *method* for a form; a line on one measure stands beside that measure."""
    criterion = method.criterion
    beside_measure = []
    line_texts = defaultdict(list)
    has_changes = any(line.effect in (Effect.BONUS, Effect.PENALTY) for line in criterion.lines)
    for line in criterion.lines:
        measure = only_measure(line)
        if measure and stands_alone(line, criterion):
            beside_measure.append(line)
            line_texts[measure].append(method.line_text(line))
            if has_changes and line.effect is Effect.AWARD and line.rule.id == GRADED:
                line_texts[measure].append(say("papers.before_changes", method.language))
    rest = [*method.texts(without=beside_measure), *method.limits()]
    if not criterion.items:  # it has no lines, as a slot has until it is filled
        rest += slot_rule_texts(criterion, method.language)
    by_measure = {measure: "\n".join(texts) for measure, texts in line_texts.items()}
    return RuleTexts(by_measure, "\n".join(filter(None, rest)))


def only_measure(line: Line) -> str | None:
    """Return the measure of a line that rests on one alone, taken as it is."""
    if len(line.sources) != 1:
        return None
    (source,) = line.sources.values()
    if not isinstance(source.node, Symbol):
        return None
    role, names = split_variable_name(source.node.name)
    return names[0] if role is None else None  # a figure of the bloc, say, has a role
