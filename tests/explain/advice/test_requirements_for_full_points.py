"""Whoever loses points is told what was missed, and a form states the thresholds."""

import random
import re
from datetime import date
from fractions import Fraction
from types import SimpleNamespace
from typing import Annotated

import pytest
from tests.support.one_criterion import covenant_of, points, scored, with_wholes_raised
from tests.support.small_covenants import COUNT

import covenant_rules as cr
from covenant_rules._analysis.gains import compute_gains
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._explain.account.rows import statement_rows
from covenant_rules._explain.advice.requirements import Requirement, requirement_of
from covenant_rules._testing import told_checks
from covenant_rules._testing.subject import LAST_CHECK, subject
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=1000)]
FITNESS = {"fitness_tested": 200, "fitness_passed": 176, "fitness_good": 90, "fitness_excellent": 31}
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

    assert "passed the fitness test rose to 180" in text
    assert "good or excellent fitness rose to 100" in text
    assert "people of excellent fitness rose" not in text


def test_a_total_that_lacks_one_point_is_made_up_by_one_mark():
    text = account("communes.legal_access", {**MARKS, "heads_punished": 0}, "vi", **MAXIMA)

    assert "tăng lên 9 điểm." in text


def test_the_year_before_is_never_to_be_changed():
    text = account("communes.traffic", TRAFFIC)

    assert "It would earn 10 points if traffic accidents fell to 9." in text


def test_a_whole_follows_its_part():
    figures = {"communes": 20, **{f"communes_lower_secondary_{level}": 19 for level in (1, 2, 3)}}

    text = account("districts.lower_secondary_education", figures, target="mức độ 3")

    assert "It would earn 10 points if" in text
    assert text.count("rose to 20") == 3


def measure(title, unit="count", **keys):
    return {"title": title, "unit": unit, **({"low": 0, "high": 1000} if unit == "count" else {}), **keys}


def musts(criterion, measures, figures, others=(), language="en", **keys):
    """Return the advice in the account of a unit whose covenant has one criterion."""
    covenant = covenant_of({"title": "One", **criterion}, measures=measures, **keys)
    units = {"a": figures, **{f"other-{number}": one for number, one in enumerate(others)}}
    rows = statement_rows(scored(covenant, units)["a"].ledger, language)
    return [text for row in rows for text in row.sentences if re.search("would|Sẽ", text)]


def achievement(target):
    return {"rule": "core.achievement", "with": {"target": target}, "from": {"actual": "done"}}


def test_a_plan_is_not_lowered_though_that_would_be_the_only_way():
    """At most 50 can be done, which is half of the plan: 5 of 10 points."""
    measures = {"done": measure("Done", high=50), "aim": measure("Aim")}

    told = musts(achievement({"from": "aim"}), measures, {"done": 20, "aim": 100})

    assert told == ["It would earn 5 points if the result rose to 50."]


@pytest.mark.parametrize(("aggregate", "needed"), [("maximum", 90), ("mean", 70), ("median", 50)])
def test_the_unit_counts_in_the_aggregate_that_it_must_reach(aggregate, needed):
    """Beside 50 and 90, a unit is at the mean of the three from 70 on, and is their median from 50 on."""
    criterion = achievement({"from": {"bloc": aggregate, "of": "done"}})

    (told,) = musts(criterion, {"done": measure("Done")}, {"done": 10}, [{"done": 50}, {"done": 90}])

    assert told == f"It would earn 10 points if the result rose to {needed}."


def test_a_late_day_is_to_be_earlier_and_the_deadline_stays():
    measures = {"sent": measure("Day sent", "date"), "due": measure("Deadline", "date")}
    days = {"sum": {"sent": 1, "due": -1}}
    lines = [{"award": "core.full"}, {"penalty": "core.per_day", "with": {"each": 1}, "from": {"days": days}}]
    figures = {"sent": "2026-12-12", "due": "2026-12-10"}
    measures = {name: {**one, "low": "2026-01-01", "high": "2026-12-31"} for name, one in measures.items()}

    told = musts({"lines": lines}, measures, figures)

    assert told == ["It would earn 10 points if “day sent” were 2026-12-10."]


