"""Add the table of ended access, and fill it from the log. `state/revocations.py` describes its rows."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Any

from django.db import migrations, models

Rows = Callable[[str], Any]
Entry = tuple[str, str, datetime]  # the subject, its successor, and since when
ROLES = ("unit", "appraiser", "assessor", "head", "board", "admin")
CLOSED = ("Khóa tài khoản: ", "Close an account: ")  # how the log begins the closing of an account


def fill_from_log(apps: Any, schema_editor: Any) -> None:
    def rows(model: str) -> Any:
        return apps.get_model("covenant_rules_server", model).objects.using(schema_editor.connection.alias)

    entries = list(passwords(rows))
    for year in (None, *rows("Year").values_list("pk", flat=True)):
        editions = list(rows("Sheet").filter(year=year).order_by("pk").values_list("at", "renames"))
        place = f"{editions[0][0]:%Y%m%d%H%M%S%f}" if editions else "all"
        entries += links(rows, year, place)
        entries += tokens(rows, year, place)
        entries += roles(rows, year, place, [renames.get("units", {}) for _at, renames in editions])
    for subject, successor, at in sorted(entries, key=lambda entry: entry[2]):
        rows("Revocation").update_or_create(subject=subject, defaults={"successor": successor, "at": at})


def passwords(rows: Rows) -> Iterator[Entry]:
    present = dict(rows("Member").values_list("name", "password"))
    for event in rows("Event").filter(kind__in=("password", "dismiss")).select_related("by"):
        if event.kind == "password":
            name = event.by.name if event.by else event.text
        elif event.text.startswith(CLOSED):
            name = event.text.partition(": ")[2]
        else:
            continue
        # An account that a restore has removed gets `!`, which no password matches.
        yield f"password {name}", present.get(name, "!"), event.at


def links(rows: Rows, year: int | None, place: str) -> Iterator[Entry]:
    for event in rows("Event").filter(kind="link", year=year):
        for link in rows("Member").filter(password="", memberships__year=year, memberships__unit=event.unit):
            yield f"link {place} {link.name}", link.key or "", event.at


def tokens(rows: Rows, year: int | None, place: str) -> Iterator[Entry]:
    events = rows("Event").filter(year=year, kind__in=("token", "end_token"))
    for name in set(events.values_list("text", flat=True)):
        history = list(events.filter(text=name).order_by("at"))
        left = list(rows("Token").filter(year=year, name=name).values_list("digest", flat=True))
        if len(history) > len(left):  # one was ended, by itself or with the role of its maker
            yield f"token {place} {name}", " ".join(left), history[-1].at


def roles(rows: Rows, year: int | None, place: str, renames: list[dict[str, str]]) -> Iterator[Entry]:
    """The log names a role in its writer's language, so each role that a dismissed account lacks counts as ended."""
    histories = defaultdict(list)
    for event in rows("Event").filter(year=year, kind__in=("grant", "dismiss")):
        if not event.text.startswith(CLOSED):
            histories[event.text.rpartition(": ")[0]].append(event)
    held = set(rows("Membership").filter(year=year).values_list("member__name", "role", "unit"))
    for name, history in histories.items():
        if any(event.kind == "dismiss" for event in history):
            at = max(event.at for event in history)
            for unit in {event.unit for event in history}:
                for role in ROLES:
                    successor = "granted" if (name, role, unit) in held else ""
                    yield f"role {place} {role} {first_id(unit, renames)} {name}", successor, at


def first_id(unit: str, renames: list[dict[str, str]]) -> str:
    for edition, new_ids in reversed(list(enumerate(renames))):
        old_ids = {new: old for old, new in new_ids.items()}
        if unit in new_ids and unit not in old_ids:
            return f"{unit}#{edition}"
        unit = old_ids.get(unit, unit)
    return unit


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0006_privacy_and_confirmations")]

    operations = [
        migrations.CreateModel(
            "Revocation",
            [
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("subject", models.TextField(unique=True)),
                ("successor", models.TextField(blank=True)),
                ("at", models.DateTimeField()),
            ],
        ),
        migrations.RunPython(fill_from_log, migrations.RunPython.noop),
    ]
