"""What would gain a point, how a goal is reached, where points were lost: model-calculated."""

from fractions import Fraction
from fractions import Fraction as F

import pytest
from tests.support.folders import HEAD, load_bloc
from tests.support.one_criterion import scored
from tests.support.small_covenants import SHARE, covenant, criterion, percentage

import covenant_rules as cr
from covenant_rules._analysis.gains import Stopped, Unproved, Wish, compute_gains
from covenant_rules._analysis.goals import Goal, seek_goal
from covenant_rules._analysis.reasons import find_loss_reasons
from covenant_rules._engine.scoring.score import score
from covenant_rules._office.narrative.advice import gains_section

UNIT = "units: [{unit: a, title: {vi: A, en: A}}]\n"
TITLE = "title: {vi: Một, en: One}"
RATE = "{title: {vi: Tỷ lệ, en: Rate}, unit: percent, low: 0, high: 100, decimals: 1}"
COUNT = "{title: {vi: Số vụ, en: Cases}, unit: count, low: 0, high: 100}"
BANDS = 'award: core.banded, with: {table: {">= 90": 5, "80 ..< 90": 4, "< 80": 3}}, from: {value: r}'


def one_criterion(*lines, measures, points=5, limits="{}", content="{}"):
    """Return a sheet of one criterion with these lines, each written in braces."""
    written = "".join(f"          - {{{line}}}\n" for line in lines)
    declared = "".join(f"  {name}: {text}\n" for name, text in measures.items())
    return (
        f"measures:\n{declared}contents:\n  - id: '1'\n    {TITLE}\n    points: {points}\n"
        f"    limits: {content}\n    criteria:\n      - id: '1.1'\n        {TITLE}\n"
        f"        points: {points}\n        limits: {limits}\n        lines:\n{written}"
    )


@pytest.fixture
def answer(tmp_path):
    """Return a function: the answer for one measure of unit a, for each wish."""

    def ask(sheet, reports, measure, head=HEAD):
        bloc = load_bloc(tmp_path, sheet, UNIT, reports, head=head)
        found = compute_gains(bloc, score(bloc)["a"].card)
        own = {gain.wish: gain for gain in found.gains if gain.measure == measure}
        stopped = [one for one in found.stopped if one.measure == measure]
        rise = own.get(Wish.RISE) or own.get(Wish.POINT)  # one change may be enough for both
        return dict(zip(Wish, [*filter(None, (rise, own.get(Wish.POINT))), *stopped * 2], strict=False))

    return ask


def test_the_next_band_is_gained_at_its_very_limit(answer):
    """From 84.9 the next band begins at 90: up 5.1, which gains 5 - 4 = 1 point."""
    found = answer(one_criterion(BANDS, measures={"r": RATE}), "a,final,r,84.9,", "r")
    for wish in Wish:
        assert (found[wish].after, found[wish].exact) == (90, 1)


def test_a_band_that_is_open_below_begins_one_step_later(answer):
    """Where the band is `> 90`, the first value of one decimal in it is 90.1."""
    bands = BANDS.replace(">= 90", "> 90").replace("..< 90", ".. 90")
    found = answer(one_criterion(bands, measures={"r": RATE}), "a,final,r,84.9,", "r")
    assert found[Wish.RISE].after == F("90.1")


def test_in_proportion_one_step_gains_a_little_and_a_point_needs_several(answer):
    """10 points for 40 cases: 20 cases are 5 points; one case more gains 1/4, four gain 1 point."""
    line = "award: core.proportional, with: {target: 40, exceed: stop}, from: {actual: n}"
    sheet = one_criterion(line, measures={"n": COUNT}, points=10)
    found = answer(sheet, "a,final,n,20,", "n")
    assert (found[Wish.RISE].after, found[Wish.RISE].exact) == (21, F(1, 4))
    assert (found[Wish.POINT].after, found[Wish.POINT].exact) == (24, 1)


def test_a_point_in_thirds_is_gained_exactly(answer):
    """10 points for 33 cases: each is 10/33; a point needs 4 of them (33/10 = 3.3), which are 40/33."""
    line = "award: core.proportional, with: {target: 33, exceed: stop}, from: {actual: n}"
    found = answer(one_criterion(line, measures={"n": COUNT}, points=10), "a,final,n,20,", "n")
    assert (found[Wish.POINT].after, found[Wish.POINT].exact) == (24, F(40, 33))


