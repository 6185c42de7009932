"""The shared settings of ready criteria, lines beside `use`, and plans that may be passed."""

from fractions import Fraction

import pytest
from tests.support.one_criterion import covenant_of, errors, points, scored, with_wholes_raised

import covenant_rules as cr
from covenant_rules._office.cli import run
from covenant_rules.plugin import Citation, Quantity, Sector, percent_of

COURT = "courts.criminal_settlement"
HERE = "contents[0].criteria[0]"
LATE = {"penalty": "core.per_case", "with": {"each": 2}, "from": {"count": "courts.overdue"}}


def cases(settled, accepted=100, **more):
    return {"courts.criminal_settled": settled, "courts.criminal_accepted": accepted, **more}


def tourism(**written):
    sector = Sector("tourism", vi="Du lịch", en="Tourism", api=1)
    count = Quantity("count", low=0, high=1000)
    guests = sector.measure("guests", count, vi="Số khách", en="Guests")
    pleased = sector.measure("pleased", count, vi="Hài lòng", en="Pleased", part_of=guests)
    indicator = {"figure": percent_of(pleased, guests, if_zero=0), "better": "higher", **written}
    source = Citation("Kế hoạch 1", read="text")
    sector.criterion("pleased", vi="Hài lòng", en="Pleased", source=source, indicator=indicator)
    line = {"award": "core.achievement", "with": {"target": "$plan"}, "from": {"actual": guests}}
    sector.criterion("guests", vi="Khách", en="Guests", source=source, lines=[line])
    return cr.Registry.of(sector)


def test_an_author_gives_only_the_indicator():
    covenant = covenant_of({"use": "tourism.pleased", "with": {"target": 80, "each": 1}})
    figures = {"a": {"tourism.guests": 50, "tourism.pleased": 45}, "b": {"tourism.guests": 50, "tourism.pleased": 20}}

    assert points(scored(covenant, figures, registry=tourism(below="proportion"))) == {"a": 20, "b": 5}
    assert tourism().ready("tourism.pleased").required == ("target",)


def test_a_criterion_written_for_an_earlier_release_gets_the_settings_too():
    covenant = covenant_of({"use": "tourism.guests", "with": {"plan": 100, "each": 1, "per": 10}})
    figures = {"a": {"tourism.guests": 130}, "b": {"tourism.guests": 50}}

    assert points(scored(covenant, figures, registry=tourism())) == {"a": 13, "b": 5}


@pytest.mark.parametrize("written", [{"better": "more"}, {"bellow": "nothing"}, {"below": "half"}, {"line": 1}])
def test_a_faulty_indicator_is_named(written):
    with pytest.raises(cr.CovenantError, match="P202"):
        tourism(**written).ready("tourism.pleased")


def test_a_profile_can_take_the_shared_settings():
    filling = cr.Registry.discover().ready(COURT).filling(target=88, each=1, most=2)
    covenant = covenant_of(filling)

    assert points(scored(covenant, {"a": cases(95)})) == {"a": 12}


def test_a_ceiling_keeps_its_name_beside_the_shared_settings():
    settings = {"ceiling": 2, "above": "proportion", "each": 1, "per": 0.5}
    covenant = covenant_of({"use": "courts.quashed_or_amended", "with": settings})
    given = {"courts.judgments_given": 100, "courts.amended_subjective": 0}
    figures = {unit: {**given, "courts.quashed_subjective": count} for unit, count in (("a", 1), ("b", 3))}

    assert points(scored(covenant, figures)) == {"a": 12, "b": 5}


def test_an_indicator_of_a_decree_can_have_other_points():
    poverty = {"use": "communes.commune_poverty", "points": 20}
    one_stop = {"use": "oversight.one_stop_1", "points": 20}
    files = {f"oversight.one_stop_1_{name}": count for name, count in (("two", 1), ("one", 1), ("zero", 0))}
    standings = scored(
        covenant_of({**poverty, "with": {"target": 3}}, one_stop), {"a": {"communes.poverty_rate": 2, **files}}
    )

    assert (points(standings, "1.1"), points(standings, "1.2")) == ({"a": 20}, {"a": 15})
    assert "the points are the covenant's" in standings["a"].ledger.text("en", "1.1")
    assert errors(covenant_of(poverty)) == [("E374", f"{HERE}.points")]


