"""A rule that somebody types takes the place of the lines of a criterion."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterator, Mapping
from copy import deepcopy
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules.formula.quantity import unambiguous_text
from covenant_rules.model.terms import NO_MAXIMUM
from covenant_rules.office.rule_text.composer import compose_lines
from covenant_rules.office.rule_text.limited import compose_limited
from covenant_rules.office.rule_text.parser import parse_rule_text
from covenant_rules.office.rule_text.reading_forms import quotable_title
from covenant_rules.office.rule_text.retyping import read_back
from covenant_rules.office.rule_text.statements import (
    Clause,
    Judgement,
    Note,
    NotUnderstoodError,
    Origin,
    Sign,
    Statement,
)
from covenant_rules.office.rule_text.unused import unused_plan, unused_word_notes
from covenant_rules.office.rule_text.vocabulary import read_number
from covenant_rules.office.rule_text.writer import Writer
from covenant_rules.rules.percent_bonus import percents_in_points
from covenant_rules.text.arguments import require_type
from covenant_rules.text.diagnostics import Diagnostic, Span, SpecError, diagnostic
from covenant_rules.text.language import say
from covenant_rules.text.names import UnitKey, key_text

RULE_NOT_READ = "E963"
NO_SUCH_CRITERION = "E964"
RULE_ASSUMES = "W965"
PLAN_LEFT_OUT = "W980"
MAX_TEXT = 30_000
SCORING_KEYS = (
    "rule",
    "with",
    "from",
    "round_to",
    "lines",
    "combine",
    "graded",
    "like",
    "registered",
    "indicator",
)
_REFUSED_NOTES = ("requirement", "gap", "exempt")  # who types a rule can say these better
_BASE = {"award": "core.full"}
_SIGNS: tuple[Sign, ...] = ("bonus", "penalty")

Document = dict[str, Any]


def apply_wording(
    covenant: Mapping[str, Any],
    criterion: UnitKey,
    text: str,
    *,
    warnings: list[Diagnostic] | None = None,
) -> dict[str, Any]:
    r"""Return a copy of a covenant in which one criterion is scored as *text* says in Vietnamese.

    The text becomes the `wording` of the criterion. Its measures get new ids, so that no figure that was
    reported for the old rule is taken for one of the new; measures that nothing uses any more are removed.
    A ready criterion becomes an ordinary one, and must have a `title` for that.

    Args:
        covenant: the dict that `definition` gives under `covenant`.
        criterion: the id of the criterion.
        text: the rule, in the words that `import_table` reads, or as the worksheet Review shows it. In that
            form a question that is unchanged keeps its measure.
        warnings: receives what was assumed where the words leave a choice.

    Raises:
        SpecError: there is no such criterion, or some of the text was not understood.

    >>> import covenant_rules as cr
    >>> covenant = cr.import_table("TT;Nội dung;Điểm\n1;Dự họp;4".encode()).definition()
    >>> covenant = cr.apply_wording(covenant, "1", "Mỗi lần vắng trừ 0,5 điểm")
    >>> reports = [{"unit": "a", "measure": "1-1", "value": 3}]
    >>> float(cr.score(cr.load(covenant, reports=reports))["a"].total)
    2.5
    """
    require_type(covenant, Mapping, "covenant")
    require_type(text, str, "text")
    criterion = key_text(criterion)
    changed = deepcopy(dict(covenant))
    for body in scored_criteria(changed.get("contents")):
        if key_text(body.get("id")) == criterion:
            assumed = replace_rule(changed, body, text)
            body.pop("review", None)  # it was about other words and another rule
            if warnings is not None:
                warnings += assumed
            return changed
    raise SpecError(diagnostic(NO_SUCH_CRITERION, criterion=criterion))


def scored_criteria(nodes: object) -> Iterator[Document]:
    """Yield the criteria that hold no others, among and under *nodes*."""
    for node in nodes if isinstance(nodes, list | tuple) else ():
        if isinstance(node, dict) and "criteria" in node:
            yield from scored_criteria(node["criteria"])
        elif isinstance(node, dict):
            yield node


def replace_rule(
    covenant: Document,
    criterion: Document,
    text: str,
    *,
    line: Document | None = None,
    span: Span | None = None,
    keeps_words: bool = False,
    keeps_percents: bool = False,
) -> list[Diagnostic]:
    """Put the lines that *text* says in place of one *line* of a criterion, or of all; return the warnings.

    *text* is a reading, or a rule in an office's words. It becomes the wording, unless the criterion *keeps_words*.
    A target's bonus is worked out in points, unless it *keeps_percents*.

    Raises:
        SpecError: some of the text was not understood.
    """
    text = unicodedata.normalize("NFC", text).strip()
    measures = covenant.get("measures") or {}
    try:
        writer, is_reading = _read_typed(criterion, text, line, measures)
    except NotUnderstoodError as error:
        problem = diagnostic(
            RULE_NOT_READ, span, criterion=criterion.get("id"), reason=error.note.reason
        )
        raise SpecError(problem) from None
    if writer.indicator and not keeps_percents:
        settings = writer.indicator["with"]
        settings.update(percents_in_points(settings, writer.points))

    before, after = _lines_around(criterion, line)
    kept = [*before, *after]
    is_beside_ready = line is not None and bool(criterion.get("use"))
    has_award = is_beside_ready or any("award" in other for other in kept)
    new = _new_lines(writer, has_award=has_award, is_reading=is_reading)
    replaced = {key: criterion.get(key) for key in SCORING_KEYS}
    if line is not None and (kept or is_beside_ready):
        replaced = line

    if not is_beside_ready:
        _remove_scoring(criterion, keeps_combine=bool(kept))
    if is_reading and line is None:  # a reading states these too
        criterion.pop("limits", None)
        criterion.pop("not_applicable", None)
    if kept or new or not writer.indicator:
        criterion["lines"] = [*before, *new, *after]
    _add_keys(criterion, writer)
    if has_award and any("award" in body for body in new):
        criterion["combine"] = "sum"
    if not keeps_words:
        criterion["wording"] = _amended(criterion.get("wording"), text, kept)

    used = set(_strings([new, writer.indicator]))
    added = {name: measure for name, measure in writer.measures.items() if name in used}
    covenant["measures"] = {**measures, **_as_text(added)}
    _drop_unused(covenant, set(_strings(replaced)))
    reasons = dict.fromkeys(note.reason for note in writer.notes)
    warnings = [
        diagnostic(RULE_ASSUMES, span, criterion=writer.id, reason=reason) for reason in reasons
    ]
    asked = measures_used_by(criterion, covenant["measures"])
    # Stored workbooks hold such words, so they keep their meaning and only get a warning.
    if phrase := unused_plan(writer, text, asked):
        reason = Note(Origin(), "unused_plan", (phrase,)).reason
        warnings.append(diagnostic(PLAN_LEFT_OUT, span, criterion=writer.id, reason=reason))
    return warnings


def _read_typed(
    criterion: Document, text: str, line: Document | None, measures: Document
) -> tuple[Writer, bool]:
    """Return what *text* says, and whether it is a reading and not an office's words."""
    if line is None and is_untitled_ready(criterion):
        raise NotUnderstoodError(Origin(), "ready_untitled")
    writer = _new_writer(criterion, {*measures})

    def read_words(words: str) -> Writer:
        return _read_in_reading(criterion, words, {*measures, *writer.measures})

    if len(text) <= MAX_TEXT and read_back(writer, text, criterion, measures, read_words):
        return writer, True
    replaced = list(criterion.get("lines") or ()) if line is None else [line]
    return _read(criterion, text, {*measures}, replaced), False


