"""Counts calls, so that tests of cost need no clock."""

import sys

from covenant_rules._common.names import name_key


def count_calls(work):
    """Return how many functions of Python and of C the second run of *work* calls; the first one plans."""
    work()
    name_key.cache_clear()
    calls = 0

    def count(_frame, event, _argument):
        nonlocal calls
        calls += event in ("call", "c_call")

    before = sys.getprofile()
    sys.setprofile(count)
    try:
        work()
    finally:
        sys.setprofile(before)
    return calls


SLACK = 200  # calls, a tenth of the added rows: other figures may take another branch
