"""The awards of earlier years, under the ids that they and their holders have in this one."""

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
        """The policy here; a year without one only passes history on."""
        return self.bloc.awards or Policy(self.bloc.covenant.id, rounded=True)

    def awards(self) -> tuple[EarlierAward, ...]:
        """Return all earlier awards, and report where their titles and ids disagree."""
        policy = self.policy
        extracts = self.bloc.links.extracts
        asked = {
            condition.award for condition in conditions_of(policy) if isinstance(condition, Held)
        }
        titles = _undated({rule.id: rule.title for rule in policy.decisions})
        theirs = {source: _undated(extracts[source].awards) for source in self.shape.earlier}
        found = {
            name for there in theirs.values() for name in ids_with_agreeing_titles(titles, there)
        }
        known = {earlier.award for earlier in policy.year.earlier or ()}
        history: list[EarlierAward] = []
        for source, there in theirs.items():
            pairing = pair_by_id_and_title(titles, there, found_elsewhere=found)
            pairing.report(source, PATH, self.problems, only=asked)
            known.update(pairing.pairs, there.keys() - titles.keys())
            history += self._of_source(source, pairing, asked)
            self._report_uninherited(source, pairing, asked)
        if all(theirs.values()):  # the records of earlier releases do not list awards
            names = ", ".join(dict.fromkeys(name for there in theirs.values() for name in there))
            for name in sorted((asked & titles.keys()) - known):
                self.problems.add(UNKNOWN_EARLIER_AWARD, PATH, key=True, name=name, names=names)
        return tuple(dict.fromkeys(history))

    def _of_source(self, source: str, awards: Pairing, asked: set[str]) -> Iterator[EarlierAward]:
        extract = self.bloc.links.extracts[source]
        counterparts = self.successions[source].counterparts
        people = pair_by_id_and_title(
            {person.person: person.title for person in self.policy.year.people}, extract.people
        )
        holders = {held.who for held in extract.history}
        awarded = {person for person, name in people.pairs.items() if name in holders}
        people.report(source, PATH, self.problems, only=awarded if asked else ())

        heirs = defaultdict(list)
        for unit, names in counterparts.items():
            for name in names:
                heirs[name].append(unit)
        for person, name in people.pairs.items():
            heirs[name].append(person)
        # These ids stand for somebody else here, so that what they held there is not theirs.
        reused = {*counterparts, *people.pairs, *(people.here.keys() & extract.people.keys())}
        reused |= self.successions[source].pairing.here.keys() & extract.units.keys()
        if undone("linked-by-title"):
            reused = set(self.shape.sources[source].match)

        ids_here = {there: here for here, there in awards.pairs.items()}
        for held in extract.history:
            if held.who in heirs:
                holders_here = heirs[held.who]
            elif held.who in reused:
                continue
            else:
                holders_here = [held.who]  # they may come back
            for award in _ids_of_award(held.award, ids_here, awards):
                yield from (evolve(held, who=who, award=award) for who in holders_here)

    def _report_uninherited(self, source: str, awards: Pairing, asked: set[str]) -> None:
        """Name the awards of a unit that another one absorbed; whether they pass on is for `match` to say."""
        table = self.successions[source]
        wanted = {awards.pairs.get(name, name) for name in asked}
        history = self.bloc.links.extracts[source].history
        holders = {held.who for held in history if held.award in wanted}
        for unit, formers in table.formers.items():
            absorbed = sorted(holders.intersection(formers.values()))
            if absorbed and unit in table.pairing.pairs:
                own = table.pairing.pairs[unit]
                self.problems.add(
                    NOT_INHERITED, PATH, key=True, unit=unit, own=own, formers=", ".join(absorbed)
                )


def conditions_of(policy: Policy) -> Iterator[Condition]:
    """Yield every condition of *policy*, with those inside others."""
    for rules in (policy.decisions, policy.vetoes, policy.conditions, policy.unclassified):
        for rule in rules:
            for condition in rule.when:
                yield from walk_condition(condition)


def _ids_of_award(award: str, ids_here: Mapping[str, str], awards: Pairing) -> Iterator[str]:
    """Yield what an earlier award is called here; its old id still serves unless another award has it."""
    if award in ids_here:
        yield ids_here[award]
    if award not in awards.here or award not in awards.there:
        yield award


def _undated(titles: Titles) -> Titles:
    """Return *titles* without years: `Khối trưởng năm 2026` is the same office as that of 2025."""
    return {name: Text.same(_YEAR.sub("…", title.vi)) for name, title in titles.items()}
