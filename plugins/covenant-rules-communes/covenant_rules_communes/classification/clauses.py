"""The few forms in which Decree 307/2025 gives points, and how one of its clauses becomes a ready criterion."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from covenant_rules.plugin import Citation, Measure, Ready
from covenant_rules_communes.sector import communes

Line = dict[str, Any]
Exact = int | str
Case = tuple[Mapping[Measure, object], Exact]


def decree_307(article: str) -> Citation:
    """Return an article of the decree."""
    return Citation(
        "Nghị định 307/2025/NĐ-CP",
        article,
        read="text",
        since=date(2025, 11, 27),
        binds={
            "vi": "xã, phường, đặc khu, khi phân loại đơn vị hành chính, không phải để khen thưởng",
            "en": "communes, wards and special zones, to classify them and not to award them",
        },
    )


def steps(
    figure: Measure,
    *,
    base: Exact,
    threshold: object,
    step: Exact,
    each: Exact,
    most: Exact,
    better: str = "higher",
) -> Line:
    """Return "*base* points up to the *threshold*, then *each* for every *step*, at *most*".

    Parts of a step count (Article 4.3).
    """
    settings = {"base": base, "threshold": threshold, "step": step, "each": each, "most": most}
    counting = {"better": better, "steps_of": "part"}
    return {"award": "core.base_and_steps", "with": settings | counting, "from": {"value": figure}}


def if_so(answer: Measure, points: Exact, effect: str = "award") -> Line:
    """Return so many points for a yes."""
    return {effect: "core.yes_no", "with": {"yes": points, "no": 0}, "from": {"met": answer}}


def at_least(figure: Measure, least: Exact, points: Exact, effect: str = "award") -> Line:
    """Return so many points from a figure on, and nothing under it."""
    table = {f">= {least}": points, f"< {least}": 0}
    return {effect: "core.banded", "with": {"table": table}, "from": {"value": figure}}


def beyond(
    figure: Measure,
    threshold: Exact,
    *,
    step: Exact,
    each: Exact,
    most: Exact,
    effect: str = "award",
) -> Line:
    """Return *each* for every *step* above the *threshold*, at *most*."""
    settings = {
        "target": threshold,
        "per": step,
        "each": each,
        "better": "higher",
        "steps_of": "part",
    }
    return {
        effect: "core.exceed_points",
        "with": settings,
        "from": {"actual": figure},
        "at_most": most,
    }


def clause(
    name: str,
    article: str,
    title: tuple[str, str],
    points: int,
    line: Line,
    cases: Sequence[Case],
    **more: Any,
) -> Ready:
    """Declare one clause; its *cases* are figures with their points."""
    return communes.criterion(
        name,
        vi=title[0],
        en=title[1],
        source=decree_307(article),
        points=points,
        lines=[line],
        cases=[{"figures": figures, "gives": gives} for figures, gives in cases],
        **more,
    )
