"""A dip is refuted however it is written, and a fair rule never is. The draw alone knows which way is better."""

import sys
import warnings
from fractions import Fraction
from itertools import pairwise
from random import Random
from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._analysis.proofs.losses import Losses
from covenant_rules._analysis.proofs.solver import UNKNOWN
from covenant_rules.plugin import Number, Points, Quantity, Sector, ratio
from covenant_rules.testing import invariants

Figure = Annotated[Number, Quantity("number", low=0, high=1000, decimals=1)]
Target = Annotated[Number, Quantity("number", low=1, high=1000, decimals=1)]
Count = Annotated[Number, Quantity("count", low=0, high=50)]
MEASURES = {
    "x": m.Measure("Result", "number", low=0, high=1000, decimals=1),
    "due": m.Measure("Due", "number", low=0, high=1000, decimals=1),
    "faults": m.Measure("Faults", "count", low=0, high=50),
}
WAYS = ("lines", "table", "grid", "decision", "function")


def declared(function, **more):
    return Sector("office", vi="Văn phòng", en="Office").rule(vi="Quy tắc", en="Rule", **more)(function)


class Draw:
    """Bands of the figure `x`, fair or with one flaw; each method named in WAYS writes them as lines."""

    def __init__(self, seed, *, is_flawed):
        self.chance = chance = Random(seed)
        self.is_flawed = is_flawed
        self.sign = chance.choice([1, -1])
        self.is_declared = chance.random() < 0.5
        self.limits = sorted(chance.sample(range(5, 96, 3), chance.randint(3, 5)))
        self.bands = [
            f"< {self.limits[0]}",
            *(f"{a} ..< {b}" for a, b in pairwise(self.limits)),
            f">= {self.limits[-1]}",
        ]
        worst_first = [*sorted(chance.sample(range(10), len(self.limits))), 10]
        self.fair = worst_first[:: self.sign]
        place = chance.randrange(len(self.limits))
        if is_flawed:
            worst_first[place : place + 2] = worst_first[place + 1], worst_first[place]
        self.points = worst_first[:: self.sign]
        self.is_best_in_middle = worst_first[-1] != 10
        self.value = chance.choice(["x", "x", {"ratio": {"of": "x", "to": "due", "if_zero": 0}, "low": 0, "high": 100}])
        self.is_declared |= self.value != "x"  # a ratio takes only declared figures
        self.target = None
        self.written = getattr(self, WAYS[seed % len(WAYS)])()

    def bloc(self):
        names = str([line.from_ for line in self.written])
        measures = {name: measure for name, measure in MEASURES.items() if f"'{name}'" in names and self.is_declared}
        covenant = cr.covenant_of(
            "Covenant", [m.Criterion("1", "Task", 10, lines=self.written)], source="made up", measures=measures
        )
        if self.target is None:
            return cr.load(covenant)
        unit = m.Registration("a", "A", targets={"1/1": {"target": self.target}})
        return cr.load(covenant, registrations=m.Registrations(covenant.covenant, [unit]))

    def banded(self, effect, points):
        return m.Line(
            **{effect: "core.banded"},
            with_={"table": dict(zip(self.bands, points, strict=True))},
            from_={"value": self.value},
        )

    def lines(self):
        self.is_best_in_middle = False
        if self.chance.random() < 0.5:
            return [
                self.banded("award", self.fair),
                self.banded("penalty", [2 * max(a - b, 0) for a, b in zip(self.fair, self.points, strict=True)]),
            ]
        self.target = self.chance.choice([None, 40, 85])
        settings = {"target": "registered", "better": "higher" if self.sign > 0 else "lower"}
        award = m.Line(
            award=self.chance.choice(["core.towards_target", "core.target_ratio"]),
            with_=settings,
            from_={"actual": "x"},
        )
        return [
            award,
            m.Line(
                penalty="core.per_case",
                with_={"each": 0.25},
                from_={"count": "faults"},
                only_if="full" if self.is_flawed else None,
            ),
        ]

    def table(self):
        return [self.banded("award", self.points)]

    def grid(self):
        share = self.chance.choice([1, Fraction(1, 2)])
        self.is_best_in_middle &= share == 1
        # A flaw may also turn the direction of `faults`, which must not hide it.
        table = {
            "< 3": dict(zip(self.bands, self.fair, strict=True)),
            ">= 3": {band: share * p for band, p in zip(self.bands, self.points, strict=True)},
        }
        return [m.Line(award="core.grid", with_={"table": table}, from_={"row": "faults", "column": self.value})]

    def decision(self):
        forgets_a_case = self.chance.random() < 0.5
        self.is_best_in_middle &= not forgets_a_case
        best_first = list(zip(self.bands, self.fair if forgets_a_case else self.points, strict=True))[:: -self.sign]
        rows = [{"when": {"x": band}, "points": points} for band, points in best_first]
        rows[0]["when"]["faults"] = "<= 1"
        rows.append(
            {"otherwise": 0 if forgets_a_case and self.is_flawed else min(rows[0]["points"], rows[1]["points"])}
        )
        return [m.Line(award="core.decision", with_={"rows": rows}, from_={"x": self.value, "faults": "faults"})]

    def function(self):
        steps = tuple(zip(self.limits, self.points, strict=False))
        last = self.points[-1]

        def share(value, whole=100):
            return next((points for limit, points in steps if 100 * value < limit * whole), last) / 10

        def fined(x: Figure, faults: Count, /, *, points: Points) -> Points:
            return max(points * share(x) - faults / 4, 0)

        def of_a_whole(due: Figure, x: Figure, /, *, points: Points) -> Points:
            return points * share(100 * x / due) if due else 0

        def of_two_parts(x: Figure, faults: Count, /, *, points: Points) -> Points:
            return points * share(100 * x / (x + faults + 1))

        def of_a_target(x: Figure, /, *, target: Target, points: Points) -> Points:
            return points * share(x, target)

        function = self.chance.choice([fined, of_a_whole, of_two_parts, of_a_target])
        settings = {}
        if function is of_a_target:
            settings = {"target": "registered"}
            self.target = self.chance.choice([None, 90, 640])
        figures = {name: name for name in function.__annotations__ if name in MEASURES}
        return [m.Line(award=declared(function), with_=settings, from_=figures)]


