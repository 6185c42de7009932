"""Random bloc-years, drawn as the files that an office would write."""
