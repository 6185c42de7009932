"""Whoever loses points is told what was missed, and a form states the thresholds."""

import random
from datetime import date
from fractions import Fraction
from typing import Annotated

import pytest
from tests.support.one_criterion import covenant_of, points, scored

import covenant_rules as cr
from covenant_rules.formula.tree import Symbol
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.statement.needs import missed_outcomes, untold_shortfalls
from covenant_rules.testing import told_checks
from covenant_rules.testing.subject import subject

Count = Annotated[Number, Quantity("count", low=0, high=1000)]
FITNESS = {
    "fitness_tested": 200,
    "fitness_passed": 176,
    "fitness_good": 90,
    "fitness_excellent": 31,
}
MARKS = {f"legal_access_{number}": mark for number, mark in enumerate((8, 26, 11, 17, 17), start=1)}
MAXIMA = {f"most_{number}": most for number, most in enumerate((10, 30, 15, 20, 25), start=1)}
TRAFFIC = {
    "accidents": 10,
    "accidents_before": 10,
    "deaths": 0,
    "deaths_before": 0,
    "injuries": 1,
    "injuries_before": 2,
}


def account(name, figures, language="en", standard=10, **settings):
    row = {f"{name.partition('.')[0]}.{figure}": value for figure, value in figures.items()}
    covenant = covenant_of({"use": name, "with": settings, "points": standard})
    return scored(covenant, {"a": row})["a"].ledger.text(language)


def test_all_that_the_next_class_needs_is_named():
    text = account("military.unit_fitness_of_tested", FITNESS, target="khá")

    assert "passed the fitness test must reach 180, and is 176, which is 4 short" in text
    assert "good or excellent fitness must reach 100, and is 90, which is 10 short" in text
    assert "people of excellent fitness must" not in text


def test_a_total_is_held_against_its_threshold():
    text = account("communes.legal_access", {**MARKS, "heads_punished": 0}, "vi", **MAXIMA)

    assert "tổng số phải đạt 80 điểm, hiện là 79 điểm, còn thiếu 1 điểm" in text


def test_two_figures_that_are_compared_are_both_named():
    assert "traffic accidents (10) must be below accidents in the year before (10)" in account(
        "communes.traffic", TRAFFIC
    )


def test_the_part_is_asked_for_and_not_a_smaller_whole():
    figures = {
        "one_stop_petitions": 20,
        "one_stop_petitions_in_time": 18,
        "one_stop_petitions_dragging": 0,
    }

    assert "dealt with in time must reach 20" in account(
        "oversight.one_stop_8", figures, standard=2
    )


def test_nobody_is_told_to_be_another_kind_of_unit():
    text = account(
        "communes.ward_population", {"residents": 22_500, "in_central_city": True}, standard=25
    )

    assert "must reach 51,000" in text
    assert "must be no" not in text


def test_a_target_that_the_results_name_is_not_said_twice():
    assert "For more" not in account(
        "police.clearance", {"solved_cases": 74, "offences": 100}, target=75
    )


def test_steps_say_their_direction_and_unit():
    assert "mỗi 1% thấp hơn mức" in account(
        "communes.commune_poverty", {"poverty_rate": 4}, "vi", standard=5
    )


def test_a_target_of_the_bloc_is_called_so():
    covenant = covenant_of({"use": "police.clearance", "with": {"against": "mean"}})
    figures = {
        unit: {"police.solved_cases": solved, "police.offences": 100}
        for unit, solved in (("a", 90), ("b", 70))
    }

    assert "10 percentage points short of the bloc's mean of 80 %" in scored(covenant, figures)[
        "b"
    ].ledger.text("en")


def library(terms=None):
    sector = Sector("library", vi="Thư viện", en="Library", api=1)

    @sector.rule(vi="Đạt chuẩn", en="The standard", terms=terms)
    def standard(returned: Count, lent: Count, lost: Count, /, *, points: Points) -> Points:
        if lost > 3:
            return Number(0)
        if 100 * returned < 93 * lent:
            return Number(0)
        return points

    quantity = Quantity("count", low=0, high=1000)
    measures = {
        name: sector.measure(name, quantity, vi=f"Số {name}", en=name)
        for name in ("returned", "lent", "lost")
    }
    sector.criterion(
        "standard",
        vi="Đạt chuẩn",
        en="The standard",
        source=Citation("Quy chế", read="text", since=date(2020, 1, 1)),
        lines=[{"award": standard, "from": measures}],
        cases=[{"figures": {"returned": 90, "lent": 100, "lost": 5}, "gives": 0}],
    )
    return cr.Registry.of(sector)


