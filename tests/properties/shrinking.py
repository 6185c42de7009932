"""Strategies that leave every single choice to Hypothesis, so that a failure shrinks to a small covenant."""

from hypothesis import note
from hypothesis import strategies as st

from covenant_rules._testing.samples import Tape


class ChoiceTape(Tape):
    """A tape that takes its choices from a `Random`, not from blocks of bytes."""

    def __init__(self, random):
        self.random = random

    def below(self, n):
        return self.random.randint(0, n - 1)


TAPES = st.randoms(use_true_random=False).map(ChoiceTape)


@st.composite
def shrinking(draw, make):
    """Return the strategy for the values that *make* builds from a tape; a failure prints the value."""
    value = make(draw(TAPES))
    note(repr(value))
    return value
