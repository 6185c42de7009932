"""`/api/v1`, and that both versions answer as their descriptions say."""

import doctest
import json
import subprocess
import sys

import covenant_rules as cr
import pytest
import yaml
from django.test import Client, override_settings

from covenant_rules_server.models import Token

from .conftest import ROOT, SMALL
from .people import UNITS, Bloc, account, edit
from .processes import Remote

PARTS = {part: (SMALL / f"{part}.yaml").read_text("utf-8") for part in ("covenant", "registrations", "awards")}
TABLES = ["unit,rate\nxa-a,50\nxa-b,80", "unit;trees;plan\nxa-a;5;có"]
YEAR = PARTS | {"covenant": PARTS["covenant"].replace("target: 100", "target: 75"), "reports": TABLES}


def post(name, body):
    return Client().post(f"/api/v1/{name}", body, content_type="application/json")


def test_several_tables_are_scored_explained_recorded_and_verified():
    scored = post("score", YEAR).json()
    first, second, _ = scored["units"]
    assert first["criteria"][0]["points"]["value"] == {"exact": "100/3", "decimal": "33.333333"}
    assert (first["total"]["value"]["decimal"], second["total"]["value"], second["total"]["low"]["exact"]) == ("53.330000", None, "60")
    entries = post("explain", YEAR | {"unit": "xa-a"}).json()["entries"]
    assert [entry["points"]["value"]["exact"] for entry in entries] == ["100/3", "10", "10", "-1/300"]
    assert post("verify", post("record", YEAR).json()).json() == scored | {"corrections": [], "warnings": []}
    assert "reports[1]" in [problem["file"] for problem in post("check", YEAR | {"reports": [TABLES[0], "unit,trees\nxa-a,x"]}).json()]


@pytest.mark.parametrize(("body", "words"), [("{", "not valid JSON"), (YEAR | {"at": "2026-02-30"}, "a real day"), (YEAR | {"reports": "x"}, "an array"), ({"covenant": {}}, "a string")])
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


def test_each_field_has_one_type():
    for schema in Client().get("/api/v1/openapi.json").json()["components"]["schemas"].values():
        for name, field in schema["properties"].items():
            (kind,) = (choice for choice in field.get("anyOf", [field]) if choice != {"type": "null"})
            assert "$ref" in kind or kind["type"] != "object" or name.endswith("_object")


def test_the_open_routes_can_be_switched_off():
    with override_settings(OPEN_API=False):
        assert [post(name, YEAR).json() for name in ("score", "nothing")] == [{"detail": "Not Found"}] * 2


def test_a_token_reads_what_its_year_published(bloc, folder):
    def read(token, path="results"):
        return Client().get(f"/api/v1/{path}", headers={"Authorization": f"Bearer {token}"})

    edit(folder / "covenant.yaml", 'edition: "2026"', 'edition: "2027"')
    head = bloc.enter("@head")
    own, foreign = (person.post("members", {"program": "x"}).secrets()["x"] for person in (head, Bloc.from_folder(folder).enter("@head")))
    general = account("quan-tri", (None, "admin", "")).post("/admin/people", {"program": "x"}).secrets()["x"]
    head.approve(*UNITS)
    assert own not in str(list(Token.objects.values()))
    path = head.publish().url[1:]
    assert [unit["total"]["exact"] for unit in read(own, path).json()["units"]] == ["95", "90", "45"]
    assert [read(token, path).status_code for token in (general, foreign, "guessed")] == [200, 404, 401]
    bloc.set(rates_persons="on")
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
def test_the_examples_of_the_manual(published, monkeypatch):
    server, token = published
    for name, value in {"SERVER": server.url, "TOKEN": token, "no_proxy": "127.0.0.1"}.items():
        monkeypatch.setenv(name, value)
    page = (ROOT / "docs/json-and-http.md").read_text("utf-8").replace("```", "")
    failures = []
    outcome = doctest.DocTestRunner(verbose=False).run(doctest.DocTestParser().get_doctest(page, {}, "json-and-http", None, 0), out=failures.append)
    assert (failures, outcome.attempted) == ([], page.count(">>> "))


@pytest.mark.slow
@pytest.mark.parametrize("prefix", ["", "/api/v1"])
def test_schemathesis_finds_nothing(published, tmp_path, prefix):
    """Every check is on. No schema can say that a string is a covenant or a record, or that one of two fields is needed, so a POST may answer 422."""
    server, token = published
    description = json.loads(Remote(server.url).get(f"{prefix}/openapi.json").content)
    year = YEAR if prefix else YEAR | {"reports": TABLES[0]}
    examples = {"explain": year | {"unit": "xa-a"}, "verify": {"record": cr.record(cr.load(SMALL)).decode()}}
    for name in ("check", "score", "explain", "record", "verify"):
        description["paths"][f"{prefix}/{name}"]["post"]["requestBody"]["content"]["application/json"]["example"] = examples.get(name, year)
    (tmp_path / "openapi.json").write_text(json.dumps(description))
    (tmp_path / "schemathesis.toml").write_text(
        '[[operations]]\ninclude-path-regex = "/(check|score|explain|record|verify)$"\nchecks.positive_data_acceptance.expected-statuses = [200, 422]\n'
    )
    options = "--phases examples,fuzzing --max-examples 20 --generation-deterministic --checks all --suppress-health-check all --request-timeout 300"
    command = [sys.executable, "-c", "from schemathesis.cli import schemathesis; schemathesis()", "run", "openapi.json", "--url", server.url]
    run = subprocess.run([*command, "-H", f"Authorization: Bearer {token}", *options.split()], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr


@pytest.mark.parametrize("route", ["check", "score", "explain", "record"])
def test_the_example_in_the_description_is_answered(route):
    description = Client().get("/api/v1/openapi.json").json()
    schema = description["paths"][f"/api/v1/{route}"]["post"]["requestBody"]["content"]["application/json"]["schema"]
    (example,) = description["components"]["schemas"][schema["$ref"].rpartition("/")[2]]["examples"]

    assert post(route, example).status_code == 200
