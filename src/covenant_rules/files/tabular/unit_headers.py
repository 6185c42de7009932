"""Tell the name of a unit from a header that it resembles: Phú Trạch is no `phụ trách`, Thống Nhất no stage."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence

from covenant_rules.files.tabular.cells import MEASURE
from covenant_rules.files.tabular.labels import MAX_LABEL_LENGTH, column_role, is_total
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.text.language import unmarked
from covenant_rules.text.names import clean_name
from covenant_rules.text.semantics import undone
from covenant_rules.text.unit_names import place_name

_TITLE_COLUMN = re.compile(r"(noi dung|(ten |cac |nhom )?tieu (chi|chuan)|linh vuc|nhiem vu)\b")
# These are matched with their diacritics, which tell `Điểm Trừ` from the commune Điềm He.
_SURE_HEADER = re.compile(
    r"^((thang|biểu|khung|mức|số|tổng( số)?) )?điểm\b"
    r"|\b(tối đa|(hệ|trọng) số|t[ỷỉ] lệ|chấm|đánh giá|thẩm (định|tra)|phúc tra|hội đồng|chính thức"
    r"|kế hoạch|thực hiện|kết quả|sơ kết|thường trực|(cụm|khối) trưởng)\b"
)
_SELF_SCORE = re.compile(r"\btu (cham|danh gia)\b")


def names_of_units(
    headers: Iterable[Sequence[str]],
    vocabulary: Vocabulary,
    is_like_header: Callable[[str], object],
) -> frozenset[str]:
    """Return the texts that name units although `is_like_header`; *headers* has those of each column, from the top.

    A registered name is never a header. Without registrations, a text with a capital on each word is a name if the
    table does not write its headers so, and its row has another such text that resembles no header.
    """
    rows: dict[int, list[str]] = defaultdict(list)
    for texts in headers:
        for row, text in enumerate(texts):
            if len(text) <= MAX_LABEL_LENGTH:
                rows[row].append(text)
    alike = {text for texts in rows.values() for text in texts if is_like_header(text)}
    if not alike or undone("name-is-no-header"):
        return frozenset()
    if vocabulary.unit_titles:
        return frozenset(filter(vocabulary.unit, alike))
    titles = [text for texts in rows.values() for text in texts if _heads_titles(text)]
    if not titles or any(map(_is_capitalised, titles)):
        return frozenset()
    names: set[str] = set()
    for texts in rows.values():
        candidates = {text for text in texts if _may_be_name(text, vocabulary)}
        holds_stages = any(_SELF_SCORE.search(unmarked(text)) for text in texts)
        if candidates - alike and not holds_stages:
            names |= candidates & alike
    return frozenset(names)


def _heads_titles(text: str) -> bool:
    return column_role(text) == MEASURE or _TITLE_COLUMN.match(unmarked(text)) is not None


def _is_capitalised(text: str) -> bool:
    return not text.isupper() and not any(word[0].islower() for word in text.split())


def _may_be_name(text: str, vocabulary: Vocabulary) -> bool:
    name = clean_name(text)
    if " " not in name or not _is_capitalised(place_name(name)):
        return False
    is_known = column_role(name) or is_total(name) or vocabulary.period(name)
    return not is_known and not _SURE_HEADER.search(name.casefold())
