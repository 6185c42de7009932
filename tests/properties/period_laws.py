"""The laws of a year whose months or quarters are decided on their own. Each draws its year from a tape."""

import json
from fractions import Fraction

import polars as pl
from attrs import evolve
from tests.differential.independent import rounded
from tests.properties import dated_years as years
from tests.properties.award_comparison import assert_nothing_is_guessed
from tests.properties.dated_years import assert_equal, draw_dated_year, results_of, terms_of
from tests.properties.period_reference import Reference, draw_complete_year
from tests.properties.plain_blocs import assumes_figures
from tests.properties.small_years import states_of
from tests.support.refusals import opened
from tests.support.years import load_without_lints as load

import covenant_rules as cr
from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._testing.years.drawing import REASON
from covenant_rules._testing.years.period_rules import DECISION, rules_by_term
from covenant_rules._testing.years.periods import longer_terms, period_ids, periods_in, post_in
from covenant_rules._testing.years.reports import existed
from covenant_rules._testing.years.withholding import withhold
from covenant_rules._testing.years.year import report_row

CHANGED_AFTER_SIGNING = "E740"
NO_LIMIT = {"at_most": "none"}


def decide(bloc, term=None):
    return apply_policy(cr.score(bloc, period=term))


def totals_of(standings):
    return {result.unit: result.total for result in standings if result.total is not None}


def classes_single_periods(year):
    return terms_of(year)[0] in period_ids(year.covenant)


def periods_follow_the_reference(tape):
    """Each term and the year have the totals, ranks, classes and awards that the plain reference gives."""
    year = draw_complete_year(tape)
    bloc, reference = load(year), Reference(year)
    outcomes, complete = reference.outcomes()
    for term, possible in outcomes.items():
        conclusions, units = decide(bloc, term), reference.units(term)
        assert_equal(reference.totals(term), totals_of(conclusions.standings), f"other totals in {term}")
        ranks = {name: unit.rank for name, unit in units.items() if not unit.is_rank_open}
        assert_equal(ranks, {name: conclusions.standings[name].rank for name in ranks}, f"other ranks in {term}")
        states = states_of(conclusions)
        assert_nothing_is_guessed(states, possible)
        is_settled = all(len(own) == 1 for own in outcomes.values()) or (
            not reference.inside(term) and len(possible) == 1
        )
        if term in complete and is_settled:
            assert "open" not in states.values(), term


def a_period_is_a_small_year(tape):
    """Law 1: a period's classes are those of a covenant without periods that has only its rows, units and facts."""
    year = draw_dated_year(
        tape, ["awards", "juries"], lambda year: classes_single_periods(year) and years.counts_no_periods(year)
    )
    period = tape.of([term for term in terms_of(year) if term in period_ids(year.covenant)])
    results = results_of(cr.score(load(year), period=period))
    present = [unit["unit"] for unit in years.units_of(year) if years.works_in(year, unit, period)]
    if present:
        alone = results_of(cr.score(load(small_year(year, period, present))))
        assert_equal({key: alone[key] for key in alone if "blameless" not in key}, results, period)
    else:
        assert results == {}


def small_year(year, period, present):
    """Return one *period* of *year* as a year of its own, for the units that are *present*."""
    rules = {key: value for key, value in rules_by_term(year.awards, year.covenant)[period].items() if key != "of"}
    small = years.with_only_units(years.with_table_of(years.as_it_stood(year, period), period), present)
    for unit in small.registrations["units"]:
        if "post" in unit:
            unit["post"] = post_in(unit, period, year.covenant)
        if unit.pop("ranked_in_periods", False):
            del unit["ranked"], unit["because"]
        if unit.pop("merged_in", None) not in (None, period_ids(year.covenant)[0]):
            del unit["merged_from"]  # those ended before the period, and have no figures for it
    facts = small.awards["facts"] | {"groups": years.groups_in(small, period)}
    for fact in years.dicts_in(facts):
        fact.pop("period", None)
    # A violation must be of a kind that some rule names.
    blameless = {"id": "blameless", "title": "Blameless", "when": [{"not": {"violation": "ky-luat"}}]}
    awards = {key: year.awards[key] for key in ("covenant", "compare")} | rules
    awards |= {"awards": [blameless | {"quota": NO_LIMIT}], "facts": facts}
    small.covenant["year"] = years.period_named(year, period)["valid"]
    del small.covenant["periods"]
    rows = [row | {"measure": row["measure"].removesuffix(f"@{period}")} for row in small.rows]
    tasks = [{key: value for key, value in task.items() if key != "period"} for task in small.tasks]
    return evolve(small, awards=awards, rows=rows, tasks=tasks)


