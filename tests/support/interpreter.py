"""Settings that spare Python needless work in a long run of tests, for the library and the server."""

import gc

import pytest

USUAL_THRESHOLDS = gc.get_threshold()


def collect_garbage_rarely():
    """Raise the thresholds, since a full collection visits all tests. `gc.freeze` would hide objects from Hypothesis."""
    gc.set_threshold(50_000, 10, 20)


def reserve_room_for_frames():
    """Give each test half a megabyte for the frames of its calls.

    CPython keeps frames in blocks of 16 KB, and hands an empty block back to the system at once. So a loop at the
    edge of a block makes two system calls for each function call. One huge frame, in the function by which pytest
    runs tests and fixtures, gets a block of twice its size, whose other half then serves all deeper calls.
    """
    run_phase = pytest.CallInfo.from_call.__func__
    run_phase.__code__ = run_phase.__code__.replace(co_stacksize=2**16)
