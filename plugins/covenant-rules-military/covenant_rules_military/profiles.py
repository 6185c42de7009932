"""What a military command and a border guard usually sign for content 1, slot by slot.

Targets are those that Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018) implies (70 = 75,10 - 5,10; 75 = 80 - 5 = 77,4
- 2,4) and those of completeness (100 per cent, none at all). How many pupils were registered is not printed, so it
is `registered`: the unit gives it. One bonus point for each percentage point, or for each per cent of a
count, is ours.
"""

from datetime import date

from covenant_rules_military import criteria
from covenant_rules_military.base import military

military.profile(
    "military",
    vi="Bộ Chỉ huy Quân sự tỉnh",
    en="Provincial military command",
    slots=[
        criteria.enlistment.filling(target=70, each=1),
        criteria.training_programme.filling(target=100),
        criteria.training.filling(target=75, each=1),
        criteria.drills.filling(),
        criteria.readiness.filling(),
    ],
)

military.profile(
    "border_guard",
    vi="Bộ Chỉ huy Bộ đội Biên phòng tỉnh",
    en="Provincial border guard command",
    until=date(2025, 6, 30),  # since then a part of the military command
    slots=[
        {
            **criteria.training.filling(target=75, each=1),
            "title": {
                "vi": "Huấn luyện chính trị, quân sự, hậu cần, kỹ thuật, nghiệp vụ",
                "en": "Political, military, logistic, technical and professional training",
            },
        },
        criteria.sponsored_pupils.filling(target="registered", each=1),
        criteria.drills.filling(),
        criteria.plans.filling(),
        criteria.border_order.filling(),
    ],
)
