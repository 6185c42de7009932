"""Tell the name of a unit from a label that it resembles, where units stand side by side in a header.

The commune Phú Trạch is no `phụ trách` (in charge), and the commune Thống Nhất is not the stage `Thống nhất` (agreed).
*headers* has the texts of each column, from the top, and a text's *depth* is its place among them, from 0.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence

from covenant_rules._common.language import fold_for_search
from covenant_rules._common.names import clean_name
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import usual_stage
from covenant_rules._common.unit_names import place_name
from covenant_rules._load.tabular.cells import MEASURE
from covenant_rules._load.tabular.labels import MAX_LABEL_LENGTH, column_role, is_total
from covenant_rules._load.tabular.vocabulary import Vocabulary

# The label above the criteria's titles, without diacritics: `Nội dung thi đua`, `Tên tiêu chí`.
_TITLE_COLUMN = re.compile(r"(noi dung|(ten |cac |nhom )?tieu (chi|chuan)|linh vuc|nhiem vu)\b")
# Words of labels that are in no name: `Điểm chuẩn` (standard points), `Hội đồng chấm` (the council's score).
# These are matched with their diacritics, which tell `Điểm Trừ` from the commune Điềm He.
_WORDS_OF_LABELS = re.compile(
    r"^((thang|biểu|khung|mức|số|tổng( số)?) )?điểm\b"
    r"|\b(tối đa|(hệ|trọng) số|t[ỷỉ] lệ|chấm|đánh giá|thẩm (định|tra)|phúc tra|hội đồng|chính thức"
    r"|kế hoạch|thực hiện|kết quả|sơ kết|thường trực|(cụm|khối) trưởng)\b"
)
_SELF_SCORE = re.compile(r"\btu (cham|danh gia)\b")  # `Đơn vị tự chấm`

HeaderCells = frozenset[tuple[int, str]]  # texts, each with its depth in the header, from 0


def names_of_units(
    headers: Iterable[Sequence[str]],
    vocabulary: Vocabulary,
    is_like_header: Callable[[str], object],
) -> frozenset[str]:
    """Return the header texts that are names of units, although `is_like_header` takes them for labels.

    The commune `Thống Nhất` reads like the stage `Thống nhất` (agreed). Where units are registered, such a text is a
    name if one of them has it. Otherwise its capitals must tell, and the other names in its row.
    """
    texts_by_depth: dict[int, list[str]] = defaultdict(list)
    for texts in headers:
        for depth, text in enumerate(texts):
            if len(text) <= MAX_LABEL_LENGTH:
                texts_by_depth[depth].append(text)
    rows = texts_by_depth.values()
    ambiguous = {text for texts in rows for text in texts if is_like_header(text)}
    # Old records took each such text for a label.
    if not ambiguous or undone("name-is-no-header"):
        return frozenset()
    if vocabulary.unit_titles:
        return frozenset(filter(vocabulary.unit, ambiguous))
    return _names_by_capitals(rows, ambiguous, vocabulary)


def _names_by_capitals(
    rows: Collection[Sequence[str]], ambiguous: set[str], vocabulary: Vocabulary
) -> frozenset[str]:
    """Return those *ambiguous* texts of a header's *rows* that are written like names, and stand beside a clear one."""
    # The label above the criteria shows how this table writes labels: `Nội dung`, or `Nội Dung`.
    sure_labels = [text for texts in rows for text in texts if _heads_titles(text)]
    # Capitals tell nothing if that habit is unknown, or if the labels have them too.
    if not sure_labels or any(map(is_capitalised, sure_labels)):
        return frozenset()
    names: set[str] = set()
    for texts in rows:
        candidates = {text for text in texts if _may_be_name(text, vocabulary)}
        # A row with `Tự chấm` (self-score) lists stages, and no units.
        holds_stages = any(_SELF_SCORE.search(fold_for_search(text)) for text in texts)
        # One clear name in the row shows that it lists units, so the ambiguous texts beside it are names too.
        if candidates - ambiguous and not holds_stages:
            names |= candidates & ambiguous
    return frozenset(names)


def stages_named_like_units(
    headers: Collection[Sequence[str]], vocabulary: Vocabulary, own_unit: str
) -> HeaderCells:
    """Return the header cells that name a stage, although a registered unit has that name too.

    `Thống nhất` may be the stage "agreed" or the commune Thống Nhất. It is the stage if it stands beside another
    stage, or if it is known already whose the column is: from a cell above or below, or from the table's *own_unit*.
    """
    # Only a registered unit can clash with a stage. Old records did not look for this case.
    if not vocabulary.unit_titles or undone("stage-is-no-unit"):
        return frozenset()
    cells = {cell for texts in headers for cell in enumerate(texts)}
    stages = set()
    for depth, text in cells:
        unit = vocabulary.unit(text) if usual_stage(text) else None
        if unit is None:  # it is not both a stage and a unit
            continue
        beside = {other for other_depth, other in cells if other_depth == depth} - {text}
        # Among other units it is a unit.
        if any(map(vocabulary.unit, beside)):
            continue
        above_or_below = _texts_above_or_below(headers, depth, text)
        # The commune Thống Nhất may head its own table with its name.
        is_own_name = own_unit == unit and is_capitalised(text)
        table_names_unit = own_unit in vocabulary.unit_titles and not is_own_name
        column_names_unit = any(map(vocabulary.unit, above_or_below))
        column_names_stage = any(map(_is_stage, above_or_below))
        lacks_only_stage = (table_names_unit or column_names_unit) and not column_names_stage
        if any(map(_is_stage, beside)) or lacks_only_stage:
            stages.add((depth, text))
    return frozenset(stages)


def is_written_as_name(text: str) -> bool:
    """Say whether a header reads as a proper name: `XÃ AN BÌNH` and `Sở Nội vụ` do, `Kết quả rà soát` does not."""
    name = clean_name(text)
    if _WORDS_OF_LABELS.match(name.casefold()):  # `Điểm Chuẩn` (standard points)
        return False
    names_kind_of_place = place_name(name) != name  # such as `xã` (commune)
    later_words = name.partition("(")[0].split()[1:]
    return names_kind_of_place or any(map(str.istitle, later_words))


def _texts_above_or_below(headers: Iterable[Sequence[str]], depth: int, text: str) -> set[str]:
    """Return the other texts in the *headers* of all columns that have *text* at this *depth*."""
    columns = [texts for texts in headers if (depth, text) in enumerate(texts)]
    return {other for texts in columns for other in texts} - {text}


def _is_stage(text: str) -> bool:
    return bool(usual_stage(text) or _SELF_SCORE.search(fold_for_search(text)))


def _heads_titles(text: str) -> bool:
    return column_role(text) == MEASURE or _TITLE_COLUMN.match(fold_for_search(text)) is not None


def is_capitalised(text: str) -> bool:
    """Say whether each word has a capital: the commune is Thống Nhất, and the stage `Thống nhất`."""
    return not text.isupper() and not any(word[0].islower() for word in text.split())


def _may_be_name(text: str, vocabulary: Vocabulary) -> bool:
    """Say whether a text has several words, is capitalised like `xã An Bình`, and is no known label."""
    name = clean_name(text)
    if " " not in name or not is_capitalised(place_name(name)):
        return False
    is_known = column_role(name) or is_total(name) or vocabulary.period(name)
    return not is_known and not _WORDS_OF_LABELS.search(name.casefold())
