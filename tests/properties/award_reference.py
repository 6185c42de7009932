"""Ranks, classes and awards as `docs/awards.md` words them: filter, sort, take N, hand on the rest.

It imports nothing of the library, and knows only complete figures. Where the meeting must still settle a tie,
it returns every outcome that the meeting could choose.
"""

from collections import Counter
from fractions import Fraction
from itertools import combinations, product
from typing import NamedTuple

from tests.differential.independent import rounded, within

NO_LIMIT = {"at_most": "none"}
LAST = float("-inf")


class Unit(NamedTuple):
    """A scored unit. *key* is its total and then its tie-breakers, the higher the better; None if it is not ranked.

    *numbers* holds what conditions compare, such as `("points", "")` for the total or `("percent", "1.1")`.
    """

    bloc: str | None
    key: tuple | None
    numbers: dict
    is_vetoed: bool = False


class Outcome(NamedTuple):
    """The holders of each class and award, each unit's class so far, and the places left to later awards."""

    holders: dict
    classes: dict
    unused: Counter


def rank_of(name, units, method, gone=()):
    """Return 1 plus those ahead of a unit in its bloc, leaving out the units *gone*."""
    own = units[name]
    if own.key is None:
        return None
    rivals = {
        other: unit.key for other, unit in units.items() if unit.bloc == own.bloc and unit.key and other not in gone
    }
    ahead = [key for key in rivals.values() if key > own.key]
    if method == "dense":
        return 1 + len(set(ahead))
    if method == "ordinal":
        listed_before = list(units)[: list(units).index(name)]
        ahead += [other for other in listed_before if rivals.get(other) == own.key]
    return 1 + len(ahead)


def take(places, keys, ties, chosen):
    """Return each set of winners that *places* allow; *keys* orders the candidates, the highest first."""
    ordered = sorted(keys, key=keys.get, reverse=True)
    if places == 0 or places >= len(ordered):
        return [set(ordered[:places])]
    last = keys[ordered[places - 1]]
    ahead = {who for who in keys if keys[who] > last}
    tied = [who for who in keys if keys[who] == last]
    free = places - len(ahead)
    if ties == "all" or len(tied) == free:
        return [ahead | set(tied)]
    if ties == "none":
        return [ahead]
    preferred = chosen.intersection(tied)
    choices = map(set, combinations(tied, free))
    return [ahead | choice for choice in choices if preferred <= choice or choice <= preferred]


def reaches(limit, part, whole):
    """Say whether *part* of *whole* keeps a limit such as `>= 2/3` or `> 50 %`."""
    sign, number, *percent = limit.split()
    needed = Fraction(number) * whole / (100 if percent else 1)
    return part > needed if sign == ">" else part >= needed


