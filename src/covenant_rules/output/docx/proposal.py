"""The proposal (tờ trình) for awards, with the achievements of each unit that is proposed."""

from __future__ import annotations

from covenant_rules.output.docx.year import Year
from covenant_rules.output.wording.overview import Overview
from covenant_rules.output.wording.standings import total_text
from covenant_rules.sheet.policy import AwardRule


def write_proposal(year: Year) -> bytes:
    """Return the proposal; an award that is not decided has a blank for the name."""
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
    return year.write("to-trinh", awards=awards)


def _achievements(year: Year, unit: str) -> list[str]:
    """Return the targets that a unit met; in a province, first those of its own bloc."""
    links = year.standings.bloc.links
    blocs = [links.standings[name] for name in links.member_blocs if name in links.standings]
    return [
        line
        for standings in (*blocs, year.standings)
        if unit in standings and standings[unit].title == year.standings[unit].title
        for line in Overview(standings, year.language).achievements(standings[unit].card)
    ]


def _nominee(year: Year, rule: AwardRule, who: str, *, is_first: bool) -> dict[str, object]:
    assert year.conclusions is not None
    language = year.language
    achievements = []
    if rule.to_people:
        person = next(
            person for person in year.conclusions.policy.year.people if person.person == who
        )
        result = year.names[person.unit]
    else:
        card = year.standings[who].card
        result = year.say("reached", total_text(card, card.filled.rounding, language))
        rank = year.standings[who].rank
        if rank is not None:
            result += year.say(
                "ranked", rank, sum(other.rank is not None for other in year.standings)
            )
        if card.is_classified and is_first:
            achievements = _achievements(year, who)
    facts = year.conclusions.verdict(rule.id, who).facts
    return {
        "name": year.names[who],
        "result": result,
        "grounds": "; ".join(fact.says.in_(language) for fact in facts),
        "achievements": achievements,
    }
