"""Measures that a rule computes (`rule:` in a measure), and the order in which measures can be declared."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.covenant.operands import Combination, without_inner_caps
from covenant_rules._engine.compiled.covenant import Computed, Effect, Line, Source
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.interval import NOTHING
from covenant_rules._engine.formula.labels import FigureLabel
from covenant_rules._engine.formula.quantity import ANY, SWITCH, Measure, Quantity, Unit
from covenant_rules._engine.formula.tree import Apply, Node, Op, Symbol
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.plain_converters import to_plain
from covenant_rules._engine.model.terms import REGISTERED, Unknown
from covenant_rules._engine.model.values import Plain, Scalar
from covenant_rules._engine.rules.figures import check_figure
from covenant_rules._engine.rules.rule import POINTS_SETTING, Rule, bind_rule

# `lines` imports this module too, since a rule's source may be a measure that another rule computes.
lazy from covenant_rules._compiler.covenant.lines import Settings, settings_of, sources_of
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._compiler.documents.problems import PathKey, Problems

NO_LEVEL_NAMES = "E231"
LOW_ABOVE_HIGH = "E233"
MISSING_EVIDENCE = "E242"
MISSING_SETTING = "E246"
CYCLE = "E262"
NOT_REGISTERED = "E266"
OTHER_RESULT = "E271"
MAY_DIVIDE_BY_ZERO = "E340"
NAMED_VALUES = (Unit.YES_NO, Unit.LEVEL)
# In a source these keys hold numbers and words, never measures.
NO_MEASURES = ("bloc", "if_zero", "low", "high")


def in_working_order(measures: Mapping[str, shapes.Measure], scope: LineScope) -> Iterator[str]:
    """Yield the ids of *measures* as written, but each after those that it is computed from.

    Measures that are computed from each other in a cycle are reported, noted as failed, and left out.
    """
    pending: dict[str, list[str]] = {}  # each measure that is still to come, with its inputs
    for name, shape in measures.items():
        inputs = measures_in(_written_sources(shape))
        # An id that a sector or a list of tasks has too means theirs until it is declared here.
        pending[name] = [other for other in inputs if other in measures and not scope.knows(other)]
    while pending:
        count_before = len(pending)
        for name in list(pending):
            if pending.keys().isdisjoint(pending[name]):
                del pending[name]
                yield name
        if len(pending) == count_before:  # every measure waits for another
            cycle = _find_cycle(pending)
            scope.problems.add(CYCLE, ("measures", cycle[0]), key=True, cycle=" → ".join(cycle))
            scope.failed.update(cycle)
            for name in set(cycle):
                scope.used.update(pending.pop(name))  # its inputs get no warning as unused


def _written_sources(shape: shapes.Measure | shapes.Line) -> list[Plain]:
    """Return the sources that a measure or a line writes, in its settings and under `from`."""
    sources = [
        setting["from"]
        for setting in (shape.with_ or {}).values()
        if isinstance(setting, dict) and "from" in setting
    ]
    has_rule = isinstance(shape, shapes.Line) or shape.rule is not None
    if has_rule and isinstance(shape.from_, dict):  # a source for each parameter
        sources.extend(shape.from_.values())
    elif shape.from_ is not None:  # without a rule, `from` is itself one source
        sources.append(shape.from_)
    return sources


def computed_inputs(shape: shapes.Measure | shapes.Line, scope: LineScope) -> tuple[str, ...]:
    """Return the unit's own computed measures that a measure or a line names, and those that these name in turn."""
    if not scope.computed or undone("computed-counts-as-reported"):
        return ()
    names = set()
    for name in measures_in(_written_sources(shape), of_bloc=False):
        if name in scope.computed:
            names |= {name, *scope.computed_inputs.get(name, ())}
    return tuple(sorted(names))


def measures_in(source: Plain, *, of_bloc: bool = True) -> Iterator[str]:
    """Yield the ids of the measures that a source names, such as `a` and `b` in `{mean: [a, b]}`.

    Without *of_bloc*, those inside a figure of the bloc are left out, such as `a` in `{bloc: mean, of: a}`.
    """
    if isinstance(source, Scalar):
        yield source.text
    elif isinstance(source, list):
        for item in source:
            yield from measures_in(item, of_bloc=of_bloc)
    elif of_bloc or "bloc" not in source:
        for key, inner in source.items():
            if key == "sum" and isinstance(inner, dict):  # weights by measure
                yield from inner
            elif key not in NO_MEASURES:
                yield from measures_in(inner, of_bloc=of_bloc)


def _find_cycle(inputs: Mapping[str, list[str]]) -> list[str]:
    """Return a cycle such as `["a", "b", "a"]`; each measure in *inputs* must have an input that is in it too."""
    chain = [next(iter(inputs))]
    while chain[-1] not in chain[:-1]:
        chain.append(next(name for name in inputs[chain[-1]] if name in inputs))
    return chain[chain.index(chain[-1]) :]


