"""Turn the titles by which cells of `covenant.xlsx` call other rows into ids.

A title counts only where a name of its sort is wanted (`policy_names.py`). So a veto may be titled like the violation
that it tests, and a class like a level or a unit.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any

from attrs import evolve, frozen

from covenant_rules._common.language import id_of
from covenant_rules._common.names import NameIndex
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.structuring import IDENTIFIER
from covenant_rules._engine.model.awards import Awards, PeriodRules
from covenant_rules._engine.model.conditions import ANY, split_comparison
from covenant_rules._engine.model.policy import ALL, LOST, NEXT, NONE, Facts
from covenant_rules._load.workbook.cell_words import rename_values, words_to_ids
from covenant_rules._load.workbook.membership import MEMBER_OF
from covenant_rules._load.workbook.phrases import range_from_words
from covenant_rules._load.workbook.policy_names import CLASS_OF_PERIOD, level_of, rename_names
from covenant_rules._load.workbook.worksheets import AWARDS, RESULTS

_OWN_SORT = "title-names-its-own-sort"
_KEYWORDS = (ANY, ALL, LOST, NEXT, NONE)

Values = Mapping[str, Any]
Titled = tuple[str, str]  # an id and a title


@frozen(slots=False)
class _Names:
    """The names of one sort: the *titled* rows, and *others* that have no title."""

    titled: tuple[Titled, ...] = ()
    others: tuple[str, ...] = ()

    def find(self, text: str) -> str | None:
        """Return the id that *text* means, or None if it means none of these. A title of two rows stays as it is."""
        if text in self._ids and not undone(_OWN_SORT):
            return text
        # What is written like an id is a key or an id, unless it is exactly a title.
        title = text if IDENTIFIER.fullmatch(text) else self._titles.find(text) or text
        ids = self._ids_by_title.get(title)
        if ids is None:
            return None
        return next(iter(ids)) if len(ids) == 1 else text

    @cached_property
    def _ids(self) -> set[str]:
        return {*_KEYWORDS, *self.others, *(row_id for row_id, _ in self.titled)}

    @cached_property
    def _ids_by_title(self) -> dict[str, set[str]]:
        ids: dict[str, set[str]] = {}
        for row_id, title in self.titled:
            ids.setdefault(title, set()).add(row_id)
        return ids

    @cached_property
    def _titles(self) -> NameIndex:
        return NameIndex(dict.fromkeys(self._ids_by_title, ()))


@frozen
class Titles:
    """The ids for the titles of a workbook's rows, by sort."""

    names: Mapping[str, _Names]
    # The ids of the rules about awards that were made from their titles, as `co-thi-dua` from `Cờ thi đua`.
    made_ids: Mapping[str, str]

    @classmethod
    def of(cls, values: Values) -> Titles:
        """Return the titles in the *values* of a workbook. Classes, vetoes and conditions are the year's."""
        policy = values.get(AWARDS, {})
        rules = [
            row
            for scope in (policy, *_entries(policy.get("periods")))
            for row in _rows_of(scope, *RESULTS)
        ]
        made_ids = {title: row_id for row_id, title in rules if row_id == id_of(title)}
        names = _names_of_covenant(values) | _names_of_policy(policy, values)
        names["any row"] = _Names((*names["measure"].titled, *names["unit"].titled, *rules))
        return cls(names, made_ids).among(policy)

    def id_for(self, text: str, sort: str) -> str:
        """Return the id that *text* means where a name of *sort* is wanted. Any other text stays."""
        if undone(_OWN_SORT):
            return self._id_of_any_row(text)
        names = self.names.get(sort, _Names())
        if found := names.find(text):
            return found
        sign, limit = split_comparison(range_from_words(text))  # `>= Tốt`, or `Tốt trở lên`
        found = names.find(limit) if sign else None
        # A range that is written with its sign and an id keeps its spelling.
        if found and split_comparison(text) != (sign, found):
            return f"{sign} {found}"
        return text

    def policy_with_ids(self, policy: Values) -> dict[str, Any]:
        """Return the content of `awards.yaml` with ids for its titles."""
        if undone(_OWN_SORT):
            return dict(rename_values(dict(policy), self._id_of_any_row))
        of_year = {key: value for key, value in policy.items() if key not in ("periods", "facts")}
        with_ids = {**policy, **rename_names(of_year, Awards, self.id_in_rule)}
        if isinstance(policy.get("periods"), list):
            # Each entry has classes, vetoes and conditions of its own.
            with_ids["periods"] = [
                rename_names(entry, PeriodRules, self.among(entry).id_in_rule)
                for entry in policy["periods"]
            ]
        if "facts" in policy:
            with_ids["facts"] = self._facts_with_ids(policy["facts"])
        return with_ids

    def _facts_with_ids(self, facts: Any) -> Any:
        def id_in_fact(text: str, sort: str) -> str:
            # A decision has its class or award under `class` so far, and may be for any period.
            return self.id_for(text, "decided" if sort == "class" else sort)

        facts = rename_names(facts, Facts, id_in_fact)
        if isinstance(facts, dict) and isinstance(groups := facts.get("groups"), dict):
            facts["groups"] = {self.id_for(name, "group"): groups[name] for name in groups}
        return facts

    def id_in_rule(self, text: str, sort: str) -> str:
        """Return the id for *text* in a rule about awards."""
        # Stored workbooks have a rule's title for any text of a condition that equals its id, as in `group: Cờ`.
        if text in self.made_ids and not self.names.get(sort, _Names()).find(text):
            return self.made_ids[text]
        return self.id_for(text, sort)

    def among(self, rules: Any) -> Titles:
        """Return these titles with the classes, vetoes and conditions of *rules*: the year's, or those of periods."""
        own = {
            "class": _Names(_rows_of(rules, "classes")),
            # A line of a criterion can be a veto too.
            "veto": _Names(_rows_of(rules, "vetoes"), self.names["node"].others),
            "condition": _Names(_rows_of(rules, "conditions")),
        }
        return evolve(self, names={**self.names, **own})

    def _id_of_any_row(self, text: str) -> str:
        names = self.names["any row"]
        sign, limit = split_comparison(text)
        if sign and limit[0].isalpha() and text not in (title for _, title in names.titled):
            return f"{sign} {self._id_of_any_row(limit)}"
        return names.find(text) or text


