"""The zip file for Windows: wheels, their licences, and the files to double-click."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Sequence
from email import message_from_bytes
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

LAUNCHER = Path(__file__).parent / "windows"
SYSTEM_LICENCES = Path("/usr/share/common-licenses")
LICENCE_FILE = re.compile(r"[^/]+\.dist-info/(licen[cs]e|copying|notice)", re.IGNORECASE)


def write_bundle(path: Path, wheels: Sequence[Path], requirements: Sequence[str]) -> None:
    """Write the bundle. It has no top folder, since Explorer makes one when it unzips."""
    checksums = [f"{_sha256(wheel)}  wheels/{wheel.name}\n" for wheel in wheels]
    # A package has a wheel for each Python, all under the same licence.
    licences = dict.fromkeys(_licence_text(wheel) for wheel in wheels)

    with ZipFile(path, "w", ZIP_DEFLATED) as bundle:
        for wheel in wheels:
            bundle.write(wheel, f"wheels/{wheel.name}")
        for file in sorted(LAUNCHER.iterdir()):
            if file.is_file() and file.name != "__init__.py":
                bundle.writestr(file.name, _with_crlf(file.read_text(encoding="utf-8")))
        bundle.writestr("requirements.txt", "".join(f"{line}\n" for line in requirements))
        bundle.writestr("SHA256SUMS", "".join(checksums))
        bundle.writestr("LICENSES.txt", _with_crlf("\n\n".join(licences)))


def _sha256(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()


def _with_crlf(text: str) -> str:
    """Give text the line ends without which cmd.exe can miss a label."""
    return "".join(f"{line}\r\n" for line in text.splitlines())


def _licence_text(wheel: Path) -> str:
    """Return a package's name and its licence files, or the licence that its metadata names."""
    with ZipFile(wheel) as archive:
        names = sorted(archive.namelist())
        metadata_name = next(name for name in names if name.endswith(".dist-info/METADATA"))
        metadata = message_from_bytes(archive.read(metadata_name))
        files = [archive.read(name) for name in names if LICENCE_FILE.match(name)]

    text = b"\n".join(files).decode("utf-8", errors="replace").strip()
    licence_name = metadata["License-Expression"] or metadata["License"]
    if not text and not licence_name:
        raise ValueError(f"{wheel.name} names no licence, so it cannot be passed on")
    heading = f"===== {metadata['Name']} {metadata['Version']} ====="
    return f"{heading}\n\n{text or _standard_text(licence_name)}"


def _standard_text(licence_name: str) -> str:
    """Return a licence that a wheel names but does not carry, or else where to read it."""
    for file in SYSTEM_LICENCES.glob("*"):
        if file.name == licence_name.removesuffix("-only"):
            return file.read_text(encoding="utf-8")
    return f"{licence_name}: https://spdx.org/licenses/"
