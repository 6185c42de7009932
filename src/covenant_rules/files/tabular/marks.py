"""The words that make a mark such as `invalid:ID` hold, or not."""

from __future__ import annotations

import re

from covenant_rules.files.tabular.cells import INVALID, NOT_APPLICABLE, WAIVER
from covenant_rules.files.tabular.grid import BadCell, CellNumber, cell_text
from covenant_rules.files.tabular.values import is_written_float
from covenant_rules.formula.quantity import SWITCH
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.language import fold_for_search
from covenant_rules.text.names import clean_name
from covenant_rules.text.semantics import undone

# All without diacritics.
_NONE = re.compile(r"|(khong|chua)( co)?|none|no|false|0|n|k|ko")
_YES = re.compile(r"co|yes|true|1|x|y|[✓✔☑]")
_HOLDS = {
    NOT_APPLICABLE: re.compile(
        r"khong (ap dung|thuoc (dien|doi tuong)|(duoc )?giao|danh gia)|(duoc )?mien|dung"
        r"|not applicable|n/a|exempt"
    ),
    INVALID: re.compile(r"(bi )?(bac bo|loai)|khong hop le|rejected|invalid|not valid"),
    WAIVER: re.compile(r"(duoc )?mien|waived"),
}
_DOES_NOT_HOLD = {
    NOT_APPLICABLE: re.compile(r"(co |van )?ap dung|thuoc dien|applicable|applies"),
    INVALID: re.compile(r"hop le|dat|(duoc )?(chap nhan|cong nhan)|valid|accepted|ok"),
    WAIVER: re.compile(r"khong (duoc )?mien|van tru|not waived"),
}
_DENIES = re.compile(r"(?!khong ap dung$|not applicable$)(khong|chua|ko|no|not)\b")
# Most reasons for an exemption begin with a no. Words that speak of the exemption itself may deny it.
_LACKS_SOMETHING = re.compile(
    r"(?!.*\b(mien|tru|ngoai le|ly do|thong tin|y kien|ket luan|exempt|exception|reason|info))"
    r"((khong|chua) (phat sinh\b|(co|(duoc )?giao|ap dung|thuoc (dien|doi tuong)) \w)"
    r"|not applicable[ :,(]+\w|no \w+ \w)"
)
_NUMBER = re.compile(r"[+-]?[0-9.,]+")


def parse_mark(mark: str, value: object) -> bool:
    """Say whether *value* makes *mark* hold. A word that says by whom or why does.

    Raises:
        NumberError: it is a number but 0 or 1, or unknown words that begin with a no and name no lack.

    >>> parse_mark("invalid", "hợp lệ"), parse_mark("not_applicable", "Không thuộc diện")
    (False, True)
    """
    if isinstance(value, BadCell):
        raise NumberError(value.problem())
    if undone("mark-can-say-no"):
        return bool(cell_text(value))
    if isinstance(value, str) and is_written_float(value):
        value = float(value)
    words = _bare(value)
    if _NONE.fullmatch(words):
        return False
    if _DOES_NOT_HOLD[mark].fullmatch(words):
        return undone("mark-may-say-valid")
    try:
        return SWITCH.accept(value.shown if isinstance(value, CellNumber) else value) == 1
    except NumberError:
        if mark == NOT_APPLICABLE and _LACKS_SOMETHING.match(words):
            return True
        if not _HOLDS[mark].fullmatch(words) and (_NUMBER.fullmatch(words) or _DENIES.match(words)):
            raise
    return True


def is_clear_answer(mark: str, value: object) -> bool:
    """Say whether *value* is on the closed list of answers. A waiver names any authority."""
    answers = (_NONE, _YES, _NUMBER, _HOLDS[mark], _DOES_NOT_HOLD[mark])
    words = _bare(value)
    return mark == WAIVER or any(answer.fullmatch(words) for answer in answers)


def withdraws_points(value: object) -> bool:
    """Say whether *value* is a plain no in place of stated or agreed points. A 0 is a number of points.

    >>> withdraws_points("Không"), withdraws_points(0)
    (True, False)
    """
    return value is False or (isinstance(value, str) and _bare(value) in ("no", "khong", "false"))


def _bare(value: object) -> str:
    return fold_for_search(clean_name(cell_text(value))).strip(" .-–—")
