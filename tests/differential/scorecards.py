"""The independent scorer's points for one unit in one period, from its lines up to its total."""

from __future__ import annotations

from collections import Counter
from copy import copy
from fractions import Fraction
from operator import add

from tests.differential.caps import FAR, both_combined, caps_of, combined, earned, limited, moved_to
from tests.differential.rule_formulas import ZERO, rounded
from tests.differential.shorthands import EFFECTS, effect, group_kind, members

LEFT_OUT = ("drop", "rescale", "rescale_sheet")


def weight(part):
    return Fraction(part.get("weight", 1))


def is_sum(node):
    return node.get("combine", "sum") == "sum"


def share_factor(criterion, content):
    """Return what brings a criterion to the points of its mean, where those of the criteria do not average to these."""
    parts = [(earned(Fraction(one["points"])), weight(one)) for one in content["criteria"] if Fraction(one["points"])]
    own, whole = Fraction(criterion["points"]), Fraction(content["points"])
    if content.get("combine") != "mean" or not own or combined("mean", parts)[0] == whole:
        return 1
    return whole / own


def mean_beside(parts, leftovers):
    """Return the mean of *parts*, plus what *leftovers* without standard points give by their share of all weights."""
    beside_zeros = leftovers + [(earned(ZERO), part_weight) for _, part_weight in parts]
    return tuple(map(add, combined("mean", parts), combined("mean", beside_zeros)))


