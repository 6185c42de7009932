"""A saved entry that does not count is named, a correct form stays quiet, and following the advice works.

In the sample, 1.1 gives 60 x `rate` %. 1.2 gives 10, less 2 for each `late` and 2 more for each `extra`.
"""

from itertools import count

import pytest

from covenant_rules_server.models import Figure
from covenant_rules_server.state import results
from covenant_rules_server.state.progress import progress_of
from covenant_rules_server.state.snapshots import Snapshot

from ..last_word import SET_ASIDE
from ..sample_years import open_sample

OWN_POINTS = {"points:1.1": "54", "points:1.2": "10", "points:1.3": "10"}


class Form:
    """The forms of the unit `a`."""

    def __init__(self, kind="points", adapt=None):
        self.sample = open_sample(kind, adapt=adapt)
        self.reasons = count()

    def page(self, who, path, period=""):
        return self.sample.people[who].at(self.sample.rounds[period]).get(path)

    def enter(self, who, values, period=""):
        person = self.sample.people[who].at(self.sample.rounds[period])
        return person.fill("a", values, f"lý do {next(self.reasons)}")

    def points(self):
        """Return the points of content 1."""
        return results.scorecard(Snapshot.of(self.sample.rounds[""]), "a").contents["1"].points.exact

    def undecided(self, period=""):
        return progress_of(Snapshot.of(self.sample.rounds[period]), "a").undecided


def test_withdrawing_a_figure_brings_the_units_points_back(database):
    form = Form()
    form.enter("a", OWN_POINTS)
    page = form.enter("appraiser", {"rate": "60"})
    assert (form.points(), SET_ASIDE in page.text) == (36 + 20, True)
    assert SET_ASIDE in form.page("a", "units/a").text
    assert SET_ASIDE not in form.page("head", "").text  # an appraisal that counts is no fault of the round

    page = form.enter("appraiser", {"rate": ""})
    assert (form.points(), SET_ASIDE in page.text) == (74, False)
    assert Figure.objects.filter(measure="points:1.1").count() == 1


def test_a_meeting_overrules_stated_points_until_it_withdraws(database):
    form = Form()
    form.enter("a", OWN_POINTS)
    form.enter("appraiser", {"points:1.1": "48"})
    form.enter("appraiser", {"agreed:1.1": "51"})
    assert form.points() == 71

    assert "Hãy sửa hoặc xóa điểm ấy" in form.enter("appraiser", {"points:1.1": "30"}).text
    form.enter("appraiser", {"agreed:1.1": ""})
    assert form.points() == 68


def test_the_appraiser_decides_again_where_a_figure_contradicts_the_appraisers_points(database):
    form = Form()
    form.enter("appraiser", OWN_POINTS)
    form.enter("a", {"rate": "100"})
    assert (form.points(), form.undecided()) == (80, ("points:1.1",))

    form.enter("appraiser", {"rate": "90"})
    assert (form.points(), form.undecided()) == (74, ())


def test_a_units_entry_for_the_year_does_not_pass_over_the_appraisers_points_for_a_month(database):
    form = Form("points with months")
    form.enter("appraiser", {"points:1.1@t1": "30"}, "t1")
    form.enter("a", {"not_applicable:1.1": "có"})
    cards = [results.scorecard(Snapshot.of(form.sample.rounds[period]), "a") for period in ("t1", "")]

    assert [card.criteria["1.1"].points.exact for card in cards] == [30, (30 + 60) / 2]  # February stays exempt
    assert (form.undecided(), form.undecided("t1")) == (("not_applicable:1.1",), ())  # as any own exemption


def test_a_new_edition_keeps_points_that_were_set_aside(database):
    form = Form()
    form.enter("appraiser", OWN_POINTS)
    form.enter("a", {"rate": "100"})
    form.sample.people["head"].change("setup/units", {"names": "Tên-Dũng"})
    form.enter("a", {"rate": ""})
    assert form.points() == 74


@pytest.mark.parametrize(
    ("own", "decided", "way_out", "right"),
    [
        ({"points:1": "74"}, {"points:1.1": "48"}, {"points:1": "68"}, 68),
        ({"points:1": "74"}, {"points:1.1": "48"}, {"points:1.2": "10", "points:1.3": "10"}, 68),
        ({"points:1": "74"}, {"agreed:1.1": "48"}, {"agreed:1": "68"}, 68),
        ({"points:1": "74"}, {"result": "40"}, {"points:1": "69"}, 69),
        ({"points:1": "20"}, {"rate": "0"}, {"points:1": "19"}, 19),
        (OWN_POINTS, {"late": "2"}, {"points:1.2": "6"}, 70),
        (OWN_POINTS | {"points:1.2": "12"}, {"late": "1"}, {"extra": "2"}, 76),
        (OWN_POINTS, {"extra": "1"}, {"points:1.2": "", "late": "0"}, 76),
        (OWN_POINTS | {"points:1": "74"}, {"late": "2"}, {"points:1": "", "points:1.2": "6"}, 70),
    ],
)
def test_a_weaker_row_gives_way_and_its_part_waits(database, own, decided, way_out, right):
    form = Form()
    form.enter("a", own)
    form.enter("appraiser", decided)
    assert form.points() is None
    assert SET_ASIDE in form.page("a", "units/a").text

    form.enter("appraiser", way_out)
    assert form.points() == right


