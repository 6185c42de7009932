"""The province's summary (tổng hợp): the results, leaders and awards of several blocs, whose totals are not compared.

The council is a `Year` too. A movement gets a section of its own.
The text is kept to about `MAX_WORDS`, and the results that do not fit go to the tables of an annex.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from fractions import Fraction

from attrs import define, field
from markupsafe import Markup

from covenant_rules._common.language import key_for_count, say
from covenant_rules._engine.compiled.posts import sum_of_contents
from covenant_rules._engine.compiled.printed_numbers import format_points, format_share
from covenant_rules._engine.model.terms import Combine
from covenant_rules._explain.results.standings import total_text
from covenant_rules._office.docx.ranking import ranking_values
from covenant_rules._office.docx.shares import share_lines
from covenant_rules._office.docx.summary_results import results_of, seats_of
from covenant_rules._office.docx.tables import Row, table
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.half_year import is_half_year_of_bloc

TEMPLATE = "tong-hop"
NUMERALS = ("I", "II", "III", "IV", "V", "VI", "VII")
MAX_WORDS = 2000  # outside tables
TEMPLATE_WORDS = 300  # allowed for what the template itself says
SECTION_WORDS = 40  # and for what it says of each bloc or movement
MIN_RESULT_WORDS = 600  # however much the sections of many blocs take
MOVEMENTS_SHARE = Fraction(1, 3)  # of the words for results


def write_summary(
    council: Year,
    blocs: Sequence[Year],
    provinces: Sequence[Year],
    movements: Sequence[Year],
    caveats: Sequence[str],
) -> bytes:
    """Return the summary of *blocs* and *movements* that *council* issues, as a Word file.

    *provinces* have awards of their own, and *caveats* say which results are missing or out of date.
    """
    # Gather the results of the year and of each movement. They are worded last, when their room is known.
    sections = _movement_sections(council, movements)
    seats = seats_of(blocs)
    results = results_of(council, seats)
    of_movements = {movement: results_of(council, seats_of([movement])) for movement in sections}
    for movement, section in sections.items():
        section["sum_notes"] = list(of_movements[movement].notes)

    # Fill in all other fields of the template.
    unit_count = len({seat.key for seat in seats})  # a unit may sit in several blocs
    values = {
        **_bloc_fields(council, blocs, provinces, unit_count, has_movements=bool(sections)),
        "movements": list(sections.values()),
        "interim": all(bloc.is_interim for bloc in blocs or movements),
        "sum_notes": [*results.notes, *caveats],
        **council.provenance([*blocs, *movements]),
        **_award_counts(council, blocs),
    }

    # The results get the words that all else leaves. The movements divide their share equally,
    # and the year's own results get what they have not used.
    room = _words_for_results(council, values, section_count=len(blocs) + len(sections))
    for_movements = room * MOVEMENTS_SHARE if blocs else room
    for movement, section in sections.items():
        section.update(of_movements[movement].values(for_movements / len(sections), movement.title))
        room -= _word_count(section["sums"])
    values.update(results.values(room))
    _move_tables_to_annex(values, list(sections.values()))
    return council.write(TEMPLATE, **values)


def _bloc_fields(
    council: Year,
    blocs: Sequence[Year],
    provinces: Sequence[Year],
    unit_count: int,
    *,
    has_movements: bool,
) -> dict[str, object]:
    """Return the template's fields on the blocs, their leaders and the awards, and the numbers of the printed sections.

    A half-year that ranks nobody has no leaders, and lists its blocs only for their awards.
    """
    bloc_sections = [_bloc_section(bloc) for bloc in blocs]
    awards = [line for province in provinces for line in _own_awards(province)]
    is_ranked = not all(bloc.is_review for bloc in blocs)
    has_awards = bool(awards) or any(section["awards"] for section in bloc_sections)
    return {
        "ranked": is_ranked,
        "half_year": bool(blocs) and all(is_half_year_of_bloc(bloc.standings) for bloc in blocs),
        "parts": _section_numbers(
            results=bool(blocs),
            leaders=is_ranked,
            awards=is_ranked or has_awards,
            blocs=is_ranked or has_awards,
            movements=has_movements,
            assessment=True,
            tasks=True,
        ),
        "leaders": _leaders_table(council, blocs, unit_count),
        "blocs": bloc_sections,
        "awards": awards,
    }


def _movement_sections(council: Year, movements: Sequence[Year]) -> dict[Year, dict[str, object]]:
    """Return the section of each movement; none, with a warning, if the office's template has no place for them."""
    if movements and not council.prints(TEMPLATE, "movements"):
        _, file = council.templates[TEMPLATE]
        titles = (movement.standings.covenant.title for movement in movements)
        council.notices.note_lost_movements(file, titles)
        return {}
    return {movement: _movement_section(movement) for movement in movements}


