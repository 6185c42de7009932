"""Taking a folder, and changing the covenant of a year that has begun."""

import shutil
from urllib.parse import quote

import covenant_rules as cr
import pytest
from django.utils import timezone

from covenant_rules_server.models import Figure, Votes, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.questions import questionnaire
from covenant_rules_server.state.snapshots import Snapshot

from ..conftest import ROOT
from ..people import UNITS, Bloc, edit

SPECS = [
    *sorted(ROOT.glob("specs/rule-forms/R[23]?")),
    ROOT / "specs/kien-giang/khoi-1/2017-illustration",
    ROOT / "specs/kien-giang/cum-1/2018-illustration",
    ROOT / "specs/nghi-dinh-335/2026/cong-chuc",
]
STAGES = """unit;stage;measure;value;note
xa-a;final;agreed:1.1;35;họp khối
xa-a;self;points:1.1;40;12
xa-a;half-year;rate;10;
xa-b;final;rate;30;x
xa-b;self;rate;40;x
xa-b;self;self_score:1.1;20;
"""


def assert_taken_whole(folder):
    """The server gives the library's results, shows all that counts, and an untouched save changes nothing."""
    bloc = Bloc.from_folder(folder)
    loaded = cr.load(folder)
    expected = cr.score(loaded, stage=loaded.deciding_stage)
    snapshot = Snapshot.of(bloc.round)
    assert bloc.notices == ""
    assert results.standings(snapshot).to_dict()["units"] == expected.to_dict()["units"]
    for result in expected:
        assert results.scorecard(snapshot, result.unit).total == result.card.total
        assert results.positions(snapshot)[result.unit] == result.position
        assert snapshot.answers(result.unit).at("final").keys() <= questionnaire(snapshot, result.unit).by_key.keys()
        own_relief = ("waiver:", "not_applicable:")  # what a unit gave itself waits for a decision
        assert all(key.startswith(own_relief) for key in bloc.progress(result.unit).undecided)
    unit = max(snapshot.rules.titles, key=lambda unit: len(snapshot.answers(unit).own))
    appraiser = bloc.enter("@appraiser")
    assert "Không có gì thay đổi" in appraiser.fill(unit).text
    assert "Không có gì thay đổi" in bloc.enter(unit).fill(unit).text
    if loaded.awards and loaded.awards.ballots:
        appraiser.submit("votes")
    assert not Votes.objects.exists()
    assert appraiser.verified().to_dict()["units"] == expected.to_dict()["units"]


@pytest.mark.slow
@pytest.mark.parametrize("spec", SPECS, ids=lambda spec: "-".join(spec.parts[-3:]))
def test_a_spec_is_taken_whole(any_database, database, spec):
    assert_taken_whole(spec)


@pytest.mark.parametrize("corrects", ["", "corrects: {final: self}\n"])
@pytest.mark.parametrize(
    "reports",
    [STAGES, "unit,bloc,rate,trees,plan\nxa-a,Bắc,1,1,no\nxa-b,Nam,2,2,no\nxa-c,Nam,3,3,no"],
    ids=["stages", "blocs"],
)
def test_stages_and_blocs_are_taken_whole(database, folder, reports, corrects):
    edit(folder / "covenant.yaml", "measures:", f"{corrects}measures:")
    (folder / "reports.csv").write_text(reports, "utf-8")
    assert_taken_whole(folder)


def test_a_correction_of_final_is_taken(database, folder):
    edit(folder / "covenant.yaml", "measures:", "corrects: {council: final}\nmeasures:")
    (folder / "reports.csv").write_text("unit,stage,rate,trees,plan\nxa-a,council,7,,\nxa-a,final,90,1,no\n", "utf-8")
    assert_taken_whole(folder)
    assert Bloc.from_folder(folder).figure("xa-a", "rate").value == "7"


def test_a_linked_record_keeps_the_results_that_were_decided_until_it_is_replaced(database, folder):
    """0.18.0 gave its unit 29 points, which are 25 under today's cap."""
    shutil.copy(ROOT / "tests/records/history/corrections/entered-points-keep-caps.json", folder / "old.json")
    links = "sources: {old: {path: old.json, match: {xa-a: a}}}\nfigures: {rate: {from: old, take: points, default: 0}}"
    (folder / "links.yaml").write_text(links, "utf-8")
    (folder / "reports.csv").write_text("unit,trees,plan\nxa-a,1500,yes", "utf-8")

    assert Bloc.from_folder(folder).total("xa-a") == 29 / 2 + 40 + 10

    texts = cr.verify((folder / "old.json").read_bytes()).standings.bloc.texts
    reopened = cr.load(texts["covenant.yaml"].encode(), reports=texts["reports.csv"].encode())
    (folder / "old.json").write_bytes(cr.record(reopened))
    assert Bloc.from_folder(folder).total("xa-a") == 25 / 2 + 40 + 10


def test_later_reports_are_taken_or_named(database, folder):
    reports = (folder / "reports.csv").rename(folder.parent / "aside")
    Bloc.from_folder(folder).enter("xa-b").fill("xa-b", {"rate": "1"})
    reports.rename(folder / "reports.csv")
    bloc = Bloc.from_folder(folder)
    assert (bloc.total("xa-a"), bloc.figure("xa-b", "rate").value) == (95, "1")
    assert bloc.notices.endswith("form: xa-b")


def test_harmless_changes_keep_approvals(bloc, folder):
    bloc.enter("@head").approve(*UNITS)
    edit(folder / "covenant.yaml", "title: Nhiệm vụ", "title: Việc được giao  # đã rà")
    edit(folder / "registrations.yaml", "units:\n", "units:\n  - {unit: xa-d, title: Xã D}\n")
    for _ in range(2):
        assert Bloc.from_folder(folder).statuses() == ["draft", "approved", "approved", "approved"]
    assert "Việc được giao" in bloc.enter("xa-d").get("units/xa-d").text


