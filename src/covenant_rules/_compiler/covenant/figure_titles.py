"""The titles of figures that the library declares: a made-up one such as “Reports (late)”, or the rule's own.

A rule's title is only printed. The covenant's text keeps the declared title, so a plugin that gains titles changes
neither a digest nor how a cell is read.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

from attrs import evolve, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.formula.quantity import Measure, declared_title
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.formula.units_of_measure import last_brackets, title_scale


@frozen
class _TitledFigure:
    """A measure, a criterion that reads it, and the title that the rule gives it."""

    measure: Measure
    criterion: Criterion
    title: Text


def implied_title(criterion_id: str, criterion_title: Text, figure: str) -> Text:
    """Return a figure's title, such as "Revenue (actual)"; one with its criterion's id has just that one's title."""
    if figure == criterion_id:
        return criterion_title
    return Text.same("{} ({})").filled(criterion_title, figure.removeprefix(f"{criterion_id}_"))


def is_implied_title(measure: Measure, criterion_id: str, criterion_title: Text) -> bool:
    """Say whether *measure* has a title that the library makes up, such as "Revenue (actual)" or its bare id."""
    made_up = (
        implied_title(criterion_id, criterion_title, measure.id),
        Text.same("{} ({})").filled(criterion_title, measure.id),  # of a reported setting
        Text.same(measure.id),  # under a criterion that is scored alone
    )
    return declared_title(measure) in made_up


def retitled_measures(
    criteria: Iterable[Criterion], measures: Mapping[str, Measure]
) -> dict[str, Measure]:
    """Return those of *measures* that a rule titles, by id, each with the title to print."""
    figures = {
        figure.measure.id: figure
        for figure in _titled_figures(criteria, measures)
        if _awaits_title(figure.measure, figure.criterion)
    }
    if not figures:
        return {}
    titles = {name: figures.get(name, measure).title for name, measure in measures.items()}
    # The criterion's title tells apart two criteria with one rule, and may say that it counts in millions.
    for name in _misleading(figures, titles):
        figure = figures[name]
        titles[name] = Text.same("{} ({})").filled(figure.criterion.title, figure.title)
    # Where that is not enough, as for four quarters with one title, the declared titles stay.
    for name in _misleading(figures, titles):
        del figures[name]
    return {
        name: evolve(figure.measure, title=titles[name], _declared_title=figure.measure.title)
        for name, figure in figures.items()
    }


def titles_with_unused_scale(
    criteria: Iterable[Criterion], measures: Mapping[str, Measure]
) -> dict[str, Text]:
    """Return, by measure, each rule's title such as “Số thu (triệu đồng)” whose scale its cells are not read in."""
    titles = {}
    for figure in _titled_figures(criteria, measures):
        measure, criterion = figure.measure, figure.criterion
        if title_scale(figure.title.vi) in (1, title_scale(measure.title.vi)):
            continue
        # An author who declares “Số thu (đồng)” has chosen the scale, as one may for a rule of ratios.
        is_declared = not is_implied_title(measure, criterion.id, criterion.title)
        if not (is_declared and last_brackets(measure.title.vi)):
            titles[measure.id] = figure.title
    return titles


def _misleading(figures: Mapping[str, _TitledFigure], titles: Mapping[str, Text]) -> list[str]:
    """Return the *figures* whose new title is also another's, or states another scale than its cells are read in."""
    uses = Counter(key for title in titles.values() for key in _keys_of(title))
    names = []
    for name, figure in figures.items():
        is_repeated = any(uses[key] > 1 for key in _keys_of(titles[name]))
        if is_repeated or title_scale(titles[name].vi) != title_scale(figure.measure.title.vi):
            names.append(name)
    return names


def _titled_figures(
    criteria: Iterable[Criterion], measures: Mapping[str, Measure]
) -> Iterator[_TitledFigure]:
    """Yield each measure that fills a parameter with a title."""
    for criterion in criteria:
        for line in criterion.lines:
            for parameter in line.rule.parameters:
                if parameter.title is None:
                    continue
                value = line.bound.get(parameter.name)
                if parameter.name in line.sources:
                    value = line.sources[parameter.name].node
                measure = measures.get(value.name) if isinstance(value, Symbol) else None
                if measure:
                    yield _TitledFigure(measure, criterion, parameter.title)


def _awaits_title(measure: Measure, criterion: Criterion) -> bool:
    # A criterion's only figure has the criterion's title, which may state its unit: “Trồng rừng (ha)”.
    states_unit = measure.title == criterion.title and last_brackets(measure.title.vi)
    return not states_unit and is_implied_title(measure, criterion.id, criterion.title)


def _keys_of(title: Text) -> set[str]:
    return {name_key(title.vi), name_key(title.en)}
