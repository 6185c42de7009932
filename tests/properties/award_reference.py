"""Ranks, classes and awards as `docs/awards.md` words them: filter, sort, take N, hand on the rest.

It imports nothing of the library, and knows only complete figures. Where the meeting must still settle a tie,
it returns every outcome that the meeting could choose. Where a decision waits for something else, such as a
ballot that is not held yet, it returns some of the possible outcomes, and notes the decision under `waiting`.
"""

from collections.abc import Mapping
from fractions import Fraction
from graphlib import CycleError, TopologicalSorter
from itertools import combinations, groupby, islice, product
from types import MappingProxyType
from typing import NamedTuple

from tests.differential.independent import rounded, within

NO_LIMIT = {"at_most": "none"}
LAST = float("-inf")
MANY_OUTCOMES = 8  # beyond these, each later tie is settled in only one way
VETO_LINE = "scandal"  # the id of the covenant's own veto
NUMBERS = ("rank", "points", "percent", "weakest", "measure", "months", "without_bonus")
SPELLINGS = {"Kỉ luật": "ky-luat"}
# What the sector of the small years supplies.
READY_QUOTAS = {"desk.third": {"share": "1/3"}, "desk.pair": {"at_most": 2}}
READY_CONDITIONS = {"desk.leading": [{"rank": "<= 2"}]}


class Unit(NamedTuple):
    """A scored unit. *key* is its total and then its tie-breakers, the higher the better; None if it is not ranked.

    *numbers* holds what conditions compare, such as `("points", "")` for the total or `("percent", "1.1")`.
    *classes* has its class, or None, in each month or quarter that counts for it. `periods` asks for those *counted*.
    """

    bloc: str | None
    key: tuple | None
    numbers: dict
    is_vetoed: bool = False
    exempt_from: tuple = ()
    classes: Mapping = MappingProxyType({})
    counted: tuple = ()


class Outcome(NamedTuple):
    """The holders of each class and award, each unit's class so far, and the places left to later awards.

    *classes* has the class for which a unit is considered, and *outright* the units that have theirs without a test.
    *unused* has a triple of a quota, one of its pools, and the places that were left there.
    """

    holders: dict
    classes: dict
    outright: frozenset = frozenset()
    unused: tuple = ()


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


def as_list(names):
    return names if isinstance(names, list) else [names]


def has_in_periods(unit, asked):
    """Say whether the count, the share or the longest run of the terms with some classes lies in the *asked* band."""
    terms = [term for term in asked.get("among", unit.counted) if term in unit.classes]
    marks = [unit.classes[term] in as_list(asked["class"]) for term in terms]
    if "percent" in asked:
        return bool(marks) and within(asked["percent"], Fraction(100 * sum(marks), len(marks)))
    if "running" in asked:
        return within(asked["running"], max((len(list(run)) for mark, run in groupby(marks) if mark), default=0))
    return within(asked["count"], sum(marks))


def quota_of(rule):
    """Return the quota of a class or an award, with the keys that a sector supplies."""
    quota = rule.get("quota", NO_LIMIT)
    return quota | READY_QUOTAS[quota["use"]] if "use" in quota else quota


def base_of(quota):
    """Return `("class", ["good", "fair"])` for `of: class good, fair`."""
    kind, _, names = quota.get("of", "").partition(" ")
    return kind, names.split(", ")


