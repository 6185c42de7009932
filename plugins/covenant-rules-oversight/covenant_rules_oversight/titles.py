"""What Law 06/2022 asks of a collective for its flags, titles and certificates. It sets no quota.

The law was read as it stood before the amendment of October 2026.
"""

from datetime import date
from typing import Annotated, Any

from covenant_rules.plugin import Citation, Measure, Number, Quantity
from covenant_rules_oversight.sector import Count, oversight

YES_NO = Quantity("yes_no", low=0, high=1)
PEOPLE = Quantity("count", low=0, high=1_000_000)
YEARS = Quantity("count", low=0, high=100)
PERCENT = Quantity("percent", low=0, high=100, decimals=None)
TASKS = ("không hoàn thành", "hoàn thành", "hoàn thành tốt", "hoàn thành xuất sắc")
GOOD, EXCELLENT = 2, 3


def _law(article: str) -> Citation:
    instrument = "Luật 06/2022/QH15 (bản trước sửa đổi tháng 10/2026)"
    return Citation(
        instrument,
        article,
        read="text",
        since=date(2024, 1, 1),
        until=date(2026, 9, 30),
        binds={
            "vi": "mọi tập thể được xét danh hiệu thi đua, khen thưởng",
            "en": "every collective that is considered for a title or an award",
        },
        successor=Citation("Luật 06/2026", read="press", since=date(2026, 10, 1)),
    )


def _answer(name: str, vi: str, en: str) -> Measure:
    return oversight.measure(name, YES_NO, vi=vi, en=en)


def _people(name: str, vi: str, en: str, part_of: Measure | tuple[()] = ()) -> Measure:
    return oversight.measure(name, PEOPLE, vi=vi, en=en, merge="sum", part_of=part_of)


def _is(figure: Measure, band: object = 1) -> dict[str, Any]:
    return {"measure": {"of": figure, "is": band}}


@oversight.rule(vi="Tỷ lệ trong số thành viên", en="Share of the members")
def share_of_members(some: Count, members: Count, /) -> Annotated[Number, PERCENT]:
    """Return how many per cent of the members these are; 0 where there is no member."""
    if members == 0:
        return Number(0)
    return min(100 * (some / members), Number(100))


def _share(some: Measure, *, vi: str, en: str) -> Measure:
    name = f"{some.id.removeprefix('oversight.')}_share"
    return oversight.measure(
        name, PERCENT, vi=vi, en=en, rule=share_of_members, from_={"some": some, "members": members}
    )


tasks = oversight.measure(
    "tasks_class",
    Quantity("level", low=0, high=3, names=TASKS),
    vi="Mức hoàn thành nhiệm vụ của tập thể",
    en="How well the collective did its tasks",
)
emulating = _answer(
    "emulating",
    "Tham gia phong trào thi đua thường xuyên, thiết thực, hiệu quả",
    "Takes a regular and effective part in emulation",
)
united = _answer(
    "united",
    "Nội bộ đoàn kết, chấp hành tốt chủ trương, pháp luật",
    "United, and keeps to policy and law",
)
exceeded = _answer(
    "targets_exceeded",
    "Hoàn thành vượt các chỉ tiêu thi đua và nhiệm vụ; tiêu biểu xuất sắc",
    "Exceeded its targets and tasks, and is outstanding",
)
clean = _answer(
    "clean_and_strong",
    "Đảng, đoàn thể trong sạch, vững mạnh; tiết kiệm, chống tham nhũng, tiêu cực",
    "Clean and strong organisations; thrifty, and against corruption",
)
members = _people("members", "Số cá nhân trong tập thể", "People in the collective")
completing = _people(
    "members_completing",
    "Số cá nhân hoàn thành nhiệm vụ",
    "People who completed their tasks",
    members,
)
advanced = _people(
    "members_advanced",
    "Số cá nhân đạt Lao động tiên tiến, Chiến sĩ tiên tiến",
    "People with the title of advanced worker or soldier",
    members,
)
fighters = _people(
    "members_fighters", "Số Chiến sĩ thi đua cơ sở", "Grassroots emulation fighters", members
)
warned = _people(
    "members_warned", "Số cá nhân bị kỷ luật từ cảnh cáo trở lên", "People given a warning or worse"
)
completing_share = _share(
    completing, vi="Tỷ lệ cá nhân hoàn thành nhiệm vụ", en="Share who completed their tasks"
)
advanced_share = _share(advanced, vi="Tỷ lệ cá nhân tiên tiến", en="Share of advanced people")

_LEADER = {exceeded: True, united: True, clean: True}
_FLAG = [{"rank": 1}, _is(exceeded), _is(united), _is(clean)]
_FLAG_CASES = [
    {"figures": _LEADER, "gives": True},
    {"figures": {**_LEADER, exceeded: False}, "gives": False},
]

