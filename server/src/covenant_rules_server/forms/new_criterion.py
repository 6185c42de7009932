"""The form that adds a criterion as the last row of a content or heading."""

from __future__ import annotations

from collections.abc import Container
from datetime import date
from itertools import count
from string import digits

from attrs import evolve
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import TWICE, DraftForm, new_id, vietnamese
from covenant_rules_server.forms.fields import AMOUNT, ValueField
from covenant_rules_server.forms.standard_points import set_points
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.tables import Node, last_day, outline
from covenant_rules_server.state.uploaded_table import without_row
from covenant_rules_server.wording import printed_number


class NewCriterionForm(DraftForm):
    """A title and standard points. Points are entered for it, until its own page gives it another rule."""

    title = _("Thêm tiêu chí")
    intro = _("Điểm của tiêu chí mới được ghi trực tiếp. Muốn tính cách khác, hãy lưu rồi bấm vào tên tiêu chí.")
    is_dated = True
    edits_table = True

    name = ValueField(label=_("Tên"), required=True)
    points = ValueField(AMOUNT, label=_("Điểm chuẩn"), required=True)

    def add_fields(self) -> None:
        """Ask under which content or heading it stands."""
        self.covenant = self.draft.rules.definition("covenant")
        self.nodes = {node["id"]: node for node, _siblings in outline(self.covenant["contents"])}
        headings = {
            name: f"{printed_number(name)} {vietnamese(node['title'])}".strip()
            for name, node in self.nodes.items()
            if "criteria" in node
        }
        self.fields["under"] = forms.ChoiceField(label=_("Thuộc mục"), choices=headings, initial=next(iter(headings)))

    def edit(self) -> Draft:
        """Add the criterion under the next free number."""
        typed = self.cleaned_data
        siblings = self.nodes[typed["under"]]["criteria"]
        present = [node for node in siblings if last_day(node) == date.max]
        if any(vietnamese(node["title"]).casefold() == typed["name"].casefold() for node in present):
            raise forms.ValidationError({"name": TWICE.format(typed["name"])})
        loaded = self.draft.rules.bloc.covenant
        taken = {*self.nodes, *loaded.measures, *(line.id for line in loaded.lines)}
        name = _next_number(present or siblings, taken) or new_id(typed["name"], taken)
        node = {"id": name, "title": typed["name"], "points": "0", "graded": "0.01"}
        siblings.append(node)
        set_points(self.covenant, node, typed["points"])
        # The number may be that of a removed row, which the next upload must not take for this one.
        return evolve(self.with_covenant(self.covenant), uploaded=without_row(self.draft.uploaded, name))


def _next_number(siblings: list[Node], taken: Container[str]) -> str:
    """Return the first free id after the last numbered sibling, such as `1.4` after `1.3`, or nothing."""
    for sibling in reversed(siblings):
        stem = sibling["id"].rstrip(digits)
        if number := sibling["id"].removeprefix(stem):
            return next(name for later in count(int(number) + 1) if (name := f"{stem}{later}") not in taken)
    return ""
