"""The layout of `covenant.xlsx`: its worksheets, the keys of their columns, and the kinds of rows.

A column's key says where its cells go in the YAML: `limits.bonus` is `bonus` under `limits`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from covenant_rules._common.language import Text, word, words
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.model.terms import Combine
from covenant_rules._load.workbook import slots
from covenant_rules._load.workbook.cell_syntax import LISTED, NAMES
from covenant_rules._load.workbook.cell_words import choice_words
from covenant_rules._load.workbook.links import COLUMNS, LINKS, ROW_KIND
from covenant_rules._load.workbook.membership import MEMBER_OF
from covenant_rules._load.workbook.period_rows import FOR_PERIODS, VETOED
from covenant_rules._load.workbook.review import REVIEW

KIND = "kind"  # whether a row is a content, a criterion or a line
UNIT = "unit"  # of measure
KEY = "key"  # of a general setting
VALUE = "value"  # of a general setting
MORE = "more"  # the settings that have no column of their own
MERGED = "merged_from"
SORT = "sort"  # whether a row of the policy is a class, an award, a ballot or another section
RESULT = "result"  # the facts beside such a row, such as the votes of a ballot
AWARDS = "awards"

CRITERIA = (
    "id", "title.vi", KIND, "points", "rule", "with.table", "with.levels", "with", "from", "at_most", "only_if",
    "limits.bonus", "limits.penalty", "limits.floor", MORE, "title.en", "not_applicable", "wording", "documents",
    REVIEW,
)  # fmt: skip
MEASURES = ("id", "title.vi", UNIT, "low", "high", "decimals", "names", "merge", MORE, "title.en")
UNITS = (
    "title.vi", "active.from", "active.to", MERGED, "ranked", "because", "signed", "id", MORE, "title.en",
    "post", MEMBER_OF,
)  # fmt: skip
POLICY = (
    SORT, FOR_PERIODS, "title.vi", "points", "when", "otherwise", VETOED, "quota.at_most", "quota.percent", "quota.of",
    "quota.rounding", "quota.order", "quota.ties", "quota.unused", RESULT, MORE, "id", "title.en",
)  # fmt: skip
HEAD = ("meaning", VALUE, KEY)  # the columns of the general settings


class Worksheet(NamedTuple):
    """A worksheet's name in the catalogue, and the keys of its columns."""

    name: str
    keys: Sequence[str]


WORKSHEETS = {  # by their main keys
    ROW_KIND: Worksheet(LINKS, COLUMNS),
    KIND: Worksheet("criteria", CRITERIA),
    UNIT: Worksheet("measures", MEASURES),
    MERGED: Worksheet("units", UNITS),
    SORT: Worksheet(AWARDS, POLICY),
    KEY: Worksheet("head", HEAD),
    slots.BELOW: Worksheet("slot_rules", slots.RULE_COLUMNS),
    slots.INDICATOR: Worksheet("slot_targets", slots.TARGET_COLUMNS),
}
STRUCTURED = {
    "with.table", "with.levels", "with", "from", MORE, "names", "periods", "tasks", *LISTED, *NAMES, "ballots",
    "reports", "quota.of", "posts", "post", "corrects", REVIEW,
}  # fmt: skip
"""The keys whose cells hold lines such as `>= 90: 5`, or YAML in brackets or quotes."""
DAYS = ("active.from", "active.to", "signed", "year.from", "year.to", "registration_due")
"""The keys whose cells hold a date."""

GROUPS = tuple(map(str, Combine))  # the kinds of rows that combine lines, such as `best_of`
LINES = (*map(str, Effect), *GROUPS)
READY = slots.READY
IN_GROUP = 3  # the depth of a line in a group


class RowKind(NamedTuple):
    """What a row of criteria is. Its *depth* is 0 for a content, 1 for a criterion, 2 for a line, or `IN_GROUP`."""

    depth: int
    key: str


CRITERION_ROW = RowKind(1, "criterion")
KINDS: Sequence[RowKind] = (
    RowKind(0, "content"),
    CRITERION_ROW,
    *(RowKind(2, line) for line in LINES),
    *(RowKind(IN_GROUP, str(effect)) for effect in Effect),
)

RESULTS: Mapping[str, str | None] = {
    "classes": None, "awards": "registered", "elections": None, "ballots": "ballots", "vetoes": None,
    "conditions": None, "reports": "reports", "shares": None, "unclassified": None, "groups": None,
}  # fmt: skip
"""The sections of `awards.yaml`, which are the kinds of rows about awards, and which facts stand in such a row."""
ELECTION_KEYS: Mapping[str, str] = {"quota.at_most": "seats", "quota.ties": "ties"}
"""What an election says in the columns of a quota."""


def kind_text(depth: int, key: str) -> Text:
    """Return the word for a kind of row; a line in a group has a dash before it."""
    label = word(f"worksheets.kind_{key}")
    return Text(vi=f"– {label.vi}", en=f"– {label.en}") if depth == IN_GROUP else label


def nested_kind_text(level: int) -> Text:
    """Return the kind of a criterion under *level* headings, with a dash for each: `– – Criterion` for 2."""
    return Text.same("– " * level + "{}").filled(kind_text(*CRITERION_ROW))


def column_heading(sheet: str, key: str) -> Text:
    """Return the words above the column of *key*; some worksheets have their own."""
    return words("worksheets").get(f"{sheet}.{key}") or word(f"worksheets.{key}")


def words_for_keys(file_name: str) -> Mapping[str, Text]:
    """Return the workbook's words for the keys of a YAML file, so that a diagnostic names what people see.

    For `covenant.yaml`, `points` gives the header of the column of standard points.
    """
    worksheets_by_file = {
        "covenant.yaml": WORKSHEETS[KIND],
        "registrations.yaml": WORKSHEETS[MERGED],
        "links.yaml": WORKSHEETS[ROW_KIND],
    }
    sheet = worksheets_by_file.get(file_name, WORKSHEETS[SORT])  # the fourth is `awards.yaml`
    # Most keys are shown as the label of a general setting, or as the header of a column.
    general_settings = {
        key.removeprefix("settings."): label
        for key, label in words("worksheets").items()
        if key.startswith("settings.")
    }
    headers = general_settings | {key: column_heading(sheet.name, key) for key in sheet.keys}
    # A diagnostic names only the last segment of a key: `bonus` for `limits.bonus`.
    headers_by_last_segment = {key.rpartition(".")[2]: label for key, label in headers.items()}
    # Others are words inside cells: those about awards, and the parameters of rules.
    award_choices = choice_words(AWARDS) if sheet.name == AWARDS else {}
    parameters = {**choice_words("with"), **choice_words("from")}
    parameters |= {name: column_heading("criteria", f"with.{name}") for name in ("table", "levels")}
    # Two hints of the loader tell what to write in YAML, so the workbook has its own versions. A hint has no key,
    # and is looked up by its Vietnamese text.
    hints = {
        word(f"files.{why}").vi: word(f"worksheets.{why}") for why in ("why_quota", "why_quorum")
    }
    return {
        **award_choices,
        **headers_by_last_segment,
        **hints,
        **{f"parameter.{name}": label for name, label in parameters.items()},
        **{f"choice.{name}": label for name, label in award_choices.items()},
        # A quota has several columns, of which the first stands for it.
        "quota": column_heading(AWARDS, "quota.at_most"),
    }
