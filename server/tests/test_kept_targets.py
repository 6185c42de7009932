"""An upload that says nothing of targets keeps them, also where only the head knows what was renamed."""

import json

import pytest

from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.levels import printed_levels

from .people import upload
from .uploaded_tables import HOURS, open_table

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
LEVEL = "target:1/1:target"
SLOT = "slot:2:target"


def test_targets_follow_what_the_head_answers():
    head, bloc = open_table("Lúa;50;", "Việc riêng;50;", HOURS)
    rule = {"way": "assigned", "counted_in": "tấn", "better": "higher", "adds_up": "sum", "below": "nothing"}
    head.change("setup/criteria/1", rule)
    head.change("setup/criteria/2", {"way": "registered", "below": "nothing"})
    head.change("setup/units", {"names": "Xã B"})
    blank = draft_of(bloc.year).rules.texts
    head.at(bloc.year.rounds.get(kind="targets"))
    for unit, level in (("xa-a", "200"), ("xa-b", "80")):
        head.fill(unit, {LEVEL: level, "slot:2:title": "Tuần tra", "slot:2:way": "higher", SLOT: "7"}, "đăng ký")
    head.approve("xa-a", "xa-b")

    def levels_after(covenant, registrations, answers=None):
        files = {"covenant": upload("covenant.yaml", covenant), "registrations": upload("units.yaml", registrations)}
        head.change("setup/upload", files, answers)
        rules = draft_of(bloc.year).rules
        return [printed_levels(rules, unit) for unit in rules.titles]

    kept = [{LEVEL: "200", SLOT: "7"}, {LEVEL: "80", SLOT: "7"}]
    named = draft_of(bloc.year).rules.definition("registrations")
    for entry in named["units"]:
        entry["slots"]["2"]["with"]["target"] = "registered"
    assert levels_after(blank["covenant"], json.dumps(named)) == kept

    covenant = blank["covenant"].replace("Lúa", "Thóc")
    units = blank["registrations"].replace("Xã B", "Xã Bình").replace("xa-b", "xa-binh")
    assert levels_after(covenant, units, {f"keys:{LEVEL}": LEVEL, "units:xa-b": "xa-binh"}) == kept

    in_hectares = covenant.replace("(tấn)", "(ha)")
    assert levels_after(in_hectares, units, {f"keys:{LEVEL}": "~"}) == [{SLOT: "7"}] * 2