def opening_of(proof):
    return proof.text("en").split("\n\n")[0]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(25))
def test_a_dip_is_refuted_and_its_fair_twin_is_not(seed):
    flawed = Draw(seed, is_flawed=True)
    proof = cr.prove(flawed.bloc())
    fair = cr.prove(Draw(seed, is_flawed=False).bloc())

    assert not fair.refuted
    assert {answer.better for answer in fair.answers if answer.figure == "x"} == {
        "higher" if flawed.sign > 0 else "lower"
    }
    if flawed.is_best_in_middle:
        assert "(x): the points of 1/1 rise and fall" in opening_of(proof)
        return
    worse, better = next(answer for answer in proof.refuted if answer.figure == "x").witnesses
    assert flawed.sign * (better.figures["x"] - worse.figures["x"]) > 0
    assert opening_of(proof).startswith("Refuted")
    with pytest.raises(AssertionError, match="Refuted"):
        invariants(flawed.bloc())("better_never_scores_less")


def near_the_target(x: Figure, /, *, target: Target, points: Points) -> Points:
    return max(points - abs(x - target), 0)


def a_narrow_share(x: Figure, due: Figure, /, *, points: Points) -> Points:
    return points if 0.37 * due <= x <= 0.39 * due else 0


def not_overspent(x: Figure, due: Figure, /, *, points: Points) -> Points:
    if x > 1.1 * due:
        return points / 2
    return points if x >= due else points * x / due


def balanced(x: Figure, due: Figure, /, *, points: Points) -> Points:
    return points if x + due == 0 or 0.3 <= x / (x + due) <= 0.35 else 0


def ceiling_over_result(x: Figure, /, *, points: Points) -> Points:
    return points if x <= 10 else points * 10 / x


def short_of_the_plan(x: Figure, due: Figure, /, *, points: Points) -> Points:
    return points if x >= due else max(points - (due - x), 0)


def proof_of(function, *lines):
    figures = {name: name for name in function.__annotations__ if name in MEASURES}
    settings = {"target": "registered"} if "target" in function.__annotations__ else {}
    award = m.Line(award=declared(function), with_=settings, from_=figures)
    return cr.prove(cr.covenant_of("Covenant", [m.Criterion("1", "Task", 10, lines=[award, *lines])]))


