"""All units save at once while the server is backed up, killed and started again. The whole storm:

python -m pytest server/tests/test_saves_survive_kills.py -s --units 50 --kills 10 --saves 100 [--postgresql NAME]
"""

from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.client import HTTPException
from threading import Event
from time import sleep
from urllib.parse import urljoin

import pytest

from .processes import Remote

pytestmark = pytest.mark.slow

MEASURES = ("rate", "trees")  # of one form: both are kept, or none


class Clerk(Remote):
    """Sends a broken request again as it was. A note has the number of the one that its writer saw, plus one."""

    def __init__(self, server, unit, name, ended):
        super().__init__(server.url)
        self.unit = unit
        self.name = name
        self.ended = ended
        self.base = urljoin(server.url, "/rounds/1/")
        self.submit(server.links[unit], {"person": name})

    def send(self, url, fields):
        while not self.ended.is_set():
            with suppress(OSError, HTTPException):
                return super().send(url, fields)
            sleep(0.2)
        raise InterruptedError

    def work(self, acknowledged):
        with suppress(InterruptedError):
            while not self.ended.wait(0.2):
                page = self.get(f"units/{self.unit}")
                number = int(page.form()[1]["note:rate"].partition(" ")[0] or 0) + 1
                note = f"{number} {self.name}"
                answer = self.fill(self.unit, dict.fromkeys(MEASURES, number % 100), note, page=page)
                assert answer.status == 200, answer.content
                if "vừa ghi" not in answer.text:
                    acknowledged.append((self.unit, note))


def assert_holds(installation, acknowledged):
    """What is lost, kept twice, or written over something unseen leaves a gap or a double."""
    notes = defaultdict(list)
    for unit, measure, note, person in installation.rows("figure", "unit, measure, note, person"):
        notes[unit, measure].append(note)
        assert note == f"{len(notes[unit, measure])} {person.partition(',')[0]}"
    assert all(notes.get((unit, "rate")) == notes.get((unit, "trees")) for unit, _ in notes)
    assert [(unit, note) for unit, note in acknowledged if note not in notes[unit, "rate"]] == []


def test_what_was_acknowledged_is_kept_once(installation, folder, tmp_path, pytestconfig):
    count, saves, kills = map(pytestconfig.getoption, ("units", "saves", "kills"))
    units = [f"xa-{number}" for number in range(count)]
    for name in ("reports.csv", "awards.yaml"):
        (folder / name).unlink()
    entries = "".join(f"  - {{unit: {unit}, title: {unit}}}\n" for unit in units)
    (folder / "registrations.yaml").write_text(f"covenant: khoi-thu\nunits:\n{entries}", "utf-8")
    server = installation().start(folder)
    ended = Event()
    clerks = [Clerk(server, unit, name, ended) for unit in units for name in "AB"]
    acknowledged = []
    backups = {}
    with ThreadPoolExecutor(len(clerks)) as pool:
        working = [pool.submit(clerk.work, acknowledged) for clerk in clerks]

        def wait_for_saves():
            wanted = len(acknowledged) + saves
            while len(acknowledged) < wanted:
                assert server.process.poll() is None
                assert not [future.result() for future in working if future.done()]
                sleep(0.05)

        try:
            for number in range(kills):
                wait_for_saves()
                backup = tmp_path / f"{number}.sqlite3"
                backups[backup] = list(acknowledged)
                server.run("backup", backup).check_returncode()
                server.kill()
                server.start(folder)
            wait_for_saves()
        finally:
            ended.set()
    for future in working:
        future.result()

    assert_holds(server, acknowledged)
    exported = server.enter("@head").verified().bloc.at("self")
    assert {unit: report.notes["rate"] for unit, report in exported.items()} == dict(
        server.rows("figure", "unit, note")
    )
    elsewhere = installation()
    for backup, before in backups.items():
        elsewhere.run("restore", backup).check_returncode()
        assert_holds(elsewhere, before)
    print(f"\n{count} units, {kills} kills, {len(backups)} backups restored, {len(acknowledged)} forms acknowledged")
