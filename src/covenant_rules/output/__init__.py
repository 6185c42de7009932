"""Results for people and programs: JSON, CSV, and tables in a terminal.

Start at `formats.py`. `data/` writes JSON and CSV, `terminal/` and `html/` write for people, and `wording/` has their
sentences.
"""
