"""Text in two languages, names, numbers as text, and diagnostics; also the small helpers that all layers use."""


def __getattr__(name: str) -> object:
    """Give `Text` to the pickles of release 666de8e8, in which this package was one module."""
    if name != "Text":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from covenant_rules.text.language import Text  # noqa: PLC0415

    return Text
