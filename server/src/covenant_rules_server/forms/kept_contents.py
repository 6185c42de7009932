"""The settings of contents, such as a bonus cap, which stay when a table that does not state them is uploaded."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from django.utils.translation import gettext as _

from covenant_rules_server.forms.drafts import vietnamese
from covenant_rules_server.state.references import without_references
from covenant_rules_server.wording import label

SETTINGS = ("combine", "weight", "not_applicable", "when_missing", "source")


def keep_content_settings(old: Mapping[str, Any], imported: dict[str, Any]) -> list[str]:
    """Copy the settings of the *old* contents to their namesakes in the *imported* covenant.

    Return a notice for each setting that the table does not state, which says whether it was kept or dropped.
    """
    pairs = cr.pair_by_title(_titles(old), _titles(imported))
    contents = {content["id"]: content for content in imported["contents"]}
    notices = []
    for before in old["contents"]:
        content = contents.get(pairs.get(before["id"]))
        for path, value in _settings(before).items():
            if content and path in _settings(content):
                continue  # the table states this setting itself
            if content and _add_if_valid(imported, content, path, value):
                message = _("{}: bảng không ghi “{}”, nên thiết lập này được giữ như cũ.")
            else:
                message = _("{}: thiết lập “{}” bị bỏ, vì bảng không có nội dung cùng tên hoặc không hợp với nó.")
            notices.append(message.format(vietnamese(before["title"]), label(path)))
    return notices


def _titles(covenant: Mapping[str, Any]) -> dict[str, str]:
    return {content["id"]: vietnamese(content["title"]) for content in covenant["contents"]}


def _settings(content: Mapping[str, Any]) -> dict[str, Any]:
    """Return a content's settings by the paths of their labels, such as `limits.bonus` or `contents.weight`."""
    limits = {f"limits.{key}": value for key, value in (content.get("limits") or {}).items()}
    return limits | {f"contents.{key}": content[key] for key in SETTINGS if key in content}


def _add_if_valid(covenant: dict[str, Any], content: dict[str, Any], path: str, value: Any) -> bool:
    """Add a setting to a *content*, unless its covenant would then be refused; say whether it was added."""
    holder, key = path.split(".")  # `limits.bonus` stands under the content's `limits`, `contents.weight` on itself
    setting = {key: value}
    if holder == "limits":
        setting = {"limits": content.get("limits", {}) | setting}
    contents = [other | setting if other is content else other for other in covenant["contents"]]
    try:
        refusals = without_references(covenant | {"contents": contents}).refusals
    except cr.CovenantError:
        return False
    if refusals:
        return False
    content.update(setting)
    return True
