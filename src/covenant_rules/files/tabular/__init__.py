"""Any table becomes cells."""
