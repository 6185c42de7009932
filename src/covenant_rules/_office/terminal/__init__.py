"""Results in the terminal.

Start at `standings.py`, the table of points and ranks. `review.py` compares stages, `impact.py` editions, and
`whatif.py` scenarios. `printing.py` writes lines and tables.
"""
