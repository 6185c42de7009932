"""Log lines with their time and without secrets."""

import logging
import re

SECRET_PATH = re.compile(r"(/(?:join|invitations)/)[\w-]+")


class RedactingFormatter(logging.Formatter):
    """Hides the keys in links, whoever logs them."""

    def __init__(self) -> None:
        super().__init__("{asctime} {levelname} {message}", style="{")

    def format(self, record: logging.LogRecord) -> str:
        """Return the line for *record*."""
        return SECRET_PATH.sub(r"\1***", super().format(record))
