"""Every ready indicator with a sound target, and with each slip of unit or scale that fits it.

The sound targets and the sizes of the wholes are model-labelled guesses at an ordinary year of such a body.
"""

from fractions import Fraction

import pytest
from tests.support.slots import one_slot

import covenant_rules as cr
from covenant_rules._common.language import exact_text
from covenant_rules._engine.rules.ready import indicator_of

pytestmark = pytest.mark.slow

# The target in per cent, the part and the whole.
SHARES = """
communes.files_in_time 98 3100 3200; communes.files_online 70 2000 3200; communes.petitions 95 36 40
communes.health_insurance 95 22000 24000; communes.disbursement 95 17000 20000; communes.jobs 100 280 300
courts.criminal_settlement 90 340 400; courts.civil_settlement 80 900 1200; courts.cassation_settlement 60 170 300
courts.quashed_or_amended 1.5 14 1600; courts.cases_enforced 83 4000 5000; courts.money_enforced 46 120000 300000
courts.mediator 70 39 60; courts.conciliation 60 270 500; courts.settlement 85 1600 2000; courts.quashed 0.75 8 1600
courts.resolution 95 630 700; courts.prosecution_on_time 100 590 600; courts.right_charges 95 900 1000
courts.enforcement_in_time 100 780 800; courts.judgments_enforced 80 600 800; courts.money_recovered 35 90000 300000
courts.returned_by_procuracy 3 12 600; courts.returned_by_court 5 24 600; districts.budget_revenue 105 27000 28000
districts.disbursement 90 80000 100000; districts.new_countryside 50 5 12; districts.jobs 100 2800 3000
districts.cultural_hamlets 90 68 80; districts.health_insurance 85 96000 120000; districts.preschool_education 100 11 12
districts.literacy_1 100 11 12; districts.literacy_2 90 10 12; military.recruits 100 1150 1200
military.enlistment 90 1000 1200; military.training_programme 100 38 40; military.drills 100 2 4; military.plans 100 18 20
oversight.recovered 80 6000 8000; oversight.complaints 85 160 200; oversight.findings_handled 90 8000 10000
oversight.legal_documents 100 22 25; oversight.administrative_reform 85 80 100; oversight.thrift 100 450 500
police.clearance 75 480 800; police.wanted 30 40 150; police.identity_cards 95 900000 1000000
police.unit_drill 95 180 200; police.serious_clearance 90 100 120; police.crime_reports 90 1700 2000
"""
# The target and the result of each per cent that is reported as it is, by the end of its id.
RATES = {
    "economy": (45, 42),
    "labour": (60, 55),
    "poverty": (3, 2.5),
    "water": (80, 75),
    "online": (70, 65),
    "signing": (100, 95),
}
# The target, the figures, and the amount that the target stands for.
OTHERS = {
    "communes.budget_revenue": (4000, {"budget_collected": 3600}, None),
    "communes.fewer_poor_households": (20, {"households_poor_before": 100, "households_poor": 82}, None),
    "districts.poverty_reduction": ("0.5", {"poverty_rate_before": 4, "poverty_rate": 3.6}, 150),
    "police.fewer_offences": (5, {"offences_before": 800, "offences": 770}, 40),
    "military.training": (75, None, 3000),
}
# Each of these numbers is also a per cent that somebody could mean.
CANNOT_BE_TOLD = {
    ("courts.mediator", "amount"),  # 42 cases
    ("districts.cultural_hamlets", "amount"),  # 72 hamlets
    ("districts.new_countryside", "amount"),  # 6 communes
    ("police.fewer_offences", "amount"),  # 40 offences
    ("police.wanted", "amount"),  # 45 persons
}


def first_measure(source):
    return source if isinstance(source, str) else next(iter(source["sum"]))


def outcome(name, target, figures):
    """Return the total and the codes of a year; a refused one has no total."""
    try:
        bloc = one_slot({"use": name, "with": {"target": target}}, figures)
    except cr.SpecError as error:
        return None, {problem.code for problem in error.diagnostics}
    return cr.score(bloc)["a"].total, {warning.code for warning in bloc.warnings} - {"W375", "W380"}


def sound_year(ready):
    """Return a sound target, figures, and the amount that a per cent stands for."""
    shares = {row[0]: row[1:] for row in map(str.split, SHARES.strip().replace("\n", ";").split(";"))}
    figure = indicator_of(ready).figure
    (description,) = cr.describe_targets(ready)
    sector = ready.id.partition(".")[0]
    of_case = {
        f"{sector}.{name.rpartition('.')[2]}": value for name, value in ready.cases[0].get("figures", {}).items()
    }
    if ready.id in shares:
        target, part, whole = shares[ready.id]
        measures = one_slot({"use": ready.id, "with": {"target": target}}).covenant.measures
        summed = [name for side in figure["ratio"].values() if hasattr(side, "keys") for name in side["sum"]]
        figures = dict.fromkeys(measures, int(whole)) | dict.fromkeys(summed, 0)
        figures |= {first_measure(figure["ratio"]["of"]): int(part), first_measure(figure["ratio"]["to"]): int(whole)}
        return target, figures, round(Fraction(target) * int(whole) / 100)
    if ready.id in OTHERS:
        target, figures, amount = OTHERS[ready.id]
        return target, {f"{sector}.{name}": value for name, value in (figures or {}).items()} or of_case, amount
    if description.quantity.unit == "percent":
        target, result = RATES[ready.id.rpartition("_")[2]]
        return target, {figure: result}, target * 60  # of 6,000 households or files
    if description.quantity.unit in ("count", "km2"):
        return (0, {figure: 1}, None) if description.better == "lower" else (20, {figure: 18}, None)
    return (description.quantity.names or ["1.5"])[-1], of_case, None


def slips(ready, target, figures, amount):
    unit = cr.describe_targets(ready)[0].quantity.unit
    if unit == "percent":
        yield "amount", amount, figures
        yield "fraction", exact_text(Fraction(target) / 100), figures
    if unit == "money":
        for factor in map(Fraction, ("1000", "1000000", "0.001", "0.000001")):
            yield f"target times {factor}", exact_text(target * factor), figures
    registry = cr.Registry.discover()
    for name, value in figures.items():
        if value and registry.measure(name).quantity.unit == "money":
            yield f"{name} in thousands", target, {**figures, name: value * 1000}
            yield f"{name} in billions", target, {**figures, name: max(round(value / 1000), 1)}


def test_slips_that_change_points_are_told_and_sound_twins_are_not():
    changing = set()
    silent = set()
    for ready in filter(indicator_of, cr.Registry.discover().ready_criteria):
        target, figures, amount = sound_year(ready)
        sound, codes = outcome(ready.id, target, figures)
        assert sound is not None, (ready.id, codes)
        assert not codes, ready.id
        for kind, *slipped in slips(ready, target, figures, amount):
            total, codes = outcome(ready.id, *slipped)
            if total != sound:
                changing.add((ready.id, kind))
            if total != sound and not codes:
                silent.add((ready.id, kind))
    assert silent == CANNOT_BE_TOLD
    assert len(silent) <= len(changing) * 0.05
