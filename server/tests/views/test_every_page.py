"""Every page opens for every role, in words, and each of its forms can be saved as it is."""

import re
from urllib.parse import urljoin, urlsplit

import pytest
from django.conf import settings
from django.core.cache import cache

from covenant_rules_server.models import Year
from covenant_rules_server.state.snapshots import Snapshot

from ..decree import month_of_work, open_agency
from ..meeting import add_row
from ..people import Bloc, Person, account, upload
from ..publishing import publish

pytestmark = pytest.mark.slow

TABLE = "TT;Nội dung;Điểm\n1;Trồng rừng;60\n2;Dự họp, tùy mức độ vắng mà trừ từ 1 đến 3 điểm;40"
FOREST = {"way": "assigned", "counted_in": "ha", "better": "higher", "adds_up": "sum", "below": "proportion"}
NOT_SAVED = ("next-year", "remove", "restore", "backups", "password", "people", "confirm")


def first_year():
    head = account("truong", (None, "board", ""))
    bloc = head.open_year("Cụm", covenant=upload("bang.csv", TABLE))
    head.change("setup/units", {"names": "Xã An\nXã Bình\nXã Mới"})
    head.change("setup/criteria/1", FOREST)
    head.change("setup/classes", {"name-0": "Loại tốt", "least-0": "30", "name-1": "Loại kém"})
    head.change("setup/awards", {"name": "Cờ thi đua", "class": "loai-loai-tot", "passes": "> 50 %", "order": "rank"})
    head.change("setup/elections", {"name": "Cụm trưởng"})
    for unit in ("xa-an", "xa-binh"):
        head.fill(unit, {"2": "35"}, "theo sổ")
    head.fill("xa-an", {"agreed:1": "50"}, "hội nghị")
    publish(head, bloc)
    return head, bloc


def copied_year():
    head, bloc = first_year()
    head.post("next-year")
    return head, Bloc(Year.objects.get(previous=bloc.year))


def year_with_a_merger():
    head, bloc = first_year()
    head.change("setup/units/xa-moi/merger", {"former:xa-binh": "on"})
    return head, bloc


def year_under_the_decree():
    head, agency = open_agency(leaders="Lan")
    head.change("setup/units/lan/staff", {"nobody": "on"})
    add_row(head, "groups", group="to-chuc-tot", unit="an")
    for month in agency.year.rounds.exclude(period=""):
        head.at(month).submit("units/an", month_of_work(month.period[1:], 10), having="seen")
    publish(head, agency)
    return head, agency


def walk(person, start, skipped_rounds):
    """Yield each page that links lead to from *start*. Of pages that differ only in a number or query, one is enough."""
    waiting, seen = list(start), set()
    while waiting:
        url = waiting.pop()
        kind = url if "section=" in url else re.sub(r"(?<=members/)\d+|(?<=criteria/\d)\..*", "", urlsplit(url).path)
        if kind in seen or url.startswith(skipped_rounds):
            continue
        seen.add(kind)
        cache.clear()  # these people are faster than the limit on requests allows
        page = person.get(url)
        assert page.status in (200, 403), (url, page.status)
        if page.status == 200 and b"<main" in page.content[:200_000] and "html" in page.headers["Content-Type"]:
            yield page
            links = (urljoin(url, link).partition("#")[0] for link in page.main.xpath("//a/@href"))
            waiting += [
                link for link in links if link.startswith("/") and "/export" not in link and "name=" not in link
            ]


@pytest.mark.parametrize("opening", [first_year, copied_year, year_with_a_merger, year_under_the_decree])
def test_every_page_opens_in_words_and_saves_unchanged(any_database, database, opening):
    head, bloc = opening()
    unit = next(iter(Snapshot.of(bloc.round).rules.titles))
    roles = {
        "clerk": (bloc.year, "unit", unit),
        "appraiser": (bloc.year, "appraiser", ""),
        "admin": (None, "admin", ""),
    }
    people = {"head": head, "visitor": Person(), "board": account("ban", (None, "board", ""))}
    people |= {name: account(name, role) for name, role in roles.items()}
    # One month stands for the twelve, and last year was walked as a first year.
    others = (round_ for year in Year.objects.all() for round_ in year.rounds.all())
    skipped = tuple(
        f"/rounds/{other.pk}/" for other in others if other.period not in ("", "t1") or other.year != bloc.year
    )
    only_overview = [round_ for round_ in bloc.year.rounds.all() if round_ != bloc.round]
    skipped += tuple(f"/rounds/{other.pk}/{page}" for other in only_overview for page in ("setup", "facts", "history"))

    for language in ("vi", "en"):
        for role, person in people.items():
            person.client.cookies[settings.LANGUAGE_COOKIE_NAME] = language
            for page in walk(person, ["/years", "/results", f"/rounds/{bloc.round.pk}/"], skipped):
                assert language == "vi" or "Tháng 1" not in page.main.xpath("string(//nav[@class='year'])")
                if language == "vi":
                    save_forms(person, page, role)


def save_forms(person, page, role):
    for form in page.main.xpath(".//form[@method='post']"):
        action = urljoin(page.url, form.action or "")
        if not urlsplit(action).path.endswith(NOT_SAVED) and not re.search("/results/|/members", action):
            answer = person.post(action, dict(form.form_values()))
            assert answer.status < 500, (role, action)
