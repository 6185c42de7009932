"""Rules: Python functions that were traced into formulas, and proved to keep their limits.

A function is *read* by calling it on symbols. The `Reading` holds its parameters, a formula for each combination of
its choices, and its *promise*: that it gives from 0 to the standard points, at least 0, or any number.
*Evidence* is the parameters that take a unit's figures; the others are settings.
Until a covenant gives a table, its node in the formula holds the name of that setting as its `data`.
"""

from __future__ import annotations

import inspect
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import date
from enum import StrEnum
from fractions import Fraction
from functools import cached_property, lru_cache, partial
from typing import Any, Self, SupportsIndex
lazy import pickle

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, RuleError, diagnostic
from covenant_rules._common.language import Text, word
from covenant_rules._common.semantics import PROVED_GUESSES, REAL_VALUES, undoing
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Exact, Quantity, Unit, to_exact_number
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.reading import (
    EVERY,
    Parameter,
    ParameterKind,
    Reading,
    Yield,
    literal_reading,
    read,
    settings_with_zero,
    signature_of,
)
from covenant_rules._engine.formula.table import Table, coverage
from covenant_rules._engine.formula.tracer.copying import as_declared, is_of_the_library
from covenant_rules._engine.formula.tracer.expression import POINTS_SETTING as POINTS_SETTING  # noqa: PLC0414
from covenant_rules._engine.formula.tracer.expression import SAMPLE_STANDARDS
from covenant_rules._engine.formula.tree import (
    Apply,
    Node,
    Op,
    Symbol,
    amount,
    arrange,
    evaluate,
    working_order,
)
from covenant_rules._engine.formula.words import canonical_text, fingerprint
from covenant_rules._engine.rules.figures import BEYOND_LIMITS, prove_figure
lazy from covenant_rules._engine.formula.structure.parts import proved_formula

UNKNOWN_GAP = "E562"
MAY_DIVIDE_BY_ZERO = "P103"
UNPROVED_LIMIT = "P104"
_UNPROVED = (MAY_DIVIDE_BY_ZERO, UNPROVED_LIMIT, BEYOND_LIMITS)
LARGE_STANDARD = max(SAMPLE_STANDARDS)


class Better(StrEnum):
    """In which direction evidence is better."""

    HIGHER = "higher"
    LOWER = "lower"


@frozen
class Origin:
    """The package that supplied a rule."""

    package: str
    version: str


