"""Years of the shared strategy whose periods have classes, their results, and the same years without their changes.

The functions that return a year leave the one that they are given as it is.
"""

import re
from copy import deepcopy

from attrs import evolve
from tests.support.years import core, load_without_lints

import covenant_rules as cr
from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.period_rules import rules_by_term
from covenant_rules._testing.years.periods import is_in_force, period_ids, periods_in, with_days_of_mergers
from covenant_rules._testing.years.reports import existed
from covenant_rules._testing.years.strategy import draw_year

POINTS = ("agreed:", "points:")


def draw_dated_year(tape, without=(), such_that=lambda _: True):
    """Return a year of three or four units that suits a law, *without* some features of the strategy."""
    while True:
        year = draw_year(tape, core(), units=3 + tape.below(2), without=without, by_period=True)
        if year.reports and such_that(year):
            return year


def counts_no_periods(year):
    """Say whether no rule reads in how many periods a unit existed or worked, which is a fact of the whole year."""
    return "registration.periods" not in str((year.covenant, year.registrations))


def copy_of(year):
    """Return a year whose documents and rows can be changed in place."""
    parts = ("covenant", "registrations", "awards", "rows", "tasks")
    return evolve(year, **{name: deepcopy(getattr(year, name)) for name in parts})


def terms_of(year):
    """Return the names of the terms that have classes, the single periods first."""
    return list(rules_by_term(year.awards, year.covenant))


def units_of(year):
    """Return the units with the days on which they exist."""
    return with_days_of_mergers(year.covenant, year.registrations["units"])


def period_named(year, name):
    return next(period for period in year.covenant["periods"] if period["id"] == name)


def works_in(year, unit, period):
    leave = (unit["unit"], f"not_applicable:@{period}")
    return existed(unit, period_named(year, period)) and leave not in {
        (row["unit"], row["measure"]) for row in year.rows
    }


def period_of(row):
    """Return the period that a row names; "" for the whole year."""
    return row["measure"].partition("@")[2]


def part_of(name):
    """Return the criterion of a line or a row: `1.2` for `1.2/3`, `waiver:1.2-3` and `agreed:1.2@q1`."""
    return re.split("[@/-]", name.rpartition(":")[2])[0]


def is_figure(row):
    return ":" not in row["measure"]


def is_points_for_the_year(row):
    return row["measure"].startswith(POINTS) and not period_of(row)


def without_points_for_the_year(year):
    return evolve(year, rows=[row for row in year.rows if not is_points_for_the_year(row)])


def with_facts(year, **facts):
    return evolve(year, awards=year.awards | {"facts": year.awards["facts"] | facts})


def dicts_in(value):
    """Yield every dict in a document, at any depth."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from dicts_in(item)


# Results


def results_of(standings):
    """Return the total and the rank of each unit that has a result, and what it is given or may yet get."""
    results = {
        result.unit: (result.card.total, result.position.best, result.position.worst)
        for result in standings
        if result.card.is_classified
    }
    verdicts = apply_policy(standings).verdicts
    return results | {(each.who, each.name): str(each.state) for each in verdicts if each.state != "refused"}


def all_results(year, bloc=None):
    """Return the results of each term with classes and of the year, under pairs of the term and a key of `results_of`."""
    bloc = bloc or load_without_lints(year)
    return {
        (term, key): result
        for term in (*terms_of(year), None)
        for key, result in results_of(cr.score(bloc, period=term)).items()
    }


def assert_equal(expected, actual, what):
    """Fail with just the keys that differ."""
    keys = [key for key in expected | actual if expected.get(key) != actual.get(key)]
    assert not keys, f"{what}: { ({key: (expected.get(key), actual.get(key)) for key in keys}) }"


# The same year without a change


def with_table_of(year, period):
    """Return *year* as if the criteria in force in *period* had held all along, and the others were never written."""
    year = copy_of(year)
    covenant, days = year.covenant, period_named(year, period)
    gone = {node["id"]: node for node in nodes_of(covenant) if not is_in_force(node, days)}

    def points_in(content, days):
        return sum(criterion["points"] for criterion in content["criteria"] if is_in_force(criterion, days))

    for content in covenant["contents"]:
        most = max(points_in(content, each) for each in covenant["periods"])
        content["points"] -= most - points_in(content, days)
        content["criteria"] = [criterion for criterion in content["criteria"] if criterion["id"] not in gone]
    for node in nodes_of(covenant):
        if node.get("like") in gone:
            node.update(deepcopy(gone[node.pop("like")]) | node)
        node.pop("valid", None)
    for own in covenant.get("posts", {}).values():
        own[:] = [name for name in own if name not in gone]
    breakers = covenant["ranking"]["tie_breakers"]
    breakers[:] = [each for each in breakers if isinstance(each, str) or gone.keys().isdisjoint(each.values())]
    for unit in year.registrations["units"]:
        if "targets" in unit:
            unit["targets"] = {line: own for line, own in unit["targets"].items() if part_of(line) not in gone}
    return evolve(year, rows=[row for row in year.rows if part_of(row["measure"]) not in gone])


def groups_in(year, term):
    """Return the groups of a term, or with None the year's. A dated list counts in the terms that lie in its range."""
    groups = {}
    for key, members in sorted(year.awards["facts"]["groups"].items()):
        name, _, span = key.partition("@")
        if not span or (term and set(periods_in(term, year.covenant)) <= set(periods_in(span, year.covenant))):
            groups[name] = members
    return groups


