"""The extract of a source: the results that `links.yaml` asks of it, and the hash of their inputs."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from fractions import Fraction
from hashlib import sha256

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.awards.facts import MAYBE, NO, YES
from covenant_rules.awards.numbers import Numbers
from covenant_rules.files.documents.problems import Problems
from covenant_rules.files.links.shapes import Among, Link, Links, Take, column_key, links_of
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import Quantity
from covenant_rules.scoring.evidence import evidence_of, value_of
from covenant_rules.scoring.standing import Standings
from covenant_rules.sheet.bloc import every_measure
from covenant_rules.sheet.links import EarlierAward, Extract, ResultColumn
from covenant_rules.sheet.policy import Policy
from covenant_rules.sheet.switches import at_period
from covenant_rules.text.diagnostics import SpecError, diagnostic, unknown
from covenant_rules.text.language import Text, word
from covenant_rules.text.semantics import undoing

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
    columns = {}
    for path, link in links_of(shape):
        if name not in link.from_:
            continue
        with problems.taking((*path, "of")):
            if conclusions is not None and link.take in DECISIONS:
                columns[column_key(link)] = _decisions(conclusions, link, name)
            else:
                columns[column_key(link)] = _scores(standings, link, name)
    year = None if covenant.year.first is None else covenant.year.first.year
    history: tuple[EarlierAward, ...] = ()
    if conclusions is not None and year is not None and name in shape.earlier:
        history = tuple(_history(conclusions, year))
    has_invented_facts = conclusions is not None and conclusions.policy.year.illustrative
    return Extract(
        title=covenant.title,
        edition=covenant.edition,
        stage=standings.stage,
        year=year,
        hash=_hash_inputs(standings, with_decisions=conclusions is not None),
        illustrative=standings.bloc.illustrative or has_invented_facts,
        units={result.unit: result.title for result in standings},
        columns=columns,
        history=history,
    )


def _hash_inputs(standings: Standings, *, with_decisions: bool) -> str:
    """Return the hash of a source. Records and `links.yaml` hold it, so the recipe must not change."""
    receipt = standings.receipt
    links = standings.bloc.links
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


def _require(name: str, known: Collection[str], source: str) -> None:
    if name not in known:
        raise SpecError(unknown(UNKNOWN_RESULT, None, name=name, names=known, source=source))


def _scores(standings: Standings, link: Link, source: str) -> ResultColumn:
    if link.take is Take.FIGURE:
        return _figures(standings, link.of[0], source)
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
        (node,) = link.of
        _require(node, covenant.nodes, source)
        numbers = Numbers(Policy(covenant.id, rounded=True), standings)
        title = word(f"links.{link.take}_of").filled(node)
        return ResultColumn(title, dict(numbers.column(link.take, node)))
    totals = {result.unit: result.card.total for result in standings if result.card.is_classified}
    if link.take is Take.PERCENT:
        if not covenant.scale:
            raise SpecError(diagnostic(NO_SCALE, source=source))
        factor = Interval.point(Fraction(100) / covenant.scale)
        totals = {unit: total * factor for unit, total in totals.items()}
    return ResultColumn(word(f"links.{link.take}"), totals)


def _figures(standings: Standings, key: str, source: str) -> ResultColumn:
    covenant = standings.covenant
    measures = {
        at_period(name, period): measure
        for name, measure in every_measure(covenant).items()
        for period in covenant.period_ids
    }
    _require(key, measures, source)
    evidence = evidence_of(standings.bloc, standings.stage)
    values = {}
    name, _, period = key.partition("@")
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
    for name in link.of:
        _require(name, titles, source)
        if (name in personal) != (link.among is not None):
            raise SpecError(diagnostic(WRONG_RECIPIENTS, name=name))
    holders = {}
    for verdict in conclusions.verdicts:
        if verdict.sort == link.take and verdict.name in link.of:
            if verdict.state is State.GIVEN:
                holders[verdict.who] = YES
            elif verdict.state is State.OPEN:
                holders.setdefault(verdict.who, MAYBE)
    values = {result.unit: holders.get(result.unit, NO) for result in conclusions.standings}
    title = Text.joined(" / ", [titles[name] for name in link.of])
    if link.among is None:
        return ResultColumn(title, values)
    for person in policy.year.people:
        if link.among is Among.PEOPLE or person.leader == (link.among is Among.LEADERS):
            values[person.unit] += holders.get(person.person, NO)
    return ResultColumn(word(f"links.{link.among}").filled(title), values)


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
