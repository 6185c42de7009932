"""An edited year gives the results of the same year written afresh, or a message that names the cause.

The campaign prints how many sequences were equal, told, wrongly refused and silently wrong:

    pytest server/tests/test_edited_years.py -k campaign -s --edited-years 100 --first-seed 1000
"""

import json
import re
from collections import Counter
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from copy import copy, deepcopy
from io import BytesIO, StringIO
from itertools import product
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import covenant_rules as cr
import docx
import openpyxl
import pytest
from covenant_rules.cli import run
from django.db import transaction
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

from covenant_rules_server.forms.assigned_target import find_node
from covenant_rules_server.models import Publication
from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state import results
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.fillings import fixed_target
from covenant_rules_server.state.snapshots import FINAL, Snapshot

from .edited_year import Year
from .people import account, upload

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
CHOICES = 60
STEPS = []


class WronglyRefusedError(AssertionError):
    pass


def step(method):
    """Make a rule of the machine; one number decides all that it chooses."""
    STEPS.append(method.__name__)
    return rule(n=st.integers(0, CHOICES - 1))(method)


def pick(things, n):
    return things[n % len(things)]


def compiled(rules, title):
    return next(criterion for criterion in rules.bloc.covenant.criteria if criterion.title.vi == title)


def keys_of(rules, title, unit):
    """Return the names of the fields that a unit has for a criterion."""
    criterion = compiled(rules, title)
    lines = list(rules.registrations[unit].slots.get(criterion.id, criterion).lines)
    keys = {"figure": name for line in lines for name in line.measures}
    if criterion.slot:
        return keys | {part: f"slot:{criterion.id}:{part}" for part in ("title", "way", "target")}
    return keys | {"target": f"target:{lines[0].id}:target"}


