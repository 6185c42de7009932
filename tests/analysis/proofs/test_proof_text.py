"""What the text of a proof says was proved, and how it understood the covenant."""

import re
from typing import Annotated

import pytest
from tests.support.small_covenants import (
    COUNT,
    SHARE,
    banded,
    covenant,
    criterion,
    per_case,
    percentage,
    proportional,
    share,
)

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

FULL = {"award": "core.full"}
BONUS = per_case("bonus", "n", 1)
PENALTY = per_case("penalty", "n", 1)


def test_a_sound_covenant_is_told_in_full():
    item = criterion(10, percentage("x"), PENALTY, limits={"floor": 0})

    text = cr.prove(covenant([item], {"x": SHARE, "n": COUNT}), total=(0, 10)).text("en")

    assert text.split("\n\n")[:4] == [
        "Proved: “Own” keeps the claims below.",
        """Proved:
  the total is at least 0, counting exemptions, waivers and missing figures
  the total is at most 10, counting exemptions, waivers and missing figures
  doing better in one of the figures below never loses points, in reports without exemptions, waivers or missing figures
  the standard points of each criterion can be earned""",
        "The least total is 0.\nThe greatest total is 10.",
        """More is taken to be better in:
  “Rate” (x)
Less is taken to be better in:
  “Cases” (n)""",
    ]
    assert "a part above its whole" in text


def test_a_claim_that_fails_somewhere_is_not_told_as_proved():
    short = criterion(5, banded("x", {">= 50": 4, "< 50": 0}))
    sentence = "the standard points of each criterion can be earned"

    assert sentence not in cr.prove(covenant([short], {"x": SHARE})).text("en")
    both = covenant([short, criterion(5, percentage("x"))], {"x": SHARE})
    assert f"{sentence}, except as said above" in cr.prove(both).text("en")


def test_a_limit_that_holds_for_some_units_names_them():
    definition = covenant([criterion(10, proportional("n", "registered", "continue"))], {"n": COUNT})
    units = [
        {"unit": unit, "title": unit.upper(), "targets": {"1.1/1": {"target": target}}}
        for unit, target in (("a", 10), ("b", 20))
    ]

    proof = cr.prove(cr.load(definition, registrations={"covenant": "own", "units": units}), total=(None, 10))

    assert "Proved:\n  the total is at most 10 (for B)\n" in proof.text("en")


ANSWER = {"title": "Met", "unit": "yes_no"}
DAY = {"title": "Sent", "unit": "date", "low": "2026-01-01", "high": "2026-12-31"}
LEVEL = {"title": "Grade", "unit": "level", "names": ["first", "second"]}


@pytest.mark.parametrize(
    ("measure", "line", "headings"),
    [
        (SHARE, lambda low, high: banded("m", {"< 50": low, ">= 50": high}), ("More", "Less")),
        (
            DAY,
            lambda low, high: banded("m", {"<= 2026-06-30": low, "otherwise": high}),
            ("A later day", "An earlier day"),
        ),
        (
            ANSWER,
            lambda low, high: {"award": "core.yes_no", "with": {"no": low, "yes": high}, "from": {"met": "m"}},
            ("“Yes”", "“No”"),
        ),
        (
            LEVEL,
            lambda low, high: {
                "award": "core.levels",
                "with": {"levels": {"first": low, "second": high}},
                "from": {"level": "m"},
            },
            ("A level that is listed later", "A level that is listed earlier"),
        ),
    ],
)
def test_a_covenant_and_its_opposite_name_opposite_directions(measure, line, headings):
    for points, heading in zip(((0, 2), (2, 0)), headings, strict=True):
        text = cr.prove(covenant([criterion(2, line(*points))], {"m": measure})).text("en")

        assert f"{heading} is taken to be better in:\n  “{measure['title']}” (m)\n" in text
        assert text.count("taken to be better") == 1


def test_every_directed_or_disputed_figure_is_named_however_many_there_are():
    names = [f"m{number}" for number in range(8)]
    items = [criterion(5, percentage(name)) for name in names]
    items += [criterion(5, banded(name, {"< 50": 5, ">= 50": 0})) for name in names]

    text = cr.prove(covenant(items, dict.fromkeys(names, SHARE))).text("en")

    for number, name in enumerate(names, 1):
        assert f"({name}), only within 1.{number}\n" in text
        assert f"({name}): more gains in 1.{number}/1, and loses in 1.{number + 8}/1" in text


