"""Read one column of a filled scoring table: the points of each criterion, checked against the printed sums.

A node's `item` is its object in the covenant, and its `parents` go from the innermost out to the content. The `points`
of a row or an item are its standard points, and a *score* is what was written in the column.

A score goes into the report as stated points. But a *graded* criterion has a measure for the points that a person
gives, and there the score is that figure.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules._common.diagnostics import Diagnostic, NumberError, Span, diagnostic
from covenant_rules._common.language import Text, fold_for_search
from covenant_rules._common.names import clean_name
from covenant_rules._common.refusals import of_report
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import (
    FULL_RULE,
    Content,
    Covenant,
    Criterion,
    Effect,
    Line,
)
from covenant_rules._engine.compiled.posts import may_be_claimed
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import declared_title
from covenant_rules._engine.formula.tree import Symbol, amount, evaluate
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.scoring.combining import limited, summed
from covenant_rules._load.forms.doubtful_scores import (
    fit_standard,
    possible_subtotals,
    printed_signs,
)
from covenant_rules._load.forms.scoring_columns import Scorer
from covenant_rules._load.forms.scoring_lists import has_bonus, lists_among, prints_plain_amount
from covenant_rules._load.forms.scoring_rows import Matching, Node, nodes_of, title_key
from covenant_rules._load.scoring_tables.header import Hint
from covenant_rules._load.scoring_tables.printed import match_points, parse_figure
from covenant_rules._load.scoring_tables.rows import PrintedRow
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._load.tabular.cells import (
    NOT_APPLICABLE,
    ROUNDING_OF_SUMS,
    STATED,
    Cell,
    Origin,
)
from covenant_rules._load.tabular.values import parse_points

UNKNOWN_ROW = "E955"
ROWS_CONTRADICT = "E956"
SEVERAL_LEVELS = "E957"
OUT_OF_RANGE = "E960"
UNCLEAR_SIGN = "E961"
ADDED_WRONGLY = "E938"
NOT_CONFIRMED = "E939"
ROWS_LEFT_EMPTY = "W956"

FINEST_STEP = Fraction(1, 10_000)
USUAL_DECIMALS = 2  # of a printed sum
MAX_NAMED = 12
# The sign with which the score of a detail counts.
_PENALTY, _LEVEL, _BONUS = -1, 0, 1
_SIGNS = {Effect.PENALTY: _PENALTY, Effect.BONUS: _BONUS}
_BLANK = re.compile(r"[-–—.…_/ ]*")  # "-" or "……"
_TICKS = frozenset("xX×•✓✔√☑☒")
# "Không áp dụng" or "KAD" (not applicable), and "Miễn" (exempt).
_EXEMPT = ("khong ap dung", "kad", "n/a", "mien")


def graded_line(criterion: Criterion) -> Line | None:
    """Return the only line of a graded criterion, whose points a person enters as one measure; else None."""
    lines = [*criterion.lines]
    if len(lines) != 1 or lines[0].rule.id != "core.graded":
        return None
    return lines[0] if isinstance(lines[0].sources["given"].node, Symbol) else None


@define
class ColumnReader:
    """Reads the scores of one unit at one stage.

    *columns* says in which column each table has them, and *points* collects what each node has earned.
    *dropped* has the ids of what the unit is not scored by: another post's parts, and those of another period.
    *capped* has the parts of each content after its caps.
    *list_signs* has the sign that a heading such as “Điểm trừ” (penalties) gives to itself and to its list.
    *counted* has the scores that count for each criterion, with their signs.
    *doubtful* has the rows that may be misread, and *confirmed* the nodes whose written sum agrees with the reading.
    *refusals* wait for the cells of the report, each with the nodes whose points it doubts.
    """

    covenant: Covenant
    matching: Matching
    columns: Mapping[ScoringTable, int]
    scorer: Scorer
    unit_title: Text
    problems: list[Diagnostic]
    dropped: Container[str]
    points: dict[Node, Fraction] = field(factory=dict)
    capped: dict[Node, Parts] = field(factory=dict)
    list_signs: dict[PrintedRow, int] = field(factory=dict)
    counted: dict[Node, dict[PrintedRow, Fraction]] = field(factory=dict)
    doubtful: set[PrintedRow] = field(factory=set)
    confirmed: set[Node] = field(factory=set)
    refusals: list[tuple[Diagnostic, Collection[Node]]] = field(factory=list)

    def read(self) -> list[Cell]:
        """Return the report's cells for this column, one for each scored criterion; faults go to `problems`."""
        # A score on a row that the covenant lacks is an error.
        for row in self.matching.unknown:
            if match_points(self._text(row)) and self._score(row):  # these points would be lost
                self._report(UNKNOWN_ROW, row, title=row.title[:80])
        nodes = nodes_of(self.covenant)
        cells: dict[Node, list[Cell]] = {}
        left_empty = []
        # Some units score a content as a whole and leave its criteria empty. Those criteria are then not read.
        stated_contents = {node for node in nodes if self._is_stated_whole(node)}
        for node in nodes:
            if node in stated_contents:
                cells[node] = list(self._read_content(node))
            elif isinstance(node.item, Criterion) and node.parents[-1] not in stated_contents:
                # A criterion without standard points, such as a bonus, may be left empty.
                is_empty = node.item.points and not self._is_filled(node)
                if is_empty or self._only_says_dropped(node):
                    left_empty.append(node)
                else:
                    cells[node] = list(self._read_criterion(node, node.item))
        not_asked = [node for node in left_empty if node.item.id in self.dropped]
        if missing := [node for node in left_empty if node not in not_asked]:
            self._report_missing(missing)
        # The sums in the table give no cells. They are only compared with what the criteria add up to.
        self._add_up([node for node in nodes if node not in stated_contents], not_asked)
        self._check_totals(nodes)
        self._report_doubtful(nodes)
        self._report_refusals(cells)
        return [cell for of_node in cells.values() for cell in of_node]

    # Cells

    def _position(self, row: PrintedRow) -> tuple[int, int]:
        """Return the row and column of a score in its worksheet; of the title, where a table lacks our column."""
        column = self.columns.get(row.table, row.table.columns.text)
        return row.table.origin(row.number, column)

    def _span(self, row: PrintedRow) -> Span:
        return row.table.grid.span(*self._position(row))

    def _report(self, code: str, row: PrintedRow, **values: Text | Fraction | str) -> None:
        self.problems.append(
            diagnostic(code, self._span(row), related=(), suggestion=None, **values)
        )

    def _refuse(
        self, code: str, row: PrintedRow, nodes: Collection[Node], **values: Text | Fraction | str
    ) -> None:
        """Note a doubt about the points of *nodes*, for `_report_refusals`."""
        refusal = diagnostic(
            code, self._span(row), related=(), suggestion=None, unit=self.unit_title, **values
        )
        self.refusals.append((refusal, nodes))

    def _report_refusals(self, cells: Mapping[Node, Sequence[Cell]]) -> None:
        """Report each refusal with the *cells* under its nodes, so that it ends where a later stage replaces them."""
        for refusal, nodes in self.refusals:
            doubted = (node for node in cells if not {node, *node.parents}.isdisjoint(nodes))
            keys = [cell.measure for node in doubted for cell in cells[node]]
            self.problems.append(of_report(refusal, self.scorer.unit, self.scorer.stage, *keys))

    def _text(self, row: PrintedRow) -> str:
        """Return what a row has in our column; empty for a dash or dots, and in a table without that column."""
        text = row.cell(self.columns.get(row.table, 0))
        return "" if _BLANK.fullmatch(text) else text

    def _score(self, row: PrintedRow) -> Fraction | None:
        """Return the score in a row; None where it is empty, or no number, which is reported."""
        text = self._text(row)
        if not text:
            return None
        value = row.table.grid.value(*self._position(row))
        if isinstance(value, str):  # typed as text, and no number of Excel
            earned, _, out_of = text.partition("/")
            # "8/10" beside a standard of 10 means 8 points, and not four fifths.
            if row.points and out_of and parse_figure(out_of.strip()) == row.points:
                text = earned
            # The standard was copied as it is printed, so it means the same number.
            if text == row.points_text and row.points is not None:
                return row.points
            value = _bare_number(text)
        try:
            return parse_points(value, abs(row.points or Fraction()))
        except NumberError as error:
            self.problems += [
                evolve(problem, span=self._span(row)) for problem in error.diagnostics
            ]
            return None

    def _cell(self, row: PrintedRow, key: str, value: object, note: str = "") -> Cell:
        """Return the report's cell for the measure or special row *key*, with the remarks of *row* as its note."""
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
        """Return the row of a node, then those of its details that take a score; none if the table lacks it."""
        if node not in self.matching.rows:
            return []
        # Words in a row without points are a remark, or a signature under the table.
        details = [
            row
            for row in self.matching.details.get(node, ())
            if row.points is not None
            or _printed_sign(row) != _LEVEL
            or match_points(self._text(row))
        ]
        return [self.matching.rows[node], *details]

    def _is_filled(self, node: Node) -> bool:
        return any(map(self._text, self._rows(node)))

    def _only_says_dropped(self, node: Node) -> bool:
        """Say whether a `dropped` part is marked "not applicable", which then claims no exemption."""
        offers_exemption = isinstance(node.item, Criterion) and may_be_claimed(node.item)
        if node.item.id not in self.dropped or offers_exemption:
            return False
        return any(fold_for_search(self._text(row)) in _EXEMPT for row in self._rows(node)[:1])

    def _is_stated_whole(self, node: Node) -> bool:
        """Say whether *node* is a content that has a score, while nothing inside it has."""
        is_content = not node.parents
        if not (is_content and self._is_filled(node)) or self._only_says_dropped(node):
            return False
        inside = (inner for inner in self.matching.rows if node in inner.parents)
        return not any(map(self._is_filled, inside))

    def _read_content(self, node: Node) -> Iterator[Cell]:
        """Yield the score of a whole content as its stated points, and note them in `points`."""
        row = self.matching.rows[node]
        score = self._score(row)
        if score is not None:
            self.points[node] = -abs(score) if _has_only_penalties(node) else score
            yield self._cell(row, f"{STATED}:{node.item.id}", self.points[node])

    def _read_criterion(self, node: Node, criterion: Criterion) -> Iterator[Cell]:
        """Yield the cell of a criterion, unless it has an error: an exemption, stated points or a figure."""
        # A criterion that the table lacks borrows a row, since each cell needs a place.
        rows = self._rows(node) or [next(iter(self.matching.rows.values()))]
        own_text = self._text(rows[0])
        if fold_for_search(own_text) in _EXEMPT:
            # The cell says "not applicable" or "exempt", and those words serve as the reason.
            yield self._cell(rows[0], f"{NOT_APPLICABLE}:{criterion.id}", "yes", own_text)
            return
        if measure := self._measure_for_information(node, criterion):
            self.points[node] = Fraction()
            yield self._cell(rows[0], measure, rows[0].table.grid.value(*self._position(rows[0])))
            return
        points = self._criterion_points(node, criterion)
        # The fault has been reported already.
        if points is None:
            return
        row = next(filter(self._text, rows), rows[0])  # the first that is filled
        # Where a person grades the criterion, the score is its figure, and must lie within what the line can give.
        line = graded_line(criterion)
        # The figure of a graded penalty is the points that it takes, as a positive number.
        figure = -points if _has_only_penalties(node) else points
        if line is not None and not 0 <= figure <= line.points:
            values = {"value": figure, "points": line.points}
            self._report(OUT_OF_RANGE, row, unit=self.unit_title, node=criterion.id, **values)
            return
        self.points[node] = points
        # Without a graded line there is no figure, so the score is stated as points. So is the result of an Excel
        # formula that has more decimals than even the finest grade allows: it counts as it is.
        if line is None or (line.settings.get("step") == FINEST_STEP and points % FINEST_STEP):
            yield self._cell(row, f"{STATED}:{criterion.id}", points)
        else:
            yield self._cell(row, line.measures[0], figure)

    def _measure_for_information(self, node: Node, criterion: Criterion) -> str:
        """Return the measure of a figure for information that is written on its own row; else "".

        A blank or a 0 stays 0 stated points, since linked records hold a hash of the reports.
        """
        if not is_for_information(criterion):
            return ""
        rows = self._rows(node)
        filled = [row for row in rows if self._text(row)]
        written = [row for row in filled if parse_figure(_bare_number(self._text(row))) != 0]
        if not written or written != rows[:1]:
            return ""
        table = rows[0].table
        if rows[0].points and table.hint(table.columns.points) is not Hint.SCORE:
            return ""  # beside printed standard points, the number is a score
        line, *others = criterion.lines
        # One number cannot give several figures, or those from which a ratio is computed.
        is_reported = all(isinstance(source.node, Symbol) for source in line.sources.values())
        return line.measures[0] if is_reported and not others else ""

    def _criterion_points(self, node: Node, criterion: Criterion) -> Fraction | None:
        """Return the score on a criterion's own row, or else what its details come to; None after an error."""
        rows = self._rows(node)
        filled = [row for row in rows if self._text(row)]
        # The first row is the criterion's own. Each filled row gives a score: a tick that of its level, else its
        # number.
        ticked = self._ticked_level(rows[1:])
        written = [row for row in filled if row not in ticked]
        scores = ticked | {row: score for row in written if (score := self._score(row)) is not None}
        if len(scores) < len(filled):  # a cell holds no number, which `_score` has reported
            return None
        if not scores:  # an empty bonus or penalty is none
            return Fraction()
        if _has_only_penalties(node):
            # Units write a penalty with or without its minus.
            scores = {row: -abs(score) for row, score in scores.items()}
        own_score = scores.pop(rows[0], None)  # the rest are the details
        if not undone("subtotal-of-a-list-is-no-score"):
            self._read_lists(node, criterion, scores, own_score)
        # The details decide if a level is ticked, or if any of them has a score other than 0.
        if ticked or any(scores.values()):
            return self._points_of_details(node, criterion, scores, own_score)
        if own_score is not None:
            if not criterion.points:  # a bonus or penalty that is a criterion itself
                self.counted[node] = {rows[0]: own_score}
            return own_score
        # Only zeros were written. Beside penalties and bonuses they leave the standard; beside a level they are 0.
        has_level = any(
            self._sign(row, score, criterion) == _LEVEL for row, score in scores.items()
        )
        return Fraction() if has_level else criterion.points

    def _read_lists(
        self,
        node: Node,
        criterion: Criterion,
        scores: dict[PrintedRow, Fraction],
        own_score: Fraction | None,
    ) -> None:
        """Note the `list_signs` of a criterion, and take the subtotal of each scored list out of *scores*."""
        details = self.matching.details.get(node, ())
        lists = list(lists_among(details, criterion, scores, own_score))
        for heading, listed, effect in reversed(lists):  # a list inside another comes first
            sign = _SIGNS.get(effect, _LEVEL)
            for row in (heading, *listed):
                self.list_signs.setdefault(row, sign)
            scored = [row for row in listed if row in scores]
            alike = [row for row in scored if self._sign(row, scores[row], criterion) == sign]
            subtotal = sum((abs(scores[row]) for row in alike), Fraction())
            # A 0 beside the heading is a blank. Another number may be the sum before or after the criterion's caps.
            if subtotal and scores.pop(heading, Fraction()):
                change = sign * subtotal
                capped = _points(_capped(criterion.points + change, [change], criterion))
                self._compare(heading, [subtotal, capped - criterion.points], [node])

    def _points_of_details(
        self,
        node: Node,
        criterion: Criterion,
        scores: Mapping[PrintedRow, Fraction],
        own_score: Fraction | None,
    ) -> Fraction | None:
        """Return what a criterion earns by the *scores* on the rows under it; None after reporting an error.

        It starts from the levels that were scored, or from the standard points if none was, and adds the bonuses and
        penalties. With a standard of 10, a penalty row of 2 gives 8. An *own_score* on the criterion's row must agree.
        """
        signs = {row: self._sign(row, score, criterion) for row, score in scores.items()}
        levels = [score for row, score in scores.items() if signs[row] == _LEVEL]
        changes = [abs(score) * signs[row] for row, score in scores.items() if signs[row] != _LEVEL]
        # A 2 on a row that prints no points may be earned or lost, if the criterion has penalties.
        unclear = [row for row in scores if signs[row] == _LEVEL and row.points is None]
        if unclear and any(line.effect is Effect.PENALTY for line in criterion.lines):
            self._report(UNCLEAR_SIGN, unclear[0], node=criterion.id)
            return None
        # Levels such as "good" and "fair" exclude each other, so they must not be added up.
        if _has_too_many_levels(levels, criterion):
            last_filled = [*filter(self._text, self._rows(node))][-1]
            self._report(SEVERAL_LEVELS, last_filled, node=criterion.id)
            return None
        base = sum(levels, Fraction()) if levels else criterion.points
        points = _points(_capped(base + sum(changes), changes, criterion))
        self.counted[node] = {
            row: -abs(score) if signs[row] == _PENALTY else score for row, score in scores.items()
        }
        if criterion.points not in (0, base):  # levels or parts have replaced the standard
            self._check_levels(node, criterion)
        self.doubtful.update(
            row for row in scores if scores[row] and self._is_guessed(row, signs[row])
        )
        # People write on the criterion's row its points before the bonuses and penalties, or after them, capped or not.
        agrees = own_score in (points, base + sum(changes))
        # Some copy the standard there, which a misread level and a bonus may reach by chance.
        may_be_copied = own_score == criterion.points != base
        if agrees and not may_be_copied:
            self.confirmed.add(node)
        if own_score in (None, base) or agrees:
            return points
        own_row = self.matching.rows[node]
        self._report(ROWS_CONTRADICT, own_row, node=criterion.id, value=own_score, sum=points)
        return None

    def _is_guessed(self, row: PrintedRow, sign: int) -> bool:
        """Say whether the table does not print a detail as the bonus, penalty or level that it is read as."""
        if sign == _LEVEL:
            return row.points_text.startswith("+")
        printed = printed_signs(row)
        # A row in the list under “Điểm trừ” (penalties) has the sign of that heading, if it prints a plain amount or
        # the unit wrote the minus. With neither, it may be a part that follows the list.
        has_minus = _bare_number(self._text(row)).startswith("-")
        is_in_list = not printed and self.list_signs.get(row) == sign
        is_listed = is_in_list and (prints_plain_amount(row) or has_minus)
        return not (sign in printed or is_listed)

    def _check_levels(self, node: Node, criterion: Criterion) -> None:
        """Note the last scored level or part of a criterion as `doubtful`, if they do not fit its standard."""
        details = self.matching.details[node]
        levels = [row for row in details if self._sign(row, Fraction(), criterion) == _LEVEL]
        scored = [row for row in levels if self.counted[node].get(row, 0) > 0]
        if scored and not fit_standard(self.matching.rows[node], levels, scored, criterion):
            self.doubtful.add(scored[-1])

    def _ticked_level(self, details: Sequence[PrintedRow]) -> dict[PrintedRow, Fraction]:
        """Return the one level among several that has a tick such as "x", with the points that it prints.

        Where several levels are ticked, none is returned: crosses may also mean "leave empty".
        """
        levels = {row: row.points for row in details if row.points is not None and row.points >= 0}
        ticked = [row for row in levels if self._text(row)]
        if len(levels) > 1 and len(ticked) == 1 and self._text(ticked[0]) in _TICKS:
            return {ticked[0]: levels[ticked[0]]}
        return {}

    def _sign(self, detail: PrintedRow, score: Fraction, criterion: Criterion) -> int:
        """Return whether a detail is a penalty, a bonus or a level: by its score, words, line or heading."""
        if score < 0:
            return _PENALTY
        sign = _printed_sign(detail)
        if sign == _LEVEL:
            sign = self._sign_of_line(detail, criterion)
        return self.list_signs.get(detail, _LEVEL) if sign == _LEVEL else sign

    def _sign_of_line(self, row: PrintedRow, criterion: Criterion) -> int:
        """Tell from the covenant whether a row under a criterion is a penalty, a bonus or a level.

        This is for a row that prints no sign itself. It takes the kind of the line that has a measure with the row's
        title at the end of its own. Without such a line, it is a level.
        """
        # A row that prints the full standard is the best level, even if it names what is taken from it.
        if row.points == criterion.points:
            return _LEVEL
        for line in criterion.lines:
            measures = filter(None, map(self.covenant.measures.get, line.measures))
            if row.title and any(
                title_key(declared_title(measure).vi).endswith(title_key(row.title))
                for measure in measures
            ):
                return _SIGNS.get(line.effect, _LEVEL)
        return _LEVEL

    def _report_missing(self, nodes: Sequence[Node]) -> None:
        """Warn once of all criteria without a score, at the first of them that the table has."""
        rows = self.matching.rows
        any_row = next(iter(rows.values()))
        row = next((rows[node] for node in nodes if node in rows), any_row)
        names = [node.item.id for node in nodes]
        if len(names) > MAX_NAMED:
            names[MAX_NAMED:] = ["…"]
        # The message names the column by its header in the first table.
        table, column = next(iter(self.columns.items()))
        header = " ".join(table.headers[column])
        self._report(
            ROWS_LEFT_EMPTY, row, unit=self.unit_title, column=header, nodes=", ".join(names)
        )

    # Sums

    def _add_up(self, nodes: Sequence[Node], not_asked: Container[Node]) -> None:
        """Note in `points` what each heading and content comes to, and compare that with the sum on its row."""
        for parent, all_criteria in _criteria_by_parent(nodes).items():
            criteria = [node for node in all_criteria if node not in not_asked]
            content = parent.item if isinstance(parent.item, Content) else None
            if not all(node in self.points for node in criteria):
                continue  # one is empty, exempt or wrong
            # A mean or a best-of is no sum, so there is nothing to add up.
            if content is not None and content.combine is not Combine.SUM:
                continue
            uncapped = sum((self.points[node] for node in criteria), Fraction())
            self.points[parent] = uncapped
            if content is not None:
                changes = [_bonus_or_penalty(node, self.points[node]) for node in criteria]
                self.capped[parent] = _capped(uncapped, changes, content)
                self.points[parent] = _points(self.capped[parent])
            # The table may print the sum before or after the content's caps.
            row = self.matching.rows.get(parent)
            if row and self._compare(row, [self.points[parent], uncapped], [parent]):
                self.confirmed.add(parent)

    def _check_totals(self, nodes: Sequence[Node]) -> None:
        """Compare each row such as "Tổng cộng" (total) with each sum that it could mean, if all of them are known."""
        # A total that is a mean or a best-of cannot be checked by adding.
        if self.covenant.combine is not Combine.SUM:
            return
        contents = [node for node in nodes if not node.parents]
        for row, node_above in self.matching.totals:
            groups = _groups_for_total(row, node_above, contents, self.dropped)
            if all(node in self.points for group in groups for node in group):
                sums = [sum((self.points[node] for node in group), Fraction()) for group in groups]
                if contents in groups:  # the grand total, before or after the covenant's own caps
                    index = groups.index(contents)
                    parts = summed(
                        self.capped.get(node, Parts(amount(self.points[node]))) for node in contents
                    )
                    sums.insert(index, _points(limited(parts, self.covenant.limits)))
                    groups.insert(index, contents)
                agreeing = self._compare(row, sums, [node for group in groups for node in group])
                for group, total in zip(groups, sums, strict=True):
                    if total in agreeing:
                        self.confirmed.update(group)

    def _compare(
        self, row: PrintedRow, sums: Sequence[Fraction], nodes: Collection[Node]
    ) -> list[Fraction]:
        """Return the *sums* of *nodes* that the number on *row* agrees with. Refuse it if it is near none of them."""
        # A sum counts for nothing, so words or a formula without a value in its place stop nothing.
        starts_with_digit = self._text(row).lstrip("+-–− ")[:1].isdigit()
        printed = self._score(row) if starts_with_digit else None
        if printed is None:
            return []
        # Penalties are summed with or without a minus, and a printed sum may be rounded as the covenant's total is.
        decimals = min(self.covenant.rounding.decimals, USUAL_DECIMALS)
        tolerance = Fraction(1, 2 * 10**decimals)
        agreeing = [total for total in sums if abs(abs(printed) - abs(total)) <= tolerance]
        # A sum such as 94.8 for 94.75 is no mistake, but too rough to confirm a doubtful row.
        is_rounded = any(abs(abs(printed) - abs(total)) <= ROUNDING_OF_SUMS for total in sums)
        if not (agreeing or is_rounded):
            title = f"{row.label.number} {row.title[:80]}".strip()
            self._refuse(ADDED_WRONGLY, row, nodes, title=title, printed=printed, sum=sums[0])
        return agreeing

    def _report_doubtful(self, nodes: Sequence[Node]) -> None:
        """Refuse once each criterion with a score that may be misread, unless a written sum confirms it."""
        self.doubtful.update(possible_subtotals(nodes, self.counted))
        doubtful_rows = self._parts_beyond_heading(nodes)
        for node, scores in self.counted.items():
            rows = [row for row in scores if row in self.doubtful]
            if rows and not self.is_confirmed(node):
                doubtful_rows[node] = rows[0]
        for node, row in doubtful_rows.items():
            if node in self.points:
                self._refuse(NOT_CONFIRMED, row, [node], node=node.item.id, sum=self.points[node])

    def _parts_beyond_heading(self, nodes: Sequence[Node]) -> dict[Node, PrintedRow]:
        """Return the scored parts that may be bonuses or penalties: they do not make up their heading's standard."""
        return {
            part: self.matching.rows[part]
            for heading, parts in _criteria_by_parent(nodes).items()
            if heading.parents
            and not self.is_confirmed(heading)
            and not self._make_up(heading, parts)
            for part in parts
            if self.points.get(part) and part in self.matching.rows
        }

    def _make_up(self, heading: Node, parts: Sequence[Node]) -> bool:
        """Say whether the standard of *heading* is that of all its *parts*, or of those that the unit is scored by."""
        own_parts = [part for part in parts if part.item.id not in self.dropped]
        sums = (sum(part.item.points for part in group) for group in (parts, own_parts))
        return heading.item.points in sums

    def is_confirmed(self, node: Node) -> bool:
        """Say whether a written sum that includes *node* agrees with the reading."""
        return not self.confirmed.isdisjoint([node, *node.parents])


