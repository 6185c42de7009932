"""Give each account an identity, and each proposal the period from which its table counts.

A stored account gets its name, under which its revocations already stand.
"""

from typing import Any

from django.db import migrations, models

import covenant_rules_server.models


def copy_names(apps: Any, schema_editor: Any) -> None:
    members = apps.get_model("covenant_rules_server", "Member").objects.using(schema_editor.connection.alias)
    members.update(identity=models.F("name"))


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0007_revocations")]

    operations = [
        migrations.AddField("Proposal", "table_period", models.TextField(blank=True, default="")),
        migrations.AddField(
            "Member", "identity", models.CharField(default=covenant_rules_server.models.new_key, max_length=200)
        ),
        migrations.RunPython(copy_names, migrations.RunPython.noop),
    ]
