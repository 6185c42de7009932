"""A class, an award and a veto may have one id, and each keeps its own title."""

import covenant_rules as cr
from covenant_rules import model as m

COVENANT = cr.covenant_of("Covenant", [m.Criterion("work", "Work", 100, graded=1)])
REPORTS = [{"unit": unit, "work": mark} for unit, mark in {"an": 90, "ba": 80, "ca": 70}.items()]


def standings_with(class_id, award_id, veto_id):
    when = [m.Marked("class", class_id), m.Marked("registered", award_id), m.Not(m.Marked("veto", veto_id))]
    awards = m.Awards(
        compare="rounded",
        vetoed="low",
        vetoes=[m.Named(veto_id, "Discipline", [m.Marked("violation", "any")])],
        classes=[m.ClassRule(class_id, "Good", ">= 50"), m.ClassRule("low", "Low", "< 50")],
        awards=[m.AwardRule(award_id, "Flag", when, m.Quota(at_most=1, order="rank"))],
        facts=m.Facts(registered={award_id: ["an", "ba"]}, violations=[m.Violation("ca", "reprimand")]),
    )
    return cr.score(cr.load(COVENANT, reports=REPORTS, awards=awards))


def test_a_shared_id_changes_no_title():
    shared = standings_with("one", "one", "one")
    apart = standings_with("good", "flag", "discipline")

    printed = [(row["class"], row["awards"]) for row in shared.to_dict("en")["rows"]]
    assert printed == [("Good", ["Flag"]), ("Good", []), ("Low", [])]
    for unit in ("an", "ba", "ca"):
        assert cr.conclude(shared).why(unit) == cr.conclude(apart).why(unit)
