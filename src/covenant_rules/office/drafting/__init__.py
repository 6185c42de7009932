"""A scoring table of Word or Excel becomes the draft of a bloc-year; what it leaves open is marked."""
