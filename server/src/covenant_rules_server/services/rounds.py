"""The rounds that a covenant allows."""

from __future__ import annotations

from collections.abc import Iterable

from covenant_rules_server.models import Round, Year
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import asks_for_targets

POSITIONS: dict[str, int] = {Round.Kind.TARGETS: 0, Round.Kind.MIDYEAR: 1, Round.Kind.FINAL: 10_000}
FIRST_PERIOD_POSITION = 2  # 0 and 1 are those of `POSITIONS`


def possible_rounds(rules: Rules) -> list[Round.Kind]:
    """Return the kinds of rounds that a covenant can have before the year-end."""
    covenant = rules.bloc.covenant
    kinds = [Round.Kind.TARGETS] if asks_for_targets(covenant) else []
    return [*kinds, Round.Kind.PERIOD if covenant.periods else Round.Kind.MIDYEAR]


def add_rounds(year: Year, rules: Rules, kinds: Iterable[str]) -> None:
    """Add the rounds of these kinds that the year lacks, with the dates that the covenant gives."""
    covenant = rules.bloc.covenant
    for kind in kinds:
        if kind != Round.Kind.PERIOD:
            due = covenant.registration_due if kind == Round.Kind.TARGETS else None
            year.rounds.get_or_create(kind=kind, defaults={"position": POSITIONS[kind], "due": due})
            continue
        # Each period gets a round, as a part of the year-end.
        final = year.final_round()
        for position, period in enumerate(covenant.periods, start=FIRST_PERIOD_POSITION):
            titles = {"title": period.title.vi, "english_title": period.title.en}
            fields = {**titles, "position": position, "opens": period.valid.first, "part_of": final}
            year.rounds.get_or_create(kind=kind, period=period.id, defaults=fields)
        match_quarters(year, rules)


def match_quarters(year: Year, rules: Rules) -> None:
    """Give each quarter or half-year that has classes a round after its last month. An unused one without them goes.

    The rounds are put in the order of the periods, since a stored year may have them as they were listed.
    """
    period_ids = rules.bloc.covenant.period_ids
    months = {round_.period: round_ for round_ in year.rounds.filter(kind=Round.Kind.PERIOD, period__in=period_ids)}
    for position, period in enumerate(period_ids, start=FIRST_PERIOD_POSITION):
        if period in months and months[period].position != position:
            months[period].position = position
            months[period].save(update_fields=["position"])
    quarters = [term for term in rules.terms if len(term.periods) > 1 and months.keys() >= set(term.periods)]
    for term in quarters:
        last_month = months[term.periods[-1]]
        titles = {"title": term.title.vi, "english_title": term.title.en}
        fields = {**titles, "position": last_month.position, "part_of": last_month.part_of}
        year.rounds.update_or_create(
            kind=Round.Kind.PERIOD, period=term.name, defaults={"position": last_month.position}, create_defaults=fields
        )
    in_use = [*months, *(term.name for term in quarters)]
    for round_ in year.rounds.filter(kind=Round.Kind.PERIOD).exclude(period__in=in_use):
        if round_.is_removable:
            round_.delete()
