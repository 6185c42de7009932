"""The nine indicators of one-stop offices (Bộ phận Một cửa), each of 0 to 2 points, and their classes."""

from datetime import date
from typing import Annotated, Literal

from covenant_rules.plugin import Amount, Citation, Measure, Number, Quantity, Ready, ratio, rounded
from covenant_rules_oversight.sector import Count, YesNo, oversight

FILES = Quantity("count", low=0, high=10_000_000)
YES_NO = Quantity("yes_no", low=0, high=1)
MOST = 2  # points of an indicator
MEAN = Quantity("points", low=0, high=MOST, decimals=1)


def _circular(article: str) -> Citation:
    return Citation(
        "Thông tư 01/2018/TT-VPCP",
        article,
        read="text",
        since=date(2019, 1, 6),
        copied=date(2025, 2, 28),
        binds={
            "vi": "cơ quan giải quyết thủ tục hành chính",
            "en": "bodies that handle administrative procedures",
        },
        successor=Citation("Thông tư 03/2025/TT-VPCP ngày 15/09/2025", read="quotation"),
    )


def _count(name: str, vi: str, en: str, part_of: Measure | tuple[()] = ()) -> Measure:
    return oversight.measure(f"one_stop_{name}", FILES, vi=vi, en=en, merge="sum", part_of=part_of)


@oversight.rule(
    vi="Điểm trung bình của các hồ sơ",
    en="Mean points of the files",
    terms={
        "vi": "điểm trung bình của các hồ sơ được 2, 1 và 0 điểm, làm tròn đến một chữ số thập phân",
        "en": "the mean over the files with 2, 1 and 0 points, rounded to one decimal",
    },
)
def mean_of_files(two: Count, one: Count, zero: Count, /) -> Annotated[Number, MEAN]:
    """Return the mean points of the files, rounded half up to one decimal; 0 where there is no file."""
    mean = ratio(2 * two + one, two + one + zero, if_zero=0)
    return rounded(min(mean, Number(MOST)), 1, "half_up")


def _by_file(number: int, *, vi: str, en: str) -> Ready:
    """Declare an indicator that is scored file by file."""
    counts = {
        name: _count(
            f"{number}_{name}",
            f"Chỉ số {number}: số hồ sơ đạt {points} điểm",
            f"Indicator {number}: files with {points} of 2 points",
        )
        for name, points in (("two", 2), ("one", 1), ("zero", 0))
    }
    mean = oversight.measure(
        f"one_stop_{number}_mean",
        MEAN,
        vi=f"Điểm trung bình của các hồ sơ theo chỉ số {number}",
        en=f"Mean points of the files for indicator {number}",
        rule=mean_of_files,
        from_=counts,
    )
    return oversight.criterion(
        f"one_stop_{number}",
        vi=vi,
        en=en,
        source=_circular(f"khoản {number} Điều 13, điểm a khoản 2 Điều 15"),
        points=MOST,
        lines=[
            {"award": "core.scaled", "with": {"worst": 0, "best": MOST}, "from": {"actual": mean}}
        ],
        cases=[
            {"figures": {counts["two"]: 10, counts["one"]: 9, counts["zero"]: 1}, "gives": "1.5"}
        ],  # 29/20
    )


def _by_level(number: int, levels: tuple[str, str, str], *, vi: str, en: str) -> Ready:
    """Declare an indicator whose *levels* give 0, 1 and 2 points."""
    level = oversight.measure(
        f"one_stop_{number}_level", Quantity("level", low=0, high=MOST, names=levels), vi=vi, en=en
    )
    table = {name: points for points, name in enumerate(levels)}
    return oversight.criterion(
        f"one_stop_{number}",
        vi=vi,
        en=en,
        source=_circular(f"khoản {number} Điều 13"),
        points=MOST,
        lines=[{"award": "core.levels", "with": {"levels": table}, "from": {"level": level}}],
        cases=[{"figures": {level: levels[1]}, "gives": 1}],
    )