@pytest.mark.parametrize(
    ("item", "more", "ended"),
    [
        (criterion(10, FULL, BONUS), {}, {"greatest"}),
        (criterion(10, FULL, BONUS | {"at_most": 21}), {}, {"greatest"}),
        (criterion(10, FULL, BONUS | {"at_most": 20}), {}, set()),
        (criterion(10, FULL, BONUS, limits={"bonus": 20}), {}, set()),
        (criterion(10, FULL, BONUS), {"limits": {"ceiling": 30}}, set()),
        (criterion(10, FULL, PENALTY), {}, {"least"}),
        (criterion(20, FULL, PENALTY, limits={"floor": 0}), {}, set()),
        (criterion(10, FULL, banded("n", {"< 5": 0, ">= 5": 3}, "bonus")), {}, set()),
        (criterion(10, proportional("n", 10, "continue")), {}, {"greatest"}),
        (criterion(10, proportional("n", 10)), {}, set()),
        (criterion(10, {"award": "core.per_case", "with": {"each": 1}, "from": {"count": "n"}}), {}, {"greatest"}),
    ],
)
def test_a_total_is_said_to_rest_on_a_limit_if_a_wider_limit_moves_it(item, more, ended):
    definition = covenant([item], {"n": COUNT}, **more)
    wider = cr.evaluate(definition | {"measures": {"n": COUNT | {"high": 40}}}, {"n": 40}).points

    proof = cr.prove(definition)

    assert bool(ended) == (wider != cr.evaluate(definition, {"n": 20}).points)
    assert {one.question for one in proof.answers if one.ended_by} == ended
    assert bool(ended) == ("only the limit of this figure:\n    “Cases” (n): 20\n" in proof.text("en"))


def test_a_whole_that_ends_its_part_is_no_limit_of_a_form():
    measures = {"done": COUNT | {"part_of": "due"}, "due": COUNT}
    rate = share("done", "due") | {"high": 1000}

    proof = cr.prove(covenant([criterion(10, proportional(rate, 100, "continue"))], measures))

    assert not any(one.ended_by for one in proof.answers)


def test_figures_are_grouped_and_one_point_is_singular():
    money = {"title": "Revenue", "unit": "number", "low": 0, "high": 1_500_000_000, "decimals": 0}
    definition = covenant([criterion(1, proportional("m", 1_500_000_000))], {"m": money})
    definition["rounding"]["mode"] = "down"

    proof = cr.prove(definition, total=(None, 0.99))

    assert "give 1 point, and `total` allows 0.99.\n  “Revenue” (m): 1,500,000,000\n" in proof.text("en")
    assert "cho 1 điểm, mà `total` chỉ cho phép 0,99.\n  “Revenue” (m): 1.500.000.000\n" in proof.text("vi")


def test_a_supposed_target_is_printed_with_its_unit():
    definition = covenant([criterion(10, proportional("x", "registered"))], {"x": SHARE})

    proof = cr.prove(definition, total=(None, 5))

    (target,) = proof.refuted[0].witnesses[0].supposed.values()
    assert f"if the target `target` of 1.1/1 is {float(target):g} %\n" in proof.text("en")


@pytest.mark.parametrize(("effect", "side"), [("bonus", "upper"), ("penalty", "lower")])
def test_the_stand_in_for_no_limit_is_never_printed(effect, side):
    lines = [
        cr.model.Line(award="core.full"),
        cr.model.Line(**{effect: "core.per_case"}, with_={"each": 4}, from_={"count": "n"}),
    ]

    proof = cr.prove(cr.covenant_of("Covenant", [cr.Criterion("1", "Task", 100, lines=lines)]), total=(0, 110))

    assert proof.refuted
    assert f"The total has no {side} limit.\n  Nothing caps the effect of" in proof.text("en")
    assert not re.search(r"[\d,]{8}", proof.text("en"))


def test_the_opening_shows_the_warning_of_a_table_in_short_numbers():
    task = cr.Criterion(
        "1", "Task", 10, rule="core.banded", with_={"table": {"90 .. 100": 10, "70 ..< 90": 6, "otherwise": 0}}
    )

    verdict, warning, *_ = cr.prove(cr.covenant_of("Covenant", [task])).text("en").splitlines()

    assert verdict == "Proved, but not for every figure of “Covenant”."
    assert warning.startswith("Warning W331")
    assert warning.endswith("10 at 100, 0 at 100.01.")


def test_a_loss_beside_the_stated_result_is_refuted():
    rate = Annotated[Number, Quantity("percent", low=0, high=100)]

    @Sector("office", vi="Văn phòng", en="Office").rule(vi="Hai mức", en="Two bands", better="higher")
    def exchanged(on_time: rate, pleased: rate, /, *, points: Points) -> Points:
        if on_time < 80 or pleased < 70:
            return 0
        if pleased >= 95:
            return points
        return points / 2 if pleased >= 85 else points * 7 / 10

    proof = cr.prove(cr.covenant_of("Covenant", [cr.Criterion("1", "Result", 10, rule=exchanged)]))

    assert proof.undirected == ()
    assert "(1_pleased) loses 2 points in 1 “Result”, from 7 to 5." in proof.text("en")
