"""A condition on one post's part is refused where it is asked of other posts (E600), and each help ends that."""

import re

import openpyxl
import pytest
import yaml
from tests.office.output.reading import word_text
from tests.support.deciding import HALVES, award, covenant, policy, share

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._office.xlsx.covenant import bloc_workbook

# A post, and the per cent reached in everything. Criterion 2.1 is the clerks', and 2.2 the leaders'.
STAFF = {"an": ("clerk", 95), "binh": ("clerk", 60), "chi": ("leader", 90), "dung": ("leader", 70)}
LEADERS = ["chi", "dung"]
LED_WELL = {"percent": {"of": "2.2", "is": ">= 80"}}
IS_LEADER = {"group": "leaders"}
ONLY_LEADERS = {"chi"}
MORE_OF_LEADERS = {"an", "binh", "chi"}


def year(*awards, staff=STAFF, treatment="drop", facts=None, **keys):
    """Return the parts of a year with 30 common points, and 70 for each post."""
    own = [share("rate", 70, not_applicable=treatment)] * 2
    definition = covenant([share("care", 30)], own) | {"posts": {"clerk": ["2.1"], "leader": ["2.2"]}}
    definition["contents"][1]["points"] = 70
    units = [{"unit": who, "title": who.title(), "post": post} for who, (post, _) in staff.items()]
    return {
        "covenant": definition,
        "registrations": {"covenant": "k", "units": units},
        "reports": [{"unit": who, "care": rate, "rate": rate} for who, (_, rate) in staff.items()],
        "awards": policy(*awards, facts={"groups": {"leaders": LEADERS}} | (facts or {}), **keys),
    }


def refusals_of(bloc):
    return [refusal for refusal in bloc.refusals if refusal.code == "E600"]


def opened(*arguments, **parts):
    """Return a year as it was read, also if it is refused."""
    try:
        return cr.load(*arguments, **parts)
    except cr.SpecError as error:
        assert error.bloc is not None
        return error.bloc


def load(parts):
    return opened(parts["covenant"], **{name: part for name, part in parts.items() if name != "covenant"})


def places(parts):
    return [refusal.span.path for refusal in refusals_of(load(parts))]


def winners(bloc):
    return None if bloc.refusals else {given.unit for given in cr.conclude(cr.score(bloc)).awards}


def test_the_refusal_names_the_part_and_one_person():
    bloc = load(year(award("prize", {"points": ">= 50"}, LED_WELL)))

    (refusal,) = refusals_of(bloc)
    assert refusal.span.path == "awards[0].when[1]"
    assert "An does not have `2.2` “Criterion 2.2”" in refusal.message("en")


def test_classes_elections_and_unclassified_are_refused_but_no_veto_or_floor():
    weak = {"title": "Weak", "when": [{"points": {"of": "2.2", "is": "< 10"}}]}
    top = {"id": "top", "title": "Top", "points": ">= 50", "when": [LED_WELL], "otherwise": "next"}
    ballot = {
        "id": "vote", "title": "Vote", "members": 4, "denominator": "members", "passes": "> 50 %",
        "manner": "open", "written": False, "quorum": {"share": "none"},
    }  # fmt: skip
    election = {"id": "chair", "title": "Chair", "ballot": "vote", "seats": 1, "ties": "none", "when": [LED_WELL]}
    parts = year(
        classes=[top | {"floors": {"criteria": 50}}, {"id": "rest", "title": "Rest", "points": "< 50"}],
        unclassified=[{"id": "unrated", **weak}],
        vetoes=[{"id": "weak", **weak}],
        vetoed="rest",
        ballots=[ballot],
        elections=[election],
    )

    assert sorted(places(parts)) == ["classes[0].when[0]", "elections[0].when[0]", "unclassified[0].when[0]"]


