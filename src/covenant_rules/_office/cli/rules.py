"""`covenant-rules rules`: which rules a covenant may name, and what each of them takes and does.

Sectors also ship *ready definitions*, such as whole criteria. An id begins with its sector, as `core.stepped` does.
A rule's parameters are its *evidence* (`from`) and its settings (`with`). Its `reading` holds its formulas.
A sector with an `until`, or a ready definition whose regulation ends or was replaced, is listed last.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from covenant_rules._common.diagnostics import UnknownRuleError, diagnostic, did_you_mean
from covenant_rules._common.language import Language, Text, say
from covenant_rules._common.searching import has_words
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula.quantity import ANY, Quantity
from covenant_rules._engine.formula.reading import Parameter
from covenant_rules._engine.formula.tree import Apply, Node, Op, Symbol, rewrite, symbols
from covenant_rules._engine.formula.words import describe_formula
from covenant_rules._engine.rules.editions import edition_name, stable_rule_name
from covenant_rules._engine.rules.loading import PluginStatus
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import POINTS_SETTING, Rule, written_formula
from covenant_rules._engine.rules.sector import LoadedSector
from covenant_rules._engine.rules.standing import is_expiring_or_superseded, last_day_in_force
from covenant_rules._explain.rules.branches import clause_of_rule, simplify_formula
from covenant_rules._explain.rules.clauses import Clause, Sum, clauses_in, figures_of
from covenant_rules._explain.rules.line_clauses import LineClause
from covenant_rules._explain.rules.outline_words import printer_of
from covenant_rules._explain.rules.outlines import can_be_outlined, outline_of
from covenant_rules._load.workbook.cell_syntax import choice_words
from covenant_rules._office.cli.blocs import installed_rules
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.ready_pages import (
    form_lines,
    ready_heading,
    ready_lines,
    target_lines,
)
from covenant_rules._office.cli.rule_examples import RuleExample, examples_of
from covenant_rules._office.cli.screen import CLEAN, fitted, language_of, show, write

__all__ = ["ready_lines", "rule_lines", "rules_command"]

NOTHING_FOUND = "E384"
MOST_IN_FULL = 12  # ready definitions that a search shows with their form
_ID = re.compile(r"[a-z_][\w-]*\.\S*", re.ASCII | re.IGNORECASE)


def rules_command(name: str | None = None, *more: str, lang: Lang = None) -> int:
    """List the installed rules and ready criteria, find them by words, or show one.

    Example: covenant-rules rules core.stepped

    Parameters
    ----------
    name
        An id such as core.stepped, or a word of a title; by default all are listed.
    more
        Further words of the title.
    """
    language = language_of(lang)
    registry = installed_rules()
    if name is not None and not more and _ID.fullmatch(name):  # one word with a dot is an id
        _show_one(name, registry, language)
        return CLEAN
    # `proved` loads a plugin and checks its rules; what fails is left out, and reported below.
    sectors = [plugin.proved.sector for plugin in registry.plugins if plugin.proved.sector]
    if name is None:
        _list_all(sectors, registry, language)
    else:
        _search(" ".join([name, *more]), sectors, registry, language)
    enabled = (plugin for plugin in registry.plugins if plugin.status is not PluginStatus.DISABLED)
    faults = [reason for plugin in enabled for reason in plugin.proved.reasons]
    if faults:
        show(faults, language, is_scoring=False)
    return CLEAN


def _show_one(name: str, registry: Registry, language: Language) -> None:
    """Write the page of the ready definition *name*, or of the rule; both, if they share that id."""
    owner = registry.sector(name.partition(".")[0])
    ready = None if owner is None else owner.ready.get(name)
    if owner is not None and ready is not None:
        write(fitted("\n".join(ready_lines(ready, language, registry)) + "\n"))
        # It is only a ready definition. Otherwise the page of the rule with the same id follows.
        if name not in owner.rules:
            return
        write("\n")
    rule = registry[name]
    sector = registry.sectors[rule.id.partition(".")[0]]
    write(f"{sector.id}: {sector.title.in_(language)}\n")
    example = examples_of({rule.id: rule}).get(rule.id)
    if example is not None:
        _show_example(example, language)
    lines = [*rule_lines(rule, language), *_workbook_names(rule, language)]
    write(fitted("\n".join(lines) + "\n"))


def _show_example(example: RuleExample, language: Language) -> None:
    """Write an example of a rule: its YAML, the words that a covenant prints for it, and its results."""
    # The YAML is not fitted to the terminal, so that it can be copied.
    write("\n" + "\n".join(example.yaml(language)) + "\n\n")
    lines = [
        say("examples.says", language),
        *(f"  {line}" for line in example.words(language)),
        say("examples.results", language),
        *(f"  {case.text(language)}" for case in example.cases),
    ]
    write(fitted("\n".join(lines) + "\n\n"))


def _list_all(sectors: Sequence[LoadedSector], registry: Registry, language: Language) -> None:
    """Write every rule and ready definition; what has ended or has a later text comes last."""
    dated: list[Ready] = []
    # A sector with an `until` has a last day, and comes after the current ones.
    for sector in sorted(sectors, key=lambda sector: sector.until is not None):
        write(f"{sector.id}: {sector.title.in_(language)}\n")
        for rule in sector.rules.values():
            write(_rule_entry(rule, language))
        for ready in sector.ready.values():
            if is_expiring_or_superseded(ready, registry):
                dated.append(ready)
            else:
                write(f"{ready_heading(ready, language)}\n")
    if dated:
        write(f"\n{say('ready.dated', language)}\n")
    for ready in dated:
        write(f"{ready_heading(ready, language, last_day_in_force(ready, registry))}\n")


def _rule_entry(rule: Rule, language: Language) -> str:
    evidence = ", ".join(parameter.name for parameter in rule.evidence) or "—"
    settings = ", ".join(parameter.name for parameter in rule.settings) or "—"
    heading = f"{stable_rule_name(rule)}: {rule.title.in_(language)}"
    return f"{heading}\n  from: {evidence}\n  with: {settings}\n"


def _search(
    query: str, sectors: Sequence[LoadedSector], registry: Registry, language: Language
) -> None:
    """Write the ready definitions and then the rules that match the words of *query*.

    Raises:
        UnknownRuleError: there is none.
    """
    definitions = _matching_ready(query, sectors, registry)
    sectors = sorted(sectors, key=lambda sector: sector.until is not None)
    every_rule = (rule for sector in sectors for rule in sector.rules.values())
    rules = [rule for rule in every_rule if _matches(query, rule.id, rule.title)]
    if not definitions and not rules:
        names_without_sector = {rule_id.partition(".")[2] for rule_id in registry.rules}
        suggestion = did_you_mean(query, names_without_sector)
        raise UnknownRuleError(diagnostic(NOTHING_FOUND, words=query, suggestion=suggestion))

    # Many matches are only listed, without the example of each one's form.
    is_brief = len(definitions) > MOST_IN_FULL
    for ready in definitions:
        heading = ready_heading(ready, language, last_day_in_force(ready, registry))
        lines = [heading, *target_lines(ready, registry, language)]
        if not is_brief:
            lines += [*form_lines(ready, registry, language), ""]
        write(fitted("\n".join(lines) + "\n"))
    if rules:
        write(say("ready.rules_found", language) + "\n")
    for rule in rules:
        write(f"  {stable_rule_name(rule)}: {rule.title.in_(language)}\n")
    first_match = (definitions or rules)[0]
    write(f"\n{say('ready.page_hint', language, first_match.id)}\n")


def _matching_ready(query: str, sectors: Sequence[LoadedSector], registry: Registry) -> list[Ready]:
    """Return the ready definitions that match *query*: by their own title or id first, and outdated ones last."""
    definitions = [ready for sector in sectors for ready in sector.ready.values()]
    by_title = [ready for ready in definitions if _matches(query, ready.id, ready.title)]
    # A secretary may know only the sector, or the regulation that a criterion comes from.
    matching_sectors = {sector.id for sector in sectors if _matches(query, sector.id, sector.title)}
    by_source = [
        ready
        for ready in definitions
        if ready.id.partition(".")[0] in matching_sectors
        or has_words(ready.source.instrument, query)
    ]
    return sorted(
        dict.fromkeys([*by_title, *by_source]),
        key=lambda ready: is_expiring_or_superseded(ready, registry),
    )


def _matches(query: str, name: str, title: Text) -> bool:
    """Say whether the words of *query* are in the Vietnamese title, or in the English title with the id *name*."""
    return any(has_words(text, query) for text in (title.vi, f"{title.en} {name}"))


def rule_lines(rule: Rule, language: Language) -> Iterator[str]:
    """Yield what a rule takes and does: evidence, settings, formulas, and what its author wrote of it."""
    yield from formula_lines(rule, language)
    yield from (f"  {line}".rstrip() for line in rule.doc.splitlines())


def formula_lines(rule: Rule, language: Language) -> Iterator[str]:
    """Yield a rule's fingerprint, its parameters and its general formulas."""
    yield f"{edition_name(rule)}  {rule.title.in_(language)}  {rule.fingerprint}"
    for parameter in (*rule.evidence, *rule.settings):
        key = "from" if parameter.is_evidence else "with"
        yield f"  {key}: {parameter.name} ({_allowed_values(parameter, rule, language)})"
    # If some settings choose among words, the rule has a formula for each combination of them.
    for choices in rule.reading.formulas:
        label = f"{', '.join(choices)}: " if choices else ""
        text = label + _formula_in_words(rule, choices, language)
        yield from (f"  {line.rstrip()}" for line in text.splitlines() if line)


