"""Read a table of any format and layout into cells, each with its unit, stage, measure and location.

`formats` reads a file into grids. `tables` finds the tables in a grid, with the help of `headers` and `layout`.
`rows` turns these into cells, through `figures` or `task_lists`, and `values` parses the value of a cell.
"""
