"""The usual award of a bloc: so many units in the order of their ranks, perhaps after a ballot."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm, new_id
from covenant_rules_server.forms.fields import AMOUNT, COUNT, ValueField, choices_of
from covenant_rules_server.services.editions import Draft

SHARES = {
    "": _("Không bỏ phiếu"),
    "> 50 %": _("Quá nửa số thành viên"),
    ">= 2/3": _("Từ hai phần ba số thành viên"),
    ">= 70 %": _("Từ 70 phần trăm số thành viên"),
    ">= 80 %": _("Từ 80 phần trăm số thành viên"),
}


class AwardForm(DraftForm):
    """A further award, for units that got none of those before it."""

    title = _("Thêm hình thức khen thưởng")
    intro = _(
        "Xét theo thứ hạng, trong số đơn vị đủ điều kiện và chưa nhận hình thức nào đã thêm trước. "
        "Bằng điểm ở suất cuối thì để hội nghị quyết định."
    )

    name = ValueField(label=_("Tên"), required=True, max_length=400)
    places = ValueField(COUNT, label=_("Số lượng tối đa"), required=True, initial="1")
    least = ValueField(AMOUNT, label=_("Điểm tối thiểu, nếu có"))
    clean_record = forms.BooleanField(label=_("Không xét đơn vị có vi phạm"), required=False)
    passes = forms.ChoiceField(label=_("Số phiếu kín cần đạt"), choices=SHARES, required=False)
    members = ValueField(COUNT, label=_("Số thành viên có quyền bỏ phiếu"), required=True)

    def add_fields(self) -> None:
        """Start with one vote for each unit."""
        self.initial["members"] = len(self.draft.rules.bloc.registrations)

    def edit(self) -> Draft:
        """Add the award and its ballot."""
        typed = self.cleaned_data
        rules = self.draft.rules
        policy = rules.definition("awards") or {"covenant": rules.bloc.covenant.id, "compare": "rounded"}
        earlier = policy.get("awards") or []
        name = new_id(typed["name"], [award["id"] for award in earlier])
        conditions: list[dict[str, Any]] = [{"rank": ">= 1"}]
        conditions += [{"not": {"award": award["id"]}} for award in earlier if award.get("to") != "people"]
        if typed["least"]:
            conditions.append({"points": f">= {typed['least']}"})
        if typed["clean_record"]:
            conditions.append({"not": {"violation": "any"}})
            policy["facts"] = {"violations": [], **rules.facts()}
        if typed["passes"]:
            conditions.append({"passed": _ballot_id(name)})
            ballot = {
                "id": _ballot_id(name),
                "title": f"Bình xét {typed['name']}",
                "members": typed["members"],
                "denominator": "members",
                "passes": typed["passes"],
                "manner": "secret",
                "written": True,
                "quorum": {"share": "none"},
            }
            policy["ballots"] = [*(policy.get("ballots") or []), ballot]
        quota = {"at_most": typed["places"], "order": "rank", "ties": "undecided", "unused": "lost"}
        policy["awards"] = [*earlier, {"id": name, "title": typed["name"], "when": conditions, "quota": quota}]
        return self.with_parts(awards=policy)


class RemoveAwardForm(DraftForm):
    """An award to remove, with the ballot that was added for it."""

    title = _("Bỏ hình thức khen thưởng")

    def add_fields(self) -> None:
        """List the awards."""
        titles = {award["id"]: award["title"] for award in self.draft.rules.definition("awards").get("awards") or []}
        self.fields["award"] = forms.ChoiceField(label=_("Danh hiệu"), choices=choices_of(titles))

    def edit(self) -> Draft:
        """Remove it, and the conditions that keep its holders from other awards."""
        name = self.cleaned_data["award"]
        policy = self.draft.rules.definition("awards")
        policy["awards"] = [award for award in policy["awards"] if award["id"] != name]
        policy["ballots"] = [ballot for ballot in policy.get("ballots") or [] if ballot["id"] != _ballot_id(name)]
        for award in policy["awards"]:
            award["when"] = [condition for condition in award["when"] if condition != {"not": {"award": name}}]
        return self.with_parts(awards={key: value for key, value in policy.items() if value})


def _ballot_id(award: str) -> str:
    return f"phieu-{award}"
