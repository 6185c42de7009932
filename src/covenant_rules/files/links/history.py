"""Translates the awards of earlier years to the ids that they and their holders have in this year.

A condition may ask for them, such as "had the flag two years running". The earlier years are the *sources* that
`links.yaml` lists under `earlier`. *Here* is this year, and *there* is a source. A `Pairing` says which awards or
people here are which there: its `pairs` give, for an id here, the id there. A `Succession` says so for units.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping

from attrs import evolve, frozen

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.links import EarlierAward
from covenant_rules.compiler.documents.problems import Problems
from covenant_rules.files.links.succession import (
    Pairing,
    Succession,
    Titles,
    ids_with_agreeing_titles,
    pair_by_id_and_title,
)
from covenant_rules.model.conditions import Condition, Held, walk_condition
from covenant_rules.model.links import Links
from covenant_rules.model.policy import Policy
from covenant_rules.text.language import Text
from covenant_rules.text.semantics import undone

NOT_INHERITED = "W488"
UNKNOWN_EARLIER_AWARD = "W489"

PATH = ("earlier",)
_YEAR = re.compile(r"\b(?:19|20)\d\d\b")


@frozen
class History:
    """Hands the awards that the sources under `earlier` know to the units and people of *bloc*."""

    bloc: Bloc
    shape: Links
    successions: Mapping[str, Succession]
    problems: Problems

    @property
    def policy(self) -> Policy:
        """The classes and awards here; empty for a year without any, which only passes history on."""
        return self.bloc.awards or Policy(self.bloc.covenant.id, rounded=True)

    def awards(self) -> tuple[EarlierAward, ...]:
        """Return the awards of all earlier years, under the ids that they and their holders have in this year.

        It also warns where a condition, such as "had the flag last year", may miss an award because an id has
        changed.
        """
        policy = self.policy
        extracts = self.bloc.links.extracts
        # The awards whose earlier holders some condition asks for. Only these are worth a warning.
        queried = {
            condition.award for condition in conditions_of(policy) if isinstance(condition, Held)
        }
        # Awards are recognised across years by id and title.
        titles_here = _without_years({rule.id: rule.title for rule in policy.decisions})
        titles_by_source = {
            source: _without_years(extracts[source].awards) for source in self.shape.earlier
        }
        # An award that one year has under the same id and title is not paired with a namesake in another year.
        same_in_some_source = {
            award
            for titles_there in titles_by_source.values()
            for award in ids_with_agreeing_titles(titles_here, titles_there)
        }

        # Translate each source's history, and collect the awards that some earlier year, or a typed fact, knows.
        known_earlier = {typed.award for typed in policy.year.earlier or ()}
        history: list[EarlierAward] = []
        for source, titles_there in titles_by_source.items():
            pairing = pair_by_id_and_title(
                titles_here, titles_there, found_elsewhere=same_in_some_source
            )
            pairing.report(source, PATH, self.problems, only=queried)
            known_earlier.update(pairing.pairs, titles_there.keys() - titles_here.keys())
            history += self._awards_from(source, pairing, queried)
            self._report_uninherited(source, pairing, queried)
        # A condition on an award that no earlier year knows finds no holder, which is likely a mistake.
        self._report_unknown((queried & titles_here.keys()) - known_earlier, titles_by_source)
        return tuple(dict.fromkeys(history))

    def _report_unknown(self, awards: set[str], titles_by_source: Mapping[str, Titles]) -> None:
        """Warn that no earlier year knows these *awards*, and list those that the sources do know."""
        if not all(titles_by_source.values()):
            return  # the records of earlier releases do not list their awards
        known = dict.fromkeys(name for titles in titles_by_source.values() for name in titles)
        names = ", ".join(known)
        for name in sorted(awards):
            self.problems.add(UNKNOWN_EARLIER_AWARD, PATH, key=True, name=name, names=names)

    def _awards_from(
        self, source: str, awards: Pairing, queried: set[str]
    ) -> Iterator[EarlierAward]:
        """Yield who had which award according to one earlier year, under this year's ids for both.

        *awards* pairs this year's awards with that year's. *queried* are those that some condition asks about.
        """
        extract = self.bloc.links.extracts[source]
        counterparts = self.successions[source].counterparts
        people = self._pair_people(source, reports_holders=bool(queried))

        heirs = _heirs(counterparts, people)
        reused_ids = self._reused_ids(source, people)

        # Hand each earlier award to whoever stands for its holder now.
        award_ids_here = {there: here for here, there in awards.pairs.items()}
        for earlier in extract.history:
            if earlier.who in heirs:  # the holder goes on, perhaps under another id
                holders = heirs[earlier.who]
            elif earlier.who in reused_ids:
                continue
            else:
                holders = [earlier.who]  # absent this year, but they may come back
            for award in _ids_of_award(earlier.award, award_ids_here, awards):
                yield from (evolve(earlier, who=who, award=award) for who in holders)

    def _reused_ids(self, source: str, people: Pairing) -> set[str]:
        """Return the ids that stand for somebody else here, so that what they held in *source* is not theirs."""
        if undone("linked-by-title"):  # a record from before that fix, which paired by id alone
            return set(self.shape.sources[source].match)
        extract = self.bloc.links.extracts[source]
        succession = self.successions[source]
        people_in_both = people.here.keys() & extract.people.keys()
        units_in_both = succession.pairing.here.keys() & extract.units.keys()
        return {*succession.counterparts, *people.pairs, *people_in_both, *units_in_both}

    def _pair_people(self, source: str, *, reports_holders: bool) -> Pairing:
        """Pair the people here with those of *source*; optionally warn of award holders whose id or name changed."""
        extract = self.bloc.links.extracts[source]
        titles_here = {person.person: person.title for person in self.policy.year.people}
        people = pair_by_id_and_title(titles_here, extract.people)
        holders_there = {earlier.who for earlier in extract.history}
        holders_here = {here for here, there in people.pairs.items() if there in holders_there}
        people.report(source, PATH, self.problems, only=holders_here if reports_holders else ())
        return people

    def _report_uninherited(self, source: str, awards: Pairing, queried: set[str]) -> None:
        """Warn where a unit absorbed others that had a *queried* award, since it inherits only what `match` says."""
        succession = self.successions[source]
        queried_there = {awards.pairs.get(award, award) for award in queried}
        history = self.bloc.links.extracts[source].history
        holders = {earlier.who for earlier in history if earlier.award in queried_there}
        for unit, formers in succession.formers.items():
            absorbed = sorted(holders.intersection(formers.values()))
            # A paired unit existed there too, and `match` says nothing of it.
            if absorbed and unit in succession.pairing.pairs:
                own_id = succession.pairing.pairs[unit]
                self.problems.add(
                    NOT_INHERITED,
                    PATH,
                    key=True,
                    unit=unit,
                    own=own_id,
                    formers=", ".join(absorbed),
                )


def conditions_of(policy: Policy) -> Iterator[Condition]:
    """Yield every condition of *policy*, with those inside others."""
    for rules in (policy.decisions, policy.vetoes, policy.conditions, policy.unclassified):
        for rule in rules:
            for condition in rule.when:
                yield from walk_condition(condition)


def _heirs(counterparts: Mapping[str, tuple[str, ...]], people: Pairing) -> dict[str, list[str]]:
    """Return for each id in an earlier year the units or people of this year that get its awards."""
    heirs = defaultdict(list)
    for unit, units_there in counterparts.items():
        for unit_there in units_there:
            heirs[unit_there].append(unit)
    for person, person_there in people.pairs.items():
        heirs[person_there].append(person)
    return heirs


def _ids_of_award(award: str, ids_here: Mapping[str, str], awards: Pairing) -> Iterator[str]:
    """Yield what an earlier award is called here; its old id still serves unless another award has it."""
    if award in ids_here:
        yield ids_here[award]
    if award not in awards.here or award not in awards.there:
        yield award


def _without_years(titles: Titles) -> Titles:
    """Return *titles* without years: `Khối trưởng năm 2026` (head of the bloc) is the same office as in 2025."""
    return {name: Text.same(_YEAR.sub("…", title.vi)) for name, title in titles.items()}
