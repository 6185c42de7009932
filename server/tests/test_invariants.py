"""Whatever all roles do, in any order, six promises hold. The acts are requests, as a browser sends them.

From wherever they leave a year, doing the next thing ends it published with every result decided.

Long runs: `pytest server/tests/test_invariants.py --sequences 167 --acts 12 --hypothesis-seed 1`, and
`pytest server/tests/test_invariants.py -k fifty --long-sequences 200`. `-k collide -s` in its place counts the outcomes.
"""

import csv
from copy import deepcopy
from fractions import Fraction
from functools import partial
from io import BytesIO, StringIO
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from zipfile import ZipFile

import covenant_rules as cr
import pytest
from django.core.cache import cache
from django.db import transaction
from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, rule, run_state_machine_as_test

from covenant_rules_server.models import Evidence, Figure, Publication, Year
from covenant_rules_server.services import accounts
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state import results

from .followers import assert_decided, finish
from .last_word import LastWord
from .office import Office, periods
from .people import Person
from .sample_years import KINDS, POINT_KINDS, UNITS, open_sample
from .sequences import sequence_settings, undo_acts


class Promises(LastWord):
    @invariant()
    def what_is_approved_or_published_keeps_its_total(self):
        for (period, unit), total in list(self.approved.items()):
            if self.statuses(period)[unit] == "approved":
                assert self.totals(period)[unit] == total
            elif unit in (self.last_unit, "a"):
                page = self.people["head"].get(f"/rounds/{self.rounds[period].pk}/units/{unit}")
                assert any(
                    words in page.text
                    for words in (
                        "Phê duyệt không còn hiệu lực:",
                        "Hủy phê duyệt:",
                        "Trả lại phiếu:",
                        "Đã thẩm định",
                        "Phải thẩm định lại",
                    )
                )
        for period, round_ in self.rounds.items():
            if publication := Publication.objects.filter(round=round_).only("summary").last():
                now = {unit: total.exact for unit, total in self.totals(period).items()}
                if any(row["total"] and Fraction(row["total"]) != now[row["unit"]] for row in publication.summary):
                    assert "Có thay đổi sau lần công bố" in self.people["head"].get(f"/results/{publication.pk}").text

    @invariant()
    def what_is_closed_does_not_change(self):
        for period, totals in self.closed.items():
            assert self.totals(period) == totals
            assert set(self.statuses(period).values()) == {"approved"}

    @invariant()
    def nobody_sees_what_is_not_theirs(self):
        """After each act somebody looks at the unit that it was about."""
        self.note_what_peers_see()
        unit = self.last_unit
        who = UNITS[UNITS.index(unit) - 1]
        for period in dict.fromkeys(["", self.last_period]):
            page = self.people[who].get(f"/rounds/{self.rounds[period].pk}/units/{unit}")
            self.search(who, page.url, page.content)
            if page.status == 200 and not period and self.statuses("")[unit] != "approved":
                drafts = [month for month in self.rounds if month and self.statuses(month)[unit] == "draft"]
                if any(
                    Figure.objects.filter(round=self.rounds[""], unit=unit, measure__endswith=f"@{month}")
                    for month in drafts
                ):
                    assert not page.main.findall(".//output"), "the points give a draft away"

    @invariant()
    def jurors_decide_and_nobody_is_blocked(self):
        assert self.refused == []
        if self.kind == "staff":
            return
        unit = self.last_unit
        for period in [period for period in self.rounds if period] or [""]:
            snapshot = self.snapshot(period)
            own = snapshot.answers(unit).own
            marks = [own.get(f"mark-{juror}@{period}".removesuffix("@")) for juror in UNITS if juror != unit]
            expected = sum(Fraction(mark.value) for mark in marks) / 2 if all(marks) else None
            assert results.scorecard(snapshot, unit, "self").contents["2"].points.exact == expected
        by_others = Figure.objects.filter(stage="self", measure__startswith="mark-").values_list("measure", "by__name")
        assert all(name.startswith(measure.removeprefix("mark-")[0]) for measure, name in by_others)

    @invariant()
    def the_library_gives_the_same(self):
        """It costs most, so it is asked only when a figure or the covenant is new."""
        version = self.snapshot("").version
        if version == self.compared or not version.figure:
            return
        self.compared = version
        export = self.people["head"].get("export")
        assert export.status == 200, export.text
        with TemporaryDirectory() as folder:
            ZipFile(BytesIO(export.content)).extractall(folder)
            bloc = cr.load(folder)
            self.compare("", cr.score(bloc))
            if (reports := Path(folder, "reports.csv")).exists():
                rows = list(csv.DictReader(StringIO(reports.read_text("utf-8"))))
                for period in filter(None, self.rounds):
                    of_month = [row for row in rows if row["measure"].endswith(f"@{period}")]
                    if any(row["stage"] == "final" for row in of_month):
                        self.compare(period, cr.score(cr.load(folder, reports=of_month), stage="final", period=period))

    def compare(self, period, standings):
        assert self.totals(period) == {result.unit: result.card.total for result in standings}
        positions = results.positions(self.snapshot(period))
        assert {unit: position.rank for unit, position in positions.items()} == {
            result.unit: result.rank for result in standings
        }

    @rule(who=st.sampled_from([*UNITS, "assessor", "board", "visitor", "program"]), period=periods)
    def somebody_opens_everything(self, who, period):
        self.note_what_peers_see()
        person = self.people.get(who) or Person()
        headers = {}
        if who == "program":
            headers = {"Authorization": f"Bearer {accounts.make_token(Actor(), None, 'x')}"}
        paths = ["", "history", "export", "preview", "papers", "cross-scores", "members", "facts", "votes"]
        paths += [f"units/{unit}{page}" for unit in UNITS for page in ("", "/review")]
        paths += [
            f"units/{self.last_unit}/excel",
            f"papers?name=mau-01-{self.last_unit}.docx",
            "papers?name=bien-ban.docx",
        ]
        urls = [f"/rounds/{self.rounds[self.period(period)].pk}/{path}" for path in paths]
        urls += ["/years", "/board", "/results", *(f"/evidence/{file.pk}" for file in Evidence.objects.defer("data"))]
        for number in Publication.objects.values_list("pk", flat=True):
            urls += [
                f"/results/{number}{part}" for part in ("", "/page", "/minutes", "/record", f"/units/{self.last_unit}")
            ]
            urls.append(f"/api/v1/results/{number}")
        for url in urls:
            self.search(who, url, person.client.get(url, headers=headers).getvalue())


