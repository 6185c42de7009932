"""Office files: a workbook or a document is a zip file of XML.

Its parts are read one by one, and what all of them hold is counted together, so that a file is refused
before it takes long.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator
from io import BytesIO
from typing import Any, TypeVar
from xml.etree.ElementTree import Element, XMLPullParser
from zipfile import BadZipFile, ZipFile

from attrs import define

from covenant_rules.files.tabular.limits import (
    ALWAYS_UNPACKED_BYTES,
    MAX_CELLS,
    MAX_COMPRESSION_RATIO,
    MAX_ROWS,
    MAX_UNPACKED_BYTES,
    MAX_ZIP_BYTES,
    MEGABYTE,
)
from covenant_rules.text.diagnostics import ReportError, Span, diagnostic
from covenant_rules.text.memo import MemoizedFunction
from covenant_rules.text.progress import track_progress

# A cell has up to three elements. What stands in no worksheet counts for more, since files need fewer.
MAX_ELEMENTS = 3 * MAX_CELLS
WEIGHTS = {"row": 1, "table-row": 1, "si": 6, "body": 6}
OTHER_WEIGHT = 30
MAX_HELD = 700_000  # elements in memory at once
MAX_YIELDED = 2 * MAX_ROWS
_CHUNK = 4_096  # bytes; larger ones keep the garbage collector busy
_OLE = b"\xd0\xcf\x11\xe0"
# Entities may grow without end, and some versions of expat take minutes for a tag of megabytes.
_LONG_TAG = re.compile(rb"<[^<>]{100000,}")
_LONG_VALUE = re.compile(rb'="[^"<>]{10000,}"')  # a picture in a drawing; nothing that is read

T = TypeVar("T")


@define
class Package:
    """The parts of one file; *count* is how many elements they had so far."""

    archive: ZipFile
    whole: Span
    count: int = 0

    def elements(self, part: str, *names: str) -> Iterator[tuple[str, Element]]:
        """Yield the elements of a part that have one of *names*, each emptied before the next.

        Raises:
            ReportError: all parts so far have too many of any.
        """
        data = self.archive.read(part)
        text = data.replace(b"\0", b"") if b"\0" in data[:100] else data  # of UTF-16
        if text is data and _LONG_TAG.search(data):
            data = _LONG_TAG.sub(lambda tag: _LONG_VALUE.sub(b'=""', tag[0]), data)
            text = data
        if b"<!DOCTYPE" in text or _LONG_TAG.search(text):
            raise BadZipFile("no program writes this")
        count = text.count(b"<") - text.count(b"</")
        self.count += count * min(WEIGHTS.get(name, OTHER_WEIGHT) for name in names)
        too_much = ReportError(diagnostic("E611", self.whole, part=part))
        if self.count > MAX_ELEMENTS or text.count(b"<row") > MAX_YIELDED:
            raise too_much
        name_by_tag = MemoizedFunction[str, str](lambda tag: tag.rpartition("}")[2])
        parser: Any = XMLPullParser()
        may_hold_too_many = count > MAX_HELD
        held = 0
        yielded = 0
        for start in track_progress(range(0, len(data) + _CHUNK, _CHUNK), "file"):
            chunk = data[start : start + _CHUNK]
            if may_hold_too_many:
                held += chunk.count(b"<") - chunk.count(b"</")
            if held > MAX_HELD or yielded > MAX_YIELDED:
                raise too_much
            if chunk:
                parser.feed(chunk)
            else:
                parser.close()
            for _, element in parser.read_events():
                name = name_by_tag[element.tag]
                if name not in names:
                    continue
                if may_hold_too_many:
                    held -= len(list(element.iter()))
                yielded += 1
                yield name, element
                element.clear()

    def linked(self, part: str, kind: str) -> dict[str, tuple[str, str]]:
        """Return what *part* is linked to, by id: the kind and the name of each part whose kind has this end."""
        folder, name = posixpath.split(part)
        links = self.elements(f"{folder}/_rels/{name}.rels".lstrip("/"), "Relationship")
        return {
            link.get("Id", ""): (
                posixpath.basename(link.get("Type", "")),
                posixpath.normpath(posixpath.join("/", folder, link.get("Target", "")))[1:],
            )
            for _, link in links
            if link.get("Type", "").endswith(kind)
        }


def name_of(element: Element) -> str:
    """Return the name of an element without its namespace."""
    return element.tag.rpartition("}")[2]


def read_package(data: bytes, shown: str, read: Callable[[Package], T]) -> T:
    """Return what *read* makes of a file.

    Raises:
        ReportError: the file is damaged or of another kind, is protected, or too large.
    """
    whole = Span(shown, 1, 1)
    if len(data) > MAX_ZIP_BYTES:
        raise ReportError(diagnostic("E903", whole, limit=MAX_ZIP_BYTES // MEGABYTE))
    if data.startswith(_OLE):
        raise ReportError(diagnostic("E902", whole))
    try:
        with ZipFile(BytesIO(data)) as archive:
            _check(archive, len(data), whole)
            return read(Package(archive, whole))
    except ReportError:
        raise
    except (NotImplementedError, RuntimeError) as error:  # an odd compression, or a password
        raise ReportError(diagnostic("E902", whole)) from error
    except Exception as error:  # a damaged part may end in any error
        raise ReportError(diagnostic("E901", whole)) from error


def _check(archive: ZipFile, packed_bytes: int, whole: Span) -> None:
    """Refuse what would take too long, and what two programs may read in two ways."""
    parts = archive.infolist()
    plausible_bytes = max(ALWAYS_UNPACKED_BYTES, MAX_COMPRESSION_RATIO * packed_bytes)
    limit = min(plausible_bytes, MAX_UNPACKED_BYTES)
    if sum(part.file_size for part in parts) > limit:
        raise ReportError(diagnostic("E903", whole, limit=limit // MEGABYTE))
    if len(parts) > len(set(archive.namelist())):
        raise BadZipFile("a part stands there twice")
