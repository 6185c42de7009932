"""What Word shows without storing it in the text: inherited formats and automatic numbers.

A numbered paragraph names a *list* (`numId`) and its depth in it (`ilvl`). A list (`num`) refers to a *definition*
(`abstractNum`), and may override some of its levels. A *level* has a start, a format (`numFmt`) such as
`lowerLetter`, and a pattern (`lvlText`) such as `%1.%2)`, which holds the counts of the first two levels. A
definition may also just link to a *list style*, which leads to another definition.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from xml.etree.ElementTree import Element

from attrs import define, field

from covenant_rules._load.readers.ooxml import Package, name_of

Properties = Mapping[str, str]

MAX_INHERITANCE = 10  # styles based on each other; a damaged file may have a cycle
MAX_SPELLED = 400  # larger numbers are shown in digits
MAX_LABEL = 100
_ROMAN = (
    (100, "C"), (90, "XC"), (50, "L"), (40, "XL"), (10, "X"), (9, "IX"), (5, "V"), (4, "IV"), (1, "I"),
)  # fmt: skip


def attribute(element: Element, name: str, default: str = "") -> str:
    """Return an attribute, whatever its namespace."""
    values = (value for key, value in element.items() if key.rpartition("}")[2] == name)
    return next(values, default)


def properties(element: Element, group: str) -> dict[str, str]:
    """Return the settings in the child *group* of an element, such as `rPr`, by name, with those of its numbering."""
    settings: dict[str, str] = {}
    for child in element:
        if name_of(child) == group:
            settings |= _settings(child) | properties(child, "numPr")
    return settings


def _settings(element: Element) -> dict[str, str]:
    """Return the value of each child by its name. That of a font stands under `ascii`."""
    return {
        name_of(child): attribute(child, "val") or attribute(child, "ascii") for child in element
    }


def is_on(settings: Properties, name: str) -> bool:
    """Say whether a switch such as `strike` is set."""
    return settings.get(name, "0") not in ("0", "false", "off")


@define
class Styles:
    """The styles and lists of one document, and how far each list has counted.

    Attributes:
        definitions: the levels of each, by depth.
        lists: the definition of each, and the levels that it overrides.
        restarts: the number with which a list begins again at a depth, until it is used.
        counters: for each definition, the last count at each depth.
    """

    styles: dict[str, Properties] = field(factory=dict)
    definitions: dict[str, dict[int, Properties]] = field(factory=dict)
    lists: dict[str, tuple[str, dict[int, Properties]]] = field(factory=dict)
    restarts: dict[tuple[str, int], int] = field(factory=dict)
    counters: dict[str, dict[int, int]] = field(factory=dict)
    list_styles: dict[str, str] = field(factory=dict)  # the definition that each list style has
    links: dict[str, str] = field(factory=dict)  # the list style that a definition refers to
    default_style: str | None = None

    @classmethod
    def read(cls, package: Package, document: str) -> Styles:
        """Return the styles and lists in the parts that *document* links to; it may have none."""
        styles = cls()
        folder, _, name = document.rpartition("/")
        if f"{folder}/_rels/{name}.rels" not in package.archive.namelist():
            return styles
        parts = dict(package.linked(document, "").values())
        # A style's settings for paragraphs (`pPr`) and for fonts (`rPr`) are kept in one dict.
        if "styles" in parts:
            for _, style in package.elements(parts["styles"], "style"):
                settings = _settings(style) | properties(style, "pPr") | properties(style, "rPr")
                styles.styles[attribute(style, "styleId")] = settings
                is_default = attribute(style, "default") in ("1", "true", "on")
                if is_default and attribute(style, "type") == "paragraph":
                    styles.default_style = attribute(style, "styleId")
        if "numbering" in parts:
            for _, element in package.elements(parts["numbering"], "abstractNum", "num"):
                styles._add_list(element)
        return styles

    def _add_list(self, element: Element) -> None:
        """Record how a kind of list is numbered (`abstractNum`), or one list (`num`) that uses such a definition."""
        levels: dict[int, Properties] = {
            int(attribute(level, "ilvl", "0")): _settings(level)
            for level in element.iterfind(".//{*}lvl")
        }
        if name_of(element) == "abstractNum":
            definition = attribute(element, "abstractNumId")
            self.definitions[definition] = levels
            settings = _settings(element)
            if "styleLink" in settings:  # this definition is that of a named list style
                self.list_styles[settings["styleLink"]] = definition
            if "numStyleLink" in settings:  # it borrows the levels of such a style
                self.links[definition] = settings["numStyleLink"]
            return
        list_id = attribute(element, "numId")
        self.lists[list_id] = (_settings(element).get("abstractNumId", ""), levels)
        # A list may begin some level again at a number of its own.
        for override in element.iterfind("{*}lvlOverride"):
            if start := _settings(override).get("startOverride"):
                self.restarts[list_id, int(attribute(override, "ilvl", "0"))] = int(start)

    def of_paragraph(self, paragraph: Element) -> Properties:
        """Return the settings of a paragraph, with those of its style."""
        settings = properties(paragraph, "pPr")
        return self._inherit(settings, settings.get("pStyle", self.default_style))

    def of_run(self, run: Element, paragraph_font: Properties) -> Properties:
        """Return the settings of a run, with those of its style and of its paragraph's style."""
        settings = properties(run, "rPr")
        return {**paragraph_font, **self._inherit(settings, settings.get("rStyle"))}

    def _inherit(self, settings: Properties, name: str | None) -> Properties:
        """Return *settings* on top of those of the style *name*, and of the styles that it is based on."""
        for _ in range(MAX_INHERITANCE):
            if name is None or name not in self.styles:
                break
            settings = {**self.styles[name], **settings}
            name = self.styles[name].get("basedOn")
        return settings

    def _definition_of(self, list_style: str) -> str:
        """Return the definition that says it belongs to a list style, or else that of the style's own list."""
        if list_style in self.list_styles:
            return self.list_styles[list_style]
        list_id = self.styles.get(list_style, {}).get("numId", "")
        definition, _ = self.lists.get(list_id, ("", {}))
        return definition

    def next_number(self, paragraph: Properties) -> str:
        """Count a paragraph, and return the number or bullet that Word prints before it; empty outside a list."""
        list_id = paragraph.get("numId", "")
        definition, overrides = self.lists.get(list_id, ("", {}))
        if definition in self.links:  # it only points to a list style, which has the levels
            definition = self._definition_of(self.links[definition])
        levels = self.definitions.get(definition, {}) | overrides
        depth = int(paragraph.get("ilvl") or 0)
        if depth not in levels:
            return ""
        pattern = levels[depth].get("lvlText", "")[:MAX_LABEL]
        if levels[depth].get("numFmt") == "bullet":
            # `+` and `*` mark depths of their own in a scoring table. Every other bullet counts as a dash.
            return pattern if pattern in ("+", "*", "") else "-"
        counts = self._advance(list_id, definition, levels, depth)

        def spell(placeholder: re.Match[str]) -> str:
            level = int(placeholder[1]) - 1
            is_all_digits = is_on(levels[depth], "isLgl")  # Word's legal style: `2.1` under `II`
            style = "" if is_all_digits else levels.get(level, {}).get("numFmt", "")
            return _spell(counts.get(level, 1), style)

        # In a pattern such as `%1.%2)`, each placeholder is the count of one level: this may give `2.b)`.
        return re.sub("%([1-9])", spell, pattern)

    def _advance(
        self, list_id: str, definition: str, levels: Mapping[int, Properties], depth: int
    ) -> dict[int, int]:
        """Count one item at *depth*, and return the counts down to it. Deeper levels then begin again."""

        def start(level: int) -> int:
            return int(levels.get(level, {}).get("start") or 0)

        # Lists of one definition share their counters, unless one of them restarts.
        before = self.counters.get(definition, {})
        counts = {level: before.get(level, start(level)) for level in levels if level < depth}
        following = before[depth] + 1 if depth in before else start(depth)
        counts[depth] = self.restarts.pop((list_id, depth), following)
        self.counters[definition] = counts
        return counts


def _spell(count: int, style: str) -> str:
    """Return a count in one of Word's number formats.

    >>> _spell(4, "upperRoman"), _spell(28, "lowerLetter"), _spell(4, "decimalZero")
    ('IV', 'bb', '04')
    """
    if style == "none":
        return ""
    if not style.endswith(("Letter", "Roman")) or not 0 < count < MAX_SPELLED:
        return f"{count:02}" if style == "decimalZero" else str(count)
    if style.endswith("Letter"):
        rounds, letter = divmod(count - 1, 26)  # after `z`, Word counts `aa`, `bb` and so on
        text = chr(ord("A") + letter) * (rounds + 1)
    else:
        text = ""
        for value, letters in _ROMAN:
            times, count = divmod(count, value)
            text += letters * times
    return text.lower() if style.startswith("lower") else text
