"""What the author of a first sector writes either works, or is refused with a fix."""

import math
from datetime import date
from fractions import Fraction
from typing import Annotated

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._testing import checks
from covenant_rules._testing.cases import read_cases
from covenant_rules.plugin import Number, Points, Quantity, Sector, bands, clamp, when

PERCENT = Quantity("percent", low=0, high=100)
Share = Annotated[Number, PERCENT]
Day = Annotated[Number, Quantity("date")]
Answer = Annotated[Number, Quantity("yes_no")]

health = Sector("health", vi="Y tế", en="Health", api=1)
vaccinated = health.measure("vaccinated", PERCENT, vi="Tiêm chủng", en="Vaccinated")


@health.rule(vi="Bao phủ", en="Coverage", formerly="health.cover")
def coverage(share: Share, /, *, points: Points) -> Points:
    return points * share / 100


@health.rule(vi="Báo dịch", en="Notice")
def notice(sent: Day, complete: Answer, /, *, due: Day, points: Points) -> Points:
    return when(sent <= due, points * complete, 0)


SLOT = {"title": "Tiêm", "lines": [{"award": coverage, "from": {"share": vaccinated}}]}
health.profile("station", vi="Trạm", en="Station", slots=[SLOT])
ROWS = [{"unit": "a", "health.vaccinated": 80}]


def covenant_with(**criterion):
    return m.Covenant(
        "tram",
        "2026",
        "Khối trạm",
        m.Rounding(2, m.RoundingMode.HALF_UP, m.Stage.TOTAL),
        m.Ranking(m.Method.DENSE, "rounded", "shared"),
        [m.Content("1", "Y tế", 10, [m.Criterion("1.1", "Tiêm", 10, **criterion)])],
        when_missing=m.Unknown.PENDING,
    )


def unit_with(**registration):
    return m.Registrations("tram", [m.Registration("a", "Trạm A", **registration)])


def kit_failures(share_of_points):
    sector = Sector("trial", vi="Thử", en="Trial", api=1)

    @sector.rule(vi="Thử", en="Trial")
    def tried(share: Share, /, *, points: Points) -> Points:
        return points * share_of_points(share)

    rule = cr.Registry.of(sector)["trial.tried"]
    return [*checks.faithful(None, rule), *checks.edges(None, rule)]


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (lambda share: bands(share, {">= 30": 0, ">= 50": 1, "otherwise": 0}), "`>= 50` never counts"),
        (lambda share: bands(share / 2, {">= 30": 0, ">= 40": 1, "otherwise": 0}), "`>= 40` never counts"),
        (lambda share: clamp(share / 100, 1, 0), "clamp(value, 0, 1)"),
        (lambda share: share / 400 * Fraction(math.pi), 'Fraction("3.14159265359")'),
        (lambda share: bands(share, {">= 30": Fraction(1 / math.e), "otherwise": 0}), 'Fraction("0.367879441171")'),
    ],
)
def test_the_kit_finds_a_slip_that_function_and_formula_share(body, expected):
    (failure,) = kit_failures(body)

    assert expected in failure


def test_the_kit_accepts_bands_from_the_top_down():
    table = {">= 50": 1, ">= 30": Fraction(1, 1024), "otherwise": 0}

    assert [] == kit_failures(lambda share: clamp(bands(share, table), 0, 1))


def test_one_former_id_needs_no_list():
    assert "health.coverage" == cr.Registry.of(health)["health.cover"].id


def test_a_measure_is_named_by_its_object():
    covenant = covenant_with(rule=coverage, from_={"share": {"sum": {vaccinated: 1}}})
    direct = covenant_with(rule=coverage, from_={"share": vaccinated})

    for written in (covenant, direct):
        assert 8 == cr.score(cr.load(written, reports=ROWS, registry=cr.Registry.of(health)))["a"].total


def test_a_profile_takes_rules_and_measures_as_objects():
    registry = cr.Registry.of(health)
    covenant = covenant_with(registered=m.Slot(m.Unknown.PENDING))
    bloc = cr.load(covenant, registrations=unit_with(profile="station"), reports=ROWS, registry=registry)

    assert 8 == cr.verify(cr.record(bloc, registry=registry)).standings["a"].total


def test_days_and_answers_may_be_python_values():
    rule = cr.Registry.of(health)["health.notice"]
    due = date(2026, 3, 1)

    assert 10 == rule.points(due, True, due="2026-03-01", points=10)
    assert 0 == rule.points(due, False, due=due, points=10)
    assert 0 == rule.points("2026-03-02", True, due=due, points=10)


def test_a_day_may_limit_a_quantity():
    days = Quantity("date", low=date(2026, 3, 1))

    assert days.low == days.parse("2026-03-01")


@pytest.mark.parametrize(
    ("mistake", "fix"),
    [
        (lambda: Quantity("people"), "count, money"),
        (lambda: health.rule(vi="a", en="b", better="high")(coverage), "higher, lower"),
        (lambda: health.measure("share", Share, vi="a", en="b"), "wanted is Quantity"),
        (lambda: health.profile("typed", vi="a", en="b", slots=[m.Filling()]), "model.to_dict"),
        (lambda: cr.Registry.of("health"), "wanted is Sector"),
        (lambda: cr.load(covenant_with(rule=coverage), registry=health), "Registry.of"),
        (lambda: cr.load(covenant_with(graded=1), awards=[]), "model.Awards"),
        (lambda: cr.load(evolve(covenant_with(graded=1), year=2026)), "a dict"),
    ],
)
def test_a_mistake_names_its_fix(mistake, fix):
    with pytest.raises((TypeError, ValueError), match=fix):
        mistake()


def test_a_record_asks_for_the_registry_of_its_bloc():
    covenant = covenant_with(rule=coverage, from_={"share": vaccinated.id})
    bloc = cr.load(covenant, reports=ROWS, registry=cr.Registry.of(health))

    with pytest.raises(cr.SpecError, match="same `registry=`"):
        cr.record(bloc, registry=cr.Registry.of())


def test_a_misspelt_rule_does_not_blame_the_targets():
    covenant = covenant_with(rule="core.proportionl", with_={"target": "registered"})
    problems = cr.check(covenant, registrations=unit_with(targets={"1.1": {"target": 5}}))

    assert ["E204"] == [problem.code for problem in problems if problem.severity is cr.Severity.ERROR]


def test_an_unknown_rule_of_a_case_file_has_its_line(tmp_path):
    path = tmp_path / "cases.yaml"
    path.write_text("cases: []\nrule: core.visits\n", encoding="utf-8")

    with pytest.raises(cr.CovenantError) as caught:
        read_cases(path)

    assert 2 == caught.value.diagnostics[0].span.line
