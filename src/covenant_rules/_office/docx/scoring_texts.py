"""How each criterion is scored, as the covenant to sign says it in its table.

A criterion is *registered* if each unit registers a target for it or fills it as a slot.
A long rule that several rows share is printed in the first, and the others say "Scored like item 1.1."
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from attrs import evolve

from covenant_rules._common.language import say
from covenant_rules._engine.compiled.bloc import Targets
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Effect, Line
from covenant_rules._engine.compiled.posts import may_be_claimed, sum_of_criteria
from covenant_rules._engine.compiled.printed_numbers import format_number, format_points
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.compiled.titles import (
    bare_title,
    bracketed_addition,
    measure_title,
    upper_first,
)
from covenant_rules._engine.formula.tree import Constant, Symbol
from covenant_rules._engine.formula.units_of_measure import is_unit_of_measure, states_denomination
from covenant_rules._engine.model.terms import ALWAYS, Combine, NotApplicable
from covenant_rules._engine.rules.indicators import TARGET
from covenant_rules._explain.rules.line_clauses import NO_TARGETS
from covenant_rules._explain.rules.methods import Method, join_paragraphs, span_text, target_texts
from covenant_rules._explain.rules.quotations import Quotations
from covenant_rules._explain.rules.slot_rules import slot_rule_texts
from covenant_rules._explain.rules.standard_points import IN_NUMBERS, Standard
from covenant_rules._office.docx.shared_rules import SharedRule, shared_rules
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.sum_words import title_and_unit


def scoring_texts(year: Year, common: Container[str]) -> dict[str, str]:
    """Return the cell "How it is scored" of each criterion: the office's own words, the rule, and its sources."""
    language = year.language
    criteria = list(year.standings.covenant.criteria)
    # Find the long rules that several rows have in common, which are printed only in the first.
    shared = shared_rules(
        {criterion.id: list(_wordings(year, criterion, common)) for criterion in criteria}
    )
    # The office's own words are quoted where the rule does not say all that they do.
    office_words = {
        criterion.id: (criterion.wording, criterion.caution)
        for criterion in criteria
        if not criterion.is_read_whole
    }
    quotations = Quotations(language)
    texts = {}
    for criterion in criteria:
        rule = shared.get(criterion.id)
        text = _shared_text(year, criterion, rule) if rule else _own_text(year, criterion, common)
        own_words = office_words.get(criterion.id)
        # A row that says "Scored like item 1.1" does not repeat that item's quotation either.
        is_quoted_above = (
            rule and rule.first != criterion.id and office_words.get(rule.first) == own_words
        )
        quotation = ""
        if own_words and not is_quoted_above:
            quotation = "\n".join(quotations.of(criterion))
        if quotation and text:  # a line between them says that the rule is how the words apply
            text = f"{say('rule_review.applied', language)}\n{text}"
        paragraphs = [quotation, text, _sources(year, criterion), quotations.documents(criterion)]
        texts[criterion.id] = "\n".join(filter(None, paragraphs))
    return texts


def terms_text(
    year: Year, node: Covenant | Content | Criterion, standard: Standard = IN_NUMBERS
) -> str:
    """Return the special terms of a criterion, a content or the covenant, which the table prints beside its rule.

    They are its caps, how its children combine if not as a plain sum, its weight, and what an exemption does.
    A rule that rows of different sizes share passes a *standard*, to word the cap on bonuses
    in terms of the standard points instead of as a number.
    """
    language = year.language
    terms = []
    for name, cap in node.limits:
        if name == "bonus" and not cap:  # a cap of 0 is worded as having no bonus
            terms.append(year.say("no_bonus"))
            continue
        size = format_points(cap, language)
        if name == "bonus":
            size = standard.name(cap, Effect.BONUS, language) or size
        terms.append(f"{say(f'caps.{name}', language)}: {size}")
    if not isinstance(node, Criterion):
        if node.combine is not Combine.SUM:
            terms.append(say(f"sentences.step_{node.combine}", language))
        elif isinstance(node, Content) and sum_of_criteria(node) != node.points:
            # A reader who adds up the criteria would suspect a misprint, so their sum is stated.
            added = format_points(sum_of_criteria(node), language)
            terms.append(say("papers.standards_sum", language, added))
    if not isinstance(node, Covenant):
        if node.weight != 1:
            terms.append(year.say("weight", format_number(node.weight, language, exactly=True)))
        if isinstance(node, Criterion) and node.valid != ALWAYS:
            terms.append(say("clauses.valid", language, span_text(node.valid, language)))
        if may_be_claimed(node):
            terms.append(_exemption_text(year, node))
    return upper_first("; ".join(terms))


