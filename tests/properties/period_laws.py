"""The laws of a year whose months or quarters are decided on their own. As a command, it checks a range of seeds:

python -m tests.properties.period_laws 0 300 [LAW ...]
"""

import json
import logging
import sys
from collections import Counter
from fractions import Fraction

import polars as pl
from attrs import evolve
from tests.differential.independent import rounded
from tests.properties import period_years as years
from tests.properties.award_comparison import assert_nothing_is_guessed
from tests.properties.period_reference import Reference
from tests.properties.period_years import BANDS, LEAVE, LEVELS, MEETING, MONTHS, QUARTERS, SUCCESSOR, row
from tests.properties.small_years import states_of
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._testing.years.strategy import seeded_tape

CHANGED_AFTER_SIGNING = "E740"
PROGRESS_EVERY = 10


def load(year):
    """Load a year even if the points for its whole year are refused, as those that level its months may be (E543)."""
    bloc = opened(year.load)
    assert year.for_the_year or not bloc.refusals, bloc.refusals
    return evolve(bloc, refusals=()) if bloc.refusals else bloc


def decide(bloc, term=None):
    return apply_policy(cr.score(bloc, period=term))


def totals_of(standings):
    return {result.unit: result.total for result in standings if result.total is not None}


def results_of(standings):
    """Return the total, the rank and the state of each class, for the units that have a result."""
    states = states_of(apply_policy(standings))
    return {
        result.unit: (result.total, result.rank, [states.get((name, result.unit)) for name in BANDS])
        for result in standings
        if result.card.is_classified
    }


def as_the_reference(year, _tape):
    """Each term and the year have the totals, ranks, classes and awards that the plain reference gives."""
    bloc, reference = load(year), Reference(year)
    outcomes, complete = reference.outcomes()
    for term, possible in outcomes.items():
        conclusions = decide(bloc, term)
        ranks = {name: (unit.total, unit.rank) for name, unit in reference.units(term).items()}
        assert {name: result[:2] for name, result in results_of(conclusions.standings).items()} == ranks, term
        states = states_of(conclusions)
        assert_nothing_is_guessed(states, possible)
        is_settled = all(len(own) == 1 for own in outcomes.values()) or (
            not reference.inside(term) and len(possible) == 1
        )
        if term in complete and is_settled:
            assert "open" not in states.values(), term


def a_period_is_a_small_year(year, tape):
    """Law 1: a month's classes are those of a covenant without periods that has only its rows, units and facts."""
    if not any(term in MONTHS for term in year.terms()):
        year = evolve(year, rules=year.rules | {"periods": [years.draw_entry(tape), *year.rules["periods"]]})
    month = tape.of(MONTHS)
    present = [name for name in year.people if year.works_in(name, month)]
    results = results_of(cr.score(load(year), period=month))
    if not present:
        assert results == {}
        return

    def own(facts):
        kept = (fact for fact in facts if fact.get("period") == month and fact["unit"] in present)
        return [{key: fact[key] for key in fact if key != "period"} for fact in kept]

    table = year.table_in(month)
    units = [{"unit": name, "title": f"Person {name}", "post": year.post_in(name, month)} for name in present]
    rows = [row(name, key, value) for name in present for key, value in year.figures_in(name, month).items()]
    groups = {group: [name for name in names if name in present] for group, names in year.groups_in(month).items()}
    rules = {key: value for key, value in year.terms()[month].items() if key != "of"}
    awards = {"covenant": "office", "compare": year.rules["compare"], **years.with_test_of_rates(rules, table)}
    awards["awards"] = [years.BLAMELESS]  # a violation must be of a kind that some rule names
    awards["facts"] = {section: own(facts) for section, facts in year.facts.items()} | {"groups": groups}
    covenant = years.covenant_of([table], year.rounding)
    alone = years.load(covenant, {"covenant": "office", "units": units}, awards, rows)
    assert results == results_of(cr.score(alone)), month