total_time = _by_file(1, vi="Tổng thời gian giải quyết thủ tục", en="Total time of a procedure")
time_of_each_office = _by_file(
    2, vi="Thời gian thực hiện của từng cơ quan", en="Time taken by each office"
)
contacts = _by_file(
    3, vi="Số lần phải liên hệ để hoàn thiện hồ sơ", en="Contacts needed to complete a file"
)
offices = _by_file(
    4, vi="Số cơ quan phải liên hệ để hoàn thiện hồ sơ", en="Offices contacted to complete a file"
)
organisation = _by_level(
    5,
    ("chưa tiếp nhận đủ", "tiếp nhận và trả kết quả đủ", "giải quyết tại chỗ đạt tỷ lệ quy định"),
    vi="Tiếp nhận, giải quyết, trả kết quả tại Bộ phận Một cửa",
    en="Procedures handled at the one-stop office",
)
publication = _by_level(
    6,
    ("chưa công khai đúng", "niêm yết hoặc điện tử", "cả niêm yết và điện tử"),
    vi="Công khai các thủ tục hành chính",
    en="Procedures published",
)
attitude = _by_file(7, vi="Thái độ của cán bộ, công chức, viên chức", en="Attitude of the staff")


@oversight.rule(
    vi="Xử lý phản ánh, kiến nghị",
    en="Petitions dealt with",
    terms={
        "vi": "2 điểm khi xử lý đúng hạn 100 % phản ánh, kiến nghị; 1 điểm khi từ 90 %; 0 điểm khi dưới 90 % hoặc "
        "có vụ việc kéo dài",
        "en": "2 points where 100 % of the petitions were dealt with in time; 1 point from 90 %; 0 points under 90 "
        "%, or where one drags on",
    },
)
def petitions_in_time(received: Count, in_time: Count, dragging: Count, /) -> Amount:
    """Give 2 points where all petitions were dealt with in time, 1 from 90 %; nothing if one drags on."""
    if dragging > 0:
        return Number(0)
    share = 100 * ratio(in_time, received, if_zero=1)
    if share >= 100:  # noqa: PLR2004
        return Number(2)
    if share >= 90:  # noqa: PLR2004
        return Number(1)
    return Number(0)


_received = _count("petitions", "Số phản ánh, kiến nghị đã nhận", "Petitions received")
_in_time = _count(
    "petitions_in_time",
    "Số phản ánh, kiến nghị xử lý đúng hạn",
    "Petitions dealt with in time",
    _received,
)
_dragging = _count("petitions_dragging", "Số phản ánh, kiến nghị kéo dài", "Petitions that drag on")

petitions = oversight.criterion(
    "one_stop_8",
    vi="Tiếp thu, giải trình phản ánh, kiến nghị",
    en="Petitions answered",
    source=_circular("khoản 8 Điều 13"),
    points=MOST,
    lines=[
        {
            "award": petitions_in_time,
            "from": {"received": _received, "in_time": _in_time, "dragging": _dragging},
        }
    ],
    cases=[
        {"figures": {_received: 0, _in_time: 0, _dragging: 0}, "gives": 2},
        {"figures": {_received: 20, _in_time: 18, _dragging: 0}, "gives": 1},
        {"figures": {_received: 20, _in_time: 17, _dragging: 0}, "gives": 0},
        {"figures": {_received: 20, _in_time: 19, _dragging: 1}, "gives": 0},
    ],
)


@oversight.rule(vi="Cung cấp dịch vụ công trực tuyến", en="Online public services")
def online_services(
    eligible: Count,
    offered: Count,
    files: Count,
    online: Count,
    any_late: YesNo,
    /,
    *,
    gap: Literal["one", "zero"],
) -> Amount:
    """Give 2 points for 20 % of procedures and 30 % of files online, 1 for 15 to under 30 % of files.

    One late online file costs both. With 30 % of files but under 20 % of procedures no level of the text fits:
    *gap* says what that gives.
    """
    files_online = 100 * ratio(online, files, if_zero=0)
    if any_late or offered == 0 or files_online < 15:  # noqa: PLR2004
        return Number(0)
    if files_online < 30:  # noqa: PLR2004
        return Number(1)
    if 100 * ratio(offered, eligible, if_zero=1) >= 20:  # noqa: PLR2004
        return Number(2)
    return Number(1 if gap == "one" else 0)


