"""The standard "An toàn về an ninh, trật tự" for a commune and for an office or enterprise."""

from datetime import date

from covenant_rules.plugin import Citation, Measure, Points, ratio
from covenant_rules_police.base import YES_NO, Count, YesNo, police
from covenant_rules_police.measures import CASES

LEAST_SHARE = 70  # per cent of a commune's areas and bodies, or of an office's divisions
YEAR = {
    "vi": "Kỳ đánh giá từ 16/11 năm trước đến 15/11 (khoản 2 Điều 8). Chưa gồm tiêu chí riêng của tỉnh.",
    "en": "Figures are for 16 November to 15 November (Article 8.2). A province's own criteria are not included.",
}


def _circular(article: str, *, vi: str, en: str) -> Citation:
    """Return an article that binds whom *vi* and *en* name."""
    return Citation(
        "Thông tư 124/2021/TT-BCA",
        article,
        read="text",
        since=date(2022, 2, 10),
        copied=date(2025, 2, 28),
        binds={"vi": vi, "en": en},
        fixes={"vi": "điều kiện công nhận", "en": "the conditions of recognition"},
        successor=Citation("Thông tư 48/2025/TT-BCA", read="press"),
    )


def _answer(name: str, vi: str, en: str) -> Measure:
    return police.measure(f"safety_{name}", YES_NO, vi=vi, en=en)


def _count(name: str, vi: str, en: str, part_of: Measure | tuple[()] = ()) -> Measure:
    return police.measure(f"safety_{name}", CASES, vi=vi, en=en, merge="sum", part_of=part_of)


@police.rule(
    vi="Xã, phường an toàn về an ninh, trật tự",
    en="A commune is safe",
    terms={
        "vi": "đạt khi đủ mọi điều kiện: có nghị quyết, kế hoạch, đăng ký; có ít nhất 1 mô hình; thực hiện đủ chủ "
        "trương, pháp luật; không có vụ việc theo khoản 3 Điều 4; kiềm chế được tội phạm; công an xã hoạt "
        "động hiệu quả, không ai bị kỷ luật; mọi nơi đều đăng ký và từ 70 % trở lên được công nhận; thiếu một"
        " điều kiện thì 0 điểm",
        "en": "met where all of this holds: resolution, plan and registration; at least 1 model; policies and laws "
        "carried out; no event of Article 4.3; crime contained; an effective police with nobody disciplined; "
        "all places registered, and 70 % or more recognised; otherwise 0 points",
    },
)
def commune_is_safe(  # noqa: PLR0913, PLR0917  (the conditions of the article)
    prepared: YesNo,
    models: Count,
    policies: YesNo,
    events: Count,
    prevention: YesNo,
    police_effective: YesNo,
    disciplined: Count,
    places: Count,
    registered: Count,
    recognised: Count,
    /,
    *,
    points: Points,
) -> Points:
    """Give the standard where all four clauses of Article 5 hold."""
    if not prepared or models < 1:
        return 0
    if not policies or events > 0 or not prevention:
        return 0
    if not police_effective or disciplined > 0:
        return 0
    if registered < places or 100 * ratio(recognised, places, if_zero=1) < LEAST_SHARE:
        return 0
    return points


@police.rule(
    vi="Cơ quan, doanh nghiệp an toàn về an ninh, trật tự",
    en="An office is safe",
    terms={
        "vi": "đạt khi đủ mọi điều kiện: có nghị quyết, kế hoạch, đăng ký; có ít nhất 1 mô hình; thực hiện đủ chủ "
        "trương, pháp luật; không có vụ việc theo khoản 3 Điều 6; lực lượng bảo vệ hoàn thành tốt nhiệm vụ; "
        "không ai bị kỷ luật từ cảnh cáo trở lên; từ 70 % đơn vị trực thuộc trở lên đạt tiên tiến hoặc hoàn "
        "thành tốt nhiệm vụ; thiếu một điều kiện thì 0 điểm",
        "en": "met where all of this holds: resolution, plan and registration; at least 1 model; policies and laws "
        "carried out; no event of Article 6.3; the guards did well; nobody got a warning or worse; 70 % or "
        "more of the divisions are advanced or did well; otherwise 0 points",
    },
)
def office_is_safe(  # noqa: PLR0913, PLR0917  (the conditions of the article)
    prepared: YesNo,
    models: Count,
    policies: YesNo,
    events: Count,
    guards_good: YesNo,
    warned: Count,
    divisions: Count,
    divisions_good: Count,
    /,
    *,
    points: Points,
) -> Points:
    """Give the standard where all five clauses of Article 6 hold."""
    if not prepared or models < 1:
        return 0
    if not policies or events > 0:
        return 0
    if not guards_good or warned > 0:
        return 0
    if 100 * ratio(divisions_good, divisions, if_zero=1) < LEAST_SHARE:
        return 0
    return points


