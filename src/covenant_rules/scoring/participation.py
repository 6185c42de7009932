"""What a unit takes part in: the periods that count for it, and the criteria that apply in each.

A mark such as `not_applicable:2.1` holds for the whole year, `not_applicable:2.1@t3` for one period.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from functools import cached_property
from operator import attrgetter

from attrs import frozen

from covenant_rules.compiled.bloc import Registration, Report
from covenant_rules.compiled.covenant import Covenant, Criterion, Effect, Line
from covenant_rules.compiled.switches import Role, id_at_period
from covenant_rules.model.terms import ALWAYS, Dates, Unknown
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import undone


def is_marked(marks: Container[str], name: str, period: str | None) -> bool:
    """Say whether *marks*, the keys of special rows, hold `name` or `name@period`."""
    return name in marks or (period is not None and f"{name}@{period}" in marks)


def post_exemptions(covenant: Covenant, registration: Registration) -> frozenset[str]:
    """Return the contents and criteria that belong to other posts than the person's, as `ID@PERIOD`."""
    return _post_exemptions(covenant, tuple(registration.posts.items()))


@once_per_value
def _post_exemptions(
    covenant: Covenant, posts: tuple[tuple[str | None, str], ...]
) -> frozenset[str]:
    return frozenset(
        id_at_period(node, period)
        for period, post in posts
        for nodes in covenant.posts.values()
        for node in nodes
        if node not in covenant.posts.get(post, nodes)
    )


@frozen(eq=False)
class Participation:
    """The periods and criteria that count for a unit, given its dates, posts, exemptions and stated points.

    Attributes:
        covenant: the shared covenant, whose lines lack the numbers and titles in which units differ.
        active: the days on which it existed.
        exempt: the marks of what does not apply, by a report or by a post.
        stated: the marks of what has stated or agreed points.
    """

    covenant: Covenant
    active: Dates
    exempt: frozenset[str]
    stated: frozenset[str]

    def in_force(self, valid: Dates) -> bool:
        """Say whether the days *valid* overlap both the covenant's year and the days on which the unit existed."""
        return valid.meets(self.covenant.year) and valid.meets(self.active)

    @cached_property
    def lines(self) -> Mapping[str, Line]:
        """The lines of the covenant by id."""
        return {line.id: line for line in self.covenant.lines}

    @cached_property
    def required_lines(self) -> tuple[str, ...]:
        """The lines without whose evidence a unit is not classified."""
        strict = Unknown.NOT_CLASSIFIED
        lines = self.covenant.lines
        return tuple(
            [line.id for line in lines if strict in (line.when_missing, line.when_invalid)]
        )

    @cached_property
    def in_force_by_name(self) -> Mapping[str, bool]:
        """Whether the unit existed during the dates of each line, by id, and of each period, as `@ID`."""
        lines = {line.id: self.in_force(line.valid) for line in self.covenant.lines}
        return lines | {
            period.mark: self.in_force(period.valid) for period in self.covenant.periods
        }

    @cached_property
    def applying(self) -> Mapping[str | None, tuple[Criterion, ...]]:
        """For each period, the criteria that apply; stated points count in spite of an exemption."""
        return {
            period: tuple(
                criterion
                for content in self.covenant.contents
                if not self.is_exempt(content.id, period)
                for criterion in content.criteria
                if criterion.not_applicable is None
                or is_marked(self.stated, content.id, period)
                or self._applies(criterion, period)
            )
            for period in self.covenant.period_ids
        }

    def is_exempt(self, node: str, period: str | None) -> bool:
        """Return whether a content or criterion is itself exempt in *period*."""
        return is_marked(self.exempt, node, period) and not is_marked(self.stated, node, period)

    def _applies(self, criterion: Criterion, period: str | None) -> bool:
        if is_marked(self.stated, criterion.id, period):
            return True
        awards = [line for line in criterion.lines if line.effect is Effect.AWARD]
        if awards and not any(self.in_force_by_name[line.id] for line in awards):
            return False
        return not is_marked(self.exempt, criterion.id, period)

    @cached_property
    def worked(self) -> tuple[str | None, ...]:
        """The periods of the year in which there is something to assess."""
        away = {
            period.id
            for period in self.covenant.periods
            if period.valid != ALWAYS
            and (period.mark in self.exempt or not self.in_force(period.valid))
        }
        present = [period for period in self.covenant.period_ids if period not in away]
        if undone("nothing-to-assess"):
            return tuple(present)
        if not self.active.meets(self.covenant.year):
            return ()
        # A bonus or a deduction alone is no assessment, unless the covenant has nothing else.
        has_standard = any(criterion.points for criterion in self.covenant.criteria)
        return tuple(
            period
            for period in present
            if any(criterion.points or not has_standard for criterion in self.applying[period])
        )

    @cached_property
    def counting(self) -> tuple[str | None, ...]:
        """The periods that make up the result: those worked, within the part of the year that is scored."""
        unscored = {period.id for period in self.covenant.periods if not period.weight}
        return tuple(period for period in self.worked if period not in unscored)

    @cached_property
    def idle(self) -> tuple[str, ...]:
        """The periods that do not count for the unit, as endings of names such as `@t3`."""
        periods = self.covenant.periods
        return tuple(period.mark for period in periods if period.id not in self.counting)

    @cached_property
    def derived(self) -> Mapping[str | None, tuple[Criterion, ...]]:
        """For each period that counts, the criteria whose points come from evidence."""
        given = self.exempt | self.stated
        periods = self.counting
        if undone("nothing-to-assess"):
            periods = periods or self.covenant.period_ids
        if not given:
            return dict.fromkeys(periods, tuple(self.covenant.criteria))
        return {
            period: tuple(
                criterion
                for content in self.covenant.contents
                if not is_marked(given, content.id, period)
                for criterion in content.criteria
                if not is_marked(given, criterion.id, period)
            )
            for period in periods
        }

    def is_scored_from_evidence(self, criterion: Criterion, period: str | None) -> bool:
        """Return whether the points of *criterion* in *period* come from evidence."""
        return criterion.id in map(attrgetter("id"), self.derived.get(period, ()))

    @cached_property
    def open_slots(self) -> tuple[Criterion, ...]:
        """The slots that count and are not filled."""
        slots = {
            criterion.id: criterion
            for criteria in self.derived.values()
            for criterion in criteria
            if criterion.slot and not criterion.items
        }
        return tuple(slots.values())

    @cached_property
    def unfilled_slots(self) -> tuple[Criterion, ...]:
        """The unfilled slots that apply, even under stated or agreed points, since those lift no veto."""
        slots = {
            criterion.id: criterion
            for period in self.counting
            for criterion in self.applying[period]
            if criterion.slot and not criterion.items and not self.is_exempt(criterion.id, period)
        }
        return tuple(slots.values())

    @cached_property
    def exempt_throughout(self) -> frozenset[str]:
        """The contents and criteria that are marked exempt in every period that counts."""
        periods = self.counting or self.covenant.period_ids
        return frozenset(
            node
            for node in self.covenant.nodes
            if all(is_marked(self.exempt, node, period) for period in periods)
        )

    @cached_property
    def stated_nodes(self) -> frozenset[str]:
        """The contents and criteria that have stated points, in some period at least."""
        marks = (mark for mark in self.stated if not mark.endswith(self.idle))
        return frozenset(mark.partition("@")[0] for mark in marks)

    @cached_property
    def lacks_post(self) -> bool:
        """Whether a person's post is unknown in some period, so that criteria of several posts would apply at once."""
        posts = [set(nodes) for nodes in self.covenant.posts.values()]
        if not posts:
            return False
        of_posts = set[str]().union(*posts)
        for period in self.counting:
            left = {node for node in of_posts if not is_marked(self.exempt, node, period)}
            if left and not any(left <= nodes for nodes in posts):
                return True
        return False

    @cached_property
    def overridden(self) -> Mapping[str, list[str | None]]:
        """By criterion, the periods in which its content is exempt or has stated points, unless that is all year."""
        if undone("criteria-follow-their-content"):
            return {}
        given = self.exempt | self.stated
        overridden: dict[str, list[str | None]] = {}
        for content in self.covenant.contents:
            periods = [period for period in self.counting if is_marked(given, content.id, period)]
            if 0 < len(periods) < len(self.counting):
                overridden |= {criterion.id: periods for criterion in content.criteria}
        return overridden

    def lines_using(self, measure: str, period: str | None) -> list[Line] | None:
        """Return the lines that apply in *period* and use *measure*; None where no line ever uses it."""
        uses = _uses(self.covenant).get(measure)
        if uses is None:
            return None
        applying = self._applying_ids.get(period, frozenset())
        return [line for node, line in uses if node in applying and self.in_force_by_name[line.id]]

    @cached_property
    def _applying_ids(self) -> Mapping[str | None, frozenset[str]]:
        return {
            period: frozenset(criterion.id for criterion in criteria)
            for period, criteria in self.applying.items()
        }


