"""Decision records: canonical JSON, a hash for every part, a chain from one record to the next.

Pure: nothing here knows of covenants or rules; `replay` makes records and recomputes them. A file that
was written by somebody else is bounded in size and depth, and says what is wrong with it.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from hashlib import sha256
from itertools import zip_longest
from json.encoder import encode_basestring
from typing import Any, NoReturn

from attrs import frozen

from covenant_rules.text.diagnostics import CovenantError, Diagnostic, Span, diagnostic
from covenant_rules.text.language import Language, Text, normalise, say, word, words

FORMAT = "covenant-rules-record/2"
FORMAT_1 = "covenant-rules-record/1"
SINCE_FORMAT_2 = ("sectors", "semantics")
INPUTS = ("covenant.yaml", "registrations.yaml", "reports.csv", "awards.yaml", "links.yaml")
REQUIRED = ("covenant.yaml", "decision", "engine", "plugins", "previous", "results", "rules")
LONGEST_SHOWN = 80
LARGEST = (
    256_000_000  # bytes: twice what 3,321 communes with 100 criteria, notes and two stages take
)
DEEPEST = 20
MOST_NAMED = 500  # rules, and packages
LONGEST_NAME = 1_000
SMALL = 1_000_000  # bytes of a file that is read whatever its form, to say best what is wrong

_STRING = rb'"[^"\\]*+(?:\\.[^"\\]*+)*"'
# A line of a record as it is written, with one value, indented by two more than what holds it: a file of this form has
# no more values than lines. What is captured is the indentation of the holder.
_LINE = re.compile(
    rb"\n( {0,%d})  (?=[^ ])(?:%s: )?(?:[\[{](?=\n\1    [^ \]}])|"
    rb"(?:%s|null|true|false|\[\]|\{\}|[\]}])(?:,(?=\n\1  [^ \]}])|(?=\n\1[\]}])))"
    % (2 * DEEPEST, _STRING, _STRING)
)

_EMPTY = {type(None): "null", list: "[]", dict: "{}"}

Json = Any  # mappings, lists, strings, true, false and null; a record holds no JSON number


class RecordError(CovenantError, ValueError):
    """A record cannot be read, was changed, or does not continue the one before it."""


@frozen
class Record:
    """The parts of one decision, and who signed it.

    Attributes:
        parts: what was decided on, what it was computed with, and what came of it, by name.
        signature: the algorithm, the public key and the signature of the hash, or None.
    """

    parts: Mapping[str, Json]
    signature: Mapping[str, str] | None = None

    def __repr__(self) -> str:
        """Return its hash, which stands for all of it."""
        return f"Record({self.hash!r})"

    @property
    def hash(self) -> str:
        """The hash of the whole: of the form and of the hash of every part, the chain included."""
        return _whole({name: digest(value) for name, value in self.parts.items()})

    @property
    def previous(self) -> str | None:
        """The hash of the record before, or None for the first."""
        found = self.parts["previous"]
        return None if found is None else str(found)


def canonical(value: Json) -> bytes:
    """Return *value* as canonical JSON: keys sorted, nothing between tokens, UTF-8.

    >>> canonical({"b": None, "a": ["986.25", True]}).decode()
    '{"a":["986.25",true],"b":null}'
    """
    text = json.dumps(value, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return text.encode()


def digest(value: Json) -> str:
    """Return the SHA-256 of *value* as canonical JSON."""
    return f"sha256:{sha256(canonical(value)).hexdigest()}"


def _whole(hashes: Mapping[str, Json]) -> str:
    return digest({"format": _format_of(hashes), "parts": hashes})


def _format_of(parts: Mapping[str, Json]) -> str:
    return FORMAT if "semantics" in parts else FORMAT_1


def plain(value: object) -> Json:
    """Return what the engine says as a record holds it: numbers as strings, text in NFC.

    Raises:
        TypeError: a float, or anything else that is not exact.
    """
    match value:
        case None | bool():
            return value
        case str():
            return normalise(value)
        case int():
            return str(value)
        case list() | tuple():
            return [plain(item) for item in value]
        case dict():
            return {normalise(key): plain(item) for key, item in value.items()}
    raise TypeError(f"a record cannot hold {type(value).__name__}")


def serialize_record(record: Record) -> bytes:
    """Return the file of *record*: the one way in which these parts are written.

    Raises:
        RecordError: it is larger than a record that can be read back.
    """
    parts = {name: _sealed(value) for name, value in record.parts.items()}
    document = {
        "format": _format_of(parts),
        "hash": _whole({name: part["sha256"] for name, part in parts.items()}),
        "parts": parts,
        "signature": _sealed(record.signature),
    }
    data = (_indented(document, "\n", {}) + "\n").encode()
    if len(data) > LARGEST:
        size, most = (-(-number // 1_000_000) for number in (len(data), LARGEST))
        raise RecordError(diagnostic("E718", size=size, most=most))
    return data


def _written(document: Json) -> bytes:
    return (json.dumps(document, ensure_ascii=False, sort_keys=True, indent=2) + "\n").encode()


def _indented(value: Json, margin: str, done: dict[tuple[int, str], str]) -> str:
    """Return the values of a record as `_written` does, several times sooner; a shared mapping is written once."""
    if isinstance(value, str):
        return encode_basestring(value)
    if not value or not isinstance(value, dict | list):
        return _EMPTY.get(type(value)) or json.dumps(value)
    key = (id(value), margin)
    if key in done:
        return done[key]
    inner = margin + "  "
    if isinstance(value, list):
        items = [_indented(item, inner, done) for item in value]
        return f"[{inner}{f',{inner}'.join(items)}{margin}]"
    items = [
        f"{encode_basestring(name)}: {_indented(value[name], inner, done)}"
        for name in sorted(value)
    ]
    text = f"{{{inner}{f',{inner}'.join(items)}{margin}}}"
    if len(text) < LONGEST_NAME:
        done[key] = text
    return text


def _sealed(value: Json) -> Json:
    return {"sha256": digest(value), "value": value}


def read(given: bytes | Mapping[str, Json], shown: str) -> Record:
    """Return the record that a file holds, or the values that were read from one, every hash of it checked.

    Raises:
        RecordError: it is no record, or the parts that were changed, each with both hashes.
    """
    try:
        return _read(_file(given), shown)
    except _Refused as error:
        span = None if error.place is None else Span(shown, *error.place)
        raise RecordError(diagnostic("E701", span, file=shown, reason=error.reason)) from None


def _file(given: bytes | Mapping[str, Json]) -> bytes:
    """Return the file of a record; of its values there is only one."""
    try:
        return _written(given) if isinstance(given, Mapping) else given
    except UnicodeEncodeError:
        raise _Refused("no_utf8") from None
    except RecursionError:
        raise _Refused("deep") from None


def _read(data: bytes, shown: str) -> Record:
    end = _end_of_form(data) if len(data) <= LARGEST else 0
    formed = data[end:] == b"\n}\n"
    if not formed and SMALL < len(data) <= LARGEST:
        raise RecordError(diagnostic("E704", _place(data, end + 1, shown)))
    document = _parsed(data)
    _check_shape(document)
    sealed = {**document["parts"], "signature": document["signature"]}
    changed = [
        diagnostic(
            "E702", file=shown, part=name, stated=cut(part["sha256"]), found=digest(part["value"])
        )
        for name, part in sorted(sealed.items())
        if part["sha256"] != digest(part["value"])
    ]
    if changed:
        raise RecordError(changed)
    whole = _whole({name: part["sha256"] for name, part in document["parts"].items()})
    if document["hash"] != whole:
        raise RecordError(diagnostic("E703", file=shown, stated=cut(document["hash"]), found=whole))
    odd = _odd({name: part["value"] for name, part in sealed.items()})
    if odd is not None:  # a hash that is right proves nothing about what it is of
        raise _Refused("part", odd)
    # Another spacing or escape would be the same JSON, but not this file.
    unspaced = re.sub(rb"\n *", b"", data)
    same = json.dumps(document, ensure_ascii=False, sort_keys=True, separators=(",", ": "))
    if not formed or unspaced != same.encode():
        raise RecordError(diagnostic("E704", _first_change(data, _written(document), shown)))
    parts = {name: part["value"] for name, part in document["parts"].items()}
    return Record(parts, document["signature"]["value"])


def _end_of_form(data: bytes) -> int:
    """Return where *data* is no longer written as a record is; a whole one ends with its last bracket."""
    # One pattern for all lines would be quicker, but Python 3.11.2 loses its way in a possessive repetition of groups.
    end = int(data.startswith(b"{"))
    for line in _LINE.finditer(data, end):
        if line.start() != end:
            break
        end = line.end()
    return end


def _first_change(data: bytes, wanted: bytes, shown: str) -> Span:
    pairs = enumerate(zip(data, wanted, strict=False))
    at = next((i for i, (one, other) in pairs if one != other), min(len(data), len(wanted)))
    return _place(data, at, shown)


def _place(data: bytes, at: int, shown: str) -> Span:
    begins = data.rfind(b"\n", 0, at) + 1
    column = len(data[begins:at].decode(errors="ignore")) + 1
    return Span(shown, data.count(b"\n", 0, at) + 1, column)


class _Refused(Exception):  # noqa: N818  (never leaves this module)
    """Why a file is no record: the key of the words in the catalogue, what they name, and the place."""

    def __init__(self, key: str, *named: str, place: tuple[int, int] | None = None) -> None:
        self.reason, self.place = word(f"commands.{key}").filled(*map(cut, named)), place
        super().__init__(key)


def _parsed(data: bytes) -> Json:
    if len(data) > LARGEST:
        raise _Refused("large", str(LARGEST // 1_000_000))
    try:
        found = json.loads(
            data.decode(), object_pairs_hook=_once, parse_int=_number, parse_float=_number,
            parse_constant=_number,
        )  # fmt: skip
        canonical(found)  # refuses half a surrogate pair
        if len(data) > SMALL or _depth(found) <= DEEPEST:  # the form of a larger one says it
            return found
    except UnicodeError:
        raise _Refused("no_utf8") from None
    except json.JSONDecodeError as error:
        raise _Refused("no_json", place=(error.lineno, error.colno)) from None
    except RecursionError:
        pass
    raise _Refused("deep")


def _once(pairs: list[tuple[str, Json]]) -> dict[str, Json]:
    found = dict(pairs)
    if len(found) < len(pairs):
        raise _Refused("twice", Counter(key for key, _ in pairs).most_common(1)[0][0])
    return found


def _number(text: str) -> NoReturn:
    raise _Refused("number", text)


def _depth(value: Json) -> int:
    inner = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return 1 + max(map(_depth, inner), default=0)


def _check_shape(document: Json) -> None:
    if not isinstance(document, dict) or set(document) != {"format", "hash", "parts", "signature"}:
        raise _Refused("shape")
    if document["format"] not in (FORMAT, FORMAT_1):
        raise _Refused("form", str(document["format"]))
    parts = document["parts"]
    if not isinstance(parts, dict) or not isinstance(document["hash"], str):
        raise _Refused("shape")
    is_format_1 = document["format"] == FORMAT_1
    required = REQUIRED if is_format_1 else REQUIRED + SINCE_FORMAT_2
    absent = [name for name in required if name not in parts]
    if absent:
        raise _Refused("absent", absent[0])
    for name, part in (*parts.items(), ("signature", document["signature"])):
        if name not in PARTS or (is_format_1 and name in SINCE_FORMAT_2):
            raise _Refused("unknown", name)
        whole = isinstance(part, dict) and set(part) == {"sha256", "value"}
        if not whole or not isinstance(part["sha256"], str):
            raise _Refused("part", name)


def _is_text(value: Json) -> bool:
    return isinstance(value, str)


def _is_name(value: Json) -> bool:
    """Return whether *value* is a short text on one line: a longer one could pass for several on a screen."""
    return isinstance(value, str) and len(value) <= LONGEST_NAME and "\n" not in value


def _is_words(value: Json) -> bool:
    named = isinstance(value, dict) and len(value) <= MOST_NAMED
    return named and all(_is_name(text) for pair in value.items() for text in pair)


# What each part may hold, and the signature.
PARTS: Mapping[str, Callable[[Json], bool]] = {
    **dict.fromkeys(INPUTS, _is_text),
    "engine": _is_name,
    **dict.fromkeys(("plugins", "rules"), _is_words),
    "decision": lambda value: _is_words(value) and set(value) in ({"stage"}, {"stage", "at"}),
    "previous": lambda value: value is None or _is_name(value),
    "results": lambda value: isinstance(value, dict),
    "sources": lambda value: isinstance(value, dict),
    "sectors": lambda value: value is None or isinstance(value, dict),
    # Versions 1 and 2 were never written down, so a record that names one is not honest.
    "semantics": lambda value: (
        _is_text(value) and bool(re.fullmatch("[3-9]|[1-9][0-9]{1,3}", value))
    ),
    "signature": lambda value: (
        value is None or (_is_words(value) and set(value) == {"algorithm", "key", "value"})
    ),
}


def _odd(parts: Mapping[str, Json]) -> str | None:
    """Return the name of a part that does not hold what it may, or None."""
    return next(
        (name for name, fits in PARTS.items() if name in parts and not fits(parts[name])), None
    )


def readable(record: Record) -> Record:
    """Return *record*, which can be read back.

    Raises:
        RecordError: a name in it, such as that of the stage, is one that no reader takes.
    """
    odd = _odd(record.parts)
    if odd is not None:
        raise RecordError(diagnostic("E726", part=odd, names=MOST_NAMED, letters=LONGEST_NAME))
    return record


def continuing(record: Record, before: Record | None) -> Record:
    """Return the decision of *record* as the one after *before*, or as the first; it is no longer signed."""
    return Record({**record.parts, "previous": None if before is None else before.hash})


def cut(text: str) -> str:
    """Return *text* as a diagnostic shows it: what is longer than a hash is cut."""
    return text if len(text) <= LONGEST_SHOWN else text[:LONGEST_SHOWN] + "…"


def missing_start_error(chain: Sequence[tuple[str, Record]]) -> Diagnostic | None:
    """Return a diagnostic if the chain's first record continues a missing record."""
    name, wanted = chain[0][0], chain[0][1].previous
    if wanted in (None, *(record.hash for _, record in chain)):
        return None
    return diagnostic("E719", record=name, hash=cut(str(wanted)))


