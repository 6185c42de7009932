"""Each short form means its long form, and a file still states every term."""

import inspect
from datetime import date
from fractions import Fraction
from typing import Annotated

import attrs
import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Points, Quantity, Sector

PLANNED = {"target": {"from": "planned"}, "better": "higher"}
TASK = m.Criterion("1.1", "Task", 40, rule="core.towards_target", with_=PLANNED)
CASES = m.Measure("Cases", "count", low=0, high=500)


def total(criteria, figures, **terms):
    return cr.evaluate(cr.covenant_of("Covenant", criteria, **terms), figures).range


def errors(criteria, **terms):
    return [one.code for one in cr.check(cr.covenant_of("Covenant", criteria, **terms)) if one.severity == "error"]


@seeded(examples(100))
@given(st.fractions(1, 100, max_denominator=4), st.sampled_from(["core.yes_no", "core.yes_no@1"]))
def test_yes_or_no_gives_all_points_or_none(points, rule):
    short = m.Criterion("1", "Plan", points, rule=rule)
    long = attrs.evolve(short, with_={"yes": points, "no": 0})

    assert m.to_yaml(cr.covenant_of("C", [short])) == m.to_yaml(cr.covenant_of("C", [long]))
    assert [cr.evaluate(short, {"met": met}).points for met in (True, False)] == [points, 0]


def test_a_criterion_like_yes_or_no_gives_its_own_points():
    criteria = [
        m.Criterion("1", "A", 5, rule="core.yes_no"),
        m.Criterion("2", "B", 10, like="1"),
        m.Criterion("3", "C", 20, like="2"),
    ]

    assert total(criteria, {"1": False, "2": True, "3": True}) == 30


def test_yes_or_no_in_a_line_or_with_one_setting_is_refused():
    assert errors([m.Criterion("1", "A", 5, rule="core.yes_no", with_={"yes": 3})]) == ["E246"]
    assert errors([m.Criterion("1", "A", 0, lines=[m.Line(penalty="core.yes_no")])]) == ["E246", "E246"]


@pytest.mark.parametrize(
    "criterion",
    [
        TASK,
        attrs.evolve(TASK, rule="core.proportional", with_={"target": {"from": "planned"}, "exceed": "stop"}),
        attrs.evolve(TASK, rule=None, with_=None, lines=[m.Line(award="core.towards_target", with_=PLANNED)]),
        attrs.evolve(
            TASK,
            rule=None,
            indicator=m.Indicator("1.1", "higher"),
            with_={"target": {"from": "planned"}, "below": "proportion"},
        ),
    ],
)
def test_a_reported_target_has_the_unit_of_its_result(criterion):
    covenant = cr.covenant_of("Covenant", [criterion], measures={"1.1": CASES})

    assert cr.evaluate(covenant, {"1.1": 36, "planned": 48}).points == 30
    assert (covenant.measures["planned"].unit, covenant.measures["planned"].high) == ("count", "500")


def test_a_reported_target_needs_no_measure_at_all():
    second = m.Criterion("1.2", "Other", 20, like="1.1", with_={**PLANNED, "target": {"from": "1.2_plan"}})

    assert cr.evaluate(TASK, {"actual": 36, "planned": 48}).points == 30
    assert total([TASK, second], {"1.1": 36, "planned": 48, "1.2": 1, "1.2_plan": 4}) == 35


def test_a_ready_criterion_takes_a_reported_target():
    cleared = m.Criterion(
        "1", "Cleared", 100, use="police.clearance", with_={"target": {"from": "planned"}, "below": "proportion"}
    )

    assert cr.evaluate(cleared, {"solved_cases": 72, "offences": 100, "planned": 75}).points == 96


def test_a_figure_that_a_later_rule_takes_keeps_that_rules_unit():
    later = m.Criterion("1.2", "Rate", 10, rule="core.percentage", from_={"value": "planned"})

    assert cr.covenant_of("Covenant", [TASK, later]).measures["planned"].unit == "percent"


def test_a_target_that_may_be_a_misspelling_is_refused():
    assert errors([TASK], measures={"1.1": CASES, "planed": CASES}) == ["E230"]
    assert errors([attrs.evolve(TASK, with_={**PLANNED, "target": {"from": "police.ofences"}})]) == ["E230"]


def with_target_from(name, own_id="1.2"):
    return attrs.evolve(TASK, id=own_id, with_={**PLANNED, "target": {"from": name}})


@pytest.mark.parametrize("name", ["planed", "plannedd", "registered", "100"])
def test_a_mistaken_target_is_refused_although_every_measure_is_read(name):
    assert errors([TASK, with_target_from(name)], measures={"1.1": CASES, "planned": CASES}) == ["E230"]


