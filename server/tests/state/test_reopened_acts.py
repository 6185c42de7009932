"""Agreed points and upheld waivers open again when what they overrule changes. Expected values are model-labelled."""

import pytest

from covenant_rules_server.models import Signature
from covenant_rules_server.state.caching import clear_caches

from ..commune_year import LATE, WORK, Communes, table, undone
from ..decree import month_of_work, open_agency
from ..people import Bloc, edit

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
A = "xa-a"
AGAIN = "phải được quyết định lại"


def with_cases(cases, period="", way="declining"):
    """Both units have 60 points in the first row. The second has 20, and loses 3 for each case."""
    year = Communes({WORK: 80, LATE: 20}, "ab", period)
    year.edit(LATE, way=way, each=3)
    for unit in year.units:
        year.fill(unit, {year.key(WORK): 60, year.key(LATE): cases})
    return year


def test_agreed_points_wait_for_a_new_reason_after_their_figure_is_corrected():
    year = with_cases(1)
    year.fill(A, {"agreed:2": 20})
    year.fill(A, {year.key(WORK): 59})
    assert not year.progress(A).undecided

    page = year.fill(A, {year.key(LATE): 5})
    assert "trước được 17 / 20 điểm, nay được 5 / 20" in page.text
    assert "Phải xem lại" in page.main.get_element_by_id("agreed:2").text_content()
    year.approve()
    assert year.progress(A).status != "approved"

    year.fill(A, {"agreed:2": 20})
    assert "/results/" in year.publish()
    assert year.total(A) == 79


def test_a_figure_that_is_put_back_or_saved_with_the_points_asks_nothing():
    year = with_cases(1)
    year.fill(A, {"agreed:2": 20, year.key(LATE): 2})
    assert not year.progress(A).undecided
    year.fill(A, {year.key(LATE): 3})
    assert year.progress(A).undecided == ("agreed:2",)
    year.fill(A, {year.key(LATE): 2})
    assert not year.progress(A).undecided


def test_an_edit_names_the_points_and_opens_the_form_also_after_a_renumbering():
    year = with_cases(4)
    year.fill(A, {"agreed:2": 10})
    year.approve()
    assert AGAIN not in year.change("upload", {"covenant": table({LATE: 20, WORK: 80})})
    assert year.progress(A).is_settled

    told = year.edit(LATE, way="declining", each=1)
    assert f"Xã A: Điểm do hội nghị thống nhất ở “{LATE}” {AGAIN}" in told
    assert "trước được 8 / 20 điểm, nay được 16 / 20" in told
    assert year.progress(A).undecided == ("agreed:1",)
    assert not year.progress(A).is_closed
    assert AGAIN not in year.edit(LATE, way="declining", each=3)
    assert not year.progress(A).undecided


def test_agreed_points_of_a_content_meet_a_new_row():
    year = with_cases(1)
    year.fill(A, {"agreed:muc-1": 78})
    assert AGAIN in year.change("criteria", {"name": "Hợp tác", "points": 10})
    assert year.progress(A).undecided == ("agreed:muc-1",)


def test_a_waiver_for_one_case_does_not_cover_four_more():
    year = with_cases(1, way="penalty")
    clerk = year.clerk("xa-b")
    year.fill(A, {year.key(LATE, "waiver"): "có"})
    year.fill(A, {year.key(LATE): 5})
    assert year.progress(A).undecided == ("waiver:2/2",)
    assert AGAIN not in clerk.get(f"units/{A}").text


def test_an_approval_of_an_earlier_release_settles_what_came_before_it():
    year = with_cases(1)
    year.fill(A, {"agreed:2": 20})
    year.fill(A, {year.key(LATE): 5})
    version = year.now().version
    covered = {"figure": version.figure, "sheet_id": version.sheet, "total": "80..80"}
    Signature.objects.create(round=year.round, unit=A, kind="approve", person="x", **covered)
    clear_caches()
    assert year.progress(A).is_settled

    year.fill(A, {year.key(LATE): 4})
    assert "trước được 5 / 20 điểm, nay được 8 / 20" in year.head.get(f"units/{A}").text