@pytest.mark.parametrize(
    ("name", "settings", "code", "key"),
    [
        (COURT, {"against": "best", "target": 88}, "E381", "with.target"),
        (COURT, {"against": "leader", "target": 88, "each": 1}, "E381", "with.each"),
        (COURT, {"against": "leader", "target": 88, "below": "nothing"}, "E381", "with.below"),
        (COURT, {"against": "leader"}, "E372", "with"),
        (COURT, {"against": "worst"}, "E216", "with.against"),
        (COURT, {"target": 88, "most": 5}, "E372", "with"),
        (COURT, {"target": 88, "counted": "relative"}, "E372", "with"),
        (COURT, {"target": 188, "each": 1}, "E156", "with.target"),
        (COURT, {"target": 88, "eahc": 1}, "E371", "with.eahc"),
        ("courts.quashed", {"ceiling": 1, "target": 2}, "E381", "with.target"),
        ("courts.quashed", {"target": 1, "against": "leader"}, "E383", "with.against"),
        (
            "military.sponsored_pupils",
            {"target": 5, "each": 1, "most": 2, "counted_in": "pupils"},
            "E381",
            "with.counted_in",
        ),
        ("police.public_order", {"each": 1}, "E371", "with.each"),
    ],
)
def test_a_setting_that_cannot_count_is_refused_where_it_stands(name, settings, code, key):
    assert set(errors(covenant_of({"use": name, "with": settings}))) == {(code, f"{HERE}.{key}")}


def test_a_unit_registers_one_target_for_award_and_bonus():
    covenant = covenant_of({"use": COURT, "with": {"target": "registered", "each": 1}})
    units = [
        {"unit": unit, "title": unit, "targets": {"1.1": {"target": target}}} for unit, target in (("a", 80), ("b", 95))
    ]

    standings = scored(covenant, {"a": cases(90), "b": cases(90)}, registrations={"covenant": "khoi", "units": units})

    assert points(standings) == {"a": 20, "b": 0}


@pytest.mark.parametrize("settings", [{"against": "best"}, {"against": "leader", "target": 80}])
def test_a_slot_is_not_compared_with_the_bloc(settings):
    covenant = covenant_of({"title": "Chỉ tiêu", "registered": {"unfilled": "pending"}})
    unit = {"unit": "a", "title": "A", "slots": {"1.1": {"use": COURT, "with": settings}}}

    assert [code for code, _ in errors(covenant, registrations={"covenant": "khoi", "units": [unit]})] == ["E382"]


def test_further_lines_stand_beside_use():
    covenant = covenant_of({"use": COURT, "with": {"target": 88, "each": 1}, "lines": [LATE]})

    figures = {"late": cases(91, **{"courts.overdue": 2}), "in-time": cases(91, **{"courts.overdue": 0})}

    # A bonus is only for a unit that keeps the standard points.
    assert points(scored(covenant, figures)) == {"late": 10 - 4, "in-time": 10 + 3}


def test_a_further_award_takes_its_points_from_the_ready_one():
    none_late = {"award": "core.none_allowed", "points": 4, "from": {"count": "courts.overdue"}}
    covenant = covenant_of({"use": COURT, "with": {"target": 88}, "combine": "sum", "lines": [none_late]})
    figures = {"a": cases(91, **{"courts.overdue": 1}), "b": cases(80, **{"courts.overdue": 0})}

    assert points(scored(covenant, figures)) == {"a": 6, "b": 4}


def test_a_fault_of_a_further_line_is_shown_at_that_line():
    faulty = {**LATE, "from": {"count": "nothing"}}
    covenant = covenant_of({"use": COURT, "with": {"target": 88, "each": 1}, "lines": [LATE, faulty]})

    assert errors(covenant) == [("E230", f"{HERE}.lines[1].from.count")]


def test_a_criterion_like_a_ready_one_is_compared_on_its_own_figures():
    others = {"courts.criminal_settled": "courts.civil_settled", "courts.criminal_accepted": "courts.civil_accepted"}
    covenant = covenant_of(
        {"use": COURT, "with": {"against": "best"}}, {"title": "Dân sự", "like": "1.1", "from": others}
    )
    civil = {"courts.civil_accepted": 100}
    figures = {
        "a": cases(90, **civil, **{"courts.civil_settled": 20}),
        "b": cases(45, **civil, **{"courts.civil_settled": 80}),
    }

    standings = scored(covenant, figures)

    assert points(standings, "1.1") == {"a": 10, "b": 5}
    assert points(standings, "1.2") == {"a": Fraction(5, 2), "b": 10}


def test_no_work_earns_no_bonus_and_does_not_lead():
    covenant = covenant_of(
        {"use": COURT, "with": {"target": 88, "each": 1}}, {"use": COURT, "with": {"against": "best"}}
    )

    standings = scored(covenant, {"idle": cases(0, 0), "busy": cases(90)})

    assert points(standings, "1.1") == {"idle": 10, "busy": 12}
    assert points(standings, "1.2") == {"idle": 10, "busy": 10}


