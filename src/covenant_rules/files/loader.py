"""A folder as a bloc-year: every file read, every problem of all of them found in one run."""

from __future__ import annotations

import os
import re
from collections import deque
from collections.abc import Hashable, Iterable, Iterator, Mapping
from hashlib import file_digest, sha256
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeAlias, TypeGuard, overload

from attrs import define, evolve, field, frozen, has

from covenant_rules.compiled.bloc import Bloc, Registration, mark_as_loaded, signed_again
from covenant_rules.compiler.covenant import lints
from covenant_rules.compiler.covenant.builder import sheet
from covenant_rules.compiler.covenant.lines import LineScope
from covenant_rules.compiler.covenant.measures import declare, declare_tasks
from covenant_rules.compiler.covenant.registrations import registrations
from covenant_rules.compiler.covenant.standard_points import check_standard_points
from covenant_rules.compiler.covenant.wholes import parts_of
from covenant_rules.compiler.documents.in_memory import Frame, Given, Text, Values
from covenant_rules.compiler.documents.problems import (
    LARGEST,
    LARGEST_FILE,
    LARGEST_REGISTRATIONS,
    Document,
    Places,
    Problems,
    decoded,
    read_data,
)
from covenant_rules.compiler.documents.value_keys import value_key
from covenant_rules.compiler.documents.yaml_parser import (
    MAX_UNIT_VALUES,
    MOST_VALUES,
    PARTS_WITH_UNITS,
    parse_yaml,
)
from covenant_rules.compiler.policy.ready import expand_awards
from covenant_rules.compiler.structuring import structure
from covenant_rules.compiler.target_check import check_targets
from covenant_rules.files import office_input
from covenant_rules.files.definition_cache import DefinitionCache
from covenant_rules.files.disk import BACKUPS
from covenant_rules.files.reports.absent_zeros import ABSENT_ZERO
from covenant_rules.files.reports.builder import take_reports
from covenant_rules.files.reports.readers import TABLE, frame_cells, read_reports, report_files
from covenant_rules.files.reports.reserved_names import check_reserved_names
from covenant_rules.model import covenant as shapes
from covenant_rules.model.covenant import Registrations
from covenant_rules.rules.ready import Kind, Ready
from covenant_rules.rules.registry import Registry, registry_for
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.arguments import expect
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    Findings,
    ReportError,
    Severity,
    Span,
    SpecError,
    TooManyError,
    diagnostic,
    in_file_order,
)
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import word
from covenant_rules.text.semantics import is_replay

if TYPE_CHECKING:
    from covenant_rules.compiled.covenant import Covenant
    from covenant_rules.files.links.sources import SourceFinder, Visited
    from covenant_rules.files.tabular.cells import Cell
    from covenant_rules.model.awards import Awards
    from covenant_rules.model.links import Links

    Shape: TypeAlias = shapes.Covenant | Registrations | Awards | Links

COVENANT, REGISTRATIONS, REPORTS = "covenant.yaml", "registrations.yaml", TABLE
AWARDS = "awards.yaml"
LINKS = "links.yaml"
WORKBOOK = "covenant.xlsx"  # all four as people fill them in
MISSING_FILE = "E101"
NO_UNITS = "W306"
HEADER_ERRORS = ("E501", "E502", "E503", "E613", "E905")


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

    @classmethod
    def of(
        cls,
        path: Path | Given,
        *,
        registrations: Path | Given | None = None,
        reports: Path | Given | None = None,
    ) -> Files:
        """Return the files of the folder *path*, or beside the sheet *path*; others may be named."""
        if isinstance(path, Given):
            return cls(path, registrations, reports)
        folder = path if path.is_dir() else path.parent
        named = sheet_in(path) if path.is_dir() else path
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
        """The same for who asks for the sheet alone, or has other reports: what the folder has does not matter."""
        return evolve(self, reports=None, rivals=())

    @property
    def misnamed(self) -> Iterator[Diagnostic]:
        """What stands in the folder under nearly the name of a file that is missing, such as `Report.CSV`."""
        if not isinstance(self.covenant, Path) or not self.covenant.parent.is_dir():
            return
        folder = self.covenant.parent
        # Some commands leave the reports aside, so the folder is asked too.
        reports = self.reports or report_files(folder)
        there = {REPORTS: reports, REGISTRATIONS: self.registrations}
        there |= {AWARDS: self.awards, LINKS: self.links}
        missing = {_stem(name): name for name, found in there.items() if not found}
        if not missing:
            return
        for path in sorted(folder.iterdir()):
            wanted = missing.get(_stem(path.name))
            if wanted not in (None, path.name):
                yield diagnostic("W506", Span(str(path), 1, 1), file=path.name, wanted=wanted)


