"""Who reads and writes what: every role asks for every address, with what belongs to the unit `xa-a`."""

import re

import pytest
from django.apps import apps
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

from covenant_rules_server.models import Evidence, Figure, Publication
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.snapshots import Snapshot

from ..addresses import address, routes
from ..people import UNITS, Bloc, Person, account, edit, upload

SECRET = "chưa ai được biết"
OFFICE = {"appraiser", "head"}
OVERSEERS = OFFICE | {"board"}
MEMBERS = OVERSEERS | {"owner", "peer"}
STRANGERS = {"other unit", "other appraiser", "other head"}
SIGNED_IN = MEMBERS | STRANGERS | {"admin"}
ANYBODY = SIGNED_IN | {"visitor"}
WRITERS = {"owner", "appraiser"}

# Routes, who is let in with GET, and who with POST; None where the route takes only the other method.
RIGHTS = [
    ("welcome join invitation results health set_language openapi-json openapi-view api-root", ANYBODY, ANYBODY),
    ("sign_out check questions score explain record@api verify", None, ANYBODY),
    ("list_results get_results", set(), None),
    ("start years password", SIGNED_IN, SIGNED_IN),
    ("board new_year", {"board", "admin"}, {"board", "admin"}),
    ("administrators installation_log backups", {"admin"}, {"admin"}),
    ("restore", None, {"admin"}),
    ("home papers page minutes record account paper", MEMBERS, MEMBERS),
    ("summary", MEMBERS | {"admin"}, {"head"}),
    ("unit", MEMBERS, WRITERS | {"peer"}),
    ("hand_in", MEMBERS, {"owner"}),
    ("review", {"owner"}, {"owner"}),
    ("appraise", MEMBERS, {"appraiser"}),
    ("points upload", None, WRITERS),
    ("excel_form", WRITERS, WRITERS),
    ("evidence", OVERSEERS | {"owner"}, {"head"}),
    ("cross_scores", {"owner", "peer"}, {"owner", "peer"}),
    ("send_back", None, OFFICE),
    ("votes facts", OFFICE, OFFICE),
    ("preview history export", OVERSEERS, OVERSEERS),
    ("members assign", {"head", "admin"}, {"head", "admin"}),
    ("approve publish next_year remove_year confirm", None, {"head"}),
    (
        "add_election edit_election add_personal_award setup settings changes add_units add_award remove_award",
        {"head"},
        {"head"},
    ),
    (
        "edit_targets edit_ranking edit_classes edit_award edit_merger edit_staff add_link edit_member_blocs",
        {"head"},
        {"head"},
    ),
    ("edit_upload edit_open_rows add_criterion edit_criterion edit_unit edit_texts edit_links", {"head"}, {"head"}),
]
ALLOWED = {name: {"get": get, "post": post} for names, get, post in RIGHTS for name in names.split()}


def everything():
    return [list(model.objects.values()) for model in apps.get_app_config("covenant_rules_server").get_models()]


def test_every_route_has_its_rights():
    assert {name for name, _ in routes()} == ALLOWED.keys()


@pytest.mark.slow
@pytest.mark.parametrize("who", sorted(ANYBODY))
def test_every_address(bloc, folder, who, monkeypatch):
    monkeypatch.setattr("covenant_rules_server.storage.backups.back_up", lambda path: path)  # not within a transaction
    bloc.set(own_form_first=None)
    typed = {"value:rate": "60", "note:rate": SECRET, "file:rate": upload("a.txt", SECRET)}
    bloc.enter("xa-a").hand_in("xa-a", typed)
    number = Evidence.objects.get().pk
    contents = dict.fromkeys(("record", "page", "minutes"), SECRET.encode())
    Publication.objects.create(pk=number, round=bloc.round, audience="members", summary=[], **contents)
    edit(folder / "covenant.yaml", 'edition: "2026"', 'edition: "2025"')
    other = Bloc.from_folder(folder).year
    year = other if who in STRANGERS else None if who in ("board", "admin") else bloc.year
    unit = {"owner": "xa-a", "other unit": "xa-a", "peer": "xa-b"}.get(who, "")
    person = Person() if who == "visitor" else account("ai-do", (year, "unit" if unit else who.split()[-1], unit))
    fields = {
        "seen": str(Snapshot.of(bloc.round).version),
        "unit": "xa-a",
        "reason": "x",
        "audience": "summary",
        "role": "head",
    }
    in_a_round = {name for name, route in routes() if "round_id" in route}

    for name, route in sorted(routes(), key=lambda entry: entry[0] == "sign_out"):
        url = address(
            route,
            round_id=bloc.round.pk,
            unit="xa-a",
            number=number,
            key="guessed",
            name="1.1" if "criteria" in route else "xa-a",
        )
        for method, allowed in ALLOWED[name].items():
            with transaction.atomic(), CaptureQueriesContext(connection) as queries:
                response = person.client.get(url) if method == "get" else person.client.post(url, fields)
                content = response.getvalue()
                transaction.set_rollback(True)
            wrote = any(query["sql"].startswith(("INSERT", "UPDATE", "DELETE")) for query in queries)
            if wrote:
                clear_caches()
            let_in = response.status_code not in (401, 403, 405) and "/welcome?" not in response.get("Location", "")
            assert not wrote or (let_in and method == "post"), (method, url)
            assert who in MEMBERS or SECRET.encode() not in content, (method, url)
            if name in in_a_round and "round_id" not in route and year != bloc.year:  # it means their own year
                assert year or not let_in, (method, url)
            else:
                assert let_in == (who in (allowed or ())), (method, url)


