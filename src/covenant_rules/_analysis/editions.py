"""Lists the changes between two editions of a bloc's year, by walking over their frozen values side by side.

The same walk carries changes out: it builds the bloc that has only the first few of them, so that the effect of each
can be scored. It goes in the order of the covenant: first the plain fields of an item, then its members.

An *item* is any attrs value of the year, such as a criterion, a line or a registration. Its *members* are the items
that it lists. A *filling* holds the lines with which a unit filled a slot. A line's `bound` has the value of each
setting of its rule, and its `sources` are the figures that it takes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from itertools import repeat, zip_longest
from typing import Any

from attrs import evolve, field, fields, frozen

from covenant_rules._common.language import Language, Text, number_text, word, words
from covenant_rules._compiler.covenant.standard_points import with_standards_of_posts
from covenant_rules._compiler.covenant.tables import with_tables
from covenant_rules._engine.compiled.bloc import Bloc, Filling, Registration, Report, fill
from covenant_rules._engine.compiled.covenant import (
    Computed,
    Covenant,
    Criterion,
    Effect,
    Line,
    Ranking,
    Source,
    TieBreaker,
)
from covenant_rules._engine.compiled.dated_criteria import changes_its_table
from covenant_rules._engine.compiled.no_work import line_formula
from covenant_rules._engine.compiled.posts import may_be_claimed
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.quantity import Measure, Quantity
from covenant_rules._engine.formula.table import Band, Table
from covenant_rules._engine.formula.tree import Apply, Constant, Symbol, symbols
from covenant_rules._engine.formula.words import band_text, describe_formula
from covenant_rules._engine.model.caps import Limits
from covenant_rules._engine.model.terms import Dates, Period, Rounding, Slot
from covenant_rules._engine.rules.rule import Rule


@frozen
class Difference:
    """One difference between two editions.

    Attributes:
        where: the id of the content, criterion or line; with a unit `UNIT:ID`; empty for the covenant.
        about: what kind of thing differs, such as `cap`; its words are `changes.about_…`.
        name: what exactly differs there.
        old, new: both values; None where an edition has none.
        values: the same two as data, where a reader gets other words for them than JSON has.
    """

    where: str
    about: str
    name: Text
    old: Text | None = None
    new: Text | None = None
    values: tuple[object, object] = field(default=(None, None), eq=False, repr=False)


CovenantChange = tuple[Difference, ...]
"""Differences that no covenant in between can tell apart, such as two rows of one table."""

# The `about` of a `Difference` goes by the field that differs, else by its class; for members, by their list.
_ABOUT_FIELD = {
    "points": "standard", "combine": "combine", "weight": "weight", "at_most": "cap", "only_if": "gate",
    "when_missing": "treatment", "when_invalid": "treatment", "not_applicable": "treatment",
    "round_to": "rounding", "slot": "treatment", "valid": "setting", "effect": "setting",
}  # fmt: skip
_ABOUT_CLASS = {
    Limits: "cap", Rounding: "rounding", Ranking: "ranking", Covenant: "sheet", Measure: "measure",
    Registration: "registration",
}  # fmt: skip
_ABOUT_MEMBERS = {
    "measures": "measure", "contents": "content", "criteria": "criterion", "items": "line", "members": "line",
    "registrations": "registration", "slots": "registration", "targets": "target", "computed": "measure",
}  # fmt: skip
# The fields of a line that make its formula, and so change together.
_FORMULA_FIELDS = (
    "rule", "effect", "formula", "points", "sources", "settings", "bound", "work", "computed_measures",
)  # fmt: skip
# These fields change no points.
_IGNORED_FIELDS = {
    "id",
    "unit",
    "title",
    "edition",
    "digest",
    "owner",
    "headings",
    "source",
    "unranked_because",
    "ranked_before",
    "ranked_in_periods",
    "wording",
    "documents",
    "ready",
    "themed",
    "_only_posts_drop",
    "_surplus",
    "_share",
}


def changes(old: Bloc, new: Bloc) -> list[CovenantChange]:
    """Return what leads from *old* to *new*, in the order of the covenant; *old* comes from `with_new_inputs`."""
    all_changes: list[CovenantChange] = []

    def record_and_decline(change: CovenantChange) -> bool:
        all_changes.append(change)
        return False

    _Walk(record_and_decline).bloc(old, new)
    return all_changes


def with_first_changes(old: Bloc, new: Bloc, count: int) -> Bloc:
    """Return *old* with the first *count* of the changes that lead to *new*."""
    verdicts = repeat(True, count)  # noqa: FBT003
    return _Walk(lambda _: next(verdicts, False)).bloc(old, new)


@frozen
class _Walk:
    """Builds a bloc between two editions. It offers each change to *accepts*, and carries out those that it accepts.

    Attributes:
        points_accepted: by the id of each item whose standard points differ, whether the new ones were accepted.
        rule_accepted: by the id of each slot whose scoring rule differs, whether the new one was accepted.

    In its methods, *where* is the id at which a difference is shown. *unit_prefix* is `UNIT:` inside a registration,
    and else empty. *criterion* is the id of the criterion that the walk is in.
    """

    accepts: Callable[[CovenantChange], bool]
    points_accepted: dict[str, bool] = field(factory=dict)
    rule_accepted: dict[str, bool] = field(factory=dict)

    def choose(self, where: str, about: str, name: Text, old: Any, new: Any) -> Any:
        """Offer the change of one value, and return *new* if it is accepted, else *old*."""
        difference = Difference(where, about, name, value_text(old), value_text(new), (old, new))
        return new if self.accepts((difference,)) else old

    def bloc(self, old: Bloc, new: Bloc) -> Bloc:
        """Return the bloc between two editions: the reports change first, then the covenant, then registrations."""
        reports = _merged_reports(old, new)
        # All new figures count as one change, which has no place in the covenant.
        of_reports = Difference(where="", about="evidence", name=word("changes.reported_evidence"))
        if reports == old.reports or not self.accepts((of_reports,)):
            reports = old.reports

        # Dropped measures stay, since lines that are not changed yet may read them.
        measures = {**old.covenant.measures, **new.covenant.measures}
        covenant = self.item(old.covenant, evolve(new.covenant, measures=measures), where="")
        # The standards follow from the points, the posts and the dates of the criteria.
        with_standards = with_tables if changes_its_table(covenant) else with_standards_of_posts
        covenant = with_standards(covenant)

        # Note for each slot whose scoring rule differs whether the new rule was taken just now.
        # The lines with which units filled that slot must then follow, without being listed as changes of their own.
        old_rules, rules, new_rules = map(_slot_rules, (old.covenant, covenant, new.covenant))
        for slot in old_rules.keys() & new_rules.keys():
            if old_rules[slot] != new_rules[slot]:
                self.rule_accepted[slot] = rules.get(slot) == new_rules[slot]
        registrations = self.members(old, new, "registrations")
        return evolve(old, covenant=covenant, reports=reports, registrations=registrations)

    def item(
        self, old: Any, new: Any, where: str, unit_prefix: str = "", criterion: str = ""
    ) -> Any:
        """Compare one item of the year, such as a criterion, field by field, and offer each difference as a change.

        The result is *old* with the accepted changes carried out.
        """
        if isinstance(old, Computed):  # a computed figure changes only as a whole
            if old.source == new.source:
                return old
            return self.choose(where, "measure", word("changes.formula"), old, new)

        kind = type(old)
        updates: dict[str, Any] = {}
        for name in _compared_fields(kind):
            old_value, new_value = getattr(old, name), getattr(new, name)
            if old_value == new_value or (kind is Line and name in _FORMULA_FIELDS):
                continue  # the fields that make a line's formula only change together, below
            if name == "not_applicable" and not (may_be_claimed(old) or may_be_claimed(new)):
                # Nobody wrote this. It follows from posts or dates, and does nothing without them.
                updates[name] = old_value or new_value
            elif name in _ABOUT_MEMBERS:  # a list of further items, such as a content's criteria
                updates[name] = self.members(old, new, name, unit_prefix, criterion)
            elif type(old_value) in (Limits, Rounding, Ranking):  # compared field by field
                updates[name] = self.item(old_value, new_value, where)
            else:
                about, title = _field_label(kind, name)
                updates[name] = self.choose(where, about, title, old_value, new_value)
                if name == "points":  # a criterion's lines will follow its standard points
                    self.points_accepted[where] = updates[name] == new_value

        if kind is Line and self.accepts_formula(old, new, where, unit_prefix, criterion):
            updates |= {name: getattr(new, name) for name in _FORMULA_FIELDS}
        if kind in (Line, Criterion):
            # Emptying `made_of` turns off the check that refuses an item which was changed after loading.
            updates["made_of"] = ()
        return evolve(old, **updates)

    def accepts_formula(
        self, old: Line, new: Line, where: str, unit_prefix: str, criterion: str
    ) -> bool:
        """Offer all differences in the formula of a line as one change, and say whether the new formula is taken."""
        differences = _formula_differences(where, old, new, is_registered=bool(unit_prefix))
        if criterion not in self.points_accepted:  # the criterion keeps its standard points
            return bool(differences) and self.accepts(tuple(differences))
        # The criterion's standard points changed, say from 5 to 8, which was offered already.
        # A line that differs only in those follows that answer.
        own_differences = [
            difference for difference in differences if difference.about != "standard"
        ]
        if not own_differences:
            return self.points_accepted[criterion]
        # The line has a new target too, say. If its rule reads the points, taking the new formula also takes the 8,
        # so this change lists them again.
        return self.accepts(tuple(differences if old.rule.takes_points else own_differences))

    def members(
        self, old: Any, new: Any, name: str, unit_prefix: str = "", criterion: str = ""
    ) -> Any:
        """Compare the list or mapping in the field *name* of two items, such as their `criteria`, member by member.

        The result holds the members in the new edition's order, with the accepted changes carried out.
        """
        old_members = _by_key(getattr(old, name))
        new_members = _by_key(getattr(new, name))
        about = _ABOUT_MEMBERS[name]  # the kind of member, such as "criterion" for `criteria`
        has_fields = about != "target"  # a target is a bare number
        chosen = {}
        for key in _merged_order(list(old_members), list(new_members)):
            before, after = old_members.get(key), new_members.get(key)
            id_, title = _id_and_title(key, about)
            where = unit_prefix + id_
            is_filling = name == "slots" and before and after
            is_same_kind_in_both = type(before) is type(after)
            if before == after:
                chosen[key] = before
            elif is_filling and key in self.rule_accepted:
                # The covenant changed this slot's rule, which must not be listed again for each unit.
                chosen[key] = self.filling_under_changed_rule(before, after, key, unit_prefix)
            elif is_same_kind_in_both and has_fields:
                # Going into a registration or a criterion, the walk remembers which one it is in.
                inner_prefix = f"{key}:" if name == "registrations" else unit_prefix
                inner_criterion = key if name in ("criteria", "slots") else criterion
                chosen[key] = self.item(before, after, where, inner_prefix, inner_criterion)
            else:  # it was added, removed or replaced, or is a target
                old_text, new_text = _member_text(before, id_), _member_text(after, id_)
                label = title or _member_label(about)
                difference = Difference(where, about, label, old_text, new_text)
                chosen[key] = after if self.accepts((difference,)) else before
        # None stands for a member whose removal was accepted, or whose addition was not.
        kept = {key: item for key, item in chosen.items() if item is not None}
        return kept if isinstance(getattr(old, name), Mapping) else tuple(kept.values())

    def filling_under_changed_rule(self, old: Any, new: Any, slot: str, unit_prefix: str) -> Any:
        """Offer the changes in a unit's filling of a *slot* whose scoring rule differs, and return the filling.

        The new rule was offered with the covenant, so only what differs beyond it is offered here. That is done even
        while the old rule holds, so that every walk offers the same changes; but the old filling then stays.
        """
        changed = self.item(_under_rule_of(new, old), new, unit_prefix + slot, unit_prefix, slot)
        return changed if self.rule_accepted[slot] else old


def _compared_fields(kind: Any) -> list[str]:
    """Return the fields of an attrs class that can change points; those that list members come last."""
    names = [attribute.name for attribute in fields(kind) if attribute.eq]
    scoring = [name for name in names if name not in _IGNORED_FIELDS]
    return sorted(scoring, key=lambda name: name in _ABOUT_MEMBERS)


def _field_label(kind: type, name: str) -> tuple[str, Text]:
    """Return the `about` and the `name` of a difference in the field *name* of the class *kind*."""
    about = _ABOUT_CLASS[kind] if kind is Ranking else _ABOUT_FIELD.get(name) or _ABOUT_CLASS[kind]
    titles = words("caps") if kind is Limits else words("changes")
    title = titles.get(f"{about}_{name}") or titles.get(f"field_{name}") or titles.get(name)
    return about, title or Text.same(name)


def _merged_order(old_keys: Sequence[Any], new_keys: Sequence[Any]) -> list[Any]:
    """Return *new_keys* with each removed key after its old predecessor.

    >>> _merged_order(["a", "b", "c"], ["c", "a", "d"])
    ['c', 'a', 'b', 'd']
    """
    order = list(new_keys)
    kept = set(new_keys)
    for position, key in enumerate(old_keys):
        if key not in kept:
            index = order.index(old_keys[position - 1]) + 1 if position else 0
            order.insert(index, key)
    return order


def _id_and_title(key: Any, about: str) -> tuple[str, Text | None]:
    """Return the id at which a member is shown, and the title of a target; other members have none."""
    if about == "target":
        line, setting = key
        return line, Text.same(setting)
    return key, None


def _member_label(about: str) -> Text:
    """Return the word for a member of the kind *about* that was added, removed or replaced."""
    member = "changes.member" if about == "registration" else f"changes.about_{about}"
    return word(member)


def _member_text(member: Any, id_: str) -> Text | None:
    """Return the title of a member, or its value if it is a number; its id if that is empty or zero."""
    return None if member is None else value_text(getattr(member, "title", member) or id_)


def _slot_rules(covenant: Covenant) -> Mapping[str, object]:
    """Return for each slot the settings by which the covenant scores its fillings."""
    return {
        criterion.id: criterion.slot.with_
        for criterion in covenant.criteria
        if criterion.slot is not None
    }


def _under_rule_of(new: Filling, old: Filling) -> Filling:
    """Return a unit's *old* filling of a slot as the slot's new rule would score it: *new* lines, but the old target.

    Comparing that with *new* shows what the unit itself changed, apart from the covenant's change of rule.
    The two cannot be told apart if the unit also changed what is measured, or if the new lines stand in groups.
    The result is then *old* itself.
    """
    scoring_lines = [
        line for filling in (old, new) for line in filling.lines if line.effect is Effect.AWARD
    ]
    figures = {frozenset(line.measures) for line in scoring_lines}
    directions = {line.bound.get("better") for line in scoring_lines} - {None}
    is_same_indicator = len(figures) == 1 and len(directions) <= 1
    if not is_same_indicator or tuple(new.lines) != new.items:  # items differ from lines by groups
        return old

    # Put the old target back into each new line that has another, and build its formula again.
    old_target = scoring_lines[0].bound.get("target")  # the old filling's lines stand first
    lines = list(new.lines)
    for index, line in enumerate(lines):
        new_target = line.bound.get("target")
        if not (isinstance(old_target, Constant) and isinstance(new_target, Constant)):
            continue  # only a fixed number can be put back
        if new_target.value != old_target.value:
            bound = {**line.bound, "target": old_target}
            settings = {**line.settings, "target": old_target.value}
            formula = line_formula(line.rule, line.sources, bound, line.work)
            # Emptying `made_of` turns off the check that refuses a line which was changed after loading.
            lines[index] = evolve(line, formula=formula, bound=bound, settings=settings, made_of=())
    return Filling(tuple(lines), new.title, new.combine, new.ready)


def _by_key(members: Any) -> Mapping[Any, Any]:
    """Return members by what names them in both editions."""
    if isinstance(members, Mapping):
        return members
    return {
        member.unit if isinstance(member, Registration) else member.id: member for member in members
    }


# In the words of the covenant


def value_text(value: object, name_of: Callable[[str], Text] = Text.same) -> Text | None:  # noqa: C901, PLR0912  (one case for each kind)
    """Return a value of a covenant for a reader; *name_of* gives what stands for a measure in a formula."""
    match value:
        case None:
            return None
        case Text():
            return value
        case bool():
            return word(f"changes.{'yes' if value else 'no'}")
        case Fraction():
            return Text.each(lambda language: number_text(value, language))
        case Quantity():
            return Text.same("{} {}").filled(value.name, value.range_text)
        case Source(node, quantity) | Computed(source=Source(node, quantity)):
            return Text.same("{} ({})").filled(value_text(node, name_of), quantity.range_text)
        case Constant() | Symbol() | Apply():
            return Text.each(lambda language: describe_formula(value, language, name_of))
        case Rule():
            return Text.same(value.id)
        case Dates(first, last):
            return Text.same(f"{first or '…'}..{last or '…'}")
        case Slot(unfilled, floors):  # what an unfilled one earns, the least targets, and its rule
            limits = ", ".join(f"{name} ≥ {number_text(low, 'en')}" for name, low in floors.items())
            rule = ", ".join(f"{name}: {text}" for name, text in (value.with_ or {}).items())
            return Text.same("; ".join(filter(None, (str(unfilled), limits, rule))))
        case Period():
            return Text.same(f"{value.id} × {value.weight}")
        case TieBreaker():
            return Text.same(value.name)
        case tuple():
            texts = [text for text in map(value_text, value) if text is not None]
            return Text.joined(", ", texts) if texts else Text.same("—")
        case _:
            return Text.same(str(value))


def _formula_differences(
    where: str, old: Line, new: Line, *, is_registered: bool
) -> list[Difference]:
    """Return the differences in all that makes a line's formula: its rule, settings, figures and tables."""
    differences = [
        Difference(where, about, name, value_text(before), value_text(after), (before, after))
        for about, name, before, after in _formula_inputs(old, new, is_registered=is_registered)
        if before != after
    ]
    # A setting that is a table is compared row by row.
    for _, before, after in _paired(old.bound, new.bound):
        if isinstance(before, Table) or isinstance(after, Table):
            differences += _row_differences(where, _rows(before, old), _rows(after, new))
    if not differences and old.formula != new.formula:  # no input explains it, so both are shown
        formulas = (old.formula, new.formula)
        old_text, new_text = map(value_text, formulas)
        name = word("changes.formula")
        differences.append(Difference(where, "setting", name, old_text, new_text, formulas))
    return differences


