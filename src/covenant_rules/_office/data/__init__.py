"""Results as JSON and CSV.

Start at `standings.py`, the JSON of points and awards; `analysis.py` has that of gains, reviews, impacts and scenarios.
`standings_csv.py` writes the standings as CSV, `rows.py` as rows for a data frame, and `reports_csv.py` the reports.
"""
