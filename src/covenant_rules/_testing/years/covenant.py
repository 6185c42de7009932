"""A random `covenant.yaml`, as a dict.

A *node* is a content or a criterion. Each parent has a way to `combine` its children's points: their sum, mean or best.
*combines_above* lists those of a node's ancestors, the covenant's first.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from operator import mul

from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._testing.years.drawing import COVENANT_ID, Drawing
from covenant_rules._testing.years.lines import (
    WEIGHTS,
    draw_combination,
    draw_indicator_rule,
    draw_scoring,
    draw_shared_indicator,
)
from covenant_rules._testing.years.sources import COUNT, draw_measure
from covenant_rules._testing.years.year import TASK_LIST, Document

ROUNDING_MODES = tuple(mode.value for mode in RoundingMode)
KINDS_OF_CRITERIA = ("rules", "rules", "rules", "rules", "indicator", "slot")
WITH_A_THIRD = 3  # the last of four variants of a criterion has points such as 10/3
HALF_YEARS = {
    "h1": {"from": "2026-01-01", "to": "2026-06-30"},
    "h2": {"from": "2026-07-01", "to": "2026-12-31"},
}


def draw_covenant(drawing: Drawing, largest: int) -> Document:
    """Return a covenant of up to *largest* contents, each of up to *largest* criteria."""
    tape = drawing.tape
    combine = draw_combination(drawing)
    contents = [
        _draw_content(drawing, str(number + 1), combine, largest)
        for number in range(1 + tape.below(largest))
    ]
    covenant: Document = {
        "covenant": COVENANT_ID,
        "edition": "2026",
        "title": {"vi": "Giao ước thi đua", "en": "Emulation covenant"},
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "registration_due": "2026-02-15",
        "rounding": {
            "decimals": tape.below(3),
            "mode": tape.of(ROUNDING_MODES),
            "at": tape.of(("total", "content", "criterion", "line")),
        },
        "when_missing": tape.of(drawing.when_missing_options),
        "combine": combine,
        "contents": contents,
        **_draw_limits(drawing),
    }
    keep_best_parts_decidable(covenant)
    if drawing.uses("tasks", once_in=6):
        _add_task_list(drawing, covenant)
    if tape.one_in(4):
        covenant["periods"] = _draw_periods(drawing)
    if drawing.uses("shorthand", once_in=3):
        covenant["scale"] = standard_points(contents, combine)
        covenant["corrects"] = {"final": "self", "council": "final"}
        covenant |= drawing.optional_citation()
    if combine == "mean":  # its contents are unequal, so it must say what they come to
        covenant["scale"] = standard_points(contents, combine)
    # A post lists the nodes that apply to it alone, so each must say what holds for the other units.
    # The parts of a mean stay out, since those of one post would not come to its points.
    averaged = [] if combine != "mean" else list(nodes_of(covenant))
    averaged += [
        node for each in contents if each.get("combine") == "mean" for node in nodes_of(each)
    ]
    exemptible = [
        node["id"]
        for node in nodes_of(covenant)
        if "not_applicable" in node and node not in averaged
    ]
    if exemptible and drawing.uses("posts", once_in=4):
        covenant["posts"] = {"clerk": exemptible[1:2], "head": exemptible[:1]}
    covenant["ranking"] = _draw_ranking(drawing, covenant)
    covenant["measures"] = dict(drawing.measures)
    return covenant


def keep_best_parts_decidable(covenant: Document) -> None:
    """Take the caps and rescalings of the total away from above a content that takes its best criterion (E352)."""
    contents = covenant["contents"]
    if not any(each.get("combine") == "best_of" and len(each["criteria"]) > 1 for each in contents):
        return
    for cap in ("bonus", "penalty", "net"):
        covenant.get("limits", {}).pop(cap, None)
    for node in nodes_of(covenant):
        if node.get("not_applicable") in ("rescale", "rescale_sheet"):
            node["not_applicable"] = "drop"


def nodes_of(parent: Document) -> Iterator[Document]:
    """Yield every content and criterion under *parent*, without the headings between them."""
    for node in parent.get("contents") or parent.get("criteria") or ():
        is_heading = "contents" not in parent and "criteria" in node
        if not is_heading:
            yield node
        yield from nodes_of(node)


def standard_points(children: Sequence[Document], combine: str) -> Fraction:
    """Return the standard points of a node that combines *children*."""
    children = [child for child in children if child["points"]]  # the others are in no divisor
    points = [child["points"] for child in children]
    # A mean counts shares of the parts' standards only where each has a weight, and no bonus or penalty.
    takes_shares = all(
        "weight" in child and ("rule" in child or "graded" in child) for child in children
    )
    if combine == "mean" and not takes_shares:
        by_id: dict[str, Fraction] = {}
        for child in children:  # a copy has the weight of its original
            by_id[child["id"]] = Fraction(child.get("weight", by_id.get(child.get("like", ""), 1)))
        weights = by_id.values()
        return Fraction(sum(map(mul, points, weights)) / sum(weights))
    return Fraction(sum(points) if combine == "sum" else max(points))


def _draw_periods(drawing: Drawing) -> list[Document]:
    """Return two half-years with weights. They mostly have dates, without which nobody can be away for one."""
    is_dated = drawing.uses("leave") and not drawing.tape.one_in(4)
    periods = []
    for name, days in HALF_YEARS.items():
        period = {"id": name, "title": f"Kỳ {name}", "weight": drawing.tape.of((1, 2))}
        if is_dated:
            period["valid"] = days
        periods.append(period)
    return periods


def _add_task_list(drawing: Drawing, covenant: Document) -> None:
    """Add a list of tasks to *covenant*, and a content that scores one of the rates that it gives."""
    tape = drawing.tape
    rules = {"each_fault": tape.of((25, 50)), "none_assigned": tape.of((0, 100))}
    covenant["tasks"] = {TASK_LIST: {"title": "Nhiệm vụ", **rules}}
    rate = tape.of(("quantity", "quality", "progress"))
    criterion = {
        "id": "T.1",
        "title": "Kết quả nhiệm vụ",
        "points": 4,
        "rule": "core.proportional",
        "with": {"target": 100, "exceed": "stop"},
        "from": {"actual": f"{TASK_LIST}.{rate}"},
    }
    content = {"id": "T", "title": "Thực hiện nhiệm vụ", "points": 4, "criteria": [criterion]}
    covenant["contents"].append(content)


def _draw_ranking(drawing: Drawing, covenant: Document) -> Document:
    """Return the key `ranking`. Ties may be broken by points, bonus or penalty, and by a measure."""
    tape = drawing.tape
    method = tape.of(("dense", "competition", "ordinal"))
    node = tape.of([node["id"] for node in nodes_of(covenant)])
    breakers: list[str | Document] = drawing.subset(
        [
            {"points": node},
            {"bonus": node} if tape.one_in(2) else "bonus",
            {"penalty": node} if tape.one_in(2) else "penalty",
        ],
        once_in=3,
    )
    if "periods" not in covenant and drawing.uses("computed", once_in=5):
        breakers.append({tape.of(("highest", "lowest")): draw_measure(drawing, COUNT).source})
    return {
        "method": method,
        "precision": tape.of(("rounded", "exact", 0, 1)),
        "ties": "listed" if method == "ordinal" else "shared",  # ordinal ranks are never shared
        "tie_breakers": breakers,
    }


def _draw_limits(drawing: Drawing) -> Document:
    """Return now and then the key `limits`: caps on bonus, penalty and their `net`, a floor, and a ceiling above it."""
    tape = drawing.tape
    if not tape.one_in(3):
        return {}
    floor = tape.number(-2, 3)
    limits = drawing.optional(
        bonus=[tape.number(0, 4)],
        penalty=[tape.number(0, 4)],
        floor=[floor],
        ceiling=[max(floor, Fraction(0)) + tape.number(0, 4)],
    )
    net = drawing.optional(low=[tape.number(-4, 0)], high=[tape.number(0, 4)])
    if net:
        limits["net"] = net
    return {"limits": limits} if limits else {}


def _draw_node(drawing: Drawing, name: str, combines_above: Sequence[str]) -> Document:
    """Return the keys that contents and criteria share: id and title, and perhaps weight, exemption and limits."""
    node: Document = {"id": name, "title": {"vi": f"Mục {name}", "en": f"Item {name}"}}
    parent_combine = combines_above[-1]
    exemptions = ["full", "zero", "drop"]
    # Only points that are added can be scaled up: those of its siblings, or of the whole covenant.
    if parent_combine == "sum":
        exemptions.append("rescale")
    if set(combines_above) == {"sum"}:
        exemptions.append("rescale_sheet")
    if parent_combine == "mean":
        node["weight"] = drawing.tape.of(WEIGHTS)
    if drawing.uses("shorthand"):
        node |= drawing.optional_citation()
    return node | drawing.optional(not_applicable=exemptions) | _draw_limits(drawing)


def _draw_content(drawing: Drawing, name: str, covenant_combine: str, largest: int) -> Document:
    content = _draw_node(drawing, name, [covenant_combine])
    content |= drawing.optional(when_missing=drawing.when_missing_options)
    return content | _draw_children(drawing, name, [covenant_combine], largest)


def _draw_children(
    drawing: Drawing, parent: str, combines_above: Sequence[str], largest: int
) -> Document:
    """Return up to *largest* criteria of the content *parent*, with how they combine and its standard points."""
    combine = draw_combination(drawing)
    criteria: list[Document] = []
    for number in range(1 + drawing.tape.below(largest)):
        name = f"{parent}.{number + 1}"
        follows_single_rule = bool(criteria) and "rule" in criteria[-1]
        # Now and then a criterion is written as `like` the one before it.
        if follows_single_rule and drawing.tape.one_in(3):
            criteria.append(_repeat_criterion(drawing, name, criteria[-1]))
        else:
            criteria.append(_draw_criterion(drawing, name, [*combines_above, combine]))
    if combine == "sum":
        # Up to twice, the last few go under a heading; the second then holds the first.
        for letter in ("a", "b"):
            if drawing.uses("nesting", once_in=5):
                start = drawing.tape.below(len(criteria))
                criteria[start:] = [_heading(f"{parent}.{letter}", criteria[start:])]
    return {"points": standard_points(criteria, combine), "combine": combine, "criteria": criteria}


def _heading(name: str, criteria: list[Document]) -> Document:
    points = standard_points(criteria, "sum")
    return {"id": name, "title": f"Nhóm {name}", "points": points, "criteria": criteria}


def _repeat_criterion(drawing: Drawing, name: str, original: Document) -> Document:
    """Return a criterion that is scored `like` the *original*, and note that it needs the same targets."""
    if original["id"] in drawing.targets:
        drawing.targets[name] = drawing.targets[original["id"]]
    return {
        "id": name,
        "title": f"Mục {name}",
        "points": original["points"],
        "like": original["id"],
    }


def _draw_criterion(drawing: Drawing, name: str, combines_above: Sequence[str]) -> Document:
    """Return a criterion of 1 to 5 points: an indicator, a slot, a grade that a person gives, or mostly rules."""
    tape = drawing.tape
    criterion = _draw_node(drawing, name, combines_above)
    # One draw from 0 to 19 gives both the points, 1 to 5, and one of four variants, of which the last gets a third of a
    # point more. A second draw would change the year that each seed gives.
    variant, remainder = divmod(tape.below(20), 5)
    points = Fraction(1 + remainder)
    criterion["points"] = points
    criterion |= drawing.optional(once_in=8, owner=["Văn phòng"])
    # The texts for people come with the owner. They have no draw of their own, so that each seed keeps its year.
    if "owner" in criterion:
        criterion["wording"] = "- Từ 90% trở lên: 2 điểm\n- Dưới 90%: 0"
        if remainder % 2:  # with characters that mean something to Excel, XML and templates
            criterion["documents"] = "- Báo cáo ngày 15/11/2025\n=Biên bản <họp> & {{ ảnh }}"
    kind = tape.of(KINDS_OF_CRITERIA)
    if kind == "indicator" and drawing.uses("shorthand"):
        return criterion | draw_shared_indicator(drawing, name)
    if kind == "slot":
        return criterion | {"registered": _draw_slot(drawing)}
    if drawing.uses("shorthand", once_in=5):
        return criterion | draw_grading(drawing, name, points)
    # Its scoring lines may all be out of force only if it says what holds where it does not apply.
    scoring = draw_scoring(drawing, name, points, dated="not_applicable" in criterion)
    if variant == WITH_A_THIRD:
        _add_a_third(criterion, scoring)
    return criterion | scoring


def _draw_slot(drawing: Drawing) -> Document:
    """Return the terms of a slot: what it earns unfilled, and perhaps a floor for targets, bounds or a fixed rule."""
    tape = drawing.tape
    slot = drawing.optional(once_in=2, floors=[{"target": tape.number(0, 5)}])
    if drawing.uses("shorthand", once_in=3):
        slot["bounded"] = True
    elif "floors" not in slot and drawing.uses("shorthand", once_in=2):
        slot["with"] = draw_indicator_rule(drawing)
    return {"unfilled": tape.of(drawing.when_missing_options), **slot}


def draw_grading(drawing: Drawing, name: str, points: Fraction) -> Document:
    """Return the keys of a criterion that a person grades in steps, and note that units report it under its *name*."""
    step = drawing.tape.of((Fraction(1), Fraction(1, 2), Fraction(1, 4)))
    drawing.quantities[name] = Quantity(Unit.POINTS, 0, points, decimals=None, step=step)
    grading = drawing.optional(once_in=2, when_missing=["pending"])
    return grading | {"graded": step, "when_invalid": drawing.tape.of(drawing.when_missing_options)}


def _add_a_third(criterion: Document, scoring: Document) -> None:
    """Raise a criterion's standard points by 1/3, in place, so that points without a finite decimal are tested too.

    Its lines are raised with it. Nothing changes if a line has only a share of the points, or rounds to a step, of
    which the new points would be no multiple.
    """
    points = criterion["points"]
    lines = list(_lines_of(scoring))
    if any("round_to" in line or line.get("points", points) != points for line in lines):
        return
    for document in (criterion, *lines):
        if "points" in document:
            document["points"] = points + Fraction(1, 3)


def _lines_of(scoring: Document) -> Iterator[Document]:
    """Yield *scoring* itself, which may be a flat line, and every group and line in it."""
    yield scoring
    for key in ("lines", "sum", "mean", "best_of"):
        for line in scoring.get(key, ()):
            yield from _lines_of(line)