def nothing_else_changes_a_period(tape):
    """Law 2: no other period's figures or facts, no later change, and nothing of the whole year changes a term."""
    year = draw_dated_year(tape, ["awards", "juries"], years.counts_no_periods)
    term = tape.of(terms_of(year))
    early = years.as_it_stood(year, term)
    if not early.reports:
        return
    expected = results_of(cr.score(load(early), period=term))
    unit = tape.of(years.units_of(year))["unit"]
    later = years.with_facts(
        year, decided=[*year.awards["facts"].get("decided", ()), {"unit": unit, "class": "poor", **DECISION}]
    )
    assert_equal(expected, results_of(cr.score(load(later), period=term)), term)

    # These points cover the exemptions, posts and tables of single periods. They need not be accepted for the year.
    points = report_row(unit, f"agreed:{tape.of(year.covenant['contents'])['id']}", "1", REASON)
    stage = tape.of(("final", "council"))
    rows = [row | {"stage": "final"} for row in years.without_points_for_the_year(year).reports]
    covenant = year.covenant | {"corrects": {"council": "final"}}
    bloc = opened(load, evolve(year, covenant=covenant, rows=[*rows, points | {"stage": stage}], tasks=[]))
    assert_equal(expected, results_of(cr.score(evolve(bloc, refusals=()), period=term)), f"points changed {term}")


def leave_changes_no_number(tape):
    """Law 3: a further period of leave changes neither the count, nor the share, nor the run of anybody's classes."""
    year = years.without_points_for_the_year(draw_dated_year(tape, ["awards"], years.counts_no_periods))
    classes = tape.of((["good"], ["poor"], ["good", "fair"], ["fair", "poor"]))
    limits = {"count": range(1, 7), "running": range(1, 7), "percent": (1, 17, 21, 26, 34, 41, 51, 61, 67, 76, 81, 84)}
    year.awards["awards"] = [
        {
            "id": f"{way}-{limit}",
            "title": f"{way} {limit}",
            "when": [{"periods": {"class": classes, way: f">= {limit}"}}],
            "quota": NO_LIMIT,
        }
        for way in limits
        for limit in limits[way]
    ]

    # The last day of a period becomes a period of its own, inside the same longer term.
    longer = years.copy_of(year)
    name = tape.of([own[0] for own in longer_terms(year.covenant).values()])
    periods, shortened = longer.covenant["periods"], years.period_named(longer, name)
    last_day = shortened["valid"]["to"]
    pause = {"id": "pause", "title": "Pause", "valid": {"from": last_day, "to": last_day}}
    present = [unit["unit"] for unit in years.units_of(year) if existed(unit, pause)]
    shortened["valid"] = shortened["valid"] | {"to": f"{last_day[:-2]}{int(last_day[-2:]) - 1}"}
    periods.insert(periods.index(shortened) + 1, pause)
    for entry in longer.awards["periods"]:
        if name in entry.get("of", ()):
            entry["of"].append("pause")
    longer.rows.extend(report_row(unit, "not_applicable:@pause", "yes", REASON) for unit in present)
    before, after = (states_of(decide(load(each))) for each in (year, longer))
    assert_equal(before, after, "leave counted")


def certain_stays_certain(tape):
    """Law 4: filling a blank, or settling a tie, overturns no verdict that was certain."""
    year = years.without_points_for_the_year(draw_dated_year(tape, ["awards", "forfeits"]))

    def verdicts(bloc):
        return {
            (term, *key): state
            for term in (*terms_of(year), None)
            for key, state in states_of(decide(bloc, term)).items()
        }

    def assert_kept(earlier, later):
        overturned = {key for key, state in earlier.items() if state != "open" and later.get(key, "refused") != state}
        assert not overturned, f"overturned: {overturned}"

    complete = verdicts(load(year))
    early = withhold(tape, year)
    if early.reports and not assumes_figures(bloc := load(early)):
        assert_kept(verdicts(bloc), complete)

    # The first open place for the best class is a plain tie, since the terms inside it are settled.
    first_open = next((key[0] for key, state in complete.items() if state == "open"), None)
    tied = [
        name for (term, rule, name), state in complete.items() if (term, rule, state) == (first_open, "good", "open")
    ]
    decided = year.awards["facts"].get("decided", [])
    has_totals = all(result.total is not None or not result.card.is_classified for result in cr.score(load(year)))
    if first_open and tied and has_totals and not decided:
        choice = {"unit": tape.of(tied), "class": "good", "period": first_open, **DECISION}
        assert_kept(complete, verdicts(load(years.with_facts(year, decided=[choice]))))


