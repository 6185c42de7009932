"""The independent scorer's points for one unit in one period, from its lines up to its total."""

from __future__ import annotations

from collections import Counter
from copy import copy
from fractions import Fraction
from typing import NamedTuple

from tests.differential.caps import (
    FAR,
    added,
    best_under,
    caps_of,
    combined,
    earned,
    kept_around_award,
    limited,
    moved_to,
    scaled,
    shares_of,
)
from tests.differential.rule_formulas import ZERO, rounded
from tests.differential.shorthands import EFFECTS, effect, group_kind, members

LEFT_OUT = ("drop", "rescale", "rescale_sheet")


def weight(part):
    return Fraction(part.get("weight", 1))


def is_sum(node):
    return node.get("combine", "sum") == "sum"


def share_factor(criterion, content):
    """Return what brings a criterion to the points of its mean, where those of the criteria do not average to these."""
    parts = [(Fraction(one["points"]), weight(one)) for one in content["criteria"] if Fraction(one["points"])]
    own, whole = Fraction(criterion["points"]), Fraction(content["points"])
    if content.get("combine") != "mean" or not own or combined("mean", parts) == whole:
        return 1
    return whole / own


def caps_within(node):
    """Return the keys of the caps on a part and on the criteria in it."""
    return {key for part in (node, *node.get("criteria", [])) for key in caps_of(part)}


def possible_effects(criteria):
    if not all(criterion["lines"] for criterion in criteria):  # an empty slot may get any line
        return set(EFFECTS)
    return {effect(line) for criterion in criteria for line in criterion["lines"]}


def mean_beside(parts, leftovers):
    """Return the mean of *parts*, plus *leftovers*, which take no place in its divisor.

    Both are pairs of what is earned and its node. A part of 0 points that states no weight counts in full.
    Any other leftover counts by its share of the weights.
    """
    in_full, by_share = [], []
    for part, node in leftovers:
        if Fraction(node["points"]) or "weight" in node:
            by_share.append((part, weight(node)))
        else:
            in_full.append(part)
    in_mean = [(part, weight(node)) for part, node in parts]
    divisor = sum(part_weight for _, part_weight in in_mean)
    all_weights = divisor + sum(part_weight for _, part_weight in by_share)
    return added([shares_of(in_mean, divisor), shares_of(by_share, all_weights), *in_full])


def mean_of_criteria(parts, content):
    with_standard, leftovers = [], []
    for part, criterion in parts:
        if Fraction(criterion["points"]):
            with_standard.append((scaled(part, share_factor(criterion, content)), criterion))
        else:
            leftovers.append((part, criterion))
    return mean_beside(with_standard, leftovers)


def rescaled_sum(parts, kept, made_up):
    """Add *parts*, whose *kept* standard points make up for *made_up* others."""
    total = added(part for part, _ in parts)
    more = total.award * made_up / kept if kept else ZERO
    return total.with_each_score(lambda score: score + more)


class FullPoints(NamedTuple):
    """The standard points of a line or criterion: exact, and rounded as if they were earned."""

    exact: Fraction
    as_earned: Fraction
    weight: Fraction


def full_points_combined(how, parts):
    """Return the exact and the rounded points of some `FullPoints` together."""
    exact = combined(how, [(part.exact, part.weight) for part in parts])
    as_earned = combined(how, [(part.as_earned, part.weight) for part in parts])
    return exact, as_earned


