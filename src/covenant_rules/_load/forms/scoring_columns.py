"""Whose scores each column of a filled scoring table holds, and of which stage.

Only the headers tell. A column's *header* is the texts of the cells above it, from the top, such as
`("Xã An Bình", "Tự chấm")`: a commune, and its self-score. `Hint.SCORE` is points that somebody gave, and `Hint.POINTS`
is points without saying whose. The vocabulary knows units and periods.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Sequence

from attrs import evolve, frozen

from covenant_rules._common.language import fold_for_search, id_of
from covenant_rules._common.names import clean_name
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import usual_stage
from covenant_rules._load.scoring_tables.header import Hint, hint_of, without_lookalikes
from covenant_rules._load.scoring_tables.header_columns import Headers
from covenant_rules._load.scoring_tables.printed import match_points
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._load.tabular.cells import DEFAULT_STAGE
from covenant_rules._load.tabular.vocabulary import Vocabulary

SCORE_HINTS = (Hint.SCORE, Hint.POINTS)
_BOTH_SIGNS = 2  # that a table is one unit's
# All patterns are matched without diacritics.
# Those who score themselves: "Đơn vị" (unit), "Cá nhân" (individual).
_SELF = r"(ca nhan|sinh vien|sv|don vi|co so|cong chuc|giao vien)"
_SELF_SCORED = r"\btu (cham|danh gia|dg|cho|nhan|xep)\b|\bself"
_POINTS = r"(tong |so |ket qua )?(diem|danh gia|cham diem|score)"
# The first that matches counts.
_STAGES = (
    # "Tự chấm" (self-scored), "Điểm của đơn vị" (the unit's points)
    (rf"{_SELF_SCORED}|^(diem )?(do |cua )?{_SELF}( cham| danh gia)?$", "self"),
    (r"\bcheo\b", "cross"),  # "Chấm chéo" (cross-scored)
    (r"chinh thuc|cuoi cung|\bfinal", DEFAULT_STAGE),  # "Điểm chính thức" (official points)
    (r"thong nhat", "agreed"),  # "Điểm thống nhất"
    (r"tham (dinh|tra)|phuc tra|apprais", "appraised"),  # "Thẩm định"
    # "Điểm" (points), "Điểm đạt được" (points earned)
    (rf"^{_POINTS}( so| cham| dat| dat duoc| thuc hien| danh gia)?$", DEFAULT_STAGE),
)  # fmt: skip
# Official, last or earned, as in "Điểm đạt được".
_SAYS_FINAL = "chinh thuc|cuoi cung|dat duoc"
# Somebody who can only be scoring others: "Tổ trưởng" (team leader), "Đoàn kiểm tra" (inspection team).
_APPRAISER = re.compile(
    r"tap the lop|(thu|hieu|to|cum|khoi) truong|bgh|cvht|gvcn|hdtd(kt)?|doan kiem tra"
)
# Anybody who may give scores, named by kind alone: "Khoa" (faculty), "Cấp huyện" (district level).
_SCORER = re.compile(
    rf"{_SELF}|lop|khoa|to|phong|cum|khoi|xa|huyen|tinh|so|truong|chi bo|tap the|cap \w+|lanh dao"
    rf"|hd(kt)?|{_APPRAISER.pattern}"
)
# The start of an office's name: "Phòng Kế hoạch" (planning office), but not "Số liệu" or "Số lượng" (figures).
_OFFICE = re.compile(
    r"(xa|phuong|thi tran|huyen|tinh|(van )?phong|so|ban|truong|ubnd|trung tam|chi cuc) (?!l[iu])"
)
_OFFICE_WITH_ACCENTS = re.compile(
    r"(bản(?! thân)|xã|phường|thị trấn|huyện|tỉnh|(văn )?phòng|sở|trường|trung tâm|chi cục) "
)
# "Số điểm" (points), "Bản thân" (oneself) and "Trưởng phòng" (head of office) begin like one without diacritics.
_LIKE_AN_OFFICE = re.compile(r"so diem|ban than|truong (phong|ban|khoa)")
# A word for scoring or points: "Hội đồng chấm" (the council scores).
_SCORING = re.compile(r"\b(cham|danh gia|tham dinh|tham tra|diem)\b")


@frozen
class Scorer:
    """Whose scores a column holds; *unit* and *period* are empty where its header does not say."""

    unit: str
    stage: str
    period: str


def score_columns(table: ScoringTable, vocabulary: Vocabulary) -> dict[int, Scorer]:
    """Return whose scores each column holds: of which unit, stage and period. Other columns are left out.

    Only the headers decide, so a column that nobody has filled in is included too.
    """
    headers = _candidate_headers(table)
    filled = _filled_columns(table)
    units = _names_of_columns(table, vocabulary)
    # On a person's form, names such as "Giám đốc" (director) beside the self-scores are those of appraisers.
    if _signs_of_one_unit(table, units, vocabulary) == _BOTH_SIGNS:
        units = {}
    scorers = {}
    # By column, a stage that is named after its header, in case two columns turn out to have the same scorer.
    own_stages = {}
    for column, texts in headers.items():
        if column not in filled and texts == table.headers.get(column - 1):
            continue  # the rest of a merged header
        unit = units.get(column, "")
        if units and not unit:
            continue  # in a table of several units, this column is nobody's
        period = next(filter(None, map(vocabulary.period, texts)), "")
        stage_texts = _stage_texts(texts, unit, vocabulary)
        # A header may be just a unit or a period, such as "Xã An Bình".
        is_score = _names_scores(stage_texts) if stage_texts else bool(unit or period)
        if is_score:
            scorers[column] = Scorer(unit, _stage(stage_texts), period)
            own_stages[column] = _header_as_stage(stage_texts)
    # Several appraisers would have the same stage, so each gets one that is named after its header.
    counts = Counter(scorers.values())
    return {
        column: scorer if counts[scorer] == 1 else evolve(scorer, stage=own_stages[column])
        for column, scorer in scorers.items()
    }


def unclear_names(table: ScoringTable, vocabulary: Vocabulary) -> dict[int, str]:
    """Return the names above columns that may be units, and may be appraisers; none where the table tells which.

    With one sign that the table is a single unit's, they are units only if all begin like offices. With both signs,
    they are appraisers only if none does.
    """
    names = _names_of_columns(table, vocabulary)
    signs = _signs_of_one_unit(table, names, vocabulary)
    are_offices = [_names_office([name]) for name in names.values()]
    is_unclear = any(are_offices) if signs == _BOTH_SIGNS else signs and not all(are_offices)
    return names if is_unclear else {}


def _filled_columns(table: ScoringTable) -> set[int]:
    return {column for cells in table.body.values() for column in cells}


def _candidate_headers(table: ScoringTable) -> Headers:
    """Return the headers of the columns that could hold scores: right of the titles, and no part of the covenant."""
    layout = table.columns
    headers = {
        column: texts
        for column, texts in table.headers.items()
        if texts and column > layout.text and column not in (layout.detail, layout.method)
    }
    # The column `points` holds the standard, unless its header speaks of scores, as "Tự chấm" does.
    if table.hint(layout.points) is not Hint.SCORE:
        headers.pop(layout.points, None)
    return headers


def _names_of_columns(table: ScoringTable, vocabulary: Vocabulary) -> dict[int, str]:
    """Return the name above each column, for a table that may set several units side by side; else an empty dict."""
    headers = _candidate_headers(table)
    filled = _filled_columns(table)
    # A text can be a unit's name only above a column that holds points or is still empty.
    numeric = numeric_columns(table)
    names = {column: _unit_name(texts, table, vocabulary) for column, texts in headers.items()}
    units = {
        name
        for column, name in names.items()
        if name and (column in numeric or column not in filled)
    }
    unit_by_column = {column: name for column, name in names.items() if name in units}
    # One registered name shows that units head the columns. Where nobody is registered, it takes several names.
    if any(map(vocabulary.unit, units)):
        return unit_by_column
    return {} if len(units) <= 1 or vocabulary.unit_titles else unit_by_column


def _signs_of_one_unit(table: ScoringTable, names: Collection[int], vocabulary: Vocabulary) -> int:
    """Count the signs that a table whose columns have *names* is one unit's, where no registration tells.

    They are a person's name above it, and a filled column of self-scores that names nobody.
    """
    if not names or vocabulary.unit_titles or undone("appraisers-are-no-units"):
        return 0
    filled = _filled_columns(table)
    has_own_column = any(
        column in filled
        and column not in names
        and _names_self_scores(texts)
        and not _names_office(texts)
        for column, texts in _candidate_headers(table).items()
    )
    return table.is_personal + has_own_column


def _names_self_scores(texts: Sequence[str]) -> bool:
    """Say whether a header is one of self-scores, such as "Tự chấm" or "NLĐ (tự đánh giá)"."""
    return bool(re.search(_SELF_SCORED, fold_for_search(" ".join(texts)))) and _names_scores(texts)


def _names_office(texts: Sequence[str]) -> bool:
    """Say whether a header names an office: "Xã An Bình (tự chấm)", but not "Số điểm tự chấm"."""
    header = clean_name(" ".join(texts)).casefold()
    if _OFFICE_WITH_ACCENTS.match(header):
        return True
    # Accents on its first word tell "Trưởng" (head) from "Trường" (school).
    if not header.partition(" ")[0].isascii():
        return False
    words = fold_for_search(header)
    return bool(_OFFICE.match(words)) and not _LIKE_AN_OFFICE.match(words)


def _stage_texts(texts: Sequence[str], unit: str, vocabulary: Vocabulary) -> list[str]:
    """Return the texts of a header that may name its stage, which are neither its *unit* nor a period."""
    others = [text for text in texts if text != unit and not vocabulary.period(text)]
    if not unit:
        return others
    # Above the names, "Tự chấm" gives the stage, but "Các đơn vị" (the units) says nothing of it.
    above_unit = texts[: texts.index(unit)]
    return [text for text in others if text not in above_unit or hint_of(text) in SCORE_HINTS]


def _header_as_stage(texts: Sequence[str]) -> str:
    """Return the lowest text of a header as the id of a stage, without a remark in brackets.

    >>> _header_as_stage(["Thẩm định", "Tổ trưởng (ký tên)"])
    'to-truong'
    """
    return id_of(texts[-1].partition("(")[0]) if texts else DEFAULT_STAGE


def numeric_columns(table: ScoringTable) -> set[int]:
    """Return the columns in which at least half of what is written are points."""
    balance: Counter[int] = Counter()  # the cells with points, less the others
    for cells in table.body.values():
        balance.update({column: 1 if match_points(text) else -1 for column, text in cells.items()})
    return {column for column, surplus in balance.items() if surplus >= 0}


def _unit_name(texts: Sequence[str], table: ScoringTable, vocabulary: Vocabulary) -> str:
    """Return the text in a column's header that names a unit, or "" if none does.

    A known unit is sought first, and then anything that could be a name. The lowest text of the header wins.
    """
    # `table.stages` has the header cells that name a stage, although a unit has that name too.
    texts = [text for depth, text in enumerate(texts) if (depth, text) not in table.stages]
    for text in reversed(texts):
        if text in table.unit_names or vocabulary.unit(text):
            return text
    for text in reversed(texts):
        words = fold_for_search(without_lookalikes(text))
        # "Cấp huyện" (district level), "Hội đồng chấm" (the council scores) and periods are no names.
        if _SCORER.fullmatch(words) or _SCORING.search(words) or vocabulary.period(text):
            continue
        # "An Bình" suggests nothing else. "Phòng Kế hoạch" (planning office) would suggest a plan.
        if _OFFICE.match(words) or hint_of(text) is Hint.NONE:
            return text
    return ""


def _names_scores(texts: Sequence[str]) -> bool:
    """Say whether a header is one of scores, by its lowest text."""
    lowest = texts[-1]
    words = fold_for_search(lowest)
    # "Điểm" (points), "Thẩm định" (appraisal) or "Tổ trưởng" (team leader)
    if hint_of(lowest) in SCORE_HINTS or usual_stage(lowest) or _APPRAISER.fullmatch(words):
        return True
    # "Khoa" (faculty) or "Tổng" (total) means scores only under another text.
    return len(texts) > 1 and bool(_SCORER.fullmatch(words) or words.startswith("tong"))


def _stage(texts: Sequence[str]) -> str:
    """Return the stage of the lowest text of a header that tells one; without any, it is the final stage.

    >>> _stage(["Tự chấm", "Điểm"])  # self-scored, above points
    'self'
    >>> _stage(["Hội đồng chấm"])  # the council scores
    'appraised'
    """
    for text in reversed(texts):
        words = fold_for_search(text.partition("(")[0]).strip()
        matching = (stage for pattern, stage in _STAGES if re.search(pattern, words))
        stage = usual_stage(text) or next(matching, "")
        if stage == DEFAULT_STAGE and not re.search(_SAYS_FINAL, words):
            continue  # a bare "Điểm" leaves it to the text above
        if stage:
            return stage
        if hint_of(text) is Hint.SCORE or _SCORER.fullmatch(words):  # somebody else scores
            # Scores that are not the unit's own, and have no usual name, count as an appraisal.
            return "appraised"
    return DEFAULT_STAGE