@once_per_value
def _uses(covenant: Covenant) -> dict[str, list[tuple[str, Line]]]:
    """Return, by measure, the lines that use the unit's figure or the bloc's, each with its criterion."""
    uses: dict[str, list[tuple[str, Line]]] = {}
    for criterion in covenant.criteria:
        for line in criterion.lines:
            for measure in {key[-1] for role, key in line.roles if role in (None, Role.BLOC)}:
                uses.setdefault(measure, []).append((criterion.id, line))
    # A computed figure is no symbol of the lines that use it.
    for name in uses.keys() & covenant.computed.keys():
        figure = covenant.computed[name].source.node
        for criterion in covenant.criteria:
            for line in criterion.lines:
                if any(source.node == figure for source in line.sources.values()):
                    uses[name].append((criterion.id, line))
    return uses


@once_per_value
def _shared(
    covenant: Covenant, active: Dates, exempt: frozenset[str], stated: frozenset[str]
) -> Participation:
    return Participation(covenant, active, exempt, stated)


def participation_of(
    covenant: Covenant, registration: Registration, report: Report
) -> Participation:
    """Return the periods and criteria that count for a unit; *covenant* is its `shared_covenant`."""
    exempt = frozenset(report.not_applicable)
    if registration.posts:
        exempt |= post_exemptions(covenant, registration)
    # A merged unit answers for its predecessors, so for the whole year.
    active = covenant.year if registration.merged_from else registration.active
    return _shared(covenant, active, exempt, frozenset(report.stated))


def criteria_under(covenant: Covenant, nodes: Iterable[str]) -> dict[str, Criterion]:
    """Return the criteria among *nodes* and in the contents among them, by id."""
    named = set(nodes)
    return {
        criterion.id: criterion
        for content in covenant.contents
        for criterion in content.criteria
        if {content.id, criterion.id} & named
    }