@pytest.mark.parametrize(
    ("result", "name"),
    [
        ("revenue_2026", "revenue_2025"),
        ("thu_ngan_sach_th", "thu_ngan_sach_kh"),
        ("thu_ngan_sach_nha_nuoc", "thu_ngan_sach_nha_nuoc_kh"),
    ],
)
def test_a_target_may_be_named_after_its_result(result, name):
    named = with_target_from(name, result)
    line = m.Line(award=named.rule, with_=named.with_, from_={"actual": result})
    in_a_line = m.Criterion("2", "Task", 40, lines=[line])
    indicated = m.Criterion(
        "2",
        "Task",
        40,
        indicator=m.Indicator(result, "higher"),
        with_={"target": {"from": name}, "below": "proportion"},
    )
    alike = attrs.evolve(named, rule=None, like="1.1")
    figures = {result: 3, name: 4}

    assert total([named], figures) == 30
    assert total([in_a_line], figures) == 30
    assert total([indicated], figures, measures={result: CASES}) == 30
    assert total([TASK, alike], {"1.1": 0, "planned": 1, **figures}) == 30


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("chi_tieu_10", "chi_tieu_11"),
        ("target1", "target11"),
        ("ty_le_giai_quyet_an_hs", "ty_le_giai_quyet_an_ds"),
        ("thu_ngan_sach_quy_ii", "thu_ngan_sach_quy_iii"),
        ("dien_tich_trong_lua", "dien_tich_trong_dua"),
    ],
)
def test_targets_of_one_series_are_no_misspellings(first, second):
    criteria = [with_target_from(f"{name}_kh", f"{name}_th") for name in (first, second)]
    figures = {f"{first}_th": 1, f"{first}_kh": 4, f"{second}_th": 1, f"{second}_kh": 2}

    assert total(criteria, figures) == 10 + 20


@pytest.mark.parametrize("name", ["planed", "plannned"])
def test_a_misspelling_of_another_reported_target_is_refused(name):
    assert errors([TASK, with_target_from(name)]) == ["E230"]
    assert errors([with_target_from(name), TASK]) == ["E230"]


def test_two_criteria_may_share_a_reported_target():
    assert total([TASK, with_target_from("planned")], {"1.1": 1, "1.2": 2, "planned": 4}) == 10 + 20


@pytest.mark.parametrize(
    ("low", "high", "limits"),
    [
        (date(2026, 1, 1), date(2026, 12, 31), ("2026-01-01", "2026-12-31")),
        (date(1800, 1, 1), date(2500, 1, 1), ("1900-01-01", "2199-12-31")),
    ],
)
def test_a_date_has_the_limits_of_its_rule(low, high, limits):
    def by_deadline(sent, /, *, due, points):
        return max(points - max(sent - due, 0), 0)

    day = Annotated[date, Quantity("date", low=low, high=high)]
    by_deadline.__annotations__ = {"sent": day, "due": day, "points": Points, "return": Points}
    rule = Sector("office", vi="Văn phòng", en="Office").rule(vi="Hạn", en="Deadline")(by_deadline)
    covenant = cr.covenant_of(
        "Covenant", [m.Criterion("1", "Report", 30, rule=rule, with_={"due": date(2026, 11, 15)})]
    )

    assert (covenant.measures["1"].low, covenant.measures["1"].high) == limits
    assert cr.evaluate(covenant, {"1": date(2026, 11, 21)}).points == Fraction(24)


def test_short_awards_are_stored_with_every_term():
    flag = m.AwardRule("flag", "Cờ", [m.Measured("rank", 1)], m.Quota(at_most=1, order="rank"))
    awards = m.Awards(compare="rounded", awards=[flag])
    stored = m.to_dict(awards)

    assert stored["covenant"] == cr.covenant_of("Covenant", [TASK]).covenant
    assert stored["awards"][0]["quota"] == {"order": "rank", "ties": "undecided", "unused": "lost", "at_most": "1"}
    assert m.read(m.Awards, stored) == awards


def test_order_and_compare_have_no_default():
    with pytest.raises(TypeError, match="order"):
        m.Quota(at_most=1)
    with pytest.raises(TypeError, match='compare="rounded"'):
        m.Awards(classes=[])


@pytest.mark.parametrize(
    ("kind", "defaults"), [(m.Quota, {"ties": "undecided", "unused": "lost"}), (m.Awards, {"covenant": "covenant"})]
)
def test_a_written_constructor_passes_on_every_field(kind, defaults, monkeypatch):
    parameters = inspect.signature(kind).parameters
    fields = attrs.fields(kind)
    passed = {}
    monkeypatch.setattr(kind, "__attrs_init__", lambda _, **keywords: passed.update(keywords))

    kind(**{name: name for name in parameters})

    assert [(name, one.kind is one.KEYWORD_ONLY) for name, one in parameters.items()] == [
        (one.name, one.kw_only) for one in fields
    ]
    assert passed == {one.name: one.name for one in fields}
    for one in fields:
        if one.name in defaults or not isinstance(one.default, attrs.Factory | type(attrs.NOTHING)):
            assert parameters[one.name].default == defaults.get(one.name, one.default)