def _lines_around(
    criterion: Document, line: Document | None
) -> tuple[list[Document], list[Document]]:
    """Return the lines that stay before and after *line*; without one, none stays."""
    if line is None:
        return [], []
    lines = criterion.get("lines") or ()
    kept = [other for other in lines if other is not line]
    position = next((index for index, other in enumerate(lines) if other is line), 0)
    return kept[:position], kept[position:]


def _new_lines(writer: Writer, *, has_award: bool, is_reading: bool) -> list[Document]:
    """Return the lines that were read; beside an award that stays, only those that the text states."""
    lines = writer.lines
    if has_award:
        lines = [line for line in lines if line.clauses or (is_reading and line.body != _BASE)]
    return [_as_text(line.body) for line in lines]


def remove_rule(covenant: Document, criterion: Document) -> None:
    """Take its rule from a criterion, and from *covenant* the measures that only this rule read."""
    removed = {key: criterion.get(key) for key in SCORING_KEYS}
    _remove_scoring(criterion, keeps_combine=False)
    covenant.setdefault("measures", {})
    _drop_unused(covenant, set(_strings(removed)))


def _remove_scoring(criterion: Document, *, keeps_combine: bool) -> None:
    for key in (*SCORING_KEYS, "use"):
        if key != "combine" or not keeps_combine:
            criterion.pop(key, None)


def _add_keys(criterion: Document, writer: Writer) -> None:
    """Add what was read besides the lines; limits that it does not name stay."""
    keys = _as_text(writer.keys())
    if "limits" in keys:
        keys["limits"] = {**(criterion.get("limits") or {}), **keys["limits"]}
    criterion |= keys


def is_untitled_ready(criterion: Document) -> bool:
    """Say whether a criterion has its title from a sector, so that it would lose it with its rule."""
    name = criterion.get("use")
    return bool(name) and quotable_title(criterion.get("title") or name) == name


def _amended(wording: object, text: str, kept: list[Document]) -> str:
    """Return the wording of a criterion after *text* took the place of all its lines but *kept*."""
    if not wording or all(line.get("award") == "core.full" for line in kept):
        return text
    return f"{wording}\n{say('drafting.amended', 'vi', text)}"


