"""A random `awards.yaml`: classes, awards, quotas, vetoes and ballots."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules.compiled.switches import id_at_period
from covenant_rules.formula.quantity import UNITS_IN_WORDS
from covenant_rules.model.conditions import WAYS_OVER_THE_YEAR
from covenant_rules.testing.years.covenant import ROUNDING_MODES, nodes_of, standard_points
from covenant_rules.testing.years.drawing import COVENANT_ID, REASON, Drawing
from covenant_rules.testing.years.facts import LABEL, MEMBERS, draw_count, draw_facts, draw_people
from covenant_rules.testing.years.year import Document
from covenant_rules.text.language import exact_text

CLASSES = ("good", "fair", "poor")
PARTS: tuple[Document, ...] = ({"percent": 25}, {"percent": 50}, {"share": "1/3"})
TIES = ("all", "none", "undecided")


def draw_policy(drawing: Drawing, covenant: Document, units: Sequence[Document]) -> Document:
    """Return a policy with all the facts that it asks for."""
    return PolicyWriter(drawing, covenant, [unit["unit"] for unit in units]).draw()


class PolicyWriter:
    """Adds one rule after the other; a rule names only earlier ones, so there is no circle."""

    def __init__(self, drawing: Drawing, covenant: Document, units: Sequence[str]) -> None:
        self.drawing = drawing
        self.tape = drawing.tape
        self.covenant = covenant
        self.units = units
        # The end of a band cannot be a third.
        self.standard = Fraction(int(standard_points(covenant["contents"], covenant["combine"])))
        self.facts = draw_facts(drawing, units)
        self.policy: Document = {
            "covenant": COVENANT_ID,
            "compare": self.tape.of(("rounded", "exact")),
            "withdrawal": self.tape.of(("stay", "move_up")),
            "disqualification": self.tape.of(("stay", "move_up")),
            "reports": [{"id": "summary", "title": "Báo cáo tổng kết", "due": "2026-12-15"}],
            "vetoes": [self.named("grave", when=[{"violation": "ky-luat"}])],
            "awards": [],
            "facts": self.facts,
            **drawing.source(),
        }
        self.names = {
            "violation": ["any", "ky-luat"],
            "veto": ["any", "grave"],
            "registered": ["flag"],
            "reported": ["summary"],
            "group": list(self.facts["groups"]),
        }

    def draw(self) -> Document:
        """Add a flag and some of the other rules, and return the policy."""
        if self.tape.chance(3):
            self.add_ballot()
        if self.tape.chance(4):
            self.policy["conditions"] = [self.named("tidy", when=[self.condition()])]
            self.names["holds"] = ["tidy"]
        if self.tape.chance(2):
            self.add_classes()
        self.add_award("flag")
        if self.tape.chance(2):
            self.add_award("letter")
        if self.tape.chance(4):
            self.add_personal_award()
        return self.policy

    def named(self, name: str, **keys: object) -> Document:
        """Return a rule with its id and title."""
        return {"id": name, "title": name.title(), **keys, **self.drawing.source()}

    def add_ballot(self) -> None:
        """Add a ballot with its result, and perhaps an election."""
        tape = self.tape
        ballot = self.named(
            "vote",
            members=MEMBERS,
            denominator=tape.of(("members", "present", "present_and_written", "valid")),
            passes=tape.of(("> 50 %", ">= 1/3")),
            manner=tape.of(("secret", "open")),
            written=tape.chance(2),
            quorum=tape.of(({"share": "none"}, {"share": ">= 2/3", "counts": "present"})),
        )
        self.policy["ballots"] = [ballot]
        seats = len(self.units)
        if tape.chance(2):
            seats = tape.of((1, 2))
            election = self.named("chair", ballot="vote", seats=seats, ties=tape.of(TIES))
            self.policy["elections"] = [election | self.drawing.optional(when=[[self.condition()]])]
            self.facts["earlier"].append({"unit": self.units[-1], "award": "chair", "year": 2025})
        self.facts["ballots"] = {"vote": draw_count(self.drawing, ballot, self.units, seats)}
        self.names["passed"] = ["vote"]

    def add_classes(self) -> None:
        """Add three classes, of which the upper two may have further demands."""
        upper = exact_text(self.standard / 2)
        lower = exact_text(self.standard / 4)
        bands = (f">= {upper}", f"{lower} ..< {upper}", f"< {lower}")
        classes = [self.named(name, points=band) for name, band in zip(CLASSES, bands, strict=True)]
        for rule in classes[:-1]:
            demands = self.drawing.optional(
                4, floors=[{"criteria": 50}, {"contents": 50}], when=[[self.condition()]]
            )
            if self.tape.chance(3):
                demands["quota"] = self.quota(rule["id"], ["class fair", "class good, fair"])
            if demands:
                rule.update(demands, otherwise=self.tape.of(("next", "none", "poor")))
        self.policy["classes"] = classes
        self.policy["vetoed"] = self.tape.of(("poor", "none"))
        if self.tape.chance(4):
            rule = self.named("unrated", when=[self.condition()], pending=self.tape.chance(3))
            self.policy["unclassified"] = [rule]
        if self.tape.chance(4):
            decided = {"unit": self.tape.of(self.units), "class": self.tape.of(CLASSES)}
            self.facts["decided"] = [decided | {"authority": "UBND tỉnh", "because": REASON}]
        self.names["class"] = list(CLASSES)

    def add_award(self, name: str) -> None:
        """Add an award for units."""
        quota: Document = {"at_most": "none"}
        if not self.tape.chance(5):
            bases = [
                f"{kind} {self.names[kind][0]}" for kind in ("class", "award") if kind in self.names
            ]
            quota = self.quota(name, bases)
            if name == "letter":
                self.bequeath(name, quota)
        when = [] if self.tape.chance(3) else [self.condition()]
        self.policy["awards"].append(self.named(name, when=when, quota=quota))
        self.names.setdefault("award", []).append(name)
        if quota.get("ties") == "undecided":
            choice = {"unit": self.units[-1], "award": name, "authority": "Hội nghị khối"}
            self.facts.setdefault("decided", []).append(choice | {"because": REASON})

    def bequeath(self, heir: str, quota: Document) -> None:
        """Leave the unused places of the first award to *heir*, if it is clear who gets them."""
        donor = self.policy["awards"][0]["quota"]
        is_alike = all(donor.get(key) == quota.get(key) for key in ("within", "ballot"))
        if "unused" in donor and (is_alike or quota.get("within") == "all"):
            donor["unused"] = self.tape.of((heir, "lost"))

    def add_personal_award(self) -> None:
        """Add a few people, and an award for them."""
        tape = self.tape
        people = draw_people(self.drawing, self.units)
        self.facts["people"] = people
        self.facts["proposed"] = {"merit": [person["person"] for person in people]}
        if "class" in self.names and tape.chance(2):
            amounts = ({"percent": 50}, {"at_most": 1})
            quota = {
                "by_class": {name: tape.of(amounts) for name in CLASSES},
                "of": "people",
                "rounding": "half_up",
                "order": "listed",
                "ties": "none",
                "unused": "lost",
            }
        else:
            quota = self.quota("merit", ["people"])
        when = [self.condition(of_person=True)]
        self.policy["awards"].append(self.named("merit", to="people", when=when, quota=quota))
        if tape.chance(2):
            missed = tape.of(("report", "cut"))
            share = self.named("workers", of=["merit"], non_leaders=">= 50 %", missed=missed)
            self.policy["shares"] = [share]

    def quota(self, rule: str, bases: Sequence[str]) -> Document:
        """Return a quota for *rule*; *bases* are further things that a percentage may be taken of."""
        tape = self.tape
        quota: Document = {
            "order": tape.of(("rank", "points", "listed")),
            "ties": tape.of(TIES),
            "unused": "lost",
            **self.drawing.optional(within=("group", "group", "unit", "all")),
        }
        if quota.get("within") == "group":
            quota["except_groups"] = [LABEL]
        if "passed" in self.names and tape.chance(3):
            quota |= {"order": "votes", "ballot": "vote"}
        if tape.chance(2):
            plain = (
                "units",
                "ranked",
                "candidates",
                "number 4",
                "staff",
                "group north",
                "registered flag",
            )
            quota["of"] = tape.of(bases if bases and tape.chance(2) else plain)
            quota |= tape.of(PARTS)
            quota["rounding"] = tape.of(ROUNDING_MODES)
            quota |= self.drawing.optional(at_least=[1])
            if quota["of"].startswith("class"):
                quota["counted"] = tape.of(("before", "after"))
            raised = {"percent": 75}
        else:
            quota["at_most"] = tape.of((1, 2))
            raised = {"at_most": 3}
        if tape.chance(6):
            quota["exception"] = raised
            decision = {"quota": rule, "because": REASON, "authority": "Hội đồng", **raised}
            self.facts.setdefault("exceptions", []).append(decision)
        return quota

    def condition(self, *, of_person: bool = False, depth: int = 2) -> Document:
        """Return a condition that is nested up to *depth* times."""
        tape = self.tape
        if depth and tape.chance(3):
            first = self.condition(of_person=of_person, depth=depth - 1)
            second = {"not": self.condition(of_person=of_person, depth=depth - 1)}
            both = [first, second]
            return tape.of((second, {"any": both}, {"all": both}))
        if tape.chance(10):
            return {"earlier": {"award": "flag", tape.of(("running", "within")): tape.of((1, 2))}}
        if tape.chance(2):
            kind = tape.of(list(self.names))
            return {kind: tape.of(self.names[kind])}
        if not of_person:
            return self.comparison()
        return {"leader": tape.chance(2)} if tape.chance(2) else {"unit": self.condition(depth=0)}

    def comparison(self) -> Document:
        """Return a condition on one of a unit's numbers."""
        tape = self.tape
        node = tape.of(list(nodes_of(self.covenant)))
        comparisons: list[Document] = [
            {"rank": tape.of((1, "<= 2"))},
            {"points": self.limit(self.standard)},
            {"without_bonus": self.limit(self.standard)},
            {"months": self.limit(12)},
            {"points": {"of": node["id"], "is": self.limit(node["points"])}},
            {"percent": {"of": node["id"], "is": self.limit(100)}},
            {"weakest": {"of": tape.of(("criteria", "contents")), "is": ">= 50"}},
        ]
        quantities = self.drawing.quantities
        measures = [
            name
            for name in self.covenant["measures"]
            if name not in quantities or quantities[name].unit not in UNITS_IN_WORDS
        ]
        if measures:
            periods = [period["id"] for period in self.covenant.get("periods", ())]
            measure = id_at_period(tape.of(measures), tape.of(periods or [None]))
            comparisons.append({"measure": {"of": measure, "is": self.limit(3)}})
            over_the_year = {"of": tape.of(measures), "over": tape.of(WAYS_OVER_THE_YEAR)}
            comparisons.append({"measure": {**over_the_year, "is": self.limit(3)}})
        return tape.of(comparisons)

    def limit(self, highest: int | Fraction) -> str:
        """Return a band with one end, from 0 to *highest*."""
        sign = self.tape.of((">=", ">", "<=", "<"))
        return f"{sign} {exact_text(self.tape.number(0, highest))}"
