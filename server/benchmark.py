"""Processor time of the server for a request, with 6 and with 170 units of 80 criteria. Linux only.

    python server/benchmark.py [--release FOLDER]

FOLDER is a checkout of an earlier release, to compare with.
"""

import os
import random
import re
import socket
import subprocess
import sys
from argparse import ArgumentParser
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import islice
from json import dumps
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import IO
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

import lxml.html

CRITERIA = 80
SIZES = (6, 170)
REPEATS = 5
START = "from covenant_rules_server.command import main; main()"


def write_year(folder: Path, size: int) -> None:
    """Write a bloc in which every unit has reported everything."""
    names = [f"m{number}" for number in range(CRITERIA)]
    units = [f"u{number}" for number in range(size)]
    rule = {"points": 10, "rule": "core.proportional", "with": {"target": 95, "exceed": "stop"}}
    criteria = [{"id": f"c-{name}", "title": name, **rule, "from": {"actual": name}} for name in names]
    covenant = {
        "covenant": "khoi",
        "edition": "2026",
        "title": "Khoi",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {name: {"title": name, "unit": "percent", "low": 0, "high": 100, "decimals": 2} for name in names},
        "contents": [{"id": "1", "title": "1", "points": 10 * CRITERIA, "criteria": criteria}],
    }
    registrations = {"covenant": "khoi", "units": [{"unit": unit, "title": unit} for unit in units]}
    chance = random.Random(1)
    rows = [f"{unit},{name},{chance.randint(6000, 9999) / 100}" for unit in units for name in names]
    (folder / "covenant.yaml").write_text(dumps(covenant, indent=1))
    (folder / "registrations.yaml").write_text(dumps(registrations, indent=1))
    (folder / "reports.csv").write_text("\n".join(["unit,measure,value", *rows]))


@contextmanager
def running(size: int, checkout: Path) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the process id and the links of a server on 127.0.0.1."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = str(listener.getsockname()[1])
    environment = os.environ | {"PYTHONPATH": f"{checkout}/src:{checkout}/server/src", "COVENANT_RULES_DATABASE": ""}
    with TemporaryDirectory() as folder:
        write_year(Path(folder), size)
        command = [
            sys.executable,
            "-c",
            START,
            folder,
            "--data",
            f"{folder}/data",
            "--host",
            "127.0.0.1",
            "--port",
            port,
        ]
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as server:
            try:
                yield server.pid, read_links(server.stdout, Path(folder, "data/links.txt"), size + 2)
            finally:
                server.terminate()


def read_links(output: IO[str], file: Path, count: int) -> dict[str, str]:
    """Return the links of a server that starts. A release before 0.25.0 prints them, and writes no *file*."""
    first = output.readline()
    lines = file.read_text("utf-8").splitlines() if file.exists() else [first, *islice(output, count - 1)]
    return dict(line.split() for line in lines)


class Browser:
    """Somebody who has opened a link."""

    def __init__(self, link: str) -> None:
        self.url = link.partition("/join")[0]
        self.opener = build_opener(ProxyHandler({}), HTTPCookieProcessor())
        path = link.removeprefix(self.url)
        self.send(path, self.fields(path) | {"person": "x"})

    def send(self, path: str, fields: dict[str, str] | None = None, *, multipart: bool = False) -> bytes:
        """Return the answer to a GET, or to a form."""
        request = Request(self.url + path, urlencode(fields).encode() if fields else None)
        if multipart:
            part = '--edge\r\nContent-Disposition: form-data; name="{}"\r\n\r\n{}\r\n'
            request.data = ("".join(part.format(*field) for field in fields.items()) + "--edge--\r\n").encode()
            request.add_header("Content-Type", "multipart/form-data; boundary=edge")
        with self.opener.open(request) as response:
            return response.read()

    def fields(self, path: str) -> dict[str, str]:
        """Return the fields of the largest form of a page."""
        return max((dict(form.form_values()) for form in lxml.html.fromstring(self.send(path)).forms), key=len)


def measure(size: int, checkout: Path) -> dict[str, float]:
    """Return the median milliseconds of each request, sent as the script of that version's page sends it."""
    samples: dict[str, list[float]] = {}
    with running(size, checkout) as (pid, links):

        def spent() -> float:
            threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
            return sum(int(thread.read_text().split()[0]) for thread in threads) / 10**6

        def timed(name: str, send: Callable[..., bytes], *arguments: object, **options: bool) -> bytes:
            start = spent()
            answer = send(*arguments, **options)
            samples.setdefault(name, []).append(spent() - start)
            return answer

        clerk = Browser(links["u0"])
        head = Browser(links["@head"])
        sends_whole_form = b"new FormData(form)" in clerk.send("/static/server.js")
        for number in range(REPEATS):
            form = clerk.fields("/rounds/1/units/u0") | {"value:m0": str(number), "note:m0": ""}
            row = {name: form[name] for name in ("csrfmiddlewaretoken", "value:m0", "note:m0")}
            typed = form if sends_whole_form else row
            preview = timed("preview", clerk.send, "/rounds/1/units/u0/points", typed, multipart=sends_whole_form)
            saved = timed("save", clerk.send, "/rounds/1/units/u0", form, multipart=True)
            timed("home after a save", head.send, "/rounds/1/")
            assert re.search(rb'"total": "(.*?)"', preview)[1] in saved
    return {name: median(times) for name, times in samples.items()}


def main() -> None:
    """Print the table."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--release", type=Path)
    release = parser.parse_args().release
    small, large = (measure(size, Path(__file__).resolve().parents[1]) for size in SIZES)
    earlier = measure(SIZES[1], release.resolve()) if release else {}
    print("| request | 6 units, ms | 170 units, ms | 170 : 6 | 170 : the release |\n|---|---|---|---|---|")
    for name, time in large.items():
        share = f"{time / earlier[name]:.2f}" if earlier else ""
        print(f"| {name} | {small[name]:.1f} | {time:.1f} | {time / small[name]:.2f} | {share} |")


if __name__ == "__main__":
    main()
