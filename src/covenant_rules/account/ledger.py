"""The account of one unit: signed entries that sum to its total."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import lru_cache, partial
from itertools import pairwise

from attrs import field, frozen

from covenant_rules.account import render
from covenant_rules.compiled.bloc import BUILT_IN_MEASURES, Bloc
from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Effect, Line
from covenant_rules.compiled.printed_numbers import format_figure, printed_ends
from covenant_rules.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import UNBOUNDED_FIGURE
from covenant_rules.formula.tree import Calculation, Symbol, arrange, symbols
from covenant_rules.formula.words import arithmetic_steps
from covenant_rules.model.caps import CAPS
from covenant_rules.model.terms import DEFAULT_EDITION
from covenant_rules.rules.ready import Ready
from covenant_rules.scoring.evaluation import values_of
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of, known_values
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.scoring.subtotals import criteria_of, subtotals
from covenant_rules.scoring.whole import OVERALL, Step, build_whole_formula
from covenant_rules.text.added_fields import AddedFields, DeferredField, defer_field
from covenant_rules.text.language import Language, Text, environment_language, word
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.names import UnitKey, key_text
from covenant_rules.text.reprs import brief_repr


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
        facts: the evidence and targets behind a line.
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
class Account(AddedFields):
    """A content or criterion of the account, with its points, its standard, and what it rests on."""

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
class Ledger(AddedFields):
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
    bloc: Bloc | None = field(default=None, eq=False, kw_only=True)

    def __repr__(self) -> str:
        """Return whose account it is, and its total."""
        return f"Ledger({self.card.unit!r}, {len(self.entries)} entries, total {self.card.total})"

    @property
    def rest(self) -> tuple[Entry, ...]:
        """The entries of the whole covenant, such as its rounding."""
        return tuple(entry for entry in self.entries if not entry.of)

    def chapters(self, named: UnitKey | None = None) -> Iterator[Chapter]:
        """Yield the contents with their criteria, or only the content, heading or criterion that is *named*."""
        shown = list(self.card.filled.criteria)
        if named is not None:
            named = key_text(named)
            shown = criteria_of(self.card.filled, named)
        shown_ids = {criterion.id for criterion in shown}
        inside = defaultdict[tuple[str, ...], list[Entry]](list)
        for entry in self.entries:
            inside[entry.of[:2]].append(entry)
        headings = self._headings()
        for content in (node for node in self.nodes if node.depth == 0):
            parts = tuple(
                Chapter(
                    node, tuple(inside[content.id, node.id]), headings=headings.get(node.id, ())
                )
                for node in self.nodes
                if node.id in shown_ids and (content.id, node.id) in inside
            )
            if named in (None, content.id):
                yield Chapter(content, tuple(inside[(content.id,)]), parts)
            elif parts:
                yield Chapter(content, (), parts)

    def _headings(self) -> dict[str, tuple[Account, ...]]:
        """Return the subtotals by the id of the criterion with which they begin."""
        sums = subtotals(self.card)
        return {
            criterion.id: tuple(
                Account(heading.id, heading.title, heading.points, sums[heading.id], depth)
                for depth, heading in enumerate(criterion.headings, 1)
                if heading in opening and heading.id in sums
            )
            for content in self.card.filled.contents
            for opening, criterion in content.outline()
            if opening
        }

    # Each takes the language and, but for the data, one content or criterion alone where it is named.
    text, markdown, html, to_dict = render.text, render.markdown, render.html, render.data

    def _repr_html_(self) -> str:
        """Return the account as a notebook shows it, in the language of the environment."""
        return self.html(environment_language())

    data = render.data  # the former name of `to_dict`

    @property
    def decimals(self) -> int:
        """The decimals to which the covenant rounds."""
        return self.card.filled.rounding.decimals

    def within(self, *of: UnitKey) -> tuple[Entry, ...]:
        """Return the entries of a content, or of a heading or criterion in it, with all that is inside."""
        path = tuple(map(key_text, of))
        paths = {path}
        match path:
            case (content, part) if part not in self.card.criteria and part != content:
                paths = {(content, one.id) for one in criteria_of(self.card.filled, part)}
        return tuple(entry for entry in self.entries if entry.of[: len(path)] in paths)


def build_ledger(bloc: Bloc, card: Scorecard) -> Ledger:
    """Return the account of the unit that *card* is about.

    Raises:
        KeyError: the card is of another bloc.
    """
    return Accounts(bloc, card.stage).of(card)


class Accounts:
    """The accounts of a bloc at one stage; what its units have in common is worked out once for all."""

    def __init__(self, bloc: Bloc, stage: str) -> None:
        self.bloc, self.evidence = bloc, evidence_of(bloc, stage)

    def of(self, card: Scorecard) -> Ledger:
        """Return the account of the unit that *card* is about.

        Raises:
            KeyError: the card is of another bloc.
        """
        evidence = self.evidence.of(card.unit)
        steps = _steps(card.filled, evidence.participation.stated, _silent_lines(evidence))
        account = _Writer(steps, evidence)
        title = self.bloc.covenant.title
        return Ledger(
            card, title, tuple(account.nodes(card)), tuple(account.entries()), bloc=self.bloc
        )


@once_per_value
def _steps(covenant: Covenant, stated: frozenset[str], silent: frozenset[str]) -> _Steps:
    return _Steps(covenant, stated, silent)


def _silent_lines(evidence: UnitEvidence) -> frozenset[str]:
    """Return the lines and criteria that count in other periods only, as `build_whole_formula` names them."""
    derived = {
        period: {line.id for criterion in criteria for line in criterion.lines}
        for period, criteria in evidence.participation.derived.items()
    }
    ever = set[str]().union(*derived.values())
    silent = {id_at_period(line, period) for period in derived for line in ever - derived[period]}
    for criterion in evidence.covenant.criteria:
        for period in evidence.participation.overridden.get(criterion.id, ()):
            silent.add(id_at_period(f"node:{criterion.id}", period))
            silent.update(id_at_period(line.id, period) for line in criterion.lines)
    return frozenset(silent)


class _Steps:
    """The steps of a covenant as formulas, in the order in which they are worked out for a unit."""

    def __init__(self, covenant: Covenant, stated: frozenset[str], silent: frozenset[str]) -> None:
        self.covenant = covenant
        self.ways = build_whole_formula(covenant, stated, silent=silent).steps
        self.roots = tuple(dict.fromkeys(step.points for way in self.ways.values() for step in way))
        self.symbols, self.calculation = symbols(*self.roots), Calculation.of(self.roots)
        self.orders = {
            key[1]: arrange([way[0].points]) for key, way in self.ways.items() if key[0] == "line"
        }
        used = {symbol.name for symbol in self.symbols}
        self.facts = {line.id: tuple(self._facts(line, used)) for line in covenant.lines}
        self.titles = {line.id: _called(line, c) for c in covenant.criteria for line in c.lines}
        # Many units report the same of a line, such as no violation at all.
        self.worked = lru_cache(MOST_KEPT)(self._worked)
        self.value_text = lru_cache(MOST_KEPT)(_value_text)

    def _facts(self, line: Line, used: set[str]) -> Iterator[tuple[Symbol, Role | None, Figure]]:
        """Yield what a line rests on, each once, still without its value and place."""
        told: set[str] = set()  # a target is the same in every period
        measures = self.covenant.measures
        periods = {str(one.id): one.title for one in self.covenant.periods}
        for period in self.covenant.period_ids:
            for symbol in symbols(line.formula):
                role, key = split_variable_name(symbol.name)
                name = symbol.name if role is Role.TARGET else id_at_period(symbol.name, period)
                if name in told or name not in used:
                    continue
                told.add(name)
                if role is None:
                    title = (measures.get(key[0]) or BUILT_IN_MEASURES[key[0]]).title
                    if period is not None and key[0] not in BUILT_IN_MEASURES:
                        title = Text.same("{}, {}").filled(title, periods[period])
                elif role is Role.TARGET:
                    title = word("ledger.target")
                elif role is Role.BLOC:
                    named = self.covenant.computed.get(key[1]) or measures.get(key[1])
                    figure = key[1] if named is None else named.title
                    title = word("ledger.of_bloc").filled(word(f"ledger.{key[0]}"), figure)
                else:
                    continue
                yield symbol, role, Figure(name, title, NO_TEXT, target=role is Role.TARGET)

    def _worked(self, line: str, values: tuple[Fraction, ...]) -> tuple[Text, ...]:
        """Return the arithmetic of a line, its symbols having *values*."""
        order = self.orders[line]
        names = (node.name for node in order if isinstance(node, Symbol))
        return arithmetic_steps(order, dict(zip(names, values, strict=True)))


def _called(line: Line, criterion: Criterion) -> Text:
    """Return what an account calls a line; one without a title of its own by what its rule does."""
    title = line.rule.title if line.title == criterion.title else line.title
    return word(f"ledger.line_{line.effect}").filled(title)


class _Writer:
    """Writes the entries of one unit from the steps of its formula."""

    def __init__(self, prepared: _Steps, evidence: UnitEvidence) -> None:
        self.prepared, self.covenant, self.steps = prepared, prepared.covenant, prepared.ways
        self.registration, self.report = evidence.registration, evidence.report
        self.evidence = evidence
        self.idle = evidence.idle
        self.exempt = evidence.participation.exempt_throughout
        self.known = known_values(prepared.covenant, prepared.symbols, evidence)
        self.values = values_of(prepared.roots, prepared.calculation, self.known)

    def nodes(self, card: Scorecard) -> Iterator[Account]:
        """Yield contents and their criteria with their points."""
        for content in self.covenant.contents:
            points = card.contents[content.id].points
            source = self._source(content)
            yield Account(content.id, content.title, content.points, points, 0, source)
            if content.id in self.report.stated:
                continue
            for criterion in content.criteria:
                points = card.criteria[criterion.id].points
                standard, source = criterion.points, self._source(criterion)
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
        found = [entry for c in self.covenant.contents for entry in self._content(c)]
        yield from self._settled((), found, self.steps[OVERALL])

    def _content(self, content: Content) -> Iterator[Entry]:
        inner = [entry for c in content.criteria for entry in self._criterion(content, c)]
        yield from self._settled((content.id,), inner, self.steps["node", content.id])

    def _criterion(self, content: Content, criterion: Criterion) -> Iterator[Entry]:
        of = (content.id, criterion.id)
        inner = [
            entry
            for line in criterion.lines
            if line.effect is not Effect.VETO
            for entry in self._line(of, line)
        ]
        yield from self._settled(of, inner, self.steps["node", criterion.id])

    def _settled(
        self, of: tuple[str, ...], inner: Sequence[Entry], way: Sequence[Step]
    ) -> Iterator[Entry]:
        """Yield the entries of a node: those inside it, then what its own steps change.

        Where the points are known although something inside is not (stated, not applicable, or cut
        off by a cap whatever the evidence may be), one entry says so instead.
        """
        values = [self.values[step.points] for step in way]
        last = way[-1].kind
        name = of[-1] if of else ""
        replaced = last in ("stated", "slot") or name in self.exempt
        unknown_inside = any(e.points.exact is None for e in inner)
        if replaced or (values[-1].exact is not None and unknown_inside):
            kind = last if replaced else "settled"
            yield self._step(of, kind, values[-1])
            return
        yield from inner
        marks = self.report.not_applicable
        for step, change in _changes(way, values):
            has_reason = step.kind == "not_applicable" and marks and self._reasons(marks, name).vi
            if change is not NOTHING or has_reason or step.kind == "stated_in_period":
                yield self._step(of, step.kind, change)

    def _line(self, of: tuple[str, ...], line: Line) -> Iterator[Entry]:
        way = self.steps["line", line.id]
        values = [self.values[step.points] for step in way]
        if line.effect is Effect.PENALTY:
            values = [-value for value in values]
        here = (*of, line.id)
        if values[0].exact is None and values[-1].exact is not None:
            kind = next(s.kind for s, v in zip(way, values, strict=True) if v == values[-1])
            yield self._step(here, kind, values[-1])
            return
        facts = tuple(self._facts(line))
        entry = Entry(
            line.id, here, str(line.effect), values[0], self.prepared.titles[line.id], facts
        )
        order = self.prepared.orders[line.id]
        known = tuple(self.known[node.name].exact for node in order if isinstance(node, Symbol))
        if None not in known:
            # The arithmetic is a quarter of the work of an account, and is printed only on request.
            defer_field(entry, "steps", partial(self.prepared.worked, line.id, known))
        yield entry
        for step, change in _changes(way, values):
            if change is not NOTHING or (step.kind == "waived" and line.id in self.report.waivers):
                yield self._step(here, step.kind, change)

    def _facts(self, line: Line) -> Iterator[Figure]:
        for symbol, role, fact in self.prepared.facts[line.id]:
            if fact.name.endswith(self.idle):
                continue  # of a period that does not count
            if self.evidence.is_excused(symbol.name, fact.name.partition("@")[2] or None):
                continue
            place = None
            if fact.name in self.evidence.linked:
                place = "links.yaml"
            elif role is None:
                place = self.report.places.get(fact.name)
            elif role is Role.TARGET:
                _, (of, setting) = split_variable_name(fact.name)
                place = self.registration.places.get((of, setting))
            value = self.prepared.value_text(self.known[fact.name], symbol)
            yield Figure(fact.name, fact.title, value, place, fact.target)

    def _step(self, of: tuple[str, ...], kind: str, points: Interval) -> Entry:
        """Return the entry of what a step did to the points of a line, of a node, or of the covenant."""
        name = of[-1] if of else ""
        return Entry(f"{name}:{kind}", of, kind, points, self._said(kind, name))

    def _said(self, kind: str, name: str) -> Text:
        """Return what a step did, with the authority and the reason where somebody decided it."""
        text = word(f"caps.{kind}_took" if kind in CAPS else f"ledger.step_{kind}")
        waiver = self.report.waivers.get(name)
        if kind == "waived" and waiver is not None:
            told = Text.same(f"{waiver.authority}: {waiver.reason}")
        elif kind == "waived":
            waivers = {key: f"{w.authority}: {w.reason}" for key, w in self.report.waivers.items()}
            told = self._reasons(waivers, name)
        elif kind == "not_applicable":
            told = self._reasons(self.report.not_applicable, name)
        elif kind == "stated_in_period":
            notes = {key: self.report.notes.get(f"points:{key}", "") for key in self.report.stated}
            told = self._reasons({**notes, **self.report.agreed}, name)
        elif kind == "stated" and name in self.report.agreed:
            return word("ledger.step_agreed").filled(self.report.agreed[name])
        elif kind == "stated":
            told = Text.same(self.report.notes.get(f"points:{name}", ""))
        else:
            return text
        return Text.same("{} ({})").filled(text, told) if told.vi else text

    def _reasons(self, marks: Mapping[str, str], name: str) -> Text:
        """Return the reasons of the marks on *name*, each after its period where it has one."""
        reasons = [Text.same(marks[name])] if marks.get(name) else []
        for period in self.covenant.periods:
            reason = marks.get(id_at_period(name, period.id))
            if reason:
                reasons.append(Text.same("{}: {}").filled(period.title, reason))
            elif reason is not None:
                reasons.append(period.title)
        return Text.joined("; ", reasons)


def _changes(way: Sequence[Step], values: Sequence[Interval]) -> Iterator[tuple[Step, Interval]]:
    """Yield every step but the first, with what it changes of the running value: `NOTHING` or more."""
    for step, (before, after) in zip(way[1:], pairwise(values), strict=True):
        same = before.low is after.low and before.high is after.high  # as after a cap not reached
        yield step, NOTHING if same or before == after else after - before


def _value_text(value: Interval, symbol: Symbol) -> Text:
    quantity = symbol.quantity

    def one(language: Language) -> str:
        ends = [value.exact] if value.exact is not None else printed_ends(value, UNBOUNDED_FIGURE)
        return "–".join("…" if e is None else format_figure(e, quantity, language) for e in ends)

    return Text.each(one)
