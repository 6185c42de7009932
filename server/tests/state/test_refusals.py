"""What an earlier release stored and is refused now locks nobody out, and fixing it loses nothing."""

from contextlib import contextmanager

import covenant_rules as cr
import pytest
from covenant_rules._common.semantics import undoing

from covenant_rules_server.models import Figure, Publication, Sheet, Votes
from covenant_rules_server.services.folders import take_folder
from covenant_rules_server.state.caching import clear_caches

from ..addresses import address, routes
from ..meeting import facts_of
from ..people import UNITS, Bloc, edit, upload
from ..slot_years import set_rule, year_with_slots

pytestmark = pytest.mark.slow

NOTICE = "không nhận một số quy định"
CIRCLE = "percent: 25, of: award co, rounding: down, at_least: 2"
FIXED = "at_most: 2"
ELECTION = "\nelections: [{id: truong, title: Trưởng khối, ballot: suy-ton, seats: 1, ties: undecided}]"
CLASSES = f"""
classes:
  - {{id: tot, title: Tốt, points: ">= 50", otherwise: next, quota: {{{CIRCLE}, order: rank, ties: none, unused: lost}}}}
  - {{id: kha, title: Khá, points: "< 50"}}
"""


@contextmanager
def earlier_release():
    with undoing(["quota-waits-for-its-places", "every-exception-counts", "contradictions-are-refused"]):
        yield
    clear_caches()


def stored_year(folder):
    """Return an approved year. Xã A has the flag only by the 7 of 9 votes that were entered over the written 4."""
    edit(folder / "awards.yaml", "\nawards:", f"{CLASSES}awards:")
    edit(folder / "awards.yaml", "{rank: 1}", "{rank: 1}, {class: [tot, kha]}")
    edit(folder / "awards.yaml", "xa-a: 4", "Xã A: 4")
    with earlier_release():
        bloc = Bloc.from_folder(folder)
        head = bloc.enter("@head")
        head.submit("votes", {"xa-a:suy-ton": "7"})
        head.approve(*UNITS)
    return bloc, head


def fix(head, old=CIRCLE, new=FIXED):
    _, fields = head.get("setup/texts").form()
    head.change("setup/texts", {"awards": fields["awards"].replace(old, new)})


def assert_nothing_is_lost(bloc, head):
    assert [bloc.total(unit) for unit in UNITS] == [95, 90, 45]
    assert bloc.statuses() == ["approved"] * 3
    assert facts_of(bloc)["ballots"]["suy-ton"]["votes"] == {"xa-a": "7"}
    assert NOTICE not in head.get().text
    assert "Xã A 95,00 Tốt Cờ thi đua" in head.publish().text


def assert_no_result_is_given(bloc, head):
    paths = [route.partition(">/")[2] for _, route in routes() if route.startswith("/rounds/")]
    pages = {path: head.get(address(path, unit="xa-a", name="co", number=0)) for path in paths}
    refused = {path for path, page in pages.items() if page.status == 409}
    assert refused == {"preview", "export", "papers", "votes", "facts"}
    assert all(NOTICE in pages[path].text for path in ("", "setup", *refused))
    head.publish()
    head.post("next-year")
    assert not Publication.objects.exists()
    assert not bloc.year.successors.exists()


def test_the_head_fixes_them_in_the_browser(database, folder):
    bloc, head = stored_year(folder)

    assert_no_result_is_given(bloc, head)
    assert head.get("setup/classes").url.endswith("setup/texts")
    assert "vòng tròn" in head.get("setup").text
    assert "vòng tròn" not in bloc.enter("xa-a").get().text
    fix(head)
    assert_nothing_is_lost(bloc, head)


def test_the_server_starts_with_the_fixed_folder(database, folder):
    _, head = stored_year(folder)
    edit(folder / "awards.yaml", CIRCLE, FIXED)

    assert_nothing_is_lost(Bloc.from_folder(folder), head)


def test_a_waiting_proposal_is_applied_only_once_it_is_fixed(database, folder):
    bloc, head = stored_year(folder)
    with earlier_release():
        _, fields = head.get("setup/texts").form()
        review = head.submit("setup/texts", {"registrations": fields["registrations"] + "# đã soát"})

    assert NOTICE in head.submit(review).text
    assert Sheet.objects.count() == 1
    fix(head)
    assert Sheet.objects.last().registrations.endswith("# đã soát")
    assert_nothing_is_lost(bloc, head)


