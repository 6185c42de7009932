"""K17 and K18: the advice in an account is true, and hand-written `terms` state the thresholds."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from functools import partial
from typing import Any, get_args

from covenant_rules.advice.requirements import Requirement, requirement_of
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.computed_figures import computed_figure_lines
from covenant_rules.compiled.covenant import Covenant, Line
from covenant_rules.engine import score
from covenant_rules.files.loader import load
from covenant_rules.files.reports.form_layout import form_pages
from covenant_rules.formula.quantity import UNITS_IN_WORDS, unambiguous_text
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import Apply, Constant, Node, Op, Symbol, arrange, substitute
from covenant_rules.rules.ready import Kind, Ready
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.testing.subject import LAST_CHECK, Subject, registry_with
from covenant_rules.testing.worked_cases import COVENANT, UNIT, Case, points_of, row_of
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import Language, exact_text

_COMPARISONS = (Op.AT_LEAST, Op.MORE)
# These say "none", "all" or "half", or turn a share into per cent; people write them in words.
_PLAIN = (0, 1, 2, 100)
_NUMBER = re.compile(r"\d+(?:[.,]\d+)*(?:/\d+)?")


def told(subject: Subject, ready: Ready) -> Iterator[str]:
    """Check that the account of each worked case under its standard points gives true advice."""
    for number, bloc in _worked_blocs(subject, ready):
        (criterion,) = bloc.covenant.criteria
        card = score(bloc)[UNIT].card
        points = card.criteria[criterion.id].points.exact
        if points is None or points >= criterion.points:
            continue
        requirement = requirement_of(criterion, evidence_of(bloc, card.stage).of(UNIT))
        if requirement is not None:
            reload = partial(_load_case, subject, ready, ready.cases[number - 1])
            # The kit of 0.4.0 did not ask this, so it binds from the plugin's next `--commit`.
            is_bound = LAST_CHECK in subject.committed
            if is_bound and not _is_borne_out(requirement, points, bloc, reload):
                yield f"case {number} does not earn more with the figures that its account asks for"


def _is_borne_out(
    requirement: Requirement,
    before: Fraction,
    bloc: Bloc,
    reload: Callable[[Mapping[str, str]], Bloc],
) -> bool:
    """Say whether the advised figures load without a new warning, and earn what was promised and more than *before*."""
    typed = {}
    for name, value in requirement.values.items():
        quantity = bloc.covenant.measures[name].quantity
        is_word = quantity.unit in UNITS_IN_WORDS
        typed[name] = quantity.format(value, "en") if is_word else unambiguous_text(value)
    try:
        advised = reload(typed)
    except CovenantError:
        return False
    (earned,) = score(advised)[UNIT].card.criteria.values()
    is_quiet = {warning.code for warning in advised.warnings} <= {
        warning.code for warning in bloc.warnings
    }
    return is_quiet and earned.points.exact == requirement.points > before


def stated(subject: Subject, ready: Ready) -> Iterator[str]:
    """Check that the form of each worked case names every threshold of a rule with `terms`, in both languages."""
    for number, bloc in _worked_blocs(subject, ready):
        for language in get_args(Language):
            numbers = _numbers_on_form(bloc, language)
            for line in _lines_with_terms(bloc.covenant):
                unnamed = _unnamed_thresholds(line, numbers)
                if unnamed:
                    shown = ", ".join(map(exact_text, sorted(unnamed)))
                    yield (
                        f"the {language} form of case {number} does not state {shown};"
                        f" write it in the `terms` of `{line.rule.id}`"
                    )
                    return


def _worked_blocs(subject: Subject, ready: Ready) -> Iterator[tuple[int, Bloc]]:
    """Yield a bloc of one unit for each worked case of a criterion; K16 names those that do not load."""
    if ready.kind is not Kind.CRITERION:
        return
    for number, case in enumerate(ready.cases, start=1):
        try:
            bloc = _load_case(subject, ready, case, {})
        except CovenantError:
            continue
        if bloc.registrations:
            yield number, bloc


def _load_case(subject: Subject, ready: Ready, case: Case, changes: Mapping[str, str]) -> Bloc:
    points = points_of(ready, case)
    criterion: dict[str, Any] = {"id": "1.1", "points": points, "use": ready.id}
    if case.get("with"):
        criterion["with"] = case["with"]
    content = {"id": "1", "title": "1", "points": points, "criteria": [criterion]}
    row = {**row_of(ready, case), **changes}
    return load(
        {**COVENANT, "contents": [content]}, registry=registry_with(subject.name), reports=[row]
    )


def _lines_with_terms(covenant: Covenant) -> list[Line]:
    lines = [*covenant.lines, *computed_figure_lines(covenant.lines, covenant)]
    return [line for line in lines if line.rule.terms]


def _numbers_on_form(bloc: Bloc, language: Language) -> set[Fraction]:
    rows = (row for page in form_pages(bloc, [UNIT], language, {}) for row in page.rows)
    text = " ".join(part for row in rows for part in row.texts)
    group, point = ".," if language == "vi" else ",."
    written = (number.replace(group, "").replace(point, ".") for number in _NUMBER.findall(text))
    return {
        Fraction(number) for number in written if re.fullmatch(r"\d+(\.\d+|/[1-9]\d*)?", number)
    }


def _unnamed_thresholds(line: Line, numbers: set[Fraction]) -> set[Fraction]:
    """Return the thresholds of *line* that are not among *numbers*, as its author wrote them or as they work out."""
    choices = {name: value for name, value in line.bound.items() if isinstance(value, str)}
    settings = {name: node for name, node in line.bound.items() if isinstance(node, Constant)}
    formula = line.rule.reading.formula(choices)
    is_in_words = any(source.quantity.unit in UNITS_IN_WORDS for source in line.sources.values())
    as_written = _compared_numbers(formula, {} if is_in_words else settings)
    worked_out = _compared_numbers(substitute(formula, settings), {})
    if not is_in_words:
        as_written.update(_band_limits(line.formula))
        worked_out.update(_band_limits(line.formula))
    unnamed = (
        {one for one in thresholds if numbers.isdisjoint((abs(one), 100 * abs(one)))}
        for thresholds in (as_written, worked_out)
    )
    return min((some.difference(_PLAIN) for some in unnamed), key=len)


def _band_limits(formula: Node) -> set[Fraction]:
    tables = (node.data for node in arrange([formula]) if isinstance(node, Apply))
    rows = (row for table in tables if isinstance(table, Table) for row in table.rows)
    return {limit for row in rows for band in row.bands for limit in band.limits}


def _compared_numbers(formula: Node, settings: Mapping[str, Constant]) -> set[Fraction]:
    comparisons = (
        node for node in arrange([formula]) if isinstance(node, Apply) and node.op in _COMPARISONS
    )
    numbers = set()
    for node in arrange(comparisons):
        constant = settings.get(node.name) if isinstance(node, Symbol) else node
        if isinstance(constant, Constant):
            numbers.add(constant.value)
    return numbers
