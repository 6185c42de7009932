"""Each rule of who sees what, against the table in the manual, and each place where a page asks for it."""

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Evidence, Member, Membership, Publication, Role, Round, Year
from covenant_rules_server.services import accounts, folders
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.progress import Progress, Status
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import linkable_publications

from ..followers import advice
from ..pages import text_of
from ..people import Bloc, Person, account, upload
from ..sample_years import NAMES, UNITS, open_sample

PEOPLE = {
    "owner": ({Role.UNIT}, ("a",), ()),
    "peer": ({Role.UNIT}, ("b",), ()),
    "assessor": ({Role.ASSESSOR}, (), ("a",)),
    "another's": ({Role.ASSESSOR}, (), ("b",)),
    "appraiser": ({Role.APPRAISER}, (), ()),
    "head": ({Role.HEAD}, (), ()),
    "board": ({Role.BOARD}, (), ()),
    "admin": ({Role.ADMIN}, (), ()),
    "visitor": (set(), (), ()),
}
ALL = " ".join(PEOPLE)
OFFICE = "appraiser head"
INSIDE = f"owner assessor {OFFICE}"
MEMBERS = f"{INSIDE} peer another's"
DRAFT = Progress(Status.DRAFT, {}, {}, ())
SUBMITTED = Progress(Status.SUBMITTED, {}, {}, ())
FOR_MEMBERS, PUBLIC, WITHDRAWN, OPEN = (
    Publication(audience=name) for name in ("members", "summary", "withdrawn", "everything")
)
# A rule and its arguments; whom it lets in in a bloc, and in a year that rates persons.
RULES = [
    ("is_head", None, "head", "head"),
    ("is_office", None, OFFICE, OFFICE),
    ("is_admin", None, "admin", "admin"),
    ("sees_all_blocs", None, "board admin", "board admin"),
    ("manages_people", None, "head admin", "head admin"),
    ("oversees", None, f"{OFFICE} board", OFFICE),
    ("takes_part", None, f"{MEMBERS} board", MEMBERS),
    ("is_peer", None, "owner peer", ""),
    ("lists", ("a",), ALL, INSIDE),
    ("reads", (Round(), "a", DRAFT), f"{INSIDE} board", INSIDE),
    ("reads", (Round(), "a", SUBMITTED), f"{INSIDE} board peer", INSIDE),
    ("reads_evidence", (Round(), "a", SUBMITTED), f"{INSIDE} board", INSIDE),
    ("sends_back", ("a",), f"{OFFICE} assessor", f"{OFFICE} assessor"),
    ("stage_for", ("a",), "owner appraiser assessor", "owner appraiser assessor"),
    ("reads_summary", (FOR_MEMBERS,), f"{MEMBERS} board admin", MEMBERS),
    ("reads_summary", (PUBLIC,), ALL, MEMBERS),
    ("reads_summary", (WITHDRAWN,), OFFICE, OFFICE),
    ("reads_details", (PUBLIC,), f"owner peer {OFFICE} board", OFFICE),
    ("reads_details", (WITHDRAWN,), OFFICE, OFFICE),
    ("reads_details", (OPEN,), ALL, ALL),
]


def year_of_units(**settings):
    return Year(rates_persons=False, own_form_first=False, **settings)


def let_in(year, rule, arguments):
    answers = {
        name: getattr(Access(year, frozenset(roles), units, frozenset(assigned)), rule)
        for name, (roles, units, assigned) in PEOPLE.items()
    }
    return {name for name, answer in answers.items() if (answer if arguments is None else answer(*arguments))}


def test_each_rule_lets_in_whom_the_manual_says():
    for rule, arguments, in_bloc, of_persons in RULES:
        assert let_in(year_of_units(), rule, arguments) == set(in_bloc.split()), rule
        for rates_persons in (True, None):  # a year is private until the head has said whom it rates
            assert let_in(Year(rates_persons=rates_persons), rule, arguments) == set(of_persons.split()), rule
    assert let_in(year_of_units(peers="nothing"), "is_peer", None) == set()
    assert "peer" in let_in(year_of_units(peers="evidence"), "reads_evidence", (Round(), "a", SUBMITTED)) - let_in(
        year_of_units(peers="evidence"), "reads_evidence", (Round(), "a", DRAFT)
    )


def publish(sample, period=""):
    head = sample.people["head"].at(sample.rounds[period])
    head.approve(*UNITS)
    return head.publish().url


