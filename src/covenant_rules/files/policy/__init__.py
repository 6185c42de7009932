"""Read `awards.yaml`."""
