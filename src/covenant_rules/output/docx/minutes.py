"""The draft minutes of the meeting that scores a bloc, as a Word document ready to be completed and signed.

The layout follows decree 30/2020/NĐ-CP on the form of administrative documents: A4, Times New Roman, the
name of the state and its motto on the right, number and date, those present, proceedings, signatures. What
only the meeting knows is left blank.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from io import BytesIO
from typing import TYPE_CHECKING, Any

from attrs import frozen

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.output.atomic_write import rezipped
from covenant_rules.output.wording.awards import names_of, receivers
from covenant_rules.output.wording.standings import amounts, notes, stage_name
from covenant_rules.text.diagnostics import from_extra
from covenant_rules.text.language import Language, Text, number_text, say

if TYPE_CHECKING:
    from covenant_rules.scoring.standing import Standings
    from covenant_rules.sheet.covenant import Content

with from_extra("report"):
    from docx import Document
    from docx.enum.text import WD_ALIGN_PARAGRAPH as ALIGN
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn
    from docx.shared import Mm, Pt
    from docx.table import Table, _Cell
    from docx.text.paragraph import Paragraph

FONT, SIZE, SMALL = "Times New Roman", 13, 11
MARGINS = {"top_margin": 20, "bottom_margin": 20, "left_margin": 30, "right_margin": 15}
WIDTH = 210 - 30 - 15  # millimetres of text
MOST_NUMBERS = 6  # columns of points that a page in portrait has room for
ROOM_TO_SIGN = 14  # millimetres
MOST_TOGETHER = 12  # units whose signatures stand on one page
RANK, LEAST_NAME = 14, 34  # millimetres for the rank and for the name of a unit
DOTS = "………"
_SUMS = ("bonus", "penalty", "total")


def minutes(standings: Standings, language: Language) -> bytes:
    """Return the draft minutes as a docx document."""
    receipt = standings.receipt
    letter = Letter(say("minutes.computed", language, receipt.engine, receipt.reports[:19]))
    concluded = None if standings.bloc.awards is None else conclude(standings)
    names = {} if concluded is None else names_of(concluded)
    writer = _Writer(standings, language, letter, concluded, names)
    writer.head()
    writer.present()
    writer.results()
    writer.proposals()
    writer.signatures()
    return letter.data()


@frozen
class _Writer:
    standings: Standings
    language: Language
    letter: Letter
    concluded: Conclusions | None
    names: dict[str, Text]

    def __call__(self, key: str, *values: object) -> str:
        return say(f"minutes.{key}", self.language, *values)

    def head(self) -> None:
        """Write state and office, number and date, and what was met about."""
        write, covenant = self.letter.paragraph, self.standings.covenant
        left, right = self.letter.side_by_side(66, 99)
        centred(left, self("over"), size=12)
        centred(left, self("bloc"), size=12, bold=True)
        centred(left, "_______", size=12)
        centred(left, self("number"))
        centred(right, self("nation"), size=12, bold=True)
        centred(right, self("motto"), bold=True)
        centred(right, "______________________", size=12)
        centred(right, self("place"), italic=True)
        write(self("minutes"), bold=True, align="center", size=14, before=12)
        write(self("about"), bold=True, align="center")
        write(covenant.title.in_(self.language), bold=True, align="center")
        write(self("stage", stage_name(self.standings.stage)), align="center")
        if self.standings.bloc.illustrative:
            write(self("made_up"), bold=True, italic=True, align="center")

    def present(self) -> None:
        """Write when and where the meeting began, and who was there."""
        write = self.letter.paragraph
        write(self("starts"))
        write(self("where"))
        write(f"{self('present')}:", bold=True)
        for key in ("chair", "secretary", "members"):
            write(f"- {self(key)}")
        heads = [self("no"), self("unit"), self("person")]
        self.letter.table(heads, [[*row, ""] for row in self._units()], [12, 78, 75], "clc")
        write(f"- {self('absent')}", before=6)

    def _units(self) -> list[list[str]]:
        """Return the units, numbered in the order of registration."""
        titles = (one.title.in_(self.language) for one in self.standings.bloc.registrations)
        return [[str(number), title] for number, title in enumerate(titles, start=1)]

    def results(self) -> None:
        """Write the standings with what has to be said about them, and room for opinions."""
        write, language = self.letter.paragraph, self.language
        title, contents = self.standings.covenant.title, self.standings.covenant.contents
        write(f"{self('course')}:", bold=True, before=6)
        write(self("results"), bold=True)
        named = title.in_(language)
        named = named[:1].lower() + named[1:]
        write(self("weighed", named, len(self.standings)), align="justify")
        beside = len(contents) + len(_SUMS) <= MOST_NUMBERS
        self._numbers([*(contents if beside else ()), *_SUMS])
        if not beside:
            for first in range(0, len(contents), MOST_NUMBERS):
                write(self("by_content"), before=6)
                self._numbers(contents[first : first + MOST_NUMBERS])
        for content in contents:
            write(f"{self('content', content.id)}: {content.title.in_(language)}", size=SMALL)
        for said in notes(self.standings):
            write(said.in_(language), size=SMALL, italic=True)
        write(self("opinions"), bold=True, before=6)
        for _ in range(3):
            write(DOTS * 11)

    def _numbers(self, of: Sequence[Content | str]) -> None:
        """Write a table of the units with a column *of* each content, or sum such as the total."""
        columns = [self._column(what) for what in of]
        most = (WIDTH - RANK - LEAST_NAME) // len(columns)
        widths = [min(_wide(head, cells), most) for head, cells in columns]
        rows = [
            [result.position.shown, result.card.title.in_(self.language), *cells]
            for result, *cells in zip(self.standings, *(cells for _, cells in columns), strict=True)
        ]
        heads = [say("standings.rank", self.language), self("unit"), *(head for head, _ in columns)]
        widths = [RANK, WIDTH - RANK - sum(widths), *widths]
        self.letter.table(heads, rows, widths, "cl" + "r" * len(columns))

    def _column(self, what: Content | str) -> tuple[str, list[str]]:
        """Return head and points of a content, or of the bonus, the penalty or the total."""
        shown = amounts(self.standings, what, self.language)
        if isinstance(what, str):
            return say(f"standings.{what}", self.language), shown
        return f"{self('content', what.id)} ({number_text(what.points, self.language)})", shown

    def proposals(self) -> None:
        """Write what was counted, who is proposed for what, and how the meeting ended."""
        write, ballots = self.letter.paragraph, list(self._ballots())
        if ballots:
            write(self("votes"), bold=True, before=6)
            for said in ballots:
                write(f"- {said}", align="justify")
        write(self("proposals", "IV." if ballots else "III."), bold=True, before=6)
        write(self("agreed"), align="justify")
        for said in self._proposed():
            write(f"- {said}", align="justify")
        write(self("ends"), align="justify", before=6)

    def _ballots(self) -> Iterator[str]:
        """Yield what was counted at every ballot, and who is elected."""
        if self.concluded is None:
            return
        policy = self.concluded.policy
        for ballot, count in policy.year.ballots.items():
            title = policy.title(ballot).in_(self.language)
            voted = [self("voted", self._name(who), n) for who, n in (count.votes or {}).items()]
            voted += [self("passed", self._name(who)) for who in count.stated]
            yield self("ballot", title, count.present or DOTS, "; ".join(voted))
        yield from self._decided(self.concluded, elected=True)

    def _proposed(self) -> Iterator[str]:
        """Yield who is proposed for what; blanks where no policy decides it."""
        found = self.concluded
        if found is None or not found.policy.decisions:
            yield from (self(key) for key in ("flag", "commendation", "others"))
            return
        yield from self._decided(found, elected=False)
        for one in found.policy.classes:
            members = [self._name(unit) for unit, name in found.classes.items() if name == one.id]
            if members:
                yield self("classes", one.title.in_(self.language), ", ".join(members))
        yield self("others")

    def _decided(self, found: Conclusions, *, elected: bool) -> Iterator[str]:
        """Yield who gets each award, or is elected to each office, and of whom it is not decided."""
        for rule in found.policy.awards:
            if rule.elected is not elected:
                continue
            given, undecided = (", ".join(map(self._name, who)) for who in receivers(found, rule))
            told = [given, self("open", undecided) if undecided else ""]
            said = "; ".join(filter(None, told)) or self("nobody")
            yield f"{rule.title.in_(self.language)}: {said}"

    def _name(self, who: str) -> str:
        return self.names[who].in_(self.language) if who in self.names else who

    def signatures(self) -> None:
        """Write where chair, secretary and all units sign."""
        left, right = self.letter.side_by_side(82, 83)
        for cell, who, how in ((left, "by_secretary", "sign"), (right, "by_chair", "seal")):
            centred(cell, self(who), bold=True)
            centred(cell, self(how), italic=True)
            centred(cell, "", "", "", "")
        self.letter.paragraph(self("units_sign"), bold=True, align="center", before=6)
        rows = [[*row, "", ""] for row in self._units()]
        heads = [self("no"), self("unit"), self("person"), self("signature")]
        together = len(rows) <= MOST_TOGETHER
        self.letter.table(
            heads, rows, [12, 63, 50, 40], "clcc", height=ROOM_TO_SIGN, whole=together
        )
        self.letter.paragraph(self("to"), bold=True, italic=True, size=12, before=10)
        self.letter.paragraph(self("to_whom"), size=SMALL)


def _wide(head: str, cells: Sequence[str]) -> int:
    """Return how many millimetres a column of points needs: its amounts, and the words of its head in bold."""
    amounts = max(map(len, cells), default=0)
    return max(2 * amounts, *(-(-5 * len(part) // 2) for part in head.split())) + 4


class Letter:
    """A Word document that is being written; what is written goes to its end."""

    def __init__(self, footer: str) -> None:
        """Begin an empty document; *footer* stands small under every page."""
        self.document = Document()
        section, style = self.document.sections[0], self.document.styles["Normal"]
        section.page_width, section.page_height = Mm(210), Mm(297)
        for name, millimetres in MARGINS.items():
            setattr(section, name, Mm(millimetres))
        style.font.name, style.font.size = FONT, Pt(SIZE)
        style.element.rPr.rFonts.set(qn("w:eastAsia"), FONT)
        style.paragraph_format.space_after = Pt(4)
        section.different_first_page_header_footer = True  # the first page bears no number
        number = section.header.paragraphs[0]
        put(number, "", "center")
        page = OxmlElement("w:fldSimple")  # a field that Word fills in
        page.set(qn("w:instr"), "PAGE")
        number._p.append(page)  # noqa: SLF001  (python-docx has no fields)
        for part in (section.footer, section.first_page_footer):
            put(part.paragraphs[0], footer, size=8, italic=True)

    def data(self) -> bytes:
        """Return the whole file."""
        stream = BytesIO()
        self.document.save(stream)
        return rezipped(stream.getvalue())

    def paragraph(self, words: str, *, before: int = 0, **looks: Any) -> None:
        """Write a paragraph, *before* points under the one above; for *looks* see `put`.

        One in bold is a heading, and stays with what follows it.
        """
        found = self.document.add_paragraph()
        found.paragraph_format.keep_with_next = bool(looks.get("bold"))
        if before:
            found.paragraph_format.space_before = Pt(before)
        put(found, words, **looks)

    def side_by_side(self, left: int, right: int) -> tuple[_Cell, _Cell]:
        """Return two cells without borders, of the given widths in millimetres."""
        row = self._grid([left, right], 1).rows[0]
        _mark(row, "w:cantSplit")
        one, other = row.cells
        return one, other

    def _grid(self, widths: Sequence[int], rows: int) -> Table:
        table: Table = self.document.add_table(rows=rows, cols=len(widths))
        table.autofit = False
        for column, width in zip(table.columns, widths, strict=True):
            column.width = Mm(width)  # LibreOffice looks here, Word at the cells
        for row in table.rows:
            for cell, width in zip(row.cells, widths, strict=True):
                cell.width = Mm(width)
        return table

    def table(
        self,
        heads: Sequence[str],
        rows: Sequence[Sequence[str]],
        widths: Sequence[int],
        aligned: str,
        *,
        height: int = 0,
        whole: bool = False,
    ) -> None:
        """Write a table with borders; its head is repeated on every page, no row is torn apart.

        Args:
            heads: the first row.
            rows: the others.
            widths: in millimetres.
            aligned: a letter for each column: `l`, `c` or `r`.
            height: of a row, in millimetres, where it has to be signed in.
            whole: whether all rows stay on one page.
        """
        table = self._grid(widths, 1 + len(rows))
        table.style = "Table Grid"
        sides = {"c": "center", "l": "left", "r": "right"}
        for number, (row, texts) in enumerate(zip(table.rows, [heads, *rows], strict=True)):
            _mark(row, "w:cantSplit")
            if number == 0:
                _mark(row, "w:tblHeader")
            elif height:
                row.height = Mm(height)
            for cell, words, side in zip(row.cells, texts, aligned, strict=True):
                paragraph = cell.paragraphs[0]
                paragraph.paragraph_format.space_after = Pt(0)
                paragraph.paragraph_format.keep_with_next = whole and number < len(rows)
                put(
                    paragraph,
                    words,
                    sides["c" if number == 0 else side],
                    size=SMALL,
                    bold=number == 0,
                )


def _mark(row: Any, name: str) -> None:
    row._tr.get_or_add_trPr().append(OxmlElement(name))  # noqa: SLF001  (python-docx has no name for it)


def put(
    paragraph: Paragraph,
    words: str,
    align: str = "left",
    *,
    size: int = SIZE,
    bold: bool = False,
    italic: bool = False,
) -> None:
    """Write *words* into a paragraph, without control characters, which no document holds."""
    paragraph.alignment = getattr(ALIGN, align.upper())
    run = paragraph.add_run("".join(c for c in words if c >= " " or c in "\n\t"))
    run.bold, run.italic, run.font.size = bold, italic, Pt(size)


def centred(cell: _Cell, *lines: str, **looks: Any) -> None:
    """Write centred lines into a cell, under what stands there; for *looks* see `put`."""
    for words in lines:
        fresh = len(cell.paragraphs) == 1 and not cell.paragraphs[0].runs
        paragraph = cell.paragraphs[0] if fresh else cell.add_paragraph()
        paragraph.paragraph_format.space_after = Pt(0)
        put(paragraph, words, "center", **looks)
