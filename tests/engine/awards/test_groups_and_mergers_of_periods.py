"""Who competes for the places of a year or a quarter during which somebody comes, goes or is merged away."""

from datetime import date

import pytest
from tests.office.output.reading import word_text
from tests.support.quarters import LEAVE, MONTHS, ONE_PLACE, QUARTERS, awards, classes, covenant, decided, ladder, rows

import covenant_rules as cr
from covenant_rules import model as m

ONE_OF_EACH_GROUP = m.Quota("points", at_most=1, within="group", except_groups=["probation"])
TEAMS = {"east": ["an", "binh"], "west": ["chi"], "probation": []}
EAST_WITH_HA = ["an", "binh", "ha"]


def teams(lists, ha, *, active=None, by="quarter", **keys):
    """An has 98, Bình 96 and Chi 95 in every period. Each team has one place in the best class."""
    periods = QUARTERS if by == "quarter" else MONTHS
    units = [m.Registration(unit, unit) for unit in ("an", "binh", "chi")]
    units.append(m.Registration("ha", "Hà", active=active or m.Dates()))
    policy = awards(
        m.PeriodRules(ladder(ONE_OF_EACH_GROUP), of=QUARTERS),
        classes=ladder(ONE_OF_EACH_GROUP),
        facts=m.Facts(groups=TEAMS | lists),
        **keys,
    )
    reports = rows(periods, an=[98] * 12, binh=[96] * 12, chi=[95] * 12, ha=ha)
    return cr.load(covenant(by), registrations=units, reports=reports, awards=policy)


def best(bloc, period=None):
    return sorted(unit for unit, name in classes(bloc, period).items() if name == "top")


@pytest.mark.parametrize(
    ("key", "marks", "active"),
    [
        pytest.param("east@q3..q4", [None, None, 91, 91], m.Dates(date(2026, 7, 1)), id="newcomer"),
        pytest.param("east@q2..q4", [91] * 4, m.Dates(date(2026, 3, 20)), id="joins in March"),
        pytest.param("east@q1..q2", [91, 91], m.Dates(last=date(2026, 6, 30)), id="leaver"),
        pytest.param("east@q3..q4", [LEAVE, LEAVE, 91, 91], None, id="back from leave"),
        pytest.param("east@q1..q2", [91, 91, LEAVE, LEAVE], None, id="goes on leave"),
    ],
)
def test_somebody_in_a_dated_list_alone_competes_in_that_group_for_the_year(key, marks, active):
    better = [99 if mark == 91 else mark for mark in marks]

    assert best(teams({key: EAST_WITH_HA}, marks, active=active)) == ["an", "chi"]
    assert best(teams({key: EAST_WITH_HA}, better, active=active)) == ["chi", "ha"]


def test_a_newcomer_of_august_competes_in_her_group_for_the_third_quarter():
    bloc = teams({"east@t8..t12": EAST_WITH_HA}, [None] * 7 + [91] * 5, active=m.Dates(date(2026, 8, 1)), by="month")

    assert best(bloc, "q3") == ["an", "chi"]


def test_the_last_of_two_dated_lists_counts():
    bloc = teams({"east@q3": EAST_WITH_HA, "west@q4": ["chi", "ha"]}, [LEAVE, LEAVE, 97, 97])

    assert best(bloc) == ["an", "ha"]


def test_the_undated_list_goes_before_a_dated_one():
    bloc = teams({"east@q3..q4": ["an"], "west@q3..q4": ["chi", "binh"], "east": EAST_WITH_HA}, [91] * 4)

    assert (best(bloc, "q4"), best(bloc)) == (["an", "binh", "ha"], ["an", "chi"])


def test_somebody_who_has_left_a_group_and_works_on_is_in_none():
    assert best(teams({"east@q1..q2": EAST_WITH_HA}, [91] * 4)) == ["an", "chi", "ha"]