@pytest.mark.parametrize(
    ("when", "count"),
    [
        ([LED_WELL, IS_LEADER], 0),
        ([LED_WELL, {"not": {"group": "new"}}], 1),  # Binh is still asked
        ([LED_WELL, {"registered": "prize"}], 0),
        ([{"any": [LED_WELL, IS_LEADER]}], 1),
        ([{"not": LED_WELL}], 1),
        ([{"holds": "led"}], 1),
        ([{"holds": "led"}, {"holds": "leads"}], 0),
        ([{"any": [LED_WELL, {"percent": {"of": "2.1", "is": ">= 80"}}]}], 0),
        ([{"percent": {"of": part, "is": ">= 80"}} for part in ("1", "1.1", "2")], 0),
    ],
)
def test_only_lists_that_decide_for_all_who_lack_the_part_end_the_refusal(when, count):
    named = [{"id": "led", "title": "Led", "when": [LED_WELL]}, {"id": "leads", "title": "Leads", "when": [IS_LEADER]}]
    facts = {"groups": {"leaders": LEADERS, "new": ["an"]}, "registered": {"prize": LEADERS}}

    assert len(places(year(award("prize", *when), conditions=named, facts=facts))) == count


@pytest.mark.parametrize(("listed", "asked"), [("2", "2.1"), ("2.1", "2")])
def test_a_part_is_lacking_with_its_content_and_a_content_with_all_its_criteria(listed, asked):
    parts = year(award("prize", {"percent": {"of": asked, "is": ">= 80"}}))
    parts["covenant"] = covenant([share("care", 30)], [share("rate", 70, not_applicable="drop")])
    parts["covenant"]["contents"][1]["not_applicable"] = "drop"
    parts["covenant"]["posts"] = {"clerk": [], "leader": [listed]}

    assert places(parts) == ["awards[0].when[0]"]


@pytest.mark.parametrize(("treatment", "expected"), [("zero", ONLY_LEADERS), ("full", MORE_OF_LEADERS)])
def test_nothing_stands_in_for_a_part_that_gives_other_posts_fixed_points(treatment, expected):
    parts = year(award("prize", LED_WELL), treatment=treatment)
    parts["covenant"]["contents"][1]["points"] = 140
    bloc = load(parts)

    assert (refusals_of(bloc), winners(bloc)) == ([], expected)


@pytest.mark.parametrize(("post", "count"), [({"h1": "leader", "h2": "clerk"}, 0), ({"h1": "clerk"}, 1)])
def test_somebody_who_held_the_post_in_any_period_has_the_part(post, count):
    parts = year(award("prize", LED_WELL), staff=STAFF | {"an": (post, 95), "binh": ("leader", 60)})
    parts["covenant"]["periods"] = HALVES

    assert len(places(parts | {"reports": None})) == count


@pytest.mark.parametrize(("source_winners", "count"), [(LEADERS, 0), (["an", *LEADERS], 1)])
def test_a_linked_group_counts_by_its_members(source_winners, count):
    source = load(year(award("board", IS_LEADER), facts={"groups": {"leaders": source_winners}}))
    links = {"sources": {"last": {}}, "groups": {"leaders": {"from": "last", "take": "award", "of": "board"}}}
    parts = year(award("prize", IS_LEADER, LED_WELL), facts={"groups": {"leaders": []}})

    assert len(places(parts | {"links": links, "sources": {"last": source}})) == count


@pytest.mark.parametrize(
    ("condition", "count", "expected"),
    [
        ({"unit": LED_WELL}, 1, None),
        ({"unit": {"all": [IS_LEADER, LED_WELL]}}, 0, {"giang"}),
        ({"unit": {"all": [{"group": "clerks"}, LED_WELL]}}, 1, None),
        ({"all": [{"group": "aides"}, {"unit": LED_WELL}]}, 0, {"giang"}),
        ({"any": [{"group": "aides"}, {"unit": LED_WELL}]}, 1, None),
    ],
)
def test_an_award_to_people_tests_their_own_groups_and_the_post_of_their_unit(condition, count, expected):
    people = [
        {"person": "em", "title": "Em", "unit": "an", "leader": False},
        {"person": "giang", "title": "Giang", "unit": "chi", "leader": False},
    ]
    groups = {"leaders": LEADERS, "clerks": ["an", "binh"], "aides": ["giang"]}
    facts = {"people": people, "proposed": {"prize": ["em", "giang"]}, "groups": groups}
    bloc = load(year(award("prize", condition) | {"to": "people"}, facts=facts))

    assert (len(refusals_of(bloc)), winners(bloc)) == (count, expected)


