"""The rules of `awards.yaml` as the sentences of a covenant's terms: vetoes, classes, awards, elections and ballots.

Each sentence is a key of `terms.toml` in the catalogue.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from attrs import evolve, frozen

from covenant_rules._common.language import Language, key_for_count, say
from covenant_rules._engine.awards.entrants import is_unit_level_condition
from covenant_rules._engine.awards.phrases import Fragment, Phrase, Quoted
from covenant_rules._engine.awards.words import condition_phrase, share_number
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.model.conditions import (
    AllOf,
    Condition,
    Marked,
    Measured,
    OfUnit,
    walk_condition,
)
from covenant_rules._engine.model.policy import (
    ALL,
    LOST,
    NEXT,
    Amount,
    AwardRule,
    Ballot,
    ClassRule,
    Denominator,
    Named,
    Order,
    Policy,
    Quota,
    ShareRule,
    Ties,
    Unclassified,
)
from covenant_rules._explain.awards.clauses import least_share, numbered_clauses, series
from covenant_rules._explain.awards.titled import TitledWording


def _uses_results_of_unit(award: AwardRule) -> bool:
    """Say whether an award for people goes by their unit's points, rank or class without `of_unit` saying so."""
    if award.quota is not None and award.quota.order in (Order.RANK, Order.POINTS):
        return True
    personal = tuple(condition for condition in award.when if not isinstance(condition, OfUnit))
    return any(map(is_unit_level_condition, walk_condition(AllOf(personal))))


