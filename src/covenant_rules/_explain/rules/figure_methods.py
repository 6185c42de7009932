"""Word a line's rule with the names of its figures, and say how each computed figure comes about.

A `Source` is a figure that a line takes. A computed figure is a formula such as a sum, or the `application` of a rule.
`line.bound` holds the value of each setting: a `Constant` if the covenant fixes it, and a `Symbol` or an `Apply` if
it is *open*, as a registered target is. A rule's *terms* are its author's own sentence, with a gap for each setting.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from string import Formatter

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import Covenant, Line, Source
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.compiled.setting_units import printed_quantity
from covenant_rules._engine.compiled.titles import bare_title
from covenant_rules._engine.formula.quantity import ANY, Quantity
from covenant_rules._engine.formula.tree import Apply, Constant, Symbol
from covenant_rules._explain.rules.arithmetic import listed
from covenant_rules._explain.rules.clause_words import ClauseWords
from covenant_rules._explain.rules.figure_names import (
    FigureNames,
    caps_of,
    inputs_of_rule,
    walk_computed_measures,
)
from covenant_rules._explain.rules.line_clauses import (
    NO_TARGETS,
    LineClause,
    Targets,
    line_clause_of,
)
from covenant_rules._explain.rules.lists import followed_by
from covenant_rules._explain.rules.outline_words import printer_of
from covenant_rules._explain.rules.standard_points import IN_NUMBERS, Standard


def words_for(
    line: Line,
    rule: LineClause,
    names: FigureNames,
    gives: Quantity | None = None,
    standard: Standard = IN_NUMBERS,
) -> ClauseWords:
    """Return the printer for the clauses of *line*, with the *names* of their figures."""
    by_symbol = {symbol: names.name(source) for symbol, source in rule.figures.items()}
    printer = printer_of(rule)
    return printer(rule, by_symbol, line.effect, names.language, gives, standard=standard)


def figure_texts(
    sources: Iterable[Source], covenant: Covenant, language: Language
) -> Iterator[str]:
    """Yield how each computed measure among and behind *sources* comes about."""
    for figure in walk_computed_measures(sources, covenant):
        name = f"“{bare_title(figure.title.in_(language))}”"
        line = figure.application
        if line is None:  # "“Cases” is the sum “Minor” + “Serious”"
            definition = FigureNames(covenant, language).definition(figure.source)
            yield say("clauses.figure_is", language, name, definition)
        elif terms := terms_text(line, open_settings(line, covenant, language), language):
            # A rule computes it, and its author has put the rule into words. Those cannot name this covenant's figures.
            names = [
                FigureNames(covenant, language).name(source) for source in line.sources.values()
            ]
            if names:
                terms = say("clauses.on_figures", language, terms, listed(names, language))
            inputs = inputs_of_rule(figure, covenant)
            yield with_clauses(f"{name}: {terms}", cap_texts(inputs, covenant, language))
        else:
            # Otherwise the words are made from the rule's clauses.
            rule = line_clause_of(covenant, line)
            words = words_for(line, rule, FigureNames(covenant, language), figure.source.quantity)
            text = with_clauses(words.text(), cap_texts(rule.figures.values(), covenant, language))
            if rule.subject is not None:  # it has one figure: "“Grade” follows from “Rate”: …"
                name = say("clauses.figure_by", language, name, words.names[rule.subject])
            yield words.completed(f"{name}: {text}")


def cap_texts(sources: Iterable[Source], covenant: Covenant, language: Language) -> Iterator[str]:
    """Yield "“Rate” counts as at most 120 %" for each cap on one of *sources*."""
    names = FigureNames(covenant, language, in_full=False)
    for source in dict.fromkeys(sources):
        for cap in caps_of(source, covenant):
            yield say("clauses.counted", language, names.name(source), cap.text(language))


def with_clauses(text: str, clauses: Iterable[str]) -> str:
    """Return the *text* of a rule, followed by *clauses* that hold for all of it."""
    for clause in clauses:
        text = followed_by(text, f"; {clause}")
    return text


def open_settings(
    line: Line, covenant: Covenant, language: Language, targets: Targets = NO_TARGETS
) -> dict[str, Fraction | str]:
    """Return the registered value, or else the name, of each setting that the covenant does not fix."""
    names = FigureNames(covenant, language)
    settings: dict[str, Fraction | str] = {}
    for name, bound in line.bound.items():
        if (line.id, name) in targets:
            settings[name] = targets[line.id, name]
        elif isinstance(bound, Symbol | Apply):
            settings[name] = names.name(Source(bound, ANY))
    return settings


def terms_text(line: Line, settings: Mapping[str, Fraction | str], language: Language) -> str:
    """Return how *line* scores in the words of its rule's author; "" if there are none, or a gap stays empty.

    *settings* has the value or the name of those that the covenant does not fix.
    """
    if line.rule.terms is None:
        return ""
    terms = line.rule.terms.in_(language)
    texts = {}
    for setting in line.rule.settings:
        # An open setting comes from *settings*, and a fixed one from the line. A table fills no gap.
        in_line = line.bound.get(setting.name)
        fixed = in_line.value if isinstance(in_line, Constant) else in_line
        value = settings.get(setting.name, fixed)
        if isinstance(value, Fraction):
            quantity = printed_quantity(line, setting)
            texts[setting.name] = format_figure(value, quantity, language)
        elif isinstance(value, str):
            texts[setting.name] = value
    # The author's sentence has a gap such as `{target}` for a setting, and is of no use with one left empty.
    gaps = {name for _, name, _, _ in Formatter().parse(terms) if name}
    return terms.format_map(texts) if gaps <= texts.keys() else ""
