"""What a cell of `covenant.xlsx` says: values in lines instead of YAML, and words instead of ids; see `worksheets`."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from functools import cache
from itertools import groupby
from typing import Any

from attrs import evolve

from covenant_rules.compiler.documents.in_memory import to_yaml_text
from covenant_rules.compiler.documents.yaml_parser import parse_yaml
from covenant_rules.files.tabular.values import canonical_number
from covenant_rules.formula.quantity import Unit
from covenant_rules.model.policy import Below
from covenant_rules.model.values import Plain, Scalar
from covenant_rules.office.covenant_xlsx import exclusions
from covenant_rules.text.diagnostics import Span, SpecError, diagnostic
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Language, Text, id_of, word, words
from covenant_rules.text.names import name_key
from covenant_rules.text.stages import FINAL, usual_stage

CLOSED = (
    "rounding.mode", "rounding.at", "ranking.method", "ranking.ties", "combine", "when_missing", "unit", "merge",
    "ranked", "not_applicable", "quota.rounding", "quota.order", "quota.ties",
    "slot.below", "slot.counted", "slot.steps_of", "slot.better", "slot.merge", "themed",
)  # fmt: skip
"""The keys of which only the choices may stand in a cell."""
LISTED = ("when", "ranking.tie_breakers")
"""The keys whose cells hold a line for each entry of a list."""
NAMES = ("merged_from", "registered", "member_of")
"""Those whose cells hold names with commas between them."""
BY_UNIT = ("violations", "decided", *exclusions.SECTIONS)
"""The facts whose cells hold lines that begin with a unit; a unit may have several."""
OWN_WORDS = (
    "id",
    "title.vi",
    "title.en",
    "title",
    "source",
    "note",
    "because",
    "authority",
    "wording",
    "documents",
)
SHALLOW = ("with", "from")  # below their keys stand names that people gave
_COUNT = (
    "present",
    "written",
    "spoilt",
    "votes",
    "stated",
    "illustrative",
    "source",
)  # of a ballot
_NO_CONDITION = ("-", "none", "không")
_DECISION = ("class", "authority", "because")
_REGISTERED = ("đăng ký", "theo đăng ký", "tự đăng ký", "đã đăng ký", "do đơn vị đăng ký")
_TIE_BREAKERS = {
    "points": r"điểm (?:của )?(?:nội dung|tiêu chí|mục|phần) (\S+)(?: cao hơn)?",
    "bonus": "nhiều điểm (?:thưởng|cộng) hơn|điểm (?:thưởng|cộng) (?:cao|nhiều) hơn",
    "penalty": "ít điểm trừ hơn|điểm trừ (?:ít|thấp) hơn",
}
_SHARE_KEYS = ("passes", "quorum/share", "non_leaders")
_SHARES = (
    ("(?:trên|quá|hơn) {}", ">"),
    ("(?:từ|ít nhất|tối thiểu) {}(?: trở lên)?", ">="),
    ("{} trở lên", ">="),
)
_PAPERS = r"([0-9]+)(?: ?/ ?([0-9]+))?(?: (?:phiếu|người|thành viên|đơn vị|votes?))?"
_YEARS = re.compile(
    r"(?P<award>.+?),? (?:0?(?P<running>[0-9]) năm (?:liền|liên tục|liên tiếp)"
    r"|(?:0?(?P<times>[0-9]) lần )?trong 0?(?P<within>[0-9]) năm)"
)
_LINE = re.compile(r"(.+?)\s*:\s*(.+)")
_BAND = re.compile(r"(.+?)\s*:\s*([^:]+|[{\[].+)")  # what comes before the points may have a colon
_LIMIT = re.compile(r"(:\s*)([<>][^,}\]]*)")
_BANDS = (
    ("từ {} đến dưới {}", "{} ..< {}"),
    ("trên {} đến dưới {}", "{} <..< {}"),
    ("trên {} đến {}", "{} <.. {}"),
    ("từ {} đến {}", "{} .. {}"),
    ("từ {} trở lên", ">= {}"),
    ("từ {} trở xuống", "<= {}"),
    ("{} trở lên", ">= {}"),
    ("{} trở xuống", "<= {}"),
    ("dưới {}", "< {}"),
    ("trên {}", "> {}"),
)
"""Bands as people say them, and as the files write them."""
_SAID, _WRITTEN = r"([0-9.,]+)(?: ?%| điểm)?", r"([0-9]+(?:\.[0-9]{1,2})?)"
CORRECTS = "corrects"
_YAML = ("{", "[", '"', "'")


@cache
def choice_words(key: str) -> Mapping[str, Text]:
    """Return the words for the ids that may stand under *key*.

    >>> choice_words("ranking.ties")["shared"].vi
    'đồng hạng'
    """
    if key in ("unit", "slot.unit"):
        units = (one for one in Unit if one is not Unit.ANY)
        return FrozenDict({str(one): word(f"ledger.unit_{one}") for one in units})
    if key in ("withdrawal", "disqualification"):
        return FrozenDict({str(choice): choice_words("awards")[choice] for choice in Below})
    key = {
        "compare": "ranking.precision",
        "quota.rounding": "rounding.mode",
        "link.rounding": "rounding.mode",
        "ties": "quota.ties",
        "slot.each": "slot.target",
        "slot.per": "slot.target",
        "slot.most": "slot.target",
    }.get(key, key)
    named = (name.rpartition(".") for name in words("choices"))
    return FrozenDict({one: word(f"choices.{at}.{one}") for at, _, one in named if at == key})


def ids_to_words(value: Any, key: str, language: Language, *, awards: bool = False) -> Any:
    """Return *value* with words for its ids; *awards* says that the cell is about awards."""
    if key == CORRECTS:
        return value  # its words stand for a whole correction, not for a stage
    names = {one: said.in_(language) for one, said in _known(key, awards=awards)}
    bands = language == "vi" and (awards or key == "with.table")
    return rename_values(
        value, lambda text: names.get(text) or (band_in_words(text) if bands else text), key
    )


def correction_in_words(corrects: object) -> Text | None:
    """Return the choice that says all of *corrects*, which is so where one usual stage corrects the final one."""
    for stage, sentence in choice_words(CORRECTS).items():
        if corrects == {stage: FINAL}:
            return sentence
    return None


def words_to_ids(value: Any, key: str, *, awards: bool = False) -> Any:
    """Return *value* with the ids for its words, of either language."""
    known = [*_known(key, awards=awards, prefix="former."), *_known(key, awards=awards)]
    ids = {
        name_key(text): one
        for one, said in known
        for text in (said.vi, said.en)
        if text != one or not awards  # `Any` may be somebody's id
    }
    if key == CORRECTS and isinstance(value, str):
        stage = ids.get(name_key(value)) or usual_stage(value)
        return value if stage is None else {stage: FINAL}
    bands = awards or key == "with.table"
    if key == "with":
        ids |= dict.fromkeys(map(name_key, _REGISTERED), "registered")
    if key == "when_missing":  # as the covenant to sign says it
        ids[name_key("không cộng, không trừ")] = "zero"
    if key == "themed":
        ids |= {name_key("yes"): "true", name_key("no"): "false"}
    if key in ("merge", "slot.merge"):  # the column asks whether a figure adds up
        ids |= dict.fromkeys(map(name_key, ("có", "yes")), "sum")
    if key == "ranking.tie_breakers" and isinstance(value, list):
        value = list(map(_tie_breaker, value))
    if awards and isinstance(value, dict):
        value = {
            name: _share(inner) if ids.get(name_key(name), name) in _SHARE_KEYS else inner
            for name, inner in value.items()
        }
    return rename_values(
        value, lambda text: ids.get(name_key(text)) or (band(text) if bands else text), key
    )


def _tie_breaker(value: Any) -> Any:
    """Return a tie-breaker that is said in Vietnamese as the files write it."""
    for kind, pattern in _TIE_BREAKERS.items():
        if match := re.fullmatch(pattern, str(value), re.IGNORECASE):
            return {kind: match[1]} if match.groups() else kind
    return value


def _share(value: Any) -> Any:
    """Return a share that is said in Vietnamese as the files write it.

    >>> _share("trên 50%"), _share("từ 2/3 trở lên"), _share("quá nửa")
    ('> 50%', '>= 2/3', '> 1/2')
    """
    text = re.sub("(một )?nửa|bán", "1/2", str(value).lower()).replace(",", ".")
    for pattern, sign in _SHARES:
        if match := re.fullmatch(pattern.format("([0-9.]+ ?%|[0-9]+/[0-9]+)"), text):
            return f"{sign} {match[1]}"
    return value


def _counted(value: Any, present: object) -> Any:
    """Return the number in `3 phiếu`, or in `6/9` where nine are present."""
    match = re.fullmatch(_PAPERS, str(value), re.IGNORECASE)
    return match[1] if match and match[2] in (None, present) else value


def _known(key: str, *, awards: bool, prefix: str = "") -> list[tuple[str, Text]]:
    """Return ids and words, those of the key itself last."""
    if key in OWN_WORDS:
        return []
    return [
        *(choice_words(prefix + "awards").items() if awards else ()),
        *choice_words(prefix + key).items(),
    ]


def rename_values(value: Any, name_of: Callable[[str], str], key: str = "") -> Any:
    """Return *value* with other names, but for what people wrote in words of their own."""
    if isinstance(value, str):
        return name_of(value)
    if isinstance(value, list):
        return [rename_values(one, name_of, key) for one in value]
    if not isinstance(value, dict):
        return value
    found = {}
    for name, one in value.items():
        named = name_of(name)
        kept = named in OWN_WORDS or (key in SHALLOW and not isinstance(one, str))
        found[named] = one if kept else rename_values(one, name_of, key)
    return found


def to_plain_values(value: Plain) -> Any:
    """Return what was read as mappings, lists and text."""
    if isinstance(value, Scalar):
        return None if value.is_null else value.text
    if isinstance(value, list):
        return [to_plain_values(one) for one in value]
    return {key: to_plain_values(one) for key, one in value.items()}


def cell_text(value: object, key: str = "") -> str:
    """Return *value* as people write it into a cell: a line for each entry, or YAML where lines could not say it.

    >>> cell_text({">= 90": "5", "< 90": "0"}).splitlines()
    ['>= 90: 5', '< 90: 0']
    """
    lines = ""
    if isinstance(value, dict):
        lines = "\n".join(f"{name}: {_inline(one)}" for name, one in value.items())
    elif isinstance(value, list) and key in LISTED:
        lines = "\n".join(map(_nested_text, value))
    elif isinstance(value, list) and key in NAMES:
        lines = ", ".join(value)
    return lines if lines and _reads_as(lines, value, key) else _inline(value)


def _nested_text(value: object) -> str:
    if isinstance(value, dict) and len(value) == 1:
        return "".join(f"{name}: {_nested_text(one)}" for name, one in value.items())
    return _inline(value)


def _nested(line: str, at: Span) -> Any:
    """Return what a line says, such as `not: award: flag`."""
    parts = None if line.startswith(_YAML) else _LINE.fullmatch(line)
    if (
        parts
        and words_to_ids(parts[1], "when", awards=True) == "earlier"
        and (years := _YEARS.fullmatch(parts[2]))
    ):
        return {"earlier": {key: text for key, text in years.groupdict().items() if text}}
    return cell_value(line, at) if parts is None else {parts[1]: _nested(parts[2], at)}


def _inline(value: object) -> str:
    if isinstance(value, str) and value and _reads_as(value, value):
        return value
    return to_yaml_text([value], flow=True).strip()[1:-1]


def _reads_as(text: str, value: object, key: str = "") -> bool:
    try:
        return text == text.strip() and cell_value(text, Span("", 1, 1), key) == value
    except SpecError:
        return False


def cell_value(text: str, at: Span, key: str = "") -> Any:
    """Return what the text of a structured cell says; see `cell_text`.

    Raises:
        SpecError: it is YAML with a mistake, or has a line twice.
    """
    if text.startswith(_YAML):
        return _in_brackets(text, at)
    if text in (word("worksheets.nothing").vi, word("worksheets.nothing").en):
        return []
    if key == "when" and text.casefold() in _NO_CONDITION:
        return []
    if key in NAMES:
        return _names(text)
    lines = [line.strip() for line in text.split("\n") if line.strip()]
    if key in LISTED:
        return [_nested(line, at) for line in lines]
    found: dict[str, Any] = {}
    for line in lines:
        parts = (_BAND if key in ("with.levels", "with.table") else _LINE).fullmatch(line)
        if parts is None:
            return text
        name, value = parts.groups()
        if name in found:
            raise SpecError(diagnostic("E113", at, key=name))
        found[name] = _after_colon(value, at)
    return found


def unit_lines(text: str, at: Span) -> list[dict[str, Any]]:
    """Return each line `unit: words` of a cell as a mapping of its own; none if the cell holds anything else."""
    if text.startswith(_YAML):
        return []
    lines = [_LINE.fullmatch(line.strip()) for line in text.split("\n") if line.strip()]
    if not all(lines):
        return []
    return [{line[1]: _after_colon(line[2], at)} for line in lines if line]


def _after_colon(text: str, at: Span) -> Any:
    return cell_value(text, at) if text.startswith(_YAML) else canonical_number(text)


def _names(text: str) -> list[str]:
    nothing = word("worksheets.nothing")
    names = map(str.strip, re.split("[,;\n]", text))
    return [name for name in names if name not in ("", nothing.vi, nothing.en)]


def _in_brackets(text: str, at: Span) -> Any:
    """Return what YAML says; people leave out the quotes that a limit needs there, as in `{is: >= 85}`."""
    for written_as in (text, _LIMIT.sub(r'\1"\2"', text)):
        try:
            return to_plain_values(parse_yaml(written_as, at.file).value)
        except SpecError as error:
            found = error.diagnostics
    raise SpecError([evolve(one, span=at, related=()) for one in found])


def band(text: str) -> str:
    """Return the band that *text* tells in Vietnamese as the files write it; any other text as it is.

    >>> band("từ 70 đến dưới 90"), band("89,5 điểm trở lên")
    ('70 ..< 90', '>= 89.5')
    """
    for said, written_as in _BANDS:
        if found := re.fullmatch(said.replace("{}", _SAID), text, re.IGNORECASE):
            return written_as.format(*map(canonical_number, found.groups()))
    return text


def band_in_words(text: str) -> str:
    """Return the band that *text* writes as people say it; any other text as it is.

    >>> band_in_words("70 ..< 89.5")
    'từ 70 đến dưới 89,5'
    """
    for said, written_as in _BANDS:
        pattern = re.escape(written_as).replace(r"\{\}", _WRITTEN)
        if found := re.fullmatch(pattern, text):
            return said.format(*(limit.replace(".", ",") for limit in found.groups()))
    return text


def facts_in_lines(section: str, value: Any) -> Any:
    """Return facts as a cell tells them, by unit: how many votes it has, or what it did."""
    if section == "ballots" and not {*value.get("votes", ())} & {*_COUNT}:
        return {key: one for key, one in value.items() if key != "votes"} | value.get("votes", {})
    if section not in BY_UNIT or not value or not isinstance(value, list):
        return value
    lines = _lines_by_unit(section, value)
    has_only_kinds = all(entry.keys() == {"unit", "kind"} for entry in value)
    read_back = [entry for line in lines for entry in facts_from_lines(section, line)]
    if not has_only_kinds and read_back != value:
        return value
    by_unit = {unit: words for line in lines for unit, words in line.items()}
    if len(by_unit) == len(lines):
        return by_unit
    text = "\n".join(map(cell_text, lines))  # no mapping holds a unit twice
    return text if unit_lines(text, Span("", 1, 1)) == lines else value


def _lines_by_unit(section: str, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return a line for each of *entries*; the violations of a unit share one."""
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
    """Return facts as `awards.yaml` has them; the words for a violation are a note beside its id."""
    if section == "ballots" and isinstance(value, dict):
        present = _counted(value.get("present"), None)
        value = {
            key: inner if key in OWN_WORDS else _counted(inner, present)
            for key, inner in value.items()
        }
        count = {key: one for key, one in value.items() if key in _COUNT}
        votes = {key: one for key, one in value.items() if key not in _COUNT}
        keyed_votes = count.get("votes", {})
        if not votes or not isinstance(keyed_votes, dict):  # the loader refuses any other shape
            return count
        return {**count, "votes": {**keyed_votes, **votes}}
    if section in ("groups", "proposed") and isinstance(value, dict):
        return {
            name: _names(members) if isinstance(members, str) else members
            for name, members in value.items()
        }
    if section in exclusions.SECTIONS:
        return exclusions.exclusions_from_lines(value)
    if section == "decided" and isinstance(value, dict):
        return [{"unit": unit, **_decision(entry)} for unit, entry in value.items()]
    if section == "violations" and isinstance(value, dict):
        return [entry for unit, kinds in value.items() for entry in _violations(unit, kinds)]
    return value


def _violations(unit: str, kinds: object) -> list[dict[str, Any]]:
    """Return an entry for each violation that the line of *unit* names."""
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
    return dict(zip(_DECISION, map(str.strip, str(entry).split(";", 2)), strict=False))


def flatten_award_parts(body: Any) -> Any:
    """Return the rest of a row about awards with lines of their own for parts such as `quorum/share`."""
    if not isinstance(body, dict):
        return body
    found: dict[str, Any] = {}
    for key, value in body.items():
        inner = (
            {f"{key}/{name}": one for name, one in value.items()} if isinstance(value, dict) else {}
        )
        found |= inner if inner and {*inner} <= {*choice_words("awards")} else {key: value}
    return found
