"""Invitations, passwords, shared links and limits."""

from copy import deepcopy

import pytest
from django.core.management import call_command
from django.utils import timezone

from covenant_rules_server import middleware
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Invitation, Member, Membership, Token
from covenant_rules_server.services import accounts
from covenant_rules_server.throttle import Throttle

from ..pages import PASSWORD
from ..people import Bloc, Person, account, edit


def is_signed_in(person):
    return person.get("/years").url == "/years"


def test_only_the_link_in_the_data_folder_makes_the_first_administrator(database):
    earlier = accounts.offer_first_run("")
    accounts.offer_first_run("")
    person = Person()
    assert not person.get("/").main.findall(".//form")
    assert person.get(earlier).status == 404
    assert "Mở khối mới" in person.sign_up(accounts.first_run_file().read_text("utf-8").strip(), "quan-tri").text
    assert (accounts.offer_first_run(""), accounts.first_run_file().exists()) == (None, False)


def test_an_invitation_serves_once_and_an_account_several_blocs(bloc, folder):
    head = bloc.enter("@head")
    links = head.post("members", {"role": "units"}).secrets()
    assert (list(links), head.post("members", {"role": "units"}).secrets()) == (["Xã A", "Xã B", "Xã C"], {})
    assert links["Xã A"].rpartition("/")[2] not in str(list(Invitation.objects.values())) + head.get("history").text
    clerk = Person()
    assert clerk.submit(
        links["Xã A"], {"full_name": "A", "name": "a", "password1": "12345678", "password2": "12345678"}
    ).main.find_class("problem")
    clerk.sign_up(links["Xã A"], "Can-Bo")
    assert "đã có người dùng" in Person().sign_up(links["Xã B"], "can-bo").text
    head.post("members", {"invitation": Invitation.objects.get(unit="xa-b").pk})
    Invitation.objects.filter(unit="xa-c").update(expires=timezone.now())
    assert {Person().get(link).status for link in links.values()} == {404}
    assert Person().sign_in("can-bo", door=links["Xã A"]).url.endswith("/years")

    edit(folder / "covenant.yaml", 'edition: "2026"', 'edition: "2027"')
    other = Bloc.from_folder(folder)
    clerk.submit(*other.enter("@head").post("members", {"role": "appraiser"}).secrets().values())
    assert [clerk.at(round_).get("votes").status for round_ in (bloc.round, other.round)] == [403, 200]
    role = Membership.objects.get(member__name="can-bo", year=other.year).pk
    assert head.post("members", {"membership": role}).status == 404
    other.enter("@head").post("members", {"membership": role})
    assert clerk.get("votes").status == 403


def test_sign_in_is_throttled_and_sign_out_ends_the_session(database):
    account("can-bo")
    person = Person()
    person.sign_in("Can-bo")
    copy = Person()
    copy.client.cookies = deepcopy(person.client.cookies)
    assert is_signed_in(copy)
    person.post("/sign-out")
    assert not is_signed_in(copy)
    for _ in range(5):
        assert "không đúng" in person.sign_in("can-bo", "sai").text
    assert "quá nhiều lần" in person.sign_in("can-bo").text
    assert not is_signed_in(person)


def test_a_new_password_ends_other_sessions(bloc):
    old = account("can-bo")
    forgotten = {"account": Member.objects.get(name="can-bo").pk}
    assert bloc.enter("@head").post("members", forgotten).status == 400
    (link,) = account("quan-tri", (None, "admin", "")).post("/admin/people", forgotten).secrets().values()
    person = Person()
    person.submit(link, {"new_password1": "câu mới dài hơn", "new_password2": "câu mới dài hơn"})
    assert not is_signed_in(old)
    old.sign_in("can-bo", "câu mới dài hơn")
    old.submit("/password", {"old_password": "câu mới dài hơn", "new_password1": PASSWORD, "new_password2": PASSWORD})
    assert (is_signed_in(old), is_signed_in(person)) == (True, False)


def test_a_head_gives_no_role_of_the_installation_and_leaves_no_invitation(bloc):
    head = account("truong", (bloc.year, "head", "")).at(bloc.round)
    assert head.post("members", {"role": "admin"}).secrets() == {}
    (link,) = head.post("members", {"role": "head"}).secrets().values()
    head.post("members", {"program": "x"})
    assert Token.objects.count() == 1
    remaining = bloc.enter("@head")
    remaining.post("members", {"membership": Membership.objects.get(member__name="truong").pk})
    assert (Person().get(link).status, Token.objects.count()) == (404, 0)
    assert "người cuối cùng" in remaining.post("members", {"name": "@head", "off": ""}).text


def test_a_link_that_was_changed_opens_nothing(bloc, folder):
    old = accounts.link_keys(bloc.year)
    people = [bloc.enter(name) for name in ("xa-a", "xa-b", "@head")]
    for fields in ({"name": "xa-a"}, {"name": "xa-b", "off": ""}, {"name": "@head"}):
        people[-1].post("members", fields)
    assert list(map(is_signed_in, people)) == [False, False, True]
    assert [Person().get(f"/join/{old[name]}").status for name in ("xa-a", "xa-b", "xa-c")] == [404, 404, 200]
    assert "xa-b" not in accounts.link_keys(Bloc.from_folder(folder).year)
    assert "Xã A" in people[-1].get("history?kind=link").main.find(".//tbody").text_content()


