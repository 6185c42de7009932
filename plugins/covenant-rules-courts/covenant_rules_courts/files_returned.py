"""Files returned for more investigation (trả hồ sơ để điều tra bổ sung).

The circular says how the rate is counted. It sets no ceiling, so the covenant gives one.
"""

from datetime import date

from covenant_rules.plugin import Citation, Measure, percent_of
from covenant_rules_courts.base import courts
from covenant_rules_courts.measures import CASES

COUNTING = {
    "vi": "Chỉ tính lần trả có căn cứ; một vụ án trả nhiều lần tính là một vụ (điểm c, d khoản 3 Điều 14).",
    "en": "Only grounded returns count, and each case once (Article 14.3 c, d).",
}


def _circular(article: str) -> Citation:
    instrument = "Thông tư liên tịch 02/2017/TTLT-VKSNDTC-TANDTC-BCA-BQP"
    return Citation(
        instrument,
        article,
        read="text",
        since=date(2018, 2, 6),
        copied=date(2025, 2, 28),
        binds={
            "vi": "cơ quan điều tra, viện kiểm sát và tòa án",
            "en": "investigating bodies, procuracies and courts",
        },
        fixes={
            "vi": "cách tính tỷ lệ, không quy định chỉ tiêu",
            "en": "how the rate is calculated, and no target",
        },
    )


def _count(name: str, vi: str, en: str) -> Measure:
    return courts.measure(name, CASES, vi=vi, en=en, merge="sum")


_procuracy_returned = _count(
    "procuracy_returned",
    "Số vụ Viện kiểm sát trả hồ sơ có căn cứ",
    "Cases that the procuracy returned with grounds",
)
_concluded_old = _count(
    "concluded_old",
    "Số vụ đề nghị truy tố cũ chưa giải quyết",
    "Old cases proposed for prosecution",
)
_concluded_new = _count(
    "concluded_new", "Số vụ đề nghị truy tố mới", "New cases proposed for prosecution"
)
_NINE_OF_150 = {"procuracy_returned": 9, "concluded_old": 10, "concluded_new": 140}
returned_by_procuracy = courts.criterion(
    "returned_by_procuracy",
    vi="Tỷ lệ Viện kiểm sát trả hồ sơ để điều tra bổ sung",
    en="Files returned by the procuracy",
    source=_circular("điểm a khoản 3 Điều 14"),
    indicator={
        "figure": percent_of(
            _procuracy_returned, {"sum": {_concluded_old: 1, _concluded_new: 1}}, if_zero=0
        ),
        "better": "lower",
    },
    reading=COUNTING,
    cases=[
        {
            "says": "là 6% (9 vụ/150 vụ x 100%)",
            "figures": _NINE_OF_150,
            "with": {"target": 6},
            "gives": 10,
        },
        {"figures": _NINE_OF_150, "with": {"target": "5.99"}, "gives": 0},
    ],
)

_court_returned = _count(
    "court_returned",
    "Số vụ Tòa án trả hồ sơ có căn cứ",
    "Cases that the court returned with grounds",
)
_prosecuted_old = _count(
    "prosecuted_old", "Số vụ truy tố cũ chưa giải quyết", "Old cases prosecuted"
)
_prosecuted_new = _count("prosecuted_new", "Số vụ truy tố mới", "New cases prosecuted")
_FIVE_OF_100 = {"court_returned": 5, "prosecuted_old": 10, "prosecuted_new": 90}
returned_by_court = courts.criterion(
    "returned_by_court",
    vi="Tỷ lệ Tòa án trả hồ sơ để điều tra bổ sung",
    en="Files returned by the court",
    source=_circular("điểm b khoản 3 Điều 14"),
    indicator={
        "figure": percent_of(
            _court_returned, {"sum": {_prosecuted_old: 1, _prosecuted_new: 1}}, if_zero=0
        ),
        "better": "lower",
    },
    reading=COUNTING,
    cases=[
        {
            "says": "là 5% (5 vụ/100 vụ x 100%)",
            "figures": _FIVE_OF_100,
            "with": {"target": 5},
            "gives": 10,
        },
        {"figures": _FIVE_OF_100, "with": {"target": "4.99"}, "gives": 0},
    ],
)
