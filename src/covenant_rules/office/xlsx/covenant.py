"""`covenant.xlsx` as it is written: a bloc-year as offices draw it, with lists to choose from."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from datetime import date
from textwrap import shorten
from typing import TYPE_CHECKING, Any

from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.targets import targets_of
from covenant_rules.compiler.documents.in_memory import to_yaml_text
from covenant_rules.compiler.documents.problems import Problems
from covenant_rules.compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules.compiler.policy.structuring import CONDITION_KINDS
from covenant_rules.compiler.ready_targets import describe_indicator
from covenant_rules.files.compiled_definition import read_covenant
from covenant_rules.files.tabular.values import may_be_thousands
from covenant_rules.formula.units_of_measure import FINE_DECIMALS
from covenant_rules.office.covenant_xlsx import reader as layout
from covenant_rules.office.covenant_xlsx import slots
from covenant_rules.office.covenant_xlsx.amount_decimals import AMOUNT_DECIMALS
from covenant_rules.office.covenant_xlsx.cell_syntax import (
    CORRECTS,
    cell_text,
    choice_words,
    correction_in_words,
    facts_in_lines,
    flatten_award_parts,
    ids_to_words,
    rename_values,
    words_to_ids,
)
from covenant_rules.office.covenant_xlsx.earlier_awards import EARLIER, earlier_in_lines
from covenant_rules.office.covenant_xlsx.links import COLUMNS, LINKS, link_rows
from covenant_rules.office.covenant_xlsx.membership import MEMBER_OF, move_groups_to_rows
from covenant_rules.office.covenant_xlsx.reader import (
    AWARDS,
    DAYS,
    ELECTION_KEYS,
    KEY,
    KIND,
    MERGED,
    MORE,
    RESULT,
    RESULTS,
    SORT,
    STRUCTURED,
    VALUE,
)
from covenant_rules.office.covenant_xlsx.targets import TargetColumn, take_target, target_columns
from covenant_rules.office.xlsx.review import take_review_rows, write_review
from covenant_rules.office.xlsx.writer import DIGITS, LONGEST_TEXT, Book, fit, page
from covenant_rules.rules.ready import all_settings, day_text, indicator_of
from covenant_rules.rules.standing import is_expiring_or_superseded, last_day_in_force
from covenant_rules.text.diagnostics import ReportError, SpecError, diagnostic, errors_among
from covenant_rules.text.language import Language, Text, id_of, say, word, words
from covenant_rules.wording.targets import describe_target

if TYPE_CHECKING:
    from covenant_rules.formula.reading import Parameter
    from covenant_rules.rules.registry import Registry

SETTINGS = (
    "covenant", "edition", "title.vi", "title.en", "source", "scale", "year.from", "year.to", "registration_due",
    "rounding.decimals", "rounding.mode", "rounding.at", "ranking.method", "ranking.precision", "ranking.ties",
    "ranking.tie_breakers", "combine", "limits.bonus", "limits.penalty", "when_missing", "periods", "tasks",
    "awards.compare", "awards.vetoed", "awards.withdrawal", "awards.disqualification", "awards.facts.violations",
    "awards.facts.decided", "corrects", "themed", "awards.facts.withdrawn", "awards.facts.disqualified",
)  # fmt: skip
"""What the covenant and the awards say as a whole; each has a row, also where nothing is written yet."""
REMARK, NOTE = (
    "remark",
    "note",
)  # columns without a key: which measures a line is scored by, and what people note
DAY = "dd/mm/yyyy"
WIDTHS = {
    "title.vi": 46, "title.en": 30, "rule": 30, "with.table": 22, "with.levels": 22, "with": 20, "from": 24, "id": 14,
    MORE: 24, KIND: 18, "meaning": 56, VALUE: 46, KEY: 22, "points": 9, REMARK: 30, NOTE: 44, MERGED: 30, "because": 30,
    SORT: 16, "when": 34, "otherwise": 16, "quota.of": 20, "quota.order": 14, "quota.ties": 18, "quota.unused": 16,
    "quota.rounding": 18, RESULT: 30, "link.kind": 22, "link.from": 14, "link.path": 28, "link.name": 26,
    "link.take": 16, "link.of": 28, "not_applicable": 22, "post": 18, "wording": 50, "documents": 40,
    MEMBER_OF: 22,
    **dict.fromkeys((*slots.RULE_COLUMNS, slots.BETTER, slots.NUMBER), 22), slots.BODY: 34, slots.INDICATOR: 90,
}  # fmt: skip
TARGET_KEY = "target_"  # before the number of a column of targets
TARGET_WIDTH = 22
MAX_HEADER_TITLE = 60
MAX_CHOICE = 255  # Excel cuts a longer entry of a list, which would lose its id
SPARE = 300  # rows below the last in which there is a list to choose from
_NUMBER = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]*[1-9])?")
_STYLES = (
    ("band", "band_number"), ("strong", "strong_number"), ("text", "number"), ("aside", "number"),
)  # fmt: skip
"""The formats of words and of numbers, by how deep a row stands."""
_IN_WORDS = (
    "id",
    "edition",
    "covenant",
    "title.vi",
    "title.en",
    "wording",
    "documents",
    slots.CRITERION,
    *COLUMNS,
)


def bloc_workbook(
    parts: Mapping[str, Mapping[str, Any]], registry: Registry, language: Language
) -> bytes:
    """Return the workbook that says what *parts* say, the values of the YAML files of a bloc-year by their names.

    What stands under `note` in a content, a criterion or a line becomes a remark beside its row.

    Raises:
        ReportError: a text is longer than a cell can hold.
    """
    files = deepcopy({name: dict(values) for name, values in parts.items()})
    body, signed = files["covenant.yaml"], files.get("registrations.yaml", {})
    covenant = _compiled(body, registry)
    # A draft with errors gets no Review, and its columns of targets keep the titles of their criteria.
    review = []
    described = {}
    if covenant is not None:
        review = take_review_rows(body, covenant, language)
        described = _described_targets(covenant)
    contents, declared = body.pop("contents"), body.pop("measures", None) or {}
    measures = [*declared.items()]
    measures += [one for one in (signed.get("measures") or {}).items() if one not in measures]
    has_periods = bool(body.get("periods"))
    book = _Book(say("worksheets.criteria", language), registry, language, has_periods=has_periods)
    titles = {name: one.title.in_(language) for name, one in registry.measures.items()}
    for name, one in measures:
        _titled(one)
        titles[name] = one["title"].get(language) or next(iter(one["title"].values()))
    targets = {
        f"{TARGET_KEY}{number}": column for number, column in enumerate(target_columns(contents))
    }
    headers = {key: _target_header(column, described, language) for key, column in targets.items()}
    slot_rules, slot_targets = slots.take_slot_rows(
        contents, signed.get("units", ()), dict(measures)
    )
    rows = _criteria_rows(contents, titles, language)
    beside = layout.CRITERIA.index("from") + 1
    columns = (*layout.CRITERIA[:beside], REMARK, NOTE, *layout.CRITERIA[beside:])
    book.table("criteria", columns, rows)
    units = [(2, _unit(one)) for one in signed.get("units", ())]
    other_titles = [_title(row["title"], "vi") for _, row in (*units, *measures)]
    for _, unit in units:
        unit.update({key: take_target(unit, column) for key, column in targets.items()})
    policy = files.get("awards.yaml", {})
    move_groups_to_rows(policy.get("facts", {}).get("groups", {}), [unit for _, unit in units])
    name, *others = layout.UNITS
    book.table("units", (name, *targets, *others), units, headers)
    decided = [
        (2, {SORT: say(f"worksheets.sort_{section}", language), **one})
        for section, one in _policy(policy)
    ]
    _call_by_titles([rule for _, rule in decided], other_titles)
    book.table(AWARDS, layout.POLICY, decided)
    given = _general_values(body, policy)
    settings = [
        {"meaning": book.meaning(key), VALUE: value, KEY: key} for key, value in given.items()
    ]
    book.table("settings", layout.HEAD, [(2, one) for one in settings])
    book.table("measures", layout.MEASURES, [(2, {"id": name, **one}) for name, one in measures])
    links = link_rows(files.get("links.yaml", {}), language)
    book.table(LINKS, COLUMNS, [(2, {"link": row}) for row in links])
    book.table("slot_rules", slots.RULE_COLUMNS, [(2, row) for row in slot_rules])
    book.table("slot_targets", slots.TARGET_COLUMNS, [(2, row) for row in slot_targets])
    book.rules()
    if review:
        write_review(book, review, language)
    return book.data()


def _general_values(body: dict[str, Any], policy: dict[str, Any]) -> dict[str, Any]:
    """Return the value of each row of General by its key, from what the other worksheets left of the files."""
    _titled(body)
    given = dict.fromkeys(SETTINGS) | dict(_leaves(body, ""))
    facts = policy.pop("facts", None) or {}
    given |= {f"{AWARDS}.{key}": value for key, value in policy.items() if key != "covenant"}
    given |= {f"{AWARDS}.facts.{key}": facts_in_lines(key, one) for key, one in facts.items()}
    given[EARLIER] = earlier_in_lines(facts.get("earlier"))
    given[AMOUNT_DECIMALS] = str(FINE_DECIMALS)
    return given


def _criteria_rows(
    contents: Sequence[dict[str, Any]], titles: Mapping[str, str], language: Language
) -> list[tuple[int, dict[str, Any]]]:
    """Return each row of Criteria with its depth; its remark has the *titles* of the measures that it reads."""
    rows = []
    for depth, kind, one in _rows(contents):
        used = re.findall(r"[\w.-]+", " ".join(map(cell_text, (one.get("from") or {}).values())))
        named = "; ".join(dict.fromkeys(titles[name] for name in used if name in titles))
        said = {KIND: kind.in_(language), REMARK: named}
        rows.append((depth, said | one))
    return rows


def _title(title: str | Mapping[str, str], language: Language) -> str:
    return title if isinstance(title, str) else title.get(language) or next(iter(title.values()))


def _compiled(body: Mapping[str, Any], registry: Registry) -> Covenant | None:
    """Return the covenant that *body* defines, or None if it has errors."""
    try:
        document = parse_yaml(to_yaml_text(_without_notes(body)), "-", limit=MAX_UNIT_VALUES)
        problems = Problems(document.places)
        compiled = read_covenant(document, registry, problems)
    except SpecError:
        return None
    if compiled is None or errors_among(problems.found):
        return None
    covenant, _ = compiled
    return covenant


def _without_notes(value: Any, key: str = "") -> Any:
    """Return a covenant's values without the remarks that `import` puts beside its rows."""
    if isinstance(value, list):
        is_row = key in ("contents", "criteria", "lines")
        members = (
            {k: v for k, v in one.items() if k != "note"} if is_row else one for one in value
        )
        return [_without_notes(member) for member in members]
    if isinstance(value, dict):
        return {name: _without_notes(inner, name) for name, inner in value.items()}
    return value


