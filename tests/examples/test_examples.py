"""The programs in `examples/`. These tests also run against the built wheels, so they use no other file."""

import os
import runpy
import shutil
import socket
import subprocess
import sys
import time
from importlib.util import find_spec
from pathlib import Path

import pytest

EXAMPLES = Path(__file__).parents[2] / "examples"

pytestmark = pytest.mark.slow


def printed(program, name, *arguments):
    environment = {**os.environ, "PYTHONUTF8": "1"}
    done = subprocess.run(
        [program, EXAMPLES / name, *arguments], capture_output=True, encoding="utf-8", env=environment, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


def test_the_months_are_signed_corrected_and_counted():
    lines = printed(sys.executable, "monthly_staff.py")

    # Lan has 96.2 and Minh 93.8, for one A. An's two reprimands are in a row, since April was leave.
    assert lines[3:5] == ["April: lan a, minh b", "May: an c, lan a, minh b"]
    assert "Lan was signed with 96.2 (A), and now has 64 (C)" in lines[12]
    assert lines[13:15] == [
        "February, corrected: an b, lan c, minh a",
        "The year: an weak, ha good, lan good, minh top",
    ]
    assert lines[-1] == "February, as first signed: an b, lan a, minh b"


def test_the_database_gets_totals_classes_and_points():
    units, points, *account = printed(sys.executable, "database.py")

    # A late file costs 2.5 and a missed meeting 15. The third unit has no violation, and the fourth no figures.
    assert units == "(1, '95.00', 'good') (2, '82.50', 'fair') (3, '100.00', 'good') (4, None, None)"
    assert points == "(1, 55.0) (2, 57.5) (3, 60.0) (4, None)"
    assert "An Bình" in account
    assert any("HS-0042" in line and "HS-0077" in line for line in account)


@pytest.mark.skipif(find_spec("durable") is None, reason="durable-rules is not installed")
def test_the_weak_unit_is_reminded_once_and_the_flag_waits_for_the_last_report():
    assert printed(sys.executable, "reminders.py") == [
        "an-binh reports",
        "hoa-loi reports",
        "  remind hoa-loi: 62.5 points",
        "tan-phu reports",
        "  the flag is certain: an-binh",
    ]


@pytest.mark.skipif(find_spec("durable") is None, reason="durable-rules is not installed")
def test_a_second_rule_fires_too_and_its_failure_is_seen(tmp_path):
    rule = "    @when_all(message.total < 65)\n    def warn(context):\n        raise OSError('no mail')\n\n"
    before = '    @when_all(message.award == "flag")'
    program = (EXAMPLES / "reminders.py").read_text(encoding="utf-8").replace(before, rule + before)
    (tmp_path / "changed.py").write_text(program, encoding="utf-8")

    done = subprocess.run([sys.executable, tmp_path / "changed.py"], capture_output=True, text=True, check=False)

    assert done.returncode == 1
    assert "remind hoa-loi" in done.stdout
    assert "no mail" in done.stderr


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.fixture
def server(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    program = shutil.which("covenant-rules-server", path=Path(sys.executable).parent)
    with subprocess.Popen(
        [program, "--data", tmp_path / "data", "--host", "127.0.0.1", "--port", str(port)]
    ) as process:
        try:
            while not listens(port):
                assert process.poll() is None, "the server stopped"
                time.sleep(0.1)
            yield f"http://127.0.0.1:{port}"
        finally:
            process.terminate()


@pytest.mark.skipif(shutil.which("node") is None, reason="Node is not installed")
@pytest.mark.skipif(find_spec("covenant_rules_server") is None, reason="the server is not installed")
def test_node_scores_rows_over_http(server):
    assert printed("node", "score.mjs", server) == [
        "1 hoa-loi 100 good",
        "2 an-binh 93.57 fair",
    ]  # 16/19 is 84.21 %, of a target of 90


@pytest.fixture(scope="module")
def service():
    testclient = pytest.importorskip("fastapi.testclient")
    return testclient.TestClient(runpy.run_path(str(EXAMPLES / "service.py"))["app"])


@pytest.fixture
def post_form(service):
    typed = {"unit": "an-binh", "files": "1200", "bonus": "2,5", "penalty": "1"}
    return lambda changes: service.post("/standings", json=[typed | changes]).json()


def test_the_service_previews_a_table_or_gives_each_error_its_field(service):
    late = {"id": "1.1", "title": "Late", "points": 10, "rule": "core.declining", "with": {"each": "2,5"}}
    refused = service.post("/preview", json=[late | {"title": "", "with": {"each": "x"}}])

    assert service.post("/preview", json=[late]).json()["rows"][-1]["field"]["key"] == "1.1"
    assert refused.status_code == 422
    assert sorted(fault["loc"][5:] for fault in refused.json()["detail"]) == [["title"], ["with", "each"]]


@pytest.mark.parametrize("changes", [{}, {"files": "1.200"}, {"files": "1.200", "bonus": "2.5"}])
def test_the_service_gives_a_good_form_its_total(post_form, changes):
    # 100 × 1,200 / 1,500 + 2.5 − 1
    page = post_form(changes)

    assert (page["rows"][0]["points"][":total"], page["warnings"]) == ("81.50", [])


@pytest.mark.parametrize(
    ("field", "text"), [("files", "1,5"), ("bonus", "2,2"), ("bonus", "6"), ("agreed:files", "99")]
)
def test_the_service_refuses_a_wrong_form_at_its_field(post_form, field, text):
    (fault,) = post_form({field: text})["detail"]

    assert fault["loc"] == ["frame", 0, field]
