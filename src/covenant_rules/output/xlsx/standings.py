"""The results of a bloc as a workbook: standings, contents, stages, awards, an account of every unit."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.analysis.review import LINE, TOTAL, review
from covenant_rules.awards.conclude import conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.formula.interval import Interval
from covenant_rules.output.wording.awards import SIGNS, names_of
from covenant_rules.output.wording.review import Speaker
from covenant_rules.output.wording.standings import STATED, notes, stage_name
from covenant_rules.output.xlsx.writer import Book, Table
from covenant_rules.scoring.ledger import Accounts
from covenant_rules.scoring.scorecard import Status
from covenant_rules.scoring.subtotals import subtotals
from covenant_rules.text.language import Language, number_text, say

if TYPE_CHECKING:
    from covenant_rules.scoring.ledger import Account, Entry, Ledger
    from covenant_rules.scoring.standing import Standings
    from covenant_rules.sheet.covenant import Content


def workbook(standings: Standings, language: Language) -> bytes:
    """Return the results as an xlsx workbook: numbers as numbers, text never as a formula."""
    book = Book(standings.covenant.title.in_(language))
    writer = _Writer(standings, language, book)
    writer.standings_sheet()
    for content in standings.covenant.contents:
        writer.content_sheet(content)
    if len(standings.bloc.stages) > 1:
        writer.stages_sheet()
    if standings.bloc.awards is not None:
        writer.awards_sheet()
    accounts = Accounts(standings.bloc, standings.stage)
    for result in standings:
        writer.account_sheet(accounts.of(result.card))
    writer.receipt_sheet()
    return book.data()


@frozen
class _Writer:
    standings: Standings
    language: Language
    book: Book

    def __call__(self, key: str, *values: object) -> str:
        return say(f"papers.{key}", self.language, *values)

    def _title(self) -> str:
        stage = self("stage", stage_name(self.standings.stage))
        return f"{self.standings.covenant.title.in_(self.language)}, {stage}"

    def _table(
        self, name: str, titles: tuple[str, str], *heads: tuple[str, int], exact: bool = True
    ) -> Table:
        rounding = self.standings.covenant.rounding
        return Table(self.book, name, titles, heads, rounding, self.language, exact=exact)

    def _finish(self, table: Table) -> None:
        table.finish(f"{self._title()} · {self.standings.receipt.reports[7:19]}")

    def standings_sheet(self) -> None:
        """Write the standings, content by content, with what has to be said about them."""
        contents, language = self.standings.covenant.contents, self.language
        table = self._table(
            self("standings"), (self("heading"), self._title()),
            (say("standings.rank", language), 8), (say("standings.unit", language), 34),
            *((self("content", content.id), 12) for content in contents),
            *((say(f"standings.{key}", language), 12) for key in ("bonus", "penalty", "total")),
            (self("status"), 18),
        )  # fmt: skip
        styles = ["center", "text", *["number"] * (2 + len(contents)), "strong_number", "center"]
        for result in self.standings:
            card = result.card
            scores = [card.contents[content.id] for content in contents]
            stated = [self("content", c.id) for c in contents if card.contents[c.id].stated]
            table.put(
                [
                    result.position.shown,
                    card.title.in_(language),
                    *(score.points for score in scores),
                    card.bonus,
                    card.penalty,
                    None if card.status is Status.NOT_CLASSIFIED else card.total,
                    say(f"standings.status_{card.status}", language),
                ],
                styles,
                self("stated", ", ".join(stated)) if stated else "",
            )
        for content in contents:
            points = number_text(content.points, language)
            table.note(f"{self('content', content.id)}: {content.title.in_(language)} ({points})")
        self._notes(table)
        self._finish(table)

    def _notes(self, table: Table) -> None:
        """Write what has to be said under a table; stated points are named there, not marked."""
        for said in notes(self.standings):
            words = said.in_(self.language).removeprefix(f"{STATED} ")
            table.note(words[:1].upper() + words[1:])

    def content_sheet(self, content: Content) -> None:
        """Write the criteria of one content, a column for each unit."""
        cards = [result.card for result in self.standings]
        title = f"{content.title.in_(self.language)}. {self._title()}"
        table = self._table(
            self("content", content.id), (self("points_of", content.id), title),
            (self("item"), 8), (self("criterion"), 44), (self("standard"), 11),
            *((card.title.in_(self.language), 15) for card in cards),
        )  # fmt: skip
        unit_sums = [subtotals(card) for card in cards]
        for headings, criterion in content.outline():
            for heading in headings:
                label = (heading.id, heading.title.in_(self.language))
                earned = [by_heading.get(heading.id, "—") for by_heading in unit_sums]
                table.put([*label, Interval.point(heading.points), *earned], ["strong"])
            scores = [  # nothing stands where those of the content were stated as a whole
                "—" if card.contents[content.id].stated else card.criteria[criterion.id].points
                for card in cards
            ]
            named, standard = criterion.title.in_(self.language), Interval.point(criterion.points)
            table.put([criterion.id, named, standard, *scores], ["center", "text", "number"])
        sums = [card.contents[content.id].points for card in cards]
        table.put([content.id, self("sum"), Interval.point(content.points), *sums], ["band"])
        self._notes(table)
        self._finish(table)

    def stages_sheet(self) -> None:
        """Write every unit's points at every stage, and what changed."""
        found = review(self.standings.bloc)
        speaker = Speaker(found)
        names = [name.in_(self.language) for name in speaker.names]
        deltas = [self("delta", b, a) for a, b in pairwise(names)]
        title = self.standings.covenant.title.in_(self.language)
        table = self._table(
            self("stages"), (self("stages_heading"), title),
            (self("item"), 9), (self("title"), 50), *((name, 14) for name in (*names, *deltas)),
        )  # fmt: skip
        for unit in found.units:
            for row in unit.rows:
                if row.kind == LINE:
                    continue
                total = row.kind == TOTAL
                named = (unit.title if total else row.title).in_(self.language)
                styles = ["band"] if total else ["text", "text", "number"]
                table.put([row.node, named, *row.points, *row.deltas], styles)
            for said in speaker.notes(unit):
                table.note(f"- {said.in_(self.language)}")
        self._finish(table)

    def awards_sheet(self) -> None:
        """Write every decision about classes and awards, with its reasons."""
        found = conclude(self.standings)
        names, elected = names_of(found), {one.id for one in found.policy.awards if one.elected}
        title = self.standings.covenant.title.in_(self.language)
        table = self._table(
            self("awards"), (self("awards_heading"), title),
            (self("award"), 40), (self("who"), 42), (self("state"), 18), (self("why"), 66),
            exact=False,
        )  # fmt: skip
        for one in found.verdicts:
            given, kind = one.state is State.GIVEN, one.sort
            if kind == "award" and one.name in elected:
                kind = "election"
            state = self(f"given_{kind}") if given else say(f"awards.{one.state}", self.language)
            why = "\n".join(f"{SIGNS[r.state]} {r.says.in_(self.language)}" for r in one.reasons)
            style = "strong" if given else "text"
            award, who = found.policy.title(one.name), names[one.who]
            cells = [award.in_(self.language), who.in_(self.language), state, why]
            table.put(cells, [style, style, style, "text"])
        self._finish(table)

    def account_sheet(self, ledger: Ledger) -> None:
        """Write the account of one unit: every entry that its points consist of."""
        name = ledger.card.title.in_(self.language)
        table = self._table(
            name, (self("account"), f"{name}. {self._title()}"),
            (self("item"), 9), (self("text"), 48), (self("standard"), 11), (self("points"), 12),
            (self("facts"), 44), (self("steps"), 36),
        )  # fmt: skip
        for content in ledger.chapters():
            self._node(table, content.account, "band")
            for part in content.parts:
                for account in (*part.headings, part.account):
                    self._node(table, account, "strong")
                self._entries(table, part.entries)
            self._entries(table, content.entries)
        self._entries(table, ledger.rest, f"{self('whole')}: ")
        table.put(["", self("total"), None, ledger.card.total, "", ""], ["band"])
        self._finish(table)

    def _node(self, table: Table, node: Account, style: str) -> None:
        standard, title = Interval.point(node.standard), node.title.in_(self.language)
        table.put([node.id, title, standard, node.points, "", ""], [style])

    def _entries(self, table: Table, entries: Sequence[Entry], before: str = "") -> None:
        for entry in entries:
            facts = "\n".join(self._facts(entry))
            steps = "\n".join(step.in_(self.language) for step in entry.steps)
            words = f"{before}{entry.text.in_(self.language)}"
            styles = ["center", "aside", "number", "number", "aside"]
            table.put(["", words, None, entry.points, facts, steps], styles)

    def _facts(self, entry: Entry) -> Iterator[str]:
        for fact in entry.facts:
            place = f" ({fact.place})" if fact.place else ""
            yield f"{fact.title.in_(self.language)}: {fact.value.in_(self.language)}{place}"

    def receipt_sheet(self) -> None:
        """Write what the result was computed from."""
        receipt = self.standings.receipt
        titles = (self("computed"), self._title())
        table = self._table(self("source"), titles, (self("what"), 44), (self("digest"), 80))
        rows = {key: getattr(receipt, key) for key in ("engine", "covenant", "reports")}
        for name, digest in ({self(k): v for k, v in rows.items()} | dict(receipt.rules)).items():
            table.put([name, digest], ["text"])
        self._finish(table)
