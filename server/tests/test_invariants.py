"""Whatever all roles do, in any order, five promises hold. The acts are requests, as a browser sends them.

From wherever they leave a year, doing the next thing ends it published with every result decided.

Long runs: `pytest server/tests/test_invariants.py --sequences 167 --acts 12 --hypothesis-seed 1`, and
`pytest server/tests/test_invariants.py -k fifty --long-sequences 200`.
"""

import csv
from copy import deepcopy
from fractions import Fraction
from functools import partial
from io import BytesIO, StringIO
from itertools import count
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from zipfile import ZipFile

import covenant_rules as cr
import pytest
from django.core.cache import cache
from django.db import transaction
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from covenant_rules_server.models import Evidence, Figure, Publication, Signature, Year
from covenant_rules_server.services import accounts
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state import results
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .followers import assert_decided, do_next_thing, finish
from .pages import text_of
from .people import Person, upload
from .sample_years import KINDS, NAMES, UNITS, open_sample
from .sequences import sequence_settings, undo_acts

units = st.sampled_from(UNITS)
periods = st.sampled_from(["t1", "", "t2"])
ENTRIES = [
    ("rate", "90"),
    ("rate", "10"),
    ("points:1.1", "60"),
    ("points:2.1", "40"),
    ("points:2", "40"),
    ("points:1", ""),
    ("not_applicable:1.1", "có"),
    ("not_applicable:2.1", "có"),
    ("agreed:1.1", "55"),
    ("mark-b", "40"),
]
entries = st.sampled_from(ENTRIES)


