"""Quotas of titles and flags in the police, under the law of 2003, which lapsed at the end of 2023.

The award that takes one names its base under `of`; the title says which that is.
"""

from datetime import date

from covenant_rules.plugin import Citation, Ready
from covenant_rules_police.base import police


def _circular(article: str) -> Citation:
    return Citation(
        "Thông tư 12/2019/TT-BCA",
        f"{article} (theo Luật năm 2003)",
        read="text",
        since=date(2019, 7, 12),
        until=date(2023, 12, 31),
        binds={"vi": "Công an nhân dân", "en": "the people's police"},
    )


def _percent(
    name: str, percent: int, article: str, *, vi: str, en: str, case: tuple[int, int]
) -> Ready:
    """Declare a share that rounds half up, as Article 7.4 says; *case* is a base with its places."""
    return police.quota(
        name,
        vi=vi,
        en=en,
        source=_circular(f"khoản 4 Điều 7, {article}"),
        limit={"percent": percent, "rounding": "half_up"},
        cases=[{"of": case[0], "gives": case[1]}],
    )


def _number(name: str, places: int, article: str, *, vi: str, en: str) -> Ready:
    cases = [{"of": 15, "gives": places}]
    limit = {"at_most": places}
    return police.quota(name, vi=vi, en=en, source=_circular(article), limit=limit, cases=cases)


advanced_people = _percent(
    "advanced_people",
    80,
    "khoản 3 Điều 9",
    vi="Chiến sĩ tiên tiến: 80 % số người đủ điều kiện",
    en="Advanced officers: 80 % of those eligible",
    case=(7, 6),
)
fighters = _percent(
    "fighters",
    15,
    "khoản 3 Điều 10",
    vi="Chiến sĩ thi đua cơ sở: 15 % số người tiên tiến",
    en="Grassroots fighters: 15 % of the advanced",
    case=(10, 2),
)
advanced_units = _percent(
    "advanced_units",
    80,
    "khoản 3 Điều 15",
    vi="Đơn vị tiên tiến: 80 % số đơn vị",
    en="Advanced units: 80 % of units",
    case=(8, 6),
)
victorious_under_government_flag = _percent(
    "victorious_under_government_flag",
    70,
    "điểm a khoản 3 Điều 16",
    vi="Đơn vị quyết thắng, khi cấp trên được Cờ của Chính phủ: 70 % số đơn vị tiên tiến",
    en="Quyết thắng units, where the parent won the Government's flag: 70 % of the advanced",
    case=(5, 4),
)
victorious_under_ministry_flag = _percent(
    "victorious_under_ministry_flag",
    60,
    "điểm b khoản 3 Điều 16",
    vi="Đơn vị quyết thắng, khi cấp trên được Cờ của Bộ: 60 % số đơn vị tiên tiến",
    en="Quyết thắng units, where the parent won the Ministry's flag: 60 % of the advanced",
    case=(9, 5),
)
# The next two cases are the examples of Article 7.4.
victorious_under_certificate = _percent(
    "victorious_under_certificate",
    50,
    "điểm c khoản 3 Điều 16",
    vi="Đơn vị quyết thắng, khi cấp trên được Bằng khen: 50 % số đơn vị tiên tiến",
    en="Quyết thắng units, where the parent won a certificate: 50 % of the advanced",
    case=(5, 3),
)
victorious_otherwise = _percent(
    "victorious_otherwise",
    40,
    "điểm d khoản 3 Điều 16",
    vi="Đơn vị quyết thắng, khi cấp trên không được khen: 40 % số đơn vị tiên tiến",
    en="Quyết thắng units, where the parent won nothing: 40 % of the advanced",
    case=(3, 1),
)
cluster_flags = _percent(
    "cluster_flags",
    50,
    "điểm b khoản 1 Điều 17",
    vi="Cờ của Bộ Công an: 50 % số đơn vị trong cụm",
    en="The Ministry's flags: half of a cluster",
    case=(7, 4),
)
bloc_flag = _number(
    "bloc_flag",
    1,
    "điểm b khoản 2 Điều 17",
    vi="Cờ của Bộ Công an cho khối dưới 15 đơn vị cơ sở",
    en="The Ministry's flag in a bloc of under 15 units",
)
large_bloc_flags = _number(
    "large_bloc_flags",
    2,
    "điểm b khoản 2 Điều 17",
    vi="Cờ của Bộ Công an cho khối từ 15 đơn vị cơ sở",
    en="The Ministry's flags in a bloc of 15 units or more",
)
government_flag = _number(
    "government_flag",
    1,
    "điểm b khoản 1 Điều 18",
    vi="Đề nghị Cờ của Chính phủ: một đơn vị mỗi cụm",
    en="Proposed for the Government's flag: one of a cluster",
)
government_flags_in_all = _percent(
    "government_flags_in_all",
    20,
    "khoản 4 Điều 18",
    vi="Cờ của Chính phủ: 20 % số đơn vị đạt tiêu chuẩn Cờ của Bộ",
    en="The Government's flags: 20 % of those fit for the Ministry's",
    case=(13, 3),
)

ten_months = police.condition(
    "ten_months",
    vi="Hoạt động đủ 10 tháng trong năm",
    en="Active for ten months of the year",
    source=_circular("điểm b khoản 3 Điều 7"),
    when=[{"months": ">= 10"}],
    cases=[{"gives": True}],
)