def test_what_rounding_hides_is_gained_all_the_same(tmp_path):
    """In whole points, 6.1 and 6.2 show as 6: what is gained is told beside the total that is printed."""
    line = "award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: r}"
    head = HEAD.replace("decimals: 2", "decimals: 0")
    sheet = one_criterion(line, measures={"r": RATE}, points=10)
    bloc = load_bloc(tmp_path, sheet, UNIT, "a,final,r,61,", head=head)
    rise, point = compute_gains(bloc, score(bloc)["a"].card).gains
    assert (rise.after, rise.exact, rise.printed) == (F("61.1"), F("0.01"), 0)
    assert (point.after, point.exact, point.printed) == (71, 1, 1)


def test_a_mark_is_not_advised_to_rise_just_enough_to_be_rounded_up(answer):
    """Each criterion is rounded to two decimals, so 8.995 would count as 9. Nobody gives such a mark."""
    mark = "{title: {vi: Điểm, en: Mark}, unit: points, low: 0, high: 10, decimals: 4}"
    line = "award: core.graded, with: {step: 0.0001}, from: {given: g}"
    head = HEAD.replace("at: total", "at: criterion")
    found = answer(one_criterion(line, measures={"g": mark}, points=10), "a,final,g,8,", "g", head)
    assert (found[Wish.RISE].after, found[Wish.POINT].after) == (F("8.01"), 9)


def test_an_index_in_points_is_advised_to_reach_its_very_target(answer):
    index = "{title: {vi: Chỉ số, en: Index}, unit: points, low: 0, high: 1, decimals: 4}"
    line = "award: core.target_met, with: {target: 0.7512, better: higher}, from: {actual: i}"
    found = answer(one_criterion(line, measures={"i": index}), "a,final,i,0.7505,", "i")
    assert found[Wish.RISE].after == F("0.7512")


def test_fewer_cases_of_a_penalty_gain(answer):
    """4 late reports at 0.4 cost 1.6; one fewer gains 0.4, three fewer 1.2, which is the first full point."""
    award = "award: core.yes_no, with: {yes: 5, no: 0}, from: {met: y}"
    penalty = "penalty: core.per_case, with: {each: 0.4}, from: {count: n}"
    yes = "{title: {vi: Đạt, en: Met}, unit: yes_no}"
    sheet = one_criterion(award, penalty, measures={"n": COUNT, "y": yes})
    found = answer(sheet, "a,final,n,4,\na,final,y,yes,", "n")
    assert (found[Wish.RISE].after, found[Wish.RISE].exact) == (3, F("0.4"))
    assert (found[Wish.POINT].after, found[Wish.POINT].exact) == (1, F("1.2"))


def test_a_penalty_far_above_its_cap_must_fall_below_it_first(answer):
    """8 cases at 0.5 are 4, capped at 1.5, which is 3 cases: only from 2 on is anything gained."""
    penalty = "penalty: core.per_case, with: {each: 0.5}, from: {count: n}"
    yes = "{title: {vi: Đạt, en: Met}, unit: yes_no}"
    award = "award: core.yes_no, with: {yes: 5, no: 0}, from: {met: y}"
    sheet = one_criterion(award, penalty, measures={"n": COUNT, "y": yes}, limits="{penalty: 1.5}")
    found = answer(sheet, "a,final,n,8,\na,final,y,yes,", "n")
    assert (found[Wish.RISE].after, found[Wish.RISE].exact) == (2, F("0.5"))
    assert (found[Wish.POINT].after, found[Wish.POINT].exact) == (1, 1)


def test_steps_over_a_threshold_gain_step_by_step(answer):
    """0.1 over 92 and 0.1 for each whole point more: at 93.4 it is 0.2, and at 94 it is 0.3."""
    bonus = "bonus: core.stepped, with: {over: 92, first: 0.1, step: 1, each: 0.1}, from: {value: r}"
    found = answer(one_criterion(BANDS, bonus, measures={"r": RATE}), "a,final,r,93.4,", "r")
    assert (found[Wish.RISE].after, found[Wish.RISE].exact) == (94, F("0.1"))
    stopped = found[Wish.POINT]  # at 100: 0.1 + 8 x 0.1 = 0.9 against 0.2
    assert isinstance(stopped, Stopped)
    assert (stopped.most, stopped.kind) == (F("0.7"), "most")


