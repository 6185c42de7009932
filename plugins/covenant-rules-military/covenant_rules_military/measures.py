"""The quantities that the measures of several subjects share."""

from covenant_rules.plugin import Quantity

CASES = Quantity("count", low=0, high=1_000_000)
DONG = Quantity("money", low=0, high=10**12)
