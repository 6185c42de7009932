"""A random `registrations.yaml`: units that join, leave and merge, and what each of them signs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import evolve

from covenant_rules.testing.years.covenant import nodes_of
from covenant_rules.testing.years.drawing import COVENANT_ID, DIVIDED_UNIT, REASON, Drawing
from covenant_rules.testing.years.lines import (
    draw_bounded_scoring,
    draw_indicator,
    draw_number,
    draw_scoring,
)
from covenant_rules.testing.years.year import Document

PARTS_OF_THE_YEAR = ({"from": "2026-08-01"}, {"to": "2026-05-31"})


def draw_registrations(drawing: Drawing, covenant: Document, count: int) -> Document:
    """Return *count* units that have filled every slot and registered every target."""
    slots = [node for node in nodes_of(covenant) if "registered" in node]
    units = [_draw_unit(drawing, f"unit-{number + 1}", slots) for number in range(count)]
    if "posts" in covenant:
        posts: list[str | Document] = list(covenant["posts"])
        if "periods" in covenant:
            posts.append({"h1": "clerk", "h2": "head"})
        for unit in units:
            unit["post"] = drawing.tape.of(posts)
    if drawing.uses("blocs", 5):
        for unit in units:
            unit["bloc"] = drawing.tape.of(("Cụm 1", "Cụm 2"))
    if count > 1 and drawing.uses("mergers", 10):
        for unit in units[:2]:
            unit.pop("active", None)
            unit["merged_from"] = [f"{unit['unit']}-east", DIVIDED_UNIT]
            unit["shares"] = {DIVIDED_UNIT: 50}
    registrations: Document = {"covenant": COVENANT_ID, "units": units}
    slot_measures = {
        name: measure
        for name, measure in drawing.measures.items()
        if name not in covenant["measures"]
    }
    if slot_measures:
        registrations["measures"] = slot_measures
    return registrations


def _draw_unit(drawing: Drawing, name: str, slots: Sequence[Document]) -> Document:
    tape = drawing.tape
    unit: Document = {
        "unit": name,
        "title": {"vi": f"Đơn vị {name}", "en": f"Unit {name}"},
        "signed": f"2026-02-{10 + tape.below(11)}",
    }
    if tape.chance(8):
        unit |= {"ranked": False, "because": REASON}
    if drawing.uses("mergers", 6):
        unit["merged_from"] = [f"{name}-east", f"{name}-west"]
        unit |= drawing.optional(former_names=[{f"{name}-east": f"Xã Đông {name}"}])
    else:
        unit |= drawing.optional(5, active=PARTS_OF_THE_YEAR)

    # The lines of a slot are this unit's alone, and so are their targets.
    drawing = evolve(drawing, targets=dict(drawing.targets), penalties=[])
    takes_any_filling = not any({"bounded", "with"} & slot["registered"].keys() for slot in slots)
    if slots and takes_any_filling and tape.chance(4):
        filled = _take_profile(drawing, unit, len(slots))
        slots = slots[filled:]
    for slot in slots:
        if "with" in slot["registered"]:
            filling = draw_indicator(drawing)
        elif "bounded" in slot["registered"]:
            filling = draw_bounded_scoring(drawing, slot["id"])
        else:
            filling = draw_scoring(drawing, slot["id"], slot["points"], dated=False)
        unit.setdefault("slots", {})[slot["id"]] = {"title": f"Đăng ký {slot['id']}", **filling}
    for line, settings in drawing.targets.items():
        targets = {key: draw_number(drawing, quantity) for key, quantity in settings.items()}
        unit.setdefault("targets", {})[line] = targets
    return unit


def _take_profile(drawing: Drawing, unit: Document, slots: int) -> int:
    """Give *unit* a profile of a sector if one fits, and return how many slots it fills."""
    profiles = {
        f"{sector.id}.{profile.id}": profile.slots
        for sector in drawing.registry.sectors.values()
        for profile in sector.profiles.values()
        if len(profile.slots) <= slots and all(map(_takes_any_figures, profile.slots))
    }
    if not profiles:
        return 0
    unit["profile"] = drawing.tape.of(list(profiles))
    fillings: Sequence[Mapping[str, Any]] = profiles[unit["profile"]]
    for filling in fillings:
        for name in filling.get("from", {}).values():
            drawing.quantities[name] = drawing.registry.measures[name].quantity
    return len(fillings)


def _takes_any_figures(filling: Mapping[str, Any]) -> bool:
    """Say whether a ready filling is one rule on plain measures, which need not agree with each other."""
    is_plain = all(isinstance(source, str) for source in filling.get("from", {}).values())
    return "rule" in filling and is_plain and "registered" not in filling.get("with", {}).values()
