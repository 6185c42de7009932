"""The situation of a unit, from its registration and the names of its special rows, such as `waiver:LINE`.

A large table has few such situations. The scoring of single units answers for each of them once, so that the
rules of periods, posts, juries and exemptions are not written a second time.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction
from functools import cached_property

from covenant_rules._engine.compiled.bloc import (
    BUILT_IN_MEASURES,
    FACT_LIMITS,
    Bloc,
    Registration,
    Report,
    Waiver,
)
from covenant_rules._engine.compiled.covenant import Covenant, own_measures
from covenant_rules._engine.compiled.switches import id_at_period, split_variable_name
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.gaps import live_lines, unclassified_reason
from covenant_rules._frames.reading.names import Kind
from covenant_rules._load.tabular.cells import DEFAULT_STAGE

NO_REASON = "—"  # a table need not say why a special row holds


def report_of(unit: str, cells: Mapping[str, Fraction]) -> Report:
    """Return the report that the filled *cells* of a row make, by the names of their columns."""

    def under(kind: Kind) -> dict[str, Fraction]:
        """Return the cells of one kind by what follows its prefix: `points:2.1` is under `2.1`."""
        prefix = f"{kind}:"
        return {n.removeprefix(prefix): value for n, value in cells.items() if n.startswith(prefix)}

    def holding(kind: Kind) -> list[str]:
        """Return what the special rows of one kind say yes to."""
        return [key for key, value in under(kind).items() if value]

    return Report(
        unit,
        DEFAULT_STAGE,
        values={name: value for name, value in cells.items() if ":" not in name},
        invalid=dict.fromkeys(holding(Kind.INVALID), NO_REASON),
        stated=under(Kind.STATED),
        agreed=dict.fromkeys(under(Kind.AGREED), NO_REASON),
        waivers=dict.fromkeys(holding(Kind.WAIVER), Waiver(NO_REASON, NO_REASON)),
        not_applicable=dict.fromkeys(holding(Kind.NOT_APPLICABLE), NO_REASON),
    )


class Situation:
    """A unit that has some special rows, and reported every figure."""

    def __init__(
        self, covenant: Covenant, registration: Registration, special_rows: Iterable[str]
    ) -> None:
        """Ask the scoring of single units what applies to a unit with this *registration* and these special rows.

        That code needs a report, so one is made up. Its figures do not matter, as long as none is missing.
        """
        self._measures = {
            id_at_period(name, period): (name, period)
            for period in covenant.period_ids
            for name in (*covenant.measures, *BUILT_IN_MEASURES)
        }
        # In this made-up report every figure is 1 and every special row is yes.
        report = report_of(
            registration.unit, dict.fromkeys([*self._measures, *special_rows], Fraction(1))
        )
        bloc = Bloc(covenant, (registration,), (report,))
        self.evidence = evidence_of(bloc, DEFAULT_STAGE).of(registration.unit)
        self._switches: dict[str, bool] = {}

    def switch(self, name: str) -> bool:
        """Say whether a switch holds, such as `applies:2.1@t3`: criterion 2.1 applies in March."""
        if name not in self._switches:
            value = self.evidence.symbol_value(*split_variable_name(name))
            self._switches[name] = value is not None and bool(value.exact)
        return self._switches[name]

    def fact(self, name: str) -> Interval:
        """Return what is known of a fact of the registration."""
        return self.evidence.facts.get(name, FACT_LIMITS)

    @cached_property
    def unused(self) -> frozenset[str]:
        """The figures that do not count: those of a period that is not counted, and of an excused juror."""
        return frozenset(
            key
            for key, (name, period) in self._measures.items()
            if key.endswith(self.evidence.uncounted_period_suffixes)
            or self.evidence.is_excused_juror(name, period)
        )

    @cached_property
    def awaited(self) -> frozenset[str]:
        """The figures that count as missing where their cell is empty."""
        figures = (
            key for key, (name, _) in self._measures.items() if name not in self.evidence.facts
        )
        return frozenset(figures).difference(self.unused, self.evidence.report.invalid)

    @cached_property
    def required(self) -> frozenset[tuple[str, str]]:
        """The lines that leave the unit unclassified if they lack a figure, each with such a figure."""
        pairs = (
            (line.id, id_at_period(name, period))
            for line, period in live_lines(self.evidence)
            if line.when_missing is Unknown.NOT_CLASSIFIED
            for name in own_measures(line, self.evidence.shared_covenant)
        )
        return frozenset((line, figure) for line, figure in pairs if figure in self.awaited)

    @cached_property
    def is_unclassified(self) -> bool:
        """Whether the unit has no rank even with all its figures."""
        return unclassified_reason(self.evidence) is not None
