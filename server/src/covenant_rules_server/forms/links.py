"""What a year takes from other bloc-years, and which publication each of those is."""

from __future__ import annotations

from typing import Any

import covenant_rules as cr
from attrs import evolve
from django import forms
from django.utils.timezone import localtime
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm
from covenant_rules_server.models import Publication
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.rules import load_rules

SOURCE_NOT_GIVEN = "E451"


class LinksForm(DraftForm):
    """The text of `links.yaml`, with a choice among *publications* for each source that it names."""

    title = _("Kết quả lấy từ nơi khác")
    intro = _("Mỗi nguồn ghi trong links.yaml là một kết quả đã công bố. Ghi nguồn mới rồi bấm Lưu để chọn kết quả.")
    locates_errors = True

    links = forms.CharField(label="links.yaml", required=False, strip=False, widget=forms.Textarea({"class": "code"}))

    def __init__(self, data: Any, files: Any, draft: Draft, publications: list[Publication]) -> None:
        self.publications = {str(publication.pk): publication for publication in publications}
        super().__init__(data, files, draft)

    def add_fields(self) -> None:
        """Add a list for each source; one that the year has already may stay."""
        rules = self.draft.rules
        self.initial["links"] = rules.texts["links"]
        choices = [(pk, _describe(publication)) for pk, publication in self.publications.items()]
        for name in (*rules.sources, *self._new_sources()):
            is_new = name not in rules.sources
            self.fields[f"source:{name}"] = forms.ChoiceField(
                label=name,
                choices=[("", "" if is_new else _("Giữ nguyên")), *choices],
                required=is_new,
                error_messages={"required": _("Xin chọn một mục.")},
            )

    def edit(self) -> Draft:
        """Take the text, and the records of the chosen publications."""
        sources = dict(self.draft.rules.sources)
        for name, chosen in self.cleaned_data.items():
            if name.startswith("source:") and chosen:
                sources[name.removeprefix("source:")] = bytes(self.publications[chosen].record).decode()
        texts = {**self.draft.rules.texts, "links": self.cleaned_data["links"].replace("\r\n", "\n")}
        return evolve(self.draft, rules=load_rules(texts, sources))

    def _new_sources(self) -> list[str]:
        try:
            if self.is_bound:
                self.draft.rules.replace(links=self.data.get("links", ""))
        except cr.CovenantError as error:
            return [problem.values["source"].vi for problem in error.diagnostics if problem.code == SOURCE_NOT_GIVEN]
        return []


def _describe(publication: Publication) -> str:
    year = publication.round.year
    return f"{year.title} · {year.edition} · {publication.round} · {localtime(publication.at):%H:%M %d/%m/%Y}"
