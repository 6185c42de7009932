"""A published figure was in view, at that value, when its form was last confirmed, unless the head skipped that.

People act only through pages, and what they saw is read from those pages. The head skips an appraisal knowingly by
approving a form that the list shows as not appraised, or by answering a question that names its month.

A long run: `pytest server/tests/test_appraiser_sees_figures.py --sequences 50 --acts 12 --hypothesis-seed 1`.
"""

from copy import deepcopy
from functools import partial

import covenant_rules as cr
import pytest
from django.core.cache import cache
from django.db import transaction
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from covenant_rules_server.models import Publication, Year

from .people import upload
from .sample_years import open_sample
from .sequences import sequence_settings, undo_acts

UNIT = "a"
FORM = f"units/{UNIT}"
periods = st.sampled_from(["t1", "t2"])
forms = st.sampled_from(["t1", "t2", ""])
measures = st.sampled_from(["rate", "share"])
values = st.sampled_from(["95", "60", "30"])


def add_criterion(parts):
    """Give the unit a second figure of its own, `share`, beside `rate`."""
    covenant = parts["covenant"]
    covenant["measures"]["share"] = covenant["measures"]["rate"] | {"title": "Tỷ lệ trực tuyến"}
    criteria = covenant["contents"][0]["criteria"]
    criteria[0]["points"] = 30
    criteria.append(deepcopy(criteria[0]) | {"id": "1.2", "title": "Trực tuyến", "from": {"actual": "share"}})


def in_view(page):
    """Return the value of each row that a page opens with. The ticked box `only` hides all that are not `due`."""
    is_filtered = bool(page.main.xpath(".//input[@id='only'][@checked]"))
    fields = page.form("seen")[1]
    return {
        row.get("id"): fields.get(f"value:{row.get('id')}")
        for row in page.main.find_class("field")
        if not row.xpath("ancestor::details") and (not is_filtered or "due" in row.classes)
    }


def status_in(element):
    (status,) = set(element.find_class("status")[0].classes) - {"status"}
    return status


class Appraisal:
    """The acts on one unit's forms. In a year without months, every period stands for the year-end."""

    def __init__(self, sample):
        self.sample = sample
        self.vouched = {}  # by the period of a form: the values that were last confirmed or knowingly skipped
        self.open_tabs = {}  # by period: a page that the appraiser has opened, and not sent yet
        self.reasons = 0

    def period(self, period):
        return period if period in self.sample.rounds else ""

    def person(self, who, period):
        return self.sample.people[who].at(self.sample.rounds[self.period(period)])

    def key(self, measure, period):
        return f"{measure}@{self.period(period)}".removesuffix("@")

    def reason(self):
        self.reasons += 1
        return f"lý do {self.reasons}"

    def file(self, period, measure, value):
        return {"report": upload("phieu.csv", f"unit,measure,value\n{UNIT},{self.key(measure, period)},{value}\n")}

    @rule(
        period=periods, measure=measures, value=values, by_file=st.booleans(), sent_back=st.sampled_from([True, False])
    )
    def unit_reports(self, period, measure, value, by_file=False, sent_back=False):
        if sent_back:
            self.head_sends_back(period)
        clerk = self.person(UNIT, period)
        page = clerk.post(f"{FORM}/upload", self.file(period, measure, value)) if by_file else clerk.get(FORM)
        if page.status == 200:
            key = self.key(measure, period)
            typed = {} if by_file else {f"value:{key}": value}
            clerk.hand_in(UNIT, typed | {f"note:{key}": self.reason()}, page)

    @rule(period=periods, juror=st.sampled_from("bc"), value=st.sampled_from(["10", "40"]))
    def juror_marks(self, period, juror, value):
        self.person(juror, period).submit("cross-scores", {f"value:{UNIT}/{self.key(f'mark-{juror}', period)}": value})

    @rule(period=periods, measure=measures)
    def peer_disputes(self, period, measure):
        peer = self.person("b", period)
        page = peer.get(FORM)
        if page.status == 200:  # a draft is not shown to peers
            peer.fill(UNIT, {self.key(measure, period): "no"}, self.reason(), page=page)

    @rule(period=periods, measure=measures, value=values)
    def appraiser_cuts(self, period, measure, value):
        key = self.key(measure, period)
        page = self.person("appraiser", period).fill(UNIT, {key: value}, self.reason())
        if not page.main.find_class("unsaved"):  # appraisers know what they have typed, and need not confirm again
            self.vouched.setdefault(self.period(period), {})[key] = value

    @rule(period=forms)
    def appraiser_opens(self, period):
        self.open_tabs[self.period(period)] = self.person("appraiser", period).get(FORM)

    @rule(period=periods, measure=measures, value=values)
    def appraiser_uploads(self, period, measure, value):
        page = self.person("appraiser", period).post(f"{FORM}/upload", self.file(period, measure, value))
        if page.status == 200:
            self.open_tabs[self.period(period)] = page

    @rule(period=forms)
    def appraiser_confirms(self, period):
        """Uphold each figure that is due and confirm, from an older tab if there is one."""
        appraiser = self.person("appraiser", period)
        page = self.open_tabs.pop(self.period(period), None) or appraiser.get(FORM)
        if not page.main.xpath(".//button[contains(@formaction, '/appraise')]"):
            return
        shown = in_view(page)
        due = [row.get("id") for row in page.main.find_class("due")]
        typed = {f"note:{key}": self.reason() for key in due if shown[key]}
        answer = appraiser.submit(page, typed, having="seen", to=f"{FORM}/appraise")
        if "?ask=" in answer.url:
            shown = in_view(answer)
            answer = appraiser.submit(answer, having="seen", to=f"{FORM}/appraise")
        if "Đã thẩm định xong" in answer.text:
            self.vouched[self.period(period)] = shown
        elif answer.status == 200:  # nothing was confirmed, but the rows that were in view may be saved
            saved = in_view(appraiser.get(FORM)).items() & shown.items()
            self.vouched.setdefault(self.period(period), {}).update(saved)

    @rule(period=forms)
    def head_sends_back(self, period):
        self.person("head", period).post(f"{FORM}/send-back", {"reason": self.reason()})

    @rule(goal=st.sampled_from(["90", "100"]))
    def head_edits_the_covenant(self, goal):
        self.person("head", "").change("setup/criteria/1.1", {"line-0-with:target": goal})

    @rule(period=forms)
    def head_approves(self, period):
        head = self.person("head", period)
        page = head.get()
        listed = page.main.xpath(f".//tr[.//input[@value='{UNIT}']]")
        if not listed:  # it is approved, or has undecided figures
            return
        skipped = [] if status_in(listed[0]) == "appraised" else [self.period(period)]
        page = head.submit(page, {"unit": UNIT}, having="approve")
        if "?ask=" in page.url:
            (question,) = page.main.xpath(".//div[@role='alert']//li/text()")
            skipped += [other for other, round_ in self.sample.rounds.items() if str(round_) in question]
            head.submit(page, having="asked")
        for form in skipped:
            rows = self.person("head", form).get(FORM).main.find_class("field")
            self.vouched[form] = {row.get("id"): row.find_class("value")[0].text for row in rows}

    @rule(period=forms)
    def office_publishes(self, period):
        """Confirm, approve and publish one round, and check its record. A dispute may hold it up."""
        self.appraiser_confirms(period)
        self.head_approves(period)
        head = self.person("head", period)
        head.approve("b", "c")
        if "/results/" not in head.publish().url:
            return
        record = head.get(f"/results/{Publication.objects.latest('pk').pk}/record").content
        rows = cr.read_entries(cr.verify(record).standings.bloc).figures
        published = {row["measure"]: row["value"] for row in rows if (row["unit"], row["stage"]) == (UNIT, "final")}
        assert published
        seen = {key: self.vouched.get(key.partition("@")[2], {}).get(key) for key in published}
        assert published == seen


