"""Names for one file of each unit or bloc."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection

from covenant_rules.text.names import checksum


def file_stems(units: Collection[str]) -> dict[str, str]:
    """Return a file name for each unit that Windows allows and tells from the others."""
    stems = {unit: re.sub(r'[\\/:*?"<>|]|^[.~]', "-", unit)[:64] for unit in units}
    uses = Counter(stem.casefold() for stem in stems.values())
    for unit, stem in stems.items():
        is_device = re.fullmatch(r"(con|prn|aux|nul|com\d|lpt\d)(\..*)?", stem, re.IGNORECASE)
        if is_device or uses[stem.casefold()] > 1:
            stems[unit] = f"{stem.replace('.', '-')}-{checksum(unit)}"
    return stems
