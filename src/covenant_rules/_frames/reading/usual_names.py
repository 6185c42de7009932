"""Quick tests on the names of a large table, which spare most of them the rewriting of `spellings.py`.

A *usual* name has only ASCII and Vietnamese letters, and single spaces between its words.
Its *skeleton* is what remains without the letters that may have accents: "Hòa Bình 2" is `hbnh2`.
"""

from __future__ import annotations

import re
import string

import numpy as np
import polars as pl
import pyarrow as pa

from covenant_rules._frames.exact.results import series_from_arrow
from covenant_rules._load.tabular.labels import NON_UNIT_PATTERN, SIGNER, label_pattern

MANY_NAMES = 2**14  # fewer are rewritten sooner than the tolerant pattern is compiled
UNUSUAL = "[^ -~À-ÃÈ-ÊÌÍÒ-ÕÙÚÝà-ãè-êìíò-õùúýĂăĐđĨĩŨũƠơƯưẠ-ỹ]|^ | $|  "
MAY_HAVE_ACCENTS = "aeiouyd"
_IN_SKELETONS = set(f"\0{string.digits}{string.ascii_lowercase}") - set(MAY_HAVE_ACCENTS)
_NOT_IN_SKELETONS = bytes(code for code in range(256) if chr(code).lower() not in _IN_SKELETONS)
_LOWERCASE = bytes(range(256)).lower()


def doubtful_names(names: pl.Series) -> pl.Series:
    """Return at least those *names* that are unusual, or may be a column's label, a total or a signer."""
    if len(names) < MANY_NAMES:
        return names
    pattern = _tolerant(f"{NON_UNIT_PATTERN}|{SIGNER}|{label_pattern()}") + f"|{UNUSUAL}"
    is_doubtful = pl.first().str.contains(pattern)
    return names.to_frame().lazy().filter(is_doubtful).collect(engine="streaming").to_series()


def _tolerant(pattern: str) -> str:
    r"""Return a pattern that finds at least those usual names whose bare form *pattern* finds.

    >>> _tolerant(r"^ca\b")
    '^[cC][aAÀ-ỹ]'
    """
    escape_class_or_letter = r"\\.|\[[^]]*]|[a-z]"
    return re.sub(escape_class_or_letter, lambda match: _tolerant_part(match[0]), pattern)


def _tolerant_part(part: str) -> str:
    if part.isalpha():
        accented = "À-ỹ" if part in MAY_HAVE_ACCENTS else ""
        return f"[{part}{part.upper()}{accented}]"
    is_class_of_letters = part.startswith("[") and any(map(str.isalpha, part))
    if is_class_of_letters:
        return part.removesuffix("]") + "A-ZÀ-ỹ]"
    # These three are slow in Unicode.
    return {r"\b": "", r"\w": ".", r"\d": "[0-9]"}.get(part, part)


def skeletons(names: pl.Series) -> pl.Series:
    r"""Return the skeletons of some usual *names* as bytes, each with a NUL at its end.

    >>> skeletons(pl.Series(["Hòa Bình 2", "HOÀ BÌNH 2"])).to_list()
    [b'hbnh2\x00', b'hbnh2\x00']
    """
    joined: bytes = names.str.join("\0").cast(pl.Binary).item()
    text = joined.translate(_LOWERCASE, _NOT_IN_SKELETONS) + b"\0"
    # Arrow holds a column as one text and the offsets of its cells, so nothing is split or copied.
    offsets = np.append(0, np.flatnonzero(np.frombuffer(text, np.uint8) == 0) + 1)
    buffers = [None, pa.py_buffer(offsets), pa.py_buffer(text)]
    return series_from_arrow(pa.Array.from_buffers(pa.large_binary(), len(names), buffers))
