"""How a cell of `covenant.xlsx` holds a list or a mapping: in lines such as `>= 90: 5`, or else as YAML.

The form depends on the cell's key. The policy's `facts` have *sections* such as `ballots` and `violations`; a cell
tells them by unit. The words that stand for ids are defined in `cell_words`, and may be imported from here too.
"""

from __future__ import annotations

import re
from itertools import groupby
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import Span, SpecError, diagnostic
from covenant_rules._common.language import id_of, word
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._engine.model.values import python_values
from covenant_rules._load.tabular.values import canonical_number
from covenant_rules._load.workbook import exclusions
from covenant_rules._load.workbook.cell_words import (
    CORRECTS,
    OWN_WORDS,
    choice_words,
    correction_in_words,
    ids_to_words,
    rename_values,
    words_to_ids,
)
from covenant_rules._load.workbook.phrases import count_from_words, earlier_award_from_words

__all__ = [
    "BY_UNIT", "CORRECTS", "LISTED", "NAMES", "UNKNOWN_WORD", "WRITTEN_TWICE", "cell_text", "cell_value",
    "choice_words", "correction_in_words", "facts_from_lines", "facts_in_lines", "flatten_award_settings",
    "ids_to_words", "rename_values", "unit_lines", "words_to_ids",
]  # fmt: skip

WRITTEN_TWICE = "E113"
UNKNOWN_WORD = "E216"

LISTED = ("when", "ranking.tie_breakers")
"""The keys whose cells hold a line for each entry of a list."""
NAMES = ("merged_from", "registered", "member_of")
"""Those whose cells hold names with commas between them."""
BY_UNIT = ("violations", "decided", *exclusions.SECTIONS)
"""The facts whose cells hold lines that begin with a unit; a unit may have several."""
# The keys of a ballot's result. Any other line in its cell is the votes of a unit.
_BALLOT_KEYS = ("present", "written", "spoilt", "votes", "stated", "illustrative", "source")
_NO_CONDITION = ("-", "none", "không")  # `không` is “no”
_DECISION_FIELDS = ("class", "authority", "because")
_LINE = re.compile(r"(.+?)\s*:\s*(.+)")  # `each: 0,5`
# `Mức 1: tốt: 5` (level 1: good): what comes before the points may have a colon.
_TABLE_LINE = re.compile(r"(.+?)\s*:\s*([^:]+|[{\[].+)")
_UNQUOTED_LIMIT = re.compile(r"(:\s*)([<>][^,}\]\n]*)")  # in `{is: >= 85}`
_YAML_STARTS = ("{", "[", '"', "'")
_LIST_UNDER_NAME = re.compile(r".+:\n *- ")  # `east:`, and then `- an` on the next line


def cell_text(value: object, key: str = "") -> str:
    """Return *value* as people write it into a cell: a line for each entry, or YAML where lines could not say it.

    >>> cell_text({">= 90": "5", "< 90": "0"}).splitlines()
    ['>= 90: 5', '< 90: 0']
    """
    lines = ""
    if isinstance(value, dict):
        lines = "\n".join(f"{name}: {_on_one_line(inner)}" for name, inner in value.items())
    elif isinstance(value, list) and key in LISTED:
        lines = "\n".join(map(_nested_text, value))
    elif isinstance(value, list) and key in NAMES:
        lines = ", ".join(value)
    return lines if lines and _reads_back_as(lines, value, key) else _on_one_line(value)


def _nested_text(value: object) -> str:
    """Return an entry of a list as a line: `{"not": {"award": "flag"}}` is `not: award: flag`."""
    if isinstance(value, dict) and len(value) == 1:
        ((name, inner),) = value.items()
        return f"{name}: {_nested_text(inner)}"
    return _on_one_line(value)


def _on_one_line(value: object) -> str:
    """Return a text as it is, if it would be read back the same; anything else as one line of YAML."""
    if isinstance(value, str) and value and _reads_back_as(value, value):
        return value
    as_list = to_yaml_text([value], flow=True).strip()
    return as_list[1:-1]  # without the brackets of the list


def _reads_back_as(text: str, value: object, key: str = "") -> bool:
    try:
        return text == text.strip() and cell_value(text, Span("", 1, 1), key) == value
    except SpecError:
        return False


