"""The one error that services raise for people to read."""


class RefusedError(Exception):
    """Something cannot be done. The message says why, and what to do."""
