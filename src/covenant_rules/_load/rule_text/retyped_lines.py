"""One fixed sentence of a reading as the line that it states.

“mỗi trường hợp trừ 2 điểm” (for each case take 2 points) states `{"penalty": "core.per_case", "with": {"each": 2}, …}`.
The verb of the amount gives the effect. Until the measure of a line is known, its `from` is only a list of the names
that the rule takes.
An *amount* is points with their verb, such as “trừ 2 điểm” (take 2 points).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction
from typing import Any

from attrs import define, field, frozen

from covenant_rules._common.language import Language, decimal_places
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.terms import NO_MAXIMUM, REGISTERED
from covenant_rules._load.rule_text.reading_forms import (
    AMOUNT_GAPS,
    BAND_ENDS,
    EFFECTS,
    FORMS,
    POINTS_GAPS,
    SETTING_OF_GAP,
    USUAL_STEP,
    Form,
    NoSentenceError,
    match,
    number_of,
    quotable_title,
    typed_amount,
    typed_number,
)
from covenant_rules._load.rule_text.scales import (
    DECIMALS,
    FULL_PERCENT,
    LARGEST,
    MAX_PERCENT_OF_PLAN,
)
from covenant_rules._load.rule_text.writer import ENTERED_DECIMALS, MAX_CASES, Body

# What may follow a rule, from the last to the first.
_RIDERS = ("only_if", "round_to", "at_most", "step", "most", "parts")
_CHOICES = ("level", "yes_no")


@frozen
class Question:
    """What a sentence needs of the measure that it asks for.

    Attributes:
        unit: empty where any figure will do.
        reach: a value that must be possible.
        names: those of its levels.
        title: its own title, where the sentence asks more than one question.
        ceiling: the highest value that its rule takes, if it has one.
    """

    unit: str
    reach: Fraction = Fraction(0)
    names: tuple[str, ...] = ()
    decimals: int = DECIMALS
    title: str = ""
    ceiling: Fraction | None = None

    @property
    def kind(self) -> str:
        """What two questions must share to be the same one."""
        return self.unit if self.unit in (*_CHOICES, "points") else "figure"

    def fits(self, measure: Body) -> bool:
        """Say whether an existing measure can answer this question, so that it is kept with its reported figures.

        It must have the same levels, or else a suitable unit and an upper limit that fits the rule.
        """
        unit = measure.get("unit")
        if self.unit == "level":
            return sorted(map(quotable_title, measure.get("names") or ())) == sorted(self.names)
        # Without a unit of its own, it takes any figure, but no level and no yes or no.
        if unit is not None and unit != self.unit and (self.unit or unit in _CHOICES):
            return False
        try:
            high = number_of(measure.get("high", self.reach))
        except NoSentenceError:  # its limit is no plain number
            return False
        if self.ceiling is not None and high > self.ceiling:
            return False
        # The upper limit of entered points is their maximum, so it must be the same.
        return self.reach == high if self.unit == "points" else self.reach <= high

    def new_quantity(self) -> Body:
        """Return the unit and limits of a new measure that answers this question.

        The sentence states no upper limit, so one is chosen well above `reach`, the highest value that the rule names.
        """
        if self.unit in _CHOICES:
            return {"unit": self.unit, "names": list(self.names) or None}
        if self.unit in ("count", "day"):
            return {"unit": self.unit, "low": 0, "high": 10 * MAX_CASES}
        if self.unit == "points":
            high = self.reach  # nobody may enter more than the maximum
        elif self.unit == "percent":
            # A rule that names more than 100 % shows that the per cent can pass 100, as one of a plan does.
            high = (
                FULL_PERCENT
                if self.reach <= FULL_PERCENT
                else max(MAX_PERCENT_OF_PLAN, Fraction(2 * int(self.reach)))
            )
        else:
            high = max(LARGEST, Fraction(1000 * int(self.reach)))
        return {"unit": self.unit or "number", "low": 0, "high": high, "decimals": self.decimals}


def split_riders(text: str, language: Language) -> tuple[str, dict[str, str]]:
    """Return a sentence without its riders, and the text of each rider's number; that is empty if it has none.

    >>> split_riders("mỗi trường hợp trừ 1 điểm, tối đa 3 điểm", "vi")
    ('mỗi trường hợp trừ 1 điểm', {'at_most': '3 điểm'})
    """
    riders: dict[str, str] = {}
    for _ in _RIDERS:  # in whatever order they were typed
        for key in _RIDERS:
            if key not in riders and (gaps := match(f"with_{key}", text, language)):
                text = gaps.pop("rest").rstrip(" ,:")
                riders[key] = "".join(gaps.values())
    return text, riders


def read_line(
    text: str,
    standard: Fraction,
    quotations: Sequence[str],
    language: Language,
    measure_for: Callable[[Question], str],
) -> dict[str, Any]:
    """Return the line that *text* states in a criterion of so many *standard* points.

    *measure_for* gives the id of a measure, old or new, that answers a question.

    Raises:
        NoSentenceError: it is none of the fixed sentences.
    """
    rule, riders = split_riders(text, language)
    reader = _LineReader(standard, quotations, language, riders)
    line, question = reader.read(rule)
    # These endings can follow any rule: a cap, a rounding, and “only with the full standard points”.
    for key in ("at_most", "round_to"):
        if key in riders:
            line[key] = typed_number(riders.pop(key), language)
    if riders.pop("only_if", None) is not None:
        line["only_if"] = "full"
    # The reader has removed the endings that are special to its rule, so any that is left does not fit that rule.
    if riders:
        raise NoSentenceError
    if line.get("points") == standard:  # a line has the criterion's points by default
        del line["points"]
    # Last, name the measures. In a formula like `(b/a) × 1 + (c/a) × 0,5`, each numerator is a question of its own,
    # and the sentence's question is the denominator. Any figure will do for them, so they ask for no unit.
    if reader.shares:
        weights = {
            measure_for(Question(unit="", title=title)): points
            for title, points in reader.shares.items()
        }
        line["from"]["actual"]["ratio"] |= {
            "of": {"sum": weights},
            "to": measure_for(Question(unit="")),
        }
    elif question is not None:
        # `["count"]` becomes `{"count": MEASURE}`.
        line["from"] = dict.fromkeys(line["from"], measure_for(question))
    return line


@define
class _LineReader:
    """Reads the gaps of one sentence, and notes what they say about its effect and its question.

    Attributes:
        riders: those that are not used yet; it removes each that it uses.
        effects: those of the amounts read so far.
        figures: the values that the question must be able to reach.
        shares: the points of each numerator by its title, in a sentence of shares.
    """

    standard: Fraction
    quotations: Sequence[str]
    language: Language
    riders: dict[str, str]
    effects: set[str] = field(factory=set)
    figures: list[Fraction] = field(factory=list)
    is_percent: bool = False
    shares: dict[str, Fraction] = field(factory=dict)

    def read(self, text: str) -> tuple[dict[str, Any], Question | None]:
        """Return the line of a sentence without riders, and its question; None if it has none, or several."""
        if gaps := self._match("full", text):  # points that every unit starts with
            return {"award": "core.full", "points": self._number(gaps["points"])}, None
        if self._match("veto", text) is not None:
            veto = {"veto": "core.if_any", "with": {"lose": 1}, "from": ["count"]}
            return veto, Question("count")
        for effect in EFFECTS:  # points that a person enters
            if self._match(f"entered_{effect}", text) is not None:
                return self._entered(effect)
        if gaps := self._match("shares", text):  # a formula like `(b/a) × 1 + (c/a) × 0,5`
            return self._shares(gaps), None
        for form in FORMS:  # such as “mỗi trường hợp trừ 2 điểm” (for each case take 2 points)
            if gaps := self._match(form.key, text):
                return self._of_form(form, gaps)
        raise NoSentenceError

    def _match(self, key: str, text: str) -> dict[str, str] | None:
        return match(key, text.strip(), self.language)

    def _number(self, text: str) -> Fraction:
        return typed_number(text, self.language)

    def _amount(self, text: str) -> Fraction:
        """Return the points of an amount, and note its effect. Without a verb, it is an award."""
        effect, points = typed_amount(text, self.language)
        # “0 điểm” and “được 0 điểm” (get 0 points) also fit among bonuses or penalties.
        if points or effect not in (None, "award"):
            self.effects.add(effect or "award")
        return points

    def _effect(self) -> str:
        """Return the one effect of all amounts of the sentence."""
        if len(self.effects) > 1:
            raise NoSentenceError
        return next(iter(self.effects), "award")

    def _figure(self, text: str) -> Fraction:
        """Return a target or a limit, and note it and its per cent sign for the question."""
        self.is_percent |= text.endswith("%")
        self.figures.append(typed_number(text, self.language, may_group=not text.endswith("%")))
        return self.figures[-1]

    def _quoted(self, name: str) -> str:
        return self.quotations[int(name.strip("“”"))]

    def _entered(self, effect: str) -> tuple[dict[str, Any], Question]:
        """Return the line and question for points that a person enters; riders may give their maximum and step."""
        most = self.riders.pop("most", None) or self.riders.pop("at_most", None)
        points = self.standard if effect == "award" else NO_MAXIMUM
        if most is not None:
            points = self._number(most)
        step = self._number(self.riders.pop("step")) if "step" in self.riders else USUAL_STEP
        line = {effect: "core.graded", "points": points, "with": {"step": step}, "from": ["given"]}
        decimals = max(ENTERED_DECIMALS, decimal_places(step) or 0)
        return line, Question("points", points, decimals=decimals)

    def _shares(self, gaps: dict[str, str]) -> dict[str, Any]:
        """Return the line for `(b/a) × 1 + (c/a) × 0,5`, as one ratio in per cent. `read_line` adds its measures."""
        for fragment in gaps["shares"].split(";"):
            share = self._match("share", fragment)
            if share is None:
                raise NoSentenceError
            self.shares[self._quoted(share["name"])] = self._number(share["points"])
        # The ratio is 100 × (1·b + 0.5·c) / a, so the target and all other amounts are points times 100.
        most = max(self.shares.values())
        ratio = {"if_zero": FULL_PERCENT * self._amount(gaps["worth"])}
        return {
            self._effect(): "core.proportional",
            "points": most,
            "with": {"target": FULL_PERCENT * most, "exceed": "stop"},
            "from": {"actual": {"ratio": ratio, "low": 0, "high": FULL_PERCENT * most}},
        }

    def _of_form(self, form: Form, gaps: dict[str, str]) -> tuple[dict[str, Any], Question]:
        """Return the line and question of a sentence whose gaps are the settings of one rule."""
        # Reading the gaps also collects the line's effect, and the figures that the sentence names.
        settings = {SETTING_OF_GAP.get(gap, gap): self._setting(gap, gaps[gap]) for gap in gaps}
        settings |= form.fixed
        # An ending of the sentence may say that a part of a step counts too.
        if "steps_of" in settings and self.riders.pop("parts", None) is not None:
            settings["steps_of"] = "part"
        # `points` is a key of the line itself, and does not stand under `with`.
        own_points = {"points": settings.pop("points")} if "points" in settings else {}
        line = {
            self._effect(): form.rule,
            **own_points,
            "with": settings or None,
            "from": [form.evidence],
        }
        if form.rule == "core.percentage":
            return line, Question(form.unit, ceiling=FULL_PERCENT)
        if form.unit:  # the rule fixes what is asked, such as a count or a level
            return line, Question(form.unit, names=tuple(settings.get("levels", ())))
        # Any other question must accept the highest figure that the sentence names, with all its decimals.
        reach = max(self.figures, default=Fraction(0))
        # These rules give nothing unless their start is passed.
        if form.key in ("stepped", "higher"):
            reach += Fraction(1, 100)
        decimals = max([DECIMALS, *(decimal_places(figure) or 0 for figure in self.figures)])
        return line, Question("percent" if self.is_percent else "", reach, decimals=decimals)

    def _setting(self, gap: str, text: str) -> Any:
        """Return the value in a gap: points, a table of levels or bands, a registered target, or a figure."""
        if gap in AMOUNT_GAPS:
            return self._amount(text)
        if gap in (*POINTS_GAPS, "share"):
            return self._number(text)
        if gap == "levels":
            return self._levels(text.split(";"))
        if gap == "table":
            rows = [self._band(fragment) for fragment in text.split(";")]
            if len(dict(rows)) < len(rows):  # a band stands twice
                raise NoSentenceError
            return dict(rows)
        return REGISTERED if self._match("registered", text) is not None else self._figure(text)

    def _levels(self, fragments: Sequence[str]) -> dict[str, Fraction]:
        """Return the points of each named level, from the lowest. A name may stand only once."""
        levels = {}
        for fragment in fragments:
            level = self._match("level", fragment)
            if level is None or self._quoted(level["name"]) in levels:
                raise NoSentenceError
            levels[self._quoted(level["name"])] = self._amount(level["amount"])
        return dict(sorted(levels.items(), key=lambda level: level[1]))

    def _band(self, text: str) -> tuple[str, Fraction]:
        """Return a band as a covenant writes it, and its points: `< 80` and 2 for “dưới 80% được 2 điểm”."""
        if gaps := self._match("band_otherwise", text):
            return "otherwise", self._amount(gaps["amount"])
        if gaps := self._match("band_exactly", text):
            return unambiguous_text(self._figure(gaps["low"])), self._amount(gaps["amount"])
        for key, (with_low, with_high) in BAND_ENDS.items():
            if gaps := self._match(key, text):
                low, high = (
                    self._figure(gaps[end]) if end in gaps else None for end in ("low", "high")
                )
                # A band `above 100` needs answers that pass 100.
                if low is not None and with_low is False:
                    self.figures.append(low + Fraction(1, 100))
                # A flag is None where the band has no such limit; only False excludes a limit.
                band = Band(low, high, with_low is not False, with_high is not False)
                return band.written(unambiguous_text), self._amount(gaps["amount"])
        raise NoSentenceError
