"""The proposal (tờ trình) for awards, with the achievements of each unit that is proposed.

The *issuer* is the year that signs: the bloc itself, or the council. A *province* ranks the units of several blocs
again, by results that it takes from them. A *nominee* is a unit or person that is proposed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from attrs import evolve

from covenant_rules._common.language import say
from covenant_rules._engine.compiled.printed_numbers import format_points, printed_points
from covenant_rules._engine.compiled.table_standards import contents_in_force
from covenant_rules._engine.compiled.titles import bare_title
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.model.policy import AwardRule
from covenant_rules._engine.scoring.assessment import standards_of
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.account.applying_standards import printed_standard
from covenant_rules._explain.account.phrases import lower_first
from covenant_rules._explain.account.sums import applies_to_unit, total_adjustment
from covenant_rules._explain.results.standings import total_text
from covenant_rules._office.docx.shares import share_lines
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.overview import Overview

MAX_LEADERS = 3  # where more units share the first rank, it singles out nobody


def write_proposal(issuer: Year, blocs: Sequence[Year] = ()) -> bytes:
    """Return the proposal of *issuer* for its own units, or for those of several *blocs*.

    An award that is not decided has a blank for the name. A year without a policy has the results of its first
    unit, under a blank for the award. A movement that is still running is left out.
    """
    for year in blocs:
        if year.is_running:
            issuer.notices.note_running(year.title)
    years = [year for year in blocs if not year.is_running] or [issuer]
    # Whether the proposal covers any covenant other than the issuer's own.
    is_joint = any(year.standings.bloc is not issuer.standings.bloc for year in years)
    titles = dict.fromkeys(year.covenant_name for year in years)
    return issuer.write(
        "to-trinh",
        awards=_awards(issuer, years, is_joint=is_joint),
        themed=issuer.is_movement and not is_joint,
        shares=list(share_lines(years)),
        title="”, “".join(titles),  # the template has the outer quotes
        **issuer.provenance(years),
    )


def _awards(issuer: Year, years: Sequence[Year], *, is_joint: bool) -> list[dict[str, object]]:
    """Return each award with its nominees, and whether it is still undecided for somebody, for the template.

    Awards of several blocs with the same title are listed as one. A proposal that *is_joint* covers several
    covenants, so the award of a movement also names the movement, and stays apart from the year's own.
    """
    nominees: dict[str, list[dict[str, object]]] = {}
    undecided = set()
    for year in years:
        described: set[str] = set()  # a unit's achievements stand under its first award only
        for rule, winners, is_open in _proposed(year):
            title = year.say("blank_award") if rule is None else year.decision_title(rule)
            if year.is_movement and is_joint:
                title = f"{title} – {year.title}"
            if year.began_earlier:  # a movement of several years says which stage counts
                title = year.say("by_figures_of", title, year.stage)
            nominees.setdefault(title, [])  # an undecided award is listed without nominees
            for who in winners:
                nominees[title].append(
                    _nominee(year, rule, who, issuer, is_first=who not in described)
                )
                described.add(who)
            if is_open:
                undecided.add(title)
    return [
        {"title": title, "nominees": listed, "open": title in undecided}
        for title, listed in nominees.items()
    ]


def _proposed(year: Year) -> Iterator[tuple[AwardRule | None, list[str], bool]]:
    """Yield each award to propose, with its winners and whether it is still undecided for somebody.

    Elections are no awards, and are left out. A year without a policy has no named awards. Its first-ranked units
    are then proposed under None, which prints a blank, unless they are vetoed or too many to stand out.
    """
    policy = year.deciding_policy
    if policy is None:
        leaders = [
            result.unit for result in year.standings if result.rank == 1 and not result.card.vetoes
        ]
        if 0 < len(leaders) <= MAX_LEADERS:
            yield None, leaders, False
        return
    for rule in policy.awards:
        winners, undecided = year.receivers(rule)
        if not rule.elected and (winners or undecided):
            yield rule, winners, bool(undecided)


def _result(year: Year, unit: str) -> str:
    """Return the total and the rank of a unit: "91.5 points, rank 2 of 3"."""
    result = year.standings[unit]
    if year.is_review and result.total is None:  # the award is sure, though the total is a range
        return year.say("by_six_months")
    text = year.say("reached", total_text(result.card, result.card.filled.rounding, year.language))
    if result.rank is not None:
        ranked = sum(  # a rank is among the ranked units of the unit's own bloc
            other.rank is not None and other.card.bloc == result.card.bloc
            for other in year.standings
        )
        text += year.say("ranked_first" if result.rank == 1 else "ranked", result.rank, ranked)
    return text


def _scored_in(year: Year, unit: str) -> list[Standings]:
    """Return all standings in which a unit was scored: in a province, those of its own bloc and then the province's.

    Two blocs may give the same id to different units, so the name must agree too.
    """
    if year.is_movement:  # it may draw its units from blocs, but their results are not its own
        return [year.standings]
    links = year.standings.bloc.links
    blocs = [links.standings[name] for name in links.member_blocs if name in links.standings]
    return [
        standings
        for standings in (*blocs, year.standings)
        if unit in standings and standings[unit].title == year.standings[unit].title
    ]


def _content_points(year: Year, unit: str) -> Iterator[str]:
    """Yield "TITLE: 28/30 points" for each of several contents, and what caps or rounding add to their sum."""
    card = year.standings[unit].card
    contents = scored_among(contents_in_force(card.filled))
    if len(contents) == 1:  # its points would only repeat the total
        return
    standards = standards_of(evidence_of(year.standings.bloc, card.stage).of(unit))
    for content in contents:
        awaits_year_end = year.is_review and card.contents[content.id].points.exact is None
        if applies_to_unit(card, content.id) and not awaits_year_end:
            earned = printed_points(card.contents[content.id].points, card.filled.rounding)
            points = format_points(earned, year.language)
            standard = printed_standard(standards[content.id].points, card.filled.rounding)
            if standard:  # a content of only bonuses or penalties has none
                points += f"/{format_points(standard, year.language)}"
            yield year.say("content_points", bare_title(content.title.in_(year.language)), points)
    change = total_adjustment(card)
    if change:
        amount = format_points(change, year.language, signed=True)
        yield year.say("content_points", say("papers.adjusted", year.language), amount)


def _grounds(year: Year, rule: AwardRule, who: str) -> Iterator[str]:
    """Yield the facts that earn *who* an award, such as a class or a ballot, as clauses of a sentence.

    The nominee's line has just given its rank, and the paper is itself the proposal, so neither is repeated.
    """
    assert year.conclusions is not None
    # A province has stated the rank in the unit's own bloc, so its own rank is news.
    is_province = bool(year.standings.bloc.links.member_blocs)
    for fact, text in year.grounds.of(year.conclusions.verdict(rule.id, who)).items():
        is_own_rank = fact.what == "rank" and fact.who == who and not is_province
        is_stated_rank = is_own_rank and fact.value.exact == year.standings[who].rank
        if fact.what != "proposed" and not is_stated_rank:
            yield lower_first(text.in_(year.language))


def _nominee(
    year: Year, rule: AwardRule | None, who: str, issuer: Year, *, is_first: bool
) -> dict[str, object]:
    """Return the template's fields for one unit or person that is proposed for an award.

    A person is introduced by the workplace, and a unit by its total and rank. A unit may get several awards,
    so its points by content and its achievements stand only under the one where it *is_first* named.
    """
    achievements: list[str] = []
    contents = []
    if rule is not None and rule.to_people:
        assert year.conclusions is not None
        people = year.conclusions.policy.year.people
        workplace = next(person.unit for person in people if person.person == who)
        result = year.say("works_at", year.names[workplace])
    else:
        home = _home_bloc(year, who)
        own = home.standings[who]
        result = _result(home, who)
        # The bloc is named unless it issues the paper itself, or is just the whole of a movement.
        if home is not issuer and (home.bloc or not home.is_movement):
            result += year.say("in_bloc", home.bloc_name)
        if own.position.tied:
            result += year.say("shared")
        if own.card.is_classified and is_first:
            contents = list(_content_points(home, who))
            for standings in _scored_in(year, who):
                achievements += Overview(standings, year.language).achievements(standings[who].card)
    return {
        "name": year.names[who],
        "result": result,
        "grounds": "" if rule is None else "; ".join(_grounds(year, rule, who)),
        "contents": contents,
        "achievements": achievements,
    }


def _home_bloc(year: Year, unit: str) -> Year:
    """Return the bloc whose total is named for a unit: its own, since a province's compares different covenants."""
    standings = _scored_in(year, unit)[0]
    if standings is year.standings:
        return year
    return evolve(year, standings=standings, bloc=standings[unit].card.bloc or "")