flag = oversight.condition(
    "flag",
    vi="Tiêu chuẩn cờ thi đua của Bộ, ban, ngành, tỉnh",
    en="Fit for a ministry's or province's flag",
    source=_law("khoản 1 Điều 26"),
    when=_FLAG,
    cases=_FLAG_CASES,
)
government_flag = oversight.condition(
    "government_flag",
    vi="Tiêu chuẩn Cờ thi đua của Chính phủ, trong số tập thể dẫn đầu cụm, khối",
    en="Fit for the Government's flag, among the leaders of blocs",
    source=_law("khoản 1 Điều 25"),
    when=_FLAG,
    reading={
        "vi": "Việc chọn tập thể tiêu biểu trong số dẫn đầu do hội đồng quyết định.",
        "en": "The council chooses among the leaders.",
    },
    cases=_FLAG_CASES,
)

_COLLECTIVE = {tasks: TASKS[EXCELLENT], emulating: True, united: True, members: 20, advanced: 14}
_BEST = {**_COLLECTIVE, completing: 20, fighters: 1}

excellent_collective = oversight.condition(
    "excellent_collective",
    vi="Tiêu chuẩn Tập thể lao động xuất sắc, Đơn vị quyết thắng",
    en="Fit to be an excellent collective or a Quyết thắng unit",
    source=_law("Điều 27"),
    when=[
        _is(tasks, EXCELLENT),
        _is(emulating),
        _is(completing_share, ">= 100"),
        _is(advanced_share, ">= 70"),
        _is(fighters, ">= 1"),
        _is(united),
    ],
    cases=[
        {"figures": _BEST, "gives": True},
        {"figures": {**_BEST, completing: 19}, "gives": False},
        {"figures": {**_BEST, advanced: 13}, "gives": False},
        {"figures": {**_BEST, fighters: 0}, "gives": False},
        {"figures": {**_BEST, tasks: TASKS[GOOD]}, "gives": False},
    ],
)
advanced_collective = oversight.condition(
    "advanced_collective",
    vi="Tiêu chuẩn Tập thể lao động tiên tiến, Đơn vị tiên tiến",
    en="Fit to be an advanced collective or unit",
    source=_law("Điều 28"),
    when=[
        _is(tasks, f">= {GOOD}"),
        _is(emulating),
        _is(advanced_share, ">= 70"),
        _is(warned, 0),
        _is(united),
    ],
    cases=[
        {"figures": {**_COLLECTIVE, tasks: TASKS[GOOD], warned: 0}, "gives": True},
        {"figures": {**_COLLECTIVE, warned: 1}, "gives": False},
        {"figures": {**_COLLECTIVE, advanced: 13, warned: 0}, "gives": False},
    ],
)

years_excellent = oversight.measure(
    "years_excellent",
    YEARS,
    vi="Số năm liên tục hoàn thành xuất sắc nhiệm vụ hoặc đạt danh hiệu xuất sắc",
    en="Years running of excellent work or an excellent title",
)
well_run = _answer(
    "well_run",
    "Thực hiện tốt dân chủ, thi đua, chăm lo đời sống, tiết kiệm, chống tham nhũng",
    "Does well in democracy, emulation, welfare, thrift and against corruption",
)
certificate = oversight.condition(
    "certificate_for_two_years",
    vi="Bằng khen của Bộ, ban, ngành, tỉnh cho hai năm liên tục xuất sắc",
    en="A ministry's or province's certificate for two excellent years running",
    source=_law("điểm d khoản 3 Điều 74"),
    when=[_is(united), _is(years_excellent, ">= 2"), _is(well_run)],
    cases=[
        {"figures": {united: True, years_excellent: 2, well_run: True}, "gives": True},
        {"figures": {united: True, years_excellent: 1, well_run: True}, "gives": False},
    ],
)

years_since = oversight.measure(
    "years_since_certificate",
    YEARS,
    vi="Số năm liên tục xuất sắc sau khi được bằng khen của Bộ, ban, ngành, tỉnh",
    en="Excellent years running since a ministry's or province's certificate",
)
flags_since = oversight.measure(
    "flags_since_certificate",
    YEARS,
    vi="Số cờ thi đua của Bộ, ban, ngành, tỉnh trong những năm đó",
    en="Flags of a ministry or province in those years",
)
certificates_since = oversight.measure(
    "certificates_since_certificate",
    YEARS,
    vi="Số bằng khen của Bộ, ban, ngành, tỉnh trong những năm đó",
    en="Certificates of a ministry or province in those years",
)
_FIVE_YEARS = {united: True, years_since: 5, flags_since: 0}
prime_ministers_certificate = oversight.condition(
    "certificate_for_five_years",
    vi="Bằng khen của Thủ tướng cho năm năm liên tục xuất sắc",
    en="The Prime Minister's certificate for five excellent years running",
    source=_law("điểm e khoản 4 Điều 73"),
    when=[
        _is(united),
        _is(years_since, ">= 5"),
        {"any": [_is(flags_since, ">= 1"), _is(certificates_since, ">= 2")]},
    ],
    cases=[
        {"figures": {**_FIVE_YEARS, certificates_since: 2}, "gives": True},
        {"figures": {**_FIVE_YEARS, certificates_since: 1}, "gives": False},
    ],
)
