"""A bloc of communes whose head sets it up and appraises it on the pages, for tests of acts and later changes."""

import json
from contextlib import contextmanager
from itertools import count
from random import Random

from django.db import transaction

from covenant_rules_server.state import results
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .people import account, upload

WORK, LATE, FOREST = "Nhiệm vụ", "Báo cáo chậm", "Trồng rừng"
ASSIGNED = {"way": "assigned", "counted_in": "ha", "better": "higher", "adds_up": "sum", "below": "proportion"}
SERIAL = count()


def seeds(pytestconfig):
    """Yield a generator for each seed that `--first-seed` and `--edited-years` ask for; undo what was done with it."""
    first = pytestconfig.getoption("first_seed")
    for seed in range(first, first + pytestconfig.getoption("edited_years")):
        print("seed", seed)
        with undone():
            yield Random(seed)


@contextmanager
def undone():
    savepoint = transaction.savepoint_create()
    try:
        yield
    finally:
        transaction.savepoint_rollback(savepoint)
        clear_caches()


def table(rows):
    lines = (f"{number};{title};{points}" for number, (title, points) in enumerate(rows.items(), 1))
    return upload("bang.csv", "\n".join(["TT;Nội dung;Điểm", *lines]))


class Communes:
    """Works in the year-end round, or in the *period* that is chosen. Rows are named by their titles."""

    def __init__(self, rows, units="abc", period=""):
        self.head = account(f"truong-{next(SERIAL)}", (None, "board", ""))
        rhythm = {"rhythm": period[0]} if period else {}
        self.bloc = self.head.open_year("Cụm xã", covenant=table(rows), edition="2025", **rhythm)
        self.year = self.bloc.year
        self.units = [f"xa-{letter}" for letter in units]
        self.work_in(period)
        self.change("units", {"names": "\n".join(f"Xã {letter.upper()}" for letter in units)})

    def work_in(self, name=""):
        """Choose a round by its period or kind."""
        rounds = self.year.rounds
        self.round = rounds.filter(period=name).exclude(period="").first() or rounds.get(kind=name or "final")
        self.period = self.round.period
        self.head.at(self.round)
        return self.head

    def now(self):
        return Snapshot.of(self.round)

    def row(self, title):
        rules = Snapshot.of(self.year.final_round()).rules
        return [row for row in rules.bloc.covenant.criteria if row.title.vi == title][-1]

    def key(self, title, prefix=""):
        """Return the key of a row's figure, of its agreed points, or of the waiver of its last line."""
        row = self.row(title)
        *_, line = row.lines
        name = {"": next(iter(line.measures), ""), "agreed": f"agreed:{row.id}", "waiver": f"waiver:{line.id}"}[prefix]
        return f"{name}@{self.period}" if self.period else name

    def change(self, path, typed):
        """Edit the set-up and apply it. Return the text of the proposal, without its folded part."""
        page = self.head.submit(f"setup/{path}", typed)
        told = ""
        for _press in range(2):
            if "/setup/changes" in page.url:
                told = " ".join(page.main.find(".//form").text_content().split())
                page = self.head.submit(
                    page, dict.fromkeys(page.main.xpath(".//select[contains(@name, ':')]/@name"), "~")
                )
        assert page.url.endswith("/setup"), (path, page.text[:900])
        return told

    def edit(self, title, **typed):
        return self.change(f"criteria/{self.row(title).id}", typed)

    def set_targets(self, title, targets):
        registrations = Snapshot.of(self.year.final_round()).rules.definition("registrations")
        for entry in registrations["units"]:
            if entry["unit"] in targets:
                entry.setdefault("targets", {})[self.row(title).id] = {"target": targets[entry["unit"]]}
        return self.change("texts", {"registrations": json.dumps(registrations, ensure_ascii=False)})

    def targets(self, unit):
        registration = Snapshot.of(self.year.final_round()).rules.registrations[unit]
        return sorted(registration.targets.values())

    def merge(self, successor, former, **typed):
        return self.change(f"units/{successor}/merger", {f"former:{former}": "on", **typed})

    def send_back(self, unit):
        return self.head.post(f"units/{unit}/send-back", {"reason": "ghi nhầm"})

    def fill(self, unit, values):
        if self.progress(unit).is_closed:
            self.send_back(unit)
        page = self.head.fill(unit, values, f"theo sổ {next(SERIAL)}")
        assert "Đã lưu" in page.text, page.text[:900]
        assert not page.main.xpath(".//p[@data-problem]/text()")
        return page

    def progress(self, unit):
        return progress_of_all(self.now())[unit]

    def total(self, unit):
        return results.scorecard(self.now(), unit).total.exact

    def approve(self):
        return self.head.approve(*progress_of_all(self.now()))

    def publish(self):
        self.approve()
        page = self.head.publish()
        assert "/results/" in page.url, page.text[:900]
        return page.url

    def decide(self, unit, title):
        page = self.head.get("facts?section=decided")
        (chosen,) = page.main.xpath(f".//select[@name='decided-class']/option[.='{title}']/@value")
        typed = {"unit": unit, "class": chosen, "authority": "Hội nghị", "because": "biểu quyết"}
        page = self.head.submit(page, {f"decided-{name}": text for name, text in typed.items()}, having="decided-unit")
        assert "Đã lưu" in page.text, page.text[:900]

    def classes(self):
        return {unit: title.vi for unit, title in results.classes(self.now()).items()}

    def clerk(self, unit):
        return account(f"can-bo-{next(SERIAL)}", (self.year, "unit", unit)).at(self.round)
