"""The styles of an OpenDocument spreadsheet, as far as they change what a cell says.

A style has a *family*, such as `table-cell` or `text`, and inherits the settings of its parent. A *data style* is a
number format. A `map` in either applies another style under some condition.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from xml.etree.ElementTree import Element

from attrs import define, field, frozen

from covenant_rules._load.readers.display import PLAIN, Look, Script
from covenant_rules._load.readers.number_formats import Clock
from covenant_rules._load.readers.ooxml import name_of

DATA_STYLES = ("number-style", "currency-style", "percentage-style", "time-style", "text-style")
MAX_INHERITANCE = 10  # styles based on each other; a damaged file may have a cycle
MAX_CONDITIONS = 20  # of one style that are looked at
_LINE_THROUGH = ("text-line-through-style", "text-line-through-type")
_STRUCK = "is-struck"

Settings = Mapping[str, str]


def attributes_of(element: Element) -> dict[str, str]:
    """Return attributes without their namespaces. Of two value types, LibreOffice's own wins: it knows errors."""
    return {key.rpartition("}")[2]: value for key, value in element.items()}


@frozen
class DataStyle:
    """What the displayed text of a number does not tell of its format.

    Attributes:
        divisors: by what it may have divided the number.
        only_rounds: whether it may display a fraction or an exponent.
        alternatives: the styles that it uses for some numbers.
    """

    divisors: frozenset[int] = frozenset({1})
    is_coloured: bool = False
    only_rounds: bool = False
    clock: Clock = Clock.DATE
    alternatives: tuple[str, ...] = ()


@define
class Styles:
    """The styles of cells and of text, and the number formats, by name."""

    settings: dict[tuple[str, str], Settings] = field(factory=dict)  # by family and name
    data_styles: dict[str, DataStyle] = field(factory=dict)
    conditional: dict[str, list[str]] = field(factory=dict)
    _inherited: dict[tuple[str, str | None], Settings] = field(factory=dict)
    _combined: dict[str, DataStyle] = field(factory=dict)

    def add(self, element: Element) -> None:
        """Record a number format, or a style with its settings for text and tables and the styles that it may apply."""
        settings = attributes_of(element)
        name = settings.get("name", "")
        if name_of(element) in DATA_STYLES:
            self.data_styles[name] = _data_style(element)
            return
        for child in element:
            if name_of(child) in ("text-properties", "table-properties"):
                settings |= attributes_of(child)
        # LibreOffice writes either of the two, or both, and one alone overrides both of the parent.
        strike_settings = [settings[key] for key in _LINE_THROUGH if key in settings]
        if strike_settings:
            settings[_STRUCK] = str("none" not in strike_settings)
        self.settings[settings.get("family", ""), name] = settings
        if applied := _applied_styles(element):
            self.conditional[name] = list(applied[:MAX_CONDITIONS])

    def inherited(self, family: str, name: str | None) -> Settings:
        """Return the settings of a style with those of its parents."""
        if (family, name) not in self._inherited:
            self._inherited[family, name] = self._inherit(family, name)
        return self._inherited[family, name]

    def _inherit(self, family: str, name: str | None) -> Settings:
        settings: dict[str, str] = {}
        for _ in range(MAX_INHERITANCE):
            style = self.settings.get((family, name or ""))
            if style is None:
                break
            settings = {**style, **settings}
            name = style.get("parent-style-name")
        return settings

    def data_style(self, cell: Settings) -> DataStyle:
        """Return the number format of a cell, with all that its alternatives may do."""
        name = cell.get("data-style-name", "")
        if name not in self._combined:
            self._combined[name] = self._combine(self.data_styles.get(name, DataStyle()))
        return self._combined[name]

    def _combine(self, own: DataStyle) -> DataStyle:
        styles = [own, *(self.data_styles.get(name, own) for name in own.alternatives)]
        return DataStyle(
            divisors=frozenset().union(*(style.divisors for style in styles)),
            is_coloured=any(style.is_coloured for style in styles),
            only_rounds=any(style.only_rounds for style in styles),
            clock=own.clock,
        )

    def may_be_struck(self, name: str | None) -> bool:
        """Say whether the style of a cell strikes it through under some condition."""
        applied = self.conditional.get(name or "", ())
        return any(look_of(self.inherited("table-cell", style)).is_left_out for style in applied)


def look_of(settings: Settings) -> Look:
    """Return the look of a text with these settings."""
    if not settings:
        return PLAIN
    is_struck = settings.get(_STRUCK) == "True"
    is_hidden = settings.get("display") == "none"
    # The position is `super`, `sub` or a per cent of the height, and then a size: `-33% 58%`.
    position = (settings.get("text-position") or "0").split()[0]
    if position == "sub" or position.startswith("-"):
        script = Script.LOWERED
    elif position.strip("0.%"):  # anything but zero
        script = Script.RAISED
    else:
        script = Script.BASELINE
    return Look(is_struck or is_hidden, script)


def _applied_styles(element: Element) -> tuple[str, ...]:
    """Return the names of the styles that a style applies under some condition."""
    maps = (child for child in element if name_of(child) == "map")
    return tuple(attributes_of(child).get("apply-style-name", "") for child in maps)


def _data_style(element: Element) -> DataStyle:
    tags = {name_of(child) for child in element}
    return DataStyle(
        divisors=frozenset(_divisors(element)),
        is_coloured=any("color" in attributes_of(child) for child in element),
        only_rounds=bool(tags & {"fraction", "scientific-number"}),
        clock=_clock(element, tags),
        alternatives=_applied_styles(element),
    )


def _divisors(element: Element) -> Iterator[int]:
    for child in element:
        if name_of(child) == "number":
            yield max(1, int(float(attributes_of(child).get("display-factor", 1))))


def _clock(element: Element, tags: set[str]) -> Clock:
    """Return which time a number format with these *tags* displays. One that shows no duration counts as a date."""
    if name_of(element) != "time-style" or "am-pm" in tags:
        return Clock.DATE
    if attributes_of(element).get("truncate-on-overflow") == "false":  # the hours may pass 24
        return Clock.ELAPSED
    if "seconds" not in tags:
        return Clock.HOURS_MINUTES
    return Clock.HOURS_MINUTES_SECONDS if "hours" in tags else Clock.MINUTES_SECONDS
