"""Decision records in programs: bytes in, bytes out, and no file on the way."""

import functools
import json

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules._records import signing

SHEET = {
    "covenant": "thu",
    "edition": "2026",
    "title": {"vi": "Thử", "en": "Trial"},
    "scale": 10,
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
    "measures": {"n": {"title": {"vi": "vụ", "en": "cases"}, "unit": "count", "low": 0, "high": 10}},
    "contents": [
        {
            "id": "1",
            "title": {"vi": "Một", "en": "One"},
            "points": 10,
            "criteria": [
                {
                    "id": "1.1",
                    "title": {"vi": "Một", "en": "One"},
                    "points": 10,
                    "lines": [{"award": "core.declining", "with": {"each": 0.5}, "from": {"count": "n"}}],
                }
            ],
        }
    ],
}
UNITS = {"covenant": "thu", "units": [{"unit": u, "title": {"vi": u, "en": u}} for u in "ab"]}
ROWS = [{"unit": "a", "n": 1}, {"unit": "b", "n": 3}]


@pytest.fixture
def bloc():
    return cr.load(SHEET, registrations=UNITS, reports=ROWS)


def test_a_decision_is_bytes_that_compute_again(bloc):
    """10 - 1 x 0.5 = 9.5 and 10 - 3 x 0.5 = 8.5; the next decision continues the one before."""
    first = cr.record(bloc)
    again = cr.verify(first)
    assert [(one.unit, one.total) for one in again.standings] == [("a", 9.5), ("b", 8.5)]
    assert first == cr.record(bloc)
    second = cr.record(cr.with_frame(bloc, [{"unit": "a", "n": 3}]), previous=first)
    assert cr.verify(second, previous=first).record.previous == again.record.hash


def test_a_record_may_go_through_json(bloc):
    """A database or another program orders the keys as it likes; what says something else is refused as ever."""
    first = cr.record(bloc)
    values = dict(reversed(json.loads(first).items()))
    assert cr.verify(values).record.hash == json.loads(first)["hash"]
    assert cr.record(bloc, previous=values) == cr.record(bloc, previous=first)
    deep = functools.reduce(lambda inner, _: [inner], range(3000), "")
    # How deep JSON may nest depends on the version of Python.
    for wrong, codes in ((1.5, "E701"), ("\ud800", "E701"), (deep, "E701|E704")):
        with pytest.raises(cr.CovenantError, match=codes):
            cr.verify(values | {"signature": wrong})


def test_a_record_holds_what_was_scored(bloc):
    """Reports that a program put in place of others are recorded; a sheet that no text says is refused."""
    other = cr.with_frame(bloc, [{"unit": "b", "n": 0}])
    for changed in (other, evolve(bloc, reports=other.reports)):
        assert cr.verify(cr.record(changed)).standings["b"].total == 10
    with pytest.raises(cr.CovenantError) as caught:
        cr.record(evolve(bloc, covenant=evolve(bloc.covenant, scale=20)))
    assert [one.code for one in caught.value.diagnostics] == ["E717"]


def test_notes_of_a_web_form_can_be_recorded(bloc):
    """Browsers end lines with two characters, and what is copied into them brings some that nobody sees."""
    noted = cr.with_frame(
        bloc, [{"unit": "a", "measure": "n", "value": 3, "note": "m\u1ed9t\r\nhai\u200b\ufeff\u2028ba"}]
    )
    assert cr.verify(cr.record(noted)).standings.bloc.at("final")["a"].notes == {"n": "m\u1ed9t\nhai\nba"}


def test_what_is_not_as_it_was_is_raised(bloc):
    """A verification that nobody looks at cannot pass for a good one."""
    first, (private, public), (_, foreign) = cr.record(bloc), signing.new_keys(), signing.new_keys()
    signed = cr.record(bloc, sign=private)
    assert cr.verify(signed, key=public).record.signature
    changed = first.replace(b'"9.5"', b'"9.6"')
    for code, wrong in {
        "E702": lambda: cr.verify(changed),
        "E705": lambda: cr.verify(first, previous=signed),
        "E701": lambda: cr.verify(b"{}"),
        "E721": lambda: cr.verify(first, key=public),
        "E722": lambda: cr.verify(signed, key=foreign),
    }.items():
        with pytest.raises(cr.CovenantError) as caught:
            wrong()
        assert code in [one.code for one in caught.value.diagnostics]
