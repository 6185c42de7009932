"""Keep references right when an edit gives a criterion or measure another id.

Tie-breakers, the conditions of awards and links name them by id, as in `{"highest": "revenue"}` or
`{"points": {"of": "1.2"}}`. Editions are paired by the stems of these: `revenue` and `points:1.2`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Any

from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.state.keys import Key, Prefix, in_period, split_period
from covenant_rules_server.state.meanings import meanings, partners
from covenant_rules_server.state.rules import Rules, as_list, open_rules
from covenant_rules_server.wording import label, spoken

# Whether each kind of tie-breaker or condition names a criterion or a measure.
NAMED = {
    "points": Prefix.POINTS,
    "percent": Prefix.POINTS,
    "bonus": Prefix.POINTS,
    "penalty": Prefix.POINTS,
    "measure": Prefix.MEASURE,
    "highest": Prefix.MEASURE,
    "lowest": Prefix.MEASURE,
}


@frozen
class Reference:
    """An id that is written in *holder* under *field*; *prefix* tells a criterion's from a measure's."""

    holder: dict[str, Any]
    field: str
    prefix: Prefix

    @property
    def stem(self) -> str:
        """The key by which editions are paired."""
        name, _period = split_period(self.holder[self.field])
        return str(Key(self.prefix, name))


def with_references_moved(rules: Rules, covenant: dict[str, Any]) -> dict[str, Any]:
    """Return an edited *covenant* with the awards and links of *rules*, after updating the ids that they refer to.

    If the edit moves "Revenue" from 1.2 to 1.3, a tie-breaker, condition or link that named 1.2 now names 1.3.
    """
    if not _references_in(rules):
        return {"covenant": covenant}
    covenant = deepcopy(covenant)
    awards = rules.definition("awards")
    links = rules.definition("links")
    edited = without_references(covenant)
    new_keys = partners(meanings(rules), meanings(edited))

    for reference in (*_tie_breakers(covenant["ranking"]), *_conditions(awards)):
        old_stem = reference.stem
        written = reference.holder[reference.field]
        # This changes `covenant` or `awards` in place, and with it the stem of the reference.
        reference.holder[reference.field] = _with_new_id(written, old_stem, new_keys)
        if reference.stem != old_stem and _is_unused_measure(edited, old_stem):
            covenant["measures"].pop(old_stem, None)  # the edit had kept the old measure only for this reference
    _move_linked_figures(links, new_keys)
    return {"covenant": covenant, "awards": awards, "links": links}


def _with_new_id(written: str, stem: str, new_keys: Mapping[str, str]) -> str:
    """Return a *written* reference with the new id of its *stem*. It keeps its period: `1.2@t3` becomes `1.3@t3`."""
    _name, period = split_period(written)
    return in_period(Key.parse(new_keys.get(stem, stem)).name, period)


def _move_linked_figures(links: dict[str, Any], new_keys: Mapping[str, str]) -> None:
    """Put each linked figure, which stands in *links* under the id of its measure, under that measure's new id."""
    linked_figures = links.get("figures") or {}
    new_figure_keys = {}
    for key in linked_figures:
        measure, _period = split_period(key)
        new_figure_keys[key] = _with_new_id(key, measure, new_keys)
    would_collide = len(set(new_figure_keys.values())) < len(linked_figures)
    if linked_figures and not would_collide:  # else they stay, and `strayed_references` warns
        links["figures"] = {new_figure_keys[key]: link for key, link in linked_figures.items()}


def without_references(covenant: dict[str, Any]) -> Rules:
    """Load an edited covenant alone and without its tie-breakers, whose ids may be those of the old edition."""
    return open_rules({"covenant": covenant | {"ranking": covenant["ranking"] | {"tie_breakers": []}}}, {})


def _is_unused_measure(rules: Rules, measure: str) -> bool:
    """Say whether no criterion reads a measure, and no computed figure could."""
    covenant = rules.bloc.covenant
    return measure in covenant.measures and not covenant.computed and not meanings(rules)[measure].owners


def strayed_references(old: Rules, new: Rules) -> Iterator[str]:
    """Warn of each reference that an edit left as it was, although its id now stands for something else.

    An example is a tie-breaker that still names 1.2, after "Revenue" has moved from there to 1.3.
    """
    new_references = _references_in(new)
    unchanged = [reference for reference in _references_in(old) if reference in new_references]
    if not unchanged:
        return
    before = meanings(old)
    after = meanings(new)
    new_keys = partners(before, after)
    message = _("{}: chỗ trước đây xét “{}” nay xét “{}”. Nếu không đúng ý, hãy sửa ở “Toàn văn (YAML)”.")
    for section, _position, stem in unchanged:
        if stem in before and stem in after and new_keys.get(stem) != stem:
            yield message.format(label(section), spoken(before[stem].label), spoken(after[stem].label))


