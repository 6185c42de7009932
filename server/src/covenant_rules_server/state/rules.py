"""The rules of a year as the library reads them, without any figure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from copy import deepcopy
from functools import cached_property
from typing import Any

import covenant_rules as cr
from attrs import evolve, field, frozen
from covenant_rules import model

from covenant_rules_server.models import Round, Sheet, Texts, Votes
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.failed_records import FailedRecord, load_without
from covenant_rules_server.wording import MEASURE, both_languages, printed_number

PARTS = ("covenant", "registrations", "awards", "links")
THIS_YEAR = (".", "./", ".\\")
UNKNOWN_LINKED_MEASURE = "E461"
# For a section of facts, the key of the rules that says whether the units below move up.
MOVING_KEYS = {"withdrawn": "withdrawal", "disqualified": "disqualification"}
MOVE_UP = "move_up"
HALF_YEAR = "half-year"  # the library's name for the stage of a mid-year review


@frozen(eq=False)
class Rules:
    """A covenant with its units and awards. It is compared by identity, so that it is a cheap key of caches.

    Attributes:
        failed: the sources whose records do not verify; *bloc* takes nothing from them.
        suspended: the links of the figures that would come from these.
    """

    bloc: cr.Bloc
    sources: Mapping[str, str]
    failed: Mapping[str, FailedRecord] = field(factory=dict)
    suspended: Mapping[str, model.Link] = field(factory=dict)

    @cached_property
    def source_labels(self) -> dict[str, cr.Text]:
        """How a reader knows each source."""
        labels = {name: extract.label for name, extract in self.bloc.links.extracts.items()}
        return labels | {name: record.label for name, record in self.failed.items()}

    def is_suspended(self, key: str) -> bool:
        """Say whether the figure under *key* would come from a record that does not verify."""
        return key in self.suspended or key.partition("@")[0] in self.suspended

    @cached_property
    def titles(self) -> dict[str, cr.Text]:
        """The names of all that report: the units, and those that were merged into them."""
        titles = {registration.unit: registration.title for registration in self.bloc.registrations}
        for registration in self.bloc.registrations:
            for former in registration.merged_from:
                titles.setdefault(former, registration.former_names.get(former, cr.Text.same(former)))
        return titles

    @cached_property
    def registrations(self) -> dict[str, cr.Registration]:
        """For each that reports, the registration under which it is scored."""
        registered = self.bloc.registrations
        successors = {former: registration for registration in registered for former in registration.merged_from}
        return successors | {registration.unit: registration for registration in registered}

    @cached_property
    def names(self) -> dict[str, cr.Text]:
        """The title of all that the texts know by an id. A criterion goes by its number where its table has one."""
        covenant = self.bloc.covenant
        names = {name: node.title for name, node in covenant.nodes.items() if not printed_number(name)}
        others = {name: title for name, title in self.source_labels.items() if name not in self.own_sources}
        others |= {line.id: line.title for line in covenant.lines}
        others |= {line.rule.id: line.rule.title for line in covenant.lines}
        others |= {name: measure.title for name, measure in covenant.measures.items()}
        others |= {period.id: period.title for period in covenant.periods}
        if policy := self.bloc.awards:
            others |= {ballot.id: ballot.title for ballot in policy.ballots}
            others |= {rule.id: rule.title for rule in policy.decisions}
            others |= {person.person: person.title for person in policy.year.people}
        # An imported measure has the number of its criterion, so it gets a name that no criterion has.
        others |= {
            MEASURE + name: measure.title for name, measure in covenant.measures.items() if name in covenant.nodes
        }
        return names | {name: title for name, title in (others | self.titles).items() if name not in covenant.nodes}

    @cached_property
    def compares_units(self) -> bool:
        """Whether the points or tie-breakers of a unit may depend on the figures of others."""
        covenant = self.bloc.covenant
        fillings = (filling for registration in self.bloc.registrations for filling in registration.slots.values())
        lines = (*covenant.lines, *(line for filling in fillings for line in filling.lines))
        if any(breaker.node in covenant.computed for breaker in covenant.ranking.tie_breakers):
            return True
        return any(role == "bloc" for line in lines for role, _ in line.roles)

    @cached_property
    def texts(self) -> dict[str, str]:
        """The texts, by the names of the fields that keep them."""
        return {part: self.bloc.texts.get(f"{part}.yaml", "") for part in PARTS}

    @cached_property
    def _definition(self) -> dict[str, Any]:
        return cr.definition(self.bloc)

    def definition(self, part: str) -> dict[str, Any]:
        """Return one of `PARTS` as values that the caller may change."""
        return deepcopy(self._definition.get(part)) or {}

    def policy(self) -> dict[str, Any]:
        """Return the rules of awards to change, or their beginning where the year has none."""
        return self.definition("awards") or {"covenant": self.bloc.covenant.id, "compare": "rounded"}

    def policy_with_group(self, group: str) -> dict[str, Any]:
        """Return the rules of awards with a group declared, as a link to it needs."""
        facts = self.facts()
        facts.setdefault("groups", {}).setdefault(group, [])
        return {**self.policy(), "facts": facts}

    def facts(self) -> dict[str, Any]:
        """Return the ballots, violations and other facts of the year, by section."""
        return self.definition("awards").get("facts") or {}

    def registrations_with(self, units: Iterable[str] = ()) -> dict[str, Any]:
        """Return the registrations to change, with an entry also for those of *units* that come from a link."""
        registrations = self.definition("registrations") or {"covenant": self.bloc.covenant.id, "units": []}
        written = {entry["unit"] for entry in registrations["units"]}
        for unit in units:
            if unit not in written:
                registrations["units"].append({"unit": unit, "title": both_languages(self.titles[unit])})
        return registrations

    @cached_property
    def own_sources(self) -> frozenset[str]:
        """The sources that are the year itself, as where a leader's points follow those of the staff."""
        sources = self.definition("links").get("sources", {})
        return frozenset(name for name, source in sources.items() if (source or {}).get("path") in THIS_YEAR)

    @cached_property
    def staff_measures(self) -> frozenset[str]:
        """The measures that links take from the year itself."""
        figures = self.definition("links").get("figures") or {}
        return frozenset(name for name, link in figures.items() if self.own_sources.intersection(as_list(link["from"])))

    @cached_property
    def superiors(self) -> frozenset[str]:
        """The units that take figures from other units of the year."""
        sources = self.definition("links").get("sources", {})
        return frozenset(unit for name in self.own_sources for unit in sources[name].get("match", {}))

    @cached_property
    def reading_bloc(self) -> cr.Bloc:
        """The bloc that reads the figures of one unit, without scoring all staff for their superiors each time."""
        return evolve(self.bloc, links=evolve(self.bloc.links, own=None)) if self.bloc.links.own else self.bloc

    def depends_on_others(self, unit: str) -> bool:
        """Say whether the points of a unit may follow the figures of other units."""
        return self.compares_units or unit in self.superiors

    def scored_together(self, unit: str) -> tuple[str, ...]:
        """Return the units whose figures make one result with those of *unit*, itself among them."""
        registration = self.registrations[unit]
        return (registration.unit, *registration.merged_from)

    def replace(self, **parts: str | Mapping[str, Any]) -> Rules:
        """Return the rules with other parts, each a text or its values.

        Where the last unit gives up an indicator, the link to last year's figure goes with it.
        """
        texts: dict[str, Any] = {**self.texts, **parts}
        try:
            return load_rules(texts, self.sources)
        except cr.CovenantError as error:
            has_stale_link = any(problem.code == UNKNOWN_LINKED_MEASURE for problem in error.diagnostics)
            written = parts.get("links", self.definition("links"))
            if not has_stale_link or "registrations" not in parts or isinstance(written, str):
                raise
        links = {**written, "figures": {}}
        measures = load_rules({**texts, "links": links}, self.sources).bloc.covenant.measures
        gone = self.bloc.covenant.measures.keys() - measures.keys()
        links["figures"] = {key: link for key, link in written["figures"].items() if key.partition("@")[0] not in gone}
        links["sources"] = used_sources(links)
        return load_rules({**texts, "links": links if links["sources"] else ""}, self.sources)

    def with_facts(self, sections: Mapping[str, Any]) -> Rules:
        """Return the rules with these sections of facts in place of their own.

        Whether lower units move up may be entered beside the facts. It counts where the rules are silent.
        """
        if not sections or not self.bloc.awards:
            return self
        policy = self.definition("awards")
        facts = {**self.facts(), **sections}
        for name, key in MOVING_KEYS.items():
            entered = facts.pop(key, None)
            if entered and facts.get(name) and not policy.get(key):
                policy[key] = entered
        return self.replace(awards={**policy, "facts": facts})


