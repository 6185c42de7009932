"""A rule's title sets no scale, so one that states a scale gets a warning until the measure states it too."""

from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Points, Quantity, Sector

MILLIONS = "Số thu (triệu đồng)"


def loaded(rule_title, criterion_title, measure_title):
    title = cr.Text(vi=rule_title, en=rule_title)

    @Sector("tax", vi="Thuế", en="Tax").rule(vi="Thu", en="Revenue")
    def revenue(amount: Annotated[int, Quantity("money", low=0, high=10**12), title], /) -> Points:
        return 10 if amount >= 500 else 2

    measures = {"1": m.Measure(measure_title, "money", low=0, high=9999)} if measure_title else None
    return cr.load(cr.covenant_of("K", [m.Criterion("1", criterion_title, 10, rule=revenue)], measures=measures))


def warnings(bloc):
    return [warning.message("en") for warning in bloc.warnings if warning.code == "W165"]


@pytest.mark.parametrize(
    ("criterion", "measure"), [("Thu", None), ("Thu (cấp xã)", None), ("Thu (tỷ đồng)", None), ("Thu", "Số thu")]
)
def test_a_scale_that_does_not_count_is_named(criterion, measure):
    assert warnings(loaded(MILLIONS, criterion, measure)) == [f"`{MILLIONS}` has no effect here"]


@pytest.mark.parametrize(("criterion", "measure"), [("Thu", MILLIONS), ("Thu (triệu đồng)", None)])
def test_the_covenant_sets_the_scale(criterion, measure):
    bloc = loaded(MILLIONS, criterion, measure)

    assert not warnings(bloc)
    assert [cr.evaluate(bloc, {"1": f"{amount} triệu đồng"}).points for amount in (300, 600)] == [2, 10]


def test_a_declared_measure_may_choose_another_scale():
    assert not warnings(loaded(MILLIONS, "Thu", "Số thu (tỷ đồng)"))


@pytest.mark.parametrize(
    "title",
    [
        "Số thu (đồng)", "Tỷ lệ thu", "Thu (tỷ lệ %)", "Thu theo tỷ giá", "Thu, tỷ trọng", "Khoản trên 5 triệu đồng",
        "Chi (triệu tập họp)", "Thu (trên nghìn dân)", "Thu (ngân sách)", "Thu (tỷ suất)",
    ],
)  # fmt: skip
def test_a_title_without_a_scale_gets_no_warning(title):
    assert not warnings(loaded(title, "Thu", None))
