"""The covenant and registrations of a bloc-year, compiled once and kept for later loads of the same texts."""

from __future__ import annotations

import re
from collections.abc import Hashable, Mapping
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from attrs import evolve, field, frozen

from covenant_rules.compiled.bloc import Registration, copy_with_digest
from covenant_rules.compiler.changed_plugins import check_plugins
from covenant_rules.compiler.covenant.builder import build_covenant
from covenant_rules.compiler.covenant.lines import LineScope
from covenant_rules.compiler.covenant.measures import declare_measures, declare_tasks
from covenant_rules.compiler.covenant.registrations import compile_registrations
from covenant_rules.compiler.covenant.standard_points import check_standard_points
from covenant_rules.compiler.covenant.wholes import part_whole_pairs
from covenant_rules.compiler.documents.in_memory import Given
from covenant_rules.compiler.documents.problems import Document, Places, Problems
from covenant_rules.compiler.documents.value_keys import value_key
from covenant_rules.compiler.policy.ready import expand_awards
from covenant_rules.compiler.structuring import structure
from covenant_rules.compiler.target_check import check_targets
from covenant_rules.files import office_input
from covenant_rules.files.changed_files import file_fingerprint
from covenant_rules.files.definition_cache import DefinitionCache
from covenant_rules.files.moved_numbers import check_file_beside
from covenant_rules.files.old_questions import take_old_questions
from covenant_rules.files.year_files import AWARDS, COVENANT, REGISTRATIONS, Files
from covenant_rules.files.year_parts import open_workbook, read_document
from covenant_rules.model import covenant as shapes
from covenant_rules.model.covenant import Registrations
from covenant_rules.rules.registry import Registry
from covenant_rules.text.diagnostics import Diagnostic, errors_among
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.semantics import is_replay

if TYPE_CHECKING:
    from covenant_rules.compiled.covenant import Covenant


@frozen(eq=False)
class CompiledDefinition:
    """The part of a bloc-year that no report changes. Loads of the same texts share it, so none may alter it.

    Attributes:
        used: the ids of the measures that some line takes evidence from.
        may_add_measures: whether the registrations declare measures, or fill slots.
        links, links_folder: those of a workbook.
        problems: the diagnostics of compiling it.
        old_questions: the warnings of a workbook that hold only while no report answers the question.
        lints: the diagnostics of `lint_covenant`, with and without advice, once a load has asked for them.
    """

    covenant: Covenant
    registrations: tuple[Registration, ...]
    awards: EarlyAwards
    has_awards: bool
    places: Places
    used: frozenset[str]
    may_add_measures: bool
    texts: Mapping[str, str]
    links: Document | None
    links_folder: Path | None
    problems: tuple[Diagnostic, ...]
    old_questions: tuple[Diagnostic, ...]
    lints: dict[bool, tuple[Diagnostic, ...]] = field(factory=dict)


@frozen
class EarlyAwards:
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
    ) -> EarlyAwards:
        """Parse the awards, and declare in *scope* the measures that their ready conditions need."""
        problems: list[Diagnostic] = []
        texts: dict[str, str] = {}
        document = read_document(AWARDS, part, problems, texts)
        if document is None:
            return cls(None, problems, texts)
        before = (len(scope.measures), len(scope.computed), len(scope.ready))
        expanded = expand_awards(document, evolve(scope, problems=Problems(document.places, found)))
        after = (len(scope.measures), len(scope.computed), len(scope.ready))
        return cls(expanded, problems, texts, after != before)

    def take(self, found: list[Diagnostic], texts: dict[str, str]) -> Document | None:
        """Return the parsed awards, and add their diagnostics and text to those of a load."""
        found += self.problems
        texts |= self.texts
        return self.document


RECENT_DEFINITIONS: DefinitionCache[CompiledDefinition] = DefinitionCache()


def recent_definition(
    files: Files, registry: Registry, found: list[Diagnostic]
) -> CompiledDefinition | None:
    """Return the compiled covenant and registrations, from the cache if the same texts were compiled lately."""
    # A covenant keeps its formulas, and those of a replay follow earlier semantics.
    key = None if is_replay() or errors_among(found) else _key_of_definition(files)
    if key is None:
        return _compile_definition(files, registry, found)
    definition = RECENT_DEFINITIONS.get(key, registry)
    if definition is not None:
        found += definition.problems
        return definition
    definition = _compile_definition(files, registry, found)
    # A file may have changed while it was read.
    if definition is not None and not errors_among(found) and key == _key_of_definition(files):
        definition = evolve(definition, covenant=_with_known_formulas(definition, registry))
        texts = (*definition.texts.values(), *definition.awards.texts.values())
        RECENT_DEFINITIONS.put(key, registry, definition, sum(map(len, texts)))
    return definition


