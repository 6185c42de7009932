"""The covenant to sign: its scoring table, and the targets of each unit."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from fractions import Fraction
from math import ceil

from attrs import evolve

from covenant_rules.compiled.bloc import Registration, Targets
from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Effect, Line
from covenant_rules.compiled.printed_numbers import format_points
from covenant_rules.compiled.switches import Role
from covenant_rules.compiled.titles import (
    bare_title,
    bracketed_addition,
    content_number,
    measure_title,
    printed_number,
    upper_first,
)
from covenant_rules.formula.tree import Constant, Symbol
from covenant_rules.formula.units_of_measure import is_unit_of_measure, states_denomination
from covenant_rules.model.terms import Combine, NotApplicable
from covenant_rules.office.docx.general_terms import lacks_target
from covenant_rules.office.docx.shared_rules import SharedRule, shared_rules
from covenant_rules.office.docx.tables import Row, number_width, table
from covenant_rules.office.docx.terms import agreed_terms
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.sum_words import title_and_unit
from covenant_rules.rules.indicators import TARGET
from covenant_rules.text.language import key_for_count, say
from covenant_rules.wording.line_clauses import NO_TARGETS
from covenant_rules.wording.methods import Method, join_paragraphs, target_texts
from covenant_rules.wording.quotations import Quotations
from covenant_rules.wording.slot_rules import indicator_text, slot_rule_texts
from covenant_rules.wording.standard_points import IN_NUMBERS, Standard

UNITS_WIDTH = 108  # millimetres for the columns of units beside the criteria
MIN_UNIT_WIDTH = 18
# The heading of the paper already says what it is.
_KIND = re.compile(r"^(giao ước thi đua|emulation covenant( of)?)[ ,:]+", re.IGNORECASE)


def write_covenant(year: Year) -> bytes:
    """Return the covenant; it holds no reported figure."""
    covenant = year.standings.covenant
    language = year.language
    number, title, points, target, how = (
        say(f"papers.head_{key}", language)
        for key in ("number", "criteria", "points", "target", "how")
    )
    contents = [
        Row(
            [
                content_number(year.standings.covenant, content.id),
                content.title.in_(language),
                format_points(content.points, language),
                _terms(year, content),
            ]
        )
        for content in covenant.contents
    ]
    standard = format_points(
        sum((content.points for content in covenant.contents), Fraction(0)), language
    )
    contents.append(Row(["", year.say("sum"), standard, _terms(year, covenant)], bold=True))
    common = {one.id: one for one in covenant.criteria if _has_common_rule(year, one)}
    targets = list(_common_targets(year, list(common.values())))
    for registration in year.registrations:
        rows = list(_target_rows(year, registration, common))
        if rows:
            own = table(
                [number, title, target, how],
                rows,
                [number_width(rows), 42, _target_width(rows), 0],
                "clcl",
                together=False,
            )
            targets.append({"name": year.names[registration.unit], "table": own})
    criteria = list(_criterion_rows(year, common))
    return year.write(
        "giao-uoc",
        subject=upper_first(_KIND.sub("", year.title)),
        members="; ".join(year.names[registration.unit] for registration in year.registrations),
        contents=table(
            [number, title, points, year.say("note")], contents, [13, 0, 18, 50], "clcl"
        ),
        criteria=table(
            [number, title, points, how],
            criteria,
            [number_width(criteria), _title_width(criteria), 19, 0],
            "clcl",
            together=False,
        ),
        periods="; ".join(
            f"{period.title.in_(language)} ({format_points(period.weight, language)})"
            for period in covenant.periods
        ),
        rounding=_rounding_text(year),
        registered=[f"{award}: {'; '.join(names)}" for award, names in year.registered_awards()],
        decisions=list(agreed_terms(year)),
        targets=targets,
        receipt=year.say("covenant_digest", covenant.edition, covenant.digest[7:19]),
        **year.signatures(),
    )


def _title_width(rows: list[Row]) -> int:
    """Return the width of the titles: some tables say everything there, others in the method."""
    titles = sum(len(row.cells[1]) for row in rows)
    methods = sum(len(row.cells[3]) for row in rows)
    return min(max(130 * titles // (titles + methods + 1), 48), 80)


def _target_width(rows: list[Row]) -> int:
    """Return a width in which a sum of money stays on one line."""
    longest = max(len(part) for row in rows for part in row.cells[2].split())
    return min(max(2 * longest + 4, 20), 46)


def _sources(year: Year, criterion: Criterion) -> str:
    """Return the documents that a criterion rests on: the one that the covenant names, and its sector's."""
    sources = [criterion.source] if criterion.source else []
    if criterion.ready is not None and criterion.ready.source.is_law:
        sources.append(criterion.ready.source.text.in_(year.language))
    return say("ready.rests_on", year.language, "; ".join(sources)) if sources else ""


