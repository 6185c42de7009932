"""Diagnostics: what is wrong, where it stands and how to mend it; and the errors that carry them."""

from __future__ import annotations

import errno
import unicodedata
from bisect import bisect
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from enum import StrEnum
from fractions import Fraction
from functools import cache
from pathlib import PurePath
from typing import Any, Self

from attrs import field, frozen

from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import (
    CATALOGUE,
    Language,
    Text,
    exact_text,
    key_for_count,
    say,
    word,
)


class Severity(StrEnum):
    """An error stops scoring; a warning does not."""

    ERROR = "error"
    WARNING = "warning"


@frozen
class Sheet:
    """A sheet of a workbook: its number, from 1, and the name on its tab."""

    number: int
    name: str


@frozen(order=True)
class Span:
    """A place in a file: line and column count from 1, columns in characters.

    *length* is the number of characters to underline and *text* the whole line they stand in. In
    a workbook, line and column are those of a cell of *sheet*. What a program gave, and no file, has a
    *path* instead, such as `contents[0].points`; the *text* of a value in its rows names the unit and the measure.
    """

    file: str
    line: int
    column: int
    length: int = 1
    text: str = field(default="", order=False)
    sheet: Sheet | None = field(default=None, order=False)
    path: str | None = field(default=None, order=False)

    @property
    def within(self) -> str:
        """The place inside the file: `line:column`, `Nội dung 1!D14` in a workbook, or a path."""
        if self.path is not None:
            return self.path
        if self.sheet is None:
            return f"{self.line}:{self.column}"
        return f"{self.sheet.name}!{column_letters(self.column)}{self.line}"

    @property
    def noted(self) -> str:
        """The place as a reader looks it up: the file's own name and the line, cell or path."""
        inner = self.line if self.sheet is None and self.path is None else self.within
        return f"{PurePath(self.file).name}:{inner}"

    def __str__(self) -> str:
        """Return the place as `file:line:column`, as `file:sheet!D14`, or as `covenant: contents[0].points`."""
        return f"{self.file}:{' ' if self.path else ''}{self.within}"


def column_letters(column: int) -> str:
    """Return the letters by which a spreadsheet names a column, counted from 1.

    >>> column_letters(1), column_letters(28)
    ('A', 'AB')
    """
    letters = ""
    while column > 0:
        column, rest = divmod(column - 1, 26)
        letters = chr(ord("A") + rest) + letters
    return letters


@frozen
class Template:
    """What the catalogue says of one code: its message and its remedy, as templates.

    For those who write into a workbook the remedy may be another one, *in_cells*; for a program's dicts and
    objects, *in_values*. Every warning states *affects_results*; an error always does affect them.
    A *detailed* message is used where a diagnostic has all its values, which one in an old pickle has not.
    """

    message: Text
    help: Text
    in_cells: Text | None = None
    in_values: Text | None = None
    affects_results: bool = True
    detailed: Text | None = None


@cache
def catalogue() -> Mapping[str, Template]:
    """Return every code of `catalogue/messages` with its templates."""
    import tomllib  # noqa: PLC0415  (nobody asks for words where nothing is wrong)

    templates = {}
    for topic in CATALOGUE.joinpath("messages").glob("*.toml"):
        for code, entry in tomllib.loads(topic.read_text(encoding="utf-8")).items():
            templates[code] = _template(entry)
    return FrozenDict(dict(sorted(templates.items())))


def _template(entry: Mapping[str, Any]) -> Template:
    return Template(
        message=Text(vi=entry["vi"], en=entry["en"]),
        help=Text(**entry["help"]),
        in_cells=Text(**entry["in_cells"]) if "in_cells" in entry else None,
        in_values=Text(**entry["in_values"]) if "in_values" in entry else None,
        affects_results=entry.get("affects_results", True),
        detailed=Text(**entry["detailed"]) if "detailed" in entry else None,
    )


def template_of(code: str) -> Template:
    """Return the templates of *code*."""
    return catalogue()[code]


