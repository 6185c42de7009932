"""The names that a waiting proposal has freed by renaming a unit or a row.

A new edition is paired with the one in force by names. So whatever took such a name in the same proposal would also
take the figures and accounts of its old bearer. The head applies the renaming first.
"""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.pasted_names import name_key
from covenant_rules_server.models import Sheet
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.rules import rules_in

VACATED = _(
    "“{old}” mới được đổi thành “{new}” trong bản sửa đang chờ. Hãy áp dụng bản ấy trước, rồi mới dùng lại tên này."
)


def check_unit_name(draft: Draft, name: str, unit: str = "") -> None:
    """Refuse for a new or renamed *unit* the name that another has in force, and no longer has in the draft."""
    if not draft.proposal:
        return
    in_force = rules_in(Sheet.objects.get(pk=draft.sheet))
    for other, title in draft.rules.titles.items():
        if other != unit and other in in_force.titles:
            _check_name(name, in_force.titles[other].vi, title.vi)


def check_row_title(draft: Draft, title: str, row: str = "") -> None:
    """Refuse the same for a new or retitled *row*. One that a waiting upload has replaced was not renamed."""
    if not draft.proposal:
        return
    sheet = Sheet.objects.get(pk=draft.sheet)
    in_force = rules_in(sheet).bloc.covenant.nodes
    replaced = {other["id"] for other in draft.uploaded.get("rows", ()) if other not in sheet.uploaded.get("rows", ())}
    for other, node in draft.rules.bloc.covenant.nodes.items():
        if other != row and other in in_force and other not in replaced:
            _check_name(title, in_force[other].title.vi, node.title.vi)


def _check_name(typed: str, old: str, new: str) -> None:
    if name_key(typed) == name_key(old) != name_key(new):
        raise forms.ValidationError(VACATED.format(old=old, new=new))
