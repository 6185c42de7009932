"""A covenant from a list of criteria."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Any, Literal

from covenant_rules import model
from covenant_rules.compiler.lone_criterion import Declarer, on_usual_terms
from covenant_rules.rules.registry import Registry, registry_for
from covenant_rules.text.arguments import expect
from covenant_rules.text.language import Text, word
from covenant_rules.text.names import key_text


def covenant_of(
    title: str | Text,
    criteria: Iterable[model.Criterion],
    *,
    combine: model.Combine | Literal["sum", "mean", "best_of"] | None = None,
    measures: Mapping[str, model.Measure] | None = None,
    registry: Registry | None = None,
    **terms: Any,
) -> model.Covenant:
    """Return a covenant that adds up *criteria*, on the usual terms.

    The total is rounded half up to two decimals, equal totals share a rank, and a missing figure leaves a range.

    Unless `from_` names it, a criterion's only figure is reported under the criterion's id. Several figures are
    called `ID_PARAMETER`, after the parameters of its rules. A ready criterion takes its sector's figures.

    A figure has the unit and the limits that its rule declares. Where a rule takes any number or count, as
    `core.achievement` does, the figure has no useful upper limit: declare it in *measures*, so that 950 % is refused.

    Args:
        title: what papers call the covenant.
        criteria: what is scored. They stand in one content, whose id is "A".
        combine: "mean" takes the mean of the criteria by their `weight`, and "best_of" the best of them,
            instead of their sum. They must then all have the same points.
        measures: the figures that you declare yourself, by id.
        registry: the rules that may be named, as for `load`.
        terms: other fields of `model.Covenant`, such as `limits`. By default its id, `covenant`, is
            "covenant", and its `edition` is "1".

    >>> import covenant_rules as cr
    >>> late = cr.Criterion("late", "Late files", 10, rule="core.declining", with_={"each": 2})
    >>> covenant = cr.covenant_of("Covenant of 2026", [late], edition="2026")
    >>> cr.score(cr.load(covenant, reports=[{"unit": "a", "late": 3}]))["a"].total
    Fraction(4, 1)
    """
    if "contents" in terms:
        raise TypeError("`covenant_of` makes one content; for `contents`, build a `model.Covenant`")
    listed = list(criteria)
    for criterion in listed:
        expect(criterion, model.Criterion, "criteria[…]")

    declared = {key_text(name): measure for name, measure in (measures or {}).items()}
    declarer = Declarer(registry_for(*listed, given=registry), declared)
    listed = [declarer.with_own_figures(criterion) for criterion in listed]
    points = _standard_points(listed, combine)
    content = model.Content(
        _content_id(listed), word("ledger.all_criteria"), points, listed, combine
    )
    return on_usual_terms(title, content, declarer.measures, terms)


def _standard_points(criteria: Iterable[model.Criterion], combine: str | None) -> Fraction:
    points = [criterion.points for criterion in criteria]
    if combine not in (model.Combine.MEAN, model.Combine.BEST_OF):
        return sum(points, Fraction(0))
    if len(set(points)) > 1:
        raise ValueError(
            f'with `combine="{combine}"`, give all criteria the same points, such as 100'
        )
    return max(points, default=Fraction(0))


def _content_id(criteria: Iterable[model.Criterion]) -> str:
    """Return an id that no criterion has."""
    taken = set(_ids(criteria))
    name = "A"
    while name in taken:
        name += "A"
    return name


def _ids(criteria: Iterable[model.Criterion]) -> Iterator[str]:
    for criterion in criteria:
        yield criterion.id
        yield from _ids(criterion.criteria or ())