class Office(RuleBasedStateMachine):
    """The acts. What the promises need to know of them is noted here, and not asked of the server."""

    def __init__(self, kind, sample):
        super().__init__()
        self.kind = kind
        self.sample = sample
        self.people = sample.people
        self.rounds = sample.rounds
        self.locks = True
        self.serial = count()
        self.readers = {}  # of each planted text
        self.approved = {}  # the total, by period and unit, until the head takes it back
        self.closed = {}  # the totals of each round that is published and locked
        self.refused = []  # entries that nothing may block
        self.last_unit = "a"
        self.last_period = ""
        self.known = {}  # the snapshot and the statuses of each round, until the next act
        self.compared = None
        self.random = Random(0)  # of the figures that somebody who follows the advice enters

    def period(self, period):
        return period if period in self.rounds else ""

    def snapshot(self, period):
        return self.state(period)[0]

    def statuses(self, period):
        return self.state(period)[1]

    def state(self, period):
        if period not in self.known:
            snapshot = Snapshot.of(self.rounds[period])
            self.known[period] = (
                snapshot,
                {unit: progress.status for unit, progress in progress_of_all(snapshot).items()},
            )
        return self.known[period]

    def totals(self, period):
        snapshot = self.snapshot(period)
        return {unit: results.scorecard(snapshot, unit).total for unit in UNITS}

    def post(self, who, period, path, fields):
        response = self.people[who].client.post(
            f"/rounds/{self.rounds[period].pk}/{path}", {"seen": str(self.snapshot(period).version), **fields}
        )
        self.known.clear()
        self.last_period = period
        self.search(who, path, response.getvalue())
        return response

    def insiders(self, unit):
        if self.kind != "staff":
            return {unit, "appraiser", "head", "board"}
        return {unit, "appraiser", "head", *(["assessor"] if unit == "b" else [])}

    def plant(self, who, unit):
        text = f"dấu-{next(self.serial)}-kín"
        self.readers[text] = {who, *self.insiders(unit)}
        self.last_unit = unit
        return text

    def search(self, who, path, content):
        text = text_of(content)
        assert not [planted for planted, readers in self.readers.items() if planted in text and who not in readers], (
            who,
            path,
        )
        if self.kind == "staff":
            assert not [unit for unit in UNITS if NAMES[unit] in text and who not in self.insiders(unit)], (who, path)

    def enter(self, who, unit, period, subject, value, form=None):
        """Send one row of a period on the form of that period, or of another; say whether it was saved."""
        period = self.period(period)
        key = f"{subject}@{period}" if period else subject
        note = self.plant(who, unit)
        self.post(
            who,
            period if form is None else self.period(form),
            f"units/{unit}",
            {f"value:{key}": value, f"note:{key}": note},
        )
        return Figure.objects.filter(note=note).exists()

    def is_open(self, period, unit, *statuses):
        is_year_approved = self.statuses("")[unit] == "approved"
        return not self.locks or (self.statuses(period)[unit] in statuses and not is_year_approved)

    def scored_period(self, period):
        return self.period(period or "t1")

    @rule(unit=units, period=periods, entry=entries, on_year_end_form=st.sampled_from([False, False, True]))
    def unit_enters(self, unit, period, entry, on_year_end_form):
        self.enter(unit, unit, period, *entry, form="" if on_year_end_form else None)

    @rule(unit=units, period=periods, entry=entries, who=st.sampled_from(["appraiser", "assessor", "board"]))
    def somebody_else_enters(self, unit, period, entry, who):
        self.enter(who if who in self.people else "appraiser", unit, period, *entry)

    @rule(unit=units, period=periods, value=st.sampled_from(["5", "100"]))
    def appraiser_corrects(self, unit, period, value):
        period = self.scored_period(period)
        decided = self.snapshot(period).answers(unit).decided
        has_own_points = any(key.startswith("points:") and answer.value for key, answer in decided.items())
        must_be_saved = self.is_open(period, unit, "draft", "submitted", "appraised") and not has_own_points
        if not self.enter("appraiser", unit, period, "rate", value) and must_be_saved:
            self.refused.append(("appraiser", unit, period))

    @precondition(lambda self: self.kind != "staff")
    @rule(
        unit=units,
        period=periods,
        value=st.sampled_from(["10", "30"]),
        jurors=st.sampled_from([UNITS, UNITS[:1], UNITS[1:]]),
    )
    def jurors_mark(self, unit, period, value, jurors):
        period = self.scored_period(period)
        for juror in sorted(set(jurors) - {unit}):
            must_be_saved = self.is_open(period, unit, "draft", "submitted")
            name = f"{unit}/mark-{juror}@{period}".removesuffix("@")
            note = self.plant(juror, unit)
            self.post(juror, period, "cross-scores", {f"value:{name}": value, f"note:{name}": note})
            self.note_what_peers_see()
            if must_be_saved and not Figure.objects.filter(note=note).exists():
                self.refused.append((juror, unit, period))

    @rule(unit=units, period=periods)
    def unit_attaches(self, unit, period):
        period = self.scored_period(period)
        secret = self.plant(unit, unit)
        self.post(
            unit, period, f"units/{unit}", {f"file:rate@{period}".removesuffix("@"): upload(f"{secret}.txt", secret)}
        )

    @rule(unit=units, period=periods)
    def unit_hands_in(self, unit, period):
        self.last_unit = unit
        self.post(unit, self.period(period), f"units/{unit}/hand-in", {"confirmed": ""})

    @rule(unit=units, peer=units, period=periods, verdict=st.sampled_from(["yes", "no"]))
    def peer_comments(self, unit, peer, period, verdict):
        if peer != unit:
            period = self.scored_period(period)
            key = f"rate@{period}".removesuffix("@")
            self.post(peer, period, f"units/{unit}", {f"value:{key}": verdict, f"note:{key}": "ý kiến"})

    @rule(unit=units, period=periods)
    def appraiser_confirms(self, unit, period):
        self.post("appraiser", self.period(period), f"units/{unit}/appraise", {})

    @rule(chosen=st.sampled_from([["a"], ["b"], list(UNITS)]), period=periods)
    def head_approves(self, chosen, period):
        period = self.period(period)
        totals = self.totals(period)
        before = self.statuses(period)
        self.post("head", period, "approve", {"unit": chosen})
        for unit, status in self.statuses(period).items():
            if status == "approved" and before[unit] != "approved":
                self.approved[period, unit] = totals[unit]

    @rule(period=periods)
    def head_approves_all_and_publishes(self, period):
        period = self.period(period)
        self.head_approves(list(UNITS), period)
        self.note_what_peers_see()
        if "/results/" in self.post("head", period, "publish", {}).url and self.locks:
            self.closed[period] = self.totals(period)

    @rule(unit=units, period=periods, who=st.sampled_from(["head", "appraiser", "a"]))
    def somebody_sends_back(self, unit, period, who):
        period = self.period(period)
        self.post(who, period, f"units/{unit}/send-back", {"reason": "xem lại"})
        if who == "head":
            self.approved.pop((period, unit), None)
            self.closed.pop(period, None)
        elif who == "appraiser" and self.statuses(period)[unit] == "draft":
            self.approved.pop((period, unit), None)  # it had fallen already

    @rule(goal=st.sampled_from(["90", "100"]))
    def head_changes_the_covenant(self, goal):
        head = self.people["head"]
        page = head.submit("setup/criteria/1.1", {"line-0-with:target": goal})
        if page.url.endswith("/changes"):
            head.submit(page)
        self.known.clear()
        self.closed.clear()
        # A form that no longer fits the covenant is sent back, and begins anew.
        for period, unit in list(self.approved):
            last_step = Signature.objects.filter(round=self.rounds[period], unit=unit).last()
            if last_step.kind == Signature.Kind.SEND_BACK:
                del self.approved[period, unit]

    @rule(who=st.sampled_from([*UNITS, "appraiser", "assessor", "head"]))
    def somebody_does_the_next_thing(self, who):
        before = {period: self.statuses(period) for period in self.rounds}
        for page in do_next_thing(self.people.get(who, self.people["appraiser"]), self.random):
            self.known.clear()
            self.note_what_peers_see()
            self.search(who if who in self.people else "appraiser", page.url, page.content)
        for period in self.rounds:
            for unit, status in self.statuses(period).items():
                if status == "approved" and before[period][unit] != "approved":
                    self.approved[period, unit] = self.totals(period)[unit]
                elif who == "head" and status == "draft" and before[period][unit] != "draft":
                    self.approved.pop((period, unit), None)
                    self.closed.pop(period, None)

    def note_what_peers_see(self):
        """Peers may see the figures that stand on a form which is no draft, or in an approved year."""
        if self.kind == "staff":
            return
        statuses = {period: self.statuses(period) for period in self.rounds}
        standing = {
            (figure.unit, figure.stage, figure.measure): figure
            for figure in Figure.objects.filter(round=self.rounds[""])
        }
        for figure in standing.values():
            period = figure.measure.partition("@")[2]
            if figure.note in self.readers and (
                statuses[period][figure.unit] != "draft" or statuses[""][figure.unit] == "approved"
            ):
                self.readers[figure.note] |= set(UNITS)