_eligible = _count(
    "eligible",
    "Số thủ tục đáp ứng yêu cầu triển khai trực tuyến",
    "Procedures fit to be offered online",
)
_files = _count("files", "Tổng số hồ sơ thủ tục hành chính", "All files of procedures")
_ONLINE = {
    "eligible": _eligible,
    "offered": _count(
        "offered",
        "Số thủ tục đã cung cấp trực tuyến mức độ 3, 4",
        "Procedures offered online at level 3 or 4",
        _eligible,
    ),
    "files": _files,
    "online": _count("online", "Số hồ sơ trực tuyến", "Files submitted online", _files),
    "any_late": oversight.measure(
        "one_stop_online_late",
        YES_NO,
        vi="Có hồ sơ trực tuyến quá hạn hoặc không được giải quyết",
        en="An online file was late or left unsettled",
    ),
}


def _of_100(offered: int, online: int, *, late: bool = False) -> dict[Measure, int]:
    return dict(zip(_ONLINE.values(), (100, offered, 100, online, late), strict=True))


online = oversight.criterion(
    "one_stop_9",
    vi="Tiến độ và chất lượng dịch vụ công trực tuyến",
    en="Progress and quality of online services",
    source=_circular("khoản 9 Điều 13"),
    points=MOST,
    lines=[{"award": online_services, "with": {"gap": "$gap"}, "from": _ONLINE}],
    defaults={"gap": "one"},
    reading={
        "vi": "Từ 30 % hồ sơ mà dưới 20 % thủ tục trực tuyến không thuộc mức nào: "
        "tính 1 điểm, trừ khi giao ước chọn `gap: zero`.",
        "en": "30 % of files with under 20 % of procedures online fits no level: "
        "it gives 1 point, unless the covenant chooses `gap: zero`.",
    },
    cases=[
        {"figures": _of_100(20, 30), "gives": 2},
        {"figures": _of_100(20, 30, late=True), "gives": 0},
        {"figures": _of_100(5, 15), "gives": 1},
        {"figures": _of_100(50, 14), "gives": 0},
        {"figures": _of_100(19, 30), "gives": 1},
        {"figures": _of_100(19, 30), "with": {"gap": "zero"}, "gives": 0},
    ],
)

INDICATORS = (
    total_time,
    time_of_each_office,
    contacts,
    offices,
    organisation,
    publication,
    attitude,
    petitions,
    online,
)
CLASSES = (
    ("xuat-sac", "Xuất sắc", "Excellent", ">= 15"),
    ("tot", "Tốt", "Good", "12 ..< 15"),
    ("kha", "Khá", "Fair", "9 ..< 12"),
    ("trung-binh", "Trung bình", "Average", "6 ..< 9"),
    ("yeu", "Yếu", "Weak", "< 6"),
)
TITLE = {
    "vi": "Đánh giá việc giải quyết thủ tục hành chính",
    "en": "Assessment of a one-stop office",
}

one_stop = oversight.scorecard(
    "one_stop",
    vi=TITLE["vi"],
    en=TITLE["en"],
    source=_circular("Điều 13 đến Điều 15"),
    covenant={
        "covenant": "mot-cua",
        "edition": "2019",
        "title": TITLE,
        "source": "Thông tư 01/2018/TT-VPCP",
        "rounding": {"decimals": 1, "mode": "half_up", "at": "criterion"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [
            {
                "id": "1",
                "title": {"vi": "Các chỉ số", "en": "Indicators"},
                "points": MOST * len(INDICATORS),
                # Article 15.4 b leaves out an indicator of which too little is known.
                "criteria": [
                    {"id": f"1.{number}", "use": ready, "points": MOST, "not_applicable": "drop"}
                    for number, ready in enumerate(INDICATORS, start=1)
                ],
            }
        ],
    },
    awards={
        "covenant": "mot-cua",
        "compare": "rounded",
        "source": str(_circular("điểm b khoản 3 Điều 15")),
        "classes": [
            {"id": name, "title": {"vi": vi, "en": en}, "points": points}
            for name, vi, en, points in CLASSES
        ],
    },
)
