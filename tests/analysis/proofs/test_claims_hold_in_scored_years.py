"""The invariant that no scored bloc denies a proved claim: signed or not, of any size, with or without marks.

The years come from the shared strategy, by seed. `COVENANT_RULES_THOROUGH=1` draws ten times as many.
"""

from copy import deepcopy
from fractions import Fraction

import pytest
from attrs import evolve
from tests.properties.effort import examples
from tests.support import small_covenants as small

import covenant_rules as cr
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._testing.years.reports import existed
from covenant_rules._testing.years.strategy import draw_year, seeded_tape
from covenant_rules._testing.years.year import report_row

CONTRADICTIONS = ("W270", "W648", "W650", "W651")
WEIGHTY = 100_000  # so many points that no drawn criterion hides what the comparison gives
AGGREGATES = ("rank_highest_first", "rank_lowest_first", "mean", "maximum", "minimum", "median", "sum")
TWINS = (11, 7, 0)


def with_twins(year, count):
    """Return *year* with *count* more units like its last one. Units that signed alike take one proof."""
    last = year.registrations["units"][-1]
    if "merged_from" in last:
        return year
    names = [f"twin-{number}" for number in range(count)]
    units = [*year.registrations["units"], *(last | {"unit": name, "title": name} for name in names)]

    def copied(rows):
        return [*rows, *(row | {"unit": name} for name in names for row in rows if row["unit"] == last["unit"])]

    return evolve(
        year,
        registrations=year.registrations | {"units": units},
        rows=copied(year.rows),
        tasks=copied(year.tasks),
        awards=None,
    )


