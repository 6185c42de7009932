"""The quantities that the measures of several subjects share; money is in millions of đồng."""

from covenant_rules.plugin import Quantity

MONEY = Quantity("money", low=0, high=1_000_000_000, decimals=3)
PEOPLE = Quantity("count", low=0, high=100_000_000)
FEW = Quantity("count", low=0, high=100_000)
RATE = Quantity("percent", low=0, high=100, decimals=2)
YES_NO = Quantity("yes_no", low=0, high=1)