def method_of(year: Year, criterion: Criterion, covenant: Covenant, targets: Targets) -> Method:
    """Return the method of a criterion, without what the general terms say once for all criteria."""
    is_gate_told = bool(year.bonus_gate)
    return Method(criterion, covenant, year.language, targets, is_gate_told, year.usual_if_zero)


def rule_text(method: Method) -> str:
    """Return the rules of a criterion's lines, without bonuses that can give nothing."""
    return method.listed(without=_barred_bonuses(method.criterion))


def is_registered(criterion: Criterion) -> bool:
    """Say whether each unit registers something for a criterion: a target, or the indicator of a slot."""
    return criterion.slot is not None or any(
        role is Role.TARGET for line in criterion.lines for role, _ in line.roles
    )


def is_in_dong(criterion: Criterion, signed: Covenant) -> bool:
    """Say whether the money of a criterion counts in đồng, as it does unless a title says "in millions" or such."""
    names = {name for line in criterion.lines for name in line.measures}
    reported = signed.measures.keys() - signed.computed.keys()
    if not names <= reported:
        return False  # what is computed may have another scale
    titles = [signed.measures[name].title for name in names]
    return not any(states_denomination(title.vi) for title in (criterion.title, *titles))


def _sources(year: Year, criterion: Criterion) -> str:
    """Return the documents that a criterion rests on: the one that the covenant names, and its sector's."""
    sources = [criterion.source] if criterion.source else []
    if criterion.ready is not None and criterion.ready.source.is_law:
        sources.append(criterion.ready.source.text.in_(year.language))
    return say("ready.rests_on", year.language, "; ".join(sources)) if sources else ""


def _exemption_text(year: Year, node: Content | Criterion) -> str:
    """Return what an exempt unit gets: "if it does not apply: the standard points"."""
    treatment = node.not_applicable
    if isinstance(node, Criterion):
        return year.say("if_exempt", year.say(f"exempt_{treatment}"))
    if treatment is NotApplicable.RESCALE:  # the nodes beside a content are the whole covenant
        treatment = NotApplicable.RESCALE_SHEET
    return year.say("if_content_exempt", year.say(f"exempt_{treatment}"))


def _barred_bonuses(criterion: Criterion) -> list[Line]:
    """Return the bonus lines of a criterion whose bonus is capped at 0."""
    if criterion.limits.bonus != 0:
        return []
    return [line for line in criterion.lines if line.effect is Effect.BONUS]


def _fixed_target(year: Year, criterion: Criterion) -> str:
    """Return the target to state once for a criterion whose several lines all use it; else "".

    A scoring line and its bonus can then both speak of "the target". It is a number that the covenant fixes,
    such as "90 %", or the quoted title of a plan that units report. Registered targets stand in the appendix instead.
    """
    covenant = year.standings.covenant
    lines = list(criterion.lines)
    targets = {line.bound.get(TARGET) for line in lines}
    if len(lines) == 1 or len(targets) != 1 or is_registered(criterion):
        return ""
    (target,) = targets
    if isinstance(target, Symbol) and target.name in covenant.measures:  # a reported plan
        return f"“{bare_title(measure_title(covenant, target.name).in_(year.language))}”"
    in_dong = is_in_dong(criterion, covenant)
    texts = target_texts(lines, NO_TARGETS, year.language, is_in_dong=in_dong)
    return texts[0] if isinstance(target, Constant) and len(texts) == 1 else ""


