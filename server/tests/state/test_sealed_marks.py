"""A juror reads no rival's mark while it can still give or change its own."""

import re
from datetime import timedelta
from io import BytesIO

import openpyxl
import pytest
from django.utils.timezone import localdate

from covenant_rules_server.models import Opinion

from ..sample_years import NAMES, open_sample

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]

NOTE = "ghi-chú-của-b"
# With a rate of 50 %, the marks 37,25 and 11,75 give 30 + 24,5 points.
TELLTALES = re.compile(rf"37[,.]25|11[,.]75|24[,.]5\b|54[,.]5\b|{NOTE}")


def with_decimal_marks(parts):
    for unit in NAMES:
        parts["covenant"]["measures"][f"mark-{unit}"]["decimals"] = 2


def marked_year(kind="bloc", period="", **settings):
    """Return a year in which `b` and `c` have marked `a`, `a` has marked them, and all have handed in."""
    sample = open_sample(kind, adapt=with_decimal_marks, **settings)
    suffix = f"@{period}" if period else ""
    people = {name: person.at(sample.rounds[period]) for name, person in sample.people.items()}
    people["b"].submit("cross-scores", {f"value:a/mark-b{suffix}": "37,25", f"note:a/mark-b{suffix}": NOTE})
    people["c"].submit("cross-scores", {f"value:a/mark-c{suffix}": "11,75"})
    people["a"].submit("cross-scores", {f"value:{unit}/mark-a{suffix}": "20" for unit in "bc"})
    for unit in NAMES:
        people[unit].fill(unit, {f"rate{suffix}": "50"}, then="hand-in")
    return sample


def told(page):
    return set(TELLTALES.findall(page.content.decode()))


def test_no_page_tells_a_juror_the_marks_of_the_others_or_their_mean():
    people = marked_year().people
    people["head"].submit("units/a", {"reason": "xem lại"}, having="send-back")

    for path in ("", "units/a", "units/a/review", "cross-scores"):
        assert told(people["a"].get(path)) == set(), path
    assert told(people["a"].post("units/a/points", {"value:rate": "50"})) == set()
    workbook = openpyxl.load_workbook(BytesIO(people["a"].get("units/a/excel").content))
    assert not TELLTALES.search(str([list(worksheet.values) for worksheet in workbook]))
    assert told(people["appraiser"].get("units/a")) == {"37,25", "11,75", "24,5", "54,5", NOTE}


def test_a_juror_reads_its_own_mark_and_is_told_why_the_others_are_missing():
    page = marked_year().people["c"].get("units/a")

    assert told(page) == {"11,75"}
    assert "Điểm chấm chéo của các đơn vị khác chưa hiện" in page.text
    assert "chờ điểm chấm chéo" not in page.text  # both were given


def test_a_former_unit_reads_no_mark_that_is_sealed_from_its_successor():
    people = marked_year().people
    people["head"].change("setup/units", {"names": "Xã D"})
    people["head"].change("setup/units/xa-d/merger", {"former:a": "on"}, renames={"keys:mark-a": "~"})
    people["b"].submit("cross-scores", {"value:c/mark-b": "37,25"})

    for path in ("", "units/a", "units/c"):
        assert told(people["a"].get(path)) == set(), path
    assert "37,25" in told(people["head"].get("units/c"))


def test_an_opinion_on_a_sealed_mark_is_not_answered_with_its_value():
    juror = marked_year().people["c"]

    assert told(juror.fill("a", {"mark-b": "no"}, "quá cao")) == {"11,75"}
    assert not Opinion.objects.exists()


@pytest.mark.parametrize("locks", [True, False])
def test_the_marks_show_once_the_other_forms_are_appraised(locks):
    people = marked_year(locks=locks).people
    people["appraiser"].fill("b", then="appraise")
    assert told(people["a"].get("units/a")) == set()

    people["appraiser"].fill("c", then="appraise")
    assert {"37,25", "11,75", "54,5"} <= told(people["a"].get("units/a"))


def test_the_marks_of_a_month_show_with_its_appraisals_and_not_with_its_last_day():
    sample = marked_year("bloc with months", "t1")
    juror, january = sample.people["a"], sample.rounds["t1"]
    january.disputes_until = localdate() - timedelta(days=1)
    january.save()
    assert told(juror.at(sample.rounds[""]).get("units/a")) == set()  # which lists the total of each month

    for unit in "bc":
        sample.people["appraiser"].fill(unit, then="appraise")
    assert "54,5" in told(juror.get("units/a"))
    assert "37,25" in told(juror.at(january).get("units/a"))
    assert "Đã lưu 1 mục" in juror.at(sample.rounds["t2"]).submit("cross-scores", {"value:b/mark-a@t2": "9"}).text


def test_the_page_of_marks_says_why_it_is_locked_in_place_of_a_button():
    people = marked_year().people
    people["appraiser"].fill("b", then="appraise")
    page = people["a"].get("cross-scores")
    assert (page.text.count("Đã hết thời gian"), len(page.main.xpath(".//button[@class='main']"))) == (1, 1)

    people["appraiser"].fill("c", then="appraise")
    page = people["a"].get("cross-scores")
    assert (page.text.count("Điểm này đã chốt"), len(page.main.xpath(".//button[@class='main']"))) == (2, 0)


@pytest.mark.parametrize(
    ("holder", "role", "is_told"), [("head", "unit:a", True), ("a", "appraiser", True), ("a", "unit:b", False)]
)
def test_the_invitation_that_joins_unit_and_office_says_that_it_reads_all_marks(holder, role, is_told):
    people = open_sample("bloc").people
    (link,) = people["head"].submit("members", {"role": role}, having="role").secrets().values()

    assert ("xem được mọi điểm chấm chéo" in people[holder].get(link).text) == is_told
