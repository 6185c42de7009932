"""The extra `columns` is optional, as the manual says."""

import sys

import pytest

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", ["numpy", "polars"])
def test_scoring_a_bloc_needs_neither_numpy_nor_polars(name):
    """What the page says of frames is paid for by those who use them alone."""
    import subprocess

    code = f"import sys, covenant_rules as cr; cr.score; cr.batch; assert {name!r} not in sys.modules"
    subprocess.run([sys.executable, "-c", code], check=True)