class Promises(Office):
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


PROMISES = [name for name, member in vars(Promises).items() if hasattr(member, "hypothesis_stateful_invariant")]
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
        self.savepoint = transaction.savepoint()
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
    assert len(PROMISES) == 5
    play(office, acts)


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_the_promises_hold_whatever_anybody_does(any_database, database, pytestconfig, kind):
    options = sequence_settings(pytestconfig)
    opening = Promises(kind, open_sample(kind, with_awards=True))
    for name, acts in OPENINGS.items():
        print(f"{kind}: from the year {name}", flush=True)
        play(opening, acts)
        run_state_machine_as_test(partial(Sequence, opening), settings=options)


ACTS = {
    name: member.hypothesis_stateful_rule
    for name, member in (vars(Office) | vars(Promises)).items()
    if hasattr(member, "hypothesis_stateful_rule")
}
LONG_SEQUENCE = 50


def draw_act(office, random, advised):
    """Return one act of the machine with its arguments; a share *advised* of them follow the advice."""
    possible = [name for name, act in ACTS.items() if all(holds(office) for holds in act.preconditions)]
    name = "somebody_does_the_next_thing" if random.random() < advised else random.choice(possible)
    return name, {argument: random.choice(values.elements) for argument, values in ACTS[name].arguments.items()}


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
