"""Years on one covenant of three criteria, whose points are worked out here by hand.

The figures have few values, so units often tie, and a missing figure has few completions.
"""

from fractions import Fraction
from functools import cache
from itertools import product

from attrs import evolve, frozen
from tests.differential.independent import RULES, rounded
from tests.properties.award_reference import READY_CONDITIONS, READY_QUOTAS, VETO_LINE, Meeting, Unit
from tests.properties.shrinking import shrinking
from tests.support.refusals import opened
from tests.support.years import core, load_without_lints

import covenant_rules as cr
from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._testing.years.covenant import ROUNDING_MODES
from covenant_rules._testing.years.drawing import COVENANT_ID, Drawing
from covenant_rules._testing.years.year import BlocYear, report_row
from covenant_rules.plugin import Citation, Sector

YEAR = 2026
HIGHEST = {"result": 4, "meetings": 2, "files": 3, "late": 2, "scandals": 1}
STANDARDS = {"1": 6, "1.1": 4, "1.2": 2, "2": 4, "2.1": 4}
LEVELS = {"contents": ("1", "2"), "criteria": ("1.1", "1.2", "2.1")}
BONUS_CAP = 2
MONTHS_FROM = {"2026-01-01": 12, "2026-07-01": 6, "2026-09-16": 3 + Fraction(16, 31)}
TIE_BREAKERS = ("bonus", "penalty", {"points": "1"}, {"highest": "files"}, {"lowest": "meetings"})

SLOT = {"unfilled": "pending", "with": {"below": "proportion", "each": 1}}
LINES = [
    {"award": "core.proportional", "with": {"target": 3, "exceed": "stop"}, "from": {"actual": "files"}},
    {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "late"}},
    {"id": VETO_LINE, "veto": "core.if_any", "with": {"lose": 1}, "from": {"count": "scandals"}},
]
TARGET = {"id": "1.1", "title": "Own target", "points": 4, "registered": SLOT, "limits": {"bonus": BONUS_CAP}}
MEETINGS = {
    "id": "1.2",
    "title": "Meetings",
    "points": 2,
    "not_applicable": "drop",
    "rule": "core.per_case",
    "with": {"each": 1},
    "from": {"count": "meetings"},
}
FILES = {"id": "2.1", "title": "Files", "points": 4, "lines": LINES, "limits": {"floor": 0}}
COVENANT = {
    "covenant": COVENANT_ID,
    "edition": str(YEAR),
    "title": "Small covenant",
    "year": {"from": "2026-01-01", "to": "2026-12-31"},
    "when_missing": "pending",
    "combine": "sum",
    "measures": {
        name: {"title": f"Count of {name}", "unit": "count", "low": 0, "high": high} for name, high in HIGHEST.items()
    },
    "contents": [
        {"id": "1", "title": "Tasks", "points": 6, "criteria": [TARGET, MEETINGS]},
        {"id": "2", "title": "Service", "points": 4, "criteria": [FILES]},
    ],
}


@cache
def registry():
    """Return the core rules, and a sector with the ready quotas and conditions that the reference knows."""
    sector = Sector("desk", vi="Một cửa", en="Front desk", api=1)
    source = Citation("A made-up regulation", read="text")
    for name, limit in READY_QUOTAS.items():
        sector.quota(name.removeprefix("desk."), vi=name, en=name, source=source, limit=limit)
    for name, when in READY_CONDITIONS.items():
        sector.condition(name.removeprefix("desk."), vi=name, en=name, source=source, when=when)
    return Registry.of(sector)


@frozen
class Body:
    """One unit's registration and figures; an exempt one is exempt from the meetings."""

    target: int
    better: str
    figures: dict
    is_exempt: bool
    is_ranked: bool
    since: str
    bloc: str


@frozen
class SmallYear:
    rounding: dict
    ranking: dict
    bodies: dict
    policy: dict

    def load(self):
        covenant = COVENANT | {"rounding": self.rounding, "ranking": self.ranking}
        units = [registration_of(name, body) for name, body in self.bodies.items()]
        rows = []
        for name, body in self.bodies.items():
            rows += [report_row(name, measure, str(value)) for measure, value in body.figures.items()]
            if body.is_exempt:
                rows.append(report_row(name, "not_applicable:1.2", "yes", "No meetings"))
        registrations = {"covenant": COVENANT_ID, "units": units}
        return load_without_lints(BlocYear(covenant, registrations, self.policy, rows, [], registry()))

    def conclude(self):
        """Decide the year even if its drawn policy contradicts itself, as the replay of an old record would."""
        return apply_policy(cr.score(evolve(opened(self.load), refusals=())))

    def with_figures(self, name, **figures):
        """Return the year with other figures of one unit; None withholds a figure."""
        body = self.bodies[name]
        reported = {measure: value for measure, value in (body.figures | figures).items() if value is not None}
        return evolve(self, bodies=self.bodies | {name: evolve(body, figures=reported)})

    def worse_and_better(self, name, measure):
        """Return two years that differ by one step in one figure of a unit, the worse first."""
        body = self.bodies[name]
        low = min(body.figures[measure], HIGHEST[measure] - 1)
        years = [self.with_figures(name, **{measure: value}) for value in (low, low + 1)]
        if measure in ("late", "scandals") or (measure == "result" and body.better == "lower"):
            years.reverse()
        return years

    def completions(self):
        """Yield the year with every combination of values of its missing figures."""
        missing = [
            (name, measure) for name, body in self.bodies.items() for measure in HIGHEST if measure not in body.figures
        ]
        for values in product(*(range(HIGHEST[measure] + 1) for _, measure in missing)):
            year = self
            for (name, measure), value in zip(missing, values, strict=True):
                year = year.with_figures(name, **{measure: value})
            yield year

    def reference(self):
        units = {name: score_by_hand(body, self) for name, body in self.bodies.items()}
        return Meeting(self.policy, units, self.ranking["method"], YEAR)


