"""Many bloc-years, each in its folder, scored to one table."""