@pytest.mark.slow
def test_the_board_gets_no_name_or_rating_of_a_person(database):
    staff = open_sample("staff")
    staff.people["appraiser"].at(staff.rounds["t1"]).fill("c", {"rate@t1": "100", "failing@t1": "0"}, "x")
    staff.people["appraiser"].fill("b", {"rate@t1": "10", "failing@t1": "0"}, "x")
    staff.people["appraiser"].fill("a", {"rate@t1": "10"}, "x")
    published = publish(staff, "t1")
    Round.objects.filter(period="t2").update(due="2020-12-31")
    page = staff.people["board"].get("/board")
    assert "Tháng 2 (3)" in page.text
    assert "Tên-" not in page.text
    assert "Tháng 1" not in staff.people["board"].get("/results").text
    assert [staff.people[who].get(f"{published}/units/b").status for who in ("b", "assessor", "c", "board")] == [
        200,
        200,
        403,
        403,
    ]
    assert [name in staff.people["c"].get(published).text for name in NAMES.values()] == [False, False, True]
    everywhere = {"Authorization": f"Bearer {accounts.make_token(Actor(), None, 'x')}"}
    assert Person().client.get("/api/v1/results", headers=everywhere).json() == []


@pytest.mark.slow
def test_a_token_opens_its_own_year_only(database):
    published, other = open_sample("bloc"), open_sample("bloc")
    publish(published)
    tokens = [accounts.make_token(Actor(), sample.year, "x") for sample in (published, other)]
    assert [
        len(Person().client.get("/api/v1/results", headers={"Authorization": f"Bearer {token}"}).json())
        for token in tokens
    ] == [1, 0]


@pytest.mark.slow
def test_an_assessor_sees_and_appraises_only_who_is_assigned(database):
    staff = open_sample("staff")
    head = staff.people["head"]
    chief = Person()
    chief.sign_up(*head.submit("members", {"role": "assessor"}, having="role").secrets().values(), "truong-phong")
    chief.at(staff.rounds["t1"])
    assert "Tên-" not in chief.get().text
    head.submit(f"members/{Membership.objects.latest('pk').pk}", {"person:c": "on"})
    assert [name in chief.get().text for name in NAMES.values()] == [False, False, True]
    assert [name in chief.get("papers").text for name in NAMES.values()][:2] == [False, False]
    assert {
        chief.get(path).status
        for path in ("units/b", "units/b/excel", "history", "export", "preview", "votes", "facts")
    } == {403}
    assert "Đã thẩm định xong" in chief.fill("c", {"rate@t1": "50"}, "theo sổ", then="appraise").text
    assert [chief.post(f"units/{unit}/send-back", {"reason": "x"}).status for unit in "bc"] == [403, 200]

    whole_year = Membership.objects.get(year=staff.year, role="appraiser")
    head.submit(f"members/{whole_year.pk}", {"person:a": "on"})
    assert [staff.people["appraiser"].get(f"units/{unit}").status for unit in "ab"] == [200, 403]
    head.post("members", {"membership": Membership.objects.get(member__name="truong-phong", unit="").pk})
    assert chief.get("units/c").status == 403


@pytest.mark.slow
def test_a_person_gets_no_paper_of_another(database):
    head = account("truong", (None, "admin", ""))
    bloc = head.open_year("Văn phòng", "nghi-dinh-335")
    head.change("setup/units", {"names": "An\nBình", "post": "chuyen-mon"})
    own = "an"
    person = account("an", (bloc.year, "unit", own)).at(bloc.round)
    assert [link.text_content() for link in person.get("papers").main.find_class("how")] == [
        f"mau-01-{own}.docx",
        f"mau-02-{own}.docx",
    ]


@pytest.mark.slow
def test_only_the_head_downloads_the_sources_and_only_their_readers_last_years_figures(database):
    sample = open_sample("bloc")
    sample.people["head"].change("setup/awards", {"name": "Cờ"})  # so that next year draws on this one
    for unit in UNITS:
        marks = {f"mark-{juror}": "40" for juror in UNITS if juror != unit}
        sample.people["appraiser"].fill(unit, {"rate": "77", **marks}, "x")
    publish(sample)
    head = sample.people["head"]
    head.post("next-year")
    later = Bloc(Year.objects.get(previous=sample.year))
    newcomer = account("moi", (later.year, "appraiser", "")).at(later.round)
    head.at(later.round)
    assert [any(name.startswith("sources/") for name in who.export().namelist()) for who in (head, newcomer)] == [
        True,
        False,
    ]
    marks = {"rate": "50", "mark-b": "40", "mark-c": "40"}
    newcomer.fill("a", marks, "x")
    reports = [text_of(who.get("papers?name=bao-cao-tong-ket.docx").content) for who in (head, newcomer)]
    assert ["86,2" in report for report in reports] == [True, False]  # 60 x 77 % + 40