def test_a_superior_whose_points_follow_a_class_stays_approved(database, folder):
    links = "sources: {duoi: {path: ., match: {xa-a: xa-b}}}\nfigures: {plan: {from: duoi, take: class, of: kha}}"
    (folder / "links.yaml").write_text(links, "utf-8")
    (folder / "reports.csv").write_text("unit,rate,trees,plan\nxa-a,90,1500,\nxa-b,0,1,yes\nxa-c,0,1,no", "utf-8")
    bloc, head = stored_year(folder)

    assert NOTICE in head.get().text
    fix(head)
    assert bloc.total("xa-a") == 90 / 2 + 40 + 10
    assert bloc.statuses() == ["approved"] * 3


def test_awards_may_be_refused_only_beside_the_entered_facts(database, folder):
    bloc, head = stored_year(folder)
    fix(head, new=f"{FIXED}, exception: {{percent: 100}}")
    granted = {"exceptions": [{"quota": "tot", "percent": "100", "authority": "UBND", "because": "QĐ 1"}]}
    Votes.objects.update(facts=Votes.objects.last().facts | granted)
    clear_caches()

    assert_no_result_is_given(bloc, head)
    fix(head, FIXED, f"{FIXED}, of: ranked, rounding: down")
    assert_nothing_is_lost(bloc, head)


def test_units_hand_in_targets_which_are_approved_after_the_fix(database):
    head, clerk, _ = year_with_slots()
    set_rule(head)
    flag = "awards: [{id: co, title: Cờ, when: [{class: [tot, kha]}], quota: {at_most: none}}]"
    with earlier_release():
        head.change("setup/texts", {"awards": f"covenant: thu\ncompare: rounded{CLASSES}{flag}"})

    typed = {"slot:2.1:use": "police.fewer_offences", "slot:2.1:target": "5"}
    assert "Đã nộp phiếu" in clerk.fill("a", typed, then="hand-in").text
    head.approve("a")
    assert "fewer_offences" not in Sheet.objects.last().registrations
    fix(head)
    head.approve("a")
    assert "fewer_offences" in Sheet.objects.last().registrations


def published_with_contradictions(folder):
    """Return a year with the limits 0.9 and 0.8 for a per cent, and with 7 + 5 votes on 9 papers."""
    edit(
        folder / "covenant.yaml",
        '1000": 10, ">= 1000": 40}}, from: {value: trees',
        '0.8": 10, ">= 0.8": 40}}, from: {value: rate',
    )
    edit(folder / "covenant.yaml", "target: 100", "target: 0.9")
    edit(folder / "awards.yaml", "\nballots:", f"{ELECTION}\nballots:")
    edit(folder / "awards.yaml", "xa-a: 4", "xa-a: 7, xa-b: 5")
    with earlier_release():
        bloc = Bloc.from_folder(folder)
        head = bloc.enter("@head")
        head.approve(*UNITS)
        return bloc, head, head.publish().url


def mend_covenant(head, old, new):
    head.change("setup/texts", {"covenant": head.get("setup/texts").form()[1]["covenant"].replace(old, new)})


def test_a_published_year_is_mended_step_by_step_and_published_again(database, folder):
    bloc, head, publication = published_with_contradictions(folder)

    assert "Xã A 100,00" in head.get(publication).text
    assert head.export().read("record.json") == bytes(Publication.objects.get().record)
    assert head.get("papers?name=bien-ban.docx&pressed=1").content.startswith(b"PK")
    assert all(cause in head.get("setup").text for cause in ("có thể là 80 %", "có thể là 90 %"))
    mend_covenant(head, " 0.8", " 80")
    assert "có thể là 80 %" not in head.get("setup").text
    with pytest.raises(AssertionError, match="lại kết thúc"):  # no new refusal may be added
        mend_covenant(head, "to: 2026-12-31", "to: 2024-12-31")
    mend_covenant(head, "target: 0.9", "target: 90")
    head.approve(*UNITS)
    head.publish()
    assert (Publication.objects.count(), "nhiều hơn mức 9 lá phiếu" in head.get().text) == (1, True)

    head.submit("votes", {"xa-b:suy-ton": "2"})
    assert "Xã B 94,44" in head.publish().text  # 80 / 90 of 50 points, and 40 + 10
    assert [bloc.total("xa-a"), Publication.objects.count()] == [100, 2]
    assert NOTICE not in head.get("units/xa-a").text
    head.post("next-year")
    assert bloc.year.successors.exists()


def test_a_refused_folder_opens_only_the_year_that_came_from_it(database, folder):
    bloc, _, _ = published_with_contradictions(folder)

    def take():
        with pytest.raises(cr.SpecError) as refusal:
            cr.load(folder)
        return take_folder(refusal.value.bloc, folder)

    year, notices = take()
    assert (year, "E319" in notices[0], Sheet.objects.count()) == (bloc.year, True, 1)
    edit(folder / "covenant.yaml", 'edition: "2026"', 'edition: "2027"')
    with pytest.raises(cr.SpecError, match="E319"):
        take()


