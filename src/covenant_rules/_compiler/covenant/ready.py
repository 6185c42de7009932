"""Write `use:` and `indicator:` in a criterion or a slot out as ordinary lines.

A `Ready` criterion has a *definition*: lines with placeholders such as `$target` for its settings. An *optional* line,
such as a bonus, joins them only if its setting, such as `each`, is given. Where its own lines cannot take the settings,
a ready criterion is scored from its indicator by standard lines. So is an *own indicator*, which no sector ships.
An *alias* leads from the path of a written-out line to what the file wrote, so that diagnostics point there.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.covenant import indicator_lines, slot_rules
from covenant_rules._compiler.covenant.measures import compile_source
from covenant_rules._compiler.documents.problems import Document, Problems
from covenant_rules._compiler.structuring import structure
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.plain_converters import to_plain
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.model.values import Plain, Scalar, python_values
from covenant_rules._engine.rules.indicators import (
    AGAINST,
    BONUS_SETTINGS,
    CHOICES,
    EACH_SETTING,
    LEADER,
    SETTINGS,
    Indicator,
)
from covenant_rules._engine.rules.percent_bonus import MOST_SETTING, percents_in_points
from covenant_rules._engine.rules.ready import (
    PLACEHOLDER,
    Citation,
    Kind,
    Ready,
    all_settings,
    common_setting_name,
    indicator_of,
    is_scored_from_indicator,
    placeholders,
    rule_selecting_settings,
    with_bonus_for_work,
    with_indicator_lines,
)
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._compiler.documents.problems import PathKey
lazy from covenant_rules._engine.compiled.covenant import Source

UNKNOWN_CHOICE = "E216"
UNKNOWN_SETTING_OF_READY = "E371"
MISSING_SETTING_OF_READY = "E372"
UNKNOWN_MEASURE = "E373"
POINTS_FIXED = "E374"
NOT_IN_FORCE = "W375"
NO_YEAR = "W376"
SUCCEEDED = "W380"
IDLE_SETTING = "E381"
NO_LEADER = "E383"

OWN_INDICATOR = "indicator"  # the id of one that no sector ships
DIRECTIONS = ("higher", "lower")
UNUSED_KEYS = ("rule", "round_to")
UNUSED_CRITERION_KEYS = ("graded", "like", "registered")


def use_ready(name: str, kind: Kind, path: PathKey, scope: LineScope) -> Ready | None:
    """Return a sector's ready criterion, condition or quota, and note its use; or None with the problem added.

    Its first use gets a warning if the legal text behind it may not be in force on the year's last day.
    """
    ready = None
    with scope.problems.collecting_errors(path):
        ready = scope.registry.ready(name, kind)
    if ready is None:
        return None
    if ready.id not in scope.ready:  # its first use
        if not ready.source.applies_on(scope.last_day):
            code = NO_YEAR if scope.last_day is None else NOT_IN_FORCE
            scope.problems.add(code, path, name=ready.id, source=ready.source.text)
        elif ready.source.is_succeeded_on(scope.last_day):
            scope.problems.add(SUCCEEDED, path, name=ready.id, source=ready.source.text)
    scope.ready[ready.id] = ready
    return ready


def expand[Shape: (shapes.Criterion, shapes.Filling)](
    shape: Shape,
    points: Fraction,
    path: PathKey,
    scope: LineScope,
    slot_rule: slot_rules.SlotRule | None = None,
    slot_id: str = "",
) -> tuple[Shape, Ready | None] | None:
    """Return *shape* with its ready criterion or own indicator written out as lines; None with the problems added.

    The second result is the ready criterion as the settings make it, or None for an own indicator.
    If *shape* fills a slot that prescribes the scoring for all units, *slot_rule* holds those settings.
    """
    problems = scope.problems
    shape = _without_replaced_keys(shape, path, scope)
    declared = _ready_for(shape, path, scope)
    if declared is None:
        return None

    # Choose the lines that suit the settings, and the figure of the indicator, if there is one.
    if slot_rule is None:
        chosen = _lines_for_settings(declared, shape.with_ or {}, points, path, scope)
    else:
        chosen = _lines_for_slot_rule(declared, shape.with_ or {}, slot_rule, path, problems)
    if chosen is None:
        return None
    ready, settings = chosen
    indicator = indicator_of(declared)
    covenant_indicator = None  # the same, with the covenant's measures in place of the sector's
    if indicator is not None:
        ready, covenant_indicator = _fit_to_figure(ready, indicator, settings, shape, path, scope)
    if ready.points not in (None, points):  # its legal source fixes other points
        at = problems.places.path_of_first_key(path, "points", "use")
        problems.add(POINTS_FIXED, at, name=ready.id, points=ready.points)
        return None

    # Put the settings and measures into those lines, and the lines into *shape*.
    filled = _fill_in(ready, settings, shape.from_ or {}, path, problems)
    if filled is None:
        return None
    if slot_rule is not None and indicator is not None:  # such a slot scores the indicator alone
        filled = indicator_lines.with_one_award(filled, indicator, slot_id, path, scope)
    expanded = evolve(
        shape,
        title=title_of(shape, ready),  # type: ignore[arg-type]  # a criterion has one
        combine=_checked_combine(filled, shape, path, problems),
        lines=_with_further_lines(filled, shape, points, path, problems),
        rule=None,
        with_=None,
        from_=None,
        round_to=None,
        indicator=covenant_indicator,
    )
    return expanded, None if shape.use is None else ready


def _without_replaced_keys[Shape: (shapes.Criterion, shapes.Filling)](
    shape: Shape, path: PathKey, scope: LineScope
) -> Shape:
    """Report keys that do nothing beside `use` or `indicator`; drop a criterion's own, and put its bonus in points."""
    scope.problems.add_keys_without_effect(shape, UNUSED_KEYS, path, remedy="idle_ready")
    if not isinstance(shape, shapes.Criterion):
        return shape
    scope.problems.add_keys_without_effect(shape, UNUSED_CRITERION_KEYS, path, remedy="idle_ready")
    with_ = _settings_in_points(shape, scope)
    return evolve(shape, graded=None, like=None, registered=None, with_=with_)