@pytest.mark.parametrize("function", [near_the_target, a_narrow_share, not_overspent, balanced])
def test_a_middle_value_may_be_best_and_the_opening_says_so(function):
    proof = proof_of(function)

    assert proof
    assert opening_of(proof).startswith("Proved, but not for every figure")
    assert "(x): the points of 1/1 rise and fall" in opening_of(proof)
    assert 'better="higher"' in opening_of(proof)


def grown_or_kept_high(x: Figure, due: Figure, /, *, points: Points) -> Points:
    if due >= 95 and x >= 95:
        return points
    return points if x >= due + 2 else 0


def eased_for_the_busy(due: Figure, x: Figure, /, *, points: Points) -> Points:
    if due == 0:
        return points
    return points if x >= (90 if due >= 100 else 95) else 0


@pytest.mark.parametrize("function", [grown_or_kept_high, eased_for_the_busy])
def test_a_baseline_or_a_workload_is_no_result(function):
    proof = proof_of(function)

    assert proof
    assert proof.undirected == ("due",)
    assert "(due)" in opening_of(proof)


Files = Annotated[int, Quantity("count", low=0, high=4000)]
Faults = Annotated[int, Quantity("count", low=0, high=40)]
RATES = {
    "quotient": lambda files, late, lost: 100 * late / max(files, 1),
    "guarded": lambda files, late, lost: 100 * late / files if files else 0,
    "ratio": lambda files, late, lost: 100 * ratio(late, files, if_zero=0),
    "rest": lambda files, late, lost: 100 - 100 * (files - late) / files if files else 0,
    "sum": lambda files, late, lost: 100 * (late + lost) / max(files, 1),
}


@pytest.mark.slow
@pytest.mark.parametrize("has_dip", [True, False])
@pytest.mark.parametrize("rate_of", RATES.values(), ids=RATES)
def test_the_part_of_a_rate_is_a_result_though_a_large_whole_forgives_it(rate_of, has_dip):
    """Of 100 files, 4 late ones earn 2.5 points with the dip, and 5 earn 5. Of 4,000, even 40 earn all."""

    def late_files(files: Files, late: Faults, lost: Faults, /, *, points: Points) -> Points:
        rate = rate_of(files, late, lost)
        if rate <= 2:
            return points
        if has_dip and rate <= 4:
            return points / 4
        return max(points - rate, 0)

    proof = cr.prove(cr.covenant_of("Office", [m.Criterion("1", "Files", 10, rule=declared(late_files))]))

    assert bool(proof) is not has_dip
    assert "1_late" not in proof.undirected


def test_a_baseline_inside_a_rate_is_no_result():
    def grown(x: Figure, due: Figure, faults: Count, /, *, points: Points) -> Points:
        if due >= 95 and x >= 95:
            return points
        return points if (x - due) / max(faults, 1) >= 2 else 0

    proof = proof_of(grown)

    assert proof
    assert "due" in proof.undirected


def steps(margin, has_dip):
    """Return the share of the points for a result that is *margin* above its bar."""
    if margin >= 0:
        return 1
    if margin >= -10:
        return 0.4 if has_dip else 0.7
    if margin >= -20:
        return 0.7 if has_dip else 0.4
    return 0


def with_context(has_dip):
    """Return functions of the result `x` whose bar depends on the workload or baseline `due`, by name."""

    def few_are_excused(due: Figure, x: Figure, /, *, points: Points) -> Points:
        if due < 5:
            return points
        if due >= 100:
            return points * steps(x - 80, has_dip)
        return points * steps(x - 90, has_dip)

    def none_earns_most(x: Figure, due: Figure, /, *, points: Points) -> Points:
        if due == 0:
            return points
        if due >= 100:
            return 0.8 * points * steps(x - 80, has_dip)
        return 0.8 * points * steps(x - 90, has_dip)

    def fall(x: Figure, due: Figure, /, *, points: Points) -> Points:
        return points * steps(due - x - (30 if due >= 200 else 10), has_dip)

    def rise(due: Figure, x: Figure, /, *, points: Points) -> Points:
        return points * steps(x - due - (10 if due >= 900 else 50), has_dip)

    return {function.__name__: function for function in (few_are_excused, none_earns_most, fall, rise)}


@pytest.mark.slow
@pytest.mark.parametrize("name", with_context(has_dip=False))
def test_a_figure_that_moves_the_bar_is_no_result_but_hides_no_dip(name):
    fair = proof_of(with_context(has_dip=False)[name])

    assert fair
    assert (
        "(due): a better value can lose points in 1/1, where it decides what another figure must reach"
        in opening_of(fair)
    )
    assert proof_of(with_context(has_dip=True)[name]).refuted


