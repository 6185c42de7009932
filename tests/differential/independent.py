"""An independent reading of `docs/covenant.md`: a plain scorer that shares nothing with the library.

It reads the files of a bloc-year as text and follows the page sentence by sentence, with fractions.
`python -m tests.differential.independent 20000` compares it with the library on random bloc-years.
"""

from __future__ import annotations

import csv
import re
import sys
from datetime import date
from fractions import Fraction
from math import ceil, floor
from statistics import median

import yaml

ZERO = Fraction(0)
FAR = Fraction(10**12)  # a cap that is not written
EFFECTS = ("award", "penalty", "bonus", "veto")  # in the order in which gates look at them
GROUPS = ("best_of", "mean", "sum")


def number(text):
    """Read a number, a date (its day), yes or no; the name of a level stays a word."""
    if re.fullmatch(r"\d{4}-\d\d-\d\d", text):
        return Fraction(date.fromisoformat(text).toordinal())
    if re.fullmatch(r"-?[\d.]+(/\d+)?", text):
        return Fraction(text)
    return {"yes": Fraction(1), "no": ZERO}.get(text, text)


def rounded(value, decimals, mode):
    scaled = value * 10 ** int(decimals)
    sign = -1 if scaled < 0 else 1
    whole = {
        "half_up": sign * floor(abs(scaled) + Fraction(1, 2)),  # a half goes away from zero
        "half_even": round(scaled),
        "down": sign * floor(abs(scaled)),
        "floor": floor(scaled),
        "ceiling": ceil(scaled),
    }
    return Fraction(whole[mode], 10 ** int(decimals))


def within(band, value):
    """Whether *value* lies in a band such as `>= 90`, `80 ..< 90` or `100`."""
    if found := re.fullmatch(r"(>=|>|<=|<) (\S+)", band):
        above, limit = found[1][0] == ">", number(found[2])
        return (value > limit if above else value < limit) or (found[1][1:] == "=" and value == limit)
    if found := re.fullmatch(r"(\S+) (<?)\.\.(<?) (\S+)", band):
        low, high = number(found[1]), number(found[4])
        return low <= value <= high and not ((found[2] and value == low) or (found[3] and value == high))
    return value == number(band)


def banded(table, value):
    """Return what stands beside the band of *value*, or beside `otherwise`."""
    bands = (got for band, got in table.items() if band != "otherwise" and within(band, value))
    return next(bands, table.get("otherwise"))


def grid(cell, table):
    row = banded(table, cell["row"])
    found = banded(row, cell["column"]) if isinstance(row, dict) else row
    return Fraction(table["otherwise"] if found is None else found)


def decided(values, rows):
    for row in rows:
        if all(within(band, values[name]) for name, band in row.get("when", {}).items()):
            return Fraction(row["points"] if "points" in row else row["otherwise"])
    raise ValueError(rows)


def clamp(share):
    return min(max(share, ZERO), Fraction(1))


def excess(value, s, unit=1):
    """Return points for what lies beyond a target, by whole steps or parts of them too."""
    beyond = max(ZERO, (value - s["target"]) * (1 if s["better"] == "higher" else -1)) * unit
    return (floor if s["steps_of"] == "whole" else Fraction)(beyond / s["per"]) * s["each"]


def towards_target(value, s):
    """Return the share of the points: each per cent of the target that is missed costs one per cent."""
    missed = s["target"] - value if s["better"] == "higher" else value - s["target"]
    if missed <= 0:
        return 1
    if s["target"] == 0:
        return 0
    return clamp(1 - missed / abs(s["target"]))


def target_ratio(value, s):
    """Return the share of the points: for a miss, the smaller of result and target over the greater."""
    if value == s["target"] or (value > s["target"]) == (s["better"] == "higher"):
        return 1
    smaller, greater = sorted([value, s["target"]])
    return smaller / greater if smaller > 0 else 0


def against_leader(value, s):
    """Return the share of the points: half for the own target, and half for the excess against the leader's."""
    if s["target"] <= 0:
        return clamp(value / s["best_result"]) if s["best_result"] > 0 else 0
    rate = 100 * value / s["target"]
    if rate <= 100 or s["best_rate"] <= 100:
        return clamp(rate / 100) / 2
    return (1 + clamp((rate - 100) / (s["best_rate"] - 100))) / 2


def base_and_steps(value, s):
    for_steps = excess(value, s | {"target": s["threshold"], "per": s["step"]})
    return min(s["base"] + for_steps, s["most"])


