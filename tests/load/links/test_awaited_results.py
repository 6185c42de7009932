"""When a link waits for its source, and when it finds no result."""

import pytest

import covenant_rules as cr
from covenant_rules._testing.years.year import report_row

from .years import links_to, parts, titled, totals, warned, year

FIGURE = {"take": "figure", "of": "x"}
PART = {"take": "points", "of": "1.1"}
PERCENT = {"unit": "percent", "low": 0, "high": 100, "decimals": 1}
HALF_YEARS = [
    {"id": "h1", "title": "H1", "weight": 1, "valid": {"from": "2025-01-01", "to": "2025-06-30"}},
    {"id": "h2", "title": "H2", "weight": 1, "valid": {"from": "2025-07-01", "to": "2025-12-31"}},
]


def reporting(reports, criterion=(), **options):
    """Return what `load` takes for a year with these *reports*, by unit and then by measure or special row."""
    values = parts(dict.fromkeys(reports), **options)
    values["path"]["contents"][0]["criteria"][0].update(criterion)
    rows = [report_row(unit, key, str(value), "Hội đồng") for unit in reports for key, value in reports[unit].items()]
    return values | {"reports": rows}


def linking(source, figure=None, **link):
    return year({"a": figure, "b": None}, links=links_to({"vetoes": False}, **link), sources={"s": cr.load(**source)})


@pytest.mark.parametrize(
    ("report", "criterion", "link", "expected"),
    [
        ({}, {}, FIGURE, None),
        ({"agreed:1.1": 30}, {}, FIGURE, 7),
        ({"points:1.1": 30}, {}, FIGURE, 7),
        ({}, {"when_missing": "zero"}, FIGURE, 7),
        ({}, {"when_missing": "zero"}, FIGURE | {"over": "mean"}, None),
        ({}, {"when_missing": "zero", "from": {"value": {"bloc": "mean", "of": "x"}}}, FIGURE, None),
        ({"x": 30, "invalid:x": "yes"}, {"when_missing": "zero", "when_invalid": "pending"}, FIGURE, None),
        ({}, {"when_missing": "not_classified"}, FIGURE, 7),
        ({}, {"when_missing": "not_classified"}, PART, 7),
    ],
)
def test_the_default_counts_once_the_source_has_finished_without_a_result(report, criterion, link, expected):
    source = reporting({"a": report, "b": {"x": 10}}, criterion)
    assert totals(linking(source, default=7, **link)) == {"a": expected, "b": 10}


@pytest.mark.parametrize("options", [{}, {"when_missing": "zero"}, {"periods": HALF_YEARS}])
def test_a_unit_that_did_not_exist_has_no_points_in_a_part(options):
    source = titled(parts({"a": None, "b": None}, **options), a={"active": {"from": "2026-01-01"}})
    assert totals(linking(source, default=7, **PART))["a"] == 7


def test_a_unit_without_a_result_reports_the_figure_unless_there_is_a_default():
    source = reporting({"a": {"agreed:1.1": 30}, "b": {"x": 10}})
    with pytest.raises(cr.CovenantError, match=r"(?s)E469.*`default`"):
        linking(source, figure=25, default=7, **FIGURE)
    bloc = linking(source, figure=25, **FIGURE)
    assert totals(bloc)["a"] == 25
    assert "W452" in warned(bloc)


def test_a_figure_that_a_further_source_awaits_is_awaited():
    first = year({"a": None, "b": 10})
    second = parts({"a": None, "b": None}, when_missing="zero") | {"links": links_to(**FIGURE), "sources": {"s": first}}
    assert totals(linking(second, default=7, **FIGURE)) == {"a": None, "b": 10}


def test_a_deputy_who_is_not_classified_still_hands_on_the_figure_of_the_staff():
    """Without the deputy's 20, the mean of 10, 10 and 20 would have too many decimals."""
    reports = {unit: {"x": x, "y": 0} for unit, x in {"a": 20, "b": 10, "c": 10, "d": 20}.items()}
    values = reporting(
        reports | {"deputy": {}, "head": {"y": 0}},
        {"from": {"value": {"greatest": ["x", "y"]}}, "when_missing": "not_classified"},
        measures={name: {"title": name, **PERCENT} for name in ("x", "y")},
    )
    match = {"deputy": ["a"], "head": ["deputy", "b", "c", "d"]}
    assert totals(cr.load(**values, links=links_to({"path": ".", "match": match}, over="mean", **FIGURE)))["head"] == 15


@pytest.mark.parametrize("link", [FIGURE, {"take": "points"}])
@pytest.mark.parametrize("first_half", [{"x@h1": 10, "not_applicable:@h1": "yes"}, {}], ids=["leave", "not classified"])
def test_a_leaders_mean_leaves_out_a_period_without_a_result(link, first_half):
    """The leader has 50 in the first half-year, and the mean of 50 and 30 in the second."""
    reports = {"head": {}, "a": {"x@h1": 50, "x@h2": 50}, "b": first_half | {"x@h2": 30}}
    values = reporting(reports, periods=HALF_YEARS, when_missing="not_classified")
    links = links_to({"path": ".", "match": {"head": "all"}}, over="mean", period="each", **link)
    assert totals(cr.load(**values, links=links))["head"] == 45


