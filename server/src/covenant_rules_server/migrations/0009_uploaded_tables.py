"""Let each edition and proposal remember how the last uploaded table was read. Stored ones remember none."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0008_identities")]

    operations = [
        migrations.AddField("Sheet", "uploaded", models.JSONField(default=dict)),
        migrations.AddField("Proposal", "uploaded", models.JSONField(default=dict)),
    ]
