"""Half a year of an office that classes its staff by month or quarter, with all that changes meanwhile.

People go on leave, join and are promoted. Two merge, the table changes, and a meeting agrees points for the year.
The figures have few values, so people often tie.
"""

from calendar import monthrange

from attrs import evolve, frozen
from tests.support.years import core, load_without_lints

from covenant_rules._testing.years.covenant import ROUNDING_MODES
from covenant_rules._testing.years.year import BlocYear

MONTHS = ("t1", "t2", "t3", "t4", "t5", "t6")
QUARTERS = {"q1": MONTHS[:3], "q2": MONTHS[3:]}
BANDS = {"top": ">= 90", "good": "70 ..< 90", "done": "50 ..< 70", "failed": "< 50"}
LEAVE = None
SUCCESSOR = "merged"
MEETING = {"authority": "The head", "because": "A vote"}
# The standard points of each criterion: in the first table, and in two that may follow it.
TABLES = {
    "first": {"conduct": 25, "duty": 5, "work": 70, "team": 70},
    "other rule": {"conduct": 25, "duty": 5, "work2": 70, "team": 70},
    "other points": {"conduct2": 35, "duty": 5, "work2": 60, "team2": 60},
}
POSTS = {"clerk": ("work", "work2"), "leader": ("team", "team2")}
RATES = (*POSTS["clerk"], *POSTS["leader"])
LEVELS = ("100", "100", "96.36", "88.57", "75.55", "54.49", "20")
BLAMELESS = {
    "id": "blameless",
    "title": "Blameless",
    "when": [{"not": {"violation": "reprimand"}}],
    "quota": {"at_most": "none"},
}
TEST_OF_RATES = "rates"  # stands for a condition on whichever of `RATES` the covenant has


@frozen
class Person:
    """*figures* has those of each month for every table, or `LEAVE`. *promoted* and *moved* are months, or None."""

    figures: dict
    group: str
    first: str = MONTHS[0]
    promoted: str | None = None
    moved: str | None = None