def _with_known_formulas(definition: CompiledDefinition, registry: Registry) -> Covenant:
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
    return copy_with_digest(earlier.covenant, covenant.digest)


def _names_in(covenant: Covenant) -> tuple[str, ...]:
    """Return the ids among which the awards may have added some of a sector."""
    return (*covenant.measures, *covenant.computed, *covenant.ready)


def _key_of_definition(files: Files) -> Hashable | None:
    """Return the names and contents of the parts that `_compile_definition` reads; None if one has no key."""
    key: list[Hashable] = [str(files.links), files.links_folder]  # a workbook may hold links too
    key.append(files.scorecard)
    for part in (files.covenant, files.registrations, files.spare, files.awards):
        if part is None:
            key.append(None)
        elif isinstance(part, Path):
            key.append(
                (part, str(part), file_fingerprint(part))
            )  # Windows ignores case in a `Path`
        elif isinstance(part, Given) and (content := value_key(part.content)) is not None:
            key.append((part.name, content))
        else:
            return None
    return tuple(key)


def _compile_definition(
    files: Files, registry: Registry, found: list[Diagnostic]
) -> CompiledDefinition | None:
    """Compile the covenant and the registrations, and read the awards; None if there is no covenant."""
    earlier = len(found)
    texts: dict[str, str] = {}
    opened = open_workbook(files, found)
    old_questions = take_old_questions(found)
    document = read_document(COVENANT, opened.covenant, found, texts)
    problems = Problems(document.places if document else Places(str(opened.covenant), ()), found)
    read = None if document is None else read_covenant(document, registry, problems)
    units, signed = _registrations(opened.registrations, read, found, texts)
    if document is None or read is None:
        return None
    covenant, scope = read
    awards = EarlyAwards.of(None if errors_among(found) else opened.awards, scope, found)
    for beside in (signed, awards.document):
        found += check_file_beside(beside, document.places)
    text = [] if signed is None else [signed.text]
    covenant = _with_later_measures(covenant, scope, _digest(document.text, *text))
    check_standard_points(covenant, problems)
    if not errors_among(found):
        check_plugins(scope, files.scorecard)
        found += check_targets(covenant, units, document, signed)
        covenant = _with_review(covenant, document, problems)
    declares_measures = signed is not None and ("measures",) in signed.places.values
    return CompiledDefinition(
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
        old_questions=old_questions,
    )


def read_covenant(
    document: Document, registry: Registry, problems: Problems
) -> tuple[Covenant, LineScope] | None:
    """Return the covenant that *document* writes, with the names that it declares; None where its shape is wrong."""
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
    declare_measures(shape.measures, scope)
    covenant = build_covenant(shape, scope)
    return None if covenant is None else (evolve(covenant, digest=_digest(document.text)), scope)


def _registrations(
    path: Path | Given | Document | None,
    read: tuple[Covenant, LineScope] | None,
    found: list[Diagnostic],
    texts: dict[str, str],
) -> tuple[tuple[Registration, ...], Document | None]:
    """Return the registrations in a file and its document; without a covenant only the shape is looked at."""
    if isinstance(path, Given) and isinstance(path.content, list | tuple):
        # A plain list signs the covenant that it is loaded with.
        covenant_id = "unknown" if read is None else read[0].id
        path = evolve(path, content={"covenant": covenant_id, "units": path.content})
    document = read_document(REGISTRATIONS, path, found, texts)
    if document is None:
        return (), None
    problems = Problems(document.places, found)
    shape = structure(document, Registrations, problems)
    if shape is None or read is None:
        return (), document
    covenant, scope = read
    scope = evolve(scope, problems=problems)
    declare_measures(shape.measures, scope)  # those that only slots need
    return compile_registrations(shape, covenant, scope), document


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
        parts=tuple(part_whole_pairs(scope)),
        ready=FrozenDict(scope.ready),
        digest=digest,
    )


def _digest(*texts: str) -> str:
    """Return the hash of a covenant and of its registrations."""
    joined = "\0".join(texts)
    return f"sha256:{sha256(joined.encode()).hexdigest()}"
