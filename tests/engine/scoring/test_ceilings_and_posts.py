"""The standard under a ceiling that criteria pass, and the standards of posts that are refused."""

from fractions import Fraction

import pytest
from tests.properties.post_years import linked

import covenant_rules as cr
from covenant_rules import model as m

POSTS = {"clerk": ["work"], "leader": ["team"]}
CLERK = [m.Registration("an", "An", post="clerk")]
CAPPED = m.Limits(ceiling=30)


def mark(name, points, treatment=None):
    return m.Criterion(name, name, points, graded=1, not_applicable=treatment)


def exempt(*names):
    return {"unit": "an", "note": "No such duty"} | {f"not_applicable:{name}": "yes" for name in names}


def printed(result, part):
    rows = result.ledger.to_dict(language="en")["rows"]
    return next((row["points"], row["standard"]) for row in rows if row["id"] == part)


@pytest.mark.parametrize(("kept", "standard"), [(35, 30), (30, 30), (24, 24)])
@pytest.mark.parametrize("treatment", ["drop", "rescale_sheet"])
@pytest.mark.parametrize("ceiling", [30, 36])
def test_the_standard_is_what_a_unit_can_still_reach(kept, standard, treatment, ceiling):
    conduct = [mark("kept", kept), mark("duty", 40 - kept, treatment)]
    rest = [mark("work", 60), mark("party", 10, "rescale_sheet")]
    contents = [m.Content("A", "Conduct", 30, conduct, limits=m.Limits(ceiling=ceiling)), m.Content("B", "B", 70, rest)]
    row = exempt("duty", "party") | {"kept": 18, "work": 60}

    result = cr.score(cr.load(cr.covenant_of("Staff", contents), reports=[row]))["an"]

    whole = 100 if treatment == "rescale_sheet" else standard + 70
    assert printed(result, "A") == ("18", str(standard))
    assert result.card.unrounded == Fraction((18 + 60) * whole, standard + 60)


def test_a_ceiling_at_the_contents_points_needs_no_warning():
    content = m.Content("A", "Conduct", 30, [mark("a", 25), mark("b", 15)], limits=CAPPED)

    assert cr.check(cr.covenant_of("Staff", [content]), reports=[{"unit": "an", "a": 25, "b": 15}]) == ()


def test_a_ceiling_on_the_total_keeps_the_scale_in_reach():
    contents = [m.Content("A", "A", 100, [mark("a", 100)]), m.Content("B", "B", 10, [mark("b", 10, "drop")])]
    covenant = cr.covenant_of("Staff", contents, scale=100, limits=m.Limits(ceiling=100))

    assert linked(cr.score(cr.load(covenant, reports=[exempt("b") | {"a": 90}])), "percent") == {"an": 90}


def staff(points=70, treatment="drop", **terms):
    own = [mark("work", 70, treatment), mark("team", 70, treatment)]
    contents = [m.Content("1", "Common", 30, [mark("conduct", 30)]), m.Content("2", "Results", points, own)]
    return cr.covenant_of("Staff", contents, posts=POSTS, **terms)


def of_a_clerk(covenant, **parts):
    return cr.load(covenant, registrations=CLERK, reports=[{"unit": "an", "conduct": 30, "work": 35}], **parts)


@pytest.mark.parametrize("treatment", ["full", "rescale", "rescale_sheet"])
def test_another_posts_part_may_not_add_to_a_full_standard(treatment):
    bare = [mark("conduct", 30), mark("work", 70, treatment), mark("team", 70, treatment)]

    for covenant in (staff(treatment=treatment), cr.covenant_of("Staff", bare, posts=POSTS, scale=100)):
        with pytest.raises(cr.SpecError, match="E305") as caught:
            of_a_clerk(covenant)
        assert caught.value.bloc is not None


def test_full_points_stay_where_the_own_criteria_leave_room():
    criteria = [mark("conduct", 30), mark("work", 50), mark("forest", 20, "full")]
    covenant = cr.covenant_of("Kinds", criteria, posts={"commune": ["forest"], "clerk": []}, scale=100)

    assert cr.score(of_a_clerk(covenant))["an"].total == 30 + 35 + 20


def prize(what, band, part):
    return m.Awards(compare="rounded", awards=[m.AwardRule("prize", "Prize", [m.Measured(what, band, part)], None)])


def test_the_sum_of_all_posts_is_refused_only_where_its_points_are_read():
    standings = cr.score(of_a_clerk(staff(140), awards=prize("percent", ">= 50", "2")))

    assert cr.conclude(standings).of("an") == ("prize",)
    assert linked(standings, "percent", "2") == {"an": 50}
    with pytest.raises(cr.SpecError, match="E614"):
        of_a_clerk(staff(140), awards=prize("points", ">= 60", "2"))
    with pytest.raises(cr.SpecError, match="E614"):
        linked(standings, "points", "2")


def test_a_link_does_not_divide_by_a_scale_that_nobody_can_reach():
    standings = cr.score(of_a_clerk(staff(scale=170)))

    assert linked(standings, "points") == {"an": 65}
    assert linked(cr.score(of_a_clerk(staff(140, scale=170))), "percent") == {"an": 65}
    with pytest.raises(cr.SpecError, match="E306"):
        linked(standings, "percent")
