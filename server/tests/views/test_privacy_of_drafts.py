"""Every role asks for every address of the URL configuration, before and after somebody else's draft changes."""

import re
from itertools import product

import pytest

from covenant_rules_server.models import Publication, Role
from covenant_rules_server.services import accounts
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state.snapshots import Snapshot

from ..addresses import address, routes
from ..pages import text_of
from ..people import Person, account
from ..sample_years import NAMES, UNITS, open_sample

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]

# What differs between any two requests, and the count of acts, by which a stale form is known.
TOKENS = re.compile(r'name="(csrfmiddlewaretoken|seen)" value="[^"]*"|data-csrf-token="[^"]*"')


def against_the_best(parts):
    """1.1 gives 60 x the unit's share of solved cases / the best share in the bloc, and there is nothing else."""
    criterion = {"id": "1.1", "points": 60, "use": "police.clearance", "with": {"against": "best"}}
    parts["covenant"] |= {
        "scale": 60,
        "measures": {},
        "contents": [{"id": "1", "title": "Án", "points": 60, "criteria": [criterion]}],
    }


def b_merges_into_a(parts):
    terms = parts["covenant"]
    terms |= {
        "scale": 60,
        "measures": {"rate": terms["measures"]["rate"] | {"merge": "mean"}},
        "contents": terms["contents"][:1],
    }
    successor, _former, third = parts["registrations"]["units"]
    parts["registrations"]["units"] = [successor | {"merged_from": ["b"]}, third]


def one_good_place(parts):
    parts["awards"]["classes"][0]["quota"] = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
    parts["awards"]["classes"][0]["otherwise"] = "dat"


def open_year(kind, adapt):
    office = {"kind": "staff"} if kind == "staff" else {}
    sample = open_sample(kind, with_awards=kind == "staff", adapt=adapt, office=office)
    holder = Person()
    holder.client.defaults["HTTP_AUTHORIZATION"] = f"Bearer {accounts.make_token(Actor(), sample.year, 'x')}"
    sample.people.update(
        visitor=Person(),
        token=holder,
        admin=account("admin", (None, "admin", "")),
        assessor=account("chief", (sample.year, "assessor", ""), (sample.year, "assessor", "a")),
    )
    assert set(Role.values) - {"unit"} <= sample.people.keys()
    return sample


def report(sample, unit, percent, then=None):
    """Let a unit enter its one result, in each month if there are months."""
    measures = Snapshot.of(sample.rounds[""]).rules.bloc.covenant.measures
    values = {"rate": percent, "police.solved_cases": percent, "police.offences": 100}
    if unit != "a":
        values["failing"] = 0
    for period in sample.rounds.keys() - {""} or [""]:
        suffix = f"@{period}" if period else ""
        typed = {name + suffix: str(value) for name, value in values.items() if name in measures}
        page = sample.people[unit].at(sample.rounds[period]).fill(unit, typed, f"sổ {percent}", then=then)
        assert ("Đã nộp phiếu" if then else "Đã lưu") in page.text
    sample.people[unit].at(sample.rounds[""])


def answers_to(person, sample):
    """Return the text of every address, of the downloads that pages link to, and of the points while typing."""
    rounds = [round_.pk for period, round_ in sample.rounds.items() if period != "t2"]
    numbers = Publication.objects.values_list("pk", flat=True) or [1]
    waiting = {
        address(route, round_id=round_id, unit=unit, number=number, key="x", name="a")
        for (_name, route), round_id, unit, number in product(routes(), rounds, UNITS, numbers)
    }
    answers = {}
    while waiting:
        url = waiting.pop()
        response = person.client.post(url) if url.endswith("/points") else person.client.get(url)
        text = TOKENS.sub("", text_of(response.getvalue()))
        answers[url] = f"{response.status_code} {text}"
        waiting |= {
            url.partition("?")[0] + query for query in re.findall(r'href="[^"?]*(\?name=[^"&]+)', text)
        } - answers.keys()
    return answers


@pytest.mark.parametrize(
    ("kind", "adapt"), [("bloc", against_the_best), ("bloc", b_merges_into_a), ("staff", one_good_place)]
)
def test_a_draft_changes_nothing_for_those_who_may_not_read_it(kind, adapt):
    sample = open_year(kind, adapt)
    if adapt is not b_merges_into_a:  # a successor's own figure would replace that of its predecessor
        report(sample, "a", 60)
    report(sample, "b", 30)
    report(sample, "c", 70, then="hand-in")
    sample.people["head"].approve("c")
    insiders = {"b", "appraiser", "head"} if kind == "staff" else {"b", "appraiser", "head", "board"}
    if adapt is b_merges_into_a:  # a successor, and so its assessor, answers for its predecessor's figures
        insiders |= {"a", "assessor"}
    readers = {name: person for name, person in sample.people.items() if name not in insiders}
    report(sample, "b", 10)  # a superior's points fall with this result
    before = {name: answers_to(person, sample) for name, person in readers.items()}
    seen_by_head = sample.people["head"].get().text

    report(sample, "b", 95)

    assert sample.people["head"].get().text != seen_by_head
    changed = [
        (name, url)
        for name, person in readers.items()
        for url, text in answers_to(person, sample).items()
        if text != before[name].get(url)
    ]
    assert not changed, f"{len(changed)} of {sum(map(len, before.values()))} answers: {sorted(changed)}"


def test_a_rivals_month_counts_once_it_is_handed_in():
    sample = open_year("bloc with months", against_the_best)
    report(sample, "a", 40)
    report(sample, "c", 50, then="hand-in")
    report(sample, "b", 80)
    clerk = sample.people["a"]
    assert "chưa tính đến các phiếu khác" in clerk.get("units/a").text
    assert '"total": "30"' not in text_of(clerk.post("units/a/points").content)
    report(sample, "b", 80, then="hand-in")
    assert '"total": "30"' in text_of(clerk.post("units/a/points").content)  # 60 x 40 / 80


@pytest.mark.parametrize("own", [70, 97], ids=["behind", "tied"])
def test_a_person_reads_nothing_of_a_colleague(own):
    sample = open_year("staff", one_good_place)
    for unit, percent in {"a": 60, "b": 97, "c": own}.items():
        report(sample, unit, percent, then="hand-in")
    head = sample.people["head"]
    head.approve(*UNITS)
    head.publish()
    assert "98,2" in text_of(head.get(f"/results/{Publication.objects.get().pk}/minutes").content)  # 60 x 97 % + 40
    answers = answers_to(sample.people["c"], sample)
    secrets = [NAMES["a"], NAMES["b"]] if own == 97 else [NAMES["a"], NAMES["b"], "98,2"]
    assert [url for url, text in answers.items() if any(secret in text for secret in secrets)] == []
    reason = "ngang nhau ở suất cuối" if own == 97 else "nhiều hơn số lượng tối đa"
    assert reason in answers[f"/results/{Publication.objects.get().pk}/units/c/paper"]