@pytest.mark.parametrize(
    ("limits", "content", "cap", "kind", "node"),
    [
        ("{}", "{}", ", at_most: 0.2", "cap", "1.1/2"),
        ("{bonus: 0.2}", "{}", "", "bonus", "1.1"),
        ("{}", "{bonus: 0.2}", "", "bonus", "1"),
        ("{ceiling: 5.2}", "{}", "", "ceiling", "1.1"),
    ],
)
def test_a_cap_that_takes_the_gain_is_named(answer, limits, content, cap, kind, node):
    """A bonus of 0.2 at 93.4 that may be 0.2 at most gains nothing, and the cap is named with its place."""
    bonus = "bonus: core.stepped, with: {over: 92, first: 0.1, step: 1, each: 0.1}, from: {value: r}" + cap
    sheet = one_criterion(BANDS, bonus, measures={"r": RATE}, limits=limits, content=content)
    found = answer(sheet, "a,final,r,93.4,", "r")
    assert (found[Wish.RISE].most, found[Wish.RISE].kind, found[Wish.RISE].node) == (0, kind, node)


def test_at_the_highest_value_nothing_is_gained(answer):
    """100 per cent is in the best band and the end of the measure: that is all that it brings."""
    found = answer(one_criterion(BANDS, measures={"r": RATE}), "a,final,r,100,", "r")
    assert {type(one) for one in found.values()} == {Stopped}
    assert {(one.most, one.kind) for one in found.values()} == {(0, "most")}


def test_a_part_never_grows_beyond_its_whole(answer):
    """18 of 20 settled give 90 per cent; 21 of 20 would be refused, so one case is gained but no third."""
    ratio = "{ratio: {of: n, to: m, if_zero: 100}, low: 0, high: 100}"
    line = f"award: core.proportional, with: {{target: 100, exceed: stop}}, from: {{actual: {ratio}}}"
    sheet = one_criterion(line, measures={"n": COUNT, "m": COUNT}, points=5)
    found = answer(sheet, "a,final,n,18,\na,final,m,20,", "n")
    assert (found[Wish.RISE].after, found[Wish.RISE].exact) == (19, F(1, 4))
    assert (found[Wish.POINT].most, found[Wish.POINT].kind) == (F(1, 2), "most")


def test_the_step_of_a_judgement_is_kept(answer):
    """Points given in steps of 0.25 rise by 0.25, although the measure has two decimals."""
    points = "{title: {vi: Điểm, en: Points}, unit: points, low: 0, high: 5, decimals: 2}"
    line = "award: core.graded, with: {step: 0.25}, from: {given: g}"
    found = answer(one_criterion(line, measures={"g": points}), "a,final,g,4.5,", "g")
    assert found[Wish.RISE].after == F("4.75")
    assert (found[Wish.POINT].most, found[Wish.POINT].value) == (F("0.5"), F("4.5"))


HUMP = 'award: core.banded, with: {table: {">= 90": 2, "80 ..< 90": 4, "< 80": 3}}, from: {value: r}'


def gains_of(tmp_path, sheet, reports, units=UNIT):
    bloc = load_bloc(tmp_path, sheet, units, reports)
    return compute_gains(bloc, score(bloc)["a"].card)


@pytest.mark.parametrize(("before", "after", "gained"), [(79, 80, 1), (95, F("89.9"), 2)])
def test_without_a_direction_a_gain_is_claimed_but_not_as_the_smallest(tmp_path, before, after, gained):
    found = gains_of(tmp_path, one_criterion(HUMP, measures={"r": RATE}), f"a,final,r,{before},")
    assert [(one.after, one.exact, one.is_smallest) for one in found.gains] == [(after, gained, False)]
    assert (found.stopped, found.unproved) == ((), {})


def test_that_nothing_gains_is_claimed_only_where_every_value_was_tried(tmp_path):
    """In the best band, 1,001 values of a rate are too many to try, and 101 of a count are not."""
    rate = gains_of(tmp_path, one_criterion(HUMP, measures={"r": RATE}), "a,final,r,85,")
    count = gains_of(tmp_path, one_criterion(HUMP, measures={"r": COUNT}), "a,final,r,85,")
    assert (rate.stopped, rate.unproved["r"][1]) == ((), Unproved.DIRECTION)
    assert ([one.most for one in count.stopped], count.unproved) == ([0], {})


