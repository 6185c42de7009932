"""The server as a process on 127.0.0.1, started and reached as an office does."""

import os
import shutil
import socket
import sqlite3
import subprocess
import sys
from contextlib import closing
from importlib import import_module
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

import pytest

from .pages import Page, Visitor

COMMAND = [sys.executable, "-m", "covenant_rules_server"]


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def program(variable, *names):
    """Return a program of this machine; skip without it, unless *variable* says that it is required."""
    path = next(filter(None, map(shutil.which, names)), None)
    if path is None:
        assert os.environ.get(variable) != "required", f"apt-get install {names[0]}"
        pytest.skip(f"apt-get install {names[0]}")
    return path


def package(variable, name):
    """Return a module; skip without it, unless *variable* says that it is required."""
    if os.environ.get(variable) == "required":
        return import_module(name)
    return pytest.importorskip(name)


class Installation:
    def __init__(self, data, postgresql):
        self.data = data
        self.postgresql = postgresql
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.log = data.with_suffix(".log")
        self.environment = os.environ | {"COVENANT_RULES_DATA": str(data), "COVENANT_RULES_DATABASE": postgresql}
        self.address = ["--host", "127.0.0.1", "--port", str(self.port)]
        self.process = None
        self.links = {}

    def run(self, *arguments):
        return subprocess.run(
            [*COMMAND, *arguments], env=self.environment, capture_output=True, encoding="utf-8", check=False
        )

    def start(self, *arguments):
        with self.log.open("ab") as log:
            command = [*COMMAND, *arguments, *self.address]
            self.process = subprocess.Popen(
                command, env=self.environment, stdout=subprocess.PIPE, stderr=log, encoding="utf-8"
            )
        self.printed = self.process.stdout.readline()
        assert self.printed, self.log.read_text("utf-8")
        if self.printed.endswith("links.txt\n"):
            self.links = dict(line.split("\t") for line in (self.data / "links.txt").read_text("utf-8").splitlines())
        return self

    def kill(self):
        if self.process:
            with self.process:
                self.process.kill()

    def first_run_link(self):
        return (self.data / "first-run.txt").read_text("utf-8").strip()

    def enter(self, member):
        person = Remote(self.url)
        person.base = person.submit(self.links[member], {"person": "Người thử"}).url
        return person

    def connect(self):
        if not self.postgresql:
            return closing(sqlite3.connect(self.data / "year.sqlite3"))
        import psycopg  # only runs on PostgreSQL need it

        return closing(psycopg.connect(dbname=self.postgresql))

    def rows(self, table, columns):
        with self.connect() as database:
            return database.execute(f"SELECT {columns} FROM covenant_rules_server_{table} ORDER BY id").fetchall()


class Remote(Visitor):
    def __init__(self, url, *handlers):
        self.base = f"{url}/"
        self.cookies = HTTPCookieProcessor()
        self.opener = build_opener(ProxyHandler({}), self.cookies, *handlers)

    def send(self, url, fields):
        body = None if fields is None else urlencode(fields, doseq=True).encode()
        try:
            response = self.opener.open(Request(url, body, {"Referer": url}), timeout=300)
        except HTTPError as error:
            response = error
        with response:
            return Page(response.url, response.status, response.headers, response.read())
