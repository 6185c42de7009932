"""A unit that adds fields to its form, or columns to its file, cannot overrule its figures."""

import json

import covenant_rules as cr
import pytest
from covenant_rules import model as m

from covenant_rules_server.models import Figure
from covenant_rules_server.state.caching import clear_caches

from ..conftest import FOLDER
from ..people import Bloc, upload

# Xã C reports 70 %, 800 trees and no plan, which earn 35 + 10 + 0.
TOTAL = 45
CLAIMS = [
    ("agreed:1.1", "50"),
    ("agreed:1", "100"),
    ("points:1.1", "50"),
    ("points:1", "100"),
    ("not_applicable:1.3", "yes"),
    ("target:a:target", "70"),
]


@pytest.mark.parametrize(("key", "value"), CLAIMS)
def test_a_claim_in_a_form_or_a_file_gives_no_points(bloc, key, value):
    clerk = bloc.enter("xa-c")
    typed = {f"value:{key}": value, f"note:{key}": "họp khối", "stage": "final"}
    assert clerk.submit("units/xa-c", typed, having="seen").status == 200
    assert bloc.total("xa-c") == TOTAL

    table = f"unit,stage,measure,value,note\nxa-c,final,{key},{value},họp khối"
    clerk.fill("xa-c", page=clerk.post("units/xa-c/upload", {"report": upload("so-lieu.csv", table)}))
    assert bloc.total("xa-c") == TOTAL


def test_the_appraiser_enters_agreed_points(bloc):
    bloc.enter("@appraiser").fill("xa-c", {"agreed:1.1": "50"}, "họp khối")
    assert bloc.total("xa-c") == TOTAL + 15


def test_a_cut_within_a_capped_bonus_leaves_the_published_total_of_the_demo(database):
    bloc = Bloc.from_folder(FOLDER)
    bloc.enter("@appraiser").fill("cong-an-tinh", {"agreed:1.1": "120"}, "Hội nghị khối")
    assert Figure.objects.filter(measure="agreed:1.1").exists()
    assert bloc.total("cong-an-tinh") == 986.25


def test_the_appraiser_types_no_to_withdraw_agreed_points(bloc):
    appraiser = bloc.enter("@appraiser")
    appraiser.fill("xa-c", {"agreed:1.1": "50"}, "họp khối")
    appraiser.fill("xa-c", {"agreed:1.1": "Không"}, "rút lại")
    assert bloc.total("xa-c") == TOTAL


@pytest.mark.parametrize(
    ("row", "total"), [("agreed:1.1,no", TOTAL), ("points:1.1,không", TOTAL), ("rate,70", TOTAL + 15)]
)
def test_a_file_withdraws_agreed_points_or_is_told_that_they_stay(bloc, row, total):
    appraiser = bloc.enter("@appraiser")
    appraiser.fill("xa-c", {"agreed:1.1": "50"}, "họp khối")

    page = appraiser.post("units/xa-c/upload", {"report": upload("sua.csv", f"unit,measure,value\nxa-c,{row}")})
    appraiser.fill("xa-c", page=page)

    assert bloc.total("xa-c") == total
    assert ("vẫn được giữ" in page.text) == (total > TOTAL)


def test_a_file_cannot_choose_its_stage(bloc):
    clerk = bloc.enter("xa-c")
    report = upload("so-lieu.csv", "unit,stage,rate\nxa-c,final,80")
    clerk.fill("xa-c", page=clerk.post("units/xa-c/upload", {"report": report}))

    assert bloc.total("xa-c", "self") == TOTAL + 5
    assert not Figure.objects.filter(stage="final").exists()


def named_agreed(page):
    """Return the numbers of the rows that say that a meeting's points count."""
    headings = page.main.xpath(".//*[self::h2 or self::h3][span[contains(., 'hội nghị thống nhất')]]")
    return [heading.xpath("string(.//output/@data-node)") for heading in headings]


def test_a_row_says_that_a_meetings_points_count_until_they_are_withdrawn(bloc):
    appraiser = bloc.enter("@appraiser")
    assert named_agreed(appraiser.fill("xa-c", {"agreed:1.1": "50"}, "họp khối")) == ["1.1"]
    assert named_agreed(appraiser.fill("xa-c", {"agreed:1.1": ""}, "rút lại")) == []


