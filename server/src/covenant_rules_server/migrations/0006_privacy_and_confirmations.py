"""Add the settings of 0.25.0. A stored year keeps showing what it showed."""

import re
from typing import Any

from django.db import migrations, models

ENGLISH = {"Tháng": "Month", "Quý": "Quarter"}


def translate_rounds(apps: Any, schema_editor: Any) -> None:
    rounds = apps.get_model("covenant_rules_server", "Round").objects.using(schema_editor.connection.alias)
    for round_ in rounds.all():
        if match := re.fullmatch(r"(Tháng|Quý) (\w+)", round_.title):
            rounds.filter(pk=round_.pk).update(english_title=f"{ENGLISH[match[1]]} {match[2]}")


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0005_totals_and_assessors")]

    operations = [
        migrations.AddField("year", "own_form_first", models.BooleanField(default=False)),
        migrations.AlterField(
            "year",
            "own_form_first",
            models.BooleanField("Chỉ xem được sau khi đã nộp phiếu của mình, hoặc khi hết hạn nộp", default=True),
        ),
        migrations.AlterField("year", "rates_persons", models.BooleanField("Năm này chấm điểm", null=True)),
        migrations.AddField("year", "confirmed", models.JSONField(default=list)),
        migrations.AddField("round", "english_title", models.CharField(blank=True, max_length=400)),
        migrations.RunPython(translate_rounds, migrations.RunPython.noop),
    ]
