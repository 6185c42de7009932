"""The people's procuracy: cases resolved, prosecutions in time and right, zero tolerance."""

from covenant_rules.plugin import Amount, Points, percent_of
from covenant_rules_courts import _released_lines, sources
from covenant_rules_courts.base import (
    Count,
    CountedIn,
    Missed,
    PercentagePoints,
    Share,
    ShareTarget,
    Step,
    Value,
    courts,
    fallen,
    passed,
    reached,
)
from covenant_rules_courts.measures import CASES

cases = courts.measure(
    "cases",
    CASES,
    vi="Số vụ án Viện kiểm sát thụ lý",
    en="Cases accepted by the procuracy",
    merge="sum",
)
cases_resolved = courts.measure(
    "cases_resolved",
    CASES,
    vi="Số vụ án Viện kiểm sát giải quyết",
    en="Cases resolved by the procuracy",
    merge="sum",
    part_of=cases,
)
resolution_criterion = courts.criterion(
    "resolution",
    vi="Tỷ lệ giải quyết án",
    en="Cases resolved",
    source=sources.BLOC_2017,
    indicator={"figure": percent_of(cases_resolved, cases, if_zero=100), "better": "higher"},
    cases=[
        {
            "figures": {"cases_resolved": 9755, "cases": 10000},
            "with": {"target": 95, "each": 1},
            "gives": "12.55",
        }
    ],
    **_released_lines.RESOLUTION,
)

courts.measure(
    "cases_before",
    CASES,
    vi="Số vụ án Viện kiểm sát thụ lý năm trước",
    en="Cases of the procuracy the year before",
    merge="sum",
)

prosecutions = courts.measure(
    "prosecutions", CASES, vi="Số quyết định truy tố", en="Prosecutions decided", merge="sum"
)
prosecutions_in_time = courts.measure(
    "prosecutions_in_time",
    CASES,
    vi="Số quyết định truy tố đúng hạn",
    en="Prosecutions decided in time",
    merge="sum",
    part_of=prosecutions,
)
prosecution_on_time_criterion = courts.criterion(
    "prosecution_on_time",
    vi="Quyết định truy tố đúng hạn",
    en="Prosecutions in time",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(prosecutions_in_time, prosecutions, if_zero=100),
        "better": "higher",
    },
    cases=[
        {
            "figures": {"prosecutions_in_time": 94, "prosecutions": 100},
            "with": {"target": 95},
            "gives": 0,
        },
        {
            "figures": {"prosecutions_in_time": 95, "prosecutions": 100},
            "with": {"target": 95},
            "gives": 10,
        },
    ],
    **_released_lines.PROSECUTION_ON_TIME,
)

accused = courts.measure(
    "accused", CASES, vi="Số bị can bị truy tố", en="Accused charged", merge="sum"
)
accused_rightly = courts.measure(
    "accused_rightly",
    CASES,
    vi="Số bị can truy tố đúng tội",
    en="Accused charged with the right offence",
    merge="sum",
    part_of=accused,
)
right_charges_criterion = courts.criterion(
    "right_charges",
    vi="Truy tố bị can đúng tội",
    en="Right charges",
    source=sources.BLOC_2017,
    indicator={"figure": percent_of(accused_rightly, accused, if_zero=100), "better": "higher"},
    cases=[
        {
            "figures": {"accused_rightly": 100, "accused": 100},
            "with": {"target": 95, "each": 1},
            "gives": 15,
        }
    ],
    **_released_lines.RIGHT_CHARGES,
)

overdue = courts.measure(
    "overdue",
    CASES,
    vi="Số vụ án, vụ việc quá thời hạn giải quyết",
    en="Cases past their time limit",
    merge="sum",
)
no_overdue_criterion = courts.criterion(
    "no_overdue",
    vi="Không có vụ án quá thời hạn giải quyết",
    en="No case overdue",
    source=sources.NAM_DINH_2023,
    indicator={"figure": overdue, "better": "lower", "target": 0},
    cases=[{"figures": {"overdue": 0}, "gives": 10}, {"figures": {"overdue": 1}, "gives": 0}],
    **_released_lines.NO_OVERDUE,
)


@courts.rule(
    vi="Tỷ lệ giải quyết án của Viện kiểm sát",
    en="Share of cases resolved by the procuracy",
    better="higher",
)
def resolution(resolved: Share, /, *, target: ShareTarget, below: Missed, points: Points) -> Points:
    """Give the standard where the share of cases resolved reaches the target; both in per cent.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "đã giải quyết đạt 97,55% vụ, vượt 2,55%"; so the target
    is 95.
    """
    return points * reached(resolved, target, below)


@courts.rule(
    vi="Vượt chỉ tiêu giải quyết án của Viện kiểm sát",
    en="Target for cases resolved passed, in percentage points",
    better="higher",
)
def resolution_excess(
    resolved: Share, /, *, target: ShareTarget, per: PercentagePoints, each: Value
) -> Amount:
    """Give *each* for every *per* percentage points above the target, parts of a step too.

    "Vượt" is read in percentage points: 97,55 - 2,55 gives the round target 95.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "đạt 97,55% vụ, vượt 2,55% so chỉ tiêu đăng ký thi đua".
    """
    return each * passed(resolved, target) / per


