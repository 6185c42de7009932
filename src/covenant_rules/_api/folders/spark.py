"""Many folders on Spark. The driver lists them; the executors read and score them."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any
from uuid import UUID, uuid4

from attrs import evolve
lazy from pyspark.sql import DataFrame, SparkSession

from covenant_rules._api.folders.scoring import Paths, find_folders, score_for_table
from covenant_rules._common.diagnostics import render_diagnostics
from covenant_rules._common.language import Language
from covenant_rules._load.folder_search import Folder

PARTITIONS_PER_CORE = 4  # a task for each folder would cost more than scoring it
SCHEMA = """
    folder string, bloc string, unit string, title string, stage string, status string,
    total decimal(38, 18), low decimal(38, 18), high decimal(38, 18), rank int,
    class string, awards array<string>, undecided_classes array<string>, undecided_awards array<string>,
    themed boolean, warnings array<string>, errors string, edition string, covenant_title string
"""


def score_folders(
    session: SparkSession, folders: Paths, *, stage: str | None = None, language: Language = "vi"
) -> DataFrame:
    """Return the rows of `covenant_rules.score_folders` as a data frame.

    The column `warnings` has the codes of a folder's warnings that can affect results. A folder that gives no
    rows has one without a unit; if it is faulty, its `status` is `faulty` and `errors` says why.

    Args:
        session: its driver and executors must all see the folders under the same path.
        folders: a folder to search, or a list of the bloc-years' own folders.
        stage: the stage to score; by default each folder's deciding stage.
        language: of the errors.
    """
    # An executor has a working directory of its own.
    absolute = [evolve(folder, path=folder.path.absolute()) for folder in find_folders(folders)]
    context = session.sparkContext
    partitions = min(len(absolute), PARTITIONS_PER_CORE * context.defaultParallelism)
    spread = context.parallelize(absolute, max(partitions, 1))
    rows = spread.flatMap(partial(_rows, stage=stage, language=language, run=uuid4()))
    return session.createDataFrame(rows, SCHEMA)


def _rows(
    folder: Folder, stage: str | None, language: Language, run: UUID
) -> Iterator[dict[str, Any]]:
    """Score one folder and yield a row for each unit; a faulty or empty folder gets one row without a unit."""
    scored = score_for_table(folder, stage, run)
    # Errors have their own column, so their codes are not repeated among the warnings.
    codes = {problem.code for problem in scored.diagnostics if problem.affects_results}
    warnings = sorted(codes - {error.code for error in scored.errors})
    common = {"folder": scored.folder, "warnings": warnings}
    if scored.errors:
        yield {
            **common,
            "status": "faulty",
            "errors": "\n\n".join(render_diagnostics(scored.errors, language)),
        }
    elif not scored.rows:
        yield common
    for row in scored.rows:
        yield row.to_dict() | common
