"""Make the one bloc-year of a database of version 0.1 the first year, with the behaviour that its users know.

It is a migration of its own, since PostgreSQL alters no table in a transaction that has changed its rows.
"""

from contextlib import suppress
from hashlib import sha256
from typing import Any

import covenant_rules as cr
from django.db import migrations
from django.db.models import OuterRef, Subquery


def make_first_year(apps: Any, schema_editor: Any) -> None:
    def rows(model: str) -> Any:
        return apps.get_model("covenant_rules_server", model).objects.using(schema_editor.connection.alias)

    sheet = rows("Sheet").last()
    if sheet is None:
        return
    year = rows("Year").create(**year_settings(sheet.covenant), locks=False, folder_digests={})
    final = rows("Round").create(year=year, kind="final", position=10_000)
    for model in ("Sheet", "Votes"):
        rows(model).update(year=year)
    for model in ("Figure", "Opinion", "Evidence", "Signature", "Publication"):
        rows(model).update(round=final)
    rows("Publication").update(audience="everything")
    rows("Opinion").update(speaker=Subquery(rows("Member").filter(pk=OuterRef("by")).values("name")))
    for member in rows("Member").order_by("pk"):
        unit = member.name if member.role == "unit" else ""
        rows("Membership").create(member=member, year=year, role=member.role, unit=unit)
    for votes in rows("Votes"):
        rows("Votes").filter(pk=votes.pk).update(facts={"ballots": votes.facts})
    for pk in rows("Evidence").values_list("pk", flat=True):
        file = rows("Evidence").filter(pk=pk)
        file.update(digest=sha256(file.get().data).hexdigest())

    rows("Signature").filter(approves=False).update(kind="submit")
    rows("Signature").filter(approves=True).update(kind="approve")
    # An approval used to fall with any new sheet, without an act that says so.
    approved_with = dict(rows("Signature").filter(approves=True).values_list("unit", "sheet"))
    revocation = {"kind": "revoke", "approves": False, "figure": 0, "reason": "Giao ước đã được sửa.", "at": sheet.at}
    for unit, approved_sheet in approved_with.items():
        if approved_sheet != sheet.pk:
            rows("Signature").create(**revocation, round=final, unit=unit, sheet=sheet)


def year_settings(text: str) -> dict[str, Any]:
    with suppress(cr.CovenantError):  # such as a missing plugin, which must not hold the upgrade up
        covenant = cr.load(text.encode()).covenant
        return {
            "title": covenant.title.vi[:400],
            "edition": covenant.edition[:200],
            "rates_persons": bool(covenant.tasks),
            "audience": "members" if covenant.tasks else "everything",
        }
    return {"title": "Thi đua", "edition": ""}


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0002_years_rounds_accounts")]

    operations = [migrations.RunPython(make_first_year)]
