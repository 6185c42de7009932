"""The signed paper decides the result: a change of one key that changes a result changes the paper.

Drawn years try the keys. A table tries each place where a figure can stand; a new shortcut in the wording adds a place.
The law has three exceptions: a limit without `capped`, beyond which a report gets a warning; measures or criteria
that share a title; and the order of a tie-breaker's levels.
"""

from __future__ import annotations

from itertools import combinations
from random import Random

import pytest
from tests.properties.effort import examples
from tests.properties.key_changes import REMOVED, all_changes, changed, paper

import covenant_rules as cr
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._office.docx import general_terms
from covenant_rules._testing.years.strategy import draw_year, seeded_tape

pytestmark = pytest.mark.slow

CHANGES_OF_A_YEAR = 6
SWAPS_OF_A_YEAR = 24  # nearly all, since few of them change a result
LINE_KEYS = ("lines", "with", "from", "rule", "round_to", "graded")


def results(standings):
    """Return totals, ranks and decisions. The ends of a range are no result."""
    units = {result.unit: (result.total, result.rank, result.card.is_classified) for result in standings}
    verdicts = cr.conclude(standings).verdicts
    return units, {(verdict.name, verdict.who, verdict.state) for verdict in verdicts if verdict.state != "refused"}


def is_of_a_line(path):
    """Say whether the table of criteria has to word this key."""
    if path[0] in ("awards", "links") or {"when_missing", "when_invalid", "periods", "year", "active"} & {*path}:
        return False
    return any(key in LINE_KEYS for key in path)


def kind_of(year, path, value):
    """Return the kind of a change. A swap puts one measure in place of another."""
    if isinstance(value, str) and value in year.covenant.get("measures", ()):
        return "swaps"
    return "lines" if is_of_a_line(path) else "general"


def silent_changes(seed, is_tried, most=CHANGES_OF_A_YEAR):
    """Return how many changes of a drawn year changed a result, and those of them that left the paper as it was."""
    year = draw_year(seeded_tape(seed), Registry.of(), complete=seed % 3 > 0, linked=seed % 7 == 6)
    language = ("vi", "en")[seed % 2]
    standings = cr.score(year.load())
    tried = [change for change in all_changes(year) if is_tried(year, *change)]
    before = results(standings)
    signed = paper(standings, language)
    deciding = 0
    silent = []
    for path, value in Random(seed).sample(tried, min(most, len(tried))):
        try:
            other = cr.score(changed(year, path, value).load())
        except cr.CovenantError:
            continue
        if results(other) != before:
            deciding += 1
            if paper(other, language) == signed:
                silent.append((seed, path, "removed" if value is REMOVED else value))
    return deciding, silent


@pytest.mark.parametrize(
    ("kind", "most"), [("general", CHANGES_OF_A_YEAR), ("lines", CHANGES_OF_A_YEAR), ("swaps", SWAPS_OF_A_YEAR)]
)
def test_a_key_that_changes_a_result_changes_the_paper(kind, most):
    seeds = range(max(examples(200), 17))  # among fewer years, no change of a line may happen to decide
    found = [silent_changes(seed, lambda *change: kind_of(*change) == kind, most) for seed in seeds]

    assert [change for _, silent in found for change in silent] == []
    assert sum(deciding for deciding, _ in found) >= len(found) // 6


def test_a_paper_that_leaves_out_missing_figures_is_found(monkeypatch):
    monkeypatch.setattr(general_terms._GeneralTerms, "gaps", lambda _: iter(()))

    assert any(silent_changes(seed, lambda _year, path, _value: "when_missing" in path)[1] for seed in range(0, 60, 3))


COUNT = {"unit": "count", "low": 0, "high": 1000}
MARK = {"unit": "percent", "low": 0, "high": 200}
BONUS = {"below": "proportion", "each": 1, "per": 1}


def rate(high=120, low=0, of="done", to="plan", if_zero=50):
    return {"ratio": {"of": of, "to": to, "if_zero": if_zero}, "low": low, "high": high, "capped": True}


def indicator(figure, target=60, **settings):
    return {"indicator": {"figure": figure, "better": "higher"}, "with": {"target": target, **settings}}


def excess(actual, target):
    settings = {"target": target, "better": "higher", "each": 1, "per": 1, "steps_of": "part"}
    return {"rule": "core.exceed_points", "unit": "percent", "with": settings, "from": {"actual": actual}}