def _checked_combine[Shape: (shapes.Criterion, shapes.Filling)](
    filled: shapes.Filling, shape: Shape, path: PathKey, problems: Problems
) -> Combine | None:
    """Return how the lines are combined: as *shape* says if it adds lines, unless the *filled* definition says it."""
    if filled.combine is None and shape.lines:
        return shape.combine
    problems.add_keys_without_effect(shape, ("combine",), path, remedy="idle_ready")
    return filled.combine


def _fill_in(
    ready: Ready,
    settings: Mapping[str, _Setting],
    sources: Mapping[str, Plain],
    path: PathKey,
    problems: Problems,
) -> shapes.Filling | None:
    """Return the lines of *ready* with the covenant's *settings*, and its *sources* in place of the sector's measures.

    A missing setting gives None. A source for a measure that no line reads is reported.
    """
    template, missing = _template(ready, frozenset(settings))
    if missing:
        _add_missing_settings(ready, missing, path, problems)
        return None
    filler = _Filler(ready, settings, sources, path, problems)
    definition = filler.fill(template, path)
    for name in sources.keys() - filler.replaced_measures:  # the definition has no such measure
        at = (*path, "from", name)
        known = dict.fromkeys(filler.seen_measures)
        problems.add_unknown_name(
            UNKNOWN_MEASURE, at, key=True, measure=name, measures=known, name=ready.id
        )
    return _as_filling(definition, (*path, "use"), filler.setting_paths, problems)