def test_a_gain_counts_what_the_figure_does_to_the_mean_of_the_bloc(tmp_path):
    """Beside 5, the mean passes 5 when a has 6: 0.2 for two more cases, and the bonus of 1."""
    line = "award: core.per_case, with: {each: 0.1}, from: {count: n}"
    mean = "bonus: core.banded, with: {table: {'> 5': 1, '<= 5': 0}}, from: {value: {bloc: mean, of: n}}"
    sheet = one_criterion(line, mean, measures={"n": COUNT})
    found = gains_of(tmp_path, sheet, "a,final,n,4,\nb,final,n,5,", UNITS)
    assert [(one.after, one.exact) for one in found.gains] == [(5, F("0.1")), (6, F("1.2"))]


def test_a_measure_of_one_value_need_not_be_reported(answer):
    """50 on a base of 100 are 2.5 of 5 points; 70 are one point more."""
    base = COUNT.replace("low: 0", "low: 100")
    line = "award: core.achievement, with: {target: {from: base}}, from: {actual: n}"
    found = answer(one_criterion(line, measures={"n": COUNT, "base": base}), "a,final,n,50,", "n")
    assert found[Wish.POINT].after == 70


def test_points_that_would_come_with_a_veto_are_neither_advised_nor_denied(tmp_path):
    award = "award: core.achievement, with: {target: 80}, from: {actual: n}"
    veto = "veto: core.banded, with: {table: {'> 60': 1, '<= 60': 0}}, from: {value: n}"
    found = gains_of(tmp_path, one_criterion(award, veto, measures={"n": COUNT}), "a,final,n,60,")
    assert (found.gains, found.stopped, found.unproved["n"][1]) == ((), (), Unproved.VETO)


def test_zero_tolerance_asks_for_none(answer):
    sheet = one_criterion("award: core.none_allowed, from: {count: n}", measures={"n": COUNT})
    found = answer(sheet, "a,final,n,2,", "n")[Wish.POINT]
    assert (found.after, found.exact) == (0, 5)


@pytest.mark.parametrize(
    "line",
    [
        "award: core.achievement, with: {target: {from: m}}, from: {actual: n}",
        "award: core.percentage, from: {value: {ratio: {of: n, to: m, if_zero: 100}, low: 0, high: 100}}",
    ],
)
def test_neither_gains_nor_goals_lower_a_plan_or_a_whole(tmp_path, line):
    bloc = load_bloc(
        tmp_path, one_criterion(line, measures={"n": COUNT, "m": COUNT}), UNIT, "a,final,n,10,\na,final,m,20,"
    )
    found = compute_gains(bloc, score(bloc)["a"].card)
    ways = seek_goal(score(bloc), "a", Goal(total=F(5))).ways
    assert ({one.measure for one in found.gains}, found.unproved["m"][1]) == ({"n"}, Unproved.GIVEN)
    assert [(change.measure, change.after) for way in ways for change in way.changes] == [("n", 20)]


def test_no_per_cent_is_advised_that_would_be_taken_for_a_fraction(tmp_path):
    """Beside 90 and 95, a report of 0.1 or of 1 gets a warning that 10 or 100 % may be meant."""
    units = "units: [" + ", ".join(f"{{unit: {name}, title: {name}}}" for name in "abc") + "]\n"
    sheet = one_criterion("award: core.percentage, from: {value: r}", measures={"r": RATE})
    others = "\nb,final,r,90,\nc,final,r,95,"
    for gain in gains_of(tmp_path, sheet, "a,final,r,0," + others, units).gains:
        advised = load_bloc(tmp_path, sheet, units, f"a,final,r,{float(gain.after)},{others}")
        assert not {"W504", "W655"} & {warning.code for warning in advised.warnings}
    steep = one_criterion(
        "award: core.banded, with: {table: {'>= 0.8%': 5, '< 0.8%': 0}}, from: {value: r}", measures={"r": RATE}
    )
    (gain,) = gains_of(tmp_path, steep, "a,final,r,0," + others, units).gains
    assert (gain.after, gain.is_smallest) == (F("1.1"), False)