def sheet_in(folder: Path) -> Path:
    """Return the sheet of a bloc-year's folder: the workbook, if there is one."""
    return _present(folder / WORKBOOK) or folder / COVENANT


def is_workbook(part: object) -> TypeGuard[Path | Given]:
    """Return whether *part* is a workbook, in which all of a bloc-year may stand."""
    if isinstance(part, Given):
        return isinstance(part.content, bytes) and part.content.startswith(b"PK\x03\x04")
    return isinstance(part, Path) and part.suffix.lower() == ".xlsx"


def _stem(name: str) -> str:
    return name.partition(".")[0].casefold().removesuffix("s")


@overload
def _part(name: str, given: None) -> None: ...
@overload
def _part(name: str, given: Part | Shape | Iterable[object] | Frame) -> Path | Given: ...
def _part(name: str, given: Part | Shape | Iterable[object] | Frame | None) -> Path | Given | None:
    """Return a part of a bloc-year that was named, or given as it is."""
    if isinstance(given, str) and ("\n" in given or given.lstrip().startswith("{")):
        raise TypeError(
            f"`{name}` is text, but a str names a file; give text as bytes: `text.encode()`"
        )
    if isinstance(given, str | PathLike):
        return Path(given)
    if given is None:
        return None
    if name != "reports" and isinstance(given, list | tuple):
        raise TypeError(f"`{name}` is a list; wanted is one `model.{name.title()}`, or its dict")
    if name != "reports" and hasattr(given, "read") and not isinstance(given, Mapping):
        text: Any = given.read()  # a file can be read only once, and the cache needs its text too
        return Given(name, text)
    is_object = name != "reports" and has(type(given)) and not isinstance(given, Mapping)
    content: Any = _unstructure(given) if is_object else given
    return Given(name, content, _unstructure)


def _unstructure(value: object) -> object:
    from covenant_rules.files.unstructuring import unstructure  # noqa: PLC0415  (files need none of it)

    return unstructure(value)


def read_part(name: str, given: Part) -> Document:
    """Return one part by itself, such as the `awards.yaml` that a workbook holds.

    Raises:
        SpecError: it is not there, or cannot be parsed.
    """
    problems: list[Diagnostic] = []
    document = _document(name, _part(name.removesuffix(".yaml"), given), problems, {})
    if document is None:
        raise SpecError(_errors(problems) or [diagnostic(MISSING_FILE, file=name)])
    return document


def _present(path: Path) -> Path | None:
    return path if path.exists() else None


@frozen
class Loaded:
    """What could be read of a bloc-year, everything wrong or worth saying, and where sheet and awards say it."""

    bloc: Bloc | None
    diagnostics: tuple[Diagnostic, ...]
    places: Places | None = None
    awards: Places | None = None

    @property
    def errors(self) -> tuple[Diagnostic, ...]:
        """The diagnostics that stop scoring."""
        return _errors(self.diagnostics)

    def sound(self) -> Bloc:
        """Return the bloc, which can be scored.

        Raises:
            SpecError: with every error.
        """
        if self.bloc is None or self.errors:
            raise SpecError(self.errors)
        return self.bloc


Part: TypeAlias = str | PathLike[str] | Text | Values
GivenSource: TypeAlias = Bloc | Standings | bytes | memoryview | Values | str | PathLike[str]


def load(
    path: Part | shapes.Covenant | Ready,
    *,
    registry: Registry | None = None,
    registrations: Part | Registrations | None = None,
    reports: Part | Iterable[object] | Frame | None = None,
    awards: Part | Awards | None = None,
    links: Part | Links | None = None,
    sources: Mapping[str, GivenSource] | None = None,
) -> Bloc:
    """Load a bloc-year from a folder, or from in-memory data.

    Each part may be the name of a file, the bytes or the open file that hold its text, or its values as
    a mapping in the shape of the YAML, or an object of `covenant_rules.model`. Diagnostics of values name
    the path to them, such as `contents[0].criteria[1].points`.

    Args:
        path: the folder, or its `covenant.yaml`; or the covenant itself; or a sector's scorecard.
        registry: the rules that the covenant may name; by default those of all installed sectors, and of any
            sector whose functions it names.
        registrations: what to read instead of the folder's `registrations.yaml`.
        reports: what to read instead of the folder's own: a file (CSV, Excel, ods, Word, Parquet), a folder
            of them, a data frame, or rows that are mappings. An upload may be any of these files.
        awards: what to read instead of the folder's `awards.yaml`.
        links: what to read instead of the folder's `links.yaml`. Unless it is a file, no path in it is opened.
        sources: the years that *links* names: each a bloc, standings, a path, or the bytes of a record.

    Raises:
        SpecError: with every error of all parts.

    >>> import covenant_rules as cr
    >>> late = cr.Criterion("late", "Late files", 10, rule="core.declining", with_={"each": 2})
    >>> covenant = cr.covenant_of("Covenant of 2026", [late])
    >>> rows = [{"unit": "a", "late": 3}, {"unit": "b", "late": 1}]
    >>> bloc = cr.load(covenant, reports=rows)
    >>> [registration.unit for registration in bloc.registrations]
    ['a', 'b']
    >>> [warning.message("en") for warning in bloc.warnings if warning.affects_results]
    []
    """
    files = _with_links(_files(path, registrations, reports, awards), links, sources)
    return inspect(files, registry_for(path, registrations, given=registry)).sound()


