"""An `awards.yaml` for a small year, in which any key may stand in any place. A few of them must be refused."""

import json

from tests.properties.award_reference import NO_LIMIT, READY_CONDITIONS, READY_QUOTAS, VETO_LINE
from tests.properties.small_policies import DECISION
from tests.properties.small_years import COVENANT, draw_small_year

from covenant_rules._testing.years.covenant import ROUNDING_MODES
from covenant_rules._testing.years.facts import OVERLAPPING_GROUP
from covenant_rules._testing.years.policy import CLASSES, TIES, USUAL_BASES, PolicyWriter
from covenant_rules._testing.years.strategy import seeded_tape

FOR_PEOPLE = ("merit", "medal")
OFFICE = "chair"
BANDS = ((">= 5", "2 ..< 5", "< 2"), (">= 2", "1 ..< 2", "< 1"), (">= 7", ">= 3", "< 3"))
DENOMINATORS = ("members", "present", "present_and_written", "valid")
AMOUNTS = ({"at_most": 1}, {"at_most": 1}, {"at_most": 2}, {"percent": 25}, {"percent": 60})
BALLOTS = ("vote", "poll")


def wide_year(seed):
    writer = ConditionWriter if seed % 3 == 0 else WideWriter
    return draw_small_year(seeded_tape(seed), lambda drawing, names: writer(drawing, COVENANT, names).draw())


