"""`links.yaml`: the results of other bloc-years as evidence."""
