"""Once a juror could read a rival's mark, it changes none of its own. Until then it may, and the appraiser always."""

import json
import re
from datetime import timedelta
from itertools import count
from random import Random

import pytest
import yaml
from django.utils.timezone import localdate

from covenant_rules_server.models import Figure, Publication, Round, Sheet, Year

from .people import account
from .sample_years import UNITS, open_sample
from .uploaded_tables import lose_plugin, table

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]

MARKS = {"xa-a": "28", "xa-b": "17", "xa-c": "19"}  # what each juror gives, of 30
ASKED_AGAIN = "sẽ được hỏi lại"


class Marked:
    """A bloc whose second row is cross-scored. All but a *late* juror have marked, and the office has filled in."""

    def __init__(self, late=None, round_kind=Round.Kind.FINAL):
        self.head = account("thu-ky", (None, "admin", ""))
        self.bloc = self.head.open_year("Khối", covenant=table("Nhiệm vụ;70;", "Phối hợp;30;"))
        self.head.change("setup/units", {"names": "Xã A\nXã B\nXã C"})
        self.head.change("setup/criteria/2", {"way": "crossed"})
        round_, _is_new = self.bloc.year.rounds.get_or_create(kind=round_kind)
        self.head.at(round_)
        self.jurors = {unit: account(unit, (self.bloc.year, "unit", unit)).at(round_) for unit in MARKS}
        for juror, mark in MARKS.items():
            if juror != late:
                self.jurors[juror].submit("cross-scores", {f"value:{unit}/cham-2-{juror}": mark for unit in MARKS})
            self.head.fill(juror, {"1": "60"}, "theo sổ")

    def mark(self, unit, value, row="2"):
        """Let the first unit try to mark another, and return the mark that stands afterwards."""
        self.jurors["xa-a"].submit("cross-scores", {f"value:{unit}/cham-{row}-xa-a": value})
        figure = Figure.objects.filter(unit=unit, measure=f"cham-{row}-xa-a", stage="self").last()
        return figure and figure.value

    def reads_rivals(self):
        return MARKS["xa-b"] in self.jurors["xa-a"].get("units/xa-a").main.xpath(
            ".//b[contains(@class, 'value')]/text()"
        )

    def appraise(self, *units):
        for unit in units:
            self.head.fill(unit, then="appraise")

    def send_back(self, unit):
        self.head.submit(f"units/{unit}", {"reason": "xem lại"}, having="send-back")

    def publish(self):
        self.head.approve(*MARKS)
        assert "/results/" in self.head.publish().url

    def propose_points(self, points):
        return self.head.submit("setup/criteria/2", {"points": points})


def test_a_juror_who_could_read_nothing_yet_corrects_its_mark_after_the_form_is_sent_back():
    year = Marked()
    year.appraise("xa-b")
    assert year.mark("xa-b", "20") == "28"
    year.send_back("xa-b")
    year.appraise("xa-c")  # both forms were appraised now, but never at the same time

    assert (year.reads_rivals(), year.mark("xa-b", "20")) == (False, "20")


def test_only_the_appraiser_mends_a_mark_that_is_fixed_and_says_why():
    year = Marked()
    year.appraise("xa-b", "xa-c")
    year.send_back("xa-b")
    assert (year.reads_rivals(), year.mark("xa-b", "2")) == (True, "28")

    assert "Ghi lý do" in year.head.fill("xa-b", {"cham-2-xa-a": "21"}).text
    year.head.fill("xa-b", {"cham-2-xa-a": "21"}, "đơn vị báo ghi nhầm")
    assert year.bloc.total("xa-b") == 60 + (21 + 19) / 2


def test_a_late_juror_gives_its_first_mark_until_the_publication():
    year = Marked(late="xa-a")
    year.appraise(*MARKS)
    year.send_back("xa-b")
    assert (year.reads_rivals(), year.mark("xa-b", "20")) == (False, "20")

    year.head.fill("xa-c", {"cham-2-xa-a": "15"}, "đơn vị không chấm")
    year.publish()
    year.send_back("xa-c")
    assert (year.reads_rivals(), year.mark("xa-c", "2")) == (True, None)
    assert "Chấm chéo cho" not in year.jurors["xa-a"].get("").text


def test_a_unit_and_a_row_that_come_after_a_publication_get_their_first_marks():
    year = Marked()
    year.publish()
    year.head.change("setup/units", {"names": "Xã D"})
    assert [year.mark("xa-d", "20"), year.mark("xa-d", "2"), year.mark("xa-b", "2")] == ["20", "20", "28"]

    year.head.change("setup/upload", {"covenant": table("Nhiệm vụ;70;", "Phối hợp;30;", "Giao lưu;10;")})
    year.head.change("setup/criteria/3", {"way": "crossed"})
    year.jurors["xa-b"].submit("cross-scores", {"value:xa-a/cham-3-xa-b": "7,25"})
    assert "7,25" not in year.jurors["xa-a"].get("units/xa-a").text
    assert [year.mark("xa-b", "9", row="3"), year.mark("xa-b", "2")] == ["9", "28"]