def check(
    path: Part | shapes.Covenant | Ready,
    *,
    registry: Registry | None = None,
    registrations: Part | Registrations | None = None,
    reports: Part | Iterable[object] | Frame | None = None,
    awards: Part | Awards | None = None,
    links: Part | Links | None = None,
    sources: Mapping[str, GivenSource] | None = None,
) -> tuple[Diagnostic, ...]:
    """Return all errors and warnings of a bloc-year. The arguments are those of `load`.

    These are the diagnostics of `covenant-rules check`. Invalid input raises nothing.

    >>> from covenant_rules import check
    >>> [found.code for found in check({"covenant": "an-binh"})][:2]
    ['E202', 'E202']
    """
    files = _with_links(_files(path, registrations, reports, awards), links, sources)
    return all_diagnostics(inspect(files, registry_for(path, registrations, given=registry)))


def all_diagnostics(loaded: Loaded) -> tuple[Diagnostic, ...]:
    """Return the diagnostics of loading, and those that only the results show."""
    if loaded.bloc is None or loaded.places is None or loaded.errors:
        return loaded.diagnostics
    found = [*loaded.diagnostics, *lints.check_results(loaded.bloc, loaded.places)]
    if loaded.awards is not None:
        from covenant_rules.compiler.policy.builder import lint_limits  # noqa: PLC0415

        lint_limits(loaded.bloc, Problems(loaded.awards, found))
    return in_file_order(found)


def _files(
    path: Part | shapes.Covenant | Ready,
    registrations: Part | Registrations | None,
    reports: Part | Iterable[object] | Frame | None,
    awards: Part | Awards | None,
) -> Files:
    """Return the parts of a bloc-year, whichever way each is given."""
    signed, reported = _part("registrations", registrations), _part("reports", reports)
    if path is None:
        raise TypeError("`path` is None; wanted is a folder, or the sheet itself")
    if isinstance(path, Ready):
        files = evolve(scorecard_files(path), registrations=signed, reports=reported)
    else:
        files = Files.of(_part("covenant", path), registrations=signed, reports=reported)
    return files if awards is None else evolve(files, awards=_part("awards", awards))


def scorecard_files(scorecard: Ready) -> Files:
    """Return the covenant and the awards that a sector ships as a whole."""
    if scorecard.kind is not Kind.SCORECARD:
        raise TypeError(f"`{scorecard.id}` is a {scorecard.kind}; a covenant takes it with `use`")
    parts = scorecard.definition
    return Files(_part("covenant", parts["covenant"]), awards=_part("awards", parts.get("awards")))


def _with_links(
    files: Files, links: Part | Links | None, sources: Mapping[str, GivenSource] | None
) -> Files:
    return evolve(files, links=_part("links", links) or files.links, sources=sources or {})


def source_finder(files: Files, registry: Registry) -> SourceFinder:
    """Return what opens the years that the links of *files* name."""
    from covenant_rules.files.links.sources import SourceFinder  # noqa: PLC0415  (few years have links)

    visited = {} if files.visited is None else files.visited

    def load_folder(path: Path, concludes: bool) -> Bloc:  # noqa: FBT001
        source = evolve(Files.of(path), visited=visited)
        return inspect(source, registry, concludes=concludes, doubts=False).sound()

    folder = files.links.parent if isinstance(files.links, Path) else files.links_folder
    return SourceFinder(registry, files.sources, folder, visited, load_folder)


def inspect(
    files: Files, registry: Registry, *, concludes: bool = True, doubts: bool = True
) -> Loaded:
    """Read *files* as far as they can be read; never raises for what is in them.

    Points and ranks need neither awards nor doubts about the sheet: without *concludes* or *doubts* nobody
    waits for them.
    """
    expect(registry, Registry, "registry")
    try:
        loaded = _inspected(files, registry, Findings(), concludes=concludes, doubts=doubts)
    except TooManyError as error:
        return Loaded(None, error.diagnostics)
    if loaded.bloc is not None and not loaded.errors and _is_all_text(files, loaded.bloc):
        mark_as_loaded(loaded.bloc, registry)
    return loaded