@frozen
class OfficeYear:
    """*change* is a month and one of `TABLES`, and *merger* a month and two people. Each may be None."""

    rounding: dict
    periods: tuple
    people: dict
    change: tuple | None
    merger: tuple | None
    rules: dict
    facts: dict
    for_the_year: tuple = ()

    @property
    def months(self):
        return [period["id"] for period in self.periods]

    def has_begun(self, start, month):
        return start is not None and self.months.index(start) <= self.months.index(month)

    def table_in(self, month):
        return TABLES[self.change[1] if self.change and self.has_begun(self.change[0], month) else "first"]

    def post_in(self, name, month):
        return "leader" if self.has_begun(self.people[name].promoted, month) else "clerk"

    def group_in(self, name, month):
        person = self.people[name]
        other = {"north": "south", "south": "north"}[person.group]
        return other if self.has_begun(person.moved, month) else person.group

    def exists_in(self, name, month):
        has_merged = self.merger and name in self.merger[1:] and self.has_begun(self.merger[0], month)
        return self.has_begun(self.people[name].first, month) and not has_merged

    def works_in(self, name, month):
        return self.exists_in(name, month) and self.people[name].figures[month] is not LEAVE

    def figures_in(self, name, month):
        """Return the rows of a month that its table and the person's post ask for, by measure."""
        others = set(RATES) - set(POSTS[self.post_in(name, month)])
        asked = {"late", "unfinished", *self.table_in(month)} - others
        figures = self.people[name].figures[month]
        return {key: value for key, value in figures.items() if key.rpartition(":")[2] in asked}

    def terms(self):
        """Return the rules of each term that has any, by its name, the shorter terms first."""
        rules = {term: entry for entry in self.rules.get("periods", ()) for term in entry.get("of", self.months)}
        return {term: rules[term] for term in (*self.months, *QUARTERS) if term in rules}

    def months_of(self, term):
        if term is None:
            return self.months
        first, *_, last = QUARTERS.get(term, (term, term))
        return self.months[self.months.index(first) : self.months.index(last) + 1]

    # The files.

    def covenant(self):
        tables = [TABLES["first"], *([TABLES[self.change[1]]] if self.change else [])]
        covenant = covenant_of(tables, self.rounding) | {"periods": list(self.periods)}
        if self.change:
            number = self.months.index(self.change[0])
            before, after = (period["valid"] for period in self.periods[number - 1 : number + 1])
            for content in covenant["contents"]:
                for criterion in content["criteria"]:
                    is_old, is_new = (criterion["id"] in table for table in tables)
                    if is_old != is_new:
                        criterion["valid"] = {"to": before["to"]} if is_old else {"from": after["from"]}
        return covenant

    def registrations(self):
        first_days = {period["id"]: period["valid"]["from"] for period in self.periods}
        units = []
        for name, person in self.people.items():
            posts = {self.months[0]: "clerk"} | ({person.promoted: "leader"} if person.promoted else {})
            unit = {"unit": name, "title": f"Person {name}", "post": posts}
            if name == SUCCESSOR:
                unit |= {"merged_from": list(self.merger[1:]), "merged_in": self.merger[0]}
            elif person.first != self.months[0]:
                unit["active"] = {"from": first_days[person.first]}
            units.append(unit)
        return {"covenant": "office", "units": units}

    def rows(self):
        rows = []
        for name in self.people:
            for month in self.months:
                if self.works_in(name, month):
                    rows += [row(name, f"{key}@{month}", value) for key, value in self.figures_in(name, month).items()]
                elif self.exists_in(name, month):
                    rows.append(row(name, f"not_applicable:@{month}", "yes"))
        return [*rows, *self.for_the_year]

    def groups_in(self, month):
        return {
            group: [name for name in self.people if self.group_in(name, month) == group] for group in ("north", "south")
        }

    def awards(self):
        groups = self.groups_in(self.months[0])
        for month in {person.moved for person in self.people.values()} - {None} if self.terms() else ():
            groups |= {f"{group}@{month}..{self.months[-1]}": own for group, own in self.groups_in(month).items()}
        criteria = {name for month in self.months for name in self.table_in(month)}
        return with_test_of_rates(self.rules, criteria) | {
            "facts": self.facts | {"groups": dict(sorted(groups.items()))}
        }

    def load(self):
        return load(self.covenant(), self.registrations(), self.awards(), self.rows())

    def with_figures(self, name, month, figures):
        person = self.people[name]
        return evolve(self, people=self.people | {name: evolve(person, figures=person.figures | {month: figures})})


def load(covenant, registrations, awards, rows):
    return load_without_lints(BlocYear(covenant, registrations, awards, rows, [], core()))


def row(unit, measure, value, stage="final"):
    note = "By decision" if ":" in measure else ""
    return {"unit": unit, "stage": stage, "measure": measure, "value": str(value), "note": note}


def criterion_of(name, points):
    criterion = {"id": name, "title": f"Criterion {name}", "points": points}
    if name in RATES:
        settings = {"target": 90 if name == "work2" else 100, "exceed": "stop"}
        return criterion | {"rule": "core.proportional", "with": settings, "from": {"actual": name}}
    return criterion | {"graded": "0.5"} | ({"not_applicable": "rescale"} if name == "duty" else {})


def covenant_of(tables, rounding):
    """Return a covenant without periods that has the criteria of all *tables*."""
    points = {name: number for table in tables for name, number in table.items()}
    rates = [name for name in points if name in RATES]
    penalty = {"penalty": "core.per_case", "with": {"each": 3}, "from": {"count": "late"}}
    conduct = {
        "id": "1",
        "title": "Conduct",
        "points": max(number for name, number in points.items() if name.startswith("conduct")) + points["duty"],
        "criteria": [criterion_of(name, points[name]) for name in points if name not in RATES],
    }
    work = {
        "id": "2",
        "title": "Work",
        "points": max(points[name] for name in rates),
        "criteria": [
            *(criterion_of(name, points[name]) for name in rates),
            {"id": "delays", "title": "Delays", "points": 0, "lines": [penalty]},
        ],
    }
    measures = {
        name: {"title": f"Rate of {name}", "unit": "percent", "low": 0, "high": 100, "decimals": 2} for name in rates
    }
    measures |= {name: {"title": name, "unit": "count", "low": 0, "high": 9} for name in ("late", "unfinished")}
    return {
        "covenant": "office",
        "edition": "2026",
        "title": "Staff",
        "year": {"from": "2026-01-01", "to": "2026-06-30"},
        "rounding": rounding,
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "combine": "sum",
        "limits": {"penalty": 4},
        "corrects": {"council": "final"},
        "posts": {post: [name for name in own if name in points] for post, own in POSTS.items()},
        "measures": measures,
        "contents": [conduct, work],
    }