def test_a_unit_that_still_writes_does_not_see_its_own_points_called_agreed(bloc):
    bloc.enter("@appraiser").fill("xa-c", {"agreed:1.1": "50"}, "họp khối")
    bloc.enter("@head").post("units/xa-c/send-back", {"reason": "Bổ sung minh chứng"})
    page = bloc.enter("xa-c").get("units/xa-c")
    assert page.main.xpath("string(.//output[@data-node='1.1'])") == "35"
    assert named_agreed(page) == []


def test_the_list_of_changes_leaves_out_points_that_a_meeting_overruled(database, tmp_path):
    graded = [m.Criterion(number, f"Việc {number}", 10, graded=1) for number in ("1.1", "1.2")]
    covenant = m.to_dict(cr.covenant_of("Khối", graded))
    units = {"covenant": covenant["covenant"], "units": [{"unit": "a", "title": "Sở A"}]}
    (tmp_path / "covenant.yaml").write_text(json.dumps(covenant))
    (tmp_path / "registrations.yaml").write_text(json.dumps(units))
    (tmp_path / "reports.csv").write_text("unit,stage,1.1,1.2\na,self,9,9")
    appraiser = Bloc.from_folder(tmp_path).enter("@appraiser")

    page = appraiser.fill("a", {"1.1": "4", "1.2": "4", "agreed:1.1": "7"}, "họp khối")

    assert page.main.xpath(".//ul[@id='marked']//a/@href") == ["#1.2"]


def test_points_without_their_decimal_mark_are_not_taken(bloc):
    page = bloc.enter("@appraiser").fill("xa-c", {"agreed:1.1": "425"}, "họp khối")

    assert "dấu thập phân" in page.text
    assert bloc.total("xa-c") == TOTAL


def test_stored_points_without_their_decimal_mark_are_named_and_can_be_mended(bloc):
    appraiser, head = bloc.enter("@appraiser"), bloc.enter("@head")
    appraiser.fill("xa-c", {"agreed:1.1": "50"}, "họp khối")
    Figure.objects.filter(measure="agreed:1.1").update(value="425")
    clear_caches()

    assert "Điểm của Xã C dựa trên số liệu" in head.get().text
    assert "dấu thập phân" in appraiser.get("units/xa-c").text
    assert head.get("preview").status == 409
    appraiser.fill("xa-c", {"agreed:1.1": "42,5"}, "theo biên bản")
    assert bloc.total("xa-c") == TOTAL + 7.5


def half_years_under_a_cap(folder):
    """Return a year whose half-years of 10 - 6 and 10 count 8 and 10."""
    lines = [m.Line(award="core.full"), m.Line(penalty="core.per_case", with_={"each": 1}, from_={"count": "late"})]
    halves = [m.Period(name, name.upper(), 1) for name in ("h1", "h2")]
    criteria = [m.Criterion("1.1", "Hồ sơ", 10, lines=lines)]
    covenant = m.to_dict(cr.covenant_of("Khối", criteria, periods=halves, limits={"penalty": 2}))
    units = {"covenant": covenant["covenant"], "units": [{"unit": "a", "title": "Sở A"}]}
    (folder / "covenant.yaml").write_text(json.dumps(covenant))
    (folder / "registrations.yaml").write_text(json.dumps(units))
    (folder / "reports.csv").write_text("unit,stage,late@h1,late@h2\na,self,6,0")
    return Bloc.from_folder(folder)


def test_a_raise_for_the_year_that_would_lower_the_total_is_not_taken(database, tmp_path):
    bloc = half_years_under_a_cap(tmp_path)
    appraiser = bloc.enter("@appraiser")

    page = appraiser.fill("a", {"agreed:1.1": "7,1"}, "họp khối")

    assert "điểm các kỳ khác nhau" in page.text
    assert bloc.total("a") == 9
    appraiser.fill("a", {"agreed:1.1@h1": "9"}, "họp khối")
    assert bloc.total("a") == 9.5


def test_a_stored_raise_that_lowers_the_total_is_named_and_can_be_withdrawn(database, tmp_path):
    bloc = half_years_under_a_cap(tmp_path)
    appraiser, head = bloc.enter("@appraiser"), bloc.enter("@head")
    appraiser.fill("a", {"agreed:1.1": "10"}, "họp khối")
    Figure.objects.filter(measure="agreed:1.1").update(value="7.1")
    clear_caches()

    assert "Điểm của Sở A dựa trên số liệu" in head.get().text
    assert "điểm các kỳ khác nhau" in appraiser.get("units/a").text
    appraiser.fill("a", {"agreed:1.1": "không"}, "theo biên bản")
    assert bloc.total("a") == 9
