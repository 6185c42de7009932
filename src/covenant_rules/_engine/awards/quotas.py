"""Quotas: how many places a class or an award has, and which candidates get them.

While figures are missing, a count has `Bounds`: its fewest and its most. A candidate is given a place if it has one
in every case that is still possible, and refused if in none; between the two the decision stays open.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import NamedTuple

from attrs import evolve, field, frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.awards.amounts import granted_amounts
from covenant_rules._engine.awards.evaluate import State, Truth
from covenant_rules._engine.awards.facts import Facts
from covenant_rules._engine.awards.phrases import Phrase, phrase
from covenant_rules._engine.awards.pools import Division, Pool, divide
from covenant_rules._engine.awards.rivals import Rivals
from covenant_rules._engine.awards.selection import Candidate, Placed, select
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.rounding import round_exact
from covenant_rules._engine.model.policy import (
    LOST,
    Amount,
    AwardRule,
    Base,
    ClassRule,
    Order,
    Quota,
    Ties,
    had_quorum,
)
from covenant_rules._engine.scoring.ranking import compared_total

FIXED_BASES = ("units", "ranked", "number", "registered", "group")  # no decision changes these
BEHIND_ALL_RANKS = Interval.of(-(10**9), -(10**9))
UNKNOWN = Interval(None, None)


class Bounds(NamedTuple):
    """A count that may not be known yet."""

    fewest: int
    most: int


class _Counts(NamedTuple):
    """The bounds of a count in every pool."""

    fewest: Counter[Pool]
    most: Counter[Pool]

    def of(self, pool: Pool) -> Bounds:
        return Bounds(self.fewest[pool], self.most[pool])


@frozen
class Quotas:
    """Allots the places of each quota of a bloc-year, one class or award after another.

    Attributes:
        uncut: the facts as they would be if no class had a quota.
        cut_above: for a class below others with quotas, the facts as they would be with only those quotas.
        most_that_fit: by class and pool, the limit on its places that `fit_to_base` has found.
        unused: the places that others left to each award: how the other's quota was divided, and how
            many places each of its pools left.
        divisions: the pools of each quota.
        counted: what percentages were taken of for the decision at hand, by pool.
        vacant: how many more may get each award, where its quota limits that.
    """

    facts: Facts
    uncut: Facts
    cut_above: Mapping[str, Facts] = field(factory=dict)
    most_that_fit: dict[tuple[str, Pool], Bounds] = field(factory=dict)
    unused: dict[str, list[tuple[Division, Mapping[Pool, Bounds]]]] = field(factory=dict)
    divisions: dict[Quota, Division] = field(factory=dict)
    counted: dict[Hashable, _Counts] = field(factory=dict)
    vacant: dict[str, int] = field(factory=dict)

    def place(
        self,
        rule: ClassRule | AwardRule,
        entrants: Sequence[str],
        meets: Truth,
        rivals: Sequence[Rivals] = (),
    ) -> list[Placed]:
        """Return for each candidate for *rule* whether its quota gives them a place, refuses one, or is undecided.

        *meets* says which *entrants* meet its conditions. The places that are left are noted for later awards.
        """
        quota = rule.quota
        if quota is None:
            return _place_without_quota(entrants, meets)
        self.counted.clear()  # the last decision may have changed the counts

        # Sort the candidates into the blocs, groups or units that have places of their own.
        division = self.division(quota)
        taking_part = [who for who in entrants if who not in self.facts.numbers.unassessed_units]
        overlapping = {pool for who in taking_part for pool in division.overlaps.get(who, ())}
        candidates_by_pool = self._candidates_by_pool(rule, quota, entrants, meets)
        inherited = self._inherited_places(rule, division, candidates_by_pool)

        # Fill the places of each pool, and note how many it leaves unused.
        # A pool whose members are not known cannot be decided, and may leave any number.
        any_number = Bounds(0, len(self.facts.units))
        left = dict.fromkeys(overlapping | division.awaited, any_number)
        placed: list[Placed] = []
        for pool, candidates in candidates_by_pool.items():
            if pool in overlapping:  # a member is in two groups
                placed += _leave_open(candidates, reason="groups_overlap", remedy="name_the_groups")
            elif pool in division.awaited:  # a linked result has not decided who is a member
                placed += _leave_open(candidates, reason="group_open", remedy="source_needed")
            else:
                own = self._own_places(rule, quota, pool, candidates)
                places = Bounds(
                    own.fewest + inherited.fewest[pool], own.most + inherited.most[pool]
                )
                selected = self._select(quota, candidates, places, rivals)
                placed += selected
                left[pool] = _places_left(places, selected)

        self._note_places_left(rule, quota, division, left)
        return placed

    def _note_places_left(
        self,
        rule: ClassRule | AwardRule,
        quota: Quota,
        division: Division,
        left: dict[Pool, Bounds],
    ) -> None:
        """Note for later awards how many more may still win this one, and which award inherits its unused places."""
        has_limit = quota.ties is not Ties.ALL  # otherwise it takes all who are tied
        if isinstance(rule, AwardRule) and has_limit:
            self.vacant[rule.id] = sum(places.most for places in left.values())
        if quota.unused != LOST:  # it names the award that inherits the places
            self.unused.setdefault(quota.unused, []).append((division, left))

    def _candidates_by_pool(
        self, rule: ClassRule | AwardRule, quota: Quota, entrants: Sequence[str], meets: Truth
    ) -> dict[Pool, list[Candidate]]:
        """Return the *entrants* who may meet the conditions of *rule*, by the pool in which they compete."""
        division = self.division(quota)
        # A pool without any candidate is listed too, since it has places and leaves them all.
        members: Iterable[str] = self.facts.results  # all units
        if division.within:  # by groups or units, not by whole blocs
            members = (who for who in entrants if who not in self.facts.numbers.unassessed_units)
        by_pool: dict[Pool, list[Candidate]] = {division.pool_of[who]: [] for who in members}
        listed = self._list_positions(rule) if quota.order is Order.LISTED else {}
        # Where the quota leaves ties to a meeting, its choice goes before its equals. Old records ignored that choice.
        meeting_breaks_ties = quota.ties is Ties.UNDECIDED and not undone("decision-settles-a-tie")
        for who in entrants:
            if who in meets.possible:
                is_chosen = meeting_breaks_ties and bool(self.facts.decisions_for(who, rule))
                key = self._sort_key(quota, who, listed)
                candidate = Candidate(who, who in meets.sure, key, is_chosen)
                by_pool[division.pool_of[who]].append(candidate)
        return by_pool

    def _select(
        self,
        quota: Quota,
        candidates: Sequence[Candidate],
        places: Bounds,
        rivals: Sequence[Rivals],
    ) -> tuple[Placed, ...]:
        """Fill the *places* of one pool, and refuse the undecided candidates whom enough *rivals* surely beat."""
        stated = self._passed_without_count(quota)
        if stated is None or sum(rival.who in stated for rival in candidates) >= places.most:
            selected = select(candidates, places.fewest, places.most, quota.ties)
        else:
            selected = _select_beyond_the_stated(candidates, places, stated)
        if not rivals or all(placed.state is not State.OPEN for placed in selected):
            return selected
        beaten = self._beaten(quota, candidates, rivals, places.most)
        return tuple(
            _refuse_if_open(placed, places.most) if placed.who in beaten else placed
            for placed in selected
        )

    def _passed_without_count(self, quota: Quota) -> Collection[str] | None:
        """Return who passed, if *quota* goes by a ballot whose result has no valid count of votes; else None.

        These are the ones under `stated`, or nobody where the meeting had no quorum.
        """
        policy = self.facts.policy
        result = policy.year.ballots.get(quota.ballot or "")
        if quota.order is not Order.VOTES or result is None or undone("only-valid-votes-order"):
            return None
        ballot = policy.ballot[quota.ballot or ""]
        return result.stated if result.stated or not had_quorum(ballot, result) else None

    def _beaten(
        self, quota: Quota, candidates: Sequence[Candidate], rivals: Sequence[Rivals], places: int
    ) -> set[str]:
        """Return the candidates who cannot get one of the *places*, because that many *rivals* are surely ahead.

        Being ahead by either of two measures is enough: the quota's own order, and for an order by rank the totals.
        """
        orders = [{candidate.who: candidate.key for candidate in candidates}]
        results = {who: self.facts.results[self.facts.units[who]] for who in orders[0]}
        blocs = {result.card.bloc for result in results.values()}
        if quota.order is Order.RANK and len(blocs) == 1:
            # While a figure is missing, the possible ranks of two units may overlap although their totals
            # say who is ahead. Totals decide ranks only within one bloc.
            covenant = self.facts.standings.covenant
            totals = {
                who: compared_total(result.card, covenant)
                for who, result in results.items()
                if result.position.best is not None  # the unit is ranked
            }
            orders.append(totals)
        beaten = set[str]()
        for group in rivals:
            for keys in orders:
                beaten.update(who for who, ahead in group.ahead_of(keys).items() if ahead >= places)
        return beaten

    def most(self, rule: AwardRule, pool: Pool) -> int | None:
        """Return the most places that an award has in *pool*; None without a quota, or if other decisions affect it."""
        quota = rule.quota
        if quota is None or quota.amount is None:
            return None
        # A percentage of something that is still to be decided, such as a class, is not known beforehand.
        if quota.amount.at_most is None and (quota.of is None or quota.of.kind not in FIXED_BASES):
            return None
        return self._own_places(rule, quota, pool, candidates=()).most

    def division(self, quota: Quota) -> Division:
        """Return how *quota* is divided."""
        if quota not in self.divisions:
            self.divisions[quota] = divide(self.facts, quota)
        return self.divisions[quota]

    def _inherited_places(
        self, rule: ClassRule | AwardRule, division: Division, pools: Collection[Pool]
    ) -> _Counts:
        """Return how many places each pool of this award gets from awards that pass on their unused ones."""
        inherited = _Counts(Counter(), Counter())
        is_for_all_blocs = all(pool.bloc is None for pool in pools)
        divides_blocs = bool(division.within)  # into groups or units
        # `unused` names an award, whose id a class may have too.
        inherits = isinstance(rule, AwardRule) or undone("only-awards-inherit-places")
        donors = self.unused.get(rule.id, ()) if inherits else ()
        for donor_division, donor_places in donors:
            is_divided_alike = (
                donor_division.within == division.within
                and donor_division.except_groups == division.except_groups
            )
            # Pool the donor's places across blocs if this quota spans them, and across groups unless it has the same.
            unused = _added_up(donor_places, by_bloc=not is_for_all_blocs, by_name=is_divided_alike)
            for pool in pools:
                whole_bloc = Pool(pool.bloc)
                if is_divided_alike:  # each group, say, gets what the same group left
                    places = _left_to(pool, unused)
                elif divides_blocs:  # any group may get what the bloc left, so none is sure of it
                    places = Bounds(fewest=0, most=_left_to(whole_bloc, unused).most)
                else:  # the bloc gets all that its groups or units left
                    places = _left_to(whole_bloc, unused)
                inherited.fewest[pool] += places.fewest
                inherited.most[pool] += places.most
        return inherited

    def _own_places(
        self, rule: ClassRule | AwardRule, quota: Quota, pool: Pool, candidates: Sequence[Candidate]
    ) -> Bounds:
        """Return the places of one bloc, group or unit, without inherited ones."""
        granted = granted_amounts(self.facts.policy, rule)

        def greatest(amounts: Sequence[Amount]) -> Bounds:
            sizes = [self._places_for(rule, quota, amount, pool, candidates) for amount in amounts]
            return Bounds(max(size.fewest for size in sizes), max(size.most for size in sizes))

        if quota.amount is not None:  # an authority's decision states the whole new quota
            return greatest(granted or [quota.amount])
        # The pool is a unit, and its amount goes by its class, of which several may still be possible.
        classes = self.facts.stored_facts(pool.name, "class")
        cases = [greatest([quota.by_class[fact.name], *granted]) for fact in classes]
        has_sure_class = any(fact.value.low for fact in classes)
        if not has_sure_class:  # it may end up without a class, and then has no places
            cases.append(Bounds(0, 0))
        return Bounds(min(case.fewest for case in cases), max(case.most for case in cases))

    def is_lowered(self, rule: ClassRule | AwardRule, raised: Amount) -> bool:
        """Say whether the *raised* amount gives fewer places than the quota of *rule*, if no class bears on them."""
        quota = rule.quota
        if quota is None or quota.amount is None or quota.within is not None:
            return False
        if quota.of is None or quota.of.kind not in ("units", "ranked", "number"):
            return False
        pools = {self.division(quota).pool_of[unit] for unit in self.facts.results}
        if len(pools) != 1:  # the decision may be meant for the smaller of several blocs
            return False
        (pool,) = pools
        usual = self._places_for(rule, quota, quota.amount, pool, candidates=())
        granted = self._places_for(rule, quota, raised, pool, candidates=())
        return granted.most < usual.fewest

    def _places_for(
        self,
        rule: ClassRule | AwardRule,
        quota: Quota,
        amount: Amount,
        pool: Pool,
        candidates: Sequence[Candidate],
    ) -> Bounds:
        """Return how many places an *amount* comes to in one pool."""
        if amount.percent is None:  # a fixed number of places, such as `at_most: 2`
            count = places_among(quota, amount, 0)
            return Bounds(count, count)
        # With `counted: after`, the base of a class's percentage itself depends on how many get the class.
        if isinstance(rule, ClassRule) and quota.after:
            return self._places_counted_after(rule, quota, amount, pool, candidates)
        base = self._base_size(quota, pool, candidates)
        return Bounds(
            places_among(quota, amount, base.fewest), places_among(quota, amount, base.most)
        )

    def _places_counted_after(
        self,
        rule: ClassRule,
        quota: Quota,
        amount: Amount,
        pool: Pool,
        candidates: Sequence[Candidate],
    ) -> Bounds:
        """Return the places of a class whose base is classes as they end up, such as "20 % of those rated Good".

        Each unit that gets no place moves to the class below, which may change the base. The result is the largest
        number of places that still keeps the percentage.
        """
        assert quota.of is not None
        base_classes = quota.of.names
        below = self.facts.policy.below(rule)

        # One more place never raises the share by more than one, so if some number fits, all smaller ones do.
        def fits(candidate_count: int, in_other_classes: int, places: int) -> bool:
            """Say whether so many *places* keep the percentage, once the other candidates have moved down."""
            base = in_other_classes
            if below in base_classes:
                base += max(candidate_count - places, 0)
            if rule.id in base_classes:
                base += places
            return places <= places_among(quota, amount, base)

        # The fewest places count only the sure candidates and members, and the most count all possible ones.
        other_classes = tuple(name for name in base_classes if name != rule.id)
        before_own_cut = self.cut_above.get(rule.id, self.uncut)
        others = self._count_members(before_own_cut, "class", other_classes, quota, pool)
        sure_count = sum(candidate.sure for candidate in candidates)
        fewest = _largest_that_fits(partial(fits, sure_count, others.fewest), len(candidates))
        most = _largest_that_fits(partial(fits, len(candidates), others.most), len(candidates))
        if sure_count < len(candidates) and undone("late-unit-leaves-sure-places"):
            fewest = 0  # old records promised no place while any candidate was undecided
        limit = self.most_that_fit.get((rule.id, pool), Bounds(fewest, most))
        return Bounds(min(fewest, limit.fewest), min(most, limit.most))

    def fit_to_base(self, rule: ClassRule, trial: Facts) -> bool:
        """Lower the places of a class wherever a *trial* of all classes gave too many; say whether any were lowered.

        `_places_counted_after` takes each unit that moves down for a member of the class below, which it may miss.
        """
        quota = rule.quota
        assert quota is not None
        assert quota.of is not None
        assert quota.amount is not None
        amounts = granted_amounts(self.facts.policy, rule) or [quota.amount]
        gain_per_cut = 0 if rule.id in quota.of.names else 1

        def fits(given: int, base: int, places: int) -> bool:
            """Say whether so many *places* keep the percentage, if all who lose theirs get the class below."""
            base += (given - places) * gain_per_cut
            return any(places <= places_among(quota, amount, base) for amount in amounts)

        before = dict(self.most_that_fit)
        self.counted.clear()  # they are those of the last trial
        for pool in {self.division(quota).pool_of[unit] for unit in self.facts.results}:
            given = self._count_members(trial, "class", [rule.id], quota, pool).fewest
            base = self._count_members(trial, "class", quota.of.names, quota, pool)
            limit = list(before.get((rule.id, pool), Bounds(len(trial.units), len(trial.units))))
            # The fewest places go by the sure members of the base, and the most by all possible ones.
            for end, members in enumerate(base):
                if not fits(given, members, given):
                    fitting = _largest_that_fits(partial(fits, given, members), given)
                    limit[end] = min(limit[end], fitting)
                    self.most_that_fit[rule.id, pool] = Bounds(*limit)
        return self.most_that_fit != before

    def _count_members(
        self, facts: Facts, what: str, names: Iterable[str], quota: Quota, pool: Pool
    ) -> Bounds:
        """Return how many in *pool* have one of the classes, awards or groups *names*; *what* says which sort."""
        # All pools are counted at once and kept, apart for the real facts and for those without class quotas.
        key = quota, facts is self.uncut, what, tuple(names)
        if key not in self.counted:
            pool_of = self.division(quota).pool_of
            counts = _Counts(Counter(), Counter())
            for who, recorded in facts.recorded.get(what, {}).items():
                # A fact may hold if the high end of its value is 1, and surely holds if the low end is.
                possible = [fact for fact in recorded if fact.name in names and fact.value.high]
                # A unit with nothing to assess may be listed in a group, but does not make it larger.
                if possible and not (what == "group" and who in facts.numbers.unassessed_units):
                    counts.fewest[pool_of[who]] += any(fact.value.low for fact in possible)
                    counts.most[pool_of[who]] += 1
            self.counted[key] = counts
        return self.counted[key].of(pool)

    def _base_size(self, quota: Quota, pool: Pool, candidates: Sequence[Candidate]) -> Bounds:
        """Return the size, in one pool, of what a quota's percentage is taken of."""
        base = quota.of
        assert base is not None
        match base.kind:
            case "number":
                return Bounds(base.number, base.number)
            case "candidates":
                return Bounds(sum(candidate.sure for candidate in candidates), len(candidates))
            case "class" | "award" | "group" as what:
                # Without `counted: after`, a class counts as it is before quotas move anybody down.
                facts = self.uncut if what == "class" and not quota.after else self.facts
                return self._count_members(facts, what, base.names, quota, pool)
        # Any other base, such as the ranked units, is known exactly. It is counted once for all pools.
        key = quota, base
        if key not in self.counted:
            sizes = self._count_known_base(quota, base)
            self.counted[key] = _Counts(fewest=sizes, most=sizes)
        return self.counted[key].of(pool)

    def _count_known_base(self, quota: Quota, base: Base) -> Counter[Pool]:
        """Return the size in each pool of a base that no decision bears on, such as the ranked units."""
        year = self.facts.policy.year
        results = self.facts.results
        members = {
            "units": results,
            "ranked": [unit for unit in results if results[unit].position.best is not None],
            "people": [person.person for person in year.people],
            "registered": [
                who for award in base.names for who in (year.registered or {}).get(award, ())
            ],
            "staff": year.staff,  # each unit's number of staff
        }[base.kind]
        pool_of = self.division(quota).pool_of
        sizes = Counter[Pool]()
        # Units with nothing to assess do not count. For `staff` a unit adds its number of staff, and else 1.
        for who in set(members) - self.facts.numbers.unassessed_units:
            sizes[pool_of[who]] += year.staff[who] if base.kind == "staff" else 1
        return sizes

    def _list_positions(self, rule: ClassRule | AwardRule) -> Mapping[str, int | None]:
        """Return each unit's or person's position for a quota that is filled in the order of a list.

        The list is of those proposed for the award, or else of those registered. Without either, the standings serve
        as the list. A position is then None while the unit's bloc has undecided ranks, since that order may change.
        """
        year = self.facts.policy.year
        listed = (year.proposed or {}).get(rule.id) or (year.registered or {}).get(rule.id)
        in_order = dict.fromkeys(listed or self.facts.units)
        positions = {who: position for position, who in enumerate(in_order)}
        # Old records took the order of the standings as it stood, even with undecided ranks.
        if listed or undone("listed-order-waits"):
            return positions
        results = self.facts.standings.results
        if not undone("each-gets-their-due"):
            # Equals share a position, so that the quota's `ties` decides. Units without a rank come last.
            ranks = {result.unit: result.rank or len(positions) + 1 for result in results}
            positions = {who: ranks[unit] for who, unit in self.facts.units.items()}
        # An open rank is None but has a best case; a unit that is not ranked has neither.
        open_blocs = {
            result.card.bloc for result in results if result.rank is None and result.position.best
        }
        waiting = {result.unit: None for result in results if result.card.bloc in open_blocs}
        return positions | waiting

    def _sort_key(self, quota: Quota, who: str, listed: Mapping[str, int | None]) -> Interval:
        """Return the sort key of *who* in a quota. A greater key comes first, so ranks and positions are negated."""
        policy = self.facts.policy
        result = self.facts.results[self.facts.units[who]]  # for a person, that of their unit
        match quota.order:
            case Order.LISTED:
                position = listed.get(who, len(listed))  # those not on the list come last
                return UNKNOWN if position is None else Interval.point(Fraction(-position))
            case Order.VOTES:
                ballot_result = policy.year.ballots.get(quota.ballot or "")
                if ballot_result is None:  # the ballot has not been held yet
                    return UNKNOWN
                stated = self._passed_without_count(quota)
                if stated is not None:
                    return Interval.point(Fraction(1 if who in stated else 0))
                return Interval.point(Fraction((ballot_result.votes or {}).get(who, 0)))
            case Order.POINTS:
                return result.card.total if policy.rounded else result.card.unrounded
            case Order.RANK:
                # Moving up after a withdrawal changes nobody's order, so the standings' ranks serve.
                best, worst = result.position.best, result.position.worst
                if best is None or worst is None:  # the unit is not ranked
                    return BEHIND_ALL_RANKS
                return Interval.of(-worst, -best)


