"""Conditions as clauses that continue "a unit that …", such as "ranks first, and also has no violation on record".

A stored reason holds only the short phrase of its condition, such as `awards.asks_rank` ("rank 1"), so this module
rewrites that phrase to a clause, such as `conditions.rank` ("ranks first").
A negation moves inwards until it stands on a single condition, so that it has only one reading.
A *group* here is several clauses, of which all or any must hold.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from fractions import Fraction
from functools import partial
from itertools import cycle
from string import ascii_lowercase

from attrs import frozen

from covenant_rules._common.language import Text, words
from covenant_rules._engine.awards.officers import without_term
from covenant_rules._engine.awards.phrases import (
    Fragment,
    Joined,
    Limits,
    Phrase,
    Quoted,
    joined,
    phrase,
)
from covenant_rules._engine.awards.words import share_number
from covenant_rules._engine.compiled.printed_numbers import format_number, has_named_values
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.policy import Ballot, Policy, Share


@frozen
class _Group:
    """Clauses of which `all` or `any` must hold."""

    kind: str
    members: tuple[Fragment | _Group, ...]


def condition_clause(policy: Policy, condition: Fragment) -> Fragment:
    """Return the phrase of a condition as one clause. Any other phrase is returned unchanged."""
    return _inline(_rewrite(policy, condition, negated=False))


def failure_clause(policy: Policy, condition: Fragment) -> Fragment:
    """Return what is true of somebody who fails a condition, such as "does not rank first".

    If one can fail in several ways, it is "fails this requirement: …" with the condition itself.
    """
    failure = _rewrite(policy, condition, negated=True)
    if isinstance(failure, _Group):
        # "Fails A or fails B" would not say what is true of this unit, and a nested denial is hard to read.
        is_nested = any(isinstance(member, _Group) for member in failure.members)
        if failure.kind == "any" or is_nested:
            return _clause("unmet", condition_clause(policy, condition))
    return _inline(failure)


def numbered_clauses(policy: Policy, condition: Fragment, noun: str) -> Fragment:
    """Return a clause that ends a sentence: "meets all of the following conditions: (1) …; (2) …".

    A single condition gets no list. *noun* is `conditions` or `cases`, and chooses the words before the list.
    """
    group = _rewrite(policy, condition, negated=False)
    if not isinstance(group, _Group):
        return group
    numbered = enumerate(map(_inline, group.members), start=1)
    items = (_clause("numbered", number, member) for number, member in numbered)
    return _clause(f"{group.kind}_{noun}", joined("; ", items))


def series(fragments: Sequence[Fragment], conjunction: str) -> Fragment:
    """Return "A, B or C"; the *conjunction* is `or` or `and`."""
    if len(fragments) <= 1:
        return joined("", fragments)
    return joined(phrase(conjunction), [joined(", ", fragments[:-1]), fragments[-1]])


def ordinal(rank: int) -> Fragment:
    """Return a rank as a word, such as "third", or as "number 11" where the catalogue has no word."""
    if f"ordinal_{rank}" in words("conditions"):
        return _clause(f"ordinal_{rank}")
    return _clause("ordinal", rank)


def least_share(share: Share) -> Fragment:
    """Return "at least 2/3" or "more than 50 %", to stand before what it is a share of."""
    number = Text.each(partial(share_number, share.least))
    return Phrase("amounts.above" if share.strict else "conditions.at_least", (number,))


def _clause(key: str, *values: Fragment, negated: bool = False) -> Phrase:
    return Phrase(f"conditions.not_{key}" if negated else f"conditions.{key}", values)


def _rewrite(policy: Policy, fragment: Fragment, *, negated: bool) -> Fragment | _Group:
    """Turn the short phrase of a condition into a clause: "rank 1" gives "ranks first", or "does not rank first".

    The latter is for *negated*. A condition with "and" or "or" gives a group of clauses, and anything that is no
    condition is returned as it is.
    """
    rewrite = partial(_rewrite, policy, negated=negated)
    match fragment:
        case Phrase("awards.not" | "awards.not_case", (inner,)):
            return _rewrite(policy, inner, negated=not negated)
        case Phrase("awards.bracketed", (inner,)):  # groups get brackets of their own later
            return rewrite(inner)
        case Phrase("awards.in_period", (inner, period)):
            return phrase("in_period", _inline(rewrite(inner)), period)
        case Phrase("awards.of_unit", (inner,)):
            return _of_unit(rewrite(inner))
        case Joined(separator, fragments):  # conditions joined by "and" or by "or"
            # A negation swaps the two: "not (A and B)" is "not A or not B".
            needs_all = (separator == phrase("and")) != negated
            return _group("all" if needs_all else "any", map(rewrite, fragments))
        case Phrase(key, (Joined(_, names),)) if _needs_clause_per_name(
            key, names, negated=negated
        ):
            # A condition with several names asks for any of them: "in A or B" becomes "in A, or in B".
            with_one_name = (Phrase(key, (joined("", [name]),)) for name in names)
            return rewrite(joined(phrase("or"), with_one_name))
        case Phrase():  # a single condition
            key, values = _clause_key_and_values(policy, fragment)
            is_condition = f"not_{key}" in words("conditions")  # only these have a negated form
            if is_condition:
                return _clause(key, *values, negated=negated)
    return fragment


def _needs_clause_per_name(key: str, names: Sequence[Fragment], *, negated: bool) -> bool:
    # "Not in A or B" would have two readings, and each ballot to pass has its own majority to state.
    return len(names) > 1 and (negated or key == "awards.asks_passed")


def _group(kind: str, members: Iterable[Fragment | _Group]) -> Fragment | _Group:
    """Return the group of *members*, with inner groups of the same kind flattened; one member needs none."""
    flat: list[Fragment | _Group] = []
    for member in members:
        if isinstance(member, _Group) and member.kind == kind:
            flat.extend(member.members)
        else:
            flat.append(member)
    if not flat:
        return _clause(f"{kind}_of_none")  # "takes part" for `all`, "does not take part" for `any`
    if len(flat) == 1:
        return flat[0]
    return _Group(kind, tuple(flat))


def _of_unit(clause: Fragment | _Group) -> Fragment:
    """Return "works in a unit that …"; brackets show where a group of clauses ends."""
    return _clause("of_unit", _bracketed(clause) if isinstance(clause, _Group) else clause)


def _inline(clause: Fragment | _Group) -> Fragment:
    """Return a group as running text, "A, and also B", or in brackets if the end of a member would be unclear."""
    if not isinstance(clause, _Group):
        return clause
    for member in clause.members:
        match member:
            # After an inner group, or "works in a unit that …", the next clause might seem to belong to it.
            case _Group() | Phrase("conditions.of_unit"):
                return _bracketed(clause)
    return joined(_clause(f"{clause.kind}_between"), map(_inline, clause.members))


def _bracketed(group: _Group) -> Fragment:
    """Return a group as "meets all of these conditions [(a) …; (b) …]"."""
    lettered = zip(cycle(ascii_lowercase), map(_inline, group.members))
    items = (_clause("numbered", letter, member) for letter, member in lettered)
    return _clause(f"{group.kind}_nested", joined("; ", items))


def _clause_key_and_values(policy: Policy, condition: Phrase) -> tuple[str, Sequence[Fragment]]:
    """Return the key in `conditions.toml` of a single condition, and the values for its gaps.

    Most keep their key, so `awards.asks_months` gives `months`. The cases below have words of their own.
    """
    key = condition.key.removeprefix("awards.").removeprefix("asks_")
    offices = [Quoted(rule.id, rule.title) for rule in policy.awards if rule.elected]
    match key, condition.values:
        case "rank", (Limits(band),):
            return _rank_key_and_values(band)
        case "rank_from", (int(first),):
            # "ranks third or lower"
            return key, [ordinal(first)]
        case "points", (Limits(band),) if ends := _ends_if_half_open(band):
            # "has a total of at least 80 but less than 90 points"
            return "points_between", ends
        case "number", (title, Limits() as limits):
            return _measure_key_and_values(title, limits)
        case "running" | "within", (title, 1):
            # An earlier award, looking back one year: "received “Flag” in the previous year"
            return "last_year", [title]
        case "within", (Text() as title, years) if any(title == office.title for office in offices):
            # "was elected “Head” at one or more of the year-end reviews of 2023 to 2025"
            return "elected_within", [without_term(title), years]
        case "passed", (Joined(_, (Quoted(name),)),):
            return key, _ballot_values(policy.ballot[name])
        case _, (Joined(_, names),):
            # Any of several names: "is in the class “Good” or “Fair”"
            if key == "award" and all(name in offices for name in names):
                key = "office"  # "has been elected as", not "is proposed for"
            return key, [series(names, "or")]
    return key, condition.values


def _ends_if_half_open(band: Band) -> list[Text]:
    """Return the two printed numbers of a band "at least A but less than B"; none for any other band."""
    match band:
        case Band(Fraction() as low, Fraction() as high, with_low=True, with_high=False):
            return [Text.each(partial(format_number, end, exactly=True)) for end in (low, high)]
    return []


def _ballot_values(ballot: Ballot) -> list[Fragment]:
    """Return the values for "is supported by at least 2/3 of all members in the ballot “Flag”"."""
    voters = Phrase(f"terms.whole_{ballot.denominator}")
    return [least_share(ballot.passes), voters, ballot.title]


def _rank_key_and_values(band: Band) -> tuple[str, Sequence[Fragment]]:
    """Return the key and values of "ranks first", "ranks first or second" or "ranks from first to third"."""
    # The band has both ends, since a condition without a last rank has another phrase, `rank_from`.
    first = int(band.low or 1)
    last = int(band.high or 0)
    if first == last:
        return "rank", [ordinal(first)]
    key = "two_ranks" if last == first + 1 else "ranks"
    return key, [ordinal(first), ordinal(last)]


def _measure_key_and_values(title: Fragment, limits: Limits) -> tuple[str, Sequence[Fragment]]:
    """Return the key and values of a limit on a measure, which may be an answer, a day or a number."""
    quantity = limits.quantity
    band = limits.band
    if has_named_values(quantity):
        # Levels are numbered from 0. No and yes, which have no list of names, are 0 and 1.
        answer_count = len(quantity.names) or 2
        accepted = [answer for answer in map(Fraction, range(answer_count)) if band.holds(answer)]
        if quantity.unit is Unit.YES_NO and accepted == [1]:
            return "yes", [title]  # "is confirmed as meeting the statement “…”"
        if accepted:  # a band that accepts no level has no name, and is worded as numbers below
            names = [Text.each(partial(quantity.format, answer)) for answer in accepted]
            quoted = [Quoted(id="", title=name) for name in names]
            return "answer", [title, series(quoted, "or")]  # "has “good” recorded for “…”"
    if quantity.unit is Unit.DATE:  # days have a sentence of their own
        return "day", [title, limits]
    is_only_highest = band == Band(low=quantity.high)  # "100 % or more", where there is no more
    is_only_lowest = band == Band(high=quantity.low)  # "0 cases or less"
    if band.low == band.high or is_only_highest or is_only_lowest:
        return "number", [title, _clause("exactly", limits)]
    return "number", [title, limits]  # "has a result of 90 % or more for “…”"
