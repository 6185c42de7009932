"""Lists of tasks, added up into the figures of a long table.

1. `task_tables.py` reads a table of tasks as columns, and adds up each list.
2. `task_sums.py` turns those sums into rows of a long table.
3. `joined.py`, where to start, joins them with the other figures of a folder. `spark_tasks.py` does so on a cluster.

A *task* is a row for one piece of work. A *list* is the tasks of one unit, stage and period under one of the
covenant's lists. Only its sums, such as `LIST.done`, are figures.
"""
