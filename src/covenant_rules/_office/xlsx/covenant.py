"""Write `covenant.xlsx`: the YAML files of a bloc's year become the rows of worksheets, as offices draw them.

The files come as plain dicts. Each worksheet *takes* its values out of a copy of them, and what is left over goes to
the worksheet General, so nothing is written twice or lost. The *policy* is `awards.yaml`.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from textwrap import shorten
from typing import Any

from covenant_rules._common.diagnostics import SpecError, stops_reading
from covenant_rules._common.language import Language, Text, id_of, say
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.formula.units_of_measure import FINE_DECIMALS
from covenant_rules._explain.rules.targets import describe_target
from covenant_rules._load.compiled_definition import read_covenant
from covenant_rules._load.workbook import period_rows, slots
from covenant_rules._load.workbook import reader as layout
from covenant_rules._load.workbook.amount_decimals import AMOUNT_DECIMALS
from covenant_rules._load.workbook.cell_syntax import cell_text, facts_in_lines, words_to_ids
from covenant_rules._load.workbook.earlier_awards import EARLIER, earlier_in_lines
from covenant_rules._load.workbook.links import COLUMNS as LINK_COLUMNS
from covenant_rules._load.workbook.links import LINKS, link_rows
from covenant_rules._load.workbook.membership import move_groups_to_rows
from covenant_rules._load.workbook.policy_names import RULE_SORTS, rename_in_condition
from covenant_rules._load.workbook.reader import (
    AWARDS,
    ELECTION_KEYS,
    KEY,
    KIND,
    MERGED,
    RESULT,
    RESULTS,
    SORT,
    STRUCTURED,
    VALUE,
)
from covenant_rules._load.workbook.review import REVIEW
from covenant_rules._load.workbook.targets import TargetColumn, take_target, target_columns
from covenant_rules._office.xlsx.covenant_book import (
    NOTE,
    REMARK,
    TARGET_KEY,
    CovenantBook,
    Values,
    expand_title,
)
from covenant_rules._office.xlsx.review import take_review_rows, write_review
lazy from covenant_rules._engine.rules.registry import Registry

SETTINGS = (
    "covenant", "edition", "title.vi", "title.en", "source", "scale", "year.from", "year.to", "registration_due",
    "rounding.decimals", "rounding.mode", "rounding.at", "ranking.method", "ranking.precision", "ranking.ties",
    "ranking.tie_breakers", "combine", "limits.bonus", "limits.penalty", "when_missing", "periods", "tasks",
    "awards.compare", "awards.vetoed", "awards.withdrawal", "awards.disqualification", "awards.facts.violations",
    "awards.facts.decided", "corrects", "themed", "awards.facts.withdrawn", "awards.facts.disqualified",
)  # fmt: skip
"""What the covenant and the awards say as a whole; each has a row, also where nothing is written yet."""
MAX_HEADER_TITLE = 60
_CONTENT_DEPTH, _CRITERION_DEPTH, _LINE_DEPTH = 0, 1, 2

Measures = Sequence[tuple[str, Values]]  # each declaration after its id


def bloc_workbook(
    parts: Mapping[str, Mapping[str, Any]], registry: Registry, language: Language
) -> bytes:
    """Return the workbook that says what *parts* say, the values of the YAML files of a bloc-year by their names.

    What stands under `note` in a content, a criterion or a line becomes a remark beside its row.

    Raises:
        ReportError: a text is longer than a cell can hold.
    """
    # Each call below removes from this copy what it writes, so their order matters. General gets what is left.
    files = deepcopy({name: dict(values) for name, values in parts.items()})
    body = files["covenant.yaml"]
    registrations = files.get("registrations.yaml", {})
    policy = files.get("awards.yaml", {})
    units = registrations.get("units", ())
    # A draft with errors gets no Review, and its columns of targets keep the titles of their criteria.
    covenant = _compile(body, registry)
    review_rows = [] if covenant is None else take_review_rows(body, covenant, language)
    descriptions = {} if covenant is None else _target_descriptions(covenant)

    # Take out the criteria and the measures. Each target that units register gets a column on the worksheet of units.
    contents = body.pop("contents")
    measures = _take_measures(body, registrations)
    targets = {
        f"{TARGET_KEY}{number}": column for number, column in enumerate(target_columns(contents))
    }
    target_heads = {
        key: _target_head(column, descriptions, language) for key, column in targets.items()
    }
    slot_rules, slot_targets = slots.take_slot_rows(contents, units, dict(measures))

    has_periods = bool(body.get("periods"))
    title = say("worksheets.criteria", language)
    book = CovenantBook(title, registry, language, has_periods=has_periods)
    # Write the worksheets, in the order of their tabs.
    _write_criteria(book, contents, measures)
    unit_rows = [_unit_row(unit) for unit in units]
    _write_units(book, unit_rows, targets, target_heads, policy)
    _write_awards(book, policy)
    _write_general(book, body, policy)
    measure_rows = ({"id": name, **measure} for name, measure in measures)
    book.write_table("measures", layout.MEASURES, _flat(measure_rows))
    links = link_rows(files.get("links.yaml", {}), language)
    book.write_table(LINKS, LINK_COLUMNS, _flat({"link": link} for link in links))
    book.write_table("slot_rules", slots.RULE_COLUMNS, _flat(slot_rules))
    book.write_table("slot_targets", slots.TARGET_COLUMNS, _flat(slot_targets))
    book.write_rules()
    if review_rows:
        write_review(book, review_rows, language)
    return book.to_bytes()


def _flat(rows: Iterable[Values]) -> list[tuple[int, Values]]:
    """Return the rows of a worksheet that has no nesting, each at the depth of ordinary text."""
    return [(_LINE_DEPTH, row) for row in rows]


def _title(title: str | Mapping[str, str], language: Language) -> str:
    """Return a title in *language*, or else in the first language that it has."""
    return title if isinstance(title, str) else title.get(language) or next(iter(title.values()))


def _write_units(
    book: CovenantBook,
    rows: list[Values],
    targets: Mapping[str, TargetColumn],
    target_heads: Mapping[str, str],
    policy: Values,
) -> None:
    """Write the worksheet of units, with a column for each of *targets* after their names.

    The groups that units belong to move from the *policy* of awards to their *rows*.
    """
    for row in rows:
        row.update({key: take_target(row, column) for key, column in targets.items()})
    move_groups_to_rows(policy.get("facts", {}).get("groups", {}), rows)
    name_column, *other_columns = layout.UNITS
    book.write_table("units", (name_column, *targets, *other_columns), _flat(rows), target_heads)


def _take_measures(body: Values, registrations: Values) -> Measures:
    """Take the measures out of the covenant's *body*, and return them with those of the registrations."""
    measures = list((body.pop("measures", None) or {}).items())
    registered = (registrations.get("measures") or {}).items()
    measures += [entry for entry in registered if entry not in measures]
    for _, measure in measures:
        expand_title(measure)
    return measures


