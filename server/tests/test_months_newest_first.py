"""Years that 0.26.0 stored with their months listed from December to January.

In the first, An, Bình and Chi have 98, 94 and 60 points from January to March, and 98, 94 and 92 in July. Those months
and the first quarter are published. Each team has one A, and Bình moves from An's team to Chi's under `@t12..t7`.
The second has a merger "from the first period", which was stored as December. In the third, the year counts periods,
and months have classes beside only three quarters. January is published in both.
"""

import gzip
import sqlite3
from contextlib import closing

import covenant_rules as cr
import pytest
from django.contrib.auth.hashers import PBKDF2PasswordHasher

from .conftest import SMALL
from .monthly import CHANGED
from .pages import PASSWORD
from .processes import Remote

pytestmark = pytest.mark.slow

CLASSED, MERGED, REFUSED = 1, 2, 3


class Stored:
    def __init__(self, server):
        server.data.mkdir()
        file = server.data / "year.sqlite3"
        file.write_bytes(gzip.decompress((SMALL.parent / "newest-first-0.26.0.sqlite3.gz").read_bytes()))
        with closing(sqlite3.connect(file)) as database:
            password = PBKDF2PasswordHasher().encode(PASSWORD, "salt", iterations=1)
            database.execute("UPDATE covenant_rules_server_member SET password = ?", [password])
            database.commit()
        self.server = server.start()
        self.head = Remote(server.url)
        self.head.sign_in("truong")
        self.rounds = {(year, period): key for key, year, period in server.rows("round", "id, year_id, period")}

    def at(self, year, period=""):
        self.head.base = f"{self.server.url}/rounds/{self.rounds[year, period]}/"
        return self.head

    def publication(self, year, period):
        published = self.server.rows("publication", "id, round_id")
        return f"/results/{max(key for key, round_ in published if round_ == self.rounds[year, period])}"

    def verified(self, year, period):
        return cr.verify(self.head.get(f"{self.publication(year, period)}/record").content).standings

    def is_outdated(self, year, period):
        return CHANGED in self.head.get(self.publication(year, period)).text


@pytest.fixture
def stored(any_database, installation):
    return Stored(installation())


def test_the_year_opens_and_verifies_and_a_changed_january_is_noticed(stored):
    published = ("t1", "q1", "t7")
    classes = [cr.conclude(stored.verified(CLASSED, period)).classes["binh"] for period in published]
    assert classes == ["b", "b", "a"]

    # A new edition leaves what is published, and puts the rounds in order.
    page = stored.at(CLASSED).submit("setup/awards", {"name": "Giấy khen"})
    if "/setup/changes" in page.url:
        stored.head.submit(page)
    rounds = sorted(stored.server.rows("round", "year_id, position, id, period"))
    assert [period for year, *_, period in rounds if year == CLASSED][:5] == ["t1", "t2", "t3", "q1", "t4"]
    assert [stored.is_outdated(CLASSED, period) for period in published] == [False, False, False]

    stored.at(CLASSED, "t1").submit("units/chi", {"reason": "ghi nhầm"}, having="send-back")
    stored.head.fill("chi", {"2@t1": "65"}, "theo sổ")
    assert [stored.is_outdated(CLASSED, period) for period in published] == [True, True, False]

    stored.head.approve("chi")
    stored.head.publish()
    assert stored.verified(CLASSED, "t1")["chi"].total == 95


def test_a_merger_from_the_first_listed_month_opens_to_be_mended(stored):
    assert stored.verified(MERGED, "t1")["an"].total == 98
    assert "không có trong danh sách đơn vị" in stored.at(MERGED, "t1").get().text

    texts = stored.at(MERGED).get("setup/texts").form()[1]
    review = stored.head.submit("setup/texts", {"registrations": texts["registrations"].replace("t12", "t1")})
    stored.head.submit(review)

    assert "không có trong danh sách đơn vị" not in stored.at(MERGED, "t1").get().text


def test_a_year_whose_count_of_periods_is_refused_opens(stored):
    assert stored.verified(REFUSED, "t1")["an"].total == 98
    assert "Không rõ điều kiện này đếm" in stored.at(REFUSED).get().text
