"""The files at the top of the Windows bundle."""
