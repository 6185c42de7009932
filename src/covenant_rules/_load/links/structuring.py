"""Helpers for the parsed `links.yaml`, and the hooks that read it into the model."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve
from cattrs import Converter

from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._compiler.policy.structuring import register_awards_hooks
from covenant_rules._compiler.structuring import text_of
from covenant_rules._engine.model.links import Link, Links, Names
from covenant_rules._engine.model.values import Plain

ALL_UNITS = ("all",)  # in `match`, for all units of the source
EACH_PERIOD = "each"
LAST_YEAR = "last-year"  # the source that `next-year` writes
YEAR = r"(?<![\d/])(?:19|20)\d\d(?![\d/])"  # not that in the number of a decree, 335/2025
THIS_YEAR = (".", "./", ".\\")  # the paths of a source that is the year itself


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


def own_links(shape: Links) -> Links:
    """Return the sources that are the year itself, and the figures taken from them."""
    sources = {name: source for name, source in shape.sources.items() if source.path in THIS_YEAR}
    figures = {name: link for name, link in shape.figures.items() if sources.keys() & link.from_}
    return Links(sources=sources, figures=figures)


def without_own_figures(shape: Links) -> Links:
    """Return *shape* without the figures that the year takes from itself; all its sources stay."""
    own = own_links(shape).figures
    figures = {name: link for name, link in shape.figures.items() if name not in own}
    return evolve(shape, figures=figures)


def register_links_hooks(converter: Converter) -> None:
    """Teach *converter* bands and lists of names."""
    register_awards_hooks(converter)
    converter.register_structure_hook(Names, _read_names)


def _read_names(value: Plain, _: object) -> tuple[str, ...]:
    return tuple(map(text_of, value if isinstance(value, list) else [value]))
