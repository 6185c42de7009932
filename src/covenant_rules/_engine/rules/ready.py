"""What a sector ships ready for use: whole criteria, conditions, quotas and scorecards, each with its source.

The compiler writes them out where a covenant names them, so nothing after it has to know of them, and a record can
hold them. A ready criterion is scored by its *own lines*, or by lines built from its indicator and the common settings,
such as `below` (what a miss earns) and `each` (the bonus for an excess).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from enum import StrEnum
from fractions import Fraction
from functools import cached_property
from typing import Any, Literal, get_args

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, RuleError, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text, word
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.formula.quantity import NO_SUCH_CHOICE, Quantity, Unit
from covenant_rules._engine.rules import indicators
from covenant_rules._engine.rules.indicators import AGAINST, EACH_SETTING, TARGET, Indicator

Read = Literal["text", "quotation", "press"]
PLACEHOLDER = "$"  # before the name of a setting, where its value belongs

WRONG_SETTING = "P200"
UNUSED_SETTING = "P201"
MALFORMED_INDICATOR = "P202"


def day_text(day: date) -> Text:
    """Return a day as reports write it."""
    return Quantity(Unit.DATE).text(Fraction(day.toordinal()))


def _to_text(words: Text | Mapping[str, str] | None) -> Text | None:
    return Text(**words) if isinstance(words, Mapping) else words


@frozen
class Citation:
    """Where a criterion comes from.

    Attributes:
        instrument: the document, as it calls itself.
        article: the place in it.
        read: `text` where the article itself was read, `quotation` where another page quotes it, `press` where
            only a report speaks of it.
        since, until: the first and the last day in force, where they are known.
        binds: whom the text binds, under `vi` and `en`.
        fixes: what the article decides, such as "the threshold of 70 %", under `vi` and `en`.
        copied: the day of the copy that was read, or the latest that it can be; later changes are not known.
        successor: a later text on the same matter. A covenant gets a warning if its year reaches the `since` of
            that text, or else passes the last day of this one, or the day of the copy.

    >>> law = Citation("Luật 53/2019/QH14", "khoản 2 Điều 15", read="text", since=date(2020, 7, 1))
    >>> print(law.text.en)
    Luật 53/2019/QH14, khoản 2 Điều 15 (in force from 2020-07-01)
    """

    instrument: str
    article: str = ""
    read: Read = field(kw_only=True)
    since: date | None = field(default=None, kw_only=True)
    until: date | None = field(default=None, kw_only=True)
    binds: Text | None = field(default=None, kw_only=True, converter=_to_text)
    fixes: Text | None = field(default=None, kw_only=True, converter=_to_text)
    copied: date | None = field(default=None, kw_only=True)
    successor: Citation | None = field(default=None, kw_only=True)

    def __attrs_post_init__(self) -> None:
        """Refuse an unknown way of reading."""
        if self.read not in get_args(Read):
            words = ", ".join(get_args(Read))
            raise RuleError(diagnostic(NO_SUCH_CHOICE, used=self.read, word=words))

    def __str__(self) -> str:
        """Return the instrument and the article."""
        return ", ".join(filter(None, (self.instrument, self.article)))

    @property
    def text(self) -> Text:
        """The citation with its dates, and with a caution where the text itself was not read."""
        remarks = []
        if self.since is not None:
            remarks.append(word("ready.since").filled(day_text(self.since)))
        if self.until is not None:
            remarks.append(word("ready.until").filled(day_text(self.until)))
        if self.read != "text":
            remarks.append(word(f"ready.read_{self.read}"))
        if self.copied is not None:
            remarks.append(word("ready.copied").filled(day_text(self.copied)))
        if self.successor is not None:
            remarks.append(word("ready.successor").filled(self.successor.dated))
        if not remarks:
            return Text.same(str(self))
        return Text.same("{} ({})").filled(str(self), Text.joined("; ", remarks))

    @property
    def is_law(self) -> bool:
        """Whether papers may cite it as the authority for a rule, which a press report is not.

        >>> Citation("Báo Thái Nguyên", read="press").is_law
        False
        """
        return self.read != "press"

    @property
    def dated(self) -> Text:
        """The name of the document with its first day in force, where that is known."""
        if self.since is None:
            return Text.same(str(self))
        return word("ready.from_day").filled(str(self), day_text(self.since))

    def is_succeeded_on(self, day: date | None) -> bool:
        """Return whether a later text is known on *day*; without a day, whether one is known at all."""
        if self.successor is None:
            return False
        if day is None:
            return True
        if self.successor.since is not None:
            return self.successor.since <= day
        # The later text has no date, so it counts once this one is no longer known to be current.
        return (self.until or self.copied or date.min) < day

    def applies_on(self, day: date | None) -> bool:
        """Return whether the text is in force on *day*; without a day, whether it has no end."""
        if day is None:
            return self.until is None
        return (self.since or date.min) <= day <= (self.until or date.max)


class Kind(StrEnum):
    """The kinds of ready definition that a sector can supply."""

    CRITERION = "criterion"
    CONDITION = "condition"
    QUOTA = "quota"
    SCORECARD = "scorecard"


@frozen(repr=False)
class Ready:
    """A criterion, condition, quota or scorecard of a sector; the methods of `Sector` make them.

    Attributes:
        id: `sector.name`, by which a file names it.
        definition: its keys as a file would write them, with `$name` where a setting belongs.
        defaults: the settings that a covenant may leave out.
        optional: lines that count only where the covenant gives a setting, by the name of that setting.
        points: the standard points, where the source fixes them.
        reading: how an unclear text was read; accounts say it.
        cases: worked examples, which the conformance kit runs.
        indicator: what a criterion measures, as its author wrote it: `figure`, `better` and defaults.

    >>> from covenant_rules_courts.files_returned import returned_by_procuracy
    >>> print(returned_by_procuracy.source)
    Thông tư liên tịch 02/2017/TTLT-VKSNDTC-TANDTC-BCA-BQP, điểm a khoản 3 Điều 14
    >>> returned_by_procuracy.required
    ('target',)
    """

    id: str
    kind: Kind
    title: Text
    source: Citation
    definition: Mapping[str, Any] = field(hash=False)
    defaults: Mapping[str, Any] = field(factory=FrozenDict, hash=False)
    optional: Mapping[str, Any] = field(factory=FrozenDict, hash=False)
    points: Fraction | None = None
    reading: Text | None = None
    cases: tuple[Mapping[str, Any], ...] = field(default=(), eq=False)
    indicator: Mapping[str, Any] = field(factory=FrozenDict, hash=False, kw_only=True)

    def __repr__(self) -> str:
        """Return its kind and id."""
        return f"Ready({self.kind} {self.id!r})"

    @cached_property
    def _memo(self) -> dict[object, object]:
        """The cache of `once_per_value`. Replays of old records share it, so no entry may depend on `undone`."""
        return {}

    @property
    def settings(self) -> tuple[str, ...]:
        """The names of the settings of its own lines; one without lines has those of every indicator."""
        if self._has_only_indicator:
            return indicators.SETTINGS
        return tuple(dict.fromkeys(placeholders([self.definition, self.optional])))

    @property
    def required(self) -> tuple[str, ...]:
        """The names of the settings that every covenant must give."""
        if self._has_only_indicator:
            return with_indicator_lines(self, {}).required
        names = dict.fromkeys(placeholders(self.definition))
        return tuple(name for name in names if name not in self.defaults)

    @property
    def _has_only_indicator(self) -> bool:
        return bool(self.indicator) and not self.definition.get("lines")

    @property
    def notes(self) -> tuple[Text, ...]:
        """What an account says of it: its source, whom that binds, what it decides, and how it was read."""
        notes = [word("ready.rests_on").filled(self.source.text)]
        if self.source.binds is not None:
            notes.append(word("ready.binds").filled(self.source.binds))
        if self.kind is Kind.CRITERION:
            notes.append(self._who_decides)
        elif self.source.fixes is not None:
            notes.append(word("ready.fixes").filled(self.source.fixes))
        if self.reading is not None:
            notes.append(word("ready.reading").filled(self.reading))
        return tuple(notes)

    @property
    def _who_decides(self) -> Text:
        """The note on how much of a criterion its source fixes: the points too, nothing, or only what is measured."""
        if self.points is not None:
            return word("ready.fixes_points")
        if not self.source.is_law:
            return word("ready.fixes_nothing")
        return word("ready.fixes_no_points").filled(self.source.fixes or word("ready.indicator"))

    def template(self, given: Mapping[str, object]) -> dict[str, Any]:
        """Return the definition, with the optional lines whose setting is *given*."""
        extra = [line for name, line in self.optional.items() if name in given]
        if not extra:
            return dict(self.definition)
        return {**self.definition, "lines": [*self.definition["lines"], *extra]}

    def filling(self, **settings: object) -> dict[str, Any]:
        """Return the criterion with these settings as an entry of a profile, a sector's list of fillings for slots.

        Raises:
            RuleError: a setting is unknown or missing, or names no choice that it has.

        >>> from covenant_rules_police.criteria import clearance
        >>> clearance.filling(target=75)["lines"][0]["with"]
        {'target': 75, 'below': 'nothing'}
        """
        adapted, given = _adapted_to(self, settings)

        # Every `$name` in the lines needs a value. Every given setting must fill one, or choose a rule as `below` does.
        values = {**adapted.defaults, **given}
        template = adapted.template(given)
        missing = set(placeholders(template)) - values.keys()
        selecting = rule_selecting_settings(adapted, given)
        unknown = given.keys() - {*adapted.settings, *selecting}
        if missing or unknown:
            known = ", ".join(all_settings(self))
            raise RuleError(diagnostic(WRONG_SETTING, name=self.id, settings=known))
        # A setting that fills a placeholder is the author's own, even if it is called `below`.
        for name in sorted(selecting.difference(adapted.settings)):
            choices = indicators.CHOICES[name]
            if str(given[name]) not in choices:
                used = f"{name}={given[name]}"
                raise RuleError(diagnostic(NO_SUCH_CHOICE, used=used, word=", ".join(choices)))
        title = {"vi": self.title.vi, "en": self.title.en}
        return {"title": title, **_filled(template, values)}


def _adapted_to(ready: Ready, settings: Mapping[str, object]) -> tuple[Ready, Mapping[str, object]]:
    """Return *ready* with lines that can take the *settings*, and the settings by their names in those lines."""
    if not is_scored_from_indicator(ready, settings):
        return with_bonus_for_work(ready), settings
    renamed = {common_setting_name(ready, name): value for name, value in settings.items()}
    texts = {name: str(value) for name, value in renamed.items()}
    return with_indicator_lines(ready, texts), renamed


def check_ready(ready: Ready) -> Iterator[Diagnostic]:
    """Yield what is wrong with a definition as its author wrote it."""
    for name in (*ready.defaults, *ready.optional):
        if name not in ready.settings:
            yield diagnostic(UNUSED_SETTING, name=ready.id, setting=name)
    line_count = len(ready.definition.get("lines", ()))  # an indicator may name one by its position
    if ready.indicator and not indicators.is_well_written(ready.indicator, line_count):
        yield diagnostic(MALFORMED_INDICATOR, name=ready.id, keys=", ".join(indicators.KEYS))


@once_per_value
def indicator_of(ready: Ready) -> Indicator | None:
    """Return what a ready criterion measures: as declared, or as its only line shows."""
    if ready.indicator:
        return Indicator.declared(ready.indicator)
    lines = ready.definition.get("lines", ())
    if ready.kind is not Kind.CRITERION or len(lines) != 1:
        return None
    return Indicator.of_line(lines[0])


def all_settings(ready: Ready) -> tuple[str, ...]:
    """Return the names of all settings of *ready*: its own, and those that every indicator takes."""
    shared = () if indicator_of(ready) is None else indicators.SETTINGS
    return tuple(dict.fromkeys((*ready.settings, *shared)))


def common_setting_name(ready: Ready, setting: str) -> str:
    """Return the common name of a ready criterion's own *setting*, such as `target` for `ceiling`."""
    indicator = indicator_of(ready)
    # Few settings have another name, and `settings` walks the whole definition.
    if indicator is None or setting not in indicator.names or setting not in ready.settings:
        return setting
    return indicator.names[setting]


