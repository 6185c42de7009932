"""Reports from cells: every cell is taken exactly or refused with its place, nothing is dropped.

Beside measures a report may say, in the column of the measure:
`points:ID` the points of a whole content or criterion, stated and not derived;
`agreed:ID` such points that a meeting agreed on beyond what the sheet gives, the note saying who decided;
`waiver:LINE` that a penalty is lifted, the value naming the authority and the note the reason;
`not_applicable:ID` that a content or criterion does not apply, the note giving the reason;
`invalid:MEASURE` that reported evidence was rejected, the note giving the reason;
`self_score:ID` the points that the unit gives itself for a criterion, which are compared and never counted.
Waivers, `not_applicable` and `invalid` hold where the value says yes, not where it is blank or says no.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from fractions import Fraction
from functools import partial
from itertools import product
from typing import Any

from attrs import evolve

from covenant_rules.files.documents.problems import visible
from covenant_rules.files.tabular.cells import (
    AGREED,
    INVALID,
    LARGEST_CELL,
    MARKS,
    MOST_STAGES,
    NOT_APPLICABLE,
    SELF_SCORE,
    STATED,
    UNIT,
    WAIVER,
    Cell,
    plain_value,
    says_yes,
)
from covenant_rules.files.tabular.plausibility import Share, held_as_fractions, written_alike
from covenant_rules.files.tabular.task_lists import Task, counted_again, figures
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import STATED_POINTS, Unit
from covenant_rules.formula.rounding import round_exact
from covenant_rules.formula.tree import Symbol, evaluate, substitute, symbols
from covenant_rules.scoring.scorecard import limits_of_stated, score_units
from covenant_rules.scoring.text import points_text
from covenant_rules.sheet.bloc import FACTS, Bloc, Report, Waiver, fill
from covenant_rules.sheet.covenant import ALWAYS, Effect, Line, Rounding
from covenant_rules.sheet.switches import at_period, role_of
from covenant_rules.text.diagnostics import (
    Diagnostic,
    NumberError,
    Severity,
    Span,
    diagnostic,
    did_you_mean,
    unknown,
)
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Text, number_text, word

MOST_DIFFERENCES = 12  # of a unit's self-scores that are told
ILLUSTRATIVE = ("minh họa", "illustrative")


def reports(cells: Iterable[Cell], bloc: Bloc, problems: list[Diagnostic]) -> tuple[Report, ...]:
    """Return the reports that *cells* make up for the units of *bloc*; problems are added."""
    gathering = _Gathering(bloc, problems)
    for cell in cells:
        gathering.take(cell)
    found = []
    gathering.sum_tasks()
    for (unit, stage), draft in gathering.drafts.items():
        found.append(Report(unit, stage, **{k: FrozenDict(v) for k, v in draft.items()}))
    complete = evolve(bloc, reports=tuple(found))
    for report in found:
        gathering.check_sources(report)
    for report in found:
        gathering.check_stated(complete, report)
    gathering.doubt_stages()
    gathering.doubt_shares()
    gathering.doubt_merged()
    if not any(one.severity is Severity.ERROR for one in problems):
        gathering.doubt_self_scores(complete)
    return complete.reports


def is_illustrative(report: Report) -> bool:
    """Say whether some figure of a report is made up for a demonstration, as its note says."""
    return any(note.casefold().startswith(ILLUSTRATIVE) for note in report.notes.values())


Draft = defaultdict[
    str, dict[str, Any]
]  # the parts of a report by name, while its cells are gathered


class _Gathering:
    """Takes cells one by one, knowing what each unit may report."""

    def __init__(self, bloc: Bloc, problems: list[Diagnostic]) -> None:
        self.bloc = bloc
        self.problems = problems
        self.drafts = defaultdict[tuple[str, str], Draft](lambda: defaultdict(dict))
        self.spans: dict[tuple[str, str, str], Span] = {}
        self.stages = set[str]()
        self.tasks: dict[tuple[str, str, str], list[Cell]] = {}
        self.shares: dict[str, list[Share]] = {}
        self.registrations = {one.unit: one for one in bloc.registrations}
        self.sheets = {one.unit: fill(bloc.covenant, one) for one in bloc.registrations}
        merged = {old: one.unit for one in bloc.registrations for old in one.merged_from}
        self.units = {**{unit: unit for unit in self.sheets}, **merged}
        self.measures = {
            at_period(name, period): measure.quantity
            for period in bloc.covenant.period_ids
            for name, measure in bloc.covenant.measures.items()
        }

    def _add(self, code: str, span: Span, **values: Any) -> None:
        self.problems.append(diagnostic(code, span, **values))

    def _unknown(self, code: str, span: Span, **values: Any) -> None:
        self.problems.append(unknown(code, span, **values))

    @contextmanager
    def _taking(self, span: Span) -> Iterator[None]:
        """Add what is wrong with a number inside, at *span*, and go on after it."""
        try:
            yield
        except NumberError as error:
            self.problems += [evolve(found, span=span) for found in error.diagnostics]

    def take(self, cell: Cell) -> None:
        """Take one cell into the report of its unit and stage, or add why it cannot be taken."""
        if not self._belongs(cell):
            return
        if cell.is_task:
            self.tasks.setdefault((cell.unit, cell.stage, cell.measure), []).append(cell)
            return
        measure, place = cell.measure, (cell.unit, cell.stage, cell.measure)
        draft = self.drafts[cell.unit, cell.stage]
        mark, separator, name = measure.partition(":")
        if cell.value is None or not str(cell.value).strip():
            if cell.note:
                draft["notes"][measure] = cell.note
                if mark in (WAIVER, NOT_APPLICABLE, INVALID) and cell.has_own_row:
                    self._add("W501", cell.at, measure=measure[:80])
            return
        if place in self.spans:
            related = (self.spans[place],)
            self._add("E511", cell.at, related=related, unit=cell.unit, measure=measure)
            return
        self.spans[place] = cell.at
        draft["places"][measure] = cell.at.noted
        if cell.note:
            draft["notes"][measure] = cell.note
        if not separator:
            self._measure(cell, draft)
        elif mark in (STATED, AGREED, SELF_SCORE):
            getattr(self, f"_{mark}")(cell, name, draft)
        elif mark in MARKS:
            with self._taking(cell.at):
                if says_yes(cell.value):
                    getattr(self, f"_{mark}")(cell, name, draft)
        else:
            marks, near = ", ".join(f"{known}:" for known in MARKS), did_you_mean(mark, MARKS)
            self._add("E512", cell.named, mark=mark, marks=marks, suggestion=near and f"{near}:")

    def sum_tasks(self) -> None:
        """Take what each list of tasks comes to, as figures of its unit; one with a gap says nothing yet."""
        lists = self.bloc.covenant.tasks
        for (_, _, measure), cells in self.tasks.items():
            first, (name, mark, period) = cells[0], measure.partition("@")
            name = name or (next(iter(lists)) if len(lists) == 1 else "")
            if name not in lists:
                self._unknown("E524", first.named, list=name, lists=lists)
                continue
            for cell in counted_again(cells):
                self._add("W511", cell.at, task=cell.note, unit=cell.unit)
            tasks = [cell.value for cell in cells if isinstance(cell.value, Task)]
            for part, value in (
                figures(tasks, lists[name]).items() if len(tasks) == len(cells) else ()
            ):
                self.take(
                    evolve(
                        first,
                        measure=f"{name}.{part}{mark}{period}",
                        value=value,
                        note="",
                        is_task=False,
                    )
                )

    def _belongs(self, cell: Cell) -> bool:
        """Say whether a cell is of a unit of the bloc and a stage of the year, and no longer than a cell is."""
        self.stages.add(cell.stage)
        if not cell.unit:
            self._add("E803", cell.who, column=UNIT)
        elif cell.unit not in self.units:
            self._unknown("E510", cell.who, unit=cell.unit, units=self.units)
        elif isinstance(cell.value, str) and len(cell.value) > LARGEST_CELL:
            self._add("E152", cell.at, value=cell.value[:40] + "…")
        elif len(self.stages) > MOST_STAGES:
            self._add("E523", cell.at, limit=MOST_STAGES, stage=cell.stage)
        else:
            return True
        return False

    def _measure(self, cell: Cell, draft: Draft) -> None:
        quantity = self.measures.get(cell.measure)
        if quantity is None:
            self._no_measure(cell, cell.measure)
            return
        with self._taking(cell.at):
            value = quantity.accept(plain_value(cell.value, quantity))
            draft["values"][cell.measure] = value
            if quantity.unit is Unit.PERCENT and 0 < value < 1 and "%" not in str(cell.value):
                self.shares.setdefault(cell.measure, []).append((value, cell.unit, cell.at))

    def _no_measure(self, cell: Cell, name: str) -> None:
        code = "E514" if cell.measure in FACTS else "E513"
        near = did_you_mean(name, self.measures)
        self._add(code, cell.named, measure=name[:80], suggestion=near)

    def _points(self, cell: Cell, name: str, draft: Draft) -> None:
        if name in draft["stated"]:  # stated and agreed on
            self._add("E511", cell.at, unit=cell.unit, measure=cell.measure)
        elif self._is_node(cell, name):
            with self._taking(cell.at):
                value = plain_value(cell.value, STATED_POINTS)
                draft["stated"][name] = STATED_POINTS.accept(value)

    def _agreed(self, cell: Cell, name: str, draft: Draft) -> None:
        if cell.note:
            self._points(cell, name, draft)
            draft["agreed"][name] = cell.note
        else:
            self._add("E519", cell.at, node=name)

    def _self_score(self, cell: Cell, name: str, draft: Draft) -> None:
        """Take a self-score, also with a decimal comma; no mistake in it may stop what is no evidence."""
        criteria = [criterion.id for criterion in self.bloc.covenant.criteria]
        if name not in criteria:
            self._unknown("E515", cell.named, node=name, nodes=criteria)
            return
        try:
            value = plain_value(cell.value, STATED_POINTS)
            given = value.replace(",", ".", 1) if isinstance(value, str) else value
            draft["self_scores"][name] = STATED_POINTS.accept(given)
        except NumberError:
            self._add("W508", cell.at, value=str(cell.value)[:40], node=name)

    def _is_period(self, name: str) -> bool:
        return any(one.mark == name and one.valid != ALWAYS for one in self.bloc.covenant.periods)

    def _is_node(self, cell: Cell, name: str) -> bool:
        nodes = self.bloc.covenant.nodes
        if name not in nodes:
            self._unknown("E515", cell.named, node=name, nodes=nodes)
        return name in nodes

    def _lines(self, unit: str) -> Iterator[Line]:
        return self.sheets[self.units[unit]].lines

    def _waiver(self, cell: Cell, name: str, draft: Draft) -> None:
        effects = (Effect.PENALTY, Effect.VETO)
        penalties = [line.id for line in self._lines(cell.unit) if line.effect in effects]
        if name not in penalties:
            self._unknown("E516", cell.named, line=name, lines=penalties)
        elif not cell.note:
            self._add("E517", cell.at, line=name)
        else:
            draft["waivers"][name] = Waiver(visible(str(cell.value).strip()), cell.note)

    def _not_applicable(self, cell: Cell, name: str, draft: Draft) -> None:
        is_period = self._is_period(name)
        if not (is_period or self._is_node(cell, name)):
            return
        if not is_period and self.bloc.covenant.nodes[name].not_applicable is None:
            self._add("E518", cell.named, node=name)
        elif not cell.note:
            self._add("E519", cell.named, node=name)
        else:
            draft["not_applicable"][name] = cell.note

    def _invalid(self, cell: Cell, name: str, draft: Draft) -> None:
        if name not in self.measures:
            self._no_measure(cell, name)
        elif not cell.note:
            self._add("E519", cell.named, node=name)
        else:
            bare = name.partition("@")[0]
            for line in self._lines(cell.unit):
                if bare in line.measures and line.when_invalid is None:
                    self._add("E520", cell.named, measure=name, line=line.id)
            draft["invalid"][name] = cell.note

    def check_sources(self, report: Report) -> None:
        """Check what several cells say together: computed sources within their declared range."""
        own_sheet = report.unit in self.sheets  # not that of one into which it was merged
        lines = self._lines(report.unit) if own_sheet else ()
        sources = [(line, source) for line in lines for source in line.sources.values()]
        for period, (line, source) in product(self.bloc.covenant.period_ids, sources):
            if isinstance(source.node, Symbol) and source.quantity.step is None:
                continue  # its own cell was looked at already
            own = {s.name: at_period(s.name, period) for s in symbols(source.node)}
            computed = any(role_of(name)[0] is not None for name in own)
            if computed or not own or not set(own.values()) <= report.values.keys():
                continue
            node = substitute(source.node, {old: Symbol(new) for old, new in own.items()})
            (value,) = evaluate([node], report.values)
            try:
                source.quantity.check(value)
            except NumberError as error:
                at = self.spans[report.unit, report.stage, next(iter(own.values()))]
                (shown,) = error.diagnostics
                if not isinstance(source.node, Symbol):
                    limits = source.quantity.range_text
                    self._add("E521", at, line=line.id, value=value, range=limits)
                elif shown.code == "E158":  # else the cell itself was refused already
                    self.problems.append(evolve(shown, span=at))

    def check_stated(self, bloc: Bloc, report: Report) -> None:
        """Check stated points against the limits of their node and the evidence beside them."""
        registration = self.registrations.get(report.unit)
        if registration is None or not report.stated:
            return
        for node, limits in limits_of_stated(bloc, registration, report).items():
            value = report.stated[node]
            if node not in report.agreed and not limits.contains(value):
                at = self.spans[report.unit, report.stage, f"{STATED}:{node}"]
                self._add("E522", at, node=node, value=value, range=limits)

    # What each cell may say, and all together hardly mean

    def doubt_self_scores(self, bloc: Bloc) -> None:
        """Name for each unit the criteria whose self-score is not what its evidence gives."""
        for stage in dict.fromkeys(one.stage for one in bloc.reports if one.self_scores):
            reports = bloc.at(stage)
            for card in score_units(bloc, stage):
                given = reports[card.unit].self_scores if card.unit in reports else {}
                found = {
                    node: word("files.self_scored").filled(
                        node,
                        Text.each(partial(number_text, points)),
                        Text.each(partial(points_text, card.criteria[node].points)),
                    )
                    for node, points in given.items()
                    if not _agree(points, card.criteria[node].points, bloc.covenant.rounding)
                }
                if found:
                    at = self.spans[card.unit, stage, f"{SELF_SCORE}:{next(iter(found))}"]
                    told, more = [*found.values()], len(found) - MOST_DIFFERENCES
                    if more > 0:
                        told[MOST_DIFFERENCES:] = [word("papers.more").filled(more)]
                    differences = Text.joined("; ", told)
                    self._add("W509", at, unit=card.title, differences=differences)

    def doubt_stages(self) -> None:
        """Name a stage that is written like another one, and says nothing that the other says too."""
        said: dict[str, dict[tuple[str, str], Span]] = {}
        for (unit, stage, measure), at in self.spans.items():
            said.setdefault(stage, {})[unit, measure] = at
        for stage, near in written_alike([*said]):
            if said[stage].keys().isdisjoint(said[near]):
                self._add("W502", next(iter(said[stage].values())), stage=stage, near=near)

    def doubt_shares(self) -> None:
        """Name per cents that are likely held as fractions."""
        for name, small in self.shares.items():
            said = (draft["values"].get(name, Fraction(0)) for draft in self.drafts.values())
            large = (value for value in said if value > 1)
            self.problems += held_as_fractions(name, self.measures[name].high, small, large)

    def doubt_merged(self) -> None:
        """Name what the parts of a merged unit report and nothing puts together, or the unit reports too."""
        told = set()
        for (part, stage, name), at in self.spans.items():
            unit, mark = self.units[part], name.partition(":")[0]
            measure = self.bloc.covenant.measures.get(name.partition("@")[0])
            if unit == part or name in told or mark in (INVALID, SELF_SCORE):
                continue
            is_own = (unit, stage, name) in self.spans
            if mark in MARKS or (measure is not None and measure.merge is not None and is_own):
                told.add(name)
                self._add("W510", at, measure=name, unit=unit, part=part)
            elif measure is not None and measure.merge is None and not is_own:
                told.add(name)
                self._add("W505", at, measure=measure.id, unit=unit, part=part)


def _agree(own: Fraction, found: Interval, rounding: Rounding) -> bool:
    """Say whether a self-score is among the points that the evidence gives, or these as the sheet rounds."""
    low, high = (
        None if end is None else round_exact(end, rounding.decimals, rounding.mode)
        for end in (found.low, found.high)
    )
    return found.contains(own) or Interval(low, high).contains(own)
