"""Papers as Word documents. Start at the file of the paper, which gives the values for its text in `templates/`.

- `covenant.py` is the covenant to sign, with each criterion's rule (`scoring_texts.py`), the registered targets
  (`target_tables.py`), and terms on totals (`general_terms.py`), awards (`terms.py`) and links (`linked_terms.py`).
- `report.py` with `report_annex.py` is a bloc's report, and `summary.py` with `summary_results.py` a province's.
- `minutes.py`, `proposal.py`, `account.py` and `staff_forms.py` are the other papers.
- They share `ranking.py`, the Word XML of `tables.py`, and the `Year` of `year.py`: one bloc as papers see it.
- `template_builder.py` makes the templates with their fonts and margins, and `template_renderer.py` fills them.

A *movement* is a themed covenant beside the year's own. A *council* stands above several blocs, and issues their joint
papers. A *review* is a half-year with too few figures to rank the units, whose papers only tell their progress. A
*node* is a content or criterion. A criterion's *method* puts its rules into words, and its *subject* is the title of
the figure that it measures. It is *common* if each unit registers only one number for it, so that one rule serves all.

A table's column has an alignment, `l`, `c` or `r`, and a width in millimetres; the width 0 takes what is left. A
*series* is a column of points: a content, the total, or an operation (its `step`) such as a cap or rounding.
"""