def is_scored_from_indicator(
    ready: Ready, settings: Mapping[str, object], points: object = None
) -> bool:
    """Say whether *ready* is scored from its indicator, as its own lines cannot take these *settings* or *points*."""
    indicator = indicator_of(ready)
    if indicator is None:
        return False
    # It has no lines of its own.
    if not ready.definition.get("lines"):
        return True
    # The source fixes the standard points, and the covenant gives others. The indicator's lines need a target,
    # so without a default they can step in only if the covenant gives `target` or `against`, which is the next case.
    has_other_points = None not in (points, ready.points) and points != ready.points
    if has_other_points and TARGET in indicator.defaults:
        return True
    # The covenant gives a common setting that the own lines do not have.
    return any(name in indicators.SETTINGS and name not in ready.settings for name in settings)


def with_indicator_lines(ready: Ready, settings: Mapping[str, str]) -> Ready:
    """Return *ready* with a scoring line and a bonus that are built from its indicator.

    *settings* has the text of each setting that the covenant gives. The criterion's other lines stay, but their
    settings get the common names: `$ceiling` becomes `$target`.
    """
    indicator = indicator_of(ready)
    assert indicator is not None
    # The criterion's own defaults win over the indicator's.
    own_defaults = {
        common_setting_name(ready, name): value for name, value in ready.defaults.items()
    }
    indicator = evolve(indicator, defaults={**indicator.defaults, **own_defaults})
    new_placeholders = {
        name: PLACEHOLDER + common_setting_name(ready, name) for name in ready.settings
    }

    # A criterion without lines gets an empty one, for the scoring line to replace.
    lines = _filled(ready.definition.get("lines") or [{}], new_placeholders)
    lines[indicator.line] = indicator.award(settings)

    # `optional` holds lines by the setting that brings each of them, so the line under `each` is the bonus.
    optional = _filled(ready.optional, new_placeholders)
    # The author's own bonus stays only if the indicator is not declared, but inferred from the scoring line.
    keeps_own_bonus = EACH_SETTING in optional and not indicator.is_declared
    if settings.get(AGAINST) == indicators.LEADER:
        # Against the bloc's leader, an excess earns part of the standard points, and no bonus.
        optional.pop(EACH_SETTING, None)
    elif not keeps_own_bonus:
        optional[EACH_SETTING] = indicator.bonus(settings, is_capped="most" in settings)
    return evolve(
        ready,
        definition=FrozenDict({**ready.definition, "lines": lines}),
        defaults=FrozenDict(indicator.defaults),
        optional=FrozenDict(optional),
        # The points that the source fixes belong to its own way of scoring, which these lines replace.
        points=None,
    )


