"""`/api/v1`, and that both versions answer as their descriptions say."""

import json
import shutil
import subprocess
import sys

import covenant_rules as cr
import pytest
import yaml
from covenant_rules import model
from django.test import Client, override_settings

from covenant_rules_server.api.v1_documents import Results
from covenant_rules_server.models import Token

from ..conftest import ROOT, SMALL
from ..people import UNITS, Bloc, account, edit
from ..processes import Remote

PARTS = {part: (SMALL / f"{part}.yaml").read_text("utf-8") for part in ("covenant", "registrations", "awards")}
TABLES = ["unit,rate\nxa-a,50\nxa-b,80", "unit;trees;plan\nxa-a;5;có"]
YEAR = PARTS | {"covenant": PARTS["covenant"].replace("target: 100", "target: 75"), "reports": TABLES}


def post(name, body):
    return Client().post(f"/api/v1/{name}", body, content_type="application/json")


def test_several_tables_are_scored_explained_recorded_and_verified():
    scored = post("score", YEAR).json()
    first, second, _ = scored["units"]
    assert first["criteria"][0]["points"]["value"] == {"exact": "100/3", "decimal": "33.333333"}
    assert (first["total"]["value"]["decimal"], second["total"]["value"], second["total"]["low"]["exact"]) == (
        "53.330000",
        None,
        "60",
    )
    entries = post("explain", YEAR | {"unit": "xa-a"}).json()["entries"]
    assert [entry["points"]["value"]["exact"] for entry in entries] == ["100/3", "10", "10", "-1/300"]
    assert post("verify", post("record", YEAR).json()).json() == scored | {"corrections": [], "warnings": []}
    assert "reports[1]" in [
        problem["file"] for problem in post("check", YEAR | {"reports": [TABLES[0], "unit,trees\nxa-a,x"]}).json()
    ]


@pytest.mark.parametrize(
    ("body", "words"),
    [
        ("{", "not valid JSON"),
        (YEAR | {"at": "2026-02-30"}, "a real day"),
        (YEAR | {"reports": "x"}, "an array"),
        ({"covenant": {}}, "a string"),
    ],
)
def test_a_mistake_in_a_request_is_named(body, words):
    (problem,) = post("record", body).json()
    assert words in problem["message"]["en"]


OBJECTS = {f"{part}_object": yaml.load(YEAR[part], yaml.BaseLoader) for part in PARTS}
ROWS = [{"unit": "xa-a", "rate": 50.0, "trees": 5, "plan": True}, {"unit": "xa-b", "rate": 80}]


def test_plain_json_scores_and_records_like_text():
    year = OBJECTS | {"rows": ROWS}
    units = post("score", YEAR).json()["units"]

    assert post("score", year).json()["units"] == units
    assert post("verify", post("record", year).json()).json()["units"] == units


@pytest.mark.parametrize("prefix", ["", "/api/v1"])
@pytest.mark.parametrize("route", ["check", "score", "explain", "record", "verify"])
def test_an_optional_key_of_a_request_may_be_null(prefix, route):
    description = Client().get(f"{prefix}/openapi.json").json()
    schema = description["paths"][f"{prefix}/{route}"]["post"]["requestBody"]["content"]["application/json"]["schema"]
    keys = description["components"]["schemas"][schema["$ref"].rpartition("/")[2]]["properties"]
    needed = PARTS | {"unit": "xa-a", "record": cr.record(cr.load(SMALL)).decode()}
    body = {key: value for key, value in needed.items() if key in keys}

    plain, with_nulls = (
        Client().post(f"{prefix}/{route}", sent, content_type="application/json")
        for sent in (body, dict.fromkeys(keys) | body)
    )

    assert (with_nulls.status_code, with_nulls.content) == (200, plain.content)


def test_a_null_that_is_required_or_unknown_is_refused():
    problems = post("explain", OBJECTS | {"unit": None, "stgae": None}).json()
    assert [(problem["code"], problem["path"]) for problem in problems] == [("E201", "unit"), ("E203", "stgae")]


def test_an_empty_list_is_an_empty_object():
    def answer(empty):
        covenant = OBJECTS["covenant_object"] | {"limits": empty, "source": None}
        return post("score", OBJECTS | {"covenant_object": covenant, "rows": [*ROWS, empty]})

    assert (answer([]).status_code, answer([]).content) == (200, answer({}).content)


