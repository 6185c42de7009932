"""The acts of all roles on a sample year, as the rules of a state machine. They are requests, as a browser sends them."""

from itertools import count
from random import Random

from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, precondition, rule

from covenant_rules_server.models import Figure, Signature
from covenant_rules_server.state import results
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .followers import do_next_thing
from .pages import text_of
from .people import upload
from .sample_years import NAMES, UNITS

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
        self.goal = 100  # the rate that earns all points of 1.1
        self.last_note = ""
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
        self.last_note = text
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
        self.post("appraiser", self.period(period), f"units/{unit}/appraise", {"asked": ""})

    @rule(chosen=st.sampled_from([["a"], ["b"], list(UNITS)]), period=periods)
    def head_approves(self, chosen, period):
        period = self.period(period)
        totals = self.totals(period)
        before = self.statuses(period)
        self.post("head", period, "approve", {"unit": chosen, "asked": ""})
        for unit, status in self.statuses(period).items():
            if status == "approved" and before[unit] != "approved":
                self.approved[period, unit] = totals[unit]

    @rule(period=periods)
    def head_approves_all_and_publishes(self, period):
        period = self.period(period)
        self.head_approves(list(UNITS), period)
        self.note_what_peers_see()
        if "/results/" in self.post("head", period, "publish", {"asked": ""}).url and self.locks:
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
        self.goal = int(goal)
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
