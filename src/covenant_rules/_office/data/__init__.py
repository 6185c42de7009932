"""Results as CSV, and analyses as JSON.

Start at `standings_csv.py`, which writes the standings. `analysis.py` has the JSON of gains, reviews, editions and
scenarios. The JSON of points and awards is in `_explain/results/data.py`.
"""
