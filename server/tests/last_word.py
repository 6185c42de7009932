"""The law of the last word, as promises of the stateful test.

1. A saved entry counts, or the form names the stronger one to which it gave way.
2. No entry erases another, so withdrawing one restores the total.
3. Only a contradiction is refused, and the refusal names the way out.
"""

from collections import Counter

from hypothesis import strategies as st
from hypothesis.stateful import invariant, precondition, rule

from covenant_rules_server.models import Figure
from covenant_rules_server.state import results

from .entries import APPRAISER, MEETING, UNIT, Calculation, Entry, standing
from .office import Office, periods
from .pages import Page
from .sample_years import POINT_KINDS, TITLES, UNITS

# Few values, so that entries often bear each other out, and often collide.
FIGURES = {"rate": (60, 90, 100), "late": (0, 1, 2), "extra": (0, 1, 2), "result": (40, 80)}
POINTS = {"1.1": (36, 54, 60), "1.2": (6, 8, 10, 12), "1.3": (5, 10), "1": (56, 72, 80), "2.1": (10, 20, 30)}
REPORTED = [(name, str(value)) for name, values in FIGURES.items() for value in values]
STATED = [(f"points:{node}", str(value)) for node, values in POINTS.items() for value in values]
AGREED = [(f"agreed:{node}", str(value)) for node, values in POINTS.items() for value in values[::2]]
EXEMPT = [(f"not_applicable:{node}", "có") for node in ("1.1", "1.2", "1")]
RULINGS = [("waiver:fine", "Hội đồng"), ("invalid:rate", "có")]
of_unit = st.sampled_from([entry for entry in REPORTED + STATED + EXEMPT if entry[0] != "points:2.1"])
of_office = st.sampled_from(REPORTED + STATED + AGREED + EXEMPT + 2 * RULINGS)
has_points = precondition(lambda self: self.kind in POINT_KINDS)

SET_ASIDE = "không được tính"
COLLISION = "dòng sau không có tác dụng"
WAY_OUT = "hội nghị thống nhất"
LOCKS = ("Phiếu đã", "Phiếu tổng kết năm đã", "Mục này")