def _is_all_text(files: Files, bloc: Bloc) -> bool:
    """Say whether the texts of *bloc* are all that was read, just as it was. A file's name may say more."""
    parts = (files.covenant, files.registrations, files.spare, files.awards)
    if files.links or any(isinstance(part, Document) or is_workbook(part) for part in parts):
        return False
    if files.reports is None:
        return True
    return REPORTS in bloc.texts and Path(str(files.reports)).name == REPORTS


def _inspected(
    files: Files, registry: Registry, found: list[Diagnostic], *, concludes: bool, doubts: bool
) -> Loaded:
    _check_file_names(files, found)
    definition = _recent_definition(files, registry, found)
    if definition is None:
        if files.reports is not None:
            deque(read_reports(files.reports, None, found, {}), maxlen=0)
        return Loaded(None, in_file_order(found))
    if files.links is None:
        files = evolve(files, links=definition.links, links_folder=definition.links_folder)

    texts = dict(definition.texts)
    loading = _Loading(
        files,
        definition,
        registry,
        found,
        texts,
        concludes=concludes or definition.awards.takes_from_sectors,
        doubts=doubts,
        has_registrations=bool(definition.registrations),
    )
    bloc = Bloc(definition.covenant, definition.registrations)
    for stage in _STAGES:
        if _errors(found):
            break
        bloc = stage(bloc, loading)

    ordered = in_file_order(found)
    warnings = tuple(d for d in ordered if d.severity is Severity.WARNING)
    # Nobody else has this bloc yet, and a copy would lose the links that were settled to check it.
    object.__setattr__(bloc, "warnings", warnings)
    object.__setattr__(bloc, "texts", FrozenDict(texts))
    return Loaded(bloc, ordered, definition.places, loading.award_places)


@frozen(eq=False)
class _Definition:
    """The part of a bloc-year that no report changes. Loads of the same texts share it, so none may alter it.

    Attributes:
        used: the ids of the measures that some line takes evidence from.
        may_add_measures: whether the registrations declare measures, or fill slots.
        links, links_folder: those of a workbook.
        problems: the diagnostics of compiling it.
        lints: the diagnostics of `_lint_covenant`, with and without advice, once a load has asked for them.
    """

    covenant: Covenant
    registrations: tuple[Registration, ...]
    awards: _EarlyAwards
    has_awards: bool
    places: Places
    used: frozenset[str]
    may_add_measures: bool
    texts: Mapping[str, str]
    links: Document | None
    links_folder: Path | None
    problems: tuple[Diagnostic, ...]
    lints: dict[bool, tuple[Diagnostic, ...]] = field(factory=dict)


RECENT_DEFINITIONS: DefinitionCache[_Definition] = DefinitionCache()


def _recent_definition(
    files: Files, registry: Registry, found: list[Diagnostic]
) -> _Definition | None:
    """Return what `_compile_definition` returns, from the cache if the same texts were compiled lately."""
    # A covenant keeps its formulas, and those of a replay follow earlier semantics.
    key = None if is_replay() or _errors(found) else _key_of_definition(files)
    if key is None:
        return _compile_definition(files, registry, found)
    definition = RECENT_DEFINITIONS.get(key, registry)
    if definition is not None:
        found += definition.problems
        return definition
    definition = _compile_definition(files, registry, found)
    # A file may have changed while it was read.
    if definition is not None and not _errors(found) and key == _key_of_definition(files):
        definition = evolve(definition, covenant=_with_known_formulas(definition, registry))
        texts = (*definition.texts.values(), *definition.awards.texts.values())
        RECENT_DEFINITIONS.put(key, registry, definition, sum(map(len, texts)))
    return definition


def _with_known_formulas(definition: _Definition, registry: Registry) -> Covenant:
    """Return the covenant of a new *definition*, sharing what was prepared for other signers of the same text."""
    covenant = definition.covenant
    text = definition.texts[COVENANT]
    earlier = RECENT_DEFINITIONS.latest(lambda other: other.texts[COVENANT] == text, registry)
    if earlier is None or earlier.covenant.contents != covenant.contents:
        return covenant
    # Equality leaves out some words and checks of a measure, so only those of the text and of sectors are trusted.
    has_own_measures = definition.may_add_measures or earlier.may_add_measures
    if has_own_measures or _names_in(earlier.covenant) != _names_in(covenant):
        return evolve(covenant, contents=earlier.covenant.contents)
    return signed_again(earlier.covenant, covenant.digest)