def broken_link_error(chain: Sequence[tuple[str, Record]], number: int) -> Diagnostic | None:
    """Return why record *number* of a chain of names and records does not continue the one before it."""
    (before, first), (name, second) = chain[max(0, number - 1)], chain[number]
    wanted = second.previous
    if number == 0 or wanted == first.hash:
        return None
    if wanted is None:
        return diagnostic("E705", record=name, before=before)
    names = {record.hash: name for name, record in chain}
    if wanted in names:
        return diagnostic("E706", record=name, before=before, wanted=names[wanted])
    return diagnostic("E707", record=name, before=before, hash=cut(wanted))


@frozen
class Difference:
    """The first place where two results differ, and what each says there."""

    path: tuple[str, ...]
    recorded: str
    recomputed: str

    @property
    def where(self) -> Text:
        """The place in words, such as unit `a`, criterion `1.1`, `points`."""
        return Text.each(self._where)

    def _where(self, language: Language) -> str:
        said, rest = [], list(self.path)
        while len(rest) > 1 and f"place_{rest[0]}" in words("commands"):
            said.append(f"{say(f'commands.place_{rest[0]}', language)} `{rest[1]}`")
            rest = rest[2:]
        return ", ".join([*said, f"`{'.'.join(rest)}`"] if rest else said)


