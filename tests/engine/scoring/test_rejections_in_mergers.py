"""A figure is rejected for a merged unit or a predecessor, or the merger would drop what a predecessor reported."""

import polars as pl
import pytest
from tests.engine.scoring.years import COUNT, covenant, criterion, merging, parts, score, totals, with_jury

import covenant_rules as cr

TERMS = merging("sum", criterion(when_invalid="zero"))
UNITS = {"a": {"merged_from": ["p", "q"]}}
FIGURES = {"p": {"rate": 50}, "q": {"rate": 30}}
REJECTED = {"invalid:rate": "yes"}


def warnings_of(bloc, code):
    return [warning.message("en") for warning in bloc.warnings if warning.code == code]


@pytest.mark.parametrize("own", [{}, {"rate": 90}], ids=["merged", "own"])
def test_a_rejection_for_the_merged_unit_brings_when_invalid(own):
    assert totals(score(TERMS, FIGURES | {"a": own | REJECTED}, UNITS)) == {"a": 0}


def test_a_rejection_for_a_predecessor_leaves_the_figure_missing_and_is_named():
    figures = FIGURES | {"p": {"rate": 50} | REJECTED}
    bloc = cr.load(TERMS, **parts(figures, UNITS))
    assert cr.score(bloc)["a"].card.status == "pending"
    assert warnings_of(bloc, "W510") == ["`rate` of `p`, which was merged into `a`, does not count"]

    for settled in (REJECTED, {"agreed:1.1": 60}):
        assert warnings_of(cr.load(TERMS, **parts(figures | {"a": settled}, UNITS)), "W510") == []


def test_a_predecessors_correction_ends_the_merged_units_rejection():
    year = parts(FIGURES | {"a": REJECTED}, UNITS)
    rows = [row | {"stage": "self"} for row in year["reports"]]
    rows.append(rows[0] | {"stage": "final", "value": "40"})
    bloc = cr.load(TERMS | {"corrects": {"final": "self"}}, **year | {"reports": rows})
    corrected = FIGURES | {rows[0]["unit"]: {"rate": 40}}
    assert totals(cr.score(bloc)) == totals(score(TERMS, corrected, UNITS)) != {"a": 0}


def test_a_predecessors_rejection_is_named_where_only_a_tie_breaker_reads_the_figure():
    terms = merging("sum", {"id": "1.1", "title": "Họp", "points": 100, "rule": "core.full"})
    terms["ranking"]["tie_breakers"] = [{"highest": "rate"}]
    assert warnings_of(cr.load(terms, **parts(FIGURES | {"p": {"rate": 50} | REJECTED}, UNITS)), "W510")


@pytest.mark.parametrize("when_missing", ["pending", "zero"])
@pytest.mark.parametrize(("juror", "absence"), [("a", {}), ("c", {"not_applicable:m1": "yes"})], ids=["own", "absent"])
def test_a_merged_unit_lacks_no_mark_that_would_not_count(juror, absence, when_missing):
    terms = with_jury("mean", "b", juror, when_missing=when_missing)
    units = {"a": {"merged_from": ["p"]}, "b": {}, "c": {}}
    bloc = cr.load(terms, **parts({"p": {"m0": 40, "m1": 50}, "a": {"m0": 80} | absence}, units))
    assert cr.score(bloc)["a"].total == 80
    assert warnings_of(bloc, "W505") == []


LINES = [
    {"award": "core.full"},
    {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}, "at_most": 50},
]
CASES = {"p": {"cases": 5}, "q": {"cases": 3}}
WAIVED = {"waiver:1.1/2": "Hội đồng"}


def with_cases(**measure):
    return covenant(criterion(lines=LINES), measures={"cases": COUNT | {"merge": "sum"} | measure})


def errors_of(terms, year):
    return [problem.code for problem in cr.check(terms, **year) if problem.severity == "error"]


@pytest.mark.parametrize(
    ("figures", "codes"),
    [
        ({"p": {"cases": 5} | WAIVED}, ["E547"]),
        ({"p": {"cases": 5, "agreed:1.1": 99}}, ["E547"]),
        ({"p": {"cases": 5} | WAIVED, "a": WAIVED}, []),
        ({"p": {"cases": 5, "agreed:1.1": 99}, "a": {"agreed:1": 97}}, []),
        ({"p": {"cases": 5, "points:1.1": 95}}, []),
        ({"a": {"cases": 7}}, ["E548"]),
        ({"a": {"cases": 8}}, []),
    ],
)
def test_what_a_merger_would_drop_is_refused(figures, codes):
    year = parts(CASES | figures, UNITS)
    assert errors_of(with_cases(), year) == codes

    rows = year.pop("reports")
    scores = cr.score(cr.load(with_cases(), **year), rows)
    assert [cell.found.code for cell in scores.bad] == codes
    assert (scores.table["total"][0] is None) == bool(codes)


