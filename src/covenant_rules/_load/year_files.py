"""The files of a bloc-year, and how they are found in its folder."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TypeGuard

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import word
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._compiler.documents.problems import Document
from covenant_rules._load.report_files import REPORTS_CSV, report_files
lazy from covenant_rules._load.links.visited import Visited

COVENANT = "covenant.yaml"
REGISTRATIONS = "registrations.yaml"
REPORTS = REPORTS_CSV
AWARDS = "awards.yaml"
LINKS = "links.yaml"
WORKBOOK = "covenant.xlsx"  # all four as people fill them in
MISSING_FILE = "E101"
MISNAMED_PART = "E539"
MISNAMED_FILE = "W506"


@frozen
class Files:
    """The files of a bloc-year; None stands for a file that is not there.

    Each is a path, a `Given` (content in memory), or a `Document` that is parsed already.

    Attributes:
        rivals: all files of reports of a folder that has several, of which none is preferred.
        spare: registrations that count only where these files have none.
        sources: the years that a program gives in place of the paths in *links*, by name.
        visited: the linked years that this run has loaded so far.
    """

    covenant: Path | Given | Document | None
    registrations: Path | Given | Document | None = None
    reports: Path | Given | None = None
    awards: Path | Given | Document | None = None
    rivals: tuple[Path, ...] = ()
    spare: Path | Given | Document | None = None
    links: Path | Given | Document | None = None
    sources: Mapping[str, object] = field(factory=FrozenDict, eq=False)
    visited: Visited | None = field(default=None, eq=False, repr=False)
    links_folder: Path | None = None  # of a workbook on the disk that holds the links
    scorecard: str | None = None  # the id under which a sector ships the covenant

    @classmethod
    def of(
        cls,
        path: Path | Given,
        *,
        registrations: Path | Given | None = None,
        reports: Path | Given | None = None,
    ) -> Files:
        """Return the files of the folder *path*, or beside the covenant *path*; others may be named."""
        if isinstance(path, Given):
            return cls(path, registrations, reports)
        folder = path if path.is_dir() else path.parent
        candidates = (reports,) if reports else report_files(folder)
        return cls(
            covenant=covenant_file_in(path) if path.is_dir() else path,
            registrations=registrations or _if_exists(folder / REGISTRATIONS),
            reports=candidates[0] if len(candidates) == 1 else None,
            awards=_if_exists(folder / AWARDS),
            rivals=candidates if len(candidates) > 1 else (),
            links=_if_exists(folder / LINKS),
        )

    @property
    def without_reports(self) -> Files:
        """The same files without the folder's reports, for callers that need none or bring their own."""
        return evolve(self, reports=None, rivals=())

    @property
    def misnamed(self) -> Iterator[Diagnostic]:
        """A diagnostic for each file that has nearly the name of a missing one, such as `Report.CSV`.

        A YAML file such as `registration.yaml` can only be that part, and is refused. Another may be a mere paper.
        """
        if not isinstance(self.covenant, Path) or not self.covenant.parent.is_dir():
            return
        folder = self.covenant.parent
        # Some commands leave the reports aside, so the folder is asked too.
        reports = self.reports or report_files(folder)
        parts = {REPORTS: reports, REGISTRATIONS: self.registrations}
        parts |= {AWARDS: self.awards, LINKS: self.links}
        missing = {_stem(name): name for name, part in parts.items() if not part}
        lacks_covenant = self.covenant.name == COVENANT and not self.covenant.exists()
        # Nothing is missing, so no file can be a misnamed one.
        if not missing and not lacks_covenant:
            return
        for path in sorted(folder.iterdir()):
            wanted = missing.get(_stem(path.name))
            # For the covenant, a name that only begins alike is near enough, such as `covenant (1).xlsx`.
            if lacks_covenant and path.name.casefold().startswith(_stem(COVENANT)):
                wanted = WORKBOOK if is_workbook(path) else COVENANT
            if wanted not in (None, path.name):
                # Notepad adds `.txt` by itself, while `awards.yaml.bak` was put aside on purpose.
                is_yaml = path.name.lower().removesuffix(".txt").endswith((".yaml", ".yml"))
                is_that_part = is_yaml and wanted in (REGISTRATIONS, AWARDS, LINKS)
                code = MISNAMED_PART if is_that_part else MISNAMED_FILE
                yield diagnostic(code, Span(str(path), 1, 1), file=path.name, wanted=wanted)


def covenant_file_in(folder: Path) -> Path:
    """Return the covenant's file in a bloc-year's folder: the workbook, if there is one."""
    return _if_exists(folder / WORKBOOK) or folder / COVENANT


def is_workbook(part: object) -> TypeGuard[Path | Given]:
    """Return whether *part* is a workbook, in which all of a bloc-year may stand."""
    if isinstance(part, Given):  # a workbook is a zip file, and begins as all of them do
        return isinstance(part.content, bytes) and part.content.startswith(b"PK\x03\x04")
    return isinstance(part, Path) and part.suffix.lower() == ".xlsx"


def check_file_names(files: Files, diagnostics: list[Diagnostic]) -> None:
    """Report several files of reports, files with nearly the name of a missing one, and two covenants."""
    if files.rivals:
        names = ", ".join(path.name for path in files.rivals)
        folder = Span(str(files.rivals[0].parent), 1, 1)
        diagnostics.append(diagnostic("E927", folder, files=names))
    diagnostics += files.misnamed
    if isinstance(files.covenant, Path) and files.covenant.name in (COVENANT, WORKBOOK):
        workbook = files.covenant.with_name(WORKBOOK)
        if workbook.exists() and files.covenant.with_name(COVENANT).exists():
            diagnostics.append(defined_twice_error(workbook, COVENANT))


def defined_twice_error(workbook: Path, other: str) -> Diagnostic:
    """Return the error for a part that stands both in a workbook and in the file *other* beside it."""
    what = word(f"files.said_in_{other.partition('.')[0]}")
    return diagnostic("E945", Span(str(workbook), 1, 1), file=workbook.name, other=other, what=what)


def _stem(name: str) -> str:
    """Return what nearly equal file names share: `report` for both `Report.CSV` and `reports.csv`."""
    return name.partition(".")[0].casefold().removesuffix("s")


def _if_exists(path: Path) -> Path | None:
    return path if path.exists() else None