def test_a_published_quarter_keeps_its_agreed_points_unless_it_is_corrected():
    year = with_cases(4, "q1")
    year.fill("xa-b", {year.key(LATE): 0})
    year.fill(A, {"agreed:2@q1": 10})
    year.publish()
    with undone():  # by default it counts from the next quarter
        assert AGAIN not in year.edit(LATE, way="declining", each=1)
        assert year.progress(A).is_settled

    page = year.head.submit(f"setup/criteria/{year.row(LATE).id}", {"way": "declining", "each": 2})
    page = year.head.submit(page, {"counts_from": "q1"})
    assert f"Xã A, {LATE}, Quý I: 8 / 20 → 12 / 20" in page.text
    year.head.submit(page)
    assert len(year.progress(A).undecided) == 1
    assert not year.progress(A).is_closed


def test_agreed_points_of_a_folder_with_one_stage_open_too(folder):
    with (folder / "reports.csv").open("w", encoding="utf-8") as file:
        file.write("unit,measure,value,note\nxa-a,rate,70,\nxa-a,agreed:1.1,40,họp khối\n")
    bloc = Bloc.from_folder(folder)
    assert not bloc.progress(A).undecided
    bloc.enter("@appraiser").fill(A, {"rate": "20"}, "kiểm tra")
    assert bloc.progress(A).undecided == ("agreed:1.1",)


def test_a_rivals_figure_opens_only_a_row_that_is_compared_with_the_bloc(folder):
    edit(folder / "covenant.yaml", "low: 0, high: 100,", "low: 1, high: 100,")
    edit(folder / "covenant.yaml", "target: 100,", "target: {from: {bloc: mean, of: rate}},")
    bloc = Bloc.from_folder(folder)
    appraiser = bloc.enter("@appraiser")
    appraiser.fill("xa-c", {"agreed:1.1": "50", "agreed:1.2": "30"}, "họp khối")
    appraiser.fill(A, {"trees": "5"}, "kiểm tra")
    assert not bloc.progress("xa-c").undecided
    appraiser.fill(A, {"rate": "100"}, "kiểm tra")
    assert bloc.progress("xa-c").undecided == ("agreed:1.1",)


def test_the_results_of_staff_open_the_agreed_points_of_their_leader():
    head, agency = open_agency("Lan")
    head.change("setup/units/lan/staff", {"staff": ["an"], "staff:an": "on"})
    head.at(agency.year.rounds.get(period="t1"))
    head.submit("units/an", month_of_work(1, 10), having="seen")
    head.submit("units/lan", month_of_work(1, 10), having="seen")
    head.fill("lan", {"organised@t1": "có", "united@t1": "có", "agreed:2.2@t1": "69"}, "họp")
    assert not agency.progress("lan").undecided
    head.submit("units/an", month_of_work(1, 1) | {"note:tasks:work@t1": "sửa"}, having="seen")
    assert agency.progress("lan").undecided == ("agreed:2.2@t1",)


def test_points_are_not_agreed_on_a_figure_that_the_page_did_not_show():
    year = with_cases(1)
    stale = year.head.get(f"units/{A}")
    year.fill(A, {year.key(LATE): 5})
    asked = year.head.fill(A, {"agreed:2": 20}, "họp khối", page=stale)
    assert "vừa thay đổi" in asked.text
    assert year.total(A) == 65
    year.head.fill(A, page=asked)
    assert year.total(A) == 80


def test_a_waiver_that_an_earlier_release_only_approved_is_watched_from_that_approval():
    year = with_cases(1, way="penalty")
    waiver = year.key(LATE, "waiver")
    year.clerk(A).fill(A, {waiver: "có"}, "do bão")
    assert AGAIN not in year.fill(A, {year.key(LATE): 2}).text  # it was never decided
    version = year.now().version
    covered = {"figure": version.figure, "sheet_id": version.sheet, "total": "80..80"}
    Signature.objects.create(round=year.round, unit=A, kind="approve", person="x", **covered)
    clear_caches()
    assert year.progress(A).is_settled

    year.fill(A, {year.key(WORK): 59})
    assert not year.progress(A).undecided
    assert "trước được 14 / 20 điểm, nay được 5 / 20" in year.fill(A, {year.key(LATE): 5}).text
    assert year.progress(A).undecided == (waiver,)
    year.fill(A, {waiver: "có"})
    assert not year.progress(A).undecided


def test_a_proposal_names_no_act_that_will_not_open_again():
    year = with_cases(1, way="penalty")
    year.clerk(A).fill(A, {year.key(LATE, "waiver"): "có"}, "do bão")
    assert AGAIN not in year.edit(LATE, way="penalty", each=2)

    year.fill("xa-b", {"agreed:2": 20})
    year.merge(A, "xa-b")
    assert AGAIN not in year.change(f"units/{A}/merger", {"former:xa-b": None})
    assert not year.progress("xa-b").undecided
