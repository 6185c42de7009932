"""Links within a year are settled once, with the results of scoring everybody in every round."""

from collections import Counter

import pytest
from benchmarks.agencies import write_agencies
from hypothesis import given, settings
from hypothesis import strategies as st

import covenant_rules as cr
from covenant_rules._engine.scoring import cards
from covenant_rules._load.links import own_results

from .years import links_to, parts

MONTHS = [{"id": month, "title": month, "weight": 1} for month in ("t1", "t2")]
TWO_LEVELS = {"head": ["deputy", "leader", "d"], "deputy": ["c"], "leader": ["a", "b"]}
THREE_LEVELS = {"head": ["deputy", "leader", "d"], "deputy": ["leader", "c"], "leader": ["a", "b"]}
LINKS = [
    {"over": "minimum"},
    {"over": "sum"},  # beyond the measure, if the staff do well
    {"over": "sum", "is": "< 50", "period": "each"},
    {"over": "maximum", "period": "t2"},
    {"over": "sum", "take": "class", "of": "good"},
]


def test_staff_are_scored_once_and_their_leaders_twice(tmp_path, monkeypatch):
    scored = Counter()
    card_of = cards._card

    def counted(evidence):
        scored[evidence.registration.unit] += 1
        return card_of(evidence)

    write_agencies(tmp_path / "year", 20)
    monkeypatch.setattr(cards, "_card", counted)
    cr.conclude(cr.score(cr.load(tmp_path / "year")))

    assert scored == {f"u{number}": 1 for number in range(20)} | {"u10": 2}


def outcome(year):
    try:
        bloc = cr.load(**year)
    except cr.CovenantError as error:
        return error.diagnostics
    cards = [result.card for period in (None, "t1") for result in cr.score(bloc, period=period)]
    periods = [card.periods for card in cards]
    return cards, periods, bloc.warnings, bloc.links.own.settle(bloc, "final"), cr.conclude(cr.score(bloc)).classes


@pytest.mark.slow
@pytest.mark.parametrize("link", LINKS, ids=str)
@pytest.mark.parametrize("staff", [TWO_LEVELS, THREE_LEVELS], ids=["two levels", "three levels"])
@settings(max_examples=15, deadline=None)
@given(figures=st.lists(st.sampled_from([20, 49, 50, 90, None]), min_size=7, max_size=7))
def test_results_and_diagnostics_are_those_of_plain_rounds(link, staff, figures):
    year = parts(dict.fromkeys([*staff, *"abcd"]), periods=MONTHS)
    year["links"] = links_to({"path": ".", "match": staff}, **link)
    months = zip("abcd", figures[:4], [*figures[4:], 70], strict=True)
    year["reports"] = [{"unit": unit, "x@t1": first, "x@t2": second} for unit, first, second in months]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(own_results, "compares_units", lambda _: True)
        patch.setattr(own_results, "_with_lowest_leaders", lambda bloc, *_: bloc)
        expected = outcome(year)

    assert outcome(year) == expected
    assert link == {"over": "sum"} or len(expected[0]) == 14
