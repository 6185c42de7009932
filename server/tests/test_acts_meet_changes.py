"""Each act that overrules a result meets each later change, upward and downward, in a year and in a quarter.

No outcome is typed. The library scores the year without the act, before and after the change, and the server must
name the act exactly where that says so. A seed draws the figures and takes the next few cells; eight seeds take all:

    pytest server/tests/test_acts_meet_changes.py --edited-years 8
"""

from itertools import product

import covenant_rules as cr
import pytest
from attrs import evolve

from covenant_rules_server.state import results

from .commune_year import ASSIGNED, FOREST, LATE, WORK, Communes, seeds, table, undone

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
A, B, C, D = "xa-a", "xa-b", "xa-c", "xa-d"
MARKED, SPARE = "Hợp tác", "Văn thư"
ROWS = {WORK: 25, LATE: 20, FOREST: 30, MARKED: 20, SPARE: 5}
OVERRULING = ((A, FOREST, "agreed"), (B, LATE, "waiver"), (C, LATE, "agreed"))
CELLS_OF_A_SEED = 2


class Meeting(Communes):
    """All four units are approved. Three have a row overruled, and the second has a class against its points."""

    def __init__(self, period):
        super().__init__(ROWS, "abcd", period)
        self.edit(LATE, way="penalty", each=3)
        self.edit(FOREST, **ASSIGNED, indicator=FOREST)
        self.edit(MARKED, way="crossed")
        self.set_targets(FOREST, dict.fromkeys(self.units, 200))
        self.prefix = "period-" if period else ""
        self.set_limit(80)
        self.jurors = {unit: self.clerk(unit) for unit in self.units}
        for juror, clerk in self.jurors.items():
            page = clerk.get("cross-scores")
            marks = page.main.xpath(".//input[starts-with(@name, 'value:')]/@name")
            assert "Đã lưu 3" in clerk.submit(page, dict.fromkeys(marks, 10)).text, juror

    def set_limit(self, least):
        classes = {"name-0": "Tốt", "least-0": least, "name-1": "Khá", "least-1": 20, "name-2": "Yếu"}
        return self.change("classes", {self.prefix + name: text for name, text in classes.items()})

    def report(self, random):
        for unit in self.units:
            figures = {WORK: 20, LATE: random.randint(2, 4), FOREST: random.randint(130, 150), SPARE: 5}
            values = {self.key(title): figure for title, figure in figures.items()}
            acts = [(title, prefix) for owner, title, prefix in OVERRULING if owner == unit]
            values |= {self.key(*act): "có" if act[1] == "waiver" else 19 for act in acts}
            self.fill(unit, values)
        self.decide(B, "Tốt")  # its 75 to 78 points give “Khá”
        self.approve()

    def standings(self, without=None):
        """Score the stored figures with the library alone, *without* the figure of one unit and key."""
        bloc, stage = results.current_bloc(self.now())
        rows = [row for row in cr.read_entries(bloc).figures if row["stage"] == stage]
        kept = [row for row in rows if (row["unit"], row["measure"]) != without]
        assert len(rows) - len(kept) == bool(without)
        return cr.score(cr.with_frame(evolve(bloc, reports=()), kept), stage=stage, period=self.period or None)

    def grounds(self):
        """Return what each overruled part earns without its act, and what it is worth."""
        grounds = {}
        for unit, title, prefix in OVERRULING:
            card = self.standings(without=(unit, self.key(title, prefix)))[unit].card
            grounds[unit] = card.criteria[self.row(title).id].points, self.row(title).points
        return grounds

    def class_by_rules(self, unit):
        standings = self.standings()
        policy = self.now().policy
        by_rules = cr.conclude(standings, evolve(policy, year=evolve(policy.year, decided=()))).classes[unit]
        return by_rules and policy.title(by_rules).vi

    def mark_stays(self):
        """Let the first unit try to change the mark that it gave the second, and say whether that still stands."""
        (key,) = (key for key in self.now().answers(B).own if A in key)
        self.send_back(B)
        seen = {"seen": str(self.now().version)}
        self.jurors[A].post("cross-scores", seen | {f"value:{B}/{key}": 2, f"note:{B}/{key}": "đổi ý"})
        return self.now().answers(B).own[key].value == "10"


def correct_figures(year, step):
    year.fill(A, {year.key(FOREST): 140 + 30 * step})
    year.fill(B, {year.key(WORK): 20 + 5 * step})  # another row than its waiver's
    year.fill(C, {year.key(LATE): 3 + 2 * step})
    year.fill(D, {year.key(LATE): 3 + 3 * step})


def change_rule(year, step):
    return year.edit(LATE, way="penalty", each=3 + step)


def change_points(year, step):
    year.head.submit(f"setup/criteria/{year.row(MARKED).id}", {"points": 20 - 5 * step})
    return year.edit(LATE, points=20 + 5 * step)


def rearrange_table(year, step):
    """The rows are reversed, and one is added or removed."""
    rows = ROWS | {"Dân vận": 5} if step > 0 else {title: ROWS[title] for title in ROWS if title != SPARE}
    return year.change("upload", {"covenant": table(dict(reversed(rows.items())))})


def move_limit(year, step):
    return year.set_limit(80 + 10 * step)


def adjust_target(year, step):
    return year.set_targets(FOREST, dict.fromkeys((A, B), 200 + 80 * step))


def add_or_remove_unit(year, step):
    return year.change("units", {"names": "Xã E"}) if step > 0 else year.change(f"units/{D}", {"remove": "on"})


def merge_or_undo(year, step):
    told = year.merge(A, D, **{f"merge:{year.key(FOREST).partition('@')[0]}": ""})
    return told if step > 0 else year.change(f"units/{A}/merger", {f"former:{D}": None})


CHANGES = (
    *(correct_figures, change_rule, change_points, rearrange_table),
    *(move_limit, adjust_target, add_or_remove_unit, merge_or_undo),
)
CELLS = list(product(CHANGES, (1, -1)))


@pytest.mark.parametrize("period", ["", "q1"])
def test_an_act_is_named_exactly_if_its_grounds_change(period, pytestconfig):
    year = Meeting(period)
    for number, random in enumerate(seeds(pytestconfig), pytestconfig.getoption("first_seed") + 2 * bool(period)):
        year.report(random)
        before = year.grounds()
        for place in range(CELLS_OF_A_SEED):
            change, step = CELLS[(CELLS_OF_A_SEED * number + place) % len(CELLS)]
            print(change.__name__, step)
            with undone():
                proposal = change(year, step)
                check_overruling(year, before, proposal)
                check_decided_class(year)
                check_marks(year, proposal)


def check_overruling(year, before, proposal):
    after = year.grounds()
    for unit, title, prefix in OVERRULING:
        has_changed = before[unit] != after[unit]
        assert year.progress(unit).undecided == ((year.key(title, prefix),) if has_changed else ())
        if proposal is not None:
            act = "Việc miễn trừ" if prefix == "waiver" else "Điểm do hội nghị thống nhất"
            assert (f"{year.now().rules.titles[unit].vi}: {act}" in proposal) == has_changed
            assert not (has_changed and year.progress(unit).is_closed), "the appraiser cannot decide again"


def check_decided_class(year):
    assert year.classes().get(B) == "Tốt"
    is_named = "Xã B được xếp loại “Tốt” theo quyết định" in year.head.get().text
    assert is_named == (year.class_by_rules(B) not in ("Tốt", None))


def check_marks(year, proposal):
    assert year.mark_stays()
    if year.row(MARKED).points != ROWS[MARKED]:
        assert f"“{MARKED}”: điểm chuẩn đổi từ 20 thành" in proposal