MEMBERS = vars(Office) | vars(LastWord) | vars(Promises)
PROMISES = [name for name, member in MEMBERS.items() if hasattr(member, "hypothesis_stateful_invariant")]
# Sequences that once broke a promise: the kind of year, and each act with its arguments.
KNOWN = {
    "a unit scores itself for its jurors": (
        "bloc",
        [("enter", "a", "a", "", "points:2.1", "40"), ("jurors_mark", "a", "", "10", UNITS)],
    ),
    "a unit exempts itself from its jurors": ("bloc", [("enter", "a", "a", "", "not_applicable:2.1", "có")]),
    "stated points block the appraiser": (
        "bloc",
        [("enter", "a", "a", "", "points:1.1", "48"), ("appraiser_corrects", "a", "", "5")],
    ),
    "the appraiser's points block the jurors": (
        "bloc",
        [("enter", "appraiser", "a", "", "points:2", "40"), ("jurors_mark", "a", "", "10", UNITS)],
    ),
    "a draft is replaced": ("bloc", [("enter", "a", "a", "", "rate", "10"), ("unit_hands_in", "a", "")]),
    "the year-end is handed in before a month": ("bloc with months", [("unit_hands_in", "a", "")]),
    "a subordinate fails": (
        "staff",
        [
            ("head_approves", ["a"], "t1"),
            ("appraiser_corrects", "b", "t1", "5"),
            ("enter", "b", "b", "t1", "failing", "1"),
            ("enter", "appraiser", "b", "t1", "agreed:2.1", "0"),
        ],
    ),
    "a year-end note follows a published month": (
        "bloc with months",
        [("head_approves_all_and_publishes", "t1"), ("enter", "a", "a", "", "points:1", "")],
    ),
    "a month follows the published year": (
        "bloc with months",
        [("head_approves_all_and_publishes", ""), ("enter", "a", "a", "t2", "rate", "10")],
    ),
    "a month contradicts the year's points": (
        "bloc with months",
        [
            ("enter", "a", "a", "", "points:1.1", "48"),
            ("enter", "a", "a", "t2", "rate", "10"),
            ("enter", "a", "a", "t2", "points:1.1", "6"),
        ],
    ),
    "two months contradict the year's points": (
        "bloc with months",
        [
            ("enter", "a", "a", "", "points:1.1", "48"),
            ("enter", "a", "a", "t2", "rate", "80"),
            ("appraiser_corrects", "a", "t2", "100"),
        ],
    ),
    "a subordinate contradicts the leader's points": (
        "staff",
        [
            ("enter", "a", "a", "t1", "points:2.1", "40"),
            ("enter", "b", "b", "t1", "rate", "10"),
            ("enter", "b", "b", "t1", "points:2.1", "40"),
        ],
    ),
    "a withdrawn figure leaves no points": (
        "points under zero",
        [("write", "a", "", "points:1.3", "10"), ("office_writes_and_withdraws", "", ("result", "40"))],
    ),
    "a meeting is refused": (
        "points",
        [("write", "a", "", "points:1.2", "8"), ("write", "appraiser", "", "agreed:1.2", "6")],
    ),
    "a content's points hide the appraiser's": (
        "points",
        [("write", "a", "", "points:1", "72"), ("write", "appraiser", "", "points:1.2", "6")],
    ),
    "an assessor looks around": (
        "staff",
        [
            ("head_approves_all_and_publishes", "t1"),
            ("somebody_opens_everything", "assessor", "t1"),
            ("somebody_opens_everything", "board", "t1"),
        ],
    ),
}


