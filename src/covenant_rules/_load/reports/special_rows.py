"""Read special rows: what a report says beside its figures, in the column of the measure.

What follows the colon is the row's *name*, which may end in a period: `1.2@h1`. The prefixes are:

`points:ID` the points of a whole content or criterion, stated and not derived;
`agreed:ID` such points that a meeting agreed on beyond what the covenant gives, the note saying who decided;
`waiver:LINE` that a penalty is lifted, the value naming the authority and the note the reason;
`not_applicable:ID` that a content or criterion does not apply, the note giving the reason;
`invalid:MEASURE` that reported evidence was rejected, the note giving the reason;
`self_score:ID` the points that the unit gives itself for a criterion, which are compared and never counted.

The value `no` says that a row other than a self-score does not hold, so a correction does not inherit it.
`pending` under `points:` withdraws the points too, and lets the blanks under them wait.
"""

from __future__ import annotations

from collections.abc import Iterable

from attrs import frozen

from covenant_rules._common.diagnostics import (
    Diagnostic,
    NumberError,
    Span,
    diagnostic,
    did_you_mean,
    unknown_name_diagnostic,
)
from covenant_rules._common.language import word
from covenant_rules._common.stages import corrected_stages
from covenant_rules._engine.compiled.bloc import Waiver, shared_covenant
from covenant_rules._engine.compiled.covenant import Content, Criterion, Effect, Line
from covenant_rules._engine.compiled.posts import may_be_claimed
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._load.reports.drafts import Draft
from covenant_rules._load.tabular.cells import (
    AGREED,
    INVALID,
    NOT_APPLICABLE,
    PREFIXES,
    SELF_SCORE,
    STATED,
    WAIVER,
    Cell,
)
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.special_answers import (
    awaits_points,
    is_clear_answer,
    row_holds,
    unclear_answer_error,
    withdraws_points,
)
from covenant_rules._load.tabular.values import parse_points
from covenant_rules._load.tabular.vocabulary import Vocabulary

REPORTED_TWICE = "E511"
UNKNOWN_PREFIX = "E512"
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
NO_IS_NOT_ZERO = "W659"


