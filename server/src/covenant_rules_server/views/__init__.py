"""The pages: each checks access, validates a form and calls a service."""
