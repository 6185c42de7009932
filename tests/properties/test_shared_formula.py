"""Units with points for single periods share one formula, which gives each what its own formula gives."""

from contextlib import contextmanager
from itertools import product
from random import Random
from unittest.mock import patch

import pytest
from attrs import evolve
from tests.properties.colliding_rows import plain_year, with_colliding_rows
from tests.properties.effort import never_few
from tests.properties.written_years import parts_of
from tests.properties.years_in_points import year_in_points, year_with_shared_figures
from tests.support.refusals import load_as_read
from tests.support.shortcuts import shortcuts_at_once
from tests.support.years import load_without_lints

import covenant_rules as cr
from covenant_rules._engine.scoring import compiled
from covenant_rules._engine.scoring.assessment import standards_of
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.shared_formula import compile_shared
from covenant_rules._explain.account import ledger
from covenant_rules._explain.account.sums import changes_by_step
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS

pytestmark = pytest.mark.slow


@contextmanager
def own_formulas():
    """Let each unit keep its own formula, as in a replay."""
    with patch("covenant_rules._engine.scoring.shared_formula.is_replay", lambda: True):
        yield


def outcome(load):
    """Return the warnings, and all that follows from the formula. A card computes its fields when they are read."""
    RECENT_DEFINITIONS.clear()
    bloc = load()
    results = [bloc.warnings]
    for period in (None, bloc.covenant.period_ids[0]):
        standings = cr.score(bloc, period=period)
        for result in standings:
            evidence = evidence_of(standings.bloc, standings.stage).of(result.unit)
            formula = compile_shared(evidence.shared_covenant, evidence.participation.stated)
            without_bonus = formula.without_bonus.evaluate(evidence).values()
            results += [evolve(result.card), result.card.periods, result.position]
            results += [standards_of(evidence), without_bonus]
            results += account_of(result, evidence)
    return results


def account_of(result, evidence):
    """Return the entries with their figures and arithmetic, the sentences with their advice, and a sheet's steps."""
    steps = [changes_by_step(evidence, content) for content in (None, *evidence.covenant.contents)]
    return [result.ledger.to_dict("en"), result.ledger.text("vi", arithmetic=True), steps]


def assert_shared_equals_own(load):
    with own_formulas():
        own = outcome(load)
    assert outcome(load) == own
    with shortcuts_at_once():
        assert outcome(load) == own


@pytest.mark.parametrize("seed", range(never_few(400)))
def test_the_shared_formula_equals_the_units_own(seed):
    year = year_in_points(seed)

    assert_shared_equals_own(lambda: load_without_lints(year))


@pytest.mark.parametrize("seed", range(never_few(200)))
def test_the_shared_formula_equals_the_units_own_where_lines_share_figures(seed):
    covenant, rows = year_with_shared_figures(seed)

    assert_shared_equals_own(lambda: cr.load(covenant, reports=rows))


def plain_year_with_periods(dice):
    year = plain_year(dice)
    return year if "periods" in year.covenant else plain_year_with_periods(dice)


@pytest.mark.parametrize("seed", range(never_few(300)))
def test_the_shared_formula_equals_the_units_own_where_points_end_exemptions(seed):
    """Most criteria are exempt, so that contents are emptied, left out of a mean, or made up for by the others.

    Most such years are refused, but the formula still meets their rows when the year is opened to be mended.
    """
    dice = Random(seed)
    year = plain_year_with_periods(dice)
    covenant = year.covenant | {"combine": dice.choice(["sum", "mean", "best_of"])}
    for content in covenant["contents"]:
        content["not_applicable"] = dice.choice(["full", "zero", "drop"])
        for criterion in content["criteria"]:
            elsewhere = "rescale_sheet" if covenant["combine"] == "sum" else "rescale"
            criterion["not_applicable"] = dice.choice(["rescale", elsewhere, elsewhere, "drop"])
    rows = list(year.rows)
    for part, period in product(parts_of(covenant), covenant["periods"]):
        row = rows[0] | {"note": "The meeting"}
        place = f"{part['id']}@{period['id']}"
        is_content = "criteria" in part
        if dice.random() < (0.1 if is_content else 0.7):
            rows.append(row | {"measure": f"not_applicable:{place}", "value": "yes"})
        if dice.random() < (0.4 if is_content else 0.1):
            rows.append(row | {"measure": f"agreed:{place}", "value": dice.randint(5, 10)})

    assert_shared_equals_own(lambda: load_as_read(covenant, reports=rows))


@pytest.mark.parametrize("seed", range(never_few(300)))
def test_the_shared_formula_equals_the_units_own_where_decisions_collide(seed):
    dice = Random(seed)
    year = plain_year_with_periods(dice)
    year = with_colliding_rows(with_colliding_rows(year, "a", dice), "a", dice)

    assert_shared_equals_own(lambda: cr.load(year.covenant, reports=year.rows))


def people_with_other_blanks(title):
    """Return six people who each leave another month of one criterion blank. The *title* keeps caches apart."""
    months = [cr.model.Period(f"t{month}", f"Month {month}", weight=1) for month in range(1, 7)]
    criteria = [cr.Criterion(name, "Work", 10, graded=1) for name in "ab"]
    covenant = cr.covenant_of(title, criteria, periods=months)
    rows = [
        {"unit": f"without {blank.id}", "measure": f"points:{name}@{month.id}", "value": 8}
        for blank in months
        for name in "ab"
        for month in months
        if (name, month) != ("a", blank)
    ]
    return cr.score(cr.load(covenant, reports=rows))


def counting_formulas(module):
    return patch.object(module, "build_whole_formula", wraps=module.build_whole_formula)


def test_accounts_of_people_with_other_blanks_need_no_further_formula():
    with counting_formulas(compiled) as for_points, counting_formulas(ledger) as for_entries:
        for result in people_with_other_blanks("Accounts"):
            account_of(result, evidence_of(result.ledger.bloc, result.card.stage).of(result.unit))

    assert for_entries.call_count == 1
    assert len([call for call in for_points.call_args_list if call.args[1]]) == 1


def test_people_with_other_blanks_need_no_further_formula():
    with counting_formulas(compiled) as build:
        totals = [result.card.unrounded for result in people_with_other_blanks("Blanks")]

    # One month of six has 8 points and a blank of 0 to 10, and the others have 16.
    assert [(6 * total.low, 6 * total.high) for total in totals] == [(88, 98)] * 6
    assert len([call for call in build.call_args_list if call.args[1]]) == 1