def _settings_in_points(shape: shapes.Criterion, scope: LineScope) -> dict[str, Plain] | None:
    """Return a criterion's settings, with the bonus of an own indicator turned from per cent into points.

    The original settings are noted in *scope*, since a criterion that is `like` this one may have other points.
    """
    if shape.use is not None or not shape.with_:  # a sector's `each` may mean something else
        return shape.with_
    scope.indicator_settings[shape.id] = shape.with_
    return _in_points(shape.with_, shape.points)


def _in_points(settings: Mapping[str, Plain], points: Fraction) -> dict[str, Plain]:
    """Return *settings* with per cents of the standard *points* worked out: `each: 10%` of 20 points is 2."""
    worked_out = dict(settings)
    for name, amount in percents_in_points(python_values(worked_out), points).items():
        worked_out[name] = Scalar(unambiguous_text(amount))
    return worked_out


def bonus_shares(shape: shapes.Criterion, scope: LineScope) -> dict[str, Fraction]:
    """Return the amounts of an own indicator's bonus that are per cents of its points: `each: 10%` is 1/10."""
    written = scope.indicator_settings.get(shape.id, {})
    if EACH_SETTING not in written:  # there is no bonus
        return {}
    return percents_in_points(python_values(written), Fraction(1))


def with_recomputed_bonus(
    copy: shapes.Criterion, original_id: str, scope: LineScope
) -> shapes.Criterion:
    """Return the *copy* of an own indicator that `like: ID` asks for, with a bonus in per cent of its own points.

    With `each: 10%` and `most: 25%`, an original of 20 points gives 2 for each step, up to 5. A copy of 40 points
    gives 4, up to 10.
    """
    written = scope.indicator_settings.get(original_id, {})
    amounts = percents_in_points(python_values(written), copy.points)  # {"each": 4, "most": 10}
    if not amounts or copy.indicator is None or not copy.lines:
        return copy
    scope.indicator_settings[copy.id] = written  # a later criterion may be `like` the copy
    award, bonus, *further = copy.lines  # the order in which an own indicator is written out
    # `each` is a setting of the bonus line, which `_in_points` writes as text. `most` is its cap, a number.
    in_percent = {**(bonus.with_ or {}), EACH_SETTING: written[EACH_SETTING]}
    cap = amounts.get(MOST_SETTING, bonus.at_most)
    recomputed = evolve(bonus, with_=_in_points(in_percent, copy.points), at_most=cap)
    return evolve(copy, lines=(award, recomputed, *further))


def title_of(shape: shapes.Criterion | shapes.Filling, ready: Ready) -> Text | None:
    """Return the title of a criterion or filling that uses *ready*."""
    # Where a file gives no title, the name stands in for it.
    is_untitled = shape.title is None or shape.title == Text.same(ready.id)
    return ready.title if is_untitled and ready.title.vi else shape.title


def _fit_to_figure[Shape: (shapes.Criterion, shapes.Filling)](
    ready: Ready,
    indicator: Indicator,
    settings: Mapping[str, _Setting],
    shape: Shape,
    path: PathKey,
    scope: LineScope,
) -> tuple[Ready, shapes.Indicator | None]:
    """Return *ready* with lines that suit the figure which it scores here, and an indicator with that figure.

    The figure is that of *indicator*, with the measures that *shape* writes under `from` in place of the sector's.
    By the returned indicator, lines later recognise a unit without work, which may meet a target but not exceed it.
    """
    filler = _Filler(
        ready, settings={}, sources=shape.from_ or {}, at=path, problems=scope.problems
    )
    figure = filler.fill(to_plain(indicator.figure), (*path, "indicator", "from"))
    # Which rule the bonus needs depends on whether the figure is a rate or an amount.
    values = {name: setting.value for name, setting in settings.items()}
    ready = indicator_lines.with_bonus_rule(ready, figure, values, scope)
    if undone("no-work-only-meets"):  # the replay of a record from before lines did that
        return ready, None
    # A line that compares with the leader counts 0 of 0 as the worst result, which the indicator makes needless.
    ready = indicator_lines.with_declared_figure(ready, indicator)
    return ready, shapes.Indicator(figure, indicator.better)