def _names_in(covenant: Covenant) -> tuple[str, ...]:
    """Return the ids among which the awards may have added some of a sector."""
    return (*covenant.measures, *covenant.computed, *covenant.ready)


def _key_of_definition(files: Files) -> Hashable | None:
    """Return the names and contents of the parts that `_compile_definition` reads; None if one has no key."""
    key: list[Hashable] = [str(files.links), files.links_folder]  # a workbook may hold links too
    for part in (files.covenant, files.registrations, files.spare, files.awards):
        if part is None:
            key.append(None)
        elif isinstance(part, Path):
            key.append((part, str(part), _fingerprint(part)))  # Windows ignores case in a `Path`
        elif isinstance(part, Given) and (content := value_key(part.content)) is not None:
            key.append((part.name, content))
        else:
            return None
    return tuple(key)


def _compile_definition(
    files: Files, registry: Registry, found: list[Diagnostic]
) -> _Definition | None:
    """Compile the covenant and the registrations, and read the awards; None if there is no covenant."""
    earlier = len(found)
    texts: dict[str, str] = {}
    opened = _opened(files, found)
    document = _document(COVENANT, opened.covenant, found, texts)
    problems = Problems(document.places if document else Places(str(opened.covenant), ()), found)
    read = None if document is None else read_sheet(document, registry, problems)
    units, signed = _registrations(opened.registrations, read, found, texts)
    if document is None or read is None:
        return None
    covenant, scope = read
    awards = _EarlyAwards.of(None if _errors(found) else opened.awards, scope, found)
    text = [] if signed is None else [signed.text]
    covenant = _with_later_measures(covenant, scope, _digest(document.text, *text))
    check_standard_points(covenant, problems)
    if not _errors(found):
        found += check_targets(covenant, units, document, signed)
        covenant = _with_review(covenant, document, problems)
    declares_measures = signed is not None and ("measures",) in signed.places.values
    return _Definition(
        covenant,
        units,
        awards,
        has_awards=opened.awards is not None,
        places=document.places,
        used=frozenset(scope.used),
        may_add_measures=declares_measures or any(unit.slots for unit in units),
        texts=texts,
        links=opened.links if isinstance(opened.links, Document) else None,
        links_folder=opened.links_folder,
        problems=tuple(found[earlier:]),
    )


def _with_review(covenant: Covenant, document: Document, problems: Problems) -> Covenant:
    """Compare the rules with the office's words for them, if the covenant has any."""
    places = problems.places
    if not any(
        criterion.wording
        or re.search(r"\d ?(?:điểm|đ)\b", criterion.title.vi)
        or (*places.nodes[criterion.id], "review") in places.values
        for criterion in covenant.criteria
    ):
        return covenant
    return office_input.review_rules(covenant, document, problems)


def _with_later_measures(covenant: Covenant, scope: LineScope, digest: str) -> Covenant:
    """Return *covenant* with the measures that slots and ready conditions declared after it was compiled."""
    return evolve(
        covenant,
        measures=FrozenDict(scope.measures),
        computed=FrozenDict(scope.computed),
        jurors=FrozenDict(scope.jurors),
        parts=tuple(parts_of(scope)),
        ready=FrozenDict(scope.ready),
        digest=digest,
    )


@define
class _Loading:
    """The inputs of the stages, and the notes that one stage leaves for a later one."""

    files: Files
    definition: _Definition
    registry: Registry
    found: list[Diagnostic]
    texts: dict[str, str]
    concludes: bool
    doubts: bool
    has_registrations: bool  # without them the units come from the reports
    links: tuple[Links, Problems] | None = None
    award_places: Places | None = None

    @property
    def covenant_problems(self) -> Problems:
        return Problems(self.definition.places, self.found)


def _link_other_years(bloc: Bloc, loading: _Loading) -> Bloc:
    document = _document(LINKS, loading.files.links, loading.found, loading.texts)
    if document is None:
        return bloc
    from covenant_rules.files.links import builder  # noqa: PLC0415  (few years have links)

    problems = Problems(document.places, loading.found)
    links = builder.read_links(document, problems)
    if links is None:
        return bloc
    loading.links = (links, problems)
    if builder.takes_own_decisions(links):
        loading.concludes = True
    if not loading.concludes:
        loading.texts[LINKS] = builder.text_without_awards(document)
    finder = source_finder(loading.files, loading.registry)
    bloc = builder.apply_links(bloc, links, finder, problems, concludes=loading.concludes)
    loading.has_registrations = bool(bloc.registrations)
    return bloc