def as_list(value: Any) -> list[Any]:
    """Return what the texts may write as one name or as a list."""
    return [value] if isinstance(value, str) else list(value or [])


def as_compared(value: Any) -> Any:
    """Return written values in one spelling: a workbook writes `{vi: title}` where a page writes the title alone."""
    if isinstance(value, list):
        return [as_compared(member) for member in value]
    if not isinstance(value, dict):
        return None if value is None else str(value)
    if "vi" in value and value.keys() <= {"vi", "en"} and value.get("en") in (None, value["vi"]):
        return value["vi"]
    return {key: as_compared(member) for key, member in value.items()}


def used_sources(links: Mapping[str, Any]) -> dict[str, Any]:
    """Return the sources from which *links* take something."""
    used = {*as_list(links.get("units")), *as_list(links.get("earlier"))}
    for section in ("figures", "groups"):
        for link in (links.get(section) or {}).values():
            used.update(as_list(link["from"]))
    return {name: source for name, source in links["sources"].items() if name in used}


def load_rules(parts: Mapping[str, Any], sources: Mapping[str, str]) -> Rules:
    """Load texts or values. Text goes in as bytes, since a `str` would name a file of this machine."""
    given: dict[str, Any] = {
        name: part.encode() if isinstance(part, str) else part for name, part in parts.items() if part
    }
    given.setdefault("covenant", b"")
    standings = {}
    failed = {}
    for name, record in sources.items():
        try:
            standings[name] = recorded_standings(record.encode())
        except cr.CovenantError as error:
            if "links" in given and name in model.read(model.Links, given["links"]).sources:
                failed[name] = FailedRecord.of(name, record, error)
    if failed:
        bloc, suspended = load_without(failed, given, standings)
        return Rules(bloc, {name: sources[name] for name in (*bloc.sources, *failed)}, failed, suspended)
    bloc = cr.load(given.pop("covenant"), **given, sources=standings)
    return Rules(bloc, {name: sources[name] for name in bloc.sources})