def _compile(body: Mapping[str, Any], registry: Registry) -> Covenant | None:
    """Return the covenant that *body* defines, or None if it has errors."""
    try:
        document = parse_yaml(to_yaml_text(_without_notes(body)), "-", limit=MAX_UNIT_VALUES)
        problems = Problems(document.places)
        compiled = read_covenant(document, registry, problems)
    except SpecError:
        return None
    if compiled is None or stops_reading(problems.diagnostics):
        return None
    covenant, _ = compiled
    return covenant


def _without_notes(value: Any, key: str = "") -> Any:
    """Return a copy of part of a covenant without the key `note` in its contents, criteria and lines.

    `import` adds those notes for the workbook, but they are no part of a covenant. *key* is the key under which *value*
    stands.
    """
    if isinstance(value, list):
        if key in ("contents", "criteria", "lines"):
            value = [{name: row[name] for name in row if name != "note"} for row in value]
        return [_without_notes(member) for member in value]
    if isinstance(value, dict):
        return {name: _without_notes(inner, name) for name, inner in value.items()}
    return value


# Criteria


def _write_criteria(book: CovenantBook, contents: Sequence[Values], measures: Measures) -> None:
    """Write the worksheet Criteria. The remark of a row has the titles of the measures that it reads."""
    language = book.language
    titles = {name: measure.title.in_(language) for name, measure in book.registry.measures.items()}
    titles |= {name: _title(measure["title"], language) for name, measure in measures}
    rows = []
    for depth, kind, values in _take_criteria_rows(contents):
        # Under `from` stands an id, or a formula over several, such as a ratio.
        sources = " ".join(map(cell_text, (values.get("from") or {}).values()))
        names = re.findall(r"[\w.-]+", sources)
        remark = "; ".join(dict.fromkeys(titles[name] for name in names if name in titles))
        rows.append((depth, {KIND: kind.in_(language), REMARK: remark} | values))
    # The two columns for people stand right after the measures that they explain.
    after_from = layout.CRITERIA.index("from") + 1
    columns = [*layout.CRITERIA[:after_from], REMARK, NOTE, *layout.CRITERIA[after_from:]]
    if not any(REVIEW in values for _, values in rows):
        columns.remove(REVIEW)
    book.write_table("criteria", columns, rows)


