"""Turns a rule's Python function into a formula. Whoever only computes with formulas can skip this package.

To *trace* a function is to call it on *symbols*, which build a formula where numbers would compute. It is called
once for each *path* through its branches. `Reader` in `../reading.py` leads these steps; start at `tracing.py`.

1. `copying.py` makes an exact copy of the function, which `source.py` compiles anew. The copy gets the numbers of
   `written.py` and `floats.py`, and the functions of `stand_ins.py` and `called_rules.py`.
   `lazy_names.py` carries out a `lazy import` that the function names.
2. `tracing.py` runs the copy along the paths of `paths.py`, on the symbols of `expression.py`. `days.py` and
   `levels.py` let a figure act as a date or a level. `bytecode.py` finds what no symbol can notice.
3. `joining.py` joins the paths into one formula. `narrowing.py` and `rate_facts.py` help to prove its limits.
4. `agreement.py` compares the formula with the function on samples. `faithful.py` checks what was guessed about
   levels, against the values of `real_levels.py`.
5. `slips.py` warns of likely mistakes, and `parameter_advice.py` says how to fix an annotation.

`../reading.py`, `../calling.py` and `../algebra.py` lie one folder up. So does `../places.py`, whose package tells
our frames from an author's.
"""
