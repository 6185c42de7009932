"""`links.yaml` applied to a year: its units, figures, groups and earlier awards from the sources."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules.files.covenant.shapes import structure
from covenant_rules.files.documents.in_memory import written
from covenant_rules.files.documents.problems import Document, PathKey, Problems
from covenant_rules.files.documents.values import python_values
from covenant_rules.files.links import shapes
from covenant_rules.files.links.checks import check_ratios, check_shape
from covenant_rules.files.links.extraction import UNKNOWN_RESULT, unit_of_measure
from covenant_rules.files.links.shapes import (
    ALL_UNITS,
    Link,
    column_key,
    links_hooks,
    links_of,
    named_sources,
)
from covenant_rules.files.links.sources import NOT_GIVEN, SourceFinder
from covenant_rules.files.links.values import combine_results, fit_to_measure
from covenant_rules.formula.quantity import IN_WORDS, Quantity, Unit, unmistakable_text
from covenant_rules.sheet.bloc import Bloc, Registration
from covenant_rules.sheet.links import EarlierAward, Extract, LinkedValue, Links
from covenant_rules.sheet.switches import at_period
from covenant_rules.text.diagnostics import NumberError, Severity
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Text, word
from covenant_rules.text.stages import stage_key

UNKNOWN_UNIT = "E510"
UNKNOWN_MEASURE = "E461"
SEVERAL_RESULTS = "E462"
DOES_NOT_FIT = "E463"
OTHER_UNIT_OF_MEASURE = "E464"
NOT_EARLIER = "E465"
NO_UNITS = "E466"
UNIT_IN_TWO_SOURCES = "E472"
LINKED_TWICE = "E220"
NO_COUNTERPART = "W452"

MAX_UNITS_NAMED = 10


def apply_links(
    bloc: Bloc, document: Document, finder: SourceFinder, problems: Problems, *, concludes: bool
) -> Bloc:
    """Return *bloc* with what *document* takes from its sources; what is wrong is added to *problems*."""
    shape = structure(document, shapes.Links, problems, links_hooks)
    if shape is not None:
        check_shape(shape, problems)
    if shape is None or _has_errors(problems):
        return bloc
    if not concludes:
        # So a body may take its people's points while they take its class.
        shape = evolve(shape, groups={}, earlier=())
    extracts = {}
    scored = {}
    for name in dict.fromkeys(name for _, name in named_sources(shape)):
        extract, standings = finder.extract(shape, name, problems)
        if extract is not None:
            extracts[name] = extract
        if standings is not None:
            scored[name] = standings
    if not _has_errors(problems):
        bloc = _with_members(bloc, shape, extracts, problems)
        _check_names(bloc, shape, extracts, problems)
    if _has_errors(problems):
        return bloc
    builder = _Builder(bloc, shape, extracts, problems)
    links = Links(
        extracts=FrozenDict(extracts),
        member_blocs=shape.units,
        figures=FrozenDict(builder.figures()),
        groups=FrozenDict(builder.groups()),
        earlier=tuple(dict.fromkeys(builder.earlier())) if shape.earlier else None,
        standings=FrozenDict(scored),
    )
    bloc = evolve(bloc, links=links, illustrative=links.illustrative)
    check_ratios(bloc, problems)
    return bloc


def text_without_awards(document: Document) -> str:
    """Return `links.yaml` as it counts for a year that is loaded without its awards."""
    sections = python_values(document.value)
    return written({key: sections[key] for key in sections if key not in ("groups", "earlier")})


def _has_errors(problems: Problems) -> bool:
    return any(problem.severity is Severity.ERROR for problem in problems.found)


def _renamed(shape: shapes.Links, source: str) -> set[str]:
    """Return the units of a source that one unit here stands for alone, so that their ids are free."""
    return {names[0] for names in shape.sources[source].match.values() if len(names) == 1}


def _with_members(
    bloc: Bloc, shape: shapes.Links, extracts: Mapping[str, Extract], problems: Problems
) -> Bloc:
    registrations = {registration.unit: registration for registration in bloc.registrations}
    homes: dict[str, str] = {}
    for source in shape.units:
        titles = extracts[source].units
        for unit in sorted(titles.keys() - _renamed(shape, source)):
            if homes.setdefault(unit, source) != source:
                problems.add(
                    UNIT_IN_TWO_SOURCES, ("units",), unit=unit, first=homes[unit], second=source
                )
            registrations.setdefault(unit, Registration(unit, titles[unit]))
    return evolve(bloc, registrations=tuple(registrations.values()))


def _check_names(
    bloc: Bloc, shape: shapes.Links, extracts: Mapping[str, Extract], problems: Problems
) -> None:
    units = dict.fromkeys(registration.unit for registration in bloc.registrations)
    if extracts and not units:
        problems.add(NO_UNITS, ("sources",), key=True)
    for source, extract in extracts.items():
        for unit, names in shape.sources[source].match.items():
            here = ("sources", source, "match", unit)
            if unit not in units:
                problems.unknown(UNKNOWN_UNIT, here, key=True, unit=unit, units=units)
            for name in names:
                if name not in extract.units and names != ALL_UNITS:
                    problems.unknown(
                        UNKNOWN_RESULT, here, name=name, names=extract.units, source=source
                    )
    for path, link in links_of(shape):
        for source in link.from_:
            if column_key(link) not in extracts[source].columns:  # only in a forged record
                problems.add(NOT_GIVEN, path, source=source)


@frozen
class _Builder:
    bloc: Bloc
    shape: shapes.Links
    extracts: Mapping[str, Extract]
    problems: Problems

    @cached_property
    def units(self) -> Mapping[str, Registration]:
        return {registration.unit: registration for registration in self.bloc.registrations}

    @cached_property
    def counterparts(self) -> Mapping[str, Mapping[str, Sequence[str]]]:
        """By source and by unit here, the units there."""
        counterparts = {}
        for source, extract in self.extracts.items():
            same_ids = (extract.units.keys() & self.units.keys()) - _renamed(self.shape, source)
            matches = {unit: [unit] for unit in sorted(same_ids)}
            for unit, names in self.shape.sources[source].match.items():
                matches[unit] = sorted(extract.units if names == ALL_UNITS else names)
            counterparts[source] = matches
        return counterparts

    def figures(self) -> Mapping[str, Mapping[str, LinkedValue]]:
        covenant = self.bloc.covenant
        keys_of = {
            name: [at_period(name, period) for period in covenant.period_ids]
            for name in covenant.measures
        }
        keys_of |= {key: [key] for keys in keys_of.values() for key in keys}
        figures = defaultdict[str, dict[str, LinkedValue]](dict)
        for name, link in self.shape.figures.items():
            path = ("figures", name)
            measure = name.partition("@")[0]
            if name not in keys_of:
                self.problems.unknown(UNKNOWN_MEASURE, path, key=True, name=name, names=keys_of)
            elif measure != name and measure in self.shape.figures:
                self.problems.add(LINKED_TWICE, path, key=True, id=measure)
            else:
                for unit, figure in self._fitted(link, covenant.measures[measure].quantity, path):
                    figures[unit].update(dict.fromkeys(keys_of[name], figure))
        return figures

    def groups(self) -> Iterator[tuple[str, Mapping[str, LinkedValue]]]:
        for name, link in self.shape.groups.items():
            path = ("groups", name)
            members = dict(self._values(link, path))
            if not members:  # a group may concern a few units only, such as the heads
                self._warn_of_strangers(list(self.units), link.from_, path)
            yield name, members

    def earlier(self) -> Iterator[EarlierAward]:
        first_day = self.bloc.covenant.year.first
        matched: set[str] = set()
        for source in self.shape.earlier:
            extract = self.extracts[source]
            if first_day is None or extract.year is None or extract.year >= first_day.year:
                self.problems.add(NOT_EARLIER, ("earlier",), source=source)
            heirs = defaultdict(list)
            for unit, names in self.counterparts[source].items():
                matched.add(unit)
                for name in names:
                    heirs[name].append(unit)
            for held in extract.history:
                if held.who in heirs:
                    yield from (evolve(held, who=unit) for unit in heirs[held.who])
                elif held.who not in self.shape.sources[source].match:
                    yield held  # of a person, or of a unit that may come back
        strangers = [unit for unit in self.units if unit not in matched]
        self._warn_of_strangers(strangers, self.shape.earlier, ("earlier",))

    def _fitted(
        self, link: Link, quantity: Quantity, path: PathKey
    ) -> Iterator[tuple[str, LinkedValue]]:
        wanted = unit_of_measure(quantity)
        is_number = quantity.unit not in IN_WORDS or quantity.unit is Unit.YES_NO
        for source in link.from_:
            given = self.extracts[source].columns[column_key(link)].unit_of_measure
            if link.is_ is not None:
                given = ""
            if given != wanted and (given or not is_number):
                self.problems.add(
                    OTHER_UNIT_OF_MEASURE, path, key=True, given=given or Unit.NUMBER, wanted=wanted
                )
                return
        figures = dict(self._values(link, path))
        strangers = [unit for unit in self.units if unit not in figures]
        self._warn_of_strangers(strangers, link.from_, path)
        for unit, figure in figures.items():
            try:
                value = fit_to_measure(figure.value, quantity, link.rounding)
            except NumberError as error:
                reason = Text.each(error.diagnostics[0].message)
                self.problems.add(DOES_NOT_FIT, path, key=True, unit=unit, reason=reason)
                return
            yield unit, evolve(figure, value=value)

    def _values(self, link: Link, path: PathKey) -> Iterator[tuple[str, LinkedValue]]:
        """Yield the value of each unit that has a counterpart with this result."""
        columns = {name: self.extracts[name].columns[column_key(link)] for name in link.from_}
        counterparts = defaultdict[str, list[tuple[str, str]]](list)
        for source, column in columns.items():
            for unit, names in self.counterparts[source].items():
                counterparts[unit] += [(source, name) for name in names if name in column.values]
        stages = tuple(map(stage_key, link.stages))
        for unit, pairs in counterparts.items():
            if len(pairs) > 1 and link.over is None:
                self.problems.add(SEVERAL_RESULTS, path, key=True, unit=unit, count=len(pairs))
            if pairs:
                results = [columns[source].values[name] for source, name in pairs]
                origin = self._origin(link, unit, pairs)
                yield unit, LinkedValue(combine_results(link, results), origin, stages)

    def _origin(self, link: Link, unit: str, pairs: Sequence[tuple[str, str]]) -> Text:
        source, name = pairs[0]
        result = self.extracts[source].columns[column_key(link)].title
        if link.is_ is not None:
            result = Text.same("{} {}").filled(result, link.is_.written(unmistakable_text))
        if link.over is not None:
            result = word(f"links.over_{link.over}").filled(result, len(pairs))
        elif name != unit:
            result = Text.same("{}, {}").filled(self.extracts[source].units[name], result)
        labels = [self.extracts[source].label for source in dict(pairs)]
        return word("links.origin").filled(result, Text.joined(", ", labels))

    def _warn_of_strangers(self, units: list[str], sources: Sequence[str], path: PathKey) -> None:
        matches = [self.shape.sources[source].match for source in sources]
        units = [unit for unit in units if all(match.get(unit) != () for match in matches)]
        if len(units) > MAX_UNITS_NAMED:
            units[MAX_UNITS_NAMED:] = ["…"]
        if units:
            self.problems.add(
                NO_COUNTERPART, path, key=True, units=", ".join(units), sources=", ".join(sources)
            )
