"""Drawn covenants whose floors, ceilings, caps, best parts, means and rescalings lie inside each other, and their laws.

Each criterion has an award, a bonus and a penalty that are just its figures times a rate, so every rule is monotone.
Each law yields its breaches. `python -m tests.properties.nested_limits 0 2000` counts them on a range of seeds.
"""

import argparse
import logging
import sys
from collections import Counter
from copy import deepcopy
from fractions import Fraction
from random import Random

from attrs import evolve, frozen
from tests.properties.shrinking import ChoiceTape

import covenant_rules as cr

EFFECTS = ("award", "bonus", "penalty")
MOST_CASES = 30
BEST_UNDER_A_CAP = "E352"


@frozen
class NestedYear:
    """A covenant as a dict, and the rows of one unit: its figures and its exemptions."""

    covenant: dict
    rows: dict

    @property
    def criteria(self):
        return [criterion for content in self.covenant["contents"] for criterion in content["criteria"]]

    def standings(self, changes):
        """Score a unit for each dict of changed rows in *changes*, under its key, and the unchanged one as `same`."""
        reports = [
            {"unit": unit, "stage": "final", "measure": key, "value": value, "note": "Minutes 7"}
            for unit, changed in ({"same": {}} | changes).items()
            for key, value in (self.rows | changed).items()
        ]
        return cr.score(cr.load(self.covenant, reports=reports))

    @property
    def total(self):
        return self.standings({})["same"].card.unrounded.exact


def draw_year(tape):
    """Draw a year that loads: a content whose best criterion is refused under the caps above it becomes a sum."""
    combine = tape.of(["sum", "sum", "sum", "mean", "best_of"])
    size = 2 + tape.below(2)
    contents = [_content(tape, str(number), size, combine) for number in range(1, 2 + tape.below(3))]
    measures = [line["from"]["count"] for content in contents for each in content["criteria"] for line in each["lines"]]
    covenant = {
        "covenant": "nested",
        "edition": "2026",
        "title": "Nested limits",
        "rounding": {
            "decimals": tape.of([2, 0, 1]),
            "mode": tape.of(["half_up", "half_even", "down"]),
            "at": tape.of(["total", "criterion", "content", "line"]),
        },
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "combine": combine,
        "measures": {name: {"title": name, "unit": "count", "low": 0, "high": MOST_CASES} for name in measures},
        "contents": contents,
        **_limits(tape, 10 * size * (len(contents) if combine == "sum" else 1)),
    }
    rows = {name: tape.below(14 if name.startswith("award") else 8) for name in measures}
    # The first criterion always applies, so that the unit has a total.
    for node in [*contents[1:], *(each for content in contents for each in content["criteria"][1:])]:
        if "not_applicable" in node and not tape.one_in(3):
            rows[f"not_applicable:{node['id']}"] = "yes"
    if _is_best_refused(covenant):
        for content in contents:
            if content["combine"] == "best_of":
                _make_a_sum(content)
    return NestedYear(covenant, rows)


def draw_year_with_a_best_part(tape):
    """Draw a year without exemptions, whose only content takes its best criterion under caps of its own."""
    year = draw_year(tape)
    content = year.covenant["contents"][0]
    content["combine"] = "best_of"
    for node in (content, *content["criteria"]):
        node.pop("not_applicable", None)
    content["limits"] = content.get("limits", {}) | {tape.of(EFFECTS[1:]): tape.below(3)}
    limits = {name: limit for name, limit in year.covenant.get("limits", {}).items() if name in ("floor", "ceiling")}
    covenant = year.covenant | {"contents": [content], "limits": limits}
    return NestedYear(covenant, {name: year.rows[name] for name in covenant["measures"]})


def _is_best_refused(covenant):
    has_best = any(content["combine"] == "best_of" for content in covenant["contents"])
    return has_best and any(problem.code == BEST_UNDER_A_CAP for problem in cr.check(covenant))


