"""A random `awards.yaml`, the *policy*, whose *rules* are classes, awards, quotas, vetoes and ballots."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules._common.language import exact_text
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.model.conditions import WAYS_OVER_THE_YEAR
from covenant_rules._testing.years.covenant import ROUNDING_MODES, nodes_of, standard_points
from covenant_rules._testing.years.drawing import COVENANT_ID, REASON, Drawing
from covenant_rules._testing.years.facts import (
    MEMBERS,
    OVERLAPPING_GROUP,
    draw_ballot_result,
    draw_facts,
    draw_people,
)
from covenant_rules._testing.years.year import Document

CLASSES = ("good", "fair", "poor")
SHARES: tuple[Document, ...] = ({"percent": 25}, {"percent": 50}, {"share": "1/3"})
# What a share of every drawn policy may be taken of.
USUAL_BASES = (
    "units",
    "ranked",
    "candidates",
    "number 4",
    "staff",
    "group north",
    "registered flag",
)
TIES = ("all", "none", "undecided")


def draw_policy(drawing: Drawing, covenant: Document, units: Sequence[Document]) -> Document:
    """Return a policy with all the facts that it asks for."""
    return PolicyWriter(drawing, covenant, [unit["unit"] for unit in units]).draw()


class PolicyWriter:
    """Adds one rule after the other to `policy`, with the `facts` that it needs.

    `names` has the ids that a condition may refer to so far, by its key, such as `{"award": ["flag"]}`.
    A rule so names only earlier ones, and there is no circle.
    """

    def __init__(self, drawing: Drawing, covenant: Document, units: Sequence[str]) -> None:
        self.drawing = drawing
        self.tape = drawing.tape
        self.covenant = covenant
        self.units = units
        # The covenant's standard points, rounded down: the end of a band cannot be a third.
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
            "groups": [{"id": OVERLAPPING_GROUP, "title": "Nhóm điểm"}],
            "facts": self.facts,
            **drawing.optional_citation(),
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
        if self.tape.one_in(3):
            self.add_ballot()
        if self.tape.one_in(4):  # a named condition, which others can ask for by `holds`
            self.policy["conditions"] = [self.named("tidy", when=[self.condition()])]
            self.names["holds"] = ["tidy"]
        if self.tape.one_in(2):
            self.add_classes()
        self.add_award("flag")
        if self.tape.one_in(2):
            self.add_award("letter")
        if self.tape.one_in(4):
            self.add_personal_award()
        return self.policy

    def named(self, name: str, **keys: object) -> Document:
        """Return the rule *name* with a title, its other *keys*, and now and then a source."""
        return {"id": name, "title": name.title(), **keys, **self.drawing.optional_citation()}

    def add_ballot(self) -> None:
        """Add a ballot with its result, and perhaps an election."""
        tape = self.tape
        ballot = self.named(
            "vote",
            members=MEMBERS,
            denominator=tape.of(("members", "present", "present_and_written", "valid")),
            passes=tape.of(("> 50 %", ">= 1/3")),
            manner=tape.of(("secret", "open")),
            written=tape.one_in(2),
            quorum=tape.of(({"share": "none"}, {"share": ">= 2/3", "counts": "present"})),
        )
        self.policy["ballots"] = [ballot]
        seats = len(self.units)  # without an election, a voter may mark every name
        if tape.one_in(2):
            seats = tape.of((1, 2))
            election = self.named("chair", ballot="vote", seats=seats, ties=tape.of(TIES))
            self.policy["elections"] = [election | self.drawing.optional(when=[[self.condition()]])]
            self.facts["earlier"].append({"unit": self.units[-1], "award": "chair", "year": 2025})
        self.facts["ballots"] = {
            "vote": draw_ballot_result(self.drawing, ballot, self.units, seats)
        }
        self.names["passed"] = ["vote"]

    def plain_classes(self) -> list[Document]:
        """Return three classes by points alone."""
        upper = exact_text(self.standard / 2)
        lower = exact_text(self.standard / 4)
        bands = (f">= {upper}", f"{lower} ..< {upper}", f"< {lower}")
        return [self.named(name, points=band) for name, band in zip(CLASSES, bands, strict=True)]

    def add_classes(self) -> None:
        """Add three classes by points, perhaps with units that get none, and a class that an authority decided."""
        classes = self.plain_classes()
        for rule in classes[:-1]:  # the lowest class takes everybody else
            self._add_demands(rule)
        self.policy["classes"] = classes
        self.policy["vetoed"] = self.tape.of(("poor", "none"))
        if self.tape.one_in(4):
            rule = self.named("unrated", when=[self.condition()], pending=self.tape.one_in(3))
            self.policy["unclassified"] = [rule]
        if self.tape.one_in(4):
            decided = {"unit": self.tape.of(self.units), "class": self.tape.of(CLASSES)}
            self.facts["decided"] = [decided | {"authority": "UBND tỉnh", "because": REASON}]
        self.names["class"] = list(CLASSES)

    def _add_demands(self, class_rule: Document) -> None:
        """Perhaps give a class floors, a condition or a quota, with what becomes of a unit that fails them."""
        floor_options = [{"criteria": 50}, {"contents": 50}]  # half the points in each of them
        conditions = [self.condition()]
        demands = self.drawing.optional(once_in=4, floors=floor_options, when=[conditions])
        if self.tape.one_in(3):
            # The quota may be a share of the units in one class, or in two together.
            bases = ["class fair", "class good, fair"]
            demands["quota"] = self.quota(class_rule["id"], bases)
        if demands:
            class_rule.update(demands, otherwise=self.tape.of(("next", "none", "poor")))

    def add_award(self, name: str) -> None:
        """Add an award for units, mostly with a quota and a condition."""
        quota: Document = {"at_most": "none"}
        if not self.tape.one_in(5):
            # A percentage may be of those with the best class or the first award: `class good`, `award flag`.
            bases = [
                f"{kind} {self.names[kind][0]}" for kind in ("class", "award") if kind in self.names
            ]
            quota = self.quota(name, bases)
            if name == "letter":  # the second award, after the flag
                self._pass_on_unused_places(name, quota)
        when = [] if self.tape.one_in(3) else [self.condition()]
        self.policy["awards"].append(self.named(name, when=when, quota=quota))
        self.names.setdefault("award", []).append(name)
        if quota.get("ties") == "undecided":  # a meeting then chooses among those who tie
            choice = {"unit": self.units[-1], "award": name, "authority": "Hội nghị khối"}
            self.facts.setdefault("decided", []).append(choice | {"because": REASON})

    def _pass_on_unused_places(self, award: str, quota: Document) -> None:
        """Perhaps let the places that the first award leaves unused go to *award*, whose quota is *quota*.

        That is drawn only where it is clear who gets them: both quotas are counted within the same groups and by the
        same ballot, or the second is over all units.
        """
        first_quota = self.policy["awards"][0]["quota"]
        # An award without a limit has no places to leave.
        is_limited = "unused" in first_quota
        is_alike = all(first_quota.get(key) == quota.get(key) for key in ("within", "ballot"))
        if is_limited and (is_alike or quota.get("within") == "all"):
            first_quota["unused"] = self.tape.of((award, "lost"))

    def add_personal_award(self) -> None:
        """Add a few people, and an award for them."""
        tape = self.tape
        people = draw_people(self.drawing, self.units)
        self.facts["people"] = people
        self.facts["proposed"] = {"merit": [person["person"] for person in people]}
        if "class" in self.names and tape.one_in(2):  # the quota depends on the class of their unit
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
        if tape.one_in(2):  # at least half of those who get it must be no leaders
            missed = tape.of(("report", "cut"))
            share = self.named("workers", of=["merit"], non_leaders=">= 50 %", missed=missed)
            self.policy["shares"] = [share]

    def quota(self, rule: str, bases: Sequence[str]) -> Document:
        """Return a quota for *rule*, a share or a fixed number; *bases* are further things that a share may be of."""
        tape = self.tape
        quota: Document = {
            "order": tape.of(("rank", "points", "listed")),
            "ties": tape.of(TIES),
            "unused": "lost",
            **self.drawing.optional(within=("group", "group", "unit", "all")),
        }
        if quota.get("within") == "group":
            quota["except_groups"] = [OVERLAPPING_GROUP]
        has_ballot = "passed" in self.names
        if has_ballot and tape.one_in(3) and rule != "merit":  # the drawn votes are for units
            quota |= {"order": "votes", "ballot": "vote"}
        if tape.one_in(2):
            quota |= self._share(bases)
            higher_limit = {"percent": 75}
        else:
            quota["at_most"] = tape.of((1, 2))
            higher_limit = {"at_most": 3}
        if tape.one_in(6):  # the policy allows an exception, and a council has granted it
            quota["exception"] = higher_limit
            decision = {"quota": rule, "because": REASON, "authority": "Hội đồng", **higher_limit}
            self.facts.setdefault("exceptions", []).append(decision)
        return quota

    def _share(self, bases: Sequence[str]) -> Document:
        """Return the keys of a quota that is a share of one of *bases* or `USUAL_BASES`, and how it is rounded."""
        tape = self.tape
        options = bases if bases and tape.one_in(2) else USUAL_BASES
        share: Document = {"of": tape.of(options)}
        share |= tape.of(SHARES)
        share["rounding"] = tape.of(ROUNDING_MODES)
        share |= self.drawing.optional(at_least=[1])
        # Units that miss a quota may drop into that class, and `counted` says whether they count.
        if share["of"].startswith("class"):
            share["counted"] = tape.of(("before", "after"))
        return share

    def condition(self, *, of_person: bool = False, depth: int = 2) -> Document:
        """Return a condition on a unit, or else on a person, that is nested up to *depth* times."""
        tape = self.tape
        if depth and tape.one_in(3):
            first = self.condition(of_person=of_person, depth=depth - 1)
            negated = {"not": self.condition(of_person=of_person, depth=depth - 1)}
            both = [first, negated]
            return tape.of((negated, {"any": both}, {"all": both}))
        if of_person:  # a person may be a leader; all else is known of their unit
            return (
                {"leader": tape.one_in(2)} if tape.one_in(3) else {"unit": self.condition(depth=0)}
            )
        if tape.one_in(10):  # the flag in one or two earlier years
            span = tape.of(("running", "within"))
            return {"earlier": {"award": "flag", span: tape.of((1, 2))}}
        if tape.one_in(2):  # an earlier rule or a fact, such as {"group": "north"}
            kind = tape.of(list(self.names))
            return {kind: tape.of(self.names[kind])}
        return self.comparison()

    def comparison(self) -> Document:
        """Return a condition on one of a unit's numbers: its rank, points, months or a numeric measure."""
        tape = self.tape
        node = tape.of(list(nodes_of(self.covenant)))
        comparisons: list[Document] = [
            {"rank": tape.of((1, "<= 2"))},
            {"points": self.limit(self.standard)},
            {"without_bonus": self.limit(self.standard)},
            {"months": self.limit(12)},
        ]
        # A test of a part is refused where some post or some period lacks that part.
        if "posts" not in self.covenant and "valid" not in node:
            comparisons.append({"points": {"of": node["id"], "is": self.limit(node["points"])}})
            comparisons.append({"percent": {"of": node["id"], "is": self.limit(100, lowest=1)}})
        comparisons.append({"weakest": {"of": tape.of(("criteria", "contents")), "is": ">= 50"}})
        quantities = self.drawing.quantities  # of the reported measures; computed ones are numbers
        measures = [
            name
            for name in self.covenant["measures"]
            if name not in quantities or quantities[name].unit not in UNITS_IN_WORDS
        ]
        if measures:  # one in a single period, and one over the whole year
            periods = [period["id"] for period in self.covenant.get("periods", ())]
            measure = id_at_period(tape.of(measures), tape.of(periods or [None]))
            comparisons.append({"measure": {"of": measure, "is": self.limit(3)}})
            over_the_year = {"of": tape.of(measures), "over": tape.of(WAYS_OVER_THE_YEAR)}
            comparisons.append({"measure": {**over_the_year, "is": self.limit(3)}})
        return tape.of(comparisons)

    def limit(self, highest: int | Fraction, lowest: int = 0) -> str:
        """Return a band such as `>= 2.5`, whose one end is from *lowest* to *highest*."""
        sign = self.tape.of((">=", ">", "<=", "<"))
        return f"{sign} {exact_text(self.tape.number(lowest, highest))}"