def with_test_of_rates(value, criteria):
    """Return some rules with `TEST_OF_RATES` written out for the *criteria* that a covenant has."""
    if value == TEST_OF_RATES:
        return {"any": [{"percent": {"of": name, "is": ">= 80"}} for name in RATES if name in criteria]}
    if isinstance(value, list):
        return [with_test_of_rates(inner, criteria) for inner in value]
    if isinstance(value, dict):
        return {key: with_test_of_rates(inner, criteria) for key, inner in value.items()}
    return value


# Drawing.


def draw_office_year(tape):
    people = {}
    for name in "abcde"[: 3 + tape.below(3)]:
        twin = tape.of(list(people.values())) if people and tape.one_in(3) else None
        people[name] = twin or draw_person(tape)
    rounding = {
        "decimals": tape.below(2),
        "mode": tape.of(ROUNDING_MODES),
        "at": tape.of(("period", "period", "total")),
    }
    periods = tuple(period_of(number, 1 + tape.one_in(6)) for number in range(1, len(MONTHS) + 1))
    year = OfficeYear(rounding, periods, people, None, None, draw_rules(tape), {"violations": [], "decided": []})
    if tape.one_in(2):
        year = with_other_table(tape, year, MONTHS[1:])
    if tape.one_in(3):
        year = with_merger(tape, year, MONTHS[1:])
    if tape.one_in(3):
        year = with_newcomer(tape, year, "new", MONTHS[1:])
    for _ in range(tape.below(3)):
        year = with_violation(tape, year, MONTHS)
    for term in (*year.terms(), None):
        if tape.one_in(6):
            year = with_decision(tape, year, term)
    if tape.one_in(3):
        year = evolve(year, for_the_year=(row(tape.of(list(people)), "agreed:delays", tape.of((0, -1))),))
    return year


def period_of(month, weight):
    days = {"from": f"2026-0{month}-01", "to": f"2026-0{month}-{monthrange(2026, month)[1]}"}
    return {"id": f"t{month}", "title": f"Month {month}", "weight": weight, "valid": days}


def draw_figures(tape, usual):
    """Return the figures of one month, for a person whose rates are mostly the *usual* one."""
    cut = tape.of((0, 0, 0.5, 5.5))
    figures = {
        "conduct": 25 - cut,
        "conduct2": 35 - cut,
        "late": tape.of((0, 0, 0, 1, 2)),
        "unfinished": int(tape.one_in(12)),
    }
    figures |= dict.fromkeys(RATES, tape.of(LEVELS) if tape.one_in(3) else usual)
    # The third criterion has a mark, does not apply, or has points that the person states.
    return figures | tape.of([{"duty": 5}] * 4 + [{"duty": 2}, {"not_applicable:duty": "yes"}, {"points:duty": 3}])


def draw_person(tape):
    usual = tape.of(LEVELS)
    figures = {month: LEAVE if tape.one_in(8) else draw_figures(tape, usual) for month in MONTHS}
    promoted = tape.of(MONTHS) if tape.one_in(3) else None
    return Person(figures, tape.of(("north", "south")), promoted=promoted, moved="t4" if tape.one_in(4) else None)


def with_other_table(tape, year, months):
    return evolve(year, change=(tape.of(months), tape.of(("other rule", "other points"))))


def with_newcomer(tape, year, name, months):
    return evolve(year, people=year.people | {name: evolve(draw_person(tape), first=tape.of(months))})


def with_merger(tape, year, months):
    year = with_newcomer(tape, year, SUCCESSOR, months)
    return evolve(year, merger=(year.people[SUCCESSOR].first, "a", "b"))


def with_fact(year, section, fact):
    return evolve(year, facts=year.facts | {section: [*year.facts.get(section, ()), fact]})


def with_violation(tape, year, months):
    return with_fact(
        year, "violations", {"unit": tape.of(list(year.people)), "kind": "reprimand", "period": tape.of(months)}
    )


