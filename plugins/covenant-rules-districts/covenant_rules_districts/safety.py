"""Safety: traffic accidents, defence, security; and the political system of content 2."""

from typing import Annotated, Literal

from covenant_rules.plugin import Amount, Number, Points, Quantity, all_of, any_of
from covenant_rules_districts import sources
from covenant_rules_districts.measures import FEW, YES_NO
from covenant_rules_districts.sector import (
    Count,
    RateTarget,
    Value,
    YesNo,
    completion,
    districts,
    rate,
)

AtLeastOne = Annotated[Number, Quantity("count", low=1)]

districts.measure(
    "organisations_good",
    Quantity("count", low=0, high=7),
    vi="Số tổ chức chính trị - xã hội từ loại tốt",
    en="Mass organisations rated good or better",
)
party_bases_all = districts.measure(
    "party_bases_all", FEW, vi="Số tổ chức cơ sở đảng", en="Party bases", merge="sum"
)
districts.measure(
    "party_bases_strong",
    FEW,
    vi="Số cơ sở đảng trong sạch, vững mạnh",
    en="Strong party bases",
    merge="sum",
    part_of=party_bases_all,
)
districts.measure(
    "party_bases_weak",
    FEW,
    vi="Số cơ sở đảng yếu kém",
    en="Party bases that are weak",
    merge="sum",
    part_of=party_bases_all,
)
policies_received = districts.measure(
    "policies_received",
    FEW,
    vi="Số văn bản phải triển khai",
    en="Policies and laws received",
    merge="sum",
)
districts.measure(
    "policies_done_in_time",
    FEW,
    vi="Số văn bản triển khai kịp thời",
    en="Policies done in time",
    merge="sum",
    part_of=policies_received,
)


@districts.rule(
    vi="Giảm tai nạn giao thông cả 3 tiêu chí",
    en="Traffic: all three measures fell",
    better="lower",
)
def traffic(  # noqa: PLR0913  (three measures of two years)
    accidents: Count,
    deaths: Count,
    injuries: Count,
    accidents_before: Count,
    deaths_before: Count,
    injuries_before: Count,
    /,
    *,
    none_left: Literal["met", "not_met"],
    points: Points,
) -> Points:
    """Give the standard where accidents, deaths and injuries all fell on the year before, and else nothing.

    A measure that was zero and stays zero cannot fall: `none_left` says whether it counts as met.
    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "huyện Gò Quao và An Biên giảm tai nạn giao thông cả 3
    tiêu chí so năm 2016".
    """
    pairs = ((accidents, accidents_before), (deaths, deaths_before), (injuries, injuries_before))
    # `all` and `or` give the same points, but not the formula whose fingerprint records hold.
    if none_left == "met":
        all_fell = all_of(*(any_of(now < before, now == 0) for now, before in pairs))
    else:
        all_fell = all(now < before for now, before in pairs)
    if all_fell:
        return points
    return 0


@districts.rule(vi="Số tai nạn giảm được", en="Fewer of a traffic measure", better="lower")
def traffic_fewer(now: Count, before: Count, /, *, each: Value) -> Amount:
    """Give *each* for every accident, death or injury fewer than before; a difference, not a per cent.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "101 vụ (giảm 10 vụ), … bị thương 65 người, (giảm 12 người)".
    """
    return each * max(before - now, Number(0))


@districts.rule(vi="Số tai nạn tăng thêm", en="More of a traffic measure")
def traffic_more(now: Count, before: Count, /, *, each: Value) -> Amount:
    """Give *each*, to be used as a penalty, for every accident, death or injury more than before.

    Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), "làm chết 73 người (tăng 14 người)".
    """
    return each * max(now - before, Number(0))


@districts.rule(vi="Bảo đảm công tác quốc phòng", en="Defence ensured", better="higher")
def defence(ensured: YesNo, /, *, points: Points) -> Points:
    """Give the standard where defence was ensured, and else nothing.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "công tác quốc phòng, an ninh trong Cụm được đảm bảo".
    """
    return points * ensured


@districts.rule(vi="Bảo đảm công tác an ninh", en="Security ensured", better="higher")
def security(ensured: YesNo, /, *, points: Points) -> Points:
    """Give the standard where security was ensured, and else nothing.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "công tác quốc phòng, an ninh trong Cụm được đảm bảo".
    """
    return points * ensured