@frozen(repr=False)
class Rule:
    """A typed function from evidence to points, whose limits are proved.

    Attributes:
        id: `sector.rule`.
        edition: rises whenever the meaning of the rule changes.
        formerly: ids under which older covenants know the rule.
        function: what its author wrote, for the kit alone: scoring never calls it.
        wording: how accounts say its figures, with the names of its numbers in braces.
        terms: how forms say that it scores, with the names of its settings in braces.
    """

    id: str
    title: Text
    reading: Reading
    origin: Origin
    doc: str = ""
    better: Better | None = None
    edition: int = 1
    formerly: tuple[str, ...] = ()
    function: Callable[..., object] | None = field(default=None, eq=False, repr=False)
    wording: Text | None = field(default=None, eq=False, repr=False, kw_only=True)
    terms: Text | None = field(default=None, eq=False, repr=False, kw_only=True)

    def __hash__(self) -> int:
        """Hash the id alone, which tells nearly all rules apart."""
        return hash(self.id)

    def __reduce_ex__(self, protocol: SupportsIndex) -> str | tuple[Any, ...]:
        """Pickle the function apart, so that a worker which cannot find it by its name still gets the formula."""
        if self.function is None:
            return object.__reduce_ex__(self, protocol)
        try:
            function = pickle.dumps(self.function)
        except pickle.PicklingError:  # it comes from a factory or a loop
            function = pickle.dumps(None)
        return _with_function, (evolve(self, function=None), function)

    def __deepcopy__(self, _: object) -> Self:
        """Return the rule itself, which keeps its function."""
        return self

    def __repr__(self) -> str:
        """Show what the rule is called and what it takes, not its formulas."""
        names = [p.name for p in self.evidence]
        names += [f"{p.name}=…" for p in self.parameters if not p.is_evidence]
        return f"<Rule {self.id}@{self.edition}({', '.join(names)}): {self.title.en}>"

    @cached_property
    def fingerprint(self) -> str:
        """The short hash of its formulas: it changes when, and only when, the meaning may have changed."""
        return fingerprint_of(self.reading)

    @cached_property
    def parameters(self) -> tuple[Parameter, ...]:
        """All parameters, in the order of the function."""
        return self.reading.parameters

    @cached_property
    def evidence(self) -> tuple[Parameter, ...]:
        """The parameters that take a unit's figures."""
        return tuple(p for p in self.parameters if p.is_evidence)

    @cached_property
    def settings(self) -> tuple[Parameter, ...]:
        """The parameters that a covenant sets, such as a target, except the standard points."""
        return tuple(p for p in self.parameters if not p.is_evidence and p.name != POINTS_SETTING)

    @cached_property
    def takes_points(self) -> bool:
        """Whether the rule depends on the standard points of its line."""
        return any(p.name == POINTS_SETTING for p in self.parameters)

    @cached_property
    def takes_every_evidence(self) -> bool:
        """Whether the rule takes any number of figures, as `*values`."""
        return any(p.kind is ParameterKind.EVERY_EVIDENCE for p in self.parameters)

    def quantity_of(self, evidence: str) -> Quantity:
        """Return the unit of measure and the limits of the parameter *evidence*; all of `*values` have the same."""
        for parameter in self.evidence:
            if parameter.name == evidence:
                return parameter.quantity
        return self.evidence[0].quantity

    def points(self, /, *evidence: Exact | date, **settings: Exact | date | Table) -> Fraction:
        """Return the exact points for *evidence*; choices, days, levels and answers are given as words.

        Evidence is given by position or by name. A rule with `*values` takes one figure for each column of its table.

        >>> import covenant_rules as cr
        >>> rule = cr.Registry.of()["core.percentage"]
        >>> rule.points(value=80, points=10)
        Fraction(8, 1)

        Raises:
            NumberError: a number is a float or no number, or a setting is outside its limits.
            RuleError: a setting or a piece of evidence is missing or unknown, or fixed points exceed `points`.
        """
        setting_names = [p.name for p in self.parameters if not p.is_evidence]
        evidence_names = [p.name for p in self.evidence]
        if self.takes_every_evidence:
            # `*values` has no names of its own, so its figures go by the columns of the table.
            tables = [value for value in settings.values() if isinstance(value, Table)]
            evidence_names = [column for table in tables for column in table.columns]
        # Evidence that was not given by position must be among the keywords.
        by_keyword = evidence_names[len(evidence) :]
        is_missing = any(name not in settings for name in by_keyword)
        is_unknown = not set(settings) <= {*by_keyword, *setting_names}
        if len(evidence) > len(evidence_names) or is_missing or is_unknown:
            raise _wrong_arguments(self, [*evidence_names, *setting_names])

        # Turn figures and settings into constants, put them into the formula, and compute it.
        figures = [*evidence, *(settings[name] for name in by_keyword)]
        evidence_nodes: dict[str, Node] = {
            name: amount(_number(self.quantity_of(name), value))
            for name, value in zip(evidence_names, figures, strict=True)
        }
        setting_values: dict[str, Node | Table | str] = {}
        for parameter in self.parameters:
            if parameter.is_evidence:
                continue
            value = settings.get(parameter.name, parameter.default)
            if value is None:
                raise _wrong_arguments(self, [*evidence_names, *setting_names])
            setting_values[parameter.name] = (
                value if isinstance(value, Table) else _checked_setting(self, parameter, value)
            )

        earned = evaluate([bind_rule(self, evidence_nodes, setting_values)], {})[0]
        if self.takes_points:
            _check_fixed_points(self, earned, to_exact_number(settings[POINTS_SETTING]))
        return earned


def _with_function(rule: Rule, function: bytes) -> Rule:
    """Return an unpickled *rule* with its pickled *function*, if this process has that function."""
    try:
        return evolve(rule, function=pickle.loads(function))  # noqa: S301  (a part of the pickle that is being read)
    except AttributeError, ImportError:  # a notebook, a main block, or a file loaded by its path
        return rule


def fingerprint_of(reading: Reading) -> str:
    """Return the short hash of all formulas of *reading*."""
    formulas = reading.formulas.items()
    return fingerprint("\n".join(f"{words}\n{canonical_text(node)}" for words, node in formulas))


