"""Columns: a covenant scored for many units at a time, exactly.

The formula of a whole covenant is lowered to a program over whole numbers, which numpy or a
compiled kernel runs over columns. Whatever runs it, the points are those of the exact fold.
"""
