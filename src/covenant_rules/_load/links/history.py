"""Translates the awards of earlier years to the ids that they and their holders have in this year.

A condition may ask for them, such as "had the flag two years running". `links.yaml` lists those years under `earlier`.
A `Pairing` of awards or people has `pairs`, which give the id there for an id here. A `Succession` does so for units.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping

from attrs import evolve, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.links import EarlierAward
from covenant_rules._engine.model.conditions import Held
from covenant_rules._engine.model.links import Links
from covenant_rules._engine.model.policy import Policy, conditions_of, earlier_awards_meant
from covenant_rules._load.links.extraction import empty_policy
from covenant_rules._load.links.succession import (
    Pairing,
    Succession,
    Titles,
    ids_with_agreeing_titles,
    pair_by_id_and_title,
)

NOT_INHERITED = "E488"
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
        return self.bloc.awards or empty_policy(self.bloc.covenant)

    def awards(self) -> tuple[EarlierAward, ...]:
        """Return the awards of all earlier years, under the ids that they and their holders have in this year.

        It also warns where a condition, such as "had the flag last year", may miss an award because an id has
        changed.
        """
        # The awards whose earlier holders some condition asks for. Only these are worth a warning.
        conditions = conditions_of(self.policy)
        queried = {
            award
            for condition in conditions
            if isinstance(condition, Held)
            for award in earlier_awards_meant(self.policy, condition.award)
        }
        pairings = self._pair_awards()
        history: list[EarlierAward] = []
        for source, pairing in pairings.items():
            pairing.report(source, PATH, self.problems, only=queried)
            history += self._awards_from(source, pairing, queried)
            self._report_uninherited(source, pairing, queried)
        self._report_unknown(queried, pairings.values())
        return tuple(dict.fromkeys(history))

    def _pair_awards(self) -> dict[str, Pairing]:
        """Return for each earlier year which of its awards are which of this year's, by their ids and titles."""
        extracts = self.bloc.links.extracts
        titles_here = _without_years({rule.id: rule.title for rule in self.policy.decisions})
        titles_by_source = {
            source: _without_years(extracts[source].awards) for source in self.shape.earlier
        }
        # Say this is 2026, and 2024 has our `flag` under the same id and title. If 2025 has no `flag`, but a `banner`
        # with that title, then that is another award, and is not paired with ours.
        unchanged = {
            award
            for titles_there in titles_by_source.values()
            for award in ids_with_agreeing_titles(titles_here, titles_there)
        }
        return {
            source: pair_by_id_and_title(titles_here, titles_there, found_elsewhere=unchanged)
            for source, titles_there in titles_by_source.items()
        }

    def _report_unknown(self, queried: set[str], pairings: Collection[Pairing]) -> None:
        """Warn of each *queried* award of this year that no earlier year knows, since its condition finds no holder."""
        if not all(pairing.there for pairing in pairings):
            return  # the records of earlier releases do not list their awards
        awards_here = {rule.id for rule in self.policy.decisions}
        in_sources = {award for pairing in pairings for award in pairing.pairs}
        in_facts = {fact.award for fact in self.policy.year.earlier or ()}
        awards_there = dict.fromkeys(award for pairing in pairings for award in pairing.there)
        names = ", ".join(awards_there)
        for name in sorted((queried & awards_here) - in_sources - in_facts):
            self.problems.add(UNKNOWN_EARLIER_AWARD, PATH, key=True, name=name, names=names)

    def _awards_from(
        self, source: str, awards: Pairing, queried: set[str]
    ) -> Iterator[EarlierAward]:
        """Yield who had which award according to one earlier year, under this year's ids for both.

        *awards* pairs this year's awards with that year's. *queried* are those that some condition asks about.
        """
        extract = self.bloc.links.extracts[source]
        counterparts = self.successions[source].counterparts
        # A holder whose id or name has changed is worth a warning only if some condition asks about earlier awards.
        people = self._pair_people(source, warns_of_changes=bool(queried))
        heirs = _heirs(counterparts, people)
        ids_in_use = self._ids_in_use(source, people)

        # Hand each earlier award to whoever stands for its holder now.
        award_ids_here = {there: here for here, there in awards.pairs.items()}
        for earlier in extract.history:
            if earlier.who in heirs:  # the holder goes on, perhaps under another id
                holders = heirs[earlier.who]
            elif earlier.who in ids_in_use:
                continue  # the holder has no heir, and its id now means somebody else
            else:
                holders = [earlier.who]  # absent this year, but they may come back
            # A renamed award is handed on under its new id, and under the old one while that is free.
            for award in _ids_of_award(earlier.award, award_ids_here, awards):
                yield from (evolve(earlier, who=who, award=award) for who in holders)

    def _ids_in_use(self, source: str, people: Pairing) -> set[str]:
        """Return the ids of the units and people here who have a counterpart in *source*, or whose id it has too.

        A holder that nobody stands for any more must not keep its awards under such an id. If An Bình was unit `1` and
        has ended, and `1` is now Cẩm Sơn, then Cẩm Sơn would get An Bình's flag.
        """
        if undone("linked-by-title"):  # a record from before that fix, which paired by id alone
            return set(self.shape.sources[source].match)
        extract = self.bloc.links.extracts[source]
        succession = self.successions[source]
        with_counterpart = {*succession.counterparts, *people.pairs}
        people_with_same_id = people.here.keys() & extract.people.keys()
        units_with_same_id = succession.pairing.here.keys() & extract.units.keys()
        return with_counterpart | people_with_same_id | units_with_same_id

    def _pair_people(self, source: str, *, warns_of_changes: bool) -> Pairing:
        """Pair the people here with those of *source*; optionally warn of award holders whose id or name changed."""
        extract = self.bloc.links.extracts[source]
        titles_here = {person.person: person.title for person in self.policy.year.people}
        people = pair_by_id_and_title(titles_here, extract.people)
        holders_there = {earlier.who for earlier in extract.history}
        holders_here = {here for here, there in people.pairs.items() if there in holders_there}
        people.report(source, PATH, self.problems, only=holders_here if warns_of_changes else ())
        return people

    def _report_uninherited(self, source: str, awards: Pairing, queried: set[str]) -> None:
        """Refuse a unit that absorbed others that had a *queried* award, unless `match` says what it inherits."""
        succession = self.successions[source]
        queried_there = {awards.pairs.get(award, award) for award in queried}
        history = self.bloc.links.extracts[source].history
        holders = {earlier.who for earlier in history if earlier.award in queried_there}
        for unit in succession.absorbed:
            absorbed_holders = sorted(holders.intersection(succession.absorbed_by(unit)))
            # A unit that was paired by its id or title inherits from its earlier self alone. One that `match` lists
            # has no pair, and is not refused, since the file says from whom it inherits.
            own_id = succession.pairing.pairs.get(unit)
            if absorbed_holders and own_id is not None:
                self.problems.add(
                    NOT_INHERITED,
                    PATH,
                    key=True,
                    unit=unit,
                    own=own_id,
                    formers=", ".join(absorbed_holders),
                )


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