def _take_criteria_rows(contents: Sequence[Values]) -> Iterator[tuple[int, Text, Values]]:
    """Yield each content, heading, criterion and line: its depth, the word for its kind, and its own values."""
    for content in contents:
        criteria = content.pop("criteria")
        yield _CONTENT_DEPTH, layout.kind_text(_CONTENT_DEPTH, "content"), content
        for level, criterion in _take_nested(criteria):
            lines = criterion.pop("lines", None) or ()
            if "use" in criterion:  # a ready criterion is chosen in the column of rules
                criterion["rule"] = f"{layout.READY} {criterion.pop('use')}"
            yield _CRITERION_DEPTH, layout.nested_kind_text(level), criterion
            for line in lines:
                yield from _take_line_rows(line)


def _take_nested(criteria: Sequence[Values], level: int = 0) -> Iterator[tuple[int, Values]]:
    """Yield each heading and criterion, without its children, after the number of headings above it."""
    for criterion in criteria:
        children = criterion.pop("criteria", None) or ()
        yield level, criterion
        yield from _take_nested(children, level + 1)


def _take_line_rows(line: Values) -> Iterator[tuple[int, Text, Values]]:
    """Yield the row of a line, or that of a group of lines and then those of its members."""
    kind = next(key for key in layout.LINES if key in line)
    label = layout.kind_text(_LINE_DEPTH, kind)
    if kind not in layout.GROUPS:  # such as `bonus: core.declining`
        yield _LINE_DEPTH, label, {"rule": line.pop(kind), **line}
        return
    members = line.pop(kind)  # such as `best_of: [...]`
    if any("sum" in member for member in members):
        # A group within a group has no kind of row, so all of it stays in the outer one's.
        yield _LINE_DEPTH, label, {**line, kind: members}
        return
    yield _LINE_DEPTH, label, line
    for member in members:
        effect = next(key for key in layout.LINES if key in member)
        label = layout.kind_text(layout.IN_GROUP, effect)
        yield layout.IN_GROUP, label, {"rule": member.pop(effect), **member}


# Units


def _target_descriptions(covenant: Covenant) -> dict[tuple[str, str], Text]:
    """Return the description of each target that units register, by its line or its criterion and by its setting."""
    descriptions = {}
    for criterion in covenant.criteria:
        for line in criterion.lines:
            for target in targets_of(line):
                if target.setting not in line.settings:  # the covenant leaves it open
                    description = describe_target(target, covenant).text
                    descriptions[line.id, target.setting] = description
                    # A target may be named by its criterion alone, which then stands for its first line with that
                    # setting.
                    descriptions.setdefault((criterion.id, target.setting), description)
    return descriptions


def _target_head(
    column: TargetColumn, descriptions: Mapping[tuple[str, str], Text], language: Language
) -> str:
    """Return the head of a column of targets: the words by which it is read, then what the target is about."""
    # A draft with errors has no descriptions, so the criterion's title stands in.
    description = descriptions.get((column.lines[0], column.setting))
    if description is None:
        title = shorten(_title(column.title, language), MAX_HEADER_TITLE, placeholder="…")
    else:
        title = description.in_(language)
    return f"{column.header.in_(language)}: {title}"


def _unit_row(unit: Values) -> Values:
    """Return the row of a registration.

    The units that were merged into it are listed by their former names, if each name gives the id: "Xã Đông" gives
    `xa-dong`. The names then need no key of their own.
    """
    former_names = unit.get("former_names") or {}
    names_give_ids = all(
        isinstance(name, str) and id_of(name) == former for former, name in former_names.items()
    )
    if former_names and names_give_ids:
        del unit["former_names"]
        unit[MERGED] = [former_names.get(former, former) for former in unit[MERGED]]
    return {"id": unit.pop("unit"), **unit}


# Awards and General