@pytest.mark.parametrize("value", ["50.0000000001", "1e-999999999", "1e999999999", "NaN", "[1]", '{"a": 1}', "-1"])
def test_a_wrong_figure_is_named_by_row_and_key(value):
    body = json.dumps(OBJECTS | {"rows": [ROWS[0], {"unit": "xa-b", "rate": "VALUE"}]})

    (problem,) = post("score", body.replace('"VALUE"', value)).json()

    assert problem["path"] == "[1].rate"


@pytest.mark.parametrize(
    ("body", "code", "path"),
    [
        ({"rows": ROWS}, "E202", "covenant"),
        (YEAR | OBJECTS, "E575", None),
        (YEAR | {"rows": ROWS}, "E575", None),
        ({"covenant_object": str(SMALL)}, "E201", "covenant_object"),
        (OBJECTS | {"rows": [ROWS[0], str(SMALL)]}, "E201", "rows[1]"),
    ],
)
def test_a_part_is_given_once_and_is_no_path(body, code, path):
    (problem,) = post("score", body).json()
    assert (problem["code"], problem.get("path")) == (code, path)


def test_links_as_an_object_open_no_path():
    links = {"sources": {"other": str(SMALL)}}
    as_text = post("score", OBJECTS | {"links": json.dumps(links)})
    as_object = post("score", OBJECTS | {"links_object": links})

    assert (as_object.status_code, as_object.json()[0]["code"]) == (422, as_text.json()[0]["code"])


@pytest.mark.parametrize("depth", [200, 800, 100_000])
@pytest.mark.parametrize("part", [{"covenant_object": {"title": "DEEP"}}, {"rows": [{"unit": "xa-a", "rate": "DEEP"}]}])
def test_deep_nesting_is_refused(part, depth):
    body = json.dumps(OBJECTS | part).replace('"DEEP"', "[" * depth + "]" * depth)
    assert post("score", body).status_code == 422


def test_notes_are_given_only_on_request():
    body = OBJECTS | {"unit": "xa-a", "rows": [{"unit": "xa-a", "measure": "trees", "value": 2, "note": "HS-1"}]}

    assert "notes" not in post("explain", body).json()
    (note,) = post("explain", body | {"notes": True}).json()["notes"]
    assert (note["measure"], note["note"]) == ("trees", "HS-1")


@pytest.mark.parametrize("language", ["vi", "en"])
def test_the_rows_of_an_account_come_in_the_language_asked_for(language):
    year = varied_year() | {"unit": "1"}
    ledger = cr.score(cr.load(year["covenant_object"], reports=year["rows"]))[1].ledger
    answer = post("explain", year | {"language": language}).json()

    assert answer.pop("rows") == ledger.to_dict(language)["rows"]
    assert answer == post("explain", year).json()
    assert post("explain", year | {"language": "fr"}).status_code == 422


def test_each_field_has_one_type():
    for schema in Client().get("/api/v1/openapi.json").json()["components"]["schemas"].values():
        for name, field in schema["properties"].items():
            (kind,) = (choice for choice in field.get("anyOf", [field]) if choice != {"type": "null"})
            assert "$ref" in kind or kind["type"] != "object" or name.endswith("_object")


def test_the_scoring_routes_need_a_token_unless_they_are_open(bloc):
    token = bloc.enter("@head").post("members", {"program": "x"}).secrets()["x"]

    def status(path, key):
        return Client().post(path, {}, "application/json", headers={"Authorization": f"Bearer {key}"}).status_code

    with override_settings(OPEN_API=False):
        for path in ("/score", "/api/v1/score"):
            assert (status(path, "guessed"), status(path, token)) == (401, 422)  # an empty request is read
        assert post("score", YEAR).status_code == 401


def test_a_token_reads_what_its_year_published(bloc, folder):
    def read(token, path="results"):
        return Client().get(f"/api/v1/{path}", headers={"Authorization": f"Bearer {token}"})

    edit(folder / "covenant.yaml", 'edition: "2026"', 'edition: "2027"')
    head = bloc.enter("@head")
    own, foreign = (
        person.post("members", {"program": "x"}).secrets()["x"]
        for person in (head, Bloc.from_folder(folder).enter("@head"))
    )
    general = account("quan-tri", (None, "admin", "")).post("/admin/people", {"program": "x"}).secrets()["x"]
    head.approve(*UNITS)
    assert own not in str(list(Token.objects.values()))
    path = head.publish().url[1:]
    assert [unit["total"]["exact"] for unit in read(own, path).json()["units"]] == ["95", "90", "45"]
    assert [read(token, path).status_code for token in (general, foreign, "guessed")] == [200, 404, 401]
    bloc.set(rates_persons="True")
    assert [len(read(token).json()) for token in (own, general)] == [1, 0]
    head.post(f"/{path}", {"audience": "withdrawn"})
    assert read(own).json() == []
    head.post("members", {"token": Token.objects.get(year=bloc.year).pk})
    assert read(own).status_code == 401


