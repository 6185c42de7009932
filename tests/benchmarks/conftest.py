"""The tests of the benchmarks check results, and never times."""

import gc

import pytest


@pytest.fixture(autouse=True)
def _no_collection_before_a_measurement(monkeypatch):
    """Each would visit all the tests of the run, which takes about a second."""
    monkeypatch.setattr(gc, "collect", lambda: 0)
