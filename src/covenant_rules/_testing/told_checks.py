"""K17 and K18: what a ready criterion tells the units is true and complete.

K17 tries the *advice* in a unit's account, which says what figures would have earned more. K18 looks at a rule's
`terms`, its author's own words for the units' forms, which must state every threshold of its formula.
Both load each of the criterion's worked cases as a bloc of one unit, in a covenant of that one criterion.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from fractions import Fraction
from functools import partial
from typing import Any, get_args

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Language, exact_text
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.computed_figures import computed_figure_lines
from covenant_rules._engine.compiled.covenant import Covenant, Line
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, unambiguous_text
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import (
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    substitute,
)
from covenant_rules._engine.rules.ready import Kind, Ready
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.score import score
from covenant_rules._explain.advice.requirements import Requirement, requirement_of
from covenant_rules._load.loader import load
from covenant_rules._load.reports.form_layout import form_pages
from covenant_rules._testing.subject import LAST_CHECK, SectorUnderTest, registry_with
from covenant_rules._testing.worked_cases import COVENANT, UNIT, Case, points_of, row_of

_COMPARISONS = (Op.AT_LEAST, Op.MORE)
# These say "none", "all" or "half", or turn a share into per cent; people write them in words.
_NEED_NO_DIGITS = (0, 1, 2, 100)
_NUMBER = re.compile(r"\d+(?:[.,]\d+)*(?:/\d+)?")  # "1.250,5" or "2/3"
_EXACT_NUMBER = re.compile(r"\d+(\.\d+|/[1-9]\d*)?")  # "1250.5" or "2/3", but not "1.2.3" or "2/0"


def advice_is_true(tested: SectorUnderTest, ready: Ready) -> Iterator[str]:
    """Check that the account gives true advice in each worked case that earns less than the standard points."""
    for number, bloc in _worked_blocs(tested, ready):
        (criterion,) = bloc.covenant.criteria
        card = score(bloc)[UNIT].card
        points = card.criteria[criterion.id].points.exact
        # Only a case with definite points below the standard gets advice.
        if points is None or points >= criterion.points:
            continue
        advice = requirement_of(criterion, evidence_of(bloc, card.stage).of(UNIT))
        # A newer kit must not fail a released plugin. If its `fingerprints.json` names no last check, it was written
        # by a kit that did not try the advice, so the plugin is spared until its next `plugins check --commit`.
        is_spared = LAST_CHECK not in tested.committed
        if advice is None or is_spared:
            continue
        load_with = partial(_load_case, tested, ready, ready.cases[number - 1])
        if not _earns_as_advised(advice, points, bloc, load_with):
            yield f"case {number} does not earn more with the figures that its account asks for"


def _earns_as_advised(
    advice: Requirement,
    points_before: Fraction,
    bloc: Bloc,
    load_with: Callable[[Mapping[str, str]], Bloc],
) -> bool:
    """Say whether the advised figures load without a new warning, earn what was promised, and more than before.

    *load_with* loads the case of *bloc* again, with some figures changed.
    """
    figures = {}  # as a unit would type them
    for name, value in advice.values.items():
        quantity = bloc.covenant.measures[name].quantity
        is_word = quantity.unit in UNITS_IN_WORDS
        figures[name] = quantity.format(value, "en") if is_word else unambiguous_text(value)
    try:
        advised = load_with(figures)
    except CovenantError:
        return False
    (earned,) = score(advised)[UNIT].card.criteria.values()
    old_warnings = {warning.code for warning in bloc.warnings}
    if any(warning.code not in old_warnings for warning in advised.warnings):
        return False
    return earned.points.exact == advice.points and advice.points > points_before


def thresholds_are_stated(tested: SectorUnderTest, ready: Ready) -> Iterator[str]:
    """Check that the form of each worked case names every threshold of a rule with `terms`, in both languages."""
    for number, bloc in _worked_blocs(tested, ready):
        for language in get_args(Language):
            numbers = _numbers_on_form(bloc, language)
            for line in _lines_with_terms(bloc.covenant):
                unstated = _unstated_thresholds(line, numbers)
                if unstated:
                    listed = ", ".join(map(exact_text, sorted(unstated)))
                    yield (
                        f"the {language} form of case {number} does not state {listed};"
                        f" write it in the `terms` of `{line.rule.id}`"
                    )
                    return


def _worked_blocs(tested: SectorUnderTest, ready: Ready) -> Iterator[tuple[int, Bloc]]:
    """Yield the number and the bloc of each worked case of a criterion; K16 names those that do not load."""
    if ready.kind is not Kind.CRITERION:
        return
    for number, case in enumerate(ready.cases, start=1):
        try:
            bloc = _load_case(tested, ready, case, {})
        except CovenantError:
            continue
        if bloc.registrations:
            yield number, bloc


def _load_case(
    tested: SectorUnderTest, ready: Ready, case: Case, changes: Mapping[str, str]
) -> Bloc:
    """Load a worked case as a bloc, with *changes* to its figures."""
    points = points_of(ready, case)
    criterion: dict[str, Any] = {"id": "1.1", "points": points, "use": ready.id}
    if case.get("with"):
        criterion["with"] = case["with"]
    content = {"id": "1", "title": "1", "points": points, "criteria": [criterion]}
    row = {**row_of(ready, case), **changes}
    return load(
        {**COVENANT, "contents": [content]}, registry=registry_with(tested.name), reports=[row]
    )


def _lines_with_terms(covenant: Covenant) -> list[Line]:
    lines = [*covenant.lines, *computed_figure_lines(covenant.lines, covenant)]
    return [line for line in lines if line.rule.terms]


def _numbers_on_form(bloc: Bloc, language: Language) -> set[Fraction]:
    """Return every number that the unit's form prints. Vietnamese writes 1,250.5 as "1.250,5"."""
    rows = (row for page in form_pages(bloc, [UNIT], language, {}) for row in page.rows)
    text = " ".join(cell for row in rows for cell in row.texts)
    thousands_mark, decimal_mark = (".", ",") if language == "vi" else (",", ".")
    numbers = (
        number.replace(thousands_mark, "").replace(decimal_mark, ".")
        for number in _NUMBER.findall(text)
    )
    return {Fraction(number) for number in numbers if _EXACT_NUMBER.fullmatch(number)}


