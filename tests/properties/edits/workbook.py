"""Types a year into the visible cells of `covenant.xlsx`, and runs the commands of the manual."""

import csv
import re
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO

import openpyxl
from tests.properties.edits.model import ASSIGNED, COMMENDATION, DEDUCTION, FLAG, JUDGED, PERCENT, SLOT

from covenant_rules._office.cli import run

# Each worksheet is known by a hidden key that only it has.
CRITERIA = "kind"
UNITS = "merged_from"
AWARDS = "sort"
GENERAL = "meaning"
MEASURES = "unit"
SLOT_RULES = "slot.below"
SLOT_TARGETS = "slot.indicator"
REVIEW = "review.key"
FIRST_ROW = 3
BALLOT_RULES = 'denominator: members\npasses: "> 1/2"\nmanner: open\nwritten: false\nquorum: {share: none}'


class WronglyRefusedError(AssertionError):
    """An edit that should succeed got a message, or one that names another cause."""


def command(language, *words):
    """Run a command that must succeed, and return all that it printed."""
    printed = StringIO()
    with redirect_stdout(printed), redirect_stderr(printed):
        code = run([*map(str, words), "--lang", language])
    if code:
        raise WronglyRefusedError(printed.getvalue())
    return printed.getvalue()


def words_of(criterion):
    """Return the rule as the office's table words it."""
    if criterion.kind == DEDUCTION:
        return f"Mỗi trường hợp trừ {criterion.each} điểm"
    if criterion.kind == ASSIGNED:
        return f"Đạt chỉ tiêu được giao: đủ điểm; {_miss(criterion)}"
    return ""


def sentence_of(criterion):
    """Return what is typed into the yellow cell."""
    if criterion.kind == DEDUCTION:
        return words_of(criterion)
    if criterion.kind == JUDGED:
        return f"A person enters the points, from 0 to {criterion.points} points."
    return f"{question_of(criterion)}: {rule_of(criterion)}"


def rule_of(criterion):
    return f"đạt chỉ tiêu thì đủ điểm, {_miss(criterion)}."


def question_of(criterion):
    traits = "càng cao càng tốt" if criterion.more_is_better else "càng thấp càng tốt"
    if criterion.counted_in != PERCENT:
        traits += ", cộng lại"
    question = f"{criterion.question} ({criterion.counted_in})"
    return f"Hỏi “{question}”, {traits}"


def _miss(criterion):
    return "không đạt thì tính theo tỷ lệ" if criterion.in_proportion else "không đạt thì 0 điểm"


class Worksheet:
    """A worksheet whose cells are found by the keys of their columns."""

    def __init__(self, cells):
        self.cells = cells
        self.columns = {cell.value: cell.column for cell in cells[1]}

    def rows(self, key, value):
        rows = range(FIRST_ROW, self.cells.max_row + 1)
        return [row for row in rows if self.cells.cell(row, self.columns[key]).value == value]

    def row(self, key, value):
        (row,) = self.rows(key, value)
        return row

    def type(self, row, values):
        for key, value in values.items():
            self.cells.cell(row, self.columns[key]).value = value

    def append(self, values):
        self.type(self.cells.max_row + 1, values)

    def cut(self, row, count):
        values = list(self.cells.iter_rows(row, row + count - 1, values_only=True))
        self.cells.delete_rows(row, count)
        return values

    def paste(self, row, rows):
        self.cells.insert_rows(row, len(rows))
        for number, values in enumerate(rows, row):
            for column, value in enumerate(values, 1):
                self.cells.cell(number, column).value = value

    def replace_rows(self, rows):
        self.cells.delete_rows(FIRST_ROW, self.cells.max_row)
        for values in rows:
            self.append(values)


