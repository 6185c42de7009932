"""Shows a unit where each of its points comes from, as a ledger of signed entries that sum to its total."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import lru_cache, partial
from itertools import pairwise
from typing import NamedTuple

from attrs import field, frozen

from covenant_rules._common.by_id import unknown_id_error
from covenant_rules._common.deferred import DeferredField, defer_field
from covenant_rules._common.language import Language, Text, environment_language, word
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.names import UnitKey, key_text
from covenant_rules._common.reprs import brief_repr
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, Bloc
from covenant_rules._engine.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Line,
    criteria_of,
)
from covenant_rules._engine.compiled.dated_criteria import parts_out_of_force
from covenant_rules._engine.compiled.node_ids import ids_in, require_node, unknown_node_error
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_points,
    printed_ends,
    printed_points,
)
from covenant_rules._engine.compiled.switches import (
    Role,
    formula_in_period,
    id_at_period,
    split_variable_name,
)
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import UNBOUNDED_FIGURE
from covenant_rules._engine.formula.tree import ZERO, Calculation, Node, Symbol, arrange, symbols
from covenant_rules._engine.formula.words import arithmetic_steps
from covenant_rules._engine.model.caps import CAPS
from covenant_rules._engine.model.terms import DEFAULT_EDITION
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.scoring.band_gaps import unproved_lookups
from covenant_rules._engine.scoring.combining import mean
from covenant_rules._engine.scoring.division import division_of, number_of
from covenant_rules._engine.scoring.entered_points import divided_nodes
from covenant_rules._engine.scoring.evaluation import values_of
from covenant_rules._engine.scoring.evidence import (
    SWITCH_OFF,
    SWITCH_ON,
    UnitEvidence,
    evidence_of,
    known_values,
)
from covenant_rules._engine.scoring.lifted_exemptions import lifted_exemptions
from covenant_rules._engine.scoring.line_builder import ANY_SILENT
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.shared_formula import own_steps, shared_rows
from covenant_rules._engine.scoring.steps import OVERALL, Step
from covenant_rules._engine.scoring.subtotals import subtotals
from covenant_rules._engine.scoring.whole import build_whole_formula
from covenant_rules._explain.account import render
from covenant_rules._explain.account.entered import entered_text


@frozen
class Figure:
    """A number that an entry rests on: what it is, its value in words, and where it stands."""

    name: str
    title: Text
    value: Text
    place: str | None = None
    target: bool = False


@frozen
class Entry(DeferredField):
    """One signed step of the account.

    Attributes:
        id: stable between two ledgers of one covenant: the node or line, and the kind of the step.
        of: content, criterion and line that it belongs to, as far as it does.
        kind: what the step is: `award`, `bonus`, `penalty`, or the name of a cap, gate, waiver.
        points: what it adds; an interval while evidence is missing.
        text: the title of a line, or what a step did.
        facts: the evidence and targets behind a line, or the points that are entered for single periods.
        steps: the formula of a line, worked out.
    """

    id: str
    of: tuple[str, ...]
    kind: str
    points: Interval
    text: Text
    facts: tuple[Figure, ...] = ()
    steps: tuple[Text, ...] = ()


@frozen
class Account:
    """A content or criterion of the account, with its points, its standard, and what it rests on.

    The *standard* is the one that the covenant states. An exemption, a post or a criterion's dates may leave the unit
    less to earn, and the printed account then gives that instead.
    """

    id: str
    title: Text
    standard: Fraction
    points: Interval
    depth: int
    source: str | None = None
    ready: Ready | None = field(default=None, repr=False)


@frozen
class Chapter:
    """A content of the account with its criteria, or a criterion; *entries* are those of no part of it.

    *headings* are the subtotals that begin with this criterion.
    """

    account: Account
    entries: tuple[Entry, ...]
    parts: tuple[Chapter, ...] = ()
    headings: tuple[Account, ...] = ()

    __repr__ = brief_repr


MOST_KEPT = 10_000  # pieces of text that stand in the accounts of several units
NOTHING = Interval.point(Fraction(0))
NO_TEXT = Text.same("")


@frozen
class Ledger:
    """The account of one unit; its entries sum to the exact total, rounding included.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> cr.score(bloc)["don-vi-a"].ledger.text("en").splitlines()[-1]
    'Total: 90'
    """

    card: Scorecard
    title: Text
    nodes: tuple[Account, ...]
    entries: tuple[Entry, ...]
    bloc: Bloc = field(eq=False, kw_only=True)
    # The figures are a trial for one unit, so its bloc cannot tell the classes of the periods.
    _is_trial: bool = field(default=False, eq=False, kw_only=True, alias="_is_trial")

    def __repr__(self) -> str:
        """Return whose account it is, and its total."""
        return f"Ledger({self.card.unit!r}, {len(self.entries)} entries, total {self.card.total})"

    @property
    def rest(self) -> tuple[Entry, ...]:
        """The entries of the whole covenant, such as its rounding."""
        return tuple(entry for entry in self.entries if not entry.of)

    def chapters(self, named: UnitKey | None = None) -> Iterator[Chapter]:
        """Yield the contents with their criteria, or only the content, heading or criterion that is *named*.

        Raises:
            KeyError: the covenant has no such part.
        """
        shown = list(self.card.filled.criteria)
        if named is not None:
            named = key_text(named)
            require_node(self.card.filled, named)
            shown = criteria_of(self.card.filled, named)
        shown_ids = {criterion.id for criterion in shown}
        # Group the entries by (content, criterion), or by (content,) for a content's own steps.
        entries = defaultdict[tuple[str, ...], list[Entry]](list)
        for entry in self.entries:
            entries[entry.of[:2]].append(entry)
        headings = self._headings()
        contents = (node for node in self.nodes if node.depth == 0)
        for content in contents:
            # `nodes` is flat, so a criterion of this content is known by its entries' path.
            criteria = tuple(
                Chapter(
                    node, tuple(entries[content.id, node.id]), headings=headings.get(node.id, ())
                )
                for node in self.nodes
                if node.id in shown_ids and (content.id, node.id) in entries
            )
            if named in (None, content.id):
                yield Chapter(content, tuple(entries[(content.id,)]), criteria)
            elif criteria:  # only a part of the content is shown, so its own steps are not
                yield Chapter(content, (), criteria)

    def _headings(self) -> dict[str, tuple[Account, ...]]:
        """Return the subtotals of headings, such as 1.1 above 1.1.a and 1.1.b, by the first criterion under each.

        That is where they are printed. Nested headings may begin at the same criterion, so each value is a tuple.
        """
        sums = subtotals(self.card)
        return {
            criterion.id: tuple(
                Account(heading.id, heading.title, heading.points, sums[heading.id], depth)
                for depth, heading in enumerate(criterion.headings, 1)
                if heading in new_headings and heading.id in sums
            )
            for content in self.card.filled.contents
            for new_headings, criterion in content.outline()
            if new_headings
        }

    # Each takes the language and, but for the data, one content or criterion alone where it is named.
    text, markdown, html, to_dict = render.text, render.markdown, render.html, render.data

    def _repr_html_(self) -> str:
        """Return the account as a notebook shows it, in the language of the environment."""
        return self.html(environment_language())

    @property
    def decimals(self) -> int:
        """The decimals to which the covenant rounds."""
        return self.card.filled.rounding.decimals

    def within(self, *of: UnitKey) -> tuple[Entry, ...]:
        """Return the entries of a content, or of a heading or criterion in it, with all that is inside.

        The id of the content may be left out.

        Raises:
            KeyError: the covenant has no such part, or not inside the one before it.
        """
        path = self._full_path(tuple(map(key_text, of)))
        paths = {path}
        match path:
            case (content, part):
                # An id that is neither a criterion's nor the content's own can only be that of a heading.
                is_heading = part not in self.card.criteria and part != content
                if is_heading:  # it is in no entry's path, so take the paths of its criteria
                    criteria = criteria_of(self.card.filled, part)
                    paths = {(content, criterion.id) for criterion in criteria}
        return tuple(entry for entry in self.entries if entry.of[: len(path)] in paths)

    def _full_path(self, path: tuple[str, ...]) -> tuple[str, ...]:
        """Return *path* from its content on. Refuse it unless it leads over a part of that content to a line."""
        if not path:
            return path
        require_node(self.card.filled, path[0])
        ids_by_content = {content.id: ids_in(content) for content in self.card.filled.contents}
        if path[0] not in ids_by_content:
            content = next(content for content, ids in ids_by_content.items() if path[0] in ids)
            path = (content, *path)
        if len(path) > 1 and path[1] not in ids_by_content[path[0]]:
            raise unknown_node_error(path[1], ids_by_content[path[0]])
        if rest := path[2:]:
            # A line that gives this unit nothing may have no entry, and a group of lines has only its entries.
            criteria = criteria_of(self.card.filled, path[1])
            known = [line.id for criterion in criteria for line in criterion.lines]
            for entry in self.entries:
                if entry.of[:2] == path[:2]:
                    known += entry.of[2:]
            for name in rest:
                if name not in known:
                    raise unknown_id_error(name, dict.fromkeys(known))
        return path


def build_ledger(bloc: Bloc, card: Scorecard) -> Ledger:
    """Return the account of the unit that *card* is about.

    Raises:
        KeyError: the card is of another bloc.
    """
    return Accounts(bloc, card.stage).of(card)


class Accounts:
    """The accounts of a bloc at one stage; what its units have in common is worked out once for all."""

    def __init__(self, bloc: Bloc, stage: str) -> None:
        self.bloc = bloc
        self.evidence = evidence_of(bloc, stage)

    def of(self, card: Scorecard) -> Ledger:
        """Return the account of the unit that *card* is about.

        Raises:
            KeyError: the card is of another bloc.
        """
        evidence = self.evidence.of(card.unit)
        silent = _silent_lines(evidence)
        rows = shared_rows(evidence.shared_covenant, evidence.participation.stated)
        # Units that share a formula differ in what is silent too. Where nothing is, switches would only cost time.
        needs_switches = bool(silent) and rows != evidence.participation.stated
        steps = _steps(card.filled, rows, ANY_SILENT if needs_switches else silent)
        writer = _Writer(steps, evidence, card, silent)
        title = self.bloc.covenant.title
        return Ledger(card, title, tuple(writer.nodes()), tuple(writer.entries()), bloc=self.bloc)


@once_per_value
def _steps(covenant: Covenant, stated: frozenset[str], silent: frozenset[str]) -> _Steps:
    return _Steps(covenant, stated, silent)


def _silent_lines(evidence: UnitEvidence) -> frozenset[str]:
    """Return what a unit is not scored on, period by period, so that the ledger shows nothing for it there.

    A line that is scored from figures in the first half-year but not in the second is named as `1.1/late@h2`.
    A whole criterion is named as `node:1.1@h2`.
    """
    # For each period, the lines whose points come from figures.
    scored = {
        period: {line.id for criterion in criteria for line in criterion.lines}
        for period, criteria in evidence.participation.scored_from_figures.items()
    }
    ever_scored = set[str]().union(*scored.values())
    silent = {
        id_at_period(line, period) for period in scored for line in ever_scored - scored[period]
    }
    for criterion in evidence.covenant.criteria:
        # Stated points replace its lines, which may have no value at all, as for a figure between two bands.
        if criterion.id in evidence.participation.stated:
            for period in scored:
                silent.update(id_at_period(line.id, period) for line in criterion.lines)
        # In these periods, the criterion's content is exempt or has stated points.
        for period in evidence.participation.overridden_by_content.get(criterion.id, ()):
            silent.add(id_at_period(f"node:{criterion.id}", period))
            silent.update(id_at_period(line.id, period) for line in criterion.lines)
    # Under points stated for a period, a line still shows what its figure earns, unless that is in no band.
    for lookup in unproved_lookups(evidence.shared_covenant):
        if lookup.criterion and not lookup.is_of_narrow_gaps and lookup.values_in_gap(evidence):
            silent.add(id_at_period(lookup.name, lookup.period))
    return frozenset(silent)


class _Rule(NamedTuple):
    """The formula of a line over the year: its nodes in the order in which they are computed, and its variables."""

    nodes: Sequence[Node]
    variables: tuple[str, ...]


class _Steps:
    """The steps of a covenant as formulas, prepared once for all units that share a formula.

    Attributes:
        steps: by `("line", ID)`, by `("node", ID)`, and under `OVERALL` for the whole covenant.
        silent_switches: by the name of each such variable, the line or criterion that it makes silent.
        figures_without_values: for each line, the figures that it rests on.
    """

    def __init__(self, covenant: Covenant, stated: frozenset[str], silent: frozenset[str]) -> None:
        self.covenant = covenant
        whole = build_whole_formula(covenant, stated, silent=silent)
        self.steps = whole.steps
        self.weights = {period: formula.weight for period, formula in whole.periods.items()}
        self.formulas = {line.id: line.formula for line in covenant.lines}
        self.criterion_ids = {line.id: each.id for each in covenant.criteria for line in each.lines}
        formulas = (step.points for steps in self.steps.values() for step in steps)
        # One calculation gives a unit's points after every step, so all formulas are prepared together.
        self.roots = tuple(dict.fromkeys(formulas))
        self.calculation = Calculation.of(self.roots)
        self.symbols: list[Symbol] = []
        self.silent_switches: dict[str, str] = {}
        for symbol in symbols(*self.roots):
            role, key = split_variable_name(symbol.name)
            if role is Role.SILENT:
                self.silent_switches[symbol.name] = ":".join(key)
            else:
                self.symbols.append(symbol)
        self.figures_without_values = {
            line.id: tuple(self._figures_without_values(line)) for line in covenant.lines
        }
        self.titles = {
            line.id: _entry_title(line, criterion)
            for criterion in covenant.criteria
            for line in criterion.lines
        }
        # Many units report the same of a line, such as no violation at all.
        self.rule = lru_cache(MOST_KEPT)(self._rule)
        self.arithmetic = lru_cache(MOST_KEPT)(self._arithmetic)
        self.value_text = lru_cache(MOST_KEPT)(_value_text)

    def _figures_without_values(self, line: Line) -> Iterator[tuple[Symbol, Role | None, Figure]]:
        """Yield the numbers that the account may list under a line: the unit's figures, its targets, and the bloc's.

        Each comes with its title only, since all units share this list; a unit's own value and place are added later.
        """
        seen: set[str] = set()
        for period in self.covenant.period_ids:  # just None for a year without periods
            for symbol in symbols(line.formula):
                role, key = split_variable_name(symbol.name)
                # A target is the same in every period.
                name = symbol.name if role is Role.TARGET else id_at_period(symbol.name, period)
                if name in seen:
                    continue
                seen.add(name)
                if role is None:  # the unit's own figure
                    title = self._own_figure_title(measure=key[0], period=period)
                elif role is Role.TARGET:
                    title = word("ledger.target")
                elif role is Role.BLOC:
                    title = self._bloc_figure_title(statistic=key[0], measure=key[1])
                else:  # a switch that the engine sets, such as whether a line is waived
                    continue
                yield symbol, role, Figure(name, title, NO_TEXT, target=role is Role.TARGET)

    def _own_figure_title(self, measure: str, period: str | None) -> Text:
        """Return "Late reports, First half"; a built-in figure is the same all year, and names no period."""
        title = (self.covenant.measures.get(measure) or BUILT_IN_MEASURES[measure]).title
        if period is None or measure in BUILT_IN_MEASURES:
            return title
        period_titles = {str(each.id): each.title for each in self.covenant.periods}
        return Text.same("{}, {}").filled(title, period_titles[period])

    def _bloc_figure_title(self, statistic: str, measure: str) -> Text:
        """Return "the mean of Revenue in the bloc" or the like."""
        declared = self.covenant.computed.get(measure) or self.covenant.measures.get(measure)
        figure = measure if declared is None else declared.title
        return word("ledger.of_bloc").filled(word(f"ledger.{statistic}"), figure)

    def _rule(self, line: str, silent_periods: tuple[str | None, ...]) -> _Rule:
        """Return the first step of a line as its arithmetic is printed: with a plain 0 in the *silent_periods*."""
        criterion = self.criterion_ids[line]
        in_periods = [
            ZERO
            if period in silent_periods or criterion in parts_out_of_force(self.covenant, period)
            else formula_in_period(self.formulas[line], period)
            for period in self.weights
        ]
        nodes = arrange([mean(in_periods, list(self.weights.values()))])
        return _Rule(nodes, tuple(node.name for node in nodes if isinstance(node, Symbol)))

    def _arithmetic(
        self, line: str, silent_periods: tuple[str | None, ...], values: tuple[Fraction, ...]
    ) -> tuple[Text, ...]:
        """Return the arithmetic of a line, its variables having *values*."""
        rule = self.rule(line, silent_periods)
        return arithmetic_steps(rule.nodes, dict(zip(rule.variables, values, strict=True)))


def _entry_title(line: Line, criterion: Criterion) -> Text:
    """Return the title of a line's entry, such as "Bonus: Initiatives"; without a title of its own, its rule's."""
    title = line.rule.title if line.title == criterion.title else line.title
    return word(f"ledger.line_{line.effect}").filled(title)


class _Writer:
    """Writes the entries of one unit from the steps of its formula."""

    def __init__(
        self, prepared: _Steps, evidence: UnitEvidence, card: Scorecard, silent: frozenset[str]
    ) -> None:
        self.prepared = prepared
        self.card = card
        self.covenant = prepared.covenant
        self.steps = prepared.steps
        self.registration = evidence.registration
        self.report = evidence.report
        self.evidence = evidence
        self.uncounted_period_suffixes = evidence.uncounted_period_suffixes  # such as `@h2`
        self.exempt = evidence.participation.exempt_throughout
        self.known = known_values(prepared.symbols, evidence)
        for switch, name in prepared.silent_switches.items():
            self.known[switch] = SWITCH_ON if name in silent else SWITCH_OFF
        self.values = values_of(prepared.roots, prepared.calculation, self.known)
        self.silent_periods = {
            line: tuple(
                period for period in prepared.weights if id_at_period(line, period) in silent
            )
            for line in prepared.formulas
        }
        self.rules = {
            line: prepared.rule(line, periods) for line, periods in self.silent_periods.items()
        }
        self.used = {name for rule in self.rules.values() for name in rule.variables}

    def nodes(self) -> Iterator[Account]:
        """Yield contents and their criteria with their points."""
        for content in self.covenant.contents:
            points = self.card.contents[content.id].points
            source = self._source(content)
            yield Account(content.id, content.title, content.points, points, depth=0, source=source)
            if content.id in self.report.stated:  # its points were entered as a whole
                continue
            for criterion in content.criteria:
                points = self.card.criteria[criterion.id].points
                standard = criterion.points
                source = self._source(criterion)
                depth = 1 + len(criterion.headings)
                yield Account(
                    criterion.id, criterion.title, standard, points, depth, source, criterion.ready
                )

    def _source(self, node: Content | Criterion) -> str | None:
        """Return the article that a node cites, with the document and the edition that it is of."""
        if node.source is None:
            return None
        cited = [node.source, self.covenant.source]
        if self.covenant.edition != DEFAULT_EDITION:
            cited.append(self.covenant.edition)
        return ", ".join(filter(None, cited))

    def entries(self) -> Iterator[Entry]:
        """Yield all entries in the order of the covenant."""
        inner = [entry for content in self.covenant.contents for entry in self._content(content)]
        yield from self._node_entries((), inner, self.steps[OVERALL])

    def _content(self, content: Content) -> Iterator[Entry]:
        inner = [
            entry for criterion in content.criteria for entry in self._criterion(content, criterion)
        ]
        yield from self._node_entries((content.id,), inner, self.steps["node", content.id])

    def _criterion(self, content: Content, criterion: Criterion) -> Iterator[Entry]:
        path = (content.id, criterion.id)
        inner = [
            entry
            for line in criterion.lines
            if line.effect is not Effect.VETO
            for entry in self._line(path, line)
        ]
        yield from self._node_entries(path, inner, self.steps["node", criterion.id])

    def _node_entries(
        self, path: tuple[str, ...], inner: Sequence[Entry], steps: Sequence[Step]
    ) -> Iterator[Entry]:
        """Yield the entries of a criterion, a content or the whole covenant.

        Usually these are the *inner* entries of its parts, and then one for each of its own *steps*, such as a cap,
        that changes the points. Where the parts do not explain the points, a single entry gives them instead.
        """
        name = path[-1] if path else ""  # the whole covenant has no id
        steps = own_steps(steps, name, self.evidence.participation)
        values = [self.values[step.points] for step in steps]
        last_kind = steps[-1].kind
        # The parts do not count if the points were entered directly, a slot is empty, or the unit is exempt.
        is_replaced = last_kind in ("stated", "slot") or name in self.exempt
        # Points for the year stand for the parts, and the points of single periods then change them.
        if steps[0].kind == "stated" and not is_replaced:
            inner = [self._step_entry(path, "stated", values[0])]
        has_open_entry = any(entry.points.exact is None for entry in inner)
        # The points may be known although a part is open, as when a cap is reached whatever the missing figure.
        # Entries that are ranges would not add up to them.
        is_settled = values[-1].exact is not None and has_open_entry
        if is_replaced or is_settled:
            kind = last_kind if is_replaced else "settled"
            yield self._step_entry(path, kind, values[-1])
            return
        yield from inner
        exemptions = self.report.not_applicable
        for step, change in _changes(steps, values):
            # An exemption with a reason, or points stated for a period, are shown even if they change nothing.
            has_reason = (
                step.kind == "not_applicable" and exemptions and self._reasons(exemptions, name).vi
            )
            if change is not NOTHING or has_reason or step.kind == "stated_in_period":
                yield self._step_entry(path, step.kind, change)

    def _line(self, criterion_path: tuple[str, ...], line: Line) -> Iterator[Entry]:
        """Yield what the rule of a line gives, and then what each later step, such as its cap, changes."""
        steps = self.steps["line", line.id]
        values = [self.values[step.points] for step in steps]
        if line.effect is Effect.PENALTY:  # its formula gives the amount that is taken off
            values = [-value for value in values]
        path = (*criterion_path, line.id)
        by_rule = values[0]
        final = values[-1]
        if by_rule.exact is None and final.exact is not None:
            # A figure is missing, but a step such as a waiver settles the points: show only that step.
            kinds = (step.kind for step, value in zip(steps, values, strict=True) if value == final)
            yield self._step_entry(path, next(kinds), final)
            return

        # The first entry is what the rule gives, with its figures and, if all are known, its arithmetic.
        facts = tuple(self._figures(line))
        title = self.prepared.titles[line.id]
        entry = Entry(line.id, path, str(line.effect), by_rule, title, facts)
        inputs = tuple(self.known[name].exact for name in self.rules[line.id].variables)
        if None not in inputs:
            # The arithmetic is a quarter of the work of an account, and is printed only on request.
            silent_periods = self.silent_periods[line.id]
            arithmetic = partial(self.prepared.arithmetic, line.id, silent_periods, inputs)
            defer_field(entry, "steps", arithmetic)
        yield entry
        for step, change in _changes(steps, values):
            # A waiver is shown even if there was nothing to waive.
            if change is not NOTHING or (step.kind == "waived" and line.id in self.report.waivers):
                yield self._step_entry(path, step.kind, change)

    def _figures(self, line: Line) -> Iterator[Figure]:
        """Yield the figures that a line rests on, with the unit's values and the places where these are written."""
        for symbol, role, figure in self.prepared.figures_without_values[line.id]:
            name = figure.name  # with its period, such as `late@h1`; the symbol is just `late`
            if name not in self.used:
                continue  # no line counts it, as in a period with stated points
            if name.endswith(self.uncounted_period_suffixes):
                continue  # it is of a period that does not count for this unit
            period = name.partition("@")[2] or None
            if self.evidence.is_excused_juror(symbol.name, period):
                continue  # it is a juror's mark that does not count
            # The place lets a reader look the number up. A figure of the bloc is written nowhere.
            place = None
            if name in self.evidence.linked:  # taken from other results
                place = "links.yaml"
            elif role is None:  # a reported figure
                place = self.report.places.get(name)
            elif role is Role.TARGET:
                _, (line_id, setting) = split_variable_name(name)
                place = self.registration.places.get((line_id, setting))
            value = self.prepared.value_text(self.known[name], symbol)
            yield Figure(name, figure.title, value, place, figure.target)

    def _step_entry(self, path: tuple[str, ...], kind: str, points: Interval) -> Entry:
        """Return the entry of what a step did to the points of a line, of a node, or of the covenant."""
        name = path[-1] if path else ""
        wording = self._wording(path, kind)
        text = self._step_text(wording, name)
        if wording in ("stated", "stated_in_period"):
            text = self._with_division(text, name, wording)
        entry = Entry(f"{name}:{kind}", path, kind, points, text)
        if wording == "stated_in_period":
            defer_field(entry, "facts", partial(_entered_figures, self.evidence, name))
        return entry

    def _wording(self, path: tuple[str, ...], kind: str) -> str:
        """Return the kind of step whose words an entry gets; that is mostly its own *kind*, on which programs rely.

        But `settled` and `absent` speak of missing evidence, and a figure that entered points replace is not missing.
        """
        if kind not in ("settled", "absent") or not path:
            return kind
        participation = self.evidence.participation
        node_id = path[:2][-1]  # for a line, its criterion
        if any(map(participation.needs_figures, criteria_of(self.covenant, node_id))):
            return kind
        if kind == "settled" and node_id in participation.stated_in_periods:
            return "stated_in_period"
        return "needs_no_figure"

    def _with_division(self, text: Text, name: str, kind: str) -> Text:
        """Return the *text* of entered points with what counts as a bonus or penalty, as the caps above see it."""
        covenant = self.evidence.shared_covenant
        if name not in divided_nodes(covenant):
            return text
        score = self.card.score(name)
        for effect, amount in ((Effect.BONUS, score.bonus), (Effect.PENALTY, score.penalty)):
            if amount.exact:
                text = word(f"entered.{kind}_{effect}").filled(text, self._printed(amount))
        # A meeting's cut or raise is counted from what the figures earn. An exempt unit would not have got that.
        was_exempt = lifted_exemptions(self.evidence.participation, name, covenant.period_ids)
        if name in self.report.agreed and not covenant.periods and not was_exempt:
            division = division_of(covenant, self.evidence.participation.stated, name)
            if earned := division.settled(self.evidence.known_for(division)):
                points = self._printed(Interval.point(number_of(earned.points)))
                text = word("entered.in_place_of").filled(text, points)
        return text

    def _printed(self, points: Interval) -> Text:
        return Text.each(partial(format_points, printed_points(points, self.covenant.rounding)))

    def _step_text(self, kind: str, name: str) -> Text:
        """Return what a step did to the line or node *name*, with any reason: "waived (Head of the bloc: a flood)".

        Only the steps that people decide have a reason, which the unit's report gives: waivers, exemptions,
        and points that are stated or agreed for the year. Those for single periods have their reasons in the facts.
        Caps and other steps follow from the covenant, and get their bare words.
        """
        text = word(f"caps.{kind}_took" if kind in CAPS else f"ledger.step_{kind}")
        waiver = self.report.waivers.get(name)
        if kind == "waived" and waiver is not None:  # for the whole year
            reason = Text.same(f"{waiver.authority}: {waiver.reason}")
        elif kind == "waived":  # in single periods
            waivers = {
                key: f"{waiver.authority}: {waiver.reason}"
                for key, waiver in self.report.waivers.items()
            }
            reason = self._reasons(waivers, name)
        elif kind == "not_applicable":
            reason = self._reasons(self.report.not_applicable, name)
        elif kind == "stated" and name in self.report.agreed:  # a meeting decided these points
            return word("ledger.step_agreed").filled(self.report.agreed[name])
        elif kind == "stated":
            reason = Text.same(self.report.notes.get(f"points:{name}", ""))
        else:
            return text
        has_reason = bool(reason.vi)  # it is empty in both languages, or in neither
        return Text.same("{} ({})").filled(text, reason) if has_reason else text

    def _reasons(self, special_rows: Mapping[str, str], name: str) -> Text:
        """Return the reasons that *special_rows* give under `NAME` and `NAME@PERIOD`, such as "First half: leave"."""
        reasons = [Text.same(special_rows[name])] if special_rows.get(name) else []
        for period in self.covenant.periods:
            reason = special_rows.get(id_at_period(name, period.id))
            if reason:
                reasons.append(Text.same("{}: {}").filled(period.title, reason))
            elif reason is not None:  # the row gives no reason
                reasons.append(period.title)
        return Text.joined("; ", reasons)


