"""Differences between two editions of a covenant, and the assumptions of scenarios, with titles in place of ids.

A *difference* has a place (`where`), a kind (`about`) such as `cap` or `setting`, and an `old` and a `new` value.
An *assumption* is a number that what-if scenarios vary, such as a setting, a cap or a reported figure.
An *item* is the id of a content, a criterion or a line; that of a line is `CRITERION/LINE`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import frozen

from covenant_rules._analysis.editions import value_text
from covenant_rules._common.language import Text, word, words
from covenant_rules._engine.compiled.bloc import Bloc, all_measures_of, fill
from covenant_rules._engine.compiled.covenant import Covenant, Source
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.compiled.titles import item_title, measure_title
from covenant_rules._engine.formula.quantity import ANY, Quantity
from covenant_rules._engine.formula.tree import Apply, Constant, Symbol
from covenant_rules._engine.model.terms import NotApplicable
from covenant_rules._engine.rules.rule import Rule
lazy from covenant_rules._analysis.assumptions import Assumption
lazy from covenant_rules._analysis.editions import Difference

# The name alone would not say what these are.
_KINDS_BEFORE_NAME = ("band", "setting", "target", "source")
_WHOLE_ITEMS = ("content", "criterion", "line", "registration")
# Where the catalogue has the words for the values of each kind of difference.
_CATALOGUE_GROUPS = {
    "setting": ("with",),
    "target": ("with",),
    "combine": ("combine",),
    "gate": ("only_if",),
    "treatment": ("when_missing",),
    "rounding": ("rounding.mode", "rounding.at"),
    "ranking": ("ranking.method", "ranking.tie_breakers"),
    "measure": ("merge",),
}


@frozen(eq=False)
class ChangeWording:
    """Names what changes in *blocs*; of two editions the later comes first."""

    blocs: Sequence[Bloc]

    @cached_property
    def units(self) -> Mapping[str, Text]:
        """The names of the units of all editions."""
        return {
            signed.unit: signed.title
            for bloc in reversed(self.blocs)
            for signed in bloc.registrations
        }

    def difference(self, difference: Difference) -> Text:
        """Return one difference as "PLACE, WHAT: OLD → NEW", or as something that was added or removed."""
        unit, _, item = difference.where.rpartition(":")  # `ID`, or `UNIT:ID` in a registration
        if not unit and item in self.units and difference.about == "registration":
            place = self.units[item]  # a unit's registration as a whole
        elif item:
            place = self._location(unit, item)
        else:
            place = _say("sheet")  # "the whole covenant"
        label = _label_of(difference)
        if difference.old is None and difference.new is None:
            return _say("plain", place, label)  # there are no values to show
        # A whole content, criterion, line or registration that only one edition has.
        if difference.about in _WHOLE_ITEMS and (difference.old is None or difference.new is None):
            member = Text.same("“{}”").filled(difference.old or difference.new)
            return _say("removed" if difference.new is None else "added", place, label, member)
        # `values` has both sides as data, while `old` and `new` are their texts for JSON.
        old_value, new_value = difference.values
        old = self._value(difference.about, old_value, difference.old, unit)
        new = self._value(difference.about, new_value, difference.new, unit)
        return _say("value", place, label, old, new)

    def assumption(self, assumption: Assumption) -> Text:
        """Return what a scenario varies, as "PLACE, WHAT: from LOWEST to HIGHEST"."""
        covenant = self.blocs[0].covenant
        place = self._location(assumption.unit or "", assumption.where)
        label = _varied_number(covenant, assumption)
        quantity = ANY
        measure_id, _, _period = assumption.where.partition("@")
        measure = covenant.measures.get(measure_id)
        if assumption.kind == "evidence" and measure is not None:  # a reported figure has a unit
            quantity = measure.quantity
        lowest, highest = min(assumption.values), max(assumption.values)
        values = _figure(lowest, quantity)
        if highest != lowest:
            values = word("amounts.from_to").filled(values, _figure(highest, quantity))
        return Text.same("{}, {}: {}").filled(place, label, values)

    def _covenants(self, unit: str) -> Iterator[Covenant]:
        """Yield the covenants in which to look an item up: those that *unit* signed in each edition.

        Without a unit, they are each edition's own, and then those of the units that fill slots.
        """
        if not unit:
            yield from (bloc.covenant for bloc in self.blocs)
        for bloc in self.blocs:
            for signed in bloc.registrations:
                if signed.unit == unit or (not unit and signed.slots):
                    yield fill(bloc.covenant, signed)

    def _location(self, unit: str, item: str) -> Text:
        """Return the title of an item, after the name of the *unit* if there is one."""
        criterion, _, line = item.partition("/")
        covenant = self.blocs[0].covenant
        is_slot = any(node.id == criterion and node.slot for node in covenant.criteria)
        if line and is_slot and not unit:
            # Each unit gives a slot its own title, so its line goes by its id.
            return Text.same("{} ({})").filled(
                item_title([covenant], criterion), word("sentences.line").filled(line)
            )
        title = item_title(self._covenants(unit), item)
        return Text.joined(", ", [self.units[unit], title]) if unit in self.units else title

    def _value(self, about: str, value: object, text: Text | None, unit: str) -> Text:
        """Return the old or the new side of a difference for a reader; "—" where that edition has none.

        *value* is that side as data, and *text* is how JSON gives it, which serves if there are no better words.
        """
        if text is None:
            return Text.same("—")
        match value:
            case Rule():
                return value.title
            case NotApplicable():
                return word(f"minutes.exempt_{value}")
            case Source() | Constant() | Symbol() | Apply():  # a formula, with its figures' titles
                return value_text(value, self._measure_name) or text
            case str() if about == "gate" and value != "full":
                # A line's condition `only_if` is either "full" points, or the id of another item.
                return item_title(self._covenants(unit), value)
        return _in_words(_CATALOGUE_GROUPS.get(about, ()), text)

    def _measure_name(self, name: str) -> Text:
        for bloc in reversed(self.blocs):
            if name in all_measures_of(bloc.covenant):
                return Text.same("“{}”").filled(measure_title(bloc.covenant, name))
        return Text.same(name)


def _label_of(difference: Difference) -> Text:
    """Return the name of what differs, after its kind where the name alone is unclear: "setting: a step"."""
    kind = _say(f"about_{difference.about}")
    if difference.about not in _KINDS_BEFORE_NAME:
        return difference.name
    # A rule's figures stand under `from` in a file, and its settings under `with`. The catalogue has them so too.
    is_figure = difference.about == "source"
    name = _in_words(("from",) if is_figure else ("with",), difference.name)
    is_named_like_kind = name.vi == kind.vi  # it would read "target: the target"
    return kind if is_named_like_kind else Text.joined(": ", [kind, name])


def _varied_number(covenant: Covenant, assumption: Assumption) -> Text:
    """Return the kind of number that a scenario varies, with its name in quotes where one is needed."""
    label = word(f"advice.kind_{assumption.kind}")
    if assumption.kind == "cap":  # each cap has words of its own
        label = word(f"caps.{assumption.name}")
    # A setting or a target is named too, unless that would read "target “target”".
    elif assumption.name and assumption.name != assumption.kind:
        name = _in_words(_CATALOGUE_GROUPS["setting"], Text.same(assumption.name))
        label = Text.same("{} “{}”").filled(label, name)
    if assumption.at is not None:
        # A band of a table, or its limit, is named by a value of the figure that the line looks up.
        lines = (line for line in covenant.lines if line.id == assumption.where)
        quantities = (source.quantity for line in lines for source in line.sources.values())
        at = _figure(assumption.at, next(quantities, ANY))
        label = Text.same("{} “{}”").filled(label, at)
    return label


def _figure(value: Fraction, quantity: Quantity) -> Text:
    return Text.each(lambda language: format_figure(value, quantity, language))


def _say(key: str, *values: object) -> Text:
    return word(f"changes.{key}").filled(*values)


def _in_words(groups: Sequence[str], name: Text) -> Text:
    """Return the words that `covenant.xlsx` has for a key or a value; a plugin's own has none."""
    choices = words("choices")
    keys = (f"{group}.{name.en}" for group in groups)
    return next((choices[key] for key in keys if key in choices), name)
