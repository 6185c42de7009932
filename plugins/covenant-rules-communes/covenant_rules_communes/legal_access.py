"""The standard of access to law (chuẩn tiếp cận pháp luật).

The Ministry of Justice divides the 100 points among the five criteria. Its guidance was not read, so the covenant
gives each maximum.
"""

from datetime import date
from typing import Annotated

from covenant_rules_districts.measures import FEW
from covenant_rules_districts.sector import Count

from covenant_rules.plugin import Citation, Measure, Number, Points, Quantity, minimum
from covenant_rules_communes.sector import communes

MARK = Quantity("points", low=0, high=100, decimals=2)
Mark = Annotated[Number, MARK]
LEAST_TOTAL = 80
SUBJECTS = (
    ("ban hành văn bản", "issuing documents"),
    ("tiếp cận thông tin, phổ biến pháp luật", "information and legal education"),
    ("hòa giải ở cơ sở, trợ giúp pháp lý", "conciliation and legal aid"),
    ("thực hiện dân chủ", "local democracy"),
    ("tiếp công dân, thủ tục hành chính, an ninh", "complaints, procedures and security"),
)


@communes.rule(
    vi="Đạt chuẩn tiếp cận pháp luật",
    en="The standard of access to law is met",
    terms={
        "vi": "đạt khi tổng điểm của năm tiêu chí từ 80 trở lên, mỗi tiêu chí đạt từ 50 % điểm tối đa ({most_1}; "
        "{most_2}; {most_3}; {most_4}; {most_5}), và không có người đứng đầu bị kỷ luật hoặc truy cứu trách "
        "nhiệm hình sự; thiếu một điều kiện thì 0 điểm",
        "en": "met where the five marks add up to 80 or more, each is at least 50 % of its maximum ({most_1}; "
        "{most_2}; {most_3}; {most_4}; {most_5}), and no head was disciplined or prosecuted; otherwise 0 "
        "points",
    },
)
def legal_access_met(  # noqa: PLR0913  (five marks, each with its maximum)
    mark_1: Mark,
    mark_2: Mark,
    mark_3: Mark,
    mark_4: Mark,
    mark_5: Mark,
    heads_punished: Count,
    /,
    *,
    most_1: Mark,
    most_2: Mark,
    most_3: Mark,
    most_4: Mark,
    most_5: Mark,
    points: Points,
) -> Points:
    """Give the standard for 80 points in all, half of each criterion, and no head disciplined or prosecuted.

    A mark above its maximum counts as the maximum.
    """
    marks = (mark_1, mark_2, mark_3, mark_4, mark_5)
    maxima = (most_1, most_2, most_3, most_4, most_5)
    pairs = list(zip(marks, maxima, strict=True))
    total = sum(minimum(mark, most) for mark, most in pairs)
    if (
        total >= LEAST_TOTAL
        and all(2 * mark >= most for mark, most in pairs)
        and heads_punished == 0
    ):
        return points
    return Number(0)


_MARKS = {
    f"mark_{number}": communes.measure(
        f"legal_access_{number}",
        MARK,
        vi=f"Điểm tiêu chí {number} về tiếp cận pháp luật: {vi}",
        en=f"Mark for criterion {number} of access to law: {en}",
    )
    for number, (vi, en) in enumerate(SUBJECTS, start=1)
}
_punished = communes.measure(
    "heads_punished",
    FEW,
    vi="Số người đứng đầu bị kỷ luật do vi phạm trong công vụ hoặc bị truy cứu hình sự",
    en="Heads disciplined for official conduct, or prosecuted",
    merge="sum",
)
_MAXIMA = tuple(f"most_{number}" for number in range(1, 6))


def _case(marks: tuple[int, ...], punished: int, gives: int) -> dict[str, object]:
    """Return a case in which each criterion has 20 points."""
    figures: dict[Measure, int] = dict(zip(_MARKS.values(), marks, strict=True))
    figures[_punished] = punished
    return {"figures": figures, "with": dict.fromkeys(_MAXIMA, 20), "gives": gives}


legal_access = communes.criterion(
    "legal_access",
    vi="Xã, phường đạt chuẩn tiếp cận pháp luật",
    en="The commune meets the standard of access to law",
    source=Citation(
        "Quyết định 25/2021/QĐ-TTg",
        "Điều 4",
        read="text",
        since=date(2022, 1, 1),
        copied=date(2025, 2, 28),
        binds={"vi": "xã, phường, thị trấn", "en": "communes, wards and townships"},
        fixes={"vi": "điều kiện đạt chuẩn", "en": "the conditions of the standard"},
        successor=Citation("Quyết định 27/2025/QĐ-TTg ngày 04/08/2025", read="quotation"),
    ),
    lines=[
        {
            "award": legal_access_met,
            "with": {name: f"${name}" for name in _MAXIMA},
            "from": {**_MARKS, "heads_punished": _punished},
        }
    ],
    cases=[
        _case((20, 20, 20, 10, 10), 0, gives=10),
        _case((20, 20, 19, 10, 10), 0, gives=0),
        _case((20, 20, 20, 20, 9), 0, gives=0),
        _case((20, 20, 20, 20, 20), 1, gives=0),
    ],
)
