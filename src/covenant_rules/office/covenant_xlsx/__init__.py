"""Read a whole year from one workbook."""
