"""Each person's own paper says why they have their class, and names no colleague."""

import pytest

import covenant_rules as cr

TOTALS = {"An": 96, "Bình": 96, "Chi": 94, "Dung": 75, "Em": 62}
CLASSES = [
    {"id": "a", "title": "A", "points": ">= 93"},
    {"id": "b", "title": "B", "points": "71 ..< 93"},
    {"id": "c", "title": "C", "points": "< 71"},
]


def sentences(best=None, **others):
    """Return each person's own sentences by name; *best* has further keys of the class A."""
    covenant = cr.covenant_of("Staff", [cr.Criterion("work", "Work", 100, graded=1)])
    name = cr.load(covenant).covenant.id
    ids = {title: f"p{number}" for number, title in enumerate(TOTALS)}
    units = {"covenant": name, "units": [{"unit": ids[title], "title": title} for title in TOTALS]}
    classes = [CLASSES[0] | (best or {}), *CLASSES[1:]]
    awards = {"covenant": name, "compare": "rounded", "vetoed": "none", "classes": classes, **others}
    rows = [{"unit": ids[title], "work": total} for title, total in TOTALS.items()]
    conclusions = cr.conclude(cr.score(cr.load(covenant, registrations=units, reports=rows, awards=awards)))
    return {title: conclusions.why(ids[title], paper="staff_form", language="en") for title in TOTALS}


def one_place(ties):
    return {"quota": {"at_most": 1, "order": "rank", "ties": ties, "unused": "lost"}, "otherwise": "next"}


def test_a_class_that_follows_from_points_alone_names_its_band():
    told = sentences()

    assert told["Chi"] == "The class “A” is for whoever has a total of 93 points or more."
    assert told["Dung"] == "The class “B” is for whoever has a total of at least 71 but less than 93 points."
    assert "71" in told["Em"]


@pytest.mark.parametrize(
    ("ties", "decided", "words"),
    [
        ("undecided", True, "the tie for the last place was decided for another"),
        ("undecided", False, "the tie for the last place awaits a vote"),
        ("none", False, "too few places for those who are tied"),
    ],
)
def test_a_tie_reads_otherwise_than_a_lower_total_and_names_nobody(ties, decided, words):
    decision = {"unit": "p0", "class": "a", "authority": "The meeting", "because": "by vote"}
    told = sentences(one_place(ties), facts={"decided": [decision] * decided})

    assert words in told["Bình"]
    assert "tie" not in told["Chi"]
    assert not [name for name in TOTALS for own in told.values() if name in own]


def test_an_excluded_person_reads_only_their_own_group():
    groups = [{"id": name, "title": name.title()} for name in ("north", "south", "west")]
    excluded = {"when": [{"not": {"group": ["north", "south", "west"]}}], "otherwise": "next"}
    facts = {"groups": {"north": [], "south": ["p2"], "west": ["p0"]}}

    told = sentences(excluded, groups=groups, facts=facts)["Chi"]

    assert "“South”" in told
    assert "North" not in told
    assert "West" not in told