@frozen
class Diagnostic:
    """An error or warning, with its location and a fix.

    The first letter of a code tells what it is about: `E` a covenant, registration or report,
    `W` the same but only a warning, `P` a plugin.

    Its *span* is the location, if it has one: a `file` with a `line` and a `column`, counted from 1.
    For values that a program gave, `span.path` leads to the value, such as `contents[0].points`.

    >>> import covenant_rules as cr
    >>> problem = cr.check({})[0]
    >>> problem.code, problem.message("en")
    ('E202', '`covenant` is missing')
    >>> print(problem)
    covenant: E202: `covenant` is missing
    """

    code: str
    span: Span | None = None
    values: Mapping[str, Text] = field(factory=dict, hash=False)
    related: tuple[Span, ...] = ()
    suggestion: str | None = None

    def __repr__(self) -> str:
        """Return the code and the place."""
        return f"Diagnostic({self.code}{f' at {self.span}' if self.span else ''})"

    def __str__(self) -> str:
        """Return the location, the code and the English message on one line."""
        place = (
            f"{_shown(str(self.span).removesuffix(':') + _whose(self.span))}: " if self.span else ""
        )
        return f"{place}{self.code}: {self.message('en')}"

    @property
    def severity(self) -> Severity:
        """Whether the diagnostic stops scoring."""
        return Severity.WARNING if self.code.startswith("W") else Severity.ERROR

    @property
    def affects_results(self) -> bool:
        """Whether a result may be other than was meant: input was skipped, assumed, or looks like a slip.

        Every error does. Other warnings are advice on a covenant that is applied as it is written,
        until that has cost a unit its class or rank.

        >>> import covenant_rules as cr
        >>> bloc = cr.load("specs/nam-dinh/noi-chinh/2023")
        >>> {warning.code for warning in bloc.warnings if warning.affects_results}
        {'W410'}
        """
        return AFFECTED in self.values or template_of(self.code).affects_results

    def message(self, language: Language) -> str:
        """Return what is wrong, in *language*."""
        template = template_of(self.code)
        if template.detailed is not None:
            with suppress(KeyError):
                return self._filled(template.detailed, language)
        return self._filled(template.message, language)

    def help(self, language: Language) -> str:
        """Return how to fix it, in *language*; a similar name is suggested where one was found."""
        template = template_of(self.code)
        in_cells = template.in_cells if self.span and self.span.sheet else None
        in_values = template.in_values if self.span and self.span.path is not None else None
        text = self._filled(in_cells or in_values or template.help, language)
        if OWN_HELP in self.values:
            text = _shown(self.values[OWN_HELP].in_(language))
        if self.suggestion is None:
            return text
        near = Text(vi="có phải là `{}`?", en="did you mean `{}`?").in_(language)
        return f"{near.format(_shown(self.suggestion))} {text}"

    def to_dict(self) -> dict[str, Any]:
        """Return it as plain data for programs: in both languages, with its place where it has one."""
        span = self.span
        by_path = span is not None and span.path is not None
        place = {name: getattr(span, name, None) for name in ("file", "line", "column", "length")}
        return {
            "code": self.code,
            "severity": str(self.severity),
            **{
                name: {"vi": told("vi"), "en": told("en")}
                for name, told in (("message", self.message), ("help", self.help))
            },
            **(place | dict.fromkeys(["line", "column", "length"]) if by_path else place),
            **({} if span is None or span.sheet is None else {"cell": span.within}),
            **({} if span is None or span.path is None else {"path": span.path}),
        }

    def _filled(self, template: Text, language: Language) -> str:
        # what a file, a plugin or a record says may not steer a terminal
        words = {name: _shown(_short(value.in_(language))) for name, value in self.values.items()}
        text = template.in_(language)
        if (
            "{install}" in text
        ):  # it depends on the computer where it is read, so it is never stored
            words["install"] = _shown(_how_to_install(words["sector"]).in_(language))
        if "{absent}" in text:
            words["absent"] = _why_absent(words["sector"]).in_(language)
        return text.format_map(words)


