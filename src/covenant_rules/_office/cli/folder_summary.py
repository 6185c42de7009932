"""What `score` says about many folders: their diagnostics, their leaders, and the closing lines."""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import Factory, define

from covenant_rules._api.folders.results import FolderRow, ScoredFolder
from covenant_rules._common.diagnostics import render_diagnostics
from covenant_rules._common.language import Language, number_text, say, without_control_characters
from covenant_rules._common.stages import is_half_year, stage_name
from covenant_rules._engine.scoring.scorecard import Status
from covenant_rules._load.loading_phases import NO_UNITS

MAX_NAMED = 5


@define
class Summary:
    """Counts the scored folders as they pass, for the closing lines.

    Attributes:
        stage: the one that the command line asks for, if any.
        waiting, warned, faulty: the folders that still wait for reports, that have warnings, and that have errors.
    """

    language: Language
    stage: str | None
    folders: int = 0
    units: int = 0
    waiting: list[str] = Factory(list)
    warned: list[str] = Factory(list)
    faulty: list[str] = Factory(list)

    def follow(self, folders: Iterable[ScoredFolder]) -> Iterator[ScoredFolder]:
        """Yield *folders*; count each, and write to stderr those of its diagnostics that can affect results."""
        for scored in folders:
            problems = [problem for problem in scored.diagnostics if problem.affects_results]
            if problems:
                messages = "\n\n".join(render_diagnostics(problems, self.language))
                sys.stderr.write(without_control_characters(f"{scored.folder}:\n{messages}\n\n"))
            if scored.errors:
                self.faulty.append(scored.folder)
            elif problems:
                self.warned.append(scored.folder)
            if scored.rows:
                self.folders += 1
                self.units += len(scored.rows)
            if self._is_waiting(scored):
                self.waiting.append(scored.folder)
            yield scored

    def show(self) -> None:
        """Write the closing lines to stderr."""
        lines = [say("folders.scored", self.language, self.folders, self.units)]
        groups = {"waiting": self.waiting, "warned": self.warned, "faulty": self.faulty}
        for key, names in groups.items():
            count = f"{len(names)} ({_abbreviated(names)})" if names else "0"
            lines.append(say(f"folders.{key}", self.language, count))
        sys.stderr.write(without_control_characters("\n".join(lines) + "\n"))

    def _is_waiting(self, scored: ScoredFolder) -> bool:
        """Say whether a folder waits for reports: it has no units yet, only its mid-year review, or missing figures."""
        if not scored.rows:
            return not scored.errors and any(
                problem.code == NO_UNITS for problem in scored.diagnostics
            )
        # Nobody asked for the mid-year review, so it was scored only because the year's end is not reported yet.
        if self.stage is None and is_half_year(scored.rows[0].stage):
            return True
        return any(row.status == Status.PENDING for row in scored.rows)


def leader_lines(folders: Iterable[ScoredFolder], language: Language) -> Iterator[str]:
    """Yield a line for each bloc, with the units in its first place."""
    for scored in folders:
        blocs = defaultdict[str | None, list[FolderRow]](list)
        for row in scored.rows:
            blocs[row.bloc].append(row)
        for bloc, rows in blocs.items():  # a folder may hold several named blocs
            name = f"{scored.folder}, {bloc}" if bloc else scored.folder
            remarks = [stage_name(rows[0].stage).in_(language)]
            if rows[0].themed:  # a campaign on one theme, and not the bloc's regular year
                remarks.append(say("folders.column_themed", language).lower())
            leaders = [_name_and_total(row, language) for row in rows if row.rank == 1]
            first_place = _abbreviated(leaders) or say("folders.no_leader", language)
            yield f"{name} ({', '.join(remarks)}): {first_place}\n"


def _name_and_total(row: FolderRow, language: Language) -> str:
    if row.total is None:
        return row.title
    decimals = -int(row.total.as_tuple().exponent)  # as many as the `Decimal` has: 2 for 99.50
    return f"{row.title}, {number_text(Fraction(row.total), language, decimals)}"


def _abbreviated(names: Sequence[str]) -> str:
    more = "; …" if len(names) > MAX_NAMED else ""
    return "; ".join(names[:MAX_NAMED]) + more
