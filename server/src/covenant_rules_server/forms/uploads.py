"""A year from uploaded files: a scoring table of Word or Excel, a `covenant.xlsx`, or the YAML files."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import PurePath
from typing import Any

import covenant_rules as cr
from attrs import evolve
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm, outline
from covenant_rules_server.forms.kept_contents import keep_content_settings
from covenant_rules_server.forms.kept_criteria import keep_criteria
from covenant_rules_server.forms.open_rows import NEW_WORDS
from covenant_rules_server.forms.target_groups import rescale_bonuses, reworded_targets
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.kept_targets import with_targets_kept
from covenant_rules_server.state.meanings import indicators
from covenant_rules_server.state.renames import Renames, unit_partners
from covenant_rules_server.state.rules import PARTS, Rules, load_rules
from covenant_rules_server.wording import both_languages, open_question

NO_COVENANT_IN_WORKBOOK = "E943"
SELDOM = ("tables", "text_column", "points_column", "registrations", "awards")
HAVE_OWN_ROWS = ("W951", "W952", "W974")  # rows of the table, and words that became criteria
# No table says these, so they stay when another one is uploaded.
KEPT_KEYS = ("covenant", "edition", "title", "year", "themed", "periods", "rounding", "ranking", "when_missing")
NOT_IN_TABLE = {
    "vi": "không nhận ra tiêu chí này trong bảng, nên cách tính và các chỉ tiêu của nó bị bỏ",
    "en": "this criterion was not recognised in the table, so its rule and its targets are dropped",
}


class TableFields(forms.Form):
    """The files, and how a table is read."""

    workbook_warnings: Sequence[cr.Diagnostic] = ()

    covenant = forms.FileField(
        label=_("Bảng điểm"), help_text=_("Tệp Word hoặc Excel của khối; hoặc covenant.xlsx, covenant.yaml.")
    )
    entered = forms.BooleanField(
        label=_("Đơn vị tự ghi điểm cho mọi tiêu chí, không tính điểm từ số vụ việc"), required=False
    )
    tables = forms.RegexField(
        r"^[0-9]{1,4}([, ]+[0-9]{1,4})*\Z",
        label=_("Đọc bảng thứ mấy trong tệp"),
        help_text=_("Để trống thì phần mềm tự tìm. Ví dụ: 2 hoặc 2,3."),
        required=False,
        strip=True,
    )
    text_column = forms.IntegerField(label=_("Nội dung ở cột thứ mấy"), min_value=1, max_value=1_000, required=False)
    points_column = forms.IntegerField(
        label=_("Điểm chuẩn ở cột thứ mấy"), min_value=1, max_value=1_000, required=False
    )
    registrations = forms.FileField(label=_("Tệp registrations.yaml, nếu có"), required=False)
    awards = forms.FileField(label=_("Tệp awards.yaml, nếu có"), required=False)

    def visible_fields(self) -> list[forms.BoundField]:
        """Return the fields that most tables need."""
        return [field for field in super().visible_fields() if field.name not in SELDOM]

    def seldom_fields(self) -> list[forms.BoundField]:
        """Return the others, which the page collapses."""
        return [self[name] for name in SELDOM]

    def cell_warnings(self, rules: Rules) -> list[cr.Diagnostic]:
        """Return the warnings about an uploaded workbook that its *rules* do not repeat, since they are only texts."""
        lasting = {warning.code for warning in rules.bloc.warnings}
        return [warning for warning in self.workbook_warnings if warning.code not in lasting]

    def read_parts(self, identity: dict[str, Any]) -> tuple[dict[str, Any], list[dict[str, Any]]]:
        """Return the uploaded parts, and the rows that an imported table leaves open; it gets this *identity*."""
        parts = {part: self.cleaned_data[part].read() for part in PARTS if self.cleaned_data.get(part)}
        name = self.cleaned_data["covenant"].name if "covenant" in parts else ""
        suffix = PurePath(name).suffix.lower()
        if not name or suffix in (".yaml", ".yml"):
            return parts, []
        if suffix == ".xlsx" and (workbook := _load_workbook(parts["covenant"])) is not None:
            self.workbook_warnings = workbook.warnings
            del parts["covenant"]
            return _workbook_parts(workbook) | parts, []
        tables = [int(number) for number in self.cleaned_data["tables"].replace(",", " ").split()]
        columns = cr.TableColumns(
            text=self.cleaned_data["text_column"] or 0, points=self.cleaned_data["points_column"] or 0
        )
        imported = cr.import_table(
            parts["covenant"], name=name, tables=tables, columns=columns, rules=not self.cleaned_data["entered"]
        )
        open_rows = [
            {"row": "", "title": name, "questions": [warning.to_dict()["message"]]}
            for warning in imported.diagnostics
            if warning.code not in HAVE_OWN_ROWS
        ]
        open_rows += _open_rows(imported)
        covenant = imported.definition()
        for content in covenant["contents"]:
            if content["title"] == covenant["title"]:  # a table without sections is named after its file
                content["title"] = {"vi": "Các tiêu chí", "en": "Criteria"}
        covenant |= identity
        if not covenant.get("scale") and imported.perfect_total:  # a province compares shares of it
            covenant["scale"] = imported.perfect_total
        return {**parts, "covenant": covenant}, open_rows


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
        parts, open_rows = self.read_parts({key: covenant[key] for key in KEPT_KEYS if key in covenant})
        if isinstance(parts.get("covenant"), dict):
            return self._with_table(parts, open_rows)
        edited = self.with_parts(**parts)
        self.assumed += self.cell_warnings(edited.rules)
        if "registrations" in parts:
            edited = self._with_targets_kept(parts, edited)
        return evolve(edited, open_rows=open_rows) if "covenant" in parts else edited

    def _with_targets_kept(self, parts: dict[str, Any], edited: Draft) -> Draft:
        """Return the *edited* draft with the targets in force of which the uploaded *parts* say nothing."""
        old = self.draft.rules
        new = edited.rules
        kept = with_targets_kept(old, new, Renames().between(old, new), unit_partners(old, new))
        if kept is new:
            return edited
        # From the start again, since the links of a unit's own indicators went with these.
        return self.with_parts(**parts | {"registrations": kept.definition("registrations")})

    def _with_table(self, parts: dict[str, Any], open_rows: list[dict[str, Any]]) -> Draft:
        """Return the draft with an imported table. What no table says follows its criteria to their new numbers."""
        kept = keep_criteria(self.draft.rules, parts["covenant"])
        old = self.draft.rules.definition("covenant")
        nodes = {node["id"]: node for node, _siblings in outline(parts["covenant"]["contents"])}
        self.notices += rescale_bonuses(old, {old_id: nodes[new_id] for old_id, new_id in kept.new_ids.items()})
        self.notices += keep_content_settings(old, parts["covenant"])
        sure = {old_id: new_id for old_id, new_id in kept.new_ids.items() if old_id not in kept.unsure}
        edited = self.with_covenant(moved=sure, **parts)
        if kept.unsure or "registrations" in parts:  # a copied row has no target yet, so its original keeps them
            edited = self._with_targets_kept(edited.rules.texts, edited)
        open_rows = [row for row in open_rows if row.get("criterion") not in kept.new_ids.values()]
        self.notices += [f"{title}: {open_question(NOT_IN_TABLE)}" for title in kept.lost]
        for criterion, title in kept.reworded.items():
            open_rows.append({"row": "", "title": title, "questions": [NEW_WORDS], "criterion": criterion})
        edited = evolve(edited, open_rows=open_rows)
        told_once = reworded_targets(edited)
        for criterion, title in kept.reworded.items():
            if criterion not in told_once:
                self.notices.append(f"{title}: {open_question(NEW_WORDS)}")
        return edited


def _open_rows(imported: cr.Draft) -> Iterator[dict[str, Any]]:
    """Yield each row with a question, and the criterion or heading under which it stands in the table."""
    remaining = [node for node, _siblings in outline(imported.definition()["contents"])]
    owner = None
    for row in imported.rows:
        if row.role in ("heading", "criterion", "entered"):
            namesakes = [node for node in remaining if node["title"] == row.title]
            if not namesakes and row.role == "heading":  # the draft may have joined it with the next one
                namesakes = [node for node in remaining if node["title"].startswith(row.title)]
            owner = next((node for node in namesakes if ("criteria" in node) == (row.role == "heading")), None)
            if owner:
                remaining.remove(owner)
        if row.questions:
            criterion = owner["id"] if owner and row.role != "total" else ""
            if row.role in ("note", "unused", "detail") and len(row.marks) == 1:
                (criterion,) = row.marks
            yield {
                "row": row.row,
                "title": row.title,
                "questions": [*map(both_languages, row.questions)],
                "criterion": criterion,
                "marks": list(row.marks),
            }


def _workbook_parts(workbook: cr.Bloc) -> dict[str, str]:
    """Return the texts of a workbook. It has one list of measures, so those of units' own targets are put back."""
    texts = {part: workbook.texts[f"{part}.yaml"] for part in PARTS if f"{part}.yaml" in workbook.texts}
    definition = cr.definition(workbook)
    measures = definition["covenant"].get("measures") or {}
    scored = {name for line in workbook.covenant.lines for name in line.measures}
    typed = {name for registration in workbook.registrations for name in indicators(registration)} - scored
    own = {name: measures.pop(name) for name in list(measures) if name in typed}
    if not own:
        return texts
    definition["registrations"]["measures"] = (definition["registrations"].get("measures") or {}) | own
    rules = load_rules({part: definition[part] for part in ("covenant", "registrations")}, {})
    return texts | {part: text for part, text in rules.texts.items() if text}


def _load_workbook(data: bytes) -> cr.Bloc | None:
    """Return the year in a `covenant.xlsx`, and None for any other workbook."""
    try:
        return cr.load(data)
    except cr.CovenantError as error:
        if any(diagnostic.code == NO_COVENANT_IN_WORKBOOK for diagnostic in error.diagnostics):
            return None
        raise
