"""How to install a sector beside this library."""

from __future__ import annotations

from importlib.metadata import entry_points

from covenant_rules._common.language import Text, word

# The sectors that come with the source.
BUNDLED = ("communes", "courts", "districts", "military", "oversight", "police")


def _is_installed(sector: str) -> bool:
    try:
        return bool(entry_points(group="covenant_rules", name=sector))
    except Exception:  # noqa: BLE001  (the metadata of any package may be broken)
        return False


def absence_of(sector: str) -> Text:
    """Return why a registry lacks *sector*."""
    return word("installation.left_out" if _is_installed(sector) else "installation.not_installed")


def install_advice(sector: str) -> Text:
    """Return how to get *sector*: where to find it, unless it is installed already."""
    # It is installed, but the registry in use was made without it.
    if _is_installed(sector):
        return word("installation.discover")
    if sector not in BUNDLED:
        return word("installation.from_its_author")
    return word("installation.from_source").filled(sector)
