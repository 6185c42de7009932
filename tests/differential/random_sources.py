"""Random sources up to three deep, with the measures that they need."""

from __future__ import annotations

from tests.differential.shorthands import TASK_RATES, is_of_the_bloc, nested

ANSWERS = ("y", "y2", "y3")
MARKS = ("m1", "m2", "m3", "m4")
PERCENT = {"unit": "percent", "low": 0, "high": 100}
DATE = {"unit": "date", "low": "2026-01-01", "high": "2026-12-31"}
LEVEL = {"unit": "level", "names": ["none", "some", "all"]}
MEASURES = {
    **dict.fromkeys(("p", "p2"), PERCENT | {"decimals": 1}),
    **dict.fromkeys(("q", "q2"), PERCENT),
    **{name: {"unit": "count", "low": 0, "high": 8} for name in ("c", "c2", "e", "e2")},
    **{answer: {"unit": "yes_no"} for answer in ANSWERS},
    # The first two jurors are units, whose marks for themselves do not count.
    **{mark: PERCENT | {"juror": f"u{n}" if n <= 2 else True} for n, mark in enumerate(MARKS, 1)},
    "delay": {"unit": "day", "low": 0, "high": 9},
    "g": {"unit": "points", "low": 0, "high": 2, "decimals": 1},
    "grade": LEVEL,
    "sent": DATE,
    "due": DATE,
}
TWINS = {"p": "p2", "q": "q2", "c": "c2", "e": "e2", "y": "y2"}  # what a copy may read instead
LISTS = ("mean", "median", "least", "greatest", "mean_without_extremes")