def _terms(year: Year, node: Covenant | Content | Criterion, way: Standard = IN_NUMBERS) -> str:
    """Return the caps of a node, and why its standard points are not the sum of its parts."""
    language = year.language
    terms = []
    for name, cap in node.limits:
        size = format_points(cap, language)
        if name == "bonus":
            size = way.name(cap, Effect.BONUS, language) or size
        is_barred = name == "bonus" and not cap
        terms.append(
            year.say("no_bonus") if is_barred else f"{say(f'caps.{name}', language)}: {size}"
        )
    if not isinstance(node, Criterion):
        parts = node.contents if isinstance(node, Covenant) else node.criteria
        standard = sum((part.points for part in parts), Fraction(0))
        if node.combine is not Combine.SUM:
            terms.append(say(f"sentences.step_{node.combine}", language))
        elif isinstance(node, Content) and standard != node.points:
            terms.append(say("papers.standards_sum", language, format_points(standard, language)))
    if not isinstance(node, Covenant):
        if node.weight != 1:
            terms.append(year.say("weight", format_points(node.weight, language)))
        if node.not_applicable is not None:
            terms.append(_exemption_text(year, node))
    return upper_first("; ".join(terms))


def _exemption_text(year: Year, node: Content | Criterion) -> str:
    treatment = node.not_applicable
    if isinstance(node, Criterion):
        return year.say("if_exempt", year.say(f"exempt_{treatment}"))
    if treatment is NotApplicable.RESCALE:  # the parts beside a content are the whole covenant
        treatment = NotApplicable.RESCALE_SHEET
    return year.say("if_content_exempt", year.say(f"exempt_{treatment}"))


def _rounding_text(year: Year) -> str:
    rounding = year.standings.covenant.rounding
    mode = say(f"choices.rounding.mode.{rounding.mode}", year.language)
    levels = [rounding.at, "total"] if rounding.and_total else [rounding.at]
    where = ", ".join(year.say(f"at_{level}") for level in dict.fromkeys(map(str, levels)))
    if not rounding.decimals:
        return year.say("rounding_whole", mode, where)
    return year.say(key_for_count("rounding", rounding.decimals), mode, rounding.decimals, where)


def _method(year: Year, criterion: Criterion, covenant: Covenant, targets: Targets) -> Method:
    is_gate_told = bool(year.bonus_gate)
    return Method(criterion, covenant, year.language, targets, is_gate_told, year.usual_if_zero)


def _barred_bonuses(criterion: Criterion) -> list[Line]:
    is_barred = criterion.limits.bonus == 0
    return [line for line in criterion.lines if is_barred and line.effect is Effect.BONUS]


def _rule_text(method: Method) -> str:
    return method.listed(without=_barred_bonuses(method.criterion))


def _fixed_target(year: Year, criterion: Criterion) -> str:
    """Return the one number or reported plan that an award and its bonus are held against; else ""."""
    covenant = year.standings.covenant
    lines = list(criterion.lines)
    targets = {line.bound.get(TARGET) for line in lines}
    if len(lines) == 1 or len(targets) != 1 or _is_registered(criterion):
        return ""
    (target,) = targets
    if isinstance(target, Symbol) and target.name in covenant.measures:
        return f"“{bare_title(measure_title(covenant, target.name).in_(year.language))}”"
    is_in_dong = _is_in_dong(criterion, covenant)
    texts = target_texts(lines, NO_TARGETS, year.language, is_in_dong=is_in_dong)
    return texts[0] if isinstance(target, Constant) and len(texts) == 1 else ""


def _wordings(year: Year, criterion: Criterion, common: Container[str]) -> Iterator[str]:
    """Yield the rule of a row without its figure and target: with numbers, and in terms of its standard points."""
    has_fixed_target = bool(_fixed_target(year, criterion))
    if criterion.slot is None and criterion.id not in common and not has_fixed_target:
        return
    _, method = _method(year, criterion, year.standings.covenant, NO_TARGETS).without_subject()
    for way in (
        IN_NUMBERS,
        Standard(criterion.points),
        Standard(criterion.points, with_shares=True),
    ):
        if criterion.slot is None:
            general = evolve(method, is_target_told=has_fixed_target, standard=way)
            rule = join_paragraphs(general.rule_texts(without=_barred_bonuses(criterion)))
        else:
            rule = " ".join(slot_rule_texts(criterion, year.language, way))
        if rule:
            yield f"{rule}\n{_terms(year, criterion, way)}".strip()


