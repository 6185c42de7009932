"""Collects what the library logs, as if the process had just begun."""

import logging
from contextlib import contextmanager
from logging.handlers import BufferingHandler

from covenant_rules._common import warning_log


@contextmanager
def logged_texts():
    """Yield a list that holds the logged texts once the block has ended."""
    warning_log._log_once.cache_clear()
    logger = logging.getLogger("covenant_rules.warnings")
    handler = BufferingHandler(capacity=10_000)
    filters = [*logger.filters]
    texts = []
    logger.addHandler(handler)
    try:
        yield texts
    finally:
        logger.removeHandler(handler)
        logger.filters = filters  # the manual shows how to add one
        texts += [record.getMessage() for record in handler.buffer]
