"""A weight or a share counts the same whoever divided, and a typed one stays. Expected values are model-labelled."""

import json
import math
from fractions import Fraction

import polars as pl
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing
from covenant_rules._engine.formula.quantity import meant_factor

CORRECTION = "computed-weight-is-its-fraction"
IDS = "xyz"
MARK = m.Measure("Mark", "percent", low=0, high=100, decimals=2)
PARTS = st.tuples(*[st.integers(1, 300)] * len(IDS))
FIGURES = {"x": Fraction("70.01"), "y": 80, "z": 90}


def rate(name, **more):
    return m.Criterion(name, name, 100, rule="core.percentage", **more)


def lines(weights):
    return [m.Line(award="core.percentage", from_={"value": name}, weight=weights[name]) for name in IDS]


def in_a_slot(weights):
    return {
        "covenant": of_marks([m.Criterion("1", "Own", 100, registered=m.Slot("pending"))]),
        "registrations": [
            m.Registration("a", "A", slots={"1": m.Filling(title="Own", lines=lines(weights), combine="mean")})
        ],
    }


def of_marks(items, **terms):
    return cr.covenant_of("Covenant", items, measures=dict.fromkeys(IDS, MARK), **terms)


def of_contents(weights):
    contents = [m.Content(name.upper(), name, 100, [rate(name)], weight=weights[name]) for name in IDS]
    return of_marks(contents, combine="mean")


def of_groups(weights):
    groups = [
        m.Line(best_of=[m.Line(award="core.percentage", from_={"value": name})], weight=weights[name]) for name in IDS
    ]
    return of_marks([m.Criterion("1", "Mean", 100, lines=groups, combine="mean")])


# Each gives the arguments of `load` for a year whose total is the weighted mean of x, y and z.
MEANS = {
    "contents": lambda weights: {"covenant": of_contents(weights)},
    "criteria": lambda weights: {
        "covenant": of_marks([rate(name, weight=weights[name]) for name in IDS], combine="mean")
    },
    "lines": lambda weights: {
        "covenant": of_marks([m.Criterion("1", "Mean", 100, lines=lines(weights), combine="mean")])
    },
    "groups": lambda weights: {"covenant": of_groups(weights)},
    "sum": lambda weights: {"covenant": of_marks([rate("1", from_={"value": {"sum": weights}})])},
    "slot": in_a_slot,
}


def weights_of(parts, kind):
    return {name: kind(Fraction(part, sum(parts))) for name, part in zip(IDS, parts, strict=True)}


def mean_of(parts):
    return sum(part * FIGURES[name] for name, part in zip(IDS, parts, strict=True)) / sum(parts)


@pytest.mark.parametrize("place", MEANS)
@settings(max_examples=5, deadline=None)
@given(PARTS)
@example((3, 1, 2))
def test_computed_weights_give_the_points_and_words_of_their_fractions(place, parts):
    def result(kind):
        arguments = MEANS[place](weights_of(parts, kind))
        return cr.score(cr.load(arguments.pop("covenant"), **arguments, reports=[{"unit": "a", **FIGURES}]))["a"]

    assert result(float).card.unrounded.low == mean_of(parts)
    assert result(float).ledger.text("vi") == result(Fraction).ledger.text("vi")


@pytest.mark.slow
@pytest.mark.parametrize("place", MEANS)
def test_computed_weights_round_a_half_up_on_every_route(place):
    arguments = MEANS[place](weights_of((3, 1, 2), float))
    covenant = arguments.pop("covenant")
    row = {"unit": "a", "x": 70.01, "y": 80, "z": 95}  # (3 × 70.01 + 80 + 2 × 95) / 6 = 80.005
    as_dict = m.to_dict(covenant)
    for written in (covenant, as_dict, json.dumps(as_dict).encode(), m.read(m.Covenant, as_dict)):
        bloc = cr.load(written, **arguments, reports=[row])

        assert cr.verify(cr.record(bloc)).standings["a"].card.unrounded.low == Fraction("80.005")
        assert Fraction(cr.score(bloc, pl.DataFrame([row])).table["total"].item()) == Fraction("80.01")


@settings(max_examples=5, deadline=None)
@given(PARTS)
def test_computed_weights_of_periods_are_their_fractions(parts):
    periods = [m.Period(name, name, weight) for name, weight in weights_of(parts, float).items()]
    row = {"unit": "a", **{f"rate@{name}": figure for name, figure in FIGURES.items()}}

    bloc = cr.load(cr.covenant_of("Covenant", [rate("rate")], periods=periods), reports=[row])

    assert cr.score(bloc)["a"].card.unrounded.low == mean_of(parts)