def _make_a_sum(content):
    content["combine"] = "sum"
    for criterion in content["criteria"]:
        criterion["points"] = 10


def _content(tape, name, size, above):
    combine = tape.of(["sum", "sum", "best_of", "mean"])
    points = 10 * size
    ways = ["drop", "rescale", "rescale_sheet"] if combine == above == "sum" else ["drop"]
    criteria = []
    for number in range(1, size + 1):
        criterion = _criterion(tape, f"{name}.{number}", 10 if combine == "sum" else points)
        if tape.one_in(4):
            criterion["not_applicable"] = tape.of(ways)
        criteria.append(criterion)
    content = {"id": name, "title": f"Content {name}", "points": points, "combine": combine, "criteria": criteria}
    if tape.one_in(3):
        content["not_applicable"] = "rescale" if above == "sum" else "drop"
    return content | _limits(tape, 10 * size if combine == "sum" else 10)


def _criterion(tape, name, points):
    effects = ["award", *(effect for effect in EFFECTS[1:] if not tape.one_in(4))]
    lines = [
        {
            "id": f"{effect}-{name}",
            effect: "core.per_case",
            "with": {"each": tape.of([1, 1, 0.75, 1.375])},
            "from": {"count": f"{effect}_{name.replace('.', '_')}"},
        }
        for effect in effects
    ]
    return {"id": name, "title": f"Criterion {name}", "points": points, "lines": lines} | _limits(tape, 10)


