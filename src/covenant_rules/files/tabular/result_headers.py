"""The many ways in which offices head a column of results, such as `Ước thực hiện` and `TH 2026`."""

from __future__ import annotations

import re

from covenant_rules.files.tabular.labels import MAX_LABEL_LENGTH, names_other_figures
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.units_of_measure import split_unit
from covenant_rules.text.language import fold_for_search
from covenant_rules.text.names import clean_name
from covenant_rules.text.semantics import undone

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
_CLEAR_TIME = re.compile(r"20\d\d|\d thang|ca nam|nam (nay|truoc)|cung ky|quy [\div]")


def plain_labels(labels: tuple[str, ...], vocabulary: Vocabulary) -> tuple[str, ...]:
    """Return the *labels* of a column, with any wording for results replaced by the usual one."""
    if undone("results-header-is-no-unit"):
        return labels
    return tuple(plain for label in labels for plain in _plain_label(label, vocabulary))


def _plain_label(label: str, vocabulary: Vocabulary) -> tuple[str, ...]:
    name, unit_of_measure = split_unit(clean_name(label[:MAX_LABEL_LENGTH]))
    match = _RESULTS.fullmatch(fold_for_search(name))
    if match is None or vocabulary.units(label) or vocabulary.keys(label):
        return (label,)
    time = match["time"]
    if match["head"].strip() in _ALSO_NAMES and not _CLEAR_TIME.search(time):
        return (label,)
    edition = vocabulary.covenant.edition
    years = _YEAR.findall(label)
    if (
        "truoc" in time
        or "cung ky" in time
        or any(names_other_figures(year, edition) for year in years)
    ):
        return (OTHER_YEAR,)
    results = f"{RESULTS} ({unit_of_measure})" if unit_of_measure else RESULTS
    period = name[match.start("time") :]
    if vocabulary.period(period):
        return (period, results)
    return (results,)
