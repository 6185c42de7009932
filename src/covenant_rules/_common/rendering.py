"""Diagnostics as the command line prints them.

One mistake often causes many diagnostics, so they are grouped by *kind*, which is mostly one code in one file or
folder. The first few of a kind are printed *in full*, with the faulty line and the help. The others are *summarised*
under them, with one line for each message.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import PurePath

from covenant_rules._common.diagnostic_order import (
    MISSING_TARGET,
    file_of,
    folder_of,
    without_repeats,
)
from covenant_rules._common.display import LONGEST_LIST, sanitised, truncated_list
from covenant_rules._common.excerpts import excerpt_lines, row_label
from covenant_rules._common.language import Language, Text, key_for_count, say, word
lazy from covenant_rules._common.diagnostics import Diagnostic

MAX_PROBLEMS = 100  # errors at once; more are read by nobody, and take long
MOST_ALIKE = 3  # diagnostics of one kind that are printed in full
MOST_LINES = 20  # of a summary
MOST_PLACES = 5  # locations on one line of a summary
_OUTDATED_FORM = "E907"
# One inserted row or new heading brings several of these.
_CAUSED_BY_ONE_EDIT = (MISSING_TARGET, "W981", "W983")
# These describe a year that may well be correct, so commands do not count them as warnings.
_REMARKS = ("W315",)


def render(found: Diagnostic, language: Language) -> str:
    """Return one diagnostic in full: its message, its locations with the fault underlined, and its help."""
    severity = Text(vi="lỗi", en="error") if _is_error(found) else Text(vi="cảnh báo", en="warning")
    lines = [f"{severity.in_(language)}[{found.code}]: {found.message(language)}"]
    spans = [found.span, *found.related] if found.span else found.related
    for number, span in enumerate(spans):
        lines += excerpt_lines(span, arrow="-->" if number == 0 else ":::")
    lines.append(f"   = {Text(vi='cách sửa', en='help').in_(language)}: {found.help(language)}")
    return "\n".join(lines)


def _is_error(problem: Diagnostic) -> bool:
    return problem.severity.value == "error"


def is_remark(problem: Diagnostic) -> bool:
    """Say whether *problem* only describes the year, and asks for no correction."""
    return problem.code in _REMARKS


def render_remark(remark: Diagnostic, language: Language) -> str:
    """Return a remark as one line, with its file but without a code or help."""
    return say("commands.remark", language, sanitised(file_of(remark)), remark.message(language))


def render_diagnostics(found: Iterable[Diagnostic], language: Language) -> Iterator[str]:
    """Yield the diagnostics as texts, in their order: some of each kind in full, with a summary of the others."""
    by_kind: dict[tuple[str, ...], dict[int, Diagnostic]] = {}
    for position, problem in enumerate(without_repeats(found)):
        by_kind.setdefault(_kind(problem, language), {})[position] = problem
    texts: dict[int, str] = {}
    for by_position in by_kind.values():
        texts |= _render_kind(by_position, language)
    for position in sorted(texts):
        yield texts[position]


def _kind(problem: Diagnostic, language: Language) -> tuple[str, ...]:
    """Return the key by which diagnostics are grouped."""
    if problem.code == _OUTDATED_FORM:
        # One edit outdates all forms of a folder, so those with the same help belong together.
        return problem.code, str(folder_of(problem)), problem.help(language)
    if _is_error(problem):
        return problem.code, file_of(problem)
    # Each unit may have a file of its own, with the same warning in it.
    return problem.code, str(folder_of(problem))


def _render_kind(problems: Mapping[int, Diagnostic], language: Language) -> dict[int, str]:
    """Return the texts for a group of like diagnostics: the first few in full, and a summary of the rest under them.

    *problems* and the returned texts are keyed by their position in the whole output, so that the caller can keep its
    order.
    """
    # The same message is printed in full only once.
    first_position_by_message: dict[str, int] = {}
    for position, problem in problems.items():
        first_position_by_message.setdefault(problem.message(language), position)
    in_full = list(first_position_by_message.values())[:MOST_ALIKE]
    first = problems[in_full[0]]
    is_many = len(first_position_by_message) > MOST_ALIKE or first.code in _CAUSED_BY_ONE_EDIT
    is_in_several_files = len(set(map(file_of, problems.values()))) > 1
    # If they are spread over files, or are many warnings, one example is enough.
    if is_in_several_files or (is_many and not _is_error(first)):
        in_full = in_full[:1]  # more would bury a single warning of another kind
    texts = {position: render(problems[position], language) for position in in_full}
    others = [problem for position, problem in problems.items() if position not in texts]
    if others:
        texts[in_full[-1]] += "\n" + _summary(others, language)
    return texts


def _summary(problems: Sequence[Diagnostic], language: Language) -> str:
    """Return a heading that counts the *problems* of one kind, and under it their list."""
    file_count = len(set(map(file_of, problems)))
    by_message: dict[str, list[Diagnostic]] = {}
    for problem in problems:
        by_message.setdefault(problem.message(language), []).append(problem)
    first = problems[0]
    if first.code == MISSING_TARGET and len(by_message) > MOST_LINES:
        lines = _missing_target_lines(problems, language)
    else:
        lines = _message_lines(by_message, file_count)
    files = say("commands.alike_files", language, file_count) if file_count > 1 else file_of(first)
    key = key_for_count("commands.alike", len(problems))
    heading = say(key, language, len(problems), first.code, sanitised(files))
    return "\n".join([heading, *lines])


def _missing_target_lines(warnings: Sequence[Diagnostic], language: Language) -> list[str]:
    """Return the warnings of missing targets in few lines: one for each set of units that lack the same targets.

    In a new year nearly all units lack all of them, so a line for each warning would fill the screen.
    """
    # First collect what each unit lacks, and then group the units that lack the same.
    criteria_by_unit: dict[Text, list[Text]] = {}
    for warning in warnings:
        criteria_by_unit.setdefault(warning.values["unit"], []).append(_criterion_number(warning))
    units_by_criteria: dict[tuple[Text, ...], list[Text]] = {}
    for unit, numbers in criteria_by_unit.items():
        units_by_criteria.setdefault(tuple(dict.fromkeys(numbers)), []).append(unit)
    lines = []
    for missing, units in list(units_by_criteria.items())[:MAX_PROBLEMS]:
        criteria = truncated_list(missing, ", ", word("rule_review.more_criteria"), LONGEST_LIST)
        names = truncated_list(units, ", ", word("commands.more_units"), LONGEST_LIST)
        line = word("commands.without_targets").filled(criteria, names)
        lines.append("    " + sanitised(line.in_(language)))
    if len(lines) < len(units_by_criteria):
        lines.append("    …")
    return lines


def _criterion_number(missing_target: Diagnostic) -> Text:
    """Return `2.1` for a warning about criterion `2.1 “New jobs”`."""
    criterion = missing_target.values["criterion"]
    return Text.same(criterion.vi.partition(" “")[0])


def _message_lines(by_message: Mapping[str, Sequence[Diagnostic]], file_count: int) -> list[str]:
    """Return a summary's lines: each distinct message once, after the places where it occurs.

    If there are too many, each file keeps an equal share of the lines, so that one file cannot crowd out the others. A
    last line of "…" shows that some are left out.
    """
    most_per_file = MOST_LINES
    if len(by_message) > MOST_LINES:
        most_per_file = max(1, MOST_LINES // file_count)
    lines = []
    messages_by_file: Counter[str] = Counter()
    for message, problems in by_message.items():
        file = file_of(problems[0])
        messages_by_file[file] += 1
        if messages_by_file[file] <= most_per_file:
            locations = [_location(problem, with_file=file_count > 1) for problem in problems]
            lines.append(f"    {_first_locations(locations)}: {message}")
    if len(lines) < len(by_message):
        lines.append("    …")
    return lines


def _location(problem: Diagnostic, *, with_file: bool) -> str:
    """Return a location for a summary, such as `12:5`, or `reports.csv:12:5` *with_file*."""
    if problem.span is None:
        return "—"
    location = problem.span.within + row_label(problem.span)
    return f"{PurePath(problem.span.file).name}:{location}" if with_file else location


def _first_locations(locations: Sequence[str]) -> str:
    """Return the first *locations* joined by commas, and the count of all if some are left out."""
    listed = list(locations[:MOST_PLACES])
    if len(locations) > MOST_PLACES:
        listed.append(f"… ({len(locations)})")
    return sanitised(", ".join(listed))
