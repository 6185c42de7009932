"""Office files: a workbook or a document is a zip file of XML, called a *package*, and each file in it is a *part*.

Its parts are read one by one, and what all of them hold is counted together, so that a file is refused before it
takes long.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator
from io import BytesIO
from typing import Any
from xml.etree.ElementTree import Element, XMLPullParser
from zipfile import BadZipFile, ZipFile

from attrs import define, field

from covenant_rules._common.diagnostics import MissingPackageError, ReportError, Span, diagnostic
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._common.progress import track_progress
from covenant_rules._load.tabular.limits import (
    ALWAYS_UNPACKED_BYTES,
    MAX_CELLS,
    MAX_COMPRESSION_RATIO,
    MAX_ROWS,
    MAX_UNPACKED_BYTES,
    MAX_ZIP_BYTES,
    MEGABYTE,
)

TOO_MANY_ELEMENTS = "E611"
DAMAGED = "E901"
PROTECTED_OR_OLD = "E902"
TOO_LARGE = "E903"

# A cell has up to three elements. What stands in no worksheet counts for more, since files need fewer.
MAX_ELEMENTS = 3 * MAX_CELLS
WEIGHTS = {"row": 1, "table-row": 1, "si": 6, "body": 6}
OTHER_WEIGHT = 30
MAX_HELD = 700_000  # elements in memory at once
MAX_YIELDED = 2 * MAX_ROWS
_CHUNK = 4_096  # bytes; larger ones keep the garbage collector busy
_OLE = b"\xd0\xcf\x11\xe0"  # the start of an old Office file, or of one with a password
# Entities may grow without end, and some versions of expat take minutes for a tag of megabytes.
_LONG_TAG = re.compile(rb"<[^<>]{100000,}")
_LONG_VALUE = re.compile(rb'="[^"<>]{10000,}"')  # a picture in a drawing; nothing that is read


@define
class Package:
    """The parts of one file. Diagnostics point at *whole*, and *count* is the weighted number of elements so far."""

    archive: ZipFile
    whole: Span
    count: int = 0
    replaced: dict[str, bytes] = field(factory=dict)  # what is read in place of a part

    def elements(self, part: str, *names: str) -> Iterator[tuple[str, Element]]:
        """Yield the name and element of each XML element in *part* that has one of *names*.

        A small zip file can hold enough XML to fill the memory. So the part is parsed in chunks, and each element is
        emptied as soon as the caller asks for the next.

        Raises:
            ReportError: the parts so far have too many elements, or this one would hold too many at once.
        """
        # `data` is parsed. `searchable` is the same without the zero bytes of UTF-16, so that tags can be found in it.
        data, searchable = self._read_checked(part)
        # Counting tags in the bytes is quick, so a file that would take too long is refused before it is parsed.
        # `self.count` sums all parts so far. Elements outside worksheets weigh more, since real files have few of them.
        in_part = _count_elements(searchable)
        self.count += in_part * min(WEIGHTS.get(name, OTHER_WEIGHT) for name in names)
        too_much = ReportError(diagnostic(TOO_MANY_ELEMENTS, self.whole, part=part))
        if self.count > MAX_ELEMENTS or searchable.count(b"<row") > MAX_YIELDED:
            raise too_much
        name_by_tag = MemoizedFunction[str, str](lambda tag: tag.rpartition("}")[2])
        parser: Any = XMLPullParser()
        may_hold_too_many = in_part > MAX_HELD  # only then is `in_memory` kept
        in_memory = 0  # elements that were parsed and are not emptied yet
        yielded = 0
        # The last chunk is empty, and closes the parser.
        for start in track_progress(range(0, len(data) + _CHUNK, _CHUNK), "file"):
            chunk = data[start : start + _CHUNK]
            if may_hold_too_many:
                in_memory += _count_elements(chunk)
            if in_memory > MAX_HELD or yielded > MAX_YIELDED:
                raise too_much
            if chunk:
                parser.feed(chunk)
            else:
                parser.close()
            for _, element in parser.read_events():
                name = name_by_tag[element.tag]
                if name not in names:
                    continue
                if may_hold_too_many:  # it is about to be emptied, with all that it holds
                    in_memory -= len(list(element.iter()))
                yielded += 1
                yield name, element
                element.clear()

    def _read_checked(self, part: str) -> tuple[bytes, bytes]:
        """Return the bytes of a part that is safe to parse, and the same with its tags searchable as ASCII."""
        data = _last_rows_first(self.replaced.get(part) or self.archive.read(part))
        if _count_filled_cells(data) > MAX_CELLS:
            raise ReportError(diagnostic(TOO_MANY_ELEMENTS, self.whole, part=part))
        is_utf16 = b"\0" in data[:100]
        # A huge tag may take the parser minutes. A picture inside one is never read, so it is cut out.
        if not is_utf16 and _LONG_TAG.search(data):
            data = _LONG_TAG.sub(lambda tag: _LONG_VALUE.sub(b'=""', tag[0]), data)
        markup = data.replace(b"\0", b"") if is_utf16 else data
        # A DOCTYPE can define entities that grow without end.
        if b"<!DOCTYPE" in markup or _LONG_TAG.search(markup):
            raise BadZipFile("no program writes this")
        return data, markup

    def linked(self, part: str, kind: str) -> dict[str, tuple[str, str]]:
        """Return the parts that *part* links to and whose kind ends with *kind*; an empty *part* is the package itself.

        For a workbook, one entry is `"rId1": ("worksheet", "xl/worksheets/sheet1.xml")`: the link's id, kind and
        part.
        """
        folder, name = posixpath.split(part)
        links = self.elements(f"{folder}/_rels/{name}.rels".lstrip("/"), "Relationship")
        return {
            link.get("Id", ""): (
                posixpath.basename(link.get("Type", "")),
                # A target is relative to the folder, or begins with `/`. Names in the zip have no such slash.
                posixpath.normpath(posixpath.join("/", folder, link.get("Target", "")))[1:],
            )
            for _, link in links
            if link.get("Type", "").endswith(kind)
        }


def _last_rows_first(data: bytes) -> bytes:
    """Move the rows beyond the limit to the top of a worksheet, so that a filled one is refused at once.

    Rows are read in any order, so nothing else changes.
    """
    beyond = data.find(b'<row r="%d"' % MAX_ROWS)
    end = data.rfind(b"</sheetData>")
    # Moving copies the part, so rows that are only formatted stay where they are.
    if not 0 <= beyond < end or data.find(b"</c>", beyond, end) < 0:
        return data
    first = data.find(b'<row r="')
    view = memoryview(data)  # whose slices are no copies
    return b"".join([view[:first], view[beyond:end], view[first:beyond], view[end:]])


def _count_filled_cells(data: bytes) -> int:
    """Count the values such as `<v>95</v>`, and the texts that stand in their cells."""
    return data.count(b"</v>") - data.count(b"<v></v>") + data.count(b"</is>")


def _count_elements(markup: bytes) -> int:
    return markup.count(b"<") - markup.count(b"</")


def name_of(element: Element) -> str:
    """Return the name of an element without its namespace."""
    return element.tag.rpartition("}")[2]


def read_package[T](data: bytes, shown: str, read: Callable[[Package], T]) -> T:
    """Open a file as a package, and return what *read* makes of it; *shown* is its name in diagnostics.

    Raises:
        ReportError: the file is damaged or of another kind, is protected, or too large.
    """
    whole = Span(shown, 1, 1)
    if len(data) > MAX_ZIP_BYTES:
        raise ReportError(diagnostic(TOO_LARGE, whole, limit=MAX_ZIP_BYTES // MEGABYTE))
    if data.startswith(_OLE):
        raise ReportError(diagnostic(PROTECTED_OR_OLD, whole))
    try:
        with ZipFile(BytesIO(data)) as archive:
            _check(archive, len(data), whole)
            return read(Package(archive, whole))
    except ReportError, MissingPackageError:
        raise
    except (NotImplementedError, RuntimeError) as error:  # an odd compression, or a password
        raise ReportError(diagnostic(PROTECTED_OR_OLD, whole)) from error
    except Exception as error:  # a damaged part may end in any error
        raise ReportError(diagnostic(DAMAGED, whole)) from error


def _check(archive: ZipFile, packed_bytes: int, whole: Span) -> None:
    """Refuse what would take too long, and what two programs may read in two ways."""
    parts = archive.infolist()
    plausible_bytes = max(ALWAYS_UNPACKED_BYTES, MAX_COMPRESSION_RATIO * packed_bytes)
    limit = min(plausible_bytes, MAX_UNPACKED_BYTES)
    if sum(part.file_size for part in parts) > limit:
        raise ReportError(diagnostic(TOO_LARGE, whole, limit=limit // MEGABYTE))
    if len(parts) > len(set(archive.namelist())):
        raise BadZipFile("a part stands there twice")