def test_a_goal_is_reached_by_a_whole_checklist(tmp_path):
    """Only no case of either kind earns the 5 points."""
    line = "award: core.none_allowed, from: {count: {sum: {n: 1, m: 1}}}"
    bloc = load_bloc(
        tmp_path, one_criterion(line, measures={"n": COUNT, "m": COUNT}), UNIT, "a,final,n,2,\na,final,m,3,"
    )
    way = seek_goal(score(bloc), "a", Goal(total=F(5))).combined
    assert ({change.measure: change.after for change in way.changes}, way.total) == ({"n": 0, "m": 0}, 5)


def test_while_evidence_is_missing_nothing_is_claimed(tmp_path):
    """A total that is still open has no smallest gain."""
    award = "award: core.per_case, with: {each: 1}, from: {count: n}"
    other = "penalty: core.per_case, with: {each: 1}, from: {count: m}"
    sheet = one_criterion(award, other, measures={"n": COUNT, "m": COUNT}, limits="{ceiling: 5}")
    bloc = load_bloc(tmp_path, sheet, UNIT, "a,final,n,1,")
    found = compute_gains(bloc, score(bloc)["a"].card)
    assert (found.printed, found.gains, found.stopped) == (None, (), ())


TWO = """\
measures:
  n: {title: {vi: Số vụ, en: Cases}, unit: count, low: 0, high: 10}
  r: {title: {vi: Tỷ lệ, en: Rate}, unit: percent, low: 0, high: 100}
contents:
  - id: "1"
    title: {vi: Một, en: One}
    points: 10
    criteria:
      - id: "1.1"
        title: {vi: Vụ, en: Cases}
        points: 5
        rule: core.proportional
        with: {target: 10, exceed: stop}
        from: {actual: n}
      - id: "1.2"
        title: {vi: Tỷ lệ, en: Rate}
        points: 5
        rule: core.proportional
        with: {target: 100, exceed: stop}
        from: {actual: r}
"""
UNITS = "units: [{unit: a, title: {vi: A, en: A}}, {unit: b, title: {vi: B, en: B}}]\n"


def two_units(tmp_path, *, a, b, head=HEAD):
    """Return the bloc of two units that report cases and rate: half a point a case, 0.05 a per cent."""
    rows = "".join(
        f"{unit},final,n,{cases},\n{unit},final,r,{rate},\n" for unit, (cases, rate) in {"a": a, "b": b}.items()
    )
    return load_bloc(tmp_path, TWO, UNITS, rows, head=head)


def test_a_rank_is_reached_by_each_measure_alone_the_cheapest_first(tmp_path):
    """a has 2 + 2.5 = 4.5, b 2.5 + 2.5 = 5; ranks are shared, so 5 is enough: 1 case, or 10 per cent.

    Both are a tenth of their range, 10 cases and 100 per cent.
    """
    bloc = two_units(tmp_path, a=(4, 50), b=(5, 50))
    found = seek_goal(score(bloc), "a", Goal(rank=1))
    ways = {way.changes[0].measure: (way.changes[0].after, way.cost, way.rank) for way in found.ways}
    assert ways == {"n": (5, F(1, 10), 1), "r": (60, F(1, 10), 1)}
    assert found.combined is None


def test_a_tie_breaker_decides_how_much_a_rank_needs(tmp_path):
    """Where 1.1 breaks ties, a needs 61 per cent: at 60 the totals are equal, but a has 4 cases, b 5."""
    head = HEAD.replace("ties: shared", 'ties: shared, tie_breakers: [{points: "1.1"}]')
    bloc = two_units(tmp_path, a=(4, 50), b=(5, 50), head=head)
    found = seek_goal(score(bloc), "a", Goal(rank=1))
    ways = {way.changes[0].measure: way.changes[0].after for way in found.ways}
    # One case more makes both alike in all: 5 cases and 50 per cent, so they share the rank.
    assert ways == {"n": 5, "r": 61}


def two_rates(figures, tie_breakers):
    """Return the standings by two rates of 10 points each; *figures* has each unit's bloc and rates."""
    criteria = [cr.Criterion(name, name, 10, rule="core.percentage", from_={"value": name}) for name in "xy"]
    measures = {name: cr.Measure(name, "percent", low=0, high=100) for name in "xy"}
    measures["place"] = cr.Measure("Place", from_={"bloc": "rank_highest_first", "of": "x"})
    ranking = {"method": "competition", "precision": "exact", "ties": "shared", "tie_breakers": tie_breakers}
    rows = [{"unit": unit, "bloc": bloc, "x": x, "y": y} for unit, (bloc, x, y) in figures.items()]
    return cr.score(cr.load(cr.covenant_of("C", criteria, measures=measures, ranking=ranking), reports=rows))