@cached(32)
def recorded_standings(record: bytes) -> cr.Standings:
    """Return the results that a record holds."""
    return cr.verify(record).standings


def rules_in(texts: Texts) -> Rules:
    """Load stored texts."""
    return load_rules({part: getattr(texts, part) for part in PARTS}, texts.sources)


@cached(2 * MAX_YEARS)
def stored_rules(cache_key: str, sheet: int, votes: int) -> Rules:
    """Return the rules of an edition, with the facts of an act if *votes* names one."""
    if votes:
        return stored_rules(cache_key, sheet, 0).with_facts(Votes.objects.get(pk=votes).facts)
    return rules_in(Sheet.objects.get(pk=sheet))


@cached(4 * MAX_YEARS)
def rules_of_round(rules: Rules, kind: str) -> Rules:
    """Return the rules under which the forms of a round are read: at mid-year, with the linked figures of then."""
    links = rules.bloc.links
    if kind != Round.Kind.MIDYEAR or not (links.figures or rules.suspended):
        return rules
    if rules.superiors:  # nobody has a class yet that a superior could take
        links = without_awards(rules).bloc.links
    figures = {
        unit: {measure: evolve(figure, stages=()) for measure, figure in links.figures_of(unit, HALF_YEAR).items()}
        for unit in links.figures
    }
    suspended = {name: link for name, link in rules.suspended.items() if not link.stages}
    return evolve(rules, bloc=evolve(rules.bloc, links=evolve(links, figures=figures)), suspended=suspended)


@cached(MAX_YEARS)
def without_awards(rules: Rules) -> Rules:
    """Return the rules of a round that gives no awards."""
    links = rules.definition("links")
    links.pop("groups", None)
    for name, link in list(links.get("figures", {}).items()):
        if link["take"] in ("class", "award") and rules.own_sources.intersection(as_list(link["from"])):
            del links["figures"][name]
    if links != rules.definition("links"):
        return rules.replace(awards="", links=links)
    return rules.replace(awards="") if rules.bloc.awards else rules


@cached(2 * MAX_YEARS)
def bloc_of_period(rules: Rules, period: str) -> cr.Bloc:
    """Return the bloc that scores one period alone, or the whole year."""
    if not period:
        return rules.bloc
    without_units = evolve(rules.bloc, registrations=())
    return evolve(rules.bloc, covenant=cr.score(without_units, period=period).covenant, awards=None)