def test_points_given_by_judgement_get_no_advice():
    covenant = covenant_of({"title": "One", "graded": 0.5})
    (name,) = cr.load(covenant).covenant.measures

    assert "would" not in scored(covenant, {"a": {name: 6}})["a"].ledger.text("en")


def test_of_several_periods_the_worst_is_named():
    periods = [{"id": name, "title": name.upper(), "weight": 1} for name in ("q1", "q2", "q3")]
    figures = {"done@q1": 70, "done@q2": 40, "done@q3": 80}

    told = musts(achievement(80), {"done": measure("Done")}, figures, periods=periods)

    assert told == ["Q2 alone: it would earn 10 points if the result rose to 80."]


def test_nothing_is_asked_for_that_brings_a_veto():
    """From 61 on the veto strikes, so 60 of 80 is the most: 7.5 points."""
    veto = {"veto": "core.banded", "with": {"table": {"> 60": 1, "<= 60": 0}}, "from": {"value": "done"}}
    award = {"award": "core.achievement", "with": {"target": 80}, "from": {"actual": "done"}}

    told = musts({"lines": [award, veto]}, {"done": measure("Done")}, {"done": 40})

    assert told == ["It would earn 7.5 points if the result rose to 60."]


def test_nothing_is_asked_for_that_costs_more_in_another_criterion():
    """40 more would bring 5 points here, and cost 8 there."""
    other = {"title": "Two", "rule": "core.declining", "with": {"each": 0.2}, "from": {"count": "done"}}
    covenant = covenant_of({"title": "One", **achievement(40), "points": 5}, other, measures={"done": measure("Done")})

    assert "would" not in scored(covenant, {"a": {"done": 0}})["a"].ledger.text("en")


def test_the_part_is_asked_for_and_not_a_smaller_whole():
    figures = {"one_stop_petitions": 20, "one_stop_petitions_in_time": 18, "one_stop_petitions_dragging": 0}

    assert "dealt with in time rose to 20" in account("oversight.one_stop_8", figures, standard=2)


def test_nobody_is_told_to_be_another_kind_of_unit():
    text = account("communes.ward_population", {"residents": 22_500, "in_central_city": True}, standard=25)

    assert "rose to 51,000" in text
    assert "must be no" not in text


def test_steps_say_their_direction_and_unit():
    assert "3 + 4,5 − 4 = 3,5" in account("communes.commune_poverty", {"poverty_rate": 4}, "vi", standard=5)


def test_a_target_of_the_bloc_is_called_so():
    covenant = covenant_of({"use": "police.clearance", "with": {"against": "mean"}})
    figures = {unit: {"police.solved_cases": solved, "police.offences": 100} for unit, solved in (("a", 90), ("b", 70))}

    assert "short of the bloc's mean of 80 % by 10 percentage points" in scored(covenant, figures)["b"].ledger.text(
        "en"
    )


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
    measures = {name: sector.measure(name, quantity, vi=f"Số {name}", en=name) for name in ("returned", "lent", "lost")}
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

    text = scored(covenant_of({"use": "library.standard"}), figures, registry=library())["a"].ledger.text("en")

    assert "returned rose to 93" in text
    assert "Working: “lost” is more than 3: 0 points." in text  # the first of its cases, as written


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

    found = list(told_checks.thresholds_are_stated(subject("core"), registry.ready("library.standard")))

    assert [message.partition(";")[0] for message in found] == ([failure] if failure else [])


def test_the_kit_asks_for_no_terms_where_an_account_has_no_advice(monkeypatch):
    registry = library()
    ready = registry.ready("library.standard")
    monkeypatch.setattr(told_checks, "registry_with", lambda _: registry)
    assert not list(told_checks.advice_is_true(subject("core"), ready))
    monkeypatch.setattr(told_checks, "requirement_of", lambda *_: None)

    assert not list(told_checks.advice_is_true(subject("core"), ready))


