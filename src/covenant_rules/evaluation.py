"""`evaluate`: one criterion, or one unit against a covenant, from figures given by name.

Nothing is computed here. The figures become the report of one unit, which is read and scored like any other.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction
from os import PathLike
from typing import TypeAlias

from attrs import evolve, field, frozen

from covenant_rules import model
from covenant_rules.compiled.bloc import Bloc, Registration, unknown_unit
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.links import Links
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiler.lone_criterion import covenant_around
from covenant_rules.files.loader import NO_UNITS, load, with_frame
from covenant_rules.files.tabular.row_objects import named_rows
from covenant_rules.formula.interval import Interval
from covenant_rules.model.converters import ExactNumber
from covenant_rules.rules.ready import Kind, Ready
from covenant_rules.rules.registry import Registry
from covenant_rules.scoring.ledger import explain
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.scoring.standing import choose_stage, score_unit
from covenant_rules.scoring.statement.rows import RowKind, statement
from covenant_rules.scoring.total import formattable
from covenant_rules.text.diagnostics import CovenantError, Diagnostic, Span, UnknownUnitError
from covenant_rules.text.language import Language, exact_text, word
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.names import unit_id

ANY_UNIT = "don-vi"
Scored: TypeAlias = (
    model.Criterion
    | Ready
    | model.Covenant
    | Covenant
    | Bloc
    | Mapping[str, object]
    | str
    | PathLike[str]
)


@frozen(repr=False)
class Evaluation:
    """What some figures earn.

    Attributes:
        card: the points of every part, and what is `missing`.
        warnings: what may have made the points other than they were meant, such as a part above its whole.

    >>> import covenant_rules as cr
    >>> pending = cr.evaluate(cr.Criterion("1", "Đúng hạn", 60, rule="core.percentage"), {})
    >>> pending.points, str(pending.range), pending.card.missing
    (None, '0..60', ('value',))
    """

    card: Scorecard
    warnings: tuple[Diagnostic, ...]
    _bloc: Bloc = field(eq=False)
    _is_criterion: bool

    def __repr__(self) -> str:
        """Return the points, and the codes of any warnings."""
        codes = [warning.code for warning in self.warnings]
        points = self.range if self.range.exact is None else exact_text(self.range.exact)
        return f"Evaluation({', '.join([f'points {points}', *codes])})"

    @property
    def range(self) -> Interval:
        """The least and the most points that are possible; they are equal when no figure is missing."""
        return self.card.unrounded if self._is_criterion else self.card.total

    @property
    def points(self) -> Fraction | None:
        """The exact points of a criterion, or the total as the covenant rounds it; None while they are open."""
        return formattable(self.range.exact) if self.card.is_classified else None

    def text(self, language: Language = "vi") -> str:
        """Return the sentence of a criterion, or the account of a unit, followed by any warnings."""
        ledger = explain(self._bloc, self.card)
        if self._is_criterion:
            rows = [row for row in statement(ledger, language) if row.kind is RowKind.CRITERION]
            lines = [" ".join(row.sentences) for row in rows]
            lines += [
                word("awards.source").said(language, row.source) for row in rows if row.source
            ]
        else:
            lines = [ledger.text(language).rstrip()]
        lines += [f"{warning.code}: {warning.message(language)}" for warning in self.warnings]
        return "\n".join(lines)


def evaluate(  # noqa: PLR0913  (keywords for each thing that is scored)
    what: Scored,
    figures: Mapping[str, object] | object,
    *,
    unit: str | int | None = None,
    stage: str | None = None,
    measures: Mapping[str, model.Measure] | None = None,
    registry: Registry | None = None,
    points: ExactNumber | None = None,
    settings: Mapping[str, object] | None = None,
) -> Evaluation:
    """Score one criterion, or one unit against a covenant. A figure that is missing gives a range.

    Args:
        what: a criterion, also a sector's ready one; or a covenant or a bloc, loaded or in any form that `load` takes.
        figures: the values by name, or a dataclass or pydantic model. A criterion without `from_` takes them
            under the names of its rule's parameters. A sector's measure may be named without the sector.
        unit: a registered unit, whose targets then count, and whose report the figures replace.
        stage: the reports of the other units, for a covenant that compares with them.
        measures: the measures of a criterion. Any other has the values that its rule takes; where the rule
            takes any unit, it is a plain number that is not below zero.
        registry: the rules that may be named; as in `load`.
        points: the standard points of a ready criterion, unless its source fixes them.
        settings: what a covenant would give a ready criterion under `with`, such as its target.

    Raises:
        SpecError: the criterion or a figure is wrong, or a name is unknown.
        UnknownUnitError: *unit* is not registered.

    >>> import covenant_rules as cr
    >>> on_time = cr.Criterion("1.1", "Hồ sơ đúng hạn", 60, rule="core.percentage")
    >>> f"{cr.evaluate(on_time, {'value': 96.5}).points:.1f}"
    '57.9'
    """
    if isinstance(what, Ready) and what.kind is Kind.CRITERION:
        what = _criterion_using(what, points, settings)
    elif points is not None or settings is not None:
        raise TypeError("`points` and `settings` are for a ready criterion; any other has its own")
    is_criterion = isinstance(what, model.Criterion)
    if isinstance(what, model.Criterion):
        bloc = load(covenant_around(what, measures or {}, registry), registry=registry)
    elif measures is not None:
        raise TypeError("`measures` is for a criterion alone; a covenant declares its own")
    elif isinstance(what, Covenant):
        bloc = Bloc(what, ())
    elif isinstance(what, Bloc):
        bloc = what
    else:
        bloc = load(what, registry=registry)

    if unit is None or not bloc.registrations:
        unit = ANY_UNIT if unit is None else unit
        alone = _only_unit(bloc.covenant, unit_id(unit))
        bloc = evolve(bloc, registrations=alone, reports=(), awards=None, links=Links())
    stage = choose_stage(bloc, stage)
    bloc = with_figures(bloc, unit_id(unit), stage, _by_name(figures))
    warnings = tuple(
        warning for warning in bloc.warnings if warning.affects_results and warning.code != NO_UNITS
    )
    return Evaluation(score_unit(bloc, unit, stage=stage), warnings, bloc, is_criterion)


def _criterion_using(
    ready: Ready, points: ExactNumber | None, settings: Mapping[str, object] | None
) -> model.Criterion:
    if points is None:
        points = ready.points
    if points is None:
        raise TypeError(f"the source of `{ready.id}` gives no points; pass them, as `points=10`")
    return model.Criterion("1", ready.title, points, use=ready, with_=settings)


@once_per_value
def _only_unit(_covenant: Covenant, unit: str) -> tuple[Registration]:
    """Return the same registrations for each call, so that what is indexed for them is kept."""
    return (Registration(unit, word("standings.unit")),)


def with_figures(bloc: Bloc, unit: str, stage: str, figures: Mapping[str, object]) -> Bloc:
    """Return *bloc* at one stage, with *figures* as the report of *unit*.

    Raises:
        SpecError: a figure is refused; the path of each diagnostic is its name.
        UnknownUnitError: *unit* is not registered.
    """
    if unit not in roster_of(bloc).registrations:
        titles = {registration.unit: registration.title for registration in bloc.registrations}
        raise UnknownUnitError(unknown_unit(unit, titles))
    names = [name for name, value in figures.items() if value is not None]
    rows = [
        {"unit": unit, "stage": stage, "measure": _full_name(name, bloc), "value": figures[name]}
        for name in names
    ]
    others = [report for report in bloc.at(stage).values() if report.unit != unit]
    if not rows:
        return evolve(bloc, reports=tuple(others))
    try:
        reported = with_frame(evolve(bloc, warnings=()), rows)
    except CovenantError as error:
        raise type(error)(_at_names(error.diagnostics, names)) from None
    warnings = (*bloc.warnings, *_at_names(reported.warnings, names))
    return evolve(reported, reports=(*others, *reported.reports), warnings=warnings)


def _by_name(figures: object) -> Mapping[str, object]:
    (row,) = named_rows([figures], "figures")
    if not isinstance(row, Mapping):
        raise TypeError(f"`figures` is of type {type(figures).__name__}; wanted is a dict by name")
    return row


def _full_name(name: str, bloc: Bloc) -> str:
    """Return the id of the measure that *name* means: a sector's, if only one ends in that name."""
    measures = bloc.covenant.measures
    if name in measures or name in bloc.covenant.nodes:
        return name
    longer = [measure for measure in measures if measure.partition(".")[2] == name]
    return longer[0] if len(longer) == 1 else name


def _at_names(problems: Iterable[Diagnostic], names: list[str]) -> list[Diagnostic]:
    """Return *problems* located at the names of the figures, not at the rows that were made of them."""
    placed = []
    for problem in problems:
        span = problem.span
        if span is not None and span.file == "frame" and span.line <= len(names):
            span = Span("figures", span.line, 1, path=names[span.line - 1])
        placed.append(evolve(problem, span=span))
    return placed