def _explain(reason: str, remedy: str, *places: int) -> tuple[Phrase, Phrase]:
    return phrase(reason, *places), phrase(remedy, *places)


def _place_without_quota(entrants: Sequence[str], meets: Truth) -> list[Placed]:
    """Give a place to all who meet the conditions, and leave it open for those who still may."""
    if_sure = partial(_explain, reason="no_quota", remedy="no_quota")
    if_open = partial(_explain, reason="conditions_open", remedy="all_evidence")
    return [
        Placed(who, meets.state(who), if_sure if who in meets.sure else if_open)
        for who in entrants
        if who in meets.possible
    ]


def _leave_open(candidates: Sequence[Candidate], reason: str, remedy: str) -> list[Placed]:
    """Leave all *candidates* undecided; *reason* and *remedy* are keys of the catalogue."""
    explain = partial(_explain, reason, remedy)
    return [Placed(candidate.who, State.OPEN, explain) for candidate in candidates]


def _select_beyond_the_stated(
    candidates: Sequence[Candidate], places: Bounds, stated: Collection[str]
) -> tuple[Placed, ...]:
    """Fill more *places* than a ballot without a valid count has *stated* winners.

    The votes of the others are unknown, not equal. So they wait, whatever the quota says of ties.
    """
    explain = partial(_explain, "no_count" if stated else "void_count", "count_needed", places.most)
    selected = []
    for placed in select(candidates, places.fewest, places.most, Ties.UNDECIDED):
        competes = placed.who not in stated and len(candidates) > places.fewest
        waits_for_count = competes and placed.state is State.OPEN
        selected.append(evolve(placed, explain=explain) if waits_for_count else placed)
    return tuple(selected)


