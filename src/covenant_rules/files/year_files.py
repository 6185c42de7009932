"""The files of a bloc-year, and how they are found in its folder."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, TypeGuard

from attrs import evolve, field, frozen

from covenant_rules.compiler.documents.in_memory import Given
from covenant_rules.compiler.documents.problems import Document
from covenant_rules.files.reports.readers import REPORTS_CSV, report_files
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import word

if TYPE_CHECKING:
    from covenant_rules.files.links.sources import Visited


COVENANT = "covenant.yaml"
REGISTRATIONS = "registrations.yaml"
REPORTS = REPORTS_CSV
AWARDS = "awards.yaml"
LINKS = "links.yaml"
WORKBOOK = "covenant.xlsx"  # all four as people fill them in
MISSING_FILE = "E101"


@frozen
class Files:
    """The files of a bloc-year; None stands for a file that is not there.

    *rivals* are all files of reports of a folder that has several, of which none is preferred. The units of *spare*
    count where these files have none. *sources* stand in for the paths in *links*.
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
        named = covenant_file_in(path) if path.is_dir() else path
        signed = registrations or _present(folder / REGISTRATIONS)
        found = (reports,) if reports else report_files(folder)
        rivals = found if len(found) > 1 else ()
        policy = _present(folder / AWARDS)
        return cls(
            named,
            signed,
            found[0] if len(found) == 1 else None,
            policy,
            rivals,
            links=_present(folder / LINKS),
        )

    @property
    def without_reports(self) -> Files:
        """The same files without the folder's reports, for callers that need none or bring their own."""
        return evolve(self, reports=None, rivals=())

    @property
    def misnamed(self) -> Iterator[Diagnostic]:
        """A warning for each file that has nearly the name of a missing one, such as `Report.CSV`."""
        if not isinstance(self.covenant, Path) or not self.covenant.parent.is_dir():
            return
        folder = self.covenant.parent
        # Some commands leave the reports aside, so the folder is asked too.
        reports = self.reports or report_files(folder)
        there = {REPORTS: reports, REGISTRATIONS: self.registrations}
        there |= {AWARDS: self.awards, LINKS: self.links}
        missing = {_stem(name): name for name, found in there.items() if not found}
        lacks_covenant = self.covenant.name == COVENANT and not self.covenant.exists()
        if not missing and not lacks_covenant:
            return
        for path in sorted(folder.iterdir()):
            wanted = missing.get(_stem(path.name))
            if lacks_covenant and path.name.casefold().startswith(_stem(COVENANT)):
                wanted = WORKBOOK if is_workbook(path) else COVENANT
            if wanted not in (None, path.name):
                yield diagnostic("W506", Span(str(path), 1, 1), file=path.name, wanted=wanted)


def covenant_file_in(folder: Path) -> Path:
    """Return the covenant's file in a bloc-year's folder: the workbook, if there is one."""
    return _present(folder / WORKBOOK) or folder / COVENANT


def is_workbook(part: object) -> TypeGuard[Path | Given]:
    """Return whether *part* is a workbook, in which all of a bloc-year may stand."""
    if isinstance(part, Given):
        return isinstance(part.content, bytes) and part.content.startswith(b"PK\x03\x04")
    return isinstance(part, Path) and part.suffix.lower() == ".xlsx"


def check_file_names(files: Files, found: list[Diagnostic]) -> None:
    """Report two files for the same part, and files that have nearly the name of a missing one."""
    if files.rivals:
        names = ", ".join(path.name for path in files.rivals)
        found.append(diagnostic("E927", Span(str(files.rivals[0].parent), 1, 1), files=names))
    found += files.misnamed
    if isinstance(files.covenant, Path) and files.covenant.name in (COVENANT, WORKBOOK):
        both = [files.covenant.with_name(name) for name in (WORKBOOK, COVENANT)]
        if all(path.exists() for path in both):
            found.append(said_twice(both[0], COVENANT))


def said_twice(workbook: Path, other: str) -> Diagnostic:
    """Return the error for a part that stands both in a workbook and in the file *other* beside it."""
    what = word(f"files.said_in_{other.partition('.')[0]}")
    return diagnostic("E945", Span(str(workbook), 1, 1), file=workbook.name, other=other, what=what)


def _stem(name: str) -> str:
    return name.partition(".")[0].casefold().removesuffix("s")


def _present(path: Path) -> Path | None:
    return path if path.exists() else None
