"""The page of the reference that lists the named corrections, release by release."""
# ruff: noqa: INP001  (read by the configuration beside it, no package)

from __future__ import annotations

import re
import tomllib
from collections import defaultdict
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[1]
CORRECTIONS = ROOT / "src" / "covenant_rules" / "_records" / "corrections"
INTRODUCTION = """\
# Sửa lỗi kết quả / Corrections

Hồ sơ cũ vẫn được kiểm chứng đúng như đã quyết định, và `verify` nêu tên những sửa lỗi liên quan.

An old record verifies as it was decided, and `verify` names the corrections that touch it.
[Upgrading](../upgrading.md) says what to do.
"""


def page() -> str:
    """Return the page, with the newest release first."""
    semantics = semantics_by_release()
    sections = defaultdict(list)
    for file in sorted(CORRECTIONS.glob("*.toml")):
        for name, entry in tomllib.loads(file.read_text(encoding="utf-8")).items():
            corrected_in = [
                release for release in semantics if semantics[release] > max(entry["wrong_in"])
            ]
            sections[corrected_in[-1]].append(_section(name, entry))

    parts = [INTRODUCTION]
    for release in semantics:
        if release in sections:
            parts += [f"## {release}\n", *sections[release]]
    return "\n".join(parts)


def semantics_by_release() -> dict[str, int]:
    """Return the scoring semantics of each release in the changelog, newest first."""
    changelog = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
    newest = re.findall(r"^## (\S+)\n\nScoring semantics (\d+)", changelog, re.MULTILINE)
    earlier = re.findall(r"^\| (.+) \| `\w{8}` \| (\d+) \|$", changelog, re.MULTILINE)
    return {release: int(number) for release, number in newest + earlier}


def _section(name: str, entry: dict[str, Any]) -> str:
    paragraphs = [f"### {name}", entry["vi"], entry["en"]]
    if "touched_if" in entry:
        paragraphs.append(f"**You are touched if** {entry['touched_if']}.")
    if "details" in entry:
        paragraphs.append(entry["details"])
    return "\n\n".join(paragraphs) + "\n"
