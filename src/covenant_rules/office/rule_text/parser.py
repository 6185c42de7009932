"""A text as statements. No piece with a figure, a condition or a word about points is passed over.

text      := line*
line      := [bullet] (lead | sentence*)
sentence  := piece (";" piece)*
piece     := clause | cap | exemption | definition | judgement | explanation | requirement
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules.model.terms import NotApplicable
from covenant_rules.office.rule_text import vocabulary as words
from covenant_rules.office.rule_text.clauses import read_cap, read_clause, read_rate, with_cap
from covenant_rules.office.rule_text.sentences import (
    MAX_LINE,
    figures_about_points,
    lines_of,
    outcomes_in,
    sentences_of,
    split_bullet,
)
from covenant_rules.office.rule_text.statements import (
    Cap,
    Clause,
    Definition,
    Exemption,
    Judgement,
    Origin,
    Rate,
    Requirement,
    Statement,
    Unread,
)
from covenant_rules.office.rule_text.thresholds import has_figure
from covenant_rules.office.rule_text.vocabulary import search_pattern

_LETTER = r"(?<![\w/])([a-zA-Z]\d?) ?(?:là |: |= ?(?=[^\W\d]{2}))"
_REMARK_LABEL = r"(?i)^\(?(?:ghi chú|lưu ý|chú ý|cách (?:chấm|tính)(?: điểm)?|thang điểm) ?: ?"
# A lead may say that points are given or taken below, but no amount.
_ANNOUNCES = (
    r"(?i)(?:bị |được )?(?:trừ|cộng|chấm|tính) điểm|điểm (?:trừ|cộng|thưởng|đạt được)|tổng điểm"
)


def parse_rule_text(text: str, standard: Fraction, origin: Origin | None = None) -> list[Statement]:
    """Return what *text* says about a criterion of so many *standard* points."""
    parser = Parser(standard)
    parser.read(text, origin or Origin())
    return parser.statements


@define
class Parser:
    """Reads the passages of one criterion in their order; a lead holds for those after it."""

    standard: Fraction
    statements: list[Statement] = field(factory=list)
    _line: int = 0
    _lead: str = ""
    _lead_numbering: str = ""
    _explained_depth: int | None = None

    def read(self, text: str, origin: Origin, *, depth: int = 0) -> None:
        """Add the statements of one passage; only its first line can be a title."""
        for number, line in enumerate(lines_of(text, has_title=origin.is_title)):
            self._line += 1
            if len(line) > MAX_LINE:
                self.statements.append(Unread(line, origin))
            else:
                self._read_line(line, origin, depth + (number > 0))
            origin = evolve(origin, is_title=False)

    def _read_line(self, line: str, origin: Origin, outer_depth: int) -> None:
        numbering = "digit" if line.lstrip("(")[:1].isdigit() else "letter"
        depth, is_numbered, line = split_bullet(line)
        if is_numbered and numbering == self._lead_numbering:
            self._lead = ""  # `b)` ends what `a)` began
        depth = depth or outer_depth
        line = re.sub(_REMARK_LABEL, "", line)
        if self._explained_depth is not None and depth <= max(self._explained_depth, 1):
            self._explained_depth = None
        sentences = list(sentences_of(line))
        if sentences and (line.endswith(":") or (is_numbered and len(sentences) == 1)):
            last = "; ".join(sentences[-1])
            if self._is_lead(last, is_marked=line.endswith(":")):
                sentences.pop()
                for pieces in sentences:
                    self._read_sentence(pieces, origin, depth)
                if search_pattern(words.EXPLANATION, line):
                    self._explained_depth = depth
                elif not origin.is_title:
                    self._lead = last.rstrip(": ")
                    self._lead_numbering = numbering if is_numbered else ""
                    if has_figure(last) and not read_rate(last):
                        self.statements.append(Requirement(last, origin))
                return
        for pieces in sentences:
            self._read_sentence(pieces, origin, depth)

    def _is_lead(self, text: str, *, is_marked: bool) -> bool:
        if outcomes_in(text) or search_pattern(f"{words.NOT_SCORED}|{words.SCALE_SHRINKS}", text):
            return False
        if not is_marked and search_pattern(words.CONDITIONAL, text):
            return False
        return not search_pattern(words.ABOUT_POINTS, re.sub(_ANNOUNCES, "", text))

    def _read_sentence(self, pieces: list[str], origin: Origin, depth: int) -> None:
        waiting: list[str] = []  # words that may begin the condition of the next clause
        lead = self._lead
        opens = True
        for piece in pieces:
            piece = split_bullet(piece)[2]  # noqa: PLW2901
            if exemption := self._exemption(piece, origin):
                self.statements.append(exemption)
                continue
            piece, aside = _split_aside(piece)  # noqa: PLW2901
            if aside:
                self.statements.append(Requirement(aside, origin))
            if _defines_share(piece):
                self.statements += _definitions(piece, origin)
                continue
            clause = read_clause(piece, origin, self.standard)
            if clause is None:
                if _is_plain(piece):
                    waiting.append(piece)
                else:
                    self.statements += self._other(piece, origin)
                continue
            if waiting and not (origin.is_title and clause.sign):
                condition = "; ".join(filter(None, [*waiting, clause.condition]))
                threshold = None if any(map(has_figure, waiting)) else clause.threshold
                clause = evolve(clause, condition=condition, threshold=threshold)
            waiting.clear()
            clause = evolve(clause, lead=lead, opens=opens, line=self._line, depth=depth)
            if not opens and _restates(clause, self.statements[-1]):
                self.statements.pop()
            if not opens:
                clause = _like_the_first_rank(clause, self.statements[-1:])
            self.statements.append(_under_lead(clause))
            if opens and search_pattern(rf"^(?:{words.EACH})[^:\d]*: ", clause.condition):
                lead = clause.condition.partition(":")[0]  # `Mỗi quý: đúng hạn …; trễ hạn …`
            opens = False
        if waiting:
            self.statements += self._described("; ".join(waiting), origin)

    def _exemption(self, piece: str, origin: Origin) -> Exemption | None:
        if has_figure(piece):
            return None
        if search_pattern(words.SCALE_SHRINKS, piece):
            return Exemption(piece, origin, NotApplicable.RESCALE_SHEET)
        if not search_pattern(words.NOT_SCORED, piece):
            return None
        outcomes = outcomes_in(piece)
        if any(outcome["full"] and not outcome["take"] for outcome in outcomes):
            return Exemption(piece, origin, NotApplicable.FULL)
        return Exemption(piece, origin, None)

    def _other(self, piece: str, origin: Origin) -> Iterator[Statement]:
        """Yield what a piece says that is no clause, although it speaks of points."""
        cap, rest = read_cap(piece, origin, self.standard)
        rest = re.sub(r"(?i)\(không liên quan[^()]*\)", "", rest)
        if origin.is_title and not self.standard:
            rest = re.sub(_ANNOUNCES, "", rest)
        if cap is not None and _is_plain(rest):
            yield from self._capped(cap, rest.strip(" ,.:()"))
        elif re.fullmatch(rf"(?i)\W*(?:{words.DOWN_TO_ZERO})\W*", piece):
            return
        elif search_pattern(words.BY_PEOPLE, piece) and self._names_only_the_scale(piece):
            yield Judgement(piece, origin)
        elif search_pattern(words.EXPLANATION, piece) and not search_pattern(
            words.POINT_WORD + r"|\dđ", piece
        ):
            yield from _definitions(piece, origin)
        elif _is_plain(re.sub(r"(?i)không (?:bị )?trừ điểm", "", piece)):
            yield Requirement(piece, origin)  # it only says which cases count
        elif not (origin.is_title and self._is_only_a_title(piece)):
            yield Unread(piece, origin)

    def _capped(self, cap: Cap, rest: str) -> Iterator[Statement]:
        is_standard = cap.points == self.standard and not cap.sign
        if rest and not cap.origin.is_title and not search_pattern(words.BY_PEOPLE, rest):
            yield Unread(cap.text, cap.origin)  # `Tốt: tối đa 5 điểm` is a range of points
            return
        if rest and is_standard:
            yield from self._described(rest, cap.origin)
            return
        rates = [one for one in self.statements if isinstance(one, Clause) and one.rate]
        last = self.statements[-1] if self.statements else None
        is_own = isinstance(last, Clause) and (last.sign or last.rate) and rates in ([], [last])
        if isinstance(last, Clause) and is_own and last.origin.row == cap.origin.row:
            is_of_all = cap.section or (cap.is_total and not rates)
            capped = None if is_of_all else with_cap(last, cap)
            if capped is not None:
                self.statements[-1] = capped
                return
        if not is_standard:
            yield cap

    def _names_only_the_scale(self, piece: str) -> bool:
        numbers = {words.read_number(number) for number in re.findall(words.NUMBER, piece)}
        return numbers <= {0, self.standard} and not search_pattern("trừ|cộng|thưởng", piece)

    def _is_only_a_title(self, piece: str) -> bool:
        """Say whether a title speaks of points without stating any, as `Điểm trừ khác` does."""
        if any(not cap["cases"] for cap in re.finditer(words.CAP, piece, re.IGNORECASE)):
            return self._names_only_the_scale(re.sub(_ANNOUNCES, "", piece))
        rest = re.sub(_ANNOUNCES, "", piece)
        rest = re.sub(r"(?i)hệ số|quy đổi|công thức(?!:)", "", rest)
        if not search_pattern(words.ABOUT_POINTS, rest):
            return not search_pattern(r"(?:trừ|cộng) điểm", piece) or not self.standard
        return bool(search_pattern(r"\b0 ?(?:[-–]|đến) ?\d", piece)) and self._names_only_the_scale(
            piece
        )

    def _described(self, text: str, origin: Origin) -> Iterator[Statement]:
        """Yield what words say that name no points."""
        if search_pattern(words.MET_OR_NOT, text) and self.standard:
            for level, points in zip(text.split("/"), (self.standard, Fraction()), strict=True):
                yield Clause(text, origin, level.strip(), points, opens=bool(points))
        elif origin.is_title:
            if figures_about_points(text) - {self.standard}:
                yield Requirement(text, origin)
        elif definitions := list(_definitions(text, origin)):
            yield from definitions
        elif search_pattern(words.BY_PEOPLE, text) and not has_figure(text):
            yield Judgement(text, origin)
        elif search_pattern(words.ONLY_ONE, text) and not search_pattern(words.CONDITIONAL, text):
            return
        elif search_pattern(words.EXPLANATION, text) or self._explained_depth is not None:
            if search_pattern(rf"(?<!chấm ){words.POINT_WORD}|\bthì (?:không|bị)\b", text):
                yield Requirement(text, origin)
        elif search_pattern(words.CONDITIONAL, text):
            yield Unread(text, origin)
        elif has_figure(text) or search_pattern(
            f"{words.POINT_WORD}|{words.EACH}|{words.CONSEQUENCE}", text
        ):
            yield Requirement(text, origin)


def _split_aside(piece: str) -> tuple[str, str]:
    """Part a piece from the brackets after its amount, where they hold a figure but no points."""
    match = re.fullmatch(r"(.*) \(([^()]*)\)", piece)
    if match is None or not (
        has_figure(match[2]) and _is_plain(match[2]) and outcomes_in(match[1])
    ):
        return piece, ""
    if search_pattern(f"{words.EACH}|tối đa|không quá", match[2]):
        return piece, ""
    return match[1], match[2]


def _defines_share(piece: str) -> bool:
    return bool(
        search_pattern(r"^(?:t[ỷỉ] lệ[^=<>]*=|[a-z]\d? ?= ?[^\W\d]{2})", piece)
        and not search_pattern(words.POINT_WORD, piece)
    )


def _is_plain(piece: str) -> bool:
    return not (search_pattern(words.ABOUT_POINTS, piece) or outcomes_in(piece))


def _restates(clause: Clause, before: Statement) -> bool:
    """Say whether `cứ 1 xã trừ 0,2 điểm` only spells out `có 01 xã trừ 0,2 điểm` before it."""
    if not (isinstance(before, Clause) and before.rate and clause.rate and clause.sign):
        return False
    is_same = (before.sign, before.points) == (clause.sign, clause.points)
    return (
        is_same
        and before.rate.is_implied
        and bool(search_pattern("lũy kế|luỹ kế|tiếp theo", clause.condition))
    )


def _like_the_first_rank(clause: Clause, before: list[Statement]) -> Clause:
    """Let `mỗi sáng kiến cấp tỉnh …, cấp cơ sở …` be for each case in both of its halves."""
    for one in before:
        is_each = isinstance(one, Clause) and one.rate == Rate() and one.sign == clause.sign
        is_rank = search_pattern(words.RANK, one.text) and search_pattern(
            words.RANK, clause.condition
        )
        is_sum = search_pattern(words.SUM_LEVEL, one.text) and search_pattern(
            f"^{words.SUM_LEVEL}", clause.condition
        )
        if is_each and (is_rank or is_sum) and clause.rate is None:
            return evolve(clause, rate=Rate())
    return clause


def _under_lead(clause: Clause) -> Clause:
    """Give a clause what its lead says of all under it: that points are taken, or for each case."""
    lead = clause.lead
    if clause.sign is None and search_pattern(
        r"trừ điểm|điểm trừ|\btrừ$", f"{lead}\n{clause.condition[:9]}"
    ):
        clause = evolve(clause, sign="penalty")
    if clause.sign is None and search_pattern(r"cộng điểm|điểm (?:cộng|thưởng)", lead):
        clause = evolve(clause, sign="bonus")
    if clause.rate is None and search_pattern(rf"{words.EACH}|/ ?0?1 lần", lead):
        clause = evolve(clause, rate=Rate())
    return clause


def _definitions(text: str, origin: Origin) -> Iterator[Definition]:
    _, *rest = re.split(_LETTER, text)
    for name, meaning in zip(rest[::2], rest[1::2], strict=True):
        yield Definition(meaning.strip(" .,;"), origin, name)
