"""Every cap and tie-breaker has the words that accounts, papers, workbooks and messages ask for."""

import tomllib

import pytest
from attrs import fields_dict

from covenant_rules import model
from covenant_rules._common.diagnostics import catalogue
from covenant_rules._common.language import CATALOGUE
from covenant_rules._engine.model.caps import CAPS, MEASURE_TIE_BREAKERS, TIE_BREAKERS


def entries(topic):
    return tomllib.loads(CATALOGUE.joinpath(f"{topic}.toml").read_text("utf-8"))


@pytest.mark.parametrize("cap", CAPS)
def test_a_cap_has_its_three_words(cap):
    assert {cap, f"{cap}_told", f"{cap}_took"} - entries("caps").keys() == set()


def test_a_covenant_can_write_each_cap_and_no_other():
    written = fields_dict(model.Limits).keys() - {"net"} | {f"net_{end}" for end in fields_dict(model.Net)}
    assert written == set(CAPS)
    assert vars(model.Limits(bonus=2))["bonus"] == 2  # as programs for earlier releases may ask


@pytest.mark.parametrize("kind", [*TIE_BREAKERS, *MEASURE_TIE_BREAKERS])
def test_a_tie_breaker_has_its_words(kind):
    needed = {f"by_{kind}_of"}
    if kind in TIE_BREAKERS and kind != "points":  # it may also be said of the whole covenant
        needed.add(f"by_{kind}")
    advice = catalogue()["E254"].help

    assert needed - entries("standings").keys() == set()
    assert f"ranking.tie_breakers.{kind}" in entries("choices")
    assert f"`{kind}:" in advice.vi
    assert f"`{kind}:" in advice.en
