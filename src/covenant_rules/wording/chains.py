"""Finds the chain of cases that an author wrote in the nested choices of its trace.

A trace repeats the later cases under each failed part of an `and`. This is for the words alone: a stored formula
stays as it was traced.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from itertools import combinations, islice

from attrs import frozen

from covenant_rules.formula import tree
from covenant_rules.formula.facts import Facts
from covenant_rules.formula.tree import Apply, Node, Op, arrange, rewrite, symbols

# Larger rules would be slow to take apart, and too long to read in any form.
MOST_TESTS = 24
MOST_OUTCOMES = 150
_CONNECTIVES = (Op.ALL, Op.ANY, Op.NOT)

Answers = Mapping[Node, bool]  # whether each of some tests holds
Fold = Callable[[Node], Node]


@frozen(eq=False)
class _Outcome:
    """The *result* of a formula wherever its tests have these *answers*."""

    answers: Answers
    result: Node


def as_chain(formula: Node, fold: Fold) -> Node:
    """Return a formula of equal value with fewer cases, or else *formula*; *fold* works out constant parts."""
    choices = _choices_in(formula)
    if not isinstance(formula, Apply) or not _is_tangled(formula, choices):
        return formula
    is_choice = formula.op is Op.WHEN
    if is_choice and not _is_nested(formula):
        condition, result, rest = formula.args
        return _with_first_case(condition, result, as_chain(rest, fold))
    if is_choice and (by_level := _level_by_level(formula, fold)) is not None:
        return by_level
    if is_choice or sum(bool(_choices_in(arg)) for arg in formula.args) > 1:
        chain = _chain_of(formula, choices, fold)
        if _count_of_choices(chain) < _count_of_choices(formula):
            return chain
    if is_choice:
        return formula
    return Apply(formula.op, tuple(as_chain(arg, fold) for arg in formula.args), formula.data)


def _level_by_level(formula: Apply, fold: Fold) -> Node | None:
    """Return a case for each level, if *formula* first chooses a level and two levels have tests of their own.

    Cases that are grouped by their result would put one zone's limit beside another zone.
    """
    figures = symbols(formula.args[0])
    if len(figures) != 1 or figures[0].quantity.grain != 1:
        return None
    (level,) = figures
    cases: dict[Node, list[Node]] = {}
    for value in map(tree.constant, range(len(level.quantity.names))):
        try:
            result = rewrite(tree.substitute(formula, {level.name: value}), fold)
        except ZeroDivisionError:
            return None
        cases.setdefault(result, []).append(tree.apply(Op.EQUAL, level, value))
    tests = [
        {test for choice in _choices_in(result) for test in _tests_in(choice.args[0])}
        for result in cases
    ]
    if not any(one - other and other - one for one, other in combinations(tests, 2)):
        return None
    *earlier, last = cases
    chain = as_chain(last, fold)
    for result in reversed(earlier):
        chain = tree.when(tree.any_of(*cases[result]), as_chain(result, fold), chain)
    return chain


def _with_first_case(condition: Node, result: Node, rest: Node) -> Node:
    match rest:
        case Apply(Op.WHEN, (second, same, later)) if same == result:
            return tree.when(tree.any_of(condition, second), result, later)
    return tree.when(condition, result, rest)


def _choices_in(formula: Node) -> list[Apply]:
    """Return the choices under *formula*, outer ones first."""
    nodes = reversed(arrange([formula]))
    return [node for node in nodes if isinstance(node, Apply) and node.op is Op.WHEN]


def _count_of_choices(formula: Node) -> int:
    """Return how many choices are printed; one that two branches share counts twice."""
    counts: dict[Node, int] = {}
    for node in arrange([formula]):
        counts[node] = 0
        if isinstance(node, Apply):
            counts[node] = (node.op is Op.WHEN) + sum(counts[arg] for arg in node.args)
    return counts[formula]


def _is_tangled(formula: Node, choices: Sequence[Apply]) -> bool:
    """Say whether a case has cases of its own, in a formula that is small enough and whose tests hold no choices."""
    if _count_of_choices(formula) > MOST_OUTCOMES or not any(map(_is_nested, choices)):
        return False
    return not any(_choices_in(test) for one in choices for test in _tests_in(one.args[0]))


def _is_nested(choice: Apply) -> bool:
    condition, result, _ = choice.args
    return bool(_choices_in(condition) or _choices_in(result))


def _tests_in(condition: Node) -> Iterator[Node]:
    if isinstance(condition, Apply) and condition.op in (*_CONNECTIVES, Op.WHEN):
        for part in condition.args:
            yield from _tests_in(part)
    else:
        yield condition


def _chain_of(formula: Node, choices: Sequence[Apply], fold: Fold) -> Node:
    tests = list(dict.fromkeys(test for one in choices for test in _tests_in(one.args[0])))
    figures = symbols(formula)
    if len(tests) > MOST_TESTS or len(figures) == 1:  # one figure is printed band by band
        return formula
    tests.sort(key=lambda test: sorted(map(figures.index, symbols(test))))
    try:
        found = islice(_outcomes(formula, tests, {}, Facts()), MOST_OUTCOMES + 1)
        outcomes = [_Outcome(one.answers, rewrite(one.result, fold)) for one in found]
    except ZeroDivisionError:
        return formula
    if not 0 < len(outcomes) <= MOST_OUTCOMES:
        return formula

    cases = []
    results = list(dict.fromkeys(outcome.result for outcome in outcomes))
    while len(results) > 1:
        ways = {result: _ways_to(result, outcomes) for result in results}
        # The author's next case is the one that need not say which other tests have failed.
        result = min(results, key=lambda one: _count_of_failed(ways[one]))
        condition = tree.any_of(*(_condition(way, tests) for way in ways[result]))
        cases.append((condition, result))
        results.remove(result)
        outcomes = [outcome for outcome in outcomes if outcome.result != result]
    chain = results[0]
    for condition, result in reversed(cases):
        chain = tree.when(condition, result, chain)
    return chain


def _count_of_failed(ways: Sequence[Answers]) -> int:
    return sum(not holds for way in ways for holds in way.values())


def _condition(answers: Answers, order: Sequence[Node]) -> Node:
    tests = sorted(answers, key=order.index)
    return tree.all_of(*(test if answers[test] else Apply(Op.NOT, (test,)) for test in tests))


def _outcomes(
    formula: Node, tests: Sequence[Node], answers: Answers, facts: Facts
) -> Iterator[_Outcome]:
    """Yield each way through *formula*, with all the answers that follow from it."""
    formula = rewrite(formula, partial(_chosen, answers))
    choices = _choices_in(formula)
    if not choices:
        yield _Outcome(answers, formula)
        return
    test = next(one for one in _tests_in(choices[0].args[0]) if one not in answers)
    figures = set(symbols(test))
    related = [one for one in tests if one not in answers and figures.intersection(symbols(one))]
    for holds in (True, False):
        known = facts.given(test, holds=holds)
        if known is None:
            continue
        implied = {
            other: answer
            for other in related
            for answer in (True, False)
            if other != test and known.given(other, holds=not answer) is None
        }
        yield from _outcomes(formula, tests, {**answers, **implied, test: holds}, known)


def _chosen(answers: Answers, node: Node) -> Node:
    """Return the branch of a choice that *answers* decide, and any other node as it is."""
    if isinstance(node, Apply) and node.op is Op.WHEN:
        condition, then, otherwise = node.args
        holds = _truth(condition, answers)
        if holds is not None:
            return then if holds else otherwise
    return node


def _truth(condition: Node, answers: Answers) -> bool | None:
    if not isinstance(condition, Apply) or condition.op not in _CONNECTIVES:
        return answers.get(condition)
    parts = [_truth(part, answers) for part in condition.args]
    if condition.op is Op.NOT:
        return None if parts[0] is None else not parts[0]
    deciding = condition.op is Op.ANY
    if deciding in parts:
        return deciding
    return None if None in parts else not deciding


def _ways_to(result: Node, outcomes: Sequence[_Outcome]) -> list[Answers]:
    """Return a few sets of answers that tell the *outcomes* with this *result* from all others."""
    wanted = [outcome.answers for outcome in outcomes if outcome.result == result]
    others = [outcome.answers for outcome in outcomes if outcome.result != result]
    ways = []
    while wanted:
        way = _widest_way(wanted, others)
        ways.append(way)
        wanted = [answers for answers in wanted if not way.items() <= answers.items()]
    return ways


def _widest_way(wanted: Sequence[Answers], others: Sequence[Answers]) -> Answers:
    """Return the few answers that the first of *wanted* shares with many more, and that rule out all *others*."""

    def suffices(answers: Answers) -> bool:
        opposites = {(test, not holds) for test, holds in answers.items()}
        return not any(opposites.isdisjoint(other.items()) for other in others)

    answers, *alike = wanted
    for own in alike:
        shared = {test: holds for test, holds in answers.items() if own.get(test) == holds}
        if suffices(shared):
            answers = shared
    failed_first = sorted(answers, key=answers.__getitem__)
    for spare in failed_first:
        fewer = {test: holds for test, holds in answers.items() if test != spare}
        if suffices(fewer):
            answers = fewer
    return answers