def _read_units_from_reports(bloc: Bloc, loading: _Loading) -> Bloc:
    """Read the reports early if they are the only list of units, since the awards may name units."""
    return bloc if loading.has_registrations else _with_reports(bloc, loading)


def _compile_awards(bloc: Bloc, loading: _Loading) -> Bloc:
    if not loading.concludes:
        return bloc
    document = loading.definition.awards.take(loading.found, loading.texts)
    if document is None:
        return bloc
    from covenant_rules.compiler.policy.builder import policy  # noqa: PLC0415  (most of what is read)

    loading.award_places = document.places
    return evolve(bloc, awards=policy(document, bloc, Problems(document.places, loading.found)))


def _link_awards(bloc: Bloc, loading: _Loading) -> Bloc:
    if loading.links is None:
        return bloc
    from covenant_rules.files.links.builder import link_awards  # noqa: PLC0415
    from covenant_rules.files.links.own_results import apply_own_links  # noqa: PLC0415

    links, problems = loading.links
    return apply_own_links(link_awards(bloc, links, problems), links, problems)


def _lint_measures(bloc: Bloc, loading: _Loading) -> Bloc:
    """Warn of unused measures, unless an empty slot or awards that were not read may use them."""
    has_slots = any(criterion.slot is not None for criterion in bloc.covenant.criteria)
    if has_slots and not loading.has_registrations:
        return bloc
    if loading.definition.has_awards and not loading.concludes:
        return bloc
    asked = () if bloc.awards is None else bloc.awards.measures
    used = {*loading.definition.used, *asked}
    lints.check_measures(bloc.covenant, used, loading.covenant_problems)
    return bloc


def _read_reports(bloc: Bloc, loading: _Loading) -> Bloc:
    return _with_reports(bloc, loading) if loading.has_registrations else bloc


def _lint_links(bloc: Bloc, loading: _Loading) -> Bloc:
    if loading.links is not None:
        from covenant_rules.files.links.meaning import check_corrections, check_stages  # noqa: PLC0415

        check_stages(bloc, *loading.links)
        check_corrections(bloc, *loading.links)
    return bloc


def _lint_covenant(bloc: Bloc, loading: _Loading) -> Bloc:
    if not bloc.registrations:
        loading.covenant_problems.add(NO_UNITS, ("covenant",))
    check_reserved_names(bloc, loading.covenant_problems)
    definition = loading.definition
    advises = loading.concludes and loading.doubts
    known = definition.lints if bloc.covenant is definition.covenant else {}
    if advises not in known:
        problems = Problems(definition.places)
        lints.check_slips(bloc.covenant, problems)
        if advises:
            lints.check_sheet(bloc.covenant, loading.registry, problems)
        known[advises] = tuple(problems.found)
    loading.found += known[advises]
    return bloc


# What follows the covenant and the registrations. A stage runs only while no error has been found.
_STAGES = (
    _link_other_years,
    _read_units_from_reports,
    _compile_awards,
    _link_awards,
    _lint_measures,
    _read_reports,
    _lint_links,
    _lint_covenant,
)


def _with_reports(bloc: Bloc, loading: _Loading) -> Bloc:
    if loading.files.reports is None:
        return bloc
    cells = read_reports(loading.files.reports, bloc, loading.found, loading.texts)
    return take_reports(bloc, cells, loading.found)


@frozen
class _EarlyAwards:
    """An `awards.yaml` that is read before the reports, since its ready conditions ask units for figures.

    Its *problems* and *texts* count only where awards are concluded.
    """

    document: Document | None
    problems: list[Diagnostic]
    texts: dict[str, str]
    takes_from_sectors: bool = False

    @classmethod
    def of(
        cls, part: Path | Given | Document | None, scope: LineScope, found: list[Diagnostic]
    ) -> _EarlyAwards:
        problems: list[Diagnostic] = []
        texts: dict[str, str] = {}
        document = _document(AWARDS, part, problems, texts)
        if document is None:
            return cls(None, problems, texts)
        before = (len(scope.measures), len(scope.computed), len(scope.ready))
        expanded = expand_awards(document, evolve(scope, problems=Problems(document.places, found)))
        after = (len(scope.measures), len(scope.computed), len(scope.ready))
        return cls(expanded, problems, texts, after != before)

    def take(self, found: list[Diagnostic], texts: dict[str, str]) -> Document | None:
        found += self.problems
        texts |= self.texts
        return self.document


