"""Readers that turn Word, Excel, OpenDocument and PDF files into grids."""
