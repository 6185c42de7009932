"""An office that edits its year, mends only what a message points at, and must then have the model's results."""

import os
import shutil
from contextlib import contextmanager
from functools import cache
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

from tests.properties.edits import workbook
from tests.properties.edits.model import ASSIGNED, FINAL, JUDGED, Year
from tests.properties.edits.reports import fill_forms, fill_table, measure_of
from tests.properties.edits.workbook import Workbook, WronglyRefusedError

import covenant_rules as cr
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.rules.registry import ALLOWED_PLUGINS_VARIABLE
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._office.narrative.overview import Overview

EQUAL = "equal"
TOLD = "told"
WAYS_TO_REPORT = {"forms": fill_forms, "table": fill_table}

NUMBER_MOVED = "E934"
OTHER_QUESTION = "E935"
COLUMN_MOVED = "W981"
COPIED_ROW = "E933"
OTHER_HEADING = "W983"
STILL_LISTED = "E441"
OUTDATED_BALLOT = "W687"
UNTIL_REWRITTEN = (NUMBER_MOVED, OTHER_QUESTION, COLUMN_MOVED, COPIED_ROW, OTHER_HEADING)
MUST_END = (*UNTIL_REWRITTEN, STILL_LISTED, OUTDATED_BALLOT)


class SilentlyWrongError(AssertionError):
    """A result is not the model's, and no message is left that points at the cause."""


def expect(found, wanted, *what):
    if found != wanted:
        raise SilentlyWrongError(f"{what}: {found} for {wanted}")


@contextmanager
def finished_year(language, way):
    """Give an office whose year has all its targets and figures."""
    # The lists of the sectors' criteria would take most of the time of writing a workbook.
    with TemporaryDirectory() as root, patch.dict(os.environ, {ALLOWED_PLUGINS_VARIABLE: "core"}):
        folder = Path(root, "2026")
        for name, data in _first_files(language, way).items():
            (folder / name).parent.mkdir(exist_ok=True, parents=True)
            (folder / name).write_bytes(data)
        yield Office(Workbook(folder, Year(), language), way)


@cache
def _first_files(language, way):
    with TemporaryDirectory() as root:
        folder = Path(root, "2026")
        year = Year()
        office = Office(Workbook.imported(folder, year, language), way)
        office.unanswered = {(one, FINAL, unit) for one in year.criteria for unit in year.units}
        office.report()
        return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*.*")}


