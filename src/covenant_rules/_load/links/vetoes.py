"""Carries vetoes across links: a unit that its own bloc bars from awards stays barred where its rank is taken.

A source may say `vetoes: true` or `false`; otherwise its use decides.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from attrs import frozen

from covenant_rules._common.language import Text, word
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._engine.awards.evaluate import VETOED, Evaluator
from covenant_rules._engine.awards.facts import MAYBE, YES, Facts
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.links import LinkedValue
from covenant_rules._engine.model.conditions import AnyOf, Marked
from covenant_rules._engine.model.links import Links, Source, Take
from covenant_rules._engine.model.policy import ALL
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.links.extraction import empty_policy
from covenant_rules._load.links.meaning import is_earlier_year
from covenant_rules._load.links.structuring import ALL_UNITS, links_of
from covenant_rules._load.links.succession import Succession, abbreviated_list

VETO_NOT_CARRIED = "E494"


def needs_vetoes(shape: Links, source: str) -> bool:
    """Say whether it can matter here whom *source* bars from awards."""
    if undone("vetoes-follow-links"):  # a record from before that fix, when no veto was carried
        return False
    stated = shape.sources[source].vetoes
    if stated is not None:
        return stated
    return gives_units_or_places(shape, source) or _gives_points(shape, source)


def gives_units_or_places(shape: Links, source: str) -> bool:
    """Say whether the units of *source* take part here, or are chosen by their place there."""
    return source in shape.units or _gives_places(shape, source)


def _gives_places(shape: Links, source: str) -> bool:
    """Say whether a link takes ranks from *source*, or fills a group by its points."""
    return any(
        link.take is Take.RANK or (section == "groups" and link.take in (Take.POINTS, Take.PERCENT))
        for (section, _), link in links_of(shape)
        if source in link.from_
    )


def _gives_points(shape: Links, source: str) -> bool:
    """Say whether a measure takes its figure from the totals of *source*."""
    return any(
        source in link.from_ and link.take in (Take.POINTS, Take.PERCENT) and not link.of
        for link in shape.figures.values()
    )


def barred_units(standings: Standings, *, take_part: bool) -> dict[str, LinkedValue]:
    """Return the units that are barred from all awards (YES) or may be (MAYBE), each with its reasons.

    There are three grounds: a veto that `awards.yaml` defines, a veto line of the covenant (the fact "struck"), and
    the fact "barred", for a unit that is withdrawn, disqualified, not classified, or barred in a linked bloc.
    A unit that was merged away has done no wrong, so it is barred only where the units themselves *take_part*.
    """
    policy = standings.bloc.awards or empty_policy(standings.covenant)
    facts = Facts.of(policy, standings, with_mergers=take_part)
    evaluator = Evaluator(facts)
    is_excluded = Marked("barred", (ALL,))
    # A truth has the units for which a condition surely holds, and those for which it possibly does.
    barred = evaluator.truth(AnyOf((VETOED, is_excluded)))  # `VETOED` is either kind of veto
    vetoes = {veto.title: evaluator.truth(Marked("veto", (veto.id,))) for veto in policy.vetoes}
    units = {}
    for unit in sorted(barred.possible - facts.numbers.idle_units):
        reasons = [title for title, truth in vetoes.items() if unit in truth.possible]
        reasons += [fact.says for fact in facts.stored_facts(unit, "struck")]
        reasons += [fact.says for fact in facts.stored_facts(unit, "barred") if fact.name == ALL]
        units[unit] = LinkedValue(YES if unit in barred.sure else MAYBE, Text.joined("; ", reasons))
    return units


def same_units(source: Source, succession: Succession) -> Iterator[tuple[str, str]]:
    """Yield each unit here that is one unit of *source*, with its id there.

    An agency that takes the results of several units, or of `all`, does not answer for the conduct of one of them.
    """
    for unit, units_there in succession.counterparts.items():
        if len(units_there) == 1 and source.match.get(unit) != ALL_UNITS:
            yield unit, units_there[0]


@frozen
class Vetoes:
    """Decides which vetoes of its sources count in *bloc*."""

    bloc: Bloc
    shape: Links
    successions: Mapping[str, Succession]
    problems: Problems

    def barred_here(self) -> dict[str, LinkedValue]:
        """Return the units that a source bars here too, and refuse other vetoes that may or may not count."""
        barred: dict[str, LinkedValue] = {}
        for source, extract in self.bloc.links.extracts.items():
            bars = dict(self._bars_in(source))
            if self.count_from(source):
                for unit, bar in bars.items():
                    if unit not in barred or bar.value == YES:  # a certain bar beats a possible one
                        origin = word("links.barred_in").filled(extract.label, bar.origin)
                        barred[unit] = LinkedValue(bar.value, origin)
            elif self._may_be_meant_to_carry(source):
                self._refuse_unsaid(
                    source, [unit for unit, bar in bars.items() if bar.value == YES]
                )
        return barred

    def _bars_in(self, source: str) -> Iterator[tuple[str, LinkedValue]]:
        """Yield each unit here that *source* bars, with whether that is certain and why."""
        barred = self.bloc.links.extracts[source].barred
        for unit, unit_there in same_units(self.shape.sources[source], self.successions[source]):
            if unit_there in barred:
                yield unit, barred[unit_there]

    def count_from(self, source: str) -> bool:
        """Say whether a unit that *source* bars is barred here too."""
        stated = self.shape.sources[source].vetoes
        if stated is not None:
            return stated
        if source in self.shape.earlier:  # a veto holds for its own year
            return False
        if source in self.shape.units:  # its units take part here
            return True
        # A unit that is chosen here by its place there must not escape a veto of the same year.
        return _gives_places(self.shape, source) and not self._is_earlier(source)

    def _may_be_meant_to_carry(self, source: str) -> bool:
        """Say whether the vetoes of *source* have two readings: there are awards here, and it does not say `vetoes`.

        Points that are taken may be those of a bloc, whose vetoes should count, or those of a mere campaign.
        """
        policy = self.bloc.awards
        if policy is None or not policy.awards or self.shape.sources[source].vetoes is not None:
            return False
        return gives_units_or_places(self.shape, source) or not self._is_earlier(source)

    def _is_earlier(self, source: str) -> bool:
        return is_earlier_year(self.bloc.links.extracts[source], self.bloc.covenant)

    def _refuse_unsaid(self, source: str, units: list[str]) -> None:
        if units:
            path = ("sources", source)
            self.problems.add(
                VETO_NOT_CARRIED, path, key=True, source=source, units=abbreviated_list(units)
            )
