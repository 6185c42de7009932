"""Random bloc-years as an official would write them, for the independent scorer.

They are text from the start: nothing here knows the objects of the library, only `docs/covenant.md`.
Numbers are few and round, so that ties, limits and thresholds are met often.
"""

from __future__ import annotations

import json
from fractions import Fraction
from random import Random
from typing import Any

ANSWERS = ("y", "y2", "y3")
MARKS = ("m1", "m2", "m3", "m4", "m5", "m6")
MEASURES = {
    "p": {"unit": "percent", "low": 0, "high": 100, "decimals": 1},
    "q": {"unit": "percent", "low": 0, "high": 100},
    "c": {"unit": "count", "low": 0, "high": 8},
    "e": {"unit": "count", "low": 0, "high": 12},
    "n": {"unit": "number", "low": 0, "high": 20, "decimals": 2},
    "day": {"unit": "day", "low": 0, "high": 9},
    "g": {"unit": "points", "low": 0, "high": 2, "decimals": 1},
    **{answer: {"unit": "yes_no"} for answer in ANSWERS},
    # The first two jurors are units, whose marks for themselves do not count.
    **{
        mark: {"unit": "percent", "low": 0, "high": 100, "juror": f"u{n}" if n <= 2 else True}
        for n, mark in enumerate(MARKS, 1)
    },
    "level": {"unit": "level", "names": ["none", "some", "all"]},
    "sent": {"unit": "date", "low": "2026-01-01", "high": "2026-12-31"},
    "due": {"unit": "date", "low": "2026-01-01", "high": "2026-12-31"},
}
MISSING = ("pending", "zero", "not_classified")
ABSENT = ("full", "zero", "drop", "rescale", "rescale_sheet")


