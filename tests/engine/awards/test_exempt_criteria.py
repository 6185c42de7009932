"""Conditions, floors, vetoes, tie-breakers, links and the report's counts measure a unit against what applies to it."""

from fractions import Fraction

import polars as pl
import pytest
from tests.support.deciding import HALVES, award, covenant, gets, policy, share

import covenant_rules as cr
from covenant_rules._office.narrative.overview import Overview

LEAVING = ("drop", "rescale", "rescale_sheet")
SPANS = pytest.mark.parametrize("span", ["no periods", "year", "h2"])


def year(treatment, span, rates, *, exempt_from="1.1", tie_breakers=(), **parts):
    """Return a year of 30 + 20 and 50 points; each unit has one rate in everything, and `an` is exempt."""
    first = [share("care", 30, not_applicable=treatment), share("rate", 20)]
    periods = () if span == "no periods" else HALVES
    definition = covenant(first, [share("rate", 50)], periods=periods, tie_breakers=tie_breakers)
    definition["scale"] = 100
    definition["contents"][0]["not_applicable"] = treatment
    marks = [f"@{period['id']}" for period in periods] or [""]
    rows = [
        {"unit": unit} | {name + mark: rate for name in ("care", "rate") for mark in marks}
        for unit, rate in rates.items()
    ]
    for mark in ["@h2"] if span == "h2" else marks:
        del rows[0][f"care{mark}"]
    rows[0][f"not_applicable:{exempt_from}{'@h2' if span == 'h2' else ''}"] = "yes"
    rows[0]["note"] = "has no clinic"
    return cr.load(definition, reports=rows, **parts)


@SPANS
@pytest.mark.parametrize("treatment", LEAVING)
@pytest.mark.parametrize("exempt_from", ["1.1", "1"])
def test_limits_on_parts_are_met_as_without_the_exemption(treatment, span, exempt_from):
    """80 % is 24 of the criterion's 30 points, and 40 of the content's 50."""
    exact = {
        "criterion-points": {"points": {"of": "1.1", "is": 24}},
        "criterion-percent": {"percent": {"of": "1.1", "is": 80}},
        "content-points": {"points": {"of": "1", "is": 40}},
        "content-percent": {"percent": {"of": "1", "is": 80}},
        "criteria": {"weakest": {"of": "criteria", "is": 80}},
        "contents": {"weakest": {"of": "contents", "is": 80}},
    }
    awards = policy(*(award(name, condition) for name, condition in exact.items()))
    bloc = year(treatment, span, {"an": 80, "binh": 80, "chi": 79}, exempt_from=exempt_from, awards=awards)

    assert [set(gets(bloc, unit)) for unit in ("an", "binh", "chi")] == [set(exact), set(exact), set()]


VETOES = {
    "percent": {"percent": {"of": "1.1", "is": "< 50"}},
    "points": {"points": {"of": "1.1", "is": "< 15"}},
    "negated": {"not": {"percent": {"of": "1.1", "is": ">= 50"}}},
    "named": {"not": {"holds": "sound"}},
    "joined": {"all": [{"percent": {"of": "1.1", "is": "< 50"}}, {"rank": ">= 1"}]},
}


@pytest.mark.parametrize("span", ["no periods", "year"])
@pytest.mark.parametrize("treatment", [*LEAVING, "zero"])
@pytest.mark.parametrize("veto", VETOES.values(), ids=VETOES)
def test_an_exempt_criterion_triggers_no_veto_however_weak_the_rest_is(veto, treatment, span):
    sound = {"id": "sound", "title": "Sound", "when": [{"percent": {"of": "1.1", "is": ">= 50"}}]}
    awards = policy(award("flag"), vetoes=[{"id": "weak", "title": "Weak", "when": [veto]}], conditions=[sound])
    bloc = year(treatment, span, {"an": 40, "binh": 40}, awards=awards)

    assert (gets(bloc, "an"), gets(bloc, "binh")) == (("flag",), ())


@pytest.mark.parametrize(("rate", "awarded"), [(49, ()), (50, ("flag",))])
def test_a_veto_judges_the_periods_that_apply(rate, awarded):
    awards = policy(award("flag"), vetoes=[{"id": "weak", "title": "Weak", "when": [VETOES["points"]]}])

    assert gets(year("rescale", "h2", {"an": rate}, awards=awards), "an") == awarded


@pytest.mark.parametrize(("treatment", "percent"), [("full", 92), ("zero", 32)])
def test_full_and_zero_keep_their_standard(treatment, percent):
    """The content has 30 or 0 given points and 16 earned ones, of 50."""
    awards = policy(award("flag", {"percent": {"of": "1", "is": percent}}))

    assert gets(year(treatment, "year", {"an": 80}, awards=awards), "an") == ("flag",)


@pytest.mark.parametrize(
    ("span", "said"),
    [
        ("h2", "points of 1.1: 24 (12 of the 15 standard points that apply)"),
        ("year", "points of 1.1: 24 (it does not apply, so the percentage is that of the points of 1)"),
    ],
)
def test_a_reason_says_how_the_exemption_counted(span, said):
    bloc = year("rescale", span, {"an": 80}, awards=policy(award("flag", {"points": {"of": "1.1", "is": ">= 20"}})))
    (verdict,) = cr.conclude(cr.score(bloc)).verdicts

    assert [fact.says.en for fact in verdict.facts] == [said]


