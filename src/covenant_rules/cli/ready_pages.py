"""The page of a ready definition in `covenant-rules rules`: what a form would say of it, and how to write it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from fractions import Fraction

from covenant_rules import model
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiler.documents.in_memory import to_yaml_text
from covenant_rules.compiler.lone_criterion import single_criterion_covenant
from covenant_rules.compiler.ready_targets import describe_indicator
from covenant_rules.files.loader import load
from covenant_rules.formula.quantity import Unit
from covenant_rules.rules import indicators
from covenant_rules.rules.ready import (
    Kind,
    Ready,
    day_text,
    indicator_of,
    is_scored_from_indicator,
    with_indicator_lines,
)
from covenant_rules.rules.registry import Registry
from covenant_rules.rules.standing import last_day_in_force
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import Language, Text, exact_text, say, word
from covenant_rules.wording.methods import Method

NAMED_AS = {
    Kind.CRITERION: "use: ",
    Kind.CONDITION: "holds: ",
    Kind.QUOTA: "use: ",
    Kind.SCORECARD: "",
}
USUAL_POINTS = 10


def ready_heading(ready: Ready, language: Language, until: date | None = None) -> str:
    """Return how a file names a ready definition, with its title and how it stands."""
    remarks = [word(f"ready.{ready.kind}")]
    until = ready.source.until or until
    if until is not None:
        remarks.append(word("ready.until").filled(day_text(until)))
    elif ready.source.successor is not None:
        remarks.append(word("ready.successor").filled(str(ready.source.successor)))
    standing = Text.joined("; ", remarks).in_(language)
    return f"{NAMED_AS[ready.kind]}{ready.id}  {ready.title.in_(language)} ({standing})"


def target_lines(ready: Ready, registry: Registry, language: Language) -> Iterator[str]:
    """Yield the description of the target of *ready*, if it is an indicator."""
    target = describe_indicator(ready, registry)
    if target is not None:
        yield "  " + say("targets.of_ready", language, target.text.in_(language))


def form_lines(ready: Ready, registry: Registry, language: Language) -> Iterator[str]:
    """Yield how a form words the first worked case of a criterion, and the figures that it asks for."""
    if ready.kind is not Kind.CRITERION or not ready.cases:
        return
    case = ready.cases[0]
    points = case.get("points", USUAL_POINTS) if ready.points is None else ready.points
    covenant = _covenant_of(ready, points, case.get("with"), registry)
    if covenant is None:
        return
    example = {"points": points, **({"with": case["with"]} if case.get("with") else {})}
    yield "  " + say("ready.on_the_form", language, _flow(example))
    (criterion,) = covenant.criteria
    yield from (f"    {text}" for text in Method(criterion, covenant, language).texts())
    if covenant.measures:
        yield "  " + say("ready.figures", language)
    for measure in covenant.measures.values():
        title = measure.title.in_(language)
        quantity = measure.quantity
        values = ", ".join(quantity.names) or quantity.name.in_(language)
        has_scale = quantity.unit is Unit.MONEY and title.endswith(")")  # such as "(triệu đồng)"
        yield f"    {measure.id}  {title}" if has_scale else f"    {measure.id}  {title} ({values})"


def _covenant_of(
    ready: Ready, points: Fraction, settings: Mapping[str, object] | None, registry: Registry
) -> Covenant | None:
    criterion = model.Criterion("1", ready.title, points, use=ready, with_=settings)
    try:
        return load(single_criterion_covenant(criterion, {}, registry), registry=registry).covenant
    except CovenantError:  # the conformance kit tells its author
        return None


def ready_lines(
    ready: Ready, language: Language, registry: Registry | None = None
) -> Iterator[str]:
    """Yield a ready definition with its source, its settings and its worked cases; with *registry*, in words too."""
    until = None if registry is None else last_day_in_force(ready, registry)
    yield ready_heading(ready, language, until)
    yield from (f"  {note.in_(language)}" for note in ready.notes)
    if ready.kind is Kind.SCORECARD:
        yield f"  covenant-rules sheet {ready.id} --out covenant.xlsx"
        return
    if registry is not None:
        yield from target_lines(ready, registry, language)
    in_words = [] if registry is None else list(form_lines(ready, registry, language))
    yield from in_words
    if ready.points is not None:
        yield f"  points: {exact_text(ready.points)}"
    yield from _setting_lines(ready, language)
    if not in_words:
        for key, value in ready.definition.items():
            items = value if isinstance(value, list) else [value]
            yield from (f"  {key}: {_flow(item)}" for item in items)
    for case in ready.cases:
        given = {key: value for key, value in case.items() if key != "gives"}
        yield f"  {say('ready.example', language, _flow(given), _flow(case['gives']))}"


def _setting_lines(ready: Ready, language: Language) -> Iterator[str]:
    """Yield its own settings, and then those that every indicator has."""
    indicator = indicator_of(ready)
    own = () if is_scored_from_indicator(ready, {}) else ready.settings
    for name in own:
        if name in ready.defaults:
            text = f"  with: {name} = {_flow(ready.defaults[name])}"
        elif name in ready.optional and name == indicators.EACH:
            text = f"  with: {name}"
        elif name in ready.optional:
            text = (
                f"  with: {name} ({say('ready.optional', language, _flow(ready.optional[name]))})"
            )
        elif _is_replaced_by_target(ready, name):
            text = f"  with: {name} ({say('ready.required_or_target', language)})"
        else:
            text = f"  with: {name} ({say('ready.required', language)})"
        is_shared = indicator is not None and name in indicators.SETTINGS
        yield f"{text}: {say(f'ready.about_{name}', language)}" if is_shared else text
    if indicator is None:
        return
    has_own_bonus = indicators.EACH in ready.optional and not indicator.is_declared
    for name in indicators.SETTINGS:
        if name in own or (has_own_bonus and name in indicators.BONUS_SETTINGS):
            continue
        text = f"  with: {name}"
        if name in indicator.defaults:
            text += f" = {_flow(indicator.defaults[name])}"
        yield f"{text}: {say(f'ready.about_{name}', language)}"


def _is_replaced_by_target(ready: Ready, setting: str) -> bool:
    """Say whether a covenant that gives the shared `target` needs no such *setting*."""
    if not is_scored_from_indicator(ready, {indicators.TARGET: None}):
        return False
    return setting not in with_indicator_lines(ready, {indicators.TARGET: ""}).settings


def _flow(value: object) -> str:
    return to_yaml_text(value, flow=True).removesuffix("...\n").strip()
