"""Reduce the many ways in which offices head a column of results to the usual label, `Thực hiện` (result).

Such a wording is a *head*, such as `Ước thực hiện` (estimated result) or its short form `TH`, and perhaps a *time*,
such as `năm 2026` or `quý I`.
"""

from __future__ import annotations

import re

from covenant_rules._common.language import fold_for_search
from covenant_rules._common.names import clean_name
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.units_of_measure import split_unit
from covenant_rules._load.tabular.labels import MAX_LABEL_LENGTH, names_other_figures
from covenant_rules._load.tabular.vocabulary import Vocabulary

RESULTS = "Thực hiện"
OTHER_YEAR = "Năm trước"

# These are matched without diacritics. Only words of time may follow, so `TH Sông Xanh` stays a school.
_RESULTS = re.compile(
    r"(?P<head>((uoc( tinh)?|(da |so )?thuc hien|ket qua|dat duoc|so lieu|thuc te|luy ke|u?th|kq(th)?)\b ?)++)"
    r"(?P<time>([\d/.,-]|(ca|nam|nay|hoc|thang|quy|dau|cuoi|tu|den|het|ngay|trong|cung|ky|truoc|bao cao|[iv]+)\b| )*+)"
)
_YEAR = re.compile(r"20\d\d")
# `TH 2` and `TH 19/5` are schools too, and `Ước` is a person.
_ALSO_NAMES = ("th", "uoc")
# After those, only a time such as `2026`, `6 tháng` (six months) or `quý I` shows that results are meant.
_CLEAR_TIME = re.compile(r"20\d\d|\d thang|ca nam|nam (nay|truoc)|cung ky|quy [\div]")


def with_usual_wording(labels: tuple[str, ...], vocabulary: Vocabulary) -> tuple[str, ...]:
    """Return the *labels* of a column, with any wording for results replaced by the usual one."""
    if undone("results-header-is-no-unit"):
        return labels
    return tuple(usual for label in labels for usual in _usual_labels(label, vocabulary))


def _usual_labels(label: str, vocabulary: Vocabulary) -> tuple[str, ...]:
    """Return the usual labels for one wording of results, and any other label as it is.

    `Ước thực hiện quý I (tỷ đồng)` gives `quý I` and `Thực hiện (tỷ đồng)`, if the covenant has that period.
    `Thực hiện cùng kỳ` (result in the same period of last year) gives `Năm trước` (last year).
    """
    name, unit_of_measure = split_unit(clean_name(label[:MAX_LABEL_LENGTH]))
    match = _RESULTS.fullmatch(fold_for_search(name))
    # The name of a registered unit or of a measure stays, even if it reads like a wording of results.
    if match is None or vocabulary.units(label) or vocabulary.candidate_keys(label):
        return (label,)
    time = match["time"]
    if match["head"].strip() in _ALSO_NAMES and not _CLEAR_TIME.search(time):
        return (label,)  # `TH 2` may be a primary school
    edition = vocabulary.covenant.edition
    is_of_other_year = (
        "truoc" in time  # previous
        or "cung ky" in time
        or any(names_other_figures(year, edition) for year in _YEAR.findall(label))
    )
    if is_of_other_year:
        return (OTHER_YEAR,)
    results = f"{RESULTS} ({unit_of_measure})" if unit_of_measure else RESULTS
    period = name[match.start("time") :]  # the time, with its diacritics
    # Any other time, such as `năm 2026`, adds nothing and is dropped.
    if vocabulary.period(period):
        return (period, results)
    return (results,)