def _formula_inputs(
    old: Line, new: Line, *, is_registered: bool
) -> Iterator[tuple[str, Text, Any, Any]]:
    """Yield each input of a line's formula, but for tables: what it is about, its name, and its old and new value."""
    if old.rule.id == new.rule.id:  # its definition may still have changed
        yield "setting", word("changes.what_rule_says"), old.rule.fingerprint, new.rule.fingerprint
    else:
        yield "setting", word("changes.rule"), old.rule, new.rule
    yield "setting", word("changes.field_effect"), old.effect, new.effect
    yield "standard", word("changes.field_points"), old.points, new.points
    for key, _, _ in _paired(old.settings, new.settings):
        # In a line that a unit registered, every number is one of its targets.
        about = "target" if is_registered or key == "target" else "setting"
        yield about, Text.same(key), _number(old.bound.get(key)), _number(new.bound.get(key))
    for key, before, after in _paired(old.sources, new.sources):
        yield "source", Text.same(key), before, after
    for key, before, after in _paired(old.bound, new.bound):
        if isinstance(before, str) or isinstance(after, str):  # a choice, such as `better: lower`
            yield "setting", Text.same(key), before, after


def _paired(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[tuple[str, Any, Any]]:
    """Yield each key of either mapping with its old and new value; None where one lacks it."""
    for key in dict.fromkeys((*old, *new)):
        yield key, old.get(key), new.get(key)


def _number(setting: object) -> Text | None:
    """Return a number that a covenant fixes, as its quantity is read."""
    if not isinstance(setting, Constant):
        return None
    return setting.quantity.text(setting.value)


def _row_differences(
    where: str, old: Mapping[Text, Text], new: Mapping[Text, Text]
) -> Iterator[Difference]:
    """Yield how two tables differ, each given as points by band: other points, or one band in place of another."""
    for band in old:
        if band in new and old[band] != new[band]:
            yield Difference(where, "band", band, old[band], new[band])
    removed = [_row(band, old[band]) for band in old if band not in new]
    added = [_row(band, new[band]) for band in new if band not in old]
    for old_row, new_row in zip_longest(removed, added):
        yield Difference(where, "band", word("changes.band_table"), old_row, new_row)


def _row(band: Text, points: Text) -> Text:
    return Text.same("{}: {}").filled(band, points)


def _rows(table: object, line: Line) -> dict[Text, Text]:
    """Return the points of a table by its bands, in words."""
    if not isinstance(table, Table):
        return {}
    columns = [line.sources[name].quantity for name in table.columns]

    def bands_text(bands: Sequence[Band], language: Language) -> str:
        pairs = zip(bands, columns, strict=False)
        return ", ".join(band_text(band, language, quantity) for band, quantity in pairs)

    rows = [(Text.each(partial(bands_text, row.bands)), row.points) for row in table.rows]
    if table.otherwise is not None:
        rows.append((word("changes.otherwise"), table.otherwise))
    return {bands: Text.each(partial(number_text, points)) for bands, points in rows}


# Blocs between two editions


def with_new_inputs(old: Bloc, new: Bloc) -> Bloc:
    """Return *old* with the measures, fillings and targets that only the new covenant reads.

    They score nothing yet, but are there when the change that needs them is carried out.
    """
    new_registrations = {registration.unit: registration for registration in new.registrations}
    old_criteria = {criterion.id for criterion in old.covenant.criteria}

    def extended(before: Registration) -> Registration:
        after = new_registrations.get(before.unit, before)
        # Take over the fillings of criteria that are new, and the targets that no old line reads.
        # Anything else would change points before its change is carried out.
        old_symbols = symbols(*(line.formula for line in fill(old.covenant, before).lines))
        in_use = {split_variable_name(symbol.name) for symbol in old_symbols}
        slots = {id_: filling for id_, filling in after.slots.items() if id_ not in old_criteria}
        targets = {
            key: target for key, target in after.targets.items() if (Role.TARGET, key) not in in_use
        }
        return evolve(
            before, slots={**before.slots, **slots}, targets={**targets, **before.targets}
        )

    # A measure that was reported and is now computed would change points at once, so it waits for its own step.
    reported = old.covenant.measures
    computed = {id_: figure for id_, figure in new.covenant.computed.items() if id_ not in reported}
    covenant = evolve(
        old.covenant,
        measures={**new.covenant.measures, **reported},
        computed={**computed, **old.covenant.computed},
    )
    return evolve(old, covenant=covenant, registrations=tuple(map(extended, old.registrations)))


def _merged_reports(old: Bloc, new: Bloc) -> tuple[Report, ...]:
    """Return the reports of the new edition, plus the old rows about measures, nodes and units that it has dropped.

    So the old covenant can still be scored with them, which shows the effect of the new figures alone.
    """
    if {report.text for report in old.reports} == {report.text for report in new.reports}:
        return old.reports  # both were read from the same text
    unmatched = {(report.stage, report.unit): report for report in old.reports}
    nodes, measures = new.covenant.nodes, new.covenant.measures
    lines = {
        line.id
        for registration in new.registrations
        for line in fill(new.covenant, registration).lines
    }
    # For each field of a report, the ids that its entries can name in the new edition.
    new_ids = {
        "values": measures, "invalid": measures, "stated": nodes, "not_applicable": nodes, "waivers": lines,
        "agreed": nodes,
    }  # fmt: skip

    def merged(report: Report) -> Report:
        # Popping leaves in `unmatched` the old reports without a successor. A new report has no old rows to add.
        old_report = unmatched.pop((report.stage, report.unit), report)
        entries = {}
        for name, ids in new_ids.items():
            obsolete = {
                key: value
                for key, value in getattr(old_report, name).items()
                if key.partition("@")[0] not in ids  # a key is `id` or `id@period`
            }
            entries[name] = obsolete | getattr(report, name)
        return evolve(report, **entries)

    reports = tuple(map(merged, new.reports))
    new_units = {registration.unit for registration in new.registrations}
    return reports + tuple(report for report in unmatched.values() if report.unit not in new_units)


def is_consistent(covenant: Covenant) -> bool:
    """Say whether a covenant that has only some of the changes between two editions can be scored.

    Halfway, a criterion that moves may stand in two contents, a content may be empty, or a line or a tie-breaker may
    name something that is gone.
    """
    node_ids = [content.id for content in covenant.contents]
    node_ids += [criterion.id for criterion in covenant.criteria]
    line_ids = [line.id for line in covenant.lines]
    are_ids_unique = len(set(node_ids)) == len(node_ids) and len(set(line_ids)) == len(line_ids)
    # A line may count `only_if` its criterion has full points, or if another line of it is met.
    do_gates_exist = all(
        line.only_if in (None, "full", *(other.id for other in criterion.lines))
        for criterion in covenant.criteria
        for line in criterion.lines
    )
    is_nothing_empty = all(content.criteria for content in covenant.contents) and all(
        criterion.items or criterion.slot for criterion in covenant.criteria
    )
    tie_nodes = {breaker.node for breaker in covenant.ranking.tie_breakers} - {None}
    return (
        bool(node_ids)
        and are_ids_unique
        and do_gates_exist
        and is_nothing_empty
        and tie_nodes <= set(node_ids)
    )