@frozen(eq=False)
class PolicyTerms:
    """Words the rules of a policy. Each method yields the sentences of one rule, without their full stops.

    Attributes:
        entrant_noun: who is assessed: `unit`, `person` or `civil_servant`.
        bloc_noun: the word for a bloc, where the covenant has several; else "".
        has_bonus: whether a total can include a bonus.
    """

    policy: Policy
    wording: TitledWording
    language: Language
    entrant_noun: str = "unit"
    bloc_noun: str = ""
    has_bonus: bool = False

    def sentence(self, key: str, *values: Fragment) -> str:
        """Return the sentence `terms.KEY` of the catalogue about the entrants."""
        return upper_first(self._say(key, *values))

    def decision(self, rule: ClassRule | AwardRule) -> Iterator[str]:
        """Yield who qualifies for a class, an award or an office, and how its places are filled."""
        if isinstance(rule, ClassRule):
            yield from self._class(rule)
        elif rule.to_people:
            yield from evolve(self, entrant_noun="person")._award(rule)  # noqa: SLF001
        else:
            yield from self._award(rule)

    def veto(self, veto: Named) -> Iterator[str]:
        """Yield whom a veto strikes: "The veto “…” applies to a unit that …"."""
        match veto.when:
            case [Marked("violation", (kind,))] if self.policy.title(kind, "veto") == veto.title:
                # The veto has the title of its one violation, so that is named only once.
                yield self.sentence("veto_for_violation", veto.title)
            case _:
                yield self.sentence("veto", veto.title, self._conditions(veto.when, "cases"))

    def unclassified(self, rule: Unclassified) -> Iterator[str]:
        """Yield who gets no class, or none yet: "In the case “…”, no class is given to a unit that …"."""
        key = "unclassified_pending" if rule.pending else "unclassified"
        yield self.sentence(key, rule.title, self._conditions(rule.when, "cases"))
        asks_about_veto = any(
            isinstance(inner, Marked) and inner.what == "veto"
            for inner in walk_condition(AllOf(rule.when))
        )
        has_class_for_vetoed = self.policy.vetoed is not None
        if has_class_for_vetoed and not asks_about_veto:
            # "This holds even if that unit falls under a veto"
            yield self.sentence("unclassified_vetoed")
        if self.policy.awards:
            # "This does not affect awards that require no class"
            yield self.sentence("unclassified_awards")

    def definition(self, condition: Named) -> Iterator[str]:
        """Yield the meaning of a named condition."""
        yield self.sentence("condition", condition.title, self._conditions(condition.when))

    def share(self, rule: ShareRule) -> Iterator[str]:
        """Yield how many of the people awarded must not be leaders."""
        least = least_share(rule.non_leaders)
        yield self.sentence("non_leaders", rule.title, self._names(rule.of, "award"), least)
        yield self.sentence(f"missed_{rule.missed}")

    def ballot(self, ballot: Ballot) -> Iterator[str]:
        """Yield who votes and how, the majority that is needed, and the quorum."""
        yield self.sentence(f"ballot_{ballot.manner}", ballot.title, ballot.members)
        yield self.sentence(f"majority_{ballot.denominator}", least_share(ballot.passes))
        if not ballot.written:
            yield self.sentence("not_written")  # "Absent members may not vote"
        elif ballot.denominator is Denominator.PRESENT:
            # "Absent members may send a paper, but it does not count …"
            yield self.sentence("written_not_counted")
        else:
            yield self.sentence("written")  # "Absent members may vote in writing"
        if ballot.quorum.counts is None:
            yield self.sentence("no_quorum")
        else:
            # "The ballot is valid only if those present make up at least 2/3 of all members; …"
            attending = Phrase(f"terms.whole_{ballot.quorum.counts}")
            yield self.sentence("quorum", attending, least_share(ballot.quorum.share))

    def _say(self, key: str, *values: Fragment) -> str:
        """Return `terms.KEY` with its *values*, and with "unit" for `{who}` and "unit that" for `{who_that}`."""
        texts = (self.wording.words(value, self.language) for value in values)
        noun = say(f"terms.subject_{self.entrant_noun}", self.language)
        with_pronoun = say(f"terms.subject_{self.entrant_noun}_that", self.language)
        return say(f"terms.{key}", self.language, *texts, who=noun, who_that=with_pronoun)

    def _conditions(self, conditions: Iterable[Condition], noun: str = "conditions") -> Fragment:
        all_of_them = condition_phrase(self.policy, AllOf(tuple(conditions)))
        return numbered_clauses(self.policy, all_of_them, noun)

    def _names(self, names: Iterable[str], sort: str, conjunction: str = "or") -> Fragment:
        return series([Quoted(name, self.policy.title(name, sort)) for name in names], conjunction)

    def _groups(self, names: Iterable[str], conjunction: str = "or") -> Fragment:
        return series([Quoted(name, self.policy.group_title(name)) for name in names], conjunction)

    def _class(self, rule: ClassRule) -> Iterator[str]:
        """Yield "The class “Good” is given to a unit that …", its quota, and what becomes of those who miss it."""
        other_conditions = rule.asks
        conditions = self._conditions([Measured("points", rule.points), *other_conditions])
        yield self.sentence("class_limited" if rule.quota else "class", rule.title, conditions)
        if rule.quota:
            yield from self._quota(rule, rule.quota)
        # Say where a unit goes that has the points but fails a condition, finds no place, or either.
        if other_conditions and rule.quota:
            yield self._otherwise(rule, self._say("misses_either"))
        elif other_conditions:
            yield self._otherwise(rule, self._say("misses_conditions"))
        elif rule.quota:
            yield self._otherwise(rule, self._say("misses_place"))
        # A higher class with `otherwise: next` sends its failures here to be examined, and they can fail again.
        passing_down = (higher for higher in self.policy.classes if higher.otherwise == NEXT)
        if (other_conditions or rule.quota) and rule.id in map(self.policy.below, passing_down):
            # "The same holds for a unit that moves down from a higher class and misses this one too"
            yield self.sentence("otherwise_again")

    def _otherwise(self, rule: ClassRule, failure: str) -> str:
        """Return "A unit that has enough points for this class but FAILURE is given the class “Fair”", or the like."""
        below = self.policy.below(rule)
        if below is None:  # such a unit gets no class
            return self.sentence("otherwise_none", failure)
        lower = next(rating for rating in self.policy.classes if rating.id == below)
        if not lower.asks and lower.quota is None:
            return self.sentence("otherwise_class", failure, lower.title)
        # The lower class has conditions or a quota, and these count only with `otherwise: next`.
        key = "otherwise_next" if rule.otherwise == NEXT else "otherwise_class_anyway"
        return self.sentence(key, failure, lower.title)

    def _award(self, rule: AwardRule) -> Iterator[str]:
        """Yield "The award “Flag” is open to a unit that …", and how its places are filled."""
        quota = rule.quota
        if rule.elected and quota is not None:  # an office has sentences of its own
            yield from self._election(rule, quota)
            return
        yield self.sentence("award", rule.title, self._conditions(rule.when))
        if rule.to_people:
            # "Only persons on the list of nominations are considered"
            yield self.sentence("to_people")
            if _uses_results_of_unit(rule):
                yield self.sentence("results_of_unit")
        asks_for_rank = any(
            isinstance(condition, Measured) and condition.what == "rank" for condition in rule.when
        )
        if asks_for_rank and self.bloc_noun:  # with several blocs, say that each has its own ranks
            yield self.sentence("rank_within_bloc", self.bloc_noun)
        if quota is None:
            # "Every unit that qualifies is proposed for it, even if several share a rank"
            yield self.sentence("all_of_a_rank" if asks_for_rank else "no_limit")
            return
        yield from self._quota(rule, quota)
        # A percentage of those who qualify never lacks candidates.
        always_fills = quota.of is not None and quota.of.kind == "candidates"
        if quota.unused == LOST and not always_fills:
            # "If too few units qualify, the remaining places lapse"
            key = "unused_lost_one" if self._has_one_place(rule, quota) else "unused_lost"
            yield self.sentence(key)

    def _election(self, office: AwardRule, quota: Quota) -> Iterator[str]:
        """Yield who may stand for an office, how many are elected, and what a tie or too few candidates lead to."""
        seats = quota.at_most or 0
        yield self.sentence("election", office.title, self._conditions(office.when))
        yield self.sentence(key_for_count("seats", seats), seats)
        yield from self._division(quota)
        yield self.sentence(f"seats_tied_{quota.ties}")
        yield self.sentence("seat_vacant")

    def _quota(self, rule: ClassRule | AwardRule, quota: Quota) -> Iterator[str]:
        yield from self._size(rule, quota)
        yield from self._division(quota)
        yield from self._selection(rule, quota)
        if quota.unused != LOST:
            heir = next(award for award in self.policy.awards if award.id == quota.unused)
            yield self.sentence("unused", heir.title)

    def _selection(self, rule: ClassRule | AwardRule, quota: Quota) -> Iterator[str]:
        """Yield in which order the places are filled, and who wins a tie."""
        # If only the first rank qualifies for a single place, there is no order to explain, but only a tie.
        is_for_first_rank = quota.order is Order.RANK and Measured("rank", 1) in rule.when
        if is_for_first_rank and quota.ties is Ties.UNDECIDED and self._has_one_place(rule, quota):
            # "If several units share that rank and qualify, the meeting chooses among them by a vote"
            yield self.sentence("one_of_equals")
            return
        order_key = f"order_{quota.order}"
        if quota.order is Order.POINTS and self.has_bonus:
            order_key = "order_points_with_bonus"
        # Only the order by votes prints this.
        ballot_title = self.policy.title(quota.ballot or "", "ballot")
        # "If more units qualify than there are places, they are chosen by rank, best first"
        yield self.sentence("selection", self._say(order_key, ballot_title))
        # "If units of equal rank outnumber the places left, …"
        yield self.sentence(f"cut_{quota.ties}", self._say(f"equal_{quota.order}"))

    def _has_one_place(self, rule: ClassRule | AwardRule, quota: Quota) -> bool:
        """Say whether a quota has exactly one place in a bloc, whatever happens in the year."""
        may_grow = self._donors(rule) or quota.within or quota.exception or quota.at_least
        return quota.at_most == 1 and not may_grow

    def _donors(self, rule: ClassRule | AwardRule) -> list[str]:
        """Return the ids of the awards whose unused places go to *rule*."""
        return [
            other.id
            for other in self.policy.decisions
            if other.quota and other.quota.unused == rule.id and rule.sort == "award"
        ]

    def _size(self, rule: ClassRule | AwardRule, quota: Quota) -> Iterator[str]:
        """Yield how many places a quota has: "It is limited to 20 % of the ranked units", and how that is counted."""
        if quota.amount is not None:
            yield self.sentence("limit", self._amount(quota, quota.amount))
        for rating, amount in quota.by_class.items():
            # "In each unit of the class “Good”, it is limited to 2 persons"
            yield self.sentence("by_class", self.policy.title(rating), self._amount(quota, amount))
        if quota.by_class:  # what holds in a unit that has no class
            yield self.sentence("by_no_class")
        if quota.of is not None and quota.of.kind == "class":
            # Do those who move down for lack of places count in their new class, or in the one they missed?
            yield self.sentence("counted_after" if quota.after else "counted_before")
        if quota.after and isinstance(rule, ClassRule):
            # "The number of places is the largest for which the resulting classes keep this share"
            yield self.sentence("largest_number")
        if quota.exception is not None:
            # "The competent authority may raise the limit to at most …"
            yield self.sentence("exception", self._amount(quota, quota.exception))
        if quota.rounding is not None:
            yield self.sentence(f"rounding_{quota.rounding}")
        if quota.at_least:
            yield self.sentence("at_least", quota.at_least)
        if donors := self._donors(rule):
            # "Any unused places of “Flag” are added to this limit"
            yield self.sentence("inherited", self._names(donors, "award", "and"))

    def _amount(self, quota: Quota, amount: Amount) -> str:
        """Return the size of a quota, such as "2 units" or "20 % of the ranked units"."""
        base = quota.of
        if amount.percent is None:
            places = amount.at_most or 0
            return self._say(key_for_count("places", places), places)
        share = share_number(amount.percent / 100, self.language)
        if base is None:  # an `exception` needs no base until it is granted
            return self.wording.words(share, self.language)
        terms = self
        # These bases count units, even where the award is for people.
        if self.entrant_noun == "person" and base.kind in ("units", "ranked", "class"):
            terms = evolve(self, entrant_noun="unit")
        # The sentence may name a fixed number, or the classes, awards or groups that are counted.
        sort = "class" if base.kind == "class" else "award"
        names = self._groups(base.names) if base.kind == "group" else self._names(base.names, sort)
        return terms._say(f"of_{base.kind}", share, base.number or names)  # noqa: SLF001

    def _division(self, quota: Quota) -> Iterator[str]:
        """Yield who has a quota of their own, such as "The limit applies to each group separately"."""
        if quota.by_class:
            return  # the sentences on its size already say "in each unit"
        # A ballot is held by one body, whichever blocs its candidates come from.
        spans_blocs = quota.within == ALL or (quota.order is Order.VOTES and not quota.within)
        if self.bloc_noun:
            yield self.sentence("within_all" if spans_blocs else "within_bloc", self.bloc_noun)
        if quota.within in ("group", "unit"):
            yield self.sentence(f"within_{quota.within}")
        if quota.except_groups:
            key = key_for_count("except_groups", len(quota.except_groups))
            yield self.sentence(key, self._groups(quota.except_groups, "and"))
