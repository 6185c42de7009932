"""A second scorer, as plain as the text of the sheet: numbers only, one unit, complete evidence.

It knows nothing of formulas over whole sheets. Only the points of a single line are evaluated from
the line's own formula; sums, caps, gates, treatments and rounding are done independently, and so are
the figures that a rule computes, from their declarations. So it cannot see what the compiler drops:
`equal_years.py` and the independent scorer look for that.
"""

from __future__ import annotations

import statistics
from copy import copy
from fractions import Fraction
from math import ceil, floor
from typing import NamedTuple

from tests.differential.independent import FAR, RULES, both_combined, number, within

from covenant_rules.compiled.bloc import fill, registration_facts
from covenant_rules.compiled.covenant import Effect, Group
from covenant_rules.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules.formula.labels import figure_label_of
from covenant_rules.formula.tree import Constant, evaluate, rewrite, symbols
from covenant_rules.model.terms import Combine, NotApplicable, Stage, Unknown

RESCALING = (NotApplicable.RESCALE, NotApplicable.RESCALE_SHEET)
LEAVING = (NotApplicable.DROP, *RESCALING)
AGGREGATES = {"maximum": max, "minimum": min, "mean": statistics.mean, "median": statistics.median, "sum": sum}


class Earned(NamedTuple):
    award: Fraction
    bonus: Fraction
    penalty: Fraction
    # Once rounded, the parts no longer add up: the points, and what they would be without penalty or without bonus.
    points: Fraction
    with_bonus: Fraction
    with_penalty: Fraction


def earning(award, bonus=Fraction(0), penalty=Fraction(0)):
    return Earned(award, bonus, penalty, award + bonus - penalty, award + bonus, award - penalty)


NONE = earning(Fraction(0))
NUMBERS = range(len(NONE))


class Scored(NamedTuple):
    total: Fraction
    exact: Earned
    nodes: dict
    lines: dict
    vetoes: set


def round_by(value, decimals, mode):
    scaled = value * 10**decimals
    below, rest = floor(scaled), scaled - floor(scaled)
    half = Fraction(1, 2)
    match mode:
        case "floor":
            whole = below
        case "ceiling":
            whole = ceil(scaled)
        case "down":
            whole = below if value >= 0 else ceil(scaled)
        case "half_even":
            whole = below + (rest > half or (rest == half and below % 2 == 1))
        case "half_up":
            whole = below + (rest > half or (rest == half and value > 0))
    return Fraction(whole) / 10**decimals


def rounded_at(sheet, stage, value):
    how = sheet.rounding
    if how.at is stage or (stage is Stage.TOTAL and how.and_total):
        return round_by(value, how.decimals, how.mode)
    return value


def reference(bloc, registration, stage="final", measures=None):
    """Return what one unit earned, or None where it has nothing to assess; *measures* are as they are written."""
    sheet = fill(bloc.covenant, registration)
    weights = {p.id: p.weight for p in sheet.periods} or {None: Fraction(1)}
    years = {period: Year(bloc, sheet, registration, stage, period, measures) for period in weights}

    def mean(value_in):
        return sum((w * value_in(years[p]) for p, w in weights.items()), Fraction(0)) / sum(weights.values())

    def mean_earned(earned_in):
        return Earned(*(mean(lambda year, n=n: earned_in(year)[n]) for n in NUMBERS))

    one = next(iter(years.values()))
    if not one.is_assessed(registration):
        return None
    exact = mean_earned(lambda year: year.earned)
    return Scored(
        total=rounded_at(sheet, Stage.TOTAL, exact.points),
        exact=exact,
        nodes={k: mean_earned(lambda year, k=k: year.nodes[k]) for k in one.nodes},
        lines={k: mean(lambda year, k=k: year.lines[k]) for k in one.lines},
        vetoes={k for year in years.values() for k in year.vetoes},
    )