def _own_text(year: Year, criterion: Criterion, common: Container[str]) -> str:
    """Return the rule of a row that shares it with no other."""
    if criterion.id in common or not _is_registered(criterion):
        rule = _rule_text(_method(year, criterion, year.standings.covenant, NO_TARGETS))
    else:
        rule = " ".join(slot_rule_texts(criterion, year.language)) or year.say("as_registered")
    return f"{rule}\n{_terms(year, criterion)}".strip()


def _is_unit(year: Year, criterion: Criterion, text: str) -> bool:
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


def _shared_text(year: Year, criterion: Criterion, rule: SharedRule) -> str:
    """Return the figure and the fixed target of a row, and then its shared *rule* or a reference to it."""
    language = year.language
    method = _method(year, criterion, year.standings.covenant, NO_TARGETS)
    subject, _ = method.without_subject()
    addition = bracketed_addition(subject, criterion.title.in_(language))
    own = [addition or subject]
    if addition and _is_unit(year, criterion, addition):
        own = [say("terms.counted_in", language, addition)]
    if target := _fixed_target(year, criterion):
        own.append(say("terms.fixed_target", language, target))
    is_first = rule.first == criterion.id
    if not is_first:
        key = "like_item_with_limits" if list(criterion.limits) else "like_item"
        own.append(say(f"terms.{key}", language, rule.first))
    lead = " ".join(f"{upper_first(text)}." for text in own if text)
    return "\n".join(filter(None, [lead, rule.text if is_first else "", *method.figure_texts()]))


def _scoring_texts(year: Year, common: Container[str]) -> dict[str, str]:
    """Return how each criterion is scored; the rule and the office's words that rows share stand once."""
    language = year.language
    criteria = list(year.standings.covenant.criteria)
    rules = shared_rules({one.id: list(_wordings(year, one, common)) for one in criteria})
    quoted = {one.id: (one.wording, one.caution) for one in criteria if not one.is_read_whole}
    quotations = Quotations(language)
    texts = {}
    for criterion in criteria:
        rule = rules.get(criterion.id)
        text = _shared_text(year, criterion, rule) if rule else _own_text(year, criterion, common)
        own_words = quoted.get(criterion.id)
        is_like_first = rule and rule.first != criterion.id and quoted.get(rule.first) == own_words
        wording = ""
        if own_words and not is_like_first:
            wording = "\n".join(quotations.of(criterion))
        if wording and text:
            text = f"{say('rule_review.applied', language)}\n{text}"
        parts = [wording, text, _sources(year, criterion), quotations.documents(criterion)]
        texts[criterion.id] = "\n".join(filter(None, parts))
    return texts


def _is_registered(criterion: Criterion) -> bool:
    return criterion.slot is not None or any(
        role is Role.TARGET for line in criterion.lines for role, _ in line.roles
    )


def _has_common_rule(year: Year, criterion: Criterion) -> bool:
    """Say whether each unit registers one number for a criterion, so that its rule can speak of "the target"."""
    keys = {key for line in criterion.lines for role, key in line.roles if role is Role.TARGET}
    if criterion.slot is not None or len({setting for _, setting in keys}) != 1:
        return False
    return all(
        len({unit.targets.get((line, setting)) for line, setting in keys}) == 1
        for unit in year.registrations
    )