class Scorecard:
    """`got` has the points, bonus and penalty of each part by its id, where "" is the whole covenant.

    Under `line`, it also has the points of each line that counts.
    It knows no ranges, so it notes `is_division_unknown` where entered points lack a figure that may matter.
    *figures* are those of its period, and *year* has those of all periods in which the unit is assessed.
    """

    def __init__(self, figures, year):
        self.year = year
        self.figures, self.report, self.sheet = figures, figures.report, figures.report.sheet
        self.pending = self.unclassified = self.has_zero_gap = self.is_division_unknown = False
        self.got, self.errors, self.vetoes = {}, set(), set()
        self.note("", self.whole().with_each_score(lambda score: self.round(score, "period")))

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
            parts = [(self.line(member, standard, is_met), weight(member)) for member in in_force]
            return min(combined(group_kind(line), parts), cap)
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

    def caps(self, node):
        return caps_of(node)

    def limited(self, part, node):
        return limited(part, self.caps(node))

    def criterion(self, node):
        """Return what a criterion earns, within its limits."""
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
            parts = [(self.line(line, standard, is_met), weight(line)) for line in same]
            sums[kind] = combined(node.get("combine", "sum") if kind == "award" else "sum", parts)
        return self.limited(earned(sums["award"], sums["bonus"], sums["penalty"]), node)

    def exemption(self, node):
        """Return the `not_applicable` of a part from which the unit is exempt, else None."""
        is_exempt = self.report.is_exempt(node) and not self.report.stated(node)
        return node.get("not_applicable", "drop") if is_exempt else None

    def emptying(self, node):
        """Return the exemptions of a content's criteria with standard points if they leave none, else an empty set."""
        if self.report.stated(node) or self.exemption(node):
            return set()
        criteria = node.get("criteria", [])
        with_standard = [criterion for criterion in criteria if Fraction(criterion["points"])]
        exemptions = {self.exemption(criterion) for criterion in with_standard or criteria}
        return exemptions if exemptions.issubset(LEFT_OUT) else set()

    def is_made_up_for(self, node):
        """Whether *node* is a content that is emptied by rescaling alone, or an emptied mean or best that is not added."""
        emptying = self.emptying(node)
        leaves_anyway = not is_sum(node) and not is_sum(self.sheet)
        return bool(emptying) and (leaves_anyway or "drop" not in emptying)

    def entered(self, node, stage):
        """Return what a part earns with stated or agreed points. Its vetoes strike, but it waits for no figure."""
        points = Fraction(self.report.stated(node))
        behind = self.scratch_card(self.figures, self.vetoes)
        by_figures = behind.by_figures(node, stage)
        self.is_division_unknown |= behind.is_division_unknown
        # Under entered points, a blank is missing even under `zero`.
        if behind.lacks_figures():
            self.is_division_unknown |= bool(possible_effects(node.get("criteria", [node])) - {"award"})
            return earned(points)
        if self.only_confirms(node, stage):
            return by_figures
        moved = moved_to(points, by_figures)
        return kept_around_award(moved) if caps_within(node) & {"floor", "ceiling", "low", "high"} else moved

    def scratch_card(self, figures, vetoes):
        """Return a card on which a part can be scored without noting its points or gaps on this one."""
        card = copy(self)
        card.figures, card.report, card.vetoes = figures, figures.report, vetoes
        card.got, card.errors, card.pending, card.has_zero_gap = {}, set(), False, False
        return card

    def lacks_figures(self):
        return self.pending or self.errors or self.has_zero_gap

    def only_confirms(self, node, stage):
        """Whether agreed points repeat what a part shows, where they would hide something.

        Points for the whole year would hide those of each period. Others may hide the amounts that break ties.
        """
        report, how = self.report, self.sheet["rounding"]
        agreed = report.special(f"agreed:{node['id']}")
        is_for_this_period = (report.unit, f"agreed:{node['id']}{report.suffix}") in report.values
        breakers = self.sheet["ranking"].get("tie_breakers", [])
        by_amounts = any(kind in breaker for breaker in breakers for kind in ("bonus", "penalty"))
        hides_amounts = by_amounts and caps_within(node) & {"floor", "ceiling"}
        hides_periods = not is_for_this_period and len(self.year) > 1
        if not agreed or not (hides_amounts or hides_periods):
            return False
        periods = [self.figures] if is_for_this_period else self.year
        cards = [self.scratch_card(figures, set()) for figures in periods]
        points = combined("mean", [(card.by_figures(node, stage).points, weight(card.report.period)) for card in cards])
        if any(card.lacks_figures() for card in cards):
            return False
        return Fraction(agreed) in (points, rounded(points, how["decimals"], how["mode"]))

    def by_figures(self, node, stage):
        """Return what a part earns, with each of its four scores rounded."""
        part = self.content(node) if stage == "content" else self.criterion(node)
        return part.with_each_score(lambda score: self.round(score, stage))

    def scored_parts(self, nodes, stage):
        """Return what each content or criterion earns, paired with its node, unless it is left out."""
        parts = []
        for node in nodes:
            exemption = self.exemption(node)
            if exemption:
                part = self.exempt(node, exemption)
            elif self.report.stated(node):
                part = self.entered(node, stage)
            else:
                part = self.by_figures(node, stage)
            self.note(node["id"], part)
            if exemption not in LEFT_OUT:
                parts.append((part, node))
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
        parts = self.scored_parts(content["criteria"], "criterion")
        if is_sum(content):
            together = rescaled_sum(parts, standards["kept"], standards["rescale"])
        elif content["combine"] == "mean":
            together = mean_of_criteria(parts, content)
        else:
            together = self.best(parts, content)
        return self.limited(together, content)

    def best(self, parts, node):
        none_at_all = {key: cap for key, cap in self.caps(self.sheet).items() if key in EFFECTS and cap == 0}
        return best_under(self.caps(node) | none_at_all, [part for part, _ in parts])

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
        total = rescaled_sum(self.scored_parts(contents, "content"), sum(kept), sum(made_up))
        return self.limited(total, self.sheet)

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
            return self.best(parts + leftovers, self.sheet)
        return mean_beside(parts, leftovers)

    def full(self, node):
        """Return the standard points of an exempt part, rounded as if each of its lines had earned its own."""
        standard, at = Fraction(node["points"]), self.sheet["rounding"]["at"]
        stage = "content" if "criteria" in node else "criterion"
        if at in ("period", "total") or (at, stage) == ("content", "criterion"):
            return standard
        if stage == "content":
            factors = [(one, share_factor(one, node)) for one in node["criteria"] if Fraction(one["points"])]
            parts = [FullPoints(by * Fraction(one["points"]), by * self.full(one), weight(one)) for one, by in factors]
        else:
            parts = [self.full_line(line, standard) for line in node["lines"] if effect(line) == "award"]
        exact, as_earned = full_points_combined(node.get("combine", "sum"), parts)
        return as_earned if at != stage and exact == standard else self.round(standard, at)

    def full_line(self, line, standard):
        """Return the `FullPoints` of a scoring line or group."""
        cap = Fraction(line.get("at_most", FAR))
        if not members(line):
            most = min(Fraction(line.get("points", standard)), cap)
            return FullPoints(most, self.round(most, "line"), weight(line))
        how = group_kind(line)
        exact, as_earned = full_points_combined(how, [self.full_line(one, standard) for one in members(line)])
        return FullPoints(min(exact, cap), min(as_earned, cap), weight(line))

    def note(self, name, part):
        for kind in ("points", "bonus", "penalty"):
            self.got[kind, name] = getattr(part, kind)