def states_of(conclusions):
    return {(verdict.name, verdict.who): str(verdict.state) for verdict in conclusions.verdicts}


def registration_of(name, body):
    filling = {
        "title": "Result",
        "indicator": {"figure": "result", "better": body.better},
        "with": {"target": body.target},
    }
    unit = {
        "unit": name,
        "title": f"Unit {name}",
        "bloc": body.bloc,
        "active": {"from": body.since},
        "slots": {"1.1": filling},
    }
    if not body.is_ranked:
        unit |= {"ranked": False, "because": "A special unit"}
    return unit


def score_by_hand(body, year):
    """Return a unit of the reference, with every number that a condition or a tie-breaker may ask for."""
    figures = {measure: Fraction(value) for measure, value in body.figures.items()}
    settings = {"target": body.target, "better": body.better, "each": 1, "per": 1, "steps_of": "part"}
    bonus = min(RULES["exceed_points"](figures["result"], settings, 0), BONUS_CAP)
    for_target = RULES["towards_target"](figures["result"], settings, Fraction(4)) + bonus
    for_files = 4 * figures["files"] / 3
    penalty = min(figures["late"], for_files)
    service = for_files - penalty

    shares = {"1.1": for_target / 4, "2": service / 4, "2.1": service / 4}
    if body.is_exempt:  # The share in what applies stands in for the exempt criterion.
        total = for_target + service
        shares |= {"1": for_target / 4, "1.2": for_target / 4}
    else:
        total = for_target + figures["meetings"] + service
        shares |= {"1": (for_target + figures["meetings"]) / 6, "1.2": figures["meetings"] / 2}

    def at(precision, points):
        if precision == "exact":
            return points
        decimals = year.rounding["decimals"] if precision == "rounded" else precision
        return rounded(points, decimals, year.rounding["mode"])

    numbers = {
        ("points", ""): at(year.policy["compare"], total),
        ("without_bonus", ""): at(year.policy["compare"], total - bonus),
        ("months", ""): MONTHS_FROM[body.since],
    }
    for part, share in shares.items():
        numbers["points", part] = share * STANDARDS[part]
        numbers["percent", part] = share * 100
    for level, parts in LEVELS.items():
        numbers["weakest", level] = min(numbers["percent", part] for part in parts)
    for kind, measure in product(("measure", "sum", "mean", "minimum", "maximum"), figures):
        numbers[kind, measure] = figures[measure]

    values = (bonus, -figures["late"], numbers["points", "1"], figures["files"], -figures["meetings"])
    tie_breakers = [values[TIE_BREAKERS.index(name)] for name in year.ranking["tie_breakers"]]
    key = (at(year.ranking["precision"], total), *tie_breakers)
    exempt_from = ("1.2",) if body.is_exempt else ()
    return Unit(body.bloc, key if body.is_ranked else None, numbers, figures["scandals"] > 0, exempt_from)


def small_years(draw_awards):
    """Return the strategy for complete years whose `awards.yaml` comes from *draw_awards*."""
    return shrinking(lambda tape: draw_small_year(tape, draw_awards))


def draw_small_year(tape, draw_awards):
    drawing = Drawing(tape, core(), frozenset())
    method = tape.of(("competition", "dense", "ordinal"))
    rounding = {"decimals": tape.below(2), "mode": tape.of(ROUNDING_MODES), "at": "total"}
    ranking = {
        "method": method,
        "precision": tape.of(("rounded", "exact", 0)),
        "ties": "listed" if method == "ordinal" else "shared",
        "tie_breakers": drawing.subset(TIE_BREAKERS, 6),
    }
    blocs = ("East", "West") if tape.one_in(5) else ("East",)
    bodies = {}
    for name in "abcdef"[: 2 + tape.below(5)]:
        if bodies and tape.one_in(3):
            bodies[name] = tape.of(list(bodies.values()))
        else:
            bodies[name] = draw_body(tape, blocs)
    return SmallYear(rounding, ranking, bodies, draw_awards(drawing, list(bodies)))


def draw_body(tape, blocs):
    figures = {measure: tape.below(high + 1) for measure, high in HIGHEST.items()}
    figures["scandals"] = int(tape.one_in(10))
    return Body(
        target=tape.below(HIGHEST["result"] + 1),
        better=tape.of(("higher", "lower")),
        figures=figures,
        is_exempt=tape.one_in(6),
        is_ranked=not tape.one_in(10),
        since=tape.of(list(MONTHS_FROM)),
        bloc=tape.of(blocs),
    )