YEAR = {"year": {"from": "2026-01-01", "to": "2026-12-31"}}
FOUNDED = {"a": UNITS["a"] | {"active": {"from": "2026-07-01"}}}
ABSORBING = {"a": {"merged_from": ["p"]}}


@pytest.mark.parametrize(
    ("merge", "own", "former", "codes"),
    [
        ("sum", 9, 5, ["E548"]),  # 9 or 14
        ("sum", 9, 0, []),
        ("mean", 9, 5, ["E548"]),  # 9 or 7
        ("mean", 5, 5, []),
        ("maximum", 9, 5, []),
        ("maximum", 2, 5, ["E548"]),
        ("minimum", 9, 5, ["E548"]),
    ],
)
def test_the_figure_of_a_unit_that_goes_on_is_refused_where_it_has_two_readings(merge, own, former, codes):
    terms = with_cases(merge=merge)
    year = parts({"a": {"cases": own}, "p": {"cases": former}}, ABSORBING)
    assert errors_of(terms, year) == codes

    del year["reports"]
    scores = cr.score(cr.load(terms, **year), pl.DataFrame({"unit": ["a", "p"], "cases": [own, former]}))
    assert [cell.found.code for cell in scores.bad] == codes
    assert scores.table["total"].to_list() == [None if codes else 100 - own]


@pytest.mark.parametrize(("own", "total"), [(9, None), (None, 100 - (1 + 5) / 2)])
def test_a_frame_hands_a_former_units_later_figure_to_its_successor(own, total):
    halves = [
        {"id": "h1", "title": "H1", "valid": {"from": "2026-01-01", "to": "2026-06-30"}},
        {"id": "h2", "title": "H2", "valid": {"from": "2026-07-01", "to": "2026-12-31"}},
    ]
    units = {"p": {}, "a": {"merged_from": ["p"], "merged_in": "h2", "active": {"from": "2026-01-01"}}}
    bloc = cr.load(with_cases() | {"periods": halves}, registrations=parts({}, units)["registrations"])
    scores = cr.score(bloc, pl.DataFrame({"unit": ["a", "p"], "cases@h1": [1, 2], "cases@h2": [own, 5]}))

    assert [cell.found.code for cell in scores.bad] == ([] if total else ["E548"])
    assert dict(scores.table.select("unit", "total").iter_rows())["a"] == total


@pytest.mark.parametrize(
    ("formers", "keys", "own", "codes"),
    [
        (["p"], {"active": {"from": "2026-07-01"}}, 9, []),
        (["p", "q"], {"active": {"from": "2026-07-01"}}, 9, []),
        (["p", "q"], {"active": {"from": "2010-01-01"}}, 9, ["E548"]),
        (["p", "q"], {"active": {"from": "2026-01-01"}}, 5 + 3, []),
        (["p", "q"], {}, 9, ["E548"]),
        (["p"], {"shares": {"p": 100}}, 9, ["E548"]),
    ],
)
def test_a_first_day_tells_a_new_unit_from_one_that_goes_on(formers, keys, own, codes):
    units = {"a": {"merged_from": formers} | keys}
    figures = {former: CASES[former] for former in formers} | {"a": {"cases": own}}

    assert errors_of(with_cases() | YEAR, parts(figures, units)) == codes


def test_a_figure_that_agreed_points_replace_is_in_no_doubt():
    assert totals(score(with_cases(), {"a": {"cases": 9, "agreed:1.1": 90}, "p": {"cases": 5}}, ABSORBING)) == {"a": 90}


def test_a_unit_that_goes_on_has_two_ways_to_count_both_parts():
    assert totals(score(with_cases(), {"a": {"cases": 14}}, ABSORBING)) == {"a": 86}
    both = {"a": {"merged_from": ["a-cu", "p"]}}
    assert totals(score(with_cases(), {"a-cu": {"cases": 9}, "p": {"cases": 5}}, both)) == {"a": 86}


@pytest.mark.parametrize(
    ("claims", "corrections", "refused_at"),
    [
        ({"p": 5, "q": 3}, {"a": 9}, 0),
        ({"p": 5, "q": 3, "a": 8}, {"a": 2}, 0),
        ({"p": 5, "q": 3, "a": 9}, {"a": 10}, 2),
        ({"p": 5, "q": 3, "a": 2}, {"a": 3}, 2),
        ({"p": 5}, {"a": 9}, 1),
        ({"p": 5, "q": 3, "a": 8}, {"p": 20}, 1),
        ({"p": 0, "a": 9}, {"p": 20, "a": 10}, 1),
    ],
)
def test_only_a_sound_claim_for_the_whole_unit_can_be_corrected(claims, corrections, refused_at):
    reports = [
        {"unit": unit, "stage": stage, "cases": cases}
        for stage, figures in (("self", claims), ("final", corrections))
        for unit, cases in figures.items()
    ]
    terms = with_cases() | {"corrects": {"final": "self"}}

    assert errors_of(terms, parts({}, UNITS) | {"reports": reports}) == ["E548"] * refused_at