@given(st.integers(1, 10**12), st.integers(0, 9))
def test_a_typed_weight_is_never_moved(digits, decimals):
    assert meant_factor(Fraction(digits, 10**decimals)) == Fraction(digits, 10**decimals)


@pytest.mark.parametrize("number", [Fraction(8_000_246, 97_338_579), Fraction(1 - 0.7 - 0.3)], ids=["exact", "noise"])
def test_an_exact_fraction_and_mere_noise_stay(number):
    assert meant_factor(number) == number


def test_long_factors_that_add_up_to_one_still_do():
    factors = dict(zip("abcdef", [*["0.166666666667"] * 5, "0.166666666665"], strict=True))
    covenant = cr.covenant_of(
        "Covenant", [rate("1", from_={"value": {"sum": factors}})], measures=dict.fromkeys(factors, MARK)
    )

    bloc = cr.load(covenant, reports=[{"unit": "an", **dict.fromkeys(factors, 70)}])

    assert cr.score(bloc)["an"].card.unrounded.low == 70


def test_a_computed_step_divides_computed_points():
    criterion = m.Criterion("1", "Row", 10 / 3, rule="core.percentage", round_to=1 / 3)

    assert cr.evaluate(cr.covenant_of("Covenant", [criterion]), {"1": 100}).points == Fraction("3.33")


def test_a_replay_adds_the_factors_of_a_copy_as_its_release_did():
    """0.0333333333333333 and 0.666666666666667 add up to the digits of a float, which 0.21.0 read as 0.7."""
    original = rate("1", from_={"value": {"sum": {"x": 1 / 30, "y": 2 / 3}}})
    covenant = of_marks([original, m.Criterion("2", "Copy", 100, like="1", from_={"y": "x"})])

    with undoing([CORRECTION]):
        card = cr.score(cr.load(covenant, reports=[{"unit": "a", "x": 10, "y": 0}]))["a"].card

    assert card.score("2").points.exact == 7


def divided(shares, figure):
    """Return what each successor of a divided unit gets of its *figure*, which scores as it is."""
    measures = {"rate": m.Measure("Cases", "percent", low=0, high=100, decimals=2, merge="sum")}
    units = [m.Registration(name, name, merged_from=["old"], shares={"old": share}) for name, share in shares.items()]
    covenant = cr.covenant_of("Covenant", [rate("rate")], measures=measures)
    standings = cr.score(cr.load(covenant, registrations=units, reports=[{"unit": "old", "rate": figure}]))
    return [standings[name].card.unrounded.low for name in shares]


@settings(max_examples=5, deadline=None)
@given(PARTS)
@example((1, 1, 1))
@example((1, 1, 4))
def test_computed_shares_of_a_divided_unit_are_their_fractions(parts):
    shares = {name: 100 * weight for name, weight in weights_of(parts, float).items()}

    assert divided(shares, 90) == [Fraction(90 * part, sum(parts)) for part in parts]


def test_shares_that_fit_only_as_written_stay():
    shares = {"x": Fraction("33.3333333333325"), "y": Fraction("16.666666666669"), "z": Fraction("49.9999999999984")}

    assert divided(shares, 100) == list(shares.values())


def year(awards, units=9):
    rows = [{"unit": f"u{number}", "rate": 100 - number} for number in range(units)]
    return cr.load(cr.covenant_of("Covenant", [rate("rate")]), reports=rows, awards=awards)


def winners(awards, units=9):
    return len(cr.conclude(cr.score(year(awards, units))).awards)


def flag(rounding, facts=None, **amount):
    quota = m.Quota(order="rank", of="units", rounding=rounding, **amount)
    rule = m.AwardRule("flag", "Flag", [m.Measured("points", ">= 1")], quota)
    return m.Awards(compare="rounded", awards=[rule], facts=facts)


def raised_flag(rounding, percent):
    facts = m.Facts(exceptions=[m.Raised("flag", "A good year", "The meeting", percent=percent)])
    return flag(rounding, facts, percent=1, exception=m.Amount(percent=percent))


