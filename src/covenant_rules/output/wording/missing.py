"""What a unit has not reported or registered, by title."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from attrs import frozen

from covenant_rules.compiled.bloc import BUILT_IN_MEASURES, Report
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.compiled.titles import line_titles, measure_title
from covenant_rules.scoring.evidence import measures_of
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.text.language import Text, word


@frozen
class Missing:
    """One thing that is missing; *where* are the criteria that need it."""

    title: Text
    where: tuple[str, ...]
    why: Text


def missing_items(card: Scorecard, reports: Mapping[str, Report]) -> Iterator[Missing]:
    """Yield what is missing of the unit of *card*, in the order of the covenant."""
    covenant = card.filled
    rejected = reports[card.unit].invalid if card.unit in reports else {}
    for name in card.missing:
        role, key = split_variable_name(name)
        if role is Role.TARGET:
            where = [c.id for c in covenant.criteria if key[0] in {line.id for line in c.lines}]
            title, why = (
                word("page.target_of").filled(line_titles(covenant, key[:1])),
                word("page.no_target"),
            )
        elif role is Role.SLOT:
            title, why, where = word("page.slot").filled(key[0]), word("page.no_slot"), [key[0]]
        elif role is Role.BLOC:
            measure = measure_title(covenant, key[1])
            title = word("sentences.of_units").filled(word(f"ledger.{key[0]}"), measure)
            why, where = word("page.others"), []
        else:
            title, why = (
                measure_title(covenant, name),
                word(f"page.{'undated' if name in BUILT_IN_MEASURES else 'absent'}"),
            )
            if name in rejected:
                why = word("page.rejected").filled(rejected[name])
            lines = {
                c.id: [m for line in c.lines for m in measures_of(line, covenant)]
                for c in covenant.criteria
            }
            where = [criterion for criterion, needed in lines.items() if name in needed]
        yield Missing(title, tuple(where), why)
