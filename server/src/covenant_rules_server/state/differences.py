"""How two editions of the texts differ, value by value."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from attrs import frozen
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.state.rules import PARTS, Rules
from covenant_rules_server.wording import spoken

LABELS = {
    "covenant": _("Giao ước"),
    "registrations": _("Đăng ký"),
    "awards": _("Khen thưởng"),
    "links": _("Kết quả lấy từ nơi khác"),
    "contents": _("Nội dung"),
    "criteria": _("Tiêu chí"),
    "measures": _("Số liệu"),
    "units": _("Đơn vị"),
    "title": _("Tên"),
    "points": _("Điểm chuẩn"),
    "scale": _("Tổng điểm chuẩn"),
    "lines": _("Cách tính điểm"),
    "target": _("Mức đăng ký"),
    "present": _("Số người dự"),
    "written": _("Số phiếu gửi bằng văn bản"),
    "spoilt": _("Số phiếu không hợp lệ"),
    "votes": _("Số phiếu"),
    "violations": _("Vi phạm"),
    "note": _("Ghi chú"),
    "source": _("Căn cứ"),
    "ballots": _("Kiểm phiếu"),
}


@frozen
class Difference:
    """A value that was added, removed or changed."""

    place: str
    old: str
    new: str


def differences(old: Rules, new: Rules) -> Iterator[Difference]:
    """Yield all that differs but comments and layout."""
    for part in PARTS:
        yield from compare(old.definition(part), new.definition(part), (part,))
    yield from compare(_sources(old), _sources(new), ("links",))


def compare(old: Any, new: Any, path: tuple[str, ...] = ()) -> Iterator[Difference]:
    """Yield how two plain values differ; members of lists are matched by their ids."""
    if old == new:
        return
    place = " › ".join(str(LABELS.get(key, key)) for key in path)
    before = _members(old)
    after = _members(new)
    if before is None or after is None:
        yield Difference(place, describe(old), describe(new))
        return
    for key in before | after:
        yield from compare(before.get(key), after.get(key), (*path, key))
    if isinstance(old, list) and [key for key in before if key in after] != [key for key in after if key in before]:
        yield Difference(place, ", ".join(before), ", ".join(after))


def describe(value: Any) -> str:
    """Return a plain value on one line."""
    if isinstance(value, dict):
        if "vi" in value:
            return spoken(value)
        return "; ".join(f"{LABELS.get(key, key)}: {describe(member)}" for key, member in value.items())
    if isinstance(value, list):
        return " | ".join(map(describe, value))
    return "—" if value is None else str(value)


def _sources(rules: Rules) -> dict[str, str]:
    return {name: f"{spoken(source.label)} ({source.hash[-8:]})" for name, source in rules.bloc.links.extracts.items()}


def _members(value: Any) -> dict[str, Any] | None:
    if isinstance(value, dict):
        return value
    if not isinstance(value, list) or not all(isinstance(member, dict) for member in value):
        return None
    by_id = {member.get("id") or member.get("unit") or str(place): member for place, member in enumerate(value, 1)}
    return by_id if len(by_id) == len(value) else None
