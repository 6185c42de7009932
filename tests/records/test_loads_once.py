"""A record of a bloc that is as it was loaded needs no second loading; any other is still held against its texts."""

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules._records import texts

YEAR = "specs/nghe-an/du-thao/2025"


def test_a_loaded_folder_is_recorded_as_a_copy_of_it_is(monkeypatch):
    bloc = cr.load(YEAR)
    reloaded = cr.record(evolve(bloc))
    monkeypatch.setattr(texts, "load_texts", None)

    assert cr.record(bloc) == reloaded


def test_a_changed_bloc_is_still_refused():
    bloc = cr.load(YEAR)
    with pytest.raises(cr.CovenantError, match="E717"):
        cr.record(evolve(bloc, covenant=evolve(bloc.covenant, edition="2030")))