def nothing_else_changes_a_period(year, tape):
    """Law 2: no other period's figures or facts, no later change, and nothing of the whole year changes a term."""
    term = tape.of(list(year.terms()))
    own = year.months_of(term)
    others = [month for month in MONTHS if month not in own]
    later = MONTHS[MONTHS.index(own[-1]) + 1 :]
    changed = years.with_decision(tape, years.with_violation(tape, year, others), None)
    for name in year.people:
        figures = LEAVE if tape.one_in(4) else years.draw_figures(tape, tape.of(LEVELS))
        changed = changed.with_figures(name, tape.of(others), figures)
    if later:
        changed = years.with_newcomer(tape, changed, "later", later)
        if year.merger is None:
            changed = years.with_merger(tape, changed, later)
        if year.change is None:
            changed = years.with_other_table(tape, changed, later)
        if year.people["c"].promoted is None:
            changed = evolve(changed, people=changed.people | {"c": evolve(changed.people["c"], promoted=later[0])})
    # These cover the points, exemptions, posts and tables of single months.
    parts = ("1", "2", "duty", "conduct", "work", "team")
    stage = tape.of(("final", "council"))
    points = [row(name, f"agreed:{tape.of(parts)}", 4, stage) for name in "ac"]
    changed = evolve(changed, for_the_year=tuple(points))
    assert results_of(cr.score(load(changed), period=term)) == results_of(cr.score(load(year), period=term)), term


def leave_changes_no_number(year, tape):
    """Law 3: a further period of leave changes neither the count, nor the share, nor the run of anybody's classes."""
    classes = tape.of((["top"], ["failed"], ["top", "good"], ["good", "done", "failed"]))
    limits = {"count": range(1, 7), "running": range(1, 7), "percent": (1, 17, 21, 26, 34, 41, 51, 61, 67, 76, 81, 84)}
    probes = [
        {
            "id": f"{way}-{limit}",
            "title": f"{way} {limit}",
            "when": [{"periods": {"class": classes, way: f">= {limit}"}}],
        }
        for way in limits
        for limit in limits[way]
    ]
    year = evolve(
        year, rules=year.rules | {"awards": [years.BLAMELESS, *(years.BLAMELESS | probe for probe in probes)]}
    )

    # The last day of a month becomes a period of its own, inside the same quarter.
    number = tape.of((0, 1, 3, 4))
    month = year.periods[number]
    last_day = month["valid"]["to"]
    shortened = month | {"valid": month["valid"] | {"to": f"{last_day[:-2]}{int(last_day[-2:]) - 1}"}}
    pause = {"id": "pause", "title": "Pause", "weight": 1, "valid": {"from": last_day, "to": last_day}}
    entries = [
        entry | {"of": [*entry["of"], "pause"]} if month["id"] in entry.get("of", ()) else entry
        for entry in year.rules["periods"]
    ]
    longer = evolve(
        year,
        periods=(*year.periods[:number], shortened, pause, *year.periods[number + 1 :]),
        people={
            name: evolve(person, figures=person.figures | {"pause": LEAVE}) for name, person in year.people.items()
        },
        rules=year.rules | {"periods": entries},
    )
    # Somebody works then, unless that would change the quota of a quarter.
    worker = None if "q1" in year.terms() else "c"
    if worker:
        longer = longer.with_figures(worker, "pause", years.draw_figures(tape, tape.of(LEVELS)))

    before, after = (
        {key: state for key, state in states_of(decide(load(each))).items() if key[0] not in BANDS and key[1] != worker}
        for each in (year, longer)
    )
    assert before == after