def measure_source(name: str, path: PathKey, scope: LineScope) -> Source | None:
    """Return the measure called *name*, reported or computed, or None with the problem added."""
    if name not in scope.measures and name not in scope.computed and name not in scope.failed:
        # A measure that a sector computes is compiled on its first use.
        sector_measure = scope.registry.measure(name)
        if sector_measure is not None and sector_measure.computed:
            _declare_of_sector(sector_measure, path, scope)
            if name not in scope.computed:
                scope.failed.add(name)
    if name in scope.computed or name in scope.failed:  # a failed one has its error already
        scope.used.add(name)
        return scope.computed[name].source if name in scope.computed else None
    measure = scope.measure(name, path)
    if measure is None:
        return None
    return Source(Symbol(name, measure.quantity), measure.quantity)


def _declare_of_sector(measure: Measure, path: PathKey, scope: LineScope) -> None:
    """Add a measure that a sector computes; what is wrong with it is reported at *path*, where it is used."""
    if measure.id in scope.computing:  # it is needed for its own computation
        cycle = [*scope.computing[scope.computing.index(measure.id) :], measure.id]
        scope.problems.add(CYCLE, path, cycle=" → ".join(cycle))
        return
    # Compile the sector's definition as if the covenant had written it under `measures`.
    quantity = measure.quantity
    definition: Any = to_plain(measure.computed)
    shape = shapes.Measure(
        measure.title,
        quantity.unit,
        names=quantity.names,
        rule=measure.computed["rule"],
        with_=definition.get("with"),
        from_=definition.get("from"),
    )
    inner = evolve(scope, computing=(*scope.computing, measure.id))
    figure = compile_rule_measure(measure.id, shape, path, inner)
    if figure is None:
        return
    # The limits that the sector declares replace those that were proved from the formula.
    proved = figure.source.quantity
    low = proved.low if quantity.low is None else quantity.low
    high = proved.high if quantity.high is None else quantity.high
    with scope.problems.collecting_errors(path):
        source = evolve(figure.source, quantity=proved.within(low, high))
        scope.computed[measure.id] = evolve(figure, source=source)
        scope.computed_inputs[measure.id] = computed_inputs(shape, scope)


def compile_rule_measure(
    name: str, shape: shapes.Measure, path: PathKey, scope: LineScope
) -> Computed | None:
    """Return the figure that the rule of *shape* computes, or None with the problems added."""
    problems = scope.problems
    rule = scope.rule(shape.rule or "", (*path, "rule"))
    if rule is None:
        return None
    declared = _declared_quantity(rule, shape, path, problems)
    if declared is None:
        return None
    ratios_before = len(scope.ratios)
    arguments = _arguments(rule, shape, declared, path, scope)
    if arguments is None:
        return None

    # Put the arguments into the rule, and prove which values the result can take.
    sources, settings = arguments
    formula = bind_rule(rule, {key: source.clamped for key, source in sources.items()}, settings)
    without_caps = None
    if any(source.without_caps is not None for source in sources.values()):
        uncapped = {key: without_inner_caps(source).clamped for key, source in sources.items()}
        without_caps = bind_rule(rule, uncapped, settings)
    quantity = _proved_quantity(rule, Combination(formula, without_caps), declared, path, problems)
    if quantity is not None and quantity.unit not in NAMED_VALUES:
        quantity = _with_limits(quantity, shape, path, problems)
    if quantity is None:
        return None

    # The label marks this part of a larger formula as the figure, with its title.
    label = FigureLabel(vi=shape.title.vi, en=shape.title.en, id=name, quantity=quantity)
    ratios = tuple(scope.ratios[ratios_before:])  # those that compiling its arguments has added
    source = Source(Apply(Op.LABEL, (formula,), label), quantity, ratios, without_caps=without_caps)
    # The rule with its arguments is kept as a line without points, so that accounts can explain it.
    application = Line(
        name,
        shape.title,
        rule,
        Effect.AWARD,
        formula,
        points=NOTHING,
        when_missing=Unknown.PENDING,
        sources=sources,
        bound=settings,
    )
    return Computed(name, shape.title, source, application)


def _declared_quantity(
    rule: Rule, shape: shapes.Measure, path: PathKey, problems: Problems
) -> Quantity | None:
    """Return the values that the measure may take, or None if its `unit` or `names` contradict its rule's result.

    A rule that declares no result gives points, or the measure's own unit. Levels need names from one of the two.
    """
    result = rule.reading.result or Quantity(shape.unit or Unit.POINTS)
    if shape.unit is not None and shape.unit is not result.unit:
        wanted = Quantity(shape.unit).name
        at = (*path, "unit")
        problems.add(OTHER_RESULT, at, rule=rule.id, found=result.name, wanted=wanted, name="unit")
        return None
    if result.unit in NAMED_VALUES:  # yes or no, and levels, have no limits to write
        problems.add_keys_without_effect(shape, ("low", "high"), path, "idle_limits")
    if result.unit is not Unit.LEVEL:
        problems.add_keys_without_effect(shape, ("names",), path, "idle_names")
        return SWITCH if result.unit is Unit.YES_NO else result

    # The result is a level. If the measure and the rule both name the levels, they must agree.
    names = Quantity(Unit.LEVEL, names=tuple(shape.names)).names or result.names
    if result.names and names != result.names:
        problems.add(
            OTHER_RESULT,
            (*path, "names"),
            rule=rule.id,
            found=", ".join(result.names),
            wanted=", ".join(names),
            name="names",
        )
        return None
    if not names:
        problems.add(NO_LEVEL_NAMES, path, key=True)
        return None
    return Quantity(Unit.LEVEL, 0, len(names) - 1, names=names)


