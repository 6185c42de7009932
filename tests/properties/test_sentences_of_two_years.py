"""Each number and direction in a report and a summary, against a plain calculation."""

import re
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.output.provinces import bloc, report, summary
from tests.properties.effort import examples, seeded

NORTH = ("An", "Binh", "Cam")
SOUTH = ("Dong", "Giang")
PLANS = dict.fromkeys(NORTH, 1000) | dict.fromkeys(SOUTH, 700)


@st.composite
def figures(draw):
    """Draw a part and its whole apart, so that a rate may fall while its part rises."""
    due = draw(st.integers(1, 900))
    return {"jobs": draw(st.integers(1, 2000)), "done": draw(st.integers(0, due)), "due": due}


def total(year, units, name):
    return sum(year[unit][name] for unit in units)


def rate(year, units):
    """Return the part, the whole and the per cent."""
    done = total(year, units, "done")
    due = total(year, units, "due")
    return [done, due, Fraction(100 * done, due)]


def check(text, pattern, numbers, now, before, *, is_rate):
    """Check that the words at *pattern* hold just *numbers*, and then the change."""
    words = re.search(pattern, text)[0]
    gap = abs(now - before)
    direction = "the same as"
    if gap:
        direction = "up" if now > before else "down"
        change = [gap, before] if is_rate else [gap, 100 * gap / before, before]
        numbers = [*numbers, *change]
    printed = [float(number) for number in re.findall(r"\d+(?:\.\d+)?", words.replace(",", ""))]
    assert re.findall(r"\b(up|down|the same as)\b", words) == [direction]
    assert printed == pytest.approx(list(map(float, numbers)), abs=0.0101), words


def check_sums(text, patterns, units, new, old, stage):
    both = [unit for unit in units if unit in old]
    jobs = total(new, units, "jobs")
    plan = sum(PLANS[unit] for unit in units)
    amounts = [len(units), jobs, 100 * jobs / plan, plan]
    rates = [len(units), *rate(new, units)]
    if stage == "final" and jobs != plan:
        amounts.append(abs(100 * jobs / plan - 100))
    if len(both) < len(units):
        amounts += [len(both), total(new, both, "jobs")]
        rates += [len(both), *rate(new, both)]
    check(
        text,
        patterns[0],
        amounts,
        total(new, both, "jobs"),
        total(old, both, "jobs"),
        is_rate=False,
    )
    check(text, patterns[1], rates, rate(new, both)[2], rate(old, both)[2], is_rate=True)


def two_blocs(year, stage):
    north = {unit: year[unit] for unit in year if unit not in SOUTH}
    south = {unit: year[unit] for unit in SOUTH}
    return [
        bloc("north", north, stage=stage),
        bloc("south", south, stage=stage, plan=700, in_slots=True),
    ]


@pytest.mark.slow
@seeded(examples(200))
@given(
    new=st.fixed_dictionaries(dict.fromkeys(PLANS, figures())),
    old=st.fixed_dictionaries(
        dict.fromkeys(("An", "Binh", *SOUTH), figures()),
        optional=dict.fromkeys(("Cam", "Gone"), figures()),
    ),
    stage=st.sampled_from(["final", "half_year"]),
)
def test_papers_tell_two_years_as_they_were(new, old, stage):
    north, south = two_blocs(new, stage)
    earlier = two_blocs(old, stage)

    check_sums(
        summary(north, south, previous=earlier), ["- Jobs .*", "- Done .*"], PLANS, new, old, stage
    )
    sentences = [rf"For \d units together, {name}.*?\.\s" for name in ("jobs", "done")]
    check_sums(report(north, previous=earlier[0]), sentences, NORTH, new, old, stage)
    bodies = report(south, previous=earlier[1])
    for unit in SOUTH:
        paragraph = re.search(f"\n{unit}\n(.*\n)", bodies)[1]
        jobs = new[unit]["jobs"]
        now = rate(new, [unit])[2]
        assert sorted(re.findall("“(.*?)”", paragraph)) == ["Answers", "Order", "Work"]
        check(
            paragraph, r"“Work”.*?[.;]\s", [jobs, jobs / 7], jobs, old[unit]["jobs"], is_rate=False
        )
        check(
            paragraph,
            r"“Answers”.*?[.;]\s",
            [now] if now == 60 else [now, 60],
            now,
            rate(old, [unit])[2],
            is_rate=True,
        )
