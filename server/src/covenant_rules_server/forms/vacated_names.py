"""The names that would pass from one unit or row to another within one proposal.

A new edition is paired with the one in force by names. So whatever took such a name would also take the figures and
accounts of its old bearer. The head applies one edit first.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext as _

from covenant_rules_server.forms.pasted_names import name_key
from covenant_rules_server.models import Sheet
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.rules import Rules, rules_in


def check_names(draft: Draft, edited: Draft) -> None:
    """Refuse an edit of a waiting *draft* with which a name passes to another unit or row."""
    if not draft.proposal:
        return
    sheet = Sheet.objects.get(pk=draft.sheet)
    if names := _passed_names(sheet, edited) - _passed_names(sheet, draft):
        message = _(
            "Tên “{}” không thể chuyển từ mục này sang mục khác trong cùng một bản sửa. "
            "Hãy áp dụng bản sửa đang chờ trước, rồi sửa tiếp."
        )
        raise forms.ValidationError(message.format(min(names)))


def _passed_names(sheet: Sheet, draft: Draft) -> set[str]:
    in_force = rules_in(sheet)
    uploaded = {row["id"] for row in draft.uploaded.get("rows", ()) if row not in sheet.uploaded.get("rows", ())}
    of_units = _passed(in_force.titles, draft.rules.titles)
    of_rows = _passed(_row_titles(in_force), _row_titles(draft.rules), uploaded)
    return {*of_units, *of_rows}


def _row_titles(rules: Rules) -> dict[str, cr.Text]:
    return {name: node.title for name, node in rules.bloc.covenant.nodes.items()}


def _passed(old: Mapping[str, cr.Text], new: Mapping[str, cr.Text], uploaded: Container[str] = ()) -> Iterator[str]:
    """Yield each name that one id has gained, and another has lost. The ids of *uploaded* rows tell nothing."""
    old_names = {name: name_key(title.vi) for name, title in old.items()}
    new_names = {name: name_key(title.vi) for name, title in new.items()}
    changed = [name for name in old if old_names[name] != new_names.get(name) and name not in uploaded]
    of_renamed = {old_names[name] for name in changed if name in new}
    of_removed = {old_names[name] for name in changed if name not in new}
    for taker, name in new_names.items():
        if name == old_names.get(taker):
            continue
        # A removed unit or row may be added again; only one with figures of its own must not take its name.
        if name in of_renamed or (name in of_removed and taker in changed):
            yield new[taker].vi