def division_of(quota):
    """Return what divides a bloc's places: "unit", "group" with the groups that are left out, or nothing."""
    if "by_class" in quota or quota.get("within") == "unit":
        return "unit", set(quota.get("except_groups", ()))
    if quota.get("within") == "group":
        return "group", set(quota.get("except_groups", ()))
    return None, set()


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
        awards = (*map(as_award, policy.get("elections", ())), *policy.get("awards", ()))
        self.award_ids = [rule["id"] for rule in awards]
        self.rules = {rule["id"]: rule for rule in (*policy.get("classes", ()), *awards)}
        self.waiting = set()
        self.deciding = None  # the id of the class or award at hand
        self.answer = True  # what `suppose` returns
        self.unlimited = {}  # the results of `classes_without_quotas`, which are slow to find

    def outcomes(self):
        """Return the holders of each class and award, once for each way of settling what is open."""
        outcomes = self.decide(answer=True)
        if self.waiting:
            outcomes += self.decide(answer=False)
        return [self.cut_leaders(outcome.holders) for outcome in outcomes]

    def decide(self, answer, last=None):
        """Return the outcomes of all rules, or of those up to *last*, if each open question has this *answer*."""
        self.answer = answer
        self.unlimited.clear()
        outcomes = [Outcome({}, {})]
        for name in self.order():
            self.deciding = name
            give = self.give_class if name in self.class_ids else self.give_award
            ways = 1 if len(outcomes) > MANY_OUTCOMES else None
            outcomes = [after for before in outcomes for after in islice(give(self.rules[name], before), ways)]
            if name == last:
                break
        return outcomes

    def suppose(self):
        """Return the supposed answer to a question that the file leaves open, and note that the decision waits."""
        self.waiting.add(self.deciding)
        return self.answer

    # The order of the decisions, and the files that cannot be decided.

    def order(self):
        return list(TopologicalSorter({name: self.needs(rule) for name, rule in self.rules.items()}).static_order())

    def needs(self, rule):
        """Return the classes and awards that must be decided before *rule*."""
        quota = quota_of(rule)
        kind, counted = base_of(quota)
        needs = [*self.asked_about(rule.get("when", ())), *quota.get("by_class", ())]
        needs += [name for name, donor in self.rules.items() if quota_of(donor).get("unused") == rule["id"]]
        if rule["id"] in self.award_ids:
            return needs + counted if kind in ("class", "award") else needs
        needs += self.class_ids[: self.class_ids.index(rule["id"])]
        for case in self.policy.get("unclassified", ()):
            needs += self.asked_about(case["when"])
        if kind == "award" and self.is_share(rule) and not self.are_only_for(rule["id"], counted):
            needs += counted
        return needs

    def asked_about(self, conditions):
        for condition in conditions:
            ((kind, value),) = condition.items()
            if kind in ("class", "award"):
                yield from self.award_ids if value == "any" else as_list(value)
            elif kind in ("not", "unit", "any", "all"):
                yield from self.asked_about(as_list(value))
            elif kind == "holds":
                for name in as_list(value):
                    yield from self.asked_about(self.definition(name))

    def are_only_for(self, name, awards):
        """Say whether *awards* go only to units with a place in the class *name*."""
        is_given_outright = any(rule.get("otherwise") == name for rule in self.rules.values())
        return not is_given_outright and all(self.requires({"award": award}, name) for award in awards)

    def requires(self, condition, name):
        ((kind, value),) = condition.items()
        match kind, as_list(value):
            case "class", names:
                return names == [name]
            case "all", conditions:
                pass
            case "holds", [named]:
                conditions = self.definition(named)
            case "award", [award] if self.rules[award].get("to") != "people":
                conditions = self.rules[award]["when"]
            case _:
                return False
        return any(self.requires(inner, name) for inner in conditions)

    def refusal(self):
        """Return the code of an error that the file must get, or None."""
        for rule in self.rules.values():
            quota = quota_of(rule)
            if self.is_share(rule) and not {"of", "rounding"} <= quota.keys():
                return "E878"
            if "by_class" in quota and quota.get("within") == "group" and rule.get("to") == "people":
                people = self.people if self.is_share(rule) else self.facts["proposed"][rule["id"]]
                for one, other in combinations(people, 2):
                    are_colleagues = self.unit_of[one] == self.unit_of[other]
                    if are_colleagues and self.groups_of(one, quota) != self.groups_of(other, quota):
                        return "E256"
        try:
            self.order()
        except CycleError:
            return "E872"
        return None

    # Filter: the conditions.

    def meets(self, who, conditions, holders, award=None, harmless=None):
        return all(self.holds(who, condition, holders, award, harmless) for condition in conditions)

    def holds(self, who, condition, holders, award, harmless=None):
        """Say whether *who* meets a condition. Inside a veto, *harmless* is the answer that does not strike."""
        ((kind, value),) = condition.items()
        unit = self.unit_of[who]  # A person has the class, rank and points of their unit.
        if harmless is not None and self.is_spared(who, kind, value):
            return harmless
        match kind:
            case "not":
                return not self.holds(who, value, holders, award, None if harmless is None else not harmless)
            case "all":
                return self.meets(who, value, holders, award, harmless)
            case "any":
                return any(self.holds(who, inner, holders, award, harmless) for inner in value)
            case "holds":
                return any(self.meets(who, self.definition(name), holders, award, harmless) for name in as_list(value))
            case "unit":
                return self.holds(unit, value, holders, award)
            case "leader":
                return self.people[who]["leader"] == value
            case "earlier":
                first = self.year - (value.get("running") or value["within"])
                years = {
                    entry["year"]
                    for entry in self.facts["earlier"]
                    if (entry["unit"], entry["award"]) == (who, value["award"]) and entry["year"] >= first
                }
                return len(years) >= (value.get("running") or value.get("times", 1))
            case "periods":
                return has_in_periods(self.units[unit], value)
            case "rank":
                rank = rank_of(unit, self.units, self.method, self.gone(award, ["move_up"]))
                return rank is not None and within(str(value), rank)
        if kind not in NUMBERS:
            return any(self.has(who, kind, name, holders) for name in as_list(value))
        if not isinstance(value, dict):
            value = {"of": "", "is": value}
        number = self.units[unit].numbers.get((value.get("over", kind), value["of"]))
        return number is not None and within(value["is"], number)

    def has(self, who, kind, name, holders):
        """Say whether *who* meets a condition that names something, such as `group: north`."""
        match kind:
            case "class":
                return self.unit_of[who] in holders[name]
            case "award" if name == "any":
                return any(who in holders[award] for award in self.award_ids)
            case "passed":
                return self.passed(who, name)
            case "violation":
                written = {entry["kind"] for entry in self.facts["violations"] if entry["unit"] == who}
                return any(name in ("any", SPELLINGS.get(text, text)) for text in written - {"không", "none"})
            case "veto" if name == "any":
                return self.is_vetoed(who)
            case "veto" if name == VETO_LINE:
                return who in self.units and self.units[who].is_vetoed
            case "veto":
                return self.meets(who, self.named("vetoes", name)["when"], {}, harmless=False)
            case "reported":
                sent = self.facts["reports"][name]
                return who in sent and sent[who] <= self.named("reports", name)["due"]
        return who in self.members(kind, name, holders)

    def is_spared(self, who, kind, value):
        """Say whether a veto's condition is not about *who*: it tests an exempt part, or only units can meet it."""
        if who in self.units:
            is_on_a_part = kind in ("points", "percent") and isinstance(value, dict)
            return is_on_a_part and value["of"] in self.units[who].exempt_from
        if kind in ("group", "registered", "reported", "passed"):
            lists = [self.members(kind, name, {}) for name in as_list(value)]
            return all(names and self.people.keys().isdisjoint(names) for names in lists)
        return kind in NUMBERS or (kind, as_list(value)) == ("veto", [VETO_LINE])

    def named(self, section, name):
        return next(rule for rule in self.policy[section] if rule["id"] == name)

    def definition(self, name):
        return READY_CONDITIONS.get(name) or self.named("conditions", name)["when"]

    def members(self, kind, name, holders):
        if kind in ("class", "award"):
            return holders.get(name, ())
        if kind == "passed":
            count = self.facts["ballots"].get(name, {})
            return count.get("votes") or count.get("stated")
        section = {"group": "groups", "registered": "registered", "reported": "reports"}[kind]
        return self.facts[section].get(name, ())

    def is_vetoed(self, who):
        names = [VETO_LINE, *(veto["id"] for veto in self.policy.get("vetoes", ()))]
        return any(self.has(who, "veto", name, {}) for name in names)

    def gone(self, award, ways=("stay", "move_up")):
        """Return the units that withdrew or were disqualified from *award*, under one of these *ways*."""
        sections = {"withdrawn": self.policy.get("withdrawal"), "disqualified": self.policy.get("disqualification")}
        entries = [entry for section, way in sections.items() if way in ways for entry in self.facts.get(section, ())]
        return {entry["unit"] for entry in entries if entry.get("from", "all") in ("all", award)}

    def passed(self, who, name):
        count = self.facts["ballots"].get(name)
        if count is None:
            return self.suppose()
        if not self.has_valid_count(name):
            return who in count.get("stated", ())
        ballot = self.named("ballots", name)
        votes = count["votes"].get(who, 0)
        return votes > 0 and reaches(ballot["passes"], votes, self.voters(name, ballot["denominator"]))

    def has_valid_count(self, name):
        """Say whether the votes of a ballot are on record, and the meeting had its quorum."""
        if "votes" not in self.facts["ballots"].get(name, {}):
            return False
        ballot = self.named("ballots", name)
        share = ballot["quorum"]["share"]
        return share == "none" or reaches(share, self.voters(name, ballot["quorum"]["counts"]), ballot["members"])

    def voters(self, name, denominator):
        count = self.facts["ballots"][name]
        papers = count["present"] + count.get("written", 0)
        return {
            "members": self.named("ballots", name)["members"],
            "present": count["present"],
            "present_and_written": papers,
            "valid": papers - count.get("spoilt", 0),
        }[denominator]

    def decided(self, *names):
        return {
            entry["unit"] for entry in self.facts.get("decided", ()) if entry.get("class", entry.get("award")) in names
        }

    # Sort, take N, hand on the rest: the quotas.

    def key(self, who, rule):
        """Return a candidate's place in the order of a quota; higher is better."""
        quota = rule["quota"]
        unit = self.unit_of[who]
        lists = (self.facts.get(kind, {}).get(rule["id"]) for kind in ("proposed", "registered"))
        listed = next(filter(None, lists), None)
        order = "rank" if quota["order"] == "listed" and not listed else quota["order"]
        match order:
            case "points":
                return self.units[unit].numbers["points", ""]
            case "rank":
                rank = rank_of(unit, self.units, self.method)
                return LAST if rank is None else -rank
            case "votes" if self.has_valid_count(quota["ballot"]):
                return self.facts["ballots"][quota["ballot"]]["votes"].get(who, 0)
            case "votes":
                return int(who in self.facts["ballots"].get(quota["ballot"], {}).get("stated", ()))
        return -listed.index(who) if who in listed else LAST

    def groups_of(self, who, quota):
        """Return the groups of *who* that have a quota; a person without any is in those of the unit."""
        groups = self.facts["groups"]
        own = [name for name in groups if who in groups[name] and name not in quota.get("except_groups", ())]
        if not own and who in self.people:
            return self.groups_of(self.unit_of[who], quota)
        return own

    def pools_of(self, who, quota):
        """Return the bloc, and the group or unit, whose places *who* competes for; several if groups overlap."""
        unit = self.unit_of[who]
        divided_by, _ = division_of(quota)
        spans_blocs = quota.get("within") == "all" or (quota["order"] == "votes" and not divided_by)
        bloc = None if spans_blocs else self.units[unit].bloc
        if divided_by == "group":
            return [(bloc, group) for group in self.groups_of(who, quota) or [None]]
        return [(bloc, unit if divided_by else None)]

    def granted(self, rule):
        return [raised for raised in self.facts.get("exceptions", ()) if raised["quota"] == rule["id"]]

    def is_share(self, rule):
        """Say whether the places of *rule* are a share of something this year."""
        quota = quota_of(rule)
        amounts = [*quota.get("by_class", {}).values(), *self.granted(rule)] or [quota]
        return any("at_most" not in amount for amount in amounts)

    def places(self, rule, pool, candidates, outcome):
        """Return the number of places of a *pool* of units and their people."""
        quota = quota_of(rule)
        amounts = self.granted(rule) or [quota]
        if "by_class" in quota:
            own_class = outcome.classes[pool[0]]
            if own_class == "none":
                return 0
            amounts = [quota["by_class"][own_class], *self.granted(rule)]
        return max(self.places_by(amount, rule, pool, candidates, outcome) for amount in amounts)

    def places_by(self, amount, rule, pool, candidates, outcome):
        quota = quota_of(rule)
        if "at_most" in amount:
            return max(amount["at_most"], quota.get("at_least", 0))
        share = Fraction(amount["share"]) if "share" in amount else Fraction(amount["percent"], 100)

        def allowed(holders):
            base = self.base(quota, pool, candidates, holders)
            return max(int(rounded(share * base, 0, quota["rounding"])), quota.get("at_least", 0))

        is_of_classes = quota["of"].startswith("class")
        if is_of_classes and quota.get("counted") != "after":
            return allowed(self.classes_without_quotas(self.class_ids[0], outcome))
        if is_of_classes and rule["id"] in self.class_ids:
            holders = self.classes_without_quotas(rule["id"], outcome)
            sizes = range(len(candidates) + 1)
            most = max(n for n in sizes if n <= allowed(self.after_cut(holders, rule, candidates, n)))
            # A unit that moves down counts only if it gets the class below.
            for places in range(most, 0, -1):
                final = self.classes_with_places(rule, places)
                if min(places, len(final[rule["id"]].intersection(pool))) <= allowed(final):
                    return places
            return 0
        return allowed(outcome.holders)

    def base(self, quota, pool, candidates, holders):
        kind, names = base_of(quota)
        units = [who for who in pool if who in self.units]
        match kind:
            case "number":
                return int(names[0])
            case "candidates":
                return len(candidates)
            case "units":
                return len(units)
            case "people":
                return len(pool) - len(units)
            case "ranked":
                return sum(self.units[unit].key is not None for unit in units)
            case "staff":
                return sum(self.facts["staff"].get(unit, 0) for unit in units)
        return sum(any(who in self.members(kind, name, holders) for name in names) for who in pool)

    def inherited(self, rule, pool_name, outcome):
        """Return the places that other quotas leave to one pool of *rule*."""
        bloc, part = pool_name
        division = division_of(quota_of(rule))
        places = 0
        for donor, (donor_bloc, donor_part), left in outcome.unused:
            is_alike = division_of(donor) == division
            is_elsewhere = (bloc and donor_bloc and bloc != donor_bloc) or (is_alike and part != donor_part)
            if donor["unused"] != rule["id"] or is_elsewhere or not left:
                continue
            is_unclear = (bloc and not donor_bloc) or (division[0] and not is_alike)
            if not is_unclear or self.suppose():
                places += left
        return places

    def winners(self, rule, places, candidates):
        """Return each possible set of winners in one pool."""
        quota = quota_of(rule)
        keys = {who: self.key(who, rule) for who in candidates}
        ties = quota["ties"]
        chosen = self.decided(rule["id"]) if ties == "undecided" else set()
        if quota["order"] == "votes" and not self.has_valid_count(quota["ballot"]):
            if quota["ballot"] not in self.facts["ballots"]:
                chosen = set()
            if sum(keys.values()) < places:  # Nothing orders those behind the stated ones.
                ties = "undecided"
        return take(places, keys, ties, chosen)

    def select(self, rule, candidates, outcome):
        """Yield each possible set of winners, with the places that are then left to other awards."""
        quota = quota_of(rule)
        if quota == NO_LIMIT:
            yield set(candidates), outcome.unused
            return
        pools = {}
        for who in self.unit_of:
            for name in self.pools_of(who, quota):
                pools.setdefault(name, []).append(who)
        entrants = self.people if rule.get("to") == "people" else self.units
        choices = []
        unused = list(outcome.unused)
        for name, pool in pools.items():
            if division_of(quota)[0] and entrants.keys().isdisjoint(pool):
                continue  # A group or unit without people has no places for people.
            competing = [who for who in candidates if who in pool]
            if any(len(self.pools_of(who, quota)) > 1 for who in pool if who in entrants):
                choices.append([set(competing) if self.suppose() else set()])
                continue
            places = self.places(rule, pool, competing, outcome) + self.inherited(rule, name, outcome)
            winners = self.winners(rule, places, competing)
            choices.append(winners)
            unused.append((quota, name, max(places - len(winners[0]), 0)))
        for choice in product(*choices):
            yield set().union(*choice), tuple(unused)

    # Awards.

    def give_award(self, rule, outcome):
        entrants = self.facts["proposed"][rule["id"]] if rule.get("to") == "people" else self.units
        eligible = [who for who in entrants if not self.is_vetoed(who) and who not in self.gone(rule["id"])]
        candidates = [who for who in eligible if self.meets(who, rule["when"], outcome.holders, rule["id"])]
        for winners, unused in self.select(rule, candidates, outcome):
            yield outcome._replace(holders=outcome.holders | {rule["id"]: winners}, unused=unused)

    def awarded_people(self, share, holders):
        return [who for who in self.people if any(who in holders[award] for award in share["of"])]

    def non_leaders(self, share, holders):
        """Return how many of the people under a share are not leaders, and how many there are in all."""
        awarded = self.awarded_people(share, holders)
        return sum(not self.people[who]["leader"] for who in awarded), len(awarded)

    def cut_leaders(self, holders):
        for share in self.policy.get("shares", ()):
            leaders = [who for who in self.awarded_people(share, holders) if self.people[who]["leader"]]
            for last in reversed(leaders):
                if share["missed"] == "cut" and not reaches(share["non_leaders"], *self.non_leaders(share, holders)):
                    holders = holders | {award: holders[award] - {last} for award in share["of"]}
        return holders

    # Classes: a unit starts in the class of its points, and moves down while it misses a demand.

    def first_class(self, unit, holders=None):
        for name in self.class_ids:
            if unit in self.decided(name):
                return name
        for case in self.policy.get("unclassified", ()):
            if self.meets(unit, case["when"], holders) and (not case.get("pending") or self.suppose()):
                return "none"
        if self.is_vetoed(unit) and self.classes_above_veto_limit() is None:
            return self.policy.get("vetoed")
        total = self.units[unit].numbers["points", ""]
        return next((rule["id"] for rule in self.policy.get("classes", ()) if within(rule["points"], total)), "none")

    def classes_above_veto_limit(self):
        """Return None if a veto gives the lowest class or none, and else a list of the classes that it denies."""
        limit = self.policy.get("vetoed")
        return self.class_ids[: self.class_ids.index(limit)] if limit in self.class_ids[:-1] else None

    def class_below(self, rule):
        if rule["otherwise"] == "next":
            return self.class_ids[self.class_ids.index(rule["id"]) + 1]
        return rule["otherwise"]

    def give_class(self, rule, outcome):
        holders, classes, outright, _ = outcome
        decided = self.decided(*self.class_ids)
        vetoed, denied = set(filter(self.is_vetoed, self.units)) - decided, self.classes_above_veto_limit()
        if rule["id"] == self.class_ids[0]:
            classes = {unit: self.first_class(unit, holders) for unit in self.units}
            outright = vetoed if denied is None else set()
        floors = [{"weakest": {"of": level, "is": f">= {floor}"}} for level, floor in rule.get("floors", {}).items()]
        demands = [*floors, *rule.get("when", ())]
        if rule["id"] in (denied or ()):
            here = (unit for unit in vetoed if classes[unit] == rule["id"])
            earned = {unit for unit in here if unit in outright or self.meets(unit, demands, holders)}
            classes, outright = classes | dict.fromkeys(earned, self.policy["vetoed"]), outright | earned
        reached = [unit for unit, name in classes.items() if name == rule["id"]]
        tested = [unit for unit in reached if unit not in outright]
        candidates = [unit for unit in tested if unit in decided or self.meets(unit, demands, holders)]
        for winners, unused in self.select(rule, candidates, outcome):
            lowered = {unit: self.class_below(rule) for unit in tested if unit not in winners}
            untested = outright if rule.get("otherwise") == "next" else outright | set(lowered)
            yield Outcome(holders | {rule["id"]: set(reached) - set(lowered)}, classes | lowered, untested, unused)

    def classes_without_quotas(self, first, outcome):
        """Return the holders of each class if neither the class *first* nor any below it had a quota."""
        unlimited = self.class_ids[self.class_ids.index(first) :]
        if all(quota_of(self.rules[name]) == NO_LIMIT for name in unlimited):
            return outcome.holders
        if first not in self.unlimited:
            classes = [
                rule | {"quota": NO_LIMIT} if rule["id"] in unlimited else rule for rule in self.policy["classes"]
            ]
            meeting = Meeting(self.policy | {"classes": classes}, self.units, self.method, self.year)
            one, *others = meeting.decide(self.answer, last=self.class_ids[-1])
            self.unlimited[first] = one.holders, bool(meeting.waiting or others)
        holders, is_open = self.unlimited[first]
        if is_open:
            self.waiting.add(self.deciding)
        return holders

    def classes_with_places(self, rule, places):
        """Return the holders of each class in the end, if the class *rule* had so many *places* in each pool."""
        quota = {key: value for key, value in quota_of(rule).items() if key not in ("percent", "share", "at_least")}
        fixed = rule | {"quota": quota | {"at_most": places}}
        classes = [fixed if other["id"] == rule["id"] else other for other in self.policy["classes"]]
        exceptions = [raised for raised in self.facts.get("exceptions", ()) if raised["quota"] != rule["id"]]
        policy = self.policy | {"classes": classes, "facts": self.facts | {"exceptions": exceptions}}
        meeting = Meeting(policy, self.units, self.method, self.year)
        one, *others = meeting.decide(self.answer, last=self.class_ids[-1])
        sizes = [[len(outcome.holders[name]) for name in self.class_ids] for outcome in (one, *others)]
        if meeting.waiting or sizes.count(sizes[0]) < len(sizes):
            self.waiting.add(self.deciding)
        return one.holders

    def after_cut(self, holders, rule, candidates, kept):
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