def certain_stays_certain(year, tape):
    """Law 4: filling a blank, or settling a tie, overturns no verdict that was certain."""
    year = evolve(year, for_the_year=())

    def verdicts(of_year):
        bloc = load(of_year)
        return {
            (term, *key): state
            for term in (*year.terms(), None)
            for key, state in states_of(decide(bloc, term)).items()
        }

    def assert_kept(earlier, later):
        overturned = {key for key, state in earlier.items() if state != "open" and later.get(key, "refused") != state}
        assert not overturned

    blank = year
    for _ in range(2):
        name, month = tape.of(list(year.people)), tape.of(MONTHS)
        if (figures := blank.people[name].figures[month]) is not LEAVE:
            withheld = tape.of((["late"], ["unfinished"], ["conduct", "conduct2"], years.RATES))
            blank = blank.with_figures(name, month, {key: figures[key] for key in figures if key not in withheld})
    complete = verdicts(year)
    assert_kept(verdicts(blank), complete)

    # The first open place for the best class is a plain tie, since the terms inside it are settled.
    first_open = next((key[0] for key, state in complete.items() if state == "open"), None)
    tied = [
        name for (term, rule, name), state in complete.items() if (term, rule, state) == (first_open, "top", "open")
    ]
    if first_open and tied:
        choice = {"unit": tape.of(tied), "class": "top", "period": first_open, **MEETING}
        assert_kept(complete, verdicts(years.with_fact(year, "decided", choice)))


def the_year_is_the_mean_of_the_printed_periods(year, tape):
    """Law 5: under `at: period`, each longer term is the rounded mean of the printed months, and accounts add up."""
    year = evolve(year, rounding=year.rounding | {"at": "period"})
    bloc, frame = load(year), pl.DataFrame(year.rows())
    printed = {
        month: {
            result.unit: Fraction(result.decimal)
            for result in cr.score(bloc, period=month)
            if result.card.is_classified
        }
        for month in MONTHS
    }
    weights = {period["id"]: period["weight"] for period in year.periods}
    of_year = cr.score(bloc)
    is_accepted = not year.for_the_year or not opened(year.load).refusals
    framed = tape.of((*QUARTERS, None))
    for term in (*QUARTERS, None):
        means = {}
        for name in year.people:
            if months := [month for month in year.months_of(term) if name in printed[month]]:
                mean = sum(printed[month][name] * weights[month] for month in months) / sum(map(weights.get, months))
                means[name] = rounded(mean, year.rounding["decimals"], year.rounding["mode"])
        totals = totals_of(cr.score(bloc, period=term))
        if is_accepted and term == framed:
            scores = pl.DataFrame(cr.score(bloc, frame, period=term))
            assert {name: Fraction(total) for name, total in scores["unit", "total"].drop_nulls().rows()} == totals
        if term is None:  # points for the whole year are meant to change just that
            for name in {each["unit"] for each in year.for_the_year} & means.keys():
                del means[name], totals[name]
        else:
            assert {name: of_year[name].card.periods[term].exact for name in means} == means, term
        assert totals == means, term
    for result in of_year:
        if result.card.is_classified:
            assert sum(entry.points.exact for entry in result.ledger.entries) == result.total, result.unit
    assert of_year[tape.of(list(year.people))].ledger.text("vi")


