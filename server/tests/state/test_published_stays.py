"""What was published stays as it was: a mid-year review under later editions, and a replaced publication."""

import json
import re
from unittest.mock import ANY

import pytest

from covenant_rules_server.models import Publication, Sheet, Signature
from covenant_rules_server.services.editions import apply_effects
from covenant_rules_server.state.agenda import next_todo
from covenant_rules_server.state.effects import put_off
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.publications import publication_in_force
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.snapshots import Snapshot

from ..commune_year import ASSIGNED, FOREST, LATE, WORK, Communes, seeds, table
from ..pages import text_of
from ..people import upload

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
A, B, C = "xa-a", "xa-b", "xa-c"
ROWS = {WORK: 30, LATE: 20, FOREST: 50}


def published_june():
    """Each unit has 28 of 30, one late report, and half its forest: 28 + 17 + 25."""
    year = Communes(ROWS)
    year.edit(LATE, way="declining", each=3)
    year.edit(FOREST, **ASSIGNED, indicator=FOREST)
    year.set_targets(FOREST, dict.fromkeys(year.units, 200))
    year.work_in("midyear")
    year.clerk(A).submit(f"units/{A}", {"file:1": upload("so-ket.txt", "x")}, having="seen")
    for unit in year.units:
        year.fill(unit, {year.key(WORK): 28, year.key(LATE): 1, year.key(FOREST): 100})
    year.publish()
    return year


def as_shown(year):
    """Return the papers, forms and signatures of the review."""
    papers = [
        text_of(year.head.get(f"papers?name={name}").content) for name in ("bao-cao-so-ket.docx", "bien-ban.docx")
    ]
    forms = [year.head.get(f"units/{unit}") for unit in year.units]
    assert [form.status for form in forms] == [200] * len(forms)
    rows = [[row.text_content() for row in form.main.find_class("field")] for form in forms]
    signatures = list(Signature.objects.filter(round=year.round).values_list("pk", flat=True))
    return papers, rows, signatures, year.head.export().read("reports.csv")


def exchange_ids(year):
    registrations = Snapshot.of(year.year.final_round()).rules.definition("registrations")
    first, second, *_ = registrations["units"]
    first["unit"], second["unit"] = second["unit"], first["unit"]
    year.change("texts", {"registrations": json.dumps(registrations, ensure_ascii=False)})


def upload_shuffled(year, random):
    rows = {title: year.row(title).points for title in random.sample(list(ROWS), len(ROWS))}
    year.change("upload", {"covenant": table(rows)})


CHANGES = (
    lambda year, random: year.edit(WORK, points=random.choice([20, 25, 40])),
    lambda year, random: year.edit(LATE, way="declining", each=random.choice([1, 5])),
    lambda year, random: year.set_targets(FOREST, {C: random.choice([100, 400])}),
    lambda year, random: year.change("units", {"names": f"Xã {random.randrange(1000)}"}),
    lambda year, random: year.merge(A, B),
    upload_shuffled,
)


def test_no_change_of_the_setup_alters_a_published_review(pytestconfig):
    year = published_june()
    shown = as_shown(year)
    head = Access(year.year, frozenset({"head", "appraiser"}))
    for random in seeds(pytestconfig):
        for change in random.sample(CHANGES, 3):
            change(year, random)
            assert as_shown(year) == shown
            assert next_todo(head, year.year).round != year.round


def test_a_review_opens_with_its_own_edition_until_the_head_corrects_it():
    year = published_june()
    told = year.edit(WORK, points=20)
    assert "Sơ kết được giữ nguyên" in told
    assert f"Xã A, {WORK}: số liệu “28” sẽ bị xóa." in told
    told = year.change("upload", {"covenant": table({FOREST: 50, LATE: 20, WORK: 20})})
    assert "Sơ kết" not in told
    assert year.total(A) == 70
    assert year.progress(A).is_settled
    assert "giữ nguyên theo giao ước lúc công bố" in year.head.get().text
    assert "Có thay đổi sau lần công bố" not in year.head.get().text
    assert f"Xã B, {WORK}: số liệu “28” sẽ bị xóa." in year.head.get(f"units/{A}").text

    year.send_back(A)
    assert [year.progress(unit).status for unit in year.units] == ["draft"] * 3
    for unit in year.units:
        year.fill(unit, {year.key(WORK): 18})
    year.publish()
    assert year.total(A) == 60


def test_a_review_stays_although_an_earlier_release_let_an_edition_reach_it():
    year = published_june()
    papers, rows, _signatures, figures = as_shown(year)
    review = year.now()
    year.edit(WORK, points=20)
    sheet = Sheet.objects.last()
    changes = put_off(review, Snapshot.latest(year.round).rules, Renames())
    apply_effects(changes, sheet, {"at": sheet.at, "by": sheet.by, "person": sheet.person})
    assert Signature.objects.filter(sheet=sheet, kind="send_back").update(at=sheet.at) == 3

    assert next_todo(Access(year.year, frozenset({"head", "appraiser"})), year.year).round != year.round
    assert all(year.progress(unit).is_settled for unit in year.units)
    assert as_shown(year) == (papers, rows, ANY, figures)

    year.send_back(A)
    assert [year.progress(unit).status for unit in year.units] == ["draft"] * 3


def test_a_proposal_names_the_totals_that_would_move():
    year = published_june()
    assert "Xã C: 70 → 95" in year.set_targets(FOREST, {C: 100})
    assert year.progress(C).is_settled