def test_a_reworded_figure_waits_for_the_heads_answer_and_keeps_approvals(bloc, folder):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    edit(folder / "covenant.yaml", "title: Có kế hoạch năm,", "title: Có kế hoạch không?,")
    assert "The folder has changed" in Bloc.from_folder(folder).notices

    head.change("setup/changes", {"keys:plan": "plan"})

    assert (bloc.total("xa-a"), bloc.statuses()) == (95, ["approved"] * 3)


def test_a_change_waits_and_revokes_only_what_it_touches(bloc, folder):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    edit(folder / "covenant.yaml", '"< 1000": 10', '"< 1000": 15')
    assert "The folder has changed" in Bloc.from_folder(folder).notices
    assert bloc.total("xa-c") == 45
    page = head.get("setup/changes")
    assert "< 1000 10 15" in page.text
    assert "Xã C: 45 → 50 · phải thẩm định" in page.text
    head.submit(page)
    assert (bloc.total("xa-c"), bloc.statuses()) == (50, ["approved", "approved", "draft"])
    assert Bloc.from_folder(folder).notices == ""


def test_renamed_units_and_measures_keep_their_acts(bloc, folder):
    clerk, head = map(bloc.enter, ("xa-a", "@head"))
    stale = clerk.get("units/xa-a")
    head.submit("votes", {"xa-a:suy-ton": "5"})
    head.approve(*UNITS)
    before = quote(timezone.now().isoformat())
    (folder / "reports.csv").unlink()
    for old, new in (("rate", "@"), ("trees", "rate"), ("@", "trees")):  # two ids change places
        edit(folder / "covenant.yaml", old, new)
    for old, new in (("xa-a", "phuong-a"), ("Xã A", "Phường A")):
        edit(folder / "registrations.yaml", old, new)
    edit(folder / "awards.yaml", "xa-a", "phuong-a")
    Bloc.from_folder(folder)
    page = head.submit("setup/changes", {"units:xa-a": "phuong-a"})
    assert "Không đơn vị nào đổi điểm" in page.text
    head.submit(page)
    assert (bloc.total("phuong-a"), bloc.awards(), bloc.statuses()) == (95, {"phuong-a": "co"}, ["approved"] * 3)
    assert head.verified(f"?at={before}")["xa-a"].total == 95
    refused = clerk.submit(stale, {"note:rate": "chưa lưu"}, to="units/phuong-a")
    assert (refused.status, "chưa lưu" in refused.text) == (409, True)


def test_a_unit_that_left_stays_in_the_log_only(bloc):
    clerk, head = map(bloc.enter, ("xa-a", "@head"))
    head.submit("votes", {"xa-b:suy-ton": "2"})
    figures = Figure.objects.count()
    page = head.submit("setup/units/xa-a", {"remove": "on"})
    head.submit(head.submit(page, {"units:xa-a": "~"}))
    assert [result.unit for result in head.verified()] == ["xa-b", "xa-c"]
    assert head.get("votes").form()[1]["xa-b:suy-ton"] == "2"
    assert clerk.get().url.startswith("/welcome")
    assert "xa-a, Số cây đã trồng: 1.500" in head.get("history").text
    head.submit(head.submit("setup/units", {"names": "Xã A"}))
    assert (bloc.total("xa-a"), Figure.objects.count()) == (None, figures)


def test_a_figure_that_no_longer_fits_goes_back_to_its_unit(bloc, folder):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    narrow = (folder / "covenant.yaml").read_text("utf-8").replace("high: 10000000", "high: 1400")
    assert "Đã lưu." in head.submit("setup/texts").text
    head.submit(head.submit("setup/texts", {"covenant": narrow}), {"discard": ""})
    assert bloc.statuses() == ["approved"] * 3
    page = head.submit("setup/texts", {"covenant": narrow})
    assert "Xã A, Số cây đã trồng" in page.text
    head.submit(page)
    assert (bloc.total("xa-a"), bloc.statuses()) == (None, ["draft", "approved", "approved"])


def test_ballots_of_the_folder_replace_entered_ones_only_after_review(bloc, folder):
    head = bloc.enter("@head")
    head.submit("votes", {"xa-a:suy-ton": "5"})
    edit(folder / "awards.yaml", "xa-a: 4", "xa-a: 3")
    assert Bloc.from_folder(folder).awards() == {"xa-a": "co"}
    assert "Xã A 5 3" in head.get("setup/changes").text
    head.submit("setup/changes")
    assert bloc.awards() == {}


def test_the_folder_of_another_year_is_another_year(bloc, folder):
    edit(folder / "covenant.yaml", 'edition: "2026"', 'edition: "2027"')
    other = Bloc.from_folder(folder)
    other.enter("xa-a").submit("units/xa-a", {"value:rate": "60"})
    assert (Year.objects.count(), bloc.total("xa-a"), other.total("xa-a")) == (2, 95, 80)


def test_two_old_units_cannot_become_one_new_one(bloc):
    head = bloc.enter("@head")
    written = head.get("setup/texts").form()[1]["registrations"]
    renamed = written.replace("xa-b", "p").replace("Xã B", "P").replace("xa-c", "q").replace("Xã C", "Q")
    page = head.submit("setup/texts", {"registrations": renamed, "awards": ""})

    assert "không thể cùng" in head.submit(page, {"units:xa-b": "p", "units:xa-c": "p"}).text
