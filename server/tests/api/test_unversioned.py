"""`covenant_rules` over HTTP: the documents of the command line, and every slip told like any other."""

import json
import math
import os
import shutil
import subprocess
import sys
from pathlib import Path
from threading import Thread
from wsgiref.simple_server import make_server

import covenant_rules as cr
import pytest

from ..conftest import FOLDER, ROOT

FILES = {
    "covenant": "covenant.yaml",
    "registrations": "registrations.yaml",
    "reports": "reports.csv",
    "awards": "awards.yaml",
}
YEAR = {part: (FOLDER / name).read_text("utf-8") for part, name in FILES.items()}
UNIT = "cong-an-tinh"


@pytest.fixture
def post():
    """Return the function that sends JSON as a stranger does, and answers with status and bytes; no database is asked."""
    from django.db import connection
    from django.test import Client

    def refuse(*_):
        raise AssertionError("something is looked up or kept")

    def post(name, body, kind="application/json"):
        data = body if isinstance(body, bytes) else json.dumps(body)
        with connection.execute_wrapper(refuse):
            answer = Client(enforce_csrf_checks=True).post(f"/{name}", data, content_type=kind)
        return answer.status_code, answer.content

    return post


def printed(folder, name, *options):
    """Return the JSON that the command line prints of a folder, with its files named as over HTTP."""
    command = [sys.executable, "-m", "covenant_rules", name, folder, *options, "--format", "json"]
    said = subprocess.run(command, capture_output=True, check=True, text=True, encoding="utf-8").stdout
    for part, file in FILES.items():
        said = said.replace(f"{folder}/{file}", part).replace(f'"{file}:', f'"{part}:')
    return json.loads(said)


@pytest.mark.parametrize("folder", [FOLDER, FOLDER.with_name("2017")], ids=["whole", "pending"])
def test_answers_are_what_the_command_line_prints(post, folder):
    """And their description has a name for each key."""
    from covenant_rules_server.api import documents

    year = {part: (folder / name).read_text("utf-8") for part, name in FILES.items() if (folder / name).exists()}
    for name, unit, kind in (
        ("check", {}, documents.Diagnostic),
        ("score", {}, documents.Standings),
        ("explain", {"unit": UNIT}, documents.Account),
    ):
        status, answer = post(name, year | unit)
        found = json.loads(answer)
        results = found
        if name == "score":  # the command prints its warnings to standard error
            results = {key: value for key, value in found.items() if key != "warnings"}
        assert (status, results) == (200, printed(folder, name, *unit.values()))
        for one in found if name == "check" else [found]:
            assert kind.model_validate(one).model_dump(by_alias=True, exclude_unset=True) == one


def test_a_record_is_the_file_of_the_command_line(post, tmp_path):
    """A client may keep it as text, or read it and send the values; whatever was changed is told."""
    file = tmp_path / "record.json"
    command = [sys.executable, "-m", "covenant_rules", "record", FOLDER, "--at", "2018-02-02", "--out", file]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    assert post("record", YEAR | {"at": "2018-02-02"}) == (200, file.read_bytes())
    first = json.loads(file.read_bytes())
    second = post("record", YEAR | {"previous": first})[1].decode()
    assert post("verify", {"record": second, "previous": first}) == post("score", YEAR)
    assert told(post("verify", {"record": first, "previous": second}))[0] == ("E705", None)
    first["parts"]["decision"]["value"]["stage"] = "self"
    assert told(post("verify", {"record": first})) == [("E702", None)]


def told(answer):
    """Return code and place of all that was refused."""
    status, found = answer
    assert status == 422
    return [(one["code"], one.get("path", one["file"])) for one in json.loads(found)]


