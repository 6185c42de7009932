"""Civil enforcement (Thi hành án dân sự): decisions in time, judgments enforced, money recovered."""

from covenant_rules.plugin import Points, percent_of
from covenant_rules_courts import _released_lines, sources
from covenant_rules_courts.base import Missed, Money, Share, ShareTarget, courts, reached, share
from covenant_rules_courts.measures import CASES, DONG

judgments = courts.measure(
    "judgments",
    CASES,
    vi="Số bản án, quyết định phải thi hành",
    en="Judgments to enforce",
    merge="sum",
)
decided_in_time = courts.measure(
    "decided_in_time",
    CASES,
    vi="Số bản án được ra quyết định thi hành đúng hạn",
    en="Enforcement decided in time",
    merge="sum",
    part_of=judgments,
)
enforcement_in_time_criterion = courts.criterion(
    "enforcement_in_time",
    vi="Ra quyết định thi hành án đúng thời hạn",
    en="Enforcement decided in time",
    source=sources.NAM_DINH_2023,
    indicator={"figure": percent_of(decided_in_time, judgments, if_zero=100), "better": "higher"},
    cases=[
        {"figures": {"decided_in_time": 50, "judgments": 50}, "with": {"target": 100}, "gives": 10}
    ],
    **_released_lines.ENFORCEMENT_IN_TIME,
)

enforced = courts.measure(
    "enforced",
    CASES,
    vi="Số bản án đã tổ chức thi hành đúng hạn",
    en="Judgments enforced in time",
    merge="sum",
    part_of=judgments,
)
judgments_enforced_criterion = courts.criterion(
    "judgments_enforced",
    vi="Tổ chức thi hành án đúng thời hạn",
    en="Judgments enforced in time",
    source=sources.NAM_DINH_2023,
    indicator={"figure": percent_of(enforced, judgments, if_zero=100), "better": "higher"},
    cases=[
        {
            "figures": {"enforced": 45, "judgments": 50},
            "with": {"target": 100, "below": "proportion"},
            "gives": 9,
        }
    ],
    **_released_lines.JUDGMENTS_ENFORCED,
)

money_due = courts.measure(
    "money_due", DONG, vi="Số tiền phải thi hành", en="Money due", merge="sum"
)
recovered_money = courts.measure(
    "money_recovered",
    DONG,
    vi="Số tiền đã thi hành",
    en="Money that was recovered",
    merge="sum",
    part_of=money_due,
)
ALL_MONEY = {
    "vi": "Tính trên toàn bộ số tiền phải thi hành. Chỉ tiêu của ngành chỉ tính trên số có điều kiện thi hành. "
    "Chỉ số này do thư viện đặt ra; bài báo không nói đến tiền.",
    "en": "The base is all money due. Official targets count only the money that can be enforced. "
    "This indicator is the library's own; the article does not mention money.",
}
money_recovered_criterion = courts.criterion(
    "money_recovered",
    vi="Tỷ lệ thi hành án về tiền",
    en="Money recovered",
    source=sources.NAM_DINH_2023,
    indicator={"figure": percent_of(recovered_money, money_due, if_zero=100), "better": "higher"},
    reading=ALL_MONEY,
    cases=[
        {
            "figures": {"money_recovered": 150, "money_due": 686},
            "with": {"target": 20},
            "gives": 10,
        },
        {
            "figures": {"money_recovered": 150, "money_due": 686},
            "with": {"target": "51.9"},
            "gives": 0,
        },
    ],
    **_released_lines.MONEY_RECOVERED,
)


@courts.rule(
    vi="Ra quyết định thi hành án đúng thời hạn, đúng pháp luật",
    en="Enforcement decided in time and by law",
    better="higher",
)
def enforcement_in_time(
    in_time: Share, /, *, target: ShareTarget, below: Missed, points: Points
) -> Points:
    """Give the standard where the share of judgments with a decision in time reaches the target.

    Both in per cent of the judgments in force, so at a target of 100 it cannot be passed.
    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "đã ra quyết định về thi hành án … đúng thời hạn, đúng pháp
    luật đối với 100% các bản án, quyết định".
    """
    return points * reached(in_time, target, below)


@courts.rule(
    vi="Tổ chức thi hành bản án, quyết định đã có hiệu lực",
    en="Judgments in force enforced",
    better="higher",
)
def judgments_enforced(
    enforced: Share, /, *, target: ShareTarget, below: Missed, points: Points
) -> Points:
    """Give the standard where the share of judgments enforced in time reaches the target; per cent.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "tổ chức thi hành án đúng thời hạn, đúng pháp luật đối với
    100% các bản án, quyết định về dân sự đã có hiệu lực pháp luật".
    """
    return points * reached(enforced, target, below)


@courts.rule(vi="Tỷ lệ thi hành án về tiền", en="Share of the money due recovered", better="higher")
def money_recovered(
    recovered: Money, due: Money, /, *, target: ShareTarget, below: Missed, points: Points
) -> Points:
    """Give the standard where the share of the money due that was recovered reaches the target.

    Official targets are of the money that can be enforced (có điều kiện thi hành), not of all that is due: the
    ready criterion `money_enforced` has that base.
    Money in đồng; the target in per cent. With nothing due the target is met.
    Source: our own addition to Thi đua Khối Nội chính Nam Định (23/02/2024), "100% các bản án, quyết định về dân sự",
    which does not mention money.
    """
    return points * reached(share(recovered, due, if_none=100), target, below)