class LastWord(Office):
    """The law, with acts on the unit `a` that are drawn to collide."""

    def __init__(self, kind, sample):
        super().__init__(kind, sample)
        self.logs = {unit: [] for unit in UNITS}
        self.last_figure = 0
        self.refusal = ""
        self.outcomes = Counter()

    @property
    def months(self):
        return [period for period in self.rounds if period] or [""]

    @property
    def is_locked(self):
        """Whether the last entry was refused because its form or its row was not the writer's to change."""
        return any(lock in self.refusal for lock in LOCKS)

    def calculation(self, unit):
        criteria = ("1.1", "1.2", "1.3", "2.1") if self.kind in POINT_KINDS else ("1.1", "2.1")
        return Calculation(unit, criteria, self.goal, blank_is_zero="zero" in self.kind)

    def note_entries(self, *, only_typed=False):
        """Log the new figures. Of a form that this test sent, log only what it typed, whatever else was stored."""
        for figure in Figure.objects.filter(round=self.rounds[""], pk__gt=self.last_figure):
            self.last_figure = figure.pk
            if not only_typed or figure.note == self.last_note:
                self.logs[figure.unit].append(entry_of(figure.stage, figure.pk, figure.measure, figure.value))

    def post(self, who, period, path, fields):
        self.note_entries()
        response = super().post(who, period, path, fields)
        self.note_entries(only_typed=True)
        page = Page(path, response.status_code, response.headers, response.getvalue())
        refusals = page.main.xpath(".//div[@role='alert']//li") if page.status == 200 else []
        self.refusal = " ".join(refusal.text_content() for refusal in refusals)
        return response

    def enter(self, who, unit, period, subject, value, form=None):
        is_saved = super().enter(who, unit, period, subject, value, form)
        if is_saved:
            self.outcomes["told of" if self.check_forms(unit, self.logs[unit][-1].node[0]) else "counted"] += 1
        elif self.is_locked:
            self.outcomes["locked"] += 1
        elif self.refusal and self.kind != "staff":
            key = f"{subject}@{self.period(period)}".removesuffix("@")
            self.check_refusal(unit, entry_of("self" if who == unit else "final", self.last_figure + 1, key, value))
            self.outcomes["refused"] += 1
        return is_saved

    def check_refusal(self, unit, refused):
        """One's own stated points must fit the figures, and the appraiser's give way to agreed ones."""
        log = [entry for entry in [*self.logs[unit], refused] if entry.who == UNIT or refused.who != UNIT]
        entries = standing(log)
        in_month = [entry for entry in entries if entry.period == refused.period != ""]
        impossible = [
            *self.calculation(unit).impossible_points(self.months, entries),
            *self.calculation(unit).impossible_points([refused.period], in_month),
        ]
        if COLLISION in self.refusal:
            has_agreed = any(entry.kind == "agreed" for entry in entries)
            assert has_agreed, f"{log}: the last collides, though no meeting spoke: {self.refusal}"
            return
        is_contradiction = any(entry.who == min(refused.who, APPRAISER) for entry in impossible)
        agreed_key = refused.key.replace("points:", "agreed:")
        is_under_agreed = refused.kind == "points" and any(entry.key == agreed_key for entry in entries)
        assert is_contradiction or is_under_agreed, f"{log}: the last is refused: {self.refusal}"
        assert WAY_OUT in self.refusal, f"{log}: the refusal names no way out: {self.refusal}"

    def check_forms(self, unit, content):
        """Compare a content on each of a unit's forms with the plain calculation; say whether some form had to tell."""
        if self.kind == "staff" and content == "2":  # it follows the results of other people
            return False
        had_to_tell = False
        for period in self.rounds:
            entries = [entry for entry in standing(self.logs[unit]) if period in ("", entry.period)]
            right = self.calculation(unit).right_spans([period] if period else self.months, content, entries)
            points = results.scorecard(self.snapshot(period), unit).contents[content].points
            if (points.low, points.high) not in right:
                notices = self.notices(unit, period, content)
                assert SET_ASIDE in notices, (
                    f"{self.logs[unit]}: content {content} has {points} in silence, for {right[0][0]}..{right[0][1]}"
                )
                had_to_tell = True
        return had_to_tell

    def notices(self, unit, period, content):
        """Return the warnings on a form that name a content or one of its criteria."""
        page = self.people["appraiser"].get(f"/rounds/{self.rounds[period].pk}/units/{unit}")
        names = [f"“{name}" for node, title in TITLES.items() if node[0] == content for name in (node, title)]
        lines = (line.text_content() for line in page.main.xpath(".//div[contains(@class, 'warning')]//li"))
        return " ".join(line for line in lines if any(name in line for name in names))

    @invariant()
    def the_last_word_counts(self):
        self.note_entries()
        unit = self.last_unit
        for content in ("1", "2"):
            self.check_forms(unit, content)

    def write(self, who, period, subject, value):
        """Enter a row on the form of `a`, in a month if it is a figure."""
        is_figure = subject.removeprefix("invalid:") in FIGURES
        return self.enter(who, "a", self.scored_period(period) if is_figure else period, subject, value)

    @has_points
    @rule(period=periods, entry=of_unit)
    def unit_writes(self, period, entry):
        self.write("a", period, *entry)

    @has_points
    @rule(period=periods, entry=of_office)
    def office_writes(self, period, entry):
        self.write("appraiser", period, *entry)

    @has_points
    @rule(period=periods, entry=of_office)
    def office_writes_and_withdraws(self, period, entry):
        before = {period: self.totals(period) for period in self.rounds}
        shown = {entry.key: entry.value for entry in standing(self.logs["a"])}
        if self.write("appraiser", period, *entry):
            saved = self.logs["a"][-1]
            if self.enter("appraiser", "a", saved.period, saved.stem, shown.get(saved.key, "")):
                after = {period: self.totals(period) for period in self.rounds}
                assert after == before, f"{self.logs['a']}: {before['']['a']} became {after['']['a']}"

    @has_points
    @rule(age=st.sampled_from([1, 2, 3, 4]))
    def office_withdraws_an_earlier_entry(self, age):
        decisions = sorted((entry.serial, entry) for entry in standing(self.logs["a"]) if entry.who != UNIT)
        own = {entry.key: entry.value for entry in self.logs["a"] if entry.who == UNIT}
        if decisions:
            _, entry = decisions[-age % len(decisions)]
            self.enter("appraiser", "a", entry.period, entry.stem, own.get(entry.key, ""))


def entry_of(stage, serial, key, value):
    who = UNIT if stage == "self" else APPRAISER
    return Entry(MEETING if key.startswith("agreed:") else who, serial, key, value)