def is_only_guessed(criterion: Document, text: str) -> bool:
    """Say whether the grammar reads *text*, but leaves a comparison or a word of choice unused."""
    try:
        return bool(unused_word_notes(_read(criterion, text, set(), []), text))
    except NotUnderstoodError:
        return False


def _new_writer(criterion: Document, taken: set[str]) -> Writer:
    name = str(criterion.get("id"))
    title = criterion.get("title") or name
    if isinstance(title, Mapping):
        title = title.get("vi") or next(iter(title.values()), name)
    points = _number(criterion.get("points"))
    if points is None:
        raise NotUnderstoodError(Origin(), "no_standard")
    return Writer(name, str(title), points, {*taken, name})


def _read(criterion: Document, text: str, taken: set[str], replaced: list[Document]) -> Writer:
    writer = _new_writer(criterion, taken)
    sign, most = _printed_maximum(replaced) if not writer.points else (None, None)
    standard = writer.points if most in (None, NO_MAXIMUM) else most
    statements = parse_rule_text(text, standard or Fraction()) if len(text) <= MAX_TEXT else []
    if sign and most == NO_MAXIMUM:
        _compose_unlimited(writer, statements, sign)
    elif sign and most:
        compose_limited(writer, statements, sign, most)
    else:
        compose_lines(writer, statements)
    for note in writer.notes:
        if note.key in _REFUSED_NOTES:
            raise NotUnderstoodError(note.origin, note.key, *note.values)
    if not writer.lines or not any(isinstance(one, Clause | Judgement) for one in statements):
        raise NotUnderstoodError(Origin(), "clause", text)
    writer.notes += unused_word_notes(writer, text)
    return writer


def _read_in_reading(criterion: Document, text: str, taken: set[str]) -> Writer:
    """Read an office's sentences among those of a reading, where `cộng` always means a bonus."""
    try:
        return _read({**criterion, "points": 0}, text, taken, [])
    except NotUnderstoodError:
        return _read(criterion, text, taken, [])


def _compose_unlimited(writer: Writer, statements: list[Statement], sign: Sign) -> None:
    """Write a bonus or penalty for which the table states no maximum, so that there is none to prove against."""
    clauses = [one for one in statements if isinstance(one, Clause)]
    if not clauses:
        compose_limited(writer, statements, sign, NO_MAXIMUM)
    elif not any(clause.sign or clause.rate for clause in clauses):
        # Levels without a verb: the best of them is the maximum.
        compose_limited(writer, statements, sign, max(clause.points for clause in clauses))
    else:
        signed = [
            evolve(one, sign=one.sign or sign) if isinstance(one, Clause) else one
            for one in statements
        ]
        compose_lines(writer, signed)


def _printed_maximum(lines: list[Document]) -> tuple[Sign | None, Fraction | None]:
    """Return the sign and the limit of a bonus or penalty that a person has entered so far."""
    if len(lines) != 1 or not isinstance(lines[0], dict):
        return None, None
    sign = next((sign for sign in _SIGNS if sign in lines[0]), None)
    return sign, _number(lines[0].get("points")) if sign else None


def _number(value: object) -> Fraction | None:
    """Return the points of a definition, where they are a number that lines can be written for."""
    number = read_number(str(value).replace(",", "."), decimal_mark=".")
    if number is None or number < 0 or (number * 10**6).denominator != 1:
        return None
    return number


def _as_text(value: object) -> Any:
    """Return *value* with numbers as text, like the rest of a definition."""
    if isinstance(value, Mapping):
        return {key: _as_text(inner) for key, inner in value.items() if inner is not None}
    if isinstance(value, list):
        return [_as_text(inner) for inner in value]
    return unambiguous_text(value) if isinstance(value, Fraction) else str(value)


def _strings(value: object) -> Iterator[str]:
    """Yield what may name a measure in *value*; ids, titles and numbers of settings do not."""
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield str(key)
            if key not in ("id", "title", "points", "with", "limits", "at_most", "low", "high"):
                yield from _strings(inner)
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from _strings(inner)
    elif value is not None:
        yield str(value).partition("@")[0]


def measures_used_by(criterion: Document, measures: Mapping[str, Any]) -> dict[str, Any]:
    """Return those of *measures* that the lines of a criterion name."""
    named = _strings({key: criterion.get(key) for key in SCORING_KEYS})
    return {name: measures[name] for name in named if name in measures}


def _drop_unused(covenant: Document, candidates: set[str]) -> None:
    measures = covenant["measures"]
    sources = [measure.get("from") for measure in measures.values() if isinstance(measure, Mapping)]
    parts = [covenant.get(key) for key in ("contents", "units", "awards", "links")]
    breakers = (covenant.get("ranking") or {}).get("tie_breakers")
    for name in candidates - set(_strings([sources, parts, breakers])):
        measures.pop(name, None)