class Scorecard:
    """`got` has the points, bonus and penalty of each part by its id, where "" is the whole covenant.

    Under `line`, it also has the points of each line that counts.
    It knows no ranges, so it notes `is_division_unknown` where entered points lack a figure that may matter.
    """

    def __init__(self, figures):
        self.figures, self.report, self.sheet = figures, figures.report, figures.report.sheet
        self.pending = self.unclassified = self.has_zero_gap = self.is_division_unknown = False
        self.got, self.errors, self.vetoes = {}, set(), set()
        self.note("", self.whole())

    def line(self, line, standard, is_met):
        """Note the points of a line or group, and return them."""
        points = self.line_points(line, standard, is_met)
        if "veto" in line:
            if points > 0:
                self.vetoes.add(line["id"])
        elif not members(line):
            self.got["line", line["id"]] = points
        return points

    def line_points(self, line, standard, is_met):
        """Return the points of a line or group: its rule, its cap, its rounding. *is_met* tests an `only_if`."""
        if not self.report.in_force(line) or self.report.special("waiver:" + line["id"]):
            return ZERO
        standard, cap = Fraction(line.get("points", standard)), Fraction(line.get("at_most", FAR))
        if members(line):
            in_force = filter(self.report.in_force, members(line))
            parts = [(earned(self.line(member, standard, is_met)), weight(member)) for member in in_force]
            return min(combined(group_kind(line), parts)[0], cap)
        self.errors.update(self.figures.errors(line))
        gaps = set()
        points = min(self.figures.ruled(line[effect(line)], line, standard, gaps), cap)
        if self.note_gaps({line.get(gap, "pending") for gap in gaps}):
            self.has_zero_gap = True
            return ZERO
        if "only_if" in line and not is_met(line["only_if"]):
            return ZERO
        if step := Fraction(line.get("round_to", 0)):
            return rounded(points / step, 0, self.sheet["rounding"]["mode"]) * step
        return self.round(points, "line")

    def note_gaps(self, treatments):
        """Note how the gaps of a line are treated, and return whether it counts as 0, so that it waits no more."""
        self.pending |= bool(treatments) and "zero" not in treatments
        self.unclassified |= "not_classified" in treatments
        return "zero" in treatments

    def round(self, points, stage):
        how = self.sheet["rounding"]
        return rounded(points, how["decimals"], how["mode"]) if how["at"] == stage else points

    def limited(self, numbers, node):
        return limited(numbers, node)

    def criterion(self, node):
        """Return award, bonus and penalty of a criterion, within its limits."""
        standard = Fraction(node["points"])
        if not node["lines"]:
            is_zero = self.note_gaps({node["registered"]["unfilled"]})
            return earned(ZERO) if is_zero else self.limited(earned(ZERO), node)
        sums = dict.fromkeys(EFFECTS, ZERO)

        def is_met(condition):
            if condition == "full":
                taken = min(sums["penalty"], Fraction(node.get("limits", {}).get("penalty", FAR)))
                return sums["award"] - taken >= standard
            named = next(line for line in node["lines"] if line["id"] == condition)
            amount = self.line(named, standard, is_met)
            return amount >= Fraction(named.get("points", standard)) if "award" in named else amount == 0

        for kind in EFFECTS:
            same = [line for line in node["lines"] if effect(line) == kind and self.report.in_force(line)]
            parts = [(earned(self.line(line, standard, is_met)), weight(line)) for line in same]
            sums[kind] = combined(node.get("combine", "sum") if kind == "award" else "sum", parts)[0]
        return self.limited(earned(sums["award"], sums["bonus"], sums["penalty"]), node)

    def exemption(self, node):
        """Return the `not_applicable` of a part from which the unit is exempt, else None."""
        return node["not_applicable"] if self.report.is_exempt(node) and not self.report.stated(node) else None

    def emptying(self, node):
        """Return the exemptions of a content's criteria with standard points if they leave none, else an empty set."""
        if self.report.stated(node) or self.exemption(node):
            return set()
        criteria = node.get("criteria", [])
        with_standard = [criterion for criterion in criteria if Fraction(criterion["points"])]
        exemptions = {self.exemption(criterion) for criterion in with_standard or criteria}
        return exemptions if exemptions.issubset(LEFT_OUT) else set()

    def is_made_up_for(self, node):
        """Whether *node* is a content that is emptied by rescaling alone."""
        emptying = self.emptying(node)
        return bool(emptying) and "drop" not in emptying

    def entered(self, node, stage):
        """Return the numbers of a part with stated or agreed points. Its vetoes strike, but it waits for no figure."""
        points = Fraction(self.report.stated(node))
        behind = copy(self)  # it shares the vetoes
        behind.got, behind.errors, behind.pending, behind.has_zero_gap = {}, set(), False, False
        by_figures = behind.by_figures(node, stage)
        self.is_division_unknown |= behind.is_division_unknown
        # Under entered points, a blank is missing even under `zero`.
        if behind.pending or behind.errors or behind.has_zero_gap:
            lines = [line for criterion in node.get("criteria", [node]) for line in criterion["lines"]]
            self.is_division_unknown |= any(effect(line) != "award" for line in lines)
            return earned(points)
        return by_figures if self.only_confirms(node, by_figures) else moved_to(points, by_figures)

    def only_confirms(self, node, by_figures):
        """Whether agreed points repeat what a part shows, where they would hide the amounts that break ties."""
        report, how = self.report, self.sheet["rounding"]
        agreed = report.values.get((report.unit, f"agreed:{node['id']}{report.suffix}"), "no")
        breakers = self.sheet["ranking"].get("tie_breakers", [])
        by_amounts = any(kind in breaker for breaker in breakers for kind in ("bonus", "penalty"))
        is_cut = any(caps_of(part).keys() & {"floor", "ceiling"} for part in (node, *node.get("criteria", [])))
        shown = by_figures[3], rounded(by_figures[3], how["decimals"], how["mode"])
        return by_amounts and is_cut and agreed != "no" and Fraction(agreed) in shown

    def by_figures(self, node, stage):
        """Return what a part earns; its points are rounded with and without bonus and penalty."""
        award, bonus, penalty, *sums = self.content(node) if stage == "content" else self.criterion(node)
        return self.round(award, stage), bonus, penalty, *(self.round(points, stage) for points in sums)

    def scored_parts(self, nodes, stage):
        """Return the numbers and weight of each content or criterion that is not left out."""
        parts = []
        for node in nodes:
            exemption = self.exemption(node)
            if exemption:
                numbers = self.exempt(node, exemption)
            elif self.report.stated(node):
                numbers = self.entered(node, stage)
            else:
                numbers = self.by_figures(node, stage)
            self.note(node["id"], numbers)
            if exemption not in LEFT_OUT:
                parts.append((numbers, weight(node)))
        return parts

    def exempt(self, node, exemption):
        return earned(self.full(node) if exemption == "full" else ZERO)

    def standards(self, nodes):
        """Return the standard points of *nodes*: under `kept` those that count, and the others by their exemption."""
        standards = Counter()
        for node in nodes:
            exemption = self.exemption(node)
            standards[exemption if exemption in LEFT_OUT else "kept"] += Fraction(node["points"])
        return standards

    def content(self, content):
        standards = self.standards(content["criteria"])
        remaining, made_up = self.standards_in_the_whole(content)
        if made_up and caps_of(content).get("floor", ZERO) > remaining:
            content = content | {"limits": content["limits"] | {"floor": remaining}}
        if content.get("combine") == "mean":
            return self.limited(self.mean_of_criteria(content), content)
        parts = self.scored_parts(content["criteria"], "criterion")
        return self.rescaled(content, parts, standards["kept"], standards["rescale"])

    def mean_of_criteria(self, content):
        parts, leftovers = [], []
        for criterion in content["criteria"]:
            factor = share_factor(criterion, content)
            for numbers, part_weight in self.scored_parts([criterion], "criterion"):
                scaled = tuple(factor * number for number in numbers)
                (parts if Fraction(criterion["points"]) else leftovers).append((scaled, part_weight))
        return mean_beside(parts, leftovers)

    def standards_in_the_whole(self, content):
        """Return the standard points that remain of a content, and those that the other contents make up for."""
        if self.report.stated(content) or self.exemption(content):
            standards = self.standards([content])
        elif is_sum(content) and is_sum(self.sheet):
            standards = self.standards(content["criteria"])
        elif self.emptying(content):  # beside a mean or the best, it leaves whole or not at all
            return ZERO, Fraction(content["points"]) * self.is_made_up_for(content)
        else:
            return Fraction(content["points"]), ZERO
        if standards["kept"]:
            return standards["kept"] + standards["rescale"], standards["rescale_sheet"]
        return ZERO, standards["rescale"] + standards["rescale_sheet"]

    def whole(self):
        contents = self.sheet["contents"]
        if not is_sum(self.sheet):
            return self.limited(self.mean_or_best(contents), self.sheet)
        kept, made_up = zip(*map(self.standards_in_the_whole, contents), strict=True)
        return self.rescaled(self.sheet, self.scored_parts(contents, "content"), sum(kept), sum(made_up))

    def mean_or_best(self, contents):
        """Combine contents without those that are made up for, whose criteria of 0 points still count."""
        parts, leftovers = [], []
        for content in contents:
            scored = self.scored_parts([content], "content")
            if not content["criteria"]:  # it has only figures for information
                continue
            if not Fraction(content["points"]):
                leftovers += scored
            elif not self.is_made_up_for(content):
                parts += scored
            elif any(self.exemption(criterion) not in LEFT_OUT for criterion in content["criteria"]):
                leftovers += scored
        if self.sheet["combine"] == "best_of":
            return combined("best_of", parts + leftovers)
        return mean_beside(parts, leftovers)

    def rescaled(self, node, parts, kept, made_up):
        """Combine and cap *parts*. In a sum, their *kept* standard points make up for *made_up* others."""
        how = node.get("combine", "sum")
        award, bonus, penalty, *sums = combined(how, parts)
        more = award * made_up / kept if how == "sum" and kept else ZERO
        return self.limited((award + more, bonus, penalty, *(points + more for points in sums)), node)

    def full(self, node):
        """Return the standard points of an exempt part, rounded as if each of its lines had earned its own."""
        standard, at = Fraction(node["points"]), self.sheet["rounding"]["at"]
        stage = "content" if "criteria" in node else "criterion"
        if at == "total" or (at, stage) == ("content", "criterion"):
            return standard
        if stage == "content":
            factors = [(one, share_factor(one, node)) for one in node["criteria"] if Fraction(one["points"])]
            parts = [(by * Fraction(one["points"]), by * self.full(one), weight(one)) for one, by in factors]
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
        how = group_kind(line)
        exact, as_earned = both_combined([self.full_line(one, standard) for one in members(line)], how)
        return min(exact, cap), min(as_earned, cap), line.get("weight", 1)

    def note(self, name, numbers):
        _, bonus, penalty, points, _, _ = numbers
        for kind, value in ("points", points), ("bonus", bonus), ("penalty", penalty):
            self.got[kind, name] = value