def _why_absent(sector: str) -> Text:
    from covenant_rules.text.installation import absence_of  # noqa: PLC0415  (commands start sooner)

    return absence_of(sector)


def _how_to_install(sector: str) -> Text:
    from covenant_rules.text.installation import install_advice  # noqa: PLC0415  (commands start sooner)

    return install_advice(sector)


def _short(text: str) -> str:
    return text if len(text) <= LONGEST_LIST else text[:LONGEST_LIST] + "…"


def truncated_list(items: Sequence[Text], separator: str, more: Text, room: int) -> Text:
    """Return as many whole *items* as fit into *room* characters, at least one; *more* counts the rest."""
    text = Text.joined(separator, items)
    for count in reversed(range(1, min(len(items), max(room, 2)))):
        if max(len(text.vi), len(text.en)) <= room:
            break
        text = Text.joined(separator, [*items[:count], more.filled(len(items) - count)])
    return text


def diagnostic(
    code: str,
    span: Span | None = None,
    *,
    related: tuple[Span, ...] = (),
    suggestion: str | None = None,
    **values: object,
) -> Diagnostic:
    """Return a diagnostic of *code*; *values* fill its templates, texts in their language, numbers exactly."""
    worded = {name: _worded(value) for name, value in values.items()}
    return Diagnostic(code, span, FrozenDict(worded), related, suggestion)


def _worded(value: object) -> Text:
    if isinstance(value, Text):
        return value
    return Text.same(exact_text(value) if isinstance(value, Fraction) else str(value))


OWN_HELP = "own_help"  # among the values of a diagnostic that the help of its code would mislead
AFFECTED = "affected"  # among the values of advice on a rule that has cost a unit something
MAX_PROBLEMS = 100  # errors at once; more are read by nobody, and take long


class Findings(list[Diagnostic]):
    """What was found in the files of a bloc-year: the one list that every reader adds to.

    It ends the reading: the error after `MAX_PROBLEMS` says so at its place, and is raised with all of them.
    """

    def __init__(self, found: Iterable[Diagnostic] = ()) -> None:
        super().__init__()
        self.errors = 0
        self.extend(found)

    def append(self, found: Diagnostic) -> None:
        """Add one diagnostic.

        Raises:
            TooManyError: it is an error too many; whoever adds another one afterwards is told the same.
        """
        if found.severity is Severity.ERROR:
            self.errors += 1
            if self.errors == MAX_PROBLEMS + 1:
                super().append(diagnostic("E115", found.span, limit=MAX_PROBLEMS))
            if self.errors > MAX_PROBLEMS:
                raise TooManyError(self)
        super().append(found)

    def extend(self, found: Iterable[Diagnostic]) -> None:
        """Add diagnostics, as `append` does."""
        for one in found:
            self.append(one)

    def __iadd__(self, found: Iterable[Diagnostic]) -> Self:  # type: ignore[override,misc]
        """Add diagnostics, as `append` does."""
        self.extend(found)
        return self


LONGEST_NAME, LONGEST_LIST = 80, 400  # characters of what is shown
MOST_COMPARED, MOST_NEAR = 200, 25  # names; the latter on each side


def did_you_mean(name: str, known: Iterable[str]) -> str | None:
    """Return the known name that is nearest to *name*, or None when none is near.

    Comparing takes long: of many names only the neighbours in the order of letters are looked at.
    """
    import difflib  # noqa: PLC0415  (only where a name is wrong)

    if len(name) > LONGEST_NAME:
        return None
    names = sorted(known)
    if len(names) > MOST_COMPARED:
        at = bisect(names, name)
        names = names[max(0, at - MOST_NEAR) : at + MOST_NEAR]
    near = difflib.get_close_matches(name, names, n=1)
    return near[0] if near else None


