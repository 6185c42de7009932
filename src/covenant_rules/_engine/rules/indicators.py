"""Builds the scoring line and the bonus line of a ready criterion from its indicator.

A ready criterion keeps its own lines while a covenant gives only their settings. With any other of `SETTINGS` the
lines are made here. Every indicator takes these settings:

- `target`, or `against` to compare with the bloc: its `best` figure, its `mean`, or the excess of its `leader`.
- `below`: what a missed target earns.
- `each`: the bonus for every `per` of excess, up to `most`. `counted` says whether the excess is a difference or
  relative to the target, and `steps_of` whether part of a step counts.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import field, frozen

TARGET = "target"
AGAINST = "against"
EACH_SETTING = "each"
LEADER = "leader"
BONUS_SETTINGS = (EACH_SETTING, "per", "counted", "steps_of", "most")
SETTINGS = (TARGET, AGAINST, "below", *BONUS_SETTINGS)
CHOICES = {
    AGAINST: ("best", "mean", LEADER),
    "below": ("nothing", "proportion", "ratio"),
    "counted": ("points", "relative"),
    "steps_of": ("part", "whole"),
}
TARGET_MET_RULE = "core.target_met@1"
TOWARDS_TARGET = "core.towards_target"
IN_PROPORTION = f"{TOWARDS_TARGET}@1"
TARGET_RATIO = "core.target_ratio"
# The rule for each choice of `below`.
RULE_BY_BELOW = {
    "nothing": TARGET_MET_RULE,
    "proportion": IN_PROPORTION,
    "ratio": f"{TARGET_RATIO}@1",
}
LEADER_RULE = "core.against_leader"
LEADER_SETTINGS = ("best_rate", "best_result")  # its settings that the bloc gives
AGAINST_LEADER = f"{LEADER_RULE}@1"
EXCESS_RULE = "core.exceed_points@1"
RELATIVE_EXCESS_RULE = "core.exceed_relative@1"
# The settings that stand in no line, with the rules among which they choose.
CHOOSING = {
    AGAINST: (*RULE_BY_BELOW.values(), AGAINST_LEADER),
    "below": tuple(RULE_BY_BELOW.values()),
    "counted": (EXCESS_RULE, RELATIVE_EXCESS_RULE),
}
USUAL = {"below": "nothing", "per": 1, "counted": "points", "steps_of": "part"}
# What some ready criteria call these settings.
OTHER_NAMES = {"ceiling": TARGET, "drop": TARGET, "above": "below"}
KEYS = ("figure", "better", "line", TARGET, *USUAL)

Line = dict[str, Any]


@frozen
class Indicator:
    """What a ready criterion measures.

    Attributes:
        figure: its source, as a line writes it under `from`.
        better: `higher` or `lower`.
        defaults: the settings that a covenant may leave out.
        line: the position of the criterion's own line that scores it.
        is_declared: whether the author wrote it. Then the criterion's own `each` is the bonus for an excess.
        names: the shared name of each setting that the criterion's own lines call otherwise.
    """

    figure: Any = field(hash=False)
    better: str
    defaults: Mapping[str, Any] = field(hash=False)
    line: int = 0
    is_declared: bool = False
    names: Mapping[str, str] = field(factory=dict, hash=False)

    @classmethod
    def declared(cls, written: Mapping[str, Any]) -> Indicator:
        """Return the indicator that an author wrote."""
        defaults = {name: value for name, value in written.items() if name in SETTINGS}
        line = int(written.get("line", 0))
        figure = written["figure"]
        better = written["better"]
        return cls(figure, better, USUAL | defaults, line, is_declared=True, names=OTHER_NAMES)

    @classmethod
    def of_line(cls, line: Mapping[str, Any]) -> Indicator | None:
        """Return the indicator that a scoring line implies, or None if it implies none.

        The line must score one figure by one of the core rules below. `core.percentage`, for example, scores like
        a target of 100 whose miss earns points in proportion.
        """
        settings = line.get("with", {})
        figures = list(line.get("from", {}).values())
        # Any further key, such as a cap or a condition, would be lost when the line is rebuilt from the indicator.
        if len(figures) != 1 or not line.keys() <= {"award", "with", "from"}:
            return None
        better = settings.get("better", "higher")
        rule_id = str(line.get("award")).partition("@")[0]
        # For each rule, the target and the treatment of a miss with which an indicator scores alike.
        match rule_id:
            case "core.target_met":
                defaults = {TARGET: settings.get(TARGET)}
            case "core.achievement":
                defaults = {TARGET: settings.get(TARGET), "below": "proportion"}
            case "core.percentage":
                defaults = {TARGET: 100, "below": "proportion"}
            case "core.scaled" if str(settings.get("worst")) == "0":
                defaults = {TARGET: settings.get("best"), "below": "proportion"}
            case "core.none_allowed":
                defaults = {TARGET: 0}
                better = "lower"
            case "core.base_and_steps":
                # No target scores alike here, so the covenant must give one.
                defaults = {}
            case _:
                return None
        if better not in ("higher", "lower"):
            return None
        names = {}
        if str(defaults.get(TARGET)).startswith("$"):
            # A target such as "$ceiling" is no default, but the line's own name for the setting.
            own_name = str(defaults.pop(TARGET)).removeprefix("$")
            names[own_name] = TARGET
        return cls(figures[0], better, USUAL | defaults, names=names)

    def award(self, settings: Mapping[str, str]) -> Line:
        """Return the scoring line of the indicator, for the *settings* that a covenant gives."""
        if settings.get(AGAINST) == LEADER:
            # Points depend on the unit's own target and on the leader's excess, for which there is one rule.
            # A unit without work, whose ratio is 0 of 0, must not lead.
            evidence = {"actual": self.figure_worst_if_no_work}
            return {"award": AGAINST_LEADER, "with": {TARGET: "$target"}, "from": evidence}
        # Otherwise `below`, what a miss earns, picks the rule. Against the bloc, it defaults to a proportion.
        default_below = "proportion" if AGAINST in settings else self.defaults["below"]
        below = settings.get("below", default_below)
        return {
            # An unknown choice falls back to all or nothing; the callers report it.
            "award": RULE_BY_BELOW.get(below, TARGET_MET_RULE),
            "with": {TARGET: self._target(settings), "better": self.better},
            "from": {"actual": self.figure},
        }

    def bonus(self, settings: Mapping[str, str], *, is_capped: bool) -> Line:
        """Return the bonus line for exceeding the target, as a file writes it."""
        is_relative = settings.get("counted", self.defaults["counted"]) == "relative"
        line = {
            "bonus": RELATIVE_EXCESS_RULE if is_relative else EXCESS_RULE,
            "only_if": "full",  # the unit has earned all standard points
            "with": {
                TARGET: self._target(settings),
                "per": "$per",
                EACH_SETTING: "$each",
                "better": self.better,
                "steps_of": "$steps_of",
            },
            "from": {"actual": self.figure_worst_if_no_work},
        }
        if is_capped:
            line["at_most"] = "$most"
        return line

    def _target(self, settings: Mapping[str, str]) -> object:
        """Return what a line compares the figure with: the setting `target`, or the bloc's best or mean figure."""
        if AGAINST not in settings:
            return "$target"
        if settings[AGAINST] == "best":
            best = "maximum" if self.better == "higher" else "minimum"
            # A unit without work, whose ratio is 0 of 0, must not set the best.
            return {"from": {"bloc": best, "of": self.figure_worst_if_no_work}}
        return {"from": {"bloc": "mean", "of": self.figure}}

    @property
    def figure_worst_if_no_work(self) -> Any:
        """The figure, with a ratio of 0 to 0 at its worst value, so that a unit without work gets no bonus."""
        if not isinstance(self.figure, Mapping) or "ratio" not in self.figure:
            return self.figure
        worst = self.figure.get("low" if self.better == "higher" else "high")
        if worst is None or not isinstance(self.figure["ratio"], Mapping):
            return self.figure  # the compiler says what it lacks
        return {**self.figure, "ratio": {**self.figure["ratio"], "if_zero": worst}}


def with_default_settings(rule: Mapping[str, str]) -> dict[str, str]:
    """Return the settings of a slot's rule with their defaults; without `each`, it has none for a bonus."""
    settings = {name: str(value) for name, value in USUAL.items()} | dict(rule)
    if EACH_SETTING in rule:
        return settings
    return {name: text for name, text in settings.items() if name not in BONUS_SETTINGS}


def is_well_written(written: Mapping[str, Any], line_count: int) -> bool:
    """Say whether an author's `indicator` has a figure, only known keys and choices, and names an existing line."""
    if "figure" not in written or not written.keys() <= set(KEYS):
        return False
    # A criterion without lines gets one made for it, at position 0.
    if written.get("line", 0) not in range(max(line_count, 1)):
        return False
    choices = {**CHOICES, "better": ("higher", "lower")}
    chosen = {"better": None, **written}  # `better` must be given, so None fails below
    return all(chosen[name] in words for name, words in choices.items() if name in chosen)
