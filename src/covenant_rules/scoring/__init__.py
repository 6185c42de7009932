"""A covenant and its evidence become points and ranks, exactly.

It imports `compiled` and the layers below. Only `Result.ledger` and `Scorecard._repr_html_` reach up to `account`.
Start at `score.py`, then read `cards.py` for points and `ranking.py` for ranks.
"""
