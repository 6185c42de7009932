"""Processor time of each page of a monthly year under Decree 335, with 300 people, posts and decisions.

    python server/benchmark_monthly.py [--people NUMBER] [--calls]

The server runs in this process, on SQLite. A page is timed as it first opens after the step before it, and again.
With `--calls`, thousands of function calls under cProfile stand in place of the seconds.
"""

import cProfile
import pstats
import random
import re
import shutil
import sys
import time
from argparse import ArgumentParser
from collections.abc import Callable
from functools import partial
from importlib.resources import files
from json import dumps
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import covenant_rules as cr

from covenant_rules_server.environment import configure

STAFF_OF_LEADER = 14
ONE_IN = 10  # of the people has agreed points
MONTHS = [f"t{number}" for number in range(1, 13)]
COMMON_POINTS = {f"1.{number}": 5 if number <= 2 else 2.5 for number in range(1, 11)}  # noqa: PLR2004


def write_year(folder: Path, size: int) -> None:
    """Write an agency in which everybody has reported every month. One in fifteen leads the next fourteen."""
    starter = Path(str(files("covenant_rules_server") / "starters/nghi-dinh-335"))
    shutil.copy(starter / "covenant.yaml", folder)
    people = [f"p{number}" for number in range(size)]
    staff = {people[at]: people[at + 1 : at + 1 + STAFF_OF_LEADER] for at in range(0, size, STAFF_OF_LEADER + 1)}
    units = [{"unit": name, "title": name, "post": "lanh-dao" if name in staff else "chuyen-mon"} for name in people]
    (folder / "registrations.yaml").write_text(dumps({"covenant": "nghi-dinh-335", "units": units}))
    failing = {"from": "cap-duoi", "take": "points", "period": "each", "is": "< 50", "over": "sum"}
    links = {"sources": {"cap-duoi": {"path": ".", "match": staff}}, "figures": {"failing": failing}}
    (folder / "links.yaml").write_text(dumps(links))
    classes = [{"id": "a", "title": "A", "points": ">= 90"}, {"id": "b", "title": "B", "points": "< 90"}]
    awards: dict[str, Any] = {
        "covenant": "nghi-dinh-335",
        "compare": "rounded",
        "classes": classes,
        "periods": [{"classes": classes}],
    }
    decision = {"unit": "p2", "class": "b", "authority": "Hội nghị", "because": "biểu quyết"}
    awards["facts"] = {"decided": [decision, decision | {"period": "t1"}]}
    (folder / "awards.yaml").write_text(dumps(awards))
    chance = random.Random(1)
    rows = ["unit,measure,value,note"]
    for place, name in enumerate(people):
        if place % ONE_IN == 0:  # a meeting agreed on one of its rows, in January or in February
            rows.append(f"{name},agreed:1.1@{MONTHS[place // ONE_IN % 2]},4,họp cơ quan")
        for month in MONTHS:
            values: dict[str, Any] = {key: most - chance.randrange(3) / 4 for key, most in COMMON_POINTS.items()}
            done = chance.randint(16, 20)
            sums = {"assigned": 20, "done": done, "undone": 20 - done, "good": done, "timely": done - 1}
            values |= {f"work.{key}": count for key, count in sums.items()}
            values |= {"organised": "có", "united": "có"} if name in staff else {}
            rows += [f"{name},{key}@{month},{value}," for key, value in values.items()]
    (folder / "reports.csv").write_text("\n".join(rows), "utf-8")


def timed(work: Callable[[], Any]) -> tuple[float, Any]:
    """Return the processor seconds of *work*, or its thousands of calls, and its result."""
    if "--calls" in sys.argv:
        profile = cProfile.Profile()
        result = profile.runcall(work)
        return pstats.Stats(profile).total_calls / 1000, result  # type: ignore[attr-defined]
    start = time.process_time()
    result = work()
    return time.process_time() - start, result