def _described_targets(covenant: Covenant) -> dict[tuple[str, str], Text]:
    """Return the description of each target, by its line or its criterion and by its setting."""
    described = {}
    for criterion in covenant.criteria:
        for line in criterion.lines:
            for target in targets_of(line):
                if target.setting not in line.settings:
                    text = describe_target(target, covenant).text
                    described[line.id, target.setting] = text
                    described.setdefault((criterion.id, target.setting), text)
    return described


def _target_header(
    column: TargetColumn, described: Mapping[tuple[str, str], Text], language: Language
) -> str:
    description = described.get((column.lines[0], column.setting))
    if description is None:
        title = shorten(_title(column.title, language), MAX_HEADER_TITLE, placeholder="…")
    else:
        title = description.in_(language)
    return f"{column.header.in_(language)}: {title}"


def _call_by_titles(rules: Sequence[dict[str, Any]], other_titles: Sequence[str]) -> None:
    """Put back into conditions the titles that ids were made from, where they read the same."""
    titles = [_title(rule["title"], "vi") for rule in rules]
    counts = Counter([*titles, *other_titles])
    names = {
        rule["id"]: title
        for rule, title in zip(rules, titles, strict=True)
        if rule["id"] == id_of(title)
        and counts[title] == 1
        and words_to_ids(title, "when", awards=True) == title
    }
    for rule in rules:
        if "when" in rule:
            rule["when"] = rename_values(rule["when"], lambda name: names.get(name, name))