def with_decision(tape, year, term):
    """Return *year* with a class that the head decided for a *term*, or with None for the year."""
    decided = {fact["unit"] for fact in year.facts["decided"] if fact.get("period") == term}
    assessed = [
        name
        for name in year.people
        if name not in decided and any(year.works_in(name, month) for month in year.months_of(term))
    ]
    if not assessed:
        return year
    decision = {"unit": tape.of(assessed), "class": tape.of(("done", "failed")), **MEETING}
    return with_fact(year, "decided", decision | ({"period": term} if term else {}))


def draw_rules(tape):
    """Return `awards.yaml` without its facts. Months have rules, which may change, or quarters have, or both."""
    layout = tape.of(("months", "two sets", "quarters", "both"))
    entries = []
    if layout == "two sets":
        split = 1 + tape.below(len(MONTHS) - 1)
        entries += [draw_entry(tape) | {"of": list(own)} for own in (MONTHS[:split], MONTHS[split:])]
    elif layout != "quarters":
        entries.append(draw_entry(tape))
    if layout in ("quarters", "both"):
        entries.append(draw_entry(tape, is_of_quarters=True, counts=layout == "both") | {"of": list(QUARTERS)})
    terms = [term for entry in entries for term in entry.get("of", MONTHS)]
    named = {"periods": draw_count(tape)["periods"] | {"among": [tape.of(terms)]}}
    flag = {"id": "flag", "title": "Flag", "when": [tape.of((named, draw_count(tape)))], "quota": {"at_most": "none"}}
    return {
        "covenant": "office",
        "compare": tape.of(("rounded", "rounded", "exact")),
        "periods": entries,
        "classes": draw_classes(tape, counts=True),
        "awards": [flag, BLAMELESS],
    }


def draw_entry(tape, *, is_of_quarters=False, counts=False):
    unfinished = {"of": "unfinished", "is": ">= 1"} | ({"over": "sum"} if is_of_quarters else {})
    vetoes = [
        {"id": "unfinished", "title": "An unfinished task", "when": [{"measure": unfinished}]},
        {"id": "discipline", "title": "Discipline", "when": [{"violation": "reprimand"}]},
    ]
    entry = {"classes": draw_classes(tape, counts=counts)}
    if vetoes := [veto for veto in vetoes if tape.one_in(2)]:
        entry |= {"vetoes": vetoes, "vetoed": tape.of(("failed", "failed", "none"))}
    if tape.one_in(6):
        entry["conditions"] = [{"id": "tardy", "title": "Tardy", "when": [{"percent": {"of": "1", "is": "< 75"}}]}]
        entry["unclassified"] = [{"id": "reviewed", "title": "Under review", "when": [{"holds": "tardy"}]}]
    return entry


def draw_classes(tape, *, counts):
    """Return four classes, whose conditions count the terms inside if *counts*."""
    classes = [{"id": name, "title": name.title(), "points": band} for name, band in BANDS.items()]
    for rule in classes[:-1]:
        when = [draw_count(tape)] if counts and tape.one_in(2) else []
        if tape.one_in(4):
            when.append(tape.of((TEST_OF_RATES, {"points": {"of": "1", "is": ">= 29"}})))
        if when:
            rule |= {"when": when, "otherwise": "next"}
    if not tape.one_in(4):
        share = {"percent": tape.of((34, 50)), "rounding": tape.of(("down", "half_up"))}
        size = tape.of(
            ({"at_most": 1}, share | {"of": "units"}, share | {"of": "class top, good", "counted": "before"})
        )
        quota = size | {"order": "points", "ties": tape.of(("undecided", "undecided", "all", "none")), "unused": "lost"}
        classes[0] |= {"quota": quota | ({"within": "group"} if tape.one_in(3) else {}), "otherwise": "next"}
    return classes


def draw_count(tape):
    classes = tape.of(("top", "failed", ["top", "good"], ["done", "failed"]))
    way, bands = tape.of(
        (("count", ("0", "<= 1", ">= 1", ">= 2")), ("percent", (">= 50", "100", "< 34")), ("running", ("< 2", ">= 2")))
    )
    return {"periods": {"class": classes, way: tape.of(bands)}}
