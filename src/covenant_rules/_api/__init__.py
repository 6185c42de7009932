"""The public calls that score. They join the loader, the engine and the frames, and `covenant_rules` hands them on.

Start at `score.py`, whose `score` gives a bloc to `_engine/scoring/` and a data frame to `_frames/`. Its `batch` does
the same for a large file. `evaluate.py` scores one criterion or one unit, `describe.py` puts a rule into words, and
`folders/` scores many bloc-years.
"""