def _bonus_or_penalty(node: Node, score: Fraction) -> Fraction:
    """Return the part of a criterion's *score* that only a bonus or a penalty explains, which a content may limit."""
    assert isinstance(node.item, Criterion)
    difference = score - node.item.points
    if difference > 0:
        is_explained = has_bonus(node.item)
    else:  # unless it starts from full points, it may just have earned less
        awards = (line for line in node.item.lines if line.effect is Effect.AWARD)
        is_explained = node.item.slot is None and all(line.rule.id == FULL_RULE for line in awards)
    return difference if is_explained or not node.item.points else Fraction()


def _groups_for_total(
    row: PrintedRow, node_above: Node | None, contents: list[Node], dropped: Container[str]
) -> list[list[Node]]:
    """Return the groups of nodes that the total on *row* could add up, the likeliest first.

    It may be of the contents so far, of all contents, or of a content or heading that it closes.
    If the standard points of some groups are those that the row prints, only they are returned.
    """
    # The row just above the total, then its headings, and last its content.
    enclosing = (node_above, *node_above.parents) if node_above else ()
    contents_so_far = contents[: contents.index(enclosing[-1]) + 1] if enclosing else contents
    groups = [contents_so_far, contents]
    # "Tổng (I+II)" or "Tổng điểm chuẩn" (total of standard points) may leave out the bonuses.
    if "+" in row.title or "chuan" in fold_for_search(row.title):
        groups.append([node for node in contents_so_far if node.item.points])
    groups += [[node] for node in reversed(enclosing) if not node.is_criterion]
    # A total of 100 under another post's content of 100 may still be that of the whole table.
    if node_above and node_above.item.id in dropped:
        return groups
    fitting = [group for group in groups if sum(node.item.points for node in group) == row.points]
    return fitting or groups


