"""Scenarios for readers: how often each unit has each rank, and its extremes."""

from __future__ import annotations

from fractions import Fraction
from typing import TYPE_CHECKING

from covenant_rules.account.mid_year import title_at_stage
from covenant_rules.compiled.printed_numbers import rounded_percentages
from covenant_rules.output.terminal.printing import print_lines, print_table
from covenant_rules.output.wording.changes import ChangeWording
from covenant_rules.text.language import Language, Text, number_text, word

if TYPE_CHECKING:
    from collections.abc import Iterable

    from rich.console import Console

    from covenant_rules.analysis.whatif import Scenarios


def _say(key: str, *values: object) -> Text:
    return word(f"advice.{key}").filled(*values)


def print_scenarios(console: Console, found: Scenarios, language: Language) -> None:
    """Print in what share of the scenarios each unit has each rank, and each class by its points."""
    drawn = _say("whatif_every") if found.draws is None else _say("whatif_drawn", found.draws.seed)
    scenarios = Text.same("{}, {}").filled(_say("whatif_scenarios", len(found)), drawn)
    print_lines(
        console, language, title_at_stage(found.bloc.covenant.title, found.stage), scenarios
    )
    wording = ChangeWording((found.bloc,))
    for assumption in found.assumptions:
        print_lines(console, language, Text.same("- {}").filled(wording.assumption(assumption)))
    titles = {one.unit: one.title for one in found.bloc.registrations}
    ranks = []
    for unit in found.units:
        places = "–".join(map(str, dict.fromkeys(found.extremes(unit))))
        shares = _shares(
            (None if rank is None else str(rank), share)
            for rank, share in found.shares(unit).items()
        )
        ranks.append((titles[unit], places, shares))
    unit_, *heads = (_say(f"whatif_{name}") for name in ("unit", "places", "shares", "classes"))
    print_table(console, language, [unit_, *heads[:2]], ranks)
    policy = found.bloc.awards
    if policy is not None and policy.classes:
        classes = []
        for unit in found.units:
            held = found.class_shares(unit).items()
            named = ((name and policy.title(name), share) for name, share in held)
            classes.append((titles[unit], _shares(named)))
        print_table(console, language, [unit_, heads[2]], classes)


def _shares(shares: Iterable[tuple[Text | str | None, Fraction]]) -> Text:
    """Return how often each thing was, in per cent; what has no name was not decided."""
    names, exact = zip(*shares, strict=True)
    texts = []
    for name, percent in zip(names, rounded_percentages(exact), strict=True):
        number = Text(vi=number_text(percent, "vi", 1), en=number_text(percent, "en", 1))
        share = word("sentences.percent").filled(number)
        texts.append(Text.same("{}: {}").filled(name or _say("whatif_open"), share))
    return Text.joined("; ", texts)
