"""What-if scenarios for the terminal: how often each unit has each rank and class, and its best and worst rank.

Each scenario scores the bloc with other values for the *assumptions*. They are all combinations, or random *draws*.
"""

from __future__ import annotations

from fractions import Fraction
lazy from collections.abc import Iterable

lazy from rich.console import Console

from covenant_rules._common.language import Language, Text, number_text, word
from covenant_rules._engine.compiled.printed_numbers import rounded_percentages
from covenant_rules._explain.account.mid_year import title_at_stage
from covenant_rules._office.narrative.changes import ChangeWording
from covenant_rules._office.terminal.printing import print_lines, print_table
lazy from covenant_rules._analysis.whatif import Scenarios


def _say(key: str, *values: object) -> Text:
    return word(f"advice.{key}").filled(*values)


def print_scenarios(console: Console, scenarios: Scenarios, language: Language) -> None:
    """Print what was varied, and in what share of the scenarios each unit has each rank, and each class by points."""
    bloc = scenarios.bloc
    draws = scenarios.draws
    method = _say("whatif_every") if draws is None else _say("whatif_drawn", draws.seed)
    summary = Text.same("{}, {}").filled(_say("whatif_scenarios", len(scenarios)), method)
    print_lines(console, language, title_at_stage(bloc.covenant.title, scenarios.stage), summary)
    wording = ChangeWording((bloc,))
    for assumption in scenarios.assumptions:
        print_lines(console, language, Text.same("- {}").filled(wording.assumption(assumption)))

    titles = {registration.unit: registration.title for registration in bloc.registrations}
    _print_ranks(console, scenarios, titles, language)
    _print_classes(console, scenarios, titles, language)


def _print_ranks(
    console: Console, scenarios: Scenarios, titles: dict[str, Text], language: Language
) -> None:
    """Print each unit's best and worst rank, and the share of the scenarios in which it has each rank."""
    rank_rows = []
    for unit in scenarios.units:
        best, worst = scenarios.extremes(unit)
        places = str(best) if best == worst else f"{best}–{worst}"
        shares = _shares(
            (None if rank is None else str(rank), share)
            for rank, share in scenarios.shares(unit).items()
        )
        rank_rows.append((titles[unit], places, shares))
    heads = [_say("whatif_unit"), _say("whatif_places"), _say("whatif_shares")]
    print_table(console, language, heads, rank_rows)


def _print_classes(
    console: Console, scenarios: Scenarios, titles: dict[str, Text], language: Language
) -> None:
    """Print the share of the scenarios in which each unit has each class, if the bloc has classes."""
    policy = scenarios.bloc.awards
    if policy is not None and policy.classes:
        class_rows = []
        for unit in scenarios.units:
            shares = _shares(
                (class_id and policy.title(class_id), share)
                for class_id, share in scenarios.class_shares(unit).items()
            )
            class_rows.append((titles[unit], shares))
        print_table(console, language, [_say("whatif_unit"), _say("whatif_classes")], class_rows)


def _shares(shares: Iterable[tuple[Text | str | None, Fraction]]) -> Text:
    """Return each rank or class with its share, as "1: 75.0 %; 2: 25.0 %". None stands for "not decided"."""
    names, exact = zip(*shares, strict=True)
    texts = []
    for name, percent in zip(names, rounded_percentages(exact), strict=True):
        number = Text(vi=number_text(percent, "vi", 1), en=number_text(percent, "en", 1))
        share = word("sentences.percent").filled(number)
        texts.append(Text.same("{}: {}").filled(name or _say("whatif_open"), share))
    return Text.joined("; ", texts)
