"""An office that rates its staff each month, by its own table of 30 and 70 points."""

import covenant_rules as cr

from covenant_rules_server.models import Publication
from covenant_rules_server.state import results
from covenant_rules_server.state.progress import participants
from covenant_rules_server.state.snapshots import Snapshot

from .people import account, upload

TABLE = "TT;Nội dung;Điểm\n1;Ý thức;30\n2;Nhiệm vụ;70"
JANUARY = {"an": 98, "binh": 94, "chi": 88, "dung": 81, "em": 60}
CHANGED = "Có thay đổi sau lần công bố"


def class_rows(prefix="period-", top="90", percent="20"):
    """Return the fields of the classes A from *top* points, B from 70, and C."""
    rows = {"name-0": "A", "least-0": top, "percent-0": percent, "name-1": "B", "least-1": "70", "name-2": "C"}
    return {prefix + name: value for name, value in rows.items()}


class Office:
    def __init__(self, names=JANUARY, rhythm="t", edition="2025", classes=None):
        self.head = account(f"truong-{Publication.objects.count()}", (None, "board", ""))
        answers = {"rhythm": rhythm, "rates_persons": "True", "edition": edition}
        self.bloc = self.head.open_year("Văn phòng", covenant=upload("bang.csv", TABLE), **answers)
        self.year = self.bloc.year
        self.head.change("setup/units", {"names": "\n".join(name.title() for name in names)})
        if classes:
            self.head.change("setup/classes", classes)

    def round(self, period=""):
        return self.year.rounds.get(period=period)

    def at(self, period=""):
        return self.head.at(self.round(period))

    def snapshot(self, period=""):
        return Snapshot.of(self.round(period))

    def fill(self, period, totals, keys=("1", "2"), first=30):
        for unit, total in totals.items():
            values = {f"{keys[0]}@{period}": str(first), f"{keys[1]}@{period}": str(total - first)}
            page = self.at(period).fill(unit, values, f"theo sổ {total}")
            assert not page.main.find_class("wrong"), page.text

    def approve(self, period=""):
        return self.at(period).approve(*participants(self.snapshot(period)))

    def close(self, period, totals=(), **table):
        """Enter *totals*, approve everybody and publish; return the page of the publication."""
        self.fill(period, dict(totals), **table)
        self.approve(period)
        page = self.at(period).publish()
        assert "/results/" in page.url, page.text
        return page

    def correct(self, period, unit, total):
        self.at(period).submit(f"units/{unit}", {"reason": "ghi nhầm"}, having="send-back")
        self.fill(period, {unit: total})

    def record(self, period=""):
        return bytes(Publication.objects.filter(round=self.round(period)).last().record)

    def published(self, period=""):
        """Return each total and class that the latest record of a round verifies to."""
        return outcome(cr.verify(self.record(period)).standings)

    def today(self, period=""):
        """Return each total and class that the library gives now, from the texts and figures of the whole year."""
        bloc, stage = results.current_bloc(self.snapshot())
        return outcome(cr.score(bloc, stage=stage, period=period or None))


def outcome(standings):
    conclusions = cr.conclude(standings)
    titles = {unit: name and conclusions.policy.title(name).vi for unit, name in conclusions.classes.items()}
    return {result.unit: (result.total, titles[result.unit]) for result in standings if result.card.is_classified}
