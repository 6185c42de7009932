"""Whether a half-year ranks its units or only reviews their progress, and which decisions it prints.

A half-year of a bloc is a review of progress if some criterion is open for more than half of the units that have
reported, as the Party's grade is in June. Totals are not looked at, or one figure would change the shape of the papers.

Only this module decides that; the server asks it through `is_progress_review`. Forms and accounts never ask it, since
the answer changes as units report. They depend on the stage alone, through `is_six_months`.
"""

from __future__ import annotations

from collections.abc import Container, Sequence

from covenant_rules._common.arguments import require_type
from covenant_rules._common.language import Text
from covenant_rules._common.stages import is_six_months
from covenant_rules._engine.awards.conclude import Conclusions
from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.compiled.titles import numbered_title
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.model.policy import AwardRule, ClassRule
from covenant_rules._engine.scoring.evidence import evidence_of, has_reported
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._engine.scoring.standing import Result, Standings
from covenant_rules._explain.results.awards import receivers


def is_half_year_of_bloc(standings: Standings) -> bool:
    """Say whether six months of a year are scored; a themed movement has its own calendar."""
    return is_six_months(standings.stage, themed=standings.covenant.themed)


def is_progress_review(standings: Standings) -> bool:
    """Say whether the standings of one bloc are a review of progress, whose papers rank nobody.

    That is a half-year in which some criterion is open for more than half of the units that have reported.

    >>> import covenant_rules as cr
    >>> criteria = [cr.Criterion(name, name, 50, rule="core.percentage") for name in ("plan", "grade")]
    >>> june = [{"unit": "a", "stage": "half_year", "plan": 48}]
    >>> bloc = cr.load(cr.covenant_of("Covenant of 2026", criteria), reports=june)
    >>> cr.is_progress_review(cr.score(bloc, stage="half_year"))
    True
    """
    require_type(standings, Standings, "standings")
    return bool(year_end_criteria(standings))


def year_end_criteria(standings: Standings) -> list[Criterion]:
    """Return the criteria that are open for most of the units that reported a half-year; none at other stages."""
    if not is_half_year_of_bloc(standings):
        return []
    reported = [card for card in reporting_cards(standings) if not _only_informs(card, standings)]
    # A unit whose total is final is not counted as waiting, even if a cap hides an open criterion in that total.
    waiting = [card for card in reported if card.status is not Status.FINAL]
    return [
        criterion
        for criterion in standings.covenant.criteria
        if 2 * sum(is_open(card, criterion) for card in waiting) > len(reported)
    ]


def _only_informs(card: Scorecard, standings: Standings) -> bool:
    """Say whether all that a unit sent is figures for information, which must not decide whether June ranks."""
    evidence = evidence_of(standings.bloc, standings.stage).of(card.unit)
    if evidence.report.stated or standings.bloc.links.member_blocs:
        return False
    lines = list(evidence.shared_covenant.lines)
    unscored = {name for line in lines if is_for_information(line) for name in line.measures}
    unscored -= {name for line in lines if not is_for_information(line) for name in line.measures}
    sent = (*evidence.report.values, *evidence.merged_figures)
    return all(name.partition("@")[0] in unscored for name in sent)


def is_open(card: Scorecard, criterion: Criterion) -> bool:
    """Say whether the points of a unit in a criterion still wait for figures."""
    earned = card.criteria.get(criterion.id)
    return earned is not None and earned.applies and earned.points.exact is None


def reporting_cards(standings: Standings) -> list[Scorecard]:
    """Return the units that have reported."""
    cards = [result.card for result in standings]
    if standings.bloc.links.member_blocs:  # the units of a province report to their blocs
        return cards
    evidence = evidence_of(standings.bloc, standings.stage)
    return [card for card in cards if has_reported(evidence.of(card.unit))]


def in_order_of_registration(standings: Standings) -> list[Result]:
    """Return the results as a review of progress lists them, since the order of points would be a ranking."""
    units = (registration.unit for registration in standings.bloc.registrations)
    return [standings[unit] for unit in units if unit in standings]


def unreported(standings: Standings) -> list[Text]:
    """Return the names of the units whose report is awaited."""
    reported = {card.unit for card in reporting_cards(standings)}
    silent = (result.card for result in standings if result.unit not in reported)
    return [card.title for card in silent if card.missing]


def quoted_titles(criteria: Sequence[Criterion]) -> Text:
    """Return the numbers and titles of *criteria* as a list inside a sentence."""
    titles = (numbered_title(criterion.id, criterion.title) for criterion in criteria)
    return Text.joined("; ", (Text(f"“{title.vi}”", f"“{title.en}”") for title in titles))


def units_and_people(standings: Standings) -> set[str]:
    """Return the ids of all in a bloc who may get an award."""
    policy = standings.bloc.awards
    people = policy.year.people if policy else ()
    return {result.unit for result in standings} | {
        person.person for person in people if person.unit in standings
    }


def printed_receivers(
    conclusions: Conclusions, rule: ClassRule | AwardRule, reviewed: Container[str]
) -> tuple[list[str], list[str]]:
    """Return whom a paper lists under a class or an award: those who get it, and those who are undecided.

    *reviewed* are the units and people in a review of progress. They are listed under no class,
    and under an award only if they surely get it. Elections are listed in full.
    """
    winners, undecided = receivers(conclusions, rule)
    if isinstance(rule, ClassRule):
        winners = [who for who in winners if who not in reviewed]
    elif rule.elected:
        return winners, undecided
    return winners, [who for who in undecided if who not in reviewed]


def is_left_to_year_end(
    standings: Standings,
    rule: ClassRule | AwardRule,
    winners: Sequence[str],
    undecided: Sequence[str],
) -> bool:
    """Say whether a half-year's paper leaves out an award or an election that has no winners.

    It leaves out an election that is still undecided, and an award for which nobody is even undecided.
    """
    if winners or isinstance(rule, ClassRule) or not is_half_year_of_bloc(standings):
        return False
    return bool(undecided) if rule.elected else not undecided
