"""The results as one page: it opens offline, runs no script, and no text of a report becomes markup.

Both languages stand in it; a choice that the style sheet reads decides which one is shown. The same
result gives the same bytes.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from fractions import Fraction
from io import BytesIO
from math import ceil, floor
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.account.ledger import Accounts, Ledger
from covenant_rules.account.mid_year import mid_year_notice
from covenant_rules.account.rows import StatementRow, requirements_in, statement_rows
from covenant_rules.analysis.gains import compute_gains
from covenant_rules.analysis.reasons import Peers
from covenant_rules.analysis.review import Review, review_for_stage
from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.awards.reasons import Verdict
from covenant_rules.compiled.printed_numbers import printed_points
from covenant_rules.compiled.titles import line_titles
from covenant_rules.model.policy import AwardRule, ClassRule
from covenant_rules.output.html.markup import environment
from covenant_rules.output.html.progress import bloc_progress
from covenant_rules.output.wording import awards
from covenant_rules.output.wording.advice import (
    Section,
    gains_section,
    goal_section,
    reasons_sections,
)
from covenant_rules.output.wording.grounds import Grounds, names_of
from covenant_rules.output.wording.half_year import (
    is_left_to_year_end,
    is_progress_review,
    printed_receivers,
    units_and_people,
)
from covenant_rules.output.wording.missing import missing_items
from covenant_rules.output.wording.review import ReviewWording
from covenant_rules.output.wording.standings import node_names, standings_notes
from covenant_rules.output.wording.tables import (
    MAX_ACCOUNTS,
    ranking_table,
    sort_best_first,
    standings_by_bloc,
)
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.language import Language, Text, word

if TYPE_CHECKING:
    from covenant_rules.analysis.goals import GoalSearchResult
    from covenant_rules.compiled.bloc import Bloc
    from covenant_rules.compiled.covenant import Content, Covenant
    from covenant_rules.scoring.standing import Result, Standings

ORDER = (State.GIVEN, State.OPEN, State.REFUSED)


# Lines of all units and periods whose evidence is tried for gains, about a thousandth of a second each.
MOST_TRIED = 3_000
MOST_NAMED = 3  # units beside the most and the least points of a content


@frozen
class Scope:
    """What a page is about: the whole bloc, or one *unit*, or one *node* of its account."""

    unit: str | None = None
    node: str | None = None
    sought: Sequence[GoalSearchResult] = ()  # goals of the unit, with the ways to them


WHOLE = Scope()


def render_page(standings: Standings, language: Language, scope: Scope = WHOLE) -> bytes:
    """Return the results as an HTML page; *language* is shown first, the other is one choice away.

    A large bloc has its standings here, and the account of each unit on a page of its own.
    """
    bloc, policy = standings.bloc, standings.bloc.awards
    found = None if policy is None or not policy.decisions else conclude(standings)
    speaker = (
        ReviewWording(review_for_stage(bloc, standings.stage)) if len(bloc.stages) > 1 else None
    )
    with_accounts = scope.unit is not None or len(standings) <= MAX_ACCOUNTS
    reviews = {review.unit: review for review in speaker.found.units} if speaker else {}
    blocs = standings_by_bloc(standings)
    unranked = {name: part for name, part in blocs.items() if is_progress_review(part)}
    reviewed = {who for part in unranked.values() for who in units_and_people(part)}
    verdicts = _printed_verdicts(found, reviewed) if found else []
    decided = defaultdict[str, list[Verdict]](list)
    for one in sorted(verdicts, key=lambda one: ORDER.index(one.state)):
        decided[one.who].append(one)
    reports, peers = bloc.at(standings.stage), Peers(result.card for result in standings)
    accounts = Accounts(bloc, standings.stage)
    lines_of_unit = sum(1 for _ in standings.covenant.lines) * len(standings.covenant.period_ids)
    with_gains = scope.unit is not None or len(standings) * lines_of_unit <= MOST_TRIED

    def unit(result: Result) -> dict[str, object]:
        card, ledger = result.card, accounts.of(result.card)
        told = advice(bloc if with_gains else None, peers, card)
        return {
            "card": card,
            "position": None if card.unit in reviewed else result.position,
            "remarks": list(remarks(card, standings.covenant)),
            "missing": list(missing_items(card, reports)),
            "advice": [*told, *(goal_section(goal, bloc, card) for goal in scope.sought)],
            "changes": list(speaker.notes(reviews[card.unit]))
            if speaker and card.unit in reviews
            else (),
            "decided": decided[card.unit],
            "rows": _account_rows(ledger, scope.node),
        }

    shown = {} if scope.unit else blocs
    tables = [
        (name, part, ranking_table(part)) for name, part in shown.items() if name not in unranked
    ]
    ranked = evolve(standings, results=tuple(one for one in standings if one.unit not in reviewed))
    legend = dict.fromkeys(note for _, _, table in tables for note in table.legend())
    warnings = (*bloc.warnings, *(found.warnings if found and not scope.unit else ()))
    notice = mid_year_notice(standings.stage, themed=standings.covenant.themed)
    if unranked and len(unranked) == len(blocs):
        notice = word("standings.progress_review")
    template = environment(standings).get_template("page.html.jinja")
    parts = template.generate(
        standings=standings,
        covenant=standings.covenant,
        language=language,
        alone=None if scope.unit is None else standings[scope.unit].card,
        units=(
            unit(one)
            for one in sort_best_first(standings)
            if with_accounts and scope.unit in (None, one.card.unit)
        ),
        accounts_apart=None
        if with_accounts
        else word("standings.accounts_apart").filled(MAX_ACCOUNTS),
        mid_year=notice,
        tables=tables,
        progress=[bloc_progress(name, part) for name, part in shown.items() if name in unranked],
        notes=[
            note
            for note in (*legend, *standings_notes(ranked, with_advice=True))
            if note != word("standings.illustrative")
        ],
        # Advice on drafting is for `check`; readers need only know what may have changed a result.
        warnings=[warning for warning in warnings if warning.affects_results],
        spread=None if unranked else spread(standings),
        stages=speaker,
        lines=lines(speaker.found) if speaker else {},
        found=found,
        verdicts=verdicts,
        award_rows=_award_rows(found, reviewed) if found else [],
        names={} if found is None else names_of(found),
        awards=awards,
        grounds=None if found is None else Grounds(found),
    )
    written = BytesIO()
    written.writelines(map(str.encode, parts))
    return written.getvalue()


def _printed_verdicts(conclusions: Conclusions, reviewed: Container[str]) -> list[Verdict]:
    """Return the verdicts; those whose progress is only *reviewed* are told of nothing but a sure award."""
    return [
        verdict
        for verdict in conclusions.verdicts
        if verdict.who not in reviewed or (verdict.sort == "award" and verdict.state is State.GIVEN)
    ]


def _award_rows(
    conclusions: Conclusions, reviewed: Container[str]
) -> list[tuple[ClassRule | AwardRule, list[str], list[str]]]:
    """Return each decision that has a row, with who gets it and of whom it is not decided."""
    standings = conclusions.standings
    has_classes = any(result.unit not in reviewed for result in standings)
    rows = []
    for rule in conclusions.policy.decisions:
        if isinstance(rule, ClassRule) and reviewed and not has_classes:
            continue
        given, undecided = printed_receivers(conclusions, rule, reviewed)
        if not is_left_to_year_end(standings, rule, given, undecided):
            rows.append((rule, given, undecided))
    return rows


def _account_rows(ledger: Ledger, named: str | None) -> list[tuple[StatementRow, StatementRow]]:
    """Return each row of an account in Vietnamese and English, the total first."""
    requirements = requirements_in(ledger, named)
    vietnamese = statement_rows(ledger, "vi", named, requirements=requirements)
    english = statement_rows(ledger, "en", named, requirements=requirements)
    return sorted(zip(vietnamese, english, strict=True), key=lambda pair: pair[0].kind != "total")


@frozen
class SpreadRow:
    """How far the units lie apart in one content: the points of each, and who has the most and the least."""

    content: Content
    points: tuple[Fraction, ...]
    most: Text
    least: Text


@frozen
class Spread:
    """The contents that can be compared, those that cannot, and the per cents between which all points lie."""

    rows: tuple[SpreadRow, ...]
    skipped: tuple[str, ...]
    scale: tuple[int, int] | None


def spread(standings: Standings) -> Spread | None:
    """Return how far the ranked units lie apart; None where there are fewer than two."""
    cards = [r.card for r in standings if r.card.status in (Status.FINAL, Status.PENDING)]
    if len(cards) < 2:  # noqa: PLR2004  (one unit lies apart from nobody)
        return None
    rows, skipped, shares = [], [], [Fraction(100)]
    for content in standings.covenant.contents:
        scores = [card.contents[content.id] for card in cards]
        printed = (
            printed_points(s.points, standings.covenant.rounding).exact for s in scores if s.applies
        )
        points = tuple(value for value in printed if value is not None)
        if len(points) < len(cards):
            skipped.append(content.id)
            continue
        if content.points > 0:
            shares += (100 * one / content.points for one in points)
        rows.append(SpreadRow(content, points, *_ends(cards, points)))
    low, high = min(shares), max(shares)
    scale = (floor(low - (high == low)), ceil(high)) if len(shares) > 1 else None
    return Spread(tuple(rows), tuple(skipped), scale)


def _ends(cards: Sequence[Scorecard], points: Sequence[Fraction]) -> Iterator[Text]:
    """Yield who has the most points, and who has the least."""
    for end in (max(points), min(points)):
        units = [card.title for card, one in zip(cards, points, strict=True) if one == end]
        if len(units) == len(cards):
            yield word("page.all_alike")
        elif len(units) > MOST_NAMED:
            yield word("page.several").filled(len(units))
        else:
            yield Text.joined("; ", units)


def lines(found: Review) -> Mapping[str, tuple[Fraction, ...]]:
    """Return the totals of the units whose totals are known at every stage."""
    totals = {
        one.unit: [None if p is None else p.exact for p in one.rows[0].points]
        for one in found.units
    }
    known = {unit: tuple(p for p in points if p is not None) for unit, points in totals.items()}
    return {unit: points for unit, points in known.items() if len(points) == len(found.views)}


def advice(bloc: Bloc | None, peers: Peers, card: Scorecard) -> list[Section]:
    """Return where a unit lost points and what would gain some.

    Without *bloc* the page of the unit alone says what gains points.
    """
    told: list[Section] = []
    if None not in (card.unrounded.exact, card.total.exact):
        told += reasons_sections(peers.reasons(card.unit), peers.cards)
    if bloc is None:
        apart = word("page.gains_apart").filled(card.unit)
        return [*told, Section(word("advice.gains"), (apart,))]
    found = compute_gains(bloc, card)
    if found.gains:
        told.append(gains_section(found, card))
    return told


def remarks(card: Scorecard, covenant: Covenant) -> Iterator[Text]:
    """Yield what has to be known of the result of one unit: its status, vetoes, stated points."""
    reason = card.status_reason
    if reason is not None:
        yield reason
    for key, vetoes in (("vetoes", card.vetoes), ("open_vetoes", card.open_vetoes)):
        if vetoes:
            yield word(f"page.{key}").filled(line_titles(card.filled, vetoes))
    if card.stated:
        yield word("page.stated").filled(node_names(covenant, card.stated))