def test_a_request_over_the_limit_is_answered_in_json():
    response = post("score", {"covenant": "x" * 13 * 2**20})
    assert (response.status_code, response.json()) == (400, {"detail": "Bad Request"})


@pytest.fixture
def published(any_database, installation):
    """A running server that has published the small bloc, and a token for it."""
    server = installation().start(SMALL)
    head = server.enter("@head")
    head.approve(*UNITS)
    head.publish()
    return server, head.submit("members", {"program": "x"}, having="program").secrets()["x"]


@pytest.mark.slow
@pytest.mark.skipif(shutil.which("node") is None, reason="Node is not installed")
def test_the_manual_shows_a_real_answer(installation):
    server = installation().start(SMALL)
    page = (ROOT / "docs/json-and-http.md").read_text("utf-8")
    shown = json.loads(page.partition("```json")[2].partition("```")[0])
    program = (ROOT / "examples/score.mjs").read_text("utf-8") + "console.log(JSON.stringify(units[1]));"

    run = subprocess.run(
        ["node", "--input-type=module", "-", server.url],
        input=program,
        capture_output=True,
        encoding="utf-8",
        check=True,
    )

    answer = json.loads(run.stdout.splitlines()[-1])
    assert {key: answer[key] for key in shown} == shown


@pytest.mark.slow
@pytest.mark.parametrize("prefix", ["", "/api/v1"])
def test_schemathesis_finds_nothing(published, tmp_path, prefix):
    """Every check is on. No schema can say that a string is a covenant or a record, or that one of two fields is needed, so a POST may answer 422."""
    server, token = published
    description = json.loads(Remote(server.url).get(f"{prefix}/openapi.json").content)
    year = YEAR if prefix else YEAR | {"reports": TABLES[0]}
    examples = {"explain": year | {"unit": "xa-a"}, "verify": {"record": cr.record(cr.load(SMALL)).decode()}}
    examples["questions"] = examples["explain"]
    for name in ("check", "score", "explain", "record", "verify", *(["questions"] if prefix else [])):
        description["paths"][f"{prefix}/{name}"]["post"]["requestBody"]["content"]["application/json"]["example"] = (
            examples.get(name, year)
        )
    (tmp_path / "openapi.json").write_text(json.dumps(description))
    (tmp_path / "schemathesis.toml").write_text(
        '[[operations]]\ninclude-path-regex = "/(check|questions|score|explain|record|verify)$"\nchecks.positive_data_acceptance.expected-statuses = [200, 422]\n'
    )
    options = "--phases examples,fuzzing --max-examples 20 --generation-deterministic --checks all --suppress-health-check all --request-timeout 300"
    command = [
        sys.executable,
        "-c",
        "from schemathesis.cli import schemathesis; schemathesis()",
        "run",
        "openapi.json",
        "--url",
        server.url,
    ]
    run = subprocess.run(
        [*command, "-H", f"Authorization: Bearer {token}", *options.split()],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert run.returncode == 0, run.stdout + run.stderr


@pytest.mark.parametrize("route", ["check", "questions", "score", "explain", "record"])
def test_the_example_in_the_description_is_answered(route):
    description = Client().get("/api/v1/openapi.json").json()
    schema = description["paths"][f"/api/v1/{route}"]["post"]["requestBody"]["content"]["application/json"]["schema"]
    (example,) = description["components"]["schemas"][schema["$ref"].rpartition("/")[2]]["examples"]

    assert post(route, example).status_code == 200


def varied_year():
    """A heading, a bonus, a veto that applies to unit 1, and unit 3, whose report is late."""
    lines = [
        cr.Line(award="core.percentage", from_={"value": "rate"}),
        cr.Line(bonus="core.per_case", with_={"each": 2}, from_={"count": "ideas"}),
        cr.Line(penalty="core.per_case", with_={"each": 1}, from_={"count": "late"}),
        cr.Line(veto="core.per_case", id="fraud", with_={"each": 1}, from_={"count": "frauds"}),
    ]
    heading = cr.Criterion("I", "Work", 100, criteria=[cr.Criterion("1", "Files", 100, lines=lines)])
    rows = [
        {"unit": 1, "rate": 100 * 17 / 19, "ideas": 2, "late": 1, "frauds": 1},
        {"unit": 2, "rate": 50, "ideas": 0, "late": 0, "frauds": 0},
        {"unit": 3, "rate": None},
    ]
    return {"covenant_object": model.to_dict(cr.covenant_of("Covenant", [heading])), "rows": rows}


def test_a_result_has_its_veto_subtotals_and_possible_ranks():
    units = {unit["unit"]: unit for unit in post("score", varied_year()).json()["units"]}
    first = units["1"]

    assert [first[key]["value"]["decimal"] for key in ("total", "bonus", "penalty")] == [
        "92.470000",
        "4.000000",
        "1.000000",
    ]
    assert [(part["id"], part["points"]["value"]["decimal"]) for part in first["subtotals"]] == [("I", "92.473684")]
    assert (first["rank"], first["rank_best"], first["rank_worst"]) == (None, 1, 2)
    assert [(len(units[key]["vetoes"]), len(units[key]["open_vetoes"])) for key in "123"] == [(1, 0), (0, 0), (0, 1)]


def test_the_account_is_the_one_that_python_prints():
    year = varied_year()
    ledger = cr.score(cr.load(year["covenant_object"], reports=year["rows"]))[1].ledger

    assert post("explain", year | {"unit": 1}).json()["text"] == {"vi": ledger.text("vi"), "en": ledger.text("en")}


# The ends of a range are inside the points that they belong to.
IN_POINTS = {"low", "high", "content_ranges"}


def lacking(printed, answered, path=""):
    """Yield the keys of the commands' JSON that an answer lacks."""
    if isinstance(printed, dict) and isinstance(answered, list):
        answered = {part["id"]: part for part in answered}
    if isinstance(printed, list) and isinstance(answered, list):
        for pair in zip(printed, answered, strict=True):
            yield from lacking(*pair, path)
    elif isinstance(printed, dict):
        renamed = {"total": "points"} if ".periods." in path else {"class": "class_id"}
        for key in printed.keys() - IN_POINTS:
            name = renamed.get(key, key)
            if name in answered:
                yield from lacking(printed[key], answered[name], f"{path}.{key}")
            elif printed[key] is not None or not path.endswith(".periods"):
                yield f"{path}.{key}"


def year_by_periods():
    year = varied_year()
    covenant = year["covenant_object"] | {
        "periods": [{"id": name, "title": name, "weight": 1} for name in ("q1", "q2")]
    }
    return {"covenant_object": covenant, "rows": [{"unit": 1, "bloc": "north", "rate@q1": 80}]}


def year_with_stated_points():
    return varied_year() | {"rows": [{"unit": 1, "measure": "points:1", "value": 70}]}


@pytest.mark.parametrize("make", [varied_year, year_by_periods, year_with_stated_points])
def test_http_has_every_fact_of_the_commands(make):
    year = make()
    standings = cr.score(cr.load(year["covenant_object"], reports=year["rows"]))

    assert list(lacking(standings.to_dict(), post("score", year).json())) == []
    assert (
        list(
            lacking(
                standings[1].ledger.to_dict(notes=True), post("explain", year | {"unit": "1", "notes": True}).json()
            )
        )
        == []
    )


@pytest.mark.parametrize("decimals", [1, 15])
@pytest.mark.parametrize("better", ["higher", "lower"])
def test_each_computed_rate_meets_itself_as_a_target(better, decimals):
    """Of the fifty quotients, some floats lie just below the whole per cent and some just above it."""
    rates = {f"r{part}": part / 50 * 100 for part in range(1, 51)}
    criteria = [
        cr.Criterion(key, key, 1, rule="core.target_met", with_={"target": round(rate), "better": better})
        for key, rate in rates.items()
    ]
    measures = {key: cr.Measure(key, "percent", low=0, high=100, decimals=decimals) for key in rates}
    covenant = model.to_dict(cr.covenant_of("Covenant", criteria, measures=measures))

    (unit,) = post("score", {"covenant_object": covenant, "rows": [{"unit": "a", **rates}]}).json()["units"]

    assert unit["total"]["value"]["exact"] == "50"


def test_wrong_rows_stop_at_a_hundred_errors():
    problems = post("score", OBJECTS | {"rows": [ROWS[0]] * 300 + [["xa-a", 7]] * 2000}).json()

    assert [problem["path"] for problem in problems] == [f"rows[{row}]" for row in range(300, 400)]


@pytest.mark.parametrize("route", ["/score", "/api/v1/score"])
def test_unknown_keys_stop_at_a_hundred_errors(route):
    body = {f"key{number}": 1 for number in range(2000)} | PARTS

    assert [problem["code"] for problem in Client().post(route, body, content_type="application/json").json()] == [
        "E203"
    ] * 100


@pytest.mark.parametrize("route", ["/score", "/api/v1/score"])
def test_a_million_rows_are_refused_unread(route):
    body = '{"rows": [' + "[]," * 10**6

    assert [problem["code"] for problem in Client().post(route, body, content_type="application/json").json()] == [
        "E108"
    ]


@pytest.mark.parametrize("make", [varied_year, year_by_periods, year_with_stated_points])
def test_results_are_what_their_schema_writes_whether_held_or_streamed(make, monkeypatch):
    held = post("score", make()).content
    monkeypatch.setattr("covenant_rules_server.api.v1_results.MAX_SCORES_HELD", 0)

    assert held.decode() == json.dumps(Results.model_validate_json(held, strict=True).model_dump(exclude_unset=True))
    assert b"".join(post("score", make()).streaming_content) == held


@pytest.mark.parametrize("prefix", ["", "/api/v1"])
def test_a_quarter_is_scored_explained_recorded_and_verified(prefix):
    work = model.Criterion("work", "Work", 100, rule="core.percentage")
    covenant = cr.covenant_of("Staff", [work], periods=model.periods_of(2026, "quarter"))
    classes = [model.ClassRule("a", "A", ">= 90"), model.ClassRule("b", "B", "< 90")]
    table = "unit,period,work\nlan,q1,95\nlan,q2,60"
    year = {
        "covenant": model.to_yaml(covenant),
        "awards": model.to_yaml(model.Awards(compare="rounded", periods=[model.PeriodRules(classes)])),
        "reports": [table] if prefix else table,
    }

    def answer(route, body):
        return Client().post(f"{prefix}/{route}", body, content_type="application/json").json()

    scored = answer("score", year | {"period": "q2"})
    record = answer("record", year | {"period": "q2"})
    verified = answer("verify", record if prefix else {"record": record})

    assert (scored["period"], scored["units"][0]["class_id" if prefix else "class"]) == ("q2", "b")
    assert (verified["period"], verified["units"]) == ("q2", scored["units"])
    assert "Quarter 2" in json.dumps(answer("explain", year | {"period": "q2", "unit": "lan"}))
    assert answer("score", year).get("period") is None


@pytest.mark.parametrize(
    ("url", "body", "place"),
    [
        ("/api/v1/score", OBJECTS | {"rows": [ROWS[0], {"unit": "xa-b", "rate": "x"}]}, ["rows", 1, "rate"]),
        (
            "/api/v1/check",
            {"covenant_object": OBJECTS["covenant_object"] | {"title": ""}},
            ["covenant_object", "title"],
        ),
        ("/api/v1/score", OBJECTS | {"rows": [ROWS[0], 5]}, ["rows", 1]),
        ("/api/v1/score", YEAR | {"reports": ["unit,rate\nxa-a,x"]}, []),
        ("/score", PARTS | {"reports": [{"unit": "xa-b", "rate": "x"}]}, ["reports", 0, "rate"]),
    ],
)
def test_the_place_of_an_error_begins_with_the_field_of_the_request(url, body, place):
    answer = Client().post(url, body, content_type="application/json").json()

    assert [problem["loc"] for problem in answer if problem["severity"] == "error"] == [place]


def test_the_place_of_a_warning_begins_with_the_field_of_the_request():
    files = {"id": "files", "title": "Files", "points": 10, "rule": "core.achievement", "with": {"target": 1500}}
    year = {"covenant_object": model.to_dict(cr.covenant_of("C", [files])), "rows": [{"unit": "an", "files": 1.2}]}

    assert [warning["loc"] for warning in post("score", year).json()["warnings"]] == [["rows", 0, "files"]]


def test_printed_rows_come_only_with_a_language():
    plain = post("score", YEAR).json()
    page = post("score", YEAR | {"language": "vi"}).json()

    assert Results.model_validate(page).model_dump() == page
    assert page.keys() - plain.keys() == {"columns", "rows", "notes"}
    assert page.items() >= plain.items()
    total_at = [column["key"] for column in page["columns"]].index(":total")
    assert {row["unit"]: row["points"][total_at] for row in page["rows"]}["xa-a"] == "53,33"
