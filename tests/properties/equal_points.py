"""Draws years in which people enter the same few numbers of points, but differ in what lies under them.

So an answer that passes from one person to another without right shows in a result or a message.
Each criterion is named for its sort, and reads the figure of the same name.
"""

import re
from random import Random

import covenant_rules as cr

PERCENT = {"title": "Rate", "unit": "percent", "low": 0, "high": 100}
COUNT = {"title": "Cases", "unit": "count", "low": 0, "high": 3}
HEAD = {
    "edition": "2026",
    "title": "Staff",
    "source": "Drawn",
    "when_missing": "pending",
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
}
PEOPLE = [f"u{number}" for number in range(8)]
FORMER_UNITS = ["x", "y"]
SORTS = ["target", "compared", "dated", "lapsing", "amended", "built_in", "jury", "slot", "linked", "merged"]
POSSIBLE_POINTS = [8, 8, 8, 7.25]
DOUBTFUL_POINTS = [0, 10, 12, -2]


def rate(source):
    return {"award": "core.percentage", "from": {"value": source}}


def per_case(effect, source, **keys):
    return {effect: "core.per_case", "with": {"each": 1}, "from": {"count": source}, **keys}


def lines_of(sort):
    """Return the lines of a criterion. Those that tell its sort change which points are possible."""
    match sort:
        case "target":
            settings = {"target": "registered", "exceed": "stop"}
            return [{"award": "core.proportional", "with": settings, "from": {"actual": sort}}]
        case "compared":  # only the bloc's best figure is read, which the others may have reported
            return [rate(sort), per_case("bonus", {"bloc": "maximum", "of": "compared_cases"})]
        case "dated":
            return [rate(sort), per_case("bonus", "dated_cases", valid={"to": "2026-07-31"})]
        case "lapsing":
            return [rate(sort) | {"valid": {"to": "2026-07-31"}}]
        case "built_in":
            return [rate(sort), per_case("bonus", "registration.periods_worked")]
        case "jury":
            return [rate({"mean": ["first_mark", "second_mark"]})]
    late = per_case("penalty", f"{sort}_cases", when_missing="zero", when_invalid="zero")
    return [rate(sort) | {"when_invalid": "zero"}, late, per_case("bonus", "praised", when_invalid="zero")]


def figures_of(sort):
    if sort == "jury":
        return ["first_mark", "second_mark"]
    if sort in ("target", "lapsing", "built_in", "slot"):
        return [sort]
    return [sort, f"{sort}_cases", *["praised"] * (sort not in ("compared", "dated"))]


def measure_of(figure):
    measure = COUNT if figure.endswith(("_cases", "praised")) else PERCENT
    special = {
        "target": {"low": 40},
        "first_mark": {"juror": PEOPLE[1]},
        "second_mark": {"juror": True},
        "merged": {"merge": "mean"},
        "merged_cases": {"merge": "maximum"},
    }
    return measure | special.get(figure, {})


def at(key, period):
    return f"{key}@{period}" if period else key


def rows_of(name, stage, entries):
    head = {"unit": name, "stage": stage, "note": "Meeting | reason"}
    return [head | {"measure": key, "value": value} for key, value in entries.items()]


