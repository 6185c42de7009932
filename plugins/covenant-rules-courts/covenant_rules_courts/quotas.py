"""Quotas of titles and flags in the procuracy, under the law of 2003, which lapsed at the end of 2023.

The articles that were read do not say how a share is rounded, so the award does, and names the base under `of`.
"""

from datetime import date

from covenant_rules.plugin import Citation
from covenant_rules_courts.base import courts

DOWN = {"rounding": "floor"}


def _circular(article: str) -> Citation:
    article = f"{article} (theo Luật năm 2003)"
    return Citation(
        "Thông tư 01/2019/TT-VKSTC",
        article,
        read="text",
        until=date(2023, 12, 31),
        binds={"vi": "ngành Kiểm sát nhân dân", "en": "the people's procuracies"},
        successor=Citation("Thông tư 02/2024/TT-VKSTC", read="text", since=date(2024, 10, 1)),
    )


fighters = courts.quota(
    "procuracy_fighters",
    vi="Chiến sỹ thi đua cơ sở ngành Kiểm sát: 15 % số lao động tiên tiến",
    en="The procuracy's grassroots fighters: 15 % of the advanced",
    source=_circular("khoản 3 Điều 15"),
    limit={"percent": 15},
    reading={
        "vi": "Khoản này còn giới hạn số lãnh đạo được tặng ở 50 % số lãnh đạo mỗi cấp; phần mềm không kiểm tra.",
        "en": "The same clause allows the title to at most half of the leaders of each level; that is not checked.",
    },
    cases=[{"of": 20, "with": DOWN, "gives": 3}, {"of": 19, "with": DOWN, "gives": 2}],
)
excellent = courts.quota(
    "procuracy_excellent",
    vi="Tập thể lao động xuất sắc ngành Kiểm sát: 1/3 số tập thể tiên tiến",
    en="The procuracy's excellent collectives: a third of the advanced",
    source=_circular("khoản 2 Điều 19"),
    limit={"share": "1/3"},
    cases=[{"of": 9, "with": DOWN, "gives": 3}, {"of": 8, "with": DOWN, "gives": 2}],
)
cluster_flags = courts.quota(
    "procuracy_cluster_flags",
    vi="Cờ của ngành Kiểm sát cho một cụm",
    en="The procuracy's flags in a cluster",
    source=_circular("điểm a khoản 4 Điều 20"),
    limit={"at_most": 4},
    cases=[{"of": 9, "gives": 4}],
)
bloc_flags = courts.quota(
    "procuracy_bloc_flags",
    vi="Cờ của ngành Kiểm sát cho một khối",
    en="The procuracy's flags in a bloc",
    source=_circular("điểm a khoản 4 Điều 20"),
    limit={"at_most": 3},
    cases=[{"of": 9, "gives": 3}],
)
government_flags = courts.quota(
    "procuracy_government_flags",
    vi="Đề nghị Cờ của Chính phủ trong một cụm, khối ngành Kiểm sát",
    en="Proposed for the Government's flag by a cluster or bloc of the procuracy",
    source=_circular("điểm a khoản 2 Điều 21"),
    limit={"at_most": 2},
    cases=[{"of": 9, "gives": 2}],
)
