"""A finished year is edited in its workbook: the model, the office that types, and the steps."""