class EqualPoints:
    """A year that has the criteria `plain`, `other`, *sort*, and perhaps one more."""

    def __init__(self, sort, seed):
        self.dice = dice = Random(f"{sort} {seed}")
        self.sorts = list(dict.fromkeys(["plain", "other", sort, dice.choice(["plain", *SORTS])]))
        self.periods = ["q1", "q2", "q3", "q4"] if seed % 4 < 3 or "amended" in self.sorts else [None]
        self.stages = ["self", "final"] if seed % 2 else ["final"]
        self.has_posts = self.chance(0.2)
        self.covenant = self._covenant()
        self.units = [self._registration(name) for name in PEOPLE]
        self.rows = [row for unit in self.units for row in self._reports(unit["unit"], "slots" in unit)]
        self.links = {}
        if "merged" in self.sorts:
            self._merge()
        if "linked" in self.sorts:
            self._link()

    def load(self):
        registrations = {"covenant": "staff", "units": self.units}
        return cr.load(self.covenant, registrations=registrations, reports=self.rows, **self.links)

    def mend(self):
        """Take out refused entries until the year loads, so that it has results to compare."""
        while True:
            try:
                self.load()
            except cr.SpecError as error:
                paths = [problem.span.path for problem in error.diagnostics if problem.severity == "error"]
                refused = {int(re.match(r"\[(\d+)\]", path)[1]) for path in paths}  # such as `[5].value`
                self.rows = [row for position, row in enumerate(self.rows) if position not in refused]
            else:
                return

    def chance(self, share):
        return self.dice.random() < share

    def _covenant(self):
        first, *others = map(self._criterion, self.sorts)
        contents = [
            {"id": name, "title": name, "points": 10 * len(criteria), "criteria": criteria, "not_applicable": "rescale"}
            for name, criteria in (("A", [first]), ("B", others))
        ]
        if "amended" in self.sorts:  # another criterion takes its place
            others.append(self._criterion("successor") | {"valid": {"from": "2026-07-01"}})
            self.sorts.append("successor")
        contents[1]["limits"] = {"bonus": 1, "penalty": 2}  # these caps see how the points are divided
        covenant = HEAD | {
            "covenant": "staff",
            "rounding": {"decimals": 1, "mode": "half_up", "at": self.dice.choice(["total", "criterion"])},
            "measures": {figure: measure_of(figure) for sort in self.sorts for figure in figures_of(sort)},
            "contents": contents,
        }
        if self.periods != [None]:
            covenant["periods"] = cr.model.periods_of(2026, "quarter")
        if len(self.stages) > 1:
            covenant["corrects"] = {"final": "self"}
        if self.has_posts:
            covenant["posts"] = {"clerk": ["A"], "leader": ["other"]}
        return covenant

    def _criterion(self, sort):
        criterion = {"id": sort, "title": sort, "points": 10, "not_applicable": self.dice.choice(["rescale", "full"])}
        if sort == "slot":
            return criterion | {"registered": {"unfilled": "pending"}}
        if sort == "amended":
            criterion["valid"] = {"to": "2026-06-30"}
        lines = [{"id": f"{sort}_{number}"} | line for number, line in enumerate(lines_of(sort))]
        return criterion | {"lines": lines}

    def _registration(self, name):
        unit = {"unit": name, "title": f"Person {name}"}
        if self.chance(0.3):
            unit["active"] = {"from": self.dice.choice(["2026-07-01", "2026-08-15"])}
        if self.has_posts:
            unit["post"] = self.dice.choice(["clerk", "leader"])
        if "target" in self.sorts:
            unit["targets"] = {"target_0": {"target": self.dice.choice([50, 80, 100])}}
        if "slot" in self.sorts and self.chance(0.7):
            extra = [per_case(effect, "praised") for effect in ("bonus", "penalty") if self.chance(0.5)]
            unit["slots"] = {"slot": {"lines": [rate("slot"), *extra]}}
        return unit

    def _reports(self, name, has_slot):
        earlier = {}
        for position, stage in enumerate(self.stages):
            entries = {}
            for sort in self.sorts:
                for period in self.periods:
                    if self.chance(0.1 if position else 0.9):
                        entries |= self._points(sort, period)
            if self.chance(0.7):
                entries |= self._unusual_entries(has_slot)
            if self.chance(0.4):  # the correction withdraws what lay under the points
                entries |= {key: "no" for key in earlier if key.startswith(("waiver:", "invalid:", "not_applicable:"))}
            earlier = entries
            yield from rows_of(name, stage, entries)

    def _points(self, sort, period):
        kind = "agreed" if self.chance(0.04) else "points"
        points = self.dice.choice(DOUBTFUL_POINTS if self.chance(0.15) else POSSIBLE_POINTS)
        return {at(f"{kind}:{sort}", period): points}

    def _unusual_entries(self, has_slot):
        """Return one kind of entry that may lie under points, so that no other hides what it does."""
        sort = self.dice.choice(self.sorts)
        period = self.dice.choice(self.periods)
        figures = figures_of(sort if sort != "slot" or has_slot else "plain")
        values = {at(each, period): 80 if measure_of(each)["unit"] == "percent" else 1 for each in figures}
        figure = self.dice.choice(list(values))
        kinds = [
            values,
            {figure: values[figure]},
            {figure: values[figure], f"invalid:{figure}": "yes"},
            {at(f"waiver:{self.dice.choice(['plain', 'other'])}_1", period): "yes"},
            {at(f"not_applicable:{self.dice.choice([sort, 'A'])}", self.dice.choice([None, period])): "yes"},
            {at(f"{self.dice.choice(['points', 'agreed'])}:A", period): 8},
            {f"agreed:{sort}": 8},
        ]
        if period:
            kinds.append({f"not_applicable:@{period}": "yes"})
        if "first_mark" in self.covenant["measures"]:
            kinds.append({at("not_applicable:first_mark", period): "yes"})
        return self.dice.choice(kinds)

    def _merge(self):
        """Let the last person stand for two former units, whose figures lie under its points."""
        self.units[-1]["merged_from"] = FORMER_UNITS
        self.units[-1].pop("active", None)
        figures = {at("merged_cases", period): 2 for period in self.periods}
        figures |= {at("merged", period): 100 for period in self.periods}
        for name in FORMER_UNITS:
            self.rows += rows_of(name, self.stages[-1], figures)

    def _link(self):
        """Take `linked` from a year in which only some people took part, and some of those lack a figure."""
        parts = [cr.Criterion(name, name, 50, rule="core.percentage") for name in ("early", "late")]
        people = self.dice.sample(PEOPLE, 4)
        rows = [{"unit": name, "early": 20, "late": self.dice.choice([None, 100])} for name in people]
        units = [cr.model.Registration(name, f"Person {name}") for name in people]
        source = cr.load(cr.covenant_of("Source", parts), registrations=units, reports=rows)
        figures = {at("linked", period): cr.model.Link(from_="source", take="points") for period in self.periods}
        match = {name: [] for name in PEOPLE if name not in people}
        links = cr.model.Links(sources={"source": cr.model.Source(match=match)}, figures=figures)
        self.links = {"links": links, "sources": {"source": source}}
