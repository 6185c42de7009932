"""A lazy sector reads a rule when it is asked for, and proves it all the same."""

import pickle
from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules._engine.rules.rule import Origin
from covenant_rules._engine.rules.sector import load_sector
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=5)]


def test_only_what_is_asked_for_is_read_and_only_once():
    desk = Sector("desk", vi="Một cửa", en="Front desk", api=1, lazy=True)
    calls = []

    @desk.rule(vi="Đủ", en="Full")
    def full(count: Count, /, *, points: Points) -> Points:
        calls.append("full")
        return points

    @desk.rule(vi="Chia", en="Divided")
    def divided(count: Count, /, *, points: Points) -> Points:
        calls.append("divided")
        return points / count

    sector = load_sector(desk, Origin("desk", "1"), lazy=True)

    assert list(sector.rules) == ["desk.full", "desk.divided"]
    rule = sector.rules["desk.full"]
    assert set(calls) == {"full"}
    calls.clear()
    assert sector.editions["desk.full@1"] is rule
    assert not calls
    with pytest.raises(cr.CovenantError, match="P103"):
        sector.rules.get("desk.divided")
    with pytest.raises(cr.CovenantError, match="P103"):
        cr.Registry.of(desk)


def test_a_pickle_holds_every_rule():
    core = cr.Registry.of().sector("core")

    assert pickle.loads(pickle.dumps(core)) == core