def with_bonus_for_work(ready: Ready) -> Ready:
    """Return *ready* with its bonus line changed so that a unit without work, a ratio of 0 to 0, earns no bonus."""
    # Only a declared indicator says which figure that is, and the optional line under `each` is the bonus.
    if not ready.indicator or "from" not in ready.optional.get(EACH_SETTING, {}):
        return ready
    indicator = Indicator.declared(ready.indicator)
    bonus = ready.optional[EACH_SETTING]
    sources = dict(bonus["from"])
    for name, source in bonus["from"].items():
        if source == indicator.figure:
            sources[name] = indicator.figure_worst_if_no_work
    optional = {**ready.optional, EACH_SETTING: {**bonus, "from": sources}}
    return evolve(ready, optional=FrozenDict(optional))


def rule_selecting_settings(ready: Ready, settings: Mapping[str, object]) -> set[str]:
    """Return those *settings* that have no placeholder, but chose a rule of *ready*, as `below` does.

    `below: proportion` fills no `$below` in a line; it decides which rule the line applies. Such a setting has been
    used, and must not be refused as unknown.
    """
    rules = {line.get("award") for line in ready.definition["lines"]}
    rules |= {line.get("bonus") for name, line in ready.optional.items() if name in settings}
    return {
        name
        for name, candidate_rules in indicators.CHOOSING.items()
        if name in settings and not rules.isdisjoint(candidate_rules)
    }


