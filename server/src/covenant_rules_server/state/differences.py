"""How two editions of the texts differ, value by value."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import groupby
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.state.rules import PARTS, Rules
from covenant_rules_server.wording import spoken

SETTINGS = {
    "each": _("Số điểm mỗi trường hợp"),
    "target": _("Mức đăng ký"),
    "per": _("Tính cho mỗi"),
    "yes": _("Điểm khi đạt"),
    "no": _("Điểm khi không đạt"),
}
LABELS = {
    **SETTINGS,
    "with": _("Mức điểm"),
    "table": _("Mức điểm"),
    "low": _("Tối thiểu"),
    "floor": _("Tối thiểu"),
    "high": _("Tối đa"),
    "limits": _("Giới hạn"),
    "active": _("Thời gian tham gia"),
    "from": _("Từ"),
    "to": _("Đến"),
    "ranked": _("Được xếp hạng"),
    "slots": _("Chỉ tiêu đăng ký"),
    "covenant": _("Giao ước"),
    "registrations": _("Đăng ký"),
    "awards": _("Khen thưởng"),
    "links": _("Kết quả lấy từ nơi khác"),
    "contents": _("Nội dung"),
    "criteria": _("Tiêu chí"),
    "measures": _("Số liệu"),
    "units": _("Đơn vị"),
    "title": _("Tên"),
    "points": _("Điểm"),
    "scale": _("Tổng điểm chuẩn"),
    "lines": _("Cách tính điểm"),
    "present": _("Số người dự"),
    "written": _("Số phiếu gửi bằng văn bản"),
    "spoilt": _("Số phiếu không hợp lệ"),
    "votes": _("Số phiếu"),
    "violations": _("Vi phạm"),
    "note": _("Ghi chú"),
    "source": _("Căn cứ"),
    "ballots": _("Kiểm phiếu"),
    "facts": _("Vi phạm, dữ kiện"),
    "kind": _("Loại vi phạm"),
    "unit": _("Đơn vị"),
    "classes": _("Xếp loại"),
    "class": _("Xếp loại"),
    "award": _("Được hưởng"),
    "when": _("Điều kiện"),
    "not": _("không"),
    "rank": _("Hạng"),
    "violation": _("Vi phạm"),
    "passed": _("Bình xét"),
    "quota": _("Số lượng"),
    "at_most": _("Tối đa"),
    "percent": _("Tỷ lệ phần trăm"),
    "floors": _("Mỗi tiêu chí đạt từ (phần trăm)"),
    "otherwise": _("Nếu thiếu điều kiện"),
    "vetoed": _("Xếp loại khi bị loại trừ"),
    "members": _("Số thành viên có quyền bỏ phiếu"),
    "passes": _("Số phiếu cần đạt"),
    "ties": _("Khi bằng điểm"),
    "tie_breakers": _("Khi bằng điểm"),
    "order": _("So sánh theo"),
    "unused": _("Suất không dùng"),
    "ranking": _("Hạng"),
    "rounding": _("Làm tròn"),
    "decimals": _("Số chữ số sau dấu phẩy"),
    "when_missing": _("Khi thiếu số liệu"),
    "not_applicable": _("Khi mục này không áp dụng cho một đơn vị"),
    "rule": _("Cách tính điểm"),
    "merged_from": _("Sáp nhập"),
    "former_names": _("Các đơn vị cũ"),
    "shares": _("Tỷ lệ phần trăm"),
    "merge": _("Cách gộp"),
    "combine": _("Cách gộp"),
    "profile": _("Bộ chỉ tiêu có sẵn của ngành"),
    "post": _("Vị trí"),
    "because": _("Lý do"),
    "figures": _("Số liệu"),
    "groups": _("Nhóm"),
    "group": _("Nhóm"),
    "registered": _("Đăng ký"),
    "earlier": _("Khen thưởng các năm trước"),
    "sources": _("Đang lấy từ"),
    "take": _("Lấy gì ở đó"),
}
WORDS = {
    "sum": _("Cộng lại"),
    "mean": _("Lấy trung bình"),
    "undecided": _("Hội nghị quyết định"),
    "next": _("Xét loại kế dưới"),
    "any": _("Tất cả"),
    "lost": _("Bỏ"),
    "none": _("không"),
    "false": _("không"),
    "true": _("có"),
    "rank": _("Hạng"),
    "points": _("Tổng điểm"),
    "full": _("Được đủ điểm"),
    "zero": _("Được 0 điểm"),
}
PROSE_KEYS = ("title", "note", "because", "source", "kind", "authority")


@frozen
class Difference:
    """A value that was added, removed or changed."""

    place: str
    old: str
    new: str


def differences(old: Rules, new: Rules) -> Iterator[Difference]:
    """Yield all that differs but comments and layout."""
    titles = titles_of(old) | titles_of(new)
    for part in PARTS:
        yield from compare(old.definition(part), new.definition(part), (part,), titles)
    yield from compare(_sources(old), _sources(new), ("links",), titles)


def titles_of(rules: Rules) -> dict[str, str]:
    """Return the titles of units, measures, awards and ballots by their ids; an id such as `1.2` may be a number."""
    titles: dict[str, cr.Text] = {name: measure.title for name, measure in rules.bloc.covenant.measures.items()}
    titles |= {line.rule.id: line.rule.title for line in rules.bloc.covenant.lines}
    if policy := rules.bloc.awards:
        titles |= {rule.id: rule.title for rule in policy.decisions}
        titles |= {ballot.id: ballot.title for ballot in policy.ballots}
    return {
        name: spoken(title)
        for name, title in (titles | rules.titles).items()
        if not name[0].isdigit() and name not in rules.bloc.covenant.nodes
    }


def compare(old: Any, new: Any, path: tuple[str, ...], titles: Mapping[str, str]) -> Iterator[Difference]:
    """Yield how two plain values differ; members of lists are matched by their ids."""
    if old == new:
        return
    place = " › ".join(label for label, _repeats in groupby(str(LABELS.get(key, titles.get(key, key))) for key in path))
    before = _members([] if old is None and isinstance(new, list) else old)
    after = _members([] if new is None and isinstance(old, list) else new)
    if before is None or after is None:
        words = None if path[-1] in PROSE_KEYS else titles
        if describe(old, words) == describe(new, words):  # only an id differs
            words = None
        yield Difference(place, describe(old, words), describe(new, words))
        return
    for key in before | after:
        yield from compare(before.get(key), after.get(key), (*path, key), titles)
    if isinstance(old, list) and [key for key in before if key in after] != [key for key in after if key in before]:
        yield Difference(place, describe(list(before), titles), describe(list(after), titles))


def describe(value: Any, titles: Mapping[str, str] | None = None) -> str:
    """Return a plain value on one line; with *titles*, its ids and keywords in words."""
    if isinstance(value, dict):
        if "vi" in value:
            return spoken(value)
        members = {key: describe(member, None if key in PROSE_KEYS else titles) for key, member in value.items()}
        members.pop("id", None)
        return "; ".join(f"{LABELS.get(key, (titles or {}).get(key, key))}: {text}" for key, text in members.items())
    if isinstance(value, list):
        return " | ".join(describe(member, titles) for member in value)
    if titles is not None:
        value = titles.get(value, WORDS.get(value, value))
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
