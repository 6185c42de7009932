import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models

import covenant_rules_server.models


class Migration(migrations.Migration):
    dependencies = [("covenant_rules_server", "0001_initial")]

    operations = [
        migrations.CreateModel(
            name="Token",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("person", models.CharField(max_length=200)),
                ("at", models.DateTimeField(default=django.utils.timezone.now)),
                ("digest", models.CharField(max_length=64, unique=True)),
                ("name", models.CharField(max_length=80)),
            ],
            options={"ordering": ("pk",), "abstract": False},
        ),
        migrations.CreateModel(
            name="Year",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("title", models.CharField(max_length=400, verbose_name="Tên khối, cụm")),
                ("edition", models.CharField(max_length=200, verbose_name="Năm")),
                (
                    "peers",
                    models.CharField(
                        choices=[
                            ("nothing", "Không xem được"),
                            ("figures", "Xem số liệu đã nộp"),
                            ("evidence", "Xem số liệu đã nộp và tệp minh chứng"),
                        ],
                        default="figures",
                        max_length=10,
                        verbose_name="Phiếu của đơn vị khác",
                    ),
                ),
                (
                    "rates_persons",
                    models.BooleanField(
                        default=False, verbose_name="Đánh giá cá nhân: mỗi người chỉ thấy kết quả của mình"
                    ),
                ),
                ("locks", models.BooleanField(default=True, verbose_name="Khóa phiếu sau khi nộp")),
                (
                    "audience",
                    models.CharField(
                        choices=[
                            ("members", "Chỉ thành viên"),
                            ("summary", "Công khai xếp hạng và khen thưởng, không kèm ghi chú"),
                            ("everything", "Công khai toàn bộ, kể cả ghi chú"),
                            ("withdrawn", "Thu hồi"),
                        ],
                        default="members",
                        max_length=10,
                        verbose_name="Kết quả khi mới công bố",
                    ),
                ),
                ("office", models.JSONField(default=dict)),
                ("folder_digests", models.JSONField(null=True)),
                ("cache_key", models.CharField(default=covenant_rules_server.models.new_key, max_length=40)),
            ],
            options={"ordering": ("-edition", "title", "pk")},
        ),
        migrations.RenameField(model_name="votes", old_name="ballots", new_name="facts"),
        migrations.AddField(
            model_name="evidence",
            name="digest",
            field=models.CharField(default="", max_length=64),
            preserve_default=False,
        ),
        migrations.AddField(model_name="evidence", name="removed", field=models.BooleanField(default=False)),
        migrations.AddField(
            model_name="member",
            name="full_name",
            field=models.CharField(default="", max_length=80, verbose_name="Họ và tên"),
        ),
        migrations.AddField(
            model_name="opinion",
            name="speaker",
            field=models.CharField(default="", max_length=240),
            preserve_default=False,
        ),
        migrations.AddField(
            model_name="publication",
            name="audience",
            field=models.CharField(
                choices=[
                    ("members", "Chỉ thành viên"),
                    ("summary", "Công khai xếp hạng và khen thưởng, không kèm ghi chú"),
                    ("everything", "Công khai toàn bộ, kể cả ghi chú"),
                    ("withdrawn", "Thu hồi"),
                ],
                default="",
                max_length=10,
            ),
            preserve_default=False,
        ),
        migrations.AddField(model_name="publication", name="summary", field=models.JSONField(null=True)),
        migrations.AddField(model_name="sheet", name="links", field=models.TextField(blank=True)),
        migrations.AddField(model_name="sheet", name="open_rows", field=models.JSONField(default=list)),
        migrations.AddField(model_name="sheet", name="renames", field=models.JSONField(default=dict)),
        migrations.AddField(model_name="sheet", name="sources", field=models.JSONField(default=dict)),
        migrations.AddField(
            model_name="signature",
            name="kind",
            field=models.CharField(
                choices=[
                    ("submit", "Nộp phiếu"),
                    ("appraise", "Thẩm định xong"),
                    ("approve", "Phê duyệt"),
                    ("send_back", "Trả lại phiếu"),
                    ("revoke", "Hủy phê duyệt"),
                ],
                default="",
                max_length=10,
            ),
            preserve_default=False,
        ),
        migrations.AddField(model_name="signature", name="reason", field=models.TextField(blank=True)),
        migrations.AddField(model_name="votes", name="summary", field=models.TextField(blank=True)),
        migrations.AlterField(model_name="evidence", name="unit", field=models.CharField(max_length=240)),
        migrations.AlterField(model_name="figure", name="unit", field=models.CharField(max_length=240)),
        migrations.AlterField(
            model_name="member", name="key", field=models.CharField(max_length=40, null=True, unique=True)
        ),
        migrations.AlterField(
            model_name="member",
            name="name",
            field=models.CharField(max_length=200, unique=True, verbose_name="Tên đăng nhập"),
        ),
        migrations.AlterField(model_name="signature", name="unit", field=models.CharField(max_length=240)),
        migrations.CreateModel(
            name="Event",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("person", models.CharField(max_length=200)),
                ("at", models.DateTimeField(default=django.utils.timezone.now)),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("settings", "Đổi thiết lập"),
                            ("folder", "Thông báo về thư mục"),
                            ("propose", "Đề xuất sửa giao ước"),
                            ("discard", "Bỏ bản sửa"),
                            ("remove_file", "Gỡ tệp"),
                            ("audience", "Đổi phạm vi công bố"),
                            ("invite", "Tạo lời mời"),
                            ("uninvite", "Hủy lời mời"),
                            ("grant", "Nhận vai trò"),
                            ("dismiss", "Gỡ vai trò"),
                            ("link", "Đổi liên kết"),
                            ("sign_in", "Đăng nhập"),
                            ("password", "Đổi mật khẩu"),
                            ("token", "Tạo mã truy cập"),
                            ("end_token", "Hủy mã truy cập"),
                            ("backup", "Sao lưu"),
                            ("restore", "Khôi phục"),
                        ],
                        max_length=20,
                    ),
                ),
                ("unit", models.CharField(blank=True, max_length=240)),
                ("text", models.TextField(blank=True)),
                (
                    "by",
                    models.ForeignKey(
                        null=True, on_delete=django.db.models.deletion.PROTECT, to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={"ordering": ("pk",), "abstract": False},
        ),
        migrations.CreateModel(
            name="Invitation",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("person", models.CharField(max_length=200)),
                ("at", models.DateTimeField(default=django.utils.timezone.now)),
                ("digest", models.CharField(max_length=64, unique=True)),
                (
                    "role",
                    models.CharField(
                        blank=True,
                        choices=[
                            ("unit", "Đơn vị"),
                            ("appraiser", "Thường trực thẩm định"),
                            ("head", "Trưởng khối"),
                            ("board", "Ban Thi đua - Khen thưởng"),
                            ("admin", "Quản trị"),
                        ],
                        max_length=10,
                    ),
                ),
                ("unit", models.CharField(blank=True, max_length=240)),
                ("expires", models.DateTimeField()),
                (
                    "account",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                (
                    "by",
                    models.ForeignKey(
                        null=True, on_delete=django.db.models.deletion.PROTECT, to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={"ordering": ("pk",), "abstract": False},
        ),
        migrations.CreateModel(
            name="Membership",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "role",
                    models.CharField(
                        choices=[
                            ("unit", "Đơn vị"),
                            ("appraiser", "Thường trực thẩm định"),
                            ("head", "Trưởng khối"),
                            ("board", "Ban Thi đua - Khen thưởng"),
                            ("admin", "Quản trị"),
                        ],
                        max_length=10,
                    ),
                ),
                ("unit", models.CharField(blank=True, max_length=240)),
                (
                    "member",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="memberships",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
            ],
            options={"ordering": ("pk",)},
        ),
        migrations.CreateModel(
            name="Proposal",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("person", models.CharField(max_length=200)),
                ("at", models.DateTimeField(default=django.utils.timezone.now)),
                ("covenant", models.TextField()),
                ("registrations", models.TextField()),
                ("awards", models.TextField(blank=True)),
                ("links", models.TextField(blank=True)),
                ("sources", models.JSONField(default=dict)),
                ("open_rows", models.JSONField(default=list)),
                (
                    "by",
                    models.ForeignKey(
                        null=True, on_delete=django.db.models.deletion.PROTECT, to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={"ordering": ("pk",), "abstract": False},
        ),
        migrations.CreateModel(
            name="Round",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("targets", "Đăng ký chỉ tiêu"),
                            ("midyear", "Sơ kết"),
                            ("period", "Kỳ đánh giá"),
                            ("final", "Tổng kết"),
                        ],
                        max_length=10,
                    ),
                ),
                ("period", models.CharField(blank=True, max_length=200)),
                ("title", models.CharField(blank=True, max_length=400)),
                ("position", models.PositiveIntegerField()),
                ("opens", models.DateField(blank=True, null=True, verbose_name="Mở từ ngày")),
                ("due", models.DateField(blank=True, null=True, verbose_name="Hạn nộp")),
                ("disputes_until", models.DateField(blank=True, null=True, verbose_name="Hạn cho ý kiến")),
                (
                    "part_of",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="parts",
                        to="covenant_rules_server.round",
                    ),
                ),
            ],
            options={"ordering": ("position", "pk")},
        ),
        migrations.AddField(
            model_name="evidence",
            name="round",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"
            ),
        ),
        migrations.AddField(
            model_name="figure",
            name="round",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"
            ),
        ),
        migrations.AddField(
            model_name="opinion",
            name="round",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"
            ),
        ),
        migrations.AddField(
            model_name="publication",
            name="round",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"
            ),
        ),
        migrations.AddField(
            model_name="signature",
            name="round",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.round"
            ),
        ),
        migrations.AddField(
            model_name="token",
            name="by",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to=settings.AUTH_USER_MODEL
            ),
        ),
        migrations.AddField(
            model_name="year",
            name="previous",
            field=models.ForeignKey(
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="successors",
                to="covenant_rules_server.year",
            ),
        ),
        migrations.AddField(
            model_name="token",
            name="year",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"
            ),
        ),
        migrations.AddField(
            model_name="round",
            name="year",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.PROTECT, related_name="rounds", to="covenant_rules_server.year"
            ),
        ),
        migrations.AddField(
            model_name="proposal",
            name="year",
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"),
        ),
        migrations.AddField(
            model_name="membership",
            name="year",
            field=models.ForeignKey(
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="memberships",
                to="covenant_rules_server.year",
            ),
        ),
        migrations.AddField(
            model_name="invitation",
            name="year",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"
            ),
        ),
        migrations.AddField(
            model_name="event",
            name="year",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"
            ),
        ),
        migrations.AddField(
            model_name="sheet",
            name="year",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"
            ),
        ),
        migrations.AddField(
            model_name="votes",
            name="year",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, to="covenant_rules_server.year"
            ),
        ),
        migrations.AddConstraint(
            model_name="round",
            constraint=models.UniqueConstraint(fields=("year", "kind", "period"), name="one_round_of_a_kind"),
        ),
    ]
