"""`covenant-rules rules`: which rules a sheet may name, and what each of them takes and does."""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.options import Lang
from covenant_rules.cli.screen import CLEAN, fitted, language_of, write
from covenant_rules.files.covenant_xlsx.cell_syntax import choices
from covenant_rules.formula.quantity import Quantity
from covenant_rules.formula.reading import Parameter
from covenant_rules.formula.words import describe
from covenant_rules.rules.rule import Rule
from covenant_rules.text.language import Language, say


def rules_command(name: str | None = None, *, lang: Lang = None) -> int:
    """List the installed rules, or show the evidence, settings and formula of one.

    Example: covenant-rules rules core.stepped

    Parameters
    ----------
    name
        The rule to show, such as core.stepped; by default all are listed.
    """
    language, registry = language_of(lang), installed_rules()
    if name is not None:
        rule = registry[name]
        sector = registry.sectors[rule.id.partition(".")[0]]
        told = (f"{sector.id}: {sector.title.in_(language)}", *rule_lines(rule, language))
        write(fitted("\n".join([*told, *_workbook_names(rule, language)]) + "\n"))
        return CLEAN
    for sector in registry.sectors.values():
        write(f"{sector.id}: {sector.title.in_(language)}\n")
        for rule in sector.rules.values():
            evidence = ", ".join(p.name for p in rule.evidence) or "—"
            settings = ", ".join(p.name for p in rule.settings) or "—"
            write(
                f"{rule.id}: {rule.title.in_(language)}\n  from: {evidence}\n  with: {settings}\n"
            )
    return CLEAN


def rule_lines(rule: Rule, language: Language) -> Iterator[str]:
    """Yield what a rule takes and does: evidence, settings, formulas, and what its author wrote of it."""
    yield f"{rule.id}@{rule.edition}  {rule.title.in_(language)}  {rule.fingerprint}"
    for parameter in (*rule.evidence, *rule.settings):
        key = "from" if parameter.is_evidence else "with"
        yield f"  {key}: {parameter.name} ({_values(parameter, rule, language)})"
    for words, formula in rule.reading.formulas.items():  # one for each choice of words
        chosen = f"{', '.join(words)} " if words else ""
        yield f"  {chosen}= {describe(formula, language)}"
    yield from (f"  {line}".rstrip() for line in rule.doc.splitlines())


def _workbook_names(rule: Rule, language: Language) -> Iterator[str]:
    """Yield a line with the labels that covenant.xlsx has for the rule's settings, if any."""
    labels = choices("with")
    names = [setting.name for setting in rule.settings if setting.name in labels]
    if names:
        pairs = ", ".join(f"{name} = {labels[name].in_(language)}" for name in names)
        yield "  " + say("commands.in_workbook", language, pairs)


def _values(parameter: Parameter, rule: Rule, language: Language) -> str:
    """Return which values a parameter takes: words, the shape of a table, or a unit with its limits."""
    if parameter.choices:
        return " | ".join(parameter.choices)
    if parameter.table is not None:
        over = parameter.table.evidence or [one.name for one in rule.evidence]
        return say(f"commands.table_{parameter.table.shape}", language, ", ".join(over))
    limits = _limits(parameter.quantity, language)
    if parameter.like is None:
        return ", ".join((parameter.quantity.name.in_(language), *limits))
    return ", ".join((say("commands.like", language, parameter.like), *limits))


def _limits(quantity: Quantity, language: Language) -> Iterator[str]:
    if quantity.names:
        yield " < ".join(quantity.names)
    elif (quantity.low, quantity.high) != (None, None):
        yield quantity.range_text.in_(language)