@pytest.mark.parametrize("label", ["probation", "probation@q3..q4"])
def test_a_label_does_not_stand_in_for_the_group(label):
    assert best(teams({"east@q3..q4": EAST_WITH_HA, label: ["ha"]}, [LEAVE, LEAVE, 91, 91])) == ["an", "chi"]


def test_conditions_see_her_group_for_the_year_but_no_label_of_some_periods():
    prizes = [m.AwardRule(name, name, [m.Marked("group", name)], m.Quota("points", at_most=9)) for name in TEAMS]
    bloc = teams({"east@q3..q4": EAST_WITH_HA, "probation@q3..q4": ["ha"]}, [LEAVE, LEAVE, 91, 91], awards=prizes)

    assert [given.name for given in cr.conclude(cr.score(bloc)).awards if given.unit == "ha"] == ["east"]


HALF = m.Quota("points", percent=50, of="units", rounding="down")
FLAG = m.AwardRule("flag", "Flag", [m.Measured("points", ">= 90")], ONE_PLACE)


def merged(merged_in="t7", *, x=None, shares=None, facts=None):
    """X and Y become Z, so three units are left, and half of them is one place."""
    before = int(merged_in[1:]) - 1
    units = [m.Registration("x", "X", **(x or {})), *(m.Registration(unit, unit) for unit in ("y", "north", "south"))]
    units.append(m.Registration("z", "Z", merged_from=["x", "y"], merged_in=merged_in, shares=shares))
    marks = {"x": [99] * (12 if shares else before), "y": [80] * before, "z": [None] * before + [91] * 12}
    reports = rows(MONTHS, north=[95] * 12, south=[94] * 12, **marks)
    policy = awards(m.PeriodRules(ladder(HALF), of=QUARTERS), classes=ladder(HALF), awards=[FLAG], facts=facts)
    return cr.load(covenant("month"), registrations=units, reports=reports, awards=policy)


@pytest.mark.parametrize("x", [{}, {"ranked": False, "because": "Head of the bloc"}])
def test_a_former_unit_gets_no_class_or_award_of_the_year_and_adds_no_place(x):
    year = cr.conclude(cr.score(merged(x=x)))

    assert classes(merged(x=x)) == {"north": "top", "south": "good", "z": "good"}
    assert [given.unit for given in year.awards] == ["north"]
    assert "merged into another unit" in year.why("x", "flag", language="en")
    assert year.standings["x"].total == 99


def test_a_former_unit_keeps_the_quarters_before_the_merger_but_not_the_one_that_holds_it():
    bloc = merged("t8")

    assert classes(bloc, "q2") == {"x": "top", "north": "top", "south": "good", "y": "good"}
    assert classes(bloc, "q3") == {"north": "top", "south": "good", "z": "good"}


def test_a_unit_that_gave_away_only_a_part_goes_on():
    assert best(merged(shares={"x": 40})) == ["north", "x"]


def test_a_class_that_is_decided_for_a_former_unit_is_refused():
    with pytest.raises(cr.CovenantError, match="E680"):
        classes(merged(facts=m.Facts(decided=[decided("x", "good")])))


def linked_to(source, links, units=None):
    table = cr.covenant_of("Province", [m.Criterion("mark", "Mark", 100, graded=1)])
    policy = m.Awards(compare="rounded", awards=[FLAG])
    return cr.load(table, registrations=units, links=links, sources={"bloc": source}, awards=policy)


TOTALS = {"mark": m.Link(from_="bloc", take="points")}


def test_a_link_finds_the_total_of_a_former_unit_and_no_veto():
    links = m.Links(sources={"bloc": m.Source()}, figures=TOTALS)

    assert cr.score(linked_to(merged(), links, [m.Registration("x", "X")]))["x"].total == 99


def test_a_former_unit_does_not_take_the_flag_where_its_bloc_takes_part():
    province = linked_to(merged(), m.Links(sources={"bloc": m.Source()}, units=["bloc"], figures=TOTALS))

    assert [given.unit for given in cr.conclude(cr.score(province)).awards] == ["north"]