def handed_in(kind):
    """Return a year in which the unit has handed in all its figures. Its months, if any, are confirmed."""
    appraisal = Appraisal(open_sample(kind, adapt=add_criterion))
    months = [period for period in appraisal.sample.rounds if period]
    for period in months or [""]:
        figures = {appraisal.key("rate", period): "90", appraisal.key("share", period): "70"}
        appraisal.person(UNIT, period).fill(UNIT, figures, then="hand-in")
        for juror in "bc":
            appraisal.juror_marks(period, juror, "20")
    for month in months:
        appraisal.appraiser_confirms(month)
    return appraisal


class Sequence(Appraisal, RuleBasedStateMachine):
    """Drawn acts, after which the year is published. Then they are undone."""

    def __init__(self, opening):
        RuleBasedStateMachine.__init__(self)
        Appraisal.__init__(self, opening.sample)
        self.vouched = deepcopy(opening.vouched)
        self.savepoint = transaction.savepoint_create()
        cache.clear()

    @initialize(locks=st.sampled_from([True, False]))
    def begin(self, locks):
        Year.objects.filter(pk=self.sample.year.pk).update(locks=locks)

    def teardown(self):
        try:
            self.office_publishes("")
        finally:
            undo_acts(self.savepoint)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["bloc", "bloc with months"])
def test_every_published_figure_was_seen_or_knowingly_skipped(any_database, database, pytestconfig, kind):
    options = sequence_settings(pytestconfig, times=2)
    run_state_machine_as_test(partial(Sequence, handed_in(kind)), settings=options)


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "locks"), [("bloc", False), ("bloc with months", True)])
def test_a_figure_that_is_raised_beside_a_cut_does_not_count_unseen(any_database, database, kind, locks):
    appraisal = handed_in(kind)
    Year.objects.update(locks=locks)
    appraisal.appraiser_cuts("t1", "rate", "60")
    appraisal.unit_reports("t1", "share", "95", sent_back=True)
    if kind == "bloc":  # in a month, the answer would hold up the year until that form is opened
        appraisal.unit_reports("t1", "rate", "90", sent_back=True)
    appraisal.office_publishes("")
    assert Publication.objects.exists()


@pytest.mark.slow
def test_a_mark_that_the_appraiser_enters_is_a_change_only_if_its_juror_gave_another(any_database, database):
    appraisal = Appraisal(open_sample("bloc"))
    appraisal.person(UNIT, "").fill(UNIT, {"rate": "90"}, then="hand-in")
    appraisal.juror_marks("", "b", "20")

    page = appraisal.person("appraiser", "").fill(UNIT, {"mark-b": "10", "mark-c": "10"}, "theo biên bản")

    assert in_view(page)["mark-c"] == "10"
    assert [row.get("id") for row in page.main.find_class("field") if "marked" in row.classes] == ["mark-b"]