class Uncut(Scorecard):
    """The scorecard whose bonus and penalty break ties: no floor, ceiling or `net` has cut them."""

    def caps(self, node):
        parts = node.get("contents", [node])
        criteria = [criterion for part in parts for criterion in part.get("criteria", [part])]
        effects = possible_effects(criteria)
        dropped = {"high"} if "penalty" in effects else set()
        dropped |= {"low"} if "bonus" in effects else set()
        if any(Fraction(part["points"]) for part in parts):
            dropped |= {"floor", "ceiling"}
        return {key: cap for key, cap in caps_of(node).items() if key not in dropped}

    def entered(self, node, stage):
        """Entered points hold only what the caps inside them have left, unless they only confirm it."""
        cut = Scorecard(self.figures, self.year)
        if cut.only_confirms(node, stage):
            return self.by_figures(node, stage)
        return cut.entered(node, stage)


class Flawless(Scorecard):
    """The scorecard of a unit that has just the standard points of all that applies to it."""

    def criterion(self, node):
        return earned(Fraction(node["points"]))

    def content(self, content):
        part = super().content(content)
        if any(self.exemption(criterion) in LEFT_OUT for criterion in content["criteria"]):
            return part
        return earned(Fraction(content["points"]))  # even where the mean of its criteria is less

    def entered(self, node, stage):
        return earned(Fraction(node["points"]))

    def exempt(self, node, exemption):
        return earned(ZERO if exemption in LEFT_OUT else Fraction(node["points"]))

    def caps(self, node):
        return {}

    def round(self, points, stage):
        return points
