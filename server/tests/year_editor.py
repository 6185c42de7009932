"""The head of a bloc, who works on the pages of a year and keeps a model of it."""

import json
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from io import BytesIO, StringIO
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

import openpyxl
from covenant_rules._office.cli import run
from django.db import transaction
from hypothesis.stateful import RuleBasedStateMachine

from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .edited_year import Year
from .people import account, upload


class WronglyRefusedError(AssertionError):
    pass


def pick(things, n):
    return things[n % len(things)]


def compiled(rules, name):
    criteria = rules.bloc.covenant.criteria
    return next(
        one for one in criteria if ("".join(heading.title.vi for heading in one.headings), one.title.vi) == name
    )


def keys_of(rules, name, unit):
    """Return the names of the fields that a unit has for a criterion."""
    criterion = compiled(rules, name)
    lines = list(rules.registrations[unit].slots.get(criterion.id, criterion).lines)
    keys = {"figure": measure for line in lines for measure in line.measures}
    if criterion.slot:
        return keys | {part: f"slot:{criterion.id}:{part}" for part in ("title", "way", "target")}
    return keys | {"target": f"target:{lines[0].id}:target"}


class YearEditor(RuleBasedStateMachine):
    """Edits the model, and does the same on the pages of the server."""

    def __init__(self):
        super().__init__()
        self.savepoint = transaction.savepoint_create()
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

    def teardown(self):
        transaction.savepoint_rollback(self.savepoint)
        clear_caches()

    def now(self, kind="final"):
        return Snapshot.of(self.year.rounds.get(kind=kind))

    def at(self, kind="final"):
        return self.head.at(self.year.rounds.get(kind=kind))

    def change(self, path, typed, became=None, excuse=None):
        """Edit and apply; *became* answers the proposal with the new name for an old one, or None for what is gone."""
        page = self.at().submit(f"setup/{path}", typed)
        self.proposal = page
        if page.url.endswith("/changes") and became:
            page = self.head.submit(page, self.answers(page, became))
        if page.url.endswith("/changes"):
            page = self.head.submit(page)
        if page.url.endswith("/setup"):
            return True
        problems = " ".join(
            problem.text_content() for problem in page.main.xpath(".//*[contains(@class, 'problem')][not(@hidden)]")
        )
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

    def edit(self, name, typed, became=None, excuse=None):
        return self.change(f"criteria/{compiled(self.now().rules, name).id}", typed, became, excuse)

    def state_rule(self, criterion, became=None):
        typed = {"below": criterion.below}
        if criterion.kind == "slot":
            self.edit(criterion.name, typed | {"way": "registered"})
        elif criterion.kind == "assigned":
            typed |= {"way": "assigned", "counted_in": criterion.counted_in, "better": criterion.better}
            typed |= {"adds_up": "sum", "wording": criterion.words, "words_only": "on", "each": "", "at_most": ""}
            if criterion.bonus:
                typed |= {"each": 1, "per": 10, "counted": "relative", "steps_of": "whole", "at_most": criterion.most}
            self.edit(criterion.name, typed, became)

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
            keys = keys_of(self.now().rules, criterion.name, unit)
            self.model.typed[criterion, unit] = next(self.model.amounts)
            values[keys["target"]] = self.model.typed[criterion, unit]
            if "figure" not in keys:
                values |= {keys["title"]: f"Việc riêng về {criterion.title}", keys["way"]: "higher"}
        self.fill("targets", unit, values)

    def approve(self, kind):
        page = self.at(kind).get()
        if units := page.main.xpath(".//input[@name='unit']/@value"):
            self.head.submit(page, {"unit": units}, having="approve")

    def confirm_read_rules(self):
        """Tick the deductions that wait for a confirmation, without which nothing is decided."""
        if self.now().rules.unconfirmed:
            boxes = self.at().get("setup/open-rows").main.xpath(".//div[@class='read-rule']//input/@name")
            self.change("open-rows", dict.fromkeys(boxes, "on"))

    def upload_table(self, became=None):
        self.change("upload", {"covenant": upload("bang.csv", self.model.table())}, became)

    @contextmanager
    def workbook(self, language, *, has_targets=True):
        """Yield the visible cells of the year's workbook to type in, and upload it."""
        with TemporaryDirectory() as folder, redirect_stdout(StringIO()), redirect_stderr(StringIO()):
            for part, text in self.now().rules.texts.items():
                if text and part != "links":
                    Path(folder, f"{part}.yaml").write_text(text, "utf-8")
            if not has_targets:
                registrations = self.now().rules.definition("registrations")
                registrations.pop("measures", None)
                for entry, key in product(registrations["units"], ("targets", "slots", "signed")):
                    entry.pop(key, None)
                Path(folder, "registrations.yaml").write_text(json.dumps(registrations, ensure_ascii=False), "utf-8")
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
        return {criterion.name: None}

    def standing(self):
        """Return how far each form is, and when each unit signed its targets."""
        statuses = [
            progress.status for kind in ("targets", "final") for progress in progress_of_all(self.now(kind)).values()
        ]
        return statuses, [registration.signed for registration in self.now().rules.bloc.registrations]

    def questions(self, unit):
        """Return the page of a unit, and what a browser knows the figure of each criterion by."""
        page = self.at().get(f"units/{unit}")
        known = {row.get("data-key"): row.get("data-question") for row in page.main.find_class("field")}
        keys = {one: keys_of(self.now().rules, one.name, unit).get("figure") for one in self.model.criteria}
        return page, {criterion: known[key] for criterion, key in keys.items() if key}