RULES = {  # v is the evidence, s the settings, p the standard points
    "full": lambda v, s, p: p,
    "proportional": lambda v, s, p: (
        p * (clamp(v / s["target"]) if s["exceed"] == "stop" else max(ZERO, v / s["target"]))
    ),
    "achievement": lambda v, s, p: p * (clamp(v / s["target"]) if s["target"] > 0 else 1),
    "reduction": lambda v, s, p: p * clamp(2 - v / s["target"]),
    "scaled": lambda v, s, p: (
        p * clamp((v - s["worst"]) / (s["best"] - s["worst"])) if s["best"] != s["worst"] else ZERO
    ),
    "target_met": lambda v, s, p: p * (v == s["target"] or (v > s["target"]) == (s["better"] == "higher")),
    "towards_target": lambda v, s, p: p * towards_target(v, s),
    "target_ratio": lambda v, s, p: p * target_ratio(v, s),
    "against_leader": lambda v, s, p: p * against_leader(v, s),
    "base_and_steps": lambda v, s, p: base_and_steps(v, s),
    "banded": lambda v, s, p: Fraction(banded(s["table"], v)),
    "banded_share": lambda v, s, p: Fraction(banded(s["table"], v)) * clamp(v / s["target"]),
    "per_case": lambda v, s, p: v * s["each"],
    "per_day": lambda v, s, p: v * s["each"],
    "if_any": lambda v, s, p: s["lose"] * (v > 0),
    "none_allowed": lambda v, s, p: p * (v == 0),
    "declining": lambda v, s, p: max(ZERO, p - max(ZERO, v) * s["each"]),
    "stepped": lambda v, s, p: (s["first"] + floor((v - s["over"]) / s["step"]) * s["each"]) * (v > s["over"]),
    "exceed_points": lambda v, s, p: excess(v, s),
    "exceed_relative": lambda v, s, p: excess(v, s, 100 / s["target"]) if s["target"] else 0,
    "grid": lambda v, s, p: grid(v, s["table"]),
    "yes_no": lambda v, s, p: s["yes"] if v else s["no"],
    "levels": lambda v, s, p: Fraction(s["levels"][v]),
    "decision": lambda v, s, p: decided(v, s["rows"]),
    "graded": lambda v, s, p: v,
    "percent_deduction": lambda v, s, p: p * clamp(1 - v * s["each"] / 100),
    "percentage": lambda v, s, p: p * v / 100,
}


JURIES = {  # of the sorted marks that count
    "mean": lambda marks: sum(marks) / len(marks),
    "median": median,
    "least": min,
    "greatest": max,
    "mean_without_extremes": lambda marks: (
        sum(marks[1:-1]) / (len(marks) - 2) if len(marks) >= 3 else sum(marks) / len(marks)
    ),
}


def earned(award, bonus=ZERO, penalty=ZERO):
    """Return the parts, then the points, and these without penalty and without bonus."""
    return award, bonus, penalty, award + bonus - penalty, award + bonus, award - penalty


def caps_of(node):
    limits = node.get("limits", {})
    return {key: Fraction(cap) for key, cap in {**limits, **limits.get("net", {})}.items() if key != "net"}


def combined(how, parts):
    """Put pairs of numbers and a weight together: added, their mean, or the best."""
    if not parts:
        return earned(ZERO)
    if how == "best_of":
        return max((numbers for numbers, _ in parts), key=lambda one: one[3])
    total = sum(weight for _, weight in parts)
    shares = [weight / total if how == "mean" else 1 for _, weight in parts]
    columns = zip(*(numbers for numbers, _ in parts), strict=True)
    return tuple(sum(map(Fraction.__mul__, column, map(Fraction, shares))) for column in columns)


def both_combined(parts, how):
    """Combine the exact and the rounded points of *parts*, each of which has these two and a weight."""
    return [combined(how, [(earned(part[n]), Fraction(part[2])) for part in parts])[0] for n in (0, 1)]


