"""The one guess whether a bonus that is stored in points was stated as a per cent.

Covenants of 0.11.0, proposals and `apply_wording` hold only points. A bonus has the amounts `each`, for a step, and
`most`, its cap. A *rule* is here one way to state a criterion's settings: of 50 standard points, `each: 1` may have
been “1” or “2%”. A *row* is a criterion with all such rules.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from itertools import product
from typing import Any

from attrs import frozen

from covenant_rules._common.arguments import require_type
from covenant_rules._common.language import decimal_places, exact_text
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._engine.rules.indicators import EACH_SETTING, TARGET, with_default_settings
from covenant_rules._engine.rules.percent_bonus import AMOUNT_SETTINGS, MOST_SETTING, percent_of
from covenant_rules._load.rule_text.reading_forms import NoSentenceError, number_of

# “tối đa” (at most). Not `điểm tối đa`, which is the standard points.
_CAP = r"(?<!điểm )tối đa|không (?:được )?(?:vượt )?quá|(?:nhiều|cao) nhất|at most"
# “cộng 2% số điểm” (add 2 % of the points), or with the group `cap` “tối đa 3 điểm” (at most 3 points).
_AMOUNT = (
    rf"(?:(?P<cap>{_CAP})[^\d.;,]{{0,30}}|(?P<verb>cộng|thưởng|add)(?: thêm)?:? )?"
    r"(?<![\d.,])(?P<number>\d{1,9}(?:[.,]\d{1,9})?) ?"
    r"(?P<sign>%)?(?P<points> ?(?:của |tổng |số |mức |of the )*(?:điểm|đ\b|point))?"
)

Rule = frozenset[tuple[str, str]]  # settings with their texts


@frozen
class _Row:
    """A criterion, and all *rules* that give its bonus."""

    points: Fraction
    wording: str
    rules: frozenset[Rule]
    has_percent: bool = False


def stated_bonuses(criteria: Iterable[Mapping[str, Any]]) -> list[dict[str, str]]:
    """Return `each` and `most` of each indicator as its office stated them: in points, or in per cent.

    One point may also be 2 % of 50. Criteria with the same `wording` and other points show which was meant,
    and else the numbers in that wording do. An amount for which nothing shows it is left out.
    A criterion that stores a per cent is taken as it is written, and is no evidence for the others.

    Args:
        criteria: as `definition` gives them. Only `points`, `wording` and `with` are read.

    >>> import covenant_rules as cr
    >>> forest = {"points": 50, "with": {"each": 1, "most": 3}}
    >>> rice = {"points": 30, "with": {"each": 0.6, "most": 3}}
    >>> cr.stated_bonuses([forest, rice])
    [{'each': '2%', 'most': '3'}, {'each': '2%', 'most': '3'}]
    >>> cr.stated_bonuses([forest])
    [{}]
    """
    require_type(criteria, Iterable, "criteria")
    rows = [_row_of(criterion) for criterion in criteria]
    likely = {row: row.rules for row in rows}
    # In the second round, a row no longer vouches for a rule that the first has ruled out for it.
    for _ in range(2):
        likely = {row: _likeliest(row, likely) for row in likely}
    return [_common_amounts(list(likely[row])) for row in rows]


def _row_of(criterion: Mapping[str, Any]) -> _Row:
    """Return a criterion with every way in which its office may have stated its settings.

    With 50 standard points, `each: 1` may have been “1” or “2%”, and `most: 3` “3” or “6%”. That makes four ways.
    """
    require_type(criterion, Mapping, "criteria")
    wording = " ".join(str(criterion.get("wording") or "").split()).rstrip(".")
    settings = with_default_settings(criterion.get("with") or {})
    settings.pop(TARGET, None)  # criteria with different targets can still share a rule
    # A criterion that stores a per cent has kept what was typed, so nothing is guessed for it.
    has_percent = any(percent_of(settings.get(name)) is not None for name in AMOUNT_SETTINGS)
    points = _number(criterion.get("points")) or Fraction()
    alternatives = []
    for name, value in settings.items():
        texts = [str(value)]
        if (percent := percent_of(value)) is not None:
            texts = [f"{exact_text(percent)}%"]
        elif name in AMOUNT_SETTINGS and (amount := _number(value)) is not None:
            texts = [unambiguous_text(amount)]
            # A third of the points, say, cannot have been typed as a per cent.
            if points and not has_percent and decimal_places(amount / points) is not None:
                texts.append(f"{exact_text(100 * amount / points)}%")
        alternatives.append([(name, text) for text in texts])
    return _Row(points, wording, frozenset(map(frozenset, product(*alternatives))), has_percent)


def _number(value: object) -> Fraction | None:
    try:
        return number_of(value)
    except NoSentenceError:
        return None


def _likeliest(row: _Row, likely: Mapping[_Row, frozenset[Rule]]) -> frozenset[Rule]:
    """Return those rules of *row* that have the best evidence; *likely* has the rules still possible for each row.

    The evidence, strongest first: a row with other points but the same wording can have the rule too; the wording
    names its amounts; rows that can have it share a paragraph with this one. All rules that tie are kept.
    """
    if len(row.rules) == 1:
        return row.rules
    # Only a row with other standard points can tell “1 point” from “2 %”.
    others = [other for other in likely if other.points != row.points and not other.has_percent]
    worded = _amounts_in(row.wording)
    evidence = {}
    for rule in row.rules:
        wordings = [other.wording for other in others if rule in likely[other]]
        # A row may add a sentence of its own to the paragraph of the others.
        with_paragraph = sum(1 for wording in wordings if wording and wording in row.wording)
        evidence[rule] = (row.wording in wordings, len(rule & worded), with_paragraph)
    best = max(evidence.values())
    return frozenset(rule for rule in row.rules if evidence[rule] == best)


def _amounts_in(wording: str) -> set[tuple[str, str]]:
    """Return what an office's words may state as `each` and as `most`."""
    amounts = set()
    for amount in re.finditer(_AMOUNT, wording, re.IGNORECASE):
        if amount["cap"] or amount["verb"] or amount["points"]:
            number = Fraction(amount["number"].replace(",", "."))
            text = f"{exact_text(number)}%" if amount["sign"] else unambiguous_text(number)
            amounts.add((MOST_SETTING if amount["cap"] else EACH_SETTING, text))
    return amounts


def _common_amounts(rules: Sequence[Rule]) -> dict[str, str]:
    """Return the amounts on which all *rules* agree."""
    common = dict(frozenset.intersection(*rules))
    return {name: common[name] for name in AMOUNT_SETTINGS if name in common}