def _ready_for[Shape: (shapes.Criterion, shapes.Filling)](
    shape: Shape, path: PathKey, scope: LineScope
) -> Ready | None:
    """Return the ready criterion that *shape* uses, or its own indicator as a sector would declare it."""
    if shape.use is None and shape.indicator is not None:
        return _own_indicator_as_ready(shape.indicator, (*path, "indicator"), scope)
    scope.problems.add_keys_without_effect(shape, ("indicator",), path, "idle_ready")
    return use_ready(shape.use or "", Kind.CRITERION, (*path, "use"), scope)


def compile_indicator(
    indicator: shapes.Indicator, path: PathKey, scope: LineScope
) -> Source | None:
    """Check the direction of an own indicator, and return its figure; None with the problems added."""
    better = indicator.better
    if better not in DIRECTIONS:
        at = (*path, "better")
        scope.problems.add_unknown_name(UNKNOWN_CHOICE, at, word=better, words=DIRECTIONS)
        return None
    return compile_source(indicator.figure, (*path, "figure"), scope)


def _own_indicator_as_ready(
    indicator: shapes.Indicator, path: PathKey, scope: LineScope
) -> Ready | None:
    """Return an own indicator as a ready criterion without lines, or None with the problems added."""
    if compile_indicator(indicator, path, scope) is None:
        return None
    # A sector declares its figure as dicts and strings, so each value is turned into its text.
    figure = python_values(to_plain(indicator.figure))
    measure = scope.measures.get(str(figure))
    return Ready(
        OWN_INDICATOR,
        Kind.CRITERION,
        title=Text.same("") if measure is None else measure.title,
        source=Citation("", read="text"),  # no legal text; any other `read` would add a caution
        definition={},
        indicator={"figure": figure, "better": indicator.better},
    )


@frozen
class _Setting:
    """A setting as the covenant wrote it, under the *key* that it used."""

    key: str
    value: Plain


def _lines_for_settings(
    ready: Ready, written: Mapping[str, Plain], points: Fraction, path: PathKey, scope: LineScope
) -> tuple[Ready, dict[str, _Setting]] | None:
    """Return *ready* with the lines that the *written* settings need, and the settings by their names in those lines.

    None means that a setting is unknown, wrong or without effect, and has been reported.
    """
    problems = scope.problems
    problems_before = len(problems.diagnostics)
    known = all_settings(ready)
    for key in written:
        if key not in known:
            _add_unknown_setting(ready, key, known, path, problems)
    settings = {key: _Setting(key, value) for key, value in written.items() if key in known}
    needs_other_lines = is_scored_from_indicator(ready, settings, points)
    if needs_other_lines or _own_rule_lacks_below_choice(ready, settings, scope):
        # The standard lines of its indicator take the place of the criterion's own.
        settings = _with_common_names(ready, settings, path, problems)
        ready = with_indicator_lines(ready, _checked_texts(ready, settings, path, problems))
        _check_unused_settings(ready, settings, path, problems)
    elif EACH_SETTING in settings and not undone("no-work-no-bonus"):
        # Its own lines stay, but the bonus is kept from units without work. Old records gave it to them too.
        ready = with_bonus_for_work(ready)
    if len(problems.diagnostics) > problems_before:
        return None
    return ready, settings


def _add_unknown_setting(
    ready: Ready, name: str, known: Sequence[str], path: PathKey, problems: Problems
) -> None:
    at = (*path, "with", name)
    if ready.id == OWN_INDICATOR:  # it has no id to show, so it gets the message of a slot's rule
        problems.add_unknown_name(
            slot_rules.UNKNOWN_SETTING, at, key=True, setting=name, settings=known
        )
    else:
        problems.add_unknown_name(
            UNKNOWN_SETTING_OF_READY, at, key=True, setting=name, settings=known, name=ready.id
        )


