"""What a report says beside its figures, in the column of the measure.

`points:ID` the points of a whole content or criterion, stated and not derived;
`agreed:ID` such points that a meeting agreed on beyond what the covenant gives, the note saying who decided;
`waiver:LINE` that a penalty is lifted, the value naming the authority and the note the reason;
`not_applicable:ID` that a content or criterion does not apply, the note giving the reason;
`invalid:MEASURE` that reported evidence was rejected, the note giving the reason;
`self_score:ID` the points that the unit gives itself for a criterion, which are compared and never counted.

The value `no` says that a row other than a self-score does not hold, so a correction does not inherit it.
"""

from __future__ import annotations

from collections.abc import Iterable

from attrs import frozen

from covenant_rules.compiled.bloc import Waiver, shared_covenant
from covenant_rules.compiled.covenant import Content, Criterion, Effect, Line
from covenant_rules.files.reports.drafts import Draft
from covenant_rules.files.tabular.cells import (
    AGREED,
    INVALID,
    MARKS,
    NOT_APPLICABLE,
    SELF_SCORE,
    STATED,
    WAIVER,
    Cell,
)
from covenant_rules.files.tabular.grid import cell_text
from covenant_rules.files.tabular.marks import is_clear_answer, parse_mark, withdraws_points
from covenant_rules.files.tabular.values import parse_points
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.model.terms import ALWAYS
from covenant_rules.text.diagnostics import (
    Diagnostic,
    NumberError,
    diagnostic,
    did_you_mean,
    unknown_name_diagnostic,
)
from covenant_rules.text.language import word
from covenant_rules.text.stages import corrected_stages

REPORTED_TWICE = "E511"
UNKNOWN_MARK = "E512"
UNKNOWN_MEASURE = "E513"
UNKNOWN_NODE = "E515"
NO_PENALTY = "E516"
WAIVER_WITHOUT_REASON = "E517"
EXEMPTION_NOT_FORESEEN = "E518"
NO_REASON = "E519"
REJECTION_NOT_FORESEEN = "E520"
PERIOD_WITHOUT_DATES = "E525"
UNKNOWN_PERIOD = "E617"
SELF_SCORE_IS_NO_NUMBER = "W508"
UNCLEAR_ANSWER = "W619"
NO_IS_NOT_ZERO = "W659"


def _holds_its_reason(mark: str, cell: Cell) -> bool:
    """Say whether the value of an exemption or rejection is its reason. One unknown word may be a mistyped answer."""
    if cell.note or is_clear_answer(mark, cell.value):
        return False
    return len(cell_text(cell.value).split()) > 1


