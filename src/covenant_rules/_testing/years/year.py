"""A drawn bloc-year: plain values that can be loaded as they are, or written as a folder."""

from __future__ import annotations

import csv
from collections import defaultdict
from collections.abc import Sequence
from fractions import Fraction
from pathlib import Path
from typing import Any

from attrs import field, frozen

from covenant_rules._compiler.documents.in_memory import Given, to_yaml_text
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.model.values import scalar_text
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load import loader, year_files

Document = dict[str, Any]
Row = dict[str, str]

TASK_LIST = "work"


@frozen
class BlocYear:
    """The files of one bloc-year, as values in the shape of their YAML and CSV.

    Attributes:
        covenant: the content of `covenant.yaml`.
        registrations: the content of `registrations.yaml`.
        awards: the content of `awards.yaml`, if the year has one.
        rows: the reports as a long table, without the task lists.
        tasks: the rows of the task lists.
        registry: the rules that the covenant may name.
        links: the content of `links.yaml`, if the year has one.
        sources: the years that it names, which `write` puts into folders of those names.

    >>> from hypothesis import find
    >>> from covenant_rules.testing import bloc_years
    >>> year = find(bloc_years(units=3), lambda year: True)
    >>> len(year.load().registrations)
    3
    """

    covenant: Document
    registrations: Document
    awards: Document | None
    rows: list[Row]
    tasks: list[Row]
    registry: Registry = field(repr=False, eq=False)
    links: Document | None = field(default=None, kw_only=True)
    sources: dict[str, BlocYear] = field(factory=dict, kw_only=True)

    def _repr_pretty_(self, printer: Any, _cycle: object) -> None:
        """Keep the registry out of a failure report; Hypothesis would print every rule in it."""
        printer.text(repr(self))

    @property
    def reports(self) -> list[Row]:
        """All reports as one long table, in which a task list appears as its weighted sums."""
        if not self.tasks:
            return self.rows
        loss_per_fault = Fraction(self.covenant["tasks"][TASK_LIST]["each_fault"], 100)
        return [*self.rows, *_sum_tasks(self.tasks, loss_per_fault)]

    def load(self) -> Bloc:
        """Load the year from memory."""
        return loader.load(
            self.covenant,
            registry=self.registry,
            registrations=self.registrations,
            reports=self.reports or None,
            awards=self.awards,
            links=self.links,
            sources={name: source.load() for name, source in self.sources.items()},
        )

    def write(self, folder: Path) -> Path:
        """Write the files of the year into *folder*, and return it."""
        folder.mkdir(parents=True, exist_ok=True)
        documents = {
            year_files.COVENANT: self.covenant,
            year_files.REGISTRATIONS: self.registrations,
            year_files.AWARDS: self.awards,
            year_files.LINKS: self.links,
        }
        for name, source in self.sources.items():
            source.write(folder / name)
        for name, document in documents.items():
            if document is not None:
                (folder / name).write_text(to_yaml_text(document), encoding="utf-8")
        write_rows(folder / "reports" / "figures.csv", self.rows)
        write_rows(folder / "reports" / "tasks.csv", self.tasks)
        return folder


def load_without_lints(year: BlocYear) -> Bloc:
    """Load a year without the advice on its covenant, which is slow and has tests of its own."""
    names = ("covenant", "registrations", "reports", "awards", "links")
    parts: dict[str, Any] = {
        name: Given(name, part) for name in names if (part := getattr(year, name))
    }
    sources = {name: load_without_lints(source) for name, source in year.sources.items()}
    files = year_files.Files(**parts, sources=sources)
    return loader.inspect_files(files, year.registry, wants_advice=False).require_bloc()


def report_row(unit: str, measure: str, value: str | Fraction, note: str = "") -> Row:
    """Return one row of a long table of reports."""
    return {"unit": unit, "measure": measure, "value": scalar_text(value), "note": note}


def write_rows(path: Path, rows: Sequence[Row]) -> None:
    """Write *rows* as CSV; without rows there is no file."""
    if not rows:
        return
    path.parent.mkdir(exist_ok=True)
    with path.open("w", encoding="utf-8", newline="") as stream:
        writer = csv.DictWriter(stream, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)


def _sum_tasks(tasks: Sequence[Row], loss_per_fault: Fraction) -> list[Row]:
    """Return the figures that task lists add up to, such as `work.done`, each task weighted by its coefficient.

    Each defect or delay takes *loss_per_fault* of one product off what was done well or in time.
    This does without the reader's code, so that a test can compare the two.
    """
    # By unit, measure and stage.
    sums = defaultdict[tuple[str, str, str | None], Fraction](Fraction)
    for task in tasks:
        assigned = Fraction(task["assigned"])
        done = Fraction(task["done"])
        counts = {
            "assigned": assigned,
            "done": done,
            "undone": assigned - done,
            "good": done - loss_per_fault * int(task["defects"]),
            "timely": done - loss_per_fault * int(task["late"]),
        }
        for name, count in counts.items():
            measure = id_at_period(f"{TASK_LIST}.{name}", task.get("period"))
            key = (task["unit"], measure, task.get("stage"))
            sums[key] += Fraction(task["coefficient"]) * max(count, Fraction(0))
    rows = []
    for (unit, measure, stage), total in sums.items():
        row = report_row(unit, measure, total)
        if stage is not None:
            row["stage"] = stage
        rows.append(row)
    return rows
