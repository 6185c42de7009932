"""A drawn year of months or quarters, during which the table, the posts and the units may change.

A *term* is one period, or a *longer term* of several: a quarter of months, or a half-year of quarters.
The documents are changed in place.
"""

from __future__ import annotations

from calendar import monthrange
from collections.abc import Sequence
from fractions import Fraction
from itertools import batched

from covenant_rules._testing.years.covenant import draw_grading, nodes_of
from covenant_rules._testing.years.drawing import Drawing
from covenant_rules._testing.years.year import Document, Row

YEAR = 2026
MONTHS = range(1, 13)


def divide_into_periods(drawing: Drawing, covenant: Document) -> None:
    """Give *covenant* quarters or months with dates. It may round each, change its table, and have two posts."""
    tape = drawing.tape
    letter, length = ("t", 1) if tape.one_in(4) else ("q", 3)
    covenant["periods"] = [
        {
            "id": f"{letter}{number}",
            "title": f"Kỳ {letter}{number}",
            "weight": 2 if tape.one_in(4) else 1,
            "valid": _days_of(months),
        }
        for number, months in enumerate(batched(MONTHS, length, strict=True), start=1)
    ]
    if tape.one_in(2):
        covenant["rounding"]["at"] = "period"
    if not tape.one_in(3):
        _change_the_table(drawing, covenant)
    if "posts" not in covenant and drawing.uses("posts", once_in=2):
        _add_posts(drawing, covenant)


def _days_of(months: Sequence[int]) -> Document:
    _, last_day = monthrange(YEAR, months[-1])
    return {"from": f"{YEAR}-{months[0]:02}-01", "to": f"{YEAR}-{months[-1]:02}-{last_day}"}


def period_ids(covenant: Document) -> list[str]:
    """Return the ids of the periods of *covenant*, as it lists them."""
    return [period["id"] for period in covenant["periods"]]


def longer_terms(covenant: Document) -> dict[str, list[str]]:
    """Return the periods of each quarter in a year of months, or of each half-year in a year of quarters."""
    periods = period_ids(covenant)
    letter, length = ("q", 3) if periods[0] == "t1" else ("h", 2)
    batches = batched(periods, length, strict=True)
    return {f"{letter}{number}": list(own) for number, own in enumerate(batches, start=1)}


def periods_in(term: str | None, covenant: Document) -> list[str]:
    """Return the periods of a term, of a range such as `t4..t12`, or with None those of the year."""
    periods = period_ids(covenant)
    if term is None:
        return periods
    first, is_range, last = term.partition("..")
    if is_range:
        return periods[periods.index(first) : periods.index(last) + 1]
    return [term] if term in periods else longer_terms(covenant)[term]


def is_in_force(criterion: Document, period: Document) -> bool:
    """Say whether the table of *period* has *criterion*."""
    days = period["valid"]
    own = days | criterion.get("valid", {})  # an end that the criterion leaves open is the period's
    return bool(own["from"] <= days["to"] and days["from"] <= own["to"])


def post_in(unit: Document, period: str, covenant: Document) -> str | None:
    """Return the post that *unit* has in *period*; None if the covenant has no posts."""
    posts: str | dict[str, str] | None = unit.get("post")
    if not isinstance(posts, dict):
        return posts
    periods = period_ids(covenant)
    so_far = periods[: periods.index(period) + 1]
    return [posts[name] for name in so_far if name in posts][-1]


def _change_the_table(drawing: Drawing, covenant: Document) -> None:
    """From some period on, replace a criterion by a copy or by a grade, or move a point between two criteria."""
    tape = drawing.tape
    number = 1 + tape.below(len(covenant["periods"]) - 1)
    until = {"to": covenant["periods"][number - 1]["valid"]["to"]}
    since = {"from": covenant["periods"][number]["valid"]["from"]}
    gradable = _gradable_criteria(covenant)
    with_one_rule = [
        (content, criterion)
        for content in covenant["contents"]
        for criterion in content["criteria"]
        if "rule" in criterion
    ]

    def replace(content: Document, old: Document, scoring: Document) -> None:
        old["valid"] = until
        if "not_applicable" in old:  # it also says what the holders of other posts get
            scoring["not_applicable"] = old["not_applicable"]
        _add_beside(covenant, content, old, f"{old['id']}.new", scoring | {"valid": since})

    def replace_by_grade(content: Document, old: Document, points: Fraction) -> None:
        grading = draw_grading(drawing, f"{old['id']}.new", points)
        replace(content, old, {"points": points, **grading})

    # The point comes from the largest criterion, which must keep some.
    gradable.sort(key=lambda pair: pair[1]["points"])
    can_move_a_point = len(gradable) > 1 and gradable[-1][1]["points"] > 1
    if can_move_a_point and "posts" not in covenant and tape.one_in(2):
        (gaining_content, gaining), *_, (losing_content, losing) = gradable
        replace_by_grade(gaining_content, gaining, gaining["points"] + 1)
        replace_by_grade(losing_content, losing, losing["points"] - 1)
        if gaining_content is not losing_content:  # a content states the most that it ever has
            gaining_content["points"] += 1
    elif gradable and (not with_one_rule or tape.one_in(2)):
        content, old = tape.of(gradable)
        replace_by_grade(content, old, old["points"])
    elif with_one_rule:
        content, old = tape.of(with_one_rule)
        weight = {"weight": old["weight"]} if "weight" in old else {}
        replace(content, old, {"points": old["points"], "like": old["id"], **weight})
        if old["id"] in drawing.targets:
            drawing.targets[f"{old['id']}.new"] = drawing.targets[old["id"]]


