"""The results of a bloc as a workbook: standings, contents, stages, awards, an account of every unit."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from itertools import pairwise
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.account.mid_year import mid_year_notice, title_at_stage
from covenant_rules.account.rows import statement_rows
from covenant_rules.account.sums import RowKind
from covenant_rules.analysis.review import review_for_stage
from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.compiled.printed_numbers import format_points
from covenant_rules.compiled.titles import content_number, printed_number, upper_first
from covenant_rules.files.office import BLANK_OFFICE, Body, Office
from covenant_rules.formula.interval import Interval
from covenant_rules.office.xlsx.table import Table, Value
from covenant_rules.office.xlsx.writer import Book
from covenant_rules.output.wording.awards import SIGNS
from covenant_rules.output.wording.grounds import Grounds
from covenant_rules.output.wording.letterhead import body_of, letterhead
from covenant_rules.output.wording.review import ReviewWording
from covenant_rules.output.wording.standings import check_code, node_names, standings_notes
from covenant_rules.output.wording.tables import (
    MAX_ACCOUNTS,
    Cell,
    PointsTable,
    content_table,
    periods_table,
    ranking_table,
    sort_best_first,
    standings_by_bloc,
)
from covenant_rules.scoring.periods import terms_of
from covenant_rules.text.language import Language, say
from covenant_rules.text.stages import stage_name

if TYPE_CHECKING:
    from covenant_rules.account.ledger import Ledger
    from covenant_rules.compiled.covenant import Content
    from covenant_rules.scoring.standing import Standings


MAX_UNIT_COLUMNS = 12  # more units stand under one another
STYLES: Mapping[str, str] = {
    RowKind.CONTENT: "band",
    RowKind.TOTAL: "band",
    RowKind.SUBTOTAL: "strong",
}


def standings_workbook(
    standings: Standings, language: Language, office: Office = BLANK_OFFICE
) -> bytes:
    """Return the results as an xlsx workbook: numbers as numbers, text never as a formula."""
    book = Book(standings.covenant.title.in_(language))
    is_staff = body_of(office, standings.covenant) is Body.STAFF
    writer = _Writer(sort_best_first(standings), language, book, is_staff)
    for name, part in standings_by_bloc(standings).items():
        heading = letterhead(office, body_of(office, standings.covenant, name), language, name)
        writer.standings_sheet(name, part, heading)
    for content in standings.covenant.contents:
        writer.content_sheet(content)
    if len(terms_of(standings.covenant)) > 1:
        writer.periods_sheet()
    if len(standings.bloc.stages) > 1:
        writer.stages_sheet()
    if standings.bloc.awards is not None:
        writer.awards_sheet(conclude(standings))
    if not writer.is_large:
        for result in standings:
            writer.account_sheet(result.ledger)
    writer.receipt_sheet()
    return book.data()


@frozen
class _Writer:
    standings: Standings
    language: Language
    book: Book
    is_staff: bool

    @property
    def is_large(self) -> bool:
        """Whether the details of each unit are left to its own account."""
        return len(self.standings) > MAX_ACCOUNTS

    def __call__(self, key: str, *values: object) -> str:
        return say(f"papers.{key}", self.language, *values)

    def _title(self) -> str:
        stage = self("stage", stage_name(self.standings.stage))
        return f"{self.standings.covenant.title.in_(self.language)}, {stage}"

    def _table(
        self,
        name: str,
        titles: tuple[str, str],
        *heads: tuple[str, int],
        heading: Mapping[str, str] | None = None,
    ) -> Table:
        decimals = self.standings.covenant.rounding.decimals
        return Table(self.book, name, titles, heads, decimals, self.language, heading)

    def _finish(self, table: Table) -> None:
        table.finish(f"{self._title()} · {check_code(self.standings)}")

    def standings_sheet(self, bloc: str, standings: Standings, heading: Mapping[str, str]) -> None:
        """Write the ranking of one bloc, ready to sign."""
        points = ranking_table(standings)
        name = f"{self('standings')} {bloc}".strip()
        table = self._unit_rows(name, (self("heading"), self._title()), standings, points, heading)
        notice = mid_year_notice(standings.stage, themed=standings.covenant.themed)
        for note in filter(None, (*points.legend(), *standings_notes(standings), notice)):
            table.note(note.in_(self.language))
        self._finish(table)

    def _unit_rows(
        self,
        name: str,
        titles: tuple[str, str],
        standings: Standings,
        points: PointsTable,
        heading: Mapping[str, str] | None = None,
    ) -> Table:
        language = self.language
        who = "minutes.staff_name" if self.is_staff else "standings.unit"
        heads = [(say("standings.rank", language), 8), (say(who, language), 42)]
        has_ranges = any(
            cell.points and cell.points.exact is None
            for series in points.series
            for cell in series.cells
        )
        least = 14 if has_ranges else 9 + max(points.decimals, 2)
        width = max(least, 54 // len(points.series))  # the name of the state stands above them
        heads += [(series.head.in_(language), width) for series in points.series]
        table = self._table(name, titles, *heads, heading=heading)
        styles = [
            "strong" if series.kind in (RowKind.SUBTOTAL, RowKind.TOTAL) else "number"
            for series in points.series
        ]
        for result, *cells in zip(
            standings, *(series.cells for series in points.series), strict=True
        ):
            table.put(
                [result.position.shown, result.title.in_(language), *cells],
                ["center", "text", *styles],
            )
        for series in points.series:
            if series.standard is not None and series.kind != RowKind.TOTAL:
                standard = format_points(series.standard, language)
                table.note(
                    f"{series.head.in_(language)}: {series.title.in_(language)} ({standard})"
                )
        return table

    def content_sheet(self, content: Content) -> None:
        """Write the criteria of one content for all units."""
        language = self.language
        points = content_table(self.standings, content)
        number = content_number(self.standings.covenant, content.id)
        name = self("content", number)
        titles = (self("points_of", number), f"{content.title.in_(language)}. {self._title()}")
        if len(self.standings) > MAX_UNIT_COLUMNS:
            table = self._unit_rows(name, titles, self.standings, points)
        else:
            units = [(result.title.in_(language), 15) for result in self.standings]
            table = self._table(
                name,
                titles,
                (self("item"), 8),
                (self("criterion"), 44),
                (self("standard"), 11),
                *units,
            )
            for series in points.series:
                standard = None if series.standard is None else Interval.point(series.standard)
                styles = (
                    [STYLES[series.kind]] if series.kind in STYLES else ["center", "text", "number"]
                )
                table.put(
                    [
                        printed_number(series.id),
                        series.title.in_(language),
                        standard,
                        *series.cells,
                    ],
                    styles,
                )
        standards = sum((criterion.points for criterion in content.criteria), Fraction(0))
        if standards != content.points:
            table.note(upper_first(self("standards_sum", format_points(standards, language))))
        stated = [
            series.id for series in points.series if any(cell.stated for cell in series.cells)
        ]
        if stated:
            table.note(
                say("standings.stated", language, node_names(self.standings.covenant, stated))
            )
        for note in points.legend():
            table.note(note.in_(language))
        self._finish(table)

    def periods_sheet(self) -> None:
        """Write the total of each period, quarter and half-year."""
        points = periods_table(self.standings)
        titles = (self("periods").upper(), self._title())
        self._finish(self._unit_rows(self("periods"), titles, self.standings, points))

    def stages_sheet(self) -> None:
        """Write every unit's points at every stage, and what changed."""
        found = review_for_stage(self.standings.bloc, self.standings.stage)
        speaker = ReviewWording(found)
        names = [name.in_(self.language) for name in speaker.names]
        deltas = [self("delta", b, a) for a, b in pairwise(names)]
        title = self.standings.covenant.title.in_(self.language)
        table = self._table(
            self("stages"), (self("stages_heading"), title),
            (self("item"), 9), (self("title"), 50), *((name, 14) for name in (*names, *deltas)),
        )  # fmt: skip
        for unit in speaker.found.units:
            total = unit.rows[0]
            table.put(["", unit.title.in_(self.language), *total.points, *total.deltas], ["band"])
            if self.is_large:
                continue
            for depth, row in speaker.rows(unit):
                table.put(
                    [row.node, row.title.in_(self.language), *row.points, *row.deltas],
                    ["text", "text", "number"] if depth else ["strong"],
                )
            for said in speaker.notes(unit):
                table.note(f"- {said.in_(self.language)}")
        self._finish(table)

    def awards_sheet(self, conclusions: Conclusions) -> None:
        """Write every decision about classes and awards, with its reasons."""
        grounds = Grounds(conclusions)
        elected = {award.id for award in conclusions.policy.awards if award.elected}
        title = title_at_stage(self.standings.covenant.title, self.standings.stage).in_(
            self.language
        )
        table = self._table(
            self("awards"), (self("awards_heading"), title),
            (self("award"), 40), (self("who"), 42), (self("state"), 18), (self("why"), 66),
        )  # fmt: skip
        for one in conclusions.verdicts:
            if self.is_large and one.state is State.REFUSED:
                continue
            given, kind = one.state is State.GIVEN, one.sort
            if kind == "award" and one.name in elected:
                kind = "election"
            state = self(f"given_{kind}") if given else say(f"awards.{one.state}", self.language)
            reasons = () if self.is_large else grounds.reasons(one)
            why = "\n".join(
                f"{SIGNS[r.state]} {grounds.obstacle(r).in_(self.language)}" for r in reasons
            )
            # Programs find a decision by its row, so one that is no failure is explained, not left out.
            if not self.is_large and grounds.is_below_own_class(one):
                why = say("awards.class_above", self.language)
            style = "strong" if given else "text"
            award, who = conclusions.policy.title(one.name), grounds.names[one.who]
            cells = [award.in_(self.language), who.in_(self.language), state, why]
            table.put(cells, [style, style, style, "text"])
        self._finish(table)

    def account_sheet(self, ledger: Ledger) -> None:
        """Write the account of one unit: a sentence for each criterion."""
        name = ledger.card.title.in_(self.language)
        table = self._table(
            name, (self("account"), f"{name}. {self._title()}"),
            (self("item"), 9), (self("criterion"), 44), (self("standard"), 11), (self("points"), 14),
            (self("sentence"), 84),
        )  # fmt: skip
        for row in statement_rows(ledger, self.language):
            standard = None if row.standard is None else Interval.point(row.standard)
            style = "band" if row.depth == 0 else STYLES.get(row.kind)
            cells: list[Value] = [
                printed_number(row.id),
                row.title,
                standard,
                Cell(row.points),
                "\n".join(row.sentences),
            ]
            table.put(cells, [style] if style else ["text", "text", "number", "number", "text"])
        self._finish(table)

    def receipt_sheet(self) -> None:
        """Write what the result was computed from."""
        receipt = self.standings.receipt
        titles = (self("computed"), self._title())
        table = self._table(self("source"), titles, (self("what"), 44), (self("digest"), 80))
        rows = {key: getattr(receipt, key) for key in ("engine", "covenant", "reports")}
        for name, digest in ({self(k): v for k, v in rows.items()} | dict(receipt.rules)).items():
            table.put([name, digest], ["text"])
        if self.is_large:
            table.note(say("standings.accounts_apart", self.language, MAX_ACCOUNTS))
        self._finish(table)
