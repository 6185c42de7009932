"""Builds what users install: the wheels and the offline bundle for Windows."""