def cell_value(text: str, at: Span, key: str = "") -> Any:
    """Return the list or mapping that a cell holds, or its text if that is neither; the reverse of `cell_text`.

    Raises:
        SpecError: it is YAML with a mistake, or has a line twice.
    """
    if _is_yaml(text, key):
        return _parse_inline_yaml(text, at)
    nothing = word("worksheets.nothing")
    if text in (nothing.vi, nothing.en):  # `không có` (none at all)
        return []
    if key == "when" and text.casefold() in _NO_CONDITION:
        return []
    if key in NAMES:  # `An Bình, Hòa Lợi`
        return _split_names(text)
    lines = [line.strip() for line in text.split("\n") if line.strip()]
    if key in LISTED:  # `rank: 1` on one line, `not: award: flag` on the next
        return [_nested_value(line, at) for line in lines]
    # What remains is a mapping with a line `name: value` for each entry. In a table, a name may have a colon itself.
    line_pattern = _TABLE_LINE if key in ("with.levels", "with.table") else _LINE
    mapping: dict[str, Any] = {}
    for line in lines:
        match = line_pattern.fullmatch(line)
        if match is None:  # a line without `name:` makes the whole cell plain text
            return text
        name, value = match.groups()
        if name in mapping:
            raise SpecError(diagnostic(WRITTEN_TWICE, at, key=name))
        mapping[name] = _value_after_colon(value, at)
    return mapping


def _is_yaml(text: str, key: str = "") -> bool:
    """Say whether a cell holds YAML, as `{each: 0.5}` or a list with dashes does.

    Where a line begins with a name, as that of a level or a unit, a dash alone may belong to the name.
    """
    if text.startswith(_YAML_STARTS):
        return True
    if key == "review":  # its text is free
        return False
    if text.startswith("- ") and key in ("periods", "ballots", "reports", "tasks", *LISTED, *NAMES):
        return True
    return text.startswith(("- {", "- unit:", "- person:")) or bool(_LIST_UNDER_NAME.match(text))


def _nested_value(line: str, at: Span) -> Any:
    """Return the entry of a list that a line states: `not: award: flag` is `{"not": {"award": "flag"}}`."""
    match = None if line.startswith(_YAML_STARTS) else _LINE.fullmatch(line)
    if match is None:
        return cell_value(line, at)
    name, rest = match.groups()
    # `earlier: Cờ thi đua 2 năm liền` (the emulation flag, 2 years running)
    is_earlier = words_to_ids(name, "when", awards=True) == "earlier"
    if is_earlier and (settings := earlier_award_from_words(rest)):
        return {"earlier": settings}
    return {name: _nested_value(rest, at)}


def unit_lines(text: str, at: Span) -> list[dict[str, Any]]:
    """Return each line `unit: words` of a cell as a mapping of its own; none if the cell holds anything else."""
    if _is_yaml(text):
        return []
    matches = [_LINE.fullmatch(line.strip()) for line in text.split("\n") if line.strip()]
    if not all(matches):
        return []
    pairs = [match.groups() for match in matches if match]
    return [{unit: _value_after_colon(words, at)} for unit, words in pairs]


def _value_after_colon(text: str, at: Span) -> Any:
    return cell_value(text, at) if text.startswith(_YAML_STARTS) else canonical_number(text)


def _split_names(text: str) -> list[str]:
    nothing = word("worksheets.nothing")
    names = map(str.strip, re.split("[,;\n]", text))
    return [name for name in names if name not in ("", nothing.vi, nothing.en)]


def _parse_inline_yaml(text: str, at: Span) -> Any:
    """Return the values of YAML in a cell; people leave out the quotes that a limit needs, as in `{is: >= 85}`."""
    with_quotes = _UNQUOTED_LIMIT.sub(r'\1"\2"', text)
    for attempt in (text, with_quotes):
        try:
            return python_values(parse_yaml(attempt, at.file).value)
        except SpecError as error:
            problems = error.diagnostics
    raise SpecError([evolve(problem, span=at, related=()) for problem in problems])


def facts_in_lines(section: str, value: Any) -> Any:
    """Return a *section* of the facts in the short form that people write into a cell, with a line for each unit.

    The facts are returned unchanged, to be written in full, where reading those lines would not give them back.

    >>> facts_in_lines("ballots", {"present": "9", "votes": {"an-binh": "6"}})
    {'present': '9', 'an-binh': '6'}
    >>> facts_in_lines("violations", [{"unit": "hoa-loi", "kind": "fraud"}])
    {'hoa-loi': 'fraud'}
    """
    if section == "ballots":
        votes = value.get("votes", {})
        if set(votes).isdisjoint(_BALLOT_KEYS):  # no unit is called like a key of the ballot
            return {key: inner for key, inner in value.items() if key != "votes"} | votes
    if section not in BY_UNIT or not value or not isinstance(value, list):
        return value  # only a list of entries about units has a short form

    # Try the short form, and give it up if it loses anything. Violations that have only a unit and a kind always
    # take it.
    lines = _lines_by_unit(section, value)
    are_bare_violations = all(entry.keys() == {"unit", "kind"} for entry in value)
    read_back = [entry for line in lines for entry in facts_from_lines(section, line)]
    if not are_bare_violations and read_back != value:
        return value

    by_unit = {unit: words for line in lines for unit, words in line.items()}
    if len(by_unit) == len(lines):
        return by_unit
    # Some unit has several lines, which no mapping can hold. So write the text of the cell here.
    text = "\n".join(map(cell_text, lines))
    return text if unit_lines(text, Span("", 1, 1)) == lines else value