class Meeting:
    """Applies the content of an `awards.yaml` to the units that have something to assess."""

    def __init__(self, policy, units, method, year):
        self.policy = policy
        self.facts = policy.get("facts", {})
        self.units = units
        self.method = method
        self.year = year
        self.people = {person["person"]: person for person in self.facts.get("people", ())}
        self.unit_of = {name: name for name in units} | {name: person["unit"] for name, person in self.people.items()}
        self.class_ids = [rule["id"] for rule in policy.get("classes", ())]

    def outcomes(self):
        """Return the holders of each class and award, once for each way of settling the open ties."""
        outcomes = self.classify(self.policy.get("classes", ()))
        for rule in (*map(as_award, self.policy.get("elections", ())), *self.policy["awards"]):
            outcomes = [after for before in outcomes for after in self.give_award(rule, before)]
        return [self.cut_leaders(outcome.holders) for outcome in outcomes]

    # Filter: the conditions.

    def meets(self, who, conditions, holders, award=None):
        return all(self.holds(who, condition, holders, award) for condition in conditions)

    def holds(self, who, condition, holders, award):
        ((kind, value),) = condition.items()
        unit = self.unit_of[who]  # A person has the class, rank and points of their unit.
        match kind:
            case "not":
                return not self.holds(who, value, holders, award)
            case "all":
                return self.meets(who, value, holders, award)
            case "any":
                return any(self.holds(who, inner, holders, award) for inner in value)
            case "holds":
                return self.meets(who, self.named("conditions", value)["when"], holders, award)
            case "unit":
                return self.holds(unit, value, holders, award)
            case "leader":
                return self.people[who]["leader"] == value
            case "class":
                return unit in holders[value]
            case "award" | "group" | "registered":
                return who in self.members(kind, value, holders)
            case "passed":
                return self.passed(who, value)
            case "violation":
                return any(entry["unit"] == who and entry["kind"] != "không" for entry in self.facts["violations"])
            case "veto" if value == "any":
                return self.is_vetoed(who)
            case "veto":
                return self.meets(who, self.named("vetoes", value)["when"], {})
            case "reported":
                sent = self.facts["reports"][value]
                return who in sent and sent[who] <= self.named("reports", value)["due"]
            case "earlier":
                first = self.year - (value.get("running") or value["within"])
                had = [
                    e
                    for e in self.facts["earlier"]
                    if (e["unit"], e["award"]) == (who, value["award"]) and e["year"] >= first
                ]
                return len(had) >= (value.get("running") or value.get("times", 1))
            case "rank":
                rank = rank_of(unit, self.units, self.method, self.gone(award, ["move_up"]))
                return rank is not None and within(str(value), rank)
        if not isinstance(value, dict):
            value = {"of": "", "is": value}
        number = self.units[unit].numbers.get((value.get("over", kind), value["of"]))
        return number is not None and within(value["is"], number)

    def named(self, section, name):
        return next(rule for rule in self.policy[section] if rule["id"] == name)

    def members(self, kind, name, holders):
        lists = {
            "class": holders,
            "award": holders,
            "group": self.facts["groups"],
            "registered": self.facts["registered"],
        }
        return lists[kind][name]

    def is_vetoed(self, who):
        by_covenant = who in self.units and self.units[who].is_vetoed
        return by_covenant or any(self.meets(who, veto["when"], {}) for veto in self.policy.get("vetoes", ()))

    def gone(self, award, ways=("stay", "move_up")):
        """Return the units that withdrew or were disqualified from *award*, under one of these *ways*."""
        sections = {"withdrawn": self.policy.get("withdrawal"), "disqualified": self.policy.get("disqualification")}
        entries = [entry for section, way in sections.items() if way in ways for entry in self.facts.get(section, ())]
        return {entry["unit"] for entry in entries if entry["from"] in ("all", award)}

    def passed(self, who, name):
        ballot = self.named("ballots", name)
        count = self.facts["ballots"][name]
        if "stated" in count:
            return who in count["stated"]
        papers = count["present"] + count.get("written", 0)
        wholes = {
            "members": ballot["members"],
            "present": count["present"],
            "present_and_written": papers,
            "valid": papers - count.get("spoilt", 0),
        }
        quorum = ballot["quorum"]
        if quorum["share"] != "none" and not reaches(quorum["share"], wholes[quorum["counts"]], ballot["members"]):
            return False
        return reaches(ballot["passes"], count["votes"].get(who, 0), wholes[ballot["denominator"]])

    def decided(self, *names):
        return {
            entry["unit"] for entry in self.facts.get("decided", ()) if entry.get("class", entry.get("award")) in names
        }

    # Sort, take N, hand on the rest: the quotas.

    def key(self, who, rule):
        """Return a candidate's place in the order of a quota; higher is better."""
        quota = rule["quota"]
        unit = self.unit_of[who]
        match quota["order"]:
            case "points":
                return self.units[unit].numbers["points", ""]
            case "rank":
                rank = rank_of(unit, self.units, self.method)
                return LAST if rank is None else -rank
            case "votes":
                return self.facts["ballots"][quota["ballot"]].get("votes", {}).get(who, 0)
        listed = (
            self.facts.get("proposed", {}).get(rule["id"])
            or self.facts["registered"].get(rule["id"])
            or self.standings()
        )
        return -listed.index(who) if who in listed else LAST

    def standings(self):
        return sorted(
            self.units, key=lambda name: (self.units[name].bloc, rank_of(name, self.units, self.method) or -LAST)
        )

    def pool_of(self, who, quota):
        """Return the bloc, and the group or unit, whose places *who* competes for."""
        unit = self.unit_of[who]
        bloc = self.units[unit].bloc
        if quota.get("within") == "unit" or "by_class" in quota:
            return bloc, unit
        if quota.get("within") == "group":
            groups = (
                name
                for name, members in self.facts["groups"].items()
                if unit in members and name not in quota["except_groups"]
            )
            return bloc, next(groups, None)
        if quota.get("within") == "all" or quota["order"] == "votes":
            return None, None
        return bloc, None

    def places(self, rule, pool, candidates, outcome):
        """Return the number of places of a *pool* of units and their people."""
        quota = rule["quota"]
        amount = next((raised for raised in self.facts.get("exceptions", ()) if raised["quota"] == rule["id"]), quota)
        if "by_class" in quota:
            amount = quota["by_class"].get(outcome.classes[pool[0]], {"at_most": 0})
        if "at_most" in amount:
            return amount["at_most"]
        share = Fraction(amount["share"]) if "share" in amount else Fraction(amount["percent"], 100)

        def allowed(holders):
            base = self.base(quota["of"], pool, candidates, holders)
            return max(int(rounded(share * base, 0, quota["rounding"])), quota.get("at_least", 0))

        if quota.get("counted") == "before":
            return allowed(self.classes_without_quotas())
        if quota.get("counted") == "after" and rule["id"] in self.class_ids:
            return max(
                n for n in range(len(candidates) + 1) if n <= allowed(self.classes_after_cut(rule, candidates, n))
            )
        return allowed(outcome.holders)

    def base(self, of, pool, candidates, holders):
        kind, _, names = of.partition(" ")
        units = [who for who in pool if who in self.units]
        match kind:
            case "number":
                return int(names)
            case "candidates":
                return len(candidates)
            case "units":
                return len(units)
            case "people":
                return len(pool) - len(units)
            case "ranked":
                return sum(self.units[unit].key is not None for unit in units)
            case "staff":
                return sum(self.facts["staff"][unit] for unit in units)
        return sum(any(who in self.members(kind, name, holders) for name in names.split(", ")) for who in pool)

    def select(self, rule, candidates, outcome):
        """Yield each possible set of winners, with the places that are then left to other awards."""
        quota = rule.get("quota", NO_LIMIT)
        if quota == NO_LIMIT:
            yield set(candidates), outcome.unused
            return
        pools = {}
        for who in self.unit_of:
            pools.setdefault(self.pool_of(who, quota), []).append(who)
        choices = []
        unused = Counter(outcome.unused)
        for name, pool in pools.items():
            keys = {who: self.key(who, rule) for who in candidates if who in pool}
            places = self.places(rule, pool, list(keys), outcome) + unused[rule["id"], name]
            winners = take(places, keys, quota["ties"], self.decided(rule["id"]))
            choices.append(winners)
            if quota["unused"] != "lost":
                heir = self.named("awards", quota["unused"])
                unused[heir["id"], self.pool_of(pool[0], heir["quota"])] += max(places - len(winners[0]), 0)
        for choice in product(*choices):
            yield set().union(*choice), unused

    # Awards.

    def give_award(self, rule, outcome):
        if rule.get("to") == "people":
            eligible = self.facts["proposed"][rule["id"]]
        else:
            eligible = [unit for unit in self.units if not self.is_vetoed(unit) and unit not in self.gone(rule["id"])]
        candidates = [who for who in eligible if self.meets(who, rule["when"], outcome.holders, rule["id"])]
        for winners, unused in self.select(rule, candidates, outcome):
            yield Outcome(outcome.holders | {rule["id"]: winners}, outcome.classes, unused)

    def cut_leaders(self, holders):
        for share in self.policy.get("shares", ()):
            (award,) = share["of"]
            leaders = [who for who, person in self.people.items() if who in holders[award] and person["leader"]]
            others = holders[award] - set(leaders)
            while share["missed"] == "cut" and not reaches(
                share["non_leaders"], len(others), len(others) + len(leaders)
            ):
                leaders.pop()
            holders = holders | {award: others | set(leaders)}
        return holders

    # Classes: a unit starts in the class of its points, and moves down while it misses a demand.

    def classify(self, rules):
        outcomes = [Outcome({}, {unit: self.first_class(unit) for unit in self.units}, Counter())]
        for rule in rules:
            outcomes = [after for before in outcomes for after in self.give_class(rule, before)]
        return outcomes

    def first_class(self, unit):
        for name in self.class_ids:
            if unit in self.decided(name):
                return name
        if any(self.meets(unit, rule["when"], {}) for rule in self.policy.get("unclassified", ())):
            return "none"
        if self.is_vetoed(unit):
            return self.policy.get("vetoed")
        total = self.units[unit].numbers["points", ""]
        return next((rule["id"] for rule in self.policy.get("classes", ()) if within(rule["points"], total)), "none")

    def class_below(self, rule):
        if rule["otherwise"] == "next":
            return self.class_ids[self.class_ids.index(rule["id"]) + 1]
        return rule["otherwise"]

    def give_class(self, rule, outcome):
        floors = [{"weakest": {"of": level, "is": f">= {floor}"}} for level, floor in rule.get("floors", {}).items()]
        demands = [*floors, *rule.get("when", ())]
        reached = [unit for unit, name in outcome.classes.items() if name == rule["id"]]
        candidates = [
            unit for unit in reached if unit in self.decided(*self.class_ids) or self.meets(unit, demands, {})
        ]
        for winners, unused in self.select(rule, candidates, outcome):
            lowered = {unit: self.class_below(rule) for unit in reached if unit not in winners}
            yield Outcome(outcome.holders | {rule["id"]: winners}, outcome.classes | lowered, unused)

    def classes_without_quotas(self):
        (outcome,) = self.classify([rule | {"quota": NO_LIMIT} for rule in self.policy["classes"]])
        return outcome.holders

    def classes_after_cut(self, rule, candidates, kept):
        holders = self.classes_without_quotas()
        below = self.class_below(rule)
        return holders | {rule["id"]: candidates[:kept], below: [*holders.get(below, ()), *candidates[kept:]]}


def as_award(election):
    """Return an election as an award for those who passed its ballot, in the order of their votes."""
    quota = {
        "at_most": election["seats"],
        "order": "votes",
        "ballot": election["ballot"],
        "ties": election["ties"],
        "unused": "lost",
    }
    return {"id": election["id"], "when": [{"passed": election["ballot"]}, *election.get("when", ())], "quota": quota}