def vote(passes, votes, members, quorum="none"):
    ballot = m.Ballot("vote", "Vote", members, "members", passes, "secret", False, m.Quorum(quorum, "present"))
    facts = m.Facts(ballots={"vote": m.Count(present=votes, votes={"u0": votes})})
    rule = m.AwardRule("flag", "Flag", [m.Marked("passed", "vote")], None)
    return m.Awards(compare="rounded", awards=[rule], ballots=[ballot], facts=facts)


SHARES = st.integers(3, 30).flatmap(lambda whole: st.tuples(st.integers(1, whole - 1), st.just(whole)))


@settings(max_examples=5, deadline=None)
@given(SHARES, st.sampled_from(["down", "ceiling"]))
@example((3, 9), "down")
@example((6, 9), "ceiling")
def test_a_computed_quota_gives_the_places_of_its_fraction(share, rounding):
    part, whole = share

    assert winners(flag(rounding, share=part / whole), whole) == part
    assert winners(flag(rounding, percent=part / whole * 100), whole) == part
    assert winners(raised_flag(rounding, part / whole * 100), whole) == part


@settings(max_examples=5, deadline=None)
@given(SHARES)
@example((3, 9))
@example((6, 9))
def test_votes_reach_their_computed_share_and_do_not_pass_it(share):
    part, whole = share
    percent = f"{part / whole * 100} %"

    assert winners(vote(f">= {percent}", part, whole, quorum=f">= {percent}")) == 1
    assert winners(vote(f"> {percent}", part, whole)) == 0


def class_under(floor, points, standard):
    covenant = cr.covenant_of("Floors", [m.Criterion("a", "A", standard, graded=1)])
    top = m.ClassRule("top", "Top", ">= 0", floors=floor, otherwise="none")
    bloc = cr.load(covenant, reports=[{"unit": "u", "a": points}], awards=m.Awards(compare="rounded", classes=[top]))
    return cr.conclude(cr.score(bloc)).classes["u"]


@settings(max_examples=5, deadline=None)
@given(SHARES, st.sampled_from(["criteria", "contents"]))
@example((20, 30), "criteria")
@example((20, 30), "contents")
def test_points_reach_their_computed_floor(share, level):
    part, whole = share
    floor = m.Floors(**{level: 100 * part / whole})

    assert class_under(floor, part, whole) == "top"
    assert class_under(floor, part - 1, whole) is None


@settings(max_examples=5, deadline=None)
@given(SHARES, st.sampled_from(["criteria", "contents"]))
@example((1, 3), "criteria")
@example((4, 7), "contents")
@example((2, 3), "criteria")
def test_a_computed_rate_reaches_the_same_computed_floor(share, level):
    part, whole = share
    percent = 100 * part / whole
    top = m.ClassRule("top", "Top", ">= 0", floors=m.Floors(**{level: percent}), otherwise="none")
    reports = [{"unit": "same", "a": percent}, {"unit": "less", "a": percent - 0.000001}]
    awards = m.Awards(compare="exact", classes=[top])
    bloc = cr.load(cr.covenant_of("Floors", [rate("a")]), reports=reports, awards=awards)

    assert dict(cr.conclude(cr.score(bloc)).classes) == {"same": "top", "less": None}


def test_a_typed_floor_is_never_moved():
    assert class_under(m.Floors(criteria=66.67), 20, 30) is None


@pytest.mark.parametrize("typed", ["66.666666667", "51.123456993", "99.9999999999999"])
def test_a_typed_majority_is_never_moved(typed):
    (ballot,) = year(vote(f"> {typed} %", 6, 9)).awards.ballots

    assert ballot.passes.least == Fraction(typed) / 100


def test_a_typed_quota_is_never_moved():
    assert winners(flag("down", share=0.333333)) == math.floor(9 * Fraction("0.333333"))


@pytest.mark.parametrize(
    "written",
    [
        of_contents(weights_of((1, 1, 1), float)),
        flag("down", share=1 / 3),
        raised_flag("down", 100 / 3),
        vote(f">= {200 / 3} %", 6, 9),
    ],
    ids=["weights", "share", "percent", "majority"],
)
def test_what_is_stored_keeps_its_digits_and_so_its_digest(written):
    stored = m.to_dict(written)

    assert any(digits in json.dumps(stored) for digits in ("333333333", "666666666"))
    assert m.to_dict(m.read(type(written), stored)) == stored


def test_neither_a_replay_nor_todays_reading_is_cached_for_the_other():
    awards = flag("down", share=1 / 3)

    assert winners(awards) == 3
    with undoing([CORRECTION]):
        assert winners(awards) == 2
    assert winners(awards) == 3