def test_a_plugin_without_any_wording_is_explained():
    figures = {"a": {"library.returned": 90, "library.lent": 100, "library.lost": 5}}

    text = scored(covenant_of({"use": "library.standard"}), figures, registry=library())[
        "a"
    ].ledger.text("en")

    assert "returned must reach 93, and is 90, which is 3 short" in text
    assert "2 (66.67 %) above the threshold of 3 and misses it" in text


@pytest.mark.parametrize(
    ("terms", "failure"),
    [
        (None, None),
        ({"vi": "mất không quá 3, trả 93 %", "en": "at most 3 lost, 93 % returned"}, None),
        (
            {"vi": "mất không quá 3, trả 93 %", "en": "at most 3 lost, 90 % returned"},
            "the en form of case 1 does not state 93",
        ),
    ],
)
def test_the_kit_holds_terms_against_the_formula(terms, failure, monkeypatch):
    registry = library(terms)
    monkeypatch.setattr(told_checks, "registry_with", lambda _: registry)

    found = list(told_checks.stated(subject("core"), registry.ready("library.standard")))

    assert [message.partition(";")[0] for message in found] == ([failure] if failure else [])


def test_the_kit_finds_an_account_without_a_reason(monkeypatch):
    registry = library()
    ready = registry.ready("library.standard")
    monkeypatch.setattr(told_checks, "registry_with", lambda _: registry)
    monkeypatch.setattr(told_checks, "untold_shortfalls", lambda *_: [])
    monkeypatch.setattr(told_checks, "missed_outcomes", lambda *_: [])

    assert "does not say what was missed" in next(told_checks.told(subject("core"), ready))


@pytest.mark.slow
@pytest.mark.parametrize(
    "sector", ["police", "courts", "military", "oversight", "districts", "communes"]
)
def test_on_other_figures_a_loser_has_a_reason_and_the_advice_is_true(sector):
    """Worked cases are shaken. Whoever then lacks points is told why, and doing as told earns more."""
    chance = random.Random(sector)
    for ready in cr.Registry.discover().ready_criteria:
        case = chance.choice(ready.cases)
        if not ready.id.startswith(sector) or not case.get("figures"):
            continue
        covenant = covenant_of(
            {
                "use": ready.id,
                "with": case.get("with", {}),
                "points": 10 if ready.points is None else ready.points,
            }
        )
        measures = cr.load(covenant).covenant.measures
        given = {
            name if "." in name else f"{sector}.{name}": value
            for name, value in case["figures"].items()
        }
        figures = {f"u{number}": shaken(given, measures, chance) for number in range(8)}
        bloc = cr.load(covenant, reports=[{"unit": unit, **row} for unit, row in figures.items()])
        (criterion,) = bloc.covenant.criteria
        before = points(cr.score(bloc))
        advised = {}
        for unit, row in figures.items():
            if (
                before[unit] is None
                or before[unit] >= criterion.points
                or all(line.effect != "award" for line in criterion.lines)
            ):
                continue
            evidence = evidence_of(bloc, bloc.reports[0].stage).of(unit)
            shortfalls = list(untold_shortfalls(criterion, evidence, None))
            missed = missed_outcomes(criterion, evidence, None)
            assert shortfalls or missed, (ready.id, row)
            is_all = not any(outcome.indicator.quantity.names == () for outcome in missed)
            if (
                is_all
                and shortfalls
                and all(isinstance(one.figure, Symbol) and not one.is_strict for one in shortfalls)
            ):
                advised[unit] = row | {
                    one.figure.name: typed(one.needed, one.quantity) for one in shortfalls
                }
        after = points(scored(covenant, advised)) if advised else {}
        assert [
            (ready.id, figures[unit], advised[unit])
            for unit in advised
            if after[unit] <= before[unit]
        ] == []


def typed(value, quantity):
    return quantity.format(value, "en") if quantity.names else value


def shaken(figures, measures, chance):
    result = dict(figures)
    for name in chance.sample(sorted(figures), min(3, len(figures))):
        quantity = measures[name].quantity
        if quantity.names or quantity.unit == "yes_no":
            result[name] = typed(Fraction(chance.randint(0, int(quantity.high))), quantity)
        else:
            value = int(Fraction(str(figures[name])) * chance.randint(7, 11) / 10) + chance.randint(
                0, 1
            )
            result[name] = min(max(Fraction(value), quantity.low), quantity.high)
    return result
