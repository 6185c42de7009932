"""The slip of one unit or person to sign: the points of each period, and the class (Decree 335/2025, form 02)."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from covenant_rules.awards.conclude import conclude
from covenant_rules.output.docx.minutes import SMALL, Letter, centred
from covenant_rules.output.wording.standings import interval_text
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.text.language import Language, say

if TYPE_CHECKING:
    from covenant_rules.scoring.standing import Standings

BOX, TICKED = "☐", "☒"


def slip(standings: Standings, unit: str, language: Language) -> bytes:
    """Return the slip of *unit* as a docx document, ready to be signed."""
    covenant, card = standings.covenant, standings[unit].card

    def said(key: str, *values: object) -> str:
        return say(f"minutes.{key}", language, *values)

    letter = Letter(said("computed", standings.receipt.engine, standings.receipt.reports[:19]))
    left, right = letter.side_by_side(66, 99)
    centred(left, said("slip_office"), size=12, bold=True)
    centred(left, said("over"), size=12)
    centred(right, said("nation"), size=12, bold=True)
    centred(right, said("motto"), bold=True)
    letter.paragraph(said("slip"), bold=True, align="center", size=14, before=12)
    letter.paragraph(covenant.title.in_(language), bold=True, align="center")
    if standings.bloc.illustrative:
        letter.paragraph(said("made_up"), bold=True, italic=True, align="center")
    letter.paragraph(said("slip_of", card.title.in_(language)), before=6)
    letter.paragraph(said("slip_points"), bold=True, before=6)
    heads = [said("slip_part"), say("standings.total", language), said("slip_note")]
    total = interval_text(card.total, covenant.rounding, language)
    rows = [*_parts(standings, unit, language), [said("slip_year"), total, ""]]
    letter.table(heads, rows, [75, 35, 55], "lrl", whole=True)
    classes = () if standings.bloc.awards is None else standings.bloc.awards.classes
    if classes:
        given = conclude(standings).classes[unit]
        for head, is_result in (("slip_own", False), ("slip_class", True)):
            letter.paragraph(said(head), bold=True, before=8)
            for one in classes:
                mark = TICKED if is_result and one.id == given else BOX
                letter.paragraph(f"{mark} {one.title.in_(language)}")
    left, right = letter.side_by_side(82, 83)
    for cell, who in ((left, "slip_signs"), (right, "slip_decides")):
        centred(cell, said("place"), italic=True, size=SMALL)
        centred(cell, said(who), bold=True)
        centred(cell, said("sign"), italic=True)
    return letter.data()


def _parts(standings: Standings, unit: str, language: Language) -> Iterator[list[str]]:
    """Yield a row for each period of the year, or for each content where there are none."""
    bloc, covenant = standings.bloc, standings.covenant
    if not covenant.periods:
        for content in covenant.contents:
            points = standings[unit].card.contents[content.id].points
            shown = interval_text(points, covenant.rounding, language)
            yield [content.title.in_(language), shown, ""]
        return
    evidence = evidence_of(bloc, standings.stage).of(unit)
    for one in covenant.periods:
        total = standings[unit].card.periods.get(one.id)
        if total is None:
            why = evidence.report.not_applicable.get(one.mark, say("minutes.slip_away", language))
            yield [one.title.in_(language), "—", why]
        else:
            yield [one.title.in_(language), interval_text(total, covenant.rounding, language), ""]