def _wordings(year: Year, criterion: Criterion, common: Container[str]) -> Iterator[str]:
    """Yield up to three ways to word a criterion's rule, so that rows with the same wording can print it once.

    Each leaves out the row's own figure and target. The first gives points as numbers. The other two give them
    in terms of the standard points, so that a criterion of 10 and one of 20 can still share a rule.
    """
    has_fixed_target = bool(_fixed_target(year, criterion))
    if criterion.slot is None and criterion.id not in common and not has_fixed_target:
        return  # its target cannot be stated apart from its rule, so the rule fits no other row
    _, method = method_of(year, criterion, year.standings.covenant, NO_TARGETS).split_off_subject()
    for standard in (
        IN_NUMBERS,
        Standard(criterion.points),  # says "the standard points" for full points
        Standard(criterion.points, with_shares=True),  # and gives a bonus in per cent of them
    ):
        if criterion.slot is None:
            general = evolve(method, is_target_told=has_fixed_target, standard=standard)
            rule = join_paragraphs(general.rule_texts(without=_barred_bonuses(criterion)))
        else:
            rule = " ".join(slot_rule_texts(criterion, year.language, standard))
        if rule:
            yield f"{rule}\n{terms_text(year, criterion, standard)}".strip()


def _own_text(year: Year, criterion: Criterion, common: Container[str]) -> str:
    """Return the rule and the terms of a row that shares its rule with no other."""
    if criterion.id in common or not is_registered(criterion):
        rule = rule_text(method_of(year, criterion, year.standings.covenant, NO_TARGETS))
    else:  # the rule depends on each unit's registration, so it may only refer to the appendix
        rule = " ".join(slot_rule_texts(criterion, year.language)) or year.say("as_registered")
    return f"{rule}\n{terms_text(year, criterion)}".strip()


def _shared_text(year: Year, criterion: Criterion, rule: SharedRule) -> str:
    """Return what is a row's own, and then its shared *rule* or a reference to it.

    A later row reads like "Measured in ha. The target of this item is 120. Scored like item 1.1."
    """
    language = year.language
    method = method_of(year, criterion, year.standings.covenant, NO_TARGETS)
    subject, _ = method.split_off_subject()
    # Of a subject such as "Forest (ha)" under the title "Forest", only the brackets are new.
    addition = bracketed_addition(subject, criterion.title.in_(language))
    if addition and _is_unit_of_measure(year, criterion, addition):
        sentences = [say("terms.counted_in", language, addition)]
    else:
        sentences = [addition or subject]
    if target := _fixed_target(year, criterion):
        sentences.append(say("terms.fixed_target", language, target))
    is_first = rule.first == criterion.id
    if not is_first:
        # The shared text includes the caps, so a row that has some says "…, with its limits".
        key = "like_item_with_limits" if list(criterion.limits) else "like_item"
        sentences.append(say(f"terms.{key}", language, rule.first))
    lead = " ".join(f"{upper_first(text)}." for text in sentences if text)
    return "\n".join(filter(None, [lead, rule.text if is_first else "", *method.figure_texts()]))


def _is_unit_of_measure(year: Year, criterion: Criterion, text: str) -> bool:
    """Say whether *text* is a unit of measure: one word, a known one, or what the report prints after the figure."""
    if text.isalpha() or is_unit_of_measure(text):
        return True
    measures = year.standings.covenant.measures
    for name in measures.keys() & {name for line in criterion.lines for name in line.measures}:
        title = measures[name].title
        kind = measures[name].quantity.unit
        _, unit = title_and_unit(title.in_(year.language), kind, title.vi, year.language)
        if unit == text:
            return True
    return False
