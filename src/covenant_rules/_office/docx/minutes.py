"""The minutes (biên bản) of the meeting that scores a bloc; what only the meeting knows is left blank."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from covenant_rules._common.language import Language, say, word
from covenant_rules._engine.compiled.printed_numbers import format_share
from covenant_rules._engine.model.policy import Ballot, Count, had_quorum
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.results.standings import agreed_points_notes
from covenant_rules._load.office import BLANK_OFFICE, Body, Office
from covenant_rules._office.docx.ranking import ranking_values
from covenant_rules._office.docx.tables import Row, table
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.joint_results import joint_results
from covenant_rules._office.narrative.overview import Overview

MAX_UNDER_TEXT = 7  # more signatures take the proposals to a third page, and leave the second empty


def minutes(standings: Standings, language: Language, office: Office = BLANK_OFFICE) -> bytes:
    """Return the minutes, as the format `docx` writes them."""
    return write_minutes(Year(standings, language, office))


def write_minutes(year: Year) -> bytes:
    """Return the minutes as a Word file: who attended, the ranking, the ballots, the classes and the awards."""
    rows = []
    for number, registration in enumerate(year.registrations, 1):
        member = year.member(registration.unit)
        person = ", ".join(text.in_(year.language) for text in (member.name, member.title) if text)
        rows.append(Row([str(number), year.names[registration.unit], person]))
    return year.write(
        "bien-ban",
        attendance=table(
            [year.say(key) for key in ("no", "unit", "person")], rows, [12, 0, 70], "cll"
        ),
        # A council's members are not the units, so those attend only if the office names their people.
        council=year.body is Body.COUNCIL and not year.office.members,
        ballots=[*_ballots(year), *year.decisions("election")],
        progress=_progress(year),
        classes=year.decisions("class"),
        awards=year.decisions("award"),
        **year.signatures(MAX_UNDER_TEXT),
        **ranking_values(year, agreed_points_notes(year.standings, year.language)),
    )


def _progress(year: Year) -> list[str]:
    """Return the sentences on the bloc's progress, which the minutes of a half-year print if it ranks nobody.

    Each gives the sum for a target that several units share. The report has all other results.
    """
    if not year.is_review:
        return []
    overview = Overview(year.standings, year.language, year.previous)
    # Within one bloc, a unit's id is enough to tell it from the others.
    keys = {result.unit: result.unit for result in year.standings}
    return [
        f"{result.headings}: {result.sentence}" if result.headings else result.sentence
        for result in joint_results([(overview, keys)])
        if result.has_target and result.total is not None and len(result.units) > 1
    ]


def _ballots(year: Year) -> Iterator[str]:
    """Yield a line for each ballot that was held: "TITLE: 9 present; …; An Bình: 8 of 9 votes (88.9 %)"."""
    policy = year.deciding_policy
    if policy is None:
        return
    # Go by the policy's order, since that of the stored counts may be lost: PostgreSQL sorts their keys by length.
    for ballot in policy.ballots:
        count = policy.year.ballots.get(ballot.id)
        if count is None:  # this ballot was not held
            continue
        results = _candidate_results(year, ballot, count)
        if year.bloc and not results:
            continue  # a ballot of another bloc
        details = _ballot_details(year, ballot, count)
        # The count's note is printed only beside real votes. Without them, it just cites where the result was read.
        if count.votes and count.source.strip():
            results.append(year.say("count_note", count.source.strip().rstrip(".")))
        present = "……" if count.present is None else count.present
        heading = year.say("ballot", policy.title(ballot.id, "ballot"), present)
        if count.votes and not had_quorum(ballot, count):
            heading = say("awards.no_quorum", year.language, heading)
        yield "; ".join([heading, *details, *results])


def _candidate_results(year: Year, ballot: Ballot, count: Count) -> list[str]:
    """Return how each candidate of this year did, such as "An Bình: 8 of 9 votes (88.9 %)"."""
    base = ballot.whole(count)  # the number that votes are counted out of
    # A candidate may be stated as passed, without a number of votes.
    results = [year.say("passed", year.names[who]) for who in count.stated if who in year.names]
    for who, votes in _most_votes_first(count, year):
        share = format_share(Fraction(votes), Fraction(base), year.language) if base else "—"
        results.append(year.say("voted", year.names[who], votes, base, share))
    return results


def _ballot_details(year: Year, ballot: Ballot, count: Count) -> list[str]:
    """Return how a ballot went: the votes given in writing, the spoilt papers, and what the shares are out of."""
    papers = {"written": count.written, "spoilt": count.spoilt}
    details = [year.say(key, number) for key, number in papers.items() if number]
    if count.votes:  # "shares are out of those present (9)"
        base_name = word(f"terms.whole_{ballot.denominator}")
        details.append(year.say("ballot_base", base_name, ballot.whole(count)))
    return details


def _most_votes_first(count: Count, year: Year) -> list[tuple[str, int]]:
    """Return the votes of this bloc's candidates; equal ones stand as their units are ranked."""
    votes = count.votes or {}
    candidates = [(who, votes[who]) for who in year.names if who in votes]
    return sorted(candidates, key=lambda candidate: -candidate[1])
