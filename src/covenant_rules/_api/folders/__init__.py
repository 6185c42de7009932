"""Many bloc-years, each in its folder, scored to one table.

Start at `scoring.py`, which keeps of each folder the values of `results.py`. `copies.py` finds a bloc that is there
twice, `tables.py` writes CSV or JSON, and `spark.py` spreads the folders over Spark.
"""