def _write_awards(book: CovenantBook, policy: Values) -> None:
    """Write the worksheet of classes, awards, ballots and the like, which are taken out of *policy*."""
    period_rows.prepare_for_cells(policy)
    of_periods = [
        (section, rule | {"quota": _take_quota(rule, section)})
        for section, rule in period_rows.take_period_rules(policy, book.language)
    ]
    rows = [
        {SORT: say(f"worksheets.sort_{section}", book.language), **rule}
        for section, rule in (*of_periods, *_take_policy_rules(policy))
    ]
    _use_titles_in_conditions(rows)
    needless = () if book.has_periods or of_periods else period_rows.COLUMNS
    book.write_table(AWARDS, [key for key in layout.POLICY if key not in needless], _flat(rows))


def _take_policy_rules(policy: Values) -> Iterator[tuple[str, Values]]:
    """Remove the classes, awards, ballots and the like from *policy*, and yield each as a row, after its section.

    Some have a result that is shown in the same row, such as the votes of a ballot. It is removed from the policy's
    facts, so that the worksheet General does not show it again.
    """
    for section, fact_kind in RESULTS.items():
        facts_by_rule = (policy.get("facts") or {}).get(fact_kind) or {}
        for rule in policy.pop(section, None) or ():
            quota = _take_quota(rule, section)
            row = {**rule, "quota": quota}
            if rule["id"] in facts_by_rule:
                row[RESULT] = facts_in_lines(str(fact_kind), facts_by_rule.pop(rule["id"]))
                if not facts_by_rule:
                    del policy["facts"][fact_kind]
            yield section, row


def _take_quota(rule: Values, section: str) -> Values:
    """Take out of a rule what the columns of a quota show. An election has its seats and ties there."""
    quota = {}
    if section == "elections":
        for column, key in ELECTION_KEYS.items():
            quota[column.removeprefix("quota.")] = rule.pop(key)
    quota |= rule.pop("quota", {})
    kind, _, names = quota.get("of", "").partition(" ")
    if names:  # `class good` becomes `{"class": "good"}`
        quota["of"] = {kind: names}
    return quota


def _use_titles_in_conditions(rules: Sequence[Values]) -> None:
    """Replace the ids of *rules* by their titles in their conditions, in place, since people read those more easily.

    Reading the workbook must give the same id back. So a title is used only if the id was made from it, no other rule
    has it as its title or id, and it is none of the workbook's own keywords.
    """
    titles = [_title(rule["title"], "vi") for rule in rules]
    counts = Counter([*titles, *(rule["id"] for rule in rules)])
    title_by_id = {
        rule["id"]: title
        for rule, title in zip(rules, titles, strict=True)
        if rule["id"] == id_of(title)
        and counts[title] == 1
        and words_to_ids(title, "when", awards=True) == title
    }

    def title_for(name: str, sort: str) -> str:
        return title_by_id.get(name, name) if sort in RULE_SORTS else name

    for rule in rules:
        if "when" in rule:
            rule["when"] = rename_in_condition(rule["when"], title_for)


def _write_general(book: CovenantBook, body: Values, policy: Values) -> None:
    """Write the worksheet General: a row for each setting that the other worksheets left in *body* and *policy*."""
    expand_title(body)
    # The usual settings get a row even where they are empty, so that people can fill them in.
    settings = dict.fromkeys(SETTINGS) | dict(_with_dotted_keys(body))
    facts = policy.pop("facts", None) or {}
    settings |= {f"{AWARDS}.{key}": value for key, value in policy.items() if key != "covenant"}
    settings |= {f"{AWARDS}.facts.{key}": facts_in_lines(key, fact) for key, fact in facts.items()}
    settings[EARLIER] = earlier_in_lines(facts.get("earlier"))
    # Without this row, the workbook would be read as an older one, whose amounts had only two decimals.
    settings[AMOUNT_DECIMALS] = str(FINE_DECIMALS)
    rows = (
        {"meaning": book.meaning(key), VALUE: value, KEY: key} for key, value in settings.items()
    )
    book.write_table("settings", layout.HEAD, _flat(rows))


def _with_dotted_keys(values: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    """Yield the innermost values with their paths. What one cell holds as lines, such as `tasks`, stays whole.

    >>> list(_with_dotted_keys({"rounding": {"decimals": 2}}))
    [('rounding.decimals', 2)]
    """
    for key, value in values.items():
        if isinstance(value, dict) and key not in STRUCTURED:
            yield from _with_dotted_keys(value, f"{prefix}{key}.")
        else:
            yield f"{prefix}{key}", value
