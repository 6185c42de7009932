"""The `awards.yaml` of a small year. Each function dwells on one subject, so that a few examples exercise it."""

from tests.properties.small_years import COVENANT

from covenant_rules._testing.years.facts import OVERLAPPING_GROUP
from covenant_rules._testing.years.policy import TIES, PolicyWriter

DECISION = {"authority": "The meeting", "because": "By a vote"}
NO_LIMIT = {"at_most": "none"}


def mixed(drawing, names):
    """Return a policy of the shared strategy, in which no class waits for a later decision."""
    return without_waiting(PolicyWriter(drawing, COVENANT, names).draw())


def one_quota(drawing, names):
    """Return a flag with a number of places, for which all units compete by their points."""
    quota = {
        "at_most": drawing.tape.of((1, 2, 3)),
        "within": "all",
        "order": "points",
        "ties": drawing.tape.of(TIES),
        "unused": "lost",
    }
    flag = {"id": "flag", "title": "Flag", "when": [], "quota": quota}
    return {"covenant": COVENANT["covenant"], "compare": "rounded", "awards": [flag]}


def lower_limits(drawing, names):
    """Return classes and awards that ask only for enough points or a good rank, never for less."""
    share = {"percent": 40, "of": "units", "rounding": "half_up", "order": "points", "ties": "none", "unused": "lost"}
    first = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
    two_best = {"at_most": 2, "order": "points", "ties": "all", "unused": "lost"}
    return {
        "covenant": COVENANT["covenant"],
        "compare": "rounded",
        "vetoed": "poor",
        "classes": [
            {
                "id": "good",
                "title": "Good",
                "points": ">= 7",
                "floors": {"criteria": 25},
                "quota": share,
                "otherwise": "next",
            },
            {"id": "fair", "title": "Fair", "points": "4 ..< 7"},
            {"id": "poor", "title": "Poor", "points": "< 4"},
        ],
        "awards": [
            {"id": "flag", "title": "Flag", "when": [{"rank": 1}, {"class": "good"}], "quota": first},
            {"id": "letter", "title": "Letter", "when": [{"points": ">= 5"}], "quota": two_best},
            {
                "id": "praise",
                "title": "Praise",
                "when": [{"any": [{"class": ["good", "fair"]}, {"rank": "<= 2"}]}],
                "quota": NO_LIMIT,
            },
        ],
    }


def steps_without_bonus(drawing, names):
    """Return an award for each whole point of the exact total without bonus."""
    awards = [
        {"id": f"from-{n}", "title": f"From {n}", "when": [{"without_bonus": f">= {n}"}], "quota": NO_LIMIT}
        for n in range(10)
    ]
    return {"covenant": COVENANT["covenant"], "compare": "exact", "awards": awards}


def conditions(drawing, names):
    """Return many awards without a quota: some for a rank, and others on any condition."""
    writer = PolicyWriter(drawing, COVENANT, names)
    writer.add_ballot()
    asked = [{"rank": "<= 2"}, {"rank": 1}, {"rank": "<= 3"}]
    for _ in range(6):
        asked += [writer.condition(), writer.comparison()]
    for number, condition in enumerate(asked):
        name = f"award-{number}" if number else "flag"
        writer.policy["awards"].append(writer.named(name, when=[condition], quota=NO_LIMIT))
    return writer.policy


def quotas(drawing, names):
    """Return three awards with quotas; each leaves its unused places to the next, and the meeting settles some ties."""
    tape = drawing.tape
    writer = PolicyWriter(drawing, COVENANT, names)
    division = tape.of(({}, {"within": "all"}, {"within": "group", "except_groups": [OVERLAPPING_GROUP]}))
    higher = []
    for name, heir in (("flag", "letter"), ("letter", "praise"), ("praise", "lost")):
        if tape.one_in(4):
            division = {"within": "all"}
        drawn = writer.quota(name, [f"award {award}" for award in higher])
        quota = {key: value for key, value in drawn.items() if key not in ("within", "except_groups")}
        when = [{"not": {"award": award}} for award in drawing.subset(higher)]
        when += drawing.subset([{"points": writer.limit(10)}])
        writer.policy["awards"].append(writer.named(name, when=when, quota=quota | division | {"unused": heir}))
        if quota["ties"] == "undecided":
            for unit in drawing.subset(names, 3):
                writer.facts.setdefault("decided", []).append({"unit": unit, "award": name, **DECISION})
        higher.append(name)
    return writer.policy


def classes(drawing, names):
    """Return classes of which the best has a quota, and awards for units and people that may depend on them."""
    writer = PolicyWriter(drawing, COVENANT, names)
    writer.add_classes()
    best = writer.policy["classes"][0]
    if "quota" not in best:
        best["quota"] = writer.quota(best["id"], ["class fair", "class good, fair"])
        best["otherwise"] = "next"
    writer.add_award("flag")
    writer.add_personal_award()
    return without_waiting(writer.policy)


def ballots(drawing, names):
    """Return a flag for all who pass a ballot, a letter for those with the most votes, and perhaps an election."""
    writer = PolicyWriter(drawing, COVENANT, names)
    writer.add_ballot()
    by_votes = writer.quota("letter", []) | {"order": "votes", "ballot": "vote"}
    for name, quota in (("flag", NO_LIMIT), ("letter", by_votes)):
        writer.policy["awards"].append(writer.named(name, when=[{"passed": "vote"}], quota=quota))
    return writer.policy


def without_waiting(policy):
    for rule in policy.get("unclassified", ()):
        rule["pending"] = False
    return policy


SUBJECTS = (conditions, quotas, classes, ballots, mixed)
