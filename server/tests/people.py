"""Blocs and their people, within the process of the tests."""

from io import BytesIO
from urllib.parse import urljoin

import covenant_rules as cr
import docx
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from covenant_rules_server.models import Figure, Member, Membership, Year
from covenant_rules_server.services import accounts, folders
from covenant_rules_server.state import results
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .pages import PASSWORD, Page, Visitor
from .raw_ids import raw_ids

UNITS = ("xa-a", "xa-b", "xa-c")
ANSWERS = {"edition": "2026", "rates_persons": "False"}


class Person(Visitor):
    def __init__(self):
        self.client = Client()

    def send(self, url, fields):
        response = self.client.get(url) if fields is None else self.client.post(url, fields)
        if response.status_code == 302:
            return self.send(urljoin(url, response.url), None)
        page = Page(url, response.status_code, response.headers, response.getvalue())
        raw = raw_ids(page.content)
        assert not raw, f"{url} shows ids or keys: {raw}"
        return page

    def at(self, round_):
        self.base = f"/rounds/{round_.pk}/"
        return self

    def open_year(self, title, starter="", **typed):
        page = self.submit(f"/years/new?starter={starter}", {**ANSWERS, "title": title, **typed})
        assert "/setup" in page.url, page.text
        bloc = Bloc(Year.objects.latest("pk"))
        self.at(bloc.round)
        return bloc

    def change(self, path, typed=None, renames=None):
        """Send a form of the set-up, and apply the proposal if it makes one."""
        page = self.submit(path, typed)
        if renames:
            page = self.submit(page, renames)
        if "/setup/changes" in page.url:
            page = self.submit(page)
        assert page.url.endswith("/setup"), (path, page.text)
        return page


def account(name, *roles):
    """Return somebody who is signed in, with roles given as (year, role, unit)."""
    member = Member(name=name, full_name=name.title())
    member.set_password(PASSWORD)
    member.save()
    for year, role, unit in roles:
        Membership.objects.create(member=member, year=year, role=role, unit=unit)
    person = Person()
    person.client.force_login(member)
    return person


class Bloc:
    def __init__(self, year, notices=()):
        self.year = year
        self.notices = " ".join(notices)
        self.round = year.final_round()

    @classmethod
    def from_folder(cls, folder):
        """Take a folder, whose head then says that it rates units."""
        year, notices = folders.take_folder(cr.load(folder), folder)
        year.rates_persons = bool(year.rates_persons)
        year.save()
        return cls(year, notices)

    def enter(self, member):
        person = Person()
        person.client.post(f"/join/{accounts.link_keys(self.year)[member]}", {"person": f"Người của {member}"})
        return person.at(self.round)

    def set(self, **settings):
        """Change settings on their page."""
        assert "Đã lưu" in self.enter("@head").submit("setup/settings", settings).text

    def total(self, unit, stage="final"):
        return results.scorecard(Snapshot.of(self.round), unit, stage).total.exact

    def progress(self, unit):
        return progress_of_all(Snapshot.of(self.round))[unit]

    def statuses(self):
        return [progress.status for progress in progress_of_all(Snapshot.of(self.round)).values()]

    def awards(self):
        return {award.unit: award.name for award in cr.conclude(results.standings(Snapshot.of(self.round))).awards}

    def figure(self, unit, key):
        return Figure.objects.filter(round=self.round.holder_id, unit=unit, measure=key).last()


def edit(path, old, new):
    text = path.read_text("utf-8")
    assert old in text
    path.write_text(text.replace(old, new), "utf-8")


def upload(name, content):
    return SimpleUploadedFile(name, content.encode() if isinstance(content, str) else content)


def word_table(scores=None, *, first=()):
    """Return a made-up scoring table of 100 points as Word has it; *scores* fill its column of self-scores."""
    tasks = [*first, ("Thu ngân sách", 40 - sum(points for _, points in first)), ("Cải cách hành chính", 30)]
    rows = [("I", "Nhiệm vụ chính trị", 70), *((f"1.{place}", *task) for place, task in enumerate(tasks, 1))]
    rows += [("II", "Phong trào thi đua", 30), ("2.1", "Phát động phong trào", 20), ("2.2", "Chế độ báo cáo", 10)]
    document = docx.Document()
    table = document.add_table(0, 4)
    filled = [(*row, (scores or {}).get(row[0], "")) for row in [*rows, ("", "Tổng cộng", 100)]]
    for row in [("TT", "Nội dung", "Điểm chuẩn", "Điểm tự chấm"), *filled]:
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = str(text)
    stream = BytesIO()
    document.save(stream)
    return stream.getvalue()
