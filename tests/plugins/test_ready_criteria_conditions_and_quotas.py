"""Ready criteria, conditions and quotas: what a covenant takes from a sector by name."""

from __future__ import annotations

from datetime import date
from fractions import Fraction
from typing import Any

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.xlsx.covenant import bloc_workbook
from covenant_rules._testing.ready_checks import worked
from covenant_rules._testing.subject import subject
from covenant_rules.plugin import Citation, Quantity, Sector

tourism = Sector("tourism", vi="Du lịch", en="Tourism", api=1)
COUNT = Quantity("count", low=0, high=10_000)
guests = tourism.measure("guests", COUNT, vi="Số khách", en="Guests")
complaints = tourism.measure("complaints", COUNT, vi="Số khiếu nại", en="Complaints")
LAW = Citation("Thông tư 1", "Điều 2", read="text", since=date(2020, 3, 1), until=date(2025, 6, 30))
EXCESS = {"target": "$target", "per": "$per", "each": "$each", "better": "higher"}
visits = tourism.criterion(
    "visits",
    vi="Lượt khách",
    en="Visits",
    source=LAW,
    lines=[{"award": "core.achievement", "with": {"target": "$target"}, "from": {"actual": guests}}],
    defaults={"per": 10},
    optional={
        "each": {"bonus": "core.exceed_points", "with": {**EXCESS, "steps_of": "whole"}, "from": {"actual": guests}}
    },
    reading={"vi": "Tính cả khách trong ngày.", "en": "Day visitors count."},
)
tourism.criterion("fixed", vi="Cố định", en="Fixed", source=LAW, lines=[{"award": "core.full"}], points=4)
QUIET = [{"measure": {"of": complaints, "is": "<= 0"}}]
tourism.condition("quiet", vi="Không khiếu nại", en="No complaint", source=LAW, when=QUIET)
THIRD = {"share": "1/3", "rounding": "floor"}
tourism.quota("third", vi="Một phần ba", en="A third", source=LAW, limit=THIRD)
REGISTRY = cr.Registry.of(tourism)


