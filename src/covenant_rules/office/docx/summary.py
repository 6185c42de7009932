"""The province's summary: the leaders and awards of several blocs, whose totals are never compared."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from fractions import Fraction

from covenant_rules.compiled.printed_numbers import format_points, format_share
from covenant_rules.model.terms import Combine
from covenant_rules.office.docx.ranking import ranking_values
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.standings import total_text


def write_summary(council: Year, blocs: Sequence[Year], *, with_own_awards: bool = False) -> bytes:
    """Return the summary of *blocs* that *council* issues; a province also has awards of its own."""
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
        details.append({"name": name, "awards": bloc.decisions("award"), **ranking_values(bloc)})
    units = sum(len(bloc.standings) for bloc in blocs)
    leaders.append(Row(["", council.say("sum"), str(units), "", ""], bold=True))
    heads = [council.say(key) for key in ("no", "blocs", "unit_count", "leader", "leader_total")]
    return council.write(
        "tong-hop",
        leaders=table(heads, leaders, [10, 0, 16, 50, 28], "clclr"),
        blocs=details,
        awards=council.decisions("award") if with_own_awards else [],
        **council.provenance(blocs),
        **_award_counts(council, blocs),
    )


def _award_counts(council: Year, blocs: Sequence[Year]) -> dict[str, object]:
    units = Counter[str]()
    people = Counter[str]()
    non_leaders = 0
    is_open = False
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
    rows = [Row([title, str(units[title]), str(people[title])]) for title in {**units, **people}]
    rows.append(Row([council.say("sum"), str(units.total()), str(people.total())], bold=True))
    remarks = [council.say("some_open")] if is_open else []
    if people.total():
        share = format_share(Fraction(non_leaders), Fraction(people.total()), council.language)
        remarks.append(council.say("non_leaders", non_leaders, people.total(), share))
    heads = [council.say(key) for key in ("award", "collectives", "individuals")]
    return {"award_counts": table(heads, rows, [0, 25, 25], "lrr"), "remarks": remarks}