@districts.rule(
    vi="Mọi tổ chức chính trị - xã hội đạt từ loại tốt",
    en="All mass organisations rated good",
    better="higher",
)
def mass_organisations(good: Count, /, *, organisations: AtLeastOne, points: Points) -> Points:
    """Give the standard where all of the organisations are rated good or better, and else nothing.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "cả 7 tổ chức chính trị- xã hội đạt từ loại tốt trở
    lên".
    """
    if good >= organisations:
        return points
    return 0


@districts.rule(
    vi="Cơ sở đảng trong sạch, vững mạnh", en="Clean and strong party bases", better="higher"
)
def party_bases(strong: Count, bases: Count, /, *, target: RateTarget, points: Points) -> Points:
    """Give the standard times share of strong bases / target share, at most the standard.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "thi đua xây dựng cơ sở đảng trong sạch, vững mạnh".
    """
    return points * min(rate(strong, bases) / target, 1)


@districts.rule(vi="Cơ sở đảng yếu kém", en="Weak party bases")
def weak_party_bases(weak: Count, /, *, each: Value) -> Amount:
    """Give *each*, to be used as a penalty, for every weak base.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "hạn chế cơ sở yếu kém".
    """
    return each * weak


@districts.rule(
    vi="Triển khai kịp thời chủ trương, nghị quyết, pháp luật",
    en="Policies and laws carried out in time",
    better="higher",
)
def policies_in_time(in_time: Count, received: Count, /, *, points: Points) -> Points:
    """Give the standard times documents carried out in time / documents received.

    Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018), "triển khai kịp thời các chủ trương, nghị quyết của
    Đảng, pháp luật của Nhà nước".
    """
    return points * min(completion(in_time, received), 1)


accidents = districts.measure(
    "accidents", FEW, vi="Số vụ tai nạn giao thông", en="Traffic accidents", merge="sum"
)
accidents_before = districts.measure(
    "accidents_before",
    FEW,
    vi="Số vụ tai nạn năm trước",
    en="Accidents in the year before",
    merge="sum",
)
deaths = districts.measure(
    "deaths", FEW, vi="Số người chết vì tai nạn giao thông", en="Deaths in traffic", merge="sum"
)
deaths_before = districts.measure(
    "deaths_before", FEW, vi="Số người chết năm trước", en="Deaths in the year before", merge="sum"
)
injuries = districts.measure(
    "injuries", FEW, vi="Số người bị thương vì tai nạn", en="Injuries in traffic", merge="sum"
)
injuries_before = districts.measure(
    "injuries_before",
    FEW,
    vi="Số người bị thương năm trước",
    en="Injuries in the year before",
    merge="sum",
)
traffic_criterion = districts.criterion(
    "traffic",
    vi="Giảm tai nạn giao thông cả 3 tiêu chí",
    en="Traffic accidents: all three measures",
    source=sources.CLUSTER_2017,
    lines=[
        {
            "award": traffic,
            "with": {"none_left": "$none_left"},
            "from": {
                "accidents": accidents,
                "accidents_before": accidents_before,
                "deaths": deaths,
                "deaths_before": deaths_before,
                "injuries": injuries,
                "injuries_before": injuries_before,
            },
        }
    ],
    defaults={"none_left": "met"},
    cases=[
        {
            "figures": {
                "accidents": 8,
                "accidents_before": 10,
                "deaths": 3,
                "deaths_before": 4,
                "injuries": 5,
                "injuries_before": 6,
            },
            "gives": 10,
        }
    ],
)

defence_ensured = districts.measure(
    "defence_ensured", YES_NO, vi="Quốc phòng được bảo đảm", en="Defence is ensured"
)
defence_criterion = districts.criterion(
    "defence",
    vi="Công tác quốc phòng",
    en="Defence",
    source=sources.CLUSTER_2017,
    lines=[{"award": defence, "with": {}, "from": {"ensured": defence_ensured}}],
    cases=[{"figures": {"defence_ensured": True}, "gives": 10}],
)

security_ensured = districts.measure(
    "security_ensured", YES_NO, vi="An ninh được bảo đảm", en="Security is ensured"
)
security_criterion = districts.criterion(
    "security",
    vi="Công tác an ninh",
    en="Security",
    source=sources.CLUSTER_2017,
    lines=[{"award": security, "with": {}, "from": {"ensured": security_ensured}}],
    cases=[{"figures": {"security_ensured": False}, "gives": 0}],
)
