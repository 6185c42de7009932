"""Rules that stand above or below a table. They belong to no row, so each becomes a criterion."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from attrs import frozen

from covenant_rules.office.drafting.selection import caption_row
from covenant_rules.office.drafting.words import Effect, says
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.diagnostics import Span

# "Tổng cộng 100 điểm" and "Điểm thưởng 5 điểm" are headings.
_CHANGES_POINTS = (
    r"(?<!tổng )(?<!điểm )\b(trừ|cộng|thưởng)(?: [^\W\d]+){0,3}:? \d[\d.,]* ?(?:điểm|đ\b|%)"
)
_EXCLUDES = r"\bkhông (được )?(bình xét|xét|xếp loại|xếp hạng)\b|\bhạ (một|\d+) bậc\b"


@frozen
class OutsideRule:
    """A paragraph that changes points, limits them or bars a unit; *effects* are those on points."""

    text: str
    effects: tuple[Effect, ...]
    location: Span


def rules_outside(tables: Sequence[ScoringTable]) -> Iterator[OutsideRule]:
    """Yield each rule around *tables* once."""
    headings = [heading.text for heading in map(caption_row, tables) if heading is not None]
    seen = set()
    for table in tables:
        for paragraph in (*table.preamble, *table.grid.below.splitlines()):
            text = " ".join(paragraph.split())
            if text in seen:
                continue
            seen.add(text)
            effects = _effects(text)
            is_cap = says("cap", text) and says("cap_of_all", text)
            if text.endswith(tuple(headings)):
                is_cap = False  # the outline reads the limit in the heading of a table
            if effects or is_cap or re.search(_EXCLUDES, text, re.IGNORECASE):
                yield OutsideRule(text, effects, table.grid.span(1, 1))


def _effects(text: str) -> tuple[Effect, ...]:
    verbs = re.findall(_CHANGES_POINTS, text.casefold())
    effects: list[Effect] = ["penalty" if verb == "trừ" else "bonus" for verb in verbs]
    return tuple(dict.fromkeys(effects))
