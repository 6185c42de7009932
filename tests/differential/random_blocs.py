"""Random covenants with their registrations, as an official would write them, for the independent scorer.

Nothing here knows the objects of the library, only the manual.
"""

from __future__ import annotations

import json
from fractions import Fraction

from tests.differential.dice import Dice
from tests.differential.random_lines import Lines
from tests.differential.random_sources import TWINS, Sources
from tests.differential.scorecards import possible_effects
from tests.differential.shorthands import criteria_of, nested, single_lines, written_out

HALVES = {"h1": {"from": "2026-01-01", "to": "2026-06-30"}, "h2": {"from": "2026-07-01", "to": "2026-12-31"}}


def as_text(value):
    """Return a document with every scalar as the text that stands in its file."""
    if isinstance(value, dict):
        return {key: as_text(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [as_text(inner) for inner in value]
    return str(value).lower() if isinstance(value, bool) else str(value)


def words_in(value):
    """Return the keys and the texts in a part of a document."""
    if isinstance(value, dict):
        return words_in([*value, *value.values()])
    if isinstance(value, list):
        return {word for inner in value for word in words_in(inner)}
    return {value} if isinstance(value, str) else set()


def lists_of_criteria(parent):
    """Yield the list of criteria of a content, and that of each heading in it."""
    yield parent["criteria"]
    for criterion in parent["criteria"]:
        if "criteria" in criterion:
            yield from lists_of_criteria(criterion)


def add_parts_of_no_points(covenant, dice):
    """Give some means a bonus or penalty of its own, with or without a weight.

    With *dice* of its own, this leaves the rest of a seed's covenant as it is.
    """
    for content in covenant["contents"]:
        if content["combine"] == "mean" and dice.chance(0.3):
            content["criteria"] += parts_of_no_points(f"{content['id']}.", dice, bonus_or_penalty)
    if covenant["combine"] == "mean" and dice.chance(0.3):
        covenant["contents"] += parts_of_no_points("", dice, content_of_no_points)


def parts_of_no_points(prefix, dice, draw_part):
    names = [prefix + number for number in dice.of("7", "78")]
    return [draw_part(name, dice) | dice.some(0.5, weight=dice.of(1, 2)) for name in names]


def bonus_or_penalty(name, dice):
    line = {dice.of("bonus", "penalty"): "core.per_case", "with": {"each": dice.of(0.25, 1)}, "from": {"count": "c"}}
    return {"id": name, "title": name, "points": 0, "lines": [line], "when_invalid": dice.treatment()}


def content_of_no_points(name, dice):
    return {"id": name, "title": name, "points": 0, "combine": "sum", "criteria": [bonus_or_penalty(f"{name}.1", dice)]}


def may_be_refused_as_best_of(content, sheet):
    """Whether the total may cap the bonuses or penalties of a written-out content, or rescale without them (E352)."""
    criteria, limits = content["criteria"], sheet.get("limits", {})
    effects = possible_effects(criteria) & {"bonus", "penalty"}
    if len(criteria) < 2 or not effects:
        return False
    others = [other for other in sheet["contents"] if other is not content]
    may_rescale = sheet["combine"] == "sum" and bool(words_in(others) & {"rescale", "rescale_sheet"})
    return may_rescale or "net" in limits or bool(effects & limits.keys())


class Writer:
    """Draws `covenant` and `registrations`. A negative seed gives a year whose table and units change in July."""

    def __init__(self, seed):
        self.dice = Dice(seed)
        self.is_changing = seed < 0
        if self.is_changing:
            self.dice.features.add("periods")
        self.sources = Sources(self.dice)
        self.lines = Lines(self.sources)
        self.criteria = []
        self.covenant = self.draw_covenant()
        add_parts_of_no_points(self.covenant, Dice(f"{seed}: parts of no points"))
        if self.is_changing:
            self.change_table()
        self.covenant |= self.declared(self.covenant, {})
        self.sources.in_slot = True
        size = self.dice.randint(2, 4) + self.dice.uses("blocs")
        units = [self.registration(n) for n in range(1, size + 1)]
        if self.is_changing and self.dice.chance(0.5):
            self.merge_in_july(units)
        measures = self.declared(units, self.covenant.get("measures", {}))
        self.registrations = {"covenant": "random", **measures, "units": units}
        for unit in units:
            self.register_targets(unit)
        self.replace_refused_best_of()

    @property
    def texts(self):
        """The files of the folder; JSON is YAML."""
        documents = {"covenant.yaml": self.covenant, "registrations.yaml": self.registrations}
        return {name: json.dumps(document, default=str) for name, document in documents.items()}

    def declared(self, document, already):
        """Return the key `measures` with those that a document needs, if there are any."""
        measures = self.sources.measures
        needed = list(nested(words_in(document) & measures.keys(), measures))
        new = {name: {"title": name, **measures[name]} for name in measures if name in needed and name not in already}
        return {"measures": new} if new else {}

    # The covenant

    def limits(self, points):
        dice = self.dice
        low, high = {"low": -dice.number(0, 1, 0.05)}, {"high": dice.number(0, 1, 0.05)}
        limits = dice.some(
            0.3,
            bonus=dice.number(0, 2, 0.05),
            penalty=dice.number(0, 2, 0.05),
            net=dice.of(low, high, low | high),
            floor=dice.number(0, points // 2, 0.05),
            ceiling=dice.number(points // 2, points + 2, 0.05),
        )
        return {"limits": limits} if limits and dice.uses("limits", 0.6) else {}

    def node(self, name, points, combine, exemptions):
        """Return what contents and criteria have in common. *combine* is that of the part around it."""
        dice = self.dice
        node = {"id": name, "title": name, "points": points, **self.limits(points)}
        if dice.uses("exemptions", 0.7 if "." in name else 0.3):
            node["not_applicable"] = dice.choice(exemptions)
        if combine == "mean":
            node |= dice.some(0.4, weight=dice.of(2, 3))
        return node

    def slot(self):
        dice = self.dice
        slot = {"unfilled": dice.treatment()}
        if dice.chance(0.3):
            slot["with"] = {"below": "proportion"} | self.lines.indicator_settings(in_percent=False)
            if "per" in slot["with"]:
                slot["with"]["per"] = dice.of(5, "5%", "registered")
            slot |= dice.some(0.7, floors={"target": 70})
        return {"registered": slot}

    def copy(self, original, name, points):
        dice, keys = self.dice, {"like": original["id"]}
        if "lines" in original and "with" not in original and "combine" not in original and dice.chance(0.15):
            return keys | self.lines.lines(name, points)
        words = words_in(original) - original.get("from", {}).keys()
        twins = {name: twin for name, twin in TWINS.items() if name in words and dice.chance(0.8)}
        return keys | ({"from": twins} if twins else {})

    def criterion(self, name, points, combine, exemptions):
        dice, criterion = self.dice, self.node(name, points, combine, exemptions)
        originals = [
            other
            for other in self.criteria
            if other["points"] == points and "registered" not in other and other["id"][0] == name[0]
        ]
        if dice.uses("slots", 0.5):
            criterion |= self.slot()
        elif originals and dice.uses("copies", 0.8):
            criterion |= self.copy(dice.choice(originals), name, points) | self.lines.treatments(0.3)
        elif points % 1 == 0 and dice.chance(0.05):
            criterion |= {"graded": 0.5, **self.treatments()}
        else:
            criterion |= self.lines.scoring(name, points) | self.treatments()
        if "valid" in words_in(criterion):
            criterion.setdefault("not_applicable", dice.choice(exemptions))
        self.criteria.append(criterion)
        return criterion

    def treatments(self):
        """Return a criterion's keys for gaps. A figure can be rejected only where `when_invalid` is written."""
        return {"when_invalid": self.dice.treatment(), **self.lines.treatments(0.25)} if self.dice.uses("gaps") else {}

    def unscored_criterion(self, name, combine):
        """Return a criterion without standard points: a bonus or penalty alone, or a figure for information."""
        criterion = {"id": name, "title": name, "points": 0}
        if combine == "sum" and self.dice.chance(0.5):
            return criterion | {"lines": self.lines.changes(1, 1), **self.treatments()}
        return criterion | {"indicator": {"figure": self.sources.for_line("percent", risk=0), "better": "higher"}}

    def content(self, name, points, above):
        dice = self.dice
        combine = dice.of("sum", "sum", "sum", "mean", "best_of")
        exemptions = ["full", "zero", "drop"]
        of_content = exemptions + ["rescale", "rescale_sheet"] * (above == "sum")
        exemptions += ["rescale"] * 2 * (combine == "sum") + ["rescale_sheet"] * 2 * (above == "sum")
        if dice.chance(0.3):
            exemptions = [dice.choice(exemptions)]
        standards = [points] * 2
        if dice.uses("one_criterion"):
            standards = [points]
        elif combine == "sum":
            quarter = points // 4
            standards = dice.of([points], [2 * quarter] * 2, [quarter, 3 * quarter], [Fraction(points, 3)] * 3)
        criteria = [self.criterion(f"{name}.{n}", part, combine, exemptions) for n, part in enumerate(standards, 1)]
        if combine == "sum" and dice.uses("headings"):
            for heading in dice.of(["a"], ["a"], ["a", "b"]):
                criteria = [{"id": f"{name}.{heading}", "title": heading, "points": points, "criteria": criteria}]
        if dice.chance(0.12):
            criteria.append(self.unscored_criterion(f"{name}.9", combine))
        content = self.node(name, points, above, of_content) | {"combine": combine, "criteria": criteria}
        return content | dice.some(0.4 * dice.uses("gaps"), when_missing=dice.treatment())

    def tie_breaker(self, ids):
        dice, sources = self.dice, self.sources
        if dice.chance(0.5):
            return dice.of("bonus", "penalty", *({kind: dice.choice(ids)} for kind in ("points", "bonus", "penalty")))
        figure = dice.of("p", "c", *sources.names["percent"], *sources.names["count"])
        if dice.uses("bloc_figures", 0.6) and not sources.uses_bloc(figure):
            figure = sources.declare({"from": {"bloc": "rank_highest_first", "of": figure}})
        return {dice.of("highest", "lowest"): figure}

    def ranking(self, contents):
        dice = self.dice
        method = dice.of("dense", "competition", "ordinal")
        ties = "listed" if method == "ordinal" else "shared"
        ranking = {"method": method, "precision": dice.of("rounded", "exact", 0, 1), "ties": ties}
        if dice.uses("ties") or dice.chance(0.3):
            ids = [node["id"] for node in contents + self.criteria]
            ranking["tie_breakers"] = [self.tie_breaker(ids) for _ in range(dice.randint(1, 2))]
        return ranking

    def periods(self):
        periods = [{"id": name, "title": name, "weight": self.dice.of(1, 2)} for name in HALVES]
        if self.dice.chance(0.7):
            return [period | {"valid": HALVES[period["id"]]} for period in periods]
        return periods

    def draw_covenant(self):
        dice = self.dice
        combine = dice.of("sum", "sum", "sum", "sum", "mean", "best_of")
        names = "1" if dice.uses("one_criterion") else dice.of("1", "1", "12", "12", "12", "123")
        contents = [self.content(name, dice.of(8, 16, 100) if combine == "sum" else 8, combine) for name in names]
        year = {"from": "2026-01-01", "to": "2026-12-31"}
        if dice.uses("dates", 0.3) and not dice.uses("periods"):
            year |= dice.of({"from": "2026-04-01"}, {"to": "2026-06-30"})
        covenant = {
            "covenant": "random",
            "edition": "2026",
            "title": "Random",
            "rounding": {
                "decimals": dice.of(0, 1, 2, 2),
                "mode": dice.of("half_up", "half_even", "down", "floor", "ceiling"),
                "at": dice.of("line", "criterion", "content", "total"),
                **dice.some(0.3, and_total=True),
            },
            "ranking": self.ranking(contents),
            "combine": combine,
            **self.limits(sum(content["points"] for content in contents) if combine == "sum" else 8),
            "when_missing": dice.treatment(),
            "year": year,
            "registration_due": dice.of("2026-02-10", "2026-02-15"),
            "contents": contents,
        }
        if dice.uses("periods"):
            covenant["periods"] = self.periods()
        if dice.uses("tasks"):
            work = {"title": "Work", "each_fault": dice.of(25, 60), "none_assigned": dice.of(0, 100)}
            covenant["tasks"] = {"work": work}
        if dice.uses("stages"):
            covenant["corrects"] = {"final": "self"}
        exemptible = [criterion["id"] for criterion in self.criteria if "not_applicable" in criterion]
        if dice.uses("posts") and len(exemptible) >= 2:
            clerk, leader = dice.sample(exemptible, 2)
            covenant["posts"] = {"clerk": [clerk], "leader": [leader]}
        return covenant

    def change_table(self):
        """Let one criterion end in June, and another of its points follow, perhaps in another content."""
        dice, covenant = self.dice, self.covenant
        covenant["periods"] = [period | {"valid": HALVES[period["id"]]} for period in covenant["periods"]]
        if dice.chance(0.5):
            covenant["rounding"]["at"] = "period"
        named = words_in([covenant["ranking"], covenant.get("posts", {})])
        places = [
            (content, siblings, criterion)
            for content in covenant["contents"]
            for siblings in lists_of_criteria(content)
            for criterion in siblings
            if criterion["points"] and "criteria" not in criterion and criterion["id"] not in named
        ]
        if not places:
            return
        content, siblings, old = dice.choice(places)
        exemptions = ["full", "zero", "drop"] + ["rescale"] * 2 * (content["combine"] == "sum")
        sums = [each for each in covenant["contents"] if each["combine"] == covenant["combine"] == "sum"]
        if content in sums and siblings is content["criteria"] and content["id"] not in named and dice.chance(0.5):
            other = dice.choice(sums)
            if other is not content:
                other["points"] += old["points"]
                content, siblings = other, other["criteria"]
        new = self.criterion(f"{content['id']}.6", old["points"], content["combine"], exemptions)
        siblings.append(new | {"valid": {"from": HALVES["h2"]["from"]}})
        old["valid"] = {"to": HALVES["h1"]["to"]}
        # A copy stands after its original.
        if "like" in new and siblings is not content["criteria"]:
            del siblings[-1], old["valid"], self.criteria[-1]

    def merge_in_july(self, units):
        """Let the last unit take over the first from July on."""
        former, successor = units[0], units[-1]
        for unit in former, successor:
            unit.pop("merged_from", None)
            unit.pop("shares", None)
        successor |= {"merged_from": [former["unit"]], "merged_in": "h2", "active": {"from": "2026-01-01"}}

    def replace_refused_best_of(self):
        """Take the mean where `best_of` may be refused. Both have the same criteria, so nothing is drawn again."""
        sheet = self.sheet_of({})
        for content, written in zip(self.covenant["contents"], sheet["contents"], strict=True):
            if content["combine"] == "best_of" and may_be_refused_as_best_of(written, sheet):
                content["combine"] = "mean"

    # The registrations

    def filling(self, slot):
        if "with" in slot["registered"]:
            filling = self.lines.indicator()
            if slot["registered"]["with"].get("per") == "registered":
                filling["with"]["per"] = self.dice.of(2, 10)
        else:
            filling = self.lines.scoring(slot["id"], slot["points"])
        return {"title": slot["id"], **filling, **self.treatments()}

    def registration(self, n):
        dice, name = self.dice, f"u{n}"
        unit = {"unit": name, "title": name, "signed": dice.of("2026-02-01", "2026-02-15", "2026-02-20")}
        if dice.chance(0.05):
            unit |= {"ranked": False, "because": "special"}
        if dice.uses("dates", 0.5) or dice.uses("periods", 0.2):
            unit["active"] = dice.of({"from": "2026-05-01"}, {"from": "2026-08-01"}, {"to": "2026-04-30"})
        if any("valid" not in period for period in self.covenant.get("periods", [])):
            unit.pop("active", None)  # nothing would say in which periods the unit existed
        if dice.uses("blocs"):
            unit["bloc"] = dice.of("north", "south")
        if dice.uses("mergers", 0.5):
            unit |= {"merged_from": [f"{name}a", f"{name}b"], **dice.some(0.4, shares={f"{name}b": 40})}
        if "posts" in self.covenant:
            unit["post"] = {"h1": "clerk", "h2": "leader"} if dice.uses("periods", 0.5) else dice.of("clerk", "leader")
        slots = [criterion for criterion in self.criteria if "registered" in criterion and dice.chance(0.9)]
        if slots:
            unit["slots"] = {slot["id"]: self.filling(slot) for slot in slots}
        return unit

    def sheet_of(self, unit):
        return written_out(as_text(self.covenant), as_text(self.registrations), as_text(unit))

    def register_targets(self, unit):
        for criterion in criteria_of(self.sheet_of(unit)):
            for line in single_lines(criterion["lines"]):
                if line["with"].get("target") == "registered":
                    targets = unit.setdefault("targets", {})
                    targets[line.get("registered_as", line["id"])] = {"target": self.dice.of(50, 80, 100)}
