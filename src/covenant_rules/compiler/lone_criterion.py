"""The smallest covenant that holds one criterion, so that the criterion can be scored alone."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, TypeVar

from attrs import evolve, field, frozen

from covenant_rules import model
from covenant_rules.compiled.bloc import BUILT_IN_MEASURES
from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiler.implied_measures import measure_for, with_reported_settings
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.model.terms import DEFAULT_EDITION, DEFAULT_ID
from covenant_rules.model.values import python_values
from covenant_rules.rules.registry import Registry, registry_for
from covenant_rules.rules.rule import Rule
from covenant_rules.text.arguments import require_list, require_type
from covenant_rules.text.diagnostics import UnknownRuleError
from covenant_rules.text.language import Text
from covenant_rules.text.names import key_text

GROUPS = ("best_of", "mean", "sum")
YES_NO = "core.yes_no"
Leaf = TypeVar("Leaf", model.Criterion, model.Line)


def single_criterion_covenant(
    criterion: model.Criterion, measures: Mapping[str, model.Measure], registry: Registry | None
) -> model.Covenant:
    """Return a covenant of *criterion* alone; what its rules take and *measures* lacks is declared from the rules."""
    declarer = Declarer(registry_for(criterion, given=registry), dict(measures))
    _check_types(criterion)
    criterion = declarer.criterion(criterion)
    if not measures and len(declarer.measures) == 1:  # a sentence then need not call it `value`
        ((name, measure),) = declarer.measures.items()
        declarer.measures[name] = evolve(measure, title=criterion.title)
    content = model.Content("_", criterion.title, criterion.points, [criterion])
    return declarer.covenant(criterion.title, [content], {"covenant": "criterion"})


def on_usual_terms(
    title: str | Text,
    contents: Sequence[model.Content],
    measures: dict[str, model.Measure],
    terms: Mapping[str, Any],
) -> model.Covenant:
    """Return a covenant of *contents*; *terms* replace the usual ones."""
    chosen: dict[str, Any] = {
        "covenant": DEFAULT_ID,
        "edition": DEFAULT_EDITION,
        "when_missing": model.Unknown.PENDING,
        **model.USUAL,
        **terms,
    }
    return model.Covenant(title=title, contents=contents, measures=measures or None, **chosen)


@frozen
class Declarer:
    """Gives each line its sources, and adds to *measures* those that nobody declared."""

    registry: Registry
    measures: dict[str, model.Measure]
    # The measure of each parameter that `from` leaves out; one that is not here is added under its own name.
    default_names: dict[str, str] = field(factory=dict)
    own_figures: dict[str, list[str]] = field(factory=dict)  # those named after each criterion
    all_or_none: set[str] = field(factory=set)  # the criteria whose `yes` is their standard points

    def covenant(
        self, title: str | Text, contents: Sequence[model.Content], terms: Mapping[str, Any]
    ) -> model.Covenant:
        """Return the covenant of *contents*, whose criteria have been declared, on the usual terms."""
        covenant = on_usual_terms(title, contents, self.measures, terms)
        return with_reported_settings(covenant, self.registry)

    def with_own_figures(self, criterion: model.Criterion) -> model.Criterion:
        """Name the figures after *criterion*, so that two criteria with one rule do not share them."""
        _check_types(criterion)
        if criterion.criteria is not None:
            parts = [self.with_own_figures(part) for part in criterion.criteria]
            return evolve(criterion, criteria=parts)
        if criterion.like is not None:
            return self._like_with_own_figures(criterion)
        trial = Declarer(self.registry, {})
        trial.criterion(criterion)
        own_id = key_text(criterion.id)
        names = {parameter: f"{own_id}_{parameter}" for parameter in trial.default_names}
        if len(names) == 1:
            names = dict.fromkeys(names, own_id)
        self.own_figures[own_id] = list(names.values())

        earlier = set(self.measures)
        criterion = evolve(self, default_names=names).criterion(criterion)
        added = [name for name in self.measures if name not in earlier]
        for name in added:
            title = criterion.title
            if len(trial.measures) > 1:
                title = _title_among_several(criterion, name)
            self.measures[name] = evolve(self.measures[name], title=title)
        return criterion

    def criterion(self, criterion: model.Criterion) -> model.Criterion:
        """Return *criterion* with a source for each figure that its rules take."""
        if criterion.criteria is not None:
            return evolve(criterion, criteria=[self.criterion(part) for part in criterion.criteria])
        if criterion.lines is not None:
            return evolve(criterion, lines=[self._line(line) for line in criterion.lines])
        if criterion.indicator is not None:
            self._declare(criterion.indicator.figure, Quantity(Unit.ANY, decimals=None))
        if not criterion.with_ and str(criterion.rule).partition("@")[0] == YES_NO:
            criterion = self._with_all_or_none(criterion)
        return self._with_sources(criterion, criterion.rule)

    def _with_all_or_none(self, criterion: model.Criterion) -> model.Criterion:
        self.all_or_none.add(key_text(criterion.id))
        return evolve(criterion, with_={"yes": criterion.points, "no": 0})

    def _like_with_own_figures(self, criterion: model.Criterion) -> model.Criterion:
        """Give *criterion* a copy of each figure that is named after the one that it is like."""
        own_id = key_text(criterion.id)
        other = key_text(criterion.like)
        if other in self.all_or_none and not (criterion.with_ or criterion.rule or criterion.lines):
            criterion = self._with_all_or_none(criterion)  # its points may differ from the other's
        sources = dict(criterion.from_ or {})
        for name in self.own_figures.get(other, ()):
            if name in sources:
                continue
            suffix = name.removeprefix(other)
            own_name = f"{own_id}{suffix}"
            sources[name] = own_name
            title = _title_among_several(criterion, own_name)
            self.measures.setdefault(own_name, evolve(self.measures[name], title=title))
            self.own_figures.setdefault(own_id, []).append(own_name)
        return evolve(criterion, from_=sources or None)

    def _line(self, line: model.Line) -> model.Line:
        for group in GROUPS:
            members = getattr(line, group)
            if members is not None:
                line = evolve(line, **{group: [self._line(member) for member in members]})  # type: ignore[arg-type]
        for effect in Effect:
            line = self._with_sources(line, getattr(line, effect))
        return line

    def _with_sources(self, leaf: Leaf, rule_name: str | None) -> Leaf:
        if not isinstance(rule_name, str):  # loading names any other value, with its place
            return leaf
        try:
            rule = self.registry[rule_name]
        except UnknownRuleError:
            return leaf  # loading names it, with its place
        own_names = [] if rule.takes_every_evidence else [p.name for p in rule.evidence]
        sources: dict[str, Any] = dict.fromkeys(own_names)
        for parameter in own_names:
            if parameter not in (leaf.from_ or {}):
                sources[parameter] = self.default_names.setdefault(parameter, parameter)
        sources.update(leaf.from_ or {})
        for parameter, source in sources.items():
            self._declare(source, _quantity(rule, parameter, leaf))
        return evolve(leaf, from_=sources or None)

    def _declare(self, source: Any, quantity: Quantity) -> None:
        name = python_values(source)
        if isinstance(name, str) and not self._is_known(name):
            self.measures[name] = measure_for(name, quantity)

    def _is_known(self, name: str) -> bool:
        if name in self.default_names.values():
            return name in self.measures
        # A name with a dot is a sector's, whose misspelling must be told.
        return name in self.measures or name in BUILT_IN_MEASURES or "." in name


def _check_types(item: model.Criterion | model.Line) -> None:
    """Refuse a part of a criterion that is of another type, before its figures are looked for.

    Raises:
        TypeError: with the type that is wanted.
    """
    if item.from_ and isinstance(item.from_, str):
        raise TypeError(
            "`from_` is a text; wanted is a dict by the rule's parameter, such as `actual` or `value`: "
            f'`{{"value": "{item.from_}"}}`'
        )
    if isinstance(item, model.Criterion) and item.indicator is not None:
        require_type(item.indicator, model.Indicator, "indicator")
    for name in ("criteria", "lines", *GROUPS):
        parts = getattr(item, name, None)
        if parts is not None:
            require_list(parts, name)
            for part in parts:
                require_type(
                    part, model.Criterion if name == "criteria" else model.Line, f"{name}[…]"
                )
                _check_types(part)


def _title_among_several(criterion: model.Criterion, figure: str) -> Text:
    own_id = key_text(criterion.id)
    if figure == own_id:
        return criterion.title
    return Text.same("{} ({})").filled(criterion.title, figure.removeprefix(f"{own_id}_"))


def _quantity(rule: Rule, parameter: str, leaf: model.Criterion | model.Line) -> Quantity:
    """Return the values that a rule takes; levels without names are those of its table."""
    quantities = {evidence.name: evidence.quantity for evidence in rule.evidence}
    quantity = quantities.get(parameter) or Quantity(Unit.ANY, decimals=None)
    if quantity.unit is Unit.LEVEL and not quantity.names:
        tables = [value for value in (leaf.with_ or {}).values() if isinstance(value, Mapping)]
        names = [key_text(name) for table in tables for name in table if name != "otherwise"]
        return evolve(quantity, names=tuple(names))
    return quantity