# The measure `figure` as it is made of a rate, which is the measure `rate` or is written in place.
FIGURES = {
    "itself": lambda rate: {"from": rate},
    "mean": lambda rate: {"from": {"mean": [rate, "mark"]}},
    "least in a median": lambda rate: {"from": {"median": [{"least": [rate, "mark"]}, "mark"]}},
    "sum": lambda _: {"from": {"sum": {"rate": 2, "mark": 1}}},
    "dividend": lambda inner: {"from": rate(900, of=inner, to="mark")},
    "divisor": lambda inner: {"from": rate(900, of="mark", to=inner)},
    "jury": lambda rate: {"from": {"mean": [rate, "juror"]}},
    "mean of the bloc": lambda rate: {"from": {"bloc": "mean", "of": rate}},
    "input of a rule": lambda rate: excess(rate, {"from": "mark"}),
    "setting of a rule": lambda _: excess("mark", {"from": "rate"}),
}
SLOT = {"registered": {"unfilled": "pending", "with": BONUS}}
# Where the measure `figure` stands.
PLACES = {
    "result": {"criterion": indicator("figure", **BONUS)},
    "target": {"criterion": indicator("mark", {"from": "figure"}, **BONUS)},
    "part of a result": {"criterion": indicator({"mean": ["figure", "mark"]}, 40, **BONUS)},
    "result in a slot": {"criterion": SLOT, "filling": indicator("figure")},
    "target in a slot": {"criterion": SLOT, "filling": indicator("mark", {"from": "figure"})},
    "tie-breaker": {"tie_breakers": [{"highest": "figure"}]},
    "tie-breaker and result": {
        "criterion": indicator("figure", below="nothing"),
        "tie_breakers": [{"highest": "figure"}],
    },
    "award": {"when": [{"measure": {"of": "figure", "is": ">= 60"}}]},
}


def paper_with(measures, language, *, criterion=None, filling=None, tie_breakers=(), when=()):
    reported = {"done": COUNT, "plan": COUNT, "other": COUNT, "mark": MARK, "juror": MARK | {"juror": True}}
    row = {"id": "x", "title": "X", "points": 10, **(criterion or {"rule": "core.full"})}
    covenant = {
        **dict.fromkeys(("covenant", "edition", "title", "source"), "c"),
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "exact", "ties": "shared", "tie_breakers": tie_breakers},
        "measures": {name: {"title": name, **measure} for name, measure in (reported | measures).items()},
        "contents": [{"id": "1", "title": "A", "points": 10, "criteria": [row]}],
    }
    unit = {"unit": "a", "title": "A", "slots": {"x": {"title": "F", **filling}} if filling else {}}
    award = {"id": "w", "title": "W", "when": when, "quota": {"at_most": "none"}}
    awards = {"covenant": "c", "compare": "exact", "awards": [award]} if when else None
    bloc = cr.load(covenant, registrations={"covenant": "c", "units": [unit]}, awards=awards)
    return paper(cr.score(bloc), language)


def printed_alike(measures_by_name, place, language):
    """Return the pairs of names whose measures give one paper."""
    papers = {name: paper_with(measures, language, **PLACES[place]) for name, measures in measures_by_name.items()}
    return [(first, second) for first, second in combinations(papers, 2) if papers[first] == papers[second]]


@pytest.mark.parametrize("figure", FIGURES)
@pytest.mark.parametrize("place", PLACES)
def test_another_rate_changes_the_paper_wherever_it_stands(place, figure):
    rates = {"usual": rate(), "high": rate(high=150), "low": rate(low=30), "divisor": rate(to="other")}
    made_of = FIGURES[figure]
    named = {name: {"rate": {"from": source}, "figure": made_of("rate")} for name, source in rates.items()}
    assert printed_alike(named, place, "vi") == []

    if figure not in ("sum", "setting of a rule"):  # these take only names
        in_place = {name: {"figure": made_of(source)} for name, source in rates.items()}
        assert printed_alike(in_place, place, "en") == []


@pytest.mark.parametrize("place", PLACES)
def test_other_inputs_change_the_paper_of_a_figure_in_its_authors_words(place):
    inputs = [("done", "plan"), ("plan", "done"), ("done", "other")]
    fall = {"rule": "police.fall", "low": -1000, "high": 100}
    falls = {(now, before): {"figure": {**fall, "from": {"now": now, "before": before}}} for now, before in inputs}

    assert printed_alike(falls, place, "vi") == []


@pytest.mark.parametrize("figure", ["itself", "mean of the bloc"])
def test_the_paper_says_which_rate_a_second_name_stands_for(figure):
    rates = {"first": {"from": rate()}, "second": {"from": rate(to="other")}}
    place = {"criterion": indicator({"mean": list(rates)}, **BONUS), "tie_breakers": [{"highest": "figure"}]}

    first, second = (
        paper_with(rates | {"alias": {"from": name}, "figure": FIGURES[figure]("alias")}, "en", **place)
        for name in rates
    )

    assert first != second


def test_a_mean_that_is_narrowed_to_fit_its_rule_keeps_its_title():
    rates = [rate(100) | {"capped": False}, rate(100, to="other") | {"capped": False}]
    criterion = {"rule": "core.percentage", "from": {"value": "figure"}}

    assert "“figure” is the mean of" in str(
        paper_with({"figure": {"from": {"mean": rates}}}, "en", criterion=criterion)
    )
