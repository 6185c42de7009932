"""`like:` in a criterion: it is scored as an earlier criterion is, from measures of its own.

With `like: "1.1"` and `from: {late: late_q2}`, it gets the rules of 1.1, which read `late_q2` in place of `late`.
Everything here works on criteria as they were written, before they are compiled.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve, field, fields, frozen

from covenant_rules._common.language import exact_text
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.covenant.figures import measures_in
from covenant_rules._compiler.documents.problems import PathKey, Places, Problems
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.terms import ALWAYS, Combine
from covenant_rules._engine.model.values import Plain, Scalar

UNKNOWN_MEASURE = "E230"
_GROUP_KEYS = tuple(map(str, Combine))  # `sum`, `mean` and `best_of`, under which lines are nested


def copy_criterion(
    original: shapes.Criterion, shape: shapes.Criterion, path: PathKey, problems: Problems
) -> shapes.Criterion:
    """Return a copy of *original* with the measures of *shape*, and with every other key that *shape* writes."""
    # Only a measure can replace another. A list or a mapping becomes "", which is later refused as unknown.
    new_names = {
        old: new.text if isinstance(new, Scalar) else "" for old, new in (shape.from_ or {}).items()
    }
    # In old records a setting kept the original's measure, if that also stood under a `from`.
    kept = _evidence_measures(original) if undone("copies-read-their-own") else set()
    renamer = _Renamer(new_names, kept, original.id, shape.id)
    # The wording and the documents speak of the original's topic, and a copy may take over when its dates end.
    copy = evolve(renamer.criterion(original), wording=None, documents=None, valid=ALWAYS)
    if shape.rule or shape.lines:  # its own rule does not rest on the original's source
        copy = evolve(copy, use=None, indicator=None)
    for old in new_names.keys() - renamer.replaced:
        problems.add(UNKNOWN_MEASURE, (*path, "from", old), key=True, measure=old)
    # Each key that *shape* writes replaces the copy's, except `like` and `from`, which were applied above.
    own_values = {
        attribute.name: value
        for attribute in fields(shapes.Criterion)
        if (value := getattr(shape, attribute.name)) != attribute.default
        and attribute.name not in ("like", "from_")
    }
    return evolve(copy, **own_values)


def _evidence_measures(criterion: shapes.Criterion) -> set[str]:
    """Return the measures that *criterion* and its lines name under `from`."""
    mappings = [criterion.from_, *(line.from_ for line in _walk_lines(criterion.lines))]
    return set(measures_in([source for mapping in mappings for source in (mapping or {}).values()]))


def _walk_lines(lines: Sequence[shapes.Line] | None) -> Iterator[shapes.Line]:
    for line in lines or ():
        yield line
        for group in _GROUP_KEYS:
            yield from _walk_lines(getattr(line, group))


@frozen
class _Renamer:
    """Replaces the measures of a criterion by their *new_names*, and notes the old ones that it has *replaced*.

    A setting that names one of *kept_in_settings* stays as it is.
    """

    new_names: dict[str, str]
    kept_in_settings: set[str]
    original_id: str
    copy_id: str
    replaced: set[str] = field(factory=set)

    def criterion(self, criterion: shapes.Criterion) -> shapes.Criterion:
        indicator = criterion.indicator
        return evolve(
            criterion,
            lines=None if criterion.lines is None else tuple(map(self._line, criterion.lines)),
            from_=self._sources(criterion.from_),
            with_=self._settings(criterion.with_),
            indicator=indicator and evolve(indicator, figure=self._source(indicator.figure)),
        )

    def _line(self, line: shapes.Line) -> shapes.Line:
        """Return a line, or a group with all lines inside it, with its measures renamed."""
        groups: dict[str, Any] = {}
        for key in _GROUP_KEYS:
            members = getattr(line, key)
            groups[key] = tuple(map(self._line, members)) if members else None
        from_, with_ = self._sources(line.from_), self._settings(line.with_)
        # A condition on the original's first line, `1.1/1`, becomes one on the copy's, `1.2/1`.
        only_if = line.only_if
        if only_if is not None and only_if.startswith(f"{self.original_id}/"):
            only_if = self.copy_id + only_if.removeprefix(self.original_id)
        return evolve(line, from_=from_, with_=with_, only_if=only_if, **groups)

    def _sources(self, sources: dict[str, Plain] | None) -> dict[str, Plain] | None:
        return sources and {name: self._source(value) for name, value in sources.items()}

    def _settings(self, settings: dict[str, Plain] | None) -> dict[str, Plain] | None:
        return settings and {name: self._setting(value) for name, value in settings.items()}

    def _setting(self, value: Plain) -> Plain:
        """Rename the measure in a setting such as `{from: planned}`."""
        if not isinstance(value, dict) or list(value) != ["from"]:
            return value
        is_kept = isinstance(value["from"], Scalar) and value["from"].text in self.kept_in_settings
        return value if is_kept else self._source(value)

    def _source(self, value: Plain) -> Plain:
        """Return a source, such as `late` or `{mean: [a, b]}`, with each measure in it renamed."""
        if isinstance(value, Scalar):
            self.replaced.update({value.text} & self.new_names.keys())
            return Scalar(self.new_names.get(value.text, value.text))
        if isinstance(value, list):
            return [self._source(item) for item in value]
        renamed = {key: self._source(inner) for key, inner in value.items()}
        weights = value.get("sum")
        if isinstance(weights, dict):  # the keys of a weighted sum are measures
            self.replaced.update(weights.keys() & self.new_names.keys())
            renamed["sum"] = self._weights(weights)
        return renamed

    def _weights(self, weights: dict[str, Plain]) -> dict[str, Plain]:
        """Return the weights of a sum by the new names; where `b` replaces `a`, `{a: 1, b: 2}` becomes `{b: 3}`."""
        renamed: dict[str, Plain] = {}
        for old, weight in weights.items():
            new = self.new_names.get(old, old)
            if new in renamed and not undone("copies-read-their-own"):
                renamed[new] = _sum_of(renamed[new], weight)
            else:
                renamed[new] = weight
        return renamed


def _sum_of(*weights: Plain) -> Scalar:
    # A weight that is no number has its error at the original.
    unreported = Problems(Places("", ()))
    numbers = [unreported.number(weight, ()) for weight in weights]
    total = sum(filter(None, numbers), Fraction(0))
    # Older records read a long sum as a printed float, so 0.7000000000000003 became 0.7.
    if undone("computed-weight-is-its-fraction"):
        return Scalar(exact_text(total))
    return Scalar(unambiguous_text(total))