def _common_targets(year: Year, criteria: Sequence[Criterion]) -> Iterator[dict[str, str]]:
    """Yield tables of the targets under common rules, with a column for each unit that fits the page."""
    if not criteria or not year.registrations:
        return
    units = year.registrations
    cells = {
        criterion.id: [_registered_text(year, criterion, unit) for unit in units]
        for criterion in criteria
    }
    longest = max(len(part) for texts in cells.values() for text in texts for part in text.split())
    width = min(max(2 * longest + 3, MIN_UNIT_WIDTH), UNITS_WIDTH)
    table_count = ceil(len(units) / (UNITS_WIDTH // width))
    abreast = ceil(len(units) / table_count)
    heads = [say(f"papers.head_{key}", year.language) for key in ("number", "criteria")]
    for start in range(0, len(units), abreast):
        columns = slice(start, start + abreast)
        names = [year.names[unit.unit] for unit in units[columns]]
        rows = [
            Row([printed_number(one.id), _target_title(year, one), *cells[one.id][columns]])
            for one in criteria
        ]
        widths = [number_width(rows), 0, *[width] * len(names)]
        yield {
            "name": year.say("common_targets"),
            "table": table([*heads, *names], rows, widths, "cl" + "r" * len(names), together=False),
        }


def _target_title(year: Year, criterion: Criterion) -> str:
    """Return the title of a criterion, with that of its figure if only this one says "in millions"."""
    title = criterion.title.in_(year.language)
    subject, _ = _method(year, criterion, year.standings.covenant, NO_TARGETS).without_subject()
    figures = {name for line in criterion.lines for name in line.measures}
    if len(figures) == 1 and bracketed_addition(subject, title):
        return subject
    if len(figures) == 1 and subject.endswith(")"):
        return f"{title}\n{subject}"
    return title


def _registered_text(year: Year, criterion: Criterion, registration: Registration) -> str:
    """Return the number that a unit registered, without those that the rule itself fixes."""
    is_in_dong = _is_in_dong(criterion, year.standings.covenant)
    texts = target_texts(
        criterion.lines,
        registration.targets,
        year.language,
        is_in_dong=is_in_dong,
        with_fixed=False,
    )
    return "\n".join(texts) or "………"


def _criterion_rows(year: Year, common: Container[str]) -> Iterator[Row]:
    language = year.language
    scoring = _scoring_texts(year, common)
    for content in year.standings.covenant.contents:
        yield Row(
            [
                content_number(year.standings.covenant, content.id),
                content.title.in_(language),
                format_points(content.points, language),
                _terms(year, content),
            ],
            heading=True,
        )
        for headings, criterion in content.outline():
            for heading in headings:
                yield Row(
                    [
                        printed_number(heading.id),
                        heading.title.in_(language),
                        format_points(heading.points, language),
                        "",
                    ],
                    heading=True,
                )
            yield Row(
                [
                    printed_number(criterion.id),
                    criterion.title.in_(language),
                    format_points(criterion.points, language),
                    scoring[criterion.id].strip(),
                ]
            )


def _is_in_dong(criterion: Criterion, signed: Covenant) -> bool:
    """Say whether the money of a criterion counts in đồng, as it does unless a title says otherwise."""
    names = {name for line in criterion.lines for name in line.measures}
    if not names <= signed.measures.keys() - signed.computed.keys():
        return False  # what is computed may have another scale
    titles = [signed.measures[name].title for name in names]
    return not any(states_denomination(title.vi) for title in (criterion.title, *titles))


def _target_rows(year: Year, registration: Registration, common: Container[str]) -> Iterator[Row]:
    signed = year.signed[registration.unit]
    criteria = [one for one in signed.criteria if _is_registered(one) and one.id not in common]
    methods = {one.id: _method(year, one, signed, registration.targets) for one in criteria}
    additions = {one.id: indicator_text(methods[one.id]) for one in criteria}
    wordings = {}
    for criterion in criteria:
        if not additions[criterion.id]:
            _, bare = methods[criterion.id].without_subject()
            wordings[criterion.id] = [f"{_rule_text(bare)}\n{_terms(year, criterion)}"]
    rules = shared_rules(wordings)
    for criterion in criteria:
        terms = _terms(year, criterion)
        if terms == _terms(year, year.standings.covenant.nodes[criterion.id]):
            terms = ""  # the table of criteria has them
        targets = target_texts(
            criterion.lines,
            registration.targets,
            year.language,
            is_in_dong=_is_in_dong(criterion, signed),
        )
        if lacks_target(criterion.lines, registration) or not criterion.items:
            targets.append("………")
        method = methods[criterion.id]
        how = additions[criterion.id]
        rule = rules.get(criterion.id)
        if rule and rule.first != criterion.id:
            subject, _ = method.without_subject()
            reference = say("terms.like_item", year.language, rule.first)
            how = ": ".join(filter(None, (subject, reference)))
        elif not how:
            how = f"{_rule_text(method) or say('papers.unfilled', year.language)}\n{terms}".strip()
        yield Row(
            [
                printed_number(criterion.id),
                criterion.title.in_(year.language),
                "\n".join(targets) or year.say("see_method"),
                upper_first(how),
            ]
        )