def _unit(unit: dict[str, Any]) -> dict[str, Any]:
    """Return the row of a unit; those merged into it are called by the names that give their ids."""
    former = unit.get("former_names") or {}
    if former and all(isinstance(name, str) and id_of(name) == one for one, name in former.items()):
        del unit["former_names"]
        unit[MERGED] = [former.get(one, one) for one in unit[MERGED]]
    return {"id": unit.pop("unit"), **unit}


def _policy(policy: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Take the rules of *policy* out of it, each with its section and the facts that stand in its row."""
    for section, fact in RESULTS.items():
        known = (policy.get("facts") or {}).get(fact) or {}
        for one in policy.pop(section, None) or ():
            quota = {
                key.removeprefix("quota."): one.pop(said)
                for key, said in ELECTION_KEYS.items()
                if section == "elections"
            }
            quota |= one.pop("quota", {})
            kind, _, names = quota.get("of", "").partition(" ")
            of = {"of": {kind: names}} if names else {}
            name = one["id"]
            result = {RESULT: facts_in_lines(str(fact), known.pop(name))} if name in known else {}
            yield section, {**one, "quota": quota | of, **result}
            if result and not known:
                del policy["facts"][fact]


def _format(key: str) -> str:
    """Return the number format of a column: what is typed as an id or a band stays as it is typed."""
    if key in DAYS:
        return DAY
    if key in ("id", slots.CRITERION, *STRUCTURED, *COLUMNS):
        return "@"
    return ""


def _rows(contents: Sequence[dict[str, Any]]) -> Iterator[tuple[int, Text, dict[str, Any]]]:
    """Yield each content, criterion, line and line of a group: how deep it stands, its kind, and the rest of it."""
    for content in contents:
        criteria = content.pop("criteria")
        yield 0, layout.kind_text(0, "content"), content
        for level, criterion in _nested(criteria):
            lines = criterion.pop("lines", None) or ()
            if "use" in criterion:
                criterion["rule"] = f"{layout.READY} {criterion.pop('use')}"
            yield 1, layout.nested_kind_text(level), criterion
            for line in lines:
                kind = next(key for key in layout.LINES if key in line)
                inner = line.pop(kind)
                label = layout.kind_text(2, kind)
                if kind in layout.GROUPS and any("sum" in member for member in inner):
                    yield 2, label, {**line, kind: inner}
                    continue
                yield 2, label, line if kind in layout.GROUPS else {"rule": inner, **line}
                for member in inner if kind in layout.GROUPS else ():
                    effect = next(key for key in layout.LINES if key in member)
                    label = layout.kind_text(layout.IN_GROUP, effect)
                    yield layout.IN_GROUP, label, {"rule": member.pop(effect), **member}


def _nested(
    criteria: Sequence[dict[str, Any]], level: int = 0
) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield each criterion with the number of headings above it."""
    for criterion in criteria:
        children = criterion.pop("criteria", None) or ()
        yield level, criterion
        yield from _nested(children, level + 1)


def _titled(body: dict[str, Any]) -> None:
    if isinstance(body.get("title"), str):
        body["title"] = {"vi": body["title"]}


def _taken(body: dict[str, Any], key: str) -> Any:
    """Take what stands under *key*, such as `limits.bonus`, out of *body*; None where nothing does."""
    around, _, inner = key.partition(".")
    held = body.get(around)
    if not inner or not isinstance(held, dict):
        return None if inner else body.pop(key, None)
    found = held.pop(inner, None)
    if not held:
        del body[around]
    return found


def _leaves(body: Mapping[str, Any], around: str) -> Iterator[tuple[str, Any]]:
    for key, value in body.items():
        if isinstance(value, dict) and key not in STRUCTURED:
            yield from _leaves(value, f"{around}{key}.")
        else:
            yield f"{around}{key}", value


class _Book(Book):
    """The workbook while it is written."""

    def __init__(
        self, title: str, registry: Registry, language: Language, *, has_periods: bool
    ) -> None:
        super().__init__(title)
        self.has_periods = has_periods
        self.registry, self.language = registry, language
        current_first = sorted(
            registry.ready_criteria, key=lambda one: is_expiring_or_superseded(one, registry)
        )
        self.ready = {f"{layout.READY} {one.id}": one for one in current_first}
        self.indicators = [name for name, one in self.ready.items() if indicator_of(one)]

    def meaning(self, key: str) -> str:
        """Return what a key of the covenant means."""
        if (name := f"settings.{key}") in words("worksheets"):
            return say(f"worksheets.{name}", self.language)
        *_, around, last = ("sheet", *key.replace(".facts.", ".year.").split("."))
        said = {**words("caps"), **words("keys")}
        names = (f"{around}_{last}", f"any_{last}", last, f"any_{around}")
        return next((said[name].in_(self.language) for name in names if name in said), key)

    def label(self, rule: str) -> str:
        """Return a rule as it is chosen: its title, then its id, which alone is read."""
        known = self.registry.rules.get(rule) or self.ready.get(rule)
        if known is None:
            return rule
        title = known.title
        until = last_day_in_force(self.ready[rule], self.registry) if rule in self.ready else None
        if until is not None:
            title = word("commands.until").filled(title, day_text(until))
        return f"{title.in_(self.language)} — {rule}"

    def indicator_label(self, name: str) -> str:
        """Return a ready indicator as it is chosen, with the description of its target before the id."""
        label = self.label(name)
        target = describe_indicator(self.ready[name], self.registry) if name in self.ready else None
        if target is None:
            return label
        ending = f" — {name}"
        title = label.removesuffix(ending)
        text = target.text.in_(self.language)
        if self.has_periods:
            text = say("targets.in_each_period", self.language, text)
        room = MAX_CHOICE - len(ending)
        if not text.startswith(title) and len(f"{title}: {text}") <= room:
            text = f"{title}: {text}"
        return shorten(text, room, placeholder="…") + ending

    def table(
        self,
        name: str,
        keys: Sequence[str],
        rows: Sequence[tuple[int, dict[str, Any]]],
        targets: Mapping[str, str] | None = None,
    ) -> None:
        """Write a worksheet: the keys, which are hidden, the heads, and *rows* with how deep each stands."""
        sheet = self.sheet(say(f"worksheets.{name}", self.language))
        targets = targets or {}
        widths = [TARGET_WIDTH if key in targets else WIDTHS.get(key, 11) for key in keys]
        heads = [
            targets.get(key) or layout.column_heading(name, key).in_(self.language) for key in keys
        ]
        last = len(rows) + SPARE
        for column, (key, head, width) in enumerate(zip(keys, heads, widths, strict=True)):
            sheet.set_column(column, column, width, self.style("plain", _format(key)))
            sheet.write_string(
                0, column, "" if key in (REMARK, NOTE, *targets) else key, self.style("plain")
            )
            sheet.write_string(1, column, head, self.style("head"))
            if source := self.choices(key):
                sheet.data_validation(2, column, last, column, source)
        sheet.set_row(0, None, None, {"hidden": True})
        fit(sheet, 1, heads, widths)
        for number, (depth, body) in enumerate(rows, 2):
            _titled(body)
            about = str(body.get(KEY, ""))  # of a row that says one thing of the whole
            taken = {key: _taken(body, key) for key in keys if key != MORE}
            texts = [
                self.text(
                    about if key == VALUE else key,
                    (flatten_award_parts(body) or None) if key == MORE else taken[key],
                    awards=AWARDS in (name, about.partition(".")[0]),
                )
                for key in keys
            ]
            for column, (key, said) in enumerate(zip(keys, texts, strict=True)):
                self.cell(sheet, number, column, about if key == VALUE else key, said, depth)
            if about and (source := self.choices(about)):
                sheet.data_validation(number, 1, number, 1, source)
            fit(sheet, number, texts, widths)
        page(sheet, footer=say(f"worksheets.{name}", self.language), head_row=1)
        if targets:  # the name of a unit stays in view beside its last target
            sheet.freeze_panes(2, 1)

    def cell(self, sheet: Any, row: int, column: int, key: str, said: str, depth: int) -> None:
        """Write one cell: a day or a number as such, else text."""
        words_style, number_style = _STYLES[depth]
        if key == NOTE and said.startswith((word("drafting.open").vi, word("drafting.open").en)):
            words_style = "fill_text"
        if key in DAYS and said:
            sheet.write_datetime(
                row, column, date.fromisoformat(said), self.style(words_style, DAY)
            )
        elif key.startswith((slots.NUMBER, TARGET_KEY)) and may_be_thousands(said):
            # As a number, a count of `1.225` would become a decimal.
            sheet.write_string(row, column, said, self.style(words_style))
        elif _NUMBER.fullmatch(said) and len(said) < DIGITS and key not in _IN_WORDS:
            sheet.write_number(row, column, float(said), self.style(number_style))
        else:
            sheet.write_string(row, column, said, self.style(words_style, _format(key)))

    def text(self, key: str, value: Any, *, awards: bool = False) -> str:
        """Return what a cell says.

        Raises:
            ReportError: no cell holds as much.
        """
        if value is None:
            return ""
        if value == []:
            return say("worksheets.nothing", self.language)
        key = key.removeprefix(f"{AWARDS}.")
        if key == slots.INDICATOR:
            found = self.indicator_label(value)
        elif key == CORRECTS and (correction := correction_in_words(value)):
            return correction.in_(self.language)
        elif key == "rule":
            found = self.label(value)
        else:
            found = ids_to_words(value, key, self.language, awards=awards)
        if not isinstance(found, str) or key in STRUCTURED:
            found = cell_text(found, key)
        if len(found) > LONGEST_TEXT:
            raise ReportError(diagnostic("E946", text=found[:40], limit=LONGEST_TEXT))
        return str(found)

    def choices(self, key: str) -> dict[str, Any] | None:
        """Return the list from which the values of *key* are chosen; others may be typed."""
        rules = len(self.registry.rules) + len(self.ready)
        lists = {"rule": ("A", rules), KIND: ("D", len(layout.KINDS))}
        said = (
            choice_words(key.removeprefix(f"{AWARDS}.")).values() if key not in STRUCTURED else ()
        )
        source: Any = [one.in_(self.language) for one in said]
        if key == CORRECTS:
            source = [one.in_(self.language) for one in choice_words(key).values()]
        if key == SORT:
            source = [say(f"worksheets.sort_{one}", self.language) for one in RESULTS]
        if key == slots.INDICATOR and self.indicators:
            lists[key] = ("G", len(self.indicators))
        if key in lists:
            column, count = lists[key]
            source = (
                f"='{say('worksheets.rules', self.language)}'!${column}$2:${column}${count + 1}"
            )
        return {"validate": "list", "source": source, "show_error": False} if source else None

    def asked(self, one: Parameter) -> str:
        """Return what a rule wants as one of its settings, or as evidence."""
        if one.table is not None:
            return say(
                f"worksheets.with.{'levels' if one.name == 'levels' else 'table'}", self.language
            )
        return ", ".join(
            ids_to_words([*one.choices], "with", self.language)
        ) or one.quantity.name.in_(self.language)

    def rules(self) -> None:
        """Write the worksheet of all kinds of scoring, with what each asks for."""
        sheet, widths = self.sheet(say("worksheets.rules", self.language)), (60, 50, 50, 24, 24, 60)
        heads = ("rule", "from", "with", KIND, "condition", "meaning")
        for column, (head, width) in enumerate(zip(heads, widths, strict=True)):
            sheet.set_column(column, column, width)
            sheet.write_string(
                0, column, say(f"worksheets.{head}", self.language), self.style("head")
            )
        for row, rule in enumerate(self.registry.rules.values(), 1):
            asked = [
                "\n".join(
                    f"{ids_to_words(one.name, key, self.language)}: {self.asked(one)}"
                    for one in part
                )
                for key, part in (("from", rule.evidence), ("with", rule.settings))
            ]
            for column, text in enumerate((self.label(rule.id), *asked)):
                sheet.write_string(row, column, text, self.style("text"))
            fit(sheet, row, (self.label(rule.id), *asked), widths)
        for row, (name, ready) in enumerate(self.ready.items(), 1 + len(self.registry.rules)):
            settings = "\n".join(
                str(ids_to_words(one, "with", self.language)) for one in all_settings(ready)
            )
            texts = (self.label(name), ready.source.text.in_(self.language), settings)
            for column, text in enumerate(texts):
                sheet.write_string(row, column, text, self.style("text"))
            fit(sheet, row, texts, widths)
        for row, kind in enumerate(layout.KINDS, 1):
            sheet.write_string(
                row, 3, layout.kind_text(*kind).in_(self.language), self.style("text")
            )
        # Column G only feeds the list on the worksheet of targets.
        sheet.set_column(len(heads), len(heads), None, None, {"hidden": True})
        for row, name in enumerate(self.indicators, 1):
            sheet.write_string(row, len(heads), self.indicator_label(name))
        for row, asked_for in enumerate(CONDITION_KINDS, 1):
            said = choice_words(AWARDS)[asked_for], word(f"keys.condition_{asked_for}")
            for column, one in enumerate(said, 4):
                sheet.write_string(row, column, one.in_(self.language), self.style("text"))
        page(sheet, footer=say("worksheets.rules", self.language), head_row=0)
