"""Write out the ready conditions and quotas of sectors that an `awards.yaml` names, as if the file had them itself.

A rule names a ready condition by `holds: SECTOR.NAME`, and a ready quota by `use`. This works on the file's plain
values, before they are checked. An *alias* leads from the path of what is added to where the file names it.
"""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve

from covenant_rules._compiler.covenant.measures import compile_source
from covenant_rules._compiler.covenant.ready import use_ready
from covenant_rules._engine.model.plain_converters import to_plain
from covenant_rules._engine.model.values import Plain, Scalar
from covenant_rules._engine.rules.ready import Kind, Ready
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._compiler.documents.problems import Document, PathKey

SECTIONS = ("classes", "awards", "elections", "vetoes", "unclassified", "conditions")
FIXED_BY_SOURCE = "E378"
AMOUNTS = ("at_most", "percent", "share", "by_class")


def expand_awards(document: Document, scope: LineScope) -> Document:
    """Return *document* with all that it takes from sectors; their measures are added to *scope*.

    What is malformed stays as it is, for the ordinary checks to name.
    """
    awards = _expand_rules(document.value, (), scope)
    if isinstance(awards, dict) and isinstance(entries := awards.get("periods"), list):
        periods = [
            _expand_rules(rules, ("periods", number), scope) for number, rules in enumerate(entries)
        ]
        awards = awards | {"periods": periods}
    return evolve(document, value=awards)


def _expand_rules(written: Plain, at: PathKey, scope: LineScope) -> Plain:
    """Return the rules of the year, or of one entry of `periods`, with all that they take from sectors."""
    if not isinstance(written, dict):
        return written
    awards = dict(written)
    own = awards.get("conditions", [])
    if not isinstance(own, list):
        return written
    defined = {_text_under("id", condition) for condition in own}
    # `_expand_rule` adds each ready condition that it meets, with where that is first named.
    ready_conditions: dict[str, PathKey] = {}
    for section in SECTIONS:
        rules = awards.get(section)
        if isinstance(rules, list):
            awards[section] = [
                _expand_rule(rule, (*at, section, number), defined, ready_conditions, scope)
                for number, rule in enumerate(rules)
            ]
    # Each of them joins the file's own named conditions, whose list the loop above has replaced too.
    conditions = awards.get("conditions", [])
    assert isinstance(conditions, list)
    for name, path in ready_conditions.items():
        ready = scope.ready[name]
        scope.problems.places.aliases[*at, "conditions", len(conditions)] = path
        title = {"vi": ready.title.vi, "en": ready.title.en}
        named = {"id": name, "title": title, **ready.definition, "source": str(ready.source)}
        conditions.append(to_plain(named))
        awards["conditions"] = conditions
    return awards


def _expand_rule(
    rule: Plain,
    path: PathKey,
    defined: set[str],
    ready_conditions: dict[str, PathKey],
    scope: LineScope,
) -> Plain:
    """Return a rule, such as a class or an award, with its ready quota written out and its legal sources cited.

    The ready conditions that it names are added to *ready_conditions*, unless the file has *defined* that name itself.
    """
    if not isinstance(rule, dict):
        return rule
    rule = dict(rule)
    _declare_sector_measures(rule.get("when"), (*path, "when"), scope)
    cited: list[Ready] = []

    # Ready conditions, such as `holds: SECTOR.NAME`.
    for name, at in _held_conditions(rule.get("when"), (*path, "when")):
        # A name without an installed sector is left to the ordinary check of names.
        if name in defined or "." not in name or scope.registry.sector_missing(name):
            continue
        ready = use_ready(name, Kind.CONDITION, at, scope)
        if ready is not None:
            _declare_sector_measures(to_plain(ready.definition), at, scope)
            ready_conditions.setdefault(name, at)
            cited.append(ready)

    # A ready quota, such as `quota: {use: SECTOR.NAME}`.
    quota = rule.get("quota")
    if isinstance(quota, dict) and isinstance(use := quota.get("use"), Scalar):
        ready = use_ready(use.text, Kind.QUOTA, (*path, "quota", "use"), scope)
        if ready is not None:
            rule["quota"] = _expand_quota(quota, ready, (*path, "quota"), scope)
            cited.append(ready)

    # The legal texts behind both join the rule's own `source`, each once.
    source = rule.get("source", Scalar(""))
    if cited and isinstance(source, Scalar):
        sources = [source.text, *(str(ready.source) for ready in cited)]
        rule["source"] = Scalar("; ".join(dict.fromkeys(filter(None, sources))))
    return rule


def _expand_quota(quota: dict[str, Plain], ready: Ready, path: PathKey, scope: LineScope) -> Plain:
    """Return *quota* with the keys of a ready quota; it may write neither those nor an amount itself."""
    for key in quota:
        if key in ready.definition or key in AMOUNTS:
            scope.problems.add(FIXED_BY_SOURCE, (*path, key), key=True, name=ready.id, setting=key)
    return {**quota, **{key: to_plain(value) for key, value in ready.definition.items()}}


def _declare_sector_measures(when: Plain | None, path: PathKey, scope: LineScope) -> None:
    """Add the measures of sectors that conditions look at to those that units report."""
    for value, _ in _under("measure", when, ()):
        name = _text_under("of", value).partition("@")[0]
        is_new = name not in scope.measures and name not in scope.computed
        if is_new and scope.registry.measure(name) is not None:
            compile_source(Scalar(name), path, scope)  # this adds it to the scope


def _text_under(key: str, mapping: Plain) -> str:
    """Return the text under *key*; "" if there is none, or *mapping* is malformed."""
    value = mapping.get(key) if isinstance(mapping, dict) else None
    return value.text if isinstance(value, Scalar) else ""


def _held_conditions(when: Plain | None, path: PathKey) -> Iterator[tuple[str, PathKey]]:
    """Yield each name under a `holds` in the conditions *when*, with the path of that key."""
    for value, at in _under("holds", when, path):
        if isinstance(value, Scalar):
            yield value.text, at
        elif isinstance(value, list):
            yield from ((name.text, at) for name in value if isinstance(name, Scalar))


def _under(key: str, value: Plain | None, path: PathKey) -> Iterator[tuple[Plain, PathKey]]:
    """Yield all that stands under *key*, at any depth, with its path."""
    if isinstance(value, list):
        for number, inner in enumerate(value):
            yield from _under(key, inner, (*path, number))
    elif isinstance(value, dict):
        for name, inner in value.items():
            if name == key:
                yield inner, (*path, name)
            else:
                yield from _under(key, inner, (*path, name))