@frozen
class MarkReader:
    """Puts cells with a mark into their drafts."""

    vocabulary: Vocabulary
    problems: list[Diagnostic]

    def take(self, cell: Cell, draft: Draft, decimal_mark: str | None) -> None:
        """Take one cell, or add why it cannot be taken.

        Raises:
            NumberError: its value cannot be read.
        """
        mark, _, name = cell.measure.partition(":")
        switches = {
            WAIVER: self._waiver,
            NOT_APPLICABLE: self._not_applicable,
            INVALID: self._invalid,
        }
        if mark in (STATED, AGREED) and withdraws_points(cell.value):
            self._no_points(cell, name, draft)
        elif mark in (STATED, AGREED):
            self._points(cell, draft, decimal_mark)
        elif mark == SELF_SCORE:
            self._self_score(cell, name, draft)
        elif mark in switches:
            holds = parse_mark(mark, cell.value)
            if _holds_its_reason(mark, cell):
                cell = cell._replace(note=cell_text(cell.value))
                draft.notes[cell.measure] = cell.note
            if not is_clear_answer(mark, cell.value):
                answer = word("ledger.yes" if holds else "ledger.no")
                self.problems.append(
                    diagnostic(
                        UNCLEAR_ANSWER,
                        cell.at,
                        value=cell.value,
                        measure=cell.measure,
                        answer=answer,
                    )
                )
            if holds:
                switches[mark](cell, name, draft)
        else:
            marks = ", ".join(f"{known}:" for known in MARKS)
            near = did_you_mean(mark, MARKS)
            self.problems.append(
                diagnostic(
                    UNKNOWN_MARK, cell.named, mark=mark, marks=marks, suggestion=near and f"{near}:"
                )
            )

    def _points(self, cell: Cell, draft: Draft, decimal_mark: str | None) -> None:
        mark, _, name = cell.measure.partition(":")
        if mark == AGREED and not cell.note:
            self.problems.append(diagnostic(NO_REASON, cell.at, node=name))
        elif name in draft.stated:  # stated and agreed on
            self.problems.append(
                diagnostic(REPORTED_TWICE, cell.at, unit=draft.unit, measure=cell.measure)
            )
        elif node := self._node(cell, name):
            draft.stated[name] = parse_points(cell.value, node.points, decimal_mark)
            if mark == AGREED:
                draft.agreed[name] = cell.note

    def _no_points(self, cell: Cell, name: str, draft: Draft) -> None:
        """Check a no in place of points. `không` also means zero, which only a correction or a form rules out."""
        if self._node(cell, name) is None or cell.origin.may_agree:
            return
        if not corrected_stages(draft.stage, self.vocabulary.covenant.corrects):
            self.problems.append(
                diagnostic(
                    NO_IS_NOT_ZERO, cell.at, value=cell_text(cell.value), measure=cell.measure
                )
            )

    def _self_score(self, cell: Cell, name: str, draft: Draft) -> None:
        """Take a self-score; it is no evidence, so a mistake in it stops nothing."""
        covenant = self.vocabulary.covenant
        criterion = covenant.nodes.get(name)
        if not isinstance(criterion, Criterion):
            criteria = [known.id for known in covenant.criteria]
            self.problems.append(
                unknown_name_diagnostic(UNKNOWN_NODE, cell.named, node=name, nodes=criteria)
            )
            return
        try:
            draft.self_scores[name] = parse_points(cell.value, criterion.points)
        except NumberError:
            self.problems.append(
                diagnostic(SELF_SCORE_IS_NO_NUMBER, cell.at, value=str(cell.value)[:40], node=name)
            )

    def _waiver(self, cell: Cell, name: str, draft: Draft) -> None:
        penalties = [
            line.id for line in self._lines(draft) if line.effect in (Effect.PENALTY, Effect.VETO)
        ]
        if self._without_period(name) not in penalties:
            no_line = unknown_name_diagnostic(NO_PENALTY, cell.named, line=name, lines=penalties)
            self.problems.append(self._unknown_period(cell, name) or no_line)
        elif not cell.note:
            self.problems.append(diagnostic(WAIVER_WITHOUT_REASON, cell.at, line=name))
        else:
            draft.waivers[name] = Waiver(cell_text(cell.value), cell.note)

    def _not_applicable(self, cell: Cell, name: str, draft: Draft) -> None:
        covenant = self.vocabulary.covenant
        period = next((period for period in covenant.periods if period.mark == name), None)
        if period is not None and period.valid == ALWAYS:
            self.problems.append(diagnostic(PERIOD_WITHOUT_DATES, cell.at, period=period.id))
            return
        if period is None and self._without_period(name) not in covenant.jurors:
            node = self._node(cell, name)
            if node is None:
                return
            if node.not_applicable is None:
                self.problems.append(diagnostic(EXEMPTION_NOT_FORESEEN, cell.at, node=node.id))
                return
        if cell.note:
            draft.not_applicable[name] = cell.note
        else:
            self.problems.append(diagnostic(NO_REASON, cell.at, node=name))

    def _invalid(self, cell: Cell, name: str, draft: Draft) -> None:
        measures = self.vocabulary.measures
        if name not in measures:
            near = did_you_mean(name, measures)
            self.problems.append(
                diagnostic(UNKNOWN_MEASURE, cell.named, measure=name[:80], suggestion=near)
            )
        elif not cell.note:
            self.problems.append(diagnostic(NO_REASON, cell.at, node=name))
        else:
            for line in self._lines(draft):
                if line.when_invalid is None and self._without_period(name) in line.measures:
                    self.problems.append(
                        diagnostic(REJECTION_NOT_FORESEEN, cell.at, measure=name, line=line.id)
                    )
            draft.invalid[name] = cell.note

    def _without_period(self, name: str) -> str:
        subject, _, period = name.partition("@")
        return subject if period in self.vocabulary.covenant.period_ids else name

    def _node(self, cell: Cell, name: str) -> Content | Criterion | None:
        nodes = self.vocabulary.covenant.nodes
        node = nodes.get(self._without_period(name))
        if node is None:
            no_node = unknown_name_diagnostic(UNKNOWN_NODE, cell.named, node=name, nodes=nodes)
            self.problems.append(self._unknown_period(cell, name) or no_node)
        return node

    def _unknown_period(self, cell: Cell, name: str) -> Diagnostic | None:
        """Return the error of a wrong period; to suggest the bare id would mark the whole year."""
        periods = [period.id for period in self.vocabulary.covenant.periods]
        _, _, period = name.partition("@")
        if not periods or not period or period in periods:
            return None
        return unknown_name_diagnostic(UNKNOWN_PERIOD, cell.named, period=period, periods=periods)

    def _lines(self, draft: Draft) -> Iterable[Line]:
        covenant = self.vocabulary.covenant
        registration = self.vocabulary.reporters.get(draft.unit)
        if registration is None:
            return covenant.lines
        return shared_covenant(covenant, registration).lines