def _check_file_names(files: Files, found: list[Diagnostic]) -> None:
    """Name files that rival each other, or are nearly called like a missing one."""
    if files.rivals:
        names = ", ".join(path.name for path in files.rivals)
        found.append(diagnostic("E927", Span(str(files.rivals[0].parent), 1, 1), files=names))
    found += files.misnamed
    if isinstance(files.covenant, Path) and files.covenant.name in (COVENANT, WORKBOOK):
        both = [files.covenant.with_name(name) for name in (WORKBOOK, COVENANT)]
        if all(path.exists() for path in both):
            found.append(_twice(both[0], COVENANT))


def _errors(found: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    return tuple(one for one in found if one.severity is Severity.ERROR)


def read_sheet(
    document: Document, registry: Registry, problems: Problems
) -> tuple[Covenant, LineScope] | None:
    """Return the sheet that *document* writes, with the names that it declares; None where its shape is wrong."""
    shape = structure(document, shapes.Covenant, problems)
    if shape is None:
        return None
    scope = LineScope(
        registry,
        problems,
        when_missing=shape.when_missing,
        last_day=shape.year.last or shape.year.first,
    )
    declare_tasks(shape.tasks or {}, scope)
    declare(shape.measures, scope)
    covenant = sheet(shape, scope)
    return None if covenant is None else (evolve(covenant, digest=_digest(document.text)), scope)


def _twice(workbook: Path, other: str) -> Diagnostic:
    """Return that a workbook says what the file *other* beside it says, too."""
    what = word(f"files.said_in_{other.partition('.')[0]}")
    return diagnostic("E945", Span(str(workbook), 1, 1), file=workbook.name, other=other, what=what)


def _workbook(path: Path | Given, warnings: list[Diagnostic]) -> Mapping[str, Document]:
    """Return what a workbook holds by the names of the files that would say the same."""
    data = path.data if isinstance(path, Given) else read_data(path, str(path))
    return office_input.read_covenant_workbook(data, str(path), warnings)


def _opened(files: Files, found: list[Diagnostic]) -> Files:
    """Return *files* with what a workbook holds where it stands for the sheet; units and awards may be in it."""
    path, units = files.covenant, files.registrations
    if is_workbook(path):
        try:
            parts = _workbook(path, found)
        except CovenantError as error:
            found += error.diagnostics
            return evolve(files, covenant=None)
        for name, beside in ((REGISTRATIONS, units), (AWARDS, files.awards), (LINKS, files.links)):
            if name in parts and isinstance(path, Path) and beside == path.with_name(name):
                found.append(_twice(path, name))
        units = units or parts.get(REGISTRATIONS)
        files = evolve(files, covenant=parts[COVENANT], awards=files.awards or parts.get(AWARDS))
        if files.links is None:
            folder = path.parent if isinstance(path, Path) else None
            files = evolve(files, links=parts.get(LINKS), links_folder=folder)
    return evolve(files, registrations=units or files.spare)


def _document(
    name: str, part: Path | Given | Document | None, found: list[Diagnostic], texts: dict[str, str]
) -> Document | None:
    """Return a part as plain values with places, and keep its text, byte for byte, under *name* in *texts*."""
    shown = str(part)
    try:
        if is_workbook(part):
            part = _workbook(part, found).get(name)
        if part is None or isinstance(part, Document):
            texts |= {} if part is None else {name: part.text}
            return part
        if isinstance(part, Given):
            data, in_paths = part.data, part.in_paths
        else:
            data, in_paths = read_data(part, shown), False
        is_units = name.removesuffix(".yaml") in PARTS_WITH_UNITS
        text = decoded(data, shown, LARGEST_REGISTRATIONS if is_units else LARGEST_FILE)
        document = parse_yaml(
            text, shown, in_paths=in_paths, limit=MAX_UNIT_VALUES if is_units else MOST_VALUES
        )
    except CovenantError as error:
        found += error.diagnostics
        return None
    texts[name] = data.decode()
    return document


def _registrations(
    path: Path | Given | Document | None,
    read: tuple[Covenant, LineScope] | None,
    found: list[Diagnostic],
    texts: dict[str, str],
) -> tuple[tuple[Registration, ...], Document | None]:
    """Return the registrations in a file and its document; without a sheet only the shape is looked at."""
    document = _document(REGISTRATIONS, path, found, texts)
    if document is None:
        return (), None
    problems = Problems(document.places, found)
    shape = structure(document, Registrations, problems)
    if shape is None or read is None:
        return (), document
    covenant, scope = read
    scope = evolve(scope, problems=problems)
    declare(shape.measures, scope)  # those that only slots need
    return registrations(shape, covenant, scope), document


def _digest(*texts: str) -> str:
    """Return the hash of a sheet and of its registrations."""
    joined = "\0".join(texts)
    return f"sha256:{sha256(joined.encode()).hexdigest()}"


def with_frame(bloc: Bloc, frame: Frame | Iterable[object]) -> Bloc:
    """Return *bloc* with the reports of a data frame, long or wide.

    Args:
        bloc: a covenant with its registrations.
        frame: any object with the Arrow PyCapsule interface (pandas, polars, pyarrow, duckdb), or rows that are
            mappings, such as `QuerySet.values()` of Django.

    Raises:
        SpecError: with every invalid cell; the line of a place is the frame's row.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> row = {"unit": "don-vi-a", "c1": 40, "c2": 30, "c3": 20, "c4": 5}
    >>> cr.score(cr.with_frame(bloc, [row]))["don-vi-a"].total
    Fraction(95, 1)
    """
    expect(bloc, Bloc, "bloc")
    found = Findings()
    return with_cells(bloc, frame_cells(frame, "frame", bloc, found), found)


def with_cells(bloc: Bloc, cells: Iterable[Cell], found: list[Diagnostic]) -> Bloc:
    """Return *bloc* with the reports that *cells* make up, and with the warnings that their reader adds to *found*.

    Raises:
        SpecError: with every invalid cell.
        ReportError: instead, if a header is wrong.
    """
    taken = take_reports(bloc, cells, found)
    if errors := _errors(found):
        is_header = any(error.code in HEADER_ERRORS for error in errors)
        raise ReportError(errors) if is_header else SpecError(errors)
    earlier = [warning for warning in bloc.warnings if warning.code not in (NO_UNITS, ABSENT_ZERO)]
    if not found and len(earlier) == len(bloc.warnings):
        return taken
    return evolve(taken, warnings=(*earlier, *found))


MOST_FOLDERS = 5_000


_BESIDE = (REGISTRATIONS, REPORTS, AWARDS, LINKS)


def named_under(folder: Path, name: str) -> list[Path]:
    """Return the files *name* in *folder* and in those inside, in order; none through a symbolic link.

    A folder that may not be read, or that is gone when it is reached, holds nothing.
    """
    places = []
    for place, folders, files in os.walk(folder):
        if BACKUPS in folders:
            folders.remove(BACKUPS)  # a workbook that was replaced is no bloc-year
        if name in files:
            places.append(Path(place) / name)
    return sorted(path for path in places if not path.is_symlink())[:MOST_FOLDERS]


def bloc_years(path: Path) -> Iterator[Path]:
    """Yield every sheet under *path*: the file itself, the folder's, or those of folders inside.

    A file that belongs to a sheet stands for the sheet beside it.
    Symbolic links are not followed, so a folder can neither lead elsewhere nor hold itself.
    """
    if not path.is_dir():
        yield sheet_in(path.parent) if path.name in _BESIDE else path
        return
    sheets = [one for name in (COVENANT, WORKBOOK) for one in named_under(path, name)]
    yield from sorted({one.parent: one for one in sheets}.values()) or [path / COVENANT]


# Files that change meanwhile: which text would a result stand for?


@frozen
class Seen:
    """What the files of bloc-years, and *others*, held before they were read."""

    files: tuple[Files, ...]
    others: tuple[Path, ...]
    digests: Mapping[Path, str]

    @classmethod
    def of(cls, *files: Files, others: tuple[Path, ...] = ()) -> Seen:
        """Look at *files*, before they are read."""
        paths = (*others, *(path for one in files for path in _paths(one)))
        return cls(files, others, {path: _fingerprint(path) for path in paths})

    def check(self) -> None:
        """Refuse a result whose files are no longer what they were.

        Raises:
            SpecError: with every file that changed, came or went.
        """
        now = Seen.of(*self.files, others=self.others).digests
        changed = [
            path for path in {**self.digests, **now} if now.get(path) != self.digests.get(path)
        ]
        if changed:
            raise SpecError([diagnostic("E709", Span(str(p), 1, 1), file=p) for p in changed])


def _paths(files: Files) -> Iterator[Path]:
    for path in (files.covenant, files.registrations, files.reports, files.awards, files.links):
        if isinstance(path, Path):
            yield from sorted(path.iterdir()) if path.is_dir() else (path,)


def _fingerprint(path: Path) -> str:
    """Return what tells a file from another one; empty where it cannot be read, as its reader will say."""
    try:
        state = path.stat()
        if not path.is_file() or state.st_size > LARGEST:
            return f"{state.st_size} {state.st_mtime_ns}"
        with path.open("rb") as stream:
            return file_digest(stream, "sha256").hexdigest()
    except (OSError, ValueError):
        return ""
