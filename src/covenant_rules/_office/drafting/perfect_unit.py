"""Load a drafted covenant and score a perfect unit, to see that it loads and which total it gives."""

from __future__ import annotations

from fractions import Fraction

from attrs import evolve

from covenant_rules._common.diagnostics import SpecError
from covenant_rules._common.language import say
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.model.caps import Limits
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.scoring.cards import score_units
from covenant_rules._load.loader import load
from covenant_rules._load.rule_text.writer import Body
from covenant_rules._load.tabular.cells import DEFAULT_STAGE
from covenant_rules._office.drafting.writing import plain_values, yaml_text

# What no table says, so that the bloc has to decide it.
DEFAULT_SETTINGS: Body = {
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
}
EXAMPLE_UNITS = 2


def loads_alone(criterion: Body, measures: Body) -> bool:
    """Say whether a covenant of nothing but this criterion and its measures loads and can be scored."""
    # The ids and titles are mere placeholders: `noi-dung` is “content”, and `thu` is “trial”.
    content = {
        "id": "noi-dung",
        "title": "…",
        "points": criterion["points"],
        "criteria": [criterion],
    }
    body = {"covenant": "thu", "edition": "1", "title": "…", **DEFAULT_SETTINGS}
    body |= {"contents": [content], "measures": measures}
    try:
        score_perfect_unit(yaml_text(plain_values(body)), body)
    except SpecError:
        return False
    return True


def example_registrations(body: Body) -> Body:
    """Return registrations for a covenant, with units called `Đơn vị 1` (unit 1) and so on."""
    units = [
        {"unit": f"don-vi-{index}", "title": say("drafting.unit", "vi", index)}
        for index in range(1, EXAMPLE_UNITS + 1)
    ]
    return {"covenant": body["covenant"], "units": units}


def score_perfect_unit(text: str, body: Body) -> tuple[Fraction, Fraction]:
    """Load *text*, the very YAML that is written for *body*, and return its best total without and with bonuses."""
    bloc = load(text.encode(), registry=Registry.of(), registrations=example_registrations(body))
    bloc = evolve(bloc, registrations=bloc.registrations[:1])  # one unit is enough
    highest = _best_total(bloc)
    if all(line.effect is not Effect.BONUS for line in bloc.covenant.lines):
        return highest, highest
    # Score again with the bonuses capped at 0. The cap goes on each content, since one on the whole covenant would
    # also take off a bonus that a content's ceiling has already cut.
    contents = tuple(
        evolve(content, limits=evolve(content.limits, bonus=Fraction()))
        for content in bloc.covenant.contents
    )
    without_bonus = evolve(bloc.covenant, contents=contents, limits=Limits())
    return _best_total(evolve(bloc, covenant=without_bonus)), highest


def _best_total(bloc: Bloc) -> Fraction:
    """Return the most that the only unit of *bloc* can get: it has reported nothing, so its total is a range."""
    (card,) = score_units(bloc, DEFAULT_STAGE)
    return card.unrounded.high or Fraction()
