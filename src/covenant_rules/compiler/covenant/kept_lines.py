"""A cache of the compiled lines of ready criteria, which serves every bloc that names one with `use`.

A *way* to use a ready criterion is a set of settings, without the target's number. Its lines are compiled once, in an
empty scope and under a stand-in id and path. *Placing* them gives them the id, the points and the target of one use,
and proves their limits again. A use that would get any diagnostic is left to the ordinary compiler, which reports it.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.compiled.bloc import Filling
from covenant_rules.compiled.covenant import Criterion, Line, Source
from covenant_rules.compiled.no_work import line_formula
from covenant_rules.compiled.setting_units import Setting
from covenant_rules.compiled.switches import Role, split_variable_name, switch_symbol
from covenant_rules.compiler.covenant.lines import LineScope, prove_limits
from covenant_rules.compiler.covenant.ready import expand, find_ready, title_of
from covenant_rules.compiler.documents.problems import PathKey, Places, Problems
from covenant_rules.formula.tree import Constant, Symbol
from covenant_rules.model import covenant as shapes
from covenant_rules.model.terms import REGISTERED, Combine
from covenant_rules.model.values import Scalar
from covenant_rules.rules.indicators import TARGET
from covenant_rules.rules.ready import Kind, Ready, common_setting_name
from covenant_rules.rules.rule import POINTS_SETTING
from covenant_rules.text.language import Text
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import is_replay

if TYPE_CHECKING:
    from covenant_rules.compiler.covenant.slot_rules import SlotRule
    from covenant_rules.rules.sector import LoadedSector

MAX_WAYS = 64  # in which one ready criterion is kept
# These stand for the id and the path of the criterion or slot. No file can hold the character.
_ANY_ID = "\0"
_ANY_PATH: PathKey = (_ANY_ID,)
# With any of these keys, a use has lines or figures of its own.
_OWN_KEYS = ("rule", "from_", "round_to", "lines", "combine", "indicator")
_OWN_KEYS_OF_A_CRITERION = ("graded", "like", "registered")

Shape = shapes.Criterion | shapes.Filling


@frozen
class _Use:
    """One use of a ready criterion, written in *shape* for the criterion or slot *of*; *rule* is the slot's."""

    shape: Shape
    of: shapes.Criterion | Criterion
    rule: SlotRule | None
    path: PathKey
    scope: LineScope


@frozen
class _KeptLine:
    """A compiled *line*, as the definition has *written* it, with the names of the settings that take the target."""

    line: Line
    written: shapes.Line
    targets: frozenset[str]

    def placed(
        self, of: shapes.Criterion | Criterion, title: Text, target: Scalar | None, scope: LineScope
    ) -> Line | None:
        """Return a copy of the cached line for the criterion or slot *of*, with its id, its points and its *target*.

        None means that *target* is no valid number. Problems are added to *scope*.
        """
        line = self.line
        line_id = line.id.replace(_ANY_ID, of.id)
        bound = dict(line.bound)
        del bound[POINTS_SETTING]  # it does not count among the fixed settings, and is added below
        for name, node in line.bound.items():
            if name in self.targets and target is not None and target.text != REGISTERED:
                # This use writes a number as its target, which replaces the cached one.
                assert isinstance(node, Constant | Symbol)
                setting = Setting(line.rule, name, line.bound)
                number = scope.number(target.text, node.quantity, (), setting, line.sources)
                if number is None:
                    return None
                bound[name] = Constant(number, node.quantity)
            elif name in self.targets or _is_registered(node):
                # A target that units register is a variable, which is named after its line.
                assert isinstance(node, Constant | Symbol)
                bound[name] = switch_symbol(Role.TARGET, line_id, name, quantity=node.quantity)
        fixed = {name: node.value for name, node in bound.items() if isinstance(node, Constant)}

        # A line without points of its own has the criterion's. New numbers need a new formula and a new proof.
        points = of.points if self.written.points is None else line.points
        bound[POINTS_SETTING] = Constant(points)
        formula = line_formula(line.rule, line.sources, bound, line.work)
        prove_limits(line.rule, formula, line.effect, points, (), scope.problems)
        return Line(
            line_id,
            self.written.title or title,
            line.rule,
            line.effect,
            formula,
            points,
            when_missing=line.when_missing,
            when_invalid=line.when_invalid,
            at_most=line.at_most,
            only_if=line.only_if,
            weight=line.weight,
            valid=line.valid,
            sources=line.sources,
            settings=fixed,
            bound=bound,
            made_of=(line.rule, line.sources, fixed, bound, points),
            work=line.work,
            is_of_indicator=line.is_of_indicator,
        )