def test_a_review_stays_through_a_second_publication_and_a_withdrawal():
    year = published_june()
    year.edit(WORK, points=20)
    year.head.post(year.head.publish().url, {"audience": "withdrawn"})
    assert Publication.objects.filter(round=year.round, audience="withdrawn").count() == 2
    assert year.head.get(f"units/{A}").status == 200
    assert year.total(A) == 70


def withdraw(year):
    year.head.post(f"/results/{publication_in_force(year.round).pk}", {"audience": "withdrawn"})


def test_an_edit_reaches_a_withdrawn_review_once_a_form_is_sent_back():
    year = published_june()
    withdraw(year)
    told = year.edit(LATE, way="declining", each=1)
    assert "Sơ kết được giữ nguyên" in told
    assert "đã công bố" not in told
    assert "vẫn theo giao ước cũ" in year.head.submit("", having="publish").text
    year.send_back(A)
    year.publish()
    assert year.total(A) == 72


def test_a_review_that_was_withdrawn_after_an_edit_is_not_published_again_unasked():
    year = published_june()
    year.edit(LATE, way="declining", each=1)
    withdraw(year)
    page = year.head.submit("", having="publish")
    assert publication_in_force(year.round) is None
    assert "vẫn theo giao ước cũ" in page.text
    assert "Xã A: 70 → 72" in page.text


def test_nothing_is_written_under_the_earlier_edition_even_without_locks():
    year = published_june()
    year.head.submit("setup/settings", {"locks": None})
    year.change("upload", {"covenant": table({LATE: 20, WORK: 30, FOREST: 50})})
    assert "đề nghị Trưởng khối trả lại phiếu" in year.clerk(A).fill(A, {"1": 5}, "sửa").text
    assert year.total(A) == 70


def test_each_unit_opens_its_own_review_after_ids_were_exchanged():
    year = published_june()
    year.head.submit("setup/settings", {"peers": "nothing"})
    clerk = year.clerk(A)
    exchange_ids(year)
    year.change("units", {"names": "Xã D"})
    assert "Xã A" in clerk.get(f"units/{A}").text
    assert "so-ket.txt" in clerk.get(f"units/{A}").text
    assert clerk.get(f"units/{B}").status == 403
    newcomer = year.clerk("xa-d")
    assert [newcomer.get(page).status for page in ("", "papers", "cross-scores", f"units/{A}")] == [200, 200, 200, 403]


def test_sending_back_the_form_of_a_removed_unit_leads_to_the_review():
    year = published_june()
    assert "Xã C: không còn trong danh sách" in year.change(f"units/{C}", {"remove": "on"})

    page = year.send_back(C)
    assert (page.status, page.url) == (200, year.head.base)


def test_sending_back_leads_to_the_same_unit_after_ids_were_exchanged():
    year = published_june()
    exchange_ids(year)
    assert year.send_back(A).main.findtext(".//h1") == "Xã A"


def test_a_replaced_publication_is_in_force_again_only_from_its_own_page(pytestconfig):
    year = Communes({WORK: 100}, "a")
    pages = []
    for total in (93, 66, 70):
        year.fill(A, {"1": total})
        pages.append(year.publish())
    for random in seeds(pytestconfig):
        shown_again = {pages[-1]}
        for page, audience in [
            (pages[-1], "withdrawn"),
            *zip(random.choices(pages, k=6), ["members", "withdrawn"] * 3, strict=True),
        ]:
            year.head.post(page, {"audience": audience})
            shown_again = shown_again | {page} if audience == "members" else shown_again - {page}
            in_force = publication_in_force(year.round)
            assert in_force is None or f"/results/{in_force.pk}" in shown_again


def test_the_file_of_a_replaced_or_withdrawn_publication_says_so():
    year = Communes({WORK: 100}, "a")
    year.fill(A, {"1": 93})
    old = year.publish()
    minutes = year.head.get(f"{old}/minutes").content
    year.fill(A, {"1": 66})
    new = year.publish()

    def names():
        headers = (year.head.get(f"{page}/minutes").headers["Content-Disposition"] for page in (old, new))
        return [re.search('"(.*)"', header)[1] for header in headers]

    assert names() == ["da-thay-the-bien-ban.docx", "bien-ban.docx"]
    assert year.head.get(f"{old}/minutes").content == minutes
    year.head.post(new, {"audience": "withdrawn"})
    assert names() == ["da-thu-hoi-bien-ban.docx"] * 2


def june_with_agreed_points():
    """Each unit has 60 + 8 points, but the meeting has agreed on 10 in place of the 8 for the first."""
    year = Communes({WORK: 80, LATE: 20}, "ab")
    year.edit(LATE, way="declining", each=3)
    year.work_in("midyear")
    for unit in year.units:
        year.fill(unit, {year.key(WORK): 60, year.key(LATE): 4})
    year.fill(A, {"agreed:2": 10})
    year.publish()
    return year


def test_publishing_a_review_again_settles_no_agreed_points_under_a_later_edition():
    year = june_with_agreed_points()
    year.edit(LATE, way="declining", each=1)
    assert "/results/" in year.head.publish().url
    year.send_back(B)
    assert year.progress(A).undecided == ("agreed:2",)


def test_a_proposal_names_the_agreed_points_that_a_correction_of_the_review_would_open():
    year = june_with_agreed_points()
    line = f"Xã A: Điểm do hội nghị thống nhất ở “{LATE}” phải được quyết định lại"
    assert line in year.edit(LATE, way="declining", each=1)
    assert "Sơ kết" not in year.change("upload", {"covenant": table({LATE: 20, WORK: 80})})
    assert year.progress(A).is_settled
    assert line in year.head.get(f"units/{B}").text