class WideWriter(PolicyWriter):
    """Draws the order of the decisions first. A rule asks about earlier ones, and leaves its places to later ones."""

    is_on_conditions = False

    def draw(self):
        tape = self.tape
        self.policy |= {"conditions": [], "elections": [], "ballots": []}
        self.facts |= {"decided": [], "exceptions": [], "proposed": {}, "ballots": {}}
        self.names["veto"] = ["grave", VETO_LINE]
        self.names["holds"] = list(READY_CONDITIONS)
        self.people = [f"p{number}" for number in range(5)] if self.often(2) else []
        self.awards = ["flag", *(name for name in ("letter", OFFICE) if self.often(2))]
        if self.people:
            self.awards += FOR_PEOPLE
        self.add_facts()
        for name in BALLOTS:
            self.add_vote(name)
        if tape.one_in(4):
            self.policy["vetoes"].append(self.named("weak", when=[self.condition()]))
            self.names["veto"].append("weak")
        self.names["veto"].append("any")

        self.later = self.shuffled(self.awards)
        if not tape.one_in(4):
            self.bands = dict(zip(CLASSES, tape.of(BANDS), strict=True))
            first = tape.of((0, 0, 1, 2))  # so many awards come before all classes
            positions = sorted(first + tape.of((0, 0, 0, 1, 4)) for _ in CLASSES)
            for position, name in reversed(list(zip(positions, CLASSES, strict=True))):
                self.later.insert(min(position, len(self.awards)), name)
        while self.later:
            self.add_decision(self.later.pop(0))
        self.policy["awards"] = self.shuffled(self.policy["awards"])
        if self.people:
            self.policy["shares"] = [self.share(name) for name in self.drawing.subset(("workers", "hands"))]
        return json.loads(json.dumps(self.policy))  # so that no two places share a mapping

    def often(self, once_in):
        """Say yes once in so many times, and always in a year on conditions."""
        return self.is_on_conditions or self.tape.one_in(once_in)

    def shuffled(self, items):
        left = list(items)
        return [left.pop(self.tape.below(len(left))) for _ in items]

    def add_facts(self):
        """Add people, mostly colleagues, with facts of their own, and those who leave some award."""
        tape, facts, subset = self.tape, self.facts, self.drawing.subset
        employers = self.units[: tape.of((1, 2, 4))]
        facts["people"] = [
            {"person": who, "title": who, "unit": tape.of(employers), "leader": tape.one_in(2)} for who in self.people
        ]
        if tape.one_in(2):
            for who in subset(self.people):
                facts["groups"][tape.of(("north", "south"))].append(who)
            facts["reports"]["summary"] |= dict.fromkeys(subset(self.people), "2026-12-15")
            facts["violations"] += [{"unit": who, "kind": "ky-luat"} for who in subset(self.people, 6)]
        everybody = [*self.units, *self.people]
        self.policy["reports"].append({"id": "plan", "title": "Plan", "due": tape.of(("2026-03-01", "2026-03-02"))})
        facts["reports"]["plan"] = {who: tape.of(("2026-03-01", "2026-03-02")) for who in everybody}
        self.names["reported"].append("plan")
        facts["earlier"] += [
            {"unit": who, "award": tape.of(self.awards), "year": tape.of((2023, 2025))} for who in subset(everybody)
        ]
        facts["violations"] += [{"unit": who, "kind": tape.of(("late", "none"))} for who in subset(everybody, 3)]
        # A kind of violation that no condition names would be refused.
        self.policy["conditions"].append(self.named("punctual", when=[{"not": {"violation": "late"}}]))
        self.names["holds"].append("punctual")
        self.names["violation"].append("late")
        for section in ("withdrawn", "disqualified"):
            facts[section] = [
                {"unit": who, "because": "Declined", **tape.of([{}, *({"from": name} for name in self.awards)])}
                for who in subset(everybody, 6)
            ]

    def add_vote(self, name):
        """Add a ballot that is counted, stated or not held yet, and may lack its quorum."""
        tape = self.tape
        quorum = {"share": tape.of((">= 2/3", "> 50 %")), "counts": tape.of(DENOMINATORS)}
        ballot = self.named(
            name,
            members=tape.of((9, 10)),
            denominator=tape.of(DENOMINATORS),
            passes=tape.of(("> 50 %", ">= 1/3", ">= 10 %")),
            manner=tape.of(("secret", "open")),
            written=tape.one_in(2),
            quorum=tape.of((quorum, {"share": "none"})),
        )
        self.policy["ballots"].append(ballot)
        self.names.setdefault("passed", []).append(name)
        candidates = [*self.units, *tape.of(([], self.people))]
        count = {"present": tape.of((2, 5, 6, 7)), **self.drawing.optional(spoilt=(1, 2))}
        if ballot["written"]:
            count["written"] = tape.of((1, 2))
        valid = count["present"] - count.get("spoilt", 0)
        count["votes"] = {who: tape.below(valid + 1) for who in candidates if not tape.one_in(8)}
        if tape.one_in(4):
            count = {"stated": self.drawing.subset(candidates) or candidates[:1]}
        if not tape.one_in(16):
            self.facts["ballots"][name] = count

    def add_decision(self, name):
        tape = self.tape
        if name in CLASSES:
            self.add_class(name)
            self.names.setdefault("class", []).append(name)
            return
        is_for_people = name in FOR_PEOPLE
        entrants = self.people if is_for_people else self.units
        when = [self.condition(of_person=is_for_people)] if self.often(2) else []
        if name == OFFICE:
            office = self.named(name, ballot=tape.of(BALLOTS), seats=tape.of((1, 2)), ties=tape.of(TIES), when=when)
            self.policy["elections"].append(office)
        else:
            quota = NO_LIMIT if self.often(3) else self.any_quota(name)
            to = {"to": "people"} if is_for_people else self.drawing.optional(to=["units"])
            self.policy["awards"].append(self.named(name, when=when, quota=quota, **to))
        if is_for_people or tape.one_in(4):
            self.facts["proposed"][name] = self.shuffled(entrants)[tape.below(3) :]
        if name != "flag" and self.often(3):
            self.facts["registered"][name] = self.shuffled(entrants)[tape.below(3) :]
            self.names["registered"].append(name)
        self.facts["decided"] += [{"unit": who, "award": name, **DECISION} for who in self.drawing.subset(entrants, 4)]
        self.names.setdefault("award", []).append(name)

    def add_class(self, name):
        tape = self.tape
        if name == CLASSES[0]:
            self.policy |= {"classes": [], "vetoed": tape.of(("poor", "fair", "none"))}
            if self.often(8):
                self.policy["unclassified"] = [self.named("new", when=[self.condition()], pending=tape.one_in(5))]
            for unit in self.drawing.subset(self.units, 10):
                self.facts["decided"].append({"unit": unit, "class": tape.of(CLASSES), **DECISION})
        floors = ({"criteria": 25}, {"contents": 50}, {"criteria": 10, "contents": 30})
        demands = self.drawing.optional(once_in=6, floors=floors)
        if self.often(4):
            demands["when"] = [self.condition()]
        if not self.often(2):
            demands["quota"] = self.any_quota(name)
        if demands:
            lower = CLASSES[CLASSES.index(name) + 1 :]
            demands["otherwise"] = tape.of(("next", "next", "next", "none", *lower)) if lower else "none"
        self.policy["classes"].append(self.named(name, points=self.bands[name], **demands))

    def share(self, name):
        tape = self.tape
        awards = tape.of((["merit"], ["medal", "merit"], ["merit", "medal"], ["flag", "medal"]))
        least = tape.of((">= 50 %", "> 1/2", ">= 2/3"))
        return self.named(name, of=awards, non_leaders=least, missed=tape.of(("report", "cut", "cut")))

    def any_quota(self, name):
        tape, optional = self.tape, self.drawing.optional
        quota = {
            "order": tape.of(("rank", "points", "listed", "votes")),
            "ties": tape.of(TIES),
            "unused": tape.of(["lost", *(award for award in self.later if award in self.awards)]),
            **optional(within=("group", "group", "unit", "all")),
            **optional(once_in=6, at_least=(1, 2)),
        }
        if quota["order"] == "votes":
            quota["ballot"] = tape.of(BALLOTS)
        if quota.get("within") == "group" and not tape.one_in(8):
            quota["except_groups"] = [OVERLAPPING_GROUP, *self.drawing.subset(["south"], 4)]
        if CLASSES[-1] in self.names.get("class", ()) and tape.one_in(2 if name in FOR_PEOPLE else 3):
            quota["by_class"] = {rating: tape.of((*AMOUNTS, {"percent": 10}, {"percent": 100})) for rating in CLASSES}
        else:
            quota |= tape.of(
                (*AMOUNTS, {"share": "1/3"}, {"share": "2/3"}, *({"use": ready} for ready in READY_QUOTAS))
            )
        if "at_most" not in quota or not tape.one_in(4):  # beside a number, only an exception may need a base
            quota |= self.base(name)
        if tape.one_in(3):
            key, values = tape.of((("at_most", (1, 2, 4)), ("percent", (40, 75, 100))))
            quota["exception"] = {key: max(values)}
            for _ in range(tape.below(3)):
                self.facts["exceptions"].append({"quota": name, key: tape.of(values), **DECISION})
        return quota

    def base(self, name):
        """Return what a share is taken of, and how it is rounded."""
        tape = self.tape
        known = dict(self.names)
        if name in CLASSES:
            known["class"] = CLASSES
            if tape.one_in(8):  # a later award may close a circle
                known["award"] = self.awards
        base = {"of": tape.of((*USUAL_BASES, "people")), "rounding": tape.of(ROUNDING_MODES)}
        kind = tape.of(("class", "class", "award", "award", "group", "registered", None, None, None))
        if kind in known:
            names = self.shuffled(known[kind])[: tape.of((1, 2))]
            base["of"] = f"{kind} {', '.join(names)}"
            if kind == "class":
                base["counted"] = tape.of(("before", "after", "after"))
        return base

    def condition(self, *, of_person=False, depth=2):
        tape = self.tape
        if depth and tape.one_in(8):
            when = [{"rank": tape.of((1, "<= 2"))} if tape.one_in(3) else self.condition(depth=depth - 1)]
            name = f"named-{len(self.policy['conditions'])}"
            self.policy["conditions"].append(self.named(name, when=when))
            return {"holds": name}
        for kind in ("award", "class"):  # only later rules can ask about these
            if kind in self.names and tape.one_in(12):
                return {kind: tape.of(self.names[kind])}
        if depth == 1 and tape.one_in(8):  # it counts in few places, since no candidate is vetoed
            return {"veto": tape.of(self.names["veto"])}
        if of_person and tape.one_in(3):
            return {"unit": self.condition(depth=depth)}
        if not of_person and tape.one_in(25):
            return {"weakest": {"of": tape.of(("criteria", "contents")), "is": self.limit(100)}}
        if tape.one_in(10):
            kind = tape.of(list(self.names))
            return {kind: self.shuffled([name for name in self.names[kind] if name != "any"])[:2]}
        if tape.one_in(30):
            return {"earlier": {"award": tape.of(self.awards), "within": 3, "times": tape.of((1, 2))}}
        if len(self.names.get("award", ())) == len(self.awards) and tape.one_in(6):
            return {"award": "any"}
        return super().condition(of_person=of_person, depth=depth)


class ConditionWriter(WideWriter):
    """Puts a condition in every place, and no quota, which would often hide its effect."""

    is_on_conditions = True
