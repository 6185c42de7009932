"""Two editions of a bloc-year as named changes, found by walking over their frozen values side by side.

The same walk carries changes out: it builds the bloc that has the first so many of them, so that each can be
given what it moves. Its order is that of the covenant: of every part first its own numbers, then its members.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import repeat, zip_longest
from typing import Any

from attrs import evolve, field, fields, frozen

from covenant_rules.compiled.bloc import Bloc, Filling, Registration, Report, fill
from covenant_rules.compiled.covenant import (
    Computed,
    Covenant,
    Criterion,
    Effect,
    Line,
    Ranking,
    Source,
    TieBreaker,
)
from covenant_rules.compiled.no_work import line_formula
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.formula.quantity import Measure, Quantity
from covenant_rules.formula.table import Band, Table
from covenant_rules.formula.tree import Apply, Constant, Symbol, symbols
from covenant_rules.formula.words import band_text, describe_formula
from covenant_rules.model.caps import Limits
from covenant_rules.model.terms import Dates, Period, Rounding, Slot
from covenant_rules.rules.rule import Rule
from covenant_rules.text.added_fields import AddedFields
from covenant_rules.text.language import Text, number_text, word, words


@frozen
class Difference(AddedFields):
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

# What a field is about; else it is what its class is about.
_FIELDS = {
    "points": "standard", "combine": "combine", "weight": "weight", "at_most": "cap", "only_if": "gate",
    "when_missing": "treatment", "when_invalid": "treatment", "not_applicable": "treatment",
    "round_to": "rounding", "slot": "treatment", "valid": "setting", "effect": "setting",
}  # fmt: skip
_CLASSES = {
    Limits: "cap", Rounding: "rounding", Ranking: "ranking", Covenant: "sheet", Measure: "measure",
    Registration: "registration",
}  # fmt: skip
_MEMBERS = {
    "measures": "measure", "contents": "content", "criteria": "criterion", "items": "line", "members": "line",
    "registrations": "registration", "slots": "registration", "targets": "target", "computed": "measure",
}  # fmt: skip
_FORMULA = (
    "rule",
    "effect",
    "formula",
    "points",
    "sources",
    "settings",
    "bound",
    "work",
)  # change together
_SILENT = {
    "id",
    "unit",
    "title",
    "edition",
    "digest",
    "owner",
    "headings",
    "source",
    "unranked_because",
    "wording",
    "documents",
    "ready",
    "themed",
}  # no points in them


def changes(old: Bloc, new: Bloc) -> list[CovenantChange]:
    """Return what leads from *old* to *new*, in the order of the covenant; *old* is `prepared`."""
    found: list[CovenantChange] = []

    def listed(change: CovenantChange) -> bool:
        found.append(change)
        return False

    _Walk(listed).bloc(old, new)
    return found


def changed(old: Bloc, new: Bloc, count: int) -> Bloc:
    """Return *old* with the first *count* of the changes that lead to *new*."""
    left = iter(range(count))
    return _Walk(lambda _: next(left, None) is not None).bloc(old, new)


@frozen
class _Walk:
    """Builds the bloc between two editions, and asks of every change whether it is carried out.

    *restated* notes of which criteria the standard points differ, and whether that is carried out.
    *new_rules* notes the same of the rules of slots.
    """

    accepts: Callable[[CovenantChange], bool]
    restated: dict[str, bool] = field(factory=dict)
    new_rules: dict[str, bool] = field(factory=dict)

    def one(self, where: str, about: str, name: Text, old: Any, new: Any) -> Any:
        """Return one of two values that differ."""
        told = Difference(where, about, name, value_text(old), value_text(new), (old, new))
        return new if self.accepts((told,)) else old

    def bloc(self, old: Bloc, new: Bloc) -> Bloc:
        """Return the bloc between two editions."""
        reports, told = _reports(old, new), word("changes.reported_evidence")
        if reports == old.reports or not self.accepts((Difference("", "evidence", told),)):
            reports = old.reports
        measures = {**old.covenant.measures, **new.covenant.measures}
        covenant = self.part(old.covenant, evolve(new.covenant, measures=measures), "")
        before, now, after = map(_slot_rules, (old.covenant, covenant, new.covenant))
        for slot in before.keys() & after.keys():
            if before[slot] != after[slot]:
                self.new_rules[slot] = now.get(slot) == after[slot]
        registrations = self.members(old, new, "registrations")
        return evolve(old, covenant=covenant, reports=reports, registrations=registrations)

    def part(self, old: Any, new: Any, where: str, unit: str = "", criterion: str = "") -> Any:
        """Return a part between two editions: first its own numbers, then its members.

        Args:
            old: the part in the old edition.
            new: the part in the new one.
            where: its id.
            unit: who registered it, with a colon; empty for what stands in the covenant.
            criterion: the criterion that it is, or stands in.
        """
        if isinstance(old, Computed):
            if old.source == new.source:
                return old
            return self.one(where, "measure", word("changes.formula"), old, new)
        kind, found = type(old), dict[str, Any]()
        own = [one.name for one in fields(kind) if one.eq and one.name not in _SILENT]
        for name in sorted(own, key=_MEMBERS.__contains__):
            ends = getattr(old, name), getattr(new, name)
            if ends[0] == ends[1] or (kind is Line and name in _FORMULA):
                continue
            if name in _MEMBERS:
                found[name] = self.members(old, new, name, unit, criterion)
            elif type(ends[0]) in (Limits, Rounding, Ranking):
                found[name] = self.part(*ends, where)
            else:
                about = _CLASSES[kind] if kind is Ranking else _FIELDS.get(name) or _CLASSES[kind]
                known = words("caps") if kind is Limits else words("changes")
                said = known.get(f"{about}_{name}") or known.get(f"field_{name}") or known.get(name)
                found[name] = self.one(where, about, said or Text.same(name), *ends)
                if name == "points":
                    self.restated[where] = found[name] == ends[1]
        if kind is Line and self.formula(old, new, where, criterion, signed=bool(unit)):
            found |= {name: getattr(new, name) for name in _FORMULA}
        if kind in (Line, Criterion):  # no covenant was ever loaded with what stands between two
            found["made_of"] = ()
        return evolve(old, **found)

    def formula(self, old: Line, new: Line, where: str, criterion: str, *, signed: bool) -> bool:
        """Say whether the formula of a line is the new one; all that makes it changes together."""
        found = _formula(where, old, new, signed=signed)
        own = [one for one in found if one.about != "standard"]
        if criterion not in self.restated or (own and old.rule.takes_points):
            own = found
        # Where only the standard differs, that is the change of the criterion.
        return self.accepts(tuple(own)) if own else self.restated.get(criterion, False)

    def members(self, old: Any, new: Any, name: str, unit: str = "", criterion: str = "") -> Any:
        """Return the members between those of two editions, in the order of the new one."""
        before, after = (_keyed(getattr(edition, name)) for edition in (old, new))
        order = list(after)
        for position, key in enumerate(before):
            if key not in after:  # what is gone keeps its place after its predecessor
                order.insert(order.index([*before][position - 1]) + 1 if position else 0, key)
        about, found = _MEMBERS[name], {}
        for key in order:
            one, other = before.get(key), after.get(key)
            id_, title = (key[0], Text.same(key[1])) if about == "target" else (key, None)
            who = f"{key}:" if name == "registrations" else unit
            own = key if name in ("criteria", "slots") else criterion
            if one == other:
                found[key] = one
            elif name == "slots" and key in self.new_rules and one and other:
                # What the rule changes in a filling is the rule's doing, and only the rest the unit's.
                rescored = self.part(_under_rule_of(other, one), other, unit + id_, who, own)
                found[key] = rescored if self.new_rules[key] else one
            elif type(one) is type(other) and about != "target":
                found[key] = self.part(one, other, unit + id_, who, own)
            else:
                member = "changes.member" if about == "registration" else f"changes.about_{about}"
                ends = (p if p is None else getattr(p, "title", p) or id_ for p in (one, other))
                old_title, new_title = map(value_text, ends)
                told = Difference(unit + id_, about, title or word(member), old_title, new_title)
                found[key] = other if self.accepts((told,)) else one
        kept = {key: part for key, part in found.items() if part is not None}
        return kept if isinstance(getattr(old, name), Mapping) else tuple(kept.values())


def _slot_rules(covenant: Covenant) -> Mapping[str, object]:
    return {one.id: one.slot.with_ for one in covenant.criteria if one.slot is not None}


def _under_rule_of(new: Filling, old: Filling) -> Filling:
    """Return the *new* lines with the *old* target; all of *old* where the unit changed its indicator too."""
    awards = [
        line for filling in (old, new) for line in filling.lines if line.effect is Effect.AWARD
    ]
    figures = {frozenset(line.measures) for line in awards}
    directions = {line.bound.get("better") for line in awards} - {None}
    if len(figures) != 1 or len(directions) > 1 or tuple(new.lines) != new.items:
        return old
    target = awards[0].bound.get("target")
    lines = list(new.lines)
    for number, line in enumerate(lines):
        now = line.bound.get("target")
        if isinstance(target, Constant) and isinstance(now, Constant) and now.value != target.value:
            bound = {**line.bound, "target": target}
            settings = {**line.settings, "target": target.value}
            formula = line_formula(line.rule, line.sources, bound, line.work)
            lines[number] = evolve(
                line, formula=formula, bound=bound, settings=settings, made_of=()
            )
    return Filling(tuple(lines), new.title, new.combine, new.ready)


def _keyed(members: Any) -> Mapping[Any, Any]:
    """Return members by what names them in both editions."""
    if isinstance(members, Mapping):
        return members
    return {one.unit if isinstance(one, Registration) else one.id: one for one in members}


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
            return Text.each(lambda at: number_text(value, at))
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
        case Slot(unfilled, floors):
            limits = ", ".join(f"{k} ≥ {number_text(v, 'en')}" for k, v in floors.items())
            rule = ", ".join(f"{name}: {text}" for name, text in (value.with_ or {}).items())
            return Text.same("; ".join(filter(None, (str(unfilled), limits, rule))))
        case Period():
            return Text.same(f"{value.id} × {value.weight}")
        case TieBreaker():
            return Text.same(value.name)
        case tuple():
            parts = [text for text in map(value_text, value) if text is not None]
            return Text.joined(", ", parts) if parts else Text.same("—")
        case _:
            return Text.same(str(value))


def _formula(where: str, old: Line, new: Line, *, signed: bool) -> list[Difference]:
    """Return what differs in what the formula of a line is made of; *signed* by a registration."""

    def each(name: str) -> Iterator[tuple[str, Any, Any]]:
        one, other = getattr(old, name), getattr(new, name)
        return ((key, one.get(key), other.get(key)) for key in dict.fromkeys((*one, *other)))

    pairs: list[tuple[str, Text, Any, Any]] = [
        ("setting", word("changes.field_effect"), old.effect, new.effect),
        ("standard", word("changes.field_points"), old.points, new.points),
    ]
    if old.rule.id == new.rule.id:
        prints = old.rule.fingerprint, new.rule.fingerprint
        pairs.insert(0, ("setting", word("changes.what_rule_says"), *prints))
    else:
        pairs.insert(0, ("setting", word("changes.rule"), old.rule, new.rule))
    for key, *_ in each("settings"):
        about = "target" if signed or key == "target" else "setting"
        one, other = (_number(line.bound.get(key)) for line in (old, new))
        pairs.append((about, Text.same(key), one, other))
    pairs += (("source", Text.same(key), one, other) for key, one, other in each("sources"))
    for key, one, other in each("bound"):
        if isinstance(one, str) or isinstance(other, str):
            pairs.append(("setting", Text.same(key), one, other))
    found = [
        Difference(where, about, name, value_text(one), value_text(other), (one, other))
        for about, name, one, other in pairs
        if one != other
    ]
    for _, one, other in each("bound"):
        if isinstance(one, Table) or isinstance(other, Table):
            found += _bands(where, _rows(one, old), _rows(other, new))
    if not found and old.formula != new.formula:
        formulas = (old.formula, new.formula)
        before = value_text(old.formula)
        after = value_text(new.formula)
        found.append(Difference(where, "setting", word("changes.formula"), before, after, formulas))
    return found


def _number(setting: object) -> Text | None:
    """Return a number that a covenant fixes, as its quantity is read."""
    if not isinstance(setting, Constant):
        return None
    return setting.quantity.text(setting.value)


def _bands(where: str, old: Mapping[Text, Text], new: Mapping[Text, Text]) -> Iterator[Difference]:
    """Yield the rows that differ: the points of a band, or a band that another one replaces."""
    for band in old:
        if band in new and old[band] != new[band]:
            yield Difference(where, "band", band, old[band], new[band])
    gone = [_row(band, old[band]) for band in old if band not in new]
    come = [_row(band, new[band]) for band in new if band not in old]
    for one, other in zip_longest(gone, come):
        yield Difference(where, "band", word("changes.band_table"), one, other)


def _row(band: Text, points: Text) -> Text:
    return Text.same("{}: {}").filled(band, points)


def _rows(table: object, line: Line) -> dict[Text, Text]:
    """Return the points of a table by its bands, in words."""
    if not isinstance(table, Table):
        return {}
    columns = [line.sources[name].quantity for name in table.columns]

    def bands(row: Sequence[Band]) -> Text:
        return Text.each(lambda at: ", ".join(map(band_text, row, repeat(at), columns)))

    rows = [(bands(row.bands), row.points) for row in table.rows]
    if table.otherwise is not None:
        rows.append((word("changes.otherwise"), table.otherwise))
    return {band: value_text(points) or band for band, points in rows}


# Blocs between two editions


def prepared(old: Bloc, new: Bloc) -> Bloc:
    """Return *old* with what only parts of the new covenant will ask for; nothing of it scores there yet."""
    later = {r.unit: r for r in new.registrations}
    known = {criterion.id for criterion in old.covenant.criteria}

    def own(signed: Registration) -> Registration:
        other = later.get(signed.unit, signed)
        every = symbols(*(line.formula for line in fill(old.covenant, signed).lines))
        asked = {split_variable_name(symbol.name) for symbol in every}
        slots = {key: filling for key, filling in other.slots.items() if key not in known}
        targets = {k: v for k, v in other.targets.items() if (Role.TARGET, k) not in asked}
        return evolve(
            signed, slots={**signed.slots, **slots}, targets={**targets, **signed.targets}
        )

    covenant = evolve(old.covenant, measures={**new.covenant.measures, **old.covenant.measures})
    return evolve(old, covenant=covenant, registrations=tuple(map(own, old.registrations)))


def _reports(old: Bloc, new: Bloc) -> tuple[Report, ...]:
    """Return the reports of the new edition, with the old figures for which its covenant has no place.

    So the old covenant can still be scored with them, and they are news of figures alone.
    """
    if {report.text for report in old.reports} == {report.text for report in new.reports}:
        return old.reports
    before = {(report.stage, report.unit): report for report in old.reports}
    nodes, measures = new.covenant.nodes, new.covenant.measures
    lines = {line.id for r in new.registrations for line in fill(new.covenant, r).lines}
    places = {
        "values": measures, "invalid": measures, "stated": nodes, "not_applicable": nodes, "waivers": lines,
        "agreed": nodes,
    }  # fmt: skip

    def merged(report: Report) -> Report:
        one = before.pop((report.stage, report.unit), report)
        found = {
            name: {k: v for k, v in getattr(one, name).items() if k.partition("@")[0] not in known}
            | getattr(report, name)
            for name, known in places.items()
        }
        return evolve(report, **found)

    reports = tuple(map(merged, new.reports))
    gone = {registration.unit for registration in new.registrations}
    return reports + tuple(report for report in before.values() if report.unit not in gone)


def is_whole(covenant: Covenant) -> bool:
    """Say whether a covenant has nothing twice, nothing empty, and names nothing that is gone."""
    ids = [content.id for content in covenant.contents] + [c.id for c in covenant.criteria]
    lines = [line.id for line in covenant.lines]
    gates = all(
        line.only_if in (None, "full", *(other.id for other in criterion.lines))
        for criterion in covenant.criteria
        for line in criterion.lines
    )
    full = all(content.criteria for content in covenant.contents) and all(
        criterion.items or criterion.slot for criterion in covenant.criteria
    )
    named = {breaker.node for breaker in covenant.ranking.tie_breakers} - {None}
    unique = len({*ids}) == len(ids) and len({*lines}) == len(lines)
    return bool(ids) and unique and gates and full and named <= {*ids}
