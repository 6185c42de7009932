"""The options that commands have in common."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Literal

from cyclopts import Parameter

Lang = Annotated[Literal["vi", "en"] | None, Parameter(help="Language: vi or en.")]
Folder = Annotated[Path, Parameter(help="The folder of the bloc-year, or its covenant.yaml.")]
Stage = Annotated[str | None, Parameter(help="Which reports to score, such as half_year or final.")]
Period = Annotated[
    str | None,
    Parameter(
        help="A part of the year to score alone: a period, q1 to q4, h1, h2, or FIRST..LAST."
    ),
]
Reports = Annotated[
    Path | None,
    Parameter(help="A file or folder of reports to use instead of the bloc-year's own."),
]
Registrations = Annotated[
    Path | None, Parameter(help="A file of registrations to use instead of the bloc-year's own.")
]
TableOrJson = Annotated[
    Literal["table", "json"], Parameter(help="table for people, json for programs.")
]