def test_a_quota_may_be_passed_without_a_word():
    covenant = covenant_of({"use": "military.enlistment", "with": {"target": 70}})
    rows = [{"unit": "a", "military.enlisted": 1510, "military.quota": 1500, "military.volunteers": 1100}]

    assert [one.code for one in cr.check(covenant, reports=rows)] == []
    assert "1,510/1,500, counted as 100 %" in cr.score(cr.load(covenant, reports=rows))["a"].ledger.text("en")


def test_a_part_above_its_whole_is_refused():
    covenant = covenant_of({"use": COURT, "with": {"target": 88, "each": 1}})
    rows = [{"unit": "a", **cases(110)}]

    assert errors(covenant, reports=rows) == [("E270", "[0].courts.criminal_settled")]
    assert scored(covenant, {"a": cases(100)})["a"].total == 10 + 12


@pytest.mark.slow
def test_no_ready_criterion_refuses_figures_within_their_limits():
    """The one figure is at its highest, with its wholes, while the others are 1."""
    for ready in cr.Registry.discover().ready_criteria:
        case = ready.cases[0]
        criterion = {
            "use": ready.id,
            "points": case.get("points", 10) if ready.points is None else ready.points,
            "with": case.get("with", {}),
        }
        covenant = covenant_of(criterion)
        loaded = cr.load(covenant).covenant
        measures = loaded.measures.values()
        rows = []
        for number, highest in enumerate(measures):
            row = {"unit": f"unit-{number}"}
            for measure in measures:
                quantity = measure.quantity
                value = quantity.high if measure is highest else max(quantity.low, Fraction(1))
                row[measure.id] = quantity.format(value, "en") if quantity.names else value
            rows.append(with_wholes_raised(row, loaded))

        assert errors(covenant, reports=rows) == [], ready.id


def test_the_page_of_a_criterion_says_that_a_target_replaces_its_own_setting(capsys):
    covenant = covenant_of({"use": "police.fewer_offences", "with": {"target": 20}})
    figures = {"police.offences": 80, "police.offences_before": 100}

    assert run(["rules", "police.fewer_offences", "--lang", "en"]) == 0

    assert "with: drop (required, or `target` in its place)" in capsys.readouterr().out
    assert points(scored(covenant, {"a": figures})) == {"a": 10}


@pytest.mark.parametrize(
    ("settings", "choices"),
    [
        ({"target": 75, "below": "proportoin"}, "nothing, proportion, ratio"),
        ({"target": 75, "each": 1, "counted": "relatve"}, "points, relative"),
        ({"against": "bset"}, "best, mean, leader"),
    ],
)
def test_a_misspelt_choice_in_a_profile_is_refused(settings, choices):
    with pytest.raises(cr.CovenantError, match=choices):
        tourism().ready("tourism.pleased").filling(**settings)


@pytest.mark.parametrize(
    "settings",
    [
        {"target": 75},
        {"target": "registered"},
        {"target": 75, "below": "nothing"},
        {"target": 75, "below": "proportion"},
        {"target": 75, "below": "ratio"},
        {"target": 75, "each": 1, "counted": "points"},
        {"target": 75, "each": 1, "counted": "relative"},
        {"against": "best"},
        {"against": "mean"},
        {"target": 75, "against": "leader"},
    ],
)
def test_a_right_choice_in_a_profile_is_not_named(caplog, settings):
    tourism().ready("tourism.pleased").filling(**settings)

    assert caplog.messages == []


def test_an_own_setting_that_is_called_like_a_choice_is_not_named(caplog):
    sector = Sector("tourism", vi="Du lịch", en="Tourism", api=1)
    guests = sector.measure("guests", Quantity("count", low=0, high=1000), vi="Số khách", en="Guests")
    line = {"award": "core.target_met@1", "with": {"target": "$below", "better": "lower"}, "from": {"actual": guests}}
    source = Citation("Kế hoạch 1", read="text")
    quiet = sector.criterion("quiet", vi="Yên tĩnh", en="Quiet", source=source, lines=[line])

    assert quiet.filling(below=500)["lines"][0]["with"]["target"] == 500
    assert caplog.messages == []


def test_a_line_that_allows_no_case_is_an_indicator_with_the_target_0():
    sector = Sector("safety", vi="An toàn", en="Safety", api=1)
    fires = sector.measure("fires", Quantity("count", low=0, high=100), vi="Vụ cháy", en="Fires")
    line = {"award": "core.none_allowed", "from": {"count": fires}}
    sector.criterion("no_fire", vi="Không cháy", en="No fire", source=Citation("Kế hoạch 1", read="text"), lines=[line])
    covenant = covenant_of({"use": "safety.no_fire", "with": {"below": "nothing"}})
    figures = {"none": {"safety.fires": 0}, "one": {"safety.fires": 1}}

    assert points(scored(covenant, figures, registry=cr.Registry.of(sector))) == {"none": 10, "one": 0}
