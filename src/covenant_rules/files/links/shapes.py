"""The shape of `links.yaml`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction
from typing import TYPE_CHECKING, NewType

from attrs import evolve, field, frozen

from covenant_rules.files.covenant.shapes import text_of
from covenant_rules.files.documents.problems import PathKey
from covenant_rules.files.documents.values import Plain
from covenant_rules.files.policy.shapes import awards_hooks
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.formula.table import Band
from covenant_rules.sheet.converters import to_names, to_optional_band, to_optional_number
from covenant_rules.sheet.switches import at_period

if TYPE_CHECKING:
    from cattrs import Converter

    Names = tuple[str, ...]
else:
    Names = NewType("Names", tuple)  # written as one name or as a list

ALL_UNITS = ("all",)
EACH_PERIOD = "each"
THIS_YEAR = (".", "./", ".\\")


class Take(StrEnum):
    """Which result of a source is taken."""

    FIGURE = "figure"
    POINTS = "points"
    PERCENT = "percent"
    RANK = "rank"
    CLASS = "class"
    AWARD = "award"


class Among(StrEnum):
    """Which of a unit's people are counted."""

    PEOPLE = "people"
    LEADERS = "leaders"
    NON_LEADERS = "non_leaders"


class Over(StrEnum):
    """How the results of several units become one; `percent` is the share of yes."""

    SUM = "sum"
    MEAN = "mean"
    MINIMUM = "minimum"
    MAXIMUM = "maximum"
    PERCENT = "percent"


def _to_names(names: str | Sequence[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(to_names(names)))


def _to_match(match: Mapping[str, str | Sequence[str]]) -> dict[str, tuple[str, ...]]:
    return {unit: _to_names(names) for unit, names in match.items()}


@frozen(kw_only=True)
class Source:
    """Another bloc-year.

    Attributes:
        path: its folder or its record, from the folder of `links.yaml`; `.` is this year itself.
        hash: what its hash must be, once its results are decided.
        match: for a unit here, the units there, or `all`; any other unit has the same id there.
        mergers: whether a merged unit takes the figures of its predecessors, as each measure merges.
        key: the public key that must have signed its record: the middle line of the PEM file.
    """

    path: str | None = None
    stage: str | None = None
    hash: str | None = None
    match: dict[str, Names] = field(factory=dict, converter=_to_match)
    mergers: bool = False
    key: str | None = None


@frozen(kw_only=True)
class Link:
    """A result that each unit takes from its counterparts in some sources.

    Attributes:
        of: the measure, content or criterion; or classes or awards, any of which counts.
        is_: a band that turns a number into yes or no.
        rounding: how the value gets the decimals of its measure.
        stages: the stages of this year at which a figure counts; by default all.
        period: the period there whose total or figure is taken; `each` takes them period by period.
        default: the value for a unit that has no such result.
    """

    from_: Names = field(converter=_to_names)
    take: Take
    of: Names = field(default=(), converter=_to_names)
    among: Among | None = None
    is_: Band | None = field(default=None, converter=to_optional_band)
    over: Over | None = None
    rounding: RoundingMode | None = None
    stages: Names = field(default=(), converter=_to_names)
    period: str | None = None
    default: Fraction | None = field(default=None, converter=to_optional_number)


@frozen(kw_only=True)
class Links:
    """A whole `links.yaml`.

    Attributes:
        units: the sources whose units take part here.
        earlier: the sources whose awards and classes are those of earlier years.
        figures: by the measure that gets the value.
        groups: by the group of `awards.yaml` that gets the members.
    """

    sources: Mapping[str, Source]
    units: Names = field(default=(), converter=_to_names)
    earlier: Names = field(default=(), converter=_to_names)
    figures: Mapping[str, Link] = field(factory=dict)
    groups: Mapping[str, Link] = field(factory=dict)


def links_of(shape: Links) -> Iterator[tuple[PathKey, Link]]:
    """Yield every link with its path in the file."""
    for section, links in (("figures", shape.figures), ("groups", shape.groups)):
        for name, link in links.items():
            yield (section, name), link


def named_sources(shape: Links) -> Iterator[tuple[PathKey, str]]:
    """Yield every use of a source with its path in the file."""
    yield from ((("units",), name) for name in shape.units)
    yield from ((("earlier",), name) for name in shape.earlier)
    for path, link in links_of(shape):
        yield from (((*path, "from"), name) for name in link.from_)


def column_key(link: Link) -> str:
    """Return the name of what *link* asks of a source. Records hold it, so it must not change."""
    return at_period(f"{link.take}:{','.join(link.of)}:{link.among or ''}", link.period)


def own_part(shape: Links) -> Links:
    """Return the sources that are the year itself, and the figures taken from them."""
    sources = {name: source for name, source in shape.sources.items() if source.path in THIS_YEAR}
    figures = {name: link for name, link in shape.figures.items() if sources.keys() & link.from_}
    return Links(sources=sources, figures=figures)


def without_own_part(shape: Links) -> Links:
    """Return what is taken from other years."""
    own = own_part(shape).figures
    figures = {name: link for name, link in shape.figures.items() if name not in own}
    return evolve(shape, figures=figures)


def links_hooks(converter: Converter) -> None:
    """Teach *converter* bands and lists of names."""
    awards_hooks(converter)
    converter.register_structure_hook(Names, _read_names)


def _read_names(value: Plain, _: object) -> tuple[str, ...]:
    return tuple(map(text_of, value if isinstance(value, list) else [value]))