def _check_fixed_points(rule: Rule, earned: Fraction, standard: Fraction) -> None:
    """Refuse a result beyond the *standard*, such as a fixed 3 points in a criterion of 2.

    In a covenant the proof of the line does this, but a rule that is called directly has no line. Only a rule with
    such fixed points is refused; any other may give too many, as for a figure beyond its limits.
    """
    result = Interval.point(earned)
    fits = fits_declared_result(rule.reading.promise, result, standard)
    if not fits and needs_enough_points(rule):
        advice = word("calls.fixed_points").filled()
        raise RuleError(
            diagnostic("E341", rule=rule.id, range=result, standard=standard, own_help=advice)
        )


def _wrong_arguments(rule: Rule, names: list[str]) -> RuleError:
    return RuleError(diagnostic("P130", rule=rule.id, settings=", ".join(names)))


def _number(quantity: Quantity, value: object) -> Fraction:
    """Return the exact number that *value* is; a day, a named level and an answer may be words."""
    if isinstance(value, date) and quantity.unit is Unit.DATE:
        return Fraction(value.toordinal())
    if isinstance(value, bool) and quantity.unit is Unit.YES_NO:
        return Fraction(value)
    if isinstance(value, str) and (quantity.names or quantity.unit in (Unit.DATE, Unit.YES_NO)):
        return quantity.read(str(value))
    return to_exact_number(value)


def _checked_setting(rule: Rule, parameter: Parameter, value: Exact | date) -> Node | str:
    """Return the word of a choice or the node of a number; refuse an unknown word or a number out of range."""
    if parameter.kind is ParameterKind.CHOICE:
        if value not in parameter.choices:
            words = ", ".join(parameter.choices)
            raise RuleError(diagnostic("E216", word=value, words=words))
        return str(value)
    # `like` names the evidence that a target is compared with. The target is written as that is, perhaps as a day.
    written_as = parameter.quantity if parameter.like is None else rule.quantity_of(parameter.like)
    number = _number(written_as, value)
    # Only the setting's own range is enforced, not the decimals; `check` is called to raise its usual error.
    if not parameter.quantity.range.contains(number):
        parameter.quantity.check(number)
    return amount(number)


def written_formula(rule: Rule, settings: Mapping[str, object]) -> Node | None:
    """Return the rule's formula with the parts that its author wrote, for words; None if the traced one must serve."""
    if rule.function is None or is_of_the_library(as_declared(rule.function)):
        return None
    choices = (p.name for p in rule.parameters if p.kind is ParameterKind.CHOICE)
    words = tuple((name, str(settings[name])) for name in choices)
    return _written_formula(rule.function, rule.reading, words)


@lru_cache(maxsize=256)  # many criteria may share a rule
def _written_formula(
    function: Callable[..., object], reading: Reading, words: tuple[tuple[str, str], ...]
) -> Node | None:
    return proved_formula(function, reading, dict(words))


def bind_rule(
    rule: Rule,
    evidence: Mapping[str, Node],
    settings: Mapping[str, Node | Table | str],
    formula: Node | None = None,
) -> Node:
    """Return the rule's formula, or an equal *formula*, with its evidence and settings in place.

    *settings* holds a node for a number, a table for a table, a word for a choice.
    """
    order = working_order([formula or rule.reading.formula(settings)])
    # Arguments come before their operators in that order, and the whole formula comes last.
    rebuilt: list[Node] = []
    for node, positions in zip(order.nodes, order.arguments, strict=True):
        new_node = node
        if type(node) is Symbol:
            # A parameter is replaced by what was given for it.
            value = evidence.get(node.name) or settings.get(node.name)
            if isinstance(value, Node):
                new_node = value
        elif type(node) is Apply:
            args = tuple(map(rebuilt.__getitem__, positions))
            new_node = Apply(node.op, args, node.data, node.place)
            # A table that the covenant gives is so far only the name of its setting.
            if isinstance(node.data, str) and node.op is Op.TABLE:
                new_node = _with_table(rule, new_node, settings[node.data], evidence)
        rebuilt.append(new_node)
    return rebuilt[-1]