FILLED = [("enter", unit, unit, "t1", "rate", "80") for unit in UNITS]
# Sequences begin at each of these points of a year, so that few acts are spent on getting there.
OPENINGS = {
    "empty": [],
    "filled": [*FILLED, ("unit_hands_in", "a", "t1")],
    "approved": [("head_approves", ["a", "b"], "t1")],
    "published": [("head_approves_all_and_publishes", "t1")],
}


class Sequence(Promises):
    """Drawn acts that follow an opening, and are then undone."""

    def __init__(self, opening):
        super().__init__(opening.kind, opening.sample)
        self.serial = opening.serial
        self.readers = deepcopy(opening.readers)
        self.approved = dict(opening.approved)
        self.closed = dict(opening.closed)
        self.compared = opening.compared
        self.logs = deepcopy(opening.logs)
        self.last_figure = opening.last_figure
        self.savepoint = transaction.savepoint_create()
        cache.clear()
        for person in self.people.values():
            person.client.cookies.pop("messages", None)

    @initialize(locks=st.sampled_from([True, True, False]))
    def begin(self, locks):
        self.locks = locks
        Year.objects.filter(pk=self.sample.year.pk).update(locks=locks)
        if not locks:
            self.closed.clear()

    def teardown(self):
        undo_acts(self.savepoint)


def play(office, acts):
    for act, *arguments in acts:
        getattr(office, act)(*arguments)
        keep_promises(office)


def keep_promises(office):
    for promise in PROMISES:
        getattr(office, promise)()


