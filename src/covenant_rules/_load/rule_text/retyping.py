"""A reading that is typed back, edited or not, becomes the lines of its criterion.

An example is `(1) Hỏi “Số vụ”: mỗi trường hợp trừ 1 điểm` (question 1, ask for the cases: for each take 1 point). A
question that is asked as before keeps its measure, and so the figures that units have reported for it. A sentence that
is none of the fixed ones goes to the grammar.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from typing import Any

from attrs import define, field, frozen

from covenant_rules._common.language import Language
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.model.terms import NotApplicable
from covenant_rules._load.rule_text.reading import question_of, questions_of, single_lines
from covenant_rules._load.rule_text.reading_forms import (
    CARRIED_KEYS,
    EFFECTS,
    EXEMPTIONS,
    GROUPS,
    LIMITS,
    NoSentenceError,
    match,
    quotable_title,
    typed_number,
)
from covenant_rules._load.rule_text.retyped_lines import Question, read_line, split_riders
from covenant_rules._load.rule_text.statements import NotUnderstoodError, Origin
from covenant_rules._load.rule_text.target_sentence import (
    StatedTarget,
    new_measure,
    question_name,
    read_target,
)
from covenant_rules._load.rule_text.writer import Body, Writer, WrittenLine

_LANGUAGES: tuple[Language, ...] = ("vi", "en")
_MAX_SENTENCE = 4_000  # this bounds the time of the patterns


@frozen
class _Sentence:
    """A sentence in which each quotation is replaced by its number, as in `Hỏi “0”: …`.

    Attributes:
        number: that of its question, from the `(1)` before it.
        is_member: whether a dash puts it into the group above it.
    """

    text: str
    number: int | None
    is_member: bool


def read_back(
    writer: Writer, text: str, criterion: Body, measures: Body, read_words: Callable[[str], Writer]
) -> bool:
    """Write the lines of a reading into *writer*. Return False, and write nothing, if *text* is no reading.

    Args:
        writer: the new criterion.
        text: the typed sentences.
        criterion: the old criterion, whose questions may be asked again.
        measures: those of the covenant.
        read_words: the grammar, for the other sentences.

    Raises:
        NotUnderstoodError: a sentence is neither a fixed one, nor read by the grammar.
    """
    quotations: list[str] = []
    sentences = list(_sentences(text, quotations))
    for language in _LANGUAGES:
        if any(_is_of_reading(sentence.text, language) for sentence in sentences):
            _Retyper(writer, criterion, measures, read_words, quotations, language).read(sentences)
            return True
    return False


def _sentences(text: str, quotations: list[str]) -> Iterator[_Sentence]:
    """Yield the sentences of *text*, and append each quotation that they hold to *quotations*."""

    def set_aside(quotation: re.Match[str]) -> str:
        quotations.append(quotable_title(quotation[0][1:-1]))
        return f"“{len(quotations) - 1}”"

    # A keyboard has only straight quotation marks.
    for row in re.sub(r'“[^“”]*”|"[^"\n]*"', set_aside, text).splitlines():
        # With the quotations set aside, a full stop and a space always end a sentence.
        for fragment in re.split(r"(?<=\.) ", " ".join(row.split())):
            # It may begin with the dash of a group's member, and with its question's number: “- (2) ”.
            opening = re.match(r"(- ?)?(?:\((\d{1,3})\) ?)?", fragment)
            assert opening is not None
            if words := fragment[opening.end() :].strip(" .:"):
                dash, number = opening.groups()
                yield _Sentence(words, int(number) if number else None, is_member=bool(dash))


def _is_of_reading(sentence: str, language: Language) -> bool:
    """Say whether a sentence begins as only a reading does: with a question, starting points or entered points."""
    if len(sentence) > _MAX_SENTENCE:
        return False
    bare, _ = split_riders(sentence, language)
    keys = ("ask", "ask_title", "full", *(f"entered_{effect}" for effect in EFFECTS))
    return any(match(key, bare, language) is not None for key in keys)


@define
class _Retyper:
    """Reads the sentences of one reading into *writer*.

    Attributes:
        criterion: the old one, whose questions may be asked again.
        measure_ids: the measure of each question so far, by its number, title and kind.
        old_lines: the old criterion's lines that no new line has taken over yet.
    """

    writer: Writer
    criterion: Body
    measures: Body
    read_words: Callable[[str], Writer]
    quotations: list[str]
    language: Language
    measure_ids: dict[tuple[int | None, str, str], str] = field(factory=dict)
    old_lines: list[Body] = field(factory=list)

    def read(self, sentences: list[_Sentence]) -> None:
        """Write the lines, limits and measures that the sentences state.

        Fixed sentences are read one by one. Those in the office's own words are collected and read together at the
        end, since they may depend on each other.
        """
        self.old_lines = list(single_lines(self.criterion))
        lines: list[dict[str, Any]] = []
        open_group: list[Body] | None = None  # the members of the last group, which is in *lines*
        for_grammar = []
        for sentence in sentences:
            try:
                if len(sentence.text) > _MAX_SENTENCE:
                    raise NoSentenceError  # noqa: TRY301  (the same message as for any other)
                if group := self._group(sentence.text):
                    # A heading such as “Cộng điểm các ý sau” (these add up) opens a list for the lines under it.
                    lines.append(group)
                    open_group = next(iter(group.values()))
                elif not _is_of_reading(sentence.text, self.language):
                    # It states no line, so it is a limit, an exemption, or the office's own words. English is tried
                    # too: what is typed in English may have been added to a Vietnamese reading.
                    languages: tuple[Language, ...] = (self.language, "en")
                    if not any(
                        self._take_limit_or_exemption(sentence.text, language)
                        for language in languages
                    ):
                        for_grammar.append(self._unquoted(sentence.text))
                elif target := read_target(sentence.text, self.quotations, self.language):
                    self._take_target(target, sentence.number)
                elif sentence.is_member and open_group is not None:
                    open_group += self._lines(sentence)
                else:
                    lines += self._lines(sentence)
                    open_group = None  # a line without a dash ends the group
            except NoSentenceError:
                raise NotUnderstoodError(
                    Origin(), "clause", self._unquoted(sentence.text)
                ) from None
        if for_grammar:
            lines = self._with_added_lines(lines, self._worded("\n".join(for_grammar)))
        self._write(lines)

    def _with_added_lines(
        self, lines: list[dict[str, Any]], added: list[dict[str, Any]]
    ) -> list[dict[str, Any]]:
        """Return the *lines* of the fixed sentences with those *added* in an office's own words.

        A target's short form does not show its bonuses and penalties. So a sentence about the cause of one of them
        takes its place, and keeps its measure with the reported figures.
        """
        # Earlier releases kept both lines, each with its own question.
        if not self.writer.indicator or undone("same-cause-replaces-its-line"):
            return [*lines, *added]
        amended = list(lines)
        for new in added:
            positions = [
                position
                for position, old in enumerate(lines)
                if amended[position] is old and self._has_same_cause(old, new)
            ]
            if len(positions) == 1:
                old = lines[positions[0]]
                carried = {key: old[key] for key in ("from", *CARRIED_KEYS) if key in old}
                amended[positions[0]] = new | carried
            else:
                amended.append(new)
        return amended

    def _has_same_cause(self, old: Body, new: Body) -> bool:
        """Say whether a *new* line has the effect, rule and question of an *old* one, and differs only in numbers."""
        effect = next(iter(new))  # the first key
        old_measure = self.measures.get(question_of(old) or "")
        new_measure = self.writer.measures.get(question_of(new) or "")
        if old.get(effect) != new[effect] or not (old_measure and new_measure):
            return False
        has_same_settings = set(old.get("with") or ()) == set(new.get("with") or ())
        old_title, new_title = (
            name_key(quotable_title(measure.get("title"))) for measure in (old_measure, new_measure)
        )
        return has_same_settings and old_title == new_title

    def _write(self, lines: list[dict[str, Any]]) -> None:
        """Give the writer its lines. If nothing earns the standard points, a unit starts with them."""
        writer = self.writer
        writer.lines = [WrittenLine(line) for line in lines]
        has_award = any("award" in member for line in writer.lines for member in line.members)
        if writer.points and not (has_award or writer.indicator):
            writer.lines.insert(0, WrittenLine({"award": "core.full"}))
        writer.settle_questions()

    def _unquoted(self, text: str) -> str:
        """Return *text* with its quotations back in place of their numbers."""
        return re.sub(r"“(\d+)”", lambda number: f"“{self.quotations[int(number[1])]}”", text)

    def _group(self, text: str) -> dict[str, Any] | None:
        """Return an empty group with its cap, if *text* is a heading such as “Cộng điểm các ý sau” (these add up)."""
        bare, riders = split_riders(text, self.language)
        for key in GROUPS:
            if match(key, bare, self.language) is not None and riders.keys() <= {"at_most"}:
                caps = {name: typed_number(cap, self.language) for name, cap in riders.items()}
                return {key: [], **caps}
        return None

    def _take_limit_or_exemption(self, text: str, language: Language) -> bool:
        """Take a limit or an exemption of the whole criterion; say whether *text* is one."""
        for key in LIMITS:
            if gaps := match(f"limit_{key}", text, language):
                self.writer.limits[key] = typed_number(gaps["points"], language)
                return True
        for key in EXEMPTIONS:
            if match(f"exempt_{key}", text, language) is not None:
                self.writer.not_applicable = NotApplicable(key)
                return True
        return False

    def _take_target(self, target: StatedTarget, number: int | None) -> None:
        """Make the criterion one indicator, with a target that each unit registers, or only for information."""
        writer = self.writer
        if writer.indicator:
            raise NoSentenceError  # a criterion has only one
        if writer.points and not target.settings:
            raise NotUnderstoodError(Origin(), "unscored_with_points")
        # An old measure with the same title and unit is kept; else a new one is added.
        for name in self._old_measures(number):
            measure = self.measures.get(name)
            if isinstance(measure, Mapping) and question_name(measure) == target.name:
                writer.measures[name] = measure
                break
        else:
            measure = new_measure(target.name)
            name = writer.declare("", measure["title"], measure)
        if target.merge:  # the sentence says whether the figures are summed or averaged
            writer.measures[name] = {**writer.measures[name], "merge": target.merge}
        # Later sentences that ask the same question will use this measure too.
        self.measure_ids[number, quotable_title(measure["title"]), "figure"] = name
        indicator = {"figure": name, "better": target.better}
        writer.indicator = {"indicator": indicator, "with": target.settings or None}

    def _lines(self, sentence: _Sentence) -> list[dict[str, Any]]:
        """Return the line of a sentence. If its rule is no fixed one, the grammar reads that, and may give several."""
        # Split “Hỏi “Số vụ”: RULE” (ask for the cases). A sentence that quotes no question asks the criterion's title.
        title = quotable_title(self.writer.title)
        rule = sentence.text
        if gaps := match("ask", rule, self.language):
            title = self.quotations[int(gaps["name"].strip("“”"))]
            rule = gaps["rest"]
        elif gaps := match("ask_title", rule, self.language):
            rule = gaps["rest"]

        def measure_for(question: Question) -> str:
            return self._measure(question, question.title or title, sentence.number)

        try:
            line = read_line(rule, self.writer.points, self.quotations, self.language, measure_for)
        except NoSentenceError:
            return self._worded(self._unquoted(rule), title)
        return [self._with_carried_keys(line)]

    def _worded(self, text: str, title: str | None = None) -> list[dict[str, Any]]:
        """Return the lines for *text* in an office's own words, and add their measures, notes and limits to the writer.

        *title* is the question that was typed before those words. It names their measure, if they ask for only one.
        """
        worded = self.read_words(text)
        # A line without clauses was not typed: the grammar added it for the standard points. It is dropped unless it
        # is all there is, since other sentences may give those points.
        stated = [line for line in worded.lines if line.clauses]
        lines = [dict(line.body) for line in stated or worded.lines]
        questions = questions_of({"lines": lines})
        for name, measure in worded.measures.items():
            is_named = title is not None and questions == [name]
            self.writer.measures[name] = {**measure, "title": title} if is_named else measure
        self.writer.notes += worded.notes
        # The grammar adds a floor by itself; a reading has a sentence for it.
        self.writer.limits |= {key: cap for key, cap in worded.limits.items() if key != "floor"}
        self.writer.not_applicable = worded.not_applicable or self.writer.not_applicable
        return lines

    def _measure(self, question: Question, title: str, number: int | None) -> str:
        """Return the id of the measure that answers a question.

        An existing measure is preferred, so that units are not asked twice and their reported figures still count.
        """
        # An earlier sentence has asked it under the same number.
        key = (number, title, question.kind)
        known = {**self.measures, **self.writer.measures}
        if key in self.measure_ids and question.fits(known[self.measure_ids[key]]):
            return self.measure_ids[key]
        # The old rule has asked it, and no other question has taken that measure yet.
        for name in self._old_measures(number):
            measure = self.measures.get(name)
            is_taken = name in self.measure_ids.values()
            if is_taken or not isinstance(measure, Mapping):
                continue
            if quotable_title(measure.get("title")) == title and question.fits(measure):
                self.measure_ids[key] = name
                return name
        # An earlier sentence has asked it under another number. Failing that, it is new.
        repeated = self._repeated(question, title)
        self.measure_ids[key] = repeated or self.writer.declare("", title, question.new_quantity())
        return self.measure_ids[key]

    def _repeated(self, question: Question, title: str) -> str | None:
        """Return the measure of an earlier sentence with the same question, whatever its number."""
        if question.kind == "points":
            return None  # each line of entered points has its own mark, under the same title
        for (_, earlier_title, kind), name in self.measure_ids.items():
            if (earlier_title, kind) != (title, question.kind):
                continue
            if question.fits(self.writer.measures.get(name) or self.measures[name]):
                return name
            if kind == "figure" and name in self.writer.measures:
                # A new measure reaches only as far as its first sentence needed, so it may be widened.
                measure = self.writer.measures[name]
                wider = {**measure, "high": max(measure["high"], question.new_quantity()["high"])}
                if question.fits(wider):
                    self.writer.measures[name] = wider
                    return name
        return None

    def _old_measures(self, number: int | None) -> list[str]:
        """Return the measures of the old rule; of two with one title, that of the same number comes first."""
        names = questions_of(self.criterion)
        numbered = names[number - 1 : number] if number else []
        numerators = [name for line in self.old_lines for name in _numerators(line)]
        return [*numbered, *names, *numerators]

    def _with_carried_keys(self, line: dict[str, Any]) -> dict[str, Any]:
        """Return *line* with the keys that no sentence shows, such as its id, so that retyping does not lose them.

        They come from the old line with the same effect and question; each old line serves only once. Levels get back
        the names that their measure stores.
        """
        effect = next(iter(line))  # the first key
        for old in self.old_lines:
            if effect in old and question_of(old) == question_of(line):
                self.old_lines.remove(old)
                line |= {key: old[key] for key in CARRIED_KEYS if key in old}
                break
        measure = self.measures.get(question_of(line) or "")
        if line[effect] == "core.levels" and measure is not None:
            # A name was shown with other quotation marks and spaces than it is stored with.
            levels: Mapping[str, Fraction] = line["with"]["levels"]
            line["with"]["levels"] = {
                name: levels[quotable_title(name)] for name in measure["names"]
            }
        return line


def _numerators(line: Body) -> list[str]:
    """Return the measures that a line of shares divides; none for any other line."""
    try:
        return list(line["from"]["actual"]["ratio"]["of"]["sum"])
    except KeyError, TypeError:
        return []