@frozen
class _KeptLines:
    """The *lines* of one way to use a ready criterion, and what compiling them added to an empty *scope*."""

    lines: Sequence[_KeptLine]
    combine: Combine
    ready: Ready
    scope: LineScope

    def suits(self, scope: LineScope) -> bool:
        """Say whether these lines fit the covenant of *scope*: it must not define any of their figures itself."""
        for name in self.scope.used:
            measure = self.scope.measures.get(name)
            if scope.measures.get(name, measure) is not measure:  # it declares this id anew
                return False
            if name in scope.computed or name in scope.jurors or name in scope.failed:
                return False
        # Nor may it compute the same figure under a title of its own. That title may state a scale, such as
        # millions, and so change how a typed setting is read.
        computed = [figure.source for figure in scope.computed.values()]
        return not computed or not any(source in computed for source in self._sources())

    def _sources(self) -> list[Source]:
        return [source for kept in self.lines for source in kept.line.sources.values()]

    def placed(self, use: _Use, target: Scalar | None) -> Filling | None:
        """Return the lines for *use*, and note in its scope what they use; None if that would give a diagnostic."""
        problems = Problems(self.scope.problems.places)
        quiet = evolve(self.scope, problems=problems)
        title = title_of(use.shape, self.ready)
        lines = [kept.placed(use.of, title or use.of.title, target, quiet) for kept in self.lines]
        if problems.diagnostics:
            return None
        self._copy_to_scope(use)
        return Filling(tuple(filter(None, lines)), title, self.combine, self.ready)

    def _copy_to_scope(self, use: _Use) -> None:
        """Add to the scope of *use* what compiling the lines there would have added: measures, rules and places."""
        scope = use.scope
        path = use.path
        find_ready(self.ready.id, Kind.CRITERION, (*path, "use"), scope)
        for name, measure in self.scope.measures.items():
            scope.measures.setdefault(name, measure)
        scope.used.update(self.scope.used)
        scope.rules_and_profiles.update(self.scope.rules_and_profiles)
        places = scope.problems.places
        kept_places = self.scope.problems.places
        # The first step of each kept path is the stand-in, which the real path replaces.
        for line_id, place in kept_places.items.items():
            places.items[line_id.replace(_ANY_ID, use.of.id)] = path + place[1:]
        for place, written in kept_places.aliases.items():
            places.aliases[path + place[1:]] = path + written[1:]


@frozen
class _Way:
    """An entry of the cache, valid for these *sectors*; *lines* is None if this way cannot be cached."""

    lines: _KeptLines | None
    sectors: Mapping[str, LoadedSector | None]


def kept_lines(
    shape: Shape, of: shapes.Criterion | Criterion, path: PathKey, scope: LineScope
) -> Filling | None:
    """Return the lines of the ready criterion that *shape* uses, from the cache, for the criterion or slot *of*.

    None means that *shape* must be compiled by itself, and that nothing was added to *scope*.
    """
    ready = _ready_named(shape, scope)
    # Negative points need an error from the ordinary compiler, and an old record may be compiled otherwise.
    if ready is None or of.points.numerator < 0 or is_replay():
        return None
    slot_rule = of.slot.with_ if isinstance(of, Criterion) and of.slot else None
    use = _Use(shape, of, slot_rule, path, scope)
    written = shape.with_ or {}
    settings = {name: value for name, value in written.items() if isinstance(value, Scalar)}
    if len(settings) < len(written):  # a table or a figure among the settings
        return None

    # The target's number is left out of the key, so that uses with different targets share one entry.
    target_key = _key_of_target(settings, ready, slot_rule)
    cache_key = _cache_key(use, ready, {**settings, target_key: None})
    cache = _ways(ready)
    way = cache.get(cache_key)
    # Compile if there is no entry, or if it was made with a registry that has other sectors under these names.
    if way is None or any(
        scope.registry.sector(name) is not sector for name, sector in way.sectors.items()
    ):
        way = _compile(use, ready, target_key)
        if way is None:
            return None
        if len(cache) >= MAX_WAYS:
            cache.clear()
        cache[cache_key] = way
    if way.lines is None or not way.lines.suits(scope):
        return None
    return way.lines.placed(use, settings.get(target_key))


@once_per_value
def _ways(_ready: Ready) -> dict[Hashable, _Way]:
    """Return the cache of a ready criterion. Its entries never change, so threads may share it."""
    return {}


def _ready_named(shape: Shape, scope: LineScope) -> Ready | None:
    """Return the ready criterion that *shape* uses, if it adds nothing but settings to it."""
    if shape.use is None:
        return None
    keys: tuple[str, ...] = _OWN_KEYS
    if isinstance(shape, shapes.Criterion):
        keys += _OWN_KEYS_OF_A_CRITERION
    if any(getattr(shape, key) is not None for key in keys):
        return None
    sector = scope.registry.sector(shape.use.partition(".")[0])
    ready = None if sector is None else sector.ready.get(shape.use)
    return ready if ready is not None and ready.kind == Kind.CRITERION else None