def _gradable_criteria(covenant: Document) -> list[tuple[Document, Document]]:
    """Return each criterion, after its content, that a grade can stand in for: whole points that are just added."""
    if covenant["combine"] != "sum":
        return []
    return [
        (content, criterion)
        for content in covenant["contents"]
        if content.get("combine", "sum") == "sum"
        for criterion in content["criteria"]
        if not criterion.keys() & {"criteria", "registered", "valid"}
        and criterion["points"] == int(criterion["points"])
    ]


def _add_beside(
    covenant: Document, content: Document, old: Document, name: str, keys: Document
) -> None:
    """Add the criterion *name* to *content*, and to the posts and tie-breakers that name the criterion *old*."""
    content["criteria"].append({"id": name, "title": f"Mục {name}", **keys})
    for own in covenant.get("posts", {}).values():
        if old["id"] in own:
            own.append(name)
    breakers = covenant["ranking"]["tie_breakers"]
    for kind in ("points", "bonus", "penalty"):
        if {kind: old["id"]} in breakers:
            breakers.append({kind: name})


def _add_posts(drawing: Drawing, covenant: Document) -> None:
    """Leave a criterion to clerks, and give heads a grade of the same points in its place."""
    if gradable := _gradable_criteria(covenant):
        content, old = drawing.tape.of(gradable)
        if "not_applicable" in old:  # heads would else get points for it, on top of their own
            old["not_applicable"] = "drop"
        name = f"{old['id']}.head"
        grading = draw_grading(drawing, name, old["points"])
        _add_beside(covenant, content, old, name, {"points": old["points"], **grading})
        covenant["posts"] = {"clerk": [old["id"]], "head": [name]}


def change_the_staff(drawing: Drawing, covenant: Document, units: Sequence[Document]) -> None:
    """Let some *units* be promoted or join later. The last may take in the first one or two from some period on.

    The mergers that were drawn with the units count from the start of the year.
    """
    tape = drawing.tape
    first_period, *later_periods = covenant["periods"]
    for unit in units:
        if "posts" in covenant and tape.one_in(3):
            unit["post"] = {first_period["id"]: "clerk", tape.of(later_periods)["id"]: "head"}
        if "merged_from" in unit:
            unit["merged_in"] = first_period["id"]
        elif tape.one_in(6):
            unit["active"] = {"from": tape.of(later_periods)["valid"]["from"]}
    for unit in units[::2]:
        if "ranked" in unit:  # it has no rank in the year
            unit["ranked_in_periods"] = True

    *others, successor = units
    former = [unit for unit in others[: 1 + tape.below(2)] if "merged_from" not in unit]
    if former and "merged_from" not in successor and drawing.uses("mergers", once_in=2):
        for unit in (*former, successor):
            unit.pop("active", None)
        successor["merged_from"] = [unit["unit"] for unit in former]
        successor["merged_in"] = tape.of(later_periods)["id"]
        if len(former) == 1:  # it is no new unit, and keeps its earlier periods
            successor["active"] = {"from": first_period["valid"]["from"]}


def with_days_of_mergers(covenant: Document, units: Sequence[Document]) -> list[Document]:
    """Return *units* as they report: those of a merger during the year each for itself, and only on its own days."""
    periods = period_ids(covenant)
    by_id = {unit["unit"]: unit for unit in units}
    for successor in units:
        if successor.get("merged_in") in periods[1:]:
            number = periods.index(successor["merged_in"])
            before, since = (each["valid"] for each in covenant["periods"][number - 1 : number + 1])
            alone = {key: value for key, value in successor.items() if key != "merged_from"}
            by_id[successor["unit"]] = {"active": {"from": since["from"]}} | alone
            for name in successor["merged_from"]:
                by_id[name] = by_id[name] | {"active": {"to": before["to"]}}
    return list(by_id.values())


def is_asked_for(row: Row, covenant: Document, units: Sequence[Document]) -> bool:
    """Say whether *row* is anything but the grade of a criterion that its period or the unit's post lacks."""
    name, _, period_id = row["measure"].partition("@")
    criterion = next((node for node in nodes_of(covenant) if node["id"] == name), None)
    if criterion is None:
        return True
    period = next(each for each in covenant["periods"] if each["id"] == period_id)
    unit = next(each for each in units if each["unit"] == row["unit"])
    posts = [post for post, own in covenant.get("posts", {}).items() if name in own]
    is_of_own_post = not posts or post_in(unit, period_id, covenant) in posts
    return is_of_own_post and is_in_force(criterion, period)