@pytest.mark.parametrize("committed", [{}, {LAST_CHECK: "K18"}])
@pytest.mark.parametrize(("returned", "is_true"), [(93, True), (92, False), (1001, False)])
def test_the_kit_follows_the_advice_of_an_account_from_the_next_commit(returned, is_true, committed, monkeypatch):
    registry = library()
    advice = Requirement({"library.returned": Fraction(returned), "library.lost": Fraction(3)}, Fraction(10), None)
    monkeypatch.setattr(told_checks, "registry_with", lambda _: registry)
    monkeypatch.setattr(told_checks, "requirement_of", lambda *_: advice)

    plugin = SimpleNamespace(name="library", committed=committed)

    failures = list(told_checks.advice_is_true(plugin, registry.ready("library.standard")))

    assert failures == (
        [] if is_true or not committed else ["case 1 does not earn more with the figures that its account asks for"]
    )


@pytest.mark.slow
@pytest.mark.parametrize("sector", ["police", "courts", "military", "oversight", "districts", "communes"])
def test_on_other_figures_the_advice_is_true(sector):
    """Worked cases are shaken. Nine in ten who then lack points get advice, and doing as told earns more."""
    chance = random.Random(sector)
    has_advice = []
    for ready in cr.Registry.discover().ready_criteria:
        case = chance.choice(ready.cases)
        if not ready.id.startswith(sector) or not case.get("figures"):
            continue
        covenant = covenant_of(
            {"use": ready.id, "with": case.get("with", {}), "points": 10 if ready.points is None else ready.points}
        )
        loaded = cr.load(covenant).covenant
        measures = loaded.measures
        given = {name if "." in name else f"{sector}.{name}": value for name, value in case["figures"].items()}
        figures = {f"u{number}": with_wholes_raised(shaken(given, measures, chance), loaded) for number in range(8)}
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
            requirement = requirement_of(criterion, evidence)
            has_advice.append(requirement is not None)
            if requirement is not None:
                values = requirement.values.items()
                advised[unit] = row | {name: typed(value, measures[name].quantity) for name, value in values}
        after = points(scored(covenant, advised)) if advised else {}
        assert [(ready.id, figures[unit], advised[unit]) for unit in advised if after[unit] <= before[unit]] == []
    assert sum(has_advice) >= 0.9 * len(has_advice) > 0


def typed(value, quantity):
    return quantity.format(value, "en") if quantity.names else value


def shaken(figures, measures, chance):
    result = dict(figures)
    for name in chance.sample(sorted(figures), min(3, len(figures))):
        quantity = measures[name].quantity
        if quantity.names or quantity.unit == "yes_no":
            result[name] = typed(Fraction(chance.randint(0, int(quantity.high))), quantity)
        else:
            value = int(Fraction(str(figures[name])) * chance.randint(7, 11) / 10) + chance.randint(0, 1)
            result[name] = min(max(Fraction(value), quantity.low), quantity.high)
    return result


Count = Annotated[Number, Quantity("count", low=0, high=1000)]


def test_a_whole_that_is_only_cross_multiplied_is_not_lowered():
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Đã trả", en="Returned")
    def returned(back: Count, lent: Count, /, *, points: Points) -> Points:
        return Number(0) if 100 * back < 93 * lent else points

    line = {"award": "own.returned", "from": {"back": "back", "lent": "lent"}}
    sheet = covenant_of({"title": "Item", "lines": [line]}, measures={"back": COUNT, "lent": COUNT})
    standings = scored(sheet, {"a": {"back": 10, "lent": 20}}, registry=cr.Registry.of(sector))

    found = compute_gains(standings.bloc, standings["a"].card)

    assert [(gain.measure, gain.after) for gain in found.gains] == [("back", 19)]