def covenant(*criteria: Any, **more: Any) -> dict[str, Any]:
    return {
        "covenant": "khoi",
        "edition": "1",
        "title": "Khối",
        "year": {"from": "2024-01-01", "to": "2024-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [{"id": "1", "title": "Một", "points": 10, "criteria": list(criteria)}],
        **more,
    }


def used(**keys: Any) -> dict[str, Any]:
    return {"id": "1.1", "use": "tourism.visits", "points": 10, "with": {"target": 200}, **keys}


def total(written: Any, figures: dict[str, Any], **parts: Any) -> Fraction | None:
    bloc = cr.load(written, registry=REGISTRY, reports=[{"unit": "a", **figures}], **parts)
    return cr.score(bloc)["a"].total


def units(**keys: Any) -> dict[str, Any]:
    return {"covenant": "khoi", "units": [{"unit": "a", "title": "A", **keys}]}


def test_one_line_gives_title_rule_and_measure() -> None:
    bloc = cr.load(covenant(used()), registry=REGISTRY)

    assert next(bloc.covenant.criteria).title.en == "Visits"
    assert cr.definition(bloc)["covenant"]["contents"][0]["criteria"][0]["title"]["en"] == "Visits"
    assert total(covenant(used()), {"tourism.guests": 150}) == Fraction(15, 2)


def test_an_optional_line_counts_only_with_its_setting() -> None:
    figures = {"tourism.guests": 235}

    assert total(covenant(used()), figures) == 10
    assert total(covenant(used(**{"with": {"target": 200, "each": 2}})), figures) == 16


def test_an_object_of_the_model_takes_the_imported_criterion() -> None:
    criterion = model.Criterion("1.1", "Khách", 10, use=visits, with_={"target": 200})

    assert total(covenant(criterion), {"tourism.guests": 50}) == Fraction(5, 2)
    assert model.read(model.Criterion, model.to_dict(criterion)) == criterion


def test_a_measure_of_the_covenant_stands_in() -> None:
    own = {"khach": {"title": "Khách", "unit": "count", "low": 0, "high": 999}}
    written = covenant(used(**{"from": {"tourism.guests": "khach"}}), measures=own)

    assert total(written, {"khach": 100}) == 5


def test_a_unit_registers_a_target_once_for_all_lines() -> None:
    written = covenant(used(**{"with": {"target": "registered", "each": 1}}))
    signed = units(targets={"1.1": {"target": 100}})

    assert total(written, {"tourism.guests": 130}, registrations=signed) == 13


def test_a_slot_is_filled_with_a_ready_criterion() -> None:
    slot = {"id": "1.1", "title": "Đăng ký", "points": 10, "registered": {"unfilled": "zero"}}
    signed = units(slots={"1.1": {"use": "tourism.visits", "with": {"target": 400}}})
    rows = [{"unit": "a", "tourism.guests": 100}]
    bloc = cr.load(covenant(slot), registry=REGISTRY, registrations=signed, reports=rows)
    result = cr.score(bloc)["a"]

    assert result.total == Fraction(5, 2)
    assert "Thông tư 1, Điều 2" in result.ledger.text("vi")


def test_the_account_cites_the_article_and_the_reading() -> None:
    rows = [{"unit": "a", "tourism.guests": 100}]
    ledger = cr.score(cr.load(covenant(used()), registry=REGISTRY, reports=rows))["a"].ledger
    text = " ".join(ledger.text("en").split())

    assert "Source: Thông tư 1, Điều 2 (in force from 2020-03-01; applies until 2025-06-30)" in text
    assert "Reading: Day visitors count." in text


@pytest.mark.parametrize(
    ("keys", "code", "path"),
    [
        ({"use": "tourism.visit"}, "E370", "use"),
        ({"use": "tourism.quiet"}, "E370", "use"),
        ({"with": {"target": 1, "goal": 1}}, "E371", "with.goal"),
        ({"with": {}}, "E372", "with"),
        ({"with": {"target": 1, "per": 5}}, "E372", "with"),
        ({"with": {"target": "nhiều"}}, "E151", "with.target"),
        ({"from": {"tourism.beds": "tourism.complaints"}}, "E373", 'from["tourism.beds"]'),
        ({"use": "tourism.fixed", "with": {}}, "E374", "points"),
        ({"graded": 1}, "E256", "graded"),
        ({"rule": "core.full"}, "E256", "rule"),
    ],
)
def test_a_fault_is_told_where_the_covenant_has_it(keys: dict[str, Any], code: str, path: str) -> None:
    found = cr.check(covenant(used(**keys)), registry=REGISTRY)
    errors = [(one.code, one.span.path) for one in found if one.span and one.code[0] == "E"]

    assert errors == [(code, f"contents[0].criteria[0].{path}")]


@pytest.mark.parametrize(
    ("year", "codes"), [(2019, ["W375"]), (2020, []), (2024, []), (2025, ["W375"]), (None, ["W376"])]
)
def test_a_source_must_apply_when_the_year_ends(year: int | None, codes: list[str]) -> None:
    days = {} if year is None else {"from": f"{year}-01-01", "to": f"{year}-12-31"}
    found = cr.check(covenant(used(), year=days), registry=REGISTRY)

    assert [one.code for one in found if one.code.startswith("W37")] == codes


def awards(**quota: Any) -> dict[str, Any]:
    order = {"of": "units", "order": "rank", "ties": "none", "unused": "lost"}
    flag = {"id": "co", "title": "Cờ", "when": [{"holds": "tourism.quiet"}]}
    flag_quota = {"quota": {**order, **quota}}
    return {"covenant": "khoi", "compare": "rounded", "awards": [{**flag, **flag_quota}]}


def with_awards(policy: dict[str, Any]) -> cr.Bloc:
    """Return seven units, of which the best had a complaint."""
    rows = [{"unit": f"u{n}", "tourism.guests": 200 - n, "tourism.complaints": int(n == 0)} for n in range(7)]
    return cr.load(covenant(used()), registry=REGISTRY, reports=rows, awards=policy)


@pytest.mark.parametrize("quota", [{"use": "tourism.third"}, THIRD])
def test_a_ready_condition_and_a_third_decide_an_award(quota: dict[str, Any]) -> None:
    conclusions = cr.conclude(cr.score(with_awards(awards(**quota))))

    assert [n for n in range(7) if conclusions.of(f"u{n}")] == [1, 2]


@pytest.mark.parametrize(
    ("quota", "code"),
    [
        ({"use": "tourism.third", "percent": 50}, "E378"),
        ({**THIRD, "share": "4/3"}, "E379"),
        ({"share": "1/3"}, "E878"),
        ({**THIRD, "percent": 5}, "E880"),
    ],
)
def test_a_wrong_quota_is_refused(quota: dict[str, Any], code: str) -> None:
    with pytest.raises(cr.SpecError) as caught:
        with_awards(awards(**quota))

    assert [one.code for one in caught.value.diagnostics] == [code]


def test_a_record_verifies_without_the_plugin() -> None:
    record = cr.record(with_awards(awards(use="tourism.third")), registry=REGISTRY)

    verification = cr.verify(record, registry=cr.Registry.of())

    assert verification.standings["u2"].total == Fraction(99, 10)
    assert [one.code for one in verification.warnings] == ["W731"]


def in_a_workbook(written: dict[str, Any], **more: Any) -> bytes:
    parts = {"covenant.yaml": model.to_dict(written), "registrations.yaml": model.to_dict(units(**more))}
    return bloc_workbook(parts, REGISTRY, "vi")


def test_a_workbook_holds_the_choice_and_its_target() -> None:
    written = covenant(used(**{"with": {"target": "registered", "each": 1}}))
    book = in_a_workbook(written, targets={"1.1": {"target": 100}})

    assert total(book, {"tourism.guests": 130}) == 13


def test_a_setting_may_be_a_figure_of_the_unit() -> None:
    own = {"plan": {"title": "Kế hoạch", "unit": "count", "low": 0, "high": 999}}
    written = covenant(used(**{"with": {"target": {"from": "plan"}}}), measures=own)

    assert total(written, {"tourism.guests": 60, "plan": 80}) == Fraction(15, 2)
    assert total(written, {"tourism.guests": 60}) is None
    assert total(in_a_workbook(written), {"tourism.guests": 60, "plan": 80}) == Fraction(15, 2)


@pytest.mark.parametrize(("count", "points"), [(1, 6), (3, 8), (9, 9)])
def test_the_best_of_a_sum_and_a_line(count: int, points: int) -> None:
    def each(value: int) -> dict[str, Any]:
        return {"award": "core.per_case", "with": {"each": value}, "from": {"count": guests.id}}

    five = {"award": "core.full", "points": 5}
    alternatives = [{"sum": [five, each(1)], "at_most": 9}, {**each(2), "at_most": 7}]
    criterion = {"id": "3.đ", "title": "Ưu tiên", "points": 10, "lines": [{"best_of": alternatives}]}

    assert total(covenant(criterion), {"tourism.guests": count}) == points
    assert total(in_a_workbook(covenant(criterion)), {"tourism.guests": count}) == points


def test_points_d_and_đ_are_two_criteria() -> None:  # noqa: PLC2401
    criteria = [{"id": f"3.{letter}", "title": letter * 3, "points": 5, "graded": 1} for letter in "dđ"]
    rows = [{"unit": "a", "3.d": 1, "3.đ": 4}]
    card = cr.score(cr.load(covenant(*criteria), registry=REGISTRY, reports=rows))["a"].card

    assert [card.criteria[name].points.exact for name in ("3.d", "3.đ")] == [1, 4]


@pytest.mark.parametrize(("limit", "given"), [(">= 10", ("co",)), ("> 10", ())])
def test_a_condition_on_the_total_without_bonus(limit: str, given: tuple[str, ...]) -> None:
    written = covenant(used(**{"with": {"target": 200, "each": 2}}))
    flag = {"id": "co", "title": "Cờ", "when": [{"without_bonus": limit}], "quota": {"at_most": "none"}}
    policy = {"covenant": "khoi", "compare": "rounded", "awards": [flag]}
    rows = [{"unit": "a", "tourism.guests": 235}]
    standings = cr.score(cr.load(written, registry=REGISTRY, reports=rows, awards=policy))

    assert standings["a"].total == 16
    assert cr.conclude(standings).of("a") == given


def test_a_ready_criterion_is_scored_alone() -> None:
    result = cr.evaluate(visits, {"guests": 50}, points=8, settings={"target": 200}, registry=REGISTRY)

    assert result.points == 2
    with pytest.raises(TypeError, match="points=10"):
        cr.evaluate(visits, {"guests": 50}, settings={"target": 200}, registry=REGISTRY)


def test_a_filling_needs_its_settings() -> None:
    assert len(visits.filling(target=1, each=2)["lines"]) == 2
    with pytest.raises(cr.CovenantError, match="P200"):
        visits.filling(each=2)


def test_a_default_that_no_line_uses_is_refused() -> None:
    sector = Sector("idle", vi="Thừa", en="Idle", api=1)
    lines = [{"award": "core.full"}]
    sector.criterion("one", vi="Một", en="One", source=LAW, lines=lines, defaults={"target": 1})

    with pytest.raises(cr.CovenantError, match="P201"):
        cr.Registry.of(sector)


@pytest.mark.parametrize(
    ("cases", "said"),
    [
        ((), "no worked case"),
        (({"figures": {"solved_cases": 74, "offences": 100}, "with": {"target": 75}, "gives": 10},), "gives 0"),
        (({"figures": {"offences": 100}, "with": {"target": 75}, "gives": 10},), "lacks a figure"),
        (({"figure": {}, "gives": 10},), "no keys but"),
        (
            ({"figures": {"solved_cases": 74, "offences": 100}, "with": {"target": 75}, "gives": 0.1},),
            "gives 0, and says 0.1",
        ),
    ],
)
def test_the_kit_finds_a_wrong_case(cases: tuple[dict[str, Any], ...], said: str) -> None:
    clearance = evolve(cr.Registry.discover().ready("police.clearance"), cases=cases)

    (failure,) = worked(subject("police"), clearance)

    assert said in failure


@pytest.mark.parametrize(
    ("criterion", "part", "whole"),
    [
        ("communes.health_insurance", "communes.insured", "communes.population"),
        ("districts.health_insurance", "districts.insured", "districts.population"),
        ("police.identity_cards", "police.cards_issued", "police.eligible_citizens"),
    ],
)
def test_a_count_from_another_register_may_pass_its_whole_and_counts_as_all(criterion, part, whole):
    # Five points above the target would earn a bonus of 5, and 100.75 % would earn more.
    settings = {"target": 95, "each": 1, "counted": "points", "per": 1}
    covenant = cr.covenant_of("Covenant", [model.Criterion("1", "Rate", 10, use=criterion, with_=settings)])

    (result,) = cr.score(cr.load(covenant, reports=[{"unit": "a", part: 20_150, whole: 20_000}]))

    assert result.total == 15
