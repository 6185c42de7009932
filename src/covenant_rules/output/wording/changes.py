"""Differences between editions and the assumptions of scenarios, with titles in place of ids."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.analysis.editions import value_text
from covenant_rules.compiled.bloc import Bloc, all_measures_of, fill
from covenant_rules.compiled.covenant import Covenant, Source
from covenant_rules.compiled.printed_numbers import format_figure
from covenant_rules.compiled.titles import item_title, measure_title
from covenant_rules.formula.quantity import ANY
from covenant_rules.formula.tree import Apply, Constant, Symbol
from covenant_rules.model.terms import NotApplicable
from covenant_rules.rules.rule import Rule
from covenant_rules.text.language import Text, word, words

if TYPE_CHECKING:
    from covenant_rules.analysis.assumptions import Assumption
    from covenant_rules.analysis.editions import Difference

_NAMED = ("band", "setting", "target", "source")  # their name alone would not say what it is
_MEMBERS = ("content", "criterion", "line", "registration")
# Where the catalogue has the words for the values of each kind of difference.
_CHOICES = {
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
        """Return one difference as a sentence."""
        unit, _, item = difference.where.rpartition(":")
        if not unit and item in self.units and difference.about == "registration":
            where = self.units[item]
        else:
            where = self._location(unit, item) if item else _say("sheet")
        what = difference.name
        about = _say(f"about_{difference.about}")
        if difference.about in _NAMED:
            what = _choice(("from",) if difference.about == "source" else ("with",), what)
            what = about if what.vi == about.vi else Text.joined(": ", [about, what])
        if difference.old is None and difference.new is None:
            return _say("plain", where, what)
        if difference.about in _MEMBERS and (difference.old is None or difference.new is None):
            member = Text.same("“{}”").filled(difference.old or difference.new)
            return _say("removed" if difference.new is None else "added", where, what, member)
        old_value, new_value = difference.values
        old = self._value(difference.about, old_value, difference.old, unit)
        new = self._value(difference.about, new_value, difference.new, unit)
        return _say("value", where, what, old, new)

    def assumption(self, assumption: Assumption) -> Text:
        """Return what a scenario changes, and between which values."""
        covenant = self.blocs[0].covenant
        quantity = ANY
        where = self._location(assumption.unit or "", assumption.where)
        what = word(f"advice.kind_{assumption.kind}")
        measure = covenant.measures.get(assumption.where.partition("@")[0])
        if assumption.kind == "evidence" and measure is not None:
            quantity = measure.quantity
        if assumption.kind == "cap":
            what = word(f"caps.{assumption.name}")
        elif assumption.name and assumption.name != assumption.kind:
            what = Text.same("{} “{}”").filled(what, _choice(("with",), Text.same(assumption.name)))
        at = assumption.at
        if at is not None:
            lines = (line for line in covenant.lines if line.id == assumption.where)
            column = next(
                (source.quantity for line in lines for source in line.sources.values()), ANY
            )
            what = Text.same("{} “{}”").filled(
                what, Text.each(lambda language: format_figure(at, column, language))
            )

        def figure(value: Fraction) -> Text:
            return Text.each(lambda language: format_figure(value, quantity, language))

        ends = [figure(end) for end in sorted({min(assumption.values), max(assumption.values)})]
        values = word("amounts.from_to").filled(*ends) if len(ends) > 1 else ends[0]
        return Text.same("{}, {}: {}").filled(where, what, values)

    def _covenants(self, unit: str) -> Iterator[Covenant]:
        """Yield the covenants that may hold an item: those that *unit* signed, or else all."""
        if not unit:
            yield from (bloc.covenant for bloc in self.blocs)
        for bloc in self.blocs:
            for signed in bloc.registrations:
                if signed.unit == unit or (not unit and signed.slots):
                    yield fill(bloc.covenant, signed)

    def _location(self, unit: str, item: str) -> Text:
        criterion, _, line = item.partition("/")
        covenant = self.blocs[0].covenant
        if (
            line
            and not unit
            and any(node.id == criterion and node.slot for node in covenant.criteria)
        ):
            # Each unit gives a slot its own title.
            return Text.same("{} ({})").filled(
                item_title([covenant], criterion), word("sentences.line").filled(line)
            )
        title = item_title(self._covenants(unit), item)
        return Text.joined(", ", [self.units[unit], title]) if unit in self.units else title

    def _value(self, about: str, value: object, text: Text | None, unit: str) -> Text:
        """Return one end of a difference, which is *value* as data and *text* in JSON."""
        if text is None:
            return Text.same("—")
        match value:
            case Rule():
                return value.title
            case NotApplicable():
                return word(f"minutes.exempt_{value}")
            case Source() | Constant() | Symbol() | Apply():
                return value_text(value, self._measure_name) or text
            case str() if about == "gate" and value != "full":
                return item_title(self._covenants(unit), value)
        return _choice(_CHOICES.get(about, ()), text)

    def _measure_name(self, name: str) -> Text:
        for bloc in reversed(self.blocs):
            if name in all_measures_of(bloc.covenant):
                return Text.same("“{}”").filled(measure_title(bloc.covenant, name))
        return Text.same(name)


def _say(key: str, *values: object) -> Text:
    return word(f"changes.{key}").filled(*values)


def _choice(groups: Sequence[str], name: Text) -> Text:
    """Return the words that `covenant.xlsx` has for a key or a value; a plugin's own has none."""
    choices = words("choices")
    keys = (f"{group}.{name.en}" for group in groups)
    return next((choices[key] for key in keys if key in choices), name)