def test_marks_stay_fixed_when_a_unit_is_added_and_the_units_get_other_ids():
    year = Marked()
    year.appraise(*MARKS)
    year.head.change("setup/units", {"names": "Xã D"})
    registrations = yaml.safe_load(year.head.get("setup/texts").form("covenant")[1]["registrations"])
    covenant = year.head.get("setup/texts").form("covenant")[1]["covenant"]
    registrations["units"][1]["unit"] = "moi"
    renamed = {"registrations": json.dumps(registrations), "covenant": covenant.replace("juror: xa-b", "juror: moi")}
    year.head.change("setup/texts", renamed)

    assert year.mark("moi", "2") == "28"


def test_a_proposal_names_the_shown_marks_that_it_asks_again_and_those_that_it_keeps():
    year = Marked()
    year.publish()
    proposal = year.propose_points("20")
    assert f"“Phối hợp”: 2 điểm chấm chéo đã chốt của Xã A {ASKED_AGAIN}" in proposal.text
    assert "từ 30 thành 20, còn 4 điểm chấm chéo của Xã B, Xã C vẫn giữ nguyên số" in proposal.text

    year.head.submit(proposal)
    assert [year.mark("xa-b", "18"), year.mark("xa-b", "2")] == ["18", "18"]


def test_more_points_open_no_mark_and_the_proposal_names_them():
    year = Marked()
    year.appraise(*MARKS)
    proposal = year.propose_points("40")
    assert "“Phối hợp”: điểm chuẩn đổi từ 30 thành 40, còn 6 điểm chấm chéo" in proposal.text
    assert ASKED_AGAIN not in proposal.text

    year.head.submit(proposal)
    assert year.mark("xa-b", "38") == "28"


def test_a_proposal_says_nothing_of_marks_that_it_leaves_alone():
    year = Marked()
    year.appraise(*MARKS)

    assert "điểm chấm chéo" not in year.head.submit("setup/criteria/1", {"points": "75"}).text


def test_a_proposal_says_nothing_of_the_marks_of_a_published_review():
    year = Marked(round_kind=Round.Kind.MIDYEAR)
    year.publish()

    assert "điểm chấm chéo" not in year.propose_points("20").text


def test_marks_stay_fixed_and_shown_when_their_edition_no_longer_loads():
    year = Marked()
    year.appraise(*MARKS)
    marked_under = Sheet.objects.last()
    year.head.change("setup/criteria/1", {"points": "75"})
    year.send_back("xa-b")
    lose_plugin(marked_under)

    assert (year.reads_rivals(), year.mark("xa-b", "2")) == (True, "28")


class Drawn:
    """A year in which each mark has a note of its own, by which a page shows that it was read."""

    def __init__(self, random):
        self.random = random
        self.period = random.choice(["", "t1"])
        self.sample = open_sample("bloc with months" if self.period else "bloc")
        self.round = self.sample.rounds[self.period]
        self.people = {name: person.at(self.round) for name, person in self.sample.people.items()}
        self.suffix = f"@{self.period}" if self.period else ""
        self.numbers = count()
        self.has_read = set()
        self.tried_after_reading = 0

    def mark(self, juror, units):
        before = Figure.objects.count()
        key = f"mark-{juror}{self.suffix}"
        typed = {f"value:{unit}/{key}": str(self.random.randrange(41)) for unit in units}
        notes = {f"note:{unit}/{key}": f"lời-của-{juror}-{next(self.numbers)}" for unit in units}
        self.people[juror].submit("cross-scores", typed | notes)
        if juror in self.has_read:
            self.tried_after_reading += 1
            assert Figure.objects.count() == before, f"{juror} marks after it has read a rival's mark"

    def read(self, juror):
        pages = [
            f"units/{juror}",
            *(f"/results/{pk}/record" for pk in Publication.objects.values_list("pk", flat=True)),
        ]
        texts = [self.people[juror].get(page).content.decode(errors="replace") for page in pages]
        if set(re.findall(r"của-(\w)-\d", " ".join(texts))) - {juror}:
            self.has_read.add(juror)

    def publish(self):
        for unit in UNITS:  # the appraiser fills in what is missing
            given = Figure.objects.filter(unit=unit).values_list("measure", flat=True)
            keys = [f"mark-{juror}{self.suffix}" for juror in UNITS if juror != unit]
            missing = {key: "20" for key in keys if key not in given}
            self.people["appraiser"].fill(unit, missing, "chấm thay")
        self.people["head"].approve(*UNITS)
        if self.people["head"].get("").main.xpath(".//form[contains(@action, 'publish')]"):
            self.people["head"].publish()

    def change_something(self):
        random = self.random
        match random.choice(["appraise", "appraise", "appraise", "send back", "day", "locks", "edit", "publish"]):
            case "appraise":
                for unit in random.sample(UNITS, 2):
                    self.people["appraiser"].fill(unit, then="appraise")
            case "send back":
                self.people["head"].post(f"units/{random.choice(UNITS)}/send-back", {"reason": "xem lại"})
            case "day":
                last_day = localdate() + timedelta(days=random.choice([-1, 5]))
                Round.objects.filter(pk=self.round.pk).update(disputes_until=last_day)
            case "locks":
                Year.objects.update(locks=random.choice([True, False]))
            case "edit":
                typed = {"points": str(61 + next(self.numbers)), "counts_from": self.period or None}
                self.people["head"].submit(self.people["head"].submit("setup/criteria/1.1", typed))
            case "publish":
                self.publish()