def the_year_is_the_mean_of_the_printed_periods(tape):
    """Law 5: under `at: period`, each longer term is the rounded mean of the printed periods, and accounts add up."""
    year = draw_dated_year(tape, ["awards", "forfeits"], lambda year: year.covenant["rounding"]["at"] == "period")
    bloc, rounding = load(year), year.covenant["rounding"]
    weights = {period["id"]: period["weight"] for period in year.covenant["periods"]}
    printed = {
        period: {result.unit: result.decimal for result in cr.score(bloc, period=period) if result.card.is_classified}
        for period in weights
    }
    of_year = cr.score(bloc)
    terms = (*longer_terms(year.covenant), None)
    framed = tape.of(terms)
    for term in terms:
        totals = totals_of(cr.score(bloc, period=term))
        if term == framed:
            scores = pl.DataFrame(cr.score(bloc, pl.DataFrame(year.reports), period=term))
            in_frame = {name: Fraction(total) for name, total in scores["unit", "total"].drop_nulls().rows()}
            assert in_frame == {name: totals[name] for name in scores["unit"] if name in totals}, term
        # Points for the whole year are meant to change just that.
        excepted = {row["unit"] for row in year.rows if term is None and years.is_points_for_the_year(row)}
        for name in {unit["unit"] for unit in years.units_of(year)} - excepted:
            own = {each: printed[each][name] for each in periods_in(term, year.covenant) if name in printed[each]}
            if not own or None in own.values():
                continue
            mean = sum(Fraction(total) * weights[each] for each, total in own.items()) / sum(map(weights.get, own))
            assert totals[name] == rounded(mean, rounding["decimals"], rounding["mode"]), (term, name)
            if term is not None:
                assert of_year[name].card.periods[term].exact == totals[name], (term, name)
    for result in of_year:
        if result.total is not None:
            assert sum(entry.points.exact for entry in result.ledger.entries) == result.total, result.unit
    assert of_year[tape.of(years.units_of(year))["unit"]].ledger.text("vi")


def a_record_agrees_with_those_inside_it(tape):
    """Law 6: a term is recorded just if the last record of each term inside it holds. From short to long, all can be."""
    year = draw_dated_year(tape, ["awards", "parts"], classes_single_periods)
    # A correction may get a decided class refused (E681), or the year's points (E543), and then nothing is recorded.
    year = years.with_facts(years.without_points_for_the_year(year), decided=[])
    longer, (first, second, *_) = tape.of(list(longer_terms(year.covenant).items()))
    signed = {}  # the results in the last record of each term
    chain = [None]

    def signed_results(standings):
        classes = apply_policy(standings).classes
        return {each.unit: (each.card.total, classes.get(each.unit)) for each in standings if each.card.is_classified}

    def today(term):
        return signed_results(cr.score(bloc, period=term))

    def record(term):
        """Try to record *term*, and say whether that succeeded."""
        own = set(periods_in(term, year.covenant))
        inside = [other for other in signed if set(periods_in(other, year.covenant)) < own]
        holds = all(signed[other] == today(other) for other in inside)
        try:
            chain.append(cr.record(bloc, period=term, previous=chain[-1], registry=year.registry))
        except cr.CovenantError as error:
            codes = {problem.code for problem in error.diagnostics}
        else:
            assert holds, f"{term} rests on other results than were signed"
            signed[term] = today(term)
            return True
        assert (codes, holds) == ({CHANGED_AFTER_SIGNING}, False), (term, codes)
        return False

    bloc = load(year)
    assert all(record(term) for term in (first, second, longer))
    as_first_signed = signed[first]
    for period in (first, second):
        if not tape.one_in(3):
            year = years.with_other_figures(year, period, tape)
    bloc = load(year)
    for _ in range(2):
        record(tape.of((first, longer, None)))
    assert all(record(term) for term in (second, first, longer, None))
    # The record of the first period, made before any correction, still verifies.
    assert signed_results(cr.verify(chain[1], registry=year.registry).standings) == as_first_signed


def without_the_new_keys_nothing_changes(tape):
    """Law 7: without the new keys, terms and records are as before. Rules that nothing reads leave the year alone."""
    year = draw_complete_year(tape, without=["mergers"])
    classes = [{key: rule[key] for key in ("id", "title", "points")} for rule in year.awards["classes"]]
    rules = {key: year.awards[key] for key in ("covenant", "compare", "vetoed")} | {"classes": classes}
    plain = evolve(year, awards=rules)
    bloc, reference = load(plain), Reference(plain)
    for term in (tape.of(period_ids(year.covenant)), tape.of(list(longer_terms(year.covenant)))):
        conclusions = decide(bloc, term)
        assert totals_of(conclusions.standings) == reference.totals(term), term
        assert not conclusions.verdicts

    record = json.loads(cr.record(bloc, registry=year.registry))["parts"]
    assert "signed" not in record
    assert "period" not in record["decision"]
    with_rules = cr.score(load(evolve(plain, awards=rules | {"periods": [{"classes": classes, "vetoed": "none"}]})))
    assert results_of(with_rules) == results_of(cr.score(bloc))
    assert with_rules.receipt == cr.score(bloc).receipt


LAWS = (
    periods_follow_the_reference,
    a_period_is_a_small_year,
    nothing_else_changes_a_period,
    leave_changes_no_number,
    certain_stays_certain,
    the_year_is_the_mean_of_the_printed_periods,
    a_record_agrees_with_those_inside_it,
    without_the_new_keys_nothing_changes,
)
