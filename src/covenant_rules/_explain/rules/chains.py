"""Recover the if-elif-else that an author wrote from the nested choices in a rule's formula.

A *test* is one comparison in the condition of a choice. A formula is traced from Python, which repeats the later cases
under each failed part of an `and`: `10 if a and b else 5` becomes `when(a, when(b, 10, 5), 5)`.
Its chain is `when(a and b, 10, 5)`.

*Answers* say which tests hold, and a *path* is one way through the formula, with its answers and its result.
This is for the words alone: a stored formula stays as it was traced.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import combinations, islice

from attrs import frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.facts import Facts
from covenant_rules._engine.formula.tree import Apply, Node, Op, arrange, rewrite, symbols

# Larger rules would be slow to take apart, and too long to read in any form.
MOST_TESTS = 24
MOST_PATHS = 150
_CONNECTIVES = (Op.ALL, Op.ANY, Op.NOT)

Answers = Mapping[Node, bool]  # whether each of some tests holds
Fold = Callable[[Node], Node]


@frozen(eq=False)
class _Path:
    """The *result* of a formula wherever its tests have these *answers*."""

    answers: Answers
    result: Node


def as_chain(formula: Node, fold_constants: Fold) -> Node:
    """Return a formula of equal value with fewer cases, or else *formula*.

    It turns nested choices into one if-elif-else, which reads as a flat list of cases: `when(a, when(b, 10, 5), 5)`
    becomes `when(a and b, 10, 5)`.
    """
    choices = _choices_in(formula)
    if not isinstance(formula, Apply) or not _is_tangled(formula, choices):
        # It has no nested cases, or is too large or intricate to take apart.
        return formula
    if formula.op is Op.WHEN:
        return _choice_as_chain(formula, choices, fold_constants)
    return _arithmetic_as_chain(formula, choices, fold_constants)


def _choice_as_chain(choice: Apply, choices: Sequence[Apply], fold_constants: Fold) -> Node:
    """Return an if-then-else as a flat list of cases, or unchanged if that would be no easier to read.

    *choices* are all the choices in it, itself included.
    """
    if not _is_nested(choice):  # the first case is flat already, so go on with the rest
        condition, result, rest = choice.args
        return _with_first_case(condition, result, as_chain(rest, fold_constants))
    by_level = _chain_by_named_level(choice, fold_constants)
    if by_level is not None:
        return by_level
    chain = _chain_of(choice, choices, fold_constants)
    return chain if _count_of_choices(chain) < _count_of_choices(choice) else choice


def _arithmetic_as_chain(formula: Apply, choices: Sequence[Apply], fold_constants: Fold) -> Node:
    """Return arithmetic on choices, such as their sum, as one chain if shorter; else make a chain of each operand."""
    operands_with_choices = [arg for arg in formula.args if _choices_in(arg)]
    if len(operands_with_choices) > 1:
        chain = _chain_of(formula, choices, fold_constants)
        if _count_of_choices(chain) < _count_of_choices(formula):
            return chain
    operands = tuple(as_chain(arg, fold_constants) for arg in formula.args)
    return Apply(formula.op, operands, formula.data)


def _chain_by_named_level(formula: Apply, fold_constants: Fold) -> Node | None:
    """Return a case for each named level, if *formula* first chooses a level and two levels have tests of their own.

    An example is a limit for towns and another for the countryside. Cases that are grouped by their result would
    put one zone's limit beside another zone.
    """
    figures = symbols(formula.args[0])
    if len(figures) != 1 or figures[0].quantity.grain != 1:  # levels are the numbers 0, 1, 2, …
        return None
    (level,) = figures
    # What is left of the formula at each level, with the conditions `level == n` that lead to it.
    cases: dict[Node, list[Node]] = {}
    for value in map(tree.constant, range(len(level.quantity.names))):
        try:
            result = rewrite(tree.substitute(formula, {level.name: value}), fold_constants)
        except ZeroDivisionError:
            return None
        cases.setdefault(result, []).append(tree.apply(Op.EQUAL, level, value))
    if not _two_have_own_tests(cases):
        return None
    # Build the if-elif-else from its end; the last result is the `else`.
    *earlier, last = cases
    chain = as_chain(last, fold_constants)
    for result in reversed(earlier):
        chain = tree.when(tree.any_of(*cases[result]), as_chain(result, fold_constants), chain)
    return chain


def _two_have_own_tests(formulas: Iterable[Node]) -> bool:
    """Say whether, of some two *formulas*, each makes a comparison that the other does not."""
    test_sets = [set(_tests_of(_choices_in(formula))) for formula in formulas]
    return any(first - second and second - first for first, second in combinations(test_sets, 2))


def _with_first_case(condition: Node, result: Node, rest: Node) -> Node:
    """Return the chain *rest* after one more case; if its first case has the same result, the two join by "or"."""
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
    if _count_of_choices(formula) > MOST_PATHS or not any(map(_is_nested, choices)):
        return False
    return not any(map(_choices_in, _tests_of(choices)))


def _is_nested(choice: Apply) -> bool:
    condition, result, _ = choice.args
    return bool(_choices_in(condition) or _choices_in(result))


def _tests_in(condition: Node) -> Iterator[Node]:
    if isinstance(condition, Apply) and condition.op in (*_CONNECTIVES, Op.WHEN):
        for part in condition.args:
            yield from _tests_in(part)
    else:
        yield condition


def _tests_of(choices: Iterable[Apply]) -> Iterator[Node]:
    for choice in choices:
        condition, _then, _otherwise = choice.args
        yield from _tests_in(condition)


def _chain_of(formula: Node, choices: Sequence[Apply], fold_constants: Fold) -> Node:
    """Return *formula* as a chain with one case for each of its results, or unchanged if it is too large."""
    tests = list(dict.fromkeys(_tests_of(choices)))
    figures = symbols(formula)
    if len(tests) > MOST_TESTS or len(figures) == 1:  # one figure is printed band by band
        return formula
    # Conditions will list their tests in the order of the figures.
    tests.sort(key=lambda test: sorted(map(figures.index, symbols(test))))
    paths = _all_paths(formula, tests, fold_constants)
    return _chain_by_result(paths, tests) if paths else formula


def _all_paths(formula: Node, tests: Sequence[Node], fold_constants: Fold) -> list[_Path]:
    """Return every way through *formula*; none if there are too many, or if one of them divides by zero."""
    try:
        # Take one more than the limit, to see whether there are too many.
        unfolded = islice(_paths(formula, tests, answers={}, facts=Facts()), MOST_PATHS + 1)
        paths = [_Path(path.answers, rewrite(path.result, fold_constants)) for path in unfolded]
    except ZeroDivisionError:
        return []
    return paths if len(paths) <= MOST_PATHS else []


def _chain_by_result(paths: Sequence[_Path], tests: Sequence[Node]) -> Node:
    """Return an if-elif-else with one case for each result of *paths*.

    Each result in turn gets a short condition that tells its paths from those that remain.
    """
    cases = []
    results = list(dict.fromkeys(path.result for path in paths))
    while len(results) > 1:
        alternatives = {result: _alternatives_for(result, paths) for result in results}
        # The author's next case is the one that need not say which other tests have failed.
        result = min(results, key=lambda result: _count_of_failed(alternatives[result]))
        condition = tree.any_of(*(_condition(answers, tests) for answers in alternatives[result]))
        cases.append((condition, result))
        results.remove(result)
        paths = [path for path in paths if path.result != result]
    (chain,) = results  # the last result is the `else`
    for condition, result in reversed(cases):
        chain = tree.when(condition, result, chain)
    return chain


def _count_of_failed(alternatives: Sequence[Answers]) -> int:
    return sum(not holds for answers in alternatives for holds in answers.values())


def _condition(answers: Answers, order: Sequence[Node]) -> Node:
    tests = sorted(answers, key=order.index)
    return tree.all_of(*(test if answers[test] else Apply(Op.NOT, (test,)) for test in tests))


def _paths(formula: Node, tests: Sequence[Node], answers: Answers, facts: Facts) -> Iterator[_Path]:
    """Yield each path through *formula* that agrees with the *answers* so far, whose consequences are *facts*.

    `facts.given` is None for an answer that contradicts them, as `x < 80` does after `x >= 90`.
    """
    formula = rewrite(formula, partial(_chosen, answers))
    choices = _choices_in(formula)
    if not choices:
        yield _Path(answers, formula)
        return
    outermost_condition = choices[0].args[0]
    test = next(test for test in _tests_in(outermost_condition) if test not in answers)
    figures = set(symbols(test))
    # Answering this test may decide other open tests of the same figures.
    related = [
        other for other in tests if other not in answers and figures.intersection(symbols(other))
    ]
    for holds in (True, False):
        known = facts.given(test, holds=holds)
        if known is None:
            continue
        implied = _implied_answers((other for other in related if other != test), known)
        yield from _paths(formula, tests, {**answers, **implied, test: holds}, known)


def _implied_answers(tests: Iterable[Node], facts: Facts) -> Answers:
    """Return the answers to those *tests* whose opposite answer would contradict the *facts*."""
    return {
        test: answer
        for test in tests
        for answer in (True, False)
        if facts.given(test, holds=not answer) is None
    }


def _chosen(answers: Answers, node: Node) -> Node:
    """Return the branch of a choice that *answers* decide, and any other node as it is."""
    if isinstance(node, Apply) and node.op is Op.WHEN:
        condition, then, otherwise = node.args
        holds = _truth(condition, answers)
        if holds is not None:
            return then if holds else otherwise
    return node


def _truth(condition: Node, answers: Answers) -> bool | None:
    """Return whether *condition* holds, or None if the *answers* do not decide it."""
    if not isinstance(condition, Apply) or condition.op not in _CONNECTIVES:
        return answers.get(condition)
    parts = [_truth(part, answers) for part in condition.args]
    if condition.op is Op.NOT:
        return None if parts[0] is None else not parts[0]
    deciding = condition.op is Op.ANY  # one True decides an "or", and one False an "and"
    if deciding in parts:
        return deciding
    return None if None in parts else not deciding


def _alternatives_for(result: Node, paths: Sequence[_Path]) -> list[Answers]:
    """Return a few sets of answers, to be joined by "or", that tell the *paths* to *result* from all others."""
    uncovered = [path.answers for path in paths if path.result == result]
    others = [path.answers for path in paths if path.result != result]
    alternatives = []
    while uncovered:
        shared = _fewest_answers(uncovered, others)
        alternatives.append(shared)
        uncovered = [answers for answers in uncovered if not shared.items() <= answers.items()]
    return alternatives


def _fewest_answers(wanted: Sequence[Answers], others: Sequence[Answers]) -> Answers:
    """Return a short condition that holds on the first *wanted* path, and on none of the *others*.

    It is a subset of that path's answers, chosen so that it also holds on many of the further wanted paths.
    """

    def rules_out_others(answers: Answers) -> bool:
        """Say whether each of the other paths answers at least one of these tests the opposite way."""
        opposites = {(test, not holds) for test, holds in answers.items()}
        return all(not opposites.isdisjoint(other.items()) for other in others)

    # First keep only what the path shares with each further one, as long as that is enough.
    answers, *further = wanted
    for path in further:
        shared = {test: holds for test, holds in answers.items() if path.get(test) == holds}
        if rules_out_others(shared):
            answers = shared
    # Then drop each answer that is not needed, beginning with the tests that fail.
    failed_first = sorted(answers, key=answers.__getitem__)
    for dropped in failed_first:
        fewer = {test: holds for test, holds in answers.items() if test != dropped}
        if rules_out_others(fewer):
            answers = fewer
    return answers