def test_no_mark_changes_after_its_juror_has_read_a_rivals(act_seed):
    random = Random(act_seed)
    year = Drawn(random)
    late = random.choice([None, *UNITS])
    for juror in UNITS:
        year.people[juror].fill(juror, {f"rate{year.suffix}": "50"}, then="hand-in")
        year.mark(juror, [unit for unit in UNITS if juror not in (unit, late)])
    for _step in range(6):
        year.change_something()
        for juror in random.sample(UNITS, 2):
            year.read(juror)
            year.mark(juror, [random.choice([unit for unit in UNITS if unit != juror])])

    # Last, all that could let a juror in again.
    year.publish()
    Round.objects.update(disputes_until=None)
    for unit in UNITS:
        year.people["head"].post(f"units/{unit}/send-back", {"reason": "xem lại"})
    for juror in UNITS:
        year.read(juror)
        year.mark(juror, [unit for unit in UNITS if unit != juror])
    assert year.tried_after_reading


def merge(year, successor, *formers):
    page = year.head.submit(f"setup/units/{successor}/merger", {f"former:{unit}": "on" for unit in formers})
    page = year.head.submit(page, dict.fromkeys(page.main.xpath(".//select[contains(@name, ':')]/@name"), "~"))
    assert year.head.submit(page).url.endswith("/setup")


def test_undoing_a_merger_brings_the_former_units_marks_back_as_fixed_ones():
    year = Marked()
    year.publish()
    for _time in range(2):
        merge(year, "xa-c", "xa-a")
        assert year.bloc.total("xa-b") == 60 + 19
        proposal = year.head.submit("setup/units/xa-c/merger", {"former:xa-a": None})
        assert "Xã B: 79 → 83,5" in proposal.text
        year.head.submit(proposal)
        assert year.bloc.total("xa-b") == 60 + (28 + 19) / 2

    year.send_back("xa-b")
    assert year.mark("xa-b", "0") == "28"


def test_a_juror_with_sealed_marks_sees_that_an_approval_fell_after_an_edition():
    year = Marked()
    year.head.approve(*MARKS)
    year.head.submit("setup/units", {"names": "Xã D"})
    merge(year, "xa-d", "xa-a")
    year.head.change("setup/units/xa-d/merger", {"former:xa-a": None})

    assert year.bloc.progress("xa-a").moved
    assert "Phê duyệt không còn hiệu lực" in year.jurors["xa-a"].get("units/xa-a").text


def test_the_reason_for_sending_a_form_back_tells_no_sealed_mark():
    year = Marked(late="xa-a")
    year.jurors["xa-b"].submit("cross-scores", {"value:xa-a/cham-2-xa-b": "23,37"})
    proposal = year.propose_points("20")
    assert "23,37" in proposal.text
    year.head.submit(proposal)

    for path in ("", "units/xa-a"):
        page = year.jurors["xa-a"].get(path)
        assert "Điểm chấm chéo ở “Phối hợp: Xã B chấm” đã bị xóa" in page.text
        assert "23,37" not in page.text


def undo_merger(year):
    proposal = year.head.submit("setup/units/xa-c/merger", {"former:xa-a": None})
    year.head.submit(proposal)
    return proposal.text


def test_a_unit_that_read_marks_while_it_was_merged_cannot_change_its_own():
    year = Marked()
    merge(year, "xa-c", "xa-a")
    year.appraise("xa-b")
    undo_merger(year)
    assert year.mark("xa-c", "0") == "28"


def test_marks_come_back_to_a_row_that_was_edited_meanwhile():
    year = Marked()
    year.publish()
    merge(year, "xa-c", "xa-a")
    page = year.head.submit("setup/criteria/2", {"name": "Phối hợp công tác", "points": "60"})
    for _press in range(2):
        if "/setup/changes" not in page.url:
            break
        questions = page.main.xpath(".//select[contains(@name, ':')]")
        page = year.head.submit(page, {each.name: each.xpath("option[@value!='']/@value")[0] for each in questions})

    assert "của Xã A trở lại nguyên số, dù điểm chuẩn đã đổi từ 30 thành 60" in undo_merger(year)

    assert year.bloc.total("xa-b") == 60 + (28 + 19) / 2