class Year:
    """One unit over one period."""

    def __init__(self, bloc, sheet, registration, stage, period, measures):
        self.measures = measures
        self.bloc, self.sheet, self.registration, self.period = bloc, sheet, registration, period
        self.reports = bloc.at(stage)
        self.report = self.reports[registration.unit]
        self.nodes, self.lines, self.vetoes = {}, {}, set()
        self.absent = set()
        self.earned = self.whole()

    def whole(self):
        contents = self.sheet.contents
        earned = [self.content(content) for content in contents]
        total = self.combine(contents, earned, self.sheet.combine)
        if self.sheet.combine is Combine.SUM:
            everything = sum(c.points for c in contents)
            dropped = removed = Fraction(0)
            for content in contents:
                if content.id in self.absent:
                    dropped += content.points * (content.not_applicable is NotApplicable.DROP)
                    removed += content.points * (
                        content.not_applicable in (NotApplicable.RESCALE, NotApplicable.RESCALE_SHEET)
                    )
                elif content.combine is Combine.SUM and content.id not in self.report.stated:
                    # nobody in the content is left to make up for what is rescaled there
                    empty = self.is_emptied(content, LEAVING)
                    scaled = {NotApplicable.RESCALE_SHEET, *([NotApplicable.RESCALE] if empty else [])}
                    for c in content.criteria:
                        if c.id in self.absent:
                            dropped += c.points * (c.not_applicable is NotApplicable.DROP)
                            removed += c.points * (c.not_applicable in scaled)
                elif self.is_emptied(content, RESCALING):
                    removed += content.points
                elif self.is_emptied(content, LEAVING):
                    dropped += content.points
            total = self.scale(total, everything - dropped, removed)
        return limited(total, self.sheet.limits)

    def is_emptied(self, node, treatments):
        """Say whether *node* is a content that applies, but whose criteria are all exempt under these *treatments*."""
        if not hasattr(node, "criteria") or node.id in self.absent or node.id in self.report.stated:
            return False
        return all(
            criterion.id in self.absent and criterion.not_applicable in treatments for criterion in node.criteria
        )

    def content(self, content):
        earned = [self.criterion(criterion) for criterion in content.criteria]
        total = self.combine(content.criteria, earned, content.combine)
        if content.combine is Combine.SUM:
            gone = [c for c in content.criteria if c.id in self.absent]
            removed = sum(c.points for c in gone if c.not_applicable is NotApplicable.RESCALE)
            dropped = sum(
                c.points for c in gone if c.not_applicable in (NotApplicable.DROP, NotApplicable.RESCALE_SHEET)
            )
            total = self.scale(total, sum(c.points for c in content.criteria) - dropped, removed)
        total = self.rounded(limited(total, content.limits), Stage.CONTENT)
        if content.combine is not Combine.SUM and self.is_emptied(content, RESCALING):
            total = NONE  # its floor lapses
        return self.settle(content, total, in_force=True)

    def scale(self, earned, standard, removed):
        if not removed or standard == removed:
            return earned
        more = earned.award * removed / (standard - removed)
        award, bonus, penalty, *sums = earned
        return Earned(award + more, bonus, penalty, *(one + more for one in sums))

    def combine(self, children, earned, how):
        if how is Combine.SUM:
            return Earned(*(sum(parts, Fraction(0)) for parts in zip(*earned, strict=True)))
        counting = [
            (child, parts)
            for child, parts in zip(children, earned, strict=True)
            if not (child.id in self.absent and child.not_applicable in LEAVING)
            and not self.is_emptied(child, RESCALING)
        ]
        if not counting:
            return NONE
        if how is Combine.BEST_OF:
            return max((parts for _, parts in counting), key=lambda parts: parts.points)
        weight = sum(child.weight for child, _ in counting)
        return Earned(*(sum(c.weight * parts[n] for c, parts in counting) / weight for n in NUMBERS))

    def criterion(self, criterion):
        if criterion.slot and not criterion.items:
            assert criterion.slot.unfilled is Unknown.ZERO
            return self.settle(criterion, NONE, in_force=True)
        of = {e: [item for item in criterion.items if item.effect is e] for e in Effect}
        awards = of[Effect.AWARD]
        award = self.together(awards, criterion.combine, None, criterion)
        penalty = self.together(of[Effect.PENALTY], Combine.SUM, award, criterion)
        cap = criterion.limits.penalty
        left = award - (penalty if cap is None else min(penalty, cap))
        bonus = self.together(of[Effect.BONUS], Combine.SUM, left, criterion)
        for item in of[Effect.VETO]:
            for line in item.members if isinstance(item, Group) else [item]:
                if self.open(line, left, criterion) and self.line(line) > 0:
                    self.vetoes.add(line.id)
        earned = limited(earning(award, bonus, penalty), criterion.limits)
        in_force = not awards or any(self.in_force(item) for item in awards)
        return self.settle(criterion, self.rounded(earned, Stage.CRITERION), in_force)

    def settle(self, node, earned, in_force):
        if node.id in self.report.stated:
            earned = earning(self.report.stated[node.id])
        elif node.not_applicable and (node.id in self.report.not_applicable or not in_force):
            self.absent.add(node.id)
            self.vetoes -= {line.id for c in getattr(node, "criteria", [node]) for line in c.lines}
            full = self.full(node) if node.not_applicable is NotApplicable.FULL else Fraction(0)
            earned = earning(full)
        self.nodes[node.id] = earned
        return earned

    def full(self, node):
        """Return the standard points of an exempt node, rounded wherever earned points would be."""
        at = self.sheet.rounding.at
        is_content = hasattr(node, "criteria")
        if at is Stage.TOTAL or (at is Stage.CONTENT and not is_content):
            return node.points
        if is_content:
            parts = [(child.points, self.full(child), child.weight) for child in node.criteria]
        else:
            parts = [self.full_item(item) for item in node.items if item.effect is Effect.AWARD]
        exact, as_earned = both_combined(parts, node.combine)
        is_rounded_below = at is not (Stage.CONTENT if is_content else Stage.CRITERION)
        return as_earned if is_rounded_below and exact == node.points else rounded_at(self.sheet, at, node.points)

    def full_item(self, item):
        """Return the most of a scoring line or group, exact and rounded, and its weight."""
        cap = FAR if item.at_most is None else item.at_most
        if isinstance(item, Group):
            exact, as_earned = both_combined([self.full_item(line) for line in item.members], item.combine)
            return min(exact, cap), min(as_earned, cap), item.weight
        most = min(item.points, cap)
        return most, rounded_at(self.sheet, Stage.LINE, most), item.weight

    def rounded(self, earned, stage):
        sums = ("award", "points", "with_bonus", "with_penalty")
        return earned._replace(**{name: rounded_at(self.sheet, stage, getattr(earned, name)) for name in sums})

    def in_force(self, item, registration=None):
        if isinstance(item, Group):
            return any(self.in_force(line) for line in item.members)
        spans = (self.sheet.year, (registration or self.registration).active)
        return all(
            (item.valid.first is None or s.last is None or item.valid.first <= s.last)
            and (item.valid.last is None or s.first is None or s.first <= item.valid.last)
            for s in spans
        )

    def together(self, items, how, met, criterion):
        """Combine items; *met* is what `full` looks at, None for the awards, which have no gate."""
        points = [self.item(item, met, criterion) for item in items]
        if how is Combine.SUM:
            return sum(points, Fraction(0))
        counting = [(i, p) for i, p in zip(items, points, strict=True) if self.in_force(i)]
        if not counting:
            return Fraction(0)
        if how is Combine.BEST_OF:
            return max(p for _, p in counting)
        return sum(i.weight * p for i, p in counting) / sum(i.weight for i, _ in counting)

    def item(self, item, met, criterion):
        if isinstance(item, Group):
            points = self.together(item.members, item.combine, met, criterion)
            return points if item.at_most is None else min(points, item.at_most)
        gated = met is not None and not self.open(item, met, criterion)
        self.lines[item.id] = Fraction(0) if gated else self.line(item)
        return self.lines[item.id]

    def open(self, line, met, criterion):
        if line.only_if is None:
            return True
        if line.only_if == "full":
            return met >= criterion.points
        sibling = next(other for other in criterion.lines if other.id == line.only_if)
        points = self.line(sibling)
        return points == 0 if sibling.effect is Effect.PENALTY else points >= sibling.points

    def line(self, line):
        if not self.in_force(line) or line.id in self.report.waivers:
            return Fraction(0)
        formula = rewrite(line.formula, self.with_own_figure)
        values = {symbol.name: self.value(symbol.name) for symbol in symbols(formula)}
        (points,) = evaluate([formula], values)
        if line.at_most is not None:
            points = min(points, line.at_most)
        if line.round_to is not None:
            return line.round_to * round_by(points / line.round_to, 0, self.sheet.rounding.mode)
        return rounded_at(self.sheet, Stage.LINE, points)

    def with_own_figure(self, node):
        label = figure_label_of(node)
        if label is None:
            return node
        value = self.figure(label.id)
        return Constant(Fraction(self.measures[label.id]["names"].index(value)) if isinstance(value, str) else value)

    def figure(self, name):
        """Return a measure as its declaration computes it; a level is its name."""
        written = self.measures[name]
        if "rule" not in written:
            value = self.value(name)
            return written["names"][int(value)] if "names" in written else value
        evidence = {key: self.figure(source) for key, source in written["from"].items()}
        if written["rule"] == "core.decision":
            row = next(row for row in written["with"]["rows"] if self.meets(row.get("when", {}), evidence))
            return as_read(row["value"] if "when" in row else row["otherwise"])
        settings = {key: as_read(value) for key, value in written["with"].items()}
        ((key, value),) = evidence.items()
        if isinstance(value, str):
            names = self.measures[written["from"][key]]["names"]
            value = names.index(value)
            settings["target"] = names.index(settings["target"])
        return Fraction(RULES[written["rule"].removeprefix("core.")](value, settings, settings.get("points", 1)))

    def meets(self, bands, evidence):
        for column, written in bands.items():
            band = written
            value = evidence[column]
            if isinstance(value, str):
                names = self.measures[column]["names"]
                value = names.index(value)
                for name in sorted(names, key=len, reverse=True):
                    band = band.replace(name, str(names.index(name)))
            if not within(band, value):
                return False
        return True

    def value(self, name):
        role, key = split_variable_name(name)
        if role is Role.TARGET:
            return self.registration.targets[key]
        if role is None:
            return self.measured(self.registration, name)
        if role is Role.PRESENT:
            (mark,) = key
            is_absent = self.report.not_applicable.keys() & {mark, id_at_period(mark, self.period)}
            return Fraction(not is_absent and self.measures[mark]["juror"] != self.registration.unit)
        aggregate, measure = key
        compared = [r for r in self.bloc.registrations if self.is_compared(r, measure)]
        found = [self.measured(r, measure) for r in compared or [self.registration]]
        if aggregate in AGGREGATES:
            return AGGREGATES[aggregate](found)
        if self.registration not in compared:  # it ranks behind all that are
            return Fraction(len(found) + 1)
        ordered = sorted(found, reverse=aggregate == "rank_highest_first")
        return Fraction(ordered.index(self.measured(self.registration, measure)) + 1)

    def applying(self, registration):
        """Return the criteria that apply to a unit."""
        report = self.reports[registration.unit]
        exempt = report.not_applicable.keys() - report.stated.keys()
        criteria = []
        for content in fill(self.bloc.covenant, registration).contents:
            for criterion in content.criteria if content.id not in exempt else ():
                awards = [self.in_force(line, registration) for line in criterion.lines if line.effect is Effect.AWARD]
                is_away = criterion.id in exempt or (criterion.not_applicable and awards and not any(awards))
                if not is_away or {content.id, criterion.id} & report.stated.keys():
                    criteria.append(criterion)
        return criteria

    def is_assessed(self, registration):
        scored = {c.id for c in self.sheet.criteria if c.points} or {c.id for c in self.sheet.criteria}
        return any(criterion.id in scored for criterion in self.applying(registration))

    def is_compared(self, registration, measure):
        lines = fill(self.bloc.covenant, registration).lines
        using = {line.id for line in lines if measure in measures_in(line.formula)}
        live = {line.id for c in self.applying(registration) for line in c.lines if self.in_force(line, registration)}
        return self.is_assessed(registration) and (not using or bool(using & live))

    def measured(self, registration, measure):
        if measure == "registration.periods_worked":
            return Fraction(len(self.sheet.periods) * self.is_assessed(registration))
        known = registration_facts(self.bloc.covenant, registration)
        if measure in known:
            return known[measure]
        if "rule" in (self.measures or {}).get(measure, {}):
            other = copy(self)
            other.registration = registration
            value = other.figure(measure)
            return Fraction(self.measures[measure]["names"].index(value)) if isinstance(value, str) else value
        values, key = self.reports[registration.unit].values, id_at_period(measure, self.period)
        is_mark = "juror" in (self.measures or {}).get(measure, {})
        return values.get(key, Fraction(0)) if is_mark else values[key]  # an absent juror's mark does not count


