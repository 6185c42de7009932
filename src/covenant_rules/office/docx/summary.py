"""The province's summary: the results, leaders and awards of several blocs, whose totals are never compared."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from fractions import Fraction

from markupsafe import Markup

from covenant_rules.compiled.printed_numbers import format_points, format_share
from covenant_rules.model.terms import Combine
from covenant_rules.office.docx.ranking import ranking_values
from covenant_rules.office.docx.shares import share_lines
from covenant_rules.office.docx.summary_results import results_of, seats_of
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.half_year import is_half_year_of_bloc
from covenant_rules.output.wording.standings import total_text
from covenant_rules.text.language import key_for_count, say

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
    """Return the summary of *blocs* and *movements* that *council* issues.

    *provinces* have awards of their own, and *caveats* say which results are missing or out of date.
    """
    if movements and not council.prints(TEMPLATE, "movements"):
        _, file = council.templates[TEMPLATE]
        council.notices.note_lost_movements(
            file, (one.standings.covenant.title for one in movements)
        )
        sections = {}
    else:
        sections = {movement: _movement(movement) for movement in movements}
    seats = seats_of(blocs)
    results = results_of(council, seats)
    notes = [*results.notes, *caveats]
    of_movements = {movement: results_of(council, seats_of([movement])) for movement in sections}
    for movement, section in sections.items():
        section["sum_notes"] = list(of_movements[movement].notes)
    details = [_details(bloc) for bloc in blocs]
    awards = [line for province in provinces for line in _own_awards(province)]
    is_ranked = not all(bloc.is_review for bloc in blocs)
    has_awards = bool(awards) or any(bloc["awards"] for bloc in details)
    values = {
        "ranked": is_ranked,
        "half_year": bool(blocs) and all(is_half_year_of_bloc(bloc.standings) for bloc in blocs),
        "parts": _part_numbers(
            results=bool(blocs),
            leaders=is_ranked,
            awards=is_ranked or has_awards,
            blocs=is_ranked or has_awards,
            movements=bool(sections),
            assessment=True,
            tasks=True,
        ),
        "leaders": _leaders(council, blocs, len({seat.key for seat in seats})),
        "blocs": details,
        "movements": list(sections.values()),
        "awards": awards,
        "interim": all(bloc.is_interim for bloc in blocs or movements),
        "sum_notes": notes,
        **council.provenance([*blocs, *movements]),
        **_award_counts(council, blocs),
    }
    room = math.inf  # a template without that annex gets all results in its text
    if council.prints(TEMPLATE, "more_results"):
        taken = TEMPLATE_WORDS + SECTION_WORDS * (len(blocs) + len(sections)) + _words(values)
        room = max(MAX_WORDS - taken, MIN_RESULT_WORDS)
    for_movements = room * MOVEMENTS_SHARE if blocs else room
    for movement, section in sections.items():
        section.update(of_movements[movement].values(for_movements / len(sections), movement.title))
        room -= _words(section["sums"])
    values.update(results.values(room))
    # The annex has one heading for each kind of table, and those of movements have captions.
    for kind in ("more_results", "single_results"):
        tables = [values[kind], *(section.pop(kind) for section in sections.values())]
        values[kind] = Markup("<w:p/>").join(one for one in tables if isinstance(one, Markup))
    return council.write(TEMPLATE, **values)


def _part_numbers(**is_printed: bool) -> dict[str, str]:
    """Return the number of each part of the summary, or "" for one that is left out."""
    numerals = iter(NUMERALS)
    return {part: next(numerals) if printed else "" for part, printed in is_printed.items()}


def _words(value: object) -> int:
    """Return the number of words in the values of a template, without those in tables."""
    if isinstance(value, dict):
        return sum(map(_words, value.values()))
    if isinstance(value, list):
        return sum(map(_words, value)) + len(value)  # a line begins with a dash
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


def _movement(movement: Year) -> dict[str, object]:
    """Return the section of a movement, without its results."""
    collectives, people = _proposed_by(movement)
    counts = []
    for kind, names in (("minutes.collective_count", collectives), ("minutes.people", people)):
        if names:
            counts.append(
                say(key_for_count(kind, Fraction(len(names))), movement.language, len(names))
            )
    key = "movement_expects" if movement.is_interim else "movement_proposes"
    name = movement.standings.covenant.title.in_(movement.language)
    notice = movement.interim_notice
    if movement.began_earlier or movement.is_running:
        notice = f"{movement.say('latest_figures', movement.stage)} {notice}".strip()
    return {
        "name": f"{name} ({movement.label})" if movement.label else name,
        "dates": movement.dates,
        "unit_count": len(movement.standings),
        "mid_year": notice,
        "proposed": movement.say(key, ", ".join(counts)).strip(),
        "awards": _own_awards(movement),
    }


def _leaders(council: Year, blocs: Sequence[Year], units: int) -> Markup:
    leaders = []
    for number, bloc in enumerate(blocs, 1):
        covenant = bloc.standings.covenant
        name = bloc.bloc_name
        first = [result for result in bloc.standings if result.rank == 1]
        nobody = bloc.say("not_ranked" if bloc.is_review else "undecided")
        names = "; ".join(bloc.names[result.unit] for result in first) or nobody
        total = total_text(first[0].card, covenant.rounding, bloc.language) if first else "—"
        if first and (covenant.scale or covenant.combine is Combine.SUM):
            scale = covenant.scale or sum(
                (content.points for content in covenant.contents), Fraction(0)
            )
            total += f"/{format_points(scale, bloc.language)}"
        leaders.append(Row([str(number), name, str(len(bloc.standings)), names, total]))
    leaders.append(Row(["", council.say("sum"), str(units), "", ""], bold=True))
    heads = [council.say(key) for key in ("no", "blocs", "unit_count", "leader", "leader_total")]
    return table(heads, leaders, [10, 0, 16, 50, 28], "clclr")


def _details(bloc: Year) -> dict[str, object]:
    awards = list(bloc.awards_in_brief())
    if not bloc.bloc:  # else the share is not of this bloc alone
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


def _award_counts(council: Year, blocs: Sequence[Year]) -> dict[str, object]:
    units = Counter[str]()
    people = Counter[str]()
    non_leaders = 0
    is_open = False
    lacks_goal = False
    for bloc in blocs:
        policy = bloc.standings.bloc.awards
        if policy is None:
            continue
        staff = {person.person for person in policy.year.people if not person.leader}
        for rule in (rule for rule in policy.awards if not rule.elected and bloc.has_line(rule)):
            given, undecided = bloc.receivers(rule)
            counts = people if rule.to_people else units
            counts[rule.title.in_(council.language)] += len(given)
            non_leaders += len(staff.intersection(given))
            is_open = is_open or bool(undecided)
            if rule.to_people and given and not any(rule.id in goal.of for goal in policy.shares):
                lacks_goal = True
    rows = [Row([title, str(units[title]), str(people[title])]) for title in {**units, **people}]
    rows.append(Row([council.say("sum"), str(units.total()), str(people.total())], bold=True))
    remarks = [council.say("some_open")] if is_open else []
    remarks += [f"{line}." for line in share_lines(blocs)]
    if lacks_goal:
        share = format_share(Fraction(non_leaders), Fraction(people.total()), council.language)
        remarks.append(council.say("non_leaders", non_leaders, people.total(), share))
    heads = [council.say(key) for key in ("award", "collectives", "individuals")]
    return {
        "award_counts": table(heads, rows, [0, 25, 25], "lrr"),
        "has_awards": bool(units or people),
        "remarks": remarks,
    }
