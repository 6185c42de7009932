"""The scores of a table: what a formula needs from its rows and blocs, the columns of the result, and the ranks.

1. `row_group.py`, where to start, gives rows a column for each symbol of their formula.
   `grouping.py` splits a chunk into such groups, and `mixed_groups.py` pools rows with other columns of points.
   `divided_rows.py` divides entered points into award, bonus and penalty.
2. `aggregates.py` computes the values of whole blocs. `bloc_ranks.py` ranks units by one measure, and
   `computed_aggregates.py` compares them by a computed figure.
3. `layout.py` chooses the columns of the scores, and `denominators.py` whether they are decimals or text.
4. `ranking.py` ranks the units. `near_ties.py` orders those whose rounded totals are equal.
5. `scored.py` has what the caller gets: a `ScoredFrame`, or for a file a `Batch`.

- A *group* is rows that share one formula. `POSITION` numbers the rows of a chunk, from 0.
- An *aggregate* is a value of the whole bloc, such as the symbol `bloc:mean:revenue`.
"""