@pytest.mark.parametrize("goal", [Goal(total=F(12)), Goal(rank=1), Goal(rank=2)], ids=["total", "first", "second"])
@pytest.mark.parametrize("tie_breakers", [[], [{"points": "x"}], [{"lowest": "x"}], [{"highest": "place"}]], ids=str)
@pytest.mark.parametrize("other_bloc", [{}, {"d": ("east", 90, 90), "e": ("west", 5, 5)}], ids=["one", "three"])
def test_advice_promises_the_rank_that_its_figures_bring(goal, tie_breakers, other_bloc):
    figures = {"a": ("north", 50, 30), "b": ("north", 60, 60), "c": ("north", 55, 45), **other_bloc}
    ways = seek_goal(two_rates(figures, tie_breakers), "a", goal).ways

    assert ways
    for way in ways:
        advised = {"x": 50, "y": 30} | {change.measure: change.after for change in way.changes}
        followed = two_rates(figures | {"a": ("north", advised["x"], advised["y"])}, tie_breakers)
        assert way.rank == followed["a"].rank


def test_advice_for_a_total_that_nobody_shares_does_not_score_the_bloc_again(monkeypatch):
    standings = two_rates({"a": ("north", 50, 30), "b": ("north", 60, 60), "c": ("north", 55, 45)}, [{"points": "x"}])
    monkeypatch.delattr("covenant_rules._analysis.goals.score")

    assert [way.rank for way in seek_goal(standings, "a", Goal(total=F(11))).ways] == [2, 2]


def test_advice_keeps_its_rank_after_passing_an_open_tie():
    criteria = [cr.Criterion(name, name, 10, rule="core.percentage", from_={"value": name}) for name in "xyz"]
    measures = {name: cr.Measure(name, "percent", low=0, high=100) for name in ("x", "y", "z", "votes")}
    ranking = {"method": "dense", "precision": "exact", "ties": "shared", "tie_breakers": [{"highest": "votes"}]}
    rows = [{"unit": "a", "x": 50, "y": 50, "z": 100}, {"unit": "b", "x": 100, "y": 50, "z": 100}]
    standings = cr.score(cr.load(cr.covenant_of("C", criteria, measures=measures, ranking=ranking), reports=rows))

    assert seek_goal(standings, "a", Goal(total=F(28))).combined.rank == 1


def test_where_no_measure_suffices_a_few_together_do(tmp_path):
    """a has 1 + 1 = 2: cases can bring 4, the rate 4, so 9 needs both: all of one, and 3 of the other."""
    bloc = two_units(tmp_path, a=(2, 20), b=(10, 100))
    found = seek_goal(score(bloc), "a", Goal(total=F(9)))
    assert found.ways == ()
    first, second = found.combined.changes
    assert (first.measure, first.after, second.measure, second.after) == ("n", 10, "r", 80)
    assert (found.combined.total, found.combined.cost) == (9, F(8, 10) + F(60, 100))


def test_beyond_the_sheet_no_way_is_claimed(tmp_path):
    """The sheet has 10 points, so nothing is claimed to reach 11."""
    found = seek_goal(score(two_units(tmp_path, a=(2, 20), b=(3, 30))), "a", Goal(total=F(11)))
    assert (found.ways, found.combined, found.reached) == ((), None, False)


def test_a_goal_that_is_reached_needs_nothing(tmp_path):
    """b is first already, and has its 3 points."""
    bloc = two_units(tmp_path, a=(2, 20), b=(3, 30))
    assert seek_goal(score(bloc), "b", Goal(rank=1)).reached
    assert seek_goal(score(bloc), "b", Goal(total=F(3))).reached


def test_reasons_name_the_costliest_criterion_first(tmp_path):
    """a earns 2 of 5 and 1 of 5, b 1.5 and 5: a lost 4 in 1.2 and 3 in 1.1, and is behind in 1.2 alone."""
    bloc = two_units(tmp_path, a=(4, 20), b=(3, 100))
    found = find_loss_reasons(bloc, [result.card for result in score(bloc)], "a")
    assert [(r.node, r.lost) for r in found.against_standard] == [("1.2", 4), ("1.1", 3)]
    assert [(r.node, r.behind, r.best) for r in found.against_best] == [("1.2", 4, ("b",))]


