"""The names that the reports of a bloc may use for units, measures and periods."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Callable, Iterable, Mapping, Sequence
from fractions import Fraction
from functools import cache, cached_property

from attrs import field, frozen

from covenant_rules.compiled.bloc import BUILT_IN_MEASURES, Bloc, Registration
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.tabular.cells import MARKS, plain_text
from covenant_rules.files.tabular.frame_reader import to_python_scalar
from covenant_rules.files.tabular.values import parse_value, plain_number_parser
from covenant_rules.formula.quantity import Measure, Unit
from covenant_rules.formula.units_of_measure import split_unit, with_unit
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.language import Text
from covenant_rules.text.memo import once_per_value, stand_in
from covenant_rules.text.names import NameIndex, clean_name
from covenant_rules.text.semantics import undone
from covenant_rules.text.unit_names import MAX_NAME_LENGTH, UnitNames, without_number_and_footnote

_WITH_PERIOD = re.compile(r"(.+)(?:@|, | [-–] | \()([^@()]+)\)?")


@frozen(eq=False)
class Vocabulary:
    """Resolves names to ids. Each index is built when a file first needs it."""

    covenant: Covenant = field(repr=False)
    registrations: Sequence[Registration] = field(repr=False)
    _memo: dict[object, object] = field(factory=dict, init=False, repr=False)

    @classmethod
    def of(cls, bloc: Bloc) -> Vocabulary:
        """Return the vocabulary of *bloc*; the last one of each covenant is kept."""
        recent = _recent_vocabulary(bloc.covenant)
        for vocabulary in recent:
            if vocabulary.registrations is bloc.registrations:
                return vocabulary
        vocabulary = cls(stand_in(bloc.covenant), bloc.registrations)
        recent[:] = [vocabulary]
        return vocabulary

    @cached_property
    def unit_titles(self) -> Mapping[str, Text]:
        """The title of every unit that may report, merged ones included. Empty if any may."""
        titles = {
            former: registration.former_names.get(former) or Text.same(former)
            for registration in self.registrations
            for former in registration.merged_from
        }
        own = {registration.unit: registration.title for registration in self.registrations}
        return own | titles | own

    @cached_property
    def measures(self) -> Mapping[str, Measure]:
        """What may be reported, by `measure` or `measure@period`."""
        return _measures(self.covenant)

    @cached_property
    def plain_parsers(self) -> Mapping[str, Callable[[str], Fraction | None]]:
        """A quick parser for each of `measures`; those of one quantity share it."""
        return _plain_parsers(self.covenant)

    @cached_property
    def percentages(self) -> Sequence[str]:
        """The keys of `measures` that are in per cent."""
        return _keys_in(self.covenant, Unit.PERCENT)

    @cached_property
    def dates(self) -> frozenset[str]:
        """The keys of `measures` that are dates."""
        return frozenset(_keys_in(self.covenant, Unit.DATE))

    @cached_property
    def reporters(self) -> Mapping[str, Registration]:
        """Every unit that may report, with the registration that it counts for."""
        return {
            unit: registration
            for registration in self.registrations
            for unit in (registration.unit, *registration.merged_from)
        }

    def units(self, name: str) -> tuple[str, ...]:
        """Return the registered units that *name* may mean; `UBND` and `xã` may be left out."""
        return self._unit_names.matches(name)

    def unit(self, name: str) -> str | None:
        """Return the one registered unit that *name* means, or None."""
        units = self.units(name)
        return units[0] if len(units) == 1 else None

    def period(self, name: str) -> str | None:
        """Return the period that *name* means, or None."""
        index = self._period_index
        return index.find(name) or index.find(re.sub(r"\b0(?=[1-9])", "", name))

    def month(self, name: str) -> str | None:
        """Return the period whose days are the month `03/2026`, which Excel stores as its first day."""
        written = re.sub(r"^(?:tháng ?|t)?0?", "", clean_name(name).casefold())
        written = re.sub(r" ?(?:[/.-]|năm) ?", "/", written)
        periods = self._months.get(written, ())
        return periods[0] if len(periods) == 1 else None

    @cached_property
    def _months(self) -> Mapping[str, Sequence[str]]:
        months: dict[str, list[str]] = {}
        for period in self.covenant.periods:
            first = period.valid.first
            if first is None or first.day != 1:
                continue
            if period.valid.last == first.replace(day=monthrange(first.year, first.month)[1]):
                for name in (f"{first.month}/{first.year}", f"{first:%Y/%m/%d}"):
                    months.setdefault(name, []).append(period.id)
        return months

    def measure(self, name: str) -> str | None:
        """Return the key of a report that *name* means, such as `ho_so@h1` or `points:1.2`."""
        keys = self.keys(name)
        return keys[0] if len(keys) == 1 else None

    def keys(self, name: str) -> tuple[str, ...]:
        """Return the keys that *name* may mean: several where measures share a title."""
        if name in self.measures or name in BUILT_IN_MEASURES:
            return (name,)
        if len(name) > MAX_NAME_LENGTH:
            return ()
        mark, colon, subject = name.partition(":")
        if colon and mark.strip().lower() in MARKS:
            return (f"{mark.strip().lower()}:{subject.strip()}",)
        if measures := self._measures_titled(name):
            return measures
        parts = _WITH_PERIOD.fullmatch(split_unit(clean_name(name))[0])
        period = parts and self.period(parts[2])
        if parts and period:
            return tuple(
                id_at_period(measure, period) for measure in self._measures_titled(parts[1])
            )
        return ()

    def name_with_unit(self, name: str, unit_of_measure: str) -> str | None:
        """Return *name* with the unit of measure beside it, if only the two together find a measure; else None."""
        if not name or not unit_of_measure or self.measure(name) or undone("name-with-its-unit"):
            return None
        joined = with_unit(name, unit_of_measure.strip("()"))
        return joined if self.measure(joined) else None

    def unit_of_measure(self, name: str) -> str:
        """Return the unit of measure that the name of a measure states in brackets."""
        if "(" not in name and "[" not in name:
            return ""
        brackets = re.findall(r"[(\[][^()\[\]]*[)\]]", name[:MAX_NAME_LENGTH])
        return next(filter(None, (split_unit(text)[1] for text in reversed(brackets))), "")

    @once_per_value
    def _measures_titled(self, name: str) -> tuple[str, ...]:
        if measures := self._measure_index.matches(name):
            return measures
        plain = without_number_and_footnote(name)
        this_year = rf",? (trong )?năm {re.escape(self.covenant.edition[:4])}$"
        short = re.sub(this_year, "", split_unit(plain)[0], flags=re.IGNORECASE)
        return self._measure_index.matches(plain) or self._short_measure_index.matches(short)

    @cached_property
    def _unit_names(self) -> UnitNames:
        return UnitNames(self.unit_titles)

    @cached_property
    def _period_index(self) -> NameIndex:
        return NameIndex({period.id: period.title for period in self.covenant.periods})

    @cached_property
    def _measure_index(self) -> NameIndex:
        return NameIndex({name: measure.title for name, measure in self.covenant.measures.items()})

    @cached_property
    def _short_measure_index(self) -> NameIndex:
        measures = self.covenant.measures
        return NameIndex({name: _short_titles(measure) for name, measure in measures.items()})


def exact_figure(key: str, value: object, vocabulary: Vocabulary) -> Fraction | None:
    """Return the value of a figure; None if *key* is no id, or *value* is invalid or text that needs interpreting."""
    parser = vocabulary.plain_parsers.get(key)
    if parser is None:
        return None
    text = plain_text(value)
    number = None if text is None else parser(text)
    if number is not None or isinstance(value, str):
        return number
    measure = vocabulary.measures[key]
    try:
        return parse_value(to_python_scalar(value), measure.quantity, title=measure.title.vi)
    except NumberError:
        return None


@once_per_value
def _recent_vocabulary(_covenant: Covenant) -> list[Vocabulary]:
    return []


# These are kept with the covenant, since a program may bring another unit with every call.


@once_per_value
def _measures(covenant: Covenant) -> Mapping[str, Measure]:
    return {
        id_at_period(name, period): measure
        for period in covenant.period_ids
        for name, measure in covenant.measures.items()
    }


@once_per_value
def _plain_parsers(covenant: Covenant) -> Mapping[str, Callable[[str], Fraction | None]]:
    parser_of = cache(plain_number_parser)
    return {key: parser_of(measure.quantity) for key, measure in _measures(covenant).items()}


@once_per_value
def _keys_in(covenant: Covenant, unit: Unit) -> Sequence[str]:
    return [key for key, measure in _measures(covenant).items() if measure.quantity.unit is unit]


def _short_titles(measure: Measure) -> Iterable[str]:
    titles = [split_unit(title)[0] for title in (measure.title.vi, measure.title.en)]
    return [*titles, measure.id.replace("_", " ")]