_models = _count(
    "models",
    "Số mô hình toàn dân bảo vệ an ninh Tổ quốc hoạt động hiệu quả",
    "Working models of the people's security movement",
)
_policies = _answer(
    "policies",
    "Thực hiện đầy đủ chủ trương, pháp luật, quy định về an ninh, trật tự",
    "Policies, laws and local rules on security carried out in full",
)
_places = _count(
    "places",
    "Số khu dân cư, cơ quan, doanh nghiệp, cơ sở giáo dục thuộc quyền quản lý",
    "Residential areas, offices, enterprises and schools under the commune",
)
_registered = _count("registered", "Số nơi đã đăng ký an toàn", "Places that registered", _places)
_COMMUNE = {
    "prepared": _answer(
        "commune_prepared",
        "Có nghị quyết, kế hoạch và đăng ký trong quý I",
        "Resolution, plan and registration in the first quarter",
    ),
    "models": _models,
    "policies": _policies,
    "events": _count(
        "commune_events",
        "Số vụ việc thuộc khoản 3 Điều 4 Thông tư 124/2021",
        "Events listed in Article 4.3 of Circular 124/2021",
    ),
    "prevention": _answer(
        "prevention",
        "Kiềm chế tội phạm; không có tụ điểm, người mắc tệ nạn mới, sự cố nghiêm trọng (khoản 4 Điều 4)",
        "Crime contained; no new hot spot or social evil, no serious incident (Article 4.4)",
    ),
    "police_effective": _answer(
        "police_effective",
        "Công an xã nắm tình hình, tham mưu và thực hiện hiệu quả",
        "The commune's police advised and acted effectively",
    ),
    "disciplined": _count(
        "disciplined", "Số cán bộ Công an xã bị kỷ luật", "Commune police officers disciplined"
    ),
    "places": _places,
    "registered": _registered,
    "recognised": _count(
        "recognised", "Số nơi được công nhận an toàn", "Places recognised as safe", _registered
    ),
}
_SAFE_COMMUNE = {
    "safety_commune_prepared": True,
    "safety_models": 1,
    "safety_policies": True,
    "safety_commune_events": 0,
    "safety_prevention": True,
    "safety_police_effective": True,
    "safety_disciplined": 0,
    "safety_places": 20,
    "safety_registered": 20,
    "safety_recognised": 14,
}

safe_commune = police.criterion(
    "safe_commune",
    vi="Xã, phường đạt tiêu chuẩn “An toàn về an ninh, trật tự”",
    en="The commune meets the standard of security and order",
    source=_circular(
        "Điều 4, Điều 5", vi="xã, phường, thị trấn", en="communes, wards and townships"
    ),
    lines=[{"award": commune_is_safe, "from": _COMMUNE}],
    reading={
        "vi": f"{YEAR['vi']} Câu hỏi về khoản 4 Điều 4 gồm cả việc không có tội phạm nghiêm trọng trở lên "
        "mà không kịp thời phát hiện, xử lý và báo cáo; tội phạm, sự cố do bất khả kháng thì không tính.",
        "en": f"{YEAR['en']} The question on Article 4.4 also bars a serious crime that was not promptly "
        "handled and reported; crimes and incidents by force majeure are excused.",
    },
    cases=[
        {"figures": _SAFE_COMMUNE, "gives": 10},
        {"figures": {**_SAFE_COMMUNE, "safety_recognised": 13}, "gives": 0},
        {"figures": {**_SAFE_COMMUNE, "safety_registered": 19}, "gives": 0},
        {"figures": {**_SAFE_COMMUNE, "safety_commune_events": 1}, "gives": 0},
        {"figures": {**_SAFE_COMMUNE, "safety_models": 0}, "gives": 0},
        {"figures": {**_SAFE_COMMUNE, "safety_disciplined": 1}, "gives": 0},
    ],
)

_divisions = _count(
    "divisions", "Số đầu mối trực thuộc được bình xét", "Divisions that are assessed for titles"
)
_OFFICE = {
    "prepared": _answer(
        "office_prepared",
        "Có nghị quyết, kế hoạch, đăng ký trong quý I; có nội quy và đã phổ biến cho mọi người",
        "Resolution, plan and registration in the first quarter; house rules made known to all",
    ),
    "models": _models,
    "policies": _policies,
    "events": _count(
        "office_events",
        "Số vụ việc thuộc khoản 3 Điều 6 Thông tư 124/2021",
        "Events listed in Article 6.3 of Circular 124/2021",
    ),
    "guards_good": _answer(
        "guards_good",
        "Lực lượng bảo vệ đạt tiên tiến hoặc hoàn thành tốt nhiệm vụ, nếu được bình xét",
        "The guards are advanced or did their tasks well, if they are assessed",
    ),
    "warned": _count(
        "warned", "Số cá nhân bị kỷ luật từ cảnh cáo trở lên", "People given a warning or worse"
    ),
    "divisions": _divisions,
    "divisions_good": _count(
        "divisions_good",
        "Số đầu mối đạt tiên tiến hoặc hoàn thành tốt nhiệm vụ trở lên",
        "Divisions that are advanced or did their tasks well",
        _divisions,
    ),
}
_SAFE_OFFICE = {
    "safety_office_prepared": True,
    "safety_models": 1,
    "safety_policies": True,
    "safety_office_events": 0,
    "safety_guards_good": True,
    "safety_warned": 0,
    "safety_divisions": 10,
    "safety_divisions_good": 7,
}

safe_office = police.criterion(
    "safe_office",
    vi="Cơ quan, doanh nghiệp đạt tiêu chuẩn “An toàn về an ninh, trật tự”",
    en="The office or enterprise meets the standard of security and order",
    source=_circular(
        "Điều 6",
        vi="cơ quan, doanh nghiệp, trừ cơ quan, đơn vị lực lượng vũ trang, "
        "doanh nghiệp nhỏ, siêu nhỏ; cơ sở giáo dục theo Điều 7, có thêm tiêu chí về bạo lực học đường",
        en="offices and enterprises, but not the armed forces or small enterprises; "
        "schools have Article 7, which adds school violence",
    ),
    lines=[{"award": office_is_safe, "from": _OFFICE}],
    reading=YEAR,
    cases=[
        {"figures": _SAFE_OFFICE, "gives": 10},
        {"figures": {**_SAFE_OFFICE, "safety_divisions_good": 6}, "gives": 0},
        {"figures": {**_SAFE_OFFICE, "safety_warned": 1}, "gives": 0},
        {"figures": {**_SAFE_OFFICE, "safety_office_prepared": False}, "gives": 0},
    ],
)