def test_a_stranger_is_refused_before_anything_of_the_year_is_read(bloc):
    stranger = account("nguoi-la")
    for _, route in routes():
        if "round_id" in route:
            url = address(route, round_id=bloc.round.pk, unit="xa-a", number=1, name="x")
            with CaptureQueriesContext(connection) as queries:
                statuses = [stranger.client.get(url).status_code, stranger.client.post(url).status_code]
            assert statuses == [403, 403], url
            assert not [query for query in queries if re.search("_(sheet|figure|signature)", query["sql"])], url


def test_no_unit_reaches_another(bloc):
    """While it is a draft, by any address, to read or to write."""
    files = {unit: Evidence.objects.create(round=bloc.round, unit=unit, name="x", data=b"").pk for unit in UNITS}
    clerks = {unit: bloc.enter(unit) for unit in UNITS}
    fields = {"seen": str(Snapshot.of(bloc.round).version), "value:rate": "1", "note:rate": "x"}
    before = everything()
    statuses = set()
    for unit, other in zip(UNITS, (*UNITS[1:], UNITS[0]), strict=True):
        for name, route in routes():
            if (":unit>" in route and name not in ("account", "paper")) or name == "evidence":
                url = address(route, round_id=bloc.round.pk, unit=other, number=files[other])
                statuses |= {clerks[unit].get(url).status, clerks[unit].post(url, fields).status}
    assert statuses == {403, 405}
    assert everything() == before
    assert "95" not in clerks["xa-b"].get().text


@pytest.mark.parametrize(
    ("peers", "statuses"), [("nothing", [403, 403]), ("figures", [200, 403]), ("evidence", [200, 200])]
)
def test_each_bloc_chooses_what_peers_see(bloc, peers, statuses):
    bloc.set(peers=peers, own_form_first=None)
    bloc.enter("xa-a").hand_in("xa-a", {"file:rate": upload("rieng.pdf", "x")})
    pages = [bloc.enter("xa-b").get(path) for path in ("units/xa-a", f"/evidence/{Evidence.objects.get().pk}")]
    assert [page.status for page in pages] == statuses
    assert ("rieng.pdf" in pages[0].text) == (peers == "evidence")


def test_nobody_appraises_their_own_unit(bloc):
    person = account("kiem-nhiem", (bloc.year, "unit", "xa-a"), (bloc.year, "appraiser", "")).at(bloc.round)
    assert person.fill("xa-a", then="appraise").status == 403
    for unit in ("xa-a", "xa-b"):
        person.fill(unit, {"rate": "99"}, "x")
    assert [figure.stage for figure in Figure.objects.exclude(by=None)] == ["self", "final"]


def test_no_other_site_sends_a_form(bloc):
    head = account("truong", (bloc.year, "head", ""), (None, "admin", ""))
    head.client.handler.enforce_csrf_checks = True
    for name, route in routes():
        if ALLOWED[name]["post"] not in (ANYBODY, None) or name in ("welcome", "join", "invitation", "sign_out"):
            page = head.post(
                address(route, round_id=bloc.round.pk, unit="xa-a", number=1, key="x", name="x"), {"unit": "xa-a"}
            )
            assert (page.status, page.main.findall(".//form")) == (403, [])