def _words_for_results(council: Year, values: dict[str, object], section_count: int) -> float:
    """Return how many words the results may take in the text, beside the template's other *values*."""
    if not council.prints(TEMPLATE, "more_results"):
        return math.inf  # a template without that annex gets all results in its text
    taken = TEMPLATE_WORDS + SECTION_WORDS * section_count + _word_count(values)
    return max(MAX_WORDS - taken, MIN_RESULT_WORDS)


def _move_tables_to_annex(values: dict[str, object], sections: Sequence[dict[str, object]]) -> None:
    """Move the tables of the movements' *sections* behind the year's own in *values*.

    The annex has one heading for each kind of table. A kind of which there is no table has "" instead.
    """
    for kind in ("more_results", "single_results"):
        tables = [values[kind], *(section.pop(kind) for section in sections)]
        values[kind] = Markup("<w:p/>").join(xml for xml in tables if isinstance(xml, Markup))


def _section_numbers(**is_printed: bool) -> dict[str, str]:
    """Return the number of each section of the summary, or "" for one that is left out."""
    numerals = iter(NUMERALS)
    return {section: next(numerals) if printed else "" for section, printed in is_printed.items()}


def _word_count(value: object) -> int:
    """Return the number of words in the values of a template, without those in tables, which are `Markup`."""
    if isinstance(value, dict):
        return sum(map(_word_count, value.values()))
    if isinstance(value, list):
        return sum(map(_word_count, value)) + len(value)  # a line begins with a dash
    if isinstance(value, str) and not isinstance(value, Markup):
        return len(value.split())
    return 0


def _proposed_by(movement: Year) -> tuple[set[str], set[str]]:
    """Return the collectives and the people that a movement proposes for an award."""
    collectives = set[str]()
    people = set[str]()
    policy = movement.standings.bloc.awards
    if policy is None:
        return collectives, people
    for rule in policy.awards:
        if rule.elected:
            continue
        receivers, _ = movement.receivers(rule)
        if rule.to_people:
            people.update(receivers)
        else:
            collectives.update(receivers)
    return collectives, people


def _movement_section(movement: Year) -> dict[str, object]:
    """Return the template's fields for a movement, without its results."""
    collectives, people = _proposed_by(movement)
    counts = []  # such as "2 collectives" and "1 person"
    for key, nominees in (("minutes.collective_count", collectives), ("minutes.people", people)):
        if nominees:
            count = len(nominees)
            counts.append(say(key_for_count(key, Fraction(count)), movement.language, count))
    # Before its end, a movement only expects to propose them.
    proposes = "movement_expects" if movement.is_interim else "movement_proposes"
    name = movement.standings.covenant.title.in_(movement.language)
    notice = movement.interim_notice
    if movement.began_earlier or movement.is_running:  # it spans more than the summary's year
        notice = f"{movement.say('latest_figures', movement.stage)} {notice}".strip()
    return {
        "name": f"{name} ({movement.label})" if movement.label else name,
        "dates": movement.dates,
        "unit_count": len(movement.standings),
        "mid_year": notice,
        "proposed": movement.say(proposes, ", ".join(counts)).strip(),
        "awards": _own_awards(movement),
    }