def _with_tables_named(formula: Node, language: Language) -> Node:
    def table_as_name(node: Node) -> Node:
        # A table that is a setting has no rows until a covenant gives them, so a description stands for it.
        if isinstance(node, Apply) and node.op is Op.TABLE and isinstance(node.data, str):
            return Symbol(f"‹{describe_formula(node, language)}›", ANY)
        return node

    return rewrite(formula, table_as_name)


def _outline(rule: Rule, choices: tuple[str, ...], language: Language) -> Clause | None:
    """Return the outline of a rule whose figures have titles, or that has addends; any other fits one line."""
    if len(rule.evidence) <= 1 or rule.reading.result is not None:
        return None
    settings = (parameter.name for parameter in rule.parameters if parameter.choices)
    written = written_formula(rule, dict(zip(settings, choices, strict=True)))
    if written is None or not can_be_outlined(written):
        return None
    formula = simplify_formula(_with_tables_named(written, language), is_as_written=True)
    outline = outline_of(formula, may_subtract=True)
    has_titles = any(figure.title for figure in rule.evidence)
    has_addends = any(isinstance(clause, Sum) for clause in clauses_in(outline))
    return outline if has_titles or has_addends else None


def _formula_in_words(rule: Rule, choices: tuple[str, ...], language: Language) -> str:
    """Return the rule's formula for these *choices* as papers word it, with parameters' names in place of numbers."""
    # The wording is made for the lines of a covenant, so the rule is treated as a scoring line without figures.
    if outline := _outline(rule, choices, language):
        clause = LineClause(outline, {}, subject=None, is_of_core_rule=False, has_outline=True)
        figures = symbols(*figures_of(outline))
        titles = {
            p.name: f"“{p.title.in_(language) if p.title else p.name}”" for p in rule.parameters
        }
    else:  # in the style of the core rules, with each parameter's bare name
        formula = simplify_formula(_with_tables_named(rule.reading.formulas[choices], language))
        clause = LineClause(clause_of_rule(formula), {}, subject=None, is_of_core_rule=True)
        figures = symbols(formula)
        titles = {}
    titles[POINTS_SETTING] = say("clauses.the_standard", language)
    names = {symbol: titles.get(symbol.name, symbol.name) for symbol in figures}
    words = printer_of(clause)(
        clause, names, Effect.AWARD, language, rule.reading.result, has_short_names=True
    )
    # The main sentence is followed by the corner cases, and by the meaning of any letters in it.
    return words.completed(words.text())