class Workbook:
    """The workbook of a *year*, open in Excel."""

    def __init__(self, folder, year, language):
        self.folder = folder
        self.path = folder / "covenant.xlsx"
        self.year = year
        self.language = language
        self._open()

    @classmethod
    def imported(cls, folder, year, language):
        """Write the year afresh, from its scoring table."""
        table = folder.with_name("bang.csv")
        rows = [["I", "Nhiệm vụ", sum(one.points for one in year.criteria), ""]]
        for heading in (None, *year.headings):
            criteria = year.under(heading)
            if heading:
                rows.append([heading.number, heading.title, sum(one.points for one in criteria), ""])
            rows += [[one.number, one.title, one.points, words_of(one)] for one in criteria]
        with table.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows([["STT", "Tiêu chí", "Điểm chuẩn", "Cách chấm"], *rows])
        command(language, "import", table, "--out", folder)
        book = cls(folder, year, language)
        book.type_setting("edition", str(year.edition))
        book.type_setting("year.from", f"{year.edition}-01-01")
        book.type_setting("year.to", f"{year.edition}-12-31")
        for criterion in year.of_kind(ASSIGNED):
            book.type_rule(criterion)
        book[UNITS].replace_rows({"title.vi": unit.title, "id": unit.id} for unit in year.units)
        book.type_slot_rules()
        book.type_slot_targets()
        book.type_award()
        book.type_tie_breaker()
        book.rewrite()
        book.type_targets(*year.of_kind(ASSIGNED))
        return book

    def _open(self):
        self.book = openpyxl.load_workbook(self.path)
        self.worksheets = [Worksheet(cells) for cells in self.book]
        # Until the workbook is written again, Review and the headers show these numbers.
        self.written = {criterion: criterion.number for criterion in self.year.criteria}
        self.headers = {}
        for cell in self[UNITS].cells[2]:
            for criterion, number in self.written.items():
                if str(cell.value).startswith((f"Target {number}:", f"Chỉ tiêu {number}:")):
                    self.headers[criterion] = cell
        self.corrected = set()
        self.is_saved = True

    def __getitem__(self, key):
        self.is_saved = False
        return next(one for one in self.worksheets if key in one.columns)

    def name_of(self, key):
        return next(one.cells.title for one in self.worksheets if key in one.columns)

    @property
    def is_renumbered(self):
        return any(self.written.get(one) != one.number for one in self.year.criteria)

    def save(self):
        if not self.is_saved:
            self.book.save(self.path)
            self.is_saved = True

    def rewrite(self):
        self.save()
        printed = command(self.language, "sheet", self.folder, "--out", self.path, "--replace")
        self._open()
        return printed

    def row_of(self, criterion):
        start = self.row_of_heading(criterion.heading) if criterion.heading else 0
        return next(row for row in self[CRITERIA].rows("title.vi", criterion.title) if row > start)

    def row_of_heading(self, heading):
        return self[CRITERIA].row("title.vi", heading.title)

    def insert_criterion(self, row, criterion, rule):
        self[CRITERIA].cells.insert_rows(row)
        self[CRITERIA].type(row, {"title.vi": criterion.title, "kind": "Tiêu chí", "rule": rule})
        self.type_numbers_and_points()

    def type_criterion(self, criterion, values):
        self[CRITERIA].type(self.row_of(criterion), values)

    def cut_criterion(self, criterion):
        """Take out the row of a criterion, and those of its lines."""
        row = self.row_of(criterion)
        lines = [*self[CRITERIA].rows("id", None), *self[CRITERIA].rows("id", "")]
        count = 1
        while row + count in lines:
            count += 1
        return self[CRITERIA].cut(row, count)

    def type_numbers_and_points(self):
        for criterion in self.year.criteria:
            self.type_criterion(criterion, {"id": criterion.number, "points": criterion.points})
        for heading in self.year.headings:
            points = sum(one.points for one in self.year.under(heading))
            self[CRITERIA].type(self.row_of_heading(heading), {"id": heading.number, "points": points})
        self[CRITERIA].type(FIRST_ROW, {"points": sum(one.points for one in self.year.criteria)})

    def type_review(self, criterion, values):
        self[REVIEW].type(self[REVIEW].row("review.number", self.written[criterion]), values)

    def confirm(self, criteria):
        for criterion in criteria:
            self.type_review(criterion, {"review.state": "Confirmed"})

    def review_cell(self, criterion, key):
        review = self[REVIEW]
        row = review.row("review.number", self.written[criterion])
        return review.cells.cell(row, review.columns[key]).value

    def type_rule(self, criterion, text=None):
        self.type_review(criterion, {"review.correction": text or sentence_of(criterion)})
        self.corrected.add(criterion)

    def shared_rules(self):
        """Return the criteria that still follow each shared row of Review, whose title lists their numbers."""
        review = self[REVIEW]
        followers = [one for one in self.year.of_kind(ASSIGNED) if one not in self.corrected]
        groups = {}
        for (cell,) in review.cells.iter_rows(min_col=2, max_col=2):
            if str(cell.value).startswith(("QUY TẮC CHUNG", "SHARED RULE")):
                numbers = re.findall(r"\d+(?:\.\d+)?", cell.value)
                groups[cell.row] = [one for one in followers if self.written[one] in numbers]
        return {row: members for row, members in groups.items() if members}

    def type_shared_rule(self, row, member):
        self[REVIEW].type(row, {"review.correction": f"Đạt chỉ tiêu thì đủ điểm, {_miss(member)}"})

    def type_numbers_of_headers(self):
        self.is_saved = False
        for criterion, cell in self.headers.items():
            if criterion in self.year.criteria:
                cell.value = re.sub(r"[\d.]+:", f"{criterion.number}:", cell.value, count=1)

    def type_targets(self, *criteria):
        units = self[UNITS]
        for criterion in criteria:
            column = self.headers[criterion].column
            for unit in self.year.units:
                target = criterion.typed(criterion.targets[unit])
                units.cells.cell(units.row("id", unit.id), column).value = float(target)

    def type_slot_rules(self):
        self[SLOT_RULES].replace_rows(
            {"slot.criterion": slot.number, "slot.below": "proportion" if slot.in_proportion else "nothing"}
            for slot in self.year.of_kind(SLOT)
        )

    def type_slot_targets(self):
        self[SLOT_TARGETS].replace_rows(
            {
                "slot.body": unit.title,
                "slot.criterion": slot.number,
                "slot.indicator": slot.question,
                "slot.unit": slot.counted_in,
                "slot.better": "higher" if slot.more_is_better else "lower",
                "slot.target": slot.targets[unit],
            }
            for unit in self.year.units
            for slot in self.year.of_kind(SLOT)
        )

    def type_award(self):
        year = self.year
        condition = f'total points: {{of: "{year.award_of.number}", is: ">= {year.award_from}"}}'
        if year.flag_excludes_commendation:
            condition += "\nnot: gets the award: Cờ"
        award = {"sort": "Award", "quota.at_most": "no limit"}
        flag = {"id": FLAG, "title.vi": "Cờ", "when": "has rank: 1\npassed the ballot: Suy tôn"}
        commendation = {"id": COMMENDATION, "title.vi": "Giấy khen", "when": condition}
        rules = f"members: {len(year.units)}\n{BALLOT_RULES}"
        ballot = {"sort": "Ballot", "title.vi": "Suy tôn", "more": rules}
        self[AWARDS].replace_rows([award | flag, award | commendation, ballot])
        self.type_votes()

    def type_votes(self):
        """Enter the count of the meeting, and leave the ballot's rules as they are."""
        year = self.year
        year.votes = min(year.votes, len(year.units))
        votes = ", ".join(f"{unit.id}: {year.votes}" for unit in year.units)
        count = f"present: {year.votes}\nvotes: {{{votes}}}"
        self[AWARDS].type(self[AWARDS].row("title.vi", "Suy tôn"), {"result": count})

    def type_tie_breaker(self):
        self.type_setting("ranking.tie_breakers", f"points of: {self.year.tie_breaker_of.number}")

    def type_setting(self, key, value):
        self[GENERAL].type(self[GENERAL].row("key", key), {"value": value})