_ABSENT = object()  # what one side does not say at all, unlike null
_FIRST = ("covenant", "edition", "stage", "units", "unit", "criteria", "contents")


def first_difference(
    recorded: Json, recomputed: Json, path: tuple[str, ...] = ()
) -> Difference | None:
    """Return the first difference: units in order, in each the criteria before what they add up to."""
    if recorded == recomputed:
        return None
    if isinstance(recorded, dict) and isinstance(recomputed, dict):
        every = {**recomputed, **recorded}
        keys = dict.fromkeys([*(key for key in _FIRST if key in every), *every])
        pairs = [(k, recorded.get(k, _ABSENT), recomputed.get(k, _ABSENT)) for k in keys]
    elif isinstance(recorded, list) and isinstance(recomputed, list):
        both = enumerate(zip_longest(recorded, recomputed, fillvalue=_ABSENT))
        pairs = [(_name(a if b is _ABSENT else b, i), a, b) for i, (a, b) in both]
    else:
        return Difference(path, _shown(recorded), _shown(recomputed))
    inner = (first_difference(a, b, (*path, key)) for key, a, b in pairs)
    return next((difference for difference in inner if difference is not None), None)


def _name(item: Json, number: int) -> str:
    """Return how an item of a list is called: by its unit where it has one."""
    return str(item["unit"]) if isinstance(item, dict) and "unit" in item else str(number + 1)


def _shown(value: Json) -> str:
    if value is _ABSENT:
        return "—"
    return cut(value if isinstance(value, str) else canonical(value).decode())
