"""Print the reading of a criterion: its rule and its questions in fixed sentences.

One sentence is “Hỏi “Số báo cáo chậm”: mỗi trường hợp trừ 0,5 điểm” (ask for late reports: for each case take 0.5
points). A `Form` is the sentence of one rule. A line names its rule under the key of its effect, or under `veto`.
Whatever the sentences cannot state in full raises `NoSentenceError`, and the criterion then has no reading.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction
from typing import Any

from attrs import frozen

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.terms import NO_MAXIMUM, REGISTERED
from covenant_rules._load.rule_text.reading_forms import (
    AMOUNT_GAPS,
    BAND_ENDS,
    CARRIED_KEYS,
    EFFECTS,
    FORMS,
    GROUPS,
    LIMITS,
    POINTS_GAPS,
    SETTING_OF_GAP,
    USUAL_STEP,
    Form,
    NoSentenceError,
    gaps_of,
    number_of,
    quotable_title,
    show_number,
    show_points,
)
from covenant_rules._load.rule_text.target_sentence import sentence_of
from covenant_rules._load.rule_text.writer import Body

MAX_REPEATED_TITLE = 60
_LINE_KEYS = {*EFFECTS, "veto", "points", "with", "from", "at_most", "round_to", "only_if", "note"}
_PERCENT = 100


def reading_of(criterion: Body, measures: Body, language: Language = "vi") -> str | None:
    """Return the reading of a written criterion, or None where some part of its rule has no fixed sentence.

    >>> late = {"penalty": "core.per_case", "with": {"each": "0.5"}, "from": {"count": "late"}}
    >>> criterion = {"title": "Báo cáo", "points": "0", "lines": [late]}
    >>> reading_of(criterion, {"late": {"title": "Số báo cáo chậm", "unit": "count"}})
    'Hỏi “Số báo cáo chậm”: mỗi trường hợp trừ 0,5 điểm.'
    """
    try:
        return _Printer.of(criterion, measures, language).text()
    except NoSentenceError, CovenantError:
        return None


def written_lines(criterion: Body) -> list[Body]:
    """Return the lines of a criterion, also where the short keys `graded` or `rule` stand for its only line."""
    if criterion.get("graded") is not None:
        source = {"given": str(criterion.get("id"))}
        return [{"award": "core.graded", "with": {"step": criterion["graded"]}, "from": source}]
    if criterion.get("rule") is not None:
        flat = {key: criterion[key] for key in ("with", "from", "round_to") if criterion.get(key)}
        return [{"award": criterion["rule"], **flat}]
    return [line for line in criterion.get("lines") or () if isinstance(line, Mapping)]


def single_lines(criterion: Body) -> Iterator[Body]:
    """Yield the lines of a criterion, with the members of each group in its place."""
    for line in written_lines(criterion):
        members = next((line[key] for key in GROUPS if key in line), [line])
        yield from (member for member in members or () if isinstance(member, Mapping))


def question_of(line: Body) -> str | None:
    """Return the measure that a line asks for; of shares, their denominator.

    >>> question_of({"penalty": "core.per_case", "from": {"count": "late"}})
    'late'
    """
    sources = line.get("from")
    source = next(iter(sources.values()), None) if isinstance(sources, Mapping) else None
    if isinstance(source, Mapping) and isinstance(source.get("ratio"), Mapping):
        source = source["ratio"].get("to")
    return source if isinstance(source, str) else None


def questions_of(criterion: Body) -> list[str]:
    """Return the measures that a criterion asks for, in the order in which its reading numbers them."""
    indicator = criterion.get("indicator")
    figure = indicator.get("figure") if isinstance(indicator, Mapping) else None
    names = [figure, *map(question_of, single_lines(criterion))]
    return list(dict.fromkeys(name for name in names if name and isinstance(name, str)))


@frozen
class _Printer:
    """Prints the reading of one criterion; *questions* are the ids of its measures, in the order of their numbers."""

    criterion: Body
    measures: Body
    language: Language
    questions: list[str]

    @classmethod
    def of(cls, criterion: Body, measures: Body, language: Language) -> _Printer:
        """Return the printer of a criterion. One with the key `graded` is its own question."""
        if criterion.get("graded") is not None:
            measures = {str(criterion.get("id")): {"title": criterion.get("title")}}
        return cls(criterion, measures, language, questions_of(criterion))

    def say(self, key: str, **gaps: str) -> str:
        return say(f"reading.{key}", self.language, **gaps)

    def points(self, value: object) -> str:
        return show_points(number_of(value), self.language)

    def text(self) -> str:
        """Return the whole reading: a target's sentence if there is one, the lines, and then limits and exemption."""
        criterion = self.criterion
        limits = criterion.get("limits") or {}
        lines = written_lines(criterion)
        # The sentences can only state a rule that the criterion itself holds, with lines that add up, and known limits.
        has_rule_elsewhere = any(criterion.get(key) for key in ("like", "use", "registered"))
        if has_rule_elsewhere:
            raise NoSentenceError
        if criterion.get("combine") not in (None, "sum") or limits.keys() - set(LIMITS):
            raise NoSentenceError
        rows = [row for line in lines for row in self.rows(line)]
        # A target's question comes first. Questions are numbered only where there are several.
        if criterion.get("indicator"):
            number = "(1) " if len(self.questions) > 1 else ""
            rows.insert(0, f"{number}{sentence_of(criterion, self.measures, self.language)}.")
        if not rows:
            raise NoSentenceError
        if closing := self._closing_sentences(limits):
            rows.append(" ".join(f"{sentence}." for sentence in closing))
        return "\n".join(rows)

    def _closing_sentences(self, limits: Mapping[str, Any]) -> list[str]:
        """Return the sentences on the *limits*, and on what a unit gets to which the criterion does not apply."""
        closing = [
            self.say(f"limit_{key}", points=self.points(limits[key]))
            for key in LIMITS
            if limits.get(key) is not None
        ]
        if treatment := self.criterion.get("not_applicable"):
            closing.append(self.say(f"exempt_{treatment}"))
        return closing

    def rows(self, line: Body) -> Iterator[str]:
        """Yield the sentence of a line, or for a group a heading and then each member after a dash."""
        group = next((key for key in GROUPS if key in line), None)
        if group is None:
            yield f"{self.line(line)}."
            return
        if line.keys() - {group, "at_most", "note"}:  # a group's heading can only state its cap
            raise NoSentenceError
        yield f"{self.with_riders(self.say(group), line)}:"
        yield from (f"- {self.line(member)}." for member in line[group])

    def line(self, line: Body) -> str:
        """Return the sentence of a single line: its question, numbered if there are several, and then its rule.

        One is “(2) Hỏi “Số vụ”: mỗi trường hợp trừ 1 điểm” (question 2, ask for the cases: for each take 1 point).
        """
        effect = next((key for key in (*EFFECTS, "veto") if key in line), None)
        # A key that no sentence states, and that retyping would not carry over, would be lost.
        if effect is None or line.keys() - _LINE_KEYS - set(CARRIED_KEYS):
            raise NoSentenceError
        settings = {
            "points": line.get("points", self.criterion.get("points")),
            **line.get("with", {}),
        }
        # Points that every unit starts with need no question.
        if (effect, line[effect]) == ("award", "core.full"):
            return self.with_riders(self.say("full", points=self.points(settings["points"])), line)
        name = question_of(line)
        # A sentence asks for exactly one measure of the covenant.
        if name is None or name not in self.measures or len(line["from"]) != 1:
            raise NoSentenceError
        rule = self.with_riders(self.rule(line, effect, settings, self.measures[name]), line)
        text = self._with_question(rule, name, is_entered=line[effect] == "core.graded")
        return f"({self.questions.index(name) + 1}) {text}" if len(self.questions) > 1 else text

    def _with_question(self, rule: str, measure: str, *, is_entered: bool) -> str:
        """Return the words of a *rule* after the question that asks for *measure*.

        A question that is the criterion's own title is not repeated if a person enters the points, nor if it is long.
        """
        title = quotable_title(self.measures[measure].get("title"))
        is_criterion_title = title == quotable_title(self.criterion.get("title"))
        if is_criterion_title and is_entered:
            return upper_first(rule)
        if is_criterion_title and len(title) > MAX_REPEATED_TITLE:
            return self.say("ask_title", rest=rule)
        return self.say("ask", name=f"“{title}”", rest=rule)

    def with_riders(self, text: str, line: Body) -> str:
        """Return *text* followed by the line's cap, its rounding, and its need of the full standard points."""
        if line.get("at_most") is not None:
            text = self.say("with_at_most", rest=text, points=self.points(line["at_most"]))
        if line.get("round_to") is not None:
            step = show_number(number_of(line["round_to"]), self.language)
            text = self.say("with_round_to", rest=text, number=step)
        if line.get("only_if") not in (None, "full"):  # no other condition has words
            raise NoSentenceError
        return self.say("with_only_if", rest=text) if line.get("only_if") else text

    def rule(self, line: Body, effect: str, settings: dict[str, Any], measure: Body) -> str:
        """Return the words for a line's rule and settings, without its question."""
        rule = line[effect]
        (source,) = line["from"].values()
        if isinstance(source, Mapping):  # a computed figure, and not a measure
            return self.shares(line, effect, settings, source)
        if effect == "veto":  # the only veto with a sentence is that for any case at all
            if rule != "core.if_any" or not number_of(settings.get("lose")):
                raise NoSentenceError
            return self.say("veto")
        if rule == "core.graded":
            return self.entered(effect, settings)
        # The forms are for whole steps. That parts of a step count too is said in a rider.
        counts_parts = settings.get("steps_of") == "part"
        if counts_parts:
            settings["steps_of"] = "whole"
        # A rule may have several sentences, each for certain settings, such as one for `better: lower`.
        for form in FORMS:
            if form.rule == rule and all(settings.get(k) == v for k, v in form.fixed.items()):
                text = self.filled(form, effect, settings, measure)
                return self.say("with_parts", rest=text) if counts_parts else text
        raise NoSentenceError

    def entered(self, effect: str, settings: Body) -> str:
        """Return the words for points that a person enters, with their maximum and an unusual step."""
        text = self.say(f"entered_{effect}")
        # A bonus or penalty without a maximum stores a stand-in for one, which is not shown.
        if effect == "award" or number_of(settings["points"]) != NO_MAXIMUM:
            text = self.say("with_most", rest=text, points=self.points(settings["points"]))
        step = number_of(settings.get("step"))
        if step != USUAL_STEP:
            text = self.say("with_step", rest=text, number=show_number(step, self.language))
        return text

    def shares(self, line: Body, effect: str, settings: Body, source: Body) -> str:
        """Return the sentence of `(b/a) × 1 + (c/a) × 0,5`, which `import` writes as one ratio in per cent.

        That is 100 × (1·b + 0.5·c) / a, scored in proportion up to 100 times the largest weight. Any other ratio
        has no sentence.
        """
        ratio = source["ratio"]
        weights = ratio["of"].get("sum") if isinstance(ratio.get("of"), Mapping) else None
        if line[effect] != "core.proportional" or not isinstance(weights, Mapping):
            raise NoSentenceError
        most = max(map(number_of, weights.values()))
        # The sentence shows only the weights and what an empty denominator earns. Reading it back works out the other
        # settings from those, so any other value of them would be lost.
        is_as_imported = (
            number_of(settings["points"]) == most
            and number_of(settings.get("target")) == _PERCENT * most
            and number_of(source.get("low")) == 0
            and number_of(source.get("high")) == _PERCENT * most
            and settings.get("exceed") == "stop"
        )
        if not is_as_imported or weights.keys() - self.measures.keys():
            raise NoSentenceError
        share_texts = (
            self.say(
                "share",
                name=f"“{quotable_title(self.measures[name]['title'])}”",
                points=self.points(weight),
            )
            for name, weight in weights.items()
        )
        if_zero = self.amount(effect, number_of(ratio.get("if_zero")) / _PERCENT)
        return self.say("shares", shares="; ".join(share_texts), worth=if_zero)

    def amount(self, effect: str, value: object) -> str:
        """Return points with the verb of their effect: “trừ 2 điểm” (take 2 points)."""
        return self.say(effect, points=self.points(value))

    def filled(self, form: Form, effect: str, settings: Body, measure: Body) -> str:
        """Return the fixed sentence of a rule, with the line's settings printed in its gaps.

        With `each: 2`, a penalty's “mỗi trường hợp {each}” becomes “mỗi trường hợp trừ 2 điểm” (for each case take 2).
        """
        # A sentence that speaks of cases, say, would misstate a measure that is no count.
        if form.unit and measure.get("unit") not in (None, form.unit):
            raise NoSentenceError
        percent_sign = "%" if measure.get("unit") == "percent" else ""
        gaps = {}
        for gap in gaps_of(form.key):
            value = settings.get(SETTING_OF_GAP.get(gap, gap))
            if gap in AMOUNT_GAPS:  # with a verb: “trừ 2 điểm” (take 2 points)
                gaps[gap] = self.amount(effect, value)
            elif gap in POINTS_GAPS:  # without one: “2 điểm”
                gaps[gap] = self.points(value)
            elif gap in ("levels", "table"):
                gaps[gap] = self.table(effect, value, measure, percent_sign)
            elif value == REGISTERED:
                gaps[gap] = self.say("registered")
            else:
                number = show_number(_limit_of(value, percent_sign), self.language)
                # The gap `share` is a per cent of the target, whatever the measure's unit.
                gaps[gap] = number + ("%" if gap == "share" else percent_sign)
        return self.say(form.key, **gaps)

    def table(self, effect: str, table: object, measure: Body, percent_sign: str) -> str:
        """Return the bands of a figure, or the named levels of a measure, each with its amount.

        A measure lists its levels from the lowest. Those of an award are printed from the best.
        """
        if not isinstance(table, Mapping):
            raise NoSentenceError
        if measure.get("unit") != "level":
            rows = (
                self.band(str(key), self.amount(effect, points), percent_sign)
                for key, points in table.items()
            )
            return "; ".join(rows)
        names = measure.get("names") or ()
        if table.keys() != set(names):  # the sentence has one list for both answers and points
            raise NoSentenceError
        return "; ".join(
            self.say(
                "level", name=f"“{quotable_title(name)}”", amount=self.amount(effect, table[name])
            )
            for name in (reversed(names) if effect == "award" else names)
        )

    def band(self, written: str, amount: str, percent_sign: str) -> str:
        """Return a band with its amount: `80 ..< 90` is “từ 80% đến dưới 90% …” (from 80 % to below 90 %)."""
        if written == "otherwise":
            return self.say("band_otherwise", amount=amount)
        band = Band.parse(written, lambda limit: _limit_of(limit, percent_sign))
        # Whether each limit belongs to the band; None where it has no such limit.
        ends = (
            None if band.low is None else band.with_low,
            None if band.high is None else band.with_high,
        )
        key = next(key for key, its_ends in BAND_ENDS.items() if its_ends == ends)
        if band.low == band.high:
            key = "band_exactly"
        # The sentence has no gap for a missing limit, so the 0 in its place is not printed.
        low = show_number(band.low or Fraction(0), self.language) + percent_sign
        high = show_number(band.high or Fraction(0), self.language) + percent_sign
        return self.say(key, low=low, high=high, amount=amount)


def _limit_of(written: object, percent_sign: str) -> Fraction:
    """Return a target or the limit of a band. That of a per cent may be written with its sign."""
    return number_of(str(written).strip().removesuffix(percent_sign).strip())
