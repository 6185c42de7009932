"""A rule that nobody has confirmed decides nothing: scoring refuses where it would turn a figure into points.

It blocks nothing while it has no figure, or where the points of its criterion are entered.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import SpecError, diagnostic
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import CONFIRMED_RULES, undone
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._engine.compiled.covenant import Criterion, Line, measures_needed_by
from covenant_rules._engine.compiled.switches import id_at_period

NOT_CONFIRMED = "E984"


@frozen
class AwaitedRule:
    """The unconfirmed rule of a criterion in one period.

    Attributes:
        figures: the names of the figures that it would turn into points.
        covers: the names under which entered points, or an exemption, take its place: the criterion's own, and
            those of the headings and the content above it.
    """

    criterion: str
    figures: frozenset[str]
    covers: frozenset[str]

    def is_applied_to(self, report: Report | None, linked: Iterable[str]) -> bool:
        """Say whether it would give points to a unit with this *report* and these *linked* figures."""
        if report is None:
            return not self.figures.isdisjoint(linked)
        has_figure = not self.figures.isdisjoint([*report.values, *linked])
        return has_figure and self.covers.isdisjoint([*report.stated, *report.not_applicable])


def require_confirmed(bloc: Bloc, stage: str) -> None:
    """Refuse to score *stage* if a rule that nobody has confirmed would give points there."""
    if bloc.covenant.unconfirmed:
        refuse_unconfirmed(bloc, _applied_rules(bloc, stage))


def refuse_unconfirmed(bloc: Bloc, applied: Sequence[AwaitedRule]) -> None:
    """Raise one error that names the criteria of all *applied* rules, if there are any."""
    if applied:
        ids = dict.fromkeys(rule.criterion for rule in applied)
        error = diagnostic(NOT_CONFIRMED, count=len(ids), criteria=", ".join(ids))
        raise SpecError(error, bloc=bloc)


@once_per_value
def _applied_rules(bloc: Bloc, stage: str) -> list[AwaitedRule]:
    reports = dict(bloc.at(stage))
    units = [
        (reports.get(unit), bloc.links.figures_of(unit, stage))
        for unit in {*reports, *bloc.links.figures}
    ]
    return [
        rule
        for rule in awaited_rules(bloc)
        if any(rule.is_applied_to(report, linked) for report, linked in units)
    ]


def awaited_rules(bloc: Bloc) -> Iterator[AwaitedRule]:
    """Yield the rules that wait for a confirmation. The year of an earlier release's record was decided without."""
    covenant = bloc.covenant
    if undone(CONFIRMED_RULES) or CONFIRMED_RULES in covenant._undone:  # noqa: SLF001  (Covenant is public, this is not)
        return
    for content in covenant.contents:
        for criterion in content.criteria:
            if criterion.id not in covenant.unconfirmed:
                continue
            nodes = [content.id, *(heading.id for heading in criterion.headings), criterion.id]
            measures = {
                measure
                for line in _lines_of_all_units(criterion, bloc)
                if line.rule.id != "core.graded"  # its figure is the points themselves
                for measure in measures_needed_by(line.formula, covenant)
            }
            for period in covenant.period_ids:
                figures = frozenset(id_at_period(measure, period) for measure in measures)
                covers = frozenset([*nodes, *(id_at_period(node, period) for node in nodes)])
                yield AwaitedRule(criterion.id, figures, covers)


def _lines_of_all_units(criterion: Criterion, bloc: Bloc) -> Iterator[Line]:
    yield from criterion.lines
    if criterion.slot is not None:
        for registration in bloc.registrations:
            if filling := registration.slots.get(criterion.id):
                yield from filling.shared.lines


def as_if_confirmed(bloc: Bloc) -> Bloc:
    """Return *bloc* with all its rules applied as they were read, for a use that decides nothing, such as `check`."""
    return _still_awaiting(bloc, ())


def as_source(bloc: Bloc) -> Bloc:
    """Return *bloc* for a year that links to it: a row that an earlier import called settled holds up no later year."""
    covenant = bloc.covenant
    once_settled = covenant._once_settled  # noqa: SLF001  (Covenant is public, this is not)
    return _still_awaiting(
        bloc, tuple(id_ for id_ in covenant.unconfirmed if id_ not in once_settled)
    )


def _still_awaiting(bloc: Bloc, ids: tuple[str, ...]) -> Bloc:
    if ids == bloc.covenant.unconfirmed:  # a copy would lose what is cached on it
        return bloc
    return evolve(bloc, covenant=evolve(bloc.covenant, unconfirmed=ids))