def merged_without_a_period():
    """X is unranked and has become Z. Half of the three others is one place."""
    units = [m.Registration("x", "X", ranked=False, because="Merged", active=m.Dates(last=date(2026, 6, 30)))]
    units += [m.Registration(unit, unit) for unit in ("north", "south")]
    units.append(m.Registration("z", "Z", merged_from=["x"]))
    reports = rows(x=[99, 99], north=[95] * 4, south=[94] * 4, z=[91] * 4)
    prize = m.AwardRule("prize", "Prize", [m.Measured("points", ">= 95")], m.Quota("points", at_most=9))
    policy = m.Awards(compare="rounded", classes=ladder(HALF), awards=[prize])
    return cr.load(covenant(), registrations=units, reports=reports, awards=policy)


def test_a_former_unit_takes_no_place_although_its_merger_names_no_period():
    bloc = merged_without_a_period()

    assert classes(bloc) == {"north": "top", "south": "good", "z": "good"}
    assert [given.unit for given in cr.conclude(cr.score(bloc)).awards] == ["north"]


@pytest.mark.parametrize("source", [merged, merged_without_a_period])
@pytest.mark.parametrize("vetoes", [True, False])
def test_a_former_unit_makes_no_quota_of_the_province_larger(source, vetoes):
    table = cr.covenant_of("Province", [m.Criterion("mark", "Mark", 100, graded=1)])
    links = m.Links(sources={"bloc": m.Source(vetoes=vetoes)}, units=["bloc"], figures=TOTALS)
    policy = m.Awards(compare="rounded", classes=ladder(HALF))
    province = cr.load(table, links=links, sources={"bloc": source()}, awards=policy)

    assert classes(province) == {"north": "top", "south": "good", "z": "good"}
    assert cr.verify(cr.record(province)).corrections == ()


@pytest.mark.parametrize(
    ("by", "periods", "merged_in"), [("quarter", QUARTERS, "q3"), ("month", MONTHS, "t7"), ("month", MONTHS, "t8")]
)
def test_a_later_merger_leaves_the_earlier_quarters_of_the_province_alone(by, periods, merged_in):
    before = periods.index(merged_in)
    units = [m.Registration(unit, unit) for unit in ("x", "north", "south")]
    units.append(m.Registration("z", "Z", merged_from=["x"], merged_in=merged_in))
    reports = rows(
        periods, x=[99] * before, north=[95] * 12, south=[94] * 12, z=[None] * before + [91] * (len(periods) - before)
    )
    bloc = cr.load(covenant(by), registrations=units, reports=reports)
    each_quarter = {"work": m.Link(from_="bloc", take="points", period="each")}
    province = cr.load(
        covenant(),
        registrations=[m.Registration("z", "Z", active=m.Dates(date(2026, 7, 1)))],
        links=m.Links(sources={"bloc": m.Source(mergers=False)}, units=["bloc"], figures=each_quarter),
        sources={"bloc": bloc},
        awards=awards(m.PeriodRules(ladder(HALF)), classes=ladder(HALF)),
    )

    assert classes(province, "q2") == {"x": "top", "north": "good", "south": "good"}
    assert cr.score(province, period="q2")["x"].rank == 1
    for later in ("q3", "q4", None):
        assert classes(province, later) == {"north": "top", "south": "good", "z": "good"}
    assert cr.verify(cr.record(province, period="q2")).corrections == ()


def test_the_covenant_to_sign_states_both_rules():
    def signed(bloc):
        return word_text(cr.papers(cr.score(bloc), language="en", warnings=[])["giao-uoc.docx"])

    assert "in the group of the last period" in signed(teams({"east@q3..q4": EAST_WITH_HA}, [91] * 4))
    assert "in the group of the last period" not in signed(teams({"east": EAST_WITH_HA}, [91] * 4))
    assert "taken over in full gets no class or award" in signed(merged())