def _bare_number(text: str) -> str:
    """Return a score without a plus or the word for points, and with a plain minus.

    >>> _bare_number("+ 2 điểm"), _bare_number("– 0,5đ")
    ('2', '-0,5')
    """
    number = re.sub(r"^\+ ?| ?(điểm|đ)$", "", clean_name(text))
    return re.sub(r"^[-–−] ?", "-", number)


def _has_too_many_levels(level_scores: Sequence[Fraction], criterion: Criterion) -> bool:
    """Say whether a unit scored more levels than can apply at once, such as both "good" and "fair".

    A scoring line with levels or bands gives exactly one of them. For other rules nothing is known, so the answer is
    no.
    """
    awards = [line for line in criterion.lines if line.effect is Effect.AWARD]
    is_choice = bool(awards) and all(
        line.rule.id in ("core.levels", "core.banded") for line in awards
    )
    return is_choice and sum(score != 0 for score in level_scores) > len(awards)


def _has_only_penalties(node: Node) -> bool:
    """Say whether a node has nothing but penalties and vetoes. Units write its points with or without a minus."""
    item = node.item
    criteria = item.criteria if isinstance(item, Content) else [item]
    lines = (line for inner in criteria if isinstance(inner, Criterion) for line in inner.lines)
    return {line.effect for line in lines} - {Effect.VETO} == {Effect.PENALTY}


