"""What a change of the set-up removes or overwrites. The head sees this list before the change comes into force."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from django.utils.translation import gettext as _

from covenant_rules_server.state.changed_targets import target_changes
from covenant_rules_server.state.differences import NOTHING, Difference, compare, describe, titles_of
from covenant_rules_server.state.facts import TABLES
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rule_sentences import sample_rows
from covenant_rules_server.state.rules import Rules, as_compared
from covenant_rules_server.state.table_pairs import Table, pair_by_title
from covenant_rules_server.state.tables import outline
from covenant_rules_server.wording import spoken

RULE_KEYS = ("points", "wording", "lines", "rule", "with", "from")  # of a criterion; a form puts these into words


def removals(old: Rules, new: Rules, renames: Renames) -> list[Difference]:
    """Return the targets, facts and votes that the *old* rules hold and the *new* ones do not, both with their facts.

    Figures are not among them. The head is asked what became of their rows, and `effects` names those that misfit.
    """
    targets = [change for change in target_changes(old, new, renames) if change.old != NOTHING]
    return [*targets, *_lost_rows(old, new, renames), *_lost_votes(old, new, renames)]


def _lost_rows(old: Rules, new: Rules, renames: Renames) -> Iterator[Difference]:
    """Yield each row of facts, such as a violation, that is gone. A person who moves to another unit is not."""
    old_facts = old.facts()
    new_facts = new.facts()
    for name, table in TABLES.items():
        kept = [_identity(row, Renames()) for row in table.rows(new_facts.get(name))]
        for row in table.rows(old_facts.get(name)):
            if _identity(row, renames) not in kept:
                # In the table's order, since PostgreSQL sorts the keys of a stored row.
                cells = [row[name] for name in table.columns if name in row and name not in ("person", "leader")]
                yield Difference(str(table.title), describe(cells, titles=titles_of(old)), NOTHING)


def _identity(row: Mapping[str, Any], renames: Renames) -> Any:
    if "person" in row:
        return row["person"]
    # A violation that only gets its period is not lost.
    return as_compared(
        {
            column: renames.unit(value) if column == "unit" else value
            for column, value in row.items()
            if column != "period"
        }
    )


def _lost_votes(old: Rules, new: Rules, renames: Renames) -> Iterator[Difference]:
    """Yield each candidate's counted votes that are gone or replaced."""
    new_ballots = new.facts().get("ballots") or {}
    for ballot, tally in (old.facts().get("ballots") or {}).items():
        titles = titles_of(new) | titles_of(old)
        kept = (new_ballots.get(ballot) or {}).get("votes") or {}
        for candidate, votes in (tally.get("votes") or {}).items():
            now = str(kept.get(renames.unit(candidate), NOTHING))
            if now != str(votes):
                yield Difference(f"{titles.get(ballot, ballot)}, {titles.get(candidate, candidate)}", str(votes), now)


def replaced_criteria(old: Rules, new: Rules) -> list[Difference]:
    """Return each criterion that is scored or worded otherwise, goes or comes. They are paired by their titles."""
    before = _criteria_in_words(old)
    after = _criteria_in_words(new)
    new_ids = pair_by_title(Table(old), before, Table(new), after)
    old_definitions = _definitions(old)
    new_definitions = _definitions(new)
    titles = titles_of(old) | titles_of(new)
    changes = []
    for name, words in before.items():
        title = spoken(old.bloc.covenant.nodes[name].title)
        new_words = after.pop(new_ids.get(name, ""), NOTHING)
        if new_words != words:
            changes.append(Difference(title, words, new_words))
        if name in old_definitions and new_ids.get(name) in new_definitions:
            # A form does not print all that decides points, such as what an exemption does.
            listed = RULE_KEYS if new_words != words else ()
            was, now = (
                {key: value for key, value in definition.items() if key not in listed}
                for definition in (old_definitions[name], new_definitions[new_ids[name]])
            )
            changes += compare(was, now, "covenant.contents.criteria", titles, (title,))
    added = (Difference(spoken(new.bloc.covenant.nodes[name].title), NOTHING, words) for name, words in after.items())
    return [*changes, *added]


def reopened_rows(old_rows: list[dict[str, Any]], new_rows: list[dict[str, Any]]) -> list[Difference]:
    """Return the open rows of an uploaded table that were settled, or were not there."""
    still_open = {row["title"] for row in old_rows}
    reopened = (row for row in new_rows if row["title"] not in still_open)
    return [Difference(row["title"], NOTHING, _("dòng chưa rõ, cần xác nhận")) for row in reopened]


def _definitions(rules: Rules) -> dict[str, Any]:
    """Return each criterion as it is written, but without the ids, which change when a table is renumbered."""
    covenant = rules.bloc.covenant
    named = {"from": covenant.measures, "like": covenant.nodes}

    def without_ids(value: Any, entries: Mapping[str, Any]) -> Any:
        """Copy *value* with a title for each id of the *entries* that may be named there."""
        if isinstance(value, dict):
            kept = (key for key in value if key not in ("id", "review"))
            return {key: without_ids(value[key], named.get(key, entries)) for key in kept}
        if isinstance(value, list):
            return [without_ids(member, entries) for member in value]
        return spoken(entries[value].title) if value in entries else value

    nodes = outline(rules.definition("covenant")["contents"])
    return {node["id"]: without_ids(as_compared(node), {}) for node, _siblings in nodes}


def _criteria_in_words(rules: Rules) -> dict[str, str]:
    """Return the points and the rule of each criterion, as a unit's form prints them."""
    sentences = defaultdict(list)
    number = ""
    for row in sample_rows(rules):
        if row.number:  # a row without a number belongs to the heading above it
            number = row.number
            sentences[number].append(_("{} điểm").format(row.points))
        sentences[number].append(row.how)
    criteria = rules.bloc.covenant.criteria
    return {criterion.id: "; ".join(filter(None, dict.fromkeys(sentences[criterion.id]))) for criterion in criteria}
