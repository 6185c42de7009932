"""Many bloc-years, each in its folder, scored to one table.

Start at `scoring.py`, which keeps of each folder the values of `results.py`. `copies.py` finds a bloc that is there
twice, and `spark.py` spreads the folders over Spark. `_office/folder_tables.py` writes the table as CSV or JSON.
"""