@SPANS
@pytest.mark.parametrize("part", ["1.1", "1"])
@pytest.mark.parametrize("treatment", ["rescale", "rescale_sheet"])
def test_an_exemption_breaks_no_tie(treatment, part, span):
    standings = cr.score(year(treatment, span, {"an": 80, "binh": 80}, tie_breakers=[{"points": part}]))

    assert [result.rank for result in standings] == [1, 1]
    assert standings["an"].card.ties[0].exact == {"1.1": 24, "1": 40}[part]


def taken(source, link):
    """Return what a province takes of `an`."""
    province = covenant([share("rate", 100)])
    province["measures"] = {"rate": {"title": "Taken", "unit": "number", "low": 0, "high": 100, "decimals": 2}}
    province["contents"][0]["criteria"][0] |= {
        "rule": "core.proportional",
        "with": {"target": 100, "exceed": "stop"},
        "from": {"actual": "rate"},
    }
    registrations = {"covenant": "k", "units": [{"unit": "an", "title": "an"}]}
    links = {"sources": {"bloc": {"path": "bloc"}}, "figures": {"rate": {"from": "bloc", **link}}}
    return cr.score(cr.load(province, registrations=registrations, links=links, sources={"bloc": source}))["an"].total


@SPANS
@pytest.mark.parametrize("treatment", LEAVING)
def test_a_link_takes_the_share_of_what_applies(treatment, span):
    source = year(treatment, span, {"an": 80, "binh": 80})

    assert taken(source, {"take": "percent"}) == 80
    assert taken(source, {"take": "percent", "of": "1"}) == 80
    assert taken(source, {"take": "points", "of": "1"}) == 40
    assert taken(source, {"take": "points", "of": "1.1"}) == (24 if span == "h2" else None)
    assert taken(source, {"take": "points", "of": "1.1", "default": 7}) == (24 if span == "h2" else 7)


@pytest.mark.parametrize("period", ["h1", "h2"])
def test_a_link_to_one_period_takes_the_standard_of_that_period(period):
    assert taken(year("drop", "h2", {"an": 80}), {"take": "percent", "period": period}) == 80


@SPANS
@pytest.mark.parametrize("treatment", LEAVING)
def test_the_report_counts_who_reached_the_standard_that_applies(treatment, span):
    standings = cr.score(year(treatment, span, {"an": 100, "binh": 100, "chi": 90}))
    content = standings.covenant.contents[0]
    overview = Overview(standings, "en")

    assert overview.of_content(content).startswith("2/3 units reached the standard points (50).")
    assert ("1/3 units are exempt in part" in overview.of_content(content)) == (treatment != "rescale")
    assert overview.of_criterion(content, content.criteria[0]).summary.startswith("2/3 " if span == "h2" else "1/2 ")


def test_a_criterion_whose_lines_are_out_of_force_triggers_no_veto():
    dated = {
        "points": 30,
        "not_applicable": "rescale",
        "lines": [{"award": "core.percentage", "from": {"value": "care"}, "valid": {"to": "2026-06-30"}}],
    }
    registrations = {"covenant": "k", "units": [{"unit": "an", "title": "An", "active": {"from": "2026-08-01"}}]}
    awards = policy(award("flag"), vetoes=[{"id": "weak", "title": "Weak", "when": [VETOES["percent"]]}])
    bloc = cr.load(
        covenant([dated, share("rate", 70)]),
        registrations=registrations,
        reports=[{"unit": "an", "rate": 90}],
        awards=awards,
    )

    assert cr.score(bloc)["an"].total == Fraction(90)
    assert gets(bloc, "an") == ("flag",)


@pytest.mark.parametrize("mark", ["not_applicable:1.1", "invalid:care"])
def test_the_value_of_a_mark_is_not_its_reason(mark):
    definition = covenant([share("care", 40, not_applicable="rescale", when_invalid="zero"), share("rate", 60)])
    row = {"unit": "an", "rate": 50} | ({"care": 100} if mark == "invalid:care" else {})
    with pytest.raises(cr.CovenantError, match="E535"):
        cr.load(definition, reports=[row | {mark: "decided in March"}])

    bloc = cr.load(definition, reports=[row | {mark: "yes", "note": "decided in March"}])
    assert cr.score(bloc)["an"].total == (30 if mark == "invalid:care" else 50)


@pytest.mark.bulk
@SPANS
@pytest.mark.parametrize("part", ["1.1", "1"])
def test_a_frame_breaks_ties_alike(part, span):
    bloc = year("rescale_sheet", span, {"an": 80, "binh": 80}, tie_breakers=[{"points": part}])
    rows = [
        {"unit": report.unit, "measure": key, "value": str(value)}
        for report in bloc.reports
        for key, value in report.values.items()
    ]
    rows += [
        {"unit": "an", "measure": f"not_applicable:{mark}", "value": "yes"} for mark in bloc.reports[0].not_applicable
    ]

    assert pl.DataFrame(cr.score(bloc, pl.DataFrame(rows)))["rank"].to_list() == [1, 1]


@pytest.mark.parametrize("treatment", LEAVING)
def test_the_report_does_not_count_an_exempt_criterion_as_reached(treatment):
    standings = cr.score(year(treatment, "year", {"an": 100, "binh": 100, "chi": 90}))

    text = Overview(standings, "en").of_content(standings.covenant.contents[0])

    assert "2/3 units reached them in every criterion that applies to the unit." in text
