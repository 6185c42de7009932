"""Read the yes or no in the value of a special row: an exemption, a rejection or a waiver.

The row *holds* if the answer is yes. People also answer in words, whose sense depends on the prefix (`not_applicable`,
`invalid` or `waiver`): `hợp lệ` (valid) says that `invalid` does not hold.
"""

from __future__ import annotations

import re

from covenant_rules._common.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules._common.language import fold_for_search
from covenant_rules._common.names import clean_name
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.quantity import ANSWERS, SWITCH
from covenant_rules._load.tabular.cells import INVALID, NOT_APPLICABLE, WAIVER
from covenant_rules._load.tabular.grid import BadCell, CellNumber, cell_text
from covenant_rules._load.tabular.values import is_written_float

UNCLEAR_ANSWER = "E535"

# All patterns are matched without diacritics.
# A blank, `Không` (no), `Chưa có` (none yet).
_BLANK_OR_NO = re.compile(r"|(khong|chua)( co)?|none|no|false|0|n|k|ko")
_YES = re.compile(r"co|yes|true|1|x|y|[✓✔☑]")  # `Có`
# `Không áp dụng` (does not apply), `Bị bác bỏ` (rejected), `Được miễn` (waived).
_HOLDS = {
    NOT_APPLICABLE: re.compile(
        r"khong (ap dung|thuoc (dien|doi tuong)|(duoc )?giao|danh gia)|(duoc )?mien( tru)?"
        r"|dung|kad|not applicable|n/a|exempt"
    ),
    INVALID: re.compile(r"(bi )?(bac bo|loai)|khong hop le|rejected|invalid|not valid"),
    WAIVER: re.compile(r"(duoc )?mien|waived"),
}
# `Vẫn áp dụng` (still applies), `Hợp lệ` (valid), `Vẫn trừ` (still deducted).
_DOES_NOT_HOLD = {
    NOT_APPLICABLE: re.compile(r"(co |van )?ap dung|thuoc dien|applicable|applies"),
    INVALID: re.compile(r"hop le|dat|(duoc )?(chap nhan|cong nhan)|valid|accepted|ok"),
    WAIVER: re.compile(r"khong (duoc )?mien|van tru|not waived"),
}
# Words that begin with a no, such as `Chưa rõ` (not clear yet).
_BEGINS_WITH_NO = re.compile(r"(?!khong ap dung$|not applicable$)(khong|chua|ko|no|not)\b")
# Most reasons for an exemption begin with a no: `Không có biên giới` (has no border).
# But words that speak of the exemption itself may deny it: `Không có lý do miễn` (no reason to exempt).
_LACKS_SOMETHING = re.compile(
    r"(?!.*\b(mien|tru|ngoai le|ly do|thong tin|y kien|ket luan|exempt|exception|reason|info))"
    r"((khong|chua) (phat sinh\b|(co|(duoc )?giao|ap dung|thuoc (dien|doi tuong)) \w)"
    r"|not applicable[ :,(]+\w|no \w+ \w)"
)
# In place of who granted a waiver: `Bị từ chối` (rejected), `Đang chờ duyệt` (pending), `Hủy` (cancelled).
_NOT_GRANTED = re.compile(
    r"\b(tu choi|bi bac|cho (phe |xet )?duyet|(khong|chua) (duoc )?(phe )?duyet"
    r"|rejected|denied|pending|cancell?ed|withdrawn|revoked)\b"
    r"|^(da |bi )?(huy|thu hoi|rut lai)( bo)?( mien( tru)?)?$"
)
_NUMBER = re.compile(r"[+-]?[0-9.,]+")


def row_holds(prefix: str, value: object) -> bool:
    """Say whether *value* makes a special row hold. Unknown words do, but see `is_clear_answer`.

    Raises:
        NumberError: it is unclear, as `2` and `Chưa rõ` (not clear yet) are.

    >>> row_holds("invalid", "hợp lệ"), row_holds("not_applicable", "Không thuộc diện")
    (False, True)
    """
    if isinstance(value, BadCell):
        raise NumberError(value.problem())
    # In old records any answer meant yes.
    if undone("mark-can-say-no"):
        return bool(cell_text(value))
    if isinstance(value, str) and is_written_float(value):  # a program's `1.0`
        value = float(value)
    words = _bare(value)
    if _BLANK_OR_NO.fullmatch(words):
        return False
    if _DOES_NOT_HOLD[prefix].fullmatch(words):
        # Words such as `Hợp lệ` (valid) mean no. Only an old record, which is replayed, took them for a yes.
        return undone("mark-may-say-valid")
    try:
        yes_or_no = SWITCH.accept(value.shown if isinstance(value, CellNumber) else value)
    except NumberError:  # it is no simple yes or no
        if _is_unclear(prefix, words):
            raise
        return True
    return yes_or_no == 1


def _is_unclear(prefix: str, words: str) -> bool:
    """Say whether *words*, which are no simple yes or no, are a number or begin with a no of unknown meaning."""
    if prefix == NOT_APPLICABLE and _LACKS_SOMETHING.match(words):
        return False  # a reason for an exemption, such as `Không có biên giới` (has no border)
    if _HOLDS[prefix].fullmatch(words):
        return False  # a known way to say yes, such as `Không hợp lệ` (not valid)
    return bool(_NUMBER.fullmatch(words) or _BEGINS_WITH_NO.match(words))


def is_clear_answer(prefix: str, value: object) -> bool:
    """Say whether *value* is a known answer. A waiver names its authority, so any is that does not deny it."""
    answers = (_BLANK_OR_NO, _YES, _NUMBER, _HOLDS[prefix], _DOES_NOT_HOLD[prefix])
    words = _bare(value)
    # `Sai` (false, or wrong) may deny a rejection, or be its reason; `Đúng` (true, or right) likewise.
    if prefix == INVALID and words in ("dung", "sai"):
        return False
    if any(answer.fullmatch(words) for answer in answers) or cell_text(value).casefold() in ANSWERS:
        return True
    return prefix == WAIVER and not _NOT_GRANTED.search(words)


def unclear_answer_error(key: str, value: object) -> Diagnostic:
    """Return the refusal of a special row whose *value* is no clear answer."""
    return diagnostic(UNCLEAR_ANSWER, measure=key[:80], value=cell_text(value)[:80])


def withdraws_points(value: object) -> bool:
    """Say whether *value* is a plain no in place of stated or agreed points. A 0 is a number of points.

    >>> withdraws_points("Không"), withdraws_points(0)
    (True, False)
    """
    return value is False or (isinstance(value, str) and _bare(value) in ("no", "khong", "false"))


def awaits_points(value: object) -> bool:
    """Say whether *value* says that stated points were set aside, and that their figures are still to come.

    >>> awaits_points("Chờ"), awaits_points("pending"), awaits_points("no")
    (True, True, False)
    """
    return isinstance(value, str) and _bare(value) in ("cho", "pending")


def _bare(value: object) -> str:
    return fold_for_search(clean_name(cell_text(value))).strip(" .-–—")
