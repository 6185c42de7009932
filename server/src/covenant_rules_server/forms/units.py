"""The units of a year: paste new ones, and correct or remove one."""

from __future__ import annotations

import re
from typing import Any

from django import forms
from django.http import Http404
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm, new_id, retitled
from covenant_rules_server.forms.fields import DayInput, ValueField
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.facts import rename_units
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.wording import spoken

LIST_MARK = re.compile(r"^(\d{1,4}[.)/]?\t|\d{1,4}[.)/] |[-+•*]\s)\s*")


class PastedUnitsForm(DraftForm):
    """New units, as a list from Word or a column from Excel."""

    title = _("Thêm đơn vị")

    names = ValueField(
        label=_("Tên các đơn vị"),
        help_text=_("Mỗi dòng một tên. Dán từ Word hoặc Excel được; số thứ tự sẽ được bỏ."),
        required=True,
        max_length=1_000_000,
        widget=forms.Textarea({"class": "tall"}),
    )

    def add_fields(self) -> None:
        """Ask for the post where the covenant has posts."""
        if posts := _posts(self.draft.rules):
            self.fields["post"] = forms.ChoiceField(label=_("Vị trí"), choices=posts)

    def clean_names(self) -> list[str]:
        """Return the names; one that the bloc would have twice is refused."""
        known = {title.vi.casefold() for title in self.draft.rules.titles.values()}
        names = []
        for line in self.cleaned_data["names"].splitlines():
            cells = LIST_MARK.sub("", line.strip()).split("\t")
            name = ", ".join(" ".join(cell.split()) for cell in cells if cell.strip()).rstrip(";")
            if name.casefold() in known:
                raise forms.ValidationError(_("“{}” có hai lần: bỏ bớt, hoặc ghi thêm để phân biệt.").format(name))
            if name:
                known.add(name.casefold())
                names.append(name)
        return names

    def edit(self) -> Draft:
        """Add the units."""
        rules = self.draft.rules
        registrations = rules.registrations_with()
        post = {"post": self.cleaned_data["post"]} if "post" in self.fields else {}
        taken = set(rules.titles)
        for name in self.cleaned_data["names"]:
            unit = new_id(name, taken)
            taken.add(unit)
            registrations["units"].append({"unit": unit, "title": name, **post})
        return self.with_parts(registrations=registrations)


class UnitForm(DraftForm):
    """The registration of one unit; only the fields that were changed are written."""

    title = _("Sửa đơn vị")

    name = ValueField(label=_("Tên"), required=True, max_length=400)
    first = forms.DateField(label=_("Tham gia từ ngày"), widget=DayInput(), required=False)
    last = forms.DateField(label=_("Đến ngày"), widget=DayInput(), required=False)
    because = ValueField(label=_("Nếu không xếp hạng, ghi lý do"))

    def __init__(self, data: Any, files: Any, draft: Draft, name: str) -> None:
        registration = draft.rules.registrations.get(name)
        if registration is None:
            raise Http404
        self.registration = registration
        super().__init__(data, files, draft)

    def add_fields(self) -> None:
        """Fill the fields in, and add the post for each period."""
        registration = self.registration
        self.initial["name"] = " ".join(registration.title.vi.split())
        self.initial["first"] = registration.active.first
        self.initial["last"] = registration.active.last
        self.initial["because"] = registration.unranked_because
        if posts := _posts(self.draft.rules):
            periods = {str(period.id): spoken(period.title) for period in self.draft.rules.bloc.covenant.periods}
            for period, title in (periods or {"": ""}).items():
                self.fields[f"post:{period}"] = forms.ChoiceField(
                    label=f"{_('Vị trí')} {title}",
                    choices=posts,
                    initial=registration.posts.get(period or None),
                    required=False,
                )
        self.fields["remove"] = forms.BooleanField(label=_("Đưa đơn vị này ra khỏi danh sách"), required=False)

    def edit(self) -> Draft:
        """Change or remove the unit."""
        unit = self.registration.unit
        typed = self.cleaned_data
        registrations = self.draft.rules.registrations_with([unit])
        entry = next(entry for entry in registrations["units"] if entry["unit"] == unit)
        if typed["remove"]:
            registrations["units"].remove(entry)
            awards = self.draft.rules.definition("awards")
            if awards.get("facts"):
                awards["facts"] = rename_units(awards["facts"], lambda other: None if other == unit else other)
            return self.with_parts(registrations=registrations if registrations["units"] else {}, awards=awards)
        changes: dict[str, Any] = {}
        if "name" in self.changed_data:
            changes["title"] = retitled(entry["title"], typed["name"])
        if {"first", "last"} & set(self.changed_data):
            changes["active"] = {key: day for key, day in (("from", typed["first"]), ("to", typed["last"])) if day}
        if "because" in self.changed_data:
            changes |= {"ranked": "false" if typed["because"] else "", "because": typed["because"]}
        if any(name.startswith("post:") for name in self.changed_data):
            posts = {name[len("post:") :]: post for name, post in typed.items() if name.startswith("post:") and post}
            changes["post"] = posts.get("", posts)
        entry.update(changes)
        for key, value in changes.items():
            if not value:
                del entry[key]
        return self.with_parts(registrations=registrations)


def _posts(rules: Rules) -> list[tuple[str, str]]:
    """Return the posts to choose from, each named by what applies to it."""
    covenant = rules.bloc.covenant
    titles = {name: spoken(node.title) for name, node in covenant.nodes.items()}
    posts = [(post, "; ".join(titles[node] for node in nodes) or post) for post, nodes in covenant.posts.items()]
    return [("", ""), *posts] if posts else []
