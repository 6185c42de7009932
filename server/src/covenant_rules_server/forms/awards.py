"""The usual award of a bloc: so many units in the order of their ranks, perhaps after a ballot."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django import forms
from django.http import Http404
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.classes import NO_VIOLATION
from covenant_rules_server.forms.drafts import DraftForm, new_id, retitled, vietnamese
from covenant_rules_server.forms.fields import AMOUNT, COUNT, PERCENT, ValueField, choices_of, keeping_choice
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.facts import group_title
from covenant_rules_server.state.rules import as_list
from covenant_rules_server.wording import label, labels, spoken

SHARES = {
    "> 50 %": _("Quá nửa số thành viên"),
    ">= 2/3": _("Từ hai phần ba số thành viên"),
    ">= 70 %": _("Từ 70 phần trăm số thành viên"),
    ">= 80 %": _("Từ 80 phần trăm số thành viên"),
    ">= 90 %": _("Từ 90 phần trăm số thành viên"),
}
TIES = ("undecided", "all", "none")


class AwardForm(DraftForm):
    """A further award, for units that got none of those before it."""

    title = _("Thêm hình thức khen thưởng")
    intro = _(
        "Xét theo thứ hạng, trong số đơn vị đủ điều kiện và chưa nhận hình thức nào đã thêm trước. "
        "Bằng điểm ở suất cuối thì để hội nghị quyết định."
    )

    name = ValueField(label=_("Tên"), required=True, max_length=400)
    places = ValueField(COUNT, label=_("Số lượng tối đa"), initial="1")
    percent = ValueField(PERCENT, label=_("Hoặc phần trăm số đơn vị xếp hạng, làm tròn xuống"))

    def add_fields(self) -> None:
        """Offer the classes, groups and earlier awards that the year knows, and one vote for each unit."""
        bloc = self.draft.rules.bloc
        self.policy = self.draft.rules.policy()
        self.classes = {entry["id"]: entry["title"] for entry in self.policy.get("classes") or []}
        groups = {name: group_title(name) for name in self.draft.rules.facts().get("groups") or {}}
        linked = as_list(self.draft.rules.definition("links").get("earlier"))
        earlier_years = [bloc.sources[name] for name in linked if name in bloc.sources]
        policies = [standings.bloc.awards for standings in earlier_years if standings.bloc.awards]
        earlier = {rule.id: rule.title for policy in policies for rule in policy.decisions}
        conditions: dict[str, forms.Field] = {"least": ValueField(AMOUNT, label=_("Điểm tối thiểu, nếu có"))}
        lists: list[tuple[str, Any, Any]] = [
            ("class", _("Xếp loại từ"), self.classes),
            ("group", _("Thuộc nhóm"), groups),
            ("earlier", _("Năm trước đã đạt"), earlier),
        ]
        for name, title, titles in lists:
            if titles:
                conditions[name] = forms.ChoiceField(label=title, choices=choices_of(titles), required=False)
        conditions["clean_record"] = forms.BooleanField(label=_("Không xét đơn vị có vi phạm"), required=False)
        conditions["registered"] = forms.BooleanField(label=_("Chỉ xét đơn vị đã đăng ký danh hiệu"), required=False)
        self.add_section(_("Điều kiện"), conditions)
        ballot = {
            "passes": keeping_choice(_("Số phiếu kín cần đạt"), {"": _("Không bỏ phiếu"), **SHARES}, ""),
            "members": _members_field(len(bloc.registrations)),
        }
        self.add_section(_("Bình xét"), ballot)

    def edit(self) -> Draft:
        """Add the award and its ballot."""
        typed = self.cleaned_data
        policy = self.policy
        earlier = policy.get("awards") or []
        stored = self.draft.rules.bloc.awards
        name = new_id(typed["name"], [rule.id for rule in stored.decisions] if stored else [])
        conditions: list[dict[str, Any]] = [{"rank": ">= 1"}]
        conditions += [{"not": {"award": award["id"]}} for award in earlier if award.get("to") != "people"]
        conditions += self._conditions(name)
        if typed["clean_record"]:
            policy.setdefault("facts", {}).setdefault("violations", [])
        if typed["registered"]:
            policy.setdefault("facts", {}).setdefault("registered", {})
        if typed["passes"]:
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
        policy["awards"] = [*earlier, {"id": name, "title": typed["name"], "when": conditions, "quota": self._quota()}]
        return self.with_policy(policy)

    def _conditions(self, name: str) -> Iterator[dict[str, Any]]:
        typed = self.cleaned_data
        if typed["least"]:
            yield {"points": f">= {typed['least']}"}
        if typed.get("class"):
            best_first = list(self.classes)
            yield {"class": best_first[: best_first.index(typed["class"]) + 1]}
        if typed.get("group"):
            yield {"group": typed["group"]}
        if typed.get("earlier"):
            yield {"earlier": {"award": typed["earlier"], "running": 1}}
        if typed["clean_record"]:
            yield NO_VIOLATION
        if typed["registered"]:
            yield {"registered": name}
        if typed["passes"]:
            yield {"passed": _ballot_id(name)}

    def _quota(self) -> dict[str, Any]:
        places = self.cleaned_data["places"]
        percent = self.cleaned_data["percent"]
        if places and percent:
            raise forms.ValidationError({"percent": _("Ghi số lượng hoặc tỷ lệ, không ghi cả hai.")})
        if not (places or percent):
            return {"at_most": "none"}
        amount = {"at_most": places} if places else {"percent": percent, "of": "ranked", "rounding": "down"}
        return {**amount, "order": "rank", "ties": "undecided", "unused": "lost"}


class EditAwardForm(DraftForm):
    """The name and the numbers of an award; its conditions stay."""

    title = _("Sửa hình thức khen thưởng")
    intro = _("Muốn đổi điều kiện thì bỏ hình thức này rồi thêm lại.")

    name = ValueField(label=_("Tên"), required=True, max_length=400)

    def __init__(self, data: Any, files: Any, draft: Draft, name: str) -> None:
        self.policy = draft.rules.policy()
        awards = {award["id"]: award for award in self.policy.get("awards") or []}
        if name not in awards:
            raise Http404
        self.award = awards[name]
        super().__init__(data, files, draft)

    def add_fields(self) -> None:
        """Add a field for each number that the award and its ballots have."""
        self.initial["name"] = vietnamese(self.award["title"])
        quota = self.award["quota"]
        self.entries = {"quota": quota}
        amounts = (("at_most", COUNT, _("Số lượng tối đa")), ("percent", PERCENT, _("Tỷ lệ phần trăm")))
        for key, quantity, title in amounts:
            if quota.get(key, "none") != "none":
                self.fields[f"quota:{key}"] = ValueField(quantity, label=title, initial=quota[key], required=True)
        if "ties" in quota:
            self.fields["quota:ties"] = keeping_choice(label("quota.ties"), labels("quota.ties", *TIES), quota["ties"])
        for position, ballot in enumerate(self.policy.get("ballots") or []):
            if {"passed": ballot["id"]} in (self.award.get("when") or []):
                self.entries[f"ballot-{position}"] = ballot
                fields = {f"ballot-{position}:members": _members_field(ballot["members"])}
                if ballot["denominator"] == "members":
                    passes = keeping_choice(_("Số phiếu cần đạt"), SHARES, ballot["passes"])
                    fields[f"ballot-{position}:passes"] = passes
                self.add_section(spoken(ballot["title"]), fields)

    def edit(self) -> Draft:
        """Write what was changed."""
        for field in self.changed_data:
            entry, _colon, key = field.partition(":")
            if key:
                self.entries[entry][key] = self.cleaned_data[field]
            else:
                self.award["title"] = retitled(self.award["title"], self.cleaned_data["name"])
        return self.with_policy(self.policy)


class RemoveAwardForm(DraftForm):
    """An award to remove, with the ballot that was added for it."""

    title = _("Bỏ hình thức khen thưởng")

    def add_fields(self) -> None:
        """List the awards."""
        policy = self.draft.rules.policy()
        titles = {award["id"]: award["title"] for key in ("awards", "elections") for award in policy.get(key) or []}
        self.fields["award"] = forms.ChoiceField(label=_("Danh hiệu"), choices=choices_of(titles))

    def edit(self) -> Draft:
        """Remove it, and the conditions that keep its holders from other awards."""
        return self.with_parts(awards=without_decision(self.draft.rules.policy(), self.cleaned_data["award"]))


def without_decision(policy: dict[str, Any], name: str) -> dict[str, Any]:
    """Return rules of awards without an award or election, and without what was there for it alone."""
    ballots = {_ballot_id(name)}
    ballots |= {election["ballot"] for election in policy.get("elections") or [] if election["id"] == name}
    for section in ("awards", "elections"):
        policy[section] = [entry for entry in policy.get(section) or [] if entry["id"] != name]
        for entry in policy[section]:
            ballots.discard(entry.get("ballot", ""))
            if "when" in entry:
                entry["when"] = [condition for condition in entry["when"] if condition != {"not": {"award": name}}]
    policy["ballots"] = [ballot for ballot in policy.get("ballots") or [] if ballot["id"] not in ballots]
    policy["shares"] = [share for share in policy.get("shares") or [] if as_list(share["of"]) != [name]]
    for section, gone in (("registered", {name}), ("proposed", {name}), ("ballots", ballots)):
        for key in gone:
            policy.get("facts", {}).get(section, {}).pop(key, None)
    return {key: value for key, value in policy.items() if value}


def _members_field(members: object) -> forms.Field:
    return ValueField(COUNT, label=_("Số thành viên có quyền bỏ phiếu"), required=True, initial=str(members))


def _ballot_id(award: str) -> str:
    return f"phieu-{award}"