def limited(numbers, node):
    """Apply `limits`. A ceiling takes the bonus first, a floor forgives the penalty first."""
    award, bonus, penalty, points, up, down = numbers
    caps = {"bonus": FAR, "penalty": FAR, "high": FAR, "low": -FAR, "ceiling": FAR, "floor": -FAR, **caps_of(node)}
    points, up = min(points, down + caps["bonus"]), min(up, award + caps["bonus"])
    points, down = max(points, up - caps["penalty"]), max(down, award - caps["penalty"])
    bonus, penalty = min(bonus, caps["bonus"]), min(penalty, caps["penalty"])
    points = max(min(points, award + caps["high"]), award + caps["low"])
    bonus, up = min(bonus, penalty + caps["high"]), min(up, award + penalty + caps["high"])
    penalty, down = min(penalty, bonus - caps["low"]), max(down, award - bonus + caps["low"])
    points = max(min(points, caps["ceiling"]), caps["floor"])
    up, down = min(up, caps["ceiling"] + penalty), min(down, caps["ceiling"])
    over = max(ZERO, award + bonus - penalty - caps["ceiling"])
    award, bonus = award - max(ZERO, over - bonus), max(ZERO, bonus - over)
    up, down = max(up, caps["floor"]), max(down, caps["floor"] - bonus)
    under = max(ZERO, caps["floor"] - (award + bonus - penalty))
    return award + max(ZERO, under - penalty), bonus, max(ZERO, penalty - under), points, up, down


def members(line):
    return next((line[key] for key in GROUPS if key in line), [])


def effect(line):
    return next(one for one in EFFECTS if one in (members(line) or [line])[0])


def names_in(source):
    """Return the words of a source, among which are its measures."""
    if isinstance(source, str):
        return {source}
    parts = [*source, *source.values()] if isinstance(source, dict) else source
    return set().union(*map(names_in, parts))


