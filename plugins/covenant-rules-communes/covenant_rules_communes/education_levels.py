"""What the criteria of universal education share.

The sector `districts` says the same of its own levels. It is a package of its own, and this one
must load beside its older releases, which have none of it.
"""

from collections.abc import Mapping
from datetime import date
from typing import Annotated

from covenant_rules.plugin import Citation, Measure, Number, Quantity

LEVELS = Quantity("level", low=0, high=3, names=("chưa đạt", "mức độ 1", "mức độ 2", "mức độ 3"))
Level = Annotated[Number, LEVELS]


def decree_20(article: str) -> Citation:
    """Return an article of the decree on universal education and literacy."""
    return Citation(
        "Nghị định 20/2014/NĐ-CP",
        article,
        read="text",
        since=date(2014, 5, 15),
        copied=date(2025, 2, 28),
        binds={"vi": "xã, phường, thị trấn", "en": "communes, wards and townships"},
        fixes={"vi": "các tỷ lệ của từng mức độ", "en": "the rates of each level"},
    )


def reaches(level: Measure) -> dict[str, object]:
    """Return a line that gives the standard from the level that the covenant sets as `target`."""
    settings = {"target": "$target", "better": "higher"}
    return {"award": "core.target_met", "with": settings, "from": {"actual": level}}


def level_cases(
    figures: Mapping[Measure, int], reached: str, names: tuple[str, ...] = LEVELS.names
) -> list[dict[str, object]]:
    """Return the cases that say: these figures reach this level, and not the next."""
    cases = [{"figures": figures, "with": {"target": reached}, "gives": 10}]
    next_position = names.index(reached) + 1
    if next_position < len(names):
        cases.append({"figures": figures, "with": {"target": names[next_position]}, "gives": 0})
    return cases
