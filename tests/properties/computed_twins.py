"""Draws a year twice: with a `figure` that sources two or three deep compute, and with that figure reported.

The reported values are worked out from the written sources. All sources here are in per cent.
"""

from fractions import Fraction
from statistics import mean, median

from attrs import evolve
from tests.properties.link_draws import award, periods_of
from tests.properties.longhand import copy_of
from tests.properties.short_forms import restate_scale
from tests.support.years import core

from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._testing.years.drawing import REASON, Drawing
from covenant_rules._testing.years.links import SOURCE_NAME
from covenant_rules._testing.years.strategy import draw_year
from covenant_rules._testing.years.year import report_row

DECIMALS = 4
REPORTED = {"title": "figure", "unit": "percent", "low": -(10**7), "high": 10**7, "decimals": DECIMALS}
ATTEMPTS = 40
METHODS = {
    "mean": mean,
    "median": median,
    "least": min,
    "greatest": max,
    "mean_without_extremes": lambda values: mean(sorted(values)[1:-1] or values),
}


class UnreportableError(Exception):
    """No report could state the figure: a ratio passes its limits, or the figure has too many decimals."""


def value_of(source, measures, inputs):
    """Return the value of a written *source*; that of an absent juror is None."""

    def value(inner):
        return value_of(inner, measures, inputs)

    match source:
        case str() if source in inputs:
            return inputs[source]
        case str():
            return value(measures[source])
        case {"rule": "core.achievement", "with": settings, "from": {"actual": actual}}:
            return settings["points"] * min(value(actual) / settings["target"], Fraction(1))
        case {"from": inner}:
            return value(inner)
        case {"sum": weights}:
            return sum(weight * value(name) for name, weight in weights.items())
        case {"count": answers}:
            return sum(map(value, answers))
        case {"ratio": ratio, "low": low, "high": high}:
            part, whole = value(ratio["of"]), value(ratio["to"])
            share = 100 * part / whole if whole else ratio["if_zero"]
            if not source.get("capped") and not low <= share <= high:
                raise UnreportableError
            return Fraction(min(max(share, low), high))
    ((method, operands),) = source.items()
    return METHODS[method]([mark for mark in map(value, operands) if mark is not None])


class Figure:
    """A drawn `figure`: the *measures* that declare it, and the *options* that a unit may report for each input."""

    def __init__(self, tape):
        self.tape = tape
        self.measures = {}
        self.options = {}
        self.measures["figure"] = {"title": "figure", "from": self.source(tape.of((2, 2, 3)))}

    def declare(self, keys):
        name = f"f{len(self.measures)}"
        self.measures[name] = {"title": name, **keys}
        return name

    def reported(self, options, **keys):
        name = self.declare(keys)
        self.options[name] = [None if option is None else Fraction(option) for option in options]
        return name

    def count(self):
        return self.reported((0, 1, 2, 3, 4, 5, 8), unit="count", low=0, high=8)

    def percent(self):
        decimals, options = self.tape.of(((0, (0, 40, 70, 100)), (1, ("12.5", 50, "89.5"))))
        return self.reported(options, unit="percent", low=0, high=100, decimals=decimals)

    def ratio(self, part, whole):
        limits = {"low": self.tape.of((0, 20)), "high": self.tape.of((100, 120)), "capped": True}
        if self.tape.one_in(3):
            limits = {"low": 0, "high": 400}
        return {"ratio": {"of": part, "to": whole, "if_zero": self.tape.of((60, 100))}, **limits}

    def source(self, depth):
        tape = self.tape
        if depth == 0:
            return self.percent()
        if depth == 1:
            if tape.one_in(6):
                answers = [self.reported((0, 1), unit="yes_no") for _ in range(2)]
                return self.ratio({"count": answers}, self.count())
            return self.ratio(self.count(), self.count())
        kind = tape.of(("sum", "ratio", "rule", "jury", "list", "list"))
        if kind == "rule":  # it takes no figure below 0
            actual = self.source(1) if depth == 2 else self.ratio(self.source(1), self.percent())
            settings = {"target": 100, "points": 80}
            return self.declare(
                {"unit": "percent", "rule": "core.achievement", "with": settings, "from": {"actual": actual}}
            )
        first = self.operand(depth - 1)
        if kind == "ratio":
            # Only the outermost divides by a ratio: a sum over such a figure has no limits, which a jury needs.
            return self.ratio(first, self.operand(1) if depth == 3 else self.percent())
        operands = [first, self.operand(tape.below(depth))]
        if kind == "sum":
            return {"sum": {self.named(operand): tape.of((1, -1, Fraction(1, 2))) for operand in operands}}
        method = tape.of(list(METHODS))
        if kind == "jury":
            operands.append(self.reported((None, 40, 70), unit="percent", low=0, high=100, juror=True))
        elif method == "mean_without_extremes" or tape.one_in(3):
            operands.insert(0, self.percent())
        return {method: operands}

    def operand(self, depth):
        source = self.source(depth)
        return self.named(source) if self.tape.one_in(3) else source

    def named(self, source):
        return source if isinstance(source, str) else self.declare({"from": source})

    def draw_report(self):
        """Return inputs, and the value that follows from them."""
        for _ in range(ATTEMPTS):
            inputs = {name: self.tape.of(options) for name, options in self.options.items()}
            try:
                value = value_of("figure", self.measures, inputs)
            except UnreportableError:
                continue
            if round(value, DECIMALS) == value:
                return inputs, value
        raise UnreportableError