class Unit:
    """A unit of a bloc-year: `total`, and in `got` points, bonus and penalty by id; "" is the sheet."""

    def __init__(self, sheet, signed, rows, bloc):
        self.sheet, self.signed, self.bloc, self.name = sheet, signed, bloc, signed["unit"]
        self.values = {row["measure"]: row["value"] for row in rows if row["unit"] == self.name}
        self.pending = self.unclassified = self.vetoed = False
        self.assessed = False
        self.got = {}

    def holds(self, mark):
        return self.values.get(mark, "") not in ("", "no", "không")

    def read(self, source, gaps, at):
        """Return the value of a source in the period *at*; what is missing is noted in *gaps*."""
        if source == "registration.days_late":
            return max(ZERO, number(self.signed["signed"]) - number(self.sheet["registration_due"]))
        if isinstance(source, str):
            if self.holds(f"invalid:{source}{at}") or not self.values.get(source + at):
                gaps.append("when_invalid" if self.holds(f"invalid:{source}{at}") else "when_missing")
                return ZERO
            return number(self.values[source + at])
        if "sum" in source:
            total = sum(self.read(one, gaps, at) * Fraction(by) for one, by in source["sum"].items())
            dates = all(self.sheet["measures"][one]["unit"] == "date" for one in source["sum"])
            return max(ZERO, total) if dates else total
        if "ratio" in source:
            of, to = (self.read(source["ratio"][key], gaps, at) for key in ("of", "to"))
            return 100 * of / to if to else Fraction(source["ratio"]["if_zero"])
        if "count" in source:
            return sum(self.read(one, gaps, at) for one in source["count"])
        for how, verdict in JURIES.items():
            if how in source:
                return verdict(sorted(self.read(one, gaps, at) for one in source[how] if self.counts(one, at)))
        others = []
        compared = [unit for unit in self.bloc if unit.is_compared(source["of"])] or [self]
        every = [unit.read(source["of"], others, at) for unit in compared]
        gaps += ["bloc"] * bool(others)
        own = self.read(source["of"], [], at)
        how = {"maximum": max, "minimum": min, "sum": sum, "mean": lambda v: sum(v) / len(v), "median": median,
               "rank_highest_first": lambda v: Fraction(1 + sum(x > own for x in v)),
               "rank_lowest_first": lambda v: Fraction(1 + sum(x < own for x in v))}  # fmt: skip
        return how[source["bloc"]](every)

    def counts(self, mark, at):
        """Whether a mark counts: a juror's does not for the juror's own unit, nor if the juror was absent."""
        is_own = self.sheet["measures"][mark].get("juror") == self.name
        return not is_own and not self.holds(f"not_applicable:{mark}{at}")

    def is_exempt(self, node):
        """Whether a report exempts the unit from a content or criterion, or none of its scoring lines is in force."""
        awards = [line for line in node.get("lines", []) if effect(line) == "award"]
        is_over = awards and not any(map(self.in_force, awards))
        return "not_applicable" in node and (self.holds("not_applicable:" + node["id"]) or is_over)

    def is_compared(self, measure):
        """Whether the unit counts in a figure of the bloc: a line with *measure* applies to it, or it has no such line."""
        has_line = False
        for content in self.sheet["contents"]:
            for criterion in map(self.filled, content["criteria"]):
                lines = [one for line in criterion["lines"] for one in members(line) or [line]]
                using = [line for line in lines if measure in names_in(line.get("from", {}))]
                has_line = has_line or bool(using)
                if any(map(self.in_force, using)) and not (self.is_exempt(content) or self.is_exempt(criterion)):
                    return True
        return not has_line and any(map(self.is_assessed_in, self.sheet["contents"]))

    def is_assessed_in(self, node):
        """Whether a content or criterion has stated points, or something in it applies."""
        if self.values.get("points:" + node["id"]):
            return True
        if self.is_exempt(node):
            return False
        return "criteria" not in node or any(self.is_assessed_in(self.filled(one)) for one in node["criteria"])

    def in_force(self, line):
        """Whether the unit existed on a day of the line, or of any line of a group."""
        if members(line):
            return any(map(self.in_force, members(line)))
        spans = (line.get("valid", {}), self.signed.get("active", {}), self.sheet["year"])
        return max(one.get("from", "0") for one in spans) <= min(one.get("to", "9") for one in spans)

    def line(self, line, name, standard, above):
        """Return the points of a line or group: its rule, its cap, its rounding."""
        above, parts = {**above, **line}, []
        if not self.in_force(line) or self.holds("waiver:" + name):
            return ZERO
        for n, one in enumerate(members(line), 1):
            points = self.line(one, f"{name}.{n}", standard, above)
            parts += [(earned(points), Fraction(one.get("weight", 1)))] * self.in_force(one)
        if parts:
            points = combined(next(key for key in GROUPS if key in line), parts)[0]
            return min(points, Fraction(line.get("at_most", points)))
        points = self.ruled(line, name, Fraction(line.get("points", standard)), above)
        points = min(points, Fraction(line.get("at_most", points)))
        if step := Fraction(line.get("round_to", 0)):
            return rounded(points / step, 0, self.sheet["rounding"]["mode"]) * step
        return self.round(points, "line")

    def ruled(self, line, name, standard, above):
        """Return what the rule of a line gives, nothing where evidence is missing."""
        settings = {**line.get("with", {}), **self.signed.get("targets", {}).get(name, {})}
        settings = {key: number(one) if isinstance(one, str) else one for key, one in settings.items()}
        gaps, rule = [], line[effect(line)].removeprefix("core.")
        got = {key: self.read(one, gaps, self.period) for key, one in line.get("from", {}).items()}
        if gaps:
            means = {"bloc": "pending", "when_invalid": above["when_missing"], **above}
            self.gap({means[gap] for gap in gaps})
            return ZERO
        value = got if rule in ("grid", "decision") else next(iter(got.values()), None)
        return RULES[rule](value, settings, standard)

    def gap(self, means):
        """Note what missing evidence means; a line that counts as zero is not open any more."""
        self.pending |= "zero" not in means
        self.unclassified |= "not_classified" in means

    def round(self, points, stage):
        how = self.sheet["rounding"]
        is_due = how["at"] == stage or (stage == "total" and how.get("and_total") == "true")
        return rounded(points, how["decimals"], how["mode"]) if is_due else points

    def criterion(self, node, above):
        """Return award, bonus and penalty of a criterion, within its limits."""
        standard, above = Fraction(node["points"]), {**above, **node}
        if not node["lines"]:
            self.gap({node["registered"]["unfilled"]})
            return earned(ZERO)
        sums, points = dict.fromkeys(EFFECTS, ZERO), {}
        lines = {line.get("id", f"{node['id']}/{n}"): line for n, line in enumerate(node["lines"], 1)}
        for kind in EFFECTS:
            same = [name for name in lines if effect(lines[name]) == kind]
            for name in sorted(same, key=lambda name: "only_if" in lines[name]):
                line = lines[name]
                points[name] = self.line(line, name, standard, above)
                gate = line.get("only_if")
                if gate == "full":
                    taken = min(sums["penalty"], Fraction(node.get("limits", {}).get("penalty", 10**9)))
                    met = sums["award"] - taken >= standard
                elif gate:
                    needed = Fraction(lines[gate].get("points", standard))
                    met = points[gate] >= needed if "award" in lines[gate] else points[gate] == 0
                points[name] *= not gate or met
            parts = [(earned(points[name]), Fraction(lines[name].get("weight", 1)))
                     for name in same if self.in_force(lines[name])]  # fmt: skip
            sums[kind] = combined(node.get("combine", "sum") if kind == "award" else "sum", parts)[0]
        self.vetoed |= sums["veto"] > 0
        return limited(earned(sums["award"], sums["bonus"], sums["penalty"]), node)

    def filled(self, node):
        """Return a criterion with what the unit registered for it, a flat one with its line."""
        node = {**node, **self.signed.get("slots", {}).get(node["id"], {})}
        own = {key: node[key] for key in ("with", "from", "round_to") if key in node}
        flat = {"id": node["id"], "award": node.get("rule"), **own}
        return {"lines": [flat] if "rule" in node else [], **node}

    def node(self, node, above):
        """Return the parts of a content or of the sheet, and what of its standard points left it."""
        stage = "content" if "contents" in node else "criterion"
        above = {**above, **{key: node[key] for key in ("when_missing",) if key in node}}
        how, parts = node.get("combine", "sum"), []
        away = {"drop": ZERO, "rescale": ZERO, "rescale_sheet": ZERO}
        for child in node.get("contents") or map(self.filled, node["criteria"]):
            standard, left = Fraction(child["points"]), {}
            absent = child["not_applicable"] if self.is_exempt(child) else None
            if stated := self.values.get("points:" + child["id"]):
                numbers, absent = earned(Fraction(stated)), None
                self.assessed = True
            elif absent:
                numbers = earned(self.full(child) if absent == "full" else ZERO)
            elif stage == "content":
                numbers, left = self.node(child, above)
            else:
                numbers = self.criterion(child, above)
                self.assessed = True
            numbers = self.noted(child["id"], numbers, "" if absent or stated else stage)
            if absent in away:
                away["rescale" if stage == "content" and absent != "drop" else absent] += standard
            else:
                parts.append((numbers, Fraction(child.get("weight", 1))))
            away["drop"] += left.get("drop", 0)
            away["rescale"] += left.get("rescale_sheet", 0)
        if not parts:
            away = {**away, "rescale": ZERO, "rescale_sheet": away["rescale_sheet"] + away["rescale"]}
        if how == "sum":
            standard = sum(Fraction(child["points"]) for child in node.get("contents") or node["criteria"])
            standard -= away["drop"] + away["rescale_sheet"]
            factor = standard / (standard - away["rescale"]) if standard > away["rescale"] else 1
        award, bonus, penalty, *sums = combined(how, parts)
        more = award * (factor - 1) if how == "sum" else ZERO
        numbers = limited((award + more, bonus, penalty, *(one + more for one in sums)), node)
        return numbers, away if how == "sum" else {}

    def full(self, node):
        """Return the standard points of an exempt part, rounded as if each of its lines had earned its own."""
        standard, at = Fraction(node["points"]), self.sheet["rounding"]["at"]
        stage = "content" if "criteria" in node else "criterion"
        if at == "total" or (at, stage) == ("content", "criterion"):
            return standard
        if stage == "content":
            parts = [
                (Fraction(one["points"]), self.full(one), one.get("weight", 1))
                for one in map(self.filled, node["criteria"])
            ]
        else:
            parts = [self.full_line(line, standard) for line in node["lines"] if effect(line) == "award"]
        exact, as_earned = both_combined(parts, node.get("combine", "sum"))
        return as_earned if at != stage and exact == standard else self.round(standard, at)

    def full_line(self, line, standard):
        """Return the most of a scoring line or group, exact and rounded, and its weight."""
        cap = Fraction(line.get("at_most", FAR))
        if not members(line):
            most = min(Fraction(line.get("points", standard)), cap)
            return most, self.round(most, "line"), line.get("weight", 1)
        how = next(key for key in GROUPS if key in line)
        exact, as_earned = both_combined([self.full_line(one, standard) for one in members(line)], how)
        return min(exact, cap), min(as_earned, cap), line.get("weight", 1)

    def noted(self, name, numbers, stage):
        """Note the parts of a node and return them; its points are rounded with and without bonus and penalty."""
        award, bonus, penalty, *sums = numbers
        award, points, up, down = (self.round(one, stage) for one in (award, *sums))
        for kind, value in ("points", points), ("bonus", bonus), ("penalty", penalty):
            self.got[kind, name] = self.got.get((kind, name), ZERO) + value * self.share
        return award, bonus, penalty, points, up, down

    def score(self):
        """Score the sheet, with periods once for each: the year is their weighted mean."""
        periods = self.sheet.get("periods", [{"weight": 1}])
        for period in periods:
            self.period = f"@{period['id']}" if "id" in period else ""
            self.share = Fraction(period["weight"]) / sum(Fraction(one["weight"]) for one in periods)
            self.noted("", self.node(self.sheet, {})[0], "")
        self.total = self.round(self.got["points", ""], "total")
        self.unclassified |= not self.assessed