class Writer:
    """Draws a bloc-year; `covenant`, `registrations` and `reports` are its texts."""

    def __init__(self, seed: int) -> None:
        self.random = Random(seed)
        self.periods = self.chance(0.1)
        self.complete = self.chance(0.7)
        # Where all that is missing leaves the total open, every completion must lie in what is announced.
        self.treatments = self.of(MISSING, ("pending",))
        self.in_slot = False
        self.used: set[str] = set()
        self.waivable: list[str] = []
        self.targets: dict[str, dict[str, str]] = {}
        self.absent: list[str] = []
        self.slots: dict[str, float] = {}
        self.sheet = self.covenant_tree()
        self.units = self.registered()
        self.report_all()

    # Draws

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def of(self, *choices: Any) -> Any:
        return self.random.choice(choices)

    def number(self, low: float, high: float, step: float = 0.25) -> float | int:
        """Return a number on a grid, whole where it can be."""
        steps = int(round((high - low) / step, 6))
        value = round(float(low) + step * self.random.randint(0, steps), 4)
        return int(value) if value == int(value) else value

    def some(self, share: float, **keys: Any) -> dict[str, Any]:
        """Return each key with the given chance; the values are functions."""
        return {key: value() for key, value in keys.items() if self.chance(share)}

    # Evidence and rules

    def jury(self) -> Any:
        how = self.of("mean", "median", "median", "least", "greatest", "mean_without_extremes")
        return {how: list(MARKS[: self.random.randint(3, 6)])}

    def percent(self) -> Any:
        if self.chance(0.25):
            return self.jury()
        return self.of("p", "p", "q", {"mean": ["p", "q"]}, {"mean_without_extremes": ["p", "q", "p", "q"]},
                       {"ratio": {"of": "c", "to": "e", "if_zero": self.of(0, 100)}, "low": 0, "high": 800})  # fmt: skip

    def count(self) -> Any:
        return self.of("c", "c", "e", {"sum": {"c": 1, "e": 0.5}}, {"mean": ["c", "e"]}, {"count": list(ANSWERS)},
                       {"bloc": self.of("maximum", "minimum", "mean", "median"), "of": "c"})  # fmt: skip

    def table(self, top: float, *, otherwise: bool = True) -> dict[str, Any]:
        """Return bands over 0 to 100 and beyond, complete by construction."""
        points = [self.number(0, top) for _ in range(3)]
        return self.of(
            {">= 90": points[0], "50 ..< 90": points[1], "< 50": points[2]},
            {"> 90": points[0], "50 <.. 90": points[1], "<= 50": points[2]},
            *otherwise
            * (
                {"100": points[0], "20 .. 60": points[1], "otherwise": points[2]},
                {"5 <..< 80": points[0], "otherwise": 0},
            ),
        )

    def settings(self, line: str, **settings: Any) -> dict[str, Any]:
        """Return settings, the target now and then given by each unit."""
        if "target" in settings and self.chance(0.2) and not self.in_slot:
            self.targets[line] = {"target": str(settings["target"])}
            return {**settings, "target": "registered"}
        return settings

    def award(self, line: str, points: float) -> tuple[str, dict[str, Any], dict[str, Any]]:
        """Return rule, `with` and `from` of an award."""
        if isinstance(points, Fraction):
            points = int(points)  # settings take no fractions
        given = lambda **settings: self.settings(line, **settings)  # noqa: E731
        actual = {"actual": self.percent()}
        target = self.of(50, 80, 100)
        rules = {
            "full": lambda: ({}, {}),
            "proportional": lambda: (
                given(target=target, exceed=self.of("stop", "continue")), actual),
            "achievement": lambda: (given(target=target), actual),
            "reduction": lambda: (given(target=target), actual),
            "scaled": lambda: self.of(({"worst": 20, "best": 90}, actual),
                                      ({"worst": 90, "best": 30}, actual)),
            "target_met": lambda: (given(target=target, better=self.of("higher", "lower")), actual),
            "banded": lambda: ({"table": self.table(points)}, {"value": self.percent()}),
            "banded_share": lambda: ({"table": self.table(points), "target": 80}, {"value": "p"}),
            "none_allowed": lambda: ({}, {"count": self.count()}),
            "declining": lambda: ({"each": self.number(0, 2)}, {"count": self.of(
                self.count(), {"bloc": self.of("rank_highest_first", "rank_lowest_first"), "of": "c"})}),
            "date": lambda: (
                {"table": {"<= 2026-02-15": points, "> 2026-02-15": self.number(0, points)}},
                {"value": "sent"}),
            "grid": lambda: (
                {"table": self.of(
                    {"< 3": self.table(points, otherwise=False),
                     ">= 3": self.table(points, otherwise=False)},
                    {"2 .. 5": {"< 30": 1, "> 70": points}, "otherwise": 0.5})},
                {"row": "c", "column": self.percent()}),
            "yes_no": lambda: ({"yes": points, "no": self.number(0, points)}, {"met": "y"}),
            "levels": lambda: ({"levels": {"all": points, "some": self.number(0, points), "none": 0}},
                               {"level": "level"}),
            "decision": lambda: (
                {"rows": [{"when": {"a": ">= 50", "b": "0"}, "points": points},
                          {"when": {"a": ">= 80", "level": "all"}, "points": self.number(0, points)},
                          {"otherwise": self.number(0, 1)}]},
                {"a": self.percent(), "b": "c", "level": "level"}),
            "graded": lambda: ({"step": 0.1}, {"given": "g"}),
            "percent_deduction": lambda: ({"each": self.of(10, 25, 30)}, {"count": "c"}),
            "percentage": lambda: ({}, {"value": self.of("p", "q", {"mean": ["p", "q"]})}),
        }  # fmt: skip
        if points < 2:
            del rules["graded"]
        rule = self.of(*rules)
        return ("banded" if rule == "date" else rule, *rules[rule]())

    def change(self, line: str) -> tuple[str, dict[str, Any], dict[str, Any]]:
        """Return rule, `with` and `from` of a bonus or a penalty."""
        each = self.number(0, 1, 0.05)
        steps = {"per": self.of(1, 5, 10), "each": each, "better": self.of("higher", "lower"),
                 "steps_of": self.of("whole", "part")}  # fmt: skip
        late = {"sum": {"sent": 1, "due": -1}}
        rules = {
            "per_case": lambda: ({"each": each}, {"count": self.count()}),
            "per_day": lambda: ({"each": round(each / 20, 6)}, {"days": self.of("day", late, "registration.days_late")}),
            "if_any": lambda: ({"lose": each}, {"count": self.count()}),
            "stepped": lambda: (
                {"over": self.of(50, 90), "first": each, "step": self.of(1, 5), "each": 0.05},
                {"value": self.percent()}),
            "exceed_points": lambda: (
                self.settings(line, target=self.of(50, 90), **steps), {"actual": self.percent()}),
            "exceed_relative": lambda: (
                self.settings(line, target=self.of(50, 90), **steps), {"actual": self.percent()}),
            "banded": lambda: ({"table": self.table(2)}, {"value": self.percent()}),
            "levels": lambda: ({"levels": {"all": 0, "some": each, "none": 1}}, {"level": "level"}),
        }  # fmt: skip
        rule = self.of(*rules)
        return (rule, *rules[rule]())

    # The sheet

    def line(self, name: str, effect: str, points: float, *, shares: bool = False) -> dict[str, Any]:
        """Return a line named *name*."""
        rule, given, source = self.award(name, points) if effect == "award" else self.change(name)
        self.gather(source)
        if effect == "penalty" and not self.in_slot:
            self.waivable.append(name)
        quarters = self.some(0.2 * (effect != "veto" and points % 0.25 == 0), round_to=lambda: 0.25)
        return {
            effect: f"core.{rule}",
            **quarters,
            **({"with": given} if given else {}),
            **({"from": source} if source else {}),
            **({"points": points} if shares else {}),
            **self.some(
                0.2 * (effect != "veto"), at_most=lambda: self.number(0, max(points, 1), 0.25 if quarters else 0.05)
            ),
            **self.some(0.1, when_missing=lambda: self.of(*self.treatments)),
            **self.some(0.05, valid=lambda: self.of({"from": "2026-07-01"}, {"to": "2026-03-31"})),
        }

    def gather(self, source: Any) -> None:
        """Note every measure that a source names."""
        for one in source.values() if isinstance(source, dict) else source:
            if isinstance(one, dict | list):
                self.gather(one)
            elif isinstance(one, str):
                self.used.add(one)
        if isinstance(source, dict):
            self.used.update(source.get("sum", {}))

    def group(self, name: str, effect: str, points: float) -> dict[str, Any]:
        kind = self.of("best_of", "mean", "sum")
        size = self.random.randint(2, 3)
        shares = effect == "award" and kind == "sum"
        members = [
            self.line(f"{name}.{n}", effect, points / 4 if shares else points, shares=shares)
            for n in range(1, size + 1)
        ]
        if kind == "mean":
            for member in members:
                member.update(self.some(0.4, weight=lambda: self.of(1, 2, 3)))
        return {kind: members, **self.some(0.4, at_most=lambda: self.number(0, max(points, 1), 0.05))}

    def limits(self, points: float) -> dict[str, Any]:
        drawn = self.some(
            0.3,
            bonus=lambda: self.number(0, 2, 0.05),
            penalty=lambda: self.number(0, 2, 0.05),
            net=lambda: self.of(
                {"low": -self.number(0, 1, 0.05), "high": self.number(0, 1, 0.05)},
                {"low": -self.number(0, 1, 0.05)},
                {"high": self.number(0, 1, 0.05)},
            ),
            floor=lambda: self.number(0, points / 2, 0.05),
            ceiling=lambda: self.number(round(points / 2), points + 2, 0.05),
        )
        return {"limits": drawn} if drawn and self.chance(0.6) else {}

    def lines(self, name: str, points: float) -> dict[str, Any]:
        """Return the lines of a criterion, or one flat award."""
        if self.chance(0.25):
            rule, given, source = self.award(name, points)
            self.gather(source)
            return {"rule": f"core.{rule}", **({"with": given} if given else {}),
                    **({"from": source} if source else {})}  # fmt: skip
        awards = self.of(1, 1, 1, 2, 3)
        how = self.of("sum", "mean", "best_of")
        effects = ["award"] * awards + [self.of("bonus", "penalty") for _ in range(self.random.randint(0, 3))]
        if self.chance(0.05):
            effects.append("veto")
        if self.chance(0.3):
            self.random.shuffle(effects)
        lines = []
        for n, effect in enumerate(effects, 1):
            shares = effect == "award" and awards > 1 and how == "sum"
            standard = points / (2 if awards == 2 else 4) if shares else points
            if self.chance(0.15) and effect != "veto" and not shares:
                lines.append(self.group(f"{name}/{n}", effect, standard))
            else:
                lines.append(self.line(f"{name}/{n}", effect, standard, shares=shares))
            if how == "mean" and effect == "award" and awards > 1:
                lines[-1].update(self.some(0.4, weight=lambda: self.of(1, 2, 3)))
        awaited = {f"{name}/{n}" for n, line in enumerate(lines, 1)
                   if ("award" in line or "penalty" in line) and self.chance(0.5)}  # fmt: skip
        for n, line in enumerate(lines, 1):
            if {"bonus", "penalty", "veto"} & line.keys() and f"{name}/{n}" not in awaited:
                line.update(self.some(0.5, only_if=lambda: self.of("full", *sorted(awaited))))
        return {"lines": lines, **({"combine": how} if awards > 1 else {})}

    def node(self, name: str, points: float, absent: tuple[str, ...]) -> dict[str, Any]:
        """Return what contents and criteria have in common; *absent* may count where it does not apply."""
        drawn = self.some(0.35, not_applicable=lambda: self.of(*absent))
        if drawn:
            self.absent.append(name)
        return {"id": name, "title": name, "points": points, **drawn, **self.limits(points),
                **self.some(0.1, when_missing=lambda: self.of(*self.treatments))}  # fmt: skip

    def content(self, name: str, points: float, above: str, **keys: Any) -> dict[str, Any]:
        how = self.of("sum", "sum", "sum", "mean", "best_of")
        absent = ABSENT[: 5 if above == how == "sum" else 4 if how == "sum" else 3]
        standards = self.of([1], [0.5, 0.5], [0.25, 0.75], [0.25, 0.25, 0.5]) if how == "sum" else [1, 1]
        criteria = []
        if how == "sum" and points >= 16 and self.chance(0.6):  # a fraction below 1 is refused
            standards = [Fraction(1, 3)] * 3
        for n, share in enumerate(standards, 1):
            criterion = self.node(f"{name}.{n}", points * share, absent)
            if self.complete and self.chance(0.08):
                criterion.pop("when_missing", None)
                unfilled = self.of("zero", "not_classified")
                criterion["registered"] = {"unfilled": unfilled}
                self.slots[criterion["id"]] = points * share
            else:
                criterion |= self.lines(criterion["id"], points * share)
            if not self.complete:
                criterion["when_invalid"] = self.of(*self.treatments)
            awards = [line for line in criterion.get("lines", []) if "award" in line]
            if awards and all("valid" in line for line in awards):
                criterion.setdefault("not_applicable", self.of(*absent))
            if how == "mean":
                criterion |= self.some(0.4, weight=lambda: self.of(1, 2, 3))
            criteria.append(criterion)
        return {**self.node(name, points, ABSENT if above == "sum" else ABSENT[:3]), **({"combine": how} if how != "sum" else {}),
                **keys, "criteria": criteria}  # fmt: skip

    def covenant_tree(self) -> dict[str, Any]:
        how = self.of("sum", "sum", "sum", "sum", "mean", "best_of")
        size = self.random.randint(1, 3)
        contents = [
            self.content(str(n), self.of(4, 8, 16, 100) if how == "sum" else 8, how,
                         **(self.some(0.4, weight=lambda: self.of(1, 2)) if how == "mean" else {}))
            for n in range(1, size + 1)
        ]  # fmt: skip
        ids = [c["id"] for c in contents] + [k["id"] for c in contents for k in c["criteria"]]
        breakers = ["bonus", "penalty", *({kind: self.of(*ids)} for kind in ("points", "bonus", "penalty"))]
        method = self.of("dense", "competition", "ordinal")
        ranking = {
            "method": method,
            "precision": self.of("rounded", "exact", 0, 1),
            "ties": "listed" if method == "ordinal" else "shared",
            **self.some(0.5, tie_breakers=lambda: self.random.sample(breakers, self.random.randint(1, 3))),
        }
        measures = self.declared(self.used)
        return {
            "covenant": "random",
            "edition": "2026",
            "title": "Random",
            "rounding": {
                "decimals": self.of(0, 1, 1, 2),
                "mode": self.of("half_up", "half_even", "down", "floor", "ceiling"),
                "at": self.of("line", "criterion", "content", "total"),
                **self.some(0.3, and_total=lambda: True),
            },
            "ranking": ranking,
            **({"combine": how} if how != "sum" else {}),
            **self.limits(sum(content["points"] for content in contents)),
            "when_missing": self.of(*self.treatments),
            "year": {"from": "2026-01-01", "to": "2026-12-31"},
            "registration_due": "2026-02-15",
            **({"periods": [{"id": "h1", "title": "h1", "weight": 1},
                            {"id": "h2", "title": "h2", "weight": self.of(1, 2)}]}
               if self.periods else {}),
            **({"measures": measures} if measures else {}),
            "contents": contents,
        }  # fmt: skip

    # Units and reports

    def filling(self, name: str) -> dict[str, Any]:
        """Return what a unit registered for a slot."""
        self.in_slot = True
        found = {"title": name, **self.lines(name, self.slots[name])}
        self.in_slot = False
        for line in found.get("lines", []):
            line.pop("valid", None)
        return found

    def declared(self, names: set[str]) -> dict[str, Any]:
        return {name: {"title": name, **MEASURES[name]} for name in sorted(names & MEASURES.keys())}

    def registered(self) -> list[dict[str, Any]]:
        return [
            {
                "unit": f"u{n}",
                "title": f"u{n}",
                "signed": self.of("2026-02-01", "2026-02-15", "2026-02-20"),
                **({"ranked": False, "because": "special"} if self.chance(0.05) else {}),
                **({"targets": self.targets} if self.targets else {}),
                **self.some(0.1, active=lambda: self.of({"from": "2026-05-01"}, {"to": "2026-04-30"})),
                **(
                    {"slots": {name: self.filling(name) for name in self.slots if self.chance(0.8)}}
                    if self.slots
                    else {}
                ),
            }
            for n in range(1, self.random.randint(2, 4) + 1)
        ]

    def value(self, measure: str) -> str:
        declared = MEASURES[measure]
        if "names" in declared:
            return self.of(*declared["names"])
        if declared["unit"] == "yes_no":
            return self.of("yes", "no")
        if declared["unit"] == "date":
            return f"2026-0{self.random.randint(1, 3)}-{self.random.randint(10, 28)}"
        high, decimals = declared["high"], declared.get("decimals", 0)
        if decimals and self.chance(0.5):
            return str(self.number(0, high, 10**-decimals))
        return str(self.of(0, high, self.random.randint(0, high), self.random.randint(0, high)))

    def report_all(self) -> None:
        """Draw the reports of all units anew."""
        self.rows = [row for unit in self.units for row in self.report(unit["unit"])]

    def report(self, unit: str) -> list[list[str]]:
        rows = []
        if self.chance(0.03):  # only the points of the contents are known
            return [[unit, f"points:{content['id']}", str(self.number(content["points"] / 2, content["points"])), ""]
                    for content in self.sheet["contents"]]  # fmt: skip
        for measure in sorted(self.used & MEASURES.keys()):
            for at in ("@h1", "@h2") if self.periods else ("",):
                if self.complete or not self.chance(0.1):
                    rows.append([unit, measure + at, self.value(measure), ""])
                if not self.complete and self.chance(0.05):
                    rows.append([unit, f"invalid:{measure}{at}", "yes", "why"])
        rows += [
            [unit, f"not_applicable:{name}", self.of("yes", "yes", "no"), "why"]
            for name in self.absent
            if self.chance(0.3)
        ]
        # At least one outsider stays, so that some mark always counts.
        absent_jurors = [mark for mark in sorted(self.used & set(MARKS)) if mark != "m3" and self.chance(0.1)]
        rows += [
            [unit, f"not_applicable:{mark}{at}", "yes", "why"]
            for mark in absent_jurors
            for at in (("@h1", "@h2") if self.periods else ("",))
        ]
        rows += [[unit, f"waiver:{name}", "the province", "why"] for name in self.waivable if self.chance(0.1)]
        return rows

    def complete_rows(self) -> None:
        """Report everything that is missing or was rejected."""
        self.rows = [row for row in self.rows if not row[1].startswith("invalid:")]
        there = {(row[0], row[1]) for row in self.rows}
        for unit in (one["unit"] for one in self.units):
            for measure in sorted(self.used & MEASURES.keys()):
                for at in ("@h1", "@h2") if self.periods else ("",):
                    if (unit, measure + at) not in there:
                        self.rows.append([unit, measure + at, self.value(measure), ""])

    # Texts

    @property
    def texts(self) -> dict[str, str]:
        """The files of the folder; JSON is YAML."""
        slots = self.declared(self.used - self.sheet.get("measures", {}).keys())
        signed = {"covenant": "random", **({"measures": slots} if slots else {}), "units": self.units}
        lines = ["unit,measure,value,note", *(",".join(row) for row in self.rows)]
        return {
            "covenant.yaml": json.dumps(self.sheet, indent=1, default=str),
            "registrations.yaml": json.dumps(signed, indent=1, default=str),
            "reports.csv": "\n".join(lines) + "\n",
        }