def _unstated_thresholds(line: Line, numbers: set[Fraction]) -> set[Fraction]:
    """Return the thresholds of *line* that its form fails to mention; *numbers* are all that the form prints.

    For `result >= 0.8 * target` with a target of 50, the form may state them as written, 0.8 and 50, or as they work
    out, 40. Either will do, so the shorter list of missing ones is returned.
    """
    # `line.bound` has the rule's arguments: words that choose one of its formulas, and numbers that the covenant sets.
    choices = {name: value for name, value in line.bound.items() if isinstance(value, str)}
    settings = {name: node for name, node in line.bound.items() if isinstance(node, Constant)}
    rule_formula = line.rule.reading.formula(choices)  # the settings are still symbols in it
    as_written = _compared_numbers(rule_formula)
    worked_out = _compared_numbers(substitute(rule_formula, settings))
    # Settings and bands must be stated too, unless they are levels or days, for which the form has words.
    is_in_words = any(source.quantity.unit in UNITS_IN_WORDS for source in line.sources.values())
    if not is_in_words:
        band_limits = _band_limits(line.formula)  # the line's formula has the covenant's tables too
        as_written |= _compared_settings(rule_formula, settings) | band_limits
        worked_out |= band_limits
    return min(_not_among(numbers, as_written), _not_among(numbers, worked_out), key=len)


def _not_among(numbers: set[Fraction], thresholds: set[Fraction]) -> set[Fraction]:
    """Return the *thresholds* that need digits and that *numbers* lack. The sign does not count, and 80 states 0.8."""
    return {
        threshold
        for threshold in thresholds.difference(_NEED_NO_DIGITS)
        if numbers.isdisjoint((abs(threshold), 100 * abs(threshold)))
    }


def _band_limits(formula: Node) -> set[Fraction]:
    """Return the ends of the bands of all tables in *formula*."""
    tables = (node.data for node in arrange([formula]) if isinstance(node, Apply))
    rows = (row for table in tables if isinstance(table, Table) for row in table.rows)
    return {limit for row in rows for band in row.bands for limit in band.limits}


def _compared_numbers(formula: Node) -> set[Fraction]:
    return {node.value for node in _nodes_in_comparisons(formula) if isinstance(node, Constant)}


def _compared_settings(formula: Node, settings: Mapping[str, Constant]) -> set[Fraction]:
    """Return the values of those *settings* that stand in a comparison in *formula*."""
    names = {node.name for node in _nodes_in_comparisons(formula) if isinstance(node, Symbol)}
    return {settings[name].value for name in names & settings.keys()}


def _nodes_in_comparisons(formula: Node) -> Iterable[Node]:
    """Return everything on either side of a comparison in *formula*, at any depth."""
    # `arrange` lists all the nodes under those that it is given.
    return arrange(
        node for node in arrange([formula]) if isinstance(node, Apply) and node.op in _COMPARISONS
    )
