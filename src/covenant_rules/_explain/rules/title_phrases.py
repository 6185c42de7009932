"""Fit the quoted title of a figure into a sentence. The catalogue has the patterns of each language.

A title that fits no pattern stays whole, in its quotes. No pattern bears on what the sentence computes.
"""

from __future__ import annotations

import re

from covenant_rules._common.language import Language, say


def _match(key: str, name: str, language: Language) -> re.Match[str] | None:
    # In “Sessions (late reports)”, the first words are the title of a criterion, and not of the figure.
    if key != "benchmark" and has_qualifier(name):
        return None
    return re.fullmatch(say(f"clauses.title_{key}", language), name, re.IGNORECASE)


def has_qualifier(name: str) -> bool:
    """Say whether a title ends in brackets, so that its first words may not say what it counts."""
    return name.endswith(")”")


def counted_thing(name: str, language: Language) -> str:
    """Return what a title counts, to follow "each"; "" if it does not say.

    >>> counted_thing("“Số báo cáo chậm”", "vi")  # the number of late reports
    'báo cáo chậm'
    """
    counting = _match("counting", name, language)
    return counting[1] if counting else ""


def counted_noun(name: str, language: Language) -> str:
    """Return the usual noun for what a title counts, such as "report", or "case" for “Warnings”; else ""."""
    if counting := _match("noun", name, language):
        return counting[1].lower()
    return say("clauses.case", language) if _match("plural", name, language) else ""


def counts_cases(name: str, language: Language) -> bool:
    """Say whether a title counts things, as “Số hộ” (households) does, and not hectares or tonnes."""
    is_counting = counted_thing(name, language) or counted_noun(name, language)
    return bool(is_counting) and not _match("measuring", name, language)


def answer_text(name: str, language: Language, *, is_yes: bool) -> str:
    """Return that the question *name* is answered yes or no.

    >>> answer_text("“Có kế hoạch”", "vi", is_yes=False)  # has a plan
    'không có kế hoạch'
    """
    # Alone, “On time (late)” or “Was it late?” would not say which answer is meant.
    if has_qualifier(name) or _match("question", name, language):
        return say("clauses.question_yes" if is_yes else "clauses.question_no", language, name)
    deed = _match("deed", name, language)
    # "Not" before "a and b" could be read as "neither", so such a title keeps its quotes.
    if deed is None or _match("compound", name, language):
        return say("clauses.answer_yes" if is_yes else "clauses.answer_no", language, name)
    phrase = name.strip("“”") if is_yes else deed[1]
    phrase = phrase[0].lower() + phrase[1:]
    return phrase if is_yes else say("clauses.not_done", language, phrase)


def is_benchmark(name: str, language: Language) -> bool:
    """Say whether a title names what results are held against, such as a plan, and so stands last in a comparison."""
    return _match("benchmark", name, language) is not None
