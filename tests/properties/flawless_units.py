"""The law that a flawless unit without a bonus, whose exemptions are all rescaled, gets exactly the full standard.

Drawn figures are never flawless. So a covenant keeps its parts, caps, weights, periods and rounding, while each
criterion gets a rule that gives its standard points for no faults.
"""

from fractions import Fraction

from tests.differential.scorecards import weight
from tests.differential.shorthands import only
from tests.properties.act_laws import Verdict
from tests.properties.written_years import RESCALED, parts_of

import covenant_rules as cr

HEAD = ("covenant", "edition", "title", "year", "periods", "rounding", "combine")
PART = ("id", "title", "points", "weight", "not_applicable")
CASES = {"title": "Cases", "unit": "count", "low": 0, "high": 5}
PER_CASE = {"with": {"each": 1}, "from": {"count": "cases"}}
DRAWS = 12


def full_standard(covenant):
    contents = [content for content in covenant["contents"] if Fraction(content["points"])]
    points = [Fraction(content["points"]) for content in contents]
    match covenant.get("combine", "sum"):
        case "sum":
            return sum(points)
        case "best_of":
            return max(points)
    return sum(Fraction(content["points"]) * weight(content) for content in contents) / sum(map(weight, contents))


def _limits(part, standard):
    """Return the key `limits`. A ceiling below the standard is lifted to it, or no unit could get the standard."""
    limits = dict(part.get("limits", {}))
    if "ceiling" in limits:
        limits["ceiling"] = max(Fraction(limits["ceiling"]), Fraction(standard))
    return {"limits": limits} if limits else {}


def _criterion(written):
    criterion = only(written, PART) | _limits(written, written["points"])
    if Fraction(written["points"]):
        return criterion | {"rule": "core.declining", **PER_CASE}
    if "indicator" in written:  # a figure for information
        return criterion | {"indicator": {"figure": "cases", "better": "higher"}}
    return criterion | {"lines": [{"bonus": "core.per_case", **PER_CASE}]}


def with_plain_rules(covenant):
    contents = []
    for content in covenant["contents"]:
        criteria = [_criterion(criterion) for criterion in content["criteria"]]
        contents.append(
            only(content, (*PART, "combine")) | _limits(content, content["points"]) | {"criteria": criteria}
        )
    return {
        **only(covenant, HEAD),
        **_limits(covenant, full_standard(covenant)),
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {"cases": CASES},
        "contents": contents,
    }


def _suffixes(covenant):
    return [f"@{period['id']}" for period in covenant.get("periods", [])] or [""]


def draw_exemptions(covenant, dice):
    """Return different choices of rescaled exemptions, such as `("1.1", "2@h1")`."""
    names = [part["id"] for part in parts_of(covenant) if part.get("not_applicable") in RESCALED]
    suffixes = ["", *_suffixes(covenant)]
    choices = {tuple(name + dice.choice(suffixes) for name in names if dice.random() < 0.5) for _ in range(DRAWS)}
    return sorted(choices - {()})


def _card(covenant, exemptions):
    row = {"unit": "a", "note": "No such work"}
    row |= {f"cases{suffix}": 0 for suffix in _suffixes(covenant)}
    row |= {f"not_applicable:{name}": "yes" for name in exemptions}
    return cr.score(cr.load(with_plain_rules(covenant), reports=[row]))["a"].card


def _has_standard_points(covenant, exemptions):
    for content in covenant["contents"]:
        for criterion in content["criteria"]:
            for suffix in _suffixes(covenant):
                names = {part["id"] + ending for part in (content, criterion) for ending in ("", suffix)}
                if Fraction(criterion["points"]) and names.isdisjoint(exemptions):
                    return True
    return False


def judge_flawless_unit(covenant, exemptions):
    card, standard = _card(covenant, exemptions), full_standard(covenant)
    example = f"exempt from {', '.join(exemptions)}: {card.unrounded} of {standard}"
    if not card.is_classified and not _has_standard_points(covenant, exemptions):
        return Verdict("excepted", "no standard points remain, so the unit is not classified", example)
    if card.is_classified and card.unrounded.exact == standard:
        return Verdict("held")
    unrounded = covenant | {"rounding": covenant["rounding"] | {"at": "total"}}
    if card.is_classified and _card(unrounded, exemptions).unrounded.exact == standard:
        return Verdict("excepted", "rounding below the total, which makes 2 or 3 of 2.5 points", example)
    return Verdict("broken", "not the full standard", example)
