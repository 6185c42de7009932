"""Years that 0.18.0 to 0.21.0 scored wrongly, most for entered points or exemptions, and their right neighbours."""

from tests.engine.scoring.years import TWO_MONTHS, covenant, criterion
from tests.upgrade.combined_keys import year

ENTERED = "entered-points-keep-caps"
ALONE = "points-alone-keep-caps"
EMPTIED = "emptied-content-keeps-standard"


def per_case(role):
    return {role: "core.per_case", "at_most": 10, "with": {"each": 1}, "from": {"count": "cases"}}


def entered(role, points, *, cap=2, cases=5):
    """A criterion earns 80, and a bonus or penalty of 1 for each case, which its content caps."""
    award = {"award": "core.percentage", "from": {"value": "rate"}}
    terms = covenant(criterion(lines=[award, per_case(role)]))
    terms["contents"][0]["limits"] = {role: cap}
    return year(terms, {"an": {"rate": 80, "cases": cases, **points}})


def with_blanks(role, rows, when_missing="zero"):
    """The same criterion, with only the figures among *rows*."""
    parts, _ = entered(role, {})
    return year(parts["covenant"] | {"when_missing": when_missing}, {"an": rows})


def exempt(*others, way="rescale", **content):
    """A unit is exempt from all standard points of one content, and flawless in the other."""
    terms = covenant(criterion(not_applicable=way), *others)
    terms["contents"][0] |= content
    terms["contents"].append({"id": "2", "title": "Khác", "points": 100, "criteria": [criterion("2.1", "other")]})
    return year(terms, {"an": {"not_applicable:1.1": "yes", "other": 100} | ({"cases": 0} if others else {})})


def superior(staff_figures, **default):
    """An takes Bình's per cent in the first content, from which Bình is exempt."""
    terms = covenant(criterion(not_applicable="rescale"))
    second = criterion("2.1", "other", not_applicable="rescale")
    terms["contents"].append({"id": "2", "title": "Khác", "points": 100, "criteria": [second]})
    parts, rows = year(terms, {"an": {"rate": 90}, "binh": {"not_applicable:1.1": "yes", **staff_figures}})
    link = {"from": "staff", "take": "percent", "of": "1", **default}
    parts["links"] = {"sources": {"staff": {"path": ".", "match": {"an": "binh"}}}, "figures": {"other": link}}
    return parts, rows


def unused_flag(class_id):
    """Nobody gets the flag, whose place goes to the award `good`. Two units compete for one place in a class."""
    parts, rows = year(covenant(), {"an": {"rate": 90}, "binh": {"rate": 80}})
    quota = {"at_most": 1, "order": "rank", "ties": "none", "unused": "lost"}
    best = {"id": class_id, "title": "Tốt", "points": ">= 50", "when": [{"not": {"award": "flag"}}]}
    classes = [best | {"otherwise": "next", "quota": quota}, {"id": "fair", "title": "Khá", "points": "< 50"}]
    awards = [
        {"id": "flag", "title": "Cờ", "when": [{"points": ">= 95"}], "quota": quota | {"unused": "good"}},
        {"id": "good", "title": "Bằng khen", "when": [{"points": ">= 50"}], "quota": quota},
    ]
    return parts | {"awards": {"covenant": "cum", "compare": "rounded", "classes": classes, "awards": awards}}, rows


def vetoed(rows):
    """An is exempt from a criterion with a veto in the first month, and would get the flag without a veto."""
    lines = [{"award": "core.full"}, {"veto": "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}}]
    other = criterion("1.2", lines=[{"award": "core.full"}])
    terms = covenant(criterion(lines=lines, not_applicable="full"), other, periods=TWO_MONTHS)
    parts, table = year(terms, {"an": {"not_applicable:1.1@t1": "yes", "cases@t2": 0, **rows}})
    flag = {"id": "flag", "title": "Cờ", "when": [{"rank": 1}], "quota": {"at_most": "none"}}
    return parts | {"awards": {"covenant": "cum", "compare": "rounded", "awards": [flag]}}, table


BONUS_ROW = criterion("1.2", points=0, lines=[per_case("bonus")])
UNASSESSED = {"not_applicable:2.1": "yes"}
# Each year with the correction that changes it, if any.
STORED_BY_0_18 = {
    "cut-of-a-capped-bonus": (ENTERED, entered("bonus", {"agreed:1.1": 84})),
    "confirmed-capped-bonus": (ENTERED, entered("bonus", {"points:1.1": 85})),
    "raise-of-a-capped-penalty": (ENTERED, entered("penalty", {"agreed:1.1": 76})),
    "cut-below-the-bonus": (None, entered("bonus", {"agreed:1.1": 70})),
    # Its total stays, but a record also states the bonus, which was 0 and is 4.
    "cut-within-the-cap": (ENTERED, entered("bonus", {"agreed:1.1": 84}, cap=8)),
    "raise-without-a-bonus": (None, entered("bonus", {"agreed:1.1": 90}, cases=0)),
    "agreed-content": (None, entered("bonus", {"agreed:1": 84})),
    "emptied-beside-a-bonus-row": (EMPTIED, exempt(BONUS_ROW)),
    "emptied-with-a-floor": (EMPTIED, exempt(limits={"floor": 30})),
    "emptied-with-a-floor-of-zero": (None, exempt(limits={"floor": 0})),
    "full-beside-a-bonus-row": (None, exempt(BONUS_ROW, way="full")),
    "zero-with-a-floor": (None, exempt(way="zero", limits={"floor": 30})),
    "unassessed-with-a-default": ("unassessed-zero-is-no-result", superior(UNASSESSED, default=75)),
    "unassessed-without-a-default": (None, superior(UNASSESSED)),
    "partly-exempt-with-a-default": (None, superior({"agreed:2.1": 60}, default=75)),
    "class-with-an-awards-id": ("only-awards-inherit-places", unused_flag("good")),
    "class-with-its-own-id": (None, unused_flag("best")),
}
STORED_BY_0_19 = {
    "stated-bonus-alone": (ALONE, with_blanks("bonus", {"points:1.1": 105})),
    "agreed-bonus-alone": (ALONE, with_blanks("bonus", {"agreed:1.1": 104})),
    "stated-penalty-alone": (ALONE, with_blanks("penalty", {"points:1.1": -5})),
    "alone-within-the-standard": (None, with_blanks("bonus", {"points:1.1": 90})),
    "alone-under-pending": (None, with_blanks("bonus", {"points:1.1": 105}, "pending")),
    "bonus-beside-a-figure": (None, with_blanks("bonus", {"rate": 100, "points:1.1": 105})),
    "raise-beside-a-zero": (None, with_blanks("bonus", {"cases": 0, "agreed:1.1": 105})),
    "content-alone": (None, with_blanks("bonus", {"agreed:1": 105})),
}
STORED_BY_0_21 = {
    "veto-under-a-months-points": ("points-restore-vetoes", vetoed({"cases@t1": 1, "agreed:1.1@t1": 80})),
    "blank-under-a-months-points": (None, vetoed({"agreed:1.1@t1": 80})),
    "veto-under-the-years-points": (None, vetoed({"cases@t1": 1, "agreed:1.1": 80})),
    "veto-under-a-months-subtotal": (None, vetoed({"cases@t1": 1, "agreed:1@t1": 180})),
    "veto-in-an-exempt-month": (None, vetoed({"cases@t1": 1})),
}
