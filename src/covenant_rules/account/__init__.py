"""One unit's account: entries that add up to its total, and the sentences that explain them.

It imports `advice`, `wording`, `scoring` and the layers below, and never `awards`.
Start at `ledger.py` for the entries, then read `rows.py` for what is printed.
"""