class Flawless(Unit):
    """A unit that has just the standard points of all that applies to it, or that is given points."""

    def __init__(self, unit, *, exempt):
        super().__init__(plain_standards(unit.sheet), unit.signed, [], unit.bloc)
        self.exempt = exempt
        stated = [key for key in unit.values if key.startswith("points:")]
        self.values = (
            unit.values | {key: nodes_of(unit.sheet)[key.removeprefix("points:")]["points"] for key in stated}
            if exempt
            else {}
        )
        self.score()

    def in_force(self, line):
        return not self.exempt or super().in_force(line)

    def criterion(self, node, above):
        return earned(Fraction(node["points"]))

    def round(self, points, stage):
        return points


def plain_standards(node):
    """Return a sheet without caps, in which a part that is given zero keeps its standard."""
    plain = {key: value for key, value in node.items() if key != "limits"}
    if plain.get("not_applicable") == "zero":
        plain["not_applicable"] = "full"
    for key in plain.keys() & {"contents", "criteria"}:
        plain[key] = [plain_standards(child) for child in plain[key]]
    return plain


def nodes_of(sheet):
    return {node["id"]: node for content in sheet["contents"] for node in (content, *content["criteria"])}


def compared_points(unit, name):
    """Return the points of a part out of its whole standard; for one that is left out, those of the part around it."""
    applying, whole = (Flawless(unit, exempt=exempt).got.get(("points", name), ZERO) for exempt in (True, False))
    points = unit.got.get(("points", name), ZERO)
    if applying or not whole or not name:
        return points * whole / applying if applying else points
    nodes = nodes_of(unit.sheet)
    around = next((content["id"] for content in unit.sheet["contents"] if nodes[name] in content["criteria"]), "")
    contents = [
        (earned(Fraction(content["points"])), Fraction(content.get("weight", 1))) for content in unit.sheet["contents"]
    ]
    standard = Fraction(nodes[around]["points"]) if around else combined(unit.sheet.get("combine", "sum"), contents)[0]
    return compared_points(unit, around) * Fraction(nodes[name]["points"]) / standard