@pytest.mark.slow
def test_a_figure_that_can_forfeit_the_points_is_a_result():
    """At 92, one fault earns nothing, and three earn all."""
    bars = {"0": ">= 80", "1 .. 2": ">= 95", "3 .. 5": ">= 90"}
    rows = [{"when": {"due": faults, "x": bar}, "points": 10} for faults, bar in bars.items()]

    proof = cr.prove(covenant_with("core.decision", {"rows": [*rows, {"otherwise": 0}]}, ("due", "x")))

    assert [answer.figure for answer in proof.refuted if answer.subject == "1"] == ["due"]


def covenant_with(rule, settings=None, order=("x", "due")):
    task = m.Criterion("1", "Task", 10, rule=rule, with_=settings or {}, from_={name: name for name in order})
    return cr.covenant_of("Covenant", [task], measures={name: MEASURES[name] for name in order})


def fewer_points_when_idle(x: Figure, due: Figure, /, *, points: Points) -> Points:
    """A unit without work gets half the points, and one with little work earns less than that."""
    if due == 0:
        return points / 2
    if x < 90:
        return points / 2 if due >= 100 else 0
    return points if due >= 100 else 0.4 * points


@pytest.mark.slow
@pytest.mark.parametrize("has_solver", [True, False])
def test_a_refutation_on_a_guess_says_so_and_its_way_out_works(has_solver, monkeypatch):
    rows = [
        {"when": {"due": "0"}, "points": 5},
        {"when": {"due": ">= 100", "x": ">= 90"}, "points": 10},
        {"when": {"due": ">= 100"}, "points": 5},
        {"when": {"x": ">= 90"}, "points": 4},
        {"otherwise": 0},
    ]
    decision = covenant_with("core.decision", {"rows": rows})
    function = covenant_with(declared(fewer_points_when_idle, better="higher"))

    for covenant in (decision, function):
        text = cr.prove(covenant).text("en")
        assert "No rule states that more of this figure is better; that is a guess from the points of 1." in text
        assert 'name it: `undirected=["due"]`' in text
        proof = cr.prove(covenant, undirected=["due"])
        assert proof
        assert proof.undirected == ("due",)
        assert opening_of(proof).startswith("Proved, but not for every figure")
        assert opening_of(proof).endswith("named as `undirected`: “Due” (due).")

    if not has_solver:
        monkeypatch.setitem(sys.modules, "z3", None)
    with warnings.catch_warnings():
        warnings.simplefilter("error" if has_solver else "ignore", UserWarning)
        invariants(function, undirected=["due"])("better_never_scores_less")
        with pytest.raises(AssertionError, match="more of `due` is better"):
            invariants(function)("better_never_scores_less")


def test_naming_one_figure_excuses_no_other_and_a_wrong_name_is_refused():
    covenant = covenant_with(declared(with_context(has_dip=True)["fall"], better="lower"))

    assert {answer.figure for answer in cr.prove(covenant, undirected=["due"]).refuted} == {"x"}
    with pytest.raises(cr.SpecError, match=r"(?s)E362.*`dew`.*the ids are: x, due"):
        cr.prove(covenant, undirected=["dew"])


def falling_fine(x: Figure, faults: Count, /, *, points: Points) -> Points:
    """Nine faults cost 4.5 points, and ten cost 2."""
    fine = 0.5 * faults if faults < 10 else 2
    return max(points * x / 1000 - fine, 0)


@pytest.mark.parametrize("better", ["higher", None])
def test_a_loss_in_a_later_figure_is_refuted(better):
    covenant = covenant_with(declared(falling_fine, better=better), order=("x", "faults"))

    assert {answer.figure for answer in cr.prove(covenant).refuted} == {"faults"}
    with pytest.raises(AssertionError, match="less of `faults` is better"):
        invariants(covenant)("better_never_scores_less")


def by_promptness(limits, shares):
    files = Annotated[int, Quantity("count", low=0, high=20_000)]

    def prompt(a: files, b: files, c: files, d: files, late: files, /, *, points: Points) -> Points:
        if a + b + c + d + late == 0:
            return 0
        rate = (5 * a + 3 * b + 2 * c + d) / (5 * (a + b + c + d + late))
        return points * next((share for limit, share in zip(limits, shares, strict=True) if rate > limit), rate / 2)

    return cr.covenant_of("Covenant", [m.Criterion("1", "Task", 100, rule=declared(prompt, better="higher"))])


