"""The figures and groups that each unit takes from its counterparts in the sources."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from itertools import product

from attrs import evolve, frozen

from covenant_rules.compiled.bloc import Bloc, Registration
from covenant_rules.compiled.links import Extract, Figures, LinkedValue, ResultColumn
from covenant_rules.compiled.roster import WHOLE_SHARE
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.compiler.documents.problems import PathKey, Problems
from covenant_rules.files.links.checks import MISFITTING_KEY
from covenant_rules.files.links.extraction import unit_of_measure
from covenant_rules.files.links.meaning import conversion_factor
from covenant_rules.files.links.structuring import EACH_PERIOD, THIS_YEAR, column_key
from covenant_rules.files.links.succession import Succession, abbreviated_list, successions
from covenant_rules.files.links.values import combine_results, fit_to_measure, is_in, merge_results
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Measure, Unit, unambiguous_text
from covenant_rules.model import links as shapes
from covenant_rules.model.links import Link
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.language import Text, word
from covenant_rules.text.semantics import undone
from covenant_rules.text.stages import stage_key

UNKNOWN_MEASURE = "E461"
SEVERAL_RESULTS = "E462"
DOES_NOT_FIT = "E463"
OTHER_UNIT_OF_MEASURE = "E464"
NOT_EARLIER = "E465"
NO_COUNTERPART = "W452"
NOT_MERGED = "W487"


def _stages(link: Link) -> tuple[str, ...]:
    return tuple(map(stage_key, link.stages))


@frozen
class LinkBuilder:
    """Gives each unit of a year its values from the extracts of the sources."""

    bloc: Bloc
    shape: shapes.Links
    extracts: Mapping[str, Extract]
    problems: Problems

    @cached_property
    def units(self) -> Mapping[str, Registration]:
        """The units here."""
        return {registration.unit: registration for registration in self.bloc.registrations}

    @cached_property
    def successions(self) -> Mapping[str, Succession]:
        """Who is who in each source."""
        return successions(self.bloc.registrations, self.shape, self.extracts)

    @cached_property
    def counterparts(self) -> Mapping[str, Mapping[str, tuple[str, ...]]]:
        """By source and by unit here, the units there."""
        return {source: table.counterparts for source, table in self.successions.items()}

    def figures(self) -> Figures:
        """Return the linked figures of all units."""
        covenant = self.bloc.covenant
        periods_of = dict.fromkeys(covenant.measures, tuple(covenant.period_ids))
        for name, period in product(covenant.measures, covenant.period_ids):
            periods_of[id_at_period(name, period)] = (period,)
        figures = defaultdict[str, dict[str, LinkedValue]](dict)
        for name, link in self.shape.figures.items():
            path = ("figures", name)
            if name not in periods_of:
                self.problems.unknown(UNKNOWN_MEASURE, path, key=True, name=name, names=periods_of)
                continue
            measure = name.partition("@")[0]
            matched: set[str] = set()
            origins = self._origins_in_any_period(link)
            for single, periods in self._by_period(link, periods_of[name], path):
                values = dict(self._values(single, path, origins, covenant.measures[measure]))
                matched.update(values)
                for unit, figure in self._fitted(single, values, covenant.measures[measure], path):
                    figures[unit].update(
                        {id_at_period(measure, period): figure for period in periods}
                    )
            if not self._is_own(link.from_[0]):
                strangers = [unit for unit in self.units if unit not in matched]
                self._warn_of_strangers(strangers, link.from_, path)
        return figures

    def groups(self) -> Iterator[tuple[str, Mapping[str, LinkedValue]]]:
        """Yield each group with whether each unit is a member."""
        for name, link in self.shape.groups.items():
            path = ("groups", name)
            members = dict(self._values(link, path, {}))
            tables = [self.successions[source] for source in link.from_]
            if not members:
                self._warn_of_strangers(list(self.units), link.from_, path)
            elif any(
                table.pairing.pairs for table in tables
            ):  # else `match` names the few, such as the heads
                self._warn_of_strangers(self._without_counterpart(link.from_), link.from_, path)
            yield name, members

    def check_earlier(self) -> None:
        """Report sources under `earlier` that are not, and units that none of them knows."""
        first_day = self.bloc.covenant.year.first
        for source in self.shape.earlier:
            year = self.extracts[source].year
            if first_day is None or year is None or year >= first_day.year:
                self.problems.add(NOT_EARLIER, ("earlier",), source=source)
        strangers = self._without_counterpart(self.shape.earlier)
        self._warn_of_strangers(strangers, self.shape.earlier, ("earlier",))

    def _without_counterpart(self, sources: Sequence[str]) -> list[str]:
        matched = {unit for source in sources for unit in self.counterparts[source]}
        return [unit for unit in self.units if unit not in matched]

    def _is_own(self, source: str) -> bool:
        return self.shape.sources[source].path in THIS_YEAR

    def _by_period(
        self, link: Link, periods: Sequence[str | None], path: PathKey
    ) -> Iterator[tuple[Link, Sequence[str | None]]]:
        """Yield links to one result each, with those of *periods* that get it."""
        if link.period != EACH_PERIOD:
            yield link, periods
            return
        idle = [period.id for period in self.bloc.covenant.periods if not period.weight]
        for period in periods:
            single = evolve(link, period=period)
            if period and all(
                column_key(single) in self.extracts[name].columns for name in link.from_
            ):
                yield single, [period]
            elif period not in idle:
                remedy = word("links.fix_period")
                self.problems.add(MISFITTING_KEY, (*path, "period"), name="period", remedy=remedy)
                return

    def _origins_in_any_period(self, link: Link) -> dict[str, Text]:
        """Return one origin for all figures of a unit, if *link* gives it one in each period."""
        has_title = all(column_key(link) in self.extracts[name].columns for name in link.from_)
        if link.period != EACH_PERIOD or not has_title:
            return {}
        counterparts = defaultdict[str, list[tuple[str, str]]](list)
        for source in link.from_:
            for unit, names in self.counterparts[source].items():
                for name in names:
                    counterparts[unit].append((source, name))
        return {unit: self._origin(link, unit, pairs) for unit, pairs in counterparts.items()}

    def _fitted(
        self, link: Link, figures: Mapping[str, LinkedValue], measure: Measure, path: PathKey
    ) -> Iterator[tuple[str, LinkedValue]]:
        quantity = measure.quantity
        wanted = unit_of_measure(quantity)
        is_number = quantity.unit not in UNITS_IN_WORDS or quantity.unit is Unit.YES_NO
        for source in link.from_:
            given = self.extracts[source].columns[column_key(link)].unit_of_measure
            if link.is_ is not None:
                given = ""
            if given != wanted and (given or not is_number):
                self.problems.add(
                    OTHER_UNIT_OF_MEASURE, path, key=True, given=given or Unit.NUMBER, wanted=wanted
                )
                return
        if link.default is not None:
            origin = word("links.default").filled(self._labels(link.from_))
            default = LinkedValue(Interval.point(link.default), origin, _stages(link))
            figures = {unit: figures.get(unit, default) for unit in self.units}
        for unit, figure in figures.items():
            try:
                value = fit_to_measure(figure.value, quantity, link.rounding)
            except NumberError as error:
                reason = Text.each(error.diagnostics[0].message)
                self.problems.add(DOES_NOT_FIT, path, key=True, unit=unit, reason=reason)
                return
            yield unit, evolve(figure, value=value)

    def _values(
        self, link: Link, path: PathKey, origins: Mapping[str, Text], measure: Measure | None = None
    ) -> Iterator[tuple[str, LinkedValue]]:
        """Yield the value of each unit that has a counterpart with this result; *origins* are worded already."""
        columns = {source: self._column(link, source, measure) for source in link.from_}
        counterparts = defaultdict[str, list[tuple[str, str]]](list)
        for source, column in columns.items():
            taking_part = column.values.keys() - self.extracts[source].idle
            for unit, names in self.counterparts[source].items():
                is_combined = link.over is not None and unit in self.shape.sources[source].match
                counted = taking_part if is_combined else column.values
                counterparts[unit] += [(source, name) for name in names if name in counted]
        merged = {}
        if measure is not None and link.take is shapes.Take.FIGURE and not (link.is_ or link.over):
            merged = dict(self._merged(link, columns, measure.merge, path))
        for unit, figure in merged.items():
            yield unit, evolve(figure, origin=origins.get(unit, figure.origin))
        # Of a leader's staff nobody may have worked in a month; then none of them failed.
        counts_nobody = link.over is shapes.Over.SUM and self._is_own(link.from_[0])
        for unit, pairs in counterparts.items():
            if unit in merged:
                continue
            if len(pairs) > 1 and link.over is None:
                self.problems.add(SEVERAL_RESULTS, path, key=True, unit=unit, count=len(pairs))
            if pairs or counts_nobody:
                results = [columns[source].values[name] for source, name in pairs]
                origin = origins.get(unit) or self._origin(link, unit, pairs)
                yield unit, LinkedValue(combine_results(link, results), origin, _stages(link))

    def _column(self, link: Link, source: str, measure: Measure | None) -> ResultColumn:
        """Return the results of *source*, held against the band of *link* or in the multiplier of *measure*."""
        column = self.extracts[source].columns[column_key(link)]
        if link.is_ is not None:
            answers = {name: is_in(link.is_, value) for name, value in column.values.items()}
            return evolve(column, values=answers)
        if measure is None or link.take is not shapes.Take.FIGURE:
            return column
        factor = conversion_factor(column.title.vi, measure)
        if factor == 1:
            return column
        values = {name: value * Interval.point(factor) for name, value in column.values.items()}
        return evolve(column, values=values)

    def _merged(
        self, link: Link, columns: Mapping[str, ResultColumn], merge: str | None, path: PathKey
    ) -> Iterator[tuple[str, LinkedValue]]:
        """Yield the figure of each unit that was merged or divided since the sources."""
        sources = [name for name in link.from_ if self.shape.sources[name].mergers]
        for unit, registration in self.units.items():
            if not registration.merged_from:
                continue
            parts = self._predecessors(registration, {name: columns[name] for name in sources})
            if merge is None or not parts:
                self._warn_of_unmerged(unit, columns, path)
                continue
            titles = [self.extracts[source].units[name] for source, name in parts]
            values = [columns[source].values[name] for source, name in parts]
            result = word("links.merged").filled(
                columns[sources[0]].title, Text.joined(", ", titles)
            )
            origin = word("links.origin").filled(result, self._labels(sources))
            value = merge_results(merge, values, list(parts.values()))
            yield unit, LinkedValue(value, origin, _stages(link))

    def _predecessors(
        self, registration: Registration, columns: Mapping[str, ResultColumn]
    ) -> dict[tuple[str, str], Fraction]:
        """Return the share of each source's unit that a merged unit consists of; nothing unless all have a result."""
        unit = registration.unit
        parts = {}
        if undone("survivor-takes-merged-figures"):
            if any(unit in column.values for column in columns.values()):
                return {}
        else:
            for source, column in columns.items():
                for name in self.counterparts[source].get(unit, ()):
                    if name in column.values:
                        parts[source, name] = WHOLE_SHARE
                    elif name not in self.extracts[source].idle:
                        return {}
        for former in registration.merged_from:
            places = [
                (source, formers[former])
                for source, column in columns.items()
                if former in (formers := self.successions[source].formers[unit])
                and formers[former] in column.values
            ]
            if len(places) != 1:
                return {}
            parts[places[0]] = registration.shares.get(former, WHOLE_SHARE)
        return parts

    def _warn_of_unmerged(
        self, unit: str, columns: Mapping[str, ResultColumn], path: PathKey
    ) -> None:
        """Say so where a unit that absorbed others is left with the figure that it had alone."""
        if not any(unit in self.counterparts[source] for source in columns):
            return  # it has no figure at all, which is told with the other such units
        formers = [
            name
            for source, column in columns.items()
            for name in self.successions[source].formers.get(unit, {}).values()
            if name in column.values and name not in self.counterparts[source].get(unit, ())
        ]
        if formers:
            self.problems.add(
                NOT_MERGED, path, key=True, unit=unit, formers=abbreviated_list(formers)
            )

    def _labels(self, sources: Iterable[str]) -> Text:
        labels = (
            word("links.this_year") if self._is_own(name) else self.extracts[name].label
            for name in sources
        )
        return Text.joined(", ", labels)

    def _origin(self, link: Link, unit: str, pairs: Sequence[tuple[str, str]]) -> Text:
        source, name = pairs[0] if pairs else (link.from_[0], unit)
        result = self.extracts[source].columns[column_key(link)].title
        if link.is_ is not None:
            result = Text.same("{} {}").filled(result, link.is_.written(unambiguous_text))
        if link.over is not None:
            result = word(f"links.over_{link.over}").filled(result, len(pairs))
        elif name != unit:
            result = Text.same("{}, {}").filled(self.extracts[source].units[name], result)
        return word("links.origin").filled(result, self._labels(dict(pairs) or [source]))

    def _warn_of_strangers(self, units: list[str], sources: Sequence[str], path: PathKey) -> None:
        matches = [self.shape.sources[source].match for source in sources]
        units = [unit for unit in units if all(match.get(unit) != () for match in matches)]
        if units:
            self.problems.add(
                NO_COUNTERPART,
                path,
                key=True,
                units=abbreviated_list(units),
                sources=", ".join(sources),
            )
