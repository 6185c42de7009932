"""The text that `covenant-rules rules` prints of a *ready definition*, which a sector ships for covenants to use.

It is a criterion, a condition, a quota, or a whole covenant (a *scorecard*). It has a `source` in some regulation,
`settings` that a covenant gives under `with`, and worked `cases`. An `optional` setting adds a line if it is given.
A criterion that is an *indicator* also takes the *shared* settings that all indicators have, such as `target`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from fractions import Fraction

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Language, Text, exact_text, say, word
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.lone_criterion import single_criterion_covenant
from covenant_rules._compiler.ready_targets import describe_indicator
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.rules import indicators
from covenant_rules._engine.rules.ready import (
    Kind,
    Ready,
    day_text,
    indicator_of,
    is_scored_from_indicator,
    with_indicator_lines,
)
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.standing import last_day_in_force
from covenant_rules._explain.rules.methods import Method
from covenant_rules._load.loader import load

# The key under which a file names each kind.
NAMED_AS = {
    Kind.CRITERION: "use: ",
    Kind.CONDITION: "holds: ",
    Kind.QUOTA: "use: ",
    Kind.SCORECARD: "",
}
USUAL_POINTS = 10


def ready_heading(ready: Ready, language: Language, until: date | None = None) -> str:
    """Return a line such as `use: ID  Title (kind)`, with its last day, or else the regulation that succeeds it."""
    remarks = [word(f"ready.{ready.kind}")]
    until = ready.source.until or until
    if until is not None:
        remarks.append(word("ready.until").filled(day_text(until)))
    elif ready.source.successor is not None:
        remarks.append(word("ready.successor").filled(str(ready.source.successor)))
    status = Text.joined("; ", remarks).in_(language)
    return f"{NAMED_AS[ready.kind]}{ready.id}  {ready.title.in_(language)} ({status})"


def target_lines(ready: Ready, registry: Registry, language: Language) -> Iterator[str]:
    """Yield the description of the target of *ready*, if it is an indicator."""
    target = describe_indicator(ready, registry)
    if target is not None:
        yield "  " + say("targets.of_ready", language, target.text.in_(language))


def form_lines(ready: Ready, registry: Registry, language: Language) -> Iterator[str]:
    """Yield an example of a ready criterion as units would see it: its rule in words, and the figures that it asks for.

    Words need concrete points and settings, so those of its first worked case are used. Without a case, or for anything
    but a criterion, there are no lines.
    """
    if ready.kind is not Kind.CRITERION or not ready.cases:
        return
    case = ready.cases[0]
    # The points are those of its source, or else of the case, or else a round number.
    points = case.get("points", USUAL_POINTS) if ready.points is None else ready.points
    covenant = _covenant_of(ready, points, case.get("with"), registry)
    # The case does not load, which is for the conformance kit to report.
    if covenant is None:
        return
    example = {"points": points}
    if case.get("with"):
        example["with"] = case["with"]
    yield "  " + say("ready.on_the_form", language, _inline_yaml(example))
    (criterion,) = covenant.criteria
    for paragraph in Method(criterion, covenant, language).texts():
        yield from (f"    {line}" for line in paragraph.split("\n"))
    if covenant.measures:
        yield "  " + say("ready.figures", language)
    for measure in covenant.measures.values():
        title = measure.title.in_(language)
        quantity = measure.quantity
        values = ", ".join(quantity.names) or quantity.name.in_(language)
        # A title that ends in "(triệu đồng)", million đồng, states its unit itself.
        has_unit = quantity.unit is Unit.MONEY and title.endswith(")")
        yield f"    {measure.id}  {title}" if has_unit else f"    {measure.id}  {title} ({values})"


def _covenant_of(
    ready: Ready, points: Fraction, settings: Mapping[str, object] | None, registry: Registry
) -> Covenant | None:
    """Return a compiled covenant with *ready* as its only criterion; None if that has errors."""
    criterion = shapes.Criterion("1", ready.title, points, use=ready, with_=settings)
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
    if ready.kind is Kind.SCORECARD:  # too long to print, so the command that writes it is shown
        yield f"  covenant-rules sheet {ready.id} --out covenant.xlsx"
        return
    if registry is not None:
        yield from target_lines(ready, registry, language)
    # With a registry, a criterion can be compiled and shown as a form words it.
    in_words = [] if registry is None else list(form_lines(ready, registry, language))
    yield from in_words
    if ready.points is not None:
        yield f"  points: {exact_text(ready.points)}"
    yield from _setting_lines(ready, language)
    if not in_words:  # the definition is then shown as its author wrote it
        for key, value in ready.definition.items():
            items = value if isinstance(value, list) else [value]
            yield from (f"  {key}: {_inline_yaml(item)}" for item in items)
    # Each worked case is shown as its inputs, and what they give.
    for case in ready.cases:
        inputs = {key: value for key, value in case.items() if key != "gives"}
        yield "  " + say(
            "ready.example", language, _inline_yaml(inputs), _inline_yaml(case["gives"])
        )


def _setting_lines(ready: Ready, language: Language) -> Iterator[str]:
    """Yield a line for each setting that a covenant can give *ready* under `with`.

    Its own come first. If it is an indicator, the settings that all indicators take follow, such as `target`, each with
    an explanation.
    """
    indicator = indicator_of(ready)
    # A criterion without lines of its own is scored from its indicator alone, and has only the shared settings.
    has_no_own_lines = is_scored_from_indicator(ready, settings={})
    own_settings = () if has_no_own_lines else ready.settings
    for name in own_settings:
        text = f"  with: {name}{_default_or_need(ready, name, language)}"
        is_shared = indicator is not None and name in indicators.SETTINGS
        yield f"{text}: {say(f'ready.about_{name}', language)}" if is_shared else text
    if indicator is None:
        return
    # Where the author declared the indicator, `each` always means the shared bonus for an excess. Where it was only
    # inferred, an optional `each` adds the criterion's own bonus line, which takes none of the shared bonus settings.
    has_own_bonus = indicators.EACH_SETTING in ready.optional and not indicator.is_declared
    for name in indicators.SETTINGS:
        is_listed_above = name in own_settings
        if is_listed_above or (has_own_bonus and name in indicators.BONUS_SETTINGS):
            continue
        text = f"  with: {name}"
        if name in indicator.defaults:
            text += f" = {_inline_yaml(indicator.defaults[name])}"
        yield f"{text}: {say(f'ready.about_{name}', language)}"


def _default_or_need(ready: Ready, setting: str, language: Language) -> str:
    """Return what follows the name of a *setting*: its default, the line that it adds, or that it is required.

    Nothing follows an optional `each`. Where the criterion has an indicator, the caller explains that setting.
    """
    if setting in ready.defaults:
        return f" = {_inline_yaml(ready.defaults[setting])}"
    if setting in ready.optional and setting == indicators.EACH_SETTING:
        return ""
    if setting in ready.optional:
        return f" ({say('ready.optional', language, _inline_yaml(ready.optional[setting]))})"
    if _is_replaced_by_target(ready, setting):
        return f" ({say('ready.required_or_target', language)})"
    return f" ({say('ready.required', language)})"


def _is_replaced_by_target(ready: Ready, setting: str) -> bool:
    """Say whether a covenant that gives the shared `target` needs no such *setting*."""
    if not is_scored_from_indicator(ready, {indicators.TARGET: None}):
        return False
    return setting not in with_indicator_lines(ready, {indicators.TARGET: ""}).settings


def _inline_yaml(value: object) -> str:
    """Return *value* as YAML on one line, such as `{target: 90}`, without the `...` that ends a document."""
    return to_yaml_text(value, flow=True).removesuffix("...\n").strip()
