"""The search for figures that would earn a unit more points.

It imports `scoring` and the layers below, and words nothing.
Start at `search.py`, whose trials `rescoring.py` scores.
"""
