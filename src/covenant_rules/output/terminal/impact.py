"""The impact of an edition, as a table within 80 columns."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from covenant_rules.analysis.impact import Attribution, AwardsChange, Impact, Move, award_changes
from covenant_rules.output.terminal.printing import print_lines, print_table
from covenant_rules.output.wording.changes import ChangeWording
from covenant_rules.output.wording.standings import interval_text, signed_difference_text
from covenant_rules.text.language import Language, Text, word
from covenant_rules.text.stages import stage_name

if TYPE_CHECKING:
    from rich.console import Console

    from covenant_rules.model.terms import Rounding
    from covenant_rules.scoring.standing import Result


def _say(key: str, *values: object) -> Text:
    return word(f"changes.{key}").filled(*values)


def print_impact(console: Console, impact: Impact, language: Language) -> None:
    """Print the changes, whom each of them moved, and the totals and ranks of all units."""
    wording = ChangeWording((impact.new.bloc, impact.old.bloc))
    editions = (_say("edition", one.covenant.edition) for one in (impact.old, impact.new))
    heading = _say("heading", *editions, stage_name(impact.new.stage))
    print_lines(console, language, heading, style="bold")
    if not impact.steps:
        print_lines(console, language, _say("same"))
    for number, step in enumerate(impact.steps, start=1):
        head = f"({number}) "
        for detail in step.change:
            print_lines(
                console, language, Text.same(head + "{}").filled(wording.difference(detail))
            )
            head = " " * len(head)
        for text in _moved(step, impact):
            print_lines(console, language, text, indent=5)
    heads = [_say(name) for name in ("unit", "old", "new", "moved", "ranks")]
    print_table(console, language, heads, _rows(impact), numbers=4)
    for unit, outcome in award_changes(impact).items():
        told = Text.joined("; ", _outcome(outcome))
        print_lines(console, language, Text.same("{}: {}").filled(impact.units[unit], told))
    if impact.steps:
        print_lines(console, language, _say("order"))


def _moved(step: Attribution, impact: Impact) -> Iterator[Text]:
    """Yield whom a change moved, and by how much."""
    moved = {unit: move for unit, move in step.moves.items() if not move.is_nothing}
    if not moved:
        yield _say("nobody")
    for unit, move in moved.items():
        parts = [_say("points", _points(move, impact))] if move.low or move.high else []
        if move.places:
            parts.append(_say("rank", f"{move.places:+d}".replace("-", "−")))
        yield Text.same("{}: {}").filled(impact.units[unit], Text.joined(", ", parts))


def _rounding(impact: Impact) -> Rounding:
    """Return the finer rounding of the two editions, which prints the totals of both as they are."""
    editions = (impact.new.covenant.rounding, impact.old.covenant.rounding)
    return max(editions, key=lambda rounding: rounding.decimals)


def _points(move: Move, impact: Impact) -> Text:
    rounding = _rounding(impact)
    ends = (signed_difference_text(end, rounding) for end in dict.fromkeys((move.low, move.high)))
    return Text.joined("–", ends)


def _rows(impact: Impact) -> Iterator[list[Text | str]]:
    """Yield the totals and ranks of every unit in both editions."""
    ends = [{r.card.unit: r for r in standings} for standings in (impact.old, impact.new)]
    moves = impact.moves
    rounding = _rounding(impact)

    def total(found: Result | None) -> Text | str:
        if found is None:
            return "—"
        return Text.each(lambda at: interval_text(found.card.total, rounding, at))

    for unit, title in impact.units.items():
        found = [end.get(unit) for end in ends]
        ranks = (None if one is None else one.position.rank for one in found)
        places = " → ".join("—" if rank is None else str(rank) for rank in ranks)
        yield [title, *map(total, found), _points(moves[unit], impact), places]


def _outcome(found: AwardsChange) -> Iterator[Text]:
    """Yield what a unit gains and loses: its class, then awards and offices."""
    if found.old_class != found.new_class:
        yield _say("class", found.old_class or "—", found.new_class or "—")
    for key, titles in (("gained", found.gained), ("lost", found.lost)):
        yield from (_say(key, title) for title in titles)