@pytest.mark.slow
@pytest.mark.parametrize("limits", [(0.98, 0.95, 0.9), (0.8, 0.62, 0.6), (0.999, 0.995, 0.99)])
def test_swapped_bands_are_found_where_the_solver_gives_up(limits, monkeypatch):
    monkeypatch.setattr(Losses, "find", lambda *_: UNKNOWN)

    refuted = cr.prove(by_promptness(limits, (1, 0.9, 0.95))).refuted

    worse, better = next(answer for answer in refuted if answer.figure == "1_a").witnesses
    assert (worse.points, better.points) == (95, 90)
    assert not cr.prove(by_promptness(limits, (1, 0.95, 0.9))).refuted


def test_a_stated_direction_or_a_lone_figure_is_no_guess():
    stated = declared(with_context(has_dip=True)["fall"], better="lower")
    table = {"< 70": 0, "70 ..< 80": 6, "80 ..< 90": 4, ">= 90": 10}
    lone = cr.covenant_of("Covenant", [m.Criterion("1", "Task", 10, rule="core.banded", with_={"table": table})])

    for proof in (cr.prove(covenant_with(stated), undirected=["due"]), cr.prove(lone)):
        assert proof.refuted
        assert "guess" not in proof.text("en")


def test_a_second_result_beside_the_stated_one_is_still_proved():
    def both_low(x: Figure, due: Figure, /, *, points: Points) -> Points:
        if x < 50 and due < 50:
            return points
        return points / 2 if x + due < 120 else 0

    proof = cr.prove(covenant_with(declared(both_low, better="lower")))

    assert opening_of(proof) == "Proved: “Covenant” keeps the claims below."


def test_any_rule_may_divide_by_its_result():
    fine = m.Line(penalty="core.per_case", with_={"each": 1}, from_={"count": "faults"}, only_if="full")

    assert opening_of(proof_of(ceiling_over_result)) == "Proved: “Covenant” keeps the claims below."
    assert {(answer.figure, answer.better) for answer in proof_of(ceiling_over_result, fine).refuted} == {
        ("x", "lower")
    }


def test_a_bonus_for_an_ambitious_plan_is_no_flaw():
    bonus = m.Line(bonus="core.banded", with_={"table": {">= 500": 1, "otherwise": 0}}, from_={"value": "due"})

    proof = proof_of(short_of_the_plan, bonus)

    assert proof
    assert "(due): the best points of 1/1 can be earned" in opening_of(proof)


def test_only_a_plain_divisor_stays_out_of_the_opening():
    def plain(x: Figure, due: Figure, /, *, points: Points) -> Points:
        return points if due == 0 or x >= due else points * x / due

    def by_workload(x: Figure, due: Figure, /, *, points: Points) -> Points:
        return 0 if 50 < due < 60 else plain(x, due, points=points)

    assert "(due)" not in opening_of(proof_of(plain))
    assert "(due): it is both a divisor and scored" in opening_of(proof_of(by_workload))


def test_a_part_above_its_whole_makes_no_middle_value():
    def all_done(x: Figure, due: Figure, /, *, points: Points) -> Points:
        return points if x == due else 0

    measures = {
        "x": m.Measure("Done", "number", low=0, high=100, part_of="due"),
        "due": m.Measure("Due", "number", low=0, high=100),
    }
    task = m.Criterion("1", "Task", 10, rule=declared(all_done), from_={"x": "x", "due": "due"})

    proof = cr.prove(cr.covenant_of("Covenant", [task], measures=measures))

    assert opening_of(proof) == "Proved: “Covenant” keeps the claims below."
    assert proof.undirected == ("due",)


@pytest.mark.slow
def test_a_fair_rule_that_is_too_hard_keeps_its_verdict(monkeypatch):
    monkeypatch.setattr(Losses, "find", lambda *_: UNKNOWN)

    def share(x: Figure, due: Figure, /, *, points: Points) -> Points:
        return points if x + due == 0 or x / (x + due) >= 0.9 else 0

    proof = proof_of(share)

    assert proof
    assert "(x): the formula of 1/1 was too hard to decide" in opening_of(proof)
    assert "never loses points" not in proof.text("en")