def test_stated_points_are_one_reason(tmp_path):
    """A content of which only the points are stated is a reason itself: 10 - 7.5 = 2.5."""
    bloc = load_bloc(tmp_path, TWO, UNITS, "a,final,points:1,7.5,\nb,final,points:1,8,\n")
    found = find_loss_reasons(bloc, [result.card for result in score(bloc)], "a")
    (reason,) = found.against_standard
    assert (reason.node, reason.kind, reason.lost, reason.behind) == ("1", "content", F("2.5"), F("0.5"))


def test_what_a_cap_takes_is_a_reason_of_its_own(tmp_path):
    """A bonus of 2 at 94 per cent, held to 0.5 by the content, costs the content 1.5."""
    bonus = "bonus: core.stepped, with: {over: 92, first: 0, step: 1, each: 1}, from: {value: r}"
    sheet = one_criterion(BANDS, bonus, measures={"r": RATE}, content="{bonus: 0.5}")
    bloc = load_bloc(tmp_path, sheet, UNIT, "a,final,r,94,")
    found = find_loss_reasons(bloc, [result.card for result in score(bloc)], "a")
    assert {r.node: r.lost for r in found.all} == {"1.1": -2, "1": F("1.5"), "": 0}


def advice_lines(folder, sheet, reports):
    """Return what unit a is told of its gains, in English."""
    bloc = load_bloc(folder, sheet, UNIT, reports)
    card = score(bloc)["a"].card
    return [line.en for line in gains_section(compute_gains(bloc, card), card).lines]


def test_a_figure_that_gains_only_with_another_is_not_said_to_be_at_its_best(tmp_path):
    """Fewer than 10 cases in all earn 5 points; of 20 and 20, either alone still earns 0."""
    line = "award: core.banded, with: {table: {'< 10': 5, '>= 10': 0}}, from: {value: {sum: {n: 1, m: 1}}}"
    sheet = one_criterion(line, measures={"n": COUNT, "m": COUNT})
    told = advice_lines(tmp_path, sheet, "a,final,n,20,\na,final,m,20,")
    assert told == ["There is no advice that changes one figure alone."]


@pytest.mark.parametrize(("limits", "cap"), [("{}", ", at_most: 0.5"), ("{bonus: 0.5}", ""), ("{ceiling: 5.5}", "")])
def test_a_bonus_below_its_cap_is_not_said_to_be_at_it(tmp_path, limits, cap):
    """At 93.4 the bonus is 0.2; at 100 it would be 0.9, of which 0.5 count: 0.3 more."""
    bonus = "bonus: core.stepped, with: {over: 92, first: 0.1, step: 1, each: 0.1}, from: {value: r}"
    sheet = one_criterion(BANDS, bonus + cap, measures={"r": RATE}, limits=limits)
    told = advice_lines(tmp_path, sheet, "a,final,r,93.4,")
    assert told[0].endswith("this figure can gain at most 0.3 points")


def test_a_figure_of_a_full_criterion_gets_no_line(tmp_path):
    told = advice_lines(tmp_path, one_criterion(BANDS, measures={"r": RATE}), "a,final,r,100,")

    assert told == ["There is no advice that changes one figure alone."]


def test_a_penalty_beyond_the_cap_of_its_line_must_fall_below_it(tmp_path):
    """8 cases at 0.5 are 4, capped at 0.5."""
    penalty = "penalty: core.per_case, with: {each: 0.5}, at_most: 0.5, from: {count: n}"
    sheet = one_criterion(BANDS, penalty, measures={"r": RATE, "n": COUNT})

    told = advice_lines(tmp_path, sheet, "a,final,r,100,\na,final,n,8,")

    assert told[0].startswith("Cases: from 8 down to 0 (8 less) gains exactly 0.5 points")


def test_a_gain_that_the_total_rounds_says_so(tmp_path):
    """A hundredth of a per cent of 5 points is 0.0005; 5 × 90.09 % is 4.5045, and 5 × 90.1 % is 4.505."""
    line = "award: core.percentage, from: {value: r}"
    sheet = one_criterion(line, measures={"r": RATE.replace("decimals: 1", "decimals: 2")})

    told = advice_lines(tmp_path, sheet, "a,final,r,90.09,")

    assert "gains exactly 0.0005 points; the total as rounded goes from 4.5 to 4.51" in told[0]


