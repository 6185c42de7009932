"""Cells become reports."""
