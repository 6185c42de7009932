"""What a provincial police usually signs for content 1; the five slots of a bloc, in order.

Targets are those that Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018) implies (75 = 91,8 - 16,8; 30 = 43,25 - 13,25)
and those that Thi đua Khối Nội chính Nam Định (23/02/2024) names (100 per cent, none at all). One bonus point for each
percentage point is ours: no document prints it.
"""

from covenant_rules_police import criteria
from covenant_rules_police.base import police

police.profile(
    "police",
    vi="Công an tỉnh",
    en="Provincial police",
    slots=[
        criteria.clearance.filling(target=75, each=1),
        criteria.wanted.filling(target=30, each=1),
        criteria.fewer_offences.filling(drop=0),
        criteria.identity_cards.filling(target=100),
        criteria.public_order.filling(),
    ],
)