def _names_of_covenant(values: Values) -> dict[str, _Names]:
    """Return the measures, their levels, the units, the periods and the criteria, by sort."""
    measures = values.get("measures") or {}
    units = _titled(values.get("units"), "unit")
    names = {
        "measure": _Names(_titled([{**body, "id": name} for name, body in measures.items()])),
        "unit": _Names(units),
        "period": _Names(_titled(values.get("periods"))),
        "node": _Names(others=tuple(_ids_within(values.get("contents")))),
    }
    for name, body in measures.items():
        if isinstance(levels := body.get("names"), list):
            # A cell about awards hands on a level such as `Không` (no) as the keyword `false`.
            read = [(str(level), words_to_ids(str(level), "when", awards=True)) for level in levels]
            names[level_of(name)] = _Names(tuple(read))
    return names


def _names_of_policy(policy: Values, values: Values) -> dict[str, _Names]:
    """Return the names of those sorts that are the same in the rules of the year and of its periods."""
    facts = policy["facts"] if isinstance(policy.get("facts"), dict) else {}
    people = [person for person, _ in _titled(facts.get("people"), "person")]
    awards = _rows_of(policy, "awards", "elections")
    classes = _rows_of(policy, "classes")
    period_classes = tuple(
        row for entry in _entries(policy.get("periods")) for row in _rows_of(entry, "classes")
    )
    return {
        **dict.fromkeys(("award", "heir", "from"), _Names(awards)),
        **dict.fromkeys(("earlier", "quota"), _Names((*classes, *awards))),
        CLASS_OF_PERIOD: _Names(period_classes),
        "decided": _Names((*classes, *period_classes, *awards)),
        "ballot": _Names(_rows_of(policy, "ballots")),
        "report": _Names(_rows_of(policy, "reports")),
        "person": _Names(_titled(values.get("units"), "unit"), tuple(people)),
        "group": _groups(policy, facts, values),
    }


def _groups(policy: Values, facts: Values, values: Values) -> _Names:
    """Return the names of groups. One without a row of its own goes by the title of the award with its id."""
    rows = _rows_of(policy, "groups")
    titles = {title for _, title in rows}
    rows += tuple(row for row in _rows_of(policy, "awards") if row[1] not in titles)
    sections = (facts.get("groups"), values.get("posts"))
    listed = {name for names in sections if isinstance(names, dict) for name in names}
    beside_units = {name for unit in _entries(values.get("units")) for name in _groups_of(unit)}
    # A list may be headed by the title of its group, unless that group has another list under its id.
    listed -= {title for group, title in _rows_of(policy, "groups") if group not in listed}
    return _Names(rows, (*listed, *(beside_units - {title for _, title in rows})))


def _groups_of(unit: Values) -> list[str]:
    names = unit.get(MEMBER_OF, [])
    return [str(name) for name in (names if isinstance(names, list) else [names])]


def _rows_of(rules: Any, *sections: str) -> tuple[Titled, ...]:
    if not isinstance(rules, Mapping):
        return ()
    return tuple(row for section in sections for row in _titled(rules.get(section)))


def _titled(rows: Any, id_key: str = "id") -> tuple[Titled, ...]:
    """Return the id and the title of each of *rows*: the Vietnamese title, or else the English one."""
    titled = []
    for row in _entries(rows):
        row_id, title = row.get(id_key), row.get("title")
        if isinstance(title, dict):
            title = title.get("vi") or title.get("en")
        titled.append((str(row_id), str(title or row_id)))
    return tuple(titled)


def _entries(value: Any) -> Iterable[Values]:
    """Return the mappings of a list; the loader reports any other shape."""
    return [entry for entry in value if isinstance(entry, dict)] if isinstance(value, list) else []


def _ids_within(nodes: Any) -> Iterator[str]:
    """Yield the ids of contents, criteria and lines, at any depth."""
    for node in _entries(nodes):
        if "id" in node:
            yield str(node["id"])
        for inner in node.values():
            yield from _ids_within(inner)
