"""The office tools: Word, Excel and PDF files, rules in prose, and the drafting of a covenant from a table."""
