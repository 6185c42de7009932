"""Other people's files, which tests read from a folder outside the repository."""

import os
from pathlib import Path

import pytest

VARIABLE = "COVENANT_RULES_SHARED"
DEFAULT_FOLDER = Path(__file__).resolve().parents[2].parent / "shared"


def shared_file(name):
    """Return the path of a shared file, or skip the test where the default folder lacks it.

    A folder that the variable names must hold the file, so that CI cannot skip it unnoticed.
    """
    named_folder = os.environ.get(VARIABLE)
    path = Path(named_folder or DEFAULT_FOLDER) / name
    if path.exists():
        return path
    if named_folder:
        pytest.fail(f"{VARIABLE} names {named_folder}, which has no {name}")
    return pytest.skip(f"{name} is not ours to ship: set {VARIABLE} to a folder that has it", allow_module_level=True)
