"""Random ways to score a criterion: one rule, lines and their groups, or an indicator."""

from __future__ import annotations

from tests.differential.random_sources import LISTS
from tests.differential.shorthands import GROUPS, READY, single_lines

TARGET_RULES = ("achievement", "target_met", "towards_target", "target_ratio", "proportional", "reduction")


class Lines:
    def __init__(self, sources):
        self.sources, self.dice = sources, sources.dice

    # Each of these returns a rule with its `with` and `from`.

    def percent(self):
        return self.sources.for_line("percent")

    def count(self):
        return self.sources.for_line("count")

    def target(self):
        return "registered" if not self.sources.in_slot and self.dice.chance(0.2) else self.dice.of(50, 80, 100)

    def table(self, top, *, otherwise=True):
        """Return bands over 0 to 100 and beyond, complete by construction."""
        first, second, third = (self.dice.number(0, top) for _ in range(3))
        tables = [
            {">= 90": first, "50 ..< 90": second, "< 50": third},
            {"> 90": first, "50 <.. 90": second, "<= 50": third},
        ]
        if otherwise:
            tables += [{"100": first, "20 .. 60": second, "otherwise": third}, {"5 <..< 80": first, "otherwise": 0}]
        return self.dice.choice(tables)

    def against_target(self):
        dice = self.dice
        if not self.sources.in_slot and dice.uses("bloc_figures", 0.15):
            return "against_leader", {"target": dice.of(self.target(), {"from": "q"})}, {"actual": "p"}
        rule, settings = dice.of(*TARGET_RULES), {"target": self.target()}
        if rule == "proportional":
            settings["exceed"] = dice.of("stop", "continue")
        elif rule != "reduction" and dice.chance(0.5):
            settings["target"] = self.sources.target("percent")
        if "target" in rule:
            settings["better"] = dice.of("higher", "lower")
        return rule, settings, {"actual": self.percent()}

    def by_table(self, points):
        dice, less = self.dice, self.dice.number(0, points)
        match dice.of("banded", "banded", "whole bands", "date", "banded_share", "grid", "yes_no", "levels", "rows"):
            case "banded":
                return "banded", {"table": self.table(points)}, {"value": self.percent()}
            case "whole bands":  # `q` is whole, but `p` can lie between the bands
                value = {dice.of("least", "greatest"): ["q", "p"]}
                return "banded", {"table": {">= 50": points, "<= 49": less}}, {"value": value}
            case "date":
                return "banded", {"table": {"<= 2026-02-15": points, "> 2026-02-15": less}}, {"value": "sent"}
            case "banded_share":
                return "banded_share", {"table": self.table(points), "target": 80}, {"value": "p"}
            case "grid":
                complete = {band: self.table(points, otherwise=False) for band in ("< 3", ">= 3")}
                table = dice.of(complete, {"2 .. 5": {"< 30": 1, "> 70": points}, "otherwise": 0.5})
                return "grid", {"table": table}, {"row": "c", "column": self.percent()}
            case "yes_no":
                return "yes_no", {"yes": points, "no": less}, {"met": self.sources.answer(self.sources.depth())}
            case "levels":
                level = self.sources.level(self.sources.depth())
                return "levels", {"levels": {"all": points, "some": less, "none": 0}}, {"level": level}
        rows = [
            {"when": {"a": ">= 50", "b": "0"}, "points": points},
            {"when": {"a": ">= 80", "level": "all"}, "points": less},
            {"otherwise": dice.number(0, 1)},
        ]
        return "decision", {"rows": rows}, {"a": self.percent(), "b": "c", "level": "grade"}

    def award(self, points):
        dice = self.dice
        if dice.uses("one_figure"):  # every change of the figure shows in the points
            if dice.chance(0.3):
                return "declining", {"each": 0.25}, {"count": self.count()}
            if dice.chance(0.2):
                return "achievement", {"target": self.sources.target("percent")}, {"actual": "p"}
            return "proportional", {"target": 100, "exceed": "continue"}, {"actual": self.percent()}
        if dice.uses("ties", 0.6):
            return dice.of(
                ("full", {}, {}), ("target_met", {"target": 50, "better": "higher"}, {"actual": self.percent()})
            )
        if dice.chance(0.4):
            return self.against_target()
        if points >= 1 and dice.chance(0.4):
            return self.by_table(int(points))
        match dice.of("scaled", "none_allowed", "declining", "declining", "deduction", "percentage", "graded", "base"):
            case "scaled":
                return (
                    "scaled",
                    dice.of({"worst": 40, "best": 90}, {"worst": 90, "best": 45}),
                    {"actual": self.percent()},
                )
            case "none_allowed":
                return "none_allowed", {}, {"count": self.count()}
            case "declining":
                count = self.sources.rank() if dice.uses("bloc_figures", 0.5) else self.count()
                return "declining", {"each": dice.number(0.25, 1)}, {"count": count}
            case "deduction":
                return "percent_deduction", {"each": dice.of(10, 25, 30)}, {"count": self.count()}
            case "percentage":
                rate = {"ratio": {"of": "c", "to": "e", "if_zero": 0}, "low": 0, "high": 100, "capped": True}
                return (
                    "percentage",
                    {},
                    {"value": dice.of("p", rate, {dice.of(*LISTS): ["p", dice.of("q2", rate), "q"]})},
                )
            case "graded" if points >= 2:
                return "graded", {"step": 0.1}, {"given": "g"}
            case "base" if points >= 2:
                settings = {"base": 1, "threshold": 50, "step": 10, "each": 0.5, "most": int(points)}
                return "base_and_steps", settings | self.steps(), {"value": self.percent()}
        return "full", {}, {}

    def steps(self):
        return {"better": self.dice.of("higher", "lower"), "steps_of": self.dice.of("whole", "part")}

    def change(self):
        """Return the rule of a bonus, a penalty or a veto."""
        dice, each = self.dice, self.dice.number(0.05, 1, 0.05)
        rule = dice.of("per_case", "per_case", "per_day", "if_any", "stepped", "exceed_points", "exceed_relative", "")
        match rule:
            case "per_case":
                return rule, {"each": dice.of(each, each, {"from": "g"})}, {"count": self.count()}
            case "per_day":
                days = dice.of("delay", {"sum": {"sent": 1, "due": -1}}, "registration.days_late")
                return rule, {"each": round(each / 20, 6)}, {"days": days}
            case "if_any":
                return rule, {"lose": each}, {"count": self.count()}
            case "stepped":
                settings = {"over": dice.of(50, 90), "first": each, "step": dice.of(1, 5), "each": 0.05}
                return rule, settings, {"value": self.percent()}
            case "exceed_points" | "exceed_relative":
                settings = {"target": self.target(), "per": dice.of(5, 10), "each": each, **self.steps()}
                return rule, settings, {"actual": self.percent()}
        return self.by_table(2)

    # Lines

    def ruled(self, key, points):
        """Return a rule under *key*, which is `rule` or the effect of a line."""
        rule, settings, inputs = self.award(points) if key in ("rule", "award") else self.change()
        keys = {key: f"core.{rule}", "with": settings, "from": inputs}
        if key != "veto" and points % 0.25 == 0:
            keys |= self.dice.some(0.2, round_to=0.25)
        return {name: value for name, value in keys.items() if value}

    def treatments(self, share):
        dice = self.dice
        return dice.some(share * dice.uses("gaps"), when_missing=dice.treatment(), when_invalid=dice.treatment())

    def line(self, effect, points, *, groups=GROUPS, is_share=False):
        dice = self.dice
        if groups and not is_share and dice.uses("groups", 0.45):
            line = self.group(dice.choice(groups), effect, points)
        else:
            line = self.ruled(effect, points) | self.treatments(0.25)
            if dice.uses("dates", 0.25) and not (self.sources.in_slot and effect == "award"):
                line["valid"] = dice.of({"from": "2026-07-01"}, {"to": "2026-03-31"})
        if is_share:
            line["points"] = points
        if effect != "veto":
            step = 0.05
            if "round_to" in line:  # its cap must be a multiple of that
                step = 0.25
            line |= dice.some(0.2, at_most=dice.number(0, max(points, 1), step))
        return line

    def combined(self, how, effect, points, groups):
        """Return two lines that combine by *how*."""
        is_share = effect == "award" and (how == "sum" or self.dice.chance(0.2))
        lines = [self.line(effect, points / 2 if is_share else points, groups=groups, is_share=is_share) for _ in "ab"]
        if how == "mean":
            lines[0] |= self.dice.some(0.6, weight=self.dice.of(2, 3))
        return lines

    def group(self, how, effect, points):
        groups = [] if how == "sum" else ["sum"]  # the only group that may stand inside another
        return {how: self.combined(how, effect, points, groups)}

    def changes(self, points, number):
        effects = self.dice.choices(("bonus", "penalty", "veto"), (3, 3, 1), k=number)
        return [self.line(effect, points) for effect in effects]

    def lines(self, name, points):
        dice = self.dice
        keys = dice.some(0.3, combine=dice.of(*GROUPS))
        lines = self.combined(keys["combine"], "award", points, GROUPS) if keys else [self.line("award", points)]
        lines += self.changes(points, dice.of(0, 1, 1, 2, 3))
        if dice.chance(0.3):
            dice.shuffle(lines)
        by_id = {f"{name}/{n}": line for n, line in enumerate(lines, 1)}
        awaited = [key for key, line in by_id.items() if {"award", "penalty"} & line.keys() and dice.chance(0.5)]
        for line in single_lines(line for key, line in by_id.items() if key not in awaited):
            if "award" not in line:
                line.update(dice.some(0.4, only_if=dice.of("full", *awaited)))
        return keys | {"lines": lines}

    # Indicators

    def indicator_settings(self, *, in_percent):
        """Return what a miss earns and any bonus, whose amounts may be *in_percent*."""
        dice = self.dice
        settings = dice.some(0.8, below=dice.of("nothing", "proportion", "proportion", "ratio"))
        if dice.chance(0.4):
            return settings
        if in_percent and dice.chance(0.4):
            settings |= {"each": "3%", "per": "5%", **dice.some(0.5, most="15%")}
        else:
            settings |= {"each": 0.25, **dice.some(0.6, per=5, counted=dice.of("points", "relative"), most=1.5)}
        return settings | dice.some(0.5, steps_of=dice.of("whole", "part"))

    def indicator(self):
        """Return an indicator or a ready criterion with its target."""
        dice = self.dice
        if dice.chance(0.3):
            name = dice.of(*READY)
            own = {"from": {READY[name][0]: "c"}} if dice.chance(0.4) else {}
            return {"use": name, "with": {"target": self.target()}, **own}
        figure, target = (self.percent(), self.target()) if dice.chance(0.7) else (self.count(), 1)
        return {"indicator": {"figure": figure, "better": dice.of("higher", "lower")}, "with": {"target": target}}

    def scored_indicator(self, points):
        dice, keys = self.dice, self.indicator()
        indicator = keys.get("indicator", {"figure": "c", "better": "higher"})
        keys["with"] |= self.indicator_settings(in_percent="indicator" in keys and not self.sources.in_slot)
        sources, figure = self.sources, indicator["figure"]
        is_comparable = not (sources.in_slot or sources.uses_bloc(figure) or sources.can_be_negative(figure))
        if is_comparable and dice.uses("bloc_figures", 0.5):
            target = keys["with"].pop("target")
            keys["with"]["against"] = dice.of("best", "mean")
            if indicator["better"] == "higher" and dice.chance(0.3):
                keys["with"] = {"target": target, "against": "leader"}
        if dice.chance(0.3):
            keys["lines"] = self.changes(points, 1)
        elif dice.chance(0.15):
            keys |= {"combine": "sum", "lines": [self.line("award", points / 2, is_share=True)]}
        return keys

    def scoring(self, name, points):
        """Return the keys that score a criterion or fill a slot."""
        if self.dice.uses("indicators", 0.5):
            return self.scored_indicator(points)
        if self.dice.chance(0.45) and not self.dice.uses("groups", 0.7):
            return self.ruled("rule", points)
        return self.lines(name, points)