@pytest.mark.slow
@pytest.mark.parametrize("name", KNOWN)
def test_a_sequence_that_once_broke_a_promise(any_database, database, name):
    kind, acts = KNOWN[name]
    office = Promises(kind, open_sample(kind))
    for _, *arguments in FILLED:
        office.enter(*arguments)
    assert len(PROMISES) == 6
    play(office, acts)


@pytest.mark.slow
@pytest.mark.parametrize("kind", [*KINDS, *POINT_KINDS])
def test_the_promises_hold_whatever_anybody_does(any_database, database, pytestconfig, kind):
    options = sequence_settings(pytestconfig)
    opening = Promises(kind, open_sample(kind, with_awards=True))
    for name, acts in OPENINGS.items():
        print(f"{kind}: from the year {name}", flush=True)
        play(opening, acts)
        run_state_machine_as_test(partial(Sequence, opening), settings=options)


ACTS = {
    name: member.hypothesis_stateful_rule
    for name, member in MEMBERS.items()
    if hasattr(member, "hypothesis_stateful_rule")
}
LONG_SEQUENCE = 50


def draw_act(office, random, advised):
    """Return one act of the machine with its arguments; a share *advised* of them follow the advice."""
    possible = [name for name, act in ACTS.items() if all(holds(office) for holds in act.preconditions)]
    name = "somebody_does_the_next_thing" if random.random() < advised else random.choice(possible)
    return name, draw_arguments(name, random)


def draw_arguments(name, random):
    return {argument: random.choice(values.elements) for argument, values in ACTS[name].arguments.items()}


@pytest.mark.slow
def test_fifty_acts_from_an_empty_year_and_then_the_advice(any_database, database, long_sequence):
    """Drawn by a plain seed: of few examples, Hypothesis would spend the first on one act repeated."""
    random = Random(long_sequence)
    kind = KINDS[long_sequence % len(KINDS)]
    locks = random.random() < 0.75
    advised = random.choice([0, 0.3, 0.6, 1])
    office = Promises(kind, open_sample(kind, with_awards=True, locks=locks))
    office.locks = locks
    office.random = random
    for _ in range(LONG_SEQUENCE):
        name, arguments = draw_act(office, random, advised)
        print(name, arguments)
        getattr(office, name)(**arguments)
        keep_promises(office)
    # The advice leaves a published result alone, even one that the head published by hand with gaps.
    if advised < 1:
        Publication.objects.filter(round=office.rounds[""]).delete()
    finish([person for role, person in office.people.items() if role != "board"], random)
    assert_decided(office.sample.year)


# How often each act is drawn, so that entries collide between the steps of a round.
COLLIDING_ACTS = {
    "unit_writes": 26,
    "office_writes": 30,
    "office_writes_and_withdraws": 12,
    "office_withdraws_an_earlier_entry": 12,
    "jurors_mark": 5,
    "unit_hands_in": 1,
    "appraiser_confirms": 2,
    "head_approves": 1,
    "head_approves_all_and_publishes": 2,
    "somebody_sends_back": 2,
}
SHORT_SEQUENCE = 15  # after more acts, agreed points cover every row


@pytest.mark.slow
@pytest.mark.parametrize("kind", POINT_KINDS)
def test_the_last_word_counts_where_entries_collide(any_database, database, long_sequence, kind):
    """Each act asserts its part of the law."""
    random = Random(f"{kind} {long_sequence}")
    office = LastWord(kind, open_sample(kind))
    for name in random.choices(list(COLLIDING_ACTS), list(COLLIDING_ACTS.values()), k=SHORT_SEQUENCE):
        arguments = draw_arguments(name, random)
        if "unit" in arguments:
            arguments["unit"] = "a"
        getattr(office, name)(**arguments)
        if office.is_locked and random.random() < 0.8:  # else few acts after a signature would be saved
            for period in office.rounds:
                office.somebody_sends_back("a", period, "head")
        office.the_last_word_counts()
        office.outcomes[name] += 1
    print("outcomes:", dict(office.outcomes))
