"""A formula computed over columns of whole numbers, with the very points that one unit alone would get.

The formula becomes a *program* of operations on whole numbers, which numpy runs. Nothing here knows a table's layout.

1. `plan.py`, where to start, makes the program. `inputs.py` holds the values of its symbols.
2. `program.py` runs it. `wide_rows.py` computes the rows that outgrow 64 bits, and `estimates.py` spares most of that
   work with floats. `trials.py` narrows a range by trying each value of a missing figure, and `covered_gaps.py`
   spares that for a figure under entered points.
3. `results.py` writes the numbers as decimals or text.

`integers.py` keeps whole numbers in polars from overflowing, `memory.py` reads columns as numpy's arrays, and
`arrays.py` names the types of those.

- A column holds numerators over its *scale*: with the scale 10, 925 is 92.5. A *wide number* needs more than 64 bits.
- A null is a *gap*. It leaves a range with a low and a high *end*; a result is *settled* where the two meet.
- A *switch* is a symbol that is 1 or 0, such as `applies:2.1`. A *node* is a content or a criterion.
"""
