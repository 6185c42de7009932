"""Names for one file of each unit or bloc."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection

from covenant_rules._common.names import checksum


def file_stems(units: Collection[str]) -> dict[str, str]:
    """Return a file name for each unit that Windows allows, and tells from the others although it ignores case.

    >>> file_stems(["an-binh", "12/2026"])
    {'an-binh': 'an-binh', '12/2026': '12-2026'}
    """
    # A leading dot or tilde would make the file look hidden or temporary.
    stems = {unit: re.sub(r'[\\/:*?"<>|]|^[.~]', "-", unit)[:64] for unit in units}
    uses = Counter(stem.casefold() for stem in stems.values())
    for unit, stem in stems.items():
        # Windows reserves the names of devices, with any ending.
        is_device = re.fullmatch(r"(con|prn|aux|nul|com\d|lpt\d)(\..*)?", stem, re.IGNORECASE)
        # A checksum of the full id makes a reserved or repeated name unique.
        if is_device or uses[stem.casefold()] > 1:
            stems[unit] = f"{stem.replace('.', '-')}-{checksum(unit)}"
    return stems