class EditedYear(RuleBasedStateMachine):
    """Edits the model, and does the same on the pages of the server."""

    def __init__(self):
        super().__init__()
        self.savepoint = transaction.savepoint()
        self.was_told = False
        self.published = {}
        self.rescaled = set()  # the report converts last year's figures of these
        self.model = Year(units=["xa-a", "xa-b"])
        kinds = ("assigned", "assigned", "deduction", "deduction", "slot")
        self.model.criteria = [self.model.new_criterion(kind) for kind in kinds]
        self.head = account("truong-cum", (None, "board", ""))
        self.year = self.head.open_year("Cụm xã", covenant=upload("bang.csv", self.model.table())).year
        self.change("units", {"names": "Xã A\nXã B"})
        for criterion in self.model.criteria:
            self.state_rule(criterion)
        self.add_award()
        self.complete(0)

    def teardown(self):
        transaction.savepoint_rollback(self.savepoint)
        clear_caches()

    def now(self, kind="final"):
        return Snapshot.of(self.year.rounds.get(kind=kind))

    def at(self, kind="final"):
        return self.head.at(self.year.rounds.get(kind=kind))

    def change(self, path, typed, became=None, excuse=None):
        """Edit and apply; *became* answers the proposal with the new title for an old one, or None for what is gone."""
        page = self.at().submit(f"setup/{path}", typed)
        self.notices = page.text
        if page.url.endswith("/changes") and became:
            page = self.head.submit(page, self.answers(page, became))
        if page.url.endswith("/changes"):
            page = self.head.submit(page)
        if page.url.endswith("/setup"):
            return True
        problems = " ".join(problem.text_content() for problem in page.main.xpath(".//*[contains(@class, 'problem')][not(@hidden)]"))
        if not (excuse and excuse in problems):
            raise WronglyRefusedError(f"{path}: {problems or page.text[:600]}")
        self.was_told = True
        return False

    def answers(self, page, became):
        old = self.now().rules
        new = draft_of(self.year).rules
        answers = {}
        for (before, after), unit in product(became.items(), self.model.units):
            for role, key in keys_of(old, before, unit).items():
                answers[f"keys:{key}"] = keys_of(new, after, unit)[role] if after else "~"
        return {name: answers[name] for name in page.main.xpath(".//select/@name") if name in answers}

    def edit(self, title, typed, became=None, excuse=None):
        return self.change(f"criteria/{compiled(self.now().rules, title).id}", typed, became, excuse)

    def state_rule(self, criterion, became=None):
        typed = {"below": criterion.below}
        if criterion.kind == "slot":
            self.edit(criterion.title, typed | {"way": "registered"})
        elif criterion.kind == "assigned":
            typed |= {"way": "assigned", "counted_in": criterion.counted_in, "better": criterion.better}
            typed |= {"adds_up": "sum", "wording": criterion.words, "words_only": "on", "each": "", "at_most": ""}
            if criterion.bonus:
                typed |= {"each": 1, "per": 10, "counted": "relative", "steps_of": "whole", "at_most": criterion.bonus}
            self.edit(criterion.title, typed, became)

    def add_award(self):
        self.deciding = self.model.criteria[2]
        award = {"id": "khen", "title": "Giấy khen", "quota": {"at_most": "none"}}
        award["when"] = [{"points": {"of": "3", "is": ">= 19.65"}}]
        rules = self.now().rules
        covenant = rules.definition("covenant")
        covenant["ranking"]["tie_breakers"] = [{"lowest": "3-1"}]
        parts = {"awards": rules.policy() | {"awards": [award]}, "covenant": covenant}
        self.change("texts", {name: json.dumps(part, ensure_ascii=False) for name, part in parts.items()})

    def fill(self, kind, unit, values):
        if not values:
            return
        head = self.at(kind)
        head.post(f"units/{unit}/send-back", {"reason": "sửa"})
        page = head.fill(unit, values, f"theo sổ {self.now(kind).version}")
        if "Đã lưu" not in page.text:
            raise WronglyRefusedError(page.text[:600])

    def register(self, unit, criteria):
        values = {}
        for criterion in criteria:
            keys = keys_of(self.now().rules, criterion.title, unit)
            self.model.typed[criterion, unit] = next(self.model.amounts)
            values[keys["target"]] = self.model.typed[criterion, unit]
            if "figure" not in keys:
                values |= {keys["title"]: f"Việc riêng về {criterion.title}", keys["way"]: "higher"}
        self.fill("targets", unit, values)

    def approve(self, kind):
        page = self.at(kind).get()
        if units := page.main.xpath(".//input[@name='unit']/@value"):
            self.head.submit(page, {"unit": units}, having="approve")

    def upload_table(self, became=None):
        self.change("upload", {"covenant": upload("bang.csv", self.model.table())}, became)

    @contextmanager
    def workbook(self, language):
        """Yield the visible cells of the year's workbook to type in, and upload it."""
        with TemporaryDirectory() as folder, redirect_stdout(StringIO()), redirect_stderr(StringIO()):
            for part, text in self.now().rules.texts.items():
                if text and part != "links":
                    Path(folder, f"{part}.yaml").write_text(text, "utf-8")
            assert run(["sheet", folder, "--out", f"{folder}/new.xlsx", "--lang", language]) == 0
            book = openpyxl.load_workbook(f"{folder}/new.xlsx")
        yield [cell for sheet in book if sheet.sheet_state == "visible" for row in sheet for cell in row]
        saved = BytesIO()
        book.save(saved)
        self.change("upload", {"covenant": upload("covenant.xlsx", saved.getvalue())})

    def take_out(self, n):
        """Take a criterion out of the model, and return what the proposal is told. One of each kind stays."""
        model = self.model
        others = [criterion for criterion in model.criteria if criterion is not self.deciding]
        spare = [criterion for criterion in others if len(model.of_kind(criterion.kind)) > 1]
        if not spare:
            return {}
        criterion = pick(spare, n)
        model.criteria.remove(criterion)
        return {criterion.title: None}

    @step
    def complete(self, n):
        """Give and approve all targets that are missing, and report all figures of both rounds."""
        model = self.model
        for unit in model.units:
            self.register(unit, [one for one in model.of_kind("assigned", "slot") if (one, unit) not in model.targets])
        self.approve_targets(n)
        rules = self.now().rules
        for (kind, figures), unit in product(model.figures.items(), model.units):
            new = {one: model.new_figure(one) for one in model.criteria if (one, unit) not in figures}
            figures.update({(one, unit): figure for one, figure in new.items()})
            self.fill(kind, unit, {keys_of(rules, one.title, unit)["figure"]: new[one] for one in new})

    @step
    def type_target(self, n):
        self.register(pick(self.model.units, n // 6), [pick(self.model.of_kind("assigned", "slot"), n)])

    @step
    def approve_targets(self, n):
        self.approve("targets")
        self.model.targets |= self.model.typed
        self.model.typed.clear()

    @step
    def adjust_target_in_workbook(self, n):
        model = self.model
        key = (pick(model.of_kind("assigned", "slot"), n), pick(model.units, n // 6))
        with self.workbook(pick(["vi", "en"], n // 3)) as cells:
            if key in model.targets:
                old = model.targets[key]
                model.targets[key] = next(model.amounts)
                model.typed.pop(key, None)
                if key[0].kind == "slot":  # some stand as text in the column “Other”
                    (cell,) = (cell for cell in cells if re.search(rf"(^|target: ){old}\b", str(cell.value)))
                    cell.value = str(cell.value).replace(str(old), str(model.targets[key]))
                else:
                    (cell,) = (cell for cell in cells if cell.value == old)
                    cell.value = model.targets[key]

    @step
    def exchange_numbers_in_text(self, n):
        """Renumber two criteria, and forget the registrations."""
        rules = self.now().rules
        covenant = rules.definition("covenant")
        nodes = [node for node in covenant["contents"][0]["criteria"] if "indicator" in node]
        first = pick(nodes, n)
        second = pick(nodes, n + 1)
        first["id"], second["id"] = second["id"], first["id"]
        self.change("texts", {"covenant": json.dumps(covenant, ensure_ascii=False)}, excuse="registrations")

    @step
    def insert_row(self, n):
        criterion = self.model.new_criterion(pick(["deduction", "assigned", "slot"], n))
        self.model.criteria.insert(n // 3 % len(self.model.criteria), criterion)
        self.upload_table()
        self.state_rule(criterion)

    @step
    def shuffle_rows(self, n):
        Random(n).shuffle(self.model.criteria)
        self.upload_table()

    @step
    def delete_row(self, n):
        self.upload_table(self.take_out(n))

    @step
    def remove_on_page(self, n):
        for title in self.take_out(n):
            self.edit(title, {"way": "removed"}, {title: None})

    @step
    def change_points(self, n):
        criterion = pick(self.model.criteria, n // 2)
        criterion.points += 5
        if n % 2:
            self.edit(criterion.title, {"points": criterion.points, "words_only": "on"})
        else:
            self.upload_table()
        if criterion.has_share:
            criterion.bonus = criterion.points // 5
            if "số điểm thưởng vẫn như cũ" in self.notices:
                self.was_told = True
                self.state_rule(criterion)

    @step
    def cap_bonuses_in_per_cent(self, n):
        """Give all targets one rule, whose bonus is at most a fifth of the points of each."""
        rules = self.now().rules
        typed = {"below": "proportion", "each": 1, "per": 10, "counted": "relative", "steps_of": "whole", "most": "20%"}
        for criterion in self.model.of_kind("assigned"):
            criterion.below = "proportion"
            criterion.full_stop = ""
            criterion.bonus = criterion.points // 5
            criterion.has_share = True
            typed[f"better:{compiled(rules, criterion.title).id}"] = criterion.better
            typed["wording"] = criterion.words
        _, previewed = self.at().submit("setup/targets", typed | {"words_hold": "on", "preview": ""}).form()
        self.change("targets", previewed)

    @step
    def retitle(self, n):
        criterion = pick(self.model.criteria, n)
        old = criterion.title
        criterion.title += " mới"
        self.edit(old, {"name": criterion.title}, {old: criterion.title})

    @step
    def tidy_words(self, n):
        criterion = pick(self.model.of_kind("assigned"), n)
        criterion.full_stop = "" if criterion.full_stop else "."
        if not self.edit(criterion.title, {"wording": criterion.words}, excuse="Sửa các ô bên dưới hoặc lời ấy"):
            self.edit(criterion.title, {"wording": criterion.words, "words_only": "on"})

    @step
    def change_deduction(self, n):
        criterion = pick(self.model.of_kind("deduction"), n // 2)
        criterion.tenths = criterion.tenths % 3 + 1
        if n % 2:
            self.edit(criterion.title, {"wording": criterion.words})
        else:
            self.upload_table()

    @step
    def change_rule(self, n):
        criterion = pick(self.model.of_kind("assigned"), n // 3)
        if n % 3 == 0:
            criterion.bonus = 0 if criterion.bonus else 3
            criterion.has_share = False
        elif n % 3 == 1:
            criterion.better = "lower" if criterion.better == "higher" else "higher"
        else:
            criterion.below = "nothing" if criterion.below == "proportion" else "proportion"
        self.state_rule(criterion)

    @step
    def change_shared_rule(self, n):
        """Change what a miss earns, for all rows that have the rule of one."""
        rules = self.now().rules
        chosen = pick(self.model.of_kind("assigned"), n)
        path = f"targets?of={compiled(rules, chosen.title).id}"
        _, shown = self.at().get(f"setup/{path}").form()
        below = "nothing" if chosen.below == "proportion" else "proportion"
        for criterion in self.model.of_kind("assigned"):
            if shown.get(f"better:{compiled(rules, criterion.title).id}"):
                criterion.below = below
                criterion.full_stop = ""
        assert chosen.below == below
        typed = {"below": below, "wording": chosen.words, "words_hold": "on", "preview": ""}
        _, previewed = self.head.submit(f"setup/{path}", typed).form()
        self.change(path, previewed)

    @step
    def change_scale(self, n):
        criterion = pick(self.model.of_kind("assigned"), n)
        criterion.counted_in = "tỷ đồng" if criterion.counted_in == "triệu đồng" else "triệu đồng"
        self.model.forget(criterion)
        self.rescaled.add(criterion)
        self.state_rule(criterion, {criterion.title: None})

    @step
    def replace_indicator(self, n):
        criterion = pick(self.model.of_kind("assigned"), n)
        old = criterion.title
        criterion.title = next(self.model.titles)
        self.model.forget(criterion)
        for unit in self.model.units:
            self.model.last_year.pop((criterion, unit), None)
        self.edit(old, {"name": criterion.title, "way": "assigned", "indicator": criterion.title}, {old: None})

    @step
    def change_units(self, n):
        units = self.model.units
        name = f"Xã {next(self.model.cases)}"
        if n % 2:
            self.change(f"units/{pick(units, n // 2)}", {"name": name})
        elif len(units) == 2:
            self.change("units", {"names": name})
            units.append(name.replace("Xã ", "xa-"))
        else:
            unit = units.pop(n % 3)
            page = self.at().submit(f"setup/units/{unit}", {"remove": "on"})
            while page.url.endswith("/changes"):
                page = self.head.submit(page, {f"units:{unit}": "~"})
                assert "Xin chọn" not in page.text

    @step
    def publish(self, n):
        self.complete(n)
        self.approve("final")
        page = self.at().get()
        if page.main.xpath(".//form[contains(@action, 'publish')]"):
            self.head.publish()
        publication = Publication.objects.filter(round__year=self.year).latest("pk")
        self.published[publication.pk] = self.head.get(f"/results/{publication.pk}/record").content

    @step
    def start_next_year(self, n):
        self.publish(n)
        self.at().post("next-year")
        self.year = self.year.successors.get()
        self.model.last_year = dict(self.model.figures["final"])
        for criterion in self.model.criteria:
            self.model.forget(criterion)

    @step
    def read_report(self, n):
        """Of last year's figures, only that of the same criterion and unit stands beside a figure."""
        model = self.model
        self.complete(n)
        report = docx.Document(BytesIO(self.at().get("papers?name=bao-cao-tong-ket.docx").content))
        cells = [cell.text for table in report.tables for row in table.rows for cell in row.cells]
        compared = (re.match(r"(\d{3})\b.*năm trước \((\d+)", text) for text in cells)
        before = {int(match[1]): int(match[2]) for match in compared if match}
        self.compared = 0
        for key in product(model.of_kind("assigned", "slot"), model.units):
            if model.figures["final"][key] in before and key[0] not in self.rescaled:
                assert before[model.figures["final"][key]] == model.last_year.get(key)
                self.compared += key[0].kind == "assigned"

    @invariant()
    def is_as_if_written_afresh(self):
        for unit in self.model.units:
            self.check_targets(unit)
            for kind in self.model.figures:
                self.check_points(kind, unit)
        self.check_conditions()
        for number, record in self.published.items():
            assert self.head.get(f"/results/{number}/record").content == record

    def check_targets(self, unit):
        now = self.now("targets")
        registration = now.rules.registrations[unit]
        for criterion in self.model.of_kind("assigned", "slot"):
            node = compiled(now.rules, criterion.title)
            if node.slot:
                fixed = fixed_target(registration.slots.get(node.id))
                in_force = fixed and fixed.value
            else:
                in_force = registration.targets.get((next(node.lines).id, "target"))
            assert in_force == self.model.targets.get((criterion, unit)), criterion
            written_rule = find_node(now.rules.definition("covenant"), node.id).get("with", {})
            assert int(written_rule.get("most", 0)) == criterion.bonus, criterion
            shown = now.answers(unit).shown(FINAL, keys_of(now.rules, criterion.title, unit)["target"]).value
            assert (int(shown) if shown else in_force) == self.model.typed.get((criterion, unit), in_force), criterion

    def check_points(self, kind, unit):
        now = self.now(kind)
        card = results.scorecard(now, unit)
        assert len(card.criteria) == len(self.model.criteria)
        for criterion in self.model.criteria:
            figure = self.model.figures[kind].get((criterion, unit))
            key = keys_of(now.rules, criterion.title, unit).get("figure")
            assert now.answers(unit).shown(FINAL, key).value == str(figure or ""), criterion
            expected = criterion.earned(figure, self.model.targets.get((criterion, unit)))
            assert card.criteria[compiled(now.rules, criterion.title).id].points.exact == expected, criterion

    def check_conditions(self):
        now = self.now()
        (breaker,) = now.rules.bloc.covenant.ranking.tie_breakers
        assert breaker.node == keys_of(now.rules, self.deciding.title, self.model.units[0])["figure"]
        (award,) = now.rules.policy()["awards"]
        assert award["when"][0]["points"]["of"] == compiled(now.rules, self.deciding.title).id
        figures = self.model.figures["final"]
        for given in cr.conclude(results.standings(now)).awards:
            if (self.deciding, given.unit) in figures:
                assert self.deciding.earned(figures[self.deciding, given.unit], None) >= 19.65


@pytest.fixture
def start(database):
    machine = EditedYear()
    yield machine
    machine.teardown()


def play(start, steps):
    """Take steps from a finished year, which is left as it was."""
    machine = copy(start)
    machine.savepoint = transaction.savepoint()
    machine.model, machine.deciding = deepcopy((start.model, start.deciding))
    machine.published = {}
    machine.rescaled = set()
    try:
        for name, n in steps:
            getattr(machine, name)(n=n)
            machine.is_as_if_written_afresh()
    finally:
        machine.teardown()
    return machine


def written(text):
    return [(name, int(n or 0)) for name, _, n in (word.partition(":") for word in text.split())]


SEQUENCES = {
    "table": "insert_row shuffle_rows:1 change_points change_deduction:1 delete_row approve_targets",
    "workbook": "adjust_target_in_workbook:2 type_target adjust_target_in_workbook:3 approve_targets shuffle_rows",
    "bonus": "change_rule type_target approve_targets insert_row adjust_target_in_workbook change_rule:1",
    "indicator": "change_shared_rule replace_indicator type_target:1 change_scale:1 approve_targets",
    "per cent": "cap_bonuses_in_per_cent change_points change_points:1 change_points:2",
    "words": "publish tidy_words retitle exchange_numbers_in_text change_units remove_on_page",
    "next year": "start_next_year exchange_numbers_in_text insert_row shuffle_rows:4 replace_indicator read_report",
}


def test_the_sequences_take_every_step():
    assert {name for text in SEQUENCES.values() for name, _ in written(text)} | {"complete"} == set(STEPS)


def test_the_telling_sequences(start):
    ends = {name: play(start, written(text)) for name, text in SEQUENCES.items()}
    assert ends["next year"].compared


@pytest.mark.whole_year
def test_drawn_edits(pytestconfig):
    chosen = settings(
        max_examples=pytestconfig.getoption("sequences"),
        stateful_step_count=max(pytestconfig.getoption("acts") // 2, 1),
        derandomize=pytestconfig.getoption("hypothesis_seed") is None,
        deadline=None,
        database=None,
        phases=[Phase.generate],  # the steps are printed, and shrinking them would take minutes
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(EditedYear, settings=chosen)


def test_the_campaign(start, pytestconfig):
    """Drawn by plain seeds, so that it goes on after a failure and each sequence can be repeated."""
    first = pytestconfig.getoption("first_seed")
    outcomes = Counter()
    for seed in range(first, first + pytestconfig.getoption("edited_years")):
        random = Random(seed)
        steps = [(random.choice(STEPS), random.randrange(CHOICES)) for _ in range(pytestconfig.getoption("acts"))]
        try:
            outcomes["told" if play(start, [*steps, ("approve_targets", 0)]).was_told else "equal"] += 1
        except AssertionError as error:
            outcomes["wrongly refused" if isinstance(error, WronglyRefusedError) else "silently wrong"] += 1
            print(seed, steps, error, flush=True)
        print(dict(outcomes), flush=True)
    assert outcomes.keys() <= {"equal", "told"}