def _lines_by_unit(section: str, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return a line `{unit: words}` for each of *entries*; the violations of a unit share one."""
    if section == "violations":
        return [
            {unit: "; ".join(entry.get("note") or entry["kind"] for entry in violations)}
            for unit, violations in groupby(entries, lambda entry: entry["unit"])
        ]
    if section == "decided":
        return [
            {entry["unit"]: {key: entry[key] for key in entry if key != "unit"}}
            for entry in entries
        ]
    return list(map(exclusions.exclusion_line, entries))


def facts_from_lines(section: str, value: Any) -> Any:
    """Return a *section* of facts as `awards.yaml` has it, from the lines of its cell as a mapping."""
    if not isinstance(value, dict):  # such as a list in brackets, which is written as in the file
        return value
    if section == "ballots":  # `An Bình: 6 phiếu` (6 votes)
        return _ballot_result(value)
    if section in ("groups", "proposed"):  # `flag: An Bình, Hòa Lợi`
        return {
            name: _split_names(members) if isinstance(members, str) else members
            for name, members in value.items()
        }
    if section in exclusions.SECTIONS:  # `An Bình: flag; it won last year`
        return exclusions.exclusions_from_lines(value)
    if section == "decided":  # `An Bình: good; the council; a flood`
        return [{"unit": unit, **_decision(entry)} for unit, entry in value.items()]
    if section == "violations":  # `Hòa Lợi: fraud; late report`
        return [entry for unit, kinds in value.items() for entry in _violations(unit, kinds)]
    return value


def _ballot_result(lines: dict[str, Any]) -> dict[str, Any]:
    """Return the result of a ballot, with the lines of units gathered under `votes`.

    >>> _ballot_result({"present": "9 người", "An Bình": "6/9"})
    {'present': '9', 'votes': {'An Bình': '6'}}
    """
    # The number present comes first, since a count such as `6/9` is read only if it is out of all who are present.
    present = count_from_words(lines.get("present"), present=None)
    counts = {
        key: words if key in OWN_WORDS else count_from_words(words, present)
        for key, words in lines.items()
    }
    # A line that is no key of a ballot holds the votes of a unit. They join any that are written under `votes`.
    result = {key: count for key, count in counts.items() if key in _BALLOT_KEYS}
    votes_in_lines = {key: count for key, count in counts.items() if key not in _BALLOT_KEYS}
    votes_under_key = result.get("votes", {})
    # The loader refuses `votes` of any other shape.
    if not votes_in_lines or not isinstance(votes_under_key, dict):
        return result
    return {**result, "votes": {**votes_under_key, **votes_in_lines}}


def _violations(unit: str, kinds: object) -> list[dict[str, Any]]:
    """Return an entry for each violation in the line of *unit*; words that are no id are kept as a note.

    >>> _violations("hoa-loi", "Late report")
    [{'unit': 'hoa-loi', 'kind': 'late-report', 'note': 'Late report'}]
    """
    if not isinstance(kinds, str):  # brackets, which the loader refuses at the cell
        return [{"unit": unit, "kind": kinds}]
    entries = []
    for text in re.split("[,;] *", kinds):
        entry = {"unit": unit, "kind": id_of(text) or text}
        if id_of(text) != text:
            entry["note"] = text
        entries.append(entry)
    return entries


def _decision(entry: object) -> dict[str, Any]:
    """Return a decided class that is written as `class; authority; reason`, or with its keys."""
    if isinstance(entry, dict):
        return entry
    fields = [field.strip() for field in str(entry).split(";", 2)]
    return dict(zip(_DECISION_FIELDS, fields, strict=False))


def flatten_award_settings(body: Any) -> Any:
    """Return the further settings of an award's row, with nested ones on lines of their own where those have words.

    >>> flatten_award_settings({"quorum": {"share": ">= 2/3"}})
    {'quorum/share': '>= 2/3'}
    """
    if not isinstance(body, dict):
        return body
    flat: dict[str, Any] = {}
    for key, value in body.items():
        fields = {}
        if isinstance(value, dict):
            fields = {f"{key}/{name}": field for name, field in value.items()}
        # A setting is split only if the workbook has a label for each of its fields, such as `quorum/share`.
        if fields and set(fields) <= set(choice_words("awards")):
            flat |= fields
        else:
            flat[key] = value
    return flat