def test_refused_figures_are_mended_one_by_one_and_no_new_one_is_taken(bloc):
    clerk, head = bloc.enter("xa-a"), bloc.enter("@head")
    Figure.objects.filter(measure="rate", unit__in=("xa-a", "xa-b")).update(value="0.9")
    clear_caches()

    assert all(f"Điểm của {name} dựa trên số liệu" in head.get().text for name in ("Xã A", "Xã B"))
    assert "Xã B có số liệu" not in clerk.get("units/xa-a").text
    assert head.get("preview").status == 409
    clerk.fill("xa-a", {"trees": "900"}, "sửa")
    clerk.fill("xa-a", {"rate": "90"}, "sửa")
    assert (bloc.total("xa-a"), "Phiếu của Xã A" in head.get().text) == (45 + 10 + 10, False)
    assert "có thể là" in clerk.fill("xa-a", {"rate": "0,8"}, "").text
    assert bloc.total("xa-a") == 65

    bloc.enter("@appraiser").fill("xa-b", {"rate": "80"}, "theo sổ")
    head.approve(*UNITS)
    assert "Xã B 90,00" in head.publish().text


def recorded_values(unit):
    """Return the figures of a unit in the last publication's record, by stage."""
    bloc = cr.verify(bytes(Publication.objects.last().record)).standings.bloc
    return {report.stage: dict(report.values) for report in bloc.reports if report.unit == unit}


def test_a_units_other_figures_stay_when_the_appraiser_corrects_its_refused_one(bloc):
    head = bloc.enter("@head")
    Figure.objects.filter(measure="rate", unit="xa-c").update(value="0.7")
    clear_caches()

    bloc.enter("@appraiser").fill("xa-c", {"rate": "70"}, "theo sổ")

    assert "10 – 60" in head.get().text  # 10 for the trees, no plan, and up to 50 for the rate
    head.approve(*UNITS)
    assert "Xã C 45,00" in head.publish().text
    assert recorded_values("xa-c") == {
        "self": {"trees": 800, "plan": False},
        "final": {"rate": 70, "trees": 800, "plan": False},
    }


def year_with_a_gap(folder):
    edit(
        folder / "covenant.yaml",
        '"< 1000": 10, ">= 1000": 40}}, from: {value: trees',
        '"70 .. 89": 20, ">= 90": 40, otherwise: 0}}, from: {value: rate',
    )
    return Bloc.from_folder(folder)


@pytest.mark.parametrize("writer", ["xa-a", "@appraiser"])
def test_a_figure_in_a_narrow_gap_is_saved_and_waits_for_the_head(database, folder, writer):
    bloc = year_with_a_gap(folder)
    head = bloc.enter("@head")

    page = bloc.enter(writer).fill("xa-a", {"rate": "89,5"}, "theo sổ")

    assert Figure.objects.last().value == "89.5"
    for text in (page.text, head.get().text):
        assert "89,5 của “Xã A” rơi vào khoảng hở" in text
        assert "Trưởng khối nới mức" in text
        assert "số liệu nay không được nhận" not in text
    head.approve(*UNITS)
    head.publish()
    assert not Publication.objects.exists()
    mend_covenant(head, "70 .. 89", "70 ..< 90")
    head.approve(*UNITS)
    assert "Xã A 74,75" in head.publish().text  # half of 89.5, and 20 + 10


def test_a_figure_in_a_gap_that_the_appraiser_replaces_stays_in_the_record(database, folder):
    bloc = year_with_a_gap(folder)
    head = bloc.enter("@head")
    bloc.enter("xa-a").fill("xa-a", {"rate": "89,5"}, "theo sổ")

    bloc.enter("@appraiser").fill("xa-a", {"rate": "88"}, "đếm lại")

    assert bloc.total("xa-a", "self") is None
    head.approve(*UNITS)
    assert "Xã A 74,00" in head.publish().text
    assert [values["rate"] for values in recorded_values("xa-a").values()] == [89.5, 88]


SLIPPED = "unit,stage,rate,trees,plan\nxa-a,self,0.9,1500,yes\nxa-a,appraised,80,1500,yes\n"


def test_a_folder_is_taken_without_its_refused_self_score(database, folder):
    (folder / "reports.csv").write_text(SLIPPED, "utf-8")

    bloc = Bloc.from_folder(folder)

    assert "E530" in bloc.notices
    assert (bloc.total("xa-a"), bloc.total("xa-a", "self")) == (90, None)


def test_a_slip_in_an_uploaded_self_score_stops_the_unit_but_not_its_appraiser(bloc):
    def page_after_upload(member):
        return bloc.enter(member).post("units/xa-a/upload", {"report": upload("a.csv", SLIPPED)}).text

    assert "Đã điền 1 mục" in page_after_upload("@appraiser")
    assert "Đã điền" not in page_after_upload("xa-a")