class Office:
    def __init__(self, book, way):
        self.book = book
        self.year = book.year
        self.way = way
        self.unanswered = set()
        self.retitled = set()  # since the units reported
        self.previous = None
        self.record = None

    def complete(self):
        self.unanswered |= self.year.complete()

    def report(self):
        self.book.save()
        WAYS_TO_REPORT[self.way](self)
        self.unanswered = set()
        self.retitled = set()

    def withdraw_reports(self):
        year = self.year
        if self.way == "forms":
            shutil.rmtree(self.book.folder / "reports")
        else:
            (self.book.folder / "reports.csv").unlink()
        self.unanswered = set(product(year.criteria, year.stages, year.units))

    def settle(self, *excuses):
        """Follow the messages with one of these codes, and compare all results. Return whether there were any."""
        bloc, outcome = self.follow_messages(*excuses)
        for stage in self.year.stages:
            self._compare(bloc, stage)
        return outcome

    def confirmed(self):
        """Confirm the open rows on Review, as the office must before it decides, and return the year."""
        if cr.load(self.book.folder).covenant.unconfirmed:
            self.book.rewrite()
            open_rows = cr.load(self.book.folder).covenant.unconfirmed
            self.book.confirm([one for one in self.year.criteria if one.number in open_rows])
            self.book.rewrite()
        return cr.load(self.book.folder)

    def follow_messages(self, *excuses):
        if self.book.is_renumbered:
            excuses = (*excuses, NUMBER_MOVED, COLUMN_MOVED)
        done = []
        while True:
            bloc, messages = self._load()
            told = [message for message in messages if message.code in excuses]
            remedies = [one for one in dict.fromkeys(map(self._remedy, told)) if one not in done]
            # Forms are made from the workbook, so that is mended first.
            remedies = [one for one in remedies if one != self.report] or remedies
            is_to_rewrite = any(one.code in UNTIL_REWRITTEN for one in told)
            if not remedies and is_to_rewrite and self.book.rewrite not in done:
                remedies = [self.book.rewrite]
            # Units report only once the workbook is accepted, which takes rewriting it.
            is_refused = any(one.code[0] == "E" and one.code in UNTIL_REWRITTEN for one in told)
            if remedies == [self.report] and is_refused:
                remedies = [self.book.rewrite, self.report]
            if not remedies:
                break
            for remedy in remedies:
                remedy()
            done += remedies
        left = [one for one in messages if one.code[0] == "E" or one.code in MUST_END]
        if left:
            raise WronglyRefusedError([(one.code, one.message("en")) for one in left])
        return bloc, TOLD if done else EQUAL

    def _load(self):
        self.book.save()
        try:
            bloc = cr.load(self.book.folder)
        except cr.CovenantError as error:
            if all(Path(one.span.file) != self.book.path for one in error.diagnostics):
                return None, [*error.diagnostics, *cr.load(self.book.folder, reports=[]).warnings]
            return None, cr.check(self.book.folder)
        return bloc, [warning for warning in bloc.warnings if warning.affects_results]

    def _remedy(self, message):
        """Return what the office types again: only the worksheet or the file that the message points at."""
        book = self.book
        if Path(message.span.file) != book.path:
            return self.report
        by_code = {
            COPIED_ROW: self._type_copy_anew,
            OTHER_HEADING: self._type_targets_and_figures,
            STILL_LISTED: self.delete_merged_units,
        }
        if message.code in by_code:
            return by_code[message.code]
        if message.code == NUMBER_MOVED and message.span.sheet.name == book.name_of(workbook.UNITS):
            return book.type_numbers_of_headers
        remedies = {
            book.name_of(workbook.AWARDS): book.type_award,
            book.name_of(workbook.GENERAL): book.type_tie_breaker,
            book.name_of(workbook.SLOT_RULES): book.type_slot_rules,
            book.name_of(workbook.SLOT_TARGETS): book.type_slot_targets,
            book.name_of(workbook.UNITS): self._type_targets,
        }
        return remedies[message.span.sheet.name]

    def _type_copy_anew(self):
        (copy,) = [one for one in self.year.criteria if one not in self.book.written]
        row = self.book.row_of(copy)
        self.book.cut_criterion(copy)
        self.book.insert_criterion(row, copy, workbook.sentence_of(copy))

    def delete_merged_units(self):
        units = self.book[workbook.UNITS]
        for unit in self.year.merged:
            for row in units.rows("id", unit.id):
                units.cut(row, 1)

    def _type_targets_and_figures(self):
        self._type_targets()
        if self.way == "table":  # a form must speak for itself
            self.report()

    def _type_targets(self):
        self.book.type_targets(*(one for one in self.year.of_kind(ASSIGNED) if one in self.book.written))

    def _compare(self, bloc, stage):
        year = self.year
        standings = cr.score(as_if_confirmed(bloc), stage=stage)  # what the office would confirm on Review
        expect({one.unit: one.title.vi for one in standings}, {one.id: one.title for one in year.units})
        for unit in year.units:
            card = standings[unit.id].card
            for criterion in year.criteria:
                self._compare_criterion(standings, criterion, unit)
            total = sum(year.points(criterion, stage, unit) for criterion in year.criteria)
            expect(card.unrounded.exact, total, "total", unit)
            expect(card.ties[0].exact, year.points(year.tie_breaker_of, stage, unit), "tie-breaker")
        if stage == FINAL:
            winners = {(award.name, award.unit) for award in cr.conclude(standings).awards}
            expect(winners, year.awarded(), "award")
            if self.previous is not None:
                self._compare_last_year(standings)

    def _compare_criterion(self, standings, criterion, unit):
        stage = standings.stage
        card = standings[unit.id].card
        where = (criterion.title, unit.title, stage)
        points = card.criteria[criterion.number].points.exact
        expect(points, self.year.points(criterion, stage, unit), "points", *where)
        measure = measure_of(card.filled, criterion)
        figure = standings.bloc.at(stage)[unit.id].values.get(measure.id)
        expect(figure, criterion.typed(criterion.figures[stage, unit]), "figure", *where)
        if criterion.has_targets:
            (line,) = card.filled.nodes[criterion.number].lines
            signed = next(one for one in standings.bloc.registrations if one.unit == unit.id)
            target = signed.targets.get((line.id, "target"), line.settings.get("target"))
            expect(target, criterion.typed(criterion.targets[unit]), "target", *where)

    def _compare_last_year(self, standings):
        """Ask where the report takes last year's figures from; to write the paper would take too long."""
        last_year = Overview(standings, "vi", self.previous).last_year
        for unit in self.year.units:
            for criterion in self.year.criteria:
                measure = measure_of(standings[unit.id].card.filled, criterion)
                found = last_year.earlier_value(unit.id, Symbol(measure.id, measure.quantity), None)
                # The question of entered points is the title that the criterion had when it was imported.
                is_retitled = criterion.titles != criterion.last_titles or criterion.kind == JUDGED
                if found is None and (is_retitled or unit.id not in last_year.predecessors):
                    continue  # no comparison is printed where the partner is unsure
                before = criterion.last_year.get(unit)
                expect(found, before and criterion.typed(before), "last year", criterion.title)