def _refuse_if_open(placed: Placed, places: int) -> Placed:
    """Turn an undecided candidate into a refused one; return a decided one unchanged."""
    if placed.state is not State.OPEN:
        return placed
    explain = partial(_explain, "out_of_reach", "be_first", places)
    return Placed(placed.who, State.REFUSED, explain)


def _added_up(left: Mapping[Pool, Bounds], *, by_bloc: bool, by_name: bool) -> _Counts:
    """Add up unused places, keeping apart the blocs if *by_bloc*, and the groups or units if *by_name*."""
    sums = _Counts(Counter(), Counter())
    for pool, places in left.items():
        bloc = pool.bloc if by_bloc else None
        name = pool.name if by_name else ""
        key = Pool(bloc, name)
        sums.fewest[key] += places.fewest
        sums.most[key] += places.most
    return sums


def _left_to(pool: Pool, unused: _Counts) -> Bounds:
    """Return the *unused* places of *pool*. What a quota for all blocs left may also go to it, but need not."""
    own = unused.of(pool)
    if pool.bloc is None:  # it spans all blocs itself
        return own
    of_all_blocs = unused.of(Pool(bloc=None, name=pool.name))
    return Bounds(own.fewest, own.most + of_all_blocs.most)


def _largest_that_fits(fits: Callable[[int], bool], limit: int) -> int:
    """Return the largest number from 1 to *limit* that *fits*, or 0; all below such a number must fit too."""
    # Bisection finds how many numbers come before the first that is too large.
    return bisect_left(range(1, limit + 1), 1, key=lambda number: 0 if fits(number) else 1)


def _places_left(places: Bounds, selected: Sequence[Placed]) -> Bounds:
    """Return the unused places: the fewest if every undecided candidate gets one, the most if none does."""
    states = Counter(placed.state for placed in selected)
    fewest = places.fewest - states[State.GIVEN] - states[State.OPEN]
    most = places.most - states[State.GIVEN]
    return Bounds(max(0, fewest), max(0, most))


def places_among(quota: Quota, amount: Amount, count: int) -> int:
    """Return how many places an *amount* comes to, if its base has *count* members."""
    if amount.percent is None:
        return max(amount.at_most or 0, quota.at_least)
    assert quota.rounding is not None
    return max(int(round_exact(amount.percent * count / 100, 0, quota.rounding)), quota.at_least)
