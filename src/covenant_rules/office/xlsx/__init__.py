"""Results, forms and covenants as Excel workbooks."""