class Browser:
    """Somebody who has opened a shared link."""

    def __init__(self, key: str) -> None:
        from django.test import Client  # noqa: PLC0415  (Django must be configured first)

        self.client = Client()
        self.client.post(f"/join/{key}", {"person": "x"})

    def open(self, name: str, url: str) -> str:
        """Print the times of a page, and return it."""
        (first, response), (again, _response) = (timed(partial(self.client.get, url)) for _time in range(2))
        assert response.status_code == 200, (name, response.status_code)  # noqa: PLR2004
        print(f"| {name} | {first:.2f} | {again:.2f} |", flush=True)
        return str(response.getvalue().decode(errors="replace"))

    def send(self, name: str, url: str, page: str, /, **fields: object) -> str:
        """Print the time of a form of a *page*, and return where it leads."""
        seen = dict(re.findall(r'name="(seen|reviewed)" value="([^"]+)"', page))
        seconds, response = timed(partial(self.client.post, url, seen | fields | {"asked": "1"}))
        assert response.status_code == 302, (name, response.status_code)  # noqa: PLR2004
        print(f"| {name} | {seconds:.2f} | |", flush=True)
        return str(response.url)


def close_round(head: Browser, name: str, url: str, people: list[str]) -> str:
    """Approve everybody, publish, and return the address of the publication."""
    head.send(f"{name}: approve all", f"{url}approve", head.open(f"{name}: first page", url), unit=people)
    summary = head.send(f"{name}: publish", f"{url}publish", head.open(f"{name}: page before publishing", url))
    assert "/results/" in summary, name
    head.open(f"{name}: publication", summary)
    return summary


def measure(folder: Path) -> None:
    """Import the year, close two months and the year, and add a person."""
    from django.core.management import call_command  # noqa: PLC0415

    from covenant_rules_server.services import accounts, folders, rounds  # noqa: PLC0415
    from covenant_rules_server.state.snapshots import Snapshot  # noqa: PLC0415

    call_command("upgrade", verbosity=0)
    seconds, (year, _notices) = timed(lambda: folders.take_folder(cr.load(folder), folder))
    print(f"| import | {seconds:.2f} | |", flush=True)
    rules = Snapshot.of(year.final_round()).rules
    rounds.add_rounds(year, rules, ["period"])
    urls = {round_.period: f"/rounds/{round_.pk}/" for round_ in year.rounds.all()}
    keys = accounts.link_keys(year)
    head, clerk, leader = (Browser(keys[name]) for name in ("@head", "p1", "p0"))
    people = list(rules.titles)

    clerk.open("a clerk's first page", urls["t1"])
    form = clerk.open("a clerk's form", f"{urls['t1']}units/p1")
    clerk.send("saving it", f"{urls['t1']}units/p1", form, **{"value:1.1@t1": "4"})
    leader.open("a leader's form", f"{urls['t1']}units/p0")
    summary = close_round(head, "January", urls["t1"], people)
    clerk.open("a clerk's account", f"{summary}/units/p1")
    head.open("list of papers", f"{urls['t1']}papers")
    head.open("minutes", f"{urls['t1']}papers?name=bien-ban.docx&asked=1")
    close_round(head, "February", urls["t2"], people)
    for page in ("setup", "setup/classes", "setup/units/p1", "facts", "members", "history"):
        head.open(page, urls["t3"] + page)
    clerk.open("a clerk's year-end form", f"{urls['']}units/p1")
    close_round(head, "year-end", urls[""], people)
    form = head.open("setup/units", f"{urls['t3']}setup/units")
    review = head.send("adding a person", f"{urls['t3']}setup/units", form, names="Phong Lan", post="chuyen-mon")
    head.send("applying it", review, head.open("its review", review))
    head.open("first page after that", urls["t3"])


def main() -> None:
    """Print the table."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--people", type=int, default=300)
    parser.add_argument("--calls", action="store_true")
    size = parser.parse_args().people
    with TemporaryDirectory() as data, TemporaryDirectory() as folder:
        configure(Path(data), None)
        write_year(Path(folder), size)
        print("| step | seconds | again |\n|---|---|---|")
        measure(Path(folder))


if __name__ == "__main__":
    main()
