"""Readers of returned Excel forms and of filled scoring tables."""
