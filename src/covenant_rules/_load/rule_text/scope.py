"""Words that serve several clauses of one sentence: a cap, or a “mỗi” (each).

The parser reads each piece alone. In “Mỗi lần vắng trừ 1 điểm, đi muộn trừ 0,5 điểm, tối đa 4 điểm” (less 1 for each
absence, less 0.5 for lateness, at most 4), the second clause counts each time too, and the cap limits both.

This is frozen, since sentences in stored workbooks depend on it. A person confirms each rule of several clauses.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.clauses import read_cap, with_cap
from covenant_rules._load.rule_text.sentences import blank, outcomes_in
from covenant_rules._load.rule_text.statements import Cap, Clause, Origin, Rate, Statement
from covenant_rules._load.rule_text.vocabulary import search_pattern


@frozen
class SentenceCap:
    """A cap that may serve several clauses, and the pieces *before* and *after* it. One that *leads* is for those."""

    cap: Cap
    before: list[str]
    after: list[str]
    leads: bool


def find_sentence_cap(
    pieces: Sequence[str], origin: Origin, standard: Fraction
) -> SentenceCap | None:
    """Return the only cap of a sentence, or among several the only one that is certainly for all; else None.

    >>> pieces = ["Mỗi lỗi trừ 1 điểm", "mỗi vụ trừ 2 điểm (tối đa 4 điểm)"]
    >>> find_sentence_cap(pieces, Origin(), Fraction(10)).before
    ['Mỗi lỗi trừ 1 điểm', 'mỗi vụ trừ 2 điểm']
    """
    caps = [
        _cut_out(match, pieces, index, origin, standard)
        for index, piece in enumerate(pieces)
        for match in re.finditer(words.CAP, piece, re.IGNORECASE)
    ]
    if len(caps) > 1:
        caps = [found for found in caps if found and found.cap.is_certain]
    return caps[0] if len(caps) == 1 else None


def _cut_out(
    match: re.Match[str], pieces: Sequence[str], index: int, origin: Origin, standard: Fraction
) -> SentenceCap | None:
    """Return the cap that *match* found in the piece at *index*; None if it cannot be one for several clauses."""
    piece = pieces[index]
    cap, _ = read_cap(match[0], origin, standard)
    if cap is None or cap.section:  # it counts cases, or limits other rows
        return None
    outcomes = outcomes_in(piece)
    rest = " ".join(re.sub(r"\([ ,]*\)", "", blank(piece, match)).split()).strip(" ,:")
    if rest and not outcomes:
        return None  # “Tốt: tối đa 5 điểm” (good: at most 5) is the range of a level
    own = [rest] if rest else []
    before, after = [*pieces[:index]], [*pieces[index + 1 :]]
    cap = evolve(cap, text=piece, is_certain=cap.is_total)
    if not outcomes or match.start() > outcomes[0].start():
        return SentenceCap(cap, before + own, after, leads=False)
    # “Trừ tối đa 5 điểm: mỗi lần vắng trừ 1 điểm, …” (less 5 at most: 1 for each absence, …).
    if ":" in piece[match.end() : outcomes[0].start()]:
        return SentenceCap(evolve(cap, is_certain=True), before, own + after, leads=True)
    # Without the colon, a cap inside a condition is that clause's own.
    return None if match.start() else SentenceCap(cap, before, own + after, leads=True)


def in_reach_of(found: SentenceCap, statements: Sequence[Statement]) -> list[Statement]:
    """Return those *statements* of its sentence that a cap may limit: after it, before it, or with “tổng” all."""
    if found.cap.is_total:
        return [*statements]
    pieces = found.after if found.leads else found.before
    return [
        statement for statement in statements if any(statement.text in piece for piece in pieces)
    ]


def clauses_under(cap: Cap, statements: Sequence[Statement], standard: Fraction) -> list[Clause]:
    """Return the clauses among *statements* that *cap* limits together; none if it is not for several.

    They have the sign of the cap, or else that of the last clause.
    """
    clauses = [statement for statement in statements if isinstance(statement, Clause)]
    signs = {clause.sign for clause in clauses}
    # “Tổng điểm cộng, trừ không quá 5 điểm” (bonuses and penalties total at most 5) limits both kinds.
    if not clauses or (cap.is_total and not cap.sign and signs >= {"bonus", "penalty"}):
        return []
    sign = cap.sign if cap.sign and cap.sign in signs else clauses[-1].sign
    # A fixed award, as in “Có kế hoạch: 2 điểm” (has a plan: 2 points), is a part of the standard.
    limited = [
        clause
        for clause in clauses
        if clause.sign == sign and clause.points and (clause.sign or clause.rate)
    ]
    # Nor can a cap be meant for an amount that alone would break it.
    limited = [clause for clause in limited if clause.at_most or with_cap(clause, cap)]
    return [] if len(limited) <= 1 or _is_cap_of_last(cap, limited, standard) else limited


def _is_cap_of_last(cap: Cap, clauses: Sequence[Clause], standard: Fraction) -> bool:
    """Say whether a cap can stay with the last of several *clauses*, since the sentence means just that."""
    *earlier, last = clauses
    # The standard points limit all clauses anyway.
    if cap.points == standard and all(clause.rate and not clause.at_most for clause in clauses):
        return True
    if cap.is_certain or not last.rate or any(clause.rate for clause in earlier):
        return False
    # “Vượt trên 10% cộng 1 điểm; cứ tăng 5% cộng 0,5 điểm, tối đa 3 điểm” (over 10 % adds 1, each further 5 % adds
    # 0.5, at most 3) becomes one line, which has the cap.
    if last.rate.is_step and all(clause.threshold for clause in earlier):
        return True
    # “Có kế hoạch cộng 2 điểm; mỗi mô hình cộng 1 điểm, tối đa 3 điểm” (2 for a plan; 1 for each model, at most 3)
    # makes up a standard of 5.
    most = sum(clause.points for clause in earlier) + cap.points
    return last.sign == "bonus" and most == standard


def with_shared_cap(
    statements: Sequence[Statement], clauses: Sequence[Clause], cap: Cap
) -> list[Statement]:
    """Return *statements* and then *cap*, which their *clauses* now name as the one that they share."""
    if not cap.is_total:
        cap = evolve(cap, sign=clauses[0].sign)
    # Amounts that cannot reach their cap once must be for each case, as under a cap of their own.
    counts_once = not any(clause.rate for clause in clauses)
    is_repeated = counts_once and sum(clause.points for clause in clauses) < cap.points

    def shared(clause: Clause) -> Clause:
        if (clause.rate or is_repeated) and not clause.at_most:
            # A cap makes “for each” certain where only the number one suggested it.
            repeated = with_cap(clause, cap) or clause
            clause = evolve(repeated, at_most=None, has_total_cap=False)
        return evolve(clause, shared_cap=cap)

    marked = [
        shared(statement) if isinstance(statement, Clause) and statement in clauses else statement
        for statement in statements
    ]
    return [*marked, cap]


def with_carried_rate(clause: Clause, earlier: Sequence[Statement], standard: Fraction) -> Clause:
    """Let *clause* count for each case if an *earlier* clause of its sentence with the same sign does.

    That is an assumption, which a person confirms. A clause with “nếu” (if) holds once, and so does an amount of 0 or
    of all the standard points.
    """
    is_repeatable = 0 < clause.points < (standard or clause.points + 1) and not clause.share
    if clause.rate or not is_repeatable or search_pattern(r"\bnếu\b", clause.text):
        return clause
    alike = (other for other in earlier if isinstance(other, Clause) and other.sign == clause.sign)
    if any(_counts_each_case(other, standard) for other in alike):
        return evolve(clause, rate=Rate())
    return clause


def with_doubted_cap(clause: Clause, earlier: Sequence[Statement], standard: Fraction) -> Clause:
    """Mark the own cap of *clause* if the clause before it in its sentence counts cases without any.

    In “A, at most 3; each B; each C, at most 2”, the 2 may be meant for B too.
    """
    before = earlier[-1] if earlier else None
    if clause.at_most in (None, standard) or not isinstance(before, Clause):
        return clause
    is_unlimited = before.sign == clause.sign and before.rate and not before.at_most
    return evolve(clause, has_total_cap=True) if is_unlimited else clause


def _counts_each_case(clause: Clause, standard: Fraction) -> bool:
    """Say whether a clause says “mỗi” or “/lần” of its amount, and not of a step or inside its condition."""
    if clause.rate is None or clause.rate.is_implied or clause.rate.is_step:
        return False
    # “Họp mỗi quý một lần: 3 điểm” (meets once each quarter: 3 points) is earned once.
    is_award_for_each = not (clause.is_verbless or clause.threshold) and clause.points < standard
    return bool(clause.sign) or is_award_for_each


def as_three_levels(statements: Sequence[Statement], standard: Fraction) -> list[Statement]:
    """Return a sentence in which a penalty between the full points and 0 has become the middle level.

    “Đúng hạn: 5 điểm; chậm trừ 2 điểm; không ban hành: 0 điểm” (on time: 5; late: less 2; not issued: 0) is one choice
    of 5, 3 and 0. Any other sentence is returned as it is.
    """
    match statements:
        case [
            Clause(sign=None) as best,
            Clause(sign="penalty") as middle,
            Clause(sign=None) as worst,
        ]:
            are_fixed = not any(c.rate or c.share or c.threshold for c in (best, middle, worst))
            if are_fixed and best.points == standard > middle.points > worst.points == 0:
                return [best, evolve(middle, sign=None, points=standard - middle.points), worst]
    return [*statements]
