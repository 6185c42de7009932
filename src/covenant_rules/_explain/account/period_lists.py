"""Name several periods briefly, and say once what an account has to say of each of them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from itertools import groupby

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import Covenant


def period_titles(covenant: Covenant, chosen: Collection[str | None], language: Language) -> str:
    """Return the *chosen* periods with neighbours joined, such as "January – March, June"."""
    return ", ".join(_runs(covenant, chosen, language))


def _runs(covenant: Covenant, chosen: Collection[str | None], language: Language) -> list[str]:
    runs = []
    for is_chosen, neighbours in groupby(covenant.periods, lambda period: period.id in chosen):
        if is_chosen:
            first, *later = (period.title.in_(language) for period in neighbours)
            runs.append(f"{first} – {later[-1]}" if later else first)
    return runs


def grouped_by_text(
    covenant: Covenant, texts: Mapping[str | None, str], language: Language, *, of_all: bool = False
) -> list[str]:
    """Return each of the periods' *texts* once, after the periods that have it: "May, July: 9 points".

    Where they are the texts *of_all* periods that count, the usual one needs no list. It is that of "each period",
    or comes last as that of "the other 10 periods".
    """
    periods_by_text = defaultdict[str, list[str | None]](list)
    for period, text in texts.items():
        periods_by_text[text].append(period)
    last = []
    if of_all and len(texts) > 1:
        text, periods = max(periods_by_text.items(), key=lambda item: len(item[1]))
        if len(periods) == len(texts):
            return [say("periods.in_each", language, text)]
        if len(_runs(covenant, periods, language)) > 1:
            del periods_by_text[text]
            last = [f"{say('periods.the_others', language, len(periods))}: {text}"]
    listed = [
        f"{period_titles(covenant, periods, language)}: {text}"
        for text, periods in periods_by_text.items()
    ]
    return listed + last
