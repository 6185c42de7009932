"""Replays the solver's solutions as real reports, which are read as a user's are and scored by the exact engine.

A solution's `values` hold figures, special rows, supposed values and aggregates. To bring an aggregate about, the unit
gets copies of itself as peers, which all give one other report.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._analysis.proofs.extremes import DOWN, UP
from covenant_rules._analysis.proofs.parties import Party
from covenant_rules._analysis.proofs.reports import Reports, SpecialRow
from covenant_rules._analysis.proofs.results import Reported, Witness
from covenant_rules._analysis.proofs.solver import Figures
from covenant_rules._analysis.proofs.space import values_near
from covenant_rules._api.evaluate import with_figures
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.compiled.bloc import Bloc, Report, Waiver
from covenant_rules._engine.compiled.switches import split_variable_name
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.tree import Constant, Node, substitute
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of

REASON = "?"  # a special row needs one, and it changes no points


@frozen(eq=False)
class Replay:
    """A report that the reader took, ready to be scored; *shown* is it as a witness, still without points."""

    evidence: UnitEvidence
    shown: Witness

    def witness(self, node: Node) -> Witness | None:
        """Return the report with its points in a *node* of the covenant's formula; None while they are open."""
        if self.shown.supposed:
            supposed = self.shown.supposed.items()
            node = substitute(node, {name: Constant(value) for name, value in supposed})
        points = Formulas([node]).evaluate(self.evidence).values()[0].exact
        return None if points is None else evolve(self.shown, points=points)


def replay(reports: Reports, values: Figures, others: Figures | None = None) -> Replay | None:
    """Turn the solver's *values* into a real report in a small bloc, so that the real engine can score it.

    With *others*, the unit stands among copies of itself, its peers, that report those figures. Without, it is alone.
    The result is None if such a report would be refused, or would leave the unit unassessed.
    """
    party = reports.party
    # Load the figures as a user's are loaded. A special row is a pair such as `(SpecialRow.WAIVER, "late")`.
    special_rows = [reports.special_rows[name] for name in reports.special_rows if values.get(name)]
    missing = {key for kind, key in special_rows if kind is SpecialRow.MISSING}
    figures = _as_reported(reports, values, missing)
    peer_figures = _as_reported(reports, others or {}, left_out=())
    try:
        report = _with_special_rows(_read(reports, figures), special_rows)
        peer_report = _read(reports, peer_figures)
    except CovenantError:
        return None

    # Build the bloc of the unit and its peers.
    unit = party.registration.unit
    peers = [f"{unit}-{number}" for number in range(party.peers if others is not None else 0)]
    bloc = _bloc_with_peers(party, report, peers, peer_report)
    evidence = evidence_of(bloc, party.stage).of(unit)
    if evidence.participation.counted_periods != party.evidence.participation.counted_periods:
        return None  # exempt from everything, the unit is not assessed at all

    # Keep what a reader will be shown of this report.
    shown = Witness(
        points=Fraction(0),  # `Replay.witness` fills them in
        figures=FrozenDict(figures),
        marks=tuple(f"{kind}:{key}" for kind, key in special_rows),
        supposed=FrozenDict({name: values[name] for name in reports.supposed if name in values}),
        others=FrozenDict(peer_figures if peers else {}),
    )
    return Replay(evidence, shown)


def witnesses_of(reports: Reports, node: Node, values: Figures) -> Iterator[Witness]:
    """Yield the report of *values* with its points in *node*, once beside each of the `peer_reports_to_try`."""
    for others in peer_reports_to_try(reports, values):
        replayed = replay(reports, values, others)
        witness = None if replayed is None else replayed.witness(node)
        if witness is not None:
            yield witness


def _bloc_with_peers(party: Party, report: Report, peers: list[str], peer_report: Report) -> Bloc:
    """Return a bloc of the party's unit with its *report*, and of copies with the ids *peers* and the *peer_report*."""
    unit = party.registration.unit
    # The peers share the figures that the unit takes from other years.
    linked = party.bloc.links.figures.get(unit, {})
    return evolve(
        party.bloc,
        registrations=tuple(evolve(party.registration, unit=id_) for id_ in (unit, *peers)),
        reports=(report, *(evolve(peer_report, unit=peer) for peer in peers)),
        links=evolve(party.bloc.links, figures=dict.fromkeys((unit, *peers), linked)),
    )


