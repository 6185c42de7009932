"""The province's summary: the results, leaders and awards of several blocs, whose totals are never compared."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from fractions import Fraction

from covenant_rules.compiled.printed_numbers import format_points, format_share
from covenant_rules.model.terms import Combine
from covenant_rules.office.docx.ranking import ranking_values
from covenant_rules.office.docx.shares import share_lines
from covenant_rules.office.docx.summary_results import result_values, seats_of
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.standings import total_text
from covenant_rules.text.stages import stage_name


def write_summary(council: Year, blocs: Sequence[Year], provinces: Sequence[Year] = ()) -> bytes:
    """Return the summary of *blocs* that *council* issues; *provinces* have awards of their own."""
    leaders = []
    details = []
    for number, bloc in enumerate(blocs, 1):
        covenant = bloc.standings.covenant
        name = bloc.bloc_name
        first = [result for result in bloc.standings if result.rank == 1]
        names = "; ".join(bloc.names[result.unit] for result in first) or bloc.say("undecided")
        total = total_text(first[0].card, covenant.rounding, bloc.language) if first else "—"
        if first and (covenant.scale or covenant.combine is Combine.SUM):
            scale = covenant.scale or sum(
                (content.points for content in covenant.contents), Fraction(0)
            )
            total += f"/{format_points(scale, bloc.language)}"
        leaders.append(Row([str(number), name, str(len(bloc.standings)), names, total]))
        details.append(_details(bloc))
    seats = seats_of(blocs)
    units = len({seat.key for seat in seats})
    leaders.append(Row(["", council.say("sum"), str(units), "", ""], bold=True))
    heads = [council.say(key) for key in ("no", "blocs", "unit_count", "leader", "leader_total")]
    return council.write(
        "tong-hop",
        leaders=table(heads, leaders, [10, 0, 16, 50, 28], "clclr"),
        blocs=details,
        awards=[line for province in provinces for line in _own_awards(province)],
        interim=all(bloc.is_interim for bloc in blocs),
        **result_values(council, seats),
        **council.provenance(blocs),
        **_award_counts(council, blocs),
    )


def _details(bloc: Year) -> dict[str, object]:
    awards = list(bloc.awards_in_brief())
    if not bloc.bloc:  # else the share is not of this bloc alone
        awards += bloc.missed_shares()
    stage = stage_name(bloc.standings.stage).in_(bloc.language)
    return {"name": bloc.bloc_name, "stage": stage, "awards": awards, **ranking_values(bloc)}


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
        for rule in (rule for rule in policy.awards if not rule.elected):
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
