"""All units save at once while the server is killed and started again. The whole storm, from this folder:

    python -m pytest test_storm.py -s --units 50 --minutes 5 --kills 10 [--postgresql NAME]
"""

import re
import shutil
import socket
import sqlite3
import subprocess
import sys
import zipfile
from collections import defaultdict
from contextlib import suppress
from http.client import HTTPException
from io import BytesIO
from threading import Thread
from time import monotonic, sleep
from urllib.parse import urlencode, urljoin
from urllib.request import HTTPCookieProcessor, HTTPHandler, OpenerDirector

import covenant_rules as cr
import psycopg
import pytest

from .conftest import FOLDER

pytestmark = pytest.mark.slow

MEASURES = ("directive_05", "resolutions_deployed")  # of one form: both are kept, or none


class Person(Thread):
    """Somebody with the link of a member. A note tells the number of the one that its writer saw, and one more."""

    def __init__(self, member, link, until=0):
        super().__init__(daemon=True)
        self.member, self.link, self.until, self.id = member, link, until, str(id(self))
        self.kept, self.told, self.took = [], [], []
        self.browser = OpenerDirector()  # it follows no redirect: after a form that is the word that it was kept
        for one in (HTTPHandler(), HTTPCookieProcessor()):
            self.browser.add_handler(one)

    def ask(self, path="", **form):
        """Return the answer; what broke is sent again as it was."""
        url, data = urljoin(self.link, path), urlencode(form).encode() or None
        while True:
            begun = monotonic()
            with suppress(OSError, HTTPException), self.browser.open(url, data, timeout=120) as answer:
                found = answer.status, answer.read()
                self.took.append(monotonic() - begun)
                return found
            sleep(0.1)

    def see(self, path=""):
        """Return the fields of a page."""
        fields = r'name="([^"]*)"[^>]*(?: value="([^"]*)"|>([^<]*)</textarea>)'
        return {name: one or other for name, one, other in re.findall(fields, self.ask(path)[1].decode())}

    def enter(self):
        self.ask(csrfmiddlewaretoken=self.see()["csrfmiddlewaretoken"], person=self.id)

    def run(self):
        self.enter()
        while monotonic() < self.until:
            seen = self.see(f"/units/{self.member}")
            number = int(seen[f"note:{MEASURES[0]}"].partition(" ")[0] or 0) + 1
            form = {name: seen[name] for name in ("csrfmiddlewaretoken", "seen")}
            form |= {f"value:{one}": number % 50 for one in MEASURES} | {f"note:{one}": f"{number} {self.id}" for one in MEASURES}
            status, _ = self.ask(f"/units/{self.member}", **form)
            {302: self.kept, 200: self.told}[status].append(number)


def serve(place, port, database):
    """Start the server as an office does; return it and the links that it tells."""
    start = [sys.executable, "-c", "from covenant_rules_server.command import main; main()", "year", "--data", "data"]
    start += ["--host", "127.0.0.1", "--port", port, "--postgresql", database]
    server, links = subprocess.Popen(start, cwd=place, stdout=subprocess.PIPE, text=True), {}
    while "@head" not in links:
        name, links[name] = server.stdout.readline().rstrip().split("\t")
    return server, links


def test_what_was_acknowledged_is_kept_once(tmp_path, pytestconfig):
    """Two people write for each unit: what is lost, twice, or written over something unseen leaves a gap or a double."""
    units, minutes, kills = (pytestconfig.getoption(one) for one in ("units", "minutes", "kills"))
    database = "template1" if pytestconfig.getoption("postgresql") else ""  # the other one that each PostgreSQL has
    shutil.copytree(FOLDER, tmp_path / "year", ignore=shutil.ignore_patterns("reports.csv", "awards.yaml"))
    head, *known = re.split("(?m)^(?=  - unit: )", (FOLDER / "registrations.yaml").read_text("utf-8"))
    more = (re.sub("(?m)^(  - unit: .*)", rf"\1-{n}", known[n % len(known)]) for n in range(units))
    tmp_path.joinpath("year/registrations.yaml").write_text(head + "".join(more), "utf-8")
    with socket.create_server(("127.0.0.1", 0)) as free:
        wanted = tmp_path, str(free.getsockname()[1]), database

    server, links = serve(*wanted)
    begun, lasts = monotonic(), 60 * minutes
    people = [Person(*link, begun + lasts) for link in links.items() if link[0][0] != "@" for _ in range(2)]
    try:
        for one in people:
            one.start()
        for number in range(1, kills + 1):
            sleep(max(0, begun + lasts * number / (kills + 1) - monotonic()))
            with server:  # and wait for its end
                server.kill()
            server, links = serve(*wanted)
        for one in people:
            one.join()
        head = Person("@head", links["@head"])
        head.enter()
        zipfile.ZipFile(BytesIO(head.ask("/export")[1])).extractall(tmp_path / "export")
    finally:
        with server:
            server.kill()

    acts = defaultdict(list)
    with psycopg.connect(dbname=database) if database else sqlite3.connect(tmp_path / "data/year.sqlite3") as kept:
        columns = "unit, measure, value, note, person"
        for *key, value, note, person in kept.execute(f"SELECT {columns} FROM covenant_rules_server_figure ORDER BY id"):
            acts[*key].append((int(value), note, person.partition(",")[0]))
    said = cr.load(tmp_path / "export").at("self")
    for (unit, measure), found in acts.items():
        assert found == acts[unit, MEASURES[0]]
        assert found == [(n % 50, f"{n} {person}", person) for n, (_, _, person) in enumerate(found, start=1)]
        assert said[unit].values[measure] == found[-1][0]
    for one in people:
        assert {(n % 50, f"{n} {one.id}", one.id) for n in one.kept} <= {*acts.get((one.member, MEASURES[0]), ())}
    assert len(cr.verify((tmp_path / "export/record.json").read_bytes()).standings) == units

    took, kept = sorted(time for one in people for time in one.took), sum(len(one.kept) for one in people)
    print(f"\n{len(people)} people of {units} units, {minutes:g} minutes, {kills} kills: {kept} forms acknowledged,")
    print(f"{sum(len(one.told) for one in people)} told that somebody was faster; {len(took) / lasts:.1f} answers a second, half of them within {took[len(took) // 2]:.2f} s")