def with_only_units(year, names):
    """Return *year* without the other units, their reports and their facts. It must be drawn without "awards"."""
    year = copy_of(year)
    units = year.registrations["units"]
    gone = {unit["unit"] for unit in units} - set(names)
    units[:] = [unit for unit in units if unit["unit"] in names]
    predecessors = {former for unit in units for former in unit.get("merged_from", ())}
    reporters = {*names, *(predecessors - gone)}
    facts = year.awards["facts"]
    for section in facts.keys() & {"violations", "decided"}:
        facts[section] = [fact for fact in facts[section] if fact["unit"] in names]
    for members in facts["groups"].values():
        members[:] = [name for name in members if name in names]
    rows, tasks = ([row for row in table if row["unit"] in reporters] for table in (year.rows, year.tasks))
    return evolve(year, rows=rows, tasks=tasks)


def as_it_stood(year, term):
    """Return *year* with only the reports and facts of *term*, and without whatever changed after it."""
    periods, own = period_ids(year.covenant), periods_in(term, year.covenant)
    so_far = periods[: periods.index(own[-1]) + 1]
    last_day = period_named(year, own[-1])["valid"]["to"]
    founded = [unit["unit"] for unit in units_of(year) if unit.get("active", {}).get("from", "") <= last_day]
    year = with_only_units(without_points_for_the_year(year), founded)
    if any(node.get("valid", {}).get("from", "") > last_day for node in nodes_of(year.covenant)):
        year = with_table_of(year, own[-1])
    for unit in year.registrations["units"]:
        if isinstance(unit.get("post"), dict):
            unit["post"] = {since: post for since, post in unit["post"].items() if since in so_far}
        if unit.get("merged_in", periods[0]) not in so_far:
            del unit["merged_from"], unit["merged_in"]

    def is_inside(fact):
        return set(periods_in(fact.get("period"), year.covenant)) <= set(own)

    facts = year.awards["facts"]
    for section in facts.keys() & {"violations", "decided", "exceptions"}:
        facts[section] = list(filter(is_inside, facts[section]))
    later = [key for key in facts["groups"] if "@" in key and key.partition("@")[2].partition("..")[0] not in so_far]
    facts["groups"] = {key: members for key, members in facts["groups"].items() if key not in later}
    rows = [row for row in year.rows if period_of(row) in ("", *own)]
    return evolve(year, rows=rows, tasks=[task for task in year.tasks if task["period"] in own])


def with_other_figures(year, period, tape):
    """Return *year* in which some figures of *period* have a value that the same measure has elsewhere.

    It must be drawn without "parts", since a part could come to exceed its whole.
    """
    values = {}
    for row in filter(is_figure, year.rows):
        values.setdefault(row["measure"].partition("@")[0], []).append(row["value"])
    registered = {unit["unit"] for unit in year.registrations["units"]}
    rows = [
        row | {"value": tape.of(values[row["measure"].partition("@")[0]])}
        if is_figure(row) and period_of(row) == period and row["unit"] in registered and tape.one_in(2)
        else row
        for row in year.rows
    ]
    return evolve(year, rows=rows)