def _read(reports: Reports, figures: Mapping[str, Reported]) -> Report:
    party = reports.party
    unit = party.registration.unit
    bloc = with_figures(party.bloc, unit, party.stage, figures)
    return bloc.at(party.stage).get(unit) or Report(unit, party.stage)


def _with_special_rows(report: Report, special_rows: Iterable[tuple[SpecialRow, str]]) -> Report:
    keys: dict[SpecialRow, list[str]] = {kind: [] for kind in SpecialRow}
    for kind, key in special_rows:
        keys[kind].append(key)
    return evolve(
        report,
        not_applicable=dict.fromkeys(keys[SpecialRow.NOT_APPLICABLE], REASON),
        waivers=dict.fromkeys(keys[SpecialRow.WAIVER], Waiver(REASON, REASON)),
        invalid=dict.fromkeys(keys[SpecialRow.INVALID], REASON),
    )


def _as_reported(reports: Reports, values: Figures, left_out: Iterable[str]) -> dict[str, Reported]:
    return {
        name: reported_value(values[name], symbol.quantity)
        for name, symbol in reports.figures.items()
        if name in values and name not in left_out
    }


def reported_value(value: Fraction, quantity: Quantity) -> Reported:
    """Return *value* as a program reports it: a level by its name, an answer as a bool, a day as a date."""
    match quantity.unit:
        case Unit.LEVEL if quantity.names:
            return quantity.names[int(value)]
        case Unit.YES_NO:
            return bool(value)
        case Unit.DATE:
            return date.fromordinal(int(value))
    return value


def peer_reports_to_try(reports: Reports, values: Figures) -> Iterator[Figures | None]:
    """Yield reports to try for the other units, so that the bloc's mean, rank or the like comes out as in *values*.

    The solver picks such numbers freely, but a real bloc must produce them, so several guesses are offered.
    If *values* has no such number, the only item is None: the unit is scored alone.
    """
    space = reports.space
    if reports.aggregates.keys().isdisjoint(values):
        yield None
        return
    own = {**space.default_values, **values}
    yield _aimed_at_aggregates(reports, own)
    yield own  # all units report alike
    total = reports.with_registered_values(reports.formula.total)
    for sign in (DOWN, UP):  # the peers have the worst total, or the best
        extreme_report = reports.extremes.of(total, sign).figures
        yield {**space.default_values, **extreme_report}
    for sign in (DOWN, UP):  # they differ only in what is compared, and have its least or its most
        yield own | _compared_figures_at_ends(reports, sign)


def _aimed_at_aggregates(reports: Reports, own: Figures) -> Figures:
    """Return the figures with which the peers come nearest to the aggregates in *own*.

    If the unit reports 10 and the mean is to be 6, each of four peers reports 5.
    """
    others = dict(own)
    peers = reports.party.peers
    for name in reports.aggregates:
        _, (kind, figure) = split_variable_name(name)  # the name is like `bloc:mean:late`
        # Only a figure that is reported directly can be set, and only if there are peers to report it.
        if figure not in reports.figures or not peers:
            continue
        aggregate = own[name]
        if kind == "mean":
            wanted = (aggregate * (peers + 1) - own[figure]) / peers
        elif kind == "sum":
            wanted = (aggregate - own[figure]) / peers
        elif kind.startswith("rank") or aggregate == own[figure]:
            continue  # a rank tells no figure, and the unit's own figure is already there
        else:  # a minimum, a maximum or a median is the peers' figure itself
            wanted = aggregate
        # The wanted value may have too many decimals or pass a limit, so the nearest allowed one is taken.
        reportable = values_near(reports.figures[figure].quantity, frozenset([wanted]))
        others[figure] = min(reportable, key=lambda value: abs(value - wanted))
    return others


def _compared_figures_at_ends(reports: Reports, sign: int) -> dict[str, Fraction]:
    """Return figures that make each value that the bloc compares as great as possible, or as small for `DOWN`."""
    figures: dict[str, Fraction] = {}
    space = reports.space
    # With each aggregate comes the formula of a unit's own value in it, such as `late` for `bloc:mean:late`.
    for own_value in reports.aggregates.values():
        if own_value is None:  # the unit's report does not settle it
            continue
        extreme = reports.extremes.of(own_value, sign)
        for name in space.tied_to(space.names_in(own_value)):
            figures[name] = extreme.figures.get(name, space.default_values[name])
    return figures
