"""The target of a ready indicator, described before any covenant uses it."""

from __future__ import annotations

from functools import lru_cache

from covenant_rules._compiler.covenant.builder import build_covenant
from covenant_rules._compiler.covenant.scope import LineScope
from covenant_rules._compiler.documents.problems import Places, Problems
from covenant_rules._compiler.lone_criterion import on_usual_terms
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.plain_converters import to_plain
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.rules.indicators import TARGET, TARGET_MET_RULE
from covenant_rules._engine.rules.ready import Ready, indicator_of
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._explain.rules.targets import TargetDescription, describe_target


@lru_cache(maxsize=256)  # every workbook lists all indicators
def describe_indicator(ready: Ready, registry: Registry) -> TargetDescription | None:
    """Return the description of the target of *ready*; None if it is no indicator, or does not compile."""
    indicator = indicator_of(ready)
    if indicator is None:
        return None
    # Only a compiled line can be described, so the indicator is put into a covenant of one criterion.
    criterion = shapes.Criterion(
        "1",
        ready.title,
        1,
        rule=TARGET_MET_RULE,
        with_={TARGET: to_plain(REGISTERED), "better": to_plain(indicator.better)},
        from_={"actual": to_plain(indicator.figure)},
    )
    shape = on_usual_terms(ready.title, [shapes.Content("_", ready.title, 1, [criterion])], {}, {})
    scope = LineScope(registry, Problems(Places(ready.id, ())), when_missing=shape.when_missing)
    covenant = build_covenant(shape, scope)
    if covenant is None:
        return None
    targets = (target for line in covenant.lines for target in targets_of(line))
    return next((describe_target(target, covenant) for target in targets), None)