def _own_rule_lacks_below_choice(
    ready: Ready, settings: Mapping[str, _Setting], scope: LineScope
) -> bool:
    """Say whether the ready criterion's own rule cannot do what the covenant chose under `below`.

    `below` says what a missed target earns, and a rule may offer only some of the valid choices. The criterion must
    then be scored from its indicator, whose standard lines take every choice.
    """
    indicator = indicator_of(ready)
    key = next((key for key in settings if common_setting_name(ready, key) == "below"), None)
    if indicator is None or key is None:
        return False
    value = settings[key].value
    line = ready.definition["lines"][indicator.line]
    rule = str(line.get("award"))
    # An invalid choice is an error that is reported later.
    if not isinstance(value, Scalar) or value.text not in CHOICES["below"]:
        return False
    if rule not in scope.registry:  # a record holds only the rules that were applied
        return True
    # Find the setting of the rule that gets the choice: the definition has the placeholder there.
    for parameter in scope.registry[rule].settings:
        receives_value = line.get("with", {}).get(parameter.name) == PLACEHOLDER + key
        if receives_value:
            return value.text not in parameter.choices
    return False


def _lines_for_slot_rule(
    ready: Ready,
    written: Mapping[str, Plain],
    rule: slot_rules.SlotRule,
    path: PathKey,
    problems: Problems,
) -> tuple[Ready, dict[str, _Setting]] | None:
    """Return *ready* with the lines that a slot's *rule* makes of its indicator, and their settings.

    The settings are the slot's, with those that the unit has *written*. None means that problems were added.
    """
    indicator = indicator_of(ready)
    if indicator is None:  # this ready criterion has no single figure that the rule could score
        slot_id, rule_text = path[-1], slot_rules.rule_text(rule)
        problems.add(slot_rules.NO_INDICATOR, (*path, "use"), slot=slot_id, rule=rule_text)
        return None
    problems_before = len(problems.diagnostics)
    values = slot_rules.settings_under(rule, ready, written, path, problems)
    if values is None:
        return None
    as_named = {key: _Setting(key, value) for key, value in values.items()}
    settings = _with_common_names(ready, as_named, path, problems)  # `ceiling` becomes `target`
    text_by_setting = _checked_texts(ready, settings, path, problems)
    if len(problems.diagnostics) > problems_before:
        return None
    with_standard_lines = slot_rules.under_slot(ready, text_by_setting)
    return with_standard_lines, settings


def _with_common_names(
    ready: Ready, settings: Mapping[str, _Setting], path: PathKey, problems: Problems
) -> dict[str, _Setting]:
    """Return *settings* by their common names, such as `target` for `ceiling`; report one that is given under both."""
    renamed: dict[str, _Setting] = {}
    for key, setting in settings.items():
        first = renamed.setdefault(common_setting_name(ready, key), setting)
        if first is not setting:
            problems.add(IDLE_SETTING, (*path, "with", key), key=True, setting=key, other=first.key)
    return renamed


def _checked_texts(
    ready: Ready, settings: Mapping[str, _Setting], path: PathKey, problems: Problems
) -> dict[str, str]:
    """Return the text of each setting; report an unknown choice, and `against: leader` where less is better."""
    texts = {}
    for name, setting in settings.items():
        texts[name] = setting.value.text if isinstance(setting.value, Scalar) else "…"
        if name in CHOICES and texts[name] not in CHOICES[name]:
            at = (*path, "with", setting.key)
            problems.add_unknown_name(UNKNOWN_CHOICE, at, word=texts[name], words=CHOICES[name])
    indicator = indicator_of(ready)
    if indicator is not None and indicator.better == "lower" and texts.get(AGAINST) == LEADER:
        problems.add(NO_LEADER, (*path, "with", AGAINST), name=ready.id)
    return texts


