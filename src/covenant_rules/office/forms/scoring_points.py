"""One column of a filled scoring table: the points of each criterion, held against the printed sums."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Effect, Line
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.tabular.cells import NOT_APPLICABLE, STATED, Cell, Origin
from covenant_rules.files.tabular.values import parse_points
from covenant_rules.formula.tree import Symbol, amount, evaluate
from covenant_rules.model.caps import Parts, apply_caps_stepwise
from covenant_rules.model.terms import Combine
from covenant_rules.office.forms.scoring_columns import Scorer
from covenant_rules.office.forms.scoring_rows import Matching, Node, nodes_of, title_key
from covenant_rules.office.scoring_tables.printed import match_points, parse_figure
from covenant_rules.office.scoring_tables.rows import PrintedRow
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.diagnostics import Diagnostic, NumberError, Span, diagnostic
from covenant_rules.text.language import Text, fold_for_search
from covenant_rules.text.names import clean_name

UNKNOWN_ROW = "E955"
ROWS_CONTRADICT = "E956"
SEVERAL_LEVELS = "E957"
OUT_OF_RANGE = "E960"
UNCLEAR_SIGN = "E961"
ADDED_WRONGLY = "W955"
ROWS_LEFT_EMPTY = "W956"

FINEST_STEP = Fraction(1, 10_000)
HALF_A_HUNDREDTH = Fraction(1, 200)  # sums are usually printed with two decimals
MAX_NAMED = 12
_BLANK = re.compile(r"[-–—.…_/ ]*")
_TICKS = frozenset("xX×•✓✔√☑☒")
_EXEMPT = ("khong ap dung", "kad", "n/a", "mien")


def entered_line(criterion: Criterion) -> Line | None:
    """Return the only line of a criterion whose points a person enters as one measure."""
    lines = [*criterion.lines]
    if len(lines) != 1 or lines[0].rule.id != "core.graded":
        return None
    return lines[0] if isinstance(lines[0].sources["given"].node, Symbol) else None


@define
class ColumnReader:
    """Reads the scores of one unit at one stage; *columns* says where each table has them."""

    covenant: Covenant
    matching: Matching
    columns: Mapping[ScoringTable, int]
    scorer: Scorer
    unit_title: Text
    problems: list[Diagnostic]
    points: dict[Node, Fraction] = field(factory=dict)

    def read(self) -> list[Cell]:
        """Return a cell for each criterion that has points, and report all that is wrong."""
        for row in self.matching.strangers:
            if match_points(self._text(row)) and self._score(row):
                self._report(UNKNOWN_ROW, row, title=row.title[:80])
        nodes = nodes_of(self.covenant)
        cells: list[Cell] = []
        missing = []
        stated = {node for node in nodes if self._is_stated_whole(node)}
        for node in nodes:
            if node in stated:
                cells += self._stated_content(node)
            elif isinstance(node.part, Criterion) and node.parents[-1] not in stated:
                if node.part.points and not any(map(self._text, self._rows(node))):
                    missing.append(node)
                else:
                    cells += self._criterion(node, node.part)
        if missing:
            self._report_missing(missing)
        self._add_up([node for node in nodes if node not in stated])
        self._check_totals(nodes)
        return cells

    # Cells

    def _position(self, row: PrintedRow) -> tuple[int, int]:
        return row.table.origin(row.number, self.columns.get(row.table, row.table.columns.text))

    def _span(self, row: PrintedRow) -> Span:
        return row.table.grid.span(*self._position(row))

    def _report(self, code: str, row: PrintedRow, **values: Text | Fraction | str) -> None:
        self.problems.append(
            diagnostic(code, self._span(row), related=(), suggestion=None, **values)
        )

    def _text(self, row: PrintedRow) -> str:
        text = row.cell(self.columns.get(row.table, 0))
        return "" if _BLANK.fullmatch(text) else text

    def _score(self, row: PrintedRow) -> Fraction | None:
        """Return the number in a row; None where it is empty, or no number, which is reported."""
        text = self._text(row)
        if not text:
            return None
        value = row.table.grid.value(*self._position(row))
        if isinstance(value, str):
            earned, _, out_of = text.partition("/")
            if row.points and out_of and parse_figure(out_of.strip()) == row.points:  # `8/10`
                text = earned
            value = re.sub(r"^[-–−] ?", "-", re.sub(r"^\+ ?| ?(điểm|đ)$", "", clean_name(text)))
            if text == row.points_text and row.points is not None:
                return row.points
        try:
            return parse_points(value, abs(row.points or Fraction()))
        except NumberError as error:
            self.problems += [
                evolve(problem, span=self._span(row)) for problem in error.diagnostics
            ]
            return None

    def _cell(self, row: PrintedRow, key: str, value: object, note: str = "") -> Cell:
        table = row.table
        remarks = (row.cell(column) for column in table.remark_columns)
        note = "\n".join(filter(None, [note, *remarks]))
        measure = id_at_period(key, self.scorer.period or None)
        origin = Origin(table.grid)
        return Cell(
            self.scorer.unit, self.scorer.stage, measure, value, note, origin, *self._position(row)
        )

    # Criteria

    def _rows(self, node: Node) -> list[PrintedRow]:
        """Return the row of a criterion, then those of its levels and rules."""
        if node not in self.matching.rows:
            return []
        # Words in a row without points are a remark, or a signature under the table.
        details = self.matching.details.get(node, ())
        scored = (
            row
            for row in details
            if row.points is not None or _sign(row) or match_points(self._text(row))
        )
        return [self.matching.rows[node], *scored]

    def _is_stated_whole(self, node: Node) -> bool:
        """Say whether a content has points while none of its rows has."""
        if node.parents or not any(map(self._text, self._rows(node))):
            return False
        inside = (inner for inner in self.matching.rows if node in inner.parents)
        return not any(self._text(row) for inner in inside for row in self._rows(inner))

    def _stated_content(self, node: Node) -> Iterator[Cell]:
        row = self.matching.rows[node]
        score = self._score(row)
        if score is not None:
            self.points[node] = -abs(score) if _only_takes(node) else score
            yield self._cell(row, f"{STATED}:{node.part.id}", self.points[node])

    def _criterion(self, node: Node, criterion: Criterion) -> Iterator[Cell]:
        rows = self._rows(node) or [next(iter(self.matching.rows.values()))]
        if fold_for_search(self._text(rows[0])) in _EXEMPT:
            yield self._cell(
                rows[0], f"{NOT_APPLICABLE}:{criterion.id}", "yes", self._text(rows[0])
            )
            return
        points = self._points(node, criterion)
        if points is None:
            return
        row = next(filter(self._text, rows), rows[0])
        line = entered_line(criterion)
        entered = -points if _only_takes(node) else points
        if line is not None and not 0 <= entered <= line.points:
            values = {"value": entered, "points": line.points}
            self._report(OUT_OF_RANGE, row, unit=self.unit_title, node=criterion.id, **values)
            return
        self.points[node] = points
        # A formula of Excel has more decimals than a person enters: they count as they are.
        if line is None or (line.settings.get("step") == FINEST_STEP and points % FINEST_STEP):
            yield self._cell(row, f"{STATED}:{criterion.id}", points)
        else:
            yield self._cell(row, line.measures[0], entered)

    def _points(self, node: Node, criterion: Criterion) -> Fraction | None:
        """Return what a criterion's own row says, or else the rows under it; None after an error."""
        rows = self._rows(node)
        filled = [row for row in rows if self._text(row)]
        scores = self._ticked_level(rows[1:])
        written = [row for row in filled if row not in scores]
        scores |= {row: score for row in written if (score := self._score(row)) is not None}
        if len(scores) < len(filled):
            return None
        if not scores:  # an empty bonus or penalty is none
            return Fraction()
        if _only_takes(node):
            scores = {row: -abs(score) for row, score in scores.items()}
        head = rows[0]
        own = scores.pop(head, None)
        signs = {
            row: -1 if score < 0 else _sign(row) or self._sign_of_line(row, criterion)
            for row, score in scores.items()
        }
        if not any(scores.values()) and len(written) == len(filled):
            is_kept = own is None and all(signs.values())
            return criterion.points if is_kept else own or Fraction()
        levels = [score for row, score in scores.items() if not signs[row]]
        changes = [abs(score) * signs[row] for row, score in scores.items() if signs[row]]
        unclear = [row for row in scores if not signs[row] and row.points is None]
        if unclear and any(line.effect is Effect.PENALTY for line in criterion.lines):
            self._report(UNCLEAR_SIGN, unclear[0], node=criterion.id)
            return None
        awards = [line for line in criterion.lines if line.effect is Effect.AWARD]
        is_choice = bool(awards) and all(
            line.rule.id in ("core.levels", "core.banded") for line in awards
        )
        if is_choice and sum(map(bool, levels)) > len(awards):
            self._report(SEVERAL_LEVELS, filled[-1], node=criterion.id)
            return None
        base = sum(levels, Fraction()) if levels else criterion.points
        derived = _capped(base, changes, criterion)
        # The row of the criterion has its points either before the bonuses and penalties, or after.
        if own in (None, base, derived, base + sum(changes)):
            return derived
        self._report(ROWS_CONTRADICT, head, node=criterion.id, value=own or Fraction(), sum=derived)
        return None

    def _ticked_level(self, details: Sequence[PrintedRow]) -> dict[PrintedRow, Fraction]:
        """Return the one level that has a tick, with its points. Several crosses may mean `leave empty`."""
        levels = {row: row.points for row in details if row.points is not None and row.points >= 0}
        marked = [*filter(self._text, levels)]
        if len(levels) > len(marked) == 1 and self._text(marked[0]) in _TICKS:
            return {marked[0]: levels[marked[0]]}
        return {}

    def _sign_of_line(self, row: PrintedRow, criterion: Criterion) -> int:
        """Return -1 or 1 where a penalty or bonus of the covenant has the title of *row*, else 0."""
        signs = {Effect.PENALTY: -1, Effect.BONUS: 1}
        if row.points == criterion.points:  # the best level may name what is taken from it
            return 0
        for line in criterion.lines:
            measures = filter(None, map(self.covenant.measures.get, line.measures))
            if row.title and any(
                title_key(measure.title.vi).endswith(title_key(row.title)) for measure in measures
            ):
                return signs.get(line.effect, 0)
        return 0

    def _report_missing(self, nodes: Sequence[Node]) -> None:
        rows = self.matching.rows
        row = next((rows[node] for node in nodes if node in rows), next(iter(rows.values())))
        names = [node.part.id for node in nodes]
        if len(names) > MAX_NAMED:
            names[MAX_NAMED:] = ["…"]
        table, column = next(iter(self.columns.items()))
        header = " ".join(table.headers[column])
        self._report(
            ROWS_LEFT_EMPTY, row, unit=self.unit_title, column=header, nodes=", ".join(names)
        )

    # Sums

    def _add_up(self, nodes: Sequence[Node]) -> None:
        """Work out each heading and content from its criteria, and compare it with what is printed."""
        leaves: dict[Node, list[Node]] = {}
        for node in nodes:
            if node.is_criterion:
                for parent in node.parents:
                    leaves.setdefault(parent, []).append(node)
        for node, criteria in leaves.items():
            content = node.part if isinstance(node.part, Content) else None
            if not all(leaf in self.points for leaf in criteria):
                continue
            if content is not None and content.combine is not Combine.SUM:
                continue
            base = sum((self.points[leaf] for leaf in criteria if leaf.part.points), Fraction())
            changes = [self.points[leaf] for leaf in criteria if not leaf.part.points]
            plain = base + sum(changes)
            self.points[node] = plain if content is None else _capped(base, changes, content)
            if node in self.matching.rows:
                self._compare(self.matching.rows[node], [self.points[node], plain])

    def _check_totals(self, nodes: Sequence[Node]) -> None:
        if self.covenant.combine is not Combine.SUM:
            return
        contents = [node for node in nodes if not node.parents]
        for row, last in self.matching.totals:
            around = (last, *last.parents) if last else ()
            above = contents[: contents.index(around[-1]) + 1] if around else contents
            # A total may be of the sections so far, of all, or of the one that it closes.
            readings = [above, contents]
            if "+" in row.title or "chuan" in fold_for_search(
                row.title
            ):  # it may leave out the bonuses
                readings.append([node for node in above if node.part.points])
            readings += [[node] for node in reversed(around) if not node.is_criterion]
            fitting = [
                group for group in readings if sum(node.part.points for node in group) == row.points
            ]
            readings = fitting or readings
            if all(node in self.points for group in readings for node in group):
                sums = [
                    sum((self.points[node] for node in group), Fraction()) for group in readings
                ]
                self._compare(row, sums)

    def _compare(self, row: PrintedRow, sums: Sequence[Fraction]) -> None:
        # A sum counts for nothing, so words or a formula without a value in its place stop nothing.
        printed = self._score(row) if self._text(row).lstrip("+-–− ")[:1].isdigit() else None
        if printed is None:
            return
        if all(abs(abs(printed) - abs(total)) > HALF_A_HUNDREDTH for total in sums):
            title = f"{row.label.number} {row.title[:80]}".strip()
            self._report(
                ADDED_WRONGLY, row, unit=self.unit_title, title=title, printed=printed, sum=sums[0]
            )