def percent_of(part: object, whole: object, *, if_zero: int, at_most: int = 100) -> dict[str, Any]:
    """Return the source of a line that is *part* in per cent of *whole*; it is *if_zero* where the whole is 0.

    A greater share counts as *at_most*. Raise that where the whole is a plan, which may be passed. Where it is a true
    whole, counted in the same register, declare the part as `part_of` it, so that a greater part is refused.

    >>> percent_of("police.solved_cases", "police.offences", if_zero=100)["high"]
    100
    """
    ratio = {"of": part, "to": whole, "if_zero": if_zero}
    return {"ratio": ratio, "low": 0, "high": at_most, "capped": True}


def placeholders(value: object) -> Iterator[str]:
    """Yield the name of each `$setting` within *value*, a part of a ready definition."""
    if isinstance(value, Mapping):
        value = list(value.values())
    if isinstance(value, list | tuple):
        for inner in value:
            yield from placeholders(inner)
    elif isinstance(value, str) and value.startswith(PLACEHOLDER):
        yield value.removeprefix(PLACEHOLDER)


def _filled(value: Any, settings: Mapping[str, object]) -> Any:
    """Return a copy of *value* in which each placeholder is replaced by its setting."""
    if isinstance(value, Mapping):
        return {key: _filled(inner, settings) for key, inner in value.items()}
    if isinstance(value, list | tuple):
        return [_filled(inner, settings) for inner in value]
    if isinstance(value, str) and value.startswith(PLACEHOLDER):
        return settings[value.removeprefix(PLACEHOLDER)]
    return value