def unknown_name_diagnostic(code: str, span: Span | None, **values: Any) -> Diagnostic:
    """Return the diagnostic of a name that is not on a list, with the nearest one that is.

    Args:
        code: whose message speaks of the name and the list.
        span: where the name stands.
        values: the name first, then the list; others may follow.
    """
    (wrong, name), (listed, known), *_ = values.items()
    names = list(map(str, known))
    values |= {wrong: name[:LONGEST_NAME], listed: ", ".join(names)[:LONGEST_LIST] or "—"}
    return diagnostic(code, span, suggestion=did_you_mean(name, names), **values)


def errors_among(found: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Return the diagnostics that are errors, and not warnings."""
    return tuple(problem for problem in found if problem.severity is Severity.ERROR)


def in_file_order(diagnostics: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Return *diagnostics* without repetitions: by file, sheet, line and column, unplaced ones last."""
    unique = {(d.code, d.span, tuple(sorted(d.values.items()))): d for d in diagnostics}.values()
    nowhere = Span("\uffff", 0, 0)

    def place(found: Diagnostic) -> tuple[str, int, int, int, int, str]:
        span = found.span or nowhere
        sheet = span.sheet.number if span.sheet else 0
        return span.file, sheet, span.line, span.column, span.length, found.code

    return tuple(_once_per_missing_sector(sorted(unique, key=place)))


def _once_per_missing_sector(diagnostics: list[Diagnostic]) -> Iterator[Diagnostic]:
    """Keep one use of a missing or unusable sector in each folder: one fix serves all of them."""
    # Only E205 knows that the plugin is installed, and why it did not load.
    unusable = {problem.values.get("sector") for problem in diagnostics if problem.code == "E205"}
    reported: set[tuple[PurePath, Text]] = set()
    for problem in diagnostics:
        if problem.code == "E408" and any(_folder(problem) == folder for folder, _ in reported):
            continue  # a target for a line that was lost with its rule
        if problem.code in ("E205", "E207", "E208") and "sector" in problem.values:
            sector = problem.values["sector"]
            folder = _folder(problem)
            if (folder, sector) in reported or (sector in unusable and problem.code != "E205"):
                continue
            reported.add((folder, sector))
        yield problem


def _folder(problem: Diagnostic) -> PurePath:
    return PurePath(_file(problem)).parent


def _file(problem: Diagnostic) -> str:
    return problem.span.file if problem.span else ""


def render(found: Diagnostic, language: Language) -> str:
    """Return *found* as text, the faulty place underlined."""
    severity = {
        Severity.ERROR: Text(vi="lỗi", en="error"),
        Severity.WARNING: Text(vi="cảnh báo", en="warning"),
    }[found.severity].in_(language)
    lines = [f"{severity}[{found.code}]: {found.message(language)}"]
    places = [found.span] if found.span else []
    for number, span in enumerate([*places, *found.related]):
        lines += _excerpt(span, arrow="-->" if number == 0 else ":::")
    lines.append(f"   = {Text(vi='cách sửa', en='help').in_(language)}: {found.help(language)}")
    return "\n".join(lines)


# These describe a year that may well be correct, so commands do not count them as warnings.
_REMARKS = ("W315", "W316", "W420")


def is_remark(problem: Diagnostic) -> bool:
    """Say whether *problem* only describes the year, and asks for no correction."""
    return problem.code in _REMARKS


def render_remark(remark: Diagnostic, language: Language) -> str:
    """Return a remark as one line, with its file but without a code or help."""
    return say("commands.remark", language, _shown(_file(remark)), remark.message(language))


_MISSING_TARGET = "W410"
MOST_ALIKE = 3  # of one kind in full; what reads the same as another one never is
# One inserted row or new heading brings several of these.
_OF_ONE_EDIT = (_MISSING_TARGET, "W981", "W983")
MOST_LINES, MOST_PLACES = 20, 5  # of the others


def render_diagnostics(found: Iterable[Diagnostic], language: Language) -> Iterator[str]:
    """Yield *found* as texts, in order: some of each kind in full, and under them the others by their places.

    A kind is a code of error in one file, or a code of warning in one folder, where each unit may have a file.
    One edit outdates all forms of a folder, so those of a stage are one kind too.
    """
    problems = without_repeats(found)
    kinds: dict[tuple[str, ...], list[int]] = {}
    for position, problem in enumerate(problems):
        kinds.setdefault(_kind(problem, language), []).append(position)
    texts: dict[int, str] = {}
    for positions in kinds.values():
        texts |= _texts_of_kind({position: problems[position] for position in positions}, language)
    for position in sorted(texts):
        yield texts[position]


def without_repeats(found: Iterable[Diagnostic]) -> list[Diagnostic]:
    """Keep one W410 for a target with a bonus: it is missing on two lines, which read the same."""
    kept = []
    seen = set()
    for problem in found:
        if problem.code == _MISSING_TARGET:
            target = (problem.span, problem.message("en"))
            if target in seen:
                continue
            seen.add(target)
        kept.append(problem)
    return kept


def _kind(problem: Diagnostic, language: Language) -> tuple[str, ...]:
    if problem.code == "E907":
        return problem.code, str(_folder(problem)), problem.help(language)
    if problem.severity is Severity.ERROR:
        return problem.code, _file(problem)
    return problem.code, str(_folder(problem))


def _texts_of_kind(alike: Mapping[int, Diagnostic], language: Language) -> dict[int, str]:
    """Return the texts of those that are shown in full, by position; the last one lists the others."""
    first_positions: dict[str, int] = {}
    for position, problem in alike.items():
        first_positions.setdefault(problem.message(language), position)
    in_full = list(first_positions.values())[:MOST_ALIKE]
    first = alike[in_full[0]]
    is_many = len(first_positions) > MOST_ALIKE or first.code in _OF_ONE_EDIT
    is_in_several_files = len(set(map(_file, alike.values()))) > 1
    if is_in_several_files or (is_many and first.severity is Severity.WARNING):
        in_full = in_full[:1]  # or they would bury the one warning of another kind
    texts = {position: render(alike[position], language) for position in in_full}
    others = [problem for position, problem in alike.items() if position not in texts]
    if others:
        texts[in_full[-1]] += "\n" + _listed(others, language)
    return texts


def _listed(alike: Sequence[Diagnostic], language: Language) -> str:
    """Return a heading that counts diagnostics of one kind, and under it their list."""
    file_count = len(set(map(_file, alike)))
    by_message: dict[str, list[Diagnostic]] = {}
    for problem in alike:
        by_message.setdefault(problem.message(language), []).append(problem)
    first = alike[0]
    if first.code == _MISSING_TARGET and len(by_message) > MOST_LINES:
        lines = _missing_target_lines(alike, language)
    else:
        lines = _message_lines(by_message, file_count)
    within = say("commands.alike_files", language, file_count) if file_count > 1 else _file(first)
    key = key_for_count("commands.alike", len(alike))
    head = say(key, language, len(alike), first.code, _shown(within))
    return "\n".join([head, *lines])


def _missing_target_lines(warnings: Sequence[Diagnostic], language: Language) -> list[str]:
    """Return one line for all units that lack the same targets, as in a new year nearly all units do."""
    numbers_by_unit: dict[Text, list[Text]] = {}
    for warning in warnings:
        numbers_by_unit.setdefault(warning.values["unit"], []).append(_criterion_number(warning))
    units_by_numbers: dict[tuple[Text, ...], list[Text]] = {}
    for unit, numbers in numbers_by_unit.items():
        units_by_numbers.setdefault(tuple(dict.fromkeys(numbers)), []).append(unit)
    lines = []
    for missing, units in list(units_by_numbers.items())[:MAX_PROBLEMS]:
        criteria = truncated_list(missing, ", ", word("rule_review.more_criteria"), LONGEST_LIST)
        names = truncated_list(units, ", ", word("commands.more_units"), LONGEST_LIST)
        line = word("commands.without_targets").filled(criteria, names)
        lines.append("    " + _shown(line.in_(language)))
    if len(lines) < len(units_by_numbers):
        lines.append("    …")
    return lines


def _criterion_number(missing_target: Diagnostic) -> Text:
    """Return `2.1` for a warning about criterion `2.1 “New jobs”`; an old pickle names only the line."""
    criterion = missing_target.values.get("criterion", missing_target.values["line"])
    return Text.same(criterion.vi.partition(" “")[0])


def _message_lines(by_message: Mapping[str, Sequence[Diagnostic]], file_count: int) -> list[str]:
    """Return a line for each message with its places. Of too many lines, each file keeps its share."""
    share = MOST_LINES if len(by_message) <= MOST_LINES else max(1, MOST_LINES // file_count)
    lines = []
    lines_by_file: Counter[str] = Counter()
    for message, problems in by_message.items():
        file = _file(problems[0])
        lines_by_file[file] += 1
        if lines_by_file[file] <= share:
            places = [_place(problem, with_file=file_count > 1) for problem in problems]
            lines.append(f"    {_few(places)}: {message}")
    if len(lines) < len(by_message):
        lines.append("    …")
    return lines


def _place(problem: Diagnostic, *, with_file: bool) -> str:
    if problem.span is None:
        return "—"
    if with_file:
        return f"{PurePath(problem.span.file).name}:{problem.span.within}{_whose(problem.span)}"
    return problem.span.within + _whose(problem.span)


def _few(places: Sequence[str]) -> str:
    more = [f"… ({len(places)})"][: len(places) > MOST_PLACES]
    return _shown(", ".join([*places[:MOST_PLACES], *more]))


def _whose(span: Span) -> str:
    """Return the unit and measure that follow the path of a value in a program's rows."""
    return f" ({span.text})" if span.path is not None and span.text else ""


def _excerpt(span: Span, *, arrow: str) -> list[str]:
    place = f"  {arrow} {_shown(str(span) + _whose(span))}"
    if span.path is not None or not span.text.strip():
        return [place]
    start, end = span.column - 1, span.column - 1 + span.length
    shown, offset = _window(span.text, start, end)
    before = _width(span.text[offset:start])
    carets = "^" * max(1, _width(span.text[start : min(end, offset + len(shown))]))
    gutter = " " * len(str(span.line))
    return [
        place,
        f" {gutter} |",
        f" {span.line} | {_shown(shown)}",
        f" {gutter} | {' ' * before}{carets}",
    ]


_WIDEST_EXCERPT = 160


def _window(text: str, start: int, end: int) -> tuple[str, int]:
    """Return the part of a long line that holds the marked place, and where it begins."""
    if len(text) <= _WIDEST_EXCERPT:
        return text, 0
    offset = max(0, min(start, end - _WIDEST_EXCERPT // 2) - 20)
    return text[offset : offset + _WIDEST_EXCERPT], offset


def _shown(text: str) -> str:
    """Return *text* with characters that would deceive a reader made visible, of equal width."""
    if text.isprintable():  # none of the categories below: hardly any text needs a closer look
        return text
    return "".join("\ufffd" if _deceives(c) else c for c in text)


def _deceives(character: str) -> bool:
    return unicodedata.category(character) in {"Cc", "Cf", "Cs", "Co", "Zl", "Zp"}


def _width(text: str) -> int:
    """Return how many terminal cells *text* takes: combining marks none, wide characters two."""
    if text.isascii():
        return len(text)
    cells = {"W": 2, "F": 2}
    return sum(
        0 if unicodedata.combining(c) else cells.get(unicodedata.east_asian_width(c), 1)
        for c in text
    )


class CovenantError(Exception):
    """The base class of errors in the user's input; each carries one or more diagnostics.

    Attributes:
        diagnostics: everything that is wrong, in the order of the files.

    >>> import covenant_rules as cr
    >>> try:
    ...     cr.load({})
    ... except cr.CovenantError as error:
    ...     print(error.diagnostics[0].code)
    E202
    """

    def __init__(self, diagnostics: Sequence[Diagnostic] | Diagnostic) -> None:
        given = (diagnostics,) if isinstance(diagnostics, Diagnostic) else diagnostics
        self.diagnostics = in_file_order(given)
        super().__init__(self.diagnostics)

    def __repr__(self) -> str:
        """Return the first diagnostic by code and place, and how many there are."""
        first = repr(self.diagnostics[0])[:LONGEST_NAME] if self.diagnostics else ""
        return f"{type(self).__name__}({len(self.diagnostics)}: {first})"

    def __str__(self) -> str:
        """Return all diagnostics in English, with their places."""
        return self.text("en")

    def text(self, language: Language) -> str:
        """Return all diagnostics with their places, as the command line prints them."""
        return "\n\n".join(render_diagnostics(self.diagnostics, language))


class SpecError(CovenantError, ValueError):
    """A covenant, a registration or a file of a bloc-year is wrong."""


class ReportError(CovenantError, ValueError):
    """A report is wrong."""


class TooManyError(SpecError, ReportError):
    """So much is wrong that the reading ended; see `Findings`."""


class NumberError(CovenantError, ValueError):
    """A number cannot be taken as it stands."""


class FormulaError(CovenantError, TypeError):
    """A rule does something that a formula cannot say; the message names the word to use."""


class RuleError(CovenantError, ValueError):
    """A rule or sector is not what it must be: a limit, a title or a quantity is missing or wrong."""


class UnknownRuleError(CovenantError, LookupError):
    """A rule or sector is asked for that no loaded plugin supplies."""


class UnknownUnitError(CovenantError, KeyError):
    """A unit is asked for that is not registered."""


class InferenceError(CovenantError, ValueError):
    """The two engines for awards disagree, so nothing was decided."""


class PluginError(CovenantError, ImportError):
    """A plugin could not be loaded."""


# This package is on no index, so whoever lacks its source folder installs the packages of an extra by name.
_PACKAGES_OF_EXTRAS = {
    "columns": "numpy polars pyarrow",
    "pdf": "pdfplumber",
    "prove": "z3-solver",
    "sign": "cryptography",
    "spark": "numpy polars pyarrow pandas pyspark",
    "testing": "numpy polars pyarrow z3-solver hypothesis jsonschema pytest",
}


def install_extra_advice(extra: str) -> Text:
    """Return how to install *extra*, with the source folder and without it."""
    return word("installation.extra").filled(extra, extra, _PACKAGES_OF_EXTRAS[extra])


class MissingPackageError(CovenantError, ImportError):
    """A package of an extra is needed and not installed."""


@contextmanager
def importing_extra(extra: str) -> Iterator[None]:
    """Import packages of *extra* inside; one that is missing is named with the command that installs it.

    Raises:
        MissingPackageError: a package is not installed.
    """
    try:
        yield
    except ModuleNotFoundError as error:
        module = (error.name or "?").partition(".")[0]
        package = module.replace("_", "-")
        problem = diagnostic("E928", package=package, advice=install_extra_advice(extra))
        raise MissingPackageError(problem) from error


_SYSTEM = {
    errno.ENOENT: "no_folder",
    errno.ENOTDIR: "no_folder",
    errno.EACCES: "forbidden",
    errno.EPERM: "forbidden",
    errno.EROFS: "read_only",
    errno.EISDIR: "is_folder",
    errno.EEXIST: "taken",
    errno.ENOSPC: "full",
    errno.EDQUOT: "full",
    errno.EFBIG: "too_large",
    errno.ENAMETOOLONG: "long_name",
}


def system_reason(error: OSError) -> Text:
    """Return in the reader's words why the system refused a file; in its own where it is seldom."""
    known = _SYSTEM.get(error.errno or 0)
    return word(f"files.{known}") if known else Text.same(error.strerror or str(error))