def test_an_open_page_can_be_saved_after_the_own_link_only(bloc):
    clerk = bloc.enter("xa-a")
    clerk.client.handler.enforce_csrf_checks = True
    page = clerk.get("units/xa-a")
    for member, status in (("xa-a", 200), ("@appraiser", 403)):
        clerk.submit(f"/join/{accounts.link_keys(bloc.year)[member]}", {"person": "x"})
        answer = clerk.fill("xa-a", {"rate": "40"}, "đã gõ", page=page)
        assert (answer.status, "đã gõ" in answer.text) == (status, True)


def test_who_asks_too_often_waits_alone(bloc, monkeypatch):
    for name in ("MEMBERS", "PROGRAMS"):
        monkeypatch.setattr(middleware, name, Throttle(name, 2, 3600))
    clerk = bloc.enter("xa-a")
    assert [clerk.get().status for _ in range(3)] == [200, 200, 429]
    refused = [Person().client.get("/api/v1/results") for _ in range(3)][-1]
    assert (refused.json(), refused["Retry-After"]) == ({"detail": "Too Many Requests"}, "60")
    assert bloc.enter("xa-b").get().status == 200


def test_who_leaves_is_named_in_other_years_and_can_be_locked_out(bloc):
    clerk = account("can-bo", (bloc.year, "unit", "xa-a"))
    role = Membership.objects.get(member__name="can-bo")
    head = bloc.enter("@head")
    head.post("next-year")
    assert "vẫn có vai trò ở năm 2027" in head.post("members", {"membership": role.pk}).text
    assert head.post("members", {"close": role.member_id}).status == 400
    admin = account("quan-tri", (None, "admin", ""))
    assert admin.post("/admin/people", {"close": Member.objects.get(name="quan-tri").pk}).status == 409
    admin.post("/admin/people", {"close": role.member_id})
    assert (is_signed_in(clerk), role.member.memberships.count()) == (False, 0)
    assert "không đúng" in clerk.sign_in("can-bo").text


def test_the_list_for_forgotten_passwords_marks_closed_accounts(database):
    admin = account("quan-tri", (None, "admin", ""))
    account("can-bo")
    page = admin.post("/admin/people", {"close": Member.objects.get(name="can-bo").pk})

    closed, in_use = page.main.xpath(".//select[@name='account']/option/text()")
    assert closed.startswith("can-bo (Can-Bo) · đã khóa")
    assert in_use == "quan-tri (Quan-Tri)"


def test_the_command_sets_a_password(database, monkeypatch):
    account("quantri", (None, "admin", ""))
    monkeypatch.setattr("getpass.getpass", lambda prompt: "câu mới dài hơn")
    with pytest.raises(RefusedError, match="Administrators: quantri"):
        call_command("changepassword", "admin")
    call_command("changepassword", "QuanTri")
    assert Person().sign_in("quantri", "câu mới dài hơn").url == "/years"


def reset_link(admin, name):
    (link,) = admin.post("/admin/people", {"account": Member.objects.get(name=name).pk}).secrets().values()
    return link


def test_a_newer_link_or_password_ends_a_link_that_resets_the_password(database):
    admin = account("quan-tri", (None, "admin", ""))
    owner = account("can-bo")
    first, second = reset_link(admin, "can-bo"), reset_link(admin, "can-bo")
    assert [Person().get(link).status for link in (first, second)] == [404, 200]

    new = dict.fromkeys(("new_password1", "new_password2"), "câu mới dài hơn")
    owner.submit("/password", {"old_password": PASSWORD, **new})
    assert Person().get(second).status == 404


def test_a_reset_lets_in_whoever_guessed_wrong_too_often(database):
    admin = account("quan-tri", (None, "admin", ""))
    account("can-bo")
    for _ in range(6):
        page = Person().sign_in("can-bo", "sai")
    assert "Sai quá nhiều lần" in page.text

    Person().submit(reset_link(admin, "can-bo"), dict.fromkeys(("new_password1", "new_password2"), "câu mới dài hơn"))
    assert Person().sign_in("can-bo", "câu mới dài hơn").url == "/years"


def test_the_links_of_all_units_can_be_made_again(bloc):
    head = bloc.enter("@head")
    lost = head.post("members", {"role": "units"}).secrets()
    assert "để tạo lại" in head.post("members", {"role": "units"}).text

    again = head.post("members", {"role": "units-again"}).secrets()
    assert [Person().get(links[name]).status for links in (lost, again) for name in lost] == [404] * 3 + [200] * 3


def test_a_shared_link_and_the_board_open_in_the_year_that_is_unfinished(bloc):
    head = bloc.enter("@head")
    board = account("ban", (None, "board", ""))
    head.post("next-year")

    def opened():
        pages = (Person().submit(f"/join/{accounts.link_keys(bloc.year)['xa-a']}", {"person": "x"}), head.get("/"))
        menus = ["".join(page.main.xpath("//nav[@class='year']/b/text()")) for page in pages]
        return {menu.split(" · ")[1] for menu in menus} | set(
            board.get("/board").main.xpath(".//a[@aria-current]/text()")
        )

    assert opened() == {"2026"}
    head.approve("xa-a", "xa-b", "xa-c")
    head.publish()
    head.at(bloc.year.successors.get().final_round()).approve("xa-a")
    assert opened() == {"2027"}