def comparison(kind, tape):
    """Return a line on a rank, or on the lead over a multiple of an aggregate; a quotient would be slow to prove."""
    if kind.startswith("rank"):
        last = 1 + tape.below(7)
        return small.banded("of_bloc", {f"<= {last}": WEIGHTY, f"> {last}": WEIGHTY // 2})
    lead = {"sum": {"compared": 1, "of_bloc": -6 if kind == "mean" else -1}}
    return small.banded(lead, {"> 0": WEIGHTY, "<= 0": WEIGHTY // 2})


def with_comparison(year, kind, tape):
    """Return *year* with a criterion that compares its units; the strategy draws those seldom, and lightly."""
    treatments = {key: tape.of(("zero", "pending")) for key in ("when_missing", "when_invalid")}
    covenant = deepcopy(year.covenant)
    covenant.pop("limits", None)
    if covenant.get("combine") == "mean":  # beside so weighty a content, no unit could fill a mean
        del covenant["combine"]
        for content in covenant["contents"]:
            content.pop("weight", None)
    covenant["measures"]["compared"] = small.COUNT
    covenant["measures"]["of_bloc"] = {"title": "Of the bloc", "from": {"bloc": kind, "of": "compared"}}
    covenant["contents"].append(small.content("9", [small.criterion(WEIGHTY, comparison(kind, tape), **treatments)]))
    rows = list(year.rows)
    for unit in year.registrations["units"]:
        for period in covenant.get("periods", [None]):
            name = "compared" if period is None else f"compared@{period['id']}"
            if period is not None and not is_present(year, unit, period):
                continue
            rows.append(
                report_row(
                    unit["unit"],
                    name,
                    str(tape.below(21) if kind.startswith("rank") or unit["unit"] == "unit-1" else tape.below(2)),
                )
            )
            if treatments["when_invalid"] == "zero" and tape.one_in(4):
                rows.append(report_row(unit["unit"], f"invalid:{name}", "yes", "no evidence"))
    return evolve(year, covenant=covenant, rows=rows, awards=None)


def is_present(year, unit, period):
    struck = (unit["unit"], f"not_applicable:@{period['id']}")
    return existed(unit, period) and all((row["unit"], row["measure"]) != struck for row in year.rows)


def is_meant(result, bloc, text, *, is_signed):
    """Say whether a proof speaks of *result*; only what its text excepts is left out."""
    if result.status != "final" or result.card.stated:
        return False
    registration = next(one for one in bloc.registrations if one.unit == result.unit)
    exempt = report_of(result, bloc).not_applicable
    has_absent_juror = any(mark.partition("@")[0] in result.card.filled.jurors for mark in exempt)
    is_juror = result.unit in result.card.filled.jurors.values()
    # Exempt from everything in a period, a unit is not assessed in it.
    has_struck_period = any(total is None for total in result.card.periods.values())
    excepted = {
        "Absent jurors": has_absent_juror or (is_juror and not is_signed),
        "strike out a whole period": has_struck_period and bool(exempt),
        "a part of the year": registration.active != ALWAYS,
        "Not registered yet": not is_signed and bool(registration.slots),
    }
    return not any(applies and words in text for words, applies in excepted.items())


def report_of(result, bloc):
    return bloc.at(result.card.stage).get(result.unit) or cr.Report(result.unit, result.card.stage)


def has_marks(result, bloc):
    report = report_of(result, bloc)
    return bool(
        report.not_applicable or report.waivers or report.invalid or result.card.missing or is_forfeiting(result, bloc)
    )


def is_forfeiting(result, bloc):
    evidence = evidence_of(bloc, result.card.stage).of(result.unit)
    covenant = result.card.filled
    return any(evidence.treatments(line, period) for line in covenant.lines for period in covenant.period_ids)


def is_denied(answer, card):
    total = card.total.exact
    match answer.question, answer.verdict:
        case "least", _:
            return answer.bound is not None and total < answer.bound
        case "greatest", _:
            return answer.bound is not None and total > answer.bound
        case "at_least", "proved":
            return total < answer.limit
        case "at_most", "proved":
            return total > answer.limit
    return False


def loses_by_doing_better(answer, result, bloc):
    """Score the bloc again with the unit's figure at its best end."""
    report = report_of(result, bloc)
    limits = result.card.filled.measures[answer.figure.partition("@")[0]].quantity.range
    best = limits.high if answer.better == "higher" else limits.low
    if best is None or answer.figure not in report.values:
        return False
    better = evolve(report, values={**report.values, answer.figure: best})
    reports = [better if one is report else one for one in bloc.reports]
    after = cr.score_unit(evolve(bloc, reports=reports), result.unit)
    before, after = (
        card.total if answer.subject is None else card.score(answer.subject).points for card in (result.card, after)
    )
    return None not in (before.exact, after.exact) and after.exact < before.exact


def denials(seed):
    """Yield a note for each result of one drawn year that a proof speaks of, with the answers that it denies."""
    tape = seeded_tape(seed)
    is_linked = seed % 6 == 3
    year = draw_year(
        tape, cr.Registry.of(), units=1 + tape.below(2), complete=seed % 3 > 0, largest=1, linked=is_linked
    )
    if not is_linked:
        year = with_twins(year, tape.of(TWINS))
    if seed % 2 == 0:
        year = with_comparison(year, AGGREGATES[seed // 2 % len(AGGREGATES)], tape)
    bloc = year.load()
    if any(warning.code in CONTRADICTIONS for warning in bloc.warnings):
        return
    standings = cr.score(bloc)
    totals = [result.total for result in standings if result.status == "final"]
    if not totals:
        return
    # Limits just inside the scored totals: a proof of either is false for some unit.
    limits = (min(totals) + Fraction(1, 1000), max(totals) - Fraction(1, 1000))
    for is_signed in (True, False):
        proof = cr.prove(bloc if is_signed else bloc.covenant, total=limits)
        text = proof.text("en")
        for result in standings:
            if not is_meant(result, bloc, text, is_signed=is_signed):
                continue
            answers = [one for one in proof.answers if result.unit in one.units or not is_signed]
            if has_marks(result, bloc) and any(one.with_marks for one in answers):
                answers = [one for one in answers if one.with_marks]
            denied = [one for one in answers if is_denied(one, result.card)]
            improvements = [one for one in answers if (one.question, one.verdict) == ("better", "proved")]
            if improvements and loses_by_doing_better(answer := tape.of(improvements), result, bloc):
                denied.append(answer)
            yield f"{result.unit} has {result.total}, signed: {is_signed}", denied


@pytest.mark.parametrize("seed", range(examples(200)))
def test_no_scored_unit_denies_a_proved_claim(seed):
    assert {note: denied for note, denied in denials(seed) if denied} == {}