def test_a_penalty_that_can_fall_is_not_said_to_stay_at_its_cap(tmp_path):
    """8 cases at 0.5 are 4, capped at 0.5; with no case that 0.5 is gained."""
    penalty = "penalty: core.per_case, with: {each: 0.5}, from: {count: n}"
    sheet = one_criterion(BANDS, penalty, measures={"r": RATE, "n": COUNT}, limits="{penalty: 0.5}")
    told = advice_lines(tmp_path, sheet, "a,final,r,100,\na,final,n,8,")
    assert told[0].startswith("Cases: from 8 down to 0 (8 less) gains exactly 0.5 points")


def advice(standings, language):
    card = standings["a"].card
    return [line.in_(language) for line in gains_section(compute_gains(standings.bloc, card), card).lines]


@pytest.mark.parametrize(("language", "heading"), [("vi", "được thêm đúng 1 điểm"), ("en", "gains exactly 1 point")])
def test_a_gain_that_the_total_does_not_show_gives_way_to_a_real_one(language, heading):
    sheet = covenant([criterion(10, percentage("rate"))], {"rate": {**SHARE, "decimals": 4}})

    (line,) = advice(scored(sheet, {"a": {"rate": 50}}), language)

    assert heading in line


# Advice names numbers that a person can aim at, and the near misses first: model-calculated.


def advised(criteria, figures):
    bloc = cr.load(cr.covenant_of("Covenant", criteria), reports=[{"unit": "a", **figures}])
    card = cr.score(bloc)["a"].card
    return compute_gains(bloc, card), card


@pytest.mark.parametrize(
    ("rule", "settings", "reported", "wanted"),
    [
        ("core.percentage", {}, 95, "96.67"),  # a point is 100/60 per cent
        ("core.percentage", {}, 100 / 7, "15.96"),
        ("core.banded", {"table": {"> 90": 60, "<= 90": 5}}, 80, "90.01"),
        ("core.banded", {"table": {"< 3": 60, ">= 3": 5}}, 8, "2.99"),
        ("core.banded", {"table": {">= 192.583": 60, "< 192.583": 5}}, 80, "192.583"),
        ("core.declining", {"each": 2.5}, 2, "1"),
        ("core.declining", {"each": 2.5}, 2.5, "2.1"),
        ("core.declining", {"each": 8}, 9, "7"),  # the points run out at 7.5
        ("core.declining", {"each": 7}, 10, "8"),
    ],
)
def test_an_undeclared_figure_is_advised_in_short_numbers(rule, settings, reported, wanted):
    criterion = cr.Criterion("t", "Task", 60, rule=rule, with_=settings)

    found, _ = advised([criterion], {"t": reported})

    (gain,) = (gain for gain in found.gains if gain.wish is Wish.POINT)
    assert gain.after == Fraction(wanted)
    assert not gain.is_smallest


def test_among_equal_whole_points_the_nearest_miss_comes_first():
    rows = {"zero": (0, 1.9), "far": (50, 1.8), "near": (99, 1), "large": (10, 3)}
    criteria = [
        cr.Criterion(name, name, points, rule="core.banded", with_={"table": {">= 100": points, "< 100": 0}})
        for name, (_, points) in rows.items()
    ]

    section = gains_section(*advised(criteria, {name: figure for name, (figure, _) in rows.items()}))

    assert [line.en.partition(":")[0] for line in section.lines] == ["large", "near", "far", "zero"]


def test_under_one_point_the_larger_gain_comes_first():
    rows = {"hundredths": (99, 0.02), "most": (10, 0.9), "near": (98, 0.5), "far": (20, 0.5), "whole": (5, 1)}
    criteria = [
        cr.Criterion(name, name, points, rule="core.banded", with_={"table": {">= 100": points, "< 100": 0}})
        for name, (_, points) in rows.items()
    ]

    section = gains_section(*advised(criteria, {name: figure for name, (figure, _) in rows.items()}))

    assert [line.en.partition(":")[0] for line in section.lines] == ["whole", "most", "near", "far", "hundredths"]