def _printed_sign(row: PrintedRow) -> int:
    """Return whether the table prints a detail as a penalty, a bonus, or a level or component of its criterion."""
    if row.points is not None:  # "-2" or "5" in the column of standard points
        return _PENALTY if row.points < 0 else _LEVEL
    # Without standard points, its words tell, or an entry in the table's own columns for bonuses and penalties.
    columns = row.table.columns
    bonus = row.cell(columns.bonus)
    says_subtract = re.search(r"\btrừ:? \(?\d", row.text, re.IGNORECASE)  # "Nộp chậm trừ 2 điểm"
    if says_subtract or bonus.startswith("-") or row.cell(columns.penalty):
        return _PENALTY
    return _BONUS if bonus else _LEVEL


def _criteria_by_parent(nodes: Sequence[Node]) -> dict[Node, list[Node]]:
    """Return the criteria under each heading and content, at any depth."""
    criteria_under: dict[Node, list[Node]] = {}
    for node in nodes:
        if node.is_criterion:
            for parent in node.parents:
                criteria_under.setdefault(parent, []).append(node)
    return criteria_under


def _capped(points: Fraction, changes: Sequence[Fraction], node: Content | Criterion) -> Parts:
    """Return *points* and the *changes* in them, which are bonuses and negative penalties, within *node*'s limits."""
    bonus = sum((change for change in changes if change > 0), Fraction())
    penalty = sum((-change for change in changes if change < 0), Fraction())
    # The engine's caps work on formulas, so the numbers become constants, and the result is evaluated.
    uncapped = Parts(amount(points - bonus + penalty), amount(bonus), amount(penalty))
    return limited(uncapped, node.limits)


def _points(parts: Parts) -> Fraction:
    return evaluate([parts.points], {})[0]