WORKED_WELL = {"percent": {"of": "2.1", "is": ">= 80"}}
CARED_WELL = {"percent": {"of": "1.1", "is": ">= 92"}}
EACH_POST = [
    {"id": "led", "title": "Led", "when": [LED_WELL]},
    {"id": "either", "title": "Either", "when": [{"any": [WORKED_WELL, LED_WELL]}]},
]


def year_with_a_shared_criterion(*when, staff=STAFF):
    """Return a year in which everybody fills a further criterion of the second content, which lifts its percentage."""
    parts = year(award("prize", *when), staff=staff, conditions=EACH_POST)
    content = parts["covenant"]["contents"][1]
    content["criteria"].append({"id": "2.3", "title": "Shared", "points": 130, "rule": "core.full"})
    content["points"] = 200
    return parts


@pytest.mark.parametrize(
    ("when", "expected"),
    [
        ([WORKED_WELL, LED_WELL], {"an", "chi"}),
        ([{"any": [WORKED_WELL, LED_WELL]}], {"an", "chi"}),
        ([{"not": {"any": [WORKED_WELL, LED_WELL]}}], {"binh", "dung"}),
        ([{"not": WORKED_WELL}, {"not": LED_WELL}], {"binh", "dung"}),
        ([{"not": WORKED_WELL}, {"holds": "led"}], {"binh", "chi"}),
        ([{"holds": "either"}], {"an", "chi"}),
        ([{"any": [WORKED_WELL, {"all": [LED_WELL, CARED_WELL]}]}], {"an"}),
        ([{"any": [LED_WELL, {"all": [{"not": WORKED_WELL}, {"not": CARED_WELL}]}]}], {"binh", "chi"}),
    ],
)
def test_beside_a_test_for_the_own_post_those_of_other_posts_are_left_out(when, expected):
    assert winners(load(year_with_a_shared_criterion(*when))) == expected


def test_the_reasons_and_the_covenant_say_for_whom_a_test_is():
    bloc = load(year_with_a_shared_criterion(WORKED_WELL, LED_WELL))
    standings = cr.score(bloc)

    (blocker,) = cr.conclude(standings).verdict("prize", "binh").blockers

    assert "holds a post with 2.1" in blocker.says.en
    assert "holds a post without" in word_text(cr.papers(standings, language="en")["giao-uoc.docx"])


@pytest.mark.parametrize("kind", ["all", "any"])
def test_a_post_without_any_of_the_tests_is_still_refused(kind):
    parts = year_with_a_shared_criterion({kind: [WORKED_WELL, LED_WELL]}, staff=STAFF | {"em": ("driver", 90)})
    parts["covenant"]["posts"]["driver"] = []

    assert len(places(parts)) == 2


def wins_by_half_and_year(parts):
    """Say whether An wins in each half, where the prize is a class with the same conditions, and in the year."""
    (prize,) = parts["awards"]["awards"]
    as_class = {"id": "prize", "title": "Prize", "points": ">= 0", "when": prize["when"], "otherwise": "none"}
    parts["awards"]["periods"] = [{"classes": [as_class]}]
    bloc = load(parts)
    return [
        "prize" in cr.conclude(cr.score(bloc, period=period)).of("an", with_class=True) for period in ("h1", "h2", None)
    ]


def test_a_promoted_person_takes_the_test_of_each_post_that_was_held():
    parts = year_with_a_shared_criterion(WORKED_WELL, LED_WELL, staff={"an": ({"h1": "clerk", "h2": "leader"}, 0)})
    parts["covenant"]["periods"] = HALVES
    parts["awards"]["facts"] = {}
    parts["reports"] = [
        {"unit": "an", "period": half, "care": 90, "rate": rate} for half, rate in (("h1", 90), ("h2", 70))
    ]

    assert wins_by_half_and_year(parts) == [True, False, False]


BY_POST = {"group": "leader"}


def test_a_posts_name_serves_as_a_group():
    bloc = load(year(award("prize", {"any": [{"not": BY_POST}, LED_WELL]}), facts={"groups": {}}))
    standings = cr.score(bloc)

    assert winners(bloc) == MORE_OF_LEADERS
    assert cr.conclude(standings).verdict("prize", "dung").blockers
    assert "leader" in word_text(cr.papers(standings, language="en")["giao-uoc.docx"])
    assert cr.verify(cr.record(bloc)).corrections == ()