def a_record_agrees_with_those_inside_it(year, tape):
    """Law 6: a term is recorded just if the last record of each term inside it holds. From short to long, all can be."""
    # A correction may get a decided class refused (E681), or the year's points (E543), and then nothing is recorded.
    year = evolve(year, for_the_year=(), facts=year.facts | {"decided": []})
    quarter = tape.of(list(QUARTERS))
    first, second = QUARTERS[quarter][:2]
    signed = {}  # the results in the last record of each term
    chain = [None]

    def signed_results(standings):
        classes = apply_policy(standings).classes
        return {name: (total, classes[name]) for name, total in totals_of(standings).items()}

    def today(term):
        return signed_results(cr.score(bloc, period=term))

    def record(term):
        """Try to record *term*, and say whether that succeeded."""
        inside = [other for other in signed if other and set(year.months_of(other)) < set(year.months_of(term))]
        holds = all(signed[other] == today(other) for other in inside)
        try:
            chain.append(cr.record(bloc, period=term, previous=chain[-1]))
        except cr.CovenantError as error:
            codes = {problem.code for problem in error.diagnostics}
        else:
            assert holds, f"{term} rests on other results than were signed"
            signed[term] = today(term)
            return True
        assert (codes, holds) == ({CHANGED_AFTER_SIGNING}, False), (term, codes)
        return False

    bloc = load(year)
    assert all(record(term) for term in (first, second, quarter))
    as_first_signed = signed[first]
    for month in (first, second):
        name = tape.of(list(year.people))
        if year.works_in(name, month) and not tape.one_in(3):
            year = year.with_figures(name, month, years.draw_figures(tape, tape.of(LEVELS)))
    bloc = load(year)
    for _ in range(2):
        record(tape.of((first, quarter, None)))
    assert all(record(term) for term in (second, first, quarter, None))
    # The record of the first month, made before any correction, still verifies.
    assert signed_results(cr.verify(chain[1]).standings) == as_first_signed


def without_the_new_keys_nothing_changes(year, tape):
    """Law 7: without the new keys, terms and records are as before. Rules that nothing reads leave the year alone."""
    people = {name: person for name, person in year.people.items() if name != SUCCESSOR}
    facts = {
        "violations": [{"unit": fact["unit"], "kind": fact["kind"]} for fact in year.facts["violations"]],
        "decided": [fact for fact in year.facts["decided"] if "period" not in fact],
    }
    facts = {section: [fact for fact in own if fact["unit"] in people] for section, own in facts.items()}
    rules = {"covenant": "office", "compare": "rounded", "classes": years.draw_classes(tape, counts=False)}
    rules["awards"] = [years.BLAMELESS]
    points = (row("c", "agreed:delays", "-1.37"),)  # no mean of the months, which the points would only confirm
    plain = years.OfficeYear(year.rounding | {"at": "total"}, year.periods, people, None, None, rules, facts, points)
    bloc, reference = load(plain), Reference(plain)
    for term in (tape.of(MONTHS), tape.of(list(QUARTERS))):
        conclusions = decide(bloc, term)
        assert totals_of(conclusions.standings) == reference.totals(term), term
        assert not conclusions.verdicts

    if not opened(plain.load).refusals:
        record = json.loads(cr.record(bloc))["parts"]
        assert "signed" not in record
        assert "period" not in record["decision"]
    unread = [{"classes": years.draw_classes(tape, counts=False)}]
    with_rules = cr.score(load(evolve(plain, rules=rules | {"periods": unread})))
    assert results_of(with_rules) == results_of(cr.score(bloc))
    assert with_rules.receipt == cr.score(bloc).receipt


LAWS = {
    law.__name__: law
    for law in (
        as_the_reference,
        a_period_is_a_small_year,
        nothing_else_changes_a_period,
        leave_changes_no_number,
        certain_stays_certain,
        the_year_is_the_mean_of_the_printed_periods,
        a_record_agrees_with_those_inside_it,
        without_the_new_keys_nothing_changes,
    )
}


def check(name, seed):
    LAWS[name](years.draw_office_year(seeded_tape(f"office {seed}")), seeded_tape(f"{name} {seed}"))


def main(first, end, *names):
    logging.disable(logging.WARNING)
    failures = Counter()
    for seed in range(int(first), int(end)):
        for name in names or LAWS:
            try:
                check(name, seed)
            except Exception as error:
                failures[name] += 1
                print(f"seed {seed}, {name}: {type(error).__name__} {' '.join(str(error).split()):.300}", flush=True)
        if (seed + 1) % PROGRESS_EVERY == 0:
            print(f"{failures.total()} failures so far; resume at {seed + 1}", flush=True)
    for name in names or LAWS:
        print(f"{name}: fails in {failures[name]} of {int(end) - int(first)} years")
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
