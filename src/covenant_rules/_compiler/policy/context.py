"""What all checks of `awards.yaml` work with, and the two errors that most of them give."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from attrs import evolve, frozen

from covenant_rules._common.language import word
from covenant_rules._compiler.policy.references import Reference
from covenant_rules._compiler.structuring import missing_key_error
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula.quantity import Measure
from covenant_rules._engine.model.awards import Awards, Election, PeriodRules
from covenant_rules._engine.model.conditions import Condition, walk_condition
from covenant_rules._engine.model.policy import AwardRule, ClassRule, Named, Policy
lazy from covenant_rules._compiler.documents.problems import PathKey, Problems
lazy from covenant_rules._engine.compiled.bloc import Bloc

UNKNOWN_NAME = "E870"

Rule = ClassRule | AwardRule | Election | Named

# The sections whose entries have conditions, with the sort of thing that each entry defines.
RULE_SECTIONS = {
    "classes": "class",
    "vetoes": "veto",
    "conditions": "condition",
    "awards": "award",
    "elections": "award",
    "unclassified": "unclassified",
}
# What a message calls a sort of reference, where that is not the sort's own name.
_NOUN_BY_SORT = {
    "registered": "award",
    "earlier": "award",
    "from": "award",
    "heir": "award",
    "level": "node",
    "within": "base",
    "unit": "person",
}


def all_conditions(rules: Awards | PeriodRules) -> Iterator[tuple[PathKey, Condition]]:
    """Yield every condition, nested ones too, after the path of the entry of `when` that it stands in."""
    for section in RULE_SECTIONS:
        for number, rule in enumerate(getattr(rules, section, ())):  # a period has no awards
            for position, condition in enumerate(rule.when):
                for inner in walk_condition(condition):
                    yield (section, number, "when", position), inner


@frozen
class Context:
    """A policy of awards that is being checked against itself and its bloc.

    Attributes:
        shape: the file as it was written; *policy* is what it was compiled to.
        references: the names that its rules use, without those in its facts.
        measures: all measures of the bloc, by their names in each period.
    """

    shape: Awards
    policy: Policy
    bloc: Bloc
    problems: Problems
    references: Sequence[Reference]
    measures: Mapping[str, Measure]

    @property
    def rules(self) -> Iterator[tuple[PathKey, str, Rule]]:
        """Every entry that has conditions, after its path and its sort, such as `class` or `award`."""
        for section, sort in RULE_SECTIONS.items():
            for number, rule in enumerate(getattr(self.shape, section)):
                yield (section, number), sort, rule

    @property
    def veto_lines(self) -> Collection[str]:
        """The ids of the veto lines in the covenant, and in what its units put into slots."""
        units = self.bloc.registrations
        fillings = dict.fromkeys(
            filling.shared for unit in units for filling in unit.slots.values()
        )
        lines = [
            *self.bloc.covenant.lines,
            *(line for filling in fillings for line in filling.lines),
        ]
        return dict.fromkeys(line.id for line in lines if line.effect is Effect.VETO)

    def path_of(self, reference: Reference) -> PathKey:
        """Return the path at which the name of *reference* is written."""
        if not reference.key:
            return reference.path
        return self.problems.places.path_of_name(reference.name, reference.key, reference.path)

    def require_known(self, sort: str, name: str, known: Collection[str], path: PathKey) -> None:
        """Add an error, which lists the *known* names of that *sort*, unless *name* is one of them."""
        if name in known:
            return
        noun = _NOUN_BY_SORT.get(sort, sort)
        is_workbook = bool(self.problems.places.cells)
        if is_workbook:  # it calls things by their titles, so the error lists those
            titles = self._titles(noun)
            known = [titles.get(other, other) for other in known]
        is_key = path[-1] == name  # the name is written as a key, so the error points at that
        what = word(f"files.what_{noun}")
        self.problems.add_unknown_name(
            UNKNOWN_NAME, path, key=is_key, name=name, names=list(known), what=what
        )

    def _titles(self, noun: str) -> Mapping[str, str]:
        """Return the titles by which a workbook calls the awards, or else the units, by id."""
        if noun == "award":
            return {award.id: award.title.vi for award in self.policy.awards}
        return {unit.unit: unit.title.vi for unit in self.bloc.registrations}

    def add_missing_key(
        self, key: str, path: PathKey, choices: Iterable[str], *, needed_by: PathKey = ()
    ) -> None:
        """Add the error that *key* must be written at *path* as one of *choices*, since no legal text decides it.

        A workbook has an empty cell for the key. In a file without one, the error points at *needed_by* or *path*.
        """
        places = self.problems.places
        span = places.cells.get(places.without_alias((*path, key))) or places.of(
            needed_by or path, key=True
        )
        error = evolve(missing_key_error(key, choices, places), span=span)
        self.problems.diagnostics.append(places.with_column_heads(error))
