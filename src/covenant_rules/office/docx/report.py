"""The mid-year and the year-end report of a bloc."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any

from attrs import evolve

from covenant_rules.compiled.covenant import Content, Heading
from covenant_rules.compiled.printed_numbers import format_points, printed_points
from covenant_rules.compiled.titles import content_number, numbered_title, printed_number
from covenant_rules.office.docx.ranking import chart, ranking_values
from covenant_rules.office.docx.report_annex import criterion_table, unit_table
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.highlights import Highlights
from covenant_rules.output.wording.overview import MAX_LISTED, Overview
from covenant_rules.output.wording.predecessors import former_ids
from covenant_rules.output.wording.standings import total_text
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.language import Language

if TYPE_CHECKING:
    from markupsafe import Markup


def write_report(year: Year) -> bytes:
    """Return the report; judgements, lessons and next tasks are blanks."""
    overview = Overview(year.standings, year.language, year.previous)
    covenant = year.standings.covenant
    # An office's own template would lose the results of a slot that moved to a list which it lacks.
    keeps_slots = not year.prints("bao-cao", "common_criteria") and year.prints(
        "bao-cao", "targets"
    )
    contents = [
        _content(year, overview, content, keeps_slots=keeps_slots) for content in covenant.contents
    ]
    # A body with its own indicators has a paragraph that counts them.
    has_bodies = any(content["targets"] for content in contents)
    return year.write(
        "bao-cao",
        members="; ".join(year.names[registration.unit] for registration in year.registrations),
        scale="" if covenant.scale is None else format_points(covenant.scale, year.language),
        contents=contents,
        # A section of bonuses or deductions is not counted among the contents.
        content_count=sum(1 for content in covenant.contents if content.points) or len(contents),
        annex=[figures for content in contents for figures in content.pop("tables")],
        unclassified="; ".join(
            year.names[result.unit] for result in year.standings if not result.card.is_classified
        ),
        registered=list(_registered(year)),
        targets_met="" if has_bodies else Highlights(overview).targets_met(),
        chart=chart(year),
        comparison="" if year.previous is None else _comparison(year, year.previous),
        decisions=[] if year.is_interim else list(_decisions(year)),
        **ranking_values(year),
    )


def _decisions(year: Year) -> Iterator[str]:
    yield from year.decisions("class")
    yield from year.awards_in_brief()
    yield from year.missed_shares()
    yield from year.decisions("election")


def _registered(year: Year) -> Iterator[str]:
    units = {year.names[result.unit] for result in year.standings}
    for award, names in year.registered_awards():
        if units.issuperset(names):  # else it is an award for people
            yield year.say("registered", len(names), len(year.standings), award, "; ".join(names))


def _content(
    year: Year, overview: Overview, content: Content, *, keeps_slots: bool
) -> dict[str, Any]:
    language = year.language
    highlights = Highlights(overview)
    outline = list(content.outline())
    if not keeps_slots:
        outline = [
            (headings, overview.as_common_criterion(content, one)) for headings, one in outline
        ]
    # The units of a large bloc are not listed, and a criterion under a heading keeps its place.
    slots = [one for _, one in outline if one.slot is not None and not one.headings]
    if len(year.standings) > MAX_LISTED:
        slots = []
    slot_ids = {slot.id for slot in slots}
    targets = []
    tables = []
    for unit, results in overview.of_targets(content, slots).items():
        card = year.standings[unit].card
        summary = highlights.of_unit(card, slots)
        targets.append({"name": year.names[unit], "summary": summary, "results": results})
        tables.append(unit_table(overview, card, slots))
    # Bodies that are listed one by one may still share an indicator, even in different slots.
    totals = overview.sums(slots)
    year.notices.note_means(totals)
    sums = [overview.sum_words(total).of_units() for total in totals]
    blank = {criterion.id for criterion in overview.without_figures(content)}
    criteria: list[dict[str, Any]] = []
    for headings, criterion in outline:
        texts = overview.of_criterion(content, criterion)
        year.notices.note_means(texts.totals)
        leaders = ""
        if texts.results and criterion.id not in slot_ids:
            cards = highlights.best_first(content, criterion)
            leaders = highlights.leaders(cards, criterion)
            tables.append(
                criterion_table(overview, criterion, cards, has_figures=texts.has_figures)
            )
        criteria.append(
            {
                "headings": _titles(headings, language),
                "id": criterion.id,
                "number": printed_number(criterion.id),
                "title": criterion.title.in_(language).rstrip(".:"),
                "summary": f"{texts.summary} {leaders}".strip(),
                "sums": texts.sums,
                # Templates of earlier releases print these lines in place of the annex.
                "results": [*texts.sums, *texts.results],
            }
        )
    # The criteria without figures are named in the summary. A heading goes to the first one left under it.
    left = evolve(content, criteria=tuple(one for one in content.criteria if one.id not in blank))
    opening = {criterion.id: _titles(headings, language) for headings, criterion in left.outline()}
    common = [
        one | {"headings": opening[one["id"]]}
        for one in criteria
        if one["id"] not in slot_ids | blank
    ]
    bonus = content.limits.bonus
    return {
        "id": content_number(year.standings.covenant, content.id),
        "title": content.title.in_(language),
        "points": format_points(content.points, language),
        "bonus": format_points(bonus, language) if bonus else "",
        "summary": " ".join([overview.of_content(content), *sums]).strip(),
        "criteria": criteria,
        "common_criteria": common,
        "targets": targets,
        "tables": tables,
    }


def _titles(headings: Sequence[Heading], language: Language) -> list[str]:
    return [numbered_title(heading.id, heading.title).in_(language) for heading in headings]


def _comparison(year: Year, previous: Standings) -> Markup:
    """Return ranks and totals of both years; totals on different scales are not subtracted."""
    language = year.language
    covenant = year.standings.covenant
    scales = {
        compared.scale or sum(content.points for content in compared.contents)
        for compared in (covenant, previous.covenant)
    }
    former = former_ids(year.standings, previous)
    rows = []
    for result in year.standings:
        now = [result.position.shown, total_text(result.card, covenant.rounding, language)]
        before = ["—", "—"]
        change = "—"
        earlier = previous[former[result.unit]] if result.unit in former else None
        if earlier is not None:
            rounding = previous.covenant.rounding
            before = [earlier.position.shown, total_text(earlier.card, rounding, language)]
            if len(scales) == 1 and None not in (result.total, earlier.total):
                gain = printed_points(result.card.total, covenant.rounding) - printed_points(
                    earlier.card.total, rounding
                )
                change = format_points(gain, language, covenant.rounding.decimals, signed=True)
        rows.append(Row([year.names[result.unit], *before, *now, change]))
    heads = ("unit", "rank_before", "total_before", "rank_now", "total_now", "change")
    return table([year.say(key) for key in heads], rows, [0, 18, 22, 18, 22, 22], "lcrcrr")
