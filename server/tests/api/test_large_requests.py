"""Large requests take turns, and unread answers hold nothing for long. The web server runs in this process."""

import json
import socket
import threading
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import closing
from http.client import HTTPConnection
from itertools import islice
from tempfile import TemporaryFile
from types import SimpleNamespace

import covenant_rules as cr
import pytest
from covenant_rules import model
from django.core.cache import cache
from django.core.signals import request_finished
from django.test import Client, override_settings

from covenant_rules_server import serving
from covenant_rules_server.api import large_requests, stored_answers, v1_results

PATIENCE = 60  # seconds, after which a test fails instead of hanging
ROUTE = "/api/v1/score"
COVENANT = model.to_yaml(cr.covenant_of("Covenant", [cr.Criterion("rate", "Rate", 10, rule="core.percentage")]))


def year(units):
    return json.dumps({"covenant": COVENANT, "rows": [{"unit": f"u{unit}", "rate": 50} for unit in range(units)]})


SMALL = year(1)
LARGE = year(20)


def ask(server, body):
    with closing(HTTPConnection("127.0.0.1", server.effective_port, timeout=PATIENCE)) as connection:
        connection.request("POST", ROUTE, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        response.read()
        return response.status, response.headers["Retry-After"]


@pytest.fixture(autouse=True)
def _low_limit():
    cache.clear()
    with override_settings(MAX_SCORES=1_000):
        yield


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(serving, "signal", None)  # The signals stay pytest's.
    server = serving._server(socket.create_server(("127.0.0.1", 0)))
    server.adj.cleanup_interval = 0
    stopped = threading.Event()

    def serve():
        while not stopped.is_set():
            server.asyncore.loop(timeout=0.02, map=server._map, count=1)

    thread = threading.Thread(target=serve)
    thread.start()
    yield server
    stopped.set()
    thread.join()
    server.task_dispatcher.shutdown()
    server.asyncore.close_all(server._map)


@pytest.fixture
def scoring(monkeypatch):
    """Hold each large year until `may_end` is set, and note its thread."""
    state = SimpleNamespace(started=threading.Event(), may_end=threading.Event(), threads=[])
    score = cr.score

    def held(bloc, **options):
        if len(bloc.reports) > 1:
            state.threads.append(threading.current_thread())
            state.started.set()
            assert state.may_end.wait(PATIENCE)
        return score(bloc, **options)

    monkeypatch.setattr(cr, "score", held)
    return state


@pytest.fixture
def files(monkeypatch):
    """Store the answer to each large year, and note its file."""
    opened = []

    def noted(**options):
        opened.append(TemporaryFile(**options))
        return opened[-1]

    monkeypatch.setattr(v1_results, "MAX_SCORES_HELD", 10)
    monkeypatch.setattr(stored_answers, "TemporaryFile", noted)
    return opened


def test_large_requests_share_one_thread_and_leave_room_for_small_ones(server, scoring):
    with ThreadPoolExecutor(12) as pool:
        answers = as_completed([pool.submit(ask, server, LARGE) for _ in range(12)])
        assert [answer.result() for answer in islice(answers, 7)] == [(429, "60")] * 7
        assert ask(server, SMALL) == (200, None)
        assert ask(server, SMALL + " " * 2**20) == (429, "60")
        assert ask(server, year(101)) == (422, None)

        scoring.may_end.set()
        assert [answer.result() for answer in answers] == [(200, None)] * 5
    assert ask(server, LARGE) == (200, None)
    assert len(set(scoring.threads)) == 1


def test_a_request_that_waited_too_long_is_refused_and_never_scored(server, scoring, monkeypatch):
    with ThreadPoolExecutor(1) as pool:
        first = pool.submit(ask, server, LARGE)
        assert scoring.started.wait(PATIENCE)
        with monkeypatch.context() as patch:
            patch.setattr(large_requests, "MAX_WAIT_SECONDS", 0)
            assert ask(server, LARGE) == (429, "60")
        scoring.may_end.set()
        assert first.result() == (200, None)
    assert ask(server, LARGE) == (200, None)
    assert len(scoring.threads) == 2


def test_a_failed_answer_frees_its_place_and_its_file(server, files, monkeypatch):
    def fail(*_):
        raise OSError

    with monkeypatch.context() as patch:
        patch.setattr(v1_results, "_unit_text", fail)
        assert [ask(server, LARGE) for _ in range(6)] == [(500, None)] * 6
    assert [file.closed for file in files] == [True] * 6
    assert ask(server, LARGE) == (200, None)


@pytest.mark.parametrize("requests_sent", [1, 2])
def test_an_unread_answer_counts_until_its_idle_connection_is_closed(server, files, monkeypatch, requests_sent):
    monkeypatch.setattr(stored_answers, "MAX_STORED_BYTES", 2**20)
    request = f"POST {ROUTE} HTTP/1.1\r\nHost: a\r\nContent-Length: {len(LARGE)}\r\n\r\n{LARGE}"
    freed = threading.Event()

    def note_if_freed(**_):
        if files and files[0].closed:
            freed.set()

    with socket.create_connection(("127.0.0.1", server.effective_port), PATIENCE) as idle:
        with monkeypatch.context() as patch:
            patch.setattr(v1_results, "_unit_text", lambda *_: "0" * 2**21)  # more than the sockets hold
            idle.sendall(request.encode() * requests_sent)
            assert idle.recv(12) == b"HTTP/1.1 200"
        assert ask(server, LARGE) == (429, "60")
        assert ask(server, SMALL) == (200, None)

        request_finished.connect(note_if_freed)
        with monkeypatch.context() as patch:
            patch.setattr(server.adj, "channel_timeout", 0)
            assert freed.wait(PATIENCE)
        request_finished.disconnect(note_if_freed)
        assert ask(server, LARGE) == (200, None)


@pytest.mark.parametrize("route", ["/score", "/record", "/api/v1/score", "/api/v1/record"])
def test_a_stored_answer_is_the_same(route, monkeypatch):
    body = LARGE if route.startswith("/api") else LARGE.replace('"rows"', '"reports"')
    held = Client().post(route, body, content_type="application/json")
    monkeypatch.setattr(stored_answers, "MAX_BYTES_IN_MEMORY", 0)
    stored = Client().post(route, body, content_type="application/json")

    assert (stored.status_code, stored.headers) == (200, held.headers)
    assert b"".join(stored.streaming_content) == held.content
