"""The label of each key of the files, and of each choice of a key, for programs that show them.

Labels are spread over several files of the catalogue, most of them made for the workbook. So a key has a list of
*candidates*, each a file and an entry's name, and the first that exists is its label.
"""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules._common.language import Text, words

# Keys that offer the choices of another.
SAME_CHOICES = {
    "unfilled": "when_missing",
    "when_invalid": "when_missing",
    "rounding": "rounding.mode",
    "elections.ties": "quota.ties",
}


def label(key: str, choice: str | None = None) -> Text | None:
    """Return what people read for a key of the files, or for one *choice* of that key.

    These are the words of `covenant.xlsx`, so that a page of yours and the workbook agree.

    Args:
        key: the keys that lead to it in `definition`, joined by dots and without any id, such as
            `awards.ballots.manner`. The last keys are enough where they leave no doubt.
        choice: a value of that key, as the files write it.

    Returns:
        The label, or None for an id, a number or a key that the files do not have.

    >>> label("quota.ties").vi
    'Bằng nhau ở suất cuối'
    >>> label("awards.ballots.manner", "secret").vi
    'bỏ phiếu kín'
    >>> label("quota.at_most", "3") is None
    True
    """
    keys = key.split(".")
    candidates = _key_candidates(keys) if choice is None else _choice_candidates(keys, choice)
    for topic, name in candidates:
        if name in words(topic):
            return words(topic)[name]
    return None


def _endings(keys: list[str]) -> Iterator[str]:
    """Yield `a.b.c`, `b.c` and `c` for those three *keys*, so that the most exact label is found first."""
    for start in range(len(keys)):
        yield ".".join(keys[start:])


def _key_candidates(keys: list[str]) -> Iterator[tuple[str, str]]:
    """Yield the places in the catalogue where the label of a key may stand, as (file, entry), the best first.

    *keys* is the key's path, such as `["quota", "ties"]`. The whole path is tried before its shorter endings. Most
    labels were written for the workbook, whose entries have various prefixes, so each of those is tried.
    """
    for ending in _endings(keys):
        yield "labels", ending
        # The workbook's words for the keys of `links.yaml` and `awards.yaml` have prefixes of their own.
        if keys[0] == "links":
            yield "worksheets", f"link.{ending}"
            yield "choices", f"link.kind.{ending}"
        if keys[0] == "awards" and len(keys) > 1:
            yield "worksheets", f"settings.awards.{ending}"
            yield "worksheets", f"sort_{ending}"
            yield "choices", f"awards.{ending.replace('.', '/')}"
        if ending == "elections.ties":  # labelled as the ties of a quota are
            yield "worksheets", "quota.ties"
        yield "worksheets", ending
        yield "worksheets", f"settings.{ending}"
        if ending.startswith(("with.", "from.")):  # a rule's setting or measure
            yield "choices", ending
    # Last, the key may be a kind of row in the workbook, such as `bonus`.
    yield "worksheets", f"kind_{keys[-1]}"


def _choice_candidates(keys: list[str], choice: str) -> Iterator[tuple[str, str]]:
    """Yield the places in the catalogue where the label of a key's value may stand, as (file, entry), the best first.

    An example is the value `secret` of the key `ballots.manner`. A label for just this key comes before one that the
    value has under several keys.
    """
    for ending in _endings(keys):
        yield "labels", f"{ending}={choice}"
        yield "choices", f"{SAME_CHOICES.get(ending, ending)}.{choice}"
    if keys[-2:] == ["measures", "unit"]:  # a unit of measure, as accounts name it
        yield "ledger", f"unit_{choice}"
    if "with" in keys:  # a value of a rule's setting
        yield "choices", f"with.{choice}"
    if keys[0] == "links":
        yield "choices", f"link.{keys[-1]}.{choice}"
    if keys[0] == "awards":
        yield "choices", f"awards.{choice}"
    yield "labels", f"={choice}"  # a value that reads the same under any key
