"""The extract of a source: the results that `links.yaml` asks of it, and the hash of their inputs."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from hashlib import sha256

from attrs import evolve

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.awards.facts import MAYBE, NO, YES
from covenant_rules.awards.numbers import Numbers
from covenant_rules.compiled.bloc import all_measures_of
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.links import EarlierAward, Extract, ResultColumn
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.compiler.documents.problems import Problems
from covenant_rules.files.links.structuring import EACH_PERIOD, column_key, links_of
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import Quantity
from covenant_rules.model.links import Among, Link, Links, Take
from covenant_rules.model.policy import Policy
from covenant_rules.scoring.assessment import assess, standards_of
from covenant_rules.scoring.evidence import evidence_of, value_of
from covenant_rules.scoring.periods import covenant_for_period, terms_of
from covenant_rules.scoring.standards import TOTAL
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.diagnostics import SpecError, diagnostic, unknown_name_diagnostic
from covenant_rules.text.language import Text, word
from covenant_rules.text.names import NameIndex
from covenant_rules.text.semantics import undoing, undone

UNKNOWN_RESULT = "E455"
NO_SCALE = "E456"
WRONG_RECIPIENTS = "E457"

DECISIONS = (Take.CLASS, Take.AWARD)


def needs_decisions(shape: Links, name: str) -> bool:
    """Say whether classes or awards are asked of the source *name*, and not only its scores."""
    return name in shape.earlier or any(
        link.take in DECISIONS and name in link.from_ for _, link in links_of(shape)
    )


def unit_of_measure(quantity: Quantity) -> str:
    """Return what two measures must share so that one can take the figure of the other."""
    return ", ".join([quantity.unit, *quantity.names])


def extract_results(standings: Standings, shape: Links, name: str, problems: Problems) -> Extract:
    """Return what *shape* asks of the source *name*; what it does not have is added to *problems*."""
    covenant = standings.covenant
    conclusions = None
    if needs_decisions(shape, name):
        # A record from before a correction counts as it was decided.
        with undoing(getattr(standings, "undone", ())):
            conclusions = conclude(standings)
    year = None if covenant.year.first is None else covenant.year.first.year
    history: tuple[EarlierAward, ...] = ()
    awards: dict[str, Text] = {}
    people: dict[str, Text] = {}
    if conclusions is not None and year is not None and name in shape.earlier:
        history = tuple(_history(conclusions, year))
        if not undone("linked-by-title"):
            awards = _titles_of_awards(conclusions, history)
            people = {person.person: person.title for person in conclusions.policy.year.people}
    has_invented_facts = conclusions is not None and conclusions.policy.year.illustrative
    return Extract(
        title=covenant.title,
        edition=covenant.edition,
        stage=standings.stage,
        year=year,
        hash=_hash_inputs(standings, with_decisions=conclusions is not None),
        illustrative=standings.bloc.illustrative or has_invented_facts,
        units={result.unit: result.title for result in standings},
        columns=extract_columns(standings, conclusions, shape, name, problems),
        history=history,
        idle=idle_units(standings),
        unranked={
            result.unit: result.card.because.vi
            for result in standings
            if result.card.because is not None
        },
        awards=awards,
        people=people,
    )


def idle_units(standings: Standings) -> tuple[str, ...]:
    """Return the units that have nothing to assess."""
    return tuple(sorted(Numbers(Policy(standings.covenant.id, rounded=True), standings).bystanders))


def extract_columns(
    standings: Standings,
    conclusions: Conclusions | None,
    shape: Links,
    name: str,
    problems: Problems,
) -> dict[str, ResultColumn]:
    """Return each result that the links ask of the source *name*."""
    columns = {}
    for path, link in links_of(shape):
        if name not in link.from_:
            continue
        periods = [link.period]
        if link.period == EACH_PERIOD and standings.covenant.periods:
            periods = list(terms_of(standings.covenant))
            if link.take is Take.FIGURE:
                periods = list(standings.covenant.period_ids)
        with problems.collecting_errors((*path, "of")):
            if conclusions is not None and link.take in DECISIONS:
                columns[column_key(link)] = _decisions(conclusions, link, name)
                continue
            for period in periods:
                single = evolve(link, period=period)
                columns[column_key(single)] = _scores(standings, single, name)
            if link.period == EACH_PERIOD:  # a title for all periods, so that accounts name it once
                is_figure = link.take is Take.FIGURE
                title = (
                    columns[column_key(single)].title if is_figure else word(f"links.{link.take}")
                )
                columns[column_key(link)] = ResultColumn(word("links.each").filled(title), {})
    return columns


def _hash_inputs(standings: Standings, *, with_decisions: bool) -> str:
    """Return the hash of a source. Records and `links.yaml` hold it, so the recipe must not change."""
    receipt = standings.receipt
    links = standings.bloc.links
    if links.own is not None:
        links, _ = links.own.settle(standings.bloc, standings.stage)
    inputs = [receipt.covenant, receipt.reports, standings.stage]
    inputs += sorted(result.unit for result in standings)
    linked = [links.figures]
    if with_decisions:
        policy = standings.bloc.awards
        inputs.append("" if policy is None else policy.digest)
        inputs += sorted(
            f"{held.who} {held.award} {held.year} {held.is_open}" for held in links.earlier or ()
        )
        linked.append(links.groups)
    inputs += sorted(
        f"{outer} {inner} {taken.value.low} {taken.value.high}"
        for table in linked
        for outer, row in table.items()
        for inner, taken in row.items()
    )
    return f"sha256:{sha256(json.dumps(inputs).encode()).hexdigest()}"


def _require(name: str, titles: Mapping[str, Text], source: str) -> str:
    """Return the id of what *name* is the id or the title of."""
    known = name if name in titles else NameIndex(titles).find(name)
    if known is None:
        raise SpecError(
            unknown_name_diagnostic(UNKNOWN_RESULT, None, name=name, names=titles, source=source)
        )
    return known


def _scores(standings: Standings, link: Link, source: str) -> ResultColumn:
    if link.take is Take.FIGURE:
        return _figures(standings, id_at_period(link.of[0], link.period), source)
    if link.take is Take.RANK:
        positions = [result.position for result in standings]
        ranks = {
            position.unit: Interval.of(position.best, position.worst)
            for position in positions
            if position.best is not None and position.worst is not None
        }
        return ResultColumn(word("links.rank"), ranks)
    covenant = standings.covenant
    if link.of:
        titles = {name: node.title for name, node in covenant.nodes.items()}
        node = _require(link.of[0], titles, source)
        title = word(f"links.{link.take}_of").filled(node)
        scale = covenant.nodes[node].points if link.take is Take.POINTS else None
        return ResultColumn(title, dict(_part_results(standings, link.take, node)), scale=scale)
    title = word(f"links.{link.take}")
    if link.period is None:
        classified = (result for result in standings if result.card.is_classified)
        totals = {result.unit: result.card.total for result in classified}
    else:
        terms = {name: term.title for name, term in terms_of(covenant).items()}
        term = _require(link.period, terms, source)
        title = Text.joined(", ", [title, terms[term]])
        in_term = {result.unit: result.card.periods[term] for result in standings}
        totals = {unit: total for unit, total in in_term.items() if total is not None}
    if link.take is Take.PERCENT:
        if not covenant.scale:
            raise SpecError(diagnostic(NO_SCALE, source=source))
        scored = covenant if link.period is None else covenant_for_period(covenant, term)
        return ResultColumn(title, dict(_percentages(standings, scored, totals)))
    standard = sum((content.points for content in covenant.contents), Fraction(0))
    return ResultColumn(title, totals, scale=covenant.scale or standard)


def _part_results(standings: Standings, take: Take, part: str) -> Iterator[tuple[str, Interval]]:
    """Yield the points or the percentage of each unit in a part; one that is exempt from it has no result."""
    evidence = evidence_of(standings.bloc, standings.stage)
    for result in standings:
        assessment = assess(result.card, evidence.of(result.unit), part)
        if assessment is None:
            continue
        value = assessment.comparable_points if take is Take.POINTS else assessment.percent
        if value is not None:
            yield result.unit, value


def _percentages(
    standings: Standings, scored: Covenant, totals: Mapping[str, Interval]
) -> Iterator[tuple[str, Interval]]:
    """Yield *totals* in per cent of as much of the scale as applies, in the periods that *scored* weighs."""
    bloc = standings.bloc
    if scored is not bloc.covenant:
        bloc = evolve(bloc, covenant=scored, awards=None)
    evidence = evidence_of(bloc, standings.stage)
    for unit, total in totals.items():
        scale = (scored.scale or 0) * standards_of(evidence.of(unit))[TOTAL].portion
        if scale:
            yield unit, total * Interval.point(100 / scale)


def _figures(standings: Standings, key: str, source: str) -> ResultColumn:
    covenant = standings.covenant
    measures = {
        id_at_period(name, period): measure
        for name, measure in all_measures_of(covenant).items()
        for period in covenant.period_ids
    }
    name, _, period = key.partition("@")
    titles = {known: measure.title for known, measure in all_measures_of(covenant).items()}
    name = _require(name, titles, source)
    key = _require(
        id_at_period(name, period or None), {known: Text.same(known) for known in measures}, source
    )
    evidence = evidence_of(standings.bloc, standings.stage)
    values = {}
    for result in standings:
        if evidence.of(result.unit).is_excused(name, period or None):
            continue
        value = value_of(key, evidence.of(result.unit))
        # Nobody waits for a figure that does not apply to the unit.
        if value.exact is not None or evidence.of(result.unit).is_compared(key):
            values[result.unit] = value
    return ResultColumn(measures[key].title, values, unit_of_measure(measures[key].quantity))


def _decisions(conclusions: Conclusions, link: Link, source: str) -> ResultColumn:
    policy = conclusions.policy
    titles = {rule.id: rule.title for rule in policy.decisions if rule.sort == link.take}
    personal = {rule.id for rule in policy.awards if rule.to_people and link.take is Take.AWARD}
    names = [_require(name, titles, source) for name in link.of]
    for name in names:
        if (name in personal) != (link.among is not None):
            raise SpecError(diagnostic(WRONG_RECIPIENTS, name=name))
    holders = {}
    for verdict in conclusions.verdicts:
        if verdict.sort == link.take and verdict.name in names:
            if verdict.state is State.GIVEN:
                holders[verdict.who] = YES
            elif verdict.state is State.OPEN:
                holders.setdefault(verdict.who, MAYBE)
    values = {result.unit: holders.get(result.unit, NO) for result in conclusions.standings}
    title = Text.joined(" / ", [titles[name] for name in names])
    if link.among is None:
        return ResultColumn(title, values)
    for person in policy.year.people:
        if link.among is Among.PEOPLE or person.leader == (link.among is Among.LEADERS):
            values[person.unit] = values.get(person.unit, NO) + holders.get(person.person, NO)
    return ResultColumn(word(f"links.{link.among}").filled(title), values)


def _titles_of_awards(conclusions: Conclusions, history: Iterable[EarlierAward]) -> dict[str, Text]:
    """Return the awards and classes of a year, and those that it knows only from the years before it."""
    titles = {held.award: Text.same(held.award) for held in history}
    return titles | {rule.id: rule.title for rule in conclusions.policy.decisions}


def _history(conclusions: Conclusions, year: int) -> Iterator[EarlierAward]:
    """Yield what a year decided, and what it knew of the years before it."""
    bloc = conclusions.standings.bloc
    origin = f"{bloc.covenant.title.vi} ({bloc.covenant.edition})"
    for verdict in conclusions.verdicts:
        if verdict.state is not State.REFUSED:
            yield EarlierAward(verdict.who, verdict.name, year, verdict.state is State.OPEN, origin)
    for typed in conclusions.policy.year.earlier or ():
        yield EarlierAward(
            typed.unit, typed.award, typed.year, is_open=False, origin=typed.source or origin
        )
    yield from bloc.links.earlier or ()
