"""A unit's form as JSON, for a program's own page and for the server's route `/api/v1/questions`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import pairwise
from math import gcd, lcm
from typing import Any, Self

from attrs import evolve

from covenant_rules._common.language import Language
from covenant_rules._engine.compiled.bloc import Bloc, shared_covenant
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.quantity import UNBOUNDED_FIGURE, Quantity
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.scoring.value_checks import value_checks
from covenant_rules._load.tabular.vocabulary import Vocabulary
lazy from covenant_rules._load.reports.form_layout import Page

type Json = dict[str, Any]
YES, NO = Fraction(1), Fraction(0)


class Form(tuple["Page", ...]):  # noqa: SLOT001  (a subclass of tuple can have no slots)
    """The pages of one unit's form, as `questions` gives them.

    >>> import covenant_rules as cr
    >>> cr.questions(cr.load("specs/nghe-an/du-thao/2025"), "don-vi-a")[0].content.id
    'A'
    """

    _bloc: Bloc
    _language: Language

    def __new__(cls, pages: Iterable[Page], bloc: Bloc, language: Language) -> Self:
        """Return the *pages* that were laid out for *bloc* in *language*."""
        form = super().__new__(cls, pages)
        form._bloc = bloc
        form._language = language
        return form

    def __reduce__(self) -> tuple[type[Self], tuple[object, ...]]:
        """Let a form be copied and pickled, as a plain tuple of pages can."""
        return type(self), (tuple(self), self._bloc, self._language)

    def to_dict(self) -> dict[str, Any]:
        """Return the `unit`, its `title`, and the `rows` to print, as the route `/api/v1/questions` does.

        Only a figure that the unit may report has a `field`, so no field sets points or is a juror's mark.

        >>> import covenant_rules as cr
        >>> form = cr.questions(cr.load("specs/nghe-an/du-thao/2025"), "don-vi-a").to_dict()
        >>> form["unit"], form["rows"][0]["kind"]
        ('don-vi-a', 'content')
        """
        covenant = self._bloc.covenant
        *content_pages, last_page = self
        name_row, *last_rows = last_page.rows  # every page begins with the unit's name
        rows = [row for page in content_pages for row in page.rows if row.kind != "unit"]
        rows += _figures_among(last_rows)
        rows = [_reserved_for_jurors(row, covenant) for row in rows]
        checked = _checked_values(self._bloc, name_row.unit)
        documents = {criterion.id: criterion.documents for criterion in covenant.criteria}
        return {
            "unit": name_row.unit,
            "title": name_row.title,
            "rows": [_described(row, documents, checked, self._language) for row in rows],
        }


def _reserved_for_jurors(row: Any, covenant: Covenant) -> Any:
    """Return *row*, as a remark if it asks for a juror's mark, since a host forwards every field of a unit."""
    measure, _, _period = row.key.partition("@")
    return evolve(row, kind="remark") if measure in covenant.jurors else row


def _figures_among(last_rows: list[Any]) -> Iterator[Any]:
    """Yield the figures of a form's last page, with their headings, such as one that only a tie-breaker needs.

    The other rows of that page set points or exempt the unit, so no unit may be offered them. Nor is it offered
    the `extra` rows of a `complete` form.
    """
    for above, row in pairwise(last_rows):
        if row.kind == "measure" and not row.extra:
            if above.kind == "section":
                yield above
            yield row


def _checked_values(bloc: Bloc, unit: str) -> dict[str, list[Quantity]]:
    """Return by key what the lines of *unit* demand of a figure beyond its measure, such as a mark's step and limit."""
    covenant = shared_covenant(bloc.covenant, Vocabulary.of(bloc).reporters[unit])
    checked = defaultdict(list)
    for check in value_checks(covenant):
        if isinstance(check.node, Symbol):  # and no formula over several figures
            checked[check.node.name].append(check.quantity)
    return dict(checked)


def _described(
    row: Any,
    documents: Mapping[str, str | None],
    checked: Mapping[str, Sequence[Quantity]],
    language: Language,
) -> Json:
    """Return a row as plain data; only one that asks for a figure has a `field`."""
    field = None
    if row.is_asked:
        allowed = _allowed_values(row.quantity, checked.get(row.key, ()), language)
        field = {"key": row.key, **allowed}
    return {
        "kind": str(row.kind),
        "id": row.number,
        "title": row.title,
        "points": row.points,
        "target": row.target,
        "how": row.how,
        "documents": documents.get(row.number) or "",
        "field": field,
    }


def _allowed_values(quantity: Quantity, checked: Sequence[Quantity], language: Language) -> Json:
    """Return the unit of a figure with its choices, or else with limits that also meet all the *checked* ones."""
    choices = list(quantity.names)
    if quantity.unit == "yes_no":
        choices = [quantity.format(answer, language) for answer in (YES, NO)]
    if choices:
        return {
            "unit": str(quantity.unit),
            "choices": choices,
            "low": None,
            "high": None,
            "step": None,
            "decimals": None,
        }

    highs = [each.high for each in (quantity, *checked) if each.high is not None]
    steps = [each.step for each in (quantity, *checked) if each.step is not None]
    return {
        "unit": str(quantity.unit),
        "choices": [],
        "low": _limit_text(quantity.low, quantity),
        "high": _limit_text(min(highs, default=None), quantity),
        "step": _limit_text(_common_step(steps), quantity),
        "decimals": None if quantity.unit == "date" else quantity.decimals,
    }


def _common_step(steps: Sequence[Fraction]) -> Fraction | None:
    """Return the least multiple of all *steps*; None without any.

    >>> _common_step([Fraction(1, 2), Fraction(3, 4)])
    Fraction(3, 2)
    """
    if not steps:
        return None
    numerator = lcm(*(step.numerator for step in steps))
    return Fraction(numerator, gcd(*(step.denominator for step in steps)))


def _limit_text(limit: Fraction | None, quantity: Quantity) -> str | None:
    """Return a limit as programs write it, such as `0.5`, `25/3` or `2026-12-31`."""
    if limit is None or abs(limit) == UNBOUNDED_FIGURE:
        return None
    text = quantity.format(limit, "en")
    is_mixed_number = "/" in text  # such as `8 1/3`
    return str(limit) if is_mixed_number else text