def measures_in(formula):
    """Return the measures that *formula* uses: reported ones, those of the bloc, and those that a rule computes."""
    names = {symbol.name.split(":")[-1] for symbol in symbols(formula)}

    def note_figure(node):
        if label := figure_label_of(node):
            names.add(label.id)
        return node

    rewrite(formula, note_figure)
    return names


def as_read(written):
    return number(written) if isinstance(written, str) else Fraction(written)


def limited(earned, limits):
    """Return *earned* within *limits*, each taken from the part that exceeds it."""
    award, bonus, penalty, points, with_bonus, with_penalty = earned
    if limits.bonus is not None:
        points = min(points, with_penalty + limits.bonus)
        bonus = min(bonus, limits.bonus)
        with_bonus = min(with_bonus, award + limits.bonus)
    if limits.penalty is not None:
        points = max(points, with_bonus - limits.penalty)
        penalty = min(penalty, limits.penalty)
        with_penalty = max(with_penalty, award - limits.penalty)
    if limits.net_high is not None:
        points = min(points, award + limits.net_high)
        bonus = min(bonus, penalty + limits.net_high)
        with_bonus = min(with_bonus, award + penalty + limits.net_high)
    if limits.net_low is not None:
        points = max(points, award + limits.net_low)
        penalty = min(penalty, bonus - limits.net_low)
        with_penalty = max(with_penalty, award - bonus + limits.net_low)
    if limits.ceiling is not None:
        points = min(points, limits.ceiling)
        with_bonus = min(with_bonus, limits.ceiling + penalty)
        with_penalty = min(with_penalty, limits.ceiling)
        too_much = max(award + bonus - penalty - limits.ceiling, Fraction(0))
        off_bonus = min(too_much, bonus)
        award, bonus = award - (too_much - off_bonus), bonus - off_bonus
    if limits.floor is not None:
        points = max(points, limits.floor)
        with_bonus = max(with_bonus, limits.floor)
        with_penalty = max(with_penalty, limits.floor - bonus)
        too_little = max(limits.floor - (award + bonus - penalty), Fraction(0))
        forgiven = min(too_little, penalty)
        award, penalty = award + (too_little - forgiven), penalty - forgiven
    return Earned(award, bonus, penalty, points, with_bonus, with_penalty)
