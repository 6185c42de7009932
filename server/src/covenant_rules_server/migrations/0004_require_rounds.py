import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0003_first_year")]

    operations = [
        migrations.RemoveField(model_name="member", name="role"),
        migrations.RemoveField(model_name="signature", name="approves"),
        migrations.AlterField(
            model_name="evidence",
            name="round",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"),
        ),
        migrations.AlterField(
            model_name="figure",
            name="round",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"),
        ),
        migrations.AlterField(
            model_name="opinion",
            name="round",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"),
        ),
        migrations.AlterField(
            model_name="publication",
            name="round",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"),
        ),
        migrations.AlterField(
            model_name="signature",
            name="round",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"),
        ),
        migrations.AddIndex(
            model_name="figure", index=models.Index(fields=["round", "unit", "id"], name="figures_of_a_unit")
        ),
        migrations.AlterField(
            model_name="sheet",
            name="year",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"),
        ),
        migrations.AlterField(
            model_name="votes",
            name="year",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"),
        ),
    ]
