"""How to install a sector beside this library.

The packages are on no index, so the command takes them from where the library itself came.
Installers record that place, the *origin*, in `direct_url.json` (PEP 610). Beside its `url`, the origin has
`vcs_info` for a repository, `archive_info` for a wheel or a source archive, or `dir_info` for a folder.
"""

from __future__ import annotations

import json
import os
import shlex
import sys
from collections.abc import Mapping, Sequence
from importlib.metadata import PackageNotFoundError, distribution, entry_points
from importlib.util import find_spec
from pathlib import Path
from subprocess import list2cmdline
from typing import Any
from urllib.parse import urlsplit
from urllib.request import url2pathname

from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Text, word

# The sectors that come with the source, each with the packages that it takes.
BUNDLED = FrozenDict(
    {
        "communes": ("districts", "communes"),
        "courts": ("courts",),
        "districts": ("districts",),
        "military": ("military",),
        "oversight": ("oversight",),
        "police": ("police",),
    }
)


def _is_installed(sector: str) -> bool:
    try:
        return bool(entry_points(group="covenant_rules", name=sector))
    except Exception:  # noqa: BLE001  (the metadata of any package may be broken)
        return False


def absence_of(sector: str) -> Text:
    """Return why a registry lacks *sector*."""
    return word("installation.left_out" if _is_installed(sector) else "installation.not_installed")


def install_advice(sector: str) -> Text:
    """Return how to get *sector*: a command, wherever its package can be found, unless it is installed already."""
    # It is installed, but the registry in use was made without it.
    if _is_installed(sector):
        return word("installation.discover")
    if sector not in BUNDLED:
        return word("installation.from_its_author")
    # It comes with this library's source, perhaps with another sector that it builds on.
    needed = BUNDLED[sector]
    origin = _origin()
    requirements = [_requirement(name, origin) for name in needed]
    available = [requirement for requirement in requirements if requirement is not None]
    if len(available) < len(needed):
        return word("installation.from_source").filled(sector)
    return word("installation.run").filled(_command(available))


def _origin() -> Mapping[str, Any]:
    """Return what the installer recorded of the library's source; nothing where it recorded none."""
    try:
        recorded = distribution("covenant-rules").read_text("direct_url.json")
    except PackageNotFoundError:
        return {}
    origin: Mapping[str, Any] = json.loads(recorded or "{}")
    return origin


def _requirement(sector: str, origin: Mapping[str, Any]) -> str | None:
    """Return the URL or path from which pip can install *sector*, or None if it cannot be found."""
    if "url" not in origin:
        return None
    url: str = origin["url"]
    folder = Path(origin.get("subdirectory", ""), "plugins", f"covenant-rules-{sector}")

    if "vcs_info" in origin:
        revision = origin["vcs_info"]
        return f"{revision['vcs']}+{url}@{revision['commit_id']}#subdirectory={folder.as_posix()}"

    address = urlsplit(url)
    is_wheel = address.path.endswith(".whl")
    is_source_archive = "archive_info" in origin and not is_wheel
    if is_wheel:
        # The sector's wheel is expected beside the library's.
        directory, _, name = url.rpartition("/")
        url = f"{directory}/{name.replace('covenant_rules-', f'covenant_rules_{sector}-')}"
    elif is_source_archive:
        url = f"{url}#subdirectory={folder.as_posix()}"
    if address.scheme != "file":  # only a local origin can be checked
        return url

    # On this computer, make sure that it is still there, so that the advised command does not fail.
    path = _local_path(url)
    if "dir_info" in origin:
        path /= folder
    if not path.exists():
        return None
    # Only a URL can name a folder inside an archive.
    return url if is_source_archive else str(path)


def _local_path(url: str) -> Path:
    address = urlsplit(url)
    if address.netloc:  # a shared folder of Windows
        return Path(url2pathname(f"//{address.netloc}{address.path}"))
    return Path(url2pathname(address.path))


def _command(requirements: Sequence[str]) -> str:
    """Return the command that installs into this environment, whether or not it is activated."""
    if find_spec("pip") is None:  # uv makes environments without it
        words = ["uv", "pip", "install", "--python", sys.executable, *requirements]
    else:
        words = [sys.executable, "-m", "pip", "install", *requirements]
    if os.name == "nt":
        return list2cmdline(words)
    return shlex.join(words)
