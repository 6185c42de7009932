"""What a unit has not reported or registered, by title."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from attrs import frozen

from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, Report
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.compiled.titles import line_titles, measure_title
from covenant_rules._engine.scoring.evidence import measures_of
from covenant_rules._engine.scoring.scorecard import Scorecard


@frozen
class Missing:
    """One thing that is missing; *where* are the criteria that need it."""

    title: Text
    where: tuple[str, ...]
    why: Text


def missing_items(card: Scorecard, reports: Mapping[str, Report]) -> Iterator[Missing]:
    """Yield what is missing of the unit of *card*, in the order of the covenant."""
    covenant = card.filled
    rejections = reports[card.unit].invalid if card.unit in reports else {}
    for name in card.missing:
        # A name says what kind of thing is missing and which: `bloc:mean:revenue` has the key ("mean", "revenue").
        role, key = split_variable_name(name)
        if role is Role.TARGET:  # the unit registered no target for a line
            yield _missing_target(covenant, line_id=key[0])
        elif role is Role.SLOT:  # it left a slot empty
            slot = key[0]
            yield Missing(word("page.slot").filled(slot), (slot,), word("page.no_slot"))
        elif role is Role.BLOC:  # a figure such as the bloc's mean waits for other units
            aggregate, measure = key[0], key[1]
            title = word("sentences.of_units").filled(
                word(f"ledger.{aggregate}"), measure_title(covenant, measure)
            )
            yield Missing(title, where=(), why=word("page.others"))
        else:
            yield _missing_figure(covenant, name, rejections)


def _missing_target(covenant: Covenant, line_id: str) -> Missing:
    criteria = tuple(
        criterion.id
        for criterion in covenant.criteria
        if any(line.id == line_id for line in criterion.lines)
    )
    title = word("page.target_of").filled(line_titles(covenant, (line_id,)))
    return Missing(title, criteria, word("page.no_target"))


def _missing_figure(covenant: Covenant, name: str, rejections: Mapping[str, object]) -> Missing:
    """Return a missing figure with the criteria that need it; *rejections* are the appraisal's reasons."""
    if name in rejections:
        why = word("page.rejected").filled(rejections[name])
    elif name in BUILT_IN_MEASURES:  # these come from the registration, not from the report
        why = word("page.undated")
    else:
        why = word("page.absent")
    criteria = tuple(
        criterion.id
        for criterion in covenant.criteria
        if any(name in measures_of(line, covenant) for line in criterion.lines)
    )
    return Missing(measure_title(covenant, name), criteria, why)
