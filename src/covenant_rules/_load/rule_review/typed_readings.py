"""Recognise a wording that only repeats its rule, since it is the reading that was typed to make that rule."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from typing import Any

from covenant_rules._load.rule_text.reading import reading_of
from covenant_rules._load.rule_text.typed import has_only_fixed_sentences, replace_rule


def only_repeats_rule(criterion: dict[str, Any], measures: Mapping[str, Any]) -> bool:
    """Say whether the wording of *criterion* has only fixed sentences, and typing them again would change nothing."""
    wording = criterion["wording"]
    if not has_only_fixed_sentences(criterion, wording, measures):
        return False
    applied = reading_of(criterion, measures)
    if applied is None:
        return False
    # A bonus that was typed in per cent may be stored in points, or as it was typed.
    for keeps_percents in (False, True):
        retyped = deepcopy(criterion)
        covenant: dict[str, Any] = {"contents": [retyped], "measures": measures}
        replace_rule(covenant, retyped, wording, keeps_percents=keeps_percents)
        if reading_of(retyped, covenant["measures"]) == applied:
            return True
    return False