def _key_of_target(settings: Mapping[str, Scalar], ready: Ready, rule: SlotRule | None) -> str:
    """Return the name of the setting that is the target, such as `target` or `ceiling`, or "".

    It is "" too if the slot's *rule* fixes the target, or for a target of 0, which may need other lines.
    """
    if rule is not None and rule.get(TARGET, REGISTERED) != REGISTERED:
        return ""
    for name, value in settings.items():
        if common_setting_name(ready, name) == TARGET and value.text != "0":
            return name
    return ""


def _cache_key(use: _Use, ready: Ready, settings: Mapping[str, Scalar | None]) -> Hashable:
    """Return all that the lines of *ready* depend on."""
    return (
        type(use.shape),
        None if use.rule is None else tuple(use.rule.items()),
        tuple(settings.items()),
        ready.points is None or ready.points == use.of.points,
        use.of.not_applicable,
        use.shape.when_missing or use.scope.when_missing,
        use.shape.when_invalid or use.scope.when_invalid,
    )


def _compile(use: _Use, ready: Ready, target_key: str) -> _Way | None:
    """Compile the lines of *use* in an empty scope, and return them as an entry for the cache.

    An entry without lines remembers that they cannot be reused. None means that compiling found a problem; this is
    not remembered, since another target may not have it.
    """
    scope = LineScope(
        use.scope.registry,
        Problems(Places("", ())),
        ready={ready.id: ready},
        when_missing=use.scope.when_missing,
        when_invalid=use.scope.when_invalid,
    )
    settings = dict(use.shape.with_ or {})
    if target_key:
        # Equal values of a file are one object. A fresh copy lets `is` find where the target ends up.
        settings[target_key] = evolve(settings[target_key])
    shape = evolve(use.shape, with_=settings)
    of = Criterion(_ANY_ID, use.of.title, use.of.points, not_applicable=use.of.not_applicable)
    expanded = expand(shape, of.points, _ANY_PATH, scope, use.rule, of.id)  # type: ignore[type-var]
    if expanded is None:
        return None
    shape, fitted_ready = expanded
    items = scope.lines(shape, of, _ANY_PATH)
    if scope.problems.diagnostics or fitted_ready is None:
        return None

    # The entry is valid only as long as the sectors of its measures and rules stay the same.
    sectors = _sectors_used(scope)
    lines = _lines_to_keep(items, shape.lines or (), settings.get(target_key))
    if lines is None or scope.computed or not _is_target_replaceable(lines, target_key, scope):
        return _Way(lines=None, sectors=sectors)
    return _Way(_KeptLines(lines, shape.combine or Combine.SUM, fitted_ready, scope), sectors)


def _sectors_used(scope: LineScope) -> dict[str, LoadedSector | None]:
    """Return by id the core, and the sector of each measure, rule and profile that was used in *scope*."""
    names = {"core", *scope.used, *scope.rules_and_profiles}
    sector_ids = {name.partition(".")[0] for name in names}
    return {sector: scope.registry.sector(sector) for sector in sector_ids}


def _lines_to_keep(
    items: Sequence[object], written_lines: Sequence[shapes.Line], target: object
) -> list[_KeptLine] | None:
    """Return the compiled *items* as lines for the cache; None if one of them cannot be reused.

    Each notes which of its settings hold the *target*, so that a later use can put its own there.
    """
    lines = []
    for line, written in zip(items, written_lines, strict=True):
        if not isinstance(line, Line) or not _can_be_placed(line):
            return None
        takers = frozenset(name for name, value in (written.with_ or {}).items() if value is target)
        lines.append(_KeptLine(line, written, takers))
    return lines


def _is_target_replaceable(lines: Sequence[_KeptLine], target_key: str, scope: LineScope) -> bool:
    """Say whether the target went only into settings of the *lines*, where a later use can put its own.

    Each place that got the target left an alias in *scope*. If there are more of them than those settings, the target
    is also in a table, a cap or a figure.
    """
    aliases = list(scope.problems.places.aliases.values())
    target_uses = aliases.count((*_ANY_PATH, "with", target_key))
    return target_uses == sum(len(line.targets) for line in lines)


def _can_be_placed(line: Line) -> bool:
    """Say whether *line* can take other points and targets: not with `round_to`, nor if they limit what is reported."""
    return line.round_to is None and not any(figure.within for figure in line.rule.evidence)


def _is_registered(node: object) -> bool:
    return isinstance(node, Symbol) and split_variable_name(node.name)[0] is Role.TARGET