def test_a_built_in_figure_is_taken_from_a_period_of_leave_too():
    source = reporting({"a": {"not_applicable:@h1": "yes"}, "b": {}}, periods=HALF_YEARS)
    link = {"take": "figure", "of": "registration.periods_worked@h1", "is": "1"}
    assert totals(linking(source, **link)) == {"a": 1, "b": 0}


@pytest.mark.parametrize("when_missing", ["zero", "not_classified"])
def test_a_source_without_any_report_has_not_finished(when_missing):
    source = parts({"a": None, "b": None}, when_missing=when_missing)
    assert totals(linking(source, default=7, **FIGURE)) == {"a": None, "b": None}


def test_an_absorbed_unit_that_finished_without_its_figure_leaves_its_successor_waiting():
    source = reporting({"a": {"x": 30}, "m": {}}, when_missing="zero")
    values = parts({"a": None}, measures={"x": {"title": "x", "merge": "sum", **PERCENT}})
    links = links_to({"mergers": True}, **FIGURE)
    bloc = cr.load(**titled(values, a={"merged_from": ["m"]}), links=links, sources={"s": cr.load(**source)})
    assert (totals(bloc), warned(bloc)) == ({"a": None}, ["W452"])


@pytest.mark.parametrize("when_missing", ["zero", "not_classified"])
def test_a_period_that_nobody_has_reported_has_not_finished(when_missing):
    source = reporting({"a": {"x@h1": 30}, "b": {"x@h1": 10}}, periods=HALF_YEARS, when_missing=when_missing)
    assert totals(linking(source, default=7, take="figure", of="x@h2")) == {"a": None, "b": None}


@pytest.mark.parametrize(
    ("link", "last_quarter"),
    [({"period": "q2"}, 2), ({"period": "Quý 2"}, 2), ({"period": "h1"}, 2), ({"period": "h2"}, 4), ({"of": "1.1"}, 4)],
    ids=str,
)
@pytest.mark.parametrize("reported", [1, 2, 3, 4])
def test_a_link_waits_until_each_of_its_periods_has_a_report(link, last_quarter, reported):
    days = [("01-01", "03-31"), ("04-01", "06-30"), ("07-01", "09-30"), ("10-01", "12-31")]
    quarters = [
        {
            "id": f"q{number}",
            "title": f"Quý {number}",
            "weight": 1,
            "valid": {"from": f"2025-{first}", "to": f"2025-{last}"},
        }
        for number, (first, last) in enumerate(days, 1)
    ]
    figures = {f"x@q{number}": 10 for number in range(1, reported + 1)}
    source = reporting({"a": {}, "b": figures}, periods=quarters, when_missing="not_classified")

    expected = {"a": 7, "b": 10} if reported >= last_quarter else {"a": None, "b": None}
    assert totals(linking(source, default=7, take="points", **link)) == expected


@pytest.mark.parametrize("link", [{"of": "x", "period": "H1"}, {"of": "x@H1"}], ids=str)
def test_a_period_in_other_capitals_is_no_absence(link):
    source = reporting({"a": {"x@h1": 30}, "b": {"x@h1": 10}}, periods=HALF_YEARS)
    assert totals(linking(source, default=7, take="figure", **link)) == {"a": 30, "b": 10}


@pytest.mark.parametrize("link", [{"of": "x@h1"}, {"of": "x", "period": "H1"}, {"of": "x@H1"}], ids=str)
def test_a_link_to_one_period_waits_for_no_other(link):
    source = reporting({"a": {}, "b": {"x@h1": 10}}, periods=HALF_YEARS, when_missing="not_classified")
    assert totals(linking(source, default=7, take="figure", over="mean", **link)) == {"a": 7, "b": 10}


ON_LEAVE = {"a": {"not_applicable:@h1": "yes", "not_applicable:@h2": "yes"}, "b": {"x@h1": 0, "x@h2": 0}}


@pytest.mark.parametrize(
    ("link", "expected"),
    [
        ({"default": 7}, 7),
        ({"default": 7, "take": "percent"}, 7),
        ({"default": 1, "is": ">= 50"}, 1),
        ({"default": 7, "over": "sum"}, 0),
        ({}, 0),
    ],
    ids=str,
)
def test_the_zero_of_a_unit_that_was_not_assessed_gives_way_to_a_default(link, expected):
    source = reporting(ON_LEAVE, periods=HALF_YEARS)
    assert totals(linking(source, **PART | link)) == {"a": expected, "b": 0}


@pytest.mark.parametrize("order", ["xy", "yx"])
def test_a_default_does_not_reach_another_link_to_the_same_part(order):
    figures = {"x": {"from": "s", "default": 8, **PART}, "y": {"from": "s", **PART}}
    links = {"sources": {"s": {}}, "figures": {name: figures[name] for name in order}}
    measures = {name: {"title": name, **PERCENT} for name in order}
    values = reporting({"a": {}}, {"from": {"value": {"mean": ["x", "y"]}}}, measures=measures) | {"reports": None}
    source = cr.load(**reporting(ON_LEAVE, periods=HALF_YEARS))
    assert totals(cr.load(**values, links=links, sources={"s": source})) == {"a": 4}