@frozen
class SpecialRowReader:
    """Puts special rows into their drafts, or adds to *problems* why they cannot be taken."""

    vocabulary: Vocabulary
    problems: list[Diagnostic]

    def take(self, cell: Cell, draft: Draft, decimal_mark: str | None) -> None:
        """Take one special row, by its prefix.

        Raises:
            NumberError: its value cannot be read.
        """
        prefix, _, name = cell.measure.partition(":")
        if prefix in (STATED, AGREED) and withdraws_points(cell.value):
            self._check_no_points(cell, name, draft)
        elif prefix == STATED and awaits_points(cell.value):
            if self._node(cell, name):
                draft.awaited[name] = True
        elif prefix in (STATED, AGREED):
            self._take_points(cell, draft, decimal_mark)
        elif prefix == SELF_SCORE:
            self._take_self_score(cell, name, draft)
        elif prefix in (WAIVER, NOT_APPLICABLE, INVALID):
            self._take_yes_or_no(cell, draft)
        else:
            prefixes = ", ".join(f"{known}:" for known in PREFIXES)
            near = did_you_mean(prefix, PREFIXES)
            self.problems.append(
                diagnostic(
                    UNKNOWN_PREFIX,
                    cell.measure_span,
                    mark=prefix,
                    marks=prefixes,
                    suggestion=near and f"{near}:",
                )
            )

    def _take_yes_or_no(self, cell: Cell, draft: Draft) -> None:
        """Take a waiver, exemption or rejection if its value means yes, and refuse an unclear value."""
        prefix, _, name = cell.measure.partition(":")
        holds = row_holds(prefix, cell.value)
        if not is_clear_answer(prefix, cell.value):
            self.problems.append(cell.located(unclear_answer_error(cell.measure, cell.value)))
            # A record may have its reason in place of the answer.
            if not cell.note and prefix != WAIVER:
                cell = cell._replace(note=cell_text(cell.value))
                draft.notes[cell.measure] = cell.note
        if not holds:
            return
        if prefix == WAIVER:
            self._take_waiver(cell, name, draft)
        elif prefix == NOT_APPLICABLE:
            self._take_exemption(cell, name, draft)
        else:
            self._take_rejection(cell, name, draft)

    def _take_points(self, cell: Cell, draft: Draft, decimal_mark: str | None) -> None:
        """Take the stated or agreed points of a node; agreed ones need a note that says who decided."""
        prefix, _, name = cell.measure.partition(":")
        if prefix == AGREED and not cell.note:
            self.problems.append(diagnostic(NO_REASON, cell.value_span, node=name))
        elif name in draft.stated:  # it has both `points:` and `agreed:`
            self.problems.append(both_kinds_of_points(draft.unit, cell.measure, cell.value_span))
        elif node := self._node(cell, name):
            draft.stated[name] = parse_points(cell.value, node.points, decimal_mark)
            if prefix == AGREED:
                draft.agreed[name] = cell.note

    def _check_no_points(self, cell: Cell, name: str, draft: Draft) -> None:
        """Warn that `không` in place of points is read as "no points are stated", since the word also means zero.

        On a form, or at a stage that corrects another, it clearly withdraws points and needs no warning.
        """
        is_on_form = cell.origin.is_form
        if self._node(cell, name) is None or is_on_form:
            return
        if not corrected_stages(draft.stage, self.vocabulary.covenant.corrects):
            self.problems.append(
                diagnostic(
                    NO_IS_NOT_ZERO,
                    cell.value_span,
                    value=cell_text(cell.value),
                    measure=cell.measure,
                )
            )

    def _take_self_score(self, cell: Cell, name: str, draft: Draft) -> None:
        """Take the self-score of a criterion. It never counts, so a value that is no number gets only a warning."""
        covenant = self.vocabulary.covenant
        criterion = covenant.nodes.get(name)
        if not isinstance(criterion, Criterion):
            criteria = [known.id for known in covenant.criteria]
            self.problems.append(
                unknown_name_diagnostic(UNKNOWN_NODE, cell.measure_span, node=name, nodes=criteria)
            )
            return
        try:
            draft.self_scores[name] = parse_points(cell.value, criterion.points)
        except NumberError:
            self.problems.append(
                diagnostic(
                    SELF_SCORE_IS_NO_NUMBER, cell.value_span, value=str(cell.value)[:40], node=name
                )
            )

    def _take_waiver(self, cell: Cell, name: str, draft: Draft) -> None:
        """Take the waiver of a penalty or veto, with the value as its authority and the note as its reason."""
        penalties = [
            line.id for line in self._lines(draft) if line.effect in (Effect.PENALTY, Effect.VETO)
        ]
        if self._without_period(name) not in penalties:
            no_line = unknown_name_diagnostic(
                NO_PENALTY, cell.measure_span, line=name, lines=penalties
            )
            self.problems.append(self._unknown_period(cell, name) or no_line)
        elif not cell.note:
            self.problems.append(diagnostic(WAIVER_WITHOUT_REASON, cell.value_span, line=name))
        else:
            draft.waivers[name] = Waiver(cell_text(cell.value), cell.note)

    def _take_exemption(self, cell: Cell, name: str, draft: Draft) -> None:
        """Take an exemption with its reason. Its *name* is a period of leave (`@t3`), an absent juror, or a node."""
        covenant = self.vocabulary.covenant
        period = next((period for period in covenant.periods if period.mark == name), None)
        if period is not None and period.valid == ALWAYS:  # nobody is on leave without dates
            self.problems.append(
                diagnostic(PERIOD_WITHOUT_DATES, cell.value_span, period=period.id)
            )
            return
        is_of_node = period is None and self._without_period(name) not in covenant.jurors
        # Leave and a juror's absence are always allowed, but a content or criterion must provide for an exemption.
        if is_of_node:
            node = self._node(cell, name)
            if node is None:
                return
            if not may_be_claimed(node):
                self.problems.append(
                    diagnostic(EXEMPTION_NOT_FORESEEN, cell.value_span, node=node.id)
                )
                return
        if cell.note:
            draft.not_applicable[name] = cell.note
        else:
            self.problems.append(diagnostic(NO_REASON, cell.value_span, node=name))

    def _take_rejection(self, cell: Cell, name: str, draft: Draft) -> None:
        """Take the rejection of a figure with its reason; each line that uses it must say what happens then."""
        measures = self.vocabulary.measures
        if name not in measures:
            near = did_you_mean(name, measures)
            self.problems.append(
                diagnostic(UNKNOWN_MEASURE, cell.measure_span, measure=name[:80], suggestion=near)
            )
        elif not cell.note:
            self.problems.append(diagnostic(NO_REASON, cell.value_span, node=name))
        else:
            for line in self._lines(draft):
                if line.when_invalid is None and self._without_period(name) in line.measures:
                    self.problems.append(
                        diagnostic(
                            REJECTION_NOT_FORESEEN, cell.value_span, measure=name, line=line.id
                        )
                    )
            draft.invalid[name] = cell.note

    def _without_period(self, name: str) -> str:
        """Return `1.2` for `1.2@h1`. An unknown period stays, so that the name is not found."""
        bare_name, _, period = name.partition("@")
        return bare_name if period in self.vocabulary.covenant.period_ids else name

    def _node(self, cell: Cell, name: str) -> Content | Criterion | None:
        """Return the content or criterion that *name* means, or None with an error added."""
        nodes = self.vocabulary.covenant.nodes
        node = nodes.get(self._without_period(name))
        if node is None:
            no_node = unknown_name_diagnostic(
                UNKNOWN_NODE, cell.measure_span, node=name, nodes=nodes
            )
            self.problems.append(self._unknown_period(cell, name) or no_node)
        return node

    def _unknown_period(self, cell: Cell, name: str) -> Diagnostic | None:
        """Return the error for an unknown period in *name*, or None.

        It comes before that of an unknown id, whose suggestion of the bare id would apply to the whole year.
        """
        periods = [period.id for period in self.vocabulary.covenant.periods]
        _, _, period = name.partition("@")
        if not periods or not period or period in periods:
            return None
        return unknown_name_diagnostic(
            UNKNOWN_PERIOD, cell.measure_span, period=period, periods=periods
        )

    def _lines(self, draft: Draft) -> Iterable[Line]:
        """Return the lines that score the unit of *draft*, with those that it registered for its slots."""
        covenant = self.vocabulary.covenant
        registration = self.vocabulary.reporters.get(draft.unit)
        if registration is None:
            return covenant.lines
        return shared_covenant(covenant, registration).lines


def both_kinds_of_points(unit: str, key: str, span: Span | None = None) -> Diagnostic:
    """Return the error of a unit that has both `points:` and `agreed:` for one part; *key* is the later of them."""
    own_help = word("entered.both_kinds_help")
    return diagnostic(REPORTED_TWICE, span, unit=unit, measure=key, own_help=own_help)