def test_only_overseers_see_ranks_and_the_points_of_drafts(database):
    sample = open_sample("bloc with months")
    owner, peer = sample.people["a"], sample.people["b"]
    owner.at(sample.rounds["t1"]).fill("a", {"rate@t1": "50"})
    owner.at(sample.rounds[""]).post(
        "units/a/hand-in", {"seen": str(Snapshot.of(sample.rounds[""]).version), "confirmed": ""}
    )
    form = peer.get("units/a")
    assert (form.status, form.main.findall(".//output"), "Tháng 1" in form.text) == (200, [], False)
    cells = peer.get().main.xpath(".//tr[contains(th, 'Tên-Anh')]/td[contains(@class, 'amount')]")
    assert [cell.text for cell in cells] == [None, None]
    assert ["Hạng" in who.get().text for who in (sample.people["head"], peer)] == [True, False]


def test_a_file_is_removed_by_its_unit_in_a_draft_or_by_the_head(database):
    sample = open_sample("bloc", peers="evidence")
    owner = sample.people["a"]
    owner.hand_in("a", {"value:rate": "9", "file:rate": upload("a.txt", "x")})
    address = f"/evidence/{Evidence.objects.get().pk}"
    assert [sample.people[who].post(address, {"reason": "x"}).status for who in ("a", "b", "appraiser", "head")] == [
        403,
        403,
        403,
        200,
    ]


def test_what_stands_beside_a_page_is_for_its_readers_only(bloc):
    """Shared links, the state of a draft, a closed round and other blocs' results."""
    admin = account("quan-tri", (None, "admin", "")).at(bloc.round)
    head, peer = bloc.enter("@head"), bloc.enter("xa-b")
    assert [b"/join/" in who.get("members").content for who in (head, admin)] == [True, False]
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    head.post("units/xa-a/send-back", {"reason": "lý do riêng"})
    assert ["lý do riêng" in who.get().text for who in (head, peer)] == [True, False]
    assert bloc.enter("xa-a").get("/password").status == 403
    head.approve("xa-a", "xa-b", "xa-c")
    head.publish()
    assert ["Tổng kết" in who.get("/results").text for who in (peer, Person())] == [True, False]
    assert [
        len(linkable_publications(member, None))
        for member in (Member.objects.get(name="@head"), Member.objects.get(name="quan-tri"))
    ] == [1, 0]


@pytest.mark.slow
def test_what_is_closed_in_a_draft_month(database):
    sample = open_sample("bloc with months", peers="nothing")
    owner, head = sample.people["a"], sample.people["head"]
    assert "ở đợt của kỳ đó" in owner.fill("a", {"rate@t1": "9"}).text
    owner.at(sample.rounds["t1"]).submit("units/a", {"file:rate@t1": upload("a.txt", "x")}, having="seen")
    address = f"/evidence/{Evidence.objects.get().pk}"
    assert sample.people["appraiser"].post(address).status == 403
    published = publish(sample)
    assert owner.post(address).status == 403
    assert owner.get(f"{published}/units/a").status == 200
    head.post(published, {"audience": "withdrawn"})
    assert owner.get(f"{published}/units/a").status == 403


def test_a_unit_sees_the_others_once_it_has_handed_in_or_the_deadline_has_passed(bloc):
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    early, late = bloc.enter("xa-b"), bloc.enter("xa-c")
    assert [clerk.get("units/xa-a").status for clerk in (early, late)] == [403, 403]
    assert "95" not in early.get().text

    early.fill("xa-b", then="hand-in")
    assert [clerk.get("units/xa-a").status for clerk in (early, late)] == [200, 403]
    bloc.set(**{f"{bloc.round.pk}-due": "2001-01-01"})
    assert late.get("units/xa-a").status == 200


def test_a_folder_of_plain_marks_is_private_until_its_head_says_that_it_rates_units(database, folder):
    bloc = Bloc(folders.take_folder(cr.load(folder), folder)[0])
    for unit in ("xa-a", "xa-b"):
        bloc.enter(unit).fill(unit, then="hand-in")
    colleague, head = bloc.enter("xa-b"), bloc.enter("@head")
    assert (colleague.get("units/xa-a").status, "Xã A" in colleague.get().text) == (403, False)

    words, page = advice(head)
    assert "đơn vị hay cá nhân" in words
    head.submit(page, {"rates_persons": "False"})
    assert colleague.get("units/xa-a").status == 200