def _leaders_table(council: Year, blocs: Sequence[Year], unit_count: int) -> Markup:
    """Return a row for each bloc, with its number of units, who ranks first, and that total, such as "99.5/100"."""
    rows = []
    for number, bloc in enumerate(blocs, 1):
        covenant = bloc.standings.covenant
        first = [result for result in bloc.standings if result.rank == 1]
        nobody = bloc.say("not_ranked" if bloc.is_review else "undecided")
        names = "; ".join(bloc.names[result.unit] for result in first) or nobody
        total = total_text(first[0].card, covenant.rounding, bloc.language) if first else "—"
        # The scale is known if the covenant states it, or if its contents add up to it.
        if first and (covenant.scale or covenant.combine is Combine.SUM):
            scale = covenant.scale or sum_of_contents(covenant)
            total += f"/{format_points(scale, bloc.language)}"
        rows.append(Row([str(number), bloc.bloc_name, str(len(bloc.standings)), names, total]))
    rows.append(Row(["", council.say("sum"), str(unit_count), "", ""], bold=True))
    heads = [council.say(key) for key in ("no", "blocs", "unit_count", "leader", "leader_total")]
    return table(heads, rows, widths=[10, 0, 16, 50, 28], alignments="clclr")


def _bloc_section(bloc: Year) -> dict[str, object]:
    """Return the template's fields for a bloc: its ranking and its awards."""
    awards = list(bloc.awards_in_brief())
    if not bloc.bloc:  # if a covenant has several blocs, its share of non-leaders is of them all
        awards += bloc.missed_shares()
    return {
        "name": bloc.bloc_name,
        "stage": bloc.stage,
        "awards": awards,
        "ranked": not bloc.is_review,
        **ranking_values(bloc),
    }


def _own_awards(province: Year) -> list[str]:
    return [*province.awards_in_brief(), *share_lines([province])]


@define
class _AwardTally:
    """What several blocs propose together. Awards of different blocs with the same title are counted as one."""

    units: Counter[str] = field(factory=Counter)  # by the award's title
    people: Counter[str] = field(factory=Counter)
    non_leaders: int = 0  # of those people, how many hold no leading post
    is_any_undecided: bool = False
    # Whether people get an award for which no share of non-leaders is required.
    lacks_goal: bool = False


def _tally_awards(council: Year, blocs: Sequence[Year]) -> _AwardTally:
    """Count the units and people that *blocs* propose for each award."""
    tally = _AwardTally()
    for bloc in blocs:
        policy = bloc.deciding_policy
        if policy is None:
            continue
        without_post = {person.person for person in policy.year.people if not person.leader}
        for rule in policy.awards:
            # An election is no award, and a half-year leaves some awards to the year's end.
            if rule.elected or not bloc.has_line(rule):
                continue
            winners, undecided = bloc.receivers(rule)
            counts = tally.people if rule.to_people else tally.units
            counts[rule.title.in_(council.language)] += len(winners)
            tally.non_leaders += len(without_post.intersection(winners))
            if undecided:
                tally.is_any_undecided = True
            has_goal = any(rule.id in goal.of for goal in policy.shares)
            if rule.to_people and winners and not has_goal:
                tally.lacks_goal = True
    return tally


def _award_counts(council: Year, blocs: Sequence[Year]) -> dict[str, object]:
    """Return the table of how many units and people all blocs propose for each award, and the remarks under it."""
    tally = _tally_awards(council, blocs)
    units, people = tally.units, tally.people
    rows = [Row([title, str(units[title]), str(people[title])]) for title in {**units, **people}]
    rows.append(Row([council.say("sum"), str(units.total()), str(people.total())], bold=True))
    remarks = _award_remarks(council, blocs, tally)
    heads = [council.say(key) for key in ("award", "collectives", "individuals")]
    return {
        "award_counts": table(heads, rows, widths=[0, 25, 25], alignments="lrr"),
        "has_awards": bool(units or people),
        "remarks": remarks,
    }


def _award_remarks(council: Year, blocs: Sequence[Year], tally: _AwardTally) -> list[str]:
    """Return the remarks that some awards are undecided, and on how many of the people hold no leading post."""
    remarks = [council.say("some_open")] if tally.is_any_undecided else []
    remarks += [f"{line}." for line in share_lines(blocs)]
    # Those lines count only the awards that have a goal. If others went to people too, add the share over all.
    if tally.lacks_goal:
        people_count = tally.people.total()
        share = format_share(Fraction(tally.non_leaders), Fraction(people_count), council.language)
        remarks.append(council.say("non_leaders", tally.non_leaders, people_count, share))
    return remarks
