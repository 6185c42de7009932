"""A list of tasks is one figure, under the key `tasks:LIST@PERIOD`, whose value is its rows as JSON."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Mapping

from django.utils.translation import gettext_lazy as _

from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.ready_indicators import ready_indicators
from covenant_rules_server.state.targets import RULE_CHOICES, WAYS
from covenant_rules_server.wording import label, level_title, printed_figure, unpadded, written

COLUMNS = {
    "task": _("Nhiệm vụ"),
    "coefficient": _("Hệ số"),
    "assigned": _("Được giao"),
    "done": _("Đã xong"),
    "defects": _("Lần sai sót"),
    "late": _("Lần trễ hạn"),
}
COUNTS = ("assigned", "done", "defects", "late")


def task_key(task_list: str, period: str | None) -> str:
    """Return the key of a list in a period."""
    return str(Key(Prefix.TASKS, task_list, period=period or ""))


def is_task_list(key: str) -> bool:
    """Say whether a key is that of a list."""
    return Key.parse(key).prefix == Prefix.TASKS


def dump_tasks(tasks: Iterable[Mapping[str, str]]) -> str:
    """Return rows as the value of a figure."""
    rows = [{column: task[column] for column in COLUMNS} for task in tasks]
    return json.dumps(rows, ensure_ascii=False) if rows else ""


def load_tasks(value: str) -> list[dict[str, str]]:
    """Return the rows in the value of a figure."""
    return json.loads(value) if value else []


def task_rows(unit: str, key: str, value: str) -> list[dict[str, str]]:
    """Return the rows of a figure as the library takes them."""
    parsed = Key.parse(key)
    return [{"unit": unit, "list": parsed.name, "period": parsed.period, **task} for task in load_tasks(value)]


def left_out(earlier: str, later: str) -> list[str]:
    """Return the names of the tasks that an *earlier* list counts, and that a *later* one has no row for."""
    rows_left = Counter(_name_key(task) for task in load_tasks(later))
    names = []
    for task in load_tasks(earlier):
        if any(task[column] != "0" for column in COUNTS):
            rows_left[_name_key(task)] -= 1
            if rows_left[_name_key(task)] < 0:
                names.append(task["task"])
    return names


def with_struck_tasks(earlier: str, later: str) -> str:
    """Return the *later* list with a row of zeros for each task that it has struck from the *earlier* one.

    A form always holds a whole list. In a file, a task that is left out could also be unchanged.
    """
    struck = ({"task": name, "coefficient": "1", **dict.fromkeys(COUNTS, "0")} for name in left_out(earlier, later))
    return dump_tasks([*load_tasks(later), *struck]) if later else ""


def _name_key(task: Mapping[str, str]) -> str:
    return " ".join(task["task"].split()).casefold()


def value_text(key: str, value: str) -> str:
    """Return the stored value of any row for a reader: choices by their labels, and numbers as a report has them."""
    parsed = Key.parse(key)
    if parsed.prefix == Prefix.TASKS:
        return _task_list_text(value)
    if parsed.prefix == Prefix.SLOT and (cell_text := _slot_cell_text(parsed.cell, value)) is not None:
        return cell_text
    if value == "có" and parsed.prefix in (Prefix.NOT_APPLICABLE, Prefix.INVALID):
        return yes_label(parsed)
    text = level_title(value) if parsed.prefix == Prefix.MEASURE else value  # a measure's value may be a level's id
    is_figure = parsed.name and parsed.prefix in (Prefix.MEASURE, Prefix.TARGET, Prefix.SLOT)  # and not points or a yes
    return printed_figure(text) if is_figure else unpadded(written(text))


def yes_label(key: Key) -> str:
    """Return the words for yes in a row of a rejection or exemption, where “Funds: yes” would say there are funds."""
    if key.prefix == Prefix.INVALID:
        return str(_("bác bỏ"))
    # A row without a name asks whether somebody was on leave for a whole period.
    return str(_("không áp dụng") if key.name else _("có"))


def _slot_cell_text(cell: str, value: str) -> str | None:
    """Return the choice or the name in a cell of a slot's row for a reader; None for a cell with a number."""
    if cell == "way":
        return str(WAYS.get(value, value))
    if cell == "use" and value in ready_indicators():
        return ready_indicators()[value].label
    if cell == "merge" and value:
        return label("merge", value)
    if cell in RULE_CHOICES:
        return str(RULE_CHOICES[cell].get(value, value))
    if cell in ("title", "unit"):  # a name may be a year, which must not be printed as a number
        return value
    return None


def _task_list_text(value: str) -> str:
    """Return a line for each task: its name, and its numbers in brackets."""
    lines = []
    for task in load_tasks(value):
        name = task.pop("task")
        numbers = "; ".join(f"{COLUMNS[column].lower()} {written(number)}" for column, number in task.items())
        lines.append(f"{name} ({numbers})")
    return "\n".join(lines)
