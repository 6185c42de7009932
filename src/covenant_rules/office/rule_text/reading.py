"""The reading of a criterion: its rule and its questions in fixed sentences, which `retyping` reads back."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction
from typing import Any

from attrs import frozen

from covenant_rules.formula.table import Band
from covenant_rules.model.terms import NO_MAXIMUM, REGISTERED
from covenant_rules.office.rule_text.reading_forms import (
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
from covenant_rules.office.rule_text.target_sentence import sentence_of
from covenant_rules.office.rule_text.writer import Body
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import Language, say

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
    except (NoSentenceError, CovenantError):
        return None


def written_lines(criterion: Body) -> list[Body]:
    """Return the lines of a criterion, also where it writes its only line flat."""
    if criterion.get("graded") is not None:
        given = {"given": str(criterion.get("id"))}
        return [{"award": "core.graded", "with": {"step": criterion["graded"]}, "from": given}]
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
    """Return the measure that a line asks for; of shares, their denominator."""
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
    criterion: Body
    measures: Body
    language: Language
    questions: list[str]

    @classmethod
    def of(cls, criterion: Body, measures: Body, language: Language) -> _Printer:
        if criterion.get("graded") is not None:
            measures = {str(criterion.get("id")): {"title": criterion.get("title")}}
        return cls(criterion, measures, language, questions_of(criterion))

    def say(self, key: str, **gaps: str) -> str:
        return say(f"reading.{key}", self.language, **gaps)

    def points(self, value: object) -> str:
        return show_points(number_of(value), self.language)

    def text(self) -> str:
        criterion = self.criterion
        limits = criterion.get("limits") or {}
        lines = written_lines(criterion)
        if any(criterion.get(key) for key in ("like", "use", "registered")):
            raise NoSentenceError
        if criterion.get("combine") not in (None, "sum") or limits.keys() - set(LIMITS):
            raise NoSentenceError
        rows = [row for line in lines for row in self.rows(line)]
        if criterion.get("indicator"):
            number = "(1) " if len(self.questions) > 1 else ""
            rows.insert(0, f"{number}{sentence_of(criterion, self.measures, self.language)}.")
        if not rows:
            raise NoSentenceError
        terms = [
            self.say(f"limit_{key}", points=self.points(limits[key]))
            for key in LIMITS
            if limits.get(key) is not None
        ]
        if criterion.get("not_applicable"):
            terms.append(self.say(f"exempt_{criterion['not_applicable']}"))
        if terms:
            rows.append(" ".join(f"{term}." for term in terms))
        return "\n".join(rows)

    def rows(self, line: Body) -> Iterator[str]:
        group = next((key for key in GROUPS if key in line), None)
        if group is None:
            yield f"{self.line(line)}."
            return
        if line.keys() - {group, "at_most", "note"}:
            raise NoSentenceError
        yield f"{self.with_riders(self.say(group), line)}:"
        yield from (f"- {self.line(member)}." for member in line[group])

    def line(self, line: Body) -> str:
        effect = next((key for key in (*EFFECTS, "veto") if key in line), None)
        if effect is None or line.keys() - _LINE_KEYS - set(CARRIED_KEYS):
            raise NoSentenceError
        settings = {
            "points": line.get("points", self.criterion.get("points")),
            **line.get("with", {}),
        }
        if (effect, line[effect]) == ("award", "core.full"):
            return self.with_riders(self.say("full", points=self.points(settings["points"])), line)
        name = question_of(line)
        if name is None or name not in self.measures or len(line["from"]) != 1:
            raise NoSentenceError
        rule = self.with_riders(self.rule(line, effect, settings, self.measures[name]), line)
        title = quotable_title(self.measures[name].get("title"))
        is_title = title == quotable_title(self.criterion.get("title"))
        if is_title and line[effect] == "core.graded":
            text = rule[0].upper() + rule[1:]
        elif is_title and len(title) > MAX_REPEATED_TITLE:
            text = self.say("ask_title", rest=rule)
        else:
            text = self.say("ask", name=f"“{title}”", rest=rule)
        return f"({self.questions.index(name) + 1}) {text}" if len(self.questions) > 1 else text

    def with_riders(self, text: str, line: Body) -> str:
        if line.get("at_most") is not None:
            text = self.say("with_at_most", rest=text, points=self.points(line["at_most"]))
        if line.get("round_to") is not None:
            step = show_number(number_of(line["round_to"]), self.language)
            text = self.say("with_round_to", rest=text, number=step)
        if line.get("only_if") not in (None, "full"):
            raise NoSentenceError
        return self.say("with_only_if", rest=text) if line.get("only_if") else text

    def rule(self, line: Body, effect: str, settings: dict[str, Any], measure: Body) -> str:
        rule = line[effect]
        (source,) = line["from"].values()
        if isinstance(source, Mapping):
            return self.shares(line, effect, settings, source)
        if effect == "veto":
            if rule != "core.if_any" or not number_of(settings.get("lose")):
                raise NoSentenceError
            return self.say("veto")
        if rule == "core.graded":
            return self.entered(effect, settings)
        counts_parts = settings.get("steps_of") == "part"
        if counts_parts:
            settings["steps_of"] = "whole"
        for form in FORMS:
            if form.rule == rule and all(settings.get(k) == v for k, v in form.fixed.items()):
                text = self.filled(form, effect, settings, measure)
                return self.say("with_parts", rest=text) if counts_parts else text
        raise NoSentenceError

    def entered(self, effect: str, settings: Body) -> str:
        text = self.say(f"entered_{effect}")
        if effect == "award" or number_of(settings["points"]) != NO_MAXIMUM:
            text = self.say("with_most", rest=text, points=self.points(settings["points"]))
        step = number_of(settings.get("step"))
        if step != USUAL_STEP:
            text = self.say("with_step", rest=text, number=show_number(step, self.language))
        return text

    def shares(self, line: Body, effect: str, settings: Body, source: Body) -> str:
        """Return the sentence of `(b/a) × 1 + (c/a) × 0,5`, which `import` writes as one ratio in per cent."""
        ratio = source["ratio"]
        weights = ratio["of"].get("sum") if isinstance(ratio.get("of"), Mapping) else None
        if line[effect] != "core.proportional" or not isinstance(weights, Mapping):
            raise NoSentenceError
        most = max(map(number_of, weights.values()))
        numbers = (
            settings["points"],
            settings.get("target"),
            source.get("low"),
            source.get("high"),
        )
        is_plain = [*map(number_of, numbers)] == [most, _PERCENT * most, 0, _PERCENT * most]
        if (
            not is_plain
            or settings.get("exceed") != "stop"
            or weights.keys() - self.measures.keys()
        ):
            raise NoSentenceError
        parts = (
            self.say(
                "share",
                name=f"“{quotable_title(self.measures[name]['title'])}”",
                points=self.points(n),
            )
            for name, n in weights.items()
        )
        if_zero = self.amount(effect, number_of(ratio.get("if_zero")) / _PERCENT)
        return self.say("shares", shares="; ".join(parts), worth=if_zero)

    def amount(self, effect: str, value: object) -> str:
        return self.say(effect, points=self.points(value))

    def filled(self, form: Form, effect: str, settings: Body, measure: Body) -> str:
        if form.unit and measure.get("unit") not in (None, form.unit):
            raise NoSentenceError
        sign = "%" if measure.get("unit") == "percent" else ""
        gaps = {}
        for gap in gaps_of(form.key):
            value = settings.get(SETTING_OF_GAP.get(gap, gap))
            if gap in AMOUNT_GAPS:
                gaps[gap] = self.amount(effect, value)
            elif gap in POINTS_GAPS:
                gaps[gap] = self.points(value)
            elif gap in ("levels", "table"):
                gaps[gap] = self.table(effect, value, measure, sign)
            elif value == REGISTERED:
                gaps[gap] = self.say("registered")
            else:
                number = show_number(number_of(value), self.language)
                gaps[gap] = number + ("%" if gap == "share" else sign)
        return self.say(form.key, **gaps)

    def table(self, effect: str, table: object, measure: Body, sign: str) -> str:
        if not isinstance(table, Mapping):
            raise NoSentenceError
        if measure.get("unit") != "level":
            rows = (self.band(str(key), self.amount(effect, n), sign) for key, n in table.items())
            return "; ".join(rows)
        names = measure.get("names") or ()
        if table.keys() != set(names):
            raise NoSentenceError
        return "; ".join(
            self.say(
                "level", name=f"“{quotable_title(name)}”", amount=self.amount(effect, table[name])
            )
            for name in (reversed(names) if effect == "award" else names)
        )

    def band(self, written: str, amount: str, sign: str) -> str:
        if written == "otherwise":
            return self.say("band_otherwise", amount=amount)
        band = Band.parse(written, lambda limit: number_of(limit.strip()))
        ends = (
            None if band.low is None else band.with_low,
            None if band.high is None else band.with_high,
        )
        key = next(key for key, has_ends in BAND_ENDS.items() if has_ends == ends)
        low, high = (
            show_number(limit or Fraction(0), self.language) + sign
            for limit in (band.low, band.high)
        )
        if band.low == band.high:
            key = "band_exactly"
        return self.say(key, low=low, high=high, amount=amount)