def _check_unused_settings(
    ready: Ready, settings: Mapping[str, _Setting], path: PathKey, problems: Problems
) -> None:
    """Report each setting that does nothing beside the others, such as a target beside `against: best`."""
    # A setting has an effect if it is put into a line, or if it chooses the rule of a line.
    used = {*placeholders(ready.template(settings)), *rule_selecting_settings(ready, settings)}
    # The message says "X does nothing beside Y". Y is a written setting that does count, or else the points.
    effective = [name for name in (AGAINST, *SETTINGS) if name in used and name in settings]
    beside = effective[0] if effective else "points"
    lacks_each = EACH_SETTING in ready.optional and EACH_SETTING not in settings
    for name, setting in settings.items():
        if name in BONUS_SETTINGS and lacks_each:  # the missing `each` is reported instead
            continue
        if name not in used:
            at = (*path, "with", setting.key)
            problems.add(IDLE_SETTING, at, key=True, setting=setting.key, other=beside)


@once_per_value
def _template(ready: Ready, given: frozenset[str]) -> tuple[Plain, Sequence[str]]:
    """Return the definition with the optional lines that the *given* settings bring, and the missing settings."""
    template = ready.template(dict.fromkeys(given))  # it looks only at the names
    needed = dict.fromkeys(placeholders(template))
    missing = [name for name in needed if name not in given and name not in ready.defaults]

    # The setting that brings an optional line is missing too, if another setting of that line is given in vain.
    given_in_vain = given - needed.keys()
    for trigger, line in ready.optional.items():
        line_settings = set(placeholders(line))
        if trigger == EACH_SETTING:  # `counted` belongs to the bonus too, but has no placeholder
            line_settings.update(BONUS_SETTINGS)
        if trigger not in given and line_settings & given_in_vain:
            missing.append(trigger)
    return to_plain(template), missing


def _add_missing_settings(
    ready: Ready, missing: Sequence[str], path: PathKey, problems: Problems
) -> None:
    for name in missing:
        at = problems.places.path_of_first_key(path, "with", "use")
        if ready.id == OWN_INDICATOR:
            problems.add(slot_rules.MISSING_SETTING, at, key=True, setting=name)
        else:
            problems.add(MISSING_SETTING_OF_READY, at, key=True, name=ready.id, setting=name)


def _with_further_lines(
    filling: shapes.Filling,
    shape: shapes.Criterion | shapes.Filling,
    points: Fraction,
    path: PathKey,
    problems: Problems,
) -> list[shapes.Line]:
    """Return the lines of a ready criterion, and after them those that the covenant wrote beside `use`."""
    own = list(filling.lines or ())
    further = shape.lines or ()
    if not further:
        return own
    # Diagnostics point to `use` for its own lines, and to the written position of each further line.
    aliases = problems.places.aliases
    for number in range(len(own)):
        aliases[*path, "lines", number] = (*path, "use")
    for number in range(len(further)):
        aliases[*path, "lines", len(own) + number] = (*path, "lines", number)
    awards = [number for number, line in enumerate(own) if line.award is not None]
    if filling.combine is None and shape.combine is Combine.SUM and len(awards) == 1:
        # Its one scoring line gets the standard points that the further scoring lines leave.
        taken = sum(line.points or 0 for line in further if line.award is not None)
        own[awards[0]] = evolve(own[awards[0]], points=max(points - taken, Fraction(0)))
    return [*own, *further]


