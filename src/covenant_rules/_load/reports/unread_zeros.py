"""Refuse reports in which a column, a file or a stage that was not read may hold a figure that counts as zero."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import PurePath

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import id_of, word
from covenant_rules._common.stages import stage_key
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.gaps import live_lines
from covenant_rules._load.reports.drafts import Draft, Drafts
from covenant_rules._load.reports.likely_slips import SIMILAR_STAGES
from covenant_rules._load.tabular.cells import DEFAULT_STAGE, Cell, Origin, row_by_row
from covenant_rules._load.tabular.row_facts import BLANK_STAGE
from covenant_rules._load.tabular.vocabulary import Vocabulary
from covenant_rules._load.tabular.zero_figures import UNREAD_AS_ZERO, as_refusal, first_zero_key

SKIPPED_FILE = "W620"
SKIPPED_FOLDER = "W903"


class UnreadZeros:
    """Notes the tables that skip a possible figure while their cells are read, and judges once all are."""

    def __init__(self, vocabulary: Vocabulary) -> None:
        self._vocabulary = vocabulary
        self._cells_by_table: dict[Origin, list[Cell]] = defaultdict(list)

    def watched(self, cells: Iterable[Cell]) -> Iterator[Cell]:
        """Yield *cells*, and keep those of such tables."""
        for cell in cells:
            if cell.origin.unread:
                self._cells_by_table[cell.origin].append(cell)
            yield cell

    def check(self, bloc: Bloc, drafts: Drafts, problems: list[Diagnostic]) -> None:
        """Add to *problems* the errors of columns and rows, and turn its warnings of files and stages into errors."""
        for index, problem in enumerate(problems):
            if problem.code in (SKIPPED_FILE, SKIPPED_FOLDER) and problem.span:
                problems[index] = as_refusal(problem, self._key_in_file(problem.span.file, bloc))
            elif problem.code in (SIMILAR_STAGES, BLANK_STAGE):
                problems[index] = as_refusal(problem, self._key_in_stage(problem, bloc))
        for origin, cells in self._cells_by_table.items():
            of_table = [draft for cell in row_by_row(cells) for draft in drafts.of_same_unit(cell)]
            problems += _check_table(origin, dict.fromkeys(of_table), bloc)

    def _key_in_file(self, file: str, bloc: Bloc) -> str | None:
        """Return a figure that counts as zero for a unit without a report, after which the *file* is named."""
        stem = PurePath(file).stem
        reporting = {report.unit for report in bloc.reports if report.values or report.stated}
        for unit, title in self._vocabulary.unit_titles.items():
            has_title = f"-{id_of(title.vi)}-" in f"-{id_of(stem)}-"  # as `Báo cáo xã An Bình` has
            is_named = has_title or self._vocabulary.unit(stem) == unit
            if is_named and unit not in reporting:
                return next(
                    iter(_zero_keys(bloc, unit, bloc.deciding_stage or DEFAULT_STAGE).values()),
                    None,
                )
        return None

    def _key_in_stage(self, warning: Diagnostic, bloc: Bloc) -> str | None:
        """Return a figure that counts as zero at one of two stages, if they share none and so may be one stage."""
        near = warning.values["near"].vi if "near" in warning.values else DEFAULT_STAGE
        figures: dict[str, list[tuple[str, str]]] = defaultdict(list)
        for report in bloc.reports:
            figures[stage_key(report.stage)] += [(report.unit, key) for key in report.values]
        first, second = figures[stage_key(warning.values["stage"].vi)], figures[stage_key(near)]
        if not first or not second or not set(first).isdisjoint(second):
            return None
        return first_zero_key((key for _, key in (*first, *second)), self._vocabulary)


def _check_table(origin: Origin, drafts: Collection[Draft], bloc: Bloc) -> Iterator[Diagnostic]:
    """Refuse the first unread name of a table that may be a measure which none of its units has reported."""
    reported = {key.partition("@")[0] for draft in drafts for key in draft.values}
    lacking = {measure for unread in origin.unread for measure in unread.measures} - reported
    if not lacking:
        return
    for draft in drafts:
        keys = _zero_keys(bloc, draft.unit, draft.stage)
        for name, span, measures in origin.unread:
            for measure in sorted(lacking.intersection(measures, keys)):
                title = bloc.covenant.measures[measure].title
                yield diagnostic(
                    UNREAD_AS_ZERO,
                    span,
                    cause=word("readings.unread_name").filled(name[:80]),
                    measure=keys[measure],
                    way_out=word("readings.if_unread_name").filled(title),
                )
                return


def _zero_keys(bloc: Bloc, unit: str, stage: str) -> Mapping[str, str]:
    """Return by measure the key of a figure that a unit needs and lacks, and that therefore counts as zero."""
    if unit not in roster_of(bloc).registrations:  # it was merged into another
        return {}
    evidence = evidence_of(bloc, stage).of(unit)
    keys: dict[str, str] = {}
    for line, period in live_lines(evidence):
        if line.when_missing is Unknown.ZERO:
            for measure in line.measures:
                key = id_at_period(measure, period)
                if evidence.measure_value(key) is None and key not in evidence.report.invalid:
                    keys.setdefault(measure, key)
    return keys