@pytest.mark.parametrize(("own", "codes"), [(7, []), (6, ["E548"])])
def test_rounded_sums_of_money_need_not_add_up_exactly(own, codes):
    # 4.5 and 2.5 are reported as 5 and 3, and their sum as 7.
    line = {"award": "core.achievement", "with": {"target": 10}, "from": {"actual": "cases"}}
    terms = covenant(criterion(lines=[line]), measures={"cases": COUNT | {"unit": "money", "merge": "sum"}})

    assert errors_of(terms, parts(CASES | {"a": {"cases": own}}, UNITS)) == codes


@pytest.mark.parametrize(
    ("formers", "own", "codes"),
    # 4.5, 4.5 and 3.5 are reported as 5, 5 and 4, and their mean of 4.17 as 4.
    [((5, 3), 4, []), ((5, 3), 5, ["E548"]), ((5, 5, 4), 4, []), ((5, 5, 4), 6, ["E548"])],
)
def test_a_mean_of_money_is_off_by_less_than_a_step(formers, own, codes):
    figures = {f"p{number}": {"cases": value} for number, value in enumerate(formers)}
    year = parts(figures | {"a": {"cases": own}}, {"a": {"merged_from": list(figures)}})
    line = {"award": "core.achievement", "with": {"target": 10}, "from": {"actual": "cases"}}
    terms = covenant(criterion(lines=[line]), measures={"cases": COUNT | {"unit": "money", "merge": "mean"}})

    assert errors_of(terms, year) == codes


def test_a_table_too_large_to_combine_drops_no_former_unit(monkeypatch):
    monkeypatch.setattr("covenant_rules._load.tabular.frame_reader.MAX_CELLS", 1)
    bloc = cr.load(with_cases(), registrations=parts({}, ABSORBING)["registrations"])

    with pytest.raises(cr.CovenantError, match=r"after its merger|sau khi sáp nhập"):
        cr.score(bloc, pl.DataFrame({"unit": ["a", "p"], "cases": [9, 5]}))


def test_a_figure_for_information_may_fall_after_a_merger():
    terms = covenant(criterion(lines=LINES[:1]), measures={"cases": COUNT | {"merge": "sum"}})
    staff = {"id": "1.2", "title": "Biên chế", "points": 0, "indicator": {"figure": "cases", "better": "lower"}}
    terms["contents"][0]["criteria"].append(staff)

    assert errors_of(terms, parts(CASES | {"a": {"cases": 2}}, UNITS)) == []


@pytest.mark.parametrize("measure", [{"merge": "mean"}, {"merge": "maximum"}])
def test_only_a_sum_is_never_less_than_its_parts(measure):
    assert errors_of(with_cases(**measure) | YEAR, parts(CASES | {"a": {"cases": 2}}, FOUNDED)) == []


def test_a_figure_that_can_be_negative_may_fall():
    terms = covenant(
        criterion(
            lines=[{"award": "core.banded", "with": {"table": {">= 0": 100, "< 0": 0}}, "from": {"value": "net"}}]
        ),
        measures={"net": {"title": "Cân đối", "unit": "number", "low": -100, "high": 100, "merge": "sum"}},
    )
    assert errors_of(terms | YEAR, parts({"p": {"net": 5}, "q": {"net": 3}, "a": {"net": 2}}, FOUNDED)) == []


def test_the_parts_of_a_divided_unit_report_their_own_figures():
    units = {"a": {"merged_from": ["p"]}, "b": {"merged_from": ["p"]}}
    figures = {"p": {"cases": 5} | WAIVED, "a": {"cases": 1} | WAIVED, "b": {"cases": 4}}
    assert totals(score(with_cases(), figures, units)) == {"a": 100, "b": 96}


@pytest.mark.parametrize("corrects", [{}, {"corrects": {"final": "self"}}])
def test_an_appraiser_may_cut_the_merged_figure(corrects):
    year = parts(CASES, UNITS)
    rows = [row | {"stage": stage} for stage in ("self", "final") for row in year["reports"]]
    rows.append({"unit": "a", "stage": "final", "measure": "cases", "value": "6"})
    bloc = cr.load(with_cases() | corrects, **year | {"reports": rows})
    assert totals(cr.score(bloc, stage="final")) == {"a": 94}
