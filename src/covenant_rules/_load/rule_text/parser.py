"""A text as statements. No piece with a figure, a condition or a word about points is passed over.

text      := line*
line      := [bullet] (lead | sentence*)
sentence  := piece (";" piece)*
piece     := clause | cap | exemption | definition | judgement | explanation | requirement

A `Requirement` is only listed for a person, while an `Unread` piece keeps the rule from being written. A `Judgement`
leaves the points to people. Words with `origin.is_title` name the criterion, and so need not state a rule.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules._engine.model.terms import NotApplicable
from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.clauses import read_cap, read_clause, read_rate, with_cap
from covenant_rules._load.rule_text.scope import (
    as_three_levels,
    clauses_under,
    find_sentence_cap,
    in_reach_of,
    with_carried_rate,
    with_doubted_cap,
    with_shared_cap,
)
from covenant_rules._load.rule_text.sentences import (
    MAX_LINE,
    figures_about_points,
    lines_of,
    outcomes_in,
    sentences_of,
    split_bullet,
)
from covenant_rules._load.rule_text.statements import (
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
from covenant_rules._load.rule_text.thresholds import has_figure
from covenant_rules._load.rule_text.vocabulary import search_pattern

# A letter of a formula that is being defined: “a là số hồ sơ” (a is the number of files).
_LETTER = r"(?<![\w/])([a-zA-Z]\d?) ?(?:là |: |= ?(?=[^\W\d]{2}))"
# “Ghi chú:” (note) or “Cách chấm:” (how to score).
_REMARK_LABEL = r"(?i)^\(?(?:ghi chú|lưu ý|chú ý|cách (?:chấm|tính)(?: điểm)?|thang điểm) ?: ?"
# A lead may say that points are given or taken below, but no amount: “Bị trừ điểm như sau:” (points are lost as
# follows).
_ANNOUNCES = (
    r"(?i)(?:bị |được )?(?:trừ|cộng|chấm|tính) điểm|điểm (?:trừ|cộng|thưởng|đạt được)|tổng điểm"
)


def parse_rule_text(
    text: str, standard: Fraction, origin: Origin | None = None, *, by_clause: bool = False
) -> list[Statement]:
    """Return what *text* says about a criterion of so many *standard* points; see `Parser` for *by_clause*."""
    parser = Parser(standard, by_clause)
    parser.read(text, origin or Origin())
    return parser.statements


@define
class Parser:
    """Reads the passages of one criterion in their order; a lead holds for those after it.

    *by_clause* reads each clause alone, as releases up to 0.24.0 did, for the sentences that their workbooks store.
    """

    standard: Fraction
    by_clause: bool = False
    statements: list[Statement] = field(factory=list)
    _line: int = 0
    _sentence_start: int = 0  # where the statements of the last sentence with a clause begin
    _lead: str = ""
    _lead_numbering: str = ""  # "digit" or "letter", where the lead is a numbered item
    _explained_depth: int | None = None  # of an open heading such as “Minh chứng:” (evidence)

    def read(self, text: str, origin: Origin, *, depth: int = 0) -> None:
        """Add the statements of one passage; only its first line can be a title."""
        for number, line in enumerate(lines_of(text, has_title=origin.is_title)):
            self._line += 1
            if len(line) > MAX_LINE:  # the patterns would take too long
                self.statements.append(Unread(line, origin))
            else:
                # Later lines count as indented under the first.
                self._read_line(line, origin, depth + (number > 0))
            origin = evolve(origin, is_title=False)

    def _read_line(self, line: str, origin: Origin, outer_depth: int) -> None:
        """Add the statements of a line, and keep track of the heading under which the next lines stand.

        The line's last sentence may itself be such a heading (a lead). *outer_depth* is the indentation to assume if
        the line has no bullet.
        """
        # First close the headings that this line no longer stands under.
        numbering = "digit" if line.lstrip("(")[:1].isdigit() else "letter"
        depth, is_numbered, line = split_bullet(line)
        if is_numbered and numbering == self._lead_numbering:
            self._lead = ""  # `b)` ends what `a)` began
        depth = depth or outer_depth
        line = re.sub(_REMARK_LABEL, "", line)  # such as “Ghi chú:” (note)
        if self._explained_depth is not None and depth <= max(self._explained_depth, 1):
            self._explained_depth = None  # the line no longer stands under the explanation

        sentences = list(sentences_of(line))
        lead = None
        # A lead is “Về báo cáo:” (on reports), or a numbered line of one sentence, “a) Về báo cáo”.
        if sentences and (line.endswith(":") or (is_numbered and len(sentences) == 1)):
            last = "; ".join(sentences[-1])
            if self._is_lead(last, has_colon=line.endswith(":")):
                lead = last
                sentences.pop()
        for pieces in sentences:
            self._read_sentence(pieces, origin, depth)

        if lead is None:
            return
        # “Minh chứng:” (evidence) heads explanations, not clauses.
        if search_pattern(words.EXPLANATION, line):
            self._explained_depth = depth
        elif not origin.is_title:  # the criterion's own title is no heading of some clauses
            self._open_lead(lead, numbering if is_numbered else "", origin)

    def _open_lead(self, lead: str, numbering: str, origin: Origin) -> None:
        """Make *lead* the heading of the next clauses. Its *numbering* is "digit", "letter", or "" if it has none."""
        self._lead = lead.rstrip(": ")
        self._lead_numbering = numbering
        # No rule uses a figure in a heading, unless it says “for each”, so it is listed for a person.
        if has_figure(lead) and not read_rate(lead):
            self.statements.append(Requirement(lead, origin))

    def _is_lead(self, text: str, *, has_colon: bool) -> bool:
        """Say whether words can head clauses: they state no points or exemption, and no `if` without a colon."""
        if outcomes_in(text) or search_pattern(f"{words.NOT_SCORED}|{words.SCALE_SHRINKS}", text):
            return False
        if not has_colon and search_pattern(words.CONDITIONAL, text):
            return False
        return not search_pattern(words.ABOUT_POINTS, re.sub(_ANNOUNCES, "", text))

    def _read_sentence(self, pieces: list[str], origin: Origin, depth: int) -> None:
        """Add the statements of a sentence. A cap is first tried as one for several of its clauses."""
        start = len(self.statements)
        if self.by_clause:
            self._read_pieces(pieces, origin, depth)
            return
        found = find_sentence_cap(pieces, origin, self.standard)
        if found is not None:
            self._read_pieces([*found.before, *found.after], origin, depth)
            in_reach = in_reach_of(found, self.statements[start:])
            if self._share_cap(found.cap, in_reach, start):
                return
            del self.statements[start:]
        self._read_pieces(pieces, origin, depth)
        self.statements[start:] = as_three_levels(self.statements[start:], self.standard)

    def _share_cap(self, cap: Cap, in_reach: list[Statement], start: int) -> bool:
        """Give *cap* to several clauses *in_reach*, of the sentence at *start*, and say whether there are such."""
        clauses = clauses_under(cap, in_reach, self.standard)
        if clauses:
            self.statements[start:] = with_shared_cap(self.statements[start:], clauses, cap)
        return bool(clauses)

    def _read_pieces(self, pieces: list[str], origin: Origin, depth: int) -> None:
        """Add the statements of a sentence, given as its *pieces*, which have one amount of points at most.

        A piece without points waits, and joins the condition of the next clause: “Có kế hoạch; có báo cáo: 2 điểm”
        (has a plan; has a report: 2 points) is one clause.
        """
        waiting: list[str] = []
        lead = self._lead
        is_first_clause = True
        for bulleted in pieces:
            _, _, piece = split_bullet(bulleted)
            # “Không đánh giá tiêu chí này” (this criterion is not scored).
            if exemption := self._exemption(piece, origin):
                self.statements.append(exemption)
                continue
            # The brackets of “Có họp: 2 điểm (ít nhất 4 lần)” (meets: 2 points, at least 4 times) are only listed.
            piece, aside = _split_aside(piece)
            if aside:
                self.statements.append(Requirement(aside, origin))
            if _defines_share(piece):  # “a = số hồ sơ” (a is the number of files)
                self.statements += _definitions(piece, origin)
                continue
            clause = read_clause(piece, origin, self.standard)
            if clause is None:
                if _names_no_points(piece):
                    waiting.append(piece)
                else:  # such as a cap: “Tổng điểm trừ tối đa 3 điểm” (penalties total at most 3)
                    self.statements += self._statements_about_points(piece, origin)
                continue
            # In a title, the words before a bonus or penalty only name the criterion.
            if waiting and not (origin.is_title and clause.sign):
                clause = _with_earlier_conditions(clause, waiting)
            waiting.clear()
            clause = evolve(clause, lead=lead, opens=is_first_clause, line=self._line, depth=depth)
            self._add_clause(clause)
            # In “Mỗi quý: đúng hạn 2 điểm; trễ hạn 1 điểm” (each quarter: on time 2; late 1), the start leads both.
            if is_first_clause and search_pattern(rf"^(?:{words.EACH})[^:\d]*: ", clause.condition):
                lead = clause.condition.partition(":")[0]
            is_first_clause = False
        if waiting:  # no clause followed that could take these words as its condition
            self.statements += self._statements_without_points("; ".join(waiting), origin)

    def _add_clause(self, clause: Clause) -> None:
        """Add a clause. Inside a sentence, it may replace the statement before it, or inherit its `for each`."""
        if clause.opens:
            self._sentence_start = len(self.statements)
        else:
            if _restates(clause, self.statements[-1]):
                self.statements.pop()
            if self.statements:
                clause = _with_inherited_rate(clause, self.statements[-1])
        clause = _under_lead(clause)
        if not self.by_clause:
            earlier = self.statements[self._sentence_start :]
            clause = with_carried_rate(clause, earlier, self.standard)
            clause = with_doubted_cap(clause, earlier, self.standard)
        self.statements.append(clause)

    def _exemption(self, piece: str, origin: Origin) -> Exemption | None:
        """Return the exemption that a piece states, with what an exempt unit gets if the words say so."""
        if has_figure(piece):  # an exemption has no place for a number, which would be lost
            return None
        # “Không tính vào tổng điểm tối đa” (does not count towards the maximum total).
        if search_pattern(words.SCALE_SHRINKS, piece):
            return Exemption(piece, origin, NotApplicable.RESCALE_SHEET)
        if not search_pattern(words.NOT_SCORED, piece):
            return None
        outcomes = outcomes_in(piece)
        # “Không đánh giá tiêu chí này thì được điểm tối đa” (if this criterion is not scored, full points).
        if any(outcome["full"] and not outcome["take"] for outcome in outcomes):
            return Exemption(piece, origin, NotApplicable.FULL)
        return Exemption(piece, origin, None)

    def _statements_about_points(self, piece: str, origin: Origin) -> Iterator[Statement]:
        """Yield what a piece says that is no clause, although it speaks of points."""
        cap, rest = read_cap(piece, origin, self.standard)
        # “(không liên quan …)” (unrelated to …) only points to another row.
        rest = re.sub(r"(?i)\(không liên quan[^()]*\)", "", rest)
        # The title of a bonus or penalty may say that it is one.
        if origin.is_title and not self.standard:
            rest = re.sub(_ANNOUNCES, "", rest)
        names_points = search_pattern(words.POINT_WORD + r"|\dđ", piece)
        if cap is not None and _names_no_points(rest):
            # “Tổng điểm trừ tối đa 3 điểm” (penalties total at most 3 points).
            yield from self._apply_cap(cap, rest.strip(" ,.:()"))
        elif re.fullmatch(rf"(?i)\W*(?:{words.DOWN_TO_ZERO})\W*", piece):
            # “Trừ đến 0 điểm” (subtract down to 0 points) needs no statement.
            return
        elif search_pattern(words.BY_PEOPLE, piece) and self._names_only_the_scale(piece):
            # “Hội đồng chấm từ 0 đến 5 điểm” (the council gives 0 to 5 points).
            yield Judgement(piece, origin)
        elif search_pattern(words.EXPLANATION, piece) and not names_points:
            # “Trong đó a = số hồ sơ” (where a is the number of files).
            yield from _definitions(piece, origin)
        elif _names_no_points(re.sub(r"(?i)không (?:bị )?trừ điểm", "", piece)):
            # “Không trừ điểm trường hợp bất khả kháng” (no penalty under force majeure) only says which cases count.
            yield Requirement(piece, origin)
        elif not (origin.is_title and self._is_only_a_title(piece)):
            # Anything else may change the points in a way that we cannot read, and so blocks the rule.
            yield Unread(piece, origin)

    def _apply_cap(self, cap: Cap, rest: str) -> Iterator[Statement]:
        """Put a cap on the clause before it, or else yield it as one for several; *rest* is the words around it."""
        repeats_standard = cap.points == self.standard and not cap.sign
        # With a condition beside it, as in “Tốt: tối đa 5 điểm” (good: at most 5 points), it is no cap but a range of
        # points for one level, which we cannot read.
        if rest and not cap.origin.is_title and not search_pattern(words.BY_PEOPLE, rest):
            yield Unread(cap.text, cap.origin)
            return
        # “Hội đồng chấm, tối đa 5 điểm” (the council scores it, at most 5 points), under a standard of 5.
        if rest and repeats_standard:
            yield from self._statements_without_points(rest, cap.origin)
            return
        # “Mỗi vụ trừ 1 điểm. Tối đa 3 điểm” (less 1 for each case; at most 3) limits the clause before it.
        capped = self._last_clause_under(cap)
        if capped is not None:
            # After “Vắng trừ 1 điểm, đi muộn trừ 0,5 điểm.” (absent: less 1; late: less 0.5) it limits both.
            sentence = self.statements[self._sentence_start :]
            if self.by_clause or not self._share_cap(cap, sentence, self._sentence_start):
                self.statements[-1] = capped
        elif not repeats_standard:  # one that repeats the standard points limits nothing
            yield cap

    def _last_clause_under(self, cap: Cap) -> Clause | None:
        """Return the last statement with *cap* as its own, or None if the cap may be meant for others too."""
        last = self.statements[-1] if self.statements else None
        if not isinstance(last, Clause) or last.origin.row != cap.origin.row:
            return None
        # Only a bonus, a penalty or an amount for each case has a cap. If another clause counts cases, the cap may be
        # for that one too.
        per_case = [other for other in self.statements if isinstance(other, Clause) and other.rate]
        can_be_capped = last.sign or last.rate
        if not can_be_capped or per_case not in ([], [last]):
            return None
        # So it may if it names a section, or says “tổng” (total) while no clause counts cases to be totalled.
        is_for_several = cap.section or (cap.is_total and not per_case)
        return None if is_for_several else with_cap(last, cap)

    def _names_only_the_scale(self, piece: str) -> bool:
        """Say whether a piece has no number but 0 and the standard points, and no verb that adds or takes."""
        numbers = {words.read_number(number) for number in re.findall(words.NUMBER, piece)}
        return numbers <= {0, self.standard} and not search_pattern("trừ|cộng|thưởng", piece)

    def _is_only_a_title(self, piece: str) -> bool:
        """Say whether a title speaks of points without stating a rule, as “Điểm trừ khác” (other penalties) does."""
        rest = re.sub(_ANNOUNCES, "", piece)
        # “Dự họp (tối đa 5 điểm)” (meetings, at most 5 points) is only a title if that cap repeats the standard.
        if any(not cap["cases"] for cap in re.finditer(words.CAP, piece, re.IGNORECASE)):
            return self._names_only_the_scale(rest)
        # “hệ số” (coefficient), “quy đổi” (conversion) and “công thức” (formula) usually signal a rule, but in a title
        # they may be just its topic.
        rest = re.sub(r"(?i)hệ số|quy đổi|công thức(?!:)", "", rest)
        if not search_pattern(words.ABOUT_POINTS, rest):
            # Beside standard points, “trừ điểm” (lose points) is a rule that lacks its amount.
            return not search_pattern(r"(?:trừ|cộng) điểm", piece) or not self.standard
        # It still speaks of points. That is harmless only as the range from 0 to the standard: “0-5 điểm”.
        names_range = search_pattern(r"\b0 ?(?:[-–]|đến) ?\d", piece)
        return bool(names_range) and self._names_only_the_scale(piece)

    def _statements_without_points(self, text: str, origin: Origin) -> Iterator[Statement]:
        """Yield the statements in words that give no amount of points; a mere description yields nothing.

        Such words may still matter. A `Requirement` is then listed for a person to check, and `Unread` blocks the rule.
        """
        if search_pattern(words.MET_OR_NOT, text) and self.standard:
            # “Đạt/không đạt” (met/not met) is two levels: all points, and none.
            for level, points in zip(text.split("/"), (self.standard, Fraction()), strict=True):
                yield Clause(text, origin, level.strip(), points, opens=bool(points))
        elif origin.is_title:
            # A title is listed for a person only if it has a number of points other than the standard.
            if figures_about_points(text) - {self.standard}:
                yield Requirement(text, origin)
        elif definitions := list(_definitions(text, origin)):
            # “a là số hồ sơ” (a is the number of files).
            yield from definitions
        elif search_pattern(words.BY_PEOPLE, text) and not has_figure(text):
            # “Do Hội đồng chấm” (scored by the council).
            yield Judgement(text, origin)
        elif search_pattern(words.ONLY_ONE, text) and not search_pattern(words.CONDITIONAL, text):
            # “Chỉ chọn một mức” (choose only one level) says what levels mean anyway.
            return
        elif search_pattern(words.EXPLANATION, text) or self._explained_depth is not None:
            # An explanation is listed only if it mentions points or a consequence:
            # “Minh chứng thiếu thì không xét” (without evidence it is not considered).
            if search_pattern(rf"(?<!chấm ){words.POINT_WORD}|\bthì (?:không|bị)\b", text):
                yield Requirement(text, origin)
        elif search_pattern(words.CONDITIONAL, text):
            # “Nếu nộp chậm thì xem xét” (if late, it is reviewed) is a condition without its points.
            yield Unread(text, origin)
        elif has_figure(text) or search_pattern(
            f"{words.POINT_WORD}|{words.EACH}|{words.CONSEQUENCE}", text
        ):
            # “Họp ít nhất 4 lần” (meet at least 4 times).
            yield Requirement(text, origin)


def _split_aside(piece: str) -> tuple[str, str]:
    """Return a piece without the brackets after its amount, and their words, if they hold a figure but no points.

    “Có họp: 2 điểm (ít nhất 4 lần)” (meets: 2 points, at least 4 times) has such an aside. Otherwise it is empty.
    """
    match = re.fullmatch(r"(.*) \(([^()]*)\)", piece)
    if match is None:
        return piece, ""
    before, aside = match.groups()
    if not (has_figure(aside) and _names_no_points(aside) and outcomes_in(before)):
        return piece, ""
    if search_pattern(f"{words.EACH}|tối đa|không quá", aside):
        return piece, ""  # `for each` and `at most` belong to the amount
    return before, aside


def _with_earlier_conditions(clause: Clause, earlier: list[str]) -> Clause:
    """Put *earlier* words before a condition. If they hold a figure too, no single threshold states it."""
    condition = "; ".join(filter(None, [*earlier, clause.condition]))
    threshold = None if any(map(has_figure, earlier)) else clause.threshold
    return evolve(clause, condition=condition, threshold=threshold)


def _defines_share(piece: str) -> bool:
    """Say whether a piece defines a rate or a letter, as “Tỷ lệ = a/b” and “a = số hồ sơ” (number of files) do."""
    return bool(
        search_pattern(r"^(?:t[ỷỉ] lệ[^=<>]*=|[a-z]\d? ?= ?[^\W\d]{2})", piece)
        and not search_pattern(words.POINT_WORD, piece)
    )


def _names_no_points(piece: str) -> bool:
    return not (search_pattern(words.ABOUT_POINTS, piece) or outcomes_in(piece))


def _restates(clause: Clause, before: Statement) -> bool:
    """Say whether a clause only spells out that the one *before* it counts for each case.

    “Có 01 xã trừ 0,2 điểm; cứ 1 xã tiếp theo trừ 0,2 điểm” (1 commune costs 0.2; each further one too) is one rule.
    """
    if not (isinstance(before, Clause) and before.rate and clause.rate and clause.sign):
        return False
    is_same = (before.sign, before.points) == (clause.sign, clause.points)
    return (
        is_same
        and before.rate.is_implied
        and bool(search_pattern("lũy kế|luỹ kế|tiếp theo", clause.condition))
    )


def _with_inherited_rate(clause: Clause, before: Statement) -> Clause:
    """Let a further rank, or range of money, count for each case if the one *before* it does.

    In “Mỗi sáng kiến cấp tỉnh cộng 2 điểm, cấp cơ sở cộng 1 điểm” (each provincial initiative adds 2, a local one 1),
    `each` holds for both halves.
    """
    is_each = isinstance(before, Clause) and before.rate == Rate() and before.sign == clause.sign
    if not is_each or clause.rate is not None:
        return clause
    condition = clause.condition
    are_ranks = search_pattern(words.RANK, before.text) and search_pattern(words.RANK, condition)
    are_money_ranges = search_pattern(words.SUM_LEVEL, before.text) and search_pattern(
        f"^{words.SUM_LEVEL}", condition
    )
    return evolve(clause, rate=Rate()) if are_ranks or are_money_ranges else clause


def _under_lead(clause: Clause) -> Clause:
    """Give a clause what its lead says of all under it: that points are taken, or for each case."""
    lead = clause.lead
    # “Điểm trừ” (penalty) may be the lead, or the first words of the clause itself.
    opening = clause.condition[: len("điểm trừ:")]
    if clause.sign is None and search_pattern(r"trừ điểm|điểm trừ|\btrừ$", f"{lead}\n{opening}"):
        clause = evolve(clause, sign="penalty")
    # The lead “Điểm thưởng:” (bonus).
    if clause.sign is None and search_pattern(r"cộng điểm|điểm (?:cộng|thưởng)", lead):
        clause = evolve(clause, sign="bonus")
    # The lead “Mỗi lần vi phạm:” (for each violation).
    if clause.rate is None and search_pattern(rf"{words.EACH}|/ ?0?1 lần", lead):
        clause = evolve(clause, rate=Rate())
    return clause


def _definitions(text: str, origin: Origin) -> Iterator[Definition]:
    """Yield each letter with its meaning, from “a là số hồ sơ, b là số đúng hạn” (a is all files, b those on time)."""
    _, *rest = re.split(_LETTER, text)
    for name, meaning in zip(rest[::2], rest[1::2], strict=True):
        yield Definition(meaning.strip(" .,;"), origin, name)
