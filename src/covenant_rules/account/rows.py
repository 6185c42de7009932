"""The account of one unit as rows that add up as they are printed; every format shows these."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.account.applying_standards import reduced_standards
from covenant_rules.account.means import weights_text
from covenant_rules.account.sentences import Sentences
from covenant_rules.account.sums import (
    RowKind,
    applies_to_unit,
    balancing_steps,
    exact_sum,
    printed_subtotal,
)
from covenant_rules.advice.requirements import Requirement, requirement_of
from covenant_rules.compiled.covenant import Content, Covenant
from covenant_rules.compiled.printed_numbers import format_number, format_points, printed_points
from covenant_rules.compiled.titles import upper_first
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import ANY
from covenant_rules.formula.tree import Apply, Constant, Op, Symbol
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.periods import terms_of
from covenant_rules.scoring.subtotals import criteria_of
from covenant_rules.text.language import Language, say
from covenant_rules.wording.equations import equation_text
from covenant_rules.wording.quotations import Quotations

if TYPE_CHECKING:
    from covenant_rules.account.ledger import Chapter, Entry, Ledger
    from covenant_rules.rules.ready import Ready
    from covenant_rules.scoring.scorecard import Scorecard


@frozen
class StatementRow:
    """A row of an account; *points* are as printed, and None where there are none to give.

    *sentences* say how they came about, and *entries* hold the arithmetic of a criterion.
    """

    kind: RowKind
    id: str
    title: str
    points: Interval | None
    standard: Fraction | None = None
    depth: int = 0
    sentences: tuple[str, ...] = ()
    source: str | None = None
    entries: tuple[Entry, ...] = ()

    def amount(self, language: Language, decimals: int = 0) -> str:
        """Return the points as text; those of a step have a sign."""
        if self.points is None:
            return "—"
        return format_points(self.points, language, decimals, signed=self.kind is RowKind.STEP)


def requirements_in(ledger: Ledger, named: str | None = None) -> dict[str, Requirement]:
    """Return what would give more points to the criteria of an account that lack some."""
    if ledger.bloc is None:
        return {}
    card = ledger.card
    evidence = evidence_of(ledger.bloc, card.stage).of(card.unit)
    shown = {entry.of[1] for entry in ledger.entries if entry.of[1:]}
    if named is not None:
        shown &= {criterion.id for criterion in criteria_of(card.filled, named)}
    requirements = {}
    for criterion in card.filled.criteria:
        points = card.criteria[criterion.id].points.exact if criterion.id in shown else None
        if points is not None and points < criterion.points:
            requirement = requirement_of(criterion, evidence)
            if requirement is not None:
                requirements[criterion.id] = requirement
    return requirements


def _ready_notes(ready: Ready | None, language: Language) -> list[str]:
    """Return what an account says of a ready criterion; a press report is no authority for points."""
    if ready is None:
        return []
    if ready.source.is_law:
        return [note.in_(language) for note in ready.notes]
    return [] if ready.reading is None else [say("ready.reading", language, ready.reading)]


def statement_rows(
    ledger: Ledger,
    language: Language,
    named: str | None = None,
    *,
    requirements: Mapping[str, Requirement] | None = None,
    has_headings: bool = True,
) -> list[StatementRow]:
    """Return the rows of the whole account, or of the content or criterion that is *named*.

    A page in two languages searches for the *requirements* once. See `Sentences` for *has_headings*.
    """
    card = ledger.card
    evidence = None if ledger.bloc is None else evidence_of(ledger.bloc, card.stage).of(card.unit)
    if evidence is not None and (
        evidence.participation.lacks_post or not evidence.participation.counting
    ):
        return [_total(card, language)]
    if requirements is None:
        requirements = requirements_in(ledger, named)
    sentences = Sentences(card, evidence, language, requirements, has_headings)
    contents = {content.id: content for content in card.filled.contents}
    quotations = Quotations(language)
    rows: list[StatementRow] = []
    for chapter in ledger.chapters(named):
        content = contents[chapter.account.id]
        is_whole = named in (None, content.id)
        rows += _content_rows(sentences, quotations, content, chapter, is_whole=is_whole)
    reduced = reduced_standards(ledger)
    rows = [_with_standard(row, reduced) for row in rows]
    if named is None:
        if card.is_classified:
            parts = [earned.points for earned in card.contents.values()]
            rows += _step_rows(sentences, card.filled, parts, ledger.rest, card.total)
        rows.append(_total(card, language))
    return rows


def _with_standard(row: StatementRow, reduced: Mapping[str, Fraction]) -> StatementRow:
    """Return *row* with the standard points that apply; a row of which nothing applies has none."""
    standard = reduced.get(row.id)
    if standard is None or standard == row.standard:
        return row
    return evolve(row, standard=standard or None)


def _points(card: Scorecard, node: str) -> Interval | None:
    points = card.score(node).points
    if points.exact == 0 and not applies_to_unit(card, node):
        return None
    return printed_points(points, card.filled.rounding)


def _content_rows(
    sentences: Sentences,
    quotations: Quotations,
    content: Content,
    chapter: Chapter,
    *,
    is_whole: bool,
) -> Iterator[StatementRow]:
    card = sentences.card
    language = sentences.language
    parts = {part.account.id: part for part in chapter.parts}
    remarks = [
        upper_first(sentences.step(entry.kind, content, [entry])) + "."
        for entry in chapter.entries
        if not parts or entry.kind in ("not_applicable", "stated_in_period")
    ]
    is_stated = not parts and bool(remarks)
    if shortfall := sentences.short_of_standard(content):
        remarks.append(upper_first(shortfall) + ".")
    if is_whole and chapter.account.points.exact is None:  # a range has no steps
        remarks += weights_text(card, content, language)
    yield StatementRow(
        RowKind.CONTENT,
        content.id,
        content.title.in_(language),
        _points(card, content.id),
        content.points,
        sentences=tuple(remarks),
        source=chapter.account.source,
    )
    if is_stated or (not parts and card.contents[content.id].points.exact != 0):
        return
    for headings, criterion in content.outline():
        part = parts.get(criterion.id)
        has_only_vetoes = all(line.effect == "veto" for line in criterion.lines)
        if part is None and not (is_whole and has_only_vetoes):
            continue
        for heading in headings:
            yield StatementRow(
                RowKind.SUBTOTAL,
                heading.id,
                heading.title.in_(language),
                printed_subtotal(card, content, heading),
                heading.points,
                depth=1 + criterion.headings.index(heading),
            )
        entries = part.entries if part else ()
        texts = (
            sentences.of(criterion, entries),
            *(f"{working}." for working in sentences.workings(criterion, entries)),
            *sentences.by_period(criterion, entries),
            *sentences.needs(criterion),
            # On one line, or the office's text could pass for rows of the account.
            *(" ".join(text.split()) for text in quotations.of(criterion)),
            *_ready_notes(criterion.ready, language),
        )
        yield StatementRow(
            RowKind.CRITERION,
            criterion.id,
            criterion.title.in_(language),
            _points(card, criterion.id),
            criterion.points,
            depth=1 + len(criterion.headings),
            sentences=tuple(filter(None, texts)),
            source=part.account.source if part else criterion.source,
            entries=entries,
        )
    if is_whole:
        points = [card.criteria[criterion].points for criterion in parts]
        yield from _step_rows(sentences, content, points, chapter.entries, chapter.account.points)


def _step_rows(
    sentences: Sentences,
    node: Covenant | Content,
    parts: Sequence[Interval],
    entries: Sequence[Entry],
    total: Interval,
) -> Iterator[StatementRow]:
    # A ledger has one entry for the whole where a cap or a weight makes open parts irrelevant.
    steps = {entry.kind: entry.points for entry in entries if entry.kind != "settled"}
    for kind, change in balancing_steps(
        parts, steps, total, sentences.card.filled.rounding
    ).items():
        title = upper_first(sentences.step(kind, node, entries))
        if kind == "rescale":
            title += _scaling(sentences, node, steps[kind])
        depth = 1 if isinstance(node, Content) else 0
        working: tuple[str, ...] = ()
        if kind == "combine":
            working = tuple(weights_text(sentences.card, node, sentences.language, steps[kind]))
        yield StatementRow(
            RowKind.STEP, "", title, Interval.point(change), depth=depth, sentences=working
        )


def _scaling(sentences: Sentences, node: Covenant | Content, added: Interval) -> str:
    """Return how the added points come about, where one factor gives them."""
    card = sentences.card
    parts = node.criteria if isinstance(node, Content) else node.contents
    standards = {part.id: part.points for part in parts if card.score(part.id).applies}
    kept = sum(standards.values(), Fraction(0))
    removed = sum(part.points for part in parts) - kept
    scores = map(card.score, standards)
    earned = exact_sum(score.points - score.bonus + score.penalty for score in scores)
    if earned is None or not kept or earned * removed / kept != added.exact:
        return ""
    base = Symbol("earned", ANY)
    scaled = Apply(Op.DIVIDE, (Apply(Op.MULTIPLY, (base, Constant(removed))), Constant(kept)))
    return f" ({equation_text(scaled, {base: earned}, card.filled.rounding, sentences.language)})"


def _total(card: Scorecard, language: Language) -> StatementRow:
    rounding = card.filled.rounding
    remarks = []
    reason = card.status_reason
    if reason is not None:
        status = upper_first(say(f"standings.status_{card.status}", language))
        remarks.append(f"{status}: {reason.in_(language)}.")
    weights = {str(period.id): period.weight for period in card.filled.periods if period.weight}
    periods = []
    for name, term in terms_of(card.filled).items():
        points = card.periods.get(name)
        if points is None:
            continue
        total_text = format_points(printed_points(points, rounding), language)
        text = f"{term.title.in_(language)}: {total_text}"
        if name in weights and len(set(weights.values())) > 1:
            weight = format_number(weights[name], language, exactly=True)
            text = say("clauses.period_weight", language, text, weight)
        periods.append(text)
    if periods:
        remarks.append(say("clauses.period_totals", language, "; ".join(periods)))
    if card.is_classified and any(earned.points.exact is None for earned in card.contents.values()):
        remarks += weights_text(card, card.filled, language)
        remarks.append(say("sentences.ranges", language))
    total = printed_points(card.total, rounding) if card.is_classified else None
    return StatementRow(
        RowKind.TOTAL, "", say("standings.total", language), total, sentences=tuple(remarks)
    )