class _Filler:
    """Puts the *settings* and *sources* that are written at the path *at* into a definition, and adds their aliases."""

    def __init__(
        self,
        ready: Ready,
        settings: Mapping[str, _Setting],
        sources: Mapping[str, Plain],
        at: PathKey,
        problems: Problems,
    ) -> None:
        self.defaults = ready.defaults
        self.settings = settings
        self.sources = sources
        self.at = at
        self.aliases = problems.places.aliases
        # From the path of a placeholder within the definition to that of the setting which filled it.
        self.setting_paths: dict[PathKey, PathKey] = {}
        self.seen_measures: list[str] = []  # all that the definition names
        self.replaced_measures: set[str] = set()

    def fill(self, value: Plain, path: PathKey) -> Plain:
        """Return a value of the definition with its placeholders filled, and with the covenant's own measures."""
        if isinstance(value, dict):
            return {
                self._key(key, path): self.fill(inner, (*path, key)) for key, inner in value.items()
            }
        if isinstance(value, list):
            return [self.fill(inner, (*path, number)) for number, inner in enumerate(value)]
        if value.text.startswith(PLACEHOLDER):
            name = value.text.removeprefix(PLACEHOLDER)
            if name not in self.settings:  # the covenant leaves it to the sector's default
                return to_plain(self.defaults.get(name))
            self.aliases[path] = (*self.at, "with", self.settings[name].key)
            self.setting_paths[path[len(self.at) :]] = self.aliases[path]
            return self.settings[name].value
        return self._replace_measure(value.text, path) or value

    def _key(self, key: str, path: PathKey) -> str:
        """Return a key of the definition; in a weighted sum it is a measure, which the covenant may replace."""
        if path[-1:] != ("sum",):
            return key
        source = self._replace_measure(key, (*path, key))
        if source is None:
            return key
        return source.text if isinstance(source, Scalar) else ""  # "" is later refused as unknown

    def _replace_measure(self, name: str, path: PathKey) -> Plain | None:
        """Return what the covenant takes in place of the measure *name*, if anything.

        The measure is noted as seen, and perhaps as replaced, so that the caller can report an unused source.
        """
        is_under_from = "from" in path[len(self.at) :]
        is_sector_measure = name[:1].isalpha() and "." in name  # `police.cases`, but not `0.5`
        if not is_under_from or not is_sector_measure:
            return None
        self.seen_measures.append(name)
        if name not in self.sources:
            return None
        self.replaced_measures.add(name)
        self.aliases[path] = (*self.at, "from", name)
        source: Plain = self.sources[name]
        return source


def _as_filling(
    value: Plain, path: PathKey, setting_paths: dict[PathKey, PathKey], problems: Problems
) -> shapes.Filling | None:
    """Return the lines of a definition.

    It is in no file, so a problem is shown at the setting that caused it, or else at *path*, which names it.
    """
    places = evolve(problems.places, aliases=setting_paths)
    inner = Problems(places)
    result = structure(Document(value, places), shapes.Filling, inner)
    for problem in inner.diagnostics:
        is_at_setting = any(problem.span == places.of(setting) for setting in setting_paths)
        span = problem.span if is_at_setting else problems.places.of(path)
        problems.diagnostics.append(evolve(problem, span=span))
    return result


def spread_targets(
    targets: Mapping[str, Mapping[str, Plain]],
    open_targets: Mapping[str, Mapping[str, Any]],
    path: PathKey,
    problems: Problems,
) -> dict[str, dict[str, Plain]]:
    """Return a unit's *targets* by line, where it gave them once for a whole criterion.

    `{"1.1": {target: 90}}` becomes that target for the lines `1.1/1` and `1.1/2`, unless one has its own.
    *open_targets* holds the settings that are left to units, by criterion and line.
    """
    by_line = {name: dict(values) for name, values in targets.items() if name not in open_targets}
    for criterion, values in targets.items():
        if criterion not in open_targets:
            continue
        lines = open_targets[criterion]
        for setting, value in values.items():
            takers = [line for line, open_settings in lines.items() if setting in open_settings]
            # A setting that no line takes goes to the first line, where it is refused later.
            for line in takers or [next(iter(lines), criterion)]:
                if setting not in by_line.setdefault(line, {}):
                    by_line[line][setting] = value
                    written = (*path, "targets", criterion, setting)
                    problems.places.aliases[*path, "targets", line, setting] = written
    return by_line