def draw_figure(tape, year):
    """Return a figure, and its inputs and value by unit and period."""
    places = [(unit["unit"], period) for unit in year.registrations["units"] for period in periods_of(year)]
    while True:
        figure = Figure(tape)
        try:
            reports = {place: figure.draw_report() for place in places}
        except UnreportableError:
            continue
        # Caps can make a figure constant. That is known even without a report, unlike a reported one.
        if len({value for _, value in reports.values()}) > 1:
            return figure, reports


def draw_twins(tape):
    """Return the year with the figure computed, the year with it reported, and whether a unit lacks the figure."""
    year = draw_year(tape, core(), units=tape.of((3, 4)), largest=1)
    drawing = Drawing(tape, year.registry, frozenset())
    figure, reports = draw_figure(tape, year)
    values = sorted({value for _, value in reports.values()})
    criteria = add_criteria(drawing, year, values)
    add_tie_breaker_and_awards(drawing, year, values)

    exempt, other = (unit["unit"] for unit in year.registrations["units"][:2])
    exemptions = tape.of((criteria, criteria[:1]))
    year.rows.extend(report_row(exempt, f"not_applicable:{name}", "yes", REASON) for name in exemptions)
    gaps = {exempt: tape.of((None, "blank")), other: tape.of((None, None, None, "blank", "rejected"))}

    computed, reported = copy_of(year), copy_of(year)
    computed.covenant["measures"].update(figure.measures)
    reported.covenant["measures"]["figure"] = REPORTED
    for (unit, period), (inputs, value) in reports.items():
        computed.rows.extend(rows_of(unit, period, inputs, gaps.get(unit)))
        reported.rows.extend(rows_of(unit, period, {"figure": value}, gaps.get(unit)))
    return computed, reported, any(gaps.values())


def rows_of(unit, period, values, gap):
    if gap == "blank":
        return
    for name, value in values.items():
        key = id_at_period(name, period)
        if value is None:
            yield report_row(unit, f"not_applicable:{key}", "yes", REASON)
            continue
        yield report_row(unit, key, value)
        if gap == "rejected":
            yield report_row(unit, f"invalid:{key}", "yes", REASON)


def written(value):
    """Return *value* with all its decimals, so that 109.375 is not taken for thousands."""
    return f"{float(value):.{DECIMALS}f}"


