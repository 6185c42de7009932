"""Nobody stays undecided who cannot win, and nobody is refused who can."""

from itertools import product

import pytest
from tests.office.output.small_year import small_year

import covenant_rules as cr

CUT = {"ties": "undecided", "unused": "lost"}
FLAG = {"id": "flag", "title": "Flag", "when": [], "quota": {"at_most": 1, "order": "rank", **CUT}}
LINES = [{"award": "core.percentage", "from": {"value": "rate"}}]
RATE = {"rate": {"title": "Rate", "unit": "percent", "low": 0, "high": 100}}


def letter(order):
    return {
        "id": "letter",
        "title": "Letter",
        "when": [{"not": {"award": "flag"}}],
        "quota": {"at_most": 1, "order": order, **CUT},
    }


def states(rates, *awards):
    """Return the states of the last award, in the order of *rates*."""
    policy = {"covenant": "k", "compare": "rounded", "awards": list(awards)}
    bloc = small_year(LINES, [{"rate": rate} for rate in rates], awards=policy, measures=RATE)
    conclusions = cr.conclude(cr.score(bloc))
    return [str(conclusions.verdict(awards[-1]["id"], unit.unit).state) for unit in bloc.registrations]


@pytest.mark.parametrize("order", ["rank", "points"])
def test_the_loser_of_a_tie_for_the_flag_will_take_the_only_letter(order):
    assert states((90, 90, 80), FLAG, letter(order)) == ["open", "open", "refused"]


def test_the_third_may_win_if_all_who_tie_get_the_flag():
    generous = FLAG | {"when": [{"passed": "vote"}], "quota": FLAG["quota"] | {"ties": "all"}}
    ballot = {
        "id": "vote",
        "title": "Vote",
        "members": 3,
        "denominator": "members",
        "passes": "> 50 %",
        "manner": "open",
        "written": False,
        "quorum": {"share": "none"},
    }
    policy = {"covenant": "k", "compare": "rounded", "awards": [generous, letter("rank")], "ballots": [ballot]}
    bloc = small_year(LINES, [{"rate": rate} for rate in (90, 90, 80)], awards=policy, measures=RATE)

    assert cr.conclude(cr.score(bloc)).verdict("letter", "xa-chau").state == "open"


@pytest.mark.parametrize("awards", [(FLAG,), (FLAG, letter("rank"))], ids=["flag", "letter"])
def test_a_unit_is_open_just_if_some_missing_figure_lets_it_win(awards):
    for first, second in product((40, 60), (50, 70)):
        outcomes = [states((first, second, last), *awards) for last in (0, 45, 55, 65, 100)]
        can_win = [any(outcome[place] == "given" for outcome in outcomes) for place in range(3)]

        assert [state != "refused" for state in states((first, second, None), *awards)] == can_win