def _arguments(
    rule: Rule, shape: shapes.Measure, declared: Quantity, path: PathKey, scope: LineScope
) -> tuple[dict[str, Source], Settings] | None:
    """Compile a measure's `from` and `with` into the sources and the settings of its *rule*."""
    problems = scope.problems
    evidence = {} if shape.from_ is None else shape.from_
    if not isinstance(evidence, dict):
        names = ", ".join(parameter.name for parameter in rule.evidence)
        problems.add(MISSING_EVIDENCE, (*path, "from"), key=True, rule=rule.id, names=names or "…")
        return None
    # Units register numbers for lines only, so no setting of a measure can be left to them.
    written = dict(shape.with_ or {})
    for name, value in written.items():
        if isinstance(value, Scalar) and value.text == REGISTERED:
            problems.add(NOT_REGISTERED, (*path, "with", name), name=name)
            return None
    # A measure has no standard points. If its rule needs some, they stand among the settings.
    standard: Node | None = tree.ONE
    if rule.takes_points:
        points = written.pop(POINTS_SETTING, None)
        standard = _standard_points(rule, points, declared, path, problems)
    # If the rule only looks its result up, the table holds values of this measure; else any numbers.
    table_values = declared if _is_lookup(rule) else ANY
    sources = sources_of(rule, evidence, path, scope)
    table_scope = evolve(scope, table_gives=table_values)
    # A computed figure belongs to no line.
    settings = settings_of(rule, written, sources, line_id="", path=path, scope=table_scope)
    if sources is None or settings is None or standard is None:
        return None
    return sources, {**settings, POINTS_SETTING: standard}


def _standard_points(
    rule: Rule, written: Plain | None, declared: Quantity, path: PathKey, problems: Problems
) -> Node | None:
    """Return the standard points of a rule that takes some; a measure writes them among its settings."""
    if written is not None:
        points = problems.number(written, (*path, "with", POINTS_SETTING))
        return None if points is None else tree.constant(points)
    if declared.unit is Unit.YES_NO:
        return tree.ONE  # full points are a yes
    at = problems.places.path_of_first_key(path, "with", "rule")
    problems.add(MISSING_SETTING, at, key=True, rule=rule.id, name=POINTS_SETTING)
    return None


def _is_lookup(rule: Rule) -> bool:
    """Say whether the result of *rule* is what its table holds."""
    formulas = rule.reading.formulas.values()
    return all(isinstance(formula, Apply) and formula.op is Op.TABLE for formula in formulas)


def _proved_quantity(
    rule: Rule, figure: Combination, declared: Quantity, path: PathKey, problems: Problems
) -> Quantity | None:
    """Return the values that *figure* takes, or None with the problem added where they are not as declared."""
    formula = figure.node
    at = problems.places.path_of_first_key(path, "with", "rule")
    try:
        limits = figure.limits
    except CovenantError as error:  # the range of some divisor includes 0
        cause = error.diagnostics[0].values
        problems.add(
            MAY_DIVIDE_BY_ZERO, at, key=True, divisor=cause["divisor"], range=cause["range"]
        )
        return None
    problem = check_figure(rule.id, formula, declared, problems.places.of(at, key=True))
    if problem is not None:
        problems.diagnostics.append(problem)
        return None
    if declared.unit in NAMED_VALUES:  # yes or no, and levels, have no open limits
        return declared
    # A limit that was not declared is the one that was proved.
    low = limits.low if declared.low is None else declared.low
    high = limits.high if declared.high is None else declared.high
    return Quantity(declared.unit, low, high, decimals=decimals_of(formula))


def _with_limits(
    quantity: Quantity, shape: shapes.Measure, path: PathKey, problems: Problems
) -> Quantity | None:
    """Return *quantity* with the `low` and `high` that the measure writes, or None if they are crossed."""
    ends = {"low": quantity.low, "high": quantity.high}
    for end, text in (("low", shape.low), ("high", shape.high)):
        if text is not None:
            with problems.collecting_errors((*path, end)):
                ends[end] = quantity.read(text)
    low = ends["low"]
    high = ends["high"]
    if low is not None and high is not None and low > high:
        problems.add(LOW_ABOVE_HIGH, path, key=True)
        return None
    return quantity.within(low, high)
