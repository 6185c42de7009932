"""The rows that an imported table left open, and the form that accepts them as they were read."""

from __future__ import annotations

from typing import Any

from attrs import evolve
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm, outline, put, vietnamese
from covenant_rules_server.forms.fields import AMOUNT, ValueField
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.wording import open_question, spoken

Row = dict[str, Any]


class OpenRowsForm(DraftForm):
    """The printed total, and the open rows that are right as they were read."""

    title = _("Xác nhận các dòng chưa rõ")
    intro = _("Đánh dấu những dòng đã sửa xong, hoặc đúng như phần mềm đã đọc.")

    scale = ValueField(AMOUNT, label=_("Tổng điểm chuẩn"))

    def add_fields(self) -> None:
        """Add a box for each open row."""
        self.initial["scale"] = self.draft.rules.definition("covenant").get("scale")
        for position, row in enumerate(open_rows(self.draft)):
            self.fields[f"row-{position}"] = row_box(row, initial=False)

    def edit(self) -> Draft:
        """Take the total, and drop the marked rows."""
        covenant = self.draft.rules.definition("covenant")
        if "scale" in self.changed_data:
            put(covenant, "scale", self.cleaned_data["scale"])
        remaining = settle_rows(self, covenant)
        return evolve(self.with_parts(covenant=covenant), open_rows=remaining)


def open_rows(draft: Draft) -> list[Row]:
    """Return the rows that the upload of a table left open, then those that a `covenant.xlsx` or YAML marks."""
    cautioned = {criterion.id: criterion for criterion in draft.rules.bloc.covenant.criteria if criterion.caution}
    marked = []
    for node, _siblings in outline(draft.rules.definition("covenant")["contents"]):
        is_open = "review" in node and node["id"] in cautioned
        if is_open and not any(is_row_of(row, node) for row in draft.open_rows):
            criterion = cautioned[node["id"]]
            question = (node["review"] or {}).get("open") or spoken(criterion.caution or "").removesuffix(".")
            marked.append({"row": "", "title": criterion.title.vi, "questions": [question], "criterion": node["id"]})
    return [*draft.open_rows, *marked]


def is_row_of(row: Row, node: dict[str, Any]) -> bool:
    """Say whether an open row belongs to a criterion; rows that were stored without one go by their title."""
    if "criterion" in row:
        return bool(row["criterion"] == node["id"])
    return bool(row["title"] == vietnamese(node.get("title", "")))


def row_box(row: Row, *, initial: bool) -> forms.Field:
    """Return the box that settles a row."""
    title = f"{_('Dòng')} {row['row']}: {row['title']}" if row["row"] else row["title"]
    questions = " ".join(map(open_question, row["questions"]))
    return forms.BooleanField(label=title, help_text=questions, required=False, initial=initial)


def settle_rows(form: DraftForm, covenant: dict[str, Any]) -> list[Row]:
    """Take the marks of the rows that are ticked out of *covenant*, and return the stored rows that remain."""
    rows = open_rows(form.draft)
    unticked = {position: row for position, row in enumerate(rows) if not form.cleaned_data.get(f"row-{position}")}
    for node, _siblings in outline(covenant["contents"]):
        positions = [position for position, row in enumerate(rows) if is_row_of(row, node)]
        if positions and unticked.keys().isdisjoint(positions):
            node.pop("review", None)
    return [row for position, row in unticked.items() if position < len(form.draft.open_rows)]


def keep_marks_of(rows: list[Row], covenant: dict[str, Any]) -> None:
    """Leave only the criteria of *rows* marked as open, so that the library's warning ends with the last of them."""
    for node, _siblings in outline(covenant["contents"]):
        review = node.get("review") or {}
        if review.get("open") and not any(is_row_of(row, node) for row in rows):
            del review["open"]
            review.pop("proposed", None)
            put(node, "review", review)