@courts.rule(vi="Quyết định truy tố đúng hạn", en="Prosecutions decided in time", better="higher")
def prosecution_on_time(
    in_time: Share, /, *, target: ShareTarget, below: Missed, points: Points
) -> Points:
    """Give the standard where the share of prosecutions decided in time reaches the target; per cent.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "truy tố đúng hạn 100%, vượt 5% về số vụ"; so the target
    is 95.
    """
    return points * reached(in_time, target, below)


@courts.rule(
    vi="Vượt chỉ tiêu truy tố đúng hạn",
    en="Target for prosecutions in time passed, in percentage points",
    better="higher",
)
def prosecution_on_time_excess(
    in_time: Share, /, *, target: ShareTarget, per: PercentagePoints, each: Value
) -> Amount:
    """Give *each* for every *per* percentage points above the target, parts of a step too.

    "Vượt" is read in percentage points: 100 - 5 = 95.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "truy tố đúng hạn 100%, vượt 5% về số vụ".
    """
    return each * passed(in_time, target) / per


@courts.rule(vi="Truy tố bị can đúng tội", en="Accused charged rightly", better="higher")
def right_charges(right: Share, /, *, target: ShareTarget, below: Missed, points: Points) -> Points:
    """Give the standard where the share of accused charged with the right offence reaches the target.

    Both in per cent of the accused.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "100% bị can đúng tội, vượt 5%"; so the target is 95.
    """
    return points * reached(right, target, below)


@courts.rule(
    vi="Vượt chỉ tiêu truy tố bị can đúng tội",
    en="Target for right charges passed, in percentage points",
    better="higher",
)
def right_charges_excess(
    right: Share, /, *, target: ShareTarget, per: PercentagePoints, each: Value
) -> Amount:
    """Give *each* for every *per* percentage points above the target, parts of a step too.

    "Vượt" is read in percentage points: 100 - 5 = 95.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "100% bị can đúng tội, vượt 5% so chỉ tiêu đăng ký".
    """
    return each * passed(right, target) / per


@courts.rule(
    vi="Số án thụ lý giảm so với năm trước",
    en="Fewer criminal cases accepted than the year before",
    better="lower",
)
def intake_drop(
    now: Count, before: Count, /, *, counted_in: CountedIn, per: Step, each: Value
) -> Amount:
    """Give *each* for every *per* cases, or per cent of the year before, accepted fewer than then.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "số án Viện Kiểm sát 2 cấp đã thụ lý giảm 54 vụ so 2016";
    neither of the two numbers is printed.
    """
    return each * fallen(now, before, counted_in) / per


@courts.rule(
    vi="Không có vụ án, vụ việc quá thời hạn giải quyết", en="No case overdue", better="lower"
)
def no_overdue(overdue: Count, /, *, points: Points) -> Points:
    """Give the standard where no case is past its time limit, and nothing from the first one on.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "không có vụ án, vụ việc nào quá thời hạn giải quyết".
    """
    if overdue == 0:
        return points
    return 0


@courts.rule(
    vi="Không có vụ án, bị can phải đình chỉ do không phạm tội",
    en="No case or accused stayed for innocence",
    better="lower",
)
def no_stay(stayed: Count, /, *, points: Points) -> Points:
    """Give the standard where no case or accused was stayed for innocence, else nothing.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "không có vụ án, bị can nào phải đình chỉ do không phạm tội".
    """
    if stayed == 0:
        return points
    return 0


@courts.rule(vi="Không có bị cáo Tòa án tuyên không phạm tội", en="No acquittal", better="lower")
def no_acquittal(acquitted: Count, /, *, points: Points) -> Points:
    """Give the standard where no defendant was acquitted, and nothing from the first one on.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "không có bị cáo nào Tòa án tuyên không phạm tội".
    """
    if acquitted == 0:
        return points
    return 0


stayed = courts.measure(
    "stayed",
    CASES,
    vi="Số vụ án, bị can đình chỉ do không phạm tội",
    en="Cases or accused stayed for innocence",
    merge="sum",
)
acquitted = courts.measure(
    "acquitted",
    CASES,
    vi="Số bị cáo Tòa án tuyên không phạm tội",
    en="Defendants acquitted",
    merge="sum",
)
no_innocent_prosecuted = courts.criterion(
    "no_innocent_prosecuted",
    vi="Không đình chỉ, không tuyên do không phạm tội",
    en="No innocent prosecuted",
    source=sources.NAM_DINH_2023,
    combine="mean",
    lines=[
        {"award": no_stay, "from": {"stayed": stayed}},
        {"award": no_acquittal, "from": {"acquitted": acquitted}},
    ],
    cases=[{"figures": {"stayed": 1, "acquitted": 0}, "gives": 5}],
)