def with_earlier_versions(
    covenant: dict[str, Any], awards: dict[str, Any], versions: Mapping[str, list[str]]
) -> tuple[dict[str, Any], list[str]]:
    """Return the covenant and the awards in which whatever names a criterion also names its earlier *versions*.

    Each period is then judged by the version that it has. The second result lists the criteria that were named.
    """
    named = []

    def extended(value: Any) -> Any:
        """Return written rules in which each test of such a criterion has become a group of tests."""
        match value:
            case {"points": {"of": str(name)}} | {"percent": {"of": str(name)}} if name in versions:
                named.append(name)
                return {_group_for(value): [*_for_versions(value, versions[name]), value]}
            case {"all": [*tests, last]} | {"any": [*tests, last]} if _is_group_of_versions(value, versions):
                ((kind, group),) = extended(last).items()  # an earlier change has made this group, which only grows
                return {kind: [*tests, *(test for test in group if test not in tests)]}
            case dict():
                return {key: extended(inner) for key, inner in value.items()}
            case list():
                return [extended(member) for member in value]
        return value

    ranking = covenant["ranking"]
    for reference in list(_tie_breakers(ranking)):
        name = reference.holder[reference.field]
        if reference.prefix is Prefix.POINTS and name in versions:
            named.append(name)
            after = ranking["tie_breakers"].index(reference.holder) + 1
            ranking["tie_breakers"][after:after] = [{reference.field: each} for each in reversed(versions[name])]
    return {"covenant": covenant, "awards": extended(awards)}, list(dict.fromkeys(named))


def _group_for(test: Mapping[str, Any]) -> str:
    """Return how the tests of several versions combine.

    “At least 80 %” must hold under `all` of them. Its opposite, “below 80 %”, then holds under `any`.
    """
    (asked,) = test.values()
    return "any" if str(asked["is"]).lstrip().startswith(("<", "≤")) else "all"


def _for_versions(test: Mapping[str, Any], names: list[str]) -> list[dict[str, Any]]:
    """Return the same *test* for each of the criteria with these *names*."""
    return [{kind: asked | {"of": name} for kind, asked in test.items()} for name in names]


def _is_group_of_versions(group: Mapping[str, Any], versions: Mapping[str, list[str]]) -> bool:
    """Say whether an `all` or `any` has one test for several criteria, the last of which has earlier *versions*."""
    ((kind, tests),) = group.items()
    match tests[-1]:
        case {"points": {"of": str(name)}} | {"percent": {"of": str(name)}} if name in versions:
            names = [reference.holder["of"] for reference in _conditions(tests)]
            return kind == _group_for(tests[-1]) and tests == _for_versions(tests[-1], names)
    return False


def named_figures(rules: Rules) -> set[str]:
    """Return the ids of the measures that conditions, tie-breakers and links name, and of the vetoes that are named."""
    stems = (Key.parse(stem) for _section, _position, stem in _references_in(rules))
    measures = {key.name for key in stems if key.prefix is Prefix.MEASURE}
    return measures | set(_named_vetoes(rules.definition("awards")))


def _named_vetoes(value: Any) -> Iterator[str]:
    if isinstance(value, list):
        for member in value:
            yield from _named_vetoes(member)
    elif isinstance(value, dict):
        for kind, member in value.items():
            yield from as_list(member) if kind == "veto" else _named_vetoes(member)


def _references_in(rules: Rules) -> list[tuple[str, int, str]]:
    """Return the section, the position in it and the stem of each reference."""
    tie_breakers = _tie_breakers(rules.definition("covenant")["ranking"])
    conditions = _conditions(rules.definition("awards"))
    by_section = {
        "ranking.tie_breakers": [reference.stem for reference in tie_breakers],
        "awards": [reference.stem for reference in conditions],
        "links": [split_period(key)[0] for key in rules.definition("links").get("figures") or {}],
    }
    return [(section, position, stem) for section, stems in by_section.items() for position, stem in enumerate(stems)]


def _tie_breakers(ranking: Mapping[str, Any]) -> Iterator[Reference]:
    for breaker in ranking.get("tie_breakers") or []:
        if isinstance(breaker, dict):
            yield from (Reference(breaker, kind, NAMED[kind]) for kind in breaker if kind in NAMED)


def _conditions(value: Any) -> Iterator[Reference]:
    """Yield the `of` of each condition, at any depth of the written rules of awards, that names an id."""
    if isinstance(value, list):
        for member in value:
            yield from _conditions(member)
    elif isinstance(value, dict):
        for kind, member in value.items():
            if kind in NAMED and isinstance(member, dict) and isinstance(member.get("of"), str):
                yield Reference(member, "of", NAMED[kind])
            else:
                yield from _conditions(member)