def test_a_corrected_criterion_counts_under_the_units_subtotal(database):
    form = Form()
    form.enter("a", OWN_POINTS | {"points:1": "74"})
    page = form.enter("appraiser", {"points:1.2": "6"})
    assert form.points() == 70
    assert f"Tên-Anh: “1 Hồ sơ” {SET_ASIDE}, vì đã có “1.2 Báo cáo”. " in page.text


def test_later_points_for_a_content_count_in_place_of_its_criteria(database):
    form = Form()
    form.enter("a", OWN_POINTS)
    form.enter("appraiser", {"points:1": "70"})
    assert form.points() == 70


def test_a_waiver_under_agreed_points_is_refused_until_they_allow_for_it(database):
    form = Form()
    form.enter("a", {"rate": "90", "late": "2", "extra": "0", "points:1.3": "10"})
    form.enter("appraiser", {"agreed:1": "70"})
    page = form.enter("appraiser", {"waiver:fine": "Trưởng khối"})
    assert "1 mục chưa lưu được" in page.text

    page = form.enter("appraiser", {"waiver:fine": "Trưởng khối", "agreed:1": "74"})
    assert (form.points(), page.main.find_class("warning")) == (74, [])
    assert Figure.objects.filter(measure="waiver:fine").count() == 1


def add_rows_without_points(parts):
    terms = parts["covenant"]
    for name in ("people", "crimes"):
        terms["measures"][name] = {"title": name, "unit": "count", "low": 0, "high": 100}
    criteria = terms["contents"][0]["criteria"]
    criteria[1]["lines"].append({"veto": "core.per_case", "with": {"each": 1}, "from": {"count": "crimes"}})
    criteria.append(
        {"id": "1.4", "title": "Số người", "points": 0, "indicator": {"figure": "people", "better": "higher"}}
    )


@pytest.mark.parametrize(
    ("own", "decided"),
    [
        (OWN_POINTS | {"points:1": "74"}, {}),
        (OWN_POINTS, {"points:1.1": "48", "agreed:1.2": "7"}),
        (OWN_POINTS, {"rate": "90"}),
        (OWN_POINTS, {"points:1.2": "6", "late": "2"}),
        (OWN_POINTS | {"points:1.2": "6"}, {"late": "2"}),
        (OWN_POINTS | {"points:1.2": "12"}, {"late": "0"}),
        ({"points:1": "74"}, {"people": "12", "crimes": "1"}),
    ],
)
def test_a_form_whose_entries_all_count_has_no_notice(database, own, decided):
    form = Form(adapt=add_rows_without_points)
    form.enter("a", own)
    page = form.enter("appraiser", decided)
    assert Figure.objects.count() == len(own) + len(decided)
    assert SET_ASIDE not in page.text


def test_a_veto_under_stated_points_is_still_asked_for(database):
    form = Form(adapt=add_rows_without_points)
    form.enter("a", OWN_POINTS | {"people": "12"})
    form.enter("appraiser", {"points:2.1": "30"})
    assert [row.get("id") for row in form.page("a", "units/a").main.find_class("due")] == ["crimes"]

    assert not form.enter("a", {"crimes": "0"}).main.find_class("due")


def test_another_unit_is_not_told(database):
    form = Form()
    form.enter("a", {"points:1": "74"})
    form.sample.people["a"].fill("a", then="hand-in")
    form.enter("appraiser", {"points:1.1": "48"})
    page = form.page("b", "units/a")
    assert (page.status, SET_ASIDE in page.text, SET_ASIDE in form.page("b", "").text) == (200, False, False)


def test_a_units_own_waiver_waits_for_the_appraiser(database):
    form = Form()
    form.enter("a", {"rate": "90", "late": "2", "extra": "0", "points:1.3": "10", "waiver:fine": "Giám đốc"})
    head = form.sample.people["head"].at(form.sample.rounds[""])

    assert form.undecided() == ("waiver:fine",)
    assert "còn số liệu phải xem lại" in head.approve("a").text

    form.enter("appraiser", {"waiver:fine": ""})
    assert (form.undecided(), form.points()) == ((), 54 + (10 - 2 * 2) + 10)
