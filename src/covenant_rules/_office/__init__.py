"""The office tools: Word, Excel and PDF files, rules in prose, and the drafting of a covenant from a table.

- `readers/` turns a file into grids of cells, and `scoring_tables/` finds an office's scoring table among them.
- `drafting/` makes a covenant of a blank table. `forms/` reads reports from a filled table or an Excel form.
- `covenant_xlsx/` reads a year's workbook. `xlsx/` writes it, and the forms and results in Excel.
- `rule_text/` reads rules in words, and `rule_review/` checks that a criterion's words and its rule agree.
- `papers.py` chooses the papers of a year, `docx/` writes them, and `backups.py` moves edited files aside.
"""
