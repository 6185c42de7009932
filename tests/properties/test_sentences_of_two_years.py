"""Each number and direction in a report and a summary, against a plain calculation."""

import re
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.office.docx.provinces import DRIVE, bloc, report, summary, targets_of
from tests.properties.effort import examples, seeded

NORTH = ("An", "Binh", "Cam")
SOUTH = ("Dong", "Giang")
PLANS = dict.fromkeys(NORTH, 1000) | dict.fromkeys(SOUTH, 700)


@st.composite
def figures(draw):
    """Draw a part and its whole apart, so that a rate may fall while its part rises."""
    due = draw(st.integers(1, 900))
    return {
        "jobs": draw(st.integers(1, 2000)),
        "done": draw(st.integers(0, due)),
        "due": due,
        "income": draw(st.integers(1, 99)),
        "cover": draw(st.integers(85, 95)),
    }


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


def check_sums(text, patterns, units, new, old, formers, stage):
    """Check the count, the rate and the mean of *units*, whose *formers* are units of the *old* year."""
    both = [unit for unit in units if formers[unit]]
    then = [former for unit in both for former in formers[unit]]
    rates = [len(units), *rate(new, units)]
    if len(both) < len(units):
        rates += [len(both), *rate(new, both)]
    check(text, patterns[1], rates, rate(new, both)[2], rate(old, then)[2], is_rate=True)

    plan = sum(PLANS[unit] for unit in units)
    amounts = [len(units), *against_plan(total(new, units, "jobs"), plan, stage)]
    now = total(new, both, "jobs")
    if len(both) < len(units):
        amounts += [len(both), now]
    check(text, patterns[0], amounts, now, total(old, then, "jobs"), is_rate=False)

    unmerged = [unit for unit in both if len(formers[unit]) == 1]
    means = [len(units), *against_plan(mean_income(new, units), 50, stage)]
    now = mean_income(new, unmerged)
    if len(unmerged) < len(units):
        means += [len(unmerged), now]
    check(text, patterns[2], means, now, mean_income(old, unmerged), is_rate=False)


def mean_income(year, units):
    return Fraction(total(year, units, "income"), len(units))


def against_plan(value, plan, stage):
    numbers = [value, 100 * value / plan, plan]
    if stage == "final" and value != plan:
        numbers.append(abs(100 * value / plan - 100))
    return numbers


def check_each_target(section, year, plans, stage):
    """Check that *section* has one line for each target, with the number of units that met it."""
    met = {
        "Jobs": [year[unit]["jobs"] >= plans[unit] for unit in year],
        "Done": [rate(year, [unit])[2] >= 60 for unit in year],
        "Faults": [True] * len(year),
        "Income": [year[unit]["income"] >= 50 for unit in year],
        "Insurance": [year[unit]["cover"] >= 90 for unit in year],
    }
    lines = re.findall(r"^- (\w+)(.*)", section, re.MULTILINE)
    assert [title for title, _ in lines] == list(met)
    for title, line in lines:
        count = sum(met[title])
        assert re.findall(r"(\d/\d) units", line) == ([f"{count}/{len(year)}"] if count else [])
        assert ("no unit has met" in line.lower()) == (not count and stage == "final")
    assert "%" not in dict(lines)["Insurance"]


def two_blocs(year, stage, southern=SOUTH, **more):
    north = {unit: year[unit] for unit in year if unit not in southern}
    south = {unit: year[unit] for unit in year if unit in southern}
    # Units are told one by one only where they fill their slots differently.
    giang = {"slots": dict(zip("23451", targets_of(700).values(), strict=True))}
    return [
        bloc("north", north, stage=stage, **more),
        bloc("south", south, stage=stage, plan=700, in_slots=True, registered={"Giang": giang}),
    ]


@pytest.mark.slow
@seeded(examples(120))
@given(
    new=st.fixed_dictionaries(dict.fromkeys(PLANS, figures())),
    old=st.fixed_dictionaries(dict.fromkeys(("An", "Binh", "Gone", *SOUTH), figures()), optional={"Cam": figures()}),
    drive=st.fixed_dictionaries(dict.fromkeys(("An", "Dong"), figures())),
    moved=st.sets(st.sampled_from(["Cam", "Gone"])),
    is_merged=st.booleans(),
    stage=st.sampled_from(["final", "half_year"]),
)
def test_papers_tell_two_years_as_they_were(new, old, drive, moved, is_merged, stage):
    formers = {unit: [unit] if unit in old else [] for unit in new}
    registered = {}
    if is_merged:
        formers["Binh"].append("Gone")
        registered["Binh"] = {"merged_from": ["gone"]}
    north, south = two_blocs(new, stage, registered=registered)
    earlier = two_blocs(old, stage, (*SOUTH, *moved))

    text = summary(bloc("drive", drive, terms=DRIVE), north, south, previous=earlier)
    of_year, of_drive = text.split("THEMED MOVEMENTS")
    sentences = [rf"- {name} .*?\.\s" for name in ("Jobs", "Done", "Income in . units had a mean")]
    check_sums(of_year, sentences, PLANS, new, old, formers, stage)
    check_each_target(of_year, new, PLANS, stage)
    check_each_target(of_drive, drive, dict.fromkeys(drive, 1000), "final")
    assert f"Jobs in 2 units came to {total(drive, drive, 'jobs'):,}," in of_drive

    # A bloc's own report knows only its own last year.
    at_home = {unit: names if moved.isdisjoint(names) else [] for unit, names in formers.items()}
    sentences = [rf"For \d units together, {name}.*?\.\s" for name in ("jobs", "done")]
    sentences.append(r"Over \d units, the mean per unit of income.*?\.\s")
    check_sums(report(north, previous=earlier[0]), sentences, NORTH, new, old, at_home, stage)
    bodies = report(south, previous=earlier[1])
    for unit in SOUTH:
        paragraph = re.search(f"\n{unit}\n(.*\n)", bodies)[1]
        jobs = new[unit]["jobs"]
        now = rate(new, [unit])[2]
        assert sorted(re.findall("“(.*?)”", paragraph)) == ["Answers", "Insurance", "Living", "Order", "Work"]
        check(paragraph, r"“Work”.*?[.;]\s", [jobs, jobs / 7], jobs, old[unit]["jobs"], is_rate=False)
        check(
            paragraph, r"“Answers”.*?[.;]\s", [now] if now == 60 else [now, 60], now, rate(old, [unit])[2], is_rate=True
        )


@pytest.mark.slow
@seeded(examples(60))
@given(
    st.fixed_dictionaries(dict.fromkeys(NORTH, figures())),
    st.dictionaries(st.tuples(st.sampled_from(NORTH), st.sampled_from("12345")), st.integers(1, 10), min_size=1),
    st.booleans(),
)
def test_entered_points_change_no_sum(year, agreed, in_slots):
    """A criterion's entered points, other than 0, leave every figure in the sums of a report and a summary."""
    entered = {unit: {**own, "note": "Meeting"} for unit, own in year.items()}
    for (unit, criterion), points in agreed.items():
        entered[unit][f"agreed:{criterion}"] = points

    def sums(units):
        north = bloc("north", units, in_slots=in_slots)
        south = bloc("south", {"Dong": {}}, in_slots=in_slots)
        text = report(north, warnings=[]) + summary(north, south, warnings=[])
        return re.findall(r"\d units[\w ,]* came to .*?\.(?!\d)", text)

    printed = sums(entered)

    assert any(f"came to {total(year, NORTH, 'jobs'):,}" in sentence for sentence in printed)
    assert printed == sums(year)