def _with_table(rule: Rule, node: Apply, table: object, evidence: Mapping[str, Node]) -> Apply:
    """Return the operator *node* with its *table* in place of the name of that setting."""
    if not isinstance(table, Table):
        raise RuleError(diagnostic("P130", rule=rule.id, settings=node.data))
    args = node.args
    if any(isinstance(arg, Symbol) and arg.name == EVERY for arg in args):
        # One symbol stood for all of `*values`, and the table now says which figures those are.
        args = tuple(evidence[column] for column in table.columns)
    return Apply(node.op, args, table, node.place)


def build_rule(  # noqa: PLR0913  (all that an author declares)
    rule_id: str,
    function: Callable[..., object],
    *,
    title: Text,
    origin: Origin,
    better: Better | None = None,
    edition: int = 1,
    formerly: tuple[str, ...] = (),
    wording: Mapping[str, str] | None = None,
    terms: Mapping[str, str] | None = None,
    reader: Callable[[Callable[..., object]], Reading] = read,
) -> Rule:
    """Trace *function* into a formula, prove its limits, and return the rule.

    Raises:
        FormulaError: the function does something that no formula can say.
        RuleError: it may divide by zero (P103) or leave the limits it promises (P104).
    """
    doc = inspect.cleandoc(function.__doc__ or "")

    def proved(reading: Reading, standards: Sequence[Fraction] = SAMPLE_STANDARDS) -> Rule:
        rule = Rule(rule_id, title, reading, origin, doc, better, edition, formerly, function)
        for formula in reading.formulas.values():
            _prove(rule, formula, standards)
        prove_figure(rule_id, reading)
        return rule

    try:
        rule = proved(reader(function))
    except CovenantError as refusal:
        # The usual reading may refuse a sound rule, so other ways are tried before the error stands.
        rule = _retry_refused(function, refusal, proved)
    if terms is not None:
        rule = evolve(rule, terms=_checked_wording(rule, terms))
    return rule if wording is None else evolve(rule, wording=_checked_wording(rule, wording))


def readings_by_guess(function: Callable[..., object]) -> list[Reading]:
    """Return the readings that *function* had before each step of the correction `REAL_VALUES`, unless refused."""
    rules = []
    for step in (REAL_VALUES, PROVED_GUESSES):
        with undoing([step]), suppress(CovenantError):
            rules.append(build_rule("", function, title=Text.same(""), origin=Origin("", "")))
    return [rule.reading for rule in rules]


def _retry_refused(
    function: Callable[..., object], refusal: CovenantError, proved: Callable[..., Rule]
) -> Rule:
    """Return the rule by another way of reading *function*, after the usual way met a *refusal*.

    *proved* makes the rule of a reading, or raises. The ways are tried in this order:

    1. The function itself, not its copy with exact decimals. This comes first, so that rules from before 0.4.0 keep
       their fingerprints.
    2. If only a limit or a divisor was unproved: with the second, stronger proof.
    3. Assuming 1,000 standard points, and settings above 0. Each line is proved again with its real numbers. So
       `return points if people >= 100 else 3` is accepted, and a line with fewer than 3 points is refused.
    """
    reading = literal_reading(function, refusal)
    if reading is not None:
        with suppress(CovenantError):
            return proved(reading)
    if not all(problem.code in _UNPROVED for problem in refusal.diagnostics):
        raise refusal
    with suppress(CovenantError):
        return proved(read(function, second_proof=True))
    try:
        return _prove_with_positive_settings(function, partial(proved, standards=[LARGE_STANDARD]))
    except CovenantError as error:
        raise error from error.__cause__  # without the first refusal, which may be untrue


def _prove_with_positive_settings(
    function: Callable[..., object], proved: Callable[[Reading], Rule]
) -> Rule:
    """Return the rule of *function*, with those settings limited to values above 0 for which its proof needs that.

    `min(points, points * done / target)` needs a target above 0. *proved* makes the rule of a reading, or raises.
    The rule is read with the `second_proof`, which succeeds with some formulas where the usual one fails.
    """
    parameters, _, _ = signature_of(as_declared(function))
    above_zero = settings_with_zero(parameters)
    rule = proved(read(function, second_proof=True, above_zero=above_zero))
    # Each setting gets its 0 back if the proof holds with it, as for a tolerance beside the target.
    for name in tuple(above_zero):
        others = [other for other in above_zero if other != name]
        with suppress(CovenantError):
            rule = proved(read(function, second_proof=True, above_zero=others))
            above_zero = others
    return rule


