"""A request is admitted up to the limit and refused above it, however it names its units."""

import gzip
import json
from datetime import date
from pathlib import Path

import covenant_rules as cr
import pytest
from covenant_rules import model
from django.test import Client, override_settings

from ..conftest import SMALL
from ..processes import Remote

CRITERIA = [cr.Criterion(f"c{number}", f"Rate {number}", 10, rule="core.percentage") for number in range(12)]
COVENANT = model.to_dict(cr.covenant_of("Covenant", CRITERIA))
UNITS = ("an", "binh", "chau")
ROWS = [{"unit": unit, "c1": 50} for unit in UNITS]
REGISTRATIONS = {"covenant": COVENANT["covenant"], "units": [{"unit": unit, "title": unit} for unit in UNITS]}
PERIODS = [{"id": name, "title": name, "weight": 1} for name in ("q1", "q2")]
RECORD_OF_370_PERIODS = Path(__file__).parents[3] / "tests/records/history/record-of-370-periods.json.gz"


def assert_counts_as(scores, route, body):
    with override_settings(MAX_SCORES=scores):
        admitted = Client().post(route, body, content_type="application/json")
    with override_settings(MAX_SCORES=scores - 1):
        refused = Client().post(route, body, content_type="application/json")
    assert (admitted.status_code, refused.status_code) == (200, 422), admitted.content[:500]
    (problem,) = refused.json()
    assert problem["code"] == "E577"
    assert "batch" in problem["help"]["en"]


@pytest.mark.parametrize(
    ("parts", "scores"),
    [
        ({"rows": ROWS}, 36),
        ({"rows": [{"c1": 50, "Họ và tên": unit} for unit in UNITS]}, 36),
        ({"rows": [{"unit": unit, "measure": name, "value": 50} for unit in UNITS for name in ("c1", "c2")]}, 36),
        ({"rows": [{**row, "stage": stage} for row in ROWS for stage in ("self", "final")]}, 72),
        ({"reports": ["unit,c1\nan,50\nbinh,60", "unit,c2\nan,50\nchau,60"]}, 36),
        ({"reports": ["BÁO CÁO\nTT;Đơn vị;Giai đoạn;c1\n1;an;self;50,5\n2;an;final;60\n3;binh;final;70"]}, 48),
        ({"reports": ["Chỉ tiêu,an,binh,chau\nc1,50,60,70\nc2,50,60,70"]}, 36),
        ({"registrations": json.dumps(REGISTRATIONS)}, 36),
        ({"registrations_object": REGISTRATIONS, "covenant_object": COVENANT | {"periods": PERIODS}}, 72),
        ({"rows": ROWS, "covenant_object": model.to_dict(cr.covenant_of("Covenant", CRITERIA[:2]))}, 30),
    ],
)
def test_every_way_of_sending_units_counts(parts, scores):
    assert_counts_as(scores, "/api/v1/score", {"covenant_object": COVENANT, **parts})


def test_periods_count_twice_where_they_have_classes_or_tables_of_their_own():
    quarters = model.periods_of(2026, "quarter")
    dated = [
        cr.Criterion("old", "Old", 10, rule="core.percentage", valid=model.Dates(last=date(2026, 6, 30))),
        cr.Criterion("new", "New", 10, rule="core.percentage", valid=model.Dates(first=date(2026, 7, 1))),
    ]
    classes = [{"id": "all", "title": "All", "points": ">= 0"}]
    awards = {"covenant": COVENANT["covenant"], "compare": "rounded", "periods": [{"classes": classes}]}
    changing = model.to_dict(cr.covenant_of("Covenant", [*CRITERIA[:10], *dated], periods=quarters))
    plain = model.to_dict(cr.covenant_of("Covenant", CRITERIA, periods=quarters))

    for parts in ({"covenant_object": changing}, {"covenant_object": plain, "awards_object": awards}):
        assert_counts_as(3 * 12 * 4 * 2, "/api/v1/score", {"registrations_object": REGISTRATIONS, **parts})


@pytest.mark.parametrize("route", ["check", "score", "explain", "record", "verify"])
@pytest.mark.parametrize(("prefix", "rows"), [("", "reports"), ("/api/v1", "rows")])
def test_every_route_has_the_limit(prefix, rows, route):
    body = {"covenant": json.dumps(COVENANT), rows: ROWS}
    if route == "explain":
        body["unit"] = "an"
    if route == "verify":
        body = {"record": cr.record(cr.load(COVENANT, reports=ROWS)).decode()}

    assert_counts_as(5 * 36 if route == "record" else 36, f"{prefix}/{route}", body)


@pytest.mark.parametrize("parts", [{}, {"registrations_object": REGISTRATIONS}])
def test_a_form_counts_five_times_with_or_without_registrations(parts):
    body = {"covenant_object": COVENANT | {"periods": PERIODS}, "unit": "an", **parts}
    assert_counts_as(5 * len(CRITERIA) * len(PERIODS), "/api/v1/questions", body)


def test_printed_rows_count_twice():
    assert_counts_as(2 * 36, "/api/v1/score", {"covenant_object": COVENANT, "rows": ROWS, "language": "vi"})


def test_a_source_counts_and_so_do_the_units_taken_from_it():
    source = {"name": "bloc", "record": cr.record(cr.load(COVENANT, reports=ROWS)).decode()}
    links = {"sources": {"bloc": {}}, "units": ["bloc"]}

    assert_counts_as(72, "/api/v1/check", {"covenant_object": COVENANT, "links_object": links, "sources": [source]})


@pytest.mark.slow
def test_the_operator_sets_the_limit_of_requests(installation):
    server = installation()
    server.environment["COVENANT_RULES_MAX_REQUESTS"] = "3"
    program = Remote(server.start(SMALL).url)

    assert [program.get("/api/v1/results").status for _ in range(4)] == [401, 401, 401, 429]


@pytest.mark.parametrize("route", ["score", "verify"])
def test_a_year_of_too_many_periods_is_refused_also_as_a_record(route):
    periods = [{"id": f"d{number}", "title": f"Day {number}", "weight": 1} for number in range(367)]
    body = {"covenant_object": COVENANT | {"periods": periods}}
    if route == "verify":
        body = {"record": gzip.decompress(RECORD_OF_370_PERIODS.read_bytes()).decode()}

    answer = Client().post(f"/api/v1/{route}", body, content_type="application/json")

    assert (answer.status_code, [problem["code"] for problem in answer.json()]) == (422, ["E118"])