def _workbook_names(rule: Rule, language: Language) -> Iterator[str]:
    """Yield a line with the labels that covenant.xlsx has for the rule's settings, if any."""
    labels = choice_words("with")
    names = [setting.name for setting in rule.settings if setting.name in labels]
    if names:
        pairs = ", ".join(f"{name} = {labels[name].in_(language)}" for name in names)
        yield "  " + say("commands.in_workbook", language, pairs)


def _allowed_values(parameter: Parameter, rule: Rule, language: Language) -> str:
    """Return which values a parameter takes: words, the shape of a table, or a unit with its limits."""
    if parameter.choices:
        return " | ".join(parameter.choices)
    if parameter.table is not None:
        # A table is looked up by the evidence that it names, or else by all.
        looked_up_by = parameter.table.evidence or [evidence.name for evidence in rule.evidence]
        return say(f"commands.table_{parameter.table.shape}", language, ", ".join(looked_up_by))
    limits = _limits(parameter.quantity, language)
    if parameter.like is None:
        return ", ".join((parameter.quantity.name.in_(language), *limits))
    # It has the unit of another parameter, as a target has that of its result.
    return ", ".join((say("commands.like", language, parameter.like), *limits))


def _limits(quantity: Quantity, language: Language) -> Iterator[str]:
    """Yield the levels of *quantity* in order, or its range; nothing if it is unlimited."""
    if quantity.names:
        yield " < ".join(quantity.names)
    elif (quantity.low, quantity.high) != (None, None):
        yield quantity.range_text.in_(language)