def _only_takes(node: Node) -> bool:
    """Say whether a node has nothing but penalties, which units write with or without a minus."""
    part = node.part
    criteria = part.criteria if isinstance(part, Content) else [part]
    lines = (line for inner in criteria if isinstance(inner, Criterion) for line in inner.lines)
    return {line.effect for line in lines} - {Effect.VETO} == {Effect.PENALTY}


def _sign(row: PrintedRow) -> int:
    """Return -1 for a row that prints a penalty, 1 for a bonus, and 0 for a level or part."""
    if row.points is not None:
        return -1 if row.points < 0 else 0
    bonus = row.cell(row.table.columns.bonus)
    is_loss = re.search(r"\btrừ:? \(?\d", row.text, re.IGNORECASE) or bonus.startswith("-")
    return -1 if is_loss or row.cell(row.table.columns.penalty) else int(bool(bonus))


def _capped(base: Fraction, changes: Sequence[Fraction], node: Content | Criterion) -> Fraction:
    """Return *base* with its bonuses and penalties, under the limits of *node*."""
    bonus = sum((change for change in changes if change > 0), Fraction())
    penalty = bonus - sum(changes)
    parts = Parts(amount(base), amount(bonus), amount(penalty))
    steps = [parts, *(limited for _, limited in apply_caps_stepwise(parts, node.limits))]
    return evaluate([steps[-1].points], {})[0]
