"""A year from uploaded files: a scoring table of Word or Excel, a `covenant.xlsx`, or the YAML files."""

from __future__ import annotations

from pathlib import PurePath
from typing import Any

import covenant_rules as cr
from attrs import evolve
from django import forms
from django.utils.timezone import localdate
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm, new_id
from covenant_rules_server.forms.fields import ValueField
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.rules import PARTS, load_rules
from covenant_rules_server.wording import both_languages, explain

NO_COVENANT_IN_WORKBOOK = "E943"
OPEN_ROW = "W951"


class TableFields(forms.Form):
    """The files, and how a table is read."""

    covenant = forms.FileField(
        label=_("Bảng điểm"), help_text=_("Tệp Word hoặc Excel của khối; hoặc covenant.xlsx, covenant.yaml.")
    )
    entered = forms.BooleanField(
        label=_("Đơn vị tự ghi điểm cho mọi tiêu chí, không tính điểm từ số vụ việc"), required=False
    )
    tables = forms.RegexField(
        r"^[0-9]{1,4}([, ]+[0-9]{1,4})*\Z",
        label=_("Đọc bảng thứ mấy trong tệp"),
        help_text=_("Để trống thì chương trình tự tìm. Ví dụ: 2 hoặc 2,3."),
        required=False,
        strip=True,
    )
    registrations = forms.FileField(label=_("Tệp registrations.yaml, nếu có"), required=False)
    awards = forms.FileField(label=_("Tệp awards.yaml, nếu có"), required=False)

    def read_parts(self, identity: dict[str, Any]) -> tuple[dict[str, Any], list[dict[str, Any]]]:
        """Return the uploaded parts, and the rows that an imported table leaves open; it gets this *identity*."""
        parts = {part: self.cleaned_data[part].read() for part in PARTS if self.cleaned_data.get(part)}
        name = self.cleaned_data["covenant"].name if "covenant" in parts else ""
        suffix = PurePath(name).suffix.lower()
        if not name or suffix in (".yaml", ".yml"):
            return parts, []
        if suffix == ".xlsx" and (texts := _workbook_texts(parts["covenant"])):
            del parts["covenant"]
            return texts | parts, []
        tables = [int(number) for number in self.cleaned_data["tables"].replace(",", " ").split()]
        imported = cr.import_table(parts["covenant"], name=name, tables=tables, rules=not self.cleaned_data["entered"])
        open_rows = [
            {"row": "", "title": name, "questions": [warning.to_dict()["message"]]}
            for warning in imported.diagnostics
            if warning.code != OPEN_ROW
        ]
        open_rows += [
            {"row": row.row, "title": row.title, "questions": [*map(both_languages, row.questions)]}
            for row in imported.rows
            if row.questions
        ]
        return {**parts, "covenant": imported.definition() | identity}, open_rows


class NewYearForm(TableFields):
    """The first year of a bloc; when valid, it has a `draft`."""

    title = ValueField(label=_("Tên khối, cụm"), required=True, max_length=200)
    edition = ValueField(label=_("Năm"), required=True, max_length=20, initial=lambda: localdate().year)
    field_order = ("title", "edition")

    def clean(self) -> None:
        """Read the files."""
        if self.errors:
            return
        title = self.cleaned_data["title"]
        identity = {"covenant": new_id(title), "edition": self.cleaned_data["edition"], "title": title}
        try:
            parts, open_rows = self.read_parts(identity)
            self.draft = Draft(load_rules(parts, {}), open_rows)
        except cr.CovenantError as error:
            raise forms.ValidationError(explain(error.diagnostics, located=True)) from error


class UploadForm(TableFields, DraftForm):
    """Other files for a year; a part for which none is sent stays."""

    title = _("Tải bảng điểm khác")
    locates_errors = True

    def add_fields(self) -> None:
        """Make every file optional."""
        self.fields["covenant"].required = False

    def edit(self) -> Draft:
        """Read the files."""
        covenant = self.draft.rules.definition("covenant")
        parts, open_rows = self.read_parts({key: covenant[key] for key in ("covenant", "edition", "title")})
        edited = self.with_parts(**parts)
        return evolve(edited, open_rows=open_rows) if "covenant" in parts else edited


def _workbook_texts(data: bytes) -> dict[str, str]:
    """Return the parts of a `covenant.xlsx`, and none of any other workbook."""
    try:
        texts = cr.load(data).texts
    except cr.CovenantError as error:
        if any(diagnostic.code == NO_COVENANT_IN_WORKBOOK for diagnostic in error.diagnostics):
            return {}
        raise
    return {part: texts[f"{part}.yaml"] for part in PARTS if f"{part}.yaml" in texts}
