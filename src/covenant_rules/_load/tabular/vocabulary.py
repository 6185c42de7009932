"""The names that the reports of a bloc may use for units, measures and periods: their ids, or their titles."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import cache, cached_property

from attrs import field, frozen

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.language import Text
from covenant_rules._common.memo import once_per_value, stand_in
from covenant_rules._common.names import NameIndex, clean_name
from covenant_rules._common.semantics import undone
from covenant_rules._common.unit_names import (
    MAX_NAME_LENGTH,
    UnitNames,
    without_number_and_footnote,
)
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, Bloc, Registration, original_of
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Measure, Unit, declared_title
from covenant_rules._engine.formula.units_of_measure import split_unit, with_unit
from covenant_rules._load.tabular.cells import PREFIXES, plain_cell
from covenant_rules._load.tabular.grid import to_python_scalar
from covenant_rules._load.tabular.values import PlainParser, parse_value, plain_number_parser

# `Hồ sơ, Quý I`, `Hồ sơ - Quý I`, `Hồ sơ (Quý I)`, `ho_so@q1`.
_WITH_PERIOD = re.compile(r"(?P<measure>.+)(?:@|, | [-–] | \()(?P<period>[^@()]+)\)?")


@frozen(eq=False)
class Vocabulary:
    """Resolves names to ids. Each index is built when a file first needs it."""

    covenant: Covenant = field(repr=False)
    registrations: Sequence[Registration] = field(repr=False)
    _memo: dict[object, object] = field(factory=dict, init=False, repr=False)

    @classmethod
    def of(cls, bloc: Bloc) -> Vocabulary:
        """Return the vocabulary of *bloc*; the last one of each covenant is kept."""
        recent = _recent_vocabulary(bloc.covenant)  # a list of at most one
        for vocabulary in recent:
            if vocabulary.registrations is bloc.registrations:
                return vocabulary
        # It is kept with the covenant, so it gets a copy of that, and no cycle keeps both alive.
        vocabulary = cls(stand_in(bloc.covenant), bloc.registrations)
        recent[:] = [vocabulary]
        return vocabulary

    @cached_property
    def unit_titles(self) -> Mapping[str, Text]:
        """The title of each registered unit and of those merged into one. If it is empty, any unit may report."""
        predecessors = {
            former: registration.former_names.get(former) or Text.same(former)
            for registration in self.registrations
            for former in registration.merged_from
        }
        registered = {registration.unit: registration.title for registration in self.registrations}
        # The registered units come first, and keep their titles if a predecessor has the same id.
        return registered | predecessors | registered

    @cached_property
    def measures(self) -> Mapping[str, Measure]:
        """What may be reported, by `measure` or `measure@period`."""
        return _measures(original_of(self.covenant))

    @cached_property
    def plain_parsers(self) -> Mapping[str, PlainParser]:
        """A quick parser for each of `measures`; those of one quantity share it."""
        return _plain_parsers(original_of(self.covenant))

    @cached_property
    def percentages(self) -> Sequence[str]:
        """The keys of `measures` that are in per cent."""
        return _keys_in(original_of(self.covenant), Unit.PERCENT)

    @cached_property
    def dates(self) -> frozenset[str]:
        """The keys of `measures` that are dates."""
        return frozenset(_keys_in(original_of(self.covenant), Unit.DATE))

    @cached_property
    def reporters(self) -> Mapping[str, Registration]:
        """Every unit that may report, with the registration that it counts for."""
        reporters = {
            unit: registration
            for registration in self.registrations
            for unit in (registration.unit, *registration.merged_from)
        }
        # Where a merger counts from a period, each former unit reports for itself until then.
        return reporters | {
            registration.unit: registration
            for registration in self.registrations
            if reporters[registration.unit].merged_in is not None
        }

    def units(self, name: str) -> tuple[str, ...]:
        """Return the registered units that *name* may mean; `UBND` and `xã` may be left out."""
        return self._unit_names.matches(name)

    def unit(self, name: str) -> str | None:
        """Return the one registered unit that *name* means, or None."""
        units = self.units(name)
        return units[0] if len(units) == 1 else None

    def period(self, name: str) -> str | None:
        """Return the period that *name* means, or None; `Tháng 03` is also tried as `Tháng 3`."""
        index = self._period_index
        return index.find(name) or index.find(re.sub(r"\b0(?=[1-9])", "", name))

    def period_of_cell(self, text: str, label: str) -> str | None:
        """Return the period that a cell's *text* means under the *label* of its column, or None."""
        return (
            self.period(text)
            or self.period(f"{label} {text}")  # `3` under `Tháng` (month) is `Tháng 3`
            or self.month(text)  # `03/2026`
        )

    def month(self, name: str) -> str | None:
        """Return the period that lasts exactly the month which *name* means, or None.

        A month is written `03/2026`, `2026-03`, `T3-2026` or `Tháng 3 năm 2026`.
        Excel stores it as its first day, `2026-03-01`.
        """
        without_prefix = re.sub(r"^(?:tháng ?|t)?0?", "", clean_name(name).casefold())
        with_slashes = re.sub(r" ?(?:[/.-]|năm) ?", "/", without_prefix)
        periods = self._months.get(with_slashes, ())
        return periods[0] if len(periods) == 1 else None

    @cached_property
    def _months(self) -> Mapping[str, Sequence[str]]:
        """The periods that last exactly one calendar month, under `3/2026`, `2026/03` and `2026/03/01`."""
        months: dict[str, list[str]] = {}
        for period in self.covenant.periods:
            first = period.valid.first
            if first is None or first.day != 1:
                continue
            _, days_in_month = monthrange(first.year, first.month)
            if period.valid.last == first.replace(day=days_in_month):
                # `2026/1` is left out, since a spreadsheet makes that number of `2026.10`.
                for name in (f"{first.month}/{first.year}", f"{first:%Y/%m}", f"{first:%Y/%m/%d}"):
                    months.setdefault(name, []).append(period.id)
        return months

    def key_for(self, name: str) -> str | None:
        """Return the key of a report that *name* means, such as `ho_so@h1` or `points:1.2`."""
        keys = self.candidate_keys(name)
        return keys[0] if len(keys) == 1 else None

    def candidate_keys(self, name: str) -> tuple[str, ...]:
        """Return the keys that *name* may mean: several where measures share a title."""
        if name in self.measures or name in BUILT_IN_MEASURES:
            return (name,)
        if len(name) > MAX_NAME_LENGTH:
            return ()
        prefix, colon, rest = name.partition(":")
        if colon and prefix.strip().lower() in PREFIXES:  # a special row, such as `Points: 1.2`
            return (f"{prefix.strip().lower()}:{rest.strip()}",)
        if measures := self._measures_titled(name):
            return measures
        # A title may be followed by its period, as in `Hồ sơ, Quý I`.
        without_unit, _ = split_unit(clean_name(name))
        match = _WITH_PERIOD.fullmatch(without_unit)
        period = match and self.period(match["period"])
        if match and period:
            measures = self._measures_titled(match["measure"])
            return tuple(id_at_period(measure, period) for measure in measures)
        return ()

    def name_with_unit(self, name: str, unit_of_measure: str) -> str | None:
        """Return *name* with its unit of measure, as `Diện tích (ha)`, if only both find a measure; else None."""
        if not name or not unit_of_measure or self.key_for(name) or undone("name-with-its-unit"):
            return None
        joined = with_unit(name, unit_of_measure.strip("()"))
        return joined if self.key_for(joined) else None

    def unit_of_measure(self, name: str) -> str:
        """Return the last unit of measure that a name states in brackets: `tỷ đồng` of `Thu (tỷ đồng) (ước)`."""
        if "(" not in name and "[" not in name:
            return ""
        brackets = re.findall(r"[(\[][^()\[\]]*[)\]]", name[:MAX_NAME_LENGTH])
        return next(filter(None, (split_unit(text)[1] for text in reversed(brackets))), "")

    @once_per_value
    def _measures_titled(self, name: str) -> tuple[str, ...]:
        """Return the measures with the id or title *name*, leaving out more of it until some match.

        First its list number and footnote mark go, and then its unit of measure and this year.
        So `2. Thu ngân sách năm 2026 (tỷ đồng)` finds `Thu ngân sách (triệu đồng)`.
        """
        if measures := self._measure_index.matches(name):
            return measures
        plain = without_number_and_footnote(name)
        this_year = rf",? (trong )?năm {re.escape(self.covenant.edition[:4])}$"
        short = re.sub(this_year, "", split_unit(plain)[0], flags=re.IGNORECASE)
        if measures := self._measure_index.matches(plain) or self._short_measure_index.matches(
            short
        ):
            return measures
        # A rule's title comes last, so that a plugin which gains one takes no column from another measure.
        printed = self._printed_measure_index
        return printed.matches(name) or printed.matches(plain) or printed.matches(short)

    @cached_property
    def _unit_names(self) -> UnitNames:
        return UnitNames(self.unit_titles)

    @cached_property
    def _period_index(self) -> NameIndex:
        return NameIndex({period.id: period.title for period in self.covenant.periods})

    @cached_property
    def _measure_index(self) -> NameIndex:
        measures = self.covenant.measures
        return NameIndex({name: declared_title(measure) for name, measure in measures.items()})

    @cached_property
    def _printed_measure_index(self) -> NameIndex:
        """The measures that are printed with a rule's title, by that title."""
        titles = {}
        for name, measure in self.covenant.measures.items():
            if measure.title != declared_title(measure):
                titles[name] = measure.title
        return NameIndex(titles)

    @cached_property
    def _short_measure_index(self) -> NameIndex:
        measures = self.covenant.measures
        return NameIndex({name: _short_titles(measure) for name, measure in measures.items()})


