"""The quantities that the measures of several subjects share."""

from covenant_rules.plugin import Quantity

CASES = Quantity("count", low=0, high=1_000_000)
CITIZENS = Quantity("count", low=0, high=100_000_000)
# Since 1975 the country has never had more than 64 provinces and cities.
PLACE = Quantity("number", low=1, high=64)
