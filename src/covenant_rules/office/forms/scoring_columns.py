"""Whose scores each column of a filled scoring table holds, and of which stage."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence

from attrs import evolve, frozen

from covenant_rules.files.tabular.cells import DEFAULT_STAGE
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.office.scoring_tables.header import Hint, hint_of
from covenant_rules.office.scoring_tables.printed import match_points
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.language import fold_for_search, id_of
from covenant_rules.text.stages import usual_stage

SCORE_HINTS = (Hint.SCORE, Hint.POINTS)
# All are matched without diacritics.
_SELF = r"(ca nhan|sinh vien|sv|don vi|co so|cong chuc|giao vien)"
_POINTS = r"(tong |so |ket qua )?(diem|danh gia|cham diem|score)"
_STAGES = (
    (rf"\btu (cham|danh gia|dg|cho|nhan|xep)\b|\bself|^(diem )?(do |cua )?{_SELF}( cham| danh gia)?$", "self"),
    (r"\bcheo\b", "cross"),
    (r"chinh thuc|cuoi cung|\bfinal", DEFAULT_STAGE),
    (r"thong nhat", "agreed"),
    (r"tham (dinh|tra)|phuc tra|apprais", "appraised"),
    (rf"^{_POINTS}( so| cham| dat| dat duoc| thuc hien| danh gia)?$", DEFAULT_STAGE),
)  # fmt: skip
_APPRAISER = re.compile(
    r"tap the lop|(thu|hieu|to|cum|khoi) truong|bgh|cvht|gvcn|hdtd(kt)?|doan kiem tra"
)
_SCORER = re.compile(
    rf"{_SELF}|lop|khoa|to|phong|cum|khoi|xa|huyen|tinh|so|truong|chi bo|tap the|cap \w+|lanh dao"
    rf"|hd(kt)?|{_APPRAISER.pattern}"
)
_OFFICE = re.compile(
    r"(xa|phuong|thi tran|huyen|tinh|(van )?phong|so|ban|truong|ubnd|trung tam|chi cuc) (?!l[iu])"
)
_SCORING = re.compile(r"\b(cham|danh gia|tham dinh|tham tra|diem)\b")


@frozen
class Scorer:
    """Whose scores a column holds; *unit* and *period* are empty where its header does not say."""

    unit: str
    stage: str
    period: str


def score_columns(table: ScoringTable, vocabulary: Vocabulary) -> dict[int, Scorer]:
    """Return the columns for scores, filled or not."""
    layout = table.columns
    headers = {
        column: texts
        for column, texts in table.headers.items()
        if texts and column > layout.text and column not in (layout.detail, layout.method)
    }
    if table.hint(layout.points) is not Hint.SCORE:
        headers.pop(layout.points, None)
    filled = {column for cells in table.body.values() for column in cells}
    numeric = numeric_columns(table)
    names = {column: _unit_name(texts, table, vocabulary) for column, texts in headers.items()}
    units = {
        name
        for column, name in names.items()
        if name and (column in numeric or column not in filled)
    }
    if not (any(map(vocabulary.unit, units)) or (len(units) > 1 and not vocabulary.unit_titles)):
        units = set()
    scorers = {}
    labels = {}
    for column, texts in headers.items():
        if column not in filled and texts == table.headers.get(column - 1):
            continue  # the rest of a merged header
        unit = names[column] if names[column] in units else ""
        period = next(filter(None, map(vocabulary.period, texts)), "")
        words = [text for text in texts if text != unit and not vocabulary.period(text)]
        if unit:  # a header above all names, such as `Các đơn vị`, says nothing of the stage
            above = texts[: texts.index(unit)]
            words = [text for text in words if text not in above or hint_of(text) in SCORE_HINTS]
        is_score = _names_scores(words) if words else bool(unit or period)
        if is_score and bool(unit) == bool(units):
            scorers[column] = Scorer(unit, _stage(words), period)
            labels[column] = id_of(words[-1].partition("(")[0]) if words else DEFAULT_STAGE
    # Several appraisers are told apart by their headers.
    counts = Counter(scorers.values())
    return {
        column: scorer if counts[scorer] == 1 else evolve(scorer, stage=labels[column])
        for column, scorer in scorers.items()
    }


def numeric_columns(table: ScoringTable) -> set[int]:
    """Return the columns in which at least half of what is written are points."""
    balance: Counter[int] = Counter()
    for cells in table.body.values():
        balance.update({column: 1 if match_points(text) else -1 for column, text in cells.items()})
    return {column for column, surplus in balance.items() if surplus >= 0}


def _unit_name(texts: Sequence[str], table: ScoringTable, vocabulary: Vocabulary) -> str:
    texts = [text for depth, text in enumerate(texts) if (depth, text) not in table.stages]
    for text in reversed(texts):
        if text in table.unit_names or vocabulary.unit(text):
            return text
    for text in reversed(texts):
        words = fold_for_search(text)
        if _SCORER.fullmatch(words) or _SCORING.search(words) or vocabulary.period(text):
            continue
        if _OFFICE.match(words) or hint_of(text) is Hint.NONE:
            return text
    return ""


def _names_scores(texts: Sequence[str]) -> bool:
    lowest = texts[-1]
    words = fold_for_search(lowest)
    if hint_of(lowest) in SCORE_HINTS or usual_stage(lowest) or _APPRAISER.fullmatch(words):
        return True
    return len(texts) > 1 and bool(_SCORER.fullmatch(words) or words.startswith("tong"))


def _stage(texts: Sequence[str]) -> str:
    for text in reversed(texts):
        words = fold_for_search(text.partition("(")[0]).strip()
        stages = (stage for pattern, stage in _STAGES if re.search(pattern, words))
        stage = usual_stage(text) or next(stages, "")
        if stage != DEFAULT_STAGE or re.search("chinh thuc|cuoi cung|dat duoc", words):
            is_scorer = hint_of(text) is Hint.SCORE or _SCORER.fullmatch(words)
            if stage or is_scorer:
                return stage or "appraised"
    return DEFAULT_STAGE
