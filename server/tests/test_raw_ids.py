"""The check that every page passes through does find what once reached readers."""

import pytest

from .raw_ids import raw_ids


@pytest.mark.parametrize(
    ("words", "raw"),
    [("thuộc nhóm to-chuc-tot", "to-chuc-tot"), ("phải có “present”", "“present”"), ("ở agreed:1.1", "agreed:1.1")],
)
def test_an_id_and_a_key_are_found(database, words, raw):
    assert list(raw_ids(f"<html><main><p>{words}</p></main></html>".encode())) == [raw]