def test_what_is_wrong_is_told_with_its_path(post):
    """In the same form, whether the sheet is wrong or the request; and no text is the name of a file of the server."""
    deep = b'{"covenant": ' + b"[" * 500 + b"]" * 500 + b"}"
    files = {part: str(FOLDER / name) for part, name in FILES.items()} | {"previous": "/etc/passwd"}
    wrong = {
        ("E201", ""): [b"", b"{", b"[]", b"\xff", b"[" * 100_000, b"1" * 5_000],
        ("E202", "covenant"): [{}],
        ("E203", "stgae"): [YEAR | {"stgae": "self"}],
        ("E201", "at"): [YEAR | {"at": 5}, YEAR | {"at": "2018-02-30"}],
        ("E201", "covenant"): [{"covenant": 5}, {"covenant": "\ud800"}, deep, {"covenant": files["covenant"]}],
        ("E102", "covenant"): [{"covenant": "a: ]"}],
        ("E105", "covenant"): [{"covenant": {"title": "\ud800"}}],
        ("E108", "covenant"): [{"covenant": {"title": [0] * 1_000_000}}],
        ("E151", "[0].directive_05"): [YEAR | {"reports": [{"unit": UNIT, "directive_05": math.nan}]}],
        ("E501", "reports"): [YEAR | {"reports": files["reports"]}],
        ("E201", "awards"): [YEAR | {"awards": files["awards"]}],
        ("E701", "previous"): [YEAR | {"previous": files["previous"]}],
    }
    for first, bodies in wrong.items():
        for body in bodies:
            assert told(post("record", body))[0] == first, str(body)[:80]
    form = b'--x\r\nContent-Disposition: form-data; name="covenant"\r\n\r\n\r\n--x--'
    assert told(post("score", form, "multipart/form-data; boundary=x")) == [("E201", "")]


FIRST_REQUEST = """
import createClient from "openapi-fetch";
import type { paths } from "./api.js";
const body = { covenant_object: covenant, awards_object: awards, rows };
const { data } = await createClient<paths>({ baseUrl: server }).POST("/api/v1/score", { body });
console.log(data?.units.map(({ unit }) => unit).join(" "));
"""


# The total is 60 × 81 / 90 + 30 + 7.5.
HOST_PRINTS = """\
1 Tasks
1.1 Files on time
  On time (%): ____
    90 % or more: 60 points; less than 90 %: points = 60 × result / 90 %
1.2 Plan
  The plan was (level): ____
    timely: 30 points; late: 10 points
1.3 Meetings
    Documents to hand in: Minutes
  Meetings (points): ____
    the points that were given, from 0 to the standard, in steps of 0.5 points
Total: 91.500000
Tasks: 91.5
  Files on time: 54
    On time: 81 %, short of the target of 90 % by 9 percentage points; earns 54 points.
    Working: 60 × 81 / 90 = 54.
    It would earn 60 points if the result rose to 90 %.
  Plan: 30
    The plan was: timely; earns 30 points.
  Meetings: 7.5
Total: 91.5
"""


@pytest.mark.external
def test_a_client_in_another_language(tmp_path):
    """The manual's host and its first request compile under `--strict`, on the types that the server describes."""
    if not shutil.which("npm"):
        assert os.environ.get("COVENANT_RULES_NODE") != "required", "apt-get install nodejs npm"
        pytest.skip("no Node.js on this machine: apt-get install nodejs npm")
    from django.core.wsgi import get_wsgi_application

    place = shutil.copytree(Path(__file__).parents[1] / "client", tmp_path / "client")
    shutil.copy(ROOT / "examples/host.ts", place)
    values = (ROOT / "examples/score.mjs").read_text("utf-8").partition("const response")[0]
    (place / "request.ts").write_text(values + FIRST_REQUEST, "utf-8")

    with make_server("127.0.0.1", 0, get_wsgi_application()) as listening:
        Thread(target=listening.serve_forever, daemon=True).start()
        server = f"http://127.0.0.1:{listening.server_port}"

        def run(*command):
            environment = os.environ | {"SERVER": server, "FOLDER": str(FOLDER)}
            done = subprocess.run(command, cwd=place, env=environment, capture_output=True, text=True, check=False)
            assert done.returncode == 0, done.stdout + done.stderr
            return done.stdout

        run("npm", "ci")
        run("npm", "test")
        outputs = {name: run("node", f"{name}.js", server) for name in ("host", "request", "score")}
        listening.shutdown()

    assert outputs["host"] == HOST_PRINTS
    assert outputs["request"] == "hoa-loi an-binh\n"
    units = cr.score(cr.load(FOLDER)).to_dict()["units"]
    assert outputs["score"].splitlines() == [f"{one['rank']} {one['unit']} {one['total']}" for one in units]
