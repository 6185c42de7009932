"""The one way from a sector's indicator to points: the settings that a covenant may give to every ready criterion.

A ready criterion keeps its own lines while a covenant gives only their settings. With any other of `SETTINGS` the
lines are made here, from the indicator.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import field, frozen

TARGET = "target"
AGAINST = "against"
EACH = "each"
LEADER = "leader"
BONUS_SETTINGS = (EACH, "per", "counted", "steps_of", "most")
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
        """Return the indicator that a line scores by a rule of `core`, if that rule has one."""
        settings = line.get("with", {})
        evidence = list(line.get("from", {}).values())
        if len(evidence) != 1 or not line.keys() <= {"award", "with", "from"}:
            return None
        better = settings.get("better", "higher")
        match str(line.get("award")).partition("@")[0]:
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
                defaults = {}
            case _:
                return None
        if better not in ("higher", "lower"):
            return None
        names = {}
        if str(defaults.get(TARGET)).startswith("$"):
            names[str(defaults.pop(TARGET)).removeprefix("$")] = TARGET
        return cls(evidence[0], better, USUAL | defaults, names=names)

    def award(self, words: Mapping[str, str]) -> Line:
        """Return the scoring line of the indicator, as a file writes it; *words* are the covenant's settings."""
        if words.get(AGAINST) == LEADER:
            evidence = {"actual": self.achieved}
            return {"award": AGAINST_LEADER, "with": {TARGET: "$target"}, "from": evidence}
        usual = "proportion" if AGAINST in words else self.defaults["below"]
        return {
            "award": RULE_BY_BELOW.get(words.get("below", usual), TARGET_MET_RULE),
            "with": {TARGET: self._target(words), "better": self.better},
            "from": {"actual": self.figure},
        }

    def bonus(self, words: Mapping[str, str], *, is_capped: bool) -> Line:
        """Return the bonus line for exceeding the target, as a file writes it."""
        is_relative = words.get("counted", self.defaults["counted"]) == "relative"
        line = {
            "bonus": RELATIVE_EXCESS_RULE if is_relative else EXCESS_RULE,
            "only_if": "full",
            "with": {
                TARGET: self._target(words),
                "per": "$per",
                EACH: "$each",
                "better": self.better,
                "steps_of": "$steps_of",
            },
            "from": {"actual": self.achieved},
        }
        if is_capped:
            line["at_most"] = "$most"
        return line

    def _target(self, words: Mapping[str, str]) -> object:
        if AGAINST not in words:
            return "$target"
        best = "maximum" if self.better == "higher" else "minimum"
        aggregate = best if words[AGAINST] == "best" else "mean"
        figure = self.achieved if words[AGAINST] == "best" else self.figure
        return {"from": {"bloc": aggregate, "of": figure}}

    @property
    def achieved(self) -> Any:
        """The figure, with a ratio of 0 to 0 at its worst value, so that a unit without work gets no bonus."""
        if not isinstance(self.figure, Mapping) or "ratio" not in self.figure:
            return self.figure
        worst = self.figure.get("low" if self.better == "higher" else "high")
        if worst is None or not isinstance(self.figure["ratio"], Mapping):
            return self.figure  # the compiler says what it lacks
        return {**self.figure, "ratio": {**self.figure["ratio"], "if_zero": worst}}


def with_default_settings(rule: Mapping[str, str]) -> dict[str, str]:
    """Return the settings of a slot's rule, completed with their defaults."""
    settings = {name: str(value) for name, value in USUAL.items()} | dict(rule)
    if EACH in rule:
        return settings
    return {name: text for name, text in settings.items() if name not in BONUS_SETTINGS}


def is_well_written(written: Mapping[str, Any], lines: int) -> bool:
    """Say whether an author wrote an indicator rightly, for a criterion of so many own *lines*."""
    if "figure" not in written or not written.keys() <= set(KEYS):
        return False
    if written.get("line", 0) not in range(max(lines, 1)):
        return False
    choices = {**CHOICES, "better": ("higher", "lower")}
    chosen = {"better": None, **written}
    return all(chosen[name] in words for name, words in choices.items() if name in chosen)
