"""The form for an election: an office, such as next year's head, that is filled by one of the policy's `ballots`."""

from __future__ import annotations

from typing import Any

from django import forms
from django.http import Http404
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.awards import TIES, rename_decision, without_decision
from covenant_rules_server.forms.drafts import DraftForm, new_id, vietnamese
from covenant_rules_server.forms.fields import COUNT, ValueField, keeping_choice
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.wording import label, labels

SHARES = {"> 50 %": _("Quá nửa"), ">= 2/3": _("Từ hai phần ba trở lên"), ">= 1 %": _("Ai nhiều phiếu nhất")}
QUORUMS = {"none": _("Không quy định"), "> 50 %": _("Quá nửa"), ">= 2/3": _("Từ hai phần ba trở lên")}
DENOMINATORS = {"members": _("Tổng số thành viên"), "present": _("Số người dự"), "valid": _("Số phiếu hợp lệ")}


class ElectionForm(DraftForm):
    """A new election with its ballot, or the one called *name*; its other conditions stay."""

    title = _("Bầu chức danh")
    intro = _("Ai đủ phiếu và nhiều phiếu nhất thì trúng cử. Sau hội nghị, ghi số phiếu ở trang “Kiểm phiếu”.")

    name = ValueField(label=_("Chức danh"), help_text=_("Ví dụ: Trưởng khối năm sau."), required=True, max_length=400)
    seats = ValueField(COUNT, label=_("Số đơn vị được bầu"), required=True)
    members = ValueField(COUNT, label=_("Số thành viên có quyền bỏ phiếu"), required=True)

    def __init__(self, data: Any, files: Any, draft: Draft, name: str = "") -> None:
        """Find the election *name* and its ballot; without a name, start a new one."""
        self.policy = draft.rules.policy()
        self.elections = self.policy.setdefault("elections", [])
        self.ballots = self.policy.setdefault("ballots", [])
        self.is_new = not name
        # The defaults of a new election, which an existing one replaces below.
        self.election: dict[str, Any] = {"title": "", "seats": "1", "ties": "undecided"}
        self.ballot: dict[str, Any] = {
            "members": str(len(draft.rules.bloc.registrations)),
            "denominator": "members",
            "passes": "> 50 %",
            "manner": "secret",
            "written": False,
            "quorum": {"share": "none"},
        }
        if name:
            elections = {election["id"]: election for election in self.elections}
            if name not in elections:
                raise Http404
            self.election = elections[name]
            self.ballot = next(ballot for ballot in self.ballots if ballot["id"] == self.election["ballot"])
        super().__init__(data, files, draft)

    def add_fields(self) -> None:
        """Add the lists for the ballot's rules, and a box to remove the election or to exclude other winners."""
        ballot = self.ballot
        self.initial["name"] = vietnamese(self.election["title"])
        self.initial["seats"] = self.election["seats"]
        self.initial["members"] = ballot["members"]
        manners = labels("awards.ballots.manner", "secret", "open")
        self.fields["manner"] = keeping_choice(label("awards.ballots.manner"), manners, ballot["manner"])
        self.fields["passes"] = keeping_choice(_("Số phiếu cần đạt"), SHARES, ballot["passes"])
        self.fields["denominator"] = keeping_choice(_("Tính trên"), DENOMINATORS, ballot["denominator"])
        self.fields["quorum"] = keeping_choice(_("Số thành viên phải có mặt"), QUORUMS, ballot["quorum"]["share"])
        self.fields["ties"] = keeping_choice(label("quota.ties"), labels("quota.ties", *TIES), self.election["ties"])
        if not self.is_new:
            self.fields["remove"] = forms.BooleanField(label=_("Bỏ cuộc bầu này"), required=False)
        elif self.elections:  # a further election may exclude those who won another office
            self.fields["exclusive"] = forms.BooleanField(
                label=_("Không bầu đơn vị đã trúng một chức danh khác"), required=False, initial=True
            )

    def edit(self) -> Draft:
        """Add, change or remove the election and its ballot."""
        typed = self.cleaned_data
        if typed.get("remove"):
            return self.with_parts(awards=without_decision(self.policy, self.election["id"]))
        if self.is_new:
            self._add()
        elif "name" in self.changed_data:
            rename_decision(self.policy, self.election, typed["name"])
        self.election |= {key: typed[key] for key in ("seats", "ties")}
        self.ballot |= {key: typed[key] for key in ("members", "manner", "passes", "denominator")}
        if "quorum" in self.changed_data:
            self.ballot["quorum"] = {"share": typed["quorum"]}
            if typed["quorum"] != "none":  # a quorum must say whom it counts
                self.ballot["quorum"]["counts"] = "present"
        return self.with_policy(self.policy)

    def _add(self) -> None:
        """Give the new election and its ballot their ids and titles, and add both to the policy."""
        title = self.cleaned_data["name"]
        name = new_id(title, self.draft.rules.names)
        self.ballot |= {"id": new_id(f"bau {name}", self.draft.rules.names), "title": f"Bầu {title}"}
        self.election |= {"id": name, "title": title, "ballot": self.ballot["id"]}
        if self.cleaned_data.get("exclusive"):  # who won one of the other offices cannot win this one
            self.election["when"] = [{"not": {"award": other["id"]}} for other in self.elections]
        self.elections.append(self.election)
        self.ballots.append(self.ballot)