def exact_figure(key: str, value: object, vocabulary: Vocabulary) -> Fraction | None:
    """Return a program's *value* of the measure *key* as an exact figure, if that needs no diagnostic.

    It is None if *key* is no measure's id, the value is invalid, or it is text that the quick parser does not take.
    """
    parser = vocabulary.plain_parsers.get(key)
    if parser is None:
        return None
    plain = plain_cell(value)
    number = None if plain is None else parser(plain)
    # Other text is left to the ordinary reader, since it may depend on the file's decimal mark or need a warning.
    if number is not None or isinstance(value, str):
        return number
    measure = vocabulary.measures[key]
    try:
        return parse_value(
            to_python_scalar(value), measure.quantity, title=declared_title(measure).vi
        )
    except NumberError:
        return None


@once_per_value
def _recent_vocabulary(_covenant: Covenant) -> list[Vocabulary]:
    """Return the list in which `Vocabulary.of` keeps the last vocabulary of a covenant."""
    return []


# These are kept with the covenant, since a program may bring another unit with every call.
# Folders with the same text share them, through the covenant that was compiled first.


@once_per_value
def _measures(covenant: Covenant) -> Mapping[str, Measure]:
    return {
        id_at_period(name, period): measure
        for period in covenant.period_ids
        for name, measure in covenant.measures.items()
    }


@once_per_value
def _plain_parsers(covenant: Covenant) -> Mapping[str, PlainParser]:
    parser_of = cache(plain_number_parser)
    return {key: parser_of(measure.quantity) for key, measure in _measures(covenant).items()}


@once_per_value
def _keys_in(covenant: Covenant, unit: Unit) -> Sequence[str]:
    return [key for key, measure in _measures(covenant).items() if measure.quantity.unit is unit]


def _short_titles(measure: Measure) -> Iterable[str]:
    """Return a measure's titles without their units of measure, and its id as words."""
    titles = [
        split_unit(title)[0] for title in (declared_title(measure).vi, declared_title(measure).en)
    ]
    return [*titles, measure.id.replace("_", " ")]