def ranks(sheet, units):
    """Return the rank of each unit that is ranked."""
    how, mode = sheet["ranking"], sheet["rounding"]["mode"]

    def key(unit):
        exact, precision = unit.got["points", ""], how["precision"]
        named = {"exact": exact, "rounded": unit.total}
        keys = [-(named[precision] if precision in named else rounded(exact, precision, mode))]
        for one in how.get("tie_breakers", []):
            kind, name = (one, "") if isinstance(one, str) else next(iter(one.items()))
            value = compared_points(unit, name) if kind == "points" else unit.got.get((kind, name), ZERO)
            keys.append(value if kind == "penalty" else -value)
        return keys

    listed = [one for one in units if one.signed.get("ranked") != "false" and not one.unclassified]
    keys = sorted(map(key, listed))
    if how["method"] == "ordinal":
        return {one.name: n for n, one in enumerate(sorted(listed, key=key), 1)}
    if how["method"] == "dense":
        keys = [one for n, one in enumerate(keys) if one not in keys[:n]]
    return {one.name: keys.index(key(one)) + 1 for one in listed}


def score(texts):
    """Score the texts of a bloc-year, by file name; returns its units and the ranks of those that have one."""
    names = ("covenant.yaml", "registrations.yaml")
    sheet, signed = (yaml.load(texts[name], yaml.CBaseLoader) for name in names)  # all scalars stay text
    sheet["measures"] = sheet.get("measures", {}) | signed.get("measures", {})
    rows, units = list(csv.DictReader(texts["reports.csv"].splitlines())), []
    units += [Unit(sheet, one, rows, units) for one in signed["units"]]
    for unit in units:
        unit.score()
    return units, ranks(sheet, units)


if __name__ == "__main__":
    from tests.properties.independent_comparison import YEARS, compare

    number_of, found = compare(range(int(sys.argv[1]) // YEARS))
    print(*found, f"{number_of} bloc-years, {len(found)} differences", sep="\n")
