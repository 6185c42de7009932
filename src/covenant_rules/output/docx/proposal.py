"""The proposal (tờ trình) for awards, with the achievements of each unit that is proposed."""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules.output.docx.year import Year
from covenant_rules.output.wording.overview import Overview
from covenant_rules.output.wording.standings import total_text
from covenant_rules.scoring.standing import Standings
from covenant_rules.scoring.statement.numbers import format_points, printed_points
from covenant_rules.scoring.statement.phrases import lower_first
from covenant_rules.scoring.statement.rows import applies
from covenant_rules.scoring.statement.sums import adjustment
from covenant_rules.scoring.statement.titles import bare_title
from covenant_rules.sheet.policy import AwardRule
from covenant_rules.text.language import say

MAX_LEADERS = 3  # where more units share the first rank, it singles out nobody


def write_proposal(year: Year) -> bytes:
    """Return the proposal; an award that is not decided has a blank for the name.

    A year without a policy has the results of the first unit, under a blank for the award.
    """
    policy = year.standings.bloc.awards
    awards = []
    described: set[str] = set()
    for rule in policy.awards if policy else ():
        given, undecided = year.receivers(rule)
        if not rule.elected and (given or undecided):
            nominees = [_nominee(year, rule, who, is_first=who not in described) for who in given]
            described.update(given)
            awards.append(
                {
                    "title": rule.title.in_(year.language),
                    "nominees": nominees,
                    "open": bool(undecided),
                }
            )
    if policy is None:
        leaders = [
            result.unit for result in year.standings if result.rank == 1 and not result.card.vetoes
        ]
        if 0 < len(leaders) <= MAX_LEADERS:
            nominees = [_nominee(year, None, unit, is_first=True) for unit in leaders]
            awards.append({"title": year.say("blank_award"), "nominees": nominees, "open": False})
    return year.write("to-trinh", awards=awards)


def _scored_in(year: Year, unit: str) -> list[Standings]:
    """Return where a unit was scored; in a province, first its own bloc."""
    links = year.standings.bloc.links
    blocs = [links.standings[name] for name in links.member_blocs if name in links.standings]
    return [
        standings
        for standings in (*blocs, year.standings)
        if unit in standings and standings[unit].title == year.standings[unit].title
    ]


def _content_points(year: Year, unit: str) -> Iterator[str]:
    """Yield the points of each content, which are all that a table without targets says of a unit."""
    card = year.standings[unit].card
    if len(card.contents) == 1:
        return
    for content in card.filled.contents:
        if applies(card, content.id):
            earned = printed_points(card.contents[content.id].points, card.filled.rounding)
            points = format_points(earned, year.language)
            if content.points:
                points += f"/{format_points(content.points, year.language)}"
            yield year.say("content_points", bare_title(content.title.in_(year.language)), points)
    change = adjustment(card)
    if change:
        amount = format_points(change, year.language, signed=True)
        yield year.say("content_points", say("papers.adjusted", year.language), amount)


def _grounds(year: Year, rule: AwardRule, who: str) -> Iterator[str]:
    """Yield the facts behind an award, without those that the proposal has just stated."""
    assert year.conclusions is not None
    for fact, text in year.grounds.of(year.conclusions.verdict(rule.id, who)).items():
        is_rank = fact.what == "rank" and fact.who == who
        if fact.what == "proposed" or (is_rank and fact.value.exact == year.standings[who].rank):
            continue
        yes = say("links.member", year.language, "")
        yield lower_first(text.in_(year.language)).removeprefix(yes)


def _nominee(year: Year, rule: AwardRule | None, who: str, *, is_first: bool) -> dict[str, object]:
    language = year.language
    achievements: list[str] = []
    contents = []
    if rule is not None and rule.to_people:
        assert year.conclusions is not None
        person = next(
            person for person in year.conclusions.policy.year.people if person.person == who
        )
        result = year.say("works_at", year.names[person.unit])
    else:
        card = year.standings[who].card
        result = year.say("reached", total_text(card, card.filled.rounding, language))
        rank = year.standings[who].rank
        if rank is not None:
            result += year.say(
                "ranked_first" if rank == 1 else "ranked",
                rank,
                sum(other.rank is not None for other in year.standings),
            )
        if card.is_classified and is_first:
            contents = list(_content_points(year, who))
            for standings in _scored_in(year, who):
                achievements += Overview(standings, language).achievements(standings[who].card)
    return {
        "name": year.names[who],
        "result": result,
        "grounds": "" if rule is None else "; ".join(_grounds(year, rule, who)),
        "contents": contents,
        "achievements": achievements,
    }