class Sources:
    """Draws sources. Those with a name are kept in `measures`, and are drawn again now and then."""

    def __init__(self, dice):
        self.dice = dice
        self.in_slot = False  # a unit's filling is drawn, and no longer the covenant
        self.measures = {name: dict(measure) for name, measure in MEASURES.items()}
        self.names = {"percent": [], "count": []}
        for name in ("p", "q", "c", "e", "delay"):
            if dice.uses("mergers", 0.9):
                self.measures[name]["merge"] = dice.of("sum", "sum", "mean", "maximum", "minimum")

    def declare(self, measure):
        name = f"f{len(self.measures) - len(MEASURES) + 1}"
        self.measures[name] = measure
        return name

    def named(self, source, kind):
        if isinstance(source, str):
            return source
        self.names[kind].append(self.declare({"from": source}))
        return self.names[kind][-1]

    def uses_bloc(self, source):
        return any(map(is_of_the_bloc, nested([source], self.measures)))

    def can_be_negative(self, source):
        computed = [inner for inner in nested([source], self.measures) if isinstance(inner, dict)]
        return any(weight < 0 for inner in computed for weight in inner.get("sum", {}).values())

    def can_pass_limits(self, source):
        if isinstance(source, str):
            measure = self.measures.get(source, {})
            if "rule" in measure:
                return "high" in measure
            return "from" in measure and self.can_pass_limits(measure["from"])
        return "ratio" in source and (source["low"] > 0 or ("capped" not in source and source["high"] < 800))

    def depth(self):
        if self.dice.uses("one_figure"):
            return self.dice.of(1, 2, 2, 3)
        return self.dice.of(0, 1, 2, 2, 3) if self.dice.uses("nesting") else self.dice.of(0, 0, 1)

    def for_line(self, kind, risk=0.1):
        """Return a source for a line's `from`. With the chance *risk* it may pass its limits, which stops the year."""
        while True:
            source = self.draw(kind, self.depth())
            if not self.can_pass_limits(source) or self.dice.chance(risk):
                return source

    def compared(self, kind, depth):
        """Return a source for the `of` of a figure of the bloc. A slot can compare only what all units report."""
        if self.in_slot:
            return self.dice.of("p", "q") if kind == "percent" else self.dice.of("c", "e")
        while True:
            source = self.draw(kind, depth)
            if not self.uses_bloc(source):
                return source

    def draw(self, kind, depth):
        """Return a source of the *kind* `percent` or `count`."""
        if depth <= 0:
            return self.reported(kind)
        if self.names[kind] and self.dice.chance(0.2):
            return self.dice.choice(self.names[kind])
        source = self.computed(kind, depth - 1)
        return self.named(source, kind) if self.dice.chance(0.3) else source

    def reported(self, kind):
        dice = self.dice
        if kind == "percent":
            return dice.choice(TASK_RATES) if dice.uses("tasks", 0.4) else dice.of("p", "q")
        if dice.uses("slots", 0.15):
            return dice.of("registration.unfilled", "registration.below_floor")
        if dice.uses("periods", 0.1):
            return dice.of("registration.periods", "registration.periods_worked")
        return dice.of("c", "e")

    def computed(self, kind, depth):
        dice = self.dice
        if dice.uses("bloc_figures", 0.25):
            return self.of_the_bloc(kind, depth)
        if kind == "percent" and dice.uses("juries", 0.3):
            beside = [self.draw(kind, depth)] if dice.chance(0.5) else []
            return {dice.of(*LISTS): [*MARKS[: dice.randint(3, 4)], *beside]}
        if kind == "percent" and dice.chance(0.4):
            return self.ratio(depth) if dice.chance(0.75) else self.ruled_percent(depth)
        if kind == "count" and dice.chance(0.3):
            return {"count": [self.answer(depth), *dice.of([], ["y3"], ["y2", "y3"])]}
        how = dice.of("sum", *LISTS)
        operands = [self.draw(kind, depth), self.draw(kind, dice.randint(0, depth))]
        if how == "sum":
            first, second = (self.named(operand, kind) for operand in operands)
            return {"sum": {second: dice.of(0.5, 1, -1 if kind == "percent" else 2), first: 1}}
        if how == "mean_without_extremes" or dice.chance(0.2):
            operands.append(self.reported(kind))
        dice.shuffle(operands)
        return {how: operands}

    def of_the_bloc(self, kind, depth):
        figure = self.compared(kind, depth)
        return {"bloc": self.dice.of("maximum", "minimum", "mean", "median"), "of": figure}

    def rank(self):
        figure = self.compared(self.dice.of("percent", "count"), min(2, self.depth()))
        return {"bloc": self.dice.of("rank_highest_first", "rank_lowest_first"), "of": figure}

    def ratio(self, depth):
        dice = self.dice
        ratio = {"of": "c", "to": "e", "if_zero": dice.of(0, 100)}
        if depth:
            kind = dice.of("percent", "count")
            ratio |= {"of": self.draw(kind, depth), "to": self.draw(kind, depth)}
            if dice.uses("bloc_figures", 0.3):
                ratio["to"] = {"bloc": "sum", "of": self.compared(kind, depth - 1)}
        elif dice.chance(0.15) and not dice.uses("mergers"):
            return {"ratio": ratio, "low": 0, "high": 800}
        low = 20 if ratio["if_zero"] and dice.chance(0.6) else 0
        return {"ratio": ratio, "low": low, "high": dice.of(100, 120), **dice.some(0.65, capped=True)}

    def target(self, kind):
        """Return a setting that comes from a figure."""
        depth = min(2, self.depth())
        if self.dice.uses("bloc_figures", 0.6):
            return {"from": self.of_the_bloc(kind, depth)}
        return {"from": self.named(self.draw(kind, depth), kind)}

    def ruled_percent(self, depth):
        measure = {"unit": "percent", "from": {"actual": self.draw("percent", depth)}}
        if self.dice.chance(0.5):
            measure |= {"rule": "core.achievement", "with": {"points": 100, "target": self.target("percent")}}
        else:
            measure |= {"rule": "core.proportional", "with": {"points": 100, "target": 50, "exceed": "continue"}}
            measure |= self.dice.of({}, {"low": self.dice.of(0, 20), "high": 120})
        self.names["percent"].append(self.declare(measure))
        return self.names["percent"][-1]

    def answer(self, depth):
        if not depth:
            return "y"
        settings = {"target": 50, "better": self.dice.of("higher", "lower")}
        inputs = {"actual": self.draw("percent", depth - 1)}
        return self.declare({"unit": "yes_no", "rule": "core.target_met", "with": settings, "from": inputs})

    def level(self, depth):
        if not depth:
            return "grade"
        rows = [{"when": {"a": ">= 80"}, "value": "all"}, {"when": {"a": ">= 40"}, "value": "some"}]
        settings = {"rows": [*rows, {"otherwise": "none"}]}
        inputs = {"a": self.draw("percent", depth - 1)}
        return self.declare(LEVEL | {"rule": "core.decision", "with": settings, "from": inputs})