def _entered_figures(evidence: UnitEvidence, node_id: str) -> tuple[Figure, ...]:
    """Return the points that are entered for a content or criterion in each period that counts, with their places."""
    report = evidence.report
    figures = []
    for period in evidence.covenant.periods:
        row = id_at_period(node_id, period.id)
        if row in report.stated and period.id in evidence.participation.counted_periods:
            variable = f"{Role.STATED}:{row}"
            place = report.places.get(f"agreed:{row}" if row in report.agreed else variable)
            value = Text.each(partial(entered_text, report, row))
            figures.append(Figure(variable, period.title, value, place))
    return tuple(figures)


def _changes(steps: Sequence[Step], values: Sequence[Interval]) -> Iterator[tuple[Step, Interval]]:
    """Yield every step but the first with what it adds to the running *values*, or with `NOTHING` itself."""
    for step, (before, after) in zip(steps[1:], pairwise(values), strict=True):
        # Identity is quicker to test than equality, and is usual after a cap that is not reached.
        is_same = (before.low is after.low and before.high is after.high) or before == after
        yield step, NOTHING if is_same else after - before


def _value_text(value: Interval, symbol: Symbol) -> Text:
    """Return a figure in its unit of measure, such as "90 %", or its range, such as "0–…"."""
    quantity = symbol.quantity

    def in_language(language: Language) -> str:
        ends = [value.exact] if value.exact is not None else printed_ends(value, UNBOUNDED_FIGURE)
        return "–".join(
            "…" if end is None else format_figure(end, quantity, language) for end in ends
        )

    return Text.each(in_language)