class Uncut(Scorecard):
    """The scorecard whose bonus and penalty break ties: no floor, ceiling or `net` has cut them."""

    def limited(self, numbers, node):
        parts = node.get("contents", [node])
        criteria = [criterion for part in parts for criterion in part.get("criteria", [part])]
        effects = {effect(line) for criterion in criteria for line in criterion["lines"]}
        if not all(criterion["lines"] for criterion in criteria):  # an empty slot may get any line
            effects = set(EFFECTS)
        dropped = {"high"} if "penalty" in effects else set()
        dropped |= {"low"} if "bonus" in effects else set()
        if any(Fraction(part["points"]) for part in parts):
            dropped |= {"floor", "ceiling"}
        return limited(numbers, {"limits": {key: cap for key, cap in caps_of(node).items() if key not in dropped}})

    def entered(self, node, stage):
        """Entered points hold only what the caps inside them have left, unless they only confirm it."""
        cut = Scorecard(self.figures)
        if cut.only_confirms(node, cut.by_figures(node, stage)):
            return self.by_figures(node, stage)
        return cut.entered(node, stage)


class Flawless(Scorecard):
    """The scorecard of a unit that has just the standard points of all that applies to it."""

    def criterion(self, node):
        return earned(Fraction(node["points"]))

    def content(self, content):
        numbers = super().content(content)
        if any(self.exemption(criterion) in LEFT_OUT for criterion in content["criteria"]):
            return numbers
        return earned(Fraction(content["points"]))  # even where the mean of its criteria is less

    def entered(self, node, stage):
        return earned(Fraction(node["points"]))

    def exempt(self, node, exemption):
        return earned(ZERO if exemption in LEFT_OUT else Fraction(node["points"]))

    def limited(self, numbers, node):
        return numbers

    def round(self, points, stage):
        return points