def test_a_declared_group_with_a_posts_name_keeps_its_members():
    assert winners(load(year(award("prize", BY_POST), facts={"groups": {"leader": ["an"]}}))) == {"an"}


def test_a_post_divides_no_quota_but_may_be_its_base():
    def prize(*when, **quota):
        return award("prize", *when) | {"quota": {"order": "points", "ties": "none", "unused": "lost", **quota}}

    anybody = {"group": ["clerk", "leader"]}
    undivided = prize(anybody, at_most=1, within="group")
    of_leaders = prize(percent=50, of="group leader", rounding="down")

    for rule in (undivided, of_leaders):
        assert winners(load(year(rule, facts={"groups": {"office": list(STAFF)}}))) == {"an"}


def test_a_promoted_person_is_in_the_group_of_each_post_that_was_held():
    parts = year(award("prize", BY_POST), staff={"an": ({"h1": "clerk", "h2": "leader"}, 0)}, facts={"groups": {}})
    parts["covenant"]["periods"] = HALVES
    parts["reports"] = [{"unit": "an", "period": half, "care": 90, "rate": 90} for half in ("h1", "h2")]

    assert wins_by_half_and_year(parts) == [False, True, True]


def filled_in(template, condition):
    return re.sub("CONDITION|ĐIỀU KIỆN", condition, template)


def outcomes(blocs):
    return [(refusals_of(bloc), winners(bloc)) for bloc in blocs]


BOTH_MEANINGS = [([], ONLY_LEADERS), ([], MORE_OF_LEADERS)]


@pytest.mark.parametrize("language", ["vi", "en"])
def test_the_help_for_files_serves_both_meanings(language, tmp_path):
    def loaded(condition):
        parts = year(award("prize", condition))
        reports = parts.pop("reports")
        for name, part in parts.items():
            (tmp_path / f"{name}.yaml").write_text(to_yaml_text(part), encoding="utf-8")
        return opened(tmp_path, reports=reports)

    (refusal,) = refusals_of(loaded(LED_WELL))
    templates = re.findall("`(.+?)`", refusal.help(language))
    conditions = [yaml.safe_load(filled_in(template, str(LED_WELL))) for template in templates]

    assert outcomes(map(loaded, conditions)) == BOTH_MEANINGS


@pytest.mark.parametrize("language", ["vi", "en"])
def test_the_help_for_programs_serves_both_meanings(language):
    def loaded(condition):
        prize = model.AwardRule("prize", "Prize", [condition], None)
        awards = model.Awards("k", compare="exact", awards=[prize])
        return load(year() | {"awards": awards})

    names = {"model": model, "asked": model.Measured("percent", ">= 80", "2.2")}
    (refusal,) = refusals_of(loaded(names["asked"]))
    own, *templates = re.findall("`(.+?)`", filled_in(refusal.help(language), "asked"))
    exec(own, names)
    conditions = [eval(template, names) for template in templates]

    assert outcomes(map(loaded, conditions)) == BOTH_MEANINGS


@pytest.mark.slow
@pytest.mark.parametrize("language", ["vi", "en"])
def test_the_help_for_workbooks_serves_both_meanings(language, tmp_path):
    parts = year(award("prize", LED_WELL))
    reports = parts.pop("reports")
    path = tmp_path / "covenant.xlsx"
    texts = {f"{name}.yaml": part for name, part in parts.items()}
    path.write_bytes(bloc_workbook(texts, cr.Registry.discover(), language))
    (refusal,) = refusals_of(opened(tmp_path, reports=reports))
    book = openpyxl.load_workbook(path)
    cell = book[refusal.span.sheet.name].cell(refusal.span.line, refusal.span.column)
    condition = cell.value

    def loaded(template):
        cell.value = filled_in(template, condition)
        book.save(path)
        return opened(tmp_path, reports=reports)

    templates = re.findall("“(.+?)”", refusal.help(language))
    assert outcomes(map(loaded, templates)) == BOTH_MEANINGS
