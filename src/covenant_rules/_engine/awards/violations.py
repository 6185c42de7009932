"""Kinds of violations, as offices spell them."""

from __future__ import annotations

import re

from covenant_rules._common.language import id_of, normalise
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone

# Matched against an id. A workbook hands `không` on as `false`.
_NONE = r"|0|false|none|nil|no(-violations?)?|(khong|ko|chua)(-co)?(-gi|-vi-pham(-gi|-nao)?)?"
# Matched with their accents, since `nợ` (debt), `nổ` (explosion) and `khống` (falsified) deny nothing.
_DENIAL = r"\W*(không|khong|ko|chưa|chua|no|not)[\W_]+\w"
# Matched against an id: words for a fault, for its penalty, and for finding one or not knowing of one.
_ABOUT_VIOLATIONS = (
    r"\b(vi-pham|sai-pham|sai-sot|khuyet-diem|(co|mac|pham)-loi|van-de|truong-hop|vu-viec|khieu-nai|to-cao"
    r"|k[iy]-luat|xu-phat|(khong|ko|chua)(-tung|-he)?-(bi|ro|ai|thay|ap-dung)\b"
    r"|phat-hien|phat-sinh|xay-ra|ghi-nhan|xac-dinh|ket-luan|co-thong-tin"
    r"|violat|breach|offen[cs]e|disciplin|sanction|issue|incident|case|finding|found|detected|applicable|known)"
)
_OTHER_WORD = r"\W*(?!không|chưa)[a-z]*[^\W\x00-\x7f]"


def violation_key(kind: str) -> str:
    """Return what all spellings of a kind of violation share.

    >>> violation_key("Kỉ luật") == violation_key("ky-luat")
    True
    """
    if undone("violations-by-name"):
        return kind
    return name_key(id_of(kind) or kind)


def means_no_violation(kind: str) -> bool:
    """Say whether *kind* is what an office writes where there was no violation."""
    is_other_word = re.match(_OTHER_WORD, normalise(kind).casefold())
    if is_other_word and not undone("accents-tell-words-apart"):
        return False
    spelling = id_of(kind) or kind.strip("-–—. ")
    return bool(re.fullmatch(_NONE, spelling)) and not undone("violations-by-name")


def may_deny_a_violation(kind: str) -> bool:
    """Say whether *kind* begins with a "no" or "not" and speaks of violations, so that it may mean there was none.

    >>> may_deny_a_violation("Không phát hiện vi phạm")  # none was found
    True
    >>> may_deny_a_violation("Không nộp báo cáo")  # no report was sent
    False
    """
    is_denial = re.match(_DENIAL, normalise(kind).casefold())
    return bool(is_denial and re.search(_ABOUT_VIOLATIONS, id_of(kind)))