def _limits(tape, usual_points):
    """Draw limits that a unit with about *usual_points* often reaches."""
    drawn = {
        "bonus": tape.below(5),
        "penalty": tape.below(5),
        "floor": tape.below(usual_points // 2 + 1),
        "ceiling": usual_points // 2 + tape.below(usual_points // 2 + 1),
    }
    limits = {name: limit for name, limit in drawn.items() if tape.one_in(3)}
    if net := {name: sign * tape.below(4) for name, sign in (("low", -1), ("high", 1)) if tape.one_in(5)}:
        limits["net"] = net
    return {"limits": limits} if limits else {}


def losses_for_doing_better(year):
    """A better figure or a waiver never lowers the total."""
    changes = {}
    for name in year.covenant["measures"]:
        for step in (1, 4):
            better = max(year.rows[name] - step, 0) if name.startswith("penalty") else year.rows[name] + step
            changes[f"{name} by {step}"] = {name: better}
    for criterion in year.criteria:
        for line in criterion["lines"]:
            if "penalty" in line:
                changes[f"waiver of {line['id']}"] = {f"waiver:{line['id']}": "The chair"}
    standings = year.standings(changes)
    before = standings["same"].card.unrounded.exact
    for unit in changes:
        if (after := standings[unit].card.unrounded.exact) < before:
            yield f"{unit}: from {before} to {after}"


def losses_for_a_raise(year):
    """Agreed points that repeat what a part earns keep the total, more never lower it, and fewer never raise it."""
    card = year.standings({})["same"].card
    exempt = [key.partition(":")[2] for key in year.rows if key.startswith("not_applicable:")]
    contents = [content for content in year.covenant["contents"] if content["id"] not in exempt]
    # Points for a content with an exempt criterion would collide with that exemption.
    parts = [content["id"] for content in contents if not any(each["id"] in exempt for each in content["criteria"])]
    parts += [each["id"] for content in contents for each in content["criteria"] if each["id"] not in exempt]
    parts = [part for part in parts if _is_decimal(card.score(part).points.exact)]
    steps = (-3, -1, 0, 1, 3)
    changes = {
        f"{part} by {step:+}": {f"agreed:{part}": card.score(part).points.exact + step}
        for part in parts
        for step in steps
    }
    standings = year.standings(changes)
    for part in parts:
        totals = [standings[f"{part} by {step:+}"].card.unrounded.exact for step in steps]
        if totals != sorted(totals) or totals[steps.index(0)] != card.unrounded.exact:
            yield f"{part}: {card.unrounded.exact} becomes {', '.join(map(str, totals))} by the steps {steps}"


def _is_decimal(points):
    """Say whether a meeting can write these points down, as it cannot a third."""
    return (points * 10**6).denominator == 1


def differences_under_a_cap_of_zero(year):
    """A cap of 0 on the bonuses or penalties of a content or of the total equals having no such lines under it."""
    for effect in EFFECTS[1:]:
        for whole in (False, True):
            capped = deepcopy(year.covenant)
            node = capped if whole else capped["contents"][0]
            node.setdefault("limits", {})[effect] = 0
            if _is_best_refused(capped):
                continue
            without = deepcopy(capped)
            for content in without["contents"] if whole else without["contents"][:1]:
                for criterion in content["criteria"]:
                    criterion["lines"] = [line for line in criterion["lines"] if effect not in line]
            with_cap, with_no_lines = evolve(year, covenant=capped).total, evolve(year, covenant=without).total
            if with_cap != with_no_lines:
                yield f"no {effect} in {node['title']}: {with_cap} under the cap, {with_no_lines} without the lines"


def differences_from_the_best_alone(year):
    """The best of several parts gives the best total that one of them would give alone."""
    covenant = year.covenant
    for number, parent in enumerate([covenant, *covenant["contents"]]):
        key = "contents" if parent is covenant else "criteria"
        has_exemption = any(f"not_applicable:{part['id']}" in year.rows for part in (*parent[key], *year.criteria))
        if parent["combine"] != "best_of" or has_exemption:
            continue
        totals = []
        for part in parent[key]:
            alone = deepcopy(covenant)
            [alone, *alone["contents"]][number][key] = [part]
            totals.append(evolve(year, covenant=alone).total)
        if year.total != max(totals):
            yield f"{parent['title']} gives {year.total}, and its parts alone {', '.join(map(str, totals))}"


def accounts_that_do_not_add_up(year):
    """The entries of the account add up to the total, and it can be told in words."""
    result = year.standings({})["same"]
    added = sum(Fraction(entry["points"]) for entry in result.ledger.to_dict()["entries"])
    if added != result.card.total.exact or not result.ledger.text("vi"):
        yield f"the entries make {added}, and the total is {result.card.total}"


def differences_of_a_frame(year):
    """A frame gives the total, bonus and penalty that dicts give."""
    card = year.standings({})["same"].card
    columns = {"unit": ["same"], "note": ["Minutes 7"]} | {key: [value] for key, value in year.rows.items()}
    (row,) = cr.score(cr.load(year.covenant), columns, decimals=None).table.to_dicts()
    in_frame = [Fraction(str(row[name])) for name in ("total", "bonus", "penalty")]
    if in_frame != [card.total.exact, card.bonus.exact, card.penalty.exact]:
        yield f"the frame has {in_frame}, and dicts give {card.total}, {card.bonus} and {card.penalty}"


LAWS = (
    losses_for_doing_better,
    losses_for_a_raise,
    differences_under_a_cap_of_zero,
    differences_from_the_best_alone,
    accounts_that_do_not_add_up,
    differences_of_a_frame,
)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("first", type=int)
    parser.add_argument("end", type=int)
    options = parser.parse_args()
    logging.disable(logging.WARNING)

    broken = Counter(dict.fromkeys((law.__name__ for law in LAWS), 0))
    for seed in range(options.first, options.end):
        year = draw_year(ChoiceTape(Random(seed)))
        for law in LAWS:
            if breach := next(law(year), None):
                broken[law.__name__] += 1
                print(f"seed {seed}, {law.__name__}: {breach}", flush=True)
    for name, count in broken.items():
        print(f"{count:6} {name}")
    return 1 if broken.total() else 0


if __name__ == "__main__":
    sys.exit(main())