def telling_apart(source, values):
    """Return a rule that gives each of *values* points of its own, and none to any other value."""
    table = {written(value): points for points, value in enumerate(values, start=1)}
    return {"rule": "core.banded", "with": {"table": table | {"otherwise": 0}}, "from": {"value": source}}


def add_criteria(drawing, year, values):
    """Add a content whose criteria use the figure in one or two ways, and return their ids."""
    tape = drawing.tape
    year.covenant["measures"]["beside"] = REPORTED | {"title": "beside"}
    for unit in year.registrations["units"]:
        keys = [id_at_period("beside", period) for period in periods_of(year)]
        year.rows.extend(report_row(unit["unit"], key, tape.of(values)) for key in keys)

    def meeting(actual, target):
        settings = {"target": {"from": target}, "better": tape.of(("higher", "lower"))}
        return {"rule": "core.target_met", "with": settings, "from": {"actual": actual}}

    uses = (
        telling_apart("figure", values),
        telling_apart({"greatest": ["figure", "beside"]}, values),
        telling_apart({"bloc": "rank_lowest_first", "of": "figure"}, [Fraction(1), Fraction(2), Fraction(3)]),
        meeting("beside", "figure"),
        meeting("figure", {"bloc": tape.of(("maximum", "minimum", "mean", "median")), "of": "figure"}),
    )
    names = ["uses.1", "uses.2"][: tape.of((1, 2, 2))]
    criteria = []
    for name in names:
        criterion = {"id": name, "title": name, "points": 8, "not_applicable": tape.of(("zero", "full", "drop"))}
        criteria.append(criterion | tape.of(uses) | {"when_invalid": tape.of(drawing.when_missing_options)})
    year.covenant["contents"].append({"id": "uses", "title": "Uses", "points": 8 * len(names), "criteria": criteria})
    restate_scale(year.covenant)
    return names


def add_tie_breaker_and_awards(drawing, year, values):
    tape = drawing.tape
    covenant = year.covenant
    covenant["measures"]["standing"] = {"title": "standing", "from": {"bloc": "rank_highest_first", "of": "figure"}}
    if "periods" not in covenant and tape.one_in(2):
        covenant["limits"] = {"ceiling": 1}  # so that most units tie
        covenant["ranking"]["tie_breakers"] = [tape.of(({"lowest": "standing"}, {"highest": "figure"}))]
    if year.awards:
        first = {"of": id_at_period("standing", tape.of(periods_of(year))), "is": "1"}
        enough = {"of": "figure", "over": "maximum", "is": f">= {written(tape.of(values))}"}
        year.awards["awards"] += [award("first", {"measure": first}), award("enough", {"measure": enough})]


def province_over(source):
    """Return a year of the same units, which links the figure of *source*, with a default of -1."""
    rule = telling_apart("figure", [Fraction(-1)])
    criterion = {"id": "1.1", "title": "Một", "points": 1, **rule}
    covenant = {key: source.covenant[key] for key in ("covenant", "edition", "title", "rounding", "when_missing")}
    covenant["ranking"] = {"method": "dense", "precision": "exact", "ties": "shared"}
    covenant["measures"] = {"figure": REPORTED}
    covenant["contents"] = [{"id": "1", "title": "Một", "points": 1, "criteria": [criterion]}]
    link = {"from": SOURCE_NAME, "take": "figure", "of": id_at_period("figure", periods_of(source)[0]), "default": -1}
    units = [{"unit": unit["unit"], "title": unit["title"]} for unit in source.registrations["units"]]
    return evolve(
        source,
        covenant=covenant,
        registrations={"covenant": covenant["covenant"], "units": units},
        awards=None,
        rows=[],
        tasks=[],
        links={"sources": {SOURCE_NAME: {}}, "figures": {"figure": link}},
        sources={SOURCE_NAME: source},
    )