def needs_enough_points(rule: Rule) -> bool:
    """Say whether *rule* keeps its limits only in a large enough criterion, as one with fixed points does.

    `SAMPLE_STANDARDS` are 1 and 1,000 points. A rule that loads keeps its limits with 1,000, so only 1 can fail.
    """
    return not fits_points(rule, min(SAMPLE_STANDARDS))


def fits_points(rule: Rule, standard: Fraction) -> bool:
    """Say whether *rule* keeps its limits in a line of so many *standard* points, whatever its other settings."""
    try:
        for formula in rule.reading.formulas.values():
            _prove(rule, formula, [standard])
    except RuleError:
        return False
    return True


def _checked_wording(rule: Rule, wording: Mapping[str, str]) -> Text:
    """Return the wording of a rule, whose braces may hold only the names of its numbers."""
    no_number = (ParameterKind.EVERY_EVIDENCE, ParameterKind.CHOICE, ParameterKind.TABLE)
    fields = [f"{{{p.name}}}" for p in (*rule.evidence, *rule.settings) if p.kind not in no_number]
    if isinstance(wording, Mapping) and set(wording) == {"vi", "en"}:
        text = Text(vi=str(wording["vi"]), en=str(wording["en"]))
        # A stray brace is found too, and is never among the fields.
        if set(re.findall(r"{\w+}|[{}]", f"{text.vi} {text.en}")) <= set(fields):
            return text
    raise RuleError(
        diagnostic(UNKNOWN_GAP, rule.reading.place, rule=rule.id, gaps=", ".join(fields) or "—")
    )


def _prove(rule: Rule, formula: Node, standards: Sequence[Fraction]) -> None:
    """Raise RuleError if *formula* may divide by zero, miss a row of its table, or break the rule's promise.

    The promise is tried for each of the *standards*, but only once the formula has all its tables.
    """
    tables = [n for n in arrange([formula]) if isinstance(n, Apply) and n.op is Op.TABLE]
    awaits_table = any(isinstance(node.data, str) for node in tables)
    for node in tables:
        _prove_table_complete(node)
    if not rule.takes_points:
        # It gives the same for each standard, so it fits all if it fits the smallest.
        standards = (min(standards),)
    for standard in standards:
        # This raises if a divisor may be 0.
        limits = range_of(formula, {POINTS_SETTING: Interval.point(standard)})
        if not awaits_table and not fits_declared_result(rule.reading.promise, limits, standard):
            raise RuleError(_unproved_limit(rule, limits, standard))


def _unproved_limit(rule: Rule, limits: Interval, standard: Fraction) -> Diagnostic:
    """Return the error that names the limit which a rule may break: at least 0, or at most the standard points.

    *limits* is the proved range, which may be wider than what the rule really gives.
    """
    may_be_negative = limits.low is None or limits.low < 0
    broken = word("proofs.at_least_zero") if may_be_negative else word("proofs.at_most_points")
    place = rule.reading.place
    return diagnostic(
        UNPROVED_LIMIT, place, rule=rule.id, limit=broken, range=limits, standard=standard
    )


def _prove_table_complete(node: Apply) -> None:
    """Raise RuleError if a table inside a rule has no row for some possible figure."""
    table = node.data
    quantities = [arg.quantity for arg in node.args if isinstance(arg, Symbol)]
    takes_only_parameters = len(quantities) == len(node.args)
    if isinstance(table, Table) and table.otherwise is None and takes_only_parameters:
        uncovered = coverage(table, dict(zip(table.columns, quantities, strict=True))).uncovered
        if uncovered:
            example = Text.joined(", ", map(Quantity.text, quantities, uncovered[0]))
            raise RuleError(diagnostic("E330", node.place, value=example))


def fits_declared_result(promise: Yield, limits: Interval, standard: Fraction) -> bool:
    """Say whether the range *limits* fits a rule's declared result: any points, at least 0, or 0 to *standard*."""
    if promise is Yield.SIGNED:
        return True
    if limits.low is None or limits.low < 0:
        return False
    return promise is Yield.NOT_NEGATIVE or (limits.high is not None and limits.high <= standard)
