"""Notice signs that a table of figures holds the points of criteria instead.

If a criterion and its percentage share a title, the 38 under that title may be 38 % or 38 points.
The word `điểm` (points) somewhere in the table is then a reason to refuse it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from covenant_rules._common.language import fold_for_search, id_of
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.names import clean_name
from covenant_rules._engine.compiled.covenant import Covenant, Criterion
from covenant_rules._engine.formula.quantity import Unit, declared_title
from covenant_rules._engine.formula.units_of_measure import split_unit
from covenant_rules._load.tabular.vocabulary import Vocabulary

_WORDS_FOR_POINTS = "diem|points?|scores?"
_WHOLE_WORD_FOR_POINTS = re.compile(rf"\b({_WORDS_FOR_POINTS})\b")
# The names Phát Diệm and Điềm He differ from `điểm` only in their diacritics.
_OTHER_DIACRITICS = re.compile("di[ễệ]m|điềm", re.IGNORECASE)
# In these words, such as `thời điểm` (moment), the syllable means no points.
_COMPOUNDS_WITH_OTHER_MEANING = re.compile(
    r"\b((thoi|dia|dac|cao|trong|thi|uu|khuyet|nhuoc|kiem|quan|dut|tu)-diem|diem-(nong|den|truong))\b"
)


@once_per_value
def rates_titled_as_criteria(covenant: Covenant) -> Mapping[str, Criterion]:
    """Return by the id of each percentage the criterion that uses it and has the same title, if there is one."""
    rates = {}
    for criterion in covenant.criteria:
        names = [name for line in criterion.lines for name in line.measures]
        for measure in filter(None, map(covenant.measures.get, names)):
            is_rate = measure.quantity.unit is Unit.PERCENT
            if is_rate and _bare(declared_title(measure).vi) == _bare(criterion.title.vi):
                rates[measure.id] = criterion
    return rates


def _bare(title: str) -> str:
    return id_of(split_unit(title)[0])


def mentions_points(texts: Iterable[str], vocabulary: Vocabulary) -> bool:
    """Say whether the *texts* of a table speak of points, and its covenant has rates to confuse them with."""
    texts = list(texts)
    # One quick search first: most tables have none of these words, and comparing all titles takes longer.
    if not re.search(_WORDS_FOR_POINTS, fold_for_search(" ".join(texts))):
        return False
    if not rates_titled_as_criteria(vocabulary.covenant):
        return False
    return any(_speaks_of_points(text, vocabulary) for text in texts)


def _speaks_of_points(text: str, vocabulary: Vocabulary) -> bool:
    """Say whether *text* has a word for points: `Tổng điểm` (total points) does, and `Thời điểm` (moment) does not."""
    # The patterns match text in the form of an id, such as `tong-diem`.
    if not _WHOLE_WORD_FOR_POINTS.search(id_of(text)):
        return False
    # A measure's title may have the word for its own reasons, so only a unit in brackets counts there.
    is_title_of_measure = bool(vocabulary.candidate_keys(text))
    text = vocabulary.unit_of_measure(text) if is_title_of_measure else text
    words = id_of(_OTHER_DIACRITICS.sub("", clean_name(text)))
    return bool(_WHOLE_WORD_FOR_POINTS.search(_COMPOUNDS_WITH_OTHER_MEANING.sub("", words)))
