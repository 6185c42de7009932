"""Forms, which turn what was sent into values for the services."""
